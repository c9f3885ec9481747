//! The map: each region with its role and its faults, the lag on the links between them, and the rift of a partition.
//!
//! In a playground it also has each region's value and what the users get, and it stands above the lanes.

mod links;
mod regions;
mod users;

use super::frame::Frame;
use super::lanes::{self, Present};
use netsplit_base::NodeId;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::lanes::marks;
use netsplit_drawing::layout::{NARROW, Placement, ViewOptions};
use netsplit_drawing::rift::{Obstacle, Rift};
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

/// Up to this many users, a playground shows what each one gets.
const FEW_USERS: usize = 4;
/// A lower picture has no room for the lanes below the map, pixels.
const WITH_LANES_FROM: f64 = 390.0;

/// The world, cropped to the regions and their users.
struct Stage {
    area: Area,
    atlas: Atlas,
    /// The position of each region.
    spots: Vec<Placement>,
    /// Empty unless the map is a playground's.
    present: Present,
    /// The card of each answer.
    cards: Vec<Area>,
}

impl Stage {
    fn new(frame: &Frame<'_>, present: Present) -> Stage {
        let area = Area { left: 0.0, top: 0.0, width: frame.options.width, height: frame.options.height };
        let count = frame.config.region_count();
        // The links need room above the regions, and the names below them.
        let (side, above) = if count <= 3 { (0.15, 0.35) } else { (0.08, 0.15) };
        let mut inner = Area::around(area.middle(), area.width * (0.5 - side), area.height * (0.5 - above));
        if !present.values.is_empty() {
            // A wide map has the outer regions' names beside them, so the regions can stand lower.
            let (across, down) = if area.width < NARROW { (0.4, 0.28) } else { (0.36, 0.42) };
            let middle = Point::new(area.middle().x, (area.height - users::HEIGHT) * down);
            inner = Area::around(middle, area.width * across, area.height * 0.1);
        }
        let regions = || frame.config.regions().iter().map(|region| frame.place(region));
        let atlas = Atlas::cropped(regions().chain(frame.config.routing.users.iter().map(|user| user.place)), inner, 2.0);
        let radius = (area.height / 20.0).min(area.width / 50.0).clamp(6.0, if count > FEW { 8.0 } else { 12.0 });
        let spots = atlas.spots(regions().map(|place| (place, radius)), area);
        let cards = users::places(frame, &atlas, area, &present.answers);
        Stage { area, atlas, spots, present, cards }
    }

    fn is_playground(&self) -> bool {
        !self.present.values.is_empty()
    }

    fn is_narrow(&self) -> bool {
        self.area.width < NARROW
    }

    /// The area of each region and each user. A user without a card is a point at its nearest region.
    fn bodies(&self, frame: &Frame<'_>) -> Vec<(NodeId, Area)> {
        let mut bodies = Vec::from_iter((0..).zip(&self.spots).map(|(region, spot)| (frame.config.node(region), spot.area())));
        for at in 0..frame.config.routing.users.len() {
            let user = frame.config.routing.users(at);
            let home = self.spots[usize::from(frame.nearest(user))].center;
            bodies.push((user, self.cards.get(at).copied().unwrap_or(Area::around(home, 0.0, 0.0))));
        }
        bodies
    }
}

fn draw(input: &ViewInput<'_>) -> Scene {
    let ViewOptions { width, height, .. } = *input.options;
    let Some(frame) = Frame::new(input).filter(|frame| height >= WITH_LANES_FROM && shows_present(frame)) else {
        return draw_map(input);
    };
    let map_height = (height * 0.42).clamp(170.0, 260.0).floor();
    let mut upper = ViewOptions { height: map_height, ..input.options.clone() };
    upper.convert_heights(&|y| y * height / map_height);
    let mut lower = ViewOptions { height: height - map_height, ..input.options.clone() };
    lower.convert_heights(&|y| (y * height - map_height) / (height - map_height));
    // These lanes always show the recent past, so the time bar cannot share their axis.
    lower.focus.take_if(|id| id == marks::FOCUS);

    let mut map = draw_map(&ViewInput { options: &upper, ..*input });
    let mut lanes = lanes::draw_below_map(&frame, &ViewInput { options: &lower, ..*input });
    lanes.lower(map_height);
    map.shapes.append(&mut lanes.shapes);
    Scene { width, height, label: format!("{} {}", map.label, lanes.label), shapes: map.shapes }
}

fn shows_present(frame: &Frame<'_>) -> bool {
    frame.world.plan().is_playground() && frame.config.routing.users.len() <= FEW_USERS && frame.config.region_count() <= FEW
}

fn draw_map(input: &ViewInput<'_>) -> Scene {
    let mut sheet = Sheet::new(input.options);
    let Some(frame) = &Frame::new(input) else { return sheet.finish(String::new()) };
    let stage = Stage::new(frame, if shows_present(frame) { Present::of(frame, input) } else { Present::default() });
    let sides = frame.actors().sides(frame.run);
    let bodies = stage.bodies(frame);
    stage.atlas.draw_land(&mut sheet, stage.area);
    for &(node, area) in &bodies {
        sheet.reserve(area.inset(-2.0));
        frame.actors().stand(sheet.scene(), node, Area::around(area.middle(), 0.0, 0.0));
    }
    let names = regions::label(&mut sheet, frame, &stage, &sides);
    let rift = rift(frame, &stage, &sides, &bodies, &names);
    if let Some(rift) = &rift {
        rift.draw_translucent(&mut sheet, frame.actors());
    }
    sheet.label(&Label::new(land::SOURCE, 12.0, Role::Muted), &[(Point::new(stage.area.right() - 4.0, 9.0), Anchor::End)]);
    if input.options.shows("link") {
        links::draw(&mut sheet, frame, &stage, rift.as_ref());
    }
    users::draw(&mut sheet, frame, &stage, &names, rift.as_ref());
    regions::draw(&mut sheet, frame, &stage, &sides);
    sheet.finish(frame.numbered("summary", frame.config.region_count() as u64))
}

/// The rift between the nodes and their names.
fn rift(
    frame: &Frame<'_>,
    stage: &Stage,
    sides: &[Vec<NodeId>],
    bodies: &[(NodeId, Area)],
    names: &[(NodeId, Area)],
) -> Option<Rift> {
    let mut obstacles = Vec::new();
    for (n, &(node, area)) in bodies.iter().chain(names).enumerate() {
        let side = sides.iter().position(|side| side.contains(&node))?;
        if area.width > 0.0 {
            obstacles.push(Obstacle { area, side, is_node: n < bodies.len() });
        }
    }
    Rift::on_map(stage.area, obstacles, frame.options)
}
