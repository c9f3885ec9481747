//! Forces a split vote with ordinary actions: the leader restarts, and all election timers fire at once.
//!
//! Whether the vote then splits depends on the logs and on the messages in flight, so each attempt is played on a copy first.

use super::core::{Role, Server, Timer};
use super::{Raft, members};
use netsplit_base::NodeId;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_node::TimerName;
use netsplit_sim::World;
use netsplit_sim::kernel::{Process, timer_item};
use netsplit_sim::plan::Action;
use netsplit_sim::trace::{EventKind, NoTrace};
use netsplit_toolkit::board::ForcedSituation;

/// The number of actions can grow with the square of the number of servers.
const SERVERS_MAX: u16 = 15;
/// The greatest number of message delays that an attempt skips to make the logs equal.
const ROUNDS_MAX: usize = 12;
/// The number of events within which the election must have failed.
const EVENTS_MAX: usize = 5_000;

pub(super) fn forced_situation(world: &World<Raft>) -> ForcedSituation {
    ForcedSituation {
        label: "raft.quick.split",
        needs: &["crash", "restart", "choose", "deliver"],
        obstacle: obstacle(world),
        find,
    }
}

fn obstacle(world: &World<Raft>) -> Option<&'static str> {
    if world.plan().cluster.servers > SERVERS_MAX {
        return Some("raft.quick.split.too-many");
    }
    let voters = running_voters(world);
    (voters.len() < 2 || voters.len() < voters[0].majority()).then_some("raft.quick.split.too-few")
}

fn running_voters(world: &World<Raft>) -> Vec<&Server> {
    let running = members::servers(world).filter(|server| world.process(server.id()) == Process::Running);
    running.filter(|server| members::is_voter(world, server.id())).collect()
}

fn find(run: &dyn Run) -> (Vec<Action>, &'static str) {
    let found = attempt(run, Timing::Natural).or_else(|| attempt(run, Timing::Forced));
    match found {
        Some(actions) if actions.iter().any(|action| matches!(action, Action::Crash(_))) => {
            (actions, "raft.quick.split.restarted")
        }
        Some(actions) => (actions, "raft.quick.split.timed-out"),
        None => (Vec::new(), "raft.quick.split.impossible"),
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Timing {
    /// Messages take their time, except the leader's last ones, which would end a pre-vote.
    Natural,
    /// Replication and the pre-vote complete at once, so that no server has a head start.
    Forced,
}

fn attempt(run: &dyn Run, timing: Timing) -> Option<Vec<Action>> {
    let mut trial = Trial { run: CheckedWorld::<Raft>::of(run)?.clone(), actions: Vec::new() };
    trial.run.set_checking(false);
    if timing == Timing::Forced {
        trial.complete_rounds(ROUNDS_MAX);
    }
    let voters = running_voters(trial.run.world());
    let term = voters.iter().map(|server| server.term()).max()? + 1;
    let has_pre_vote = voters.iter().any(|server| server.config().pre_vote);
    let leaders = Vec::from_iter(voters.iter().filter(|server| server.is_leader()).map(|server| server.id()));
    let voters = Vec::from_iter(voters.iter().map(|server| server.id()));
    for node in leaders {
        if has_pre_vote {
            trial.deliver(Some(node));
        }
        trial.act(Action::Crash(node));
        trial.act(Action::Restart { node, empty: false });
    }
    for node in voters {
        trial.act(Action::Choose(timer_item(node, Timer::Election.index())));
    }
    if timing == Timing::Forced && has_pre_vote {
        // The requests, and then the responses.
        trial.complete_rounds(2);
    }
    trial.splits(term).then_some(trial.actions)
}

/// A copy of the run, and the actions that it has accepted.
struct Trial {
    run: CheckedWorld<Raft>,
    actions: Vec<Action>,
}

impl Trial {
    fn act(&mut self, action: Action) {
        if self.run.act(self.actions.len() as u32, &action, &mut NoTrace).is_ok() {
            self.actions.push(action);
        }
    }

    /// Each round completes the servers' next disk writes and delivers the messages between them.
    fn complete_rounds(&mut self, rounds: usize) {
        for _ in 0..rounds {
            for write in self.run.enabled().iter().filter(|item| item.kind == EventKind::Persisted) {
                self.act(Action::Choose(write.item));
            }
            self.deliver(None);
        }
    }

    /// Delivers those messages of one server, or of all, that would reach another server anyway.
    fn deliver(&mut self, sender: Option<NodeId>) {
        let cluster = self.run.cluster();
        for message in self.run.brief_messages() {
            let is_between_servers = !cluster.is_client(message.from) && !cluster.is_client(message.to);
            let is_blocked =
                message.lost || message.waiting || self.run.world().kernel().links.is_cut((message.from, message.to));
            if is_between_servers && !is_blocked && sender.is_none_or(|sender| sender == message.from) {
                self.act(Action::Choose(message.id));
            }
        }
    }

    /// Plays on, and tells whether this term has several candidates who all give up without a majority of the votes.
    fn splits(&mut self, term: u64) -> bool {
        let mut votes = vec![None; self.run.cluster().nodes()];
        let mut had_rivals = false;
        for _ in 0..EVENTS_MAX {
            let mut candidates = 0;
            for server in members::servers(self.run.world()).filter(|server| server.term() == term) {
                let vote = server.voted_for();
                votes[server.id().index()] = vote;
                if vote.is_some() && votes.iter().filter(|other| **other == vote).count() >= server.majority() {
                    return false;
                }
                candidates += usize::from(matches!(server.role(), Role::Candidate { .. }));
            }
            had_rivals |= candidates > 1;
            if had_rivals && candidates == 0 {
                return true;
            }
            self.run.step(&mut NoTrace);
        }
        false
    }
}
