//! The replicas and clients of a protocol behind one type.

use super::client::Client;
use super::config::Group;
use super::notes;
use super::output::{Observation, Output};
use super::request::{Reply, SignedRequest};
use super::service::Service;
use super::signature::{Certificate, Key};
use netsplit_base::{Encode, Encoder, LocalTime, NodeId, Note, WriteId, encode_fields};
use netsplit_node::{Core, Effects, Input, Message, RecordSummary, Slot, timers};
use netsplit_raft::core::Request;
use netsplit_replicated::kv::KvResult;
use std::fmt::Debug;
use std::sync::Arc;

timers! {
    /// The timers of replicas and clients.
    pub enum Timer {
        /// A replica has waited too long for progress in its view.
        View = "view",
        /// A replica repeats what may have been lost.
        Resend = "resend",
        /// An idle leader has held a new request long enough.
        Propose = "propose",
        /// A client has too few replies.
        Retry = "retry",
        /// A client gives up.
        Deadline = "deadline",
    }
}

/// The timers of a replica that are running.
#[derive(Clone, Debug, Default)]
pub struct Running {
    pub view: bool,
    pub resend: bool,
    pub propose: bool,
}

encode_fields!(Running { view, resend, propose });

/// A replica of a protocol that orders requests.
pub trait Protocol: Clone + Debug + Encode + 'static {
    type Config: Clone + Debug;
    type Message: Message + From<SignedRequest> + From<Reply>;
    type Record: Clone + Debug + Encode;

    fn new(key: Key, config: Arc<Self::Config>) -> Self;
    fn group(config: &Self::Config) -> &Group;
    /// The number of equal replies that a client waits for.
    fn replies_needed(config: &Self::Config) -> usize;
    /// The replica to which a client first sends a request in a view; `None` for all.
    fn first_contact(config: &Self::Config, view: u64) -> Option<NodeId>;

    fn as_reply(message: &Self::Message) -> Option<&Reply>;
    /// Appends all signatures in a message, including nested ones.
    fn signatures(message: &Self::Message, all: &mut Vec<Certificate>);
    fn summary(record: &Self::Record) -> RecordSummary;

    fn recover(&mut self, records: Vec<Self::Record>, out: &mut Output<'_, Self>);
    fn on_message(&mut self, from: NodeId, message: Self::Message, out: &mut Output<'_, Self>);
    fn on_timer(&mut self, timer: Timer, out: &mut Output<'_, Self>);
    fn on_saved(&mut self, write: WriteId, out: &mut Output<'_, Self>);
    /// Ends every step: proposes what is due, and starts or stops timers.
    fn settle(&mut self, out: &mut Output<'_, Self>);

    fn service(&self) -> &Service;
}

/// A replica or a client.
#[derive(Clone, Debug)]
pub struct Node<P: Protocol> {
    id: NodeId,
    config: Arc<P::Config>,
    pub(crate) kind: NodeKind<P>,
    /// The observations of the last step.
    pub(crate) observed: Vec<Observation>,
    /// The sender of the last message, and the signatures in it.
    pub(crate) received: (NodeId, Vec<Certificate>),
    last_write: Option<WriteId>,
}

/// The state of a node, by its job.
#[derive(Clone, Debug)]
pub(crate) enum NodeKind<P> {
    Replica(Box<P>),
    /// A replica that has lost records. It stays silent, because it might contradict what it signed before.
    Retired,
    Client(Client),
}

impl<P: Protocol> Encode for Node<P> {
    fn encode(&self, to: &mut Encoder) {
        match &self.kind {
            NodeKind::Replica(replica) => to.put(&(0u8, &**replica)),
            NodeKind::Retired => to.u8(1),
            NodeKind::Client(client) => to.put(&(2u8, client)),
        }
    }
}

impl<P: Protocol> Node<P> {
    pub fn new(id: NodeId, config: Arc<P::Config>) -> Node<P> {
        let kind = match id.0 < P::group(&config).replicas {
            true => NodeKind::Replica(Box::new(P::new(Key::issue(id), config.clone()))),
            false => NodeKind::Client(Client::new(Key::issue(id))),
        };
        Node { id, config, kind, observed: Vec::new(), received: (id, Vec::new()), last_write: None }
    }

    pub fn replica(&self) -> Option<&P> {
        if let NodeKind::Replica(replica) = &self.kind { Some(replica) } else { None }
    }
}

/// Whether a disk has all records that were ever saved on it. A torn record was never saved.
fn is_complete<R>(disk: &[Slot<Option<R>>]) -> bool {
    matches!(disk.first(), Some(Slot::Intact(None))) && !disk.iter().any(|slot| matches!(slot, Slot::Corrupt))
}

impl<P: Protocol> Core for Node<P> {
    type Message = P::Message;
    /// `None` is the record of the installation, by which a replica knows that it still has its disk.
    type Record = Option<P::Record>;
    type Timer = Timer;
    type Request = Request;
    type Response = KvResult;

    fn handle(&mut self, _: LocalTime, input: Input<Node<P>>, effects: &mut Effects<Node<P>>) {
        // A second face's writes complete within the same event, before the checks have read what it saw.
        let is_saved = matches!(input, Input::Persisted(_));
        self.observed.retain(|observation| is_saved && observation.is_repeatable());
        if let Input::Message { from, message } = &input {
            self.received.0 = *from;
            self.received.1.clear();
            P::signatures(message, &mut self.received.1);
        }
        let replicas = P::group(&self.config).replicas;
        let out = &mut Output { me: self.id, replicas, effects, observed: &mut self.observed, last_write: &mut self.last_write };
        let replica = match &mut self.kind {
            NodeKind::Replica(replica) => replica,
            NodeKind::Retired => return,
            NodeKind::Client(client) => return client.handle(&*self.config, input, out),
        };
        match input {
            Input::Started { disk } if !is_complete(&disk) => {
                self.kind = NodeKind::Retired;
                return out.say(&notes::RETIRES, []);
            }
            Input::Started { disk } => replica.recover(disk.into_iter().filter_map(Slot::intact).flatten().collect(), out),
            Input::Message { from, message } => replica.on_message(from, message, out),
            Input::Timer(timer) => replica.on_timer(timer, out),
            Input::Persisted(write) => replica.on_saved(write, out),
            Input::WriteFailed(_) => return out.effects.exit(Note::new(&notes::CANNOT_WRITE, [])),
            Input::Request { .. } => {}
        }
        replica.settle(out);
    }

    /// The record of the installation is never written during a run.
    fn told(record: &Option<P::Record>) -> RecordSummary {
        record.as_ref().map_or(RecordSummary::plain(0, 0), P::summary)
    }
}
