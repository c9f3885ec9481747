//! The faults of single nodes: their processes, clocks and disks, traitors, and those that only their system knows.

use super::Board;
use super::rows::{ActiveFault, Press};
use netsplit_base::NodeId;
use netsplit_contract::inspect::NodeStatus;
use netsplit_sim::links::Link;
use netsplit_sim::plan::{Action, ClockAct, DiskAct};
use netsplit_sim::trace::NoTrace;
use netsplit_sim::traitor::{Behavior, TRUTH, TraitorAct};
use netsplit_toolkit::no_effect::{Part, missing_for};
use netsplit_words::render;

/// The drift of a skewed clock: five times the true speed, which no margin of a timeout or a lease absorbs.
const DRIFT_PPM: i64 = 4_000_000;

impl Board<'_> {
    pub(super) fn node_faults(&self) -> Vec<ActiveFault> {
        let mut faults = self.common_faults();
        for (n, own) in self.spec.own_faults.iter().enumerate() {
            let Some(text) = own.active.clone() else { continue };
            let repair = if own.is_blocked { Vec::new() } else { Vec::from_iter(own.flip.clone()) };
            let has_control = own.label.is_some() && self.spec.nodes.contains(&own.node);
            faults.push(ActiveFault { has_control, ..self.fault(format!("own:{n}:{}", own.node.0), text, repair) });
        }
        faults
    }

    /// The system's own repairs come last, because they need running nodes.
    pub(super) fn node_repairs(&self) -> Vec<Action> {
        let mut actions = Vec::new();
        for fault in self.common_faults() {
            actions.extend(fault.repair.actions);
        }
        // The repair of the links has ended all holds by then.
        actions.retain(|action| !matches!(action, Action::Release(_)));
        for own in self.spec.own_faults.iter().filter(|own| own.active.is_some()) {
            actions.extend(own.flip.clone());
        }
        actions
    }

    /// The faults in the order of their repair: a process returns when its disk and its clocks work.
    fn common_faults(&self) -> Vec<ActiveFault> {
        let mut faults = self.traitors();
        for node in self.all_nodes() {
            self.add_disk_faults(node, &mut faults);
            faults.extend(self.clock_fault(node));
            faults.extend(self.slowness(node));
            faults.extend(self.outage(node));
        }
        faults
    }

    fn traitors(&self) -> Vec<ActiveFault> {
        let mut faults = Vec::new();
        for traitor in self.spec.run.traitors() {
            if matches!(traitor.conduct, Behavior::Behave { lie: TRUTH, .. }) {
                continue;
            }
            let act = TraitorAct::Behave { lie: TRUTH.to_owned(), to: Vec::new() };
            let text = self.open.row_context().traitor(&traitor, &|_| None).spoken;
            faults.push(self.fault(
                format!("traitor:{}", traitor.node.0),
                text,
                vec![Action::Traitor { node: traitor.node, act }],
            ));
        }
        faults
    }

    fn add_disk_faults(&self, node: NodeId, faults: &mut Vec<ActiveFault>) {
        let disk = &self.spec.disks[node.index()];
        let now = disk.settings;
        let usual = self.spec.plan.disk;
        let mut add = |key: &str, amount: &str, act: DiskAct| {
            faults.push(self.fault(
                format!("{key}:{}", node.0),
                self.sentence(key, node, amount),
                vec![Action::Disk { node, act }],
            ));
        };
        if disk.is_full {
            add("world.disk.full", "", DiskAct::Full(false));
        }
        if now.fsync_us_max > usual.fsync_us_max {
            let longest = render::duration(self.lang, now.fsync_us_max);
            add("board.disk.slow", &longest, DiskAct::Fsync(usual.fsync_us_min, usual.fsync_us_max));
        }
        if now.lose_unsynced_ppm > usual.lose_unsynced_ppm {
            let chance = render::per_cent(self.lang, now.lose_unsynced_ppm.into());
            add("board.disk.loses", &chance, DiskAct::LoseUnsynced(usual.lose_unsynced_ppm));
        }
        if now.torn_tail_ppm > usual.torn_tail_ppm {
            let chance = render::per_cent(self.lang, now.torn_tail_ppm.into());
            add("board.disk.tears", &chance, DiskAct::TornTail(usual.torn_tail_ppm));
        }
    }

    pub(crate) fn clock_fault(&self, node: NodeId) -> Option<ActiveFault> {
        let clock = self.spec.kernel.node(node)?.clock;
        let now_us = self.spec.kernel.now_us();
        let offset_us = clock.read(now_us).wall_us.saturating_sub_unsigned(now_us);
        let mut repair = Vec::new();
        let mut text = None;
        if offset_us != 0 {
            let key = if offset_us > 0 { "board.clock.ahead" } else { "board.clock.behind" };
            text = Some(self.sentence(key, node, &render::duration(self.lang, offset_us.unsigned_abs())));
            repair.push(Action::Clock { node, act: ClockAct::Jump(offset_us.saturating_neg()) });
        }
        // The offset of a drifting clock changes all the time, so the sentence names only the drift.
        if clock.rate_ppm() != 0 {
            let key = if clock.rate_ppm() > 0 { "board.clock.fast" } else { "board.clock.slow" };
            text = Some(self.sentence(key, node, &render::per_cent(self.lang, clock.rate_ppm().unsigned_abs())));
            repair.push(Action::Clock { node, act: ClockAct::Rate(0) });
        }
        let mut fault = self.fault(format!("clock:{}", node.0), text?, repair);
        fault.repair.caption = self.sentence("board.clock.reset", node, "");
        fault.has_control = self.spec.nodes.contains(&node) && self.skew(node).is_some();
        Some(fault)
    }

    /// The error of a clock that this node would notice in either run, if its system offers one.
    pub(super) fn skew(&self, node: NodeId) -> Option<ClockAct> {
        let mut plans = self.open.plans().iter().filter(|plan| plan.system == self.spec.plan.system);
        let reads_wall_clock = plans.any(|plan| missing_for(Part::WallClock(node), plan, self.spec.run).is_none());
        match self.spec.clock_jump_us {
            Some(by_us) if reads_wall_clock => Some(ClockAct::Jump(by_us)),
            _ => self.spec.offers_drift.then_some(ClockAct::Rate(DRIFT_PPM)),
        }
    }

    fn slowness(&self, node: NodeId) -> Option<ActiveFault> {
        let slow = self.spec.kernel.node(node)?.slow?;
        let text = self.sentence("board.slow", node, &render::duration(self.lang, slow.service_us));
        Some(self.fault(format!("slow:{}", node.0), text, vec![Action::Slow { node, service_us: 0, queue: slow.capacity }]))
    }

    fn outage(&self, node: NodeId) -> Option<ActiveFault> {
        let (key, repair, is_offered) = match self.spec.run.status(node)? {
            NodeStatus::Crashed | NodeStatus::Halted => ("board.is-down", Press::of(self.restart(node)), true),
            NodeStatus::Paused => ("board.is-paused", self.resume(node), self.spec.offers_pause),
            NodeStatus::Running | NodeStatus::NotStarted => return None,
        };
        let has_control = is_offered && self.spec.nodes.contains(&node);
        Some(ActiveFault { id: format!("{key}:{}", node.0), text: self.sentence(key, node, ""), has_control, repair })
    }

    pub(super) fn resume(&self, node: NodeId) -> Press {
        let Some(link) = self.link_held_by_pause(node) else { return Press::of(Action::Resume(node)) };
        Press {
            actions: vec![Action::Release(vec![link]), Action::Resume(node)],
            caption: self.sentence("board.resumed", node, ""),
        }
    }

    /// The link on which a paused node's write waits. The hold is a part of the pause, and no fault of its own.
    pub(super) fn link_held_by_pause(&self, node: NodeId) -> Option<Link> {
        let link = (node, self.spec.storage?);
        let is_paused = self.spec.run.status(node) == Some(NodeStatus::Paused);
        (is_paused && self.spec.kernel.links.is_held(link) && !self.is_delivered_by_hand()).then_some(link)
    }

    /// A node keeps its disk, unless it would refuse to start from the damaged records there.
    pub(super) fn restart(&self, node: NodeId) -> Action {
        let with_disk = Action::Restart { node, empty: false };
        if !self.spec.disks[node.index()].is_damaged {
            return with_disk;
        }
        let mut copy = self.spec.run.boxed_clone();
        let stays_down = copy.act(0, &with_disk, &mut NoTrace).is_ok() && copy.status(node) != Some(NodeStatus::Running);
        Action::Restart { node, empty: stays_down }
    }
}
