//! The router's own views: the world map and traffic over time.

pub mod map;
pub mod regions;
