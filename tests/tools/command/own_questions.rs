//! A reader's own scenarios, settings and histories on the command line.

use crate::support::command::{netsplit_command, output_for};

struct Printed {
    status: i32,
    out: String,
    errors: String,
}

fn netsplit(arguments: &str, input: &str) -> Printed {
    let output = output_for(netsplit_command().args(arguments.split(' ')), input);
    let [out, errors] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).expect("UTF-8"));
    Printed { status: output.status.code().expect("a status"), out, errors }
}

fn file(system: &str, servers: u16, clients: u16, rest: &str) -> String {
    format!("system = '{system}'\n[plan]\ncluster = {{ servers = {servers}, clients = {clients} }}\n{rest}\n")
}

#[test]
fn run_and_verify_name_a_skipped_request_at_its_line() {
    let plan = "end = '1 s'\nfaults = [{ at = '0.5 s', do.crash = 'c1' }]\noperations = [\n\
                { at = '0.3 s', client = 'each client', ask = 'get x' },\n{ at = '0.6 s', client = 'c1', ask = 'put x 7' }]";
    let text = file("raft", 3, 2, plan);
    for command in ["run -", "run - --json", "run - --runs 2", "run - --to jsonl", "verify -"] {
        let Printed { status, errors, .. } = netsplit(command, &text);
        assert_eq!(status, 0, "{errors}");
        assert!(errors.contains("-:8:1: notice: “Client 1: put x 7”") && errors.contains("The client has crashed."), "{errors}");
    }
    assert!(netsplit("run -", &text).out.contains("A planned request of client 1 is skipped. The client has crashed."));
}

#[test]
fn a_link_whose_crash_at_zero_was_skipped_says_that_a_rule_was_corrected() {
    let Printed { status, out, errors } = netsplit(
        "run --link -",
        "#v1.AAQA-_8DrwIAjVHLbtQwFN2wQsCiIN4Qy7xhqOw4zmMkvoJlp6r8uNFEdZ2R7fShUf4dO8kUVWVBFs69J9fnnnOyx6az53i9x16BFa7r8fqZdMKqbSzU4Hzv8PqIkunJPtLsA6XseVNVjRaUU6ZbTmpNpGJFKWVJuALa6heC6Vy2eSsFy8u2kHXOOVdFU8pSFpxLTgiHmusGqlK2Va5iwQoiaVHztqKFanPFRUFlZC51w1VeU5nrIi95IVnOVMtZKUpS16QBVZOXxSsn2vCavmFv6bvsU_Y5Sc6-8HR-zb5l37MfBxcrrEwHNuA1e7gbwqPrx9UTOxgzjll5RB5kDR2finA2eLxOXT6O709X2PYaInISy53o3FIa8L63eI07jX6hDd4ZYTd4M8Q1wt_4ABcTnLQd4NAFA_eGDVyCmdA2kt8O74SaZx0Ig0J3AbfsQbhwJsL0lSB_wOF6ByqhJ3OP0B5dbcFOcxu8QmG7XPqdH0eSMPjYKSf8FjQSViPboyjGBpRUH0tQ_QX4nwaEBpcIrrY3CxkaV_OS0_k1nyfJ14J4gBQMnTtlhhiJi8AeeXCX4NJutkLzD0kNRePiw86J8r_W-h24GF9v_V17ix-aJg9cE6JoAoQ_n-MeArpG1X3ZrRhM-DcnmTl1P2meUlqySzS3RP9zg925sazG4x8",
    );
    assert!(status == 0 && errors.contains("A rule was corrected"), "{errors}");
    assert!(!out.contains("becomes leader"), "{out}");
}

#[test]
fn many_runs_count_their_violations_and_name_a_seed() {
    let plan = "end = '2 s'\nmutants = ['even_majority']\nfaults = [{ at = '1 ms', do.cut.islands = [['S1', 'S2']] }]";
    let text = file("raft", 4, 0, plan);
    let out = netsplit("run - --runs 20", &text).out;
    assert!(out.contains("violated  in 19 of 20 runs, first with seed 1: Election Safety"), "{out}");
    assert!(!out.contains("operations"), "rows that are always zero: {out}");
    assert!(netsplit("run - --seed 1", &text).out.contains("violated  Election Safety"));
}

#[test]
fn many_runs_perform_the_steps_of_a_lesson_or_say_that_they_do_not() {
    let idle = netsplit("run router/region-down --runs 1 --until 90s", "");
    assert!(idle.errors.contains("add --steps") && !idle.out.contains("requests failed"), "{}", idle.out);
    assert!(netsplit("run router/region-down --runs 1 --until 90s --steps", "").out.contains("users' requests failed"));
    assert!(netsplit("svg clock/vectors-tell", "").errors.contains("add --steps"));
}

#[test]
fn measured_models_are_folded_unless_all_are_asked_for() {
    let ask = |at, client, ask| format!("{{ at = '{at} s', client = '{client}', ask = '{ask}' }}");
    let expiry = format!("end = '15 s'\noperations = [{}, {}]", ask(1, "c1", "acquire x"), ask(13, "c2", "acquire x"));
    let write = format!("end = '2 s'\noperations = [{}]", ask(1, "c1", "put x 1"));
    for (text, expected) in [(file("lock", 4, 2, &expiry), [1, 7]), (file("raft", 3, 1, &write), [0, 6])] {
        assert_eq!(["run -", "run - --all"].map(|command| netsplit(command, &text).out.matches(" measured  ").count()), expected);
    }
}

#[test]
fn a_folded_story_counts_the_sentences_that_it_never_words() {
    let plan = "end = '1 s'\nsettings = { every_us_min = 5000, every_us_max = 9000 }";
    for actions in ["", "\nactions = [{ at = '0.9 s', do.crash = 'S1' }]"] {
        let text = file("clock", 3, 0, &format!("{plan}{actions}"));
        let sends = netsplit("run - --all", &text).out.matches("sends a message").count();
        let folded = netsplit("run -", &text).out;
        let shown = folded.matches("sends a message").count();
        assert!(sends > 200 && folded.contains(&format!("(And {} more", sends - shown)), "{sends}: {folded}");
    }
}

#[test]
fn a_setting_takes_the_values_of_a_file() {
    let run = |setting: &str| netsplit(&format!("run raft/first-election --set {setting}"), "");
    for (written, number) in [
        ("heartbeat_us=20ms", "heartbeat_us=20000"),
        ("heartbeat_us=\"0.02s\"", "heartbeat_us=20_000"),
        ("second.pre_vote=false", "second.pre_vote=0"),
    ] {
        let printed = run(written);
        assert_eq!((printed.status, printed.out), (0, run(number).out), "{written}");
    }
    assert!(run("heartbeat_us=soon").errors.contains("--set: heartbeat_us cannot be `soon`\n  hint: give a time"));
}

#[test]
fn a_newcomer_is_led_to_the_right_name() {
    assert!(netsplit("run leader-crash", "").errors.contains("`raft/leader-crash`"));
    assert!(netsplit("new 2pc", "").errors.contains("did you mean `commit`?"));
    let listed = netsplit("scenarios lock Fencing", "").out;
    assert!(listed.contains("lock/pause-unfenced") && !listed.contains("raft/"), "{listed}");
    assert_eq!(netsplit("scenarios zebra", "").status, 2);
}

#[test]
fn each_spelling_of_a_date_is_the_same_moment() {
    // The read finds nothing, which is wrong exactly if it begins after the write has ended.
    let status = |written: &str, read: &str| {
        let write = format!(r#"{{"client":1,"op":"put","value":3,"start":"2025-03-04T00:00:00Z","end":"{written}"}}"#);
        let read =
            format!(r#"{{"client":2,"op":"get","output":null,"start":"2025-03-04T{read}Z","end":"2025-03-05T00:00:00Z"}}"#);
        netsplit("check -", &format!("{write}\n{read}\n")).status
    };
    for noon in [
        "2025-03-04T13:00:00+0100",
        "2025-03-04 13:00:00+01",
        "2025-03-04 08:30:00,000 -0330",
        "2025-03-04 13:00:00.000000001 +0100 CET m=+0.1",
        "2025-03-04T13:00+01:00[Europe/Berlin]",
        "2025/03/04 12:00:00 UTC",
        "2025-03-04t12:00:00z",
        "20250304T130000+0100",
    ] {
        assert_eq!([status(noon, "11:59:59.9"), status(noon, "12:00:00.1")], [0, 1], "{noon}");
    }
    for unclear in ["2025-03-04 13:00:00 CST", "2025-03-04T13:00:00+010", "03/04/2025 12:00:00"] {
        assert_eq!(status(unclear, "12:00:00"), 2, "{unclear}");
    }
}

#[test]
fn histories_of_echo_and_unique_ids_are_judged() {
    let operation = |f: &str, sent: &str, outcome: &str, reply: &str| {
        let line = |phase, value| format!("{{\"process\":1,\"type\":\"{phase}\",\"f\":\"{f}\",\"value\":{value}}}\n");
        line("invoke", sent) + &line(outcome, reply)
    };
    let id = |digit| operation("generate", "null", "ok", &format!("[12345678901234567890123456789{digit}]"));
    for (history, status) in [
        (operation("echo", "\"a\"", "ok", "\"a\""), 0),
        (operation("echo", "\"a\"", "ok", "\"b\""), 1),
        (operation("echo", "\"a\"", "info", "\"a\""), 3),
        (id(1) + &id(2), 0),
        (id(1) + &id(2) + &id(1), 1),
        (id(1) + "{", 2),
    ] {
        assert_eq!(netsplit("check -", &history).status, status, "{history}");
    }
}

#[test]
fn a_job_that_outlasts_its_lock_verifies_and_the_ending_names_the_failed_check() {
    let plan = "end = '6 s'\nmutants = ['write_without_recheck']\nsettings = { ttl_us = '2 s' }\noperations = [\n\
                { at = '1 s', client = 'c1', ask = 'use cron 4000 1' }, { at = '4 s', client = 'c2', ask = 'use cron 100 2' }]";
    let text = file("lock", 4, 2, plan);
    assert_eq!(netsplit("verify -", &text).status, 0);
    let out = netsplit("run -", &text).out;
    assert!(out.contains("This check failed: Mutual exclusion as clients see it.\n  outcome"), "{out}");
}

#[test]
fn a_condition_counts_a_command_by_what_happened_to_it() {
    for (fault, outcome) in [("crash = 'S1'", "fail"), ("pause = 'S1'", "pending"), ("crash = 'S3'", "ok")] {
        let plan = format!(
            "end = '2 s'\nfaults = [{{ at = '0.5 s', do.{fault} }}]\n\
             operations = [{{ at = '1 s', client = 'c1', ask = 'send S2', of = 'S1' }}]\n[[expect]]\nwhy = 'The result'"
        );
        for expected in ["ok", "fail", "pending"] {
            let printed = netsplit("verify -", &file("clock", 3, 1, &format!("{plan}\nthat = '1 operation {expected}'")));
            assert_eq!(printed.status, i32::from(expected != outcome), "{fault}: {}{}", printed.out, printed.errors);
        }
    }
}

#[test]
fn a_broken_rule_that_spares_its_property_gets_a_notice_unless_a_lesson_shows_no_harm() {
    let plan = "end = '8 s'\nmutants = ['write_without_recheck']\n\
                faults = [{ at = '1.2 s', do.pause = 'c1' }, { at = '6 s', do.resume = 'c1' }]\noperations = [\n\
                { at = '1 s', client = 'c1', ask = 'use x 500 1' }, { at = '4 s', client = 'c2', ask = 'use x 100 2' }]";
    let step = "[[steps]]\ntext = 'Wait'\nuntil = '1 operation ok'";
    let expect = |status| format!("[[expect]]\nwhy = 'One holder'\nthat = 'verdict exclusion-by-belief = {status}'");
    for (fencing, rest, status) in [
        (0, String::new(), 0),
        (1, String::new(), 0),
        (1, expect("violated"), 1),
        (0, step.to_owned(), 0),
        (1, step.to_owned(), 1),
        (1, format!("{step}\n{}", expect("holds")), 0),
    ] {
        let text = file("lock", 4, 2, &format!("{plan}\nsettings = {{ ttl_us = '2 s', fencing = {fencing} }}\n{rest}"));
        let printed = netsplit("verify -", &text);
        assert_eq!(printed.status, status, "{text}{}{}", printed.out, printed.errors);
        assert!(printed.errors.contains("`write_without_recheck` does not violate exclusion-by-belief"), "{}", printed.errors);
    }
}

#[test]
fn an_error_in_an_override_points_at_the_option_and_one_in_the_file_at_its_line() {
    for set in ["ttl=10s", "ttl=10", "fencing=7", "second.ttl=10s"] {
        let errors = netsplit(&format!("run - --set {set}"), &file("lock", 4, 2, "end = '1 s'")).errors;
        assert!(errors.contains("--set") && !errors.contains("-:"), "{errors}");
    }
    let errors = netsplit("run - --set ttl_us=10s", &file("lock", 4, 2, "end = '1 s'\nsettings = { fencing = 7 }")).errors;
    assert!(errors.contains("-:5:") && !errors.contains("--set"), "{errors}");
}
