//! What each [`Action`] is called, what it changes, and what repairs it. No match here has a wildcard, so a new action must answer
//! every question.

use super::action::{Action, ClockAct, Cut, DiskAct, MessageAct};
use super::traitor::TraitorAct;
use netsplit_base::NodeId;
use netsplit_base::ids::PlaceKind;
use serde::Serialize;
use std::mem::{Discriminant, discriminant};

/// What a fault and its repair both change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject<'a> {
    Process(NodeId),
    Pause(NodeId),
    Speed(NodeId),
    Clock(NodeId, Discriminant<ClockAct>),
    Disk(NodeId, Discriminant<DiskAct>),
    /// The state behind a system's own actions at a node.
    System(NodeId),
    Traitor(NodeId),
    /// The key of a request. In some systems, requests switch faults on and off.
    Key(&'a str),
    Links,
    Channels,
}

/// How a fault ends.
#[derive(Debug, PartialEq, Eq)]
pub enum Repair<'a> {
    By(Action),
    /// By healing those links of this partition that no other one cuts.
    Heal(&'a Cut),
    /// Only the system knows whether this is a fault, and which of its switches ends it.
    BySystem,
}

/// A variant of an action, for controls and limits.
#[derive(Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct ActionKind {
    /// What it acts on.
    #[cfg_attr(
        feature = "ts",
        ts(type = "'nodes' | 'messages' | 'links' | 'partitions' | 'time' | 'disks' | 'order' | 'other'")
    )]
    family: &'static str,
    /// Its names in scenario files.
    pub names: &'static [&'static str],
    /// The names of the actions that can repair it.
    pub repairs: &'static [&'static str],
}

/// The variants, indexed by [`Action::number`].
pub const KINDS: [ActionKind; Action::KEYS.len()] = [
    ActionKind { family: "nodes", names: &["crash"], repairs: &["restart"] },
    ActionKind { family: "nodes", names: &["restart", "restart-empty"], repairs: &[] },
    ActionKind { family: "nodes", names: &["pause"], repairs: &["resume"] },
    ActionKind { family: "nodes", names: &["resume"], repairs: &[] },
    ActionKind { family: "nodes", names: &["slow"], repairs: &["slow"] },
    ActionKind { family: "partitions", names: &["cut"], repairs: &["heal"] },
    ActionKind { family: "partitions", names: &["heal"], repairs: &[] },
    ActionKind { family: "links", names: &["channel"], repairs: &["reset-channels"] },
    ActionKind { family: "links", names: &["reset-channels"], repairs: &[] },
    ActionKind { family: "links", names: &["clog"], repairs: &[] },
    ActionKind { family: "links", names: &["swizzle-clog"], repairs: &[] },
    ActionKind { family: "links", names: &["hold"], repairs: &["release"] },
    ActionKind { family: "links", names: &["release"], repairs: &[] },
    ActionKind { family: "messages", names: &["deliver", "drop", "duplicate", "delay", "swap"], repairs: &[] },
    ActionKind { family: "time", names: &["clock-jump", "clock-rate"], repairs: &["clock-jump", "clock-rate"] },
    ActionKind { family: "disks", names: &["disk"], repairs: &["disk"] },
    ActionKind { family: "other", names: &["request"], repairs: &[] },
    ActionKind { family: "order", names: &["choose"], repairs: &[] },
    ActionKind { family: "other", names: &["redraw"], repairs: &[] },
    ActionKind { family: "other", names: &[], repairs: &[] },
    ActionKind { family: "other", names: &["traitor", "two-faces", "write-by-hand", "tell"], repairs: &[] },
    ActionKind { family: "other", names: &["redraw"], repairs: &[] },
];

impl Action {
    /// Its name in scenario files, or the verb of a system's own action.
    pub fn name(&self) -> &str {
        match self {
            Action::Crash(_) => "crash",
            Action::Restart { empty: false, .. } => "restart",
            Action::Restart { empty: true, .. } => "restart-empty",
            Action::Pause(_) => "pause",
            Action::Resume(_) => "resume",
            Action::Slow { .. } => "slow",
            Action::Cut(_) => "cut",
            Action::Heal(_) => "heal",
            Action::Channel(_) => "channel",
            Action::ResetChannels => "reset-channels",
            Action::Clog { .. } => "clog",
            Action::SwizzleClog { .. } => "swizzle-clog",
            Action::Hold(_) => "hold",
            Action::Release(_) => "release",
            Action::Message { act: MessageAct::Deliver, .. } => "deliver",
            Action::Message { act: MessageAct::Drop, .. } => "drop",
            Action::Message { act: MessageAct::Duplicate, .. } => "duplicate",
            Action::Message { act: MessageAct::Delay(_), .. } => "delay",
            Action::Message { act: MessageAct::Swap(_), .. } => "swap",
            Action::Clock { act: ClockAct::Jump(_), .. } => "clock-jump",
            Action::Clock { act: ClockAct::Rate(_), .. } => "clock-rate",
            Action::Disk { .. } => "disk",
            Action::Request { .. } => "request",
            // The page delivers a message by choosing it.
            Action::Choose(item) if matches!(item.place().kind(), PlaceKind::Link | PlaceKind::Copy | PlaceKind::HandCopy) => {
                "deliver"
            }
            Action::Choose(_) => "choose",
            Action::Redraw(_) | Action::StopDrawing => "redraw",
            Action::System { verb, .. } => verb,
            Action::Traitor { act: TraitorAct::Behave { .. }, .. } => "traitor",
            Action::Traitor { act: TraitorAct::Split(_), .. } => "two-faces",
            Action::Traitor { act: TraitorAct::Write, .. } => "write-by-hand",
            Action::Traitor { act: TraitorAct::Tell(_), .. } => "tell",
        }
    }

    /// The node that it targets, if it targets a single node.
    pub fn node(&self) -> Option<NodeId> {
        match *self {
            Action::Crash(node) | Action::Restart { node, .. } | Action::Pause(node) | Action::Resume(node) => Some(node),
            Action::Slow { node, .. } | Action::Clock { node, .. } | Action::Disk { node, .. } => Some(node),
            Action::Request { client: node, .. } | Action::System { node, .. } | Action::Traitor { node, .. } => Some(node),
            Action::Cut(_) | Action::Heal(_) | Action::Hold(_) | Action::Release(_) => None,
            Action::Channel(_) | Action::ResetChannels | Action::Clog { .. } | Action::SwizzleClog { .. } => None,
            Action::Message { .. } | Action::Choose(_) | Action::Redraw(_) | Action::StopDrawing => None,
        }
    }

    /// `None` for an action that leaves no state behind for a later one to change.
    pub fn subject(&self) -> Option<Subject<'_>> {
        Some(match *self {
            Action::Crash(node) | Action::Restart { node, .. } => Subject::Process(node),
            Action::Pause(node) | Action::Resume(node) => Subject::Pause(node),
            Action::Slow { node, .. } => Subject::Speed(node),
            Action::Clock { node, ref act } => Subject::Clock(node, discriminant(act)),
            Action::Disk { act: DiskAct::Corrupt(_) | DiskAct::Misdirect(_), .. } => return None,
            Action::Disk { node, ref act } => Subject::Disk(node, discriminant(act)),
            Action::System { node, .. } => Subject::System(node),
            Action::Traitor { node, .. } => Subject::Traitor(node),
            Action::Request { ref operation, .. } => Subject::Key(&operation.key),
            Action::Cut(_) | Action::Heal(_) | Action::Hold(_) | Action::Release(_) => Subject::Links,
            Action::Clog { .. } | Action::SwizzleClog { .. } => Subject::Links,
            Action::Channel(_) | Action::ResetChannels => Subject::Channels,
            Action::Message { .. } | Action::Choose(_) | Action::Redraw(_) | Action::StopDrawing => return None,
        })
    }

    /// `None` if it is no lasting fault, or if the action alone does not tell the healthy state.
    pub fn repair(&self) -> Option<Repair<'_>> {
        Some(match *self {
            // These are repairs themselves.
            Action::Restart { .. } | Action::Resume(_) | Action::Heal(_) | Action::Release(_) => return None,
            Action::ResetChannels | Action::Slow { service_us: 0, .. } | Action::Clock { act: ClockAct::Rate(0), .. } => {
                return None;
            }
            // These end by themselves.
            Action::Clog { .. } | Action::SwizzleClog { .. } | Action::Message { .. } | Action::Choose(_) => return None,
            Action::Redraw(_) | Action::StopDrawing | Action::Traitor { .. } => return None,

            Action::Crash(node) => Repair::By(Action::Restart { node, empty: false }),
            Action::Pause(node) => Repair::By(Action::Resume(node)),
            Action::Slow { node, queue, .. } => Repair::By(Action::Slow { node, service_us: 0, queue }),
            Action::Cut(ref cut) => Repair::Heal(cut),
            Action::Channel(_) => Repair::By(Action::ResetChannels),
            Action::Hold(ref links) => Repair::By(Action::Release(links.clone())),
            Action::Clock { node, act: ClockAct::Jump(us) } => {
                Repair::By(Action::Clock { node, act: ClockAct::Jump(us.checked_neg()?) })
            }
            Action::Clock { node, act: ClockAct::Rate(_) } => Repair::By(Action::Clock { node, act: ClockAct::Rate(0) }),
            Action::Disk { node, act } => match act {
                DiskAct::Full(true) => Repair::By(Action::Disk { node, act: DiskAct::Full(false) }),
                DiskAct::Full(false) | DiskAct::Corrupt(_) | DiskAct::Misdirect(_) => return None,
                DiskAct::Fsync(..) | DiskAct::LoseUnsynced(_) | DiskAct::TornTail(_) => return None,
            },
            Action::Request { .. } | Action::System { .. } => Repair::BySystem,
        })
    }
}
