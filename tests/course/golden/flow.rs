//! The lanes and the Flow, Saga and Ledger views of the event bus.

use super::leases::last_picture;
use super::pictures::golden;
use crate::support::lab::lab_at;
use crate::support::legibility::{Fault, assert_legible_except};
use crate::support::scenarios::{plan_of, plan_with_steps};
use crate::support::scenes::{assert_shows, texts};
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::palette::Theme;
use netsplit_words::Lang;

const SECOND: u64 = 1_000_000;

fn wide() -> ViewOptions {
    ViewOptions::sized(1100.0, 600.0)
}

fn phone() -> ViewOptions {
    ViewOptions::sized(360.0, 280.0)
}

#[test]
fn an_order_is_charged_twice() {
    let options = ViewOptions { span: Some((2.3e6, 4.7e6)), ..ViewOptions::sized(1026.0, 434.0) };
    golden("lanes-twice", &last_picture("bus/delivered-twice", "lanes", &options), Theme::Light);
}

#[test]
fn a_saga_turns_back() {
    golden("saga-undone", &last_picture("bus/payment-fails", "saga", &wide()), Theme::Light);
}

#[test]
fn a_poison_message_on_a_phone() {
    golden(
        "flow-poison-360",
        &last_picture("bus/poison-message", "flow", &ViewOptions { lang: Lang::De, ..phone() }),
        Theme::Dark,
    );
}

#[test]
fn the_ledger_lists_the_newest_orders() {
    golden("ledger-poison", &last_picture("bus/poison-message", "ledger", &ViewOptions::sized(1100.0, 300.0)), Theme::Light);
}

#[test]
fn the_last_picture_of_a_lesson_shows_its_answer() {
    let answers: [(&str, &[&str]); 7] = [
        ("bus/saved-not-published", &["event lost"]),
        ("bus/delivered-twice", &["published twice", "charged twice"]),
        ("bus/poison-message", &["failed 4 times"]),
        ("bus/out-of-order", &["status: placed", "#42 canceled"]),
        ("bus/payment-fails", &["declined", "undone"]),
        ("bus/slow-consumer", &["Dead-letter queue", "after 3 receives"]),
        ("bus/rule-loop", &["loop: 5 events from one order"]),
    ];
    for (lesson, answer) in answers {
        [wide(), phone()].iter().for_each(|options| assert_shows(&last_picture(lesson, "flow", options), answer));
    }
}

#[test]
fn a_selected_order_is_followed() {
    let follow = |id: &str| last_picture("bus/poison-message", "flow", &ViewOptions { selected: Some(id.to_owned()), ..wide() });
    assert_shows(&follow("item:41"), &["#41 saved", "checked once"]);
    assert_shows(&follow("item:999"), &["#42 saved"]);
    let orders: Vec<String> =
        follow("item:42").targets().into_iter().map(|own| own.id).filter(|id| id.starts_with("item:")).collect();
    assert_eq!(orders, ["item:42", "item:43"], "the orders in the queue");
}

#[test]
fn deliveries_to_a_crashed_queue_are_pending_and_then_dead_letters() {
    let flow = |at_us| lab_at(plan_with_steps("bus/target-down"), at_us).scene("flow", &wide()).expect("it has the view");
    assert_shows(&flow(120 * SECOND), &["crashed", "pending"]);
    assert_shows(&flow(25 * 3_600 * SECOND), &["100 for Billing queue", "dead letter"]);
}

#[test]
fn pending_deliveries_without_room_for_a_chip_are_counted() {
    let scene = lab_at(plan_with_steps("bus/target-down"), 120 * SECOND).scene("flow", &wide()).expect("it has the view");
    let texts = texts(&scene);
    let row = texts.iter().position(|text| text.contains(" pending")).expect("a rule has pending deliveries");
    let pending: usize = texts[row].split(' ').next().and_then(|count| count.parse().ok()).expect("a number");
    let chips = texts[row + 1..].iter().take_while(|text| !text.starts_with('+')).count();
    assert_eq!(texts[row + 1 + chips], format!("+{}", pending - chips));
}

#[test]
fn an_order_stays_followed_while_it_is_on_its_way() {
    let scene = lab_at(plan_with_steps("bus/target-down"), 10 * SECOND).scene("flow", &wide()).expect("it has the view");
    assert_shows(&scene, &["#1 saved"]);
}

#[test]
fn an_edited_rule_does_not_claim_its_old_answer() {
    let text = r#"system = "bus"
[plan]
cluster = { clients = 1 }
end = "5 s"
operations = [{ at = "100 ms", client = "client 1", ask = "order book 80" }]
faults = [
    { at = "2 s", do = { system = { verb = "edit-rule", node = "Bus", args = [1], text = '{"source": ["x"]}' } } },
    { at = "2 s", do = { system = { verb = "edit-rule", node = "Bus", args = [3], text = '{"source": ["orders"]}' } } },
]
"#;
    let plan = netsplit_scenario::file::read("edit.toml", text).expect("it compiles").1.plan;
    assert_shows(
        &lab_at(plan, 3 * SECOND).scene("flow", &wide()).expect("it has the view"),
        &["matched", "match", "would match"],
    );
}

#[test]
fn every_node_has_a_place_for_a_dragged_line_even_if_it_is_not_drawn() {
    let mut crowded = plan_of("bus/target-down").clone();
    (crowded.design, crowded.cluster.servers) = (Some(design(1, 16, 16)), 35);
    // Without an outbox, the relay is idle.
    for plan in [crowded, plan_of("bus/saved-not-published").clone()] {
        let nodes = plan.cluster.nodes();
        let scene = lab_at(plan, SECOND).scene("flow", &phone()).expect("it has the view");
        for id in (0..nodes).map(|n| format!("node:{n}")) {
            assert!(scene.find(&id).is_some(), "{id}");
        }
    }
}

#[test]
fn the_ledger_scrolls_to_the_oldest_order() {
    let (lab, mut options) = (lab_at(plan_with_steps("bus/target-down"), 120 * SECOND), wide());
    let has = |options: &ViewOptions, id| lab.scene("ledger", options).expect("it has the view").find(id).is_some();
    assert_eq!((has(&options, "item:100"), has(&options, "item:1"), lab.stage().log_part(&options).of), (true, false, 100));
    options.log.row = 1_000;
    assert_eq!((has(&options, "item:100"), has(&options, "item:1")), (false, true));
}

/// A design with long names, in which only the last rule matches. Each rule has up to five targets.
fn design(rules: usize, queues: usize, consumers: usize) -> String {
    let list = |count: usize, item: &dyn Fn(usize) -> String| (0..count).map(item).collect::<Vec<_>>().join(",");
    let queue = |n: usize| format!(r#""WWWWWWWW queue {n}""#);
    let rule = |n: usize| {
        let source = if n + 1 == rules { "orders".to_owned() } else { "x".repeat(900) };
        let targets = list(queues.min(5), &|target| queue(queues - 1 - (n + 1 + target * 3) % queues));
        format!(r#"{{"name":"{n} {}","pattern":{{"source":["{source}"]}},"targets":[{targets}]}}"#, "W".repeat(60))
    };
    let consumer = |n: usize| format!(r#"{{"name":"WWWWWWW reader {n}","queue":{},"job":"charge"}}"#, queue(n));
    format!(
        r#"{{"rules":[{}],"queues":[{}],"consumers":[{}]}}"#,
        list(rules, &rule),
        list(queues, &queue),
        list(consumers, &consumer)
    )
}

#[test]
fn any_design_is_legible_at_any_size() {
    for (rules, queues, consumers) in [(0, 1, 0), (32, 1, 1), (1, 16, 3), (32, 16, 16)] {
        let mut plan = plan_of("bus/target-down").clone();
        (plan.design, plan.cluster.servers) = (Some(design(rules, queues, consumers)), (3 + queues + consumers) as u16);
        for at_us in [0, 30 * SECOND + 30_000, 30 * SECOND + 900_000] {
            let lab = lab_at(plan.clone(), at_us);
            for (width, height) in [
                (1.0, 1.0),
                (20.0, 600.0),
                (320.0, 200.0),
                (360.0, 280.0),
                (640.0, 460.0),
                (740.0, 300.0),
                (940.0, 430.0),
                (2500.0, 1300.0),
            ] {
                let lanes = (height >= 280.0 && width >= 360.0).then_some(("lanes", Lang::En));
                for (view, lang) in [("flow", Lang::En), ("flow", Lang::De), ("ledger", Lang::De)].into_iter().chain(lanes) {
                    let scene =
                        lab.scene(view, &ViewOptions { lang, ..ViewOptions::sized(width, height) }).expect("it has the view");
                    assert_legible_except(&[Fault::Shortened], &scene, &format!("{view} of {rules} rules and {queues} queues"));
                }
            }
        }
        if consumers == 16 {
            let scene = lab_at(plan, 30 * SECOND + 900_000).scene("flow", &wide()).expect("it has the view");
            assert_shows(&scene, &["charged once", "✓"]);
        }
    }
}
