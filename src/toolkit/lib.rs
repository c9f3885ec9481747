//! The parts that systems share, and the way from the lab to the systems that a program links.
//!
//! A system describes itself in an [`Entry`]. The lab finds it by name with [`entry`], and runs its plans with [`open`].

// The unit tests need crates that are only built natively.
#![cfg(not(all(test, target_arch = "wasm32")))]

pub mod attention;
pub mod board;
pub mod controls;
pub mod corrections;
pub mod diagram;
pub mod event_kinds;
pub mod fault_log;
pub mod given;
pub mod guest;
pub mod key_events;
pub mod lanes;
pub mod no_effect;
pub mod node_kinds;
pub mod partitions;
pub mod past;
pub mod playground;
pub mod programs;
pub mod registry;
pub mod replicated;
pub mod service;
mod setting_hints;
pub mod size;
pub mod timeouts;
pub mod topology;
mod view_list;

pub use registry::listed_choice;
pub use registry::{
    below_ring, board_spec, caption_facts, design_notices, entries, event_kinds, explanations, is_always_told, is_close_up,
    is_failure, is_refusal, key_event_kinds, linked, live_logs, log_ends, majorities, node_kinds, own_cluster, playground_setup,
    program_facts, question, remove_added_servers, service_at, summary, topology_of,
};
pub use size::sized;
pub use size::sized_by_name;
pub use view_list::PastView;

use crate::setting_hints::with_values;
use netsplit_base::{NoteKind, RunSide};
use netsplit_contract::corrections::Correction;
use netsplit_contract::design;
use netsplit_contract::excerpts::{self, Excerpts};
use netsplit_contract::inspect::SystemInfo;
use netsplit_contract::mixed::Systems;
use netsplit_contract::pair::{Pair, part, systems_of};
use netsplit_contract::program;
use netsplit_contract::run::Run;
use netsplit_contract::system::{CheckedWorld, System};
use netsplit_contract::validate::{self, OpenError};
use netsplit_drawing::actors::Actors;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Scene;
use netsplit_sim::naming::NodeNames;
use netsplit_sim::plan::Plan;
use netsplit_words::Names;
use serde::Serialize;
use std::fmt;

/// The ids of all systems, linked or not, in the order of the registry.
pub const IDS: &[&str] =
    &["raft", "clock", "lock", "rpc", "router", "store", "region", "paxos", "commit", "pbft", "hotstuff", "bus", "own"];

/// The catalog's sections in the order of the course. A section that is not listed comes after them.
pub const TEACHING_ORDER: [&str; 10] =
    ["agree", "lock", "order", "router", "stores", "rpc", "region", "bus", "paxos", "byzantine"];

/// Variants that repeat a lesson, and that lists leave out.
pub const DUPLICATES: [&str; 3] = ["raft/leader-crash", "raft/write-at-risk", "raft/first-election"];

/// The systems whose playgrounds are offered first, in that order.
pub const FEATURED: [&str; 4] = ["raft", "lock", "clock", "router"];

/// The scenarios in another catalog section than their system's: pairs of a scenario's id and that section's id.
const CATEGORY_OVERRIDES: &[(&str, &str)] = &[("raft/two-faced-server", "byzantine")];

/// A system's entry in the registry.
#[derive(Debug)]
pub struct Entry {
    /// Its name in plans and links.
    pub id: &'static str,
    /// Returns the system's description.
    pub info: fn() -> &'static SystemInfo,
    /// Builds the run of a plan whose common parts have been checked: [`live`] of its deployment.
    pub open: fn(&Plan) -> Result<Box<dyn Run>, OpenError>,
    /// Corrections to the behavior of earlier versions, oldest first.
    pub corrections: &'static [Correction],
    /// The kinds of its records by number.
    pub records: &'static [&'static str],
    /// The id of the base system that this one runs on. Texts for messages, timers and records fall back to those of the base,
    /// then to those of any other system whose notes are in [`SystemInfo::notes`].
    pub rests_on: Option<&'static str>,
    /// The source text of `core/rules.rs`, from which the page shows excerpts.
    pub rules: &'static str,
    /// The note kinds that are not in [`SystemInfo::notes`], mainly those of verdicts. A test checks that each has a text.
    pub says: &'static [&'static NoteKind],
    /// The system's English texts, for programs that list them. The lab reads them from the catalog.
    pub words: &'static [(&'static str, &'static str)],
    /// The broken rules that need other broken rules to do visible harm: pairs of a mutant id and the id of a scenario that shows it.
    pub beside_others: &'static [(&'static str, &'static str)],
    /// Its views in addition to the cluster and space-time views, which every system has.
    pub views: &'static [View],
    /// Its own switches, and which nodes use which settings.
    pub controls: controls::Controls,
    /// The catalog section that lists its scenarios.
    pub shelf: Category,
    /// The scenario whose nodes, settings, network and pace an empty cluster starts with.
    pub template: &'static str,
    /// The request form's default verb. If the run does not support it, the form uses the first supported verb.
    pub usual_verb: &'static str,
    /// The request form's numeric arguments, by verb. Unlisted verbs have none.
    pub numbers: &'static [(&'static str, &'static [Number])],
}

impl Entry {
    /// An entry with defaults, for `Entry { records: RECORDS, ..Entry::new(id, info, open) }`. All lists and texts are empty,
    /// and the catalog section has the system's id and includes its broken rules.
    pub const fn new(
        id: &'static str,
        info: fn() -> &'static SystemInfo,
        open: fn(&Plan) -> Result<Box<dyn Run>, OpenError>,
    ) -> Entry {
        Entry {
            id,
            info,
            open,
            corrections: &[],
            records: &[],
            rests_on: None,
            rules: "",
            says: &[],
            words: &[],
            beside_others: &[],
            views: &[],
            controls: controls::Controls::NONE,
            shelf: Category { id, broken_rules: true },
            template: "",
            usual_verb: "",
            numbers: &[],
        }
    }

    /// Whether its servers run the user's code, which needs an [engine](netsplit_contract::program::Engine).
    pub fn runs_programs(&self) -> bool {
        runs_programs(self.id)
    }

    /// The catalog section that lists one of its scenarios.
    pub fn shelf_of(&self, scenario: &str) -> Category {
        let other = CATEGORY_OVERRIDES.iter().find(|(id, _)| *id == scenario);
        other.map_or(self.shelf, |(_, id)| Category { id, ..self.shelf })
    }

    /// The ids of the systems whose cores run inside this one: its base, then every other system whose notes it lists.
    pub fn reused(&self) -> impl Iterator<Item = &'static str> {
        let (id, base, notes) = (self.id, self.rests_on, (self.info)().notes);
        let has_notes_of = move |other: &str| notes.iter().any(|note| note.key.split('.').next() == Some(other));
        let others = IDS.iter().copied().filter(move |other| *other != id && Some(*other) != base);
        base.into_iter().chain(others.filter(move |other| has_notes_of(other)))
    }
}

/// A section of the catalog, with a title key such as `shelf.agree`. Systems may share one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Category {
    /// The id used in URLs.
    pub id: &'static str,
    /// Whether scenarios with broken rules are listed here too, after the others.
    pub broken_rules: bool,
}

/// A numeric argument of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Number {
    /// Key of its label.
    pub key: &'static str,
    /// The initial value.
    pub usual: DefaultValue,
}

/// The default value of a numeric argument in the request form.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum DefaultValue {
    /// A value that no request has written yet.
    New,
    /// The last value sent from the form.
    Last,
    /// A fixed value.
    #[serde(untagged)]
    Is(u32),
}

/// A value to write.
pub const VALUE: Number = Number { key: "ask.value", usual: DefaultValue::New };

/// A view that only some systems have.
#[derive(Debug)]
pub struct View {
    /// Its id, as [`SystemInfo::views`] lists it; `view.log.name` is its name.
    pub id: &'static str,
    /// The axis to pan and zoom along. If only part of the view shows time, the scene gives that part the view's name.
    pub axis: Axis,
    /// Draws the view.
    pub draw: fn(&ViewInput<'_>) -> Scene,
}

/// The axis along which a view pans and zooms.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Axis {
    /// The view chooses what is visible. If it has a time axis, that still covers [`ViewOptions::span`].
    None,
    /// The stage, through a camera: [`ViewOptions::camera`].
    Stage,
    /// Log positions: [`ViewOptions::log`].
    Positions,
    /// Time, left to right: [`ViewOptions::span`], with this minimum in microseconds.
    Time(u64),
    /// Also time, but shows the span ahead of the cursor unless another is requested.
    Ahead,
}

/// The input for drawing a view.
#[derive(Clone, Copy)]
pub struct ViewInput<'a> {
    /// The run at the cursor.
    pub run: &'a dyn Run,
    /// The names of nodes.
    pub names: Names,
    /// The cursor, microseconds.
    pub now_us: f64,
    /// The viewer's display options.
    pub options: &'a ViewOptions,
}

impl<'a> ViewInput<'a> {
    pub fn actors(&self) -> Actors<'a> {
        Actors { names: self.names, now_us: self.now_us, options: self.options }
    }
}

impl fmt::Debug for ViewInput<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ViewInput").field("now_us", &self.now_us).field("options", self.options).finish_non_exhaustive()
    }
}

/// The [`Entry::open`] of a deployment.
pub fn live<S: System>(plan: &Plan) -> Result<Box<dyn Run>, OpenError> {
    Ok(Box::new(CheckedWorld::<S>::open(plan)?))
}

/// Looks up a system's registry entry by name.
pub fn entry(name: &str) -> Option<&'static Entry> {
    registry::package(name).map(|package| package.entry)
}

/// Whether the named system exists, but is not linked into this module.
pub fn is_left_out(name: &str) -> bool {
    IDS.contains(&name) && entry(name).is_none()
}

/// Whether the named system runs the user's code. Without an engine, as on the command line, its runs wait.
pub fn runs_programs(system: &str) -> bool {
    system == "own"
}

/// The mode of a run, if its system has modes.
pub fn mode_of(run: &dyn Run) -> Option<&'static controls::Mode> {
    (entry(run.info().id)?.controls.mode)(run)
}

/// The last views of the store. A lesson offers them only if it opens one of them.
pub const SPECIAL_VIEWS: &[&str] = &["quorums", "sequence"];

/// The ids of the views that apply to a run.
pub fn views_of(run: &dyn Run) -> &'static [&'static str] {
    mode_of(run).map_or(run.info().views, |mode| mode.views)
}

/// The descriptions of all systems, in catalog order.
pub fn systems() -> Vec<&'static SystemInfo> {
    entries().map(|entry| (entry.info)()).collect()
}

/// Looks up a system's description by name.
pub fn info(name: &str) -> Option<&'static SystemInfo> {
    entry(name).map(|entry| (entry.info)())
}

/// The node names, from the plan or else from its system, and an error message if they are invalid.
pub fn naming(plan: &Plan) -> (NodeNames, Option<String>) {
    // The system supplies names only if it can open the plan.
    let run =
        entry(&plan.system).and_then(|entry| validate::check(plan, (entry.info)()).ok().and_then(|()| (entry.open)(plan).ok()));
    let names = run.map(|run| run.naming());
    let by_system = |node| names.as_ref().and_then(|names| names.given(node)).map(str::to_owned);
    let aliases = names.map(|names| names.aliases()).unwrap_or_default();
    (NodeNames::of(plan, by_system).with_aliases(aliases), NodeNames::problem(plan, by_system))
}

/// The source excerpts of the named system's rules.
pub fn excerpts(name: &str) -> Option<Excerpts> {
    let entry = entry(name)?;
    let rules = excerpts::cut(entry.rules, (entry.info)().mutants);
    Some(Excerpts { source: format!("src/systems/{name}/core/rules.rs"), rules })
}

/// Builds the run of a plan, before its first event; the timeline replays the plan's interventions.
pub fn open(plan: &Plan) -> Result<Box<dyn Run>, OpenError> {
    open_with(known(&plan.system, "system")?, plan)
}

/// The entry of the system that a plan names in the field `place`.
fn known(name: &str, place: &str) -> Result<&'static Entry, OpenError> {
    entry(name).ok_or_else(|| {
        OpenError::new(place, "unknown-system", format!("no system is called \"{name}\""), format!("known: {}", IDS.join(", ")))
    })
}

/// The systems of a plan's runs, given that of the first. An unknown second system is reported when the plan opens.
pub fn beside<'a>(first: &'a SystemInfo, plan: &Plan) -> Systems<'a> {
    Systems([first, plan.other_system().and_then(info).unwrap_or(first)])
}

/// Like [`open`], for a system that need not be linked.
pub fn open_with(entry: &Entry, plan: &Plan) -> Result<Box<dyn Run>, OpenError> {
    let run = if plan.second.is_some() { open_pair(entry, plan) } else { open_single(entry, plan) }?;
    design::check_read(plan, &*run)?;
    validate::check_system_actions(plan, &*run)?;
    Ok(run)
}

/// The plan of one run of a pair, without what only the other run takes: planned actions, rules for its messages, and the
/// design. Unlike [`Plan::alone`], it opens whenever the pair does.
pub fn alone(plan: &Plan, which: RunSide) -> Plan {
    let Ok(pair) = open(plan) else { return plan.alone(which) };
    let systems = systems_of(&*pair);
    let mut alone = systems.plan_alone(&systems.without_rules_of(which.other(), plan), which);
    alone.faults.retain(|planned| part(&*pair, which).accepts(&planned.action).is_ok());
    alone.design.take_if(|_| !part(&*pair, which).has_design());
    alone
}

fn open_single(entry: &Entry, plan: &Plan) -> Result<Box<dyn Run>, OpenError> {
    validate::check(plan, (entry.info)())?;
    corrections::check(plan)?;
    (entry.open)(plan).map_err(|error| with_values(error, plan, (entry.info)()))
}

fn open_pair(entry: &Entry, plan: &Plan) -> Result<Box<dyn Run>, OpenError> {
    if program::is_recording(plan) {
        return Err(program::unchangeable());
    }
    let first = open_single(entry, &plan.alone(RunSide::First))?;
    let other = plan.other_system().map(|name| known(name, "second.system")).transpose()?;
    let hint = "use settings that give both runs the same nodes";
    let different_nodes =
        || OpenError::new("second.settings", "bad-value", "the nodes of the two runs have different names", hint);
    if other.is_none() && (entry.controls.servers)(&plan.alone(RunSide::Second)).is_some_and(|own| own != plan.cluster.servers) {
        return Err(different_nodes());
    }
    let second = open_single(other.unwrap_or(entry), &beside(first.info(), plan).plan_alone(plan, RunSide::Second))
        .map_err(|error| in_second_run(error, other))?;
    if other.is_none() && first.naming() != second.naming() {
        return Err(different_nodes());
    }
    Ok(Box::new(Pair::new([first, second])))
}

/// Places an error of the second run. If its system is another one, that system is at fault for what both runs share.
fn in_second_run(error: OpenError, other: Option<&Entry>) -> OpenError {
    if error.is_in_design() {
        return error;
    }
    let OpenError { place, code, message, hint } = error;
    match other.filter(|_| !place.starts_with("settings") && place != "mutants") {
        Some(Entry { id, .. }) => {
            let what = if code == "bad-operation" { "take the requests of this plan" } else { "run this plan" };
            OpenError::new("second.system", code, format!("{id} cannot {what}: {message} (in {place})"), hint)
        }
        None => OpenError::new(format!("second.{place}"), code, message, hint),
    }
}

#[cfg(test)]
netsplit_base::link![netsplit_words::lang::TRANSLATIONS];
