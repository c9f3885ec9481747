//! The deprecated methods of earlier releases.

use crate::readings::{LeasesView, LoadSecond, RequestsView};
use crate::run::Run;
use crate::system::{CheckedWorld, System};
use netsplit_base::linked::{self, Linked};

/// The systems' functions to which the methods below forward.
pub struct Readers {
    pub leases: fn(&dyn Run) -> Option<LeasesView>,
    pub requests: fn(&dyn Run) -> Option<RequestsView>,
    pub load: fn(&dyn Run) -> Vec<LoadSecond>,
}

impl Linked for Readers {}

/// System-specific methods that earlier releases offered on every run.
macro_rules! once_asked_of_every_run {
    () => {
        /// Now `systems::lock::leases::leases_of`.
        #[deprecated(note = "use `systems::lock::leases::leases_of`")]
        pub fn leases(&self) -> Option<LeasesView> {
            (linked::all::<Readers>().next()?.leases)(self)
        }

        /// Now `systems::rpc::requests::requests_of`.
        #[deprecated(note = "use `systems::rpc::requests::requests_of`")]
        pub fn requests(&self) -> Option<RequestsView> {
            (linked::all::<Readers>().next()?.requests)(self)
        }

        /// Now `systems::rpc::requests::load_of`.
        #[deprecated(note = "use `systems::rpc::requests::load_of`")]
        pub fn load(&self) -> Vec<LoadSecond> {
            linked::all::<Readers>().flat_map(|readers| (readers.load)(self)).collect()
        }
    };
}

impl dyn Run + '_ {
    once_asked_of_every_run!();
}

impl<S: System> CheckedWorld<S> {
    once_asked_of_every_run!();
}

impl crate::inspect::Mutant {
    /// Now `catalog`.
    #[deprecated(note = "use `catalog`")]
    pub fn catalogue<M>(of: &'static [netsplit_node::mutants::MutantInfo<M>]) -> &'static [Self] {
        Self::catalog(of)
    }
}
