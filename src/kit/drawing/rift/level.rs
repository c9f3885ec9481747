//! A rift that runs from left to right, between lanes.

use super::crack::{Line, Task};
use super::{Ground, Rift};
use crate::actors::Actors;
use crate::geometry::{Area, Point};
use crate::layout::{Naming, ViewOptions};
use crate::sheet::Sheet;

/// Divides an area by a crack at each of these heights, from the top. `size` is half a crack's greatest width. A press heals only
/// a rift that `is_open` at the cursor.
pub(crate) fn draw_level(sheet: &mut Sheet, actors: Actors<'_>, area: Area, borders: &[f64], size: f64, is_open: bool) {
    let mut grounds = Vec::new();
    for (side, &y) in borders.iter().enumerate() {
        let line = Line::through(Point::new(0.0, y), Point::new(1.0, y));
        let crack = Task { side, obstacles: &[], area, size }.crack_along(line);
        grounds.push(Ground::new(side, Some(crack), area, area));
    }
    grounds.push(Ground::new(borders.len(), None, area, area));
    let rift = Rift { grounds, obstacles: Vec::new(), size, is_enclosing: false };
    let inert = ViewOptions { naming: Naming::None, hueless: actors.options.hueless, ..ViewOptions::default() };
    rift.draw_grounds(sheet.scene(), if is_open { actors } else { Actors { options: &inert, ..actors } }, &[]);
    sheet.room.cracks.extend(rift.cracks());
}
