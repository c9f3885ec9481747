//! The conditions of two-phase commit's texts. They rest on what the nodes have noted, and not on the ledger that is drawn.

use super::headline::Headline;
use super::observer::{Noted, Observer};
use super::template::{Arguments, parse};
use netsplit_base::NodeId;
use netsplit_sim::plan::Action;

const COORDINATOR: NodeId = NodeId(0);
/// The notes with which a participant ends its doubt.
const DECISIONS: [&str; 3] = ["commit.commits", "commit.aborts", "commit.aborts-alone"];

pub(super) fn condition(key: &str, run: &Observer<'_>, said: &Arguments) -> Option<bool> {
    let is_in_doubt = |node: NodeId| run.role(node) == "in-doubt";
    Some(match key.strip_prefix("commit.")? {
        "service.locked" => run.members().into_iter().any(is_in_doubt),
        "service.in-doubt" => {
            let number = said.number("n") as u64;
            is_in_doubt(run.node(said, "node")) && may_doubt(run, run.node(said, "node"), number) && is_decided(run, number)
        }
        "meaning.in-doubt" => !run.list(said, "who").is_empty() && run.list(said, "who").into_iter().all(is_in_doubt),
        "meaning.blocked" => is_in_doubt(run.node(said, "me")),
        "meaning.missing-vote" => run.has_just_noted(COORDINATOR, "commit.misses-votes"),
        "meaning.presumed" => run.has_just_noted(COORDINATOR, "commit.presumes-abort"),
        "meaning.locked" => run.recent("commit.finds-lock").is_some_and(|note| is_in_doubt(note.node)),
        _ => return None,
    })
}

/// Whether a transaction of this client could commit.
pub(super) fn has_route(run: &Observer<'_>, client: NodeId) -> bool {
    run.reaches(client, COORDINATOR) && run.reached_by(COORDINATOR) == run.members().len()
}

/// The cards and cells must be about the latest transaction. Only the time in doubt may be that of an older one, which it names.
pub(super) fn headline(run: &Observer<'_>, headline: &Headline) -> Option<bool> {
    let is_true = match headline.kind() {
        "doubt" => doubt(run, &headline.label)?,
        "result" => client(run, run.run.cluster().client(0), &headline.label)?,
        "decision" => disk(run, headline.label.split_once("C's disk: ")?.1)?,
        "node" if headline.index()? == COORDINATOR.0 => headline.label.starts_with("C, coordinator"),
        "node" if run.view(NodeId(headline.index()?)).client => {
            client(run, NodeId(headline.index()?), headline.label.splitn(3, ' ').nth(2).unwrap_or_default())?
        }
        "node" => participant(run, NodeId(headline.index()?), &headline.sentences())?,
        _ => return None,
    };
    Some(is_true && headline.is_in_label())
}

fn doubt(run: &Observer<'_>, label: &str) -> Option<bool> {
    let has_doubter = run.members().into_iter().any(|node| is_settled(run, node) && run.role(node) == "in-doubt");
    match label {
        "No transaction yet" => return Some(latest(run).is_none()),
        "Not started" => return Some(!has_doubter && !has_started_newest(run)),
        _ => {}
    }
    let (figure, state) = label.split_once(", ")?;
    let said = parse("T{n} in doubt for {time}", figure).or_else(|| parse("T{n} was in doubt for {time}", figure))?;
    let number = said.number("n") as u64;
    let first_yes_us = about(run, "commit.votes-yes", number).last().map_or(run.now_us, |vote| vote.at_us);
    let is_time_possible = said.duration_us("time") <= run.now_us - first_yes_us;
    let is_latest = Some(number) == latest(run);
    let is_true = match state {
        "committed" => is_latest && !has_doubter && has(run, "commit.saves-commit", number),
        "aborted" => is_latest && !has_doubter && !has(run, "commit.saves-commit", number),
        "decisions differ" => has(run, "commit.saves-commit", number) && has(run, "commit.aborts-alone", number),
        "no vote is saved" => is_latest && !has_doubter,
        "decision received" => {
            let has_heard = |node| DECISIONS.iter().any(|key| about(run, key, number).any(|note| note.node == node));
            let unsaved = Vec::from_iter(run.members().into_iter().filter(|node| may_doubt(run, *node, number)));
            !unsaved.is_empty() && unsaved.into_iter().all(has_heard)
        }
        _ => {
            let waiting = parse("{n} of {all} must wait", state)?;
            let at_most = run.count_members(|node| may_doubt(run, node, number));
            (1..=at_most).contains(&waiting.number("n")) && waiting.number("all") == run.members().len() - 1
        }
    };
    Some(is_true && is_time_possible)
}

fn disk(run: &Observer<'_>, state: &str) -> Option<bool> {
    let number = latest(run).unwrap_or(0);
    let is_committed = has(run, "commit.saves-commit", number) || has(run, "commit.recovers-commit", number);
    Some(match state {
        // A pause or a crash can come between the disk's write and the coordinator's note.
        "commit, point of no return" => is_committed || (has(run, "commit.decides-commit", number) && !run.runs(COORDINATOR)),
        "commit, being saved" => has(run, "commit.decides-commit", number) && !is_committed,
        "no commit, counts as abort" => !is_committed,
        "no decision" => !is_committed || !has_started_newest(run),
        _ => {
            let votes = parse("no decision, {n} of {all} said yes", state)?.number("n");
            !is_committed && votes <= about(run, "commit.votes-yes", number).count()
        }
    })
}

fn client(run: &Observer<'_>, node: NodeId, result: &str) -> Option<bool> {
    let newest = run.run.latest_operations(node).into_iter().max_by_key(|operation| operation.n);
    let outcome = newest.map_or("none", |operation| operation.outcome);
    Some(match result {
        "" => outcome == "none",
        "Committed" => outcome == "ok",
        "Aborted" => outcome == "fail",
        "Waiting" => outcome == "pending",
        "No answer" => ["pending", "unknown"].contains(&outcome),
        _ => return None,
    })
}

fn participant(run: &Observer<'_>, node: NodeId, cells: &[&str]) -> Option<bool> {
    let [_, vote, decision, lock] = cells else { return None };
    let number = latest(run).unwrap_or(0);
    let has_noted = |key| about(run, key, number).any(|note| note.node == node);
    let is_blank = !has_started_newest(run);
    let is_vote_true = match vote.strip_prefix("Vote: ")?.split(',').next()? {
        "yes" => has_noted("commit.votes-yes"),
        "no" => has_noted("commit.finds-lock") || has_noted("commit.votes-no"),
        "–" => !has_noted("commit.votes-yes") || is_blank || has_crashed(run, node),
        _ => return None,
    };
    let is_decision_true = match decision.strip_prefix("Decision: ")?.split(',').next()? {
        "commit" => has_noted("commit.commits"),
        "abort" => has_noted("commit.aborts-alone") || !(has_noted("commit.commits") || has(run, "commit.saves-commit", number)),
        "in doubt" => may_doubt(run, node, number),
        "–" => !has_noted("commit.commits") || is_blank,
        _ => return None,
    };
    let lock = lock.strip_prefix("Lock: ")?;
    let is_locked = run.number(node, "locks") > 0;
    let is_lock_true = match lock {
        "x free" | "–" => !is_locked || !is_settled(run, node),
        "x locked, after a restart" => run.is_down(node),
        _ => {
            let holder = parse("x locked, by T{n}", lock).or_else(|| parse("x locked, by earlier T{n}", lock));
            let refused = || parse("x locked, refused T{n}", lock).map(|_| number);
            is_locked && may_doubt(run, node, holder.map(|said| said.number("n") as u64).or_else(refused)?)
        }
    };
    Some(is_vote_true && is_decision_true && is_lock_true)
}

/// The latest transaction whose start is on the coordinator's disk.
fn latest(run: &Observer<'_>) -> Option<u64> {
    latest_start(run).map(|start| start.number("n"))
}

fn latest_start(run: &Observer<'_>) -> Option<Noted> {
    run.notes("commit.starts").find(|start| run.is_saved(start))
}

/// Whether the latest transaction is that of the newest request.
fn has_started_newest(run: &Observer<'_>) -> bool {
    let Some(start) = latest_start(run) else { return false };
    let request = run.lab.run().session().log().cause(start.event);
    run.notes("commit.requests").next().is_some_and(|newest| Some(newest.event) == request)
}

fn about<'a>(run: &'a Observer<'_>, key: &'a str, number: u64) -> impl Iterator<Item = Noted> + 'a {
    run.notes(key).filter(move |note| note.number("n") == number)
}

fn has(run: &Observer<'_>, key: &str, number: u64) -> bool {
    about(run, key, number).next().is_some()
}

fn is_decided(run: &Observer<'_>, number: u64) -> bool {
    let decisions = ["commit.saves-commit", "commit.aborts-on-no", "commit.misses-votes"];
    decisions.iter().any(|key| has(run, key, number)) || has_crashed(run, COORDINATOR)
}

/// Whether a participant has voted yes, and has no decision on its disk.
fn may_doubt(run: &Observer<'_>, node: NodeId, number: u64) -> bool {
    let has_decided = DECISIONS.iter().any(|key| about(run, key, number).any(|note| note.node == node && run.is_saved(&note)));
    about(run, "commit.votes-yes", number).any(|vote| vote.node == node) && !has_decided
}

/// Whether a participant's latest yes vote is on its disk, so that its memory and its disk agree about its lock.
fn is_settled(run: &Observer<'_>, node: NodeId) -> bool {
    run.notes("commit.votes-yes").find(|vote| vote.node == node).is_none_or(|vote| run.is_saved(&vote))
}

fn has_crashed(run: &Observer<'_>, node: NodeId) -> bool {
    run.plan.interventions.iter().any(|done| done.action == Action::Crash(node))
}
