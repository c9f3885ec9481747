//! The change over time: the voters in force, and the newcomers' log beside the leader's.

use super::writes::Writes;
use super::{Frame, NEW, OLD, borrowed};
use crate::drawing::chip::Fill;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::lanes::{Columns, TimeAxis};
use crate::drawing::scene::{Anchor, Role, Shape};
use crate::drawing::sheet::Sheet;
use crate::systems::raft::checks::changes::Lengths;
use crate::systems::raft::core::Membership;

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
    let lanes = columns.lanes(&[1.0, if change.newcomers.is_empty() { 0.0 } else { 2.6 }, 3.6]);
    let name = |sheet: &mut Sheet, lane: Area, key: &str, hue| {
        let texts = frame.wordings(key, &[("servers", &frame.names(&change.newcomers))]);
        let fits =
            |text: &&String| Label::new(*text, 12.0, hue).bold().width() <= left - if frame.is_narrow() { 6.0 } else { 21.0 };
        texts.iter().find(fits).into_iter().for_each(|text| columns.name(sheet, lane, (text, ""), hue));
    };
    name(sheet, lanes[0], "voters", Role::Ink);
    draw_voters(sheet, frame, &axis, lanes[0]);
    if !change.newcomers.is_empty() {
        name(sheet, lanes[1], "log", NEW);
        draw_logs(sheet, frame, &axis, lanes[1].split_top(3.0).1);
    }
    name(sheet, lanes[2], "writes", Role::Ink);
    writes.draw(sheet, frame, &axis, lanes[2].split_top(2.0).1);
}

fn draw_voters(sheet: &mut Sheet, frame: &Frame<'_>, axis: &TimeAxis, lane: Area) {
    let (change, first) = (&frame.change, Membership::of(frame.change.old.clone()));
    let mut phases = vec![(change.old_since_us, &first)];
    phases.extend(change.steps.iter().map(|step| (step.at_us, &step.membership)));
    phases.dedup_by_key(|(_, membership)| (membership.voters().clone(), membership.is_joint()));
    for (n, &(from_us, membership)) in phases.iter().enumerate() {
        let to_us = phases.get(n + 1).map_or(frame.now_us, |(at_us, _)| *at_us);
        let Some(bar) = axis.bar((from_us as f64, to_us as f64), lane.middle().y, lane.height.min(32.0)) else { continue };
        let (key, fill) = match membership.voters() {
            _ if membership.is_joint() => ("phase.joint", Fill::Solid(NEW)),
            _ if change.old == change.new => ("phase.other", Fill::Hollow(OLD)),
            voters if *voters == change.old => ("phase.old", Fill::Hollow(OLD)),
            voters if *voters == change.new => ("phase.new", Fill::Tinted(NEW)),
            _ => ("phase.other", Fill::Solid(NEW)),
        };
        let count = membership.voters().len().to_string();
        let mut texts = frame.wordings(key, &[("voters", &frame.names(membership.voters())), ("n", &count)]);
        texts.extend(membership.is_joint().then(|| "&".to_owned()));
        sheet.span(bar, fill, &borrowed(&texts));
        let text = || frame.say("phase.label", &[("time", &frame.time(from_us)), ("voters", &texts[0])]);
        frame.actors.select_box(sheet, bar, || format!("phase:{n}"), text);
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

/// Labels the two lines and the newcomers' phases. `at` gives the point of a time and an index.
fn label_logs(sheet: &mut Sheet, frame: &Frame<'_>, axis: &TimeAxis, lane: Area, at: &dyn Fn(u64, u64) -> Point) {
    let (change, size) = (&frame.change, if lane.height < 60.0 { 12.0 } else { 14.0 });
    let copied = change.lengths.back().map_or(0, |last| last.newcomer);
    let mut write = |key: &str, hue: Role, places: &[(Point, Anchor)]| {
        let labels = frame.wordings(key, &[("n", &copied.to_string())]).into_iter().map(|text| Label::new(text, size, hue));
        let mut labels = labels.map(|label| if hue == NEW { label.bold() } else { label });
        labels.find_map(|label| sheet.label_inside(lane.inset(-3.0), &label, places));
    };
    let promotion = change.steps.iter().find(|step| change.newcomers.iter().any(|node| step.membership.is_voter(node)));
    let end_us = promotion.map_or(frame.now_us, |step| step.at_us);
    if end_us as f64 >= axis.span().0 {
        let [start, end] = [change.began_us, end_us].map(|at_us| at(at_us, 0).by(7.0, -size * 0.7));
        match promotion {
            Some(_) => write("caught-up", NEW, &[(end, Anchor::Start)]),
            None => write("entries", NEW, &[(end, Anchor::Start), (end.by(-14.0, 0.0), Anchor::End)]),
        }
        if copied > 0 {
            write("learner", NEW, &[(Point::new(end.x - 11.0, lane.top + size * 0.45), Anchor::End), (start, Anchor::Start)]);
        }
    }
    if let Some(first) = change.lengths.iter().rfind(|it| it.at_us as f64 <= axis.span().0).or(change.lengths.front()) {
        let start = at(first.at_us, first.leader);
        write("leader-log", Role::Muted, &[(start.by(-7.0, 3.0), Anchor::End), (start.by(5.0, size * 0.8), Anchor::Start)]);
    }
}
