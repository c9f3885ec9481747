//! Words for the requests that break and repair a region. A client sends them, but they are an operator's actions, not a user's.

use super::place_name;
use crate::core::places::named;
use netsplit_sim::plan::Operation;
use netsplit_words::{self as words, Lang};

pub(crate) fn words(operation: &Operation, lang: Lang, suffix: &str) -> Option<String> {
    let (kind, n) = match (operation.verb.as_str(), &operation.args[..]) {
        ("drain", []) => ("drain", 0),
        ("undrain", []) => ("drain.off", 0),
        ("fail", [0]) => ("fail.off", 0),
        ("fail", [percent]) => ("fail", *percent),
        ("slow", [0]) => ("slow.off", 0),
        ("slow", [delay_ms]) => ("slow", *delay_ms),
        _ => return None,
    };
    let (percent, by) = (n.to_string(), words::duration(lang, n.saturating_mul(1_000)));
    let region = named(&operation.key).map_or(operation.key.as_str(), |place| place_name(lang, place));
    let args = [("region", region), ("percent", &percent), ("by", &by)];
    Some(words::format_sentence(lang, &format!("router.order.{kind}{suffix}"), &args))
}
