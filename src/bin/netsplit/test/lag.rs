//! How far the runner and the nodes fell behind, and what that means for a result.

use netsplit_own::driver::Overload;

/// The least lag that a result mentions.
const NOTABLE_US: u64 = 100_000;
/// The lag from which a missing value or reply proves nothing.
const OVERLOAD_US: u64 = 1_000_000;
/// The lag that can time out a request, at any point of a test.
const TIMEOUT_US: u64 = 4_000_000;

#[derive(Clone, Copy, Default)]
pub(super) struct Lag {
    /// The longest time for which an event or a line had to wait for the command.
    pub(super) runner_us: u64,
    /// The same from the last quarter of the requests onward. The nodes can work off an earlier backlog.
    pub(super) late_us: u64,
    /// The longest time for which a node left a message unread, as seen in the second half of the recovery time or later.
    pub(super) input_us: u64,
}

impl Lag {
    pub(super) fn is_notable(self) -> bool {
        self.runner_us >= NOTABLE_US
    }

    /// The sentence on a runner that fell behind, with its consequence.
    pub(super) fn notice(self, consequence: &str) -> Option<String> {
        self.is_notable()
            .then(|| format!("The runner fell behind the clock by up to {} ms, so {consequence}.", self.runner_us / 1_000))
    }

    /// The lag with which something that is missing may only be late.
    pub(super) fn overload(self, recovery_us: u64) -> Option<Overload> {
        let least_us = recovery_us.clamp(OVERLOAD_US / 2, OVERLOAD_US);
        if self.late_us >= least_us || self.runner_us >= TIMEOUT_US {
            Some(Overload::Runner(self.runner_us))
        } else if self.input_us >= least_us {
            Some(Overload::Node(self.input_us))
        } else {
            None
        }
    }
}
