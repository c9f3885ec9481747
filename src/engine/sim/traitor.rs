//! Traitors: servers that lie. A traitor's core stays honest, and the world changes what leaves the node.
//!
//! A system opts in with [`Deployment::LIES`](super::Deployment::LIES). This file has the acts and a traitor's state;
//! `world/byzantine.rs` carries them out.

pub mod notes;

use super::plan::{Cluster, Refusal};
use netsplit_base::{Encode, Encoder, EventId, Fingerprint, NodeId};
use netsplit_node::Core;
use notes::lie_number;
use serde::{Deserialize, Serialize};
use std::collections::VecDeque;
use std::sync::Arc;

/// The id of the choice to send a message unchanged. Every system with traitors has it.
pub const TRUTH: &str = "truth";
/// The id of the choice to send nothing. Every system with traitors has it.
pub const SILENT: &str = "silent";

/// The greatest number of drafts that wait, and of sent drafts whose resends a traitor recognizes.
pub(crate) const DRAFTS_MAX: usize = 64;

/// An act of a traitor. Each of the first three replaces the node's previous behavior.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum TraitorAct {
    /// Tell a lie in every message that it applies to, and the truth in all others.
    Behave {
        /// `truth`, `silent`, or the id of one of the system's lies.
        lie: String,
        /// The nodes that hear the lie. An empty list means all; for an equivocation, the later half of the other servers.
        #[serde(default)]
        to: Vec<NodeId>,
    },
    /// Run a second core under the same name. These servers and clients talk to the second face, all others to the first.
    Split(Vec<NodeId>),
    /// Hold the node's messages as drafts.
    Write,
    /// Send the oldest draft, with the id of a lie for each receiver. Unlisted receivers get the truth.
    Tell(Vec<(NodeId, String)>),
}

impl TraitorAct {
    /// Catalog keys of the acts' events, indexed by the events' `sub`.
    pub const KEYS: [&'static str; 4] = ["world.traitor", "world.traitor.split", "world.traitor.write", "world.traitor.tell"];
    /// The number of [`TraitorAct::Tell`].
    pub const TELL: u8 = 3;

    /// The act's index in [`TraitorAct::KEYS`].
    pub(crate) fn number(&self) -> u8 {
        match self {
            TraitorAct::Behave { .. } => 0,
            TraitorAct::Split(_) => 1,
            TraitorAct::Write => 2,
            TraitorAct::Tell(_) => TraitorAct::TELL,
        }
    }

    /// The other nodes that the act names.
    pub fn nodes(&self) -> Vec<NodeId> {
        match self {
            TraitorAct::Behave { to: nodes, .. } | TraitorAct::Split(nodes) => nodes.clone(),
            TraitorAct::Write => Vec::new(),
            TraitorAct::Tell(told) => told.iter().map(|(node, _)| *node).collect(),
        }
    }

    /// Checks what no state of the run can change: that the system has traitors and these lies, and that the nodes exist.
    pub fn check(&self, node: NodeId, lies: Option<&[Lie]>, cluster: Cluster) -> Result<(), Refusal> {
        let lies = lies.ok_or_else(|| Refusal::BadOperation("this system has no traitors".to_owned()))?;
        if let Some(missing) = self.nodes().into_iter().chain([node]).find(|node| node.index() >= cluster.nodes()) {
            return Err(Refusal::NoSuchNode(missing));
        }
        if cluster.is_client(node) {
            return Err(Refusal::BadOperation("only a server can be a traitor".to_owned()));
        }
        match self {
            TraitorAct::Behave { lie, .. } => find_lie(lie, lies).map(drop),
            TraitorAct::Tell(told) => told.iter().try_for_each(|(_, lie)| find_lie(lie, lies).map(drop)),
            TraitorAct::Split(_) | TraitorAct::Write => Ok(()),
        }
    }
}

/// One way in which a system's traitors can change a message. Its texts are `lie.ID.name` and `lie.ID.about`, and
/// `lie.ID.behavior` if it is offered as a behavior.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lie {
    /// The name in plans and scenario files.
    pub id: &'static str,
    /// Where the page offers the lie.
    pub kind: LieKind,
}

/// Where the page offers a lie.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum LieKind {
    /// A behavior that by default deceives half of the other servers.
    Equivocation,
    /// A behavior that by default deceives all nodes.
    Behavior,
    /// A choice only for messages written by hand.
    Detail,
    /// A choice that needs another node's signature.
    Forgery,
}

/// The truth, a system's lies, and silence.
pub fn all_lies(lies: &[Lie]) -> impl Iterator<Item = Lie> + '_ {
    let common = |id| [Lie { id, kind: LieKind::Behavior }];
    common(TRUTH).into_iter().chain(lies.iter().copied()).chain(common(SILENT))
}

pub fn find_lie(id: &str, lies: &[Lie]) -> Result<Lie, Refusal> {
    all_lies(lies).find(|lie| lie.id == id).ok_or_else(|| {
        let known: Vec<&str> = all_lies(lies).map(|lie| lie.id).collect();
        let shown: String = id.chars().take(40).collect();
        Refusal::BadOperation(format!("there is no lie \"{shown}\" (known: {})", known.join(", ")))
    })
}

/// What a traitor currently does with its messages.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Behavior {
    /// It tells a standing lie.
    Behave {
        /// The id of the lie.
        lie: &'static str,
        /// The nodes that hear the lie; empty for all.
        to: Vec<NodeId>,
    },
    /// It has two faces, and these nodes talk to the second.
    Split(Vec<NodeId>),
    /// It holds its messages as drafts.
    Write,
}

/// One of the two cores of a two-faced traitor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Face {
    First,
    Second,
}

/// The state of a traitor, apart from its first core.
#[derive(Clone, Debug)]
pub struct Traitor<C: Core> {
    pub behavior: Behavior,
    /// Present while the behavior is [`Behavior::Split`].
    pub(crate) second: Option<SecondFace<C>>,
    /// The messages that wait for a [`TraitorAct::Tell`], oldest first.
    pub drafts: VecDeque<Draft<C::Message>>,
    /// The latest drafts that were sent, oldest first.
    pub sent: VecDeque<Arc<SentDraft<C::Message>>>,
}

/// The second core of a traitor. It has timers of its own, and no disk.
#[derive(Clone, Debug)]
pub(crate) struct SecondFace<C> {
    pub(crate) core: C,
    pub(super) next_write: u32,
    /// True from the core's exit or violation until the node restarts.
    pub(super) stopped: bool,
}

/// A message that waits for the traitor's choice, with all its receivers from one event.
#[derive(Clone, Debug)]
pub struct Draft<M> {
    pub message: M,
    pub receivers: Vec<NodeId>,
    pub(super) fingerprint: Fingerprint,
    pub(super) event: EventId,
}

/// A draft that was sent.
#[derive(Clone, Debug)]
pub struct SentDraft<M> {
    pub truth: M,
    pub versions: Vec<Version<M>>,
    pub(super) fingerprint: Fingerprint,
}

/// What one receiver gets in place of a message.
#[derive(Clone, Debug)]
pub struct Version<M> {
    pub to: NodeId,
    pub lie: &'static str,
    /// `None` for silence.
    pub message: Option<M>,
}

impl<C: Core> Traitor<C> {
    pub(super) fn new(behavior: Behavior) -> Traitor<C> {
        Traitor { behavior, second: None, drafts: VecDeque::new(), sent: VecDeque::new() }
    }

    /// The face that talks to a node with one face.
    pub(super) fn face_toward(&self, node: NodeId) -> Face {
        if matches!(&self.behavior, Behavior::Split(audience) if audience.contains(&node)) { Face::Second } else { Face::First }
    }

    /// The earlier choice for the same message and receiver.
    pub(super) fn decided(&self, fingerprint: Fingerprint, to: NodeId) -> Option<&Version<C::Message>> {
        let same = self.sent.iter().filter(|sent| sent.fingerprint == fingerprint);
        same.flat_map(|sent| &sent.versions).find(|version| version.to == to)
    }
}

impl<C: Core> Encode for Traitor<C> {
    fn encode(&self, to: &mut Encoder) {
        match &self.behavior {
            Behavior::Behave { lie, to: deceived } => to.put(&(0u8, lie_number(lie), deceived)),
            Behavior::Split(audience) => to.put(&(1u8, audience)),
            Behavior::Write => to.u8(2),
        }
        to.put(&self.second.as_ref().map(|second| (&second.core, second.stopped)));
        to.len(self.drafts.len());
        self.drafts.iter().for_each(|draft| to.put(&(&draft.message, &draft.receivers)));
        to.len(self.sent.len());
        for sent in &self.sent {
            to.put(&(&sent.truth, sent.versions.len()));
            sent.versions.iter().for_each(|version| to.put(&(version.to, &version.message)));
        }
    }
}
