//! The plans that are simpler than a given one by a single change.

use super::super::goal::Goal;
use super::super::origin::Origin;
use super::milder::{milder, patches};
use crate::base::NodeId;
use crate::contract::inspect::OperationView;
use crate::contract::run::Run;
use crate::sim::plan::{Action, Cluster, DiskSettings, Generator, Intervention, Operation, Plan, PlannedOperation};
use crate::sim::resize::renumbered;
use crate::systems;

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

    /// Adds a copy without each item of a list.
    fn add_without_each<T>(&mut self, count: usize, list: impl Fn(&mut Plan) -> &mut Vec<T>) {
        (0..count).for_each(|at| self.add(&|plan| drop(list(plan).remove(at))));
    }

    fn add_generator(&mut self, change: &dyn Fn(&mut Generator)) {
        self.add(&|plan| plan.workload.generator.iter_mut().for_each(change));
    }
}

/// The plans with a milder intervention after the first `kept`, or without two of them: a restart and the next crash, for
/// example, may only be removable together.
pub(super) fn scripts(plan: &Plan, kept: usize) -> Vec<Plan> {
    let (mut copies, count) = (Copies { plan, all: Vec::new() }, plan.interventions.len());
    for at in (kept..count).filter(|_| count - kept <= FAULTS_MAX) {
        for milder in milder(&plan.interventions[at].action, plan.cluster) {
            copies.add(&|plan| plan.interventions[at].action = milder.clone());
        }
        for other in (at + 1..count).filter(|_| count - kept <= PAIRED_MAX) {
            copies.add(&|plan| drop([other, at].map(|at| plan.interventions.remove(at))));
        }
    }
    copies.all
}

/// The plans with a simpler workload, planned fault, cluster, environment or setting. `run` is the plan's run at the goal.
pub(super) fn setups(plan: &Plan, origin: &Origin, run: &dyn Run) -> Vec<Plan> {
    let mut copies = Copies { plan, all: Vec::new() };
    workloads(&mut copies, run);
    for at in (0..plan.faults.len()).filter(|_| plan.faults.len() <= FAULTS_MAX) {
        milder(&plan.faults[at].action, plan.cluster)
            .iter()
            .for_each(|milder| copies.add(&|plan| plan.faults[at].action = milder.clone()));
    }
    environments(&mut copies, &origin.plan);
    settings(&mut copies, &origin.plan);
    if let Goal::Condition(_) = origin.goal {
        // A condition names nodes by their numbers.
        copies.all.retain(|copy| copy.cluster == plan.cluster);
    } else {
        clusters(&mut copies, &origin.plan);
    }
    copies.all
}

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
    let span_us = generator.end_us.min(run.now_us().saturating_add(1)).saturating_sub(generator.start_us);
    for end_us in [span_us / 2, span_us - span_us / 4, span_us].map(|span_us| generator.start_us + span_us) {
        copies.add_generator(&|generator| generator.end_us = generator.end_us.min(end_us));
    }
    (0..generator.mix.len()).for_each(|verb| copies.add_generator(&|generator| drop(generator.mix.remove(verb))));
    copies.add_generator(&|generator| generator.keys = 1);
}

/// The operations that the generator has made so far; `None` if there are too many, or if their texts do not parse.
pub(crate) fn generated(plan: &Plan, run: &dyn Run) -> Option<Vec<PlannedOperation>> {
    if run.operation_count() > SCRIPTED_MAX {
        return None;
    }
    let request =
        |at_us, action: &Action| if let Action::Request { client, .. } = action { Some((*client, at_us)) } else { None };
    let mut others: Vec<_> = plan.workload.operations.iter().map(|planned| (planned.client, planned.at_us)).collect();
    others.extend(plan.faults.iter().filter_map(|fault| request(fault.at_us, &fault.action)));
    others.extend(plan.interventions.iter().filter_map(|done| request(done.at.at_us, &done.action)));
    let operations = run.operations(SCRIPTED_MAX);
    let generated = operations.iter().filter(|operation| !others.contains(&(operation.client, operation.invoked_us)));
    generated.map(|operation| scripted(operation, run)).collect()
}

/// The operation that a request's text describes. A server's name in parentheses is its target.
fn scripted(view: &OperationView, run: &dyn Run) -> Option<PlannedOperation> {
    let (typed, target) = match view.request.split_once(" (") {
        Some((typed, remark)) => (typed, Some(run.naming().node(remark.strip_suffix(')')?)?)),
        None => (view.request.as_str(), None),
    };
    let mut words = typed.split(' ');
    let (verb, key) = (words.next()?.to_owned(), words.next().unwrap_or("x").to_owned());
    let args = words.map(|word| word.parse().ok()).collect::<Option<_>>()?;
    Some(PlannedOperation { at_us: view.invoked_us, client: view.client, operation: Operation { verb, key, args, target } })
}

/// Removes the faults of network, clocks and disks, and restores the original latencies.
fn environments(copies: &mut Copies<'_>, original: &Plan) {
    let (channel, usual) = (original.network.default, DiskSettings::default());
    copies.add_without_each(copies.plan.network.rules.len(), |plan| &mut plan.network.rules);
    for (at, rule) in copies.plan.network.rules.iter().enumerate() {
        patches(rule.set).for_each(|set| copies.add(&|plan| plan.network.rules[at].set = set));
    }
    copies.add(&|plan| plan.network.default.loss_ppm = 0);
    copies.add(&|plan| plan.network.default.duplicate_ppm = 0);
    copies.add(&|plan| (plan.network.default.reorder_ppm, plan.network.default.reorder_us_max) = (0, 0));
    copies.add(&|plan| {
        let own = &mut plan.network.default;
        (own.delay_us_min, own.delay_us_max) = (channel.delay_us_min, channel.delay_us_max);
    });
    copies.add_without_each(copies.plan.clocks.len(), |plan| &mut plan.clocks);
    for at in 0..copies.plan.clocks.len() {
        copies.add(&|plan| plan.clocks[at].wall_offset_us = 0);
        copies.add(&|plan| plan.clocks[at].rate_ppm = 0);
    }
    copies.add(&|plan| plan.disk.torn_tail_ppm = usual.torn_tail_ppm);
    copies.add(&|plan| plan.disk.lose_unsynced_ppm = usual.lose_unsynced_ppm);
    copies
        .add(&|plan| (plan.disk.fsync_us_min, plan.disk.fsync_us_max) = (original.disk.fsync_us_min, original.disk.fsync_us_max));
}

/// Gives each setting its original value, and removes each override that the original plan lacks.
fn settings(copies: &mut Copies<'_>, original: &Plan) {
    let plan = copies.plan;
    for setting in plan.settings.iter().filter(|setting| original.setting(&setting.name) != plan.setting(&setting.name)) {
        copies.add(&|plan| {
            plan.settings.retain(|other| other.name != setting.name);
            plan.settings.extend(original.settings.iter().filter(|other| other.name == setting.name).cloned());
            *plan = systems::sized(plan.clone());
        });
    }
    for at in (0..plan.nodes.len()).filter(|at| !original.nodes.contains(&plan.nodes[*at])) {
        copies.add(&|plan| drop(plan.nodes.remove(at)));
        copies.add_without_each(plan.nodes[at].settings.len(), |plan| &mut plan.nodes[at].settings);
    }
    for at in (0..plan.pairs.len()).filter(|at| !original.pairs.contains(&plan.pairs[*at])) {
        copies.add(&|plan| drop(plan.pairs.remove(at)));
        copies.add_without_each(plan.pairs[at].settings.len(), |plan| &mut plan.pairs[at].settings);
    }
}

/// Removes each client, and each server while there are more than originally.
fn clusters(copies: &mut Copies<'_>, original: &Plan) {
    let Cluster { servers, clients } = copies.plan.cluster;
    let first = if servers > original.cluster.servers { 0 } else { servers };
    for gone in (first..servers + clients).rev() {
        let is_server = gone < servers;
        let cluster = Cluster { servers: servers - u16::from(is_server), clients: clients - u16::from(!is_server) };
        let number = |NodeId(node)| (node != gone).then(|| NodeId(node - u16::from(node > gone)));
        copies.add(&|plan| {
            let smaller = renumbered(plan, cluster, &number);
            // Actions on single messages and timers still apply where their nodes keep their numbers.
            let is_on_item = |done: &&Intervention| matches!(done.action, Action::Message { .. } | Action::Choose(_));
            let moved = |done| Some(done).filter(is_on_item).or_else(|| smaller.interventions.iter().find(|new| new.n == done.n));
            let interventions = plan.interventions.iter().filter_map(moved).cloned().collect();
            *plan = Plan { interventions, ..smaller };
        });
    }
}
