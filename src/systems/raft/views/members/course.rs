//! The change over time, in one chart: the newcomers' log beside the leader's while they catch up, and otherwise the writes.

use super::writes::Writes;
use super::{Frame, NEW};
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::lanes::{Columns, TimeAxis};
use crate::drawing::scene::{Anchor, Role, Shape};
use crate::drawing::sheet::Sheet;
use crate::systems::raft::checks::changes::Lengths;

/// The time that the axis shows before the start of a change, and at least after it.
const BEFORE_US: u64 = 120_000;
const AFTER_US: u64 = 580_000;
/// The longest axis. It shows the end of a longer change.
const SPAN_MAX_US: u64 = 5_000_000;

pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, area: Area) {
    let change = &frame.change;
    let left = if frame.is_narrow() { 60.0 } else { (area.width * 0.11).max(96.0) };
    let plot = Area { left, top: area.top, width: (area.width - left - 8.0).max(1.0), height: (area.height - 22.0).max(1.0) };
    let columns = Columns { plot, ..Columns::new(frame.actors.options, false) };
    let last_us = frame.now_us.min(change.last_us());
    let to_us = (change.began_us + AFTER_US).max(last_us).min(change.last_us());
    let writes = Writes::within(frame, change.began_us.saturating_sub(BEFORE_US).max(to_us.saturating_sub(SPAN_MAX_US)), to_us);
    let axis = TimeAxis::new(plot, (writes.from_us as f64, to_us as f64));
    axis.draw(sheet, frame.lang());
    let is_copying = !change.steps.is_empty() && !change.newcomers.is_empty() && change.bridge().is_none() && !change.is_paused();
    let (key, hue) = if is_copying { ("log", NEW) } else { ("writes", Role::Ink) };
    let texts = frame.wordings(key, &[("servers", &frame.names(&change.newcomers))]);
    let fits = |text: &&String| Label::new(*text, 12.0, hue).bold().width() <= left - if frame.is_narrow() { 6.0 } else { 21.0 };
    texts.iter().find(fits).into_iter().for_each(|text| columns.name(sheet, plot, (text, ""), hue));
    match is_copying {
        true => draw_logs(sheet, frame, &axis, plot),
        false => writes.draw(sheet, frame, &axis, plot),
    }
}

fn draw_logs(sheet: &mut Sheet, frame: &Frame<'_>, axis: &TimeAxis, lane: Area) {
    let lengths = &frame.change.lengths;
    let Some((first, last)) = lengths.front().zip(lengths.back()) else { return };
    // The scale leaves room for ten entries, so that it holds still during a short change.
    let most = lengths.iter().map(|it| it.leader.max(it.newcomer)).fold(first.leader + 10, u64::max);
    let at = |at_us: u64, index: u64| Point::new(axis.x(at_us as f64), lane.bottom() - lane.height * index as f64 / most as f64);
    let stairs = |of: fn(&Lengths) -> u64| {
        let ends = lengths.iter().skip(1).map(|next| next.at_us).chain([frame.now_us]);
        let visible = lengths.iter().zip(ends).filter(|(_, end_us)| *end_us as f64 >= axis.span().0);
        Vec::from_iter(visible.flat_map(|(it, end_us)| [at(it.at_us, of(it)), at(end_us, of(it))]))
    };
    let copied = stairs(|it| it.newcomer);
    sheet.push(Shape::polygon([&copied[..], &[at(frame.now_us, 0), at(first.at_us, 0)]].concat()).filled(NEW).faded(0.14));
    for (points, hue, width) in [(stairs(|it| it.leader), Role::Ink, 1.5), (copied, NEW, 3.0)] {
        sheet.push(Shape::dots(Vec::from_iter(points.last().copied()), 3.5).filled(hue));
        points.windows(2).for_each(|ends| sheet.reserve(Area::around(ends[0], 0.5, 0.5).union(Area::around(ends[1], 0.5, 0.5))));
        sheet.push(Shape::polyline(points).outlined(hue, width));
    }
    label_logs(sheet, frame, axis, lane, &at);
    let text = || {
        let [own, all] = [last.newcomer, last.leader].map(|index| index.to_string());
        frame.say("log.label", &[("servers", &frame.names(&frame.change.newcomers)), ("n", &own), ("all", &all)])
    };
    frame.actors.describe_lane(sheet, lane, "course:log".to_owned(), text);
}

/// Labels the two lines. `at` gives the point of a time and an index.
fn label_logs(sheet: &mut Sheet, frame: &Frame<'_>, axis: &TimeAxis, lane: Area, at: &dyn Fn(u64, u64) -> Point) {
    let (change, size) = (&frame.change, if lane.height < 60.0 { 12.0 } else { 14.0 });
    let copied = change.lengths.back().map_or(0, |last| last.newcomer);
    let mut write = |key: &str, hue: Role, places: &[(Point, Anchor)]| {
        let labels = frame.wordings(key, &[]).into_iter().map(|text| Label::new(text, size, hue));
        let mut labels = labels.map(|label| if hue == NEW { label.bold() } else { label });
        labels.find_map(|label| sheet.label_inside(lane.inset(-3.0), &label, places));
    };
    let end = at(frame.now_us.min(change.last_us()), copied).by(9.0, -size * 0.7);
    write("learner", NEW, &[(end, Anchor::Start), (Point::new(end.x - 18.0, lane.bottom() - size), Anchor::End)]);
    if let Some(first) = change.lengths.iter().rfind(|it| it.at_us as f64 <= axis.span().0).or(change.lengths.front()) {
        let start = at(first.at_us, first.leader);
        write("leader-log", Role::Muted, &[(start.by(-7.0, 3.0), Anchor::End), (start.by(5.0, size * 0.8), Anchor::Start)]);
    }
}
