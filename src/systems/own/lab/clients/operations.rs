//! The operations of a workload in Maelstrom's proportions. They depend only on the seed, so all branches of a run share them.

use crate::core::design::{Design, Workload};
use crate::core::txn::TxnStep;
use crate::core::workload::Op;
use netsplit_base::random::{Purpose, Sequence};
use netsplit_contract::keys;

/// The number of operations after which `lin-kv` takes a new key. It bounds the judge's search.
const OPERATIONS_PER_KEY: usize = 50;
/// One of this many reads returns to an earlier key.
const READS_PER_OLD_KEY: u64 = 4;

/// The operations that have been drawn so far.
#[derive(Debug, Default)]
pub(crate) struct Operations {
    /// Each operation with the number of keys that have been in use up to it.
    ops: Vec<(Op, u32)>,
    /// The keys in use, each with the number of its writes.
    keys: Vec<(u32, u32)>,
    retired_keys: u32,
    elements: i64,
}

impl Operations {
    /// The operation with this number among those of all clients.
    pub(crate) fn op(&mut self, design: &Design, number: usize) -> Op {
        self.keys.extend((self.keys.len() as u32..design.options.key_count).map(|key| (key, 0)));
        while self.ops.len() <= number {
            let op = self.draw(design, &mut Sequence::new(design.seed, Purpose::Workload, !(self.ops.len() as u64)));
            self.ops.push((op, self.keys_so_far(design)));
        }
        self.ops[number].0.clone()
    }

    /// A read of the `n`-th newest key among those of the first `count` operations.
    pub(crate) fn read_again(&self, design: &Design, count: usize, n: u32) -> Option<Op> {
        let key = self.ops.get(count.checked_sub(1)?)?.1.checked_sub(n + 1)?;
        Some(match design.workload {
            Workload::LinKv => Op::Read { key: keys::LETTERS + key },
            workload => Op::Txn([TxnStep::new(workload == Workload::TxnListAppend, key, None)].into()),
        })
    }

    fn keys_so_far(&self, design: &Design) -> u32 {
        match design.workload {
            Workload::LinKv => (self.ops.len() / OPERATIONS_PER_KEY) as u32 + 1,
            _ => design.options.key_count + self.retired_keys,
        }
    }

    /// Any earlier key, for some of the reads. An outage can outlast the keys in use, and only old ones show what it has lost.
    fn old_key(&self, design: &Design, draws: &mut Sequence) -> Option<u32> {
        let returns = design.policy.provokes_bugs && draws.range(1, READS_PER_OLD_KEY) == 1;
        returns.then(|| draws.range(0, u64::from(self.keys_so_far(design)) - 1) as u32)
    }

    fn draw(&mut self, design: &Design, draws: &mut Sequence) -> Op {
        let reads = draws.range(0, 1) == 0;
        match design.workload {
            Workload::Echo => Op::EchoText(draws.range(0, 127) as i64),
            Workload::UniqueIds => Op::Generate,
            Workload::Broadcast if reads => Op::ReadMessages,
            Workload::Broadcast => Op::Broadcast(self.element()),
            Workload::GSet if reads => Op::ReadSet,
            Workload::GSet => Op::Insert(self.element()),
            Workload::GCounter if draws.range(0, 2) == 0 => Op::Add(draws.range(0, 4) as i64),
            Workload::PnCounter if !reads => Op::Add(draws.range(0, 9) as i64 - 5),
            Workload::GCounter | Workload::PnCounter => Op::ReadCounter,
            Workload::LinKv => self.register_op(design, reads, draws),
            Workload::Kafka => self.log_op(design, reads, draws),
            Workload::TxnListAppend | Workload::TxnRwRegister => self.transaction(design, draws),
            Workload::Election | Workload::Nothing | Workload::Lock => Op::Acquire,
        }
    }

    fn element(&mut self) -> i64 {
        self.elements += 1;
        self.elements - 1
    }

    /// The keys start after those that sentences name by a letter, so that a user finds their numbers in the logs.
    fn register_op(&self, design: &Design, reads: bool, draws: &mut Sequence) -> Op {
        let key = keys::LETTERS + self.keys_so_far(design) - 1;
        let [from, to] = [(); 2].map(|()| draws.range(0, 4) as i64);
        match draws.range(0, 2) {
            _ if reads => Op::Read { key: self.old_key(design, draws).map_or(key, |old| keys::LETTERS + old) },
            0 => Op::Write { key, value: to },
            _ => Op::Cas { key, from, to },
        }
    }

    /// Asking for committed offsets also assigns the keys to the client.
    fn log_op(&mut self, design: &Design, reads: bool, draws: &mut Sequence) -> Op {
        if draws.range(0, 7) == 0 {
            let mut keys = Vec::from([(); 2].map(|()| self.access(design, true, draws).0));
            keys.dedup();
            return Op::ListCommitted(keys.into());
        }
        match self.access(design, reads, draws) {
            (key, Some(message)) => Op::Send { key, message },
            (key, None) => Op::Poll { from: [(key, 0)].into(), is_final: false },
        }
    }

    fn transaction(&mut self, design: &Design, draws: &mut Sequence) -> Op {
        let steps = (0..draws.range(1, design.options.max_txn_length.into())).map(|_| {
            let (key, value) = self.access(design, draws.range(0, 1) == 0, draws);
            let key = if value.is_none() { self.old_key(design, draws).unwrap_or(key) } else { key };
            TxnStep::new(design.workload == Workload::TxnListAppend, key, value)
        });
        Op::Txn(steps.collect())
    }

    /// A key, and for a write its next value. Each key in use is half as likely as the previous one, so conflicts are common.
    fn access(&mut self, design: &Design, reads: bool, draws: &mut Sequence) -> (u32, Option<i64>) {
        let options = design.options;
        let (key, writes) = &mut self.keys[(draws.next_u64().trailing_zeros() % options.key_count) as usize];
        if reads {
            return (*key, None);
        }
        if *writes == options.max_writes_per_key {
            (*key, *writes) = (options.key_count + self.retired_keys, 0);
            self.retired_keys += 1;
        }
        *writes += 1;
        (*key, Some((*writes).into()))
    }
}
