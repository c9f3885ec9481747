#![no_main]

use netsplit_web as _;

netsplit_base::link![netsplit_bus::rows::PACKAGE, netsplit_bus::rows::ENGLISH, netsplit_event_patterns::sentences::ENGLISH];
