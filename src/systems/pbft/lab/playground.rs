//! The playground's controls.

use netsplit_toolkit::playground::{Control, Options, Setup, TRAFFIC, Target};

pub(super) static SETUP: Setup = Setup {
    tabs: &["cluster", "replicas", "phases", "numbers", "space-time", "history"],
    omitted: |_| &[],
    controls: &[
        Control::size(&[4, 5, 6, 7], Target::Servers { others: 0 }),
        TRAFFIC,
        Control::setting("view_timeout_us", Options::Durations(&[200_000, 300_000, 400_000, 600_000, 800_000])),
        Control::setting("checkpoint_period", Options::Counts(&[2, 4, 8, 16])),
    ],
    adjust: |_| {},
};
