//! Controls in a system's own terms, such as "blind a checker". The page shows them without knowing the system.

use netsplit_base::NodeId;
use netsplit_contract::run::Run;
use netsplit_sim::plan::{Action, Plan};
use netsplit_words::Lang;
use serde::Serialize;

/// What the page offers in one mode of a system.
#[derive(Debug)]
pub struct Mode {
    /// The prefix of its texts. The text `<id>.page.<term>` replaces the page's usual words for that term.
    pub id: &'static str,
    /// The views among [`SystemInfo::views`](netsplit_contract::inspect::SystemInfo::views) that apply.
    pub views: &'static [&'static str],
    /// The initial keys of the request form, which the clients get in turn. If empty, all clients start with the same key.
    pub client_keys: &'static [&'static str],
}

/// Values that the run supplies to the request form.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Prefill {
    /// The key of a verb that has no use for one. The form then has no field for it.
    pub fixed_key: Option<&'static str>,
    /// Initial values in place of those in [`Entry::numbers`](super::Entry::numbers); may be empty.
    pub numbers: Vec<u64>,
}

/// Commands of one kind, such as a redrive of each queue. The page offers several as a menu, and a single one directly.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct CommandGroup {
    /// A name that does not change with the language.
    pub id: &'static str,
    /// The title of its menu or dialog.
    pub title: String,
    /// Whether it has a toolbar button of its own, where there is room for one. If no group has, the usual buttons stay, and one
    /// more opens all groups.
    pub featured: bool,
    /// If set, the text of each action is an event pattern. The user first edits it, and tests it against this JSON event.
    pub sample_event: Option<String>,
    /// The commands, in display order.
    pub commands: Vec<Command>,
}

/// An action that the user can take. Unlike a [`Switch`], it has no state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Command {
    /// The menu item: `Redrive Fraud queue`.
    pub label: String,
    /// A few words on what it would affect, or the reason why it is disabled; may be empty.
    pub note: String,
    /// Whether it can be used at the cursor. The lab disables it if the node that handles its action is not running.
    pub enabled: bool,
    /// The node whose menu offers it. Another node may handle its action.
    pub node: NodeId,
    /// The action for `act`.
    pub action: Action,
}

/// A system's own additions to the time bar.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Overlay {
    /// Periods such as the parts of an outage. They may overlap. One without length and hue marks a moment.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub phases: Vec<Phase>,
    /// A quantity over time: each change with its time in microseconds. The quantity starts at 0.
    pub curve: Vec<(u64, u32)>,
    /// The quantity's name and its greatest value; empty if the system has no curve.
    pub curve_label: String,
}

/// A named period of a run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Phase {
    /// Virtual time of the start.
    pub from_us: u64,
    /// Virtual time of the end; `None` if the period has not ended.
    pub to_us: Option<u64>,
    /// One of the four hues, from 1; `None` for gray.
    pub hue: Option<u8>,
    /// Alternative labels, longest first.
    pub labels: Vec<String>,
}

/// An active fault in a system's own terms.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    /// The sentence about it.
    pub text: String,
    /// The cut links that it consists of, which are not listed again.
    pub links: Vec<(NodeId, NodeId)>,
}

/// A list of switches behind one toolbar button.
#[derive(Debug)]
pub struct Board {
    /// Key of its title. The key of its explanation adds `.about`.
    pub id: &'static str,
    /// The view whose toolbar offers it.
    pub view: &'static str,
    /// Its switches at the cursor. The plan includes the user's actions.
    pub groups: fn(&dyn Run, &Plan, Lang) -> Vec<SwitchGroup>,
}

/// One row of a board.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct SwitchGroup {
    /// The row's heading, such as a node's name.
    pub name: String,
    /// The current state in a few words; may be empty.
    pub status: String,
    /// The switches, in display order.
    pub switches: Vec<Switch>,
}

/// A toggle that one click turns on or off.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Switch {
    /// Its name within the group: `Down`.
    pub label: String,
    /// What a click does now, as a menu item: `Take Virginia down`.
    pub command: String,
    /// The state at the cursor.
    pub on: bool,
    /// The nodes whose menus offer it.
    pub nodes: Vec<NodeId>,
    /// An action for `act`, or the plan of a new run; `None` while it cannot be switched.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub change: Option<Change>,
}

/// The effect of a switch.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum Change {
    /// An action at the cursor.
    Action(Action),
    /// A restart with this plan, in which nodes may have other numbers.
    Plan(#[cfg_attr(feature = "ts", ts(type = "object"))] Box<Plan>),
}
