//! The record of which replica has received which signature. It shows stolen signatures, double votes and rival certificates.

use super::{PropertyId, ViolationSink, notes};
use crate::byzantine::core::signature::{Certificate, Kind, Signers, Statement};
use netsplit_base::chunked::Chunked;
use netsplit_base::encode::list;
use netsplit_base::{EventId, NodeId, NodeMap, encode_fields};
use std::sync::Arc;

/// The first arrival of a signature at an honest replica.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Receipt {
    pub(crate) statement: Statement,
    pub(crate) to: NodeId,
    pub(crate) event: EventId,
    pub(crate) at_us: u64,
}

/// The signatures on one statement.
#[derive(Clone, Debug)]
struct Row {
    statement: Statement,
    /// By replica: the signers whose valid signatures it has received.
    held: Vec<Signers>,
    /// The signers whose signatures an honest replica has received.
    received: Signers,
    /// For these signers: the receiver, the event and its time.
    receipts: Vec<(Signers, NodeId, EventId, u64)>,
    /// The first honest replica that took the statement for certified.
    certified: Option<(NodeId, EventId)>,
}

encode_fields!(Row {
    statement, held => list(held.iter().map(|signers| signers.0)), received => received.0, certified => certified.is_some();
    skip receipts
});

impl Row {
    fn receipt(&self, signer: NodeId) -> Option<Receipt> {
        let (_, to, event, at_us) = *self.receipts.iter().find(|(signers, ..)| signers.contains(signer))?;
        Some(Receipt { statement: self.statement, to, event, at_us })
    }
}

/// Whether no honest node may sign both statements.
fn contradict(one: Statement, other: Statement) -> bool {
    one.kind != Kind::Request && one.digest != other.digest && Statement { digest: other.digest, ..one } == other
}

#[derive(Clone, Debug)]
pub(crate) struct Ledger {
    replicas: u16,
    /// The rows, by the sum of view and sequence number. Both grow by steps, so the pages stay few and short.
    pages: Chunked<Arc<Vec<Row>>>,
    /// The first two contradictory messages of each replica that has signed any.
    pub(crate) proofs: NodeMap<[Receipt; 2]>,
}

encode_fields!(Ledger { pages; skip replicas, proofs });

impl Ledger {
    pub(super) fn new(replicas: u16) -> Ledger {
        Ledger { replicas, pages: Chunked::new(), proofs: NodeMap::default() }
    }

    fn rows(&self, statement: Statement) -> &[Row] {
        self.pages.get((statement.view + statement.number) as usize).map_or(&[], |rows| rows)
    }

    fn row_mut(&mut self, statement: Statement) -> Option<&mut Row> {
        let page = (statement.view + statement.number) as usize;
        self.pages.extend((self.pages.len()..=page).map(|_| Arc::default()));
        let rows = Arc::make_mut(self.pages.get_mut(page)?);
        if rows.iter().all(|row| row.statement != statement) {
            let held = vec![Signers::default(); self.replicas.into()];
            rows.push(Row { statement, held, received: Signers::default(), receipts: Vec::new(), certified: None });
        }
        rows.iter_mut().find(|row| row.statement == statement)
    }

    /// Records the valid signatures that the sink's node has received.
    pub(super) fn receive(
        &mut self,
        from: NodeId,
        them: &Certificate,
        is_traitor: &dyn Fn(NodeId) -> bool,
        sink: &mut ViolationSink<'_>,
    ) {
        let (statement, signers, to) = (them.statement(), them.verified(), sink.node);
        let Some(row) = (signers.count() > 0).then(|| self.row_mut(statement)).flatten() else { return };
        let is_signer = statement.kind != Kind::Request || row.held.get(from.index()).is_none();
        let own = if is_signer { Signers::only(from) } else { Signers::default() };
        if signers.without(row.held.get(from.index()).map_or(own, |held| held.with(own))).count() > 0 {
            sink.report(PropertyId::OwnSignatures, &notes::STOLEN_SIGNATURE, [from.0.into()], None);
        }
        row.held[to.index()] = row.held[to.index()].with(signers);
        let new = signers.without(row.received);
        if new.count() == 0 || is_traitor(to) {
            return;
        }
        row.received = row.received.with(new);
        row.receipts.push((new, to, sink.event.id, sink.event.at_us));
        let second = Receipt { statement, to, event: sink.event.id, at_us: sink.event.at_us };
        for signer in new.iter() {
            let mut rivals = self.rows(statement).iter().filter(|row| contradict(row.statement, statement));
            let Some(first) = rivals.find_map(|row| row.receipt(signer)) else { continue };
            if self.proofs.get(&signer).is_none() {
                self.proofs.insert(signer, [first, second]);
            }
            if is_traitor(signer) {
                continue;
            }
            if statement.digest.request == first.statement.digest.request {
                sink.report(
                    PropertyId::OneVote,
                    &notes::TWO_VOTED_BLOCKS,
                    [signer.0.into(), statement.view],
                    Some((signer, first.event)),
                );
            } else {
                let args = [signer.0.into(), statement.view, statement.digest.word(), first.statement.digest.word()];
                sink.report(PropertyId::OneVote, &notes::TWO_VOTES, args, Some((signer, first.event)));
            }
        }
    }

    /// Records that the sink's node considers a proposal certified.
    pub(super) fn certify(&mut self, statement: Statement, sink: &mut ViolationSink<'_>) {
        let mut rivals = self.rows(statement).iter().filter(|row| contradict(row.statement, statement));
        match rivals.find(|row| row.certified.is_some()) {
            Some(rival) if rival.statement.digest.request == statement.digest.request => {
                sink.report(
                    PropertyId::OneCertificate,
                    &notes::TWO_CERTIFIED_BLOCKS,
                    [sink.node.0.into(), statement.view],
                    rival.certified,
                );
            }
            Some(rival) => {
                let args = [sink.node.0.into(), statement.view, statement.digest.word(), rival.statement.digest.word()];
                sink.report(PropertyId::OneCertificate, &notes::TWO_CERTIFICATES, args, rival.certified);
            }
            None => {}
        }
        if let Some(row) = self.row_mut(statement) {
            row.certified.get_or_insert((sink.node, sink.event.id));
        }
    }
}
