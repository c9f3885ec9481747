//! Why a run is as it is.

use serde::{Deserialize, Serialize};

/// The famous failure or shown solution that a run came from. Runs that are made from it, such as with another setting, keep it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Origin {
    /// The id of a playground's famous failure. Links and saved runs store it as `film`.
    #[serde(rename = "film", default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub famous_failure: Option<String>,
    /// The reader's own plan from before the famous failure, as the JSON text of a saved run. It is missing if that was the
    /// built-in one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub before: Option<String>,
    /// Whether it is a challenge's shown solution, which earns no progress.
    #[serde(default)]
    pub is_solution: bool,
}
