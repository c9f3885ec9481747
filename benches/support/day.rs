//! The size of Raft's cores and disks over a simulated day of writes, with and without snapshots.

use super::{Figure, Place};
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_raft::Raft;
use netsplit_sim::plan::{Generator, Plan, Setting};
use netsplit_sim::trace::NoTrace;

const HOUR_US: u64 = 3_600 * SECOND;
/// Sizes are sampled each second in this last part of an hour. It is longer than the time between two snapshots.
const SAMPLED_US: u64 = 120 * SECOND;
const NAMES: [(&str, &str); 3] = [("log in memory", "entries"), ("disk", "records"), ("core without its log", "characters")];

/// Runs all measurements and passes each result to `say`.
pub fn measure(place: &Place, mut say: impl FnMut(String)) {
    for (snapshot_entries, how) in [(1_000, "a snapshot every 1,000 entries"), (0, "no snapshots")] {
        let mut run = CheckedWorld::<Raft>::open(&plan(snapshot_entries)).expect("the plan opens");
        for hour in [1, 6, 24] {
            let samples =
                (hour * HOUR_US - SAMPLED_US..=hour * HOUR_US).step_by(SECOND as usize).map(|at_us| sizes(&mut run, at_us));
            let peaks = samples.fold([0; 3], |peaks, sizes| [0, 1, 2].map(|part| peaks[part].max(sizes[part])));
            assert!(snapshot_entries == 0 || peaks[0] < 1_100, "the log stays short");
            for ((part, unit), peak) in NAMES.into_iter().zip(peaks) {
                let name = format!("Raft, 3 servers, 10 writes/s, {how}: largest {part} in hour {hour}");
                say(place.figure(&Figure { name: &name, value: peak as f64, unit, fingerprint: run.run_fingerprint().0 }));
            }
        }
        assert_eq!(run.violation_count(), 0, "{:?}", run.verdicts());
        assert!(run.operations_with("ok") > 860_000);
    }
}

/// Two clients write to 16 keys, ten times a second in all.
fn plan(snapshot_entries: i64) -> Plan {
    let mut plan = Plan::new("raft", 3, 7);
    plan.cluster.clients = 2;
    plan.settings = vec![Setting { name: "snapshot_entries".to_owned(), value: snapshot_entries }];
    let mix = vec![("put".to_owned(), 1)];
    plan.workload.generator =
        Some(Generator { start_us: MS, end_us: u64::MAX, every_us_min: 150 * MS, every_us_max: 250 * MS, keys: 16, mix });
    plan
}

/// The largest of each size in [`NAMES`] among the servers at a time.
fn sizes(run: &mut CheckedWorld<Raft>, at_us: u64) -> [u64; 3] {
    while run.next_due_us().is_some_and(|due_us| due_us <= at_us) {
        run.step_with(&mut NoTrace);
    }
    let of_server = run.world().hosts().iter().filter_map(|host| {
        let (server, records) = (host.core.as_server()?, host.disk.counts().0);
        let log = server.log();
        // The debug text shows every field, so it grows with anything that the core piles up. It is slow for a long log.
        let text = || format!("{server:?}").len() - format!("{log:?}").len();
        let rest = if at_us.is_multiple_of(HOUR_US) { text() } else { 0 };
        Some([log.last_index() + 1 - log.first_index(), records.into(), rest as u64])
    });
    of_server.fold([0; 3], |largest, sizes| [0, 1, 2].map(|part| largest[part].max(sizes[part])))
}
