//! Plots goodput against offered load: new calls, attempts at the server and successful calls per second, with `latency` below.
//! Seconds with an active fault are shaded. Lines differ by stroke, because hue is reserved for epochs.

mod latency;

use crate::drawing::geometry::Point;
use crate::drawing::layout::{NARROW, ViewOptions};
use crate::drawing::scale::{mark_text, nice_step};
use crate::drawing::scene::{Anchor, Dash, Role, Scene, Shape, Text};
use crate::systems::rpc::requests::{LoadSecond, load_of};
use crate::systems::{Axis, View, ViewInput};
use crate::words;

/// The view.
pub(crate) const VIEW: View = View { id: "plot", axis: Axis::Time(SECONDS.0 * 1_000_000), draw };

fn draw(look: &ViewInput<'_>) -> Scene {
    plot_scene(&PlotInput { seconds: &load_of(look.run), now_us: look.now_us, options: look.options })
}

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

/// Height of a panel's legend, clear of the axis labels above and below.
const HEAD: f64 = 36.0;
/// Distance of the legend above its panel.
const NAMES: f64 = 19.0;
/// Height of the time axis.
const FOOT: f64 = 26.0;
const SIZE: f64 = 12.0;
/// Minimum panel height when both panels are shown.
const PANEL_MIN: f64 = 44.0;
/// Minimum and maximum number of seconds drawn.
const SECONDS: (u64, u64) = (20, 150);

/// A line of the plot: its number in a second, its color, its dash, its name.
type Line = (fn(&LoadSecond) -> u32, Role, Dash, &'static str);

const LINES: [Line; 3] = [
    (|second| second.demand, Role::Muted, Dash::Dashed, "plot.demand"),
    (|second| second.offered, Role::Ink, Dash::Dotted, "plot.offered"),
    (|second| second.goodput, Role::Ink, Dash::Solid, "plot.goodput"),
];

/// Position and scale of a panel.
struct Metrics {
    left: f64,
    right: f64,
    top: f64,
    bottom: f64,
    /// The time at `left`, and how much passes up to `right`, seconds.
    from: f64,
    count: f64,
    most: f64,
}

impl Metrics {
    fn new(input: &PlotInput<'_>) -> Metrics {
        let options = input.options;
        let end = input.seconds.last().map_or(0, |second| second.n) + 1;
        let first = end.saturating_sub(SECONDS.1);
        let newest = (first as f64, (end - first).max(SECONDS.0) as f64);
        let (from, count) = options.span.map_or(newest, |(from_us, to_us)| (from_us / 1e6, (to_us - from_us) / 1e6));
        let seen = whole(input).iter().filter(|second| is_within(second, from, count));
        let greatest = seen.map(|second| second.demand.max(second.offered)).max();
        let step = nice_step(f64::from(greatest.unwrap_or(0).max(4)) / 4.0);
        let left = if options.width < NARROW { 54.0 } else { 56.0 };
        let spread = if latency::has_spread(input) { spread_of(options) } else { 0.0 };
        Metrics {
            left,
            right: (options.width - 12.0 - spread).max(left + 12.0),
            top: HEAD,
            bottom: HEAD + height_of(options),
            from,
            count,
            most: step * (f64::from(greatest.unwrap_or(0).max(4)) / step).ceil(),
        }
    }

    /// Metrics of the latency panel below.
    fn beneath(&self, options: &ViewOptions) -> Metrics {
        let top = self.bottom + HEAD;
        Metrics { top, bottom: top + height_of(options), ..*self }
    }

    fn x(&self, n: f64) -> f64 {
        (self.left + (n - self.from) / self.count * (self.right - self.left)).clamp(self.left, self.right)
    }

    /// Whether the middle of a second is in view: there stands its point.
    fn shows(&self, second: &LoadSecond) -> bool {
        is_within(second, self.from, self.count)
    }

    fn y(&self, value: f64) -> f64 {
        self.bottom - value / self.most * (self.bottom - self.top)
    }
}

fn is_within(second: &LoadSecond, from: f64, count: f64) -> bool {
    (from..=from + count).contains(&(second.n as f64 + 0.5))
}

/// Width of the latency histogram.
fn spread_of(options: &ViewOptions) -> f64 {
    if options.width < NARROW { 88.0 } else { 128.0 }
}

/// How high each of the two panels is; the first one alone, if both would be too low to be read.
fn height_of(options: &ViewOptions) -> f64 {
    let height = (options.height - 2.0 * HEAD - FOOT) / 2.0;
    if height < PANEL_MIN { (options.height - HEAD - FOOT).max(1.0) } else { height }
}

/// The complete seconds.
fn whole<'a>(input: &PlotInput<'a>) -> &'a [LoadSecond] {
    input.seconds.split_last().map_or(&[], |(_, whole)| whole)
}

/// Draws the plot. It has one thing that can be pointed at: `plot`, which says the last whole second.
pub fn plot_scene(input: &PlotInput<'_>) -> Scene {
    let metrics = Metrics::new(input);
    let label = label(input);
    let mut scene = Scene::new(input.options.width, input.options.height, label.clone());
    let ground = Shape::rect(
        Point::new(metrics.left, metrics.top),
        metrics.right - metrics.left,
        (metrics.bottom - metrics.top).max(1.0),
        0.0,
    );
    let beneath = metrics.beneath(input.options);
    scene.push(ground.filled(Role::Paper).named("plot", label));
    draw_trouble(&mut scene, input, &metrics);
    draw_counts(&mut scene, &metrics, input.options.lang);
    for (value, role, dash, _) in LINES {
        let point = |second: &LoadSecond| Some(Point::new(metrics.x(second.n as f64 + 0.5), metrics.y(f64::from(value(second)))));
        lines_of(&mut scene, input, &metrics, point, (role, if dash == Dash::Dashed { 1.5 } else { 2.5 }, dash));
    }
    draw_cursor(&mut scene, input, &metrics);
    let spread_left = metrics.right + 12.0;
    latency::draw_figures(&mut scene, input, (spread_left, metrics.top));
    let alone = beneath.bottom > input.options.height;
    let names = LINES.map(|(_, role, dash, key)| (role, dash, key));
    let [above, within] = draw_head(&mut scene, input.options, &metrics, "plot.unit", &names);
    let lower = if alone { None } else { Some(latency::draw(&mut scene, input, &beneath, spread_left)) };
    // Add the legend for the shading where it fits.
    let edge = input.options.width - 4.0;
    let places = [Some((above, edge)), lower.map(|at| (at, edge)), Some((within, metrics.right))];
    places.into_iter().flatten().any(|(at, right)| name_trouble(&mut scene, input, at, right));
    draw_seconds(&mut scene, input, if alone { &metrics } else { &beneath });
    scene
}

fn label(input: &PlotInput<'_>) -> String {
    let lang = input.options.lang;
    let Some(last) = whole(input).last() else { return words::format_sentence(lang, "plot.nothing", &[]) };
    let numbers = [last.n + 1, last.goodput.into(), last.demand.into(), last.offered.into()].map(|n: u64| n.to_string());
    let args = [("n", &*numbers[0]), ("goodput", &*numbers[1]), ("demand", &*numbers[2]), ("offered", &*numbers[3])];
    let counts = words::format_sentence(lang, "plot.label", &args);
    latency::label(input).map_or(counts.clone(), |latency| format!("{counts} {latency}"))
}

fn draw_trouble(scene: &mut Scene, input: &PlotInput<'_>, metrics: &Metrics) {
    // Shade consecutive seconds as one area to avoid seams.
    for seconds in input.seconds.chunk_by(|a, b| a.trouble == b.trouble) {
        let (Some(first), Some(last)) = (seconds.first().filter(|second| second.trouble), seconds.last()) else { continue };
        let (left, right) = (metrics.x(first.n as f64), metrics.x(last.n as f64 + 1.0));
        if left == right {
            continue;
        }
        let height = (metrics.bottom - metrics.top).max(1.0);
        scene.push(Shape::rect(Point::new(left, metrics.top), right - left, height, 0.0).filled(Role::Line).faded(0.5));
    }
}

fn draw_counts(scene: &mut Scene, metrics: &Metrics, lang: words::Lang) {
    let step = nice_step(metrics.most / 4.0);
    let mut last_y = f64::INFINITY;
    for value in (0..).map(|n| f64::from(n) * step).take_while(|value| *value <= metrics.most) {
        let y = metrics.y(value);
        if last_y - y < SIZE + 1.0 {
            continue;
        }
        last_y = y;
        let faint = if value == 0.0 { 1.0 } else { 0.35 };
        scene.push(Shape::line(Point::new(metrics.left, y), Point::new(metrics.right, y)).outlined(Role::Line, 1.0).faded(faint));
        let text = words::render::count(lang, value as u64);
        scene.push(Shape::text(Point::new(metrics.left - 6.0, y), text, SIZE).filled(Role::Muted).anchored(Anchor::End));
    }
}

/// Draws the time axis.
fn draw_seconds(scene: &mut Scene, input: &PlotInput<'_>, metrics: &Metrics) {
    let lang = input.options.lang;
    let room = ((metrics.right - metrics.left) / 60.0).floor().max(1.0);
    let step = nice_step(metrics.count * 1e6 / room) / 1e6;
    let mut at = (metrics.from.max(0.0) / step).ceil() * step;
    while at <= metrics.from + metrics.count {
        let text = mark_text(lang, at * 1e6, step * 1e6);
        let (x, half) = (metrics.x(at), Text::width_of(&text, SIZE) / 2.0);
        if x + half < input.options.width && x - half > 0.0 {
            scene.push(Shape::line(Point::new(x, metrics.bottom), Point::new(x, metrics.bottom + 4.0)).outlined(Role::Line, 1.0));
            scene.push(Shape::text(Point::new(x, metrics.bottom + 14.0), text, SIZE).filled(Role::Muted));
        }
        at += step;
    }
}

fn draw_cursor(scene: &mut Scene, input: &PlotInput<'_>, metrics: &Metrics) {
    let now = input.now_us / 1e6;
    if !(metrics.from..=metrics.from + metrics.count).contains(&now) {
        return;
    }
    let now = metrics.x(now);
    scene.push(Shape::line(Point::new(now, metrics.top - 4.0), Point::new(now, metrics.bottom)).outlined(Role::Ink, 2.0));
}

/// A point in the middle of each whole second that has one; between seconds that have none there is no line.
fn lines_of(
    scene: &mut Scene,
    input: &PlotInput<'_>,
    metrics: &Metrics,
    point: impl Fn(&LoadSecond) -> Option<Point>,
    (role, width, dash): (Role, f64, Dash),
) {
    let seconds: Vec<Option<Point>> = whole(input).iter().filter(|second| metrics.shows(second)).map(point).collect();
    for points in seconds.split(Option::is_none) {
        let points: Vec<Point> = points.iter().copied().flatten().collect();
        match points[..] {
            [] => {}
            [alone] => scene.push(Shape::circle(alone, width / 2.0 + 0.5).filled(role)),
            _ => scene.push(Shape::polyline(points).stroked(role, width, dash)),
        }
    }
}

/// Draws the legend for the shading, if any. Returns whether it fit before `right`.
fn name_trouble(scene: &mut Scene, input: &PlotInput<'_>, at: Point, right: f64) -> bool {
    let text = words::word(input.options.lang, "plot.trouble").to_owned();
    let fits = at.x + 20.0 + Text::width_of(&text, SIZE) <= right;
    if fits && input.seconds.iter().any(|second| second.trouble) {
        scene.push(Shape::rect(at.by(0.0, -6.0), 14.0, 12.0, 0.0).filled(Role::Line).faded(0.5));
        scene.push(Shape::text(at.by(20.0, 0.0), text, SIZE).anchored(Anchor::Start));
    }
    fits
}

/// Draws a panel's title and legend above it; if both do not fit, the title goes inside. Returns where the text ends above and
/// inside.
fn draw_head(
    scene: &mut Scene,
    options: &ViewOptions,
    metrics: &Metrics,
    unit: &str,
    lines: &[(Role, Dash, &str)],
) -> [Point; 2] {
    let [mut above, mut within] = [Point::new(8.0, metrics.top - NAMES), Point::new(metrics.left + 6.0, metrics.top + 9.0)];
    let word = |key: &str| words::word(options.lang, key).to_owned();
    let width_of = |key: &str| 32.0 + Text::width_of(&word(key), SIZE);
    let unit = word(unit);
    let width = Text::width_of(&unit, SIZE) + 14.0;
    let all = width + lines.iter().map(|(.., key)| width_of(key)).sum::<f64>();
    let place = if above.x + all - 10.0 <= options.width - 4.0 { &mut above } else { &mut within };
    scene.push(Shape::text(*place, unit, SIZE).filled(Role::Muted).anchored(Anchor::Start).rimmed());
    place.x += width;
    for (role, dash, key) in lines {
        if above.x + width_of(key) - 10.0 > options.width - 4.0 {
            above.x = options.width;
            break;
        }
        // Make the sample long enough to show its dash pattern.
        let thick = if *dash == Dash::Dashed { 1.5 } else { 2.5 };
        scene.push(Shape::line(above, above.by(16.0, 0.0)).stroked(*role, thick, *dash));
        scene.push(Shape::text(above.by(20.0, 0.0), word(key), SIZE).filled(Role::Ink).anchored(Anchor::Start));
        above.x += width_of(key);
    }
    [above, within]
}
