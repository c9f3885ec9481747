//! The playground's controls.

use crate::systems::playground::{Control, Options, Setup, TRAFFIC, Target};

pub(super) static SETUP: Setup = Setup {
    tabs: &["cluster", "log", "space-time"],
    // With steady traffic, the Lanes view shows a change of members, too.
    omitted: |plan| if plan.is_playground() { &["members"] } else { &[] },
    is_tall: true,
    controls: &[
        Control::size(&[3, 4, 5, 6, 7, 8, 9], Target::Servers { others: 0 }),
        TRAFFIC,
        Control::setting("pre_vote", Options::OffOn),
        Control::setting("check_quorum", Options::OffOn),
    ],
    adjust: |_| {},
};
