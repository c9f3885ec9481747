//! The names and explanations of properties and broken rules.

use super::render::{Arg, fill};
use super::{Lang, text, word};

/// The published name of a property: `Election Safety`.
pub fn property_name(lang: Lang, property: &str) -> &str {
    text(lang, &format!("{property}.name")).unwrap_or(property)
}

/// The sentence that explains a property.
pub fn property_about(lang: Lang, property: &str) -> &'static str {
    text(lang, &format!("{property}.about")).unwrap_or("")
}

/// The short name of a broken rule.
pub fn mutant_name<'a>(lang: Lang, system: &str, mutant: &'a str) -> &'a str {
    text(lang, &format!("{system}.mutant.{mutant}.name")).unwrap_or(mutant)
}

/// The sentence that explains a broken rule.
pub fn mutant_about(lang: Lang, system: &str, mutant: &str) -> &'static str {
    text(lang, &format!("{system}.mutant.{mutant}")).unwrap_or("")
}

/// The chip of a broken rule: `Broken rule: Half is a majority`.
pub fn broken_rule(lang: Lang, system: &str, mutant: &str) -> String {
    fill(word(lang, "chip.rule-broken"), &[("mutant", mutant_name(lang, system, mutant).into())])
}

/// The chip that stands for several broken rules: `4 rules broken`.
pub fn broken_rules(lang: Lang, n: usize) -> String {
    fill(word(lang, "chip.rules-broken"), &[("n", Arg::Number(n as u64))])
}

/// The chip of violated properties: `Violated: Election Safety`, `2 checks failed`.
pub fn violated_properties(lang: Lang, properties: &[&str]) -> String {
    match properties {
        [one] => fill(word(lang, "chip.violated"), &[("property", property_name(lang, one).into())]),
        many => fill(word(lang, "chip.violated-many"), &[("n", Arg::Number(many.len() as u64))]),
    }
}
