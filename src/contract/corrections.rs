//! What systems did before their behavior was corrected.
//!
//! The old version of a corrected rule remains available as a broken rule or a setting. A link records the behavior version that
//! made it. Its plan opens with that version's rules, which are shown like any other broken rule or setting.

use crate::sim::plan::Plan;

/// One correction of a system's behavior.
#[derive(Debug)]
pub struct Correction {
    /// The first version of the behavior that has it.
    pub since: u32,
    /// The broken rule that restores the old behavior.
    pub mutant: Option<&'static str>,
    /// Settings that had another default, or that bring the old behavior back, with the values that do so.
    pub settings: &'static [(&'static str, i64)],
    /// Whether it changes anything in a run of this plan.
    pub concerns: fn(&Plan) -> bool,
}

impl Correction {
    /// True for every plan.
    pub fn all(_: &Plan) -> bool {
        true
    }
}
