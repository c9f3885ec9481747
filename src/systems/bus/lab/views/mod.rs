//! The bus's own pictures. They read the cores, the checker's ledger and the messages in flight.

mod canvas;
pub(super) mod cluster;
pub(super) mod flow;
mod followed;
mod frame;
pub(super) mod lanes;
pub(super) mod ledger;
mod outcome;
pub(super) mod saga;
mod time_bar;

pub(super) use self::time_bar::overlay;
