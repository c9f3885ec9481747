//! The Votes view: one transaction, with what its client gets and the coordinator's saved decision above, and each participant's
//! vote, decision and lock below. It shows the transaction that violated a property, or else the latest. A lesson stays with the
//! oldest one in doubt.

mod layout;
mod network;
mod partition;
mod state;
mod table;

use self::layout::Layout;
use self::partition::Partition;
use self::state::{Fact, Frame};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::labels::{Labels, remove_halos};
use netsplit_drawing::scene::{Anchor, Role, Scene, Text};
use netsplit_drawing::sheet::Sheet;
use netsplit_toolkit::{Axis, Tab, View, ViewInput};

/// The view.
pub(crate) const VIEW: View = View { id: "votes", tab: Tab::First, axis: Axis::None, draw };

fn draw(input: &ViewInput<'_>) -> Scene {
    let mut scene = Scene::new(input.options.width, input.options.height, "");
    let Some(frame) = Frame::new(input, input.past.attention()) else { return scene };
    let layout = Layout::new(input.options, partition::columns(&frame));
    let mut labels = Labels::new(input.options);
    let result = draw_result(&mut labels.sheet, &frame, &layout);
    network::reserve_clients_link(&mut labels.sheet, &layout);
    network::reserve_servers(&mut labels.sheet, &frame, &layout);
    let partition = Partition::new(&frame, &layout, result);
    partition.draw(&mut scene, &mut labels, &frame);

    let sheet = &mut labels.sheet;
    network::draw_links(sheet, &frame, &layout, &partition);
    let doubt = frame.doubt();
    draw_doubt(sheet, &frame, &layout, &doubt);
    let disk = frame.disk();
    let disk_text = format!("{}: {}", disk.above, Fact { above: String::new(), ..disk.clone() }.text());
    table::draw_card(sheet, &frame, layout.disk, &disk);
    sheet.describe(layout.disk, || "decision".to_owned(), || disk_text.clone());
    network::draw_nodes(sheet, &frame, &layout, &partition);
    table::draw(sheet, &frame, &layout);
    network::draw_messages(sheet, &frame, &layout, &partition);
    if let Some(rift) = &partition.rift {
        rift.draw_hint(&mut labels, frame.actors());
    }
    scene.shapes.extend(labels.sheet.finish(String::new()).shapes);
    if partition.rift.is_some() {
        remove_halos(&mut scene.shapes);
    }
    Scene { label: format!("{}. {disk_text}.", doubt.text()), ..scene }
}

/// Writes what the client gets, as the largest text, and returns its area.
fn draw_result(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout) -> Area {
    let room = layout.result;
    let (text, role) = frame.result();
    let label = Label::new(&text, (room.height / 1.25).floor().min(46.0), role).bold().within(room.width);
    let (x, anchor) = if layout.is_narrow { (room.left, Anchor::Start) } else { (room.right(), Anchor::End) };
    let at = Point::new(x, room.middle().y);
    sheet.write(&label, at, anchor);
    let area = label.area(at, anchor);
    if !text.is_empty() {
        sheet.describe(area, || "result".to_owned(), || text);
    }
    area
}

/// Writes the time in doubt.
fn draw_doubt(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout, doubt: &Fact) {
    let area = layout.doubt;
    let label = if layout.is_narrow {
        Label::new(doubt.text(), Text::LEAST, Role::Ink).bold().within(area.width)
    } else {
        let size = ((area.height - 30.0) / 1.25).floor().min(24.0);
        let label = Label::new(&doubt.above, Text::LEAST, Role::Ink).within(area.width);
        let label = label.line(&doubt.main, size, doubt.fill(frame.doubt_hue()).ink()).bold().within(area.width);
        label.line(&doubt.below, Text::LEAST, Role::Ink).within(area.width)
    };
    sheet.write(&label, Point::new(area.left, area.middle().y), Anchor::Start);
    sheet.describe(area, || "doubt".to_owned(), || doubt.text());
}
