//! Reads an action in the form of scenario files, which a program gives to a live run.

use super::diagnostic::Diagnostic;
use super::lesson::roles;
use super::{compile, schema, toml};
use netsplit_base::NodeId;
use netsplit_contract::pair::systems_of;
use netsplit_contract::run::Run;
use netsplit_json::Value;
use netsplit_sim::naming::NodeNames;
use netsplit_sim::plan::Action;

/// The keys whose values name nodes. A program may give a node's number there.
#[rustfmt::skip]
const NODE_KEYS: [&str; 20] = [
    "crash", "restart", "restart-empty", "pause", "resume", "write-by-hand", "node", "nodes", "free", "client", "of", "second",
    "islands", "isolate", "bridge", "left", "right", "ring", "from", "to",
];

/// Reads an action as JSON data, or as a string with its TOML. Roles such as `leader` mean the run's present nodes.
pub fn read(written: &Value, run: &dyn Run) -> Result<Action, Diagnostic> {
    let text = match written {
        Value::String(text) if text.trim_start().starts_with(['{', '"', '\'']) => text.trim().to_owned(),
        Value::String(text) if text.contains('=') => format!("{{ {} }}", text.trim()),
        data => to_toml(data, "", &run.naming()),
    };
    resolve(&toml::parse_action(&text)?, run)
}

/// Resolves the names and roles in an action.
pub fn resolve(action: &schema::Action, run: &dyn Run) -> Result<Action, Diagnostic> {
    compile::action_of_either(action, run.naming(), systems_of(run), &roles(&run.nodes()))
}

/// The TOML of the value of `key`, on one line. Strings, numbers and switches are written as in JSON.
fn to_toml(value: &Value, key: &str, names: &NodeNames) -> String {
    match value {
        Value::Object(table) => {
            let mut entries = Vec::new();
            for (key, inner) in table {
                if !inner.is_null() {
                    entries.push(format!("{} = {}", Value::from(key.as_str()), to_toml(inner, key, names)));
                }
            }
            format!("{{ {} }}", entries.join(", "))
        }
        Value::Array(items) => {
            let items: Vec<String> = items.iter().map(|item| to_toml(item, key, names)).collect();
            format!("[{}]", items.join(", "))
        }
        Value::Number(number) if NODE_KEYS.contains(&key) => match number.as_u64() {
            Some(node) if node < names.nodes() as u64 => Value::from(names.name(NodeId(node as u16))).to_string(),
            _ => format!("\"node {number}\""),
        },
        _ => value.to_string(),
    }
}
