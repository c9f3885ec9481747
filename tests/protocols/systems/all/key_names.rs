//! Keys, locks and accounts with names of their own.

use crate::support::lab::lab_at;
use crate::support::legibility::{Fault, text_faults_except};
use crate::support::scenarios::from_toml;
use crate::support::scenes::texts;
use netsplit_base::NodeId;
use netsplit_base::time::SECOND;
use netsplit_drawing::layout::ViewOptions;
use netsplit_lab::playback::Playback;
use netsplit_lab::requests::form::RequestForms;
use netsplit_scenario::verify::verify;
use netsplit_scenario::{file, write};
use netsplit_share::link_text;
use netsplit_sim::plan::{Action, Operation};

const LONGEST: &str = "bank/zürich:balance_2.eu";

/// A system, its servers, its settings, and a request that stores 70.
type Case = (&'static str, u16, &'static str, &'static str);

const RAFT: Case = ("raft", 3, "", "put KEY 70");
const CASES: [Case; 13] = [
    RAFT,
    ("paxos", 3, "choices = { mode = 'multi' }", "put KEY 70"),
    ("commit", 3, "", "put KEY 70"),
    ("pbft", 4, "", "put KEY 70"),
    ("hotstuff", 4, "", "put KEY 70"),
    ("clock", 3, "settings = { versions = 1 }", "put KEY 70"),
    ("lock", 4, "", "use KEY 100 70"),
    ("lock", 4, "settings = { raft = 1 }", "use KEY 100 70"),
    ("rpc", 1, "", "charge KEY 70"),
    ("store", 3, "choices = { mode = 'cp' }", "put KEY 70"),
    ("store", 5, "choices = { mode = 'ap' }", "put KEY 70"),
    ("region", 6, "", "put KEY 70"),
    ("router", 8, "", "pay KEY 70"),
];

fn scenario((system, servers, settings, ask): Case, key: &str) -> String {
    let ask = ask.replace("KEY", key);
    format!(
        "system = '{system}'
        [plan]
        cluster = {{ servers = {servers}, clients = 1 }}
        end = '2 s'
        operations = [{{ at = '1 s', client = 'c1', ask = '{ask}' }}]
        {settings}
        "
    )
}

fn played(case: Case, key: &str) -> Playback {
    lab_at(from_toml(&scenario(case, key)).plan, 2 * SECOND)
}

fn ends_with(case: Case, key: &str, condition: &str) -> bool {
    let text = format!("{}[[expect]]\nthat = '{condition}'", scenario(case, key));
    verify(&from_toml(&text)).expect("it runs").passed()
}

#[test]
fn every_system_keeps_a_name_in_its_history_its_link_and_its_file() {
    for case in CASES {
        let mut lab = played(case, LONGEST);
        let operation = lab.run().session().run().operations(1).remove(0);
        assert!(operation.request.contains(LONGEST) && operation.outcome == "ok", "{case:?}: {}", operation.request);
        let link = link_text::read(&link_text::write(&lab.run_mut().link(None)).expect("it fits")).expect("it opens");
        let saved = write::run(&link.plan, None, 2 * SECOND).expect("it is written");
        assert!(saved.contains(LONGEST), "{saved}");
        assert_eq!(lab_at(from_toml(&saved).plan, 2 * SECOND).run().session().fingerprint(), lab.run().session().fingerprint());
    }
}

#[test]
fn a_condition_tests_a_named_key() {
    for case in CASES.into_iter().filter(|case| case.0 != "router") {
        let condition = format!("1 server with stored.{LONGEST} = 70 and no server with stored.{LONGEST} > 100");
        assert!(ends_with(case, LONGEST, &condition), "{case:?}");
    }
    assert!(!ends_with(RAFT, "balance", "S1.stored.balance = 71 or S1.stored.Balance = 70 or S1.stored.x = 70"));
    assert!(ends_with(("lock", 4, "", "acquire KEY"), "lock:orders", "S1.stored.lock:orders = client 1"));
}

#[test]
fn a_name_may_be_shortened_but_spoils_no_picture() {
    let mut faults = Vec::new();
    for case in CASES.into_iter().filter(|case| case.0 != "router") {
        let [plain, usual, longest] = ["x", "balance", LONGEST].map(|key| played(case, key));
        for view in plain.run().session().run().info().views {
            for options in [ViewOptions::sized(1_100.0, 600.0), ViewOptions::sized(380.0, 480.0)] {
                let Some(known) = plain.scene(view, &options).map(|scene| text_faults_except(&[Fault::Shortened], &scene)) else {
                    continue;
                };
                for lab in [&usual, &longest] {
                    let scene = lab.scene(view, &options).expect("the same views");
                    let found = text_faults_except(&[Fault::Shortened], &scene);
                    if found.len() > known.len()
                        || texts(&scene).iter().any(|text| text.split([' ', '=']).any(|word| word == "x"))
                    {
                        faults.push(format!("{} {view} {}: {found:?}", case.0, scene.width));
                    }
                }
            }
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn a_long_proposed_value_spoils_no_picture() {
    let [short, long] = ["Oslo", "Johannesburg"].map(|word| played(("paxos", 3, "", "propose KEY"), word));
    for view in ["ballots", "lanes", "cluster"] {
        for options in [ViewOptions::sized(1_100.0, 600.0), ViewOptions::sized(380.0, 480.0)] {
            let faults = |lab: &Playback| text_faults_except(&[Fault::Shortened], &lab.scene(view, &options).expect("a view"));
            assert!(faults(&long).len() <= faults(&short).len(), "{view}: {:?}", faults(&long));
        }
    }
}

#[test]
fn a_narrow_cell_shortens_the_name_and_keeps_the_value() {
    let scene = played(RAFT, LONGEST).scene("log", &ViewOptions::sized(900.0, 400.0)).expect("a log");
    assert!(texts(&scene).iter().any(|text| text.starts_with("bank") && text.ends_with("…=70")), "{:?}", texts(&scene));
}

#[test]
fn an_action_may_bring_a_new_name_which_the_form_then_offers() {
    let mut lab = played(RAFT, "balance");
    assert_eq!(RequestForms::of(lab.run()).form_for("get").expect("a form").key, "balance");
    let operation = Operation { verb: "put".into(), key: "k1".into(), args: vec![5], target: None };
    lab.act(Action::Request { client: NodeId(3), operation }).expect("it is sent");
    assert_eq!(RequestForms::of(lab.run()).form_for("get").expect("a form").key, "k1");
}

#[test]
fn a_malformed_name_is_refused_with_the_rule() {
    for key in ["<b>x</b>", "{me}", "a=1", "a\"b", "a&b", "a\u{202e}b", "7", "a-", &format!("{LONGEST}r")] {
        let Err(errors) = file::read("test.toml", &scenario(RAFT, key)) else { panic!("{key} is accepted") };
        assert!(format!("{errors:?}").contains("up to 24 letters"), "{errors:?}");
    }
}

/// Links depend on the hash of a name.
#[test]
fn a_named_key_keeps_its_fingerprint() {
    assert_eq!(played(RAFT, "balance").run().session().fingerprint().to_string(), "d05f3ca46d81043105283dedca710f1a");
}
