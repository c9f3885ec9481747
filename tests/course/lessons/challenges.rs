//! Challenges: the judge that the page and the command line share, and the built-in ones.

use crate::support::command::{netsplit_command, output_for};
use crate::support::lab::{seek, session_of};
use crate::support::scenarios::{built_in, from_toml};
use netsplit_base::NodeId;
use netsplit_json::{Value, json};
use netsplit_lab::playback::Playback;
use netsplit_scenario::verify::with_steps;
use netsplit_scenario::{Compiled, file, library, verify, write};
use netsplit_share::{Link, link_text};
use netsplit_shared_views::rows::{self, ChallengeRow};
use netsplit_sim::plan::{Action, Cut, Intervention, Moment, Operation, Plan, Setting};
use netsplit_toolkit as toolkit;
use netsplit_words::Lang;
use std::collections::BTreeSet;
use std::path::PathBuf;

const TWO_DOWN: &str = r#"system = "raft"
question = "Take two servers down."
goal = "2 servers with status = crashed"
expect = [{ that = "S2.status = crashed" }]

[plan]
cluster = { servers = 3 }
end = "1 s"

[[switches]]
label = "Pre-vote"
options = [{ label = "on", settings = { pre_vote = 1 } }, { label = "off", settings = { pre_vote = 0 } }]

[[switches]]
label = "Broken rule"
options = [{ label = "none" }, { label = "lost vote", mutants = ["no_persist_vote"] }]

[challenge]
may = ["crash", "restart"]
actions = 2
changes = 1
hints = ["Start with S1."]

[challenge.solution]
options = ["off", "none"]
steps = [{ text = "Crash two", do = [{ crash = "S1" }, { crash = "S2" }], until = "S2.status = crashed" }]
"#;

fn crash(node: u16) -> Action {
    Action::Crash(NodeId(node))
}

fn opened(challenge: &Compiled, plan: Plan) -> Playback {
    Playback::of_lesson(session_of(plan), Lang::En, challenge.clone())
}

fn challenge_at(lab: &mut Playback, at_us: u64) -> ChallengeRow {
    seek(lab, at_us);
    lab.run_mut().challenge().expect("a challenge")
}

/// The result of a plan well after the time limit.
fn judged(challenge: &Compiled, plan: Plan) -> ChallengeRow {
    challenge_at(&mut opened(challenge, plan), challenge.lesson.end_us + challenge.lesson.end_us / 8)
}

/// The plan with these actions, at times in milliseconds.
fn acted(plan: &Plan, actions: &[(u64, Action)]) -> Plan {
    let done = |(n, (ms, action)): (u32, &(u64, Action))| {
        Intervention::new(Moment { at_us: ms * 1_000, executed: u32::MAX }, n, action.clone())
    };
    Plan { interventions: (0..).zip(actions).map(done).collect(), ..plan.clone() }
}

fn all_challenges() -> impl Iterator<Item = Compiled> {
    let has_exercises =
        |track: &str| netsplit_registry::SYSTEMS.iter().any(|entry| entry.runs_programs && entry.shelf.id == track);
    let tracks = rows::course(Lang::En).tracks.into_iter().filter(move |track| !has_exercises(track.id));
    let ids = tracks.map(|track| track.challenge.expect("every track ends in a challenge"));
    ids.map(|id| built_in(id))
}

#[test]
fn every_built_in_challenge_is_solved_by_its_solution_and_not_by_waiting_or_cheating() {
    for challenge in all_challenges() {
        let id = &challenge.lesson.id;
        let solution = with_steps(&challenge.solution().expect("a solution")).expect("it opens");
        let solved = judged(&challenge, solution.clone());
        assert_eq!(solved.status, "solved", "{id}");
        assert!((2..=4).contains(&solved.hints.len()), "{id}: hints");
        assert_eq!(judged(&challenge, challenge.plan.clone()).status, "missed", "{id}: doing nothing");

        // This action changes nothing, so the goal is still reached.
        let mut cheat = solution.clone();
        cheat.interventions.insert(0, Intervention::new(Moment::default(), 99, Action::ResetChannels));
        let row = judged(&challenge, cheat);
        assert!(row.status == "forbidden" && row.sentence.contains("Reset all links"), "{id}: {row:?}");
        assert_eq!(judged(&challenge, Plan { seed: solution.seed + 1, ..solution }).status, "forbidden", "{id}: another seed");
    }
    assert_eq!(
        library::cards().iter().filter(|card| card.kind == "challenge").count(),
        all_challenges().count(),
        "one for each track"
    );
}

#[test]
fn the_limits_on_actions_and_time_hold_to_the_last_action_and_millisecond() {
    let challenge = from_toml(TWO_DOWN);
    let result = |actions: &[(u64, Action)]| judged(&challenge, acted(&challenge.plan, actions));
    let restart = Action::Restart { node: NodeId(0), empty: false };
    let wipe = Action::Restart { node: NodeId(0), empty: true };

    let solved = result(&[(100, crash(0)), (999, crash(1))]);
    assert_eq!((solved.status, solved.solved_us, solved.actions), ("solved", Some(999_000), 2));
    assert_eq!(result(&[(100, crash(0)), (1_000, crash(1))]).sentence, "Not solved: the goal was not reached by 1 s.");
    let three = result(&[(100, crash(0)), (200, restart), (300, crash(1))]);
    assert_eq!(three.sentence, "Not allowed: this run has 3 actions, and the limit is 2.");
    assert!(result(&[(100, crash(0)), (200, wipe)]).sentence.contains("with an empty disk"));
}

#[test]
fn an_action_that_is_allowed_once_cannot_be_repeated() {
    let challenge = from_toml(&TWO_DOWN.replace("actions = 2", "once = ['pause']"));
    let pauses = |n: u16| {
        let actions: Vec<_> =
            (0..n).map(|node| (50, Action::Pause(NodeId(2 - node)))).chain([(100, crash(0)), (200, crash(1))]).collect();
        judged(&challenge, acted(&challenge.plan, &actions)).sentence
    };
    assert_eq!([pauses(1), pauses(2)], ["Solved at 0.200 s.", "Not allowed: you may use \"Pause a node\" only once."]);
}

#[test]
fn actions_after_the_goal_do_not_count_even_in_the_same_microsecond() {
    let challenge = from_toml(TWO_DOWN);
    let pause = Action::Pause(NodeId(2));
    let after = judged(&challenge, acted(&challenge.plan, &[(100, crash(0)), (100, crash(1)), (100, pause.clone())]));
    assert_eq!((after.status, after.actions), ("solved", 2));
    let before = judged(&challenge, acted(&challenge.plan, &[(100, crash(0)), (100, pause), (100, crash(1))]));
    assert_eq!((before.status, before.actions), ("forbidden", 3));
}

#[test]
fn an_action_before_the_start_is_not_allowed_and_choosing_a_message_counts_as_delivering_it() {
    let challenge = from_toml(&format!("start_at = '100 ms'\n{}", TWO_DOWN.replace("restart", "deliver")));
    let status = |first_ms| judged(&challenge, acted(&challenge.plan, &[(first_ms, crash(0)), (200, crash(1))])).status;
    assert_eq!((status(99), status(100)), ("forbidden", "solved"));

    let mut lab = opened(&challenge, challenge.plan.clone());
    challenge_at(&mut lab, 100_000);
    while lab.run().session().run().messages().is_empty() {
        lab.step().expect("an election begins");
    }
    lab.act(Action::Choose(lab.run().session().run().messages()[0].id)).expect("it is in flight");
    assert_eq!(lab.run_mut().challenge().map(|row| (row.status, row.actions)), Some(("open", 1)));
}

#[test]
fn the_result_follows_the_cursor_and_undo() {
    let challenge = from_toml(TWO_DOWN);
    let mut lab = opened(&challenge, challenge.plan.clone());
    assert_eq!(challenge_at(&mut lab, 100_000).status, "open");
    lab.act(Action::Pause(NodeId(2))).expect("it runs");
    assert_eq!(lab.run_mut().challenge().map(|row| row.status), Some("forbidden"));
    lab.undo().expect("an action");
    challenge_at(&mut lab, 200_000);
    lab.act_all(vec![crash(0), crash(1)]).expect("they run");
    assert_eq!(lab.run_mut().challenge().map(|row| (row.status, row.actions)), Some(("solved", 2)));
    let earlier = challenge_at(&mut lab, 150_000);
    assert_eq!((earlier.status, earlier.actions), ("open", 0));
}

#[test]
fn only_the_switches_may_change_the_plan() {
    let challenge = from_toml(TWO_DOWN);
    let solved = acted(&challenge.plan, &[(100, crash(0)), (200, crash(1))]);
    let changed = |settings: &[(&str, i64)], mutants: &[&str]| Plan {
        settings: settings.iter().map(|(name, value)| Setting { name: (*name).to_owned(), value: *value }).collect(),
        mutants: mutants.iter().map(|id| (*id).to_owned()).collect(),
        ..solved.clone()
    };
    let sentence = |plan: Plan| judged(&challenge, plan).sentence;
    for allowed in [changed(&[("pre_vote", 0)], &[]), changed(&[("pre_vote", 0), ("pre_vote", 1)], &["no_persist_vote"])] {
        assert_eq!(sentence(allowed), "Solved at 0.200 s.");
    }
    assert!(sentence(changed(&[("pre_vote", 0)], &["no_persist_vote"])).contains("changes 2 switches"));
    let mut faulty = solved.clone();
    faulty.faults.push(netsplit_sim::plan::PlannedAction { at_us: 5, action: crash(2) });
    let others = [
        changed(&[("heartbeat_us", 7_000)], &[]),
        changed(&[], &["even_majority"]),
        Plan::new("raft", 5, 1),
        library::empty_cluster("store").expect("a system"),
        faulty,
    ];
    for plan in others {
        assert!(sentence(plan.clone()).contains("does not offer"), "{plan:?}");
    }
}

/// Version 1 of the bus makes a dead letter as soon as the last visibility timeout ends. Today that takes another receive.
const DEAD_LETTER: &str = r#"system = "bus"
goal = "Fraud-queue.dead = 1"

[plan]
cluster = { clients = 1 }
end = "3 s"
settings = { visibility_timeout_us = "1 s", max_receives = 1, long_poll_us = "1 s", work_us = "500 ms" }

[challenge]
may = ["request", "crash", "restart"]
"#;

#[test]
fn a_run_of_an_old_version_counts_only_if_its_actions_also_solve_the_challenge_today() {
    let challenge = from_toml(DEAD_LETTER);
    let old = toolkit::corrections::as_of(challenge.plan.clone(), 1);
    assert_ne!(old, challenge.plan);
    let (client, consumer) = (old.cluster.client(0), NodeId(8));
    let operation = Operation { verb: "poison".to_owned(), key: "book".to_owned(), args: Vec::new(), target: None };
    let restart = Action::Restart { node: consumer, empty: false };
    let actions = [(100, Action::Request { client, operation }), (300, Action::Crash(consumer)), (2_000, restart)];
    let statuses = |n: usize| [&challenge.plan, &old].map(|plan| judged(&challenge, acted(plan, &actions[..n])).status);
    assert_eq!(statuses(0), ["missed", "missed"]);
    assert_eq!(statuses(1), ["solved", "solved"]);
    assert_eq!(statuses(2), ["missed", "forbidden"]);
    assert_eq!(statuses(3), ["solved", "forbidden"], "the restart comes after the old run's goal");

    let mut lab = opened(&challenge, acted(&old, &actions[..2]));
    assert!(challenge_at(&mut lab, 2_000_000).sentence.contains("another version"));
    lab.undo().expect("an action");
    assert_eq!(challenge_at(&mut lab, 2_000_000).status, "solved");
    assert_eq!(judged(&challenge, Plan { seed: old.seed + 1, ..acted(&old, &actions[..1]) }).status, "forbidden");
}

#[test]
fn verify_finds_a_wrong_solution_and_a_goal_that_needs_no_reader() {
    let failures = |from: &str, to: &str| {
        let report = verify(&from_toml(&TWO_DOWN.replace(from, to))).expect("it opens");
        report.checks.into_iter().filter_map(|check| check.failure).collect::<Vec<_>>().join("; ")
    };
    assert_eq!(failures("hints", "hints"), "");
    assert!(failures("actions = 2", "actions = 1").contains("more actions"));
    assert!(failures("changes = 1", "changes = 0").contains("more switches"));
    assert!(failures(r#"["crash", "restart"]"#, r#"["pause"]"#).contains("`crash` is not listed"));
    assert!(failures("2 servers with", "3 servers with").contains("does not reach the goal"));
    assert!(failures("2 servers with status = crashed", "time >= 0.9 s").contains("without the reader"));
}

#[test]
fn mistakes_in_a_challenge_have_a_position_and_a_hint() {
    for (from, to, path, hint) in [
        (r#""restart"]"#, r#""restrat"]"#, "challenge.may[1]", "restart"),
        (r#"["off", "none"]"#, r#"["offf", "none"]"#, "challenge.solution.options[0]", "off"),
        (r#"["off", "none"]"#, r#"["off"]"#, "challenge.solution.options", "each switch"),
        ("goal = ", "takeaway = ", "challenge", "goal"),
        ("expect = ", "steps = [{ text = 'Wait', until = 'after 1 s' }]\nexpect = ", "steps", "challenge.solution.steps"),
        ("settings = { pre_vote = 0 }", "servers = 5", "switches[0]", "same nodes"),
        ("[plan]", "[incident]\nreport = 'a'\nsource = 'b'\nurl = 'javascript:x'\n[plan]", "incident.url", "https://"),
    ] {
        let wrong = file::read("challenge.toml", &TWO_DOWN.replace(from, to)).expect_err(to);
        assert!(wrong.len() == 1 && wrong[0].place.path == path && wrong[0].hint.contains(hint), "{to}: {wrong:#?}");
    }
}

#[test]
fn links_and_saved_runs_keep_the_rules_and_leave_out_the_solution() {
    let (scenario, challenge) = file::read("challenge.toml", &format!("{TWO_DOWN}{PARTS}")).expect("it compiles");
    for text in [write::lesson(&scenario), write::run(&challenge.plan, Some(&scenario), 0).expect("it can be saved")] {
        assert!(!text.contains("solution") && !text.contains("S2"), "{text}");
        let copy = from_toml(&text);
        assert_eq!(judged(&copy, copy.plan.clone()), judged(&challenge, challenge.plan.clone()));
    }
}

// ---- the parts of the goal

const PARTS: &str = r#"
[[challenge.parts]]
text = "Crash two"
if = "2 servers with status = crashed"
figure = "servers with status = crashed"
figure_label = "down"
reasons = [
    { options = ["off", "*"], text = "No pre-vote.", figure = "time", figure_label = "in all" },
    { text = "{servers with status = running} left." },
]
"#;

fn parts(row: &ChallengeRow) -> Vec<Value> {
    json!(row)["parts"].as_array().expect("a list").clone()
}

/// Each part in one line.
fn listed(row: &ChallengeRow) -> Vec<String> {
    let line = |part: &Value| format!("{}: {} {}. {}", part["met"], part["figure"], part["figure_label"], part["reason"]);
    parts(row).iter().map(|part| line(part).replace('"', "").trim().to_owned()).collect()
}

fn every_position(challenge: &Compiled) -> Vec<Plan> {
    challenge.lesson.switches.iter().fold(vec![challenge.plan.clone()], |plans, switch| {
        plans.iter().flat_map(|plan| (0..).map_while(|option| switch.switched(option, plan.clone()))).collect()
    })
}

/// A built-in challenge's plan with these steps. Each is an action as in a file, and the milliseconds until the next one.
fn performed(challenge: &Compiled, steps: &[(impl AsRef<str>, u64)]) -> Plan {
    let path = format!("{}/src/systems/{}.toml", env!("CARGO_MANIFEST_DIR"), challenge.lesson.id.replace('/', "/scenarios/"));
    let source = std::fs::read_to_string(path).expect("its file");
    let mut text = source.split("[challenge]").next().expect("a plan").to_owned();
    for (action, ms) in steps {
        text += &format!("[[steps]]\ntext = 'Act'\ndo = {{ {} }}\nuntil = 'after {ms} ms'\n", action.as_ref());
    }
    let plan = with_steps(&from_toml(&text)).expect("it opens");
    assert_eq!(plan.interventions.len(), steps.len(), "{text}");
    plan
}

/// The solution with each choice of up to its first six actions left out, each beginning of it, and the whole of it later.
fn near_misses(challenge: &Compiled) -> Vec<Plan> {
    let solution = with_steps(&challenge.solution().expect("a solution")).expect("it opens");
    let all = &solution.interventions;
    let without = |mask: u32| all.iter().filter(|done| mask >> done.n & 1 == 0).cloned().collect();
    let later = |eighths: u64| {
        let at = |done: &Intervention| Moment { at_us: done.at.at_us + challenge.lesson.end_us * eighths / 8, ..done.at };
        all.iter().map(|done| Intervention { at: at(done), ..done.clone() }).collect()
    };
    let runs = (0..1 << all.len().min(6)).map(without).chain((0..all.len()).map(|n| all[..n].to_vec())).chain((1..8).map(later));
    runs.map(|interventions| Plan { interventions, ..solution.clone() }).collect()
}

#[test]
fn all_parts_are_met_exactly_in_a_solution_and_each_has_a_number_and_a_reason() {
    for challenge in all_challenges() {
        let id = &challenge.lesson.id;
        let plans = if challenge.lesson.switches.is_empty() { near_misses(&challenge) } else { every_position(&challenge) };
        let mut statuses = BTreeSet::new();
        for plan in plans {
            let row = judged(&challenge, plan.clone());
            let (parts, run) = (parts(&row), format!("{id}: {:?} in {:?} {:?}", listed(&row), plan.settings, plan.interventions));
            assert_eq!(parts.iter().all(|part| part["met"] == true), row.status == "solved", "{run}");
            let is_complete = |part: &Value| ["figure", "figure_label", "reason"].iter().all(|key| part[key] != "");
            assert!(parts.iter().all(|part| part["met"].as_bool().is_some() && is_complete(part)), "{run}");
            statuses.insert(row.status);
        }
        assert_eq!(Vec::from_iter(statuses), ["missed", "solved"], "{id}");
    }
}

#[test]
fn wrong_switches_are_explained_part_by_part() {
    let result = |id: &str, options: &[usize]| {
        let challenge = built_in(id);
        let mut switches = challenge.lesson.switches.iter().zip(options);
        let plan = switches.try_fold(challenge.plan.clone(), |plan, (switch, option)| switch.switched(*option, plan));
        listed(&judged(&challenge, plan.expect("the options exist")))
    };
    let router = result("router/challenge-fail-over", &[1, 2, 1, 2]);
    assert!(
        router[0].starts_with("false: 1 needless failover. Ireland needs 20 s to restart. With checks every 2 s"),
        "{router:?}"
    );
    assert!(router[1].starts_with("true: 35.7 s of 70 s allowed. Deep checks saw the bug in 6 s."), "{router:?}");
    let store = result("store/challenge-quorums", &[2, 2]);
    assert_eq!(store[0], "false: 1 of 2 writes acknowledged. The write of x = 2 reached 2 replicas and needed 3.");
}

/// Asserts that these steps miss a challenge, and that one of its parts says so with these words.
fn assert_missed(id: &str, steps: &[(impl AsRef<str>, u64)], words: &str) {
    let challenge = built_in(id);
    let row = judged(&challenge, performed(&challenge, steps));
    let lines = listed(&row);
    assert!(row.status == "missed" && lines.iter().any(|line| line.starts_with("false") && line.contains(words)), "{lines:?}");
}

#[test]
fn wrong_actions_are_explained() {
    let lock = "lock/challenge-two-holders";
    assert_missed(lock, &[("cut = { isolate = 'client 1' }", 1)], "only after client 1's lease had expired");
    assert_missed(lock, &[("cut = { islands = [['client 1', 'client 2']] }", 1)], "never got three nodes");
    let promises =
        ["3 from P2 to A1", "3 from P2 to A2", "3 from P2 to A3", "1 from A1 to P2", "2 from A2 to P2", "3 from A3 to P2"];
    let promises = promises.map(|message| (format!("deliver = 'message {message}'"), 60));
    assert_missed("paxos/challenge-four-votes", &promises, "had to propose Paris");
    let wipe = [("crash = 'S1'", 10), ("restart-empty = 'S1'", 1)];
    assert_missed("raft/challenge-lost-entry", &wipe, "Every new leader had all committed entries");
    let faces = ["R0", "R1", "R2"].map(|node| (format!("two-faces = {{ node = '{node}', second = ['R6', 'client 2'] }}"), 1));
    assert_missed("pbft/challenge-split-seven", &faces, "At most one request got five votes");
}

#[test]
fn events_that_s1_never_hears_of_do_not_complete_its_vector() {
    let send = |(from, to)| (format!("request = {{ client = 'client 1', ask = 'send S{to}', of = 'S{from}' }}"), 120);
    assert_missed("clock/challenge-vector", &[(2, 3), (3, 4), (4, 1), (2, 3), (2, 4)].map(send), "did not hear of them all");
}

#[test]
fn parts_are_live_until_the_attempt_ends_and_then_stay_until_the_reader_acts() {
    let challenge = from_toml(&format!("{TWO_DOWN}{PARTS}"));
    let mut lab = opened(&challenge, acted(&challenge.plan, &[(100, crash(0)), (1_100, crash(1))]));
    let standing = |row: ChallengeRow| format!("{}, {}, {}", row.status, json!(row)["result"]["status"], listed(&row).concat());
    assert_eq!(standing(challenge_at(&mut lab, 50_000)), "open, null, null: 0 down.");
    assert_eq!(standing(challenge_at(&mut lab, 200_000)), "open, null, null: 1 down.");
    assert_eq!(standing(challenge_at(&mut lab, 1_200_000)), r#"missed, "missed", false: 1 down. 2 left."#);
    assert_eq!(standing(challenge_at(&mut lab, 50_000)), r#"open, "missed", false: 1 down. 2 left."#);
    challenge_at(&mut lab, 200_000);
    lab.act(crash(2)).expect("it runs");
    assert_eq!(standing(challenge_at(&mut lab, 150_000)), r#"open, "solved", true: 2 down. 1 left."#);
    lab.act_all(vec![Action::Pause(NodeId(2)), crash(1)]).expect("they run");
    assert_eq!(standing(challenge_at(&mut lab, 50_000)), r#"open, "forbidden", "#);
}

#[test]
fn verify_finds_parts_that_disagree_with_the_goal_or_lack_a_reason() {
    let failures = |from: &str, to: &str| {
        let report = verify(&from_toml(&format!("{TWO_DOWN}{}", PARTS.replace(from, to)))).expect("it opens");
        report.checks.into_iter().filter_map(|check| check.failure).collect::<Vec<_>>().join("; ")
    };
    assert_eq!(failures("down", "down"), "");
    let found = "S1 has status = crashed; S2 has status = crashed; S3 has status = running";
    assert_eq!(failures("2 servers", "3 servers"), format!("the goal is reached, but `Crash two` is not met (found: {found})"));
    assert_eq!(failures("2 servers", "at most 2 servers"), "all parts are met, but the goal is not reached");
    assert_eq!(failures("{ text", "{ if = 'S1.status = crashed', text"), "no reason of `Crash two` applies");
}

#[test]
fn mistakes_in_a_part_have_a_position() {
    for (from, to, path) in [
        ("2 servers", "2 of S1, S9", "if"),
        (r#""off""#, r#""offf""#, "reasons[0].options[0]"),
        (r#""time""#, r#""S1.trem""#, "reasons[0].figure"),
        (r#"figure = "time","#, "", "reasons[0].figure_label"),
        ("{servers", "{severs", "reasons[1].text"),
    ] {
        let wrong = file::read("challenge.toml", &format!("{TWO_DOWN}{}", PARTS.replace(from, to))).expect_err(to);
        assert!(wrong.len() == 1 && wrong[0].place.path == format!("challenge.parts[0].{path}"), "{to}: {wrong:#?}");
    }
}

// ---- the command line

/// The exit status and the output.
fn netsplit(arguments: &[&str], input: &str) -> (i32, String) {
    let output = output_for(netsplit_command().args(arguments), input);
    (output.status.code().unwrap(), String::from_utf8([output.stdout, output.stderr].concat()).unwrap().trim().to_owned())
}

fn saved(name: &str, text: &str) -> String {
    let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::write(&path, text).unwrap();
    path.display().to_string()
}

#[test]
fn a_built_in_solution_is_a_link_that_exits_with_0() {
    for Compiled { lesson, .. } in all_challenges() {
        let grade = |link: &str| netsplit(&["run", "--link", link, "--challenge", &lesson.id], "").0;
        assert_eq!(grade(&netsplit(&["link", &lesson.id, "--solution"], "").1), 0, "{}", lesson.id);
        assert_eq!(grade(&netsplit(&["link", &lesson.id], "").1), 1, "{}", lesson.id);
    }
}

#[test]
fn a_link_is_judged_by_the_lecturers_copy_and_not_by_the_lesson_that_it_carries() {
    let strict = saved("strict.toml", &TWO_DOWN.replace("actions = 2", "actions = 1"));
    let lenient = saved("lenient.toml", TWO_DOWN);
    let (_, link) = netsplit(&["link", &lenient, "--solution", "--at", "0s", "--base", "https://course.example/"], "");
    assert_eq!(netsplit(&["run", "--link", "-", "--challenge", &lenient], &link), (0, "Solved at 0.000 s.".to_owned()));
    let (status, json) = netsplit(&["run", "--link", &link, "--challenge", &strict, "--json"], "");
    let row: netsplit_json::Value = netsplit_json::parse(&json).expect("one line of JSON");
    assert_eq!((status, &row["status"], &row["actions"]), (1, &"forbidden".into(), &2.into()));
}

#[test]
fn a_link_whose_old_version_brings_a_broken_rule_does_not_count() {
    let file = saved("old.toml", TWO_DOWN);
    let link = link_text::read(&netsplit(&["link", &file, "--solution"], "").1).expect("a link");
    let old = link_text::write(&Link { behaviour: 1, ..link }).expect("it fits");
    let (status, said) = netsplit(&["run", "--link", &old, "--challenge", &file], "");
    assert!(status == 1 && said.contains("version"), "{said}");
}

#[test]
fn unusable_links_and_challenges_exit_with_2() {
    let (_, link) = netsplit(&["link", "raft/leader-crash"], "");
    let challenge = &all_challenges().next().expect("a challenge").lesson.id;
    for (arguments, says) in [
        (&["run", "--link", &link, "--challenge", "raft/leader-crash"][..], "not a challenge"),
        (&["run", "--link", &link[..link.len() - 9], "--challenge", challenge], "ends after"),
        (&["run", "raft/leader-crash", "--challenge", challenge], "--challenge"),
        (&["link", "raft/leader-crash", "--solution"], "no solution"),
    ] {
        let (status, said) = netsplit(arguments, "");
        assert!(status == 2 && said.contains(says), "{arguments:?}: {said}");
    }
}

const TWO_CUTS: &str = r#"system = "raft"
question = "Partition twice."
goal = "time >= 900 ms"
plan = { cluster = { servers = 3, clients = 0 }, end = "1 s", faults = [] }
challenge = { may = ["cut"], actions = 2 }
"#;

/// Isolates S3, heals at 200 ms, and makes another cut at `cut_ms`.
fn cut_again(challenge: &Compiled, cut_ms: u64, cut: Cut) -> Plan {
    let first = Action::Cut(Cut::Isolate(NodeId(2)));
    acted(&challenge.plan, &[(100, first), (200, Action::Heal(Vec::new())), (cut_ms, Action::Cut(cut))])
}

#[test]
fn a_replaced_partition_is_one_action_for_the_rules_and_for_undo() {
    let challenge = from_toml(TWO_CUTS);
    let mut lab = opened(&challenge, cut_again(&challenge, 200, Cut::Isolate(NodeId(0))));
    let row = challenge_at(&mut lab, 1_000_000);
    assert_eq!((row.status, row.actions), ("solved", 2));
    lab.undo().expect("there is an action");
    assert_eq!(lab.run().session().plan().interventions.len(), 1);
}

#[test]
fn a_partition_does_not_hide_a_forbidden_heal() {
    let refuses = |text: &str, cut_ms, cut: Cut| {
        let challenge = from_toml(text);
        let row = judged(&challenge, cut_again(&challenge, cut_ms, cut.clone()));
        assert!(row.status == "forbidden" && row.sentence.contains("Heal"), "{cut:?} at {cut_ms} ms: {}", row.sentence);
    };
    let s1 = NodeId(0);
    refuses(TWO_CUTS, 201, Cut::Isolate(s1));
    refuses(TWO_CUTS, 200, Cut::Islands(vec![(0..3).map(NodeId).collect()]));
    refuses(TWO_CUTS, 200, Cut::Links(vec![(s1, NodeId(1))]));
    for fault in [r#"cut = { isolate = "S2" }"#, r#"hold = ["all -> all"]"#] {
        refuses(&TWO_CUTS.replace("[]", &format!(r#"[{{ at = "1 ms", do = {{ {fault} }} }}]"#)), 200, Cut::Isolate(s1));
    }
}
