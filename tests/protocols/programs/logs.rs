//! A node that shows its log by changes: Raft's checks read it, and it lasts.

use super::{PLAY, assert_has, failure};
use netsplit_program::kv::{Request, Store};
use netsplit_program::{Context, Input, Node};
use netsplit_testing::{Options, simulate};
use serde::Serialize;
use serde_json::json;

const CORRECT: u8 = 0;
const OVERWRITES: u8 = 1;
const LEAVES_A_GAP: u8 = 2;

/// A Raft of one server, which is never restarted.
struct Alone<const FLAW: u8> {
    store: Store,
    length: u64,
}

impl<const FLAW: u8> Node for Alone<FLAW> {
    type Message = ();
    type Record = (Request, String);
    type Timer = ();
    type Request = Request;
    const SERVERS: u16 = 1;
    const IS_RAFT: bool = true;

    fn start(_: Vec<Self::Record>, _: &mut Context<Self>) -> Self {
        Alone { store: Store::default(), length: 0 }
    }

    fn handle(&mut self, input: Input<Self>, cx: &mut Context<Self>) {
        let Input::Request { op, request } = input else { return };
        self.length += 1;
        let index = match (FLAW, self.length) {
            (OVERWRITES, 20) => 19,
            (LEAVES_A_GAP, 20) => 21,
            _ => self.length,
        };
        cx.show_log(index, [json!({"term": 1, "op": op, "request": request})]);
        // The padding lets a short run fill enough of the tree to be compressed.
        let write = cx.persist(&(request.clone(), op.to_string().repeat(1_000)));
        cx.reply_after(op, &self.store.apply(&request), write);
    }

    fn show(&self) -> impl Serialize {
        json!({"role": "leader", "term": 1, "vote": "n0", "commit": self.length})
    }
}

#[test]
fn rafts_checks_judge_a_log_that_is_shown_by_changes() {
    let overwritten = failure(PLAY, Options::new().program::<Alone<OVERWRITES>>(), |_| {});
    assert_has(&overwritten, "The check `committed-kept` failed");
    let gap = failure(PLAY, Options::new().program::<Alone<LEAVES_A_GAP>>(), |_| {});
    assert_has(&gap, "leave a gap after entry 19");
}

#[test]
fn a_scenario_file_gets_rafts_checks_too() {
    let scenario = r#"
        system = "own"
        [plan]
        cluster = { servers = 1, clients = 1 }
        end = "5 s"
        design = { workload = "lin-kv" }
        generator = { from = "0 s", until = "4 s", every = "100 ms", keys = 1, mix = { write = 1, read = 1 } }
    "#;
    assert_has(&failure(scenario, Options::new().program::<Alone<OVERWRITES>>(), |_| {}), "The check `committed-kept` failed");
}

#[test]
fn a_long_run_goes_on_and_forks_from_its_compressed_steps() {
    simulate(PLAY, Options::new().program::<Alone<CORRECT>>(), |cluster| {
        cluster.run("3 min");
        let length: u64 = cluster.field("n0", "commit");
        assert!(length > 2_500, "{length}");
        // `nemesis` tries faults ahead, so each of these three forks needs a new instance that replays all inputs.
        for _ in 0..3 {
            cluster.nemesis_with("2 s", &["pause", "delay"]);
        }
        cluster.within("5 s", "10 new operations ok");
    });
}
