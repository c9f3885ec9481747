//! Every control of a playground changes what the reader sees, and the famous failures follow from theirs.

use super::random_play::{assert_always_legible, field, picture};
use super::service::{says, wait, with};
use super::traffic::{changed, playground, systems, watch};
use crate::support::cases::case_count;
use crate::support::lab::lab_at;
use crate::support::scenarios::plan_of;
use crate::support::scenes::texts;
use netsplit_base::time::{MS, SECOND};
use netsplit_base::{Level, NodeId, RunSide};
use netsplit_contract::inspect::FieldValue;
use netsplit_drawing::layout::ViewOptions;
use netsplit_lab::inspect::availability::Availability;
use netsplit_lab::playback::Playback;
use netsplit_lab::playground::OpenPlayground;
use netsplit_lab::rows::{FaultBoard, FaultSwitch, Press};
use netsplit_scenario::famous_failure::{famous_failures, run_famous_failure};
use netsplit_scenario::library;
use netsplit_words::Lang;
use std::collections::BTreeSet;

/// A use of a button or of the board.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Use {
    Button(&'static str),
    /// The switch of this kind, at the node with this place on the board.
    Switch(&'static str, usize),
    /// The slider with this index, moved to its middle.
    Slider(usize),
}

/// The faults under which a control may show its effect, in the order in which they are tried.
const SITUATIONS: [&[Use]; 6] = [
    &[],
    &[Use::Button("fault")],
    &[Use::Switch("cut-off", 1)],
    &[Use::Switch("cut-off", 0)],
    &[Use::Switch("paused", 3)],
    &[Use::Slider(1)],
];

fn board(lab: &Playback) -> FaultBoard {
    lab.run().board().fault_board(None).expect("every system has a board")
}

fn switches(lab: &Playback) -> impl Iterator<Item = FaultSwitch> + use<> {
    board(lab).rows.into_iter().flat_map(|row| row.switches)
}

fn press(lab: &mut Playback, press: Press) {
    let count = press.actions.len();
    assert_eq!(lab.act_all(press.actions).expect("the run accepts them").len(), count, "{}", press.caption);
}

/// Waits for the fault's moment, as the page does.
pub(super) fn press_main_fault(lab: &mut Playback) {
    for _ in 0..2_000 {
        if lab.run().board().quick_actions()[0].waiting.is_none() {
            return press(lab, lab.run().board().quick_press("fault", None).expect("every playground has one"));
        }
        wait(lab, 20 * MS);
    }
    panic!("the fault's moment never comes");
}

fn apply(lab: &mut Playback, used: Use) {
    let found = match used {
        Use::Button("fault") => return press_main_fault(lab),
        Use::Button(id) => lab.run().board().quick_press(id, None),
        Use::Switch(kind, place) => switches(lab).filter(|switch| switch.kind == kind).nth(place).map(|switch| switch.press),
        Use::Slider(index) => board(lab).sliders.get_mut(index).map(|slider| slider.stops.remove(slider.stops.len() / 2).press),
    };
    if let Some(found) = found {
        press(lab, found);
    }
}

/// The cards' headlines and the nodes' captions during some faults and after their repair. The sentences about the reader's own
/// actions are left out, and so are a card's reason and the picture, which name a fault even if it does nothing.
fn seen(mut lab: Playback, uses: &[Use]) -> BTreeSet<String> {
    let mut seen = BTreeSet::new();
    watch(&mut lab, 12);
    for &used in uses {
        apply(&mut lab, used);
    }
    for second in 0..30 {
        if second == 20 {
            apply(&mut lab, Use::Button("repair"));
        }
        watch(&mut lab, 1);
        seen.extend(Availability::of(lab.run()).service(RunSide::First).map(|card| card.headline));
    }
    let rows = lab.run().event_log().recent(Level::Story, 1_000).into_iter();
    seen.extend(rows.filter(|row| !row.key.starts_with("world.")).map(|row| row.text));
    seen
}

/// `undisturbed` is what the reader sees without any action.
fn assert_has_effect(system: &str, undisturbed: &BTreeSet<String>, alternatives: &[Use]) {
    let has_effect = SITUATIONS.iter().any(|situation| {
        let without = if situation.is_empty() { undisturbed } else { &seen(playground(system), situation) };
        alternatives.iter().any(|used| seen(playground(system), &[situation, &[*used][..]].concat()) != *without)
    });
    assert!(has_effect, "{system}: {alternatives:?}");
}

#[test]
fn every_button_switch_and_slider_changes_what_the_reader_sees() {
    for system in systems() {
        let lab = playground(system);
        let undisturbed = seen(playground(system), &[]);
        for button in lab.run().board().quick_actions() {
            assert_has_effect(system, &undisturbed, &[Use::Button(button.id)]);
        }
        for kind in BTreeSet::from_iter(switches(&lab).map(|switch| switch.kind)) {
            assert_has_effect(system, &undisturbed, &Vec::from_iter((0..7).map(|place| Use::Switch(kind, place))));
        }
        for index in 0..board(&lab).sliders.len() {
            assert_has_effect(system, &undisturbed, &[Use::Slider(index)]);
        }
    }
}

#[test]
fn every_setting_changes_what_the_reader_sees() {
    let mut idle = Vec::new();
    for system in systems() {
        let lab = playground(system);
        for control in OpenPlayground::of(lab.run()).row().expect(system).controls {
            let other = if control.chosen == Some(0) { control.options.len() - 1 } else { 0 };
            if SITUATIONS.iter().all(|uses| seen(changed(&lab, control.id, other), uses) == seen(playground(system), uses)) {
                idle.push((system, control.id));
            }
        }
    }
    assert_eq!(idle, []);
}

fn assert_picture_says(lab: &Playback, words: &str) {
    let shown = texts(&picture(lab)).join(" ");
    assert!(shown.contains(words), "at {} µs: {shown}", lab.cursor().at_us);
}

#[test]
fn fencing_decides_what_a_paused_holders_write_does() {
    for (raft, fencing) in [(0, 0), (0, 1), (1, 0), (1, 1)] {
        for n in 0..case_count(8, 100) {
            let plan = with(with(plan_of("lock/play"), "raft", raft), "fencing", fencing);
            let mut lab = lab_at(plan, 2 * SECOND + n * 2_370 * MS % (40 * SECOND));
            press_main_fault(&mut lab);
            wait(&mut lab, 30 * SECOND);
            assert_picture_says(&lab, "will still write");
            let paused = switches(&lab).find(|switch| switch.on).expect("the holder is paused");
            let repair = if n % 2 == 0 { paused.press } else { lab.run().board().quick_press("repair", None).expect("a button") };
            press(&mut lab, repair);
            wait(&mut lab, 10 * MS);
            assert_picture_says(&lab, if fencing == 1 { "was rejected" } else { "is lost" });
            assert_eq!(lab.run().session().run().violation_count(), u32::from(fencing == 0));
            assert!(board(&lab).faults.is_empty());
        }
    }
}

#[test]
fn the_coordinators_crash_blocks_every_participant() {
    for n in 0..40 {
        let mut lab = lab_at(plan_of("commit/play"), SECOND + n * 73 * MS);
        press_main_fault(&mut lab);
        wait(&mut lab, 5 * SECOND);
        assert_eq!(lab.run().session().run().nodes().iter().filter(|node| node.role.name() == "in-doubt").count(), 3);
    }
}

#[test]
fn without_traffic_the_coordinators_crash_asks_for_a_request() {
    let mut lab = changed(&playground("commit"), "traffic", 0);
    wait(&mut lab, SECOND);
    assert!(lab.run().board().quick_actions().remove(0).waiting.is_some_and(|caption| caption.contains("Press \"Write\"")));
    apply(&mut lab, Use::Button("request"));
    press_main_fault(&mut lab);
}

#[test]
fn dns_keeps_a_slow_region_and_a_failing_one() {
    for (kind, headline, figure) in [("slow", "Requests take up to", "Time per request"), ("failing", "15 % of", "15 % fail")] {
        let mut lab = lab_at(plan_of("router/play"), 40 * SECOND);
        apply(&mut lab, Use::Switch(kind, 2));
        wait(&mut lab, 200 * SECOND);
        let card = says(&lab);
        assert!(card.contains(headline) && card.contains("DNS still finds it healthy"), "{card}");
        let map = lab.scene("map", &ViewOptions::sized(1066.0, 430.0)).expect("the router has a map");
        assert!(texts(&map).contains(&figure), "{:?}", texts(&map));
    }
}

#[test]
fn the_overload_famous_failure_ends_on_figures_that_add_up() {
    let playground = library::find("router/play").expect("it exists");
    let famous_failure =
        run_famous_failure(playground, &famous_failures(playground)[2], false, Lang::En).expect("it is built in");
    let scene = lab_at(famous_failure.plan, famous_failure.end_us)
        .scene("map", &ViewOptions::sized(1066.0, 450.0))
        .expect("the router has a map");
    for text in ["700 /s", "capacity 620 /s", "80 /s fail", "7 % fail", "Load: 113 %", "London"] {
        assert!(texts(&scene).contains(&text), "{text}: {:?}", texts(&scene));
    }
}

#[test]
fn a_lost_reply_charges_twice_only_without_duplicate_detection() {
    for detects in [0, 1] {
        let mut lab = changed(&playground("rpc"), "deduplication", detects);
        apply(&mut lab, Use::Slider(1));
        wait(&mut lab, 30 * SECOND);
        assert_eq!(lab.run().session().run().violation_count() > 0, detects == 0);
    }
}

#[test]
fn nodes_like_redis_grant_a_lock_twice_after_clock_jumps_or_restarts() {
    for kinds in [&["skewed"][..], &["down", "down"]] {
        let mut lab = changed(&playground("lock"), "like_redis", 1);
        while !says(&lab).contains("Client 1 holds the lock") {
            wait(&mut lab, 100 * MS);
        }
        wait(&mut lab, 300 * MS);
        for kind in kinds {
            for place in 0..3 {
                apply(&mut lab, Use::Switch(kind, place));
            }
        }
        apply(&mut lab, Use::Button("request"));
        wait(&mut lab, 3 * SECOND);
        assert!(says(&lab).starts_with("2 clients hold the lock"), "{kinds:?}: {}", says(&lab));
    }
}

#[test]
fn a_message_arrives_before_it_was_sent_only_by_wall_clocks() {
    for (option, is_wall) in [(2, false), (3, true)] {
        let mut lab = changed(&playground("clock"), "clock", option);
        wait(&mut lab, 600 * MS);
        apply(&mut lab, Use::Switch("skewed", 0));
        let mut is_drawn = false;
        for _ in 0..40 {
            wait(&mut lab, 50 * MS);
            is_drawn |= texts(&picture(&lab)).join(" ").contains("Received before it was sent?");
        }
        let is_told =
            lab.run().event_log().recent(Level::Story, 100).iter().any(|row| row.text.contains("arrives before it was sent"));
        let receiver = lab.run().session().run().node(NodeId(1)).expect("S2");
        let is_counted = field(&receiver, "clock.field.reversed").expect("a field") != &FieldValue::Int(0);
        assert_eq!([is_drawn, is_told, is_counted], [is_wall; 3]);
    }
    assert!(switches(&playground("clock")).all(|switch| switch.kind != "skewed"));
}

#[test]
fn wall_clocks_are_legible() {
    let plan = OpenPlayground::of(playground("clock").run()).plan_with("clock", 3).expect("an option");
    assert_always_legible(&[plan], 500 * MS, &[]);
}
