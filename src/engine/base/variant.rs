//! The variants of a note's sentence, such as the one for a range with a single entry.

use super::{Note, NoteKind};

/// Another form of a note's sentence, for certain arguments.
#[derive(Clone, Copy, Debug)]
pub struct Variant {
    /// The last part of its key in the catalog, such as `one` in `raft.accepts.one`.
    pub name: &'static str,
    /// The name of the argument that decides.
    arg: &'static str,
    test: Test,
}

/// What must be true of that argument. A text is the name of another argument.
#[derive(Clone, Copy, Debug)]
enum Test {
    Zero,
    NotZero,
    EqualTo(&'static str),
    DifferentFrom(&'static str),
    BelowServers,
}

impl Variant {
    /// The variant for an argument that is zero.
    pub const fn if_zero(name: &'static str, arg: &'static str) -> Variant {
        Variant { name, arg, test: Test::Zero }
    }

    /// The variant for a flag that is set, or a count that is not zero.
    pub const fn if_not_zero(name: &'static str, arg: &'static str) -> Variant {
        Variant { name, arg, test: Test::NotZero }
    }

    /// The variant for two equal arguments.
    pub const fn if_equal(name: &'static str, arg: &'static str, other: &'static str) -> Variant {
        Variant { name, arg, test: Test::EqualTo(other) }
    }

    /// The variant for two different arguments.
    pub const fn if_different(name: &'static str, arg: &'static str, other: &'static str) -> Variant {
        Variant { name, arg, test: Test::DifferentFrom(other) }
    }

    /// The variant for an argument that is less than the number of servers.
    pub const fn if_below_servers(name: &'static str, arg: &'static str) -> Variant {
        Variant { name, arg, test: Test::BelowServers }
    }

    /// Whether it fits a note in a cluster with this number of servers.
    pub fn fits(&self, note: &Note, servers: u16) -> bool {
        let Some(value) = note.arg(self.arg) else { return false };
        match self.test {
            Test::Zero => value == 0,
            Test::NotZero => value != 0,
            Test::EqualTo(other) => note.arg(other) == Some(value),
            Test::DifferentFrom(other) => note.arg(other) != Some(value),
            Test::BelowServers => value < u64::from(servers),
        }
    }

    /// Panics unless the kind has the arguments that the variant reads.
    pub(crate) const fn check(&self, kind: &NoteKind) {
        assert!(kind.position_of(self.arg).is_some(), "a variant names an argument that its note lacks");
        if let Test::EqualTo(other) | Test::DifferentFrom(other) = self.test {
            assert!(kind.position_of(other).is_some(), "a variant compares with an argument that its note lacks");
        }
    }
}
