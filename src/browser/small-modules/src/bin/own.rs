#![no_main]

use netsplit_web as _;

netsplit_base::link![netsplit_own::rows::PACKAGE, netsplit_own::rows::ENGLISH, netsplit_raft::rows::ENGLISH];
