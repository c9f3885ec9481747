//! Sessions: playing and going back, branches, searches for a failure, and the texts shown during playback.

mod axes;
mod compare;
mod false_tests;
mod fork;
mod free_play;
mod headless;
mod influence;
mod lesson_parts;
mod lessons;
mod moves;
mod origins;
mod own_systems;
mod pair;
mod playback;
mod random_faults;
mod requests;
mod search;
mod shortest;
mod shrunk_failures;
mod strips;
mod time_bar;
mod traitor_lesson;
mod two_systems;
mod walkthrough;
