//! The plans that are simpler than a given one by a single change.

use super::super::goal::Goal;
use super::super::origin::Origin;
use super::milder::{milder, patches};
use netsplit_base::NodeId;
use netsplit_contract::inspect::OperationView;
use netsplit_contract::run::Run;
use netsplit_sim::plan::{Action, Cluster, DiskSettings, Generator, Operation, Plan, PlannedOperation};
use netsplit_sim::resize::renumbered;
use netsplit_toolkit as toolkit;
use std::cmp::Ordering;

/// Maximum number of interventions among which all pairs are tried.
const PAIRED_MAX: usize = 20;
/// Maximum number of faults for which milder ones are tried.
const FAULTS_MAX: usize = 50;
/// Maximum number of generated operations that become scripted ones.
const SCRIPTED_MAX: usize = 500;

/// Collects the changed copies of a plan.
struct Copies<'a> {
    plan: &'a Plan,
    all: Vec<Plan>,
}

impl Copies<'_> {
    /// Adds a copy, unless the change has no effect.
    fn add(&mut self, change: &dyn Fn(&mut Plan)) {
        let mut copy = self.plan.clone();
        change(&mut copy);
        if copy != *self.plan {
            self.all.push(copy);
        }
    }

    /// Adds `count` copies of the plan. Each lacks a different item of the list that `list` selects.
    fn add_without_each<T>(&mut self, count: usize, list: impl Fn(&mut Plan) -> &mut Vec<T>) {
        for at in 0..count {
            self.add(&|plan| {
                list(plan).remove(at);
            });
        }
    }

    fn add_generator(&mut self, change: &dyn Fn(&mut Generator)) {
        self.add(&|plan| {
            if let Some(generator) = &mut plan.workload.generator {
                change(generator);
            }
        });
    }
}

/// The plans with a milder intervention after the first `kept`, or without two of them: a restart and the next crash, for
/// example, may only be removable together.
pub(super) fn scripts(plan: &Plan, kept: usize) -> Vec<Plan> {
    let count = plan.interventions.len();
    let changeable = count.saturating_sub(kept);
    if changeable > FAULTS_MAX {
        return Vec::new();
    }
    let mut copies = Copies { plan, all: Vec::new() };
    for at in kept..count {
        for milder in milder(&plan.interventions[at].action, plan.cluster) {
            copies.add(&|plan| plan.interventions[at].action = milder.clone());
        }
        if changeable > PAIRED_MAX {
            continue;
        }
        for later in at + 1..count {
            copies.add(&|plan| {
                plan.interventions.remove(later);
                plan.interventions.remove(at);
            });
        }
    }
    copies.all
}

/// The plans with a simpler workload, planned fault, cluster, environment or setting. `run` is the plan's run at the goal.
pub(super) fn setups(plan: &Plan, origin: &Origin, run: &dyn Run) -> Vec<Plan> {
    let mut copies = Copies { plan, all: Vec::new() };
    workloads(&mut copies, run);
    faults(&mut copies);
    networks(&mut copies, &origin.plan);
    clocks(&mut copies);
    disks(&mut copies, &origin.plan);
    settings(&mut copies, &origin.plan);
    overrides(&mut copies, &origin.plan);
    if let Goal::Condition(_) = origin.goal {
        // A condition names nodes by their numbers.
        copies.all.retain(|copy| copy.cluster == plan.cluster);
    } else {
        clusters(&mut copies, &origin.plan);
    }
    copies.all
}

/// Adds copies of the plan with a simpler workload for the minimizer to try: without the generator, with a script in its place,
/// with an earlier end, or with fewer verbs or keys. `run` is the plan's run at the goal.
fn workloads(copies: &mut Copies<'_>, run: &dyn Run) {
    let Some(generator) = &copies.plan.workload.generator else { return };
    copies.add(&|plan| plan.workload.generator = None);
    // Scripted operations can be removed one by one.
    if let Some(operations) = generated(copies.plan, run) {
        copies.add(&|plan| {
            plan.workload.generator = None;
            plan.workload.operations.extend_from_slice(&operations);
        });
    }
    let used_until_us = generator.end_us.min(run.now_us().saturating_add(1));
    let used_us = used_until_us.saturating_sub(generator.start_us);
    for span_us in [used_us / 2, used_us - used_us / 4, used_us] {
        let end_us = generator.start_us + span_us;
        copies.add_generator(&|generator| generator.end_us = generator.end_us.min(end_us));
    }
    for verb in 0..generator.mix.len() {
        copies.add_generator(&|generator| {
            generator.mix.remove(verb);
        });
    }
    copies.add_generator(&|generator| generator.keys = 1);
}

/// The requests that the generator has made so far, as a script that can replace it and be shortened one request at a time.
/// `None` if there are too many, or if their texts do not parse.
pub fn generated(plan: &Plan, run: &dyn Run) -> Option<Vec<PlannedOperation>> {
    if run.operation_count() > SCRIPTED_MAX {
        return None;
    }
    let mut generated = Vec::new();
    for operation in run.operations(SCRIPTED_MAX) {
        if !lists_request(plan, operation.client, operation.invoked_us) {
            generated.push(scripted(&operation, run)?);
        }
    }
    Some(generated)
}

/// Whether the plan spells out a request of this client at this time, in its workload or as an action.
fn lists_request(plan: &Plan, client: NodeId, at_us: u64) -> bool {
    let is_request = |action: &Action| matches!(action, Action::Request { client: sender, .. } if *sender == client);
    plan.workload.operations.iter().any(|planned| planned.at_us == at_us && planned.client == client)
        || plan.faults.iter().any(|fault| fault.at_us == at_us && is_request(&fault.action))
        || plan.interventions.iter().any(|done| done.at.at_us == at_us && is_request(&done.action))
}

/// Turns an executed request back into a planned one by parsing its text, such as `put x 1 (S2)`: the verb, then optionally a
/// key, numbers and the target server. `None` if the text has another form.
fn scripted(view: &OperationView, run: &dyn Run) -> Option<PlannedOperation> {
    let mut command = view.request.as_str();
    let mut target = None;
    if let Some((before, remark)) = command.split_once(" (") {
        let server = remark.strip_suffix(')')?;
        target = Some(run.naming().node(server)?);
        command = before;
    }
    let mut words = command.split(' ');
    let verb = words.next()?.to_owned();
    let key = words.next().unwrap_or("x").to_owned();
    let args = words.map(|word| word.parse().ok()).collect::<Option<_>>()?;
    Some(PlannedOperation { at_us: view.invoked_us, client: view.client, operation: Operation { verb, key, args, target } })
}

/// Adds a copy of the plan for each milder form of each planned fault, unless there are too many faults to try.
fn faults(copies: &mut Copies<'_>) {
    let plan = copies.plan;
    if plan.faults.len() > FAULTS_MAX {
        return;
    }
    for (at, fault) in plan.faults.iter().enumerate() {
        for milder in milder(&fault.action, plan.cluster) {
            copies.add(&|plan| plan.faults[at].action = milder.clone());
        }
    }
}

/// Adds copies of the plan whose network is simpler in one way: a channel rule removed or weakened, no loss, no duplicates, no
/// reordering, or the delays of `original`, the plan from which the search began.
fn networks(copies: &mut Copies<'_>, original: &Plan) {
    copies.add_without_each(copies.plan.network.rules.len(), |plan| &mut plan.network.rules);
    for (at, rule) in copies.plan.network.rules.iter().enumerate() {
        for set in patches(rule.set) {
            copies.add(&|plan| plan.network.rules[at].set = set);
        }
    }
    copies.add(&|plan| plan.network.default.loss_ppm = 0);
    copies.add(&|plan| plan.network.default.duplicate_ppm = 0);
    copies.add(&|plan| {
        plan.network.default.reorder_ppm = 0;
        plan.network.default.reorder_us_max = 0;
    });
    copies.add(&|plan| {
        plan.network.default.delay_us_min = original.network.default.delay_us_min;
        plan.network.default.delay_us_max = original.network.default.delay_us_max;
    });
}

/// Removes the skew and the drift of each clock, first together and then one at a time.
fn clocks(copies: &mut Copies<'_>) {
    copies.add_without_each(copies.plan.clocks.len(), |plan| &mut plan.clocks);
    for at in 0..copies.plan.clocks.len() {
        copies.add(&|plan| plan.clocks[at].wall_offset_us = 0);
        copies.add(&|plan| plan.clocks[at].rate_ppm = 0);
    }
}

/// Adds copies of the plan whose disks are simpler in one way: the default chance of a fault, or the fsync times of `original`,
/// the plan from which the search began.
fn disks(copies: &mut Copies<'_>, original: &Plan) {
    let usual = DiskSettings::default();
    copies.add(&|plan| plan.disk.torn_tail_ppm = usual.torn_tail_ppm);
    copies.add(&|plan| plan.disk.lose_unsynced_ppm = usual.lose_unsynced_ppm);
    copies.add(&|plan| {
        plan.disk.fsync_us_min = original.disk.fsync_us_min;
        plan.disk.fsync_us_max = original.disk.fsync_us_max;
    });
}

/// Gives each setting its original value.
fn settings(copies: &mut Copies<'_>, original: &Plan) {
    let plan = copies.plan;
    for setting in &plan.settings {
        if original.setting(&setting.name) == plan.setting(&setting.name) {
            continue;
        }
        copies.add(&|plan| {
            plan.settings.retain(|other| other.name != setting.name);
            plan.settings.extend(original.settings.iter().filter(|other| other.name == setting.name).cloned());
            // A setting may determine the number of servers.
            *plan = toolkit::sized(plan.clone());
        });
    }
}

/// Adds simpler copies of the plan for each node and link whose own settings are not those of `original`: one without all of
/// these settings, and one without each.
fn overrides(copies: &mut Copies<'_>, original: &Plan) {
    for (at, own) in copies.plan.nodes.iter().enumerate() {
        if !original.nodes.contains(own) {
            copies.add(&|plan| {
                plan.nodes.remove(at);
            });
            copies.add_without_each(own.settings.len(), |plan| &mut plan.nodes[at].settings);
        }
    }
    for (at, own) in copies.plan.pairs.iter().enumerate() {
        if !original.pairs.contains(own) {
            copies.add(&|plan| {
                plan.pairs.remove(at);
            });
            copies.add_without_each(own.settings.len(), |plan| &mut plan.pairs[at].settings);
        }
    }
}

/// Removes each client, and each server while there are more than originally.
fn clusters(copies: &mut Copies<'_>, original: &Plan) {
    let Cluster { servers, clients } = copies.plan.cluster;
    let first = if servers > original.cluster.servers { 0 } else { servers };
    for removed in (first..servers + clients).rev() {
        copies.add(&|plan| *plan = without_node(plan, NodeId(removed)));
    }
}

/// The plan for a cluster without this node. The nodes after it move down by one number.
fn without_node(plan: &Plan, removed: NodeId) -> Plan {
    let mut cluster = plan.cluster;
    if removed.0 < cluster.servers {
        cluster.servers -= 1;
    } else {
        cluster.clients -= 1;
    }
    let smaller = renumbered(plan, cluster, &|node: NodeId| match node.cmp(&removed) {
        Ordering::Less => Some(node),
        Ordering::Equal => None,
        Ordering::Greater => Some(NodeId(node.0 - 1)),
    });
    let mut interventions = Vec::new();
    for done in &plan.interventions {
        if matches!(done.action, Action::Message { .. } | Action::Choose(_)) {
            // Actions on single messages and timers still apply where their nodes keep their numbers.
            interventions.push(done.clone());
        } else if let Some(moved) = smaller.interventions.iter().find(|moved| moved.n == done.n) {
            interventions.push(moved.clone());
        }
    }
    Plan { interventions, ..smaller }
}
