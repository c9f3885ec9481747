//! What a replica stores for one key: dotted versions and a version vector (Preguiça et al. 2012).
//!
//! All data types share this form and its join (Almeida et al. 2018). A register has a version for each sibling, a counter one
//! for each actor's share, and a set or map one for each insertion that was not removed.

use super::vector::{Actor, Dependencies, Dot, Stamp, Vector};
use crate::core::request::{Op, Response};
use netsplit_base::{Encode, Encoder, OpId, encode_fields, sorted};
use std::fmt;
use std::sync::Arc;

/// What a write stored.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Content {
    /// A tombstone.
    Deleted,
    /// A register's value.
    Value(u64),
    /// A counter, or one actor's share of it.
    Sum(i64),
    /// Elements of a set.
    Set(Arc<[u64]>),
    /// Fields of a map, with their values.
    Map(Arc<[(u64, u64)]>),
    /// Cancels every insertion of this element. Only a broken rule writes it.
    Banned(u64),
}

impl Encode for Content {
    fn encode(&self, to: &mut Encoder) {
        match self {
            Content::Deleted => to.put(&(0u8, 0u64)),
            Content::Value(value) => to.put(&(1u8, value)),
            Content::Sum(sum) => to.put(&(2u8, sum)),
            Content::Set(elements) => to.put(&(3u8, elements)),
            Content::Map(fields) => to.put(&(4u8, fields)),
            Content::Banned(element) => to.put(&(5u8, element)),
        }
    }
}

/// A write that has not been replaced.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Version {
    pub dot: Dot,
    pub stamp: Stamp,
    /// After a failover, one request can have two versions.
    pub op: OpId,
    pub content: Content,
}

encode_fields!(Version { dot, stamp, op, content });

impl Version {
    pub fn is_register(&self) -> bool {
        matches!(self.content, Content::Value(_) | Content::Deleted)
    }

    pub(crate) fn elements(&self) -> &[u64] {
        if let Content::Set(elements) = &self.content { elements } else { &[] }
    }

    pub(super) fn fields(&self) -> &[(u64, u64)] {
        if let Content::Map(fields) = &self.content { fields } else { &[] }
    }

    pub(super) fn share(&self) -> Option<i64> {
        if let Content::Sum(share) = self.content { Some(share) } else { None }
    }
}

/// One copy of a key.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Object {
    /// Sorted by dot.
    pub versions: Vec<Version>,
    /// All writes that this copy reflects. Those without a version were replaced.
    pub seen: Vector<Actor>,
    /// With session guarantees: what the writers had read and written, on any key.
    pub(crate) dependencies: Dependencies,
}

encode_fields!(Object { versions, seen, dependencies });

/// Merging.
impl Object {
    fn find(&self, dot: Dot) -> Result<usize, usize> {
        self.versions.binary_search_by_key(&dot, |version| version.dot)
    }

    pub fn has(&self, dot: Dot) -> bool {
        self.find(dot).is_ok()
    }

    pub(crate) fn has_replaced(&self, version: &Version) -> bool {
        self.seen.covers(version.dot) && !self.has(version.dot)
    }

    pub(crate) fn insert(&mut self, version: &Version) {
        if let Err(at) = self.find(version.dot) {
            self.versions.insert(at, version.clone());
        }
    }

    /// Joins the vectors of both copies, and keeps those of their versions that pass. Usually one copy is the result, and is shared.
    pub(crate) fn join(a: &Arc<Object>, b: &Arc<Object>, keeps: impl Fn(&Version) -> bool) -> Arc<Object> {
        let absorbs = |a: &Object, b: &Object| {
            a.seen.includes(&b.seen)
                && a.versions.iter().all(&keeps)
                && b.versions.iter().all(|version| a.has(version.dot) || !keeps(version))
                && (a.dependencies == b.dependencies || a.dependencies.includes(&b.dependencies))
        };
        if absorbs(a, b) {
            a.clone()
        } else if absorbs(b, a) {
            b.clone()
        } else {
            Arc::new(a.combine(b, keeps))
        }
    }

    fn combine(&self, other: &Object, keeps: impl Fn(&Version) -> bool) -> Object {
        let mut joined = Object { versions: Vec::new(), seen: self.seen.clone(), dependencies: self.dependencies.clone() };
        joined.seen.join(&other.seen);
        joined.dependencies.join(&other.dependencies);
        let all = self.versions.iter().chain(&other.versions);
        let bans = all.clone().filter(|version| matches!(version.content, Content::Banned(_)) && keeps(version));
        let bans: Vec<_> = bans.map(|version| &version.content).collect();
        let banned = |version: &Version| version.elements().iter().any(|element| bans.contains(&&Content::Banned(*element)));
        all.filter(|version| keeps(version) && !banned(version)).for_each(|version| joined.insert(version));
        joined
    }

    /// Sets each actor's share of a counter to the sum of its shares in two copies.
    pub(crate) fn with_shares_added(&self, a: &Object, b: &Object) -> Object {
        let mut sum = self.clone();
        for version in sum.versions.iter_mut().filter(|version| version.share().is_some()) {
            version.content = Content::Sum(a.share_of(version.dot.actor).saturating_add(b.share_of(version.dot.actor)));
        }
        sum
    }

    /// Drops the vector's entries for actors without a version.
    pub(crate) fn pruned(mut self) -> Object {
        let seen = std::mem::take(&mut self.seen);
        self.versions.iter().for_each(|version| self.seen.raise(version.dot.actor, seen.get(version.dot.actor)));
        self
    }
}

/// Reading. A read ignores versions of other data types.
impl Object {
    pub(super) fn answer(&self, op: Op) -> Response {
        match op {
            _ if op.is_read() && self.has_only_other_types(op) => Response::OtherType,
            Op::Get if self.has_tombstone_sibling() => Response::ValuesAndTombstone(self.values()),
            Op::Get => Response::Values(self.values()),
            Op::Sum => Response::Sum(self.sum()),
            Op::Members => Response::Members(self.members()),
            Op::Fields => Response::Fields(self.fields()),
            _ => Response::Done,
        }
    }

    fn has_only_other_types(&self, read: Op) -> bool {
        let mut reads = self.versions.iter().filter_map(|version| match version.content {
            Content::Value(_) => Some(Op::Get),
            Content::Sum(_) => Some(Op::Sum),
            Content::Set(_) => Some(Op::Members),
            Content::Map(_) => Some(Op::Fields),
            Content::Deleted | Content::Banned(_) => None,
        });
        reads.clone().next().is_some() && reads.all(|other| other != read)
    }

    pub fn values(&self) -> Vec<u64> {
        let value = |version: &Version| if let Content::Value(value) = version.content { Some(value) } else { None };
        distinct(self.versions.iter().filter_map(value).collect())
    }

    pub fn sum(&self) -> i64 {
        self.versions.iter().filter_map(Version::share).fold(0, i64::saturating_add)
    }

    pub(super) fn share_of(&self, actor: Actor) -> i64 {
        self.versions.iter().filter(|version| version.dot.actor == actor).find_map(Version::share).unwrap_or(0)
    }

    pub(super) fn members(&self) -> Vec<u64> {
        distinct(self.versions.iter().flat_map(Version::elements).copied().collect())
    }

    pub(super) fn fields(&self) -> Vec<(u64, u64)> {
        let mut fields: Vec<_> = self.versions.iter().flat_map(Version::fields).copied().collect();
        sorted::sort_few(&mut fields, |a, b| a < b);
        fields.dedup();
        fields
    }

    pub fn latest(&self) -> Stamp {
        self.versions.iter().map(|version| version.stamp).max().unwrap_or(Stamp::MIN)
    }

    /// Whether it has only tombstones.
    pub fn is_deleted(&self) -> bool {
        !self.versions.is_empty() && self.versions.iter().all(|version| version.content == Content::Deleted)
    }

    /// Whether it has siblings that differ.
    pub fn has_conflict(&self) -> bool {
        let mut siblings = self.versions.iter().filter(|version| version.is_register());
        siblings.next().is_some_and(|first| siblings.any(|other| other.content != first.content))
    }

    /// Whether it holds a set and no data of another type.
    pub(crate) fn is_set(&self) -> bool {
        matches!(self.contents()[..], [Content::Set(_)])
    }

    pub(crate) fn has_tombstone_sibling(&self) -> bool {
        self.has_conflict() && self.versions.iter().any(|version| version.content == Content::Deleted)
    }

    /// What reads return: each sibling, or the whole counter, set or map.
    pub fn contents(&self) -> Vec<Content> {
        let mut contents: Vec<_> = self.values().into_iter().map(Content::Value).collect();
        let (members, fields) = (self.members(), self.fields());
        contents.extend(self.versions.iter().find_map(Version::share).map(|_| Content::Sum(self.sum())));
        contents.extend((!fields.is_empty()).then(|| Content::Map(fields.into())));
        if !members.is_empty() || (contents.is_empty() && !self.is_deleted()) {
            contents.push(Content::Set(members.into()));
        }
        contents
    }

    /// The [`Object::contents`] as text.
    pub fn texts(&self) -> Vec<String> {
        self.contents().iter().map(Content::to_string).collect()
    }

    /// The [`Object::texts`], and a tombstone that is their sibling.
    pub(crate) fn sibling_texts(&self) -> Vec<String> {
        let mut texts = self.texts();
        texts.extend(self.has_tombstone_sibling().then(|| Content::Deleted.to_string()));
        texts
    }

    /// The whole copy as one text: `2 | 3`.
    pub(crate) fn text(&self) -> String {
        if self.versions.is_empty() || self.is_deleted() {
            Content::Deleted.to_string()
        } else {
            self.sibling_texts().join(" | ")
        }
    }
}

fn distinct(mut numbers: Vec<u64>) -> Vec<u64> {
    sorted::sort(&mut numbers);
    numbers.dedup();
    numbers
}

impl fmt::Display for Content {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let items: Vec<String> = match self {
            Content::Deleted => return f.write_str("–"),
            Content::Value(value) => return write!(f, "{value}"),
            Content::Sum(sum) => return write!(f, "{sum}"),
            Content::Banned(element) => return write!(f, "-{{{element}}}"),
            Content::Set(elements) => elements.iter().map(u64::to_string).collect(),
            Content::Map(fields) => fields.iter().map(|(field, value)| format!("{field}: {value}")).collect(),
        };
        write!(f, "{{{}}}", items.join(", "))
    }
}
