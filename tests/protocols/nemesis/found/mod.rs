//! Runs of correct cores that the explorer found and that a checker must accept.

use netsplit_sim::plan::Plan;
use netsplit_sim::trace::NoTrace;
use netsplit_timeline::player::Player;
use netsplit_toolkit::open;

fn assert_passes(json: &str) {
    let plan: Plan = serde_json::from_str(json).unwrap();
    let mut player = Player::new(open(&plan).unwrap());
    for _ in 0..20_000 {
        player.step(&plan.interventions, &mut NoTrace);
    }
    assert_eq!(player.next_intervention(), plan.interventions.len());
    assert_eq!(player.run().violation_count(), 0, "{:?}", player.run().verdicts());
}

#[test]
fn the_messages_that_queue_up_during_a_pause_are_one_round_of_two_phase_commit() {
    assert_passes(include_str!("pause-with-queued-votes.json"));
}

#[test]
fn a_region_without_its_disk_is_owed_no_writes() {
    assert_passes(include_str!("region-without-its-disk.json"));
}
