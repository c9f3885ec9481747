//! The map: a card with each region's state and its value of one key, and the lag on the links between them.

mod cards;
mod links;
mod sides;
mod stage;
mod state;
mod values;

use self::cards::Contents;
use self::stage::Stage;
use super::frame::Frame;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::Area;
use crate::drawing::scene::{Role, Scene};
use crate::drawing::sheet::Sheet;
use crate::systems::{Axis, View, ViewInput};

/// The view.
pub(crate) const VIEW: View = View { id: "world", axis: Axis::None, draw };

/// The color of replication.
const DATA: Role = Role::Epoch(0);

fn draw(input: &ViewInput<'_>) -> Scene {
    let mut sheet = Sheet::new(input.options);
    let Some(frame) = Frame::new(input) else { return sheet.finish(String::new()) };
    let area = Area { left: 0.0, top: 0.0, width: input.options.width, height: (input.options.height - 6.0).max(1.0) };
    let (stage, key) = (Stage::new(&frame, area), frame.key());

    stage.draw_land(&mut sheet);
    let dividers = sides::draw(&mut sheet, &frame, &stage);
    links::draw(&mut sheet, &frame, &stage, &dividers);
    stage.draw_regions(&mut sheet, &frame);
    for &(region, area) in &stage.cards {
        Contents::new(&frame, region, key).draw(&mut sheet, &frame, area, stage.heights);
    }
    sheet.finish(frame.numbered("summary", frame.config.region_count() as u64))
}

/// Joins the parts that are not empty.
fn joined<'a>(parts: impl IntoIterator<Item = &'a String>, between: &str) -> String {
    parts.into_iter().map(String::as_str).filter(|part| !part.is_empty()).collect::<Vec<_>>().join(between)
}
