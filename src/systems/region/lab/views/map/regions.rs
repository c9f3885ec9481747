//! The regions as circles, each with its name and its state in words.

use super::{DATA, FEW, Frame, Stage};
use netsplit_base::{NodeId, sorted};
use netsplit_contract::inspect::NodeStatus;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::label::Label;
use netsplit_drawing::layout::{NARROW, Placement};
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

/// Shades the sides of a partition, and writes the names with as much of the state as has room. Selected regions come first.
pub(super) fn label(sheet: &mut Sheet, frame: &Frame<'_>, stage: &Stage, sides: &[Vec<NodeId>]) {
    for (region, spot) in (0..).zip(&stage.spots) {
        let area = Area::around(spot.center, spot.radius + 2.0, spot.radius + 2.0);
        side_of(frame, sides, region).into_iter().for_each(|side| sheet.tint_side(area.inset(-4.0), side));
        sheet.reserve(area);
    }
    let size = if stage.spots.len() > FEW || stage.area.width < NARROW { 12.0 } else { 17.0 };
    let mut regions = Vec::from_iter(frame.config.regions().iter());
    sorted::sort_by_key(&mut regions, |region| (!frame.is_selected(*region), !is_troubled(frame, *region)));
    for region in regions {
        let (spot, state) = (stage.spots[usize::from(region)], state(frame, sides, region));
        let name = Label::new(frame.region_name(region), size, Role::Ink).bold();
        // The outline of a selected region lets its name stand further away.
        let gaps = if frame.is_selected(region) { &[10.0, 26.0, 42.0, 58.0][..] } else { &[10.0] };
        for lines in (0..=state.len()).rev() {
            let label = state[..lines].iter().fold(name.clone(), |label, line| label.line(line, size.min(14.0), Role::Ink));
            let ring = |gap: &f64| {
                let [right, left, above, below] = beside(spot.center, spot.radius + gap, label.height());
                [below, left, right, above, (below.0, Anchor::Start), (below.0, Anchor::End)]
            };
            if sheet.label(&label, &Vec::from_iter(gaps.iter().flat_map(ring))).is_some() {
                break;
            }
        }
    }
}

pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, stage: &Stage, sides: &[Vec<NodeId>]) {
    for (region, &spot) in (0..).zip(&stage.spots) {
        let node = frame.config.node(region);
        draw_highlight(sheet, frame.actors(), node, spot, &circle);
        sheet.push(circle(Placement { radius: spot.radius + 2.0, ..spot }).filled(Role::Paper));
        let is_well = frame.works(region) && !frame.is_cut_off(region);
        sheet.push(if is_well { circle(spot).filled(DATA) } else { circle(spot).outlined(Role::Ink, 2.0) });
        draw_status(sheet, frame.status(region), spot);
        let text = || joined([frame.name(node)].into_iter().chain(state(frame, sides, region)), ", ");
        sheet.describe(Area::around(spot.center, spot.radius, spot.radius), || Selectable::Node(node).id(), text);
    }
}
