//! The requests view: a row of open calls per client, then rows for the server's current request, queue, effects and dead
//! letters. Expired requests are struck out.

use crate::base::NodeId;
use crate::contract::inspect::{NodeStatus, NodeView};
use crate::drawing::geometry::Point;
use crate::drawing::layout::{NARROW, ViewOptions};
use crate::drawing::legend::{Legend, draw_left_out};
use crate::drawing::scene::{Anchor, Dash, Role, Scene, Shape, Text};
use crate::sim::plan::Cluster;
use crate::systems::rpc::requests::{ClientView, EffectView, JobView, RequestsView, ServerView, requests_of};
use crate::systems::{Axis, View, ViewInput};
use crate::words;
use crate::words::Names;
use std::cmp::Ordering;

/// The view.
pub(crate) const VIEW: View = View { id: "requests", axis: Axis::None, draw };

fn draw(look: &ViewInput<'_>) -> Scene {
    let &ViewInput { run, names, options, .. } = look;
    let requests = requests_of(run).unwrap_or_default();
    requests_scene(&RequestsInput { requests: &requests, nodes: &run.node_sketches(), names, options })
}

/// The input of the view.
#[derive(Clone, Copy, Debug)]
pub struct RequestsInput<'a> {
    /// Calls, the server, effects.
    pub requests: &'a RequestsView,
    /// All nodes, by number.
    pub nodes: &'a [NodeView],
    /// The names of nodes.
    pub names: Names,
    /// Size, language and other display options.
    pub options: &'a ViewOptions,
}

const TOP: f64 = 8.0;
const ROW_MIN: f64 = 22.0;
const SIZE: f64 = 12.0;
/// Room beside a cell's text; fonts differ.
const PAD: f64 = 8.0;
/// Server rows: worker, queue and effects. Dead letters add one more.
const SERVER_ROWS: usize = 3;

/// A row with its node, title, subtitle, accessible label and cells.
struct Row {
    node: NodeId,
    name: String,
    under: String,
    label: String,
    cells: Vec<Cell>,
    /// How many cells there should be.
    all: usize,
}

/// A box with a text.
struct Cell {
    text: String,
    /// Short form explained by the legend, used when the full texts do not fit.
    brief: String,
    ground: Ground,
}

/// How a cell looks.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Ground {
    /// In the hue of its client.
    Hue(u16),
    /// Outlined in the client's hue: backing off.
    Outline(u16),
    /// Struck out: expired.
    Late(u16),
    /// Done more often than once.
    Twice(u16),
    /// A remark about the caller rather than a call.
    Note,
}

/// Draws the view. Ids: `node:0`.
pub fn requests_scene(input: &RequestsInput<'_>) -> Scene {
    let options = input.options;
    let legend = legend(input);
    let foot = legend.height();
    let own: Vec<Row> = input.requests.server.iter().flat_map(|server| server_rows(input, server)).collect();
    let server_rows = own.len().max(SERVER_ROWS);
    let room = (((options.height - TOP - foot) / ROW_MIN).floor() as usize).max(server_rows + 1);
    let clients = input.requests.clients.len().min(room - server_rows);
    let left_out = input.requests.clients.len() - clients;
    let mut rows: Vec<Row> = input.requests.clients.iter().take(clients).map(|client| client_row(input, client)).collect();
    rows.extend(own);
    let height = ((options.height - TOP - foot) / rows.len().max(1) as f64).clamp(ROW_MIN, 60.0);
    let mut scene = Scene::new(options.width, options.height, whole_label(input));
    for (n, row) in rows.iter().enumerate() {
        let top = TOP + height * n as f64;
        match n.cmp(&clients) {
            Ordering::Less => draw_ground(&mut scene, options, row, top, height),
            // The rows of the server are one thing.
            Ordering::Equal => draw_ground(&mut scene, options, row, top, height * server_rows as f64),
            Ordering::Greater => {}
        }
        draw_row(&mut scene, input, row, top, height, n == clients);
    }
    let right = draw_left_out(&mut scene, options, left_out);
    legend.draw(&mut scene, options, right);
    scene
}

fn whole_label(input: &RequestsInput<'_>) -> String {
    let (requests, lang) = (input.requests, input.options.lang);
    let open: usize = requests.clients.iter().map(|client| client.open).sum();
    let (waiting, late) = requests.server.as_ref().map_or((0, 0), |server| server.waiting);
    let args = [("open", &*open.to_string()), ("waiting", &*waiting.to_string()), ("late", &*late.to_string())];
    words::format_sentence(lang, "requests.label", &args)
}

fn name(input: &RequestsInput<'_>, node: NodeId) -> String {
    words::node_name(input.options.lang, node, input.names.nodes)
}

fn with_status(input: &RequestsInput<'_>, node: NodeId, text: String) -> String {
    match status(input, node) {
        Some(status) => format!("{text} ({status})"),
        None => text,
    }
}

fn status(input: &RequestsInput<'_>, node: NodeId) -> Option<&'static str> {
    let status = input.nodes.get(node.index()).map(|node| node.status).filter(|status| *status != NodeStatus::Running)?;
    Some(words::status(input.options.lang, status))
}

/// Which hue a caller has, from 0: clients first, then servers that call others.
fn hue(input: &RequestsInput<'_>, caller: NodeId) -> u16 {
    let Cluster { servers, clients } = input.names.cluster;
    caller.0.checked_sub(servers).unwrap_or(clients + caller.0)
}

/// A caller's short name, such as `c2`.
fn brief(input: &RequestsInput<'_>, caller: NodeId) -> String {
    let client = caller.0.checked_sub(input.names.cluster.servers);
    client.map_or_else(|| name(input, caller), |client| format!("c{}", client + 1))
}

fn client_row(input: &RequestsInput<'_>, client: &ClientView) -> Row {
    let (lang, own) = (input.options.lang, name(input, client.node));
    let cells = client.calls.iter().map(|call| {
        let hue = hue(input, client.node);
        let (n, attempt) = (call.n.to_string(), call.attempt.to_string());
        if let Some(leader) = call.joined {
            let text = words::format(lang, "requests.cell.joined", &[("n", &*n), ("other", &*leader.to_string())]);
            return Cell { text, brief: format!("{n} = {leader}"), ground: Ground::Outline(hue) };
        }
        let (key, ground) = match call.backs_off {
            true => ("requests.cell.backs-off", Ground::Outline(hue)),
            false => ("requests.cell.waits", Ground::Hue(hue)),
        };
        let left = words::duration(lang, call.waits_us);
        let text = words::format(lang, key, &[("n", &*n), ("attempt", &*attempt), ("left", &*left)]);
        Cell { text, brief: format!("{n}.{attempt} {left}"), ground }
    });
    let newest = client.calls.first().map_or(String::new(), |call| {
        let (n, attempt, left) = (call.n.to_string(), call.attempt.to_string(), words::duration(lang, call.left_us));
        let args = [("n", &*n), ("attempt", &*attempt), ("left", &*left)];
        format!(" {}", words::format_sentence(lang, "requests.oldest", &args))
    });
    let label = words::format_sentence(lang, "requests.client", &[("client", &*own), ("open", &*client.open.to_string())]);
    let tokens = |tokens: u64| words::format(lang, "requests.tokens", &[("tokens", &*tokens.to_string())]);
    let under = client.tokens.map_or(String::new(), tokens);
    let note =
        |key| Cell { text: words::word(lang, key).to_owned(), brief: words::word(lang, key).to_owned(), ground: Ground::Note };
    let breaker = client.breaker.map(note);
    // Finished calls have no cells, so summarize them rather than leave the row blank.
    let over = (client.open == 0 && client.done.0 > 0).then(|| {
        let (done, joined) = client.done;
        let key = if joined == 0 { "requests.cell.over" } else { "requests.cell.over-joined" };
        let text = words::format_sentence(lang, key, &[("done", &*done.to_string()), ("joined", &*joined.to_string())]);
        Cell {
            brief: words::format_sentence(lang, "requests.cell.over", &[("done", &*done.to_string())]),
            text,
            ground: Ground::Note,
        }
    });
    let label = match client.breaker {
        Some(breaker) => format!("{label} ({})", words::word(lang, breaker)),
        None => label,
    };
    Row {
        node: client.node,
        under: status(input, client.node).map_or(under, str::to_owned),
        label: with_status(input, client.node, format!("{label}{newest}")),
        name: own,
        all: client.open + usize::from(breaker.is_some()) + usize::from(over.is_some()),
        cells: breaker.into_iter().chain(over).chain(cells).collect(),
    }
}

fn job_cell(input: &RequestsInput<'_>, job: &JobView) -> Cell {
    let hue = hue(input, job.client);
    let ground = if job.left_us == 0 { Ground::Late(hue) } else { Ground::Hue(hue) };
    let (n, attempt, age) = (job.n.to_string(), job.attempt.to_string(), words::duration(input.options.lang, job.age_us));
    let args = [("client", &*name(input, job.client)), ("n", &*n), ("attempt", &*attempt), ("age", &*age)];
    let text = words::format_sentence(input.options.lang, "requests.cell.job", &args);
    Cell { text, brief: format!("{} {n}.{attempt} {age}", brief(input, job.client)), ground }
}

fn effect_cell(input: &RequestsInput<'_>, effect: &EffectView) -> Cell {
    let hue = hue(input, effect.client);
    let ground = match effect.times {
        0 => Ground::Outline(hue),
        1 => Ground::Hue(hue),
        _ => Ground::Twice(hue),
    };
    let lang = input.options.lang;
    let (n, times, told) = (effect.n.to_string(), effect.times.to_string(), words::word(lang, told_key(effect.told)));
    let args = [("client", &*name(input, effect.client)), ("n", &*n), ("times", &*times), ("told", told)];
    let (key, done) = match (effect.times, effect.told) {
        (0, "pending") => ("requests.cell.not-yet", words::word(lang, "requests.not-yet").to_owned()),
        (0, _) => ("requests.cell.never", format!("0x, {told}")),
        _ => ("requests.cell.done", format!("{times}x, {told}")),
    };
    Cell { text: words::format_sentence(lang, key, &args), brief: format!("{} {n}: {done}", brief(input, effect.client)), ground }
}

fn told_key(told: &str) -> &'static str {
    match told {
        "ok" => "requests.told.ok",
        "fail" => "requests.told.fail",
        "unknown" => "requests.told.unknown",
        _ => "requests.told.pending",
    }
}

fn server_rows(input: &RequestsInput<'_>, server: &ServerView) -> Vec<Row> {
    let lang = input.options.lang;
    let own = name(input, server.node);
    let row = |key: &str, under: String, label: String, cells: Vec<Cell>, all: usize| Row {
        node: server.node,
        name: words::format(lang, key, &[("server", &*own)]),
        under,
        label: with_status(input, server.node, label),
        cells,
        all,
    };
    let working: Vec<Cell> = server.working.iter().map(|job| job_cell(input, job)).collect();
    let works =
        words::format_sentence(lang, if working.is_empty() { "requests.idle" } else { "requests.works" }, &[("server", &*own)]);
    let (waiting, late) = server.waiting;
    let counts = [waiting.to_string(), late.to_string(), server.capacity.to_string()];
    let args = [("server", &*own), ("waiting", &*counts[0]), ("late", &*counts[1]), ("capacity", &*counts[2])];
    let queue: Vec<Cell> = server.queue.iter().map(|job| job_cell(input, job)).collect();
    let effects: Vec<Cell> = input.requests.effects.iter().map(|effect| effect_cell(input, effect)).collect();
    let twice = input.requests.effects.iter().filter(|effect| effect.times > 1).count();
    let known = [server.known.0.to_string(), server.known.1.to_string(), twice.to_string()];
    let known_args = [("server", &*own), ("progress", &*known[0]), ("done", &*known[1]), ("twice", &*known[2])];
    let under = status(input, server.node).unwrap_or_default().to_owned();
    let (letters, set_aside) = &server.set_aside;
    let aside_args = [("server", &*own), ("count", &*set_aside.to_string())];
    let aside = (*set_aside > 0).then(|| words::format_sentence(lang, "requests.aside", &aside_args));
    let label = [
        works,
        words::format_sentence(lang, "requests.queue", &args),
        words::format_sentence(lang, "requests.effects", &known_args),
    ];
    let label = label.into_iter().chain(aside.clone()).collect::<Vec<_>>().join(" ");
    let all = effects.len();
    let letters = letters.iter().map(|letter| {
        let hue = hue(input, letter.client);
        let (n, times) = (letter.n.to_string(), letter.deliveries.to_string());
        let args = [("client", &*name(input, letter.client)), ("n", &*n), ("times", &*times)];
        let brief = format!("{} {n}: {times}x", brief(input, letter.client));
        Cell { text: words::format_sentence(lang, "requests.cell.aside", &args), brief, ground: Ground::Hue(hue) }
    });
    let aside = aside.map(|label| row("requests.row.aside", String::new(), label, letters.collect(), *set_aside));
    let rows = [
        row("requests.row.works", under, label, working, server.working.iter().count()),
        row(
            "requests.row.queue",
            words::format(lang, "requests.of", &args),
            words::format_sentence(lang, "requests.queue", &args),
            queue,
            waiting,
        ),
        row(
            "requests.row.done",
            words::format(lang, "requests.knows", &[("known", &*(server.known.0 + server.known.1).to_string())]),
            String::new(),
            effects,
            all,
        ),
    ];
    rows.into_iter().chain(aside).collect()
}

fn draw_ground(scene: &mut Scene, options: &ViewOptions, row: &Row, top: f64, height: f64) {
    let id = format!("node:{}", row.node.0);
    let is = |pointed: &Option<String>| pointed.as_deref() == Some(id.as_str());
    let mut ground = Shape::rect(Point::new(3.0, top + 1.0), options.width - 6.0, height - 2.0, 5.0).filled(Role::Paper);
    if is(&options.selected) {
        ground = ground.outlined(Role::Ink, 3.0);
    } else if is(&options.focus) {
        ground = ground.outlined(Role::Ink, 2.0);
    } else if is(&options.hover) {
        ground = ground.outlined(Role::Line, 1.0);
    }
    scene.push(ground.named(id, row.label.clone()));
}

fn draw_row(scene: &mut Scene, input: &RequestsInput<'_>, row: &Row, top: f64, height: f64, first_of_server: bool) {
    let options = input.options;
    let line = Shape::line(Point::new(6.0, top), Point::new(options.width - 6.0, top));
    if top > TOP {
        let (width, opacity) = if first_of_server { (2.0, 1.0) } else { (1.0, 0.35) };
        scene.push(line.outlined(Role::Line, width).faded(opacity));
    }
    let middle = top + height / 2.0;
    let two = height >= 36.0 && !row.under.is_empty();
    let at = Point::new(10.0, middle + if two { -7.0 } else { 0.0 });
    scene.push(Shape::text(at, row.name.clone(), 13.0).anchored(Anchor::Start).bold());
    if two {
        scene.push(
            Shape::text(Point::new(10.0, middle + 9.0), row.under.clone(), SIZE).filled(Role::Muted).anchored(Anchor::Start),
        );
    }
    let left = if options.width < NARROW { 108.0 } else { 136.0 };
    draw_cells(scene, row, (left, options.width - 10.0), middle);
}

/// Draws the cells that fit, with full texts if all do, and a count of the rest.
fn draw_cells(scene: &mut Scene, row: &Row, (left, right): (f64, f64), middle: f64) {
    let in_words: f64 = row.cells.iter().map(|cell| Text::width_of(&cell.text, SIZE) + 2.0 * PAD + 5.0).sum();
    let in_words = row.all == row.cells.len() && left + in_words <= right;
    let mut x = left;
    for (n, cell) in row.cells.iter().enumerate() {
        let text = if in_words { &cell.text } else { &cell.brief };
        let width = Text::width_of(text, SIZE) + 2.0 * PAD;
        let others = row.all - n - 1;
        let more = format!("+{}", others + 1);
        let reserve = if others > 0 { Text::width_of(&more, SIZE) + 8.0 } else { 0.0 };
        if x + width + reserve > right {
            return scene.push(Shape::text(Point::new(x, middle), more, SIZE).filled(Role::Muted).anchored(Anchor::Start));
        }
        draw_cell(scene, text, cell.ground, Point::new(x, middle), width);
        x += width + 5.0;
    }
    if row.all > row.cells.len() {
        let more = format!("+{}", row.all - row.cells.len());
        scene.push(Shape::text(Point::new(x, middle), more, SIZE).filled(Role::Muted).anchored(Anchor::Start));
    }
}

fn draw_cell(scene: &mut Scene, words: &str, ground: Ground, at: Point, width: f64) {
    let shape = Shape::rect(at.by(0.0, -10.0), width, 20.0, 3.0);
    let role = |hue: u16| Role::epoch(u64::from(hue) + 1);
    let (shape, ink) = match ground {
        Ground::Hue(hue) => (shape.filled(role(hue)).outlined(role(hue), 1.5), Role::OnEpoch),
        Ground::Outline(hue) => (shape.filled(Role::Paper).stroked(role(hue), 1.5, Dash::Dashed), Role::Ink),
        Ground::Late(hue) => (shape.filled(Role::Raised).outlined(role(hue), 1.5), Role::Muted),
        Ground::Twice(hue) => (shape.filled(role(hue)).outlined(Role::Violated, 2.5), Role::OnEpoch),
        Ground::Note => (shape.filled(Role::Raised).outlined(Role::Ink, 1.5), Role::Ink),
    };
    scene.push(shape);
    let text = at.by(PAD, 0.0);
    scene.push(Shape::text(text, words, SIZE).filled(ink).anchored(Anchor::Start));
    if let Ground::Late(_) = ground {
        scene.push(Shape::line(text, text.by(width - 2.0 * PAD, 0.0)).outlined(Role::Ink, 1.0));
    }
}

/// What marks and texts stand for.
fn legend(input: &RequestsInput<'_>) -> Legend {
    let bar = || Shape::rect(Point::new(0.0, -6.0), 14.0, 12.0, 2.0);
    let struck = Shape::line(Point::new(2.0, 0.0), Point::new(12.0, 0.0)).outlined(Role::Ink, 1.0);
    let items = [
        (crate::drawing::legend::hues(), "requests.legend.clients"),
        (Vec::new(), "requests.legend.name"),
        (vec![bar().filled(Role::Muted)], "requests.legend.waits"),
        (vec![bar().stroked(Role::Muted, 1.5, Dash::Dashed)], "requests.legend.backs-off"),
        (vec![bar().outlined(Role::Muted, 1.5), struck], "requests.legend.late"),
        (vec![bar().filled(Role::Muted).outlined(Role::Violated, 2.0)], "requests.legend.twice"),
    ];
    let told = |(mark, key): (Vec<Shape>, &str)| (mark, words::word(input.options.lang, key).to_owned());
    Legend::new(input.options, items.into_iter().map(told).collect())
}
