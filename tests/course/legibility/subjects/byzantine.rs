//! A leader's two faces, the phases of PBFT's first request, and the cost of a decision.

use crate::legibility::WINDOWS;
use crate::legibility::decisive::shows;
use crate::support::lab::{seek, session_of};
use crate::support::legibility::text_faults;
use netsplit_base::RunSide;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::{Form, Scene};
use netsplit_lab::playback::Playback;
use netsplit_scenario::file;
use netsplit_words::Lang;

/// A run at a moment. A message takes 20 ms.
fn lab_from(system: &str, servers: u16, plan: &str, ms: u64) -> Playback {
    let text = format!(
        r#"id = "{system}/test"
        system = "{system}"
        title = "Test"
        question = "What does the picture show?"
        [plan]
        seed = {servers}
        end = "2 s"
        cluster = {{ servers = {servers}, clients = 2 }}
        network = {{ delay = "20 ms" }}
        {plan}"#
    );
    let (_, scenario) = file::read("test.toml", &text).expect("it compiles");
    let mut lab = Playback::of_lesson(session_of(scenario.plan.clone()), Lang::En, scenario);
    seek(&mut lab, ms * 1_000);
    lab
}

/// The English picture on a laptop, after a check of all sizes and languages.
fn legible(lab: &Playback, view: &str) -> Scene {
    let scenes = WINDOWS.iter().flat_map(|window| {
        let (width, height) = if lab.run().is_pair() { window.of_pair } else { window.whole };
        let options = |lang| ViewOptions { lang, verdicts_elsewhere: true, ..ViewOptions::sized(width, height) };
        [Lang::En, Lang::De].map(|lang| lab.scene(view, &options(lang)).expect("the view exists"))
    });
    let mut scenes = Vec::from_iter(scenes);
    for scene in &scenes {
        assert_eq!(text_faults(scene), [""; 0], "{} wide: {}", scene.width, scene.label);
    }
    scenes.swap_remove(0)
}

#[test]
fn honest_servers_disagree_only_if_both_faces_have_a_majority() {
    for (servers, second, told, is_split) in [
        (3, r#""S3""#, "S3 y = 8 2 of 3: a majority", true),
        (5, r#""S4""#, "S4 y = 8 2 of 5: no majority", false),
        (5, r#""S2", "S4""#, "S2 and S4 y = 8 3 of 5: a majority", true),
        (9, r#""S2", "S4", "S6", "S8""#, "4 servers y = 8", true),
    ] {
        let plan = format!(
            r#"faults = [
                {{ at = "10 ms", do = {{ choose = "timer election of S1" }} }},
                {{ at = "300 ms", do = {{ two-faces = {{ node = "S1", second = [{second}, "client 2"] }} }} }},
                {{ at = "510 ms", do = {{ crash = "S1" }} }},
            ]
            operations = [
                {{ at = "310 ms", client = "client 1", ask = "put y 7", of = "S1" }},
                {{ at = "310 ms", client = "client 2", ask = "put y 8", of = "S1" }},
            ]"#
        );
        let [sent, ended, crashed] = [360, 500, 520].map(|ms| legible(&lab_from("raft", servers, &plan, ms), "cluster"));
        assert!(shows(&sent, &format!("Face 2 tells {told}"), false) && !shows(&sent, "≠", false), "{second}");
        assert_eq!(shows(&ended, "≠", false), is_split, "{second}");
        assert!(!shows(&crashed, "tells", false), "{second}");
    }
}

const PAYMENT: &str = r#"operations = [{ at = "10 ms", client = "client 2", ask = "add Bob 7" }]"#;

#[test]
fn each_phase_keeps_an_arrow_for_every_message_that_has_arrived() {
    let arrows = |plan: &str, ms| {
        let scene = legible(&lab_from("pbft", 7, plan, ms), "phases");
        let [first, second, third] = [0, 1, 2].map(|n| scene.find(&format!("phase:{n}")).expect("a phase").bounds());
        let heads = || scene.shapes.iter().filter(|it| matches!(&it.form, Form::Polygon { points } if points.len() == 3));
        let counts = [first, second, third].map(|it| heads().filter(|head| (it.0..it.2).contains(&head.bounds().2)).count());
        (counts, shows(&scene, "executed B", false))
    };
    let wanted = [([0, 0, 0], false), ([6, 0, 0], false), ([6, 36, 0], false), ([6, 36, 42], true)];
    assert_eq!([20, 55, 85, 150].map(|ms| arrows(PAYMENT, ms)), wanted);
    let cut = r#"faults = [{ at = "1 ms", do = { cut = { islands = [["R1", "R3", "R5"]] } } }]"#;
    assert_eq!(arrows(&format!("{PAYMENT}\n{cut}"), 150), ([3, 9, 0], false));
}

#[test]
fn blocks_have_pins_only_where_replicas_can_differ_and_name_their_jobs_for_the_first_request() {
    let scene = |plan: &str, ms| legible(&lab_from("hotstuff", 4, &format!("{PAYMENT}\n{plan}"), ms), "blocks");
    let [early, late] = [120, 280].map(|ms| scene("", ms));
    assert!(!shows(&early, "Commits B", false) && shows(&late, "Commits B", true) && !shows(&late, "lock", false));
    assert!(shows(&scene(r#"faults = [{ at = "1 ms", do = { cut = { isolate = "R3" } } }]"#, 280), "lock", false));
}

#[test]
fn the_messages_of_a_decision_follow_each_protocols_formula() {
    for n in [4, 9, 31] {
        let lab = lab_from("hotstuff", n, &format!("{PAYMENT}\nsecond = {{ system = \"pbft\" }}"), 280);
        let [hotstuff, pbft] = RunSide::BOTH.map(|run| lab.run().with_focus(run, || legible(&lab, "cluster")));
        assert!(shows(&hotstuff, &format!("{} messages per decision", 8 * (n - 1)), false), "{n}");
        assert!(shows(&hotstuff, &format!("{0} × Proposal {0} × Vote", 4 * (n - 1)), false), "{n}");
        assert!(shows(&pbft, &format!("{} × PREPARE {} × COMMIT", (n - 1) * (n - 1), n * (n - 1)), false), "{n}");
    }
}
