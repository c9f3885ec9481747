//! The systems as a whole: what each promises, what its broken rules break, and what its figures are.

mod all;
mod bus;
mod clock;
mod commit;
mod lock;
mod paxos;
mod pbft;
mod raft;
mod region;
mod router;
mod rpc;
mod store;
