//! Traitors: each act and its refusals, and that runs with traitors rewind, fork and travel like any other.

use crate::support::cases::case_count;
use crate::support::influence::Change;
use crate::support::lab::session_of;
use crate::support::swarm::{self, Spec};
use netsplit_base::random::{Purpose, Sequence};
use netsplit_base::{NodeId, RunSide};
use netsplit_contract::byzantine::TraitorView;
use netsplit_contract::inspect::{NodeView, Status};
use netsplit_lab::inspect::time_bar::TimeBar;
use netsplit_lab::playback::{Goals, Playback};
use netsplit_scenario::{file, predicate, write};
use netsplit_share::saved::SavedRun;
use netsplit_sim::fault_counts::FaultKind;
use netsplit_sim::pair::SecondRun;
use netsplit_sim::plan::{Action, Cluster, Cut, DiskAct, Operation, Plan, PlannedAction, Refusal};
use netsplit_sim::resize::resized;
use netsplit_sim::trace::{Event, EventKind, NoTrace};
use netsplit_sim::traitor::TraitorAct;
use netsplit_timeline::{Error, Session};
use netsplit_toolkit::open;
use netsplit_words::{Lang, Names, verdict_sentence};

const S1: NodeId = NodeId(0);
const S2: NodeId = NodeId(1);
const S3: NodeId = NodeId(2);
const C1: NodeId = NodeId(3);
const C2: NodeId = NodeId(4);
const MS: u64 = 1_000;

/// Three Raft servers and two clients. S1 leads from about 30 ms onward.
const RAFT: &str = r#"
system = "raft"
[plan]
cluster = { servers = 3, clients = 2 }
end = "9 s"
faults = [{ at = "10 ms", do = { choose = "timer election of S1" } }]
"#;

fn plan(text: &str) -> Plan {
    file::read("test.toml", text).unwrap_or_else(|wrong| panic!("{wrong:#?}")).1.plan
}

fn at(at_us: u64, plan: Plan) -> Session {
    let mut session = session_of(plan);
    session.pause_on_violation(false);
    session.seek_time(at_us);
    session
}

fn raft() -> Session {
    at(100 * MS, plan(RAFT))
}

/// Performs the actions, then lets time pass.
fn play(session: &mut Session, actions: impl IntoIterator<Item = Action>, for_ms: u64) {
    for action in actions {
        session.edit().act(action.clone()).unwrap_or_else(|why| panic!("{action:?}: {why:?}"));
    }
    session.seek_time(session.cursor().moment.at_us + for_ms * MS);
}

fn behave(node: NodeId, lie: &str, to: &[NodeId]) -> Action {
    Action::Traitor { node, act: TraitorAct::Behave { lie: lie.to_owned(), to: to.to_vec() } }
}

fn split(node: NodeId, audience: &[NodeId]) -> Action {
    Action::Traitor { node, act: TraitorAct::Split(audience.to_vec()) }
}

fn write_by_hand(node: NodeId) -> Action {
    Action::Traitor { node, act: TraitorAct::Write }
}

fn tell(node: NodeId, lies: &[(NodeId, &str)]) -> Action {
    Action::Traitor { node, act: TraitorAct::Tell(lies.iter().map(|(to, lie)| (*to, (*lie).to_owned())).collect()) }
}

fn put(client: NodeId, value: u64) -> Action {
    Action::Request { client, operation: Operation { verb: "put".into(), key: "x".into(), args: vec![value], target: Some(S1) } }
}

fn holds(session: &Session, condition: &str) -> bool {
    session.holds(&predicate::parse_in(condition, session.whole()).unwrap_or_else(|wrong| panic!("{condition}: {wrong}")))
}

#[track_caller]
fn check(session: &Session, condition: &str) {
    condition.split(" and ").for_each(|part| assert!(holds(session, part), "{part}"));
}

fn traitor(session: &Session) -> TraitorView {
    session.run().traitors().swap_remove(0)
}

fn second_face(session: &Session) -> NodeView {
    traitor(session).second_face.expect("a second face")
}

fn events(session: &Session, from: u64) -> Vec<Event> {
    session.log().events(from..session.log().event_count()).into_iter().map(|(_, event)| event).collect()
}

fn sentences(session: Session) -> Vec<String> {
    let count = session.log().event_count();
    Playback::new(session, Lang::En, Goals::default(), 33.0).run_mut().events(0..count).into_iter().map(|row| row.text).collect()
}

// ---- standing lies

#[test]
fn a_traitor_that_tells_the_truth_sends_what_an_honest_server_does() {
    let deliveries = |actions: Vec<Action>| {
        let mut session = raft();
        play(&mut session, actions.into_iter().chain([put(C1, 1)]), 500);
        let delivered = events(&session, 0).into_iter().filter(|event| event.kind == EventKind::Delivered);
        delivered.map(|event| (event.item, event.at_us, event.sub)).collect::<Vec<_>>()
    };
    assert_eq!(deliveries(vec![behave(S1, "truth", &[])]), deliveries(vec![]));
}

#[test]
fn silence_reaches_only_the_listed_nodes_and_ends_with_the_next_behavior() {
    let mut session = raft();
    play(&mut session, [behave(S1, "silent", &[S3]), put(C1, 1)], 100);
    check(&session, "1 operation ok and S2.last = 2 and S3.last = 1 and event traitor.withholds at S1");
    check(&session, "event world.traitor at S1 and S1.traitor = yes and 2 servers with traitor = no");
    assert!(session.run().fired().of(FaultKind::Silence) > 0);
    play(&mut session, [behave(S1, "truth", &[])], 200);
    check(&session, "S3.last = 2 and S1.traitor = yes");
}

#[test]
fn a_silent_leader_is_replaced() {
    let mut session = raft();
    play(&mut session, [behave(S1, "silent", &[])], 2_000);
    check(&session, "1 of S2, S3 with role = leader");
    assert_eq!(session.run().violation_count(), 0);
}

// ---- two faces

/// Each face of S1 has committed another entry 2.
fn two_faced() -> Session {
    let mut session = raft();
    play(&mut session, [split(S1, &[S3, C2]), put(C1, 1), put(C2, 2)], 200);
    session
}

#[test]
fn two_faces_split_raft_and_the_verdicts_name_the_traitor() {
    let session = two_faced();
    check(&session, "2 operations ok and all servers: last = 2, applied = 2 and event world.traitor.split at S1");
    assert!(session.run().fired().of(FaultKind::SecondFace) > 0);
    assert_ne!(session.run().stored(S2).items, session.run().stored(S3).items);
    assert_eq!(session.run().stored(S1).items, session.run().stored(S2).items);
    let violated: Vec<_> = session.run().verdicts().into_iter().filter(|verdict| verdict.status == Status::Violated).collect();
    assert_eq!(violated.iter().map(|verdict| verdict.property).collect::<Vec<_>>(), ["log-matching", "state-machine-safety"]);
    for verdict in violated {
        assert!(!verdict.evidence.as_ref().expect("evidence").nodes.contains(&S1));
        assert!(verdict_sentence(Lang::En, &verdict, &Names::of(session.run())).contains("S1 has two faces"));
    }
    assert!(sentences(session).iter().any(|sentence| sentence.starts_with("Second face: S1 commits entry 2")));
}

#[test]
fn a_second_face_has_its_own_timers_and_no_disk() {
    let mut session = raft();
    let disk = session.run().node(S1).unwrap().disk;
    play(&mut session, [split(S1, &[S3, C2]), put(C2, 2)], 1_000);
    check(&session, "1 operation ok and S1.last = 1 and S3.last = 2 and all servers: term = 1");
    assert_eq!((session.run().node(S1).unwrap().disk, second_face(&session).log.unwrap().last), (disk, 2));
    let heartbeat = |node: NodeView| node.timers.iter().find(|timer| timer.name == "heartbeat").expect("a leader").item;
    let (first, second) = (heartbeat(session.run().node(S1).unwrap()), heartbeat(second_face(&session)));
    let lab = Playback::new(session, Lang::En, Goals::default(), 33.0);
    let pending = |item| lab.run().inspector().enabled().into_iter().find(|row| row.item == item).expect("it is pending").text;
    assert_eq!([first, second].map(pending), ["Trigger S1's heartbeat timer", "Trigger the heartbeat timer of S1's second face"]);
}

#[test]
fn a_split_during_a_write_leaves_neither_face_waiting() {
    let mut session = raft();
    let slow_disk = Action::Disk { node: S1, act: DiskAct::Fsync(50 * MS, 50 * MS) };
    play(&mut session, [slow_disk, put(C2, 2)], 6);
    assert_eq!(session.run().node(S1).unwrap().disk.2, 1);
    play(&mut session, [split(S1, &[S3, C2])], 25);
    check(&session, "1 operation ok and S1.committed = 1");
    play(&mut session, [], 50);
    check(&session, "S1.committed = 2");
}

#[test]
fn a_second_split_changes_only_the_audience_and_another_behavior_ends_the_second_face() {
    let mut session = raft();
    play(&mut session, [split(S1, &[S3, C2]), put(C2, 2)], 50);
    play(&mut session, [split(S1, &[S2, S3, C2])], 140);
    check(&session, "S1.last = 1 and S2.last = 2");
    let timer = second_face(&session).timers[0].item;
    play(&mut session, [behave(S1, "truth", &[])], 0);
    assert!(traitor(&session).second_face.is_none() && session.run().enabled().iter().all(|enabled| enabled.item != timer));
}

#[test]
fn between_two_traitors_each_face_talks_to_the_matching_face() {
    let mut session = raft();
    play(&mut session, [Action::Crash(S3), split(S1, &[C2]), split(S2, &[]), put(C1, 1), put(C2, 2)], 100);
    play(&mut session, [put(C2, 3)], 100);
    check(&session, "3 operations ok and all S1, S2: last = 2");
    let last = |view: TraitorView| view.second_face.unwrap().log.unwrap().last;
    assert_eq!(session.run().traitors().into_iter().map(last).collect::<Vec<_>>(), [3, 3]);
    assert_eq!(session.run().violation_count(), 0, "no honest server saw anything");
}

#[test]
fn after_a_restart_both_faces_boot_from_the_first_ones_disk() {
    let mut session = raft();
    play(&mut session, [split(S1, &[S3, C2]), put(C2, 2)], 50);
    play(&mut session, [Action::Crash(S1)], 10);
    assert!(second_face(&session).timers.is_empty());
    play(&mut session, [Action::Restart { node: S1, empty: false }], 0);
    let second = second_face(&session);
    assert_eq!((second.role.name(), second.epoch, second.log.unwrap().last, second.timers.len()), ("follower", Some(1), 1, 1));
}

#[test]
fn a_node_may_turn_traitor_before_its_start() {
    let mut plan = plan(RAFT);
    plan.faults.push(PlannedAction { at_us: 0, action: split(S1, &[S2, S3]) });
    let session = at(2_000 * MS, plan);
    check(&session, "S1.status = running and S1.last = 0 and all S2, S3: committed >= 1");
    assert_eq!(second_face(&session).log.unwrap().last, session.run().node(S2).unwrap().log.unwrap().last);
}

// ---- drafts

/// S1 has a draft of entry 2 for S2 and S3.
fn drafted() -> Session {
    let mut session = raft();
    play(&mut session, [write_by_hand(S1), put(C1, 1)], 10);
    session
}

#[test]
fn a_draft_waits_with_all_its_receivers_while_heartbeats_go_on() {
    let mut session = drafted();
    play(&mut session, [], 1_000);
    check(&session, "S1.has-turn = yes and S1.role = leader and all S2, S3: last = 1, term = 1 and event world.traitor.write");
    let receivers = traitor(&session).turn.expect("a turn").receivers;
    let choices: Vec<_> =
        receivers.iter().map(|(to, all)| (*to, all.iter().map(|choice| choice.lie).collect::<Vec<_>>())).collect();
    assert_eq!(choices, [S2, S3].map(|to| (to, vec!["truth", "silent"])));
    assert_eq!(traitor(&session).waiting, 1, "resends add nothing");
}

#[test]
fn a_resend_repeats_the_earlier_choice_without_a_draft() {
    let mut session = drafted();
    play(&mut session, [tell(S1, &[(S3, "silent")])], 20);
    check(
        &session,
        "S2.last = 2 and S1.committed = 2 and exactly 1 x event traitor.withholds and event world.traitor.tell at S1",
    );
    let last = traitor(&session).last_turn.expect("it has sent one").receivers;
    assert_eq!(last.iter().map(|(to, made)| (*to, made[0].lie)).collect::<Vec<_>>(), [(S2, "truth"), (S3, "silent")]);
    // The resend now carries a new commit index, so it is one more draft, beside the reply to the client.
    for _ in 0..4 {
        let turn = traitor(&session).turn.map(|turn| turn.receivers[0].0);
        play(&mut session, turn.map(|to| tell(S1, &[(to, if to == S3 { "silent" } else { "truth" })])), 100);
    }
    let withheld = session.run().fired().of(FaultKind::Silence);
    play(&mut session, [], 500);
    check(&session, "1 operation ok and S3.last = 1 and S1.has-turn = no");
    assert!(session.run().fired().of(FaultKind::Silence) > withheld);
}

#[test]
fn a_crash_or_another_behavior_drops_the_drafts() {
    for (action, remain) in [(Action::Crash(S1), false), (behave(S1, "truth", &[]), false), (write_by_hand(S1), true)] {
        let mut session = drafted();
        play(&mut session, [action], 0);
        assert_eq!(session.run().has_turn(), remain);
    }
}

#[test]
fn the_number_of_drafts_is_bounded() {
    let mut session = at(100 * MS, plan(&format!("{RAFT}settings = {{ pre_vote = 0 }}")));
    // Alone, S2 asks for votes in one term after another.
    play(&mut session, [Action::Cut(Cut::Isolate(S2)), write_by_hand(S2)], 30_000);
    assert_eq!(traitor(&session).waiting, 64);
    check(&session, "event traitor.withholds at S2");
}

// ---- refusals

#[test]
fn a_refused_act_says_why_and_changes_nothing() {
    let bad = |why: &str| Refusal::BadOperation(why.to_owned());
    let mut session = drafted();
    let before = (session.fingerprint(), session.run().state_fingerprint());
    for (action, why) in [
        (behave(S2, "fib", &[]), bad("there is no lie \"fib\" (known: truth, silent)")),
        (tell(S1, &[(S2, "fib")]), bad("there is no lie \"fib\" (known: truth, silent)")),
        (write_by_hand(C1), bad("only a server can be a traitor")),
        (split(S2, &[NodeId(9)]), Refusal::NoSuchNode(NodeId(9))),
        (write_by_hand(NodeId(9)), Refusal::NoSuchNode(NodeId(9))),
        (tell(S2, &[]), Refusal::NothingToDo("no-draft")),
        (tell(S1, &[(C1, "silent")]), Refusal::NothingToDo("not-a-receiver")),
        (tell(S1, &[(S2, "silent"), (S2, "truth")]), Refusal::BadValue("tell", "a list with each receiver at most once")),
    ] {
        assert!(matches!(session.edit().act(action.clone()), Err(Error::Refused(refusal)) if refusal == why), "{action:?}");
        assert_eq!((session.fingerprint(), session.run().state_fingerprint()), before);
    }
}

#[test]
fn a_plan_with_an_impossible_act_does_not_open() {
    for (system, action, why) in [
        ("raft", behave(S1, "fib", &[]), "there is no lie \"fib\" (known: truth, silent)"),
        ("raft", split(S1, &[NodeId(9)]), "no node has the number 9"),
        ("store", write_by_hand(S1), "this system has no traitors"),
    ] {
        let error = open(&Plan { faults: vec![PlannedAction { at_us: 1, action }], ..Plan::new(system, 3, 1) }).err().unwrap();
        assert_eq!((&*error.place, &*error.message), ("faults[0]", why));
    }
}

#[test]
fn a_scenario_file_reports_an_impossible_act_in_its_place() {
    for (system, action, place, message) in [
        ("raft", r#"traitor = { node = "S1", lie = "fib" }"#, "traitor.lie", "there is no lie `fib` (known: truth, silent)"),
        ("raft", r#"tell = { node = "S1", lies = { S2 = "fib" } }"#, "tell.lies.S2", "there is no lie `fib`"),
        ("raft", r#"two-faces = { node = "S1", second = ["S7"] }"#, "two-faces.second[0]", "no node is named `S7`"),
        ("raft", r#"write-by-hand = "client 1""#, "write-by-hand", "client 1 is a client"),
        ("store", r#"write-by-hand = "S1""#, "write-by-hand", "store has no traitors"),
    ] {
        let text = RAFT.replace("raft", system).replace(r#"choose = "timer election of S1""#, action);
        let [wrong] = &file::read("test.toml", &text).expect_err(action)[..] else { panic!("{action}: more than one error") };
        assert_eq!((&*wrong.place.path, wrong.place.line), (&*format!("plan.faults[0].do.{place}"), 6));
        assert!(format!("{} ({})", wrong.message, wrong.hint).starts_with(message), "{wrong}");
    }
}

// ---- the timeline, files and pairs

/// A run with all four acts.
fn eventful() -> Session {
    let mut session = drafted();
    play(&mut session, [tell(S1, &[(S3, "silent")])], 20);
    play(&mut session, [tell(S1, &[(C1, "silent")]), split(S1, &[S3, C2]), put(C2, 2)], 100);
    let timer = second_face(&session).timers[0].item;
    play(&mut session, [Action::Choose(timer), split(S2, &[]), behave(S3, "silent", &[S2, C1])], 1_000);
    session
}

#[test]
fn a_run_with_traitors_rewinds_and_replays_from_json_and_toml() {
    let mut session = eventful();
    let (end_us, plan) = (session.cursor().moment.at_us, session.plan());
    let prints = |session: &Session| (session.fingerprint(), session.run().state_fingerprint());
    let original = prints(&session);
    session.seek_time(50 * MS);
    assert!(session.run().traitors().is_empty());
    session.seek_time(end_us);
    assert_eq!(prints(&session), original);
    let saved = SavedRun::from_json(&netsplit_json::to_json(&SavedRun::new(plan.clone()))).unwrap().plan;
    let written = self::plan(&write::run(&plan, None, end_us).expect("a file can hold it"));
    assert_eq!((&saved.interventions, &written.interventions), (&plan.interventions, &plan.interventions));
    assert_eq!([saved, written].map(|plan| prints(&at(end_us, plan))), [original; 2]);
}

#[test]
fn an_act_changes_nothing_outside_its_cone() {
    let acts = [behave(S2, "silent", &[S1]), split(S2, &[S1]), write_by_hand(S2), split(S3, &[]), behave(S1, "truth", &[])];
    for (start, action) in [raft, two_faced, drafted].into_iter().flat_map(|start| acts.clone().map(|action| (start, action))) {
        let mut session = start();
        let (from, now_us) = (session.cursor().position, session.cursor().moment.at_us);
        play(&mut session, [], 500);
        let original = events(&session, from);
        session.seek_time(now_us);
        play(&mut session, [action.clone()], 500);
        let (changed, plan) = (events(&session, from), session.plan());
        let change = Change::of(plan.interventions.last().unwrap(), plan.cluster, &original, &changed);
        assert_eq!(change.outside(&original, &changed), None, "{action:?}");
    }
}

#[test]
fn states_that_differ_only_in_a_traitor_have_different_fingerprints() {
    let acts = [
        vec![],
        vec![behave(S1, "truth", &[])],
        vec![behave(S2, "truth", &[])],
        vec![behave(S1, "silent", &[])],
        vec![behave(S1, "silent", &[S2])],
        vec![split(S1, &[S2])],
        vec![split(S1, &[S3])],
        vec![write_by_hand(S1)],
    ];
    let print = |actions: Vec<Action>| {
        let mut session = raft();
        play(&mut session, actions, 0);
        session.run().state_fingerprint()
    };
    assert_eq!(acts.clone().map(print).into_iter().collect::<std::collections::BTreeSet<_>>().len(), acts.len());
    assert_eq!(print(vec![split(S1, &[S2]), write_by_hand(S1)]), print(vec![write_by_hand(S1)]));
}

#[test]
fn in_a_pair_an_act_reaches_the_runs_that_have_traitors() {
    for (first, second, reached) in [("raft", "raft", [1, 1]), ("raft", "store", [1, 0]), ("store", "raft", [0, 1])] {
        let second = Some(SecondRun { system: Some(second.to_owned()), ..SecondRun::default() });
        let faults = vec![PlannedAction { at_us: 10 * MS, action: split(S1, &[S2]) }];
        let mut session = at(20 * MS, Plan { second, faults, ..Plan::new(first, 3, 1) });
        let traitors = |session: &Session| RunSide::BOTH.map(|which| session.part(which).traitors().len());
        assert_eq!(traitors(&session), reached);
        play(&mut session, [write_by_hand(S2)], 1);
        assert_eq!(traitors(&session), reached.map(|n| 2 * n));
    }
}

#[test]
fn a_pair_of_two_protocols_refuses_a_shared_manual_traitor() {
    let second = Some(SecondRun { system: Some("hotstuff".to_owned()), ..SecondRun::default() });
    let mut session = at(20 * MS, Plan { second, ..Plan::new("pbft", 4, 1) });
    assert!(matches!(session.edit().act(write_by_hand(S1)), Err(Error::Refused(Refusal::NothingToDo("two-protocols")))));
}

#[test]
fn a_paused_traitor_sends_no_draft() {
    let mut session = drafted();
    play(&mut session, [Action::Pause(S1)], 1);
    assert!(matches!(session.edit().act(tell(S1, &[])), Err(Error::Refused(Refusal::NothingToDo("handler-paused")))));
}

#[test]
fn undoing_an_answer_removes_the_later_answers_too() {
    let mut session = eventful();
    let is_answer = |action: &Action| matches!(action, Action::Traitor { act: TraitorAct::Tell(_), .. });
    let answers = |session: &Session| session.plan().interventions.into_iter().filter(|done| is_answer(&done.action));
    let (numbers, all) = (answers(&session).map(|done| done.n).collect::<Vec<_>>(), session.plan().interventions.len());
    session.edit().undo_number(numbers[0]).expect("it is in the script");
    assert_eq!((numbers.len(), answers(&session).count(), session.plan().interventions.len()), (2, 0, all - 2));
}

#[test]
fn resizing_keeps_a_behavior_and_drops_single_messages() {
    let smaller = resized(&eventful().plan(), Cluster { servers: 2, clients: 2 });
    let acts =
        smaller.interventions.into_iter().map(|done| done.action).filter(|action| matches!(action, Action::Traitor { .. }));
    assert_eq!(acts.collect::<Vec<_>>(), [write_by_hand(S1), split(S1, &[NodeId(3)]), split(S2, &[])]);
}

// ---- random runs

/// Plays Raft with random faults and traitors, and returns the number of failed checks.
fn random_run(seed: u64, has_two_faces: bool) -> u32 {
    let generator =
        "generator = { from = \"0 s\", until = \"9 s\", every = \"20 ms to 90 ms\", keys = 2, mix = { put = 2, get = 1 } }";
    let servers = 3 + seed as u16 % 3;
    let mut plan = Plan { seed, ..plan(&format!("{RAFT}{generator}").replace("servers = 3", &format!("servers = {servers}"))) };
    plan.faults.extend(swarm::generate(&plan, &Spec { start_us: 0, end_us: 3_000 * MS, damaged_disks_max: 0, amnesia: false }));
    let (mut run, mut draws) = (open(&plan).expect("it opens"), Sequence::new(seed, Purpose::Nemesis, 77));
    for n in 0..40 {
        let node = NodeId(draws.range(0, 1) as u16);
        let some: Vec<NodeId> = (0..servers + 2).map(NodeId).filter(|_| draws.chance(500_000)).collect();
        let action = match draws.range(0, 5) {
            0 => behave(node, "silent", &some),
            1 => write_by_hand(node),
            2..=4 if has_two_faces => split(node, &some),
            _ => behave(node, "truth", &[]),
        };
        run.act(1_000 * n, &action, &mut NoTrace).expect("a server can always turn traitor");
        for step in 1..100 {
            run.step(&mut NoTrace);
            if run.has_turn() {
                let _ = run.act(1_000 * n + step, &tell(NodeId(draws.range(0, 1) as u16), &[]), &mut NoTrace);
            }
        }
        let _ = (run.nodes(), run.traitors(), run.enabled(), run.verdicts(), run.state_fingerprint());
    }
    let violated = run.verdicts().into_iter().filter(|verdict| verdict.status == Status::Violated);
    for verdict in violated.filter(|verdict| verdict.property != "linearizable") {
        assert!(verdict.note.kind.key.ends_with("by-traitor"), "seed {seed}: {verdict:?}");
    }
    run.violation_count()
}

#[test]
fn raft_survives_random_silence_and_delay_but_not_random_second_faces() {
    assert_eq!((0..case_count(6, 60)).find(|seed| random_run(*seed, false) > 0), None);
    let seeds = case_count(12, 120);
    assert!((0..seeds).filter(|seed| random_run(*seed, true) > 0).count() as u64 >= seeds / 12);
}

// ---- a system's own lies

const R0: NodeId = NodeId(0);
const REPLICAS: [NodeId; 3] = [NodeId(1), NodeId(2), NodeId(3)];

/// Four PBFT replicas. The primary R0 has taken this action, and has then received the requests B and A.
fn pbft(action: Action) -> Session {
    let mut session = at(MS, Plan { cluster: Cluster { servers: 4, clients: 2 }, ..Plan::new("pbft", 4, 1) });
    play(&mut session, [action, put(NodeId(4), 1), put(NodeId(5), 2)], 6);
    session
}

#[test]
fn an_equivocation_deceives_the_later_half_by_default() {
    for (listed, deceived) in [(&[][..], "R3"), (&REPLICAS[..1], "R1")] {
        let lies: Vec<String> =
            sentences(pbft(behave(R0, "equivocate", listed))).into_iter().filter(|it| it.contains(" lies to ")).collect();
        assert!(lies.contains(&format!("R0 lies to {deceived} in its PRE-PREPARE: Another request.")), "{lies:?}");
        assert!(lies.iter().all(|lie| lie.contains(deceived)), "{lies:?}");
    }
}

#[test]
fn a_turn_offers_only_the_lies_that_apply() {
    let mut session = pbft(write_by_hand(R0));
    let (to, choices) = traitor(&session).turn.expect("a turn").receivers.swap_remove(0);
    let offered: Vec<&str> = choices.iter().map(|choice| choice.lie).collect();
    assert_eq!(offered, ["truth", "equivocate", "wrong-number", "forge-request", "silent"]);
    let refused = session.edit().act(tell(R0, &[(to, "wrong-reply")]));
    assert!(matches!(refused, Err(Error::Refused(Refusal::NothingToDo("lie-does-not-apply")))));
}

#[test]
fn the_time_bar_says_what_each_receiver_was_told_if_labels_can_show_it() {
    for (lie, label) in [
        ("equivocate", "You sent PRE-PREPARE: B, nothing, A."),
        ("wrong-number", "You make R0 lie to R3 and send nothing to R2."),
    ] {
        let mut session = pbft(write_by_hand(R0));
        play(&mut session, [tell(R0, &[(REPLICAS[1], "silent"), (REPLICAS[2], lie)])], 0);
        let marks = TimeBar::of(Playback::new(session, Lang::En, Goals::default(), 33.0).run()).marks();
        assert_eq!(marks.last().expect("a mark").label, label);
    }
}

#[test]
fn a_condition_sees_a_proof_in_the_event_that_brings_it() {
    let mut session = pbft(write_by_hand(R0));
    play(&mut session, [tell(R0, &[(REPLICAS[2], "equivocate")])], 0);
    assert_eq!(session.run().fired().of(FaultKind::Lie), 1);
    check(&session, "R0.convicted = no and event traitor.lies at R0");
    let _ = session.run_until(predicate::parse_in("R0.convicted = yes", session.whole()).unwrap(), 100 * MS);
    let proof = traitor(&session).conviction.expect("two receivers compare");
    assert_eq!(proof.messages.map(|message| message.at_us).into_iter().max(), Some(session.run().now_us()));
}
