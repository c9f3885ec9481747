//! The users whose writes get no reply, and what they are waiting for.

use super::reach::are_linked;
use super::{NOT_YET, Outages, Part, Recovery};
use crate::checks::AnyRegions;
use crate::core::config::{Config, Mode, RESEND_US};
use crate::core::message::Request;
use crate::core::node::Node;
use netsplit_base::NodeId;
use netsplit_node::Outcome;
use netsplit_router::core::config::{Config as Routing, Regions};
use netsplit_sim::World;
use netsplit_sim::trace::{Event, EventKind};

/// The time after an outage in which new writes may still fail because of it, microseconds: regions have yet to hear of a new
/// writer or leader.
const AFTERMATH_US: u64 = RESEND_US;

/// A user, and the home region of its writes in that mode. Writes to one home may stall while others succeed.
#[derive(Clone, Copy, Debug, PartialEq)]
struct WritePath {
    user: NodeId,
    home: Option<u8>,
}

/// A write that has not returned. Times are microseconds.
#[derive(Clone, Copy, Debug)]
pub(super) struct Waiting {
    history_index: usize,
    path: WritePath,
    /// The region that the request names instead of asking DNS.
    target: Option<NodeId>,
    invoked_us: u64,
    /// The time of the first reply on its path to a later write or a repeated one.
    served_us: Option<u64>,
}

/// A stalled user.
#[derive(Clone, Copy, Debug)]
pub(super) struct Stall {
    path: WritePath,
    target: Option<NodeId>,
    /// Whether a write has timed out although it began after all outages. Then only a reply shows that the user can write again.
    needs_reply: bool,
}

/// The reasons why the stalled users cannot write.
#[derive(Default)]
struct Reasons {
    /// The obstacle that no answer of DNS would remove.
    obstacle: Option<Part>,
    /// Whether another answer of DNS would help some stalled user.
    is_misrouted: bool,
}

impl Waiting {
    /// The write that a user invokes in this event, if any.
    fn invoked(user: NodeId, event: &Event, config: &Config, world: &World<impl AnyRegions>) -> Option<Waiting> {
        if event.kind != EventKind::Invoked {
            return None;
        }
        let operations = world.history().operations();
        let Request::Data { op, target, .. } = operations.last()?.request else { return None };
        if op.is_read() {
            return None;
        }
        let home = if config.settings.mode == Mode::HomeRegion { Some(config.home(op.key().0)) } else { None };
        let path = WritePath { user, home };
        Some(Waiting { history_index: operations.len() - 1, path, target, invoked_us: event.at_us, served_us: None })
    }

    fn has_returned(&self, world: &World<impl AnyRegions>) -> bool {
        world.history().operations()[self.history_index].returned.is_some()
    }

    fn is_acknowledged(&self, world: &World<impl AnyRegions>) -> bool {
        matches!(world.history().operations()[self.history_index].returned, Some((.., Outcome::Ok(_))))
    }

    /// Whether the write has waited long enough for its user to send it again.
    fn is_repeated(&self, now_us: u64) -> bool {
        now_us >= self.invoked_us + RESEND_US
    }

    /// Whether the write began early enough to be delayed by an outage that was over at `over_us`.
    fn may_have_hit(&self, over_us: u64) -> bool {
        self.invoked_us < over_us.saturating_add(AFTERMATH_US)
    }
}

impl Stall {
    /// The region to which the user sends its writes: the one that the request names, or else the one from DNS.
    fn region(&self, config: &Config, world: &World<impl AnyRegions>) -> Option<u8> {
        let Node::User(user) = world.core(self.path.user) else { return None };
        let node = self.target.or(user.region())?;
        config.routing.region_at(node)
    }
}

impl Outages {
    /// Follows a user's writes through one of its steps. An acknowledgment ends a stall, and a repeat or a timeout begins one.
    pub(in super::super) fn user_step(&mut self, user: NodeId, event: &Event, config: &Config, world: &World<impl AnyRegions>) {
        let now_us = event.at_us;
        let mut writes = self.waiting.remove(&user).unwrap_or_default();
        if event.kind == EventKind::Started {
            // A restarted user has forgotten its requests.
            writes.clear();
        }
        if let Some(write) = Waiting::invoked(user, event, config, world) {
            writes.push(write);
        }
        if let Some(index) = writes.iter().position(|write| write.is_acknowledged(world)) {
            let acknowledged = writes.remove(index);
            mark_served(&mut writes, &acknowledged, now_us);
            self.end_stalls(|stall| stall.path == acknowledged.path, now_us);
        }
        for write in &writes {
            let has_timed_out = write.has_returned(world);
            if has_timed_out || write.is_repeated(now_us) {
                self.stall(write, has_timed_out);
            }
        }
        writes.retain(|write| !write.has_returned(world));
        self.waiting.insert(user, writes);
    }

    /// Counts a write that had to be repeated or has timed out. If its user was served meanwhile, the stall has already ended.
    fn stall(&mut self, write: &Waiting, has_timed_out: bool) {
        // The first stall chooses the outage. Those that overlap it count against the same one.
        if self.stalls.is_empty() {
            let Some(index) = self.cause_of(write) else { return };
            let was_served_before_outage = write.served_us.is_some_and(|served_us| served_us <= self.all[index].since_us);
            if was_served_before_outage {
                return;
            }
            self.blame(index, write);
        }
        if write.served_us.is_some() {
            return;
        }
        let needs_reply = has_timed_out && !write.may_have_hit(self.all_over_us);
        match self.stalls.iter_mut().find(|stall| stall.path == write.path) {
            Some(stall) => stall.needs_reply |= needs_reply,
            None => self.stalls.push(Stall { path: write.path, target: write.target, needs_reply }),
        }
    }

    /// The index of the outage that explains a stalled write. That is the last one that stalled users, if the write began before
    /// they recovered. Otherwise it is the latest one that the write may have hit. `None` if the write began too long after all
    /// outages.
    fn cause_of(&self, write: &Waiting) -> Option<usize> {
        if !write.may_have_hit(self.all_over_us) {
            return None;
        }
        if let Some(index) = self.last_stalling
            && let Recovery::At(recovered_us) = self.all[index].recovery
            && write.invoked_us < recovered_us
        {
            return Some(index);
        }
        (0..self.all.len()).rev().find(|index| write.may_have_hit(self.all[*index].over_us))
    }

    /// Counts a stalled write against an outage, whose recovery then lasts at least until the write's user is served.
    fn blame(&mut self, index: usize, write: &Waiting) {
        self.last_stalling = Some(index);
        let recovery = match (write.served_us, self.all[index].recovery) {
            (None, _) => Recovery::Pending,
            (Some(served_us), Recovery::At(recovered_us)) => Recovery::At(recovered_us.max(served_us)),
            (Some(served_us), _) => Recovery::At(served_us),
        };
        self.update(index, |outage| outage.recovery = recovery);
    }

    /// Removes the stalls that have ended. The end of the last one is the recovery from their outage.
    fn end_stalls(&mut self, has_ended: impl Fn(&Stall) -> bool, now_us: u64) {
        if self.stalls.is_empty() {
            return;
        }
        self.stalls.retain(|stall| !has_ended(stall));
        if self.stalls.is_empty()
            && let Some(index) = self.last_stalling
        {
            self.update(index, |outage| outage.recovery = Recovery::At(now_us));
        }
    }

    /// Records in the outage what its stalled users are waiting for, so that its RTO can be split by cause. Once all outages are
    /// over, it also ends the stalls of idle users, who have no request left whose reply could end them.
    pub(super) fn follow_stalls(&mut self, now_us: u64, config: &Config, world: &World<impl AnyRegions>) {
        let Some(index) = self.last_stalling else { return };
        if self.lasting.is_empty() {
            // A user whose write timed out even after the outages stays stalled until a reply shows otherwise.
            self.end_stalls(|stall| !stall.needs_reply && is_idle(stall.path.user, world), now_us);
        }
        let reasons = self.reasons(config, world);
        // A reason that applies has no end yet. Any other ends now, unless it has ended before.
        self.update(index, |outage| {
            if let Some(obstacle) = reasons.obstacle {
                outage.obstacle = Some((obstacle, NOT_YET));
            } else if let Some((obstacle, until_us)) = outage.obstacle {
                outage.obstacle = Some((obstacle, until_us.min(now_us)));
            }
            outage.misrouted_us = if reasons.is_misrouted { NOT_YET } else { outage.misrouted_us.min(now_us) };
        });
    }

    /// Finds out why the stalled users cannot write: no region can execute their writes, or they send them to a failed one.
    fn reasons(&self, config: &Config, world: &World<impl AnyRegions>) -> Reasons {
        if self.stalls.is_empty() {
            return Reasons::default();
        }
        let working = config.regions().filter(|region| !self.is_out(region));
        // A witness serves no users.
        let witness = config.witness().map_or(Regions::default(), Regions::only);
        let has_alternative = !working.without(witness).is_empty();
        let mut reasons = Reasons { obstacle: self.missing_executor(working, config, world), is_misrouted: false };
        for stall in &self.stalls {
            let uses_failed_region = stall.region(config, world).is_some_and(|region| !working.has(region));
            if !uses_failed_region {
                continue;
            }
            // DNS is to blame only if the user can reach it, another region works, and the request names no region itself.
            if !are_linked(stall.path.user, Routing::DNS, world) {
                reasons.obstacle.get_or_insert(Part::CutOff);
            } else if has_alternative && stall.target.is_none() {
                reasons.is_misrouted = true;
            }
        }
        reasons
    }

    /// The obstacle to report if the leader, writer or home region that the stalled writes need is not among the `working`
    /// regions. Multi-active mode has none, because every region executes writes.
    fn missing_executor(&self, working: Regions, config: &Config, world: &World<impl AnyRegions>) -> Option<Part> {
        let lacks_executor = || self.executors(config, world).and(working).is_empty();
        let mut homes = self.stalls.iter().filter_map(|stall| stall.path.home);
        match config.settings.mode {
            Mode::MultiActive => None,
            Mode::Strong => lacks_executor().then_some(Part::NoLeader),
            Mode::OneWriter => lacks_executor().then_some(Part::NoWriter),
            Mode::HomeRegion => homes.any(|home| !working.has(home)).then_some(Part::NoHome),
        }
    }
}

/// Sets `served_us` in the waiting writes with the same user and home region as an acknowledged one, so that they stop counting
/// as stalled. An older write that succeeded at its first attempt proves nothing: it may have preceded the outage.
fn mark_served(waiting: &mut [Waiting], acknowledged: &Waiting, now_us: u64) {
    for write in waiting {
        let is_overtaken = write.history_index < acknowledged.history_index;
        if write.path == acknowledged.path && (is_overtaken || acknowledged.is_repeated(now_us)) {
            write.served_us.get_or_insert(now_us);
        }
    }
}

/// Whether a user has no request waiting.
fn is_idle(user: NodeId, world: &World<impl AnyRegions>) -> bool {
    world.history().latest(user).all(|operation| operation.returned.is_some())
}
