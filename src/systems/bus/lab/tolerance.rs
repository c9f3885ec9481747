//! What the properties of the event bus survive.

use crate::lab::checks::property;
use netsplit_base::time::SECOND;
use netsplit_contract::promises::{Premise, Promises, Recovery};
use netsplit_contract::tolerance::{Tolerance, first_nodes};

pub(super) const PROMISES: Promises = Promises {
    survives_damaged_disks: false,
    premises: &[
        (property::Delivered, Premise::Default("dead_letters")),
        (property::OneEffect, Premise::Default("inbox")),
        (property::Replay, Premise::Default("inbox")),
        (property::AllOrNothing, Premise::Default("inbox")),
        (property::AllOrNothing, Premise::Default("dead_letters")),
        (property::Balance, Premise::Default("dead_letters")),
        (property::StepOnce, Premise::Default("inbox")),
        (property::Balance, Premise::Default("inbox")),
        (property::Status, Premise::Default("versions")),
    ],
    recovery: Some(Recovery { verb: "order", args: &[80], after_us: 3 * SECOND }),
};

/// The limits of every property: each part keeps its orders, messages or inbox on its own disk only.
pub(super) fn limit(parts: u16, property: &str, tolerance: &mut Tolerance) {
    if super::info().properties.contains(&property) {
        (tolerance.disks, tolerance.damage_is_loss) = (first_nodes(parts), true);
    }
}
