//! The list of systems, with a feature for each. A program that uses this crate links those whose features are on, because the
//! crate defines the table of `netsplit_base::linked`.

use netsplit_toolkit::Entry;
use netsplit_toolkit::registry::SystemIds;

/// Declares the lists of systems from their ids, features, crates, and the modules of their algorithms.
macro_rules! register {
    ($($system:ident if $feature:literal = $krate:ident $(with $algorithm:ident)?,)+) => {
        $(#[cfg(feature = $feature)] use $krate as $system;)+

        /// All systems, in catalog order.
        pub static SYSTEMS: &[&Entry] = &[$(#[cfg(feature = $feature)] &$system::ENTRY),+];

        /// The id of each system and the text of its `template.toml`, which may be empty.
        pub static TEMPLATES: &[(&str, &str)] = &[$(#[cfg(feature = $feature)] ($feature, $system::rows::TEMPLATE)),+];

        static IDS: SystemIds = SystemIds(&[$($feature),+]);

        netsplit_base::link![
            IDS,
            $(
                #[cfg(feature = $feature)] $system::rows::PACKAGE,
                #[cfg(feature = $feature)] $system::rows::ENGLISH,
                #[cfg(feature = $feature)] $system::rows::CARDS,
            )+
            $($(
                #[cfg(feature = $feature)] $system::$algorithm::TEXTS,
                #[cfg(feature = $feature)] $system::$algorithm::SOURCES,
            )?)+
            $(#[cfg(all(feature = $feature, feature = "translations"))] $system::rows::TRANSLATIONS,)+
            #[cfg(feature = "translations")] netsplit_words::lang::TRANSLATIONS,
            #[cfg(feature = "raft")] raft::given::QUESTION,
            #[cfg(feature = "raft")] raft::given::ENGLISH,
            #[cfg(all(feature = "own", not(feature = "raft")))] netsplit_raft::rows::ENGLISH,
            #[cfg(feature = "bus")] netsplit_event_patterns::sentences::ENGLISH,
        ];
    };
}

register! {
    raft if "raft" = netsplit_raft with algorithm,
    clock if "clock" = netsplit_clock with algorithm,
    lock if "lock" = netsplit_lock with algorithm,
    rpc if "rpc" = netsplit_rpc with algorithm,
    router if "router" = netsplit_router with algorithm,
    store if "store" = netsplit_store with algorithm,
    region if "region" = netsplit_region with algorithm,
    paxos if "paxos" = netsplit_paxos with algorithm,
    commit if "commit" = netsplit_commit with algorithm,
    pbft if "pbft" = netsplit_pbft with algorithm,
    hotstuff if "hotstuff" = netsplit_hotstuff with algorithm,
    bus if "bus" = netsplit_bus with algorithm,
    own if "own" = netsplit_own,
}

#[test]
fn each_feature_is_the_id_of_its_system() {
    assert_eq!(Vec::from_iter(SYSTEMS.iter().map(|entry| entry.id)), IDS.0);
}
