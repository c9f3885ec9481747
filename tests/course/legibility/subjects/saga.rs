//! The Saga view of the event bus.

use crate::legibility::{WINDOWS, decisive, write_sheet};
use crate::support::lab::{lab_of, seek};
use crate::support::legibility::text_faults;
use crate::support::scenarios::{built_in, from_toml};
use netsplit_contract::inspect::FieldValue;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Scene;
use netsplit_lab::playback::Playback;
use netsplit_words::Lang;

/// A run in which each event takes 560 ms. From 200 ms onward, an order with each price is placed every 700 ms.
fn shop(saga: &str, prices: &[u32], settings: &str, more: &str) -> Playback {
    let order = |(n, price)| format!(r#"{{ at = "{} ms", client = "client 1", ask = "order book {price}" }}"#, 200 + 700 * n);
    let orders = Vec::from_iter(prices.iter().enumerate().map(order)).join(", ");
    let text = format!(
        r#"system = "bus"
[plan]
cluster = {{ clients = 1 }}
end = "1000 s"
choices = {{ saga = "{saga}" }}
settings = {{ {settings} publish_delay_us = "100 ms", work_us = "100 ms" }}
network = {{ delay = "100 ms" }}
disk = {{ fsync = "20 ms" }}
operations = [{orders}]
{more}"#
    );
    let plan = from_toml(&text).plan;
    lab_of(plan)
}

/// The picture on a laptop, after a check of all windows and languages.
fn legible(lab: &Playback, name: &str) -> Scene {
    let sizes = WINDOWS.iter().map(|window| ViewOptions::sized(window.whole.0, window.whole.1));
    let options = sizes.flat_map(|size| [Lang::En, Lang::De].map(|lang| ViewOptions { lang, ..size.clone() }));
    let mut scenes = Vec::from_iter(options.map(|options| lab.scene("saga", &options).expect("it has the view")));
    write_sheet(&format!("saga.{name}"), &[0, 6, 7].map(|at| scenes[at].clone()));
    for scene in &scenes {
        assert_eq!(text_faults(scene), [""; 0], "{name} at {} µs, {} wide", lab.cursor().at_us, scene.width);
    }
    scenes.swap_remove(0)
}

fn at(lab: &mut Playback, ms: u64, name: &str) -> Scene {
    seek(lab, ms * 1_000);
    legible(lab, name)
}

#[track_caller]
fn assert_shows(scene: &Scene, texts: &[&str]) {
    texts.iter().for_each(|text| assert!(decisive::shows(scene, text, false), "`{text}` is missing: {}", scene.label));
}

#[test]
fn only_a_design_with_a_saga_has_the_view() {
    assert_eq!(
        ["none", "choreographed"].map(|saga| shop(saga, &[], "", "").scene("saga", &ViewOptions::sized(640.0, 288.0)).is_some()),
        [false, true]
    );
}

#[test]
fn an_order_that_succeeds_is_half_done_until_it_ships() {
    for (saga, length) in [("orchestrated", "2.2 s"), ("choreographed", "1.1 s")] {
        let mut lab = shop(saga, &[80], "", "");
        assert_shows(&at(&mut lab, 1_800, "done"), &["Half done", "999"]);
        assert_shows(&at(&mut lab, 600_000, "done"), &["all steps are committed", length, "$80"]);
    }
}

#[test]
fn an_order_that_is_sold_out_is_never_half_done() {
    let scene = at(&mut shop("orchestrated", &[80], "stock = 0,", ""), 5_000, "sold-out");
    assert_shows(&scene, &["refused", "Charge: never ran", "Ship: never ran", "Ended"]);
    assert!(scene.find("figure").is_none());
}

#[test]
fn a_stuck_compensation_keeps_the_order_half_done() {
    let mut lab = shop("choreographed", &[640], "", r#"faults = [{ at = "1500 ms", do = { crash = "Stock" } }]"#);
    assert_shows(&at(&mut lab, 301_000, "stuck"), &["Release crashed", "Half done", "300 s"]);
}

#[test]
fn a_repeated_step_is_counted() {
    let replay = r#"faults = [{ at = "3 s", do = { system = { verb = "replay-to", node = "Bus", args = [2] } } }]"#;
    let scene = at(&mut shop("choreographed", &[80], "inbox = 0,", replay), 9_000, "repeated");
    assert_eq!(scene.label.split_once(". ").expect("sentences").1, "Reserve: committed. Charge: twice. Ship: twice.");
    assert_shows(&scene, &["Step repeated", "$160"]);
}

#[test]
fn the_curves_of_several_orders_end_at_the_balances_of_the_participants() {
    let pause = r#"faults = [{ at = "3 s", do = { pause = "Payment" } }, { at = "6 s", do = { resume = "Payment" } }]"#;
    for saga in ["choreographed", "orchestrated"] {
        let mut lab = shop(saga, &[80, 640, 30, 900, 70], r#"step_timeout_us = "2 s","#, pause);
        (0..30).for_each(|n| _ = at(&mut lab, 310 * n, "several"));
        let scene = at(&mut lab, 20_000, "several");
        let fields = Vec::from_iter(lab.run().session().run().nodes().into_iter().flat_map(|node| node.fields));
        let balance = |key| match fields.iter().find(|field| field.key == key).expect("a field").value {
            FieldValue::Int(balance) => balance,
            _ => panic!("{key} is a number"),
        };
        let label = |id| scene.find(id).and_then(|shape| shape.label.clone()).expect("a lane");
        assert_eq!(label("stock"), format!("Stock, items left: {}", 1_000 - balance("bus.field.reserved")));
        assert_eq!(label("money"), format!("Money, charged: ${}", balance("bus.field.charged")));
        for (order, state) in [(1, "Done"), (2, "Undone")] {
            let options = ViewOptions { selected: Some(format!("item:{order}")), ..ViewOptions::sized(1026.0, 434.0) };
            assert!(lab.scene("saga", &options).expect("it has the view").label.starts_with(&format!("Order {order}: {state}")));
        }
    }
}

#[test]
fn the_variants_end_on_their_answers() {
    let answers: [(&str, &[&str]); 3] = [
        ("choreography", &["refused", "Refund", "Release", "Undone"]),
        ("timeout-is-refusal", &["Timeout", "Charge ! not undone", "Left half done", "$80"]),
        ("blind-compensation", &["declined", "Wrongly undone", "−$640"]),
    ];
    for (name, answer) in answers {
        let scenario = built_in(&format!("bus/{name}"));
        crate::legibility::moments::walk(&scenario, |moment, lab| {
            assert_shows(&legible(lab, &format!("{name}.{moment}")), if moment == "ending" { answer } else { &[] });
        });
    }
}
