//! Keeps track of the nodes that pass a condition's tests. Describing a node is costly, so each is tested only if its result can
//! have changed.

use super::predicate::Test;
use super::shown;
use super::watch::passes;
use netsplit_base::NodeId;
use netsplit_contract::byzantine;
use netsplit_contract::run::Run;

/// The nodes at which something has happened.
#[derive(Clone, Debug)]
pub(super) enum Scope {
    All,
    At(Vec<NodeId>),
}

/// The latest results of some nodes in some tests.
#[derive(Clone, Debug)]
pub(super) struct Passing {
    /// The tests of fields that change only with an event at their node.
    prompted: Vec<Test>,
    /// The tests of fields that time, or an event elsewhere, can change too.
    unprompted: Vec<Test>,
    nodes: Vec<TestedNode>,
}

#[derive(Clone, Debug)]
struct TestedNode {
    id: NodeId,
    passes_prompted: bool,
    passes_all: bool,
}

impl Passing {
    pub(super) fn new(run: &dyn Run, of: &[NodeId], tests: &[Test]) -> Passing {
        let (unprompted, prompted) = tests.iter().cloned().partition(|test| is_unprompted(run, test));
        let nodes = of.iter().map(|&id| TestedNode { id, passes_prompted: false, passes_all: false }).collect();
        let mut passing = Passing { prompted, unprompted, nodes };
        passing.update(run, &Scope::All);
        passing
    }

    /// Brings the results up to date after events at the `stale` nodes.
    pub(super) fn update(&mut self, run: &dyn Run, stale: &Scope) {
        for node in &mut self.nodes {
            if stale.contains(node.id) {
                node.passes_prompted = passes(run, node.id, &self.prompted);
            }
            node.passes_all = node.passes_prompted && (self.unprompted.is_empty() || passes(run, node.id, &self.unprompted));
        }
    }

    /// The number of nodes that pass all tests.
    pub(super) fn count(&self) -> usize {
        self.nodes.iter().filter(|node| node.passes_all).count()
    }
}

impl Scope {
    fn contains(&self, node: NodeId) -> bool {
        match self {
            Scope::All => true,
            Scope::At(nodes) => nodes.contains(&node),
        }
    }
}

fn is_unprompted(run: &dyn Run, test: &Test) -> bool {
    byzantine::is_unprompted(&test.field) || run.info().is_unprompted(&test.field) || shown::is_of_agreement(test)
}
