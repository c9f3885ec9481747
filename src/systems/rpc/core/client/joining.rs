//! Request collapsing (*single flight*): a read waits for the reply to an identical read in flight and shares its success,
//! failure or timeout.

use super::super::call::{Call, CallEvent, CallOutcome, Phase};
use super::super::decisions;
use super::super::message::CallId;
use super::super::notes;
use super::super::role::Role;
use super::Client;
use netsplit_base::Note;
use netsplit_node::Effects;

impl Client {
    /// Joins a call to an identical one, if the rules allow it.
    pub(super) fn join(&mut self, seq: u32, out: &mut Effects<Role>) -> bool {
        if !self.config.collapses {
            return false;
        }
        let Some(ask) = self.calls.get(&seq).map(|call| call.request.ask).filter(|ask| !ask.has_effect()) else { return false };
        let written_us = self.written.get(&ask.account()).copied();
        let mut others = self.calls.iter().filter(|(other, call)| **other != seq && call.request.ask == ask);
        let leader = others.find(|(_, call)| call.made > 0 && self.config.rules.may_join(call.since_us, written_us));
        let Some((&leader, &Call { since_us: began_us, .. })) = leader else { return false };
        if let Some(written_us) = written_us {
            out.decision(&decisions::JOINS_AFTER_WRITE, [u64::from(leader) + 1, began_us, written_us]);
        }
        let Some(call) = self.calls.get_mut(&seq) else { return false };
        call.phase = Phase::Joined(leader);
        self.due.touch(seq);
        self.counts.joined += 1;
        self.observations.push(CallEvent::Joined { id: self.call_id(seq), leader: self.call_id(leader) });
        out.note(Note::new(&notes::JOINS_CALL, [u64::from(seq) + 1, u64::from(leader) + 1]));
        true
    }

    /// Passes a call's outcome on to the calls that joined it.
    pub(super) fn share(&mut self, leader: u32, told: CallOutcome, by: Option<CallId>, now_us: u64, out: &mut Effects<Role>) {
        if !self.config.collapses {
            return;
        }
        let joined = self.calls.iter().filter(|(_, call)| call.phase == Phase::Joined(leader));
        let joined: Vec<u32> = joined.map(|(seq, _)| *seq).collect();
        for seq in joined {
            out.note(Note::new(&notes::SHARES, [u64::from(seq) + 1, u64::from(leader) + 1]));
            self.end(seq, told, by, now_us, out);
        }
    }
}
