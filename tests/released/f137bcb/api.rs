//! Names every public path, variant, field, method and trait item of f137bcb that the earlier lists lack. They are there if this
//! compiles. A script wrote it from rustdoc's JSON, with hidden items, for both targets. `tests/browser_lab.rs` compiles it for wasm32.

#![allow(clippy::all, dead_code, deprecated, elided_lifetimes_in_paths, unused)]

use netsplit::*;

/// Each line has modules, and the names that all of them have.
macro_rules! paths {
    ($([$($($module:ident)::+),+] $names:tt)*) => { $($(const _: () = { use $($module)::+::$names; };)+)* };
}

/// Generic items need their bounds, so each stands in a function.
macro_rules! generic {
    ($({$function:item})*) => { $(const _: () = { $function };)* };
}

macro_rules! functions {
    ($type:ty: $($function:ident)*) => { $(let _ = <$type>::$function;)* };
}

fn any<T>() -> T {
    unreachable!()
}

paths! {
    [netsplit] {Cluster, Core, Effect, Effects, Input, LocalTime, NodeId, Options, Reply, Request, Service, Time, simulate, testing}
    [check::clock, check::lock, check::raft, check::rpc] {PROPERTIES}
    [check::clock::notes] {CAUSAL_DELIVERY_UNKNOWN_FAR, CLOCK_CONDITION_HOLDS_RESTARTED, CLOCK_CONDITION_UNKNOWN_FAR, DELIVERY_UNKNOWN_FAR, EXACT_ORDER_HOLDS_RESTARTED, SIBLINGS_UNKNOWN_DISK}
    [check::lock::leases] {Lost}
    [check::lock::notes] {CLEAN_FAILURE_OPEN, EFFECT_UNKNOWN_FAR, NO_LIVELOCK_GIVEN_UP, UNIQUE_TOKENS_UNKNOWN_FAR, VALID_GRANT_HOLDS_LEASE}
    [check::raft::notes] {BROKEN_BY_TRAITOR, DIVERGED_BY_TRAITOR, LEADER_COMPLETENESS_UNKNOWN_FAR, MONOTONIC_TERM_UNKNOWN_DISK, SPLIT_BY_TRAITOR, STATE_MACHINE_SAFETY_VIOLATED_BY_SNAPSHOT}
    [check::rpc::notes] {BACKOFF_BOUNDS_VIOLATED_DRAW, BACKOFF_BOUNDS_VIOLATED_EARLY, BOUNDED_WORK_UNKNOWN_FAR, FAIL_MEANS_NONE_UNKNOWN_CRASH, OK_MEANS_DONE_VIOLATED_TWICE, READS_OWN_WRITES_UNKNOWN_DISK, RECOVERS_AT}
    [check::verdict] {ViolationEvidence}
    [contract::core::mutants] {MutantInfo, mutants}
    [drawing::svg, view::svg] {to_browser_svg}
    [judge::notes] {UNSEEN}
    [lab] {file_notices, request_results, verification, verified_runs}
    [lab::file_notices] {Origin, at_fix, harmless_rules, without_effect}
    [lab::playback] {Deck, DeckOptions, GivenAnswer, GivenRow, MadeStop, PacingRow, PendingDeck, Slide, Still, StillCaption, SuggestionRow}
    [lab::request_results] {result, traffic}
    [lab::verification] {Verification, VerifyOptions, needs_engine, verify_file}
    [lab::verified_runs] {VerifiedRuns}
    [pattern] {TEXTS}
    [protocol::clock::notes] {BEGINS_DAMAGED, BEGINS_EMPTY, CLIENT_QUEUE_FULL, DEFERS, DISK_CORRUPT, HAS_SHARE}
    [protocol::lock::consensus::finder] {LeaderFinder}
    [protocol::lock::notes] {CANCELS_JOB, DISK_CORRUPT, HAS_TOO_MANY, IGNORES_COPY, ONLY_SHARES, RESTARTS_LOGGED_LEASES, WORKS_ON}
    [protocol::lock::table] {LeaseState}
    [protocol::mutants] {mutants}
    [protocol::raft] {Admin, Change, Chunk, Membership, Objection, Reads, Snapshot}
    [protocol::raft::config, system::store::checks::reads, system::store::journal::reads] {Reads}
    [protocol::raft::notes] {ABANDONS_SNAPSHOT, ABANDONS_TRANSFER, ABORTS_CHANGE, ADDS_LEARNERS, AIMS_AT, ANSWERS_READ, APPENDS_BATCH, ASKS_READ_INDEX, BATCHES, BEGINS_TRANSFER, CATCHES_UP_AGAIN, CAUGHT_UP, CLIENT_ABANDONS, CONFIRMS_LEADERSHIP, COUNTS_JOINT_VOTE, DROPS_READ, ENTERS_JOINT, IGNORES_OLD_SNAPSHOT, IGNORES_READ_INDEX, IGNORES_REMOVED, IGNORES_TIMEOUT_NOW, INSTALLS_SNAPSHOT, INSTALLS_SNAPSHOT_KEEPS_LOG, LEAVES_JOINT, LOADS_SNAPSHOT, NOTES_READ_INDEX, PROMOTES, READS_BY_LEASE, READ_WAITS, RECEIVES_CHUNK, RECHECKS_LOG, REDIRECTS_IN_TRANSFER, REFUSES_ALREADY_VOTER, REFUSES_CHANGE_OPEN, REFUSES_LAST_VOTER, REFUSES_LEAVING, REFUSES_NOTHING_TO_COMPACT, REFUSES_NOT_LEADER, REFUSES_NOT_VOTER, REFUSES_NO_CHANGE, REFUSES_TERM_UNCOMMITTED, REFUSES_TOO_MANY_SERVERS, REFUSES_TRANSFER_OPEN, REFUSES_UNKNOWN_SERVER, REMOVES, SENDS_SNAPSHOT, SENDS_TIMEOUT_NOW, STARTS_GIVEN, STAYS_OUT, STEPS_DOWN_REMOVED, TAKES_OVER, TAKES_SNAPSHOT, VOTE_REFUSED_LEASE}
    [protocol::rpc::notes] {DISK_CORRUPT, IGNORES_COPY}
    [protocol::rpc::rules] {BreakerAdmission}
    [scenario::exercise] {early_ends}
    [scenario::foreign::importer] {Format, Imported, Importer, Options, Progress}
    [scenario::schema] {Remedy, Suggestion}
    [scenario] {suggestion}
    [scenario::suggestion] {Rehearsal, RehearsedStep, rehearse, suggestions}
    [scenario::toml] {parse_setting}
    [sim] {fault}
    [sim::fault] {Episode, Fault}
    [system::bus] {ENTRY, EventBus}
    [system::clock, system::raft] {ENTRY, checks, core}
    [system::clock::checks] {ClockChecks, PROPERTIES, notes}
    [system::clock::checks::notes] {ALL, CAUSAL_DELIVERY_HOLDS, CAUSAL_DELIVERY_UNKNOWN, CAUSAL_DELIVERY_UNKNOWN_FAR, CAUSAL_DELIVERY_VIOLATED, CAUSAL_DELIVERY_VIOLATED_OTHER, CLOCK_CONDITION_HOLDS, CLOCK_CONDITION_HOLDS_RESTARTED, CLOCK_CONDITION_UNKNOWN, CLOCK_CONDITION_UNKNOWN_FAR, CLOCK_CONDITION_VIOLATED, DELIVERY_HOLDS, DELIVERY_UNKNOWN, DELIVERY_UNKNOWN_FAR, DELIVERY_VIOLATED, EXACT_ORDER_HOLDS, EXACT_ORDER_HOLDS_RESTARTED, EXACT_ORDER_UNKNOWN, EXACT_ORDER_UNKNOWN_FAR, EXACT_ORDER_VIOLATED, EXACT_ORDER_VIOLATED_EQUAL, EXACT_ORDER_VIOLATED_ORDERED, EXTERNAL_CONSISTENCY_HOLDS, EXTERNAL_CONSISTENCY_UNKNOWN, EXTERNAL_CONSISTENCY_VIOLATED, HYBRID_BOUNDS_HOLDS, HYBRID_BOUNDS_UNKNOWN, HYBRID_BOUNDS_VIOLATED_AHEAD, HYBRID_BOUNDS_VIOLATED_BEHIND, HYBRID_BOUNDS_VIOLATED_COUNTER, IDENTITIES_HOLDS, IDENTITIES_UNKNOWN, IDENTITIES_VIOLATED, INTERVAL_HOLDS, INTERVAL_UNKNOWN, INTERVAL_VIOLATED, MONOTONE_STAMPS_HOLDS, MONOTONE_STAMPS_UNKNOWN, MONOTONE_STAMPS_VIOLATED, OFFSET_BOUND_HOLDS, OFFSET_BOUND_UNKNOWN, OFFSET_BOUND_UNKNOWN_CLOCK, OFFSET_BOUND_VIOLATED, OWN_ENTRY_HOLDS, OWN_ENTRY_UNKNOWN, OWN_ENTRY_VIOLATED, SIBLINGS_HOLDS, SIBLINGS_UNKNOWN, SIBLINGS_UNKNOWN_DISK, SIBLINGS_UNKNOWN_VALUES, SIBLINGS_VIOLATED_FALSE, SIBLINGS_VIOLATED_LOST, STABILITY_HOLDS, STABILITY_UNKNOWN, STABILITY_VIOLATED, STABILITY_VIOLATED_BELIEF, UNIQUE_DOTS_HOLDS, UNIQUE_DOTS_UNKNOWN, UNIQUE_DOTS_VIOLATED}
    [system::clock::core] {Order, Vector, broadcaster, causal, client, config, dvv, hlc, itc, lamport, matrix, message, node, notes, order, process, replica, rules, stamp, sync, time_node, truetime, truetime_server, vector, version}
    [system::clock::core::broadcaster] {Broadcaster, Delivered}
    [system::clock::core::causal] {Broadcast, Delivery}
    [system::clock::core::client] {Client, Read}
    [system::clock::core::config] {Config, ConfigError, Mode}
    [system::clock::core::dvv] {Dot, Dotted, DvvSet, Siblings, is_replaced}
    [system::clock::core::hlc] {Hlc}
    [system::clock::core::itc] {Event, Id, Stamp}
    [system::clock::core::lamport] {Lamport}
    [system::clock::core::matrix] {Matrix}
    [system::clock::core::message] {Act, Ask, ClockResponse, Context, Message, Object, Record, Request, Timer}
    [system::clock::core::node] {Node}
    [system::clock::core::notes] {ACTS, ALL, ASKS_TIME, ASKS_TO_JOIN, BEGINS, BEGINS_AGAIN, BEGINS_DAMAGED, BEGINS_EMPTY, BROADCASTS, CANNOT_WRITE, CLIENT_ASKS, CLIENT_DONE, CLIENT_GIVES_UP, CLIENT_QUEUES, CLIENT_QUEUE_FULL, COLLECTS, COMMITS, CONFLICT, DEFERS, DELIVERS, DISK_CORRUPT, GIVES_SHARE, HAS_SHARE, HOLDS_BACK, IGNORES_FOREIGN, IGNORES_SHARE, JOINS, KEEPS_OFFSET, KEEPS_SILENT, LEAVES, MERGES, NOT_READY, NO_SUCH_PROCESS, OWNS_NOTHING, PULLED_AHEAD, READS, RECEIVES, REFUSES_TIME, SENDS, SENDS_AGAIN, SETS_OFFSET, STORES, TAKES_OVER, WAITS}
    [system::clock::core::order] {Order}
    [system::clock::core::process] {Process}
    [system::clock::core::replica] {Replica}
    [system::clock::core::rules, system::router::core::rules, system::store::core::rules] {MUTANTS, Mutant, Rules}
    [system::clock::core::stamp] {Actor, Carried, Stamp}
    [system::clock::core::sync] {Filter, Sample}
    [system::clock::core::time_node] {TIME_SERVER, TimeNode, monotonic}
    [system::clock::core::truetime] {Interval}
    [system::clock::core::truetime_server] {TrueTimeServer, Waiting}
    [system::clock::core::vector] {Vector}
    [system::clock::core::version] {VersionVector}
    [system::commit] {ENTRY, TwoPhaseCommit}
    [system::controls] {Board, Change, Command, CommandGroup, Controls, Fault, Mode, Overlay, Phase, Prefill, Switch, SwitchGroup}
    [system] {corrections, packages}
    [system::corrections] {Correction}
    [system::hotstuff] {ENTRY, HotStuff}
    [system::live] {CheckedWorld, NodeDisplay}
    [system::lock] {ENTRY, checks, core, journal, leases, views}
    [system::lock::checks] {LockChecks, PROPERTIES, leases, notes}
    [system::lock::checks::leases, system::lock::journal::leases] {Belief, Leases, Lost, Write}
    [system::lock::checks::notes] {ALL, BELIEF_HOLDS, BELIEF_UNKNOWN, BELIEF_VIOLATED, BOUNDED_ATTEMPT_HOLDS, BOUNDED_ATTEMPT_UNKNOWN, BOUNDED_ATTEMPT_VIOLATED, BOUNDED_ATTEMPT_VIOLATED_ASKED, BOUNDED_EXTENSION_HOLDS, BOUNDED_EXTENSION_UNKNOWN, BOUNDED_EXTENSION_VIOLATED, CLEAN_FAILURE_HOLDS, CLEAN_FAILURE_OPEN, CLEAN_FAILURE_UNKNOWN, CLEAN_FAILURE_VIOLATED, COVERED_HOLDS, COVERED_UNKNOWN, COVERED_VIOLATED, EFFECT_HOLDS, EFFECT_UNKNOWN, EFFECT_UNKNOWN_FAR, EFFECT_VIOLATED, HOLDER_SERVED_HOLDS, HOLDER_SERVED_UNKNOWN, HOLDER_SERVED_VIOLATED, LEASES_END_HOLDS, LEASES_END_UNKNOWN, LEASES_END_VIOLATED, NO_LIVELOCK_GIVEN_UP, NO_LIVELOCK_HOLDS, NO_LIVELOCK_UNKNOWN, NO_LIVELOCK_VIOLATED, ONE_ENTRY_HOLDS, ONE_ENTRY_UNKNOWN, ONE_ENTRY_VIOLATED, ONE_WOKEN_HOLDS, ONE_WOKEN_UNKNOWN, ONE_WOKEN_VIOLATED, OWN_RELEASE_HOLDS, OWN_RELEASE_UNKNOWN, OWN_RELEASE_VIOLATED_OWNER, OWN_RELEASE_VIOLATED_TOKEN, QUEUE_ORDER_HOLDS, QUEUE_ORDER_UNKNOWN, QUEUE_ORDER_VIOLATED, QUEUE_ORDER_VIOLATED_BEFORE, SAME_TABLE_HOLDS, SAME_TABLE_UNKNOWN, SAME_TABLE_VIOLATED, UNIQUE_TOKENS_HOLDS, UNIQUE_TOKENS_UNKNOWN, UNIQUE_TOKENS_UNKNOWN_FAR, UNIQUE_TOKENS_VIOLATED, UNIQUE_TOKENS_VIOLATED_FENCE, VALID_GRANT_HOLDS, VALID_GRANT_HOLDS_LEASE, VALID_GRANT_UNKNOWN, VALID_GRANT_VIOLATED_LONG, VALID_GRANT_VIOLATED_OVER, VALID_GRANT_VIOLATED_VOTES, VALID_SEQUENCER_HOLDS, VALID_SEQUENCER_UNKNOWN, VALID_SEQUENCER_VIOLATED}
    [system::lock::core] {client, config, consensus, message, node, notes, resource, role, rules, session}
    [system::lock::core::client] {Client}
    [system::lock::core::config] {Config, ConfigError, Consensus, Variant, drift_us}
    [system::lock::core::consensus] {contender, finder, lessor, queueing, replica, watches}
    [system::lock::core::consensus::contender] {Contender}
    [system::lock::core::consensus::finder] {Finder, LeaderFinder}
    [system::lock::core::consensus::lessor] {Lessor}
    [system::lock::core::consensus::queueing] {Queueing, Step}
    [system::lock::core::consensus::replica] {LeaderEvent, Replica}
    [system::lock::core::consensus::watches] {Watch, Watches}
    [system::lock::core::message] {Accepted, Ask, DELETE, Entry, LockResponse, Message, RAFT, Record, Request, Timer, Token, WATCH}
    [system::lock::core::node] {LockNode, NodeEvent}
    [system::lock::core::notes] {ACCEPTS, ACCEPTS_SHOWN, ALL, ASKS, ASKS_ABOUT, ASKS_TO_EXTEND, CANCELS_JOB, CANNOT_EXTEND, CANNOT_WRITE, COMES_BACK, DISK_CORRUPT, END_UNKNOWN, EXPIRES, EXTENDED, FAILS, GIVES_UP, HAS_FORGOTTEN, HAS_LOST_FENCES, HAS_MAJORITY, HAS_TOO_MANY, HOLDS, HOLDS_NOTHING, IGNORES_COPY, IGNORES_FOREIGN, IS_OVER, LEASE_LOST, LEASE_OVER, LETS_LIVE, LIVES_ON, LOOKS_AGAIN, MAY_NOT_EXTEND, NOT_EXTENDED, ONLY_SHARES, QUEUES, RAISES, REFUSES, REFUSES_SHOWN, REFUSES_UNPROVED, REJECTS, RELEASES, RELEASE_UNKNOWN, REMOVES, RESTARTS_LEASES, RESTARTS_LOGGED_LEASES, STAYS_AWAY, STAYS_SILENT, STORES, TOO_LATE, UNDELAYS, WAITS, WAITS_FOR_DELAY, WAKES, WORKS_ON, WRITES, WRITES_NOT, WRITES_SHOWING, WRITE_UNKNOWN}
    [system::lock::core::resource] {Check, Resource, Ruling, WriteDecision, WriteEvent}
    [system::lock::core::role] {Holder, Role}
    [system::lock::core::rules] {MUTANTS, Mutant, Rules, validity_of}
    [system::lock::core::session] {Alarm, Job, Phase, Round, Session, SessionEvent}
    [system::lock::journal, system::lock::views] {leases}
    [system::lock::leases] {Lease, LeaseKind, LeaseRow, LeaseWrite, LeasesView, leases_of}
    [system::lock::views::leases] {LeasesInput, leases_scene}
    [system::own] {ENTRY, Own, driver}
    [system::own::driver] {Command, Driver, LINE_BYTES_MAX, Problem, ProblemKind, SERVERS_MAX, TooLarge}
    [system::packages, systems::packages] {Package, Question, bus, clock, commit, hotstuff, lock, own, paxos, pbft, raft, region, router, rpc, store}
    [system::past] {Past}
    [system::paxos] {ENTRY, Paxos}
    [system::pbft] {ENTRY, Pbft}
    [system::promises] {Premise, Promises, Recovery}
    [system::raft::checks] {PROPERTIES, RaftChecks, RunsRaft, notes}
    [system::raft::checks::notes] {ALL, BROKEN_BY_TRAITOR, DIVERGED_BY_TRAITOR, ELECTION_SAFETY_HOLDS, ELECTION_SAFETY_UNKNOWN, ELECTION_SAFETY_VIOLATED, LEADER_APPEND_ONLY_HOLDS, LEADER_APPEND_ONLY_UNKNOWN, LEADER_APPEND_ONLY_VIOLATED, LEADER_COMPLETENESS_HOLDS, LEADER_COMPLETENESS_UNKNOWN, LEADER_COMPLETENESS_UNKNOWN_FAR, LEADER_COMPLETENESS_VIOLATED, LEADER_COMPLETENESS_VIOLATED_BY_REMOVAL, LOG_MATCHING_HOLDS, LOG_MATCHING_UNKNOWN, LOG_MATCHING_VIOLATED, MONOTONIC_APPLIED_HOLDS, MONOTONIC_APPLIED_UNKNOWN, MONOTONIC_APPLIED_VIOLATED, MONOTONIC_COMMIT_HOLDS, MONOTONIC_COMMIT_UNKNOWN, MONOTONIC_COMMIT_VIOLATED, MONOTONIC_TERM_HOLDS, MONOTONIC_TERM_UNKNOWN, MONOTONIC_TERM_UNKNOWN_DISK, MONOTONIC_TERM_VIOLATED, MONOTONIC_TERM_VIOLATED_VOTE, SPLIT_BY_TRAITOR, STATE_MACHINE_SAFETY_HOLDS, STATE_MACHINE_SAFETY_UNKNOWN, STATE_MACHINE_SAFETY_VIOLATED, STATE_MACHINE_SAFETY_VIOLATED_BY_ASSERTION, STATE_MACHINE_SAFETY_VIOLATED_BY_GAP, STATE_MACHINE_SAFETY_VIOLATED_BY_SNAPSHOT}
    [system::raft::core] {Admin, Change, Chunk, Client, Command, Config, ConfigError, Entries, Entry, HardState, Index, Leader, Log, MUTANTS, Membership, Message, Mutant, Node, NodeSet, Objection, Outstanding, Progress, ProgressState, Reads, Record, Request, Role, Rules, Server, Session, Sessions, Snapshot, Term, Timer, Votes, apply, client, config, election, entry, log, message, node, node_set, notes, persistence, progress, record, replication, role, rules, server, sessions}
    [system::raft::core::client] {Client, Outstanding}
    [system::raft::core::config] {Config, ConfigError, Reads}
    [system::raft::core::entry] {Command, Entries, Entry, Index, Term}
    [system::raft::core::log] {Log}
    [system::raft::core::message] {Message}
    [system::raft::core::node] {Node, Request, Timer}
    [system::raft::core::node_set, system::replicated::quorum] {NodeSet}
    [system::raft::core::notes] {ABANDONS_SNAPSHOT, ABANDONS_TRANSFER, ABORTS_CHANGE, ACCEPTS, ADDS_LEARNERS, ADOPTS_TERM, AIMS_AT, ALL, ALREADY_IN_LOG, ANSWERS, ANSWERS_AGAIN, ANSWERS_READ, APPENDS_BATCH, APPLIES, APPLIES_OTHER, ASKS_AGAIN, ASKS_AGAIN_PRE, ASKS_READ_INDEX, BACKTRACKS, BATCHES, BECOMES_LEADER, BEGINS_TRANSFER, CATCHES_UP_AGAIN, CAUGHT_UP, CLIENT_ABANDONS, CLIENT_BACKS_OFF, CLIENT_FOLLOWS_REDIRECT, CLIENT_GIVES_UP, CLIENT_IGNORES_STALE, CLIENT_QUEUE_FULL, CLIENT_RETRIES, CLIENT_SENDS, COMMITS, COMMIT_BEYOND_LOG, CONFIRMS_LEADERSHIP, COUNTS_JOINT_VOTE, COUNTS_VOTE, DISK_CONTRADICTS, DISK_CORRUPT, DISK_FULL, DROPS_READ, ENTERS_JOINT, FOLLOWS, GRANTS_PRE_VOTE, GRANTS_VOTE, IGNORES_FOREIGN, IGNORES_HIGHER_TERM, IGNORES_LATE_VOTE, IGNORES_OLD_REQUEST, IGNORES_OLD_SNAPSHOT, IGNORES_READ_INDEX, IGNORES_REMOVED, IGNORES_STALE_ACK, IGNORES_STALE_REJECTION, IGNORES_STALE_VOTE, IGNORES_TIMEOUT_NOW, INSTALLS_SNAPSHOT, INSTALLS_SNAPSHOT_KEEPS_LOG, KNOWS_NO_LEADER, LEARNS_COMMIT, LEAVES_JOINT, LOADS_SNAPSHOT, LOST_ACKNOWLEDGED, NOTES_READ_INDEX, PASSES_OVER_TORN, PRE_VOTE_REFUSED_LEADER, PRE_VOTE_REFUSED_LOG, PRE_VOTE_REFUSED_TERM, PROBES_AGAIN, PROMOTES, PROPOSES, PROPOSES_OTHER, READS_BY_LEASE, READS_LOCALLY, READ_WAITS, RECEIVES_CHUNK, RECHECKS_LOG, REDIRECTS, REDIRECTS_IN_TRANSFER, REFUSES_ALREADY_VOTER, REFUSES_CHANGE_OPEN, REFUSES_CONFLICT, REFUSES_GAP, REFUSES_LAST_VOTER, REFUSES_LEAVING, REFUSES_NOTHING_TO_COMPACT, REFUSES_NOT_LEADER, REFUSES_NOT_VOTER, REFUSES_NO_CHANGE, REFUSES_OLD_LEADER, REFUSES_TERM_UNCOMMITTED, REFUSES_TOO_MANY_SERVERS, REFUSES_TRANSFER_OPEN, REFUSES_UNKNOWN_SERVER, REMOVES, RESTARTS, SECOND_LEADER, SENDS_SNAPSHOT, SENDS_TIMEOUT_NOW, SKIPS_DUPLICATE, STARTS, STARTS_GIVEN, STAYS_OUT, STEPS_DOWN_QUORUM, STEPS_DOWN_REMOVED, STEPS_DOWN_TERM, TAKES_OVER, TAKES_SNAPSHOT, TIMES_OUT, TIMES_OUT_PRE, TRUNCATES, TRUNCATES_COMMITTED, VOTE_REFUSED_LEADER, VOTE_REFUSED_LEASE, VOTE_REFUSED_LOG, VOTE_REFUSED_TERM, VOTE_REFUSED_VOTED, WINS_PRE_VOTE, YIELDS}
    [system::raft::core::progress] {Progress, ProgressState}
    [system::raft::core::record] {HardState, Record, Recovered, ReplayError, replay}
    [system::raft::core::role] {Leader, Role, Votes}
    [system::raft::core::rules] {LogEnd, MUTANTS, Mutant, Refusal, Rules, UnknownMutant}
    [system::raft::core::server] {Server}
    [system::raft::core::sessions] {Session, Sessions}
    [system::region] {ENTRY, GlobalTable}
    [system::replicated] {command, kv, locks, log_grid, machine, quorum}
    [system::replicated::command] {Command}
    [system::replicated::kv] {Key, KvResult, Op, Store, Value}
    [system::replicated::locks] {command, table}
    [system::replicated::locks::command] {Command, CommandResult, DELAY, Lease, Mode, Place, QueuePosition, Revision, Sequencer}
    [system::replicated::locks::table] {LeaseState, Life, Table, Waiter}
    [system::replicated::log_grid] {LogGridInput, Window, log_rows, log_scene, log_window}
    [system::replicated::machine] {ApplyResult, Machine, Op}
    [system::requests] {load_of, requests_of}
    [system::router] {BEHAVIOUR, ENTRY, Router, checks, core, failover, info, journal, traffic, views}
    [system::router::checks] {PROPERTIES, RouterChecks, notes, seconds}
    [system::router::checks::notes] {ALL, ANSWERS_BY_POLICY_HOLDS, ANSWERS_BY_POLICY_UNKNOWN, ANSWERS_BY_POLICY_VIOLATED, ANSWERS_BY_POLICY_VIOLATED_ASTRAY, ANSWERS_BY_POLICY_VIOLATED_NONE, CACHED_FOR_TTL_HOLDS, CACHED_FOR_TTL_UNKNOWN, CACHED_FOR_TTL_VIOLATED, CACHED_FOR_TTL_VIOLATED_EARLY, CHARGED_ONCE_HOLDS, CHARGED_ONCE_UNKNOWN, CHARGED_ONCE_VIOLATED, CHARGED_ONCE_VIOLATED_FAILED, HEALTH_BY_VOTES_HOLDS, HEALTH_BY_VOTES_UNKNOWN, HEALTH_BY_VOTES_VIOLATED, HEALTH_BY_VOTES_VIOLATED_FORGOT, STEADY_CHECKERS_HOLDS, STEADY_CHECKERS_UNKNOWN, STEADY_CHECKERS_VIOLATED, STEADY_CHECKERS_VIOLATED_LATE, STEADY_CHECKERS_VIOLATED_UNFOUNDED}
    [system::router::checks::seconds, system::router::journal::seconds] {PlaceSecond, Rate, Seconds, Trouble}
    [system::router::core] {checker, config, dns, message, notes, payments, places, policy, region, role, rules, users}
    [system::router::core::checker] {CheckResult, Checker, View}
    [system::router::core::config] {CheckerConfig, Config, REGIONS_MAX, RegionConfig, Regions, UsersConfig}
    [system::router::core::dns] {Answered, Dns}
    [system::router::core::message] {Key, Message, Order, Payment, PaymentResult, Record, Request, Response, Says, Timer}
    [system::router::core::notes] {ALL, AVOID, CANNOT_WRITE, CHANGE_UNKNOWN, CHARGES, CHECK_FAILS, DNS_DISK_CORRUPT, DRAINS, DROPS_VOTES, ENDS_DRAIN, FINDS_NONE_HEALTHY, GET_NO_REPLY, HAS_NO_ANSWER, HAS_PAID, HAVE_NO_ADDRESS, HEARS_NO_CHECKER, IGNORES_WEIGHT, IS_FULL, IS_REPAIRED, IS_SLOWED, KEEPS_FAILING, LEAVE, LOSES_PAYMENT, MOVE, PAYMENTS_DISK_CORRUPT, PAYMENT_FAILS, PAYMENT_HAS_NO_ADDRESS, PAYMENT_UNKNOWN, PAYS, PAYS_ELSEWHERE, PUTS_BACK, RECOGNIZES, STARTS_FAILING, STAYS_SLOW, TAKES_FOR_DOWN, TAKES_FOR_HEALTHY, TAKES_OUT, WEIGHS}
    [system::router::core::payments] {Payments}
    [system::router::core::places] {COUNT, Continent, MapPlace, PLACES, Place, SOURCE, distance_km, named, round_trip_us}
    [system::router::core::policy] {ANSWERS_MAX, Policy, Records, answer}
    [system::router::core::region] {Counts, Region}
    [system::router::core::role, system::rpc::core::role] {Role}
    [system::router::core::users] {Counts, Step, Users, resolver}
    [system::router::core::users::resolver] {Reach, Resolver}
    [system::router::failover] {Failover, Wait}
    [system::router::journal] {seconds}
    [system::router::traffic] {CheckerTraffic, Continent, MapPlace, PLACES, Place, PlaceSecond, Rate, RegionTraffic, SOURCE, Second, Traffic, Trouble, UsersTraffic, seconds_of, traffic_of}
    [system::router::views] {map, regions}
    [system::router::views::map] {MapInput, map_scene}
    [system::router::views::regions] {RegionsInput, regions_scene}
    [system::rpc] {ENTRY, checks, core, journal, requests, views}
    [system::rpc::checks] {PROPERTIES, RpcChecks, effects, goodput, latency, notes}
    [system::rpc::checks::effects] {Effects, Known}
    [system::rpc::checks::goodput] {Goodput, Second}
    [system::rpc::checks::latency, system::rpc::journal::latency] {CLASSES, class_us}
    [system::rpc::checks::notes] {ALL, BACKOFF_BOUNDS_HOLDS, BACKOFF_BOUNDS_UNKNOWN, BACKOFF_BOUNDS_VIOLATED, BACKOFF_BOUNDS_VIOLATED_DRAW, BACKOFF_BOUNDS_VIOLATED_EARLY, BOUNDED_ATTEMPTS_HOLDS, BOUNDED_ATTEMPTS_UNKNOWN, BOUNDED_ATTEMPTS_VIOLATED, BOUNDED_DELIVERIES_HOLDS, BOUNDED_DELIVERIES_UNKNOWN, BOUNDED_DELIVERIES_VIOLATED, BOUNDED_WORK_HOLDS, BOUNDED_WORK_UNKNOWN, BOUNDED_WORK_UNKNOWN_FAR, BOUNDED_WORK_VIOLATED, BREAKER_HOLDS_HOLDS, BREAKER_HOLDS_UNKNOWN, BREAKER_HOLDS_VIOLATED, BREAKER_HOLDS_VIOLATED_FLOOD, BREAKER_TRIES_AGAIN_HOLDS, BREAKER_TRIES_AGAIN_UNKNOWN, BREAKER_TRIES_AGAIN_VIOLATED, CLEAN_END_HOLDS, CLEAN_END_UNKNOWN, CLEAN_END_VIOLATED, EFFECT_ONCE_HOLDS, EFFECT_ONCE_UNKNOWN, EFFECT_ONCE_VIOLATED, FAIL_MEANS_NONE_HOLDS, FAIL_MEANS_NONE_UNKNOWN, FAIL_MEANS_NONE_UNKNOWN_CRASH, FAIL_MEANS_NONE_VIOLATED, FINAL_REFUSALS_HOLDS, FINAL_REFUSALS_UNKNOWN, FINAL_REFUSALS_VIOLATED, NO_LATE_WORK_HOLDS, NO_LATE_WORK_UNKNOWN, NO_LATE_WORK_VIOLATED, OK_MEANS_DONE_HOLDS, OK_MEANS_DONE_UNKNOWN, OK_MEANS_DONE_VIOLATED, OK_MEANS_DONE_VIOLATED_OTHER, OK_MEANS_DONE_VIOLATED_TWICE, READS_OWN_WRITES_HOLDS, READS_OWN_WRITES_UNKNOWN, READS_OWN_WRITES_UNKNOWN_DISK, READS_OWN_WRITES_VIOLATED, RECOVERS_AT, RECOVERS_HOLDS, RECOVERS_NOT_DUE, RECOVERS_NOT_YET, RECOVERS_UNKNOWN, RECOVERS_VIOLATED, REPLIES_COUNT_HOLDS, REPLIES_COUNT_UNKNOWN, REPLIES_COUNT_VIOLATED, RETRY_BUDGET_HOLDS, RETRY_BUDGET_UNKNOWN, RETRY_BUDGET_VIOLATED, RIGHT_REPLY_HOLDS, RIGHT_REPLY_UNKNOWN, RIGHT_REPLY_VIOLATED, WITHIN_DEADLINE_HOLDS, WITHIN_DEADLINE_UNKNOWN, WITHIN_DEADLINE_VIOLATED, WITHIN_RATE_HOLDS, WITHIN_RATE_UNKNOWN, WITHIN_RATE_VIOLATED}
    [system::rpc::core] {backoff, breaker, budget, call, client, codel, config, dead_letters, dedup, latency, limiter, message, notes, queue, relay, role, rules, server, turned_away}
    [system::rpc::core::backoff] {Backoff, HEEDS_MORE_US, exponential_us, heeded_us}
    [system::rpc::core::breaker] {Breaker, Change, SLICES, Settings, State}
    [system::rpc::core::budget] {Bucket, Budget}
    [system::rpc::core::call] {Call, CallEvent, CallOutcome, Failure, Phase}
    [system::rpc::core::client] {Client, Counts}
    [system::rpc::core::codel] {Codel, Limits}
    [system::rpc::core::config] {Config, ConfigError, Hedge, Trigger, Work}
    [system::rpc::core::dead_letters] {DeadLetter, DeadLetters}
    [system::rpc::core::dedup] {Dedup, Known, State}
    [system::rpc::core::latency] {Latencies}
    [system::rpc::core::limiter] {Limiter}
    [system::rpc::core::message] {Ask, Attempt, Balance, CallId, Key, Message, Record, ReplyBody, Request, Says, Timer}
    [system::rpc::core::notes] {ALL, ASKS, BACKS_OFF, BREAKER_CLOSES, BREAKER_HALF_OPENS, BREAKER_OPENS, BREAKER_REOPENS, CANNOT_WRITE, CHARGES, DISK_CORRUPT, DROPS, FAILS, FORGETS, GIVES_UP, HAS_CHANGED, HAS_FORGOTTEN, HAS_NO_BUDGET, HAS_NO_BUDGET_TO_HEDGE, HEARS_NOTHING, HEARS_OF_CHANGE, HEARS_OF_SILENCE, HEARS_TOO_LATE, HEDGES, IGNORES_COPY, IGNORES_FOREIGN, IS_AT_IT, IS_HELD, IS_IN_PROGRESS, IS_REFUSED, IS_SET_ASIDE, IS_TURNED_AWAY, JOINS, JOINS_CALL, KEEPS_BACK, PASSES_ON, QUEUES, READS, REDRIVES, REFUSES, REFUSES_PAYLOAD, REMEMBERS, REPLAYS, SETS_ASIDE, SHARES, SHEDS, STARTS, STARTS_LATE, STAYS_ASIDE, STAYS_AWAY, STOPS, SUCCEEDS, TIMES_OUT, TURNS_AWAY, WORK_FAILS}
    [system::rpc::core::queue] {FOR_EVER, Job, Order, Queue}
    [system::rpc::core::relay] {Relay}
    [system::rpc::core::rules] {BreakerAdmission, Door, MUTANTS, Mutant, Recognised, Refusal, Rules}
    [system::rpc::core::server] {Counts, Server, ServerEvent}
    [system::rpc::core::turned_away] {MOST, TurnedAway}
    [system::rpc::journal] {latency}
    [system::rpc::requests] {CallView, ClientView, EffectView, JobView, LoadSecond, RequestsView, ServerView, SetAsideView, load_of, requests_of}
    [system::rpc::views] {plot, requests}
    [system::rpc::views::plot] {PlotInput, plot_scene}
    [system::rpc::views::requests] {RequestsInput, requests_scene}
    [system::store] {BEHAVIOUR, ENTRY, Store, checks, core, info, journal, label}
    [system::store::checks] {AnyStore, StoreChecks, ap, cp, reads}
    [system::store::checks::ap, system::store::checks::cp] {Checks, PROPERTIES, notes}
    [system::store::checks::ap::notes] {ALL, CONVERGENCE_HOLDS, CONVERGENCE_HOMES, CONVERGENCE_PENDING, CONVERGENCE_VIOLATED, HINTS_HOLDS, HINTS_PENDING, HINTS_VIOLATED, LAWS_HOLDS, LAWS_ORDER, LAWS_REPEATED, NO_LOSS_HOLDS, NO_LOSS_VIOLATED, NO_RESURRECTION_HOLDS, NO_RESURRECTION_LOST_RECORDS, NO_RESURRECTION_VIOLATED, SESSIONS_ANSWERS, SESSIONS_CAUSE, SESSIONS_EARLIER_READ, SESSIONS_HOLDS, SESSIONS_OWN_WRITE, STORED_HOLDS, STORED_UNCONFIRMED, STORED_VIOLATED, TRUE_CONFLICTS_HOLDS, TRUE_CONFLICTS_VIOLATED, WRITTEN_TWICE}
    [system::store::checks::cp::notes] {ALL, GROW_HOLDS, GROW_VIOLATED, MAJORITY_HOLDS, MAJORITY_VIOLATED, MINORITY_HOLDS, MINORITY_VIOLATED, READ_HOLDS, READ_VIOLATED, UNIQUE_HOLDS, UNIQUE_VIOLATED, WRITE_HOLDS, WRITE_VIOLATED}
    [system::store::core] {ap, config, cp, node, request, rules}
    [system::store::core::ap] {Client, Config, Conflicts, Content, Message, Node, Object, Record, Repair, Replica, Timer, Version, notes}
    [system::store::core::ap::notes] {ACKNOWLEDGED, ALL, ANSWERS_FROM, ASSUMES_SUCCESS, CANNOT_WRITE, CONFLICT, DIFFERS, DISCARDS, FAILS_OVER, FORWARDS, HANDS_OFF, KEEPS_HINT, LOOKS_FOR_HOME, MERGES, PRUNES, PURGES, READS, READS_ENTRIES, READS_NOTHING, READS_OTHER_TYPE, READS_SIBLINGS, READ_FAILS, READ_REPAIR, RELAYS, WAITS, WRITES, WRITES_AGAIN, WRITE_UNKNOWN}
    [system::store::core::config] {Config, Mode}
    [system::store::core::cp] {Body, Client, Message, Node, Phase, Record, Replica, Resend, Tag, Tagged, notes}
    [system::store::core::cp::notes] {ADOPTS, ALL, COUNTS, DISK_FULL, IGNORES, KEEPS, ONLY_REGISTERS, READS, READS_NOTHING, REFUSED, REPORTS, STARTS_OVER, STAYS_OUT, UNKNOWN, UPDATES, WRITES_BACK, WRITTEN}
    [system::store::core::node] {Either, Message, Node, RECORDS, Record, Timer}
    [system::store::core::request] {Op, Request, Response}
    [system::store::journal] {reads}
    [system::store::label] {ALL, AP, AP_ANY, CP}
    [systems::lock::core::notes] {RESTARTS_LOGGED_LEASES}
    [systems] {packages}
    [systems::raft::core::notes] {STARTS_GIVEN}
    [systems::router::core::notes] {IGNORES_WEIGHT}
    [systems::store::core::ap::notes] {ANSWERS_FROM}
    [testing] {Cluster, Options, Reply, Request, Service, Time, simulate}
    [view::layout] {Placement}
    [view::playback] {ActiveFault, Deck, DeckOptions, ExperimentRow, FailedLine, FaultBoard, FaultSlider, FaultSwitch, FaultSwitchRow, GivenAnswer, GivenRow, LessonForm, MadeLesson, MadeStep, MadeStop, MovableRow, MovedRow, OutageRow, PacingRow, PendingDeck, PendingMove, PlaygroundRow, Press, ProgramFailure, ProgramSend, ProgramStep, QuickAction, SampleRow, ServiceRow, ServiceState, SetupControlRow, Slide, SliderStop, Still, StillCaption, StretchRow, SuggestionRow, Sweep, SweepOptions, SweepRow, WalkthroughRow}
    [view::report] {GroupRow, PlaygroundEntry}
    [view::sentences] {only_story_key}
    [view] {skipped}
    [view::skipped] {Extent, in_lesson, in_plan}
}
members! {
    Options [] {} (new seeds seed size servers clients traffic broken allow base)
    Request [] {} (new client of)
    base::plain::Plain [Bool{0} Number{0} Text{0} List{0} Object{0}] {} ()
    contract::consistency::Meaning [Call{0 1}] {} ()
    contract::inspect::FieldKind [Word{0}] {} ()
    contract::inspect::FieldValue [Int{0} Node{0} Nodes{0} Bool{0} DurationUs{0} Word{0} Data{0}] {} ()
    contract::inspect::RequestWay [Sent{to cut down} Queued{0}] {} ()
    contract::promises::Premise [Default{0}] {} ()
    contract::requirements::Condition [Is{0 1} Above{0 1} BelowServers{0} Broken{0} Own{0}] {} ()
    contract::requirements::Subject [Settings{0} Rules{0} Messages{0} WallClocks{0} Disks{0} Requests{0 1} Actions{0 1}] {} ()
    contract::tolerance::Strain [Setting{0 1} Restart{0} LostDisk{0} DamagedDisk{0} Drift{0} Skew{0} Delay{0} Traitor{0} Request{0 1}] {} ()
    drawing::scene::Form [Circle{center radius} Arc{center radius from to} Rect{at width height radius} Line{points} Polygon{points} Dots{at radius} Hatch{lines} Text{0}] {} ()
    drawing::scene::Role [Epoch{0}] {} ()
    import::regex::Outcome [Found{0}] {} ()
    judge::Call [Read{0} Write{0} Cas{expected new swapped} ReadList{0} WriteList{0} Append{0} Add{0} ReadCounter{0} Enqueue{0} Dequeue{0} Insert{0} Remove{0} Contains{0 1} ReadSet{0} Transaction{0} Send{message offset} Poll{0}] {} ()
    judge::Judgment [Passes{order} Violated{0} Unknown{0}] {} ()
    judge::ModelStatus [PassesUpTo{0} Violated{0} Unknown{0}] {} ()
    judge::Reason [TooManyOrders{stuck_at} NotReadOrWrite{0} MixedTypes{0}] {} ()
    lab::file_notices::Origin [BuiltIn Other File{name text written}] {} (without_effect skipped_in_plan skipped_in_lesson skipped_with_fix located)
    lab::playback::ActiveFault [] {id} ()
    lab::playback::Deck [] {title about from_us to_us count moments_us slides} ()
    lab::playback::DeckOptions [] {view from_us to_us paint model own_lesson} ()
    lab::playback::GivenAnswer [] {headline reason caption trial} ()
    lab::playback::GivenRow [] {title hint example text view start_us} ()
    lab::playback::JobState [Ended{0}] {} ()
    lab::playback::LessonForm [] {captions explanation} ()
    lab::playback::MadeLesson [] {stops explanation takeaway differs} ()
    lab::playback::MadeStop [] {caption at_us event step} ()
    lab::playback::PacingRow [] {factor callout} ()
    lab::playback::PendingDeck [] {} (deck work)
    lab::playback::Playback [] {} (hide_answers question_views server_range all_notices given given_plan given_answer revise_lesson set_pacing pacing talk slides slides_begin still plan_from_stop)
    lab::playback::PlaygroundRow [] {demonstrations from_stop given} ()
    lab::playback::QuickAction [] {waiting} ()
    lab::playback::RequestForm [] {verb_notice number_notice target_notice} ()
    lab::playback::SetupControlRow [] {keeps_actions} ()
    lab::playback::Slide [] {title text choices picture view at_us link} ()
    lab::playback::Still [] {svg width height description} ()
    lab::playback::StillCaption [Drawn Elsewhere] {} ()
    lab::playback::SuggestionRow [] {id title question lesson remedy} ()
    lab::verification::Verification [] {passed checks skipped errors failures notices} ()
    lab::verification::VerifyOptions [] {run_code max_events} ()
    lab::verified_runs::VerifiedRuns [] {own twin fix notices} (of)
    pattern::Place [Field{0} Text{line column}] {} ()
    pattern::Reason [Accepted{value test} Rejected{value values}] {} ()
    scenario::exercise::Flaw [Check{0} FewSuccesses{succeeded needed all} TooLong{0}] {} ()
    scenario::exercise::Grader [] {} (with_first_seed)
    scenario::exercise::Untestable [Plan{0}] {} ()
    scenario::lesson::When [At{0} First{0}] {} ()
    scenario::schema::Action [Crash{0} Restart{0} RestartEmpty{0} Pause{0} Resume{0} Slow{node service queue} Cut{0} Heal{0} Channel{0} Clog{links lasts} SwizzleClog{nodes step free} Hold{0} Release{0} Deliver{0} Drop{0} Duplicate{0} Delay{message by} Swap{0 1} ClockJump{node by} ClockRate{node ppm} Disk{node act} Request{client ask of} Choose{0} All{0} System{verb node args text} Traitor{node lie to} TwoFaces{node second} WriteByHand{0} Tell{node lies}] {} ()
    scenario::schema::Cut [Islands{0} Bridge{bridge left right} Ring{0} OneWay{from to} Isolate{0} Links{0}] {} ()
    scenario::schema::DiskAct [Fsync{0} LoseUnsynced{0} TornTail{0} Corrupt{0} Misdirect{0} Full{0}] {} ()
    scenario::schema::Pace [Slower{0} Faster{0}] {} ()
    scenario::schema::Remedy [] {label plan result claim harm} ()
    scenario::schema::Story [] {suggestions} ()
    scenario::schema::Suggestion [] {id title question lesson plan by_hand steps result claim remedy} ()
    scenario::suggestion::Rehearsal [] {plan view start_us end_us steps result harm} ()
    scenario::suggestion::RehearsedStep [] {at_us text} ()
    scenario::toml::grammar::Shape [Number{0 1} Text{0} Quantity{0} List{0} OneOrList{0} Two{0} Map{0 1} Table{0} OneOf{0 1} TextOrTable{0}] {} ()
    scenario::verify::Check [] {} (sentence)
    search::Goal [Violation{0} Condition{0}] {} ()
    search::Method [Systematic{0} Guided{0}] {} ()
    search::models::CommitStep [Prepare{0} GiveUp{0} ReceivePrepared{0} ReceiveCommit{0} ReceiveAbort{0}] {} ()
    search::models::PaxosStep [Prepare{0} Promise{0 1} Propose{0 1} Vote{0 1}] {} ()
    search::random::Outcome [Failure{0}] {} ()
    sim::choices::Choice [Item{0} Lose{0} Duplicate{0} Crash{node torn} Restart{0}] {} ()
    sim::fault::Fault [] {} (cut split crash pause during)
    sim::kernel::EventPlace [Node{0} Loss{0}] {} ()
    sim::kernel::Item [Start{0} Deliver{0} Lose{0 1} Timer{0 1 2} Write{0} Generated{0 1} Scripted{0 1} Planned{0}] {} ()
    sim::plan::Action [Crash{0} Restart{node empty} Pause{0} Resume{0} Slow{node service_us queue} Cut{0} Heal{0} Channel{0} Clog{links for_us} SwizzleClog{nodes step_us free_order} Hold{0} Release{0} Message{message act} Clock{node act} Disk{node act} Request{client operation} Choose{0} Redraw{0} System{verb node args text} Traitor{node act}] {} ()
    sim::plan::ClockAct [Jump{0} Rate{0}] {} ()
    sim::plan::Cut [Islands{0} Bridge{bridge left right} Ring{0} OneWay{from to} Isolate{0} Links{0}] {} ()
    sim::plan::DiskAct [Fsync{0 1} LoseUnsynced{0} TornTail{0} Corrupt{0} Misdirect{0} Full{0}] {} ()
    sim::plan::MessageAct [Delay{0} Swap{0}] {} ()
    sim::plan::Refusal [NoSuchNode{0} NoSuchMessage{0} NotEnabled{0} NothingToDo{0} BadValue{0 1} BadOperation{0}] {} ()
    sim::traitor::Behavior [Behave{lie to} Split{0}] {} ()
    sim::traitor::TraitorAct [Behave{lie to} Split{0} Tell{0}] {} ()
    systems::Axis [Time{0}] {} ()
    systems::DefaultValue [Is{0}] {} ()
    systems::clock::core::config::ConfigError [Both{0 1} TooFewServers{0}] {} ()
    systems::clock::core::config::Mode [Processes{0}] {} ()
    systems::clock::core::itc::Event [Flat{0} Halves{0 1}] {} ()
    systems::clock::core::itc::Id [Halves{0}] {} ()
    systems::clock::core::message::Act [Send{0} Join{0} Leave{0} Broadcast{0}] {} ()
    systems::clock::core::message::Ask [Act{0} Get{0} Put{0 1}] {} ()
    systems::clock::core::message::ClockResponse [Values{0} Committed{0}] {} ()
    systems::clock::core::message::Message [Command{0} Event{n stamp} Join{actor stamp} Share{to from n stamp} Leave{to from n stamp} Broadcast{0} Gossip{0} Get{seq key} Put{seq key context value} Values{seq key values context} Stored{seq} Sync{key object} Commit{seq} Committed{seq at_us} TimeRequest{t1_us} TimeReply{t1_us t2_us t3_us}] {} ()
    systems::clock::core::message::Record [StartAs{0} Delivered{0} Object{key object by}] {} ()
    systems::clock::core::node::Node [Process{0} Broadcaster{0} Replica{0} TrueTime{0} Time{0} Client{0}] {} ()
    systems::controls::Change [Action{0} Plan{0}] {} ()
    systems::lock::core::config::ConfigError [DriftEatsTtl{0} FasterThanHeartbeats{0} ConsensusOnly{0}] {} ()
    systems::lock::core::message::Ask [Write{0} Use{work_us value}] {} ()
    systems::lock::core::message::LockResponse [Acquired{fence for_us} Extended{0}] {} ()
    systems::lock::core::message::Message [Set{key token ttl_us until_wall_us nth} SetReply{key token ok fence} Raise{key token fence} RaiseReply{key token ok} Delete{key token} DeleteReply{key token} Extend{key token ttl_us until_wall_us nth} ExtendReply{key token nth ok} Write{seq key token fence value shown} WriteReply{seq ok} Raft{0} Watch{0} Gone{lease watched}] {} ()
    systems::lock::core::message::Record [Fence{key fence} Key{key entry} Accepted{0} Raft{0}] {} ()
    systems::lock::core::node::NodeEvent [Removed{stored asked} Refused{0} Stored{0}] {} ()
    systems::lock::core::resource::WriteDecision [Overtaken{0}] {} ()
    systems::lock::core::role::Role [Node{0} Resource{0} Client{0} Replica{0} Contender{0}] {} ()
    systems::lock::core::session::Phase [Asking{0} Raising{0} Releasing{0}] {} ()
    systems::lock::core::session::SessionEvent [Began{0 1} Extends{0} Failed{0 1 2 3} Granted{key token fence since_us valid_until_us votes} Extended{token nth since_us before_us valid_until_us votes} Released{0 1} Wrote{0 1}] {} ()
    systems::own::driver::Command [Start{0} Kill{0} Pause{0} Resume{0} Write{0 1}] {} ()
    systems::own::driver::ProblemKind [UnknownSource{0} UnknownDestination{0} NoReply{0} WrongReply{0}] {} ()
    systems::raft::core::Admin [Change{0} Transfer{0}] {} ()
    systems::raft::core::Change [Add{0} AddLearner{0} Remove{0} Replace{old new} SetVoters{0}] {} ()
    systems::raft::core::config::ConfigError [Zero{0}] {} ()
    systems::raft::core::message::Message [RequestVote{pre term last_index last_term} RequestVoteResponse{pre term granted} AppendEntries{term prev_index prev_term commit entries} AppendEntriesAccepted{term match_index} AppendEntriesRejected{term prev_index hint_index hint_term} ClientRequest{seq op} ClientAnswer{seq answer} ClientRedirect{seq leader} InstallSnapshot{term chunk} InstallSnapshotResponse{term index received} TimeoutNow{term} TransferVote{term last_index last_term} ReadHeartbeat{term round} ReadHeartbeatResponse{term round} ReadIndex{client seq} ReadIndexResponse{client seq index}] {} ()
    systems::raft::core::node::Node [Server{0} Client{0}] {} ()
    systems::raft::core::progress::ProgressState [Probe{waiting} Replicate{stalled}] {} ()
    systems::raft::core::record::Record [HardState{0} Append{from entries} Snapshot{snapshot entries hard}] {} ()
    systems::raft::core::record::ReplayError [Corrupt{0} Contradiction{0}] {} ()
    systems::raft::core::role::Role [Follower{leader} PreCandidate{votes} Candidate{votes} Leader{0}] {} ()
    systems::raft::core::rules::Refusal [VotedFor{0}] {} ()
    systems::replicated::command::Command [Client{client seq op} Lock{client seq command} Configuration{voters outgoing learners target}] {} ()
    systems::replicated::kv::KvResult [Value{0} Swapped{0}] {} ()
    systems::replicated::kv::Op [Get{0} Put{0 1} Delete{0} CompareAndSwap{key expected new} Append{0 1} Add{0 1} Sum{0} Enqueue{0 1} Dequeue{0} Insert{0 1} Members{0}] {} ()
    systems::replicated::locks::command::Command [Grant{lease older nth until_wall_us} KeepAlive{lease nth until_wall_us} End{0} Expire{lease renewed} Enqueue{name lease number mode} Look{name created mode} Undelay{name since} Check{0}] {} ()
    systems::replicated::locks::command::CommandResult [Lives{lease nth lives} Ended{0} Place{0} Checked{shown valid}] {} ()
    systems::replicated::machine::ApplyResult [Kv{0} Lock{0}] {} ()
    systems::replicated::machine::Machine [Kv{0} Lock{0}] {} ()
    systems::replicated::machine::Op [Kv{0} Lock{0}] {} ()
    systems::router::core::message::Message [Query{resolver} Answer{resolver regions ttl_us} Requests{n count} Responses{n served failed refused} Pay{0} Paid{id says} Charge{0} Charged{id value} Check{n} Checked{n well} Report{healthy} Change{n order} Changed{n} Connect{n} Connected{n} QueryOther{n tried} AnswerOther{n regions}] {} ()
    systems::router::core::message::Order [Weigh{0 1} Drain{0 1} Fail{0} Slow{0}] {} ()
    systems::router::core::message::PaymentResult [Done{0}] {} ()
    systems::router::core::message::Record [Charge{0} Weight{0 1} Drain{0 1} Health{0 1}] {} ()
    systems::router::core::message::Request [Pay{account amount} Order{region place order}] {} ()
    systems::router::core::role::Role [Dns{0} Payments{0} Region{0} Checker{0} Users{0}] {} ()
    systems::router::core::users::Step [Asks{resolver} Hears{resolver ttl_us} Uses{resolver} Sends{region count} Gets{region served failed after_us} Misses{region count} Strands{count}] {} ()
    systems::router::core::users::resolver::Reach [Region{0}] {} ()
    systems::rpc::core::breaker::Change [Opens{failed of}] {} ()
    systems::rpc::core::breaker::State [Open{0} HalfOpen{out ok}] {} ()
    systems::rpc::core::call::CallEvent [Began{0} Sent{0} Failed{0 1} KeptBack{0} Hedged{0} Joined{id leader} Waits{id nth range_us delay_us slept_us asked_us} Heard{0} Saw{0} Ended{id told took_us unanswered by}] {} ()
    systems::rpc::core::call::CallOutcome [Ok{0}] {} ()
    systems::rpc::core::call::Failure [Refused{0}] {} ()
    systems::rpc::core::call::Phase [Waits{0} Backoff{0} Joined{0}] {} ()
    systems::rpc::core::dedup::State [Done{value write until_us}] {} ()
    systems::rpc::core::message::Ask [Charge{account amount} Faulty{account amount} Redrive{account} Read{account} Look{account} Update{account seen}] {} ()
    systems::rpc::core::message::Message [Call{0} Reply{id attempt says} Cancel{id}] {} ()
    systems::rpc::core::message::Record [Done{id key ask balance keep_us} Dead{0} Key{key ask balance keep_us}] {} ()
    systems::rpc::core::message::ReplyBody [Done{value again} Refused{0} Seen{0} Later{0}] {} ()
    systems::rpc::core::role::Role [Server{0} Relay{0} Client{0}] {} ()
    systems::rpc::core::rules::BreakerAdmission [Ajar{through most}] {} ()
    systems::rpc::core::rules::Recognised [Done{0}] {} ()
    systems::rpc::core::server::ServerEvent [Arrived{0} Started{id arrived_us until_us ends_us} Charged{0 1} Found{0 1} Dropped{0} Failed{0} LetGo{0}] {} ()
    systems::store::core::ap::Content [Value{0} Sum{0} Set{0} Map{0} Banned{0}] {} ()
    systems::store::core::ap::Node [Replica{0} Client{0}] {} ()
    systems::store::core::cp::Body [QueryOk{0} Update{0}] {} ()
    systems::store::core::cp::Node [Replica{0} Client{0}] {} ()
    systems::store::core::cp::Record [Tagged{0 1}] {} ()
    systems::store::core::request::Op [Put{0} Resolve{0} Add{0} Subtract{0} Insert{0} Remove{0} Assign{0 1} Unassign{0}] {} ()
    systems::store::core::request::Response [Values{0} ValuesAndTombstone{0} Sum{0} Members{0} Fields{0}] {} ()
    testing::Reply [] {outcome response latency} ()
    testing::Service [] {state headline reason} ()
    timeline::branch::BranchName [Acted{action at_us} Forked{at_us} Undone{action at_us} Found{property at_us} Shortest{property at_us} Custom{0}] {} ()
    timeline::player::Stepped [Event{0} Acted{0} Missed{n refusal}] {} ()
    timeline::predicate::Count [AtLeast{0} AtMost{0} Exactly{0}] {} ()
    timeline::predicate::Operand [Int{0} Name{0} Node{0}] {} ()
    timeline::predicate::Predicate [And{0} Or{0} Not{0} Nodes{of count tests} Event{key node times} Verdict{property status} Operations{outcome count} Time{at_us}] {} ()
    timeline::session::Error [Refused{0} NoSuchBranch{0} NotPlayed{0}] {} ()
    timeline::session::Stop [Goal{0}] {} ()
    timeline::spans::Condition [Role{node key epoch}] {} ()
    view::history::Page [] {question} ()
    view::history::Position [From{0} UpTo{0}] {} ()
    view::rows::CourseRow [] {unlisted replaced} ()
    view::rows::EventRow [] {} (explain)
    view::rows::PlaygroundEntry [] {walkthrough} ()
    view::skipped::Extent [] {until_us is_end events} ()
    view::space_time::Hit [Event{0} Message{0} Lane{0} Minimap{0} Place{0 1}] {} ()
}
trait_members! {
    contract::system::System [] (request_text_in_run has_open_copy has_design)
    sim::world::Deployment [] (installed_records KEEPS_TEXTS least_delay_us SENDS_TO_ITSELF test_end)
}
generic! {
    {fn f(a: impl std::fmt::Display) { Options::setting(any(), any(), a); }}
    {fn f<T: Clone, const N: usize>() { functions!(base::chunked::Chunked<T, N>: new len is_empty push get get_mut last truncate iter_from iter); }}
    {fn f(a: &impl base::encode::Encode) { base::encode::Encoder::put(any(), a); }} {fn f(a: Option<&impl base::encode::Encode>) { base::encode::Encoder::option(any(), a); }} {fn f<'a, T: base::encode::Encode + 'a>(a: impl ExactSizeIterator<Item = &'a T>) { base::encode::Encoder::list::<T>(any(), a); }}
    {fn f(a: impl Iterator<Item = base::ids::NodeId>) { base::note::NodesArg::summary(a, any()); }}
    {fn f<const K: usize>() { let _ = base::note::Note::new::<K>; }}
    {fn f<T: serde::de::DeserializeOwned>() { let _ = base::plain::Plain::read::<T>; }}
    {fn f<'a, T>() { let _ = base::random::Sequence::pick::<T>; }} {fn f<T>() { let _ = base::random::Sequence::shuffle::<T>; }}
    {fn f<T: base::sorted::Numbered>() { functions!(base::sorted::Sorted<T>: is_empty contains insert remove iter); }}
    {fn f<D: sim::world::Deployment, Me: contract::checker::Checker<D>>() { let _ = (Me::results_with,); }}
    {fn f(a: &sim::world::World<impl sim::world::Deployment>) { contract::checker::EventsSeen::advance(any(), a); }} {fn f(a: &sim::world::World<impl sim::world::Deployment>) { contract::checker::EventsSeen::unchecked(any(), a); }}
    {fn f<M>() { let _ = contract::inspect::Mutant::catalog::<M>; }} {fn f<M>() { let _ = contract::inspect::Mutant::catalogue::<M>; }}
    {fn f(a: impl IntoIterator<Item = contract::inspect::FieldValue>) { contract::stored::Item::new(any(), a); }}
    {fn f<S: contract::system::System>() { functions!(contract::system::CheckedWorld<S>: leases requests load); }} {fn f<S: contract::system::System>() { functions!(contract::system::CheckedWorld<S>: open new of checks world begin_search); }} {fn f<S: contract::system::System>(a: &mut (impl sim::trace::Sink + ?Sized)) { <contract::system::CheckedWorld<S>>::step_with(any(), a); }} {fn f<S: contract::system::System>(a: &mut (impl sim::trace::Sink + ?Sized)) { <contract::system::CheckedWorld<S>>::take(any(), any(), a); }}
    {fn f(a: Option<impl node::TimerName>) { contract::system::NodeDisplay::plain(any(), any(), a); }}
    {fn f<'a>(a: impl IntoIterator<Item = contract::tolerance::Strain<'a>>) { contract::tolerance::Tolerance::bears(any(), a); }}
    {fn f(a: impl Into<String>, b: impl Into<String>, c: impl Into<String>) { contract::validate::OpenError::new(a, any(), b, c); }}
    {fn f(a: impl FnOnce(&mut base::encode::Encoder)) { contract::violation::FirstViolation::encode_with(any(), any(), a); }}
    {fn f<P: Into<usize>, const N: usize>() { functions!(contract::violation::Violations<P, N>: has of at count encode verdicts); }}
    {fn f(a: impl Into<String>) { drawing::scene::Scene::new(any(), any(), a); }}
    {fn f(a: impl Into<String>) { drawing::scene::Shape::text(any(), a, any()); }} {fn f(a: impl Into<String>, b: impl Into<String>) { drawing::scene::Shape::named(any(), a, b); }}
    {fn f<'a>(a: impl FnMut(&mut import::json::Json<'a>, std::borrow::Cow<'a, str>, usize) -> Result<(), import::json::Unexpected>) { <import::json::Json<'a>>::object(any(), a); }}
    {fn f(a: impl Fn(usize) -> u32) { import::traces::compare::Order::work(any(), a, any()); }}
    {fn f<T>(a: impl FnOnce(&lab::playback::Playback) -> T) { lab::playback::Playback::with_focus::<T>(any(), any(), a); }} {fn f<T>(a: impl FnOnce(&mut lab::playback::Playback) -> T) { lab::playback::Playback::glance::<T>(any(), any(), a); }} {fn f<T>(a: impl FnOnce(&mut lab::playback::Playback) -> T) { lab::playback::Playback::on_other::<T>(any(), a); }} {fn f<T>(a: impl FnOnce(&timeline::causal_graph::CausalGraph, &mut view::space_time::Diagram, view::space_time::Now, &dyn view::space_time::Texts) -> T) { lab::playback::Playback::with_space_time::<T>(any(), a); }}
    {fn f<C: node::Core>(v: &node::Effect<C>) { use node::Effect as It; let _ = matches!(v, It::Send { to: _, message: _, after: _, .. } | It::SetTimer { timer: _, delay_us_min: _, delay_us_max: _, .. } | It::CancelTimer { 0: _, .. } | It::Persist { write: _, record: _, .. } | It::Reply { op: _, outcome: _, .. } | It::Note { 0: _, .. } | It::Violation { 0: _, .. } | It::Exit { 0: _, .. }); }}
    {fn f<C: node::Core, I: node::Core>() { let _ = <node::Effects<C>>::inside::<I>; }} {fn f<C: node::Core, I: node::Core>(a: impl Fn(I::Message) -> C::Message, b: impl Fn(I::Record) -> C::Record, c: impl Fn(I::Timer) -> Option<C::Timer>) { <node::Effects<C>>::adopt::<I>(any(), any(), a, b, c); }} {fn f<C: node::Core>() { functions!(node::Effects<C>: begin drain list send send_after set_timer cancel_timer persist reply note violation exit); }}
    {fn f<C: node::Core>(v: &node::Input<C>) { use node::Input as It; let _ = matches!(v, It::Started { disk: _, .. } | It::Message { from: _, message: _, .. } | It::Timer { 0: _, .. } | It::Request { op: _, request: _, .. } | It::Persisted { 0: _, .. } | It::WriteFailed { 0: _, .. }); }}
    {fn f<R>() { functions!(node::Outcome<R>: NAMES number name); }} {fn f<R>(v: &node::Outcome<R>) { use node::Outcome as It; let _ = matches!(v, It::Ok { 0: _, .. } | It::Fail { .. } | It::Unknown { .. }); }}
    {fn f<R>() { functions!(node::Slot<R>: intact); }} {fn f<R>(v: &node::Slot<R>) { use node::Slot as It; let _ = matches!(v, It::Intact { 0: _, .. } | It::Torn { .. } | It::Corrupt { .. }); }}
    {fn f<M: 'static>(v: &node::mutants::MutantInfo<M>) { let _ = (&v.mutant, &v.id, &v.rule, &v.falls, &v.instead,); }}
    {fn f<'a, N>(v: &pattern::Json<'a, N>) { use pattern::Json as It; let _ = matches!(v, It::Null { .. } | It::Bool { 0: _, .. } | It::Number { 0: _, .. } | It::String { 0: _, .. } | It::Array { 0: _, .. } | It::Object { 0: _, .. }); }} {fn f<'a>() { functions!(pattern::Json<'a>: parse into_owned); }}
    {fn f(a: impl Into<String>, b: impl Into<String>, c: impl Into<String>) { scenario::diagnostic::Diagnostic::at(a, b, c); }}
    {fn f<'a, N>(v: &scenario::predicate::Shown<'a, N>) { let _ = (&v.predicate, &v.cluster,); }}
    {fn f<M: search::breadth::Model>() { functions!(search::breadth::Expander<M>: new model); }}
    {fn f(a: &impl search::breadth::Model) { search::breadth::Frontier::new(a, any(), any()); }}
    {fn f<R: Clone + base::encode::Encode>() { functions!(sim::disk::Disk<R>: new item next_write first_pending write head pending complete crash tear wipe read act counts encode_state); }}
    {fn f<R>(v: &sim::disk::Pending<R>) { let _ = (&v.write, &v.record, &v.due_us, &v.cause, &v.fails,); }}
    {fn f<Q: Clone, A: Clone>() { functions!(sim::history::History<Q, A>: new invoke complete abandon operations count); }}
    {fn f<Q, A>(v: &sim::history::Operation<Q, A>) { let _ = (&v.op, &v.process, &v.request, &v.invoked, &v.returned,); }}
    {fn f(a: impl Fn(u16, u16) -> (u64, u64)) { sim::links::Distances::new(any(), any(), a); }}
    {fn f(a: impl Fn(sim::links::Link) -> bool) { sim::links::Links::troubled_beside(any(), any(), a); }}
    {fn f(a: impl Fn(base::ids::NodeId) -> Option<String>) { sim::naming::NodeNames::of(any(), a); }} {fn f(a: impl Fn(base::ids::NodeId) -> Option<String>) { sim::naming::NodeNames::problem(any(), a); }}
    {fn f<C: node::Core>(v: &sim::world::Host<C>) { let _ = (&v.core, &v.disk,); }}
    {fn f<D: sim::world::Deployment>() { functions!(sim::world::World<D>: advance_to); }} {fn f<D: sim::world::Deployment>() { functions!(sim::world::World<D>: begin_search choices); }} {fn f<D: sim::world::Deployment>() { functions!(sim::world::World<D>: encode_state memory_bytes); }} {fn f<D: sim::world::Deployment>() { functions!(sim::world::World<D>: is_traitor); }} {fn f<D: sim::world::Deployment>() { functions!(sim::world::World<D>: new plan naming deployment kernel hosts core local_time process payload history violations run_fingerprint fault_counts stop_drawing budgets has_started); }} {fn f<D: sim::world::Deployment>() { functions!(sim::world::World<D>: next_items); }} {fn f<D: sim::world::Deployment>() { functions!(sim::world::World<D>: seats fired); }} {fn f<D: sim::world::Deployment>(a: &mut (impl sim::trace::Sink + ?Sized)) { <sim::world::World<D>>::act(any(), any(), any(), a); }} {fn f<D: sim::world::Deployment>(a: &mut (impl sim::trace::Sink + ?Sized)) { <sim::world::World<D>>::choose(any(), any(), a); }} {fn f<D: sim::world::Deployment>(a: &mut (impl sim::trace::Sink + ?Sized)) { <sim::world::World<D>>::step(any(), a); }} {fn f<D: sim::world::Deployment>(a: &mut (impl sim::trace::Sink + ?Sized)) { <sim::world::World<D>>::take(any(), any(), a); }}
    {fn f<V>(v: &systems::clock::core::causal::Broadcast<V>) { let _ = (&v.origin, &v.n, &v.after, &v.value,); }}
    {fn f<V: Clone>() { functions!(systems::clock::core::causal::Delivery<V>: new delivered waiting is_next knows deliver); }} {fn f<V: Clone>(a: impl Fn(&systems::clock::core::causal::Delivery<V>, &systems::clock::core::causal::Broadcast<V>) -> bool) { <systems::clock::core::causal::Delivery<V>>::take(any(), any(), a); }}
    {fn f<A>(v: &systems::clock::core::dvv::Dot<A>) { let _ = (&v.server, &v.n,); }}
    {fn f<A: Ord + Clone>() { functions!(systems::clock::core::dvv::Dotted<A>: contains compare history); }} {fn f<A>(v: &systems::clock::core::dvv::Dotted<A>) { let _ = (&v.dot, &v.context,); }}
    {fn f<A: Ord + Clone, V: Clone + Ord, K: Ord>(a: impl Fn(&V) -> K) { <systems::clock::core::dvv::DvvSet<A, V>>::last_writer::<K>(any(), a); }} {fn f<A: Ord + Clone, V: Clone + Ord>() { functions!(systems::clock::core::dvv::DvvSet<A, V>: with entry join values sync updated is_less); }} {fn f<A: Ord + Clone, V: Clone + Ord>(a: impl FnOnce(&[V]) -> V) { <systems::clock::core::dvv::DvvSet<A, V>>::reconciled(any(), a); }}
    {fn f<A: Ord + Clone, V: Clone>() { functions!(systems::clock::core::dvv::Siblings<A, V>: context iter iter_mut len is_empty); }} {fn f<A: Ord + Clone, V: Clone>(a: impl Fn(systems::clock::core::order::Order) -> bool) { <systems::clock::core::dvv::Siblings<A, V>>::add(any(), any(), any(), a); }}
    {fn f<A: Ord + Clone>() { functions!(systems::clock::core::vector::Vector<A>: new get set tick merge ticked merged is_within compare iter len is_empty); }}
    {fn f<A: Ord + Clone>() { functions!(systems::clock::core::version::VersionVector<A>: new updated merged contains compare); }} {fn f<A>(v: &systems::clock::core::version::VersionVector<A>) { let _ = (&v.0,); }}
    {fn f(a: impl FnOnce(&mut systems::rpc::core::queue::Job)) { systems::rpc::core::queue::Queue::change(any(), any(), a); }}
    {fn f() { functions!(systems::store::core::node::Either<systems::store::core::ap::Node, systems::store::core::cp::Node>: new cp_replica); }} {fn f<A, C>() { functions!(systems::store::core::node::Either<A, C>: ap cp); }} {fn f<A, C>(v: &systems::store::core::node::Either<A, C>) { use systems::store::core::node::Either as It; let _ = matches!(v, It::Ap { 0: _, .. } | It::Cp { 0: _, .. }); }}
    {fn f(a: impl Into<testing::Time>) { <testing::Cluster<'_>>::run(any(), a); }} {fn f(a: impl Into<testing::Time>) { <testing::Cluster<'_>>::throughout(any(), a, any::<&str>()); }} {fn f(a: impl Into<testing::Time>) { <testing::Cluster<'_>>::within(any(), a, any::<&str>()); }} {fn f() { <testing::Cluster<'_>>::act(any(), any::<&str>()); }} {fn f<'r>(a: impl Into<Request<'r>>) { <testing::Cluster<'_>>::ask(any(), a); }} {fn f<T: serde::de::DeserializeOwned>() { let _ = <testing::Cluster<'_>>::field::<T>; }}
    {fn f(a: impl IntoIterator<Item = (String, timeline::causal_graph::LaneKind)>) { timeline::causal_graph::CausalGraph::new(a); }}
    {fn f(a: impl FnMut(usize, timeline::causal_graph::Edge) -> bool) { timeline::causal_graph::Edges::across(any(), any(), any(), a); }}
    {fn f(a: impl Into<String>) { timeline::causal_graph::Foreign::lane(any(), a); }}
    {fn f(a: impl IntoIterator<Item = (String, timeline::causal_graph::LaneKind)>) { timeline::causal_graph::RunGraph::new(a, any()); }}
    {fn f(a: impl FnMut(&sim::trace::Event, u32)) { timeline::session::Session::replay(any(), any(), any(), a); }} {fn f<E>(a: impl FnOnce(&sim::plan::Plan) -> timeline::player::Opened<E>) { timeline::session::Session::open::<E>(any(), any(), a); }}
    {fn f(a: impl FnMut(&str, Option<base::ids::NodeId>) -> u32) { timeline::watch::Watch::recount(any(), a); }}
}

#[cfg(target_arch = "wasm32")]
mod wasm {
    use super::*;

    paths! {
        [netsplit] {web}
        [web] {canvas, engine, exploration, foreign, foreign_diagram, history_file, interview, lab, lab_files, panic, patterns, stage, testing, tools}
        [web::canvas] {paint}
        [web::engine] {set_engine}
        [web::exploration] {Exploration, Searcher}
        [web::foreign] {TraceFile, check_pattern}
        [web::foreign_diagram] {TraceDiagram}
        [web::history_file] {HistoryFile}
        [web::interview] {interview}
        [web::lab] {Lab, add_language, course, fresh_seed, prepare, scenarios, shelves}
        [web::lab_files] {read_scenario, verify_scenario}
        [web::panic] {on_panic, panic_for_test}
        [web::patterns] {match_pattern}
        [web::testing] {Simulation}
        [web::tools] {Tools}
    }
    members! {
        testing::Cluster [] {} (one crash restart pause resume partition heal event send all service order link lab paint)
        web::exploration::Exploration [] {} (run progress finding is_branch branch open query next_task report recall free)
        web::exploration::Searcher [] {} (open run free)
        web::foreign::TraceFile [] {} (begin next_file push read progress about events search checks verdict text share free diagram beside)
        web::foreign_diagram::TraceDiagram [] {} (space_time_lanes space_time_paint space_time_svg space_time_targets space_time_hit space_time_walk space_time_where space_time_event space_time_between space_time_search space_time_search_on space_time_found space_time_read trace_event diagram_event trace_diff trace_difference still)
        web::history_file::HistoryFile [] {} (recognizes begin push finish judge hide_answers paint svg figure page free still)
        web::lab::Lab [] {} (space_time_lanes space_time_paint space_time_svg space_time_targets space_time_hit space_time_walk space_time_where space_time_event space_time_between space_time_search space_time_search_on space_time_found open free scenario program set_language system help asks servers_for form_for route boards switches commands plan_for_command server_range node_settings notices rules plan_for rule_source seed fingerprint plan link provenance arrive action_kinds fault_board quick_actions quick_press branches fork switch_branch rename_branch undo act request set_mutant compare compared link_there graft graft_finding divergence glance broken_rule_chips paint svg hit targets exercise test_code shortest_failure explorable explore make_lesson revise_lesson scenario_file given given_plan given_answer hide_answers question_views standings history_check history_page kind free_play lesson_parts story walkthrough go_to_stop plan_from_stop experiment undo_experiment lesson_span pause_when_due return_to_step switched_run challenge fix_plan fix_start switched_plan movable preview_move move_action cancel_move sweep focus set_focus summaries partners first_plan first_difference verdicts_of playground playground_plan rehearse program_errors failed_line empty_views program_failure program_log program_node program_message nodes node_before messages groups links faults cuts log events event_by_id fate event_count recent_events marks time_bar operations verdicts steps goal missed changes measured enabled by_hand lies traitors turn term search_failure searched shortest service outages slides space_time_read space_time_compare space_time_diff cursor play pause set_speed set_pacing pacing play_by_event pause_on tick step step_story step_back seek_time seek_event run_until trace twin node census log_part act_all still)
        web::testing::Simulation [] {} (prepare next_lab call)
    }
}

#[cfg(not(target_arch = "wasm32"))]
mod native {
    use super::*;

    paths! {
        [base] {visits}
        [base::visits] {during}
        [lab] {narration, status}
        [lab::narration] {Labeled, clock, conclusion, details, has_clocks, outcome, question, result, traffic}
        [lab::status] {Monitor, Outage, Status}
        [system::own] {maelstrom, trial}
        [system::own::maelstrom, system::own::trial, systems::own::maelstrom] {Causes, Check, ErrorCount, Exchange, FaultSpan, Latencies, Load, Messages, Operations, Summary, TOPOLOGIES, WORKLOADS, canonical, final_reads_us, is_over, write_history}
        [systems::own] {maelstrom}
        [systems::own::trial] {Causes, ErrorCount, FaultSpan, canonical}
    }
    members! {
        lab::status::Monitor [] {} (new record status)
        lab::status::Outage [] {to_us length_us down_us} ()
        lab::status::Status [] {card outages} (text total_us longest outage_lines)
        systems::own::maelstrom::Causes [] {faults errors lost_values stale_answer} (of)
        systems::own::maelstrom::ErrorCount [] {code text count} ()
        systems::own::maelstrom::FaultSpan [] {kind nodes start_us end_us} ()
        testing::Cluster [] {} (one crash restart pause resume partition heal event send all service order link lab)
    }
}
