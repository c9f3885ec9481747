//! A block, and the certificates that link blocks.

use super::config::Config;
use netsplit_base::encode_fields;
use netsplit_pbft::byzantine::core::request::SignedRequest;
use netsplit_pbft::byzantine::core::signature::{Certificate, Digest, Key, Kind, Signature, Statement};
use std::sync::Arc;

/// The name of a block: the statement that a vote for it signs, with its view and digest.
pub(crate) type BlockId = Statement;

/// The block of view 0, from which all others descend.
pub(crate) fn genesis() -> BlockId {
    Statement { kind: Kind::Vote, view: 0, number: 0, digest: Digest::default() }
}

impl Config {
    /// Whether a certificate proves a quorum of votes for its block. The genesis block needs none.
    pub(super) fn certifies(&self, certificate: &Certificate) -> bool {
        let block = certificate.statement();
        block == genesis() || (block.kind == Kind::Vote && certificate.verified().count() >= self.quorum())
    }
}

/// A leader's proposal: at most one request, on top of a certified block.
#[derive(Clone, Debug)]
pub(crate) struct Block {
    pub(crate) signature: Signature,
    /// The certificate of its parent.
    pub(crate) justify: Certificate,
    pub(crate) request: Option<SignedRequest>,
}

encode_fields!(Block { signature, justify, request });

impl Block {
    pub(super) fn new(key: Key, view: u64, justify: Certificate, request: Option<SignedRequest>) -> Arc<Block> {
        Arc::new(Block { signature: key.sign(Block::statement(view, justify.statement(), request)), justify, request })
    }

    fn statement(view: u64, parent: BlockId, request: Option<SignedRequest>) -> Statement {
        let digest = Digest::of_content(request.map(|request| request.id()), &(view, parent, request));
        Statement { kind: Kind::Proposal, view, number: 0, digest }
    }

    pub(crate) fn id(&self) -> BlockId {
        self.signature.statement().as_kind(Kind::Vote)
    }

    pub(crate) fn view(&self) -> u64 {
        self.signature.statement().view
    }

    pub(crate) fn parent(&self) -> BlockId {
        self.justify.statement()
    }

    /// Whether the leader of its view has signed it, a client its request, and a quorum its parent.
    pub(super) fn is_valid(&self, config: &Config) -> bool {
        config.is_authentic(self.signature)
            && self.signature.signer() == config.leader(self.view())
            && self.signature.statement() == Block::statement(self.view(), self.parent(), self.request)
            && self.request.is_none_or(|request| config.is_authentic(request.signature()))
            && self.parent().view < self.view()
            && config.certifies(&self.justify)
    }

    pub(super) fn signatures(&self, all: &mut Vec<Certificate>) {
        all.extend([self.signature.into(), self.justify]);
        all.extend(self.request.map(|request| Certificate::from(request.signature())));
    }
}
