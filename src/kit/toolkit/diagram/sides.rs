//! The sides of a partition in a diagram: a rift between them, and a letter on each body if the rift has no room for labels.

use super::{Body, Content, Diagram, bodies};
use netsplit_base::NodeId;
use netsplit_drawing::chip::{Chip, Fill};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Point;
use netsplit_drawing::labels::Labels;
use netsplit_drawing::quorum::{self, Quorum, Share};
use netsplit_drawing::scene::{Anchor, Role, Scene};
use netsplit_drawing::sheet::Sheet;
use netsplit_drawing::sides::largest_side;
use netsplit_words as words;

/// Among more bodies than this, those of the largest side carry a letter only in a draft, and only from this height on.
const LETTERED_UP_TO: usize = 8;
const LETTERED_HEIGHT: f64 = 44.0;

pub(super) fn draw_rift(scene: &mut Scene, labels: &mut Labels, diagram: &Diagram<'_>, content: &dyn Content) {
    if let Some(rift) = &diagram.rift {
        let shares = Vec::from_iter(diagram.sides.iter().map(|side| content.share(diagram, side)));
        rift.draw(scene, labels, diagram.actors(), &shares);
    }
}

/// The count of a side's voters. A bridge counts for both sides.
pub(super) fn share(diagram: &Diagram<'_>, side: &[NodeId]) -> Share {
    let run = diagram.input.view_input.run;
    let voters = quorum::voters(run);
    let on_sides = diagram.sides.concat();
    let bridge = Vec::from_iter(voters.iter().copied().filter(|node| !on_sides.contains(node)));
    Quorum { run, nodes: &diagram.nodes, voters: &voters }.share(diagram.lang(), side, &bridge)
}

/// Unless the rift labels its sides, each body carries the letters of its nodes' sides.
pub(super) fn draw_letters(sheet: &mut Sheet, diagram: &Diagram<'_>) {
    if diagram.rift.as_ref().is_some_and(|rift| !rift.is_enclosing) {
        return;
    }
    let largest = largest_side(&diagram.sides);
    for body in &diagram.layout.bodies {
        let sides = sides_of(diagram, body);
        let text = match sides[..] {
            [] => continue,
            [side] => words::bare_side_letter(side),
            [first, second] => format!("{}+{}", words::bare_side_letter(first), words::bare_side_letter(second)),
            [first, ..] => format!("{}+", words::bare_side_letter(first)),
        };
        let is_cut_off = sides[..] != [largest];
        let has_room = diagram.actors().options.draft.is_some() && body.whole().height >= LETTERED_HEIGHT;
        if !is_cut_off && diagram.layout.bodies.len() > LETTERED_UP_TO && !has_room {
            continue;
        }
        let chip = Chip::new(text, if is_cut_off { Fill::Solid(Role::Ink) } else { Fill::Hollow(Role::Line) }, 16.0);
        let places = [(-1.0, 1.0), (1.0, 1.0), (-1.0, -1.0), (1.0, -1.0)].map(|(right, down)| {
            let at = bodies::corner(body, right, down).by(right * 3.0, 0.0);
            sheet.room.pulled_in(chip.area(at, Anchor::Middle))
        });
        // A small body has its name in every corner.
        let beside = sheet.room.pulled_in(chip.area(Point::new(body.area.left, body.area.middle().y), Anchor::End));
        let below = sheet.room.pulled_in(chip.area(Point::new(body.area.middle().x, body.area.bottom() + 7.0), Anchor::Middle));
        if let Some(area) = places.into_iter().chain([beside, below]).find(|area| !sheet.has_text_on(*area)) {
            chip.draw(sheet, area.middle(), Anchor::Middle);
        }
    }
}

fn sides_of(diagram: &Diagram<'_>, body: &Body) -> Vec<usize> {
    (0..diagram.sides.len()).filter(|side| body.nodes.iter().any(|node| diagram.sides[*side].contains(node))).collect()
}

/// A sentence for screen readers about each side.
pub(super) fn sentences(diagram: &Diagram<'_>, content: &dyn Content) -> Vec<String> {
    let mut sentences = Vec::new();
    for (n, nodes) in diagram.sides.iter().enumerate() {
        let side = words::side(diagram.lang(), n, nodes, &diagram.actors().names);
        sentences.push(content.share(diagram, nodes).sentence(diagram.lang(), &side));
    }
    sentences
}
