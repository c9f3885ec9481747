//! A challenge at the cursor, and the result of the attempt on the current branch.

use super::Playback;
use crate::scenario::measure::Reading;
use crate::sim::plan::Plan;
use crate::timeline::steps::Point;
use crate::view::rows::{ChallengePart, ChallengeResult, ChallengeRow};
use crate::words::Lang;

/// The latest result and parts. Finding them may take a replay, and the page asks in every frame.
pub(super) struct LastResult {
    /// What they depend on: the plan with its actions, the point, whether the attempt ended there, and the language.
    key: (Plan, Point, bool, Lang),
    result: Option<ChallengeResult>,
    parts: Vec<ChallengePart>,
}

impl Playback {
    /// The challenge's rules and its result at the cursor; `None` if the scenario is not a challenge.
    pub fn challenge(&mut self) -> Option<ChallengeRow> {
        let (scenario, lang) = (self.scenario.as_deref()?, self.row_context().lang);
        let (lesson, challenge) = (&scenario.lesson, scenario.lesson.challenge.as_ref()?);
        let row_of = |attempt| ChallengeRow::new(lang, lesson, challenge, attempt);
        let row = row_of(scenario.attempt(&mut self.session, &mut self.last_replay)?);
        let end = self.session.completed_at();
        let point = end.unwrap_or(self.session.point());
        let key = (self.session.plan(), point, end.is_some(), lang);
        self.last_result.take_if(|known| known.key != key);
        let LastResult { result, parts, .. } = self.last_result.get_or_insert_with(|| {
            let decided = scenario.decided_attempt(&mut self.session, &mut self.last_replay).map(row_of);
            let mut parts = Vec::new();
            // The parts' texts are written for runs that keep the rules.
            if !challenge.parts.is_empty()
                && decided.as_ref().unwrap_or(&row).status != "forbidden"
                && let Some(reading) = Reading::at(&mut self.session, point, lang)
            {
                let marks = end.map(|_| scenario.part_marks(&key.0, &reading)).unwrap_or_default();
                let written = challenge.parts.iter().map(|part| &part.written).enumerate();
                parts.extend(written.map(|(n, part)| ChallengePart::new(&reading, lesson, n, part, marks.get(n).copied())));
            }
            LastResult { key, result: decided.map(|row| ChallengeResult { status: row.status, sentence: row.sentence }), parts }
        });
        Some(ChallengeRow { result: result.clone(), parts: parts.clone(), ..row })
    }
}
