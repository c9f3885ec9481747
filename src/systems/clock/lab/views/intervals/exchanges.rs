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

/// A time client's latest complete exchange or, before the first, its attempts within the last poll interval.
struct Exchange {
    client: NodeId,
    estimate: Option<Estimate>,
    flights: Vec<Flight>,
}

impl Exchange {
    fn new(moment: &Moment<'_>, client: NodeId, estimate: Option<Estimate>) -> Exchange {
        let flights = match estimate {
            Some(estimate) => {
                let arrival = |at_us, is_it: &dyn Fn(&Flight) -> bool| moment.flights(at_us, at_us).into_iter().find(is_it);
                let reply = arrival(estimate.at_us, &|flight| flight.sent_by == estimate.replied_in);
                let is_request =
                    |flight: &Flight| matches!(flight.fate, Fate::Delivered(event) if event.id == estimate.replied_in);
                reply.and_then(|reply| arrival(reply.sent_us, &is_request)).into_iter().chain(reply).collect()
            }
            None => {
                let recent = moment.flights(moment.now_us.saturating_sub(moment.config.poll_us), moment.now_us);
                recent.into_iter().filter(|flight| flight.from == client || flight.to == client).take(4).collect()
            }
        };
        Exchange { client, estimate, flights }
    }

    /// The times that the axis must show, microseconds.
    fn times_us(&self, now_us: u64) -> Vec<f64> {
        let mut times: Vec<f64> = self.flights.iter().flat_map(|flight| [flight.sent_us as f64, flight.end_us as f64]).collect();
        match &self.estimate {
            Some(estimate) => times.extend([claim_us(estimate).0, claim_us(estimate).1, estimate.actual_us as f64]),
            None => times.push(now_us as f64),
        }
        times
    }

    /// The time that the messages take, microseconds.
    fn length_us(&self) -> f64 {
        self.flights.iter().map(|flight| flight.end_us.saturating_sub(flight.sent_us) as f64).sum()
    }
}

/// The readings between which the client claims the time server's clock to be, microseconds.
fn claim_us(estimate: &Estimate) -> (f64, f64) {
    (estimate.estimate_us as f64 - estimate.bound_us as f64, estimate.estimate_us as f64 + estimate.bound_us as f64)
}

fn is_beyond_bound(estimate: &Estimate) -> bool {
    estimate.error_us() > estimate.bound_us
}

pub(super) fn draw(moment: &Moment<'_>, estimates: &NodeMap<Estimate>) -> Scene {
    let mut clients: Vec<NodeId> = moment.servers().filter(|node| *node != TIME_SERVER).collect();
    let all = clients.len() as u64;
    sorted::sort_by_key(&mut clients, |node| Reverse(estimates.get(node).map(|own| (is_beyond_bound(own), own.error_us()))));
    let worst = clients.first().and_then(|client| Some((*client, *estimates.get(client)?)));
    clients.truncate(2);
    sorted::sort_by_key(&mut clients, |node| node.0);
    let exchanges: Vec<Exchange> =
        clients.iter().map(|node| Exchange::new(moment, *node, estimates.get(node).copied())).collect();
    let times: Vec<f64> = exchanges.iter().flat_map(|exchange| exchange.times_us(moment.now_us)).collect();
    let mut picture = Picture::new(moment, &times, exchanges.iter().map(Exchange::length_us).sum(), None);
    let (sides, middle) = picture.sides();
    let rows = || exchanges.iter().zip(sides);
    picture.lane(TIME_SERVER, middle);
    rows().for_each(|(exchange, side)| picture.lane(exchange.client, side.lane));
    let figure = figure(moment, worst);
    let cards = worst.and_then(|(client, estimate)| {
        let (_, side) = rows().find(|(exchange, _)| exchange.client == client)?;
        let card = |key, node: NodeId, value_us, role| Reading {
            title: moment.say(key, &[("node", &moment.name(node))]),
            value_us,
            role,
            is_reference: node == TIME_SERVER,
            from_y: side.edge,
        };
        Some([
            card("estimate-of", client, estimate.estimate_us, hue(client)),
            card("clock-of", TIME_SERVER, estimate.actual_us, Role::Ink),
        ])
    });
    picture.cards("readings", cards.as_ref().map_or(&[], |cards| cards), None, &figure);
    if !picture.has_lanes() {
        return picture.finish(&figure);
    }
    for (exchange, side) in rows() {
        if let Some(estimate) = &exchange.estimate {
            draw_estimate(&mut picture, exchange.client, estimate, side);
        }
    }
    rows().for_each(|(exchange, side)| picture.name_server(exchange.client, side.lane));
    picture.name_server(TIME_SERVER, middle);
    picture.note_folded("some-clients", exchanges.len(), all);
    rows().for_each(|(exchange, side)| draw_messages(&mut picture, exchange, side, middle));
    picture.finish(&figure)
}

/// The error of the worst estimate.
fn figure(moment: &Moment<'_>, worst: Option<(NodeId, Estimate)>) -> Figure {
    let Some((client, estimate)) = worst else {
        return Figure { finding: moment.word("no-estimate"), ..super::wall_clocks::figure(moment) };
    };
    let is_beyond = is_beyond_bound(&estimate);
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
    let (moment, role) = (picture.moment, hue(client));
    let (guess_us, actual_us) = (estimate.estimate_us as f64, estimate.actual_us as f64);
    let Some(area) = picture.axis.bar(claim_us(estimate), side.lane.middle().y, side.lane.height) else { return };
    picture.sheet.span(area, Fill::Tinted(role), &[]);
    picture.tick(guess_us, side.lane, role);
    let (claim, error) = (moment.say_time("claims", estimate.bound_us), moment.say_time("off-by", estimate.error_us()));
    let (label, half) = (Label::new(&claim, picture.size, role).bold(), area.split_left(area.width / 2.0).0);
    if label.width() + 8.0 <= half.width {
        picture.sheet.write(&label, half.middle(), Anchor::Middle);
    } else {
        picture.beside(area, &label);
    }
    let is_violated = is_beyond_bound(estimate) && moment.is_violated(property::OffsetBound);
    picture.bar((guess_us, actual_us), side.outer, Fill::Solid(if is_violated { Role::Violated } else { role }), &[&error]);
    picture.dot(picture.at(actual_us, side.edge), Role::Ink);
    picture.sheet.describe(area, || format!("estimate:{}", client.0), || format!("{}: {claim}, {error}.", moment.name(client)));
}

fn draw_messages(picture: &mut Picture<'_>, exchange: &Exchange, side: Side, middle: Area) {
    let (moment, role, server_y) = (picture.moment, hue(exchange.client), middle.middle().y);
    for flight in &exchange.flights {
        let (key, heights, head, anchor) = if flight.from == exchange.client {
            ("request-takes", (side.edge, server_y), Head::Filled, Anchor::End)
        } else {
            ("reply-takes", (server_y, side.edge), Head::Hollow, Anchor::Start)
        };
        if let Some(ends) = picture.message(flight, heights, role, head) {
            let text = moment.say_time(key, flight.end_us - flight.sent_us);
            picture.along(ends, &text, role, anchor);
            let area = Area::around(ends[0].towards(ends[1], 0.5), 12.0, 12.0);
            picture.sheet.describe(
                area,
                || format!("flight:{}", flight.id),
                || format!("{}: {text}.", moment.name(exchange.client)),
            );
        }
    }
}
