//! At every stop of a lesson, the picture shows what the caption says.
//!
//! A line of `stops.txt` is `scenario | steps that are over | words of the caption | texts of the picture`, with `;` between texts.

use crate::legibility::decisive::shows;
use crate::legibility::moments::{follow, opened};
use crate::legibility::{WINDOWS, pictures};
use crate::support::lab::seek;
use crate::support::scenarios::{built_in, is_walkthrough};
use netsplit_lab::playback::SPEED_MAX;
use netsplit_scenario::library;
use netsplit_words::Lang;

#[test]
fn each_stop_shows_what_its_caption_says() {
    let mut lines = Vec::from_iter(include_str!("stops.txt").lines().map(|line| Vec::from_iter(line.split(" | "))));
    let mut faults = Vec::new();
    for written in library::all().iter().filter(|it| !is_walkthrough(it)) {
        if written.lesson.is_none() && written.incident.is_none() && lines.iter().all(|line| line[0] != written.id) {
            continue;
        }
        let scenario = built_in(&written.id);
        let mut lab = opened(&scenario, scenario.plan.clone());
        lab.set_speed(SPEED_MAX);
        seek(&mut lab, scenario.lesson.start_us);
        let captions = written.story.iter().flat_map(|story| &story.captions).take(scenario.lesson.steps.len());
        for (steps, _) in captions.enumerate().filter(|(_, caption)| !caption.is_empty()) {
            follow(&mut lab, steps);
            let stop = format!("{} | {steps}", written.id);
            let Some(line) = lines.iter().position(|line| line[..2].join(" | ") == stop).map(|n| lines.remove(n)) else {
                faults.push(format!("{stop}: no line"));
                continue;
            };
            let caption = lab.story().and_then(|story| story.caption).unwrap_or_default();
            faults.extend((!caption.contains(line[2])).then(|| format!("{stop}: the caption is `{caption}`")));
            let scenes = pictures(&lab, &scenario.lesson, &WINDOWS[0], Lang::En);
            let missing = line[3].split("; ").filter(|text| !scenes.iter().any(|scene| shows(scene, text, false)));
            faults.extend(missing.map(|text| format!("{stop}: the picture lacks `{text}`")));
        }
    }
    faults.extend(lines.iter().map(|line| format!("{}: no such caption", line.join(" | "))));
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn a_missed_read_of_the_quorum_challenge_explains_why_all_replicas_end_with_the_write() {
    let scenario = built_in("store/challenge-quorums");
    for (w, r) in (1..5).flat_map(|w| (0..3).map(move |r| (w, r))) {
        let switches = &scenario.lesson.switches;
        let plan = switches[0].switched(w, scenario.plan.clone()).and_then(|plan| switches[1].switched(r, plan));
        let mut lab = opened(&scenario, plan.expect("both options exist"));
        seek(&mut lab, scenario.lesson.end_us);
        let says_repaired = netsplit_json::json!(lab.run_mut().challenge()).to_string().contains("by read repair");
        let scene = &pictures(&lab, &scenario.lesson, &WINDOWS[0], Lang::En)[0];
        let is_repaired = ["R2", "R3", "R4"].iter().all(|replica| shows(scene, &format!("x = 2 {replica}"), false));
        assert_eq!((says_repaired, is_repaired), (true, true), "W = {}, R = {}", w + 1, r + 1);
    }
}
