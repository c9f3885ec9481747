//! What the properties of the event bus survive.

use netsplit_base::time::SECOND;
use netsplit_contract::promises::{Premise, Promises, Recovery};
use netsplit_contract::tolerance::{Tolerance, first_nodes};

pub(super) const PROMISES: Promises = Promises {
    survives_damaged_disks: false,
    premises: &[
        ("nothing-dropped", Premise::Default("dead_letters")),
        ("one-effect", Premise::Default("inbox")),
        ("replay-is-harmless", Premise::Default("inbox")),
        ("all-or-nothing", Premise::Default("inbox")),
        ("all-or-nothing", Premise::Default("dead_letters")),
        ("books-balance", Premise::Default("dead_letters")),
        ("step-once", Premise::Default("inbox")),
        ("books-balance", Premise::Default("inbox")),
        ("newest-status", Premise::Default("versions")),
    ],
    recovery: Some(Recovery { verb: "order", args: &[80], after_us: 3 * SECOND }),
};

/// The limits of every property: each part keeps its orders, messages or inbox on its own disk only.
pub(super) fn limit(parts: u16, property: &str, tolerance: &mut Tolerance) {
    if super::info().properties.contains(&property) {
        (tolerance.disks, tolerance.damage_is_loss) = (first_nodes(parts), true);
    }
}
