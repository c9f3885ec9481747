//! The pictures, sentences and rows of a run with a program. `NETSPLIT_SHEETS=FOLDER` writes the pictures.

use crate::own::kit::{engine, plan, reply};
use crate::support::generated::assert_current;
use crate::support::lab::{seek, session_at, session_of, stored};
use crate::support::legibility::{Fault, text_faults_except};
use crate::support::runs::at;
use crate::support::scenes::{text_of, texts};
use netsplit_base::NodeId;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::palette::Theme;
use netsplit_drawing::scene::{Form, Role, Shape};
use netsplit_drawing::svg;
use netsplit_json::{Value, json};
use netsplit_lab::inspect::time_bar::TimeBar;
use netsplit_lab::playback::Playback;
use netsplit_shared_views::sentences::action_title;
use netsplit_sim::plan::{Action, Cut, MessageAct, Operation, Plan};
use netsplit_toolkit::open;
use netsplit_words::{Lang, Names};

const SIZES: [(f64, f64); 4] = [(540.0, 434.0), (1026.0, 434.0), (640.0, 288.0), (360.0, 280.0)];
const END_MS: u64 = 12_000;

/// Servers that pass each value on once, in line 6. Value 7 comes at 1.4 s, while n2 and n3 are cut off.
fn broadcast(servers: u16) -> Plan {
    broadcast_showing(servers, |seen| json!({"seen": seen.to_vec()}))
}

/// The same with other fields, which `show` makes from a server's values.
fn broadcast_showing(servers: u16, show: fn(&[u64]) -> Value) -> Plan {
    engine(move |start| {
        let (start, mut seen) = (start.clone(), Vec::new());
        move |input: &Value| {
            let body = &input["message"]["body"];
            seen.extend(body["message"].as_u64().or(body["value"].as_u64()));
            let mut answer = if body["msg_id"].is_null() { json!({}) } else { reply(input, json!({"messages": seen})) };
            if body["type"] == "broadcast" {
                let peers = start["ids"].as_array().unwrap().iter().filter(|id| **id != start["id"]);
                let gossip =
                    |peer: &Value| json!({"dest": peer, "body": {"type": "gossip", "value": body["message"]}, "line": 6});
                answer["send"].as_array_mut().unwrap().extend(peers.map(gossip));
                (answer["log"], answer["save"]) =
                    (json!([{"text": format!("got {}", body["message"]), "line": 4}]), json!([seen]));
            }
            answer["show"] = show(&seen);
            answer
        }
    });
    let mut plan = plan("broadcast", servers, 2);
    let operation = |value| Operation { verb: "broadcast".into(), key: "x".into(), args: vec![value], target: None };
    plan.faults
        .extend((1..=12).map(|value| at(200 * value, Action::Request { client: NodeId(servers), operation: operation(value) })));
    if servers > 2 {
        let links = (0..servers * servers).map(|n| (NodeId(n / servers), NodeId(n % servers)));
        let across = links.filter(|(from, to)| (from.0 / 2 == 1) != (to.0 / 2 == 1)).collect();
        plan.faults.extend([at(1_350, Action::Cut(Cut::Links(across))), at(1_550, Action::Heal(Vec::new()))]);
    }
    plan.faults.sort_by_key(|planned| planned.at_us);
    plan
}

/// Sets an engine whose servers answer only their start.
fn starting(answer: impl Fn(&str) -> Value + 'static) {
    engine(move |start| {
        let mut first = Some(answer(start["id"].as_str().unwrap()));
        move |_: &Value| first.take().unwrap_or(json!({}))
    });
}

pub(crate) fn played(plan: &Plan, lang: Lang, ms: u64) -> Playback {
    let mut lab = Playback::new(session_of(plan.clone()), lang, Default::default(), 1_000.0);
    seek(&mut lab, ms * 1_000);
    lab
}

fn assert_legible(name: &str, plan: &Plan, ms: u64, decisive: &[&str]) {
    assert_view_legible("cluster", &SIZES, name, plan, ms, decisive);
}

/// Checks a view in these sizes and all languages. Every English picture must have these parts of texts.
pub(crate) fn assert_view_legible(view: &str, sizes: &[(f64, f64)], name: &str, plan: &Plan, ms: u64, decisive: &[&str]) {
    let mut wrong = Vec::new();
    for (lang, theme) in [(Lang::En, Theme::Light), (Lang::De, Theme::Dark)] {
        let lab = played(plan, lang, ms);
        for &(width, height) in sizes {
            let options = ViewOptions { lang, verdicts_elsewhere: true, ..ViewOptions::sized(width, height) };
            let (scene, name) = (lab.scene(view, &options).unwrap(), format!("own-{name}-{lang:?}-{width}"));
            if let Ok(folder) = std::env::var("NETSPLIT_SHEETS") {
                std::fs::write(format!("{folder}/{name}.svg"), svg::to_svg(&scene, theme.palette())).unwrap();
            }
            let absent = decisive.iter().filter(|text| lang == Lang::En && !texts(&scene).join(" ").contains(**text));
            // A program's data may be of any length.
            let faults = text_faults_except(&[Fault::Shortened], &scene).into_iter();
            wrong.extend(faults.chain(absent.map(|text| format!("`{text}` is absent"))).map(|fault| format!("{name}: {fault}")));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_missing_value_is_shown_with_its_lost_message() {
    assert_legible("missing", &broadcast(5), END_MS, &["Value 7", "7 is missing", "6 _ 8", "6 7 8", "gossip", "lost at 1.4"]);
}

#[test]
fn a_missing_value_stays_legible_on_a_rift() {
    let mut texts_on_rift = 0;
    for members in 1..16_u16 {
        let mut session = session_at(broadcast_showing(5, |_| json!({})), END_MS * 1_000);
        let (side, rest) = (0..7).map(NodeId).partition(|node| members & (1 << node.0) != 0);
        session.edit().act(Action::Cut(Cut::Islands(vec![side, rest]))).unwrap();
        let lab = stored(session, Lang::En, 1_000.0);
        for (width, height) in SIZES {
            let scene = lab.scene("cluster", &ViewOptions::sized(width, height)).unwrap();
            for (layer, text) in scene.shapes.iter().enumerate() {
                if !text_of(text).is_some_and(|text| ["7 is missing", "no 7"].contains(&text.content.as_str())) {
                    continue;
                }
                let Some(crack) = scene.shapes[..layer].iter().rposition(|shape| is_crack_within(shape, text.area())) else {
                    continue;
                };
                texts_on_rift += 1;
                let is_ground =
                    |shape: &Shape| matches!(shape.form, Form::Rect { .. }) && shape.area().contains(text.area().inset(2.0));
                assert!(scene.shapes[crack..layer].iter().any(is_ground), "{members:b}, {width} x {height}");
            }
        }
    }
    assert!(texts_on_rift > 0);
}

fn is_crack_within(shape: &Shape, area: Area) -> bool {
    let Form::Polygon { points } = &shape.form else { return false };
    shape.fill == Some(Role::Ink) && points.iter().any(|point| area.nearest(*point) == *point)
}

#[test]
fn the_picture_of_the_manual_is_current() {
    let scene = played(&broadcast(5), Lang::En, END_MS).scene("cluster", &ViewOptions::sized(900.0, 480.0)).unwrap();
    assert_current("tests/course/golden/own-missing.svg", &svg::to_svg(&scene, Theme::Light.palette()));
}

#[test]
fn a_partition_of_servers_shows_its_sides_and_latest_loss() {
    assert_legible("partition", &broadcast(5), 1_500, &["Side A", "Side B", "gossip"]);
}

#[test]
fn one_to_nine_servers_are_legible() {
    for servers in 1..=9 {
        assert_legible(
            &format!("{servers}"),
            &broadcast(servers),
            END_MS,
            if servers > 2 { &["Value 7", "_"] } else { &["11 12"] },
        );
    }
}

#[test]
fn a_click_on_a_lost_message_leads_to_its_line_and_moment() {
    let mut lab = played(&broadcast(5), Lang::En, END_MS);
    let options = ViewOptions::sized(540.0, 434.0);
    let scene = lab.scene("cluster", &options).unwrap();
    let lost = scene.targets().into_iter().find(|target| target.label.contains("to n2, lost")).unwrap();
    assert_eq!(scene.hit(lost.x + lost.width / 2.0, lost.y + lost.height / 2.0), Some(&*lost.id));
    let message = lab.space_time().program_message(&lost.id).unwrap();
    assert_eq!((message.line, &*message.body), (Some(6), r#"{"type":"gossip","value":7}"#));
    let event = lab.run().event_log().fate(message.id).unwrap().event;
    assert_eq!(event.text, "gossip {value: 7} from n0 cannot reach n2 because the link is cut.");
    assert_eq!(lab.space_time().program_message(&format!("event:{}", event.n)).as_ref(), Some(&message));
    seek(&mut lab, 3_000_000);
    let is_drawn =
        |selected| lab.scene("cluster", &ViewOptions { selected, ..options.clone() }).unwrap().find(&lost.id).is_some();
    assert!(is_drawn(Some(lost.id.clone())) && !is_drawn(None));
    seek(&mut lab, 0);
    let mark = TimeBar::of(lab.run()).row().overlay.unwrap().phases.remove(0);
    assert_eq!((Some(mark.from_us), &*mark.labels[0]), (message.lost_us, "7 is lost"));
    assert_eq!(lab.space_time().program_message(&lost.id), Some(message));
    for id in ["", "node:0", "event:0", "event:99999", "edge:0", "message:n0>n1#999", "message:n900>n901#0"] {
        assert_eq!(lab.space_time().program_message(id), None, "{id}");
    }
}

#[test]
fn no_message_is_blamed_for_a_value_that_a_crash_erased() {
    let mut plan = broadcast(3);
    plan.faults.extend([at(3_000, Action::Crash(NodeId(2))), at(3_100, Action::Restart { node: NodeId(2), empty: false })]);
    let scene = played(&plan, Lang::En, END_MS).scene("cluster", &ViewOptions::sized(540.0, 434.0)).unwrap();
    assert!(texts(&scene).contains(&"1 is missing") && !texts(&scene).concat().contains("lost"), "{:?}", texts(&scene));
}

#[test]
fn messages_and_their_duplicates_go_by_their_type() {
    let mut plan = broadcast(2);
    let request = played(&plan, Lang::En, 200).run().inspector().messages().remove(0);
    assert!(request.spoken.starts_with("broadcast from client 1 to n0"), "{}", request.spoken);
    plan.faults.insert(1, at(200, Action::Message { message: request.id, act: MessageAct::Duplicate }));
    let mut lab = played(&plan, Lang::En, 300);
    let told = Vec::from_iter(lab.run_mut().events(0..99).into_iter().map(|event| event.text));
    assert_eq!(told.iter().filter(|text| *text == "n0 receives broadcast {message: 1} from client 1.").count(), 2, "{told:#?}");
    assert!(texts(&lab.scene("space-time", &ViewOptions::sized(1026.0, 434.0)).unwrap()).contains(&"gossip"));
}

#[test]
fn the_history_has_the_verbs_of_the_workload() {
    let scene = played(&broadcast(2), Lang::En, 300).scene("history", &ViewOptions::sized(1026.0, 434.0)).unwrap();
    assert!(texts(&scene).contains(&"broadcast 1 (n0)"), "{:?}", texts(&scene));
}

#[test]
fn the_log_and_the_disk_follow_the_cursor() {
    let mut lab = played(&broadcast(3), Lang::En, END_MS);
    assert_eq!(
        [None, Some("n0"), Some("node:1"), Some("?")].map(|node| lab.run().user_program().log(node).lines.len()),
        [12, 12, 0, 0]
    );
    seek(&mut lab, 590_000);
    let (node, last) = (lab.run().user_program().node("n0").unwrap(), lab.run().user_program().log(None).lines.pop().unwrap());
    assert_eq!((&*last.text, last.line, &*node.shown[0].value, node.disk.as_deref()), ("got 2", Some(4), "[1,2]", Some("[1,2]")));
    assert_eq!(["client 1", "node:99"].map(|node| lab.run().user_program().node(node)), [None, None]);
}

#[test]
fn halted_servers_say_why() {
    starting(|id| match id {
        "n0" => json!({"show": {"count": 3}, "log": vec![json!({"text": "hello"}); 250]}),
        "n4" => json!({"error": {"kind": "time", "line": 3}}),
        _ => {
            json!({"show": {"count": 0}, "error": {"kind": "thrown", "message": "TypeError: {n} is not a function", "line": 12}})
        }
    });
    let plan = plan("echo", 5, 1);
    let lab = played(&plan, Lang::En, 100);
    let errors =
        Vec::from_iter(lab.run().user_program().errors().into_iter().map(|error| (error.kind, error.line, error.nodes.len())));
    assert_eq!((errors, lab.run().user_program().log(None).earlier), (vec![("thrown", Some(12), 3), ("time", Some(3), 1)], 50));
    assert_legible("halted", &plan, 100, &["n1, n2 and n3 halt at line 12", "{n} is not a function", "ran too long"]);
}

#[test]
fn roles_and_terms_are_written_on_the_servers() {
    starting(
        |id| json!({"show": {"role": if id < "n2" { "leader" } else { "follower" }, "term": 3, "voted": "n1", "log": [1, 1, 3]}}),
    );
    assert_legible("election", &plan("election", 5, 0), 100, &["Term 3 has two leaders", "voted"]);
}

#[test]
fn services_show_their_keys() {
    let write = json!({"dest": "seq-kv", "body": {"type": "write", "msg_id": 1, "key": "sum", "value": 41}});
    starting(move |_| json!({"send": [write], "show": {"counts": {"n0": 20, "n1": 21}, "role": "backup"}}));
    let design = json!({"workload": "g-counter", "code": "", "services": ["seq-kv"]});
    assert_legible("service", &Plan { design: Some(design.to_string()), ..plan("g-counter", 4, 2) }, 500, &["seq-kv", "41"]);
}

#[test]
fn any_shown_data_stays_within_its_card() {
    starting(|id| {
        let show = match id {
            "n0" => json!({"": "", "<b>": "</text>\u{ffff}\n", "empty": {}, "none": null, "term": -1}),
            "n1" => json!({("ä".repeat(300)): "ü".repeat(5_000), "list": Vec::from_iter(0..5_000)}),
            "n2" => json!({"deep": (0..100).fold(json!(1), |inner, _| json!([inner, {"a": 1.5}]))}),
            "n3" => Value::Object((0..200).map(|n| (format!("key {n}"), n.into())).collect()),
            _ => json!({}),
        };
        json!({"show": show, "send": [{"dest": "n0", "body": {"type": "é\u{7}".repeat(900)}}]})
    });
    let plan = plan("echo", 5, 4);
    assert_legible("odd", &plan, 0, &[]);
    for size in [0.0, 1.0, 40.0] {
        played(&plan, Lang::En, 0).scene("cluster", &ViewOptions::sized(size, size));
    }
}

#[test]
fn links_are_described_as_a_partition_only_if_they_separate_two_sides() {
    let title = |servers, links: [(u16, u16); 4]| {
        let names = Names::of(&*open(&broadcast(servers)).unwrap());
        action_title(Lang::En, &Action::Cut(Cut::Links(links.map(|(a, b)| (NodeId(a), NodeId(b))).into())), &names)
    };
    assert_eq!(title(3, [(0, 1), (1, 0), (2, 1), (1, 2)]), "Partition: n0 and n2 versus n1");
    assert_eq!(title(4, [(0, 1), (1, 0), (2, 1), (1, 2)]), "Disconnect n0 and n2 versus n1");
    assert_eq!(title(3, [(0, 1), (1, 0), (2, 1), (2, 0)]), "Disconnect 4 links");
}
