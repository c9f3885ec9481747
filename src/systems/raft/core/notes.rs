//! Notes that servers and clients emit to explain a run. Their sentences are in `words.rs`, under these keys.
//!
//! In a joint configuration the counts `voters` and `needed` are 0, which selects the sentence with the ending `.joint`.

use super::rules::Rules;
use netsplit_base::names::is_same;
use netsplit_base::{Fill, Milestone, NoteKind, Side, Variant, note_kinds, rule};

const LEADER: Option<(u8, Fill)> = Some((b'L', Fill::Solid));
const CANDIDATE: Option<(u8, Fill)> = Some((b'C', Fill::Half));
const FOLLOWER: Option<(u8, Fill)> = Some((b'F', Fill::Outline));

note_kinds! {
    side: Side::Server;

    // Start and disk
    /// Starts for the first time, with an empty disk.
    STARTS = "raft.starts", Everything, None, [];
    /// Starts for the first time, with a given log.
    STARTS_GIVEN = "raft.starts-given", Story, None, ["term": Int, "entries": Int];
    /// Restarts with term, vote and log from disk; the commit index must be relearned.
    RESTARTS = "raft.restarts", Story, None, ["term": Int, "last_index": Int, "last_term": Int];
    /// Skips torn records, which it never acknowledged.
    PASSES_OVER_TORN = "raft.passes-over-torn", Protocol, None, ["records": Int];
    /// Refuses to start: a record is corrupt, and may hold a vote or entries that it acknowledged.
    DISK_CORRUPT = "raft.disk-corrupt", Story, None, ["record": Int];
    /// Refuses to start: a record does not follow from those before it.
    DISK_CONTRADICTS = "raft.disk-contradicts", Story, None, ["record": Int];
    /// Halts because its disk is full.
    DISK_FULL = "raft.disk-full", Story, None, ["term": Int];

    // Elections
    /// Times out without a heartbeat, and asks for votes.
    TIMES_OUT = "raft.times-out", Story, Some(election_timeout), ["waited": DurationUs, "term": Epoch]
        { role: CANDIDATE, elects: true };
    /// Times out without a heartbeat, and asks whether it would get the votes (thesis 9.6).
    TIMES_OUT_PRE = "raft.times-out-pre", Story, Some(election_timeout), ["waited": DurationUs, "term": Int] { elects: true };
    /// A candidate without a majority asks for votes again, in the next term. The votes are those of the election that failed.
    ASKS_AGAIN = "raft.asks-again", Story, Some(election_timeout),
        ["waited": DurationUs, "term": Epoch, "votes": Nodes, "count": Int, "needed": Int]
        { role: CANDIDATE, variants: &[Variant::if_zero("joint", "needed")] };
    /// The same with PreVote: asks again whether it would get the votes.
    ASKS_AGAIN_PRE = "raft.asks-again-pre", Protocol, Some(election_timeout),
        ["waited": DurationUs, "term": Int, "votes": Nodes, "count": Int, "needed": Int]
        { variants: &[Variant::if_zero("joint", "needed")] };
    /// Wins the pre-vote and starts the election.
    WINS_PRE_VOTE = "raft.wins-pre-vote", Protocol, Some(majority), ["term": Epoch, "votes": Nodes, "count": Int, "voters": Int]
        { role: CANDIDATE, elects: true, variants: &[Variant::if_zero("joint", "voters")] };
    /// Grants its vote.
    GRANTS_VOTE = "raft.grants-vote", Protocol, Some(grant_vote), ["candidate": Node, "term": Int] { elects: true };
    /// Would grant its vote.
    GRANTS_PRE_VOTE = "raft.grants-pre-vote", Protocol, Some(grant_vote), ["candidate": Node, "term": Int] { elects: true };
    /// Refuses its vote: the candidate's log is behind.
    VOTE_REFUSED_LOG = "raft.vote-refused-log", Protocol, Some(is_up_to_date),
        ["candidate": Node, "its_last_term": Int, "its_last_index": Int, "last_term": Int, "last_index": Int] { elects: true };
    /// Would refuse its vote: the log is behind.
    PRE_VOTE_REFUSED_LOG = "raft.pre-vote-refused-log", Protocol, Some(is_up_to_date),
        ["candidate": Node, "its_last_term": Int, "its_last_index": Int, "last_term": Int, "last_index": Int] { elects: true };
    /// Refuses its vote: it has already voted in this term.
    VOTE_REFUSED_VOTED = "raft.vote-refused-voted", Protocol, Some(grant_vote),
        ["candidate": Node, "voted_for": Node, "term": Int] { elects: true };
    /// Refuses its vote: it hears from a leader.
    VOTE_REFUSED_LEADER = "raft.vote-refused-leader", Protocol, Some(leader_bars_election),
        ["candidate": Node, "leader": Node, "term": Int] { elects: true };
    /// Would refuse its vote: it hears from a leader.
    PRE_VOTE_REFUSED_LEADER = "raft.pre-vote-refused-leader", Protocol, Some(leader_bars_election),
        ["candidate": Node, "leader": Node, "term": Int] { elects: true };
    /// Refuses its vote: the election is of an older term.
    VOTE_REFUSED_TERM = "raft.vote-refused-term", Protocol, None, ["candidate": Node, "its_term": Int, "term": Int] { elects: true };
    /// Would refuse its vote: its own term is not below the one that is asked for.
    PRE_VOTE_REFUSED_TERM = "raft.pre-vote-refused-term", Protocol, None, ["candidate": Node, "its_term": Int, "term": Int] { elects: true };
    /// Counts a vote.
    COUNTS_VOTE = "raft.counts-vote", Protocol, Some(tally), ["voter": Node, "votes": Nodes, "count": Int, "needed": Int]
        { elects: true };
    /// Wins the election.
    BECOMES_LEADER = "raft.becomes-leader", Story, Some(majority), ["term": Epoch, "votes": Nodes, "count": Int, "voters": Int] {
        role: LEADER, mark: Some(Milestone::Epoch), is_major: true, elects: true,
        variants: &[Variant::if_zero("joint", "voters")]
    };
    /// A leader or candidate steps down: it hears of a later term.
    STEPS_DOWN_TERM = "raft.steps-down-term", Story, None, ["from": Node, "old_term": Int, "term": Epoch]
        { role: FOLLOWER, elects: true };
    /// A follower moves on to a later term.
    ADOPTS_TERM = "raft.adopts-term", Protocol, None, ["from": Node, "old_term": Int, "term": Epoch]
        { role: FOLLOWER, elects: true };
    /// A leader steps down: an election timeout without hearing from a majority.
    STEPS_DOWN_QUORUM = "raft.steps-down-quorum", Story, Some(keeps_leading),
        ["term": Epoch, "heard": Nodes, "count": Int, "voters": Int] {
        role: FOLLOWER, elects: true,
        variants: &[Variant::if_zero("joint", "voters"), Variant::if_below_servers("some-vote", "voters")]
    };
    /// A candidate steps down: another one has won.
    YIELDS = "raft.yields", Protocol, None, ["leader": Node, "term": Epoch] { role: FOLLOWER, elects: true };
    /// A follower hears from the leader of its term for the first time.
    FOLLOWS = "raft.follows", Protocol, None, ["leader": Node, "term": Epoch] { role: FOLLOWER };
    /// Sees a second leader in one term, which violates Election Safety.
    SECOND_LEADER = "raft.second-leader", Story, None, ["other": Node, "known": Node, "term": Int] { elects: true };

    // Replication
    /// A leader appends a client's operation to its log.
    PROPOSES = "raft.proposes", Protocol, None, ["index": Int, "client": Node, "seq": Int, "key": Key];
    /// A leader appends a client's operation that has no key.
    PROPOSES_OTHER = "raft.proposes-other", Protocol, None, ["index": Int, "client": Node, "seq": Int];
    /// A follower appends the leader's entries to its log.
    ACCEPTS = "raft.accepts", Protocol, Some(logs_agree_at), ["leader": Node, "first": Int, "last": Int]
        { variants: &[Variant::if_equal("one", "first", "last")] };
    /// Refuses entries: they are of an older leader.
    REFUSES_OLD_LEADER = "raft.refuses-old-leader", Protocol, None, ["leader": Node, "its_term": Int, "term": Int] { elects: true };
    /// Refuses entries: its log ends before the previous entry.
    REFUSES_GAP = "raft.refuses-gap", Protocol, Some(logs_agree_at), ["leader": Node, "prev_index": Int, "last_index": Int];
    /// Refuses entries: its previous entry has another term.
    REFUSES_CONFLICT = "raft.refuses-conflict", Protocol, Some(logs_agree_at),
        ["leader": Node, "prev_index": Int, "its_term": Int, "term": Int];
    /// Removes entries that are not the leader's.
    TRUNCATES = "raft.truncates", Story, Some(truncates_from), ["leader": Node, "from": Int, "last": Int, "broken": Int]
        { variants: &[Variant::if_not_zero("broken", "broken")] };
    /// A leader goes back in a follower's log to find where they agree.
    BACKTRACKS = "raft.backtracks", Protocol, None, ["follower": Node, "refused": Int, "next": Int];
    /// A leader assumes that the entries in flight are lost and probes again.
    PROBES_AGAIN = "raft.probes-again", Everything, None, ["follower": Node, "next": Int];
    /// A follower rejects an entry that it had acknowledged before the leader asked.
    LOST_ACKNOWLEDGED = "raft.lost-acknowledged", Story, None, ["follower": Node, "match_index": Int];
    /// A leader has an acknowledgment and a rejection of one entry, and cannot tell which is newer.
    RECHECKS_LOG = "raft.rechecks-log", Protocol, None, ["follower": Node, "match_index": Int];
    /// A leader's entry is on a majority: everything up to it is committed.
    COMMITS = "raft.commits", Story, Some(position_of_majority), ["index": Int, "copies": Nodes, "count": Int, "voters": Int, "broken": Int] {
        mark: Some(Milestone::Commit),
        variants: &[
            Variant::if_zero("joint", "voters"),
            Variant::if_below_servers("some-vote", "voters"),
            Variant::if_not_zero("broken", "broken"),
        ]
    };
    /// A follower learns what is committed.
    LEARNS_COMMIT = "raft.learns-commit", Protocol, Some(follower_commit), ["index": Int];

    // State machine and clients
    /// Applies a client's operation.
    APPLIES = "raft.applies", Everything, None, ["index": Int, "client": Node, "seq": Int, "key": Key];
    /// Applies an operation that has no key.
    APPLIES_OTHER = "raft.applies-other", Everything, None, ["index": Int, "client": Node, "seq": Int];
    /// Does not apply an operation again.
    SKIPS_DUPLICATE = "raft.skips-duplicate", Protocol, Some(is_duplicate), ["index": Int, "client": Node, "seq": Int];
    /// A leader answers a client.
    ANSWERS = "raft.answers", Protocol, None, ["client": Node, "seq": Int, "index": Int];
    /// Answers a repeated request from the client's session.
    ANSWERS_AGAIN = "raft.answers-again", Protocol, Some(is_duplicate), ["client": Node, "seq": Int];
    /// Ignores a repeated request: it is in the log and will be answered.
    ALREADY_IN_LOG = "raft.already-in-log", Protocol, Some(is_duplicate), ["client": Node, "seq": Int];
    /// Ignores a request that is older than the client's latest.
    IGNORES_OLD_REQUEST = "raft.ignores-old-request", Protocol, Some(is_duplicate), ["client": Node, "seq": Int];
    /// Answers a read from its own store, without the log.
    READS_LOCALLY = "raft.reads-locally", Protocol, Some(needs_log), ["client": Node, "seq": Int, "key": Key];
    /// Sends a client to the leader.
    REDIRECTS = "raft.redirects", Protocol, None, ["client": Node, "leader": Node];
    /// Rejects a client's request because it knows no leader.
    KNOWS_NO_LEADER = "raft.knows-no-leader", Protocol, None, ["client": Node] { elects: true };

    // Ignored messages
    /// Ignores a message that no server of the cluster sends.
    IGNORES_FOREIGN = "raft.ignores-foreign", Protocol, None, ["from": Node] { side: Side::Both };
    /// Ignores a vote of an earlier term.
    IGNORES_STALE_VOTE = "raft.ignores-stale-vote", Protocol, Some(vote_is_of_this_election),
        ["voter": Node, "its_term": Int, "term": Int] { elects: true };
    /// Ignores a vote: the election is over.
    IGNORES_LATE_VOTE = "raft.ignores-late-vote", Everything, None, ["voter": Node, "term": Int] { elects: true };
    /// Ignores an answer to entries of an earlier leadership.
    IGNORES_STALE_ACK = "raft.ignores-stale-ack", Protocol, Some(ack_is_of_this_leadership),
        ["follower": Node, "its_term": Int, "term": Int];
    /// Ignores a refusal that later answers have overtaken.
    IGNORES_STALE_REJECTION = "raft.ignores-stale-rejection", Protocol, None, ["follower": Node, "prev_index": Int];
    /// Ignores a higher term in a response.
    IGNORES_HIGHER_TERM = "raft.ignores-higher-term", Protocol, Some(steps_down_for_response),
        ["from": Node, "its_term": Int, "term": Int] { elects: true };

    // Failed assertions
    /// Halts when asked to remove entries that it knows are committed.
    TRUNCATES_COMMITTED = "raft.truncates-committed", Story, Some(truncates_from),
        ["leader": Node, "from": Int, "commit_index": Int];
    /// Halts because the commit index points beyond its log.
    COMMIT_BEYOND_LOG = "raft.commit-beyond-log", Story, Some(follower_commit), ["commit_index": Int, "last_index": Int];

    // The client
    /// A client sends its request.
    CLIENT_SENDS = "raft.client-sends", Protocol, None, ["server": Node, "seq": Int] { side: Side::Client };
    /// A client follows a redirect.
    CLIENT_FOLLOWS_REDIRECT = "raft.client-follows-redirect", Protocol, None, ["from": Node, "leader": Node, "seq": Int]
        { side: Side::Client };
    /// A client hears that a server knows no leader, and waits.
    CLIENT_BACKS_OFF = "raft.client-backs-off", Everything, None, ["server": Node, "seq": Int] { side: Side::Client };
    /// A client has no answer yet, and asks again.
    CLIENT_RETRIES = "raft.client-retries", Protocol, None, ["server": Node, "seq": Int, "attempt": Int, "previous": Node]
        { side: Side::Client };
    /// The client gives up on its outstanding and queued requests to send an urgent one.
    CLIENT_ABANDONS = "raft.client-abandons", Story, None, ["n": Int] { side: Side::Client };
    /// A client gives up: the operation may or may not take effect.
    CLIENT_GIVES_UP = "raft.client-gives-up", Story, None, ["seq": Int, "after": DurationUs] { side: Side::Client };
    /// A client takes no more requests: too many wait. This one was never sent.
    CLIENT_QUEUE_FULL = "raft.client-queue-full", Story, None, ["seq": Int, "waiting": Int] { side: Side::Client };
    /// A client ignores an answer to a request that it no longer waits for.
    CLIENT_IGNORES_STALE = "raft.client-ignores-stale", Everything, None, ["server": Node, "seq": Int] { side: Side::Client };

    // Batches. The notes from here on are not `basic`.
    /// A leader holds a command back until its disk is free.
    BATCHES = "raft.batches", Protocol, None, ["client": Node, "waiting": Int];
    /// A leader appends the commands that have waited.
    APPENDS_BATCH = "raft.appends-batch", Protocol, None, ["count": Int, "first": Int, "last": Int]
        { variants: &[Variant::if_equal("one", "first", "last")] };

    // Snapshots
    /// A server replaces its applied entries with a snapshot.
    TAKES_SNAPSHOT = "raft.takes-snapshot", Story, Some(snapshot_has_sessions), ["index": Int, "count": Int];
    /// A restarted server loads its state from its snapshot.
    LOADS_SNAPSHOT = "raft.loads-snapshot", Protocol, None, ["index": Int];
    /// A leader has discarded the entry that a follower needs next, and starts to send its snapshot.
    SENDS_SNAPSHOT = "raft.sends-snapshot", Story, Some(needs_snapshot), ["follower": Node, "next": Int, "index": Int];
    /// A leader stops sending its snapshot to a silent follower.
    ABANDONS_SNAPSHOT = "raft.abandons-snapshot", Protocol, None, ["follower": Node];
    /// A follower has a part of a snapshot.
    RECEIVES_CHUNK = "raft.receives-chunk", Protocol, None, ["leader": Node, "index": Int, "received": Int, "total": Int];
    /// A follower replaces its whole log with a snapshot.
    INSTALLS_SNAPSHOT = "raft.installs-snapshot", Story, Some(installation), ["leader": Node, "index": Int, "last": Int];
    /// A follower installs a snapshot and keeps the entries after it.
    INSTALLS_SNAPSHOT_KEEPS_LOG = "raft.installs-snapshot-keeps-log", Story, Some(installation), ["leader": Node, "index": Int];
    /// A follower ignores a snapshot of entries that it has committed.
    IGNORES_OLD_SNAPSHOT = "raft.ignores-old-snapshot", Protocol, Some(installation),
        ["leader": Node, "index": Int, "commit_index": Int];

    // Membership changes
    /// A leader appends a configuration with new learners.
    ADDS_LEARNERS = "raft.adds-learners", Story, Some(may_change_members), ["index": Int, "learners": Nodes, "count": Int];
    /// A leader appends a configuration that only names the voters it aims at. The joining servers are learners already.
    AIMS_AT = "raft.aims-at", Story, Some(may_change_members), ["index": Int, "voters": Nodes];
    /// The joining servers have finished a round within an election timeout.
    CAUGHT_UP = "raft.caught-up", Story, None, ["learners": Nodes, "count": Int, "index": Int];
    /// The joining servers have finished a round too slowly, and get another.
    CATCHES_UP_AGAIN = "raft.catches-up-again", Protocol, None, ["learners": Nodes, "count": Int, "index": Int, "took": DurationUs];
    /// A leader appends a configuration that ends the change, because the joining servers were too slow in every round.
    ABORTS_CHANGE = "raft.aborts-change", Story, None, ["learners": Nodes, "count": Int, "index": Int, "rounds": Int];
    /// A leader appends a configuration in which a learner votes.
    PROMOTES = "raft.promotes", Story, Some(may_change_members), ["index": Int, "server": Node, "voters": Nodes];
    /// A leader appends a configuration without a server.
    REMOVES = "raft.removes", Story, Some(may_change_members), ["index": Int, "server": Node, "voters": Nodes];
    /// A leader appends a joint configuration.
    ENTERS_JOINT = "raft.enters-joint", Story, Some(electorates), ["index": Int, "old": Nodes, "voters": Nodes];
    /// A leader appends the configuration that follows a committed joint one.
    LEAVES_JOINT = "raft.leaves-joint", Story, Some(electorates), ["index": Int, "voters": Nodes];
    /// A candidate in a joint configuration counts a vote.
    COUNTS_JOINT_VOTE = "raft.counts-joint-vote", Protocol, Some(electorates), ["voter": Node, "votes": Nodes] { elects: true };
    /// A leader steps down because its removal is committed, and names a successor.
    STEPS_DOWN_REMOVED = "raft.steps-down-removed", Story, Some(counts_own_copy),
        ["term": Epoch, "successor": Node] { role: FOLLOWER, elects: true };
    /// A server that does not vote times out, forgets its leader, and starts no election.
    STAYS_OUT = "raft.stays-out", Protocol, None, [];
    /// A server ignores the higher term of a server that is not a member.
    IGNORES_REMOVED = "raft.ignores-removed", Protocol, None, ["from": Node, "its_term": Int] { elects: true };

    // Leadership transfer
    /// A leader stops taking commands, to hand over.
    BEGINS_TRANSFER = "raft.begins-transfer", Story, Some(trusts_lease), ["target": Node] { elects: true };
    /// A leader turns a client away while it hands over.
    REDIRECTS_IN_TRANSFER = "raft.redirects-in-transfer", Protocol, None, ["client": Node, "target": Node];
    /// The target has the whole log, and the leader tells it to start an election.
    SENDS_TIMEOUT_NOW = "raft.sends-timeout-now", Protocol, None, ["target": Node, "index": Int] { elects: true };
    /// A server starts an election because its leader says so.
    TAKES_OVER = "raft.takes-over", Story, None, ["leader": Node, "term": Epoch] { role: CANDIDATE, elects: true };
    /// A server ignores a TimeoutNow of another term, or because it is no voter.
    IGNORES_TIMEOUT_NOW = "raft.ignores-timeout-now", Protocol, None, ["leader": Node, "its_term": Int] { elects: true };
    /// A leader gives up a transfer after an election timeout.
    ABANDONS_TRANSFER = "raft.abandons-transfer", Story, None, ["target": Node] { elects: true };

    // Reads that bypass the log
    /// A follower asks its leader for a read index.
    ASKS_READ_INDEX = "raft.asks-read-index", Protocol, None, ["leader": Node, "client": Node];
    /// A leader notes a read index, which a round of heartbeats must confirm.
    NOTES_READ_INDEX = "raft.notes-read-index", Protocol, Some(read_index), ["client": Node, "index": Int];
    /// A quorum has answered a round, so the waiting reads can go on.
    CONFIRMS_LEADERSHIP = "raft.confirms-leadership", Protocol, None, ["reads": Int];
    /// A leader confirms a read index by its lease, without asking anybody.
    READS_BY_LEASE = "raft.reads-by-lease", Protocol, Some(trusts_lease), ["client": Node, "index": Int, "left": DurationUs];
    /// A read waits until the server has applied its read index.
    READ_WAITS = "raft.read-waits", Protocol, Some(read_index), ["client": Node, "index": Int, "applied": Int];
    /// A server answers a read from its own store, which has reached the read index.
    ANSWERS_READ = "raft.answers-read", Protocol, Some(read_index), ["client": Node, "key": Key, "applied": Int];
    /// A server drops a read that it could not answer.
    DROPS_READ = "raft.drops-read", Protocol, None, ["client": Node];
    /// A server that does not lead ignores a request for a read index.
    IGNORES_READ_INDEX = "raft.ignores-read-index", Protocol, None, ["follower": Node];
    /// A server refuses its vote because a lease may still rest on its promise.
    VOTE_REFUSED_LEASE = "raft.vote-refused-lease", Protocol, None, ["candidate": Node, "term": Int] { elects: true };

    // Refusals of an operator's request
    /// The server does not lead.
    REFUSES_NOT_LEADER = "raft.refuses-not-leader", Story, None, [];
    /// The server does not know the named server.
    REFUSES_UNKNOWN_SERVER = "raft.refuses-unknown-server", Story, None, [];
    /// The server is in a cluster that is too large to change.
    REFUSES_TOO_MANY_SERVERS = "raft.refuses-too-many-servers", Story, None, [];
    /// The server has not finished an earlier change.
    REFUSES_CHANGE_OPEN = "raft.refuses-change-open", Story, None, [];
    /// The server has not yet committed an entry of its term.
    REFUSES_TERM_UNCOMMITTED = "raft.refuses-term-uncommitted", Story, Some(may_change_members), [];
    /// The server is handing over.
    REFUSES_TRANSFER_OPEN = "raft.refuses-transfer-open", Story, None, [];
    /// The server would be left without a voter.
    REFUSES_LAST_VOTER = "raft.refuses-last-voter", Story, None, [];
    /// The server finds that the named server is no voter.
    REFUSES_NOT_VOTER = "raft.refuses-not-voter", Story, None, [];
    /// The server finds that the named server is an old voter, which the open change removes.
    REFUSES_LEAVING = "raft.refuses-leaving", Story, None, [];
    /// The server finds that the named server votes already.
    REFUSES_ALREADY_VOTER = "raft.refuses-already-voter", Story, None, [];
    /// The server finds that nothing would change.
    REFUSES_NO_CHANGE = "raft.refuses-no-change", Story, None, [];
    /// The server has applied nothing since its last snapshot.
    REFUSES_NOTHING_TO_COMPACT = "raft.refuses-nothing-to-compact", Story, None, [];
}

/// The notes of a cluster without batches, snapshots, changes of members, transfers and fast reads, which other systems embed.
pub const fn basic() -> &'static [&'static NoteKind] {
    let mut count = 0;
    while !is_same(ALL[count].key, BATCHES.key) {
        count += 1;
    }
    ALL.split_at(count).0
}

/// The commit of an earlier term's entry, which only a broken rule allows. It reads like any commit, but names that rule.
pub(super) static COMMITS_OLD_TERM: NoteKind = NoteKind { rule: Some(rule!(commits_by_counting)), ..COMMITS };
