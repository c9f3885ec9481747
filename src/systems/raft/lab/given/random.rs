//! Random logs for an exam question. They are the result of a history that follows Raft's rules, so they can really occur.

use netsplit_base::random::{Purpose, Sequence};
use netsplit_drawing::text::joined;

const SERVERS: usize = 5;
const ENTRIES_MAX: usize = 8;

/// The term of each entry, for each server.
type Logs = [Vec<u64>; SERVERS];

pub(super) fn text(seed: u64) -> String {
    let mut random = Sequence::new(seed, Purpose::Workload, 0);
    loop {
        let terms = random.range(3, 5);
        let mut logs = Logs::default();
        for term in 1..=terms {
            play_term(&mut logs, term, &mut random);
        }
        if is_worth_asking(&logs, terms) {
            let rows = (1..).zip(&logs).map(|(n, log)| format!("S{n}: {}", joined(log.iter().map(u64::to_string), " ")));
            return joined(rows, "\n");
        }
    }
}

/// A server that a majority would vote for leads the term. It appends entries, and crashes after some followers have a part of its log.
fn play_term(logs: &mut Logs, term: u64, random: &mut Sequence) {
    let electable = Vec::from_iter((0..SERVERS).filter(|server| has_majority(logs, *server)));
    let Some(&leader) = random.pick(&electable) else { return };
    for _ in 0..random.range(1, 3) {
        logs[leader].push(term);
    }
    let leaders_log = logs[leader].clone();
    for log in logs {
        let sent = &leaders_log[..random.range(1, leaders_log.len() as u64) as usize];
        let is_reached = term == 1 || random.chance(600_000);
        // A follower deletes entries only at a conflict.
        if is_reached && !log.starts_with(sent) {
            *log = sent.to_vec();
        }
    }
}

fn has_majority(logs: &Logs, candidate: usize) -> bool {
    let freshness = |log: &Vec<u64>| (log.last().copied(), log.len());
    logs.iter().filter(|voter| freshness(voter) <= freshness(&logs[candidate])).count() > SERVERS / 2
}

/// Whether the logs are short, conflict somewhere, and show every term, so that a student can reconstruct their history.
fn is_worth_asking(logs: &Logs, terms: u64) -> bool {
    let are_short = logs.iter().all(|log| log.len() <= ENTRIES_MAX);
    let conflict = logs.iter().any(|a| logs.iter().any(|b| !a.starts_with(b) && !b.starts_with(a)));
    let show_every_term = (1..=terms).all(|term| logs.iter().any(|log| log.contains(&term)));
    are_short && conflict && show_every_term
}
