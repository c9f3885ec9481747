//! The playground's controls.

use netsplit_toolkit::playground::{Control, Options, Setup, TRAFFIC, Target};

pub(super) static SETUP: Setup = Setup {
    tabs: &["world", "lanes", "copies", "history", "space-time", "cluster"],
    omitted: |_| &[],
    controls: &[
        Control::size(&[2, 3, 4], Target::Clients),
        TRAFFIC,
        Control::setting("mode", Options::Named(&[0, 1, 2])),
        Control::setting("sessions", Options::OffOn),
    ],
    adjust: |_| {},
};
