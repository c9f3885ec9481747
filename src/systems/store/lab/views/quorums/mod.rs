//! The Quorums view: a column for each replica, and a row for each client's last request with the replies that it counted.

mod replies;

use self::replies::Reply;
use super::frame::{Frame, Request};
use super::{copies, notice, wording};
use netsplit_base::{NodeId, sorted};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::layout::NARROW;
use netsplit_drawing::scene::{Anchor, Role, Scene};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_drawing::value::{Value, ValueState};
use netsplit_toolkit::{Axis, Tab, View, ViewInput};
use netsplit_words::render;

pub(crate) const VIEW: View = View { id: "quorums", tab: Tab::Advanced, axis: Axis::None, draw };

const ROWS_MAX: usize = 3;
/// The height from which a value has its note on a line of its own, pixels.
const TWO_LINES_FROM: f64 = 40.0;
/// The height of the sentence about the overlap, pixels.
const FOOT: f64 = 22.0;
/// The distance between a reply and the outline of its quorum, pixels.
const OUTLINE_GAP: f64 = 3.0;

struct Row<'a> {
    client: NodeId,
    /// `None` before the client's first request.
    request: Option<&'a Request<'a>>,
    /// By replica.
    replies: Vec<Reply>,
}

impl Row<'_> {
    /// The replicas whose replies counted, or none while they are too few.
    fn quorum(&self) -> Vec<NodeId> {
        let all = (0..self.replies.len() as u16).map(NodeId);
        let replied = Vec::from_iter(all.filter(|replica| self.replies[replica.index()] != Reply::Missing));
        if self.request.is_some_and(|request| replied.len() >= request.needs) { replied } else { Vec::new() }
    }
}

fn draw(input: &ViewInput<'_>) -> Scene {
    let mut sheet = Sheet::new(input.options);
    let Some(frame) = &Frame::new(input, input.past.attention()) else { return sheet.finish(String::new()) };
    let width = (input.options.width - 8.0).min(960.0);
    let stage = Area { left: (input.options.width - width) / 2.0, top: 2.0, width, height: input.options.height - 4.0 };
    let (margin, table) = stage.split_left(width * if input.options.width < NARROW { 0.31 } else { 0.26 });
    if !copies::fit(frame, table) || stage.height < 156.0 {
        return notice(input, frame.word("no-room"));
    }
    let rows = rows(frame);
    let pitch = ((stage.height - FOOT - 14.0) / (rows.len() + 1) as f64).min(width / 3.5).min(120.0);
    let air = ((pitch - 42.0) * 0.2).max(OUTLINE_GAP + 2.0);
    let top = stage.top + (stage.height - FOOT - 14.0 - pitch * (rows.len() + 1) as f64) / 2.0;
    let head = Area { top, height: pitch + 20.0 - 2.0 * air, ..table };
    let body = Area { top: top + pitch + 14.0, height: pitch * rows.len() as f64, ..table };
    let overlap = draw_overlap(&mut sheet, frame, &rows, body);
    copies::draw(&mut sheet, frame, head, margin.left);
    for (n, row) in rows.iter().enumerate() {
        let area = Area { top: body.top + pitch * n as f64 + air, height: pitch - 2.0 * air, ..table };
        draw_request(&mut sheet, frame, row, Area { left: margin.left, width: margin.width - 2.0, ..area });
        draw_quorum(&mut sheet, frame, row, area);
        for replica in (0..frame.config().replicas).map(NodeId) {
            draw_reply(&mut sheet, frame, row, replica, copies::column(frame, area, replica));
        }
    }
    let mut sentences = vec![frame.word("quorums")];
    sentences.extend(rows.iter().filter_map(|row| row.request).map(|request| wording::sentence(frame, request)));
    sentences.extend(overlap);
    sheet.finish(sentences.join(" "))
}

/// The latest requests for the followed key, oldest first. Clients without a request fill the spare rows.
fn rows<'a>(frame: &'a Frame<'a>) -> Vec<Row<'a>> {
    let mut requests = Vec::from_iter(frame.requests.iter().filter(|request| request.operation.request.key == frame.key));
    sorted::sort_by_key(&mut requests, |request| request.operation.invoked.0);
    let mut rows = Vec::new();
    for &request in &requests[requests.len().saturating_sub(ROWS_MAX)..] {
        rows.push(Row { client: request.client, request: Some(request), replies: replies::of(frame, request) });
    }
    let cluster = frame.input.run.cluster();
    for client in (0..cluster.clients).map(|n| cluster.client(n)) {
        if rows.len() < ROWS_MAX && frame.requests.iter().all(|request| request.client != client) {
            rows.push(Row { client, request: None, replies: vec![Reply::Missing; cluster.servers.into()] });
        }
    }
    rows
}

/// Shades the replicas that the last two quorums share, and names them below the table. Returns that sentence.
fn draw_overlap(sheet: &mut Sheet, frame: &Frame<'_>, rows: &[Row<'_>], body: Area) -> Option<String> {
    let complete = Vec::from_iter((0..rows.len()).filter(|n| !rows[*n].quorum().is_empty()));
    let [.., upper, lower] = complete[..] else { return None };
    let mut shared = rows[upper].quorum();
    shared.retain(|replica| rows[lower].replies[replica.index()] != Reply::Missing);
    let names = Vec::from_iter(shared.iter().map(|replica| frame.name(*replica)));
    let args = [("replicas", &*render::listed(frame.lang(), &names)), ("n", &*names.len().to_string())];
    let sentence = frame.say(if shared.is_empty() { "disjoint" } else { "overlap" }, &args);
    let pitch = body.height / rows.len() as f64;
    let both = Area { top: body.top + pitch * upper as f64, height: pitch * (lower - upper + 1) as f64, ..body };
    for replica in shared {
        let column = copies::column(frame, both, replica);
        let area = Area::around(column.middle(), column.width * 0.56, column.height / 2.0 - pitch * 0.03);
        sheet.push(rounded(area, 8.0).filled(Role::Ink).faded(0.16));
        sheet.describe(area.inset(4.0), || format!("overlap:{}", replica.0), || sentence.clone());
    }
    let label = Label::first_within([Label::new(&sentence, 16.0, Role::Ink).bold()], body.width);
    sheet.write(&label, Point::new(body.middle().x, body.bottom() + FOOT / 2.0 + 2.0), Anchor::Middle);
    Some(sentence)
}

/// Writes the client, its request and the result.
fn draw_request(sheet: &mut Sheet, frame: &Frame<'_>, row: &Row<'_>, area: Area) {
    let name = frame.name(row.client);
    let size = (area.height * 0.23).min(area.width / 8.0).floor();
    let mut labels = Vec::new();
    if let Some(request) = row.request {
        let mut asked = wording::request(frame, request);
        if request.response().is_some() && replies::writes_back(frame, request) {
            asked.insert(0, frame.word("wrote-back"));
        }
        let hue = if request.response().is_some() { frame.hue(request) } else { Role::Muted };
        for text in asked {
            let label = Label::new(&name, size, Role::Ink).bold().line(text, size, Role::Ink);
            labels.push(label.line(wording::result(frame, request), (size * 1.5).floor(), hue).bold());
        }
        labels.push(Label::new(&name, size, Role::Ink).line(wording::result(frame, request), size, hue).bold());
    }
    labels.push(Label::new(&name, size, Role::Ink).bold());
    labels.retain(|label| label.height() <= area.height + 10.0);
    sheet.write(&Label::first_within(labels, area.width), Point::new(area.left, area.middle().y), Anchor::Start);
    frame.actors().select_box(sheet, area, || Selectable::Node(row.client).id(), || name.clone());
}

/// Outlines the replies of a complete quorum. Neighbors share an outline.
fn draw_quorum(sheet: &mut Sheet, frame: &Frame<'_>, row: &Row<'_>, area: Area) {
    let Some(request) = row.request else { return };
    for neighbors in row.quorum().chunk_by(|left, right| left.0 + 1 == right.0) {
        let first = copies::column(frame, area, neighbors[0]);
        let last = copies::column(frame, area, neighbors[neighbors.len() - 1]);
        let gap = OUTLINE_GAP.max((area.height * 0.1).min(first.width * 0.04));
        let outline = first.union(last).inset(-gap);
        sheet.push(rounded(outline, 10.0).outlined(frame.hue(request), 2.5));
        sheet.describe(outline, || format!("quorum:{}:{}", row.client.0, neighbors[0].0), || wording::sentence(frame, request));
    }
}

fn draw_reply(sheet: &mut Sheet, frame: &Frame<'_>, row: &Row<'_>, replica: NodeId, area: Area) {
    let (text, note, hue) = match (row.replies[replica.index()], row.request) {
        (Reply::Found(copy), _) => {
            let shown = frame.carried(frame.key, copy);
            (shown.text, frame.version(copy), shown.hue)
        }
        (Reply::Counted, Some(request)) => ("✓".to_owned(), frame.word("replied"), frame.hue(request)),
        _ => {
            let label = Label::new(absence(frame, row, replica), 14.0, Role::Muted).flowed(area.width - 6.0);
            Value::new("", Role::Muted, ValueState::Missing).draw(sheet, area);
            return sheet.write(&Label::first_within([label], area.width - 4.0), area.middle(), Anchor::Middle);
        }
    };
    let in_one_line = format!("{text} {note}");
    let is_flat = area.height < TWO_LINES_FROM && Value::least_width(&in_one_line) <= area.width;
    Value { note: &note, ..Value::new(if is_flat { &in_one_line } else { &text }, hue, ValueState::Context) }.draw(sheet, area);
    let id = || format!("reply:{}:{}", row.client.0, replica.0);
    sheet.describe(area, id, || format!("{}: {text}, {note}", frame.name(replica)));
}

/// The words for a reply that has not counted. May be empty.
fn absence(frame: &Frame<'_>, row: &Row<'_>, replica: NodeId) -> String {
    // The links of now say nothing about a request that ended before they changed.
    let is_current = row.request.is_none_or(|request| request.outdated_us.is_none());
    match row.request {
        _ if is_current && frame.is_cut(row.client, replica) => frame.word("link-cut"),
        None => String::new(),
        Some(_) if row.quorum().is_empty() => frame.word("no-reply"),
        Some(_) => frame.word("not-needed"),
    }
}
