//! The world as a state of a systematic search: which runs have equal state fingerprints.

use netsplit_base::ids::PlaceKind;
use netsplit_base::{Encoder, EventId, NodeId};
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_node::TimerName;
use netsplit_raft::Raft;
use netsplit_raft::core::Timer;
use netsplit_sim::kernel::timer_item;
use netsplit_sim::plan::{Action, Plan, Setting};
use netsplit_sim::trace::NoTrace;

const S1: NodeId = NodeId(0);
const S2: NodeId = NodeId(1);
const S3: NodeId = NodeId(2);

/// A search in which one says by name what happens next.
#[derive(Clone)]
struct Story(CheckedWorld<Raft>);

impl Story {
    /// Three servers that have started.
    fn new() -> Story {
        let mut plan = Plan::new("raft", 3, 1);
        plan.settings.push(Setting { name: "pre_vote".into(), value: 0 });
        let mut story = Story(CheckedWorld::<Raft>::open(&plan).unwrap());
        story.0.act(0, &Action::StopDrawing, &mut NoTrace).unwrap();
        for _ in 0..3 {
            story.0.step_with(&mut NoTrace).unwrap();
        }
        story
    }

    fn item(&mut self, wanted: impl Fn(EventId) -> bool) -> bool {
        let last = self.0.enabled().into_iter().filter(|enabled| wanted(enabled.item)).max_by_key(|enabled| enabled.item);
        let Some(last) = last else { return false };
        self.0.act(0, &Action::Choose(last.item), &mut NoTrace).is_ok()
    }

    /// A server's election timer runs out, and its vote for itself is on disk.
    fn campaigns(&mut self, node: NodeId) {
        assert!(self.item(|id| id == timer_item(node, Timer::Election.index())));
        self.syncs(node);
    }

    fn syncs(&mut self, node: NodeId) {
        while self.item(|id| id.place().kind() == PlaceKind::Disk && id.place().node() == node) {}
    }

    /// The message that was sent last on a link arrives.
    fn hears(&mut self, to: NodeId, from: NodeId) {
        let on_link = |id: EventId| id.place().kind() == PlaceKind::Link && (id.place().node(), id.place().to()) == (from, to);
        assert!(self.item(on_link), "{to:?} hears {from:?}");
    }

    /// A server campaigns, and S3 gives it its vote.
    fn is_elected(&mut self, node: NodeId) {
        self.campaigns(node);
        self.hears(S3, node);
        self.syncs(S3);
        self.hears(node, S3);
        assert!(self.0.world().core(node).as_server().unwrap().is_leader());
    }

    /// Everybody loses everything, and so does the network.
    fn forget_all(&mut self) {
        for node in [S1, S2, S3] {
            self.0.act(0, &Action::Crash(node), &mut NoTrace).unwrap();
        }
        while self.0.step_with(&mut NoTrace).is_some() {}
        for node in [S1, S2, S3] {
            self.0.act(0, &Action::Restart { node, empty: true }, &mut NoTrace).unwrap();
        }
    }

    /// The world's state alone, and the state fingerprint, which has the property monitors in it.
    fn states(&self) -> (Vec<u8>, netsplit_base::Fingerprint) {
        let mut world = Encoder::new();
        self.0.world().encode_state(&mut world);
        (world.bytes().to_vec(), self.0.state_fingerprint())
    }
}

#[test]
fn states_with_equal_nodes_differ_if_their_monitors_do() {
    let after = |leader: NodeId| {
        let mut story = Story::new();
        story.is_elected(leader);
        story.forget_all();
        story
    };
    let ((mut one, mut other), again) = ((after(S1), after(S2)), after(S1));
    assert_eq!(one.states().0, other.states().0, "nobody and nothing remembers who led term 1");
    assert_ne!(one.states().1, other.states().1, "but the checkers do");
    assert_eq!(one.states(), again.states());
    // And rightly: the same choices lead to different verdicts.
    one.is_elected(S1);
    other.is_elected(S1);
    assert_eq!(one.states().0, other.states().0);
    assert_eq!((one.0.violation_count(), other.0.violation_count()), (0, 1), "{:?}", other.0.verdicts());
}

#[test]
fn elections_that_commute_leave_the_same_monitors() {
    // S1 asks for votes in term 1, S2 in term 2; S3 has voted for both, and its answers are on the way.
    let mut story = Story::new();
    story.campaigns(S1);
    story.hears(S3, S1);
    story.syncs(S3);
    story.campaigns(S2);
    story.campaigns(S2);
    story.hears(S3, S2);
    story.syncs(S3);
    // S3 waits for an election timeout: then both answers are late, and no order of them takes longer than the other.
    assert!(story.item(|id| id == timer_item(S3, Timer::Election.index())));
    let after = |order: [NodeId; 2]| {
        let mut story = story.clone();
        order.into_iter().for_each(|leader| story.hears(leader, S3));
        let leads = |node| story.0.world().core(node).as_server().is_some_and(|server| server.is_leader());
        assert!(leads(S1) && leads(S2), "one of term 1, one of term 2");
        story.states()
    };
    // Index 1 is seen first in term 1, or first in term 2.
    assert_eq!(after([S1, S2]), after([S2, S1]));
}

#[test]
fn a_state_is_the_same_however_long_it_took() {
    let after = |detours: usize| {
        let mut story = Story::new();
        story.is_elected(S1);
        for _ in 0..detours {
            // The heartbeats arrive and are answered, and S1 keeps leading; nobody knows more than before.
            assert!(story.item(|id| id == timer_item(S1, Timer::Heartbeat.index())));
            for (to, from) in [(S2, S1), (S3, S1)] {
                while story.item(|id| id.place().kind() == PlaceKind::Link && id.place().to() == to) {}
                story.syncs(to);
                while story.item(|id| id.place().kind() == PlaceKind::Link && id.place().to() == from) {}
            }
            story.syncs(S1);
            while story.item(|id| id.place().kind() == PlaceKind::Link) {}
            assert!(story.item(|id| id == timer_item(S1, Timer::CheckQuorum.index())));
        }
        story.states()
    };
    assert_ne!(after(0), after(3));
    assert_eq!(after(3), after(4));
}

#[test]
fn the_order_of_a_heartbeat_and_a_timer_changes_the_state_only_if_it_changes_a_vote() {
    // S1 leads, and keeps leading after a while; S2 hears from it before that or after it.
    let after = |late: bool| {
        let mut story = Story::new();
        story.is_elected(S1);
        story.hears(S3, S1);
        story.syncs(S3);
        story.hears(S1, S3);
        for hears in [!late, late] {
            if hears {
                story.hears(S2, S1);
                story.syncs(S2);
            } else {
                assert!(story.item(|id| id == timer_item(S1, Timer::CheckQuorum.index())));
            }
        }
        story
    };
    let (mut early, mut late) = (after(false), after(true));
    let are_equal = early.states() == late.states();
    // S3 gets the vote of S2 only if the leader has been silent for the least election timeout.
    let votes_for_s3 = |story: &mut Story| {
        story.campaigns(S3);
        story.hears(S2, S3);
        story.0.world().core(S2).as_server().expect("a server").voted_for() == Some(S3)
    };
    assert_eq!(are_equal, votes_for_s3(&mut early) == votes_for_s3(&mut late));
}
