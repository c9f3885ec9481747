//! The map: each region with its role and its faults, and the lag on the links between them.

mod links;
mod regions;

use super::frame::Frame;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::layout::Placement;
use netsplit_drawing::scene::{Anchor, Role, Scene};
use netsplit_drawing::sheet::Sheet;
use netsplit_router::views::map::atlas::Atlas;
use netsplit_router::views::map::land;
use netsplit_toolkit::{Axis, Tab, View, ViewInput};

/// The view.
pub(crate) const VIEW: View = View { id: "world", tab: Tab::First, axis: Axis::None, draw };

/// The color of replication.
const DATA: Role = Role::Epoch(0);
/// Up to this many regions, all links are drawn.
const FEW: usize = 5;

/// The world, cropped to the regions and their users.
struct Stage {
    area: Area,
    atlas: Atlas,
    /// The position of each region.
    spots: Vec<Placement>,
}

impl Stage {
    fn new(frame: &Frame<'_>) -> Stage {
        let (area, count) =
            (Area { left: 0.0, top: 0.0, width: frame.options.width, height: frame.options.height }, frame.config.region_count());
        // The links need room above the regions, and the names below them.
        let (side, above) = if count <= 3 { (0.15, 0.35) } else { (0.08, 0.15) };
        let regions = || frame.config.regions().iter().map(|region| frame.place(region));
        let places = regions().chain(frame.config.routing.users.iter().map(|user| user.place));
        let atlas =
            Atlas::cropped(places, Area::around(area.middle(), area.width * (0.5 - side), area.height * (0.5 - above)), 2.0);
        let radius = (area.height / 20.0).min(area.width / 50.0).clamp(6.0, if count > FEW { 8.0 } else { 12.0 });
        Stage { area, spots: atlas.spots(regions().map(|place| (place, radius)), area), atlas }
    }
}

fn draw(input: &ViewInput<'_>) -> Scene {
    let mut sheet = Sheet::new(input.options);
    let Some(frame) = &Frame::new(input) else { return sheet.finish(String::new()) };
    let (stage, sides) = (Stage::new(frame), frame.actors().sides(frame.run));
    stage.atlas.draw_land(&mut sheet, stage.area);
    sheet.label(&Label::new(land::SOURCE, 12.0, Role::Muted), &[(Point::new(stage.area.right() - 4.0, 9.0), Anchor::End)]);
    regions::label(&mut sheet, frame, &stage, &sides);
    if input.options.shows("link") {
        links::draw(&mut sheet, frame, &stage);
    }
    regions::draw(&mut sheet, frame, &stage, &sides);
    sheet.finish(frame.numbered("summary", frame.config.region_count() as u64))
}
