//! The reason for a later proposal: the acceptors in both quorums, the vote that forces the value, and the promise that reports it.

use super::layout::{LINE, Layout};
use super::story::{Forcing, Story};
use super::{Frame, runs};
use netsplit_base::NodeId;
use netsplit_contract::inspect::FieldValue;
use netsplit_drawing::chip::{Chip, Fill};
use netsplit_drawing::curve::Curve;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::{Label, fitting};
use netsplit_drawing::layout::Placement;
use netsplit_drawing::marks::Head;
use netsplit_drawing::scene::{Anchor, Role, Shape};
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_words as words;

/// Shades the columns that are in both quorums, or says that there are none.
pub(super) fn draw_overlap(sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, layout: &Layout) {
    let is_shown = [story.earlier, story.later].iter().all(|row| row.is_some_and(|row| story.position(row).is_some()));
    let Some(overlap) = story.overlap().filter(|_| is_shown) else { return };
    let Placement { center, radius } = layout.nodes[0];
    let last = layout.cell(story.rows.len() - 1, NodeId(0));
    let bottom = layout.overlap_y.map_or(last.bottom() + 2.0, |y| y + LINE / 2.0 + layout.padding / 3.0);
    let top = center.y - radius * 1.2 - 1.0;
    let mut widest: Option<Area> = None;
    for run in runs(overlap.iter()) {
        let area = Area { top, height: bottom - top, ..layout.cells(0, run).inset(-layout.gutter()) };
        sheet.push(rounded(area, 10.0).filled(Role::Line).faded(0.14));
        sheet.describe(area.inset(4.0), || format!("overlap:{}", run.0.index()), || frame.word("overlap"));
        widest = widest.filter(|widest| widest.width >= area.width).or(Some(area));
    }
    let Some(y) = layout.overlap_y else { return };
    let keys = if overlap.is_empty() { ["gap", "gap.short"] } else { ["overlap", "overlap.short"] };
    let labels = keys.map(|key| Label::new(frame.word(key), if layout.is_narrow { 12.0 } else { 13.0 }, Role::Ink).bold());
    if let Some(label) = fitting(labels, frame.options.width - 4.0, LINE) {
        let at = inside(frame, Point::new(widest.unwrap_or(layout.table).middle().x, y), label.width() / 2.0);
        sheet.write(&label, at, Anchor::Middle);
    }
}

/// Frames the forcing vote, names it, and draws an arrow to the promise that reports it.
pub(super) fn draw_forcing_vote(sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, layout: &Layout) -> Option<()> {
    let Forcing { row, acceptor, is_ignored } = story.forcing?;
    let (from, to) = (story.position(row)?, story.position(story.later?)?);
    let ring = (layout.padding * 0.45).max(1.5);
    let (vote, promise) = (layout.cell(from, acceptor).inset(-ring), layout.cell(to, acceptor));
    let width = if vote.height < 50.0 { 2.0 } else { 3.0 };
    sheet.push(rounded(vote, 6.0 + ring).outlined(Role::Ink, width));
    if !layout.has_mark {
        return Some(());
    }
    let tip = Point::new(promise.middle().x, promise.top);
    if to == from + 1 {
        sheet.arrow(Point::new(tip.x, vote.bottom()), tip, Role::Ink, width, Head::Filled);
    } else {
        // The line passes the rows between them in the gutter.
        let (x, y, bend) = (promise.right() + layout.gutter(), vote.middle().y, tip.y - 14.0);
        let corners = [(vote.right(), y), (x, y), (x, bend), (tip.x, bend), (tip.x, bend + 4.0)];
        sheet.push(Shape::polyline(corners.map(|(x, y)| Point::new(x, y)).into()).outlined(Role::Ink, 2.0));
        sheet.arrow(tip.by(0.0, -12.0), tip, Role::Ink, 2.0, Head::Filled);
    }
    let text = match is_ignored {
        true => frame.say("ignores", &[("proposer", &frame.name(story.later?.attempt.proposer))]),
        false => frame.about("forces", row.vote()?.value, 0),
    };
    let chip = Chip::fitting([text], Fill::Solid(Role::Ink), frame.options.width - 2.0, 18.0)?;
    chip.draw(sheet, inside(frame, Point::new(tip.x, vote.top - 8.0), chip.width() / 2.0), Anchor::Middle);
    Some(())
}

/// Draws the promise that reported the forcing vote, while its proposer waits for votes.
pub(super) fn draw_report(sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, layout: &Layout) -> Option<()> {
    let (Forcing { row, acceptor, .. }, attempt) = (story.forcing?, story.later?.attempt);
    let proposer = attempt.proposer;
    if attempt.ended_us.is_some() {
        return None;
    }
    let (node, source) = (layout.nodes[proposer.index()], layout.nodes[acceptor.index()]);
    let side = if source.center.x < node.center.x { -1.0 } else { 1.0 };
    let (start, tip) = (source.center.by(0.0, -source.radius - 1.0), node.center.by(side * (node.radius + 9.0), 0.0));
    let (corner, width) = (Point::new(start.x, tip.y), if node.radius < Placement::NAMED { 2.0 } else { 3.0 });
    let way = Area::around(corner.towards(tip, 0.5), (tip.x - corner.x).abs() / 2.0, 4.0);
    if (start.x - tip.x) * side > 30.0 && sheet.is_free(way) {
        let reach = (way.width - 16.0).min(start.y - tip.y).min(60.0);
        let (from, to) = (corner.by(0.0, reach), corner.by(-side * reach, 0.0));
        let bend = Curve::around(from, corner, to).points();
        sheet.push(Shape::polyline([start].into_iter().chain(bend).collect()).outlined(Role::Ink, width));
        sheet.arrow(to.by(side, 0.0), tip, Role::Ink, width, Head::Filled);
        sheet.reserve(way);
        sheet.reserve(Area::around(start.towards(corner, 0.5), 3.0, (start.y - corner.y) / 2.0));
    } else {
        let (from, to) = layout.ends(acceptor, proposer, 0.0);
        // The arrow stops short of the proposer's ballot.
        let mut tips = (0..8).map(|steps| to.along(to.direction(from), 3.0 * f64::from(steps)));
        let tip = tips.find(|tip| sheet.is_free(Area::around(*tip, 1.0, 1.0))).unwrap_or(to);
        sheet.arrow(from, tip, Role::Ink, width, Head::Filled);
        (0..=20).for_each(|n| sheet.reserve(Area::around(from.towards(to, f64::from(n) / 20.0), 2.0, 2.0)));
    }
    let vote = row.vote()?;
    let title = frame.say("report.title", &[("acceptor", &frame.name(acceptor)), ("proposer", &frame.name(proposer))]);
    let size = if node.radius < Placement::TITLED { 13.0 } else { 14.0 };
    let label = Label::new(title, 13.0, Role::Muted).line(frame.about("report", vote.value, vote.ballot), size, Role::Ink).bold();
    let beside = |side: f64, down: f64| {
        (node.center.by(side * (node.radius + 16.0), down), if side < 0.0 { Anchor::End } else { Anchor::Start })
    };
    let outside = (Point::new(start.x + side * 10.0, tip.y), beside(side, 0.0).1);
    let places = [beside(side, -28.0), beside(side, -23.0), outside, beside(-side, 0.0), beside(side, -8.0)];
    sheet.label(&label, &places).map(|_| ())
}

/// The same reason for screen readers.
pub(super) fn sentences(frame: &Frame<'_>, story: &Story<'_>) -> Vec<String> {
    let overlap = story.overlap().map(|overlap| match overlap.is_empty() {
        true => frame.word("gap"),
        false => {
            let nodes = words::field_value(frame.options.lang, &FieldValue::Nodes(overlap.iter().collect()), &frame.names);
            frame.say("overlap.long", &[("nodes", &nodes)])
        }
    });
    let forcing = story.forcing.zip(story.later).and_then(|(Forcing { row, acceptor, is_ignored }, later)| {
        let text = frame.about(if is_ignored { "ignores.long" } else { "forces.long" }, row.vote()?.value, row.attempt.ballot);
        Some(text.replace("{proposer}", &frame.name(later.attempt.proposer)).replace("{acceptor}", &frame.name(acceptor)))
    });
    overlap.into_iter().chain(forcing).collect()
}

/// The nearest point at which something of twice this width stays on the stage.
fn inside(frame: &Frame<'_>, at: Point, half_width: f64) -> Point {
    Point::new(at.x.min(frame.options.width - half_width - 1.0).max(half_width + 1.0), at.y)
}
