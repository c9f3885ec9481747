//! The status card and the outages of any run, for the command line. Unlike a playground's time bar, they need no timeline.

use crate::inspect::availability::{ServiceRow, outage_phrase};
use netsplit_base::{Note, RunSide};
use netsplit_contract::inspect::NodeStatus;
use netsplit_contract::pair::part;
use netsplit_contract::run::Run;
use netsplit_sim::trace::{Event, EventKind, Sink};
use netsplit_timeline::outages::{ServiceChange, ServiceLog, lasting};
use netsplit_toolkit as toolkit;
use netsplit_toolkit::service::ServiceState;
use netsplit_words::{self as words, Lang, Names};
use serde::Serialize;

/// Judging a service looks at every node. So a cluster with more nodes than these is judged once per as many events as it has nodes.
const EXACT_NODES_MAX: usize = 16;
/// A larger cluster is also judged before a gap between events that is longer than the run divided by this.
const GAPS_MAX: u64 = 1_000;
/// The most outages that get a line each.
const LISTED_MAX: usize = 3;

/// Follows the service of a run, or of both runs of a pair. It is the sink of each step, and [`Monitor::record`] follows the step.
pub struct Monitor {
    sides: [Side; 2],
    end_us: u64,
    event: Option<Event>,
    has_noted_role: bool,
}

#[derive(Default)]
struct Side {
    log: ServiceLog,
    /// The log judges the service again whenever this grows.
    revision: usize,
    /// The events that a large cluster may still execute before it is judged.
    events_left: usize,
    last: Option<Event>,
}

/// The status card at the end of a run, and all outages up to then.
#[derive(Debug, Serialize)]
pub struct Status {
    /// What clients get in the end.
    #[serde(flatten)]
    pub card: ServiceRow,
    /// Oldest first.
    pub outages: Vec<Outage>,
}

/// An unbroken period in which the service is `partial` or `down`.
#[derive(Debug, Serialize)]
pub struct Outage {
    from_us: u64,
    /// `None` if it lasts at the end of the run.
    pub to_us: Option<u64>,
    /// The length, up to the end of the run.
    pub length_us: u64,
    /// The part of the length in which the service is `down`.
    pub down_us: u64,
    /// The states that it went through, each with its whole length.
    #[serde(skip)]
    phases: String,
}

impl Monitor {
    /// A monitor for a run that is played up to this time.
    pub fn new(end_us: u64) -> Monitor {
        Monitor { sides: Default::default(), end_us, event: None, has_noted_role: false }
    }

    /// Records the step that `whole` has just taken.
    pub fn record(&mut self, whole: &dyn Run) {
        let Some(event) = self.event.take() else { return };
        let run = part(whole, event.id.which());
        let side = &mut self.sides[event.id.which().index()];
        side.last = Some(event);
        if std::mem::take(&mut self.has_noted_role) || is_fault_or_repair(run, &event) {
            side.revision += 1;
            side.events_left = 0;
        }
        if run.cluster().nodes() > EXACT_NODES_MAX {
            let gap_us = run.next_due_us().unwrap_or(u64::MAX).saturating_sub(event.at_us);
            side.events_left = side.events_left.saturating_sub(1);
            if gap_us == 0 || (side.events_left > 0 && gap_us <= self.end_us / GAPS_MAX) {
                return;
            }
            side.revision += 1;
            side.events_left = run.cluster().nodes();
        }
        side.log.record(run, &event, 0, side.revision);
    }

    /// The status of a run that has been played to its end; `None` for a system that is not built in.
    pub fn status(&mut self, whole: &dyn Run, which: RunSide, lang: Lang) -> Option<Status> {
        let run = part(whole, which);
        let side = &mut self.sides[which.index()];
        if let Some(last) = side.last {
            side.log.record(run, &Event { at_us: self.end_us, ..last }, 0, side.revision + 1);
        }
        let names = Names::of(run);
        let card = ServiceRow::of(&toolkit::service_at(run, self.end_us)?, lang, &names);
        Some(Status { card, outages: outages(&side.log, self.end_us, lang, &names) })
    }
}

impl Sink for Monitor {
    fn event(&mut self, event: &Event) {
        self.event = Some(*event);
    }

    fn note(&mut self, note: &Note) {
        self.has_noted_role |= note.kind.role.is_some();
    }
}

impl std::fmt::Debug for Monitor {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "Monitor(until {} us)", self.end_us)
    }
}

impl Status {
    /// The card on one line.
    pub fn text(&self) -> String {
        self.card.text()
    }

    /// The length of all outages together.
    pub fn total_us(&self) -> u64 {
        self.outages.iter().map(|outage| outage.length_us).sum()
    }

    /// The longest outage, if there was one.
    pub fn longest(&self) -> Option<&Outage> {
        self.outages.iter().max_by_key(|outage| outage.length_us)
    }

    /// A line for each outage, or one line that sums up many.
    pub fn outage_lines(&self, lang: Lang) -> Vec<String> {
        match self.longest() {
            Some(longest) if self.outages.len() > LISTED_MAX => {
                let n = words::render::count(lang, self.outages.len() as u64);
                let total = words::duration(lang, self.total_us());
                let sum = words::format(lang, "narration.outages", &[("n", &n), ("time", &total)]);
                vec![format!("{sum} {}", longest.text("narration.longest-outage", lang))]
            }
            _ => self.outages.iter().map(|outage| outage.text("narration.outage", lang)).collect(),
        }
    }
}

impl Outage {
    fn text(&self, key: &str, lang: Lang) -> String {
        let to = match self.to_us {
            Some(to_us) => moment(lang, to_us),
            None => words::word(lang, "narration.the-end").to_owned(),
        };
        words::format(lang, key, &[("from", &moment(lang, self.from_us)), ("to", &to), ("what", &self.phases)])
    }
}

/// A time to the millisecond, like those of the events.
fn moment(lang: Lang, at_us: u64) -> String {
    let point = if lang == Lang::En { '.' } else { ',' };
    format!("{}{point}{:03} s", at_us / 1_000_000, at_us / 1_000 % 1_000)
}

fn is_fault_or_repair(run: &dyn Run, event: &Event) -> bool {
    let has_stopped = event.node().is_some_and(|node| run.status(node) != Some(NodeStatus::Running));
    has_stopped || matches!(event.kind, EventKind::Acted | EventKind::Started | EventKind::Resumed)
}

fn outages(log: &ServiceLog, end_us: u64, lang: Lang, names: &Names) -> Vec<Outage> {
    let mut changes = lasting(log.changes());
    changes.retain(|change| change.at_us <= end_us);
    let mut outages = Vec::new();
    let mut next = 0;
    for states in changes.chunk_by(|a, b| a.state.is_outage() && b.state.is_outage()) {
        next += states.len();
        if states[0].state.is_outage() {
            outages.push(outage(states, changes.get(next).map(|after| after.at_us), end_us, lang, names));
        }
    }
    outages
}

fn outage(states: &[ServiceChange], to_us: Option<u64>, end_us: u64, lang: Lang, names: &Names) -> Outage {
    let mut down_us = 0;
    let mut lengths: Vec<(&str, u64)> = Vec::new();
    for (n, change) in states.iter().enumerate() {
        let length_us = states.get(n + 1).map_or(to_us.unwrap_or(end_us), |next| next.at_us) - change.at_us;
        if change.state == ServiceState::Down {
            down_us += length_us;
        }
        match lengths.iter_mut().find(|(label, _)| *label == change.label) {
            Some((_, total_us)) => *total_us += length_us,
            None => lengths.push((change.label, length_us)),
        }
    }
    let phases = Vec::from_iter(lengths.iter().map(|(label, length_us)| outage_phrase(lang, names, label, *length_us, false)));
    let from_us = states[0].at_us;
    Outage { from_us, to_us, length_us: to_us.unwrap_or(end_us) - from_us, down_us, phases: phases.join("; ") }
}
