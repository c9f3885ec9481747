//! All parts behind one type: what the world runs.

use super::checker::Checker;
use super::config::Config;
use super::dns::Dns;
use super::message::{Message, Record, Request, Response, Timer};
use super::payments::Payments;
use super::region::Region;
use super::users::Users;
use netsplit_base::{LocalTime, NodeId, encode_fields};
use netsplit_node::{Core, Effects, Input, RecordSummary};
use std::sync::Arc;

/// A node of the system.
#[derive(Clone, Debug)]
pub enum Role {
    /// Answers queries.
    Dns(Box<Dns>),
    /// Charges accounts.
    Payments(Box<Payments>),
    /// Serves requests.
    Region(Box<Region>),
    /// Looks at regions.
    Checker(Box<Checker>),
    /// Send requests.
    Users(Box<Users>),
}

encode_fields! { enum Role { Dns(dns), Payments(payments), Region(region), Checker(checker), Users(users) } }

impl Role {
    /// A node before its first start.
    pub fn new(node: NodeId, config: &Arc<Config>) -> Role {
        if let Some(at) = config.region_at(node) {
            return Role::Region(Box::new(Region::new(at, config.clone())));
        }
        if let Some(at) = config.checker_at(node) {
            return Role::Checker(Box::new(Checker::new(at, config.clone())));
        }
        if let Some(at) = config.users_at(node) {
            return Role::Users(Box::new(Users::new(at, config.clone())));
        }
        if node == Config::PAYMENTS {
            return Role::Payments(Box::new(Payments::new(config)));
        }
        Role::Dns(Box::new(Dns::new(config.clone())))
    }
}

impl Core for Role {
    type Message = Message;
    type Record = Record;
    type Timer = Timer;
    type Request = Request;
    type Response = Response;

    const COMPARES_LOCAL_TIME: bool = true;

    fn handle(&mut self, now: LocalTime, input: Input<Role>, out: &mut Effects<Role>) {
        match self {
            Role::Dns(dns) => dns.handle(now, input, out),
            Role::Payments(payments) => payments.handle(input, out),
            Role::Region(region) => region.handle(now, input, out),
            Role::Checker(checker) => checker.handle(now, input, out),
            Role::Users(users) => users.handle(now, input, out),
        }
    }

    fn told(record: &Record) -> RecordSummary {
        record.summary()
    }
}
