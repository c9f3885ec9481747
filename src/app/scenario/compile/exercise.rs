//! Compiles an exercise and its tests.

use super::Compiler;
use super::plan::disk;
use crate::diagnostic::nearest;
use crate::exercise::{Aim, Exercise, Origin, Test};
use crate::{library, schema as text};
use netsplit_base::NodeId;
use netsplit_base::time::MS;
use netsplit_contract::inspect::Scope;
use netsplit_contract::program::{TestTerms, with_code};
use netsplit_sim::plan::{Action, Cluster, Plan, PlannedOperation};
use netsplit_toolkit as toolkit;
use std::ops::Range;

/// The default number of runs of a test.
const SEEDS: u32 = 5;
/// The greatest number of tests, and of random or aimed faults in one test.
const LIST_MAX: usize = 20;
/// The greatest number of actions of one aimed fault. Each strike repeats them.
const AIMED_ACTIONS_MAX: usize = 100;
/// The time that the final requests have until the end of their test.
const FINAL_US: u64 = 500 * MS;

impl Compiler<'_> {
    pub(super) fn exercise(&mut self, scenario: &text::Scenario, plan: &Plan) -> Option<Exercise> {
        let written = scenario.exercise.as_ref()?;
        if !toolkit::runs_programs(&scenario.system) {
            let system = toolkit::entries().find(|entry| entry.runs_programs).map_or("", |entry| entry.id);
            self.error(
                "exercise",
                format!("{} does not run your code", scenario.system),
                format!("write `system = \"{system}\"`"),
            );
            return None;
        }
        self.refuse_lesson_parts(scenario);
        self.check_task(written, plan);
        let test = |(i, test): (usize, &text::Test)| {
            let (path, names) = (format!("exercise.tests[{i}]"), self.cluster);
            let resized = test.servers.and_then(|servers| self.resize(&path, plan, servers));
            let test =
                self.test(&path, test, written, &own_plan(&scenario.plan, written, test), resized.as_ref().unwrap_or(plan));
            self.cluster = names;
            test
        };
        let mut tests: Vec<Test> = written.tests.iter().enumerate().map(test).collect();
        if written.earlier_tests {
            match written.continues.as_deref().and_then(tests_of_stage) {
                Some(earlier) => tests.extend(earlier),
                None => {
                    self.error("exercise.earlier_tests", "there is no earlier stage", "name a built-in exercise in `continues`")
                }
            }
        }
        let text::Exercise { goal, hints, follows, continues, rules, messages, messages_per_operation, checks, .. } =
            written.clone();
        Some(Exercise { goal, hints, follows, continues, rules, messages, messages_limit: messages_per_operation, checks, tests })
    }

    /// The plan with a test's number of servers. From here on, names refer to its nodes.
    fn resize(&mut self, path: &str, plan: &Plan, servers: u16) -> Option<Plan> {
        let (path, resized) = (format!("{path}.servers"), Plan { cluster: Cluster { servers, ..plan.cluster }, ..plan.clone() });
        if !(plan.nodes.is_empty() && plan.pairs.is_empty() && plan.clocks.is_empty()) {
            self.error(
                path,
                "the plan has settings for individual nodes or links",
                "remove `servers`, or the plan's `nodes`, `pairs` and `clocks`",
            );
            return None;
        }
        // These parts have the old numbers of the nodes, and the test replaces them.
        let resized = Plan { workload: Default::default(), network: Default::default(), faults: Vec::new(), ..resized };
        toolkit::open(plan).ok()?;
        toolkit::open(&resized).map_err(|error| self.error(path, error.message, error.hint)).ok()?;
        self.cluster = toolkit::naming(&resized).0;
        Some(resized)
    }

    /// Compiles a test. `own` is the written plan with the test's changes, and `plan` the compiled one with its servers.
    fn test(&mut self, path: &str, test: &text::Test, exercise: &text::Exercise, own: &text::Plan, plan: &Plan) -> Test {
        let servers = toolkit::open(plan).ok().and_then(|run| run.program().map(|program| program.servers));
        self.check_test(path, test, servers);
        let keeps_requests =
            test.operations.is_none() && test.generator.is_none() && test.servers.is_none() && exercise.final_requests.is_empty();
        let aim = |(i, aimed)| self.aim(&format!("{path}.aimed[{i}]"), aimed, servers.unwrap_or(0), own.end);
        let mut test = Test {
            aims: test.aimed.iter().enumerate().map(aim).collect(),
            name: test.name.clone(),
            seeds: test.seeds.or(exercise.seeds).unwrap_or(SEEDS),
            random: test.random.clone(),
            during_us: self.fault_period(path, test, own),
            scripted: self.faults(path, &test.faults, own.end),
            success_ppm: test.success.or(exercise.success).unwrap_or_default().ppm,
            end_us: own.end.us,
            cluster: plan.cluster,
            settings: self.settings(path, Scope::All, &test.settings, &netsplit_scenario_syntax::schema::Table::new()),
            workload: if keeps_requests { plan.workload.clone() } else { self.in_test(path, |it| it.workload(own)) },
            network: self.in_test(path, |it| it.network(&own.network)),
            disk: disk(&own.disk),
            origin: None,
        };
        self.add_final_requests(&mut test, &exercise.final_requests, servers.unwrap_or(0));
        self.check_opens(path, &test, plan);
        test
    }

    /// The clients take turns with the requests. Their numbers grow by 1 from server to server, so that values stay distinct.
    fn add_final_requests(&self, test: &mut Test, requests: &[String], servers: u16) {
        let at_us = test.end_us.saturating_sub(FINAL_US);
        for (ask, client) in requests.iter().zip((0..self.cluster.clients).cycle()) {
            for server in 0..servers {
                // `check_task` reports a malformed request once for all tests.
                let Ok(mut operation) = super::operation(ask, Some(NodeId(server)), self.info) else { break };
                for number in &mut operation.args {
                    *number = number.saturating_add(server.into());
                }
                test.workload.operations.push(PlannedOperation { at_us, client: self.cluster.client(client), operation });
            }
        }
    }

    /// Compiles a part of a plan that belongs to the test at `path`. Errors that the plan itself has are not repeated.
    fn in_test<T>(&mut self, path: &str, compile: impl FnOnce(&mut Self) -> T) -> T {
        let before = self.errors.len();
        let compiled = compile(self);
        for mut error in self.errors.split_off(before) {
            if !self.errors.contains(&error) {
                error.place.path = error.place.path.replacen("plan", path, 1);
                self.errors.push(error);
            }
        }
        compiled
    }

    /// Reports requests, settings or aimed actions of a test that the system refuses.
    fn check_opens(&mut self, path: &str, test: &Test, plan: &Plan) {
        let mut own = test.plan(plan, 1);
        for planned in test.aims.iter().filter_map(|aim| aim.actions.first()).flatten().cloned() {
            match planned.action {
                // As an action, a request of the wrong kind would be skipped in silence.
                Action::Request { client, operation } => {
                    own.workload.operations.push(PlannedOperation { at_us: planned.at_us, client, operation })
                }
                _ => own.faults.push(planned),
            }
        }
        if self.errors.is_empty()
            && let Err(error) = toolkit::open(&own)
            && toolkit::open(plan).is_ok()
        {
            self.error(path, error.message, error.hint);
        }
    }

    /// Compiles an aimed fault for each of the `servers` as its target.
    fn aim(&mut self, path: &str, written: &text::AimedFault, servers: u16, end: text::Time) -> Aim {
        if written.lasts.is_some() && written.fault.is_none() {
            self.error(format!("{path}.lasts"), "there is no fault to repair", "add `fault`, or remove `lasts`");
        }
        if written.faults.len() > AIMED_ACTIONS_MAX {
            self.error(format!("{path}.faults"), "the aimed fault has too many actions", format!("at most {AIMED_ACTIONS_MAX}"));
        }
        let actions = |target: u16| {
            let roles = [("target", 0), ("next", 1), ("previous", servers - 1)];
            let roles = roles.map(|(role, ahead)| (role, NodeId((target + ahead) % servers)));
            let (action_verbs, lies) = (self.action_verbs, self.lies.clone());
            let mut aimed = Compiler { roles: &roles, action_verbs, lies, ..Compiler::new(self.cluster, self.systems) };
            let actions = aimed.faults(path, &written.faults, end);
            if target == 0 && self.knows_names {
                self.errors.append(&mut aimed.errors);
            }
            actions
        };
        Aim { actions: (0..servers).map(actions).collect(), written: written.clone() }
    }

    fn refuse_lesson_parts(&mut self, scenario: &text::Scenario) {
        let parts = [
            ("steps", !scenario.steps.is_empty()),
            ("switches", !scenario.switches.is_empty()),
            ("fix", scenario.fix.is_some()),
            ("challenge", scenario.challenge.is_some()),
            ("search", scenario.search.is_some()),
            ("plan.second", scenario.plan.second.is_some()),
        ];
        for (key, _) in parts.into_iter().filter(|(_, is_given)| *is_given) {
            self.error(key, format!("an exercise has no `{key}`"), "remove it, or remove `[exercise]`");
        }
    }

    fn check_task(&mut self, written: &text::Exercise, plan: &Plan) {
        if written.goal.trim().is_empty() {
            self.error("exercise.goal", "the goal has no text", "for example `Pass all tests.`");
        }
        if let Some(id) = written.follows.as_ref().filter(|id| library::is_unknown(id)) {
            let near = nearest(id, library::all().iter().map(|known| known.id.as_str()));
            let hint = near.map_or("`netsplit scenarios` lists them".to_owned(), |near| format!("did you mean `{near}`?"));
            self.error("exercise.follows", format!("there is no built-in scenario `{id}`"), hint);
        }
        if written.messages_per_operation.is_some() && plan.workload == Default::default() {
            self.error("exercise.messages_per_operation", "the plan has no operations", "add `plan.generator`");
        }
        if !written.final_requests.is_empty() && plan.cluster.clients == 0 {
            self.error("exercise.final_requests", "there is no client to send the request", "set plan.cluster.clients");
        }
        for (i, ask) in written.final_requests.iter().enumerate() {
            if let Err(error) = super::operation(ask, None, self.info) {
                self.error(format!("exercise.final_requests[{i}]"), error.message, error.hint);
            }
        }
        for (i, check) in written.checks.iter().enumerate() {
            let terms = TestTerms { checks: vec![check.clone()], ..TestTerms::default() };
            if let (Ok(_), Err(error)) = (toolkit::open(plan), toolkit::open(&terms.imposed_on(plan))) {
                self.error(format!("exercise.checks[{i}]"), format!("`{check}` is no optional check of this plan"), error.hint);
            }
        }
        if written.tests.len() > LIST_MAX {
            self.error("exercise.tests", "the exercise has too many tests", format!("at most {LIST_MAX}"));
        }
    }

    /// `servers` is the number of nodes that run the code, if the plan opens.
    fn check_test(&mut self, path: &str, test: &text::Test, servers: Option<u16>) {
        if test.name.trim().is_empty() {
            self.error(format!("{path}.name"), "the test has no name", "for example `A partition`");
        }
        if test.random.len() > LIST_MAX {
            self.error(format!("{path}.random"), "the test has too many random faults", format!("at most {LIST_MAX}"));
        }
        if test.aimed.len() > LIST_MAX {
            self.error(format!("{path}.aimed"), "the test has too many aimed faults", format!("at most {LIST_MAX}"));
        }
        if test.end.is_some_and(|end| end.us == 0) {
            self.error(format!("{path}.end"), "the run must be longer than 0 s", "for example `10 s`");
        }
        for (i, aimed) in test.aimed.iter().enumerate() {
            if aimed.waits && i.checked_sub(1).is_none_or(|above| test.aimed[above].times.is_none()) {
                self.error(format!("{path}.aimed[{i}].waits"), "this fault would wait forever", "give the one above it `times`");
            }
        }
        for (i, random) in test.random.iter().enumerate() {
            if random.reorder_by.is_some() && random.fault != text::FaultKind::Reorder {
                self.error(format!("{path}.random[{i}].reorder_by"), "this fault delays no message", "only `reorder` does");
            }
            if random.chance.is_some() && !random.fault.has_chance() {
                let hint = "only `loss`, `duplicate` and `reorder` have one";
                self.error(format!("{path}.random[{i}].chance"), "this fault takes no probability", hint);
            }
            if servers == Some(1) && (random.fault.has_chance() || random.fault.is_cut()) {
                self.error(
                    format!("{path}.random[{i}].fault"),
                    "this fault needs links between servers",
                    "use at least two servers",
                );
            }
        }
    }

    fn fault_period(&mut self, path: &str, test: &text::Test, plan: &text::Plan) -> Range<u64> {
        let Some(text::Span { min, max }) = test.during else {
            let busy = plan.generator.as_ref().map(|generator| generator.from.us..generator.until.us.min(plan.end.us));
            return busy.filter(|busy| !busy.is_empty()).unwrap_or(0..plan.end.us / 2);
        };
        let path = format!("{path}.during");
        if min == max {
            self.error(&path, "this period is empty", "for example `1 s to 5 s`");
        }
        self.bounds().within(&path, max, plan.end);
        min.us..max.us
    }
}

/// All tests of a built-in exercise for a later stage, those of the first stage first.
fn tests_of_stage(id: &str) -> Option<Vec<Test>> {
    let scenario = library::compiled(id)?.ok()?;
    let plan = with_code(&scenario.plan, "");
    let Exercise { tests: mut own, checks, .. } = scenario.lesson.exercise?;
    let own_count = own.iter().filter(|test| test.origin.is_none()).count();
    let mut tests = own.split_off(own_count);
    let stage = tests.last().and_then(|test| test.origin.as_ref()).map_or(1, |origin| origin.stage + 1);
    for (index, test) in own.into_iter().enumerate() {
        let origin = Origin { id: id.to_owned(), stage, index, plan: plan.clone(), checks: checks.clone() };
        tests.push(Test { origin: Some(origin), ..test });
    }
    Some(tests)
}

/// The exercise's plan with the changes of a test.
fn own_plan(plan: &text::Plan, exercise: &text::Exercise, test: &text::Test) -> text::Plan {
    let (usual, own) = (&plan.network, &test.network);
    let network = text::Network {
        delay: own.delay.or(usual.delay),
        loss: own.loss.or(usual.loss),
        duplicate: own.duplicate.or(usual.duplicate),
        reorder: own.reorder.or(usual.reorder),
        reorder_by: own.reorder_by.or(usual.reorder_by),
        rules: if own.rules.is_empty() { &usual.rules } else { &own.rules }.clone(),
    };
    let disk = text::Disk {
        fsync: test.disk.fsync.or(plan.disk.fsync),
        lose_unsynced: test.disk.lose_unsynced.or(plan.disk.lose_unsynced),
        torn_tail: test.disk.torn_tail.or(plan.disk.torn_tail),
    };
    let (operations, generator) = match (&test.operations, &test.generator) {
        (None, None) if exercise.final_requests.is_empty() => (plan.operations.clone(), plan.generator.clone()),
        (operations, generator) => (operations.clone().unwrap_or_default(), generator.clone()),
    };
    text::Plan { end: test.end.unwrap_or(plan.end), operations, generator, network, disk, ..plan.clone() }
}
