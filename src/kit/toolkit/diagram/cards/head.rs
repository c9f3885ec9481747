//! Draws the node that stands on a card: a person for a client, and otherwise its tier's form with a short name or its initial.

use super::facts::NodeCard;
use crate::diagram::Body;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::emblem::Emblem;
use netsplit_drawing::label::Label;
use netsplit_drawing::layout::Placement;
use netsplit_drawing::node::{Contour, Disc, client, lid_edge, padlock_badge};
use netsplit_drawing::scene::{Anchor, Role, Text};
use netsplit_drawing::sheet::Sheet;

pub(super) fn draw(sheet: &mut Sheet, body: &Body, card: &NodeCard, is_down: bool) {
    let place = body.placement();
    let ink = if is_down { Role::Muted } else { Role::Ink };
    match body.contour {
        _ if card.emblem == Some(Emblem::Person) => sheet.scene().shapes.extend(client(place, is_down)),
        Contour::Circle => draw_server(sheet, body, card, is_down),
        Contour::Cylinder => {
            sheet.push(body.shape(0.0).outlined(ink, 1.5));
            sheet.push(lid_edge(body.area).outlined(ink, 1.5));
        }
        _ => {
            sheet.push(body.shape(0.0).outlined(ink, 2.0));
            if holds_name(body, card) {
                sheet.write(&Label::new(&card.name, Text::LEAST, ink).bold(), place.center, Anchor::Middle);
            }
        }
    }
    if card.is_locked && place.radius >= Placement::LETTERED {
        sheet.scene().shapes.extend(padlock_badge(place, card.accent.unwrap_or(Role::Ink)));
    }
}

/// Whether the node has room for its whole name. If not, its card has the name.
pub(super) fn holds_name(body: &Body, card: &NodeCard) -> bool {
    let is_blank = card.emblem != Some(Emblem::Person) && body.contour != Contour::Cylinder;
    let name = Label::new(&card.name, Text::LEAST, Role::Ink).bold();
    is_blank && name.width() <= body.area.width - 4.0 && name.height() <= body.area.height
}

fn draw_server(sheet: &mut Sheet, body: &Body, card: &NodeCard, is_down: bool) {
    let is_leader = card.emblem == Some(Emblem::Crown);
    let fill = match card.accent {
        _ if is_down => Fill::Dashed(Role::Line),
        Some(hue) if is_leader => Fill::Solid(hue),
        Some(hue) => Fill::Tinted(hue),
        None => Fill::Hollow(Role::Ink),
    };
    let initial = String::from_iter(card.name.chars().take(1).flat_map(char::to_uppercase));
    let name = if holds_name(body, card) { &card.name } else { &initial };
    Disc { place: body.placement(), fill, name, remarks: &[] }.draw(sheet, card.emblem);
}
