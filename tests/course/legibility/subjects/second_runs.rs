//! A lesson's second run: where it starts, and the violations on its time bar.

use crate::legibility::moments::{ended, opened};
use crate::support::scenarios::built_in;
use netsplit_lab::inspect::time_bar::TimeBar;
use netsplit_lab::playback::Playback;
use netsplit_scenario::Compiled;

fn runs(id: &str) -> [Compiled; 2] {
    let first = built_in(id);
    let second = first.clone().for_plan(&first.lesson.fix.as_ref().expect("a fix").scenario.plan);
    [first, second]
}

#[test]
fn a_second_run_starts_shortly_before_the_action_from_which_it_differs() {
    let start_us = |id| runs(id).map(|run| ended(&run).run().story().fix_start_us());
    assert_eq!(start_us("raft/minority-partition"), [None, Some(1_375_000)], "the heal is at 1450 ms");
    assert_eq!(start_us("lock/pause-unfenced")[1], Some(9_302_000), "client 1 resumes at 12,302 ms");
    assert_eq!(start_us("router/region-down")[1], Some(60_000_000), "its health checks differ from the beginning");
    let [_, lying] = runs("pbft/you-are-the-traitor");
    assert_eq!(
        opened(&lying, lying.plan.clone()).run().story().fix_start_us(),
        Some(lying.lesson.start_us),
        "the reader tells the lie"
    );
}

#[test]
fn the_time_bar_leaves_out_violations_that_the_fix_is_not_about() {
    let marks = |lab: &Playback| TimeBar::of(lab.run()).row().marks.iter().filter(|mark| mark.shape == "violation").count();
    let incident = ended(&runs("rpc/dynamodb-2015")[0]);
    assert_eq!((marks(&incident), incident.run().session().run().violation_count()), (0, 2));
    assert!(marks(&ended(&runs("rpc/reply-lost")[0])) > 0);
}
