//! The messages of a walkthrough: large signs on arrows, labeled in plain words instead of the protocol's names.

use super::frame::Frame;
use super::travel::Placed;
use super::{link, message};
use netsplit_contract::inspect::MessageView;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::labels::Labels;
use netsplit_drawing::marks::{Head, tick};
use netsplit_drawing::room::beside;
use netsplit_drawing::scene::{Anchor, Role, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;
use netsplit_toolkit::replicated::log_grid::table::Token;
use netsplit_words as words;

/// A message appears after this time, so that a stop at an event shows it without the messages that it causes. Microseconds.
const UNSEEN_US: f64 = 100.0;
/// The distance from the middle of a link on which messages travel both ways, pixels.
const LANE: f64 = 10.0;

/// A token on its link.
pub(super) struct PlacedToken<'a> {
    token: &'a Token,
    message: &'a MessageView,
    from: Point,
    to: Point,
    at: Point,
    hue: Role,
}

/// Removes the messages that have a plain form, and returns those to draw. A message that a fault affects keeps its symbol.
pub(super) fn take<'a>(frame: &'a Frame<'_>, messages: &mut Vec<Placed<'a>>) -> Vec<PlacedToken<'a>> {
    let mut tokens = Vec::new();
    let Some(table) = frame.table() else { return tokens };
    let links = Vec::from_iter(messages.iter().map(|placed| (placed.message.from, placed.message.to)));
    messages.retain(|&Placed { message, dot, .. }| {
        let Some((_, token)) = table.tokens.iter().find(|(id, _)| *id == message.id) else { return true };
        let is_new = frame.now_us < message.sent_us as f64 + UNSEEN_US;
        if is_new || matches!(token, Token::Hidden) {
            return false;
        }
        let is_plain = !(dot || message.lost || message.waiting || message.copy);
        if is_plain {
            let lane = if links.contains(&(message.to, message.from)) { LANE } else { 0.0 };
            tokens.push(place(frame, token, message, lane));
        }
        !is_plain
    });
    tokens
}

/// Tokens keep off the ends of their links, where those of one server would pile up.
fn place<'a>(frame: &Frame<'_>, token: &'a Token, message: &'a MessageView, lane: f64) -> PlacedToken<'a> {
    const MARGIN: f64 = 0.2;
    let (from, to) = link::ends(frame, message.from, message.to, lane);
    let at = from.towards(to, MARGIN + (1.0 - 2.0 * MARGIN) * frame.actors().part(message));
    let hue = if matches!(token, Token::No(_)) { Role::Violated } else { message::hue(message) };
    PlacedToken { token, message, from, to, at, hue }
}

/// Draws the arrows that tell a token's direction in a still picture.
pub(super) fn draw_arrows(sheet: &mut Sheet, tokens: &[PlacedToken<'_>]) {
    for placed in tokens {
        sheet.faded(0.55, &mut |sheet| sheet.arrow(placed.from, placed.to, placed.hue, 1.5, Head::Filled));
    }
}

/// Draws the tokens. Those that say the same share one label.
pub(super) fn draw(labels: &mut Labels, frame: &Frame<'_>, tokens: &[PlacedToken<'_>]) {
    let radius = (frame.options.width / 80.0).clamp(9.0, 13.0);
    let mut captions = Vec::new();
    for placed in tokens {
        let area = draw_token(labels, frame, placed, radius);
        labels.protect(area);
        let sentence = || words::message_label(frame.lang(), placed.message, &frame.names);
        frame.actors().select_box(&mut labels.sheet, area, || Selectable::Message(placed.message.id).id(), sentence);
        if let Token::Question(text) | Token::Yes(text) | Token::No(text) | Token::Notice(text) = placed.token {
            captions.push((placed, text.as_str()));
        }
    }
    let mut written = vec![""];
    for width in [200.0, 90.0] {
        for &(placed, text) in &captions {
            let label = Label::new(text, radius + 3.0, placed.hue).bold().flowed(width);
            if !written.contains(&text) && labels.sheet.label(&label, &label_places(frame, placed, radius, &label)).is_some() {
                written.push(text);
            }
        }
    }
}

/// The places around a token, first the one that faces away from the ring's middle.
fn label_places(frame: &Frame<'_>, placed: &PlacedToken<'_>, radius: f64, label: &Label) -> [(Point, Anchor); 5] {
    let gap = radius + 9.0;
    let rise = gap + label.height() / 2.0;
    let [right, left, above, below] = beside(placed.at, gap, rise);
    if placed.at.x >= frame.placements[0].center.x {
        [right, (placed.at.by(0.0, -rise), Anchor::Start), above, below, left]
    } else {
        [left, (placed.at.by(0.0, -rise), Anchor::End), above, below, right]
    }
}

/// Draws a token and returns its area. Data that would cover a text shrinks to a dot.
fn draw_token(
    labels: &mut Labels,
    frame: &Frame<'_>,
    &PlacedToken { token, message, at, hue, .. }: &PlacedToken<'_>,
    radius: f64,
) -> Area {
    if let Token::Data(text) = token {
        let (width, height) = frame.actors().pill_size(text);
        let area = Anchor::Middle.area(at, width, height);
        if !labels.covers(area) {
            frame.actors().draw_pill(&mut labels.sheet, message, text, area, hue);
            return area;
        }
    }
    let area = Area::around(at, radius, radius);
    let is_clear = !labels.covers(area);
    let sheet = &mut labels.sheet;
    match token {
        Token::Yes(_) | Token::No(_) => {
            let is_yes = matches!(token, Token::Yes(_));
            let sign = if is_yes { tick(at, radius) } else { Shape::line(at.by(-radius / 2.0, 0.0), at.by(radius / 2.0, 0.0)) };
            sheet.push(Shape::circle(at, radius).filled(Role::Paper).outlined(hue, 2.0));
            sheet.push(sign.outlined(hue, 2.5));
        }
        Token::Question(_) if is_clear => {
            sheet.push(Shape::circle(at, radius).filled(hue));
            sheet.push(Shape::text(at, "?", radius + 3.0).bold().filled(Role::Paper));
        }
        _ => sheet.push(Shape::circle(at, radius * 0.7).filled(hue)),
    }
    area
}
