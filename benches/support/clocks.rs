//! Benchmarks of processes with logical clocks, and of timestamp operations alone.

use super::Work;
use netsplit_base::NodeId;
use netsplit_clock::Clocks;
use netsplit_clock::core::dvv::DvvSet;
use netsplit_clock::core::hlc::Hlc;
use netsplit_clock::core::itc::Stamp;
use netsplit_clock::core::lamport::Lamport;
use netsplit_clock::core::matrix::Matrix;
use netsplit_clock::core::{Order, Vector};
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_sim::plan::{Action, Plan, PlannedAction, Setting};
use netsplit_sim::trace::NoTrace;

/// Five processes with Lamport, vector and hybrid clocks. Each process event is one simulation event.
pub fn events(checking: bool) -> Work {
    let mut plan = Plan::new("clock", 5, 7);
    let settings = [("lamport", 1), ("vector", 1), ("hybrid", 1), ("every_us_min", 1_000), ("every_us_max", 4_000)];
    plan.settings = settings.map(|(name, value)| Setting { name: name.to_owned(), value }).into();
    play(&plan, checking, 200_000)
}

/// Causal broadcast while one of four processes is down, so that the others keep every message. The rate should not fall with `amount`.
pub fn backlog(amount: u64) -> Work {
    let mut plan = Plan::new("clock", 4, 7);
    let settings = [("broadcast", 1), ("every_us_min", 50_000), ("every_us_max", 100_000)];
    plan.settings = settings.map(|(name, value)| Setting { name: name.to_owned(), value }).into();
    plan.faults = vec![PlannedAction { at_us: 1_000_000, action: Action::Crash(NodeId(3)) }];
    play(&plan, true, amount)
}

fn play(plan: &Plan, checking: bool, amount: u64) -> Work {
    let mut run = CheckedWorld::<Clocks>::open(plan).expect("the plan opens");
    run.set_checking(checking);
    for _ in 0..amount {
        run.step_with(&mut NoTrace);
    }
    assert_eq!(run.violation_count(), 0);
    Work { amount, fingerprint: run.run_fingerprint().0 }
}

/// The receiver and sender of the nth message among eight processes.
fn pair(n: u64) -> (usize, usize) {
    ((n % 8) as usize, ((n * 5 + 3) % 8) as usize)
}

/// Each process in turn receives from another one: a tick at the sender, the maximum plus one at the receiver.
pub fn lamport() -> Work {
    let mut all = [Lamport::default(); 8];
    let amount = 20_000_000;
    for n in 0..amount {
        let (at, from) = pair(n);
        all[from] = all[from].ticked();
        all[at] = all[at].received(all[from]);
    }
    Work { amount, fingerprint: all[0].0.into() }
}

/// The same with hybrid clocks, on physical clocks that are up to 7 us apart.
pub fn hybrid() -> Work {
    let mut all = [Hlc::default(); 8];
    let amount = 20_000_000;
    for n in 0..amount {
        let (at, from) = pair(n);
        let physical = |of: usize| n / 4 + of as u64;
        all[from] = all[from].ticked(all[from].l.max(physical(from)));
        all[at] = all[at].received(all[from], all[at].l.max(all[from].l).max(physical(at)));
    }
    Work { amount, fingerprint: u128::from(all[0].l) << 64 | u128::from(all[0].c) }
}

/// The same with matrix clocks. The receiver merges the sender's matrix and checks which of its own events all have seen.
pub fn matrices() -> Work {
    let mut all: Vec<Matrix> = vec![Matrix::new(8); 8];
    let (amount, mut stable) = (1_000_000, 0u128);
    for n in 0..amount {
        let (at, from) = pair(n);
        let count = all[from].get(from, from) + 1;
        all[from].see(from, from, count);
        let sent = all[from].clone();
        all[at].merge(&sent, at);
        (0..8).for_each(|of| all[at].see(at, of, sent.get(from, of)));
        stable += u128::from(all[at].seen_by_all(from));
    }
    Work { amount, fingerprint: stable }
}

/// Versions of an object at three servers: a write that has read what its server had, and the next server takes it over; every
/// fourth write has read nothing, and is a sibling.
pub fn versions() -> Work {
    let mut all: Vec<DvvSet<u16, u64>> = vec![DvvSet::default(); 3];
    let (amount, mut siblings) = (300_000, 0u128);
    for n in 0..amount {
        let (at, next) = ((n % 3) as usize, ((n + 1) % 3) as usize);
        let read = if n % 4 == 0 { Default::default() } else { all[at].join() };
        all[at] = all[at].updated(&DvvSet::with(&read, vec![n]), at as u16);
        all[next] = all[next].sync(&all[at]);
        siblings += all[next].values().len() as u128;
    }
    Work { amount, fingerprint: siblings }
}

/// Each process in turn receives from another one: a merge, a tick, and a comparison with a third.
pub fn vectors() -> Work {
    let mut all: Vec<Vector<u16>> = vec![Vector::new(); 8];
    let (amount, mut concurrent) = (1_000_000u64, 0u128);
    for n in 0..amount as usize {
        let (at, from, third) = (n % 8, (n * 5 + 3) % 8, (n * 3 + 1) % 8);
        let sent = all[from].ticked(from as u16);
        all[at].merge(&sent);
        all[at].tick(at as u16);
        concurrent += (all[at].compare(&all[third]) == Order::Concurrent) as u128;
    }
    Work { amount, fingerprint: concurrent << 64 | u128::from(all[0].get(&0)) }
}

/// The same with interval trees, of stamps that share the interval by forks.
pub fn trees() -> Work {
    let mut all = vec![Stamp::seed()];
    while all.len() < 8 {
        let (kept, given) = all[0].fork();
        all[0] = kept;
        all.push(given);
        all.rotate_left(1);
    }
    let (amount, mut greatest) = (200_000u64, 0);
    for n in 0..amount as usize {
        let (at, from) = (n % 8, (n * 5 + 3) % 8);
        let sent = all[from].event().expect("it owns a part");
        let received = all[at].join(&sent.peek()).and_then(|joined| joined.event()).expect("parts are disjoint");
        greatest = greatest.max(received.event.max());
        all[at] = received;
    }
    Work { amount, fingerprint: u128::from(greatest) }
}
