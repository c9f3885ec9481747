#![no_main]

netsplit_modules::module!(systems: [bus], table: netsplit::pattern::TEXTS);
