//! The Clocks view as an exercise or as its key: named events with all their timestamps, and those concurrent with the selected one.
//!
//! `layout` chooses the largest style in which all events fit. `events`, `messages` and `table` draw them.

mod events;
mod layout;
mod messages;
mod table;

use super::chips::Cells;
use super::diagram::Diagram;
use super::{Frame, arrows};
use crate::core::Order;
use crate::given::answer;
use crate::given::events::{Events, NamedEvent};
use layout::Layout;
use netsplit_base::NodeId;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Role, Scene, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;
use netsplit_toolkit::past::Past;
use netsplit_words as words;

/// An event with its timestamps as texts.
struct Item<'a> {
    event: &'a NamedEvent<'a>,
    lamport: Option<String>,
    /// The entries of its vector, or the whole of another timestamp.
    cells: Vec<String>,
    /// Its order relative to the selected event.
    order: Option<Order>,
}

impl<'a> Item<'a> {
    fn new(frame: &Frame<'_>, event: &'a NamedEvent<'a>, order: Option<Order>) -> Item<'a> {
        let stamp = event.entry.stamp().cloned().unwrap_or_default();
        let cells = match &stamp.vector {
            Some(vector) => frame.actors.iter().map(|actor| vector.get(actor).to_string()).collect(),
            None if stamp.lamport.is_some() && stamp.itc.is_none() => Vec::new(),
            None => vec![Cells::new(frame, event.entry, 12.0).spoken()],
        };
        Item { event, lamport: stamp.lamport.map(|clock| clock.0.to_string()), cells, order }
    }

    fn has_vector(&self) -> bool {
        self.event.entry.stamp().is_some_and(|stamp| stamp.vector.is_some())
    }

    fn tuple(&self) -> String {
        if self.cells.is_empty() { String::new() } else { format!("({})", self.cells.join(",")) }
    }

    /// Its timestamps with the names of their clocks.
    fn stamps(&self, frame: &Frame<'_>) -> String {
        let mut parts = Vec::from_iter(self.lamport.iter().map(|time| format!("{} {time}", frame.word("lamport"))));
        if self.has_vector() {
            parts.push(format!("{} ({})", frame.word("vector"), self.cells.join(", ")));
        } else {
            parts.extend(self.cells.clone());
        }
        parts.join(", ")
    }
}

pub(super) fn draw(frame: &Frame<'_>, past: Past<'_>) -> Scene {
    let options = frame.input.options;
    let all = Events::of(frame.run);
    let selected = all.selected(options.selected.as_deref());
    let orders = match selected {
        Some(event) if !frame.hides_answers() => all.orders(event),
        _ => Vec::new(),
    };
    let (from_us, to_us) = options.span.unwrap_or((0.0, f64::MAX));
    let mut items = Vec::new();
    for (position, event) in all.all.iter().enumerate() {
        if (from_us..=to_us).contains(&(event.entry.at_us as f64)) {
            items.push(Item::new(frame, event, orders.get(position).copied()));
        }
    }
    let stage = Area { left: 0.0, top: 0.0, width: options.width, height: options.height }.inset(4.0);
    let (above, footer) = stage.split_top((stage.height - if frame.is_narrow() { 46.0 } else { 20.0 }).max(1.0));
    let layout = Layout::new(frame, &all, &mut items, above);
    let mut diagram = layout.diagram(frame, &items);

    let mut sheet = Sheet::new(options);
    let notes = notes(frame, &all, &items, &layout);
    draw_notes(&mut sheet, &notes, footer);
    diagram.axis.mark(&mut sheet, diagram.plot);
    let rifts = diagram.draw_rifts(&mut sheet, frame, past, diagram.plot);
    draw_lanes(&mut sheet, frame, &diagram, &layout);
    let outages = diagram.draw_spans(&mut sheet, frame, past);
    diagram.arrows = arrows::loose_ends(frame, past, &diagram);
    let routes = messages::routes(&mut sheet, &diagram, &items, &layout);
    messages::draw_shafts(&mut sheet, &routes, &layout);
    events::draw_stamps(&mut sheet, frame, &diagram, &items, &layout);
    arrows::draw(&mut sheet, frame, &diagram);
    messages::draw_heads(&mut sheet, &routes, &layout);
    events::draw(&mut sheet, frame, &diagram, &items, &layout);
    if let Some(area) = layout.table {
        table::draw(&mut sheet, &items, area);
    }
    diagram.name_faults(&mut sheet, &rifts, &outages);
    arrows::label_losses(&mut sheet, frame, &diagram);
    sheet.finish(format!("{} {}", frame.word("exercise"), notes.join(" ")))
}

/// The sentences below the diagram, the most important first.
fn notes(frame: &Frame<'_>, all: &Events<'_>, items: &[Item<'_>], layout: &Layout) -> Vec<String> {
    let mut notes = Vec::new();
    if let Some(first) = items.first().filter(|first| first.event.index > 0) {
        notes.push(frame.numbered("omitted", first.event.index as u64));
    }
    let selected = all.selected(frame.input.options.selected.as_deref());
    if frame.hides_answers() {
        notes.push(words::word(frame.lang(), "clock.given.task").to_owned());
        notes.push(answer::headline(all, selected, frame.answers, frame.lang()));
    } else if !layout.style.has_stamps() && layout.table.is_none() {
        if let Some(event) = selected {
            notes.push(format!("{}: {}.", event.name, Item::new(frame, event, None).stamps(frame)));
        } else if frame.has_hints {
            notes.push(frame.word("no-room"));
        }
    } else if let Some(item) = items.first().filter(|item| item.has_vector()) {
        let names = Vec::from_iter(frame.actors.iter().map(|actor| frame.actor_name(*actor)));
        let key = if item.lamport.is_some() { "key.both" } else { "key.vector" };
        notes.push(frame.say(key, &[("names", &names.join(", "))]));
    }
    if let Some(event) = selected.filter(|_| !frame.hides_answers()) {
        let has_others = all.orders(event).contains(&Order::Concurrent);
        notes.push(frame.say(if has_others { "key.hollow" } else { "key.none" }, &[("name", &event.name)]));
    }
    notes.extend(answer::deviation(all, frame.input));
    notes
}

/// Writes as many of the sentences as fit.
fn draw_notes(sheet: &mut Sheet, notes: &[String], area: Area) {
    for count in (1..=notes.len()).rev() {
        let label = Label::default().paragraph(&notes[..count].join(" "), 12.0, Role::Muted, false, area.width - 8.0);
        if label.height() <= area.height {
            return sheet.write(&label, Point::new(area.left + 4.0, area.middle().y), Anchor::Start);
        }
    }
}

fn draw_lanes(sheet: &mut Sheet, frame: &Frame<'_>, diagram: &Diagram<'_>, layout: &Layout) {
    let input = frame.input;
    for node in (0..frame.servers() as u16).map(NodeId) {
        let start = Point::new(diagram.plot.left, diagram.y(node));
        sheet.push(Shape::line(start, start.by(diagram.plot.width, 0.0)).outlined(Role::Line, 1.5).faded(0.7));
        let label = layout.style.process_label(frame, node);
        let Some(area) = sheet.label(&label, &[(start.by(-6.0, 0.0), Anchor::End)]) else { continue };
        let text = || Some(words::node_label(frame.lang(), &input.run.node(node)?, &input.names));
        let spoken = || if frame.hides_answers() { frame.name(node) } else { text().unwrap_or_default() };
        frame.actors().select_box(sheet, area, || Selectable::Node(node).id(), spoken);
    }
}

/// A process's hue, as in the cluster view.
fn hue(node: NodeId) -> Role {
    Role::epoch(u64::from(node.0) + 1)
}
