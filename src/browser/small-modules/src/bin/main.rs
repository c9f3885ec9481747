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
    netsplit_router::rows::ENGLISH
];
