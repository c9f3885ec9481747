//! The playground's controls.

use netsplit_toolkit::playground::{Control, Options, Setup, TRAFFIC, Target, is_broken, set_broken};

pub(super) static SETUP: Setup = Setup {
    tabs: &[],
    omitted: |_| &[],
    controls: &[
        Control::size(&[1, 2, 3], Target::Clients),
        TRAFFIC,
        Control::setting("attempts", Options::Counts(&[1, 2, 3, 4, 5])),
        Control::setting("timeout_us", Options::Durations(&[400_000, 600_000, 1_000_000, 2_000_000, 3_000_000])),
        Control::switch(
            "deduplication",
            |plan| (!is_broken(plan, "no_key")).into(),
            |plan, on| set_broken(plan, "no_key", on == 0),
        ),
    ],
    adjust: |_| {},
};
