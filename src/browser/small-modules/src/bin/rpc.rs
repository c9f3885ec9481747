#![no_main]

use netsplit_web as _;

netsplit_base::link![netsplit_rpc::rows::PACKAGE, netsplit_rpc::rows::ENGLISH];
