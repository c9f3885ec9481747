#![no_main]

netsplit_modules::module!(systems: [lock], texts: [raft]);
