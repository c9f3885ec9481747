//! The picture of HotStuff: one tree of blocks with views as columns, and below it the replicas. Where their
//! progress matters, each has a row of pins.
//!
//! [`frame`] reads the run, [`reasons`] finds out why a block is committed or not, and [`layout`] gives everything its place.
//! [`chain`] is a low form of the tree for the playground.

pub(super) mod chain;
mod frame;
mod jobs;
mod layout;
mod reasons;
mod rows;
mod tree;

use self::frame::Frame;
use self::layout::Layout;
use netsplit_drawing::layout::Naming;
use netsplit_drawing::scene::Scene;
use netsplit_drawing::sheet::Sheet;
use netsplit_toolkit::{Axis, Tab, View, ViewInput};

/// The view.
pub(super) const BLOCKS: View = View { id: "blocks", tab: Tab::First, axis: Axis::None, draw };

fn draw(input: &ViewInput<'_>) -> Scene {
    let mut sheet = Sheet::new(input.options);
    let Some(frame) = Frame::new(input) else { return sheet.finish(String::new()) };
    let has_pins = rows::need_pins(&frame);
    let jobs = if has_pins { Vec::new() } else { jobs::find(&frame) };
    // A lone first block does not say yet how many will follow.
    let is_lone = jobs.len() == 1 && frame.tip().is_some_and(|tip| tip.id == jobs[0].block);
    let reasons = if is_lone { Vec::new() } else { reasons::find(&frame) };
    let mut rows = rows::find(&frame);
    if rows.len() > layout::rows_that_fit(input.options) {
        rows = rows::grouped(rows);
    }
    let layout = Layout::new(&frame, &reasons, has_pins.then_some(rows.len()));

    tree::draw(&mut sheet, &frame, &layout, &jobs);
    reasons::draw(&mut sheet, &reasons, &layout);
    if has_pins {
        rows::draw(&mut sheet, &frame, &rows, &layout);
    } else {
        rows::draw_names(&mut sheet, &frame, &rows, layout.rows, jobs.first().map(|job| job.block));
    }

    let summary = || {
        let reasons = reasons.iter().map(|reason| reason.texts[0].clone());
        [tree::summary(&frame)].into_iter().chain(reasons).collect::<Vec<_>>().join(". ") + "."
    };
    sheet.finish(if input.options.naming == Naming::Full { summary() } else { String::new() })
}
