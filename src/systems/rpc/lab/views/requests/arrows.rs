//! The diagram's messages: arrows between the lanes, crosses for losses, and their labels.

use super::calls::{Arrow, Content, Episode};
use super::diagram::Layout;
use super::request_ids;
use super::rifts;
use super::stage::Stage;
use netsplit_base::NodeId;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::marks::Head;
use netsplit_drawing::room::beside;
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape};
use netsplit_sim::trace::Loss;
use netsplit_toolkit::past::Fate;
use netsplit_words as words;

/// The least room per message for a bold arrow with a label, pixels.
const ROOMY: f64 = 36.0;
/// The least room per message for an arrow with a head, pixels.
const CROWDED: f64 = 4.0;

/// An arrow in the picture.
pub(super) struct Drawn {
    arrow: Arrow,
    from: Point,
    to: Point,
    /// The cross of a lost message.
    cross: Option<Area>,
    /// True if there is room for its label.
    is_roomy: bool,
}

impl Drawn {
    /// Keeps later labels off the arrow.
    pub(super) fn reserve(&self, stage: &mut Stage<'_>) {
        const PIECES: u32 = 8;
        let at = |n: u32| Area::around(self.from.towards(self.to, f64::from(n) / f64::from(PIECES)), 1.0, 0.0);
        let pieces = if self.cross.is_some() { PIECES / 2 } else { PIECES };
        (0..pieces).for_each(|n| stage.sheet.reserve(at(n).union(at(n + 1))));
    }
}

/// Draws all messages, and returns those that labels must avoid.
pub(super) fn draw(stage: &mut Stage<'_>, layout: &Layout, episode: &Episode) -> Vec<Drawn> {
    let mut drawn: Vec<Drawn> = Vec::new();
    for tier in (0..stage.tiers()).map(NodeId) {
        let crosses = |arrow: &&Arrow| tier == if arrow.content.is_reply() { arrow.flight.from } else { arrow.flight.to };
        let room = stage.columns.plot.width / episode.arrows.iter().filter(crosses).count().max(1) as f64;
        for arrow in episode.arrows.iter().filter(crosses) {
            let one = draw_arrow(stage, layout, *arrow, room);
            describe(stage, &one);
            if one.is_roomy {
                draw_instant_reply(stage, layout, &one);
            }
            drawn.extend((room >= CROWDED).then_some(one));
        }
    }
    for one in drawn.iter().filter(|one| one.is_roomy) {
        request_ids::draw_chip(stage, layout, &one.arrow, one.from, one.to);
    }
    drawn
}

/// Continues the arrows of upper calls as thin lines behind the lower calls. Returns the lines' areas.
pub(super) fn draw_stems(stage: &mut Stage<'_>, layout: &Layout, episode: &Episode) -> Vec<Area> {
    let stem = |&Arrow { flight, origin, content, .. }: &Arrow| {
        let (node, at_us) = if content.is_reply() { (flight.to, flight.end_us) } else { (flight.from, flight.sent_us) };
        let top = Point::new(layout.axis.x(at_us as f64), layout.calls[origin.call].strip.bottom());
        let height = layout.hops[0].top - top.y;
        let is_there = !content.is_reply() || matches!(flight.fate, Fate::Delivered(_));
        (is_there && height > 1.0 && stage.input.names.cluster.is_client(node)).then(|| {
            let line = Shape::line(top, top.by(0.0, height)).outlined(layout.hue(origin), 1.5);
            stage.sheet.push(line.faded(if content.is_reply() { 0.3 } else { 0.8 }));
            Area { left: top.x, top: top.y, width: 1.0, height }
        })
    };
    episode.arrows.iter().filter_map(stem).collect()
}

/// The height at which an arrow leaves or meets a node.
fn edge(stage: &Stage<'_>, layout: &Layout, arrow: &Arrow, node: NodeId) -> f64 {
    let is_caller = (node == arrow.flight.to) == arrow.content.is_reply();
    let strip = layout.nodes.get(node.index()).copied().unwrap_or(stage.columns.plot);
    match node {
        _ if stage.input.names.cluster.is_client(node) => layout.hops[0].top,
        _ if is_caller || node != stage.worker() => strip.middle().y,
        _ => strip.top,
    }
}

fn draw_arrow(stage: &mut Stage<'_>, layout: &Layout, arrow: Arrow, room: f64) -> Drawn {
    let (flight, now) = (arrow.flight, stage.circumstances.now_us as f64);
    let (sent, end) = (flight.sent_us as f64, flight.end_us as f64);
    let from = Point::new(layout.axis.x(sent), edge(stage, layout, &arrow, flight.from));
    let receiver_y = edge(stage, layout, &arrow, flight.to);
    let stop = rifts::stop(stage, &flight, from.y, receiver_y);
    let arrival = Point::new(layout.axis.x(end.min(now)), stop.unwrap_or(receiver_y));
    let to = match flight.fate {
        Fate::InFlight => Point::new(arrival.x, from.y + (arrival.y - from.y) * ((now - sent) / (end - sent).max(1.0)).min(0.96)),
        _ if stop.is_some() => arrival,
        // The cross stands halfway, at the time of the loss.
        Fate::Lost(Loss::Chance | Loss::Cut | Loss::Hand) => {
            Point::new((2.0 * arrival.x - from.x).min(stage.columns.plot.right()), arrival.y)
        }
        Fate::Lost(_) | Fate::Delivered(_) => arrival,
    };
    let bold = if stage.columns.is_narrow { 2.0 } else { 3.0 };
    let width = (room / 12.0).clamp(1.0, bold);
    let (hue, is_lost) = (layout.hue(arrow.origin), matches!(flight.fate, Fate::Lost(_)));
    let mut cross = None;
    match arrow.content {
        _ if is_lost && stop.is_some() => {
            stage.sheet.push(Shape::line(from, to).outlined(hue, width));
            cross = Some(stage.sheet.cross(to, 2.0 + 2.0 * width));
        }
        Content::Cancellation if is_lost => cross = Some(stage.sheet.lost(from, to, Role::Muted, 1.0)),
        Content::Cancellation => stage.sheet.push(Shape::line(from, to).stroked(Role::Muted, 1.5, Dash::Dashed)),
        _ if is_lost => cross = Some(stage.sheet.lost(from, to, hue, width)),
        // Among many arrows, the attempts are what counts.
        content if content.is_reply() && room < ROOMY => stage.sheet.push(Shape::line(from, to).outlined(hue, 1.0).faded(0.22)),
        content if content.is_reply() => stage.sheet.arrow(from, to, hue, width * 0.75, Head::Hollow),
        _ if room < CROWDED => stage.sheet.push(Shape::line(from, to).outlined(hue, 1.0)),
        _ => stage.sheet.arrow(from, to, hue, width, Head::Filled),
    }
    Drawn { arrow, from, to, cross, is_roomy: room >= ROOMY }
}

/// Names a message in flight, so that it can be selected, and a lost one.
fn describe(stage: &mut Stage<'_>, drawn: &Drawn) {
    let flight = drawn.arrow.flight;
    let (area, id, what) = match (flight.fate, drawn.cross) {
        (Fate::InFlight, _) => {
            (Area::around(drawn.to, 12.0, 12.0), words::message_id(flight.id), content_text(stage, &drawn.arrow))
        }
        (_, Some(cross)) => (cross, format!("lost-{}", words::message_id(flight.id)), lost_text(stage, &drawn.arrow)),
        _ => return,
    };
    let text = stage.say("message", &[("what", &what), ("from", &stage.name(flight.from)), ("to", &stage.name(flight.to))]);
    stage.sheet.describe(area, || id, || text);
}

/// Marks the moment at which the idle last tier replies without any work.
fn draw_instant_reply(stage: &mut Stage<'_>, layout: &Layout, drawn: &Drawn) {
    let is_instant = matches!(drawn.arrow.content, Content::SavedResult(_) | Content::Rejection);
    let Some(strip) =
        layout.nodes.get(stage.worker().index()).filter(|_| is_instant && drawn.arrow.flight.from == stage.worker())
    else {
        return;
    };
    let mark = Area { left: drawn.from.x - 5.0, width: 10.0, ..*strip };
    if stage.sheet.is_free(mark) {
        stage.sheet.span(mark, Fill::Tinted(layout.hue(drawn.arrow.origin)), &[]);
    }
}

fn content_text(stage: &Stage<'_>, arrow: &Arrow) -> String {
    match arrow.content {
        Content::Attempt => stage.counted("attempt", arrow.origin.attempt),
        Content::Hedge => stage.word("hedge"),
        Content::Result(value) => stage.counted("result", value),
        Content::SavedResult(value) => stage.counted("saved-result", value),
        Content::Rejection => stage.word("rejection"),
        Content::Cancellation => stage.word("cancellation"),
    }
}

fn lost_text(stage: &Stage<'_>, arrow: &Arrow) -> String {
    stage.word(match arrow.content {
        Content::Attempt | Content::Hedge => "lost.request",
        Content::Cancellation => "lost.cancellation",
        _ => "lost.reply",
    })
}

/// Labels the first loss of each kind, then the clients' attempts, then the replies to them.
pub(super) fn label(stage: &mut Stage<'_>, layout: &Layout, episode: &Episode, drawn: &[Drawn]) {
    let mut losses = Vec::new();
    for label in [label_loss, label_loss_briefly] {
        for one in drawn {
            let text = lost_text(stage, &one.arrow);
            if !losses.contains(&text) && label(stage, one, &text) {
                losses.push(text);
            }
        }
    }
    let cluster = stage.input.names.cluster;
    let counted = || drawn.iter().filter(|one| one.is_roomy && layout.is_counted(one.arrow.origin.call));
    for one in counted().filter(|one| one.arrow.content.is_attempt() && cluster.is_client(one.arrow.flight.from)) {
        let name = Label::new(content_text(stage, &one.arrow), stage.size(16.0), layout.hue(one.arrow.origin)).bold();
        let request = stage.request(&episode.calls[one.arrow.origin.call].request);
        let whole = name.clone().line(request, stage.size(14.0), layout.hue(one.arrow.origin));
        _ = (!stage.input.options.is_short() && label_beside(stage, one, &whole)) || label_beside(stage, one, &name);
    }
    // In a chain whose attempts are counted, the phases say enough about the errors.
    let is_worth_it = |content| layout.focus.is_none() || content != Content::Rejection;
    for one in counted().filter(|one| !one.arrow.content.is_attempt() && one.cross.is_none() && is_worth_it(one.arrow.content)) {
        let role = if one.arrow.content.is_reply() { layout.hue(one.arrow.origin) } else { Role::Muted };
        label_beside(stage, one, &Label::new(content_text(stage, &one.arrow), stage.size(15.0), role).bold());
    }
}

fn label_loss(stage: &mut Stage<'_>, drawn: &Drawn, text: &str) -> bool {
    let Some(cross) = drawn.cross else { return false };
    let why = match drawn.arrow.flight.fate {
        Fate::Lost(Loss::Hand) => stage.word("lost.on-purpose"),
        Fate::Lost(Loss::Cut) => stage.word("lost.cut"),
        _ => String::new(),
    };
    let places = beside(cross.middle(), cross.width / 2.0 + 6.0, 0.0);
    let short = Label::new(text, stage.size(15.0), Role::Ink).bold();
    let whole = Label::new(text, stage.size(20.0), Role::Ink).bold().line(why, stage.size(14.0), Role::Muted);
    [whole, short.clone(), short.flowed(1.0)].iter().any(|label| stage.label_in_plot(label, &places[..2]).is_some())
}

/// Between crosses that stand close together, one word may fit. Otherwise the label goes below the rift that stops the message.
fn label_loss_briefly(stage: &mut Stage<'_>, drawn: &Drawn, text: &str) -> bool {
    const BELOW_RIFT: f64 = 34.0;
    let Some(cross) = drawn.cross.filter(|_| drawn.arrow.flight.fate == Fate::Lost(Loss::Cut)) else { return false };
    let word = Label::new(stage.word("lost.short"), stage.size(15.0), Role::Ink).bold();
    let whole = Label::new(text, stage.size(15.0), Role::Ink).bold();
    stage.label_in_lanes(&word, &beside(cross.middle(), cross.width / 2.0 + 4.0, 0.0)[..2])
        || stage.label_in_lanes(&whole, &[(cross.middle().by(0.0, BELOW_RIFT), Anchor::Middle)])
}

/// Writes a label left of an attempt or right of a reply, or else on the other side.
fn label_beside(stage: &mut Stage<'_>, drawn: &Drawn, label: &Label) -> bool {
    let (run, rise) = ((drawn.to.x - drawn.from.x).abs(), (drawn.to.y - drawn.from.y).abs());
    if rise < label.height() * 1.5 {
        return false;
    }
    let gap = 7.0 + run * (label.height() / 2.0 / rise + 0.125);
    let sides = if drawn.arrow.content.is_attempt() { [-1.0, 1.0] } else { [1.0, -1.0] };
    let place = |side: f64, part: f64| {
        (drawn.from.towards(drawn.to, part).by(side * gap, 0.0), if side < 0.0 { Anchor::End } else { Anchor::Start })
    };
    let places: Vec<_> = sides.into_iter().flat_map(|side| [0.5, 0.76, 0.24].map(|part| place(side, part))).collect();
    stage.label_in_plot(label, &places).is_some()
}
