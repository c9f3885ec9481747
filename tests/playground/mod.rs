//! The playground: its traffic, its card, its board and its pictures.

mod board;
mod pictures;
mod service;
mod traffic;
