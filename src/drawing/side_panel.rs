//! One side of a partition: a gray panel with its name.

use super::arrangement::Panel;
use super::geometry::Area;
use super::labels::Labels;
use super::layout::ViewOptions;
use super::scene::{Anchor, Dash, Role, Scene, Shape};
use crate::words;

/// Draws a side with the first of the `shares` that fits. While the partition is not applied yet, its outline is dashed.
pub(crate) fn draw(scene: &mut Scene, labels: &mut Labels, options: &ViewOptions, panel: &Panel, shares: &[String]) {
    let Some(side) = panel.side else { return };
    let area = panel.area;
    let ground = Shape::rect(area.corner(), area.width, area.height, (area.width.min(area.height) / 8.0).min(14.0));
    scene.push(ground.clone().filled(Role::Raised));
    if options.draft.is_some() {
        scene.push(ground.stroked(Role::Muted, 1.5, Dash::Dashed));
    } else if options.hueless {
        scene.push(ground.outlined(Role::Line, 1.0));
    }
    if panel.header() > 0.0 {
        label(labels, panel, words::side_letter(options.lang, side), shares);
    }
}

fn label(labels: &mut Labels, panel: &Panel, name: String, shares: &[String]) {
    let (indent, down, size) = if panel.header() > 40.0 { (18.0, 22.0, 16.0) } else { (9.0, 12.0, 13.0) };
    let at = panel.area.corner().by(indent, down);
    let name = Shape::text(at, name, size).anchored(Anchor::Start).bold();
    let places = [at.by(name.area().width + 10.0, 1.0), at.by(0.0, size + 2.0)];
    let header = Area { height: panel.header() + 6.0, ..panel.area }.inset(2.0);
    labels.put_within(header, vec![name]);
    for (share, at) in shares.iter().flat_map(|share| places.map(|at| (share, at))) {
        let text = Shape::text(at, share, f64::max(size - 3.0, 12.0)).filled(Role::Muted).anchored(Anchor::Start);
        if labels.put_within(header, vec![text]) {
            return;
        }
    }
}
