//! A run that counts its notes, and records each action in its plan so that a link replays it.

use netsplit_base::{NodeId, Note, NoteKind};
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_raft::Raft;
use netsplit_sim::plan::{Action, Intervention, Moment, Operation, Plan, Refusal};
use netsplit_sim::trace::{Event, Sink};
use std::collections::BTreeMap;

pub(super) struct Trial {
    pub(super) plan: Plan,
    pub(super) run: CheckedWorld<Raft>,
    watch: Watch,
}

#[derive(Default)]
struct Watch {
    /// The moment after the last event.
    moment: Moment,
    /// The key and the count of each kind of note, by the address of the kind.
    notes: BTreeMap<*const NoteKind, (&'static str, u64)>,
    /// The notes of the last event.
    latest: Vec<&'static NoteKind>,
    /// The key of each refused action.
    refusals: Vec<&'static str>,
}

impl Sink for Watch {
    fn event(&mut self, event: &Event) {
        let earlier = if event.at_us == self.moment.at_us { self.moment.executed } else { 0 };
        self.moment = Moment { at_us: event.at_us, executed: earlier + 1 };
    }

    fn note(&mut self, note: &Note) {
        self.notes.entry(note.kind).or_insert((note.kind.key, 0)).1 += 1;
        self.latest.push(note.kind);
    }
}

impl Trial {
    pub(super) fn open(plan: Plan) -> Trial {
        Trial { run: CheckedWorld::open(&plan).unwrap_or_else(|wrong| panic!("{wrong}")), plan, watch: Watch::default() }
    }

    /// Executes the next event if it is due by `until_us`. Otherwise the time advances to there.
    pub(super) fn step(&mut self, until_us: u64) -> Option<Event> {
        self.watch.latest.clear();
        if self.run.next_due_us().is_some_and(|due_us| due_us <= until_us) {
            return self.run.step_with(&mut self.watch);
        }
        self.run.advance_to(until_us);
        None
    }

    pub(super) fn pass_until(&mut self, until_us: u64) {
        while self.step(until_us).is_some() {}
    }

    /// Applies an action now, unless it is refused.
    pub(super) fn act(&mut self, action: Action) {
        let (n, at_us) = (self.plan.interventions.len() as u32, self.run.now_us());
        let at = if at_us == self.watch.moment.at_us { self.watch.moment } else { Moment { at_us, executed: 0 } };
        self.watch.latest.clear();
        match self.run.act(n, &action, &mut self.watch) {
            Ok(_) => self.plan.interventions.push(Intervention::new(at, n, action)),
            Err(Refusal::NothingToDo(why)) => self.watch.refusals.push(why),
            Err(other) => panic!("seed {}: {action:?}: {other:?}", self.plan.seed),
        }
    }

    /// A client's request for the key `x`.
    pub(super) fn request(&self, client: u16, verb: &str, args: &[u64], target: Option<NodeId>) -> Action {
        let operation = Operation { verb: verb.to_owned(), key: "x".to_owned(), args: args.to_vec(), target };
        Action::Request { client: self.plan.cluster.client(client), operation }
    }

    /// The notes of the last event.
    pub(super) fn latest_notes(&self) -> &[&'static NoteKind] {
        &self.watch.latest
    }

    /// How often each note and each of Raft's refusals occurred. A key may come several times.
    pub(super) fn counts(&self) -> Vec<(&'static str, u64)> {
        let refusals = self.watch.refusals.iter().filter(|why| why.starts_with("raft.")).map(|why| (*why, 1));
        self.watch.notes.values().copied().chain(refusals).collect()
    }
}
