//! The playground's controls.

use netsplit_toolkit::playground::{Control, Options, Setup, TRAFFIC, Target};

pub(super) static SETUP: Setup = Setup {
    tabs: &[],
    omitted: |_| &[],
    controls: &[
        Control::size(&[1, 2, 3], Target::Clients),
        TRAFFIC,
        Control::setting("queue_type", Options::Named(&[0, 1])),
        Control::setting("inbox", Options::OffOn),
    ],
    adjust: |_| {},
};
