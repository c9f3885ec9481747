//! Runs in Node. The README says how to run it in a browser.

use netsplit::contract::inspect::{NodeStatus, Status};
use netsplit::timeline::{Config, Session};
use netsplit::{base::NodeId, scenario::library, sim::plan::Action, systems};

#[wasm_bindgen_test::wasm_bindgen_test]
fn raft_replaces_a_crashed_leader() {
    let playground = library::compiled("raft/play").unwrap().unwrap();
    let mut session = Session::open(playground.plan, Config::default(), systems::open).unwrap();
    session.seek_time(1_000_000); // microseconds
    let first_leader = leader(&session);
    session.act(Action::Crash(first_leader)).unwrap();
    session.seek_time(3_000_000);

    assert_ne!(leader(&session), first_leader);
    assert!(session.run().verdicts().iter().all(|check| check.status != Status::Violated));
}

fn leader(session: &Session) -> NodeId {
    let nodes = session.run().nodes();
    let mut running = nodes.iter().filter(|node| node.status == NodeStatus::Running);
    running.find(|node| node.role.name() == "leader").unwrap().id
}
