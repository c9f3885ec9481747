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
//! | `node`, `message`, `emblem` | The one painter of nodes, that of messages in flight, and the person, crown, padlock and burst |
//! | `marks`, `curve`, `actors` | Arrows and signs; the state of nodes and messages at the cursor, and the outline of the selection |
//! | `labels`, `links`, `rift`, `quorum` | The parts that all cluster views share: their top layer, links, and the sides of a partition with their counts |
//! | `still` | A finished view as a picture that stands alone: cropped, on white, with its cards and its caption |
//! | `frame` | `ViewFrame`, which gives a view its words |
//! | `lanes` | Lanes on a time axis. `paint` draws any `Chart` of bands, pins and arrows; a system only reads its run into one, with `toolkit::lanes` |
//!
//! `lab::playback` adds a caption's callout and a first run's result to the finished scene (`annotation`), and takes a lesson's time axis
//! from its scripted run (`scale`). When `ViewOptions::is_short`, a view drops legends, codes and counters at zero.
//!
//! Floats are allowed only here and in the views, and only with operations that are bit-exact everywhere: `+ - * /`, `sqrt`,
//! rounding. A picture is therefore identical natively and in wasm.

pub mod actors;
pub mod annotation;
pub mod arrangement;
pub mod callout;
pub mod card;
pub mod chip;
mod crowd;
pub mod curve;
pub mod emblem;
pub mod figure;
pub mod frame;
pub mod geometry;
pub mod illustration;
pub mod label;
pub mod labels;
pub mod lanes;
pub mod layout;
pub mod legend;
pub mod links;
pub mod marks;
pub mod message;
pub mod node;
pub mod palette;
pub mod quorum;
pub mod rift;
pub mod room;
pub mod scale;
pub mod scene;
pub mod selectable;
pub mod sheet;
pub mod sides;
pub mod still;
pub mod svg;
pub mod tally;
pub mod text;
pub mod thumbnail;
pub mod value;

#[cfg(test)]
netsplit_base::link![netsplit_words::lang::TRANSLATIONS];
