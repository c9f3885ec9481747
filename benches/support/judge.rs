//! Time and memory to judge the linearizability of 10,000 operations of 20 clients.

use super::{Figure, Place, RUNS, histories};
use netsplit_judge::{Budget, Judgment, Model, judge};

/// Runs all measurements and passes each result to `say`. Nothing else may have run in this process, or its memory counts too.
pub fn measure(place: &Place, mut say: impl FnMut(String)) {
    for case in histories::cases().filter(|case| case.operations == 10_000) {
        let name = format!("judge: {}", case.name());
        let history = &case.generate()[0];
        let run = || judge(history, Model::Linearizable, Budget::default());
        let judgment = run();
        let operations = match &judgment {
            Judgment::Passes { order } if !case.violated => order,
            Judgment::Violated(evidence) if case.violated => &evidence.operations,
            other => panic!("{name}: {other:?}"),
        };
        let fingerprint = operations.iter().fold(0_u128, |sum, &index| sum.wrapping_mul(1_000_003) ^ u128::from(index));
        // Chromium optimizes a function only after it has run for a while, and these runs take milliseconds.
        (0..50).for_each(|_| drop(run()));
        let mut times_ms = [(); RUNS].map(|()| place.timed(|| assert_eq!(run(), judgment)));
        times_ms.sort_by(f64::total_cmp);
        say(place.figure(&Figure { name: &name, value: times_ms[RUNS / 2], unit: "ms", fingerprint }));
    }
    let name = "judge: peak memory of the whole program over these histories";
    say(place.figure(&Figure { name, value: (place.peak_bytes)() as f64 / 1e6, unit: "MB", fingerprint: 0 }));
}
