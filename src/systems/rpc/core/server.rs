//! The server processes one request at a time from a bounded queue. It saves a charge and its request id in one write, and
//! replies once that write is on disk.

mod work;

use super::config::Config;
use super::dead_letters::DeadLetters;
use super::decisions;
use super::dedup::{Dedup, State};
use super::message::{Ask, Attempt, CallId, Key, Message, Record, ReplyBody, Timer};
use super::notes;
use super::queue::{FOR_EVER, Job, Queue};
use super::role::Role;
use super::rules::{Recognised, Refusal};
use super::turned_away::TurnedAway;
use netsplit_base::encode::list;
use netsplit_base::{LocalTime, NodeId, Note, NoteKind, WriteId, encode_fields};
use netsplit_node::{Effects, Input, Slot};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Minimum time between two failures of the worker, which has to restart, microseconds.
const RESTART_US: u64 = 1_000;

/// An observation from a server's last step, for the checkers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServerEvent {
    /// An attempt arrived.
    Arrived(Attempt),
    /// Work on a request began. Times are microseconds of the server's monotonic clock.
    Started {
        /// The client's original call.
        id: CallId,
        /// Arrival time of the attempt.
        arrived_us: u64,
        /// When the attempt times out.
        until_us: u64,
        /// The original call's deadline.
        ends_us: u64,
    },
    /// A charge is on disk, with this result: now it cannot be lost.
    Charged(CallId, u64),
    /// The server found this charge on its disk at startup.
    Found(CallId, u64),
    /// An expired request was dropped.
    Dropped(CallId),
    /// The worker has failed on a request.
    Failed(CallId),
    /// A request was discarded without an effect and without becoming a dead letter.
    LetGo(CallId),
}

/// Counters since the server last started.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// Attempts received.
    pub arrived: u64,
    /// Requests that were worked on to the end.
    pub worked: u64,
    /// Charges made.
    pub charges: u64,
    /// Attempts answered with a stored result, or joined to one in progress.
    pub recognised: u64,
    /// Attempts dropped as expired.
    pub dropped: u64,
    /// Attempts rejected because of overload.
    pub turned_away: u64,
    /// How often the worker has failed.
    pub failed: u64,
    /// Updates tried: second halves that were worked on.
    pub updates: u64,
    /// Updates rejected because the value had changed.
    pub changed: u64,
}

/// An effect on its way to disk.
#[derive(Clone, Copy, Debug)]
struct Unsynced {
    write: WriteId,
    id: CallId,
    key: Option<Key>,
    ask: Ask,
    balance: u64,
    keep_us: u64,
}

encode_fields!(Unsynced { id, key => key.is_some(), balance, keep_us; skip write, ask });

/// The last tier: accounts, a queue and one worker.
#[derive(Clone, Debug)]
pub struct Server {
    config: Arc<Config>,
    balances: BTreeMap<u32, u64>,
    dedup: Dedup,
    turned_away: TurnedAway,
    dead_letters: DeadLetters,
    queue: Queue,
    working: Option<Job>,
    /// Effects on their way to disk, oldest first.
    unsynced: Vec<Unsynced>,
    counts: Counts,
    observations: Vec<ServerEvent>,
}

encode_fields!(Server {
    balances, dedup, turned_away, dead_letters, queue,
    working => list(working.iter()),
    unsynced;
    skip config, counts, observations
});

/// Accessors.
impl Server {
    /// A server before its first start.
    pub fn new(config: Arc<Config>) -> Server {
        Server {
            config,
            balances: BTreeMap::new(),
            dedup: Dedup::default(),
            turned_away: TurnedAway::default(),
            dead_letters: DeadLetters::default(),
            queue: Queue::default(),
            working: None,
            unsynced: Vec::new(),
            counts: Counts::default(),
            observations: Vec::new(),
        }
    }

    /// The account's balance.
    pub fn balance(&self, account: u32) -> u64 {
        self.balances.get(&account).copied().unwrap_or(0)
    }

    /// All accounts that were charged.
    pub fn balances(&self) -> impl Iterator<Item = (u32, u64)> {
        self.balances.iter().map(|(account, balance)| (*account, *balance))
    }

    /// The deduplication table.
    pub fn dedup(&self) -> &Dedup {
        &self.dedup
    }

    /// The dead-letter queue.
    pub fn dead_letters(&self) -> &DeadLetters {
        &self.dead_letters
    }

    /// Requests waiting for the worker.
    pub fn queue(&self) -> &Queue {
        &self.queue
    }

    /// The request being processed, if any.
    pub fn working(&self) -> Option<&Job> {
        self.working.as_ref()
    }

    /// Counters since the server last started.
    pub fn counts(&self) -> &Counts {
        &self.counts
    }

    /// Observations from its last step.
    pub fn observations(&self) -> &[ServerEvent] {
        &self.observations
    }

    /// The settings.
    pub fn config(&self) -> &Config {
        &self.config
    }
}

fn of(attempt: &Attempt) -> [u64; 3] {
    [u64::from(attempt.id.client.0), u64::from(attempt.id.seq) + 1, u64::from(attempt.attempt)]
}

/// Input handling.
impl Server {
    /// Handles one input.
    pub(super) fn handle(&mut self, now: LocalTime, input: Input<Role>, out: &mut Effects<Role>) {
        self.observations.clear();
        let now_us = now.monotonic_us;
        match input {
            Input::Started { disk } => self.start(&disk, now_us, out),
            Input::Message { from, message: Message::Call(attempt) } if attempt.id.client == from => {
                self.evict(now_us, out);
                self.receive(from, attempt, now_us, out);
            }
            Input::Message { from, message: Message::Cancel { id } } if id.client == from => self.cancel(id, now_us, out),
            Input::Message { from, .. } => out.note(Note::new(&notes::IGNORES_FOREIGN, [u64::from(from.0)])),
            Input::Timer(Timer::Work) => self.finish(now_us, out),
            Input::Persisted(write) => self.synced(write, out),
            // Memory and disk now disagree, so crash and recover from the disk.
            Input::WriteFailed(_) => out.exit(Note::new(&notes::CANNOT_WRITE, [])),
            Input::Timer(_) | Input::Request { .. } => {}
        }
    }

    fn start(&mut self, disk: &[Slot<Record>], now_us: u64, out: &mut Effects<Role>) {
        *self = Server::new(self.config.clone());
        // Without the record, the server would show a wrong balance and charge a retry again.
        if disk.contains(&Slot::Corrupt) && !self.config.old.skips_corrupt_records {
            return out.exit(Note::new(&notes::DISK_CORRUPT, []));
        }
        let remembers = self.config.rules.remembers_after_restart();
        let mut known = 0;
        for slot in disk {
            let Slot::Intact(record) = slot else { continue };
            let (key, ask, balance, keep_us) = match *record {
                Record::Done { id, key, ask, balance, keep_us } => {
                    self.balances.insert(ask.account(), balance);
                    self.dead_letters.remove(id);
                    self.observations.push(ServerEvent::Found(id, balance));
                    (key, ask, balance, keep_us)
                }
                Record::Key { key, ask, balance, keep_us } => (Some(key), ask, balance, keep_us),
                Record::Start => continue,
                Record::Dead(letter) => {
                    self.dead_letters.add(letter);
                    continue;
                }
            };
            let Some(key) = key else { continue };
            known += 1;
            if remembers {
                // The downtime is unknown, so the retention time starts over.
                self.dedup.finish(key, ask, balance, None, now_us.saturating_add(keep_us));
            }
        }
        if known > 0 {
            out.note(Note::new(if remembers { &notes::REMEMBERS } else { &notes::HAS_FORGOTTEN }, [known]));
        }
    }

    fn evict(&mut self, now_us: u64, out: &mut Effects<Role>) {
        let gone = self.dedup.evict(now_us, self.config.rules);
        if gone > 0 {
            out.note(Note::new(&notes::FORGETS, [gone as u64]));
        }
    }

    fn receive(&mut self, from: NodeId, attempt: Attempt, now_us: u64, out: &mut Effects<Role>) {
        self.counts.arrived += 1;
        self.observations.push(ServerEvent::Arrived(attempt));
        let [client, n, nth] = of(&attempt);
        if let Ask::Charge { amount: 0, .. } = attempt.ask {
            out.note(Note::new(&notes::REFUSES, [client, n, nth]));
            return answer(from, &attempt, ReplyBody::Refused(Refusal::Invalid), None, out);
        }
        if let Ask::Redrive { account } = attempt.ask {
            let value = self.redrive(account, now_us, out);
            return answer(from, &attempt, ReplyBody::Done { value, again: false }, None, out);
        }
        if self.dead_letters.has(&attempt) {
            out.note(Note::new(&notes::STAYS_ASIDE, [client, n, nth]));
            return answer(from, &attempt, ReplyBody::Refused(Refusal::SetAside), None, out);
        }
        let known = attempt.key.and_then(|key| self.dedup.get(&key));
        // A dead letter keeps its id, since a redrive would overwrite the entry of another request.
        let set_aside =
            attempt.key.filter(|_| !self.config.old.frees_ids_of_dead_letters).and_then(|key| self.dead_letters.payload_of(key));
        let original = known.map(|known| known.ask).or(set_aside);
        let is_misfit = original.is_some_and(|ask| !self.config.rules.fits(ask, attempt.ask));
        if out.wants_decisions() && original.is_some_and(|ask| ask.payload() != attempt.ask.payload()) {
            out.decision(&decisions::FINDS_OTHER_PAYLOAD, [is_misfit.into()]);
        }
        if is_misfit {
            out.note(Note::new(&notes::REFUSES_PAYLOAD, [client, n, nth]));
            return answer(from, &attempt, ReplyBody::Refused(Refusal::OtherPayload), None, out);
        }
        let state = known.map(|known| &known.state);
        let recognised = self.config.rules.recognised(state);
        if out.wants_decisions() {
            self.report_lookup(&attempt, known.is_some(), recognised, out);
        }
        match recognised {
            Recognised::Done(stored) => {
                let write = state.and_then(|state| if let State::Done { write, .. } = state { *write } else { None });
                let value = self.config.rules.result_again(stored, self.balance(attempt.ask.account()));
                self.counts.recognised += 1;
                out.decision(&decisions::REPEATS_RESULT, [stored, value]);
                out.note(Note::new(&notes::REPLAYS, [client, n, nth, value]));
                answer(from, &attempt, ReplyBody::Done { value, again: true }, write, out);
            }
            Recognised::InProgress if attempt.key.is_some_and(|key| key.call != attempt.origin) => {
                out.note(Note::new(&notes::IS_AT_IT, [client, n, nth]));
                answer(from, &attempt, ReplyBody::Refused(Refusal::InProgress), None, out);
            }
            Recognised::InProgress => self.join(attempt, now_us, out),
            Recognised::New if self.config.rules.stays_away(self.turned_away.has(&attempt)) => {
                self.turn_away(from, &attempt, &notes::STAYS_AWAY, out);
            }
            Recognised::New => self.take_in(from, attempt, now_us, out),
        }
    }

    /// Reports what the server's tables know of an attempt.
    fn report_lookup(&self, attempt: &Attempt, is_known: bool, recognised: Recognised, out: &mut Effects<Role>) {
        let nth = attempt.attempt.into();
        let skips = recognised != Recognised::New;
        if attempt.key.is_some() {
            out.decision(&decisions::LOOKS_UP_ID, [nth, is_known.into(), skips.into()]);
        } else if attempt.ask.has_effect() {
            out.decision(&decisions::FINDS_NO_ID, [nth]);
        }
        if !skips && self.turned_away.has(attempt) {
            out.decision(&decisions::FINDS_REJECTION, [nth, self.config.rules.stays_away(true).into()]);
        }
    }

    fn turn_away(&mut self, from: NodeId, attempt: &Attempt, why: &'static NoteKind, out: &mut Effects<Role>) {
        self.counts.turned_away += 1;
        self.turned_away.add(attempt);
        out.note(Note::new(why, of(attempt)));
        answer(from, attempt, ReplyBody::overloaded(self.config.retry_after_us), None, out);
    }

    /// Attaches a retry to the attempt already in progress.
    fn join(&mut self, attempt: Attempt, now_us: u64, out: &mut Effects<Role>) {
        let Some(key) = attempt.key else { return };
        let [client, n, nth] = of(&attempt);
        self.counts.recognised += 1;
        out.note(Note::new(&notes::JOINS, [client, n, nth]));
        let join = |job: &mut Job| {
            // Reply to the newest attempt, even if an older duplicate arrives late. Behind a middle tier that has retried or
            // restarted, the newest may have a different call id.
            if (attempt.id, attempt.attempt) > (job.attempt.id, job.attempt.attempt) {
                (job.from, job.attempt.id, job.attempt.attempt) = (attempt.id.client, attempt.id, attempt.attempt);
            }
            job.attempt.call_left_us = attempt.call_left_us;
            job.until_us = job.until_us.max(now_us.saturating_add(attempt.left_us));
            job.ends_us = job.ends_us.max(now_us.saturating_add(attempt.call_left_us));
        };
        match self.working.as_mut().filter(|job| job.attempt.key == Some(key)) {
            Some(job) => join(job),
            None => self.queue.change(key, join),
        }
    }

    fn take_in(&mut self, from: NodeId, attempt: Attempt, now_us: u64, out: &mut Effects<Role>) {
        let until_us = now_us.saturating_add(attempt.left_us);
        let ends_us = now_us.saturating_add(attempt.call_left_us);
        let job = Job { from, attempt, arrived_us: now_us, until_us, ends_us, failed: 0 };
        if let Some(key) = attempt.key {
            self.dedup.begin(key, attempt.ask);
        }
        let ([client, n, nth], waiting) = (of(&attempt), self.queue.len() as u64);
        let surplus = self.queue.push(job, self.config.order, self.config.capacity);
        out.decision(&decisions::CHECKS_QUEUE, [waiting, self.config.capacity.into(), surplus.is_some().into()]);
        if surplus != Some(job) {
            out.note(Note::new(&notes::QUEUES, [client, n, nth, waiting]));
        }
        if let Some(job) = surplus {
            self.send_away(&job, out);
        }
        if self.working.is_none() {
            self.begin_next(now_us, out);
        }
    }

    /// Effects have reached the disk. Under `dedup_apart`, their request ids are written only now.
    fn synced(&mut self, write: WriteId, out: &mut Effects<Role>) {
        let apart = !self.config.rules.kept_with_effect();
        let due = self.unsynced.partition_point(|effect| effect.write.0 <= write.0);
        for effect in self.unsynced.drain(..due) {
            self.observations.push(ServerEvent::Charged(effect.id, effect.balance));
            if let Some(key) = effect.key.filter(|_| apart) {
                out.persist(Record::Key { key, ask: effect.ask, balance: effect.balance, keep_us: effect.keep_us });
            }
        }
    }

    fn cancel(&mut self, id: CallId, now_us: u64, out: &mut Effects<Role>) {
        let mut gone = self.queue.cancel(id);
        let stops = self.working.is_some_and(|job| job.attempt.id == id && job.until_us != FOR_EVER);
        if stops {
            gone.extend(self.working.take());
            out.cancel_timer(Timer::Work);
        }
        gone.iter().for_each(|job| self.let_go(job));
        if !gone.is_empty() {
            out.note(Note::new(&notes::STOPS, [u64::from(id.client.0), u64::from(id.seq) + 1]));
        }
        if stops {
            self.begin_next(now_us, out);
        }
    }
}

fn answer(to: NodeId, attempt: &Attempt, says: ReplyBody, after: Option<WriteId>, out: &mut Effects<Role>) {
    out.send_after(to, Message::Reply { id: attempt.id, attempt: attempt.attempt, says }, after);
}
