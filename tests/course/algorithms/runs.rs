//! The built-in runs of a system, and the events in them that have notes.

use crate::support::scenarios::built_in;
use netsplit_router::core::policy::Policy;
use netsplit_scenario::compile::Compiled;
use netsplit_scenario::famous_failure::{famous_failures, run_famous_failure};
use netsplit_scenario::verify::{ends_us, with_steps};
use netsplit_scenario::{free_play, library};
use netsplit_sim::plan::Plan;
use netsplit_timeline::decisions::{DecisionReplay, Reported};
use netsplit_timeline::player::Player;
use netsplit_words::Lang;
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// A storm of retries has many more events, but they bring nothing new.
pub(super) const EVENTS_MAX: usize = 40_000;

/// Settings that add lines, but that no lesson uses. The playground runs once with each.
const FURTHER_SETTINGS: [(&str, &str, i64); 3] = [
    ("router", "policy", Policy::Failover as i64),
    ("router", "policy", Policy::Multivalue as i64),
    ("router", "connection_us", 30_000_000),
];

pub(super) struct BuiltInRun {
    /// The scenario's id.
    pub(super) name: String,
    /// The id by which a line `decides` it, if it is a famous failure.
    pub(super) famous_failure: Option<String>,
    pub(super) plan: Plan,
    pub(super) end_us: u64,
}

/// The lessons with their fixes, the playground, and the famous failures with their remedies.
pub(super) fn of_system(system: &str) -> &'static [BuiltInRun] {
    static ALL: LazyLock<BTreeMap<&str, Vec<BuiltInRun>>> =
        LazyLock::new(|| super::systems().iter().map(|entry| (entry.id, gather(entry.id))).collect());
    &ALL[system]
}

fn gather(system: &str) -> Vec<BuiltInRun> {
    let mut runs = Vec::new();
    for scenario in library::all().iter().filter(|scenario| scenario.system == system) {
        let lesson = built_in(&scenario.id);
        runs.extend(lesson.lesson.fix.as_ref().map(|fix| of_lesson(format!("{}, fixed", scenario.id), &fix.scenario)));
        runs.push(of_lesson(scenario.id.clone(), &lesson));
    }
    let playground = library::find(&free_play::playground_id(system)).expect(system);
    let Compiled { plan, lesson } = built_in(&playground.id);
    for (_, setting, value) in FURTHER_SETTINGS.into_iter().filter(|(of, ..)| *of == system) {
        let mut plan = plan.clone();
        netsplit_toolkit::playground::set(&mut plan, setting, value);
        let name = format!("{}, {setting} = {value}", playground.id);
        runs.push(BuiltInRun { name, famous_failure: None, end_us: lesson.end_us, plan });
    }
    runs.push(BuiltInRun { name: playground.id.clone(), famous_failure: None, end_us: lesson.end_us, plan });
    for famous_failure in famous_failures(playground) {
        for with_remedy in [Some(false), famous_failure.remedy.as_ref().map(|_| true)].into_iter().flatten() {
            let run = run_famous_failure(playground, famous_failure, with_remedy, Lang::En).expect(&famous_failure.id);
            let id = if with_remedy { format!("{}.remedy", famous_failure.id) } else { famous_failure.id.clone() };
            let name = format!("{}, {id}", playground.id);
            runs.push(BuiltInRun { name, famous_failure: Some(id), plan: run.plan, end_us: run.end_us });
        }
    }
    runs
}

fn of_lesson(name: String, lesson: &Compiled) -> BuiltInRun {
    let plan = with_steps(lesson).expect(&name);
    BuiltInRun { end_us: ends_us(lesson).expect(&name).max(lesson.lesson.end_us), name, famous_failure: None, plan }
}

/// The events of a plan up to a time that have notes or decisions.
pub(super) fn reports(plan: &Plan, end_us: u64, events_max: usize) -> Vec<Reported> {
    let player = Player::new(netsplit_toolkit::open(plan).expect("the plan opens"));
    let events = DecisionReplay::new(player, &plan.interventions, 0).take(events_max);
    events.take_while(|reported| reported.event.at_us <= end_us).filter(|reported| !reported.notes.is_empty()).collect()
}
