//! The answer in sentences, and the election that tests it.

use super::facts::{Facts, longest};
use super::forecast::{Survivors, shared};
use crate::core::{Reads, Role, Timer};
use netsplit_base::NodeId;
use netsplit_drawing::frame::ViewFrame;
use netsplit_node::TimerName;
use netsplit_sim::kernel::timer_item;
use netsplit_sim::plan::Action;
use netsplit_toolkit::ViewInput;
use netsplit_toolkit::given::{Answers, GivenAnswer};
use netsplit_words::render::{capital, listed};

/// With more logs to repair than this, the caption names only their servers.
const DETAILED_MAX: usize = 4;

pub(super) fn of(input: &ViewInput<'_>, answers: Answers) -> Option<GivenAnswer> {
    let facts = Facts::of(input).filter(Facts::is_open)?;
    let [headline, reason] = summary(&facts, answers);
    if answers == Answers::Hidden || facts.is_busy() {
        return Some(GivenAnswer::new(headline, reason, String::new(), None));
    }
    let candidate = facts.selected();
    Some(GivenAnswer::new(headline, reason, caption(&facts, candidate), trial(&facts, candidate)))
}

/// Says or asks who can win, and which entries survive.
pub(super) fn summary(facts: &Facts<'_>, answers: Answers) -> [String; 2] {
    match answers {
        Answers::Shown => [winners(facts), survivors(facts)],
        Answers::Hidden => [facts.word("ask.winners"), facts.word("ask.survivors")],
    }
}

fn winners(facts: &Facts<'_>) -> String {
    let winners = facts.nodes().filter(|node| facts.possible_votes(*node) >= facts.majority());
    let names: Vec<String> = winners.map(|node| facts.name(node)).collect();
    match &names[..] {
        [] => facts.word("winners.none"),
        [only] => facts.say("winners.one", &[("node", only)]),
        _ if names.len() == facts.servers.len() => facts.word("winners.all"),
        [others @ .., last] => facts.say("winners.some", &[("others", &others.join(", ")), ("last", last)]),
    }
}

fn survivors(facts: &Facts<'_>) -> String {
    if longest(&facts.logs) == 0 {
        return facts.word("survive.empty");
    }
    let Survivors { next_election, always } = Survivors::of(&facts.logs);
    if next_election == 0 {
        return facts.word("survive.none");
    }
    let mut sentences = Vec::new();
    for (key, after, last) in [("survive.always", 0, always), ("survive.next", always, next_election)] {
        if last > after {
            let entries = surviving_entries(facts, after + 1, last);
            sentences.push(capital(facts.say(key, &[("entries", &entries), ("n", &(last - after).to_string())])));
        }
    }
    if facts.logs.iter().any(|log| shared(log, &facts.log(freshest(facts))[..next_election]) < log.len()) {
        sentences.push(facts.word("survive.others"));
    }
    sentences.join(" ")
}

/// Names a server that has the entries if another one has different entries at those indexes.
fn surviving_entries(facts: &Facts<'_>, first: usize, last: usize) -> String {
    let holder = freshest(facts);
    let entries = facts.entries(first, last);
    if agree_up_to(facts, last) {
        return entries;
    }
    facts.say("entries.of", &[("entries", &entries), ("node", &facts.name(holder))])
}

/// Whether no log conflicts with the most up-to-date one up to this index.
pub(super) fn agree_up_to(facts: &Facts<'_>, last: usize) -> bool {
    let best = facts.log(freshest(facts));
    facts.logs.iter().all(|log| shared(log, best) >= last.min(log.len()))
}

/// The first server with the most up-to-date log. It has every entry that survives.
pub(super) fn freshest(facts: &Facts<'_>) -> NodeId {
    let rank = |node: &NodeId| (facts.log(*node).last().copied(), facts.log(*node).len(), std::cmp::Reverse(node.0));
    facts.nodes().max_by_key(rank).unwrap_or(NodeId(0))
}

fn caption(facts: &Facts<'_>, candidate: NodeId) -> String {
    let name = facts.name(candidate);
    if facts.absence(candidate).is_some() {
        return facts.say("caption.absent", &[("node", &name)]);
    }
    let server = facts.servers[candidate.index()];
    let votes = facts.possible_votes(candidate);
    let has_lost = matches!(server.role(), Role::Candidate { .. }) && server.votes().len() == votes;
    let key = if has_lost {
        "caption.lost"
    } else if is_behind(facts, candidate) {
        "caption.behind"
    } else {
        "caption.votes"
    };
    let count = facts.say(key, &[("node", &name), ("share", &facts.share(votes))]);
    if votes < facts.majority() {
        return format!("{count} {}", facts.numbered("caption.needs", facts.majority() as u64));
    }
    format!("{count} {}", replacements(facts, candidate))
}

/// A leader's first entry follows its log, so it also displaces the entries of a log that is merely longer.
fn replacements(facts: &Facts<'_>, leader: NodeId) -> String {
    let mut names = Vec::new();
    let mut parts = Vec::new();
    for node in facts.nodes() {
        let log = facts.log(node);
        let kept = shared(log, facts.log(leader));
        if kept < log.len() {
            names.push(facts.name(node));
            parts.push(facts.say("entries.of", &[("entries", &facts.entries(kept + 1, log.len())), ("node", &facts.name(node))]));
        }
    }
    match parts.len() {
        0 => facts.word("caption.keeps"),
        1..=DETAILED_MAX => facts.say("caption.replaces", &[("entries", &listed(facts.lang(), &parts))]),
        _ => facts.say("caption.replaces-many", &[("nodes", &listed(facts.lang(), &names))]),
    }
}

/// Whether a server has missed an election, so that its next term may be taken.
fn is_behind(facts: &Facts<'_>, candidate: NodeId) -> bool {
    facts.nodes().any(|voter| facts.reaches(candidate, voter) && facts.term(voter) > facts.term(candidate))
}

/// `None` unless the election would go as announced. With leases, a server that has just started votes for nobody.
fn trial(facts: &Facts<'_>, candidate: NodeId) -> Option<(String, Action)> {
    let config = facts.servers[candidate.index()].config();
    let is_ready = facts.world.has_started(candidate) && facts.absence(candidate).is_none();
    if !is_ready || is_behind(facts, candidate) || config.reads == Reads::Lease {
        return None;
    }
    let hops = if config.pre_vote { 3 } else { 1 };
    let travel_us = facts.world.kernel().links.longest_delay_us().saturating_mul(hops);
    let asked_us = travel_us.saturating_add(facts.input.run.now_us() + facts.world.plan().disk.fsync_us_max);
    for rival in facts.input.run.brief_nodes().iter().filter(|node| !node.client && node.id != candidate) {
        if facts.absence(rival.id).is_none() && rival.timers.iter().any(|timer| timer.due_us <= asked_us) {
            return None;
        }
    }
    let label = facts.say("trial", &[("node", &facts.name(candidate))]);
    Some((label, Action::Choose(timer_item(candidate, Timer::Election.index()))))
}
