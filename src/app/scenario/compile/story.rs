//! Compiles a lesson's story. Its conditions and measures stay text, because a switch may renumber the nodes that they name.

use super::Compiler;
use crate::diagnostic::did_you_mean;
use crate::lesson::LessonStep;
use crate::measure::{LITERAL_BRACE, Measure, measures_in, split_run};
use crate::predicate::names_of;
use crate::schema as text;
use crate::story::{Position, Story};
use crate::switch::Switch;
use crate::verify::PLAYED_PREFIX;
use netsplit_base::RunSide;

impl Compiler<'_> {
    pub(super) fn story(&mut self, scenario: &text::Scenario, steps: &[LessonStep], switches: &[Switch]) -> Story {
        let Some(story) = &scenario.story else { return Story::default() };
        self.check_condition("story.happened_if", &story.happened_if);
        self.check_template("story.summary", &story.summary);
        if let Some(step) = story.prediction_step {
            self.step_index("prediction.step".to_owned(), step, steps.len().max(1));
        }
        self.check_measure("story.figure", &story.figure);
        self.check_template("story.figure_label", &story.figure_label);
        for (i, bar) in story.bars.iter().enumerate() {
            self.check_measure(&format!("story.bars[{i}].of"), &bar.of);
        }
        for (i, caption) in story.captions.iter().enumerate() {
            self.check_template(&format!("story.captions[{i}]"), caption);
        }
        for (i, subject) in story.subjects.iter().enumerate().filter(|(_, subject)| !subject.is_empty()) {
            // A stop may mark several things, but a lesson's callout has only one tail.
            let most = if story.walkthrough { usize::MAX } else { 1 };
            for part in subject.splitn(most, ',') {
                let introduced = part.trim().strip_prefix('+').filter(|_| story.walkthrough);
                self.check_subject(&format!("story.captions[{i}].about"), introduced.unwrap_or(part));
            }
        }
        for (i, claim) in story.claims.iter().enumerate() {
            self.check_condition(&format!("story.captions[{i}].claim"), claim);
        }
        for (i, view) in story.views.iter().enumerate().filter(|(_, view)| !view.is_empty()) {
            self.check_stop_view(&format!("story.captions[{i}].view"), view);
        }
        if story.walkthrough {
            self.check_walkthrough(scenario, story);
        }
        for (i, outcome) in story.outcomes.iter().enumerate() {
            self.check_condition(&format!("story.outcomes[{i}].if"), &outcome.condition);
            self.check_template(&format!("story.outcomes[{i}].verdict"), &outcome.verdict);
            self.check_template(&format!("story.outcomes[{i}].measured"), &outcome.measured);
        }
        if let Some(what_if) = &story.what_if {
            self.check_what_if(what_if, steps);
        }
        let position = |(i, result): (usize, &text::StoryResult)| {
            let path = format!("story.results[{i}]");
            self.check_condition(&format!("{path}.if"), &result.condition);
            self.check_template(&format!("{path}.summary"), &result.summary);
            Position {
                options: self.options(&path, &result.options, switches),
                steps: self.changed_steps(&path, result, steps.to_vec()),
            }
        };
        let positions = story.results.iter().enumerate().map(position).collect();
        Story { written: story.clone(), positions, position: None, is_made: scenario.id.starts_with(PLAYED_PREFIX) }
    }

    fn check_stop_view(&mut self, path: &str, view: &str) {
        let views = self.systems.views();
        if !views.contains(&view) {
            let hint = did_you_mean(view, views.iter().copied());
            self.error(path, format!("{} has no view `{view}`", self.systems.either()), hint);
        }
    }

    fn check_walkthrough(&mut self, scenario: &text::Scenario, story: &text::Story) {
        if scenario.steps.is_empty() || story.captions.len() != scenario.steps.len() + 1 {
            let message = format!("there are {} captions for {} steps", story.captions.len(), scenario.steps.len());
            self.error("story.walkthrough", message, "write at least two captions, and one step between each two");
        }
        for i in 0..story.captions.len() {
            if story.claims.get(i).is_none_or(String::is_empty) {
                self.error(format!("story.captions[{i}]"), "the stop has no claim", "add `claim`, a condition that holds there");
            }
        }
        let other_parts = [
            ("goal", !scenario.goal.is_empty()),
            ("prediction", scenario.prediction.is_some()),
            ("fix", scenario.fix.is_some()),
            ("switches", !scenario.switches.is_empty()),
            ("challenge", scenario.challenge.is_some()),
            ("exercise", scenario.exercise.is_some()),
            ("plan.second", scenario.plan.second.is_some()),
        ];
        for (key, is_there) in other_parts {
            if is_there {
                self.error(key, format!("a walkthrough has no `{key}`"), "remove it, or remove `story.walkthrough`");
            }
        }
    }

    fn check_what_if(&mut self, what_if: &text::WhatIf, steps: &[LessonStep]) {
        let index = self.step_index("story.what_if.step".to_owned(), what_if.step, steps.len());
        if self.errors.is_empty() && index.is_some_and(|index| steps[index].action.is_none()) {
            self.error("story.what_if.step", format!("step {} has no action", what_if.step), "name a step with `do`");
        }
        for (i, outcome) in what_if.outcomes.iter().enumerate() {
            self.check_condition(&format!("story.what_if.outcomes[{i}].if"), &outcome.condition);
        }
    }

    /// The index of the named option of each switch; `None` for `*`.
    pub(super) fn options(&mut self, path: &str, labels: &[String], switches: &[Switch]) -> Vec<Option<usize>> {
        if labels.len() != switches.len() {
            let message = format!("there are {} switches, and this list has {}", switches.len(), labels.len());
            self.error(format!("{path}.options"), message, "name one option of each switch, in order, or write `*`");
        }
        let option = |(i, (label, switch)): (usize, (&String, &Switch))| {
            (label.trim() != "*").then(|| self.option_named(&format!("{path}.options[{i}]"), switch, label))
        };
        labels.iter().zip(switches).enumerate().map(option).collect()
    }

    fn changed_steps(&mut self, path: &str, result: &text::StoryResult, mut steps: Vec<LessonStep>) -> Vec<LessonStep> {
        for (i, change) in result.steps.iter().enumerate() {
            let Some(index) = self.step_index(format!("{path}.steps[{i}].step"), change.step, steps.len()) else { continue };
            let step = &mut steps[index];
            if !change.text.is_empty() {
                step.text.clone_from(&change.text);
            }
            if !change.until.is_empty()
                && let Some(until) = self.until(&format!("{path}.steps[{i}].until"), &change.until)
            {
                (step.until, step.wait_us) = until;
            }
        }
        if let Some(last) = result.last_step.and_then(|last| self.step_index(format!("{path}.last_step"), last, steps.len())) {
            steps.truncate(last + 1);
        }
        steps
    }

    fn step_index(&mut self, path: String, number: u32, count: usize) -> Option<usize> {
        let index = (number as usize).checked_sub(1).filter(|index| *index < count);
        // A step with an error of its own is not counted.
        if index.is_none() && self.errors.is_empty() && self.knows_names {
            self.error(path, format!("there is no step {number}"), format!("1 to {count}"));
        }
        index
    }

    /// Reports a caption's subject that is no node, role or shape id. Only the picture knows whether it has such a shape.
    fn check_subject(&mut self, path: &str, subject: &str) {
        let (run, name) = split_run(subject.trim());
        if run == RunSide::Second && !self.has_second {
            self.error(path, "this scenario has no second run", "add `[plan.second]`, or remove `second`");
        }
        let roles: Vec<&str> = self.systems.of(run).roles.iter().map(|role| role.name()).collect();
        let is_known = self.cluster.node(name).is_some() || roles.iter().any(|role| role.eq_ignore_ascii_case(name));
        if self.knows_names && !is_known && !name.contains(':') {
            let hint =
                format!("{}; the roles are {}; a shape id has a colon: `link:0:1`", names_of(&self.cluster), roles.join(", "));
            self.error(path, format!("no node or role is named `{name}`"), hint);
        }
    }

    /// Reports the errors of a condition, which may be empty.
    pub(super) fn check_condition(&mut self, path: &str, condition: &str) {
        if !condition.is_empty() {
            self.predicate(path, condition);
        }
    }

    /// Reports the error of a measure, which may be empty.
    pub(super) fn check_measure(&mut self, path: &str, measure: &str) {
        if !self.has_second && measure.split(" - ").any(|term| term.trim().starts_with("second ")) {
            self.error(path, "this scenario has no second run", "add `[plan.second]`, or remove `second`");
        }
        if self.knows_names
            && !measure.is_empty()
            && let Err(wrong) = Measure::parse(measure, self.cluster, self.systems)
        {
            self.error(path, format!("cannot measure `{measure}`: {}", wrong.message), wrong.hint);
        }
    }

    /// Reports the errors of the measures in a text.
    pub(super) fn check_template(&mut self, path: &str, template: &str) {
        let opened = template.replace(LITERAL_BRACE, "").matches('{').count();
        if measures_in(template).filter(|measure| !measure.is_empty()).count() < opened {
            self.error(path, "a `{` is not followed by a measure and a `}`", "for example `{operations ok}`");
        }
        measures_in(template).for_each(|measure| self.check_measure(path, measure));
    }
}
