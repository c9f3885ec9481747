//! A failure in words, with the moments and lines of its decisive steps.

use super::{label, states};
use crate::checks::calls;
use crate::checks::raft::failure::{Failure, Moment, Phrase};
use crate::core::shown_log::{ShownEntry, ShownLog};
use crate::core::workload::Op;
use crate::{Own, blame, excerpt};
use netsplit_base::NodeId;
use netsplit_contract::keys;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_toolkit::programs::{CodePlace, SentMessage, StoryStep};
use netsplit_toolkit::replicated::text::spaced;
use netsplit_words::{self as words, Lang, Names};
use std::rc::Rc;

pub(crate) struct Story {
    pub(crate) title: String,
    pub(crate) steps: Vec<StoryStep>,
    /// The server that the title is about.
    pub(super) node: NodeId,
    /// The entry that the story is about, with its index.
    pub(super) entry: Option<(u64, ShownEntry)>,
    /// Whether a server has ever shown that entry as committed.
    pub(super) is_committed: bool,
    /// The server that has lost the entry.
    pub(super) loser: Option<NodeId>,
    /// Whether a vote or an election has led to the failure.
    pub(super) has_election: bool,
}

impl Story {
    pub(super) fn is_about_votes(&self) -> bool {
        self.entry.is_none() && self.has_election
    }
}

/// The failure that the pictures tell.
pub(crate) fn told(run: &CheckedWorld<Own>) -> Option<Rc<Failure>> {
    if let Some(failure) = run.checks().checks.failure() {
        return Some(failure.clone());
    }
    run.verdicts().iter().find_map(|verdict| blame::failure_of(run.world(), run.checks(), verdict))
}

/// The story of a failed check of Raft, or of logs that disagree.
pub(crate) fn of_failure(run: &CheckedWorld<Own>, lang: Lang, names: &Names) -> Option<Story> {
    let (failure, journal) = (told(run)?, &run.checks().journal);
    let name = |node: NodeId| words::node_name(lang, node, names.nodes);
    let entry = failure.entry.as_ref().map(|(index, entry)| entry_name(lang, *index, entry)).unwrap_or_default();
    let say = |key: String, node: NodeId, Phrase { other, n, .. }: Phrase, value: &str| {
        let (node, other, n) = (name(node), name(other), n.to_string());
        words::format(lang, &key, &[("node", &node), ("other", &other), ("n", &n), ("entry", &entry), ("value", value)])
    };
    let sending = |moment: &Moment| {
        let (sender, sent) = moment.handled.and_then(|(sender, id)| Some((sender, journal.sent(id)?)))?;
        Some((sender, sent.name(), CodePlace::new(lang, sent.at_us, sent.cause, sent.message.line())))
    };
    let step = |(n, &(phrase, moment)): (usize, &(Phrase, Moment))| {
        let value = failure.values.as_ref().map(|values| excerpt::contrast(&values[n], &values[1 - n])).unwrap_or_default();
        let own = CodePlace::new(lang, moment.at_us, moment.event, moment.line);
        // A client runs no code, so its step stands for the server's reply.
        let (node, place, sent) = match sending(&moment) {
            Some((server, _, place)) if names.cluster.is_client(moment.node) => (server, place, None),
            sent => (moment.node, own, sent.filter(|(.., place)| place.line.is_some())),
        };
        let sent = sent.map(|(sender, message, place)| {
            (words::format(lang, "own.step.sent", &[("node", &name(sender)), ("message", &message)]), place)
        });
        let label = say(format!("own.step.{}.label", phrase.key.split('.').next().unwrap_or_default()), node, phrase, "");
        StoryStep { text: say(format!("own.step.{}", phrase.key), node, phrase, &value), label, place, sent }
    };
    let find =
        |starts: &[&str]| failure.steps.iter().find(|(phrase, _)| starts.iter().any(|start| phrase.key.starts_with(start)));
    let title = failure.title.map(|title| say(format!("own.failure.{}", title.key), failure.node, title, ""));
    let mut title = title.or_else(|| Some(words::sentence(lang, failure.note.as_ref()?, Some(failure.node), names)))?;
    let mut steps: Vec<StoryStep> = failure.steps.iter().enumerate().map(step).collect();
    if let Some(rule) = blame::rule_of(run.world(), &failure) {
        // Only the Log view shows the title.
        let text = match steps.last_mut() {
            Some(last) if !super::are_kept(run.world()) => &mut last.text,
            _ => &mut title,
        };
        text.push(' ');
        text.push_str(&words::sentence(lang, &rule, None, names));
    }
    Some(Story {
        title,
        steps,
        node: failure.node,
        entry: failure.entry.clone(),
        is_committed: failure.values.is_some()
            || failure.entry.as_ref().is_some_and(|(index, entry)| run.checks().checks.raft.is_committed(*index, entry)),
        loser: find(&["deleted", "restarted.entry"]).map(|(_, moment)| moment.node),
        has_election: failure.title.and(find(&["voted", "elected"])).is_some(),
    })
}

/// The story of an acknowledged write that a server has deleted, in a failed run without Raft's checks.
pub(super) fn of_lost_write(run: &CheckedWorld<Own>, lang: Lang, names: &Names) -> Option<Story> {
    let acknowledged = run.world().history().operations().iter().filter(|operation| calls::response(operation).is_some());
    let mut writes =
        acknowledged.filter_map(|it| if let Op::Write { key, value } = it.request.op { Some((key, value)) } else { None });
    writes.find_map(|(key, value)| {
        let write = format!("{}={value}", keys::name(key));
        let is_it = |entry: &ShownEntry| entry.contains(value) && [write.clone(), value.to_string()].contains(&label::of(entry));
        states(run.world()).find_map(|(node, state)| {
            let find = |log: &ShownLog| (log.snapshot_index() + 1..=log.last_index()).find(|n| log.get(*n).is_some_and(is_it));
            let index = find(&state.before_deletion).filter(|index| *index > state.log.snapshot_index())?;
            if find(&state.log).is_some() {
                return None;
            }
            let args = [("node", &*words::node_name(lang, node, names.nodes)), ("write", &spaced(&write))];
            let (title, entry) =
                (words::format(lang, "own.failure.write-lost", &args), state.before_deletion.get(index)?.clone());
            Some(Story {
                title,
                steps: Vec::new(),
                node,
                entry: Some((index, entry)),
                is_committed: false,
                loser: Some(node),
                has_election: false,
            })
        })
    })
}

/// The sentence of the first violation, for a check beside Raft's own, such as linearizability.
pub(super) fn of_verdict(run: &CheckedWorld<Own>, lang: Lang, names: &Names) -> Option<Story> {
    let verdicts = run.world().deployment().design.is_raft.then(|| run.verdicts())?;
    let violated = verdicts.iter().filter_map(|verdict| Some((verdict, verdict.evidence.as_ref()?)));
    let (verdict, evidence) = violated.min_by_key(|(_, evidence)| evidence.at_us)?;
    // The judge of histories names only clients, and then no server's row is marked.
    let node = evidence.nodes.first().copied().unwrap_or(names.cluster.client(0));
    let title = words::verdict_sentence(lang, verdict, names);
    Some(Story { title, steps: Vec::new(), node, entry: None, is_committed: false, loser: None, has_election: false })
}

/// An entry in a sentence: a write by its label, and any other by its index.
fn entry_name(lang: Lang, index: u64, entry: &ShownEntry) -> String {
    match label::of(entry) {
        write if write.contains('=') => words::format(lang, "own.failure.write", &[("write", &spaced(&write))]),
        _ => words::format(lang, "own.failure.entry", &[("n", &index.to_string())]),
    }
}
