//! Notes: cheap, typed annotations with which a core explains an event.
//!
//! A note is a catalog key with numbers. No sentence is built in a core: `words` renders the same note for the
//! page, the screen reader and the command line, in every language.
//!
//! There is one happens-before relation. An [`OrderBreak`] tells the causal graph and exported traces of an exception to it. The
//! clocks' checks and journal count events themselves, and a test compares all three.

use super::NodeId;
use super::names::is_same;
use super::variant::Variant;

/// The level of detail at which a note is shown. Each level includes those before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, serde::Serialize, serde::Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum Level {
    /// Key events: a new leader, a crash, a committed write.
    Story,
    /// Decisions of the protocol: votes, refusals, backtracking.
    Protocol,
    /// All remaining detail.
    Everything,
}

/// How an argument is to be read and shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ArgType {
    /// A node's number.
    Node,
    /// A set of nodes, as [`NodesArg`] writes it.
    Nodes,
    /// A plain number: a term, an index, a count.
    Int,
    /// A plain number that is also the epoch of the note's [role](NoteKind::role), and gives that role its hue.
    Epoch,
    /// A duration in microseconds.
    DurationUs,
    /// A moment of virtual time in microseconds.
    TimeUs,
    /// A key of the replicated store.
    Key,
    /// Number of a message kind in the system's table.
    Message,
    /// Number of a timer in the system's table.
    Timer,
    /// A signed number, as the bits of an i64.
    Signed,
    /// A signed duration in microseconds, as the bits of an i64. It is shown with its sign and all its digits.
    OffsetUs,
    /// The same for a time or a duration that is compared closely. It has a sign only if it is negative.
    ExactUs,
    /// A vector clock, as [`VectorArg`](crate::VectorArg) packs it.
    Vector,
    /// A hybrid timestamp, as [`HybridArg`](crate::HybridArg) packs it.
    Hybrid,
    /// A ratio in parts per million, shown in per cent.
    Ppm,
}

/// The fill of a node's circle or lane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fill {
    /// The epoch's hue: a leader.
    Solid,
    /// Half of it: a candidate.
    Half,
    /// Outline only: a follower, a client.
    Outline,
    /// Outline only, without a circle: a passive resource that other nodes protect or write to.
    Diamond,
}

/// What a note marks on the time bar.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Milestone {
    /// A new epoch has a leader.
    Epoch,
    /// A commit.
    Commit,
}

/// How an event departs from the usual happens-before order, in which it follows its node's previous event and its message's send.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OrderBreak {
    /// The node ignores the message that has arrived. That is no receipt, so it orders nothing.
    IgnoredMessage,
    /// The node begins a new process, whose past has none of the node's earlier events.
    NewProcess,
}

/// The nodes at which a note can occur.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Side {
    /// Only clients.
    Client,
    /// Only servers.
    Server,
    /// Clients and servers.
    Both,
}

/// The kind of a note: its key in the catalog of sentences and the meaning of its arguments.
#[derive(Debug)]
pub struct NoteKind {
    /// Key in the catalog, e.g. `raft.vote-refused-log`.
    pub key: &'static str,
    /// The level of detail at which a note is shown.
    pub level: Level,
    /// The rule (a function in the core's `rules.rs`) that decided, if one did.
    pub rule: Option<&'static str>,
    /// Names and types of the arguments, in order; at most [`Note::MAX_ARGS`].
    pub args: &'static [(&'static str, ArgType)],
    /// The other forms of its sentence. The first one that fits the arguments replaces the usual sentence.
    pub variants: &'static [Variant],
    /// The nodes at which it can occur.
    pub side: Side,
    /// The role that the node has from this note on, as its lane shows it: an ASCII letter and a fill.
    pub role: Option<(u8, Fill)>,
    /// The mark that it leaves on the time bar.
    pub mark: Option<Milestone>,
    /// A key moment: the caption prefers it to other story events.
    pub is_major: bool,
    /// Part of a leader election.
    pub elects: bool,
    /// What it means for the happens-before order.
    pub order: Option<OrderBreak>,
}

// The download has about a thousand kinds.
#[cfg(target_pointer_width = "32")]
const _: () = assert!(size_of::<NoteKind>() <= 40);

impl NoteKind {
    /// A kind that can occur at any node, without variants, role, mark or weight, and of no election.
    pub const fn new(
        key: &'static str,
        level: Level,
        rule: Option<&'static str>,
        args: &'static [(&'static str, ArgType)],
    ) -> NoteKind {
        NoteKind {
            key,
            level,
            rule,
            args,
            variants: &[],
            side: Side::Both,
            role: None,
            mark: None,
            is_major: false,
            elects: false,
            order: None,
        }
    }

    /// The same kind on another side.
    pub const fn on(self, side: Side) -> NoteKind {
        NoteKind { side, ..self }
    }

    /// The same kind. In a static, a variant that names an unknown argument is a compile error.
    pub const fn checked(self) -> NoteKind {
        let mut index = 0;
        while index < self.variants.len() {
            self.variants[index].check(&self);
            index += 1;
        }
        self
    }

    /// The position of the argument with this name.
    pub const fn position_of(&self, name: &str) -> Option<usize> {
        let mut position = 0;
        while position < self.args.len() {
            if is_same(self.args[position].0, name) {
                return Some(position);
            }
            position += 1;
        }
        None
    }
}

/// The name of a rule, which is a method of the `Rules` in scope. `rule!(may_set)` is `"may_set"`, and does not compile without that
/// method. A generic method needs a type, as in `rule!(choose::<u64>)`. A name in quotes is not checked.
#[macro_export]
macro_rules! rule {
    ($name:ident $(::<$type:ty>)?) => {{
        let _ = Rules::$name $(::<$type>)?;
        stringify!($name)
    }};
    ($name:literal) => {
        $name
    };
}

/// Declares kinds of notes, each a static of its name, and `ALL`, the list of them:
///
/// `/// Stores a key.`
/// `STORES = "lock.stores", Protocol, Some(may_set), ["client": Node, "key": Key];`
///
/// The rule is written as for [`rule!`]. Without a level and a rule, as in verdicts, the level is [`Level::Story`] and no rule
/// decided. Other fields of the kind follow in braces: `{ mark: Some(Milestone::Commit) }`.
///
/// A first line such as `side: Side::Server;` gives the side of all kinds that name none. Without it, they can occur at any node.
#[macro_export]
macro_rules! note_kinds {
    (
        side: $side:expr;
        $(
            $(#[doc = $doc:literal])+
            $name:ident = $key:literal,
            $($level:ident, $option:ident $(($($rule:tt)+))?,)?
            [$($arg:literal: $type:ident),*]
            $({ $($field:ident: $value:expr),* })?;
        )*
    ) => {
        $($(#[doc = $doc])+ pub static $name: $crate::NoteKind = $crate::NoteKind {
            $($($field: $value,)*)?
            ..$crate::NoteKind::new(
                $key,
                $crate::note_kinds!(@or $crate::Level::Story $(, $crate::Level::$level)?),
                $crate::note_kinds!(@or None $(, $option $(($crate::rule!($($rule)+)))?)?),
                &[$(($arg, $crate::ArgType::$type)),*],
            )
            .on($side)
        }
        .checked();)*
        /// All of them, in this order.
        pub static ALL: &[&$crate::NoteKind] = &[$(&$name),*];
    };
    ($(# $($kinds:tt)+)?) => { $crate::note_kinds! { side: $crate::Side::Both; $(# $($kinds)+)? } };
    (@or $default:expr) => { $default };
    (@or $default:expr, $given:expr) => { $given };
}
pub use note_kinds;

/// A remark about the event in which it was made, by the node at which it happened.
#[derive(Clone, Copy)]
pub struct Note {
    /// The note's key and argument types.
    pub kind: &'static NoteKind,
    /// Its arguments, as many as the kind names; the rest is zero.
    pub args: [u64; Note::MAX_ARGS],
}

impl Note {
    /// The largest number of arguments.
    pub const MAX_ARGS: usize = 5;

    /// A note of `kind` with its arguments in the order that the kind declares.
    pub fn new<const K: usize>(kind: &'static NoteKind, args: [u64; K]) -> Note {
        if crate::SELF_CHECKS {
            assert_eq!(K, kind.args.len(), "{}: one value for each declared argument", kind.key);
        }
        let mut all = [0; Note::MAX_ARGS];
        all[..K].copy_from_slice(&args);
        Note { kind, args: all }
    }

    /// The argument with this name.
    pub fn arg(&self, name: &str) -> Option<u64> {
        self.args.get(self.kind.position_of(name)?).copied()
    }
}

impl std::fmt::Debug for Note {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}", self.kind.key)?;
        for ((name, _), value) in self.kind.args.iter().zip(self.args) {
            write!(f, " {name}={value}")?;
        }
        Ok(())
    }
}

impl PartialEq for Note {
    fn eq(&self, other: &Note) -> bool {
        std::ptr::eq(self.kind, other.kind) && self.args == other.args
    }
}

/// A set of nodes as a note's argument.
///
/// For up to 64 servers it is a bit set: bit i is node i. For larger clusters it holds the three lowest members and the count.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NodesArg {
    /// The members, or the first of them.
    pub named: Vec<NodeId>,
    /// How many others there are.
    pub others: usize,
}

impl NodesArg {
    /// The largest cluster for which a set lists all its members.
    pub const WHOLE_UP_TO: u16 = 64;
    const NAMED: u32 = 3;
    const LANE: u32 = 16;

    /// The argument of a set of a cluster of more servers than that.
    pub fn summary(members: impl Iterator<Item = NodeId>, count: usize) -> u64 {
        let lane = |value: u64, lane: u32| (value & 0xFFFF) << (Self::LANE * lane);
        let named = members.take(Self::NAMED as usize).zip(0..).map(|(node, at)| lane(u64::from(node.0), at));
        named.sum::<u64>() | lane(count as u64, Self::NAMED)
    }

    /// Decodes a note argument for a cluster of the given size.
    pub fn read(value: u64, servers: u16) -> NodesArg {
        if servers <= Self::WHOLE_UP_TO {
            return NodesArg { named: (0..64).filter(|i| value >> i & 1 == 1).map(NodeId).collect(), others: 0 };
        }
        let lane = |lane: u32| (value >> (Self::LANE * lane)) as u16;
        let count = lane(Self::NAMED);
        let named = count.min(Self::NAMED as u16);
        NodesArg { named: (0..u32::from(named)).map(|at| NodeId(lane(at))).collect(), others: usize::from(count - named) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_node_set_is_complete_in_a_small_cluster_and_summarized_in_a_large_one() {
        let nodes = |ids: &[u16]| ids.iter().map(|id| NodeId(*id)).collect::<Vec<_>>();
        assert_eq!(NodesArg::read(0b1_0110, 5), NodesArg { named: nodes(&[1, 2, 4]), others: 0 });
        for ids in [&[][..], &[0], &[70], &[0, 65, 999], &[3, 4, 5, 6], &[998, 999, 1_000, 16_383]] {
            let summary = NodesArg::read(NodesArg::summary(nodes(ids).into_iter(), ids.len()), 1_000);
            assert_eq!(summary, NodesArg { named: nodes(&ids[..ids.len().min(3)]), others: ids.len().saturating_sub(3) });
        }
    }
}
