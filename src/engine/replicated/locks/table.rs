//! The lock table: a state machine that applies commands in log order and uses the log index as the revision. It never reads a
//! clock; lease expiry is an ordinary command proposed by the leader.
//!
//! It follows etcd's `concurrency.Mutex` and ZooKeeper's recipes. A client that wants a lock creates an entry attached to its
//! lease. Entries queue by creation revision; the first holds the lock, and its revision is the fencing token. Each waiter
//! watches the previous entry and checks again when it is removed. Lock-delay and sequencers come from Chubby (Burrows 2006,
//! 2.4).

use super::command::{Command, CommandResult, DELAY, Lease, Mode, QueuePosition, Revision, Sequencer};
use litemap::LiteMap;
use netsplit_base::encode::list;
use netsplit_base::{NodeMap, encode_fields};
use std::collections::BTreeSet;

/// An entry in a lock's queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Waiter {
    /// The entry is removed when this lease ends.
    pub lease: Lease,
    /// Identifies the entry within its lease, so that a retry finds it after a lost response.
    pub number: u32,
    /// Creation revision, which orders the queue and serves as the fencing token.
    pub created: Revision,
    /// Exclusive or shared.
    pub mode: Mode,
}

encode_fields!(Waiter { lease, number, created, mode });

/// The renewal state of an active lease.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LeaseState {
    /// Revision of the last grant or renewal.
    pub renewed: Revision,
    /// When it ends by the client's wall clock, in microseconds. Correct rules never read it.
    pub until_wall_us: i64,
}

encode_fields!(LeaseState { renewed, until_wall_us });

#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Lock {
    /// Sorted by creation revision.
    queue: Vec<Waiter>,
    /// During a lock-delay, the revision at which the holder's lease expired.
    delayed: Option<Revision>,
}

encode_fields!(Lock { queue, delayed });

/// A client's ended leases, remembered so that a delayed keep-alive cannot revive one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Ended {
    /// Operations with lower numbers no longer request leases.
    oldest: u32,
    /// The remaining operations whose leases have ended.
    ops: BTreeSet<u32>,
}

encode_fields!(Ended { oldest, ops });

impl Ended {
    fn forget_before(&mut self, oldest: u32) {
        self.oldest = self.oldest.max(oldest);
        self.ops = self.ops.split_off(&self.oldest);
    }

    fn has(&self, op: u32) -> bool {
        op < self.oldest || self.ops.contains(&op)
    }
}

/// All locks and leases.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Table {
    /// How many may hold a lock at once, of those that want it exclusively: 1 is a lock, more a semaphore.
    permits: usize,
    /// Whether a lock whose holder's lease ran out is delayed.
    lock_delay: bool,
    leases: LiteMap<Lease, LeaseState>,
    ended: NodeMap<Ended>,
    locks: LiteMap<u32, Lock>,
    /// Number of entries removed plus delays ended. Like all state here, it is determined by the log.
    freed: u64,
}

encode_fields!(Table { leases => list(leases.iter()), ended, locks => list(locks.iter()); skip permits, lock_delay, freed });

/// Accessors.
impl Table {
    /// A table without locks. `permits` is at least 1.
    pub fn new(permits: usize, lock_delay: bool) -> Table {
        let (leases, ended, locks) = (LiteMap::new(), NodeMap::new(), LiteMap::new());
        Table { permits: permits.max(1), lock_delay, leases, ended, locks, freed: 0 }
    }

    /// A table of the same kind without locks.
    pub fn emptied(&self) -> Table {
        Table::new(self.permits, self.lock_delay)
    }

    /// All active leases.
    pub fn leases(&self) -> impl ExactSizeIterator<Item = (Lease, LeaseState)> + '_ {
        self.leases.iter().map(|(lease, state)| (*lease, *state))
    }

    /// The renewal state of a lease; `None` if it has ended.
    pub fn life(&self, lease: Lease) -> Option<LeaseState> {
        self.leases.get(&lease).copied()
    }

    /// Number of entries removed plus delays ended so far. Each may wake a waiter.
    pub fn freed(&self) -> u64 {
        self.freed
    }

    /// Locks that have a queue or are in a lock-delay.
    pub fn names(&self) -> impl Iterator<Item = u32> + '_ {
        self.locks.iter().filter(|(_, lock)| !lock.queue.is_empty() || lock.delayed.is_some()).map(|(name, _)| *name)
    }

    /// The queue of a lock, holders first.
    pub fn queue(&self, name: u32) -> &[Waiter] {
        self.locks.get(&name).map_or(&[], |lock| &lock.queue)
    }

    /// How many of the queue hold the lock.
    pub fn holders(&self, name: u32) -> usize {
        self.locks.get(&name).map_or(0, |lock| if lock.delayed.is_some() { 0 } else { front(&lock.queue, self.permits) })
    }

    /// The revision at which the current lock-delay began, if there is one.
    pub fn delayed(&self, name: u32) -> Option<Revision> {
        self.locks.get(&name)?.delayed
    }

    /// The queue position for the entry created at this revision, whether or not it still exists.
    pub fn place(&self, name: u32, created: Revision, mode: Mode) -> QueuePosition {
        let queue = self.queue(name);
        let at = queue.iter().take_while(|waiter| waiter.created < created).count();
        let exists = queue.get(at).is_some_and(|waiter| waiter.created == created);
        let before = self.in_the_way(&queue[..at], mode).map(|waiter| waiter.created);
        let before = before.or(self.delayed(name).map(|_| DELAY));
        QueuePosition { created, exists, before }
    }

    /// The entry that blocks a waiter, given those ahead of it: the last writer for a reader, the previous entry for a writer.
    /// A semaphore has no single blocker; any entries may leave to free a permit.
    fn in_the_way<'a>(&self, before: &'a [Waiter], mode: Mode) -> Option<&'a Waiter> {
        match mode {
            Mode::Shared => before.iter().rfind(|waiter| waiter.mode == Mode::Exclusive),
            Mode::Exclusive if before.iter().any(|waiter| waiter.mode == Mode::Shared) => before.last(),
            Mode::Exclusive => before.get(before.len().checked_sub(self.permits)?),
        }
    }

    /// Whether to wake a waiter: `watched` is gone or, for a semaphore, a permit is available.
    pub fn wakes(&self, name: u32, watched: Revision, created: Revision, mode: Mode) -> bool {
        if self.permits > 1 {
            return self.place(name, created, mode).before.is_none();
        }
        match watched {
            DELAY => self.delayed(name).is_none(),
            _ => !self.queue(name).iter().any(|waiter| waiter.created == watched),
        }
    }

    /// The sequencer that a holder presents to servers.
    pub fn sequencer(&self, name: u32, created: Revision) -> Option<Sequencer> {
        let holder = self.queue(name).iter().take(self.holders(name)).find(|waiter| waiter.created == created)?;
        Some(Sequencer { name, mode: holder.mode, generation: holder.created })
    }

    /// Whether a sequencer still belongs to a holder. Servers check this before they act.
    pub fn is_valid(&self, shown: Sequencer) -> bool {
        self.sequencer(shown.name, shown.generation) == Some(shown)
    }
}

/// Number of holders at the front of a queue: writers up to the permit count, or the readers before the first writer.
fn front(queue: &[Waiter], permits: usize) -> usize {
    match queue.first().map(|first| first.mode) {
        None => 0,
        Some(Mode::Exclusive) => queue.iter().take(permits).take_while(|waiter| waiter.mode == Mode::Exclusive).count(),
        Some(Mode::Shared) => queue.iter().take_while(|waiter| waiter.mode == Mode::Shared).count(),
    }
}

/// Input handling.
impl Table {
    /// Applies the command at a log index. An invalid command changes nothing.
    pub fn apply(&mut self, revision: Revision, command: Command) -> CommandResult {
        match command {
            Command::Grant { lease, older, nth, until_wall_us } => {
                let ended = self.ended.entry(lease.client).or_default();
                ended.forget_before(lease.op.saturating_sub(older.into()));
                let lives = self.leases.contains_key(&lease) || !ended.has(lease.op);
                self.live(revision, (lease, nth), until_wall_us, lives)
            }
            Command::KeepAlive { lease, nth, until_wall_us } => {
                let lives = self.leases.contains_key(&lease);
                self.live(revision, (lease, nth), until_wall_us, lives)
            }
            Command::End(lease) => {
                self.end(lease, None);
                CommandResult::Ended(lease)
            }
            Command::Expire { lease, renewed } => {
                if self.life(lease).is_some_and(|state| state.renewed == renewed) {
                    self.end(lease, Some(revision));
                }
                CommandResult::Done
            }
            Command::Enqueue { name, lease, number, mode } => {
                CommandResult::Place(self.enqueue(revision, name, (lease, number), mode))
            }
            Command::Look { name, created, mode } => CommandResult::Place(self.place(name, created, mode)),
            Command::Undelay { name, since } => {
                if let Some(lock) = self.locks.get_mut(&name).filter(|lock| lock.delayed == Some(since)) {
                    lock.delayed = None;
                    self.freed += 1;
                }
                CommandResult::Done
            }
            Command::Check(shown) => CommandResult::Checked { shown, valid: self.is_valid(shown) },
        }
    }

    /// Handles a grant or keep-alive and reports whether the lease is active.
    fn live(&mut self, revision: Revision, (lease, nth): (Lease, u32), until_wall_us: i64, lives: bool) -> CommandResult {
        if lives {
            self.leases.insert(lease, LeaseState { renewed: revision, until_wall_us });
        }
        CommandResult::Lives { lease, nth, lives }
    }

    fn enqueue(&mut self, revision: Revision, name: u32, (lease, number): (Lease, u32), mode: Mode) -> QueuePosition {
        if !self.leases.contains_key(&lease) {
            return QueuePosition { created: 0, exists: false, before: None };
        }
        let queue = &mut self.locks.entry(name).or_default().queue;
        let known = queue.iter().find(|waiter| (waiter.lease, waiter.number) == (lease, number)).copied();
        let entry = known.unwrap_or(Waiter { lease, number, created: revision, mode });
        if known.is_none() {
            queue.push(entry);
        }
        self.place(name, entry.created, entry.mode)
    }

    /// Ends a lease. `expired` is the revision of its expiry, or `None` if it was revoked.
    fn end(&mut self, lease: Lease, expired: Option<Revision>) {
        self.leases.remove(&lease);
        let ended = self.ended.entry(lease.client).or_default();
        if !ended.has(lease.op) {
            ended.ops.insert(lease.op);
        }
        let (permits, delays) = (self.permits, self.lock_delay);
        for (_, lock) in self.locks.iter_mut() {
            let holders = if lock.delayed.is_some() { 0 } else { front(&lock.queue, permits) };
            let left_alone = holders == 1 && lock.queue.first().is_some_and(|first| first.lease == lease);
            if left_alone && delays && expired.is_some() {
                lock.delayed = expired;
            }
            let before = lock.queue.len();
            lock.queue.retain(|waiter| waiter.lease != lease);
            self.freed += (before - lock.queue.len()) as u64;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_base::NodeId;
    use proptest::prelude::*;
    use proptest::test_runner::FileFailurePersistence;

    const NAME: u32 = 0;

    fn lease(op: u32) -> Lease {
        Lease { client: NodeId(9), op }
    }

    fn grant(op: u32) -> Command {
        Command::Grant { lease: lease(op), older: u16::MAX, nth: 0, until_wall_us: 0 }
    }

    fn enqueue(table: &mut Table, revision: Revision, op: u32, mode: Mode) -> QueuePosition {
        table.apply(revision, grant(op));
        match table.apply(revision, Command::Enqueue { name: NAME, lease: lease(op), number: 0, mode }) {
            CommandResult::Place(place) => place,
            other => panic!("{other:?}"),
        }
    }

    fn queue_of(n: u32) -> Table {
        let mut table = Table::new(1, false);
        for op in 1..=n {
            enqueue(&mut table, op.into(), op, Mode::Exclusive);
        }
        table
    }

    fn place(table: &Table, created: Revision) -> (bool, Option<Revision>) {
        let place = table.place(NAME, created, Mode::Exclusive);
        (place.exists, place.before)
    }

    /// The last renewal, which an expiry must name.
    fn expire(table: &mut Table, revision: Revision, op: u32) {
        let renewed = table.life(lease(op)).map_or(0, |state| state.renewed);
        table.apply(revision, Command::Expire { lease: lease(op), renewed });
    }

    #[test]
    fn a_waiter_whose_lease_expired_does_not_get_the_lock() {
        let mut table = queue_of(2);
        expire(&mut table, 3, 2);
        table.apply(4, Command::End(lease(1)));
        assert_eq!(place(&table, 2), (false, None), "nobody is before it, and yet it holds nothing");
    }

    #[test]
    fn a_renewed_lease_does_not_expire() {
        let mut table = queue_of(1);
        let sign = Command::KeepAlive { lease: lease(1), nth: 1, until_wall_us: 0 };
        assert_eq!(table.apply(2, sign), CommandResult::Lives { lease: lease(1), nth: 1, lives: true });
        table.apply(3, Command::Expire { lease: lease(1), renewed: 1 });
        assert_eq!(place(&table, 1), (true, None), "the leader that said so did not know of the last keep-alive");
        table.apply(4, Command::Expire { lease: lease(1), renewed: 2 });
        assert_eq!(table.apply(5, sign), CommandResult::Lives { lease: lease(1), nth: 1, lives: false });
    }

    #[test]
    fn a_lease_that_has_ended_stays_so_however_late_a_keep_alive_comes() {
        let refused = |op| CommandResult::Lives { lease: lease(op), nth: 0, lives: false };
        for expired in [true, false] {
            let mut table = queue_of(2);
            if expired {
                expire(&mut table, 3, 1)
            } else {
                _ = table.apply(3, Command::End(lease(1)))
            };
            assert_eq!(table.apply(4, grant(1)), refused(1), "its first keep-alive was delayed");
            assert_eq!(enqueue(&mut table, 5, 1, Mode::Exclusive), QueuePosition { created: 0, exists: false, before: None });
            assert_eq!(table.queue(NAME).len(), 1, "and nobody waits behind it");
        }
    }

    /// The record of ended leases stays small, because clients report which ones they will no longer request.
    #[test]
    fn results_that_a_client_cannot_request_again_are_dropped() {
        let mut table = queue_of(3);
        (1..=3).for_each(|op| _ = table.apply(4, Command::End(lease(op))));
        let next = |op, older| Command::Grant { lease: lease(op), older, nth: 0, until_wall_us: 0 };
        table.apply(5, next(7, 0));
        assert_eq!(table.ended[&NodeId(9)], Ended { oldest: 7, ops: BTreeSet::new() });
        for late in [grant(2), next(6, 0)] {
            assert!(matches!(table.apply(6, late), CommandResult::Lives { lives: false, .. }));
        }
        assert!(
            matches!(table.apply(7, grant(7)), CommandResult::Lives { lives: true, .. }),
            "one that lives is not ended by it"
        );
    }

    #[test]
    fn a_command_that_frees_no_lock_wakes_no_waiter() {
        let mut table = queue_of(2);
        table.apply(3, grant(8));
        for (revision, command, freed) in [
            (4, Command::End(lease(8)), 0),
            (5, Command::End(lease(1)), 1),
            (6, Command::End(lease(1)), 1),
            (7, Command::Undelay { name: NAME, since: 1 }, 1),
            (8, Command::Expire { lease: lease(2), renewed: 1 }, 1),
            (9, Command::Expire { lease: lease(2), renewed: 2 }, 2),
        ] {
            table.apply(revision, command);
            assert_eq!(table.freed(), freed, "{command:?}");
        }
    }

    #[test]
    fn a_lost_answer_leaves_no_second_entry_if_the_number_is_the_same() {
        let mut table = Table::new(1, false);
        let first = enqueue(&mut table, 1, 7, Mode::Exclusive);
        assert_eq!(enqueue(&mut table, 2, 7, Mode::Exclusive), first);
        let again = Command::Enqueue { name: NAME, lease: lease(7), number: 1, mode: Mode::Exclusive };
        assert_eq!(
            table.apply(3, again),
            CommandResult::Place(QueuePosition { created: 3, exists: true, before: Some(1) }),
            "an orphan is in the way"
        );
        table.apply(4, Command::End(lease(7)));
        assert!(table.queue(NAME).is_empty());
    }

    #[test]
    fn a_lock_whose_holder_vanished_is_delayed_and_one_that_was_given_back_is_not() {
        for expired in [true, false] {
            let mut table = Table::new(1, true);
            for op in 1..=2 {
                enqueue(&mut table, op.into(), op, Mode::Exclusive);
            }
            if expired {
                expire(&mut table, 3, 1)
            } else {
                _ = table.apply(3, Command::End(lease(1)))
            };
            let before = expired.then_some(DELAY);
            assert_eq!((table.delayed(NAME).is_some(), place(&table, 2)), (expired, (true, before)));
            table.apply(4, Command::Undelay { name: NAME, since: 2 });
            assert_eq!(place(&table, 2), (true, before), "that was another delay");
            table.apply(5, Command::Undelay { name: NAME, since: 3 });
            assert_eq!(place(&table, 2), (true, None));
        }
    }

    #[test]
    fn a_sequencer_is_valid_as_long_as_its_holder_holds() {
        let mut table = queue_of(2);
        let shown = table.sequencer(NAME, 1).expect("it holds the lock");
        assert!(table.is_valid(shown) && table.sequencer(NAME, 2).is_none());
        expire(&mut table, 3, 1);
        let next = table.sequencer(NAME, 2).expect("it is next");
        assert!(!table.is_valid(shown) && next.generation > shown.generation);
    }

    /// Lock waiters watch the previous entry, semaphore waiters wake when they get a permit, and readers wait for writers.
    #[test]
    fn a_waiter_is_blocked_by_earlier_conflicting_entries() {
        let table = queue_of(3);
        assert_eq!([1, 2, 3].map(|created| place(&table, created).1), [None, Some(1), Some(2)]);
        let mut two = Table::new(2, false);
        for op in 1..=4 {
            enqueue(&mut two, op.into(), op, Mode::Exclusive);
        }
        assert_eq!([1, 2, 3, 4].map(|created| place(&two, created).1), [None, None, Some(1), Some(2)]);
        two.apply(5, Command::End(lease(2)));
        let woken = [(3, 1), (4, 2)].map(|(created, watched)| two.wakes(NAME, watched, created, Mode::Exclusive));
        assert_eq!(woken, [true, false], "one permit is free");
        let mut mixed = Table::new(1, false);
        let modes = [Mode::Shared, Mode::Shared, Mode::Exclusive, Mode::Shared, Mode::Exclusive];
        let before: Vec<_> = (1..).zip(modes).map(|(op, mode)| enqueue(&mut mixed, op.into(), op, mode).before).collect();
        assert_eq!(before, [None, None, Some(2), Some(3), Some(4)]);
        assert_eq!(mixed.holders(NAME), 2);
    }

    fn commands() -> impl Strategy<Value = Vec<Command>> {
        let (op, number, name) = (0..12u32, 0..2u32, 0..2u32);
        let mode = prop_oneof![Just(Mode::Exclusive), Just(Mode::Shared)];
        let command = prop_oneof![
            3 => op.clone().prop_map(grant),
            1 => op.clone().prop_map(|op| Command::KeepAlive { lease: lease(op), nth: 1, until_wall_us: 0 }),
            2 => op.clone().prop_map(|op| Command::End(lease(op))),
            2 => (op.clone(), 0..100u64).prop_map(|(op, renewed)| Command::Expire { lease: lease(op), renewed }),
            4 => (name.clone(), op, number, mode).prop_map(|(name, op, number, mode)| Command::Enqueue { name, lease: lease(op), number, mode }),
            1 => (name, 0..100u64).prop_map(|(name, since)| Command::Undelay { name, since }),
        ];
        proptest::collection::vec(command, 1..120)
    }

    fn holders(table: &Table, name: u32) -> Vec<Waiter> {
        table.queue(name)[..table.holders(name)].to_vec()
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_failure_persistence(FileFailurePersistence::WithSource("seeds")))]

        /// The holders are either writers, up to the permit count, or only readers. They acquire in revision order and are
        /// never displaced. A waiter that becomes a holder is woken by its watch. One ended lease wakes one writer, as long as
        /// no readers wait and no client queues twice.
        #[test]
        fn grants_follow_the_order_of_creation(commands in commands(), permits in 1usize..3, lock_delay: bool) {
            // A semaphore is not delayed: with the delay all its permits would become free at once.
            let mut table = Table::new(permits, lock_delay && permits == 1);
            let mut latest = [0; 2];
            for (n, command) in commands.into_iter().enumerate() {
                let revision = n as u64 + 1;
                // Give expiries and delay ends revisions that make them take effect.
                let command = match command {
                    Command::Expire { lease, renewed } if renewed % 2 == 0 => {
                        Command::Expire { lease, renewed: table.life(lease).map_or(0, |state| state.renewed) }
                    }
                    Command::Undelay { name, .. } => Command::Undelay { name, since: table.delayed(name).unwrap_or(0) },
                    other => other,
                };
                let (old, before) = (table.clone(), [holders(&table, 0), holders(&table, 1)]);
                let answer = table.apply(revision, command);
                for name in 0..2u32 {
                    let now = holders(&table, name);
                    let writers = now.iter().filter(|holder| holder.mode == Mode::Exclusive).count();
                    prop_assert!(writers == 0 || (writers == now.len() && writers <= permits));
                    prop_assert!(table.queue(name).windows(2).all(|pair| pair[0].created < pair[1].created));
                    let watched = |waiter: &Waiter| old.place(name, waiter.created, waiter.mode).before;
                    let woken = |waiter: &Waiter| {
                        watched(waiter).is_some_and(|watched| table.wakes(name, watched, waiter.created, waiter.mode))
                    };
                    for holder in now.iter().filter(|holder| !before[name as usize].contains(holder)) {
                        prop_assert!(holder.created > latest[name as usize], "in order: {:?}", holder);
                        let asked = matches!(answer, CommandResult::Place(place) if place.created == holder.created);
                        prop_assert!(asked || woken(holder), "{:?} {:?}", command, holder);
                        prop_assert_eq!(table.place(name, holder.created, holder.mode).before, None);
                        latest[name as usize] = holder.created;
                    }
                    let queue = old.queue(name);
                    let alone = |waiter: &Waiter| queue.iter().filter(|other| other.lease == waiter.lease).count() == 1;
                    if queue.iter().all(|waiter| waiter.mode == Mode::Exclusive && alone(waiter)) {
                        prop_assert!(table.queue(name).iter().filter(|waiter| woken(waiter)).count() <= 1);
                    }
                }
            }
        }

        /// Commands are deterministic and idempotent, which is all a log requires of a state machine without client sessions.
        #[test]
        fn the_same_log_makes_the_same_table(commands in commands()) {
            let (mut once, mut twice) = (Table::new(1, true), Table::new(1, true));
            for (n, command) in commands.iter().enumerate() {
                let revision = n as u64 + 1;
                once.apply(revision, *command);
                twice.apply(revision, *command);
                let before = twice.clone();
                if !matches!(command, Command::Grant { .. } | Command::KeepAlive { .. }) {
                    twice.apply(revision + 1, *command);
                }
                prop_assert_eq!(&before, &twice);
            }
            prop_assert_eq!(once, twice);
        }
    }
}
