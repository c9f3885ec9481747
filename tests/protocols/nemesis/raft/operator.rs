//! An operator who watches the run. A plan cannot know the leader or the members, so its requests would mostly be refused, and
//! its faults would mostly miss the few milliseconds in which a change or a transfer is under way.

use super::plan::{HEALED_US, START_US};
use super::progress::leader;
use super::trial::Trial;
use netsplit_base::NodeId;
use netsplit_base::random::{Purpose, Sequence};
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::run::Run;
use netsplit_raft::core::notes;
use netsplit_sim::plan::{Action, Cut};
use std::collections::BTreeMap;

/// The notes of the moments at which a fault hurts most.
const DELICATE: [&str; 9] = [
    "raft.becomes-leader",
    "raft.promotes",
    "raft.removes",
    "raft.enters-joint",
    "raft.leaves-joint",
    "raft.sends-timeout-now",
    "raft.sends-snapshot",
    "raft.receives-chunk",
    "raft.installs-snapshot",
];

/// Operates and disturbs the cluster until everything is healed.
pub(super) fn work(trial: &mut Trial) {
    let mut draws = Sequence::new(trial.plan.seed, Purpose::Search, 1);
    let gap_us = *draws.pick(&[100 * MS, 300 * MS, SECOND]).expect("three");
    let strike_ppm = *draws.pick(&[0, 50_000, 200_000, 500_000]).expect("four");
    let mut operator = Operator { trial, draws, strike_ppm, agenda: BTreeMap::new(), planned: 0, last_leader: NodeId(0) };
    let mut at_us = START_US;
    while at_us < HEALED_US {
        operator.watch_until(at_us);
        operator.take_turn();
        at_us += operator.draws.range(1, 2 * gap_us);
    }
    operator.watch_until(HEALED_US - 1);
}

struct Operator<'a> {
    trial: &'a mut Trial,
    draws: Sequence,
    /// The chance of a fault at a delicate moment.
    strike_ppm: u32,
    /// The actions to come, by time and number.
    agenda: BTreeMap<(u64, u64), Action>,
    /// The number of actions that were put on the agenda.
    planned: u64,
    last_leader: NodeId,
}

impl Operator<'_> {
    fn watch_until(&mut self, end_us: u64) {
        loop {
            let due_us = self.agenda.keys().next().map(|(at_us, _)| *at_us).filter(|at_us| *at_us <= end_us);
            match self.trial.step(due_us.unwrap_or(end_us)) {
                Some(event) => event.node().into_iter().for_each(|node| self.react(node)),
                None if due_us.is_none() => return,
                None => self.agenda.pop_first().into_iter().for_each(|(_, action)| self.trial.act(action)),
            }
        }
    }

    fn take_turn(&mut self) {
        let asked = leader(self.trial.run.world()).map_or(self.last_leader, |leader| leader.id());
        let any = self.any_server();
        match self.draws.range(0, 9) {
            0 => self.ask("take-snapshot", any, &[]),
            1 | 2 => self.ask("transfer-leadership", asked, &[any]),
            3 if self.strike_ppm > 0 => self.strike(any),
            4 if self.draws.chance(self.strike_ppm) => self.secede(asked),
            _ => self.change(asked),
        }
    }

    /// Reacts to the notes of the last event, which happened at `node`.
    fn react(&mut self, node: NodeId) {
        let noted = self.trial.latest_notes();
        let [is_elected, hands_over] =
            [&notes::BECOMES_LEADER, &notes::SENDS_TIMEOUT_NOW].map(|own| noted.iter().any(|kind| std::ptr::eq(*kind, own)));
        if hands_over && self.draws.chance(250_000) {
            self.deafen(node);
        } else if noted.iter().any(|kind| DELICATE.contains(&kind.key)) && self.draws.chance(self.strike_ppm) {
            self.strike(node);
        }
        if is_elected {
            self.probe(node);
            self.last_leader = node;
            if self.draws.chance(self.strike_ppm) {
                self.secede(node);
            } else if self.draws.chance(300_000) {
                self.change(node);
            }
        }
    }

    /// Looks for a stale read around an election: at the new leader at once, or at the previous one after a write.
    fn probe(&mut self, leader: NodeId) {
        match self.draws.range(0, 2) {
            0 => self.after(0, self.trial.request(0, "get", &[], Some(leader))),
            1 => {
                self.after(0, self.trial.request(0, "put", &[1_000_000 + self.planned], Some(leader)));
                let delay_us = self.draws.range(10 * MS, 60 * MS);
                self.after(delay_us, self.trial.request(1, "get", &[], Some(self.last_leader)));
            }
            _ => {}
        }
    }

    /// Asks a server for a change that fits its configuration, as far as one does.
    fn change(&mut self, asked: NodeId) {
        let server = self.trial.run.world().core(asked).as_server().expect("a server");
        let mut all = self.servers();
        self.draws.shuffle(&mut all);
        let (voters, others): (Vec<NodeId>, Vec<NodeId>) = all.iter().partition(|node| server.voters().contains(**node));
        let (old, new) = (voters[0], others.first().copied());
        match (self.draws.range(0, 9), new) {
            (0..=2, Some(new)) => self.ask("add-server", asked, &[new]),
            (3, Some(new)) => self.ask("add-learner", asked, &[new]),
            (4 | 5, Some(new)) => self.ask("replace-server", asked, &[old, new]),
            (6 | 7, _) => {
                let count = self.draws.range(1, all.len() as u64) as usize;
                self.ask("set-voters", asked, &all[..count]);
            }
            (8, _) => self.ask("remove-server", asked, &[asked]),
            _ => self.ask("remove-server", asked, &all[..1]),
        }
    }

    fn ask(&mut self, verb: &str, node: NodeId, servers: &[NodeId]) {
        let args = servers.iter().map(|server| u64::from(server.0) + 1).collect();
        self.trial.act(Action::System { verb: verb.to_owned(), node, args, text: String::new() });
        self.react(node);
    }

    /// Crashes or pauses a server, or separates it and some companions from the other servers. Clients reach both sides.
    fn strike(&mut self, node: NodeId) {
        let inward = self.links_into_side_of(node);
        let both = both_ways(&inward);
        let (begin, end) = match self.draws.range(0, 7) {
            0 => (Action::Crash(node), Action::Restart { node, empty: false }),
            1 => (Action::Pause(node), Action::Resume(node)),
            2 => (Action::Hold(both.clone()), Action::Release(both)),
            3 => (Action::Cut(Cut::Links(inward.clone())), Action::Heal(inward)),
            _ => (Action::Cut(Cut::Links(both.clone())), Action::Heal(both)),
        };
        let delay_us = *self.draws.pick(&[0, 0, 2 * MS, 10 * MS]).expect("four");
        let longest_us = *self.draws.pick(&[20 * MS, 500 * MS, SECOND]).expect("three");
        let lasts_us = self.draws.range(longest_us / 2, longest_us);
        self.after(delay_us, begin);
        self.after(delay_us + lasts_us, end);
    }

    /// Replaces all partitions with one around a leader, and asks that leader to remove a server of the other side. Two leaders
    /// in a row then have different configurations.
    fn secede(&mut self, leader: NodeId) {
        let inward = self.links_into_side_of(leader);
        self.trial.act(Action::Heal(Vec::new()));
        self.trial.act(Action::Cut(Cut::Links(both_ways(&inward))));
        self.after(SECOND, Action::Heal(both_ways(&inward)));
        self.ask("remove-server", leader, &[inward[0].0]);
    }

    /// Keeps a leader from hearing of its successor for longer than a lease.
    fn deafen(&mut self, leader: NodeId) {
        let inward: Vec<_> = self.servers().into_iter().filter(|other| *other != leader).map(|other| (other, leader)).collect();
        self.after(0, Action::Cut(Cut::Links(inward.clone())));
        self.after(200 * MS, Action::Heal(inward));
    }

    /// The links into a random side that has this server and at most half of the others.
    fn links_into_side_of(&mut self, node: NodeId) -> Vec<(NodeId, NodeId)> {
        let mut others: Vec<NodeId> = self.servers().into_iter().filter(|other| *other != node).collect();
        self.draws.shuffle(&mut others);
        let companions = self.draws.range(0, others.len() as u64 / 2) as usize;
        let side: Vec<NodeId> = others.drain(..companions).chain([node]).collect();
        others.iter().flat_map(|other| side.iter().map(|own| (*other, *own))).collect()
    }

    fn after(&mut self, delay_us: u64, action: Action) {
        self.agenda.insert((self.trial.run.now_us() + delay_us, self.planned), action);
        self.planned += 1;
    }

    fn servers(&self) -> Vec<NodeId> {
        (0..self.trial.plan.cluster.servers).map(NodeId).collect()
    }

    fn any_server(&mut self) -> NodeId {
        NodeId(self.draws.range(0, u64::from(self.trial.plan.cluster.servers) - 1) as u16)
    }
}

fn both_ways(links: &[(NodeId, NodeId)]) -> Vec<(NodeId, NodeId)> {
    links.iter().flat_map(|(from, to)| [(*from, *to), (*to, *from)]).collect()
}
