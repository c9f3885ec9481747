//! The calls of a test that act or let time pass. Each ends by checking the run's properties.

use super::lean::is_lean;
use super::replay::{end_replay, quietly};
use super::shrinking::Waited;
use super::{Case, Conditions, Failure, Tested, invariants, reading, recovery};
use crate::playback::{self, Playback};
use crate::rows::ServiceState;
use netsplit_base::time::SECOND;
use netsplit_base::{NodeId, RunSide};
use netsplit_contract::inspect::{OperationView, Status};
use netsplit_contract::invariants::INVARIANTS;
use netsplit_json::Value;
use netsplit_scenario::schema::{self, Time};
use netsplit_scenario::{Diagnostic, written_action};
use netsplit_shared_views::problem::Problem;
use netsplit_sim::plan::{Action, Moment, Refusal};
use netsplit_timeline::causal_graph::cone::Cones;
use netsplit_timeline::predicate::SERVICE;
use netsplit_timeline::{Acted, Error, Predicate, Session, Stop};
use netsplit_toolkit::program_facts;
use netsplit_toolkit::programs::ProgramFacts;
use netsplit_words::{self as words, Lang};
use std::cell::RefCell;
use std::collections::BTreeSet;

/// How long a test waits for a role, a result or a verdict.
pub(super) const PATIENCE: Time = Time { us: 60 * SECOND };
/// The longest time that one call simulates. A longer one is more likely a wrong unit than a test.
const WAIT_US_MAX: u64 = 24 * 3_600 * SECOND;

/// A request for `Cluster::ask`, with its client and its first server.
///
/// ```
/// # use netsplit_lab::testing::Request;
/// let request = Request::new("get x").client("client 2").of("S3");
/// ```
#[derive(Clone, Copy, Debug)]
#[must_use]
pub struct Request<'a> {
    pub text: &'a str,
    pub client: Option<&'a str>,
    pub of: Option<&'a str>,
}

impl<'a> Request<'a> {
    /// A verb, a key and any numbers, such as `put x 7`.
    pub fn new(text: &'a str) -> Request<'a> {
        Request { text, client: None, of: None }
    }

    /// The client that asks. By default it is the first one.
    pub fn client(self, client: &'a str) -> Request<'a> {
        Request { client: Some(client), ..self }
    }

    /// The server that is asked first. By default the client chooses.
    pub fn of(self, server: &'a str) -> Request<'a> {
        Request { of: Some(server), ..self }
    }
}

impl<'a, Text: AsRef<str> + ?Sized> From<&'a Text> for Request<'a> {
    fn from(text: &'a Text) -> Request<'a> {
        Request::new(text.as_ref())
    }
}

thread_local! {
    /// The texts that were given as a `String`. They are never freed, because a `Request` is `Copy`, so each is kept only once.
    static KEPT_TEXTS: RefCell<BTreeSet<&'static str>> = const { RefCell::new(BTreeSet::new()) };
}

impl From<String> for Request<'_> {
    fn from(text: String) -> Self {
        let known = KEPT_TEXTS.with_borrow(|texts| texts.get(text.as_str()).copied());
        let kept: &'static str = known.unwrap_or_else(|| text.leak());
        KEPT_TEXTS.with_borrow_mut(|texts| texts.insert(kept));
        Request::new(kept)
    }
}

/// Reads a time such as `2 s`.
pub fn duration_us(text: &str) -> Tested<u64> {
    let time: Time = text.parse().map_err(|why: String| Failure::mistake(&why, ""))?;
    Ok(time.us)
}

impl Case {
    /// The playback of a session that has one of this case's plans.
    pub fn playback_of(&self, session: Session, lang: Lang) -> Playback {
        let plan = session.plan();
        let origin = self.origin(&plan);
        let scenario = self.scenario().map(|scenario| scenario.for_run(&plan, &origin));
        playback::open(session, lang, scenario, origin)
    }
}

/// Drives the playback of one seed.
pub struct Driver<'a> {
    pub case: &'a Case,
    pub playback: &'a mut Playback,
    pub conditions: &'a mut Conditions,
}

impl Driver<'_> {
    /// Goes to the moment at which the page opens the scenario or the link.
    pub fn start(&mut self) -> Tested<()> {
        self.case.begin_seed(self.playback.run.session().plan().seed);
        if self.playback.run.user_program().row().is_some_and(|program| program.waits && program.file.is_some()) {
            return Err(Failure::mistake("This scenario runs a compiled program", "Name yours in the option `program`"));
        }
        if self.playback.run.code_waits() {
            return Err(Failure::mistake(
                "This scenario runs code, but there is no engine",
                "In JavaScript, pass the option `code`, or await `loadEngine()` first",
            ));
        }
        end_replay();
        self.case.shrinking.take();
        self.go_to_start();
        self.case.check_link()?;
        self.check_properties()
    }

    pub(super) fn go_to_start(&mut self) {
        *self.conditions = Conditions::open(self.playback.run.session());
        self.seek_moment(self.case.source.start());
        self.conditions.start(self.playback.run.session());
    }

    pub fn run(&mut self, us: u64) -> Tested<()> {
        self.seek(self.time_after(us)?);
        self.check_properties()
    }

    /// Sends a request, and runs until its client has a result.
    pub fn ask(&mut self, request: Request<'_>) -> Tested<OperationView> {
        let client = self.client(request.client)?;
        let earlier = self.playback.run.session().run().operation_count();
        let name = self.playback.run.session().run().naming().name(client);
        self.perform(&schema::Action::Request { client: name, ask: request.text.to_owned(), of: request.of.map(str::to_owned) })?;

        let added = self.playback.run.session().run().operation_count() - earlier;
        let message = format!("No result within {PATIENCE}: {}", request.text);
        self.wait(move |driver| {
            let earlier = driver.playback.run.session().run().operation_count().saturating_sub(added);
            let result = driver.await_result(client, earlier, driver.time_after(PATIENCE.us)?);
            driver.check_properties()?;
            let essence = result.as_ref().map_or("", |operation| operation.outcome).to_owned();
            Ok(Waited { result: result.ok_or_else(|| message.clone()), essence })
        })
    }

    fn client(&self, name: Option<&str>) -> Tested<NodeId> {
        let cluster = self.playback.run.session().run().cluster();
        match name {
            Some(name) => reading::node(self.playback, name),
            None if cluster.clients > 0 => Ok(cluster.client(0)),
            None => Err(Failure::mistake(
                "This cluster has no client that could ask",
                "Set the option `clients`, or use `event` and `send` for clocks",
            )),
        }
    }

    /// Runs to the return of the client's first operation after the `earlier` ones of the history, or else to the limit.
    fn await_result(&mut self, client: NodeId, earlier: usize, limit_us: u64) -> Option<OperationView> {
        let mut returned_before = None;
        loop {
            let run = self.playback.run.session().run();
            let returned = run.operation_count() - run.operations_with("pending");
            if returned_before.replace(returned) != Some(returned) {
                let own =
                    run.operations(run.operation_count() - earlier).into_iter().find(|operation| operation.client == client);
                if own.as_ref().is_some_and(|own| own.returned_us.is_some()) {
                    return own;
                }
            }
            if !self.step_up_to(limit_us) {
                self.seek(limit_us);
                return None;
            }
        }
    }

    /// Performs an action in the form of scenario files, and returns the number of its event.
    pub fn act(&mut self, written: &Value) -> Tested<u64> {
        let action = written_action::read(written, self.playback.run.session().whole());
        self.apply(action.map_err(|wrong| self.unresolved(wrong))?)
    }

    /// Performs an action that names only a node, such as [`schema::Action::Crash`].
    pub fn act_on(&mut self, node: &str, action: fn(String) -> schema::Action) -> Tested<u64> {
        self.perform(&action(self.name_of(node)?))
    }

    pub fn partition(&mut self, nodes: &[&str]) -> Tested<u64> {
        let side = nodes.iter().map(|node| self.name_of(node)).collect::<Tested<_>>()?;
        self.perform(&schema::Action::Cut(schema::Cut::Islands(vec![side])))
    }

    pub fn heal(&mut self) -> Tested<u64> {
        self.apply(Action::Heal(Vec::new()))
    }

    pub fn event(&mut self, process: &str) -> Tested<u64> {
        self.act_in_system("event", process, Vec::new())
    }

    pub fn send(&mut self, from: &str, to: &str) -> Tested<u64> {
        // The verb counts servers from 1.
        let receiver = u64::from(reading::node(self.playback, to)?.0) + 1;
        self.act_in_system("send", from, vec![receiver])
    }

    /// The true causal relation of event `a` to event `b`, as the space-time diagram has it.
    pub fn order(&mut self, a: u64, b: u64) -> Tested<&'static str> {
        let [first, second] = [a, b].map(|event| u32::try_from(event).unwrap_or(u32::MAX));
        self.record()?;
        self.playback.space_time().read_through(first.max(second));
        let relation = self.playback.space_time().with_diagram(|graph, _, _, _| Cones::of(graph, second)?.relation(graph, first));
        match relation {
            Some(relation) => Ok(relation.name()),
            None => {
                Err(Failure::mistake(&format!("{a} and {b} are not both events at a node"), "Pass results of `event` or `send`"))
            }
        }
    }

    /// Fails for the earliest violation that the test does not allow, and moves the cursor to it. If the run has random faults,
    /// a shrunk run takes its place.
    pub(super) fn check_properties(&mut self) -> Tested<()> {
        self.case.check_program()?;
        let Some(violation) = self.first_violation() else { return Ok(()) };
        self.record().map_err(|differs| Failure { message: format!("{}\n{}", violation.message, differs.message), ..differs })?;
        let violation = self.first_violation().unwrap_or(violation);
        self.playback.halt();
        quietly(|| self.playback.run.session_mut().seek(violation.position));
        Err(Failure::unmet(self.shrink(violation).message))
    }

    pub(super) fn first_violation(&self) -> Option<Violation> {
        self.violations().into_iter().min_by_key(|violation| violation.position)
    }

    pub(super) fn runs(&self) -> &'static [RunSide] {
        if self.playback.run().is_pair() { &RunSide::BOTH } else { &[RunSide::First] }
    }

    fn violations(&self) -> Vec<Violation> {
        let session = self.playback.run.session();
        let mut violations = Vec::new();
        for &which in self.runs() {
            let context = self.playback.run.context_of(which);
            for verdict in session.part(which).verdicts() {
                let property = verdict.property;
                if verdict.status != Status::Violated || self.case.allows(property) {
                    continue;
                }
                let position = match session.log().violating_event(which, property) {
                    Some(event) => event + 1,
                    None => session.cursor().position,
                };
                let sentence = words::verdict_sentence(context.lang, &verdict, &context.names);
                let message = match program_facts(session.part(which)).and_then(ProgramFacts::broken_invariant) {
                    Some(broken) if property == INVARIANTS => invariants::message(broken),
                    _ => format!("The check `{property}` failed. {}", self.playback.run.labels().with_run_name(which, sentence)),
                };
                let message = message + recovery::advice(session.part(which), &verdict);
                violations.push(Violation { which, property, position, message });
            }
        }
        violations
    }

    fn act_in_system(&mut self, verb: &str, node: &str, args: Vec<u64>) -> Tested<u64> {
        let node = reading::node(self.playback, node)?;
        self.apply(Action::System { verb: verb.to_owned(), node, args, text: String::new() })
    }

    fn perform(&mut self, action: &schema::Action) -> Tested<u64> {
        let action = written_action::resolve(action, self.playback.run.session().whole());
        self.apply(action.map_err(|wrong| self.unresolved(wrong))?)
    }

    /// A role that no node has at the moment is no wrong name.
    fn unresolved(&self, wrong: Diagnostic) -> Failure {
        let mut roles = self.playback.run.session().run().info().roles.iter().map(|role| role.name());
        match roles.find(|role| wrong.message == format!("no node is named `{role}`")) {
            Some(role) => reading::vacant(role),
            None => wrong.into(),
        }
    }

    pub(super) fn apply(&mut self, action: Action) -> Tested<u64> {
        let acted = self.apply_unchecked(action)?;
        self.check_properties()?;
        Ok(acted.position)
    }

    fn apply_unchecked(&mut self, action: Action) -> Tested<Acted> {
        if self.is_starting() {
            // The session may let a copy of the run start the remaining nodes.
            self.record()?;
        }
        match self.playback.act(action.clone()) {
            Ok(acted) => Ok(acted),
            Err(error) => {
                let context = self.playback.run().row_context();
                let why = Failure::from(Problem::of_session(context.lang, &error, &context.names)).message;
                let is_mistake = matches!(error, Error::Refused(Refusal::BadOperation(_) | Refusal::BadValue(..)));
                let message = format!("The action \"{}\" was refused. {why}", self.playback.run.labels().action_title(&action));
                Err(Failure { message, is_mistake })
            }
        }
    }

    fn name_of(&self, name_or_role: &str) -> Tested<String> {
        Ok(self.playback.run.session().run().naming().name(reading::node(self.playback, name_or_role)?))
    }

    /// Runs until the condition is true, or for `us` microseconds. Returns whether it is true then.
    pub(super) fn reaches(&mut self, condition: &Predicate, us: u64) -> Tested<bool> {
        let limit_us = self.time_after(us)?;
        self.conditions.seen_fields.look(condition, self.playback.run.session())?;
        self.playback.halt();
        let records_service = self.playback.run.run_kind().has_status_card() && !is_lean(self.playback);
        let is_true = if records_service && is_only_about_service(condition) {
            self.reaches_service(condition, limit_us)
        } else {
            self.playback.run.session_mut().run_until(condition.clone(), limit_us) == Stop::Reached
        };
        if !is_true {
            // An idle run stops before the limit.
            self.seek(limit_us);
        }
        self.check_properties()?;
        self.conditions.seen_fields.demand(condition, self.playback.run.session())?;
        self.record_subjects_of(condition);
        Ok(is_true)
    }

    /// Judging the service can cost more than an event. A playground records its changes anyway, so this looks only after those.
    fn reaches_service(&mut self, condition: &Predicate, limit_us: u64) -> bool {
        let mut states_before = None;
        loop {
            let states = RunSide::BOTH.map(|which| self.recorded_service(which));
            if states_before.replace(states) != Some(states) && self.playback.run.session().holds(condition) {
                return true;
            }
            let change_us = RunSide::BOTH.into_iter().filter_map(|which| self.next_service_change_us(which)).min();
            let change_us = change_us.filter(|change_us| *change_us <= limit_us);
            if !self.step_up_to(change_us.unwrap_or(limit_us)) {
                let Some(change_us) = change_us else { return false };
                self.seek(change_us);
            }
        }
    }

    fn recorded_service(&self, which: RunSide) -> Option<ServiceState> {
        let now_us = self.now_us();
        let latest = self.playback.run.session().log().service_changes(which).iter().rfind(|change| change.at_us <= now_us)?;
        Some(latest.state)
    }

    /// The record reaches up to the next event, because a request can become overdue before it.
    fn next_service_change_us(&self, which: RunSide) -> Option<u64> {
        let changes = self.playback.run.session().log().service_changes(which);
        changes.get(changes.partition_point(|change| change.at_us <= self.now_us())).map(|change| change.at_us)
    }

    /// Executes the next event, unless there is none by this time.
    pub(super) fn step_up_to(&mut self, limit_us: u64) -> bool {
        let is_due = self.playback.run.session().whole().next_due_us().is_some_and(|due_us| due_us <= limit_us);
        is_due && self.playback.run.session_mut().step() == Stop::Reached
    }

    pub(super) fn seek(&mut self, at_us: u64) {
        self.playback.halt();
        self.playback.run.session_mut().seek_time(at_us);
    }

    pub(super) fn seek_moment(&mut self, moment: Moment) {
        self.playback.halt();
        self.playback.run.session_mut().seek_moment_begin(moment);
        self.playback.run.session_mut().finish();
    }

    pub(super) fn time_after(&self, us: u64) -> Tested<u64> {
        if us > WAIT_US_MAX {
            return Err(Failure::mistake(&format!("{} is too long", Time { us }), "One call simulates at most 24 hours"));
        }
        Ok(self.now_us() + us)
    }

    pub(super) fn now_us(&self) -> u64 {
        self.playback.run.session().cursor().moment.at_us
    }
}

pub(super) struct Violation {
    pub(super) which: RunSide,
    pub(super) property: &'static str,
    /// The number of events up to and including the violating one.
    pub(super) position: u64,
    message: String,
}

fn is_only_about_service(condition: &Predicate) -> bool {
    condition.atoms().iter().all(|(_, atom)| matches!(atom, Predicate::Verdict { property, .. } if property == SERVICE))
}
