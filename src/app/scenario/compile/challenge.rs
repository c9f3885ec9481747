//! Compiles a challenge: its rules and its solution.

use super::Compiler;
use crate::challenge::{Challenge, Part, Solution};
use crate::diagnostic::did_you_mean;
use crate::grammar::Written;
use crate::schema as text;
use crate::switch::Switch;
use netsplit_sim::plan::Plan;
use netsplit_toolkit as toolkit;

impl Compiler<'_> {
    pub(super) fn challenge(&mut self, scenario: &text::Scenario, switches: &[Switch], plan: &Plan) -> Option<Challenge> {
        let challenge = scenario.challenge.as_ref()?;
        if scenario.goal.is_empty() {
            self.error("challenge", "a challenge needs a goal", "add `goal` above the first table");
        }
        if !scenario.steps.is_empty() {
            self.error("steps", "a challenge has no steps", "move them to `challenge.solution.steps`");
        }
        if scenario.fix.is_some() {
            self.error("fix", "a challenge has no fix", "write it as `challenge.solution`");
        }
        self.check_same_nodes(switches, plan);
        Some(Challenge {
            may: self.actions_named("challenge.may", &challenge.may),
            once: self.actions_named("challenge.once", &challenge.once),
            actions_max: challenge.actions,
            changes_max: challenge.changes,
            hints: challenge.hints.clone(),
            solution: challenge.solution.as_ref().map(|solution| self.solution(solution, switches)),
            parts: challenge.parts.iter().enumerate().map(|(i, part)| self.goal_part(i, part, switches)).collect(),
        })
    }

    fn goal_part(&mut self, index: usize, part: &text::GoalPart, switches: &[Switch]) -> Part {
        let path = format!("challenge.parts[{index}]");
        self.check_condition(&format!("{path}.if"), &part.condition);
        self.check_figure(&path, &part.figure, &part.figure_label);
        let position = |(i, reason): (usize, &text::PartReason)| {
            let path = format!("{path}.reasons[{i}]");
            self.check_condition(&format!("{path}.if"), &reason.condition);
            self.check_template(&format!("{path}.text"), &reason.text);
            self.check_figure(&path, &reason.figure, &reason.figure_label);
            if reason.options.is_empty() { Vec::new() } else { self.options(&path, &reason.options, switches) }
        };
        Part { written: part.clone(), positions: part.reasons.iter().enumerate().map(position).collect() }
    }

    fn check_figure(&mut self, path: &str, figure: &str, label: &str) {
        self.check_measure(&format!("{path}.figure"), figure);
        self.check_template(&format!("{path}.figure_label"), label);
        if figure.is_empty() && !label.is_empty() {
            self.error(format!("{path}.figure_label"), "this label has no number", "add `figure` beside it");
        }
    }

    fn actions_named(&mut self, path: &str, names: &[String]) -> Vec<String> {
        names.iter().enumerate().map(|(i, name)| self.action_named(&format!("{path}[{i}]"), name)).collect()
    }

    fn action_named(&mut self, path: &str, written: &str) -> String {
        let name = written.trim().to_ascii_lowercase().replace(['_', ' '], "-");
        let common = text::Action::SHAPE.keys().iter().map(|key| key.name).filter(|name| *name != "system");
        let known: Vec<&str> = common.chain(self.action_verbs.unwrap_or_default().iter().copied()).collect();
        if self.action_verbs.is_some() && !known.contains(&name.as_str()) {
            self.error(path, format!("there is no action `{written}`"), did_you_mean(&name, known));
        }
        name
    }

    /// The goal names nodes by their numbers, so every option must keep them.
    fn check_same_nodes(&mut self, switches: &[Switch], plan: &Plan) {
        if !self.errors.is_empty() || !self.knows_names {
            return;
        }
        for (i, switch) in switches.iter().enumerate() {
            let mut plans = (0..switch.options.len()).filter_map(|option| switch.switched(option, plan.clone()));
            if plans.any(|switched| toolkit::naming(&switched).0 != self.cluster) {
                let hint = "keep the same nodes in all options";
                self.error(format!("switches[{i}]"), "the switch of a challenge cannot add, remove or rename nodes", hint);
            }
        }
    }

    fn solution(&mut self, solution: &text::Solution, switches: &[Switch]) -> Solution {
        const OPTIONS: &str = "challenge.solution.options";
        if !solution.options.is_empty() && solution.options.len() != switches.len() {
            let message = format!("there are {} switches, and this list has {}", switches.len(), solution.options.len());
            self.error(OPTIONS, message, "name one option of each switch, in order");
        }
        let option =
            |(i, (label, switch)): (usize, (&String, &Switch))| self.option_named(&format!("{OPTIONS}[{i}]"), switch, label);
        let options = solution.options.iter().zip(switches).enumerate().map(option).collect();
        Solution { options, steps: self.steps("challenge.solution.steps", &solution.steps) }
    }
}
