//! What the passed seeds of a test add up to, and the judgment after the last one.
//!
//! Marks are read once, from the servers at the end of a seed. So replays, shrinking and twins count nothing.

use super::subjects::Subjects;
use super::{Case, Driver, Failure, Tested};
use netsplit_base::NodeId;
use netsplit_toolkit::program_facts;
use netsplit_words::{Lang, render};

/// The number of names from which a thread counts no new ones, unless the test requires them. A name may have a number in it.
const MARKS_MAX: usize = 200;

const UNCHECKED_LOG: &str = "The node shows a log but no commit index, so `logs-agree` has compared no entries. \
    Show the index of the last committed entry in the field `commit`.";

/// The result of one thread's seeds, which another thread can add to its own.
#[derive(Debug)]
pub struct Tally {
    passed: Passed,
    subjects: Subjects,
}

/// The seeds that have passed.
#[derive(Debug, Default)]
pub(super) struct Passed {
    seeds: u64,
    /// Sorted by name.
    marks: Vec<Mark>,
    /// Whether any seed with a shown log has had a commit index; `None` if none has had a log.
    shows_commit_index: Option<bool>,
}

/// A state that a node has marked as reached.
#[derive(Debug)]
struct Mark {
    name: String,
    seeds: u64,
    times: u64,
}

impl Passed {
    fn has(&self, name: &str) -> bool {
        self.marks.iter().any(|mark| mark.name == name)
    }

    fn mark(&mut self, name: &str) -> &mut Mark {
        let at = self.marks.partition_point(|mark| mark.name.as_str() < name);
        if self.marks.get(at).is_none_or(|mark| mark.name != name) {
            self.marks.insert(at, Mark { name: name.to_owned(), seeds: 0, times: 0 });
        }
        &mut self.marks[at]
    }

    fn add(&mut self, other: Passed) {
        self.seeds += other.seeds;
        self.shows_commit_index = self.shows_commit_index.max(other.shows_commit_index);
        for Mark { name, seeds, times } in other.marks {
            let sum = self.mark(&name);
            sum.seeds += seeds;
            sum.times += times;
        }
    }
}

impl Driver<'_> {
    /// Counts this seed as passed, with its marks.
    pub(super) fn count_seed(&self) {
        let mut passed = Passed { seeds: 1, ..Passed::default() };
        for &which in self.runs() {
            let run = self.playback.run.session().part(which);
            let Some(facts) = program_facts(run) else { continue };
            passed.shows_commit_index = passed.shows_commit_index.max(facts.shows_commit_index());
            for server in 0..run.cluster().servers {
                for (name, times) in facts.marks(NodeId(server)) {
                    let mark = passed.mark(name);
                    mark.seeds = 1;
                    mark.times += times;
                }
            }
        }
        let mut all = self.case.passed.borrow_mut();
        if all.marks.len() >= MARKS_MAX {
            passed.marks.retain(|mark| all.has(&mark.name) || self.case.options.sweep.required_marks.contains(&mark.name));
        }
        all.add(passed);
    }
}

impl Case {
    pub fn into_tally(self) -> Tally {
        Tally { passed: self.passed.take(), subjects: self.subjects.take() }
    }

    /// Adds the seeds that another thread has run.
    pub fn add_tally(&self, tally: Tally) {
        self.passed.borrow_mut().add(tally.passed);
        self.subjects.borrow_mut().add(tally.subjects);
    }

    /// The line to print before the first seed, so that even a job that is killed can be repeated.
    pub fn announcement(&self) -> Option<String> {
        let first = *self.seeds().start();
        self.sweep.is_fresh.then(|| format!("Fresh seeds of {} begin at {first}.", self.source.name()))
    }

    /// The lines to print after the last seed.
    pub fn summary(&self, elapsed_us: u64) -> Option<String> {
        let counts = self.counts(elapsed_us);
        if self.passed.borrow().shows_commit_index != Some(false) || self.allows("logs-agree") {
            return counts;
        }
        Some(match counts {
            Some(counts) => format!("{counts}\n  {UNCHECKED_LOG}"),
            None => UNCHECKED_LOG.to_owned(),
        })
    }

    /// The numbers of seeds and marks. A test that has chosen its seeds and has no marks gets none.
    fn counts(&self, elapsed_us: u64) -> Option<String> {
        let Passed { seeds, marks, .. } = &*self.passed.borrow();
        let has_own_seeds = !self.sweep.is_fresh && self.sweep.budget_us.is_none();
        if has_own_seeds && (marks.is_empty() || *seeds == 1) {
            return None;
        }
        let time = render::duration(Lang::En, elapsed_us).replace(['\u{a0}', '\u{202f}'], " ");
        let mut text = format!("{} of {} passed in {time}.", counted(*seeds, "seed"), self.source.name());
        if !has_own_seeds {
            text += &format!(" To repeat that, set NETSPLIT_FIRST_SEED={} NETSPLIT_SEEDS={seeds}.", self.seeds().start());
        }
        for Mark { name, seeds, times } in marks {
            text += &format!("\n  Reached `{name}` in {}, {}.", counted(*seeds, "seed"), counted(*times, "time"));
        }
        Some(text)
    }

    /// Fails for what no seed has done, although one had to.
    pub fn conclude(&self) -> Tested<()> {
        let Err(mut failure) = self.check_subjects().and_then(|()| self.check_marks()) else { return Ok(()) };
        let seeds = counted(self.passed.borrow().seeds, "seed");
        failure.message += &format!("\n\nThe test ran {seeds} of {}, from {} onward.", self.source.name(), self.seeds().start());
        Err(failure)
    }

    fn check_marks(&self) -> Tested<()> {
        // A repeated seed need not reach all that its sweep does.
        if self.sweep.is_repeat {
            return Ok(());
        }
        let marks = &self.passed.borrow().marks;
        for required in &self.options.sweep.required_marks {
            if marks.iter().any(|mark| mark.name == *required) {
                continue;
            }
            let known = Vec::from_iter(marks.iter().map(|mark| mark.name.as_str())).join("`, `");
            let hint = match marks.is_empty() {
                true => "No node has marked any state. A node does that with `cx.reached`".to_owned(),
                false => format!("The nodes reached only `{known}`"),
            };
            return Err(Failure::mistake(&format!("No node reached `{required}`"), &hint));
        }
        Ok(())
    }
}

fn counted(count: u64, noun: &str) -> String {
    format!("{} {noun}{}", render::count(Lang::En, count), if count == 1 { "" } else { "s" })
}
