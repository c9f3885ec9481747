//! The replicas in a row with their copies of the followed key, at the top of the Quorums and Order views.

use super::frame::Frame;
use netsplit_base::NodeId;
use netsplit_contract::inspect::NodeStatus;
use netsplit_contract::keys;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;
use netsplit_drawing::value::{Value, ValueState};
use netsplit_words as words;

/// The least width of a replica's column, pixels.
const COLUMN_MIN: f64 = 36.0;
const NAME_HEIGHT: f64 = 20.0;

pub(super) fn fit(frame: &Frame<'_>, row: Area) -> bool {
    row.width >= COLUMN_MIN * f64::from(frame.config().replicas)
}

/// A replica's part of a row.
pub(super) fn column(frame: &Frame<'_>, row: Area, replica: NodeId) -> Area {
    let pitch = row.width / f64::from(frame.config().replicas);
    let margin = pitch * 0.06;
    Area { left: row.left + pitch * f64::from(replica.0) + margin, width: pitch - 2.0 * margin, ..row }
}

/// Draws the replicas in `row`, and their heading left of it.
pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, row: Area, heading_left: f64) {
    let heading = Label::new(frame.word("stored-now"), 15.0, Role::Muted).flowed(row.left - heading_left - 4.0);
    sheet.write(&heading, Point::new(heading_left, row.middle().y + NAME_HEIGHT / 2.0), Anchor::Start);
    for node in frame.input.run.brief_nodes().iter().filter(|node| !node.client) {
        let area = column(frame, row, node.id);
        let (head, body) = area.split_top(NAME_HEIGHT);
        let name = frame.name(node.id);
        let title = match frame.actors().status(node) {
            NodeStatus::Running => name.clone(),
            status => format!("{name} {}", words::status(frame.lang(), status)),
        };
        let titles = [&title, &name].map(|text| Label::new(text, 15.0, Role::Ink).bold());
        sheet.write(&Label::first_within(titles, area.width), head.middle(), Anchor::Middle);
        let copy = draw_copy(sheet, frame, node.id, body);
        if frame.actors().is_down(node) {
            sheet.hatch(area);
        }
        frame.actors().select_box(sheet, area, || Selectable::Node(node.id).id(), || format!("{title}: {copy}"));
    }
}

/// Draws a dashed line between neighbors whose link is cut, and names it below the row.
pub(super) fn draw_cuts(sheet: &mut Sheet, frame: &Frame<'_>, row: Area) {
    let replicas = frame.config().replicas;
    for n in (1..replicas).filter(|n| frame.is_cut(NodeId(n - 1), NodeId(*n))) {
        let foot = Point::new(row.left + row.width * f64::from(n) / f64::from(replicas), row.bottom());
        sheet.push(Shape::line(foot.by(0.0, -row.height), foot).stroked(Role::Ink, 2.5, Dash::Dashed));
        sheet.label(&Label::new(frame.word("partition"), 12.0, Role::Ink), &[(foot.by(0.0, 9.0), Anchor::Middle)]);
    }
}

/// Returns the copy in words.
fn draw_copy(sheet: &mut Sheet, frame: &Frame<'_>, replica: NodeId, area: Area) -> String {
    let key = keys::name(frame.key);
    let values = frame.copy(replica, frame.key);
    let Some(first) = values.first() else {
        let text = words::word(frame.lang(), "store.lanes.no-value");
        Value::new(text, Role::Muted, ValueState::Missing).draw(sheet, area);
        return text.to_owned();
    };
    let text = format!("{key} = {}", Vec::from_iter(values.iter().map(|value| value.text.as_str())).join(" | "));
    let version = frame.version_at(replica).unwrap_or_default();
    Value { note: &version, ..Value::new(&text, first.hue, first.look) }.draw(sheet, area);
    format!("{text} {version}")
}
