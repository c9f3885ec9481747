//! What a run tells beyond one sentence for each step: every dead letter of a batch, and the reason why a rule misses.

use super::core::config::{BATCH_MAX, BUS};
use super::core::notes;
use super::{EventBus, setup};
use netsplit_base::Level;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_event_patterns::sentences::{pattern_notices, pattern_reason};
use netsplit_sim::plan::Plan;
use netsplit_sim::trace::Event;
use netsplit_words::{self as words, Lang};

const RULE_MISSES: &str = "bus.rule-misses";

/// Whether a note with this key gets a line even if another note gives its step the main sentence.
pub(super) fn is_always_told(key: &str) -> bool {
    key == RULE_MISSES || key == notes::MATCHES_NONE.key || notes::ALL.iter().any(|kind| kind.is_major && kind.key == key)
}

/// The key, level and sentence for each rule of a declared design that misses an event in this step. `run` has executed the step.
/// Only the first events of a long replay are explained.
pub(super) fn explanations(run: &dyn Run, step: &Event, lang: Lang) -> Vec<(&'static str, Level, String)> {
    let Some(run) = CheckedWorld::<EventBus>::of(run).filter(|_| step.node() == Some(BUS)) else { return Vec::new() };
    let Some(routing) = run.checks().routing.of(step.id) else { return Vec::new() };
    let (design, mut sentences) = (&run.world().deployment().design, Vec::new());
    for routed in routing.events.iter().take(BATCH_MAX) {
        let (json, order) = (design.json(&routed.envelope), routed.envelope.event.order.to_string());
        let level = if routed.matched == 0 { Level::Story } else { Level::Protocol };
        for rule in (0..design.rules.len()).filter(|rule| (routed.eligible & !routed.matched) >> rule & 1 == 1) {
            let reason = pattern_reason(lang, &routing.patterns[rule].pattern.decide(&json));
            let args = [("rule", design.rules[rule].name.as_str()), ("order", &order), ("reason", &reason)];
            sentences.push((RULE_MISSES, level, words::format(lang, RULE_MISSES, &args)));
        }
    }
    sentences
}

/// The notices about the patterns of a declared design, each with its path in a scenario file.
pub(super) fn design_notices(plan: &Plan, lang: Lang) -> Vec<(String, String)> {
    let design = if plan.design.is_some() { setup::design(plan).ok() } else { None };
    let mut notices = Vec::new();
    for (n, rule) in design.iter().flat_map(|design| &design.rules).enumerate() {
        for notice in pattern_notices(lang, &rule.pattern.pattern) {
            let text = words::format(lang, "bus.rule-notice", &[("rule", &rule.name), ("notice", &notice)]);
            notices.push((format!("plan.design.rules[{n}].pattern"), text));
        }
    }
    notices
}
