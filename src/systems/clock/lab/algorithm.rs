//! The pseudocode that the page shows beside the picture.

use super::SETTINGS;
use crate::core::rules::MUTANTS;
use netsplit_toolkit::algorithm;

algorithm! {
    system: "clock", settings: SETTINGS, mutants: MUTANTS;
}
