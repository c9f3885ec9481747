//! A program that names everything that b5056cd added for other crates. It is there if this compiles.

#![allow(deprecated, unused_imports)]

mod root {
    use netsplit::{encode_fields, messages, timers};
}
mod base {
    use netsplit::base::{RunSide, encode_fields};
}
mod base_encode {
    use netsplit::base::encode::{encode_fields, per_node};
}
mod base_json {
    use netsplit::base::json::{DecodeError, to_json};
}
mod base_random {
    use netsplit::base::random::{Purpose, Sequence, chance, in_range, mix};
}
mod contract_checker {
    use netsplit::contract::checker::EventsSeen;
}
mod contract_conflict {
    use netsplit::contract::conflict::Conflict;
}
mod contract_inspect {
    use netsplit::contract::inspect::ViolationEvidence;
}
mod contract_members {
    use netsplit::contract::members::Members;
}
mod contract_requirements {
    use netsplit::contract::requirements::{Condition, Requirement, Subject};
}
mod contract_system {
    use netsplit::contract::system::{CheckedWorld, Description, NodeDisplay, System};
}
mod contract_treason {
    use netsplit::contract::treason::{Choice, Claim, Conviction, Testimony, TraitorView, Turn};
}
mod contract_validate {
    use netsplit::contract::validate::{MAX_NODES, OpenError, check_operations};
}
mod contract_verdict {
    use netsplit::contract::verdict::ViolationEvidence;
}
mod contract_violation {
    use netsplit::contract::violation::{FirstViolation, Property, Violations, properties, property_table, unchecked};
}
mod drawing_layout {
    use netsplit::drawing::layout::Placement;
}
mod drawing_thumbnail {
    use netsplit::drawing::thumbnail::{teaser, thumbnail};
}
mod import_finding {
    use netsplit::import::finding::{Finding, Findings, Weight};
}
mod import_histories {
    use netsplit::import::histories::{Limits, Loaded, Options, Question, Reader, looks_like_history};
}
mod import_json {
    use netsplit::import::json::{Json, Unexpected, quote};
}
mod import_regex {
    use netsplit::import::regex::{Found, LENGTH_MAX, Outcome, PatternError, Problem, Program, SPAN_MAX, Search, spaces};
}
mod import_text {
    use netsplit::import::text::{BYTES_MAX, Decoder, Text};
}
mod import_traces {
    use netsplit::import::traces::{
        Event, Finding, Findings, Format, Host, Imported, Importer, Options, Progress, Trace, Weight,
    };
}
mod import_traces_compare {
    use netsplit::import::traces::compare::{Comparison, Difference, Mark, Order, Side, heard};
}
mod import_traces_importer {
    use netsplit::import::traces::importer::{Format, Imported, Importer, Options, Progress};
}
mod import_traces_jsonl {
    use netsplit::import::traces::jsonl::Reader;
}
mod import_traces_shiviz {
    use netsplit::import::traces::shiviz::{DELIMITER, Layout, PARSER, PARSER_GO, PARSER_TIMES, Pattern, Reader, check};
}
mod import_traces_trace {
    use netsplit::import::traces::trace::{Build, Draft, Entry, Event, FIELDS_MAX, Host, MADE, Span, Texts, Trace};
}
mod import_traces_write {
    use netsplit::import::traces::write::{jsonl, shiviz};
}
mod judge {
    use netsplit::judge::ModelStatus;
}
mod lab_compare {
    use netsplit::lab::compare::{ActedInBoth, ComparedRow, DivergenceRow};
}
mod lab_diagram {
    use netsplit::lab::diagram::{LiveDiagram, Read, RunTexts};
}
mod lab_failure {
    use netsplit::lab::failure::{Arriving, FailureRow, SearchRow, ShortestRow};
}
mod lab_pair {
    use netsplit::lab::pair::{FeaturedSetting, Partner, RunSummary};
}
mod lab_playback {
    use netsplit::lab::playback::{
        BoardRow, BranchRow, Census, ChangeRow, CursorRow, DifferenceRow, EVENT_MS, EndRow, FaultRow, FigureRow, Goals,
        InterventionRow, JobId, JobState, LogPartRow, MarkRow, PairRow, PauseOn, PausedBy, Playback, ProvenanceRow, RequestForm,
        RoleSpanRow, RouteRow, RunRow, SPEED_MAX, SPEED_MIN, ShortMarkRow, Spent, StoryStepRow, TickRow, TimeBarRow,
    };
}
mod lab_recorder {
    use netsplit::lab::recorder::Recorder;
}
mod node {
    use netsplit::node::{
        Class, Core, Effect, Effects, Input, Message, MessageKind, Outcome, RecordSummary, Shape, Slot, TimerName, messages,
        timers,
    };
}
mod node_mutants {
    use netsplit::node::mutants::{MutantInfo, mutants};
}
mod pattern {
    use netsplit::pattern::{BYTES_MAX, Cause, Decision, Json, Pattern, Place, Reason, Refusal};
}
mod scenario {
    use netsplit::scenario::{Challenge, Fix, Location, Switch, verify_fix};
}
mod scenario_diagnostic {
    use netsplit::scenario::diagnostic::Location;
}
mod scenario_predicate {
    use netsplit::scenario::predicate::{check_in, parse_in};
}
mod scenario_schema {
    use netsplit::scenario::schema::{Challenge, Design, Fix, FixPlan, Incident, Search, Solution, Switch, SwitchOption};
}
mod scenario_verify {
    use netsplit::scenario::verify::{ends_us, verify_fix};
}
mod search {
    use netsplit::search::{
        Bounds, Coordinator, End, Explorer, Failure, Finding, Goal, Limits, Method, Outcome, Progress, Query, RandomSearch,
        Report, Searcher, Seeds, Shrinker, Task, Worker, first_plan, on_threads,
    };
}
mod search_breadth {
    use netsplit::search::breadth::{Batch, Expander, Expansion, Frontier, Model, replay};
}
mod search_models {
    use netsplit::search::models::{CommitState, CommitStep, Paxos, PaxosState, PaxosStep, TwoPhaseCommit};
}
mod search_random {
    use netsplit::search::random::{Failure, Limits, Outcome, RandomSearch, Tried};
}
mod search_shrink {
    use netsplit::search::shrink::Shrinker;
}
mod share {
    use netsplit::share::{Link, LinkError, Marks, SavedRun};
}
mod share_link {
    use netsplit::share::link::{Link, LinkError, Marks, PACKED_MAX, VERSION};
}
mod share_link_text {
    use netsplit::share::link_text::{PREFIX, packed_of, read, text_of, write};
}
mod share_saved {
    use netsplit::share::saved::SavedRun;
}
mod sim_choices {
    use netsplit::sim::choices::{Budgets, Choice};
}
mod sim_fault_counts {
    use netsplit::sim::fault_counts::{FaultCounts, FaultKind};
}
mod sim_nemesis {
    use netsplit::sim::nemesis::system_actions;
}
mod sim_pair {
    use netsplit::sim::pair::SecondRun;
}
mod sim_traitor {
    use netsplit::sim::traitor::{Conduct, Lie, LieKind, SILENT, TRUTH, TraitorAct};
}
mod sim_traitor_notes {
    use netsplit::sim::traitor::notes::{ALL, DRAFTS, LIES, SECOND_FACE, STAYS_SILENT, TELLS, WITHHOLDS};
}
mod systems {
    use netsplit::systems::{Category, DefaultValue, ViewInput, alone, open_with, sized};
}
mod systems_bus {
    use netsplit::systems::bus::{ENTRY, EventBus};
}
mod systems_clock_checks_notes {
    use netsplit::systems::clock::checks::notes::{CLOCK_CONDITION_HOLDS_RESTARTED, EXACT_ORDER_HOLDS_RESTARTED};
}
mod systems_clock_core_notes {
    use netsplit::systems::clock::core::notes::{BEGINS_DAMAGED, DISK_CORRUPT};
}
mod systems_commit {
    use netsplit::systems::commit::{ENTRY, TwoPhaseCommit};
}
mod systems_controls {
    use netsplit::systems::controls::{Command, CommandGroup, Fault, Mode, Overlay, Phase, Prefill};
}
mod systems_hotstuff {
    use netsplit::systems::hotstuff::{ENTRY, HotStuff};
}
mod systems_lock_checks_notes {
    use netsplit::systems::lock::checks::notes::VALID_GRANT_HOLDS_LEASE;
}
mod systems_lock_core_notes {
    use netsplit::systems::lock::core::notes::{DISK_CORRUPT, IGNORES_COPY};
}
mod systems_lock_core_resource {
    use netsplit::systems::lock::core::resource::WriteDecision;
}
mod systems_past {
    use netsplit::systems::past::Past;
}
mod systems_paxos {
    use netsplit::systems::paxos::{ENTRY, Paxos};
}
mod systems_pbft {
    use netsplit::systems::pbft::{ENTRY, Pbft};
}
mod systems_raft_checks_notes {
    use netsplit::systems::raft::checks::notes::{
        BROKEN_BY_TRAITOR, DIVERGED_BY_TRAITOR, MONOTONIC_TERM_UNKNOWN_DISK, SPLIT_BY_TRAITOR,
        STATE_MACHINE_SAFETY_VIOLATED_BY_SNAPSHOT,
    };
}
mod systems_raft_core {
    use netsplit::systems::raft::core::{Admin, Change, Chunk, Membership, Objection, Reads, Snapshot};
}
mod systems_raft_core_config {
    use netsplit::systems::raft::core::config::Reads;
}
mod systems_raft_core_notes {
    use netsplit::systems::raft::core::notes::{
        ABANDONS_SNAPSHOT, ABANDONS_TRANSFER, ADDS_LEARNERS, AIMS_AT, ANSWERS_READ, APPENDS_BATCH, ASKS_READ_INDEX, BATCHES,
        BEGINS_TRANSFER, CATCHES_UP_AGAIN, CAUGHT_UP, CLIENT_ABANDONS, CONFIRMS_LEADERSHIP, COUNTS_JOINT_VOTE, ENTERS_JOINT,
        IGNORES_OLD_SNAPSHOT, IGNORES_READ_INDEX, IGNORES_REMOVED, IGNORES_TIMEOUT_NOW, INSTALLS_SNAPSHOT,
        INSTALLS_SNAPSHOT_KEEPS_LOG, LEAVES_JOINT, LOADS_SNAPSHOT, NOTES_READ_INDEX, PROMOTES, READ_WAITS, READS_BY_LEASE,
        RECEIVES_CHUNK, REDIRECTS_IN_TRANSFER, REFUSES_ALREADY_VOTER, REFUSES_CHANGE_OPEN, REFUSES_LAST_VOTER, REFUSES_NO_CHANGE,
        REFUSES_NOT_LEADER, REFUSES_NOT_VOTER, REFUSES_NOTHING_TO_COMPACT, REFUSES_TERM_UNCOMMITTED, REFUSES_TOO_MANY_SERVERS,
        REFUSES_TRANSFER_OPEN, REFUSES_UNKNOWN_SERVER, REMOVES, SENDS_SNAPSHOT, SENDS_TIMEOUT_NOW, STAYS_OUT, STEPS_DOWN_REMOVED,
        TAKES_OVER, TAKES_SNAPSHOT, VOTE_REFUSED_LEASE,
    };
}
mod systems_region {
    use netsplit::systems::region::{ENTRY, GlobalTable};
}
mod systems_replicated_locks_command {
    use netsplit::systems::replicated::locks::command::QueuePosition;
}
mod systems_replicated_locks_table {
    use netsplit::systems::replicated::locks::table::LeaseState;
}
mod systems_replicated_quorum {
    use netsplit::systems::replicated::quorum::NodeSet;
}
mod systems_router_checks_notes {
    use netsplit::systems::router::checks::notes::{
        ANSWERS_BY_POLICY_VIOLATED_ASTRAY, CHARGED_ONCE_VIOLATED_FAILED, HEALTH_BY_VOTES_VIOLATED_FORGOT,
        STEADY_CHECKERS_VIOLATED_UNFOUNDED,
    };
}
mod systems_router_core_message {
    use netsplit::systems::router::core::message::PaymentResult;
}
mod systems_router_core_notes {
    use netsplit::systems::router::core::notes::{
        DNS_DISK_CORRUPT, DROPS_VOTES, HEARS_NO_CHECKER, KEEPS_FAILING, PAYMENTS_DISK_CORRUPT, STAYS_SLOW,
    };
}
mod systems_router_core_places {
    use netsplit::systems::router::core::places::MapPlace;
}
mod systems_router_traffic {
    use netsplit::systems::router::traffic::MapPlace;
}
mod systems_rpc_checks_notes {
    use netsplit::systems::rpc::checks::notes::{
        BACKOFF_BOUNDS_VIOLATED_DRAW, OK_MEANS_DONE_VIOLATED_TWICE, READS_OWN_WRITES_UNKNOWN_DISK, RECOVERS_AT,
    };
}
mod systems_rpc_core_message {
    use netsplit::systems::rpc::core::message::ReplyBody;
}
mod systems_rpc_core_notes {
    use netsplit::systems::rpc::core::notes::{DISK_CORRUPT, IGNORES_COPY};
}
mod systems_rpc_core_rules {
    use netsplit::systems::rpc::core::rules::BreakerAdmission;
}
mod systems_store_checks_ap_notes {
    use netsplit::systems::store::checks::ap::notes::{CONVERGENCE_HOMES, NO_RESURRECTION_LOST_RECORDS, SESSIONS_ANSWERS};
}
mod systems_store_core_ap_notes {
    use netsplit::systems::store::core::ap::notes::{FORWARDS, LOOKS_FOR_HOME, READS_OTHER_TYPE, RELAYS};
}
mod systems_store_label {
    use netsplit::systems::store::label::AP_ANY;
}
mod timeline {
    use netsplit::timeline::SavedCursors;
}
mod timeline_causal_graph_diff {
    use netsplit::timeline::causal_graph::diff::UniqueEvents;
}
mod timeline_causal_graph_hide {
    use netsplit::timeline::causal_graph::hide::HiddenPaths;
}
mod timeline_compare {
    use netsplit::timeline::compare::SavedCursors;
}
mod view_notices {
    use netsplit::view::notices::{NoticeRow, notices, old_version};
}
mod view_pattern_match {
    use netsplit::view::pattern_match::PatternMatch;
}
mod view_rows {
    use netsplit::view::rows::{
        About, AskRow, ChallengeRow, ChoiceRow, CourseRow, CutRow, DiskRow, EnabledRow, EntryRow, EventRow, FateRow, FieldRow,
        LessonParts, LieRow, LinkRow, LogRow, MessageKindRow, MessageRow, MutantRow, NameRow, NodeRow, NoteRow, NumberRow,
        OperationRow, PeerRow, PropertyRow, ReceiverRow, RoleRow, RowContext, RulesText, ScenarioText, SettingRow, ShelfRow,
        SystemText, TestimonyRow, TimerRow, TrackRow, TraitorRow, TurnRow, VerdictRow, ViewText, WitnessRow, cards, course,
        is_action, kind_name, shelves, step_text,
    };
}
mod view_sentences {
    use netsplit::view::sentences::{
        Context, FindingRow, FindingStep, Headline, action_sentence, action_title, cut_label, event_sentence, finding_rows,
        headline, system_text,
    };
}
mod view_space_time {
    use netsplit::view::space_time::{DiagramOptions, SearchState};
}
mod view_space_time_search {
    use netsplit::view::space_time::search::SearchState;
}
mod view_trace_checks {
    use netsplit::view::trace_checks::{Meaning, TraceVerdict, Wording, verdict};
}
mod words {
    use netsplit::words::{
        Lang, Names, broken_rule, broken_rules, cluster_label, duration, entry_label, epoch, error, exact_time, fate,
        field_value, format, format_sentence, healthy_link, key_name, learn, link_fault, link_label, link_words, links_summary,
        log_label, log_part, message_id, message_label, message_short, mutant_about, mutant_name, name, node_in_short,
        node_label, node_name, node_remarks, pattern_decision, pattern_refusal, property_about, property_name, refusal,
        scenario_text, sentence, side, side_letter, source, status, text, time, timer, timer_name, verdict_sentence,
        violated_properties, word,
    };
}
