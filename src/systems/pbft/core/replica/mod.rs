//! A replica: its state, the dispatch of its inputs, and its timers.

mod checkpoints;
mod ordering;
mod recovery;
mod resending;
mod view_change;

use super::config::Config;
use super::decisions;
use super::message::{Message, Record};
use super::proofs::{Certified, NewView, Proposal, ViewChange, first_checkpoint};
use crate::byzantine::core::config::Group;
use crate::byzantine::core::node::{Protocol, Running, Timer};
use crate::byzantine::core::notes as shared_notes;
use crate::byzantine::core::output;
use crate::byzantine::core::request::Reply;
use crate::byzantine::core::service::{Service, State};
use crate::byzantine::core::signature::{Certificate, Key, Kind, Signature, Tally};
use netsplit_base::{NodeId, WriteId, encode_fields};
use netsplit_node::RecordSummary;
use std::collections::BTreeMap;
use std::sync::Arc;

type Output<'a> = output::Output<'a, Replica>;

/// A replica's knowledge of one sequence number.
#[derive(Clone, Debug, Default)]
pub(crate) struct Slot {
    /// The PRE-PREPARE that it has accepted in its current view.
    pub(crate) proposal: Option<Arc<Proposal>>,
    /// The PREPAREs and COMMITs for any request. They may arrive before the PRE-PREPARE.
    pub(crate) votes: Tally,
    /// The certificate of the latest view in which it was prepared.
    pub(crate) prepared: Option<Arc<Certified>>,
    /// The request to execute, with its COMMITs.
    pub(crate) decision: Option<Arc<Certified>>,
    /// The write on which its own latest vote rests. Until that is on disk, the vote does not count.
    unsaved: Option<WriteId>,
}

encode_fields!(Slot { proposal, votes, prepared, decision, unsaved => unsaved.is_some() });

impl Slot {
    /// Whether the replica is prepared for the proposal of its current view.
    pub(crate) fn is_prepared(&self) -> bool {
        self.prepared.as_ref().zip(self.proposal.as_deref()).is_some_and(|(prepared, proposal)| prepared.proposal == *proposal)
    }
}

#[derive(Clone, Debug)]
pub struct Replica {
    pub(super) key: Key,
    pub(crate) config: Arc<Config>,
    /// The view in which it works, or for which it asks.
    pub(crate) view: u64,
    /// Whether it waits for the NEW-VIEW of `view`.
    pub(crate) is_changing: bool,
    /// The numbers between the watermarks.
    pub(crate) log: BTreeMap<u64, Slot>,
    pub(crate) service: Service,
    /// The proof of the stable checkpoint, whose number is the low watermark.
    pub(crate) stable: Certificate,
    /// Its own states at the stable checkpoint and at later ones.
    snapshots: Vec<Arc<State>>,
    pub(crate) checkpoint_votes: Tally,
    /// The latest VIEW-CHANGE of each replica, including itself, for views that it has not entered.
    pub(crate) reports: Vec<Arc<ViewChange>>,
    /// The NEW-VIEW of the last view that it entered.
    pub(crate) new_view: Option<Arc<NewView>>,
    /// The number of view changes in a row after which it has executed no request.
    failed_views: u32,
    /// Whether a message has shown that its peers are ahead.
    is_behind: bool,
    running: Running,
}

encode_fields!(Replica {
    view, is_changing, log, service, stable, snapshots, checkpoint_votes, reports, new_view, failed_views, is_behind, running;
    skip key, config
});

impl Replica {
    pub(crate) fn id(&self) -> NodeId {
        self.key.owner()
    }

    pub(crate) fn primary(&self) -> NodeId {
        self.config.primary(self.view)
    }

    /// Whether it is the primary of a view that has started.
    pub(crate) fn is_primary(&self) -> bool {
        !self.is_changing && self.primary() == self.id()
    }

    pub(crate) fn executed(&self) -> u64 {
        self.service.state.executed
    }

    pub(crate) fn low_watermark(&self) -> u64 {
        self.stable.statement().number
    }

    pub(crate) fn high_watermark(&self) -> u64 {
        self.config.high_watermark(self.low_watermark())
    }

    fn view_timeout_us(&self) -> u64 {
        self.config.rules.view_timeout_us(self.config.group.settings.view_timeout_us, self.failed_views.saturating_sub(1))
    }

    /// Verifies a replica's signature, and says why a forged one is refused.
    fn verify(&self, from: NodeId, signature: Signature, out: &mut Output<'_>) -> bool {
        let is_authentic = self.config.is_authentic(signature);
        if !is_authentic {
            out.say(&shared_notes::REFUSES_FORGERY, [from.0.into(), signature.signer().0.into()]);
        } else if !signature.verifies() {
            out.decision(&decisions::ACCEPTS_FORGERY, [from.0.into(), signature.signer().0.into()]);
        }
        is_authentic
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
            view: 0,
            is_changing: false,
            log: BTreeMap::new(),
            service: Service::default(),
            stable: first_checkpoint(),
            snapshots: Vec::new(),
            checkpoint_votes: Tally::default(),
            reports: Vec::new(),
            new_view: None,
            failed_views: 0,
            is_behind: false,
            running: Running::default(),
        }
    }

    fn group(config: &Config) -> &Group {
        &config.group
    }

    fn replies_needed(config: &Config) -> usize {
        config.rules.replies_needed(config.group.tolerated.into())
    }

    fn first_contact(config: &Config, view: u64) -> Option<NodeId> {
        Some(config.primary(view))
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
        self.replay(records, out);
    }

    fn on_message(&mut self, from: NodeId, message: Message, out: &mut Output<'_>) {
        match message {
            Message::Request(request) => self.on_request(from, request, out),
            Message::PrePrepare(proposal) => self.on_pre_prepare(from, proposal, out),
            Message::Prepare(vote) => self.on_vote(from, Kind::Prepare, vote, out),
            Message::Commit(vote) => self.on_vote(from, Kind::Commit, vote, out),
            Message::Checkpoint(vote) => self.on_checkpoint(from, vote, out),
            Message::ViewChange(report) => self.on_view_change(from, report, out),
            Message::NewView(start) => self.on_new_view(from, start, out),
            Message::Status(status) => self.on_status(from, status, out),
            Message::Decision(decision) => self.on_decision(from, decision, out),
            Message::State(proof, state) => self.on_state(from, proof, state, out),
            Message::Reply(_) => {}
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
        let saved = self.log.iter_mut().filter_map(|(number, slot)| slot.unsaved.take_if(|it| *it <= write).map(|_| *number));
        for number in saved.collect::<Vec<u64>>() {
            self.advance(number, out);
        }
    }

    fn settle(&mut self, out: &mut Output<'_>) {
        self.propose(out);
        let view_us = self.waits_for_primary().then(|| self.view_timeout_us());
        out.keep_timer(Timer::View, &mut self.running.view, view_us);
        let resend_us = self.has_unfinished_work().then_some(self.config.group.settings.resend_us);
        out.keep_timer(Timer::Resend, &mut self.running.resend, resend_us);
    }

    fn service(&self) -> &Service {
        &self.service
    }
}
