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

impl Caller {
    /// The attempt that an event delivers or loses. `None` for a copy made by the network, whose attempt is counted already.
    fn uncounted(&mut self, event: &Event) -> Option<&mut Sent> {
        let sending = event.cause.n();
        let first = self.sent.partition_point(|sent| sent.event < sending);
        for sent in &mut self.sent[first..] {
            if sent.event != sending {
                break;
            }
            // The event of a loss does not name its call.
            let is_same_call = event.kind == EventKind::Lost || sent.call == u64::from(event.figure());
            if is_same_call && sent.counted.is_none() {
                return Some(sent);
            }
        }
        None
    }
}

impl Tally {
    /// Reads as much of the run as one frame can afford.
    pub(super) fn read(source: Source<'_>) -> Tally {
        let first_call = source.world.history().operations().get(0);
        let first_us = first_call.map_or(source.now_us, |call| call.invoked.0);
        let from_us = source.past.complete_from_us(first_us..=source.now_us);
        let mut tally = Tally { from_us, ..Tally::default() };
        tally.read_starts(source);
        tally.read_ends(source);
        let mut callers = vec![Caller::default(); source.run.cluster().nodes()];
        source.past.visit(from_us..=source.now_us, |event, notes| {
            tally.count_message(event, &mut callers);
            for note in notes {
                tally.read_note(event, note, notes.len(), &mut callers);
            }
        });
        tally
    }

    fn read_starts(&mut self, source: Source<'_>) {
        let calls = source.world.history().operations();
        for index in (0..calls.len()).rev() {
            let Some(call) = calls.get(index) else { continue };
            let at_us = call.invoked.0;
            if at_us < self.from_us {
                break;
            }
            self.starts.push(at_us);
        }
    }

    fn read_ends(&mut self, source: Source<'_>) {
        let history = source.world.history();
        for index in (0..history.returns().len()).rev() {
            let Some(&returned) = history.returns().get(index) else { continue };
            let Some(call) = history.operations().get(returned as usize) else { continue };
            let Some((at_us, _, outcome)) = &call.returned else { continue };
            if *at_us < self.from_us {
                break;
            }
            let is_ok = matches!(outcome, Outcome::Ok(_));
            self.ends.push((*at_us, is_ok));
            if !is_ok {
                self.failed_at.push(call.op.client);
            }
        }
    }

    /// Counts an attempt that arrives or is lost.
    fn count_message(&mut self, event: &Event, callers: &mut [Caller]) {
        let fate = match event.kind {
            EventKind::Delivered => AttemptFate::Accepted,
            EventKind::Lost => AttemptFate::Lost,
            _ => return,
        };
        let is_attempt = Message::KINDS.get(usize::from(event.sub)).is_some_and(|kind| kind.class == Class::Request);
        if !is_attempt {
            return;
        }
        let link = event.item.place();
        let Some(caller) = callers.get_mut(link.node().index()) else { return };
        let Some(sent) = caller.uncounted(event) else { return };
        sent.counted = Some(self.attempts.len());
        self.attempts.push(Attempt { tier: link.to(), at_us: event.at_us, is_retry: sent.is_retry, fate });
    }

    /// Reads one of the `note_count` notes of an event.
    fn read_note(&mut self, event: &Event, note: &Note, note_count: usize, callers: &mut [Caller]) {
        let Some(node) = event.node() else { return };
        let Some(own) = callers.get_mut(node.index()) else { return };
        match note.kind.key {
            note_keys::ASKS => {
                let [call, attempt, ..] = note.args;
                // An update's write follows the reply to its read, without any failure in between.
                let is_first_write = attempt == 2 && note_count == 1 && event.kind == EventKind::Delivered;
                let is_retry = attempt > 1 && !is_first_write;
                own.sent.push(Sent { event: event.id.n(), call, is_retry, counted: None });
            }
            note_keys::BREAKER_OPENS | note_keys::BREAKER_REOPENS => self.set_breaker(own, event.at_us, true),
            note_keys::BREAKER_HALF_OPENS => self.set_breaker(own, event.at_us, false),
            note_keys::TURNS_AWAY | note_keys::DROPS | note_keys::REFUSES | note_keys::HAS_CHANGED => {
                let [caller, call, ..] = note.args;
                if let Some(caller) = callers.get(caller as usize) {
                    self.reject(caller, call);
                }
            }
            _ => {}
        }
    }

    /// Counts the latest accepted attempt of a call as rejected instead.
    fn reject(&mut self, caller: &Caller, call: u64) {
        for sent in caller.sent.iter().rev() {
            let Some(index) = sent.counted else { continue };
            let attempt = &mut self.attempts[index];
            if sent.call == call && attempt.fate == AttemptFate::Accepted {
                attempt.fate = AttemptFate::Rejected;
                return;
            }
        }
    }

    fn set_breaker(&mut self, caller: &mut Caller, at_us: u64, is_open: bool) {
        if caller.is_blocked != Some(is_open) {
            caller.is_blocked = Some(is_open);
            self.breakers.push((at_us, is_open));
        }
    }

    /// The periods in which at least one breaker is open, latest first, given how many are open at the cursor.
    pub(super) fn blocked_periods(&self, mut open: usize, now_us: u64) -> Vec<(u64, u64)> {
        let mut periods = Vec::new();
        let mut to_us = now_us;
        // The walk goes back in time, so one breaker fewer is open before an opening.
        for &(at_us, opens) in self.breakers.iter().rev() {
            if opens {
                if open == 1 {
                    periods.push((at_us, to_us));
                }
                open = open.saturating_sub(1);
            } else {
                if open == 0 {
                    to_us = at_us;
                }
                open += 1;
            }
        }
        if open > 0 {
            periods.push((self.from_us, to_us));
        }
        periods
    }
}
