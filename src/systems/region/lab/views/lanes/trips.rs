//! The messages that a request waits for: its way to the region that executes it, and the leader's way to a majority.

use super::Reader;
use super::requests::Request;
use crate::core::message::Kind;
use netsplit_base::NodeId;
use netsplit_contract::keys;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::lanes::chart::{Arrow, ArrowKind, Bracket, Chart};
use netsplit_drawing::scene::Role;
use netsplit_toolkit::lanes;
use netsplit_toolkit::past::{Fate, Flight};

/// The messages that have been sent for a request so far.
#[derive(Default)]
struct Trip<'a> {
    /// The request on its way from the user's region to the one that executes it.
    forward: Option<&'a Flight>,
    appends: Vec<Append<'a>>,
    /// The reply to `forward`.
    reply: Option<&'a Flight>,
}

/// The leader's copy of a log entry for one follower.
struct Append<'a> {
    follower: u8,
    entry: &'a Flight,
    /// The follower's response, unless it or the entry was lost.
    confirmation: Option<&'a Flight>,
}

struct RoundTrip<'a> {
    out: &'a Flight,
    back: &'a Flight,
}

/// The messages that were sent while a request was open.
struct Flights<'a>(Vec<&'a Flight>);

impl<'a> Flights<'a> {
    fn during(request: &Request<'_>, flights: &'a [Flight]) -> Flights<'a> {
        let open_us = request.at_us..=request.end_us.unwrap_or(u64::MAX);
        Flights(flights.iter().filter(|flight| open_us.contains(&flight.sent_us)).collect())
    }

    /// The earliest message of a kind that passes a test.
    fn first(&self, kind: Kind, test: &dyn Fn(&Flight) -> bool) -> Option<&'a Flight> {
        let matching = self.0.iter().copied().filter(|flight| Kind::of(flight.kind) == Some(kind) && test(flight));
        matching.min_by_key(|flight| flight.sent_us)
    }

    /// The earliest message of a kind on a link that was sent at or after a time.
    fn first_on_link(&self, kind: Kind, from: NodeId, to: NodeId, since_us: u64) -> Option<&'a Flight> {
        self.first(kind, &|flight| flight.from == from && flight.to == to && flight.sent_us >= since_us)
    }

    /// The earliest message of a kind that goes back after a message has arrived.
    fn reply_to(&self, message: &Flight, kind: Kind) -> Option<&'a Flight> {
        if !has_arrived(message) {
            return None;
        }
        self.first_on_link(kind, message.to, message.from, message.end_us)
    }
}

fn has_arrived(flight: &Flight) -> bool {
    matches!(flight.fate, Fate::Delivered(_))
}

impl<'a> Trip<'a> {
    /// The round trip to the follower whose confirmation reaches the leader first.
    fn first_confirmed(&self) -> Option<RoundTrip<'a>> {
        let confirmed =
            self.appends.iter().filter_map(|append| Some(RoundTrip { out: append.entry, back: append.confirmation? }));
        confirmed.min_by_key(|round_trip| round_trip.back.end_us)
    }

    /// The round trip that the user's region waits for: that of the forwarded request, or else its own to a follower.
    fn outermost(&self) -> Option<RoundTrip<'a>> {
        match self.forward {
            Some(forward) => Some(RoundTrip { out: forward, back: self.reply? }),
            None => self.first_confirmed(),
        }
    }
}

impl Reader<'_> {
    /// Adds the arrows of all requests. Returns the bracket of the latest acknowledged write that waited for a round trip.
    pub(super) fn add_trips(&self, chart: &mut Chart, flights: &[Flight]) -> Option<Bracket> {
        let mut bracket = None;
        for request in &self.requests {
            let trip = self.trip_of(request, &Flights::during(request, flights));
            self.draw_trip(chart, request, &trip);
            if request.is_acknowledged()
                && let Some(RoundTrip { out, back }) = trip.outermost()
                && let Some(lane) = chart.lane_of(out.from)
            {
                bracket = Some(self.bracket("bracket.trip", out.to, (lane, out.sent_us), (lane, back.end_us)));
            }
        }
        bracket
    }

    /// Finds how far a request has traveled. A flight does not name its request, so messages are matched by kind, link and time.
    fn trip_of<'a>(&self, request: &Request<'_>, flights: &Flights<'a>) -> Trip<'a> {
        let entry_node = self.frame.config.node(request.region);
        let is_written_locally = request.write.is_some_and(|write| write.region == request.region);
        let mut trip = Trip::default();
        if !is_written_locally {
            trip.forward = flights.first(Kind::Forward, &|flight| flight.from == entry_node);
        }
        let Some(forward) = trip.forward else {
            trip.appends = self.appends_of(request, flights, entry_node, 0);
            return trip;
        };
        if has_arrived(forward) {
            trip.appends = self.appends_of(request, flights, forward.to, forward.end_us);
            trip.reply = flights.reply_to(forward, Kind::ForwardReply);
        }
        trip
    }

    /// The first AppendEntries that carries a request's log entry from `leader` to each shown region since `since_us`, with its
    /// confirmation. Empty for a read, a refused request, and a write that this leader has not logged.
    fn appends_of<'a>(&self, request: &Request<'_>, flights: &Flights<'a>, leader: NodeId, since_us: u64) -> Vec<Append<'a>> {
        if request.is_refused || request.op.is_read() {
            return Vec::new();
        }
        let config = self.frame.config;
        let mut pending = self.frame.checks.journal.pending.iter();
        let Some(logged) = pending.find(|write| write.op == request.id && config.node(write.region) == leader) else {
            return Vec::new();
        };
        // Earlier messages are heartbeats, or copies of other entries.
        let since_us = since_us.max(logged.from_us);

        let mut appends = Vec::new();
        for (_, follower) in self.shown() {
            if let Some(entry) = flights.first_on_link(Kind::AppendEntries, leader, config.node(follower), since_us) {
                let response = flights.reply_to(entry, Kind::AppendEntriesResponse);
                let confirmation = response.filter(|response| !matches!(response.fate, Fate::Lost(_)));
                appends.push(Append { follower, entry, confirmation });
            }
        }
        appends
    }

    /// Adds the arrows of a trip: the forwarded request, its replication, and the reply.
    fn draw_trip(&self, chart: &mut Chart, request: &Request<'_>, trip: &Trip<'_>) {
        let hue = self.hue(request.subject());
        if let Some(forward) = trip.forward {
            chart.arrows.extend(lanes::arrow(chart, forward, hue));
        }
        self.draw_replication(chart, request, trip, hue);
        if let Some(reply) = trip.reply {
            let refusal = if keys::is_seat(request.key()) { "taken.seat" } else { "taken" };
            let label = if request.is_refused { self.frame.word(refusal) } else { String::new() };
            draw_reply(chart, reply, hue, label);
        }
    }

    /// Adds the copies of a log entry to the lanes that show its key, and the first confirmation.
    fn draw_replication(&self, chart: &mut Chart, request: &Request<'_>, trip: &Trip<'_>, hue: Role) {
        for append in &trip.appends {
            if self.lane_key(append.follower) == Some(request.key()) {
                chart.arrows.extend(lanes::arrow(chart, append.entry, hue));
            }
        }
        let Some(RoundTrip { out: entry, back: confirmation }) = trip.first_confirmed() else { return };
        // The confirmation needs its cause in the picture, even if that lane shows another key.
        let is_entry_drawn = chart.arrows.iter().any(|arrow| arrow.message == Some(entry.id));
        if !is_entry_drawn {
            chart.arrows.extend(lanes::arrow(chart, entry, hue));
        }
        // Only an executed write is known to have reached a majority.
        let label = if request.write.is_some() { self.frame.word("majority") } else { String::new() };
        draw_reply(chart, confirmation, hue, label);
    }
}

fn draw_reply(chart: &mut Chart, reply: &Flight, hue: Role, label: String) {
    if let Some(arrow) = lanes::arrow(chart, reply, hue) {
        chart.arrows.push(Arrow { kind: ArrowKind::Reply, label, ..arrow });
    }
}
