//! Drawing primitives shared by all views.
//!
//! A [`Scene`](scene::Scene) is a flat list of shapes in logical pixels whose colors are *roles*; a [`Palette`](palette::Palette)
//! turns roles into colors when a painter needs them. There are two painters: [`svg`] here, and the canvas painter of the page.
//! Hit-testing is on the scene, never on pixels.
//!
//! Floats are allowed only here and in the views, and only with operations that are bit-exact everywhere: `+ - * /`, `sqrt`,
//! rounding. A picture is therefore identical natively and in wasm.

pub(crate) mod actors;
pub(crate) mod arrangement;
mod crowd;
pub mod geometry;
pub(crate) mod glyph;
pub(crate) mod lanes;
pub mod layout;
pub mod legend;
pub mod palette;
pub(crate) mod scale;
pub mod scene;
pub(crate) mod selectable;
pub(crate) mod sides;
pub mod svg;
pub(crate) mod text;
pub mod thumbnail;

released_names!(drawing);
