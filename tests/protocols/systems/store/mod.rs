//! The AP store and the CP store.

mod ap;
mod checks;
mod cp;
mod ring;
