//! Compiles an exercise and its tests.

use super::Compiler;
use crate::scenario::diagnostic::nearest;
use crate::scenario::exercise::{Exercise, Test};
use crate::scenario::{library, schema as text};
use crate::sim::plan::Plan;
use crate::systems;
use std::ops::Range;

/// The default number of runs of a test.
const SEEDS: u32 = 5;
/// The greatest number of tests, and of random faults in one test.
const LIST_MAX: usize = 20;

impl Compiler<'_> {
    pub(super) fn exercise(&mut self, scenario: &text::Scenario, plan: &Plan) -> Option<Exercise> {
        let written = scenario.exercise.as_ref()?;
        if !systems::runs_programs(&scenario.system) {
            let system = systems::entries().find(|entry| entry.runs_programs()).map_or("", |entry| entry.id);
            self.error(
                "exercise",
                format!("{} does not run your code", scenario.system),
                format!("write `system = \"{system}\"`"),
            );
            return None;
        }
        self.refuse_lesson_parts(scenario);
        self.check_task(written, plan);
        let servers = systems::open(plan).ok().and_then(|run| run.program().map(|program| program.servers));
        let test = |(i, test): (usize, &text::Test)| {
            let path = format!("exercise.tests[{i}]");
            self.check_test(&path, test, servers);
            Test {
                name: test.name.clone(),
                seeds: test.seeds.or(written.seeds).unwrap_or(SEEDS),
                random: test.random.clone(),
                during_us: self.fault_period(&path, test, &scenario.plan),
                scripted: self.faults(&path, &test.faults, scenario.plan.end),
                success_ppm: test.success.or(written.success).unwrap_or_default().ppm,
            }
        };
        let tests = written.tests.iter().enumerate().map(test).collect();
        let text::Exercise { goal, hints, follows, messages, messages_per_operation, .. } = written.clone();
        Some(Exercise { goal, hints, follows, messages, messages_limit: messages_per_operation, tests })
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
        for (i, random) in test.random.iter().enumerate() {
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
        self.within(&path, max, plan.end);
        min.us..max.us
    }
}
