//! The names of isolation levels, as Maelstrom and Elle take them.

use netsplit_base::{Encode, Encoder};
use std::fmt;

pub(super) const STRICT: &str = "strict-serializable";
pub(super) const COMMITTED: &str = "read-committed";
pub(super) const UNCOMMITTED: &str = "read-uncommitted";

/// Each level's name, then its other names. The first level implies all others. Of several, a verdict names the earliest.
const LEVELS: &[&[&str]] = &[
    &[STRICT, "strict-serializability", "strong-serializable", "strict-1SR", "PL-SS", "linearizable"],
    &["strong-session-serializable"],
    &["session-serializable"],
    &["serializable", "serializability", "conflict-serializable", "PL-3"],
    &["view-serializable"],
    &["1SR"],
    &["update-serializable", "PL-3U"],
    &["strong-snapshot-isolation"],
    &["strong-session-snapshot-isolation"],
    &["snapshot-isolation", "PL-SI", "SI"],
    &["parallel-snapshot-isolation"],
    &["repeatable-read", "PL-2.99"],
    &["forward-consistent-view", "PL-FCV"],
    &["consistent-view", "PL-2+"],
    &["cursor-stability", "PL-CS"],
    &["prefix"],
    &["causal-cerone"],
    &["ROLA"],
    &["read-atomic"],
    &["monotonic-atomic-view"],
    &["monotonic-snapshot-read", "PL-MSR"],
    &["monotonic-view", "PL-2L"],
    &["strong-read-committed", "strong-PL-2"],
    &["strong-session-read-committed", "strong-session-PL-2"],
    &["strong-read-uncommitted", "strong-PL-1"],
    &["strong-session-read-uncommitted", "strong-session-PL-1"],
    &["sequential"],
    &["causal"],
    &["PRAM"],
    &["writes-follow-reads"],
    &["read-your-writes"],
    &["monotonic-reads"],
    &["monotonic-writes"],
    &[COMMITTED, "PL-2"],
    &[UNCOMMITTED, "PL-1"],
];

/// The models that are defined for single operations, and so imply no isolation.
const WITHOUT_ISOLATION: [&str; 6] =
    ["causal", "PRAM", "writes-follow-reads", "read-your-writes", "monotonic-reads", "monotonic-writes"];

/// Whether a level forbids all that `weak` does, which is read committed or read uncommitted.
pub(super) fn implies(level: &str, weak: &str) -> bool {
    !WITHOUT_ISOLATION.contains(&level) && (weak == UNCOMMITTED || !level.ends_with(UNCOMMITTED))
}

/// One or more isolation levels, all of which a history must satisfy. The default is strict serializability.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Isolation(u64);

impl Isolation {
    /// Reads names that commas separate, ignoring case and punctuation. The error is the first unknown name.
    pub fn parse(names: &str) -> Result<Isolation, &str> {
        let plain = |name: &str| name.to_ascii_lowercase().replace(['-', '_', ' ', ':', '.'], "");
        names.trim_end_matches([',', ' ']).split(',').try_fold(Isolation(0), |Isolation(bits), name| {
            let wanted = plain(name);
            let level = LEVELS.iter().position(|known| known.iter().any(|known| plain(known) == wanted));
            Ok(Isolation(bits | 1 << level.ok_or(name.trim())?))
        })
    }

    /// The canonical name of every level.
    pub fn names() -> impl Iterator<Item = &'static str> + Clone {
        LEVELS.iter().map(|names| names[0])
    }

    pub(super) fn levels(self) -> impl Iterator<Item = &'static str> {
        Isolation::names().enumerate().filter(move |(at, _)| self.0 >> at & 1 == 1).map(|(_, name)| name)
    }
}

impl Default for Isolation {
    fn default() -> Isolation {
        Isolation(1)
    }
}

impl fmt::Display for Isolation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.levels().collect::<Vec<_>>().join(","))
    }
}

impl Encode for Isolation {
    fn encode(&self, to: &mut Encoder) {
        to.put(&self.0);
    }
}
