//! Matches the line that receives a message with the line that sent it.

use std::collections::VecDeque;

/// Sends that wait for their receipt. Older ones count as lost.
const PENDING_MAX: usize = 256;
/// Sends this close to the latest one count as in flight with it, and arrive in order.
const BURST_US: u64 = 30_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Rpc {
    Vote,
    Append,
    Snapshot,
}

/// What one line says about a message.
#[derive(Clone, Copy, Debug)]
pub(super) struct End {
    /// The other server. A request without one is a broadcast.
    pub(super) peer: Option<u64>,
    pub(super) rpc: Option<Rpc>,
    pub(super) reply: bool,
    pub(super) term: Option<u64>,
}

#[derive(Debug)]
struct Sent {
    from: u64,
    /// The sender's event, from 1.
    n: u32,
    at_us: u64,
    end: End,
    /// The receipt of a request, which stands in for its reply until that is logged.
    implied: bool,
    /// Servers that have received this message or a later one like it.
    closed: Vec<u64>,
}

#[derive(Debug, Default)]
pub(super) struct Pending(VecDeque<Sent>);

impl Pending {
    pub(super) fn send(&mut self, from: u64, n: u32, at_us: u64, end: End) {
        self.0.retain(|sent| !(end.reply && sent.implied && sent.from == from && sent.end.peer == end.peer));
        self.push(from, n, at_us, end, false);
    }

    /// Few programs log that they reply, so a reply may leave where its request arrived.
    pub(super) fn imply_reply(&mut self, from: u64, n: u32, at_us: u64, request: End) {
        self.push(from, n, at_us, End { reply: true, ..request }, true);
    }

    fn push(&mut self, from: u64, n: u32, at_us: u64, end: End, implied: bool) {
        if self.0.len() == PENDING_MAX {
            self.0.pop_front();
        }
        if end.peer.is_some() || !end.reply {
            self.0.push_back(Sent { from, n, at_us, end, implied, closed: Vec::new() });
        }
    }

    /// The sender and its event, unless no server or several could have sent the message.
    pub(super) fn receive(&mut self, to: u64, end: End) -> Option<(u64, u32)> {
        let fits = |sent: &&mut Sent| {
            let route = sent.from != to && agree(sent.end.peer, Some(to)) && agree(end.peer, Some(sent.from));
            let named = (sent.end.peer.is_some() && end.peer.is_some()) || (end.rpc.is_some() && end.rpc == sent.end.rpc);
            let content = sent.end.reply == end.reply && agree(sent.end.rpc, end.rpc) && agree(sent.end.term, end.term);
            route && named && content && sent.closed.len() < PENDING_MAX && !sent.closed.contains(&to)
        };
        let mut fitting: Vec<&mut Sent> = self.0.iter_mut().filter(fits).collect();
        let (from, latest) = fitting.last().map(|sent| (sent.from, sent.at_us))?;
        let burst = fitting.partition_point(|sent| latest - sent.at_us > BURST_US);
        if fitting[burst..].iter().any(|sent| sent.from != from) {
            return None;
        }
        let chosen = burst + fitting[burst..].iter().position(|sent| sent.end.peer.is_some()).unwrap_or(0);
        fitting[..=chosen].iter_mut().for_each(|sent| sent.closed.push(to));
        Some((from, fitting[chosen].n))
    }
}

fn agree<T: PartialEq>(a: Option<T>, b: Option<T>) -> bool {
    a.zip(b).is_none_or(|(a, b)| a == b)
}
