//! The work of a press does not grow with the square of the presses or branches before it. It is counted in items read or copied.

use super::presses::{open, playgrounds, press, seek};
use netsplit_base::visits;
use netsplit_lab::playback::Playback;
use netsplit_lab::press::{Context, Intent};
use netsplit_words::Lang;

fn send_requests(lab: &mut Playback, count: usize) {
    for _ in 0..count {
        let later_us = lab.cursor().at_us + 10_000;
        seek(lab, later_us);
        press(lab, "request");
    }
}

/// Routing's boards read its latest 200 operations some 30 times, so the bound allows one reading of the boards, and not two.
#[test]
fn the_flags_and_the_choice_of_what_to_undo_cost_a_few_items_for_each_request() {
    const REQUESTS: usize = 200;
    for id in playgrounds() {
        let mut lab = open(&id, None, Lang::En);
        send_requests(&mut lab, REQUESTS);
        let work = visits::with_past(|| {
            assert_eq!(lab.moves().movable().len(), REQUESTS);
            lab.presser().check_press(Intent::Undo, &Context::default()).expect("there is a press");
        });
        assert!((1..50 * REQUESTS).contains(&work), "{id}: {work} items");
    }
}

#[test]
fn a_press_an_undo_and_a_link_cost_no_more_beside_many_branches() {
    let mut lab = open("raft/play", None, Lang::En);
    send_requests(&mut lab, 10);
    let at_us = lab.cursor().at_us + 1;
    let mut work = Vec::new();
    for _ in 0..40 {
        seek(&mut lab, at_us + 50_000);
        seek(&mut lab, at_us);
        work.push(visits::with_past(|| {
            assert!(press(&mut lab, "request").branched);
            drop(lab.link(None));
            press(&mut lab, "undo");
        }));
    }
    assert!(work[2] > 0 && work[39] <= work[2], "{work:?}");
}
