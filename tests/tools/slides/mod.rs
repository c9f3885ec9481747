//! Stills and decks of slides.

mod played;
mod stills;
mod stories;
