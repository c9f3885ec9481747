//! The facts of the picture: the visible times, the wall clocks, the events, and the timestamps of one server.
//!
//! All times and readings are in microseconds.

use super::super::Moment;
use crate::core::notes::REFUSES_TIME;
use crate::journal::readings::{HybridEvent, HybridEvents};
use netsplit_base::{NodeId, sorted};
use netsplit_drawing::selectable::Selectable;
use netsplit_sim::clock::Clock;
use netsplit_sim::plan::{Action, ClockAct};

/// The least visible time, unless events come so quickly that earlier ones are forgotten.
const SPAN_MIN_US: u64 = 660_000;
/// The longest idle time that the picture shows.
const IDLE_MAX_US: u64 = 2_000_000;

/// An event, or a rejected message with the timestamp that it carried.
#[derive(Clone, Copy)]
pub(super) struct Mark {
    pub(super) event: HybridEvent,
    pub(super) is_rejected: bool,
}

impl Mark {
    /// The distance between the timestamp and the physical clock.
    pub(super) fn distance_us(&self) -> u64 {
        self.event.stamp.l.abs_diff(self.event.reading_us)
    }

    pub(super) fn is_behind(&self) -> bool {
        self.event.stamp.l < self.event.reading_us
    }
}

/// A true time, and a clock reading or a timestamp's time.
pub(super) type Sample = (f64, f64);

/// A straight piece of a line.
#[derive(Clone, Copy)]
pub(super) struct Stretch {
    pub(super) from: Sample,
    pub(super) to: Sample,
}

/// A stretch of the time that the subject would put into a timestamp.
#[derive(Clone, Copy)]
pub(super) struct Stamping {
    pub(super) stretch: Stretch,
    /// The subject's reading at both ends.
    pub(super) clock: Stretch,
    /// The server whose clock supplied the time, if that is known.
    pub(super) source: Option<NodeId>,
}

pub(super) struct Chart {
    /// The start of the axis.
    pub(super) start_us: f64,
    /// The start of the lines.
    pub(super) from_us: u64,
    /// The end of the lines: the cursor, unless the run has long been idle.
    pub(super) until_us: u64,
    /// The end of the axis.
    pub(super) end_us: u64,
    /// The visible marks, oldest first.
    pub(super) marks: Vec<Mark>,
    /// The server whose timestamps the picture follows.
    pub(super) subject: NodeId,
    /// The subject's mark that is furthest from its clock, if any is off it.
    pub(super) featured: Option<Mark>,
    /// For each server, its wall clock from the start and after each change.
    clocks: Vec<Vec<(u64, Clock)>>,
}

impl Chart {
    pub(super) fn new(moment: &Moment<'_>, events: &HybridEvents) -> Chart {
        let (mut marks, clocks) = (marks(moment, events), clocks(moment));
        let (from_us, until_us, end_us) = window(moment, &marks, &clocks, events.complete_from_us);
        let start_us = moment.input.options.span.map_or(from_us as f64, |span| span.0);
        marks.retain(|mark| (from_us..=until_us).contains(&mark.event.at_us));
        let subject = subject(moment, &marks);
        let off_clock = marks.iter().filter(|mark| mark.event.node == subject && mark.distance_us() > 0);
        let featured = off_clock.max_by_key(|mark| mark.distance_us()).copied();
        Chart { start_us, from_us, until_us, end_us, marks, subject, featured, clocks }
    }

    /// A server's wall clock from one time to a later one, with no change between them.
    fn reading(&self, node: NodeId, from_us: u64, to_us: u64) -> Stretch {
        let clock = self.clocks[node.index()].iter().rfind(|(since_us, _)| *since_us <= from_us).map(|(_, clock)| *clock);
        let [from, to] = [from_us, to_us].map(|at_us| (at_us as f64, clock.unwrap_or_default().read(at_us).wall_us as f64));
        Stretch { from, to }
    }

    /// The visible periods between the changes of a server's clock and these further times. The last may have no length.
    fn periods(&self, node: NodeId, further_us: impl Iterator<Item = u64>) -> Vec<(u64, u64)> {
        let all = self.clocks[node.index()].iter().map(|(since_us, _)| *since_us).chain(further_us);
        let mut starts: Vec<u64> = all.filter(|at_us| (self.from_us..=self.until_us).contains(at_us)).collect();
        starts.push(self.from_us);
        sorted::sort_by(&mut starts, Ord::cmp);
        starts.dedup();
        starts.iter().copied().zip(starts.iter().copied().skip(1).chain([self.until_us])).collect()
    }

    /// A server's wall clock. Where two stretches do not meet, it jumped.
    pub(super) fn clock(&self, node: NodeId) -> Vec<Stretch> {
        self.periods(node, std::iter::empty()).into_iter().map(|(from_us, to_us)| self.reading(node, from_us, to_us)).collect()
    }

    /// A server's wall clock from the cursor to the end of the axis, if nothing changes it.
    pub(super) fn outlook(&self, node: NodeId) -> Stretch {
        self.reading(node, self.until_us, self.end_us)
    }

    /// The time that the subject would put into a timestamp, while it runs and its previous timestamp is known.
    pub(super) fn stampings(&self, moment: &Moment<'_>, events: &HybridEvents) -> Vec<Stamping> {
        let own = || events.recent.iter().filter(|event| event.node == self.subject);
        let mut outages = moment.past.outages();
        outages.retain(|outage| outage.node == self.subject);
        let faults = outages.iter().flat_map(|outage| [Some(outage.from_us), outage.to_us]).flatten();
        let mut stampings = Vec::new();
        for (from_us, to_us) in self.periods(self.subject, own().map(|event| event.at_us).chain(faults)) {
            let latest = own().rfind(|event| event.at_us <= from_us);
            let outage = outages.iter().rfind(|outage| outage.from_us <= from_us);
            let is_down = outage.is_some_and(|outage| outage.to_us.is_none_or(|to_us| from_us < to_us));
            if is_down || (latest.is_none() && events.complete_from_us > 0) {
                continue;
            }
            let crash = outages.iter().rfind(|outage| !outage.is_pause && outage.from_us <= from_us);
            let latest = latest.filter(|event| crash.is_none_or(|crash| crash.to_us <= Some(event.at_us)));
            let (known_us, source) = latest.map_or((0, None), |event| (event.stamp.l, event.source));
            let (Stretch { from, to }, known) = (self.reading(self.subject, from_us, to_us), known_us as f64);
            // The clock takes over where it passes the known time, unless the rules ignore it.
            let takes_over = moment.config.rules.hybrid_time(known_us, known_us.saturating_add(1)) > known_us && to.1 >= known;
            let meeting = match takes_over {
                false => to,
                true if from.1 >= known => from,
                true => (from.0 + (to.0 - from.0) * (known - from.1) / (to.1 - from.1), known),
            };
            if !takes_over || from.1 < known {
                let stretch = Stretch { from: (from.0, known), to: (meeting.0, known) };
                stampings.push(Stamping { stretch, clock: Stretch { from, to: meeting }, source });
            }
            let clock = Stretch { from: meeting, to };
            stampings.extend(takes_over.then_some(Stamping { stretch: clock, clock, source: Some(self.subject) }));
        }
        stampings
    }
}

/// The recent events and the rejections among them, oldest first.
fn marks(moment: &Moment<'_>, events: &HybridEvents) -> Vec<Mark> {
    let mut marks: Vec<Mark> = events.recent.iter().map(|event| Mark { event: *event, is_rejected: false }).collect();
    let from_us = events.recent.front().map_or(moment.now_us, |first| first.at_us);
    moment.past.visit(from_us..=moment.now_us, |event, notes| {
        if let Some(note) = notes.iter().find(|note| note.kind.key == REFUSES_TIME.key)
            && let Some((node, send)) = event.node().zip(events.recent.iter().find(|send| send.id == event.cause))
        {
            let [_from, ahead_us, ..] = note.args;
            let reading_us = send.stamp.l.saturating_sub(ahead_us);
            marks.push(Mark {
                event: HybridEvent { id: event.id, node, at_us: event.at_us, reading_us, ..*send },
                is_rejected: true,
            });
        }
    });
    sorted::sort_by_key(&mut marks, |mark| mark.event.at_us);
    marks
}

/// Replays the jumps and drifts of the servers' clocks.
fn clocks(moment: &Moment<'_>) -> Vec<Vec<(u64, Clock)>> {
    let planned = |node: NodeId| moment.world.plan().clocks.iter().rfind(|clock| clock.node == node);
    let first = |node| planned(node).map_or(Clock::default(), |clock| Clock::new(clock.wall_offset_us, clock.rate_ppm));
    let mut clocks: Vec<Vec<(u64, Clock)>> = moment.servers().map(|node| vec![(0, first(node))]).collect();
    for (event, action) in moment.past.actions() {
        let Action::Clock { node, act } = action else { continue };
        let Some(own) = clocks.get_mut(node.index()) else { continue };
        let mut clock = own[own.len() - 1].1;
        match act {
            ClockAct::Jump(by_us) => clock.jump(by_us),
            ClockAct::Rate(rate_ppm) => _ = clock.set_rate(event.at_us, rate_ppm),
        }
        own.push((event.at_us, clock));
    }
    clocks
}

/// The start of the latest events and faults that follow each other closely, the end of the lines, and the end of the axis.
fn window(moment: &Moment<'_>, marks: &[Mark], clocks: &[Vec<(u64, Clock)>], complete_from_us: u64) -> (u64, u64, u64) {
    if let Some(span) = moment.input.options.span {
        let from_us = complete_from_us.max(span.0 as u64).min(moment.now_us);
        let end_us = (span.1 as u64).max(from_us + 1);
        return (from_us, moment.now_us.min(end_us), end_us);
    }
    let mut busy_us: Vec<u64> = marks.iter().map(|mark| mark.event.at_us).collect();
    busy_us.extend(clocks.iter().flatten().map(|(since_us, _)| *since_us));
    busy_us.extend(moment.past.outages().iter().flat_map(|outage| [outage.from_us, outage.to_us.unwrap_or(0)]));
    busy_us.extend(moment.partitions.iter().flat_map(|partition| [partition.from_us, partition.until_us]));
    busy_us.retain(|at_us| (complete_from_us..=moment.now_us).contains(at_us));
    sorted::sort_by(&mut busy_us, Ord::cmp);
    let after_idle = busy_us.windows(2).rfind(|pair| pair[1] - pair[0] > IDLE_MAX_US);
    let from_us = after_idle.map_or(complete_from_us, |pair| pair[1] - SPAN_MIN_US / 6);
    let until_us = moment.now_us.min(busy_us.last().unwrap_or(&from_us).saturating_add(IDLE_MAX_US));
    let least_us = if complete_from_us > 0 && after_idle.is_none() { 1_000 } else { SPAN_MIN_US };
    let span_us = (until_us - from_us).max(least_us);
    let end_us = from_us.saturating_add(span_us + span_us / 10);
    let lesson = moment.past.lesson_span().filter(|span| from_us <= span.0 && span.1 <= until_us + IDLE_MAX_US);
    (from_us, until_us, lesson.map_or(end_us, |span| end_us.max(span.1)))
}

/// The selected server, or else the latest to get the time that is furthest from a clock, or else the one with the slowest clock.
fn subject(moment: &Moment<'_>, marks: &[Mark]) -> NodeId {
    if let Some(Selectable::Node(node)) = moment.input.options.selected.as_deref().and_then(Selectable::parse)
        && node.0 < moment.config.servers
    {
        return node;
    }
    let off_clock = || marks.iter().filter(|mark| mark.distance_us() > 0);
    let furthest = off_clock().max_by_key(|mark| mark.distance_us());
    let latest = furthest.and_then(|furthest| off_clock().rfind(|mark| mark.event.stamp.l == furthest.event.stamp.l));
    let slowest = || moment.servers().max_by_key(|node| moment.skew_us(*node).saturating_neg()).unwrap_or(NodeId(0));
    latest.map_or_else(slowest, |mark| mark.event.node)
}
