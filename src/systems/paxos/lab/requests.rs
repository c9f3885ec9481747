//! Reads and generates requests: `propose Paris` in the single mode, and Raft's operations in the multi mode.

use super::core::config::Config;
use super::core::message::{Request, Response};
use netsplit_base::NodeId;
use netsplit_base::random::Sequence;
use netsplit_contract::keys;
use netsplit_raft::core as raft;
use netsplit_sim::plan::{Cluster, Generator, Operation};
use netsplit_toolkit::replicated::requests;
use netsplit_toolkit::replicated::text::{answer_text, op_text};

const PROPOSE: &str = "propose";

/// The words of generated requests. They are spelled alike in English and German.
pub(super) const CITIES: [&str; 6] = ["Paris", "Oslo", "Lima", "Madrid", "Dublin", "Berlin"];

/// The verbs of both modes.
pub(super) fn all_verbs() -> Vec<&'static str> {
    [&[PROPOSE], requests::VERBS].concat()
}

pub(super) fn verbs(config: &Config) -> &'static [&'static str] {
    if config.is_single() { &[PROPOSE] } else { requests::VERBS }
}

fn cluster(config: &Config) -> Cluster {
    Cluster { servers: config.servers(), clients: config.clients }
}

/// Each proposer wants its own city.
pub(super) fn generate(config: &Config, generator: &Generator, client: NodeId, n: u32, draws: &mut Sequence) -> Request {
    if !config.is_single() {
        return Request::Operation(raft::Request::new(requests::generate(cluster(config), generator, client, n, draws)));
    }
    let city = CITIES[usize::from(client.0 - config.servers()) % CITIES.len()];
    Request::Propose(keys::word(city).unwrap_or_default())
}

pub(super) fn parse(config: &Config, operation: &Operation) -> Result<Request, String> {
    match (config.is_single(), operation.verb == PROPOSE) {
        (false, false) => {
            let op = requests::parse(cluster(config), operation)?;
            Ok(Request::Operation(raft::Request::with_target(op, operation.target)))
        }
        (false, true) => Err("propose needs the setting mode = single".to_owned()),
        (true, false) => Err(format!("{} needs the setting mode = multi", operation.verb)),
        (true, true) if !operation.args.is_empty() => Err("propose takes one word and no number".to_owned()),
        (true, true) if operation.target.is_some() => Err("a proposer sends to all acceptors, so it takes no target".to_owned()),
        (true, true) => keys::word(&operation.key).map(Request::Propose),
    }
}

pub(super) fn request_text(request: &Request) -> String {
    match request {
        Request::Propose(word) => format!("{PROPOSE} {}", keys::name(*word)),
        Request::Operation(request) => op_text(&request.op),
    }
}

pub(super) fn response_text(response: &Response) -> String {
    match response {
        Response::Chosen(word) => keys::name(*word),
        Response::Applied(result) => answer_text(result),
    }
}
