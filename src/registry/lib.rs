//! The list of all systems. A program that uses this crate links them all, because it defines the table of `netsplit_base::linked`.

use netsplit_contract::released::Readers;
use netsplit_toolkit::Entry;

/// Declares the lists of systems from their ids and crates.
macro_rules! register {
    ($($system:ident = $krate:ident,)+) => {
        $(#[doc(inline)] pub use $krate as $system;)+

        /// All systems, in catalog order.
        pub static SYSTEMS: &[&Entry] = &[$(&$system::ENTRY),+];

        /// The id of each system and the text of its `template.toml`, which may be empty.
        #[doc(hidden)]
        pub static TEMPLATES: &[(&str, &str)] = &[$((stringify!($system), $system::rows::TEMPLATE)),+];

        /// Released paths.
        #[doc(hidden)]
        pub mod packages {
            pub use netsplit_toolkit::{given::Question, registry::Package};
            $(pub use $krate::rows::PACKAGE as $system;)+
        }

        netsplit_base::link![
            $($system::rows::PACKAGE, $system::rows::ENGLISH, $system::rows::CARDS,)+
            $(#[cfg(feature = "translations")] $system::rows::TRANSLATIONS,)+
            #[cfg(feature = "translations")] netsplit_words::lang::TRANSLATIONS,
            raft::given::QUESTION,
            raft::given::ENGLISH,
            netsplit_pattern::ENGLISH,
            READERS,
        ];
    };
}

register! {
    raft = netsplit_raft,
    clock = netsplit_clock,
    lock = netsplit_lock,
    rpc = netsplit_rpc,
    router = netsplit_router,
    store = netsplit_store,
    region = netsplit_region,
    paxos = netsplit_paxos,
    commit = netsplit_commit,
    pbft = netsplit_pbft,
    hotstuff = netsplit_hotstuff,
    bus = netsplit_bus,
    own = netsplit_own,
}

static READERS: Readers =
    Readers { leases: lock::leases::leases_of, requests: rpc::requests::requests_of, load: rpc::requests::load_of };

#[test]
fn the_toolkit_has_the_id_of_every_system() {
    assert_eq!(Vec::from_iter(SYSTEMS.iter().map(|entry| entry.id)), netsplit_toolkit::IDS);
}
