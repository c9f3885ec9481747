//! The heads of the columns, the blocks, and the arrows to their parents.

use super::frame::{Frame, hue};
use super::jobs::Job;
use super::layout::{Column, Layout, Placed};
use crate::core::block::BlockId;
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
        let area = layout.column(index);
        if let Some(label) = column_head(frame, *column, area.width - 2.0, layout.head.height) {
            sheet.write(&label, Point::new(area.middle().x, layout.head.middle().y), Anchor::Middle);
        }
        draw_column(sheet, frame, layout, *column, area);
    }
    // Dead branches lie below the others where arrows meet.
    for placed in layout.placed.iter().rev() {
        draw_arrow(sheet, frame, layout, placed);
    }
}

/// A column's view above its leader. A range of views that is too wide takes both lines.
fn column_head(frame: &Frame<'_>, column: Column, width: f64, height: f64) -> Option<Label> {
    let Column { first, last, .. } = column;
    let leader = leader_text(frame, column);
    if first == last {
        let ink = if first <= frame.newest_view() { Role::Ink } else { Role::Muted };
        let size = if height >= 36.0 { 15.0 } else { 12.0 };
        return fitting([Label::new(first.to_string(), size, ink).bold().line(leader, 12.0, Role::Muted)], width, height);
    }
    let with_leader = Label::new(format!("{first}–{last}"), 12.0, Role::Muted).line(leader, 12.0, Role::Muted);
    let stacked = Label::new(format!("{first}–"), 12.0, Role::Muted).line(last.to_string(), 12.0, Role::Muted);
    fitting([with_leader, stacked], width, height)
}

/// The leader of all views of a column. It is blank if they have none in common.
fn leader_text(frame: &Frame<'_>, Column { first, last, hides_blocks, .. }: Column) -> String {
    if hides_blocks {
        return "…".to_owned();
    }
    let leader = frame.config.leader(first);
    let leads_all = first > 0 && (first..=last).all(|view| frame.config.leader(view) == leader);
    if leads_all { frame.name(leader) } else { " ".to_owned() }
}

/// Tints the column of the newest view, and marks an earlier one without blocks as a gap.
fn draw_column(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout, column: Column, area: Area) {
    let newest = frame.newest_view();
    let band = Area { left: area.left + 1.0, width: area.width - 2.0, ..area.split_top(layout.tree.bottom() - area.top).0 };
    let is_empty = !column.hides_blocks && frame.blocks.of_view(column.first).is_empty();
    if column.first == newest {
        sheet.push(rounded(band, 8.0).filled(Role::Line).faded(0.14));
    } else if is_empty && (1..newest).contains(&column.first) {
        draw_gap(sheet, frame, column, Area { top: layout.tree.top, height: layout.tree.height, ..band });
    }
}

fn draw_gap(sheet: &mut Sheet, frame: &Frame<'_>, Column { first, last, .. }: Column, gap: Area) {
    sheet.push(rounded(gap, 6.0).stroked(Role::Line, 1.5, Dash::Dotted));
    if let Some(label) = fitting([Label::new(frame.word("gap"), 12.0, Role::Muted)], gap.width, gap.height / 2.0 - 2.0) {
        sheet.label(&label, &[(Point::new(gap.middle().x, gap.bottom() - 9.0), Anchor::Middle)]);
    }
    let key = if first == last { "gap.one" } else { "gap.several" };
    let sentence = || frame.say(key, &[("first", &first.to_string()), ("last", &last.to_string())]);
    sheet.describe(gap, || format!("gap:{first}"), sentence);
}

/// Draws the arrow from a block to its parent. It is dotted from where it enters a column of hidden blocks.
fn draw_arrow(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout, placed: &Placed) {
    let block = placed.block;
    if block.id.view == 0 {
        return;
    }
    let role = arrow_color(frame, placed);
    let width = if placed.is_dead || layout.is_narrow { 1.0 } else { 1.5 };
    let area = layout.block(placed);
    let start = Point::new(area.left, area.middle().y);
    let parents_column = layout.column_of(block.parent.view);
    let tip = match placed.ancestor.and_then(|id| layout.find(id)) {
        Some(ancestor) => {
            let target = layout.block(ancestor);
            Point::new(target.right(), target.middle().y)
        }
        None => Point::new(parents_column.middle().x, start.y),
    };
    // The arrow changes its lane just before its tip.
    let first_bend = Point::new(tip.x + layout.gutter() * 1.3, start.y);
    let second_bend = Point::new(first_bend.x, tip.y);
    if placed.ancestor == Some(block.parent) {
        sheet.push(Shape::polyline(vec![start, first_bend, second_bend]).outlined(role, width));
        sheet.arrow(second_bend, tip, role, width, Head::Filled);
    } else {
        let entry = Point::new(parents_column.right() - layout.gutter(), start.y);
        sheet.arrow(start, entry, role, width, Head::Filled);
        sheet.push(Shape::polyline(vec![entry.by(-4.0, 0.0), first_bend, second_bend, tip]).stroked(role, 2.0, Dash::Dotted));
    }
}

fn arrow_color(frame: &Frame<'_>, placed: &Placed) -> Role {
    if placed.is_dead {
        Role::Line
    } else if frame.is_disputed(placed.block.id) {
        Role::Violated
    } else {
        Role::Ink
    }
}

fn draw_block(sheet: &mut Sheet, frame: &Frame<'_>, placed: &Placed, area: Area, job: Option<&Job>) {
    let id = placed.block.id;
    let fill = fill(frame, placed);
    sheet.panel(area, fill);
    if frame.is_disputed(id) {
        let distance = (area.height.min(area.width) * 0.06).min(3.5);
        sheet.push(rounded(area.inset(-distance), 9.0).outlined(Role::Violated, 2.5));
    }

    let mut room = area;
    if job.is_some() && placed.block.is_certified && area.height >= CERTIFIED_HEIGHT {
        let (above, below) = area.split_top(area.height * 0.62);
        draw_certificate(sheet, frame, placed, below);
        room = above;
    }

    let states = state(frame, placed);
    let state_ink = if frame.is_committed(id) || placed.is_dead { fill.ink() } else { Role::Ink };
    let mut labels = job.map_or_else(Vec::new, |job| job_labels(job, fill, area));
    labels.extend(with_states(titles(frame, id, fill.ink(), area.height), &states, state_ink));
    if let Some(label) = fitting(labels, room.width - 2.0, room.height + 1.0) {
        sheet.write(&label, room.middle(), Anchor::Middle);
    }
    let shape_id = || format!("block:{}", frame.block_name(id));
    sheet.describe(area, shape_id, || match job {
        Some(job) => format!("{}. {}, {}", sentence(frame, placed, &states[0]), job.title, job.detail),
        None => sentence(frame, placed, &states[0]),
    });
}

fn fill(frame: &Frame<'_>, placed: &Placed) -> Fill {
    let id = placed.block.id;
    if frame.is_committed(id) {
        Fill::Solid(hue(id))
    } else if placed.is_dead {
        Fill::Dashed(Role::Line)
    } else if placed.block.is_certified {
        Fill::Tinted(hue(id))
    } else {
        Fill::Dashed(hue(id))
    }
}

/// The titles for a block of this height, largest first. A request is bold, and a block with a rival in its view has its name too.
fn titles(frame: &Frame<'_>, id: BlockId, ink: Role, height: f64) -> Vec<Label> {
    let content = frame.content(id);
    let has_request = id.digest.request.is_some();
    let large = (height * 0.36).clamp(12.0, if has_request { 22.0 } else { 15.0 }).floor();
    let title = |text: &str, size| if has_request { Label::new(text, size, ink).bold() } else { Label::new(text, size, ink) };
    let mut titles = Vec::new();
    if frame.blocks.of_view(id.view).len() > 1 {
        let name = frame.block_name(id);
        let both = format!("{name}: {content}");
        let brief = if has_request { format!("{name} {content}") } else { name };
        titles.extend([title(&both, large), title(&both, 12.0), title(&brief, 12.0)]);
    }
    titles.extend([title(&content, large), title(&content, 12.0), title(if has_request { "…" } else { "–" }, 12.0)]);
    titles
}

/// Each title above each text for the block's state, and then the titles alone.
pub(super) fn with_states(titles: Vec<Label>, states: &[String], ink: Role) -> Vec<Label> {
    let mut labels = Vec::new();
    for title in &titles {
        for state in states {
            labels.push(title.clone().line(state, 12.0, ink));
        }
    }
    labels.extend(titles);
    labels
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
    let is_solid = matches!(fill, Fill::Solid(_));
    let hue = if is_solid { fill.ink() } else { job.hue };
    let ink = if is_solid { fill.ink() } else { Role::Ink };
    let width = area.width * 0.9;
    let title = Label::new(&job.title, 20.0, hue).bold().flowed(width);
    vec![title.clone().paragraph(&job.detail, 14.0, ink, false, width), title, Label::new(&job.title, 12.0, hue).flowed(width)]
}

/// Alternative texts for how far a block has come, longest first. Votes count once the next leader has them.
pub(super) fn state(frame: &Frame<'_>, Placed { block, is_dead, .. }: &Placed) -> Vec<String> {
    let texts = |key: &str| vec![frame.word(key), frame.word(&format!("{key}.short"))];
    if block.id.view == 0 {
        vec![String::new()]
    } else if frame.is_committed(block.id) {
        texts("state.committed")
    } else if *is_dead {
        texts("state.dead")
    } else if block.is_certified {
        texts("state.certified")
    } else if frame.tip().is_some_and(|tip| tip.id.view > block.id.view) {
        texts("state.uncertified")
    } else {
        vote_counts(frame, block.id)
    }
}

/// The votes that a block has, of those that it needs, longest text first.
fn vote_counts(frame: &Frame<'_>, id: BlockId) -> Vec<String> {
    let votes = frame.faces().map(|face| face.tally.of(id).signers().count()).max().unwrap_or(0).to_string();
    let all = frame.config.quorum().to_string();
    let args = [("n", &*votes), ("all", &*all)];
    vec![frame.say("state.votes", &args), frame.say("state.votes.short", &args), format!("{votes}/{all}")]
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
    let leader = frame.name(frame.config.leader(id.view));
    let content = frame.content(id);
    frame.say("block", &[("block", &block), ("leader", &leader), ("content", &content), ("parent", &parent), ("state", &state)])
}

/// The first sentence of the picture's summary.
pub(super) fn summary(frame: &Frame<'_>) -> String {
    let view = frame.newest_view();
    frame.say("summary", &[("n", &view.to_string()), ("leader", &frame.name(frame.config.leader(view)))])
}
