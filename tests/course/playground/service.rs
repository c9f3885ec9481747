//! The card that says whether the service works, compared with what the clients of the run really get.

use super::key_moments::{opened, press};
use crate::support::cases::case_count;
use crate::support::lab::{lab_of, seek};
use crate::support::scenes::texts;
use netsplit_base::random::{Purpose, Sequence};
use netsplit_base::{NodeId, RunSide};
use netsplit_contract::inspect::{Fill, NodeStatus};
use netsplit_drawing::layout::ViewOptions;
use netsplit_lab::inspect::availability::Availability;
use netsplit_lab::playback::{PauseOn, Playback};
use netsplit_lab::playground::OpenPlayground;
use netsplit_lab::rows::ServiceState::{Down, Idle, Partial, Up};
use netsplit_lab::rows::{ServiceRow, ServiceState};
use netsplit_scenario::library;
use netsplit_sim::plan::{Action, ChannelPatch, ChannelRule, ClockAct, Cut, Plan, Selector, Setting};

const SECOND: u64 = 1_000_000;

pub(super) fn plan(id: &str) -> Plan {
    library::compiled(id).expect(id).expect("it compiles").plan
}

pub(super) fn with(mut plan: Plan, name: &str, value: i64) -> Plan {
    plan.settings.retain(|setting| setting.name != name);
    plan.settings.push(Setting { name: name.to_owned(), value });
    plan
}

pub(super) fn wait(lab: &mut Playback, for_us: u64) {
    seek(lab, lab.cursor().at_us + for_us);
}

fn card(lab: &Playback) -> ServiceRow {
    Availability::of(lab.run()).service(RunSide::First).expect("the system is built in")
}

pub(super) fn says(lab: &Playback) -> String {
    let card = card(lab);
    format!("{}. {}", card.headline, card.reason)
}

fn crash(lab: &mut Playback, nodes: std::ops::Range<u16>) {
    lab.act_all(nodes.map(|node| Action::Crash(NodeId(node))).collect()).expect("they run");
}

/// Plays until exactly one node leads or holds the lock. HotStuff has two leaders during a handover.
pub(super) fn await_solid(lab: &mut Playback) -> NodeId {
    for _ in 0..100 {
        wait(lab, SECOND / 2);
        let mut solid = lab.run().session().run().nodes();
        solid.retain(|node| node.role.fill == Fill::Solid);
        if let [node] = &solid[..] {
            return node.id;
        }
    }
    panic!("nobody leads or holds the lock");
}

/// A time in which every client of a healthy playground gets several answers.
fn period_us(system: &str) -> u64 {
    match system {
        "lock" => 40 * SECOND,
        "raft" | "paxos" | "pbft" | "hotstuff" | "clock" => 2 * SECOND,
        _ => 6 * SECOND,
    }
}

pub(super) fn random_action(lab: &Playback, draws: &mut Sequence) -> Action {
    let run = lab.run().session().run();
    let nodes: Vec<NodeId> = (0..run.cluster().nodes() as u16).map(NodeId).collect();
    let node = *draws.pick(&nodes).expect("there are nodes");
    match (run.status(node), draws.range(0, 3)) {
        (Some(NodeStatus::Crashed), _) => Action::Restart { node, empty: false },
        (Some(NodeStatus::Paused), _) => Action::Resume(node),
        (_, 0) => Action::Crash(node),
        (_, 1) => Action::Pause(node),
        _ if !run.cuts().is_empty() => Action::Heal(Vec::new()),
        _ => Action::Cut(Cut::Islands(vec![nodes.into_iter().filter(|other| *other == node || draws.chance(300_000)).collect()])),
    }
}

/// Plays one period, and returns the card at some of its times.
fn sample(lab: &mut Playback, period_us: u64) -> Vec<(u64, ServiceRow)> {
    let mut samples = Vec::new();
    for _ in 0..20 {
        wait(lab, period_us / 20);
        samples.push((lab.cursor().at_us, card(lab)));
    }
    // The next action must not share the time of a sample.
    wait(lab, 1);
    samples
}

/// The state that the history alone gives for the time since `from_us`; `None` if no client runs.
fn state_by_history(lab: &Playback, from_us: u64) -> Option<ServiceState> {
    let run = lab.run().session().run();
    let mut successes = run.operations(200);
    successes.retain(|operation| operation.invoked_us >= from_us && operation.outcome == "ok");
    let mut clients = run.nodes();
    clients.retain(|node| node.client && node.status == NodeStatus::Running);
    match clients.iter().filter(|client| successes.iter().any(|operation| operation.client == client.id)).count() {
        _ if clients.is_empty() => None,
        0 => Some(Down),
        served if served == clients.len() => Some(Up),
        _ => Some(Partial),
    }
}

fn assert_same_on_return(lab: &mut Playback, samples: &[(u64, ServiceRow)], case: &str) {
    for (at_us, card) in samples {
        let on_bar = Availability::of(lab.run()).outages(RunSide::First, *at_us, *at_us).first().map(|outage| outage.state);
        let expected = matches!(card.state, Partial | Down).then_some(card.state);
        assert_eq!(on_bar, expected, "{case} at {at_us}: {card:?}");
        assert!(card.reason.ends_with('.') && !format!("{}{}", card.headline, card.reason).contains('{'), "{case}: {card:?}");
    }
    for (at_us, first_time) in samples.iter().rev().step_by(45) {
        seek(lab, *at_us);
        assert_eq!(card(lab), *first_time, "{case} at {at_us}");
    }
}

#[test]
fn under_random_faults_the_card_agrees_with_the_history_and_the_time_bar() {
    let mut compared = Vec::new();
    for (n, scenario) in (0..).zip(library::playgrounds()) {
        for seed in 0..case_count(2, 20) {
            let plan = Plan { seed, ..plan(&scenario.id) };
            let system = plan.system.clone();
            let case = format!("{system}, seed {seed}");
            let mut draws = Sequence::new(seed, Purpose::Nemesis, n);
            let mut lab = lab_of(plan);
            lab.set_pause_on(PauseOn { violation: false, ..lab.pause_on() });
            let mut samples = sample(&mut lab, period_us(&system));
            assert_eq!(Availability::of(lab.run()).outages(RunSide::First, 0, u64::MAX), [], "{case} is healthy");
            assert_eq!(card(&lab).state, Up, "{case}");
            for _ in 0..5 {
                let from_us = lab.cursor().at_us;
                if lab.act(random_action(&lab, &mut draws)).is_ok() && draws.chance(200_000) {
                    wait(&mut lab, SECOND);
                    lab.undo().expect("there is an action");
                    lab.work(&mut |_| false);
                }
                samples.extend(sample(&mut lab, period_us(&system)));
                let state = card(&lab).state;
                let outages = Availability::of(lab.run()).outages(RunSide::First, from_us, u64::MAX);
                let is_steady = outages.iter().all(|outage| outage.from_us <= from_us && outage.to_us.is_none());
                // The history has neither the router's rates nor the events behind an order.
                let is_in_history = system != "router" && (system != "bus" || state != Partial);
                if let Some(expected) = state_by_history(&lab, from_us).filter(|_| is_steady && is_in_history) {
                    assert_eq!(state, expected, "{case} from {from_us}: {}", says(&lab));
                    compared.push(state);
                }
            }
            assert_same_on_return(&mut lab, &samples, &case);
        }
    }
    for state in [Up, Partial, Down] {
        assert!(compared.contains(&state), "{state:?} in {compared:?}");
    }
}

#[test]
fn a_dead_cluster_is_down_without_any_traffic() {
    for scenario in library::playgrounds() {
        let mut plan = plan(&scenario.id);
        plan.workload.generator = None;
        let servers = plan.cluster.servers;
        let mut lab = lab_of(plan);
        wait(&mut lab, 2 * SECOND);
        assert!(matches!(card(&lab).state, Up | Idle), "{}", says(&lab));
        crash(&mut lab, 0..servers);
        assert_eq!(card(&lab).state, Down, "{}: {}", scenario.id, says(&lab));
        assert_eq!(card(&lab).harm, scenario.system != "clock", "only clocks have no users");
    }
}

#[test]
fn each_run_of_a_pair_has_its_own_card() {
    let mut lab = lab_of(plan("store/play"));
    wait(&mut lab, 3 * SECOND);
    crash(&mut lab, 0..2);
    wait(&mut lab, 6 * SECOND);
    assert_eq!(says(&lab), "CP: No client is served. Only 1 of 3 replicas is running. A quorum needs 2.");
    assert_eq!(Availability::of(lab.run()).service(RunSide::Second).expect("it exists").headline, "AP: Clients get answers");
    assert_eq!(
        Availability::of(lab.run()).outages(RunSide::First, 0, u64::MAX)[0].labels,
        ["CP: no service for 6 s so far", "6 s"]
    );
}

#[test]
fn raft_blames_a_network_that_is_slower_than_its_elections() {
    let mut plan = plan("raft/play");
    plan.network.default.delay_us_min = SECOND;
    plan.network.default.delay_us_max = SECOND;
    let mut lab = lab_of(plan);
    wait(&mut lab, 3 * SECOND);
    assert_eq!(
        says(&lab),
        "No client can write. No election succeeds. A quorum's votes take longer than the election timeout of 300 ms."
    );
}

/// Crashes the leader and so many followers that a quorum needs every server that is left, and slows one of those.
fn card_with_a_slow_voter(plan: Plan, slow_down: fn(NodeId) -> Action) -> String {
    let servers = plan.cluster.servers;
    let mut lab = lab_of(plan);
    wait(&mut lab, SECOND);
    let leader = await_solid(&mut lab);
    let after_leader = |n: u16| NodeId((leader.0 + n) % servers);
    lab.act(slow_down(after_leader(servers / 2))).expect("the server exists");
    lab.act_all((0..servers / 2).map(|n| Action::Crash(after_leader(n))).collect()).expect("they run");
    wait(&mut lab, 5 * SECOND);
    says(&lab)
}

#[test]
fn one_slow_voter_that_every_quorum_needs_is_blamed() {
    let by_link = |node| {
        let set = ChannelPatch { delay_us: Some((2 * SECOND, 2 * SECOND)), ..ChannelPatch::default() };
        Action::Channel(ChannelRule { select: Selector { from: vec![node], ..Selector::default() }, set })
    };
    let by_work = |node| Action::Slow { node, service_us: 2 * SECOND, queue: 100 };
    for plan in [plan("raft/play"), with(plan("raft/play"), "pre_vote", 1), plan("paxos/play")] {
        for slow_down in [by_link, by_work] {
            let card = card_with_a_slow_voter(plan.clone(), slow_down);
            assert!(card.contains("A quorum's votes take longer than the election timeout"), "{}: {card}", plan.system);
        }
    }
}

#[test]
fn a_slow_voter_that_no_quorum_needs_is_not_blamed() {
    let mut lab = lab_of(plan("raft/play"));
    let leader = await_solid(&mut lab);
    let slow = Action::Slow { node: NodeId((leader.0 + 1) % 5), service_us: 2 * SECOND, queue: 100 };
    lab.act_all(vec![slow, Action::Crash(leader)]).expect("they run");
    assert!(says(&lab).ends_with("has crashed. The others must elect a new one."), "{}", says(&lab));
}

#[test]
fn slow_voters_are_blamed_by_every_other_kind_of_quorum() {
    let single_decree = OpenPlayground::of(lab_of(plan("paxos/play")).run()).plan_with("mode", 0).expect("the option exists");
    for (plan, slow, cause) in [
        (plan("lock/play"), 0..3, "Too few nodes can answer"),
        (with(plan("lock/play"), "raft", 1), 0..3, "A quorum's votes take longer"),
        (single_decree, 0..3, "Too few acceptors can answer"),
        (with(plan("region/play"), "mode", 1), 3..5, "A quorum's votes take longer"),
    ] {
        let mut lab = lab_of(plan);
        let slow_down = |n| Action::Slow { node: NodeId(n), service_us: 4 * SECOND, queue: 100 };
        lab.act_all(slow.map(slow_down).collect()).expect("they exist");
        let cards = sample(&mut lab, 20 * SECOND);
        assert!(cards.iter().any(|(_, card)| card.reason.contains(cause)), "{cause}: {cards:?}");
    }
}

#[test]
fn a_timeout_during_a_pause_leaves_no_outage_on_the_time_bar() {
    let mut lab = opened("lock", None);
    seek(&mut lab, 4_400_000);
    press(&mut lab, "fault");
    seek(&mut lab, 17_700_000);
    press(&mut lab, "repair");
    wait(&mut lab, 10 * SECOND);
    assert_eq!(Availability::of(lab.run()).outages(RunSide::First, 17_700_000, u64::MAX), []);
}

#[test]
fn a_holder_during_an_outage_is_not_said_to_have_held_the_lock_before() {
    let mut lab = lab_of(plan("lock/play"));
    lab.act(Action::Cut(Cut::Isolate(NodeId(6)))).expect("client 1 is connected");
    let cards = sample(&mut lab, 20 * SECOND);
    assert!(cards.iter().any(|(_, card)| card.harm && card.reason.ends_with("Client 2 holds the lock.")), "{cards:?}");
}

#[test]
fn only_the_store_that_needs_a_majority_counts_the_servers_of_a_side() {
    let mut lab = lab_of(plan("store/play"));
    lab.act(Action::Cut(Cut::Islands(vec![vec![NodeId(0), NodeId(3)]]))).expect("they are connected");
    for (side, counts) in [(RunSide::First, true), (RunSide::Second, false)] {
        lab.run_mut().set_focus(side);
        let scene = lab.stage().bare_scene("cluster", &ViewOptions::sized(1026.0, 434.0)).expect("the view exists");
        assert_eq!(texts(&scene).contains(&"1 of 3 servers"), counts, "{side:?}");
    }
}

#[test]
fn changing_a_partition_does_not_interrupt_an_outage() {
    let mut lab = lab_of(plan("raft/play"));
    let leader = await_solid(&mut lab);
    let cut_us = lab.cursor().at_us;
    lab.act(Action::Cut(Cut::Isolate(leader))).expect("the leader is connected");
    wait(&mut lab, SECOND / 50);
    let side = vec![leader, NodeId((leader.0 + 1) % 5)];
    lab.act_all(vec![Action::Heal(Vec::new()), Action::Cut(Cut::Islands(vec![side]))]).expect("there is a partition");
    wait(&mut lab, SECOND / 50);
    let periods: Vec<_> = Availability::of(lab.run())
        .outages(RunSide::First, 0, u64::MAX)
        .iter()
        .map(|outage| (outage.from_us, outage.to_us))
        .collect();
    assert_eq!(periods, [(cut_us, None)]);
}

#[test]
fn multi_paxos_is_down_from_its_leaders_crash_until_another_server_leads() {
    let mut lab = lab_of(plan("paxos/play"));
    let leader = await_solid(&mut lab);
    lab.act(Action::Crash(leader)).expect("the leader runs");
    assert_eq!(card(&lab).state, Down);
    wait(&mut lab, 3 * SECOND);
    assert_eq!(card(&lab).state, Up);
}

#[test]
fn a_leaders_crash_is_one_outage_that_begins_at_once() {
    for id in ["raft/play", "paxos/play", "pbft/play", "hotstuff/play"] {
        for seed in 0..case_count(6, 40) {
            let mut lab = lab_of(Plan { seed, ..plan(id) });
            wait(&mut lab, SECOND);
            let leader = await_solid(&mut lab);
            lab.act(Action::Crash(leader)).expect("the leader runs");
            assert_eq!(card(&lab).state, Down, "{id}, seed {seed}: {}", says(&lab));
            let states: Vec<_> = (0..10).flat_map(|_| sample(&mut lab, SECOND / 5)).map(|(_, card)| card.state).collect();
            let recovery = states.iter().position(|state| *state == Up).expect("the service recovers");
            let mut outage = states[..recovery].to_vec();
            outage.dedup();
            assert!(matches!(outage[..], [Down] | [Down, Partial]), "{id}, seed {seed}: {outage:?}");
        }
    }
}

fn speed_up_clock(lab: &mut Playback, node: NodeId) {
    lab.act(Action::Clock { node, act: ClockAct::Rate(4_000_000) }).expect("the node exists");
}

#[test]
fn raft_names_a_fast_clock_and_the_remedy_works() {
    let [without, with_pre_vote] = [0, 1].map(|pre_vote| {
        let mut lab = lab_of(with(plan("raft/play"), "pre_vote", pre_vote));
        assert_ne!(await_solid(&mut lab), NodeId(2));
        speed_up_clock(&mut lab, NodeId(2));
        wait(&mut lab, 3 * SECOND);
        says(&lab)
    });
    assert_eq!(without, "No client can write. S3 has a fast clock and keeps starting elections. Pre-vote prevents that.");
    assert!(with_pre_vote.starts_with("Clients can write."), "{with_pre_vote}");
}

#[test]
fn paxos_and_locks_name_fast_clocks() {
    for (system, cause) in [("paxos", "and keep starting elections."), ("lock", "have fast clocks.")] {
        let mut lab = lab_of(plan(&format!("{system}/play")));
        wait(&mut lab, SECOND);
        for node in 0..3 {
            speed_up_clock(&mut lab, NodeId(node));
        }
        let cards = sample(&mut lab, period_us(system));
        assert!(cards.iter().any(|(_, card)| card.reason.ends_with(cause)), "{cards:?}");
    }
}

#[test]
fn every_card_names_message_loss_while_it_lasts() {
    let loss = |ppm| {
        let set = ChannelPatch { loss_ppm: Some(ppm), ..ChannelPatch::default() };
        Action::Channel(ChannelRule { select: Selector::default(), set })
    };
    for scenario in library::playgrounds() {
        let mut lab = lab_of(plan(&scenario.id));
        wait(&mut lab, 2 * SECOND);
        lab.act(loss(300_000)).expect("it is a valid rate");
        wait(&mut lab, SECOND);
        assert!(says(&lab).ends_with("30 % of messages are lost."), "{}: {}", scenario.id, says(&lab));
        lab.act(loss(0)).expect("it is a valid rate");
        assert!(!says(&lab).contains("messages are lost"), "{}: {}", scenario.id, says(&lab));
    }
}

#[test]
fn heavy_loss_has_one_headline() {
    let mut plan = plan("raft/play");
    plan.network.default.loss_ppm = 300_000;
    let mut lab = lab_of(plan);
    wait(&mut lab, 2 * SECOND);
    let cards = Vec::from_iter((0..10).flat_map(|_| sample(&mut lab, SECOND)).map(|(_, card)| card));
    assert!(cards.iter().any(|card| card.state == Up) && cards.iter().any(|card| card.harm));
    assert!(cards.iter().all(|card| card.headline == "Writes may stall"), "{cards:?}");
}

#[test]
fn requests_succeed_without_a_healthy_region_because_dns_fails_open() {
    let mut lab = lab_of(plan("router/play"));
    wait(&mut lab, 10 * SECOND);
    let traffic = netsplit_router::traffic::traffic_of(lab.run().session().run()).expect("it is a router");
    let regions: Vec<NodeId> = traffic.regions.iter().map(|region| region.node).collect();
    lab.act_all(regions.iter().copied().map(Action::Crash).collect()).expect("they run");
    wait(&mut lab, 130 * SECOND);
    lab.act_all(regions.iter().map(|&node| Action::Restart { node, empty: false }).collect()).expect("they are down");
    wait(&mut lab, 20 * SECOND);
    assert_eq!(says(&lab), "All requests succeed. DNS finds no region healthy, so it answers as if all were.");
}
