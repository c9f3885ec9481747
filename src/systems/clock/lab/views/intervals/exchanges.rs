//! Clock synchronization: the latest exchanges of two time clients, with their estimates, error bounds and actual errors.

use super::cards::Reading;
use super::picture::{Picture, Side};
use super::{Moment, hue};
use crate::core::time_node::TIME_SERVER;
use crate::journal::readings::Estimate;
use crate::lab::checks::property;
use netsplit_base::{NodeId, NodeMap, sorted};
use netsplit_drawing::chip::Fill;
use netsplit_drawing::figure::Figure;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::label::Label;
use netsplit_drawing::marks::Head;
use netsplit_drawing::scene::{Anchor, Role, Scene};
use netsplit_toolkit::past::{Fate, Flight};
use std::cmp::Reverse;

/// The most messages that are shown of a client without an estimate.
const ATTEMPTS_MAX: usize = 4;

/// A time client's latest complete exchange or, before the first, its attempts within the last poll interval.
struct Exchange {
    client: NodeId,
    estimate: Option<Estimate>,
    flights: Vec<Flight>,
}

impl Exchange {
    fn new(moment: &Moment<'_>, client: NodeId, estimate: Option<Estimate>) -> Exchange {
        let flights = match &estimate {
            Some(estimate) => flights_of(moment, estimate),
            None => attempts_of(moment, client),
        };
        Exchange { client, estimate, flights }
    }

    /// Adds the times that the axis must show, microseconds.
    fn add_times(&self, times_us: &mut Vec<f64>, now_us: u64) {
        for flight in &self.flights {
            times_us.push(flight.sent_us as f64);
            times_us.push(flight.end_us as f64);
        }
        let Some(estimate) = &self.estimate else {
            return times_us.push(now_us as f64);
        };
        let (earliest_us, latest_us) = claim_us(estimate);
        times_us.extend_from_slice(&[earliest_us, latest_us, estimate.actual_us as f64]);
    }

    /// The time that the messages take, microseconds.
    fn length_us(&self) -> f64 {
        self.flights.iter().map(|flight| flight.end_us.saturating_sub(flight.sent_us) as f64).sum()
    }
}

/// The request and the reply from which an estimate was made, as far as the trace still has them.
fn flights_of(moment: &Moment<'_>, estimate: &Estimate) -> Vec<Flight> {
    let at_end = moment.flights(estimate.at_us, estimate.at_us);
    let Some(&reply) = at_end.iter().find(|flight| flight.sent_by == estimate.replied_in) else { return Vec::new() };
    for request in moment.flights(reply.sent_us, reply.sent_us) {
        if matches!(request.fate, Fate::Delivered(event) if event.id == estimate.replied_in) {
            return vec![request, reply];
        }
    }
    vec![reply]
}

/// A client's first messages within the last poll interval.
fn attempts_of(moment: &Moment<'_>, client: NodeId) -> Vec<Flight> {
    let mut flights = moment.flights(moment.now_us.saturating_sub(moment.config.poll_us), moment.now_us);
    flights.retain(|flight| flight.from == client || flight.to == client);
    flights.truncate(ATTEMPTS_MAX);
    flights
}

/// The readings between which the client claims the time server's clock to be, microseconds.
fn claim_us(estimate: &Estimate) -> (f64, f64) {
    (estimate.estimate_us as f64 - estimate.bound_us as f64, estimate.estimate_us as f64 + estimate.bound_us as f64)
}

fn is_beyond_bound(estimate: &Estimate) -> bool {
    estimate.error_us() > estimate.bound_us
}

pub(super) fn draw(moment: &Moment<'_>, estimates: &NodeMap<Estimate>) -> Scene {
    let mut clients = clients_worst_first(moment, estimates);
    let client_count = clients.len() as u64;
    let worst = clients.first().copied();
    clients.truncate(2);
    sorted::sort_by_key(&mut clients, |node| node.0);

    let mut exchanges = Vec::new();
    let mut times_us = Vec::new();
    let mut length_us = 0.0;
    for client in clients {
        let exchange = Exchange::new(moment, client, estimates.get(&client).copied());
        exchange.add_times(&mut times_us, moment.now_us);
        length_us += exchange.length_us();
        exchanges.push(exchange);
    }

    let mut picture = Picture::new(moment, &times_us, length_us, None);
    let (sides, middle) = picture.sides();
    picture.lane(TIME_SERVER, middle);
    let mut figure = Figure { finding: moment.word("no-estimate"), ..super::wall_clocks::figure(moment) };
    let mut cards = Vec::new();
    for (exchange, &side) in exchanges.iter().zip(&sides) {
        picture.lane(exchange.client, side.lane);
        if Some(exchange.client) == worst
            && let Some(estimate) = &exchange.estimate
        {
            figure = error_figure(moment, exchange.client, estimate);
            cards = readings(moment, exchange.client, estimate, side);
        }
    }
    picture.cards("readings", &cards, None, &figure);
    if picture.has_lanes() {
        draw_exchanges(&mut picture, &exchanges, client_count);
    }
    picture.finish(&figure)
}

/// The time clients. Those beyond their bound come first, and then those with the greatest error.
fn clients_worst_first(moment: &Moment<'_>, estimates: &NodeMap<Estimate>) -> Vec<NodeId> {
    let mut clients = Vec::from_iter(moment.servers().filter(|node| *node != TIME_SERVER));
    sorted::sort_by_key(&mut clients, |node| Reverse(estimates.get(node).map(|own| (is_beyond_bound(own), own.error_us()))));
    clients
}

/// The cards that compare a client's estimate with the time server's clock.
fn readings(moment: &Moment<'_>, client: NodeId, estimate: &Estimate, side: Side) -> Vec<Reading> {
    let estimated = Reading {
        title: moment.say("estimate-of", &[("node", &moment.name(client))]),
        value_us: estimate.estimate_us,
        role: hue(client),
        is_reference: false,
        from_y: side.edge,
    };
    let actual = Reading {
        title: moment.say("clock-of", &[("node", &moment.name(TIME_SERVER))]),
        value_us: estimate.actual_us,
        role: Role::Ink,
        is_reference: true,
        from_y: side.edge,
    };
    vec![estimated, actual]
}

/// Fills the lanes. The messages come last, so that their labels give way to all others.
fn draw_exchanges(picture: &mut Picture<'_>, exchanges: &[Exchange], client_count: u64) {
    let (sides, middle) = picture.sides();
    for (exchange, &side) in exchanges.iter().zip(&sides) {
        if let Some(estimate) = &exchange.estimate {
            draw_estimate(picture, exchange.client, estimate, side);
        }
    }
    for (exchange, side) in exchanges.iter().zip(&sides) {
        picture.name_server(exchange.client, side.lane);
    }
    picture.name_server(TIME_SERVER, middle);
    picture.note_folded("some-clients", exchanges.len(), client_count);
    for (exchange, &side) in exchanges.iter().zip(&sides) {
        for flight in &exchange.flights {
            draw_message(picture, exchange.client, flight, side.edge, middle.middle().y);
        }
    }
}

/// The error of an estimate.
fn error_figure(moment: &Moment<'_>, client: NodeId, estimate: &Estimate) -> Figure {
    let is_beyond = is_beyond_bound(estimate);
    Figure {
        title: moment.say("error-of", &[("node", &moment.name(client))]),
        value: moment.duration(estimate.error_us()),
        finding: moment.say_time(if is_beyond { "beyond-bound" } else { "within-bound" }, estimate.bound_us),
        remark: moment.word(if estimate.is_from_earlier { "earlier-sample" } else { "assumes-half" }),
        is_violated: is_beyond && moment.is_violated(property::OffsetBound),
        ..Figure::default()
    }
}

/// Draws the claimed range with the estimate in its middle, the actual reading, and the error between the two.
fn draw_estimate(picture: &mut Picture<'_>, client: NodeId, estimate: &Estimate, side: Side) {
    let moment = picture.moment;
    let role = hue(client);
    let guess_us = estimate.estimate_us as f64;
    let actual_us = estimate.actual_us as f64;
    let Some(area) = picture.axis.bar(claim_us(estimate), side.lane.middle().y, side.lane.height) else { return };
    picture.sheet.span(area, Fill::Tinted(role), &[]);
    picture.tick(guess_us, side.lane, role);

    let claim = moment.say_time("claims", estimate.bound_us);
    let label = Label::new(&claim, picture.size, role).bold();
    let half = area.split_left(area.width / 2.0).0;
    if label.width() + 8.0 <= half.width {
        picture.sheet.write(&label, half.middle(), Anchor::Middle);
    } else {
        picture.beside(area, &label);
    }

    let error = moment.say_time("off-by", estimate.error_us());
    let is_violated = is_beyond_bound(estimate) && moment.is_violated(property::OffsetBound);
    let fill = Fill::Solid(if is_violated { Role::Violated } else { role });
    picture.bar((guess_us, actual_us), side.outer, fill, &[&error]);
    picture.dot(picture.at(actual_us, side.edge), Role::Ink);
    picture.sheet.describe(area, || format!("estimate:{}", client.0), || format!("{}: {claim}, {error}.", moment.name(client)));
}

/// Draws a request or a reply, with the time that it takes.
fn draw_message(picture: &mut Picture<'_>, client: NodeId, flight: &Flight, client_y: f64, server_y: f64) {
    let moment = picture.moment;
    let (key, heights, head, anchor) = if flight.from == client {
        ("request-takes", (client_y, server_y), Head::Filled, Anchor::End)
    } else {
        ("reply-takes", (server_y, client_y), Head::Hollow, Anchor::Start)
    };
    let Some(ends) = picture.message(flight, heights, hue(client), head) else { return };
    let text = moment.say_time(key, flight.end_us - flight.sent_us);
    picture.along(ends, &text, hue(client), anchor);
    let area = Area::around(ends[0].towards(ends[1], 0.5), 12.0, 12.0);
    picture.sheet.describe(area, || format!("flight:{}", flight.id), || format!("{}: {text}.", moment.name(client)));
}
