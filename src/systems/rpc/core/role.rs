//! Client and server behind one type: what the world runs.

use super::client::Client;
use super::config::Config;
use super::message::{Balance, Message, Record, Request, Timer};
use super::relay::Relay;
use super::server::Server;
use netsplit_base::{LocalTime, NodeId, encode_fields};
use netsplit_node::{Core, Effects, Input, RecordSummary};
use std::sync::Arc;

/// A node of the system.
#[derive(Clone, Debug)]
pub enum Role {
    /// Executes requests.
    Server(Box<Server>),
    /// Forwards calls to the next tier.
    Relay(Box<Relay>),
    /// Makes calls.
    Client(Box<Client>),
}

encode_fields!(enum Role { 0 => Server(server), 1 => Client(client), 2 => Relay(relay) });

impl Role {
    /// A server before its first start.
    pub fn server(config: &Arc<Config>) -> Role {
        Role::Server(Box::new(Server::new(config.clone())))
    }

    /// The middle tier with this number, before its first start.
    pub fn relay(id: NodeId, config: &Config) -> Role {
        Role::Relay(Box::new(Relay::new(id, config)))
    }

    /// The client with this number, before its first start.
    pub fn client(id: NodeId, config: &Arc<Config>) -> Role {
        Role::Client(Box::new(Client::new(id, config.clone())))
    }
}

impl Core for Role {
    type Message = Message;
    type Record = Record;
    type Timer = Timer;
    type Request = Request;
    type Response = Balance;

    const COMPARES_LOCAL_TIME: bool = true;

    fn handle(&mut self, now: LocalTime, input: Input<Role>, out: &mut Effects<Role>) {
        match self {
            Role::Server(server) => server.handle(now, input, out),
            Role::Relay(relay) => relay.handle(now, input, out),
            Role::Client(client) => client.handle(now, input, out),
        }
    }

    fn told(record: &Record) -> RecordSummary {
        record.summary()
    }
}
