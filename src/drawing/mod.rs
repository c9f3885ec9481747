//! Drawing primitives shared by all views.
//!
//! A [`Scene`](scene::Scene) is a flat list of shapes in logical pixels whose colors are *roles*; a [`Palette`](palette::Palette)
//! turns roles into colors when a painter needs them. There are two painters: [`svg`] here, and the canvas painter of the page.
//! Hit-testing is on the scene, never on pixels.
//!
//! A view draws on a `sheet`, with `value`s, `label`s, `chip`s, `card`s, `marks` and `actors`, and at most one `figure`, `tally` and
//! `callout`. It draws the most important thing first. The sheet's `room` gives each later one a free place, or leaves it out.
//!
//! Floats are allowed only here and in the views, and only with operations that are bit-exact everywhere: `+ - * /`, `sqrt`,
//! rounding. A picture is therefore identical natively and in wasm.

pub(crate) mod actors;
pub(crate) mod arrangement;
pub(crate) mod callout;
pub(crate) mod card;
pub(crate) mod chip;
mod crowd;
pub(crate) mod curve;
pub(crate) mod figure;
pub(crate) mod frame;
pub mod geometry;
pub(crate) mod glyph;
pub(crate) mod illustration;
pub(crate) mod label;
pub(crate) mod lanes;
pub mod layout;
pub mod legend;
pub(crate) mod marks;
pub mod palette;
pub(crate) mod room;
pub(crate) mod scale;
pub mod scene;
pub(crate) mod selectable;
pub(crate) mod sheet;
pub(crate) mod sides;
pub mod svg;
pub(crate) mod tally;
pub(crate) mod text;
pub mod thumbnail;
pub(crate) mod value;

released_names!(drawing);
