#![no_main]

use netsplit_web as _;

netsplit_base::link![netsplit_lock::rows::PACKAGE, netsplit_lock::rows::ENGLISH, netsplit_raft::rows::ENGLISH];
