//! A program that names the members of b5056cd that the earlier list lacks, except generic functions. They are there if this
//! compiles.

#![allow(deprecated, elided_lifetimes_in_paths)]

use netsplit::systems::raft::Raft;
use netsplit::*;

members! {
    base::encode::Fingerprint [] {0} ()
    base::ids::EventId [] {0} ()
    base::ids::NodeId [] {0} ()
    base::ids::WriteId [] {0} ()
    contract::members::Members [] {voters old_voters learners} ()
    contract::requirements::Condition [Is Above BelowServers Broken NoDesign] {} ()
    contract::requirements::Subject [Settings Rules Messages WallClocks Disks] {} (need)
    contract::treason::Choice [] {lie kind claim} ()
    contract::treason::Claim [] {about label hue} ()
    contract::treason::Conviction [] {node messages} ()
    contract::treason::Testimony [] {claim to event at_us} ()
    contract::treason::TraitorView [] {node conduct turn waiting last_turn conviction second_face} ()
    contract::treason::Turn [] {kind claim receivers} ()
    drawing::layout::ViewOptions [] {choices} ()
    import::histories::Question [] {} (is_weaker_isolation)
    import::traces::importer::Importer [] {} (expect_raft_log)
    judge::Call [Transaction] {} ()
    judge::Value [] {0} ()
    lab::diagram::RunTexts [] {0} ()
    lab::pair::Partner [] {title second} ()
    lab::pair::RunSummary [] {title} ()
    lab::playback::ChangeRow [] {rule featured text} ()
    lab::playback::EndRow [] {at_us met} ()
    lab::playback::FaultRow [] {spoken cut} ()
    lab::playback::FigureRow [] {} (is_cost)
    lab::playback::PausedBy [Turn] {} ()
    lab::playback::Playback [] {} (random_search partners by_hand act_and_complete faults commands plan_for_command term notices of_lesson step_ends due_action due_actions challenge changes measured form_for route lies traitors turn row_context)
    lab::playback::RequestForm [] {about key client_keys targets fixed_key numbers} ()
    lab::playback::RouteRow [] {warning other_client moves} ()
    lab::playback::TimeBarRow [] {overlay} ()
    pattern::Cause [Empty TooLarge TooDeep EndsEarly ExpectedValue ExpectedKey ExpectedSign OpenString BadEscape TrailingText NoObject TooAmbiguous TooLong EmptyObject EmptyArray BareValue NestedArray OneOperator UnknownOperator StringOperand NestedOperator ExistsOperand AnythingButOperand AnythingButOperator AnythingButStrings AnythingButEmpty WildcardDoubleStar WildcardEscape WildcardTooComplex NumericTerms NumericSign NumericBound NumericRange InexactNumber CidrSlash CidrAddress CidrLength OrBranches ReservedName TooManyCombinations] {} (code)
    pattern::Decision [] {matches field reason fields combinations} ()
    pattern::Pattern [] {} (parse matches decide decide_text)
    pattern::Place [Whole Field Text] {} ()
    pattern::Reason [Accepted AcceptedAbsent AcceptedInElement Absent Rejected DifferentElements PresentInElement Undecided] {} ()
    pattern::Refusal [] {cause what place} ()
    scenario::Fix [] {label scenario} ()
    scenario::Switch [] {} (switched)
    scenario::compile::Compiled [] {} (solution for_plan)
    scenario::lesson::Lesson [] {takeaway fix is_fix switches challenge incident search} (actions)
    scenario::lesson::LessonStep [] {wait_us} (action_count)
    scenario::lesson::Twin [] {design} (plan)
    scenario::library::Card [] {kind parent lesson track takeaway local_keywords} ()
    scenario::schema::Action [All System Traitor TwoFaces WriteByHand Tell] {} ()
    scenario::schema::Challenge [] {may once actions changes hints solution} ()
    scenario::schema::Design [] {0} ()
    scenario::schema::Fix [] {label happened takeaway goal steps plan expect} ()
    scenario::schema::FixPlan [] {seed cluster end settings choices nodes pairs mutants network clocks disk operations generator faults second design} ()
    scenario::schema::Incident [] {report source url leaves_out} ()
    scenario::schema::Plan [] {design} ()
    scenario::schema::Scenario [] {lesson parent takeaway fix switches challenge incident search} ()
    scenario::schema::Search [] {depth crashes losses terms} ()
    scenario::schema::Second [] {system} ()
    scenario::schema::Solution [] {options steps} ()
    scenario::schema::Switch [] {label options second} ()
    scenario::schema::SwitchOption [] {label settings choices mutants servers} ()
    scenario::schema::Twin [] {design} ()
    scenario::toml::grammar::Shape [OneOrList Design] {} ()
    search::Bounds [] {depth crashes losses epochs symmetry states} ()
    search::End [Found Exhausted Depth Memory Seeds] {} ()
    search::Explorer [] {} (new progress finding)
    search::Finding [] {plan property position moment first steps is_minimal} ()
    search::Goal [AnyViolation Violation Condition] {} ()
    search::Method [Systematic Guided] {} ()
    search::Progress [] {levels complete_depth states steps interchangeable is_without_requests seeds runs events faults is_shrinking end} ()
    search::Query [] {plan from goal method} ()
    search::Searcher [] {} (new)
    search::Seeds [] {range shard varies} (nth)
    search::breadth::Frontier [] {} (levels complete_depth states steps end path memory_bytes)
    search::models::CommitStep [Prepare GiveUp ReceivePrepared Commit Abort ReceiveCommit ReceiveAbort] {} ()
    search::models::Paxos [] {} (new)
    search::models::PaxosStep [Prepare Promise Propose Vote] {} ()
    search::models::TwoPhaseCommit [] {} (new)
    share::saved::SavedRun [] {} (from_json)
    sim::fault_counts::FaultKind [Lie Silence SecondFace] {} ()
    sim::pair::SecondRun [] {system behaviour} ()
    sim::plan::Action [System Traitor StopDrawing] {} ()
    sim::plan::Plan [] {design} (other_system)
    sim::traitor::Conduct [Behave Split Write] {} ()
    sim::traitor::Lie [] {id kind} ()
    sim::traitor::LieKind [Equivocation Behavior Detail Forgery] {} ()
    sim::traitor::TraitorAct [Behave Split Write Tell] {} ()
    systems::Entry [] {} (new shelf_of)
    systems::clock::core::config::Config [] {is_version_3} ()
    systems::clock::core::lamport::Lamport [] {0} ()
    systems::controls::Command [] {label note enabled node action} ()
    systems::controls::CommandGroup [] {id title featured sample_event commands} ()
    systems::controls::Controls [] {faults request_words table_rows draw_past overlay mode delivers_by_hand servers commands plan_for_command prefill} ()
    systems::controls::Fault [] {text links} ()
    systems::controls::Mode [] {id views client_keys} ()
    systems::controls::Overlay [] {phases curve curve_label} ()
    systems::controls::Phase [] {from_us to_us hue labels} ()
    systems::controls::Prefill [] {fixed_key numbers} ()
    systems::lock::core::config::Config [] {is_version_3} ()
    systems::raft::core::Admin [Change Transfer Snapshot] {} ()
    systems::raft::core::Change [Add AddLearner Remove Replace SetVoters] {} ()
    systems::raft::core::Membership [] {} (voters outgoing learners target is_joint is_changing is_voter is_member)
    systems::raft::core::Objection [NotLeader UnknownServer TooManyServers ChangeOpen TermUncommitted TransferOpen LastVoter NotVoter AlreadyVoter NoChange NothingToCompact] {} ()
    systems::raft::core::Snapshot [] {} (last_index)
    systems::raft::core::config::Config [] {batch_commands snapshot_entries snapshot_chunk_items spare_servers joint_consensus reads follower_reads lease_percent} ()
    systems::raft::core::config::Reads [Log ReadIndex Lease] {} ()
    systems::raft::core::log::Log [] {} (snapshot first_index)
    systems::raft::core::message::Message [InstallSnapshot InstallSnapshotResponse TimeoutNow TransferVote ReadHeartbeat ReadHeartbeatResponse ReadIndex ReadIndexResponse] {} ()
    systems::raft::core::node::Request [] {urgent admin} (admin)
    systems::raft::core::record::Record [Snapshot] {} ()
    systems::raft::core::rules::Mutant [SnapshotOffByOne SnapshotKeepsConflict SnapshotDiscardsLog SnapshotKeepsMembers SnapshotWithoutSessions ChangeBeforeCommit JointAsUnion RemovedLeaderCounts RemovedServerDisrupts ReadBeforeCommit LeaseSurvivesTransfer] {} ()
    systems::raft::core::rules::UnknownMutant [] {0} ()
    systems::raft::core::server::Server [] {} (objection membership)
    systems::replicated::command::Command [Configuration] {} ()
    systems::replicated::kv::Key [] {0} ()
    systems::router::core::config::CheckerConfig [] {connect_timeout_us} ()
    systems::router::core::config::Config [] {is_version_1} ()
    systems::router::core::config::Regions [] {0} ()
    systems::router::core::message::Message [Connect Connected QueryOther AnswerOther] {} ()
    systems::router::core::message::Record [Health] {} (summary)
    systems::router::core::message::Response [] {0} ()
    systems::router::core::message::Timer [Report Silence] {} ()
    systems::router::traffic::CheckerTraffic [] {has_vote} ()
    systems::router::traffic::RegionTraffic [] {voters} ()
    systems::rpc::core::config::Config [] {is_version_4} ()
    systems::rpc::core::message::Balance [] {0} ()
    systems::store::core::ap::Config [] {client_timestamps is_version_1} ()
    systems::store::core::request::Response [OtherType] {} ()
    timeline::branch::BranchId [] {0} ()
    timeline::session::Session [] {} (random_search whole)
    view::history::HistoryView [] {} (figure)
    view::history::Judged [] {} (by_model eventual)
    view::history::Report [] {causes} ()
    view::notices::NoticeRow [] {path name text hint} ()
    view::pattern_match::PatternMatch [] {matches field reason text} (new of_texts)
    view::rows::ChallengeRow [] {status sentence solved_us end_us may actions actions_max changes changes_max hints} ()
    view::rows::ChoiceRow [] {lie name text hue forged} ()
    view::rows::CourseRow [] {tour tracks} ()
    view::rows::LessonParts [] {} (new)
    view::rows::LieRow [] {id name behavior about} ()
    view::rows::MessageKindRow [] {number} ()
    view::rows::NameRow [] {key} ()
    view::rows::ReceiverRow [] {node name choices} ()
    view::rows::TestimonyRow [] {about label hue receiver at_us event_n} ()
    view::rows::TrackRow [] {id name question lessons challenge} ()
    view::rows::TraitorRow [] {node name conduct lie audience spoken second_face conviction verdict} ()
    view::rows::TurnRow [] {node waits drafts question about receivers} ()
    view::sentences::FindingRow [] {property title verdict setup steps} ()
    view::sentences::FindingStep [] {text event at_us node} ()
    view::trace_checks::Meaning [Leader Vote] {} ()
    view::trace_checks::TraceVerdict [] {status text leaderless needs_wording rows} ()
    view::trace_checks::Wording [] {} (new occurs_in)
}

/// An instance of each generic type, and a trait object with methods of its own.
mod generic {
    use super::*;

    type Node = <Raft as sim::world::Deployment>::Node;

    pub(super) type AnyRun = dyn contract::run::Run;
    pub(super) type Chunked = base::chunked::Chunked<u64>;
    pub(super) type Sorted = base::sorted::Sorted<u64>;
    pub(super) type CheckedWorld = contract::system::CheckedWorld<Raft>;
    pub(super) type Violations = contract::violation::Violations<usize, 1>;
    pub(super) type Effect = node::Effect<Node>;
    pub(super) type Effects = node::Effects<Node>;
    pub(super) type Input = node::Input<Node>;
    pub(super) type Outcome = node::Outcome<u64>;
    pub(super) type Slot = node::Slot<u64>;
    pub(super) type MutantInfo = node::mutants::MutantInfo<u64>;
    pub(super) type Json = pattern::Json<'static>;
    pub(super) type Shown = scenario::predicate::Shown<'static>;
    pub(super) type Expander = search::breadth::Expander<search::models::Paxos>;
    pub(super) type Disk = sim::disk::Disk<u64>;
    pub(super) type Pending = sim::disk::Pending<u64>;
    pub(super) type History = sim::history::History<u64, u64>;
    pub(super) type Operation = sim::history::Operation<u64, u64>;
    pub(super) type Host = sim::world::Host<Node>;
    pub(super) type World = sim::world::World<Raft>;
    pub(super) type Broadcast = systems::clock::core::causal::Broadcast<u64>;
    pub(super) type Delivery = systems::clock::core::causal::Delivery<u64>;
    pub(super) type Dot = systems::clock::core::dvv::Dot<u64>;
    pub(super) type Dotted = systems::clock::core::dvv::Dotted<u64>;
    pub(super) type DvvSet = systems::clock::core::dvv::DvvSet<u64, u64>;
    pub(super) type Siblings = systems::clock::core::dvv::Siblings<u64, u64>;
    pub(super) type Vector = systems::clock::core::vector::Vector<u64>;
    pub(super) type VersionVector = systems::clock::core::version::VersionVector<u64>;
    pub(super) type Either = systems::store::core::node::Either<systems::store::core::ap::Node, systems::store::core::cp::Node>;
}

members! {
    generic::AnyRun [] {} (leases requests load)
    generic::Chunked [] {} (new len is_empty push get get_mut last truncate iter_from iter)
    generic::Sorted [] {} (is_empty contains insert remove iter)
    generic::CheckedWorld [] {} (leases requests load open new of checks world begin_search)
    generic::Violations [] {} (has of at count encode verdicts)
    generic::Effect [Send SetTimer CancelTimer Persist Reply Note Violation Exit] {} ()
    generic::Effects [] {} (begin drain list send send_after set_timer cancel_timer persist reply note violation exit)
    generic::Input [Started Message Timer Request Persisted WriteFailed] {} ()
    generic::Outcome [Ok Fail Unknown] {} (NAMES number name)
    generic::Slot [Intact Torn Corrupt] {} (intact)
    generic::MutantInfo [] {mutant id rule falls instead} ()
    generic::Json [Null Bool Number String Array Object] {} (parse into_owned)
    generic::Shown [] {predicate cluster} ()
    generic::Expander [] {} (new model)
    generic::Disk [] {} (new item next_write first_pending write head pending complete crash tear wipe read act counts encode_state)
    generic::Pending [] {write record due_us cause fails} ()
    generic::History [] {} (new invoke complete abandon operations count)
    generic::Operation [] {op process request invoked returned} ()
    generic::Host [] {core disk} ()
    generic::World [] {} (seats fired begin_search choices next_items encode_state memory_bytes advance_to is_traitor new plan naming deployment kernel hosts core local_time process payload history violations run_fingerprint fault_counts stop_drawing budgets has_started)
    generic::Broadcast [] {origin n after value} ()
    generic::Delivery [] {} (new delivered waiting is_next knows deliver)
    generic::Dot [] {server n} ()
    generic::Dotted [] {dot context} (contains compare history)
    generic::DvvSet [] {} (with entry join values sync updated is_less)
    generic::Siblings [] {} (context iter iter_mut len is_empty)
    generic::Vector [] {} (new get set tick merge ticked merged is_within compare iter len is_empty)
    generic::VersionVector [] {0} (new updated merged contains compare)
    generic::Either [Ap Cp] {} (ap cp new cp_replica)
}

trait_members! {
    base::encode::Encode [] (encode)
    base::sorted::Numbered [] (number of_number)
    contract::checker::Checker<Raft> [] (step verdicts fallen encode_state)
    contract::run::Run [] (boxed_clone info cluster now_us executed next_due_us step act advance_to enabled run_fingerprint state_fingerprint set_checking nodes node log messages links cuts operations operations_with operation_count understands verdicts fallen planned_action memory_bytes as_any pair label requirements naming next_items is_stepped interchangeable fingerprint_up_to node_sketches status last_write stored is_voter members is_stale is_lost conflict places round_trip_us is_unsupported detour latest_operations node_before message_sketches cut_links links_beside_cuts is_chain returned counterpart tally has_design action_verbs lies traitors has_turn accepts consistency fired)
    contract::system::System [Checks] (REQUIREMENTS READS_SIBLINGS REFUSES_UNSUPPORTED HAS_DESIGN info deploy checks portray request_text response_text promised_models overwrites_concurrent_updates reconcile meaning label anomalies lost_writes is_lost conflict places portray_all checked_fields entries last_write stored is_stale detour is_voter members describe describe_sketch claim conviction is_chain interchangeable)
    node::Core [Message Record Timer Request Response] (COMPARES_LOCAL_TIME USES_ONLY_DURATIONS handle told supersedes)
    node::Message [] (KINDS kind size_bytes count figure)
    node::TimerName [] (NAMES index from_index)
    search::Coordinator [Task Report] (next_task report is_over)
    search::Worker [Task Report] (begin work)
    search::breadth::Model [State Step] (start steps take fingerprint is_goal)
    sim::trace::Sink [] (event note carried)
    sim::world::Deployment [Node] (ACTIONS LIES boot generate parse installed node_name distances parse_action action action_with_text objection lie is_routine)
    systems::raft::checks::RunsRaft [] (raft_server)
    systems::store::checks::AnyStore [] (config)
    view::space_time::Texts [] (event message lacks_messages chips labels)
}
