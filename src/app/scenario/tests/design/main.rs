//! Designs, derived sizes and the texts of actions, from a file to a run and back. The system is `toy`.

mod toy;

use netsplit_base::{NodeId, RunSide};
use netsplit_json::to_json;
use netsplit_scenario::schema::Scenario;
use netsplit_scenario::{Compiled, file, toml, verify, verify_fix, verify_twin, write};
use netsplit_sim::pair::SecondRun;
use netsplit_sim::plan::{Action, Cluster, Plan};
use netsplit_toolkit as toolkit;
use netsplit_toolkit::registry::Package;

static TOY: Package = Package { entry: &toy::ENTRY, scenarios: &[], free_play: &[] };
netsplit_base::link![TOY, netsplit_raft::rows::PACKAGE, netsplit_raft::rows::ENGLISH];

const FILE: &str = r#"system = "toy"
expect = [{ that = "Billing-queue.status = crashed and event world.system at Mail" }]

[plan]
cluster = { clients = 1 }
end = "2 s"
nodes = [{ node = "Mail" }]
faults = [
  { at = "1 s", do = { crash = "Billing queue" } },
  { at = "1 s", do = { pause = "client 1" } },
  { at = "1 s", do = { system = { verb = "label", node = "Mail", text = '{"a": ["<b>"]}' } } },
]

[plan.design]
z = [1.5, 3.0, -9007199254740993, true, "", [], {}]
all = [{ seed = "1" }]

[[plan.design.queues]]
name = "Billing queue"
pattern = { detail-type = ["a\"b"], "$or" = [{ "x.y" = [] }] }

[[plan.design.queues]]
name = "Mail"
"#;

const DESIGN: &str = concat!(
    r#"{"z":[1.5,3.0,-9007199254740993,true,"",[],{}],"all":[{"seed":"1"}],"#,
    r#""queues":[{"name":"Billing queue","pattern":{"detail-type":["a\"b"],"$or":[{"x.y":[]}]}},{"name":"Mail"}]}"#
);

/// The same nodes as in [`FILE`], in another design.
const SAME_NODES: &str = r#"queues = [{ name = "Billing queue" }, { name = "Mail" }]"#;

#[track_caller]
fn read(text: &str) -> (Scenario, Compiled) {
    file::read("toy.toml", text).unwrap_or_else(|errors| panic!("{errors:#?}"))
}

/// The only error of a file: its line, column and message.
#[track_caller]
fn error(text: &str) -> (u32, u32, String) {
    let errors = file::read("toy.toml", text).expect_err("an error");
    assert_eq!(errors.len(), 1, "{errors:#?}");
    (errors[0].place.line, errors[0].place.column, errors[0].message.clone())
}

#[test]
fn a_file_gives_the_design_in_its_order_and_the_size_follows() {
    let (_, compiled) = read(FILE);
    assert_eq!(compiled.plan.design.as_deref(), Some(DESIGN));
    assert_eq!(compiled.plan.cluster, Cluster { servers: 2, clients: 1 });
    assert_eq!(compiled.plan.nodes[0].node, NodeId(1));
    assert!(matches!(&compiled.plan.faults[2].action, Action::System { text, .. } if text == r#"{"a": ["<b>"]}"#));
    assert!(verify(&compiled).unwrap().passed());
}

#[test]
fn designs_and_texts_survive_every_format() {
    let (scenario, compiled) =
        read(&format!("{FILE}[twin.design]\n{SAME_NODES}\n[fix]\nlabel = 'a'\n[fix.plan.design]\n{SAME_NODES}"));
    assert_eq!(toml::parse("toy.toml", &write::lesson(&scenario)).unwrap(), scenario);
    assert_eq!(read(&write::run(&compiled.plan, None, 0).unwrap()).1.plan, compiled.plan);
    assert_eq!(postcard::from_bytes::<Scenario>(&postcard::to_allocvec(&scenario).unwrap()).unwrap(), scenario);
    let json = serde_json::to_string(&scenario).unwrap();
    assert!(json.contains(&format!(r#""design":{DESIGN}"#)));
    assert_eq!(serde_json::from_str::<Scenario>(&json).unwrap(), scenario);
    assert_eq!(serde_json::from_str::<Plan>(&to_json(&compiled.plan)).unwrap(), compiled.plan);
    assert!(!to_json(&Plan::new("raft", 3, 1)).contains("design"));
    let with_null = Plan { design: Some(DESIGN.replace("true", "null")), ..compiled.plan };
    assert!(write::run(&with_null, None, 0).unwrap_err().message.contains("null"));
}

#[test]
fn an_error_in_the_design_has_its_line_and_column_and_no_echo() {
    let nameless = "a queue needs a name".to_owned();
    assert_eq!(error(&FILE.replace("name = \"Mail\"", "name = 7")), (23, 8, nameless.clone()));
    assert_eq!(error(&FILE.replace("name = \"Mail\"", "nome = 7")), (22, 1, nameless.clone()));
    assert_eq!(error(&format!("{FILE}[twin.design]\nqueues = [{{ name = 7 }}]")), (25, 20, nameless));
    let (line, column, _) = error(&format!("{FILE}[fix]\nlabel = 'a'\n[fix.plan.design]\nqueues = [{{ name = 7 }}]"));
    assert_eq!((line, column), (27, 20));
    assert_eq!(error(&FILE.replace("1.5", "1979-05-27")), (15, 6, "a design cannot hold dates, times, `inf` or `nan`".into()));
    assert_eq!(error(&FILE.replace("\"toy\"", "\"raft\"")), (14, 1, "raft takes no design".into()));
    assert_eq!(error("system = 'raft'\n[plan]\ncluster = {}\nend = '1 s'").2, "a cluster cannot have 0 servers");
}

#[test]
fn a_condition_names_a_node_with_a_space_or_a_hyphen() {
    let lesson = |name: &str| read(&FILE.replace("at Mail", name)).1.lesson;
    assert_eq!(lesson("at Billing queue"), lesson("at Billing-queue"));
}

#[test]
fn a_design_past_the_limits_is_refused() {
    let nested = |depth: usize| format!("{}{}", "[".repeat(depth), "]".repeat(depth));
    let open = |design: String| toolkit::open(&toolkit::sized(Plan { design: Some(design), ..read(FILE).1.plan })).map(drop);
    let with = |value: &str| DESIGN.replacen('{', &format!(r#"{{"more":{value},"#), 1);
    let padding = |length: usize| format!("\"{}\"", "x".repeat(length - with("\"\"").len()));
    assert_eq!([with(&nested(31)), with(&padding(65_536))].map(open), [Ok(()), Ok(())]);
    for (design, why) in [
        (with(&nested(32)), "nested too deeply"),
        (with(&padding(65_537)), "65537 bytes"),
        ("[]".to_owned(), "not an object"),
        ("{".to_owned(), "not JSON"),
    ] {
        let error = open(design).unwrap_err();
        assert!(error.place == "design" && error.message.contains(why), "{error}");
    }
    for depth in [40, 70] {
        assert!(error(&FILE.replace("1.5", &nested(depth))).2.contains("nested too deeply"));
    }
    let long_paths = format!("{} = [{}]\nall =", "k".repeat(100_000), "1,".repeat(10_000));
    assert!(error(&FILE.replace("all =", &long_paths)).2.contains("too large"));
}

#[test]
fn a_setting_adjusts_the_size_in_a_switch_a_fix_and_an_override() {
    let lesson = "[fix]\nlabel = 'a'\nplan = { settings = { checked = 1 } }\nexpect = [{ that = 'Fraud-check.status = running' }]\n\
        [[switches]]\nlabel = 'b'\noptions = [{ label = 'off' }, { label = 'on', settings = { checked = 1 } }]";
    let text = FILE.replace("{ clients = 1 }", "{ servers = 2, clients = 1 }") + lesson;
    let (_, compiled) = read(&text);
    let switch = &compiled.lesson.switches[0];
    let on = switch.switched(1, compiled.plan.clone()).unwrap();
    assert_eq!((on.cluster.servers, &on.faults[1].action, on.design.as_deref()), (3, &Action::Pause(NodeId(3)), Some(DESIGN)));
    assert_eq!(switch.switched(0, on.clone()).unwrap(), compiled.plan);
    assert!(verify_fix(&compiled).unwrap().unwrap().passed());
    assert!(compiled.for_plan(&on).lesson.is_fix);
    let set = |scenario: &mut Scenario| _ = scenario.plan.settings.insert("checked".into(), 1);
    assert_eq!(file::read_changed("toy.toml", &text[..text.find("[fix]").unwrap()], set).unwrap().1.plan, on);
}

#[test]
fn a_fix_or_twin_replaces_the_design() {
    let fix = "[fix]\nlabel = 'a'\n[fix.plan.design]\nqueues = [{ name = 'New' }, { name = 'Mail' }, { name = 'Billing queue' }]";
    let (_, compiled) = read(&format!("{FILE}[twin.design]\n{SAME_NODES}\n{fix}"));
    let twin = compiled.lesson.twin.as_ref().unwrap().plan(&compiled.plan);
    assert_eq!(twin.design.as_deref(), Some(r#"{"queues":[{"name":"Billing queue"},{"name":"Mail"}]}"#));
    assert!(verify_twin(&compiled).unwrap().unwrap().passed());
    assert!(!netsplit_scenario::changes::changes(&compiled.plan, &twin).is_empty());
    let fixed = compiled.lesson.fix.unwrap().scenario.plan;
    assert_eq!((fixed.cluster.servers, &fixed.faults[0].action), (3, &Action::Crash(NodeId(2))));
    let other_nodes = format!("{FILE}[twin.design]\n{}", SAME_NODES.replace("Mail", "Post"));
    assert_eq!(error(&other_nodes).2, "this design has other nodes than the plan's");
}

#[test]
fn in_a_pair_the_design_goes_to_the_system_that_has_one() {
    for (first, second, designed) in [("toy", "raft", RunSide::First), ("raft", "toy", RunSide::Second)] {
        let text =
            format!("system = '{first}'\n[plan]\ncluster = {{}}\nend = '1 s'\nsecond.system = '{second}'\ndesign.{SAME_NODES}");
        let plan = read(&text).1.plan;
        assert_eq!(plan.cluster.servers, 2);
        for which in RunSide::BOTH {
            let alone = toolkit::alone(&plan, which);
            assert!(toolkit::open(&alone).is_ok() && alone.design.is_some() == (which == designed));
        }
        assert_eq!(error(&text.replace("\"Mail\"", "7")).2, "a queue needs a name");
        let neither = Plan { system: "raft".into(), second: Some(SecondRun::default()), ..plan };
        assert_eq!(toolkit::open(&neither).err().map(|error| error.code), Some("no-design"));
    }
}

#[test]
fn the_text_of_an_action_reaches_the_system_within_its_limit() {
    let fingerprint = |length: usize| {
        let mut plan = read(FILE).1.plan;
        plan.faults[2].action =
            Action::System { verb: "label".into(), node: NodeId(1), args: Vec::new(), text: "x".repeat(length) };
        let mut session = netsplit_timeline::Session::open(plan, Default::default(), toolkit::open)?;
        session.seek_time(2_000_000);
        Ok::<_, netsplit_contract::validate::OpenError>(session.fingerprint())
    };
    assert_ne!(fingerprint(1).unwrap(), fingerprint(16_384).unwrap());
    assert_eq!(fingerprint(16_385).unwrap_err().message, "the text of an action has at most 16384 bytes");
}
