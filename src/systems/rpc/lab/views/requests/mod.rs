//! The requests view: a lane for the clients and for each tier, on a time axis.
//!
//! - A few calls are shown one by one. `reader` takes the `calls` from the trace, and `diagram` draws them with `clients`,
//!   `arrows`, `request_ids` and `account`.
//! - Many calls fold into bars per time slice. `tally` counts them, and `summary` draws them as `bars`.
//! - Both draw on a `stage`, begin with the `rifts`, and end with their `figures`.

mod account;
mod arrows;
mod bars;
mod calls;
mod clients;
mod diagram;
mod figures;
mod note_keys;
mod reader;
mod request_ids;
mod rifts;
mod stage;
mod summary;
mod tally;

use crate::Calls;
use crate::core::config::Trigger;
use crate::requests::{RequestsView, requests_of};
use calls::Episode;
use netsplit_base::EventId;
use netsplit_contract::inspect::{NodeView, Verdict};
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Scene;
use netsplit_sim::World;
use netsplit_toolkit::partitions::{self, Partition};
use netsplit_toolkit::past::{Outage, Past};
use netsplit_toolkit::{Axis, Tab, View, ViewInput};
use netsplit_words::Names;
use stage::Stage;
use tally::Tally;

/// The view.
pub(crate) const VIEW: View = View { id: "requests", tab: Tab::Second, axis: Axis::Ahead, draw };

/// The most clients that get a lane each.
const CLIENTS_MAX: u16 = 4;
/// The most calls that are shown one by one.
const CALLS_MAX: usize = 8;
/// The width of the picture for each call of a playground's client, pixels.
const CALL_WIDTH: f64 = 240.0;
/// The most events that those calls may have.
const EVENTS_MAX: u64 = 1_000;

/// The input of the view.
#[derive(Clone, Copy, Debug)]
pub struct RequestsInput<'a> {
    /// Calls, the server, effects.
    pub requests: &'a RequestsView,
    /// All nodes, by number.
    pub nodes: &'a [NodeView],
    /// The names of nodes.
    pub names: Names,
    /// Size, language and other display options.
    pub options: &'a ViewOptions,
}

/// A run at the cursor, with its trace.
#[derive(Clone, Copy)]
struct Source<'a> {
    run: &'a dyn Run,
    world: &'a World<Calls>,
    past: Past<'a>,
    now_us: u64,
}

/// The cursor's time, and the faults and violations up to it.
#[derive(Default)]
struct Circumstances {
    now_us: u64,
    /// The shortest time axis, microseconds.
    least_us: u64,
    outages: Vec<Outage>,
    partitions: Vec<Partition>,
    /// The messages in flight that will be lost.
    doomed: Vec<EventId>,
    slowdown: Option<Trigger>,
    violations: Vec<Verdict>,
    is_playground: bool,
}

/// Draws the view of a state without a trace: the lanes are empty, and the figures say what is open. Ids: `node:0`.
pub fn requests_scene(input: &RequestsInput<'_>) -> Scene {
    let stage = Stage::new(input, Circumstances::default());
    match input.names.cluster.clients > CLIENTS_MAX {
        true => summary::draw(stage, &Tally::default()),
        false => diagram::draw(stage, &Episode::default()),
    }
}

/// Draws the view of a run.
fn draw(input: &ViewInput<'_>) -> Scene {
    let &ViewInput { run, names, options, now_us, past } = input;
    let requests = requests_of(run).unwrap_or_default();
    let input = RequestsInput { requests: &requests, nodes: &run.brief_nodes(), names, options };
    let Some(checked) = CheckedWorld::<Calls>::of(run) else { return requests_scene(&input) };
    let source = Source { run, world: checked.world(), past, now_us: (now_us as u64).max(run.now_us()) };
    let stage = Stage::new(&input, source.circumstances(&input));
    match source.episode_start_us(options.width) {
        Some(from_us) => diagram::draw(stage, &reader::read(source, from_us)),
        None => summary::draw(stage, &Tally::read(source)),
    }
}

impl Source<'_> {
    fn circumstances(self, input: &RequestsInput<'_>) -> Circumstances {
        let mut violations = if self.run.violation_count() > 0 { self.run.verdicts() } else { Vec::new() };
        violations.retain(|verdict| verdict.evidence.is_some());
        let partitions = partitions::since(0, self.past, input.names.cluster.nodes(), input.options.lang, input.names);
        let messages = if partitions.is_empty() { Vec::new() } else { self.run.brief_messages() };
        Circumstances {
            partitions,
            doomed: messages.iter().filter(|message| message.lost).map(|message| message.id).collect(),
            now_us: self.now_us,
            least_us: self.world.plan().network.default.delay_us_max.saturating_mul(4),
            outages: self.past.outages(),
            slowdown: Some(self.world.deployment().config().trigger).filter(|trigger| trigger.for_us > 0),
            violations,
            is_playground: self.world.plan().is_playground(),
        }
    }

    /// The start of the latest calls, or `None` if the run is too busy to show them one by one. A busy plan is folded from its
    /// start, so that the picture keeps its form.
    fn episode_start_us(self, width: f64) -> Option<u64> {
        let plan = self.world.plan();
        let is_open_loop = plan.workload.generator.is_some() && !plan.is_closed_loop();
        if plan.cluster.clients > CLIENTS_MAX || is_open_loop || plan.workload.operations.len() > CALLS_MAX {
            return None;
        }
        let operations = self.world.history().operations();
        let fitting = ((width / CALL_WIDTH) as usize).max(2) * usize::from(plan.cluster.clients);
        let shown = if plan.is_playground() { fitting.min(CALLS_MAX) } else { CALLS_MAX };
        let from_us = operations.get(operations.len().saturating_sub(shown)).map_or(self.now_us, |first| first.invoked.0);
        (self.past.count(from_us..=self.now_us) <= EVENTS_MAX).then_some(from_us)
    }
}
