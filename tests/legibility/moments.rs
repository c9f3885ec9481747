//! The key moments of a scenario: its opening, the middle and the end of each step, its ending, and the ending of its fix.

use netsplit::lab::playback::Playback;
use netsplit::scenario::Compiled;
use netsplit::scenario::verify::{ends_us, with_steps};
use netsplit::sim::plan::Plan;
use netsplit::systems::open;
use netsplit::timeline::Session;
use netsplit::words::Lang;

/// Calls `visit` with each moment's name and the lab at that moment.
pub(super) fn walk(scenario: &Compiled, mut visit: impl FnMut(&str, &mut Playback)) {
    let mut lab = opened(scenario, scenario.plan.clone());
    seek(&mut lab, scenario.lesson.start_us);
    visit("opening", &mut lab);
    let mut lab = ended(scenario);
    visit("ending", &mut lab);
    let (mut from_us, last_us) = (scenario.lesson.start_us, lab.cursor().at_us);
    for (n, end) in (1..).zip(lab.step_ends().into_iter().flatten()) {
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
}

fn opened(scenario: &Compiled, plan: Plan) -> Playback {
    Playback::of_lesson(Session::open(plan, Default::default(), open).expect("the plan opens"), Lang::En, scenario.clone())
}

/// The lab where the page stops after the last step.
fn ended(scenario: &Compiled) -> Playback {
    let mut lab = opened(scenario, with_steps(scenario).expect("the steps can be performed"));
    seek(&mut lab, ends_us(scenario).expect("the plan opens"));
    if let Some(ending) = lab.story().and_then(|story| story.ending) {
        seek_point(&mut lab, ending.event, ending.at_us);
    }
    lab
}

fn seek(lab: &mut Playback, at_us: u64) {
    lab.seek_time(at_us);
    lab.work(&mut |_| false);
}

fn seek_point(lab: &mut Playback, event: u64, at_us: u64) {
    lab.seek_event(event);
    lab.work(&mut |_| false);
    if lab.cursor().at_us < at_us {
        lab.seek_moment(netsplit::sim::plan::Moment { at_us, executed: 0 });
        lab.work(&mut |_| false);
    }
}
