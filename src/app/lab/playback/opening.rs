//! Opens the playback of a run whose origin is known.

use super::{Goals, OpenRun, Playback};
use netsplit_scenario::{Compiled, OriginKind, library};
use netsplit_timeline::Session;
use netsplit_words::Lang;

/// The speed of a system that has neither free play nor a template, in virtual microseconds per real millisecond.
const PLAIN_PACE: u64 = 33;

/// A paused playback at the run's usual speed. The scenario is [the one for this run](Compiled::for_run).
pub fn open(session: Session, lang: Lang, scenario: Option<Compiled>, origin: OriginKind) -> Playback {
    let Some(scenario) = scenario else {
        let model = origin.built_in_start(&session.plan()).or_else(|| library::template(session.run().info().id));
        let pace = model.map_or(PLAIN_PACE, |model| model.lesson.pace_us_per_ms);
        return Playback::of_run(OpenRun::new(session, lang, Goals::default(), origin), pace as f64);
    };
    let pace = scenario.lesson.pace_us_per_ms as f64;
    let run = OpenRun::of_lesson(session, lang, scenario, origin);
    let speed = if run.run_kind().is_taken_over() { run.usual_speed() } else { pace };
    Playback::of_run(run, speed)
}
