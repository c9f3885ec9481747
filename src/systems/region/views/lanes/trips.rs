//! The messages that a request waits for: its way to the region that executes it, and the leader's way to a majority.

use super::Reader;
use super::requests::Request;
use crate::base::NodeId;
use crate::contract::keys;
use crate::drawing::frame::ViewFrame;
use crate::drawing::lanes::chart::{Arrow, ArrowKind, Bracket, Chart};
use crate::node::Message as _;
use crate::systems::lanes;
use crate::systems::past::{Fate, Flight};
use crate::systems::region::core::message::Message;

pub(super) fn is_kind(flight: &Flight, name: &str) -> bool {
    Message::KINDS.get(usize::from(flight.kind)).is_some_and(|kind| kind.name == name)
}

fn has_arrived(flight: &&Flight) -> bool {
    matches!(flight.fate, Fate::Delivered(_))
}

/// The first message of a kind on a link that was sent at or after a time.
fn first<'a>(flights: &[&'a Flight], kind: &str, ends: impl Fn(NodeId, NodeId) -> bool, since_us: u64) -> Option<&'a Flight> {
    let all = flights.iter().filter(|it| it.sent_us >= since_us && ends(it.from, it.to) && is_kind(it, kind));
    all.min_by_key(|it| it.sent_us).copied()
}

impl Reader<'_> {
    /// Adds the arrows of all requests. Returns the bracket of the latest acknowledged write that waited for a round trip.
    pub(super) fn add_trips(&self, chart: &mut Chart, flights: &[Flight]) -> Option<Bracket> {
        let mut bracket = None;
        for request in &self.requests {
            let wait_us = request.at_us..=request.end_us.unwrap_or(u64::MAX);
            let during: Vec<&Flight> = flights.iter().filter(|flight| wait_us.contains(&flight.sent_us)).collect();
            if let Some([out, back]) = self.add_trip(chart, request, &during).filter(|_| request.is_acknowledged())
                && let Some(lane) = chart.lane_of(out.from)
            {
                bracket = Some(self.bracket("bracket.trip", out.to, (lane, out.sent_us), (lane, back.end_us)));
            }
        }
        bracket
    }

    /// Adds the arrows of one request. Returns the two messages of its outermost round trip.
    fn add_trip<'a>(&self, chart: &mut Chart, request: &Request<'_>, flights: &[&'a Flight]) -> Option<[&'a Flight; 2]> {
        let (own, hue) = (self.frame.config.node(request.region), self.hue(request.subject()));
        let may_be_forwarded = request.write.is_none_or(|write| write.region != request.region);
        let Some(forward) = first(flights, "Forward", |from, _| from == own, 0).filter(|_| may_be_forwarded) else {
            return self.add_quorum(chart, request, flights, (own, 0));
        };
        chart.arrows.extend(lanes::arrow(chart, forward, hue));
        Some(forward).filter(has_arrived)?;
        self.add_quorum(chart, request, flights, (forward.to, forward.end_us));
        let reply = first(flights, "ForwardReply", |from, to| (from, to) == (forward.to, own), forward.end_us)?;
        let refusal = if keys::is_seat(request.key()) { "taken.seat" } else { "taken" };
        let label = if request.is_refused { self.frame.word(refusal) } else { String::new() };
        chart.arrows.extend(lanes::arrow(chart, reply, hue).map(|arrow| Arrow { kind: ArrowKind::Reply, label, ..arrow }));
        Some([forward, reply])
    }

    /// Adds the leader's copies of a write's log entry, and the first confirmation. Returns that round trip.
    fn add_quorum<'a>(
        &self,
        chart: &mut Chart,
        request: &Request<'_>,
        flights: &[&'a Flight],
        (leader, since_us): (NodeId, u64),
    ) -> Option<[&'a Flight; 2]> {
        // Earlier messages are heartbeats, or copies of other entries.
        let mut pending = self.frame.checks.journal.pending.iter();
        let logged = pending.find(|it| it.op == request.id && self.frame.config.node(it.region) == leader)?;
        let since_us = since_us.max(logged.from_us);
        let (hue, mut trips) = (self.hue(request.subject()), Vec::new());
        for (_, region) in self.shown().filter(|_| !request.is_refused && !request.op.is_read()) {
            let follower = self.frame.config.node(region);
            let Some(entry) = first(flights, "AppendEntries", |from, to| (from, to) == (leader, follower), since_us) else {
                continue;
            };
            chart.arrows.extend(lanes::arrow(chart, entry, hue).filter(|_| self.lane_key(region) == Some(request.key())));
            let reply = first(flights, "AppendEntriesResponse", |from, to| (from, to) == (follower, leader), entry.end_us);
            trips.extend(reply.filter(|it| has_arrived(&entry) && !matches!(it.fate, Fate::Lost(_))).map(|reply| [entry, reply]));
        }
        let [entry, reply] = trips.into_iter().min_by_key(|[_, reply]| reply.end_us)?;
        let is_drawn = chart.arrows.iter().any(|arrow| arrow.message == Some(entry.id));
        chart.arrows.extend(lanes::arrow(chart, entry, hue).filter(|_| !is_drawn));
        let label = if request.write.is_some() { self.frame.word("majority") } else { String::new() };
        chart.arrows.extend(lanes::arrow(chart, reply, hue).map(|arrow| Arrow { kind: ArrowKind::Reply, label, ..arrow }));
        Some([entry, reply])
    }
}
