//! Seek latency, and memory per million events, of a session with five Raft nodes and two clients, and the speed of a
//! lesson and of a long test.

use super::{Figure, Place};
use netsplit_base::NodeId;
use netsplit_base::random::{Purpose, Sequence};
use netsplit_lab::playback::Playback;
use netsplit_scenario::library;
use netsplit_sim::plan::{Action, Generator, Plan};
use netsplit_sim::trace::NoTrace;
use netsplit_testing::{Options, simulate};
use netsplit_timeline::causal_graph::diff::{Content, Differences, Side};
use netsplit_timeline::{Config, Replay, Session, StepKind};
use netsplit_toolkit as toolkit;
use netsplit_words::Lang;

const EVENTS: u64 = 1_000_000;

/// Runs all measurements and passes each result to `say`.
pub fn measure(place: &Place, mut say: impl FnMut(String)) {
    let mut tell = |name: &str, value: f64, unit, fingerprint| {
        let name = format!("timeline: {name}");
        say(place.figure(&Figure { name: &name, value, unit, fingerprint }));
    };
    let before = (place.memory_bytes)();
    let mut session = Session::open(plan(), Config::default(), toolkit::open).expect("a good plan");
    let took = place.timed(|| {
        session.seek(EVENTS);
    });
    let (memory, fingerprint) = (session.memory(), session.fingerprint().0);
    let rate = EVENTS as f64 / took * 1e3;
    tell("events played per second, with checkers, trace and checkpoints", rate, "1/s", fingerprint);
    let held = (place.memory_bytes)().saturating_sub(before);
    tell("memory per million events", held as f64 / 1e6, "MB", fingerprint);
    tell("trace per event, own estimate", memory.trace as f64 / EVENTS as f64, "bytes", fingerprint);
    tell("checkpoints, own estimate", memory.checkpoints as f64 / 1e6, "MB", fingerprint);
    tell("distance of checkpoints", memory.checkpoint_gap as f64, "events", fingerprint);

    let mut draws = Sequence::new(1, Purpose::Nemesis, 0);
    let gap = memory.checkpoint_gap;
    let anywhere = (0..200).map(|_| draws.range(0, EVENTS)).collect();
    // The farthest from a checkpoint.
    let worst = (0..60).map(|_| draws.range(1, EVENTS / gap) * gap - 1).collect();
    let targets: [(&str, Vec<u64>); 2] =
        [("seek anywhere in a million events", anywhere), ("seek to just before a checkpoint", worst)];
    for (name, positions) in targets {
        let mut fingerprint = 0;
        let times = positions.into_iter().map(|position| {
            let took = seek(place, &mut session, position);
            fingerprint ^= session.fingerprint().0;
            took
        });
        let mut times: Vec<f64> = times.collect();
        times.sort_by(f64::total_cmp);
        tell(&format!("{name}, median"), times[times.len() / 2], "ms", fingerprint);
        tell(&format!("{name}, worst of {}", times.len()), times[times.len() - 1], "ms", fingerprint);
    }

    session.seek(EVENTS / 2 - 3);
    let mut back: Vec<f64> = (0..500)
        .map(|_| {
            place.timed(|| {
                session.step_back(StepKind::Event);
            })
        })
        .collect();
    back.sort_by(f64::total_cmp);
    let fingerprint = session.fingerprint().0;
    tell("step back, median", back[back.len() / 2], "ms", fingerprint);
    tell("step back, worst of 500", back[back.len() - 1], "ms", fingerprint);
    session.seek(EVENTS / 2);
    let fork = place.timed(|| {
        session.edit().fork(None);
    });
    tell("fork", fork, "ms", session.fingerprint().0);
    compare(place, &mut session, &mut tell);
    drop(session);

    let mut run = toolkit::open(&plan()).expect("a good plan");
    let took = place.timed(|| {
        for _ in 0..EVENTS / 4 {
            run.step(&mut NoTrace);
        }
    });
    let rate = EVENTS as f64 / 4.0 / took * 1e3;
    tell("events replayed per second, with checkers", rate, "1/s", run.run_fingerprint().0);

    let (rate, fingerprint) = lesson(place);
    tell("the lesson raft/leader-crash", rate, "events/s", fingerprint);

    let (times, fingerprint) = under_nemesis(place);
    tell("a test under nemesis, first 500 s", times[0], "ms", fingerprint);
    tell("a test under nemesis, fifth 500 s", times[4], "ms", fingerprint);
}

/// The time of each 500 s of one test that calls `nemesis` again and again, and the run's fingerprint.
fn under_nemesis(place: &Place) -> (Vec<f64>, u128) {
    let mut times = Vec::new();
    let mut fingerprint = 0;
    simulate("raft/play", Options::new(), |cluster| {
        for _ in 0..5 {
            times.push(place.timed(|| {
                for _ in 0..50 {
                    cluster.nemesis("10 s");
                }
            }));
        }
        fingerprint = cluster.lab().run().session().fingerprint().0;
    });
    (times, fingerprint)
}

/// The median rate of a seek through a lesson whose first step and goal are open, and the run's fingerprint.
fn lesson(place: &Place) -> (f64, u128) {
    const EVENTS: u64 = 150_000;
    let scenario = library::compiled("raft/leader-crash").and_then(Result::ok).expect("a built-in lesson");
    let mut fingerprint = 0;
    let seek_once = |_| {
        let session = Session::open(scenario.plan.clone(), Config::default(), toolkit::open).expect("a good plan");
        let mut playback = Playback::of_lesson(session, Lang::En, scenario.clone());
        let took = place.timed(|| {
            playback.seek_event(EVENTS);
            playback.work(&mut |_| false);
        });
        assert_eq!(playback.run().session().cursor().position, EVENTS);
        fingerprint = playback.run().session().fingerprint().0;
        EVENTS as f64 / took * 1e3
    };
    let mut rates: Vec<f64> = (0..5).map(seek_once).collect();
    rates.sort_by(f64::total_cmp);
    (rates[rates.len() / 2], fingerprint)
}

/// Compares two branches that fork halfway through a million events. Works in slices, as the page does.
fn compare(place: &Place, session: &mut Session, tell: &mut dyn FnMut(&str, f64, &'static str, u128)) {
    const SLICE: u32 = 256;
    session.edit().act(Action::Crash(NodeId(0))).expect("a server can crash");
    session.seek(EVENTS - 1);
    let (branch, other) = (session.cursor().branch, session.branches()[0].id);
    let shared = session.branch_tree().shared(branch, other);
    let mut replays = [branch, other].map(|branch| Replay::new(branch, shared));
    let mut differences = Differences::new(shared as u32);
    // The longest slice, and the total.
    let mut read_on = |session: &Session, differences: &mut Differences| {
        let (mut longest, mut all) = (0.0_f64, 0.0);
        loop {
            let mut whole = true;
            let took = place.timed(|| {
                for (side, replay) in Side::BOTH.into_iter().zip(&mut replays) {
                    whole &= session
                        .branch_tree()
                        .replay(replay, SLICE, |event, carried| differences.push(side, Content::of(event, carried)));
                }
                whole &= differences.work(2 * SLICE);
            });
            (longest, all) = (longest.max(took), all + took);
            if whole {
                differences.end();
                return (longest, all);
            }
        }
    };
    let fingerprint = session.fingerprint().0;
    let (longest, all) = read_on(session, &mut differences);
    let events = session.branch_tree().event_count_on(branch) + session.branch_tree().event_count_on(other) - 2 * shared;
    tell(&format!("comparing two branches of {events} events that they do not share, all"), all, "ms", fingerprint);
    tell("the same, longest slice of 256 events of each", longest, "ms", fingerprint);
    session.seek(EVENTS + 2_000);
    let (_, again) = read_on(session, &mut differences);
    tell("the same once more, when one has grown by some 2,000", again, "ms", fingerprint);
}

/// The fastest of three seeks from the start, with no cached world near the target. Taking the fastest filters out
/// other load on the machine.
fn seek(place: &Place, session: &mut Session, position: u64) -> f64 {
    let mut try_once = || {
        session.seek(0);
        place.timed(|| {
            session.seek(position);
        })
    };
    (0..3).map(|_| try_once()).fold(f64::INFINITY, f64::min)
}

fn plan() -> Plan {
    let mut plan = Plan::new("raft", 5, 42);
    plan.cluster.clients = 2;
    let mix = vec![("put".into(), 3), ("get".into(), 3), ("append".into(), 1)];
    plan.workload.generator =
        Some(Generator { start_us: 500_000, end_us: u64::MAX / 2, every_us_min: 20_000, every_us_max: 80_000, keys: 8, mix });
    plan
}
