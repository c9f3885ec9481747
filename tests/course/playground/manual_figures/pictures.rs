//! The pictures that stand in for the manual's figures where no script runs, as on a code host.

use super::{Figure, Section, attribute, sections_with_figures, wait};
use crate::support::generated::assert_current;
use netsplit_base::time::{MS, SECOND};
use netsplit_drawing::layout::ViewOptions;
use netsplit_lab::stills::StillCaption;
use std::path::Path;

/// Pictures with this start are drawn here. The others are those of `tests/course/golden/`'s own tests.
const PREFIX: &str = "manual-";

/// What happens in a playground before its picture is taken: a button by its label, and how long the run then plays.
const STAGED: &[(&str, &str, u64)] = &[
    ("manual-raft-election", "Crash the leader", 700 * MS),
    ("manual-raft-replication", "Crash a follower", SECOND),
    ("manual-raft-partition", "split the cluster", 1200 * MS),
    ("manual-lock-crash", "Crash the holder", 2 * SECOND),
    ("manual-lock-cut", "Cut the holder off", 2 * SECOND),
    ("manual-store-play", "Cut off R1", 4400 * MS),
    ("manual-rpc-play", "Crash the server", 3 * SECOND),
    ("manual-region-play", "Cut off Ireland", 5 * SECOND),
    ("manual-bus-play", "Crash Billing", 4 * SECOND),
    ("manual-bus-cut", "Cut off the bus", 4 * SECOND),
];

#[test]
fn every_figure_has_a_current_picture_with_a_text_alternative() {
    for section in sections_with_figures(Path::new("docs")) {
        for (index, element) in section.text.split("\n<netsplit-figure").skip(1).enumerate() {
            let name =
                picture_in(element).unwrap_or_else(|| panic!("{}, {}: a figure has no picture", section.page, section.heading));
            if name.starts_with(PREFIX) {
                let figure = staged(&section, index, name);
                assert_current(&format!("tests/course/golden/{name}.svg"), &svg_of(figure, element));
            }
        }
    }
}

/// The name of the image in a figure's element, if it has a text alternative.
fn picture_in(element: &str) -> Option<&str> {
    let (content, _) = element.split_once("\n\n</netsplit-figure>")?;
    let (alternative, path) = content.split_once("\n\n![")?.1.split_once("](")?;
    if alternative.is_empty() {
        return None;
    }
    path.rsplit_once('/')?.1.strip_suffix(".svg)")
}

fn staged(section: &Section, index: usize, name: &str) -> Figure {
    let mut figure = section.figure(index);
    if let Some((_, label, for_us)) = STAGED.iter().find(|(picture, ..)| *picture == name) {
        figure.press(section.button(label));
        wait(&mut figure.lab, *for_us);
    }
    figure
}

fn svg_of(mut figure: Figure, element: &str) -> String {
    let (tag, _) = element.split_once('>').expect(element);
    let view = attribute(tag, "view").unwrap_or(&figure.view);
    let still = figure.lab.stills().of_view(view, &ViewOptions::default(), StillCaption::Elsewhere);
    still.expect(view).svg
}
