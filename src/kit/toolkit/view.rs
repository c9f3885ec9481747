//! A system's own view: a function from a run at the cursor to a scene.

use crate::past::Past;
use netsplit_contract::run::Run;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Scene;
use netsplit_words::Names;
use std::fmt;

/// A view that only some systems have.
#[derive(Debug)]
pub struct View {
    /// Its id, as `SystemInfo::views` lists it; `view.log.name` is its name.
    pub id: &'static str,
    /// The axis to pan and zoom along. If only part of the view shows time, the scene gives that part the view's name.
    pub axis: Axis,
    /// Draws the view.
    pub draw: fn(&ViewInput<'_>) -> Scene,
}

/// The axis along which a view pans and zooms.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Axis {
    /// The view chooses what is visible. If it has a time axis, that still covers [`ViewOptions::span`].
    None,
    /// The whole network is visible, and a line through it makes a partition. Its scene must give every node an id.
    Network,
    /// The stage, through a camera: [`ViewOptions::camera`].
    Stage,
    /// Log positions: [`ViewOptions::log`].
    Positions,
    /// Time, left to right: [`ViewOptions::span`], with this minimum in microseconds.
    Time(u64),
    /// Also time, but shows the span ahead of the cursor unless another is requested.
    Ahead,
}

/// The input for drawing a view.
#[derive(Clone, Copy)]
pub struct ViewInput<'a> {
    /// The run at the cursor.
    pub run: &'a dyn Run,
    /// The names of nodes.
    pub names: Names,
    /// The cursor, microseconds.
    pub now_us: f64,
    /// The viewer's display options.
    pub options: &'a ViewOptions,
    /// The events up to the cursor.
    pub past: Past<'a>,
}

impl<'a> ViewInput<'a> {
    pub fn actors(&self) -> Actors<'a> {
        Actors { names: self.names, now_us: self.now_us, options: self.options }
    }
}

impl fmt::Debug for ViewInput<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ViewInput").field("now_us", &self.now_us).field("options", self.options).finish_non_exhaustive()
    }
}
