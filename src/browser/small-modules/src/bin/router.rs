#![no_main]

use netsplit_web as _;

netsplit_base::link![netsplit_router::rows::PACKAGE, netsplit_router::rows::ENGLISH];
