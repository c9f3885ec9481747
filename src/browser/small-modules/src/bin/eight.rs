#![no_main]

use netsplit_web as _;

netsplit_base::link![
    netsplit_raft::rows::PACKAGE,
    netsplit_raft::rows::ENGLISH,
    // A lesson file can have given logs.
    netsplit_raft::given::QUESTION,
    netsplit_raft::given::ENGLISH,
    netsplit_lock::rows::PACKAGE,
    netsplit_lock::rows::ENGLISH,
    netsplit_clock::rows::PACKAGE,
    netsplit_clock::rows::ENGLISH,
    netsplit_router::rows::PACKAGE,
    netsplit_router::rows::ENGLISH,
    netsplit_store::rows::PACKAGE,
    netsplit_store::rows::ENGLISH,
    netsplit_rpc::rows::PACKAGE,
    netsplit_rpc::rows::ENGLISH,
    netsplit_region::rows::PACKAGE,
    netsplit_region::rows::ENGLISH,
    netsplit_bus::rows::PACKAGE,
    netsplit_bus::rows::ENGLISH,
    netsplit_event_patterns::sentences::ENGLISH
];
