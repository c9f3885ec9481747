//! Signatures, modeled as values that only a key can make.
//!
//! The fields of [`Signature`] and [`Certificate`] are private, so no code can move a signature to another statement or signer.

use super::request::RequestId;
use netsplit_base::{Encode, Encoder, NodeId, encode_fields};

/// The name of a request, a block or a state. Equal digests mean equal content.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Digest {
    /// The request in the content, if there is one.
    pub request: Option<RequestId>,
    /// The 128-bit hash of a content that is more than a request; otherwise 0.
    hash: u128,
}

encode_fields!(Digest { request, hash });

impl Digest {
    /// The digest of a request, or of the null request.
    pub(crate) fn of_request(request: Option<RequestId>) -> Digest {
        Digest { request, hash: 0 }
    }

    pub fn of_content(request: Option<RequestId>, content: &impl Encode) -> Digest {
        let mut bytes = Encoder::new();
        bytes.put(content);
        Digest { request, hash: bytes.fingerprint().0 }
    }

    /// The label of its request as a note's argument.
    pub fn word(self) -> u64 {
        self.request.map_or(u64::from_be_bytes(*b"no-op\0\0\0"), RequestId::word)
    }
}

/// The kind of a signed message, in either protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Request,
    PrePrepare,
    Prepare,
    Commit,
    Checkpoint,
    ViewChange,
    NewView,
    Proposal,
    Vote,
    Timeout,
}

/// The text that a signature covers. A kind without a view or a sequence number has 0 there. The number of a timeout
/// is the view of its signer's highest certificate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Statement {
    pub kind: Kind,
    pub view: u64,
    pub number: u64,
    pub digest: Digest,
}

encode_fields!(Statement { kind => *kind as u8, view, number, digest });

impl Statement {
    /// The same statement as another kind of message.
    pub fn as_kind(self, kind: Kind) -> Statement {
        Statement { kind, ..self }
    }
}

/// A node's private key.
#[derive(Clone, Copy, Debug)]
pub struct Key(NodeId);

impl Key {
    /// The key that a node gets when it boots.
    pub(super) fn issue(node: NodeId) -> Key {
        Key(node)
    }

    pub fn owner(self) -> NodeId {
        self.0
    }

    pub fn sign(self, statement: Statement) -> Signature {
        self.sign_as(self.0, statement)
    }

    /// A signature in the name of `signer`. Unless that is the key's owner, it does not verify.
    pub fn sign_as(self, signer: NodeId, statement: Statement) -> Signature {
        Signature { statement, signer, is_forged: signer != self.0 }
    }
}

/// A statement with one signature.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Signature {
    statement: Statement,
    signer: NodeId,
    is_forged: bool,
}

encode_fields!(Signature { statement, signer, is_forged });

impl Signature {
    pub fn statement(&self) -> Statement {
        self.statement
    }

    /// The node whose name the signature bears.
    pub fn signer(&self) -> NodeId {
        self.signer
    }

    /// Whether the signer's key made it.
    pub fn verifies(&self) -> bool {
        !self.is_forged
    }
}

/// A set of replicas. A client's request has one signer, so there a client's bit may coincide with a replica's.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Signers(pub u64);

impl Signers {
    /// The greatest number of replicas.
    pub(crate) const MAX: u16 = u64::BITS as u16;

    pub(crate) fn only(node: NodeId) -> Signers {
        Signers(1 << (node.0 % Signers::MAX))
    }

    pub fn with(self, others: Signers) -> Signers {
        Signers(self.0 | others.0)
    }

    pub(crate) fn without(self, others: Signers) -> Signers {
        Signers(self.0 & !others.0)
    }

    pub fn contains(self, node: NodeId) -> bool {
        self.0 & Signers::only(node).0 != 0
    }

    pub fn count(self) -> usize {
        self.0.count_ones() as usize
    }

    pub(crate) fn iter(self) -> impl Iterator<Item = NodeId> {
        let rests = std::iter::successors(Some(self.0), |rest| Some(rest & rest.wrapping_sub(1)));
        rests.take_while(|rest| *rest != 0).map(|rest| NodeId(rest.trailing_zeros() as u16))
    }
}

/// The signatures of distinct nodes on one statement. It proves something only if they are enough.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Certificate {
    statement: Statement,
    signers: Signers,
    forged: Signers,
}

encode_fields!(Certificate { statement, signers => signers.0, forged => forged.0 });

impl Certificate {
    pub fn unsigned(statement: Statement) -> Certificate {
        Certificate { statement, signers: Signers::default(), forged: Signers::default() }
    }

    pub fn statement(&self) -> Statement {
        self.statement
    }

    /// The nodes whose names its signatures bear.
    pub fn signers(&self) -> Signers {
        self.signers
    }

    /// The signers whose signatures verify.
    pub fn verified(&self) -> Signers {
        self.signers.without(self.forged)
    }
}

impl From<Signature> for Certificate {
    fn from(Signature { statement, signer, is_forged }: Signature) -> Certificate {
        let signers = Signers::only(signer);
        Certificate { statement, signers, forged: if is_forged { signers } else { Signers::default() } }
    }
}

/// The votes that a replica has collected, grouped by statement.
#[derive(Clone, Debug, Default)]
pub struct Tally(Vec<Certificate>);

encode_fields!(Tally(certificates));

impl Tally {
    /// Adds a vote, and says whether it is new.
    pub fn add(&mut self, vote: Signature) -> bool {
        let added = Certificate::from(vote);
        match self.0.iter_mut().find(|known| known.statement == vote.statement) {
            Some(known) if known.signers.contains(vote.signer) => return false,
            Some(known) => (known.signers, known.forged) = (known.signers.with(added.signers), known.forged.with(added.forged)),
            None => self.0.push(added),
        }
        true
    }

    /// All signatures on a statement; possibly none.
    pub fn of(&self, statement: Statement) -> Certificate {
        self.iter().find(|known| known.statement == statement).copied().unwrap_or(Certificate::unsigned(statement))
    }

    pub fn iter(&self) -> impl Iterator<Item = &Certificate> {
        self.0.iter()
    }

    pub fn retain(&mut self, keep: impl Fn(Statement) -> bool) {
        self.0.retain(|certificate| keep(certificate.statement));
    }
}
