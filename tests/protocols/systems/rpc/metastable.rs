//! Measures metastable failure with a mean service time of 10 ms, a 500 ms timeout, and three seconds in which work takes eight
//! times as long. With at most k attempts, the system is vulnerable if load x k exceeds capacity. Backoff and jitter do not help;
//! a retry budget, dropping expired requests or serving the newest first does.

use netsplit_base::time::SECOND;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_rpc::Calls;
use netsplit_rpc::requests::load_of;
use netsplit_sim::plan::{Cluster, Generator, Plan, Setting};
use netsplit_sim::trace::NoTrace;

/// Before, soon after and long after the trigger, per second, and the load in the end.
#[derive(Debug, Clone, Copy)]
struct Figures {
    before: f64,
    soon: f64,
    long: f64,
    offered: f64,
}

const NO_BUDGET: (&str, i64) = ("budget_capacity_mtok", 0);
/// Broken rules that let the server work on expired requests.
const CARELESS: &[&str] = &["ignores_deadline", "no_cancel"];

/// Measures one run with this seed.
fn once(rps: u64, settings: &[(&str, i64)], mutants: &[&str], seed: u64) -> Figures {
    let mut plan = Plan::new("rpc", 1, seed);
    plan.cluster = Cluster { servers: 1, clients: 1 };
    let common = [
        ("timeout_us", 500_000),
        ("deadline_us", 60_000_000),
        ("attempts", 4),
        ("backoff", 0),
        ("work", 2),
        ("queue_capacity", 100_000),
        ("trigger_at_us", 20_000_000),
        ("trigger_for_us", 3_000_000),
        ("trigger_factor", 8),
    ];
    let all = common.iter().chain(settings);
    plan.settings = all.map(|(name, value)| Setting { name: (*name).to_owned(), value: *value }).collect();
    plan.mutants = mutants.iter().map(|id| (*id).to_owned()).collect();
    (plan.network.default.delay_us_min, plan.network.default.delay_us_max) = (500, 1_500);
    let every_us_max = 2 * SECOND / rps;
    let mix = vec![("read".to_owned(), 1)];
    plan.workload.generator = Some(Generator { start_us: 0, end_us: u64::MAX, every_us_min: 1, every_us_max, keys: 1, mix });
    let mut run = CheckedWorld::<Calls>::open(&plan).expect("the plan opens");
    while run.next_due_us().is_some_and(|due| due < 144 * SECOND) {
        run.step_with(&mut NoTrace);
    }
    let load = load_of(&run);
    let rate = |from: u64, to: u64, of: fn(&netsplit_rpc::requests::LoadSecond) -> u32| {
        let sum: u32 = load.iter().filter(|second| (from..to).contains(&second.n)).map(of).sum();
        f64::from(sum) / (to - from) as f64
    };
    // 7 to 27 s, and 90 to 120 s, after its end.
    Figures {
        before: rate(5, 20, |second| second.goodput),
        soon: rate(30, 50, |second| second.goodput),
        long: rate(113, 143, |second| second.goodput),
        offered: rate(113, 143, |second| second.offered),
    }
}

/// The mean of several runs.
fn figures(rps: u64, settings: &[(&str, i64)], mutants: &[&str]) -> Figures {
    const RUNS: u64 = 4;
    let runs: Vec<Figures> = (1..=RUNS).map(|seed| once(rps, settings, mutants, seed)).collect();
    let mean = |of: fn(&Figures) -> f64| runs.iter().map(of).sum::<f64>() / RUNS as f64;
    Figures { before: mean(|f| f.before), soon: mean(|f| f.soon), long: mean(|f| f.long), offered: mean(|f| f.offered) }
}

/// Arrivals spread by less than half a call in a second over such windows and runs, so three deviations are 1.5, and as many times
/// more of the offered load as there are attempts. How soon a queue is worked off spreads by 6 to 12 from run to run (16 seeds), and
/// the figures to be met are of one run each: two deviations of the difference are 13.
fn assert_near(name: &str, is: Figures, [before, soon, long, offered]: [f64; 4]) {
    let near = |is: f64, should: f64, within: f64| (is - should).abs() <= within;
    assert!(near(is.before, before, 1.5) && near(is.long, long, 1.5) && near(is.offered, offered, 6.0), "{name}: {is:?}");
    assert!(near(is.soon, soon, 13.0), "{name}: {is:?}");
    assert!(long > 0.0 || is.long < 0.5, "{name}: {is:?}");
}

/// The load x attempts is 320, of a capacity of 100: whatever the delays, nothing gets done anymore.
#[test]
fn retries_keep_an_overloaded_server_down_whatever_their_delays() {
    assert_near("no retry", figures(80, &[NO_BUDGET, ("attempts", 1)], CARELESS), [80.0, 68.0, 80.0, 80.0]);
    let backoffs = [
        &[("backoff", 0)][..],
        &[("backoff", 1)],
        &[("backoff", 3)],
        &[("backoff", 3), ("backoff_base_us", 1_000_000), ("backoff_cap_us", 20_000_000)],
    ];
    for delays in backoffs {
        let settings: Vec<_> = [NO_BUDGET].into_iter().chain(delays.iter().copied()).collect();
        assert_near(&format!("{delays:?}"), figures(80, &settings, CARELESS), [80.0, 0.0, 0.0, 320.0]);
    }
}

#[test]
fn load_times_attempts_above_the_capacity_is_the_boundary() {
    assert_near("30 x 4", figures(30, &[NO_BUDGET], CARELESS), [30.0, 0.0, 0.0, 120.0]);
    assert_near("20 x 4", figures(20, &[NO_BUDGET], CARELESS), [20.0, 20.0, 20.0, 20.0]);
    assert_near("80 x 2", figures(80, &[NO_BUDGET, ("attempts", 2)], CARELESS), [80.0, 0.0, 0.0, 160.0]);
    assert_near("40 x 2", figures(40, &[NO_BUDGET, ("attempts", 2)], CARELESS), [40.0, 39.0, 40.0, 40.0]);
}

#[test]
fn retry_budgets_load_shedding_and_lifo_end_the_overload() {
    let percent = [
        ("budget_capacity_mtok", 10_000),
        ("budget_timeout_mtok", 1_000),
        ("budget_retry_mtok", 1_000),
        ("budget_call_mtok", 100),
        ("budget_success_mtok", 0),
        ("budget_returns", 0),
    ];
    assert_near("10 %", figures(80, &percent, CARELESS), [80.0, 48.0, 80.0, 80.0]);
    assert_near("AWS 500/14", figures(80, &[], CARELESS), [80.0, 62.0, 80.0, 80.0]);
    assert_near("dropping", figures(80, &[NO_BUDGET], &["no_cancel"]), [80.0, 59.0, 80.0, 80.0]);
    let codel = [NO_BUDGET, ("queue", 2), ("codel_target_us", 100_000), ("codel_interval_us", 500_000)];
    assert_near("controlled delay", figures(80, &codel, CARELESS), [80.0, 80.0, 80.0, 81.0]);
    assert_near("newest first", figures(80, &[NO_BUDGET, ("queue", 1)], CARELESS), [80.0, 80.0, 80.0, 81.0]);
}

/// Canceling alone, and a short queue alone, are ways out too.
#[test]
fn a_server_that_avoids_abandoned_work_is_not_vulnerable() {
    let servers =
        [(&[NO_BUDGET][..], &["ignores_deadline"][..]), (&[NO_BUDGET], &[]), (&[NO_BUDGET, ("queue_capacity", 25)], CARELESS)];
    for (settings, mutants) in servers {
        assert_near(&format!("{settings:?} {mutants:?}"), figures(80, settings, mutants), [80.0, 79.0, 80.0, 80.0]);
    }
}
