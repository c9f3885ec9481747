//! The last pictures of the stores' lessons: outcomes, lost writes, places, and the histories of a pair.

use super::pictures::golden;
use super::stage::{assert_says, assert_shows};
use crate::support::lab::lab_at;
use crate::support::legibility::assert_legible;
use crate::support::scenarios::{built_in, plan_with_steps};
use crate::support::scenes::{text_of, texts};
use netsplit_base::RunSide;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::palette::Theme;
use netsplit_drawing::scene::{Form, Scene};
use netsplit_judge::Model;
use netsplit_lab::pair::tally::Tallies;
use netsplit_lab::playback::Playback;
use netsplit_scenario::file;
use netsplit_scenario::verify::with_steps;
use netsplit_shared_views::history::Position;
use netsplit_sim::plan::{Plan, Setting};
use netsplit_words::Lang;

const LESSONS: [&str; 5] = ["one-partition", "latency", "sloppy-quorum", "conflict-rule", "shopping-cart"];

/// A scenario's plan with the actions of its steps.
fn plan(name: &str) -> Plan {
    plan_with_steps(&format!("store/{name}"))
}

fn played(plan: Plan) -> Playback {
    lab_at(plan, 6_000_000)
}

fn stage(lab: &Playback, run: RunSide, options: &ViewOptions) -> Scene {
    lab.run().with_focus(run, || lab.scene("cluster", options)).expect("every system has this view")
}

fn bold_texts(scene: &Scene) -> Vec<&str> {
    let forms = scene.shapes.iter().map(|shape| &shape.form);
    forms.filter_map(|form| if let Form::Text(text) = form { text.bold.then_some(&*text.content) } else { None }).collect()
}

fn lost(lab: &Playback) -> Option<u64> {
    Tallies::of(lab.run()).figures().into_iter().find(|figure| figure.id == "lost").expect("stores count lost writes").value
}

/// Seven requests to both stores, of which the fourth is the first stale read.
fn seven_requests() -> Playback {
    let (_, scenario) =
        file::read("two-stores.toml", include_str!("../../released/c7c1986/two-stores.toml")).expect("it compiles");
    played(with_steps(&scenario).expect("it opens"))
}

fn shown(lab: &Playback, width: f64, height: f64) -> [Vec<u32>; 2] {
    let page =
        |lab: &Playback| lab.stage().history(Model::Linearizable).page(Position::Evidence, &ViewOptions::sized(width, height));
    RunSide::BOTH.map(|run| lab.run().with_focus(run, || page(lab)).shown.iter().map(|operation| operation.index).collect())
}

#[test]
fn a_partition_ends_with_a_bold_refusal_and_a_bold_stale_read() {
    let lab = played(plan("one-partition"));
    for (width, height) in [(520.0, 340.0), (360.0, 212.0)] {
        let [cp, ap] = RunSide::BOTH.map(|run| stage(&lab, run, &ViewOptions::sized(width, height)));
        assert!(bold_texts(&cp).contains(&"Refused") && !bold_texts(&cp).contains(&"Stale"), "{:?}", texts(&cp));
        assert!(bold_texts(&ap).contains(&"Done") && bold_texts(&ap).contains(&"Stale"), "{:?}", texts(&ap));
    }
    golden(
        "stores-partition",
        &lab.stage().whole_scene("cluster", &ViewOptions::sized(1100.0, 640.0)).expect("a view"),
        Theme::Light,
    );
}

#[test]
fn distant_replicas_have_places_and_their_clients_show_the_wait() {
    let lab = played(plan("latency"));
    let [cp, ap] = RunSide::BOTH.map(|run| stage(&lab, run, &ViewOptions::sized(520.0, 340.0)));
    let middle = |wanted: &str| {
        let shape = cp.shapes.iter().find(|shape| text_of(shape).is_some_and(|text| text.content == wanted));
        let (left, _, right, _) = shape.expect(wanted).bounds();
        left.midpoint(right)
    };
    for [place, below @ ..] in [["Virginia", "R1", "client 1"], ["Tokyo", "R3", "client 3"]] {
        assert!(below.iter().all(|text| (middle(text) - middle(place)).abs() < 80.0), "{place}: {:?}", texts(&cp));
    }
    assert!(cp.label.contains("Ireland: R2, client 2.") && cp.label.contains("Done. Replies from R1, R3."), "{}", cp.label);
    assert_shows(&cp, "write x = 2: 293 ms");
    assert_shows(&ap, "write x = 1: 5.6 ms");
    golden("stores-places-360", &stage(&lab, RunSide::First, &ViewOptions::sized(360.0, 280.0)), Theme::Dark);
}

#[test]
fn a_write_that_a_merge_drops_is_counted_and_marked_at_its_client() {
    let lab = played(plan("conflict-rule"));
    let scene = stage(&lab, RunSide::First, &ViewOptions::sized(1100.0, 400.0));
    assert_eq!(lost(&lab), Some(1));
    assert_says(&scene, "node:4", "put x 3: done, then lost");
    assert_eq!(bold_texts(&scene).iter().filter(|text| text.contains("Lost")).count(), 1);

    let siblings = vec![Setting { name: "mode".into(), value: 1 }];
    assert_eq!(lost(&played(Plan { settings: siblings, ..plan("conflict-rule") })), Some(0));
    assert_eq!(lost(&played(plan("hint-dropped-early"))), None, "the write was lost, but not in a merge");
    assert_eq!(lost(&played(plan("no-tie-break"))), None, "each side drops the other's write, so both survive");
}

#[test]
fn the_last_pictures_show_what_a_conflict_has_kept() {
    let run = |name: &str, is_fix: bool| {
        let lesson = built_in(&format!("store/{name}"));
        let scenario = if is_fix { &lesson.lesson.fix.as_ref().expect("a fix").scenario } else { &lesson };
        played(with_steps(scenario).expect("it opens"))
    };
    for (name, is_fix, wanted) in [
        ("conflict-rule", false, &["x = 3 was discarded.", "Lost"][..]),
        ("conflict-rule", true, &["2", "3"]),
        ("shopping-cart", false, &["x = {tea, rice} was discarded.", "{tea, oil}"]),
        ("shopping-cart", true, &["{tea, rice, oil}"]),
    ] {
        let scene = stage(&run(name, is_fix), RunSide::First, &ViewOptions::sized(1100.0, 600.0));
        wanted.iter().for_each(|text| assert_shows(&scene, text));
        assert_eq!(scene.find("callout").is_none(), is_fix, "{}", scene.label);
    }
    golden(
        "stores-conflict-360",
        &stage(&played(plan("conflict-rule")), RunSide::First, &ViewOptions::sized(360.0, 330.0)),
        Theme::Light,
    );
}

#[test]
fn a_conflict_is_shown_until_its_key_is_written_again_and_a_slow_clock_loses_without_a_partition() {
    let label = |writes: &[(&str, &str)]| {
        let operation = |(n, (ask, of)): (usize, &(&str, &str))| {
            format!("{{ at = '{} s', client = 'client 1', ask = '{ask}', of = '{of}' }}", n + 1)
        };
        let operations: Vec<String> = writes.iter().enumerate().map(operation).collect();
        let text = format!(
            "system = 'store'\n[plan]\ncluster = {{ servers = 3, clients = 1 }}\nend = '6 s'\n\
             choices = {{ mode = 'ap', conflicts = 'wall_clock' }}\nclocks = [{{ node = 'R1', ahead = '60 s' }}]\noperations = [{}]",
            operations.join(", ")
        );
        let (_, scenario) = file::read("skew.toml", &text).expect("it compiles");
        stage(&played(scenario.plan), RunSide::First, &ViewOptions::sized(1100.0, 600.0)).label
    };
    let (fast, slow) = (("put x 1", "R1"), ("put x 2", "R2"));
    assert!(!label(&[slow, fast]).contains("discarded"), "an ordinary overwrite");
    assert!(label(&[fast, slow]).contains("x = 2 was discarded"));
    assert!(label(&[fast, slow, ("get x", "R1")]).contains("discarded"));
    assert!(!label(&[fast, slow, ("put x 3", "R1")]).contains("discarded"));
}

#[test]
fn a_set_is_a_cart_with_goods_in_every_view() {
    let lab = played(plan("shopping-cart"));
    for (view, wanted) in [
        ("cluster", &["{tea, oil}", "add rice to cart x", "read cart x"][..]),
        ("replicas", &["{tea, oil}"]),
        ("history", &["add x: rice", "read x = {tea oil}"]),
    ] {
        let scene = lab.stage().whole_scene(view, &ViewOptions::sized(1100.0, 640.0)).expect("a view");
        wanted.iter().for_each(|text| assert_shows(&scene, text));
    }
    let phone = stage(&lab, RunSide::First, &ViewOptions::sized(360.0, 240.0));
    assert_eq!(bold_texts(&phone).iter().filter(|text| **text == "!").count(), 2, "{:?}", texts(&phone));
}

#[test]
fn a_history_explains_linearizable_and_says_that_its_bars_are_not_to_scale() {
    let scene = played(plan("latency")).stage().whole_scene("history", &ViewOptions::sized(1100.0, 520.0)).expect("a view");
    assert_shows(&scene, "It answers like a single, up-to-date copy.");
    assert_shows(&scene, "bars show order only");
}

#[test]
fn a_narrow_and_tall_picture_stacks_two_stores_and_keeps_their_values() {
    let scene = played(plan("one-partition")).stage().whole_scene("cluster", &ViewOptions::sized(360.0, 600.0)).expect("a view");
    let bold = bold_texts(&scene);
    assert!(["Refused", "2", "Stale"].iter().all(|text| bold.contains(text)), "{bold:?}");
}

#[test]
fn both_histories_show_the_same_requests_with_the_stale_read() {
    let lab = seven_requests();
    for width in [320.0, 380.0, 520.0] {
        let [cp, ap] = shown(&lab, width, 86.0);
        assert!(cp == ap && cp.ends_with(&[2, 3]), "{width}: {cp:?} and {ap:?}");
    }
    let page =
        |lab: &Playback| lab.stage().history(Model::Linearizable).page(Position::Evidence, &ViewOptions::sized(380.0, 86.0));
    assert_eq!(lab.run().with_focus(RunSide::Second, || page(&lab)).caption, "2 of the evidence's 3 operations");
}

#[test]
fn a_high_history_wraps_and_shows_every_request() {
    let lab = seven_requests();
    assert_eq!(shown(&lab, 520.0, 300.0), [0, 1].map(|_| Vec::from_iter(0..7)));
    golden(
        "stores-histories",
        &lab.stage().whole_scene("history", &ViewOptions::sized(1100.0, 520.0)).expect("a view"),
        Theme::Light,
    );
}

#[test]
fn no_text_of_a_last_picture_overlaps_another() {
    for name in LESSONS {
        let lab = played(plan(name));
        for (width, height) in [(1100.0, 640.0), (760.0, 420.0), (360.0, 280.0)] {
            for lang in Lang::ALL {
                let options = ViewOptions { lang, ..ViewOptions::sized(width, height) };
                let scene =
                    if width > 700.0 { lab.stage().whole_scene("cluster", &options) } else { lab.scene("cluster", &options) };
                assert_legible(&scene.expect("a view"), name);
            }
        }
    }
}

#[test]
fn a_phone_names_the_homes_of_a_key_beside_the_names_of_the_sides() {
    let scene = stage(&played(plan("sloppy-quorum")), RunSide::First, &ViewOptions::sized(360.0, 280.0));
    assert_shows(&scene, "Side B, 2 of 5");
    assert_shows(&scene, "x's 3 homes");
}

#[test]
fn a_write_that_loses_to_a_delete_has_a_callout() {
    let text = "system = 'store'\n[plan]\ncluster = { servers = 3, clients = 1 }\nend = '6 s'\n\
        choices = { mode = 'ap', conflicts = 'wall_clock' }\nclocks = [{ node = 'R1', ahead = '60 s' }]\noperations = [\n\
        { at = '1 s', client = 'client 1', ask = 'delete x', of = 'R1' },\n\
        { at = '2 s', client = 'client 1', ask = 'put x 2', of = 'R2' }]";
    let (_, scenario) = file::read("delete.toml", text).expect("it compiles");
    let scene = stage(&played(scenario.plan), RunSide::First, &ViewOptions::sized(1100.0, 600.0));
    assert_shows(&scene, "x = 2 was discarded.");
}
