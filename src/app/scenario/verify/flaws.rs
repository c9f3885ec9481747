//! Collects the reasons why a pass would mean nothing: a true condition has checked nothing, or a node has stopped at a limit.
//!
//! So `verify` is as strict as a headless test. A flaw fails the file, but never keeps it from opening.

use super::Reader;
use crate::Diagnostic;
use crate::measure::Reading;
use crate::predicate::vacuous::{self, Situation};
use netsplit_base::{Note, RunSide};
use netsplit_contract::inspect::NodeStatus;
use netsplit_contract::pair::part;
use netsplit_contract::run::Run;
use netsplit_contract::stored;
use netsplit_sim::trace::Event;
use netsplit_timeline::predicate::Count;
use netsplit_timeline::{Predicate, Watch};
use netsplit_toolkit as toolkit;
use netsplit_toolkit::given::Question;
use netsplit_words::{self as words, Lang, Names};

/// The default collects nothing.
#[derive(Default)]
pub(super) struct Flaws {
    /// A pointer, so that the page's small modules leave the function out.
    find: Option<fn(&Watch, Situation<'_>) -> Vec<Diagnostic>>,
    client_roles: Vec<&'static str>,
    /// The number of steps that have been examined.
    steps_done: usize,
    /// The turn of the first step that has not been examined, once it has begun.
    turn: Option<Turn>,
    is_goal_done: bool,
    /// The keys that true conditions have tested, each with its path in the file.
    tested_keys: Vec<(String, String)>,
    pub(super) found: Vec<Diagnostic>,
}

/// What a step's condition was like before the step began to wait.
struct Turn {
    /// The counts that the run had reached before the turn.
    met_before: Vec<Predicate>,
    /// The number of the step's actions so far.
    actions: usize,
    /// The results of the condition's parts after the latest of them.
    results: Vec<bool>,
}

impl Flaws {
    /// A collector for one run.
    pub(super) fn collecting() -> Flaws {
        Flaws { find: Some(vacuous::reasons), ..Flaws::default() }
    }

    pub(super) fn hear(&mut self, event: &Event, notes: &[Note], whole: &dyn Run) {
        if self.find.is_none() {
            return;
        }
        let run = part(whole, event.id.which());
        // A node that ends its process with a refusal has reached a limit of the lab.
        let has_stopped = event.node().is_some_and(|node| run.status(node) != Some(NodeStatus::Running));
        if has_stopped && let Some(note) = notes.iter().find(|note| toolkit::is_refusal(note.kind.key)) {
            self.add("plan", &words::sentence(Lang::En, note, event.node(), &Names::of(run)), "end the run earlier");
        }
        let client = event.node().filter(|node| run.cluster().is_client(*node));
        if let Some(client) = client.and_then(|client| run.node(client))
            && !self.client_roles.contains(&client.role.name())
        {
            self.client_roles.push(client.role.name());
        }
    }

    /// Examines the condition at this path of the file, if it is true now.
    pub(super) fn examine(&mut self, path: &str, watch: &Watch, run: &dyn Run, now_us: u64) {
        self.examine_after(&[], path, watch, run, now_us);
    }

    pub(super) fn examine_text(&mut self, path: &str, condition: &str, reading: &Reading<'_>) {
        if let Some(watch) = reading.watch(condition) {
            self.examine(path, &watch, reading.run(), reading.now_us());
        }
    }

    pub(super) fn add(&mut self, path: &str, message: &str, hint: &str) {
        if self.find.is_some() && self.found.iter().all(|known| known.place.path != path || known.hint != hint) {
            self.found.push(Diagnostic::at(path, message, hint));
        }
    }

    fn examine_after(&mut self, met_before: &[Predicate], path: &str, watch: &Watch, run: &dyn Run, now_us: u64) {
        let Some(find) = self.find else { return };
        if !watch.clone().holds(run, now_us) {
            return;
        }
        for (_, atom) in watch.predicate().atoms() {
            let Predicate::Nodes { tests, .. } = atom else { continue };
            for key in tests.iter().filter_map(|test| stored::key_in(&test.field)) {
                if self.tested_keys.iter().all(|(known, _)| known != key) {
                    self.tested_keys.push((key.to_owned(), path.to_owned()));
                }
            }
        }
        let now = Situation { run, now_us, condition: watch.predicate(), client_roles: &self.client_roles, met_before };
        for reason in find(watch, now) {
            self.add(path, &reason.message, &reason.hint);
        }
    }
}

impl Reader<'_> {
    pub(super) fn read_with(&mut self, flaws: &mut Flaws) {
        self.flaws = std::mem::take(flaws);
        self.flaws.tested_keys.clear();
        self.read();
        // A condition may test a key before the run writes it, so this waits for the end.
        for (key, path) in std::mem::take(&mut self.flaws.tested_keys) {
            let has_flaw = self.flaws.found.iter().any(|flaw| flaw.place.path == path);
            if !has_flaw && RunSide::BOTH.iter().all(|which| !stored::is_used(part(&*self.run, *which), &key)) {
                let message = format!("No request of this run named the key `{key}`, and no node stored it.");
                self.flaws.add(&path, &message, "check its spelling");
            }
        }
        *flaws = std::mem::take(&mut self.flaws);
    }

    /// Examines the steps and the goal whose conditions have just been met.
    pub(super) fn examine_steps(&mut self) {
        if self.flaws.find.is_none() {
            return;
        }
        while self.flaws.steps_done < self.steps.list.len() && self.examine_step(self.flaws.steps_done) {
            self.flaws.steps_done += 1;
        }
        let goal = self.steps.list.len();
        if self.flaws.is_goal_done || self.reached_us(goal).is_none() {
            return;
        }
        self.flaws.is_goal_done = true;
        if self.is_before_start() && !is_about_time(&self.scenario.lesson.goal) {
            self.flaws.add("goal", "The goal is reached before the lesson starts.", "add what must happen first");
        }
        self.flaws.examine("goal", &self.judge.watches[goal], &*self.run, self.run.now_us());
    }

    /// Follows a step's turn, and returns whether its condition has been met.
    fn examine_step(&mut self, step: usize) -> bool {
        if self.findings.turn(step).is_none() {
            return false;
        }
        let (watch, run) = (&self.judge.watches[step], &*self.run);
        let actions = self.findings.acted_in_turn(step);
        let mut turn = self.flaws.turn.take().unwrap_or_else(|| Turn::begin(watch, run, actions));
        if turn.actions != actions {
            turn.actions = actions;
            turn.results = results(watch, run);
        }
        if self.findings.end(step).is_none() && self.findings.wait_ends_us(&self.steps).is_none() {
            self.flaws.turn = Some(turn);
            return false;
        }
        // An old count is harmless beside a part that the step has waited for. Recorded actions may come before their turn.
        if results(watch, run) != turn.results || !self.scenario.plan.interventions.is_empty() {
            turn.met_before.clear();
        }
        self.flaws.examine_after(&turn.met_before, &format!("steps[{step}].until"), watch, run, run.now_us());
        true
    }

    /// A saved run may open at its end, and so does a given diagram.
    fn is_before_start(&self) -> bool {
        let plan = &self.scenario.plan;
        let may_open_late = !plan.interventions.is_empty() || Question::of(plan).is_some();
        !self.findings.has_begun() && (self.run.now_us() == 0 || !may_open_late)
    }
}

impl Turn {
    fn begin(watch: &Watch, run: &dyn Run, actions: usize) -> Turn {
        let mut met_before = Vec::new();
        for mut part in parts(watch) {
            if is_lasting_count(part.predicate()) && part.holds(run, run.now_us()) {
                met_before.push(part.predicate().clone());
            }
        }
        Turn { met_before, actions, results: results(watch, run) }
    }
}

pub(super) fn is_about_time(condition: &Predicate) -> bool {
    condition.atoms().iter().all(|(_, atom)| matches!(atom, Predicate::Time { .. }))
}

/// Whether a condition asks for something to have happened.
fn is_lasting_count(condition: &Predicate) -> bool {
    let count = match condition {
        Predicate::Event { times, .. } => times,
        Predicate::Operations { outcome, count } if !outcome.ends_with("pending") => count,
        _ => return false,
    };
    matches!(count, Count::AtLeast(1..) | Count::Exactly(1..))
}

/// The parts between `and`, `or` and `not`, except those about the time.
fn parts(watch: &Watch) -> Vec<Watch> {
    match watch.predicate() {
        Predicate::And(_) | Predicate::Or(_) | Predicate::Not(_) => watch.operands().iter().flat_map(parts).collect(),
        Predicate::Time { .. } => Vec::new(),
        _ => vec![watch.clone()],
    }
}

fn results(watch: &Watch, run: &dyn Run) -> Vec<bool> {
    parts(watch).iter_mut().map(|part| part.holds(run, run.now_us())).collect()
}
