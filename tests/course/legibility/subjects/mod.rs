//! The pictures of single subjects off their lessons' paths: their claims agree with the run, and their texts can be read.

mod byzantine;
mod cards;
mod clocks;
mod failover;
mod hole;
mod lanes;
mod logs;
mod majorities;
mod members;
mod router;
mod saga;
mod scales;
mod second_runs;
mod snapshot;
mod stops;
mod stores;
mod strays;
mod tiers;
