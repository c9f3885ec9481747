//! The History view: a lane per client, a bar per operation, and the verdict in one sentence.
//!
//! The axis is the order of calls and answers, not time, so every label has room. A picture shows some of the operations, each
//! from call to answer: no bar is ever cut off.

#[cfg(feature = "files")]
mod causes;
mod draw;
mod explain;
mod faults;
#[cfg(feature = "files")]
mod file;
#[cfg(feature = "files")]
mod guesses;
mod layout;
mod live;
mod question;
mod ranks;
mod report;
mod transactions;
mod window;
mod wording;
mod workload;

#[cfg(feature = "files")]
pub use file::{Check, Judged};
pub use layout::Position;
pub use live::standings;
pub use report::CheckRow;
pub use report::{FaultRow, OperationRow, Page, Report, StandingRow};
pub use workload::workload_check;

use faults::FaultLane;
use layout::Layout;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Shape;
use netsplit_judge::{Assessment, Convergence, Evidence, Model, Operation, Reason, Value};
use netsplit_toolkit::given::Answers;
use netsplit_words::{self as words, Lang};

/// The operations of a file or a live run, with their names, times and places.
trait Source {
    fn count(&self) -> u32;
    fn operation(&self, index: u32) -> &Operation;
    fn client(&self, lang: Lang, client: u32) -> String;
    fn key(&self, key: u32) -> Option<String>;
    fn time_us(&self, moment: u32) -> Option<u64>;
    /// The operation's place, from 1, in the order that explains all answers.
    fn rank(&self, index: u32) -> Option<u32>;

    fn time(&self, lang: Lang, moment: u32) -> Option<String> {
        Some(words::time(lang, self.time_us(moment)?))
    }

    /// The content of every key at the start.
    fn initial(&self) -> &[Value] {
        &[]
    }

    /// The id of a run's system; empty for a file.
    fn system(&self) -> &'static str {
        ""
    }

    /// The sentence that explains a second grant without a release, if the locks are leases.
    fn lease_remark(&self, _lang: Lang) -> Option<&'static str> {
        None
    }

    /// An operation's text, if its call does not describe it.
    fn label(&self, _lang: Lang, _operation: &Operation) -> Option<String> {
        None
    }

    /// The verdict that replaces the judge's.
    fn check(&self, _lang: Lang) -> Option<CheckRow> {
        None
    }

    /// The operations that show a violation of that check.
    fn evidence(&self) -> Option<&Evidence> {
        None
    }

    /// Why no order explains the evidence.
    fn contradiction(&self, view: &HistoryView<'_>, evidence: &Evidence) -> String {
        explain::contradiction(view, evidence)
    }

    fn has_transactions(&self) -> bool {
        false
    }

    fn text(&self, _index: u32) -> Option<&str> {
        None
    }

    fn line(&self, _moment: u32) -> Option<u32> {
        None
    }

    /// The judge's answer, if the question was eventual consistency.
    fn convergence(&self) -> Option<&Convergence> {
        None
    }

    /// The judge's answer, if it names its own reason.
    fn assessment(&self) -> Option<&Assessment> {
        None
    }

    /// The key of a sentence on how the history stands with eventual consistency, if the question was another model.
    fn aside(&self) -> Option<&'static str> {
        None
    }

    /// Notices about the likely causes of a violation.
    #[cfg(feature = "files")]
    fn causes(&self) -> &[netsplit_import::traces::Finding] {
        &[]
    }

    /// The reason for an unknown verdict, if that is a guess about the file.
    fn doubt(&self, _view: &HistoryView<'_>) -> Option<String> {
        None
    }

    /// Sentences that follow the reason for a violation.
    fn remarks(&self, _view: &HistoryView<'_>) -> Vec<String> {
        Vec::new()
    }

    /// The error of a failed operation, if it leaves open whether the operation took effect.
    fn indefinite_error(&self, _operation: &Operation) -> Option<&str> {
        None
    }

    /// The faults of a layout's operations, for a picture of this height. Only files have faults, so that the modules without
    /// a reader do not contain their code.
    fn fault_lanes(&self, _view: &HistoryView<'_>, _layout: &Layout, _height: f64) -> Vec<FaultLane> {
        Vec::new()
    }

    fn draw_faults(&self, _view: &HistoryView<'_>, _shapes: &mut Vec<Shape>, _layout: &Layout, _options: &ViewOptions) {}

    /// The faults in a layout, or without one those that overlap the evidence.
    fn fault_rows(&self, _view: &HistoryView<'_>, _layout: Option<&Layout>) -> Vec<FaultRow> {
        Vec::new()
    }
}

/// What the judge says about one model.
#[derive(Clone, Copy)]
enum Finding<'a> {
    Passes,
    /// Only this many operations were judged.
    PassesUpTo(u32),
    Violated(&'a Evidence),
    Unknown(Reason),
    /// No model describes the system with its current settings, or the source's assessment is unknown.
    Unjudged,
}

/// Why an operation is highlighted.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Mark {
    Evidence,
    Source,
    Stuck,
}

/// A history with the judgment for one model, ready to be drawn or described.
pub struct HistoryView<'a> {
    source: Box<dyn Source + 'a>,
    model: Model,
    finding: Finding<'a>,
    answers: Answers,
    /// The name of the system, if it does not promise the model.
    unpromised_by: Option<&'static str>,
    /// Where the view opens if there is no evidence.
    home: Position,
    lang: Lang,
    /// The other run of a pair. Both show the same times.
    other: Option<Box<HistoryView<'a>>>,
    /// False for the second run of a pair.
    is_first: bool,
}

impl<'a> HistoryView<'a> {
    fn new(source: Box<dyn Source + 'a>, model: Model, finding: Finding<'a>, lang: Lang) -> HistoryView<'a> {
        let (answers, home) = (Answers::Shown, Position::From(0));
        HistoryView { source, model, finding, answers, unpromised_by: None, home, lang, other: None, is_first: true }
    }

    /// Whether the history is that of a run, which opens at its end.
    fn is_live(&self) -> bool {
        matches!(self.home, Position::UpTo(_))
    }

    /// The operation at which the judge gave up.
    fn stuck_at(&self) -> Option<u32> {
        match self.finding {
            Finding::Unknown(Reason::TooManyOrders { stuck_at }) => stuck_at,
            Finding::Unknown(Reason::NotReadOrWrite(index) | Reason::MixedTypes(index)) => Some(index),
            _ => None,
        }
    }

    fn evidence(&self) -> Option<&Evidence> {
        match self.finding {
            _ if self.answers == Answers::Hidden => None,
            Finding::Violated(evidence) => Some(evidence),
            _ => self.source.evidence(),
        }
    }

    fn rank(&self, index: u32) -> Option<u32> {
        if self.answers == Answers::Hidden { None } else { self.source.rank(index) }
    }

    fn mark(&self, index: u32) -> Option<Mark> {
        match self.evidence() {
            Some(evidence) if evidence.operations.contains(&index) => Some(Mark::Evidence),
            Some(evidence) if evidence.sources.contains(&index) => Some(Mark::Source),
            _ => (self.stuck_at() == Some(index)).then_some(Mark::Stuck),
        }
    }

    /// Whether an operation is a part of the contradiction, or one of its sources.
    fn is_evidence(&self, index: u32) -> bool {
        matches!(self.mark(index), Some(Mark::Evidence | Mark::Source))
    }
}
