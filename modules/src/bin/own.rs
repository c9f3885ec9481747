#![no_main]

netsplit_modules::module!(systems: [own], texts: [raft]);
