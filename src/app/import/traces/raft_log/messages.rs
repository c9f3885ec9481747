//! Matches the line that receives a message with the line that sent it.

use std::collections::VecDeque;

/// The maximum number of sends kept for matching. Older ones count as lost.
const PENDING_MAX: usize = 256;
/// Sends within this many microseconds of the latest matching send count as one burst, which arrives in order.
const BURST_US: u64 = 30_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Rpc {
    Vote,
    Append,
    Snapshot,
}

/// One end of a message, a send or a receipt, as a log line describes it.
#[derive(Clone, Copy, Debug)]
pub(super) struct End {
    /// The server at the other end. A request without a peer is a broadcast.
    pub(super) peer: Option<u64>,
    pub(super) rpc: Option<Rpc>,
    pub(super) reply: bool,
    pub(super) term: Option<u64>,
}

#[derive(Debug)]
struct Sent {
    from: u64,
    /// The position of the send among the sender's events, from 1.
    n: u32,
    at_us: u64,
    end: End,
    /// True if no send was logged: the receipt of a request stands in for the send of its reply.
    implied: bool,
    /// The servers that have already received this message or a later matching one.
    closed: Vec<u64>,
}

#[derive(Debug, Default)]
pub(super) struct Pending(VecDeque<Sent>);

impl Pending {
    pub(super) fn send(&mut self, from: u64, n: u32, at_us: u64, end: End) {
        self.0.retain(|sent| !(end.reply && sent.implied && sent.from == from && sent.end.peer == end.peer));
        self.push(from, n, at_us, end, false);
    }

    /// Records a request's receipt as the send of its reply, because few programs log their replies.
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

    /// Matches a receipt with a send. Returns the sender and its event's position; `None` if no sender or several senders match.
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
