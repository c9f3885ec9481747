//! The slides of a played run.

use crate::support::cases::one_in;
use crate::support::lab::{lab_of, seek, session_of, stored_with};
use netsplit_base::{NodeId, RunSide};
use netsplit_drawing::layout::ViewOptions;
use netsplit_lab::given::StartingPoint;
use netsplit_lab::inspect::availability::Availability;
use netsplit_lab::playback::Playback;
use netsplit_lab::rows::{Deck, DeckOptions, PendingDeck, Slide};
use netsplit_scenario::famous_failure::{famous_failures, run_famous_failure};
use netsplit_scenario::{Compiled, file, library};
use netsplit_share::Link;
use netsplit_sim::plan::{Action, Plan};
use netsplit_words::Lang;

const CORES: [&str; 4] = ["raft", "lock", "clock", "router"];

fn scenario(id: &str) -> Compiled {
    library::compiled(id).expect(id).expect(id)
}

fn opened_with(id: &str, plan: Plan) -> Playback {
    let mut lab = stored_with(session_of(plan), Lang::En, scenario(id));
    seek(&mut lab, scenario(id).lesson.start_us);
    lab
}

fn opened(id: &str) -> Playback {
    opened_with(id, scenario(id).plan)
}

/// Goes on for some seconds on screen.
fn wait(lab: &mut Playback, seconds: f64) {
    let cursor = lab.cursor();
    seek(lab, cursor.at_us + (seconds * 1_000.0 * cursor.speed) as u64);
}

fn press(lab: &mut Playback, button: &str) {
    let actions = lab.run().board().quick_press(button, None).expect(button).actions;
    lab.act_all(actions).expect(button);
}

/// A playground after its usual fault and the repair.
fn played(system: &str) -> Playback {
    let mut lab = opened(&format!("{system}/play"));
    wait(&mut lab, 1.0);
    for button in ["fault", "repair"] {
        press(&mut lab, button);
        wait(&mut lab, 15.0);
    }
    lab
}

/// A playground that has shown each of its famous failures.
fn after_famous_failures(system: &str) -> Vec<Playback> {
    let path = format!("{}/src/systems/{system}/lab/play.toml", env!("CARGO_MANIFEST_DIR"));
    let playground = file::read(&path, &std::fs::read_to_string(&path).expect(system)).expect(system).0;
    let mut labs = Vec::new();
    for famous_failure in famous_failures(&playground) {
        let run = run_famous_failure(&playground, famous_failure, false, Lang::En).expect(system);
        let mut lab = stored_with(session_of(run.plan), Lang::En, scenario(&playground.id));
        seek(&mut lab, run.end_us);
        labs.push(lab);
    }
    labs
}

#[test]
fn a_famous_failure_that_nobody_has_played_is_told_up_to_its_result() {
    for playground in library::all_playgrounds() {
        for famous_failure in one_in(5, famous_failures(playground)) {
            let run = run_famous_failure(playground, famous_failure, false, Lang::En).expect(&famous_failure.id);
            let deck = deck_of(&opened_with(&playground.id, run.plan));
            let last = deck.slides.last().expect(&famous_failure.id);
            assert!(last.text.starts_with(&run.result), "{}, {}: {}", playground.id, famous_failure.id, last.text);
            assert_eq!((last.at_us, &last.view), (run.end_us, &run.view), "{}, {}", playground.id, famous_failure.id);
        }
    }
}

#[test]
fn the_summary_of_a_famous_failure_has_its_question_a_turning_point_and_its_result() {
    let mut options = DeckOptions::default();
    options.summary = true;
    for playground in library::all_playgrounds() {
        for famous_failure in one_in(5, famous_failures(playground)) {
            let run = run_famous_failure(playground, famous_failure, false, Lang::En).expect(&famous_failure.id);
            let deck = Deck::of(opened_with(&playground.id, run.plan).run(), &options).expect(&famous_failure.id);
            let [question, turn, result] = deck.slides.as_slice() else { panic!("{}: {:?}", famous_failure.id, titles(&deck)) };
            assert_eq!(question.title, famous_failure.question);
            assert!(question.at_us < turn.at_us && turn.at_us <= result.at_us, "{}", famous_failure.id);
            assert!(result.text.starts_with(&run.result), "{}: {}", famous_failure.id, result.text);
        }
    }
}

#[test]
fn a_description_counts_only_peers_as_servers_and_names_only_real_leaders() {
    for (system, members) in [
        ("raft", ": 5 servers, 2 clients; leaders: S1 (term 1); "),
        ("lock", ": S1, S2, S3, S4, S5 and Storage; 2 clients; "),
        ("router", ": DNS, payments, Virginia and 19 others; 12 clients; "),
        ("region", ": DNS, controller, Virginia, "),
        ("bus", ": Orders, Relay, Bus, "),
        ("store", ": 3 servers, 2 clients; "),
    ] {
        let lab = opened(&format!("{system}/play"));
        let label = lab.scene("cluster", &ViewOptions::sized(960.0, 600.0)).expect(system).label;
        assert!(label.contains(members) && label.contains("leaders") == (system == "raft"), "{label}");
    }
}

fn deck_of(lab: &Playback) -> Deck {
    Deck::of(lab.run(), &DeckOptions::default()).expect("the run has slides")
}

fn titles(deck: &Deck) -> Vec<&str> {
    deck.slides.iter().map(|slide| slide.title.as_str()).collect()
}

fn between(from_us: u64, to_us: u64) -> DeckOptions {
    let mut options = DeckOptions::default();
    options.from_us = Some(from_us);
    options.to_us = Some(to_us);
    options
}

/// The positions at which the slides' links open. One lab follows them all, to save replays.
fn positions_of(slides: &[Slide], plan: &Plan) -> Vec<u64> {
    let mut lab = lab_of(plan.clone());
    let mut positions = Vec::new();
    for slide in slides {
        let link = Link::unpack(slide.link.as_deref().expect("the run fits a link")).expect("the link is whole");
        assert_eq!(link.plan, *plan);
        lab.follow(&link);
        lab.work(&mut |_| false);
        assert_eq!(lab.run().provenance().and_then(|provenance| provenance.matches), Some(true));
        positions.push(lab.cursor().event);
    }
    positions
}

#[test]
fn slides_and_their_links_are_at_the_events_on_which_playback_dwells() {
    for system in CORES {
        let mut lab = opened(&format!("{system}/play"));
        lab.set_pacing(true);
        let mut stops = vec![lab.cursor().event];
        for button in ["fault", "request", "repair"] {
            if lab.run().board().quick_press(button, None).is_none() {
                continue;
            }
            press(&mut lab, button);
            stops.push(lab.cursor().event);
            for _ in 0..200 {
                lab.set_playing(true);
                let has_caption = lab.tick(100.0, &mut |_| false).story.is_some();
                if has_caption && lab.pacing().callout.is_some() {
                    stops.push(lab.cursor().event);
                }
            }
        }
        let deck = deck_of(&lab);
        let told = &deck.slides[..deck.count - 1];
        let positions = positions_of(told, &lab.run().session().plan());
        assert!(stops.len() > 4, "{system}");
        assert_eq!(positions, stops, "{system}: {:?}", titles(&deck));
    }
}

#[test]
fn a_crash_is_told_in_the_third_person_and_the_ending_has_its_outage() {
    let lab = played("raft");
    let deck = deck_of(&lab);
    assert!(deck.slides[1].text.contains("the leader of term 1, crashes"), "{}", deck.slides[1].text);
    let elected = deck.slides.iter().find(|slide| slide.title == "A new leader").expect("a leader is elected");
    assert!(elected.picture.svg.contains("A majority"));
    let outage = &Availability::of(lab.run()).outages(RunSide::First, deck.from_us, deck.to_us)[0];
    assert!(deck.slides[deck.count - 1].text.contains(&outage.labels[1]), "{outage:?}");
}

#[test]
fn neither_slices_nor_cursor_nor_speed_change_a_deck() {
    let mut lab = played("raft");
    let whole = deck_of(&lab);
    seek(&mut lab, 5);
    lab.set_speed(50_000.0);
    let mut pending = PendingDeck::new(lab.run(), &DeckOptions::default()).expect("the run has slides");
    let mut slices = 0;
    while !pending.work(&mut |_| true).expect("the view exists") {
        slices += 1;
    }
    assert!(slices > whole.count);
    assert!(*pending.deck() == whole);
}

#[test]
fn a_long_run_lists_its_moments_and_a_range_has_those_within_it() {
    let mut lab = opened("raft/play");
    for _ in 0..31 {
        for action in [Action::Pause(NodeId(0)), Action::Resume(NodeId(0))] {
            lab.act(action).expect("the action is possible");
            wait(&mut lab, 0.1);
        }
    }
    let long = deck_of(&lab);
    assert_eq!((long.count, long.slides.len()), (64, 0));
    let part = Deck::of(lab.run(), &between(long.moments_us[3], long.moments_us[4])).expect("the range has slides");
    assert_eq!(part.moments_us[1..part.slides.len() - 1], long.moments_us[3..=4]);
    assert_eq!(Deck::of(lab.run(), &between(2, 1)).expect_err("the range is empty").code, "no-slides");
}

#[test]
fn the_run_of_a_famous_failure_has_its_words_and_its_violation_unless_answers_are_hidden() {
    let mut lab = after_famous_failures("lock").remove(0);
    let deck = deck_of(&lab);
    assert!(deck.title.ends_with("A paused holder"), "{}", deck.title);
    assert_eq!(
        titles(&deck)[2..4],
        ["Client 1 checks its lock, and is paused before its write leaves.", "Client 2 takes the lock to write 2."]
    );
    assert!(titles(&deck)[deck.count - 2].starts_with("Check failed"));
    assert!(deck.slides[deck.count - 1].text.starts_with("Without fencing"));
    lab.hide_answers(true);
    let hidden = deck_of(&lab);
    assert_eq!((hidden.count, hidden.slides[5].text.as_str()), (6, ""));
}

#[test]
fn a_lesson_that_the_reader_has_left_is_told_as_a_played_run() {
    let mut lab = opened("raft/write-at-risk");
    lab.act_all(vec![Action::Pause(NodeId(0)), Action::Pause(NodeId(1))]).expect("both run");
    wait(&mut lab, 20.0);
    let deck = deck_of(&lab);
    assert_eq!(titles(&deck)[1], "S1 and S2 are paused");
    assert!(titles(&deck).contains(&"A new leader"), "{:?}", titles(&deck));
    assert!(deck.slides[deck.count - 1].text.starts_with("No writes for"));
}

#[test]
fn hidden_answers_leave_only_the_question_about_given_logs() {
    let plan = StartingPoint::of(opened("raft/play").run()).plan_from("S1: 1 2\nS2: 1\nS3: 1 1").expect("the logs are valid");
    let mut lab = lab_of(plan);
    assert!(deck_of(&lab).count > 2, "with the answers, the deck shows the election");
    lab.hide_answers(true);
    let mut options = DeckOptions::default();
    options.view = Some("cluster".to_owned());
    let deck = Deck::of(lab.run(), &options).expect("a deck");
    assert_eq!((deck.count, deck.slides[0].view.as_str()), (1, "log"));
}

#[test]
fn the_history_is_judged_by_the_chosen_model() {
    let mut options = DeckOptions::default();
    options.view = Some("history".to_owned());
    options.model = Some(netsplit_judge::Model::Causal);
    let deck = Deck::of(played("raft").run(), &options).expect("a deck");
    let last = &deck.slides[deck.count - 1].picture.description;
    assert!(last.contains("Causally consistent"), "{last}");
}

#[test]
fn a_fault_and_its_repair_at_one_instant_have_a_slide_each() {
    let mut lab = opened("raft/play");
    for button in ["fault", "repair"] {
        press(&mut lab, button);
    }
    assert_eq!(titles(&deck_of(&lab))[1..3], ["S1 crashes", "S1 restarts"]);
}

#[test]
fn a_paused_holder_has_one_slide_although_a_link_stores_no_presses() {
    let lab = played("lock");
    let mut reopened = opened_with("lock/play", lab.run().session().plan());
    seek(&mut reopened, lab.cursor().at_us);
    assert_eq!(titles(&deck_of(&reopened)), titles(&deck_of(&lab)));
}
