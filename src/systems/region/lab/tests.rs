//! Tests that look inside the cores.

use super::GlobalTable;
use netsplit_base::time::{MS, SECOND};
use netsplit_base::{Encoder, Level, NodeId, Note};
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_sim::plan::{Action, Generator, Plan, PlannedAction, Setting};
use netsplit_sim::trace::{Event, NoTrace, Sink};

#[test]
fn the_state_of_the_cores_grows_with_the_backlog_and_not_with_time() {
    for mode in 0..4 {
        let mut plan = Plan::new("region", 6, 1);
        plan.cluster.clients = 3;
        plan.settings = [("mode", mode), ("sessions", 1)].map(|(name, value)| Setting { name: name.to_owned(), value }).into();
        let mix = vec![("put".to_owned(), 4), ("get".to_owned(), 1)];
        plan.workload.generator =
            Some(Generator { start_us: 0, end_us: u64::MAX, every_us_min: 50 * MS, every_us_max: 150 * MS, keys: 5, mix });
        let tokyo = NodeId(4);
        plan.faults = vec![
            PlannedAction { at_us: 300 * SECOND, action: Action::Crash(tokyo) },
            PlannedAction { at_us: 360 * SECOND, action: Action::Restart { node: tokyo, empty: false } },
        ];
        let mut run = CheckedWorld::<GlobalTable>::open(&plan).expect("the plan opens");
        let [early, late, in_outage, drained] = [60, 299, 359, 500].map(|at_s| {
            while run.next_due_us().is_some_and(|due_us| due_us <= at_s * SECOND) {
                run.step(&mut NoTrace);
            }
            let mut state = Encoder::new();
            run.world().hosts().iter().for_each(|host| state.put(&host.core));
            // The bytes of a Raft server have only a hash of its log.
            let logs = run.world().hosts().iter().filter_map(|host| host.core.region()?.raft());
            logs.flat_map(|raft| raft.log().iter_from(1)).for_each(|entry| state.put(entry));
            state.bytes().len()
        });
        assert!(late.max(drained) < 2 * early, "mode {mode}: {early}, {late} and {drained} bytes");
        assert!(in_outage > 2 * late, "mode {mode}: the backlog counts, {in_outage} bytes after {late}");
    }
}

/// The keys of the notes at the story level.
struct Story(Vec<&'static str>);

impl Sink for Story {
    fn event(&mut self, _: &Event) {}

    fn note(&mut self, note: &Note) {
        self.0.extend((note.kind.level == Level::Story).then_some(note.kind.key));
    }
}

#[test]
fn the_story_tells_of_generated_writes_only_when_their_outcome_changes() {
    let mut plan = Plan::new("region", 6, 1);
    plan.cluster.clients = 1;
    let mix = vec![("put".to_owned(), 1), ("get".to_owned(), 1)];
    plan.workload.generator =
        Some(Generator { start_us: 0, end_us: 12 * SECOND, every_us_min: 100 * MS, every_us_max: 100 * MS, keys: 2, mix });
    plan.faults = vec![PlannedAction { at_us: 5 * SECOND, action: Action::Crash(NodeId(2)) }];
    let (mut run, mut story) = (CheckedWorld::<GlobalTable>::open(&plan).expect("it opens"), Story(Vec::new()));
    while run.step(&mut story).is_some_and(|event| event.at_us < 20 * SECOND) {}
    assert_eq!(story.0, ["region.acknowledged", "region.write-unknown"]);
}
