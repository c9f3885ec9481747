//! The part of `netsplit_program` that the adapter uses. It only collects effects, which `hosts` carries out.

use crate::{NodeId, Op, kv};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::ops::RangeInclusive;
use std::time::Duration;

pub const SERVERS: u16 = 3;

pub trait Node: Sized {
    type Message: Serialize + DeserializeOwned;
    type Record: Serialize;
    type Timer;
    type Request;
    const IS_RAFT: bool;
    /// A datagram holds bytes, so nothing uses this.
    #[allow(clippy::type_complexity, reason = "it is the type that the adapter writes")]
    const CLONE_MESSAGE: Option<fn(&Self::Message) -> Self::Message>;

    fn start(disk: Vec<Self::Record>, cx: &mut Context<Self>) -> Self;
    fn handle(&mut self, input: Input<Self>, cx: &mut Context<Self>);
    fn show(&self) -> impl Serialize;
    fn supersedes(record: &Self::Record) -> bool;
}

pub enum Input<N: Node> {
    Message { from: NodeId, message: N::Message },
    Request { op: Op, request: N::Request },
    Timer(N::Timer),
    Persisted(WriteId),
    WriteFailed(WriteId),
}

#[derive(Clone, Copy, PartialEq, PartialOrd)]
pub struct WriteId(pub usize);

/// The content of a datagram.
#[derive(Serialize, Deserialize)]
pub enum Packet<M> {
    Message(NodeId, M),
    Request(Op, kv::Request),
    Reply(Op, kv::Response),
    Redirect(Op, NodeId),
    Refusal(Op),
}

/// A datagram for the host with this number. The clients follow the servers.
pub struct Outgoing {
    pub host: u16,
    pub bytes: Vec<u8>,
    pub after: Option<WriteId>,
}

pub struct Context<N: Node> {
    id: NodeId,
    random: fastrand::Rng,
    pub outgoing: Vec<Outgoing>,
    pub disk: Vec<Vec<u8>>,
    pub timer: Option<(N::Timer, Duration)>,
}

impl<N: Node> Context<N> {
    pub fn new(id: NodeId, seed: u64) -> Context<N> {
        Context { id, random: fastrand::Rng::with_seed(seed), outgoing: Vec::new(), disk: Vec::new(), timer: None }
    }

    pub fn id(&self) -> NodeId {
        self.id
    }

    pub fn servers(&self) -> Vec<NodeId> {
        (0..SERVERS).map(NodeId).collect()
    }

    pub fn random(&mut self, range: RangeInclusive<u64>) -> u64 {
        self.random.u64(range)
    }

    pub fn send(&mut self, to: NodeId, message: &N::Message) {
        self.send_after(to, message, None);
    }

    pub fn send_after(&mut self, to: NodeId, message: &N::Message, after: Option<WriteId>) {
        self.outgoing.push(Outgoing { host: to.0, bytes: encode(&Packet::Message(self.id, message)), after });
    }

    pub fn persist(&mut self, record: &N::Record) -> WriteId {
        self.disk.push(encode(record));
        WriteId(self.disk.len() - 1)
    }

    pub fn set_timer(&mut self, timer: N::Timer, delay: Duration) {
        self.timer = Some((timer, delay));
    }

    pub fn reply(&mut self, op: Op, response: &kv::Response) {
        self.answer(op, &Packet::Reply(op, response.clone()));
    }

    pub fn refuse(&mut self, op: Op) {
        self.answer(op, &Packet::Refusal(op));
    }

    pub fn redirect(&mut self, op: Op, to: NodeId) {
        self.answer(op, &Packet::Redirect(op, to));
    }

    pub fn show_log<E>(&mut self, _: u64, _: impl IntoIterator<Item = E>) {}

    pub fn show_snapshot(&mut self, _: u64, _: &impl Serialize) {}

    pub fn reached(&mut self, _: &str) {}

    fn answer(&mut self, op: Op, packet: &Packet<()>) {
        self.outgoing.push(Outgoing { host: SERVERS + op.client - 1, bytes: encode(packet), after: None });
    }
}

pub fn encode(value: &impl Serialize) -> Vec<u8> {
    serde_json::to_vec(value).expect("plain data")
}
