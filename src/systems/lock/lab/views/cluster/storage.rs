//! The storage, a cylinder: each value in its writer's hue, and the highest fencing token that it has seen.

use super::Picture;
use super::facts::StoredValue;
use netsplit_contract::keys;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::label::Label;
use netsplit_drawing::node::{lid, lid_edge};
use netsplit_drawing::scene::{Anchor, Role};
use netsplit_drawing::sheet::Sheet;
use netsplit_drawing::value::{Value, ValueState};
use netsplit_toolkit::diagram::{Body, Diagram};

/// The least height of a value's row.
const ROW_MIN: f64 = 18.0;

pub(super) fn draw(sheet: &mut Sheet, picture: &Picture<'_>, diagram: &Diagram<'_>, body: &Body) {
    let is_down = diagram.is_down(body);
    let ink = if is_down { Role::Muted } else { Role::Ink };
    sheet.push(body.shape(0.0).outlined(ink, 1.5));
    sheet.push(lid_edge(body.area).outlined(ink, 1.5));
    let head = lid(body.area);
    let inner = body.area.inset((body.placement().radius * 0.3 - 7.0).max(3.0));
    let rest = Area { top: head.bottom() + 4.0, height: body.area.height - head.height * 1.25 - 5.0, ..inner };
    let names = [picture.title(body.node()), picture.word("storage.short")];
    let names = names.map(|name| Label::new(name, (head.height * 0.54).floor(), ink).bold());
    sheet.write(&Label::first_within(names, inner.width), head.middle(), Anchor::Middle);
    if is_down {
        return;
    }
    let mut values: Vec<&StoredValue> = picture.sizes.keys.iter().filter_map(|key| picture.facts.value(*key)).collect();
    if values.is_empty() {
        values.extend(picture.facts.values.first());
    }
    if values.len() > 1 {
        draw_rows(sheet, picture, &values, rest);
        return;
    }
    let (place, foot) = rest.split_top(rest.height - (rest.height * 0.32).max(16.0));
    // The value stays smaller than what the clients get.
    let place = Anchor::Middle.area(place.middle(), place.width, place.height.min(if picture.is_narrow() { 28.0 } else { 34.0 }));
    match values.first() {
        Some(value) => draw_value(sheet, picture, value, place, foot),
        None => Value::new(&picture.word("empty"), Role::Line, ValueState::Missing).draw(sheet, place),
    }
}

pub(super) fn describe(picture: &Picture<'_>) -> String {
    let mut parts = Vec::new();
    for value in &picture.facts.values {
        parts.push(picture.say("written", &[("value", &text(value)), ("client", &picture.name(value.write.token.client))]));
        if value.highest_token > 0 {
            parts.push(picture.numbered("highest-token", value.highest_token));
        }
    }
    parts.join(", ")
}

/// Several values have their tokens beside them, if that leaves room for their keys.
fn draw_rows(sheet: &mut Sheet, picture: &Picture<'_>, values: &[&StoredValue], mut rest: Area) {
    let rows = values.len().min((rest.height / ROW_MIN) as usize);
    let height = rest.height / rows as f64;
    for value in &values[..rows] {
        let row = rest.split_top(height - 2.0).0;
        let width = if value.highest_token > 0 { Value::least_width(&text(value)).max(row.width * 0.54) } else { row.width };
        let (place, beside) = row.split_left(width.min(row.width));
        draw_value(sheet, picture, value, place, beside);
        rest = rest.split_top(height).1;
    }
}

fn draw_value(sheet: &mut Sheet, picture: &Picture<'_>, value: &StoredValue, place: Area, token_place: Area) {
    Value::new(&text(value), picture.hue(value.write.token.client), ValueState::Followed).draw(sheet, place);
    if value.highest_token > 0 {
        let wordings = ["highest-token", "highest-token.short"]
            .map(|key| Label::new(picture.numbered(key, value.highest_token), 13.0, Role::Muted));
        sheet.write(&Label::first_within(wordings, token_place.width - 2.0), token_place.middle().by(0.0, 1.0), Anchor::Middle);
    }
}

fn text(value: &StoredValue) -> String {
    format!("{} = {}", keys::name(value.write.key), value.write.value)
}
