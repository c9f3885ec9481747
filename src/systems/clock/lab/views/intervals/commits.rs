//! TrueTime: two commits, each with its server's interval, its commit wait and its timestamp.

use super::Moment;
use super::cards::Reading;
use super::picture::{Picture, Side};
use crate::core::truetime::Interval;
use crate::journal::readings::{Commit, Commits, Timestamp};
use crate::lab::checks::property;
use netsplit_base::NodeId;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::figure::Figure;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::label::Label;
use netsplit_drawing::marks::Head;
use netsplit_drawing::scene::{Anchor, Role, Scene, Shape};
use netsplit_words::render::capital;

/// The longest fixed axis, in multiples of epsilon. On a longer one, an interval would be too short to read.
const FIXED_EPSILONS_MAX: f64 = 10.0;

/// A server's lane, and the commit that it shows.
#[derive(Clone, Copy)]
struct Lane {
    server: NodeId,
    commit: Option<Commit>,
}

impl Lane {
    fn timestamp(&self) -> Option<Timestamp> {
        self.commit?.timestamp
    }

    /// The interval from which the timestamp was taken; before that, the interval at the cursor.
    fn interval(&self, moment: &Moment<'_>) -> Interval {
        let current = || Interval::around(moment.reading_us(self.server), moment.config.epsilon_us);
        self.timestamp().map_or_else(current, |timestamp| timestamp.interval)
    }

    /// The times that the axis must show, microseconds.
    fn times_us(&self, moment: &Moment<'_>) -> Vec<f64> {
        let (interval, now_us) = (self.interval(moment), moment.now_us);
        let mut times = vec![interval.earliest_us as f64, interval.latest_us as f64];
        times.extend(self.commit.iter().flat_map(|commit| [commit.begun_us as f64, commit.ended_us.unwrap_or(now_us) as f64]));
        match self.timestamp() {
            Some(timestamp) => {
                times.extend([timestamp.value_us as f64, timestamp.chosen_us as f64 + due_wait_us(&timestamp) as f64])
            }
            None => times.push(now_us as f64),
        }
        times
    }
}

/// The wait after which a timestamp has certainly passed, microseconds.
fn due_wait_us(timestamp: &Timestamp) -> u64 {
    timestamp.interval.until_after_us(timestamp.value_us)
}

fn hue(commit: &Commit) -> Role {
    Role::epoch(commit.number)
}

/// Whether two acknowledged commits ran one after the other, and the second has no later timestamp.
fn is_out_of_order(pair: &[Commit]) -> bool {
    matches!(pair, [first, second] if first.precedes(second) && second.is_acknowledged && first.timestamp_us() >= second.timestamp_us())
}

pub(super) fn draw(moment: &Moment<'_>, commits: &Commits) -> Scene {
    let pair = commits.pair();
    let lanes = lanes(moment, &pair);
    let times: Vec<f64> = lanes.iter().flat_map(|lane| lane.times_us(moment)).collect();
    let on_the_way_us: u64 = pair.iter().filter_map(|commit| Some(commit.timestamp?.chosen_us - commit.begun_us)).sum();
    // Intervals reach back before the lesson, and the timestamps of a short lesson lie beyond its end.
    let epsilon_us = moment.config.epsilon_us as f64;
    let widened = |from_us: f64, to_us: f64| (from_us - 1.5 * epsilon_us, to_us.max(from_us + 4.5 * epsilon_us));
    let fixed = moment.past.lesson_span().map(|(from_us, to_us)| widened(from_us as f64, to_us as f64));
    let fixed = fixed.filter(|(from_us, to_us)| to_us - from_us <= FIXED_EPSILONS_MAX * epsilon_us);
    let mut picture = Picture::new(moment, &times, 4.0 * epsilon_us + 2.0 * on_the_way_us as f64, fixed);
    let (sides, middle) = picture.sides();
    let rows = || lanes.iter().zip(sides);
    picture.sheet.lane_line(middle);
    rows().for_each(|(lane, side)| picture.lane(lane.server, side.lane));
    let card = |commit: &Commit| {
        let (_, side) = rows().find(|(lane, _)| lane.commit.is_some_and(|own| own.number == commit.number))?;
        Some(Reading {
            title: title(moment, commit),
            value_us: commit.timestamp_us()?,
            role: hue(commit),
            is_reference: false,
            from_y: side.lane.top,
        })
    };
    let (figure, is_wrong) = (figure(moment, &pair), is_out_of_order(&pair));
    let is_sequence = matches!(&pair[..], [first, second] if first.precedes(second));
    let arrow = is_sequence.then_some(if is_wrong { Role::Violated } else { Role::Ink });
    picture.cards("timestamps", &pair.iter().filter_map(card).collect::<Vec<_>>(), arrow, &figure);
    if !picture.has_lanes() {
        return picture.finish(&figure);
    }
    for (lane, side) in rows() {
        draw_interval(&mut picture, lane, side);
        if let Some((commit, timestamp)) = lane.commit.zip(lane.timestamp()) {
            draw_wait(&mut picture, &timestamp, side, is_wrong && commit.number == pair[0].number);
        }
    }
    let overlap = matches!(&pair[..], [first, second] if first.ended_us.is_none_or(|ended_us| ended_us > second.begun_us));
    let client_row = |side: Side| {
        let shift = if overlap { middle.height * 0.5 * (side.edge - middle.top).signum() } else { 0.0 };
        Area { top: middle.top + shift, ..middle }
    };
    let shown = || rows().filter_map(|(lane, side)| Some((lane.commit?, side, client_row(side))));
    shown().for_each(|(commit, _, row)| draw_commit(&mut picture, &commit, row));
    rows().for_each(|(lane, side)| picture.name_server(lane.server, side.lane));
    shown().for_each(|(commit, side, row)| draw_messages(&mut picture, &commit, side, row));
    name_clients(&mut picture, &pair, middle);
    picture.note_folded("some-commits", pair.len(), commits.count);
    if is_sequence {
        let text = moment.numbered("starts-after", pair[0].number);
        let end = picture.at(pair[1].ended_us.unwrap_or(moment.now_us) as f64, middle.middle().y);
        picture.sheet.label(&Label::new(text, picture.size, Role::Muted), &[(end.by(10.0, -8.0), Anchor::Start)]);
    }
    picture.finish(&figure)
}

/// The lanes of the commits' servers, filled up with other servers, in the order of their numbers.
fn lanes(moment: &Moment<'_>, pair: &[Commit]) -> Vec<Lane> {
    let busy = pair.iter().map(|commit| Lane { server: commit.server, commit: Some(*commit) });
    let idle = moment.servers().filter(|server| pair.iter().all(|commit| commit.server != *server));
    let mut lanes: Vec<Lane> = busy.chain(idle.map(|server| Lane { server, commit: None })).take(2).collect();
    if matches!(lanes[..], [upper, lower] if upper.server > lower.server) {
        lanes.reverse();
    }
    lanes
}

fn title(moment: &Moment<'_>, commit: &Commit) -> String {
    moment.numbered("commit", commit.number)
}

/// The difference between the two timestamps or, while there are fewer, the uncertainty.
fn figure(moment: &Moment<'_>, pair: &[Commit]) -> Figure {
    let stamped: Vec<(&Commit, i64)> = pair.iter().filter_map(|commit| Some((commit, commit.timestamp_us()?))).collect();
    let [(first, first_us), (second, second_us)] = stamped[..] else {
        let most_us = moment.servers().map(|server| moment.skew_us(server).unsigned_abs()).max().unwrap_or(0);
        return Figure {
            title: moment.word("uncertainty"),
            value: format!("±{}", moment.duration(moment.config.epsilon_us)),
            finding: moment.say_time("off-by-up-to", most_us),
            is_violated: most_us > moment.config.epsilon_us && moment.is_violated(property::Interval),
            ..Figure::default()
        };
    };
    let (finding, remark) = match (first.precedes(second), second.is_acknowledged) {
        (false, _) => ("any-order", "unordered"),
        (true, false) => ("unacknowledged", "ordered"),
        (true, true) if first_us < second_us => ("right-order", "ordered"),
        (true, true) => ("wrong-order", "ordered"),
    };
    Figure {
        title: moment.numbered("timestamp-of", second.number),
        value: moment.say_time(if second_us < first_us { "earlier" } else { "later" }, first_us.abs_diff(second_us)),
        finding: moment.word(finding),
        remark: moment.numbered(remark, first.number),
        is_violated: is_out_of_order(pair),
        ..Figure::default()
    }
}

fn draw_interval(picture: &mut Picture<'_>, lane: &Lane, side: Side) {
    let (moment, interval) = (picture.moment, lane.interval(picture.moment));
    let true_us = lane.timestamp().map_or(moment.now_us, |timestamp| timestamp.chosen_us);
    let role = lane.commit.map_or(Role::Muted, |commit| hue(&commit));
    let is_missed = !interval.contains(true_us as i64);
    let (from, to) = (moment.milliseconds(interval.earliest_us).0, moment.milliseconds(interval.latest_us).0);
    let range = moment.say("range", &[("from", &from), ("to", &to)]);
    let text = moment
        .say(if is_missed { "interval-missed" } else { "interval" }, &[("node", &moment.name(lane.server)), ("range", &range)]);
    let style = Fill::Tinted(if is_missed && moment.is_violated(property::Interval) { Role::Violated } else { role });
    let short = if is_missed { moment.word("interval-missed.short") } else { range };
    let period = (interval.earliest_us as f64, interval.latest_us as f64);
    if let Some(area) = picture.bar(period, side.lane, style, &[&text, &short]) {
        picture.sheet.describe(area, || format!("interval:{}", u8::from(side.edge == side.lane.top)), || format!("{text}."));
    }
    if let Some(timestamp) = lane.timestamp() {
        picture.tick(timestamp.value_us as f64, side.lane, role);
    }
    picture.dot(picture.at(true_us as f64, side.edge), Role::Ink);
}

/// Draws the commit wait, or its outline if the server skipped it. `is_to_blame` says that a later commit overtook this one.
fn draw_wait(picture: &mut Picture<'_>, timestamp: &Timestamp, side: Side, is_to_blame: bool) {
    let moment = picture.moment;
    let (due_us, waited_us) = (due_wait_us(timestamp), timestamp.wait_end_us.unwrap_or(moment.now_us) - timestamp.chosen_us);
    let (key, length_us, style) = match timestamp.wait_end_us {
        Some(_) if waited_us == 0 => {
            ("missing-wait", due_us, Fill::Dashed(if is_to_blame { Role::Violated } else { Role::Muted }))
        }
        _ => ("wait", waited_us, Fill::Hatched),
    };
    let short = moment.say_time(key, length_us);
    let long = moment.say("until-past", &[("wait", &short), ("timestamp", &moment.milliseconds(timestamp.value_us).0)]);
    let brief = moment.say_time(&format!("{key}.short"), length_us);
    let texts = [long.as_str(), short.as_str(), brief.as_str()];
    let period = (timestamp.chosen_us as f64, timestamp.chosen_us as f64 + length_us as f64);
    if timestamp.wait_end_us.is_some() && waited_us > 0 {
        let to_reply = Shape::line(picture.at(period.1, side.outer.middle().y), picture.at(period.1, side.edge));
        picture.sheet.push(to_reply.outlined(Role::Ink, 1.5));
    }
    if let Some(area) = picture.bar(period, side.outer, style, &texts[usize::from(length_us < due_us)..]) {
        picture.sheet.describe(area, || format!("wait:{}", timestamp.value_us), || format!("{short}."));
    }
}

/// Draws the commit as its client sees it, from the request to the reply.
fn draw_commit(picture: &mut Picture<'_>, commit: &Commit, row: Area) {
    let moment = picture.moment;
    let period = (commit.begun_us as f64, commit.ended_us.unwrap_or(moment.now_us) as f64);
    let Some(area) = picture.axis.bar(period, row.middle().y, row.height) else { return };
    let (name, number) = (title(moment, commit), commit.number.to_string());
    let (style, outcome) = match commit.ended_us {
        None => (Fill::Tinted(hue(commit)), "open"),
        Some(_) if commit.is_acknowledged => (Fill::Solid(hue(commit)), "acknowledged"),
        Some(_) => (Fill::Dashed(hue(commit)), "unknown"),
    };
    let outcome = moment.word(outcome);
    let with_outcome = format!("{name}: {outcome}");
    let texts = [with_outcome.as_str(), name.as_str(), number.as_str()];
    picture.sheet.span(Area { width: (area.width - 1.0).max(1.5), ..area }, style, &texts[usize::from(commit.is_acknowledged)..]);
    let describe = || {
        let (client, server) = (moment.name(commit.op.client), moment.name(commit.server));
        let timestamp = commit.timestamp_us().map(|us| moment.say("has-timestamp", &[("timestamp", &moment.exact(us))]));
        let args = [("commit", &*name), ("client", &*client), ("server", &*server), ("outcome", &*outcome)];
        [Some(moment.say("commit.label", &args)), timestamp].into_iter().flatten().collect::<Vec<_>>().join(" ")
    };
    picture.sheet.describe(area, || format!("commit:{number}"), describe);
}

fn name_clients(picture: &mut Picture<'_>, pair: &[Commit], row: Area) {
    let moment = picture.moment;
    let names: Vec<String> = pair.iter().map(|commit| moment.name(commit.op.client)).collect();
    let (name, about) = match &names[..] {
        [first, second] if first != second => (moment.word("clients"), format!("{first}, {second}")),
        [only, ..] => (capital(only.clone()), moment.word("sends-commits")),
        [] => (moment.word("clients"), moment.word("no-commits")),
    };
    picture.name(row, [&name, &about, &name]);
}

fn draw_messages(picture: &mut Picture<'_>, commit: &Commit, side: Side, row: Area) {
    let moment = picture.moment;
    let client_y = if side.edge < row.top { row.top } else { row.bottom() };
    let flights = moment.flights(commit.begun_us, commit.ended_us.unwrap_or(moment.now_us));
    let sent =
        |from, to, at_us| flights.iter().find(|flight| (flight.from, flight.to, Some(flight.sent_us)) == (from, to, at_us));
    if let Some(request) = sent(commit.op.client, commit.server, Some(commit.begun_us))
        && let Some(ends) = picture.message(request, (client_y, side.edge), hue(commit), Head::Filled)
    {
        let text = moment.say("arrives", &[("time", &moment.milliseconds(request.end_us as i64).0)]);
        picture.along(ends, &text, Role::Muted, Anchor::End);
    }
    if let Some(timestamp) = commit.timestamp
        && let Some(reply) = sent(commit.server, commit.op.client, timestamp.wait_end_us)
        && let Some(ends) = picture.message(reply, (side.edge, client_y), hue(commit), Head::Hollow)
    {
        let key = if reply.sent_us == timestamp.chosen_us { "acknowledged-at-once" } else { "acknowledged" };
        picture.along(ends, &moment.word(key), hue(commit), Anchor::Start);
    }
}
