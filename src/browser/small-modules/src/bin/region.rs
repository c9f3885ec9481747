#![no_main]

use netsplit_web as _;

netsplit_base::link![
    netsplit_region::rows::PACKAGE,
    netsplit_region::rows::ENGLISH,
    netsplit_raft::rows::ENGLISH,
    netsplit_router::rows::ENGLISH,
    netsplit_store::rows::ENGLISH
];
