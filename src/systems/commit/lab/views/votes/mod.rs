//! The Votes view: one transaction, with the coordinator's saved decision above and each participant's vote, decision and lock
//! below. It shows the transaction that violated a property, or else the latest. A lesson stays with the oldest one in
//! doubt.

mod layout;
mod network;
mod state;
mod table;

use self::layout::Layout;
use self::state::{Fact, Frame};
use netsplit_drawing::geometry::Area;
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Role, Scene};
use netsplit_drawing::sheet::Sheet;
use netsplit_toolkit::{Axis, Tab, View, ViewInput};

/// The view.
pub(crate) const VIEW: View = View { id: "votes", tab: Tab::First, axis: Axis::None, draw };

fn draw(input: &ViewInput<'_>) -> Scene {
    let mut sheet = Sheet::new(input.options);
    let Some(frame) = Frame::new(input, input.past.attention()) else { return sheet.finish(String::new()) };
    let layout = Layout::new(input.options, frame.participants().count());
    network::draw_links(&mut sheet, &frame, &layout);
    let figure = frame.figure();
    draw_figure(&mut sheet, &frame, layout.figure, &figure);
    let disk = frame.disk();
    let disk_text = format!("{}: {}", disk.above, Fact { above: String::new(), ..disk.clone() }.text());
    table::draw_card(&mut sheet, &frame, layout.disk, &disk);
    sheet.describe(layout.disk, || "decision".to_owned(), || disk_text.clone());
    network::draw_nodes(&mut sheet, &frame, &layout);
    table::draw(&mut sheet, &frame, &layout);
    network::draw_messages(&mut sheet, &frame, &layout);
    sheet.finish(format!("{}. {disk_text}.", figure.text()))
}

/// The time in doubt, in large type.
fn draw_figure(sheet: &mut Sheet, frame: &Frame<'_>, area: Area, figure: &Fact) {
    let small = if area.width > 200.0 { 15.0 } else { 12.0 };
    let large = (area.height - 2.5 * small).min(64.0) / 1.25;
    let label = Label::new(&figure.above, small, Role::Ink).within(area.width);
    let label = label.line(&figure.main, large, figure.fill(frame.figure_hue()).ink()).bold().within(area.width);
    let label = label.line(&figure.below, small, Role::Ink).within(area.width);
    sheet.write(&label, area.corner().by(0.0, label.height() / 2.0), Anchor::Start);
    sheet.describe(area, || "doubt".to_owned(), || figure.text());
}
