//! The playground's controls and things to try.

use crate::systems::playground::{Control, Options, STEADY, Setup, TRAFFIC, Target};

pub(super) static SETUP: Setup = Setup {
    tabs: &[],
    omitted: |_| &[],
    is_tall: false,
    controls: &[
        Control::size(&[2, 3, 4], Target::Clients),
        TRAFFIC,
        Control::setting("mode", Options::Named(&[0, 1, 2])),
        Control::setting("sessions", Options::OffOn),
    ],
    suggestions: &[("cut", &[]), ("down", &[]), ("heal", &[STEADY, ("mode", 0)])],
    adjust: |_| {},
};
