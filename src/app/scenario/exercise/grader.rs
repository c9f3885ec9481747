//! Plays all runs of an exercise's tests with one code.

use super::case::{Case, Playing};
use super::{Flaw, TOO_COSTLY, Untestable};
use crate::Compiled;
use netsplit_sim::naming::NodeNames;
use netsplit_sim::plan::Cluster;
use netsplit_toolkit::programs::Blame;

/// The results of the finished runs.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Grade {
    /// The result of each test, in the exercise's order.
    pub tests: Vec<TestGrade>,
    /// The number of messages between servers.
    pub messages: u64,
    pub operations: u64,
    pub messages_limit: Option<u32>,
}

/// The results of one test's finished runs.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct TestGrade {
    /// The number of all its runs.
    pub seeds: u32,
    /// The number of finished runs.
    pub done: u32,
    /// The number of runs without a flaw.
    pub passed: u32,
    /// The first seed whose run fails.
    pub failure: Option<(u64, Flaw)>,
    /// The place of that failure in the code.
    pub blame: Blame,
    /// The nodes of its runs, which may differ from the exercise's; `None` before the first run has ended.
    pub nodes: Option<(Cluster, NodeNames)>,
}

impl TestGrade {
    fn fail(&mut self, seed: u64, (flaw, blame): (Flaw, Blame)) {
        if self.failure.is_none() {
            (self.failure, self.blame) = (Some((seed, flaw)), blame);
        }
    }
}

impl Grade {
    /// Whether all runs are finished.
    pub fn is_complete(&self) -> bool {
        self.tests.iter().all(|test| test.done == test.seeds)
    }

    /// Whether the code stays below the exercise's limit of messages per operation.
    pub fn is_within_limit(&self) -> bool {
        self.messages_limit.is_none_or(|limit| self.messages < u64::from(limit) * self.operations.max(1))
    }

    /// Whether the code solves the exercise.
    pub fn passed(&self) -> bool {
        self.tests.iter().all(|test| test.passed == test.seeds) && self.is_within_limit()
    }
}

/// Tests code in slices. The grade does not depend on their sizes.
pub struct Grader {
    scenario: Compiled,
    code: String,
    first_seed: u64,
    grade: Grade,
    current: Option<Playing>,
    /// The runs with too many messages, by test and seed. They fail only if the average of all runs is too high.
    costly: Vec<(usize, u64, (Flaw, Blame))>,
}

impl Grader {
    /// Prepares the tests of an exercise.
    pub fn new(scenario: &Compiled, code: &str) -> Result<Grader, Untestable> {
        let exercise = scenario.lesson.exercise.as_ref().filter(|exercise| !exercise.tests.is_empty());
        let exercise = exercise.ok_or(Untestable::NoTest)?;
        let tests = exercise.tests.iter().map(|test| TestGrade { seeds: test.seeds, ..TestGrade::default() }).collect();
        let grade = Grade { tests, messages_limit: exercise.messages_limit, ..Grade::default() };
        Ok(Grader { scenario: scenario.clone(), code: code.to_owned(), first_seed: 1, grade, current: None, costly: Vec::new() })
    }

    /// Lets the seeds of each test begin with this one, instead of 1.
    pub fn with_first_seed(self, first_seed: u64) -> Grader {
        Grader { first_seed, ..self }
    }

    /// The results so far.
    pub fn grade(&self) -> &Grade {
        &self.grade
    }

    /// Plays until a run ends or `spent` returns true. Returns whether a run has ended.
    pub fn work(&mut self, spent: &mut dyn FnMut() -> bool) -> Result<bool, Untestable> {
        let tests = self.scenario.lesson.exercise.iter().flat_map(|exercise| &exercise.tests);
        let open = tests.zip(&mut self.grade.tests).enumerate().find(|(_, (_, result))| result.done < result.seeds);
        let Some((index, (test, result))) = open else { return Ok(false) };
        let seed = self.first_seed.wrapping_add(result.done.into());
        let mut playing = match self.current.take() {
            Some(playing) => playing,
            None => Case::new(&self.scenario, &self.code, test, seed)?.begin()?,
        };
        if !playing.play(spent) {
            self.current = Some(playing);
            return Ok(false);
        }
        result.done += 1;
        result.nodes = Some((playing.run.cluster(), playing.run.naming()));
        match playing.flaw() {
            Some(flaw) if flaw.0.violated() == Some(TOO_COSTLY) => {
                result.passed += 1;
                self.costly.push((index, seed, flaw));
            }
            Some(flaw) => result.fail(seed, flaw),
            None => result.passed += 1,
        }
        self.grade.messages += playing.server_messages().unwrap_or(0);
        self.grade.operations += playing.run.operation_count() as u64;
        if self.grade.is_complete() && !self.grade.is_within_limit() {
            for (index, seed, flaw) in self.costly.drain(..) {
                self.grade.tests[index].passed -= 1;
                self.grade.tests[index].fail(seed, flaw);
            }
        }
        Ok(true)
    }
}
