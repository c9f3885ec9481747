//! The router's own views: the cluster, the world map, the regions' load, one region's health check, and traffic over time.

mod answers;
pub(super) mod cluster;
pub(super) mod health;
mod homes;
pub(super) mod load;
pub mod map;
pub mod regions;
mod signs;
