//! The regions as circles, each with its name and its state in words.

use super::{DATA, FEW, Frame, Stage};
use netsplit_base::{NodeId, sorted};
use netsplit_contract::inspect::NodeStatus;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::label::Label;
use netsplit_drawing::layout::Placement;
use netsplit_drawing::room::beside;
use netsplit_drawing::scene::{Anchor, Role};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;
use netsplit_drawing::text::joined;
use netsplit_router::views::map::nodes::{circle, draw_highlight, draw_status};
use netsplit_words::{self as words, render};

pub(super) fn is_troubled(frame: &Frame<'_>, region: u8) -> bool {
    !frame.works(region) || frame.is_cut_off(region) || frame.skew_us(region).is_some()
}

fn side_of(frame: &Frame<'_>, sides: &[Vec<NodeId>], region: u8) -> Option<usize> {
    sides.iter().position(|side| side.contains(&frame.config.node(region)))
}

/// The words for a region's state, the most important one first.
fn state(frame: &Frame<'_>, sides: &[Vec<NodeId>], region: u8) -> Vec<String> {
    let fault = match frame.status(region) {
        NodeStatus::Running => frame.is_cut_off(region).then(|| frame.word("cut-off")),
        NodeStatus::Crashed => Some(frame.word("down")),
        status => Some(words::status(frame.lang(), status).to_owned()),
    };
    let role = frame.role(region, None).map(|key| frame.word(key));
    let clock = frame.skew_us(region).map(|us| frame.say("clock", &[("time", &render::signed_duration(frame.lang(), us))]));
    let side = side_of(frame, sides, region).map(|side| words::side_letter(frame.lang(), side));
    [fault, role, clock, side].into_iter().flatten().collect()
}

/// Writes the names with as much of the state as has room, and returns their areas. Selected regions come first.
pub(super) fn label(sheet: &mut Sheet, frame: &Frame<'_>, stage: &Stage, sides: &[Vec<NodeId>]) -> Vec<(NodeId, Area)> {
    let large = if stage.is_playground() { 14.0 } else { 17.0 };
    let size = if stage.spots.len() > FEW || stage.is_narrow() { 12.0 } else { large };
    // A playground's map has no room for the letters of the sides.
    let sides = if stage.is_playground() { &[] } else { sides };
    let mut areas = Vec::new();
    let mut regions = Vec::from_iter(frame.config.regions().iter());
    sorted::sort_by_key(&mut regions, |region| (!frame.is_selected(*region), !is_troubled(frame, *region)));
    for region in regions {
        let spot = stage.spots[usize::from(region)];
        let mut state = state(frame, sides, region);
        let mut name = Label::new(frame.region_name(region), size, Role::Ink).bold();
        if let Some((value, hue)) = stage.present.values.get(usize::from(region)) {
            name = name.line(value, size + 3.0, *hue).bold();
            // The map above the lanes has no room for more than one further line.
            state.truncate(if stage.is_narrow() { 1 } else { 2 });
            state = vec![joined(state, ", ")];
        }
        // The outline of a selected region lets its name stand further away.
        let gaps = if frame.is_selected(region) { &[10.0, 26.0, 42.0, 58.0][..] } else { &[10.0] };
        for lines in (0..=state.len()).rev() {
            let label = state[..lines].iter().fold(name.clone(), |label, line| label.line(line, size.min(14.0), Role::Ink));
            let ring = |gap: &f64| {
                let [right, left, above, below] = beside(spot.center, spot.radius + gap, label.height());
                let first = match spot.center.x / stage.area.width {
                    ..0.2 if stage.is_playground() && !stage.is_narrow() => left,
                    0.8.. if stage.is_playground() && !stage.is_narrow() => right,
                    _ => below,
                };
                [first, below, left, right, above, (below.0, Anchor::Start), (below.0, Anchor::End)]
            };
            if let Some(area) = sheet.label(&label, &Vec::from_iter(gaps.iter().flat_map(ring))) {
                areas.push((frame.config.node(region), area));
                break;
            }
        }
    }
    areas
}

pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, stage: &Stage, sides: &[Vec<NodeId>]) {
    for (region, &spot) in (0..).zip(&stage.spots) {
        let node = frame.config.node(region);
        draw_highlight(sheet, frame.actors(), node, spot, &circle);
        sheet.push(circle(Placement { radius: spot.radius + 2.0, ..spot }).filled(Role::Paper));
        let is_well = frame.works(region) && !frame.is_cut_off(region);
        sheet.push(if is_well { circle(spot).filled(DATA) } else { circle(spot).outlined(Role::Ink, 2.0) });
        draw_status(sheet, frame.status(region), spot);
        let value = stage.present.values.get(usize::from(region)).map(|(value, _)| value.clone());
        let text = || joined([frame.name(node)].into_iter().chain(value).chain(state(frame, sides, region)), ", ");
        sheet.describe(Area::around(spot.center, spot.radius, spot.radius), || Selectable::Node(node).id(), text);
    }
}
