#![no_main]

netsplit_modules::module!(systems: [region], texts: [raft, router, store]);
