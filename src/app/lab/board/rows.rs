//! The board's rows, as the page gets them.

use netsplit_base::NodeId;
use netsplit_sim::plan::Action;
use serde::Serialize;

/// What one press of a control does.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Press {
    /// The actions for `actAll`; empty if the control cannot be used at the cursor.
    pub actions: Vec<Action>,
    /// What the actions do, or why there are none. It is empty if the last action's own sentence says enough.
    pub caption: String,
}

impl Press {
    pub(super) fn of(action: Action) -> Press {
        Press { actions: vec![action], caption: String::new() }
    }

    pub(super) fn refused(reason: String) -> Press {
        Press { actions: Vec::new(), caption: reason }
    }
}

/// The faults at the cursor, and the controls that start and end them.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct FaultBoard {
    /// The switches.
    pub rows: Vec<FaultSwitchRow>,
    /// Whether each row is a node. Otherwise each row is a kind of fault.
    pub by_node: bool,
    /// Whether the cluster is so large that only one node has switches.
    pub is_partial: bool,
    /// The delay and the loss of all links, where they matter.
    pub sliders: Vec<FaultSlider>,
    /// The first 20 active faults.
    pub faults: Vec<ActiveFault>,
    /// The number of further active faults.
    pub unlisted: usize,
}

/// The switches of one node, or of one kind of fault.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct FaultSwitchRow {
    /// The row's heading.
    pub name: String,
    /// The switches, in display order.
    pub switches: Vec<FaultSwitch>,
}

/// One fault of one node.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct FaultSwitch {
    /// `down`, `paused`, `cut-off`, `skewed`, or a name that the system gives.
    pub kind: &'static str,
    /// The node that has the fault.
    pub node: NodeId,
    /// Its name within the row: `S1` or `Crashed`.
    pub label: String,
    /// Its whole name: `S1: Crashed`.
    pub spoken: String,
    /// A sentence that explains this kind of fault.
    pub about: &'static str,
    /// Whether the fault is active.
    pub on: bool,
    /// The action that turns it on, as scenario files name it.
    pub needs: &'static str,
    /// Flips it.
    pub press: Press,
}

/// A quantity of all links.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct FaultSlider {
    /// Its name: `Delay`.
    pub label: String,
    /// Its values in ascending order, including the present one.
    pub stops: Vec<SliderStop>,
    /// The index of the present value.
    pub chosen: usize,
}

/// One value of a slider.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct SliderStop {
    /// The value with its unit.
    pub label: String,
    /// Sets it.
    pub press: Press,
}

/// A fault at the cursor.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct ActiveFault {
    /// Tells it from the other faults while it lasts, in any language.
    pub id: String,
    /// The sentence about it.
    pub text: String,
    /// Whether the switches and sliders already show it.
    pub has_control: bool,
    /// Ends it.
    pub repair: Press,
}

/// A button of the playground's toolbar.
#[derive(Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct QuickAction {
    /// The argument for `quickPress`.
    #[cfg_attr(feature = "ts", ts(type = "'fault' | 'request' | 'demonstration' | 'repair'"))]
    pub id: &'static str,
    /// Its text, which stays the same throughout a run.
    pub label: String,
    /// The actions that it takes, as scenario files name them. Those of a repair depend on the faults, and are not listed.
    pub needs: Vec<&'static str>,
    /// Why it cannot be used at the cursor.
    pub obstacle: Option<String>,
    /// If playback can end the obstacle, the caption of a press that waits for that.
    pub waiting: Option<String>,
}
