//! A challenge at the cursor, and the result of the attempt on the current branch.

use netsplit_scenario::Compiled;
use netsplit_scenario::challenge::{Attempt, AttemptStatus, LastReplay};
use netsplit_scenario::measure::Reading;
use netsplit_shared_views::rows::{ChallengePart, ChallengeResult, ChallengeRow};
use netsplit_sim::plan::Plan;
use netsplit_timeline::Session;
use netsplit_timeline::steps::Point;
use netsplit_words::Lang;

/// Judges the attempt at a challenge. It keeps the last result, because finding one may take a replay, and the page asks in every
/// frame.
#[derive(Default)]
pub(crate) struct ChallengeJudge {
    replay: LastReplay,
    last: Option<LastResult>,
}

struct LastResult {
    inputs: Inputs,
    result: Option<ChallengeResult>,
    parts: Vec<ChallengePart>,
}

/// Everything that a challenge's result depends on.
#[derive(PartialEq)]
struct Inputs {
    /// The plan with its actions.
    plan: Plan,
    /// The end of the attempt, or else the cursor.
    point: Point,
    has_ended: bool,
    lang: Lang,
}

impl ChallengeJudge {
    /// The challenge's rules and its result at the cursor.
    pub(crate) fn row(&mut self, scenario: &Compiled, session: &mut Session, lang: Lang) -> Option<ChallengeRow> {
        let challenge = scenario.lesson.challenge.as_ref()?;
        let attempt = scenario.attempt(session, &mut self.replay)?;
        let is_allowed = keeps_rules(&attempt);
        let mut row = ChallengeRow::new(lang, &scenario.lesson, challenge, attempt);

        let end = session.lesson().completed_at();
        let point = end.unwrap_or(session.point());
        let inputs = Inputs { plan: session.plan(), point, has_ended: end.is_some(), lang };
        let is_cached = self.last.as_ref().is_some_and(|last| last.inputs == inputs);
        if !is_cached {
            self.last = self.find_result(scenario, session, inputs, is_allowed);
        }
        let last = self.last.as_ref()?;
        row.result.clone_from(&last.result);
        row.parts.clone_from(&last.parts);
        Some(row)
    }

    /// Judges the attempt on this branch and each part of the challenge's goal; `None` outside a challenge. The result stays
    /// empty until the attempt is decided. `is_allowed` says whether the attempt keeps the challenge's rules at the cursor, and
    /// counts only while it is undecided.
    fn find_result(
        &mut self,
        scenario: &Compiled,
        session: &mut Session,
        inputs: Inputs,
        mut is_allowed: bool,
    ) -> Option<LastResult> {
        let lesson = &scenario.lesson;
        let challenge = lesson.challenge.as_ref()?;
        let mut result = None;
        if let Some(decided) = scenario.decided_attempt(session, &mut self.replay) {
            is_allowed = keeps_rules(&decided);
            let row = ChallengeRow::new(inputs.lang, lesson, challenge, decided);
            result = Some(ChallengeResult { status: row.status, sentence: row.sentence });
        }
        let mut parts = Vec::new();
        // The parts' texts are written for runs that keep the rules.
        if is_allowed
            && !challenge.parts.is_empty()
            && let Some(reading) = Reading::at(session, inputs.point, inputs.lang)
        {
            let marks = if inputs.has_ended { scenario.part_marks(&inputs.plan, &reading) } else { Vec::new() };
            for (n, part) in challenge.parts.iter().enumerate() {
                parts.push(ChallengePart::new(&reading, lesson, n, &part.written, marks.get(n).copied()));
            }
        }
        Some(LastResult { inputs, result, parts })
    }
}

/// Whether an attempt does only what its challenge allows, whatever its success.
fn keeps_rules(attempt: &Attempt) -> bool {
    matches!(attempt.status, AttemptStatus::Open | AttemptStatus::Solved { .. } | AttemptStatus::Missed)
}
