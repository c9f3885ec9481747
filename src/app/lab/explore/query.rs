//! Turns the options of a search into a query about a playback's run.

use crate::run::OpenRun;
use netsplit_contract::inspect::Status;
use netsplit_scenario::predicate;
use netsplit_search::{Bounds, Goal, Method, Query, Seeds};
use netsplit_shared_views::problem::Problem;
use netsplit_shared_views::sentences;
use netsplit_sim::plan::{Cluster, Moment, Plan};
use netsplit_sim::resize::resized;
use netsplit_toolkit as toolkit;
use serde::Serialize;
use std::ops::RangeInclusive;

/// The most states that a systematic search keeps. They must fit into a phone's tab.
pub const STATES_MAX: u64 = 5_000_000;
/// The numbers of servers that are offered besides the run's own.
const SIZES: RangeInclusive<u16> = 2..=7;

/// What to search for in a playback's run, and how.
#[derive(Clone, Debug)]
pub struct Options {
    pub method: Method,
    /// Whether the search continues from the cursor. From the start, it drops the user's actions.
    pub from_cursor: bool,
    /// The id of the property to violate.
    pub property: Option<String>,
    /// The condition to reach, as in scenario files.
    pub until: Option<String>,
    pub servers: Option<u16>,
}

/// The choices for a search of a run, with the default bounds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Explorable"))]
pub struct ExplorableRow {
    /// The number of servers in the run.
    pub(crate) servers: u16,
    /// The usual values for the option `servers`, in order. Empty if the number follows from the settings.
    pub(crate) sizes: Vec<u16>,
    /// The system's word for an epoch, such as `term`; `None` if the option `terms` bounds nothing.
    pub(crate) epoch: Option<&'static str>,
    /// The default of this option. By default, the depth and the terms have no bound.
    pub(crate) crashes: u32,
    pub(crate) losses: u32,
    pub(crate) symmetry: bool,
}

/// The default bounds, within [`STATES_MAX`].
pub fn default_bounds() -> Bounds {
    Bounds { states: STATES_MAX, ..Bounds::default() }
}

/// What can be searched from an open run's cursor.
#[derive(Clone, Copy)]
pub struct Explorer<'a> {
    run: &'a OpenRun,
}

impl<'a> Explorer<'a> {
    pub fn of(run: &'a OpenRun) -> Explorer<'a> {
        Explorer { run }
    }

    /// The choices for a search of the focused run.
    pub fn explorable(&self) -> ExplorableRow {
        let (plan, run) = (self.focused_plan(false), self.run.session().part(self.run.focus()));
        let servers = plan.cluster.servers;
        let opens = |size: &u16| *size == servers || with_servers(&plan, *size).is_some_and(|plan| toolkit::open(&plan).is_ok());
        let mut sizes: Vec<u16> = SIZES.filter(opens).collect();
        if !SIZES.contains(&servers) {
            sizes.insert(sizes.partition_point(|size| *size < servers), servers);
        }
        if sizes.len() == 1 {
            sizes.clear();
        }
        let has_epochs = run.nodes().iter().any(|node| node.epoch.is_some());
        let epoch = has_epochs.then(|| sentences::system_text(self.run.row_context().lang, run.info().id, "epoch.name"));
        let Bounds { crashes, losses, symmetry, .. } = default_bounds();
        ExplorableRow { servers, sizes, epoch, crashes, losses, symmetry }
    }

    /// The query for a search of the focused run.
    pub fn query(&self, options: Options) -> Result<Query, Problem> {
        let lang = self.run.row_context().lang;
        let mut plan = self.focused_plan(options.from_cursor);
        if let Some(servers) = options.servers.filter(|servers| *servers != plan.cluster.servers) {
            if options.from_cursor {
                return Err(self.conflict("options.servers", "from: \"cursor\""));
            }
            plan = with_servers(&plan, servers).ok_or_else(|| Problem::new(lang, "fixed-size", "options.servers", &[]))?;
        }
        if options.from_cursor && matches!(options.method, Method::Guided(Seeds { varies: true, .. })) {
            return Err(self.conflict("options.varies", "from: \"cursor\""));
        }
        let goal = self.goal_of(&options, &plan)?;
        let from = if options.from_cursor { self.run.session().cursor().moment } else { Moment::default() };
        Ok(Query { plan, from, goal, method: options.method })
    }

    fn focused_plan(&self, with_actions: bool) -> Plan {
        let mut plan = self.run.session().plan();
        if !with_actions {
            plan.interventions.clear();
        }
        if self.run.is_pair() { toolkit::alone(&plan, self.run.focus()) } else { plan }
    }

    fn goal_of(&self, options: &Options, plan: &Plan) -> Result<Goal, Problem> {
        let lang = self.run.row_context().lang;
        match (&options.property, &options.until) {
            (None, None) => Ok(Goal::AnyViolation),
            (Some(_), Some(_)) => Err(self.conflict("options.until", "property")),
            (Some(property), None) if options.from_cursor && self.is_violated_now(property) => {
                Err(Problem::new(lang, "already-violated", "options.property", &[]))
            }
            (Some(property), None) => Ok(Goal::Violation(property.clone())),
            (None, Some(until)) => {
                let run = toolkit::open(plan).map_err(|error| Problem::of_plan(lang, error))?;
                let condition = predicate::parse_in(until, &*run);
                condition.map(Goal::Condition).map_err(|wrong| Problem::of_text("bad-predicate", "options.until", &wrong))
            }
        }
    }

    fn is_violated_now(&self, property: &str) -> bool {
        let verdicts = self.run.session().part(self.run.focus()).verdicts();
        verdicts.iter().any(|verdict| verdict.property == property && verdict.status == Status::Violated)
    }

    fn conflict(&self, place: &str, other: &str) -> Problem {
        Problem::new(self.run.row_context().lang, "conflicting-options", place, &[("other", other)])
    }
}

/// The plan with this many servers; `None` if their number follows from its settings.
fn with_servers(plan: &Plan, servers: u16) -> Option<Plan> {
    toolkit::size::servers_for(plan).is_none().then(|| resized(plan, Cluster { servers, ..plan.cluster }))
}
