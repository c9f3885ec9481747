//! The random faults among a run's actions, and their repairs.
//!
//! A fault that stays keeps its repair. Otherwise a shrunk run could fail for another reason, such as a partition that never heals.

use netsplit_sim::plan::{Action, ClockAct, DiskAct, Intervention, Plan};

/// A run's actions, each with the condition under which it stays.
pub(super) struct Script<'a> {
    actions: &'a [Intervention],
    roles: Vec<Role>,
}

enum Role {
    /// The test or its scenario chose the action, so it always stays.
    Own,
    /// A random action that repairs no earlier one.
    Fault,
    /// A random action that ends the actions with these numbers. It stays as long as one of them does.
    Repair(Vec<u32>),
}

impl<'a> Script<'a> {
    pub(super) fn new(plan: &'a Plan, random: &[Intervention]) -> Script<'a> {
        let mut unrepaired: Vec<&Intervention> = Vec::new();
        let mut roles = Vec::new();
        for done in &plan.interventions {
            let ended = unrepaired.extract_if(.., |earlier| repairs(&done.action, &earlier.action, plan));
            let ended = Vec::from_iter(ended.map(|earlier| earlier.n));
            if ended.is_empty() {
                unrepaired.push(done);
            }
            if !random.contains(done) {
                roles.push(Role::Own);
            } else if ended.is_empty() {
                roles.push(Role::Fault);
            } else {
                roles.push(Role::Repair(ended));
            }
        }
        Script { actions: &plan.interventions, roles }
    }

    /// The numbers of the random faults, in the order of time.
    pub(super) fn faults(&self) -> Vec<u32> {
        let faults = self.with_roles().filter(|(_, role)| matches!(role, Role::Fault));
        faults.map(|(done, _)| done.n).collect()
    }

    pub(super) fn is_own(&self, n: u32) -> bool {
        self.with_roles().any(|(done, role)| done.n == n && matches!(role, Role::Own))
    }

    /// The test's own actions and these faults, with the repairs of both.
    pub(super) fn with_only(&self, faults: &[u32]) -> Vec<Intervention> {
        let mut script: Vec<Intervention> = Vec::new();
        for (done, role) in self.with_roles() {
            let stays = match role {
                Role::Own => true,
                Role::Fault => faults.contains(&done.n),
                Role::Repair(ended) => script.iter().any(|earlier| ended.contains(&earlier.n)),
            };
            if stays {
                script.push(done.clone());
            }
        }
        script
    }

    fn with_roles(&self) -> impl Iterator<Item = (&Intervention, &Role)> {
        self.actions.iter().zip(&self.roles)
    }
}

/// Whether an action ends an earlier one.
fn repairs(action: &Action, earlier: &Action, plan: &Plan) -> bool {
    let usual_disk = DiskAct::Fsync(plan.disk.fsync_us_min, plan.disk.fsync_us_max);
    match (action, earlier) {
        (Action::Restart { node, .. }, Action::Crash(crashed)) => node == crashed,
        (Action::Resume(node) | Action::Restart { node, .. }, Action::Pause(paused)) => node == paused,
        (Action::Heal(links), Action::Cut(_)) => links.is_empty(),
        (Action::Release(links), Action::Hold(held)) => links.is_empty() || links == held,
        (Action::ResetChannels, Action::Channel(_)) => true,
        (Action::Disk { node, act }, Action::Disk { node: slow, act: DiskAct::Fsync(..) }) => node == slow && *act == usual_disk,
        (Action::Disk { node, act: DiskAct::Full(false) }, Action::Disk { node: full, act: DiskAct::Full(true) }) => node == full,
        (Action::Clock { node, act: ClockAct::Rate(0) }, Action::Clock { node: drifting, act: ClockAct::Rate(_) }) => {
            node == drifting
        }
        _ => false,
    }
}
