//! The bus: it matches events against its rules, retries each target under that target's policy, and keeps an archive.

use super::config::{BATCH_MAX, Config};
use super::decisions;
use super::design::{Design, RulePattern};
use super::event::{BusinessEvent, Delivery, Envelope, Lineage};
use super::message::{Message, Request, Timer};
use super::node::{Node, wake_at};
use super::notes::{self, note};
use super::record::{Fate, Record, Routed};
use netsplit_base::random::{Purpose, mix};
use netsplit_base::time::SECOND;
use netsplit_base::{Chunked, LocalTime, NodeId, WriteId, encode_fields};
use netsplit_node::{Effects, Input, Slot};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BinaryHeap};
use std::sync::Arc;

/// The number of events of a rule loop that the bus routes once the loop has closed. A real bus goes on.
const LOOPING_EVENTS_MAX: u32 = 2;

#[derive(Clone, Debug)]
pub(crate) struct Bus {
    config: Config,
    design: Arc<Design>,
    /// The current pattern of each rule.
    pub(crate) patterns: Vec<Arc<RulePattern>>,
    last_id: u32,
    last_replay: u32,
    pub(crate) archive: Chunked<Envelope>,
    /// The deliveries that no target has accepted yet, by [`Delivery::key`].
    pub(crate) pending: BTreeMap<u64, Pending>,
    /// The times and keys of the next attempts. An entry is stale unless `pending` has the same time.
    schedule: BinaryHeap<Reverse<(u64, u64)>>,
    /// The dead letters of all targets.
    pub(crate) dead: Chunked<Delivery>,
    /// The orders in a loop since the last change of a rule, with the number of their events since it closed.
    looping: BTreeMap<u32, u32>,
    /// The number of upcoming PutEvents entries that will fail.
    pub(crate) failing: u32,
    last_write: Option<WriteId>,
}

encode_fields!(Bus { patterns, last_id, last_replay, archive, pending, dead, looping, failing; skip config, design, schedule, last_write });

#[derive(Clone, Copy, Debug)]
pub(crate) struct Pending {
    pub(crate) delivery: Delivery,
    /// The wall clock at which the event's age starts.
    since_us: i64,
    /// The number of attempts since the bus last started.
    pub(crate) attempts: u32,
    due_us: u64,
}

encode_fields!(Pending { delivery, since_us, attempts, due_us });

impl Bus {
    pub(super) fn new(config: Config, design: Arc<Design>) -> Bus {
        Bus {
            config,
            patterns: design.rules.iter().map(|rule| rule.pattern.clone()).collect(),
            design,
            last_id: 0,
            last_replay: 0,
            archive: Chunked::new(),
            pending: BTreeMap::new(),
            schedule: BinaryHeap::new(),
            dead: Chunked::new(),
            looping: BTreeMap::new(),
            failing: 0,
            last_write: None,
        }
    }

    pub(super) fn handle(&mut self, now: LocalTime, input: Input<Node>, out: &mut Effects<Node>) {
        match input {
            Input::Started { disk } => disk.into_iter().filter_map(Slot::intact).for_each(|record| self.apply(&record)),
            Input::Message { from, message: Message::PutEvents(entries) } => self.put_events(now, from, entries, out),
            Input::Message { message: Message::Accepted(deliveries), .. } => {
                let open = deliveries.iter().map(Delivery::key).filter(|key| self.pending.contains_key(key));
                self.settle(open.map(|key| (key, Fate::Delivered)).collect(), out);
            }
            Input::Request { request, .. } => self.operate(now, request, out),
            Input::Timer(_) => {}
            _ => return,
        }
        self.attempt_due(now, out);
    }

    fn write(&mut self, record: Record, out: &mut Effects<Node>) {
        self.apply(&record);
        self.last_write = Some(out.persist(record));
    }

    fn apply(&mut self, record: &Record) {
        match record {
            Record::Accepted { events, wall_us } => events.iter().for_each(|routed| self.accept(routed, *wall_us)),
            Record::Settled(fates) => {
                for (key, fate) in fates.iter() {
                    let ended = self.pending.remove(key).filter(|_| *fate == Fate::DeadLettered);
                    self.dead.extend(ended.map(|pending| pending.delivery));
                }
            }
            Record::Redriven { wall_us } => {
                std::mem::take(&mut self.dead).iter().for_each(|delivery| self.begin(*delivery, *wall_us));
            }
            Record::Rule(rule, pattern) => {
                self.patterns[usize::from(*rule)] = pattern.clone();
                self.looping.clear();
            }
            _ => {}
        }
    }

    fn accept(&mut self, &Routed { envelope, matched, .. }: &Routed, wall_us: i64) {
        self.last_id = envelope.id;
        self.last_replay = self.last_replay.max(envelope.replay);
        if envelope.replay == 0 {
            self.archive.push(envelope);
        }
        for target in 0..self.design.targets.len() {
            if matched >> self.design.targets[target].rule & 1 == 1 {
                self.begin(Delivery { envelope, target: target as u8 }, wall_us);
            }
        }
    }

    fn begin(&mut self, delivery: Delivery, since_us: i64) {
        self.pending.insert(delivery.key(), Pending { delivery, since_us, attempts: 0, due_us: 0 });
        self.schedule.push(Reverse((0, delivery.key())));
    }

    /// Accepts or fails each entry on its own. The reply leaves when the accepted ones are on disk.
    fn put_events(&mut self, now: LocalTime, from: NodeId, entries: Vec<BusinessEvent>, out: &mut Effects<Node>) {
        let time_s = u32::try_from(now.wall_us / SECOND as i64).unwrap_or(0);
        let (mut events, mut results) = (Vec::with_capacity(entries.len()), Vec::with_capacity(entries.len()));
        for event in entries {
            results.push((event, self.failing == 0));
            if self.failing > 0 {
                self.failing -= 1;
                out.note(note(&notes::FAILS_ENTRY, [event.order]));
                continue;
            }
            let envelope = Envelope { id: self.last_id + 1 + events.len() as u32, time_s, replay: 0, event };
            let routed = self.route(envelope, u32::MAX);
            out.note(match (routed.eligible, routed.matched.count_ones()) {
                (0, _) => note(&notes::ENDS_LOOP, [event.order]),
                (_, 0) => note(&notes::MATCHES_NONE, [event.order, envelope.id]),
                (_, rules) => note(&notes::MATCHES, [event.order, envelope.id, rules]),
            });
            events.push(routed);
        }
        if !events.is_empty() {
            self.write(Record::Accepted { events: events.into(), wall_us: now.wall_us }, out);
        }
        out.send_after(from, Message::PutResult(results), self.last_write);
    }

    fn route(&mut self, envelope: Envelope, eligible: u32) -> Routed {
        if self.is_in_ended_loop(&envelope.event) {
            return Routed { envelope, eligible: 0, matched: 0 };
        }
        let json = self.design.json(&envelope);
        let fits = |(rule, own): (usize, &Arc<RulePattern>)| u32::from(own.pattern.matches(&json)) << rule;
        Routed { envelope, eligible, matched: eligible & self.patterns.iter().enumerate().map(fits).sum::<u32>() }
    }

    /// Counts the consumers' events about an order from the first one that closes a loop. So a loop ends however widely it fans out.
    fn is_in_ended_loop(&mut self, event: &BusinessEvent) -> bool {
        if event.lineage == Lineage::default() || !(event.lineage.repeats || self.looping.contains_key(&event.order)) {
            return false;
        }
        let count = self.looping.entry(event.order).or_default();
        *count = count.saturating_add(1);
        *count > LOOPING_EVENTS_MAX
    }

    fn operate(&mut self, now: LocalTime, request: Request, out: &mut Effects<Node>) {
        match request {
            Request::Replay(rules) => self.replay(now, rules, out),
            Request::Redrive => {
                out.note(notes::redrive(self.dead.len()));
                self.write(Record::Redriven { wall_us: now.wall_us }, out);
            }
            Request::EditRule(rule, pattern) => self.write(Record::Rule(rule, pattern), out),
            Request::Fail => self.failing += 1,
            _ => {}
        }
    }

    fn replay(&mut self, now: LocalTime, rules: u32, out: &mut Effects<Node>) {
        let mut archived: Vec<Envelope> = self.archive.iter().copied().collect();
        let same_slice =
            |a: &Envelope, b: &Envelope| self.config.rules.replay_slice(a.time_s) == self.config.rules.replay_slice(b.time_s);
        archived.chunk_by_mut(same_slice).for_each(<[Envelope]>::reverse);
        let (ids, replay) = (self.last_id + 1.., self.last_replay + 1);
        let events = archived.into_iter().zip(ids).map(|(old, id)| self.route(Envelope { id, replay, ..old }, rules)).collect();
        out.note(match self.archive.len() {
            0 => note(&notes::NOTHING_TO_REPLAY, []),
            count => note(&notes::REPLAYS, [count as u32]),
        });
        self.write(Record::Accepted { events, wall_us: now.wall_us }, out);
    }

    fn settle(&mut self, fates: Vec<(u64, Fate)>, out: &mut Effects<Node>) {
        if !fates.is_empty() {
            self.write(Record::Settled(fates.into()), out);
        }
    }

    /// The time and key of the next attempt.
    fn next_due(&mut self) -> Option<(u64, u64)> {
        while let Some(&Reverse((due_us, key))) = self.schedule.peek() {
            if self.pending.get(&key).is_some_and(|pending| pending.due_us == due_us) {
                return Some((due_us, key));
            }
            self.schedule.pop();
        }
        None
    }

    /// Tries each delivery that is due, or gives it up. Attempts at one queue share a message.
    fn attempt_due(&mut self, now: LocalTime, out: &mut Effects<Node>) {
        let (mut attempts, mut ended) = (vec![Vec::new(); self.design.queues.len()], Vec::new());
        while let Some((_, key)) = self.next_due().filter(|(due_us, _)| *due_us <= now.monotonic_us) {
            self.schedule.pop();
            match self.attempt(now, key, out) {
                Ok(delivery) => attempts[self.design.targets[usize::from(delivery.target)].queue].push(delivery),
                Err(fate) => ended.push((key, fate)),
            }
        }
        for (queue, deliveries) in attempts.iter().enumerate() {
            for batch in deliveries.chunks(BATCH_MAX) {
                out.send_after(self.design.queue_node(queue), Message::Deliver(batch.to_vec()), self.last_write);
            }
        }
        self.settle(ended, out);
        wake_at(Timer::Backoff, self.next_due().map(|(due_us, _)| due_us), now, out);
    }

    /// Counts an attempt and schedules the next, or returns the fate of a delivery whose policy is exhausted.
    fn attempt(&mut self, now: LocalTime, key: u64, out: &mut Effects<Node>) -> Result<Delivery, Fate> {
        let (rules, pending) = (self.config.rules, self.pending.get_mut(&key).expect("it is due"));
        let policy = &self.design.targets[usize::from(pending.delivery.target)];
        let figures = [pending.delivery.envelope.event.order, self.design.queue_node(policy.queue).0.into(), pending.attempts];
        let age_us = now.wall_us.saturating_sub(pending.since_us).max(0) as u64;
        let goes_on = rules.may_attempt(pending.attempts, policy.retries, age_us, policy.max_age_us);
        let [order, queue, n] = figures;
        if !goes_on && n <= policy.retries {
            out.decision(&decisions::FINDS_TOO_OLD, [order.into(), age_us, policy.max_age_us]);
        } else if n > 0 {
            out.decision(&decisions::COUNTS_RETRY, [order, queue, n, policy.retries, goes_on.into()].map(u64::from));
        }
        if !goes_on {
            let fate = rules.after_last_attempt(policy.dead_letters);
            out.note(match (fate, pending.attempts > policy.retries) {
                (Fate::Dropped, true) => note(&notes::DROPS, figures),
                (Fate::Dropped, false) => note(&notes::DROPS_OLD, [order, queue]),
                (_, true) => note(&notes::GIVES_UP_TARGET, figures),
                (_, false) => note(&notes::GIVES_UP_OLD, [order, queue]),
            });
            // A second entry of the schedule must not end it again.
            pending.due_us = u64::MAX;
            return Err(fate);
        }
        if pending.attempts > 0 {
            out.note(note(&notes::RETRIES, figures));
        }
        let jitter = mix(0, Purpose::Workload, key, pending.attempts.into());
        let (backoff_us, left_us) =
            (rules.backoff_us(self.config.backoff_us, pending.attempts, jitter), policy.max_age_us - age_us);
        let wait_us = if self.config.old.backoff_is_timeout {
            backoff_us.min(left_us)
        } else {
            rules.wait_after_attempt_us(self.config.attempt_timeout_us, backoff_us, pending.attempts < policy.retries, left_us)
        };
        pending.attempts += 1;
        pending.due_us = now.monotonic_us + wait_us;
        self.schedule.push(Reverse((pending.due_us, key)));
        Ok(pending.delivery)
    }
}
