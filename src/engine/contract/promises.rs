//! A system's guarantees under faults, and their assumptions. Random fault injection uses them to check a property only where it
//! is promised.

/// The system's guarantees under faults.
#[derive(Clone, Copy, Debug, Default)]
pub struct Promises {
    /// The system still makes progress when a minority of the servers lose records of their disks. What each property survives
    /// is in its [`Tolerance`](super::tolerance::Tolerance).
    pub survives_damaged_disks: bool,
    /// Properties that need more than correct rules, each with its assumption.
    pub premises: &'static [(&'static str, Premise)],
    /// The operation that succeeds again once all faults are over.
    pub recovery: Option<Recovery>,
}

/// An assumption that a property depends on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Premise {
    /// All clocks run at the same rate.
    EqualRates,
    /// All clocks show the true time.
    TrueClocks,
    /// A setting has its default value.
    Default(&'static str),
    /// All settings have their default values.
    Defaults,
    /// Messages arrive in the end, which a systematic search does not ensure.
    Delivery,
}

/// An operation that must succeed a given time after the last fault, with default settings.
#[derive(Clone, Copy, Debug)]
pub struct Recovery {
    /// The operation's verb, e.g. `put`.
    pub verb: &'static str,
    /// The operation's arguments.
    pub args: &'static [u64],
    /// How long after the last fault, microseconds.
    pub after_us: u64,
}

impl Promises {
    /// Whether a property depends on an assumption.
    pub fn assumes(&self, property: &str, premise: Premise) -> bool {
        self.premises.iter().any(|(of, other)| *of == property && *other == premise)
    }
}
