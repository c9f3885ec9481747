//! Scenario files as teachers write them, and the documents that describe their format.

mod algorithms;
mod captions;
mod claims;
mod designs;
mod figure_names;
mod json_schema;
mod manual;
mod mistakes;
mod reference;
mod skipped;
mod verification;
mod wrong_passes;

use crate::support::command::netsplit_command;
use netsplit_scenario::{Compiled, file, toml, verify, verify_twin};
use netsplit_toolkit as toolkit;
use std::fs;

/// The pages whose TOML blocks are whole scenario files.
const GUIDES: [&str; 5] = [
    include_str!("../../../docs/scenario-format.md"),
    include_str!("../../../docs/reference/scenario-keys.md"),
    include_str!("../../../docs/reference/assignments.md"),
    include_str!("../../../docs/reference/plan-keys.md"),
    include_str!("../../../docs/first-lesson.md"),
];

const PLAN: &str = r#"system = "raft"
[plan]
cluster = { servers = 3 }
end = "1 s"
settings = { heartbeat_us = 40000, pre_vote = 1 }
faults = [{ at = "500 ms", do = { crash = "S1" } }]
"#;

#[track_caller]
fn read(text: &str) -> Compiled {
    file::read("course/week 3.toml", text).unwrap_or_else(|wrong| panic!("{text}\n{wrong:#?}")).1
}

fn errors(text: &str) -> Vec<String> {
    file::read("a.toml", text).expect_err(text).iter().map(ToString::to_string).collect()
}

fn failures(text: &str) -> Vec<String> {
    verify(&read(text)).unwrap().checks.into_iter().filter_map(|check| check.failure).collect()
}

fn examples() -> impl Iterator<Item = &'static str> {
    GUIDES.into_iter().flat_map(|page| page.split("```toml\n").skip(1)).filter_map(|rest| rest.split("```").next())
}

#[test]
fn a_system_and_a_plan_are_enough() {
    let Compiled { plan, lesson } = read(PLAN);
    assert_eq!((plan.seed, plan.faults[0].at_us, &*lesson.title, &*lesson.view), (1, 500_000, "week 3", "cluster"));
    assert!(failures(PLAN).is_empty());
    assert_eq!(read(&format!("{PLAN}seed = \"{}\"", u64::MAX)).plan.seed, u64::MAX);
    assert!(verify_twin(&read(&format!("{PLAN}mutants = [\"no_session_dedup\"]\n[twin]"))).unwrap().unwrap().passed());
}

#[test]
fn the_style_rules_of_built_in_lessons_do_not_apply() {
    let (long, steps) = ("word ".repeat(99), "[[steps]]\ntext = 'Wait'\nuntil = 'time >= 1 s'\n".repeat(9));
    let lesson = read(&format!("id = 'CS 101'\ntitle = '{long}'\nhappened = '{long}'\nminutes = 90\n{PLAN}{steps}")).lesson;
    assert_eq!((&*lesson.id, lesson.steps.len()), ("CS 101", 9));
}

#[test]
fn ordinary_variations_give_the_same_scenario() {
    for (was, is) in [
        ("system", "\u{feff}system"),
        ("\n", "\r\n"),
        ("\n", "\r"),
        ("\"", "'"),
        ("raft", "Raft"),
        ("[plan]", "[Plan]"),
        ("crash = \"S1", "Crash = \"s1"),
        ("500 ms", "500MS"),
        ("500 ms", "0.5 seconds"),
        ("500 ms", "500000\u{a0}µs"),
        ("40000", "\"40 ms\""),
        ("pre_vote = 1", "pre_vote = true"),
        ("cluster = { servers = 3 }", "cluster.servers = 3"),
    ] {
        assert_eq!(read(&PLAN.replace(was, is)), read(PLAN), "{is}");
    }
}

#[test]
fn one_mistake_gives_one_message_that_names_its_cause() {
    for (was, is, place, cause) in [
        ("\"raft\"", "“raft”", "1:10", "typographic quotes"),
        ("\"S1\"", "„S1“", "6:43", "straight double quotes: \"S1\""),
        ("\"500 ms\"", "500ms", "6:18", "double quotes: \"500ms\""),
        ("\"1 s\"", "1", "4:7", "a time with its unit"),
        ("\"1 s\"", "\"1 s", "4:11", "string is not closed"),
        ("\"S1\"", "\"S1", "6:51", "string is not closed"),
        ("servers = 3 }", "servers = 3", "3:24", "table is not closed"),
        ("end =", "end\u{a0}=", "4:4", "no-break"),
        ("end =", "end:", "4:4", "`key = value`"),
        ("end =", "ned =", "4:1", "did you mean `end`?"),
        ("end =", "title = 'x'\nend =", "4:1", "top of the file"),
        ("end =", "End = '2 s'\nend =", "5:1", "twice"),
        ("{ servers = 3 }", "3", "3:11", "cluster = { servers = 3 }"),
        ("{ crash = \"S1\" }", "\"crash S1\"", "6:33", "do = { crash = \"S1\" }"),
        ("\"S1\"", "\"S1\", pause = \"S2\"", "6:33", "exactly one action"),
        ("\"S1\"", "\"leader\"", "6:43", "only a step"),
        ("[plan]", "[expect]\n[plan]", "2:1", "[[expect]]"),
        ("[plan]", "[[faults]]\n[plan]", "2:3", "[[plan.faults]]"),
        ("[plan]", "[[expect]]\nwhen = '1'\nthat = 'S1.term == 1'\n[plan]", "3:8", "no unit"),
        ("[plan]", "[plan]\nseed = 1 // lucky", "3:10", "`#` before a comment"),
        ("heartbeat_us = 40000", "election_timeout_us_min = 900000", "5:40", "election_timeout_us_max"),
        ("system", "```toml\nsystem", "1:1", "Markdown"),
        ("raft", "rafd", "1:10", "did you mean `raft`?"),
    ] {
        let found = errors(&PLAN.replace(was, is));
        assert!(
            matches!(&found[..], [one] if one.starts_with(&format!("a.toml:{place}: ")) && one.contains(cause)),
            "{is}: {found:#?}"
        );
    }
}

#[test]
fn errors_of_syntax_form_and_meaning_come_together_in_the_order_of_the_file() {
    let head = "title = “A”\ngoal = 'S1.rolle = leader or no event raft.comits'\nsteps = [{}]\n";
    let found = errors(&format!("{head}{}", PLAN.replace("S1", "S4").replace("500 ms", "soon")));
    let causes = ["typographic", "`role`?", "`raft.commits`?", "`text` is missing", "`until` is missing", "`soon`", "`S4`"];
    assert!(found.len() == causes.len() && found.iter().zip(causes).all(|(error, cause)| error.contains(cause)), "{found:#?}");
    let many = errors(&format!("steps = [{}]\n{PLAN}", "1,".repeat(500)));
    assert!(many.len() == 101 && many[100].contains("more errors"));
}

#[test]
fn the_hints_for_an_empty_file_make_a_scenario() {
    let wrong = toml::parse("a.toml", "").unwrap_err();
    read(&wrong.iter().filter_map(|wrong| wrong.hint.split('`').nth(1)).collect::<Vec<_>>().join("\n"));
}

#[test]
fn a_violation_without_a_broken_rule_passes_only_if_it_is_expected_and_happens() {
    let wiped = examples().find(|text| text.contains("restart-empty")).unwrap();
    assert_eq!(failures(wiped), [""; 0]);
    assert!(failures(&wiped.replace("restart-empty", "restart"))[0].contains("not true"));
    for other in ["time >= 1 s", "time >= 1 s or not verdict leader-completeness = violated"] {
        assert!(failures(&wiped.replace("verdict leader-completeness = violated", other))[0].contains("is violated"));
    }
}

#[test]
fn every_template_and_every_example_of_the_manual_verifies() {
    let new = |id| netsplit_command().args(["new", id]).output().unwrap().stdout;
    let templates = toolkit::systems().into_iter().map(|info| String::from_utf8(new(info.id)).unwrap());
    for text in templates.chain(examples().map(str::to_owned)) {
        assert_eq!(failures(&text), [""; 0], "{text}");
        read(&text.replace("# {", "{"));
    }
}

#[test]
fn the_first_step_may_crash_a_node_at_once() {
    let step = "[[steps]]\ntext = 'Crash S2'\ndo = { crash = 'S2' }\nuntil = 'event world.crashed'";
    assert_eq!(failures(&format!("{PLAN}{step}")), [""; 0]);
}

#[test]
fn saving_a_run_does_not_overwrite_its_own_file() {
    let path = concat!(env!("CARGO_TARGET_TMPDIR"), "/own-file.toml");
    fs::write(path, PLAN).unwrap();
    let output = netsplit_command().args(["run", path, "--save", path]).output().unwrap();
    assert_eq!((output.status.code(), fs::read_to_string(path).unwrap().as_str()), (Some(2), PLAN));
}
