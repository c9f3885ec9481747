//! The only way from the lab to a system's code and data. A small module of the page links only some systems.

use super::board::BoardSpec;
use super::diagram::DiagramInput;
use super::event_kinds::EventKinds;
use super::given::Question;
use super::key_events::KeyEventKind;
use super::node_kinds::NodeKinds;
use super::past::Past;
use super::playground::Setup;
use super::programs::ProgramFacts;
use super::replicated::log_grid::live::{Columns, LiveLogs};
use super::replicated::majorities::{LogEnd, Majorities};
use super::service::Service;
use super::topology::Topology;
use super::{Entry, ViewInput};
use netsplit_base::linked::{self, Linked};
use netsplit_base::{Level, NodeId, Note, RunSide};
use netsplit_contract::inspect::NodeView;
use netsplit_contract::run::Run;
use netsplit_drawing::scene::Scene;
use netsplit_sim::plan::{Action, Plan};
use netsplit_sim::trace::Event;
use netsplit_words::{CaptionFacts, Lang};
use std::sync::LazyLock;

/// A system with all that belongs to it.
#[derive(Debug)]
pub struct Package {
    pub entry: &'static Entry,
    /// Its scenarios, as its build script encoded them.
    pub scenarios: &'static [u8],
    /// Its free play and its playground, in the same form.
    pub free_play: &'static [u8],
    pub hooks: Hooks,
}

impl Linked for Package {}

/// A system's file `cards.txt`.
pub struct Cards(pub &'static str);

impl Linked for Cards {}

/// A system's additions to the shared views and rows. A run or a plan goes only to the hooks of its own system.
#[derive(Clone, Copy, Debug)]
pub struct Hooks {
    pub majorities: fn(&dyn Run, Past<'_>) -> Option<Majorities>,
    pub board: fn(&dyn Run, Lang) -> Option<BoardSpec<'_>>,
    pub live_logs: fn(&ViewInput<'_>, Past<'_>, &[NodeView], Columns) -> Option<LiveLogs>,
    pub remove_added_servers: fn(&mut Plan, &[&Action]),
    pub log_ends: fn(&dyn Run, &[NodeId]) -> Vec<LogEnd>,
    pub topology: fn(&dyn Run) -> Option<Topology>,
    pub cluster: fn(&ViewInput<'_>) -> Option<DrawCluster>,
    pub below_ring: fn(&ViewInput<'_>) -> Option<Scene>,
    /// The ids of the views that fit their time axis to the latest events. They take a requested span, but decide themselves
    /// whether a lesson's span suits them.
    pub close_ups: &'static [&'static str],
    pub program_facts: fn(&dyn Run) -> Option<&dyn ProgramFacts>,
    pub explanations: fn(&dyn Run, &Event, Lang) -> Vec<Explanation>,
    pub caption_facts: fn(&dyn Run, &Event, &Note, Lang) -> Option<CaptionFacts>,
    pub is_always_told: fn(&str) -> bool,
    /// The keys of the notes that report a failure whose reason is in the earlier notes of the same event.
    pub failures: &'static [&'static str],
    pub summary: fn(&dyn Run, Lang) -> Option<Summary>,
    pub is_refusal: fn(&str) -> bool,
    pub design_notices: fn(&Plan, Lang) -> Vec<(String, String)>,
    pub playground: Option<&'static Setup>,
    pub question: fn() -> Option<&'static Question>,
    pub key_events: &'static [KeyEventKind],
    pub service: fn(&dyn Run, u64) -> Option<Service>,
    pub listed_choice: fn(&str) -> Option<&'static str>,
    pub node_kinds: &'static NodeKinds,
    pub event_kinds: &'static EventKinds,
}

/// Draws a system's own cluster view, usually with [`super::diagram::draw`].
pub type DrawCluster = fn(&DiagramInput<'_>) -> Scene;

/// The results of a run whose history does not tell them.
pub struct Summary {
    /// The sentence on all requests.
    pub requests: String,
    /// Whether the operations of the history are further requests, which that sentence omits.
    pub omits_operations: bool,
    /// Sentences on parts of the requests.
    pub details: Vec<String>,
}

/// The key, level and sentence of a further note on an event.
type Explanation = (&'static str, Level, String);

impl Hooks {
    pub const NONE: Hooks = Hooks {
        majorities: |_, _| None,
        board: |_, _| None,
        live_logs: |_, _, _, _| None,
        remove_added_servers: |_, _| {},
        log_ends: |_, _| Vec::new(),
        topology: |_| None,
        cluster: |_| None,
        below_ring: |_| None,
        close_ups: &[],
        program_facts: |_| None,
        explanations: |_, _, _| Vec::new(),
        caption_facts: |_, _, _, _| None,
        is_always_told: |_| false,
        failures: &[],
        summary: |_, _| None,
        is_refusal: |_| false,
        design_notices: |_, _| Vec::new(),
        playground: None,
        question: || None,
        key_events: &[],
        service: |_, _| None,
        listed_choice: |_| None,
        node_kinds: &NodeKinds::NONE,
        event_kinds: &EventKinds::ANY,
    };
}

/// Declares a system's rows of the linked table, from its `ENTRY`, its `HOOKS`, its `words.rs`, and the files that its build script has gathered.
#[macro_export]
macro_rules! rows {
    () => {
        pub mod rows {
            use netsplit_words::{index::Texts, lang::Translations};
            use $crate::registry::{Cards, Package};

            mod files {
                include!(concat!(env!("OUT_DIR"), "/files.rs"));
            }

            pub static PACKAGE: Package =
                Package { entry: &super::ENTRY, scenarios: files::SCENARIOS, free_play: files::FREE_PLAY, hooks: super::HOOKS };
            pub static ENGLISH: Texts = Texts(super::words::TEXTS);
            pub static TRANSLATIONS: Translations = Translations(files::TRANSLATIONS);
            pub static CARDS: Cards = Cards(files::CARDS);
            /// The lesson that `netsplit new` prints; may be empty.
            pub static TEMPLATE: &str = files::TEMPLATE;
        }
    };
}

/// The systems of this program or module.
pub fn linked() -> &'static [&'static Package] {
    static PACKAGES: LazyLock<Vec<&Package>> = LazyLock::new(|| linked::all().collect());
    &PACKAGES
}

/// The entries of the linked systems.
pub fn entries() -> impl Iterator<Item = &'static Entry> {
    linked().iter().map(|package| package.entry)
}

/// A linked system, or a [guest](super::guest).
pub(crate) fn package(system: &str) -> Option<&'static Package> {
    let if_named = |package: &'static Package| (package.entry.id == system).then_some(package);
    linked().iter().copied().find_map(if_named).or_else(|| linked::find_added(if_named))
}

fn hooks_of(system: &str) -> &'static Hooks {
    package(system).map_or(&Hooks::NONE, |package| &package.hooks)
}

/// For questions about a key or a name. Systems that reuse a core share its notes, so those questions go to all.
fn hooks() -> impl Iterator<Item = &'static Hooks> {
    linked().iter().map(|package| &package.hooks)
}

/// The logs and majorities for the cluster view, if the run's system reports them.
pub fn majorities(run: &dyn Run, past: Past<'_>) -> Option<Majorities> {
    (hooks_of(run.info().id).majorities)(run, past)
}

/// A single run's state and its system's choices for the board of faults.
pub fn board_spec(run: &dyn Run, lang: Lang) -> Option<BoardSpec<'_>> {
    (hooks_of(run.info().id).board)(run, lang)
}

/// The logs for a grid of this many columns beside the ring, if the run's system has such a picture.
pub fn live_logs(input: &ViewInput<'_>, past: Past<'_>, nodes: &[NodeView], columns: Columns) -> Option<LiveLogs> {
    (hooks_of(input.run.info().id).live_logs)(input, past, nodes, columns)
}

/// Reverses what [`Controls::plan_for_command`](super::controls::Controls::plan_for_command) did to a plan for these actions.
pub fn remove_added_servers(plan: &mut Plan, actions: &[&Action]) {
    (hooks_of(&plan.system).remove_added_servers)(plan, actions);
}

/// The ends of these servers' logs, if the run's system reports them.
pub fn log_ends(run: &dyn Run, servers: &[NodeId]) -> Vec<LogEnd> {
    (hooks_of(run.info().id).log_ends)(run, servers)
}

/// The groups of a single run's nodes, and which nodes talk.
pub fn topology_of(run: &dyn Run) -> Topology {
    (hooks_of(run.info().id).topology)(run).unwrap_or_else(|| Topology::peers(run.cluster()))
}

/// The view that replaces the shared cluster view for this run on this stage, if its system has one.
pub fn own_cluster(input: &ViewInput<'_>) -> Option<DrawCluster> {
    (hooks_of(input.run.info().id).cluster)(input)
}

/// The strip that a playground shows below the shared cluster view, if its system has one and this stage has room.
pub fn below_ring(input: &ViewInput<'_>) -> Option<Scene> {
    (hooks_of(input.run.info().id).below_ring)(input)
}

/// The output and state of a run's program; `None` if it has none.
pub fn program_facts(run: &dyn Run) -> Option<&dyn ProgramFacts> {
    (hooks_of(run.info().id).program_facts)(run)
}

/// The notes on a step whose words depend on the run. `run` has executed the step.
pub fn explanations(run: &dyn Run, step: &Event, lang: Lang) -> Vec<Explanation> {
    (hooks_of(run.info().id).explanations)(run, step, lang)
}

/// The values that a playground's caption adds to a note; `None` unless `run` has executed the step and still knows them.
pub fn caption_facts(run: &dyn Run, step: &Event, note: &Note, lang: Lang) -> Option<CaptionFacts> {
    // A run does not know that it is in a pair, so its journal always has the ids of a first run.
    let step = Event { id: step.id.in_run(RunSide::First), ..*step };
    (hooks_of(run.info().id).caption_facts)(run, &step, note, lang)
}

/// Whether a note with this key gets a line even if another note gives its step the main sentence.
pub fn is_always_told(key: &str) -> bool {
    hooks().any(|hooks| (hooks.is_always_told)(key))
}

/// Whether a note with this key reports a failure that the earlier notes of its event explain.
pub fn is_failure(key: &str) -> bool {
    hooks().any(|hooks| hooks.failures.contains(&key))
}

/// The system's own account of a run's requests, if it has one.
pub fn summary(run: &dyn Run, lang: Lang) -> Option<Summary> {
    (hooks_of(run.info().id).summary)(run, lang)
}

/// Whether a view fits its time axis to the latest events.
pub fn is_close_up(view: &str) -> bool {
    hooks().any(|hooks| hooks.close_ups.contains(&view))
}

/// Whether a note with this key, on an action or a client's command, says that the node does not carry it out.
pub fn is_refusal(key: &str) -> bool {
    hooks().any(|hooks| (hooks.is_refusal)(key))
}

/// The notices about a plan's design, each with its path in a scenario file.
pub fn design_notices(plan: &Plan, lang: Lang) -> Vec<(String, String)> {
    (hooks_of(&plan.system).design_notices)(plan, lang)
}

/// The controls of a system's playground, if it has one.
pub fn playground_setup(system: &str) -> Option<&'static Setup> {
    hooks_of(system).playground
}

/// A system's starting point, if it has one in this module.
pub fn question(system: &str) -> Option<&'static Question> {
    (hooks_of(system).question)()
}

/// What a system's nodes can come to have, and what changes without an event at them.
pub fn node_kinds(system: &str) -> &'static NodeKinds {
    hooks_of(system).node_kinds
}

/// When and where a system's events can occur, and which of them each check judges.
pub fn event_kinds(system: &str) -> &'static EventKinds {
    hooks_of(system).event_kinds
}

/// The kinds of events at which a system's playground slows down.
pub fn key_event_kinds(system: &str) -> &'static [KeyEventKind] {
    hooks_of(system).key_events
}

/// What a run's clients get at a time between its last event and its next one.
pub fn service_at(run: &dyn Run, at_us: u64) -> Option<Service> {
    (hooks_of(run.info().id).service)(run, at_us)
}

/// A setting's value as its list of choices spells it: `Virginia` for `us-east-1`. Any other word stays as it is.
pub fn listed_choice(word: &str) -> &str {
    hooks().find_map(|hooks| (hooks.listed_choice)(word)).unwrap_or(word)
}
