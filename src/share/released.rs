//! The deprecated methods of earlier releases.

#![allow(deprecated)]

use crate::SavedRun;
use netsplit_base::json::DecodeError;
use netsplit_base::plain::Plain;

impl SavedRun {
    /// Now `from_json`.
    #[deprecated = "use `from_json`"]
    pub fn read(from: &Plain) -> Result<SavedRun, DecodeError> {
        SavedRun::from_value(&from.value())
    }
}
