//! All blocks that HotStuff's replicas have seen, including the branches that a commit drops. Only pictures read it.

use crate::byzantine::core::output::Observation;
use crate::byzantine::core::signature::{Kind, Signers, Statement};
use netsplit_base::NodeId;
use netsplit_base::chunked::Chunked;

/// A block, named by the statement of a vote for it.
#[derive(Clone, Copy, Debug)]
pub struct SeenBlock {
    pub id: Statement,
    pub parent: Statement,
    /// The letter that tells it from the other blocks of its view. It is the parent's if that is free.
    pub letter: char,
    /// The replicas whose cores have voted for it, whether or not the vote has arrived.
    pub voters: Signers,
    /// Whether any replica has held its certificate.
    pub is_certified: bool,
}

/// The blocks by view, each view's in the order in which they appeared. The genesis block is not among them.
#[derive(Clone, Debug, Default)]
pub struct SeenBlocks(Chunked<Vec<SeenBlock>>);

impl SeenBlocks {
    /// Records an observation of any face of a replica. A repetition changes nothing.
    pub(crate) fn record(&mut self, node: NodeId, observation: &Observation) {
        match *observation {
            Observation::Block { id, parent } if self.get(id).is_none() => {
                let mut letters = self.get(parent).map(|parent| parent.letter).into_iter().chain('a'..='z');
                let letter =
                    letters.find(|letter| self.of_view(id.view).iter().all(|rival| rival.letter != *letter)).unwrap_or('z');
                self.0.extend((self.0.len()..=id.view as usize).map(|_| Vec::new()));
                if let Some(blocks) = self.0.get_mut(id.view as usize) {
                    blocks.push(SeenBlock { id, parent, letter, voters: Signers::default(), is_certified: false });
                }
            }
            Observation::Voted(id) => self.update(id, |block| block.voters = block.voters.with(Signers::only(node))),
            Observation::Certified(id) if id.kind == Kind::Vote => self.update(id, |block| block.is_certified = true),
            _ => {}
        }
    }

    fn update(&mut self, id: Statement, change: impl FnMut(&mut SeenBlock)) {
        self.0.get_mut(id.view as usize).into_iter().flatten().filter(|block| block.id == id).for_each(change);
    }

    pub fn of_view(&self, view: u64) -> &[SeenBlock] {
        self.0.get(view as usize).map_or(&[], Vec::as_slice)
    }

    pub fn get(&self, id: Statement) -> Option<&SeenBlock> {
        self.of_view(id.view).iter().find(|block| block.id == id)
    }

    /// The views below `end` that have a block, newest first.
    pub fn views_before(&self, end: u64) -> impl Iterator<Item = u64> {
        (0..end.min(self.0.len() as u64)).rev().filter(|view| !self.of_view(*view).is_empty())
    }

    /// A block and its ancestors, newest first.
    pub fn chain(&self, id: Statement) -> impl Iterator<Item = &SeenBlock> {
        std::iter::successors(self.get(id), |block| self.get(block.parent))
    }
}
