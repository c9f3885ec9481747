//! Dots, version vectors and timestamps.

use netsplit_base::{NodeId, encode_fields};

/// A replica as a writer. After losing records it takes a new epoch, so that it reuses no dot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Actor {
    pub node: NodeId,
    pub epoch: u64,
}

encode_fields!(Actor { node, epoch });

/// An actor's `n`-th write to a key, from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Dot {
    pub actor: Actor,
    pub n: u32,
}

encode_fields!(Dot { actor, n });

/// A wall clock reading. Only hybrid clocks use the count (Kulkarni et al. 2014).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Stamp {
    pub wall_us: i64,
    pub count: u32,
}

encode_fields!(Stamp { wall_us, count });

impl Stamp {
    pub const MIN: Stamp = Stamp { wall_us: i64::MIN, count: 0 };

    /// The next hybrid timestamp.
    pub fn next(self, wall_us: i64) -> Stamp {
        Stamp { wall_us, count: 0 }.max(Stamp { count: self.count.saturating_add(1), ..self })
    }
}

/// Positive counters, sorted by `K`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Vector<K>(Vec<(K, u32)>);

encode_fields!(Vector<K>(counters));

/// A version vector for each key.
pub type Dependencies = Vector<(u32, Actor)>;

impl<K> Default for Vector<K> {
    fn default() -> Self {
        Vector(Vec::new())
    }
}

impl<K: Copy + Ord> Vector<K> {
    pub fn iter(&self) -> impl Iterator<Item = (K, u32)> + '_ {
        self.0.iter().copied()
    }

    pub fn get(&self, of: K) -> u32 {
        self.0.binary_search_by_key(&of, |entry| entry.0).map_or(0, |at| self.0[at].1)
    }

    pub(crate) fn raise(&mut self, of: K, n: u32) {
        match self.0.binary_search_by_key(&of, |entry| entry.0) {
            Ok(at) => self.0[at].1 = self.0[at].1.max(n),
            Err(at) => self.0.insert(at, (of, n)),
        }
    }

    pub fn join(&mut self, other: &Self) {
        other.iter().for_each(|(of, n)| self.raise(of, n));
    }

    pub fn includes(&self, other: &Self) -> bool {
        other.iter().all(|(of, n)| self.get(of) >= n)
    }
}

impl Vector<Actor> {
    pub fn covers(&self, dot: Dot) -> bool {
        self.get(dot.actor) >= dot.n
    }
}

impl Dependencies {
    pub(crate) fn of_key(&self, key: u32) -> Vector<Actor> {
        let rest = &self.0[self.0.partition_point(|((other, _), _)| *other < key)..];
        Vector(rest.iter().map_while(|&((other, actor), n)| (other == key).then_some((actor, n))).collect())
    }

    pub(crate) fn add(&mut self, key: u32, seen: &Vector<Actor>) {
        seen.iter().for_each(|(actor, n)| self.raise((key, actor), n));
    }
}
