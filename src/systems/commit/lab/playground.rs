//! The playground's controls.

use netsplit_toolkit::playground::{Control, Options, Setup, TRAFFIC, Target};

pub(super) static SETUP: Setup = Setup {
    tabs: &[],
    omitted: |_| &[],
    controls: &[
        Control::size(&[2, 3, 4, 5], Target::Servers { others: 1 }),
        TRAFFIC,
        Control::setting("ask_peers", Options::OffOn),
        Control::setting("vote_timeout_us", Options::Durations(&[500_000, 1_000_000, 1_500_000, 2_000_000])),
    ],
    adjust: |_| {},
};
