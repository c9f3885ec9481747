//! Whole logs in the layouts that real systems write. The executions are drawn at random, so every event and clock is known.

use crate::foreign::{found, jsonl, read, shiviz};
use netsplit_base::random::{Purpose, Sequence};
use netsplit_import::traces::shiviz::{DELIMITER, PARSER, PARSER_GO};
use netsplit_import::traces::{Format, Imported, Importer, Options, Trace, write};
use std::collections::BTreeMap;

const ACCESS_LOG: &str =
    r"(?<ip>\d+(\.\d+){3}) (?<date>[\d/]+ [\d:]+ [AP]M) (?<action>[A-Z]+) (?<event>.*)\n(?<host>\w+) (?<clock>.*)";
const ACTOR_LOG: &str = r"\[INFO\] \[(?<date>[^\]]+)\] \[pool-\d\] \[actor://lab/(?<host>\w+)\] (?<clock>\{.*\}) (?<event>.*)";

/// One event as its program logs it.
struct Logged {
    host: String,
    clock: BTreeMap<String, u32>,
    text: String,
}

impl Logged {
    fn clock(&self) -> String {
        let entries: Vec<String> = self.clock.iter().map(|(host, n)| format!("\"{host}\":{n}")).collect();
        format!("{{{}}}", entries.join(", "))
    }
}

/// An execution in which each event sends a message or receives the oldest one that waits. Every host takes part.
fn execution(hosts: usize, events: usize, seed: u64) -> Vec<Logged> {
    let mut draws = Sequence::new(seed, Purpose::Workload, 0);
    let mut clocks = vec![BTreeMap::<String, u32>::new(); hosts];
    let mut inboxes = vec![Vec::<BTreeMap<String, u32>>::new(); hosts];
    let event = |n: usize| {
        let at = if n < hosts { n } else { draws.range(0, hosts as u64 - 1) as usize };
        let (host, clock) = (format!("node{at}"), &mut clocks[at]);
        *clock.entry(host.clone()).or_default() += 1;
        let text = if inboxes[at].is_empty() {
            let to = (at + draws.range(1, hosts as u64 - 1) as usize) % hosts;
            inboxes[to].push(clock.clone());
            format!("sends item {n} to node{to}")
        } else {
            for (other, seen) in inboxes[at].remove(0) {
                clock.entry(other).and_modify(|known| *known = seen.max(*known)).or_insert(seen);
            }
            format!("receives an item in step {n}")
        };
        Logged { host, clock: clock.clone(), text }
    };
    (0..events).map(event).collect()
}

struct Log {
    name: &'static str,
    parser: &'static str,
    layout: fn(&Logged) -> String,
    /// The hosts' files are concatenated, so an event may come before one that it knows of.
    by_host: bool,
    /// The number of events of each execution.
    executions: &'static [usize],
    hosts: usize,
}

const GO: Log = Log {
    name: "clock, then text",
    parser: PARSER_GO,
    layout: |event| format!("{} {}\n{}\n", event.host, event.clock(), event.text),
    by_host: false,
    executions: &[10],
    hosts: 2,
};
const REQUESTS: Log = Log {
    name: "an access log",
    parser: ACCESS_LOG,
    layout: |event| format!("192.0.2.7 3/14/2026 09:26:53 AM POST {}\n{} {}\n", event.text, event.host, event.clock()),
    executions: &[50],
    hosts: 4,
    ..GO
};
const SEVERAL: Log = Log { name: "several executions", executions: &[6, 12, 8], hosts: 2, ..REQUESTS };
const LOGS: [Log; 6] = [
    GO,
    REQUESTS,
    SEVERAL,
    Log { name: "one file per host", by_host: true, executions: &[1_200], hosts: 8, ..GO },
    Log {
        name: "text, then clock",
        parser: PARSER,
        layout: |event| format!("{}\n{} {}\n", event.text, event.host, event.clock()),
        by_host: true,
        executions: &[500],
        hosts: 5,
    },
    Log {
        name: "one line per event",
        parser: ACTOR_LOG,
        layout: |it| format!("[INFO] [03/14/2026 09:26:53.589] [pool-2] [actor://lab/{}] {} {}\n", it.host, it.clock(), it.text),
        executions: &[40],
        hosts: 3,
        ..GO
    },
];

impl Log {
    fn events(&self) -> impl Iterator<Item = Vec<Logged>> {
        self.executions.iter().map(|events| execution(self.hosts, *events, *events as u64))
    }

    fn delimiter(&self) -> Option<&'static str> {
        (self.executions.len() > 1).then_some(DELIMITER)
    }

    fn text(&self) -> String {
        let part = |mut events: Vec<Logged>| {
            if self.by_host {
                events.sort_by_key(|event| event.host.clone());
            }
            let title = self.delimiter().map(|_| format!("=== Run of {} events ===\n", events.len()));
            title.into_iter().chain(events.iter().map(self.layout)).collect::<String>()
        };
        self.events().map(part).collect()
    }

    fn import(&self) -> Imported {
        let (parser, delimiter) = (Some(self.parser.to_owned()), self.delimiter().map(str::to_owned));
        Importer::read(Options { format: Some(Format::Shiviz), parser, delimiter }, self.text().as_bytes())
    }

    /// Its executions, events and hosts.
    fn counts(&self) -> (usize, usize, usize) {
        (self.executions.len(), self.executions.iter().sum(), self.hosts)
    }
}

fn counts(imported: &Imported) -> (usize, usize, usize) {
    let events = imported.traces.iter().map(|trace| trace.events.len()).sum();
    (imported.traces.len(), events, imported.traces.iter().map(|trace| trace.hosts.len()).max().unwrap_or(0))
}

/// Each event's host, vector by names, text, and what it knew directly: in an order that does not depend on the file's.
fn told(trace: &Trace) -> Vec<String> {
    let name = |host: u32| trace.hosts[host as usize].name.replace(char::is_whitespace, "-");
    let mut events: Vec<String> = trace
        .events
        .iter()
        .map(|event| {
            let mut clock: Vec<_> = trace.clock(event).iter().map(|(host, n)| (name(*host), *n)).collect();
            let mut parents: Vec<_> = trace
                .parents(event)
                .iter()
                .map(|at| &trace.events[*at as usize])
                .map(|parent| (name(parent.host), parent.n))
                .collect();
            clock.sort();
            parents.sort();
            format!("{} {clock:?} {parents:?} {}", name(event.host), trace.message(event))
        })
        .collect();
    events.sort();
    events
}

#[test]
fn every_log_has_its_events_hosts_and_executions_and_no_contradiction() {
    for log in &LOGS {
        let imported = log.import();
        assert_eq!(counts(&imported), log.counts(), "{}: {:?}", log.name, found(&imported));
        assert!(!imported.partial(), "{}: {:?}", log.name, found(&imported));
        for events in log.events() {
            let trace = imported.traces.iter().find(|trace| trace.events.len() == events.len()).expect("the execution");
            let name = |host: u32| trace.hosts[host as usize].name.clone();
            let clock = |event| trace.clock(event).iter().map(|(host, n)| (name(*host), *n)).collect::<BTreeMap<_, _>>();
            let read = trace.events.iter().map(|event| (trace.message(event).to_string(), (name(event.host), clock(event))));
            let written = events.into_iter().map(|event| (event.text, (event.host, event.clock)));
            assert_eq!(read.collect::<BTreeMap<_, _>>(), written.collect(), "{}", log.name);
        }
    }
}

#[test]
fn a_log_with_its_patterns_in_the_first_two_lines_is_the_same() {
    for log in &LOGS {
        let text = format!("{}\n{}\n{}", log.parser, log.delimiter().unwrap_or_default(), log.text());
        let imported = read(Format::Shiviz, text.as_bytes());
        let expected = log.import();
        let all = |imported: &Imported| imported.traces.iter().map(told).collect::<Vec<_>>();
        assert_eq!(all(&imported), all(&expected), "{}", log.name);
    }
}

#[test]
fn every_log_opens_without_its_parser_and_each_text_stays_with_its_event() {
    for log in &LOGS {
        let (bare, expected) =
            (Importer::read(Options { format: None, parser: None, delimiter: None }, log.text().as_bytes()), log.import());
        assert_eq!((counts(&bare), bare.partial()), (counts(&expected), false), "{}: {:?}", log.name, found(&bare));
        for (bare, expected) in bare.traces.iter().zip(&expected.traces) {
            for (a, b) in bare.events.iter().zip(&expected.events) {
                assert!(
                    bare.clock(a) == expected.clock(b) && bare.message(a).ends_with(expected.message(b).trim_end()),
                    "{}:{}",
                    log.name,
                    a.line
                );
            }
        }
    }
}

#[test]
fn names_of_executions_and_fields_are_kept() {
    let imported = SEVERAL.import();
    let names: Vec<&str> = imported.traces.iter().map(|trace| trace.name.as_str()).collect();
    assert_eq!(names, ["Run of 12 events", "Run of 8 events", "Run of 6 events"], "the largest first");
    let first = &imported.traces[0];
    let details: Vec<_> = first.details(&first.events[0]).map(|(name, _)| name).collect();
    assert_eq!(details, ["ip", "date", "action"]);
}

#[test]
fn every_log_survives_both_formats() {
    for log in &LOGS {
        let imported = log.import();
        let traces: Vec<&Trace> = imported.traces.iter().collect();
        let (mut lines, mut go) = (Vec::new(), Vec::new());
        write::jsonl(&traces, &mut lines).unwrap();
        write::shiviz(&traces, &mut go).unwrap();
        let (lines, go) = (String::from_utf8(lines).unwrap(), String::from_utf8(go).unwrap());
        assert_eq!(lines.lines().count(), log.counts().1);
        for line in lines.lines() {
            let value: netsplit_json::Value = netsplit_json::parse(line).unwrap_or_else(|error| panic!("{error}: {line}"));
            assert!(value["host"].is_string() && value["clock"].is_object() && value["event"].is_string(), "{line}");
        }
        for (format, again) in [("jsonl", jsonl(&lines)), ("shiviz", shiviz(&go))] {
            assert_eq!(counts(&again), log.counts(), "{} through {format}: {:?}", log.name, found(&again));
            assert!(!again.partial(), "{} through {format}: {:?}", log.name, found(&again));
            for trace in &imported.traces {
                let same = again.traces.iter().find(|other| other.name == trace.name).expect("the execution");
                assert_eq!(told(same), told(trace), "{} through {format}", log.name);
            }
        }
    }
}

#[test]
fn an_edited_counter_is_reported_with_its_line() {
    let mut events = execution(2, 20, 1);
    // The last event of node0 forgets node1, which the previous one knew.
    let last = events.iter().rposition(|event| event.host == "node0").expect("an event");
    assert!(events[..last].iter().any(|event| event.host == "node0" && event.clock.contains_key("node1")));
    events.truncate(last + 1);
    events[last].clock.remove("node1");
    let imported = shiviz(&format!("{PARSER_GO}\n\n{}", events.iter().map(GO.layout).collect::<String>()));
    assert!(imported.partial());
    let codes: Vec<_> = found(&imported).into_iter().map(|(code, line, _)| (code, line as usize)).collect();
    assert_eq!(codes, [("clock-back", 3 + 2 * last)]);
}

#[test]
fn vector_clocks_and_edges_give_the_same_order() {
    for log in &LOGS {
        for trace in &log.import().traces {
            // Everything that reaches an event by the two edges, against its vector.
            let mut known: Vec<Vec<u32>> = Vec::new();
            for (at, event) in trace.events.iter().enumerate() {
                let mut vector = vec![0; trace.hosts.len()];
                let before = trace.before(event).into_iter().chain(trace.parents(event).iter().copied());
                for from in before {
                    assert!((from as usize) < at, "an event comes after what it knows of");
                    vector.iter_mut().zip(&known[from as usize]).for_each(|(mine, theirs)| *mine = (*mine).max(*theirs));
                }
                vector[event.host as usize] = event.n;
                let stated: Vec<u32> = (0..trace.hosts.len() as u32)
                    .map(|host| trace.clock(event).iter().find(|(known, _)| *known == host).map_or(0, |(_, n)| *n))
                    .collect();
                assert_eq!(vector, stated, "{}, line {}", log.name, event.line);
                known.push(vector);
            }
        }
    }
}
