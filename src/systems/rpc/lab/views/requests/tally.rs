//! Many calls, reduced to times and outcomes. All times are microseconds of the run.

use super::{Source, note_keys};
use crate::core::message::Message;
use netsplit_base::{NodeId, Note};
use netsplit_node::{Class, Message as _, Outcome};
use netsplit_sim::trace::{Event, EventKind};

/// The calls and attempts since `from_us`.
#[derive(Debug, Default)]
pub(super) struct Tally {
    pub(super) from_us: u64,
    /// The times at which calls began, latest first.
    pub(super) starts: Vec<u64>,
    /// The times at which calls ended, latest first, and whether they succeeded.
    pub(super) ends: Vec<(u64, bool)>,
    /// The client of each call that did not succeed.
    pub(super) failed_at: Vec<NodeId>,
    /// The attempts that have arrived or were lost, oldest first.
    pub(super) attempts: Vec<Attempt>,
    /// The times at which a client's circuit breaker opened (true) or stopped being open, oldest first.
    pub(super) breakers: Vec<(u64, bool)>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Attempt {
    pub(super) tier: NodeId,
    /// The time of its arrival or loss.
    pub(super) at_us: u64,
    pub(super) is_retry: bool,
    pub(super) fate: AttemptFate,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum AttemptFate {
    Accepted,
    /// The tier rejected it or dropped it from its queue.
    Rejected,
    Lost,
}

/// Numbers of attempts by their fate.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Counts {
    pub(super) accepted: usize,
    pub(super) rejected: usize,
    pub(super) lost: usize,
}

impl Counts {
    pub(super) fn of<'a>(attempts: impl Iterator<Item = &'a Attempt>) -> Counts {
        let mut counts = Counts::default();
        for attempt in attempts {
            match attempt.fate {
                AttemptFate::Accepted => counts.accepted += 1,
                AttemptFate::Rejected => counts.rejected += 1,
                AttemptFate::Lost => counts.lost += 1,
            }
        }
        counts
    }

    pub(super) fn all(self) -> usize {
        self.accepted + self.rejected + self.lost
    }
}

/// An attempt at its caller.
#[derive(Clone, Copy)]
struct Sent {
    /// The number of the caller's event that sent it.
    event: u32,
    call: u64,
    is_retry: bool,
    /// An index into [`Tally::attempts`], once it has arrived or was lost.
    counted: Option<usize>,
}

/// A caller's attempts in the order of their sending, and whether its breaker is open, if that is known.
#[derive(Clone, Default)]
struct Caller {
    sent: Vec<Sent>,
    is_blocked: Option<bool>,
}

impl Tally {
    /// Reads as much of the run as one frame can afford.
    pub(super) fn read(source: Source<'_>) -> Tally {
        let history = source.world.history();
        let operations = history.operations();
        let first_us = operations.get(0).map_or(source.now_us, |first| first.invoked.0);
        let from_us = source.past.complete_from_us(first_us..=source.now_us);
        let starts = (0..operations.len()).rev().filter_map(|index| Some(operations.get(index)?.invoked.0));
        let returns =
            (0..history.returns().len()).rev().filter_map(|index| operations.get(*history.returns().get(index)? as usize));
        let mut tally = Tally { from_us, starts: starts.take_while(|at_us| *at_us >= from_us).collect(), ..Tally::default() };
        let ends = returns.filter_map(|operation| Some((operation.op.client, operation.returned.as_ref()?)));
        for (client, (at_us, _, outcome)) in ends.take_while(|(_, end)| end.0 >= from_us) {
            let is_ok = matches!(outcome, Outcome::Ok(_));
            tally.ends.push((*at_us, is_ok));
            tally.failed_at.extend((!is_ok).then_some(client));
        }
        let mut callers = vec![Caller::default(); source.run.cluster().nodes()];
        source.past.visit(from_us..=source.now_us, |event, notes| {
            tally.count_message(event, &mut callers);
            notes.iter().for_each(|note| tally.read_note(event, note, notes.len(), &mut callers));
        });
        tally
    }

    /// Counts an attempt that arrives or is lost. A copy made by the network finds its attempt counted.
    fn count_message(&mut self, event: &Event, callers: &mut [Caller]) {
        let fate = match event.kind {
            EventKind::Delivered => AttemptFate::Accepted,
            EventKind::Lost => AttemptFate::Lost,
            _ => return,
        };
        let link = event.item.place();
        let is_attempt = Message::KINDS.get(usize::from(event.sub)).is_some_and(|kind| kind.class == Class::Request);
        let Some(Caller { sent, .. }) = callers.get_mut(link.node().index()).filter(|_| is_attempt) else { return };
        let first = sent.partition_point(|sent| sent.event < event.cause.n());
        let mut together = sent[first..].iter_mut().take_while(|sent| sent.event == event.cause.n());
        let is_it = |sent: &Sent| fate == AttemptFate::Lost || sent.call == u64::from(event.figure());
        if let Some(sent) = together.find(|sent| sent.counted.is_none() && is_it(sent)) {
            sent.counted = Some(self.attempts.len());
            self.attempts.push(Attempt { tier: link.to(), at_us: event.at_us, is_retry: sent.is_retry, fate });
        }
    }

    fn read_note(&mut self, event: &Event, note: &Note, notes: usize, callers: &mut [Caller]) {
        let [first, second, ..] = note.args;
        let Some(own) = event.node().and_then(|node| callers.get_mut(node.index())) else { return };
        match note.kind.key {
            note_keys::ASKS => {
                // An update's write follows the reply to its read, without any failure in between.
                let is_first_write = second == 2 && notes == 1 && event.kind == EventKind::Delivered;
                own.sent.push(Sent { event: event.id.n(), call: first, is_retry: second > 1 && !is_first_write, counted: None });
            }
            note_keys::BREAKER_OPENS | note_keys::BREAKER_REOPENS => self.set_breaker(own, event.at_us, true),
            note_keys::BREAKER_HALF_OPENS => self.set_breaker(own, event.at_us, false),
            note_keys::TURNS_AWAY | note_keys::DROPS | note_keys::REFUSES | note_keys::HAS_CHANGED => {
                let latest = callers.get(first as usize).into_iter().flat_map(|caller| caller.sent.iter().rev());
                let mut arrivals = latest.filter(|sent| sent.call == second).filter_map(|sent| sent.counted);
                if let Some(index) = arrivals.find(|index| self.attempts[*index].fate == AttemptFate::Accepted) {
                    self.attempts[index].fate = AttemptFate::Rejected;
                }
            }
            _ => {}
        }
    }

    fn set_breaker(&mut self, caller: &mut Caller, at_us: u64, is_open: bool) {
        if caller.is_blocked.replace(is_open) != Some(is_open) {
            self.breakers.push((at_us, is_open));
        }
    }

    /// The periods in which at least one breaker is open, latest first, given how many are open at the cursor.
    pub(super) fn blocked_periods(&self, mut open: usize, now_us: u64) -> Vec<(u64, u64)> {
        let (mut periods, mut to_us) = (Vec::new(), now_us);
        for &(at_us, opens) in self.breakers.iter().rev() {
            match (opens, open) {
                (true, 1) => periods.push((at_us, to_us)),
                (false, 0) => to_us = at_us,
                _ => {}
            }
            open = if opens { open.saturating_sub(1) } else { open + 1 };
        }
        periods.extend((open > 0).then_some((self.from_us, to_us)));
        periods
    }
}
