//! The decisions and views of PBFT's honest replicas, which checkpoints and restarts erase from their logs. Only pictures read it.

use crate::byzantine::core::signature::{Certificate, Digest, Signers};
use netsplit_base::NodeId;
use netsplit_base::chunked::Chunked;

/// One request that was decided for a sequence number.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Decision {
    /// The COMMITs on which the first replica decided it.
    pub(crate) commits: Certificate,
    pub(crate) executed_by: Signers,
}

impl Decision {
    pub(crate) fn digest(&self) -> Digest {
        self.commits.statement().digest
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct DecisionLog {
    /// By sequence number. A number has more than one decision only if safety is lost.
    decisions: Chunked<Vec<Decision>>,
    /// The first number for which different requests were executed.
    pub(crate) disputed: Option<u64>,
    /// The latest view that a replica has entered.
    pub(crate) view: u64,
}

impl DecisionLog {
    pub(crate) fn decide(&mut self, commits: Certificate) {
        let (number, digest) = (commits.statement().number as usize, commits.statement().digest);
        self.decisions.extend((self.decisions.len()..=number).map(|_| Vec::new()));
        if let Some(known) = self.decisions.get_mut(number).filter(|known| known.iter().all(|it| it.digest() != digest)) {
            known.push(Decision { commits, executed_by: Signers::default() });
        }
    }

    pub(crate) fn execute(&mut self, node: NodeId, number: u64, digest: Digest) {
        for decision in self.decisions.get_mut(number as usize).into_iter().flatten().filter(|it| it.digest() == digest) {
            decision.executed_by = decision.executed_by.with(Signers::only(node));
        }
        if self.executed(number).count() > 1 {
            self.disputed.get_or_insert(number);
        }
    }

    pub(crate) fn enter(&mut self, view: u64) {
        self.view = self.view.max(view);
    }

    /// The decisions for a number that a replica has executed, earliest first.
    pub(crate) fn executed(&self, number: u64) -> impl Iterator<Item = &Decision> {
        self.decisions.get(number as usize).into_iter().flatten().filter(|decision| decision.executed_by.count() > 0)
    }

    /// The request that a replica has executed for a number, even if it has restarted since.
    pub(crate) fn executed_by(&self, node: NodeId, number: u64) -> Option<Digest> {
        self.executed(number).filter(|decision| decision.executed_by.contains(node)).last().map(Decision::digest)
    }
}
