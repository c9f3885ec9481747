#![no_main]

use netsplit_web as _;

netsplit_base::link![netsplit_commit::rows::PACKAGE, netsplit_commit::rows::ENGLISH];
