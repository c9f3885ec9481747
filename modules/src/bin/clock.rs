#![no_main]

netsplit_modules::module!(systems: [clock]);
