//! Aliases for the paths of earlier releases. Existing programs keep working; new ones should use the current paths.

/// A module of `systems` under its old path, with the old names of its renamed types.
macro_rules! renamed {
    ($module:ident in $($parent:ident)::+: $($new:ident as $old:ident),+) => {
        #[doc = concat!("Now `systems::", $(stringify!($parent), "::",)+ stringify!($module), "`.")]
        pub mod $module {
            pub use crate::systems::$($parent::)+$module::{$($new as $old,)+ *};
        }
    };
}

/// Now [`contract`](crate::contract) and the `core` of each of the [`systems`](crate::systems).
#[deprecated(note = "use `contract::core`, and `systems::<name>::core`")]
pub mod protocol {
    pub use crate::contract::core::RecordSummary as Told;
    pub use crate::contract::core::*;
    pub use crate::contract::mutants;
    pub use crate::systems::raft::core as raft;

    renamed!(kv in replicated: KvResult as Answer);
    renamed!(machine in replicated: ApplyResult as Answer);

    /// Now the core of clocks.
    pub mod clock {
        pub use crate::systems::clock::core::*;
        renamed!(message in clock::core: ClockResponse as Answer);
    }

    /// Now the core of requests.
    pub mod rpc {
        pub use crate::systems::rpc::core::*;
        renamed!(call in rpc::core: CallEvent as Deed, CallOutcome as Told);
        renamed!(message in rpc::core: Balance as Answer);
        renamed!(server in rpc::core: ServerEvent as Deed);
    }

    /// Now the core of locks, and the table of locks that a log can carry.
    pub mod lock {
        pub use crate::systems::lock::core::*;
        pub use crate::systems::replicated::locks::table;
        renamed!(command in replicated::locks: CommandResult as Answer);
        renamed!(message in lock::core: LockResponse as Answer);
        renamed!(node in lock::core: NodeEvent as Deed);
        renamed!(resource in lock::core: WriteEvent as Deed);
        renamed!(session in lock::core: SessionEvent as Deed);

        /// Now in the core of locks.
        pub mod consensus {
            pub use crate::systems::lock::core::consensus::*;
            renamed!(replica in lock::core::consensus: LeaderEvent as Deed);
        }
    }
}

/// Now [`contract`](crate::contract) and the `checks` of each of the [`systems`](crate::systems).
#[deprecated(note = "use `contract::checker`, `contract::verdict`, and `systems::<name>::checks`")]
pub mod check {
    pub use crate::contract::checker::Checker;
    pub use crate::contract::verdict::{self, Status, Verdict, Witness};
    pub use crate::systems::clock::checks as clock;
    pub use crate::systems::lock::checks as lock;
    pub use crate::systems::raft::checks as raft;
    pub use crate::systems::rpc::checks as rpc;
}

/// Now [`contract`](crate::contract) and [`systems`](crate::systems).
#[deprecated(note = "use `contract` and `systems`")]
pub mod system {
    pub use crate::contract::live::{self, System};
    pub use crate::contract::open::OpenError;
    pub use crate::contract::run::{self, Run};
    pub use crate::contract::{corrections, keys, promises};
    pub use crate::systems::rpc::requests;
    pub use crate::systems::{clock, info, lock, open, raft, rpc, systems};

    /// Now `contract::inspect`, and the data types of the Leases view.
    pub mod inspect {
        pub use crate::contract::inspect::*;
        pub use crate::systems::lock::leases::{Lease, LeaseKind, LeaseRow, LeaseWrite, LeasesView};
    }

    /// Now `contract::open` and `systems`.
    pub mod open {
        pub use crate::contract::open::{MAX_NODES, OpenError};
        pub use crate::systems::{info, open, systems};
    }
}

/// Items that moved from [`view`](crate::view) to [`drawing`](crate::drawing).
pub(crate) mod view {
    pub use crate::drawing::geometry::Point;
    pub use crate::drawing::layout::{self, Camera, LayoutKind, LogPart, Naming, Spot, ViewOptions};
    pub use crate::drawing::palette::{self, Palette, Theme};
    pub use crate::drawing::scene::{self, Scene, Shape, Target};
    pub use crate::drawing::svg::{self, to_inline_svg, to_svg};
    pub use crate::drawing::words::{Lang, Names};
    pub use crate::systems::lock::views::leases;
    pub use crate::systems::replicated::log_grid::{self, LogGridInput, Window, log_rows, log_scene, log_window};
    pub use crate::systems::rpc::views::{plot, requests};

    /// Now `drawing::words`, and `view::findings` for traces of other programs.
    pub mod words {
        pub use crate::drawing::words::*;
        pub use crate::view::findings::{finding, of_trace};
    }
}

use crate::contract::live::{Live, System};
use crate::contract::run::Run;
use crate::sim::world::{Deployment, Host, World};
use crate::systems::lock::core as lock;
use crate::systems::lock::leases::{LeasesView, leases_of};
use crate::systems::rpc::core as rpc;
use crate::systems::rpc::requests::{LoadSecond, RequestsView, load_of, requests_of};

/// System-specific methods that earlier releases offered on every run.
macro_rules! once_asked_of_every_run {
    () => {
        /// Now `systems::lock::leases::leases_of`.
        #[deprecated(note = "use `systems::lock::leases::leases_of`")]
        pub fn leases(&self) -> Option<LeasesView> {
            leases_of(self)
        }

        /// Now `systems::rpc::requests::requests_of`.
        #[deprecated(note = "use `systems::rpc::requests::requests_of`")]
        pub fn requests(&self) -> Option<RequestsView> {
            requests_of(self)
        }

        /// Now `systems::rpc::requests::load_of`.
        #[deprecated(note = "use `systems::rpc::requests::load_of`")]
        pub fn load(&self) -> Vec<LoadSecond> {
            load_of(self)
        }
    };
}

impl dyn Run + '_ {
    once_asked_of_every_run!();
}

impl<S: System> Live<S> {
    once_asked_of_every_run!();
}

/// The old name of a getter.
macro_rules! getter {
    ($old:ident -> $new:ident: $result:ty) => {
        #[doc = concat!("Now `", stringify!($new), "`.")]
        #[deprecated = concat!("use `", stringify!($new), "`")]
        pub fn $old(&self) -> $result {
            self.$new()
        }
    };
}

/// Now [`Host`].
#[deprecated(note = "use `Host`")]
pub type Seat<C> = Host<C>;

impl<D: Deployment> World<D> {
    getter!(seats -> hosts: &[Host<D::Node>]);
}

impl lock::client::Client {
    getter!(deeds -> observations: &[lock::session::SessionEvent]);
}

impl lock::consensus::contender::Contender {
    getter!(deeds -> observations: &[lock::session::SessionEvent]);
}

impl lock::consensus::replica::Replica {
    getter!(deed -> observation: lock::consensus::replica::LeaderEvent);
}

impl lock::node::LockNode {
    getter!(deed -> observation: Option<&lock::node::NodeEvent>);
}

impl lock::resource::Resource {
    getter!(deeds -> observations: &[lock::resource::WriteEvent]);
}

impl rpc::client::Client {
    getter!(deeds -> observations: &[rpc::call::CallEvent]);
}

impl rpc::server::Server {
    getter!(deeds -> observations: &[rpc::server::ServerEvent]);
}
