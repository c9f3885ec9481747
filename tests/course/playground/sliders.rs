//! A figure's sliders repeat its run with other values, and its outputs show what the theory predicts.

use crate::support::lab::{seek, session_of};
use netsplit_base::NodeId;
use netsplit_base::time::{MS, SECOND};
use netsplit_lab::figure::{FigureNames, Outputs, Repeated, Shown, Start, repeat};
use netsplit_lab::playback::{self, Playback, stated_origin};
use netsplit_lab::playground::famous_failures::{FamousFailurePhase, FamousFailures};
use netsplit_scenario::famous_failure::famous_failures;
use netsplit_scenario::{Compiled, library};
use netsplit_share::Origin;
use netsplit_shared_views::problem::Problem;
use netsplit_sim::plan::{Action, Plan, Setting};
use netsplit_toolkit::entry;
use netsplit_toolkit::figure::Output;
use netsplit_words::Lang;

const PERCENT: u64 = 10_000;

/// An open run, with the plan and the origin that it began with.
struct Figure {
    scenario: Compiled,
    start: (Plan, Origin),
    lab: Playback,
}

impl Figure {
    fn open(id: &str) -> Figure {
        let scenario = library::compiled(id).expect("it is built in").expect("it compiles");
        let plain = Origin { is_plain: true, ..Origin::default() };
        let mut lab = opened(&scenario, scenario.plan.clone(), &plain);
        seek(&mut lab, scenario.lesson.start_us);
        Figure { start: (scenario.plan.clone(), plain), scenario, lab }
    }

    /// A famous failure at its result.
    fn ended(system: &str, id: &str) -> Figure {
        let Figure { scenario, lab, .. } = Figure::open(&format!("{system}/play"));
        let (run, origin) = FamousFailures::of(lab.run()).prepare(id, false).expect("it runs");
        let mut lab = opened(&scenario, run.plan.clone(), &origin);
        seek(&mut lab, run.end_us);
        Figure { scenario, start: (run.plan, origin), lab }
    }

    fn try_set(&mut self, values: &[(&str, u64)]) -> Result<(), Problem> {
        let values =
            Vec::from_iter(values.iter().map(|(name, value)| Setting { name: (*name).to_owned(), value: *value as i64 }));
        let start = Start { plan: self.start.0.clone(), origin: self.start.1.clone(), scenario: Some(&self.scenario) };
        let Repeated { plan, origin, cursor } = repeat(self.lab.run(), &start, &values)?;
        self.lab = opened(&self.scenario, plan, &origin);
        seek(&mut self.lab, cursor.at_us);
        Ok(())
    }

    #[track_caller]
    fn set(&mut self, values: &[(&str, u64)]) -> &Figure {
        self.try_set(values).expect("the run is repeated");
        self
    }

    fn read(&self, name: &str) -> Shown {
        Outputs::of(self.lab.run()).read(name)
    }

    #[track_caller]
    fn text(&self, name: &str) -> String {
        match self.read(name) {
            Shown::Text(text) => text,
            other => panic!("{name} is {other:?} at {} µs", self.now_us()),
        }
    }

    #[track_caller]
    fn seconds(&self, name: &str) -> f64 {
        let text = self.text(name);
        let (number, unit) = text.split_once(' ').expect("it has a unit");
        number.parse::<f64>().expect("it is a number") / if unit == "ms" { 1_000.0 } else { 1.0 }
    }

    fn now_us(&self) -> u64 {
        self.lab.run().session().cursor().moment.at_us
    }

    fn plan(&self) -> Plan {
        self.lab.run().session().plan()
    }

    fn value_of(&self, name: &str) -> Option<i64> {
        FigureNames::of(self.lab.run()).settings.iter().find(|setting| setting.name == name).map(|setting| setting.value)
    }

    fn ending(&self) -> Option<String> {
        self.lab.pacing().ending
    }

    fn phase(&self) -> Option<FamousFailurePhase> {
        FamousFailurePhase::of(self.lab.run())
    }
}

fn opened(scenario: &Compiled, plan: Plan, origin: &Origin) -> Playback {
    let kind = origin.kind(&plan, Some(scenario));
    let scenario = scenario.clone().for_run(&plan, &kind);
    playback::open(session_of(plan), Lang::En, Some(scenario), kind)
}

#[test]
fn a_failover_takes_the_health_checks_and_then_nearly_one_ttl() {
    let mut figure = Figure::ended("router", "failover");
    for ttl in [5, 120, 300] {
        figure.set(&[("ttl", ttl * SECOND)]);
        // Three checks fail, 10 s apart, and each waits for up to 4 s.
        let detection = figure.seconds("detection");
        assert!((20.0..=42.0).contains(&detection), "{detection}");
        let cached = figure.seconds("outage") - detection;
        assert!((0.8 * ttl as f64..=ttl as f64 + 1.0).contains(&cached), "with a TTL of {ttl} s, users stay for {cached} s");
    }
}

#[test]
fn a_routing_policy_is_chosen_by_its_name() {
    let mut figure = Figure::ended("router", "failover");
    let names = FigureNames::of(figure.lab.run());
    let policies = &names.settings.iter().find(|setting| setting.name == "policy").expect("it is listed").choices;
    let weighted = policies.iter().position(|policy| *policy == "weighted").expect("it is offered");
    assert_eq!(figure.text("DNS.policy"), "lowest latency");
    assert_eq!(figure.set(&[("policy", weighted as u64)]).text("DNS.policy"), "weighted");
    // No policy makes a cached answer last longer than its TTL of 60 s.
    assert!(figure.seconds("outage") <= 42.0 + 60.0);
}

#[test]
fn every_routing_policy_tells_of_its_outage() {
    let mut figure = Figure::ended("router", "failover");
    for policy in ["latency", "geolocation", "geoproximity", "weighted", "failover", "multivalue"] {
        let names = FigureNames::of(figure.lab.run());
        let policies = &names.settings.iter().find(|setting| setting.name == "policy").expect("it is listed").choices;
        let index = policies.iter().position(|known| *known == policy).expect(policy);
        let outage = figure.set(&[("policy", index as u64)]).text("outage");
        // By geography, some users have no other region. A single standby is too small for all users.
        assert_eq!(outage.starts_with("more than "), matches!(policy, "geolocation" | "failover"), "{policy}: {outage}");
        assert!(!outage.starts_with('0'), "{policy}: {outage}");
    }
}

#[test]
fn a_slow_first_election_is_no_outage() {
    let mut figure = Figure::open("raft/play");
    figure.set(&[("timeout", 1500 * MS)]);
    seek(&mut figure.lab, 8 * SECOND);
    assert_ne!(figure.read("leader"), Shown::Nothing);
    assert_eq!(figure.read("outage"), Shown::Nothing);
}

#[test]
fn a_lesson_returns_to_its_result_after_a_value_that_misses_it() {
    let mut figure = Figure::open("rpc/reply-lost");
    let performed = figure.scenario.performed_within(&figure.plan(), usize::MAX, 100_000).expect("it opens");
    figure.lab = opened(&figure.scenario, performed.plan(), &figure.start.1);
    seek(&mut figure.lab, performed.point().at_us);
    assert_eq!(figure.set(&[("retries", 0)]).text("charges"), "1");
    assert_eq!(figure.set(&[("retries", 2)]).text("charges"), "2");
}

#[test]
fn a_fixed_wait_lasts_until_the_result_of_a_longer_ttl() {
    let mut figure = Figure::ended("router", "overload");
    assert_ne!(figure.set(&[("ttl", 300 * SECOND)]).text("rejected"), "0");
}

#[test]
fn a_crashed_holder_blocks_the_lock_for_the_rest_of_its_lease() {
    let mut figure = Figure::ended("lock", "crash");
    for lease in [3, 7, 30] {
        // It crashes 1.5 s after the last grant has returned, and a round trip takes up to 0.5 s, as does the fencing token's.
        let used = lease as f64 - figure.set(&[("lease", lease * SECOND)]).seconds("blocked");
        assert!((1.5..=2.6).contains(&used), "{used}");
        // Client 2 gives up after 20 attempts, which take at most 1 s each.
        assert_eq!(figure.read("holder"), if lease < 20 { Shown::Text("client 2".to_owned()) } else { Shown::Nothing });
    }
}

#[test]
fn raft_is_down_for_at_least_an_election_timeout_less_a_heartbeat() {
    let mut figure = Figure::ended("raft", "leader");
    for timeout_ms in [200, 500, 1_500] {
        let outage = figure.set(&[("timeout", timeout_ms * MS)]).seconds("outage");
        assert!(outage >= (timeout_ms - 50) as f64 / 1_000.0, "{timeout_ms} ms give {outage} s");
        assert_eq!(figure.value_of("election_timeout_max"), Some((2 * timeout_ms * MS) as i64));
        assert_eq!(figure.plan().interventions.len(), 1, "the crash waits for a leader");
    }
}

#[test]
fn a_message_comes_from_the_future_only_if_it_is_faster_than_the_skew_of_400_ms() {
    let mut figure = Figure::ended("clock", "wall");
    for (delay_ms, reversed) in [(20, "1"), (390, "1"), (410, "0"), (600, "0")] {
        assert_eq!(figure.set(&[("delay", delay_ms * MS)]).text("reversed"), reversed, "{delay_ms} ms");
        assert_eq!(figure.text("received"), "1");
    }
}

#[test]
fn a_read_is_stale_only_if_the_quorums_need_not_overlap() {
    let mut figure = Figure::ended("store", "stale");
    for (r, w) in [(1, 1), (1, 2), (1, 3), (2, 2), (3, 1), (3, 3)] {
        let stale = if r + w > 3 { "0" } else { "1" };
        assert_eq!(figure.set(&[("r", r), ("w", w)]).text("stale-reads"), stale, "R = {r}, W = {w}");
        assert_eq!(figure.text("client 2.read"), "2", "the CP store is not affected");
    }
}

#[test]
fn retries_at_three_tiers_multiply() {
    let mut figure = Figure::ended("rpc", "tiers");
    for retries in 0..=2_u64 {
        assert_eq!(figure.set(&[("retries", retries)]).text("S3.turned-away"), (retries + 1).pow(3).to_string());
    }
}

#[test]
fn a_lost_reply_is_charged_again_after_the_timeout_unless_nobody_retries() {
    let mut figure = Figure::ended("rpc", "reply");
    let short_us = figure.set(&[("timeout", 500 * MS)]).now_us();
    assert_eq!(figure.set(&[("timeout", 2 * SECOND)]).now_us() - short_us, 1_500 * MS);
    assert_eq!(figure.text("charges"), "2");
    // The last step waits for a success that never comes.
    figure.set(&[("retries", 0), ("timeout", 2 * SECOND)]);
    assert_eq!([figure.text("charges"), figure.text("acknowledged"), figure.text("operations pending")], ["1", "0", "0"]);
    assert_eq!(figure.set(&[("loss", 100 * PERCENT)]).text("charges"), "0");
    assert_eq!(figure.set(&[("no_key", 0)]).text("charges"), "1");
}

#[test]
fn a_write_that_is_copied_at_once_arrives_before_its_read() {
    let mut figure = Figure::ended("region", "own-write");
    assert_eq!(figure.text("missed-own-writes"), "1");
    assert_eq!(figure.set(&[("batch", 0)]).text("missed-own-writes"), "0");
}

#[test]
fn a_poison_message_fails_once_for_each_allowed_receive() {
    let mut figure = Figure::ended("bus", "poison");
    for receives in 1..=3 {
        assert_eq!(figure.set(&[("max_receives", receives)]).text("failures"), receives.to_string());
        assert_ne!(figure.text("dead-letters"), "0");
    }
}

#[test]
fn only_the_very_settings_of_a_failure_or_its_remedy_have_a_callout() {
    let mut figure = Figure::ended("lock", "paused-holder");
    let own = figure.ending().expect("it has one");
    assert_eq!(figure.set(&[("lease", 12 * SECOND)]).ending(), None);
    let (rehearsed, origin) = FamousFailures::of(figure.lab.run()).rehearse("paused-holder", false).expect("it is open");
    assert_eq!((rehearsed.result.as_str(), rehearsed.steps.len(), rehearsed.end_us), ("", 0, figure.now_us()));
    assert_eq!(stated_origin(figure.lab.run(), &figure.plan()), origin, "a link keeps the changed ending");
    assert!(figure.set(&[("fencing", 1)]).ending().expect("it is the remedy").contains("is rejected"));
    assert_eq!(figure.set(&[("fencing", 0), ("lease", 10 * SECOND)]).ending(), Some(own));
    assert_eq!(figure.plan(), figure.start.0);
}

#[test]
fn a_famous_failure_keeps_its_moment_and_shows_no_outage_before_that_is_over() {
    let mut figure = Figure::ended("router", "failover");
    seek(&mut figure.lab, 130 * SECOND);
    figure.set(&[("ttl", 120 * SECOND)]);
    assert_eq!((figure.now_us(), figure.phase()), (130 * SECOND, Some(FamousFailurePhase::Playing)));
    assert_eq!(figure.read("outage"), Shown::Nothing);
    figure.set(&[("ttl", 10 * SECOND)]);
    assert!(figure.now_us() < 130 * SECOND);
    assert_eq!(figure.phase(), Some(FamousFailurePhase::Ended));
}

#[test]
fn a_playground_keeps_the_readers_actions_and_its_moment() {
    let mut figure = Figure::open("raft/play");
    assert_eq!(figure.read("outage"), Shown::Nothing, "the first election is no outage");
    let leader = figure.text("leader");
    let node = figure.lab.run().session().run().naming().node(&leader).expect("it has a name");
    figure.lab.act(Action::Crash(node)).expect("it is running");
    assert_eq!(figure.read("leader.term"), Shown::Nothing);
    seek(&mut figure.lab, 4 * SECOND);
    let actions = figure.plan().interventions;
    figure.set(&[("heartbeat", 40 * MS)]);
    assert_eq!((figure.now_us(), figure.plan().interventions), (4 * SECOND, actions));
    assert_ne!(figure.text("leader"), leader);
    assert!(figure.seconds("outage") > 0.1);
    seek(&mut figure.lab, SECOND);
    assert_eq!(figure.read("outage"), Shown::Nothing, "the cursor is within it");
}

#[test]
fn a_lesson_takes_its_steps_again_and_ends_where_it_had_ended() {
    let mut figure = Figure::open("rpc/reply-lost");
    assert!(figure.set(&[("timeout", 2 * SECOND)]).plan().interventions.is_empty(), "no step was taken yet");
    let scripted = figure.scenario.performed(&figure.start.0, usize::MAX).expect("it opens");
    figure.lab = opened(&figure.scenario, scripted.plan(), &figure.start.1);
    seek(&mut figure.lab, scripted.point().at_us);
    assert_eq!(figure.text("charges"), "2");
    assert_eq!(figure.set(&[("no_key", 0)]).text("charges"), "1");
    assert!(figure.lab.run().steps().goal_reached());
    assert_eq!(figure.plan().interventions.len(), scripted.plan().interventions.len());
}

#[test]
fn a_value_that_cannot_run_is_refused_with_its_cause() {
    let refusal = |mut figure: Figure, name, value| figure.try_set(&[(name, value)]).expect_err(name);
    assert!(refusal(Figure::open("store/play"), "quorum", 2).message.contains("read_repair"));
    assert_eq!(refusal(Figure::open("store/play"), "loss", 101 * PERCENT).code, "bad-number");
    assert!(refusal(Figure::open("store/play"), "w", 4).message.contains('W'));
    assert_eq!(refusal(Figure::ended("router", "failover"), "regions", 2).code, "changes-nodes");
}

#[test]
fn a_wrong_output_is_told_from_one_without_a_value() {
    let mut figure = Figure::open("raft/play");
    for wrong in ["", "outtage", "S1.trem", "S9.term", "laeder.term", "second S1.term", "event raft.nothing"] {
        assert_eq!(figure.read(wrong), Shown::UnknownName, "{wrong}");
    }
    assert_eq!(figure.read("candidate.term"), Shown::Nothing);
    figure.lab.act(Action::Crash(NodeId(1))).expect("it is running");
    assert_eq!(figure.text("event world.crashed"), "1");
}

#[test]
fn every_name_of_every_system_is_unique_and_works() {
    for playground in library::all_playgrounds().filter(|playground| playground.system != "own") {
        let mut figure = Figure::open(&playground.id);
        let names = FigureNames::of(figure.lab.run());
        let entry = entry(&playground.system).expect("it is linked");
        for setting in &names.settings {
            assert_eq!(names.settings.iter().filter(|other| other.name == setting.name).count(), 1, "{}", setting.name);
        }
        for alias in entry.aliases {
            let value = figure.value_of(alias.name).expect(alias.name) + 1;
            assert_eq!(figure.set(&[(alias.name, value as u64)]).value_of(alias.of), Some(value + alias.offset));
        }
        for (name, output) in entry.outputs {
            let Output::Measure(measure) = output else { continue };
            assert_ne!(figure.read(measure), Shown::UnknownName, "{name} of {}", playground.id);
        }
    }
}

#[test]
fn every_famous_failure_ends_although_half_of_all_messages_are_lost() {
    for playground in library::all_playgrounds() {
        for famous_failure in famous_failures(playground) {
            let mut figure = Figure::ended(&playground.system, &famous_failure.id);
            figure.set(&[("loss", 50 * PERCENT)]);
            assert_eq!((figure.phase(), figure.ending()), (Some(FamousFailurePhase::Ended), None), "{}", famous_failure.id);
        }
    }
}
