//! The three phases of a sequence number or of a view change: who has heard from whom, and how far each replica has come.

use crate::byzantine::core::signature::{Digest, Kind};
use crate::core::notes;
use crate::views::frame::{Frame, hue_of, name_of};
use crate::views::replicas::story::Story;
use crate::views::replicas::view_change::Change;
use crate::views::standing::{SlotStatus, Stage};
use netsplit_base::NodeId;
use netsplit_base::time::SECOND;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::scene::Role;
use netsplit_toolkit::past::Past;

/// A view change shows the forgotten proposals of this last span of time, microseconds.
const RECALLED_US: u64 = 2 * SECOND;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Step {
    PrePrepare,
    Prepare,
    Commit,
    /// The state before a view change.
    Before,
    ViewChange,
    NewView,
}

pub(super) struct Phase {
    pub(super) step: Step,
    /// The least width of its outcomes' boxes.
    pub(super) width: f64,
    pub(super) title: String,
    pub(super) note: String,
    /// The messages that have arrived: sender, receiver and color.
    pub(super) arrows: Vec<(NodeId, NodeId, Role)>,
    pub(super) results: Vec<Outcome>,
}

/// What a phase has brought a replica.
pub(super) struct Outcome {
    pub(super) node: NodeId,
    pub(super) fill: Fill,
    /// A request's name or a count, and the word for it. One of them may be empty.
    pub(super) value: String,
    pub(super) word: String,
    /// Once the request is decided, the word says more than the count.
    pub(super) is_decided: bool,
}

impl Phase {
    fn new(step: Step, title: impl Into<String>, note: String) -> Phase {
        let width = match step {
            Step::PrePrepare => 28.0,
            Step::Prepare | Step::ViewChange => 56.0,
            Step::Before => 72.0,
            Step::Commit => 84.0,
            Step::NewView => 100.0,
        };
        Phase { step, width, title: title.into(), note, arrows: Vec::new(), results: Vec::new() }
    }

    fn add(&mut self, node: NodeId, fill: Fill, value: String, word: String) {
        self.results.push(Outcome { node, fill, value, word, is_decided: false });
    }
}

/// The replicas that are honest and up. The picture claims nothing about the state of others.
fn judged<'a, 'b>(frame: &'b Frame<'a>, story: &'b Story<'a>) -> impl Iterator<Item = &'b SlotStatus<'a>> {
    story.standings.iter().filter(|it| !frame.world.is_traitor(it.node) && !frame.is_down(it.node))
}

fn of_all(frame: &Frame<'_>, count: usize) -> String {
    frame.say("count", &[("n", &count.to_string()), ("all", &frame.config.group.replicas.to_string())])
}

/// PRE-PREPARE, PREPARE and COMMIT. The primary's proposal counts as its vote in the second phase.
pub(super) fn of_number(frame: &Frame<'_>, story: &Story<'_>) -> [Phase; 3] {
    let mut proposals = Phase::new(Step::PrePrepare, "PRE-PREPARE", frame.word("phase.proposal"));
    let mut prepares = Phase::new(Step::Prepare, "PREPARE", frame.word("phase.prepare"));
    let mut commits = Phase::new(Step::Commit, "COMMIT", frame.word("phase.commit"));
    for standing in judged(frame, story) {
        let (node, hue) = (standing.node, standing.request.map_or(Role::Muted, hue_of));
        if let Some(proposal) = standing.slot.and_then(|slot| slot.proposal.as_ref()) {
            let request = proposal.statement().digest;
            proposals.arrows.push((proposal.signature.signer(), node, hue_of(request)));
            proposals.add(node, Fill::Solid(hue_of(request)), name_of(request), String::new());
        }
        for votes in standing.slot.iter().flat_map(|slot| slot.votes.iter()) {
            let phase = if votes.statement().kind == Kind::Prepare { &mut prepares } else { &mut commits };
            phase.arrows.extend(votes.signers().iter().map(|voter| (voter, node, hue_of(votes.statement().digest))));
        }
        let count = |kind| standing.replica.zip(standing.slot).map_or(0, |(replica, slot)| replica.voters(slot, kind).count());
        if count(Kind::Prepare) > 0 {
            let is_prepared = standing.slot.is_some_and(|slot| slot.is_prepared());
            let (fill, word) = if is_prepared {
                (Fill::Tinted(hue), frame.word("key.prepared"))
            } else {
                (Fill::Dashed(hue), frame.word("phase.too-few"))
            };
            prepares.add(node, fill, of_all(frame, count(Kind::Prepare) + 1), word);
        }
        // A replica's own COMMIT alone is no news.
        let counted = (count(Kind::Commit) > 1).then(|| of_all(frame, count(Kind::Commit)));
        if matches!(standing.stage, Stage::Decided | Stage::Executed) {
            let value = counted.unwrap_or_default();
            commits.results.push(Outcome { node, fill: Fill::Solid(hue), value, word: standing.text(frame), is_decided: true });
        } else if let Some(counted) = counted {
            commits.add(node, Fill::Dashed(hue), counted, String::new());
        }
    }
    let mut phases = [proposals, prepares, commits];
    phases.iter_mut().for_each(|phase| phase.arrows.retain(|(from, to, _)| from != to));
    phases
}

/// What the replicas held before a view change, their reports to the next primary, and its NEW-VIEW.
pub(super) fn of_change<'a>(frame: &Frame<'a>, story: &Story<'a>, change: &Change<'a>, past: Past<'_>) -> [Phase; 3] {
    let (primary, number) = (frame.config.primary(change.view), story.number);
    let mut before = Phase::new(Step::Before, frame.numbered("phase.before", change.view), String::new());
    let mut reports = Phase::new(Step::ViewChange, "VIEW-CHANGE", frame.about("phase.reports", primary, None, 0));
    let mut start = Phase::new(Step::NewView, "NEW-VIEW", frame.numbered("phase.start", change.view));
    let accepted = accepted(frame, story, primary, past);
    for node in frame.config.group.ids() {
        let report = change.report(frame, node);
        let mut held = report.iter().flat_map(|(report, _)| &report.prepared).map(|certified| &certified.proposal);
        let certified = held.find(|it| it.statement().number == number).map(|it| (it.signature.signer(), it.statement().digest));
        let uncertified = accepted[node.index()].filter(|_| report.is_some() && !frame.world.is_traitor(node));
        if let Some((from, request)) = certified.or(uncertified) {
            let hue = hue_of(request);
            let (fill, key) = if certified.is_some() {
                (Fill::Solid(hue), "change.certificate")
            } else {
                (Fill::Dashed(hue), "phase.no-quorum")
            };
            before.arrows.push((from, node, hue));
            before.add(node, fill, name_of(request), frame.word(key));
        }
        match report {
            Some((_, true)) => {
                reports.arrows.push((node, primary, certified.map_or(Role::Muted, |(_, request)| hue_of(request))))
            }
            None if change.start.is_none() && node != primary => {
                reports.add(node, Fill::Dashed(Role::Line), String::new(), frame.word("change.no-report"));
            }
            _ => {}
        }
    }
    let fill = if reports.arrows.len() < frame.config.quorum() { Fill::Dashed(Role::Ink) } else { Fill::Tinted(Role::Ink) };
    reports.add(primary, fill, of_all(frame, reports.arrows.len()), frame.word("phase.reported"));
    let kept = change.proposals().into_iter().find(|it| it.number == number).map(|it| it.digest);
    let has_entered = |it: &&SlotStatus<'_>| it.replica.is_some_and(|it| it.view == change.view && !it.is_changing);
    for standing in judged(frame, story).filter(has_entered) {
        start.arrows.push((primary, standing.node, kept.map_or(Role::Muted, hue_of)));
        if let Some(request) = kept.or(standing.request) {
            let key = if kept.is_some_and(|kept| kept.request.is_some()) { "phase.again" } else { "phase.next" };
            start.add(standing.node, Fill::Solid(hue_of(request)), name_of(request), frame.word(key));
        }
    }
    [before, reports, start]
}

/// By replica, the last proposal for the story's number that it accepted from an earlier primary, with that primary.
fn accepted(frame: &Frame<'_>, story: &Story<'_>, next_primary: NodeId, past: Past<'_>) -> Vec<Option<(NodeId, Digest)>> {
    let (mut accepted, now_us) = (vec![None; story.standings.len()], frame.run.now_us());
    let pending = frame.honest().flat_map(|replica| &replica.service.pending).map(|it| Digest::of_request(Some(it.id())));
    let known = Vec::from_iter(pending.chain(story.standings.iter().filter_map(|standing| standing.request)));
    past.visit(now_us.saturating_sub(RECALLED_US)..=now_us, |event, said| {
        for note in said.iter().filter(|note| note.kind.key == notes::ACCEPTS.key && note.args[1] == story.number) {
            let (primary, request) = (NodeId(note.args[2] as u16), known.iter().find(|it| it.word() == note.args[0]));
            if let Some(slot) = event.node().filter(|_| primary != next_primary).and_then(|node| accepted.get_mut(node.index())) {
                *slot = request.map(|request| (primary, *request));
            }
        }
    });
    accepted
}
