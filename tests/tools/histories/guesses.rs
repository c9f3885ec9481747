//! No verdict rests on a guess about a file.

use crate::histories::{judged, log, script};
use netsplit_base::random::{Purpose, Sequence};
use netsplit_import::histories::{Loaded, Options, Reader};
use netsplit_judge::{Budget, Isolation, Model};
use netsplit_shared_views::history::{Check, Judged};
use netsplit_words::Lang;

const LINEARIZABLE: Check = Check::Model(Model::Linearizable);

fn status(text: &str, check: Check) -> &'static str {
    judged(text, check).report(Lang::En).status
}

/// The records of a script, each with a time in the order of the lines.
fn timed(operations: &str) -> Vec<String> {
    let with_time = |(line, n): (&str, u32)| format!("{} :time {}}}\n", &line[..line.len() - 1], 10 * n);
    script(operations).lines().zip(1..).map(with_time).collect()
}

/// The text with the last operation's two lines in front, as when its client's log comes first.
fn last_first(lines: &[String]) -> String {
    let (earlier, last) = lines.split_at(lines.len() - 2);
    last.concat() + &earlier.concat()
}

#[test]
fn a_stale_read_in_joined_logs_is_no_pass_in_any_format() {
    type Format = fn(u32, &str, &str, &str, u32) -> String;
    let formats: [Format; 8] = [
        |p, phase, f, v, t| format!("{{:process {p} :type :{phase} :f :{f} :value {v} :time {t}}}"),
        |p, phase, f, v, t| format!("{{:process {p} :type :{phase} :f :{f} :value {v} :index {t}}}"),
        |p, phase, f, v, t| format!(r#"{{"process": {p}, "type": "{phase}", "f": "{f}", "value": {v}, "timestamp": {t}.5}}"#),
        |p, phase, f, v, t| format!(r#"{{:process {p} :type :{phase} :f :{f} :value {v} :time "2024-01-31T12:00:{t}Z"}}"#),
        |p, phase, f, v, t| format!(r#"{{:process {p} :type :{phase} :f :{f} :value {v} :time "{t} ms"}}"#),
        |p, phase, f, v, t| {
            format!("{{:process {p} :type :{phase} :f :{f} :value {v} {} {t}}}", if t % 20 == 0 { ":end" } else { ":start" })
        },
        |p, phase, f, v, t| format!("INFO [2024-01-31 12:00:{t},123] jepsen worker {p} - jepsen.util {p}\t:{phase}\t:{f}\t{v}"),
        |p, phase, f, v, t| format!("12:00:{t}.5 {p} :{phase} :{f} {v}"),
    ];
    for line in formats {
        let write = format!("{}\n{}\n", line(0, "invoke", "write", "1", 10), line(0, "ok", "write", "1", 20));
        let read = |value| format!("{}\n{}\n", line(1, "invoke", "read", "null", 30), line(1, "ok", "read", value, 40));
        let texts = [read("null") + &write, write.clone() + &read("null"), write.clone() + &read("1")];
        assert_eq!(texts.map(|text| status(&text, Check::Promised)), ["unknown", "violated", "passes"], "{write}");
    }
}

#[test]
fn a_record_without_a_time_does_not_hide_the_other_times() {
    let joined = last_first(&timed("0 write 1 | 1 read nil"));
    for text in [joined.clone() + &script("2 write 2 ?"), script("2 read nil") + &joined, joined.replace(":time 10", ":time -1")]
    {
        assert_eq!(status(&text, LINEARIZABLE), "unknown", "{text}");
    }
}

#[test]
fn every_model_is_unknown_if_lines_and_times_disagree() {
    let level = |name| Check::Isolation(Isolation::parse(name).unwrap());
    let send = "0 send [[:send k 7]] > [[:send k [0 7]]]";
    for (operations, check) in [
        ("0 add 1 | 1 read nil > 0", LINEARIZABLE),
        ("0 add 1 | 1 read nil > []", LINEARIZABLE),
        ("0 enqueue 1 | 1 dequeue nil", LINEARIZABLE),
        ("0 enqueue 1 | 1 drain nil > []", LINEARIZABLE),
        ("0 write 1 | 0 read nil", Check::Model(Model::Sequential)),
        ("0 write 1 | 0 read nil", Check::Model(Model::Causal)),
        ("0 write 1 | 0 read nil", Check::Model(Model::ReadYourWrites)),
        ("0 add 1 | 0 read nil > [1] . | 1 read nil > [] .", Check::Promised),
        ("0 txn [[:w x 1] [:w y 1]] | 1 txn [[:r x nil] [:r y nil]]", level("strict-serializable")),
        ("0 txn [[:w x 1] [:w y 1]] | 1 txn [[:r x nil] [:r y nil]]", LINEARIZABLE),
        (
            &format!("{send} | 0 send [[:send k 8]] > [[:send k [1 8]]] | 1 poll [[:poll]] > [[:poll {{k [[0 7] [1 8]]}}]]"),
            Check::Kafka,
        ),
    ] {
        let lines = timed(operations);
        let report = judged(&last_first(&lines), check).report(Lang::En);
        assert!(
            report.status == "unknown" && report.sentence.starts_with("The lines are out of order."),
            "{operations}: {report:?}"
        );
        assert!(report.causes[0].hint.contains("--by-time") && report.evidence.is_empty(), "{operations}");
        assert_ne!(status(&lines.concat(), check), "unknown", "{operations}");
    }
}

#[test]
fn a_verdict_that_both_orders_give_stands() {
    let right = judged(&last_first(&timed("0 write [x 1] | 1 read [y nil]")), LINEARIZABLE).report(Lang::En);
    assert!(right.status == "passes" && right.causes.is_empty(), "{right:?}");
    let wrong = judged(&last_first(&timed("0 write 1 | 1 read nil > 7")), LINEARIZABLE).report(Lang::En);
    assert!(wrong.status == "violated" && wrong.evidence[0].text.contains("30 ns to 40 ns"), "{wrong:?}");
}

/// Three clients use a register. Each record's time is up to `jitter` earlier than its line suggests, and one read may be stale.
fn recorded(random: &mut Sequence, steps: u64, jitter: u64, stale_at: Option<u64>) -> String {
    let (mut text, mut register, mut open) = (String::new(), 0, [None, None, None]);
    let mut is_stale_due = false;
    text += "{:process 9 :type :invoke :f :write :value 0 :time 0}\n{:process 9 :type :ok :f :write :value 0 :time 1}\n";
    let mut latest = [1; 3];
    for step in 1..steps {
        let (client, now) = (random.range(0, 2) as usize, 100 * step);
        is_stale_due |= stale_at == Some(step);
        let (phase, (f, value), earliest) = match open[client].take() {
            // An answer cannot be earlier than its effect.
            Some((operation, effect)) => ("ok", operation, effect),
            None => {
                let is_write = random.range(0, 1) == 0;
                register = if is_write { step } else { register };
                let value = if !is_write && std::mem::take(&mut is_stale_due) { 0 } else { register };
                let operation = (if is_write { "write" } else { "read" }, value);
                open[client] = Some((operation, now + 1));
                ("invoke", operation, latest[client] + 1)
            }
        };
        latest[client] = now.saturating_sub(random.range(0, jitter)).max(earliest);
        let value = if (phase, f) == ("invoke", "read") { "nil".to_owned() } else { value.to_string() };
        text += &format!("{{:process {client} :type :{phase} :f :{f} :value {value} :time {}}}\n", latest[client]);
    }
    text
}

#[test]
fn slightly_disordered_times_leave_the_verdict_alone() {
    let mut random = Sequence::new(1, Purpose::Workload, 0);
    for _ in 0..20 {
        for (stale_at, expected) in [(None, "passes"), (Some(200), "violated")] {
            let text = recorded(&mut random, 400, 250, stale_at);
            assert_eq!(Reader::read(Options::default(), text.as_bytes()).unwrap().annotations.guesses.len(), 1);
            assert_eq!(status(&text, LINEARIZABLE), expected, "{text}");
        }
    }
}

#[test]
fn logs_joined_by_client_pass_only_if_their_times_do() {
    let (mut random, mut seen) = (Sequence::new(2, Purpose::Workload, 0), Vec::new());
    for round in 0..600 {
        let text = recorded(&mut random, 4 + round % 9, 0, (round % 2 == 0).then_some(3));
        let mut lines: Vec<&str> = text.lines().collect();
        lines[2..].sort_by_key(|line| &line[..11]);
        let joined = lines.join("\n");
        let Loaded { history, labels, annotations, .. } =
            Reader::read(Options { by_time: true, ..Options::default() }, joined.as_bytes()).unwrap();
        let by_time = Judged::of(history, labels, &annotations, LINEARIZABLE, Budget::default()).report(Lang::En).status;
        let found = status(&joined, LINEARIZABLE);
        assert!(found == by_time || found == "unknown", "{joined}");
        seen.push((found, by_time));
    }
    assert!(
        [("passes", "passes"), ("violated", "violated"), ("unknown", "passes"), ("unknown", "violated")]
            .iter()
            .all(|pair| seen.contains(pair))
    );
}

#[test]
fn equal_times_do_not_hide_a_clients_own_order() {
    let text = |answer: &str| {
        let pair = |client, key, answer| {
            format!(
                "{{:client {client} :op :put :key {key} :value 1 :call 0 :return 1}}\n{{:client {client} :op :get :key {key} :value {answer} :call 1 :return 2}}\n"
            )
        };
        pair(0, "x", "1") + &pair(1, "y", answer)
    };
    for check in [LINEARIZABLE, Check::Model(Model::ReadYourWrites)] {
        assert_eq!([status(&text("1"), check), status(&text("nil"), check)], ["passes", "unknown"]);
    }
}

#[test]
fn a_pass_does_not_rest_on_what_the_judge_cannot_see() {
    let drain = |taken| format!("1 :invoke :drain\n{}1 :ok :drain {taken}\n", log("enq 1 | enq 2"));
    let whole =
        |op, value| format!("{{:client 0 :op :{op} :value {value} :call {0} :return {0}}}\n", if op == "read" { 9 } else { 1 });
    let pairs = whole("write", "[1 2]") + &whole("write", "[3 4]");
    for (right, open, model, code) in [
        (script("a write 1 | A read nil > 1"), script("a write 1 | A read nil"), Model::ReadYourWrites, "clients-alike"),
        (drain("[1 2]"), drain("[2 1]"), Model::Linearizable, "drain-overlaps"),
        (log("incr | incr"), log("incr nil > 1 | incr nil > 1"), Model::Linearizable, "answer-unchecked"),
        (log("write 1 > 17"), log("write 1 > false"), Model::Linearizable, "answer-unchecked"),
        (log("append 1"), log("append 1 > [9 1]"), Model::Linearizable, "answer-unchecked"),
        (log("acquire | extend | extend | release"), log("acquire | release | extend"), Model::Linearizable, "extend-unheld"),
        (script("a acquire nil | b extend nil !"), script("a acquire nil | b extend nil"), Model::Linearizable, "extend-unheld"),
        (
            log("write 1") + " " + &script("1 read nil").replace('\n', "\n "),
            log("write 1") + &script("1 read nil"),
            Model::Linearizable,
            "mixed",
        ),
        (
            pairs.clone() + &whole("read", "1 :output [1 2]"),
            pairs.clone() + &whole("read", "[1 2]"),
            Model::Linearizable,
            "pairs-open",
        ),
    ] {
        assert_eq!(status(&right, Check::Model(model)), "passes", "{right}");
        let report = judged(&open, Check::Model(model)).report(Lang::En);
        assert!(report.status == "unknown" && report.causes[0].code == format!("history-{code}"), "{open}: {report:?}");
    }
}
