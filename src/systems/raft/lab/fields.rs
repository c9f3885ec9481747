//! The fields of the nodes.

use netsplit_contract::fields::{FieldMeaning, KEYS_AND_VALUES, STORED_KEY};
use netsplit_contract::node_fields;
use netsplit_contract::requirements::Condition;

node_fields! {
    /// The fields of every server, also in the systems that run on Raft.
    pub const OF_SERVERS;
    TERM = "raft.field.term", Int;
    VOTED_FOR = "raft.field.voted-for", Node;
    LEADER = "raft.field.leader", Node;
    LAST_INDEX = "raft.field.last-index", Int;
    LAST_TERM = "raft.field.last-term", Int;
    COMMIT_INDEX = "raft.field.commit-index", Int;
    /// Of the last entry that the server knows to be committed.
    COMMITTED_TERM = "raft.field.committed-term", Int;
    /// Whether its log has every entry that was ever committed, and so every acknowledged write.
    HAS_COMMITTED = "raft.field.has-committed", Bool, [Unprompted];
    LAST_APPLIED = "raft.field.last-applied", Int;
    PERSISTED_INDEX = "raft.field.persisted-index", Int;
    VOTES = "raft.field.votes", Nodes;
}

node_fields! {
    /// The fields of the features that only this system offers.
    pub const OF_FEATURES;
    /// Of the latest configuration in the server's own log.
    VOTERS = "raft.field.voters", Nodes, [Means(FieldMeaning::Voters)];
    OLD_VOTERS = "raft.field.old-voters", Nodes, [OnlyIf(&[Condition::Is("joint_consensus", 1)]), Means(FieldMeaning::OldVoters)];
    LEARNERS = "raft.field.learners", Nodes;
    CONFIGURATION_INDEX = "raft.field.configuration-index", Int;
    /// Whether that configuration is uncommitted, or a step on the way to another.
    CHANGING = "raft.field.changing", Bool;
    /// The longest time between two leaders' commits in the latest change of members. Only the second leader has it.
    WRITE_PAUSE = "raft.field.write-pause", Duration;
    SNAPSHOT_INDEX = "raft.field.snapshot-index", Int;
    FIRST_INDEX = "raft.field.first-index", Int;
    /// The keys and sessions that have arrived of a snapshot.
    SNAPSHOT_RECEIVED = "raft.field.snapshot-received", Int;
    WAITING_READS = "raft.field.waiting-reads", Int;
    READ_INDEX = "raft.field.read-index", Int, [OnlyIf(&[Condition::Above("reads", 0)])];
    /// By the leader's own clock; 0 without a lease.
    LEASE_LEFT = "raft.field.lease-left", Duration, [OnlyIf(&[Condition::Is("reads", 2)])];
    TRANSFER_TARGET = "raft.field.transfer-target", Node;
    /// The most unacknowledged entries that a leader has sent to one follower.
    IN_FLIGHT = "raft.field.in-flight", Int;
    DISK_RECORDS = "raft.field.disk-records", Int;
    /// The values that a node stores, which conditions read as `stored.KEY`.
    STORED_VALUES = STORED_KEY, Data, [MadeOf(KEYS_AND_VALUES)];
}

node_fields! {
    /// The fields of clients, and of servers that keep a store.
    pub const OF_CLIENTS_AND_STORES;
    STORE = "raft.field.store", Data, [MadeOf(KEYS_AND_VALUES)];
    LEADER_GUESS = "raft.field.leader-guess", Node;
    QUEUE = "raft.field.queue", Int, [Means(FieldMeaning::QueuedRequests)];
    OUTSTANDING = "raft.field.outstanding", Data, [MadeOf(KEYS_AND_VALUES)];
    ASKED = "raft.field.asked", Node, [Means(FieldMeaning::AskedServer)];
    RETRIES = "raft.field.retries", Int, [Means(FieldMeaning::Retries)];
    SILENT = "raft.field.silent", Node, [Means(FieldMeaning::SilentServer)];
    BACKS_OFF = "raft.field.backs-off", Bool, [Means(FieldMeaning::BacksOff)];
}

node_fields! {
    /// The fields of messages that shared code reads, also in the systems that run on Raft.
    pub const OF_MESSAGES;
    BATCH = "raft.field.batch", Int, [Means(FieldMeaning::BatchSize)];
}
