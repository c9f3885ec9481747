//! The playground's controls.

use crate::systems::playground::{Control, Options, Setup, TRAFFIC, Target};

pub(super) static SETUP: Setup = Setup {
    tabs: &[],
    omitted: |_| &[],
    is_tall: false,
    controls: &[
        Control::size(&[1, 2, 3], Target::Clients),
        TRAFFIC,
        Control::setting("attempts", Options::Counts(&[1, 2, 3, 4, 5])),
        Control::setting("timeout_us", Options::Durations(&[400_000, 600_000, 1_000_000, 2_000_000, 3_000_000])),
    ],
    adjust: |_| {},
};
