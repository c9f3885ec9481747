//! A seed runs lean until something needs its past. It must be the run that the page plays, which records all and exchanges JSON.

use super::{PLAY, assert_has, failure};
use netsplit_program::kv::{Request, Store};
use netsplit_program::{Command, Context, Input, Node, NodeId, Op};
use netsplit_testing::{Cluster, Options, simulate};
use serde::{Deserialize, Serialize};
use std::cell::Cell;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::time::Duration;

const CORRECT: u8 = 0;
const PANICS: u8 = 1;
const FLOODS: u8 = 2;
const SENDS_TO_NOBODY: u8 = 3;
const SENDS_ITS_COUNT: u8 = 4;

thread_local! {
    /// The inputs that all servers of this thread have handled.
    static INPUTS: Cell<u64> = const { Cell::new(0) };
}

/// A store on `n0`. All servers also chatter, so that a run has each kind of effect.
struct Chatter<const FLAW: u8> {
    store: Store,
    heard: u64,
}

#[derive(Serialize, Deserialize)]
enum Message {
    Ping,
    Text(String),
    Ask { msg_id: u64, wall_us: i64 },
}

impl<const FLAW: u8> Node for Chatter<FLAW> {
    type Message = Message;
    type Record = Store;
    type Timer = ();
    type Request = Request;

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

impl<const FLAW: u8> Chatter<FLAW> {
    fn chatter(&self, cx: &mut Context<Self>) {
        let to = NodeId(cx.random(0..=2) as u16);
        let msg_id = if FLAW == SENDS_ITS_COUNT { INPUTS.get() } else { self.heard };
        cx.send(to, &Message::Ask { msg_id, wall_us: cx.wall_clock_us() });
        cx.set_timer((), Duration::from_millis(100));
        match FLAW {
            _ if self.heard < 10 => {}
            PANICS => panic!("heard enough"),
            FLOODS => (0..2_000).for_each(|_| cx.send(to, &Message::Ping)),
            SENDS_TO_NOBODY => cx.send(NodeId(3), &Message::Ping),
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
        same_in_both_ways(with::<Chatter<CORRECT>>().seed(seed)).unwrap();
        _ = same_in_both_ways(with::<primary_backup::Server>().seed(seed));
    }
}

#[test]
fn a_server_halts_at_the_same_event_in_both_runs() {
    for options in [with::<Chatter<PANICS>>(), with::<Chatter<FLOODS>>(), with::<Chatter<SENDS_TO_NOBODY>>()] {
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
