//! Pictures as text, compared to the byte with those in this folder and in `www/entries/lab/opening/`.
//!
//! `NETSPLIT_REWRITE=1 cargo test golden` writes the files anew; look at them before committing.

mod ballots;
mod blocks;
mod clocks;
mod flow;
mod history;
mod intervals;
mod leases;
mod locks_and_clocks;
mod pbft;
mod pictures;
mod plot;
mod raft;
mod region_map;
mod replicas;
mod requests;
mod slots;
mod space_time;
mod stage;
mod stores;
mod tiers;
mod votes;
