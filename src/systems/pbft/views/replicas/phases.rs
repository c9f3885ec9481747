//! The three phases of the first request. Each gets its explanation when it begins.

use super::story::Story;
use crate::drawing::chip::Fill;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::{Label, fitting};
use crate::drawing::scene::{Anchor, Role};
use crate::drawing::sheet::Sheet;
use crate::systems::pbft::views::frame::{Frame, hue_of};
use crate::systems::pbft::views::standing::Stage;

/// The least and the greatest height of the three rows together.
pub(super) const HEIGHTS: (f64, f64) = (66.0, 190.0);

const PHASES: [(&str, &str); 3] =
    [("PRE-PREPARE", "phase.pre-prepare"), ("PREPARE", "phase.prepare"), ("COMMIT", "phase.commit")];

/// Whether the run is still at its first number, with correct rules and an honest first primary.
pub(super) fn apply(frame: &Frame<'_>, story: &Story<'_>) -> bool {
    let is_first = (story.view, story.number) == (0, 1) && frame.honest().all(|replica| !replica.log.contains_key(&2));
    let is_normal = story.change.is_none() && !frame.world.is_traitor(story.speaker);
    is_first && is_normal && frame.world.plan().mutants.is_empty()
}

/// The number of phases that have begun at any replica.
fn begun(story: &Story<'_>) -> usize {
    let phases = story.standings.iter().map(|standing| match standing.stage {
        Stage::Empty => 0,
        Stage::Accepted if standing.node == story.speaker => 1,
        Stage::Accepted => 2,
        Stage::Prepared | Stage::Decided | Stage::Executed => 3,
    });
    phases.max().unwrap_or(0)
}

pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, area: Area) {
    let hue = story.standings.iter().find_map(|standing| standing.request).map_or(Role::Muted, hue_of);
    let (quorum, all) = (frame.config.quorum().to_string(), frame.config.group.replicas.to_string());
    let (height, begun) = (area.height.min(HEIGHTS.1) / 3.0, begun(story));
    for (n, (name, key)) in PHASES.into_iter().enumerate() {
        let row = Area { top: area.top + height * n as f64, height, ..area };
        let (chip, rest) = row.split_left((area.width * 0.28).max(110.0));
        let chip = Area::around(chip.middle().by(-4.0, 0.0), chip.width / 2.0 - 4.0, (height / 2.0 - 2.0).min(12.0));
        sheet.span(chip, if n < begun { Fill::Tinted(hue) } else { Fill::Dashed(Role::Line) }, &[name]);
        if n < begun {
            let [long, short] = [key, &format!("{key}.short")].map(|key| frame.say(key, &[("n", &quorum), ("all", &all)]));
            let labels = [(&long, 14.0), (&long, 12.0), (&short, 12.0)]
                .map(|(text, size)| Label::default().wrapped(text, size, Role::Ink, rest.width, usize::MAX));
            let label = fitting(labels, rest.width, height).unwrap_or_default();
            sheet.write(&label, Point::new(rest.left, rest.middle().y), Anchor::Start);
            sheet.describe(row, || format!("phase:{n}"), || format!("{name}: {long}"));
        }
    }
    sheet.reserve(area);
}
