//! Groups of user actions that are undone together.

use litemap::LiteMap;
use netsplit_sim::plan::{Intervention, Plan};
use netsplit_sim::repartition::repartitions;
use netsplit_timeline::BranchId;

/// The groups of intervention numbers on each branch. A number identifies an intervention only within its branch.
#[derive(Clone, Debug)]
pub(crate) struct Groups {
    of: LiteMap<BranchId, Vec<Vec<u32>>>,
}

impl Groups {
    /// The groups of a run that has just opened. A plan stores none, but a replaced partition shows in its actions.
    pub(crate) fn of_plan(branch: BranchId, plan: &Plan) -> Groups {
        let groups = repartitions(plan).into_iter().map(|range| plan.interventions[range].iter().map(|done| done.n).collect());
        let mut of = LiteMap::new_vec();
        of.insert(branch, groups.collect());
        Groups { of }
    }

    /// The groups on a branch.
    pub(crate) fn on(&self, branch: BranchId) -> &[Vec<u32>] {
        self.of.get(&branch).map_or(&[], Vec::as_slice)
    }

    /// Records a group on a branch. A single action does not form a group.
    pub(crate) fn add(&mut self, branch: BranchId, numbers: Vec<u32>) {
        if numbers.len() > 1 {
            self.of.entry(branch).or_default().push(numbers);
        }
    }

    pub(crate) fn set(&mut self, branch: BranchId, groups: Vec<Vec<u32>>) {
        self.of.insert(branch, groups);
    }

    /// Records a group in place of any that it contains.
    pub(crate) fn replace(&mut self, branch: BranchId, numbers: Vec<u32>) {
        self.of.entry(branch).or_default().retain(|group| !group.iter().any(|n| numbers.contains(n)));
        self.add(branch, numbers);
    }

    /// Copies the parent's groups to a new branch, reduced to the interventions that it inherits.
    pub(crate) fn inherit(&mut self, parent: BranchId, child: BranchId, inherited: &[Intervention]) {
        let is_there = |n: &u32| inherited.iter().any(|done| done.n == *n);
        let left = |group: &Vec<u32>| group.iter().copied().filter(is_there).collect::<Vec<u32>>();
        for group in self.on(parent).iter().map(left).collect::<Vec<_>>() {
            self.add(child, group);
        }
    }
}
