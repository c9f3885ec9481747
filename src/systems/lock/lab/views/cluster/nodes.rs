//! A lock node, and beside it whose key it has or, on Raft, its queue. The time left is a bar or, with less room, a ring.

use super::Picture;
use super::facts::{Duty, Entry, Node};
use netsplit_contract::keys;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::emblem::Emblem;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::{Label, fitting};
use netsplit_drawing::layout::Placement;
use netsplit_drawing::node::{Disc, time_ring};
use netsplit_drawing::scene::{Anchor, Role, Text};
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_drawing::value::{Value, ValueState};
use netsplit_toolkit::diagram::{Body, Diagram, name_detail};
use netsplit_words as words;

/// The distance between two boxes.
const GAP: f64 = 4.0;
/// The least width of a box, which has room for `c1` or `+3`.
const BOX_MIN: f64 = 25.0;
/// The width of a time without words.
const TIME: f64 = 48.0;
/// The least width and height of a key with a padlock and a bar.
const BAR_ROOM: (f64, f64) = (170.0, 22.0);

pub(super) fn draw(sheet: &mut Sheet, picture: &Picture<'_>, node: &Node, body: &Body) {
    if !has_bars(picture) {
        draw_ring(sheet, picture, node, body.placement());
    }
    draw_disc(sheet, picture, node, body);
    let sizes = &picture.sizes;
    let mut rest = sizes.entries_of(body);
    match node.duty {
        Duty::Down => _ = write(sheet, &[picture.word("down")], rest),
        Duty::Abstaining => _ = write(sheet, &[picture.word("abstains"), picture.word("abstains.short")], rest),
        _ if sizes.keys.is_empty() => draw_vacancy(sheet, picture, node, None, rest),
        _ => {
            let width = (rest.width + GAP) / sizes.keys.len() as f64;
            for &key in &sizes.keys {
                draw_lock(sheet, picture, node, key, rest.split_left(width - GAP).0);
                rest = rest.split_left(width).1;
            }
        }
    }
}

/// Says beside each node's key by how much its wall clock is off, if there is room. The dial on the node only shows the direction.
pub(super) fn draw_skews(sheet: &mut Sheet, picture: &Picture<'_>, diagram: &Diagram<'_>) {
    const SKEW_MIN_US: u64 = 1_000;
    for node in picture.facts.nodes.iter().filter(|node| node.duty != Duty::Down) {
        let skew_us = diagram.nodes[node.id.index()].wall_skew_us;
        if skew_us.unsigned_abs() < SKEW_MIN_US {
            continue;
        }
        let Some(body) = diagram.body(node.id) else { continue };
        let text = picture.say("skew", &[("by", &words::render::signed_duration(picture.lang(), skew_us))]);
        let label = Label::new(text, 13.0, Role::Ink).bold();
        let above = picture.sizes.entries_of(body).corner().by(0.0, -label.height() / 2.0 - 1.0);
        sheet.label(&label, &[(above, Anchor::Start)]);
    }
}

pub(super) fn describe(picture: &Picture<'_>, node: &Node) -> String {
    let mut parts = Vec::new();
    for entry in &node.entries {
        let wording = if entry.is_granted { "granted" } else { "queued" };
        parts.push(picture.say(wording, &[("key", &keys::name(entry.key)), ("client", &picture.name(entry.client))]));
        parts.extend(time_left(picture, entry).into_iter().next());
    }
    parts.extend(node.delayed.iter().map(|key| format!("{}: {}", keys::name(*key), picture.word("delay"))));
    match node.duty {
        Duty::Down => String::new(),
        Duty::Abstaining => picture.word("abstains"),
        _ if parts.is_empty() => picture.word("free"),
        _ => parts.join(", "),
    }
}

/// The leader is ink, because a hue means a client here.
fn draw_disc(sheet: &mut Sheet, picture: &Picture<'_>, node: &Node, body: &Body) {
    let fill = match node.duty {
        Duty::Leader => Fill::Solid(Role::Ink),
        Duty::Down | Duty::Abstaining => Fill::Dashed(Role::Line),
        Duty::Independent | Duty::Follower => Fill::Hollow(Role::Ink),
    };
    let place = body.placement();
    let own = picture.name(node.id);
    let fits = Text::width_of(&own, Text::LEAST) <= 2.0 * place.radius - 2.0;
    let name = if fits { own } else { format!("S{}", node.id.0 + 1) };
    Disc { place, fill, name: &name, remarks: &[] }.draw(sheet, (node.duty == Duty::Leader).then_some(Emblem::Crown));
}

/// Whether the nodes have a single key each, and room to show it with a padlock and a bar.
fn has_bars(picture: &Picture<'_>) -> bool {
    let sizes = &picture.sizes;
    !picture.facts.is_raft && sizes.keys.len() <= 1 && sizes.entries_width >= BAR_ROOM.0 && sizes.entry_height >= BAR_ROOM.1
}

/// Draws a padlock, and its client's name above the time that is left. Returns their area. A key that gives no lock is pale.
fn draw_key(sheet: &mut Sheet, picture: &Picture<'_>, entry: &Entry, area: Area) -> Area {
    const PADLOCK: f64 = 10.0;
    const BAR: f64 = 6.0;
    let hue = picture.hue(entry.client);
    let own = area.split_left((area.width - TIME).min(area.width * 0.6).min(190.0)).0;
    let middle = Point::new(own.left + PADLOCK, own.middle().y);
    let bar = Anchor::Start.area(middle.by(PADLOCK + 8.0, 8.0), own.width - 2.0 * (PADLOCK + GAP) - GAP, BAR);
    let left = bar_fill(picture, entry);
    sheet.push(rounded(bar, BAR).filled(Role::Line).faded(0.2));
    sheet.faded(if entry.is_relied_on { 1.0 } else { 0.45 }, &mut |sheet| {
        sheet.emblem(Emblem::Padlock, middle, PADLOCK, hue);
        sheet.push(rounded(bar.split_left(bar.width * left).0, BAR).filled(hue));
    });
    let name = Label::new(picture.title(entry.client), 13.0, hue).bold().within(bar.width);
    sheet.write(&name, bar.corner().by(0.0, -9.0), Anchor::Start);
    sheet.reserve(own);
    own
}

/// The part of a lease that is left, from 0 to 1. With reduced motion, its steps are fine enough to agree with the time beside it.
fn bar_fill(picture: &Picture<'_>, entry: &Entry) -> f64 {
    const STEPS: f64 = 20.0;
    let left = (entry.left_us.unwrap_or(0) as f64 / picture.facts.ttl_us as f64).min(1.0);
    if picture.view_input.options.reduced_motion { (left * STEPS).ceil() / STEPS } else { left }
}

/// The ring shows the lease of the first lock that the node has granted.
fn draw_ring(sheet: &mut Sheet, picture: &Picture<'_>, node: &Node, Placement { center, radius }: Placement) {
    let grant = node.entries.iter().find(|entry| entry.is_granted && picture.sizes.keys.contains(&entry.key));
    let Some(&Entry { client, left_us: Some(left_us @ 1..), .. }) = grant else { return };
    let left = left_us as f64 / picture.facts.ttl_us as f64;
    sheet.push(time_ring(center, radius * 1.2, left, picture.view_input.options).outlined(picture.hue(client), radius * 0.14));
}

/// Draws the first entry of a lock, the queue behind it, and the time left.
fn draw_lock(sheet: &mut Sheet, picture: &Picture<'_>, node: &Node, key: u32, area: Area) {
    let entries: Vec<&Entry> = node.entries.iter().filter(|entry| entry.key == key).collect();
    let Some(first) = entries.first().filter(|entry| entry.is_granted) else {
        draw_vacancy(sheet, picture, node, Some(key), area);
        draw_queue(sheet, picture, node, &entries, area.split_left(first_box(picture, Some(key), area).width + GAP).1);
        return;
    };
    let texts = picture.titles(first.client).map(|name| prefix(picture, Some(key)) + &name);
    let place = if has_bars(picture) {
        draw_key(sheet, picture, first, area)
    } else {
        let place = first_box(picture, Some(key), area);
        draw_box(sheet, &texts, picture.hue(first.client), look(picture, node, first), place);
        place
    };
    let rest = area.split_left(place.width + GAP).1;
    let rest = draw_queue(sheet, picture, node, &entries[1..], rest);
    let times = time_left(picture, first);
    let options = picture.view_input.options;
    name_detail(sheet, options, place, "grant", node.id.index(), &texts[0]);
    if let Some(place) = write(sheet, &times, rest) {
        name_detail(sheet, options, place, "time-left", node.id.index(), &times[0]);
    }
}

/// The place of a lock's holder. It leaves room for the time or the queue if it can.
fn first_box(picture: &Picture<'_>, key: Option<u32>, area: Area) -> Area {
    let prefix = Text::width_of(&prefix(picture, key), 15.0);
    let wanted = (area.width * 0.4).min(area.height * 3.0) + prefix;
    area.split_left(wanted.min(area.width - TIME - GAP).max(30.0 + prefix).min(area.width)).0
}

/// Names a lock if several are shown.
fn prefix(picture: &Picture<'_>, key: Option<u32>) -> String {
    match key {
        Some(key) if picture.sizes.keys.len() > 1 => format!("{}: ", keys::name(key)),
        _ => String::new(),
    }
}

fn draw_vacancy(sheet: &mut Sheet, picture: &Picture<'_>, node: &Node, key: Option<u32>, area: Area) {
    let place = first_box(picture, key, area);
    let prefix = prefix(picture, key);
    if key.is_some_and(|key| node.delayed.contains(&key)) {
        sheet.span(place, Fill::Hatched, &[&format!("{prefix}{}", picture.word("delay")), &prefix]);
        return;
    }
    if has_bars(picture) {
        sheet.write(
            &Label::new(picture.word("free"), 14.0, Role::Muted),
            Point::new(place.left + 2.0, place.middle().y),
            Anchor::Start,
        );
    } else {
        Value::new(&(prefix + &picture.word("free")), Role::Line, ValueState::Missing).draw(sheet, place);
    }
    name_detail(sheet, picture.view_input.options, place, "free", node.id.index(), &picture.word("free"));
}

/// Draws as many entries as have room, and counts the others. Returns the room that is left.
fn draw_queue(sheet: &mut Sheet, picture: &Picture<'_>, node: &Node, entries: &[&Entry], mut rest: Area) -> Area {
    let width = ((rest.width - TIME) / entries.len().max(1) as f64 - GAP).clamp(BOX_MIN, 80.0);
    let room = ((rest.width + GAP) / (width + GAP)) as usize;
    for (n, entry) in entries.iter().enumerate().take(room) {
        let place = Anchor::Middle.area(rest.split_left(width).0.middle(), width, (rest.height * 0.72).max(17.0));
        if n + 1 == room && entries.len() > room {
            draw_box(sheet, &[format!("+{}", entries.len() - n)], Role::Muted, ValueState::Uncommitted, place);
        } else {
            draw_box(sheet, &picture.titles(entry.client), picture.hue(entry.client), look(picture, node, entry), place);
        }
        rest = rest.split_left(width + GAP).1;
    }
    rest
}

/// A holder's grant is solid, and a follower's copy of it is pale. An entry that gives no lock is dashed.
fn look(picture: &Picture<'_>, node: &Node, entry: &Entry) -> ValueState {
    let gives_lock = if picture.facts.is_raft { entry.is_granted } else { entry.is_relied_on };
    if !gives_lock {
        ValueState::Uncommitted
    } else if node.decides() {
        ValueState::Followed
    } else {
        ValueState::Context
    }
}

fn draw_box(sheet: &mut Sheet, wordings: &[String], hue: Role, look: ValueState, area: Area) {
    let text = wordings.iter().find(|text| Value::least_width(text) <= area.width);
    Value::new(text.map_or("", String::as_str), hue, look).draw(sheet, area);
}

/// The wordings of a grant's remaining time, longest first.
fn time_left(picture: &Picture<'_>, entry: &Entry) -> Vec<String> {
    match entry.left_us {
        Some(0) if entry.is_granted => vec![picture.word("expired.short"), picture.duration(0)],
        Some(left_us) if entry.is_granted => {
            let time = countdown(picture, left_us);
            vec![picture.say("left", &[("time", &time)]), time]
        }
        _ => Vec::new(),
    }
}

/// A time whose width does not change at every whole second.
fn countdown(picture: &Picture<'_>, us: u64) -> String {
    match us / 100_000 {
        tenths @ 10..1_000 => format!("{}{}{} s", tenths / 10, words::word(picture.lang(), "number.point"), tenths % 10),
        _ => words::stage::running_time(picture.lang(), us),
    }
}

fn write(sheet: &mut Sheet, wordings: &[String], area: Area) -> Option<Area> {
    // In little room, a long wording would come and go with the number of digits.
    let (size, indent, skipped) = if area.width >= 96.0 { (14.0, 6.0, 0) } else { (12.0, 0.0, 1) };
    let labels = wordings.iter().skip(skipped).map(|text| Label::new(text, size, Role::Muted));
    let label = fitting(labels, area.width - indent, f64::MAX)?;
    let start = Point::new(area.left + indent, area.middle().y);
    sheet.write(&label, start, Anchor::Start);
    Some(label.area(start, Anchor::Start))
}
