//! *Hide the answers* in the History view, around any picture, and on the command line.

use crate::support::command::{netsplit_command, output_for};
use crate::support::lab::{lab_at, lab_of};
use crate::support::legibility::assert_legible;
use crate::support::scenarios::{plan_of, plan_with_steps};
use crate::support::scenes::texts;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::palette::Theme;
use netsplit_drawing::svg::to_svg;
use netsplit_judge::Model;
use netsplit_lab::given::StartingPoint;
use netsplit_lab::inspect::time_bar::TimeBar;
use netsplit_lab::playback::Playback;
use netsplit_scenario::write;
use netsplit_share::{SavedRun, link_text};
use netsplit_shared_views::history::Position;

const STALE_READ: &str = "raft/local-leader-read";
const END_US: u64 = 4_000_000;

fn picture(lab: &Playback) -> String {
    to_svg(&lab.stage().whole_scene("history", &ViewOptions::sized(960.0, 600.0)).unwrap(), Theme::Light.palette())
}

fn gives_away(svg: &str) -> bool {
    let text = svg.to_lowercase();
    ["not linearizable", "contradiction", "in the order", "violated", "stale", "although"].iter().any(|word| text.contains(word))
}

#[test]
fn a_hidden_history_only_asks_and_its_key_comes_back() {
    for id in [STALE_READ, "raft/write-at-risk", "store/not-causal", "store/lost-increment", "store/one-partition"] {
        let mut lab = lab_at(plan_with_steps(id), END_US);
        let key = picture(&lab);
        assert!(gives_away(&key), "{id}");
        lab.hide_answers(true);
        let problem = picture(&lab);
        assert!(problem.contains("Is this history linearizable?") && !gives_away(&problem), "{id}: {problem}");
        lab.hide_answers(false);
        assert_eq!(picture(&lab), key, "{id}");
    }
}

#[test]
fn hidden_lanes_are_the_same_under_every_model_and_do_not_open_at_the_evidence() {
    let mut lab = lab_at(plan_with_steps(STALE_READ), END_US);
    lab.hide_answers(true);
    let phone = ViewOptions::sized(360.0, 200.0);
    let newest = lab.stage().history(Model::MonotonicWrites).lanes(Position::UpTo(u32::MAX), &phone);
    for model in Model::ALL {
        assert_eq!(lab.stage().history(model).lanes(Position::Evidence, &phone), newest);
        let scene = lab.stage().history(model).scene(Position::Evidence, &phone);
        assert!(scene.label.ends_with('?') && scene.label.starts_with(texts(&scene)[0]), "{}", scene.label);
        assert_legible(&scene, model.name());
    }
}

#[test]
fn a_hidden_violation_neither_pauses_playback_nor_marks_the_time_bar() {
    for hidden in [false, true] {
        let mut lab = lab_of(plan_with_steps(STALE_READ));
        lab.hide_answers(hidden);
        lab.set_speed(1_000.0);
        lab.set_playing(true);
        while lab.cursor().playing && lab.cursor().at_us < END_US {
            lab.tick(50.0, &mut |_| false);
        }
        assert_eq!(lab.cursor().playing, hidden);
        assert_eq!(TimeBar::of(lab.run()).row().marks.iter().any(|mark| mark.shape == "violation"), !hidden);
    }
}

#[test]
fn a_run_names_the_views_that_can_hide_their_answers() {
    assert_eq!(lab_of(plan_of("raft/play")).stage().question_views(), ["history"]);
    assert_eq!(lab_of(plan_of("clock/play")).stage().question_views(), ["clocks"]);
    let raft = lab_of(plan_of("raft/play"));
    let given = StartingPoint::of(raft.run()).plan_from(StartingPoint::of(raft.run()).form().unwrap().example).unwrap();
    assert_eq!(lab_of(given).stage().question_views()[0], "log");
}

#[test]
fn the_command_line_draws_the_question_and_refuses_a_view_that_would_show_answers() {
    let draw = |more: &[&str]| netsplit_command().args(["svg", "--hide-answers"]).args(more).output().unwrap();
    let problem = String::from_utf8(draw(&[STALE_READ, "--steps"]).stdout).unwrap();
    assert!(problem.contains("Is this history linearizable?") && !gives_away(&problem));
    let refused = draw(&[STALE_READ, "--view", "cluster"]);
    assert_eq!(refused.status.code(), Some(2));
    assert!(String::from_utf8_lossy(&refused.stderr).contains("use --view history"));
}

#[test]
fn the_command_line_draws_only_the_question_of_a_link_or_file_that_hides_its_answers() {
    let draw = |arguments: &[&str], input: &str| {
        let output = output_for(netsplit_command().args(["svg", "--at", "1s"]).args(arguments), input);
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        String::from_utf8(output.stdout).unwrap()
    };
    for id in ["raft/play", "clock/play"] {
        let playground = lab_of(plan_of(id));
        let plan =
            StartingPoint::of(playground.run()).plan_from(StartingPoint::of(playground.run()).form().unwrap().example).unwrap();

        let link = link_text::write(&lab_of(plan.clone()).run_mut().link(None)).unwrap();
        let question = draw(&["--link", &format!("https://course.example/?lang=en&answers=0{link}")], "");
        assert_eq!(question, draw(&["--link", &link, "--hide-answers"], ""));
        assert_ne!(question, draw(&["--link", &link], ""));

        let toml = |hides| write::question(&plan, None, 0, hides).unwrap();
        let json = serde_json::to_string(&SavedRun::new(plan.clone())).unwrap();
        for (shown, hidden) in [(toml(false), toml(true)), (json.clone(), json.replacen('{', r#"{"hide_answers":true,"#, 1))] {
            assert!(!shown.contains("hide_answers"));
            let question = draw(&["-"], &hidden);
            assert_eq!(question, draw(&["-", "--hide-answers"], &shown));
            assert_ne!(question, draw(&["-"], &shown));
        }
    }
}
