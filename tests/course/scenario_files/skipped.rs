//! Every part of a plan takes effect, or is named with its reason.

use netsplit_base::{NodeId, RunSide};
use netsplit_contract::inspect::NodeStatus;
use netsplit_lab::file_notices::ScenarioSource;
use netsplit_lab::inspect::settings::RunSettings;
use netsplit_lab::playback::{Goals, Playback};
use netsplit_lab::verified_runs::VerifiedRuns;
use netsplit_scenario::{Compiled, compile, file, library, verify};
use netsplit_sim::plan::{Action, Plan, PlannedAction};
use netsplit_timeline::Session;
use netsplit_toolkit::{info, open};
use netsplit_words::Lang;

fn scenario(system: &str, rest: &str) -> Compiled {
    let servers = match system {
        "router" | "region" => "servers = 8,",
        "bus" => "",
        "pbft" => "servers = 4,",
        "rpc" => "servers = 1,",
        _ => "servers = 3,",
    };
    let mode = if system == "region" { "choices.mode = 'one_writer'" } else { "" };
    let text = format!("system = '{system}'\n[plan]\ncluster = {{ {servers} clients = 2 }}\nend = '2 s'\n{mode}\n{rest}");
    file::read("own.toml", &text).unwrap_or_else(|errors| panic!("{text}: {errors:#?}")).1
}

fn session(plan: Plan) -> Session {
    Session::open(plan, Default::default(), open).expect("the plan opens")
}

/// The notices that the page shows for a file, as `path: text`.
fn notices(system: &str, rest: &str) -> Vec<String> {
    let scenario = scenario(system, rest);
    let lab = Playback::of_lesson(session(scenario.plan.clone()), Lang::En, scenario);
    RunSettings::of(lab.run()).all_notices().into_iter().map(|row| format!("{}: {}", row.path, row.text)).collect()
}

/// These actions, all at 1 s.
fn faults(actions: &[&str]) -> String {
    actions.iter().map(|action| format!("[[plan.faults]]\nat = '1 s'\ndo.{action}\n")).collect()
}

#[test]
fn any_node_of_any_system_can_be_down_from_the_start() {
    assert_eq!(library::playgrounds().count(), 12);
    for playground in library::playgrounds() {
        let plan = compile(playground, info(&playground.system).unwrap()).unwrap().plan;
        for node in (0..plan.cluster.nodes() as u16).map(NodeId) {
            for (action, status) in [(Action::Crash(node), NodeStatus::Crashed), (Action::Pause(node), NodeStatus::Paused)] {
                let mut planned = session(Plan { faults: vec![PlannedAction { at_us: 0, action }], ..plan.clone() });
                planned.seek_time(20_000);
                assert_eq!(
                    (planned.run().status(node), planned.whole().violation_count()),
                    (Some(status), 0),
                    "{}",
                    playground.id
                );
            }
        }
        let mut lab = Playback::new(session(plan), Lang::En, Goals::default(), 1.0);
        lab.act(Action::Crash(NodeId(0))).expect("an action before the first event");
        let mut replay = session(lab.run().session().plan());
        replay.seek_time(0);
        for which in RunSide::BOTH {
            assert_eq!(replay.part(which).status(NodeId(0)), Some(NodeStatus::Crashed), "{}", playground.id);
        }
    }
}

#[test]
fn an_action_at_the_start_takes_effect() {
    for (system, faults, that) in [
        ("raft", "{ at = '0 s', do.crash = 'S2' }, { at = '0 s', do.crash = 'S3' }", "no event raft.becomes-leader"),
        ("raft", "{ at = '0 s', do.choose = 'timer election of S3' }", "S3.role = leader"),
        ("raft", "{ at = '0 s', do.request = { client = 'c1', ask = 'put x 7' } }", "1 operations ok"),
        ("region", "{ at = '0 s', do.system = { verb = 'failover', node = 'Ireland' } }", "event world.system"),
        ("clock", "{ at = '0 s', do.system = { verb = 'event', node = 'S1' } }", "event clock.acts at S1"),
        ("clock", "{ at = '1 us', do.system = { verb = 'send', node = 'S1', args = [2] } }", "event clock.receives at S2"),
    ] {
        let rest = format!("faults = [{faults}]\n[[expect]]\nthat = '{that}'");
        assert!(verify(&scenario(system, &rest)).unwrap().passed(), "{rest}");
        assert_eq!(notices(system, &rest), [""; 0]);
    }
}

#[test]
fn a_fault_that_does_nothing_is_named_with_its_reason() {
    const LOSSY: &str = "channel = { from = ['S3'], loss = '100 %' }";
    let cases: [(&str, &[&str], &str); 13] = [
        ("raft", &["restart-empty = 'S2'"], "The node is running."),
        ("store", &["pause = 'S2'", "restart = 'S2'"], "paused, not crashed"),
        ("commit", &["crash = 'S2'", "crash = 'S2'"], "already crashed"),
        ("raft", &["request = { client = 'c1', ask = 'put x' }"], "put takes one number"),
        ("raft", &["drop = 'message 900 from S1 to S2'"], "not in flight"),
        ("raft", &["choose = 'timer heartbeat of S2'"], "not pending"),
        ("raft", &["system = { verb = 'transfer-leadership', node = 'S2', args = [3] }"], "it is not the leader"),
        ("region", &["system = { verb = 'failover', node = 'Virginia' }"], "already the writer"),
        ("raft", &["cut.links = ['S1 -> S2']", "heal = ['S2 -> S1']"], "None of these links is cut"),
        ("raft", &["cut.isolate = 'S1'", "reset-channels = true"], "No earlier action"),
        ("raft", &[LOSSY, "channel.loss = '0 %'", LOSSY], "does not reach"),
        ("raft", &["disk = { node = 'S2', act.misdirect = 0 }"], "No later write"),
        ("pbft", &["traitor = { node = 'S2', lie = 'wrong-number' }"], "no message that this lie applies to"),
    ];
    for (system, actions, reason) in cases {
        let (found, path) = (notices(system, &faults(actions)), format!("plan.faults[{}]", actions.len() - 1));
        assert!(matches!(&found[..], [one] if one.starts_with(&path) && one.contains(reason)), "{actions:?}: {found:#?}");
    }
}

#[test]
fn a_repair_is_named_unless_it_follows_its_fault() {
    let ask = |request: &str| format!("request = {{ client = 'c1', ask = '{request}' }}");
    let own = |fault: &str, repair: &str| [fault.to_owned(), repair.to_owned()];
    let disk = |on: &str, off: &str| [on, off].map(|act| format!("disk = {{ node = 'S2', act.{act} }}"));
    for (system, [fault, repair], reason) in [
        ("router", ["drain Ireland", "undrain Ireland"].map(ask), "is not draining Ireland"),
        ("router", ["fail Ireland 30", "fail Ireland 0"].map(ask), "no injected errors"),
        ("router", ["slow Ireland 30", "slow Ireland 0"].map(ask), "no added delay"),
        ("raft", disk("full = true", "full = false"), "does not have the fault"),
        ("store", disk("torn-tail = '50 %'", "torn-tail = '0 %'"), "does not have the fault"),
        ("lock", ["500", "0"].map(|ppm| format!("clock-rate = {{ node = 'S2', ppm = {ppm} }}")), "does not have the fault"),
        ("rpc", ["5 ms", "0 s"].map(|time| format!("slow = {{ node = 'S1', service = '{time}', queue = 9 }}")), "does not have"),
        ("pbft", ["silent", "truth"].map(|lie| format!("traitor = {{ node = 'S2', lie = '{lie}' }}")), "does not have the fault"),
        ("raft", own("channel.loss = '5 %'", "channel.loss = '0 %'"), "No link has the loss"),
        ("raft", own("cut.isolate = 'S1'", "heal = []"), "None of these links"),
        ("raft", own("channel.loss = '5 %'", "reset-channels = true"), "No earlier action"),
    ] {
        for list in ["faults", "actions"] {
            let at = |time: &str, action: &str| format!("[[plan.{list}]]\nat = '{time}'\ndo.{action}\n");
            let (alone, path) = (notices(system, &at("1 s", &repair)), format!("plan.{list}[0]"));
            assert!(matches!(&alone[..], [one] if one.starts_with(&path) && one.contains(reason)), "{repair}: {alone:#?}");
            assert_eq!(notices(system, &(at("300 ms", &fault) + &at("1 s", &repair))), [""; 0], "{repair}");
        }
    }
}

#[test]
fn a_redrive_or_a_fix_without_its_cause_is_named() {
    let repair = "system = { verb = 'repair', node = 'Fraud check' }";
    let poison = "request = { client = 'c1', ask = 'poison book' }";
    for (system, actions, reason) in [
        ("bus", &["system = { verb = 'redrive', node = 'Bus' }"][..], "no dead letter"),
        ("bus", &["system = { verb = 'replay', node = 'Bus' }"], "no archived event"),
        ("bus", &[repair], "no client sends a poison order"),
        ("bus", &[poison, repair, repair], "can already read"),
        ("rpc", &["request = { client = 'c1', ask = 'redrive x' }"], "no request for x"),
    ] {
        let found = notices(system, &faults(actions));
        assert!(matches!(&found[..], [one] if one.contains(reason)), "{actions:?}: {found:#?}");
    }
}

#[test]
fn a_limit_at_which_a_node_stops_fails_the_verification() {
    let traffic = "generator = { from = '10 ms', until = '2 s', every = '20 ms to 40 ms', keys = 1, mix = { put = 1, get = 3 } }";
    let doubling = scenario("clock", &format!("settings.versions = 1\nmutants = ['tick_on_read']\n{traffic}"));
    let found = VerifiedRuns::of(&doubling, &ScenarioSource::BuiltIn).unwrap().own.flaws;
    assert!(matches!(&found[..], [one] if one.message.contains("limit of 2000 siblings")), "{found:#?}");
}

#[test]
fn another_part_that_does_nothing_is_named_with_its_reason() {
    let paused = "operations = [{ at = '1.5 s', client = 'c1', ask = 'get x' }]\n".to_owned() + &faults(&["pause = 'c1'"]);
    for (system, rest, path, reason) in [
        ("router", "network.delay = '3 s'", "plan.network.delay", "distances"),
        ("region", "network.delay = '3 s'", "plan.network.delay", "distances"),
        ("store", "network.delay = '3 s'\nsettings.continents = 1", "plan.network.delay", "distances"),
        ("raft", "network.reorder_by = '3 ms'", "plan.network.reorder_by", "no message is reordered"),
        ("raft", "network.rules = [{ from = ['c1'], to = ['c2'], loss = '5 %' }]", "plan.network.rules[0]", "no message"),
        ("raft", "clocks = [{ node = 'S1', rate_ppm = 5 }, { node = 'S1', rate_ppm = 7 }]", "plan.clocks[0]", "a later one"),
        ("raft", "disk = { lose_unsynced = '0 %', torn_tail = '50 %' }", "plan.disk.torn_tail", "no crash loses"),
        ("raft", "settings.closed_loop = 1", "plan.settings.closed_loop", "without a generator"),
        ("bus", "settings.stock = 1", "plan.settings.stock", "a design with a saga"),
        ("raft", &paused, "plan.operations[0]", "The client is paused."),
        ("clock", "operations = [{ at = '1 s', client = 'c1', ask = 'send S1' }]", "plan.operations[0]", "ignores a command"),
        (
            "raft",
            "generator = { from = '3 s', until = '4 s', every = '1 s', keys = 1, mix.put = 1 }",
            "plan.generator",
            "no request",
        ),
        ("raft", "actions = [{ at = '3 s', do.crash = 'S1' }]", "plan.actions[0]", "The run ends"),
        ("raft", "actions = [{ at = '1 s', do.resume = 'S1' }]", "plan.actions[0]", "not paused"),
        ("raft", "[[steps]]\ntext = 'Go'\ndo.restart = 'S1'\nuntil = 'S1.status = running'", "steps[0].do", "is running"),
        ("raft", "[[steps]]\ntext = 'Go'\ndo.crash = 'leader'\nuntil = 'time >= 1 s'", "steps[0].do", "leader"),
    ] {
        let found = notices(system, rest);
        assert!(matches!(&found[..], [one] if one.starts_with(path) && one.contains(reason)), "{rest}: {found:#?}");
    }
}

#[test]
fn a_part_that_takes_effect_is_not_named() {
    let after_step = faults(&["restart = 'S1'"]) + "[[steps]]\ntext = 'Go'\ndo.crash = 'S1'\nuntil = 'S1.status = crashed'";
    for rest in [
        faults(&["crash = 'S2'", "restart-empty = 'S2'"]).as_str(),
        &faults(&["hold = ['S1 -> S2']", "heal = []", "channel.loss = '5 %'", "reset-channels = true"]),
        &after_step,
        "network = { delay = '3 ms', rules = [{ from = ['S1'], delay = '1 min' }] }",
    ] {
        assert_eq!(notices("raft", rest), [""; 0], "{rest}");
    }
}
