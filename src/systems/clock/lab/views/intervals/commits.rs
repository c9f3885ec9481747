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
use netsplit_toolkit::past::Flight;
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
    fn shows(&self, commit: &Commit) -> bool {
        self.commit.is_some_and(|own| own.number == commit.number)
    }

    fn timestamp(&self) -> Option<Timestamp> {
        self.commit?.timestamp
    }

    /// The interval from which the timestamp was taken; before that, the interval at the cursor.
    fn interval(&self, moment: &Moment<'_>) -> Interval {
        match self.timestamp() {
            Some(timestamp) => timestamp.interval,
            None => Interval::around(moment.reading_us(self.server), moment.config.epsilon_us),
        }
    }

    /// Adds the times that the axis must show, microseconds.
    fn add_times(&self, times_us: &mut Vec<f64>, moment: &Moment<'_>) {
        let interval = self.interval(moment);
        times_us.push(interval.earliest_us as f64);
        times_us.push(interval.latest_us as f64);
        if let Some(commit) = &self.commit {
            times_us.push(commit.begun_us as f64);
            times_us.push(end_us(moment, commit) as f64);
        }
        if let Some(timestamp) = self.timestamp() {
            times_us.push(timestamp.value_us as f64);
            times_us.push(timestamp.chosen_us as f64 + due_wait_us(&timestamp) as f64);
        } else {
            times_us.push(moment.now_us as f64);
        }
    }
}

/// The time at which a commit ended, or the cursor while it is open.
fn end_us(moment: &Moment<'_>, commit: &Commit) -> u64 {
    commit.ended_us.unwrap_or(moment.now_us)
}

/// The wait after which a timestamp has certainly passed, microseconds.
fn due_wait_us(timestamp: &Timestamp) -> u64 {
    timestamp.interval.until_after_us(timestamp.value_us)
}

fn hue(commit: &Commit) -> Role {
    Role::epoch(commit.number)
}

/// Whether two commits ran one after the other.
fn is_sequence(pair: &[Commit]) -> bool {
    matches!(pair, [first, second] if first.precedes(second))
}

/// Whether two acknowledged commits ran one after the other, and the second has no later timestamp.
fn is_out_of_order(pair: &[Commit]) -> bool {
    let [first, second] = pair else { return false };
    first.precedes(second) && second.is_acknowledged && first.timestamp_us() >= second.timestamp_us()
}

/// Whether the second of two commits began before the first had ended.
fn is_overlapping(pair: &[Commit]) -> bool {
    let [first, second] = pair else { return false };
    first.ended_us.is_none_or(|ended_us| ended_us > second.begun_us)
}

pub(super) fn draw(moment: &Moment<'_>, commits: &Commits) -> Scene {
    let pair = commits.pair();
    let lanes = lanes(moment, &pair);
    let mut times_us = Vec::new();
    for lane in &lanes {
        lane.add_times(&mut times_us, moment);
    }

    let mut picture = Picture::new(moment, &times_us, usual_length_us(moment, &pair), fixed_span_us(moment));
    let (sides, middle) = picture.sides();
    picture.sheet.lane_line(middle);
    for (lane, side) in lanes.iter().zip(&sides) {
        picture.lane(lane.server, side.lane);
    }
    let figure = figure(moment, &pair);
    let order_role = if is_out_of_order(&pair) { Role::Violated } else { Role::Ink };
    let arrow = is_sequence(&pair).then_some(order_role);
    picture.cards("timestamps", &readings(moment, &pair, &lanes, &sides), arrow, &figure);
    if !picture.has_lanes() {
        return picture.finish(&figure);
    }

    fill_lanes(&mut picture, &pair, &lanes);
    name_clients(&mut picture, &pair, middle);
    picture.note_folded("some-commits", pair.len(), commits.count);
    if is_sequence(&pair) {
        let label = Label::new(moment.numbered("starts-after", pair[0].number), picture.size, Role::Muted);
        let end = picture.at(end_us(moment, &pair[1]) as f64, middle.middle().y);
        picture.sheet.label(&label, &[(end.by(10.0, -8.0), Anchor::Start)]);
    }
    picture.finish(&figure)
}

/// The lanes of the commits' servers, filled up with other servers, in the order of their numbers.
fn lanes(moment: &Moment<'_>, pair: &[Commit]) -> Vec<Lane> {
    let mut lanes = Vec::new();
    for commit in pair {
        lanes.push(Lane { server: commit.server, commit: Some(*commit) });
    }
    for server in moment.servers() {
        if lanes.len() < 2 && lanes.iter().all(|lane| lane.server != server) {
            lanes.push(Lane { server, commit: None });
        }
    }
    if lanes.len() == 2 && lanes[0].server > lanes[1].server {
        lanes.swap(0, 1);
    }
    lanes
}

/// The time that two commits take with their messages and their waits, microseconds.
fn usual_length_us(moment: &Moment<'_>, pair: &[Commit]) -> f64 {
    let mut on_the_way_us = 0;
    for commit in pair {
        if let Some(timestamp) = commit.timestamp {
            on_the_way_us += timestamp.chosen_us - commit.begun_us;
        }
    }
    4.0 * moment.config.epsilon_us as f64 + 2.0 * on_the_way_us as f64
}

/// The axis of the open lesson, if that is short enough.
fn fixed_span_us(moment: &Moment<'_>) -> Option<(f64, f64)> {
    let (start_us, end_us) = moment.past.lesson_span()?;
    let epsilon_us = moment.config.epsilon_us as f64;
    // Intervals reach back before the lesson, and the timestamps of a short lesson lie beyond its end.
    let from_us = start_us as f64 - 1.5 * epsilon_us;
    let to_us = (end_us as f64).max(start_us as f64 + 4.5 * epsilon_us);
    (to_us - from_us <= FIXED_EPSILONS_MAX * epsilon_us).then_some((from_us, to_us))
}

/// A card for each commit that has its timestamp, the earlier commit first.
fn readings(moment: &Moment<'_>, pair: &[Commit], lanes: &[Lane], sides: &[Side]) -> Vec<Reading> {
    let mut cards = Vec::new();
    for commit in pair {
        let Some(value_us) = commit.timestamp_us() else { continue };
        let Some(lane) = lanes.iter().position(|lane| lane.shows(commit)) else { continue };
        let from_y = sides[lane].lane.top;
        cards.push(Reading { title: title(moment, commit), value_us, role: hue(commit), is_reference: false, from_y });
    }
    cards
}

/// Draws the servers' intervals and waits, and the commits. The messages come last, so that their labels give way to all others.
fn fill_lanes(picture: &mut Picture<'_>, pair: &[Commit], lanes: &[Lane]) {
    let (sides, middle) = picture.sides();
    for (lane, &side) in lanes.iter().zip(&sides) {
        draw_interval(picture, lane, side);
        if let Some(timestamp) = lane.timestamp() {
            let is_to_blame = is_out_of_order(pair) && lane.shows(&pair[0]);
            draw_wait(picture, &timestamp, side, is_to_blame);
        }
    }
    for (lane, &side) in lanes.iter().zip(&sides) {
        if let Some(commit) = &lane.commit {
            draw_commit(picture, commit, client_row(pair, side, middle));
        }
    }
    for (lane, side) in lanes.iter().zip(&sides) {
        picture.name_server(lane.server, side.lane);
    }
    for (lane, &side) in lanes.iter().zip(&sides) {
        if let Some(commit) = &lane.commit {
            draw_messages(picture, commit, side, client_row(pair, side, middle));
        }
    }
}

/// The row of a commit. Two that overlap leave the middle, each toward its server.
fn client_row(pair: &[Commit], side: Side, middle: Area) -> Area {
    if !is_overlapping(pair) {
        return middle;
    }
    let shift = middle.height * 0.5 * (side.edge - middle.top).signum();
    Area { top: middle.top + shift, ..middle }
}

fn title(moment: &Moment<'_>, commit: &Commit) -> String {
    moment.numbered("commit", commit.number)
}

/// The difference between the two timestamps or, while there are fewer, the uncertainty.
fn figure(moment: &Moment<'_>, pair: &[Commit]) -> Figure {
    let [first, second] = pair else { return uncertainty(moment) };
    let (Some(first_us), Some(second_us)) = (first.timestamp_us(), second.timestamp_us()) else { return uncertainty(moment) };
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

/// The error that TrueTime allows, and the greatest one that a clock has.
fn uncertainty(moment: &Moment<'_>) -> Figure {
    let most_us = moment.servers().map(|server| moment.skew_us(server).unsigned_abs()).max().unwrap_or(0);
    Figure {
        title: moment.word("uncertainty"),
        value: format!("±{}", moment.duration(moment.config.epsilon_us)),
        finding: moment.say_time("off-by-up-to", most_us),
        is_violated: most_us > moment.config.epsilon_us && moment.is_violated(property::Interval),
        ..Figure::default()
    }
}

/// Draws a server's interval, with a tick at the timestamp and a dot at the true time.
fn draw_interval(picture: &mut Picture<'_>, lane: &Lane, side: Side) {
    let moment = picture.moment;
    let interval = lane.interval(moment);
    let true_us = lane.timestamp().map_or(moment.now_us, |timestamp| timestamp.chosen_us);
    let is_missed = !interval.contains(true_us as i64);

    let from = moment.milliseconds(interval.earliest_us).0;
    let to = moment.milliseconds(interval.latest_us).0;
    let range = moment.say("range", &[("from", &from), ("to", &to)]);
    let key = if is_missed { "interval-missed" } else { "interval" };
    let text = moment.say(key, &[("node", &moment.name(lane.server)), ("range", &range)]);
    let short = if is_missed { moment.word("interval-missed.short") } else { range };

    let role = lane.commit.as_ref().map_or(Role::Muted, hue);
    let is_violated = is_missed && moment.is_violated(property::Interval);
    let style = Fill::Tinted(if is_violated { Role::Violated } else { role });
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
    let due_us = due_wait_us(timestamp);
    let waited_us = timestamp.wait_end_us.unwrap_or(moment.now_us) - timestamp.chosen_us;
    let is_over = timestamp.wait_end_us.is_some();
    let is_skipped = is_over && waited_us == 0;
    let (key, length_us, style) = if is_skipped {
        ("missing-wait", due_us, Fill::Dashed(if is_to_blame { Role::Violated } else { Role::Muted }))
    } else {
        ("wait", waited_us, Fill::Hatched)
    };

    let short = moment.say_time(key, length_us);
    let long = moment.say("until-past", &[("wait", &short), ("timestamp", &moment.milliseconds(timestamp.value_us).0)]);
    let brief = moment.say_time(&format!("{key}.short"), length_us);
    // Only a whole wait lasts until the timestamp has passed.
    let texts: &[&str] = if length_us < due_us { &[&short, &brief] } else { &[&long, &short, &brief] };

    let from_us = timestamp.chosen_us as f64;
    let to_us = from_us + length_us as f64;
    if is_over && !is_skipped {
        let to_reply = Shape::line(picture.at(to_us, side.outer.middle().y), picture.at(to_us, side.edge));
        picture.sheet.push(to_reply.outlined(Role::Ink, 1.5));
    }
    if let Some(area) = picture.bar((from_us, to_us), side.outer, style, texts) {
        picture.sheet.describe(area, || format!("wait:{}", timestamp.value_us), || format!("{short}."));
    }
}

/// Draws the commit as its client sees it, from the request to the reply.
fn draw_commit(picture: &mut Picture<'_>, commit: &Commit, row: Area) {
    let moment = picture.moment;
    let period = (commit.begun_us as f64, end_us(moment, commit) as f64);
    let Some(area) = picture.axis.bar(period, row.middle().y, row.height) else { return };
    let name = title(moment, commit);
    let number = commit.number.to_string();
    let (style, outcome) = match commit.ended_us {
        None => (Fill::Tinted(hue(commit)), "open"),
        Some(_) if commit.is_acknowledged => (Fill::Solid(hue(commit)), "acknowledged"),
        Some(_) => (Fill::Dashed(hue(commit)), "unknown"),
    };
    let outcome = moment.word(outcome);
    let with_outcome = format!("{name}: {outcome}");
    let texts: &[&str] = if commit.is_acknowledged { &[&name, &number] } else { &[&with_outcome, &name, &number] };
    picture.sheet.span(Area { width: (area.width - 1.0).max(1.5), ..area }, style, texts);
    picture.sheet.describe(area, || format!("commit:{number}"), || describe_commit(moment, commit, &outcome));
}

/// A commit for screen readers.
fn describe_commit(moment: &Moment<'_>, commit: &Commit, outcome: &str) -> String {
    let name = title(moment, commit);
    let client = moment.name(commit.op.client);
    let server = moment.name(commit.server);
    let sentence =
        moment.say("commit.label", &[("commit", &name), ("client", &client), ("server", &server), ("outcome", outcome)]);
    match commit.timestamp_us() {
        Some(us) => format!("{sentence} {}", moment.say("has-timestamp", &[("timestamp", &moment.exact(us))])),
        None => sentence,
    }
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
    let flights = moment.flights(commit.begun_us, end_us(moment, commit));
    if let Some(request) = find_flight(&flights, commit.op.client, commit.server, commit.begun_us)
        && let Some(ends) = picture.message(request, (client_y, side.edge), hue(commit), Head::Filled)
    {
        let text = moment.say("arrives", &[("time", &moment.milliseconds(request.end_us as i64).0)]);
        picture.along(ends, &text, Role::Muted, Anchor::End);
    }
    if let Some(timestamp) = commit.timestamp
        && let Some(sent_us) = timestamp.wait_end_us
        && let Some(reply) = find_flight(&flights, commit.server, commit.op.client, sent_us)
        && let Some(ends) = picture.message(reply, (side.edge, client_y), hue(commit), Head::Hollow)
    {
        let key = if reply.sent_us == timestamp.chosen_us { "acknowledged-at-once" } else { "acknowledged" };
        picture.along(ends, &moment.word(key), hue(commit), Anchor::Start);
    }
}

fn find_flight(flights: &[Flight], from: NodeId, to: NodeId, sent_us: u64) -> Option<&Flight> {
    flights.iter().find(|flight| flight.from == from && flight.to == to && flight.sent_us == sent_us)
}
