//! Gives each seed of a user's node other traffic, as in swarm testing (Groce et al. 2012). It changes only the plan, so a link has it.
//!
//! Busy keys show a stale read, but they overwrite the evidence of a lost write. So most seeds move on to other keys.

use netsplit_base::random::{Purpose, Sequence};
use netsplit_contract::program::design_of;
use netsplit_contract::program_file::OPERATIONS_PER_KEY;
use netsplit_sim::plan::Plan;

/// The share of seeds that keep the playground's rate and keys.
const USUAL_PPM: u32 = 125_000;
/// The least and the greatest time between a client's requests, in percent of the usual mean.
const INTERVALS: [(u64, u64); 4] = [(75, 125), (5, 195), (10, 110), (100, 250)];
const WEIGHTS: [u32; 3] = [1, 2, 4];
/// The number of keys, and the operations after which the next one is used. More operations on one key could leave the judge with
/// too many orders after an outage.
const KEYS: [(u32, u64); 4] = [(6, 12), (12, 12), (12, 8), (16, 4)];

/// Seed 1 keeps the playground's traffic, so a test without `seeds` has the run that the page opens.
pub(super) fn vary(plan: &mut Plan) {
    let mut design = design_of(plan).unwrap_or_default();
    let Some(generator) = plan.workload.generator.as_mut().filter(|_| plan.seed != 1) else { return };
    let mut draws = Sequence::new(plan.seed, Purpose::Workload, u64::MAX);
    for (_, weight) in &mut generator.mix {
        *weight = pick(&WEIGHTS, &mut draws);
    }
    if draws.chance(USUAL_PPM) {
        return;
    }
    let mean_us = generator.every_us_min.midpoint(generator.every_us_max);
    let (least, most) = pick(&INTERVALS, &mut draws);
    (generator.every_us_min, generator.every_us_max) = (mean_us * least / 100, mean_us * most / 100);
    if design["workload"] == "lin-kv" {
        let (keys, operations) = pick(&KEYS, &mut draws);
        generator.keys = keys;
        design[OPERATIONS_PER_KEY] = operations.into();
        plan.design = Some(design.to_string());
    }
}

fn pick<T: Copy>(items: &[T], draws: &mut Sequence) -> T {
    items[draws.range(0, items.len() as u64 - 1) as usize]
}
