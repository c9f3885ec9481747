//! `--set NAME=VALUE`, which takes the values of `settings` and `choices` in a scenario file.

use super::Failure;
use netsplit_scenario::Diagnostic;
use netsplit_scenario::diagnostic::Location;
use netsplit_scenario::schema::{Scenario, Second};
use netsplit_scenario::toml::parse_setting;
use netsplit_toolkit as toolkit;

/// The name and the value, without the quotes that a file would need.
pub(super) fn setting(text: &str) -> Result<(String, String), String> {
    let (name, value) = text.split_once('=').ok_or_else(|| format!("`{text}` is not a setting: write NAME=VALUE"))?;
    Ok((name.trim().to_owned(), value.trim().trim_matches(['"', '\'']).to_owned()))
}

/// The values that a setting without named choices takes.
pub(super) fn number_hint(name: &str) -> &'static str {
    if name.split('_').any(|word| word == "us") {
        "give a time, such as 10s or 150ms"
    } else {
        "give a whole number, true or false"
    }
}

pub(super) fn apply(overrides: &[(String, String)], text: &mut Scenario) -> Result<(), Diagnostic> {
    let (systems, settings): (Vec<_>, Vec<_>) = overrides.iter().partition(|(name, _)| name == "second.system");
    if let Some((_, system)) = systems.last() {
        // The settings and broken rules of the scenario's second run belong to its system.
        let is_same = |second: &Second| second.system.as_ref().unwrap_or(&text.system).eq_ignore_ascii_case(system);
        let second = text.plan.second.take().filter(is_same).unwrap_or_default();
        text.plan.second = Some(Second { system: Some(system.clone()), ..second });
    }
    for (name, value) in settings {
        let (name, system, numbers, choices) = match name.strip_prefix("second.") {
            Some(name) => {
                let second = text.plan.second.get_or_insert_default();
                (name, second.system.as_ref().unwrap_or(&text.system), &mut second.settings, &mut second.choices)
            }
            None => (name.as_str(), &text.system, &mut text.plan.settings, &mut text.plan.choices),
        };
        if let Some(number) = parse_setting(name, value) {
            numbers.insert(name.to_owned(), number);
        } else if takes_only_numbers(system, name) {
            return Err(Diagnostic::at("--set", format!("{name} cannot be `{value}`"), number_hint(name)));
        } else {
            numbers.remove(name);
            choices.insert(name.to_owned(), value.clone());
        }
    }
    Ok(())
}

/// Points the errors in overridden values at `--set`, because the file does not have those values.
pub(super) fn locate(overrides: &[(String, String)], mut failure: Failure) -> Failure {
    let Failure::Unusable(errors) = &mut failure else { return failure };
    for error in errors {
        let path = error.place.path.replace(".settings.", ".").replace(".choices.", ".");
        if overrides.iter().any(|(name, _)| path == format!("plan.{name}")) {
            error.place = Location { path: "--set".to_owned(), ..Location::default() };
        }
    }
    failure
}

fn takes_only_numbers(system: &str, name: &str) -> bool {
    let Some(info) = toolkit::info(system) else { return false };
    let is_known = info.settings.iter().any(|known| known.name == name);
    is_known && info.choices(name).is_empty() || matches!(name, "closed_loop" | "playground" | "behaviour")
}
