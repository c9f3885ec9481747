#![no_main]

use netsplit_web as _;

netsplit_base::link![
    netsplit_hotstuff::rows::PACKAGE,
    netsplit_pbft::rows::PACKAGE,
    netsplit_hotstuff::rows::ENGLISH,
    netsplit_pbft::rows::ENGLISH,
    netsplit_raft::rows::ENGLISH
];
