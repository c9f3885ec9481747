//! An event pattern on the first line, and an event on the others.
#![no_main]

use libfuzzer_sys::fuzz_target;
use netsplit_event_patterns::{Json, Pattern};
use netsplit_registry as _;
use netsplit_shared_views::pattern_match::PatternMatch;
use netsplit_words::Lang;

fuzz_target!(|text: &str| {
    let (pattern, event) = text.split_once('\n').unwrap_or((text, "{}"));
    let sentence = PatternMatch::of_texts(Lang::De, pattern, event).map_or_else(|error| error.message, |result| result.text);
    assert!(!sentence.is_empty());
    if let (Ok(pattern), Ok(event)) = (Pattern::parse(pattern), Json::parse(event)) {
        assert_eq!(pattern.matches(&event), pattern.decide(&event).matches);
    }
});
