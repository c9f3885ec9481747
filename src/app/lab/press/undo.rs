//! Undo as a press.

use super::{Limits, Pressed, Presser, sentence};
use crate::branches::presses::own_actions;
use crate::moves::MovableRow;
use netsplit_base::Level;
use netsplit_shared_views::problem::Problem;
use netsplit_sim::plan::Intervention;
use netsplit_timeline::session::new_cut;
use netsplit_words as words;

impl Presser<'_> {
    /// Whether there is a move or a press to undo. In an embed, it must be one that the reader could have made.
    pub fn can_undo(&self, limits: &Limits) -> bool {
        let script = self.playback.run.interventions();
        if let Some((moved, was_us)) = self.last_moved() {
            return limits.allow(&moved.actions, moved.at_us, script) && limits.include(was_us);
        }
        let press = self.playback.run.session().branch_tree().last_press();
        let actions = Vec::from_iter(press.iter().map(|done| done.action.clone()));
        press.first().is_some_and(|first| limits.allow(&actions, first.at.at_us, script))
    }

    /// The press whose move Undo would take back, and its earlier time.
    fn last_moved(&self) -> Option<(MovableRow, u64)> {
        let (n, was_us) = self.playback.moves().to_undo()?;
        Some((self.playback.moves().movable().into_iter().find(|row| row.ids[0] == n)?, was_us))
    }

    /// Takes back the last move, or else the last press before the cursor and all later ones.
    pub(super) fn press_undo(&mut self) -> Result<Pressed, Problem> {
        let moved = self.last_moved();
        let before = self.before_undo();
        self.playback.undo().map_err(|error| self.playback.run.problem(&error))?;
        let Some((moved, was_us)) = moved else { return Ok(self.tell_undo(self.undone_caption(before))) };
        let at = words::time(self.playback.run.lang(), was_us);
        Ok(self.tell_undo(words::format(self.playback.run.lang(), "press.move-undone", &[("action", &moved.name), ("at", &at)])))
    }

    pub(super) fn press_undo_experiment(&mut self) -> Result<Pressed, Problem> {
        let before = self.before_undo();
        self.playback.experiment().undo().map_err(|error| self.playback.run.problem(&error))?;
        self.playback.narrator().pause();
        Ok(self.tell_undo(self.undone_caption(before)))
    }

    fn tell_undo(&mut self, caption: String) -> Pressed {
        self.playback.start_job();
        self.playback.narrator().tell_latest(Level::Story);
        let pressed = Pressed { caption, ..Pressed::default() };
        self.playback.narrator().tell_press(&pressed);
        pressed
    }

    /// The current branch's name and actions.
    fn before_undo(&self) -> (String, Vec<Intervention>) {
        (
            self.playback.run.branch_list().name(self.playback.run.session().cursor().branch),
            self.playback.run.interventions().to_vec(),
        )
    }

    fn undone_caption(&self, (branch, before): (String, Vec<Intervention>)) -> String {
        let lang = self.playback.run.lang();
        let (left, gone) = before.split_at_checked(self.playback.run.interventions().len()).unwrap_or_default();
        let Some(first) = gone.first() else { return String::new() };
        let (press, later) = gone.split_at(gone.iter().take_while(|done| done.shares_press(first)).count());
        let cut = new_cut(press, left);
        let title = sentence(self.playback.run.labels().action_title(cut.unwrap_or(&first.action)));
        let count = own_actions(press, left).len();
        // A playground's buttons take many actions, for which no single one stands.
        let what = if self.playback.run.run_kind().is_live() && count > 1 && cut.is_none() {
            words::format(lang, "press.last-actions", &[("n", &(count + later.len()).to_string())])
        } else if later.is_empty() {
            title
        } else {
            format!("{title} {}", words::word(lang, "press.later-undone"))
        };
        words::format(lang, "press.undone", &[("what", &what), ("branch", &branch)])
    }
}
