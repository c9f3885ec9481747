//! Health checks as version 1 of the behavior made them, for its links and saved runs: all regions in one round per interval, with
//! a single time limit.

use super::{Checker, CheckerConfig, Effects, Input, Message, Role, Timer};

impl Checker {
    pub(super) fn handle_in_rounds(&mut self, input: &Input<Role>, out: &mut Effects<Role>) {
        match *input {
            Input::Timer(Timer::Check) => self.start_round(out),
            Input::Timer(Timer::Reply) => {
                self.end_round(out);
                self.send_votes(out);
            }
            Input::Message { from, message: Message::Checked { n, well } } => {
                let Some(region) = self.config.region_at(from) else { return };
                if n == self.rounds && self.views[usize::from(region)].waits && self.conclude(region, Some(well), out) {
                    self.send_votes(out);
                }
            }
            _ => {}
        }
    }

    fn start_round(&mut self, out: &mut Effects<Role>) {
        if self.end_round(out) {
            self.send_votes(out);
        }
        self.rounds = self.rounds.wrapping_add(1);
        self.views.iter_mut().for_each(|view| view.waits = true);
        for region in self.config.all_regions().iter() {
            out.send(self.config.region(region), Message::Check { n: self.rounds });
        }
        let &CheckerConfig { interval_us, timeout_us, .. } = self.config();
        out.set_timer(Timer::Check, interval_us, interval_us);
        out.set_timer(Timer::Reply, timeout_us, timeout_us);
    }

    /// Counts missing replies as failed checks. Returns true if a vote changed.
    fn end_round(&mut self, out: &mut Effects<Role>) -> bool {
        let mut changed = false;
        for region in self.config.all_regions().iter() {
            changed |= self.views[usize::from(region)].waits && self.conclude(region, None, out);
        }
        changed
    }
}
