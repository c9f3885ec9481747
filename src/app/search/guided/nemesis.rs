//! The faults that strike a node just after one of its events.

use super::draws::Draws;
use super::setup::is_duration;
use netsplit_base::NodeId;
use netsplit_base::random::Sequence;
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::byzantine::Choice;
use netsplit_contract::inspect::OperationView;
use netsplit_contract::program_file::RETRY;
use netsplit_contract::run::Run;
use netsplit_contract::tolerance::FailureMode;
use netsplit_sim::plan::{Action, ChannelPatch, ChannelRule, ClockAct, Cut, DiskAct, MessageAct, Plan, Selector};
use netsplit_sim::trace::EventKind;
use netsplit_sim::traitor::{TRUTH, TraitorAct, all_lies};

/// The longest wait for a timer, microseconds.
const WAIT_US_MAX: u64 = 600 * SECOND;
/// The number of recent operations of which a retry repeats one.
const RETRIED_MAX: u64 = 20;

/// A kind of fault.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Fault {
    /// A crash with an immediate restart.
    Reboot,
    Crash,
    /// A crash that loses the disk.
    Wipe,
    Pause,
    /// Several servers pause and resume together, so their timers fire at once.
    PauseMany,
    Isolate,
    Partition,
    /// A partition in one direction.
    OneWay,
    /// Messages from or to the node are held for a while.
    Hold,
    /// Messages of one kind are lost for a while.
    Mute,
    /// Messages of one kind are slow for a while.
    Lag,
    Drop,
    Delay,
    Duplicate,
    SlowDisk,
    ClockJump,
    Traitor,
    /// Several servers crash at once. Only tests have this kind, and the following ones.
    CrashMany,
    /// The disks of all servers are slow for a while.
    SlowDisks,
    /// All links lose some messages for a while.
    Flaky,
    /// All links reorder some messages for a while.
    Jitter,
    /// All servers' messages arrive twice for a while.
    Echo,
    /// A server loses its links to the other servers, and the clients still reach all.
    Sever,
    /// A node's clock runs too slowly and those of the servers run too fast, or the other way around.
    Drift,
    /// A client sends one of its recent requests again.
    Retry,
    FullDisk,
}

/// The kinds of fault, each as often as it should strike.
pub(super) const FAULTS: [Fault; 21] = {
    use Fault::*;
    [
        Reboot, Reboot, Reboot, Crash, Wipe, Pause, PauseMany, Isolate, Isolate, Partition, Partition, OneWay, Hold, Mute, Lag,
        Drop, Delay, Duplicate, SlowDisk, ClockJump, Traitor,
    ]
};

/// The faults that affect a whole cluster. The search does without them, because it draws the network and the disks of each run.
pub(super) const BACKGROUND: [Fault; 4] = [Fault::SlowDisks, Fault::Flaky, Fault::Jitter, Fault::Echo];

/// The faults that a test gets only by naming their kinds, because a correct protocol may assume that they never occur.
pub(super) const OPTIONAL: [Fault; 3] = [Fault::Drift, Fault::Retry, Fault::FullDisk];

/// Actions, each with the time from now until it happens, microseconds.
type Actions = Vec<(u64, Action)>;

/// The faults of one run.
#[derive(Clone)]
pub(super) struct Nemesis {
    /// The time that a write takes without a fault, microseconds.
    fsync_us: (u64, u64),
    pub(super) pace_us: u64,
    /// The greatest drift of a clock, parts per million.
    pub(super) drift_ppm: u64,
    /// The servers that may lie.
    traitors: Vec<NodeId>,
    /// The chance that a traitor who writes each message tells the truth in it.
    truth_ppm: u32,
}

impl Nemesis {
    pub(super) fn new(plan: &Plan, traitors_max: usize, pace_us: u64, draws: &mut Sequence) -> Nemesis {
        let mut traitors = Vec::new();
        for failure_mode in FailureMode::of_plan(plan, u64::MAX) {
            if let FailureMode::Traitor(node) = failure_mode
                && !traitors.contains(&node)
            {
                traitors.push(node);
            }
        }
        for _ in traitors.len()..traitors_max {
            // The first servers are the first leaders.
            let among = draws.one_of([traitors.len() + 1, plan.cluster.servers.into()]);
            traitors.push(draws.node(among));
        }
        let (disk, truth_ppm) = (plan.disk, draws.range(0, 900_000) as u32);
        Nemesis { fsync_us: (disk.fsync_us_min, disk.fsync_us_max), pace_us, drift_ppm: 0, traitors, truth_ppm }
    }

    /// A fault and its end. The messages and writes that it delays are done within `left_us`.
    pub(super) fn strike(&self, fault: Fault, run: &dyn Run, node: NodeId, left_us: u64, draws: &mut Sequence) -> Actions {
        let node = if draws.one_in(8) { draws.node(run.cluster().nodes()) } else { node };
        let mut lasts_us = self.duration_us(run, draws);
        if matches!(fault, Fault::Lag | Fault::Delay | Fault::Duplicate | Fault::Jitter | Fault::SlowDisk | Fault::SlowDisks) {
            lasts_us = lasts_us.min(left_us / 2).max(1);
        }
        let servers = (0..run.cluster().servers).map(NodeId);
        let span = |begin, end| vec![(0, begin), (lasts_us, end)];
        let crash = |node, after_us, empty| vec![(0, Action::Crash(node)), (after_us, Action::Restart { node, empty })];
        let fsync = |node, (us_min, us_max)| Action::Disk { node, act: DiskAct::Fsync(us_min, us_max) };
        let slow_disk = |node| span(fsync(node, (lasts_us / 4, lasts_us)), fsync(node, self.fsync_us));
        let channel = |select, set| span(Action::Channel(ChannelRule { select, set }), Action::ResetChannels);
        match fault {
            Fault::Reboot => crash(node, draws.magnitude(50, MS), false),
            Fault::Crash => crash(node, lasts_us, false),
            Fault::Wipe => crash(node, draws.one_of([MS, lasts_us]), true),
            Fault::CrashMany => {
                let after_us = draws.one_of([MS, lasts_us]);
                servers.filter(|_| !draws.one_in(4)).flat_map(|server| crash(server, after_us, false)).collect()
            }
            Fault::Pause => span(Action::Pause(node), Action::Resume(node)),
            Fault::PauseMany => servers
                .filter(|_| !draws.one_in(3))
                .flat_map(|server| span(Action::Pause(server), Action::Resume(server)))
                .collect(),
            Fault::Isolate => partition(run, Cut::Isolate(node), lasts_us, draws),
            Fault::Sever => {
                let links = servers.filter(|other| *other != node).flat_map(|other| [(node, other), (other, node)]);
                span(Action::Cut(Cut::Links(links.collect())), Action::Heal(Vec::new()))
            }
            Fault::Partition => partition(run, split(run, node, draws), lasts_us, draws),
            Fault::OneWay => partition(run, Cut::Links(one_way(run, node, draws)), lasts_us, draws),
            Fault::Hold => {
                let links = one_way(run, node, draws);
                span(Action::Hold(links.clone()), Action::Release(links))
            }
            Fault::Mute => {
                let set = ChannelPatch { loss_ppm: Some(1_000_000), ..ChannelPatch::default() };
                channel(one_kind(run, node, draws), set)
            }
            Fault::Lag => {
                let delay_us = draws.magnitude(lasts_us / 30, lasts_us);
                let set = ChannelPatch { delay_us: Some((delay_us, delay_us)), ..ChannelPatch::default() };
                channel(one_kind(run, node, draws), set)
            }
            Fault::Flaky => {
                let loss_ppm = Some(draws.one_of([100_000, 300_000, 500_000]));
                channel(Selector::default(), ChannelPatch { loss_ppm, ..ChannelPatch::default() })
            }
            Fault::Jitter => {
                let reorder_us_max = Some(draws.magnitude(lasts_us / 10, lasts_us));
                channel(
                    Selector::default(),
                    ChannelPatch { reorder_ppm: Some(300_000), reorder_us_max, ..ChannelPatch::default() },
                )
            }
            Fault::Echo => {
                let from_servers = Selector { from: servers.collect(), ..Selector::default() };
                channel(from_servers, ChannelPatch { duplicate_ppm: Some(1_000_000), ..ChannelPatch::default() })
            }
            Fault::Drop => on_messages(run, node, &[MessageAct::Drop], draws),
            Fault::Delay => on_messages(run, node, &[MessageAct::Delay(lasts_us)], draws),
            Fault::Duplicate => {
                on_messages(run, node, &[MessageAct::Duplicate, MessageAct::Delay(draws.one_of([MS, lasts_us]))], draws)
            }
            Fault::SlowDisk => slow_disk(node),
            Fault::SlowDisks => servers.flat_map(slow_disk).collect(),
            Fault::ClockJump => vec![(0, Action::Clock { node, act: ClockAct::Jump(draws.one_of([-1, 1]) * lasts_us as i64) })],
            Fault::Drift => {
                let rate = |node, rate_ppm| Action::Clock { node, act: ClockAct::Rate(rate_ppm) };
                let ppm = self.drift_ppm as i64 * draws.one_of([1, 1, 1, -1]);
                let mut actions = span(rate(node, -ppm), rate(node, 0));
                for other in servers.filter(|other| *other != node) {
                    actions.extend(span(rate(other, ppm), rate(other, 0)));
                }
                actions
            }
            Fault::Retry => Vec::from_iter(recent_operation(run, draws).map(|operation| (0, retry(&operation, node)))),
            Fault::FullDisk => {
                span(Action::Disk { node, act: DiskAct::Full(true) }, Action::Disk { node, act: DiskAct::Full(false) })
            }
            Fault::Traitor => self.traitor_acts(run, draws).into_iter().map(|action| (0, action)).collect(),
        }
    }

    /// The duration of a fault, microseconds.
    fn duration_us(&self, run: &dyn Run, draws: &mut Sequence) -> u64 {
        match draws.range(0, 5) {
            0 => draws.magnitude(MS, self.pace_us),
            1 | 2 => {
                until_a_timer_us(run, draws).unwrap_or(self.pace_us) * draws.one_of([1, 1, 2, 4]) + draws.magnitude(100, 50 * MS)
            }
            _ => draws.magnitude(self.pace_us / 2, 6 * self.pace_us),
        }
    }

    /// A new behavior for each traitor.
    pub(super) fn traitor_acts(&self, run: &dyn Run, draws: &mut Sequence) -> Vec<Action> {
        let Some(lies) = run.lies().filter(|_| !self.traitors.is_empty()) else { return Vec::new() };
        let lies: Vec<_> = all_lies(lies).collect();
        let behavior = |node: &NodeId| {
            let audience = others(run, *node).filter(|_| draws.one_in(2)).collect();
            let lie = lies[draws.index(lies.len())].id.to_owned();
            let act = match draws.range(0, 6) {
                0..4 => TraitorAct::Behave { lie, to: if draws.one_in(3) { audience } else { Vec::new() } },
                4 | 5 => TraitorAct::Split(audience),
                _ => TraitorAct::Write,
            };
            Action::Traitor { node: *node, act }
        };
        self.traitors.iter().map(behavior).collect()
    }

    /// A traitor's choices for the message that it holds as a draft.
    pub(super) fn tell(&self, run: &dyn Run, draws: &mut Sequence) -> Option<Action> {
        let (node, turn) = run.traitors().into_iter().find_map(|traitor| Some((traitor.node, traitor.turn?)))?;
        let lie = |(to, choices): &(NodeId, Vec<Choice>)| {
            let lie = draws.pick(choices)?.lie;
            (lie != TRUTH && !draws.chance(self.truth_ppm)).then(|| (*to, lie.to_owned()))
        };
        Some(Action::Traitor { node, act: TraitorAct::Tell(turn.receivers.iter().filter_map(lie).collect()) })
    }
}

/// The time scale of a run's faults and requests: one of the durations in its settings, such as a timeout or a lease.
pub(super) fn pace_us(run: &dyn Run, plan: &Plan, draws: &mut Sequence) -> u64 {
    let durations = run.info().settings.iter().filter(|setting| is_duration(setting));
    let durations = durations.map(|setting| plan.setting(setting.name).unwrap_or(setting.default).unsigned_abs());
    let durations: Vec<u64> = durations.filter(|us| (10 * MS..=100 * SECOND).contains(us)).collect();
    draws.pick(&durations).copied().unwrap_or(SECOND)
}

/// The time until one of the armed timers fires, microseconds.
pub(super) fn until_a_timer_us(run: &dyn Run, draws: &mut Sequence) -> Option<u64> {
    let mut timers = run.enabled();
    timers.retain(|item| item.kind == EventKind::TimerFired);
    draws.pick(&timers).map(|timer| timer.due_us.saturating_sub(run.now_us()).min(WAIT_US_MAX))
}

/// Whether an action ends all partitions.
pub fn heals_all(action: &Action) -> bool {
    matches!(action, Action::Heal(links) if links.is_empty())
}

/// A partition that often replaces the present ones.
fn partition(run: &dyn Run, cut: Cut, lasts_us: u64, draws: &mut Sequence) -> Actions {
    let replaces = !run.cuts().is_empty() && !draws.one_in(3);
    let heal = |after_us| (after_us, Action::Heal(Vec::new()));
    replaces.then(|| heal(0)).into_iter().chain([(0, Action::Cut(cut)), heal(lasts_us)]).collect()
}

/// Two sides, of which the node's is usually the smaller. Often the clients reach both.
fn split(run: &dyn Run, node: NodeId, draws: &mut Sequence) -> Cut {
    let (cluster, splits_clients) = (run.cluster(), draws.one_in(2));
    let nodes = others(run, node).filter(|other| splits_clients || !cluster.is_client(*other));
    let (mut near, far): (Vec<_>, Vec<_>) = nodes.partition(|_| draws.one_in(3));
    near.push(node);
    if splits_clients {
        return Cut::Islands(vec![near]);
    }
    Cut::Links(near.iter().flat_map(|a| far.iter().flat_map(|b| [(*a, *b), (*b, *a)])).collect())
}

/// The links from or to a node: all of them, or some.
fn one_way(run: &dyn Run, node: NodeId, draws: &mut Sequence) -> Vec<(NodeId, NodeId)> {
    let (is_outward, share) = (draws.one_in(2), draws.range(1, 2));
    let peers = others(run, node).filter(|_| draws.one_in(share));
    peers.map(|peer| if is_outward { (node, peer) } else { (peer, node) }).collect()
}

/// The messages of a kind that is in flight now: those from a node, those to it, or all.
fn one_kind(run: &dyn Run, node: NodeId, draws: &mut Sequence) -> Selector {
    let kind = draws.pick(&run.brief_messages()).map(|message| message.kind);
    match draws.range(0, 2) {
        0 => Selector { kind, from: vec![node], ..Selector::default() },
        1 => Selector { kind, to: vec![node], ..Selector::default() },
        _ => Selector { kind, ..Selector::default() },
    }
}

/// Acts on all or some of the latest messages from or to a node.
fn on_messages(run: &dyn Run, node: NodeId, acts: &[MessageAct], draws: &mut Sequence) -> Actions {
    let mut messages = run.brief_messages();
    messages.retain(|message| message.from == node || message.to == node);
    if run.program().is_some() && acts.contains(&MessageAct::Duplicate) {
        // As in Maelstrom, the user's code may rely on getting each client's request at most once.
        messages.retain(|message| !run.cluster().is_client(message.from));
    }
    let (latest_us, share) = (messages.iter().map(|message| message.sent_us).max(), draws.range(1, 2));
    messages.retain(|message| Some(message.sent_us) == latest_us && draws.one_in(share));
    messages.iter().flat_map(|message| acts.iter().map(|act| (0, Action::Message { message: message.id, act: *act }))).collect()
}

pub(super) fn recent_operation(run: &dyn Run, draws: &mut Sequence) -> Option<OperationView> {
    run.operations(draws.range(1, RETRIED_MAX) as usize).into_iter().next()
}

/// The retry of an operation at a server. The run refuses it for a read.
pub(super) fn retry(operation: &OperationView, server: NodeId) -> Action {
    let args = vec![u64::from(server.0) + 1, u64::from(operation.n) + 1];
    Action::System { verb: RETRY.to_owned(), node: operation.client, args, text: String::new() }
}

fn others(run: &dyn Run, node: NodeId) -> impl Iterator<Item = NodeId> + use<> {
    (0..run.cluster().nodes() as u16).map(NodeId).filter(move |other| *other != node)
}
