//! How traffic moves between regions: each region's share of requests, failed requests, and each location's latency over time.
//! Wide pictures also show the latency percentiles of the last second.

use crate::traffic::{Second, Traffic, place_name, seconds_of, traffic_of};
use netsplit_base::NodeId;
use netsplit_base::sorted;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::layout::{NARROW, ViewOptions};
use netsplit_drawing::scale::{mark_text, nice_step};
use netsplit_drawing::scene::{Anchor, Role, Scene, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;
use netsplit_toolkit::{Axis, Tab, View, ViewInput};
use netsplit_words::{self as words, Names};

/// The view.
pub(crate) const VIEW: View = View { id: "regions", tab: Tab::First, axis: Axis::Time(20_000_000), draw };

const TRAFFIC: Role = Role::Epoch(0);
const SIZE: f64 = 12.0;
/// Room for a panel's title, for the seconds beneath, and for figures at the left.
const HEAD: f64 = 28.0;
const FOOT: f64 = 24.0;
const LEFT: f64 = 48.0;
/// Lower pictures leave out the latency plot.
const LOW: f64 = 240.0;
/// Least height of a part or row that has a name.
const NAMED: f64 = 14.0;
/// So many seconds are shown unless others are asked for.
const USUAL: f64 = 180.0;
/// More points than this are not drawn: several seconds make one.
const POINTS: f64 = 300.0;
/// Neighbors among the regions differ, and each has a rim.
const STRENGTHS: [f64; 3] = [0.85, 0.45, 0.65];

fn draw(view_input: &ViewInput<'_>) -> Scene {
    let &ViewInput { run, names, now_us, options, .. } = view_input;
    let Some(traffic) = traffic_of(run) else { return Scene::new(options.width, options.height, "") };
    let (from, count) = window(options, now_us);
    let mut seconds = seconds_of(run, from.max(0.0) as u64);
    seconds.retain(|second| (second.n as f64) < from + count);
    regions_scene(&RegionsInput { traffic: &traffic, seconds: &seconds, names, now_us, options })
}

/// Which seconds are in view: the first one, and how many.
fn window(options: &ViewOptions, now_us: f64) -> (f64, f64) {
    let newest = ((now_us / 1e6 - USUAL).max(0.0), USUAL);
    options.span.map_or(newest, |(from_us, to_us)| (from_us / 1e6, ((to_us - from_us) / 1e6).max(1.0)))
}

/// The input of the Regions view.
#[derive(Clone, Copy, Debug)]
pub struct RegionsInput<'a> {
    /// Regions and users at the cursor.
    pub traffic: &'a Traffic,
    /// Seconds that are in view and over, oldest first.
    pub seconds: &'a [Second],
    /// The names of nodes.
    pub names: Names,
    /// The cursor, microseconds.
    pub now_us: f64,
    /// How the viewer wants it.
    pub options: &'a ViewOptions,
}

/// Some seconds together.
struct Column {
    /// Their middle, seconds.
    at: f64,
    /// By region, requests per second.
    rates: Vec<f64>,
    /// Failed requests per second, including those that reached no region.
    errors: f64,
    /// By location, the highest 95th percentile of these seconds; 0 if no request succeeded.
    latencies_us: Vec<u32>,
}

/// The layout of the panels.
struct Panels {
    left: f64,
    right: f64,
    /// The shares: top and bottom.
    shares: (f64, f64),
    /// The errors.
    errors: (f64, f64),
    /// The latencies, unless the picture is too low.
    latencies: Option<(f64, f64)>,
    from: f64,
    count: f64,
}

impl Panels {
    fn new(input: &RegionsInput<'_>) -> Panels {
        let &ViewOptions { width, height, .. } = input.options;
        let names = if width < NARROW { 102.0 } else { 130.0 };
        let beside = if width < NARROW { 0.0 } else { width * 0.3 };
        let (from, count) = window(input.options, input.now_us);
        let (panels, small) = if height < LOW { (2.0, 0.3) } else { (3.0, 0.24) };
        let room = (height - panels * HEAD - FOOT).max(2.0);
        let shares = (HEAD, HEAD + room * (1.0 - (panels - 1.0) * small));
        let below = |(_, bottom): (f64, f64)| (bottom + HEAD, bottom + HEAD + room * small);
        let errors = below(shares);
        let latencies = (height >= LOW).then(|| below(errors));
        Panels { left: LEFT, right: (width - names - beside).max(LEFT + 12.0), shares, errors, latencies, from, count }
    }

    fn bottom(&self) -> f64 {
        self.latencies.unwrap_or(self.errors).1
    }

    fn x(&self, second: f64) -> f64 {
        (self.left + (second - self.from) / self.count * (self.right - self.left)).clamp(self.left, self.right)
    }
}

/// Draws the plots. Each region can be pointed at by its share.
pub fn regions_scene(input: &RegionsInput<'_>) -> Scene {
    let panels = Panels::new(input);
    let columns = columns(input, &panels);
    let mut sheet = Sheet::new(input.options);
    let plot = Area {
        left: panels.left,
        top: panels.shares.0,
        width: panels.right - panels.left,
        height: panels.bottom() - panels.shares.0,
    };
    for second in [panels.from, panels.from + panels.count] {
        sheet.mark_time((second * 1e6).round(), panels.x(second), plot);
    }
    let mut scene = sheet.finish(label(input));
    // Where time is, for the time bar.
    let ground = Shape::rect(plot.corner(), plot.width, plot.height, 0.0);
    scene.push(ground.filled(Role::Paper).named(VIEW.id, label(input)));
    draw_shares(&mut scene, input, &panels, &columns);
    draw_errors(&mut scene, input, &panels, &columns);
    draw_latency_lines(&mut scene, input, &panels, &columns);
    draw_time(&mut scene, input, &panels);
    if input.options.width >= NARROW {
        draw_latencies(&mut scene, input, panels.right + 150.0);
    }
    scene
}

fn label(input: &RegionsInput<'_>) -> String {
    let Some(last) = input.seconds.last() else {
        return words::format_sentence(input.options.lang, "router.regions.nothing", &[]);
    };
    let all = last.rate();
    let numbers = [last.n + 1, all.requests.into(), all.errors.into()].map(|n: u64| n.to_string());
    let args = [("n", &*numbers[0]), ("requests", &*numbers[1]), ("errors", &*numbers[2])];
    // Timeouts of earlier seconds can outnumber the requests of this one.
    let key = if all.errors > all.requests { "router.regions.says.earlier" } else { "router.regions.says" };
    words::format_sentence(input.options.lang, key, &args)
}

fn columns(input: &RegionsInput<'_>, panels: &Panels) -> Vec<Column> {
    let together = (panels.count / POINTS).ceil().max(1.0) as u64;
    let column = |seconds: &[Second]| {
        let count = seconds.len() as f64;
        let sum = |of: &dyn Fn(&Second) -> u32| seconds.iter().map(|second| f64::from(of(second))).sum::<f64>() / count;
        let rate = |region: usize| sum(&|second| second.regions[region].requests);
        let latency_us = |place: usize| seconds.iter().map(|second| second.places[place].1.latency_us[1]).max().unwrap_or(0);
        let (first, last) = (seconds.first()?.n, seconds.last()?.n);
        Some(Column {
            at: (first + last + 1) as f64 / 2.0,
            rates: (0..input.traffic.regions.len()).map(rate).collect(),
            errors: sum(&|second| second.rate().errors),
            latencies_us: (0..seconds[0].places.len()).map(latency_us).collect(),
        })
    };
    input.seconds.chunk_by(|a, b| a.n / together == b.n / together).filter_map(column).collect()
}

/// The regions on top of each other, in the order of their records: together they are all requests.
fn draw_shares(scene: &mut Scene, input: &RegionsInput<'_>, panels: &Panels, columns: &[Column]) {
    let (lang, (top, bottom)) = (input.options.lang, panels.shares);
    draw_title(scene, "router.regions.shares", input, top);
    for percent in [0, 50, 100] {
        let y = bottom - (bottom - top) * f64::from(percent) / 100.0;
        draw_mark(scene, panels, y, format!("{percent} %"));
    }
    // Without requests the shares stay as they were.
    let busy = || columns.iter().filter(|column| column.rates.iter().any(|requests| *requests > 0.0));
    let share = |column: &Column, up_to: usize| {
        let sum = |rates: &[f64]| rates.iter().sum::<f64>();
        sum(&column.rates[..up_to]) / sum(&column.rates)
    };
    let Some(last) = busy().next_back() else { return };
    for (at, region) in input.traffic.regions.iter().enumerate() {
        let edge =
            |up_to: usize| busy().map(move |column| Point::new(panels.x(column.at), top + share(column, up_to) * (bottom - top)));
        let mut corners: Vec<Point> = edge(at).collect();
        corners.extend(edge(at + 1).collect::<Vec<_>>().into_iter().rev());
        let (from, to) = (share(last, at), share(last, at + 1));
        let percent = ((to - from) * 100.0).round().to_string();
        let args = [("region", &*name(input, region.node)), ("percent", &*percent)];
        let area = Shape::polygon(corners).filled(TRAFFIC).outlined(Role::Paper, 1.0).faded(STRENGTHS[at % STRENGTHS.len()]);
        scene.push(
            area.named(format!("node:{}", region.node.0), words::format_sentence(lang, "router.regions.says.share", &args)),
        );
        if (to - from) * (bottom - top) >= NAMED {
            let middle = Point::new(panels.x(last.at) + 10.0, top + (from + to) / 2.0 * (bottom - top));
            let text = words::format(lang, "router.regions.share", &args);
            scene.push(Shape::text(middle, text, SIZE).anchored(Anchor::Start).rimmed());
        }
    }
}

fn draw_errors(scene: &mut Scene, input: &RegionsInput<'_>, panels: &Panels, columns: &[Column]) {
    let (top, bottom) = panels.errors;
    draw_title(scene, "router.regions.errors", input, top);
    let most = nice_step(columns.iter().map(|column| column.errors).fold(10.0, f64::max));
    for value in [0.0, most] {
        draw_mark(scene, panels, bottom - value / most * (bottom - top), format!("{value:.0}"));
    }
    let line: Vec<Point> =
        columns.iter().map(|column| Point::new(panels.x(column.at), bottom - column.errors / most * (bottom - top))).collect();
    let (Some(first), Some(last)) = (line.first().copied(), line.last().copied()) else { return };
    let mut area = line.clone();
    area.extend([Point::new(last.x, bottom), Point::new(first.x, bottom)]);
    scene.push(Shape::polygon(area).filled(Role::Ink).faded(0.2));
    scene.push(Shape::polyline(line).outlined(Role::Ink, 2.0));
}

/// One line per location, with gaps where no request succeeded. The selected location, or else the slowest, is labeled.
fn draw_latency_lines(scene: &mut Scene, input: &RegionsInput<'_>, panels: &Panels, columns: &[Column]) {
    let Some((top, bottom)) = panels.latencies else { return };
    draw_title(scene, "router.regions.p95", input, top);
    let ms = |us: u32| f64::from(us) / 1e3;
    let most = nice_step(columns.iter().flat_map(|column| &column.latencies_us).map(|us| ms(*us)).fold(10.0, f64::max));
    let y = |ms: f64| bottom - ms / most * (bottom - top);
    for value in [0.0, most] {
        draw_mark(scene, panels, y(value), format!("{value:.0}"));
    }
    let (Some(second), Some(last)) = (input.seconds.last(), columns.last()) else { return };
    let selected = input.options.selected.as_deref().and_then(Selectable::parse);
    let selected =
        input.traffic.users.iter().find(|users| selected == Some(Selectable::Node(users.node))).map(|users| users.place);
    let labeled = (0..second.places.len()).max_by_key(|at| (selected == Some(second.places[*at].0), last.latencies_us[*at]));
    for (at, (place, _)) in second.places.iter().enumerate() {
        let (role, width) = if labeled == Some(at) { (TRAFFIC, 2.0) } else { (Role::Line, 1.0) };
        let point = |column: &Column| Point::new(panels.x(column.at), y(ms(column.latencies_us[at])));
        for piece in columns.split(|column| column.latencies_us[at] == 0).filter(|piece| piece.len() > 1) {
            scene.push(Shape::polyline(piece.iter().map(point).collect()).outlined(role, width));
        }
        if labeled == Some(at) && last.latencies_us[at] > 0 {
            let end = Point::new(point(last).x + 10.0, point(last).y.clamp(top + 4.0, bottom - 4.0));
            scene.push(Shape::text(end, place_name(input.options.lang, *place), SIZE).anchored(Anchor::Start).rimmed());
        }
    }
}

fn name(input: &RegionsInput<'_>, node: NodeId) -> String {
    words::node_name(input.options.lang, node, input.names.nodes)
}

fn draw_title(scene: &mut Scene, key: &str, input: &RegionsInput<'_>, top: f64) {
    let text = words::word(input.options.lang, key);
    scene.push(Shape::text(Point::new(8.0, top - 14.0), text, SIZE).filled(Role::Muted).anchored(Anchor::Start));
}

fn draw_mark(scene: &mut Scene, panels: &Panels, y: f64, text: String) {
    let line = Shape::line(Point::new(panels.left, y), Point::new(panels.right, y));
    scene.push(line.outlined(Role::Line, 1.0).faded(0.45));
    scene.push(Shape::text(Point::new(panels.left - 6.0, y), text, SIZE).filled(Role::Muted).anchored(Anchor::End));
}

/// The seconds beneath, and the cursor.
fn draw_time(scene: &mut Scene, input: &RegionsInput<'_>, panels: &Panels) {
    let bottom = panels.bottom();
    let room = ((panels.right - panels.left) / 60.0).floor().max(1.0);
    let step = nice_step(panels.count * 1e6 / room) / 1e6;
    let mut at = (panels.from.max(0.0) / step).ceil() * step;
    while at <= panels.from + panels.count {
        let text = mark_text(input.options.lang, at * 1e6, step * 1e6);
        scene.push(Shape::text(Point::new(panels.x(at), bottom + 14.0), text, SIZE).filled(Role::Muted));
        at += step;
    }
    let now = input.now_us / 1e6;
    if (panels.from..=panels.from + panels.count).contains(&now) {
        let x = panels.x(now);
        for (top, bottom) in [panels.shares, panels.errors].into_iter().chain(panels.latencies) {
            scene.push(Shape::line(Point::new(x, top - 4.0), Point::new(x, bottom)).outlined(Role::Ink, 2.0));
        }
    }
}

/// Place by place within how long half of the requests were served (a disc), 95 of 100 (a bar) and 99 of 100 (a ring), from
/// 10 ms to 10 s on a logarithmic scale; the slowest places first.
fn draw_latencies(scene: &mut Scene, input: &RegionsInput<'_>, left: f64) {
    let (lang, right, top) = (input.options.lang, input.options.width - 16.0, HEAD);
    let title = words::word(lang, "router.regions.latency");
    scene.push(Shape::text(Point::new(left, top - 14.0), title, SIZE).filled(Role::Muted).anchored(Anchor::Start));
    let Some(last) = input.seconds.last() else { return };
    let mut rows: Vec<(u8, [u32; 3])> =
        last.places.iter().map(|(place, seen)| (*place, seen.latency_us)).filter(|(_, latency_us)| latency_us[0] > 0).collect();
    sorted::sort_by_key(&mut rows, |(place, latency_us)| (std::cmp::Reverse(latency_us[0]), *place));
    let bottom = input.options.height - FOOT;
    let height = ((bottom - top) / rows.len().max(1) as f64).clamp(NAMED + 2.0, 26.0);
    let (from, decades) = (left + 90.0, 3.0);
    let x = |us: f64| from + (us / 1e4).max(1.0).log10().min(decades) / decades * (right - from);
    for decade in 0..=decades as i32 {
        let us = 1e4 * 10f64.powi(decade);
        scene.push(Shape::line(Point::new(x(us), top), Point::new(x(us), bottom)).outlined(Role::Line, 1.0).faded(0.45));
        // A short axis has room for every other label only.
        if decade % 2 == 1 && (right - from) / decades < 4.0 * SIZE {
            continue;
        }
        let text = words::duration(lang, us as u64);
        scene.push(Shape::text(Point::new(x(us), bottom + 14.0), text, SIZE).filled(Role::Muted));
    }
    for (n, (place, latency_us)) in rows.into_iter().enumerate() {
        let y = top + height * (n as f64 + 0.5);
        if y + height / 2.0 > bottom {
            break;
        }
        let [half, most, nearly_all] = latency_us.map(|us| Point::new(x(f64::from(us)), y));
        let name = place_name(lang, place);
        scene.push(Shape::text(Point::new(left, y), name, SIZE).anchored(Anchor::Start));
        scene.push(Shape::line(half, nearly_all).outlined(Role::Muted, 1.5));
        scene.push(Shape::circle(nearly_all, 3.5).filled(Role::Paper).outlined(Role::Ink, 1.5));
        scene.push(Shape::line(most.by(0.0, -5.0), most.by(0.0, 5.0)).outlined(Role::Ink, 2.0));
        scene.push(Shape::circle(half, 3.5).filled(Role::Ink));
    }
}
