//! Completes the error of two settings that do not fit together. One of them often has its default, which the user cannot see.

use netsplit_contract::inspect::SystemInfo;
use netsplit_contract::validate::OpenError;
use netsplit_sim::plan::Plan;
use netsplit_words::{Lang, exact_time};

/// Adds the value of each setting that an error about settings names to its hint.
pub(crate) fn with_values(mut error: OpenError, plan: &Plan, info: &SystemInfo) -> OpenError {
    if !error.place.starts_with("settings") {
        return error;
    }
    let text = format!("{} {}", error.message, error.hint);
    let mut separator = ';';
    // A name without an underscore, such as `attempts`, is also an ordinary word.
    for setting in info.settings.iter().filter(|setting| setting.name.contains('_')) {
        if text.split([' ', ',', ';']).any(|word| word == setting.name) {
            let value = plan.setting(setting.name).unwrap_or(setting.default);
            let value = if setting.name.contains("_us") { exact_time(Lang::En, value as u64) } else { value.to_string() };
            error.hint += &format!("{separator} {} is {value}", setting.name);
            separator = ',';
        }
    }
    error
}
