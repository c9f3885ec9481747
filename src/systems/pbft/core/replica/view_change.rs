//! Replaces a primary, and carries every request that may have been executed into the new view (Castro and Liskov 1999, 4.4).

use super::{Output, Replica, shared_notes};
use crate::byzantine::core::decisions as shared_decisions;
use crate::byzantine::core::node::Timer;
use crate::byzantine::core::output::Observation;
use crate::byzantine::core::request::{RequestId, SignedRequest};
use crate::byzantine::core::signature::{Signers, Statement};
use crate::core::message::{Message, Record};
use crate::core::proofs::{NewView, Proposal, ViewChange, newest_checkpoint, reissued};
use crate::core::{decisions, notes};
use netsplit_base::NodeId;
use std::sync::Arc;

impl Replica {
    /// Whether the view timer should run. A replica that asks for a view alone does not go on to later ones.
    pub(super) fn waits_for_primary(&self) -> bool {
        if self.is_changing {
            return self.asking_for(self.view).count() >= self.config.quorum();
        }
        !self.is_primary() && !self.service.pending.is_empty()
    }

    /// The request that has waited longest, and the time that the primary gets for it.
    pub(super) fn wait(&self) -> (Option<RequestId>, u64) {
        (self.service.pending.first().map(SignedRequest::id), self.view_timeout_us())
    }

    /// The timer keeps running while the oldest request waits, so a primary cannot starve one client by serving the others.
    pub(super) fn restart_view_timer_unless(&mut self, same_wait: (Option<RequestId>, u64), out: &mut Output<'_>) {
        if !self.is_changing && self.wait() != same_wait {
            out.keep_timer(Timer::View, &mut self.running.view, None);
        }
    }

    /// The replicas that have asked for this view or a later one.
    pub(crate) fn asking_for(&self, view: u64) -> Signers {
        let reports = self.reports.iter().filter(|report| report.view() >= view);
        reports.fold(Signers::default(), |all, report| all.with(Signers::only(report.signature.signer())))
    }

    pub(super) fn on_view_timeout(&mut self, out: &mut Output<'_>) {
        out.say(&notes::TIMES_OUT, [self.view_timeout_us(), self.view + 1]);
        self.ask_for_view(self.view + 1, out);
    }

    fn ask_for_view(&mut self, view: u64, out: &mut Output<'_>) {
        let prepared = self.log.values().filter_map(|slot| slot.prepared.as_deref().copied()).collect();
        let report = ViewChange::new(self.key, view, self.stable, prepared);
        out.save(Record::ViewChange(report.clone()));
        out.broadcast(&Message::ViewChange(report.clone()));
        self.failed_views = self.failed_views.saturating_add(1);
        self.leave_view(report, out);
        self.start_view_if_ready(out);
    }

    pub(super) fn leave_view(&mut self, own_report: Arc<ViewChange>, out: &mut Output<'_>) {
        self.set_view(own_report.view(), out);
        self.is_changing = true;
        self.keep_report(own_report);
    }

    /// Forgets the proposals and votes of earlier views. Prepared certificates and decisions stay.
    fn set_view(&mut self, view: u64, out: &mut Output<'_>) {
        if view > self.view {
            out.keep_timer(Timer::View, &mut self.running.view, None);
        }
        self.view = view;
        self.log.retain(|_, slot| {
            slot.proposal = None;
            slot.votes.retain(|vote| vote.view >= view);
            slot.prepared.is_some() || slot.decision.is_some() || slot.votes.iter().next().is_some()
        });
    }

    fn keep_report(&mut self, report: Arc<ViewChange>) {
        self.reports.retain(|known| known.signature.signer() != report.signature.signer() && known.view() >= self.view);
        self.reports.push(report);
    }

    /// Whether the replica works in this view or is beyond it.
    fn has_entered(&self, view: u64) -> bool {
        view < self.view || (view == self.view && !self.is_changing)
    }

    pub(super) fn on_view_change(&mut self, from: NodeId, report: Arc<ViewChange>, out: &mut Output<'_>) {
        if self.has_entered(report.view()) || self.asking_for(report.view()).contains(report.signature.signer()) {
            return;
        }
        if !report.is_valid(&self.config) {
            return out.say(&shared_notes::REFUSES_PROOF, [from.0.into()]);
        }
        let asked = report.view();
        self.keep_report(report);
        let (rules, f) = (self.config.rules, self.config.group.tolerated.into());
        let later = self.reports.iter().map(|report| report.view()).filter(|view| *view > self.view);
        let joined = later.filter(|view| rules.joins_view_change(self.asking_for(*view).count(), f)).max();
        let weighed = joined.unwrap_or(asked);
        if out.wants_decisions() && weighed > self.view {
            let count = self.asking_for(weighed).count() as u64;
            out.decision(&shared_decisions::COUNTS_ASKING, [weighed, count, f as u64, joined.is_some().into()]);
        }
        match joined {
            Some(view) => {
                out.say(&notes::JOINS, [self.asking_for(view).0, view]);
                self.ask_for_view(view, out);
            }
            None => self.start_view_if_ready(out),
        }
    }

    /// Sends the NEW-VIEW, if the replica is the next primary and has the reports of a quorum.
    pub(super) fn start_view_if_ready(&mut self, out: &mut Output<'_>) {
        if !self.is_changing || self.primary() != self.id() {
            return;
        }
        let reports: Vec<_> = self.reports.iter().filter(|report| report.view() == self.view).cloned().collect();
        let is_quorum = reports.len() >= self.config.quorum();
        out.decision(&decisions::TALLIES_REPORTS, self.config.group.tally(self.view, reports.len(), is_quorum));
        if !is_quorum {
            return;
        }
        let propose = |(number, request)| Proposal::new(self.key, self.view, number, request);
        let proposals: Vec<Proposal> = reissued(&reports, &self.config).into_iter().map(propose).collect();
        if out.wants_decisions() {
            proposals.iter().for_each(|proposal| report_choice(proposal.statement(), &reports, out));
        }
        let reporters = self.asking_for(self.view).without(self.asking_for(self.view + 1));
        out.say(&notes::STARTS_VIEW, [self.view, reporters.0, proposals.len() as u64]);
        let start = NewView::new(self.key, self.view, reports, proposals);
        self.enter_view(&start, out);
        out.broadcast(&Message::NewView(start));
    }

    pub(super) fn on_new_view(&mut self, from: NodeId, start: Arc<NewView>, out: &mut Output<'_>) {
        let (view, primary) = (start.view(), start.signature.signer().0.into());
        if self.has_entered(view) {
            return;
        }
        if !start.is_valid(&self.config) {
            return out.say(&shared_notes::REFUSES_PROOF, [from.0.into()]);
        }
        let refuses = !start.follows_from_reports(&self.config);
        if out.wants_decisions() {
            out.decision(&decisions::COMPARES_NEW_VIEW, [view, primary, start.differences(&self.config) as u64, refuses.into()]);
        }
        if refuses {
            return out.say(&notes::REFUSES_NEW_VIEW, [view, primary]);
        }
        out.say(&notes::ENTERS_VIEW, [view, primary]);
        self.enter_view(&start, out);
    }

    /// The reissued numbers pass all phases again, even those that the replica has executed.
    pub(super) fn enter_view(&mut self, start: &Arc<NewView>, out: &mut Output<'_>) {
        self.adopt_checkpoint(newest_checkpoint(&start.reports), out);
        let write = out.save(Record::NewView(start.clone()));
        self.set_view(start.view(), out);
        self.is_changing = false;
        out.observe(Observation::Entered(start.view()));
        self.reports.retain(|report| report.view() > start.view());
        self.new_view = Some(start.clone());
        let low = self.low_watermark();
        for proposal in start.proposals.iter().filter(|proposal| proposal.statement().number > low) {
            self.take_proposal(Arc::new(*proposal), out).unsaved = Some(write);
        }
    }
}

/// Reports a new primary's proposal, if the oldest and the newest certificate of its number are for different requests.
fn report_choice(proposed: Statement, reports: &[Arc<ViewChange>], out: &mut Output<'_>) {
    let all = reports.iter().flat_map(|report| &report.prepared).map(|prepared| prepared.proposal.statement());
    let rivals = all.filter(|certified| certified.number == proposed.number);
    let Some(oldest) = rivals.clone().min_by_key(|certified| certified.view) else { return };
    // Of several certificates from one view, the first counts.
    let Some(newest) = rivals.rev().max_by_key(|certified| certified.view) else { return };
    if newest.digest != oldest.digest {
        let operands = [proposed.number, newest.digest.word(), newest.view, oldest.view, proposed.digest.word()];
        out.decision(&decisions::PICKS_CERTIFICATE, operands);
    }
}
