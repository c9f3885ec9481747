//! What a property survives. A system states that once, in [`System::limit`](super::system::System::limit). The explorer keeps
//! its faults within these limits, and the swarm of the tests accepts a violation only beyond them.

use super::inspect::{SettingInfo, SystemInfo};
use super::promises::Premise;
use netsplit_base::NodeId;
use netsplit_sim::plan::{Action, ClockAct, DiskAct, MessageAct, Operation, Plan};

/// The limits within which a system promises one property. Crashes, partitions and lost or duplicated messages have no limit.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Tolerance {
    /// The settings that must have their default values.
    defaults: Vec<&'static SettingInfo>,
    /// The nodes whose disks the property depends on.
    pub disks: Vec<NodeId>,
    /// How many of these disks may be lost.
    pub lost_disks_max: usize,
    /// Whether one damaged record counts as the loss of its disk.
    pub damage_is_loss: bool,
    /// The nodes that must not restart, because the property depends on their memory.
    pub memories: Vec<NodeId>,
    /// The greatest drift of a clock, parts per million.
    pub drift_ppm_max: u64,
    /// The greatest error of a wall clock, microseconds.
    pub skew_us_max: u64,
    /// The greatest delay of a message, microseconds.
    pub delay_us_max: u64,
    /// The longest time that an action may give the writes of a disk, microseconds.
    pub write_us_max: u64,
    /// The number of servers that may lie.
    pub traitors_max: usize,
    /// Whether a request may be made at this time in microseconds.
    pub admits: fn(&Tolerance, u64, &Operation) -> bool,
}

/// A circumstance of a run that a property may not survive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum FailureMode<'a> {
    /// A setting with its value, at one node or at all.
    Setting(&'a str, i64),
    /// A node's loss of its memory.
    Restart(NodeId),
    /// A node's loss of all its records.
    LostDisk(NodeId),
    /// A record with a wrong checksum on a node's disk.
    DamagedDisk(NodeId),
    /// A clock's drift, parts per million.
    Drift(u64),
    /// A wall clock's error, microseconds.
    Skew(u64),
    /// A message's delay, microseconds.
    Delay(u64),
    /// A server that lies.
    Traitor(NodeId),
    /// A request with its time in microseconds.
    Request(u64, &'a Operation),
    /// The longest time of a write on a slowed disk, microseconds.
    SlowDisk(u64),
}

impl Tolerance {
    /// The limits that follow from a system's premises alone. No server may lie.
    pub(crate) fn new(info: &'static SystemInfo, property: &str) -> Tolerance {
        let assumes = |premise| info.promises.assumes(property, premise);
        let needs_default = |setting: &&SettingInfo| assumes(Premise::Defaults) || assumes(Premise::Default(setting.name));
        Tolerance {
            defaults: info.settings.iter().filter(needs_default).collect(),
            disks: Vec::new(),
            lost_disks_max: 0,
            damage_is_loss: false,
            memories: Vec::new(),
            drift_ppm_max: if assumes(Premise::TrueClocks) || assumes(Premise::EqualRates) { 0 } else { u64::MAX },
            skew_us_max: if assumes(Premise::TrueClocks) { 0 } else { u64::MAX },
            delay_us_max: u64::MAX,
            write_us_max: u64::MAX,
            traitors_max: 0,
            admits: |_, _, _| true,
        }
    }

    /// Whether the property is promised to a run with all these failure modes.
    pub fn bears<'a>(&self, failure_modes: impl IntoIterator<Item = FailureMode<'a>>) -> bool {
        let (mut lost, mut traitors) = (Vec::new(), Vec::new());
        let count = |nodes: &mut Vec<NodeId>, node| {
            nodes.extend((!nodes.contains(&node)).then_some(node));
            nodes.len()
        };
        failure_modes.into_iter().all(|failure_mode| match failure_mode {
            FailureMode::Setting(name, value) => self.defaults.iter().all(|known| known.name != name || known.default == value),
            FailureMode::Restart(node) => !self.memories.contains(&node),
            FailureMode::DamagedDisk(_) if !self.damage_is_loss => true,
            FailureMode::LostDisk(node) | FailureMode::DamagedDisk(node) => {
                !self.disks.contains(&node) || count(&mut lost, node) <= self.lost_disks_max
            }
            FailureMode::Drift(ppm) => ppm <= self.drift_ppm_max,
            FailureMode::Skew(us) => us <= self.skew_us_max,
            FailureMode::Delay(us) => us <= self.delay_us_max,
            FailureMode::SlowDisk(us) => us <= self.write_us_max,
            FailureMode::Traitor(node) => count(&mut traitors, node) <= self.traitors_max,
            FailureMode::Request(at_us, operation) => (self.admits)(self, at_us, operation),
        })
    }
}

impl<'a> FailureMode<'a> {
    /// The failure modes of a plan's settings, network and clocks.
    pub fn of_setup(plan: &'a Plan) -> Vec<FailureMode<'a>> {
        let settings = plan.settings.iter().chain(plan.nodes.iter().flat_map(|own| &own.settings));
        let mut failure_modes: Vec<_> = settings.map(|setting| FailureMode::Setting(&setting.name, setting.value)).collect();
        failure_modes
            .push(FailureMode::Delay(plan.network.default.delay_us_max.saturating_add(plan.network.default.reorder_us_max)));
        for clock in &plan.clocks {
            failure_modes.extend([
                FailureMode::Drift(clock.rate_ppm.unsigned_abs()),
                FailureMode::Skew(clock.wall_offset_us.unsigned_abs()),
            ]);
        }
        failure_modes
    }

    /// The failure modes of a plan's setup, and of its requests and actions up to a time in microseconds.
    pub fn of_plan(plan: &'a Plan, until_us: u64) -> Vec<FailureMode<'a>> {
        let mut failure_modes = FailureMode::of_setup(plan);
        let requests = plan.workload.operations.iter().filter(|planned| planned.at_us <= until_us);
        failure_modes.extend(requests.map(|planned| FailureMode::Request(planned.at_us, &planned.operation)));
        let faults = plan.faults.iter().map(|fault| (fault.at_us, &fault.action));
        let actions = faults.chain(plan.interventions.iter().map(|done| (done.at.at_us, &done.action)));
        failure_modes
            .extend(actions.filter(|(at_us, _)| *at_us <= until_us).filter_map(|(at_us, it)| FailureMode::of_action(at_us, it)));
        failure_modes
    }

    /// The worst that an action can do. An action does not say when a pause ends, or how wrong a clock is after a jump.
    pub fn of_action(at_us: u64, action: &'a Action) -> Option<FailureMode<'a>> {
        Some(match action {
            Action::Crash(node) => FailureMode::Restart(*node),
            Action::Restart { node, empty: true } => FailureMode::LostDisk(*node),
            Action::Disk { node, act: DiskAct::Corrupt(_) | DiskAct::Misdirect(_) } => FailureMode::DamagedDisk(*node),
            Action::Clock { act: ClockAct::Rate(rate_ppm), .. } => FailureMode::Drift(rate_ppm.unsigned_abs()),
            Action::Clock { act: ClockAct::Jump(_), .. } => FailureMode::Skew(u64::MAX),
            Action::Message { act: MessageAct::Delay(by_us), .. } => FailureMode::Delay(*by_us),
            Action::Channel(rule) => match (rule.set.delay_us, rule.set.reorder_us_max) {
                (None, None) => return None,
                (delay_us, reorder_us) => {
                    FailureMode::Delay(delay_us.map_or(0, |(_, us_max)| us_max).saturating_add(reorder_us.unwrap_or(0)))
                }
            },
            Action::Pause(_) | Action::Hold(_) | Action::Slow { .. } => FailureMode::Delay(u64::MAX),
            Action::Disk { act: DiskAct::Fsync(_, us_max), .. } => FailureMode::SlowDisk(*us_max),
            Action::Traitor { node, .. } => FailureMode::Traitor(*node),
            Action::Request { operation, .. } => FailureMode::Request(at_us, operation),
            // No tolerance limits the other actions.
            Action::Restart { empty: false, .. } | Action::Resume(_) | Action::Release(_) | Action::ResetChannels => return None,
            Action::Cut(_) | Action::Heal(_) | Action::Clog { .. } | Action::SwizzleClog { .. } => return None,
            Action::Disk { act: DiskAct::Full(_), .. } => return None,
            Action::Disk { act: DiskAct::LoseUnsynced(_) | DiskAct::TornTail(_), .. } => return None,
            Action::Message { act: MessageAct::Deliver | MessageAct::Drop, .. } => return None,
            Action::Message { act: MessageAct::Duplicate | MessageAct::Swap(_), .. } => return None,
            Action::Choose(_) | Action::Redraw(_) | Action::StopDrawing | Action::System { .. } => return None,
        })
    }
}

/// The first `count` nodes. A cluster's servers come first.
pub fn first_nodes(count: u16) -> Vec<NodeId> {
    (0..count).map(NodeId).collect()
}
