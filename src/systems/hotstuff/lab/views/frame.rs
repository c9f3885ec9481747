//! The run at the cursor: which blocks are committed, dead or in conflict, and the words for them.

use crate::HotStuff;
use crate::core::block::{BlockId, genesis};
use crate::core::config::Config;
use crate::core::replica::Replica;
use netsplit_base::{NodeId, sorted};
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Role;
use netsplit_pbft::byzantine::journal::blocks::{SeenBlock, SeenBlocks};
use netsplit_pbft::byzantine::show;
use netsplit_sim::World;
use netsplit_toolkit::ViewInput;
use netsplit_words::Names;

pub(super) struct Frame<'a> {
    pub(super) run: &'a dyn Run,
    pub(super) world: &'a World<HotStuff>,
    pub(super) config: &'a Config,
    pub(super) blocks: &'a SeenBlocks,
    /// The honest replicas, including those that are down. The one with the newest commit is first.
    pub(super) honest: Vec<&'a Replica>,
    /// Two honest replicas that have committed different blocks. The second has the newest commit.
    pub(super) conflict: Option<[ConflictSide<'a>; 2]>,
    pub(super) names: Names,
    pub(super) options: &'a ViewOptions,
}

/// One of two replicas whose committed chains differ.
#[derive(Clone, Copy)]
pub(super) struct ConflictSide<'a> {
    pub(super) replica: &'a Replica,
    /// Its first committed block that differs from the other's.
    pub(super) block: BlockId,
}

impl<'a> Frame<'a> {
    pub(super) fn new(&ViewInput { run, names, options, .. }: &ViewInput<'a>) -> Option<Frame<'a>> {
        let live = CheckedWorld::<HotStuff>::of(run)?;
        let world = live.world();
        let blocks = &live.checks().blocks;
        let config = &*world.deployment().config;
        let ids = config.group.ids().filter(|id| !world.is_traitor(*id));
        let mut honest: Vec<&Replica> = ids.filter_map(|id| world.core(id).replica()).collect();
        sorted::sort_by_key(&mut honest, |replica| std::cmp::Reverse(replica.tree.root().view));
        let conflict = honest.iter().find_map(|other| first_difference([other, honest[0]]));
        Some(Frame { run, world, config, blocks, honest, conflict, names, options })
    }

    /// The cores of all replicas, including second faces.
    pub(super) fn faces(&self) -> impl Iterator<Item = &'a Replica> + use<'a> {
        let world = self.world;
        self.config.group.ids().flat_map(move |id| world.faces(id)).filter_map(|face| face.replica())
    }

    /// The newest block that an honest replica has committed. If another honest replica has committed a conflicting chain, the
    /// newest block of that chain follows.
    pub(super) fn roots(&self) -> impl Iterator<Item = BlockId> {
        let newest = self.honest.first().map_or_else(genesis, |replica| replica.tree.root());
        let rival = self.conflict.map(|[other, _]| other.replica.tree.root());
        [newest].into_iter().chain(rival)
    }

    /// The honest replicas that have committed a block.
    pub(super) fn committers(&self, id: BlockId) -> impl Iterator<Item = NodeId> {
        self.honest.iter().filter(move |replica| has_committed(replica, id)).map(|replica| replica.id())
    }

    pub(super) fn is_committed(&self, id: BlockId) -> bool {
        id == genesis() || self.committers(id).next().is_some()
    }

    /// Whether a block is committed on only one side of a conflict.
    pub(super) fn is_disputed(&self, id: BlockId) -> bool {
        let Some([one, other]) = self.conflict else { return false };
        has_committed(one.replica, id) != has_committed(other.replica, id)
    }

    /// Whether a rival of the block or of one of its ancestors is committed.
    pub(super) fn is_dead(&self, id: BlockId) -> bool {
        !self.is_committed(id) && !self.roots().any(|root| self.extends(id, root))
    }

    /// Whether a block descends from another. Views fall along a chain, so the search ends at the ancestor's view.
    fn extends(&self, id: BlockId, ancestor: BlockId) -> bool {
        let mut later = self.blocks.chain(id).take_while(|block| block.id.view > ancestor.view);
        later.any(|block| block.parent == ancestor)
    }

    /// The newest block that is not dead.
    pub(super) fn tip(&self) -> Option<&'a SeenBlock> {
        let blocks = self.blocks;
        blocks.views_before(u64::MAX).flat_map(|view| blocks.of_view(view)).find(|block| !self.is_dead(block.id))
    }

    /// The highest view that has a block, or that an honest replica has entered.
    pub(super) fn newest_view(&self) -> u64 {
        let entered = self.honest.iter().map(|replica| replica.view()).max();
        let proposed = self.blocks.views_before(u64::MAX).next();
        entered.max(proposed).unwrap_or(1)
    }
}

impl ViewFrame for Frame<'_> {
    const WORDS: &'static str = "hotstuff.blocks.";

    fn actors(&self) -> Actors<'_> {
        Actors { names: self.names, now_us: self.run.now_us() as f64, options: self.options }
    }
}

impl Frame<'_> {
    /// A block's view, with a letter if the view has several blocks: 3, 4a, 4b.
    pub(super) fn block_name(&self, id: BlockId) -> String {
        match self.blocks.get(id) {
            Some(block) if self.blocks.of_view(id.view).len() > 1 => format!("{}{}", id.view, block.letter),
            _ => id.view.to_string(),
        }
    }

    /// The label of a block's request, or the word for an empty block.
    pub(super) fn content(&self, id: BlockId) -> String {
        match id.digest.request {
            Some(request) => show::label(request),
            None if id == genesis() => self.word("genesis"),
            None => self.word("empty"),
        }
    }
}

/// The color of a block's request; gray for an empty block.
pub(super) fn hue(id: BlockId) -> Role {
    id.digest.request.map_or(Role::Muted, |request| Role::epoch(show::hue(request).into()))
}

pub(super) fn has_committed(replica: &Replica, id: BlockId) -> bool {
    id.view <= replica.tree.root().view && replica.tree.get(id).is_some()
}

/// The blocks at the first height at which two committed chains differ; `None` if one chain is a prefix of the other.
fn first_difference(replicas: [&Replica; 2]) -> Option<[ConflictSide<'_>; 2]> {
    let [one, other] = replicas.map(|replica| &replica.tree.committed);
    let common = one.len().min(other.len());
    // Chains that differ at one height differ at all later ones, which allows a binary search.
    let mut low = 0;
    let mut high = common;
    while low < high {
        let middle = low.midpoint(high);
        if one[middle].id() == other[middle].id() {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    if low == common {
        return None;
    }
    Some(replicas.map(|replica| ConflictSide { replica, block: replica.tree.committed[low].id() }))
}
