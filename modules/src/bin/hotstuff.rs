#![no_main]

netsplit_modules::module!(systems: [hotstuff, pbft], texts: [raft]);
