//! The row of chips at the top of a stage, for broken rules and violated properties.

use super::Chip;
use netsplit_drawing::geometry::Point;
use netsplit_drawing::label::Label;
use netsplit_drawing::layout::{self, ViewOptions};
use netsplit_drawing::scene::{Anchor, Role, Shape, Text};
use netsplit_drawing::sheet::{Sheet, rounded};

const DRAWN_MAX: usize = 3;
/// The width of a chip that shows only its sign, pixels.
const SIGN_WIDTH: f64 = 30.0;
/// The room left of a chip's text, which holds the sign.
const INDENT: f64 = 29.0;
/// The room left and right of a chip's text together.
const PADDING: f64 = INDENT + 9.0;
const GAP: f64 = 6.0;
const RIGHT_MARGIN: f64 = 4.0;

/// Draws the badges of broken rules and violated properties in a row from `at`, on a stage of this `width`. A chip without room
/// for its text uses its short text. A broken rule does so too if that leaves room for the words of the next ones.
/// Returns the x at which another one would begin.
pub fn draw_chips(shapes: &mut Vec<Shape>, chips: &[Chip], mut at: Point, width: f64) -> f64 {
    let chips = &chips[..chips.len().min(DRAWN_MAX)];
    let mut sheet = Sheet::new(&ViewOptions::default());
    for (index, chip) in chips.iter().enumerate() {
        let remaining_signs = (chips.len() - index) as f64 * (SIGN_WIDTH + GAP);
        let room = width - RIGHT_MARGIN - at.x - remaining_signs;
        let role = if chip.violated { Role::Violated } else { Role::Ink };
        let mut short = Label::new(short_text(chip), Text::LEAST, role);
        // The first chip keeps its words, with an ellipsis if need be. The others shrink to their signs.
        if index == 0 {
            short = short.within(room);
        }
        let whole = Label::new(&chip.text, Text::LEAST, role);
        let crowds_out_next = !chip.violated && whole.width() + short_width(&chips[index + 1..]) > room;
        let first_choice = if crowds_out_next { short.clone() } else { whole };
        let label = Label::first_within([first_choice, short], room);
        let chip_width = if label.width() > 0.0 { label.width() + PADDING } else { SIGN_WIDTH };
        let area = Anchor::Start.area(at, chip_width, layout::CHIP);
        sheet.push(rounded(area, 6.0).filled(Role::Raised).outlined(role, 1.0));
        draw_sign(&mut sheet, chip, at);
        sheet.write(&label, at.by(INDENT, 0.0), Anchor::Start);
        at.x = area.right() + GAP;
    }
    shapes.extend(sheet.finish(String::new()).shapes);
    at.x
}

fn short_text(chip: &Chip) -> &str {
    if chip.short_text.is_empty() { &chip.text } else { &chip.short_text }
}

/// The width that chips need for their short texts, beyond that of their signs.
fn short_width(chips: &[Chip]) -> f64 {
    chips.iter().map(|chip| Text::width_of(short_text(chip), Text::LEAST) + PADDING - SIGN_WIDTH).sum()
}

/// Draws a chip's icon: the violation sign for a violated property, or a struck-out circle for a broken rule.
fn draw_sign(sheet: &mut Sheet, chip: &Chip, left_end: Point) {
    const MIDDLE: f64 = SIGN_WIDTH / 2.0;
    const RADIUS: f64 = 6.5;
    const ARM: f64 = 4.5;
    if chip.violated {
        sheet.violation_sign(left_end.by(MIDDLE, 0.0));
    } else {
        sheet.push(Shape::circle(left_end.by(MIDDLE, 0.0), RADIUS).outlined(Role::Ink, 1.5));
        sheet.push(Shape::line(left_end.by(MIDDLE - ARM, ARM), left_end.by(MIDDLE + ARM, -ARM)).outlined(Role::Ink, 1.5));
    }
}
