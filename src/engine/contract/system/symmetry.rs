//! A world and its checkers as a state whose nodes can be renamed.

use super::System;
use crate::checker::Checker;
use netsplit_base::renaming::{Renamable, Renaming};
use netsplit_base::{Encoder, Fingerprint, NodeId};
use netsplit_sim::World;

pub(super) struct Renamed<'a, S: System> {
    pub(super) world: &'a World<S>,
    pub(super) checks: &'a S::Checks,
    pub(super) to: &'a mut Encoder,
}

impl<S: System> Renamable for Renamed<'_, S> {
    fn fingerprint(&mut self, renaming: Renaming) -> Fingerprint {
        self.to.restart(Some(renaming));
        self.world.encode_state(self.to);
        self.checks.encode_state(self.world, self.to);
        self.to.fingerprint()
    }

    fn signature(&mut self, node: NodeId, renaming: Renaming) -> u64 {
        self.to.restart(Some(renaming));
        self.world.encode_signature(node, self.to);
        self.to.fingerprint().0 as u64
    }
}
