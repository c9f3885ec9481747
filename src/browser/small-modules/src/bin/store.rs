#![no_main]

use netsplit_web as _;

netsplit_base::link![netsplit_store::rows::PACKAGE, netsplit_store::rows::ENGLISH];
