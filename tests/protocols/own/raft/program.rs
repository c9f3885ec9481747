//! A Raft as a program, in several right designs and with the classic bugs. Its line numbers are made up.

use netsplit_json::{Value, json};
use std::collections::VecDeque;

pub(crate) const VOTE_SENT: u32 = 47;
pub(crate) const APPEND_HANDLER: u32 = 50;
pub(crate) const APPEND_SENT: u32 = 80;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Variant {
    Plain,
    /// Begins each term with an empty entry.
    NoOp,
    /// Sends votes and acknowledgments as replies, not as one-way messages.
    Calls,
    /// Lowers its commit index for a late message, as figure 2 allows.
    LiteralCommit,
    VotesForAnyLog,
    AlwaysTruncates,
    RepliesBeforeCommit,
    RepliesBeforeSave,
    NeverSavesVote,
    NeverSavesLog,
    ShowsNoLog,
    ShowsOnlyTerms,
    KeepsCommitSecret,
    RefusesLateWrites,
    /// Answers a read from its own committed entries, in any role.
    ReadsLocally,
}

#[derive(Default)]
struct Raft {
    me: usize,
    role: &'static str,
    term: u64,
    vote: Option<usize>,
    log: Vec<Value>,
    commit: usize,
    votes: Vec<usize>,
    /// For each server, the length of its log that the leader has confirmed, and the one that it assumes.
    progress: Vec<(usize, usize)>,
    /// The requests that wait for their entries, each with its index and term.
    waiting: Vec<(usize, u64, Value)>,
    /// The messages that wait for each open save.
    held: VecDeque<Vec<Value>>,
    sends: Vec<Value>,
    now_us: u64,
    wake_us: u64,
    random: u64,
}

pub(crate) fn raft(variant: Variant, start: &Value) -> impl FnMut(&Value) -> Value + use<> {
    let saved = &start["saved"];
    let mut raft = Raft {
        me: number(&start["id"]),
        role: "follower",
        term: saved["term"].as_u64().unwrap_or(0),
        vote: saved["vote"].as_u64().filter(|_| variant != Variant::NeverSavesVote).map(|vote| vote as usize),
        log: saved["log"].as_array().filter(|_| variant != Variant::NeverSavesLog).cloned().unwrap_or_default(),
        progress: vec![(0, 0); start["ids"].as_array().unwrap().len()],
        random: start["seed"].as_u64().unwrap(),
        ..Raft::default()
    };
    move |input| raft.answer(variant, input)
}

fn number(id: &Value) -> usize {
    id.as_str().unwrap()[1..].parse().unwrap()
}

impl Raft {
    fn answer(&mut self, variant: Variant, input: &Value) -> Value {
        self.now_us = input["now_us"].as_u64().unwrap();
        let (before, mut sends) = (self.durable(), Vec::new());
        if input["start"].is_object() {
            self.reset_timer();
        } else if input["persisted"] == true {
            sends = self.held.pop_front().unwrap();
        } else if input["wake"] == true {
            self.on_timer(variant);
        } else {
            self.on_message(variant, &input["message"]);
        }
        self.advance(variant);
        let save = Vec::from_iter(Some(self.durable()).filter(|after| *after != before));
        self.held.extend(save.iter().map(|_| Vec::new()));
        self.held.back_mut().filter(|_| variant != Variant::RepliesBeforeSave).unwrap_or(&mut sends).append(&mut self.sends);
        let line = if input["message"]["body"]["type"] == "append" { APPEND_HANDLER } else { 90 };
        json!({"send": sends, "save": save, "show": self.shown(variant), "line": line, "wake_us": self.wake_us})
    }

    fn durable(&self) -> Value {
        json!({"term": self.term, "vote": self.vote, "log": self.log})
    }

    fn shown(&self, variant: Variant) -> Value {
        let (log, commit) = match variant {
            Variant::ShowsNoLog => (Vec::new(), 0),
            Variant::ShowsOnlyTerms => (self.log.iter().map(|entry| json!({"term": entry["term"]})).collect(), self.commit),
            _ => (self.log.clone(), self.commit),
        };
        json!({"role": self.role, "term": self.term, "vote": self.vote.map(|vote| format!("n{vote}")), "commit": commit, "log": log})
    }

    fn reset_timer(&mut self) {
        self.random = self.random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        self.wake_us = self.now_us + 300_000 + (self.random >> 33) % 300_000;
    }

    fn term_at(&self, index: usize) -> u64 {
        self.log.get(index.wrapping_sub(1)).map_or(0, |entry| entry["term"].as_u64().unwrap())
    }

    fn peers(&self) -> Vec<usize> {
        (0..self.progress.len()).filter(|peer| *peer != self.me).collect()
    }

    fn send(&mut self, to: usize, mut body: Value, line: u32) {
        body["term"] = self.term.into();
        self.sends.push(json!({"dest": format!("n{to}"), "body": body, "line": line}));
    }

    fn on_timer(&mut self, variant: Variant) {
        if self.role == "leader" {
            return self.replicate(variant);
        }
        (self.role, self.term, self.vote, self.votes) = ("candidate", self.term + 1, Some(self.me), vec![self.me]);
        self.reset_timer();
        let ask = json!({"type": "ask", "msg_id": self.now_us, "end": [self.term_at(self.log.len()), self.log.len()]});
        self.peers().into_iter().for_each(|peer| self.send(peer, ask.clone(), 30));
    }

    fn replicate(&mut self, variant: Variant) {
        self.wake_us = self.now_us + 100_000;
        for peer in self.peers() {
            let (prev, commit) = (self.progress[peer].1, if variant == Variant::KeepsCommitSecret { 0 } else { self.commit });
            let entries = &self.log[prev..self.log.len().min(prev + 4)];
            let append = json!({"type": "append", "prev": [prev, self.term_at(prev)], "entries": entries, "commit": commit});
            self.send(peer, append, APPEND_SENT);
        }
    }

    fn on_message(&mut self, variant: Variant, message: &Value) {
        let (body, from) = (&message["body"], number(&message["src"]));
        let Some(term) = body["term"].as_u64() else { return self.on_request(variant, message) };
        if term > self.term {
            if self.role == "leader" {
                self.reset_timer();
            }
            (self.role, self.term, self.vote) = ("follower", term, None);
        }
        match body["type"].as_str().unwrap() {
            "append" if term < self.term => self.send(from, json!({"type": "stale"}), 51),
            _ if term < self.term => {}
            "ask" => self.on_ask(variant, from, body),
            "vote" if self.role == "candidate" && !self.votes.contains(&from) => self.on_vote(variant, from),
            "append" => self.on_append(variant, from, body),
            "ack" if self.role == "leader" => {
                let (length, (matched, next)) = (body["length"].as_u64().unwrap() as usize, &mut self.progress[from]);
                *matched = if body["ok"] == true { length.max(*matched) } else { *matched };
                *next = length.max(*matched);
            }
            _ => {}
        }
    }

    fn on_ask(&mut self, variant: Variant, from: usize, body: &Value) {
        let end = (body["end"][0].as_u64().unwrap(), body["end"][1].as_u64().unwrap() as usize);
        let is_current = end >= (self.term_at(self.log.len()), self.log.len()) || variant == Variant::VotesForAnyLog;
        if is_current && *self.vote.get_or_insert(from) == from {
            self.reset_timer();
            let id = (variant == Variant::Calls).then_some(&body["msg_id"]);
            self.send(from, json!({"type": "vote", "in_reply_to": id}), VOTE_SENT);
        }
    }

    fn on_vote(&mut self, variant: Variant, from: usize) {
        self.votes.push(from);
        if 2 * self.votes.len() > self.progress.len() {
            self.role = "leader";
            self.progress.fill((0, self.log.len()));
            self.log.extend((variant == Variant::NoOp).then(|| json!({"term": self.term})));
            self.replicate(variant);
        }
    }

    fn on_append(&mut self, variant: Variant, from: usize, body: &Value) {
        let (prev, entries) = (body["prev"][0].as_u64().unwrap() as usize, body["entries"].as_array().unwrap());
        self.role = "follower";
        self.reset_timer();
        if prev > self.log.len() || body["prev"][1] != self.term_at(prev) {
            return self.send(from, json!({"type": "ack", "ok": false, "length": self.commit.min(prev - 1)}), 53);
        }
        let same = self.log[prev..].iter().zip(entries).take_while(|(own, new)| own == new).count();
        if same < entries.len() || variant == Variant::AlwaysTruncates {
            self.log.splice(prev + same.., entries[same..].iter().cloned());
        }
        let (length, commit) = (prev + entries.len(), body["commit"].as_u64().unwrap() as usize);
        if commit > self.commit {
            self.commit = commit.min(length).max(if variant == Variant::LiteralCommit { 0 } else { self.commit });
        }
        self.commit = self.commit.min(self.log.len());
        self.send(from, json!({"type": "ack", "ok": true, "length": length}), 64);
    }

    fn on_request(&mut self, variant: Variant, message: &Value) {
        if variant == Variant::ReadsLocally && message["body"]["type"] == "read" {
            let value = self.value_at(self.commit, &message["body"]["key"]);
            return self.reply(message, json!({"type": "read_ok", "value": value}));
        }
        if self.role != "leader" || (variant == Variant::RefusesLateWrites && self.now_us > 2_000_000) {
            return self.reply(message, json!({"type": "error", "code": 11}));
        }
        self.log.push(json!({"term": self.term, "op": message["body"]}));
        self.waiting.push((self.log.len(), self.term, message.clone()));
        self.replicate(variant);
    }

    fn value_at(&self, index: usize, key: &Value) -> Option<Value> {
        let mut ops = self.log[..index].iter().map(|entry| &entry["op"]);
        ops.rfind(|op| op["type"] == "write" && op["key"] == *key).map(|op| op["value"].clone())
    }

    fn reply(&mut self, request: &Value, mut body: Value) {
        body["in_reply_to"] = request["body"]["msg_id"].clone();
        self.sends.push(json!({"dest": request["src"], "body": body, "line": 70}));
    }

    fn advance(&mut self, variant: Variant) {
        let copies = |index: usize| 1 + self.progress.iter().filter(|(matched, _)| *matched >= index).count();
        let is_safe = |index: &usize| self.term_at(*index) == self.term && 2 * copies(*index) > self.progress.len();
        self.commit = (self.commit..=self.log.len()).rfind(is_safe).filter(|_| self.role == "leader").unwrap_or(self.commit);
        let done = if variant == Variant::RepliesBeforeCommit { self.log.len() } else { self.commit };
        for (index, term, request) in Vec::from_iter(self.waiting.extract_if(.., |(index, ..)| *index <= done)) {
            let op = &request["body"];
            let value = self.value_at(index, &op["key"]);
            if self.term_at(index) == term {
                self.reply(&request, json!({"type": format!("{}_ok", op["type"].as_str().unwrap()), "value": value}));
            }
        }
    }
}
