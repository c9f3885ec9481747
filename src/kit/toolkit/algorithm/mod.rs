//! A system's algorithm as pseudocode, and the notes by which its core reports that a line has decided.
//!
//! A system declares it with [`algorithm!`](crate::algorithm!). A [`Listing`] is the algorithm as one plan runs it.

mod case;
mod declare;
mod listing;

pub use case::{Case, Check, Operands};
pub use listing::{Decision, Listing};

use netsplit_base::NoteKind;
use netsplit_base::linked::Linked;
use netsplit_base::names::is_same;
use netsplit_contract::inspect::SystemInfo;
use netsplit_contract::requirements::{Condition, Subject};
use netsplit_contract::settings::SettingOf;
use netsplit_node::mutants::MutantInfo;
use netsplit_sim::plan::Plan;

/// The lines of an algorithm, without their texts.
#[derive(Clone, Copy, Debug)]
pub struct Algorithm {
    pub handlers: &'static [Handler],
}

/// A heading, such as "On a request for a vote", with its lines.
#[derive(Debug)]
pub struct Handler {
    pub id: &'static str,
    /// Whether it belongs to a rarer feature, which is folded below the algorithm.
    pub is_rare: bool,
    pub needs: Needs,
    pub lines: &'static [Line],
}

/// One line of pseudocode.
#[derive(Debug)]
pub struct Line {
    /// Its name in the events of an embed. It is unique in its system.
    pub id: &'static str,
    pub needs: Needs,
    /// The ids of the broken rules that replace it.
    pub broken: &'static [&'static str],
    /// The famous failures whose outcome it decides, each with the note whose last event shows that. The id of a run with the remedy
    /// is `ID.remedy`.
    pub decides: &'static [(&'static str, &'static NoteKind)],
    /// The notes with operands that it shows in its own words. The first case that fits a note counts.
    pub cases: &'static [Case],
    /// The other notes that it decides. Their own sentences have the values.
    pub also: &'static [&'static [&'static NoteKind]],
}

/// The settings under which a handler or a line is part of the algorithm.
#[derive(Debug)]
pub struct Needs {
    /// One condition of each list must hold.
    pub all_of: &'static [&'static [Condition]],
    pub none_of: &'static [Condition],
}

/// Where a system's lines come from. The page loads this on demand, so a small module lacks the row.
#[derive(Debug)]
pub struct Sources {
    pub system: &'static str,
    pub lines: &'static [Source],
}

impl Linked for Sources {}

/// Where one line comes from.
#[derive(Debug)]
pub struct Source {
    pub line: &'static str,
    /// The functions that run it, separated by spaces. Each is `FILE#NAME`, with a path from the system's `core/`.
    pub rust: &'static str,
    /// A citation, such as `Ongaro and Ousterhout 2014, section 5.4.1`.
    pub paper: &'static str,
}

impl Algorithm {
    pub const NONE: Algorithm = Algorithm { handlers: &[] };

    pub fn lines(self) -> impl Iterator<Item = &'static Line> {
        self.handlers.iter().flat_map(|handler| handler.lines)
    }

    pub fn line(self, id: &str) -> Option<&'static Line> {
        self.lines().find(|line| line.id == id)
    }

    /// The same algorithm. In a constant, a setting or a broken rule that the system lacks is a compile error.
    pub const fn checked<Config, M>(self, settings: &[SettingOf<Config>], mutants: &[MutantInfo<M>]) -> Algorithm {
        let mut handlers = self.handlers;
        while let [handler, later_handlers @ ..] = handlers {
            handler.needs.check(settings);
            let mut lines = handler.lines;
            while let [line, later_lines @ ..] = lines {
                line.needs.check(settings);
                check_mutants(line.broken, mutants);
                lines = later_lines;
            }
            handlers = later_handlers;
        }
        self
    }
}

impl Line {
    /// The note by which it decides a famous failure, if it does.
    pub fn deciding_note(&self, famous_failure: &str) -> Option<&'static NoteKind> {
        self.decides.iter().find(|(id, _)| *id == famous_failure).map(|(_, kind)| *kind)
    }

    /// Whether a note of this kind can light it.
    pub fn has(&self, kind: &NoteKind) -> bool {
        let mut lists = self.cases.iter().map(|case| case.notes).chain(self.also.iter().copied());
        lists.any(|kinds| is_among(kind, kinds))
    }
}

impl Needs {
    fn are_met(&self, plan: &Plan, info: &SystemInfo) -> bool {
        let any_holds = |conditions| Subject::Settings(&[]).need(conditions).is_met(plan, info);
        self.all_of.iter().copied().all(any_holds) && !any_holds(self.none_of)
    }

    const fn check<Config>(&self, settings: &[SettingOf<Config>]) {
        check_conditions(self.none_of, settings);
        let mut lists = self.all_of;
        while let [conditions, others @ ..] = lists {
            check_conditions(conditions, settings);
            lists = others;
        }
    }
}

/// Compares keys, because a core may have several kinds with one key.
fn is_among(kind: &NoteKind, kinds: &[&NoteKind]) -> bool {
    kinds.iter().any(|listed| listed.key == kind.key)
}

const fn check_conditions<Config>(mut conditions: &[Condition], settings: &[SettingOf<Config>]) {
    while let [condition, others @ ..] = conditions {
        condition.check(settings);
        conditions = others;
    }
}

const fn check_mutants<M>(mut ids: &[&str], mutants: &[MutantInfo<M>]) {
    while let [id, others @ ..] = ids {
        assert!(has_mutant(mutants, id), "the system has no broken rule with this id");
        ids = others;
    }
}

pub(crate) const fn has_mutant<M>(mutants: &[MutantInfo<M>], id: &str) -> bool {
    match mutants {
        [] => false,
        [first, others @ ..] => is_same(first.id, id) || has_mutant(others, id),
    }
}
