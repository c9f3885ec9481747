//! All kinds of node behind one type.

use super::config::Config;
use super::controller::Controller;
use super::message::{Message, Record, Request, Timer};
use super::region::Region;
use super::routing;
use super::user::User;
use netsplit_base::{LocalTime, NodeId, Note, encode_fields};
use netsplit_node::{Core, Effects, Input, RecordSummary};
use netsplit_replicated::kv::KvResult;
use netsplit_router::core::notes::CANNOT_WRITE;
use netsplit_router::core::role::Role;
use std::sync::Arc;

/// A node of the system.
#[derive(Clone, Debug)]
pub enum Node {
    Region(Box<Region>),
    User(Box<User>),
    Controller(Box<Controller>),
    /// The router's DNS service or one of its health checkers.
    Routing(Role, Arc<Config>),
}

encode_fields! { enum Node { Region(region), User(user), Controller(controller), Routing(role, _config => ()) } }

impl Node {
    pub fn new(id: NodeId, config: &Arc<Config>) -> Node {
        match config.routing.region_at(id) {
            Some(at) => Node::Region(Box::new(Region::new(at, config))),
            None if config.routing.users_at(id).is_some() => Node::User(Box::new(User::new(config.clone()))),
            None if id == Config::CONTROLLER => Node::Controller(Box::new(Controller::new(config.clone()))),
            None => Node::Routing(Role::new(id, &config.routing), config.clone()),
        }
    }

    pub(crate) fn region(&self) -> Option<&Region> {
        if let Node::Region(region) = self { Some(region) } else { None }
    }
}

impl Core for Node {
    type Message = Message;
    type Record = Record;
    type Timer = Timer;
    type Request = Request;
    type Response = KvResult;

    const COMPARES_LOCAL_TIME: bool = true;

    fn handle(&mut self, now: LocalTime, input: Input<Node>, out: &mut Effects<Node>) {
        if matches!(input, Input::WriteFailed(_)) {
            return out.exit(Note::new(&CANNOT_WRITE, []));
        }
        match self {
            Node::Region(region) => region.handle(now, input, out),
            Node::User(user) => user.handle(now.monotonic_us, input, out),
            Node::Controller(controller) => controller.handle(now.monotonic_us, input, out),
            Node::Routing(role, config) => routing::handle(role, config, now, input, out),
        }
    }

    fn told(record: &Record) -> RecordSummary {
        record.summary()
    }
}
