//! The latest conflict: a card for each of the two copies, with what happened to it and why.

use super::frame::Frame;
use super::label::Labels;
use crate::contract::conflict::{Conflict, ConflictingCopy, Resolution};
use crate::contract::keys;
use crate::drawing::card::Card;
use crate::drawing::chip::Fill;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::Area;
use crate::drawing::label::Label;
use crate::drawing::scene::{Anchor, Role, Shape};
use crate::words::{self, render};
use std::cmp::Ordering;

/// The forms of a card, best first: the font size of its value, and the most lines below it.
const FORMS: [(f64, usize); 7] = [(28.0, FULL), (20.0, FULL), (15.0, FULL), (15.0, 3), (13.0, 3), (14.0, 1), (12.0, 1)];
/// A card with fewer lines than this has short wordings.
const FULL: usize = 4;

fn title(frame: &Frame<'_>, conflict: &Conflict) -> String {
    let key = match conflict.resolution {
        Resolution::LastWriter(_) => "conflict.last-writer",
        Resolution::Siblings => "conflict.siblings",
        Resolution::Merged(_) => "conflict.merged",
    };
    frame.say(key, &[("key", &keys::name(conflict.key))])
}

/// The nth copy in words: its value, its fate, its origin, and any reasons for the fate.
fn lines(frame: &Frame<'_>, conflict: &Conflict, n: usize, is_brief: bool) -> Vec<String> {
    let (own, other) = (&conflict.copies[n], &conflict.copies[1 - n]);
    let (node, time) = (frame.name(own.writer), timestamp(frame, own, other));
    let say = |key: &str| frame.say(&format!("conflict.{key}"), &[("node", &node), ("time", &time)]);
    let named = |value: &str| words::operations::named_sets(frame.lang(), frame.names.system, value);
    let value = format!("{} = {}", keys::name(conflict.key), named(&own.value));
    let fate = match &conflict.resolution {
        Resolution::Siblings => say(if is_brief { "sibling.short" } else { "sibling" }),
        Resolution::Merged(_) if is_brief => say("result.short"),
        Resolution::Merged(value) => frame.say("conflict.result", &[("value", &named(value))]),
        Resolution::LastWriter(winner) => {
            let pick = |order: Ordering, keys: [&str; 3]| say(keys[(order as i8 + 1) as usize]);
            let origin = pick(own.written_us.cmp(&other.written_us), ["first", "together", "later"]);
            let why = pick(own.timestamp.cmp(&other.timestamp), ["timestamp.lower", "timestamp.equal", "timestamp.higher"]);
            let reasons = if is_brief { vec![say("clock.short")] } else { vec![why, say("clock")] };
            return [vec![value, say(if n == *winner { "kept" } else { "discarded" }), origin], reasons].concat();
        }
    };
    vec![value, fate, say("written-at")]
}

/// A copy's timestamp in milliseconds, or with all its digits if only they tell it from the other's.
fn timestamp(frame: &Frame<'_>, own: &ConflictingCopy, other: &ConflictingCopy) -> String {
    let [own_us, other_us] = [own, other].map(|copy| copy.timestamp.0);
    let is_close = own_us != other_us && own_us / 1_000 == other_us / 1_000;
    words::stage::timestamp(frame.options.lang, own.timestamp, if is_close { render::exact_time } else { words::time })
}

/// The conflict in sentences for screen readers, each after a space.
pub(super) fn sentences(frame: &Frame<'_>, conflict: &Conflict) -> String {
    let sentence = |mut lines: Vec<String>| format!(" {}: {}.", lines.remove(2), lines.join(", "));
    format!(" {}.{}", title(frame, conflict), [0, 1].map(|n| sentence(lines(frame, conflict, n, false))).concat())
}

fn card(frame: &Frame<'_>, conflict: &Conflict, n: usize, (size, most): (f64, usize)) -> Card {
    let texts = lines(frame, conflict, n, most < FULL);
    let mut lines = Vec::from_iter(texts[1..].iter().take(most).map(|text| Label::new(text, size / 2.0, Role::Ink)));
    lines[0] = lines[0].clone().bold();
    let is_discarded = matches!(conflict.resolution, Resolution::LastWriter(winner) if winner != n);
    let fill = if is_discarded { Fill::Dashed(Role::Line) } else { Fill::Hollow(Role::Ink) };
    Card { lines, ..Card::new(fill, Label::new(&texts[0], size, Role::Ink).bold()) }
}

/// Draws the cards as large as they fit: under their title in the top left corner, or else one in each top corner.
pub(super) fn draw(labels: &mut Labels, frame: &Frame<'_>, conflict: &Conflict) {
    let (stage, title) = (frame.panels[0].area, Label::new(title(frame, conflict), 14.0, Role::Ink).bold());
    for (form, is_titled) in [(FORMS[0], true), (FORMS[1], true)].into_iter().chain(FORMS.map(|form| (form, false))) {
        let cards = [0, 1].map(|n| card(frame, conflict, n, form));
        let top = stage.top + if is_titled { 26.0 } else { 0.0 };
        let [first, second] = cards.each_ref().map(Card::size).map(|(width, height)| Area { top, width, height, ..stage });
        let second = Area { left: if is_titled { first.right() + 10.0 } else { stage.right() - second.width }, ..second };
        let fits = !first.overlaps(second) && labels.sheet.is_free(first) && labels.sheet.is_free(second);
        if fits && (!is_titled || labels.sheet.label(&title, &[(stage.corner().by(2.0, 11.0), Anchor::Start)]).is_some()) {
            return cards.iter().zip([first, second]).for_each(|(card, area)| draw_card(labels, card, area));
        }
    }
}

/// Draws a card, and strikes a discarded value through.
fn draw_card(labels: &mut Labels, card: &Card, area: Area) {
    card.draw(&mut labels.sheet, area, Anchor::Start);
    labels.protect(area);
    if matches!(card.fill, Fill::Dashed(_)) {
        let from = area.corner().by(5.0, 3.5 + card.title.height() / 2.0);
        labels.sheet.push(Shape::line(from, from.by(card.title.width() + 4.0, 0.0)).outlined(Role::Muted, 1.5));
    }
}
