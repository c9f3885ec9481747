//! The playground's controls and things to try.

use crate::systems::playground::{Control, Options, STEADY, Setup, TRAFFIC, Target};

pub(super) static SETUP: Setup = Setup {
    tabs: &[],
    omitted: |_| &[],
    is_tall: false,
    controls: &[
        Control::size(&[1, 2, 3], Target::Clients),
        TRAFFIC,
        Control::setting("queue_type", Options::Named(&[0, 1])),
        Control::setting("inbox", Options::OffOn),
    ],
    suggestions: &[("billing", &[]), ("loss", &[STEADY]), ("poison", &[])],
    adjust: |_| {},
};
