//! The keys of `Lab.open`'s source that change its plan, and the refusal of keys that mean nothing.

use super::answers::Fallible;
use super::arguments::{Arguments, is_absent};
use super::tools::tools;
use netsplit_json::Value;
use netsplit_json::to_json;
use netsplit_scenario::diagnostic::did_you_mean;
use netsplit_scenario::overrides::Overrides;
use netsplit_shared_views::problem::Problem;
use netsplit_sim::plan::Plan;
use wasm_bindgen::JsValue;

/// The keys of a source without a link.
pub(super) const KEYS: [&str; 11] =
    ["scenario", "plan", "system", "link", "seed", "steps", "free_play", "settings", "mutants", "servers", "clients"];
/// A link has its whole run.
pub(super) const KEYS_OF_LINK: [&str; 2] = ["link", "steps"];

/// A misspelled key would otherwise open another run than the one that was meant.
pub(super) fn refuse_other_keys(read: Arguments, source: &JsValue, known: &[&str]) -> Fallible<()> {
    let Some(key) = read.unknown_keys(source, known).into_iter().next() else { return Ok(()) };
    let hint = if KEYS.contains(&key.as_str()) { "a link cannot be changed".to_owned() } else { did_you_mean(&key, KEYS) };
    Err(Problem {
        code: "bad-value",
        place: format!("source.{key}"),
        message: format!("`Lab.open` takes no key `{key}` here"),
        hint,
    })
}

/// The plan with the source's `settings`, `mutants`, `servers` and `clients`.
pub(super) fn overridden(read: Arguments, source: &JsValue, plan: Plan) -> Fallible<Plan> {
    let overrides = read_overrides(read, source, "source", "mutants")?;
    if overrides == Overrides::default() {
        return Ok(plan);
    }
    let Some(tools) = tools() else {
        return Err(read.problem("bad-data", "source", &[("why", "this module cannot change a plan")]));
    };
    (tools.apply_overrides)(&overrides, plan).map_err(|wrong| Problem {
        code: "bad-value",
        place: format!("source.{}", wrong.place.path),
        message: wrong.message,
        hint: wrong.hint,
    })
}

/// Reads the changes to a plan from the argument `place`, which lists its broken rules under `mutants_key`.
pub(super) fn read_overrides(read: Arguments, object: &JsValue, place: &str, mutants_key: &str) -> Fallible<Overrides> {
    Ok(Overrides {
        servers: read.optional(object, "servers", place)?,
        clients: read.optional(object, "clients", place)?,
        settings: read_settings(read, &read.property(object, "settings", place)?, &format!("{place}.settings"))?,
        mutants: read.optional(object, mutants_key, place)?.unwrap_or_default(),
        fixed: Vec::new(),
    })
}

fn read_settings(read: Arguments, object: &JsValue, place: &str) -> Fallible<Vec<(String, String)>> {
    if is_absent(object) {
        return Ok(Vec::new());
    }
    let Value::Object(values) = read.untyped(object, place)? else {
        return Err(read.problem("bad-data", place, &[("why", "not an object")]));
    };
    let mut settings = Vec::new();
    for (name, value) in values {
        match value {
            Value::String(text) => settings.push((name, text)),
            other => settings.push((name, to_json(&other))),
        }
    }
    Ok(settings)
}
