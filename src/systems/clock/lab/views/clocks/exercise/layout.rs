//! The size and the place of each event. The events of a diagram that have not happened get their places too, so that none moves.

use super::super::diagram::{Diagram, Mark};
use super::super::order_axis::{OrderAxis, Stop};
use super::super::{EVENTS_MAX, Frame};
use super::{Item, hue, table};
use crate::core::script::{STEP_US, ScriptedEvent};
use crate::given::events::Events;
use netsplit_base::{NodeId, sorted};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::Text;

/// The way in which an event is drawn.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Form {
    /// A disc with the name, the Lamport time above it, and a cell for each entry of the vector below it.
    Cells,
    /// The same with the vector as a text.
    Tuple,
    /// Only the disc. The timestamps are in a table.
    Disc,
    /// A dot. The names of a lane alternate between its two sides.
    Dot,
}

#[derive(Clone, Copy)]
pub(super) struct Style {
    pub(super) form: Form,
    /// The font size, pixels.
    pub(super) size: f64,
    pub(super) radius: f64,
    /// The least height of a lane, pixels.
    pitch: f64,
    /// The least distance between two times, pixels.
    step: f64,
}

const STYLES: [Style; 6] = [
    Style { form: Form::Cells, size: 17.0, radius: 17.0, pitch: 112.0, step: 44.0 },
    Style { form: Form::Cells, size: 14.0, radius: 13.0, pitch: 84.0, step: 30.0 },
    Style { form: Form::Cells, size: 12.0, radius: 10.0, pitch: 68.0, step: 20.0 },
    Style { form: Form::Tuple, size: 12.0, radius: 9.0, pitch: 56.0, step: 14.0 },
    Style { form: Form::Disc, size: 12.0, radius: 9.0, pitch: 26.0, step: 6.0 },
    Style { form: Form::Dot, size: 12.0, radius: 4.0, pitch: 41.0, step: 3.0 },
];

impl Style {
    pub(super) fn has_stamps(self) -> bool {
        matches!(self.form, Form::Cells | Form::Tuple)
    }

    pub(super) fn process_label(self, frame: &Frame<'_>, node: NodeId) -> Label {
        let size = if self.size > Text::LEAST { self.size + 3.0 } else { self.size };
        Label::new(frame.short_name(node), size, hue(node)).bold().within(frame.input.options.width / 3.0)
    }

    /// The width of a disc, which a long name stretches.
    pub(super) fn disc_width(self, name: &str) -> f64 {
        let text = if self.form == Form::Dot { 0.0 } else { self.text_width(name) + self.size * 0.5 };
        text.max(2.0 * self.radius)
    }

    fn text_width(self, text: &str) -> f64 {
        Text::width_of(text, self.size) * Text::BOLD
    }

    /// The width of an event's timestamps.
    fn stamp_width(self, item: &Item<'_>) -> f64 {
        let widest = item.cells.iter().map(|cell| Text::width_of(cell, self.size)).fold(0.0, f64::max);
        let below = match self.form {
            Form::Cells => (widest + 2.0 * self.size - 16.0) * item.cells.len() as f64,
            Form::Tuple => Text::width_of(&item.tuple(), self.size),
            Form::Disc | Form::Dot => return 0.0,
        };
        below.max(2.4 * self.size)
    }
}

pub(super) struct Layout {
    pub(super) style: Style,
    /// The width of the widest timestamp. All get that room, so a blank gives no digits away.
    pub(super) stamp_width: f64,
    pub(super) table: Option<Area>,
    plot: Area,
    /// The items and the outstanding events, by time.
    stops: Vec<Stop>,
}

impl Layout {
    /// Drops the earliest items if even the smallest style cannot hold all.
    pub(super) fn new(frame: &Frame<'_>, all: &Events<'_>, items: &mut Vec<Item<'_>>, area: Area) -> Layout {
        items.drain(..items.len().saturating_sub(EVENTS_MAX));
        let mut outstanding = all.outstanding();
        if frame.input.options.span.is_some() || items.len() < all.all.len() {
            outstanding.clear();
        }
        sorted::sort_by_key(&mut outstanding, |event| event.at_us);
        let lanes = frame.servers() as f64;
        loop {
            for style in STYLES {
                let layout = Layout::in_style(style, frame, items, &outstanding, area);
                let is_high_enough = style.form == Form::Disc || layout.plot.height >= style.pitch * lanes;
                if (is_high_enough && layout.places(style.step).is_some()) || (items.is_empty() && style.form == Form::Dot) {
                    return layout;
                }
            }
            if outstanding.pop().is_none() {
                items.remove(0);
            }
        }
    }

    fn in_style(style: Style, frame: &Frame<'_>, items: &[Item<'_>], outstanding: &[&ScriptedEvent], area: Area) -> Layout {
        let stamp_width = items.iter().map(|item| style.stamp_width(item)).fold(0.0, f64::max);
        let stop = |name: &str, node: NodeId, at_us: u64| {
            let width = match style.form {
                Form::Dot => style.text_width(name) + 2.0,
                Form::Disc => style.disc_width(name) + 4.0,
                Form::Cells | Form::Tuple => style.disc_width(name).max(stamp_width) + 8.0,
            };
            Stop { at_us, lane: node.index(), width }
        };
        let mut stops =
            Vec::from_iter(items.iter().map(|Item { event, .. }| stop(&event.name, event.entry.node, event.entry.at_us)));
        stops.extend(outstanding.iter().map(|event| stop(&event.name, event.node, event.at_us)));
        sorted::sort_by_key(&mut stops, |stop| stop.at_us);
        let (above, below) = area.split_top((area.height - table::height(items, stops.len(), area.width)).max(0.0));
        let has_table = !style.has_stamps() && !frame.hides_answers() && above.height >= style.pitch * frame.servers() as f64;
        let names = (0..frame.servers() as u16).map(|node| style.process_label(frame, NodeId(node)).width());
        let margin = names.fold(0.0, f64::max) + if frame.is_narrow() { 8.0 } else { 14.0 };
        let (_, plot) = if has_table { above } else { area }.split_left(margin);
        Layout { style, stamp_width, table: has_table.then_some(below), plot, stops }
    }

    /// The x of each stop, if they fit with this distance between two times. Simultaneous events of different lanes share theirs.
    fn places(&self, step: f64) -> Option<Vec<f64>> {
        let mut places: Vec<f64> = Vec::new();
        let mut x = self.plot.left + step.min(90.0) - step;
        for group in self.stops.chunk_by(|a, b| a.at_us == b.at_us) {
            let mut first = places.len();
            x += step;
            for stop in group {
                if self.stops[first..places.len()].iter().any(|other| other.lane == stop.lane) {
                    first = places.len();
                }
                x = x.max(self.least_x(stop, &places));
                places.push(x);
                places[first..].fill(x);
            }
        }
        let right = self.plot.right() - step.min(90.0) / 2.0;
        self.stops.iter().zip(&places).all(|(stop, x)| x + stop.width / 2.0 <= right).then_some(places)
    }

    /// The x from which a stop is clear of the earlier ones in its lane.
    fn least_x(&self, stop: &Stop, places: &[f64]) -> f64 {
        let mut earlier = self.stops.iter().zip(places).rev().filter(|(other, _)| other.lane == stop.lane);
        let mut least = self.plot.left + stop.width / 2.0;
        if self.style.form == Form::Dot
            && let Some((_, x)) = earlier.next()
        {
            least = least.max(x + 2.0 * self.style.radius + 1.0);
        }
        earlier.next().map_or(least, |(other, x)| least.max(x + (other.width + stop.width) / 2.0))
    }

    /// The places that fill the plot.
    fn spread(&self) -> Vec<f64> {
        let mut fitting = self.style.step;
        let mut too_wide = 240.0;
        for _ in 0..10 {
            let step = (fitting + too_wide) / 2.0;
            if self.places(step).is_some() {
                fitting = step;
            } else {
                too_wide = step;
            }
        }
        self.places(fitting).unwrap_or_default()
    }

    /// The diagram with a mark for each item.
    pub(super) fn diagram<'a>(&self, frame: &Frame<'_>, items: &[Item<'a>]) -> Diagram<'a> {
        let places = self.spread();
        let omitted = items.first().and_then(|first| frame.log.get(first.event.index.checked_sub(1)?));
        let mut knots = vec![(omitted.map_or(0, |entry| entry.at_us) as f64, self.plot.left)];
        knots.extend(self.stops.iter().zip(&places).map(|(stop, x)| (stop.at_us as f64, *x)));
        let (last_us, last_x) = knots[knots.len() - 1];
        knots.push((frame.input.now_us.max(last_us + STEP_US as f64), last_x.max(self.plot.right() - 22.0)));
        let axis = OrderAxis::through(knots, frame.input.now_us);
        let pitch = self.plot.height / frame.servers() as f64;
        let mut diagram =
            Diagram { plot: self.plot, pitch, room: 0.0, axis, marks: Vec::new(), arrows: Vec::new(), splits: Vec::new() };
        let mut placed = self.stops.iter().zip(places);
        for Item { event, .. } in items {
            let own = (event.entry.at_us, event.entry.node.index());
            let Some((_, x)) = placed.find(|(stop, _)| (stop.at_us, stop.lane) == own) else { break };
            let at = Point::new(x, diagram.y(event.entry.node));
            diagram.marks.push(Mark::plain(event.index, event.entry, at, self.style.radius));
        }
        diagram
    }
}
