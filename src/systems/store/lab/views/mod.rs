//! The stores' own views.

pub(crate) mod cluster;
mod copies;
mod frame;
pub(super) mod lanes;
pub(super) mod order;
pub(super) mod quorums;
pub mod replicas;
pub mod table;
mod wording;

use netsplit_drawing::geometry::Point;
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Role, Scene};
use netsplit_drawing::sheet::Sheet;
use netsplit_toolkit::ViewInput;

/// A picture that only says why a view cannot show the run.
fn notice(input: &ViewInput<'_>, text: String) -> Scene {
    let mut sheet = Sheet::new(input.options);
    let label = Label::new(&text, 14.0, Role::Muted).flowed(input.options.width * 0.9);
    sheet.write(&label, Point::new(input.options.width / 2.0, input.options.height / 2.0), Anchor::Middle);
    sheet.finish(text)
}
