//! Notes that replicas emit to explain a run. Their sentences are in the catalog, under these keys.

use super::rules::Rules;
use netsplit_base::{Fill, Milestone, Side, note_kinds};

note_kinds! {
    side: Side::Server;

    // Blocks and votes
    /// A leader proposes a block with a request.
    PROPOSES = "hotstuff.proposes", Story, None, ["view": Int, "request": Key, "parent": Int];
    /// A leader proposes an empty block.
    PROPOSES_EMPTY = "hotstuff.proposes-empty", Story, None, ["view": Int, "parent": Int];
    /// A replica votes for a block.
    VOTES = "hotstuff.votes", Protocol, Some(is_safe), ["view": Int, "leader": Node];
    /// A replica does not vote because it has voted in the view.
    HAS_VOTED = "hotstuff.has-voted", Protocol, Some(may_vote), ["view": Int];
    /// A replica does not vote because it has asked for the next leader.
    HAS_TIMED_OUT = "hotstuff.has-timed-out", Protocol, None, ["view": Int];
    /// A replica does not vote because it is in another view.
    OTHER_VIEW = "hotstuff.other-view", Protocol, None, ["view": Int, "own": Int];
    /// A replica does not vote for a block that conflicts with its lock.
    KEEPS_LOCK = "hotstuff.keeps-lock", Story, Some(is_safe), ["view": Int, "lock": Int] { is_major: true };
    /// A replica ignores a block that does not extend its last committed one.
    IGNORES_OLD = "hotstuff.ignores-old", Protocol, None, ["view": Int, "committed": Int];
    /// The next leader counts a vote.
    COUNTS_VOTE = "hotstuff.counts-vote", Everything, Some(quorum), ["from": Node, "view": Int, "count": Int, "needed": Int];
    /// The next leader has a quorum of votes.
    CERTIFIES = "hotstuff.certifies", Story, Some(quorum), ["view": Int, "voters": Nodes];
    /// A replica moves its lock.
    LOCKS = "hotstuff.locks", Protocol, Some(is_safe), ["view": Int, "child": Int];
    /// A replica commits a block and executes its request.
    EXECUTES = "hotstuff.executes", Story, Some(committed_block), ["view": Int, "request": Key]
        { mark: Some(Milestone::Commit), is_major: true };
    /// A replica commits a block without a new request.
    COMMITS_EMPTY = "hotstuff.commits-empty", Protocol, Some(committed_block), ["view": Int];
    /// A replica asks a peer for a block and its ancestors.
    FETCHES = "hotstuff.fetches", Protocol, None, ["view": Int, "from": Node];

    // The pacemaker
    /// A replica's view timer expires.
    TIMES_OUT = "hotstuff.times-out", Story, Some(view_timeout_us), ["after": DurationUs, "view": Int, "leader": Node]
        { elects: true, role: Some((b'C', Fill::Half)) };
    /// A replica joins the timeouts of others.
    JOINS = "hotstuff.joins", Story, Some(joins_timeout), ["others": Nodes, "view": Int]
        { elects: true, role: Some((b'C', Fill::Half)) };
    /// A replica sends its timeout again.
    REPEATS_TIMEOUT = "hotstuff.repeats-timeout", Everything, None, ["view": Int];
    /// A replica gets a quorum of timeouts without the highest certificate that they report.
    LACKS_CERTIFICATE = "hotstuff.lacks-certificate", Protocol, Some(may_enter), ["view": Int, "block": Int];
    /// A replica becomes the leader.
    LEADS = "hotstuff.leads", Story, Some(views_per_leader), ["view": Int]
        { elects: true, mark: Some(Milestone::Epoch), role: Some((b'L', Fill::Solid)) };
    /// A replica enters a view of another leader than before.
    FOLLOWS = "hotstuff.follows", Protocol, Some(views_per_leader), ["view": Int, "leader": Node]
        { elects: true, role: Some((b'F', Fill::Outline)) };
}
