//! A node in any role.

use super::bus::Bus;
use super::client::Client;
use super::config::Config;
use super::consumer::Consumer;
use super::decisions;
use super::design::{Design, Part};
use super::message::{Message, Request, Timer};
use super::notes::{self, note};
use super::orders::Orders;
use super::queue::Queue;
use super::record::Record;
use super::relay::Relay;
use netsplit_base::{LocalTime, NodeId, encode_fields};
use netsplit_node::{Core, Effects, Input, RecordSummary};
use std::sync::Arc;

#[derive(Clone, Debug)]
pub enum Role {
    Orders(Orders),
    Relay(Relay),
    Bus(Bus),
    Queue(Queue),
    Consumer(Box<Consumer>),
    Client(Client),
}

encode_fields!(enum Role {
    0 => Orders(orders), 1 => Relay(relay), 2 => Bus(bus), 3 => Queue(queue), 4 => Consumer(consumer => &**consumer), 5 => Client(client)
});

/// The core of every node.
#[derive(Clone, Debug)]
pub struct Node(pub Role);

encode_fields!(Node(role));

impl Node {
    pub(crate) fn new(id: NodeId, config: Config, design: &Arc<Design>, clients: u16) -> Node {
        Node(match design.part(id) {
            Part::Orders => Role::Orders(Orders::new(config)),
            Part::Relay => Role::Relay(Relay::new(config)),
            Part::Bus => Role::Bus(Bus::new(config, design.clone())),
            Part::Queue(index) => Role::Queue(Queue::new(config, design.readers_of(index).collect())),
            Part::Consumer(index) => Role::Consumer(Box::new(Consumer::new(index, config, design))),
            Part::Client(index) => Role::Client(Client::new(config, index, clients)),
        })
    }
}

impl Core for Node {
    type Message = Message;
    type Record = Record;
    type Timer = Timer;
    type Request = Request;
    /// The number of the order.
    type Response = u32;

    const COMPARES_LOCAL_TIME: bool = true;

    fn handle(&mut self, now: LocalTime, input: Input<Node>, out: &mut Effects<Node>) {
        if let Input::Started { disk } = &input
            && !matches!(self.0, Role::Relay(_) | Role::Client(_))
        {
            out.decision(&decisions::LOADS, [disk.len() as u64]);
        }
        match (&mut self.0, input) {
            (_, Input::WriteFailed(_)) => out.exit(note(&notes::DISK_FULL, [])),
            (Role::Orders(orders), input) => orders.handle(input, out),
            (Role::Relay(relay), input) => relay.handle(input, out),
            (Role::Bus(bus), input) => bus.handle(now, input, out),
            (Role::Queue(queue), input) => queue.handle(now, input, out),
            (Role::Consumer(consumer), input) => consumer.handle(now, input, out),
            (Role::Client(client), input) => client.handle(now, input, out),
        }
    }

    fn told(record: &Record) -> RecordSummary {
        record.summary()
    }
}

/// Sets a timer for a moment of the monotonic clock, or cancels it if there is none.
pub(super) fn wake_at(timer: Timer, due_us: Option<u64>, now: LocalTime, out: &mut Effects<Node>) {
    match due_us.map(|due_us| due_us.saturating_sub(now.monotonic_us).max(1)) {
        Some(delay_us) => out.set_timer(timer, delay_us, delay_us),
        None => out.cancel_timer(timer),
    }
}
