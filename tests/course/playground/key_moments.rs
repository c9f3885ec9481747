//! What the key moments say about random presses, compared with the run's own state.

use super::random_play::picture;
use crate::support::cases::case_count;
use crate::support::lab::{seek, session_of, stored_with};
use crate::support::scenarios::built_in;
use netsplit_base::NodeId;
use netsplit_base::random::{Purpose, Sequence};
use netsplit_contract::inspect::NodeStatus;
use netsplit_lab::moments::{KeyMoment, MomentKind};
use netsplit_lab::playback::Playback;
use netsplit_lab::rows::{Deck, DeckOptions, FaultSwitch, LessonForm, MadeLesson};
use netsplit_share::Link;
use netsplit_sim::plan::{Action, Cut, Moment, Plan};
use netsplit_words::Lang;
use std::ops::Range;

const SYSTEMS: [&str; 12] =
    ["raft", "lock", "clock", "router", "paxos", "commit", "pbft", "hotstuff", "store", "region", "rpc", "bus"];

/// A press, as the one who made it knows it.
struct MadePress {
    events: Range<u64>,
    /// The switch that it flipped, as it stood before.
    switch: Option<FaultSwitch>,
}

pub(super) fn opened(system: &str, plan: Option<Plan>) -> Playback {
    let scenario = built_in(&format!("{system}/play"));
    let start_us = scenario.lesson.start_us;
    let mut lab = stored_with(session_of(plan.unwrap_or(scenario.plan.clone())), Lang::En, scenario);
    seek(&mut lab, start_us);
    lab
}

/// Goes on for some time on screen.
fn wait(lab: &mut Playback, ms: u64) {
    let cursor = lab.cursor();
    seek(lab, cursor.at_us + (ms as f64 * cursor.speed) as u64);
}

fn go_to(lab: &mut Playback, moment: Moment) {
    lab.seek_moment(moment);
    lab.work(&mut |_| false);
}

fn switches(lab: &Playback) -> Vec<FaultSwitch> {
    lab.run().board().fault_board(None).expect("a playground has a board").rows.into_iter().flat_map(|row| row.switches).collect()
}

pub(super) fn flip(lab: &mut Playback, name: &str) {
    let switch = switches(lab).into_iter().find(|switch| switch.spoken == name).expect(name);
    lab.act_all(switch.press.actions).expect(name);
}

pub(super) fn press(lab: &mut Playback, button: &str) {
    let actions = lab.run().board().quick_press(button, None).expect(button).actions;
    lab.act_all(actions).expect(button);
}

/// A switch, a slider's stop, a button or a one-way cut. Active switches are favored, so that faults also end one by one.
pub(super) fn random_press(lab: &Playback, draws: &mut Sequence) -> (Vec<Action>, Option<FaultSwitch>) {
    let mut all = switches(lab);
    let sliders = lab.run().board().fault_board(None).expect("a playground has a board").sliders;
    let mut stops = Vec::from_iter(sliders.into_iter().flat_map(|slider| slider.stops));
    match draws.range(0, 9) {
        0 => return (lab.run().board().quick_press("repair", None).expect("the button exists").actions, None),
        1 => return (lab.run().board().quick_press("fault", None).map(|press| press.actions).unwrap_or_default(), None),
        2 if !stops.is_empty() => {
            return (stops.swap_remove(draws.range(0, stops.len() as u64 - 1) as usize).press.actions, None);
        }
        3..=4 if all.iter().any(|switch| switch.on) => all.retain(|switch| switch.on),
        5..=6 if all.iter().any(|switch| switch.kind == "cut-off") => all.retain(|switch| switch.kind == "cut-off"),
        7 => return (vec![Action::Cut(Cut::OneWay { from: vec![NodeId(0)], to: vec![NodeId(1)] })], None),
        _ => {}
    }
    let switch = all.swap_remove(draws.range(0, all.len() as u64 - 1) as usize);
    (switch.press.actions.clone(), Some(switch))
}

/// Half of the presses come in the same pause as the previous one.
fn play(lab: &mut Playback, draws: &mut Sequence) -> Vec<MadePress> {
    let mut made = Vec::new();
    for _ in 0..14 {
        if draws.chance(500_000) {
            wait(lab, draws.range(100, 3_000));
        }
        let (actions, switch) = random_press(lab, draws);
        let first = lab.cursor().event;
        if !actions.is_empty() {
            lab.act_all(actions).expect("the board offers only possible presses");
            made.push(MadePress { events: first..lab.cursor().event, switch });
        }
    }
    wait(lab, 3_000);
    made
}

fn presses_of(lab: &Playback) -> Vec<KeyMoment> {
    let mut moments = KeyMoment::up_to_cursor(lab.run(), &mut |_| false).expect("the run can be played again");
    moments.retain(|moment| matches!(moment.kind, MomentKind::Press { .. }));
    moments
}

fn statuses(lab: &Playback, nodes: &[NodeId]) -> Vec<NodeStatus> {
    nodes.iter().filter_map(|node| lab.run().session().run().status(*node)).collect()
}

/// Checks a moment's words against the state before it and in its picture. Returns the number of claims.
fn check_claims(lab: &mut Playback, moment: &KeyMoment, case: &str) -> usize {
    let sentence = moment.sentence();
    let case = format!("{case}: {} / {sentence}", moment.title());
    lab.seek_event(moment.events.start);
    lab.work(&mut |_| false);
    let before = statuses(lab, moment.subject());
    let had_cuts = !lab.run().inspector().cuts().is_empty();
    go_to(lab, moment.shown);
    let after = statuses(lab, moment.subject());
    let mut claims = 0;
    for (verbs, status) in [
        ([" crashes", " crash"], NodeStatus::Crashed),
        ([" is paused", " are paused"], NodeStatus::Paused),
        ([" restarts", " restart"], NodeStatus::Running),
        ([" resumes", " resume"], NodeStatus::Running),
    ] {
        if verbs.iter().any(|verb| moment.title().ends_with(verb)) {
            assert!(!after.is_empty() && after.iter().all(|now| *now == status) && !before.contains(&status), "{case}");
            claims += 1;
        }
    }
    let cut = lab.run().session().run().cut_links();
    let reaches = |a: NodeId, b: NodeId| !cut.contains(&(a, b)) || !cut.contains(&(b, a));
    let servers = Vec::from_iter((0..lab.run().session().run().cluster().servers).map(NodeId));
    if moment.title().ends_with("the majority") {
        let mut peers = servers.clone();
        peers.retain(|server| reaches(moment.subject()[0], *server));
        let running = statuses(lab, &peers).into_iter().filter(|status| *status == NodeStatus::Running);
        assert!(2 * running.count() > servers.len(), "{case}");
        claims += 1;
    }
    if moment.title().ends_with(" cut off") {
        assert!(moment.subject().iter().all(|node| cut.iter().any(|(from, _)| from == node)), "{case}");
        claims += 1;
    }
    if sentence.contains("partition heals") {
        assert!(had_cuts && lab.run().inspector().cuts().is_empty(), "{case}");
        claims += 1;
    }
    if sentence.contains("Everything is repaired") {
        let run = lab.run().session().run();
        assert!(
            run.nodes().iter().all(|node| node.status == NodeStatus::Running) && lab.run().inspector().cuts().is_empty(),
            "{case}"
        );
        assert!(switches(lab).iter().all(|switch| !switch.on), "{case}");
        claims += 1;
    }
    claims
}

/// One press is one moment, whose picture has the switch flipped.
fn check_presses(lab: &mut Playback, made: &[MadePress], moments: &[KeyMoment], case: &str) {
    for MadePress { events, switch } in made {
        let own = Vec::from_iter(moments.iter().filter(|moment| events.contains(&moment.events.start)));
        assert!(own.len() <= 1, "{case}: {} and {} are one press", own[0].title(), own[1].title());
        let Some(switch) = switch else { continue };
        // Presses that add up to one that the board offers, such as the last two repairs, share a moment.
        let moment = moments.iter().find(|moment| moment.events.contains(&events.start));
        let moment = moment.unwrap_or_else(|| panic!("{case}: {} has no moment", switch.spoken));
        go_to(lab, moment.shown);
        let now = switches(lab).into_iter().find(|now| now.spoken == switch.spoken).expect("the switch stays");
        if moment.sentence().contains("orders a change") {
            continue;
        }
        assert!(now.on != switch.on, "{case}: {}", moment.title());
        if switch.kind == "failing" {
            // The switch flips with the order, and the picture only when that has arrived.
            let scene = picture(lab);
            let region = scene.find(&format!("node:{}", switch.node.0)).and_then(|shape| shape.label.clone()).expect("a region");
            let is_running = lab.run().session().run().status(switch.node) == Some(NodeStatus::Running);
            assert!(!is_running || region.contains("failing") == now.on, "{case}: {} / {region}", moment.title());
        }
    }
}

fn check_slides(lab: &Playback, moments: &[KeyMoment], case: &str) {
    let deck = Deck::of(lab.run(), &DeckOptions::default()).expect("the run has slides");
    let mut shown = Vec::new();
    for slide in &deck.slides {
        let link = Link::unpack(slide.link.as_deref().expect("the run fits a link")).expect("the link is whole");
        shown.push((slide.title.as_str(), link.cursor));
    }
    for moment in moments.iter().filter(|moment| moment.shown.at_us >= deck.from_us) {
        assert!(shown.contains(&(moment.title(), moment.shown)), "{case}: {} has no slide", moment.title());
    }
}

#[test]
fn no_moment_of_random_presses_says_what_the_state_denies() {
    for (index, system) in SYSTEMS.into_iter().enumerate() {
        let mut claims = 0;
        for seed in 0..case_count(3, 40) {
            let case = format!("{system}, seed {seed}");
            let mut lab = opened(system, None);
            let made = play(&mut lab, &mut Sequence::new(seed, Purpose::Backoff, index as u64));
            let moments = presses_of(&lab);
            if seed == 0 {
                check_slides(&lab, &moments, &case);
            }
            // A link does not store which actions were one press.
            let mut linked = opened(system, Some(lab.run().session().plan()));
            seek(&mut linked, lab.cursor().at_us);
            for moment in moments.iter().chain(&presses_of(&linked)) {
                claims += check_claims(&mut lab, moment, &case);
            }
            check_presses(&mut lab, &made, &moments, &case);
        }
        assert!(claims > 10, "{system}: {claims}");
    }
}

#[test]
fn a_changed_partition_is_named_after_its_change_also_behind_another_press() {
    let mut lab = opened("raft", None);
    flip(&mut lab, "S1: Cut off");
    wait(&mut lab, 100);
    flip(&mut lab, "client 1: Crashed");
    flip(&mut lab, "S2: Cut off");
    wait(&mut lab, 100);
    flip(&mut lab, "S1: Cut off");
    wait(&mut lab, 100);
    press(&mut lab, "repair");
    let titles = Vec::from_iter(presses_of(&lab).into_iter().map(|moment| moment.title().to_owned()));
    assert_eq!(
        titles,
        ["S1 is cut off", "Client 1 crashes", "S2 is cut off", "S1 rejoins the majority", "Everything is repaired"]
    );
}

#[test]
fn a_link_tells_a_second_cut_beside_a_one_way_cut_as_one_press() {
    let mut lab = opened("raft", None);
    lab.act(Action::Cut(Cut::OneWay { from: vec![NodeId(3)], to: vec![NodeId(4)] })).expect("both exist");
    for switch in ["S1: Cut off", "S2: Cut off"] {
        wait(&mut lab, 100);
        flip(&mut lab, switch);
    }
    let mut linked = opened("raft", Some(lab.run().session().plan()));
    seek(&mut linked, lab.cursor().at_us + 1);
    let moments = presses_of(&linked);
    assert_eq!(Vec::from_iter(moments[1..].iter().map(KeyMoment::title)), ["S1 is cut off", "S2 is cut off"]);
}

#[test]
fn a_made_lesson_names_its_steps_after_its_moments_unless_the_author_does() {
    let mut lab = opened("raft", None);
    press(&mut lab, "fault");
    wait(&mut lab, 12_000);
    let mut form = LessonForm::default();
    form.names = vec![String::new(), "Who notices?".to_owned()];
    let lesson = MadeLesson::of(&lab, &form).expect("the run makes a lesson");
    let names = Vec::from_iter(lesson.stops.iter().map(|stop| stop.name.as_str()));
    assert_eq!(names[..3], ["Crash S1", "Who notices?", "A new leader"]);
}

#[test]
fn the_caption_of_a_repair_has_only_its_changes() {
    let mut lab = opened("raft", None);
    flip(&mut lab, "S2: Crashed");
    flip(&mut lab, "S3: Paused");
    wait(&mut lab, 100);
    press(&mut lab, "repair");
    wait(&mut lab, 100);
    let stops = MadeLesson::of(&lab, &LessonForm::default()).expect("the run makes a lesson").stops;
    assert!(stops.iter().any(|stop| stop.caption == "Everything is repaired. S3 resumes. S2 restarts."), "{stops:?}");
}

#[test]
fn the_slides_of_a_regions_errors_show_them_begin_and_end() {
    let mut lab = opened("router", None);
    flip(&mut lab, "Virginia: Crashed");
    flip(&mut lab, "Ireland: Failing");
    wait(&mut lab, 8_000);
    press(&mut lab, "repair");
    wait(&mut lab, 8_000);
    let deck = Deck::of(lab.run(), &DeckOptions::default()).expect("the run has slides");
    let shows_errors = |title: &str| {
        let slide = deck.slides.iter().find(|slide| slide.title == title).expect(title);
        slide.picture.svg.contains("of requests")
    };
    assert!(shows_errors("Ireland starts to return errors"));
    assert!(!shows_errors("Everything is repaired"));
}
