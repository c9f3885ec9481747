//! Stills and decks of slides.

mod algorithm;
mod played;
mod stills;
mod stories;
