//! The Requests view tells what happened in the run, for a few calls and for many.

use crate::support::lab::{seek, session_of};
use crate::support::legibility::{Fault, assert_fits, assert_legible_except};
use crate::support::scenarios::{from_toml, plan_with_steps};
use crate::support::scenes::{assert_shows, label_of, texts};
use netsplit_base::time::{MS, SECOND};
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::{Form, Role, Scene};
use netsplit_lab::playback::{Goals, Playback};
use netsplit_rpc::requests::requests_of;
use netsplit_rpc::views::requests::{RequestsInput, requests_scene};
use netsplit_scenario::library;
use netsplit_sim::plan::Plan;
use netsplit_words::{Lang, Names};

fn repaired(id: &str) -> Plan {
    Plan { mutants: Vec::new(), ..plan_with_steps(id) }
}

/// A plan of one client and one server, from the other keys of its table.
fn written(keys: &str) -> Plan {
    let text = format!("system = \"rpc\"\n[plan]\ncluster = {{ servers = 1, clients = 1 }}\nend = \"9 s\"\n{keys}");
    from_toml(&text).plan
}

fn played(plan: Plan, at_us: u64, lang: Lang) -> Playback {
    let mut lab = Playback::new(session_of(plan), lang, Goals::default(), 1.0);
    seek(&mut lab, at_us);
    lab
}

fn drawn(plan: Plan, at_us: u64) -> Scene {
    played(plan, at_us, Lang::En).scene("requests", &ViewOptions::sized(1100.0, 600.0)).expect("there is such a view")
}

#[test]
fn a_lost_reply_shows_the_loss_the_timeout_the_backoff_and_both_charges() {
    let scene = drawn(plan_with_steps("rpc/reply-lost"), 2 * SECOND);
    assert_shows(&scene, &["Reply lost", "dropped on purpose", "No reply: timeout after 1 s", "Backoff 400 ms"]);
    assert_shows(&scene, &["no request id, so it looks new", "First charge", "Second charge", "0", "5", "10"]);
    assert_eq!(label_of(&scene, "figure"), "Balance of x: 10. 2 charges for one call. It should be 5.");
    let call = "Client 1. One call: charge 5 to account x, returns 10. No reply: timeout after 1 s. Backoff 400 ms. Attempt 2.";
    assert_eq!(label_of(&scene, "call:1:1"), call);
    assert!(label_of(&scene, "node:0").contains("0 in progress and 0 done; 1 took effect more than once"));
}

#[test]
fn the_view_shows_nothing_ahead_of_the_cursor() {
    let mut lab = played(plan_with_steps("rpc/reply-lost"), 2 * SECOND, Lang::En);
    seek(&mut lab, 400 * MS);
    let scene = lab.scene("requests", &ViewOptions::sized(1100.0, 600.0)).expect("there is such a view");
    assert_eq!((label_of(&scene, "figure"), label_of(&scene, "node:1")), ("Balance of x: 5.", "Client 1 has 1 open call."));
    assert!(!texts(&scene).contains(&"Reply lost"));
    assert_eq!(label_of(&scene, "message:n0>n1#0"), "result 5, from S1 to client 1");
}

#[test]
fn a_recognized_retry_is_charged_once_and_nothing_is_red() {
    let scene = drawn(repaired("rpc/reply-lost"), 2 * SECOND);
    assert_shows(&scene, &["known id: not run again", "saved: 5"]);
    assert_eq!(label_of(&scene, "figure"), "Balance of x: 5. 1 charge for one call.");
    assert!(scene.shapes.iter().all(|shape| shape.fill != Some(Role::Violated)));
}

#[test]
fn two_calls_on_one_account_are_no_double_charge() {
    assert_eq!(label_of(&drawn(plan_with_steps("rpc/another-result"), 2 * SECOND), "figure"), "Balance of x: 11.");
    let scene = drawn(plan_with_steps("rpc/slow-server"), SECOND);
    assert_eq!(label_of(&scene, "figure"), "Balance of x: 15. 3 charges for one call. It should be 5.");
}

#[test]
fn a_charge_that_a_crash_loses_does_not_count() {
    let plan = written(
        r#"disk = { fsync = "200 ms", lose_unsynced = "100 %" }
        operations = [{ at = "100 ms", client = "client 1", ask = "charge x 5" }]
        faults = [{ at = "200 ms", do = { crash = "S1" } }, { at = "900 ms", do = { restart = "S1" } }]"#,
    );
    assert_eq!(label_of(&drawn(plan.clone(), SECOND), "figure"), "Balance of x: 0.");
    let scene = drawn(plan, 2 * SECOND);
    assert_shows(&scene, &["Lost in the crash", "crashed"]);
    assert_eq!(label_of(&scene, "figure"), "Balance of x: 5. 1 charge for one call.");
}

#[test]
fn each_tier_counts_the_attempts_of_one_call_in_the_hues_of_the_client() {
    let scene = drawn(plan_with_steps("rpc/three-tiers"), 500 * MS);
    assert_eq!(label_of(&scene, "figure"), "Attempts: 64. Sent to S3 for 1 call.");
    assert!(scene.label.contains("4 attempts (to S1). 16 attempts (to S2)."), "{}", scene.label);
    for attempt in 1..=4 {
        let heads = scene.shapes.iter().filter(|shape| matches!(shape.form, Form::Polygon { .. }));
        assert_eq!(heads.filter(|shape| shape.fill == Some(Role::epoch(attempt))).count(), 1 + 4 + 16);
    }
    assert_eq!(label_of(&drawn(repaired("rpc/three-tiers"), 200 * MS), "figure"), "Attempts: 4. Sent to S3 for 1 call.");
}

#[test]
fn a_copy_made_by_the_network_is_no_attempt() {
    assert!(drawn(plan_with_steps("rpc/late-copy"), 2 * SECOND).label.contains("3 attempts (to S1)"));
}

#[test]
fn a_herd_folds_into_waves_that_jitter_breaks_up() {
    let scene = drawn(plan_with_steps("rpc/no-jitter"), SECOND);
    assert_shows(&scene, &["100 at once", "80 at once", "60 at once", "80 rejected", "paused"]);
    assert_eq!(label_of(&scene, "figure"), "Failed: 40. Out of 100 calls. 240 attempts at S1.");
    for text in ["40", "failed"] {
        let mut red = scene.shapes.iter().filter(|shape| shape.fill == Some(Role::Violated));
        assert!(red.any(|shape| matches!(&shape.form, Form::Text(shown) if shown.content == text)), "{text}");
    }
    let scene = drawn(repaired("rpc/no-jitter"), SECOND);
    assert_eq!(texts(&scene).into_iter().filter(|text| text.ends_with("at once")).collect::<Vec<_>>(), ["100 at once"]);
    assert!(scene.label.contains("100 calls (100 succeeded). 180 attempts (80 rejected)."), "{}", scene.label);
}

#[test]
fn lost_attempts_are_counted_in_the_summary() {
    assert!(drawn(plan_with_steps("rpc/budget-per-call"), 3 * SECOND).label.contains("30 attempts (30 lost)"));
}

#[test]
fn a_state_without_a_trace_still_says_what_is_open() {
    let lab = played(plan_with_steps("rpc/reply-lost"), SECOND, Lang::En);
    let (run, options) = (lab.run().session().run(), ViewOptions::sized(900.0, 500.0));
    let requests = requests_of(run).expect("there are requests");
    let scene =
        requests_scene(&RequestsInput { requests: &requests, nodes: &run.nodes(), names: Names::of(run), options: &options });
    assert_shows(&scene, &["Client 1", "S1", "1 open"]);
}

#[test]
fn in_every_scenario_texts_stay_apart_and_all_shapes_stay_on_the_stage() {
    for scenario in library::all().iter().filter(|scenario| scenario.view == "requests" || scenario.id == "rpc/breaker") {
        let plan = plan_with_steps(&scenario.id);
        for (lang, at_us) in [(Lang::En, 105 * MS), (Lang::De, 450 * MS), (Lang::En, 1_200 * MS), (Lang::De, 12 * SECOND)] {
            let lab = played(plan.clone(), at_us, lang);
            for (width, height) in [(360.0, 280.0), (700.0, 400.0), (1100.0, 600.0)] {
                let options = ViewOptions { lang, ..ViewOptions::sized(width, height) };
                let scene = lab.scene("requests", &options).expect("there is such a view");
                let what = format!("{} at {at_us} us", scenario.id);
                assert_fits(&scene, &what);
                assert_legible_except(&[Fault::Shortened, Fault::CrossesEdge], &scene, &what);
            }
        }
    }
}
