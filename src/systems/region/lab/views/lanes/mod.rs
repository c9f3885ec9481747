//! The lane view: what each region held over time, the requests of users, and the copies between regions.
//!
//! Single requests are drawn as the [`values`] of one key. Steady [`traffic`] is drawn as each region's state, and a [`backlog`].

mod backlog;
mod card;
mod copies;
mod present;
mod requests;
mod traffic;
mod trips;
mod values;

pub(super) use self::present::{Answer, Present};
use self::requests::Request;
use super::frame::Frame;
use crate::core::config::Mode;
use netsplit_base::time::SECOND;
use netsplit_base::{NodeId, OpId, sorted};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::lanes::chart::{Bracket, Chart, Lane};
use netsplit_drawing::scene::{Role, STAND, Scene};
use netsplit_toolkit::lanes::{self, Interest, LANES_MAX};
use netsplit_toolkit::{Axis, Tab, View, ViewInput};

/// The view.
pub(crate) const VIEW: View = View { id: "lanes", tab: Tab::First, axis: Axis::Ahead, draw: draw_view };

fn draw_view(input: &ViewInput<'_>) -> Scene {
    let mut chart = read(input);
    if chart.lanes.iter().all(|lane| lane.backlog.is_none()) {
        chart.fixed_idle_us = input.past.lesson_idle_us(|input| read(input).idle_us());
        chart.is_axis_fixed = input.past.is_moved();
    }
    chart.draw(input.actors(), input.run)
}

/// The lanes below a playground's map, which shows all regions and what their users get.
pub(super) fn draw_below_map(frame: &Frame<'_>, input: &ViewInput<'_>) -> Scene {
    let chart = Chart { card: None, omits_card: true, left_out: Vec::new(), ..read(input) };
    let mut scene = chart.draw(input.actors(), input.run);
    // A line between two lanes leaves the users with their regions.
    let routing = &frame.config.routing;
    for user in (0..routing.users.len()).map(|at| routing.users(at)) {
        if let Some(lane) = scene.find(&format!("{STAND}{}", frame.config.node(frame.nearest(user)).0)).cloned() {
            scene.push(lane.named(format!("{STAND}{}", user.0), ""));
        }
    }
    scene
}

fn read(input: &ViewInput<'_>) -> Chart {
    let Some(frame) = Frame::new(input) else { return Chart::default() };
    let is_steady = frame.config.has_steady_traffic;
    let mut reader = Reader::new(&frame, input);
    reader.span_us = lanes::span(input, reader.usual_span_us());
    reader.regions = if is_steady { reader.traffic_lanes() } else { reader.key_lanes() };

    let left_out = frame.config.regions().iter().filter(|region| reader.lane_of(*region).is_none());
    let mut chart = Chart {
        span_us: reader.span_us,
        lanes: reader.regions.iter().map(|region| region.map_or_else(Lane::default, |region| reader.lane(region))).collect(),
        left_out: left_out.map(|region| frame.region_name(region)).collect(),
        card: reader.card(),
        ..Chart::default()
    };
    if is_steady {
        reader.add_traffic(&mut chart)
    } else {
        reader.add_values(&mut chart, input.past)
    }
    lanes::add_faults(&mut chart, input);
    chart
}

/// A run, with the choice of what its picture shows.
struct Reader<'a> {
    frame: &'a Frame<'a>,
    span_us: (u64, u64),
    key: Option<u32>,
    /// The latest single requests, oldest first.
    requests: Vec<Request<'a>>,
    /// The nodes that the lesson wants to show.
    chosen: Vec<NodeId>,
    /// The region of each lane; `None` for the backlog.
    regions: Vec<Option<u8>>,
}

impl<'a> Reader<'a> {
    fn new(frame: &'a Frame<'a>, input: &ViewInput<'_>) -> Reader<'a> {
        let key = frame.key(input.past.first_key());
        let mut requests = Request::latest(frame);
        // Of simultaneous pins, the last one gets the best place.
        sorted::sort_by_key(&mut requests, |request| (request.at_us, !request.op.is_read(), Some(request.key()) == key));
        Reader { frame, span_us: (0, 0), key, requests, chosen: input.past.lanes(), regions: Vec::new() }
    }

    /// The length of the time axis. In a playground without traffic it grows, so that a write stays in view during a failover.
    fn usual_span_us(&self) -> u64 {
        let plan = self.frame.world.plan();
        if self.frame.config.has_steady_traffic {
            return 60 * SECOND;
        }
        match self.requests.first() {
            Some(first) if plan.is_playground() && plan.workload.generator.is_none() => {
                (self.frame.now_us.saturating_sub(first.at_us) / 4 * 5).clamp(5 * SECOND, 10 * SECOND)
            }
            _ => 5 * SECOND,
        }
    }

    /// The regions with a reason to be shown, and at least two.
    fn key_lanes(&self) -> Vec<Option<u8>> {
        let routing = &self.frame.config.routing;
        let has_user = |region| (0..routing.users.len()).any(|at| self.frame.nearest(routing.users(at)) == region);
        let is_used = |region| has_user(region) || self.frame.mode() == Mode::Strong;
        let all = self.frame.config.regions().iter().map(|region| (region, self.interest(region, is_used(region))));
        let mut regions = lanes::choose_involved(&Vec::from_iter(all), if self.is_crowded() { 2 } else { LANES_MAX }).0;
        // A home region without users stands between the regions that forward to it.
        if self.frame.mode() == Mode::HomeRegion && matches!(regions[..], [_, _, last] if !has_user(last)) {
            regions.swap(1, 2);
        }
        sorted::sort_by_key(&mut regions, |region| self.chosen_position(*region));
        regions.into_iter().map(Some).collect()
    }

    /// A region's position among the lesson's lanes. The regions that the lesson does not name follow those.
    fn chosen_position(&self, region: u8) -> usize {
        let node = self.frame.config.node(region);
        self.chosen.iter().position(|chosen| *chosen == node).unwrap_or(self.chosen.len())
    }

    /// Whether more regions have requests than there are lanes. Two of them then stand for all.
    fn is_crowded(&self) -> bool {
        let is_asked = |region| self.requests.iter().any(|request| request.region == region);
        self.frame.config.regions().filter(is_asked).len() as usize > LANES_MAX
    }

    fn interest(&self, region: u8, is_used: bool) -> Interest {
        let (frame, outages) = (self.frame, &self.frame.checks.outages.all);
        let is_home = |key| frame.mode() == Mode::HomeRegion && frame.config.home(key) == region;
        let is_latest = self.requests.last().is_some_and(|request| request.region == region);
        let has_failed = outages.latest(LANES_MAX).any(|outage| outage.region == region);
        let is_asked = self.requests.iter().any(|request| request.region == region);
        let has_conflict = self.conflict().is_some_and(|both| both.iter().any(|it| it.region == region)) && !self.is_crowded();
        if is_latest || has_conflict || frame.is_selected(region) || self.chosen.contains(&frame.config.node(region)) {
            Interest::Evidence
        } else if has_failed || frame.skew_us(region).is_some() {
            Interest::Fault
        } else if is_used || is_asked || self.key.is_some_and(is_home) || frame.writer() == Some(region) {
            Interest::Operation
        } else {
            Interest::None
        }
    }

    fn lane(&self, region: u8) -> Lane {
        let pins = self.requests.iter().filter(|request| request.region == region).map(|request| self.pin(request));
        Lane {
            name: self.frame.region_name(region),
            remark: self.frame.role(region, self.key).map_or_else(String::new, |role| self.frame.word(role)),
            node: Some(self.frame.config.node(region)),
            rows: 1,
            pins: pins.collect(),
            ..Lane::default()
        }
    }

    fn lane_of(&self, region: u8) -> Option<usize> {
        self.regions.iter().position(|shown| *shown == Some(region))
    }

    /// The lanes of regions, each with its region.
    fn shown(&self) -> impl Iterator<Item = (usize, u8)> {
        self.regions.iter().enumerate().filter_map(|(lane, region)| Some((lane, (*region)?)))
    }

    /// The hue of a request: that of its user, unless only that user writes.
    fn hue(&self, request: OpId) -> Role {
        let user = self.frame.config.routing.users_at(request.client).unwrap_or(0) as u64;
        let writes: Vec<OpId> = self.requests.iter().filter(|it| !it.op.is_read()).map(|it| it.id).collect();
        lanes::hue(user + lanes::rank_of_sole_writer(&writes, request).unwrap_or(0))
    }

    /// A bracket whose text takes its length as `time`, and a node's name as `name`.
    fn bracket(&self, key: &str, node: NodeId, from: (usize, u64), to: (usize, u64)) -> Bracket {
        lanes::bracket(self.frame, key, &[("name", &self.frame.name(node))], from, to)
    }
}
