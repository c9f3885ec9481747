//! A region's state in words: its badges, and one remark.

use super::{DATA, Frame};
use crate::base::NodeId;
use crate::contract::inspect::NodeStatus;
use crate::drawing::chip::{Chip, Fill};
use crate::drawing::frame::ViewFrame;
use crate::drawing::scene::Role;
use crate::systems::region::core::config::{Mode, RESEND_US};
use crate::systems::region::core::node::Node;
use crate::words::{self, render};

const FAULT: Fill = Fill::Solid(Role::Ink);
/// The look of the writer, the leader and a working link.
pub(super) const MAIN: Fill = Fill::Solid(DATA);
const PLAIN: Fill = Fill::Hollow(Role::Line);

/// A word on the state of a region.
fn badge(text: String, fill: Fill) -> Chip {
    Chip::new(text, fill, 18.0)
}

/// A user who has an answer from DNS.
pub(super) struct User {
    pub(super) node: NodeId,
    pub(super) place: u8,
    /// The region with the shortest round trip.
    pub(super) nearest: u8,
    /// The region in the answer.
    pub(super) region: u8,
}

pub(super) fn users<'a>(frame: &'a Frame<'_>) -> impl Iterator<Item = User> + 'a {
    let routing = &frame.config.routing;
    routing.users.iter().enumerate().filter_map(move |(at, user)| {
        let node = routing.users(at);
        let Node::User(core) = frame.world.core(node) else { return None };
        Some(User { node, place: user.place, nearest: frame.nearest(node), region: routing.region_at(core.region()?)? })
    })
}

pub(super) fn is_troubled(frame: &Frame<'_>, region: u8) -> bool {
    !frame.works(region) || frame.is_cut_off(region) || frame.is_old_writer(region) || frame.skew_us(region).is_some()
}

/// The badges of a region, the most important one first.
pub(super) fn badges(frame: &Frame<'_>, region: u8) -> Vec<Chip> {
    let fault = match frame.status(region) {
        NodeStatus::Running if frame.has_lost_disk(region) => Some(frame.word("lost-disk")),
        NodeStatus::Running => frame.is_cut_off(region).then(|| frame.word("cut-off")),
        NodeStatus::Crashed => Some(frame.word("down")),
        status => Some(words::status(frame.options.lang, status).to_owned()),
    };
    let clock = frame.skew_us(region).map(|us| frame.say("clock", &[("time", &render::signed_duration(frame.options.lang, us))]));
    let witness = (frame.config.witness() == Some(region)).then_some(("witness", PLAIN));
    let roles = role(frame, region).into_iter().chain(witness).map(|(key, fill)| badge(frame.word(key), fill));
    let of_fault = |text| badge(text, FAULT);
    fault.map(of_fault).into_iter().chain(roles).chain(clock.map(of_fault)).collect()
}

fn role(frame: &Frame<'_>, region: u8) -> Option<(&'static str, Fill)> {
    let (core, is_named) = (frame.core(region)?, frame.writer() == Some(region));
    match frame.mode() {
        Mode::Strong => is_named.then_some(("leader", MAIN)),
        Mode::OneWriter if frame.is_old_writer(region) => Some(("old-writer", PLAIN)),
        Mode::OneWriter if !is_named || core.assignment().successor.is_some() => Some(("read-only", PLAIN)),
        Mode::OneWriter if core.accepts_writes() || core.has_lost_disk() => Some(("writer", MAIN)),
        Mode::OneWriter => Some(("promoting", MAIN)),
        Mode::MultiActive | Mode::HomeRegion => None,
    }
}

/// The one thing that matters most about a region; may be empty.
pub(super) fn remark(frame: &Frame<'_>, region: u8) -> String {
    let trouble = about_trouble(frame, region).or_else(|| about_backlog(frame, region));
    trouble.or_else(|| about_users(frame, region)).or_else(|| about_role(frame, region)).unwrap_or_default()
}

fn about_trouble(frame: &Frame<'_>, region: u8) -> Option<String> {
    let (core, only_here) = (frame.core(region)?, frame.checks.ledger.only_in(region, frame.now_us).waiting);
    if frame.has_lost_disk(region) {
        return Some(frame.word("note.no-data"));
    }
    if !frame.works(region) {
        let is_addressed = || users(frame).any(|user| user.region == region);
        let stuck = (only_here > 0).then(|| frame.numbered("note.only-here", only_here));
        return stuck.or_else(|| is_addressed().then(|| frame.word("note.still-addressed")));
    }
    if frame.is_old_writer(region) && core.accepts_writes() {
        return Some(frame.word("note.still-accepts"));
    }
    let has_peer =
        frame.config.regions().set(region, false).iter().any(|peer| frame.works(peer) && frame.cuts(region, peer) == 0);
    (frame.mode() == Mode::Strong && !has_peer).then(|| frame.word("note.no-majority"))
}

/// The writes that a region cannot send or has not received, if they are overdue.
fn about_backlog(frame: &Frame<'_>, region: u8) -> Option<String> {
    let (ledger, peers) = (&frame.checks.ledger, frame.config.regions().set(region, false));
    let usual_us = frame.config.settings.batch_us + RESEND_US;
    let unsent = ledger.only_in(region, frame.now_us);
    if !peers.is_empty() && unsent.waiting > 0 && (unsent.us > usual_us || frame.is_cut_off(region)) {
        return Some(frame.numbered("note.unsent", unsent.waiting));
    }
    let lags = peers
        .iter()
        .filter(|peer| frame.works(*peer) && !frame.is_cut_off(*peer))
        .map(|peer| ledger.lag(peer, region, frame.now_us));
    let missing: u64 = lags.filter(|lag| lag.us > usual_us).map(|lag| lag.waiting).sum();
    (missing > 0).then(|| frame.numbered("note.behind", missing))
}

fn about_users(frame: &Frame<'_>, region: u8) -> Option<String> {
    let moved = users(frame).find(|user| user.nearest == region && user.region != region)?;
    Some(frame.naming("users-go", moved.region))
}

fn about_role(frame: &Frame<'_>, region: u8) -> Option<String> {
    let core = frame.core(region).filter(|_| frame.works(region))?;
    let executor = match core.raft() {
        Some(raft) => raft.leader().and_then(|leader| frame.config.routing.region_at(leader)),
        None => Some(core.assignment().writer),
    };
    Some(match (frame.mode(), executor) {
        (Mode::MultiActive, _) => frame.word("note.alone"),
        (Mode::HomeRegion, _) => frame.word("note.home"),
        _ if frame.config.witness() == Some(region) => frame.word("note.witness"),
        (_, None) => frame.word("note.no-leader"),
        (_, Some(other)) if other != region => frame.naming("note.forwards", other),
        (Mode::Strong, _) => frame.word("note.waits"),
        _ if core.accepts_writes() => frame.word("note.accepts"),
        _ => frame.word("note.accepts-none"),
    })
}
