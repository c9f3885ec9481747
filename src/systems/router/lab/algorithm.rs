//! The pseudocode that the page shows beside the picture.

use super::setup::SETTINGS;
use crate::core::rules::MUTANTS;
use netsplit_toolkit::algorithm;

algorithm! {
    system: "router", settings: SETTINGS, mutants: MUTANTS;
}
