//! The small map in the corner: all regions, and the routes of all users.

use super::{Frame, hue};
use crate::views::map::atlas::Atlas;
use crate::views::map::nodes::{circle, draw_highlight, draw_status};
use crate::views::map::says;
use crate::views::map::way::curve;
use crate::views::signs::draw_result;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::layout::Placement;
use netsplit_drawing::scene::{Role, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::{Sheet, rounded};

/// Draws the map. `homes` has the home of each group of users.
pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, homes: &[Option<u8>]) {
    let (input, area, traffic) = (frame.input, frame.inset, frame.input.traffic);
    let places = traffic.regions.iter().map(|region| region.place).chain(traffic.users.iter().map(|users| users.place));
    let (atlas, radius) = (Atlas::cropped(places, area.inset(area.height * 0.2), 1.4), (area.height / 22.0).max(2.5));
    atlas.draw_land(sheet, area);
    sheet.push(rounded(area, 0.0).outlined(Role::Line, 1.0).faded(0.4));
    sheet.reserve(area.inset(-3.0));
    for (users, home) in traffic.users.iter().zip(homes) {
        let spot = Placement { center: atlas.place(users.place), radius: radius * 0.6 };
        for &(region, _) in &users.flows {
            let route = curve(spot.center, atlas.place(traffic.regions[usize::from(region)].place), 0.12);
            sheet.push(Shape::polyline(route).outlined(hue(home.unwrap_or(region)), 1.5));
        }
        let status = input.status(users.node);
        draw_highlight(sheet, input.actors(), users.node, spot, &circle);
        let dot = circle(spot).filled(home.map_or(Role::Ink, hue));
        sheet.push(input.actors().named(dot, Selectable::Node(users.node), || says::users(input, users, status)));
        draw_status(sheet, status, Placement { radius: radius * 1.6, ..spot });
    }
    for (at, region) in (0..).zip(&traffic.regions) {
        let center = atlas.place(region.place);
        let body = Shape::circle(center, radius * 1.15).filled(hue(at));
        sheet.push(
            input.actors().named(body, Selectable::Node(region.node), || says::region(input, region, input.status(region.node))),
        );
        if !region.runs {
            draw_result(sheet, center, radius * 1.5, true);
        }
    }
}
