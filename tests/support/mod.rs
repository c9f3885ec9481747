//! What the native test programs share.

#![allow(dead_code, reason = "each program uses a part of it")]

pub(crate) mod cases;
pub(crate) mod command;
pub(crate) mod generated;
pub(crate) mod influence;
pub(crate) mod json;
pub(crate) mod lab;
pub(crate) mod legibility;
pub(crate) mod runs;
pub(crate) mod scenarios;
pub(crate) mod scenes;
pub(crate) mod swarm;
