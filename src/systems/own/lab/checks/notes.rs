//! The notes of the verdicts.

pub(super) use netsplit_raft::checks::notes::{
    ELECTION_SAFETY_HOLDS, LEADER_APPEND_ONLY_HOLDS, LEADER_COMPLETENESS_HOLDS, LOG_MATCHING_HOLDS, MONOTONIC_TERM_HOLDS,
    STATE_MACHINE_SAFETY_HOLDS,
};

netsplit_base::note_kinds! {
    /// The code has not been run.
    WAITS = "own.waits", [];
    /// Something is missing at the end of a test whose runner fell behind the clock.
    RUNNER_LAGS = "own.overload.runner", ["lag": DurationUs];
    /// Something is missing at the end of a test in which a node fell behind its input.
    NODE_LAGS = "own.overload.node", ["lag": DurationUs];
    /// No server has halted.
    CODE_RUNS_HOLDS = "own.code-runs.holds", [];
    /// Clients could read every reply.
    REPLY_SHAPE_HOLDS = "own.reply-shape.holds", [];
    /// A message to a client has no `in_reply_to`.
    REPLY_SHAPE_NO_REPLY = "own.reply-shape.no-reply", ["node": Node];
    /// A reply has the wrong type.
    REPLY_SHAPE_TYPE = "own.reply-shape.type", ["node": Node];
    /// The field `code` is not a whole number.
    REPLY_SHAPE_CODE = "own.reply-shape.code", ["node": Node];
    /// The field `echo` is not the request's value.
    REPLY_SHAPE_ECHO = "own.reply-shape.echo", ["node": Node];
    /// The field `id` is not a value other than null.
    REPLY_SHAPE_ID = "own.reply-shape.id", ["node": Node];
    /// The field `messages` is not an array of whole numbers.
    REPLY_SHAPE_MESSAGES = "own.reply-shape.messages", ["node": Node];
    /// The field `value` is not an array of whole numbers.
    REPLY_SHAPE_SET = "own.reply-shape.set", ["node": Node];
    /// The field `value` is not a whole number.
    REPLY_SHAPE_SUM = "own.reply-shape.sum", ["node": Node];
    /// The field `value` is not a whole number or null.
    REPLY_SHAPE_VALUE = "own.reply-shape.value", ["node": Node];
    /// The field `token` is not a whole number.
    REPLY_SHAPE_TOKEN = "own.reply-shape.token", ["node": Node];
    /// Every echo was right.
    ECHOED_HOLDS = "own.echoed.holds", [];
    /// An echo differs from its request.
    ECHOED_VIOLATED = "own.echoed.violated", ["node": Node, "value": Int];
    /// No id was repeated.
    DISTINCT_IDS_HOLDS = "own.distinct-ids.holds", [];
    /// An id is repeated.
    DISTINCT_IDS_VIOLATED = "own.distinct-ids.violated", ["node": Node, "other": Node, "earlier": TimeUs];
    /// The final reads of a set were right.
    VALUES_SPREAD_HOLDS = "own.values-spread.holds", [];
    /// Final reads lack an acknowledged value.
    VALUES_SPREAD_VIOLATED = "own.values-spread.violated", ["value": Int, "nodes": Nodes, "acknowledged": TimeUs];
    /// A read returns a value that no client sent.
    VALUES_SPREAD_INVENTED = "own.values-spread.invented", ["node": Node, "value": Signed];
    /// A final read returns a value whose request failed.
    VALUES_SPREAD_REFUSED = "own.values-spread.refused", ["node": Node, "value": Signed];
    /// The final reads of a counter were right.
    COUNTER_TOTAL_HOLDS = "own.counter-total.holds", [];
    /// A final read returns a wrong total.
    COUNTER_TOTAL_VIOLATED = "own.counter-total.violated", ["node": Node, "sum": Signed, "expected": Signed];
    /// A read returns more than was added.
    COUNTER_TOTAL_HIGH = "own.counter-total.high", ["node": Node, "sum": Signed, "bound": Signed];
    /// A read returns less than all subtractions give.
    COUNTER_TOTAL_LOW = "own.counter-total.low", ["node": Node, "sum": Signed, "bound": Signed];
    /// A read returns a total that no selection of the additions gives.
    COUNTER_TOTAL_INVENTED = "own.counter-total.invented", ["node": Node, "sum": Signed];
    /// No final reads have decided yet.
    FINAL_OPEN = "own.final.open", ["quiet": DurationUs];
    /// Healthy servers refuse or ignore a final read.
    FINAL_SILENT = "own.final.silent", ["nodes": Nodes, "quiet": DurationUs];
    /// Two final reads differ.
    FINAL_DIFFER = "own.final.differ", ["nodes": Nodes];
    /// No term had two leaders.
    ONE_LEADER_HOLDS = "own.one-leader.holds", [];
    /// A term has a second leader.
    ONE_LEADER_VIOLATED = "own.one-leader.violated", ["term": Int, "other": Node, "earlier": TimeUs, "node": Node];
    /// A leader shows no term.
    ONE_LEADER_NO_TERM = "own.one-leader.no-term", ["node": Node];
    /// There was a single leader since the last fault.
    LEADER_ELECTED_HOLDS = "own.leader-elected.holds", [];
    /// There was no single leader since the last fault.
    LEADER_ELECTED_OPEN = "own.leader-elected.open", [];
    /// A majority had no single leader for the quiet time.
    LEADER_ELECTED_VIOLATED = "own.leader-elected.violated", ["nodes": Nodes, "since": TimeUs];
    /// The lock never had two holders.
    ONE_HOLDER_HOLDS = "own.one-holder.holds", [];
    /// A second client gets the lock.
    ONE_HOLDER_VIOLATED = "own.one-holder.violated", ["client": Node, "holder": Node, "since": TimeUs];
    /// Every new token was higher.
    RISING_TOKENS_HOLDS = "own.rising-tokens.holds", [];
    /// A token is not above an earlier one.
    RISING_TOKENS_VIOLATED = "own.rising-tokens.violated", ["node": Node, "token": Signed, "highest": Signed, "earlier": TimeUs];
    /// Each kind of request has succeeded.
    REQUESTS_SUCCEED_HOLDS = "own.requests-succeed.holds", [];
    /// Nothing has succeeded.
    REQUESTS_SUCCEED_NONE = "own.requests-succeed.none", [];
    /// Only reads have succeeded.
    REQUESTS_SUCCEED_NO_UPDATE = "own.requests-succeed.no-update", [];
    /// Only updates have succeeded.
    REQUESTS_SUCCEED_NO_READ = "own.requests-succeed.no-read", [];
    /// Only releases have succeeded.
    REQUESTS_SUCCEED_NO_ACQUIRE = "own.requests-succeed.no-acquire", [];
    /// No release has succeeded.
    REQUESTS_SUCCEED_NO_RELEASE = "own.requests-succeed.no-release", [];
    /// The field `offset` is not a whole number from 0.
    REPLY_SHAPE_OFFSET = "own.reply-shape.offset", ["node": Node];
    /// The field `msgs` does not map keys to pairs.
    REPLY_SHAPE_MSGS = "own.reply-shape.msgs", ["node": Node];
    /// The field `offsets` does not map keys to whole numbers.
    REPLY_SHAPE_OFFSETS = "own.reply-shape.offsets", ["node": Node];
    /// The field `txn` does not complete the request's steps.
    REPLY_SHAPE_TXN = "own.reply-shape.txn", ["node": Node];
    /// An echo differs from its request's text.
    ECHOED_TEXT = "own.echoed.text", ["node": Node, "value": Int];
    /// The judge has not seen the latest outcomes.
    WHOLE_OPEN = "own.whole.open", [];
    /// The demanded share of operations has succeeded.
    ENOUGH_SUCCEED_HOLDS = "own.enough-succeed.holds", [];
    /// Too few operations have succeeded.
    ENOUGH_SUCCEED_VIOLATED = "own.enough-succeed.violated", ["ok": Int, "all": Int, "share": Ppm];
    /// Too few requests of a test succeed, and the first failed one has a late reply.
    ENOUGH_SUCCEED_LATE = "own.enough-succeed.late", ["node": Node, "took": DurationUs, "ok": Int, "all": Int, "needed": Int];
    /// The same with an error as the reply.
    ENOUGH_SUCCEED_ERROR = "own.enough-succeed.error", ["node": Node, "code": Signed, "ok": Int, "all": Int, "needed": Int];
    /// The same without a reply.
    ENOUGH_SUCCEED_MISSING = "own.enough-succeed.missing", ["node": Node, "sent": TimeUs, "ok": Int, "all": Int, "needed": Int];
    /// The same if a fault took the request or its reply.
    ENOUGH_SUCCEED_LOST = "own.enough-succeed.lost", ["node": Node, "ok": Int, "all": Int, "needed": Int];
    /// A demand waits for the end of its test.
    TEST_OPEN = "own.test.open", ["end": TimeUs];
    /// The test has reached its end.
    TEST_FINISHES_HOLDS = "own.test-finishes.holds", [];
    /// The run has too many events.
    TEST_FINISHES_VIOLATED = "own.test-finishes.violated", ["events": Int, "end": TimeUs];
    /// The servers stayed below the limit of messages.
    FEW_MESSAGES_HOLDS = "own.few-messages.holds", [];
    /// The servers reached the limit of messages.
    FEW_MESSAGES_VIOLATED = "own.few-messages.violated", ["messages": Int, "limit": Int];
    /// No leader was replaced without a fault.
    LEADER_STAYS_HOLDS = "own.leader-stays.holds", [];
    /// A leader steps down, changes its term or gets a rival without a fault.
    LEADER_STAYS_VIOLATED = "own.leader-stays.violated", ["node": Node, "term": Int, "since": TimeUs];
    /// No free lock was refused.
    FREE_LOCK_GRANTED_HOLDS = "own.free-lock-granted.holds", [];
    /// A free lock is refused.
    FREE_LOCK_GRANTED_VIOLATED = "own.free-lock-granted.violated", ["node": Node, "client": Node, "since": TimeUs];
    /// No connected majority was stuck.
    REQUESTS_RESUME_HOLDS = "own.requests-resume.holds", [];
    /// Each server of a connected majority has failed an update.
    REQUESTS_RESUME_UPDATES = "own.requests-resume.updates", ["nodes": Nodes, "since": TimeUs];
    /// Each server of a connected majority has failed a read.
    REQUESTS_RESUME_READS = "own.requests-resume.reads", ["nodes": Nodes, "since": TimeUs];
    /// All commits of offsets have failed, or all requests for them.
    REQUESTS_SUCCEED_NO_COMMIT = "own.requests-succeed.no-commit", [];
    /// No request has reached a restarted server.
    REQUESTS_SUCCEED_NO_RESTART = "own.requests-succeed.no-restart", ["since": TimeUs];
    /// All final reads of a key, or all final polls, have failed.
    REQUESTS_SUCCEED_NO_FINAL = "own.requests-succeed.no-final", [];
    /// No compare-and-set has had a result.
    REQUESTS_SUCCEED_NO_CAS = "own.requests-succeed.no-cas", [];
    /// The requests that end an open-ended run are under way, or a fault has stopped them.
    REQUESTS_SUCCEED_ENDING = "own.requests-succeed.ending", [];
    /// One of them fails at every server. The verb is a word that is packed like a key.
    REQUESTS_SUCCEED_STUCK = "own.requests-succeed.stuck", ["client": Node, "verb": Key, "node": Node, "refused": Int];
    /// The same for a request with a key.
    REQUESTS_SUCCEED_STUCK_KEY = "own.requests-succeed.stuck-key", ["client": Node, "verb": Key, "node": Node, "refused": Int, "key": Key];
    /// Every shown state was well-formed.
    RAFT_STATE_HOLDS = "own.raft-state.holds", [];
    /// A server shows nothing.
    RAFT_STATE_NONE = "own.raft-state.none", ["node": Node];
    /// The field `role` is not a string.
    RAFT_STATE_ROLE = "own.raft-state.role", ["node": Node];
    /// The field `term` is not a whole number.
    RAFT_STATE_TERM = "own.raft-state.term", ["node": Node];
    /// The field `vote` names no server.
    RAFT_STATE_VOTE = "own.raft-state.vote", ["node": Node];
    /// The field `commit` is not a whole number.
    RAFT_STATE_COMMIT = "own.raft-state.commit", ["node": Node];
    /// The field `log` is not an array.
    RAFT_STATE_LOG = "own.raft-state.log", ["node": Node];
    /// An entry has no term.
    RAFT_STATE_ENTRY = "own.raft-state.entry", ["node": Node, "place": Int];
    /// The log begins with a placeholder.
    RAFT_STATE_DUMMY = "own.raft-state.dummy", ["node": Node];
    /// The commit index lies beyond the log.
    RAFT_STATE_BEYOND = "own.raft-state.beyond", ["node": Node, "commit": Int, "length": Int];
    /// Every leader had a majority of votes.
    ELECTED_BY_MAJORITY_HOLDS = "own.elected-by-majority.holds", [];
    /// A leader has too few votes.
    ELECTED_BY_MAJORITY_VIOLATED = "own.elected-by-majority.violated", ["node": Node, "term": Int, "votes": Int, "all": Int];
    /// A server no longer has its vote for another one.
    VOTE_FORGOTTEN = "own.monotonic-term.forgotten", ["node": Node, "term": Int, "candidate": Node];
    /// A server no longer has its vote for itself.
    OWN_VOTE_FORGOTTEN = "own.monotonic-term.forgotten-own", ["node": Node, "term": Int];
    /// A server has replaced its vote within a term.
    VOTE_CHANGED = "own.monotonic-term.changed", ["node": Node, "term": Int, "candidate": Node, "other": Node];
    /// No server could have won without a committed entry.
    ELECTABLE_COMPLETE_HOLDS = "own.electable-complete.holds", [];
    /// A server could win without a committed entry.
    ELECTABLE_COMPLETE_VIOLATED = "own.electable-complete.violated", ["node": Node, "index": Int, "voters": Nodes];
    /// No server has deleted a committed entry.
    COMMITTED_KEPT_HOLDS = "own.committed-kept.holds", [];
    /// A server deletes a committed entry.
    COMMITTED_KEPT_VIOLATED = "own.committed-kept.violated", ["node": Node, "index": Int, "earlier": TimeUs];
    /// Every acknowledged write had a committed entry.
    COMMIT_BEFORE_REPLY_HOLDS = "own.commit-before-reply.holds", [];
    /// An acknowledged write has no committed entry.
    COMMIT_BEFORE_REPLY_VIOLATED = "own.commit-before-reply.violated", ["node": Node, "value": Signed];
    /// An update was completed after the last fault.
    LOG_PROGRESS_HOLDS = "own.log-progress.holds", [];
    /// No write was acknowledged after the last fault.
    LOG_PROGRESS_OPEN = "own.log-progress.open", [];
    /// A connected server does not commit an entry.
    LOG_PROGRESS_BEHIND = "own.log-progress.behind", ["node": Node, "index": Int, "leader": Node, "quiet": DurationUs];
    /// A connected leader does not acknowledge a write.
    LOG_PROGRESS_REFUSED = "own.log-progress.refused", ["node": Node, "since": TimeUs];
    /// A reference to a task's rule.
    SEE_RULE = "own.see-rule", ["stage": Int, "n": Int];
    /// A reference to two rules.
    SEE_RULES = "own.see-rules", ["stage": Int, "n": Int, "m": Int];
    /// No step was seen to break a rule.
    RAFT_RULES_HOLDS = "own.raft-rules.holds", [];
    /// A server leads without an election after its start.
    RULES_STARTS_LEADING = "own.raft-rules.starts-leading", ["node": Node, "term": Int];
    /// A follower has not saved an entry.
    RULES_ENTRY_LOST = "own.raft-rules.entry-lost", ["node": Node, "index": Int];
    /// A vote belongs to another term.
    RULES_VOTE_UNASKED = "own.raft-rules.vote-unasked", ["node": Node, "candidate": Node, "term": Int];
    /// A candidate has not voted for itself.
    RULES_VOTE_RIVAL = "own.raft-rules.vote-rival", ["node": Node, "candidate": Node, "term": Int];
    /// A vote ignores the election restriction.
    RULES_VOTE_BEHIND = "own.raft-rules.vote-behind", ["node": Node, "candidate": Node];
    /// A vote has not restarted the election timer.
    RULES_TIMER = "own.raft-rules.timer", ["node": Node, "waited": DurationUs];
    /// A timeout is not drawn anew.
    RULES_SAME_TIMEOUT = "own.raft-rules.same-timeout", ["node": Node, "waited": DurationUs];
    /// A request of a lower term takes effect.
    RULES_OLD_LEADER = "own.raft-rules.old-leader", ["node": Node, "term": Int, "leader": Node, "old": Int];
    /// A follower deletes an entry without a conflict.
    RULES_NO_CONFLICT = "own.raft-rules.no-conflict", ["node": Node, "index": Int, "leader": Node];
    /// A candidate ignores the heartbeats of its term.
    RULES_STAYS_CANDIDATE = "own.raft-rules.stays-candidate", ["node": Node, "leader": Node, "term": Int];
    /// A new leader changes its log.
    RULES_LEADER_DELETES = "own.raft-rules.leader-deletes", ["node": Node, "index": Int];
    /// A leader counts the copies of an old entry.
    RULES_OLD_TERM = "own.raft-rules.old-term", ["node": Node, "index": Int, "old": Int, "term": Int];
    /// A candidate does not use its majority.
    STALL_VOTES_UNUSED = "own.stall.votes-unused", ["node": Node, "votes": Int, "all": Int, "term": Int, "since": TimeUs];
    /// The last election has failed.
    STALL_FEW_VOTES = "own.stall.few-votes", ["node": Node, "votes": Int, "all": Int, "term": Int, "since": TimeUs];
    /// A server withholds its vote.
    STALL_NO_VOTE = "own.stall.no-vote", ["node": Node, "candidate": Node, "term": Int, "since": TimeUs];
    /// The same between servers with logs.
    STALL_NO_VOTE_FOR_LOG = "own.stall.no-vote-for-log", ["node": Node, "candidate": Node, "term": Int, "since": TimeUs];
    /// The servers that could win do not try.
    STALL_NO_CAMPAIGN = "own.stall.no-campaign", ["node": Node, "since": TimeUs];
    /// A leader does not step down.
    STALL_OLD_LEADER = "own.stall.old-leader", ["node": Node, "old": Int, "other": Node, "term": Int, "since": TimeUs];
    /// A write has no entry.
    STALL_NOT_APPENDED = "own.stall.not-appended", ["node": Node, "key": Key, "value": Signed];
    /// A follower does not catch up.
    STALL_NOT_COPIED = "own.stall.not-copied", ["node": Node, "index": Int, "leader": Node, "first": Int];
    /// A leader does not commit what a majority has.
    STALL_NOT_COMMITTED = "own.stall.not-committed", ["node": Node, "index": Int, "copies": Int, "all": Int];
    /// A follower does not learn of a commit.
    STALL_COMMIT_UNKNOWN = "own.stall.commit-unknown", ["node": Node, "index": Int, "leader": Node];
    /// A committed write gets no reply.
    STALL_NO_REPLY = "own.stall.no-reply", ["node": Node, "key": Key, "value": Signed];
    /// A server that could win keeps refusing its vote.
    STALL_ONLY_REFUSES = "own.stall.only-refuses", ["node": Node, "since": TimeUs];
    /// A leader fails a read.
    STALL_READ_ERROR = "own.stall.read-error", ["node": Node, "key": Key];
    /// A leader ignores a read.
    STALL_READ_NO_REPLY = "own.stall.read-no-reply", ["node": Node, "key": Key];
    /// A read waits at a leader that cannot commit anything.
    STALL_READ_NO_ENTRY = "own.stall.read-no-entry", ["node": Node, "key": Key];
    /// A committed read has no reply.
    STALL_READ_COMMITTED = "own.stall.read-committed", ["node": Node, "key": Key];
    /// A leader fails a cas.
    STALL_CAS_ERROR = "own.stall.cas-error", ["node": Node, "key": Key];
    /// A leader ignores a cas.
    STALL_CAS_NO_REPLY = "own.stall.cas-no-reply", ["node": Node, "key": Key];
    /// A committed cas has no reply.
    STALL_CAS_COMMITTED = "own.stall.cas-committed", ["node": Node, "key": Key];
    /// No refused write was found among the commits.
    REFUSALS_HOLD_HOLDS = "own.refusals-hold.holds", [];
    /// A refused write is committed.
    REFUSALS_HOLD_VIOLATED = "own.refusals-hold.violated", ["node": Node, "key": Key, "value": Signed];
    /// A refused cas has taken effect.
    REFUSALS_HOLD_CAS = "own.refusals-hold.cas", ["node": Node, "key": Key, "value": Signed];
    /// A read misses a key.
    STORE_NO_VALUE = "own.store.no-value", ["node": Node, "key": Key, "value": Signed];
    /// A read contradicts the log.
    STORE_OTHER_VALUE = "own.store.other-value", ["node": Node, "key": Key, "got": Signed, "value": Signed];
    /// A read returns a value that is not committed.
    STORE_UNCOMMITTED = "own.store.uncommitted", ["node": Node, "key": Key, "value": Signed];
    /// A read shows that a duplicate was applied.
    STORE_TWICE = "own.store.twice", ["node": Node, "key": Key, "value": Signed, "first": Int, "again": Int];
    /// A compare-and-set fails on the expected value.
    STORE_CAS_FAILED = "own.store.cas-failed", ["node": Node, "key": Key, "expected": Signed, "value": Signed];
    /// A compare-and-set succeeds on another value.
    STORE_CAS_DONE = "own.store.cas-done", ["node": Node, "key": Key, "expected": Signed, "value": Signed];
    /// A change of the shown log begins after its end.
    RAFT_STATE_GAP = "own.raft-state.gap", ["node": Node, "last": Int];
    /// The test's own invariants were true.
    INVARIANTS_HOLDS = "own.invariants.holds", [];
    /// One of them is false.
    INVARIANTS_VIOLATED = "own.invariants.violated", ["node": Node];
    /// Raft's checks cannot follow a snapshot.
    RAFT_STATE_UNSEEN = "own.raft-state.unseen", ["node": Node, "index": Int];
    /// No committed entry and no snapshot has contradicted another.
    LOGS_AGREE_HOLDS = "own.logs-agree.holds", [];
    /// Two servers have committed different entries at an index.
    LOGS_AGREE_ENTRIES = "own.logs-agree.entries", ["node": Node, "index": Int, "other": Node, "earlier": TimeUs];
    /// A server has replaced an entry that it was the first to commit.
    LOGS_AGREE_CHANGED = "own.logs-agree.changed", ["node": Node, "index": Int, "other": Node, "earlier": TimeUs];
    /// Two snapshots at an index have different states.
    LOGS_AGREE_STATES = "own.logs-agree.states", ["node": Node, "index": Int, "other": Node, "earlier": TimeUs];
    /// A link has only the fields for which one of them was false.
    INVARIANTS_ABSENT = "own.invariants.absent", [];
}
