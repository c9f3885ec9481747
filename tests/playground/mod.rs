//! The playground: its traffic, its card, its board and its pictures.

mod backlog;
mod board;
mod captions;
mod causes;
mod clock_cluster;
mod clock_lines;
mod consequences;
mod cues;
mod expiries;
mod given_logs;
mod hidden_answers;
mod key_moments;
mod lock_cluster;
mod made_lessons;
mod pacing;
mod pictures;
mod presses;
mod random_play;
mod random_questions;
mod rift;
pub(crate) mod ring_and_logs;
mod service;
mod suggestions;
mod traffic;
mod truth;
