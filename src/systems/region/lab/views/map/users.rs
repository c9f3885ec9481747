//! A playground's users, as a row of cards below the regions. Each says in large what its user gets.

use super::{Frame, Stage};
use crate::views::lanes::Answer;
use netsplit_base::{NodeId, sorted};
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::layout::{NARROW, Placement};
use netsplit_drawing::node::person;
use netsplit_drawing::rift::Rift;
use netsplit_drawing::scene::{Anchor, Role, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;
use netsplit_router::views::map::atlas::Atlas;

// Sizes, in pixels.
pub(super) const HEIGHT: f64 = 54.0;
const MARGIN: f64 = 4.0;
/// A narrower card has no room for the person.
const WITH_PERSON_FROM: f64 = 130.0;
const PERSON_WIDTH: f64 = 24.0;

/// The cards, each as near to its user's place as the others allow.
pub(super) fn places(frame: &Frame<'_>, atlas: &Atlas, map: Area, answers: &[Answer]) -> Vec<Area> {
    let count = answers.len() as f64;
    // A rift must fit between two cards.
    let gap = if map.width < NARROW && answers.len() > 2 { 8.0 } else { 24.0 };
    let pitch = ((map.width - 2.0 * MARGIN + gap) / count).min(if map.width < NARROW { 174.0 } else { 214.0 });
    let width = (pitch - gap).max(1.0);
    let row = Area { left: 0.0, top: map.bottom() - MARGIN - HEIGHT, width, height: HEIGHT };
    let home_x = |at: usize| atlas.place(frame.config.routing.place(answers[at].user)).x;
    let mut eastward = Vec::from_iter(0..answers.len());
    sorted::sort_by_key(&mut eastward, |at| home_x(*at) as u32);
    let mut cards = vec![row; answers.len()];
    let mut least = MARGIN;
    for (n, at) in eastward.into_iter().enumerate() {
        let most = map.width - MARGIN + gap - pitch * (count - n as f64);
        cards[at].left = (home_x(at) - width / 2.0).min(most).max(least);
        least = cards[at].left + pitch;
    }
    cards
}

/// Draws each card with a line to the region that its user talks to.
pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, stage: &Stage, names: &[(NodeId, Area)], rift: Option<&Rift>) {
    for (answer, card) in stage.present.answers.iter().zip(&stage.cards) {
        let node = frame.config.node(answer.region);
        let mut end = stage.spots[usize::from(answer.region)].center;
        // The line ends at a name that stands in its way.
        if let Some((_, name)) = names.iter().find(|(named, name)| *named == node && name.top > end.y) {
            end.y = name.bottom();
        }
        let mut line = vec![card.inset(MARGIN).nearest(end), end];
        let is_cut = frame.world.kernel().links.is_cut((answer.user, node));
        if is_cut && rift.is_some_and(|rift| rift.stop(&mut line)) {
            sheet.cross(line[1], 4.5);
        }
        sheet.push(Shape::polyline(line).outlined(if is_cut { Role::Violated } else { Role::Muted }, 1.5));
    }
    for (answer, &card) in stage.present.answers.iter().zip(&stage.cards) {
        sheet.panel(card, if answer.is_harm { Fill::Tinted(Role::Violated) } else { Fill::Hollow(Role::Line) });
        let mut at = Point::new(card.left + 6.0, card.middle().y);
        if card.width >= WITH_PERSON_FROM {
            sheet.scene().shapes.extend(person(Placement { center: at.by(10.0, 0.0), radius: 16.0 }, Role::Ink));
            at.x += PERSON_WIDTH;
        }
        sheet.write(&answer.label(26.0, card.right() - at.x - MARGIN), at, Anchor::Start);
        let text = || format!("{}: {}", answer.requests[0], answer.result);
        frame.actors().select_box(sheet, card, || Selectable::Node(answer.user).id(), text);
    }
}
