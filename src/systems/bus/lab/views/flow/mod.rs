//! The Flow view: a client, the order service, the bus with its rules, the queues and their consumers, with one order followed
//! through them.

mod bus;
mod foot;
mod lanes;
mod layout;
mod messages;
mod nodes;
mod panel;
mod service;
mod sides;
mod wires;

use self::layout::Layout;
use self::sides::Sides;
use super::canvas::{Canvas, Tone};
use super::frame::Frame;
use super::outcome;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::labels::{Labels, remove_halos};
use netsplit_drawing::scene::{Anchor, Scene};
use netsplit_drawing::text::joined;
use netsplit_toolkit::{Axis, Tab, View, ViewInput};

/// The view.
pub(crate) const VIEW: View = View { id: "flow", tab: Tab::First, axis: Axis::None, draw };

fn draw(input: &ViewInput<'_>) -> Scene {
    let Some(frame) = &Frame::new(input) else { return Scene::new(input.options.width, input.options.height, "") };
    let layout = Layout::new(frame);
    let sides = Sides::new(frame, &layout);
    let mut canvas = Canvas::new(frame);
    canvas.has_rift = sides.rift.is_some();
    nodes::describe_undrawn(&mut canvas, &layout);
    nodes::draw_clients(&mut canvas, &layout);
    service::draw(&mut canvas, &layout);
    bus::draw(&mut canvas, &layout);
    lanes::draw(&mut canvas, &layout);
    foot::draw(&mut canvas, &layout);
    wires::draw(&mut canvas, &layout, sides.rift.as_ref());

    // A heading gives way to a crack and to the count of a side.
    let mut ground = Scene::new(input.options.width, input.options.height, "");
    with_labels(&mut canvas, |labels| sides.draw(&mut ground, labels, frame, &layout));
    draw_headings(&mut canvas, &layout);
    with_labels(&mut canvas, |labels| {
        labels.protect_texts();
        messages::draw(labels, frame, &layout, sides.rift.as_ref());
        if let Some(rift) = &sides.rift {
            rift.draw_hint(labels, frame.actors());
        }
    });

    let order = frame.order.map_or_else(|| frame.word("no-order"), |order| outcome::describe(frame, order));
    let summary = joined([joined(sides.sentences(frame), " "), order], " ");
    let mut scene = canvas.finish(summary, |order| outcome::describe(frame, order));
    if sides.rift.is_some() {
        remove_halos(&mut scene.shapes);
    }
    scene.shapes.splice(..0, ground.shapes);
    scene
}

/// Lends the canvas's sheet to the shared painters.
fn with_labels(canvas: &mut Canvas<'_>, draw: impl FnOnce(&mut Labels)) {
    let mut labels = Labels::new(canvas.frame.input.options);
    std::mem::swap(&mut labels.sheet, &mut canvas.sheet);
    draw(&mut labels);
    canvas.sheet = labels.sheet;
}

/// Names the columns, and counts the nodes that have no room. A narrow stage only counts the queues.
fn draw_headings(canvas: &mut Canvas<'_>, layout: &Layout) {
    let frame = canvas.frame;
    let options = frame.input.options;
    let more = |hidden: usize| if hidden > 0 { frame.counted("more", hidden) } else { String::new() };
    let more_queues = more(frame.design.queues.len() - layout.queues().count());
    if !layout.is_wide {
        let [_, queues, _] = layout.headings;
        canvas.write(queues, Anchor::Start, &Tone::Quiet.of(more_queues));
        return;
    }
    let consumers = layout.lanes.iter().filter(|lane| lane.consumer.is_some()).count();
    let headings = [
        ("heading.service", String::new(), true),
        ("heading.queues", more_queues, options.shows_node(frame.design.queue_node(0))),
        ("heading.consumers", more(frame.design.consumers.len() - consumers), options.shows("consumers")),
    ];
    for (area, (name, remark, is_shown)) in layout.headings.into_iter().zip(headings) {
        if is_shown {
            let rest = canvas.write(area, Anchor::Start, &Tone::Quiet.of(frame.word(name)).sized(14.0));
            canvas.write(rest, Anchor::Start, &Tone::Quiet.of(remark).sized(13.0));
        }
    }
}
