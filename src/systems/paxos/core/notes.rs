//! Notes that nodes emit to explain a run. Their sentences are in the catalog, under these keys.

use super::rules::Rules;
use netsplit_base::{Fill, Milestone, Side, note_kinds};

const FOLLOWER: Option<(u8, Fill)> = Some((b'F', Fill::Outline));
const CANDIDATE: Option<(u8, Fill)> = Some((b'C', Fill::Half));
const LEADER: Option<(u8, Fill)> = Some((b'L', Fill::Solid));

note_kinds! {
    side: Side::Server;

    // Proposers and learners
    /// A proposer starts a ballot for the value that it wants.
    PREPARES = "paxos.prepares", Story, Some(next_ballot), ["ballot": Int, "value": Key] { side: Side::Client, is_major: true };
    /// A request comes while a ballot is under way. It will get that ballot's result.
    JOINS = "paxos.joins", Story, None, ["value": Key, "wanted": Key] { side: Side::Client };
    /// A proposer refuses a request, because too many are waiting.
    TOO_MANY = "paxos.too-many", Story, None, ["waiting": Int] { side: Side::Client };
    /// A proposer refuses a request, because it has lost the record of its ballots.
    CANNOT_PROPOSE = "paxos.cannot-propose", Story, Some(last_used_ballot), [] { side: Side::Client };
    /// A proposer counts a promise, and needs more.
    COUNTS_PROMISE = "paxos.counts-promise", Protocol, None, ["from": Node, "ballot": Int, "count": Int, "needed": Int]
        { side: Side::Both };
    /// A quorum has promised and reported no vote, so the proposer proposes its own value.
    PROPOSES_OWN = "paxos.proposes-own", Story, Some(value_to_propose::<u64>), ["ballot": Int, "value": Key, "promises": Nodes]
        { side: Side::Client, is_major: true };
    /// A reported vote forces the proposer to propose another value than it wanted.
    ADOPTS = "paxos.adopts", Story, Some(value_to_propose::<u64>), ["ballot": Int, "value": Key, "wanted": Key, "from": Node, "voted_in": Int]
        { side: Side::Client, is_major: true };
    /// A reported vote forces the value that the proposer wanted anyway.
    ADOPTS_SAME = "paxos.adopts-same", Story, Some(value_to_propose::<u64>), ["ballot": Int, "value": Key, "from": Node, "voted_in": Int]
        { side: Side::Client, is_major: true };
    /// A proposer proposes its own value although a vote was reported. Only a broken rule does that.
    IGNORES_VOTE = "paxos.ignores-vote", Story, Some(value_to_propose::<u64>), ["ballot": Int, "value": Key, "reported": Key, "from": Node]
        { side: Side::Client, is_major: true };
    /// A proposer adopts a vote although a higher one has another value. Only a broken rule does that.
    PASSES_OVER = "paxos.passes-over", Story, Some(replaces_reported_vote), ["value": Key, "reported": Key, "from": Node, "voted_in": Int]
        { side: Side::Client, is_major: true };
    /// A proposer counts a vote, and needs more.
    COUNTS_VOTE = "paxos.counts-vote", Protocol, Some(counts_toward), ["from": Node, "ballot": Int, "count": Int, "needed": Int]
        { side: Side::Client };
    /// A proposer has a quorum of votes.
    LEARNS = "paxos.learns", Story, Some(counts_toward), ["value": Key, "ballot": Int, "votes": Nodes]
        { side: Side::Client, is_major: true, mark: Some(Milestone::Commit) };
    /// A learner hears the chosen value from a proposer.
    IS_TOLD = "paxos.is-told", Story, None, ["from": Node, "value": Key];
    /// A proposer gives up its ballot, because an acceptor has promised a higher one.
    IS_PREEMPTED = "paxos.is-preempted", Story, Some(longest_backoff_us), ["ballot": Int, "from": Node, "higher": Int]
        { side: Side::Client };
    /// A proposer gives up its ballot, because no quorum has replied in time.
    BALLOT_TIMES_OUT = "paxos.ballot-times-out", Story, Some(longest_backoff_us), ["ballot": Int, "after": DurationUs]
        { side: Side::Client };
    /// A reply comes for a ballot or a phase that is over, or comes twice.
    IGNORES_LATE = "paxos.ignores-late", Everything, None, ["from": Node, "ballot": Int] { side: Side::Both };

    // Acceptors
    /// An acceptor promises, and has no vote to report.
    PROMISES = "paxos.promises", Protocol, Some(may_promise), ["to": Node, "ballot": Int] { elects: true };
    /// An acceptor promises, and reports its vote.
    PROMISES_AND_REPORTS = "paxos.promises-and-reports", Story, Some(may_promise), ["to": Node, "ballot": Int, "value": Key, "voted_in": Int];
    /// A server promises, and reports its votes in this many slots.
    PROMISES_AND_REPORTS_SLOTS = "paxos.promises-and-reports-slots", Protocol, Some(may_promise), ["to": Node, "ballot": Int, "count": Int]
        { elects: true };
    /// An acceptor rejects a Prepare.
    REJECTS_PREPARE = "paxos.rejects-prepare", Protocol, Some(may_promise), ["from": Node, "ballot": Int, "promised": Int]
        { elects: true };
    /// An acceptor votes for a word.
    VOTES = "paxos.votes", Story, Some(may_vote), ["ballot": Int, "value": Key] { is_major: true };
    /// A server votes in one slot.
    VOTES_IN_SLOT = "paxos.votes-in-slot", Protocol, Some(may_vote), ["ballot": Int, "slot": Int];
    /// A server votes in several slots.
    VOTES_IN_SLOTS = "paxos.votes-in-slots", Protocol, Some(may_vote), ["ballot": Int, "count": Int, "first": Int];
    /// An acceptor rejects an Accept.
    REJECTS_ACCEPT = "paxos.rejects-accept", Story, Some(may_vote), ["from": Node, "ballot": Int, "promised": Int];
    /// An acceptor starts with an empty or damaged disk, and will not vote.
    LOST_DISK = "paxos.lost-disk", Story, Some(is_voter), [] { is_major: true };
    /// An acceptor without its records ignores a request.
    STAYS_SILENT = "paxos.stays-silent", Protocol, Some(is_voter), ["from": Node, "ballot": Int];
    /// An acceptor takes part although it lost its records. Only a broken rule does that.
    REJOINS = "paxos.rejoins", Story, Some(is_voter), [] { is_major: true };
    /// A node exits, because its disk is full.
    CANNOT_WRITE = "paxos.cannot-write", Story, None, [] { side: Side::Both };

    // Leaders
    /// A server has heard no leader, and starts a ballot for all slots from `first` onward.
    CAMPAIGNS = "paxos.campaigns", Story, Some(next_ballot), ["ballot": Epoch, "first": Int] { role: CANDIDATE, elects: true };
    /// A quorum has promised, so the candidate leads.
    LEADS = "paxos.leads", Story, Some(prepare_quorum), ["ballot": Epoch, "promises": Nodes, "count": Int, "acceptors": Int]
        { role: LEADER, mark: Some(Milestone::Epoch), is_major: true, elects: true };
    /// A new leader proposes the reported values of this many slots again.
    PROPOSES_AGAIN = "paxos.proposes-again", Story, Some(replaces_reported_vote), ["ballot": Int, "count": Int, "first": Int];
    /// A new leader fills this many holes with no-ops.
    FILLS_HOLES = "paxos.fills-holes", Story, Some(value_for_hole), ["count": Int, "first": Int] { is_major: true };
    /// A new leader leaves this many holes empty. Only a broken rule does that.
    LEAVES_HOLES = "paxos.leaves-holes", Story, Some(value_for_hole), ["count": Int, "first": Int] { is_major: true };
    /// A leader or a candidate sees another node's ballot that is not lower than its own.
    STEPS_DOWN = "paxos.steps-down", Story, None, ["from": Node, "own": Int, "ballot": Epoch] { role: FOLLOWER, elects: true };
    /// A follower hears from a new leader.
    FOLLOWS = "paxos.follows", Protocol, None, ["leader": Node, "ballot": Int];
    /// A server tells an old leader about a higher ballot.
    REJECTS_HEARTBEAT = "paxos.rejects-heartbeat", Protocol, None, ["from": Node, "ballot": Int, "higher": Int];

    // The log
    /// A leader proposes a client's command for the next slot.
    PROPOSES_COMMAND = "paxos.proposes-command", Protocol, None, ["slot": Int, "client": Node, "seq": Int];
    /// A leader has a quorum of votes for a slot, and all earlier slots are chosen.
    SLOT_CHOSEN = "paxos.slot-chosen", Story, Some(counts_toward), ["slot": Int, "votes": Nodes, "count": Int, "acceptors": Int]
        { mark: Some(Milestone::Commit) };
    /// A leader has a quorum of votes for a slot, which must wait for an earlier one.
    CHOSEN_OUT_OF_ORDER = "paxos.chosen-out-of-order", Story, Some(counts_toward), ["slot": Int, "waits_for": Int]
        { mark: Some(Milestone::Commit), is_major: true };
    /// A leader sends the proposals of this many open slots again.
    RESENDS = "paxos.resends", Protocol, None, ["count": Int, "first": Int];
    /// A follower learns from a commit notice that its own votes up to this slot are chosen.
    LEARNS_SLOTS = "paxos.learns-slots", Everything, Some(notice_covers), ["slot": Int];
    /// A follower has no vote of the leader's ballot in a chosen slot, and asks for the value.
    FETCHES = "paxos.fetches", Protocol, Some(notice_covers), ["from": Node, "first": Int];
    /// A follower has received the chosen values up to this slot.
    CATCHES_UP = "paxos.catches-up", Protocol, None, ["from": Node, "slot": Int];

    // Commands
    /// A server executes a client's command.
    EXECUTES = "paxos.executes", Everything, None, ["slot": Int, "client": Node, "seq": Int];
    /// A server skips a command that it has executed in an earlier slot, or that is older than such a command.
    SKIPS_REPEATED = "paxos.skips-repeated", Protocol, Some(is_repeated), ["slot": Int, "client": Node, "seq": Int];
    /// A leader replies to a client.
    REPLIES = "paxos.replies", Protocol, None, ["client": Node, "seq": Int];
    /// A leader ignores a request that it has proposed before, or that is older than such a request.
    IGNORES_REPEATED = "paxos.ignores-repeated", Protocol, Some(is_repeated), ["client": Node, "seq": Int];
    /// A server sends a client to the leader.
    REDIRECTS = "paxos.redirects", Protocol, None, ["client": Node, "leader": Node];
    /// A server rejects a client's request, because it knows no leader.
    KNOWS_NO_LEADER = "paxos.knows-no-leader", Protocol, None, ["client": Node] { elects: true };
}
