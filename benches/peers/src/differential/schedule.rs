//! Schedules, each drawn from a seed. They know neither core.

use netsplit_base::random::{Purpose, Sequence};

/// The number of servers, including those outside the first configuration.
pub const SERVERS: usize = 5;
const RANDOM_STEPS: usize = 60;
/// The command that must reach every member after healing.
pub const LAST_COMMAND: u64 = 999;

/// A set of servers. Bit `i` stands for server `i`.
pub type Set = u8;
pub const ALL: Set = (1 << SERVERS) - 1;

pub fn servers(set: Set) -> impl Iterator<Item = usize> {
    (0..SERVERS).filter(move |server| set & 1 << server != 0)
}

#[derive(Clone, Copy, Debug)]
pub struct Settings {
    /// The first this many servers are the first configuration.
    pub voters: usize,
    pub pre_vote: bool,
    pub joint: bool,
}

#[derive(Clone, Copy, Debug)]
pub enum Target {
    /// The leader with the highest term, if there is one.
    Leader,
    Server(usize),
}

#[derive(Clone, Copy, Debug)]
pub enum Change {
    Add(usize),
    AddLearner(usize),
    Remove(usize),
    SetVoters(Set),
}

#[derive(Clone, Copy, Debug)]
pub enum Action {
    /// The server's election timer fires. With `silence`, no follower has heard from its leader for as long.
    Timeout {
        server: usize,
        silence: bool,
    },
    /// The same after a silence, but only if there is no leader.
    TimeoutIfLeaderless(usize),
    /// Every leader sends heartbeats.
    Heartbeat,
    /// Every leader checks its quorum.
    CheckQuorum,
    Write(Target, u64),
    Transfer(usize),
    Change(Change),
    Compact(Target),
    Crash(Target),
    Restart(Set),
    /// Crashes these servers and restarts them at once.
    Reboot(Set),
    /// Cuts the links between these servers and the rest.
    Partition(Set),
    /// Cuts the links between the leader with these servers and the rest.
    PartitionLeader(Set),
    Heal,
    /// The delayed messages are in flight again.
    Release,
}

/// The fate of the messages that are still in flight after a step.
#[derive(Clone, Copy, Debug)]
pub enum Rest {
    InFlight,
    Duplicated,
    Delayed,
    Lost,
}

#[derive(Clone, Copy, Debug)]
pub struct Step {
    pub action: Action,
    /// The number of rounds of writes and deliveries after the action; `None`: until nothing is left.
    pub partial: Option<(u64, Rest)>,
}

pub struct Schedule {
    pub settings: Settings,
    pub steps: Vec<Step>,
}

impl Schedule {
    pub fn new(seed: u64) -> Schedule {
        let mut draws = Draws(Sequence::new(seed, Purpose::Nemesis, 0));
        let settings =
            Settings { voters: 3 + draws.below(3) as usize, pre_vote: draws.below(2) == 0, joint: draws.below(2) == 0 };
        let mut steps = vec![complete(Action::TimeoutIfLeaderless(0))];
        // In one schedule of four, elections overlap and most steps are cut short.
        let stormy = draws.below(4) == 0;
        for command in 1..=RANDOM_STEPS as u64 {
            let action = if stormy && draws.below(2) == 0 { draws.election_action() } else { draws.action(command) };
            let percent = if stormy {
                70
            } else if matches!(action, Action::Heartbeat) {
                5
            } else {
                25
            };
            steps.push(Step { action, partial: draws.partial(percent) });
        }
        steps.extend(healing().into_iter().map(complete));
        Schedule { settings, steps }
    }
}

fn complete(action: Action) -> Step {
    Step { action, partial: None }
}

/// Ends all faults, gives each server three turns to be elected, and writes the last command.
fn healing() -> Vec<Action> {
    let mut actions = vec![Action::Heal, Action::Restart(ALL), Action::Release];
    for turn in 0..3 * SERVERS {
        actions.extend([Action::Heartbeat, Action::CheckQuorum]);
        // At equal rates, a server that cannot win may enter each term just before the one that can. So the last turns grow.
        let timeouts = if turn < 2 * SERVERS { 1 } else { 2 + turn % SERVERS };
        actions.extend(std::iter::repeat_n(Action::TimeoutIfLeaderless(turn % SERVERS), timeouts));
    }
    actions.extend([Action::Write(Target::Leader, LAST_COMMAND), Action::Heartbeat]);
    actions
}

struct Draws(Sequence);

impl Draws {
    fn below(&mut self, bound: u64) -> u64 {
        self.0.range(0, bound - 1)
    }

    fn server(&mut self) -> usize {
        self.below(SERVERS as u64) as usize
    }

    fn set(&mut self) -> Set {
        self.below(1 << SERVERS) as Set
    }

    fn target(&mut self, leader_percent: u64) -> Target {
        if self.below(100) < leader_percent { Target::Leader } else { Target::Server(self.server()) }
    }

    fn action(&mut self, command: u64) -> Action {
        match self.below(100) {
            0..24 => Action::Write(self.target(85), command),
            24..36 => Action::Heartbeat,
            36..44 => Action::Timeout { server: self.server(), silence: self.below(4) > 0 },
            44..56 => Action::TimeoutIfLeaderless(self.server()),
            56..59 => Action::CheckQuorum,
            59..63 => Action::Transfer(self.server()),
            63..70 => Action::Change(self.change()),
            70..76 => Action::Compact(self.target(60)),
            76..81 => Action::Crash(self.target(40)),
            81..88 => Action::Restart(self.set() | self.set()),
            88..91 => Action::Partition(self.set()),
            91..93 => Action::PartitionLeader(self.set() & self.set()),
            93..98 => Action::Heal,
            _ => Action::Release,
        }
    }

    fn election_action(&mut self) -> Action {
        match self.below(8) {
            0..4 => Action::Timeout { server: self.server(), silence: true },
            4 => Action::Reboot(self.set()),
            5 => Action::Partition(self.set()),
            _ => Action::Release,
        }
    }

    fn change(&mut self) -> Change {
        match self.below(6) {
            0 => Change::Add(self.server()),
            1 => Change::AddLearner(self.server()),
            2 | 3 => Change::Remove(self.server()),
            _ => Change::SetVoters(self.set() | 0b11 << self.below(SERVERS as u64 - 1)),
        }
    }

    fn partial(&mut self, percent: u64) -> Option<(u64, Rest)> {
        let rest = [Rest::InFlight, Rest::Duplicated, Rest::Delayed, Rest::Lost][self.below(4) as usize];
        (self.below(100) < percent).then(|| (self.below(5), rest))
    }
}
