//! The map's switches do what they say, and a second click undoes the first.

use crate::support::runs::{at, run};
use netsplit_base::NodeId;
use netsplit_base::time::SECOND;
use netsplit_contract::run::Run;
use netsplit_router::ENTRY;
use netsplit_router::traffic::{PLACES, Traffic, traffic_of};
use netsplit_sim::plan::{Action, Plan};
use netsplit_sim::trace::NoTrace;
use netsplit_toolkit::controls::{Change, Switch};
use netsplit_words::Lang;

/// Regions in Virginia, Ireland and Tokyo; checkers in Virginia, California, Oregon and Ireland; users in Paris and Ohio.
fn plan() -> Plan {
    let mut plan = Plan::new("router", 9, 1);
    plan.cluster.clients = 2;
    plan
}

fn switches(run: &dyn Run, plan: &Plan) -> Vec<Switch> {
    let boards = ENTRY.playground.boards.iter().filter(|board| board.view == "map");
    boards.flat_map(|board| (board.groups)(run, plan, Lang::En)).flat_map(|group| group.switches).collect()
}

/// The traffic after 200 s, with the first switch for each command clicked at the start.
fn after(commands: &[&str]) -> Traffic {
    let mut plan = plan();
    for command in commands {
        let switch = switches(&*run(&plan, SECOND), &plan).into_iter().find(|switch| switch.command == *command);
        match switch.and_then(|switch| switch.change).expect(command) {
            Change::Action(action) => plan.faults.push(at(100, action)),
            Change::Plan(changed) => plan = *changed,
        }
    }
    traffic_of(&*run(&plan, 200 * SECOND)).expect("a router")
}

#[test]
fn every_fault_switch_turns_on_and_off_while_the_run_is_paused() {
    let plan = plan();
    let start = run(&plan, SECOND);
    let action = |switch: &Switch| -> Option<Action> {
        if let Some(Change::Action(action)) = &switch.change { Some(action.clone()) } else { None }
    };
    let faults = switches(&*start, &plan).iter().filter_map(action).count();
    assert_eq!(faults, 3 * 4 + 3 * 4 + 4);
    for at in 0..faults {
        let mut run = start.clone();
        for (n, on) in [(0, true), (1, false)] {
            let switch = switches(&*run, &plan).remove(at);
            run.act(n, &action(&switch).expect("it is enabled"), &mut NoTrace).expect("it is accepted");
            assert_eq!(switches(&*run, &plan)[at].on, on, "{}", switch.command);
        }
    }
}

#[test]
fn blind_checkers_and_broken_links_cost_votes_and_requests() {
    let traffic = after(&["Blind checker Oregon", "Break the link to Ireland", "Break the link to Ohio"]);
    let health: Vec<&[bool]> = traffic.regions.iter().map(|region| &*region.health).collect();
    assert_eq!(health, [[true, true, false, false], [false, true, false, true], [true, true, false, true]]);
    assert!(traffic.regions[0].is_healthy && traffic.regions[0].rate.errors > 0);
}

#[test]
fn other_regions_keep_their_places_and_faults_when_one_is_added_or_removed() {
    let traffic =
        after(&["Crash Tokyo", "Drain Virginia", "Drain Ireland", "Add a region in Paris", "Remove the region in Virginia"]);
    let regions: Vec<_> = traffic.regions.iter().map(|at| (PLACES[usize::from(at.place)].name, at.runs, at.is_drained)).collect();
    assert_eq!(regions, [("Ireland", true, true), ("Tokyo", false, false), ("Paris", true, false)]);
    assert_eq!((traffic.checkers.len(), traffic.users[0].node, traffic.regions[2].rate.requests), (4, NodeId(9), 200));
}
