//! Moves the actions of one press to another time of their script.
//!
//! The moved script is played as a *trial* (`session::trial`): a branch that is in the tree only while it is played or shown. A preview
//! (`lab::moves`) is one trial, and a `sweep` plays one per sample. Every call that adds a branch first keeps an open preview.
//! `session::retimed` gives a lesson an ending when its steps' actions come at other times.

use netsplit_base::ids::PlaceKind;
use netsplit_sim::action_facts::Subject;
use netsplit_sim::plan::{Action, Intervention, Moment};
use std::ops::{Range, RangeInclusive};

/// A fault that pushes its repair keeps one of this many parts of its length.
const LENGTH_PARTS: u64 = 4;

/// Adjacent actions of a script that have the same time, and move together.
#[derive(Clone, Debug)]
pub struct Press {
    pub script: Vec<Intervention>,
    pub indexes: Range<usize>,
    /// The keys whose requests count as faults and repairs.
    pub switched: Vec<String>,
}

impl Press {
    /// The actions with these numbers; `None` unless they are adjacent, in order, simultaneous and movable.
    pub fn find(script: Vec<Intervention>, numbers: &[u32]) -> Option<Press> {
        let start = script.iter().position(|done| Some(&done.n) == numbers.first())?;
        let own = script.get(start..start + numbers.len())?;
        let fits =
            |(done, n): (&Intervention, &u32)| done.n == *n && done.at.at_us == own[0].at.at_us && is_movable(&done.action);
        own.iter().zip(numbers).all(fits).then(|| Press { indexes: start..start + numbers.len(), script, switched: Vec::new() })
    }

    pub fn actions(&self) -> &[Intervention] {
        &self.script[self.indexes.clone()]
    }

    pub fn at_us(&self) -> u64 {
        self.actions()[0].at.at_us
    }

    /// The script with the actions at another time. A fault pushes its repair along, and all that follows on the same subject.
    /// Each action is an event in each of the plan's `runs`.
    pub fn moved(&self, at_us: u64, runs: usize) -> Vec<Intervention> {
        let mut script = self.script.clone();
        if at_us == self.at_us() {
            return script;
        }
        let followers = self.followers();
        if let Some(repair) = followers.first() {
            let repair_us = script[repair.start].at.at_us;
            let least_us = (repair_us.saturating_sub(self.at_us()) / LENGTH_PARTS).max(1);
            let push_us = at_us.saturating_add(least_us).saturating_sub(repair_us);
            // The last one moves first, so that the others keep their indexes.
            for indexes in followers.iter().rev() {
                let pushed_us = script[indexes.start].at.at_us.saturating_add(push_us);
                retime(&mut script, indexes.clone(), pushed_us, runs);
            }
        }
        retime(&mut script, self.indexes.clone(), at_us, runs);
        script
    }

    /// The later groups of simultaneous actions that must stay behind these.
    fn followers(&self) -> Vec<Range<usize>> {
        let mut moving = self.actions().to_vec();
        let mut followers = Vec::new();
        let mut start = self.indexes.end;
        for group in self.script[start..].chunk_by(|a, b| a.at.at_us == b.at.at_us) {
            if let Some(first) = group.iter().position(|done| shares_subject(&moving, done, &self.switched)) {
                // An unrelated action at the fault's own time is not part of the repair.
                let skipped = if group[0].at.at_us == self.at_us() { first } else { 0 };
                moving.extend_from_slice(&group[skipped..]);
                followers.push(start + skipped..start + group.len());
            }
            start += group.len();
        }
        followers
    }
}

/// Moves simultaneous actions to another time: before the events that are due then, but after its other actions.
fn retime(script: &mut Vec<Intervention>, indexes: Range<usize>, at_us: u64, runs: usize) {
    let was = script[indexes.start].at;
    if at_us == was.at_us {
        return;
    }
    let own = script[indexes.clone()].to_vec();
    script.drain(indexes.clone());
    let events = (own.len() * runs) as u32;
    for later in script[indexes.start..].iter_mut().filter(|later| later.at.at_us == was.at_us) {
        later.at.executed = later.at.executed.saturating_sub(events).max(was.executed);
    }
    let index = script.partition_point(|done| done.at.at_us <= at_us);
    let previous = script[..index].last().filter(|done| done.at.at_us == at_us);
    let first = previous.map_or(0, |done| done.at.executed.saturating_add(runs as u32));
    for (offset, done) in own.into_iter().enumerate() {
        let executed = first.saturating_add(done.at.executed.saturating_sub(was.executed));
        script.insert(index + offset, Intervention { at: Moment { at_us, executed }, ..done });
    }
}

fn shares_subject(own: &[Intervention], other: &Intervention, switched: &[String]) -> bool {
    netsplit_base::visits::add_past(1);
    let theirs = subject(&other.action, switched);
    theirs.is_some() && own.iter().any(|done| subject(&done.action, switched) == theirs)
}

/// The times within `bounds` to which some actions of a script may move: no repair passes its fault.
/// Their own time is always one of them. Requests for the `switched` keys count as faults and repairs.
pub fn range_of(
    script: &[Intervention],
    indexes: Range<usize>,
    bounds: RangeInclusive<u64>,
    switched: &[String],
) -> RangeInclusive<u64> {
    let own = &script[indexes.clone()];
    let is_related = |other: &&Intervention| shares_subject(own, other, switched);
    // An ordinary request is related to nothing, and a long run has thousands.
    let has_subject = own.iter().any(|done| subject(&done.action, switched).is_some());
    let related = if has_subject { script[..indexes.start].iter().rfind(is_related) } else { None };
    // The nodes start at time 0, and nothing can happen to them before that.
    let from_us = related.map_or(0, |earlier| earlier.at.at_us).saturating_add(1);
    from_us.max(*bounds.start()).min(own[0].at.at_us)..=(*bounds.end()).max(own[0].at.at_us)
}

/// Whether an action is a fault, a repair, a request or a timeout, and no mere choice of the next event or draw.
pub fn is_movable(action: &Action) -> bool {
    match action {
        Action::Choose(item) => item.place().kind() == PlaceKind::Timer,
        Action::Redraw(_) | Action::StopDrawing => false,
        _ => action.teller().is_none(),
    }
}

/// A request has a subject only if its key is among the `switched` ones.
fn subject<'a>(action: &'a Action, switched: &[String]) -> Option<Subject<'a>> {
    match action.subject()? {
        Subject::Key(key) if !switched.iter().any(|known| known == key) => None,
        subject => Some(subject),
    }
}
