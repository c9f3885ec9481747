//! The systems of the lab, a folder each. [`SYSTEMS`] is the only list of them.

pub mod clock;
pub mod controls;
pub mod corrections;
pub mod lock;
pub mod raft;
pub mod replicated;
pub mod router;
pub mod rpc;

use crate::base::NoteKind;
use crate::contract::corrections::Correction;
use crate::contract::excerpts::{self, Excerpts};
use crate::contract::inspect::SystemInfo;
use crate::contract::live::{Live, System};
use crate::contract::open::{self, OpenError};
use crate::contract::run::Run;
use crate::drawing::layout::ViewOptions;
use crate::drawing::scene::Scene;
use crate::drawing::words::Names;
use crate::sim::naming::NodeNames;
use crate::sim::plan::Plan;
use serde::Serialize;
use std::fmt;

/// All systems, in the order of the catalogue.
pub static SYSTEMS: &[&Entry] = &[&raft::ENTRY, &clock::ENTRY, &lock::ENTRY, &rpc::ENTRY, &router::ENTRY];

/// What a system registers.
#[derive(Debug)]
pub struct Entry {
    /// Its name in plans and links.
    pub id: &'static str,
    /// What it tells about itself.
    pub info: fn() -> &'static SystemInfo,
    /// Builds the run of a plan whose common parts have been checked: [`live`] of its deployment.
    pub open: fn(&Plan) -> Result<Box<dyn Run>, OpenError>,
    /// What earlier versions of its behaviour did otherwise, oldest first.
    pub corrections: &'static [Correction],
    /// The kinds of its records by number.
    pub records: &'static [&'static str],
    /// Another system whose messages, timers and records it also has, with their words.
    pub rests_on: Option<&'static str>,
    /// The source of its rules, `core/rules.rs`, which is shown as it runs.
    pub rules: &'static str,
    /// What its checkers say of its properties.
    pub says: &'static [&'static NoteKind],
    /// Its English texts: keys and templates.
    pub words: &'static [(&'static str, &'static str)],
    /// Broken rules whose harm is seen only where others are broken, too, each with the scenario that shows it.
    pub beside_others: &'static [(&'static str, &'static str)],
    /// Its views beside those of nodes and of space and time, which every system has.
    pub views: &'static [View],
    /// Its own switches, and which nodes use which settings.
    pub controls: controls::Controls,
    /// Where the catalogue offers its scenarios.
    pub shelf: Shelf,
    /// The scenario whose nodes, settings, network and pace an empty cluster starts with.
    pub template: &'static str,
    /// The verb with which a form for requests begins; the first that the run understands, if it does not know this one.
    pub usual_verb: &'static str,
    /// The numbers that such a form asks for, by verb; none for verbs that are not listed.
    pub numbers: &'static [(&'static str, &'static [Number])],
}

/// A shelf of the catalogue; `shelf.agree` is its name. Systems may share one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shelf {
    /// Its id, as addresses name it.
    pub id: &'static str,
    /// Scenarios with broken rules stand here too, behind the others.
    pub broken_rules: bool,
}

/// A number that belongs to a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Number {
    /// Key of its label.
    pub key: &'static str,
    /// The initial value.
    pub usual: Usual,
}

/// What a form offers as a number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Usual {
    /// One that no request has written yet.
    New,
    /// The last one that was sent from the form.
    Last,
    /// This one.
    #[serde(untagged)]
    Is(u32),
}

/// A value to write.
pub(crate) const VALUE: Number = Number { key: "ask.value", usual: Usual::New };

/// A view that only some systems have.
#[derive(Debug)]
pub struct View {
    /// Its id, as [`SystemInfo::views`] lists it; `view.log.name` is its name.
    pub id: &'static str,
    /// What it shows a part of. Where time is drawn in a part of the view only, its scene names that part like the view.
    pub axis: Axis,
    /// Draws it.
    pub draw: fn(&Look<'_>) -> Scene,
}

/// What a view shows a part of.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Axis {
    /// Nothing: all of it is in view.
    None,
    /// The stage, as one looks closer: [`ViewOptions::camera`].
    Stage,
    /// The positions of logs: [`ViewOptions::log`].
    Positions,
    /// Time, to the right: [`ViewOptions::span`], and at least so many microseconds.
    Time(u64),
    /// The same; unless a span is asked for, from the cursor on, with what is to come.
    Ahead,
}

/// What a view is drawn from.
#[derive(Clone, Copy)]
pub struct Look<'a> {
    /// The run at the cursor.
    pub run: &'a dyn Run,
    /// The names of nodes.
    pub names: Names,
    /// The cursor, microseconds.
    pub now_us: f64,
    /// How the viewer wants it.
    pub options: &'a ViewOptions,
}

impl fmt::Debug for Look<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Look").field("now_us", &self.now_us).field("options", self.options).finish_non_exhaustive()
    }
}

/// The [`Entry::open`] of a deployment.
pub fn live<S: System>(plan: &Plan) -> Result<Box<dyn Run>, OpenError> {
    Ok(Box::new(Live::<S>::open(plan)?))
}

/// What a system registers, by its name.
pub fn entry(name: &str) -> Option<&'static Entry> {
    SYSTEMS.iter().copied().find(|entry| entry.id == name)
}

/// What all systems tell about themselves, in the order of the catalogue.
pub fn systems() -> Vec<&'static SystemInfo> {
    SYSTEMS.iter().map(|entry| (entry.info)()).collect()
}

/// What a system tells about itself, by its name.
pub fn info(name: &str) -> Option<&'static SystemInfo> {
    entry(name).map(|entry| (entry.info)())
}

/// What the nodes of a plan are called, by the plan or else by their system, and what is wrong with it, if something is.
pub fn naming(plan: &Plan) -> (NodeNames, Option<String>) {
    // Only a system that can run this has names for its nodes.
    let run = entry(&plan.system).and_then(|entry| open::check(plan, (entry.info)()).ok().and_then(|()| (entry.open)(plan).ok()));
    let names = run.map(|run| run.naming());
    let by_system = |node| names.as_ref().and_then(|names| names.given(node)).map(str::to_owned);
    (NodeNames::of(plan, by_system), NodeNames::problem(plan, by_system))
}

/// The rules of a system's core as they are shown, by its name.
pub fn excerpts(name: &str) -> Option<Excerpts> {
    let entry = entry(name)?;
    let rules = excerpts::cut(entry.rules, (entry.info)().mutants);
    Some(Excerpts { source: format!("src/systems/{name}/core/rules.rs"), rules })
}

/// Builds the run of a plan, before its first event; the plan's interventions are the timeline's to replay.
pub fn open(plan: &Plan) -> Result<Box<dyn Run>, OpenError> {
    let Some(entry) = entry(&plan.system) else {
        let known: Vec<&str> = SYSTEMS.iter().map(|entry| entry.id).collect();
        let message = format!("no system is called \"{}\"", plan.system);
        return Err(OpenError::new("system", "unknown-system", message, format!("known: {}", known.join(", "))));
    };
    open::check(plan, (entry.info)())?;
    (entry.open)(plan)
}
