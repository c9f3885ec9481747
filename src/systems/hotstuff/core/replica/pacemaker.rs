//! The pacemaker, which moves replicas from view to view. Only a certificate of votes or of timeouts opens a view.
//!
//! A timeout asks for the first view of the next leader. Safety does not depend on anything in this file.

use super::{Output, Replica};
use crate::core::message::{Message, Position, Record};
use crate::core::timeouts::{self, Timeouts};
use crate::core::{decisions, notes};
use netsplit_base::NodeId;
use netsplit_pbft::byzantine::core::decisions as shared_decisions;
use netsplit_pbft::byzantine::core::node::Timer;
use netsplit_pbft::byzantine::core::signature::{Kind, Signature};

impl Replica {
    pub(super) fn view_timeout_us(&self) -> u64 {
        self.config.rules.view_timeout_us(self.config.group.settings.view_timeout_us, self.failed_leaders)
    }

    pub(super) fn move_to(&mut self, position: Position, out: &mut Output<'_>) {
        let (old_view, old_role) = (self.view(), (self.leader(), self.has_timed_out()));
        self.position = position;
        let (certified, view) = (self.position.highest.statement().view, self.view());
        self.tally.retain(|vote| vote.view > if vote.kind == Kind::Vote { certified } else { view });
        self.has_news &= self.leader() == self.id();
        if view > old_view {
            out.keep_timer(Timer::View, &mut self.running.view, None);
        }
        if old_role != (self.leader(), self.has_timed_out()) {
            self.announce_role(out);
        }
    }

    pub(super) fn announce_role(&self, out: &mut Output<'_>) {
        if self.has_timed_out() {
            return;
        }
        let (view, leader) = (self.view(), self.leader());
        out.decision(
            &decisions::NAMES_LEADER,
            [view, leader.0.into(), self.config.views_per_leader, self.config.group.replicas.into()],
        );
        if leader == self.id() {
            out.say(&notes::LEADS, [view]);
        } else {
            out.say(&notes::FOLLOWS, [view, leader.0.into()]);
        }
    }

    pub(super) fn take_timeouts(&mut self, timeouts: Timeouts, out: &mut Output<'_>) {
        self.failed_leaders = self.failed_leaders.saturating_add(1);
        self.move_to(Position { timeouts: Some(timeouts), highest: self.position.highest }, out);
    }

    /// Learns from a peer that is ahead, and informs one that is behind.
    pub(super) fn compare_positions(&mut self, from: NodeId, theirs: &Position, out: &mut Output<'_>) {
        self.adopt(theirs, out);
        if self.view() > theirs.view() || self.position.highest.statement().view > theirs.highest.statement().view {
            out.send(from, Message::CatchUp(self.position.clone().into()));
        }
    }

    pub(super) fn on_view_timeout(&mut self, out: &mut Output<'_>) {
        self.running.view = false;
        let view = self.config.next_turn(self.view());
        out.say(&notes::TIMES_OUT, [self.view_timeout_us(), view, self.config.leader(view).0.into()]);
        self.ask_for(view, out);
    }

    pub(super) fn on_resend_timeout(&mut self, out: &mut Output<'_>) {
        self.running.resend = false;
        out.say(&notes::REPEATS_TIMEOUT, [self.asked_for]);
        self.service.share_oldest(&self.config.group, out);
        self.send_timeout(out);
    }

    fn ask_for(&mut self, view: u64, out: &mut Output<'_>) {
        self.asked_for = view;
        out.save(Record::TimedOut(view));
        self.send_timeout(out);
    }

    fn send_timeout(&mut self, out: &mut Output<'_>) {
        let highest = if self.config.group.signs_highest_view() { self.position.highest.statement().view } else { 0 };
        let vote = self.key.sign(timeouts::statement(self.asked_for, highest));
        out.broadcast(&Message::Timeout(vote, self.position.clone().into()));
        self.count_timeout(vote, out);
    }

    pub(super) fn count_timeout(&mut self, vote: Signature, out: &mut Output<'_>) {
        let view = vote.statement().view;
        if view <= self.view() || !self.tally.add(vote) {
            return;
        }
        let timeouts = Timeouts::of(&self.tally, view);
        let (signers, f) = (timeouts.signers(), self.config.group.tolerated.into());
        let count = signers.count();
        if self.asked_for < view {
            let joins = self.config.rules.joins_timeout(count, f);
            out.decision(&shared_decisions::COUNTS_ASKING, [view, count as u64, f as u64, joins.into()]);
            if joins {
                out.say(&notes::JOINS, [signers.0, view]);
                return self.ask_for(view, out);
            }
        }
        let is_quorum = count >= self.config.quorum();
        if out.wants_decisions() {
            out.decision(
                &decisions::TALLIES_TIMEOUTS,
                self.config.group.tally(self.config.leader(view).0.into(), count, is_quorum),
            );
        }
        if is_quorum {
            self.adopt(&Position { timeouts: Some(timeouts), highest: self.position.highest }, out);
        }
    }
}
