#![no_main]

use netsplit_web as _;

netsplit_base::link![netsplit_clock::rows::PACKAGE, netsplit_clock::rows::ENGLISH];
