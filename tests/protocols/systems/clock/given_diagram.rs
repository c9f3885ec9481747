//! A run that starts from a typed diagram, named events, and the Clocks view as a problem sheet.

use crate::support::lab::{lab_at, lab_of, seek};
use crate::support::legibility::{assert_fits, assert_legible};
use crate::support::runs::{at, restart, run, violated};
use crate::support::scenarios::from_toml;
use crate::support::scenes::{label_of, texts};
use netsplit_base::NodeId;
use netsplit_base::random::{Purpose, Sequence};
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Scene;
use netsplit_lab::given::StartingPoint;
use netsplit_lab::playback::Playback;
use netsplit_lab::verification::{VerifyOptions, verify_file};
use netsplit_sim::plan::{Action, Cut, NodePlan, Plan};
use netsplit_words::Lang;

const EXAMPLE: &str = "P: a b f\nQ: c d e\nR: g h\nb -> d\ne -> h";
const END_US: u64 = 5_000_000;

fn plan(text: &str) -> Plan {
    StartingPoint::of(lab_of(Plan::new("clock", 3, 1)).run())
        .plan_from(text)
        .unwrap_or_else(|problem| panic!("{text}: {}", problem.message))
}

fn opened(text: &str) -> Playback {
    let mut lab = lab_of(plan(text));
    let start_us = StartingPoint::of(lab.run()).form().unwrap().start_us;
    seek(&mut lab, start_us);
    lab
}

fn file_of(diagram: &str) -> String {
    format!("system = 'clock'\n[plan.design]\ndiagram = '''\n{diagram}'''")
}

fn picture(lab: &Playback) -> Scene {
    lab.scene("clocks", &ViewOptions::sized(1066.0, 430.0)).unwrap()
}

/// The spoken labels of the events.
fn events(scene: &Scene) -> Vec<String> {
    let events = scene.shapes.iter().filter(|shape| shape.id.as_deref().unwrap_or_default().starts_with("item:"));
    events.filter_map(|shape| shape.label.clone()).collect()
}

fn send(from: u16, to: u64, text: &str) -> Action {
    Action::System { verb: "send".into(), node: NodeId(from), args: vec![to + 1], text: text.into() }
}

/// A diagram whose events are numbered so that causes come first.
struct Random {
    processes: usize,
    lanes: Vec<usize>,
    messages: Vec<(usize, usize)>,
}

impl Random {
    /// Some seeds give one long chain, and some put most events on one process.
    fn new(seed: u64) -> Random {
        let mut draws = Sequence::new(seed, Purpose::Workload, 0);
        let (processes, count) = if seed < 12 { (6, 40) } else { (draws.range(1, 6), draws.range(1, 40)) };
        let mut lanes = Vec::new();
        let mut messages = Vec::new();
        for event in 0..count {
            let lane = if seed % 3 == 1 && draws.chance(900_000) { 0 } else { draws.range(0, processes - 1) as usize };
            lanes.push(lane);
            let source = if seed % 3 == 2 { event.saturating_sub(1) } else { draws.range(0, 2 * event) } as usize;
            if lanes.get(source).is_some_and(|other| *other != lane) {
                messages.push((source, event as usize));
            }
        }
        Random { processes: processes as usize, lanes, messages }
    }

    fn text(&self) -> String {
        let mut lines = Vec::from_iter((1..=self.processes).map(|number| format!("P{number}:")));
        for (event, lane) in self.lanes.iter().enumerate() {
            lines[*lane] += &format!(" e{event}");
        }
        lines.extend(self.messages.iter().map(|(from, to)| format!("e{from} -> e{to}")));
        lines.join("\n")
    }

    /// For each event, a bit for itself and for each event before it, by Warshall's algorithm.
    fn closure(&self) -> Vec<u64> {
        let mut pasts = Vec::new();
        for (to, lane) in self.lanes.iter().enumerate() {
            let direct = (0..=to).filter(|from| self.lanes[*from] == *lane || self.messages.contains(&(*from, to)));
            pasts.push(direct.map(|from| 1u64 << from).sum::<u64>());
        }
        for via in 0..pasts.len() {
            let further = pasts[via];
            for past in pasts.iter_mut().filter(|past| has(**past, via)) {
                *past |= further;
            }
        }
        pasts
    }
}

fn has(set: u64, event: usize) -> bool {
    set & (1 << event) != 0
}

#[test]
fn timestamps_and_concurrent_events_agree_with_the_transitive_closure() {
    for seed in 0..60 {
        let diagram = Random::new(seed);
        let text = diagram.text();
        let pasts = diagram.closure();
        let lab = opened(&text);
        let scene = picture(&lab);
        let mut depths: Vec<u64> = Vec::new();
        for (event, past) in pasts.iter().enumerate() {
            let mut vector = vec![0u64; diagram.processes];
            let mut depth = 1;
            for earlier in (0..=event).filter(|earlier| has(*past, *earlier)) {
                vector[diagram.lanes[earlier]] += 1;
                depth = u64::max(depth, depths.get(earlier).unwrap_or(&0) + 1);
            }
            depths.push(depth);
            let id = format!("item:e{event}");
            let stamps = format!("Lamport {depth}, Vector {vector:?}").replace('[', "(").replace(']', ")");
            assert!(label_of(&scene, &id).ends_with(&stamps), "{text}\n{id}: {stamps}");
            let others = (0..pasts.len()).filter(|other| !has(*past, *other) && !has(pasts[*other], event));
            let expected = match Vec::from_iter(others.map(|other| format!("e{other}"))).join(", ").as_str() {
                "" => format!("No event is concurrent with e{event}"),
                others => format!("e{event} is concurrent with {others}"),
            };
            assert_eq!(StartingPoint::of(lab.run()).answer(Some(&id)).unwrap().headline, expected, "{text}");
        }
        assert!(violated(&*run(&plan(&text), END_US)).is_empty(), "{text}");
    }
}

#[test]
fn a_diagram_fits_legibly_or_a_small_stage_says_what_it_omits() {
    for seed in 0..30 {
        let diagram = Random::new(seed);
        let text = diagram.text();
        let lab = opened(&text);
        for (width, height, lang) in
            [(1066.0, 430.0, Lang::De), (960.0, 600.0, Lang::En), (640.0, 270.0, Lang::En), (360.0, 330.0, Lang::De)]
        {
            let options = ViewOptions { lang, selected: Some("item:e0".into()), ..ViewOptions::sized(width, height) };
            let scene = lab.scene("clocks", &options).unwrap();
            assert_legible(&scene, &text);
            assert_fits(&scene, &text);
            let omitted = diagram.lanes.len() - events(&scene).len();
            let shown = texts(&scene).join(" ");
            assert!(omitted == 0 || shown.contains(&format!(": {omitted} ")), "{text}\n{shown}");
            assert!(width < 900.0 || (omitted == 0 && shown.contains(" (P1")), "{text}\n{shown}");
        }
    }
}

#[test]
fn the_answer_and_the_story_use_the_names() {
    let mut lab = opened(EXAMPLE);
    let answer = StartingPoint::of(lab.run()).answer(Some("item:d")).unwrap();
    assert_eq!(answer.headline, "d is concurrent with f, g");
    assert_eq!(answer.reason, "The selected event follows a, b and c, and it precedes e and h.");
    assert_eq!(answer.caption, "Q receives at d: max(1, 2) + 1 = 3.");
    assert!(lab.run_mut().events(0..14).iter().any(|row| row.text == answer.caption));
    assert_eq!(StartingPoint::of(lab.run()).answer(None).unwrap().headline, "12 pairs of events are concurrent");
}

#[test]
fn other_spellings_give_the_same_diagram() {
    let expected = events(&picture(&opened(EXAMPLE)));
    for text in [
        "\u{feff}Exercise 3: clocks\r\n\r\nP = [a, b, f]\r\nQ = (c; d; e)\r\nR:\u{a0}g\th # last\r\nb→d, e ⟶ h.\r\n",
        "| Process | Events |\n|---|:--|\n| P | a b f |\n| Q | c d e |\n| R | g h |\nMessages:\n- m1: b --> d\n- m2: e => h",
        "P: a b f; Q: c d e; R: g h; b->d; e->h",
        "\t1\t2\t3\nP\ta\tb\tf\nQ\tc\td\te\nR\tg\th\nmessages: B -> D and E -> H",
        "b -> d e -> h // first\n1. Process P: a b f\n2. Process Q: c d e\n• R g h",
        "Aufgabe 3: Vektoruhren\nP: a → b → f\nQ: c -> d -> e\nProzess R: g → h\nm1: b → d\nreply: e → h",
        "Figure 8:\nm1: b -> d\n| P | a → b → f |\n| Q | c d e |\n| R | g → h |\ne → h",
    ] {
        assert_eq!(events(&picture(&opened(text))), expected, "{text}");
    }
    let short = opened("S1: A a’\nS2: Ä send_m1\nS3: P1 e11\nA -> Ä -> P1\na' -> send_m1, e11");
    let long = opened("S1: A a'\nS2: Ä send_m1\nS3: P1 e11\nA -> Ä\nÄ -> P1\na' -> send_m1\na' -> e11");
    assert_eq!(events(&picture(&short)), events(&picture(&long)));
}

#[test]
fn a_mistake_is_refused_with_its_line() {
    for (text, place, cause) in [
        ("P: a b\nQ: c d\nb -> c\n\nd -> a", "text:5", "a → b → c → d → a"),
        ("P: a\nQ: b\na -> z", "text:3", "called z"),
        ("P: a\nQ: a", "text:2", "Two events"),
        ("P: a\nP: b", "text:2", "already has a row"),
        ("P: a b\na -> b", "text:2", "one process"),
        ("P: a b\nQ: c\na -> c\nb -> c", "text:4", "already receives"),
        ("P: a\nQ: b\na ->", "text:3", "each side"),
        ("P: a\nQ: b\na <- b", "text:3", "a message as"),
        ("a b c\nd e", "text:1", "one process"),
        ("1 2 3\n4 5", "text", "no events"),
        ("P: a (send), b", "text:1", "one word"),
        ("P: send m1, local", "text:1", "one word"),
        ("Time: 1 2 3\nP: a", "text:1", "one process"),
        ("P: a\nQ: b\nQuestion: a -> b", "text:3", "a comment"),
        ("m1: a -> b\nm2: c -> d", "text:1", "one process"),
        ("P: s1 a\nQ: r1\nR: r1", "text:3", "such as r1'"),
        ("P: s1 r1\nQ: a", "text:1", "one process"),
        ("P: a <b>", "text:1", "not a name"),
        ("A:\nB:\nC:\nD:\nE:\nF:\nG: a", "text:7", "at most 6"),
    ] {
        let problem = StartingPoint::of(lab_of(Plan::new("clock", 3, 1)).run()).plan_from(text).unwrap_err();
        assert!(problem.place == place && problem.message.contains(cause), "{text}: {}", problem.message);
    }
}

#[test]
fn names_pair_sends_with_receipts() {
    let homework = opened("p0 : s1 a r2\np1 : b r1 s2 s3\np2 : c r3 d");
    assert_eq!(StartingPoint::of(homework.run()).answer(None).unwrap().headline, "17 pairs of events are concurrent");
    for (rows, arrows) in [
        ("P: S1 S2\nQ: R2 R1", "\nS2 -> R2\nS1 -> R1"),
        ("P: send1 recv2\nQ: Receive1 send2 send3", "\nsend2 -> recv2\nsend1 -> Receive1"),
        ("P: sende_m1 m2_send\nQ: empfange_m1 m2_recv", "\nsende_m1 -> empfange_m1\nm2_send -> m2_recv"),
        ("P: s1 s10\nQ: r1 r10\nR: r1'\nS: r1b", "\ns1 -> r1\ns10 -> r10\ns1 -> r1'\ns1 -> r1b"),
        ("P: sender save\nQ: receiver read", ""),
        ("R: r1 r2\nS: s1 s2", ""),
        ("P1: p1 p2\nP2: r1 r2\nP3: s1\np1 -> r2", ""),
    ] {
        let text = StartingPoint::of(opened(rows).run()).form().unwrap().text.unwrap();
        assert_eq!(text, format!("{rows}{arrows}"));
        assert_eq!(plan(&text), plan(rows));
        let stored = lab_at(from_toml(&file_of(rows)).plan, END_US);
        assert_eq!(StartingPoint::of(stored.run()).answer(None), StartingPoint::of(opened(rows).run()).answer(None), "{rows}");
        assert_eq!(events(&picture(&stored)), events(&picture(&opened(rows))), "{rows}");
    }
}

#[test]
fn the_answer_says_that_a_diagram_has_no_messages() {
    let reason = StartingPoint::of(opened("P: a b\nQ: c").run()).answer(None).unwrap().reason;
    assert!(reason.starts_with("The diagram has no messages. Write one as \"b -> d\"."), "{reason}");
}

#[test]
fn a_piece_that_is_no_row_or_message_is_quoted_by_the_form_and_in_place_of_a_files_answer() {
    for (text, line, piece) in [
        ("Q2: Lamport clocks\nP: a b c\nQ: d e\nb -> e", 1, "Q2: Lamport clocks"),
        ("Q3: online shop\nAlice: pay ship\nBob: log bill\npay -> bill", 1, "Q3: online shop"),
        ("A3: Kausale Ordnung\nP1: e1 e2\nP2: e3", 1, "A3: Kausale Ordnung"),
        ("Sheet2:\nP: a\nQ: b", 1, "Sheet2:"),
        ("P: a b\nQ: c\nHinweis: x y", 3, "Hinweis: x y"),
        ("P: a b\nL: 1 2\nQ: c", 2, "L: 1 2"),
        ("P1: a b\nP2: c\nP3: idle", 3, "idle"),
        ("Lecture5: big ideas\nP1: start send\nP2: recv stop\nsend -> recv", 1, "Lecture5: big ideas"),
        ("HW3: Q2\nP: a\nQ: b", 1, "HW3: Q2"),
        ("Setup: two processes\nAlice: pay\nBob: bill", 1, "Setup: two processes"),
        ("P: a\nQ: b\nVerify: a -> b", 3, "Verify: a -> b"),
        ("P: a\nQ: b\nlost: a -> b", 3, "lost: a -> b"),
        ("| Time | t1 | t2 |\n| P | a | b |", 1, "| Time | t1 | t2 |"),
        ("P: a\nExample 2\nQ: b", 2, "Example 2"),
        ("Figure 1: P: a b\nQ: c", 1, "Figure 1: P: a b"),
        ("| Process | Events | Time |\n| P | a | b |", 1, "| Process | Events | Time |"),
        ("| P | a b | leader |", 1, "| P | a b | leader |"),
        ("P1 a send(m1)", 1, "P1 a send(m1)"),
        ("P: a b\n    \\\nQ: c d", 2, "\\"),
        ("P: a\nQ: b\n...", 3, "..."),
        ("P: a\nQ: b\nAnswer: a -> b", 3, "Answer: a -> b"),
        ("P1: a send m1", 1, "P1: a send m1"),
        ("P: a then b", 1, "then"),
        ("P: a 1 b 2", 1, "1"),
        ("P1: a -> P2\nP2: b", 1, "P2"),
        ("P: s1\nQ: r1 r2", 2, "r2"),
        ("P: s1 a s2\nQ: r1 r2\ns1 -> r1", 2, "s2 -> r2"),
    ] {
        let quoted = format!("\"{piece}\"");
        let problem = StartingPoint::of(lab_of(Plan::new("clock", 3, 1)).run()).plan_from(text).expect_err(text);
        assert!(problem.place == format!("text:{line}") && problem.message.contains(&quoted), "{text}: {problem:?}");
        let answer = StartingPoint::of(lab_at(from_toml(&file_of(text)).plan, END_US).run()).answer(None).expect(text);
        assert!(answer.headline.ends_with("unclear") && answer.reason.contains(&quoted), "{text}: {answer:?}");
        let verified = verify_file("a.toml", &file_of(text), VerifyOptions::default()).expect(text);
        assert!(matches!(&verified.failures[..], [one] if one.place.line == line + 3), "{text}: {verified:?}");
    }
}

#[test]
fn a_row_that_is_unlike_the_others_is_a_process_if_it_has_a_message_or_says_so() {
    for text in [
        "P1: a\nP2: b\nP3: compute",
        "Vector clocks\nP: a\nQ: b\nR: c",
        "User: ask\nP1: a\nP2: b\nask -> a",
        "Process Logger: flush\nP1: a\nP2: b",
        "Logger: c\nP1: a\nP2: b",
    ] {
        assert_eq!(plan(text).cluster.servers, 3);
    }
}

#[test]
fn a_foreign_word_anywhere_below_the_title_is_quoted_or_read() {
    for text in [EXAMPLE, "P: a → b\nQ: c → d\nm1: a → d", "|P| s1 a |\n|--|--|\n| Q | r1 |"] {
        for (at, _) in text.match_indices([' ', '\n']).chain([(text.len(), "")]) {
            for piece in [" zebra", " (zebra)", "\nzebra:\n", "\nExample zebra\n"] {
                let text = format!("Exercise 1\n{}{piece}{}", &text[..at], &text[at..]);
                let told = match StartingPoint::of(lab_of(Plan::new("clock", 3, 1)).run()).plan_from(&text) {
                    Ok(_) => texts(&picture(&opened(&text))).join(" "),
                    Err(problem) => problem.message,
                };
                // A new line may also break the row that it splits.
                assert!(told.contains("zebra") || (piece.ends_with('\n') && told.starts_with("Line")), "{text}\n{told}");
            }
        }
    }
}

#[test]
fn a_file_needs_only_the_diagram_and_an_error_has_the_line_in_the_file() {
    let file = format!("system = 'clock'\n[plan.design]\ndiagram = '''\n{EXAMPLE}\n'''");
    assert_eq!(events(&picture(&lab_at(from_toml(&file).plan, END_US))), events(&picture(&opened(EXAMPLE))));
    let errors = netsplit_scenario::file::read("", &file.replace("-> h", "-> z")).map(drop).unwrap_err();
    assert_eq!(errors[0].place.line, 8);
}

#[test]
fn a_fault_in_the_past_changes_the_answer() {
    let mut cut = plan(EXAMPLE);
    cut.faults = vec![at(50, Action::Cut(Cut::Isolate(NodeId(0))))];
    let lab = lab_at(cut, END_US);
    let answer = StartingPoint::of(lab.run()).answer(Some("item:h")).unwrap();
    assert_eq!(answer.headline, "h is concurrent with a, b, f");
    assert!(answer.reason.starts_with("In this run, d has not happened."));
    assert!(label_of(&picture(&lab), "item:h").ends_with("(0, 2, 2)"));

    let mut crash = plan(EXAMPLE);
    crash.faults = vec![at(150, Action::Crash(NodeId(0))), at(250, restart(NodeId(0)))];
    assert!(
        StartingPoint::of(lab_at(crash, END_US).run()).answer(None).unwrap().reason.starts_with("In this run, b and d have not")
    );
}

#[test]
fn the_reader_adds_messages_with_or_without_names() {
    let mut lab = opened(EXAMPLE);
    lab.act(send(2, 0, "i -> j")).unwrap();
    lab.act(send(2, 1, "")).unwrap();
    seek(&mut lab, END_US);
    assert_eq!(StartingPoint::of(lab.run()).answer(Some("item:j")).unwrap().headline, "j is concurrent with #10, #12");
}

#[test]
fn a_request_names_its_event() {
    let file = r#"
        system = "clock"
        [plan]
        cluster = { servers = 2, clients = 1 }
        end = "1 s"
        operations = [
            { at = "100 ms", client = "c1", ask = "event deposit", of = "S1" },
            { at = "200 ms", client = "c1", ask = "event x", of = "S2" },
        ]"#;
    let scene = picture(&lab_at(from_toml(file).plan, END_US));
    assert!(texts(&scene).contains(&"deposit") && texts(&scene).contains(&"x"));
}

#[test]
fn hidden_answers_leave_no_timestamp_and_no_order() {
    let mut lab = opened(EXAMPLE);
    lab.hide_answers(true);
    let scene =
        lab.scene("clocks", &ViewOptions { selected: Some("item:d".into()), ..ViewOptions::sized(1066.0, 430.0) }).unwrap();
    let answer = StartingPoint::of(lab.run()).answer(Some("item:d")).unwrap();
    let spoken: String = scene.shapes.iter().filter_map(|shape| shape.label.clone()).collect();
    let all = [texts(&scene).concat(), spoken, scene.label.clone(), answer.reason, answer.caption].concat();
    assert!(!all.contains(char::is_numeric), "{all}");
    assert_eq!(answer.headline, "Which events are concurrent with d?");
    assert_eq!(events(&scene), events(&picture(&lab)));
    assert!(lab.run_mut().events(0..14).iter().all(|row| !row.text.contains("max")));
}

fn ring_of_messages(count: u64) -> Plan {
    let mut plan = Plan::new("clock", 3, 1);
    plan.faults = (1..=count).map(|n| at(50 * n, send((n % 3) as u16, (n + 1) % 3, ""))).collect();
    plan
}

#[test]
fn an_ordinary_run_shows_both_clocks_under_the_names_of_its_problem_sheet() {
    let mut lab = lab_at(ring_of_messages(8), END_US);
    let key = picture(&lab);
    lab.hide_answers(true);
    let sheet = picture(&lab);
    for n in 1..=16 {
        assert!(texts(&key).contains(&format!("e{n} L={n}").as_str()), "{n}: {:?}", texts(&key));
        assert!(texts(&sheet).contains(&format!("e{n}").as_str()), "{n}");
    }
}

#[test]
fn a_long_run_counts_its_earlier_events() {
    let lab = lab_at(ring_of_messages(60), END_US);
    for (width, height) in [(1066.0, 430.0), (640.0, 270.0), (360.0, 330.0)] {
        let scene = lab.scene("clocks", &ViewOptions::sized(width, height)).unwrap();
        let drawn = scene.shapes.iter().filter(|shape| shape.id.as_deref().unwrap_or_default().starts_with("pick:")).count();
        assert!(texts(&scene).contains(&format!("{} earlier events", 120 - drawn).as_str()), "{width}");
    }
}

#[test]
fn compared_events_are_not_named_like_a_process() {
    let mut plan = ring_of_messages(1);
    plan.nodes.push(NodePlan { node: NodeId(0), name: Some("B".into()), settings: Vec::new() });
    assert!(picture(&lab_at(plan, END_US)).label.contains("X before Y"));
}
