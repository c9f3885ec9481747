//! Commitment (paper 5.3, 5.4.2), the state machine, and the requests of clients (paper 8, thesis 6).

use super::entry::{Command, Entries, Entry, Index};
use super::message::Message;
use super::node::Node;
use super::role::Role;
use super::rules::Rules;
use super::server::Server;
use super::sessions::Session;
use super::{decisions, notes, quorum};
use netsplit_base::{NodeId, Note, OpId};
use netsplit_node::Effects;
use netsplit_replicated::machine::Op;
use netsplit_replicated::quorum::NodeSet;

/// In a cluster with more voters than this, a leader counts copies only when enough acknowledgments have arrived.
const FEW: usize = 64;

/// Commitment.
impl Server {
    /// A server without followers acknowledges to itself, so the broken rule of early acknowledgments applies to it.
    fn commits_unsaved(&self) -> bool {
        !self.config.rules.ack_waits_for_disk() && self.voters().len() == 1
    }

    /// Commits the entries that a majority has on disk. The leader's own copy also counts only once saved.
    pub(super) fn advance_commit(&mut self, out: &mut Effects<Node>) {
        let own = if self.commits_unsaved() { self.log.last_index() } else { self.disk.persisted_index() };
        let Role::Leader(leader) = &mut self.role else { return };
        if self.log.last_index() <= self.commit_index {
            return;
        }
        let rules = self.config.rules;
        let has = |voter: NodeId| if voter == self.id { own } else { leader.progress[voter.index()].match_index };
        let membership = &self.configurations.latest.membership;
        let index = quorum::reached(rules, membership, self.id, has);
        let counts = self.log.term(index).is_some_and(|term| rules.commits_by_counting(term, self.hard.term));
        if out.wants_decisions() {
            let next = self.commit_index + 1;
            let entry_term = self.log.term(index).unwrap_or_default();
            if index >= next && entry_term != self.hard.term {
                out.decision(&decisions::FINDS_OLD_ENTRY, [index, entry_term, self.hard.term, counts.into()]);
            } else if index < next && !membership.is_joint() {
                let count = membership.voters.iter().filter(|voter| has(*voter) >= next).count();
                out.decision(&decisions::AWAITS_COPIES, [next, count as u64, membership.voters.len() as u64]);
            }
        }
        if index <= self.commit_index || !counts {
            let count = membership.voters.len();
            if count > FEW {
                // One short of a majority, since the leader's own copy may be the last.
                let ahead = membership.voters.iter().filter(|voter| has(*voter) > self.commit_index).count();
                leader.acks_missing = rules.position_of_majority(count).saturating_sub(ahead);
            }
            return;
        }
        let copies: NodeSet = membership.all_voters().iter().filter(|voter| has(*voter) >= index).collect();
        // With a broken rule, a server that has acknowledged an entry may not have it.
        let broken = u64::from(rules != Rules::RIGHT);
        out.note(Note::new(
            if self.log.term(index) == Some(self.hard.term) { &notes::COMMITS } else { &notes::COMMITS_OLD_TERM },
            [index, copies.for_note(&self.servers), copies.len() as u64, membership.voter_count_for_note(), broken],
        ));
        self.commit_index = index;
        self.apply_committed(out);
    }

    /// Updates a follower's commit index from the leader's. Returns false if the follower lacks those entries.
    pub(super) fn learn_commit(&mut self, leader_commit: Index, last_verified: Index, out: &mut Effects<Node>) -> bool {
        let last_index = self.log.last_index();
        let index = self.config.rules.follower_commit(self.commit_index, leader_commit, last_verified, last_index);
        if index != self.commit_index {
            out.decision(&decisions::MOVES_COMMIT, [index, self.commit_index, leader_commit, last_verified]);
        }
        if index > last_index {
            out.violation(Note::new(&notes::COMMIT_BEYOND_LOG, [index, last_index]));
            return false;
        }
        if index != self.commit_index {
            out.note(Note::new(&notes::LEARNS_COMMIT, [index]));
            self.commit_index = index;
            self.apply_committed(out);
        }
        true
    }
}

/// The state machine.
impl Server {
    /// Applies what is committed, in log order (paper figure 2, rules for all servers).
    fn apply_committed(&mut self, out: &mut Effects<Node>) {
        while self.last_applied < self.commit_index {
            let index = self.last_applied + 1;
            let Some(&Entry { command, .. }) = self.log.get(index) else { return };
            self.last_applied = index;
            if let Some((client, seq, op)) = command.asked().filter(|_| self.uses_machine) {
                self.apply(index, client, seq, &op, out);
            }
        }
        if !self.reads.is_empty() {
            self.answer_reads(out);
        }
    }

    fn apply(&mut self, index: Index, client: NodeId, seq: u32, op: &Op, out: &mut Effects<Node>) {
        let known = self.sessions.get(client);
        let skips = op.needs_session() && self.config.rules.is_duplicate(known.map(|session| session.seq), seq);
        if let Some(latest) = known.filter(|latest| op.needs_session() && seq <= latest.seq) {
            out.decision(&decisions::COMPARES_REQUESTS, [client.0.into(), seq.into(), latest.seq.into(), skips.into()]);
        }
        if skips {
            out.note(Note::new(&notes::SKIPS_DUPLICATE, [index, client.0 as u64, seq as u64]));
            if self.is_leader() {
                self.answer_again(client, seq, out);
            }
            return;
        }
        out.note(match op.key() {
            Some(key) => Note::new(&notes::APPLIES, [index, client.0 as u64, seq as u64, key.0 as u64]),
            None => Note::new(&notes::APPLIES_OTHER, [index, client.0 as u64, seq as u64]),
        });
        let Some(answer) = self.machine.apply(index, op) else { return };
        // No client waits for an entry that a server proposed itself.
        if self.is_leader() && !self.servers.contains(client) {
            out.note(Note::new(&notes::ANSWERS, [client.0 as u64, seq as u64, index]));
            out.send(client, Message::ClientAnswer { seq, answer: answer.clone() });
        }
        if op.needs_session() {
            self.sessions.record(client, Session { seq, answer });
        }
    }

    /// Frees applied entries before `index`, up to which every server must have the committed log on disk. No snapshot is needed
    /// then, since a restart reads the whole log from the disk again.
    pub fn forget_before(&mut self, index: Index) {
        self.log.forget_before(index.min(self.last_applied));
    }

    /// Applies an operation locally, bypassing the log. Only broken rules do this.
    pub fn apply_alone(&mut self, op: &Op) {
        self.machine.apply(self.last_applied, op);
    }

    /// Answers a request that was applied before: from the session, if it is the client's latest one.
    fn answer_again(&self, client: NodeId, seq: u32, out: &mut Effects<Node>) {
        match self.sessions.get(client) {
            Some(session) if session.seq == seq => {
                out.note(Note::new(&notes::ANSWERS_AGAIN, [client.0 as u64, seq as u64]));
                out.send(client, Message::ClientAnswer { seq, answer: session.answer.clone() });
            }
            _ => out.note(Note::new(&notes::IGNORES_OLD_REQUEST, [client.0 as u64, seq as u64])),
        }
    }
}

/// Requests.
impl Server {
    pub(super) fn client_request(&mut self, client: NodeId, seq: u32, op: Op, out: &mut Effects<Node>) {
        if self.serves_read(&op) {
            return self.read_request(client, seq, op, out);
        }
        let rules = self.config.rules;
        let (who, number) = (client.0 as u64, seq as u64);
        let leader = self.leader();
        let Role::Leader(leading) = &mut self.role else {
            out.note(match leader {
                Some(leader) => Note::new(&notes::REDIRECTS, [who, leader.0 as u64]),
                None => Note::new(&notes::KNOWS_NO_LEADER, [who]),
            });
            return out.send(client, Message::ClientRedirect { seq, leader });
        };
        if op.needs_session() && rules.is_duplicate(self.sessions.get(client).map(|session| session.seq), seq) {
            return self.answer_again(client, seq, out);
        }
        if op.needs_session() && rules.is_duplicate(leading.proposed(client), seq) {
            return out.note(Note::new(&notes::ALREADY_IN_LOG, [who, number]));
        }
        if !rules.needs_log(&op) {
            out.note(Note::new(&notes::READS_LOCALLY, [who, number, op.key().map_or(0, |key| key.0 as u64)]));
            let Some(answer) = self.machine.clone().apply(self.last_applied, &op) else { return };
            return out.send(client, Message::ClientAnswer { seq, answer });
        }
        if let Some(target) = leading.transfer.map(|transfer| transfer.target) {
            out.note(Note::new(&notes::REDIRECTS_IN_TRANSFER, [who, target.0.into()]));
            return out.send(client, Message::ClientRedirect { seq, leader: None });
        }
        leading.note_proposed(client, seq);
        if self.config.batch_commands && self.disk.len() > 0 {
            leading.batch.push(Entry { term: self.hard.term, command: Command::of(client, seq, op) });
            return out.note(Note::new(&notes::BATCHES, [who, leading.batch.len() as u64]));
        }
        let index = self.log.last_index() + 1;
        out.note(match op.key() {
            Some(key) => Note::new(&notes::PROPOSES, [index, who, number, key.0 as u64]),
            None => Note::new(&notes::PROPOSES_OTHER, [index, who, number]),
        });
        self.append_command(Command::of(client, seq, op), out);
        if self.commits_unsaved() {
            self.advance_commit(out);
        }
    }

    /// If this server is the leader, appends an operation on behalf of its state machine. The operation gets no response and
    /// has no session to detect duplicates.
    pub fn propose(&mut self, op: Op, out: &mut Effects<Node>) {
        self.propose_for(OpId { client: self.id, n: 0 }, op, out);
    }

    /// If this server is the leader, appends a request without looking for an earlier copy of it.
    pub fn propose_for(&mut self, id: OpId, op: Op, out: &mut Effects<Node>) {
        if self.is_leader() {
            self.append_command(Command::of(id.client, id.n, op), out);
        }
    }

    /// Appends the commands that have waited for the disk, with one write and one message for each follower (thesis 10.2.2).
    pub(super) fn append_batch(&mut self, out: &mut Effects<Node>) {
        let Role::Leader(leader) = &mut self.role else { return };
        if !leader.batch.is_empty() {
            let (entries, last): (Entries, Index) = (leader.batch.drain(..).collect(), self.log.last_index());
            out.note(Note::new(&notes::APPENDS_BATCH, [entries.len() as u64, last + 1, last + entries.len() as u64]));
            self.append_own(entries, out);
        }
    }

    fn append_command(&mut self, command: Command, out: &mut Effects<Node>) {
        self.append_own(Entries::one(Entry { term: self.hard.term, command }), out);
    }
}
