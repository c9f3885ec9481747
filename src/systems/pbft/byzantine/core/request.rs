//! The requests that clients sign, and the replies to them.

use super::signature::{Digest, Key, Kind, Signature, Statement};
use netsplit_base::{NodeId, encode_fields};
use netsplit_replicated::kv::{self, KvResult};
use std::sync::Arc;

/// The value in every lie: in a wrong reply, a wrong state and an invented request.
pub(crate) const FALSE_VALUE: u64 = 999;

/// The id of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RequestId {
    /// The client's position among the clients, from 0.
    pub(crate) client: u16,
    /// The number of the request at its client, from 0. It is the paper's timestamp.
    pub(crate) n: u32,
}

encode_fields!(RequestId { client, n });

impl RequestId {
    /// An id that no client uses.
    const INVENTED: RequestId = RequestId { client: 0, n: u32::MAX };

    /// The label on screen as a note's argument. The first client's requests are A, A2, A3, and the second one's B, B2, B3.
    pub fn word(self) -> u64 {
        if self == RequestId::INVENTED {
            return u64::from_be_bytes(*b"fake\0\0\0\0");
        }
        let (mut word, mut letters, mut count) = (0, u64::from(self.client) + 1, u64::from(self.n) + 1);
        let mut prepend = |byte: u64| word = word >> 8 | byte << 56;
        while self.n > 0 && count > 0 {
            prepend(u64::from(b'0') + count % 10);
            count /= 10;
        }
        while letters > 0 {
            prepend(u64::from(b'A') + (letters - 1) % 26);
            letters = (letters - 1) / 26;
        }
        word
    }
}

/// An operation with its client's signature. The fields are private, so the operation cannot change under the signature.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SignedRequest {
    id: RequestId,
    op: kv::Op,
    signature: Signature,
}

encode_fields!(SignedRequest { id, op, signature });

impl SignedRequest {
    /// A request in the name of a client of a cluster with this many replicas. It verifies only if the key is that client's.
    pub(super) fn new(key: Key, replicas: u16, id: RequestId, op: kv::Op) -> SignedRequest {
        let statement = Statement { kind: Kind::Request, view: 0, number: id.n.into(), digest: Digest::of_request(Some(id)) };
        SignedRequest { id, op, signature: key.sign_as(NodeId(replicas + id.client), statement) }
    }

    /// A write that a traitor makes up in the first client's name.
    pub fn invented(key: Key, replicas: u16) -> SignedRequest {
        SignedRequest::new(key, replicas, RequestId::INVENTED, kv::Op::Put(kv::Key(0), FALSE_VALUE))
    }

    pub fn id(&self) -> RequestId {
        self.id
    }

    pub fn op(&self) -> kv::Op {
        self.op
    }

    pub fn signature(&self) -> Signature {
        self.signature
    }
}

/// A replica's reply. It is never passed on, so the network's word for its sender replaces a signature.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reply {
    pub(crate) view: u64,
    pub(crate) request: RequestId,
    pub(crate) result: KvResult,
}

encode_fields!(Reply { view, request, result });

impl Reply {
    /// The reply with a wrong result; `None` for a plain write, which has only one result.
    pub fn falsified(&self) -> Option<Reply> {
        let value = |number| KvResult::Value(Some(Arc::new(vec![number])));
        let result = match &self.result {
            KvResult::Done => return None,
            KvResult::Swapped(swapped) => KvResult::Swapped(!swapped),
            truth if *truth == value(FALSE_VALUE) => value(0),
            KvResult::Value(_) => value(FALSE_VALUE),
        };
        Some(Reply { result, ..*self })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_label_names_the_client_and_the_request() {
        let label = |(client, n)| RequestId { client, n }.word().to_be_bytes();
        let expected = [*b"A\0\0\0\0\0\0\0", *b"B2\0\0\0\0\0\0", *b"Z10\0\0\0\0\0", *b"AA\0\0\0\0\0\0"];
        assert_eq!([(0, 0), (1, 1), (25, 9), (26, 0)].map(label), expected);
    }
}
