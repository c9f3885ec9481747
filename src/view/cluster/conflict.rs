//! The latest conflict: a card for each of the two copies, with what happened to it and why.

use super::frame::Frame;
use super::label::Labels;
use crate::contract::conflict::{Conflict, ConflictingCopy, Resolution};
use crate::contract::keys;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::scene::{Anchor, Dash, Role, Shape, Text};
use crate::words::{self, render};
use std::cmp::Ordering;

/// The forms of a card, best first.
const FORMS: [Form; 5] = [
    Form { value: 28.0, text: 14.0, pad: 12.0, detail: Detail::Full },
    Form { value: 20.0, text: Text::LEAST, pad: 8.0, detail: Detail::Full },
    Form { value: 15.0, text: Text::LEAST, pad: 4.0, detail: Detail::Full },
    Form { value: 15.0, text: Text::LEAST, pad: 4.0, detail: Detail::Brief },
    Form { value: 14.0, text: Text::LEAST, pad: 2.0, detail: Detail::Least },
];

/// The font sizes of a card's value and of its other lines, its padding, and how much it says.
#[derive(Clone, Copy)]
struct Form {
    value: f64,
    text: f64,
    pad: f64,
    detail: Detail,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Detail {
    Full,
    /// All lines, in short wordings.
    Brief,
    /// The value and one line.
    Least,
}

/// A conflict in words.
struct Cards {
    title: String,
    cards: [Card; 2],
}

struct Card {
    origin: String,
    value: String,
    /// The lines below the value.
    lines: Vec<String>,
    is_discarded: bool,
}

impl Cards {
    fn new(frame: &Frame<'_>, conflict: &Conflict, detail: Detail) -> Cards {
        let (lang, is_brief) = (frame.options.lang, detail != Detail::Full);
        let say = |key: &str, args: &[(&str, &str)]| words::format(lang, &format!("conflict.{key}"), args);
        let key = keys::name(conflict.key);
        let named = |value: &str| words::operations::named_sets(lang, frame.names.system, value);
        let card = |n: usize| {
            let (own, other) = (&conflict.copies[n], &conflict.copies[1 - n]);
            let node = words::node_name(lang, own.writer, frame.names.nodes);
            let (value, origin) = (format!("{key} = {}", named(&own.value)), say("written-at", &[("node", &node)]));
            let fate = match &conflict.resolution {
                Resolution::Siblings => say(if is_brief { "sibling.short" } else { "sibling" }, &[]),
                Resolution::Merged(_) if is_brief => say("result.short", &[]),
                Resolution::Merged(value) => say("result", &[("value", &named(value))]),
                Resolution::LastWriter(winner) => {
                    let pick = |order: Ordering, keys: [&str; 3]| say(keys[(order as i8 + 1) as usize], &[]);
                    let origin = pick(own.written_us.cmp(&other.written_us), ["first", "together", "later"]);
                    let why =
                        pick(own.timestamp.cmp(&other.timestamp), ["timestamp.lower", "timestamp.equal", "timestamp.higher"]);
                    let fate = say(if n == *winner { "kept" } else { "discarded" }, &[]);
                    let time = timestamp(frame, own, other);
                    let clock = say(if is_brief { "clock.short" } else { "clock" }, &[("time", &time), ("node", &node)]);
                    let lines =
                        if detail == Detail::Least { vec![say("timestamp", &[("time", &time)])] } else { vec![fate, why, clock] };
                    return Card { origin, value, lines, is_discarded: n != *winner };
                }
            };
            Card { origin, value, lines: vec![fate], is_discarded: false }
        };
        let title = match conflict.resolution {
            Resolution::LastWriter(_) => "last-writer",
            Resolution::Siblings => "siblings",
            Resolution::Merged(_) => "merged",
        };
        Cards { title: say(title, &[("key", &key)]), cards: [card(0), card(1)] }
    }
}

/// A copy's timestamp in milliseconds, or with all its digits if only they tell it from the other's.
fn timestamp(frame: &Frame<'_>, own: &ConflictingCopy, other: &ConflictingCopy) -> String {
    let [own_us, other_us] = [own, other].map(|copy| copy.timestamp.0);
    let is_close = own_us != other_us && own_us / 1_000 == other_us / 1_000;
    words::stage::timestamp(frame.options.lang, own.timestamp, if is_close { render::exact_time } else { words::time })
}

/// The conflict in sentences for screen readers, each after a space.
pub(super) fn sentences(frame: &Frame<'_>, conflict: &Conflict) -> String {
    let Cards { title, cards } = Cards::new(frame, conflict, Detail::Full);
    let sentence = |card: Card| format!(" {}: {}, {}.", card.origin, card.value, card.lines.join(", "));
    format!(" {title}.{}", cards.map(sentence).concat())
}

/// Draws the cards as large as they fit: under their title in the top left corner, or else one in each top corner.
pub(super) fn draw(labels: &mut Labels, frame: &Frame<'_>, conflict: &Conflict) {
    let stage = frame.panels[0].area;
    let place =
        |shapes: Vec<Shape>, x: f64, y: f64| shapes.into_iter().map(move |shape| shape.moved(stage.left + x, stage.top + y));
    for form in &FORMS[..2] {
        let Cards { title, cards } = Cards::new(frame, conflict, form.detail);
        let title = Shape::text(Point::new(0.0, form.text * 0.7), title, form.text + 1.0).bold().anchored(Anchor::Start);
        let [first, second] = cards.map(|card| card.shapes(*form));
        let (left, top) = (first[0].area().width + 10.0, form.text + 14.0);
        let shapes = place(vec![title], 6.0, 0.0).chain(place(first, 6.0, top)).chain(place(second, 6.0 + left, top));
        if labels.put_within(stage.inset(-1.0), shapes.collect()) {
            return;
        }
    }
    for form in FORMS {
        let [first, second] = Cards::new(frame, conflict, form.detail).cards.map(|card| card.shapes(form));
        let left = stage.width - second[0].area().width;
        let is_apart = first[0].area().width + 8.0 < left;
        let corners = [place(first, 0.0, 0.0), place(second, left, 0.0)].map(Vec::from_iter);
        if is_apart && corners.iter().all(|shapes| labels.is_free(shapes[0].area())) {
            return corners.into_iter().for_each(|shapes| _ = labels.put_within(stage.inset(-1.0), shapes));
        }
    }
}

impl Card {
    /// The ground, with its top left corner at the origin, and then the texts.
    fn shapes(&self, Form { value, text, pad, detail }: Form) -> Vec<Shape> {
        let mut bottom = pad;
        let mut line = |content: &str, size: f64| {
            bottom += size * 1.25;
            Shape::text(Point::new(pad, bottom - size * 0.625), content, size).anchored(Anchor::Start)
        };
        let is_whole = detail != Detail::Least;
        let mut shapes = Vec::from_iter(is_whole.then(|| line(&self.origin, text).filled(Role::Muted)));
        let value = line(&self.value, value).bold();
        let area = value.area();
        shapes.push(value);
        let lines = self.lines.iter().enumerate();
        shapes
            .extend(lines.map(|(n, content)| if n == 0 && is_whole { line(content, text).bold() } else { line(content, text) }));
        if self.is_discarded {
            let [from, to] = [area.left - 2.0, area.right() + 2.0].map(|x| Point::new(x, area.middle().y));
            shapes.push(Shape::line(from, to).outlined(Role::Ink, area.height / 14.0));
        }
        let right = shapes.iter().map(Shape::area).map(Area::right).fold(0.0, f64::max);
        let ground = Shape::rect(Point::default(), right + pad, bottom + pad, 6.0);
        let (fill, dash) = if self.is_discarded { (Role::Paper, Dash::Dashed) } else { (Role::Raised, Dash::Solid) };
        shapes.insert(0, ground.filled(fill).stroked(Role::Line, 1.0, dash));
        shapes
    }
}
