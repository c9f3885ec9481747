//! Drawing primitives shared by all views.
//!
//! A [`Scene`](scene::Scene) is a flat list of shapes in logical pixels whose colors are *roles*; a [`Palette`](palette::Palette)
//! turns roles into colors when a painter needs them. There are two painters: [`svg`] here, and the canvas painter of the page.
//! Hit-testing is on the scene, never on pixels.
//!
//! | Parts | Job |
//! |---|---|
//! | `sheet`, `room` | A scene under construction, and its free places. What is placed first gets the best place; what finds none is left out |
//! | `label`, `text` | Lines of text. To fit, they shrink to 12 px, wrap or take a shorter wording. An ellipsis is the last resort |
//! | `value`, `chip`, `card` | A stored value as a large box, a box with a word, and a box with a title and lines |
//! | `figure`, `tally`, `callout` | The decisive number, two quorums as two rows, and a speech bubble. A picture has at most one of each |
//! | `marks`, `curve`, `actors` | Arrows and signs; nodes, messages in flight and the outline of the selection |
//! | `labels`, `links`, `side_panel` | The parts that all cluster views share: their top layer, faulty links, and the sides of a partition |
//! | `still` | A finished view as a picture that stands alone: cropped, on white, with its cards and its caption |
//! | `frame` | `ViewFrame`, which gives a view its words |
//! | `lanes` | Lanes on a time axis. `paint` draws any `Chart` of bands, pins and arrows; a system only reads its run into one, with `systems::lanes` |
//!
//! `lab::playback` adds a caption's callout and a first run's result to the finished scene (`annotation`), and takes a lesson's time axis
//! from its scripted run (`scale`). When `ViewOptions::is_short`, a view drops legends, codes and counters at zero.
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
pub(crate) mod labels;
pub(crate) mod lanes;
pub mod layout;
pub mod legend;
pub(crate) mod links;
pub(crate) mod marks;
pub mod palette;
pub(crate) mod room;
pub(crate) mod scale;
pub mod scene;
pub(crate) mod selectable;
pub(crate) mod sheet;
pub(crate) mod side_panel;
pub(crate) mod sides;
pub(crate) mod still;
pub mod svg;
pub(crate) mod tally;
pub(crate) mod text;
pub mod thumbnail;
pub(crate) mod value;

released_names!(drawing);
