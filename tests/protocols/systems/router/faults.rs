//! The router under faults of its own parts: checkers, DNS, the payment service and the network. Most stories also run with version 1
//! of the behavior, which got them wrong. That shows that the story, and the property that guards it, can fail.

use crate::support::runs::{field, others};
use netsplit_base::time::{MS, SECOND};
use netsplit_base::{NodeId, Note};
use netsplit_contract::inspect::{FieldValue, NodeStatus};
use netsplit_contract::run::Run;
use netsplit_contract::verdict::Status;
use netsplit_router::core::places::named;
use netsplit_router::core::policy::Policy;
use netsplit_router::info;
use netsplit_sim::plan::{
    Action, ChannelPatch, ChannelRule, Cut, DiskAct, NodePlan, Operation, Plan, PlannedAction, Selector, Setting,
};
use netsplit_sim::trace::{Event, EventKind, Sink};
use netsplit_toolkit::open;
use netsplit_words::{Lang, Names, sentence};

const DNS: NodeId = NodeId(0);
const PAYMENTS: NodeId = NodeId(1);
const VIRGINIA: NodeId = NodeId(2);
const IRELAND: NodeId = NodeId(3);
const TOKYO: NodeId = NodeId(4);
const OREGON: NodeId = NodeId(5);

/// A plan with one group of users, to which faults are added one by one.
#[derive(Clone)]
struct Story(Plan);

impl Story {
    fn new(regions: u16, checkers: u16, users_in: &str) -> Story {
        let mut plan = Plan::new("router", 2 + regions + checkers, 1);
        plan.cluster.clients = 1;
        let place = Setting { name: "place".to_owned(), value: i64::from(named(users_in).expect("a place")) + 1 };
        plan.nodes = vec![NodePlan { node: plan.cluster.client(0), name: None, settings: vec![place] }];
        Story(plan).with("regions", regions.into())
    }

    fn with(mut self, name: &str, value: i64) -> Story {
        self.0.settings.retain(|setting| setting.name != name);
        self.0.settings.push(Setting { name: name.to_owned(), value });
        self
    }

    fn policy(self, policy: Policy) -> Story {
        self.with("policy", Policy::ALL.iter().position(|known| *known == policy).expect("a policy") as i64)
    }

    fn seed(mut self, seed: u64) -> Story {
        self.0.seed = seed;
        self
    }

    fn at(mut self, at_ms: u64, action: Action) -> Story {
        self.0.faults.push(PlannedAction { at_us: at_ms * MS, action });
        self
    }

    fn crash(self, at_ms: u64, nodes: impl IntoIterator<Item = NodeId>) -> Story {
        nodes.into_iter().fold(self, |story, node| story.at(at_ms, Action::Crash(node)))
    }

    /// The node crashes, and is back 100 ms later.
    fn restart(self, at_ms: u64, node: NodeId, empty: bool) -> Story {
        self.crash(at_ms, [node]).at(at_ms + 100, Action::Restart { node, empty })
    }

    fn ask(self, at_ms: u64, request: &str) -> Story {
        let words: Vec<&str> = request.split(' ').collect();
        let args = words[2..].iter().map(|number| number.parse().expect("a number")).collect();
        let operation = Operation { verb: words[0].to_owned(), key: words[1].to_owned(), args, target: None };
        let client = self.0.cluster.client(0);
        self.at(at_ms, Action::Request { client, operation })
    }

    fn in_version_1(&self) -> Story {
        self.clone().with("behaviour", 1)
    }

    fn run(&self, until_s: u64) -> Told {
        let (mut run, mut log) = (open(&self.0).unwrap_or_else(|wrong| panic!("{wrong}")), Log::default());
        while run.next_due_us().is_some_and(|due| due <= until_s * SECOND) {
            run.step(&mut log);
        }
        Told { run, log }
    }
}

#[derive(Default)]
struct Log {
    events: Vec<Event>,
    notes: Vec<(Event, Note)>,
}

impl Sink for Log {
    fn event(&mut self, event: &Event) {
        self.events.push(*event);
    }

    fn note(&mut self, note: &Note) {
        self.notes.push((*self.events.last().expect("notes follow their event"), *note));
    }
}

struct Told {
    run: Box<dyn Run>,
    log: Log,
}

impl Told {
    fn load(&self, region: NodeId) -> i64 {
        let Some(FieldValue::Int(load)) = field(&*self.run, region, "load") else { panic!("a region has a load") };
        load as _
    }

    /// The sentences of all notes of a kind.
    fn said(&self, key: &str) -> Vec<String> {
        let notes = self.log.notes.iter().filter(|(_, note)| note.kind.key.strip_prefix("router.") == Some(key));
        notes.map(|(event, note)| sentence(Lang::En, note, event.node(), &Names::of(&*self.run))).collect()
    }

    fn arrivals(&self, kind: &str, node: NodeId) -> Vec<u64> {
        let is_it =
            |event: &&Event| event.kind == EventKind::Delivered && event.sub == message(kind) && event.node() == Some(node);
        self.log.events.iter().filter(is_it).map(|event| event.at_us).collect()
    }

    /// The keys of the sentences of violated properties.
    fn violations(&self) -> Vec<&'static str> {
        let violated = self.run.verdicts().into_iter().filter(|verdict| verdict.status == Status::Violated);
        violated.map(|verdict| verdict.note.kind.key.trim_start_matches("router.")).collect()
    }

    #[track_caller]
    fn passes(self) -> Told {
        assert_eq!(others(&*self.run, Status::Holds), Vec::<String>::new());
        self
    }
}

fn message(kind: &str) -> u8 {
    info().messages.iter().position(|known| known.name == kind).expect("a kind of message") as u8
}

fn checkers(regions: u16, count: u16) -> impl Iterator<Item = NodeId> {
    (2 + regions..2 + regions + count).map(NodeId)
}

#[test]
fn geolocation_uses_the_second_region_of_a_country() {
    let at_home = Story::new(4, 3, "Oregon").policy(Policy::Geolocation);
    assert_eq!(at_home.run(10).passes().load(OREGON), 100);
    assert_eq!(at_home.in_version_1().run(10).violations(), ["answers-by-policy.violated"]);
    for place in ["Ohio", "Virginia", "Montreal"] {
        let story = Story::new(4, 3, place).policy(Policy::Geolocation).crash(10_000, [VIRGINIA]);
        assert_eq!(story.run(200).passes().load(OREGON), 100, "{place}");
        assert_eq!(story.in_version_1().run(200).violations(), ["answers-by-policy.violated"], "{place}");
    }
}

#[test]
fn silent_checkers_lose_their_vote() {
    for (all, silent) in [(3, 1), (16, 3), (16, 15)] {
        let start = Story::new(3, all, "Ohio").crash(40_000, [VIRGINIA]);
        for silence in [Action::Crash, Action::Pause, |node| Action::Cut(Cut::Isolate(node))] {
            let story = checkers(3, silent).fold(start.clone(), |story, node| story.at(40_000, silence(node)));
            let told = story.run(210).passes();
            assert_eq!((told.load(VIRGINIA), told.said("takes-out").len()), (0, 1), "{silent} of {all}");
            assert_eq!(told.said("drops-votes").len(), usize::from(silent));
            assert_eq!(story.in_version_1().run(210).violations(), ["health-by-votes.violated"], "{silent} of {all}");
        }
    }
}

#[test]
fn without_any_checker_regions_keep_their_last_known_health() {
    let told = Story::new(3, 3, "Ohio").crash(10_000, [VIRGINIA]).crash(150_000, checkers(3, 3)).run(400).passes();
    assert_eq!((told.load(VIRGINIA), told.load(IRELAND), told.said("hears-no-checker").len()), (0, 100, 1));
}

#[test]
fn a_restarted_checker_does_not_bring_a_dead_region_back() {
    let story = Story::new(3, 3, "Ohio").crash(10_000, [VIRGINIA]).restart(150_000, NodeId(5), false);
    assert_eq!(story.run(400).passes().said("puts-back"), [""; 0]);
    assert_eq!(story.in_version_1().run(400).violations(), ["steady-checkers.violated-unfounded"]);
}

#[test]
fn no_checker_loses_its_vote_because_a_region_is_down_from_the_start() {
    let story = Story::new(3, 16, "Ohio").crash(1, [VIRGINIA]);
    assert_eq!(story.run(200).passes().said("drops-votes"), [""; 0]);
    assert_eq!(story.crash(1, [NodeId(5)]).run(200).said("drops-votes").len(), 1);
}

#[test]
fn a_restarted_dns_service_knows_which_regions_were_unhealthy() {
    let down = Story::new(3, 3, "Ohio").with("ttl_us", 0).crash(10_000, [VIRGINIA]);
    let story = down.clone().restart(150_000, DNS, false);
    assert_eq!(story.run(153).passes().load(VIRGINIA), 0);
    assert_eq!(story.in_version_1().run(153).violations(), ["health-by-votes.violated-forgot"]);
    assert_eq!(down.restart(150_000, DNS, true).run(153).violations(), ["health-by-votes.violated-forgot"]);
}

#[test]
fn a_drain_is_not_lost_silently_with_the_disk_of_dns() {
    let drained = Story::new(3, 3, "Ohio").with("ttl_us", 0).ask(1_000, "drain Virginia");
    assert_eq!(drained.clone().restart(5_000, DNS, false).run(10).passes().load(VIRGINIA), 0);
    assert_eq!(drained.clone().restart(5_000, DNS, true).run(10).violations(), ["answers-by-policy.violated"]);
    let damaged = drained.at(4_000, Action::Disk { node: DNS, act: DiskAct::Corrupt(0) }).restart(5_000, DNS, false);
    assert_eq!(damaged.run(10).passes().run.status(DNS), Some(NodeStatus::Crashed));
    assert_eq!(damaged.in_version_1().run(10).violations(), ["answers-by-policy.violated"]);
}

#[test]
fn a_lost_report_is_repeated_whatever_the_timeout() {
    let story = |timeout_us| {
        let story = Story::new(3, 1, "Ohio").with("check_interval_us", 5_000_000).with("check_timeout_us", timeout_us);
        story.crash(10_000, [VIRGINIA]).at(20_000, Action::Cut(Cut::Isolate(DNS))).at(40_000, Action::Heal(vec![]))
    };
    for timeout_us in [1_000_000, 4_999_000, 5_000_000] {
        let told = story(timeout_us).run(120).passes();
        let reports: Vec<u64> = told.arrivals("Report", DNS).into_iter().filter(|at_us| *at_us > 40 * SECOND).collect();
        assert_eq!((told.load(VIRGINIA), reports.len()), (0, 16), "{timeout_us}");
    }
    assert_eq!(story(5_000_000).in_version_1().run(120).load(VIRGINIA), 100);
}

#[test]
fn a_running_region_has_2_seconds_to_reply_and_a_dead_one_fails_after_4() {
    let takes_out = |delay_ms: u64| {
        Story::new(3, 3, "Ohio").ask(1_000, &format!("slow Virginia {delay_ms}")).run(140).passes().said("takes-out").len()
    };
    assert_eq!([1_800, 2_100, 4_000, 7_000].map(takes_out), [0, 1, 1, 1]);

    // The time from one failed check to the next is the interval plus the time that the check took.
    for (story, apart_ms) in [
        (Story::new(3, 1, "Ohio").crash(1, [VIRGINIA]), 34_000),
        (Story::new(3, 1, "Ohio").ask(1, "slow Virginia 5000"), 32_000),
        (Story::new(3, 1, "Ohio").ask(1, "fail Virginia 100"), 30_020),
    ] {
        let told = story.run(100).passes();
        let failures = told.log.notes.iter().filter(|(_, note)| note.kind.key == "router.check-fails");
        let at_ms: Vec<u64> = failures.map(|(event, _)| event.at_us / MS).collect();
        assert!((at_ms[1] - at_ms[0]).abs_diff(apart_ms) < 20, "{at_ms:?}");
        let others = told.arrivals("Connect", IRELAND);
        assert!((others[1] - others[0]).abs_diff(30_160 * MS) < 50 * MS, "Ireland keeps its own schedule: {others:?}");
    }
}

#[test]
fn dns_does_not_claim_to_avoid_a_region_that_its_policy_still_names() {
    let told =
        Story::new(3, 1, "Paris").policy(Policy::Failover).crash(10_000, [IRELAND]).crash(100_000, [VIRGINIA]).run(300).passes();
    assert_eq!(told.load(VIRGINIA), 100);
    assert_eq!(told.said("takes-out")[1], "DNS marks Virginia unhealthy: 0 of 1 checker finds it healthy.");
}

#[test]
fn a_payment_that_arrives_twice_is_never_both_charged_and_reported_as_failed() {
    let select = Selector { kind: Some(message("Pay")), ..Selector::default() };
    // With the wide delay, the region refuses one copy while it is full and accepts the other one later.
    for (delay_us, is_full) in [((MS, 5 * MS), false), ((MS, 1_500 * MS), true)] {
        let set = ChannelPatch { duplicate_ppm: Some(1_000_000), delay_us: Some(delay_us), ..ChannelPatch::default() };
        let mut story =
            Story::new(1, 1, "Ohio").with("capacity", 1).with("queue_capacity", 0).with("requests", 0).with("deep_check", 0);
        story = story.at(0, Action::Channel(ChannelRule { select: select.clone(), set })).ask(1_000, "pay x 5");
        if is_full {
            story = story.ask(1_001, "pay y 5");
        }
        let seeds = || (0..20).map(|seed| story.clone().seed(seed));
        assert!(seeds().all(|story| story.run(8).passes().said("payment-fails").is_empty()));
        assert!(seeds().any(|story| story.in_version_1().run(8).violations() == ["charged-once.violated-failed"]));
    }
}

#[test]
fn an_order_that_arrives_twice_is_applied_once() {
    let select = Selector { kind: Some(message("Change")), ..Selector::default() };
    let set = ChannelPatch { duplicate_ppm: Some(1_000_000), ..ChannelPatch::default() };
    let story = Story::new(2, 1, "Ohio").at(0, Action::Channel(ChannelRule { select, set }));
    for (order, note) in [("drain Virginia", "drains"), ("fail Virginia 50", "starts-failing")] {
        let story = story.clone().ask(1_000, order);
        assert_eq!(story.clone().run(3).passes().said(note).len(), 1, "{order}");
        assert_eq!(story.in_version_1().run(3).said(note).len(), 2, "{order}");
    }
}

#[test]
fn a_payment_without_an_address_fails_for_certain() {
    let story = Story::new(1, 1, "Paris").policy(Policy::Geolocation).with("default_record", 0).ask(1_000, "pay x 5");
    assert_eq!(story.run(5).passes().said("payment-fails"), ["Payment 1 from users in Paris fails; nothing was charged."]);
}

/// Ireland never hears of the charge, so the user retries in Virginia after 3 s.
fn lost_confirmation() -> Story {
    Story::new(2, 1, "Paris")
        .with("requests", 0)
        .at(500, Action::Cut(Cut::Links(vec![(PAYMENTS, IRELAND)])))
        .ask(1_000, "pay x 5")
}

#[test]
fn a_second_charge_is_seen_after_the_first_was_lost_with_its_disk() {
    assert_eq!(lost_confirmation().restart(2_000, PAYMENTS, false).run(10).passes().said("charges").len(), 1);
    let told = lost_confirmation().restart(2_000, PAYMENTS, true).run(10);
    assert_eq!((told.said("charges").len(), told.violations()), (2, vec!["charged-once.violated"]));
}

#[test]
fn a_charge_that_a_crash_interrupts_counts_only_if_it_reaches_the_disk() {
    for (lost_ppm, violations) in [(1_000_000, &[][..]), (0, &["charged-once.violated"])] {
        let mut story = lost_confirmation().restart(1_500, PAYMENTS, false);
        story.0.mutants = vec!["no_key".to_owned()];
        (story.0.disk.fsync_us_min, story.0.disk.fsync_us_max, story.0.disk.lose_unsynced_ppm) = (SECOND, SECOND, lost_ppm);
        let told = story.run(10);
        assert_eq!((told.said("charges").len(), &*told.violations()), (1, violations));
    }
}

#[test]
fn the_payment_service_does_not_start_from_a_damaged_disk() {
    for (at_ms, act) in [(1_900, DiskAct::Corrupt(0)), (900, DiskAct::Misdirect(0))] {
        let story = lost_confirmation().at(at_ms, Action::Disk { node: PAYMENTS, act }).restart(2_000, PAYMENTS, false);
        let told = story.run(10).passes();
        assert_eq!((told.said("payments-disk-corrupt").len(), told.said("payment-unknown").len()), (1, 1));
        assert_eq!(story.in_version_1().run(10).violations(), ["charged-once.violated"]);
    }
}

#[test]
fn a_payment_is_retried_only_where_a_record_allows_it() {
    let paris = |policy| Story::new(3, 1, "Paris").policy(policy).with("requests", 0).with("attempts", 3);
    let only_ireland = paris(Policy::Weighted).ask(1, "weigh Virginia 0").ask(1, "weigh Tokyo 0");
    for (story, down, allowed, is_astray_in_version_1) in [
        (paris(Policy::Geolocation).with("default_record", 0), &[IRELAND][..], &[][..], true),
        (paris(Policy::Geolocation), &[IRELAND], &[VIRGINIA], false),
        (paris(Policy::Geolocation), &[IRELAND, VIRGINIA], &[], true),
        (paris(Policy::Failover), &[VIRGINIA], &[IRELAND], false),
        (paris(Policy::Failover), &[VIRGINIA, IRELAND], &[], true),
        (paris(Policy::Latency), &[IRELAND], &[VIRGINIA], false),
        (paris(Policy::Latency).ask(1, "drain Virginia"), &[IRELAND], &[TOKYO], true),
        (paris(Policy::Multivalue).ask(1, "drain Virginia"), &[IRELAND, TOKYO], &[], true),
        (only_ireland, &[IRELAND], &[], true),
    ] {
        let story = story.crash(500, down.iter().copied()).ask(1_000, "pay x 5");
        let told = story.run(15).passes();
        let reached: Vec<NodeId> =
            [VIRGINIA, IRELAND, TOKYO].into_iter().filter(|at| !told.arrivals("Pay", *at).is_empty()).collect();
        assert_eq!(reached, allowed, "{:?}", story.0.settings);
        assert_eq!(told.said("has-paid").len() + told.said("payment-unknown").len(), 1);
        assert_eq!(story.in_version_1().run(15).violations() == ["answers-by-policy.violated-astray"], is_astray_in_version_1);
    }
}

#[test]
fn a_region_is_normal_again_only_when_both_of_its_faults_are_over() {
    let both = Story::new(2, 1, "Paris").ask(1_000, "fail Ireland 50").ask(1_000, "slow Ireland 500");
    let told = both.clone().ask(2_000, "fail Ireland 0").run(3);
    assert_eq!((told.said("is-repaired").len(), told.said("stays-slow").len()), (0, 1));
    let told = both.ask(2_000, "slow Ireland 0").ask(3_000, "fail Ireland 0").run(4);
    assert_eq!((told.said("keeps-failing").len(), told.said("is-repaired").len()), (1, 1));
}
