//! The coordinator of a search on real cores. It holds no run: it hands tasks to [`Searcher`](super::Searcher)s and adds up their
//! reports.

use super::breadth::Frontier;
use super::finding::Finding;
use super::goal::Goal;
use super::query::Query;
use super::searcher::{Done, Job, Report, Subject, Task};
use super::seeds::SeedQueue;
use super::systematic::Gap;
use super::work::{Coordinator, End};
use netsplit_contract::promises::Premise;
use netsplit_contract::validate::OpenError;
use serde::Serialize;

/// What a search has covered so far.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Explored"))]
#[non_exhaustive]
pub struct Progress {
    /// The number of new states at each depth, from 1. Those beyond `complete_depth` may be incomplete.
    pub levels: Vec<u64>,
    /// The greatest depth at which all states were checked. The search is complete to that depth only if it has no `gaps`.
    pub complete_depth: u32,
    /// The number of distinct states. A guided search counts the protocol states of each seed separately.
    pub states: u64,
    /// The number of steps that a systematic search has taken, including those to known states.
    pub steps: u64,
    /// The number of nodes whose renamings count as one state.
    pub interchangeable: u32,
    /// Whether a systematic search has no client request in any of its runs.
    pub is_without_requests: bool,
    /// What this plan can do and a systematic search does not try. With a gap, a shorter or unfound run may exist.
    pub gaps: Vec<Gap>,
    /// The number of seeds that are done, from the shard's first.
    pub seeds: u64,
    /// The number of runs of those seeds.
    pub runs: u64,
    /// The number of events in those runs.
    pub events: u64,
    /// The number of faults in those runs.
    pub faults: u64,
    /// Whether the goal was reached and the finding is being made ready.
    pub is_shrinking: bool,
    /// Why the search has ended, if it has.
    pub end: Option<End>,
    /// Whether the search has neither found a run nor covered all that was asked: it was stopped, ran out of memory, or has gaps.
    pub is_undecided: bool,
}

/// The coordinator of one query.
#[derive(Debug)]
pub struct Explorer {
    search: Search,
    /// Whether the task that turns a path or a raw finding into the result was handed out.
    is_finishing: bool,
    finding: Option<Finding>,
}

#[derive(Debug)]
enum Search {
    Systematic { frontier: Box<Frontier>, interchangeable: u32, is_without_requests: bool, gaps: Vec<Gap> },
    Guided(Box<SeedQueue>),
}

impl Explorer {
    /// Checks a query and prepares its search.
    pub fn new(query: &Query) -> Result<Explorer, OpenError> {
        let search = match Subject::new(query)? {
            Subject::Systematic(expander) => {
                check_reachable(query)?;
                let model = expander.model();
                let frontier = Box::new(Frontier::new(model, model.bounds().depth, model.bounds().states));
                Search::Systematic {
                    frontier,
                    interchangeable: model.interchangeable() as u32,
                    is_without_requests: !model.has_requests(),
                    gaps: model.gaps(&query.plan),
                }
            }
            Subject::Guided(_, seeds) => Search::Guided(Box::new(SeedQueue::new(seeds))),
        };
        Ok(Explorer { search, is_finishing: false, finding: None })
    }

    /// What the search has covered so far.
    pub fn progress(&self) -> Progress {
        let end = self.end();
        match &self.search {
            Search::Systematic { frontier, interchangeable, is_without_requests, gaps } => Progress {
                levels: frontier.levels().to_vec(),
                complete_depth: frontier.complete_depth(),
                states: frontier.states(),
                steps: frontier.steps(),
                interchangeable: *interchangeable,
                is_without_requests: *is_without_requests,
                gaps: gaps.clone(),
                is_shrinking: end.is_none() && frontier.path().is_some(),
                is_undecided: End::is_undecided(end, gaps),
                end,
                ..Progress::default()
            },
            Search::Guided(queue) => Progress {
                states: queue.total.states,
                seeds: queue.done,
                runs: queue.total.runs,
                events: queue.total.events,
                faults: queue.total.faults,
                is_shrinking: end.is_none() && queue.any_finding().is_some(),
                is_undecided: End::is_undecided(end, &[]) && queue.any_finding().is_none(),
                end,
                ..Progress::default()
            },
        }
    }

    /// The run that reaches the goal. Until the search has ended, it may be one that is not shrunk yet.
    pub fn finding(&self) -> Option<&Finding> {
        match &self.search {
            Search::Guided(queue) if self.finding.is_none() => queue.any_finding(),
            _ => self.finding.as_ref(),
        }
    }

    fn end(&self) -> Option<End> {
        match &self.search {
            _ if self.finding.is_some() => Some(End::Found),
            Search::Systematic { frontier, .. } => frontier.end().filter(|end| *end != End::Found),
            Search::Guided(queue) => (queue.is_used_up() && queue.total.finding.is_none()).then_some(End::Seeds),
        }
    }
}

/// Refuses a property that no systematic search can violate, because finding nothing would say nothing.
fn check_reachable(query: &Query) -> Result<(), OpenError> {
    if let Goal::Violation(property) = &query.goal
        && let Some(info) = netsplit_toolkit::info(&query.plan.system)
        && info.promises.assumes(property, Premise::Delivery)
    {
        let message = "a systematic search cannot check progress, because its messages may wait forever";
        return Err(OpenError::new("property", "progress-unchecked", message, "use the guided search"));
    }
    Ok(())
}

impl Coordinator for Explorer {
    type Task = Task;
    type Report = Report;

    fn next_task(&mut self) -> Option<Task> {
        if self.is_finishing {
            return None;
        }
        let job = match &mut self.search {
            Search::Systematic { frontier, .. } => match frontier.path() {
                Some(path) => Job::Replay(path.to_vec()),
                None => Job::Expand(frontier.next_task()?),
            },
            Search::Guided(queue) => match &queue.total.finding {
                Some(finding) => Job::Shrink(Box::new(finding.clone())),
                None => queue.next().map(|(n, seed)| Job::Seed { n, seed })?,
            },
        };
        self.is_finishing = matches!(job, Job::Replay(_) | Job::Shrink(_));
        Some(Task(job))
    }

    fn report(&mut self, Report(done): Report) {
        match (done, &mut self.search) {
            (Done::Expanded(expanded), Search::Systematic { frontier, .. }) => frontier.report(expanded),
            (Done::Seed { n, ended }, Search::Guided(queue)) => queue.report(n, *ended),
            (Done::Found(finding), _) => self.finding = Some(*finding),
            _ => {}
        }
    }

    fn is_over(&self) -> bool {
        self.end().is_some()
    }
}
