//! A seed runs lean until something needs its past. It must be the run that the page plays, which records all and exchanges JSON.

use super::{PLAY, assert_has, failure};
use netsplit_program::kv::{Request, Store};
use netsplit_program::{Command, Context, Input, Node, NodeId, Op};
use netsplit_testing::{Cluster, Options, simulate};
use serde::{Deserialize, Deserializer, Serialize};
use std::cell::Cell;
use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::time::Duration;

const CORRECT: u8 = 0;
const PANICS: u8 = 1;
const FLOODS: u8 = 2;
const SENDS_TO_NOBODY: u8 = 3;
const SENDS_ITS_COUNT: u8 = 4;
/// The receiver needs a field that the message's JSON lacks.
const SKIPS_A_FIELD: u8 = 5;
/// The same, in one seed whose servers do not run twice.
const SKIPS_A_FIELD_RARELY: u8 = 6;
const SENDS_NAN: u8 = 7;
const SENDS_TUPLE_KEYS: u8 = 8;

thread_local! {
    /// The inputs that all servers of this thread have handled.
    static INPUTS: Cell<u64> = const { Cell::new(0) };
    /// The messages `Counted` that they have read from JSON.
    static READINGS: Cell<u64> = const { Cell::new(0) };
    static IS_RARE_SEED: Cell<bool> = const { Cell::new(false) };
}

/// A store on `n0`. All servers also chatter, so that a run has each kind of effect.
struct Chatter<const FLAW: u8, const CLONES: bool = false> {
    store: Store,
    heard: u64,
}

#[derive(Clone, Serialize, Deserialize)]
enum Message {
    Ping,
    Text(String),
    Ask {
        msg_id: u64,
        wall_us: i64,
    },
    Counted(#[serde(deserialize_with = "count_reading")] u64),
    Skipping {
        #[serde(skip)]
        heard: u64,
    },
    Share(f64),
    Grid(BTreeMap<(u8, u8), u8>),
    Answer {
        in_reply_to: u64,
    },
    #[serde(rename = "c\\d")]
    Escaped,
}

fn count_reading<'de, D: Deserializer<'de>>(deserializer: D) -> Result<u64, D::Error> {
    READINGS.set(READINGS.get() + 1);
    u64::deserialize(deserializer)
}

impl<const FLAW: u8, const CLONES: bool> Node for Chatter<FLAW, CLONES> {
    type Message = Message;
    type Record = Store;
    type Timer = ();
    type Request = Request;
    const CLONE_MESSAGE: Option<fn(&Message) -> Message> = if CLONES { Some(Clone::clone) } else { None };

    fn start(mut disk: Vec<Store>, cx: &mut Context<Self>) -> Self {
        cx.send(cx.id(), &Message::Ping);
        cx.set_timer((), Duration::from_millis(100));
        Chatter { store: disk.pop().unwrap_or_default(), heard: 0 }
    }

    fn handle(&mut self, input: Input<Self>, cx: &mut Context<Self>) {
        INPUTS.set(INPUTS.get() + 1);
        match input {
            Input::Request { op, .. } if cx.id() != NodeId(0) => cx.redirect(op, NodeId(0)),
            Input::Request { op, request } => {
                let response = self.store.apply(&request);
                let write = cx.persist(&self.store);
                cx.reply_after(op, &response, write);
            }
            Input::Timer(()) => self.chatter(cx),
            Input::Message { from, message: Message::Ask { msg_id, .. } } => {
                cx.note(msg_id);
                cx.reached("asked");
                cx.send(from, &Message::Text(format!("\"{}\",\n\\", self.heard)));
            }
            Input::Message { from, message: Message::Skipping { heard } } => cx.send(from, &Message::Counted(heard)),
            Input::Message { .. } => {
                self.heard += 1;
                cx.show_log(self.heard, [self.heard]);
            }
            _ => {}
        }
    }

    fn show(&self) -> impl Serialize {
        serde_json::json!({"heard": self.heard})
    }

    fn label(message: &Message) -> Option<String> {
        matches!(message, Message::Ping).then(|| "\"Ping\"".to_owned())
    }

    fn command(&mut self, op: Op, _: Command, cx: &mut Context<Self>) {
        cx.answer(op, &self.heard);
    }

    fn supersedes(store: &Store) -> bool {
        store.0.len() > 1
    }
}

impl<const FLAW: u8, const CLONES: bool> Chatter<FLAW, CLONES> {
    fn chatter(&self, cx: &mut Context<Self>) {
        let to = NodeId(cx.random(0..=2) as u16);
        let msg_id = if FLAW == SENDS_ITS_COUNT { INPUTS.get() } else { self.heard };
        cx.send(to, &Message::Ask { msg_id, wall_us: cx.wall_clock_us() });
        if self.heard < 10 {
            for message in [Message::Counted(1), Message::Answer { in_reply_to: 1 }, Message::Escaped] {
                cx.send(to, &message);
            }
        }
        cx.set_timer((), Duration::from_millis(100));
        match FLAW {
            _ if self.heard < 10 => {}
            PANICS => panic!("heard enough"),
            FLOODS => (0..2_000).for_each(|_| cx.send(to, &Message::Ping)),
            SENDS_TO_NOBODY => cx.send(NodeId(3), &Message::Ping),
            SKIPS_A_FIELD => cx.send(to, &Message::Skipping { heard: self.heard }),
            SKIPS_A_FIELD_RARELY if IS_RARE_SEED.get() => cx.send(to, &Message::Skipping { heard: self.heard }),
            SENDS_NAN => cx.send(to, &Message::Share(f64::NAN)),
            SENDS_TUPLE_KEYS => cx.send(to, &Message::Grid(BTreeMap::from([((1, 2), 3)]))),
            _ => {}
        }
    }
}

fn with<N: Node>() -> Options {
    Options::new().program::<N>()
}

/// Acts, waits and reads in many ways, and returns all results.
fn exercise(cluster: &Cluster<'_>) -> String {
    cluster.crash("n1");
    cluster.run("300 ms");
    cluster.restart("n1");
    let faults = cluster.nemesis("4 s");
    let waits = ["service = up", "3 new operations ok", "new event world.persisted"].map(|text| cluster.within("10 s", text));
    let reply = cluster.ask("read x");
    // Only `Chatter` has a third server, and takes commands.
    let heard: Option<u64> = (cluster.all("server").len() == 3).then(|| cluster.command("n2", &()));
    let succeeded: u64 = cluster.field("n0", "succeeded");
    format!("{faults:?} {waits:?} {reply:?} {heard:?} {succeeded} {:?}", cluster.service())
}

/// The results of [`exercise`], or else its report. Both end with the link, with the run's fingerprints.
fn transcript(options: &Options, is_recorded: bool) -> Result<String, String> {
    let mut results = String::new();
    let test = |cluster: &Cluster<'_>| {
        if is_recorded {
            drop(cluster.lab());
        }
        results = exercise(cluster) + &cluster.link();
    };
    match catch_unwind(AssertUnwindSafe(|| simulate(PLAY, options.clone(), test))) {
        Ok(()) => Ok(results),
        Err(caught) => Err(*caught.downcast::<String>().expect("a report")),
    }
}

#[track_caller]
fn same_in_both_ways(options: Options) -> Result<String, String> {
    let lean = transcript(&options, false);
    assert_eq!(lean, transcript(&options, true));
    lean
}

#[test]
fn a_lean_run_is_the_recorded_run() {
    for seed in 1..=4 {
        let chatter = if seed % 2 == 0 { with::<Chatter<CORRECT, true>>() } else { with::<Chatter<CORRECT>>() };
        same_in_both_ways(chatter.seed(seed)).unwrap();
        _ = same_in_both_ways(with::<primary_backup::Server>().seed(seed));
    }
}

#[test]
fn a_server_halts_at_the_same_event_in_both_runs() {
    for options in [with::<Chatter<PANICS>>(), with::<Chatter<FLOODS, true>>(), with::<Chatter<SENDS_TO_NOBODY>>()] {
        assert_has(&same_in_both_ways(options).unwrap_err(), "The check `code-runs` failed.");
    }
}

#[test]
fn each_input_is_handled_once_until_the_test_asks_for_the_past() {
    simulate(PLAY, with::<Chatter<CORRECT>>().seeds(3), |cluster| {
        let earlier = INPUTS.get();
        exercise(cluster);
        let inputs = INPUTS.get() - earlier;
        let events = cluster.lab().cursor().event;
        // In the earlier seeds, each server may run twice.
        if cluster.seed() == 3 {
            assert!(inputs > 100 && inputs < events, "{inputs} inputs in {events} events");
            // The replay also has each server's first message to itself, which came before the test.
            assert_eq!(INPUTS.get() - earlier, 2 * inputs + 3);
        }
    });
}

#[test]
fn a_replay_that_differs_fails_the_test() {
    let report = failure(PLAY, with::<Chatter<SENDS_ITS_COUNT>>(), |cluster| cluster.run("1 s"));
    assert_has(&report, "this seed's replay differs");
}

#[test]
fn a_seed_that_runs_once_passes_clones_and_is_the_run_of_the_page() {
    simulate(PLAY, with::<Chatter<CORRECT, true>>().seeds(3), |cluster| {
        let earlier = READINGS.get();
        cluster.run("2 s");
        assert_eq!(READINGS.get() == earlier, cluster.seed() == 3, "only the seeds that run twice read JSON");
        exercise(cluster);
        // This replays the run through JSON, and fails if that differs.
        _ = cluster.link();
    });
}

#[test]
fn a_message_that_loses_a_field_in_json_fails_the_test() {
    let report = failure(PLAY, with::<Chatter<SKIPS_A_FIELD, true>>(), |cluster| cluster.run("2 s"));
    for text in ["Two instances of n", r#""body":{"type":"Skipping""#, "a message must also come back unchanged from its JSON"] {
        assert_has(&report, text);
    }
    // Without clones, the field is lost in a test as it is in the page.
    simulate(PLAY, with::<Chatter<SKIPS_A_FIELD>>(), |cluster| {
        cluster.run("2 s");
        _ = cluster.link();
    });
}

#[test]
fn a_replay_finds_a_lost_field_in_a_seed_that_runs_once() {
    let report = failure(PLAY, with::<Chatter<SKIPS_A_FIELD_RARELY, true>>().seeds(3), |cluster| {
        IS_RARE_SEED.set(cluster.seed() == 3);
        cluster.run("2 s");
        _ = cluster.link();
    });
    for text in ["this seed's replay differs", "Seed 3", "a message must also come back unchanged from its JSON"] {
        assert_has(&report, text);
    }
}

#[test]
fn a_message_that_json_cannot_hold_halts_its_server_despite_clones() {
    assert_has(&same_in_both_ways(with::<Chatter<SENDS_NAN, true>>()).unwrap_err(), "cannot be read as");
    assert_has(&same_in_both_ways(with::<Chatter<SENDS_TUPLE_KEYS, true>>()).unwrap_err(), "cannot be written as JSON");
}
