//! Draws the settings, the workload and the planned faults of a run.

use crate::nemesis::plans::roughen;
use crate::support::swarm::{Spec, generate, system_actions};
use netsplit_base::random::{Purpose, Sequence};
use netsplit_base::time::{MS, SECOND};
use netsplit_raft::core::Config;
use netsplit_sim::plan::{
    Action, Channel, ChannelPatch, ChannelRule, ClockAct, Generator, Plan, PlannedAction, Selector, Setting,
};
use netsplit_toolkit::open;

/// Faults and operator begin at this time.
pub(super) const START_US: u64 = 400 * MS;
/// Everything is healed at this time.
pub(super) const HEALED_US: u64 = 8 * SECOND;

/// The values of each setting, all equally likely.
const CHOICES: &[(&str, &[i64])] = &[
    ("snapshot_entries", &[0, 1, 2, 3, 5, 8, 20]),
    ("snapshot_chunk_items", &[1, 2, 4, 16]),
    ("joint_consensus", &[0, 1]),
    ("reads", &[0, 1, 1, 2, 2]),
    ("follower_reads", &[0, 1]),
    ("lease_percent", &[60, 80, 80, 100]),
    ("batch_commands", &[0, 1]),
    ("pre_vote", &[0, 1]),
    ("check_quorum", &[0, 1]),
    ("max_entries_per_append", &[1, 2, 64]),
    ("client_retry_us", &[60_000, 300_000]),
    // A long queue would hide a client's later operations behind its earlier ones.
    ("client_queue_max", &[1]),
];

/// The plan of a seed, in which the `forced` settings replace those that were drawn.
pub(super) fn draw(seed: u64, forced: &[(&str, i64)]) -> Plan {
    let draws = &mut Sequence::new(seed, Purpose::Search, 0);
    let mut plan = Plan::new("raft", *draws.pick(&[2, 3, 4, 4, 5, 5, 5, 6, 7]).expect("nine"), seed);
    plan.cluster.clients = draws.range(2, 4) as u16;
    let spares = ("spare_servers", draws.range(0, u64::from(plan.cluster.servers - 1).min(3)) as i64);
    let drawn = CHOICES.iter().map(|(name, values)| (*name, *draws.pick(values).expect("a value")));
    for (name, value) in drawn.chain([spares]) {
        let value = forced.iter().find(|(own, _)| *own == name).map_or(value, |(_, value)| *value);
        plan.settings.push(Setting { name: name.to_owned(), value });
    }
    // In every other run no client gives up, so a request can end only by its answer.
    if seed % 2 == 1 {
        plan.settings.push(Setting { name: "client_deadline_us".to_owned(), value: 3_600 * SECOND as i64 });
    }
    roughen(&mut plan, draws);
    // Only faults may disturb the network, so that the healed one keeps a leader in place.
    let rough = std::mem::take(&mut plan.network.default);
    let run = open(&plan).expect("all these settings fit together");
    plan.workload.generator = Some(workload(draws));
    let spec = Spec { start_us: START_US, end_us: HEALED_US, damaged_disks_max: draws.chance(300_000).into(), amnesia: false };
    plan.faults = generate(&plan, &spec);
    plan.faults.extend(system_actions(&plan, &spec, run.action_verbs(), |action| run.accepts(action).is_ok()));
    plan.faults.extend((START_US..HEALED_US).step_by(SECOND as usize).map(|at_us| everywhere(at_us, &rough)));
    plan
}

/// A fault that makes all links like this one, until another fault resets them.
fn everywhere(at_us: u64, channel: &Channel) -> PlannedAction {
    let set = ChannelPatch {
        delay_us: Some((channel.delay_us_min, channel.delay_us_max)),
        loss_ppm: Some(channel.loss_ppm),
        duplicate_ppm: Some(channel.duplicate_ppm),
        reorder_ppm: Some(channel.reorder_ppm),
        reorder_us_max: Some(channel.reorder_us_max),
    };
    PlannedAction { at_us, action: Action::Channel(ChannelRule { select: Selector::default(), set }) }
}

/// Reads, and writes that show if they take effect twice.
fn workload(draws: &mut Sequence) -> Generator {
    let every_us_min = draws.range(20, 120) * MS;
    let shares = [("get", 6), ("put", 2), ("append", 2), ("cas", 1), ("delete", 1), ("add", 1), ("sum", 1)];
    let mix = shares.map(|(verb, most)| (verb.to_owned(), draws.range(1, most) as u32)).to_vec();
    Generator { start_us: 100 * MS, end_us: HEALED_US, every_us_min, every_us_max: 3 * every_us_min, keys: 2, mix }
}

/// Whether reads rely on leases, and at some moment up to `until_us` one server's clock ran at less than `lease_percent` of
/// another one's speed. A tolerance bounds each clock by itself, so it would expect violations in more runs.
pub(crate) fn outruns_lease(plan: &Plan, until_us: u64) -> bool {
    let percent = plan.setting("lease_percent").unwrap_or(Config::default().lease_percent.into());
    let mut speeds_ppm = vec![1_000_000; plan.cluster.servers.into()];
    let mut faults: Vec<_> = plan.faults.iter().filter(|fault| fault.at_us <= until_us).collect();
    faults.sort_by_key(|fault| fault.at_us);
    plan.setting("reads") == Some(2)
        && faults.into_iter().any(|fault| {
            if let Action::Clock { node, act: ClockAct::Rate(rate_ppm) } = fault.action
                && let Some(speed_ppm) = speeds_ppm.get_mut(node.index())
            {
                *speed_ppm = 1_000_000 + rate_ppm;
            }
            speeds_ppm.iter().min().zip(speeds_ppm.iter().max()).is_some_and(|(slow, fast)| slow * 100 < fast * percent)
        })
}
