//! What systems did before their behavior was corrected.
//!
//! A link records the behavior version that made it, and its plan opens with that version's rules. A correction names the setting
//! that restores them: usually `behaviour`, which a core reads through `Plan::predates` and which no list of settings shows.
//!
//! Only setup code knows versions, and a core asks its `OldRules`.

use netsplit_sim::plan::Plan;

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
