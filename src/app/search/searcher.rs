//! The worker of a search on real cores, and the tasks and reports that it exchanges with the [`Explorer`](super::Explorer).

use super::breadth::{Expander, Frontier};
use super::finding::Finding;
use super::goal::Goal;
use super::guided::{Campaign, Ended};
use super::minimize::Minimizer;
use super::origin::Origin;
use super::query::{Method, Query, Seeds};
use super::systematic::Continuations;
use super::work::{Coordinator, Worker};
use netsplit_contract::validate::OpenError;
use serde::{Deserialize, Serialize};

/// A piece of a search, for any worker of the same query.
#[derive(Debug, Serialize, Deserialize)]
pub struct Task(pub(super) Job);

/// The result of a [`Task`].
#[derive(Debug, Serialize, Deserialize)]
pub struct Report(pub(super) Done);

#[derive(Debug, Serialize, Deserialize)]
pub(super) enum Job {
    Expand(<Frontier as Coordinator>::Task),
    Replay(Vec<u16>),
    Seed { n: u64, seed: u64 },
    Shrink(Box<Finding>),
}

#[derive(Debug, Serialize, Deserialize)]
pub(super) enum Done {
    Expanded(<Frontier as Coordinator>::Report),
    Seed { n: u64, ended: Box<Ended> },
    Found(Box<Finding>),
}

/// The runs that a query is about.
pub(super) enum Subject {
    Systematic(Box<Expander<Continuations>>),
    Guided(Box<Origin>, Seeds),
}

impl Subject {
    pub(super) fn new(query: &Query) -> Result<Subject, OpenError> {
        let refusal = |place, message: &str, hint: &str| Err(OpenError::new(place, "bad-value", message, hint));
        if query.plan.second.is_some() {
            return refusal("second", "a search takes a single run", "choose one run of the pair");
        }
        let origin = Origin::new(&query.plan, query.from, &query.goal)?;
        if origin.player.run().program().is_some_and(|program| program.waits) {
            return Err(OpenError::new("design.code", "code-waits", "this code has not been allowed to run yet", "run it first"));
        }
        if let Goal::Violation(property) = &query.goal {
            let known = origin.player.run().info().properties;
            if !known.contains(&property.as_str()) {
                return refusal(
                    "property",
                    &format!("no property is called \"{property}\""),
                    &format!("known: {}", known.join(", ")),
                );
            }
            if origin.monitor.has_seen(property) {
                return refusal("property", &format!("{property} is already violated"), "search from an earlier moment");
            }
        }
        match &query.method {
            Method::Systematic(bounds) => Ok(Subject::Systematic(Box::new(Expander::new(Continuations::new(origin, *bounds)?)))),
            Method::Guided(Seeds { shard: (k, all), .. }) if !(1..=*all).contains(k) => {
                refusal("shard", &format!("there is no shard {k} of {all}"), "number the shards from 1")
            }
            Method::Guided(seeds) => Ok(Subject::Guided(Box::new(origin), seeds.clone())),
        }
    }
}

/// A worker of one query. Each thread or web worker makes its own.
pub struct Searcher {
    subject: Subject,
    current: Option<Current>,
}

/// The task that a searcher works on.
enum Current {
    Expanding,
    Campaign(u64, Box<Campaign>),
    Shrinking(Box<Minimizer>),
    Found(Box<Finding>),
}

impl Searcher {
    /// Plays the query's run up to the start of the search.
    pub fn new(query: &Query) -> Result<Searcher, OpenError> {
        Ok(Searcher { subject: Subject::new(query)?, current: None })
    }
}

impl Worker for Searcher {
    type Task = Task;
    type Report = Report;

    fn begin(&mut self, Task(job): Task) {
        self.current = match (job, &mut self.subject) {
            (Job::Expand(batch), Subject::Systematic(expander)) => {
                expander.begin(batch);
                Some(Current::Expanding)
            }
            (Job::Replay(path), Subject::Systematic(expander)) => {
                Some(Current::Found(Box::new(expander.model().finding(&path).expect("a path replays as it was found"))))
            }
            (Job::Seed { n, seed }, Subject::Guided(origin, seeds)) => {
                Some(Current::Campaign(n, Box::new(Campaign::new(origin, seeds.varies, seed))))
            }
            (Job::Shrink(finding), Subject::Guided(origin, seeds)) => {
                Some(Current::Shrinking(Box::new(Minimizer::new(origin, *finding, seeds.varies))))
            }
            // The task is of another query.
            _ => None,
        };
    }

    fn work(&mut self, spent: &mut dyn FnMut() -> bool) -> Option<Report> {
        let done = match (self.current.as_mut()?, &mut self.subject) {
            (Current::Expanding, Subject::Systematic(expander)) => Done::Expanded(expander.work(spent)?),
            (Current::Expanding, Subject::Guided(..)) => return None,
            (Current::Campaign(n, campaign), _) => Done::Seed { n: *n, ended: Box::new(campaign.work(spent)?) },
            (Current::Shrinking(minimizer), _) => Done::Found(Box::new(minimizer.work(spent)?)),
            (Current::Found(finding), _) => Done::Found(finding.clone()),
        };
        self.current = None;
        Some(Report(done))
    }
}

impl std::fmt::Debug for Searcher {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Searcher").finish_non_exhaustive()
    }
}
