//! The data of the page's panels, from the modules that compute it. `netsplit.d.ts` documents it.

pub use crate::authoring::{LessonForm, MadeLesson, MadeStep, MadeStop};
pub use crate::board::{ActiveFault, FaultBoard, FaultSlider, FaultSwitch, FaultSwitchRow, Press, QuickAction, SliderStop};
pub use crate::run::{branch_list::BranchList, origin::FamousFailurePhase};
pub use crate::run::{
    code::ProgramRow,
    controls::{BoardRow, FaultRow},
    given::GivenRow,
    kind::KindRow,
    lesson::{ChangeRow, EndRow},
    moved_ending::SampleRow,
    pair::{DifferenceRow, FigureRow, PairRow, RunRow},
    playground::{FamousFailureRow, PlaygroundRow, SetupControlRow},
    program_output::{
        FailedLine, ProgramError, ProgramFailure, ProgramField, ProgramLog, ProgramLogLine, ProgramMessage, ProgramNode,
        ProgramSend, ProgramStep,
    },
    requests::{RequestForm, RouteRow},
    rows::{BranchRow, InterventionRow, LogPartRow, MarkRow, NodeCounts, ProvenanceRow},
    service::{OutageRow, ServiceRow},
    story::StoryRow,
    time_bar::{RoleSpanRow, ShortMarkRow, TimeBarRow},
    walkthrough::WalkthroughRow,
};
pub use crate::slides::{Deck, DeckOptions, PendingDeck, Slide};
pub use netsplit_toolkit::given::GivenAnswer;
pub use netsplit_toolkit::service::ServiceState;
