//! Logs open as programs left them, and every assumption is reported.

use netsplit_import::traces::shiviz::{PARSER, PARSER_GO, PARSER_TIMES};
use netsplit_import::traces::{Event, Imported, Importer, Options};
use netsplit_shared_views::findings;
use netsplit_words::Lang;

const DETECT: Options = Options { format: None, parser: None, delimiter: None };
const A: &str = r#"a {"a":1}"#;
const B: &str = r#"b {"a":1, "b":1}"#;
const BOTH: &str = "a1 asks; b1 hears <a1";

pub(crate) fn open(text: &str) -> Imported {
    Importer::read(DETECT, text.as_bytes())
}

pub(crate) fn open_all(files: &[(&str, &str)]) -> Imported {
    let mut importer = Importer::new(DETECT);
    for (name, text) in files {
        importer.next_file(name);
        importer.push(text.as_bytes());
    }
    importer.close();
    while !importer.work(&mut || true).done {}
    importer.into_imported()
}

/// Compares the first execution (each event with its text and its parents) and the codes of all findings.
#[track_caller]
pub(crate) fn check(imported: &Imported, events: &str, codes: &[&str]) {
    let all = imported.traces.iter().take(1).flat_map(|trace| {
        let name = |event: &Event| format!("{}{}", trace.host(event), event.n);
        trace.events.iter().map(move |event| {
            let parents: String =
                trace.parents(event).iter().map(|at| format!(" <{}", name(&trace.events[*at as usize]))).collect();
            format!("{} {}{parents}", name(event), trace.message(event))
        })
    });
    let found: Vec<_> = imported.all_findings().map(|finding| finding.code).collect();
    assert_eq!((&*all.collect::<Vec<_>>().join("; "), &*found), (events, codes));
    for finding in imported.all_findings() {
        assert_ne!(findings::finding(Lang::En, finding).0, findings::finding(Lang::De, finding).0, "{}", finding.code);
    }
}

pub(crate) fn times(imported: &Imported) -> Vec<u64> {
    imported.traces[0].events.iter().filter_map(|event| event.at_us).collect()
}

#[test]
fn a_text_stays_with_its_event_whatever_comes_first() {
    for (log, parser, code) in [
        (format!("{A}\nasks\n{B}\nhears\n"), PARSER_GO, "text-next-line"),
        (format!("asks\n{A}\nhears\n{B}\n"), PARSER, "text-previous-line"),
        (format!("{A} asks\n{B} hears\n"), r"(?<host>\w) (?<clock>{.*}) (?<event>.*)", "text-same-line"),
    ] {
        for blank in ["", "\n", "\n\n", " \n\n\n"] {
            check(&open(&format!("{blank}{log}")), BOTH, &[code]);
            check(&open(&format!("{blank}{parser}\n{blank}{log}")), BOTH, &[]);
        }
        check(&open(&format!("Run 7\n\n{log}")), BOTH, &[code, "skipped"]);
        check(&open(&format!("Run 7\n{parser}\n\n{log}")), BOTH, &["skipped"]);
        check(&open(&log.replace('\n', "\r\n\r\n")), BOTH, &["crlf", code]);
        check(&open(&log.replace(" {", "\t{").replace('"', "'")), BOTH, &[code]);
    }
}

#[test]
fn a_doubtful_or_missing_text_is_not_misread_silently() {
    check(&open(&format!("Run 7\n{A}\nasks\n{B}\nhears\n")), BOTH, &["text-next-line", "text-unsure", "skipped"]);
    check(&open(&format!("{A}\n{B}\nput x {{\"x\":1}}\n")), "a1 ; b1 put x {\"x\":1} <a1", &["text-next-line"]);
    check(&open(&format!("{PARSER_GO}\n\n{A}\n{B}\nhears")), &format!("a1 {B}"), &["text-is-clock", "passed-over"]);
    check(&open(&format!("{PARSER_GO} \n \n{A} \nasks\n{B}\t\nhears")), BOTH, &[]);
    check(&open("Dear reader,\nthis is no log.\n"), "", &["unknown-form"]);
}

#[test]
fn files_of_any_form_make_one_execution() {
    let a = format!("{PARSER_GO}\n\n{A}\nasks");
    check(&open_all(&[("b", &format!("{PARSER}\n\nhears\n{B}")), ("a", &a)]), BOTH, &[]);
    check(&open_all(&[("c", ""), ("a", &a), ("b", r#"{"host":"b","event":"hears","after":{"a":1}}"#)]), BOTH, &["empty"]);
    let appended = |time: &str, event: String| format!(" \n=== Execution #{time} ===\n{event}\n").repeat(2);
    let twice = open_all(&[("a", &appended("17:01", format!("{A}\nasks"))), ("b", &appended("17:02", format!("{B}\nhears")))]);
    check(&twice, BOTH, &["text-next-line"; 2]);
    assert_eq!(twice.traces.len(), 2);
}

#[test]
fn findings_and_events_name_their_file_if_there_are_several() {
    let a = format!("{PARSER_GO}\n\n{A}\nasks\n");
    let imported = open_all(&[("x.md", "notes\n"), ("a.log", &a), ("b.log", &format!("\n{a}"))]);
    let all: Vec<_> = imported.all_findings().collect();
    assert_eq!(all.iter().map(|each| (each.file(), each.line)).collect::<Vec<_>>(), [(Some("x.md"), 1), (Some("b.log"), 4)]);
    assert!(findings::finding(Lang::En, all[1]).0.contains("line 3 in a.log"));
    assert_eq!(imported.traces[0].source(&imported.traces[0].events[0]), (Some("a.log"), 3));
    assert_eq!(open_all(&[("x.md", "notes")]).findings.listed[0].file(), None);
}

#[test]
fn an_initial_state_is_skipped_and_a_bad_clock_is_not_blamed_on_the_parser() {
    let tlc = open(&format!("{PARSER_GO}\n\n-- {{\\\"a\\\":0,\\\"b\\\":0}}\ninit\n{A}\nasks\n{B}\nhears\n"));
    check(&tlc, BOTH, &["clock-zero"]);
    assert_eq!((tlc.partial(), tlc.traces[0].hosts.len()), (false, 2));
    check(&open(&format!("{PARSER_GO}\n\na {{a=1}}\nasks\n")), "", &["clock-json"]);
}

#[test]
fn json_opens_in_any_layout_and_spelling() {
    let (a, b) =
        (r#"{"host":"a","clock":{"a":1.0},"event":"asks"}"#, r#"{"host":"b","clock":{"a":"1","b":1e0},"event":"hears"}"#);
    let pretty = |json: &str| format!("{:#}\n", netsplit_json::parse(json).unwrap());
    let (array, wrapped) = (format!("[{a},{b}]"), format!(r#"{{"events":[{a},{b}],"version":2}}"#));
    for json in [pretty(a) + &pretty(b), pretty(&array), pretty(&wrapped), array, wrapped, format!("[\n{a},\n{b},\n")] {
        check(&open(&format!("\n{json}")), BOTH, &[]);
        check(&open(&format!("Run 7\n{json}")), BOTH, &["skipped"]);
        assert!(!open(&format!("```json\n{json}\n```")).partial());
    }
    check(&open(&format!("{{\"clock\":\n{a}\n{b}")), BOTH, &["json"]);
    check(&open(&format!("{a}\n{b}").replace("host", "Host").replace("event", "msg")), BOTH, &["json-key"; 2]);
    check(
        &open(r#"{"host":0,"clock":{"0":1},"event":"x"} {"host":1.0,"clock":[1,1],"event":7,"load":NaN}"#),
        "01 x; 11 7 <01",
        &[],
    );
}

#[test]
fn time_stamps_are_read_in_their_unit() {
    const LEAP_DAY_US: u64 = 1_709_208_000_250_000;
    for stamp in [
        "1709208000.25",
        "1709208000250",
        "1709208000250000.4",
        "1709208000250000999",
        "2024-02-29T12:00:00.25Z",
        "2024-02-29T13:30:00,250+01:30",
        "2024/02/29 12:00:00.250000",
    ] {
        let parser = PARSER_TIMES.replace(r"\d", ".");
        for log in [
            format!(r#"{{"host":"a","time":"{stamp}"}}"#),
            format!("{stamp} {A}\nx"),
            format!("{parser}\n\n{stamp} {A}\nx"),
            format!("[{stamp}] a: x"),
        ] {
            assert_eq!(times(&open(&log)), [LEAP_DAY_US], "{log}");
        }
    }
    assert_eq!(times(&open(r#"{"host":"a","at_us":12.5} {"host":"a","timeMs":2} {"host":"a","ts":3}"#)), [12, 2_000, 3_000_000]);
    assert_eq!(times(&open(&format!("{PARSER_TIMES}\n\n1500000000 {A}\nx"))), [1_500_000], "the lab's own nanoseconds");
    assert!(times(&open(r#"{"host":"a","time":"2023-02-29T12:00:00Z"}"#)).is_empty());
}

#[test]
fn times_order_events_that_have_no_clocks() {
    let midnight = open("23:59:59 INFO [a] asks\n00:00:01 WARN [b] hears\n");
    check(&midnight, "a1 asks; b1 hears", &["host-is-word"]);
    assert_eq!(times(&midnight), [86_399_000_000, 86_401_000_000]);
    check(&open_all(&[("b.log", "10:00:02 hears"), ("a.log", "10:00:01 asks")]), "a1 asks; b1 hears", &["host-is-file"; 2]);
    check(&open("(?<host>\\w)@(?<time_ms>\\d+) (?<event>.*)\n\nb@9 hears\na@4 asks"), "a1 asks; b1 hears", &[]);
    check(&open("10:00:01 Starting up\n10:00:02 Shutting down\n"), "", &["unknown-form"]);
}

#[test]
fn source_lines_and_threads_are_not_hosts() {
    let both = |a, b| open_all(&[("a.log", a), ("b.log", b)]);
    check(&both("10:00:01 main.go:12: asks", "10:00:02 main.go:12: hears"), "a1 asks; b1 hears", &["host-is-file"; 2]);
    check(&both("10:00:01 [main] asks", "10:00:02 [main] hears"), "a1 [main] asks; b1 [main] hears", &["host-is-file"; 2]);
    check(&open("10:00:01 x.go:1: INFO [a] asks\n10:00:02 INFO x.py:2 [b] hears"), "a1 asks; b1 hears", &["host-is-word"]);
}

#[test]
fn a_number_after_node_is_part_of_the_host() {
    check(&open("10:00:01 Node 7 asks\n10:00:02 Node 8: hears"), "Node 71 asks; Node 81 hears", &["host-is-word"]);
}

#[test]
fn an_event_that_knows_lost_events_comes_after_the_captured_ones() {
    let log = format!("b {{\"a\":5, \"b\":1}}\nhears\n{A}\nasks\na {{\"a\":2}}\nwaits\n");
    check(&open(&log), "a1 asks; a2 waits; b1 hears <a2", &["text-next-line", "out-of-range"]);
}

/// A Jaeger trace. Each span has an id, perhaps a parent, a service and a start.
fn jaeger(spans: &[(&str, Option<&str>, &str, u64)]) -> String {
    let span = |(id, parent, process, start): &(&str, Option<&str>, &str, u64)| {
        let references = parent.map(|id| [netsplit_json::json!({ "spanID": id })]);
        netsplit_json::json!({ "spanID": id, "operationName": id, "references": references, "processID": process, "startTime": start, "duration": 9 })
    };
    let spans: netsplit_json::Value = spans.iter().map(span).collect();
    format!(r#"{{"data":[{{"spans":{spans:#},"processes":{{"p":{{"serviceName":"a"}},"q":{{"serviceName":"b"}}}}}}]}}"#)
}

#[test]
fn each_reference_between_services_is_an_arrow() {
    let calls = open(&jaeger(&[("z", Some("x"), "q", 3), ("x", None, "p", 1), ("y", Some("x"), "q", 2)]));
    check(&calls, "a1 start x; a2 call y; b1 start y <a2; a3 call z; b2 start z <a3; a4 end x; b3 end y; b4 end z", &["spans"]);
    assert_eq!(times(&calls), [1, 2, 2, 3, 3, 10, 11, 12]);
    let broken = open(&jaeger(&[("x", Some("lost"), "p", 1), ("y", Some("y"), "q", 2)]));
    check(&broken, "a1 start x; a2 end x", &["spans", "span-missing", "span-cycle"]);
}

#[test]
fn a_file_that_is_cut_anywhere_gives_events_or_a_reason() {
    let json = r#"{"events":[{"host":"ä","clock":[1]}, {"node":1}]}"#.to_owned();
    for log in [jaeger(&[("x", None, "p", 1)]), json, format!("\n^=$\n{A}\nä\n=\n{B} x"), "[10:00:00] [ä] x\n10:00:01 b:".into()]
    {
        for end in 0..log.len() {
            let imported = Importer::read(DETECT, &log.as_bytes()[..end]);
            assert!(!imported.traces.is_empty() || imported.partial(), "{end} bytes of {log}");
        }
    }
}

#[test]
fn every_form_is_read_in_slices() {
    let bare = (1..3_000).map(|n| format!("a {{\"a\":{n}}}\nx\n")).collect();
    let array = format!("[{}]", [r#"{"host":"a","event":"x"}"#].repeat(3_000).join(","));
    for log in [bare, array, "10:00:00 a: x\n".repeat(3_000), jaeger(&[("x", None, "p", 1)].repeat(500))] {
        let mut importer = Importer::new(DETECT);
        importer.push(log.as_bytes());
        importer.close();
        let slices = (0..).take_while(|_| importer.work(&mut || true).permille < 500).count();
        assert!((10..200).contains(&slices), "{slices} slices for {}", &log[..20]);
    }
}

#[test]
fn a_syslog_opens_and_passes_new_year() {
    let log = open("Dec 31 23:59:59 web shop[12]: asks\nJan  1 00:00:01 db store: hears\n");
    check(&log, "web1 shop[12]: asks; db1 store: hears", &["host-is-word", "no-year"]);
    assert_eq!(times(&log)[1] - times(&log)[0], 2_000_000);
}

#[test]
fn a_lamport_clock_gives_no_arrows() {
    let log = open(r#"[{"host":"a","clock":1,"event":"asks"}, {"host":"b","clock":2,"event":"hears"}]"#);
    check(&log, "a1 asks; b1 hears", &["json-lamport"]);
    assert_eq!(Vec::from_iter(log.traces[0].details(&log.traces[0].events[1])), [("clock", "2")]);
}

#[test]
fn the_example_in_a_hint_is_complete() {
    let log = open(r#"{"event":"asks"}"#);
    assert!(log.all_findings().any(|finding| findings::finding(Lang::En, finding).1.ends_with("\"}.")));
}

#[test]
fn a_clock_may_be_a_list_of_pairs() {
    for (first, second) in [
        ("[{a,1}]", "[{b,1},{a,1}]"),
        ("[{'a', 1}]", "[{<<\"b\">>, 1}, {\"a\", 1}]"),
        ("[('a', 1)]", "[('a', 1), ('b', 1)]"),
        ("(('a', 1),)", "(('a', 1), ('b', 1))"),
        (r#"[["a",1],["b",0]]"#, r#"[["a",1],["b",1]]"#),
        ("[[:a 1]]", r#"([:a 1] ["b" 1])"#),
    ] {
        let parser = r"log: (?<clock>.*) at (?<host>\w+) (?<event>.*)";
        check(&open(&format!("{parser}\n\nlog: {first} at a asks\nlog: {second} at b hears\n")), BOTH, &[]);
        check(&open(&format!("a {first} asks\nb {second} hears\n")), BOTH, &["text-same-line"]);
    }
    let events = r#"{"host":"a","clock":[["a",0]]}
        {"host":"a","clock":[["a",1]],"event":"asks"}
        {"host":"b","clock":"[{a,1},{b,1}]","event":"hears"}"#;
    check(&open(events), BOTH, &["clock-zero"]);
    for wrong in ["[{a,x}]", "[{a,1,2}]", "[{a,1}", "[{a,-1}]", "[{a,1},{'',1}]"] {
        check(&open(&format!("(?<host>\\w) (?<clock>\\S+) (?<event>.*)\n\na {wrong} asks\n")), "", &["clock-json"]);
    }
}

#[test]
fn an_empty_name_is_no_host() {
    let hosts = |log: &str| Vec::from_iter(open(log).traces[0].hosts.iter().map(|host| host.name.clone())).join(" ");
    for empty in ["[]", "[  ]", "()", "<>", "{}", "\"\"", "[]:"] {
        assert_eq!(hosts(&format!("09:00:00 {empty} INFO db-1 - starts\n09:00:01 {empty} INFO db-2 - starts")), "db-1 db-2");
        assert_eq!(hosts(&format!("09:00:00 {empty} starts now\n09:00:01 {empty} starts again")), "log");
        assert_eq!(hosts(&format!("09:00:00 [web] asks\n09:00:01 {empty} is idle\n09:00:02 [db] hears")), "web log db");
    }
    assert_eq!(hosts(r#"{"host":"","node":"a","event":"asks"}"#), "a");
    check(&open(r#"{"host":" ","event":"asks"}"#), "", &["no-lines", "json-missing"]);
    check(&open(r#"{"host":"a","clock":{"a":1,"":1}}"#), "", &["no-lines", "json"]);
    check(&open("(?<time_s>\\d) <(?<host>.*)> (?<event>.*)\n\n1 <> asks\n2 <a> hears"), "a1 hears", &["no-host"]);
}
