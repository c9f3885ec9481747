//! The lanes with their events, clocks and notes.

use super::arrows::{self, Arrow};
use super::card::draw_letter;
use super::chips::Cells;
use super::comparison::Comparison;
use super::heads::{self, Heads};
use super::order_axis::{OrderAxis, Stop};
use super::{ClockKind, EVENTS_MAX, Frame, bands, selection};
use crate::given::events::name_of;
use crate::journal::event_log::{Activity, LogEntry, Subject};
use netsplit_base::NodeId;
use netsplit_contract::inspect::NodeStatus;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::lanes::faults::{self, Lanes, Partition};
use netsplit_drawing::layout::Placement;
use netsplit_drawing::scene::{Anchor, Role, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;
use netsplit_toolkit::diagram::name_detail;
use netsplit_toolkit::partitions;
use netsplit_toolkit::past::Past;
use netsplit_words::{self as words, render};

/// The least height of a lane in which every event shows its clock, pixels.
const CLOCKS_FROM: f64 = 36.0;
/// The same in the playground. Its events lie closer, so a clock halfway between two lines could belong to either.
const PLAYGROUND_CLOCKS_FROM: f64 = 52.0;
/// The time that a pixel stands for amid steady traffic, and the least and greatest time in view, microseconds.
const PIXEL_US: f64 = 1_250.0;
const WINDOW_MIN_US: f64 = 400_000.0;
const WINDOW_MAX_US: f64 = 1_200_000.0;

/// An event in the picture.
pub(super) struct Mark<'a> {
    pub(super) index: usize,
    pub(super) entry: &'a LogEntry,
    pub(super) at: Point,
    pub(super) radius: f64,
    /// 0 if it is about A, 1 if it is about B.
    pub(super) letter: Option<usize>,
    /// Whether A or B first appears here.
    is_origin: bool,
    chip: Option<Cells>,
}

impl<'a> Mark<'a> {
    /// A mark without a letter or a clock.
    pub(super) fn plain(index: usize, entry: &'a LogEntry, at: Point, radius: f64) -> Mark<'a> {
        Mark { index, entry, at, radius, letter: None, is_origin: false, chip: None }
    }
}

/// The positions of lanes, events and messages.
pub(super) struct Diagram<'a> {
    /// The lanes from their names to the cursor.
    pub(super) plot: Area,
    /// The height of a lane, pixels.
    pub(super) pitch: f64,
    /// The room for each event, from 0 (phone) to 1 (desktop).
    pub(super) room: f64,
    pub(super) axis: OrderAxis,
    pub(super) marks: Vec<Mark<'a>>,
    pub(super) arrows: Vec<Arrow>,
    /// The partitions at whose rifts lost messages end.
    pub(super) splits: Vec<Partition>,
}

/// Draws the lanes. Labels come last, the most important ones first.
pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, past: Past<'_>, comparison: &Comparison, area: Area) {
    let mut diagram = Diagram::new(frame, past, area);
    if frame.has_heads {
        diagram.splits = diagram.partitions(frame, past);
    } else {
        diagram.axis.mark(sheet, diagram.plot);
    }
    diagram.arrows = arrows::arrows(frame, past, &diagram);
    let rifts = diagram.draw_rifts(sheet, frame, past, area);
    bands::draw(sheet, frame, &diagram);
    if frame.has_heads {
        Heads::new(frame, area).draw(sheet, frame, &diagram);
    } else {
        diagram.draw_lanes(sheet, frame, area);
    }
    let outages = diagram.draw_spans(sheet, frame, past);
    arrows::draw(sheet, frame, &diagram);
    diagram.marks.iter().for_each(|mark| draw_mark(sheet, frame, comparison, mark));
    diagram.count_omitted(sheet, frame, area);
    let mut chips = Vec::new();
    for mark in diagram.marks.iter().filter(|mark| mark.is_origin) {
        chips.push((mark, diagram.draw_chip(sheet, frame, mark)));
    }
    diagram.name_faults(sheet, &rifts, &outages);
    let mut others = Vec::from_iter(diagram.marks.iter().filter(|mark| !mark.is_origin));
    // The latest clocks matter most. But where events glide, a new one must not push the others' clocks around.
    if !(frame.has_heads && frame.has_traffic()) {
        others.reverse();
    }
    for mark in others {
        chips.push((mark, diagram.draw_chip(sheet, frame, mark)));
    }
    arrows::label_losses(sheet, frame, &diagram);
    let (urgent, usual): (Vec<_>, Vec<_>) = diagram.marks.iter().rev().partition(|mark| is_urgent(frame, mark.entry));
    urgent.into_iter().chain(usual).for_each(|mark| diagram.draw_note(sheet, frame, mark));
    for (mark, chip) in chips {
        diagram.draw_tag(sheet, frame, mark, chip);
    }
    bands::label(sheet, frame, &diagram);
}

impl<'a> Diagram<'a> {
    /// The events shrink if all of them fit then.
    fn new(frame: &Frame<'a>, past: Past<'_>, area: Area) -> Diagram<'a> {
        let pitch = area.height / frame.servers() as f64;
        let room = ((pitch - 60.0) / 66.0).min((area.width - 400.0) / 500.0).clamp(0.0, 1.0);
        let count = frame.log.indexes().end;
        let usual = Diagram::with_room(frame, past.lesson_span(), area, room);
        if usual.marks.len() == count || count > EVENTS_MAX || (frame.has_heads && frame.has_traffic()) {
            return usual;
        }
        let mut smaller = [room / 2.0, 0.0].into_iter().map(|room| Diagram::with_room(frame, None, area, room));
        smaller.find(|diagram| diagram.marks.len() == count).unwrap_or(usual)
    }

    fn with_room(frame: &Frame<'a>, lesson_span: Option<(u64, u64)>, area: Area, room: f64) -> Diagram<'a> {
        let pitch = area.height / frame.servers() as f64;
        let sized = |small: f64, large: f64| small + (large - small) * room;
        let first = frame.log.indexes().end.saturating_sub(EVENTS_MAX);
        let clocks_from = if frame.has_heads { PLAYGROUND_CLOCKS_FROM } else { CLOCKS_FROM };
        let mark = |(index, entry): (usize, &'a LogEntry)| {
            let letter = frame.letter_of(entry);
            let is_origin = frame.compared.iter().any(|(origin, _)| *origin == index);
            let are_all_large = frame.only.is_some() && !frame.is_low();
            let is_large = are_all_large || (is_origin && !matches!(entry.subject, Subject::Version { .. }));
            let size = match (is_large, frame.has_heads) {
                (true, false) => sized(13.0, 24.0),
                (true, true) => sized(13.0, 18.0),
                (false, false) => sized(12.0, 15.0),
                (false, true) => sized(12.0, 13.0),
            };
            let size = size.round();
            let chip = (is_origin || pitch >= clocks_from).then(|| Cells::new(frame, entry, size).within(area.width * 0.27));
            let radius = match letter.filter(|_| entry.activity != Activity::DropCopy) {
                Some(_) if is_origin => sized(9.0, 17.0),
                Some(_) => sized(8.5, 14.0),
                None => sized(4.0, 6.5).min(pitch / 3.0),
            };
            Mark { index, entry, at: Point::default(), radius, letter, is_origin, chip }
        };
        let left = if frame.has_heads { sized(4.0, 16.0) } else { sized(30.0, 84.0) };
        let right = if frame.has_heads { Heads::new(frame, area).now_x() } else { area.right() - sized(26.0, 62.0) };
        let plot = Area { left: area.left + left, width: (right - area.left - left).max(1.0), ..area };
        let start_us = first.checked_sub(1).and_then(|index| frame.log.get(index)).map_or(0, |entry| entry.at_us);
        let now_us = frame.input.now_us;
        let window_us = (plot.width * PIXEL_US).clamp(WINDOW_MIN_US, WINDOW_MAX_US);
        let glides_from_us = (frame.has_heads && frame.has_traffic()).then(|| (now_us - window_us).max(start_us as f64));
        // Lines that lead to their processes end at the cursor, whatever the time bar shows.
        let asked = frame.input.options.span.filter(|_| !frame.has_heads);
        let entries = frame.log.since(if asked.is_some() { 0 } else { first });
        let (from_us, to_us) = asked.unwrap_or((glides_from_us.unwrap_or(0.0), f64::MAX));
        let mut marks: Vec<Mark<'a>> =
            entries.filter(|(_, entry)| (from_us..=to_us).contains(&(entry.at_us as f64))).map(mark).collect();
        let stop = |mark: &Mark<'_>| {
            let tag_width = if second_clock(frame, mark.entry).is_some() { tag(frame, mark).width() + 3.0 } else { 0.0 };
            let width = mark.chip.as_ref().map_or(0.0, Cells::width).max(tag_width).max(2.0 * mark.radius) + sized(4.0, 14.0);
            Stop { at_us: mark.entry.at_us, lane: mark.entry.node.index(), width }
        };
        let stops = Vec::from_iter(marks.iter().map(stop));
        let step = sized(10.0, 24.0);
        let fixed = lesson_span.filter(|_| first == 0).and_then(|span| OrderAxis::fixed(plot, &stops, span, now_us, step));
        let axis = match (asked, glides_from_us) {
            (Some(span), _) => OrderAxis::linear(plot, &stops, span, now_us),
            (None, Some(from_us)) => OrderAxis::sliding(plot, &stops, from_us, now_us),
            (None, None) => fixed.unwrap_or_else(|| OrderAxis::new(plot, &stops, (start_us, now_us), step)),
        };
        marks.drain(..marks.len() - axis.stops().len());
        for (mark, x) in marks.iter_mut().zip(axis.stops()) {
            mark.at = Point::new(x, plot.top + pitch * (mark.entry.node.index() as f64 + 0.5));
        }
        if glides_from_us.is_some() {
            spread(&mut marks, frame.servers());
        }
        Diagram { plot, pitch, room, axis, marks, arrows: Vec::new(), splits: Vec::new() }
    }

    /// A size between that on a phone and that on a desktop.
    pub(super) fn sized(&self, small: f64, large: f64) -> f64 {
        small + (large - small) * self.room
    }

    pub(super) fn y(&self, node: NodeId) -> f64 {
        self.plot.top + self.pitch * (node.index() as f64 + 0.5)
    }

    /// The centers for something of this size above and below a mark, the side away from the middle lane first.
    fn around(&self, mark: &Mark<'_>, (width, height): (f64, f64)) -> Vec<Point> {
        let away = if mark.at.y <= self.plot.middle().y + 1.0 { -1.0 } else { 1.0 };
        let dy = away * (mark.radius.max(self.sized(7.0, 12.0)) + self.sized(2.0, 5.0) + height / 2.0);
        let shifts = &[0.0, -0.3, 0.3, -0.55, 0.55, -0.8, 0.8][..if self.room > 0.0 { 7 } else { 5 }];
        shifts.iter().flat_map(|shift| [dy, -dy].map(|dy| mark.at.by(shift * width, dy))).collect()
    }

    fn draw_lanes(&self, sheet: &mut Sheet, frame: &Frame<'_>, area: Area) {
        let radius = self.sized(13.0, 32.0);
        let has_circles = self.pitch >= 2.0 * radius + 2.0;
        for node in (0..frame.servers() as u16).map(NodeId) {
            let (center, id) =
                (Point::new(area.left + radius + self.sized(1.0, 12.0), self.y(node)), Selectable::Node(node).id());
            let line = Shape::line(center.by(radius, 0.0), Point::new(self.plot.right(), center.y));
            sheet.push(line.outlined(Role::Line, self.sized(1.0, 2.0)).faded(0.7));
            if has_circles {
                let width = frame.actors().highlight(|| id.clone()).map_or(self.sized(1.5, 2.0), |(_, width)| width + 1.0);
                sheet.push(Shape::circle(center, radius).filled(Role::Paper).outlined(Role::Ink, width));
                sheet.reserve(Area::around(center, radius, radius));
                if let Some(view) = frame.input.run.node(node).filter(|view| view.status != NodeStatus::Running) {
                    frame.actors().draw_status(sheet, &view, Placement { center, radius });
                }
            }
            let label = Label::new(frame.name(node), self.sized(12.0, 22.0).round(), Role::Ink).bold().within(2.0 * radius + 2.0);
            match has_circles {
                true => sheet.write(&label, center, Anchor::Middle),
                false => _ = sheet.label(&label, &[(center, Anchor::Middle)]),
            }
            let place = Area::around(center, radius, radius.min(self.pitch / 2.0));
            let input = frame.input;
            let text = || input.run.node(node).map(|view| words::node_label(input.options.lang, &view, &input.names));
            sheet.describe(place, || id, || text().unwrap_or_default());
        }
        let cursor = Point::new(self.axis.cursor(), self.plot.top);
        sheet.push(Shape::line(cursor, cursor.by(0.0, (self.plot.height - 6.0).max(0.0))).outlined(Role::Line, 1.0).faded(0.6));
    }

    /// Draws the periods in which a message is held back or a server does not run. Returns the latter with their names.
    pub(super) fn draw_spans(&self, sheet: &mut Sheet, frame: &Frame<'_>, past: Past<'_>) -> Vec<faults::Mark> {
        let height = self.sized(10.0, 18.0).min(self.pitch);
        let span = |left: f64, right: f64, y: f64| Area { left, top: y - height / 2.0, width: (right - left).max(2.0), height };
        let outages = past.outages();
        for (at, held) in self.marks.iter().enumerate().filter(|(_, mark)| mark.entry.activity == Activity::HoldBack) {
            let ends =
                |mark: &&Mark<'_>| mark.entry.node == held.entry.node && selection::has_same_subject(mark.entry, held.entry);
            let crash = outages
                .iter()
                .find(|outage| outage.node == held.entry.node && !outage.is_pause && outage.from_us >= held.entry.at_us);
            let right = self.axis.x(crash.map_or(f64::MAX, |crash| crash.from_us as f64));
            let right = self.marks[at + 1..].iter().find(ends).map_or(right, |mark| mark.at.x.min(right));
            sheet.span(
                span(held.at.x, right, held.at.y),
                Fill::Tinted(held.letter.map_or(Role::Ink, |letter| frame.hues[letter])),
                &[],
            );
        }
        let mut labels = Vec::new();
        for outage in outages.iter().filter(|outage| !self.axis.ends_before(outage.from_us)) {
            if outage.node.index() < frame.servers() && outage.to_us.is_none_or(|to_us| to_us > self.axis.start_us()) {
                let mut area = self.period(outage.from_us, outage.to_us.unwrap_or(u64::MAX), self.y(outage.node), height);
                if frame.has_heads {
                    area.width = area.width.min(self.plot.right() + heads::NECK - area.left);
                }
                sheet.fault_band(area, outage.to_us.filter(|_| !frame.has_heads));
                sheet.reserve(area);
                let key = if outage.is_pause { "status.paused" } else { "status.crashed" };
                labels.push(faults::Mark::new(words::word(frame.lang(), key).to_owned(), area));
            }
        }
        labels
    }

    /// The strip of a fault around `y`.
    fn period(&self, from_us: u64, until_us: u64, y: f64, height: f64) -> Area {
        let left = self.fault_x(from_us);
        Area { left, top: y - height / 2.0, width: (self.fault_x(until_us) - left).max(2.0), height }
    }

    /// A fault that has not ended reaches beyond the cursor, so that it shows from its first moment.
    fn fault_x(&self, at_us: u64) -> f64 {
        self.axis.x(at_us as f64) + if at_us == u64::MAX { self.sized(24.0, 56.0) } else { 0.0 }
    }

    pub(super) fn lanes(&self, frame: &Frame<'_>) -> Lanes {
        Lanes::even(Area { height: self.pitch * frame.servers() as f64, ..self.plot }, frame.servers())
    }

    /// The partitions in view, oldest first.
    fn partitions(&self, frame: &Frame<'_>, past: Past<'_>) -> Vec<Partition> {
        let mut all = partitions::since(self.axis.start_us(), past, frame.servers(), frame.lang(), frame.input.names);
        all.retain(|partition| frame.has_heads || !self.axis.ends_before(partition.from_us));
        all
    }

    /// Draws the rifts within an area. A lasting one also parts the processes at the heads of the lines.
    pub(super) fn draw_rifts(&self, sheet: &mut Sheet, frame: &Frame<'_>, past: Past<'_>, area: Area) -> Vec<faults::Mark> {
        let mut lanes = self.lanes(frame);
        lanes.area = Area { left: area.left, width: area.width, ..lanes.area };
        let x = |at_us| if at_us == u64::MAX && frame.has_heads { area.right() } else { self.fault_x(at_us).min(area.right()) };
        lanes.draw(sheet, frame.actors(), &self.partitions(frame, past), &x)
    }

    /// Names the rifts and then the outages, the latest first.
    pub(super) fn name_faults(&self, sheet: &mut Sheet, rifts: &[faults::Mark], outages: &[faults::Mark]) {
        for fault in outages.iter().chain(rifts).rev() {
            sheet.name_fault(fault, self.sized(12.0, 14.0));
        }
    }

    /// Says how many events lie before the picture, in the first free corner or gap between lanes.
    fn count_omitted(&self, sheet: &mut Sheet, frame: &Frame<'_>, area: Area) {
        let Some(first) = self.marks.first().filter(|first| first.index > 0) else { return };
        // Amid steady traffic, the count would change too often to be read.
        if frame.has_heads && frame.has_traffic() {
            return;
        }
        let label = Label::new(frame.numbered("earlier", first.index as u64), 12.0, Role::Muted);
        let mut ys = vec![area.top + 4.0, area.bottom() - 8.0];
        ys.extend((1..frame.servers()).map(|lane| area.top + self.pitch * lane as f64));
        let mut places = Vec::new();
        for x in [area.left, self.plot.left + 4.0, self.plot.middle().x] {
            places.extend(ys.iter().map(|y| (Point::new(x, *y), Anchor::Start)));
        }
        sheet.label(&label, &places);
    }

    /// Names an event as the picture without answers does, beyond its chip or else across the lane.
    fn draw_tag(&self, sheet: &mut Sheet, frame: &Frame<'_>, mark: &Mark<'_>, chip: Option<Area>) {
        let Some(chip) = chip.filter(|_| frame.only.is_none() && mark.entry.stamp().is_some()) else { return };
        // A paused playground names its events, because it is the key to its picture without answers.
        let is_key = frame.has_traffic() && frame.input.past.attention().speed == 0.0;
        if frame.has_heads && !is_key && second_clock(frame, mark.entry).is_none() {
            return;
        }
        let label = tag(frame, mark);
        let away = (chip.middle().y - mark.at.y).signum();
        let beyond = chip.middle().by(0.0, away * ((chip.height + label.height()) / 2.0 + 0.5));
        let across = mark.at.by(0.0, -away * (mark.radius + label.height() / 2.0 + 2.0));
        let is_in_lane = (beyond.y - mark.at.y).abs() + 4.0 < self.pitch / 2.0;
        let places = if is_in_lane { [beyond, across] } else { [across, beyond] };
        sheet.label_clear(&label, &places);
    }

    /// Returns the chip's area, if it has found room.
    fn draw_chip(&self, sheet: &mut Sheet, frame: &Frame<'_>, mark: &Mark<'_>) -> Option<Area> {
        let chip = mark.chip.as_ref().filter(|_| !frame.hides_answers())?;
        let size = (chip.width(), chip.height());
        let mut places = self.around(mark, size);
        // A rift or an arrow's head may take the usual places.
        if frame.has_heads && mark.is_origin {
            let before = mark.at.by(-mark.radius - 4.0 - size.0 / 2.0, 0.0);
            places.extend([0.5, -0.5, 0.0].map(|down| before.by(0.0, down * (size.1 + 4.0))));
        }
        let area = sheet.room.clearest(size, &places)?;
        let is_filled = mark.is_origin && !matches!(mark.entry.subject, Subject::Version { .. });
        chip.draw(sheet, area, mark.letter.filter(|_| is_filled).map(|letter| frame.hues[letter]));
        name_detail(sheet, frame.input.options, area, "stamp", mark.index, &chip.spoken());
        Some(area)
    }

    /// Writes what the server did, unless the arrows say it. The note is red where that violated a property.
    fn draw_note(&self, sheet: &mut Sheet, frame: &Frame<'_>, mark: &Mark<'_>) {
        if self.pitch < CLOCKS_FROM || matches!(mark.entry.subject, Subject::Event { .. }) {
            return;
        }
        let is_violation = frame.violations.contains(&mark.entry.event);
        let label = |role| Label::new(activity(frame, mark.entry), self.sized(12.0, 14.0).round(), role);
        let label = if is_violation { label(Role::Violated).bold() } else { label(Role::Muted) };
        let mut places = self.around(mark, (label.width(), label.height()));
        if is_urgent(frame, mark.entry) {
            places.push(mark.at.by(-mark.radius - 8.0 - label.width() / 2.0, 0.0));
        } else {
            places.retain(|at| sheet.room.covered(label.area(*at, Anchor::Middle)) == 0);
        }
        sheet.label_clear(&label, &places);
    }
}

/// Moves an event to the left where it would lie under the next one of its process.
fn spread(marks: &mut [Mark<'_>], lanes: usize) {
    let mut edges = vec![f64::MAX; lanes];
    for mark in marks.iter_mut().rev() {
        let edge = &mut edges[mark.entry.node.index()];
        mark.at.x = mark.at.x.min(*edge - mark.radius).max(mark.radius);
        *edge = mark.at.x - mark.radius;
    }
}

/// The Lamport time of an event whose chip shows another clock.
fn second_clock(frame: &Frame<'_>, entry: &LogEntry) -> Option<u64> {
    let stamp = entry.stamp()?;
    if frame.only.is_some() || frame.clock_of(stamp) == ClockKind::Lamport { None } else { Some(stamp.lamport?.0) }
}

/// An event's name, with its second clock.
fn tag(frame: &Frame<'_>, mark: &Mark<'_>) -> Label {
    let name = name_of(frame.run, mark.index, mark.entry);
    match second_clock(frame, mark.entry) {
        Some(time) => Label::new(format!("{name} L={time}"), 12.0, Role::Ink),
        None => Label::new(name, 12.0, Role::Muted),
    }
}

/// Whether an entry's note matters more than the others.
fn is_urgent(frame: &Frame<'_>, entry: &LogEntry) -> bool {
    entry.activity == Activity::HoldBack || frame.violations.contains(&entry.event)
}

pub(super) fn activity(frame: &Frame<'_>, entry: &LogEntry) -> String {
    // Without the chips, only this note tells the written value.
    if frame.hides_answers()
        && let (Activity::Write(client), Subject::Version { key, value, .. }) = (entry.activity, &entry.subject)
    {
        return format!("{}: {} = {value}", frame.name(client), words::key_name(u64::from(*key)));
    }
    let (key, client) = match entry.activity {
        Activity::Local => ("does.local", None),
        Activity::Send => ("does.send", None),
        Activity::Receive => ("does.receive", None),
        Activity::Broadcast => ("does.broadcast", None),
        Activity::Deliver => ("does.deliver", None),
        Activity::HoldBack => ("does.hold-back", None),
        Activity::DropCopy => ("does.drop-copy", None),
        Activity::Write(client) => ("does.write", Some(client)),
        Activity::Read(client) => ("does.read", Some(client)),
        Activity::Merge => ("does.merge", None),
    };
    frame.say(key, &[("client", &client.map(|client| frame.name(client)).unwrap_or_default())])
}

/// Draws an event's dot or letter, which the reader can pick.
fn draw_mark(sheet: &mut Sheet, frame: &Frame<'_>, comparison: &Comparison, mark: &Mark<'_>) {
    let Mark { entry, at, radius, .. } = *mark;
    let id = || selection::id(frame.log, (mark.index, entry));
    match mark.letter.filter(|_| entry.activity != Activity::DropCopy) {
        Some(letter) => draw_letter(sheet, frame, at, radius, letter, entry.activity != Activity::HoldBack),
        None => {
            let is_hollow = matches!(entry.activity, Activity::HoldBack | Activity::DropCopy);
            let (fill, rim) = if is_hollow { (Role::Paper, Role::Ink) } else { (frame.ink_of(entry.node), Role::Paper) };
            sheet.push(Shape::circle(at, radius).filled(fill).outlined(rim, 1.5));
        }
    }
    if frame.violations.contains(&entry.event) {
        sheet.push(Shape::circle(at, radius + 2.0).outlined(Role::Violated, 3.0));
    }
    if let Some((role, width)) = frame.actors().highlight(id) {
        sheet.push(Shape::circle(at, radius + 5.0).outlined(role, width));
    }
    let area = Area::around(at, radius, radius);
    sheet.reserve(area);
    sheet.describe(area, id, || {
        let (node, time, clock) = (frame.name(entry.node), frame.time(entry.at_us), Cells::new(frame, entry, 12.0).spoken());
        let clock = if frame.hides_answers() { "?".to_owned() } else { clock };
        let args = [("node", &*node), ("time", &*time), ("does", &*activity(frame, entry)), ("clock", &*clock)];
        let mut event = render::capital(frame.say("spoken.event", &args));
        if let Some(time) = second_clock(frame, entry) {
            event += &format!(" {} {time}.", frame.word("lamport"));
        }
        match mark.letter {
            Some(letter) => format!("{}: {event} {}", frame.letters[letter], comparison.spoken(frame)),
            None => event,
        }
    });
}
