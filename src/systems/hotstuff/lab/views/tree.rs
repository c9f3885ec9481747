//! The heads of the columns, the blocks, and the arrows to their parents.

use super::frame::{Frame, hue};
use super::jobs::Job;
use super::layout::{Column, Layout, Placed};
use netsplit_base::sorted;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::{Label, fitting};
use netsplit_drawing::marks::Head;
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape};
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_words as words;

/// The least height of a block that shows its certificate below its job, pixels.
pub(super) const CERTIFIED_HEIGHT: f64 = 60.0;

pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout, jobs: &[Job]) {
    draw_columns_and_arrows(sheet, frame, layout);
    for placed in &layout.placed {
        draw_block(sheet, frame, placed, layout.block(placed), jobs.iter().find(|job| job.block == placed.block.id));
    }
}

pub(super) fn draw_columns_and_arrows(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout) {
    let titles = Label::new(frame.word("head.view"), 12.0, Role::Muted).line(frame.word("head.leader"), 12.0, Role::Muted);
    sheet.write(&titles, Point::new(layout.head.left + 3.0, layout.head.middle().y), Anchor::Start);
    for (index, column) in layout.columns.iter().enumerate() {
        draw_column(sheet, frame, layout, *column, layout.column(index));
    }
    // Dead branches lie below the others where arrows meet.
    layout.placed.iter().rev().for_each(|placed| draw_arrow(sheet, frame, layout, placed));
}

fn draw_column(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout, column: Column, area: Area) {
    let (Column { first, last, hides_blocks, .. }, newest) = (column, frame.newest_view());
    let ink = if first == last && last <= newest { Role::Ink } else { Role::Muted };
    let size = if layout.head.height >= 36.0 { 15.0 } else { 12.0 };
    let [from, to] = [first, last].map(|view| view.to_string());
    let title = if first == last { from.clone() } else { format!("{from}–{to}") };
    let leader = frame.config.leader(first);
    let has_leader = first > 0 && !hides_blocks && (first..=last).all(|view| frame.config.leader(view) == leader);
    let leader = if has_leader { frame.name(leader) } else { if hides_blocks { "…" } else { " " }.to_owned() };
    let title = Label::new(title, if first == last { size } else { 12.0 }, ink);
    let title = if first == last { title.bold() } else { title };
    let stacked = Label::new(format!("{from}–"), 12.0, ink).line(&to, 12.0, ink);
    let labels = [title.line(leader, 12.0, Role::Muted)].into_iter().chain((first < last).then_some(stacked));
    if let Some(label) = fitting(labels, area.width - 2.0, layout.head.height) {
        sheet.write(&label, Point::new(area.middle().x, layout.head.middle().y), Anchor::Middle);
    }

    let band = Area { left: area.left + 1.0, width: area.width - 2.0, ..area.split_top(layout.tree.bottom() - area.top).0 };
    if first == newest {
        sheet.push(rounded(band, 8.0).filled(Role::Line).faded(0.14));
    } else if first > 0 && first < newest && !hides_blocks && frame.blocks.of_view(first).is_empty() {
        let gap = Area { top: layout.tree.top, height: layout.tree.height, ..band };
        sheet.push(rounded(gap, 6.0).stroked(Role::Line, 1.5, Dash::Dotted));
        if let Some(label) = fitting([Label::new(frame.word("gap"), 12.0, Role::Muted)], gap.width, gap.height / 2.0 - 2.0) {
            sheet.label(&label, &[(Point::new(gap.middle().x, gap.bottom() - 9.0), Anchor::Middle)]);
        }
        let key = if first == last { "gap.one" } else { "gap.several" };
        sheet.describe(gap, || format!("gap:{first}"), || frame.say(key, &[("first", &from), ("last", &to)]));
    }
}

/// Draws the arrow from a block to its parent. It is dotted from where it enters a column of hidden blocks.
fn draw_arrow(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout, placed: &Placed) {
    let (block, area) = (placed.block, layout.block(placed));
    if block.id.view == 0 {
        return;
    }
    let (role, width) = match placed.is_dead {
        true => (Role::Line, 1.0),
        false => (if frame.is_disputed(block.id) { Role::Violated } else { Role::Ink }, if layout.is_narrow { 1.0 } else { 1.5 }),
    };
    let (start, target) = (Point::new(area.left, area.middle().y), placed.ancestor.and_then(|id| layout.find(id)));
    let hidden = layout.column_of(block.parent.view);
    let tip = target
        .map(|it| layout.block(it))
        .map_or(Point::new(hidden.middle().x, start.y), |it| Point::new(it.right(), it.middle().y));
    let bend = tip.x + layout.gutter() * 1.3;
    let way = |from: Point| vec![from, Point::new(bend, from.y), Point::new(bend, tip.y)];
    if placed.ancestor == Some(block.parent) {
        sheet.push(Shape::polyline(way(start)).outlined(role, width));
        return sheet.arrow(Point::new(bend, tip.y), tip, role, width, Head::Filled);
    }
    let entry = Point::new(hidden.right() - layout.gutter(), start.y);
    sheet.arrow(start, entry, role, width, Head::Filled);
    sheet.push(Shape::polyline([way(entry.by(-4.0, 0.0)), vec![tip]].concat()).stroked(role, 2.0, Dash::Dotted));
}

fn draw_block(sheet: &mut Sheet, frame: &Frame<'_>, placed: &Placed, area: Area, job: Option<&Job>) {
    let (id, is_committed) = (placed.block.id, frame.is_committed(placed.block.id));
    let fill = match placed.block.is_certified {
        _ if is_committed => Fill::Solid(hue(id)),
        _ if placed.is_dead => Fill::Dashed(Role::Line),
        true => Fill::Tinted(hue(id)),
        false => Fill::Dashed(hue(id)),
    };
    sheet.panel(area, fill);
    if frame.is_disputed(id) {
        sheet.push(rounded(area.inset(-(area.height.min(area.width) * 0.06).min(3.5)), 9.0).outlined(Role::Violated, 2.5));
    }

    let mut room = area;
    if job.is_some() && placed.block.is_certified && area.height >= CERTIFIED_HEIGHT {
        let (above, below) = area.split_top(area.height * 0.62);
        draw_certificate(sheet, frame, placed, below);
        room = above;
    }

    let (ink, muted) = (fill.ink(), if is_committed || placed.is_dead { fill.ink() } else { Role::Ink });
    let (content, has_request) = (frame.content(id), id.digest.request.is_some());
    let title = |text: &str, size| if has_request { Label::new(text, size, ink).bold() } else { Label::new(text, size, ink) };
    let large = (area.height * 0.36).clamp(12.0, if has_request { 22.0 } else { 15.0 }).floor();
    let mut titles = vec![title(&content, large), title(&content, 12.0), title(if has_request { "…" } else { "–" }, 12.0)];
    if frame.blocks.of_view(id.view).len() > 1 {
        let name = frame.block_name(id);
        let (both, brief) = (format!("{name}: {content}"), if has_request { format!("{name} {content}") } else { name });
        titles.splice(0..0, [title(&both, large), title(&both, 12.0), title(&brief, 12.0)]);
    }
    let states = state(frame, placed);
    let full = titles.iter().flat_map(|title| states.iter().map(|state| title.clone().line(state, 12.0, muted)));
    let with_job = job.map(|job| job_labels(job, fill, area)).unwrap_or_default();
    if let Some(label) = fitting(with_job.into_iter().chain(full).chain(titles.clone()), room.width - 2.0, room.height + 1.0) {
        sheet.write(&label, room.middle(), Anchor::Middle);
    }
    let shape_id = || format!("block:{}", frame.block_name(id));
    sheet.describe(area, shape_id, || match job {
        Some(job) => format!("{}. {}, {}", sentence(frame, placed, &states[0]), job.title, job.detail),
        None => sentence(frame, placed, &states[0]),
    });
}

/// Draws a block's certificate as a tag, which may overhang a narrow block.
pub(super) fn draw_certificate(sheet: &mut Sheet, frame: &Frame<'_>, placed: &Placed, area: Area) {
    let title = frame.word("pin.certificate");
    let [votes, short] = ["signed", "signed.short"].map(|key| frame.numbered(key, frame.config.quorum() as u64));
    let labels = [
        Label::new(&title, 15.0, Role::Ink).bold().line(&votes, 13.0, Role::Ink),
        Label::new(&title, 12.0, Role::Ink).line(&short, 12.0, Role::Ink),
        Label::new(&title, 12.0, Role::Ink),
    ];
    let widest = area.width * 1.16;
    let Some(label) = fitting(labels, widest - 2.0, area.height - 4.0) else { return };
    let tag = Area::around(area.middle(), (label.width() + 24.0).min(widest) / 2.0, label.height() / 2.0 + 2.0);
    sheet.panel(tag, Fill::Hollow(Role::Ink));
    sheet.write(&label, tag.middle(), Anchor::Middle);
    sheet.describe(tag, || format!("certificate:{}", frame.block_name(placed.block.id)), || format!("{title}: {votes}"));
}

/// The labels for a block with a job, largest first.
fn job_labels(job: &Job, fill: Fill, area: Area) -> Vec<Label> {
    let (hue, ink) = if matches!(fill, Fill::Solid(_)) { (fill.ink(), fill.ink()) } else { (job.hue, Role::Ink) };
    let width = area.width * 0.9;
    let title = Label::new(&job.title, 20.0, hue).bold().flowed(width);
    vec![title.clone().paragraph(&job.detail, 14.0, ink, false, width), title, Label::new(&job.title, 12.0, hue).flowed(width)]
}

/// Alternative texts for how far a block has come, longest first. Votes count once the next leader has them.
pub(super) fn state(frame: &Frame<'_>, Placed { block, is_dead, .. }: &Placed) -> Vec<String> {
    let texts = |key: &str| vec![frame.word(key), frame.word(&format!("{key}.short"))];
    match block.is_certified {
        _ if block.id.view == 0 => vec![String::new()],
        _ if frame.is_committed(block.id) => texts("state.committed"),
        _ if *is_dead => texts("state.dead"),
        true => texts("state.certified"),
        false if frame.tip().is_some_and(|tip| tip.id.view > block.id.view) => texts("state.uncertified"),
        false => {
            let votes = frame.faces().map(|face| face.tally.of(block.id).signers().count()).max().unwrap_or(0).to_string();
            let all = frame.config.quorum().to_string();
            let [long, medium] = ["state.votes", "state.votes.short"].map(|key| frame.say(key, &[("n", &votes), ("all", &all)]));
            vec![long, medium, format!("{votes}/{all}")]
        }
    }
}

/// A block for screen readers.
pub(super) fn sentence(frame: &Frame<'_>, placed: &Placed, state: &str) -> String {
    let id = placed.block.id;
    if id.view == 0 {
        return frame.word("genesis.long");
    }
    let mut committers: Vec<_> = frame.committers(id).collect();
    sorted::sort_by(&mut committers, Ord::cmp);
    let nodes = words::render::nodes(frame.options.lang, &committers, frame.names.nodes);
    let key = if frame.is_disputed(id) { "state.disputed" } else { "state.committed-by" };
    let state = if committers.is_empty() { state.to_owned() } else { frame.say(key, &[("nodes", &nodes)]) };
    let [block, parent] = [id, placed.block.parent].map(|id| frame.block_name(id));
    let (leader, content) = (frame.name(frame.config.leader(id.view)), frame.content(id));
    frame.say("block", &[("block", &block), ("leader", &leader), ("content", &content), ("parent", &parent), ("state", &state)])
}

/// The first sentence of the picture's summary.
pub(super) fn summary(frame: &Frame<'_>) -> String {
    let view = frame.newest_view();
    frame.say("summary", &[("n", &view.to_string()), ("leader", &frame.name(frame.config.leader(view)))])
}
