#![no_main]

use netsplit_web as _;

netsplit_base::link![
    netsplit_paxos::rows::PACKAGE,
    netsplit_raft::rows::PACKAGE,
    netsplit_paxos::rows::ENGLISH,
    netsplit_raft::rows::ENGLISH
];
