//! A process that broadcasts, delivers in causal order, and keeps copies as long as a peer may lack them.
//!
//! It saves each delivery before reporting it. Its matrix clock tells it which messages to resend and which to drop because
//! every process has them (Wuu, Bernstein 1984).
//!
//! After disk damage, messages that depend on a lost one wait until a peer resends it, and no sequence number is reused. If all
//! copies were already dropped, they wait forever. A process that cannot tell how many messages it has broadcast stops
//! broadcasting.

use super::backlog::{BacklogIndex, BroadcastCopy};
use super::causal::{Broadcast, Delivery};
use super::config::Config;
use super::decisions;
use super::matrix::Matrix;
use super::message::{Act, Message, Record, Timer};
use super::node::Node;
use super::notes;
use super::report;
use netsplit_base::encode::list;
use netsplit_base::{Chunked, NodeId, Note, WriteId, encode_fields, sorted};
use netsplit_node::{Effects, Input, Slot};
use std::collections::{BTreeSet, VecDeque};
use std::sync::Arc;

/// Maximum number of messages resent at once.
const AGAIN_MAX: usize = 16;

/// A message that was delivered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Delivered {
    /// The original sender.
    pub origin: NodeId,
    /// The sender's sequence number, from 1.
    pub n: u64,
    /// The payload.
    pub value: u64,
}

/// A broadcasting process.
#[derive(Clone, Debug)]
pub struct Broadcaster {
    id: NodeId,
    config: Arc<Config>,
    delivery: Delivery<u64>,
    matrix: Matrix,
    /// Delivered messages that a peer may still lack, in delivery order.
    kept: VecDeque<BroadcastCopy>,
    kept_index: BacklogIndex,
    /// Everything delivered, in order.
    log: Chunked<Delivered>,
    /// How many messages it may have broadcast, as far as its disk could be read: it gives no number up to this.
    spoken: u64,
    /// How far copies were dropped, by origin.
    collected: Vec<u64>,
    /// Deliveries on the way to the disk.
    pending: VecDeque<(WriteId, NodeId, u64)>,
    /// The next peer to gossip with.
    turn: u16,
}

encode_fields!(Broadcaster {
    delivery, matrix,
    kept => list(kept.iter().map(|copy| &copy.0)),
    collected,
    spoken => delivery.delivered()[id.index()].max(*spoken),
    pending => list(pending.iter().map(|(_, origin, n)| (origin, n))),
    turn;
    skip id, config, log, kept_index
});

/// Accessors.
impl Broadcaster {
    /// A process before its first start.
    pub fn new(id: NodeId, config: Arc<Config>) -> Broadcaster {
        let n = config.servers as usize;
        Broadcaster {
            id,
            delivery: Delivery::new(n),
            matrix: Matrix::new(n),
            kept: VecDeque::new(),
            kept_index: BacklogIndex::new(n),
            log: Chunked::new(),
            spoken: 0,
            collected: vec![0; n],
            pending: VecDeque::new(),
            turn: 0,
            config,
        }
    }

    /// Everything that it has delivered, in order.
    pub fn log(&self) -> &Chunked<Delivered> {
        &self.log
    }

    /// How many messages of each process it has delivered.
    pub fn delivered(&self) -> &[u64] {
        self.delivery.delivered()
    }

    /// Messages that it holds back.
    pub fn waiting(&self) -> &[Broadcast<u64>] {
        self.delivery.waiting()
    }

    /// The copies that it keeps, in the order of delivery.
    pub fn kept(&self) -> impl DoubleEndedIterator<Item = &Broadcast<u64>> + ExactSizeIterator {
        self.kept.iter().map(|message| &**message)
    }

    /// The last `count` of those copies.
    pub(crate) fn newest_kept(&self, count: usize) -> impl Iterator<Item = &Broadcast<u64>> {
        self.kept.range(self.kept.len().saturating_sub(count)..).map(|message| &**message)
    }

    /// How many copies it keeps of an origin's messages up to number `n`.
    pub(crate) fn kept_up_to(&self, origin: usize, n: u64) -> u64 {
        self.kept_index.count_up_to(origin, n) as u64
    }

    /// An origin's message with number `n`, if it is held back.
    pub(crate) fn held_back(&self, origin: usize, n: u64) -> Option<&Broadcast<u64>> {
        self.waiting().get(self.delivery.position_of(origin, n)?)
    }

    /// How far it has dropped copies, by origin.
    pub fn collected(&self) -> &[u64] {
        &self.collected
    }

    /// The matrix clock: the messages each process is known to have.
    pub fn matrix(&self) -> &Matrix {
        &self.matrix
    }
}

/// Input handling.
impl Broadcaster {
    /// Handles one input.
    pub(super) fn handle(&mut self, input: Input<Node>, out: &mut Effects<Node>) {
        match input {
            Input::Started { disk } => self.start(&disk, out),
            Input::Message { message: Message::Command(Act::Broadcast(value)), .. } => self.broadcast(value, out),
            Input::Message { from, message: Message::Broadcast(message) } => self.take(from, message, out),
            Input::Message { from, message: Message::Gossip(matrix) } => self.hear(from, &matrix, out),
            Input::Message { from, .. } => out.note(Note::new(&notes::IGNORES_FOREIGN, [u64::from(from.0)])),
            Input::Persisted(write) => self.persisted(write, out),
            Input::Timer(Timer::Gossip) => self.gossip(out),
            Input::Timer(Timer::Act) => self.by_itself(out),
            Input::WriteFailed(_) => out.exit(Note::new(&notes::CANNOT_WRITE, [])),
            Input::Timer(_) | Input::Request { .. } => {}
        }
    }

    /// Replays the deliveries on disk. Messages that depend on a damaged record wait as if they had just arrived.
    fn start(&mut self, disk: &[Slot<Record>], out: &mut Effects<Node>) {
        *self = Broadcaster::new(self.id, self.config.clone());
        out.decision(&decisions::LOADS, [disk.len() as u64]);
        let intact = |slot: &Slot<Record>| match slot {
            Slot::Intact(Record::Delivered(message)) => Some(message.clone()),
            _ => None,
        };
        for message in disk.iter().filter_map(intact) {
            for next in self.delivery.take_in_order((*message).clone()) {
                self.matrix.see(self.id.index(), next.origin, next.n);
                self.keep(Arc::new(next));
            }
        }
        self.spoken = spoken(self.id, self.config.servers as usize, disk);
        self.arm(out);
    }

    fn arm(&self, out: &mut Effects<Node>) {
        let every = self.config.gossip_us;
        out.set_timer(Timer::Gossip, every, every.saturating_add(every / 4));
        self.arm_act(out);
    }

    fn arm_act(&self, out: &mut Effects<Node>) {
        if self.config.every_us_max > 0 {
            out.set_timer(Timer::Act, self.config.every_us_min, self.config.every_us_max);
        }
    }

    fn by_itself(&mut self, out: &mut Effects<Node>) {
        self.arm_act(out);
        self.broadcast(self.log.len() as u64, out);
    }

    fn broadcast(&mut self, value: u64, out: &mut Effects<Node>) {
        let after = self.delivery.delivered().to_vec();
        let n = after.get(self.id.index()).copied().unwrap_or(0) + 1;
        if n <= self.spoken {
            return out.note(Note::new(&notes::KEEPS_SILENT, [n]));
        }
        let message = Arc::new(Broadcast { origin: self.id.index(), n, after, value });
        let write = self.deliver(message.clone(), out);
        for other in self.others() {
            out.send_after(other, Message::Broadcast(message.clone()), Some(write));
        }
        out.note(Note::new(&notes::BROADCASTS, [n, value]));
    }

    fn others(&self) -> impl Iterator<Item = NodeId> + use<> {
        let id = self.id;
        (0..self.config.servers).map(NodeId).filter(move |node| *node != id)
    }

    fn take(&mut self, from: NodeId, message: Arc<Broadcast<u64>>, out: &mut Effects<Node>) {
        if message.origin >= self.config.servers as usize || message.after.len() != self.config.servers as usize {
            return out.note(Note::new(&notes::IGNORES_FOREIGN, [u64::from(from.0)]));
        }
        // The sender had saved all of these before sending. This process's own row comes only from its disk.
        if message.origin != self.id.index() {
            (0..message.after.len()).for_each(|of| self.matrix.see(message.origin, of, message.after[of]));
            self.matrix.see(message.origin, message.origin, message.n);
        }
        if self.delivery.knows(&message) {
            return;
        }
        let (origin, n) = (message.origin as u64, message.n);
        let rules = self.config.rules;
        let delivers_in_order = rules.may_deliver(true) && !rules.may_deliver(false);
        let delivered = out.wants_decisions().then(|| self.delivered().to_vec());
        let ready = if delivers_in_order {
            self.delivery.take_in_order((*message).clone())
        } else {
            self.delivery.take((*message).clone(), |delivery, next| rules.may_deliver(delivery.is_next(next)))
        };
        if let Some(delivered) = delivered {
            report::arrival(&message, &ready, delivered, out);
        }
        if ready.is_empty() {
            return out.note(Note::new(&notes::HOLDS_BACK, [origin, n]));
        }
        for next in ready {
            let args = [next.origin as u64, next.n, next.value];
            self.deliver(Arc::new(next), out);
            out.note(Note::new(&notes::DELIVERS, args));
        }
    }

    /// Saves a delivery. Outputs that depend on it wait for this write.
    fn deliver(&mut self, message: Arc<Broadcast<u64>>, out: &mut Effects<Node>) -> WriteId {
        let write = out.persist(Record::Delivered(message.clone()));
        self.pending.push_back((write, NodeId(message.origin as u16), message.n));
        self.keep(message);
        write
    }

    fn keep(&mut self, message: Arc<Broadcast<u64>>) {
        self.delivery.deliver(&message);
        self.log.push(Delivered { origin: NodeId(message.origin as u16), n: message.n, value: message.value });
        self.kept_index.push(message.origin, message.n);
        self.kept.push_back(BroadcastCopy(message));
    }

    fn persisted(&mut self, write: WriteId, out: &mut Effects<Node>) {
        while let Some((_, origin, n)) = self.pending.front().copied().filter(|(pending, ..)| pending.0 <= write.0) {
            self.pending.pop_front();
            self.matrix.see(self.id.index(), origin.index(), n);
        }
        self.collect(out);
    }

    /// Sends the matrix clock to one peer.
    fn gossip(&mut self, out: &mut Effects<Node>) {
        let every = self.config.gossip_us;
        out.set_timer(Timer::Gossip, every, every.saturating_add(every / 4));
        let others = self.config.servers.saturating_sub(1);
        if others > 0 {
            let to = NodeId((self.id.0 + 1 + self.turn % others) % self.config.servers);
            self.turn = self.turn.wrapping_add(1);
            out.decision(&decisions::GOSSIPS, [to.0.into()]);
            out.send(to, Message::Gossip(Arc::new(self.matrix.clone())));
        }
    }

    /// Merges a peer's matrix, resends the messages it lacks, and drops those that every process has.
    fn hear(&mut self, from: NodeId, matrix: &Matrix, out: &mut Effects<Node>) {
        self.matrix.merge(matrix, self.id.index());
        // Use the peer's current report, since it may have lost messages it reported earlier.
        let mut lacking = Vec::new();
        for origin in 0..self.collected.len() {
            let positions = self.kept_index.after(origin, matrix.get(from.index(), origin));
            lacking.extend(positions.take(AGAIN_MAX).map(|at| at as u64));
        }
        sorted::sort(&mut lacking);
        let oldest = lacking.iter().take(AGAIN_MAX).map(|at| self.kept[*at as usize].0.clone());
        // Unsaved messages are not resent; the original sender's copy is still in flight.
        let durable = |message: &Arc<Broadcast<u64>>| message.n <= self.matrix.get(self.id.index(), message.origin);
        let again: Vec<_> = oldest.filter(durable).collect();
        if again.is_empty() {
            out.decision(&decisions::RESENDS_NOTHING, [from.0.into()]);
        } else {
            out.note(Note::new(&notes::SENDS_AGAIN, [again.len() as u64, u64::from(from.0)]));
        }
        again.into_iter().for_each(|message| out.send(from, Message::Broadcast(message)));
        self.collect(out);
    }

    /// The position of an origin's oldest copy, if it is no longer needed.
    fn first_collected(&self, origin: usize) -> Option<usize> {
        self.kept_index.after(origin, 0).next().filter(|at| self.kept[*at].n <= self.collected[origin])
    }

    fn collect(&mut self, out: &mut Effects<Node>) {
        let mine = self.id.index();
        for of in 0..self.collected.len() {
            let upto = self.config.rules.collectable(self.matrix.seen_by_all(of), self.matrix.get(mine, of));
            self.collected[of] = self.collected[of].max(upto);
        }
        let before = self.kept.len();
        for origin in 0..self.collected.len() {
            while let Some(at) = self.first_collected(origin) {
                if out.wants_decisions() {
                    out.decision(&decisions::DROPS_COPY, [origin as u64, self.kept[at].n, self.matrix.seen_by_all(origin)]);
                }
                self.kept_index.remove(at, origin, self.kept[at].n);
                self.kept.remove(at);
            }
        }
        let dropped = before - self.kept.len();
        if dropped > 0 {
            out.note(Note::new(&notes::COLLECTS, [dropped as u64, self.kept.len() as u64]));
        }
    }
}

/// An upper bound on the messages this process has broadcast. Each is saved in order before it is sent, so every damaged record
/// after the last readable one may hide another, unless the dependencies of other messages account for all damaged records.
fn spoken(id: NodeId, servers: usize, disk: &[Slot<Record>]) -> u64 {
    let (mut needed, mut read) = (vec![0u64; servers], BTreeSet::new());
    let (mut damaged, mut behind, mut own) = (0, 0, 0);
    for slot in disk {
        match slot {
            Slot::Intact(Record::Delivered(message)) => {
                read.insert((message.origin, message.n));
                needed.iter_mut().zip(&message.after).for_each(|(needed, after)| *needed = (*needed).max(*after));
                if let Some(needed) = needed.get_mut(message.origin) {
                    *needed = (*needed).max(message.n);
                }
                if message.origin == id.index() && message.n > own {
                    (own, behind) = (message.n, 0);
                }
            }
            Slot::Corrupt => (damaged, behind) = (damaged + 1, behind + 1),
            // The write never completed, so it was never reported.
            Slot::Torn | Slot::Intact(_) => {}
        }
    }
    let own = needed.get(id.index()).copied().unwrap_or(0).max(own);
    let missing = needed.iter().sum::<u64>().saturating_sub(read.len() as u64);
    if missing == damaged { own } else { own.saturating_add(behind) }
}
