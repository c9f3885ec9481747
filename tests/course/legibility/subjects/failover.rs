//! The Leases view under the reader's own faults: a lock on Raft, and free play.

use super::clocks::{free_play, legible, seek_ms};
use crate::legibility::decisive::shows;
use crate::support::lab::lab_of;
use crate::support::scenarios::plan_with_steps;
use netsplit_base::NodeId;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::{Form, Role, Scene};
use netsplit_lock::Locks;
use netsplit_lock::core::role::Role as LockRole;
use netsplit_sim::kernel::Process;
use netsplit_sim::plan::{Action, Cut, Plan};

fn lesson(ttl_us: i64) -> Plan {
    let mut plan = plan_with_steps("lock/raft-leader-crash");
    plan.settings.iter_mut().filter(|setting| setting.name == "ttl_us").for_each(|setting| setting.value = ttl_us);
    plan
}

fn spoken(scene: &Scene, id: &str) -> String {
    scene.find(id).and_then(|shape| shape.label.clone()).expect("it has a lane")
}

/// The number of renewals in a server's log.
fn slivers(scene: &Scene, node: u16) -> usize {
    let (_, top, _, bottom) = scene.find(&format!("node:{node}")).expect("it has a lane").bounds();
    let hued = scene.shapes.iter().filter(|shape| matches!(shape.fill, Some(Role::Epoch(_))));
    hued.filter(|shape| matches!(shape.form, Form::Rect { at, width: 5.0, .. } if (top..bottom).contains(&at.y))).count()
}

/// The end of the holder's lease by the timer in the leader's core, if a running server has one.
fn lease_ends_us(run: &dyn Run) -> Option<u64> {
    let world = CheckedWorld::<Locks>::of(run).expect("a run of locks").world();
    let now_us = world.kernel().now_us();
    for node in (0..world.plan().cluster.servers).map(NodeId) {
        let (LockRole::Replica(replica), Process::Running) = (world.core(node), world.process(node)) else { continue };
        let table = replica.table().expect("a table of locks");
        let Some(holder) = table.names().find_map(|name| table.queue(name).first()) else { continue };
        let clock = world.kernel().node(node).expect("a server").clock;
        if let Some(left_us) = replica.left_us(holder.lease, clock.read(now_us)) {
            return Some(now_us + clock.true_delay(left_us));
        }
    }
    None
}

#[test]
fn the_time_left_is_that_of_the_leaders_timer() {
    let mut lab = lab_of(lesson(1_000_000));
    let mut gaps = 0;
    for at_ms in (2_700..3_700).step_by(70) {
        seek_ms(&mut lab, at_ms);
        let timer = lease_ends_us(lab.run().session().run());
        let scene = lab.scene("leases", &ViewOptions::sized(1026.0, 434.0)).expect("the view exists");
        let wanted = timer.map_or("No leader".to_owned(), |end_us| format!("{} ms", (end_us + 500) / 1_000 - at_ms));
        assert!(shows(&scene, &wanted, true), "{at_ms} ms: {wanted}");
        gaps += usize::from(timer.is_none());
    }
    assert!(gaps > 0);
    seek_ms(&mut lab, 5_700);
    assert!(legible(&lab, "leases", "failover.one-second").iter().all(|scene| shows(scene, "Only the timer is lost", true)));
}

#[test]
fn a_server_that_is_cut_off_misses_renewals_and_keeps_the_old_holder() {
    let mut lab = lab_of(lesson(4_000_000));
    seek_ms(&mut lab, 3_500);
    lab.act(Action::Cut(Cut::Isolate(NodeId(4)))).expect("it is allowed");
    seek_ms(&mut lab, 6_000);
    let [scene, ..] = legible(&lab, "leases", "failover.cut");
    assert_eq!([0, 2, 4].map(|node| slivers(&scene, node)), [3, 1, 1]);
    seek_ms(&mut lab, 10_000);
    let [scene, ..] = legible(&lab, "leases", "failover.handover");
    assert_eq!(["node:0", "node:4"].map(|id| spoken(&scene, id).contains("lock: client 2")), [true, false]);
}

#[test]
fn the_variants_and_nine_servers_can_be_read() {
    for id in ["raft-keep-alive-alone", "raft-keep-alive-ignored", "raft-follower-expires", "raft-no-guid"] {
        let mut lab = lab_of(plan_with_steps(&format!("lock/{id}")));
        seek_ms(&mut lab, 8_000);
        legible(&lab, "leases", &format!("failover.{id}"));
    }
    let text = "system = 'lock'\n[plan]\ncluster = { servers = 10, clients = 2 }\nend = '9 s'\nsettings = { raft = 1, ttl_us = 2000000 }\n\
                operations = [{ at = '1 s', client = 'client 1', ask = 'acquire x' }]\n\
                faults = [{ at = '2 s', do = { crash = 'client 1' } }]";
    let mut lab = lab_of(netsplit_scenario::file::read("nine.toml", text).expect("it compiles").1.plan);
    seek_ms(&mut lab, 4_500);
    let [scene, ..] = legible(&lab, "leases", "failover.nine");
    assert!(spoken(&scene, "node:8").contains("lock: client 1") && shows(&scene, "Lease expires", true));
}

#[test]
fn free_play_shows_a_partition_and_a_crash_at_once() {
    let mut lab = free_play("lock");
    seek_ms(&mut lab, 1_500);
    lab.act(Action::Cut(Cut::Islands(vec![vec![NodeId(0), NodeId(1)]]))).expect("it is allowed");
    let cut = legible(&lab, "leases", "lock-free.cut");
    seek_ms(&mut lab, 2_000);
    lab.act(Action::Crash(NodeId(2))).expect("it is allowed");
    let crashed = legible(&lab, "leases", "lock-free.crash");
    seek_ms(&mut lab, 5_000);
    let later = legible(&lab, "leases", "lock-free.later");
    assert!(cut.iter().all(|scene| shows(scene, "S1 and S2 cut off", true)));
    for scene in crashed.iter().chain(&later) {
        assert!(shows(scene, "S1 and S2 cut off", true) || shows(scene, "Partition", true), "{}", scene.width);
        assert!(spoken(scene, "node:2").contains("2.000 s: Crashed"), "{}", scene.width);
    }
}
