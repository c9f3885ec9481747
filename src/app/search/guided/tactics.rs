//! When a run injects faults and makes requests. Each run has only a few tactics, as in swarm testing (Groce et al. 2012).

use super::coverage::{COMMIT, ELECTION, WRITE};
use super::draws::Draws;
use super::nemesis::Fault;
use netsplit_base::random::Sequence;

/// Moments that matter in most protocols, each with an answer. Many runs wait for them.
const USUAL: [(u64, Reaction); 5] = [
    (WRITE, Reaction::Fault(Fault::Reboot)),
    (ELECTION, Reaction::Fault(Fault::Isolate)),
    (ELECTION, Reaction::Fault(Fault::Partition)),
    (ELECTION, Reaction::Requests),
    (COMMIT, Reaction::Fault(Fault::Isolate)),
];

/// What follows an event.
#[derive(Clone, Copy)]
pub(super) enum Reaction {
    Fault(Fault),
    Requests,
}

/// A habit of a run, such as "crash a node after a rare event" or "cut off each new leader".
#[derive(Clone, Copy)]
pub struct Tactic<A> {
    /// The sign of the events that it answers; `None` for all events.
    sign: Option<u64>,
    odds: Odds,
    answer: A,
}

/// The chance that a tactic answers an event with its sign.
#[derive(Clone, Copy)]
enum Odds {
    Certain,
    /// In parts per million, whatever the event weighs.
    Fixed(u32),
    /// In thousandths, for an event of average weight. It may exceed 1,000, for events that weigh less.
    Weighted(u64),
}

impl<A> Tactic<A> {
    /// A tactic that ignores the weights of events, as a test needs. Without a chance it answers each event with the sign.
    pub fn fixed(sign: u64, chance_ppm: Option<u32>, answer: A) -> Tactic<A> {
        Tactic { sign: Some(sign), odds: chance_ppm.map_or(Odds::Certain, Odds::Fixed), answer }
    }

    /// A tactic that prefers the events that weigh more.
    fn weighted(sign: Option<u64>, rate: u64, answer: A) -> Tactic<A> {
        Tactic { sign, odds: Odds::Weighted(rate), answer }
    }

    /// The answer to an event with these signs, if it gets one.
    pub fn answer(&self, signs: &[u64], weight_ppm: u64, draws: &mut Sequence) -> Option<&A> {
        let most_ppm = if self.sign.is_some() { 800_000 } else { 200_000 };
        let answers = self.sign.is_none_or(|sign| signs.contains(&sign))
            && match self.odds {
                Odds::Certain => true,
                Odds::Fixed(ppm) => draws.chance(ppm),
                Odds::Weighted(rate) => draws.chance((weight_ppm * rate / 1_000).min(most_ppm) as u32),
            };
        answers.then_some(&self.answer)
    }
}

/// The tactics of a run. Some answer any event, and others wait for one of the known signs. `faults` is not empty.
pub(super) fn draw(faults: &[Fault], known_signs: &[u64], is_tight: bool, draws: &mut Sequence) -> Vec<Tactic<Reaction>> {
    let (kinds, rate) = (draws.one_of([0, 1, 1, 2, 3, 5, 8]), draws.magnitude(8, 250));
    let mut tactics = vec![Tactic::weighted(None, draws.magnitude(2, 125), Reaction::Requests)];
    tactics.extend((0..kinds).map(|_| Tactic::weighted(None, rate / kinds, Reaction::Fault(faults[draws.index(faults.len())]))));
    for (sign, answer) in USUAL {
        if draws.one_in(if is_tight { 2 } else { 4 }) {
            tactics.push(Tactic::weighted(Some(sign), draws.one_of([500, 4_000, 4_000]), answer));
        }
    }
    for _ in 0..draws.range(0, 3) {
        let Some(&sign) = draws.pick(known_signs) else { break };
        let answer = if draws.one_in(4) { Reaction::Requests } else { Reaction::Fault(faults[draws.index(faults.len())]) };
        tactics.push(Tactic::weighted(Some(sign), draws.one_of([125, 500, 1_000]), answer));
    }
    tactics
}
