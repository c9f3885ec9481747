//! Only an action that ends or lessens a fault makes the card forget the requests that have failed.

use super::presses::{open, seek};
use netsplit_base::{NodeId, RunSide};
use netsplit_contract::system::CheckedWorld;
use netsplit_lab::inspect::availability::Availability;
use netsplit_lab::playback::Playback;
use netsplit_raft::Raft;
use netsplit_sim::plan::{Action, ChannelPatch, ChannelRule, ClockAct, Cut, DiskAct};
use netsplit_words::Lang;

const S1: NodeId = NodeId(0);

fn loss(percent: u32) -> Action {
    let set = ChannelPatch { loss_ppm: Some(percent * 10_000), ..ChannelPatch::default() };
    Action::Channel(ChannelRule { select: Default::default(), set })
}

fn slow(service_us: u64) -> Action {
    Action::Slow { node: S1, service_us, queue: 100 }
}

fn clock(act: ClockAct) -> Action {
    Action::Clock { node: S1, act }
}

fn disk(act: DiskAct) -> Action {
    Action::Disk { node: S1, act }
}

fn split(side: &[u16]) -> Action {
    Action::Cut(Cut::Islands(vec![side.iter().copied().map(NodeId).collect()]))
}

fn card(lab: &Playback) -> String {
    Availability::of(lab.run()).service(RunSide::First).expect("it has a card").headline
}

/// A playground that has lost 90 % of its messages for 15 s.
fn in_outage(id: &str) -> Playback {
    let mut lab = open(id, None, Lang::En);
    seek(&mut lab, 2_000_000);
    lab.act(loss(90)).expect("it applies");
    seek(&mut lab, 17_000_000);
    lab
}

#[test]
fn a_worse_fault_ends_no_outage() {
    for id in ["rpc/play", "commit/play", "store/play", "region/play"] {
        for worse in [vec![loss(95)], vec![Action::ResetChannels, loss(95)], vec![slow(1_000)], vec![Action::Heal(Vec::new())]] {
            let mut lab = in_outage(id);
            let before = card(&lab);
            lab.act_all(worse.clone()).expect("it applies");
            assert_eq!(card(&lab), before, "{id}: {worse:?}");
        }
    }
}

#[test]
fn only_a_smaller_fault_is_a_repair() {
    let heal = || Action::Heal(Vec::new());
    for (fault, worse, better) in [
        (loss(90), vec![loss(95)], vec![loss(10)]),
        (loss(90), vec![Action::ResetChannels, loss(90)], vec![Action::ResetChannels]),
        (slow(1_000), vec![slow(2_000)], vec![slow(0)]),
        (clock(ClockAct::Rate(1_000)), vec![clock(ClockAct::Rate(-2_000))], vec![clock(ClockAct::Rate(0))]),
        (clock(ClockAct::Jump(900_000)), vec![clock(ClockAct::Jump(1))], vec![clock(ClockAct::Jump(-900_000))]),
        (disk(DiskAct::Fsync(9_000, 9_000)), vec![disk(DiskAct::Full(true))], vec![disk(DiskAct::Fsync(1, 1))]),
        (split(&[0]), vec![heal(), split(&[0, 1])], vec![heal()]),
        (split(&[0, 1]), vec![heal(), split(&[0, 1])], vec![heal(), split(&[0])]),
    ] {
        for (actions, repaired_us) in [(worse, 0), (better, 3_000_000)] {
            let mut lab = open("raft/play", None, Lang::En);
            seek(&mut lab, 2_000_000);
            lab.act(fault.clone()).expect("it applies");
            seek(&mut lab, 3_000_000);
            lab.act_all(actions.clone()).expect("it applies");
            let world = CheckedWorld::<Raft>::of(lab.run().session().run()).expect("it is Raft").world();
            assert_eq!(world.kernel().repairs.latest_us(), repaired_us, "{fault:?}, then {actions:?}");
        }
    }
}
