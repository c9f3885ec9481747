//! The effects of a certificate: it raises the view, moves the lock and commits (Yin et al. 2019, section 5).

use super::{Output, Replica};
use crate::core::block::{Block, BlockId};
use crate::core::message::{Position, Record};
use crate::core::{decisions, notes};
use netsplit_pbft::byzantine::core::node::Timer;
use netsplit_pbft::byzantine::core::output::Observation;
use netsplit_pbft::byzantine::core::signature::Certificate;
use std::sync::Arc;

impl Replica {
    /// Adds a block and takes its certificate. Says whether the block is open now.
    pub(super) fn insert(&mut self, block: &Arc<Block>, out: &mut Output<'_>) -> bool {
        out.observe(Observation::Block { id: block.id(), parent: block.parent() });
        if self.tree.can_extend(block.parent()) && self.tree.lacks(block.id()) {
            out.save(Record::Block(block.clone()));
            self.tree.open.push(block.clone());
            block.request.into_iter().for_each(|request| _ = self.service.hold(request));
            self.take_certificate(block.justify, out);
        }
        self.tree.can_extend(block.parent())
    }

    /// Saves and takes the certificates of a peer that are higher than its own, or that commit a further block.
    pub(super) fn adopt(&mut self, position: &Position, out: &mut Output<'_>) {
        let block = position.highest.statement();
        let is_higher = block.view > self.position.highest.statement().view;
        let commits = || self.config.group.commits_by_older_certificates() && self.committed_by(block).is_some();
        if self.tree.can_extend(block) && (is_higher || commits()) {
            out.save(Record::Certificate(position.highest.into()));
            self.take_certificate(position.highest, out);
        }
        let Some(timeouts) = position.timeouts.as_ref().filter(|timeouts| timeouts.view() > self.view()) else { return };
        if self.config.rules.may_enter(self.position.highest.statement().view, timeouts.highest_reported()) {
            out.save(Record::Timeouts(timeouts.clone()));
            self.take_timeouts(timeouts.clone(), out);
        } else {
            out.say(&notes::LACKS_CERTIFICATE, [timeouts.view(), timeouts.highest_reported()]);
        }
    }

    /// Looks at the certified block and the two before it.
    pub(super) fn take_certificate(&mut self, certificate: Certificate, out: &mut Output<'_>) {
        let third = certificate.statement();
        out.observe(Observation::Certified(third));
        if third.view > self.position.highest.statement().view {
            let timeouts = self.position.timeouts.clone().filter(|timeouts| timeouts.view() > third.view + 1);
            self.move_to(Position { highest: certificate, timeouts }, out);
        }
        let Some(second) = self.tree.get(third).map(|block| block.parent()) else { return };
        let moves_lock = second.view > self.lock.view;
        out.decision(&decisions::COMPARES_LOCKS, [third.view, second.view, self.lock.view, moves_lock.into()]);
        if moves_lock {
            self.lock = second;
            out.say(&notes::LOCKS, [second.view, third.view]);
        }
        let committed = self.committed_by(third);
        if out.wants_decisions() {
            self.report_chain(third, committed, out);
        }
        if let Some(block) = committed {
            self.commit_proof = Some(certificate);
            self.commit(block, out);
        }
    }

    /// A block's grandparent, its parent, and the block itself.
    fn chain_to(&self, third: BlockId) -> Option<[BlockId; 3]> {
        let second = self.tree.get(third)?.parent();
        Some([self.tree.get(second)?.parent(), second, third])
    }

    /// Reports the commit rule's decision, unless the chain has nothing left to commit.
    fn report_chain(&self, third: BlockId, committed: Option<BlockId>, out: &mut Output<'_>) {
        let Some([first, second, _]) = self.chain_to(third) else { return };
        if committed.is_some() || self.tree.branch(first).next().is_some() {
            out.decision(
                &decisions::CHECKS_CHAIN,
                [first.view, second.view, third.view, committed.map_or(0, |block| block.view)],
            );
        }
    }

    /// The open block that a certificate for `third` commits.
    fn committed_by(&self, third: BlockId) -> Option<BlockId> {
        let chain = self.chain_to(third)?;
        let block = chain[self.config.rules.committed_block(chain.map(|block| block.view))?];
        self.tree.branch(block).next().map(|_| block)
    }

    fn commit(&mut self, id: BlockId, out: &mut Output<'_>) {
        for block in self.tree.commit(id) {
            if std::mem::take(&mut self.failed_leaders) > 0 {
                out.keep_timer(Timer::View, &mut self.running.view, None);
            }
            if self.service.execute(block.id().digest, block.request, self.view(), out) {
                out.say(&notes::EXECUTES, [block.view(), block.id().digest.word()]);
                self.has_news = self.leader() == self.id();
            } else {
                out.say(&notes::COMMITS_EMPTY, [block.view()]);
            }
        }
    }
}
