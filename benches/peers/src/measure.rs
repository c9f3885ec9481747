//! CPU time, medians, and figures as `scripts/measure/table.mjs` reads them.

use cpu_time::ThreadTime;

const RUNS: usize = 7;

/// A value, or the reason why there is none.
pub type Measurement = Result<f64, String>;

/// The result of `work` and its CPU time in seconds. Under a CPU limit, the clock of the whole process only counts in ticks.
pub fn timed<T>(work: impl FnOnce() -> T) -> (T, f64) {
    let begin = ThreadTime::now();
    let result = work();
    (result, begin.elapsed().as_secs_f64())
}

pub fn median(mut values: Vec<f64>) -> f64 {
    values.sort_by(f64::total_cmp);
    values[values.len() / 2]
}

/// The median of each contender after one warm-up run. They take turns, so that a change of load affects them alike.
pub fn medians<const N: usize>(contenders: [&dyn Fn() -> f64; N]) -> [Measurement; N] {
    let rounds: Vec<[f64; N]> = (0..=RUNS).map(|_| contenders.map(|run| run())).collect();
    std::array::from_fn(|index| Ok(median(rounds[1..].iter().map(|round| round[index]).collect())))
}

pub fn report(name: &str, unit: &str, ours: &Measurement, peer: &str, theirs: &Measurement) {
    let fields = |prefix: &str, measurement: &Measurement| match measurement {
        Ok(value) => format!(r#""{prefix}value":{value:.3}"#),
        Err(note) => format!(r#""{prefix}value":null,"{prefix}note":"{note}""#),
    };
    println!(r#"{{"name":"{name}",{},"unit":"{unit}","peer":"{peer}",{}}}"#, fields("", ours), fields("peer_", theirs));
}
