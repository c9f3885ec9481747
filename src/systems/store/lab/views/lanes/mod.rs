//! The lane view of both stores: the replicas' copies of one key over time.
//!
//! `record` takes that key's past from the journal. `bands`, `pins` and `arrows` fill the lanes, and `result` adds bracket and card.

mod arrows;
mod bands;
mod pins;
mod record;
mod result;

use self::record::{Record, Request};
use crate::Store;
use crate::core::config::{Config, Mode};
use crate::core::request::Op;
use crate::core::rules::Rules;
use netsplit_base::{NodeId, OpId, sorted};
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::lanes::chart::{Chart, Lane};
use netsplit_drawing::scene::{Role, Scene};
use netsplit_toolkit::lanes::{self, Interest, LANES_MAX};
use netsplit_toolkit::past::Past;
use netsplit_toolkit::{Axis, Tab, View, ViewInput};
use netsplit_words as words;

pub(crate) const VIEW: View = View { id: "lanes", tab: Tab::Second, axis: Axis::Ahead, draw };

/// The length of the axis, unless the viewer asks for another.
const USUAL_SPAN_US: u64 = 2_000_000;

fn draw(input: &ViewInput<'_>) -> Scene {
    let mut chart = Chart { span_us: lanes::span(input, USUAL_SPAN_US), ..Chart::default() };
    if let Some(live) = CheckedWorld::<Store>::of(input.run) {
        let record = Record::read(live, chart.span_us);
        let mut frame =
            Frame { input, live, record, replicas: Vec::new(), overwrites: Vec::new(), is_calm: true, start_us: chart.span_us.0 };
        frame.add_lanes(&mut chart, input.past);
        lanes::add_faults(&mut chart, input);
        let is_faultless = chart.hatches.is_empty() && frame.config().rules == Rules::RIGHT;
        frame.is_calm = is_faultless && live.checks().conflicts() == 0;
        // A cart keeps its earlier items, whose hues would mix with those of the writes during a fault.
        if frame.record.requests.iter().any(|request| matches!(request.operation.request.op, Op::Insert(_))) {
            frame.start_us = chart.hatches.iter().map(|hatch| hatch.from_us).min().unwrap_or(0).max(frame.start_us);
        }
        frame.overwrites = frame.find_overwrites();
        for (lane, replica) in chart.lanes.iter_mut().zip(&frame.replicas) {
            let shown = frame.bands(*replica);
            lane.pins = frame.pins(*replica, &shown);
            lane.bands = shown.bands;
        }
        (chart.arrows, chart.bracket, chart.card) = (frame.arrows(), frame.bracket(), frame.card());
    }
    chart.draw(input.actors(), input.run)
}

struct Frame<'a> {
    input: &'a ViewInput<'a>,
    live: &'a CheckedWorld<Store>,
    record: Record<'a>,
    /// The replica of each lane.
    replicas: Vec<NodeId>,
    /// The writes that the lanes begin with or that replace the value, except context. Each client's are in order.
    overwrites: Vec<OpId>,
    /// True without faults, broken rules and conflicts. The picture is then about waiting times, and otherwise about values.
    is_calm: bool,
    /// The time at which the picture's story begins. The writes that all lanes had by then are context.
    start_us: u64,
}

impl ViewFrame for Frame<'_> {
    const WORDS: &'static str = "store.lanes.";

    fn actors(&self) -> Actors<'_> {
        self.input.actors()
    }
}

impl Frame<'_> {
    fn config(&self) -> &Config {
        self.live.world().deployment().config()
    }

    /// Whether replicas and clients are spread over regions.
    fn has_regions(&self) -> bool {
        self.live.world().deployment().continents
    }

    fn resolves_by_clock(&self) -> bool {
        self.config().mode == Mode::Ap && self.config().ap.conflicts.by_clock()
    }

    fn lane_of(&self, replica: NodeId) -> Option<usize> {
        self.replicas.iter().position(|other| *other == replica)
    }

    fn hue(&self, write: OpId) -> Role {
        let client = u64::from(write.client.0.saturating_sub(self.config().replicas));
        lanes::hue(client + lanes::rank_of_sole_writer(&self.overwrites, write).unwrap_or(0))
    }

    fn find_overwrites(&self) -> Vec<OpId> {
        let replaces = |request: &&Request<'_>| matches!(request.operation.request.op, Op::Put(..) | Op::Delete);
        let mut overwrites: Vec<OpId> = self.record.requests.iter().filter(replaces).map(Request::id).collect();
        for replica in &self.replicas {
            overwrites.extend(record::writes(self.record.around(*replica, self.start_us)[1]));
        }
        overwrites.retain(|write| !self.is_context(*write));
        sorted::sort_by_key(&mut overwrites, |write| write.n);
        overwrites.dedup();
        overwrites
    }

    fn add_lanes(&mut self, chart: &mut Chart, past: Past<'_>) {
        let faulty: Vec<NodeId> = past.outages_around(self.input.run, chart.span_us).iter().map(|outage| outage.node).collect();
        let chosen = past.lanes();
        let interest = |replica: NodeId| match self.interest(replica) {
            _ if chosen.contains(&replica) => Interest::Evidence,
            own if faulty.contains(&replica) => own.max(Interest::Fault),
            own => own,
        };
        let candidates: Vec<(NodeId, Interest)> = (0..self.config().replicas).map(NodeId).map(|it| (it, interest(it))).collect();
        let (mut shown, left_out) = lanes::choose_involved(&candidates, LANES_MAX);
        let places = self.input.run.places();
        let place = |replica: NodeId| places.iter().position(|(_, nodes)| nodes.contains(&replica));
        // From west to east: Tokyo, Virginia, Ireland. Each region is then beside its nearest one.
        sorted::sort_by_key(&mut shown, |replica| place(*replica).map(|place| (place + 1) % 3));
        let lane = |&replica: &NodeId| {
            let region = place(replica).map(|place| words::word(self.lang(), places[place].0).to_owned());
            let (name, remark) = match region {
                Some(region) if self.config().replicas <= 3 => (region, String::new()),
                region => (self.name(replica), region.unwrap_or_default()),
            };
            Lane { name, remark, node: Some(replica), ..Lane::default() }
        };
        chart.lanes = shown.iter().map(lane).collect();
        chart.left_out = left_out.iter().map(|replica| self.name(*replica)).collect();
        self.replicas = shown;
    }

    /// An AP replica is of no interest while it only follows the others. Any CP replica can be part of a quorum.
    fn interest(&self, replica: NodeId) -> Interest {
        let config = self.config();
        if self.record.requests.iter().any(|request| request.replica == replica) {
            Interest::Evidence
        } else if config.mode == Mode::Cp
            || replica.0 < config.clients
            || config.rules != Rules::RIGHT
            || self.has_passed_news(replica)
        {
            Interest::Operation
        } else {
            Interest::None
        }
    }
}
