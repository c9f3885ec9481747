//! The application without a browser. `web` and the command line only convert its arguments and results.
//!
//! A [`Playback`](playback::Playback) owns a session, plays it, and returns the rows and pictures at the cursor. Each other module
//! adds one feature to it.

mod cards;
pub mod compare;
pub mod diagram;
#[allow(dead_code, unused_imports, reason = "only the page explores through a playback")]
pub(crate) mod explore;
pub mod failure;
#[doc(hidden)] // Public only for the command line.
pub mod file_notices;
mod groups;
#[cfg(feature = "cli")]
#[doc(hidden)]
pub mod narration;
pub mod pair;
#[doc(hidden)] // Public only for the command line.
pub mod pictures;
pub mod playback;
pub mod recorder;
#[doc(hidden)] // Public only for the command line.
pub mod request_results;
#[cfg(feature = "cli")]
#[doc(hidden)]
pub mod status;
pub(crate) mod testing;
#[doc(hidden)] // Public only for the command line and the tests.
pub mod verification;
#[doc(hidden)] // Public only for the command line.
pub mod verified_runs;
