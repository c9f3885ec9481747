//! The systems of the lab, a folder each. `register!` has the only list of them.

pub mod bus;
pub mod clock;
pub mod commit;
pub mod hotstuff;
pub mod lock;
pub mod own;
pub mod paxos;
pub mod pbft;
pub mod raft;
pub mod region;
pub mod router;
pub mod rpc;
pub mod store;

pub use crate::toolkit::*;

registry::register! {
    raft with HOOKS,
    clock with HOOKS,
    lock with HOOKS,
    rpc with HOOKS,
    router with HOOKS,
    store with HOOKS,
    region with HOOKS,
    paxos with HOOKS,
    commit with HOOKS,
    pbft with HOOKS,
    hotstuff with HOOKS,
    bus with HOOKS,
    own with HOOKS,
}
