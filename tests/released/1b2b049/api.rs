//! A program that names everything that 1b2b049 added for other crates. It is there if this compiles.

#![allow(deprecated, unused_imports)]

mod contract {
    use netsplit::contract::{pauses, settings};
}
mod contract_byzantine {
    use netsplit::contract::byzantine::{Choice, Claim, MisbehaviorProof, SignedMessage, TraitorView, Turn};
}
mod contract_core {
    use netsplit::contract::core::{messages, mutants, timers};
}
mod contract_fall {
    use netsplit::contract::fall::{FirstViolation, Violations};
}
mod contract_live {
    use netsplit::contract::live::{CheckedWorld, NodeDisplay};
}
mod contract_program {
    use netsplit::contract::program::{Engine, Program, ProgramInfo, code_of, is_recording, set_engine, unchangeable, with_code};
}
mod contract_requirements {
    use netsplit::contract::requirements::Fact;
}
mod contract_tolerance {
    use netsplit::contract::tolerance::{Strain, Tolerance};
}
mod contract_treason {
    use netsplit::contract::treason::{MisbehaviorProof, SignedMessage};
}
mod drawing {
    use netsplit::drawing::legend;
}
mod drawing_words {
    use netsplit::drawing::words::{format, format_sentence, pattern_decision, pattern_refusal, side, side_letter};
}
mod judge {
    use netsplit::judge::{Batch, Isolation, Search, search_only};
}
mod judge_notes {
    use netsplit::judge::notes::{
        ALL, COMMITTED, DUPLICATE, EXHAUSTED, FUTURE, G0, G1A, G1B, G1C, GARBAGE, INCOMPATIBLE, INTERNAL, LOGS_AGREE, LOST,
        LOST_AT_END, NO_SUCCESS, NOT_KAFKA, NOT_STRICT, NOTHING_POLLED, ONLY_KAFKA, POLL_BACKWARD, POLL_UNORDERED, REFUSED,
        SEND_BACKWARD, SKIPPED, STRICT, TWO_MESSAGES, TWO_OFFSETS, UNCHECKED, UNCOMMITTED, UNPOLLED, UNSENT, UNTRACEABLE,
    };
}
mod lab_pictures {
    use netsplit::lab::pictures::{CARD, Kind, Still};
}
mod lab_playback {
    use netsplit::lab::playback::{
        ProgramError, ProgramField, ProgramLog, ProgramLogLine, ProgramMessage, ProgramNode, ProgramRow, StoryRow,
    };
}
mod protocol {
    use netsplit::protocol::{RecordSummary, messages, timers};
}
mod protocol_clock_message {
    use netsplit::protocol::clock::message::ClockResponse;
}
mod protocol_kv {
    use netsplit::protocol::kv::KvResult;
}
mod protocol_lock_command {
    use netsplit::protocol::lock::command::{CommandResult, QueuePosition};
}
mod protocol_lock_consensus_replica {
    use netsplit::protocol::lock::consensus::replica::LeaderEvent;
}
mod protocol_lock_message {
    use netsplit::protocol::lock::message::LockResponse;
}
mod protocol_lock_node {
    use netsplit::protocol::lock::node::NodeEvent;
}
mod protocol_lock_resource {
    use netsplit::protocol::lock::resource::{WriteDecision, WriteEvent};
}
mod protocol_lock_session {
    use netsplit::protocol::lock::session::SessionEvent;
}
mod protocol_machine {
    use netsplit::protocol::machine::ApplyResult;
}
mod protocol_rpc_call {
    use netsplit::protocol::rpc::call::{CallEvent, CallOutcome};
}
mod protocol_rpc_message {
    use netsplit::protocol::rpc::message::{Balance, ReplyBody};
}
mod protocol_rpc_server {
    use netsplit::protocol::rpc::server::ServerEvent;
}
mod scenario {
    use netsplit::scenario::{Exercise, Story};
}
mod scenario_exercise {
    use netsplit::scenario::exercise::{Exercise, FailingRun, Flaw, Grade, Grader, Shortener, TestGrade, Untestable};
}
mod scenario_foreign {
    use netsplit::scenario::foreign::importer;
}
mod scenario_schema {
    use netsplit::scenario::schema::{
        Bar, Exercise, FaultKind, GoalPart, PartReason, RandomFault, StepChange, Story, StoryOutcome, StoryResult, TaskMessage,
        Test,
    };
}
mod scenario_verify {
    use netsplit::scenario::verify::FINDING_PREFIX;
}
mod search {
    use netsplit::search::Gap;
}
mod sim_fired {
    use netsplit::sim::fired::FaultCounts;
}
mod sim_traitor {
    use netsplit::sim::traitor::Behavior;
}
mod system {
    use netsplit::system::{
        Axis, Category, DefaultValue, Entry, Look, Number, SYSTEMS, Shelf, Usual, View, ViewInput, alone, bus, commit, controls,
        entry, excerpts, hotstuff, listed_choice, naming, open_with, own, past, paxos, pbft, promises, region, replicated,
        router, runs_programs, sized, store,
    };
}
mod system_inspect {
    use netsplit::system::inspect::{FieldKind, RequestWay, Scope, ViolationEvidence, field, int};
}
mod system_open {
    use netsplit::system::open::check_operations;
}
mod systems {
    use netsplit::systems::{listed_choice, runs_programs};
}
mod systems_lock_checks_notes {
    use netsplit::systems::lock::checks::notes::NO_LIVELOCK_GIVEN_UP;
}
mod systems_lock_core_consensus_finder {
    use netsplit::systems::lock::core::consensus::finder::LeaderFinder;
}
mod systems_own {
    use netsplit::systems::own::{ENTRY, Own};
}
mod systems_own_driver {
    use netsplit::systems::own::driver::{Command, Driver, LINE_BYTES_MAX, Problem, ProblemKind, SERVERS_MAX, TooLarge};
}
mod systems_own_trial {
    use netsplit::systems::own::trial::{
        Check, Exchange, Latencies, Load, Messages, Operations, Summary, TOPOLOGIES, WORKLOADS, final_reads_us, is_over,
        write_history,
    };
}
mod systems_raft_core {
    use netsplit::systems::raft::core::{apply, election, persistence, replication};
}
mod systems_raft_core_notes {
    use netsplit::systems::raft::core::notes::{ABORTS_CHANGE, DROPS_READ, RECHECKS_LOG, REFUSES_LEAVING};
}
mod timeline {
    use netsplit::timeline::{NextMove, StepMark};
}
mod timeline_futures {
    use netsplit::timeline::futures::RandomSearch;
}
mod timeline_session {
    use netsplit::timeline::session::NextMove;
}
mod timeline_shortest {
    use netsplit::timeline::shortest::Shrinker;
}
mod view_pair {
    use netsplit::view::pair::Partner;
}
mod view_playback {
    use netsplit::view::playback::{
        ChangeRow, EndRow, FaultRow, ProgramError, ProgramField, ProgramLog, ProgramLogLine, ProgramMessage, ProgramNode,
        ProgramRow, RequestForm, RouteRow, StoryRow,
    };
}
mod view_report {
    use netsplit::view::report::{
        CategoryRow, ChallengeRow, ChoiceRow, CourseRow, EndingRow, LessonParts, LieRow, ReceiverRow, RowContext,
        SignedMessageRow, TestimonyRow, TrackRow, TraitorRow, TurnRow, course,
    };
}
mod view_rows {
    use netsplit::view::rows::{CategoryRow, EndingRow, SignedMessageRow};
}
mod view_words {
    use netsplit::view::words::{
        exact_time, format, format_sentence, name, own, pattern_decision, pattern_refusal, side, side_letter,
    };
}
