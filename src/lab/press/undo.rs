//! Undo as a press.

use super::{Context, Pressed, sentence};
use crate::playback::Playback;
use netsplit_sim::plan::{Action, Intervention};
use netsplit_view::problem::Problem;
use netsplit_words as words;
use std::slice;

impl Playback {
    /// Takes back the last move, or else the last press. In an embed, that must be one which the reader could have made.
    pub(super) fn press_undo(&mut self, context: &Context) -> Result<Pressed, Problem> {
        let lang = self.run.lang();
        let moved = self.movable().into_iter().find_map(|row| Some((row.was_us?, row.name)));
        let is_allowed = |done: &Intervention| context.limits.allow(slice::from_ref(&done.action), done.at.at_us);
        if moved.is_none() && !self.run.session().last_action().is_none_or(is_allowed) {
            return Err(self.refusal("embed-forbids"));
        }
        let before = self.before_undo();
        self.undo().map_err(|error| self.problem(&error))?;
        let mut pressed = self.undone(before);
        if let Some((was_us, name)) = moved {
            pressed.caption = words::format(lang, "press.move-undone", &[("action", &name), ("at", &words::time(lang, was_us))]);
        }
        Ok(pressed)
    }

    pub(super) fn press_undo_experiment(&mut self, context: &Context) -> Result<Pressed, Problem> {
        if self.experiment().is_some_and(|experiment| !context.limits.allow(&experiment.actions, experiment.from_us)) {
            return Err(self.refusal("embed-forbids"));
        }
        let before = self.before_undo();
        self.undo_experiment().map_err(|error| self.problem(&error))?;
        self.transport.playing = false;
        Ok(Pressed { pauses: true, ..self.undone(before) })
    }

    /// The current branch's name and actions.
    fn before_undo(&self) -> (String, Vec<Intervention>) {
        (self.run.name_of(self.run.session().cursor().branch), self.run.interventions().to_vec())
    }

    fn undone(&mut self, (branch, mut gone): (String, Vec<Intervention>)) -> Pressed {
        self.start_job();
        let lang = self.run.lang();
        gone.retain(|done| !self.run.interventions().iter().any(|left| left.n == done.n));
        // A partition stands for its press, rather than the heal that made way for it.
        let cut = gone.iter().find(|done| matches!(done.action, Action::Cut(_)));
        let Some(named) = cut.or(gone.first()) else { return Pressed { is_undo: true, ..Pressed::default() } };
        // A playground's buttons take many actions, for which no single one stands.
        let what = if self.run.is_live() && gone.len() > 1 && cut.is_none() {
            words::format(lang, "press.last-actions", &[("n", &gone.len().to_string())])
        } else {
            sentence(self.run.action_title(&named.action))
        };
        let caption = words::format(lang, "press.undone", &[("what", &what), ("branch", &branch)]);
        Pressed { caption, is_undo: true, ..Pressed::default() }
    }
}
