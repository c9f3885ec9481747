//! The newest blocks, as a strip below the playground's ring of replicas. A bracket marks the three that a commit needs.
//!
//! A block with a request has the color of its view, as its proposal and its votes have in the ring. Empty blocks stay pale.

use super::frame::Frame;
use super::layout::{Layout, Placed};
use super::{reasons, tree};
use crate::core::block::BlockId;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::{Label, fitting};
use netsplit_drawing::layout::{Naming, ViewOptions};
use netsplit_drawing::scene::{Anchor, Role, Scene, Shape};
use netsplit_drawing::sheet::Sheet;
use netsplit_toolkit::ViewInput;
use netsplit_toolkit::replicated::text::op_text;

pub(crate) fn draw(input: &ViewInput<'_>) -> Option<Scene> {
    let options = input.options;
    let height = strip_height(options)?;
    let frame = Frame::new(input)?;
    let mut reasons = reasons::find(&frame);
    reasons.truncate(1);
    let layout = Layout::strip(&frame, &reasons, height);
    let mut sheet = Sheet::new(options);
    sheet.push(
        Shape::line(Point::new(layout.head.left, 2.0), Point::new(layout.head.right(), 2.0)).outlined(Role::Line, 1.0).faded(0.3),
    );
    tree::draw_columns_and_arrows(&mut sheet, &frame, &layout);
    for placed in &layout.placed {
        draw_block(&mut sheet, &frame, placed, layout.block(placed));
    }
    reasons::draw(&mut sheet, &reasons, &layout);
    let summary = if options.naming == Naming::Full { tree::summary(&frame) + "." } else { String::new() };
    Some(Scene { height, ..sheet.finish(summary) })
}

/// In the highest strip, both branches of a fork tell their blocks' states. `None` if the ring needs the whole stage.
fn strip_height(stage: &ViewOptions) -> Option<f64> {
    match (stage.width, stage.height) {
        (600.0.., 410.0..) => Some(136.0),
        (300.0.., 400.0..) => Some(104.0),
        (300.0.., 340.0..) => Some(96.0),
        (300.0.., 300.0..) | (700.0.., 265.0..) => Some(76.0),
        _ => None,
    }
}

fn draw_block(sheet: &mut Sheet, frame: &Frame<'_>, placed: &Placed, area: Area) {
    let id = placed.block.id;
    let fill = fill(frame, placed);
    sheet.panel(area, fill);

    let mut room = area;
    if placed.block.is_certified && id.view > 0 && area.height >= tree::CERTIFIED_HEIGHT {
        let (above, below) = area.split_top(area.height * 0.6);
        tree::draw_certificate(sheet, frame, placed, below);
        room = above;
    }

    let states = tree::state(frame, placed);
    let labels = tree::with_states(titles(frame, id, fill.ink()), &states, fill.ink());
    if let Some(label) = fitting(labels, room.width - 2.0, room.height + 1.0) {
        sheet.write(&label, room.middle(), Anchor::Middle);
    }
    sheet.describe(area, || format!("block:{}", frame.block_name(id)), || tree::sentence(frame, placed, &states[0]));
}

fn fill(frame: &Frame<'_>, placed: &Placed) -> Fill {
    let id = placed.block.id;
    let has_request = id.digest.request.is_some();
    let hue = if has_request { Role::epoch(id.view) } else { Role::Muted };
    if frame.is_disputed(id) {
        Fill::Solid(Role::Violated)
    } else if frame.is_committed(id) {
        if has_request { Fill::Solid(hue) } else { Fill::Tinted(hue) }
    } else if placed.is_dead {
        Fill::Dashed(Role::Line)
    } else if placed.block.is_certified {
        Fill::Hollow(hue)
    } else {
        Fill::Dashed(hue)
    }
}

/// A block's content, longest first. Captions know a request by its label, and the ring's clients by its operation.
fn titles(frame: &Frame<'_>, id: BlockId, ink: Role) -> Vec<Label> {
    let content = frame.content(id);
    if id.digest.request.is_none() {
        return vec![Label::new(content, 12.0, ink), Label::new("–", 12.0, ink)];
    }
    let mut titles = Vec::new();
    if let Some(request) = frame.faces().find_map(|face| face.tree.get(id)?.request) {
        titles.push(Label::new(format!("{content}: {}", op_text(&request.op().into())), 12.0, ink).bold());
    }
    titles.extend([15.0, 12.0].map(|size| Label::new(&content, size, ink).bold()));
    titles
}
