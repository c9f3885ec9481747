//! The systems as a whole: what each promises, what its broken rules break, and what its figures are.

mod clocks;
mod common;
mod consistency;
mod elections;
mod jitter;
mod large_clusters;
mod leases;
#[path = "../golden/legible.rs"]
mod legible;
mod locks;
mod lost_data;
mod metastable;
mod no_effect;
mod paxos;
mod raft;
mod raft_locks;
mod region;
mod region_controls;
mod region_map;
mod requests;
mod requests_view;
mod router;
mod router_controls;
mod router_faults;
mod router_map;
mod router_words;
mod rpc;
mod rpc_callers;
mod rpc_plot;
mod rpc_tiers;
mod sentences;
mod store_ap;
mod store_checks;
mod store_cp;
mod store_ring;
mod world;
