//! The operations of clients: `put x 7`, and `veto x 2`, a transaction on x in which P2 votes no.

use super::core::config::{COORDINATOR, Config};
use super::core::message::Request;
use netsplit_base::NodeId;
use netsplit_base::random::Sequence;
use netsplit_contract::keys;
use netsplit_sim::plan::{Generator, Operation, Plan, Workload};

pub(super) const VERBS: &[&str] = &["put", "veto"];

pub(super) fn parse(config: &Config, operation: &Operation) -> Result<Request, String> {
    let key = keys::number(&operation.key, "key")?;
    if operation.target.is_some_and(|target| target != COORDINATOR) {
        return Err("only the coordinator accepts transactions".to_owned());
    }
    match (operation.verb.as_str(), &operation.args[..]) {
        ("put", &[value]) => Ok(Request { key, value, veto: None }),
        ("put", _) => Err("put takes a key and a number, for example `put x 7`".to_owned()),
        ("veto", &[n]) if (1..=config.participants.into()).contains(&n) => Ok(veto(key, n)),
        ("veto", _) => Err(format!("veto takes a key and the participant that votes no, from 1 to {}", config.participants)),
        (verb, _) => Err(format!("\"{verb}\" is not a transaction; known: {}", VERBS.join(", "))),
    }
}

/// The values that the first client writes. Each further client adds one, so all are unique.
#[derive(Clone, Copy, Debug)]
pub(super) struct Values {
    first: u64,
    step: u64,
}

impl Values {
    /// Outside a playground they are above the small ones that readers type.
    pub(super) fn of(plan: &Plan) -> Values {
        if plan.is_playground() {
            Values { first: 1, step: plan.cluster.clients.into() }
        } else {
            Values { first: 1_001, step: 1_000 }
        }
    }
}

pub(super) fn generate(
    config: &Config,
    values: Values,
    generator: &Generator,
    client: NodeId,
    n: u32,
    draws: &mut Sequence,
) -> Request {
    let key = draws.range(0, generator.keys.saturating_sub(1).into()) as u32;
    let earlier_clients = u64::from(client.0 - config.participants - 1);
    match generator.verb(draws) {
        Some("veto") => veto(key, draws.range(1, config.participants.into())),
        _ => Request { key, value: values.first + u64::from(n) * values.step + earlier_clients, veto: None },
    }
}

/// Whether a request of the workload may name this participant.
pub(super) fn may_veto(config: &Config, workload: &Workload, participant: NodeId) -> bool {
    let mut requests = workload.operations.iter().filter_map(|planned| parse(config, &planned.operation).ok());
    let mut verbs = workload.generator.iter().flat_map(|generator| &generator.mix);
    requests.any(|request| request.veto == Some(participant)) || verbs.any(|(verb, _)| verb == "veto")
}

fn veto(key: u32, participant: u64) -> Request {
    Request { key, value: 0, veto: Some(NodeId(participant as u16)) }
}

pub(super) fn text(request: &Request) -> String {
    match request.veto {
        None => format!("put {} {}", keys::name(request.key), request.value),
        Some(participant) => format!("veto {} {}", keys::name(request.key), participant.0),
    }
}
