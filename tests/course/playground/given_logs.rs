//! A run from given logs: the typed text, the file, the answers against played elections, and the picture.

use crate::support::cases::case_count;
use crate::support::lab::{lab_at, lab_of, seek};
use crate::support::legibility::text_faults;
use crate::support::runs::{restart, run, trouble, violated, workload};
use crate::support::scenarios::from_toml;
use crate::support::scenes::{assert_shows, label_of, texts};
use netsplit_base::NodeId;
use netsplit_base::random::{Purpose, Sequence};
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Scene;
use netsplit_lab::given::StartingPoint;
use netsplit_lab::playback::Playback;
use netsplit_lab::playground::OpenPlayground;
use netsplit_lab::rows::{LessonForm, MadeLesson};
use netsplit_raft::Raft;
use netsplit_raft::core::Server;
use netsplit_scenario::{file, write};
use netsplit_shared_views::problem::Problem;
use netsplit_sim::plan::{Action, Cut, Plan, Setting};
use netsplit_words::Lang;

type Logs = Vec<Vec<u64>>;

const EXAMPLE: &str = "S1: 1 1 2 2 2\nS2: 1 1 3\nS3: 1 1 2\nS4: 1\nS5: 1 1";
const SEVEN: &str = "Leader 1 1 2 2 5 5 5 7 7 7\n(a) 1 1 2 2 5 5 5 7\n(b) 1 1 2\n(c) 1 1 2 2 5 5 5 7 7 7 7\n\
    (d) 1 1 2 2 5 5 5 7 7 8 8 8\n(e) 1 1 2 2 2 2 2\n(f) 1 1 3 3 3 4 4 4 4 4 4";

fn read(text: &str) -> Result<Plan, Problem> {
    StartingPoint::of(lab_of(Plan::new("raft", 3, 1)).run()).plan_from(text)
}

fn open(text: &str) -> Playback {
    lab_at(read(text).expect(text), 0)
}

fn servers(lab: &Playback) -> Vec<&Server> {
    let world = CheckedWorld::<Raft>::of(lab.run().session().run()).unwrap().world();
    world.hosts().iter().filter_map(|host| host.core.as_server()).collect()
}

fn logs_of(lab: &Playback) -> Logs {
    servers(lab).into_iter().map(terms_of).collect()
}

fn terms_of(server: &Server) -> Vec<u64> {
    server.log().iter_from(1).map(|entry| entry.term).collect()
}

fn picture(lab: &Playback, selected: usize) -> Scene {
    let selected = Some(format!("node:{selected}"));
    lab.scene("log", &ViewOptions { width: 1066.0, height: 430.0, selected, ..ViewOptions::default() }).unwrap()
}

fn safe_count(lab: &Playback) -> usize {
    let scene = picture(lab, 0);
    scene.find("safe").map_or(0, |_| label_of(&scene, "safe").rsplit(' ').next().unwrap().parse().unwrap())
}

/// Presses the button, and returns the caption that announced the result.
fn stand(lab: &mut Playback, candidate: usize) -> String {
    let answer = StartingPoint::of(lab.run()).answer(Some(&format!("node:{candidate}"))).unwrap();
    lab.act(answer.trial.expect("the server can stand").1).unwrap();
    answer.caption
}

/// Each term's leader extends a prefix of an earlier log, whether or not it could have been elected.
fn random_logs(draws: &mut Sequence, servers: u64) -> Logs {
    let mut prefixes: Logs = vec![Vec::new()];
    for term in 1..=draws.range(1, 6) {
        let mut log = draws.pick(&prefixes[prefixes.len() / 3..]).unwrap().clone();
        for _ in 0..draws.range(1, 2) {
            log.push(term);
            prefixes.push(log.clone());
        }
    }
    (0..servers).map(|_| draws.pick(&prefixes).unwrap().clone()).collect()
}

fn typed(logs: &Logs) -> String {
    (1..).zip(logs).map(|(n, log)| format!("S{n} = {log:?}\n")).collect()
}

fn shared(a: &[u64], b: &[u64]) -> usize {
    a.iter().zip(b).take_while(|(a, b)| a == b).count()
}

#[test]
fn the_example_is_answered_and_a_loser_is_seen_to_lose() {
    let mut lab = open(EXAMPLE);
    let answer = StartingPoint::of(lab.run()).answer(None).unwrap();
    assert_eq!(answer.headline, "S1, S2 or S3 can win");
    assert_eq!(answer.reason, "Entries 1 and 2 survive every election. The others can be lost.");
    assert_eq!(answer.caption, "S1 would get 4 of 5 votes. As the leader, it would replace entry 3 of S2.");
    stand(&mut lab, 4);
    seek(&mut lab, 200_000);
    assert_eq!(
        StartingPoint::of(lab.run()).answer(Some("node:4")).unwrap().caption,
        "S5 got 2 of 5 votes and lost. It needs 3 to win."
    );
    stand(&mut lab, 0);
    seek(&mut lab, 900_000);
    assert_shows(&picture(&lab, 0), &["4 of 5 voted for S1", "committed"]);
    assert!(picture(&lab, 0).find("deleted:1:3:3").is_some() && StartingPoint::of(lab.run()).answer(None).is_none());
}

#[test]
fn the_answers_agree_with_played_elections() {
    for seed in 0..case_count(60, 1_000) {
        let mut draws = Sequence::new(seed, Purpose::Workload, 0);
        let logs = random_logs(&mut draws, 1 + seed % 7);
        let text = typed(&logs);
        let fault = match seed % 5 {
            0 => Some(Action::Crash(NodeId(0))),
            1 => Some(Action::Cut(Cut::Isolate(NodeId(0)))),
            _ => None,
        };
        let safe = safe_count(&open(&text));
        let mut outcomes = Logs::new();
        for (candidate, log) in logs.iter().enumerate().skip(usize::from(fault.is_some())) {
            let mut lab = open(&text);
            if let Some(fault) = &fault {
                lab.act(fault.clone()).unwrap();
            }
            if check_election(&mut lab, candidate, &text) {
                outcomes.push(log.clone());
            }
        }
        let Some(kept) = outcomes.iter().map(|log| shared(log, &outcomes[0])).min() else { continue };
        let is_exact =
            fault.is_none() && !StartingPoint::of(open(&text).run()).answer(None).unwrap().reason.contains("later ones");
        assert!(if is_exact { safe == kept } else { safe <= kept }, "{text}");
    }
}

/// Compares one candidate's election with its forecast, and returns whether it won.
fn check_election(lab: &mut Playback, candidate: usize, text: &str) -> bool {
    let before = logs_of(lab);
    let forecast = picture(lab, candidate);
    let headline = StartingPoint::of(lab.run()).answer(None).unwrap().headline;
    let caption = stand(lab, candidate);
    seek(lab, 200_000);
    let mut votes = 0;
    for (n, server) in servers(lab).into_iter().enumerate() {
        let has_voted = server.voted_for() == Some(NodeId(candidate as u16));
        assert_eq!(has_voted, !label_of(&forecast, &format!("node:{n}")).contains("? no"), "{text}");
        votes += usize::from(has_voted);
    }
    assert!(caption.contains(&format!("would get {votes} of")), "{caption}\n{text}");
    let has_won = servers(lab)[candidate].is_leader();
    assert_eq!(has_won, headline.starts_with("Any") || headline.contains(&format!("S{}", candidate + 1)), "{text}");
    if has_won {
        seek(lab, 900_000);
        let after = logs_of(lab);
        let (_, replaced) = caption.split_once("replace").unwrap();
        for n in (0..before.len()).filter(|n| after[*n] == after[candidate]) {
            let first = shared(&before[n], &after[n]) + 1;
            let last = before[n].len();
            assert_eq!(replaced.contains(&format!("S{}", n + 1)), first <= last, "{caption}\n{text}");
            let wordings = [format!("entry {first}"), format!("{first} and {last}"), format!("{first} to {last}")];
            let is_named = wordings.iter().any(|entries| replaced.contains(&format!("{entries} of S{}", n + 1)));
            assert!(first > last || is_named || replaced.starts_with(" entries of"), "{caption}\n{text}");
        }
    }
    has_won
}

#[test]
fn an_entry_on_a_majority_is_safe_only_if_no_later_winner_lacks_it() {
    assert_eq!(safe_count(&open("1 2 4\n1 2\n1 2\n1\n1 3")), 1);
    assert_eq!(safe_count(&open("1 2 4\n1 2 4\n1 2 4\n1\n1 3")), 3);
    let reason = StartingPoint::of(open("1 2 4\n1 5\n3").run()).answer(None).unwrap().reason;
    assert_eq!(reason, "Entry 1 of S2 survives the next election, but may not survive later ones. The others can be lost.");
}

#[test]
fn random_faults_raise_no_alarm_and_delete_no_safe_entry() {
    for seed in 0..case_count(40, 1_000) {
        let logs = random_logs(&mut Sequence::new(seed, Purpose::Workload, 1), 3 + seed % 4);
        let text = typed(&logs);
        let freshest = logs.iter().max_by_key(|log| (log.last().copied(), log.len())).unwrap();
        let safe = &freshest[..safe_count(&open(&text))];
        let mut plan = Plan { seed, ..read(&text).unwrap() };
        plan.settings.push(Setting { name: "max_entries_per_append".into(), value: 1 });
        plan.workload.generator = Some(workload(400_000, 600_000, &[("put", 1), ("get", 1)]));
        plan.faults = trouble(&plan, 3_000_000);
        let run = run(&plan, 9_000_000);
        assert!(violated(&*run).is_empty() && run.operations_with("ok") > 0, "seed {seed}\n{text}");
        for node in 0..logs.len() as u16 {
            let terms: Vec<u64> = run.log(NodeId(node), 1, 20).iter().map(|entry| entry.epoch).collect();
            assert!(terms.starts_with(safe), "seed {seed}\n{text}");
        }
    }
}

#[test]
fn the_logs_are_on_disk_from_the_start() {
    let mut lab = open("4 4\n4 6\n4");
    let wipe = Action::Restart { node: NodeId(1), empty: true };
    lab.act_all(vec![Action::Crash(NodeId(0)), restart(NodeId(0)), Action::Crash(NodeId(1)), wipe]).unwrap();
    assert_eq!(logs_of(&lab), [vec![4, 4], vec![], vec![4]]);
    assert_eq!(StartingPoint::of(lab.run()).answer(None).unwrap().headline, "S1 or S3 can win");
    assert_eq!(StartingPoint::of(lab.run()).answer(Some("node:1")).unwrap().trial, None);
}

#[test]
fn a_broken_rule_gets_no_forecast_and_is_caught() {
    let text = "1 1\n1 1\n1";
    let timeouts = ["node:0", "node:2"].map(|id| StartingPoint::of(open(text).run()).answer(Some(id)).unwrap().trial.unwrap().1);
    let mut lab = lab_at(Plan { mutants: vec!["no_up_to_date_check".into()], ..read(text).unwrap() }, 0);
    assert_eq!(StartingPoint::of(lab.run()).answer(None), None);
    lab.act(Action::Crash(NodeId(2))).unwrap();
    lab.act(timeouts[0].clone()).unwrap();
    seek(&mut lab, 300_000);
    for action in [restart(NodeId(2)), timeouts[1].clone(), timeouts[1].clone()] {
        lab.act(action).unwrap();
    }
    seek(&mut lab, 600_000);
    assert!(violated(lab.run().session().run()).contains(&"leader-completeness"));
}

#[test]
fn text_is_read_as_people_type_it() {
    let expected = read("S1: 1 1 2\nS2: 1 3\nS3:").unwrap();
    for text in [
        "\u{feff}s1 = [1, 1, 2]\r\n\r\ns2 = [1,3]\r\ns3 = []\r\n",
        "1 1 2\n1\u{a0}3\n-",
        "[[1,1,2],[1,3],[]]",
        "Servers:\nIndices: 1 2 3\nServer #1: 1 1 2\nServer #2: 1 3\nServer #3:",
        "S1: 1 1 2; S2: 1 3; S3: empty",
        "S1;1;1;2\nS2;1;3;\nS3;;;",
        "\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t3\t\nS3",
        "| Server | 1 | 2 | 3 |\n|---|---|---|---|\n| **S1** | 1 | 1 | 2 |\n| S2 | 1 | 3 | |\n| S3 | - | - | - |",
        "| Server | Log |\n|:--|--|\n| S1 | 1, 1, 2 |\n| S2 | 1, 3 |\n| S3 | (empty) |",
        "Figure 3\n- S1 → 1 → 1 → 2 # old leader\n- S2 -> 1 3\n• S3 ⟶",
        "Who can win here?\nlog index 1 2 3\nServer 1 1 1 2\nServer 2 1 3\nServer 3",
        "1. S3: ∅\n2. S1: (1, 1, 2)\n3. S2: t1 t3.",
        "1: [1][1][2]\n2: [1][3]\n3:",
        "{\n\"S1\": [1, 1, 2],\n\"S2\": [1, 3],\n\"S3\": []\n}",
        "     1  2  3  <- index\nS1:  1  1  2\nS2:  1  3\nS3:",
        "Aufgabe 3: Wahlen\n1 2 3 (Log-Index)\nS1 – 1 1 2\nS2 – 1 3\nS3 –",
        "Figure 8:\nServer 1 - [1, 1, 2]\nServer 2 - [1, 3]\nServer 3",
        "S1: [1][1][2]   S2: [1][3]   S3: []",
        "S1 [t1][t1][t2], S2 [t1][t3], S3 []",
        "S1: [1,1] [1,2] [2,3]\nS2: [1,1] [3,2]\nS3: -",
        "S1 = [(1, 1), (2, 1), (3, 2)]; S2 = [(1, 1), (2, 3)]; S3 = []",
        "Node,Entry 1,Entry 2,Entry 3\nS1,1,1,2\nS2,1,3,\nS3,,,",
        "Server \\ Index | 1 | 2 | 3\nS1 | 1 | 1 | 2\nS2 | 1 | 3\nS3 |",
        "Knoten\tLog (Terms)\nS1\t1 1 2\nS2\t1 3\nS3\tleer",
        "```text\n1 1 2\n1 3\n- - -\n```",
        "Can S1 win?\nindex -> 1 2 3\nS1 1 1 2; S2 1 3; S3",
        "| Server | Term at index 1 | Term at index 2 | Term at index 3 |\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | 3 |\n| S3 |",
        "Figure 8 after the leader crashed\nS1: 1 1 2\nS2: 1 3\nS3:",
        "i: 1 2 3\nS1: 1 1 2\nS2: 1 3\nS3:",
        "Logs of different length\nS1: 1 1 2\nS2: 1 3\nS3:",
        "Logs as (index, term)\nS1: (1,1) (2,1) (3,2)\nS2: (1,1) (2,3)\nS3:",
        "```S1: 1 1 2; S2: 1 3; S3: -```",
    ] {
        assert_eq!(read(text).expect(text), expected, "{text}");
    }
    assert_eq!(StartingPoint::of(open("S0 1\nS1 2").run()).form().unwrap().text.unwrap(), "Server 0: 1\nServer 1: 2");
}

#[test]
fn a_refusal_names_its_line_and_cause() {
    for (text, line, cause) in [
        ("a: 1\n\nb: 1 3 2", 3, "Entry 3 of b has a lower term (2) than entry 2"),
        ("a: 1 1 3\nb: 1 2 3", 2, "term 3 at entry 3, but differ at entry 2. By Log Matching"),
        ("a: 1 x", 1, "“x” is not a term"),
        ("a: 0 1", 1, "from 1 to 999"),
        ("a: 1\nb: 1\ncurrentTerm: 3", 3, "one server"),
        ("S1-S3: 1 1\nS4: 1", 1, "one server"),
        ("a, b: 1 1\nc: 1", 1, "one server"),
        ("S1: 1\nS2 (crashed): 1", 2, "one server"),
        ("a\t1\t\t2", 1, "no gaps"),
        ("a: -1", 1, "not a term"),
        ("a: 1.1 1.2", 1, "not a term"),
        ("a: (1,1) (3,4)", 1, "“(1,1) (3,4)” is not a list of terms"),
        ("a | 1 | | 2", 1, "no gaps"),
        ("a: 1\nA: 1", 2, "already names"),
        ("S1: 1\nS1: 1", 2, "already names"),
        ("a: 1\n1 1", 2, "Only some rows"),
        ("Sheet 3\na: 1", 1, "title"),
        ("10 11\na: 3 3", 1, "start at 1"),
        ("1 2 3 4\n1 1\n1 1", 1, "numbering"),
        ("a: 11\nb: 112", 2, "several terms"),
        ("S1: 1 1 2\nS2: 112\nS3: 1", 2, "several terms"),
        ("S1: 1 1 2\nS2: 1 1\nS3: 11", 3, "several terms"),
        ("S1: 1 1 2 2\nS2: 1 122", 2, "several terms"),
        ("1\n".repeat(12).as_str(), 12, "11 servers"),
        ("1 ".repeat(61).as_str(), 1, "60 entries"),
    ] {
        let problem = read(text).expect_err(text);
        assert!(problem.place == format!("text:{line}") && problem.message.contains(cause), "{text}: {problem:?}");
    }
}

#[test]
fn a_piece_that_is_no_log_is_quoted() {
    for (text, line, piece) in [
        ("| Node | Last term | Last index |\n|---|---|---|\n| A | 2 | 6 |\n| B | 3 | 4 |", 1, "Last term"),
        ("Server,lastTerm,lastIndex\nS1,2,6\nS2,3,4", 1, "lastTerm"),
        ("Quiz 2\nKnoten\tLetzter Term\tLänge\nA\t2\t6\nB\t3\t4", 2, "Letzter Term"),
        ("Server Term Index\nS1 2 6\nS2 3 4", 1, "Term"),
        ("Machine  Epoch  Size\nA  2  6\nB  3  4", 1, "Epoch"),
        ("| Server | Term |\n|--|--|\n| S1 | 2 |\n| S2 | 3 |", 1, "Term"),
        ("| Server | Log | commitIndex |\n|--|--|--|\n| S1 | 1 1 | 2 |", 1, "commitIndex"),
        ("Server;1;2;Votes\nS1;1;1;2\nS2;1;2;3", 1, "Votes"),
        ("| Index | S1 | S2 |\n| 1 | 1 | 1 |\n| 2 | 2 | 3 |", 1, "S1"),
        ("Last term and index of each server\nS1: 2 6\nS2: 3 4", 1, "Last term and index of each server"),
        ("S1 | 1 1 2 | 3\nS2 | 1 1 | 2", 1, "3"),
        ("S1,1 1 2,3", 1, "3"),
        ("S1: [1, 1, 2] 3", 1, "3"),
        ("S1: (2, 5)\nS2: (3, 4)", 1, "(2, 5)"),
        ("S1: (1,1) (1,2)\nS2: (1,1) (2,1)", 2, "(1,1) (2,1)"),
        ("S1: 1\nS2: [1, 2] (leader)", 2, "(leader"),
        ("S1: 1\nS2: 1 2 <- leader", 2, "leader"),
        ("S1: 1*3 2", 1, "1*3"),
        ("S1 | 1 | 2\nS2 | | 2", 2, "S2 | | 2"),
        ("S1 1 2\nS2 - 2", 2, "S2 - 2"),
        ("1 2 3 <- leader\nS1: 1\nS2: 1", 1, "leader"),
        ("S1: 1 2 the old leader\nS2: 1\nS3: 1", 1, "S1: 1 2 the old leader"),
        ("Assume that S3 has crashed.\nS1: 1\nS2: 1\nS3: 1", 1, "Assume that S3 has crashed."),
        ("Server 3 is down now\nS1: 1\nS2: 1\nS3: 1", 1, "Server 3 is down now"),
        ("Time 2:\nS1: 1 1 4\nS2: 1 1\nS3: 1 2", 1, "Time 2"),
        ("Term 2:\nS1: 1\nS2: 1", 1, "Term 2"),
        ("Schritt 1:\nAlice: 1\nBob: 1", 1, "Schritt 1"),
        ("(c)\nS1 1 2\nS2 1", 1, "(c)"),
        ("Q2:\nA: 1 2\nB: 1", 1, "Q2"),
        ("S1: 1\nFigure 8:\nS2: 1", 2, "Figure 8"),
        ("t = 2\nS1 = 1 2\nS2 = 1", 1, "t"),
        ("A: 1 2\nB: 1\nMajority: 2", 3, "Majority"),
        ("S1: 1 2\nS2: 1\nLeader: 1", 3, "Leader"),
        ("S1: 1 2\nS2: 1\nnextIndex: 3 3", 3, "nextIndex"),
        ("S1: 1 2\nS2 (ausgefallen): 1", 2, "S2 ausgefallen"),
        ("Node Epoch Offset\nS1 2 6\nS2 3 4", 1, "Node Epoch Offset"),
        ("Initially:\nAlice: 1\nBob: 1", 1, "Initially:"),
        ("S1: 1 2 ?\nS2: 1", 1, "?"),
        ("S1: 123", 1, "123"),
        ("Server Term Entries\nA 2 6\nB 3 4", 1, "Server Term Entries"),
        ("Term and size of each log\nA 2 6\nB 3 4", 1, "Term and size of each log"),
        ("Logs as (term, value)\nS1: (1,1) (2,1)\nS2: (1,1)", 1, "Logs as (term, value)"),
        ("Server A has no entries\nServer B: 1 1 2\nServer C: 1", 1, "Server A has no entries"),
        ("N = 3\nA: 1 2\nB: 1\nC: 1", 1, "N"),
        ("Majority: 2\nLeader: 1 1 2\nF1: 1 1\nF2: 1", 1, "Majority"),
        ("S1 (stopped): 1 1 2\nS2: 1 1\nS3: 1", 1, "S1 stopped"),
    ] {
        let problem = read(text).expect_err(text);
        assert!(
            problem.place == format!("text:{line}") && problem.message.contains(&format!("“{piece}”")),
            "{text}: {problem:?}"
        );
    }
}

#[test]
fn a_foreign_word_anywhere_below_the_title_is_quoted_or_read() {
    for text in [EXAMPLE, SEVEN, "S1: [1][2] S2: [1]", "|Server| 1 | 2 |\n|--|--|--|\n| A | 1 | 2 |\n| B | 1 | |", "1 1\n1 2"] {
        for (at, _) in text.match_indices([' ', '\n']).chain([(text.len(), "")]) {
            for piece in [" zebra", " (zebra)", "\nzebra:\n", "\nzebra is not here\n"] {
                let text = format!("Exercise 1\n{}{piece}{}", &text[..at], &text[at..]);
                let told = read(&text).map_or_else(|problem| problem.message, |plan| format!("{:?}", plan.nodes));
                // A new line may also break the row that it splits.
                assert!(told.contains("zebra") || (piece.ends_with('\n') && told.starts_with("Line")), "{text}\n{told}");
            }
        }
    }
}

#[test]
fn a_file_gives_each_node_its_log_and_each_error_its_line() {
    let text = "system = 'raft'\n[plan]\ncluster.servers = 3\nend = '1 s'\nnodes = [\n\
        { node = 'S1', log = [2, 4] },\n{ node = 'S3', log = [2, 3] },\n]";
    assert_eq!(logs_of(&lab_at(from_toml(text).plan, 0)), [vec![2, 4], vec![], vec![2, 3]]);
    for (old, new, line, cause) in [
        ("2, 3", "3, 2", 7, "lower term"),
        ("2, 3", "3, 4", 7, "differ at entry 1"),
        ("2, 3", "2, 0", 7, "999"),
        ("S3", "S4", 7, "S1 to S3"),
        ("S3", "S1", 7, "two logs"),
        ("S3", "s1", 7, "two logs"),
        ("raft", "store", 6, "cannot start from given logs"),
    ] {
        let errors = file::read("logs.toml", &text.replace(old, new)).unwrap_err();
        assert!(errors.len() == 1 && errors[0].place.line == line && errors[0].message.contains(cause), "{errors:?}");
    }
}

#[test]
fn the_form_a_saved_file_and_a_made_lesson_keep_logs_and_names() {
    for text in [EXAMPLE, SEVEN, "S0 1\nS1 -\nS2 1", "S1: [123]\nS2: [123]\nS3: 120"] {
        let plan = read(text).unwrap();
        let mut lab = open(text);
        assert_eq!(read(&StartingPoint::of(lab.run()).form().unwrap().text.unwrap()).unwrap(), plan);
        let saved = write::run(&plan, None, 1_000_000).unwrap();
        assert!(saved.contains(", log = [1") && !saved.contains("design"), "{saved}");
        assert_eq!(from_toml(&saved).plan, plan);
        stand(&mut lab, 0);
        seek(&mut lab, 800_000);
        lab.act(Action::Crash(NodeId(0))).unwrap();
        seek(&mut lab, 2_000_000);
        let made = from_toml(&MadeLesson::of(&lab, &LessonForm::default()).unwrap().file).plan;
        assert_eq!((made.design, made.nodes), (plan.design, plan.nodes));
    }
}

#[test]
fn a_smaller_playground_keeps_the_first_logs() {
    let plan = OpenPlayground::of(open(EXAMPLE).run()).plan_with("size", 0).unwrap();
    assert_eq!(logs_of(&lab_at(plan, 0)), logs_of(&open(EXAMPLE))[..3]);
}

#[test]
fn hidden_answers_leave_only_the_logs() {
    let mut lab = open(EXAMPLE);
    lab.hide_answers(true);
    let scene = picture(&lab, 1);
    assert!(texts(&scene).iter().all(|text| text.len() <= 2));
    let all = format!("{scene:?} {:?}", StartingPoint::of(lab.run()).answer(None)).to_lowercase();
    assert!(["vote", "safe", "of 5", "s3 can"].iter().all(|word| !all.contains(word)));
}

#[test]
fn the_picture_is_legible_before_during_and_after_the_election() {
    let large: Logs = (0..9).map(|n| (0..30 - 2 * n).map(|at| if at < 12 { 1 + at / 4 } else { 4 + n }).collect()).collect();
    let mut faults = Vec::new();
    for (case, text) in [EXAMPLE, SEVEN, typed(&large).as_str(), "-\n-"].into_iter().enumerate() {
        let mut lab = open(text);
        for at_us in [0, 380_000, 3_000_000] {
            seek(&mut lab, at_us);
            for (width, height) in [(1066.0, 430.0), (360.0, 330.0), (640.0, 270.0), (960.0, 600.0)] {
                for lang in [Lang::En, Lang::De] {
                    let scene = lab.scene("log", &ViewOptions { width, height, lang, ..ViewOptions::default() }).unwrap();
                    faults.extend(text_faults(&scene).iter().take(2).map(|fault| format!("{case} at {at_us}, {width}: {fault}")));
                }
            }
        }
        assert!(servers(&lab).iter().any(|server| server.is_leader()), "{text}");
    }
    assert!(faults.is_empty(), "{faults:#?}");
}
