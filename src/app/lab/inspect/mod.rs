//! The readers behind the panels and the time bar. Each borrows the open run, and turns one subject into rows.

pub mod availability;
pub mod checks;
pub mod cluster;
pub mod events;
pub mod faults;
pub mod settings;
pub mod system;
pub mod time_bar;
