//! The places of messages in flight: each glides along the right-hand lane of its link, so that those going the other way pass it.

use super::frame::Frame;
use super::{link, logs};
use netsplit_base::{NodeId, sorted};
use netsplit_contract::inspect::MessageView;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Point;
use netsplit_drawing::layout::Placement;
use netsplit_drawing::links::{LOST_AT, Route};
use netsplit_drawing::message::RADIUS;
use netsplit_drawing::selectable::Selectable;

/// More messages than this on one way from node to node are a band.
pub(super) const BAND_FROM: usize = 6;
/// Above this many messages, routine ones are drawn as dots.
const DISCS_UP_TO: usize = 150;
/// Above this many messages, all are drawn as dots.
const DOTS_FROM: usize = 400;
/// The same between the small servers of a program, none of whose messages count as routine.
const PROGRAM_DOTS_FROM: usize = 30;
/// Up to this many messages, all pairs are checked for overlap; above it, only neighbors.
const APART_UP_TO: usize = 64;
/// How far to the right of the middle of the link a message travels.
const LANE: f64 = 9.0;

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
}

/// The position of each shown message in flight, and whether it is drawn in full, as a dot or on a band of many.
pub(super) fn place<'a>(frame: &Frame<'a>) -> Vec<Placed<'a>> {
    let messages = frame.input.messages;
    let mut all: Vec<Placed<'a>> = Vec::with_capacity(messages.len());
    // Messages are in the order of their ids: those on one link come one after the other.
    for on_link in messages.chunk_by(is_same_way) {
        place_on_link(frame, on_link, &mut all);
    }
    if frame.panels.iter().any(|panel| panel.has_many_clients()) {
        bundle(frame, &mut all);
    }
    all
}

fn is_same_way(one: &MessageView, other: &MessageView) -> bool {
    one.from == other.from && one.to == other.to
}

/// Places the shown messages that travel in one direction of one link, and appends them to `all`.
fn place_on_link<'a>(frame: &Frame<'_>, on_link: &'a [MessageView], all: &mut Vec<Placed<'a>>) {
    const BAND_BESIDE_LOGS_FROM: usize = 4 * BAND_FROM;
    let crowd = on_link.len();
    let link_start = all.len();
    // A band is one thick line for many messages. A picture of logs draws it only for a much fuller link.
    let may_have_band = frame.majorities.is_none() || crowd > BAND_BESIDE_LOGS_FROM;
    // On a slow link, the foremost copy of the followed write stands out from the dots.
    let foremost_copy = on_link.iter().position(|message| carries_followed_write(frame, message));
    for (index, message) in on_link.iter().enumerate() {
        if !is_shown(frame, message) {
            continue;
        }
        // Among many messages, the search for overlaps covers only this link's, which limits its cost.
        let earlier = if all.len() <= APART_UP_TO { &all[..] } else { &all[link_start..] };
        let Position { from, to, progress } = position(frame, message, earlier, crowd);
        let draws_band = index == 0 && may_have_band;
        let shows_write = foremost_copy == Some(index);
        let dot = !shows_write && is_dot(frame, message, crowd);
        all.push(Placed { message, from, to, at: from.towards(to, progress), crowd, first: draws_band, dot });
    }
}

fn carries_followed_write(frame: &Frame<'_>, message: &MessageView) -> bool {
    let (Some(write), Some(logs)) = (frame.followed_write(), &frame.live_logs) else { return false };
    logs.payloads.iter().any(|(id, text)| *id == message.id && *text == write.text)
}

fn is_shown(frame: &Frame<'_>, message: &MessageView) -> bool {
    let has_both_ends = message.from.max(message.to).index() < frame.placements.len();
    let is_hidden_routine = message.faint && frame.hides_routine();
    has_both_ends && !is_hidden_routine && !logs::is_dead(frame, message.from, message.to)
}

/// Whether a message is one of too many to draw in full, in the picture or among the `crowd` on its link. Pointing at it shows it.
fn is_dot(frame: &Frame<'_>, message: &MessageView, crowd: usize) -> bool {
    let is_tight = frame.program.is_some() && frame.placements.first().is_some_and(|first| first.radius < Placement::NAMED);
    let dots_from = if is_tight { PROGRAM_DOTS_FROM } else { DOTS_FROM };
    let is_one_of_many = frame.messages.len() > dots_from || crowd > BAND_FROM;
    let is_background = message.faint && (frame.is_crowd() || frame.messages.len() > DISCS_UP_TO);
    (is_one_of_many || is_background) && !frame.points_at(Selectable::Message(message.id))
}

/// The ends of a message's lane, and the part of it that the message has covered.
struct Position {
    from: Point,
    to: Point,
    progress: f64,
}

/// Finds a message's place on its link. It steps aside from the `earlier` ones that it would cover, unless it waits or is in a band.
fn position(frame: &Frame<'_>, message: &MessageView, earlier: &[Placed<'_>], crowd: usize) -> Position {
    const LANE_SCALE_MIN: f64 = 0.45;
    const OVERLAP_DISTANCE: f64 = RADIUS * 1.6;
    const SIDESTEP: f64 = 10.0;
    const SIDESTEPS_MAX: usize = 3;
    let radius = frame.placement(message.from).radius.min(frame.placement(message.to).radius);
    let lane = LANE * (radius / Placement::FULL).clamp(LANE_SCALE_MIN, 1.0);
    let (mut from, mut to) = link::ends(frame, message.from, message.to, lane);
    let length = from.distance(to);

    let ahead = earlier.iter().filter(|other| is_same_way(other.message, message));
    let waiting_ahead = ahead.clone().filter(|other| other.message.waiting).count();
    let final_progress = if message.lost { lost_at(frame, from, to) } else { 1.0 };
    let receiver = frame.nodes.get(message.to.index());
    let progress = frame.actors().progress(message, receiver, length, waiting_ahead, final_progress);

    if !message.waiting && crowd <= BAND_FROM && length > 0.0 {
        let at = from.towards(to, progress);
        let covered = ahead.filter(|other| other.at.distance(at) < OVERLAP_DISTANCE).count();
        if covered > 0 {
            let outer_lane = lane + SIDESTEP * covered.min(SIDESTEPS_MAX) as f64;
            (from, to) = link::ends(frame, message.from, message.to, outer_lane);
        }
    }
    Position { from, to, progress }
}

/// Turns the messages of one kind between a server and a panel's many clients into dots, if they are too many to tell apart.
/// While those clients are drawn as one group, the messages also share one band.
fn bundle(frame: &Frame<'_>, all: &mut [Placed<'_>]) {
    // The first of a panel's many clients stands for all of them, so that their messages count together.
    let end = |node: NodeId| {
        let panel = frame.panel(node);
        if panel.has_many_clients() && frame.cluster().is_client(node) { panel.clients[0] } else { node }
    };
    let ways = Vec::from_iter(all.iter().map(|placed| (end(placed.message.from), end(placed.message.to), placed.message.kind)));
    let mut order = Vec::from_iter(0..all.len());
    sorted::sort_by_key(&mut order, |n| ways[*n]);
    for bundle in order.chunk_by(|a, b| ways[*a] == ways[*b]).filter(|bundle| bundle.len() > BAND_FROM) {
        let (from, to, _) = ways[bundle[0]];
        for &n in bundle {
            all[n].dot = !frame.points_at(Selectable::Message(all[n].message.id));
            if frame.group(from).or(frame.group(to)).is_some() {
                all[n].crowd = bundle.len();
                all[n].first = n == bundle[0];
            }
        }
    }
}

/// The fraction of its way, from 0 to 1, at which a lost message ends: at the rift if it would cross one, and otherwise at
/// `LOST_AT`.
pub(super) fn lost_at(frame: &Frame<'_>, from: Point, to: Point) -> f64 {
    frame.rift.as_ref().and_then(|rift| rift.edge(Route::straight(from, to))).unwrap_or(LOST_AT)
}
