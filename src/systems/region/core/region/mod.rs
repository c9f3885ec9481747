//! A region: it answers health checks, and executes a user's call or forwards it to the region that may.

mod consensus;
mod log;
mod replica;
mod table;

pub(crate) use table::{Change, Table};

use self::consensus::Consensus;
use self::replica::Replica;
use super::config::{Config, Mode};
use super::decisions;
use super::message::{Assignment, Call, Message, Record, Reply};
use super::node::Node;
use super::notes;
use netsplit_base::{LocalTime, NodeId, Note, WriteId, encode_fields};
use netsplit_node::{Effects, Input};
use netsplit_raft::core::Server;
use netsplit_router::core::message as routing;
use std::sync::Arc;

/// A region.
#[derive(Clone, Debug)]
pub(crate) struct Region {
    at: u8,
    config: Arc<Config>,
    table: Table,
    replication: Replication,
    /// Whether records are missing from its disk. It may have acknowledged them, so it takes part in nothing anymore.
    has_lost_disk: bool,
}

encode_fields!(Region { table, replication, has_lost_disk; skip at, config });

#[derive(Clone, Debug)]
enum Replication {
    Asynchronous(Box<Replica>),
    Consensus(Box<Consensus>),
}

encode_fields! { enum Replication { Asynchronous(replica), Consensus(consensus) } }

/// The way back to a user: directly, or through the region that forwarded the call.
#[derive(Clone, Copy, Debug)]
struct ReplyTo(Option<NodeId>);

encode_fields!(ReplyTo(forwarder));

impl ReplyTo {
    fn send(self, reply: Reply, after: Option<WriteId>, out: &mut Effects<Node>) {
        match self.0 {
            Some(forwarder) => out.send_after(forwarder, Message::ForwardReply(Arc::new(reply)), after),
            None => out.send_after(reply.id.client, Message::Reply(Arc::new(reply)), after),
        }
    }
}

/// Accessors.
impl Region {
    pub(super) fn new(at: u8, config: &Arc<Config>) -> Region {
        let replication = match config.settings.mode {
            Mode::Strong => Replication::Consensus(Box::new(Consensus::new(at, config))),
            _ => Replication::Asynchronous(Box::new(Replica::new(at, config.clone()))),
        };
        Region { at, config: config.clone(), table: Table::new(config.clone()), replication, has_lost_disk: false }
    }

    pub(crate) fn table(&self) -> &Table {
        &self.table
    }

    pub(crate) fn has_lost_disk(&self) -> bool {
        self.has_lost_disk
    }

    /// The region's Raft server, in the strong mode.
    pub(crate) fn raft(&self) -> Option<&Server> {
        if let Replication::Consensus(consensus) = &self.replication { Some(consensus.raft()) } else { None }
    }

    fn replica(&self) -> Option<&Replica> {
        if let Replication::Asynchronous(replica) = &self.replication { Some(replica) } else { None }
    }

    /// The latest decision of the controller that the region knows.
    pub(crate) fn assignment(&self) -> Assignment {
        self.replica().map_or(Assignment::FIRST, Replica::assignment)
    }

    /// Whether the region would execute a write now, to some key.
    pub(crate) fn accepts_writes(&self) -> bool {
        !self.has_lost_disk && (self.replica().is_some_and(Replica::accepts_writes) || self.raft().is_some_and(Server::is_leader))
    }

    /// The number of entries that the region keeps for a peer; `None` without such a log, or if the peer needs a rebuild.
    pub(crate) fn backlog(&self, peer: u8) -> Option<u64> {
        self.replica()?.backlog(peer)
    }
}

/// Input handling.
impl Region {
    pub(super) fn handle(&mut self, now: LocalTime, input: Input<Node>, out: &mut Effects<Node>) {
        self.table.begin_step();
        match input {
            Input::Started { disk } => self.start(now, Record::of_complete(disk), out),
            _ if self.has_lost_disk => {}
            Input::Message { from, message: Message::Routing(check) } => answer_check(from, check, out),
            Input::Message { message: Message::Call(_), .. } if self.config.witness() == Some(self.at) => {}
            Input::Message { message: Message::Call(call), .. } => self.call(now, call, ReplyTo(None), out),
            Input::Message { from, message: Message::Forward(call) } => self.call(now, call, ReplyTo(Some(from)), out),
            Input::Message { message: Message::ForwardReply(reply), .. } => out.send(reply.id.client, Message::Reply(reply)),
            input => match &mut self.replication {
                Replication::Asynchronous(replica) => replica.handle(now, input, &mut self.table, out),
                Replication::Consensus(consensus) => consensus.handle(now, input, &mut self.table, out),
            },
        }
    }

    fn start(&mut self, now: LocalTime, records: Option<Vec<Record>>, out: &mut Effects<Node>) {
        if let Some(records) = &records {
            out.decision(&decisions::LOADS, [records.len() as u64]);
        }
        match (records, &mut self.replication) {
            (Some(records), Replication::Asynchronous(replica)) => replica.start(now, records, &mut self.table, out),
            (Some(records), Replication::Consensus(consensus)) => consensus.start(now, records, &mut self.table, out),
            (None, _) => {
                self.has_lost_disk = true;
                out.note(Note::new(&notes::HAS_LOST_DISK, []));
            }
        }
    }

    fn call(&mut self, now: LocalTime, call: Arc<Call>, reply_to: ReplyTo, out: &mut Effects<Node>) {
        let (me, client) = (self.config.node(self.at), call.id.client.0.into());
        self.table.observe(Change::Called(call.id));
        let executor = match &self.replication {
            Replication::Asynchronous(replica) => replica.executor(call.op).map(|region| self.config.node(region)),
            Replication::Consensus(consensus) => consensus.raft().leader(),
        };
        match (executor, &mut self.replication) {
            (Some(node), Replication::Asynchronous(replica)) if node == me => {
                replica.execute(now, &call, reply_to, &mut self.table, out);
            }
            (Some(node), Replication::Consensus(consensus)) if node == me => consensus.propose(&call, reply_to, out),
            // A call is forwarded only once, so that regions that disagree cannot pass it around.
            (Some(node), _) if reply_to.0.is_none() => {
                out.note(Note::new(&notes::FORWARDS, [client, node.0.into()]));
                out.send(node, Message::Forward(call));
            }
            _ => out.note(Note::new(&notes::CANNOT_SERVE, [client])),
        }
    }
}

fn answer_check(checker: NodeId, message: routing::Message, out: &mut Effects<Node>) {
    match message {
        routing::Message::Connect { n } => out.send(checker, Message::Routing(routing::Message::Connected { n })),
        routing::Message::Check { n } => out.send(checker, Message::Routing(routing::Message::Checked { n, well: true })),
        _ => {}
    }
}
