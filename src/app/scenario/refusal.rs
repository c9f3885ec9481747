//! Finds the value of a scenario file that makes its plan fail to open. An [`OpenError`] names a field of the compiled plan, which
//! the file may spell in another way or leave out.

use super::diagnostic::Diagnostic;
use super::schema as text;
use netsplit_contract::validate::OpenError;
use netsplit_scenario_syntax::schema::Table;
use netsplit_sim::plan::{Plan, Setting};
use netsplit_toolkit as toolkit;

/// The most values that are tried as the cause. Each trial opens the plan.
const TRIALS_MAX: usize = 100;

/// The error at the value that causes it. `plan` is compiled from `written`, which stands at the path `root`.
pub(super) fn diagnostic(root: &str, error: OpenError, plan: &Plan, written: &text::Plan) -> Diagnostic {
    let path = path(&error, plan, written).unwrap_or(error.place);
    Diagnostic::at(format!("{root}.{path}"), error.message, error.hint)
}

/// The path of the last name in `nodes` that a message quotes.
pub(super) fn quoted_name(message: &str, written: &text::Plan) -> Option<String> {
    let is_quoted = |own: &text::Node| own.name.as_ref().is_some_and(|name| message.contains(&format!("`{name}`")));
    written.nodes.iter().rposition(is_quoted).map(|i| format!("nodes[{i}].name"))
}

/// `None` if the error's own place is the best one.
fn path(error: &OpenError, plan: &Plan, written: &text::Plan) -> Option<String> {
    let parts: Vec<&str> = error.place.split(['.', '[', ']']).filter(|part| !part.is_empty()).collect();
    match parts[..] {
        ["workload", "operations", n] => operation(n.parse().ok()?, written),
        ["workload", ..] => Some(parts[1..].join(".")),
        ["interventions", n] => Some(format!("actions[{n}].do")),
        ["nodes"] => quoted_name(&error.message, written),
        ["nodes", n, "settings", name] => Some(node_setting(n.parse().ok()?, name, written)),
        ["network"] => Some(longest_delay(&written.network)),
        ["clocks", "rate_ppm"] => {
            let i = written.clocks.iter().position(|clock| !netsplit_sim::clock::Clock::RATE_PPM.contains(&clock.rate_ppm))?;
            Some(format!("clocks[{i}].rate_ppm"))
        }
        ["settings", name] if plan.setting(name).is_some() => Some(setting(name, &written.settings)),
        ["settings", ..] | ["second", "settings", ..] => conflicting_setting(error, plan, written),
        _ => None,
    }
}

/// The written operation that the `n`-th compiled one comes from. One for each client is compiled to several.
fn operation(n: usize, written: &text::Plan) -> Option<String> {
    let mut compiled = 0;
    let i = written.operations.iter().position(|own| {
        compiled += if own.client.eq_ignore_ascii_case(text::EACH_CLIENT) { usize::from(written.cluster.clients) } else { 1 };
        compiled > n
    })?;
    Some(format!("operations[{i}].ask"))
}

fn longest_delay(network: &text::Network) -> String {
    let longest = |delay: Option<text::Span>| delay.map(|delay| delay.max.us);
    match network.rules.iter().enumerate().max_by_key(|(_, rule)| longest(rule.delay)) {
        Some((i, rule)) if longest(rule.delay) > longest(network.delay) => format!("network.rules[{i}].delay"),
        _ => "network.delay".to_owned(),
    }
}

/// The path of a setting within a table that has these numeric settings.
fn setting(name: &str, numbers: &Table<i64>) -> String {
    format!("{}.{name}", if numbers.contains_key(name) { "settings" } else { "choices" })
}

fn node_setting(i: usize, name: &str, written: &text::Plan) -> String {
    written.nodes.get(i).map_or_else(|| "nodes".to_owned(), |own| format!("nodes[{i}].{}", setting(name, &own.settings)))
}

/// A written setting without which the plan opens, or else one without which it has another error.
fn conflicting_setting(error: &OpenError, plan: &Plan, written: &text::Plan) -> Option<String> {
    let without = |name: &str, list: &dyn Fn(&mut Plan) -> Option<&mut Vec<Setting>>| {
        let mut trial = plan.clone();
        list(&mut trial).into_iter().for_each(|settings| settings.retain(|own| own.name != name));
        toolkit::open(&trial).err()
    };
    let of_second =
        written.second.iter().flat_map(|own| own.settings.keys().chain(own.choices.keys()).map(move |name| (own, name)));
    let of_second = of_second.map(|(own, name)| {
        (format!("second.{}", setting(name, &own.settings)), without(name, &|plan| Some(&mut plan.second.as_mut()?.settings)))
    });
    let of_all = plan.settings.iter().map(|own| &own.name);
    let of_all = of_all.map(|name| (setting(name, &written.settings), without(name, &|plan| Some(&mut plan.settings))));
    let of_nodes = plan.nodes.iter().enumerate().rev().flat_map(|(i, node)| node.settings.iter().map(move |own| (i, &own.name)));
    let of_nodes =
        of_nodes.map(|(i, name)| (node_setting(i, name, written), without(name, &|plan| Some(&mut plan.nodes[i].settings))));
    let causes = of_second.chain(of_all).chain(of_nodes).take(TRIALS_MAX).filter(|(_, left)| left.as_ref() != Some(error));
    let is_named = |path: &str| path.rsplit('.').next() == error.place.rsplit('.').next();
    causes.min_by_key(|(path, left)| (!is_named(path), left.is_some())).map(|(path, _)| path)
}
