//! The drawing surface. It places texts last, so that they avoid the arrows that cross their bars.

use super::chart::Chart;
use super::layout::{Lane, Layout, Subject};
use super::{failover, partitions, state};
use crate::journal::history::OPEN;
use netsplit_base::{NodeId, sorted};
use netsplit_drawing::actors::Actors;
use netsplit_drawing::callout::Callout;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::lanes::faults::Mark;
use netsplit_drawing::layout::{Naming, ViewOptions};
use netsplit_drawing::room::beside;
use netsplit_drawing::scene::{Anchor, Role, Scene, Shape, Text};
use netsplit_drawing::sheet::Sheet;
use netsplit_words::{self as words, render};

/// A period in a lane.
#[derive(Clone, Debug)]
pub(super) struct Bar {
    pub(super) from_us: u64,
    pub(super) until_us: u64,
    pub(super) kind: BarKind,
    /// The texts, longest first. The first that fits is written.
    pub(super) texts: Vec<String>,
}

/// The meaning of a bar, with its hue.
#[derive(Clone, Copy, Debug)]
pub(super) enum BarKind {
    /// A stored value that is shown without its key.
    BareValue(Role),
    /// A grant, or a stored value with its key.
    Record(Role),
    /// A client holds the lock, a server leads, or an expired key remains.
    State(Role),
    /// A client lacks the lock, or the storage has no value.
    Absence(Role),
    /// A pause, a crash or a lock delay.
    Obstacle,
}

impl BarKind {
    fn is_obstacle(self) -> bool {
        matches!(self, BarKind::Obstacle)
    }

    fn fill(self) -> Fill {
        match self {
            BarKind::BareValue(hue) | BarKind::Record(hue) => Fill::Solid(hue),
            BarKind::State(hue) => Fill::Tinted(hue),
            BarKind::Absence(hue) => Fill::Dashed(hue),
            BarKind::Obstacle => Fill::Hatched,
        }
    }

    fn largest_font(self) -> f64 {
        match self {
            BarKind::BareValue(_) => 44.0,
            BarKind::Obstacle => 21.0,
            BarKind::Record(_) => 17.0,
            BarKind::State(_) | BarKind::Absence(_) => 15.0,
        }
    }
}

/// The places at which a label may stand, best first.
pub(super) type Places = Vec<(Point, Anchor)>;

pub(super) struct Canvas<'a> {
    pub(super) chart: &'a Chart,
    pub(super) layout: &'a Layout,
    pub(super) sheet: Sheet,
    /// The callout and its subject.
    pub(super) callout: Option<(Callout, Area)>,
    /// The rifts and cracks, which get their names last.
    pub(super) rifts: Vec<Mark>,
    options: &'a ViewOptions,
    bars: Vec<(Area, Bar)>,
    /// The x positions of vertical lines.
    lines: Vec<f64>,
    /// For each thing to label, its alternatives, longest first.
    labels: Vec<(Vec<Label>, Places)>,
    /// The lanes' contents for screen readers, with their times.
    notes: Vec<(Subject, u64, String)>,
}

impl<'a> Canvas<'a> {
    pub(super) fn new(chart: &'a Chart, layout: &'a Layout, options: &'a ViewOptions) -> Canvas<'a> {
        let mut canvas = Canvas {
            chart,
            layout,
            sheet: Sheet::new(options),
            callout: None,
            rifts: Vec::new(),
            options,
            bars: Vec::new(),
            lines: Vec::new(),
            labels: Vec::new(),
            notes: Vec::new(),
        };
        partitions::draw(&mut canvas);
        failover::draw_gaps(&mut canvas.sheet, chart, layout);
        layout.axis.draw(&mut canvas.sheet, chart.lang);
        for lane in
            layout.lanes.iter().filter(|lane| !matches!(lane.subject, Subject::Storage | Subject::Timer | Subject::Network))
        {
            canvas.sheet.lane_line(lane.bar);
        }
        let logs_from_us = layout.lane(Subject::Timer).map_or(0, |_| chart.logs_from_us);
        if layout.axis.span().0 < chart.complete_from_us.max(logs_from_us) as f64 {
            let at = layout.columns.plot.corner().by(4.0, 8.0);
            canvas.label(vec![Label::new(chart.text("forgotten", &[]), 12.0, Role::Muted)], vec![(at, Anchor::Start)]);
        }
        canvas
    }

    pub(super) fn actors(&self) -> Actors<'a> {
        Actors { names: self.chart.names, now_us: self.chart.now_us as f64, options: self.options }
    }

    pub(super) fn x(&self, at_us: u64) -> f64 {
        self.layout.axis.x(at_us.min(self.chart.now_us) as f64)
    }

    /// Whether a time has come and is in view.
    pub(super) fn shows(&self, at_us: u64) -> bool {
        at_us <= self.chart.now_us && self.layout.axis.shows(at_us as f64)
    }

    /// The part of a strip that a period covers up to the cursor; `None` if it is out of view.
    pub(super) fn area(&self, strip: Area, from_us: u64, until_us: u64) -> Option<Area> {
        let period = (from_us as f64, until_us.min(self.chart.now_us) as f64);
        self.layout.axis.bar(period, strip.middle().y, strip.height).filter(|_| from_us < until_us)
    }

    /// A period's area. One that has not ended reaches beyond the cursor, so that it shows from its first moment.
    pub(super) fn lasting(&self, area: Area, until_us: u64) -> Area {
        let beyond = (self.layout.columns.plot.right() - area.right()).clamp(0.0, 24.0);
        Area { width: area.width + if until_us == OPEN { beyond } else { 0.0 }, ..area }
    }

    /// The font size of labels beside things.
    pub(super) fn font(&self) -> f64 {
        if self.layout.columns.is_narrow || self.layout.columns.plot.height < 290.0 { 12.0 } else { 14.0 }
    }

    /// Draws groups of bars in a lane. Groups that overlap in time share its height.
    pub(super) fn stack(&mut self, lane: &Lane, mut groups: Vec<Vec<Bar>>) {
        groups.iter_mut().for_each(|bars| bars.retain(|bar| self.area(lane.bar, bar.from_us, bar.until_us).is_some()));
        groups.retain(|bars| !bars.is_empty());
        sorted::sort_by_key(&mut groups, |bars| bars[0].from_us);
        let mut ends_us: Vec<u64> = Vec::new();
        let mut rows = Vec::new();
        for bars in &groups {
            let row = ends_us.iter().position(|end_us| *end_us <= bars[0].from_us).unwrap_or(ends_us.len());
            ends_us.resize(ends_us.len().max(row + 1), 0);
            ends_us[row] = bars.iter().map(|bar| bar.until_us).max().unwrap_or(0);
            rows.push(row);
        }
        let pitch = (lane.bar.height + 2.0) / ends_us.len().max(1) as f64;
        for (bars, row) in groups.into_iter().zip(rows) {
            let strip = Area { top: lane.bar.top + pitch * row as f64, height: (pitch - 2.0).max(1.0), ..lane.bar };
            bars.into_iter().for_each(|bar| self.bar(lane, strip, bar));
        }
    }

    /// Draws a bar in a strip of a lane. If it lasts at the cursor, it fades out beyond it.
    pub(super) fn bar(&mut self, lane: &Lane, strip: Area, bar: Bar) {
        let Some(area) = self.area(strip, bar.from_us, bar.until_us) else { return };
        if let BarKind::BareValue(role) | BarKind::Record(role) | BarKind::State(role) = bar.kind
            && bar.until_us > self.chart.now_us
            && (self.layout.overhang > 0.0 || bar.until_us != OPEN)
        {
            let opacity = if matches!(bar.kind, BarKind::State(_)) { 0.14 } else { 0.35 };
            let width = self.layout.overhang.max(self.layout.axis.x(bar.until_us as f64) - self.x(OPEN));
            let rest = Shape::rect(Point::new(self.x(OPEN), area.top), width, area.height, 0.0);
            self.sheet.push(rest.filled(role).faded(opacity));
        }
        if bar.kind.is_obstacle() {
            self.sheet.fault_band(self.lasting(area, bar.until_us), None);
        } else {
            self.sheet.panel(area, bar.kind.fill());
        }
        bar.texts.iter().take(1).for_each(|text| self.note(lane, bar.from_us, text));
        self.bars.push((area, bar));
    }

    /// Draws a node's pauses and crashes in a strip of its lane, and its clock jumps.
    pub(super) fn faults(&mut self, lane: &Lane, strip: Area, node: NodeId) {
        let chart = self.chart;
        for outage in chart.outages.iter().filter(|outage| outage.node == node) {
            let (from_us, until_us) = (outage.from_us, outage.to_us.unwrap_or(OPEN));
            let length = chart.duration(until_us.min(chart.now_us).saturating_sub(from_us));
            let (keys, end): (&[&str], _) =
                if outage.is_pause { (&["paused-for", "paused"], "resumes") } else { (&["crashed"], "restarts") };
            let texts = keys.iter().map(|key| chart.title(key, &[("length", &length)])).collect();
            self.bar(lane, strip, Bar { from_us, until_us, kind: BarKind::Obstacle, texts });
            if self.shows(until_us) {
                let end_line = Area { left: self.x(until_us), width: 0.0, ..strip };
                self.sheet.mark_repair(until_us, end_line);
                let at = Point::new(self.x(until_us) + 7.0, strip.middle().y);
                self.label(vec![Label::new(chart.text(end, &[]), self.font(), Role::Ink)], vec![(at, Anchor::Start)]);
            }
        }
        for &(_, at_us, by_us) in chart.jumps.iter().filter(|(jumped, ..)| *jumped == node) {
            let by = render::signed_duration(chart.lang, by_us);
            let [long, short] = ["jump", "jump-short"].map(|key| chart.title(key, &[("node", &chart.name(node)), ("by", &by)]));
            self.mark(lane, at_us, &[long, short, by]);
        }
    }

    /// Marks a fault or a failure in a lane with a cross, and writes the first of the texts that has room.
    pub(super) fn mark(&mut self, lane: &Lane, at_us: u64, texts: &[String]) {
        if !self.shows(at_us) {
            return;
        }
        let at = Point::new(self.x(at_us), lane.bar.middle().y);
        let radius = (lane.bar.height / 2.0).min(11.0);
        self.sheet.sign_disc(at, radius);
        self.sheet.cross(at, radius * 0.42);
        self.lines.push(at.x + radius);
        let [right, left, ..] = beside(at, radius + 5.0, 0.0);
        let below = at.by(0.0, lane.bar.height / 2.0 + 10.0);
        let places = vec![right, left, (below, Anchor::Middle), (below, Anchor::End)];
        self.label(texts.iter().map(|text| Label::new(text, self.font(), Role::Ink).bold()).collect(), places);
        texts.iter().take(1).for_each(|text| self.note(lane, at_us, text));
    }

    /// Keeps texts off a vertical line.
    pub(super) fn keep_clear(&mut self, x: f64, (a, b): (f64, f64)) {
        self.sheet.reserve(Area { left: x - 3.0, top: a.min(b), width: 6.0, height: (a - b).abs() });
        self.lines.push(x);
    }

    /// Asks for a label. Earlier ones get the first choice of places.
    pub(super) fn label(&mut self, alternatives: Vec<Label>, places: Places) {
        self.labels.push((alternatives, places));
    }

    /// Adds to a lane's description for screen readers.
    pub(super) fn note(&mut self, lane: &Lane, at_us: u64, text: &str) {
        if self.options.naming == Naming::Full {
            self.notes.push((lane.subject, at_us, text.to_owned()));
        }
    }

    pub(super) fn finish(mut self, summary: String) -> Scene {
        let bars = std::mem::take(&mut self.bars);
        sorted::sort_by(&mut self.lines, f64::total_cmp);
        bars.iter().for_each(|(area, bar)| self.write_in(*area, bar));
        for (area, bar) in &bars {
            // A label may stand on the hatching above a lane, but not across its ends.
            if bar.kind.is_obstacle() && self.layout.lanes.iter().all(|lane| !lane.bar.overlaps(*area)) {
                [area.left, area.right()].into_iter().for_each(|left| self.sheet.reserve(Area { left, width: 1.0, ..*area }));
            } else {
                self.sheet.reserve(*area);
            }
        }
        let plot = self.layout.columns.plot;
        self.sheet.reserve(Area { left: 0.0, width: plot.left - 2.0, ..plot });
        self.sheet.reserve(Area { left: plot.right() + 4.0, width: self.options.width, ..plot });
        self.layout.axis.reserve_cursor(&mut self.sheet, self.chart.now_us as f64);
        self.sheet.reserve(Area { top: plot.bottom(), ..plot });
        if let Some((callout, subject)) = &self.callout {
            callout.draw(&mut self.sheet, &[*subject]);
        }
        let font = self.font();
        for rift in self.rifts.iter().rev() {
            self.sheet.name_rift(rift, font);
        }
        for (alternatives, places) in &self.labels {
            alternatives.iter().find_map(|label| self.sheet.label(label, places));
        }
        sorted::sort_by_key(&mut self.notes, |(_, at_us, _)| *at_us);
        self.layout.lanes.iter().for_each(|lane| self.describe(lane));
        let callout = self.callout.map(|(callout, _)| format!(" {}", callout.text()));
        self.sheet.finish(summary + &callout.unwrap_or_default())
    }

    /// Writes a bar's text in the first stretch that no line crosses.
    fn write_in(&mut self, area: Area, bar: &Bar) {
        if area.height < Text::LEAST + 2.0 || area.width < 14.0 {
            return;
        }
        let role = bar.kind.fill().ink();
        let margin = if area.width > 110.0 && area.height > 20.0 { 11.0 } else { 4.0 };
        let crossings = self.lines.iter().copied().filter(|x| (area.left..area.right()).contains(x));
        let starts: Vec<Point> =
            [area.left].into_iter().chain(crossings).map(|x| Point::new(x + margin, area.middle().y)).collect();
        // A fault's text belongs at its start, even if only the short one fits there.
        let first = if bar.kind.is_obstacle() { &starts[..1] } else { &starts[..] };
        for (starts, text) in [first, &starts].into_iter().flat_map(|starts| bar.texts.iter().map(move |text| (starts, text))) {
            let size = (area.height * 0.56).floor().min(bar.kind.largest_font());
            let labels = [size, size * 0.8, size * 0.5].map(|size| Label::new(text, size.floor(), role).bold());
            let fits = |(at, label): &(Point, &Label)| {
                at.x + label.width() <= area.right() - 4.0 && self.sheet.is_free(label.area(*at, Anchor::Start))
            };
            if let Some((at, label)) = starts.iter().flat_map(|at| labels.iter().map(|label| (*at, label))).find(fits) {
                return self.sheet.write(label, at, Anchor::Start);
            }
        }
    }

    /// Makes a lane selectable, and outlines it while it is selected or pointed at.
    fn describe(&mut self, lane: &Lane) {
        let (chart, actors) = (self.chart, self.actors());
        let id = match lane.subject {
            Subject::Client(node) | Subject::Node(node) | Subject::Log(node) => format!("node:{}", node.0),
            Subject::Storage => format!("node:{}", chart.storage().0),
            Subject::Others => "clients".to_owned(),
            Subject::Service | Subject::Timer => "service".to_owned(),
            Subject::Leader => "leader".to_owned(),
            Subject::Network => "network".to_owned(),
        };
        let notes = self.notes.iter().filter(|(subject, ..)| *subject == lane.subject);
        let note = |(_, at_us, text): &(Subject, u64, String)| format!(" {}: {text}.", words::time(chart.lang, *at_us));
        let text = || state::sentence(chart, self.layout, lane.subject) + &notes.map(note).collect::<String>();
        actors.describe_lane(&mut self.sheet, lane.target(), id, text);
    }
}
