//! Plots offered load, goodput and capacity per second, with the faults behind them and the figures at the cursor beside them.
//! Panels below show the circuit breakers, the queue and latency, each where it matters for the run's settings.

mod breakers;
mod chart;
mod faults;
mod latency;
mod panel;
mod queue;
mod rates;
mod readings;

use crate::requests::LoadSecond;
use chart::{Chart, Second, Subject};
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::lanes::{Columns, TimeAxis};
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::{Anchor, Role, Scene, Shape};
use netsplit_drawing::sheet::Sheet;
use netsplit_toolkit::{Axis, Tab, View, ViewInput};
use netsplit_words::{self as words, Lang};
use panel::{Curve, Panel};
use readings::Content;

/// The view.
pub(crate) const VIEW: View = View { id: "plot", tab: Tab::Second, axis: Axis::Time(SPAN_US.0 as u64), draw };

/// The shortest and the longest time shown by default, microseconds.
const SPAN_US: (f64, f64) = (20e6, 150e6);
/// The hues of the quantities. Lessons use their numbers in the text.
const GOODPUT: Role = Role::Epoch(0);
const OFFERED: Role = Role::Epoch(1);
const LATENCY: Role = Role::Epoch(2);
const BREAKERS: Role = Role::Epoch(3);
/// The height of the rates, where the queue's is 1: above several panels on a narrow stage, and otherwise.
const RATES_WEIGHT: (f64, f64) = (2.6, 3.2);
/// The least height of the queue's panel, pixels. Panels are left out until it is reached.
const PANEL_MIN: f64 = 38.0;

/// The input of the plot.
#[derive(Clone, Copy, Debug)]
pub struct PlotInput<'a> {
    /// Seconds, oldest first; the last one is not over.
    pub seconds: &'a [LoadSecond],
    /// The cursor, microseconds.
    pub now_us: f64,
    /// Size, language and other display options.
    pub options: &'a ViewOptions,
}

/// Draws the plot from counts alone, and so without capacity, queue and breakers. The shape `plot` describes the last whole second.
pub fn plot_scene(input: &PlotInput<'_>) -> Scene {
    scene(&Chart::of_counts(input.seconds, input.now_us), input.options)
}

fn draw(input: &ViewInput<'_>) -> Scene {
    scene(&Chart::of_run(input), input.options)
}

fn scene(chart: &Chart, options: &ViewOptions) -> Scene {
    let plot = Plot::new(chart, options);
    let mut sheet = Sheet::new(options);
    sheet.describe(plot.columns.plot, || "plot".to_owned(), || plot.summary());
    plot.axis.draw(&mut sheet, plot.lang);
    let bands = faults::draw_bands(&mut sheet, &plot);
    let lanes = plot.lanes();
    let mut readings = rates::draw(&mut sheet, &plot, lanes[0], &bands);
    for (subject, lane) in chart.subjects.iter().zip(&lanes[1..]) {
        readings.extend(match subject {
            Subject::Breakers => breakers::draw(&mut sheet, &plot, *lane),
            Subject::Queue => queue::draw(&mut sheet, &plot, *lane),
            Subject::Latency => latency::draw(&mut sheet, &plot, *lane),
        });
    }
    plot.axis.draw_cursor(&mut sheet, chart.now_us);
    readings.retain(|reading| !(options.is_short() && matches!(&reading.content, Content::Level(n, _) if n == "0")));
    readings::draw(&mut sheet, &plot, readings);
    let totals = [("plot.failures.label", chart.failures), ("plot.successes.label", chart.successes.unwrap_or(0))];
    let totals = totals.into_iter().filter(|(_, n)| *n > 0).map(|(key, n)| plot.text(key, &[("n", &n.to_string())]));
    sheet.finish(totals.fold(plot.summary(), |summary, total| format!("{summary} {total}")))
}

/// A chart and its place on the stage.
struct Plot<'a> {
    chart: &'a Chart,
    /// The complete seconds in view.
    seconds: &'a [Second],
    columns: Columns,
    axis: TimeAxis,
    lang: Lang,
    /// True if there is room for large labels.
    is_large: bool,
}

impl<'a> Plot<'a> {
    fn new(chart: &'a Chart, options: &ViewOptions) -> Plot<'a> {
        let columns = Columns::new(options, true);
        let end_us = chart.seconds.last().map_or(0.0, |last| last.span().1).max(chart.now_us);
        let (from_us, to_us) = options.span.unwrap_or(((end_us - SPAN_US.1).max(0.0), end_us.max(SPAN_US.0)));
        let seconds = &chart.seconds[chart.seconds.partition_point(|second| second.span().1 <= from_us)..];
        Plot {
            chart,
            seconds: &seconds[..seconds.partition_point(|second| second.span().0 < to_us)],
            columns,
            axis: TimeAxis::new(columns.plot, (from_us, to_us)),
            lang: options.lang,
            is_large: columns.plot.width >= 520.0 && columns.plot.height >= 380.0,
        }
    }

    /// The lane of the rates, then one for each subject that fits.
    fn lanes(&self) -> Vec<Area> {
        let is_tight = self.columns.is_narrow && self.chart.subjects.len() > 1;
        let rates = if is_tight { RATES_WEIGHT.0 } else { RATES_WEIGHT.1 };
        let weight = |subject: &Subject| match subject {
            Subject::Latency if self.chart.subjects.len() == 1 => rates,
            Subject::Latency => 1.4,
            Subject::Breakers | Subject::Queue => 1.0,
        };
        let mut weights: Vec<f64> = [rates].into_iter().chain(self.chart.subjects.iter().map(weight)).collect();
        let fits = |weights: &[f64]| self.columns.lanes(weights)[1..].iter().all(|lane| lane.height >= PANEL_MIN);
        while !fits(&weights) {
            weights.pop();
        }
        self.columns.lanes(&weights)
    }

    /// The sentence about the last whole second.
    fn summary(&self) -> String {
        let Some(Second { calls, load }) = self.chart.seconds.last() else { return self.text("plot.nothing", &[]) };
        let numbers = [calls.n + 1, calls.demand.into(), load.attempts.into(), load.retries.into(), calls.goodput.into()];
        let [n, demand, offered, retries, goodput] = numbers.map(|number: u64| number.to_string());
        let args = [("n", &*n), ("demand", &demand), ("offered", &offered), ("retries", &retries), ("goodput", &goodput)];
        let counts = self.text("plot.label", &args);
        latency::sentence(self).map_or(counts.clone(), |latency| format!("{counts} {latency}"))
    }

    fn text(&self, key: &str, args: &[(&str, &str)]) -> String {
        words::format(self.lang, key, args)
    }

    fn count(&self, n: u32) -> String {
        words::render::count(self.lang, n.into())
    }

    /// A font size, which is `large` only where there is room.
    fn size(&self, large: f64) -> f64 {
        if self.is_large { large } else { (large * 0.72).floor() }
    }

    /// A one-line label with the text of a key.
    fn label(&self, key: &str, size: f64, role: Role) -> Label {
        Label::new(self.text(key, &[]), self.size(size), role)
    }

    /// The x positions between which the run is drawn.
    fn past(&self) -> (f64, f64) {
        (self.columns.plot.left, self.axis.x(self.chart.now_us))
    }

    /// A panel in the part of a lane that lies before the cursor.
    fn panel(&self, lane: Area) -> Panel {
        Panel::new(Area { width: self.past().1 - lane.left - 2.0, ..lane })
    }

    /// Writes the name of a lower lane, which on a narrow stage stands clear of the base line above it.
    fn name(&self, sheet: &mut Sheet, lane: Area, names: (&str, &str), role: Role) {
        self.columns.name(sheet, lane.split_top(if self.columns.is_narrow { 4.0 } else { 0.0 }).1, names, role);
    }

    /// The part of a lower lane that its curves may use.
    fn below_name(&self, lane: Area) -> Area {
        lane.split_top((lane.height * 0.3).clamp(19.0, 34.0)).1
    }

    /// A point at the end of each second. The first value holds from the start of its second, and the last one until the cursor.
    fn curve(&self, y: impl Fn(&Second) -> f64) -> Curve {
        let point = |at_us: f64, second: &Second| Point::new(self.axis.x(at_us), y(second));
        let first = self.seconds.first().map(|second| point(second.span().0, second));
        let last = self.seconds.last().map(|second| point(self.chart.now_us.max(second.span().1), second));
        Curve(first.into_iter().chain(self.seconds.iter().map(|second| point(second.span().1, second))).chain(last).collect())
    }

    /// The runs of consecutive seconds in view that meet a condition.
    fn stretches(&self, meets: impl Fn(&Second) -> bool) -> impl Iterator<Item = &'a [Second]> {
        self.seconds.split(move |second| !meets(second)).filter(|stretch| !stretch.is_empty())
    }

    fn longest(&self, meets: impl Fn(&Second) -> bool) -> Option<&'a [Second]> {
        self.stretches(meets).max_by_key(|stretch| stretch.len())
    }

    /// The x positions at which a stretch begins and ends.
    fn range(&self, stretch: &[Second]) -> (f64, f64) {
        let x =
            |second: Option<&Second>, end: fn((f64, f64)) -> f64| self.axis.x(second.map_or(0.0, |second| end(second.span())));
        (x(stretch.first(), |span| span.0), x(stretch.last(), |span| span.1))
    }

    /// Draws a level line up to the cursor.
    fn level(&self, sheet: &mut Sheet, y: f64, opacity: f64) {
        let (left, right) = self.past();
        sheet.push(Shape::line(Point::new(left, y), Point::new(right, y)).outlined(Role::Line, 1.0).faded(opacity));
    }

    /// Writes a value of the scale: left of the plot or, on a narrow stage, inside it wherever no curve is in the way.
    fn tick(&self, sheet: &mut Sheet, panel: &Panel, y: f64, text: String) {
        let (label, at) = (Label::new(text, 12.0, Role::Muted), Point::new(self.columns.plot.left, y));
        if !self.columns.is_narrow {
            sheet.label(&label, &[(at.by(-7.0, 0.0), Anchor::End)]);
        } else if panel.is_clear(label.area(at.by(0.0, -8.0), Anchor::Start)) {
            sheet.label(&label, &[(at.by(0.0, -8.0), Anchor::Start)]);
        }
    }
}
