//! The clocks off their lessons' paths: the lines of hybrid clocks, and free play with taps, partitions and crashes.

use crate::legibility::{WINDOWS, decisive, write_sheet};
use crate::support::lab::{lab_of, seek};
use crate::support::legibility::text_faults;
use crate::support::scenarios::{from_toml, plan_with_steps};
use netsplit_base::NodeId;
use netsplit_drawing::geometry::Point;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::{Form, Scene};
use netsplit_lab::playback::Playback;
use netsplit_scenario::file;
use netsplit_sim::plan::{Action, Cut, Plan};
use netsplit_words::Lang;

/// Drifting and jumping clocks, a crash and a partition.
const ROUGH: &str = r#"
system = "clock"
[plan]
cluster = { servers = 3, clients = 1 }
end = "20 s"
settings = { hybrid = 1, every_us_min = 200000, every_us_max = 500000 }
network = { delay = "40 ms" }
clocks = [{ node = "S3", ahead = "150 ms" }]
faults = [
    { at = "300 ms", do = { clock-jump = { node = "S1", by = "300 ms" } } },
    { at = "900 ms", do = { crash = "S2" } },
    { at = "1100 ms", do = { restart = "S2" } },
    { at = "1300 ms", do = { clock-jump = { node = "S1", by = "-450 ms" } } },
    { at = "1500 ms", do = { cut = { isolate = "S1" } } },
]"#;

pub(super) fn free_play(system: &str) -> Playback {
    let text = std::fs::read_to_string(format!("{}/src/systems/{system}/lab/free-play.toml", env!("CARGO_MANIFEST_DIR")));
    lab_of(file::read(system, &text.expect("it has one")).expect("it compiles").1.plan)
}

pub(super) fn seek_ms(lab: &mut Playback, at_ms: u64) {
    seek(lab, at_ms * 1_000);
}

/// The English pictures in all windows. No text in either language may have a fault.
#[track_caller]
pub(super) fn legible(lab: &Playback, view: &str, name: &str) -> [Scene; 4] {
    let [english, _] = [Lang::En, Lang::De].map(|lang| {
        let options = |(width, height)| ViewOptions { lang, verdicts_elsewhere: true, ..ViewOptions::sized(width, height) };
        let scenes = WINDOWS.map(|window| lab.scene(view, &options(window.whole)).expect("the view exists"));
        write_sheet(&format!("{name}.{lang:?}"), &scenes);
        assert_eq!(scenes.iter().flat_map(text_faults).collect::<Vec<_>>(), [""; 0], "{name}");
        scenes
    });
    english
}

fn tap(verb: &str, node: u16, args: &[u64]) -> Action {
    Action::System { verb: verb.to_owned(), node: NodeId(node), args: args.to_vec(), text: String::new() }
}

#[test]
fn a_server_that_is_cut_off_takes_an_event_and_loses_its_message() {
    let mut lab = free_play("clock");
    seek_ms(&mut lab, 600);
    lab.act(Action::Cut(Cut::Isolate(NodeId(0)))).expect("it is allowed");
    assert!(legible(&lab, "clocks", "taps.cut").iter().all(|scene| decisive::shows(scene, "S1 cut off", true)));
    lab.act(tap("event", 0, &[])).expect("it needs no client");
    seek_ms(&mut lab, 650);
    lab.act(tap("send", 0, &[2])).expect("it needs no client");
    seek_ms(&mut lab, 800);
    lab.act(Action::Crash(NodeId(2))).expect("it is allowed");
    for scene in legible(&lab, "clocks", "taps.crash") {
        assert!(decisive::shows(&scene, "S1 cut off", true) && decisive::shows(&scene, "crashed", true), "{}", scene.width);
        let spoken: Vec<String> = scene.targets().into_iter().map(|target| target.label).collect();
        for wanted in ["S1 at 0.600 s: performs a local event (3, 2, 3)", "A message from S1 to S2 is lost."] {
            assert!(spoken.iter().any(|text| text.contains(wanted)), "{wanted}: {spoken:?}");
        }
    }
    assert!(decisive::shows(&legible(&lab, "intervals", "taps.intervals")[0], "S1 cut off", false));
    assert!(lab.run().session().log().violated().is_empty());
    for refused in [tap("event", 2, &[]), tap("send", 0, &[1]), tap("send", 0, &[4]), tap("event", 3, &[]), tap("event", 0, &[1])]
    {
        assert!(lab.act(refused.clone()).is_err(), "{refused:?}");
    }
}

/// The ends of the thick lines.
fn thick_lines(scene: &Scene) -> Vec<(Point, Point)> {
    let thick = scene.shapes.iter().filter(|shape| shape.stroke.is_some_and(|stroke| stroke.width > 5.0));
    thick.filter_map(|shape| if let Form::Line { points } = &shape.form { Some((points[0], points[1])) } else { None }).collect()
}

/// The line comes from the replayed clocks, and the events from the cores.
#[test]
fn every_event_of_the_selected_server_lies_on_its_line() {
    let mut lab = lab_of(from_toml(ROUGH).plan);
    let mut checked = 0;
    for (at_ms, node) in (400..2_400).step_by(200).flat_map(|at_ms| [0, 1, 2].map(|node| (at_ms, node))) {
        seek_ms(&mut lab, at_ms);
        let options = ViewOptions { selected: Some(format!("node:{node}")), ..ViewOptions::sized(1026.0, 434.0) };
        let scene = lab.scene("intervals", &ViewOptions { verdicts_elsewhere: true, ..options }).expect("the view exists");
        let is_own = |label: &str| label.starts_with(&format!("S{}'s clock reads", node + 1)) && !label.contains("rejects");
        for event in scene.targets().into_iter().filter(|target| is_own(&target.label)) {
            let center = Point::new(event.x + event.width / 2.0, event.y + event.height / 2.0);
            assert!(thick_lines(&scene).iter().any(|(from, _)| from.distance(center) < 0.5), "{at_ms} ms: {}", event.label);
            checked += 1;
        }
    }
    assert!(checked > 50, "{checked}");
}

#[test]
fn hybrid_clocks_can_be_read_in_any_run() {
    let rough = from_toml(ROUGH).plan;
    let mut lab = lab_of(rough.clone());
    for (at_ms, wanted) in [(700, "S1's clock"), (1_200, "S2 crashed"), (1_800, "S1 cut off")] {
        seek_ms(&mut lab, at_ms);
        assert!(
            legible(&lab, "intervals", &format!("hybrid.{at_ms}")).iter().all(|it| decisive::shows(it, wanted, true)),
            "{wanted}"
        );
    }
    let mut nine = Plan { faults: Vec::new(), ..rough };
    nine.cluster.servers = 9;
    let mut lab = lab_of(nine);
    seek_ms(&mut lab, 900);
    assert!(legible(&lab, "intervals", "hybrid.nine").iter().all(|it| (0..9).all(|n| it.find(&format!("node:{n}")).is_some())));
    for (id, wanted) in [("hybrid-unbounded", "S3 adopts S1's time"), ("hybrid-without-time", "S2 ignores its clock")] {
        let mut lab = lab_of(plan_with_steps(&format!("clock/{id}")));
        seek_ms(&mut lab, 530);
        assert!(legible(&lab, "intervals", id).iter().all(|scene| decisive::shows(scene, wanted, true)), "{wanted}");
    }
}
