#![no_main]

netsplit_modules::module!(systems: [pbft], texts: [raft]);
