//! Slides and made lessons tell each expiry and each change in DNS once, and none that did not happen.

use super::consequences::press_main_fault;
use super::key_moments::{flip, opened, press};
use super::service::{await_solid, plan, wait, with};
use crate::support::lab::seek;
use netsplit_base::NodeId;
use netsplit_base::time::{MS, SECOND};
use netsplit_lab::playback::Playback;
use netsplit_lab::rows::{Deck, DeckOptions, LessonForm, MadeLesson};

const FREE_AGAIN: &str = "The lock is free again";
const LEASE_EXPIRES: &str = "A lease expires";

fn slide_titles(lab: &Playback) -> Vec<String> {
    Deck::of(lab.run(), &DeckOptions::default())
        .expect("the run has slides")
        .slides
        .into_iter()
        .map(|slide| slide.title)
        .collect()
}

/// The number of slides with a title, which is also that of a made lesson's steps.
fn times_told(lab: &Playback, title: &str) -> usize {
    let count = slide_titles(lab).iter().filter(|known| *known == title).count();
    let stops = MadeLesson::of(lab, &LessonForm::default()).expect("the run makes a lesson").stops;
    assert_eq!(stops.iter().filter(|stop| stop.name == title).count(), count, "{stops:?}");
    count
}

#[test]
fn the_keys_of_a_released_lock_do_not_expire() {
    for third in ["S3: Crashed", "S3: Cut off"] {
        let mut lab = opened("lock", None);
        seek(&mut lab, 5 * SECOND);
        for switch in ["S1: Crashed", "S2: Crashed", third] {
            flip(&mut lab, switch);
        }
        seek(&mut lab, 14 * SECOND);
        press(&mut lab, "repair");
        seek(&mut lab, 30 * SECOND);
        assert_eq!(times_told(&lab, FREE_AGAIN), 0, "{third}");
    }
}

#[test]
fn faults_around_an_expiry_do_not_repeat_it() {
    for at_ms in (9_600..11_600).step_by(400) {
        let mut lab = opened("lock", None);
        press_main_fault(&mut lab);
        seek(&mut lab, at_ms * MS);
        flip(&mut lab, "S2: Crashed");
        wait(&mut lab, 300 * MS);
        flip(&mut lab, "S4: Cut off");
        seek(&mut lab, 16 * SECOND);
        assert_eq!(times_told(&lab, FREE_AGAIN), 1, "{at_ms}");
    }
}

#[test]
fn a_lease_expires_only_once_that_is_committed() {
    let mut lab = opened("lock", Some(with(plan("lock/play"), "raft", 1)));
    press_main_fault(&mut lab);
    let is_leader =
        |lab: &Playback, node| lab.run().session().run().node(NodeId(node)).is_some_and(|it| it.role.name() == "leader");
    let leader = (0..5).find(|node| is_leader(&lab, *node)).expect("a holder needs a leader");
    let others = Vec::from_iter((0..5).filter(|node| *node != leader).take(3));
    for node in others {
        flip(&mut lab, &format!("S{}: Paused", node + 1));
    }
    wait(&mut lab, 15 * SECOND);
    assert_eq!(times_told(&lab, LEASE_EXPIRES), 0);
    for node in 1..=5 {
        flip(&mut lab, &format!("S{node}: Crashed"));
        flip(&mut lab, &format!("S{node}: Crashed"));
    }
    wait(&mut lab, 20 * SECOND);
    assert_eq!(times_told(&lab, LEASE_EXPIRES), 1);
}

#[test]
fn each_dropped_region_has_one_slide_and_a_failed_check_is_not_retold_after_an_action() {
    let mut lab = opened("router", None);
    flip(&mut lab, "Virginia: Crashed");
    wait(&mut lab, 20 * SECOND);
    flip(&mut lab, "Ireland: Slow");
    wait(&mut lab, 20 * SECOND);
    flip(&mut lab, "Tokyo: Checkers cut off");
    wait(&mut lab, 200 * SECOND);
    let mut titles = slide_titles(&lab);
    titles.retain(|title| title.starts_with("A health check") || title.starts_with("DNS"));
    let checks = ["A health check of Virginia fails", "A health check of Tokyo fails"];
    assert_eq!(titles, [checks, ["DNS drops Virginia", "DNS drops Tokyo"]].concat());
}

#[test]
fn the_next_leader_takes_over_only_if_the_old_one_is_replaced() {
    for fault in ["Crashed", "Cut off"] {
        let mut lab = opened("hotstuff", None);
        let leader = await_solid(&mut lab);
        flip(&mut lab, &format!("R{}: {fault}", leader.0));
        wait(&mut lab, 1_500 * MS);
        assert_eq!(times_told(&lab, "The next leader takes over"), 1, "{fault}");
    }
    let mut lab = opened("hotstuff", Some(with(plan("hotstuff/play"), "views_per_leader", 100)));
    wait(&mut lab, SECOND);
    flip(&mut lab, "R3: Cut off");
    wait(&mut lab, 5 * SECOND);
    assert_eq!(times_told(&lab, "The next leader takes over"), 0);
}
