//! A program that names everything that c7c1986 added for other crates. It is there if this compiles.

#![allow(deprecated, unused_imports)]

mod root {
    use netsplit::{mutants, note_kinds, properties, property_table};
}
mod base {
    use netsplit::base::{Fill, Milestone, Which, note_kinds};
}
mod base_note {
    use netsplit::base::note::{Fill, Milestone, note_kinds};
}
mod contract_checker {
    use netsplit::contract::checker::Checker;
}
mod contract_consistency {
    use netsplit::contract::consistency::{Consistency, Meaning, Moment};
}
mod contract_consistency_notes {
    use netsplit::contract::consistency::notes::{
        ALL, MISSED_WRITE, MIXED_TYPES, NOT_READ_OR_WRITE, PASSES, PASSES_UP_TO, REPEATED, STALE_READ, TOO_MANY_ORDERS,
        UNCHECKED, UNSUPPORTED, WRONG_ANSWER, WRONG_VALUE,
    };
}
mod contract_core {
    use netsplit::contract::core::{
        Class, Core, Effect, Effects, Input, Message, MessageKind, Outcome, RecordSummary, Shape, Slot, TimerName,
    };
}
mod contract_corrections {
    use netsplit::contract::corrections::Correction;
}
mod contract_excerpts {
    use netsplit::contract::excerpts::{Excerpts, Rule, Wrong, cut};
}
mod contract_fall {
    use netsplit::contract::fall::{Fall, Falls, Property, properties, property_table, unchecked};
}
mod contract_inspect {
    use netsplit::contract::inspect::{
        Detail, Enabled, EntryState, EntryView, Field, FieldKind, FieldValue, Fill, LEVELS, LinkView, LogSummary, MessageView,
        Mutant, NodeBefore, NodeStatus, NodeView, OperationView, PeerView, RequestWay, RoleView, Scope, SettingInfo, Status,
        SystemInfo, TimerView, Verdict, Witness, field, int,
    };
}
mod contract_keys {
    use netsplit::contract::keys::name;
}
mod contract_live {
    use netsplit::contract::live::{Description, Live, Portrait, System};
}
mod contract_mutants {
    use netsplit::contract::mutants::{MutantInfo, mutants};
}
mod contract_open {
    use netsplit::contract::open::{MAX_NODES, OpenError, check_operations};
}
mod contract_pair {
    use netsplit::contract::pair::{Difference, Pair, part};
}
mod contract_promises {
    use netsplit::contract::promises::{Premise, Promises, Recovery};
}
mod contract_run {
    use netsplit::contract::run::Run;
}
mod contract_stored {
    use netsplit::contract::stored::{Item, Stored};
}
mod contract_tally {
    use netsplit::contract::tally::{Anomalies, Tally};
}
mod contract_verdict {
    use netsplit::contract::verdict::{Status, Verdict, Witness};
}
mod drawing_geometry {
    use netsplit::drawing::geometry::Point;
}
mod drawing_layout {
    use netsplit::drawing::layout::{Camera, LayoutKind, LogPart, Naming, Spot, ViewOptions, place};
}
mod drawing_palette {
    use netsplit::drawing::palette::{Palette, Theme};
}
mod drawing_scene {
    use netsplit::drawing::scene::{Anchor, Dash, Form, Role, Scene, Shape, Stroke, Target, Text};
}
mod drawing_svg {
    use netsplit::drawing::svg::{MONO, SANS, to_inline_svg, to_svg};
}
mod drawing_words {
    use netsplit::drawing::words::{
        Context, Headline, Lang, Names, action_sentence, action_title, broken_rule, broken_rules, cluster_label, cut_label,
        duration, entry_label, epoch, error, event_sentence, exact_time, fate, field_value, filled, headline, healthy_link,
        island, island_letter, key_name, learn, link_fault, link_label, link_words, links_summary, log_label, log_part,
        message_id, message_label, message_short, mutant_about, mutant_name, name, node_in_short, node_label, node_name,
        node_remarks, own, prepare, property_about, property_name, refusal, scenario_text, sentence, source, status, text, time,
        timer, timer_name, told, verdict_sentence, violated_properties, word,
    };
}
mod judge {
    use netsplit::judge::{
        Budget, Call, DataType, Evidence, History, Judgment, Labels, Model, Monitor, Operation, Outcome, Reason, Standing, Value,
        judge,
    };
}
mod scenario {
    use netsplit::scenario::SavedRun;
}
mod scenario_file {
    use netsplit::scenario::file::{read, read_changed};
}
mod scenario_histories {
    use netsplit::scenario::histories::{Limits, Loaded, Options, Question, Reader, looks_like_history};
}
mod scenario_library {
    use netsplit::scenario::library::{empty_cluster, template};
}
mod scenario_predicate {
    use netsplit::scenario::predicate::{check, parse_for};
}
mod scenario_saved {
    use netsplit::scenario::saved::SavedRun;
}
mod scenario_schema {
    use netsplit::scenario::schema::{Node, Pair, Second};
}
mod scenario_toml_grammar {
    use netsplit::scenario::toml::grammar::{Key, Quantity, SCENARIO, Shape};
}
mod scenario_verify {
    use netsplit::scenario::verify::with_steps;
}
mod scenario_write {
    use netsplit::scenario::write::{lesson, run};
}
mod sim_links {
    use netsplit::sim::links::Distances;
}
mod sim_naming {
    use netsplit::sim::naming::{NAME_MAX, NodeNames};
}
mod sim_plan {
    use netsplit::sim::plan::{NodePlan, PairPlan};
}
mod sim_resize {
    use netsplit::sim::resize::resized;
}
mod sim_second {
    use netsplit::sim::second::SecondRun;
}
mod sim_world {
    use netsplit::sim::world::Host;
}
mod systems {
    use netsplit::systems::{
        Axis, Entry, Look, Number, SYSTEMS, Shelf, Usual, View, entry, excerpts, info, live, naming, open, systems,
    };
}
mod systems_clock {
    use netsplit::systems::clock::{BEHAVIOUR, Clocks, ENTRY, MAX_SERVERS, info};
}
mod systems_clock_checks {
    use netsplit::systems::clock::checks::{ClockChecks, PROPERTIES};
}
mod systems_clock_checks_notes {
    use netsplit::systems::clock::checks::notes::{
        ALL, CAUSAL_DELIVERY_HOLDS, CAUSAL_DELIVERY_UNKNOWN, CAUSAL_DELIVERY_UNKNOWN_FAR, CAUSAL_DELIVERY_VIOLATED,
        CAUSAL_DELIVERY_VIOLATED_OTHER, CLOCK_CONDITION_HOLDS, CLOCK_CONDITION_UNKNOWN, CLOCK_CONDITION_UNKNOWN_FAR,
        CLOCK_CONDITION_VIOLATED, DELIVERY_HOLDS, DELIVERY_UNKNOWN, DELIVERY_UNKNOWN_FAR, DELIVERY_VIOLATED, EXACT_ORDER_HOLDS,
        EXACT_ORDER_UNKNOWN, EXACT_ORDER_UNKNOWN_FAR, EXACT_ORDER_VIOLATED, EXACT_ORDER_VIOLATED_EQUAL,
        EXACT_ORDER_VIOLATED_ORDERED, EXTERNAL_CONSISTENCY_HOLDS, EXTERNAL_CONSISTENCY_UNKNOWN, EXTERNAL_CONSISTENCY_VIOLATED,
        HYBRID_BOUNDS_HOLDS, HYBRID_BOUNDS_UNKNOWN, HYBRID_BOUNDS_VIOLATED_AHEAD, HYBRID_BOUNDS_VIOLATED_BEHIND,
        HYBRID_BOUNDS_VIOLATED_COUNTER, IDENTITIES_HOLDS, IDENTITIES_UNKNOWN, IDENTITIES_VIOLATED, INTERVAL_HOLDS,
        INTERVAL_UNKNOWN, INTERVAL_VIOLATED, MONOTONE_STAMPS_HOLDS, MONOTONE_STAMPS_UNKNOWN, MONOTONE_STAMPS_VIOLATED,
        OFFSET_BOUND_HOLDS, OFFSET_BOUND_UNKNOWN, OFFSET_BOUND_UNKNOWN_CLOCK, OFFSET_BOUND_VIOLATED, OWN_ENTRY_HOLDS,
        OWN_ENTRY_UNKNOWN, OWN_ENTRY_VIOLATED, SIBLINGS_HOLDS, SIBLINGS_UNKNOWN, SIBLINGS_UNKNOWN_DISK, SIBLINGS_UNKNOWN_VALUES,
        SIBLINGS_VIOLATED_FALSE, SIBLINGS_VIOLATED_LOST, STABILITY_HOLDS, STABILITY_UNKNOWN, STABILITY_VIOLATED,
        STABILITY_VIOLATED_BELIEF, UNIQUE_DOTS_HOLDS, UNIQUE_DOTS_UNKNOWN, UNIQUE_DOTS_VIOLATED,
    };
}
mod systems_clock_core {
    use netsplit::systems::clock::core::{Order, Vector};
}
mod systems_clock_core_broadcaster {
    use netsplit::systems::clock::core::broadcaster::{Broadcaster, Delivered};
}
mod systems_clock_core_causal {
    use netsplit::systems::clock::core::causal::{Broadcast, Delivery};
}
mod systems_clock_core_client {
    use netsplit::systems::clock::core::client::{Client, Read};
}
mod systems_clock_core_config {
    use netsplit::systems::clock::core::config::{Config, ConfigError, Mode};
}
mod systems_clock_core_dvv {
    use netsplit::systems::clock::core::dvv::{Dot, Dotted, DvvSet, Siblings, is_replaced};
}
mod systems_clock_core_hlc {
    use netsplit::systems::clock::core::hlc::Hlc;
}
mod systems_clock_core_itc {
    use netsplit::systems::clock::core::itc::{Event, Id, Stamp};
}
mod systems_clock_core_lamport {
    use netsplit::systems::clock::core::lamport::Lamport;
}
mod systems_clock_core_matrix {
    use netsplit::systems::clock::core::matrix::Matrix;
}
mod systems_clock_core_message {
    use netsplit::systems::clock::core::message::{Act, Ask, ClockResponse, Context, Message, Object, Record, Request, Timer};
}
mod systems_clock_core_node {
    use netsplit::systems::clock::core::node::Node;
}
mod systems_clock_core_notes {
    use netsplit::systems::clock::core::notes::{
        ACTS, ALL, ASKS_TIME, ASKS_TO_JOIN, BEGINS, BEGINS_AGAIN, BEGINS_EMPTY, BROADCASTS, CANNOT_WRITE, CLIENT_ASKS,
        CLIENT_DONE, CLIENT_GIVES_UP, CLIENT_QUEUES, COLLECTS, COMMITS, CONFLICT, DELIVERS, GIVES_SHARE, HOLDS_BACK,
        IGNORES_FOREIGN, IGNORES_SHARE, JOINS, KEEPS_OFFSET, KEEPS_SILENT, LEAVES, MERGES, NO_SUCH_PROCESS, NOT_READY,
        OWNS_NOTHING, PULLED_AHEAD, READS, RECEIVES, REFUSES_TIME, SENDS, SENDS_AGAIN, SETS_OFFSET, STORES, TAKES_OVER, WAITS,
    };
}
mod systems_clock_core_order {
    use netsplit::systems::clock::core::order::Order;
}
mod systems_clock_core_process {
    use netsplit::systems::clock::core::process::Process;
}
mod systems_clock_core_replica {
    use netsplit::systems::clock::core::replica::Replica;
}
mod systems_clock_core_rules {
    use netsplit::systems::clock::core::rules::{MUTANTS, Mutant, Rules};
}
mod systems_clock_core_stamp {
    use netsplit::systems::clock::core::stamp::{Actor, Carried, Stamp};
}
mod systems_clock_core_sync {
    use netsplit::systems::clock::core::sync::{Filter, Sample};
}
mod systems_clock_core_time_node {
    use netsplit::systems::clock::core::time_node::{TIME_SERVER, TimeNode, monotonic};
}
mod systems_clock_core_truetime {
    use netsplit::systems::clock::core::truetime::Interval;
}
mod systems_clock_core_truetime_server {
    use netsplit::systems::clock::core::truetime_server::{TrueTimeServer, Waiting};
}
mod systems_clock_core_vector {
    use netsplit::systems::clock::core::vector::Vector;
}
mod systems_clock_core_version {
    use netsplit::systems::clock::core::version::VersionVector;
}
mod systems_controls {
    use netsplit::systems::controls::{Board, Change, Controls, Switch, SwitchGroup};
}
mod systems_corrections {
    use netsplit::systems::corrections::{as_of, corrections, since};
}
mod systems_lock {
    use netsplit::systems::lock::{BEHAVIOUR, ENTRY, Locks, MAX_SERVERS, info};
}
mod systems_lock_checks {
    use netsplit::systems::lock::checks::{LockChecks, PROPERTIES};
}
mod systems_lock_checks_leases {
    use netsplit::systems::lock::checks::leases::{Belief, Leases, Lost, Write};
}
mod systems_lock_checks_notes {
    use netsplit::systems::lock::checks::notes::{
        ALL, BELIEF_HOLDS, BELIEF_UNKNOWN, BELIEF_VIOLATED, BOUNDED_ATTEMPT_HOLDS, BOUNDED_ATTEMPT_UNKNOWN,
        BOUNDED_ATTEMPT_VIOLATED, BOUNDED_ATTEMPT_VIOLATED_ASKED, BOUNDED_EXTENSION_HOLDS, BOUNDED_EXTENSION_UNKNOWN,
        BOUNDED_EXTENSION_VIOLATED, CLEAN_FAILURE_HOLDS, CLEAN_FAILURE_OPEN, CLEAN_FAILURE_UNKNOWN, CLEAN_FAILURE_VIOLATED,
        COVERED_HOLDS, COVERED_UNKNOWN, COVERED_VIOLATED, EFFECT_HOLDS, EFFECT_UNKNOWN, EFFECT_UNKNOWN_FAR, EFFECT_VIOLATED,
        HOLDER_SERVED_HOLDS, HOLDER_SERVED_UNKNOWN, HOLDER_SERVED_VIOLATED, LEASES_END_HOLDS, LEASES_END_UNKNOWN,
        LEASES_END_VIOLATED, NO_LIVELOCK_HOLDS, NO_LIVELOCK_UNKNOWN, NO_LIVELOCK_VIOLATED, ONE_ENTRY_HOLDS, ONE_ENTRY_UNKNOWN,
        ONE_ENTRY_VIOLATED, ONE_WOKEN_HOLDS, ONE_WOKEN_UNKNOWN, ONE_WOKEN_VIOLATED, OWN_RELEASE_HOLDS, OWN_RELEASE_UNKNOWN,
        OWN_RELEASE_VIOLATED_OWNER, OWN_RELEASE_VIOLATED_TOKEN, QUEUE_ORDER_HOLDS, QUEUE_ORDER_UNKNOWN, QUEUE_ORDER_VIOLATED,
        QUEUE_ORDER_VIOLATED_BEFORE, SAME_TABLE_HOLDS, SAME_TABLE_UNKNOWN, SAME_TABLE_VIOLATED, UNIQUE_TOKENS_HOLDS,
        UNIQUE_TOKENS_UNKNOWN, UNIQUE_TOKENS_UNKNOWN_FAR, UNIQUE_TOKENS_VIOLATED, UNIQUE_TOKENS_VIOLATED_FENCE,
        VALID_GRANT_HOLDS, VALID_GRANT_UNKNOWN, VALID_GRANT_VIOLATED_LONG, VALID_GRANT_VIOLATED_OVER, VALID_GRANT_VIOLATED_VOTES,
        VALID_SEQUENCER_HOLDS, VALID_SEQUENCER_UNKNOWN, VALID_SEQUENCER_VIOLATED,
    };
}
mod systems_lock_core_client {
    use netsplit::systems::lock::core::client::Client;
}
mod systems_lock_core_config {
    use netsplit::systems::lock::core::config::{Config, ConfigError, Consensus, Variant, drift_us};
}
mod systems_lock_core_consensus_contender {
    use netsplit::systems::lock::core::consensus::contender::Contender;
}
mod systems_lock_core_consensus_finder {
    use netsplit::systems::lock::core::consensus::finder::Finder;
}
mod systems_lock_core_consensus_lessor {
    use netsplit::systems::lock::core::consensus::lessor::Lessor;
}
mod systems_lock_core_consensus_queueing {
    use netsplit::systems::lock::core::consensus::queueing::{Queueing, Step};
}
mod systems_lock_core_consensus_replica {
    use netsplit::systems::lock::core::consensus::replica::{LeaderEvent, Replica};
}
mod systems_lock_core_consensus_watches {
    use netsplit::systems::lock::core::consensus::watches::{Watch, Watches};
}
mod systems_lock_core_message {
    use netsplit::systems::lock::core::message::{
        Accepted, Ask, DELETE, Entry, LockResponse, Message, RAFT, Record, Request, Timer, Token, WATCH,
    };
}
mod systems_lock_core_node {
    use netsplit::systems::lock::core::node::{LockNode, NodeEvent};
}
mod systems_lock_core_notes {
    use netsplit::systems::lock::core::notes::{
        ACCEPTS, ACCEPTS_SHOWN, ALL, ASKS, ASKS_ABOUT, ASKS_TO_EXTEND, CANNOT_EXTEND, CANNOT_WRITE, COMES_BACK, END_UNKNOWN,
        EXPIRES, EXTENDED, FAILS, GIVES_UP, HAS_FORGOTTEN, HAS_LOST_FENCES, HAS_MAJORITY, HOLDS, HOLDS_NOTHING, IGNORES_FOREIGN,
        IS_OVER, LEASE_LOST, LEASE_OVER, LETS_LIVE, LIVES_ON, LOOKS_AGAIN, MAY_NOT_EXTEND, NOT_EXTENDED, QUEUES, RAISES, REFUSES,
        REFUSES_SHOWN, REFUSES_UNPROVED, REJECTS, RELEASE_UNKNOWN, RELEASES, REMOVES, RESTARTS_LEASES, STAYS_AWAY, STAYS_SILENT,
        STORES, TOO_LATE, UNDELAYS, WAITS, WAITS_FOR_DELAY, WAKES, WRITE_UNKNOWN, WRITES, WRITES_NOT, WRITES_SHOWING,
    };
}
mod systems_lock_core_resource {
    use netsplit::systems::lock::core::resource::{Check, Resource, Ruling, WriteEvent};
}
mod systems_lock_core_role {
    use netsplit::systems::lock::core::role::{Holder, Role};
}
mod systems_lock_core_rules {
    use netsplit::systems::lock::core::rules::{MUTANTS, Mutant, Rules, validity_of};
}
mod systems_lock_core_session {
    use netsplit::systems::lock::core::session::{Alarm, Job, Phase, Round, Session, SessionEvent};
}
mod systems_lock_leases {
    use netsplit::systems::lock::leases::{Lease, LeaseKind, LeaseRow, LeaseWrite, LeasesView, leases_of};
}
mod systems_lock_views_leases {
    use netsplit::systems::lock::views::leases::{LeasesInput, leases_scene};
}
mod systems_raft {
    use netsplit::systems::raft::{BEHAVIOUR, ENTRY, MAX_SERVERS, Raft, info};
}
mod systems_raft_checks {
    use netsplit::systems::raft::checks::{PROPERTIES, RaftChecks, RunsRaft};
}
mod systems_raft_checks_notes {
    use netsplit::systems::raft::checks::notes::{
        ALL, ELECTION_SAFETY_HOLDS, ELECTION_SAFETY_UNKNOWN, ELECTION_SAFETY_VIOLATED, LEADER_APPEND_ONLY_HOLDS,
        LEADER_APPEND_ONLY_UNKNOWN, LEADER_APPEND_ONLY_VIOLATED, LEADER_COMPLETENESS_HOLDS, LEADER_COMPLETENESS_UNKNOWN,
        LEADER_COMPLETENESS_UNKNOWN_FAR, LEADER_COMPLETENESS_VIOLATED, LEADER_COMPLETENESS_VIOLATED_BY_REMOVAL,
        LOG_MATCHING_HOLDS, LOG_MATCHING_UNKNOWN, LOG_MATCHING_VIOLATED, MONOTONIC_APPLIED_HOLDS, MONOTONIC_APPLIED_UNKNOWN,
        MONOTONIC_APPLIED_VIOLATED, MONOTONIC_COMMIT_HOLDS, MONOTONIC_COMMIT_UNKNOWN, MONOTONIC_COMMIT_VIOLATED,
        MONOTONIC_TERM_HOLDS, MONOTONIC_TERM_UNKNOWN, MONOTONIC_TERM_VIOLATED, MONOTONIC_TERM_VIOLATED_VOTE,
        STATE_MACHINE_SAFETY_HOLDS, STATE_MACHINE_SAFETY_UNKNOWN, STATE_MACHINE_SAFETY_VIOLATED,
        STATE_MACHINE_SAFETY_VIOLATED_BY_ASSERTION, STATE_MACHINE_SAFETY_VIOLATED_BY_GAP,
    };
}
mod systems_raft_core {
    use netsplit::systems::raft::core::{
        Client, Command, Config, ConfigError, Entries, Entry, HardState, Index, Leader, Log, MUTANTS, Message, Mutant, Node,
        NodeSet, Outstanding, Progress, ProgressState, Record, Request, Role, Rules, Server, Session, Sessions, Term, Timer,
        Votes,
    };
}
mod systems_raft_core_client {
    use netsplit::systems::raft::core::client::{Client, Outstanding};
}
mod systems_raft_core_config {
    use netsplit::systems::raft::core::config::{Config, ConfigError};
}
mod systems_raft_core_entry {
    use netsplit::systems::raft::core::entry::{Command, Entries, Entry, Index, Term};
}
mod systems_raft_core_log {
    use netsplit::systems::raft::core::log::Log;
}
mod systems_raft_core_message {
    use netsplit::systems::raft::core::message::Message;
}
mod systems_raft_core_node {
    use netsplit::systems::raft::core::node::{Node, Request, Timer};
}
mod systems_raft_core_node_set {
    use netsplit::systems::raft::core::node_set::NodeSet;
}
mod systems_raft_core_notes {
    use netsplit::systems::raft::core::notes::{
        ACCEPTS, ADOPTS_TERM, ALL, ALREADY_IN_LOG, ANSWERS, ANSWERS_AGAIN, APPLIES, APPLIES_OTHER, ASKS_AGAIN, ASKS_AGAIN_PRE,
        BACKTRACKS, BECOMES_LEADER, CLIENT_BACKS_OFF, CLIENT_FOLLOWS_REDIRECT, CLIENT_GIVES_UP, CLIENT_IGNORES_STALE,
        CLIENT_QUEUE_FULL, CLIENT_RETRIES, CLIENT_SENDS, COMMIT_BEYOND_LOG, COMMITS, COUNTS_VOTE, DISK_CONTRADICTS, DISK_CORRUPT,
        DISK_FULL, FOLLOWS, GRANTS_PRE_VOTE, GRANTS_VOTE, IGNORES_FOREIGN, IGNORES_HIGHER_TERM, IGNORES_LATE_VOTE,
        IGNORES_OLD_REQUEST, IGNORES_STALE_ACK, IGNORES_STALE_REJECTION, IGNORES_STALE_VOTE, KNOWS_NO_LEADER, LEARNS_COMMIT,
        LOST_ACKNOWLEDGED, PASSES_OVER_TORN, PRE_VOTE_REFUSED_LEADER, PRE_VOTE_REFUSED_LOG, PRE_VOTE_REFUSED_TERM, PROBES_AGAIN,
        PROPOSES, PROPOSES_OTHER, READS_LOCALLY, REDIRECTS, REFUSES_CONFLICT, REFUSES_GAP, REFUSES_OLD_LEADER, RESTARTS,
        SECOND_LEADER, SKIPS_DUPLICATE, STARTS, STEPS_DOWN_QUORUM, STEPS_DOWN_TERM, TIMES_OUT, TIMES_OUT_PRE, TRUNCATES,
        TRUNCATES_COMMITTED, VOTE_REFUSED_LEADER, VOTE_REFUSED_LOG, VOTE_REFUSED_TERM, VOTE_REFUSED_VOTED, WINS_PRE_VOTE, YIELDS,
    };
}
mod systems_raft_core_progress {
    use netsplit::systems::raft::core::progress::{Progress, ProgressState};
}
mod systems_raft_core_record {
    use netsplit::systems::raft::core::record::{HardState, Record, Recovered, ReplayError, replay};
}
mod systems_raft_core_role {
    use netsplit::systems::raft::core::role::{Leader, Role, Votes};
}
mod systems_raft_core_rules {
    use netsplit::systems::raft::core::rules::{LogEnd, MUTANTS, Mutant, Refusal, Rules, UnknownMutant};
}
mod systems_raft_core_server {
    use netsplit::systems::raft::core::server::Server;
}
mod systems_raft_core_sessions {
    use netsplit::systems::raft::core::sessions::{Session, Sessions};
}
mod systems_replicated_command {
    use netsplit::systems::replicated::command::Command;
}
mod systems_replicated_kv {
    use netsplit::systems::replicated::kv::{Key, KvResult, Op, Store, Value};
}
mod systems_replicated_locks_command {
    use netsplit::systems::replicated::locks::command::{Command, CommandResult, DELAY, Lease, Mode, Place, Revision, Sequencer};
}
mod systems_replicated_locks_table {
    use netsplit::systems::replicated::locks::table::{Life, Table, Waiter};
}
mod systems_replicated_log_grid {
    use netsplit::systems::replicated::log_grid::{LogGridInput, Window, log_rows, log_scene, log_window};
}
mod systems_replicated_machine {
    use netsplit::systems::replicated::machine::{ApplyResult, Machine, Op};
}
mod systems_router {
    use netsplit::systems::router::{BEHAVIOUR, ENTRY, Router, info};
}
mod systems_router_checks {
    use netsplit::systems::router::checks::{PROPERTIES, RouterChecks};
}
mod systems_router_checks_notes {
    use netsplit::systems::router::checks::notes::{
        ALL, ANSWERS_BY_POLICY_HOLDS, ANSWERS_BY_POLICY_UNKNOWN, ANSWERS_BY_POLICY_VIOLATED, ANSWERS_BY_POLICY_VIOLATED_NONE,
        CACHED_FOR_TTL_HOLDS, CACHED_FOR_TTL_UNKNOWN, CACHED_FOR_TTL_VIOLATED, CACHED_FOR_TTL_VIOLATED_EARLY, CHARGED_ONCE_HOLDS,
        CHARGED_ONCE_UNKNOWN, CHARGED_ONCE_VIOLATED, HEALTH_BY_VOTES_HOLDS, HEALTH_BY_VOTES_UNKNOWN, HEALTH_BY_VOTES_VIOLATED,
        STEADY_CHECKERS_HOLDS, STEADY_CHECKERS_UNKNOWN, STEADY_CHECKERS_VIOLATED, STEADY_CHECKERS_VIOLATED_LATE,
    };
}
mod systems_router_checks_seconds {
    use netsplit::systems::router::checks::seconds::{PlaceSecond, Rate, Seconds, Trouble};
}
mod systems_router_core_checker {
    use netsplit::systems::router::core::checker::{CheckResult, Checker, View};
}
mod systems_router_core_config {
    use netsplit::systems::router::core::config::{CheckerConfig, Config, REGIONS_MAX, RegionConfig, Regions, UsersConfig};
}
mod systems_router_core_dns {
    use netsplit::systems::router::core::dns::{Answered, Dns};
}
mod systems_router_core_message {
    use netsplit::systems::router::core::message::{Key, Message, Order, Payment, Record, Request, Response, Says, Timer};
}
mod systems_router_core_notes {
    use netsplit::systems::router::core::notes::{
        ALL, CANNOT_WRITE, CHARGES, CHECK_FAILS, DRAINS, ENDS_DRAIN, FINDS_NONE_HEALTHY, GET_NO_REPLY, HAS_NO_ANSWER, HAS_PAID,
        HAVE_NO_ADDRESS, IS_FULL, IS_REPAIRED, IS_SLOWED, LEAVE, LOSES_PAYMENT, MOVE, PAYMENT_FAILS, PAYMENT_UNKNOWN, PAYS,
        PAYS_ELSEWHERE, PUTS_BACK, RECOGNIZES, STARTS_FAILING, TAKES_FOR_DOWN, TAKES_FOR_HEALTHY, TAKES_OUT, WEIGHS,
    };
}
mod systems_router_core_payments {
    use netsplit::systems::router::core::payments::Payments;
}
mod systems_router_core_places {
    use netsplit::systems::router::core::places::{COUNT, Continent, PLACES, Place, SOURCE, distance_km, named, round_trip_us};
}
mod systems_router_core_policy {
    use netsplit::systems::router::core::policy::{ANSWERS_MAX, Policy, Records, answer};
}
mod systems_router_core_region {
    use netsplit::systems::router::core::region::{Counts, Region};
}
mod systems_router_core_role {
    use netsplit::systems::router::core::role::Role;
}
mod systems_router_core_rules {
    use netsplit::systems::router::core::rules::{MUTANTS, Mutant, Rules};
}
mod systems_router_core_users {
    use netsplit::systems::router::core::users::{Counts, Step, Users};
}
mod systems_router_core_users_resolver {
    use netsplit::systems::router::core::users::resolver::{Reach, Resolver};
}
mod systems_router_failover {
    use netsplit::systems::router::failover::{Failover, Wait};
}
mod systems_router_traffic {
    use netsplit::systems::router::traffic::{
        CheckerTraffic, Continent, PLACES, Place, PlaceSecond, Rate, RegionTraffic, SOURCE, Second, Traffic, Trouble,
        UsersTraffic, seconds_of, traffic_of,
    };
}
mod systems_router_views_map {
    use netsplit::systems::router::views::map::{MapInput, map_scene};
}
mod systems_router_views_regions {
    use netsplit::systems::router::views::regions::{RegionsInput, regions_scene};
}
mod systems_rpc {
    use netsplit::systems::rpc::{BEHAVIOUR, Calls, ENTRY, info};
}
mod systems_rpc_checks {
    use netsplit::systems::rpc::checks::{PROPERTIES, RpcChecks};
}
mod systems_rpc_checks_effects {
    use netsplit::systems::rpc::checks::effects::{Effects, Known};
}
mod systems_rpc_checks_goodput {
    use netsplit::systems::rpc::checks::goodput::{Goodput, Second};
}
mod systems_rpc_checks_latency {
    use netsplit::systems::rpc::checks::latency::{CLASSES, class_us};
}
mod systems_rpc_checks_notes {
    use netsplit::systems::rpc::checks::notes::{
        ALL, BACKOFF_BOUNDS_HOLDS, BACKOFF_BOUNDS_UNKNOWN, BACKOFF_BOUNDS_VIOLATED, BACKOFF_BOUNDS_VIOLATED_EARLY,
        BOUNDED_ATTEMPTS_HOLDS, BOUNDED_ATTEMPTS_UNKNOWN, BOUNDED_ATTEMPTS_VIOLATED, BOUNDED_DELIVERIES_HOLDS,
        BOUNDED_DELIVERIES_UNKNOWN, BOUNDED_DELIVERIES_VIOLATED, BOUNDED_WORK_HOLDS, BOUNDED_WORK_UNKNOWN,
        BOUNDED_WORK_UNKNOWN_FAR, BOUNDED_WORK_VIOLATED, BREAKER_HOLDS_HOLDS, BREAKER_HOLDS_UNKNOWN, BREAKER_HOLDS_VIOLATED,
        BREAKER_HOLDS_VIOLATED_FLOOD, BREAKER_TRIES_AGAIN_HOLDS, BREAKER_TRIES_AGAIN_UNKNOWN, BREAKER_TRIES_AGAIN_VIOLATED,
        CLEAN_END_HOLDS, CLEAN_END_UNKNOWN, CLEAN_END_VIOLATED, EFFECT_ONCE_HOLDS, EFFECT_ONCE_UNKNOWN, EFFECT_ONCE_VIOLATED,
        FAIL_MEANS_NONE_HOLDS, FAIL_MEANS_NONE_UNKNOWN, FAIL_MEANS_NONE_UNKNOWN_CRASH, FAIL_MEANS_NONE_VIOLATED,
        FINAL_REFUSALS_HOLDS, FINAL_REFUSALS_UNKNOWN, FINAL_REFUSALS_VIOLATED, NO_LATE_WORK_HOLDS, NO_LATE_WORK_UNKNOWN,
        NO_LATE_WORK_VIOLATED, OK_MEANS_DONE_HOLDS, OK_MEANS_DONE_UNKNOWN, OK_MEANS_DONE_VIOLATED, OK_MEANS_DONE_VIOLATED_OTHER,
        READS_OWN_WRITES_HOLDS, READS_OWN_WRITES_UNKNOWN, READS_OWN_WRITES_VIOLATED, RECOVERS_HOLDS, RECOVERS_NOT_DUE,
        RECOVERS_NOT_YET, RECOVERS_UNKNOWN, RECOVERS_VIOLATED, REPLIES_COUNT_HOLDS, REPLIES_COUNT_UNKNOWN,
        REPLIES_COUNT_VIOLATED, RETRY_BUDGET_HOLDS, RETRY_BUDGET_UNKNOWN, RETRY_BUDGET_VIOLATED, RIGHT_REPLY_HOLDS,
        RIGHT_REPLY_UNKNOWN, RIGHT_REPLY_VIOLATED, WITHIN_DEADLINE_HOLDS, WITHIN_DEADLINE_UNKNOWN, WITHIN_DEADLINE_VIOLATED,
        WITHIN_RATE_HOLDS, WITHIN_RATE_UNKNOWN, WITHIN_RATE_VIOLATED,
    };
}
mod systems_rpc_core_backoff {
    use netsplit::systems::rpc::core::backoff::{Backoff, HEEDS_MORE_US, exponential_us, heeded_us};
}
mod systems_rpc_core_breaker {
    use netsplit::systems::rpc::core::breaker::{Breaker, Change, SLICES, Settings, State};
}
mod systems_rpc_core_budget {
    use netsplit::systems::rpc::core::budget::{Bucket, Budget};
}
mod systems_rpc_core_call {
    use netsplit::systems::rpc::core::call::{Call, CallEvent, CallOutcome, Failure, Phase};
}
mod systems_rpc_core_client {
    use netsplit::systems::rpc::core::client::{Client, Counts};
}
mod systems_rpc_core_codel {
    use netsplit::systems::rpc::core::codel::{Codel, Limits};
}
mod systems_rpc_core_config {
    use netsplit::systems::rpc::core::config::{Config, ConfigError, Hedge, Trigger, Work};
}
mod systems_rpc_core_dead_letters {
    use netsplit::systems::rpc::core::dead_letters::{DeadLetter, DeadLetters};
}
mod systems_rpc_core_dedup {
    use netsplit::systems::rpc::core::dedup::{Dedup, Known, State};
}
mod systems_rpc_core_latency {
    use netsplit::systems::rpc::core::latency::Latencies;
}
mod systems_rpc_core_limiter {
    use netsplit::systems::rpc::core::limiter::Limiter;
}
mod systems_rpc_core_message {
    use netsplit::systems::rpc::core::message::{Ask, Attempt, Balance, CallId, Key, Message, Record, Request, Says, Timer};
}
mod systems_rpc_core_notes {
    use netsplit::systems::rpc::core::notes::{
        ALL, ASKS, BACKS_OFF, BREAKER_CLOSES, BREAKER_HALF_OPENS, BREAKER_OPENS, BREAKER_REOPENS, CANNOT_WRITE, CHARGES, DROPS,
        FAILS, FORGETS, GIVES_UP, HAS_CHANGED, HAS_FORGOTTEN, HAS_NO_BUDGET, HAS_NO_BUDGET_TO_HEDGE, HEARS_NOTHING,
        HEARS_OF_CHANGE, HEARS_OF_SILENCE, HEARS_TOO_LATE, HEDGES, IGNORES_FOREIGN, IS_AT_IT, IS_HELD, IS_IN_PROGRESS,
        IS_REFUSED, IS_SET_ASIDE, IS_TURNED_AWAY, JOINS, JOINS_CALL, KEEPS_BACK, PASSES_ON, QUEUES, READS, REDRIVES, REFUSES,
        REFUSES_PAYLOAD, REMEMBERS, REPLAYS, SETS_ASIDE, SHARES, SHEDS, STARTS, STARTS_LATE, STAYS_ASIDE, STAYS_AWAY, STOPS,
        SUCCEEDS, TIMES_OUT, TURNS_AWAY, WORK_FAILS,
    };
}
mod systems_rpc_core_queue {
    use netsplit::systems::rpc::core::queue::{FOR_EVER, Job, Order, Queue};
}
mod systems_rpc_core_relay {
    use netsplit::systems::rpc::core::relay::Relay;
}
mod systems_rpc_core_role {
    use netsplit::systems::rpc::core::role::Role;
}
mod systems_rpc_core_rules {
    use netsplit::systems::rpc::core::rules::{Door, MUTANTS, Mutant, Recognised, Refusal, Rules};
}
mod systems_rpc_core_server {
    use netsplit::systems::rpc::core::server::{Counts, Server, ServerEvent};
}
mod systems_rpc_core_turned_away {
    use netsplit::systems::rpc::core::turned_away::{MOST, TurnedAway};
}
mod systems_rpc_requests {
    use netsplit::systems::rpc::requests::{
        CallView, ClientView, EffectView, JobView, LoadSecond, RequestsView, ServerView, SetAsideView, load_of, requests_of,
    };
}
mod systems_rpc_views_plot {
    use netsplit::systems::rpc::views::plot::{PlotInput, plot_scene};
}
mod systems_rpc_views_requests {
    use netsplit::systems::rpc::views::requests::{RequestsInput, requests_scene};
}
mod systems_store {
    use netsplit::systems::store::{BEHAVIOUR, ENTRY, Store, info};
}
mod systems_store_checks {
    use netsplit::systems::store::checks::{AnyStore, StoreChecks};
}
mod systems_store_checks_ap {
    use netsplit::systems::store::checks::ap::{Checks, PROPERTIES};
}
mod systems_store_checks_ap_notes {
    use netsplit::systems::store::checks::ap::notes::{
        ALL, CONVERGENCE_HOLDS, CONVERGENCE_PENDING, CONVERGENCE_VIOLATED, HINTS_HOLDS, HINTS_PENDING, HINTS_VIOLATED,
        LAWS_HOLDS, LAWS_ORDER, LAWS_REPEATED, NO_LOSS_HOLDS, NO_LOSS_VIOLATED, NO_RESURRECTION_HOLDS, NO_RESURRECTION_VIOLATED,
        SESSIONS_CAUSE, SESSIONS_EARLIER_READ, SESSIONS_HOLDS, SESSIONS_OWN_WRITE, STORED_HOLDS, STORED_UNCONFIRMED,
        STORED_VIOLATED, TRUE_CONFLICTS_HOLDS, TRUE_CONFLICTS_VIOLATED, WRITTEN_TWICE,
    };
}
mod systems_store_checks_cp {
    use netsplit::systems::store::checks::cp::{Checks, PROPERTIES};
}
mod systems_store_checks_cp_notes {
    use netsplit::systems::store::checks::cp::notes::{
        ALL, GROW_HOLDS, GROW_VIOLATED, MAJORITY_HOLDS, MAJORITY_VIOLATED, MINORITY_HOLDS, MINORITY_VIOLATED, READ_HOLDS,
        READ_VIOLATED, UNIQUE_HOLDS, UNIQUE_VIOLATED, WRITE_HOLDS, WRITE_VIOLATED,
    };
}
mod systems_store_checks_reads {
    use netsplit::systems::store::checks::reads::Reads;
}
mod systems_store_core_ap {
    use netsplit::systems::store::core::ap::{
        Client, Config, Conflicts, Content, Message, Node, Object, Record, Repair, Replica, Timer, Version,
    };
}
mod systems_store_core_ap_notes {
    use netsplit::systems::store::core::ap::notes::{
        ACKNOWLEDGED, ALL, ASSUMES_SUCCESS, CANNOT_WRITE, CONFLICT, DIFFERS, DISCARDS, FAILS_OVER, HANDS_OFF, KEEPS_HINT, MERGES,
        PRUNES, PURGES, READ_FAILS, READ_REPAIR, READS, READS_ENTRIES, READS_NOTHING, READS_SIBLINGS, WAITS, WRITE_UNKNOWN,
        WRITES, WRITES_AGAIN,
    };
}
mod systems_store_core_config {
    use netsplit::systems::store::core::config::{Config, Mode};
}
mod systems_store_core_cp {
    use netsplit::systems::store::core::cp::{Body, Client, Message, Node, Phase, Record, Replica, Resend, Tag, Tagged};
}
mod systems_store_core_cp_notes {
    use netsplit::systems::store::core::cp::notes::{
        ADOPTS, ALL, COUNTS, DISK_FULL, IGNORES, KEEPS, ONLY_REGISTERS, READS, READS_NOTHING, REFUSED, REPORTS, STARTS_OVER,
        STAYS_OUT, UNKNOWN, UPDATES, WRITES_BACK, WRITTEN,
    };
}
mod systems_store_core_node {
    use netsplit::systems::store::core::node::{Either, Message, Node, RECORDS, Record, Timer};
}
mod systems_store_core_request {
    use netsplit::systems::store::core::request::{Op, Request, Response};
}
mod systems_store_core_rules {
    use netsplit::systems::store::core::rules::{MUTANTS, Mutant, Rules};
}
mod systems_store_label {
    use netsplit::systems::store::label::{ALL, AP, CP};
}
mod timeline_futures {
    use netsplit::timeline::futures::Tried;
}
mod timeline_spans {
    use netsplit::timeline::spans::{Condition, Edge, Span};
}
mod view_findings {
    use netsplit::view::findings::{finding, isolated, of_trace};
}
mod view_help {
    use netsplit::view::help::{GlossaryRow, HelpText, LegendRow};
}
mod view_history {
    use netsplit::view::history::{HistoryView, Judged, OperationRow, Page, Position, Report, StandingRow, standings};
}
mod view_pair {
    use netsplit::view::pair::{FeaturedSetting, RunSummary};
}
mod view_playback {
    use netsplit::view::playback::{BoardRow, DifferenceRow, FigureRow, PairRow, RoleSpanRow, RunRow, ShortMarkRow, TimeBarRow};
}
mod view_report {
    use netsplit::view::report::{NumberRow, ShelfRow, ViewText, shelves};
}
mod view_space_time_foreign {
    use netsplit::view::space_time::foreign::picture_by_time;
}
mod view_trace_checks {
    use netsplit::view::trace_checks::{TraceCheckRow, checks};
}
