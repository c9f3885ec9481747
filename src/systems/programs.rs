//! The facts that the shared views and rows show about a run with a program. The registry's `program_facts` finds them.

use crate::base::NodeId;
use crate::contract::verdict::Verdict;
use crate::sim::trace::Event;
use crate::words::{Lang, Names};
use std::rc::Rc;

// Only records: all code that reads the system's world is behind the trait.
pub(crate) use super::own::facts::{
    Blame, Cause, CodePlace, Failure, Halt, Journal, Listed, Lost, Printed, Sent, ShownField, Story,
};

/// A run with a program, at its present.
pub(crate) trait ProgramFacts {
    fn journal(&self) -> &Journal;

    /// The log lines up to the present.
    fn log(&self) -> Box<dyn Iterator<Item = &Printed> + '_>;

    /// The services that a recording never addresses.
    fn unused(&self) -> Vec<NodeId>;

    /// The ids of the run's views for which the code has shown nothing yet.
    fn empty_views(&self) -> &'static [&'static str];

    /// The names and JSON texts of a server's shown fields; `None` for any other node.
    fn shown(&self, node: NodeId) -> Option<Vec<(&str, &str)>>;

    /// The JSON text that a server would find on its disk.
    fn saved(&self, node: NodeId) -> Option<&str>;

    /// The error that has halted a server, until it restarts.
    fn halt(&self, node: NodeId) -> Option<&Halt>;

    /// The value that a server's final read lacked, unless the server shows it.
    fn lacks(&self, node: NodeId) -> Option<i64>;

    /// The fields that stand beside each server and service. A role, a term and a log are drawn at the node instead.
    fn fields(&self) -> Vec<Vec<ShownField>>;

    /// All operations, then the final reads.
    fn listed(&self) -> Vec<Listed<'_>>;

    /// An operation with its server and its result: `acquire (n2): 7`.
    fn operation_label(&self, lang: Lang, listed: Listed<'_>) -> String;

    /// The worst verdict, and among equals the first that is the workload's own.
    fn decisive(&self) -> Option<Verdict>;

    /// The violation that was found at the end of a test and stands at an earlier event.
    fn backdated(&self) -> Option<Verdict>;

    /// The line and the error behind a violation.
    fn blame(&self, verdict: &Verdict) -> Blame;

    /// The failed check whose decisive steps are known, with its story.
    fn failure(&self, lang: Lang, names: &Names) -> Option<(Rc<Failure>, Story)>;

    /// The cause of a program's output, or of the fate of its reply. `None` if the trace's cause is right.
    fn cause(&self, event: &Event) -> Option<Cause>;
}
