//! Actions in a system's own terms, on a toy system: `ring S3` makes S1 send a message to S3, unless the bell is muted.

use crate::support::influence::Change;
use crate::support::swarm::{Spec, system_actions};
use netsplit_base::random::Sequence;
use netsplit_base::{Encoder, Level, LocalTime, NodeId, RunSide, encode_fields};
use netsplit_contract::checker::Checker;
use netsplit_contract::inspect::{Fill, RoleView, SystemInfo, Verdict};
use netsplit_contract::run::Run;
use netsplit_contract::system::{CheckedWorld, NodeDisplay, System};
use netsplit_contract::validate::OpenError;
use netsplit_node::{self as node, Core, Effects, Input, Outcome, messages};
use netsplit_scenario::{compile, file, toml, write};
use netsplit_share::saved::SavedRun;
use netsplit_shared_views::sentences::{action_sentence, action_title};
use netsplit_sim::pair::SecondRun;
use netsplit_sim::plan::{Action, Cluster, Generator, Intervention, Operation, Plan, PlannedAction, Refusal, Setting};
use netsplit_sim::trace::{Event, EventKind};
use netsplit_sim::{Deployment, World};
use netsplit_timeline::{Error, Session};
use netsplit_toolkit::{self as toolkit, Entry, live, open_with};
use netsplit_words::{Lang, Names};
use std::convert::Infallible;
use std::sync::LazyLock;

const S1: NodeId = NodeId(0);
const S2: NodeId = NodeId(1);
const S3: NodeId = NodeId(2);
const CLIENT: NodeId = NodeId(3);
const END_US: u64 = 2_000_000;

#[derive(Clone, Debug)]
enum Message {
    Ring { times: u64 },
}

encode_fields!(enum Message by node::Message::kind { Ring { times } });

impl node::Message for Message {
    messages! {
        Message::Ring { .. } => Ring, OneWay, Control;
    }
}

#[derive(Clone, Debug, Default)]
struct Node {
    heard: u64,
}

encode_fields!(Node { heard });

#[derive(Clone, Debug)]
struct Order {
    to: NodeId,
    times: u64,
}

encode_fields!(Order { to, times });

impl Core for Node {
    type Message = Message;
    type Record = u32;
    type Timer = Infallible;
    type Request = Order;
    type Response = u32;

    fn handle(&mut self, _: LocalTime, input: Input<Node>, out: &mut Effects<Node>) {
        match input {
            // A client's own operation stays open.
            Input::Request { request: Order { times: 0, .. }, .. } => {}
            Input::Request { op, request: Order { to, times } } => {
                out.send(to, Message::Ring { times });
                out.reply(op, Outcome::Ok(0));
            }
            Input::Message { message: Message::Ring { times }, .. } => self.heard += times,
            _ => {}
        }
    }
}

#[derive(Clone)]
struct NoChecks;

impl Checker<Bells> for NoChecks {
    fn step(&mut self, _: &Event, _: &World<Bells>) {}

    fn verdicts(&self, _: &World<Bells>) -> Vec<Verdict> {
        Vec::new()
    }

    fn violation_count(&self) -> u32 {
        0
    }

    fn encode_state(&self, _: &World<Bells>, _: &mut Encoder) {}
}

#[derive(Clone)]
struct Bells {
    is_muted: bool,
}

impl Deployment for Bells {
    type Node = Node;

    const ACTIONS: &'static [&'static str] = &["ring", "knock"];

    fn boot(&self, _: NodeId) -> Node {
        Node::default()
    }

    fn generate(&self, _: &Generator, _: NodeId, _: u32, _: &mut Sequence) -> Order {
        Order { to: S1, times: 0 }
    }

    fn parse(&self, _: &Operation) -> Result<Order, String> {
        Ok(Order { to: S1, times: 0 })
    }

    fn action(&self, verb: &str, to: NodeId, args: &[u64]) -> Result<(NodeId, Order), String> {
        if self.is_muted || to == S1 {
            return Err("this bell is muted".to_owned());
        }
        Ok((if verb == "ring" { S1 } else { CLIENT }, Order { to, times: args.first().copied().unwrap_or(1) }))
    }
}

/// A setting of Raft whose value 0 mutes the bells.
const LOUD: &str = "pre_vote";

impl System for Bells {
    type Checks = NoChecks;

    fn info() -> &'static SystemInfo {
        static INFO: LazyLock<SystemInfo> = LazyLock::new(|| SystemInfo {
            id: "bells",
            messages: <Message as node::Message>::KINDS,
            views: &["cluster"],
            settings: toolkit::info("raft").expect("Raft").settings,
            ..SystemInfo::default()
        });
        &INFO
    }

    fn deploy(plan: &Plan) -> Result<Bells, OpenError> {
        Ok(Bells { is_muted: plan.setting(LOUD) == Some(0) })
    }

    fn checks(&self, _: Cluster) -> NoChecks {
        NoChecks
    }

    fn portray(_: &World<Bells>, _: NodeId) -> NodeDisplay {
        NodeDisplay::plain(RoleView { key: "bells.role.bell", letter: 'B', fill: Fill::Outline }, Vec::new(), None::<Infallible>)
    }

    fn request_text(_: &Order) -> String {
        String::new()
    }

    fn response_text(_: &u32) -> String {
        String::new()
    }
}

static ENTRY: Entry = Entry::new("bells", Bells::info, live::<Bells>);

fn action(verb: &str, node: NodeId, args: &[u64]) -> Action {
    Action::System { verb: verb.to_owned(), node, args: args.to_vec(), text: String::new() }
}

/// Three servers and a client. The actions are planned for 1 s.
fn plan(faults: &[Action]) -> Plan {
    let faults = faults.iter().map(|action| PlannedAction { at_us: 1_000_000, action: action.clone() }).collect();
    Plan { cluster: Cluster { servers: 3, clients: 1 }, faults, ..Plan::new("bells", 3, 1) }
}

/// A pair in which only the runs in `loud` accept actions.
fn pair(faults: &[Action], loud: [bool; 2]) -> Plan {
    let [settings, second] = loud.map(|is_loud| vec![Setting { name: LOUD.into(), value: is_loud.into() }]);
    Plan { settings, second: Some(SecondRun { settings: second, ..SecondRun::default() }), ..plan(faults) }
}

fn at(at_us: u64, plan: Plan) -> Session {
    let mut session = Session::open(plan, Default::default(), |plan| open_with(&ENTRY, plan)).expect("it opens");
    session.seek_time(at_us);
    session
}

fn heard(run: &dyn Run, node: NodeId) -> u64 {
    CheckedWorld::<Bells>::of(run).expect("bells").world().core(node).heard
}

fn events(session: &Session, from: u64) -> Vec<Event> {
    session.log().events(from..session.log().event_count()).into_iter().map(|(_, event)| event).collect()
}

#[test]
fn the_handling_node_gets_the_request_and_the_history_does_not() {
    let mut session = at(500_000, plan(&[action("ring", S2, &[])]));
    let event = session.edit().act(action("ring", S3, &[5])).unwrap().event;
    assert_eq!((event.kind, event.node(), event.by_hand()), (EventKind::Acted, Some(S1), true));
    assert_eq!((event.class().key, event.class().level), ("world.system", Level::Story));
    session.seek_time(END_US);
    assert_eq!([S2, S3].map(|node| heard(session.run(), node)), [1, 5]);
    assert_eq!(session.run().operation_count(), 0);
    assert_eq!(session.log().marks().iter().map(|mark| mark.at_us).collect::<Vec<_>>(), [500_000, 1_000_000]);
}

#[test]
fn a_reply_completes_no_operation_of_the_handling_client() {
    let operation = Operation { verb: "wait".into(), key: "x".into(), args: Vec::new(), target: None };
    let session = at(END_US, plan(&[Action::Request { client: CLIENT, operation }, action("knock", S2, &[])]));
    assert_eq!(heard(session.run(), S2), 1);
    assert_eq!((session.run().operation_count(), session.run().operations_with("pending")), (1, 1));
}

#[test]
fn a_handling_node_that_is_down_or_paused_refuses_the_user_and_skips_the_plan() {
    for (fault, why) in [(Action::Crash(S1), "handler-down"), (Action::Pause(S1), "handler-paused")] {
        let mut session = at(END_US, plan(&[fault, action("ring", S3, &[])]));
        assert_eq!(events(&session, 0).last().map(|event| event.kind), Some(EventKind::Missed));
        assert!(
            matches!(session.edit().act(action("ring", S3, &[])), Err(Error::Refused(Refusal::NothingToDo(key))) if key == why)
        );
        assert_eq!(heard(session.run(), S3), 0);
    }
    assert!(at(END_US, plan(&[Action::Crash(S3)])).edit().act(action("ring", S3, &[])).is_ok(), "the named node may be down");
}

#[test]
fn a_bad_action_is_refused_with_its_reason() {
    for (bad, why) in [
        (action("sing", S2, &[]), "there is no action \"sing\""),
        (action("ring", S1, &[]), "this bell is muted"),
        (action(&"x".repeat(33), S2, &[]), "the verb of an action has at most 32 characters"),
        (action("ring", S2, &[1; 9]), "an action has at most 8 arguments"),
        (
            Action::System { verb: "ring".into(), node: S2, args: Vec::new(), text: "loud".into() },
            "the action \"ring\" takes no text",
        ),
    ] {
        let error = open_with(&ENTRY, &plan(&[Action::Crash(S2), bad.clone()])).err().expect("it does not open");
        // A list of verbs would not help where the system itself refuses.
        let is_well_formed = why.contains("muted") || why.contains("no text");
        let hint = if is_well_formed { "change the action, or the settings and the cluster" } else { "known: ring, knock" };
        assert_eq!((&*error.place, &*error.message, &*error.hint), ("faults[1]", why, hint));
        assert!(
            matches!(at(1, plan(&[])).edit().act(bad), Err(Error::Refused(Refusal::BadOperation(text))) if text.starts_with(why))
        );
    }
    let nowhere = action("ring", NodeId(9), &[]);
    assert!(matches!(at(1, plan(&[])).edit().act(nowhere.clone()), Err(Error::Refused(Refusal::NoSuchNode(_)))));
    assert_eq!(open_with(&ENTRY, &plan(&[nowhere])).err().map(|error| error.code), Some("no-such-node"));
}

#[test]
fn a_recorded_action_needs_only_a_known_verb_to_open() {
    let opens = |action| {
        let interventions = vec![Intervention::new(Default::default(), 0, action)];
        open_with(&ENTRY, &Plan { interventions, ..plan(&[]) }).is_ok()
    };
    assert!(opens(action("ring", S1, &[])) && !opens(action("sing", S2, &[])));
}

#[test]
fn in_a_pair_an_action_reaches_the_runs_that_accept_it() {
    let planned = [action("ring", S2, &[])];
    for loud in [[true, true], [true, false], [false, true]] {
        let mut session = at(500_000, pair(&planned, loud));
        session.edit().act(action("ring", S3, &[])).expect("one run accepts it");
        session.seek_time(END_US);
        for node in [S2, S3] {
            assert_eq!(RunSide::BOTH.map(|which| heard(session.part(which), node)), loud.map(u64::from));
        }
        assert_eq!(session.log().marks().iter().map(|mark| mark.at_us).collect::<Vec<_>>(), [500_000, 1_000_000], "{loud:?}");
        assert_eq!(at(END_US, session.plan()).fingerprint(), session.fingerprint());
    }
    assert!(open_with(&ENTRY, &pair(&planned, [false, false])).is_err());
    assert!(at(1, pair(&[], [false, false])).edit().act(action("ring", S3, &[])).is_err());
}

#[test]
fn the_cone_of_a_fork_starts_at_the_handling_node() {
    let mut session = at(END_US, plan(&[Action::Pause(S2)]));
    session.seek_time(500_000);
    let from = session.cursor().position;
    let original = events(&session, from);
    session.edit().act(action("ring", S3, &[])).unwrap();
    session.seek_time(END_US);
    let changed = events(&session, from);
    let change = Change::of(&session.plan().interventions[0], session.plan().cluster, &original, &changed);
    assert_eq!(change.outside(&original, &changed), None);
    assert_eq!(change.nodes.keys().copied().collect::<Vec<_>>(), [S1, S3]);
}

#[test]
fn the_swarm_draws_accepted_actions_in_some_runs() {
    let spec = Spec { start_us: 1_000_000, end_us: 20_000_000, damaged_disks_max: 0, amnesia: false };
    let run = open_with(&ENTRY, &plan(&[])).unwrap();
    let drawn = |seed, verbs| system_actions(&Plan { seed, ..plan(&[]) }, &spec, verbs, |action| run.accepts(action).is_ok());
    let runs: Vec<_> = (0..40).map(|seed| drawn(seed, run.action_verbs())).collect();
    assert!((10..30).contains(&runs.iter().filter(|faults| faults.is_empty()).count()));
    let all = runs.concat();
    assert!(all.iter().all(|planned| matches!(planned.action, Action::System { node: S2 | S3, .. })));
    for known in Bells::ACTIONS {
        assert!(all.iter().any(|planned| matches!(&planned.action, Action::System { verb, .. } if verb == known)));
    }
    assert!((0..40).all(|seed| drawn(seed, &[]).is_empty()));
}

#[test]
fn a_verb_without_texts_has_a_common_sentence() {
    let (ring, names) = (action("ring", S3, &[5]), Names::new(Bells::info(), plan(&[]).cluster));
    assert_eq!(action_sentence(Lang::En, &ring, true, None, &names), "You apply the action \"ring 5\" to S3.");
    assert_eq!(action_title(Lang::En, &ring, &names), "S3: ring 5");
}

#[test]
fn a_saved_run_keeps_the_action() {
    let plan = Plan { system: "raft".into(), ..plan(&[action("ring", S3, &[u64::MAX, 2])]) };
    let json = netsplit_json::to_json(&SavedRun::new(plan.clone()));
    assert_eq!(SavedRun::from_json(&json).unwrap().plan, plan);
    let short: Action = serde_json::from_str(r#"{"system":{"verb":"ring","node":2}}"#).unwrap();
    assert_eq!(short, action("ring", S3, &[]));
    assert_eq!(serde_json::to_string(&short).unwrap(), r#"{"system":{"verb":"ring","node":2,"args":[]}}"#);
}

const FILE: &str = r#"
system = "bells"

[[steps]]
text = "Ring S2"
do = { system = { verb = "ring", node = "S2" } }
until = "after 1 s"

[plan]
cluster = { servers = 3, clients = 1 }
end = "2 s"
faults = [{ at = "1 s", do = { system = { verb = "ring", node = "S3", args = [5, "18446744073709551615"] } } }]
"#;

#[test]
fn a_scenario_file_keeps_the_action() {
    let scenario = toml::parse("bells.toml", FILE).unwrap();
    assert_eq!(toml::parse("again.toml", &write::lesson(&scenario)).unwrap(), scenario);
    assert_eq!(compile(&scenario, Bells::info()).unwrap().plan.faults, plan(&[action("ring", S3, &[5, u64::MAX])]).faults);
}

#[test]
fn a_scenario_file_reports_an_unknown_verb_in_steps_and_faults() {
    let errors = file::read("raft.toml", &FILE.replace("bells", "raft")).unwrap_err();
    let mut paths: Vec<&str> = errors.iter().map(|error| &*error.place.path).collect();
    paths.sort_unstable();
    assert_eq!(paths, ["plan.faults[0].do.system", "steps[0].do.system"]);
    assert!(errors.iter().all(|error| error.message == "there is no action \"ring\""));
}
