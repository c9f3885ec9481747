//! A pair of two different systems.

use crate::support::lab::seek;
use netsplit_base::{Level, NodeId, RunSide};
use netsplit_drawing::layout::ViewOptions;
use netsplit_lab::inspect::system::SystemGuide;
use netsplit_lab::pair::RunPair;
use netsplit_lab::pair::tally::Tallies;
use netsplit_lab::playback::{Goals, Playback};
use netsplit_scenario::{Compiled, file, verify, write};
use netsplit_share::{Link, SavedRun};
use netsplit_sim::pair::SecondRun;
use netsplit_sim::plan::{Action, ChannelPatch, ChannelRule, Plan, Selector};
use netsplit_sim::trace::EventKind;
use netsplit_timeline::{Config, Session};
use netsplit_toolkit as toolkit;
use netsplit_words::Lang;

const SECOND: u64 = 1_000_000;

/// Raft beside the CP store, on links with a fixed delay. `top` and `more` are further keys of the scenario and of its plan.
fn text(top: &str, more: &str) -> String {
    format!(
        r#"system = "raft"
{top}
[plan]
cluster = {{ servers = 3, clients = 1 }}
end = "3 s"
settings = {{ heartbeat_us = 40000 }}
network = {{ delay = "2 ms" }}
disk = {{ fsync = "1 ms" }}
generator = {{ from = "1 s", until = "2 s", every = "100 ms", keys = 1, mix = {{ put = 1 }} }}
{more}
[plan.second]
system = "store"
choices = {{ mode = "cp" }}
"#
    )
}

fn compiled(text: &str) -> Compiled {
    file::read("pair.toml", text).unwrap_or_else(|errors| panic!("{errors:?}")).1
}

fn refusal(text: &str) -> String {
    let errors = file::read("pair.toml", text).unwrap_err();
    format!("{}: {}", errors[0].place.path, errors[0].message)
}

fn played(plan: Plan, until_us: u64) -> Playback {
    let session = Session::open(plan, Config { checkpoint_gap: 16, ..Config::default() }, toolkit::open).unwrap();
    let mut lab = Playback::new(session, Lang::default(), Goals::default(), 1_000.0);
    seek(&mut lab, until_us);
    lab
}

fn figure(lab: &Playback, run: RunSide, id: &str) -> Option<u64> {
    lab.run().with_focus(run, || Tallies::of(lab.run()).figures()).into_iter().find(|figure| figure.id == id).unwrap().value
}

/// The sentences of one run, without its name.
fn sentences(lab: &mut Playback, run: RunSide) -> Vec<String> {
    let (prefix, end) = (format!("{}: ", lab.run().labels().run_name(run)), lab.cursor().event);
    let own = lab.run_mut().events(0..end).into_iter().filter(|row| row.id.which() == run && row.key != "pair.differs");
    own.map(|row| row.text.strip_prefix(&prefix).unwrap_or(&row.text).to_owned()).collect()
}

fn lose(kind: &str) -> String {
    format!(r#"faults = [{{ at = "1500 ms", do = {{ channel = {{ kind = "{kind}", loss = "100 %" }} }} }}]"#)
}

fn losses(lab: &Playback) -> [usize; 2] {
    let events = || {
        (0..lab.cursor().event).filter_map(|n| lab.run().session().log().event(n)).filter(|event| event.kind == EventKind::Lost)
    };
    RunSide::BOTH.map(|run| events().filter(|event| event.id.which() == run).count())
}

#[test]
fn each_run_has_the_events_and_sentences_that_it_has_alone() {
    let plan = compiled(&text("", r#"faults = [{ at = "1500 ms", do = { crash = "S3" } }]"#)).plan;
    for focus in RunSide::BOTH {
        let mut pair = played(plan.clone(), 2 * SECOND);
        pair.run_mut().set_focus(focus);
        for run in RunSide::BOTH {
            let mut alone = played(toolkit::alone(&plan, run), 2 * SECOND);
            assert_eq!(pair.run().session().part(run).run_fingerprint(), alone.run().session().fingerprint());
            assert_eq!(sentences(&mut pair, run), sentences(&mut alone, RunSide::First));
            assert_eq!(pair.run().with_focus(run, || pair.run().inspector().nodes()), alone.run().inspector().nodes());
            assert_eq!(pair.run().with_focus(run, || SystemGuide::of(pair.run()).rules()), SystemGuide::of(alone.run()).rules());
        }
        assert_eq!(pair.stage().summaries().iter().map(|run| &*run.title).collect::<Vec<_>>(), ["Raft", "CP store"]);
    }
}

#[test]
fn links_saved_runs_and_files_keep_the_second_system() {
    let plan = compiled(&text("", &lose(toolkit::info("store").unwrap().messages[2].name))).plan;
    let mut lab = played(plan.clone(), 2 * SECOND);
    lab.run_mut().set_focus(RunSide::Second);
    let link = lab.run_mut().link(None);
    assert_eq!(link.behaviour, toolkit::info("raft").unwrap().behaviour);
    assert_eq!(Link::unpack(&link.pack().unwrap()).unwrap(), link);
    let json = serde_json::to_string(&SavedRun::new(plan.clone())).unwrap();
    assert_eq!(SavedRun::from_json(&json).unwrap().today().unwrap(), plan);
    assert_eq!(compiled(&write::run(&plan, None, 0).unwrap()).plan, plan);
}

#[test]
fn a_second_run_of_the_same_system_keeps_its_json() {
    assert_eq!(serde_json::to_string(&SecondRun::default()).unwrap(), r#"{"settings":[],"mutants":[]}"#);
}

#[test]
fn each_system_of_a_saved_run_has_its_own_version() {
    let second = SecondRun { system: Some("raft".into()), ..SecondRun::default() };
    let saved = |first, version| {
        let second = Some(SecondRun { behaviour: version, ..second.clone() });
        SavedRun { behaviour: first, plan: Plan { second, ..Plan::new("store", 3, 1) } }.today()
    };
    let latest = toolkit::info("store").unwrap().behaviour;
    assert_eq!(saved(1, None).unwrap().second.unwrap(), second);
    assert_eq!(saved(latest, Some(1)).unwrap().second.unwrap().mutants, ["dead_leader_bars"]);
    assert_eq!(saved(latest, Some(99)).unwrap_err().place, ".second.behaviour");
}

#[test]
fn a_system_that_cannot_take_the_plan_is_refused() {
    let pair = text("", "");
    let with = |system: &str| pair.replace("\"store\"\nchoices = { mode = \"cp\" }", &format!("\"{system}\""));
    assert_eq!(refusal(&with("stor")), "plan.second.system: unknown system `stor`");
    assert!(refusal(&with("clock")).starts_with("plan.second.system: clock cannot take the requests of this plan: "));
    assert!(refusal(&with("region")).starts_with("plan.second.system: region cannot run this plan"));
    assert!(refusal(&format!("{pair}settings = {{ pre_vote = 1 }}")).ends_with("store has no setting `pre_vote`"));
}

#[test]
fn conditions_are_checked_against_the_system_of_their_run() {
    let expecting = |that: &str| text(&format!("expect = [{{ that = \"{that}\" }}]"), "");
    let report = verify(&compiled(&expecting("1 server with role = leader and second 3 servers with role = replica"))).unwrap();
    assert!(report.passed(), "{:?}", report.checks);
    assert!(refusal(&expecting("second verdict election-safety = holds")).ends_with("store has no property `election-safety`"));
    assert!(refusal(&expecting("second 1 operation ok and 3 servers with role = replica")).contains("replica"));
}

#[test]
fn a_fault_on_a_kind_of_message_reaches_only_the_system_that_has_it() {
    let healthy = played(compiled(&text("", "")).plan, 2 * SECOND);
    for run in RunSide::BOTH {
        let events = (0..healthy.cursor().event).rev().filter_map(|n| healthy.run().session().log().event(n));
        let mut delivered = events.filter(|event| event.id.which() == run && event.kind == EventKind::Delivered);
        let kind = delivered.find(|event| event.peer.0 < 3).unwrap().sub;
        let name = healthy.run().session().part(run).info().messages[usize::from(kind)].name;

        let planned = played(compiled(&text("", &lose(name))).plan, 2 * SECOND);
        let mut acted = played(healthy.run().session().plan(), 1_500_000);
        let kind =
            SystemGuide::of(acted.run()).description().messages.iter().find(|known| known.name == name).map(|known| known.number);
        let set = ChannelPatch { loss_ppm: Some(1_000_000), ..ChannelPatch::default() };
        acted.act(Action::Channel(ChannelRule { select: Selector { kind, ..Selector::default() }, set })).unwrap();
        seek(&mut acted, 2 * SECOND);
        for lab in [planned, acted] {
            let other = toolkit::alone(&lab.run().session().plan(), run.other());
            assert!(other.faults.is_empty() && other.interventions.is_empty());
            assert_eq!(losses(&lab).map(|lost| lost > 0), RunSide::BOTH.map(|each| each == run), "{name}");
            let told = lab
                .run()
                .event_log()
                .recent(Level::Story, 1_000)
                .into_iter()
                .find(|row| row.key == "world.link-changed")
                .unwrap()
                .text;
            assert!(told.starts_with(&lab.run().labels().run_name(run)) && told.contains(name), "{told}");
        }
    }
}

#[test]
fn the_tally_counts_messages_and_time_per_decision() {
    let idle = played(compiled(&text("", "")).plan, SECOND - 1);
    assert_eq!(figure(&idle, RunSide::First, "messages"), None);
    let leader = idle.run().session().run().nodes().into_iter().find(|node| node.role.name() == "leader").unwrap().id;
    let put = |value| format!(r#"{{ at = "1 s", client = "client 1", ask = "put x {value}", of = "S{}" }}"#, leader.0 + 1);
    let mut plan = compiled(&text("", &format!("operations = [{}, {}]", put(1), put(2)))).plan;
    plan.workload.generator = None;
    let mut lab = played(plan, 2 * SECOND);

    // Raft: an append and its reply for each follower. The time is four hops and one write, without the wait for the first put.
    assert_eq!(figure(&lab, RunSide::First, "messages"), Some(4_000));
    assert_eq!(figure(&lab, RunSide::First, "decision-time"), Some(9_000));
    let events = (0..lab.cursor().event)
        .filter_map(|n| lab.run().session().log().event(n))
        .filter(|event| event.id.which() == RunSide::First);
    let between_servers =
        events.filter(|event| event.kind == EventKind::Delivered && event.peer.0 < 3 && event.node() < Some(NodeId(3)));
    assert_eq!(figure(&lab, RunSide::First, "all-messages"), Some(between_servers.count() as u64 * 500));
    // The store's client runs both phases itself, for both puts at once.
    assert_eq!(figure(&lab, RunSide::Second, "messages"), Some(0));
    assert_eq!(figure(&lab, RunSide::Second, "decision-time"), Some(9_000));

    let [first, second] = RunSide::BOTH.map(|run| lab.run().with_focus(run, || Tallies::of(lab.run()).figures()));
    assert!(first.iter().map(|figure| figure.id).eq(second.iter().map(|figure| figure.id)));
    assert_eq!(RunSide::BOTH.map(|run| figure(&lab, run, "stale-reads")), [None, Some(0)]);
    seek(&mut lab, SECOND / 2);
    seek(&mut lab, 2 * SECOND);
    assert_eq!(Tallies::of(lab.run()).figures(), first);
}

#[test]
fn answers_are_compared_only_while_both_systems_get_the_same_requests() {
    let generated = played(compiled(&text("", "").replace("put = 1", "put = 1, get = 1")).plan, 2 * SECOND);
    let [first, second] =
        RunSide::BOTH.map(|run| generated.run().with_focus(run, || generated.run().inspector().operations(100)));
    assert!(first.iter().zip(&second).any(|(a, b)| a.request == b.request && a.response != b.response));
    assert_eq!(RunPair::of(generated.run()).row().unwrap().difference, None);

    let scripted = r#"operations = [
  { at = "1 s", client = "client 1", ask = "put x 1", of = "S1" },
  { at = "1500 ms", client = "client 1", ask = "get x", of = "S3" },
]
faults = [{ at = "900 ms", do = { cut = { links = ["S1, S2 -> S3"] } } }]"#;
    let mut plan = compiled(&text("", scripted).replace("\"cp\"", "\"ap\"")).plan;
    plan.workload.generator = None;
    let difference = RunPair::of(played(plan, 3 * SECOND).run()).row().unwrap().difference.unwrap();
    assert_eq!(difference.text, "Client 1 sent \"get x\": Raft answers \"1\", but AP finds no value.");
}

#[test]
fn raft_and_multi_paxos_get_the_same_requests_and_need_one_round_trip_for_each() {
    let text =
        text("", "").replace("store", "paxos").replace("\"cp\"", "\"multi\"").replace("put = 1", "put = 1, get = 1, cas = 1");
    let lab = played(compiled(&text).plan, 3 * SECOND);
    let asked = |run| {
        lab.run()
            .with_focus(run, || lab.run().inspector().operations(100))
            .into_iter()
            .map(|row| (row.invoked_us, row.request, row.response))
    };
    assert!(asked(RunSide::First).count() > 5 && asked(RunSide::First).eq(asked(RunSide::Second)));
    assert_eq!(RunSide::BOTH.map(|run| figure(&lab, run, "messages")), [Some(4_000); 2]);
}

#[test]
fn a_view_of_one_system_says_that_the_other_lacks_it() {
    let lab = played(compiled(&text("view = \"replicas\"", "")).plan, 2 * SECOND);
    let label =
        |run, view| lab.run().with_focus(run, || lab.scene(view, &ViewOptions::sized(600.0, 400.0))).map(|scene| scene.label);
    assert_eq!(label(RunSide::Second, "log").unwrap(), "CP has no view \"Log\".");
    assert_eq!(label(RunSide::First, "replicas").unwrap(), "Raft has no view \"Replicas\".");
    assert!(!label(RunSide::First, "log").unwrap().contains("no view") && label(RunSide::First, "map").is_none());
}

#[test]
fn partners_are_the_systems_that_take_the_same_requests() {
    let titles =
        |plan: Plan| RunPair::of(played(plan, 0).run()).partners().into_iter().map(|partner| partner.title).collect::<Vec<_>>();
    let plan = compiled(&text("", "")).plan;
    let of_raft = titles(plan.alone(RunSide::First));
    assert_eq!(of_raft, ["Multi-Paxos", "PBFT", "HotStuff", "CP store", "AP store", "Two-phase commit"]);
    assert!(titles(plan.alone(RunSide::Second)).contains(&"Raft".to_owned()));
    assert_eq!(titles(Plan::new("clock", 3, 1)), [""; 0]);
}
