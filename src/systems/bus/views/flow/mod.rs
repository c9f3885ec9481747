//! The Flow view: the order service, the bus with its rules, the queues and their consumers, with one order followed through them.

mod bus;
mod foot;
mod lanes;
mod layout;
mod panel;
mod service;
mod wires;

use self::layout::Layout;
use super::canvas::{Canvas, Tone};
use super::frame::Frame;
use super::outcome;
use crate::core::config::BUS;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::scene::{Anchor, Scene};
use netsplit_toolkit::{Axis, View, ViewInput};

/// The view.
pub(crate) const VIEW: View = View { id: "flow", axis: Axis::None, draw };

fn draw(input: &ViewInput<'_>) -> Scene {
    let Some(frame) = &Frame::new(input) else { return Scene::new(input.options.width, input.options.height, "") };
    let (mut canvas, layout) = (Canvas::new(frame), Layout::new(frame));
    draw_headings(&mut canvas, &layout);
    service::draw(&mut canvas, &layout);
    bus::draw(&mut canvas, &layout);
    lanes::draw(&mut canvas, &layout);
    foot::draw(&mut canvas, &layout);
    wires::draw(&mut canvas, &layout);
    let summary = frame.order.map_or_else(|| frame.word("no-order"), |order| outcome::describe(frame, order));
    canvas.finish(summary, |order| outcome::describe(frame, order))
}

fn draw_headings(canvas: &mut Canvas<'_>, layout: &Layout) {
    let frame = canvas.frame;
    let more = |hidden: usize| if hidden > 0 { frame.counted("more", hidden) } else { String::new() };
    let queues = more(frame.design.queues.len() - layout.queues().count());
    let Some(areas) = layout.headings else {
        canvas
            .sheet
            .label(&Tone::Quiet.of(queues).label(), &[(layout.bus.corner().by(layout.bus.width + 16.0, 9.0), Anchor::Start)]);
        return;
    };
    let options = frame.input.options;
    let rules = match frame.design.rules.len() {
        _ if !options.shows("rule") => String::new(),
        all if all == layout.rules.len() => frame.counted("rules", all),
        all => frame.say("rules-of", &[("n", &layout.rules.len().to_string()), ("all", &all.to_string())]),
    };
    let consumers = layout.lanes.iter().filter(|lane| lane.consumer.is_some()).count();
    let headings = [
        ("heading.service", String::new(), true),
        ("heading.bus", rules, options.shows_node(BUS)),
        ("heading.queues", queues, options.shows_node(frame.design.queue_node(0))),
        ("heading.consumers", more(frame.design.consumers.len() - consumers), options.shows("consumers")),
    ];
    for (area, (name, remark, is_shown)) in areas.into_iter().zip(headings) {
        if !is_shown {
            continue;
        }
        let rest = canvas.write(area, Anchor::Start, &Tone::Strong.of(frame.word(name)).sized(16.0));
        canvas.write(rest, Anchor::Start, &Tone::Quiet.of(remark).sized(13.0));
    }
}
