//! Tests of the sentences of findings.

use super::*;
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::inspect::Status;
use netsplit_scenario as scenario;
use netsplit_share::Link;
use netsplit_sim::plan::{Action, Cluster, Generator, Intervention, MessageAct, Moment, Plan, PlannedAction, Setting};
use netsplit_sim::trace::NoTrace;
use netsplit_timeline::player::Player;
use netsplit_toolkit as toolkit;

fn finding_at(plan: Plan, player: &Player, steps: Vec<std::ops::Range<u64>>) -> Finding {
    let violated = player.run().verdicts().into_iter().find(|verdict| verdict.status == Status::Violated);
    let mut finding = Finding::at(plan, 0, player);
    finding.property = violated.map(|verdict| verdict.property.to_owned());
    finding.steps = steps;
    finding
}

/// The finding that ends with the first event after which `is_over` is true.
fn played(plan: Plan, is_over: impl Fn(&Player) -> bool) -> Finding {
    let mut player = Player::new(toolkit::open(&plan).unwrap());
    while !is_over(&player) {
        player.step(&plan.interventions, &mut NoTrace);
    }
    finding_at(plan, &player, Vec::new())
}

fn texts(row: &FindingRow) -> Vec<&str> {
    row.steps.iter().map(|step| step.text.as_str()).collect()
}

/// A run whose steps are chosen one by one, as in a systematic search.
struct Chosen {
    plan: Plan,
    player: Player,
    steps: Vec<std::ops::Range<u64>>,
}

impl Chosen {
    fn new(plan: Plan) -> Chosen {
        let mut chosen = Chosen { player: Player::new(toolkit::open(&plan).unwrap()), plan, steps: Vec::new() };
        chosen.step(Action::StopDrawing);
        chosen.steps.clear();
        chosen
    }

    /// Carries out an action, and the starts and writes that follow.
    fn step(&mut self, action: Action) {
        use netsplit_sim::trace::EventKind::{Persisted, Started};
        let (start, mut next) = (self.player.position(), Some(action));
        while let Some(action) = next {
            let done = Intervention::new(self.player.moment(), self.plan.interventions.len() as u32, action);
            self.player.act(&done, &mut NoTrace).unwrap();
            self.plan.interventions.push(done);
            let follows = self.player.run().enabled().into_iter().find(|item| matches!(item.kind, Persisted | Started));
            next = follows.map(|item| Action::Choose(item.item));
        }
        self.steps.push(start..self.player.position());
    }

    fn time_out(&mut self, node: u16) {
        let timer = self.player.run().node(NodeId(node)).unwrap().timers[0].item;
        self.step(Action::Choose(timer));
    }

    fn message(&self, from: u16, to: u16) -> netsplit_base::EventId {
        self.player.run().messages().iter().find(|message| (message.from.0, message.to.0) == (from, to)).unwrap().id
    }

    fn deliver(&mut self, from: u16, to: u16) {
        self.step(Action::Choose(self.message(from, to)));
    }
}

fn raft(mutant: &str) -> Plan {
    let settings = vec![Setting { name: "pre_vote".to_owned(), value: 0 }];
    Plan { mutants: vec![mutant.to_owned()], settings, ..Plan::new("raft", 3, 1) }
}

fn two_leaders() -> Finding {
    let mut run = Chosen::new(raft("no_persist_vote"));
    run.time_out(0);
    run.time_out(2);
    run.deliver(0, 1);
    run.deliver(1, 0);
    run.step(Action::Message { message: run.message(0, 2), act: MessageAct::Drop });
    run.step(Action::Crash(NodeId(1)));
    run.step(Action::Restart { node: NodeId(1), empty: false });
    run.deliver(2, 1);
    run.deliver(1, 2);
    finding_at(run.plan, &run.player, run.steps)
}

#[test]
fn a_finding_replays_from_a_link_and_from_a_scenario_file() {
    let finding = two_leaders();
    let fingerprint = |plan: &Plan| {
        let mut player = Player::new(toolkit::open(plan).unwrap());
        (0..finding.position).for_each(|_| _ = player.step(&plan.interventions, &mut NoTrace));
        assert_eq!(player.moment(), finding.moment);
        player.fingerprint()
    };
    let link = Link {
        moves: Vec::new(),
        scenario: None,
        plan: finding.plan.clone(),
        branch: None,
        cursor: finding.moment,
        behaviour: toolkit::info("raft").unwrap().behaviour,
        fingerprint: fingerprint(&finding.plan),
        marks: Default::default(),
    };
    assert_eq!(fingerprint(&Link::unpack(&link.pack().unwrap()).unwrap().plan), link.fingerprint);
    let text = scenario::write::run(&finding.plan, None, finding.moment.at_us).unwrap();
    assert_eq!(fingerprint(&scenario::file::read("finding.toml", &text).unwrap().1.plan), link.fingerprint);
}

#[test]
fn a_systematic_finding_has_one_sentence_for_each_step() {
    let finding = two_leaders();
    let row = finding_rows(&finding, Lang::En);
    assert_eq!(row.title, "Election Safety is violated");
    assert_eq!(row.setup[..2], ["3 servers", "Broken rule: Vote not saved to disk"]);
    let told = [
        "S2 votes for S1 in term 1 but does not save the vote.",
        "S1 becomes leader of term 1 with 2 of 3 votes (S1 and S2).",
        "The network loses the vote request from S1 to S3.",
        "S2 crashes.",
        "S2 restarts in term 1 and remembers no vote.",
        "S2 votes for S3 in term 1 but does not save the vote.",
        "S3 becomes leader of term 1 with 2 of 3 votes (S2 and S3).",
    ];
    assert_eq!(texts(&row)[2..], told);
    assert!(row.steps.iter().map(|step| step.event).eq(finding.steps.iter().map(|step| step.end)));
    let german = finding_rows(&finding, Lang::De);
    assert!(texts(&german).iter().zip(texts(&row)).all(|(german, english)| *german != english), "{german:?}");
}

#[test]
fn a_guided_finding_tells_its_faults_in_the_third_person_and_ends_with_the_violation() {
    let done = |(n, action): (u32, _)| Intervention::new(Moment { at_us: u64::from(n + 1) * SECOND, executed: 0 }, n, action);
    let actions = [Action::Crash(NodeId(1)), Action::Crash(NodeId(1)), Action::Restart { node: NodeId(1), empty: false }];
    let plan = Plan { interventions: (0..).zip(actions).map(done).collect(), ..raft("no_persist_vote") };
    let finding = played(plan, |player| player.run().violation_count() > 0);
    let row = finding_rows(&finding, Lang::En);
    assert_eq!(texts(&row).iter().filter(|text| text.starts_with("S2") && text.ends_with("crashes.")).count(), 1, "{row:?}");
    assert!(texts(&row).iter().all(|text| !text.contains("You")), "{row:?}");
    assert!(row.verdict.contains("S2 forgets"), "{row:?}");
    assert_eq!(row.setup.last().unwrap(), "Not fully shrunk");
    let mut minimal = finding.clone();
    minimal.is_minimal = true;
    assert!(!finding_rows(&minimal, Lang::En).setup.contains(&"Not fully shrunk".to_owned()));
    let last = row.steps.last().unwrap();
    assert_eq!((last.event, last.at_us, last.node), (finding.position, finding.moment.at_us, Some(NodeId(1))));
}

#[test]
fn a_chosen_timeout_is_described_once_even_if_it_is_no_cause_of_the_result() {
    let action = Action::Choose(netsplit_sim::kernel::timer_item(NodeId(2), 0));
    let planned = Plan { faults: vec![PlannedAction { at_us: MS, action: action.clone() }], ..raft("no_self_vote") };
    let done = Intervention::new(Moment { at_us: MS, executed: 0 }, 0, action);
    for plan in [Plan { interventions: vec![done], ..raft("no_self_vote") }, planned] {
        let row = finding_rows(&played(plan, |player| player.position() == 500), Lang::En);
        let at_once: Vec<_> = row.steps.iter().filter(|step| step.at_us == MS).map(|step| step.text.as_str()).collect();
        assert_eq!(at_once, ["S3 has heard no heartbeat for 1 ms and starts an election for term 1."]);
    }
}

#[test]
fn few_or_regular_links_are_named() {
    let told = |links: &[(u16, u16)]| {
        let action = Action::Hold(links.iter().map(|(from, to)| (NodeId(*from), NodeId(*to))).collect());
        let plan = Plan { faults: vec![PlannedAction { at_us: MS, action }], ..Plan::new("raft", 5, 1) };
        finding_rows(&played(plan, |player| player.moment().at_us == MS), Lang::En).steps.pop().unwrap().text
    };
    assert_eq!(told(&[(0, 1), (0, 2)]), "Messages are held: S1 to S2 and S3.");
    assert_eq!(told(&[(0, 1), (1, 0), (0, 2), (2, 0)]), "Messages are held: S1 versus S2 and S3.");
    assert_eq!(told(&[(0, 1), (2, 3)]), "Messages are held: S1 to S2 and S3 to S4.");
    assert_eq!(told(&[(0, 1), (1, 2), (2, 3), (3, 4), (4, 0)]), "Messages are held: 5 links.");
}

#[test]
fn a_long_run_keeps_all_its_faults_and_few_other_lines() {
    let mut plan = Plan { cluster: Cluster { servers: 3, clients: 2 }, ..Plan::new("raft", 3, 1) };
    let mix = vec![("put".to_owned(), 1)];
    plan.workload.generator =
        Some(Generator { start_us: 0, end_us: 999 * SECOND, every_us_min: MS, every_us_max: 50 * MS, keys: 3, mix });
    let fault = |n: u64| if n.is_multiple_of(2) { Action::Pause(NodeId(0)) } else { Action::Resume(NodeId(0)) };
    plan.faults = (0..20).map(|n| PlannedAction { at_us: (n + 1) * SECOND, action: fault(n) }).collect();
    let finding = played(plan, |player| player.position() == 100_000);
    let row = finding_rows(&finding, Lang::En);
    assert_eq!((row.property.as_deref(), row.title.as_str()), (None, "The condition is met"));
    assert_eq!(texts(&row).iter().filter(|text| text.contains("is paused") || text.contains("resumes")).count(), 20);
    assert!(row.steps.len() <= 27 && row.steps.last().unwrap().event == 100_000, "{row:?}");
    assert!(row.setup.last().unwrap().ends_with("more requests, not listed"), "{row:?}");
}
