//! One view: the leader proposes a block, replicas vote, and the leader of the next view makes a certificate of the votes.

use super::{Output, Replica};
use crate::core::block::Block;
use crate::core::message::{Message, Position, Record};
use crate::core::timeouts::Timeouts;
use crate::core::{decisions, notes};
use netsplit_base::NodeId;
use netsplit_pbft::byzantine::core::output::Observation;
use netsplit_pbft::byzantine::core::request::SignedRequest;
use netsplit_pbft::byzantine::core::signature::Signature;
use std::sync::Arc;

impl Replica {
    /// Proposes a block if the replica leads and a request is unfinished. A request needs three more blocks, which may be empty.
    pub(super) fn propose(&mut self, out: &mut Output<'_>) {
        let (view, parent) = (self.view(), self.position.highest);
        let has_work = self.has_news || !self.service.pending.is_empty();
        if !has_work || self.leader() != self.id() || self.last_voted >= view || self.has_timed_out() || self.running.propose {
            return;
        }
        let is_new =
            |request: &&SignedRequest| self.tree.branch(parent.statement()).all(|block| block.request != Some(**request));
        let request = self.service.pending.iter().find(is_new).copied();
        match request {
            Some(request) => out.say(&notes::PROPOSES, [view, request.id().word(), parent.statement().view]),
            None => out.say(&notes::PROPOSES_EMPTY, [view, parent.statement().view]),
        }
        let block = Block::new(self.key, view, parent, request);
        self.has_news = false;
        self.insert(&block, out);
        // The saved vote also keeps a restarted leader from proposing a second block.
        self.vote(&block, out);
        out.broadcast(&Message::Proposal(block, self.position.timeouts.clone()));
    }

    pub(super) fn on_proposal(&mut self, block: &Arc<Block>, timeouts: Option<Timeouts>, out: &mut Output<'_>) {
        let (view, parent) = (block.view(), block.parent());
        out.decision(&decisions::VERIFIES, [view, parent.view]);
        let is_open = self.insert(block, out);
        self.adopt(&Position { highest: block.justify, timeouts }, out);
        if !is_open {
            return out.say(&notes::IGNORES_OLD, [view, self.tree.root().view]);
        }
        if view != self.view() {
            return out.say(&notes::OTHER_VIEW, [view, self.view()]);
        }
        if self.has_timed_out() {
            return out.say(&notes::HAS_TIMED_OUT, [view]);
        }
        out.decision(&decisions::FINDS_CURRENT, [view, self.view()]);
        if !self.last_vote_allows(view, out) {
            out.say(&notes::HAS_VOTED, [view]);
        } else if !self.lock_allows(block, out) {
            out.say(&notes::KEEPS_LOCK, [view, self.lock.view]);
        } else {
            out.say(&notes::VOTES, [view, self.config.leader(view + 1).0.into()]);
            self.vote(block, out);
        }
    }

    fn last_vote_allows(&self, view: u64, out: &mut Output<'_>) -> bool {
        let may_vote = self.config.rules.may_vote(view, self.last_voted);
        out.decision(&decisions::CHECKS_LAST_VOTE, [view, self.last_voted, may_vote.into()]);
        may_vote
    }

    fn lock_allows(&self, block: &Block, out: &mut Output<'_>) -> bool {
        let (parent, lock) = (block.parent().view, self.lock.view);
        let extends_lock = self.tree.branch(block.id()).any(|ancestor| ancestor.parent() == self.lock);
        let is_safe = self.config.rules.is_safe(extends_lock, parent, lock);
        out.decision(&decisions::CHECKS_LOCK, [block.view(), parent, lock, extends_lock.into(), is_safe.into()]);
        is_safe
    }

    fn vote(&mut self, block: &Block, out: &mut Output<'_>) {
        self.last_voted = block.view();
        out.observe(Observation::Voted(block.id()));
        let (write, vote) = (out.save(Record::Voted(block.view())), self.key.sign(block.id()));
        match self.config.leader(block.view() + 1) {
            leader if leader == self.id() => self.own_votes.push((write, vote)),
            leader => out.send(leader, Message::Vote(vote)),
        }
    }

    pub(super) fn on_vote(&mut self, from: NodeId, vote: Signature, out: &mut Output<'_>) {
        let block = vote.statement();
        if block.view <= self.position.highest.statement().view || !self.tally.add(vote) {
            return;
        }
        let (votes, needed) = (self.tally.of(block), self.config.quorum());
        let count = votes.signers().count();
        out.decision(&decisions::TALLIES_VOTES, self.config.group.tally(block.view, count, count >= needed));
        if count < needed {
            return out.say(&notes::COUNTS_VOTE, [vote.signer().0.into(), block.view, count as u64, needed as u64]);
        }
        out.say(&notes::CERTIFIES, [block.view, votes.signers().0]);
        self.handle_or_fetch(from, Message::CatchUp(Position { highest: votes, timeouts: None }.into()), out);
    }
}
