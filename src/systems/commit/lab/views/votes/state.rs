//! What the Votes view says about a transaction: the client's result, the time in doubt, the coordinator's disk, and the
//! cells of the table.

use crate::TwoPhaseCommit;
use crate::checks::ledger::{Entry, Ledger, Part};
use crate::core::config::COORDINATOR;
use crate::core::message::{Decision, Record, Transaction};
use crate::core::node::Role as NodeRole;
use crate::show::decision_word;
use netsplit_base::NodeId;
use netsplit_base::time::MS;
use netsplit_contract::keys;
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::scene::Role;
use netsplit_node::Outcome;
use netsplit_sim::World;
use netsplit_sim::kernel::Process;
use netsplit_toolkit::ViewInput;
use netsplit_toolkit::attention::Attention;
use netsplit_words as words;

/// The number of latest transactions among which that of the newest request is searched.
const RECENT: usize = 16;

/// The look of a fact's card.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Style {
    /// Nothing has happened: a dashed hairline.
    #[default]
    Empty,
    /// Not on disk, or not known yet: outlined in the transaction's hue.
    Open,
    /// A yes or a commit on disk: filled with the transaction's hue.
    Saved,
    /// A no, an abort or a loss: outlined in gray.
    Negative,
    /// A lock that is held: filled with ink.
    Locked,
    /// A doubt that has outlasted its timeout: tinted red.
    Blocked,
    /// A decision that another node contradicts: red.
    Violated,
}

/// A main word between two small lines, which may be empty.
#[derive(Clone, Debug, Default)]
pub(super) struct Fact {
    pub(super) above: String,
    pub(super) main: String,
    pub(super) below: String,
    pub(super) style: Style,
}

impl Fact {
    /// The three lines as one text.
    pub(super) fn text(&self) -> String {
        let head = [&*self.above, &self.main].join(" ");
        if self.below.is_empty() { head.trim().to_owned() } else { format!("{}, {}", head.trim(), self.below) }
    }

    pub(super) fn fill(&self, hue: Role) -> Fill {
        match self.style {
            Style::Empty => Fill::Dashed(Role::Line),
            Style::Open => Fill::Hollow(hue),
            Style::Saved => Fill::Solid(hue),
            Style::Negative => Fill::Hollow(Role::Line),
            Style::Locked => Fill::Solid(Role::Ink),
            Style::Blocked => Fill::Tinted(Role::Violated),
            Style::Violated => Fill::Solid(Role::Violated),
        }
    }
}

/// The run at the cursor, and the transaction that is shown.
pub(super) struct Frame<'a> {
    pub(super) input: &'a ViewInput<'a>,
    pub(super) world: &'a World<TwoPhaseCommit>,
    ledger: &'a Ledger,
    /// `None` until the coordinator has saved the start of a transaction.
    pub(super) entry: Option<&'a Entry>,
    /// The client of a playground's newest request, if no transaction has started for it.
    pub(super) unanswered: Option<NodeId>,
}

impl ViewFrame for Frame<'_> {
    const WORDS: &'static str = "commit.votes.";

    fn actors(&self) -> Actors<'_> {
        self.input.actors()
    }
}

impl<'a> Frame<'a> {
    pub(super) fn new(input: &'a ViewInput<'a>, attention: Attention) -> Option<Frame<'a>> {
        let live = CheckedWorld::<TwoPhaseCommit>::of(input.run)?;
        let ledger = &live.checks().ledger;
        let world = live.world();
        let mut frame = Frame { input, world, ledger, entry: None, unanswered: None };
        if let Some(violator) = ledger.violator {
            frame.entry = ledger.entry(violator);
        } else if attention.is_live || world.plan().is_playground() {
            frame.unanswered = unstarted_client(ledger, world);
            // A blocked transaction stays, because it is why nothing starts.
            frame.entry = ledger.entries.last().filter(|latest| frame.unanswered.is_none() || is_in_doubt(latest));
        } else {
            frame.entry = frame.oldest_in_doubt().or(ledger.entries.last());
        }
        Some(frame)
    }

    fn oldest_in_doubt(&self) -> Option<&'a Entry> {
        self.ledger.entry(self.ledger.doubts.first()?.0)
    }

    pub(super) fn participants(&self) -> impl Iterator<Item = NodeId> + use<> {
        self.world.deployment().config.participants()
    }

    /// The transaction's client, or the first client.
    pub(super) fn client(&self) -> Option<NodeId> {
        let cluster = self.world.plan().cluster;
        self.unanswered
            .or(self.entry.map(|entry| entry.transaction.op.client))
            .or((cluster.clients > 0).then(|| cluster.client(0)))
    }

    pub(super) fn hue(&self) -> Role {
        Role::epoch(self.number().into())
    }

    pub(super) fn has_lost_log(&self, node: NodeId) -> bool {
        matches!(self.world.core(node).0, NodeRole::LogLost)
    }

    /// A text of this view, which may name the transaction as `{n}` and its key as `{key}`.
    pub(super) fn text(&self, name: &str, args: &[(&str, &str)]) -> String {
        let (number, key) = (
            self.number().to_string(),
            keys::name(self.entry.map_or(keys::first_of(self.world.plan()), |entry| entry.transaction.request.key)),
        );
        self.say(name, &[args, &[("n", &number), ("key", &key)]].concat())
    }

    /// The transaction whose time in doubt is shown. An older one that is still in doubt comes first.
    fn timed(&self) -> Option<&'a Entry> {
        if self.ledger.violator.is_some() { self.entry } else { self.oldest_in_doubt().or(self.entry) }
    }

    fn timed_number(&self) -> u32 {
        self.timed().map_or(0, |entry| entry.transaction.number)
    }

    /// Whether the time in doubt is that of an earlier transaction than the table's.
    pub(super) fn has_two_transactions(&self) -> bool {
        self.entry.is_some() && self.timed_number() != self.number()
    }

    pub(super) fn doubt_hue(&self) -> Role {
        Role::epoch(self.timed_number().into())
    }

    /// What the client gets, and its color. The text is empty before the first request.
    pub(super) fn result(&self) -> (String, Role) {
        let history = self.world.history();
        let operation = match self.entry {
            Some(entry) if self.unanswered.is_none() => history.find_before(entry.transaction.op, u64::MAX),
            _ => history.operations().last(),
        };
        let Some(operation) = operation else { return (String::new(), Role::Ink) };
        let waited_us = (self.input.now_us as u64).saturating_sub(operation.invoked.0);
        let (key, role) = match operation.returned {
            Some((.., Outcome::Ok(()))) => ("result.committed", Role::Ink),
            Some((.., Outcome::Fail)) => ("result.aborted", Role::Violated),
            None if waited_us < self.world.deployment().config.vote_timeout_us => {
                let mut needed = self.participants().chain([operation.op.client]);
                let is_cut = needed.any(|node| self.world.kernel().links.is_cut((COORDINATOR, node)));
                ("result.waiting", if is_cut { Role::Violated } else { Role::Muted })
            }
            _ => ("result.none", Role::Violated),
        };
        (self.word(key), role)
    }

    /// Whether a participant has been in doubt for longer than its timeout.
    pub(super) fn is_blocked(&self, node: NodeId) -> bool {
        let oldest =
            self.ledger.doubts.iter().find(|(number, participant)| *participant == node && self.must_wait(node, *number));
        let entry = oldest.and_then(|(number, _)| self.ledger.entry(*number));
        let doubt_us = entry.and_then(|entry| entry.parts[node.index()].doubt_us());
        doubt_us.is_some_and(|(from_us, _)| self.is_overdue(node, from_us)) && !self.has_lost_log(node)
    }

    /// Whether a participant lacks the decision on a transaction. The ledger counts it as in doubt until the decision is on disk,
    /// but it frees its lock as soon as it hears the decision.
    fn must_wait(&self, node: NodeId, number: u32) -> bool {
        let mut unsaved = self.world.hosts()[node.index()].disk.pending();
        let has_heard = unsaved.any(|pending| matches!(pending.record, Record::Decided(decided, _) if decided == number));
        !has_heard && self.ledger.doubts.contains(&(number, node))
    }

    fn is_overdue(&self, node: NodeId, from_us: u64) -> bool {
        (self.input.now_us as u64).saturating_sub(from_us) > self.world.deployment().doubt_timeouts_us[node.index()]
    }

    /// The time for which a participant has been, or was, in doubt.
    pub(super) fn doubt(&self) -> Fact {
        let idle = if self.unanswered.is_some() { "unstarted" } else { "idle" };
        let Some(entry) = self.timed() else { return Fact { above: self.text(idle, &[]), ..Fact::default() } };
        let (from_us, to_us) = entry.doubt_us().unwrap_or((0, Some(0)));
        let waiting = self.participants().filter(|node| self.must_wait(*node, entry.transaction.number)).count();
        let (count, all) = (waiting.to_string(), self.participants().count().to_string());
        let (above, below, style) = match (entry.saved(Decision::Commit), entry.saved(Decision::Abort)) {
            (Some(_), Some(_)) => (if to_us.is_some() { "was-in-doubt" } else { "is-in-doubt" }, "split", Style::Negative),
            _ if to_us.is_none() && waiting == 0 => ("was-in-doubt", "heard", Style::Open),
            _ if to_us.is_none() => ("is-in-doubt", "locked-at", Style::Open),
            (Some(_), None) => ("was-in-doubt", "committed", Style::Negative),
            (None, Some(_)) => ("was-in-doubt", "aborted", Style::Negative),
            (None, None) => ("is-in-doubt", "no-vote-yet", Style::Empty),
        };
        let below = self.text(below, &[("count", &count), ("all", &all)]);
        let above = self.say(above, &[("n", &entry.transaction.number.to_string())]);
        Fact { above, main: self.elapsed(from_us, to_us), below, style }
    }

    /// The decision on the coordinator's disk.
    pub(super) fn disk(&self) -> Fact {
        let is_saving = self.is_saving(COORDINATOR, |record| matches!(record, Record::Committed(_)));
        let fact = match (&self.world.core(COORDINATOR).0, self.part(COORDINATOR).decision) {
            (NodeRole::LogLost, _) => self.fact("log-lost", "", Style::Negative),
            (_, Some(saved)) => self.decided(saved.value, "no-return"),
            _ if is_saving => Fact { style: Style::Open, ..self.decided(Decision::Commit, "saving") },
            _ if self.entry.is_none() || !self.is_up(COORDINATOR) => self.fact("no-decision", "", Style::Empty),
            (NodeRole::Coordinator(coordinator), _) if coordinator.is_open(self.number()) => {
                let votes = self.participants().filter(|node| self.part(*node).is_yes_delivered).count().to_string();
                let below = self.text("yes-votes", &[("count", &votes), ("all", &self.participants().count().to_string())]);
                Fact { below, ..self.fact("no-decision", "", Style::Empty) }
            }
            _ => self.fact("no-record", "presumed", Style::Negative),
        };
        // Beside the time of another transaction, the card names its own.
        Fact {
            above: self.text(if self.has_two_transactions() { "disk-of" } else { "disk" }, &[("name", &self.name(COORDINATOR))]),
            ..fact
        }
    }

    pub(super) fn vote(&self, node: NodeId) -> Fact {
        let part = self.part(node);
        let on_disk = if self.has_lost_log(node) { "log-lost" } else { "on-disk" };
        match part.vote.map(|vote| vote.value) {
            Some(true) => self.fact("yes", on_disk, Style::Saved),
            Some(false) => self.fact("no", on_disk, Style::Negative),
            None if self.is_saving(node, |record| matches!(record, Record::Prepared(_))) => {
                self.fact("yes", "saving", Style::Open)
            }
            None if self.is_saving(node, |record| matches!(record, Record::Refused(_))) => self.fact("no", "saving", Style::Open),
            None if part.is_yes_delivered => self.fact("yes", "never-saved", Style::Open),
            None => self.fact("none", "", Style::Empty),
        }
    }

    pub(super) fn decision(&self, node: NodeId) -> Fact {
        let part = self.part(node);
        let is_saving = |decision: &Decision| self.is_saving(node, |record| *record == Record::Decided(self.number(), *decision));
        match (part.decision, [Decision::Commit, Decision::Abort].into_iter().find(is_saving), part.doubt_us()) {
            (Some(saved), ..) => self.decided(saved.value, if self.has_lost_log(node) { "log-lost" } else { "on-disk" }),
            (None, Some(heard), _) => Fact { style: Style::Open, ..self.decided(heard, "saving") },
            (None, None, Some((from_us, _))) => {
                let below = self.text("since", &[("time", &self.elapsed(from_us, None))]);
                let style = if self.is_overdue(node, from_us) { Style::Blocked } else { Style::Open };
                Fact { below, ..self.fact("in-doubt", "", style) }
            }
            (None, None, None) => self.fact("none", "", Style::Empty),
        }
    }

    /// The lock of the transaction's key, which another transaction may hold.
    pub(super) fn lock(&self, node: NodeId) -> Fact {
        let NodeRole::Participant(participant) = &self.world.core(node).0 else { return self.fact("log-lost", "", Style::Empty) };
        let key = self.entry.map(|entry| entry.transaction.request.key);
        let is_on_key = |transaction: &Transaction| key.is_none_or(|key| transaction.request.key == key);
        if !self.is_up(node) {
            let own = self.ledger.doubts.iter().filter(|(_, participant)| *participant == node);
            if let Some(held) = own.filter_map(|(number, _)| self.ledger.entry(*number)).find(|held| is_on_key(&held.transaction))
            {
                return self.locked(&held.transaction, self.text("at-restart", &[]), Style::Open);
            }
        } else if let Some(held) = participant.in_doubt().find(|held| is_on_key(held)) {
            let (name, other) = match self.part(node).refused {
                _ if held.number != self.number() => ("by-other", held.number),
                Some(refused) => ("refused", refused),
                None => ("by", held.number),
            };
            return self.locked(held, self.text(name, &[("other", &other.to_string())]), Style::Locked);
        }
        self.fact(if key.is_some() { "free" } else { "none" }, "", Style::Empty)
    }

    fn locked(&self, holder: &Transaction, below: String, style: Style) -> Fact {
        Fact { above: String::new(), main: self.say("locked", &[("key", &keys::name(holder.request.key))]), below, style }
    }

    fn number(&self) -> u32 {
        self.entry.map_or(0, |entry| entry.transaction.number)
    }

    fn part(&self, node: NodeId) -> Part {
        self.entry.map_or_else(Part::default, |entry| entry.parts[node.index()])
    }

    /// Whether a node has its memory.
    fn is_up(&self, node: NodeId) -> bool {
        matches!(self.world.process(node), Process::Running | Process::Paused)
    }

    /// Whether such a record of the transaction is on its way to a node's disk.
    fn is_saving(&self, node: NodeId, is_meant: impl Fn(&Record) -> bool) -> bool {
        let mut records = self.world.hosts()[node.index()].disk.pending().map(|pending| &pending.record);
        records.any(|record| record.summary().figure == self.number() && is_meant(record))
    }

    /// A span that lasts until the cursor if it has no end, in whole milliseconds.
    fn elapsed(&self, from_us: u64, to_us: Option<u64>) -> String {
        let us = to_us.unwrap_or(self.input.now_us as u64).saturating_sub(from_us);
        self.duration(us / MS * MS)
    }

    fn fact(&self, main: &str, below: &str, style: Style) -> Fact {
        let below = if below.is_empty() { String::new() } else { self.text(below, &[]) };
        Fact { above: String::new(), main: self.text(main, &[]), below, style }
    }

    /// A saved decision. An abort is red if another node has saved a commit.
    fn decided(&self, decision: Decision, below: &str) -> Fact {
        let style = match decision {
            Decision::Commit => Style::Saved,
            Decision::Abort if self.entry.is_some_and(|entry| entry.saved(Decision::Commit).is_some()) => Style::Violated,
            Decision::Abort => Style::Negative,
        };
        Fact { main: words::word(self.input.options.lang, decision_word(decision)).to_owned(), ..self.fact("none", below, style) }
    }
}

/// The client of the newest request, if no transaction has started for it.
fn unstarted_client(ledger: &Ledger, world: &World<TwoPhaseCommit>) -> Option<NodeId> {
    let newest = world.history().operations().last()?.op;
    let has_started = ledger.entries.latest(RECENT).any(|entry| entry.transaction.op == newest);
    if has_started { None } else { Some(newest.client) }
}

fn is_in_doubt(entry: &Entry) -> bool {
    matches!(entry.doubt_us(), Some((_, None)))
}
