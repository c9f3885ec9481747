//! The check of sets and counters: no read invents anything, and after a quiet time all servers have every acknowledged update.

use super::final_reads::{Finding, Missing, Round};
use super::quiet::{Quiet, hop_us};
use super::{Operation, Own, PropertyId, Step, node_set, notes, servers};
use crate::core::design::Workload;
use crate::core::workload::{Op, Response};
use netsplit_base::{EventId, NodeId, Note, encode_fields};
use netsplit_sim::World;
use netsplit_sim::trace::{Event, EventKind};

/// The number of messages in a row that a server may need for a read.
const HOPS_PER_READ: u64 = 6;

#[derive(Clone, Default)]
pub(crate) struct Convergence {
    /// The values that clients have sent, in rising order.
    sent: Vec<i64>,
    /// The sums of the negative and of the positive amounts that clients have sent.
    bounds: (i64, i64),
    /// The time of the last update's call or acknowledgment, or of a server's last start.
    changed_us: u64,
    /// The servers whose final reads have been right since then, as bits.
    confirmed: u128,
    /// The start of the final reads that are under way.
    round_us: Option<u64>,
    /// The servers that have answered them, each with the event in which it did and the time of arrival.
    pub(crate) answers: Vec<(NodeId, EventId, u64)>,
    /// The arrivals of those answers.
    arrivals: Vec<Event>,
    /// Whether a round of final reads has ended.
    pub(crate) has_ended: bool,
    /// The sentence about servers that left the only round unanswered.
    silence: Option<Note>,
    pub(super) missing: Option<Missing>,
}

encode_fields!(Convergence { changed_us, confirmed, round_us; skip sent, bounds, answers, arrivals, has_ended, silence, missing });

impl Convergence {
    pub(super) fn invoked(&mut self, operation: &Operation) {
        match operation.request.op {
            Op::Broadcast(value) | Op::Insert(value) => {
                if let Err(place) = self.sent.binary_search(&value) {
                    self.sent.insert(place, value);
                }
            }
            Op::Add(delta) => self.bounds = (self.bounds.0 + delta.min(0), self.bounds.1 + delta.max(0)),
            _ => return,
        }
        self.change(operation.invoked.0);
    }

    pub(super) fn returned(&mut self, step: &mut Step<'_>, operation: &Operation, response: Option<&Response>) {
        match (&operation.request.op, response) {
            (Op::ReadMessages | Op::ReadSet | Op::ReadCounter, Some(result)) => self.check_invention(step, result),
            (_, Some(_)) => self.change(step.event.at_us),
            _ => {}
        }
    }

    /// Follows the final reads of the first client.
    pub(super) fn step(&mut self, step: &mut Step<'_>, quiet: &Quiet) {
        let event = step.event;
        if event.kind == EventKind::Started {
            self.change(event.at_us);
        }
        let Some(client) = step.client().filter(|_| event.node() == Some(step.world.plan().cluster.client(0))) else { return };
        if client.is_reading_finally() && self.round_us.is_none() {
            (self.round_us, self.answers, self.arrivals) = (Some(event.at_us), Vec::new(), Vec::new());
        }
        if let Some((server, result)) = client.final_results().get(self.answers.len()) {
            self.answers.push((*server, event.cause, event.at_us));
            self.arrivals.push(*event);
            self.check_invention(step, result);
        }
        let Some(start_us) = self.round_us.take_if(|_| !client.is_reading_finally()) else { return };
        self.has_ended = true;
        if !step.violations.has(property(step.world)) {
            self.judge(step, quiet, start_us, client.final_results());
        }
    }

    /// The reason why the check does not pass yet.
    pub(super) fn open(&self, world: &World<Own>) -> Option<Note> {
        let is_confirmed = self.confirmed.count_ones() == u32::from(world.deployment().design.servers);
        self.silence.or((!is_confirmed).then(|| Note::new(&notes::FINAL_OPEN, [world.deployment().timing.quiet_us])))
    }

    fn change(&mut self, at_us: u64) {
        (self.changed_us, self.confirmed) = (at_us, 0);
    }

    /// No fault excuses a result that the requests cannot explain.
    fn check_invention(&self, step: &mut Step<'_>, result: &Response) {
        let (least, most) = self.bounds;
        let note = match result {
            Response::Set(values) => {
                let Some(value) = values.iter().find(|value| self.sent.binary_search(value).is_err()) else { return };
                Note::new(&notes::VALUES_SPREAD_INVENTED, [step.sender(), *value as u64])
            }
            Response::Number(sum) if *sum > most => {
                Note::new(&notes::COUNTER_TOTAL_HIGH, [step.sender(), *sum as u64, most as u64])
            }
            Response::Number(sum) if *sum < least => {
                Note::new(&notes::COUNTER_TOTAL_LOW, [step.sender(), *sum as u64, least as u64])
            }
            _ => return,
        };
        step.fail_reply(property(step.world), note, &[]);
    }

    /// Right results count at any time. Wrong or absent ones count only after a quiet time.
    fn judge(&mut self, step: &mut Step<'_>, quiet: &Quiet, start_us: u64, results: &[(NodeId, Response)]) {
        let (world, round) = (step.world, Round { world: step.world, results });
        let is_right = self.changed_us < start_us && round.disagreement().is_none() && round.wrong_result(start_us).is_none();
        // Whether an update was refused is known only later, so the earlier reads are judged once more.
        if is_right && let Some(Finding { note, nodes, events, .. }) = round.invention() {
            step.fail(property(world), note, &events, &nodes);
            return;
        }
        let (answered, silent): (Vec<_>, Vec<_>) = servers(world).partition(|node| results.iter().any(|(of, _)| of == node));
        self.confirmed = if is_right { self.confirmed | answered.iter().map(|node| 1_u128 << node.0).sum::<u128>() } else { 0 };
        if (is_right && silent.is_empty()) || !quiet.was_healthy_before(start_us, world) {
            return;
        }
        let timing = world.deployment().timing;
        let is_only_round = world.deployment().design.policy.knows_all_faults;
        let due_us = if is_only_round { start_us } else { start_us - timing.quiet_us };
        let could_answer = quiet.client_loss_us < start_us && hop_us(world) <= timing.timeout_us / HOPS_PER_READ;
        let finding = round.wrong_result(due_us).or_else(|| round.disagreement().filter(|_| self.changed_us <= due_us));
        let silence = (!silent.is_empty()).then(|| Note::new(&notes::FINAL_SILENT, [node_set(world, &silent), timing.quiet_us]));
        if let Some(finding) = finding {
            self.report(step, start_us, finding);
        } else if is_only_round {
            self.silence = silence;
        } else if let Some(note) = silence.filter(|_| could_answer) {
            step.fail(property(world), note, &[], &silent);
        }
    }

    fn report(&mut self, step: &mut Step<'_>, start_us: u64, Finding { note, nodes, mut events, missing }: Finding) {
        let stale_reads =
            step.clues.stale_reads.iter().filter(|(event, read)| event.at_us >= start_us && nodes.contains(&read.reader));
        events.extend(stale_reads.last().map(|(event, _)| event.id));
        events.extend(self.answers.iter().filter(|(server, ..)| nodes.contains(server)).map(|(_, event, _)| *event));
        // A recording's wrong total stands at its own reply, and not at the round's last one. A missing value needs all replies.
        let is_at_reply = missing.is_none() && step.world.deployment().is_recorded();
        let reply = self.arrivals.iter().rfind(|arrival| is_at_reply && nodes.contains(&arrival.peer));
        let mut step = Step { event: reply.unwrap_or(step.event), violations: step.violations, ..*step };
        step.fail(property(step.world), note, &events, &nodes);
        self.missing = missing;
    }
}

fn property(world: &World<Own>) -> PropertyId {
    match world.deployment().design.workload {
        Workload::Broadcast | Workload::GSet => PropertyId::ValuesSpread,
        _ => PropertyId::CounterTotal,
    }
}
