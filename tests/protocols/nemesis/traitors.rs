//! The swarm of PBFT and HotStuff with traitors of all three kinds: with a behavior, with two faces, and writing each message.

use crate::nemesis::seeds::failing;
use crate::nemesis::{chosen_systems, seed_count, swarm};
use netsplit_base::random::{Purpose, Sequence};
use netsplit_base::time::{MS, SECOND};
use netsplit_base::{NodeId, Note};
use netsplit_contract::byzantine::Choice;
use netsplit_contract::inspect::{FieldValue, Mutant, NodeView, SystemInfo};
use netsplit_contract::run::Run;
use netsplit_contract::verdict::Status;
use netsplit_sim::plan::{
    Action, Channel, ChannelPatch, ChannelRule, Cut, DiskSettings, Generator, Operation, Plan, PlannedAction, Selector, Setting,
};
use netsplit_sim::trace::{Event, NoTrace, Sink};
use netsplit_sim::traitor::{SILENT, TRUTH, TraitorAct};
use netsplit_toolkit::open;
use std::sync::atomic::{AtomicU64, Ordering};

/// The end of the generated requests and of all faults except the traitors' acts.
const CALM_US: u64 = 800 * MS;
/// The time within which a calm cluster must finish its next request.
const RECOVERY_US: u64 = 4 * SECOND;

fn systems() -> impl Iterator<Item = &'static SystemInfo> {
    chosen_systems().filter(|info| ["pbft", "hotstuff"].contains(&info.id))
}

fn planned(at_us: u64, action: Action) -> PlannedAction {
    PlannedAction { at_us, action }
}

/// A cluster of 4 to 7 replicas under load, whose timeouts are so short that leaders change often.
fn cluster(info: &SystemInfo, seed: u64, draws: &mut Sequence) -> Plan {
    let mut plan = Plan::new(info.id, *draws.pick(&[4, 4, 4, 4, 5, 6, 7]).expect("seven"), seed);
    plan.cluster.clients = draws.range(2, 3) as u16;
    let settings = [
        ("view_timeout_us", draws.range(40, 80) * MS),
        ("resend_us", draws.range(15, 60) * MS),
        ("client_retry_us", draws.range(15, 60) * MS),
        // No client gives up, so a stall cannot end that way.
        ("client_deadline_us", 10 * RECOVERY_US),
        ("checkpoint_period", draws.range(1, 8)),
        ("in_flight", draws.range(1, 4)),
        ("views_per_leader", draws.range(4, 10)),
    ];
    let known = settings.into_iter().filter(|(name, _)| info.settings.iter().any(|setting| setting.name == *name));
    plan.settings = known.map(|(name, value)| Setting { name: name.to_owned(), value: value as i64 }).collect();
    plan.network.default = Channel { delay_us_min: MS, delay_us_max: draws.range(1, 3) * MS, ..Channel::default() };
    plan.disk = DiskSettings { lose_unsynced_ppm: 500_000, torn_tail_ppm: 500_000, ..DiskSettings::default() };
    let mix = ["put", "get", "cas"].map(|verb| (verb.to_owned(), 1)).into();
    plan.workload.generator =
        Some(Generator { start_us: 0, end_us: CALM_US, every_us_min: MS, every_us_max: 80 * MS, keys: 2, mix });
    plan
}

fn some_nodes(plan: &Plan, draws: &mut Sequence) -> Vec<NodeId> {
    (0..plan.cluster.nodes() as u16).map(NodeId).filter(|_| draws.chance(500_000)).collect()
}

/// Lossy links, partitions and crashes of any node. All of them end at the calm.
fn faults(plan: &Plan, draws: &mut Sequence) -> Vec<PlannedAction> {
    let set = ChannelPatch {
        loss_ppm: Some(*draws.pick(&[0, 0, 50_000, 200_000, 400_000]).expect("five")),
        duplicate_ppm: Some(draws.range(0, 100_000) as u32),
        reorder_ppm: Some(draws.range(0, 200_000) as u32),
        reorder_us_max: Some(draws.range(5, 100) * MS),
        ..ChannelPatch::default()
    };
    let mut faults = vec![planned(0, Action::Channel(ChannelRule { select: Selector::default(), set }))];
    for _ in 0..draws.range(0, 12) {
        let (node, at_us) = (NodeId(draws.range(0, plan.cluster.nodes() as u64 - 1) as u16), draws.range(MS, CALM_US - MS));
        let (begin, end, longest_us) = match draws.range(0, 2) {
            0 => (Action::Crash(node), Action::Restart { node, empty: false }, *draws.pick(&[3 * MS, 100 * MS]).expect("two")),
            1 => (Action::Cut(Cut::Isolate(node)), Action::Heal(Vec::new()), 250 * MS),
            _ => {
                let mut side = some_nodes(plan, draws);
                side.retain(|other| *other != node);
                side.push(node);
                (Action::Cut(Cut::Islands(vec![side])), Action::Heal(Vec::new()), 250 * MS)
            }
        };
        faults.extend([planned(at_us, begin), planned(CALM_US.min(at_us + draws.range(1, longest_us)), end)]);
    }
    // The proposals, votes or timeouts of one replica are lost, so that some replicas get a phase further than others.
    for _ in 0..*draws.pick(&[0, 4, 20]).expect("three") {
        let from = vec![NodeId(draws.range(0, u64::from(plan.cluster.servers) - 1) as u16)];
        let select = Selector { from, kind: Some(draws.range(1, 4) as u8), ..Selector::default() };
        let lose = |ppm| {
            Action::Channel(ChannelRule {
                select: select.clone(),
                set: ChannelPatch { loss_ppm: Some(ppm), ..ChannelPatch::default() },
            })
        };
        let at_us = draws.range(0, CALM_US - MS);
        faults.extend([planned(at_us, lose(1_000_000)), planned(CALM_US.min(at_us + draws.range(1, 400 * MS)), lose(0))]);
    }
    faults.push(planned(CALM_US, Action::ResetChannels));
    faults
}

/// The acts of f + `extra` traitors, who are often the first leaders. Some change their behavior
/// until `end_us`. A system without lies of its own does not tolerate traitors, and gets none.
pub(crate) fn traitor_acts(plan: &Plan, extra: u16, end_us: u64, draws: &mut Sequence) -> Vec<PlannedAction> {
    let run = open(plan).expect("the plan opens");
    let Some(lies) = run.lies().filter(|lies| !lies.is_empty()) else { return Vec::new() };
    let lies: Vec<&str> = lies.iter().map(|lie| lie.id).chain([SILENT, TRUTH]).collect();
    let mut servers: Vec<NodeId> = (0..plan.cluster.servers).map(NodeId).collect();
    if draws.chance(500_000) {
        draws.shuffle(&mut servers);
    }
    let tolerated = run.tolerance(run.info().properties[0]).traitors_max;
    let (shared_audience, mut acts) = (some_nodes(plan, draws), Vec::new());
    for node in servers.into_iter().take(tolerated + usize::from(extra)) {
        let (favorite, changes) = (draws.range(0, 2), *draws.pick(&[0, 0, 3, 3, 100]).expect("five"));
        for nth in 0..=changes {
            let audience = if draws.chance(500_000) { shared_audience.clone() } else { some_nodes(plan, draws) };
            let audience = audience.into_iter().filter(|other| *other != node).collect();
            let act = match if draws.chance(800_000) { favorite } else { draws.range(0, 2) } {
                0 => {
                    let to = if draws.chance(500_000) { audience } else { Vec::new() };
                    TraitorAct::Behave { lie: (*draws.pick(&lies).expect("a lie")).to_owned(), to }
                }
                1 => TraitorAct::Split(audience),
                _ => TraitorAct::Write,
            };
            acts.push(planned(if nth == 0 { 0 } else { draws.range(0, end_us) }, Action::Traitor { node, act }));
        }
    }
    acts
}

fn plan(info: &SystemInfo, seed: u64, extra_traitors: u16) -> Plan {
    let draws = &mut Sequence::new(seed, Purpose::Search, 2);
    let mut plan = cluster(info, seed, draws);
    plan.faults = [traitor_acts(&plan, extra_traitors, CALM_US, draws), faults(&plan, draws)].concat();
    plan.faults.sort_by_key(|planned| planned.at_us);
    plan
}

fn honest_nodes(run: &dyn Run) -> Vec<NodeView> {
    let traitors = run.traitors();
    run.nodes().into_iter().filter(|node| traitors.iter().all(|traitor| traitor.node != node.id)).collect()
}

/// Notices a step in which a replica gets a certificate or commits.
#[derive(Default)]
struct Milestones(bool);

impl Sink for Milestones {
    fn event(&mut self, _: &Event) {}

    fn note(&mut self, note: &Note) {
        self.0 |= ["pbft.is-prepared", "pbft.executes", "hotstuff.certifies", "hotstuff.executes"].contains(&note.kind.key);
    }
}

/// A run whose traitors answer each of their turns with random choices. Until the calm, the network helps them: it may cut off a
/// replica that has just got ahead of the others.
struct Game {
    run: Box<dyn Run>,
    draws: Sequence,
    truth_ppm: u32,
    ambush_ppm: u32,
    /// The end of the current ambush.
    heal_us: Option<u64>,
    turns: u64,
    actions: u32,
}

impl Game {
    /// The plan's run up to the calm.
    fn of(plan: &Plan) -> Game {
        let mut draws = Sequence::new(plan.seed, Purpose::Search, 3);
        let truth_ppm = draws.range(0, 900_000) as u32;
        let ambush_ppm = *draws.pick(&[0, 100_000, 400_000]).expect("three");
        let run = open(plan).unwrap_or_else(|wrong| panic!("{wrong}"));
        let mut game = Game { run, draws, truth_ppm, ambush_ppm, heal_us: None, turns: 0, actions: 0 };
        game.play(CALM_US, |_| false);
        game.ambush_ppm = 0;
        game.act(&Action::Heal(Vec::new()));
        game
    }

    fn play(&mut self, until_us: u64, is_done: impl Fn(&dyn Run) -> bool) {
        while self.run.next_due_us().is_some_and(|due_us| due_us <= until_us) && !is_done(&*self.run) {
            let mut milestones = Milestones::default();
            let event = self.run.step(&mut milestones).expect("an event was due");
            self.ambush(&event, milestones.0);
            while self.run.has_turn() {
                self.take_turn();
            }
        }
    }

    fn ambush(&mut self, event: &Event, is_milestone: bool) {
        if self.heal_us.take_if(|heal_us| *heal_us <= event.at_us).is_some() {
            self.act(&Action::Heal(Vec::new()));
        }
        if let Some(node) = event.node().filter(|_| is_milestone && self.heal_us.is_none() && self.draws.chance(self.ambush_ppm))
        {
            self.act(&Action::Cut(Cut::Isolate(node)));
            self.heal_us = Some(event.at_us + self.draws.range(50 * MS, 300 * MS));
        }
    }

    fn take_turn(&mut self) {
        self.turns += 1;
        let (node, turn) = self.run.traitors().into_iter().find_map(|it| Some((it.node, it.turn?))).expect("a turn");
        let mut choose = |(to, choices): &(NodeId, Vec<Choice>)| {
            let lie = if self.draws.chance(self.truth_ppm) { TRUTH } else { self.draws.pick(choices).expect("a choice").lie };
            (*to, lie.to_owned())
        };
        let act = TraitorAct::Tell(turn.receivers.iter().map(&mut choose).collect());
        self.act(&Action::Traitor { node, act });
    }

    fn act(&mut self, action: &Action) {
        self.actions += 1;
        self.run.act(self.actions, action, &mut NoTrace).unwrap_or_else(|refusal| panic!("{action:?}: {refusal}"));
    }

    /// Whether no request waits at a client or at an honest replica.
    fn is_idle(run: &dyn Run) -> bool {
        let waits =
            |node: &NodeView| node.fields.iter().any(|it| it.key == "pbft.field.pending" && it.value != FieldValue::Int(0));
        run.operations_with("pending") == 0 && !honest_nodes(run).iter().any(waits)
    }

    /// Whether all waiting requests complete without a new one, while the traitors go on. A client may have a queue of them.
    fn completes(&mut self) -> bool {
        loop {
            let served = self.run.operations_with("ok");
            self.play(self.run.now_us() + RECOVERY_US, |run| run.operations_with("ok") > served || Game::is_idle(run));
            if self.run.operations_with("ok") == served {
                return Game::is_idle(&*self.run);
            }
        }
    }

    /// Whether all waiting requests complete if the traitors fall silent now.
    fn completes_without_traitors(&mut self) -> bool {
        for node in self.run.traitors().into_iter().map(|traitor| traitor.node) {
            self.act(&Action::Traitor { node, act: TraitorAct::Behave { lie: SILENT.to_owned(), to: Vec::new() } });
        }
        self.completes()
    }

    /// Whether the honest nodes stop all their timers, and so send nothing more.
    fn comes_to_rest(&mut self) -> bool {
        self.play(self.run.now_us() + SECOND, |_| false);
        honest_nodes(&*self.run).iter().all(|node| node.timers.is_empty())
    }

    /// Whether a request that is made now succeeds, while the traitors go on.
    fn decides_again(&mut self) -> bool {
        let client = self.run.cluster().client(0);
        let operation = Operation { verb: "get".to_owned(), key: "x".to_owned(), args: Vec::new(), target: None };
        self.act(&Action::Request { client, operation });
        let n = self.run.operations(1)[0].n;
        let is_served = |run: &dyn Run| run.latest_operations(client).iter().any(|it| it.n == n && it.outcome == "ok");
        self.play(self.run.now_us() + RECOVERY_US, is_served);
        is_served(&*self.run)
    }

    fn violated(&self) -> Vec<&'static str> {
        self.run.verdicts().iter().filter(|verdict| verdict.status == Status::Violated).map(|verdict| verdict.property).collect()
    }
}

#[test]
fn up_to_f_traitors_violate_nothing_and_every_waiting_request_completes() {
    let seeds = seed_count();
    for info in systems() {
        let [events, served, turns, proofs] = [0; 4].map(AtomicU64::new);
        swarm(0..seeds, |seed| {
            let mut game = Game::of(&plan(info, seed, 0));
            served.fetch_add(game.run.operations_with("ok") as u64, Ordering::Relaxed);
            // Silence is the hardest case for a quorum, and lies for everything else.
            let is_silent = seed % 2 == 1;
            let completes = if is_silent { game.completes_without_traitors() } else { game.completes() };
            assert!(completes, "{}, seed {seed}: a request still waits after the calm", info.id);
            assert!(!is_silent || game.comes_to_rest(), "{}, seed {seed}: an idle cluster keeps sending", info.id);
            assert!(game.decides_again(), "{}, seed {seed}: no decision after the calm", info.id);
            assert_eq!(game.violated(), [""; 0], "{}, seed {seed}", info.id);
            events.fetch_add(game.run.executed(), Ordering::Relaxed);
            turns.fetch_add(game.turns, Ordering::Relaxed);
            proofs.fetch_add(game.run.traitors().iter().any(|it| it.conviction.is_some()).into(), Ordering::Relaxed);
        });
        let [events, served, turns, proofs] = [events, served, turns, proofs].map(AtomicU64::into_inner);
        println!("{}: {events} events, {served} requests served under faults, {turns} turns, {proofs} proofs", info.id);
        assert!(served > seeds && turns > seeds && proofs > 0, "{}: the traitors have something to do", info.id);
    }
}

/// In version 1, PBFT can stall and an idle HotStuff cluster can keep sending.
#[test]
fn the_same_runs_find_the_faults_of_version_1() {
    for info in systems() {
        let fails = |seed| {
            let mut plan = plan(info, seed, 0);
            plan.settings.push(Setting { name: "behaviour".to_owned(), value: 1 });
            let mut game = Game::of(&plan);
            let completes = game.completes_without_traitors();
            if info.id == "pbft" { !completes } else { completes && !game.comes_to_rest() }
        };
        assert!(failing(&format!("{} version-1", info.id), 5_000, fails).is_some(), "{}", info.id);
    }
}

#[test]
fn one_more_traitor_splits_the_honest_replicas_and_fools_a_client() {
    for info in systems() {
        for property in ["same-order", "true-replies"] {
            let violates = |seed| Game::of(&plan(info, seed, 1)).violated().contains(&property);
            let seed = failing(&format!("{} {property}", info.id), 5_000, violates);
            assert!(seed.is_some(), "{}: {property}", info.id);
        }
    }
}

/// The same runs find the broken rules, so their silence above means something. Only `any_three_blocks` needs a longer series of
/// leaders than these runs have; its scenario shows it.
#[test]
fn up_to_f_traitors_reveal_broken_rules() {
    for info in systems() {
        let is_found = |mutant: &&Mutant| {
            let broken = |seed: u64| Plan { mutants: vec![mutant.id.to_owned()], ..plan(info, seed, 0) };
            let fails = |mut game: Game| match mutant.falls {
                "bft-progress" => !game.completes(),
                property => game.violated().contains(&property),
            };
            failing(&format!("{} {}", info.id, mutant.id), 20_000, |seed| fails(Game::of(&broken(seed)))).is_some()
        };
        let within_reach = info.mutants.iter().filter(|mutant| mutant.id != "any_three_blocks");
        let missed: Vec<&str> = within_reach.filter(|mutant| !is_found(mutant)).map(|mutant| mutant.id).collect();
        assert_eq!(missed, [""; 0], "{}", info.id);
    }
}
