//! Delivery by hand: every link holds its messages, and the user decides what happens next.
//!
//! The state is nothing but a `Hold` of all links, so links, undo and seeking need no support for it.

use super::Playback;
use crate::board::controls::SystemControls;
use crate::run::OpenRun;
use netsplit_contract::inspect::Enabled;
use netsplit_sim::plan::Action;
use netsplit_sim::trace::EventKind;
use netsplit_timeline::{Acted, Error};

/// The time that passes after an action if no timer is near, microseconds. It keeps deliveries apart on a time axis.
const GAP_US: u64 = 5_000;
/// The greatest number of events that follow one action.
const EVENTS_MAX: usize = 1_000;

impl Playback {
    /// Like [`act_all`](Playback::act_all). During delivery by hand it then completes the disk writes, so that the replies are
    /// waiting too. Time stops short of the next timer.
    pub fn act_and_complete(&mut self, actions: Vec<Action>) -> Result<Vec<Acted>, Error> {
        // An undo returns to the cursor's time, so that must also lie before a timer that the action cancels.
        let limit_us = if SystemControls::of(&self.run).by_hand().is_some() { Some(next_scheduled_us(&self.run)) } else { None };
        let done = self.act_all(actions)?;
        if let Some(limit_us) = limit_us
            && !self.transport.playing
            && SystemControls::of(&self.run).by_hand() == Some(true)
        {
            let mut group: Vec<u32> = done.iter().map(|acted| acted.n).collect();
            group.extend(self.complete_before(limit_us));
            if group.len() > done.len() {
                self.run.join_press(&group);
            }
        }
        Ok(done)
    }

    /// Plays writes, starts and losses. A write that would end too late is completed at once, by an action whose number is returned.
    fn complete_before(&mut self, mut limit_us: u64) -> Vec<u32> {
        let mut hastened = Vec::new();
        for _ in 0..EVENTS_MAX {
            limit_us = limit_us.min(next_scheduled_us(&self.run));
            let run = self.run.session().run();
            let routine = run.enabled().into_iter().find(is_routine);
            let is_busy = routine.is_some() || run.brief_messages().iter().any(|message| !message.waiting);
            if is_busy && run.next_due_us().is_some_and(|due_us| due_us < limit_us) {
                self.run.session_mut().step();
            } else if let Some(routine) = routine
                && let Ok(acted) = self.act(Action::Choose(routine.item))
            {
                hastened.push(acted.n);
            } else {
                break;
            }
        }
        let now_us = self.run.session().cursor().moment.at_us;
        let gap_us = GAP_US.min(limit_us.saturating_sub(now_us) / 8);
        if gap_us > 0 {
            self.run.session_mut().seek_time(now_us + gap_us);
        }
        hastened
    }
}

/// The time of the next timer, request or planned fault, microseconds.
fn next_scheduled_us(run: &OpenRun) -> u64 {
    let is_scheduled = |item: &&Enabled| !is_routine(item) && !matches!(item.kind, EventKind::Delivered | EventKind::Lost);
    run.session().run().enabled().iter().filter(is_scheduled).map(|item| item.due_us).min().unwrap_or(u64::MAX)
}

fn is_routine(item: &Enabled) -> bool {
    matches!(item.kind, EventKind::Persisted | EventKind::WriteFailed | EventKind::Started)
}
