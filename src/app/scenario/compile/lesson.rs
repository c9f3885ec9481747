//! Compiles a scenario's lesson: steps, goal, prediction and expectations.

use super::Compiler;
use crate::diagnostic::{Diagnostic, did_you_mean};
use crate::lesson::{Expectation, Lesson, LessonStep, Prediction, Twin, When};
use crate::{predicate, schema as text};
use netsplit_base::NodeId;
use netsplit_sim::plan::Plan;
use netsplit_timeline::predicate::Predicate;
use netsplit_toolkit as toolkit;
use netsplit_toolkit::given::Question;

/// The first view and moment. A plan with a starting point opens at its question, unless the file says otherwise.
fn opening<'a>(scenario: &'a text::Scenario, plan: &Plan) -> (&'a str, u64) {
    let Some(question) = Question::of(plan) else { return (&scenario.view, scenario.start_at.us) };
    let view = if scenario.view.is_empty() { question.view } else { &scenario.view };
    if scenario.start_at.us > 0 || !scenario.steps.is_empty() {
        return (view, scenario.start_at.us);
    }
    (view, (question.start_us)(plan).min(scenario.plan.end.us))
}

impl Compiler<'_> {
    pub(super) fn lesson(&mut self, scenario: &text::Scenario, plan: &Plan) -> Lesson {
        let end = scenario.plan.end;
        let (views, properties) = (self.systems.views(), self.systems.properties());
        let (first_view, start_us) = opening(scenario, plan);
        let view = views.iter().find(|view| first_view.is_empty() || view.eq_ignore_ascii_case(first_view));
        if view.is_none() {
            let hint = did_you_mean(&scenario.view, views.iter().copied());
            self.error("view", format!("{} has no view `{}`", self.systems.either(), scenario.view), hint);
        }
        self.bounds().within("start_at", scenario.start_at, scenario.plan.end);
        let mut steps = self.steps("steps", &scenario.steps);
        let mut goal = if scenario.goal.is_empty() { None } else { self.predicate("goal", &scenario.goal) };
        if scenario.story.as_ref().is_some_and(|story| story.walkthrough) {
            // It ends with its last stop. Each stop has a time of its own, so the cursor alone says which one is shown.
            goal = Some(Predicate::Time { at_us: 0 });
            for step in &mut steps {
                step.wait_us = step.wait_us.max(1);
            }
        }
        for (i, property) in scenario.plays_on.iter().enumerate() {
            if !properties.contains(&property.as_str()) {
                let hint = did_you_mean(property, properties.iter().copied());
                self.error(format!("plays_on[{i}]"), format!("{} has no property `{property}`", self.systems.either()), hint);
            }
        }
        let lanes = scenario.lanes.iter().zip(0..).filter_map(|(name, i)| self.node(&format!("lanes[{i}]"), name)).collect();
        let prediction = scenario.prediction.as_ref().map(|prediction| self.prediction(prediction));
        let expect = self.expectations("expect", &scenario.expect, end);
        let twin = scenario.twin.as_ref().map(|twin| self.twin(twin, plan, end));
        let switch = |(i, switch)| self.switch(&format!("switches[{i}]"), switch, &scenario.plan, plan);
        let switches: Vec<_> = scenario.switches.iter().enumerate().map(switch).collect();
        let challenge = self.challenge(scenario, &switches, plan);
        let story = self.story(scenario, &steps, &switches);
        if scenario.incident.as_ref().is_some_and(|incident| !incident.url.is_empty() && !incident.url.starts_with("https://")) {
            self.error("incident.url", "this is not the address of a web page", "begin it with `https://`");
        }
        Lesson {
            id: scenario.id.clone(),
            system: scenario.system.clone(),
            title: scenario.title.clone(),
            question: scenario.question.clone(),
            about: scenario.about.clone(),
            looks_for: scenario.looks_for.clone(),
            level: scenario.level,
            minutes: scenario.minutes,
            view: view.copied().unwrap_or_default().to_owned(),
            lanes,
            pace_us_per_ms: scenario.pace.us_per_ms(),
            start_us,
            end_us: scenario.plan.end.us,
            steps,
            goal: goal.unwrap_or(Predicate::Time { at_us: end.us }),
            plays_on: scenario.plays_on.clone(),
            hides_answers: scenario.hide_answers,
            prediction,
            happened: scenario.happened.clone(),
            next: scenario.next.clone(),
            sources: scenario.sources.clone(),
            expect,
            twin,
            other_rules: false,
            takeaway: scenario.takeaway.clone(),
            fix: None,
            is_fix: false,
            switches,
            challenge,
            incident: scenario.incident.clone(),
            search: self.search(scenario),
            story,
            exercise: self.exercise(scenario, plan),
        }
    }

    fn search(&mut self, scenario: &text::Scenario) -> Option<text::Search> {
        let search = scenario.search?;
        if scenario.goal.is_empty() {
            self.error("search", "a search needs a goal", "add `goal` above the first table");
        }
        if !scenario.steps.is_empty() {
            self.error("steps", "a lesson with a search has no steps", "remove them, or remove `[search]`");
        }
        if scenario.challenge.is_some() || scenario.plan.second.is_some() || scenario.twin.is_some() {
            self.error("search", "a search does not go with a challenge, a twin or a second run", "remove one of them");
        }
        Some(search)
    }

    pub(super) fn steps(&mut self, path: &str, steps: &[text::Step]) -> Vec<LessonStep> {
        steps.iter().enumerate().filter_map(|(i, step)| self.step(&format!("{path}[{i}]"), step)).collect()
    }

    fn step(&mut self, path: &str, step: &text::Step) -> Option<LessonStep> {
        if step.text.trim().is_empty() {
            self.error(format!("{path}.text"), "the step has no text", "write what to do, for example `Crash the leader`");
        }
        if let Some(action) = &step.action {
            // Roles are filled when the button is pressed; here any node may stand for them.
            let roles: Vec<(&str, NodeId)> = self.info.roles.iter().map(|role| (role.name(), NodeId(0))).collect();
            let mut inner = Compiler {
                roles: &roles,
                knows_names: self.knows_names,
                action_verbs: self.action_verbs,
                lies: self.lies.clone(),
                ..Compiler::new(self.cluster, self.systems)
            };
            match action {
                text::Action::All(all) if all.is_empty() => {
                    inner.error(format!("{path}.do"), "the list is empty", "add an action")
                }
                text::Action::All(all) => {
                    (0..).zip(all).for_each(|(n, action)| drop(inner.action(&format!("{path}.do[{n}]"), action)))
                }
                _ => drop(inner.action(&format!("{path}.do"), action)),
            }
            self.errors.append(&mut inner.errors);
        }
        let (until, wait_us) = self.until(&format!("{path}.until"), &step.until)?;
        Some(LessonStep { text: step.text.clone(), action: step.action.clone(), until, wait_us })
    }

    /// A step's condition and the wait that follows it: `CONDITION`, `after 2 s` or `2 s after CONDITION`.
    pub(super) fn until(&mut self, path: &str, until: &str) -> Option<(Predicate, u64)> {
        let time = |text: &str| text.trim().parse::<text::Time>().map(|time| time.us);
        let spaced = format!(" {} ", until.to_ascii_lowercase());
        let Some(at) = spaced.find(" after ") else { return Some((self.predicate(path, until)?, 0)) };
        let (before, rest) = (&until[..at], &until[at + "after".len()..]);
        let is_alone = before.trim().is_empty();
        match time(if is_alone { rest } else { before }) {
            Ok(wait_us) if is_alone => Some((Predicate::Time { at_us: 0 }, wait_us)),
            // Spaces replace the wait, so that an error in the condition keeps its column.
            Ok(wait_us) => Some((self.predicate(path, &format!("{}{rest}", " ".repeat(before.chars().count() + 5)))?, wait_us)),
            // A node may have the word in its name.
            Err(_) if predicate::parse_with(until, self.cluster, Some(self.systems)).is_ok() => {
                Some((self.predicate(path, until)?, 0))
            }
            Err(problem) => {
                let problem = if time(rest).is_ok() { "the wait must come before the condition".to_owned() } else { problem };
                self.error(path, problem, "write `after 2 s`, or `2 s after CONDITION`");
                None
            }
        }
    }

    fn prediction(&mut self, prediction: &text::Prediction) -> Prediction {
        let answers = prediction.answers.len();
        if answers < 2 {
            self.error("prediction.answers", format!("the prediction has {answers} answers"), "give at least two");
        }
        if !(1..=answers).contains(&(prediction.right as usize)) {
            self.error("prediction.right", format!("there is no answer {}", prediction.right), format!("1 to {answers}"));
        }
        let right = prediction.right.saturating_sub(1);
        Prediction { question: prediction.question.clone(), answers: prediction.answers.clone(), right }
    }

    fn expectations(&mut self, path: &str, texts: &[text::Expect], end: text::Time) -> Vec<Expectation> {
        let expectation = |(i, expect): (usize, &text::Expect)| {
            let path = format!("{path}[{i}]");
            let when = self.when(&format!("{path}.when"), &expect.when, end);
            let that = self.predicate(&format!("{path}.that"), &expect.that);
            let why = if expect.why.is_empty() { format!("expectation {}", i + 1) } else { expect.why.clone() };
            Some(Expectation { when: when?, that: that?, why })
        };
        texts.iter().enumerate().filter_map(expectation).collect()
    }

    fn when(&mut self, path: &str, when: &str, end: text::Time) -> Option<When> {
        if when.is_empty() || when.trim().eq_ignore_ascii_case("end") {
            return Some(When::End);
        }
        if let Ok(time) = when.parse::<text::Time>() {
            self.bounds().within(path, time, end);
            return Some(When::At(time.us));
        }
        if when.chars().all(|c| c.is_ascii_digit() || c == '.') {
            self.error(path, format!("the time `{when}` has no unit"), format!("for example `{when} s` or `{when} ms`"));
            return None;
        }
        self.predicate(path, when).map(When::First)
    }

    fn twin(&mut self, twin: &text::Twin, plan: &Plan, end: text::Time) -> Twin {
        let mutants = plan.all_mutants();
        // A misspelled rule in the plan has its own error.
        let all_exist = mutants.iter().all(|id| self.systems.0.iter().flat_map(|info| info.mutants).any(|known| known.id == id));
        for (i, id) in twin.without.iter().enumerate().filter(|(_, id)| all_exist && !mutants.contains(id)) {
            let hint = did_you_mean(id, mutants.iter().map(String::as_str));
            self.error(format!("twin.without[{i}]"), format!("`{id}` is not listed in plan.mutants"), hint);
        }
        if mutants.is_empty() && twin.design.is_none() {
            self.error("twin", "a twin needs a broken rule to switch off", "name one in plan.mutants");
        }
        let without = if twin.without.is_empty() { mutants } else { twin.without.clone() };
        let design = twin.design.clone().map(|design| design.0);
        let twin = Twin { without, expect: self.expectations("twin.expect", &twin.expect, end), design };
        if twin.design.is_some() && self.errors.is_empty() && self.knows_names {
            self.check_twin_design(&twin.plan(plan));
        }
        twin
    }

    /// The steps and faults name the nodes of the scenario's design, so the twin's must give the same ones.
    fn check_twin_design(&mut self, twin: &Plan) {
        let has_same_nodes = match toolkit::open(&toolkit::sized(twin.clone())) {
            Ok(run) => run.naming() == self.cluster,
            Err(error) if error.is_in_design() => return self.error(format!("twin.{}", error.place), error.message, error.hint),
            Err(error) => return self.error("twin.design", format!("with this design: {}", error.message), error.hint),
        };
        if !has_same_nodes {
            self.error("twin.design", "this design has other nodes than the plan's", "use `[fix]` for a design with other nodes");
        }
    }

    pub(super) fn predicate(&mut self, path: &str, text: &str) -> Option<Predicate> {
        if !self.knows_names {
            return None;
        }
        let parsed = predicate::parse_with(text, self.cluster, Some(self.systems));
        if !self.has_second && parsed.as_ref().is_ok_and(Predicate::needs_second) {
            self.error(path, "this scenario has no second run", "add `[plan.second]`, or remove `second`");
        }
        let in_place = |mut error: Diagnostic| {
            error.place.path = path.to_owned();
            self.errors.push(error);
        };
        parsed.map_err(|error| error.into_iter().for_each(in_place)).ok()
    }
}
