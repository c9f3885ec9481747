//! One write in a replicated log and one election: the facts, their tally, and the callout that explains it.

use netsplit_base::NodeId;
use netsplit_contract::inspect::OperationView;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::callout::Callout;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::scene::Role;
use netsplit_drawing::tally::{Count, Mark, Quorum, Tally};
use netsplit_drawing::value::ValueState;
use netsplit_words::{self as words, render};

/// The facts about one write and one election.
#[derive(Debug)]
pub struct Majorities {
    pub write: Option<Write>,
    /// The election that follows the write or, until there is one, the copies that the leader counted.
    pub group: Option<Group>,
    /// The voters of another leader of the group's epoch.
    pub rival: Option<Group>,
    /// The servers that count toward a majority.
    pub voters: Vec<NodeId>,
    pub servers: u16,
    /// The links whose messages were all dropped after their sender, which is still down, had crashed.
    pub emptied: Vec<(NodeId, NodeId)>,
    pub fact: Option<(NodeId, Fact)>,
    /// True if further requests are planned.
    pub is_busy: bool,
    /// In a playground, a request of each client. In a lesson, only the reader's, while it waits.
    pub requests: Vec<Request>,
}

/// The time from which an open request is overdue, microseconds.
pub const OVERDUE_US: u64 = 300_000;

/// The request that stands beside a client.
#[derive(Debug)]
pub struct Request {
    pub operation: OperationView,
    /// `x = 7`; `None` for a read.
    pub write: Option<String>,
    /// The epoch of its entry, if a log has one.
    pub epoch: Option<u64>,
    pub is_readers: bool,
    /// True if a fault or a repair has followed its result.
    pub is_outdated: bool,
}

/// The write that the picture follows: the last acknowledged one, or a newer one in a run without steady traffic.
#[derive(Debug)]
pub struct Write {
    /// `x = 7`.
    pub text: String,
    pub client: NodeId,
    pub index: u64,
    pub epoch: u64,
    pub is_acknowledged: bool,
    /// The servers that have it.
    pub holders: Vec<NodeId>,
}

/// The servers that a leader or a candidate counted.
#[derive(Debug)]
pub struct Group {
    pub stage: Stage,
    pub leader: NodeId,
    pub epoch: u64,
    pub members: Vec<NodeId>,
    /// The number of voters at the time of the count; 0 in a joint configuration, which has two majorities.
    pub voters: usize,
    /// The servers that refused their vote because the candidate's log is behind.
    pub refusers: Vec<NodeId>,
}

/// The subject of a count, and its progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stage {
    PreVote,
    Election,
    /// The leader has won, and has committed nothing yet.
    JustElected,
    Elected,
    /// The members have confirmed the write, and are too few.
    Replicating,
    /// The members' confirmations committed the write.
    Committed,
}

/// The most notable fact about one server.
#[derive(Debug)]
pub enum Fact {
    /// It voted for both leaders of an epoch.
    VotedTwice { has_crashed: bool },
    /// It has the write, and voted for a leader that lacks it.
    VotedBlindly { compares_logs: bool },
    /// It leads without the write, which none of its voters has.
    Lacks,
    /// It has the write, and refused a candidate.
    Refused,
    /// It has the write and voted for the new leader. The other server lacks the write.
    Guards(Option<NodeId>),
    /// It is one of these running servers, which the acknowledged write has not reached.
    Lags(Vec<NodeId>),
}

/// The number of positions in a [`LogEnd`].
pub const END_POSITIONS: u64 = 4;

/// The last positions of a server's log.
#[derive(Debug)]
pub struct LogEnd {
    pub server: NodeId,
    /// One row of cells, or two for a traitor with two faces.
    pub faces: Vec<Vec<EndCell>>,
}

/// One position of a [`LogEnd`].
#[derive(Debug)]
pub struct EndCell {
    /// `None` if the entry is missing or in a snapshot.
    pub epoch: Option<u64>,
    /// The traitor's face (1 or 2) that has the entry, if the other face lacks it.
    pub face: Option<u8>,
    pub look: ValueState,
}

/// The words of the tally and the callout.
struct Words<'a>(Actors<'a>);

impl ViewFrame for Words<'_> {
    const WORDS: &'static str = "majorities.";

    fn actors(&self) -> Actors<'_> {
        self.0
    }
}

impl Words<'_> {
    fn share(&self, n: usize, of: usize) -> Count {
        Count::share(n, of, self.say("count", &[("n", &n.to_string()), ("of", &of.to_string())]))
    }

    /// A remark on a majority of this size, in full and in short.
    fn remark(&self, key: &str, majority: u64) -> [String; 2] {
        [self.numbered(key, majority), self.numbered(&[key, ".short"].concat(), majority)]
    }
}

impl Majorities {
    pub fn stage(&self) -> Option<Stage> {
        self.group.as_ref().map(|group| group.stage)
    }

    /// The write's holders above the group, or two leaders' voters. `None` before the first election.
    pub fn tally(&self, actors: Actors<'_>) -> Option<Tally> {
        let words = Words(actors);
        let names = (0..self.servers).map(|server| words.name(NodeId(server))).collect();
        let first = self.rival.as_ref().map(|rival| self.counted(&words, rival));
        let first = first.or_else(|| self.write.as_ref().map(|write| self.holders(&words, write)));
        let mut rows = first.into_iter().chain(self.group.iter().map(|group| self.counted(&words, group)));
        let [remark, short_remark] = self.remark(&words);
        Some(Tally { names, upper: rows.next()?, lower: rows.next(), remark, short_remark })
    }

    /// The callout, and the server that it is about.
    pub fn callout(&self, actors: Actors<'_>) -> Option<(NodeId, Callout)> {
        let (words, (server, fact)) = (Words(actors), self.fact.as_ref()?);
        let (title, reason, others) = match fact {
            Fact::VotedTwice { has_crashed: true } => ("twice", "twice.forgot", &[][..]),
            Fact::VotedTwice { has_crashed: false } => ("twice", "twice.both", &[][..]),
            Fact::VotedBlindly { compares_logs: false } => ("blind", "blind.unchecked", &[][..]),
            Fact::VotedBlindly { compares_logs: true } => ("blind", "blind.lacks", &[][..]),
            Fact::Lacks => ("lacks", "lacks.voters", &[][..]),
            Fact::Refused => ("refused", "refused.behind", &[][..]),
            Fact::Guards(None) => ("guards", "guards.any", &[][..]),
            Fact::Guards(other) => ("guards", "guards.one", other.as_slice()),
            Fact::Lags(servers) => ("lags", "lags.reason", &servers[..]),
        };
        let [leader, rival] =
            [&self.group, &self.rival].map(|it| it.as_ref().map(|it| words.name(it.leader)).unwrap_or_default());
        let epoch = words::epoch(words.lang(), actors.names.system, self.group.as_ref().map_or(0, |group| group.epoch));
        let args = [
            ("node", &*words.name(*server)),
            ("write", self.write.as_ref().map_or("", |write| &write.text)),
            ("leader", &leader),
            ("rival", &rival),
            ("epoch", &epoch),
            ("others", &render::nodes(words.lang(), others, actors.names.nodes)),
            ("n", &others.len().to_string()),
        ];
        let is_violated = matches!(fact, Fact::VotedTwice { .. } | Fact::VotedBlindly { .. } | Fact::Lacks);
        Some((*server, Callout { is_violated, ..Callout::new(words.say(title, &args), words.say(reason, &args)) }))
    }

    fn holders(&self, words: &Words<'_>, write: &Write) -> Quorum {
        let value = write.text.split_once(" = ").map_or("", |(_, value)| value);
        let count = words.share(self.count(&write.holders), self.voters.len());
        let row = self.row(words.say("has", &[("write", &write.text)]), count, write.epoch, &write.holders, &[]);
        Quorum { value: Some(value.to_owned()), ..row }
    }

    fn counted(&self, words: &Words<'_>, group: &Group) -> Quorum {
        let key = match group.stage {
            Stage::PreVote => "pre-votes",
            Stage::Election => "votes",
            Stage::JustElected | Stage::Elected => "elected",
            Stage::Replicating => "confirmed",
            Stage::Committed => "confirmed-first",
        };
        let title = words.say(key, &[("leader", &words.name(group.leader))]);
        let count = if group.voters == 0 { Count::default() } else { words.share(group.members.len(), group.voters) };
        self.row(title, count, group.epoch, &group.members, &group.refusers)
    }

    fn row(&self, title: String, count: Count, epoch: u64, members: &[NodeId], refusers: &[NodeId]) -> Quorum {
        let mark = |server| match (members.contains(&server), refusers.contains(&server)) {
            (true, _) => Mark::In,
            (false, true) => Mark::Refused,
            (false, false) => Mark::Out,
        };
        let marks = (0..self.servers).map(NodeId).map(mark).collect();
        let hue = if epoch == 0 { Role::Muted } else { Role::epoch(epoch) };
        Quorum { title, count, hue, value: None, marks }
    }

    fn count(&self, servers: &[NodeId]) -> usize {
        servers.iter().filter(|server| self.voters.contains(server)).count()
    }

    /// The sentence below the rows, in full and in short.
    fn remark(&self, words: &Words<'_>) -> [String; 2] {
        let Some(group) = self.group.as_ref().filter(|group| group.voters > 0) else { return Default::default() };
        let needed = group.voters / 2 + 1;
        let first = self.rival.as_ref().map(|rival| &rival.members).or(self.write.as_ref().map(|write| &write.holders));
        let key = match group.stage {
            Stage::PreVote => "pre-vote",
            Stage::Election => "needs-votes",
            Stage::Replicating => "pending",
            _ if group.members.len() < needed => "no-majority",
            Stage::Committed => "committed",
            _ if group.voters == self.voters.len() && first.is_some_and(|first| self.count(first) >= needed) => "overlap",
            _ => return Default::default(),
        };
        words.remark(key, needed as u64)
    }
}
