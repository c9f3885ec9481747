//! Finds the settings, broken rules, faults and requests of a plan that can have no effect, by its system's requirements.
//!
//! The user is told about each of them. `netsplit_shared_views::skipped` finds the others by playing the plan.

use super::entry;
use netsplit_base::{NodeId, RunSide};
use netsplit_contract::inspect::Scope;
use netsplit_contract::pair::{part, systems_of};
use netsplit_contract::requirements::{Condition, Subject};
use netsplit_contract::run::Run;
use netsplit_sim::plan::{Action, CLOSED_LOOP, Channel, ChannelRule, ClockAct, DiskAct, DiskSettings, NodePlan, Operation, Plan};

/// A part of a plan that its system ignores.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NoEffect {
    pub part: Part,
    /// Its path below `plan` in a scenario file, such as `faults[2]`.
    pub path: String,
    /// Any one of these conditions is missing for an effect; empty if none would help.
    pub needs: &'static [Condition],
}

/// A kind of thing that a plan can ask for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    Setting(&'static str),
    /// A setting at a node whose role does not have it.
    SettingAt(&'static str, NodeId),
    /// A setting for all nodes, of which each has its own value.
    Overridden(&'static str),
    /// A setting that a later entry for the same node sets again.
    ReplacedSetting(&'static str, NodeId),
    /// A request, one of its arguments or a system's own action, by the key of its sentence.
    Request(&'static str),
    BrokenRule(&'static str),
    /// A network rule for this kind of message.
    Message(&'static str),
    WallClock(NodeId),
    Disk(NodeId),
    /// The settings of all disks.
    Disks,
    /// The network's default delay, where the nodes have places.
    Delay,
    /// An extra delay without any reordering.
    ReorderDelay,
    /// A clock that the plan lists again.
    ReplacedClock(NodeId),
    /// A chance of torn writes, where no write is lost.
    TornTail,
    /// The setting `closed_loop` without a generator.
    ClosedLoop,
}

/// The parts without effect in any run of the plan that has them, by run. `run` is the plan's.
pub fn in_plan(plan: &Plan, run: &dyn Run) -> [Vec<NoEffect>; 2] {
    if plan.second.is_none() {
        return [in_run(plan, run), Vec::new()];
    }
    let systems = systems_of(run);
    let plans = RunSide::BOTH.map(|which| systems.plan_alone(plan, which));
    let [mut first, mut second] = RunSide::BOTH.map(|which| in_run(&plans[which.index()], part(run, which)));
    let is_shared = |part: Part| match part {
        Part::Setting(_) | Part::SettingAt(..) | Part::Overridden(_) | Part::ReplacedSetting(..) if systems.differ() => false,
        Part::Message(name) => systems.0.iter().all(|info| info.messages.iter().any(|kind| kind.name == name)),
        Part::Setting(name) => plans[0].setting(name) == plans[1].setting(name),
        Part::BrokenRule(_) => false,
        _ => true,
    };
    first.retain(|ours| !is_shared(ours.part) || second.iter().any(|theirs| theirs.part == ours.part));
    second.retain(|theirs| !is_shared(theirs.part));
    for theirs in second.iter_mut().filter(|theirs| !matches!(theirs.part, Part::Message(_))) {
        theirs.path.insert_str(0, "second.");
    }
    [first, second]
}

/// The parts without effect in the plan of a single run.
pub fn in_run(plan: &Plan, run: &dyn Run) -> Vec<NoEffect> {
    let without_effect = |(path, part)| Some(NoEffect { part, path, needs: missing_for(part, plan, run)? });
    rules_and_settings(plan, run)
        .into_iter()
        .chain(faults(plan, run))
        .chain(requests(plan, run))
        .filter_map(without_effect)
        .chain(overruled(plan, run))
        .collect()
}

/// The parts that the rest of the plan leaves without effect, whatever the system's requirements.
fn overruled(plan: &Plan, run: &dyn Run) -> Vec<NoEffect> {
    let mut found = Vec::new();
    let mut add = |part, path: &str| found.push(NoEffect { part, path: path.to_owned(), needs: &[] });
    let (channel, usual) = (plan.network.default, Channel::default());
    let sets_delay = (channel.delay_us_min, channel.delay_us_max) != (usual.delay_us_min, usual.delay_us_max);
    if sets_delay && run.round_trip_us(NodeId(0), NodeId(0)).is_some() {
        add(Part::Delay, "network.delay");
    }
    let mut reorders = channel.reorder_ppm > 0 || plan.network.rules.iter().any(|rule| rule.set.reorder_ppm > Some(0));
    let mut loses_writes = plan.disk.lose_unsynced_ppm > 0;
    for action in plan.faults.iter().map(|fault| &fault.action).chain(plan.interventions.iter().map(|done| &done.action)) {
        reorders |= matches!(action, Action::Channel(rule) if rule.set.reorder_ppm > Some(0));
        loses_writes |= matches!(action, Action::Disk { act: DiskAct::LoseUnsynced(1..), .. });
    }
    if channel.reorder_us_max > 0 && !reorders {
        add(Part::ReorderDelay, "network.reorder_by");
    }
    if plan.disk.torn_tail_ppm > 0 && !loses_writes {
        add(Part::TornTail, "disk.torn_tail");
    }
    for (i, clock) in plan.clocks.iter().enumerate() {
        if plan.clocks[i + 1..].iter().any(|later| later.node == clock.node) {
            add(Part::ReplacedClock(clock.node), &format!("clocks[{i}]"));
        }
    }
    // A playground keeps the setting while its traffic is off.
    if plan.setting(CLOSED_LOOP) == Some(1) && plan.workload.generator.is_none() && !plan.is_playground() {
        add(Part::ClosedLoop, "settings.closed_loop");
    }
    found
}

/// The conditions of the first requirement that a part does not meet in a single run; `None` if it can have an effect.
pub fn missing_for(part: Part, plan: &Plan, run: &dyn Run) -> Option<&'static [Condition]> {
    if let Part::SettingAt(..) | Part::Overridden(_) | Part::ReplacedSetting(..) = part {
        return Some(&[]);
    }
    let mut own = run.requirements().iter().filter(|requirement| covers(requirement.subject, part, run));
    own.find(|requirement| !requirement.is_met(plan, run.info())).map(|requirement| requirement.any_of)
}

/// Whether a subject includes this part.
fn covers(subject: Subject, part: Part, run: &dyn Run) -> bool {
    let cluster = run.cluster();
    match (subject, part) {
        (Subject::Settings(names), Part::Setting(name)) | (Subject::Messages(names), Part::Message(name)) => {
            names.contains(&name)
        }
        (Subject::Requests(key, _) | Subject::Actions(key, _), Part::Request(other)) => key == other,
        (Subject::Rules(rules), Part::BrokenRule(id)) => {
            run.info().mutants.iter().any(|mutant| mutant.id == id && rules.contains(&mutant.rule))
        }
        (Subject::WallClocks(of), Part::WallClock(node)) | (Subject::Disks(of), Part::Disk(node)) => of(&cluster, node),
        (Subject::Disks(of), Part::Disks) => (0..cluster.servers).all(|node| of(&cluster, NodeId(node))),
        _ => false,
    }
}

/// The broken rules and settings that the plan names, with their paths.
fn rules_and_settings(plan: &Plan, run: &dyn Run) -> Vec<(String, Part)> {
    let info = run.info();
    let path = |name: &str| format!("{}.{name}", if info.choices(name).is_empty() { "settings" } else { "choices" });
    let is_used_at = |node, name| entry(info.id).is_none_or(|entry| (entry.uses_setting)(run, node, name));
    let mut parts = Vec::new();
    for name in info.settings.iter().map(|known| known.name) {
        if plan.setting(name).is_some() {
            let nodes = (0..plan.cluster.nodes() as u16).map(NodeId);
            let mut users = nodes.filter(|node| is_used_at(*node, name)).peekable();
            let is_overridden = users.peek().is_some() && users.all(|node| sets(&plan.nodes, node, name));
            let is_per_node = info.scope(name) == Scope::Node;
            parts.push((path(name), if is_per_node && is_overridden { Part::Overridden(name) } else { Part::Setting(name) }));
        }
        for (i, own) in plan.nodes.iter().enumerate().filter(|(_, own)| own.settings.iter().any(|set| set.name == name)) {
            let part = if sets(&plan.nodes[i + 1..], own.node, name) {
                Part::ReplacedSetting(name, own.node)
            } else if is_used_at(own.node, name) {
                Part::Setting(name)
            } else {
                Part::SettingAt(name, own.node)
            };
            parts.push((format!("nodes[{i}].{}", path(name)), part));
        }
    }
    for (i, id) in plan.mutants.iter().enumerate() {
        let known = info.mutants.iter().find(|known| known.id == id);
        parts.extend(known.map(|known| (format!("mutants[{i}]"), Part::BrokenRule(known.id))));
    }
    parts
}

/// Whether one of these entries gives the node its own value of a setting.
fn sets(entries: &[NodePlan], node: NodeId, name: &str) -> bool {
    entries.iter().any(|own| own.node == node && own.settings.iter().any(|setting| setting.name == name))
}

/// The parts of a request that only some settings heed.
pub fn request_parts(operation: &Operation, run: &dyn Run) -> Vec<Part> {
    let mut parts = Vec::new();
    for requirement in run.requirements() {
        if let Subject::Requests(key, applies) = requirement.subject
            && applies(operation)
        {
            parts.push(Part::Request(key));
        }
    }
    parts
}

/// The same for all requests of a plan, each part with the path of its first request.
fn requests(plan: &Plan, run: &dyn Run) -> Vec<(String, Part)> {
    let mut parts: Vec<(String, Part)> = Vec::new();
    let mut add = |path: String, operation: &Operation| {
        for part in request_parts(operation, run) {
            if parts.iter().all(|(_, known)| *known != part) {
                parts.push((path.clone(), part));
            }
        }
    };
    for (i, planned) in plan.workload.operations.iter().enumerate() {
        add(format!("operations[{i}]"), &planned.operation);
    }
    for (verb, weight) in plan.workload.generator.iter().flat_map(|generator| &generator.mix) {
        if *weight > 0 {
            let generated = Operation { verb: verb.clone(), key: String::new(), args: Vec::new(), target: None };
            add(format!("generator.mix.{verb}"), &generated);
        }
    }
    for (i, fault) in plan.faults.iter().enumerate() {
        if let Action::Request { operation, .. } = &fault.action {
            add(format!("faults[{i}]"), operation);
        }
    }
    for (i, done) in plan.interventions.iter().enumerate() {
        if let Action::Request { operation, .. } = &done.action {
            add(format!("actions[{i}]"), operation);
        }
    }
    parts
}

/// The faults that only some nodes or modes notice, with their paths.
fn faults(plan: &Plan, run: &dyn Run) -> Vec<(String, Part)> {
    let message = |rule: &ChannelRule| Some(Part::Message(run.info().messages.get(usize::from(rule.select.kind?))?.name));
    let action = |action: &Action| match action {
        Action::Clock { node, act: ClockAct::Jump(_) } => Some(Part::WallClock(*node)),
        Action::Disk { node, .. } => Some(Part::Disk(*node)),
        Action::Channel(rule) => message(rule),
        Action::System { verb, node, .. } => system_action(verb, *node, plan, run),
        _ => None,
    };
    let mut parts = Vec::new();
    let mut add = |list: &str, items: &mut dyn Iterator<Item = Option<Part>>| {
        parts.extend(items.enumerate().filter_map(|(i, part)| Some((format!("{list}[{i}]"), part?))));
    };
    add("network.rules", &mut plan.network.rules.iter().map(message));
    add("clocks", &mut plan.clocks.iter().map(|clock| (clock.wall_offset_us != 0).then_some(Part::WallClock(clock.node))));
    add("faults", &mut plan.faults.iter().map(|fault| action(&fault.action)));
    add("actions", &mut plan.interventions.iter().map(|done| action(&done.action)));
    parts.extend((plan.disk != DiskSettings::default()).then(|| ("disk".to_owned(), Part::Disks)));
    parts
}

fn system_action(verb: &str, node: NodeId, plan: &Plan, run: &dyn Run) -> Option<Part> {
    run.requirements().iter().find_map(|requirement| match requirement.subject {
        Subject::Actions(key, applies) if applies(plan, verb, node) => Some(Part::Request(key)),
        _ => None,
    })
}
