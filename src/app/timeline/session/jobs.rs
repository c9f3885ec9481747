//! A session's jobs, executed in slices: seeking, playing and running until a predicate holds.

use super::{Job, Progress, RECENT, RECENT_GAP, Session, Stop, Target};
use crate::branch::WatchSink;
use crate::player::{Player, Stepped};
use crate::watch::Watch;
use netsplit_base::{Level, NodeId};
use netsplit_sim::plan::Action;
use netsplit_sim::trace::{NoTrace, Sink};
use netsplit_sim::traitor::TraitorAct;

impl Session {
    /// Lets time pass if a step that stops playback becomes due before the next event, and returns whether one does.
    pub fn wait_until_due(&mut self, until_us: u64) -> bool {
        while self.tree.steps.stops_when_due && self.tree.wait(self.here.branch, &mut self.here.player, until_us).is_some() {
            self.let_time_pass(self.point().at_us);
            if self.lesson().waits_for_step() {
                return true;
            }
        }
        false
    }

    pub(crate) fn begin_seek(&mut self, target: Target) {
        self.here.job = None;
        self.here.fraction_ppm = 0;
        let near = self.here.recent.iter().rev().chain([&self.here.player]).filter(|player| target.is_ahead_of(player));
        let far = self.tree.checkpoint(self.here.branch, |player| target.is_ahead_of(player));
        let worker = near.chain(far).max_by_key(|player| (player.position(), player.moment())).cloned();
        if let Some(worker) = worker {
            self.here.job = Some(Job::Seek { target, worker, recent: Vec::new() });
        }
    }

    pub(super) fn seek_slice(&mut self, target: Target, mut worker: Player, mut recent: Vec<Player>, budget: u64) -> Progress {
        let goal = match target {
            Target::Position(position) => position,
            Target::Moment(moment) => self.tree.position_at(self.here.branch, moment.at_us),
        };
        // A moment beyond the played part has no position yet, so a seek keeps no copies on its way there.
        let near = goal.saturating_sub(RECENT as u64 * RECENT_GAP / 2)..goal;
        let mut events = 0;
        let mut quiet = false;
        while target.wants_step(&worker, &self.tree.branch(self.here.branch).script) {
            if events == budget {
                self.here.job = Some(Job::Seek { target, worker, recent });
                return Progress { events, stop: None };
            }
            if near.contains(&worker.position()) && worker.position().is_multiple_of(RECENT_GAP) && !worker.is_between_events() {
                keep_recent(&mut recent, &worker);
            }
            match self.tree.step(self.here.branch, &mut worker, None) {
                Stepped::Quiet => {
                    quiet = true;
                    break;
                }
                Stepped::Missed { .. } => {}
                Stepped::Event(_) | Stepped::Acted(_) => events += 1,
            }
        }
        self.settle(&mut worker);
        if let Target::Moment(moment) = target {
            self.tree.let_time_pass(self.here.branch, &mut worker, moment.at_us);
        }
        self.here.recent.retain(|player| player.position() < worker.position());
        recent.into_iter().for_each(|player| keep_recent(&mut self.here.recent, &player));
        let left = std::mem::replace(&mut self.here.player, worker);
        if left.position() > self.furthest_player().position() {
            self.furthest = Some((self.here.branch, left));
        }
        Progress { events, stop: Some(if quiet { Stop::Quiet } else { Stop::Reached }) }
    }

    /// At the end of a branch, an intervention whose target was missing there has been dealt with.
    pub(super) fn settle(&mut self, player: &mut Player) {
        let branch = self.tree.branch(self.here.branch);
        while player.position() == branch.trace.end()
            && player.next_intervention() < branch.done.len()
            && let Stepped::Missed { .. } = player.clone().step(&branch.script, &mut NoTrace)
        {
            player.step(&branch.script, &mut NoTrace);
        }
    }

    /// The first traitor with a draft that only the user can send, because neither the script nor the plan deals with it later.
    pub fn waiting_traitor(&self) -> Option<NodeId> {
        let (run, player) = (self.run(), &self.here.player);
        if !run.has_turn() {
            return None;
        }
        let now_us = player.moment().at_us;
        let is_ahead = |at_us: u64| at_us > now_us || at_us == now_us && run.next_due_us() == Some(now_us);
        let planned = self.plan.faults.iter().filter(|fault| is_ahead(fault.at_us)).map(|fault| &fault.action);
        let recorded = self.tree.branch(self.here.branch).script.iter().skip(player.next_intervention());
        let later = recorded.map(|done| &done.action).chain(planned);
        let settles = |traitor: NodeId, action: &Action| match action {
            Action::Traitor { node, act } => *node == traitor && *act != TraitorAct::Write,
            action => *action == Action::Crash(traitor),
        };
        let writers = run.traitors().into_iter().filter(|traitor| traitor.turn.is_some());
        writers.map(|traitor| traitor.node).find(|node| !later.clone().any(|action| settles(*node, action)))
    }

    pub(crate) fn play_slice(&mut self, until_us: u64, budget: u64, stops_for_turn: bool) -> Progress {
        self.here.fraction_ppm = 0;
        let mut events = 0;
        loop {
            if stops_for_turn && self.waiting_traitor().is_some() {
                return Progress { events, stop: Some(Stop::Limit) };
            }
            if let Some(index) = self.tree.wait(self.here.branch, &mut self.here.player, until_us) {
                self.let_time_pass(self.here.player.moment().at_us);
                return Progress { events, stop: Some(Stop::Goal(index)) };
            }
            let next_us = self.next_us();
            if next_us.is_none_or(|next_us| next_us > until_us) {
                // An idle run is not over while time alone may end a step. Event-by-event playback has no time to reach.
                let quiet = next_us.is_none() && self.tree.alarm_us(self.here.branch, &self.here.player).is_none();
                self.let_time_pass(if until_us == u64::MAX { 0 } else { until_us });
                return Progress { events, stop: Some(if quiet { Stop::Quiet } else { Stop::Reached }) };
            }
            if events == budget {
                return Progress { events, stop: None };
            }
            match self.tree.step(self.here.branch, &mut self.here.player, None) {
                Stepped::Event(_) | Stepped::Acted(_) => events += 1,
                Stepped::Missed { .. } => continue,
                Stepped::Quiet => return Progress { events, stop: Some(Stop::Quiet) },
            }
            if let Some(stop) = self.stop_after_event() {
                return Progress { events, stop: Some(stop) };
            }
        }
    }

    pub(super) fn until_slice(&mut self, watch: &mut Watch, limit_us: u64, budget: u64) -> Progress {
        self.here.fraction_ppm = 0;
        let mut events = 0;
        loop {
            let now_us = self.here.player.moment().at_us;
            if watch.holds(self.here.player.run(), now_us) {
                return Progress { events, stop: Some(Stop::Reached) };
            }
            if events == budget {
                return Progress { events, stop: None };
            }
            let next_us = self.next_us();
            // The predicate may become true by time alone, between two events.
            let quiet_until_us = limit_us.min(next_us.map_or(u64::MAX, |next_us| next_us.saturating_sub(1)));
            if let Some(at_us) = watch.next_change_us(self.here.player.run(), now_us).filter(|at_us| *at_us <= quiet_until_us) {
                self.let_time_pass(at_us);
                continue;
            }
            if next_us.is_none_or(|next_us| next_us > limit_us) {
                self.let_time_pass(limit_us.min(next_us.unwrap_or(now_us)));
                let stop = if next_us.is_none() { Stop::Quiet } else { Stop::Limit };
                return Progress { events, stop: Some(stop) };
            }
            match self.tree.step(self.here.branch, &mut self.here.player, Some(&mut WatchSink { watch })) {
                Stepped::Event(_) | Stepped::Acted(_) => events += 1,
                Stepped::Missed { .. } => {}
                Stepped::Quiet => return Progress { events, stop: Some(Stop::Quiet) },
            }
        }
    }

    pub(super) fn story_slice(&mut self, limit_us: u64, budget: u64) -> Progress {
        let mut events = 0;
        loop {
            if events > 0 && self.lesson().is_held() || self.wait_until_due(limit_us) {
                return Progress { events, stop: Some(Stop::Reached) };
            }
            match self.next_us() {
                None => return Progress { events, stop: Some(Stop::Quiet) },
                Some(next_us) if next_us > limit_us => return Progress { events, stop: Some(Stop::Limit) },
                Some(_) if events == budget => return Progress { events, stop: None },
                Some(_) => {}
            }
            if self.here.player.position().is_multiple_of(RECENT_GAP) {
                self.remember();
            }
            match self.tree.step(self.here.branch, &mut self.here.player, None) {
                Stepped::Event(_) | Stepped::Acted(_) => events += 1,
                Stepped::Missed { .. } => continue,
                Stepped::Quiet => return Progress { events, stop: Some(Stop::Quiet) },
            }
            if self.tree.level(self.here.branch, self.here.player.position() - 1) == Some(Level::Story) {
                return Progress { events, stop: Some(Stop::Reached) };
            }
        }
    }

    /// The time of the next event or scripted action, microseconds.
    pub fn next_us(&self) -> Option<u64> {
        self.here.player.next_us(&self.tree.branch(self.here.branch).script)
    }

    /// Executes the next event or scripted action, and also tells it to `sink`. It keeps no copy for stepping back.
    pub fn step_into(&mut self, sink: &mut dyn Sink) -> Stepped {
        self.tree.step(self.here.branch, &mut self.here.player, Some(sink))
    }

    /// Moves the cursor to a later time, but not beyond [`next_us`](Self::next_us).
    pub fn let_time_pass(&mut self, until_us: u64) {
        self.tree.let_time_pass(self.here.branch, &mut self.here.player, until_us);
    }

    /// Why playback stops after a step, if it does. Replaying the past stops at the same points as the first time.
    fn stop_after_event(&self) -> Option<Stop> {
        let branch = self.tree.branch(self.here.branch);
        let position = self.here.player.position();
        let stops = |property: &str| self.plays_on.iter().all(|known| known != property);
        let is_violation = branch.violations.iter().any(|(property, index)| index + 1 == position && stops(property));
        let reached = || branch.findings.stops(&self.tree.steps).find(|(_, stop)| *stop == self.here.player.point());
        let plays_on = || branch.findings.until(self.here.player.point()).plays_on(&self.tree.steps);
        match is_violation && self.pause_on_violation && !plays_on() {
            true => Some(Stop::Violation),
            false => reached().map(|(index, _)| Stop::Goal(index)),
        }
    }
}

pub(super) fn keep_recent(recent: &mut Vec<Player>, player: &Player) {
    if recent.last().is_some_and(|last| last.position() >= player.position()) {
        return;
    }
    if recent.len() == RECENT {
        recent.remove(0);
    }
    recent.push(player.clone());
}
