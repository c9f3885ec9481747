//! The methods of a [`Playback`] that only call those of its parts. Code in this crate asks the parts themselves.

use crate::authoring::{self, LessonForm, MadeLesson};
use crate::board::{FaultBoard, Press, QuickAction};
use crate::compare::DivergenceRow;
use crate::explore::{ExplorableRow, Options};
use crate::failure::{FailureRow, ShortestRow};
use crate::moments::{KeyMoment, KeyMomentSearch};
use crate::pair::{Partner, RunSummary};
use crate::playback::Playback;
use crate::run::Spent;
use crate::run::code::ProgramRow;
use crate::run::controls::{BoardRow, FaultRow};
use crate::run::given::GivenRow;
use crate::run::kind::{IntroductionRow, KindRow};
use crate::run::lesson::{ChangeRow, EndRow};
use crate::run::pair::{FigureRow, PairRow};
use crate::run::playground::PlaygroundRow;
use crate::run::program_output::{FailedLine, ProgramError, ProgramFailure, ProgramLog, ProgramMessage, ProgramNode};
use crate::run::requests::{RequestForm, RouteRow};
use crate::run::rows::{BranchRow, Census, LogPartRow, MarkRow, ProvenanceRow};
use crate::run::service::{OutageRow, ServiceRow};
use crate::run::time_bar::TimeBarRow;
use crate::run::walkthrough::WalkthroughRow;
use crate::slides::{Deck, DeckOptions, PendingDeck};
use netsplit_base::{EventId, Level, NodeId, RunSide};
use netsplit_contract::run::Run;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Scene;
use netsplit_judge::Model;
use netsplit_scenario::Compiled;
use netsplit_scenario::schema::Scenario;
use netsplit_search::{Query, Shrinker};
use netsplit_share::link::Link;
use netsplit_sim::plan::{Action, Moment, Plan};
use netsplit_timeline::{Before, Error, Session};
use netsplit_toolkit::controls::{CommandGroup, SwitchGroup};
use netsplit_toolkit::given::GivenAnswer;
use netsplit_view::help::HelpText;
use netsplit_view::history::{HistoryView, Position};
use netsplit_view::notices::NoticeRow;
use netsplit_view::problem::Problem;
use netsplit_view::rows::{
    AskRow, ChallengeRow, CutRow, EnabledRow, EntryRow, EventRow, FateRow, GroupRow, LieRow, LinkRow, MessageRow, NodeRow,
    OperationRow, RowContext, RulesText, SystemText, TraitorRow, TurnRow, VerdictRow,
};
use netsplit_view::space_time::DiagramOptions;
use netsplit_words as words;
use std::ops::Range;

macro_rules! forward {
    ($part:ident, |$this:ident: $receiver:ty| $borrowed:expr;
        $($(#[$hidden:meta])? fn $name:ident($($arg:ident: $type:ty),*) $(-> $result:ty)?;)*) => {
        impl Playback {$(
            #[doc = concat!("See [`", stringify!($name), "`](crate::playback::", stringify!($part), "::", stringify!($name), ").")]
            $(#[$hidden])?
            pub fn $name($this: $receiver, $($arg: $type),*) $(-> $result)? {
                $borrowed.$name($($arg),*)
            }
        )*}
    };
}

forward! {
    OpenRun, |self: &Self| self.run;
    fn fault_board(selected: Option<NodeId>) -> Option<FaultBoard>;
    fn quick_actions() -> Vec<QuickAction>;
    fn quick_press(id: &str, selected: Option<NodeId>) -> Option<Press>;
    fn shortest_row(shrinker: &Shrinker, failure: FailureRow) -> ShortestRow;
    fn partners() -> Vec<Partner>;
    fn branches() -> Vec<BranchRow>;
    fn program() -> Option<ProgramRow>;
    fn faults() -> Vec<FaultRow>;
    fn commands() -> Vec<CommandGroup>;
    fn plan_for_command(action: &Action) -> Option<Plan>;
    fn boards() -> Vec<BoardRow>;
    fn switches(board: &str) -> Vec<SwitchGroup>;
    fn term(term: &str) -> Option<&'static str>;
    fn node_settings() -> Vec<Vec<&'static str>>;
    fn notices() -> Vec<NoticeRow>;
    fn by_hand() -> Option<bool>;
    fn given() -> Option<GivenRow>;
    fn given_plan(text: &str) -> Result<Plan, Problem>;
    fn random_given(seed: u64) -> Option<String>;
    fn given_answer(selected: Option<&str>) -> Option<GivenAnswer>;
    fn step_ends() -> Vec<Option<EndRow>>;
    fn steps_done() -> Vec<bool>;
    fn due_action() -> Option<Action>;
    fn due_actions() -> Vec<Action>;
    fn goal_reached() -> bool;
    fn changes() -> Vec<ChangeRow>;
    fn measured() -> Vec<String>;
    fn provenance() -> Option<ProvenanceRow>;
    fn differs_by_correction() -> bool;
    fn session() -> &Session;
    fn row_context() -> &RowContext;
    fn is_pair() -> bool;
    fn focus() -> RunSide;
    fn run_of(n: u64) -> RunSide;
    fn run_name(which: RunSide) -> String;
    fn pair() -> Option<PairRow>;
    fn playground() -> Option<PlaygroundRow>;
    fn playground_plan() -> Option<Plan>;
    fn playground_plan_with(control: &str, option: usize) -> Option<Plan>;
    fn empty_views() -> &'static [&'static str];
    fn program_failure() -> Option<ProgramFailure>;
    fn program_errors() -> Vec<ProgramError>;
    fn failed_line() -> Option<FailedLine>;
    fn program_log(node: Option<&str>) -> ProgramLog;
    fn program_node(node: &str) -> Option<ProgramNode>;
    fn event(n: u64) -> Option<EventRow>;
    fn sentence(n: u64) -> Option<String>;
    fn sentences(n: u64) -> Vec<String>;
    fn recent(level: Level, most: usize) -> Vec<EventRow>;
    fn event_by_id(id: EventId) -> Option<EventRow>;
    fn fate(message: EventId) -> Option<FateRow>;
    fn marks() -> Vec<MarkRow>;
    fn nodes() -> Vec<NodeRow>;
    fn node_before(id: NodeId, before: &mut Before, spent: &mut dyn FnMut() -> bool) -> Option<Option<NodeRow>>;
    fn node(id: NodeId) -> Option<NodeRow>;
    fn census() -> Census;
    fn messages() -> Vec<MessageRow>;
    fn groups() -> Vec<GroupRow>;
    fn links() -> Vec<LinkRow>;
    fn cuts() -> Vec<CutRow>;
    fn log(node: NodeId, first: u64, last: u64) -> Vec<EntryRow>;
    fn operations(most: usize) -> Vec<OperationRow>;
    fn verdicts() -> Vec<VerdictRow>;
    fn enabled() -> Vec<EnabledRow>;
    fn system() -> SystemText;
    fn help() -> HelpText;
    fn asks() -> Vec<AskRow>;
    fn servers_for(verb: &str) -> Vec<String>;
    fn rules() -> RulesText;
    fn form_for(verb: &str) -> Option<RequestForm>;
    fn route(client: NodeId, server: NodeId) -> Option<RouteRow>;
    fn fix_start_us() -> Option<u64>;
    fn service(which: RunSide) -> Option<ServiceRow>;
    fn outages(which: RunSide, from_us: u64, to_us: u64) -> Vec<OutageRow>;
    fn switched(scenario: &Compiled, switch: usize, option: usize) -> Option<Session>;
    fn tally() -> Vec<FigureRow>;
    fn time_bar() -> TimeBarRow;
    fn lies() -> Option<Vec<LieRow>>;
    fn traitors() -> Vec<TraitorRow>;
    fn turn() -> Option<TurnRow>;
    fn walkthrough() -> Option<WalkthroughRow>;
    fn plan_from_stop() -> Option<Plan>;
    #[doc(hidden)] fn server_range() -> [u16; 2];
    #[doc(hidden)] fn all_notices() -> Vec<NoticeRow>;
    #[doc(hidden)] fn hides_answers() -> bool;
    #[doc(hidden)] fn talk(a: NodeId, b: NodeId) -> bool;
    #[doc(hidden)] fn judged_run() -> &dyn Run;
    #[doc(hidden)] fn views() -> Vec<&'static str>;
    #[doc(hidden)] fn lacks_view(view: &str) -> bool;
    #[doc(hidden)] fn exercise() -> Option<&Compiled>;
    #[doc(hidden)] fn with_actions(plan: Plan) -> Plan;
    #[doc(hidden)] fn kind() -> Option<KindRow>;
    #[doc(hidden)] fn introduction() -> Option<IntroductionRow>;
    #[doc(hidden)] fn engine_version() -> Option<String>;
    #[doc(hidden)] fn is_recording() -> bool;
    #[doc(hidden)] fn is_branch(plan: &Plan) -> bool;
    #[doc(hidden)] fn explorable() -> ExplorableRow;
    #[doc(hidden)] fn query(options: Options) -> Result<Query, Problem>;
}

forward! {
    OpenRun, |self: &mut Self| self.run;
    fn divergence(a: u32, b: u32) -> Result<Option<DivergenceRow>, Error>;
    fn rename_branch(branch: u32, name: String) -> Result<(), netsplit_timeline::Error>;
    fn challenge() -> Option<ChallengeRow>;
    fn set_original_engine(version: Option<&str>);
    fn link(scenario: Option<&str>) -> Link;
    fn set_lang(lang: words::Lang);
    fn set_focus(which: RunSide) -> bool;
    fn events(range: Range<u64>) -> Vec<EventRow>;
    fn latest() -> Option<EventRow>;
    fn pause_when_due(on: bool);
}

forward! {
    Stage, |self: &Self| self.stage();
    fn summaries() -> Vec<RunSummary>;
    fn broken_rule_chips(width: f64) -> Option<(f64, f64)>;
    fn scene(view: &str, options: &ViewOptions) -> Option<Scene>;
    fn history(model: Model) -> HistoryView<'_>;
    fn history_scene(model: Model, position: Position, options: &ViewOptions) -> Scene;
    fn question_views() -> Vec<&'static str>;
    fn log_part(options: &ViewOptions) -> LogPartRow;
    fn whole_scene(view: &str, options: &ViewOptions) -> Option<Scene>;
    fn lesson_span(view: &str) -> Option<(u64, u64)>;
    #[doc(hidden)] fn bare_scene(view: &str, options: &ViewOptions) -> Option<Scene>;
    #[doc(hidden)] fn space_time_scene(options: &DiagramOptions) -> Scene;
}

impl Playback {
    /// Calls `read` with the focus on one run, then restores the focus.
    pub fn with_focus<T>(&self, which: RunSide, read: impl FnOnce(&Playback) -> T) -> T {
        self.run.with_focus(which, || read(self))
    }

    /// A played message, by its own id or by that of a shape: `message:ID`, `edge:N`, or `event:N` for its delivery or loss.
    pub fn program_message(&self, id: &str) -> Option<ProgramMessage> {
        self.run.program_message(id, self.space_time.as_ref().map(|live| live.graph()))
    }

    /// The key moments from the start up to the cursor's time; `None` if the time budget ran out first.
    #[doc(hidden)]
    pub fn key_moments(&self, spent: Spent<'_>) -> Option<Vec<KeyMoment>> {
        KeyMomentSearch::new(&self.run, Moment::default(), self.cursor().at_us).ok()?.work(spent)
    }

    /// The slides of this run, which stays as it is.
    pub fn slides(&self, options: &DeckOptions) -> Result<Deck, Problem> {
        self.slides_begin(options)?.finish()
    }

    /// Like [`slides`](Playback::slides), for a caller that works in slices.
    pub fn slides_begin(&self, options: &DeckOptions) -> Result<PendingDeck, Problem> {
        PendingDeck::new(&self.run, options)
    }

    /// A lesson whose steps are the user's actions, and which ends at the cursor's time.
    pub fn make_lesson(&self, form: &LessonForm) -> Result<MadeLesson, Problem> {
        authoring::make(&self.run, form, self.transport.speed)
    }

    /// The open lesson, given as it is written, with the form's texts or else its own. Its run, stops and views stay.
    pub fn revise_lesson(&self, written: &Scenario, form: Option<&LessonForm>) -> Result<MadeLesson, Problem> {
        authoring::revise(&self.run, written, form)
    }
}
