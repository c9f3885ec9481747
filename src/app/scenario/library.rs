//! The scenarios that come with the laboratory.
//!
//! The build script has read them from `src/systems/*/scenarios/`; here they are decoded from its blobs.

use super::compile::{Compiled, compile};
use super::course;
use super::diagnostic::Diagnostic;
use super::schema::{Action, FaultKind, Level, Network, Scenario};
use netsplit_base::sorted;
use netsplit_sim::plan::{Cluster, Plan, Workload};
use netsplit_toolkit::{entry, info, is_left_out, linked, runs_programs};
use std::sync::LazyLock;

/// All scenarios but the [playgrounds], in display order: correct rules before broken ones, then by level.
pub fn all() -> &'static [Scenario] {
    static ALL: LazyLock<Vec<Scenario>> = LazyLock::new(|| {
        let mut all: Vec<Scenario> = linked().iter().flat_map(|package| decoded(package.scenarios)).collect();
        let rank = |scenario: &Scenario| (!scenario.plan.mutants.is_empty(), scenario.level);
        sorted::sort_by(&mut all, |a, b| (rank(a), &a.system).cmp(&(rank(b), &b.system)));
        all
    });
    &ALL
}

/// The scenario `SYSTEM/play` of each system that runs without a program of the user's. They are not part of the course.
pub fn playgrounds() -> impl Iterator<Item = &'static Scenario> {
    all_playgrounds().filter(|scenario| !runs_programs(&scenario.system))
}

/// The [playgrounds], and the one for a program file.
pub fn all_playgrounds() -> impl Iterator<Item = &'static Scenario> {
    super::free_play::all().iter().filter(|scenario| super::free_play::is_playground(scenario))
}

/// The scenarios in a blob. This crate's own build wrote it with the same types, so it cannot fail to decode.
pub(super) fn decoded(blob: &[u8]) -> Vec<Scenario> {
    postcard::from_bytes(blob).unwrap_or_default()
}

/// The scenario with this id, e.g. `raft/leader-crash`.
pub fn find(id: &str) -> Option<&'static Scenario> {
    all().iter().chain(all_playgrounds()).find(|scenario| scenario.id == id)
}

/// Whether no scenario has this id. A small module cannot tell for the systems that it lacks, and takes their ids on trust.
pub(super) fn is_unknown(id: &str) -> bool {
    find(id).is_none() && !id.split_once('/').is_some_and(|(system, _)| is_left_out(system))
}

/// Compiles the scenario with this id. `None` if there is no such scenario or system.
pub fn compiled(id: &str) -> Option<Result<Compiled, Vec<Diagnostic>>> {
    let scenario = find(id)?;
    Some(compile(scenario, info(&scenario.system)?))
}

/// The scenario that a system's empty cluster is modeled on.
pub fn template(system: &str) -> Option<Compiled> {
    compiled(entry(system)?.template)?.ok()
}

/// A cluster with correct rules and no scripted requests or faults. It has a client for each side of a partition.
pub fn empty_cluster(system: &str) -> Option<Plan> {
    let plan = template(system)?.plan;
    let cluster = Cluster { clients: plan.cluster.clients.max(2), ..plan.cluster };
    Some(Plan { cluster, mutants: Vec::new(), workload: Workload::default(), faults: Vec::new(), ..plan })
}

/// The scenario that demonstrates this mutant, preferably one with no other broken rule.
pub fn of_mutant(system: &str, mutant: &str) -> Option<&'static Scenario> {
    let alone = |scenario: &&Scenario| scenario.system == system && scenario.twin.is_some() && scenario.plan.mutants == [mutant];
    let harm_scenarios = || entry(system)?.harm_scenarios.iter().find(|known| known.0 == mutant);
    all().iter().find(alone).or_else(|| find(harm_scenarios()?.1))
}

/// A scenario's entry in the catalog.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "ScenarioCard"))]
pub struct Card {
    /// The scenario's id, e.g. `raft/leader-crash`.
    pub id: &'static str,
    /// The system it runs.
    pub system: &'static str,
    /// The system's name.
    pub system_name: &'static str,
    /// The title, at most 40 characters.
    pub title: &'static str,
    /// The one question that it asks.
    pub question: &'static str,
    /// A one-line summary for lists.
    pub looks_for: &'static str,
    /// Phrases that people type to find it, in English.
    pub keywords: &'static [String],
    /// The difficulty: beginner, intermediate or advanced.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub level: Level,
    /// The time that a newcomer needs.
    pub minutes: u32,
    /// Its position among the scenarios recommended to newcomers, from 1.
    pub start: Option<u32>,
    /// Ids of its broken rules.
    pub mutants: &'static [String],
    /// Ids of the properties that the broken rules violate.
    pub falls: Vec<&'static str>,
    /// The display names of those properties, in the same order.
    pub falls_names: Vec<&'static str>,
    /// The kinds of faults in its plan and steps: `crash`, `pause`, `cut`, `messages`, `clock`, `disk`.
    #[cfg_attr(feature = "ts", ts(type = "Array<FaultKind>"))]
    pub faults: Vec<&'static str>,
    /// `lesson`, `variant` for a further case of a lesson, `challenge`, `incident` or `exercise`.
    #[cfg_attr(feature = "ts", ts(type = "'lesson' | 'variant' | 'challenge' | 'incident' | 'exercise'"))]
    pub kind: &'static str,
    /// The id of a variant's lesson.
    pub parent: Option<&'static str>,
    /// A lesson's position in its track's teaching order, from 1.
    pub lesson: Option<u32>,
    /// The id of its track in the course.
    pub track: &'static str,
    /// The conclusion in one line; may be empty.
    pub takeaway: &'static str,
    /// Further phrases that people type to find it, in the card's language.
    pub local_keywords: Vec<&'static str>,
}

/// A card for each scenario, in the order of [`all`].
pub fn cards() -> Vec<Card> {
    // Ids serve as names until they are looked up in the catalog of words.
    let card = |scenario: &'static Scenario| Card {
        id: &scenario.id,
        system: &scenario.system,
        system_name: &scenario.system,
        title: &scenario.title,
        question: &scenario.question,
        looks_for: &scenario.looks_for,
        keywords: &scenario.keywords,
        level: scenario.level,
        minutes: scenario.minutes,
        start: scenario.start,
        mutants: &scenario.plan.mutants,
        falls: violated_properties(scenario),
        falls_names: violated_properties(scenario),
        faults: faults(scenario),
        kind: kind(scenario),
        parent: scenario.parent.as_deref(),
        lesson: scenario.lesson,
        track: course::track_of(scenario),
        takeaway: &scenario.takeaway,
        local_keywords: Vec::new(),
    };
    all().iter().map(card).collect()
}

fn kind(scenario: &Scenario) -> &'static str {
    match scenario {
        Scenario { challenge: Some(_), .. } => "challenge",
        Scenario { exercise: Some(_), .. } => "exercise",
        Scenario { incident: Some(_), .. } => "incident",
        Scenario { lesson: Some(_), .. } => "lesson",
        _ => "variant",
    }
}

/// The properties that a scenario's broken rules violate. One that they violate only together, such as recovery from an overload,
/// is the scenario's subject and comes first.
fn violated_properties(scenario: &Scenario) -> Vec<&'static str> {
    let known = info(&scenario.system).map_or(&[][..], |info| info.mutants);
    let mut properties: Vec<&str> =
        known.iter().filter(|mutant| scenario.plan.mutants.iter().any(|id| id == mutant.id)).map(|mutant| mutant.falls).collect();
    sorted::sort_by(&mut properties, Ord::cmp);
    properties.dedup();
    let is_expected = |property: &str| {
        let verdict = format!("verdict {property} = violated");
        scenario.expect.iter().any(|expected| expected.that.split(" and ").any(|condition| condition == verdict))
    };
    let all = info(&scenario.system).filter(|_| !properties.is_empty()).map_or(&[][..], |info| info.properties);
    let joint =
        all.iter().copied().filter(|property| known.iter().all(|mutant| mutant.falls != *property) && is_expected(property));
    joint.chain(properties).collect()
}

/// The kinds of faults, as lists offer them.
const FAULTS: [&str; 6] = ["crash", "pause", "cut", "messages", "clock", "disk"];

/// The kinds of faults in a scenario's plan, steps and tests.
pub fn faults(scenario: &Scenario) -> Vec<&'static str> {
    let plan = &scenario.plan;
    let steps = scenario.steps.iter().filter_map(|step| step.action.as_ref()).flat_map(Action::parts);
    let mut found: Vec<&str> = plan.faults.iter().map(|fault| &fault.action).chain(steps).filter_map(fault_of).collect();
    for test in scenario.exercise.iter().flat_map(|exercise| &exercise.tests) {
        let scripted = test.faults.iter().chain(test.aimed.iter().flat_map(|aimed| &aimed.faults));
        found.extend(scripted.filter_map(|fault| fault_of(&fault.action)));
        found.extend(loses(&test.network).then_some("messages"));
        let kinds = test.random.iter().map(|random| random.fault).chain(test.aimed.iter().filter_map(|aimed| aimed.fault));
        found.extend(kinds.map(|kind| match kind {
            FaultKind::Loss | FaultKind::Duplicate | FaultKind::Reorder => "messages",
            FaultKind::Partition | FaultKind::Isolate => "cut",
            FaultKind::Crash | FaultKind::CrashAll => "crash",
            FaultKind::Pause => "pause",
            FaultKind::ClockJump => "clock",
        }));
    }
    if loses(&plan.network) {
        found.push("messages");
    }
    FAULTS.into_iter().filter(|fault| found.contains(fault)).collect()
}

fn loses(network: &Network) -> bool {
    let chances = [network.loss, network.duplicate, network.reorder].into_iter();
    let rules = network.rules.iter().flat_map(|rule| [rule.loss, rule.duplicate, rule.reorder]);
    chances.chain(rules).flatten().any(|chance| chance.ppm > 0)
}

fn fault_of(action: &Action) -> Option<&'static str> {
    match action {
        Action::Crash(_) | Action::Restart(_) | Action::RestartEmpty(_) => Some("crash"),
        Action::Pause(_) | Action::Resume(_) | Action::Slow { .. } => Some("pause"),
        Action::Cut(_) | Action::Heal(_) => Some("cut"),
        Action::Channel(_)
        | Action::ResetChannels
        | Action::Clog { .. }
        | Action::SwizzleClog { .. }
        | Action::Hold(_)
        | Action::Release(_)
        | Action::Deliver(_)
        | Action::Drop(_)
        | Action::Duplicate(_)
        | Action::Delay { .. }
        | Action::Swap(..) => Some("messages"),
        Action::ClockJump { .. } | Action::ClockRate { .. } => Some("clock"),
        Action::Disk { .. } => Some("disk"),
        Action::Traitor { .. } | Action::TwoFaces { .. } | Action::WriteByHand(_) | Action::Tell { .. } => None,
        Action::Request { .. } | Action::Choose(_) | Action::All(_) | Action::System { .. } => None,
    }
}
