//! A replica: its state, the verification and dispatch of its inputs, and its recovery.

mod chain;
mod fetching;
mod pacemaker;
mod voting;

use super::block::{BlockId, genesis};
use super::config::Config;
use super::message::{Message, Position, Record};
use super::tree::Tree;
use netsplit_base::{NodeId, Note, WriteId, encode_fields};
use netsplit_node::RecordSummary;
use netsplit_pbft::byzantine::core::config::Group;
use netsplit_pbft::byzantine::core::node::{Protocol, Running, Timer};
use netsplit_pbft::byzantine::core::request::{Reply, SignedRequest};
use netsplit_pbft::byzantine::core::service::Service;
use netsplit_pbft::byzantine::core::signature::{Certificate, Key, Kind, Signature, Tally};
use netsplit_pbft::byzantine::core::{notes as shared_notes, output};
use std::sync::Arc;

type Output<'a> = output::Output<'a, Replica>;

#[derive(Clone, Debug)]
pub struct Replica {
    pub(super) key: Key,
    pub(crate) config: Arc<Config>,
    pub(crate) tree: Tree,
    pub(crate) service: Service,
    /// Its highest certificates, which determine its view.
    pub(crate) position: Position,
    /// The parent of the newest certified block.
    pub(crate) lock: BlockId,
    /// The certificate that committed its last block. It need not be an ancestor of the highest one.
    commit_proof: Option<Certificate>,
    /// The highest view in which it has voted.
    pub(crate) last_voted: u64,
    /// The highest view that it has asked for with a timeout. It votes in no earlier one.
    pub(crate) asked_for: u64,
    /// The votes and timeouts that may still give a new certificate.
    pub(crate) tally: Tally,
    /// Its votes to itself, which count once their writes are on disk.
    own_votes: Vec<(WriteId, Signature)>,
    /// The messages that wait for a missing block, with their senders.
    deferred: Vec<(NodeId, Message)>,
    /// Whether it has executed a request as the leader since its last proposal. The others still need that certificate.
    has_news: bool,
    /// The number of leaders that were replaced since the last commit.
    failed_leaders: u32,
    running: Running,
}

encode_fields!(Replica {
    tree, service, position, lock, commit_proof, last_voted, asked_for, tally, deferred, has_news, failed_leaders, running,
    own_votes => netsplit_base::encode::list(own_votes.iter().map(|(_, vote)| vote));
    skip key, config
});

impl Replica {
    pub(crate) fn id(&self) -> NodeId {
        self.key.owner()
    }

    pub(crate) fn view(&self) -> u64 {
        self.position.view()
    }

    pub(crate) fn leader(&self) -> NodeId {
        self.config.leader(self.view())
    }

    /// Whether it has given up on the leader of its view.
    pub(crate) fn has_timed_out(&self) -> bool {
        self.asked_for > self.view()
    }

    /// Whether it has given up on a leader, and has committed nothing under a new one.
    pub(crate) fn is_changing_leader(&self) -> bool {
        self.has_timed_out() || self.failed_leaders > 0
    }

    /// The reason to refuse a message, if one of its signatures or certificates proves nothing.
    fn objection(&self, from: NodeId, message: &Message) -> Option<Note> {
        let (config, from) = (&self.config, u64::from(from.0));
        let forged = |kind, signature: Signature| {
            (!config.is_authentic(signature)).then(|| Note::new(kind, [from, signature.signer().0.into()]))
        };
        let (forgery, is_valid) = match message {
            Message::Request(request) => (forged(&shared_notes::REFUSES_FORGERY, request.signature()), true),
            Message::Proposal(block, _) => (
                block.request.and_then(|request| forged(&shared_notes::REFUSES_INVENTED, request.signature())),
                block.is_valid(config),
            ),
            Message::Vote(vote) => (forged(&shared_notes::REFUSES_FORGERY, *vote), vote.statement().kind == Kind::Vote),
            // A report without its certificate would keep the view from opening.
            Message::Timeout(vote, position) => (
                forged(&shared_notes::REFUSES_FORGERY, *vote),
                vote.statement().kind == Kind::Timeout && vote.statement().number <= position.highest.statement().view,
            ),
            Message::Blocks(blocks) => (None, blocks.iter().all(|block| block.is_valid(config))),
            _ => (None, true),
        };
        let is_proven =
            |it: Position| config.certifies(&it.highest) && it.timeouts.is_none_or(|it| it.signers().count() >= config.quorum());
        let is_valid = is_valid && message.position().is_none_or(is_proven);
        forgery.or_else(|| (!is_valid).then(|| Note::new(&shared_notes::REFUSES_PROOF, [from])))
    }

    /// Handles a verified message whose certified block is known.
    fn dispatch(&mut self, from: NodeId, message: Message, out: &mut Output<'_>) {
        match message {
            Message::Request(request) => self.on_request(from, request, out),
            Message::Proposal(block, timeouts) => self.on_proposal(&block, timeouts, out),
            Message::Vote(vote) => self.on_vote(from, vote, out),
            Message::Timeout(vote, position) => {
                self.compare_positions(from, &position, out);
                self.count_timeout(vote, out);
            }
            Message::Status(position) => self.compare_positions(from, &position, out),
            Message::CatchUp(position) => self.adopt(&position, out),
            Message::Fetch { block, above } => self.on_fetch(from, block, above, out),
            Message::Blocks(blocks) => blocks.iter().for_each(|block| _ = self.insert(block, out)),
            Message::Reply(_) => {}
        }
    }

    fn on_request(&mut self, from: NodeId, request: SignedRequest, out: &mut Output<'_>) {
        let (was_idle, delay_us) = (self.service.pending.is_empty(), self.config.group.settings.propose_delay_us);
        if !self.service.hold(request) {
            self.service.repeat_reply(from, request.id(), self.view(), out);
            // A peer that still waits for an executed request has missed a commit.
            if let Some(highest) = self.commit_proof.filter(|_| from.0 < self.config.group.replicas) {
                out.send(from, Message::CatchUp(Position { highest, timeouts: None }.into()));
            }
        } else if self.leader() == self.id() && was_idle && delay_us > 0 {
            out.keep_timer(Timer::Propose, &mut self.running.propose, Some(delay_us));
        }
    }
}

impl Protocol for Replica {
    type Config = Config;
    type Message = Message;
    type Record = Record;

    fn new(key: Key, config: Arc<Config>) -> Replica {
        Replica {
            key,
            config,
            tree: Tree::default(),
            service: Service::default(),
            position: Position { highest: Certificate::unsigned(genesis()), timeouts: None },
            lock: genesis(),
            commit_proof: None,
            last_voted: 0,
            asked_for: 0,
            tally: Tally::default(),
            own_votes: Vec::new(),
            deferred: Vec::new(),
            has_news: false,
            failed_leaders: 0,
            running: Running::default(),
        }
    }

    fn group(config: &Config) -> &Group {
        &config.group
    }

    fn replies_needed(config: &Config) -> usize {
        config.rules.replies_needed(config.group.tolerated.into())
    }

    /// Leaders change often, so a client asks all replicas.
    fn first_contact(_: &Config, _view: u64) -> Option<NodeId> {
        None
    }

    fn as_reply(message: &Message) -> Option<&Reply> {
        if let Message::Reply(reply) = message { Some(reply) } else { None }
    }

    fn signatures(message: &Message, all: &mut Vec<Certificate>) {
        message.signatures(all);
    }

    fn summary(record: &Record) -> RecordSummary {
        record.summary()
    }

    fn recover(&mut self, records: Vec<Record>, out: &mut Output<'_>) {
        let is_restart = !records.is_empty();
        out.muted(|out| {
            for record in records {
                match record {
                    Record::Block(block) => _ = self.insert(&block, out),
                    Record::Certificate(certificate) => self.take_certificate(*certificate, out),
                    Record::Timeouts(timeouts) => self.take_timeouts(timeouts, out),
                    Record::Voted(view) => self.last_voted = view,
                    Record::TimedOut(view) => self.asked_for = view,
                }
            }
        });
        self.has_news = false;
        self.service.install(self.service.state.clone(), out);
        self.announce_role(out);
        if is_restart {
            out.broadcast(&Message::Status(self.position.clone().into()));
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, out: &mut Output<'_>) {
        match self.objection(from, &message) {
            Some(note) => out.note(note),
            None => self.handle_or_fetch(from, message, out),
        }
    }

    fn on_timer(&mut self, timer: Timer, out: &mut Output<'_>) {
        match timer {
            Timer::View => self.on_view_timeout(out),
            Timer::Resend => self.on_resend_timeout(out),
            Timer::Propose => self.running.propose = false,
            Timer::Retry | Timer::Deadline => {}
        }
    }

    fn on_saved(&mut self, write: WriteId, out: &mut Output<'_>) {
        let saved: Vec<_> = self.own_votes.extract_if(.., |(own, _)| *own <= write).collect();
        saved.into_iter().for_each(|(_, vote)| self.on_vote(self.id(), vote, out));
    }

    fn settle(&mut self, out: &mut Output<'_>) {
        self.propose(out);
        let (has_timed_out, is_waiting) = (self.has_timed_out(), !self.service.pending.is_empty());
        let view_us = (!has_timed_out && is_waiting).then(|| self.view_timeout_us());
        out.keep_timer(Timer::View, &mut self.running.view, view_us);
        let repeats = has_timed_out && (is_waiting || !self.config.group.rests_when_alone());
        out.keep_timer(Timer::Resend, &mut self.running.resend, repeats.then_some(self.config.group.settings.resend_us));
    }

    fn service(&self) -> &Service {
        &self.service
    }
}
