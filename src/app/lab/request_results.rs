//! The results of the clients' requests, as the command line and the slides tell them.

use netsplit_base::NodeId;
use netsplit_contract::fields::FieldMeaning;
use netsplit_contract::inspect::{FieldValue, OperationView};
use netsplit_contract::run::Run;
use netsplit_words::{self as words, Lang};

/// The result of an operation, unless it is a command.
pub fn result(lang: Lang, run: &dyn Run, operation: &OperationView) -> Option<String> {
    if operation.is_command() || traffic(run, operation.client).is_some() {
        return None;
    }
    let client = words::node_name(lang, operation.client, run.naming());
    let [result, _] = words::stage::result(lang, run, operation, run.now_us());
    Some(words::format_sentence(lang, "narration.result", &[("client", &client), ("result", &result)]))
}

/// The requests and errors of a client that stands for many users. Its own operations only steer the run.
pub fn traffic(run: &dyn Run, client: NodeId) -> Option<[u64; 2]> {
    if !run.info().has_field_meaning(FieldMeaning::UserErrors) {
        return None;
    }
    let node = run.node(client)?;
    let count = |meaning| match node.value_meaning(meaning, run.info().field_specs)? {
        FieldValue::Int(n) => Some(*n as u64),
        _ => None,
    };
    Some([count(FieldMeaning::UserRequests)?, count(FieldMeaning::UserErrors)?])
}
