//! How a follower learns the chosen values: from the leader's commit notices, or by fetching them.
//!
//! Only a follower learns from others. A leader's notice vouches for its own proposals, so it must not cover a slot that a higher
//! ballot has decided meanwhile.

use super::{Role, Server};
use crate::core::message::Message;
use crate::core::output::Output;
use crate::core::value::{Ballot, SlotNumber, Vote};
use crate::core::{decisions, notes};
use netsplit_base::NodeId;

/// The greatest number of values in the reply to a Fetch.
const FETCH_MAX: u64 = 256;

impl Server {
    pub(super) fn on_heartbeat(&mut self, from: NodeId, ballot: Ballot, chosen_up_to: SlotNumber, out: &mut Output<'_>) {
        if !self.follow(from, ballot, out) {
            out.say(&notes::REJECTS_HEARTBEAT, [from.0.into(), ballot, self.ballot]);
            return out.send(from, Message::Reject { ballot, higher: self.ballot });
        }
        // The last Fetch or its reply may be lost.
        self.role = Role::Follower { leader: Some(from), is_fetching: false };
        self.on_commit_notice(from, ballot, chosen_up_to, out);
    }

    pub(super) fn on_commit_notice(&mut self, leader: NodeId, ballot: Ballot, chosen_up_to: SlotNumber, out: &mut Output<'_>) {
        let before = self.executed;
        while self.executed < chosen_up_to {
            let slot = self.executed + 1;
            let Some(vote) = self.acceptor.votes.get(slot) else { break };
            let is_covered = self.config.rules.notice_covers(ballot, vote.ballot);
            // Of a series of matching slots, only the last one is reported.
            if vote.ballot != ballot || slot == chosen_up_to {
                out.decision(&decisions::COMPARES_NOTICE, [slot, vote.ballot, ballot, is_covered.into()]);
            }
            if !is_covered {
                break;
            }
            self.learn(slot, vote, out);
        }
        if self.executed > before {
            out.say(&notes::LEARNS_SLOTS, [self.executed]);
        }
        if self.executed < chosen_up_to {
            self.fetch(leader, out);
        }
    }

    fn fetch(&mut self, from: NodeId, out: &mut Output<'_>) {
        if let Role::Follower { is_fetching: is_fetching @ false, .. } = &mut self.role {
            *is_fetching = true;
            out.say(&notes::FETCHES, [from.0.into(), self.executed + 1]);
            out.send(from, Message::Fetch { first: self.executed + 1 });
        }
    }

    /// Any server can answer, because a chosen value never changes.
    pub(super) fn on_fetch(&self, from: NodeId, first: SlotNumber, out: &mut Output<'_>) {
        if first <= self.executed {
            let slots = first..=self.executed.min(first + FETCH_MAX - 1);
            out.send(from, Message::Chosen { first, votes: slots.filter_map(|slot| self.chosen.get(slot)).collect() });
        }
    }

    /// A full reply that brought news is followed by the next Fetch at once.
    pub(super) fn on_chosen(&mut self, from: NodeId, first: SlotNumber, votes: &[Vote], out: &mut Output<'_>) {
        let Role::Follower { is_fetching, .. } = &mut self.role else { return };
        *is_fetching = false;
        let before = self.executed;
        for (slot, vote) in (first..).zip(votes) {
            if slot == self.executed + 1 {
                self.learn(slot, *vote, out);
            }
        }
        if self.executed > before {
            out.say(&notes::CATCHES_UP, [from.0.into(), self.executed]);
            if votes.len() as u64 == FETCH_MAX {
                self.fetch(from, out);
            }
        }
    }
}
