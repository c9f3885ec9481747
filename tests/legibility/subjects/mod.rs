//! The pictures of single subjects off their lessons' paths: their claims agree with the run, and their texts can be read.

mod cards;
mod snapshot;
mod members;
mod byzantine;
mod saga;
mod hole;
mod majorities;
