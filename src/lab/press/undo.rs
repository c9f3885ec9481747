//! Undo as a press.

use super::{Context, Limits, Pressed, sentence};
use crate::playback::{MovableRow, Playback};
use netsplit_base::Level;
use netsplit_sim::plan::{Action, Intervention};
use netsplit_view::problem::Problem;
use netsplit_words as words;

impl Playback {
    /// Whether there is a move or a press to undo. In an embed, it must be one that the reader could have made.
    pub fn can_undo(&self, limits: &Limits) -> bool {
        if let Some((moved, was_us)) = self.last_moved() {
            return limits.allow(&moved.actions, moved.at_us) && limits.allow(&moved.actions, was_us);
        }
        let press = self.run.session().last_press();
        let actions = Vec::from_iter(press.iter().map(|done| done.action.clone()));
        press.first().is_some_and(|first| limits.allow(&actions, first.at.at_us))
    }

    /// The press whose move Undo would take back, and its earlier time.
    fn last_moved(&self) -> Option<(MovableRow, u64)> {
        self.movable().into_iter().find_map(|row| row.was_us.map(|was_us| (row, was_us)))
    }

    /// Takes back the last move, or else the last press.
    pub(super) fn press_undo(&mut self, context: &Context) -> Result<Pressed, Problem> {
        if !self.run.interventions().is_empty() && !self.can_undo(&context.limits) {
            return Err(self.refusal("embed-forbids"));
        }
        let moved = self.last_moved();
        let before = self.before_undo();
        self.undo().map_err(|error| self.problem(&error))?;
        let Some((moved, was_us)) = moved else { return Ok(self.tell_undo(self.undone_caption(before))) };
        let at = words::time(self.run.lang(), was_us);
        Ok(self.tell_undo(words::format(self.run.lang(), "press.move-undone", &[("action", &moved.name), ("at", &at)])))
    }

    pub(super) fn press_undo_experiment(&mut self, context: &Context) -> Result<Pressed, Problem> {
        if self.experiment().is_some_and(|experiment| !context.limits.allow(&experiment.actions, experiment.from_us)) {
            return Err(self.refusal("embed-forbids"));
        }
        let before = self.before_undo();
        self.undo_experiment().map_err(|error| self.problem(&error))?;
        self.pause();
        Ok(self.tell_undo(self.undone_caption(before)))
    }

    fn tell_undo(&mut self, caption: String) -> Pressed {
        self.start_job();
        self.tell_latest(Level::Story);
        let pressed = Pressed { caption, ..Pressed::default() };
        self.tell_press(&pressed);
        pressed
    }

    /// The current branch's name and actions.
    fn before_undo(&self) -> (String, Vec<Intervention>) {
        (self.run.name_of(self.run.session().cursor().branch), self.run.interventions().to_vec())
    }

    fn undone_caption(&self, (branch, mut gone): (String, Vec<Intervention>)) -> String {
        let lang = self.run.lang();
        gone.retain(|done| !self.run.interventions().iter().any(|left| left.n == done.n));
        // A partition stands for its press, rather than the heal that made way for it.
        let cut = gone.iter().find(|done| matches!(done.action, Action::Cut(_)));
        let Some(named) = cut.or(gone.first()) else { return String::new() };
        // A playground's buttons take many actions, for which no single one stands.
        let what = if self.run.is_live() && gone.len() > 1 && cut.is_none() {
            words::format(lang, "press.last-actions", &[("n", &gone.len().to_string())])
        } else {
            sentence(self.run.action_title(&named.action))
        };
        words::format(lang, "press.undone", &[("what", &what), ("branch", &branch)])
    }
}
