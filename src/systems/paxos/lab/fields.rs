//! The fields of all nodes except Raft's client.

use netsplit_contract::fields::TextPart::{self, Number, OtherWord, Word};
use netsplit_contract::fields::{KEYS_AND_VALUES, STORED_KEY};
use netsplit_contract::node_fields;

/// The words for a proposer's phases, in the order of [`Phase`].
pub(crate) const PHASES: &[&str] =
    &["paxos.phase.idle", "paxos.phase.preparing", "paxos.phase.accepting", "paxos.phase.backing-off"];

/// A value that a proposer can want.
const PROPOSED_VALUE: &[TextPart] = &[Number, Word, OtherWord];

node_fields! {
    pub(crate) const ALL;
    PROMISED = "paxos.field.promised", Int;
    VOTED_IN = "paxos.field.voted-in", Int;
    VOTED_FOR = "paxos.field.voted-for", Data, [MadeOf(PROPOSED_VALUE)];
    PHASE = "paxos.field.phase", Word(PHASES);
    BALLOT = "paxos.field.ballot", Int;
    WANTS = "paxos.field.wants", Data, [MadeOf(PROPOSED_VALUE)];
    PROMISES = "paxos.field.promises", Nodes;
    PROPOSES = "paxos.field.proposes", Data, [MadeOf(PROPOSED_VALUE)];
    VOTES = "paxos.field.votes", Nodes;
    LEARNED = "paxos.field.learned", Data, [MadeOf(PROPOSED_VALUE)];
    HAS_LEARNED = "paxos.field.has-learned", Bool;
    /// Whether the acceptor's vote is for the chosen value, which the acceptor itself cannot know.
    IS_CHOSEN = "paxos.field.is-chosen", Bool, [Unprompted];
    LEADER = "paxos.field.leader", Node;
    EXECUTED = "paxos.field.executed", Int;
    OPEN_SLOTS = "paxos.field.open-slots", Int;
    /// The latest wait of a chosen slot behind a hole, which is the same for all servers.
    HOLE_WAIT = "paxos.field.hole-wait", Duration;
    /// The values that a node stores, which conditions read as `stored.KEY`.
    STORED_VALUES = STORED_KEY, Data, [MadeOf(KEYS_AND_VALUES)];
}
