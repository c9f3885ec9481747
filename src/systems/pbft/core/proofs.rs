//! The signed parts of messages, and how a receiver verifies them.

use super::config::Config;
use crate::byzantine::core::request::SignedRequest;
use crate::byzantine::core::signature::{Certificate, Digest, Key, Kind, Signature, Signers, Statement};
use netsplit_base::encode_fields;
use std::sync::Arc;

pub(crate) fn digest_of(request: Option<SignedRequest>) -> Digest {
    Digest::of_request(request.map(|request| request.id()))
}

/// The checkpoint before the first request. It needs no signatures.
pub(crate) fn first_checkpoint() -> Certificate {
    Certificate::unsigned(Statement { kind: Kind::Checkpoint, view: 0, number: 0, digest: Digest::default() })
}

impl Config {
    pub(super) fn is_authentic(&self, signature: Signature) -> bool {
        self.rules.is_authentic(signature.verifies())
    }

    /// The signers of a certificate whose signatures a replica accepts.
    fn accepted_signers(&self, certificate: &Certificate) -> Signers {
        if self.rules.is_authentic(false) { certificate.signers() } else { certificate.verified() }
    }

    /// Whether a quorum has signed a statement of this kind.
    pub(super) fn proves(&self, certificate: &Certificate, kind: Kind) -> bool {
        certificate.statement().kind == kind && self.accepted_signers(certificate).count() >= self.quorum()
    }

    pub(super) fn is_stable(&self, checkpoint: &Certificate) -> bool {
        *checkpoint == first_checkpoint() || self.proves(checkpoint, Kind::Checkpoint)
    }
}

/// A PRE-PREPARE with its request; `None` is the null request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Proposal {
    pub(crate) signature: Signature,
    pub(crate) request: Option<SignedRequest>,
}

encode_fields!(Proposal { signature, request });

impl Proposal {
    pub(super) fn new(key: Key, view: u64, number: u64, request: Option<SignedRequest>) -> Proposal {
        Proposal { signature: key.sign(Statement { kind: Kind::PrePrepare, view, number, digest: digest_of(request) }), request }
    }

    pub(crate) fn statement(&self) -> Statement {
        self.signature.statement()
    }

    /// Whether the primary of its view has signed it, and a client its request.
    pub(super) fn is_valid(&self, config: &Config) -> bool {
        let Statement { kind, view, digest, .. } = self.statement();
        (kind, digest, self.signature.signer()) == (Kind::PrePrepare, digest_of(self.request), config.primary(view))
            && config.is_authentic(self.signature)
            && self.request.is_none_or(|request| config.is_authentic(request.signature()))
    }

    pub(super) fn signatures(&self, all: &mut Vec<Certificate>) {
        all.push(self.signature.into());
        all.extend(self.request.map(|request| Certificate::from(request.signature())));
    }
}

/// A proposal with the PREPAREs or the COMMITs for it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Certified {
    pub(crate) proposal: Proposal,
    pub(crate) votes: Certificate,
}

encode_fields!(Certified { proposal, votes });

impl Certified {
    fn has_votes(&self, kind: Kind, config: &Config) -> bool {
        self.proposal.is_valid(config) && self.votes.statement() == self.proposal.statement().as_kind(kind)
    }

    fn is_prepared(&self, config: &Config) -> bool {
        let backups = config.accepted_signers(&self.votes).without(Signers::only(self.proposal.signature.signer()));
        self.has_votes(Kind::Prepare, config) && config.rules.is_prepared(backups.count(), config.quorum())
    }

    pub(super) fn is_committed(&self, config: &Config) -> bool {
        self.has_votes(Kind::Commit, config) && config.proves(&self.votes, Kind::Commit)
    }

    pub(super) fn signatures(&self, all: &mut Vec<Certificate>) {
        self.proposal.signatures(all);
        all.push(self.votes);
    }
}

/// A replica's request for a view, with its report of what may have been executed.
#[derive(Clone, Debug)]
pub(crate) struct ViewChange {
    pub(crate) signature: Signature,
    pub(crate) stable: Certificate,
    /// The latest prepared certificate of each number above the stable checkpoint.
    pub(crate) prepared: Vec<Certified>,
}

encode_fields!(ViewChange { signature, stable, prepared });

impl ViewChange {
    pub(super) fn new(key: Key, view: u64, stable: Certificate, prepared: Vec<Certified>) -> Arc<ViewChange> {
        Arc::new(ViewChange { signature: key.sign(ViewChange::statement(view, &stable, &prepared)), stable, prepared })
    }

    fn statement(view: u64, stable: &Certificate, prepared: &[Certified]) -> Statement {
        Statement { kind: Kind::ViewChange, view, number: 0, digest: Digest::of_content(None, &(stable, prepared)) }
    }

    pub(crate) fn view(&self) -> u64 {
        self.signature.statement().view
    }

    pub(super) fn is_valid(&self, config: &Config) -> bool {
        let low = self.stable.statement().number;
        let is_proof = |prepared: &Certified| {
            let Statement { view, number, .. } = prepared.proposal.statement();
            view < self.view() && low < number && number <= config.high_watermark(low) && prepared.is_prepared(config)
        };
        config.is_authentic(self.signature)
            && self.signature.statement() == ViewChange::statement(self.view(), &self.stable, &self.prepared)
            && config.is_stable(&self.stable)
            && self.prepared.iter().all(is_proof)
    }

    pub(super) fn signatures(&self, all: &mut Vec<Certificate>) {
        all.extend([self.signature.into(), self.stable]);
        self.prepared.iter().for_each(|prepared| prepared.signatures(all));
    }
}

/// The newest stable checkpoint in some reports.
pub(crate) fn newest_checkpoint(reports: &[Arc<ViewChange>]) -> Certificate {
    reports.iter().map(|report| report.stable).max_by_key(|stable| stable.statement().number).unwrap_or_else(first_checkpoint)
}

/// The requests that a new view must propose again, by number. A number without a certificate gets the null request.
pub(super) fn reissued(reports: &[Arc<ViewChange>], config: &Config) -> Vec<(u64, Option<SignedRequest>)> {
    let proposals = || reports.iter().flat_map(|report| &report.prepared).map(|prepared| &prepared.proposal);
    let low = newest_checkpoint(reports).statement().number;
    let high = proposals().map(|proposal| proposal.statement().number).max().unwrap_or(0);
    let request = |number| {
        let candidates = proposals().filter(|proposal| proposal.statement().number == number);
        let outranks = |next: &Proposal, best: &Proposal| config.rules.outranks(next.statement().view, best.statement().view);
        candidates.reduce(|best, next| if outranks(next, best) { next } else { best })?.request
    };
    (low + 1..=high).map(|number| (number, request(number))).collect()
}

/// A primary's start of its view: the reports of a quorum, and the proposals that follow from them.
#[derive(Clone, Debug)]
pub(crate) struct NewView {
    pub(crate) signature: Signature,
    pub(crate) reports: Vec<Arc<ViewChange>>,
    pub(crate) proposals: Vec<Proposal>,
}

encode_fields!(NewView { signature, reports, proposals });

impl NewView {
    pub(super) fn new(key: Key, view: u64, reports: Vec<Arc<ViewChange>>, proposals: Vec<Proposal>) -> Arc<NewView> {
        Arc::new(NewView { signature: key.sign(NewView::statement(view, &reports, &proposals)), reports, proposals })
    }

    fn statement(view: u64, reports: &[Arc<ViewChange>], proposals: &[Proposal]) -> Statement {
        let signatures: Vec<Signature> = reports.iter().map(|report| report.signature).collect();
        Statement { kind: Kind::NewView, view, number: 0, digest: Digest::of_content(None, &(signatures, proposals)) }
    }

    pub(crate) fn view(&self) -> u64 {
        self.signature.statement().view
    }

    /// Whether the view's primary has signed it, and a quorum has asked for the view.
    pub(super) fn is_valid(&self, config: &Config) -> bool {
        let view = self.view();
        let senders = self.reports.iter().fold(Signers::default(), |all, it| all.with(Signers::only(it.signature.signer())));
        config.is_authentic(self.signature)
            && self.signature.signer() == config.primary(view)
            && self.signature.statement() == NewView::statement(view, &self.reports, &self.proposals)
            && senders.count() >= config.quorum()
            && self.reports.iter().all(|report| report.view() == view && report.is_valid(config))
            && self.proposals.iter().all(|proposal| proposal.statement().view == view && proposal.is_valid(config))
    }

    pub(super) fn follows_from_reports(&self, config: &Config) -> bool {
        config.rules.accepts_new_view(&self.proposed(), &self.required(config))
    }

    /// The number of places at which its proposals differ from those that its reports demand.
    pub(super) fn differences(&self, config: &Config) -> usize {
        let (proposed, required) = (self.proposed(), self.required(config));
        let equal = proposed.iter().zip(&required).filter(|(one, other)| one == other).count();
        proposed.len().max(required.len()) - equal
    }

    fn proposed(&self) -> Vec<(u64, Digest)> {
        self.proposals.iter().map(|it| (it.statement().number, it.statement().digest)).collect()
    }

    fn required(&self, config: &Config) -> Vec<(u64, Digest)> {
        reissued(&self.reports, config).into_iter().map(|(number, it)| (number, digest_of(it))).collect()
    }

    pub(super) fn signatures(&self, all: &mut Vec<Certificate>) {
        all.push(self.signature.into());
        self.reports.iter().for_each(|report| report.signatures(all));
        self.proposals.iter().for_each(|proposal| proposal.signatures(all));
    }
}
