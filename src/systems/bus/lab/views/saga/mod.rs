//! The Saga view: the steps and compensations of the followed order, above the stock and the money over time.

mod balances;
mod facts;
mod half_done;
mod head;
mod layout;
mod steps;

use self::facts::Saga;
use self::layout::Layout;
use super::canvas::Canvas;
use super::frame::Frame;
use super::outcome;
use netsplit_drawing::scene::{Role, Scene};
use netsplit_toolkit::{Axis, Tab, View, ViewInput};

/// The view. Its time axis spans one order, however long the run is, or else its lesson.
pub(crate) const VIEW: View = View { id: "saga", tab: Tab::First, axis: Axis::CloseUp, draw };

/// The color of compensations.
const UNDO: Role = Role::Epoch(1);

fn draw(input: &ViewInput<'_>) -> Scene {
    let frame = Frame::new(input);
    let Some((frame, saga)) = frame.as_ref().and_then(|frame| Some((frame, Saga::new(frame)?))) else {
        return Scene::new(input.options.width, input.options.height, "");
    };
    let (mut canvas, layout) = (Canvas::new(frame), Layout::new(frame, &saga, input.past.lesson_span()));
    head::draw(&mut canvas, &layout, &saga);
    steps::draw(&mut canvas, &layout, &saga);
    balances::draw(&mut canvas, &layout, &saga);
    canvas.finish(head::summary(frame, &saga), |order| outcome::describe(frame, order))
}
