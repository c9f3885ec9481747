//! The key moments of a scenario: its opening, the middle and the end of each step, its ending, the ending of its fix, and each
//! caption that has a subject.

use crate::support::lab::{seek, session_of, stored_with};
use netsplit_lab::playback::{PauseOn, Playback};
use netsplit_scenario::verify::{ends_us, with_steps};
use netsplit_scenario::{Compiled, library};
use netsplit_sim::plan::Plan;
use netsplit_timeline::NextMove;
use netsplit_words::Lang;

/// Calls `visit` with each moment's name and the lab at that moment.
pub(super) fn walk(scenario: &Compiled, mut visit: impl FnMut(&str, &mut Playback)) {
    let mut lab = opened(scenario, scenario.plan.clone());
    seek(&mut lab, scenario.lesson.start_us);
    visit("opening", &mut lab);
    let mut lab = ended(scenario);
    visit("ending", &mut lab);
    let (mut from_us, last_us) = (scenario.lesson.start_us, lab.cursor().at_us);
    for (n, end) in (1..).zip(lab.run().steps().ends().into_iter().flatten()) {
        if end.at_us > from_us {
            seek(&mut lab, from_us.midpoint(end.at_us));
            visit(&format!("during-{n}"), &mut lab);
        }
        if end.at_us < last_us {
            seek(&mut lab, end.at_us);
            visit(&format!("step-{n}"), &mut lab);
        }
        from_us = end.at_us;
    }
    if let Some(fix) = &scenario.lesson.fix {
        visit("fix", &mut ended(&fix.scenario));
    }
    let subjects = library::find(&scenario.lesson.id).and_then(|it| it.story.as_ref()).map_or(&[][..], |story| &story.subjects);
    let mut lab = opened(scenario, scenario.plan.clone());
    seek(&mut lab, scenario.lesson.start_us);
    for (steps, _) in subjects.iter().enumerate().filter(|(_, subject)| !subject.is_empty()) {
        follow(&mut lab, steps);
        visit(&format!("caption-{}", steps + 1), &mut lab);
    }
}

/// Presses the lesson's main button until this many steps are over.
pub(super) fn follow(lab: &mut Playback, steps: usize) {
    lab.run_mut().pause_when_due(true);
    lab.set_pause_on(PauseOn { violation: false, step: true, goal: true });
    while let Some(story) = lab.story().filter(|story| story.marks.len() < steps) {
        match story.next {
            NextMove::Act => drop(lab.act_all(lab.run().steps().due_actions()).expect("the step can be performed")),
            NextMove::Play => {
                lab.set_playing(true);
                lab.tick(100.0, &mut |_| false);
                lab.set_playing(false);
            }
            next => panic!("step {} does not end: {next:?}", story.marks.len() + 1),
        }
    }
}

pub(super) fn opened(scenario: &Compiled, plan: Plan) -> Playback {
    stored_with(session_of(plan), Lang::En, scenario.clone())
}

/// The lab where the page stops after the last step.
pub(super) fn ended(scenario: &Compiled) -> Playback {
    let mut lab = opened(scenario, with_steps(scenario).expect("the steps can be performed"));
    seek(&mut lab, ends_us(scenario).expect("the plan opens"));
    if let Some(ending) = lab.story().and_then(|story| story.ending) {
        seek_point(&mut lab, ending.event, ending.at_us);
    }
    lab
}

fn seek_point(lab: &mut Playback, event: u64, at_us: u64) {
    lab.seek_event(event);
    lab.work(&mut |_| false);
    if lab.cursor().at_us < at_us {
        lab.seek_moment(netsplit_sim::plan::Moment { at_us, executed: 0 });
        lab.work(&mut |_| false);
    }
}
