//! The timeouts that ask for one view. Each also signs the view of its sender's highest certificate, so their statements differ.

use netsplit_base::{Encode, Encoder};
use netsplit_pbft::byzantine::core::signature::{Certificate, Digest, Kind, Signers, Statement, Tally};
use std::sync::Arc;

/// The statement of a timeout that asks for `view` and reports a certificate of view `highest`.
pub(super) fn statement(view: u64, highest: u64) -> Statement {
    Statement { kind: Kind::Timeout, view, number: highest, digest: Digest::default() }
}

/// The signatures on timeouts for one view, grouped by the certificate that they report.
#[derive(Clone, Debug)]
pub(crate) struct Timeouts(Arc<[Certificate]>);

/// A single group has the bytes of a certificate, as in version 1. No certificate starts with the mark of a list.
impl Encode for Timeouts {
    fn encode(&self, to: &mut Encoder) {
        match &*self.0 {
            [only] => to.put(only),
            groups => to.put(&(u8::MAX, groups)),
        }
    }
}

impl Timeouts {
    /// All timeouts for a view in a tally.
    pub(super) fn of(tally: &Tally, view: u64) -> Timeouts {
        let asks = |group: &&Certificate| (group.statement().kind, group.statement().view) == (Kind::Timeout, view);
        Timeouts(tally.iter().filter(asks).copied().collect())
    }

    pub(super) fn groups(&self) -> &[Certificate] {
        &self.0
    }

    /// The view that they ask for.
    pub(super) fn view(&self) -> u64 {
        self.0.first().map_or(0, |group| group.statement().view)
    }

    /// The view of the highest certificate that any of them reports.
    pub(super) fn highest_reported(&self) -> u64 {
        self.0.iter().map(|group| group.statement().number).max().unwrap_or(0)
    }

    /// The replicas whose signatures verify.
    pub(super) fn signers(&self) -> Signers {
        self.0.iter().fold(Signers::default(), |all, group| all.with(group.verified()))
    }
}
