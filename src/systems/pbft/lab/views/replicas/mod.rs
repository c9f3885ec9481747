//! PBFT's main picture. One replica, the speaker, stands at the top left with the clients' requests. Arrows lead from it to the
//! other replicas, each of which has a card with its votes for one sequence number.
//!
//! [`story`] chooses the speaker and the number, [`layout`] gives everything its place, and the other modules draw.

mod arrows;
mod cards;
mod clients;
mod dispute;
mod layout;
mod messages;
mod nodes;
pub(super) mod phases;
mod sides;
mod story;
pub(super) mod tally;
mod told;
mod view_change;
mod votes;

use self::layout::{Layout, Panel};
use self::story::Story;
use super::frame::Frame;
use super::numbers::Table;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::label::{Label, fitting};
use netsplit_drawing::layout::Naming;
use netsplit_drawing::scene::{Anchor, Role, Scene};
use netsplit_drawing::sheet::Sheet;
use netsplit_toolkit::{Axis, Tab, View, ViewInput};
use netsplit_words as words;

/// The view.
pub(crate) const VIEW: View = View { id: "replicas", tab: Tab::First, axis: Axis::None, draw };

fn draw(input: &ViewInput<'_>) -> Scene {
    let mut sheet = Sheet::new(input.options);
    let Some(frame) = Frame::new(input) else { return sheet.finish(String::new()) };
    let story = Story::new(&frame);
    let layout = Layout::new(&frame, &story);

    sides::draw_rift(&mut sheet, &frame, &story, &layout);
    arrows::draw(&mut sheet, &frame, &story, &layout);
    let captions = messages::draw(&mut sheet, &frame, &story, &layout);
    arrows::draw_labels(&mut sheet, &frame, &story, &layout);
    draw_panel(&mut sheet, &frame, &story, &layout);
    draw_heading(&mut sheet, &frame, &story, layout.heading);
    for row in &layout.rows {
        cards::draw(&mut sheet, &frame, &story.standings[row.node.index()], row.card);
    }
    nodes::draw(&mut sheet, &frame, &story, &layout);
    clients::draw(&mut sheet, &frame, &story, layout.clients_heading, &layout.clients);
    arrows::label_faces(&mut sheet, &frame, &story, &layout);
    sides::label(&mut sheet, &frame, &story, &layout);
    sheet.label_messages(&captions, 6.0);

    sheet.finish(if input.options.naming == Naming::Full { summary(&frame, &story) } else { String::new() })
}

fn draw_panel(sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, layout: &Layout) {
    let Some((panel, area)) = layout.panel else { return };
    match panel {
        Panel::Turn => {
            sheet.describe(area, || "turn".to_owned(), || frame.about("turn", story.speaker, None, 0));
            told::draw_table(sheet, frame, story, layout, area);
        }
        Panel::Told => told::draw_table(sheet, frame, story, layout, area),
        Panel::Dispute => story.dispute.iter().for_each(|dispute| dispute.draw(sheet, frame, area)),
        Panel::ViewChange => story.change.iter().for_each(|change| change.draw(sheet, frame, area)),
        Panel::Card => cards::draw(sheet, frame, &story.standings[story.speaker.index()], area),
    }
    if let Some(area) = layout.numbers {
        let (title, table) = area.split_top(20.0);
        let label = Label::new(frame.word("numbers"), 13.0, Role::Muted);
        sheet.write(&label, title.corner().by(3.0, 10.0), Anchor::Start);
        Table::new(frame, table, 36.0).draw(sheet, frame);
        sheet.reserve(area);
    }
}

fn draw_heading(sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, area: Area) {
    let size = if area.height < 20.0 { 12.0 } else { 14.0 };
    let labels =
        [heading(frame, story), frame.numbered("number", story.number)].map(|text| Label::new(text, size, Role::Ink).bold());
    if let Some(label) = fitting(labels, area.width, area.height) {
        sheet.write(&label, area.corner().by(2.0, area.height / 2.0 - 1.0), Anchor::Start);
    }
}

fn heading(frame: &Frame<'_>, story: &Story<'_>) -> String {
    let number = frame.numbered("number", story.number);
    // The executions in a dispute may belong to earlier views.
    if story.dispute.is_some() { number } else { format!("{number}, {}", words::epoch(frame.options.lang, "pbft", story.view)) }
}

/// The whole picture for screen readers. Replicas that have come equally far share a sentence.
fn summary(frame: &Frame<'_>, story: &Story<'_>) -> String {
    let mut groups: Vec<(String, Vec<_>)> = Vec::new();
    for standing in &story.standings {
        let text = nodes::state(frame, standing);
        match groups.iter_mut().find(|(known, _)| *known == text) {
            Some((_, nodes)) => nodes.push(standing.node),
            None => groups.push((text, vec![standing.node])),
        }
    }
    let (lang, names) = (frame.options.lang, &frame.actors.names);
    let mut sentences = vec![heading(frame, story)];
    sentences.extend(groups.iter().map(|(text, nodes)| format!("{}: {text}", words::render::nodes(lang, nodes, names.nodes))));
    sentences.extend(story.dispute.iter().flat_map(|dispute| dispute.sentences(frame)));
    sentences.extend(story.change.iter().flat_map(|change| change.sentences(frame)));
    sentences.extend(story.sides.iter().enumerate().map(|(side, nodes)| words::side(lang, side, nodes, names)));
    sentences.join(". ") + "."
}
