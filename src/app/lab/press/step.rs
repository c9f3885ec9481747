//! The button of a lesson's step.

use super::{Context, Pressed, Presser, is_on_one_item, sentence};
use netsplit_base::RunSide;
use netsplit_shared_views::problem::Problem;
use netsplit_timeline::NextMove;
use serde::Serialize;

/// The step whose button takes its actions now.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct DueStep {
    /// Its index.
    pub step: usize,
    /// Whether the button first goes back to the step's moment.
    pub is_late: bool,
}

impl Presser<'_> {
    /// The step whose button acts at the cursor, if there is one.
    pub fn due_step(&mut self, context: &Context) -> Option<DueStep> {
        let story = self.playback.story()?;
        let step = story.marks.len();
        if story.next != NextMove::Back {
            return (story.next == NextMove::Act).then_some(DueStep { step, is_late: false });
        }
        // An embed that begins after the lesson cannot go back to the first step's moment, so it acts at the cursor.
        let begins_later = context.limits.from_us > self.playback.run.lesson()?.start_us;
        let acts_here = step == 0 && begins_later && self.playback.run.steps().due_action().is_some();
        Some(DueStep { step, is_late: !acts_here })
    }

    /// Takes a step's actions at their moment. A step is the author's, so an embed's choice of actions does not apply to it.
    pub(super) fn press_step(&mut self, step: usize, context: &Context) -> Result<Pressed, Problem> {
        // The nodes start at time 0, and a step cannot act on them before that.
        if self.playback.cursor().at_us == 0 && self.playback.run.inspector().node_counts().not_started > 0 {
            self.playback.transport.playing = false;
            self.playback.seek_time(0);
            self.playback.work(&mut |_| false);
        }
        let Some(DueStep { is_late, .. }) = self.due_step(context).filter(|due| due.step == step) else {
            return Ok(self.watch_step(step, context));
        };
        let keeps_playing = self.playback.transport.playing && self.playback.narrator().watched().is_none() && !is_late;
        if !keeps_playing {
            self.playback.narrator().pause();
        }
        if is_late {
            self.playback.return_to_step();
        }
        let actions = self.playback.run.steps().due_actions();
        let Some(first) = actions.first() else { return Ok(self.watch_step(step, context)) };
        // In a pair, a step's message or timer is the first run's.
        if is_on_one_item(first) {
            self.playback.run.set_focus(RunSide::First);
        }
        let is_compound = !is_on_one_item(first) && actions.iter().any(is_on_one_item);
        let count = actions.len();
        let mut pressed = self.take(actions.into(), context)?;
        let is_whole = pressed.actions.len() == count;
        // An action on messages would not explain the step by itself.
        if is_whole && is_compound {
            let earlier =
                pressed.actions[..count - 1].iter().map(|action| sentence(self.playback.run.labels().action_title(action)));
            pressed.caption = format!("{} {}", Vec::from_iter(earlier).join(" "), pressed.caption);
        }
        self.show_actions(&pressed, context);
        if !is_whole {
            return Ok(pressed);
        }
        let done = self.playback.run.steps().done();
        if done.get(step) != Some(&true) {
            if !keeps_playing {
                self.playback.narrator().play_until(Some(step), context);
            }
            return Ok(pressed);
        }
        if !is_late {
            self.playback.narrator().tell_picture();
        }
        self.playback.narrator().keep_caption(is_compound);
        // A run that plays on must not pass the stop before its last step.
        if keeps_playing && self.playback.transport.playing && step + 2 < done.len() {
            self.playback.narrator().play_until(Some(step + 1), context);
        }
        Ok(pressed)
    }

    /// Plays to the end of a step that has nothing to do now.
    fn watch_step(&mut self, step: usize, context: &Context) -> Pressed {
        self.playback.narrator().play_until(Some(step), context);
        Pressed::default()
    }
}
