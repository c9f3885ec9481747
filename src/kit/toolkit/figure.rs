//! The names that a system adds for the sliders and outputs in a figure's page.

use netsplit_contract::inspect::FieldValue;
use netsplit_contract::run::Run;

/// The everyday name of a setting, such as `lease`.
#[derive(Debug)]
pub struct Alias {
    pub name: &'static str,
    /// The setting's name without its unit.
    pub of: &'static str,
    /// How much the setting's value is above the one that goes by this name.
    pub offset: i64,
}

impl Alias {
    /// The attempts after the first one.
    pub const RETRIES: Alias = Alias { name: "retries", of: "attempts", offset: 1 };

    pub const fn new(name: &'static str, of: &'static str) -> Alias {
        Alias { name, of, offset: 0 }
    }
}

/// The source of a number that a page can show by name.
#[derive(Clone, Copy, Debug)]
pub enum Output {
    /// A measure as lessons write it, such as `clients.errors`, or the field of a role, such as `leader.term`.
    Measure(&'static str),
    /// Gives `None` until the run has shown the number.
    Read(fn(&dyn Run) -> Option<FieldValue>),
}
