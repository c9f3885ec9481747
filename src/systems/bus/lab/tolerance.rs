//! What the properties of the event bus survive.

use super::requests::VERBS;
use super::setup::SETTINGS;
use crate::lab::checks::property;
use netsplit_base::names::listed;
use netsplit_base::time::SECOND;
use netsplit_contract::promises::{Premise, Promises, Recovery};
use netsplit_contract::settings::setting_name;
use netsplit_contract::tolerance::{Tolerance, first_nodes};

const DEAD_LETTERS: Premise = Premise::Default(setting_name("dead_letters", SETTINGS));
const INBOX: Premise = Premise::Default(setting_name("inbox", SETTINGS));
const VERSIONS: Premise = Premise::Default(setting_name("versions", SETTINGS));

pub(super) const PROMISES: Promises = Promises {
    survives_damaged_disks: false,
    premises: &[
        (property::Delivered, DEAD_LETTERS),
        (property::OneEffect, INBOX),
        (property::Replay, INBOX),
        (property::AllOrNothing, INBOX),
        (property::AllOrNothing, DEAD_LETTERS),
        (property::Balance, DEAD_LETTERS),
        (property::StepOnce, INBOX),
        (property::Balance, INBOX),
        (property::Status, VERSIONS),
    ],
    recovery: Some(Recovery { verb: listed("order", VERBS), args: &[80], after_us: 3 * SECOND }),
};

/// The limits of every property: each part keeps its orders, messages or inbox on its own disk only.
pub(super) fn limit(parts: u16, property: &str, tolerance: &mut Tolerance) {
    if super::info().properties.contains(&property) {
        (tolerance.disks, tolerance.damage_is_loss) = (first_nodes(parts), true);
    }
}
