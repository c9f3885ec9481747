//! The data of the page's panels, from the modules that compute it. `netsplit.d.ts` documents it.

pub use crate::authoring::{LessonForm, MadeLesson, MadeStep, MadeStop};
pub use crate::board::controls::BoardRow;
pub use crate::board::{ActiveFault, FaultBoard, FaultSlider, FaultSwitch, FaultSwitchRow, Press, QuickAction, SliderStop};
pub use crate::branches::{BranchRow, InterventionRow};
pub use crate::given::GivenRow;
pub use crate::inspect::availability::{OutageRow, ServiceRow};
pub use crate::inspect::cluster::NodeCounts;
pub use crate::inspect::faults::FaultRow;
pub use crate::inspect::settings::ChangeRow;
pub use crate::inspect::time_bar::{MarkRow, RoleSpanRow, ShortMarkRow, TimeBarRow};
pub use crate::lesson::steps::EndRow;
pub use crate::lesson::story::StoryRow;
pub use crate::lesson::walkthrough::WalkthroughRow;
pub use crate::lesson::what_if::SampleRow;
pub use crate::pair::tally::FigureRow;
pub use crate::pair::{DifferenceRow, PairRow, RunRow};
pub use crate::playground::famous_failures::FamousFailurePhase;
pub use crate::playground::{FamousFailureRow, PlaygroundRow, SetupControlRow};
pub use crate::pointing::{NamesRow, PointedRow};
pub use crate::program::ProgramRow;
pub use crate::program::changes::{FieldChangeRow, FieldChanges};
pub use crate::program::output::{
    FailedLine, ProgramError, ProgramFailure, ProgramField, ProgramLog, ProgramLogLine, ProgramMessage, ProgramNode, ProgramSend,
    ProgramStep,
};
pub use crate::requests::form::{RequestForm, RouteRow};
pub use crate::run::kind::KindRow;
pub use crate::run::provenance::ProvenanceRow;
pub use crate::slides::{Deck, DeckOptions, PendingDeck, Slide};
pub use crate::stage::LogPartRow;
pub use netsplit_toolkit::given::GivenAnswer;
pub use netsplit_toolkit::service::ServiceState;
