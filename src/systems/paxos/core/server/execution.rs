//! The clients' requests, and the execution of chosen commands in slot order. Reads go through the log as well.

use super::{Role, Server};
use crate::core::message::Message;
use crate::core::notes;
use crate::core::output::{Observation, Output};
use crate::core::value::{Proposal, SlotNumber, Value, Vote};
use netsplit_base::NodeId;
use netsplit_raft::core::{self as raft, Session};
use netsplit_replicated::command::Command;
use netsplit_replicated::{kv, machine};
use std::sync::Arc;

impl Server {
    pub(super) fn on_request(&mut self, client: NodeId, seq: u32, op: machine::Op, out: &mut Output<'_>) {
        let (known_leader, is_executed) = (self.leader(), self.has_executed(client, seq));
        let Role::Leader(leader) = &mut self.role else {
            match known_leader {
                Some(leader) => out.say(&notes::REDIRECTS, [client.0.into(), leader.0.into()]),
                None => out.say(&notes::KNOWS_NO_LEADER, [client.0.into()]),
            }
            return out.send(client, Message::Client(raft::Message::ClientRedirect { seq, leader: known_leader }));
        };
        if is_executed || self.config.rules.is_repeated(leader.proposed.get(&client).copied(), seq) {
            if !self.reply(client, seq, out) {
                out.say(&notes::IGNORES_REPEATED, [client.0.into(), seq.into()]);
            }
            return;
        }
        leader.proposed.insert(client, seq);
        let slot = leader.next_slot;
        leader.next_slot += 1;
        out.say(&notes::PROPOSES_COMMAND, [slot, client.0.into(), seq.into()]);
        self.propose(Arc::new([Proposal { slot, value: Value::Command(Command::of(client, seq, op)) }]), out);
    }

    /// Records a chosen value, and executes every slot that no longer waits for an earlier one.
    pub(super) fn learn(&mut self, slot: SlotNumber, vote: Vote, out: &mut Output<'_>) {
        out.learn(slot, vote);
        if slot > self.executed {
            self.chosen.set(slot, vote);
        }
        while let Some(Vote { value, .. }) = self.chosen.get(self.executed + 1) {
            self.executed += 1;
            out.observe(Observation::Executed(Proposal { slot: self.executed, value }));
            if let Value::Command(Command::Client { client, seq, op }) = value {
                self.execute(client, seq, &op, out);
            }
        }
        let has_sat_out = self.sat_out.is_some_and(|slot| slot <= self.executed);
        if !self.acceptor.is_voter && self.config.rules.may_rejoin(has_sat_out) {
            self.acceptor.is_voter = true;
            out.say(&notes::REJOINS, []);
        }
    }

    fn execute(&mut self, client: NodeId, seq: u32, op: &kv::Op, out: &mut Output<'_>) {
        let args = [self.executed, client.0.into(), seq.into()];
        if self.has_executed(client, seq) {
            out.say(&notes::SKIPS_REPEATED, args);
        } else {
            out.say(&notes::EXECUTES, args);
            self.sessions.record(client, Session { seq, answer: self.store.apply(op).into() });
        }
        if matches!(self.role, Role::Leader(_)) {
            self.reply(client, seq, out);
        }
    }

    fn has_executed(&self, client: NodeId, seq: u32) -> bool {
        self.config.rules.is_repeated(self.sessions.get(client).map(|session| session.seq), seq)
    }

    /// Sends the result of a request if that is the client's latest executed one, and says whether it was.
    fn reply(&self, client: NodeId, seq: u32, out: &mut Output<'_>) -> bool {
        let Some(session) = self.sessions.get(client).filter(|session| session.seq == seq) else { return false };
        out.say(&notes::REPLIES, [client.0.into(), seq.into()]);
        out.send(client, Message::Client(raft::Message::ClientAnswer { seq, answer: session.answer.clone() }));
        true
    }
}
