//! The places of messages in flight: each glides along the right-hand lane of its link, so that those going the other way pass it.

use super::frame::Frame;
use super::{Placement, link, logs};
use crate::base::NodeId;
use crate::contract::inspect::MessageView;
use crate::drawing::arrangement::gap;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::Point;
use crate::drawing::selectable::Selectable;
use std::collections::BTreeMap;

/// More messages than this on one way from node to node are a band.
pub(super) const BAND_FROM: usize = 6;
/// Above this many messages, routine ones are drawn as dots.
const GLYPHS_UP_TO: usize = 150;
/// Above this many messages, all are drawn as dots.
const DOTS_FROM: usize = 400;
/// The same between the small servers of a program, none of whose messages count as routine.
const PROGRAM_DOTS_FROM: usize = 30;
/// Up to this many messages, all pairs are checked for overlap; above it, only neighbors.
const APART_UP_TO: usize = 64;
/// How far to the right of the middle of the link a message travels.
const LANE: f64 = 9.0;
/// Half of a glyph's extent.
pub(super) const HALF: f64 = 7.0;
/// A lost message gets so far; then it fades, and a cross marks the place.
const LOST_AT: f64 = 0.6;

/// A message where it is at the cursor.
#[derive(Clone, Copy)]
pub(super) struct Placed<'a> {
    pub(super) message: &'a MessageView,
    pub(super) from: Point,
    pub(super) to: Point,
    pub(super) at: Point,
    /// How many go the same way, this one included.
    pub(super) crowd: usize,
    /// The first of those, which draws their band.
    pub(super) first: bool,
    /// Drawn as a dot.
    pub(super) dot: bool,
    /// The foremost message on its link that carries the followed write.
    pub(super) copy: bool,
}

/// Where all messages are.
pub(super) fn place<'a>(input: &Frame<'a>) -> Vec<Placed<'a>> {
    let messages = input.input.messages;
    let mut all: Vec<Placed<'a>> = Vec::with_capacity(messages.len());
    let is_tight = input.program.is_some() && input.placements.first().is_some_and(|first| first.radius < Placement::NAMED);
    let dots_from = if is_tight { PROGRAM_DOTS_FROM } else { DOTS_FROM };
    // Messages are in the order of their ids: those on one link come one after the other.
    let way = |at: usize| messages.get(at).map(|message| (message.from, message.to));
    let copies = input.majorities.as_ref().and_then(|facts| facts.write.as_ref()).map_or(&[][..], |write| &write.copies);
    let (mut run, mut run_end, mut run_placed) = (0, 0, 0);
    for (i, message) in messages.iter().enumerate() {
        if i >= run_end {
            (run, run_end, run_placed) = (i, i + 1, all.len());
            while way(run_end) == way(run) {
                run_end += 1;
            }
        }
        let placements = &input.placements;
        let (Some(&from), Some(&to)) = (placements.get(message.from.index()), placements.get(message.to.index())) else {
            continue;
        };
        if logs::is_dead(input, message.from, message.to) || (message.faint && input.hides_routine()) {
            continue;
        }
        let mut lane = LANE * (from.radius.min(to.radius) / Placement::FULL).clamp(0.45, 1.0);
        let (mut start, mut end) = link::ends(input, message.from, message.to, lane);
        let before = if all.len() <= APART_UP_TO { &all[..] } else { &all[run_placed..] };
        let ahead = before.iter().filter(|other| (other.message.from, other.message.to) == (message.from, message.to));
        let length = start.distance(end);
        let crowd = run_end - run;
        let waiting_before = ahead.clone().filter(|other| other.message.waiting).count();
        let last = if message.lost { lost_at(input, message.from, start, end) } else { 1.0 };
        let way = input.actors().progress(message, input.nodes.get(message.to.index()), length, waiting_before, last);
        // Two at the same place on one lane: the later one steps aside.
        let near = |other: &&Placed<'_>| other.at.distance(start.towards(end, way)) < HALF * 1.6 && !message.waiting;
        let beside = if crowd > BAND_FROM { 0 } else { ahead.filter(near).count() };
        if beside > 0 && length > 0.0 {
            lane += 10.0 * beside.min(3) as f64;
            (start, end) = link::ends(input, message.from, message.to, lane);
        }
        let much = messages.len() > dots_from || crowd > BAND_FROM;
        let routine = message.faint && (input.is_crowd() || messages.len() > GLYPHS_UP_TO);
        // On a slow link, the foremost copy of the followed write stands out from the dots.
        let is_copy = |message: &MessageView| copies.contains(&message.id);
        let copy = is_copy(message) && !messages[run..i].iter().any(is_copy);
        let first = i == run && (input.majorities.is_none() || crowd > 4 * BAND_FROM);
        let dot = (much || routine) && !copy && !input.points_at(Selectable::Message(message.id));
        all.push(Placed { message, from: start, to: end, at: start.towards(end, way), crowd, first, dot, copy });
    }
    if input.panels.iter().any(|panel| panel.has_many_clients()) {
        bundle(input, &mut all);
    }
    all
}

/// Many messages between a server and a group of clients become dots, on one band per kind while the group is closed.
fn bundle(input: &Frame<'_>, all: &mut [Placed<'_>]) {
    let end = |node: NodeId| {
        let panel = input.panel(node);
        if panel.has_many_clients() && input.cluster().is_client(node) { panel.clients[0] } else { node }
    };
    let mut bundles: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    for (n, placed) in all.iter().enumerate() {
        bundles.entry((end(placed.message.from), end(placed.message.to), placed.message.kind)).or_default().push(n);
    }
    for ((from, to, _), bundle) in bundles.into_iter().filter(|(_, bundle)| bundle.len() > BAND_FROM) {
        for &n in &bundle {
            all[n].dot = !input.points_at(Selectable::Message(all[n].message.id));
            if input.group(from).or(input.group(to)).is_some() {
                (all[n].crowd, all[n].first) = (bundle.len(), n == bundle[0]);
            }
        }
    }
}

/// The part of its way at which a lost message ends: in the gap between two sides, if it would cross one.
pub(super) fn lost_at(input: &Frame<'_>, sender: NodeId, from: Point, to: Point) -> f64 {
    let own = input.panel(sender).area.inset(-gap(input.options.width) / 2.0);
    let edge = own.nearest(to).x;
    if edge == to.x || from.x == to.x { LOST_AT } else { ((edge - from.x) / (to.x - from.x)).clamp(0.0, 1.0) }
}
