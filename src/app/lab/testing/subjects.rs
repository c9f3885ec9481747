//! The things that must happen in a test, because it could not fail without them. One seed is enough for each.
//!
//! A property declares the notes that its check judges. A broken rule needs no declaration, because the test is replayed with the
//! correct rule, and the two runs are compared.

use super::replay::replay;
use super::{Case, Driver, Failure, Tested, shown};
use netsplit_base::{NodeId, RunSide};
use netsplit_contract::consistency;
use netsplit_contract::inspect::Status;
use netsplit_contract::run::Run;
use netsplit_contract::violation::Judged;
use netsplit_judge::{Call, Outcome};
use netsplit_sim::trace::NoTrace;
use netsplit_timeline::Session;
use netsplit_timeline::predicate::{Predicate, SERVICE};
use netsplit_toolkit as toolkit;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Subject {
    /// The broken rule with this id makes a difference to the run.
    BrokenRule(RunSide, String),
    /// The check of this property has something to judge.
    Check(RunSide, String),
    /// Any check has something to judge.
    AnyCheck,
    /// A client sends a request.
    Request(RunSide),
    /// A random fault takes effect.
    RandomFault,
    /// So does a fault of this kind.
    NamedFault(&'static str),
    /// A server shows a field that an invariant reads.
    ShownField { invariant: String, field: &'static str },
    /// A request to the user's node ends after the first random fault.
    RequestAfterFault,
}

/// The subjects of a test over all its seeds, each with whether it has occurred.
#[derive(Debug, Default)]
pub(super) struct Subjects {
    all: Vec<(Subject, bool)>,
    /// Whether the current seed has asked for random faults.
    has_random_faults: bool,
}

impl Subjects {
    pub(super) fn record(&mut self, subject: Subject, has_occurred: bool) {
        self.has_random_faults |= subject == Subject::RandomFault;
        self.insert(subject, has_occurred);
    }

    /// Adds those of another thread's seeds.
    pub(super) fn add(&mut self, other: Subjects) {
        for (subject, has_occurred) in other.all {
            self.insert(subject, has_occurred);
        }
    }

    fn insert(&mut self, subject: Subject, has_occurred: bool) {
        match self.all.iter_mut().find(|(known, _)| *known == subject) {
            Some((_, known)) => *known |= has_occurred,
            None => self.all.push((subject, has_occurred)),
        }
    }

    fn state(&self, subject: &Subject) -> Option<bool> {
        self.all.iter().find(|(known, _)| known == subject).map(|(_, has_occurred)| *has_occurred)
    }
}

impl Case {
    /// Fails for a subject that has occurred with no seed.
    pub(super) fn check_subjects(&self) -> Tested<()> {
        let subjects = self.subjects.borrow();
        let Some((subject, _)) = subjects.all.iter().find(|(_, has_occurred)| !has_occurred) else { return Ok(()) };
        let plan = self.plan(*self.seeds().start());
        let session = Session::open(plan, Default::default(), toolkit::open).expect("the case has opened this plan");
        Err(subject.missing("test", &session))
    }
}

impl Driver<'_> {
    /// Records the subjects of a condition whose wait has just ended.
    pub(super) fn record_subjects_of(&self, condition: &Predicate) {
        for (which, atom) in condition.atoms() {
            match atom {
                Predicate::Verdict { property, .. } if property != SERVICE => self.look_for(Subject::Check(which, property)),
                Predicate::Operations { .. } => self.look_for(Subject::Request(which)),
                _ => {}
            }
        }
    }

    /// Records the subjects of the whole run.
    pub(super) fn record_subjects(&self) {
        let session = self.playback.run.session();
        let plan = session.plan();
        for &which in plan.runs() {
            let run = session.part(which);
            for id in plan.alone(which).mutants {
                let harmed = run.info().falls_with(std::slice::from_ref(&id));
                self.look_for(Subject::BrokenRule(which, id));
                for verdict in run.verdicts() {
                    if harmed.contains(&verdict.property) && !self.case.allows(verdict.property) {
                        self.look_for(Subject::Check(which, verdict.property.to_owned()));
                    }
                }
            }
        }
        for read in self.case.invariants.iter().flat_map(|invariants| &invariants.fields) {
            let subject = Subject::ShownField { invariant: read.invariant.clone(), field: read.name };
            self.case.subjects.borrow_mut().record(subject, read.was_shown.get());
        }
        let has_random_faults = std::mem::take(&mut self.case.subjects.borrow_mut().has_random_faults);
        if has_random_faults {
            self.look_for(Subject::AnyCheck);
        }
    }

    fn look_for(&self, subject: Subject) {
        let mut subjects = self.case.subjects.borrow_mut();
        if subjects.state(&subject) != Some(true) {
            let has_occurred = subject.has_occurred(self.playback.run.session());
            subjects.record(subject, has_occurred);
        }
    }
}

impl Subject {
    /// Whether it has occurred up to the cursor.
    pub(super) fn has_occurred(&self, session: &Session) -> bool {
        match self {
            Subject::BrokenRule(which, id) => makes_a_difference(session, *which, id),
            Subject::Check(which, property) => has_judged(session, *which, property),
            Subject::AnyCheck => session.plan().runs().iter().any(|which| has_any_judged(session, *which)),
            Subject::Request(which) => session.part(*which).operation_count() > 0,
            Subject::RandomFault | Subject::NamedFault(_) | Subject::RequestAfterFault | Subject::ShownField { .. } => false,
        }
    }

    /// The failure of a `test` or a `file` that lacks it.
    pub(super) fn missing(&self, noun: &str, session: &Session) -> Failure {
        let (cause, hint) = match self {
            Subject::BrokenRule(which, id) => (
                format!("the broken rule `{id}`{} made no difference to any run", of_run(*which)),
                "Add the requests or faults that the rule decides about, or use the correct rule".to_owned(),
            ),
            Subject::Check(which, property) => {
                (format!("the check `{property}`{} had nothing to judge", of_run(*which)), needs_of(session, *which, property))
            }
            Subject::AnyCheck => {
                ("no check had anything to judge under the random faults".to_owned(), "Add traffic or requests".to_owned())
            }
            Subject::Request(_) => {
                ("it counts operations, but no client sent a request".to_owned(), "Add traffic or requests".to_owned())
            }
            Subject::RequestAfterFault => (
                "the scenario's requests had ended before the first random fault".to_owned(),
                "Call `nemesis` earlier, or send requests after it".to_owned(),
            ),
            Subject::RandomFault => {
                ("no random fault took effect".to_owned(), "Give `nemesis` more time, more kinds or some traffic".to_owned())
            }
            Subject::NamedFault(kind) => {
                (format!("no fault `{kind}` took effect"), "Leave it out, or add the writes or requests that it needs".to_owned())
            }
            Subject::ShownField { invariant, field } => (
                format!("the invariant \"{invariant}\" reads the field `{field}`, which no server has shown"),
                shown::known_fields(&*after_first_starts(session.run()), field),
            ),
        };
        Failure::mistake(&format!("This {noun} could not have failed: {cause}"), &hint)
    }
}

fn after_first_starts(run: &dyn Run) -> Box<dyn Run> {
    let mut started = run.boxed_clone();
    while started.next_due_us() == Some(0) && started.step(&mut NoTrace).is_some() {}
    started
}

/// Plays the same actions again with the correct rule.
fn makes_a_difference(session: &Session, which: RunSide, id: &str) -> bool {
    let (broken, now) = (session.plan(), session.cursor().moment);
    let mut correct = broken.clone();
    match &mut correct.second {
        Some(second) if which == RunSide::Second => second.mutants.retain(|other| other != id),
        _ => correct.mutants.retain(|other| other != id),
    }
    replay(&broken, now) != replay(&correct, now)
}

/// A system without checks leaves all judgment to the test.
fn has_any_judged(session: &Session, which: RunSide) -> bool {
    let verdicts = session.part(which).verdicts();
    verdicts.is_empty() || verdicts.iter().any(|verdict| has_judged(session, which, verdict.property))
}

fn has_judged(session: &Session, which: RunSide, property: &str) -> bool {
    let run = session.part(which);
    if run.verdicts().iter().any(|verdict| verdict.property == property && verdict.status == Status::Violated) {
        return true;
    }
    if consistency::model(property).is_some() {
        return has_observed_data(run);
    }
    toolkit::judged_by(run.info().id, property).is_none_or(|judged| has_had(session, which, judged))
}

fn has_had(session: &Session, which: RunSide, judged: Judged) -> bool {
    let keys = judged.keys();
    let count = |key: &str, node| session.log().count(&format!("{}{key}", which.prefix()), node, session.cursor().position);
    let has_had_at = |node| keys.iter().any(|key| count(key, node) > 0);
    if !matches!(judged, Judged::Replies) {
        return has_had_at(None);
    }
    let cluster = session.part(which).cluster();
    (cluster.servers..cluster.nodes() as u16).any(|client| has_had_at(Some(NodeId(client))))
}

fn needs_of(session: &Session, which: RunSide, property: &str) -> String {
    if consistency::model(property).is_some() {
        return "It needs a read that succeeds".to_owned();
    }
    let info = session.part(which).info();
    let keys = toolkit::judged_by(info.id, property).map(Judged::keys).unwrap_or_default();
    format!("It needs the event `{}`", keys.join("` or `"))
}

fn of_run(which: RunSide) -> &'static str {
    if which == RunSide::Second { " of the second run" } else { "" }
}

/// Whether a client has learned anything about the data. Writes alone fit every consistency model.
fn has_observed_data(run: &dyn Run) -> bool {
    let Some(consistency) = run.consistency() else { return false };
    consistency.monitor().operations().iter().any(|operation| operation.outcome == Outcome::Ok && !is_blind(&operation.call))
}

fn is_blind(call: &Call) -> bool {
    matches!(
        call,
        Call::Write(_)
            | Call::WriteList(_)
            | Call::Append(_)
            | Call::Add(_)
            | Call::Enqueue(_)
            | Call::Insert(_)
            | Call::Remove(_)
    )
}
