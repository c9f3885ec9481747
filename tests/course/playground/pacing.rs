//! Playback slows down at decisive events and hurries through waiting, without changing the run.

use crate::support::lab::stored;
use netsplit_base::NodeId;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Scene;
use netsplit_lab::playback::Playback;
use netsplit_registry::SYSTEMS;
use netsplit_scenario::{Compiled, library};
use netsplit_sim::plan::{Action, Cut, Plan};
use netsplit_timeline::{Config, Session};
use netsplit_toolkit::open;
use netsplit_words::Lang;

const FRAME_MS: u32 = 50;
const LAPTOP: (f64, f64) = (1026.0, 429.0);
const PHONE: (f64, f64) = (360.0, 400.0);

struct Viewer {
    lab: Playback,
    view: String,
}

/// A decisive event, as it was shown.
#[derive(Debug)]
struct Shown {
    key: &'static str,
    callout: String,
    /// Its start and its length on screen.
    from_ms: u32,
    for_ms: u32,
}

impl Viewer {
    fn of(system: &str) -> Viewer {
        Viewer::with(system, |_| {})
    }

    fn with(system: &str, change: impl Fn(&mut Plan)) -> Viewer {
        let Compiled { mut plan, lesson } = library::compiled(&format!("{system}/play")).expect(system).expect(system);
        change(&mut plan);
        let session = Session::open(plan, Config::default(), open).expect("the plan opens");
        let lab = stored(session, Lang::En, lesson.pace_us_per_ms as f64);
        let mut viewer = Viewer { lab, view: lesson.view };
        viewer.seek(lesson.start_us);
        viewer.lab.set_pacing(true);
        viewer.lab.set_playing(true);
        viewer
    }

    fn seek(&mut self, at_us: u64) {
        self.lab.seek_time(at_us);
        self.lab.work(&mut |_| false);
    }

    fn act(&mut self, action: Action) {
        self.lab.act(action).expect("the action is possible");
    }

    fn press(&mut self, button: &str) {
        let actions = self.lab.run().board().quick_press(button, None).expect(button).actions;
        assert!(!self.lab.act_all(actions).expect(button).is_empty());
    }

    fn frame(&mut self) -> Option<&'static str> {
        self.lab.tick(FRAME_MS.into(), &mut |_| false).story.map(|row| row.key)
    }

    /// Plays for some seconds on screen. No event may happen while a callout stands.
    fn watch(&mut self, seconds: u32) -> Vec<Shown> {
        let mut shown: Vec<Shown> = Vec::new();
        for frame in 0..seconds * 1_000 / FRAME_MS {
            let before = self.lab.cursor().event;
            let caption = self.frame();
            let Some(callout) = self.lab.pacing().callout else { continue };
            if let Some(key) = caption {
                shown.push(Shown { key, callout, from_ms: frame * FRAME_MS, for_ms: FRAME_MS });
            } else if let Some(standing) = shown.last_mut() {
                assert_eq!(self.lab.cursor().event, before, "{standing:?}");
                standing.for_ms += FRAME_MS;
            }
        }
        shown
    }

    fn play_to_callout(&mut self) -> String {
        for _ in 0..30_000 / FRAME_MS {
            self.frame();
            if let Some(callout) = self.lab.pacing().callout {
                return callout;
            }
        }
        panic!("{} has no decisive event", self.lab.run().session().plan().system);
    }

    fn scene(&self, (width, height): (f64, f64)) -> Scene {
        self.lab.scene(&self.view, &ViewOptions::sized(width, height)).expect("the view exists")
    }

    /// Causes what a reader tries first.
    fn disturb(&mut self) {
        match self.lab.run().session().plan().system.as_str() {
            "clock" => self.press("request"),
            // A consumer's crash only lets its queue grow, and that of the coordinator has to wait for the votes.
            "bus" => self.act(Action::Crash(NodeId(0))),
            "commit" => self.act(Action::Crash(NodeId(1))),
            _ => self.press("fault"),
        }
    }
}

fn systems() -> impl Iterator<Item = &'static str> {
    SYSTEMS.iter().filter(|entry| !entry.runs_programs).map(|entry| entry.id)
}

fn keys(shown: &[Shown]) -> Vec<&'static str> {
    shown.iter().map(|each| each.key).collect()
}

#[track_caller]
fn assert_in_order(shown: &[Shown], wanted: &[&str]) {
    let mut rest = shown.iter();
    assert!(wanted.iter().all(|key| rest.any(|each| each.key == *key)), "{wanted:?} in {shown:#?}");
}

#[test]
fn steady_traffic_plays_at_the_chosen_speed() {
    for system in systems() {
        let mut viewer = Viewer::of(system);
        let introduction = if system == "clock" { 1 } else { 0 };
        assert_eq!(viewer.watch(10).len(), introduction, "{system}");
        let before = viewer.lab.cursor();
        viewer.watch(20);
        let played_us = viewer.lab.cursor().at_us - before.at_us;
        assert!(played_us.abs_diff(20_000 * before.speed as u64) <= 1, "{system}: {played_us}");
    }
}

#[test]
fn pacing_gives_each_sentence_its_time_and_leaves_the_run_as_it_is() {
    for system in systems() {
        let mut viewer = Viewer::of(system);
        viewer.disturb();
        let shown = viewer.watch(30);
        assert!(shown.first().expect(system).from_ms >= 1_000, "the action is seen first: {shown:?}");
        for each in shown.iter().filter(|each| each.from_ms < 27_000) {
            assert!((1_500..=3_000).contains(&each.for_ms), "{each:?}");
        }
        let mut plain = Viewer::with(system, |plan| *plan = viewer.lab.run().session().plan());
        plain.lab.seek_event(viewer.lab.cursor().event);
        plain.lab.work(&mut |_| false);
        assert_eq!(plain.lab.run().session().fingerprint(), viewer.lab.run().session().fingerprint(), "{system}");
    }
}

#[test]
fn a_callout_is_whole_keeps_its_place_outlasts_a_pause_and_ends_with_a_step() {
    for system in systems() {
        for size in [LAPTOP, PHONE] {
            let mut viewer = Viewer::of(system);
            viewer.disturb();
            let text = viewer.play_to_callout();
            let latest = viewer.lab.run().session().log().event(viewer.lab.cursor().event - 1).expect("an event");
            viewer.lab.run_mut().set_focus(latest.id.which());
            let callout = viewer.scene(size).find("callout").expect(system).clone();
            assert_eq!(callout.label.as_deref(), Some(text.as_str()));
            viewer.watch(1);
            viewer.lab.set_playing(false);
            viewer.watch(5);
            assert_eq!(viewer.scene(size).find("callout"), Some(&callout), "{system}");
            viewer.lab.step();
            assert_eq!(viewer.lab.pacing().callout, None);
        }
    }
}

#[test]
fn a_leaders_crash_is_told_and_usually_overcome_within_20_seconds() {
    let mut times_ms = Vec::new();
    for n in 0..40 {
        let mut viewer = Viewer::of("raft");
        viewer.seek(1_000_000 + n * 73_000);
        viewer.press("fault");
        let mut captions = Vec::new();
        while captions.last() != Some(&Some("raft.becomes-leader")) {
            captions.push(viewer.frame());
            assert!(captions.len() < 2_000);
        }
        assert!(captions.contains(&Some("raft.times-out")));
        let acknowledged = viewer.lab.run().session().run().operations_with("ok");
        while viewer.lab.run().session().run().operations_with("ok") == acknowledged {
            captions.push(viewer.frame());
            assert!(captions.len() < 2_000);
        }
        times_ms.push(captions.len() as u32 * FRAME_MS);
    }
    times_ms.sort_unstable();
    assert!(times_ms[29] < 20_000, "three in four: {times_ms:?}");
}

#[test]
fn a_healed_partition_tells_the_deletion_once_and_then_the_retry() {
    let mut viewer = Viewer::of("raft");
    viewer.act(Action::Cut(Cut::Islands(vec![[0, 1, 5].map(NodeId).into(), [2, 3, 4, 6].map(NodeId).into()])));
    viewer.watch(35);
    viewer.press("repair");
    let shown = viewer.watch(25);
    assert_in_order(&shown, &["raft.truncates", "raft.proposes"]);
    let deletions: Vec<&Shown> = shown.iter().filter(|each| each.key == "raft.truncates").collect();
    assert!(matches!(deletions[..], [both] if both.callout.starts_with("S1 and S2 lose")), "{shown:#?}");
}

#[test]
fn failed_elections_slow_playback_once_and_a_stale_candidate_is_refused() {
    let mut viewer = Viewer::of("raft");
    viewer.act(Action::Cut(Cut::Isolate(NodeId(2))));
    assert_eq!(keys(&viewer.watch(60)), ["raft.times-out", "raft.asks-again"]);
    while viewer.frame() != Some("raft.asks-again") {}
    viewer.watch(1);
    viewer.press("repair");
    viewer.act(Action::Crash(NodeId(0)));
    let shown = viewer.watch(25);
    assert_in_order(&shown, &["raft.vote-refused-log", "raft.becomes-leader"]);
    assert!(shown.iter().any(|each| each.callout.starts_with("S3 gets no vote from S2, S4 and S5.")), "{shown:#?}");
}

#[test]
fn playback_hurries_to_the_expiry_of_a_crashed_holders_keys() {
    let mut viewer = Viewer::of("lock");
    viewer.act(Action::Crash(NodeId(6)));
    let shown = viewer.watch(20);
    // The keys last for another 17 s at the chosen speed.
    assert!(shown[0].callout.contains("keys have expired") && shown[0].from_ms < 9_000, "{shown:#?}");
    assert_eq!(shown[1].key, "lock.holds");
}

#[test]
fn a_failover_is_told_from_the_first_failed_check_to_the_expired_answers() {
    let mut viewer = Viewer::of("router");
    viewer.press("fault");
    assert_eq!(keys(&viewer.watch(30)), ["router.check-fails", "router.takes-out", "router.move"]);
}

#[test]
fn a_replay_is_paced_again_unless_pacing_is_off() {
    let mut viewer = Viewer::of("raft");
    viewer.press("fault");
    let first = keys(&viewer.watch(30));
    viewer.seek(850_000);
    assert_eq!(keys(&viewer.watch(30)), first);
    viewer.seek(850_000);
    viewer.lab.set_pacing(false);
    assert!(viewer.watch(10).is_empty());
    assert_eq!(viewer.lab.cursor().at_us, 850_000 + 10_000 * viewer.lab.cursor().speed as u64);
}

#[test]
fn a_broken_rule_gets_no_callout_about_the_correct_protocol() {
    let mut viewer = Viewer::with("raft", |plan| plan.mutants.push("no_persist_vote".into()));
    viewer.press("fault");
    let before = viewer.lab.cursor();
    assert!(viewer.watch(6).is_empty());
    assert!(viewer.lab.cursor().at_us - before.at_us < 5_000 * before.speed as u64, "playback still dwells");
}
