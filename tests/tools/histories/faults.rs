//! The faults of a history: their records, their bands, and their names in the verdict.

use crate::histories::{judged, read, script};
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::{Form, Scene};
use netsplit_shared_views::history::{Check, Position};
use netsplit_words::Lang;

/// The records of the nemesis for `kill [n1] | start :all`, each written `times` times.
fn nemesis(operations: &str, times: usize) -> String {
    let record = |operation: &str| {
        let (function, value) = operation.split_once(' ').unwrap_or((operation, "nil"));
        format!("{{:process :nemesis :type :info :f :{function} :value {value}}}\n").repeat(times)
    };
    operations.split(" | ").map(record).collect()
}

/// Each fault as its name and the numbers of its first and last operation.
fn spans(text: &str, lines_each: u32) -> String {
    let faults = read(text.to_owned() + "\n").expect(text).labels.faults;
    let end = |fault: &netsplit_judge::Fault| fault.end.map_or(String::new(), |end| end.line.div_ceil(lines_each).to_string());
    let spans: Vec<String> =
        faults.iter().map(|fault| format!("{} {}-{}", fault.name, fault.start.line.div_ceil(lines_each), end(fault))).collect();
    spans.join(", ")
}

#[test]
fn the_names_of_jepsen_and_maelstrom_begin_and_end_faults() {
    for (operations, expected) in [
        ("start | stop | start", "nemesis 1-2, nemesis 3-"),
        (r#"start [:isolated {"n1" #{"n2"}}] | stop :network-healed"#, "partition 1-2"),
        ("stop-partition | start-partition :majority | stop-partition | stop-partition", "partition 2-3"),
        (
            "kill :one | pause :one | start-partition | start :all | resume :all | stop-partition",
            "kill 1-4, pause 2-5, partition 3-6",
        ),
        ("start :all | kill :one | kill :all | start :all | start :all", "kill 2-4"),
        ("reset-clock | bump-clock {n1 5} | check-clock-offsets | strobe-clock | reset-clock [n1]", "clock skew 2-5"),
        ("kill-tserver | pause-master | start-master | resume-master | start-tserver", "kill tserver 1-5, pause master 2-4"),
        ("pause-pd | resume-pd | start-pd | start :all", "pause pd 1-2"),
        ("stop-node | start-node", "stop node 1-2"),
        ("start-kill [n1] | start-pause [n1] | start-kill [n2] | stop-kill [n1] | stop-kill [n2]", "kill 1-5, pause 2-"),
        ("start-partition-ring | start-packet | stop-partition | stop-packet", "partition ring 1-3, packet 2-4"),
        ("partition-start | partition-stop | isolate [n1] | crash | heal | restart", "partition 1-2, isolate 3-5, crash 4-6"),
        ("bitflip | disrupt-network | truncate | heal-network", "bitflip 1-1, disrupt network 2-4, truncate 3-3"),
    ] {
        for times in [1, 2] {
            assert_eq!(spans(&(nemesis(operations, times) + &script("0 write 1")), times as u32), expected, "{operations}");
        }
    }
}

#[test]
fn faults_are_read_in_every_format() {
    for text in [
        "INFO jepsen.util - :nemesis\t:info\t:start-partition\t:one\nINFO jepsen.util - 0\t:invoke\t:read\tnil\n:nemesis :info :stop-partition (cut",
        r#"{"process": "nemesis", "type": "info", "f": "start-partition", "value": ["n1"], "time": 1}
        {"process": 0, "op": "get", "output": null, "call": 2, "return": 3}
        {"process": "nemesis", "type": "info", "f": "stop-partition", "value": ["n1"], "time": 4}"#,
    ] {
        assert_eq!(spans(text, 1), "partition 1-3");
    }
}

/// A stale read during a partition and a pause, after a kill.
fn stale_read() -> String {
    let parts = [
        nemesis("kill [n3] | start :all", 2),
        script("0 write 1"),
        nemesis("start-partition :majority", 2),
        script("1 write 2"),
        nemesis("pause [n1]", 2),
        script("0 read nil > 1"),
        nemesis("stop-partition", 2),
    ];
    parts.concat()
}

fn with_times(text: &str) -> Vec<String> {
    text.lines().zip(1..).map(|(line, n): (&str, u64)| format!("{} :time {n}000000000}}\n", &line[..line.len() - 1])).collect()
}

#[test]
fn the_verdict_names_the_faults_that_overlap_the_evidence() {
    let rows = |text: &str| {
        let report = judged(text, Check::Promised).report(Lang::En);
        assert!(report.sentence.ends_with("The evidence overlaps 2 faults: partition and pause."), "{report:?}");
        report.faults.into_iter().map(|fault| fault.text).collect::<Vec<_>>()
    };
    assert_eq!(rows(&stale_read()), ["fault: partition (majority), lines 7 to 16", "fault: pause (n1), from line 11 onward"]);
    let mut lines = with_times(&stale_read());
    assert_eq!(rows(&lines.concat())[0], "fault: partition (majority), 7.000 s to 16.000 s, lines 7 to 16");
    // The log of the nemesis comes last, so only its times place it.
    lines.sort_by_key(|line| line.contains("nemesis"));
    assert_eq!(rows(&lines.concat())[1], "fault: pause (n1), from 11.000 s onward, from line 13 onward");

    let healed = judged(&(nemesis("start | stop", 2) + &script("0 read nil > 1")), Check::Promised).report(Lang::En);
    assert!(healed.faults.is_empty() && healed.sentence.ends_with("No recorded fault overlaps the evidence."), "{healed:?}");
}

/// The left and right end of a shape.
fn extent(scene: &Scene, id: &str) -> (f64, f64) {
    let (left, _, right, _) = scene.shapes.iter().find(|shape| shape.id.as_deref() == Some(id)).expect(id).bounds();
    (left, right)
}

#[test]
fn a_band_covers_exactly_the_operations_of_its_fault() {
    for text in [stale_read(), with_times(&stale_read()).concat()] {
        let judged = judged(&text, Check::Promised);
        for (width, lang) in [(360.0, Lang::En), (360.0, Lang::De), (960.0, Lang::En)] {
            let scene = judged.picture(width, lang);
            let [kill, partition, pause] = ["fault:0", "fault:1", "fault:2"].map(|id| extent(&scene, id));
            let [first, second, read] = ["operation:0", "operation:1", "operation:2"].map(|id| extent(&scene, id));
            let ends = [kill.1, first.0, first.1, partition.0, second.0, second.1, pause.0, read.0, read.1, partition.1, pause.1];
            assert!(ends.is_sorted() && pause.1 <= width, "{ends:?}");
            let texts: Vec<_> =
                scene.shapes.iter().filter(|shape| matches!(shape.form, Form::Text(_))).map(|shape| shape.bounds()).collect();
            for (at, a) in texts.iter().enumerate() {
                assert!(
                    a.2 <= width && texts[..at].iter().all(|b| a.2 <= b.0 || b.2 <= a.0 || a.3 <= b.1 || b.3 <= a.1),
                    "{a:?}"
                );
            }
        }
        let page = judged.view(Lang::En).page(Position::Evidence, &ViewOptions::sized(960.0, 300.0));
        assert_eq!(page.faults.iter().map(|fault| fault.name.as_str()).collect::<Vec<_>>(), ["kill", "partition", "pause"]);
    }
}

#[test]
fn a_picture_of_a_part_has_only_the_faults_of_that_part() {
    let writes = script("0 write 1").repeat(100);
    let text = [nemesis("kill | start | pause", 2), writes.clone(), nemesis("resume | bitflip", 2), writes].concat();
    let judged = judged(&text, Check::Promised);
    let names = |first| {
        let page = judged.view(Lang::En).page(Position::From(first), &ViewOptions::sized(600.0, 200.0));
        page.faults.into_iter().map(|fault| fault.name).collect::<Vec<_>>().join(" ")
    };
    assert_eq!([0, 50, 98, 100].map(names), ["kill pause", "pause", "pause bitflip", ""]);
}
