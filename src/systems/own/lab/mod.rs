//! The system in the lab: its deployment, its settings and its entry in the registry.
//!
//! A [program] takes one JSON input and gives one JSON answer. `web` registers the page's or the package's `Engine`, and the
//! tests one for Rust programs. A plan may name a compiled [file](program_file) instead of code. If no engine accepts the code, or
//! the file is missing, the run *waits* at its start.
//!
//! | Modules | Job |
//! |---|---|
//! | `tree` | All inputs and answers of a server. Its core is a position in this tree, so rewinding runs no code, and a fork replays only what it reaches |
//! | `lean` | Takes the place of `tree` while a test has no use for its run's past |
//! | `core`, `checks` | Clients, services and checks, which know no JavaScript. A check of progress is unknown until it is met, and fails only after a quiet time |
//! | `checks::raft`, `logs` | The state that a Raft shows, fed to Raft's own checkers through `CheckedLog`, and its pictures |
//! | `core::policy` | All that differs between the page's clients and Maelstrom's. `setup` chooses it once |
//! | `clients` | The generated operations and their turns, and those that end a test of a file |
//! | `journal`, `facts` | Bodies, lines and logs for the views and for Inspect |
//! | `listing` | The History view under a workload's check. It sorts all operations for each picture. Only `lin-kv` feeds the `Monitor` |
//! | `driver`, `recording`, `maelstrom` | For `netsplit test`: servers that are processes, their stored messages, and the flags, result and history |

pub(crate) mod blame;
pub(crate) mod board;
#[allow(unreachable_pub)]
pub(crate) mod checks;
pub(crate) mod clients;
pub mod driver;
pub(crate) mod excerpt;
pub(crate) mod facts;
pub(crate) mod fields;
pub(crate) mod journal;
pub(crate) mod lean;
pub(crate) mod listing;
pub(crate) mod logs;
#[cfg(feature = "cli")]
pub mod maelstrom;
pub(crate) mod observer;
pub(crate) mod options;
pub(crate) mod playground;
pub(crate) mod recording;
pub(crate) mod requests;
pub(crate) mod roles;
pub(crate) mod service;
pub(crate) mod setup;
pub(crate) mod show;
pub(crate) mod shown;
pub(crate) mod tolerance;
pub(crate) mod tree;
pub(crate) mod words;

use self::checks::{Checks, KnownInvariants};
use self::clients::{ending::Ending, final_turns, long_sets, moving_keys, operations::Operations, turns};
use self::core::client::{Client, Timing, final_read};
use self::core::design::{Design, Workload};
use self::core::message::{Message, Timer};
use self::core::node::Node;
use self::core::server::Server;
use self::core::service::Service;
use self::core::step::Steps;
use self::core::tape::Playhead;
use self::core::workload::{Op, Request, Response};
use self::lean::LeanSteps;
use self::observer::Observer;
use self::recording::Recording;
use self::recording::overload::Overload;
use self::tree::{Start, Tree};
use crate::core;
use netsplit_base::random::Sequence;
use netsplit_base::{NodeId, Note};
use netsplit_contract::consistency::Meaning;
use netsplit_contract::corrections::Correction;
use netsplit_contract::fields::EPOCH;
use netsplit_contract::inspect::{EntryView, Field, SystemInfo};
use netsplit_contract::program::{self, FINISH, ProgramInfo, TestTerms};
use netsplit_contract::program_file::{self, ProgramFile};
use netsplit_contract::requirements::{Requirement, Subject};
use netsplit_contract::settings;
use netsplit_contract::system::{Description, NodeDisplay, System};
use netsplit_contract::tolerance::Tolerance;
use netsplit_contract::validate::{OpenError, check_operations};
use netsplit_judge::{Isolation, Model};
use netsplit_node::{Message as _, TimerName};
use netsplit_sim::plan::{Cluster, Generator, KEPT_BEHAVIOUR, Operation, Plan};
use netsplit_sim::{Deployment, World};
use netsplit_toolkit::service::Probe;
use netsplit_toolkit::view::{CLUSTER, HISTORY, SPACE_TIME};
use netsplit_toolkit::{Category, Entry, Pictures, Playground, live, tabs};
use std::cell::RefCell;
use std::rc::Rc;
use std::sync::OnceLock;

netsplit_toolkit::rows!();
#[cfg(test)]
netsplit_base::link![rows::ENGLISH];

const ID: &str = "own";

/// This system's registry entry.
pub static ENTRY: Entry = Entry {
    corrections: &[Correction {
        since: 2,
        mutant: None,
        settings: &[(KEPT_BEHAVIOUR, 1)],
        concerns: setup::differs_in_version_1,
    }],
    records: &["value"],
    says: checks::notes::ALL,
    words: words::TEXTS,
    runs_programs: true,
    program_facts: facts::of,
    file_design: Some(&setup::FILE_DESIGN),
    mode: requests::mode,
    judged_by: checks::judged_by,
    service: |run, at_us| Probe::judge(run, at_us, service::judge),
    shelf: Category { id: "code", broken_rules: false },
    template: "own/broadcast",
    numbers: requests::NUMBERS,
    playground: Playground {
        setup: Some(&playground::SETUP),
        board: board::spec,
        prefill: requests::prefill,
        ..Playground::NONE
    },
    pictures: Pictures { views: &[logs::VIEW], log_ends: logs::ends, overlay: show::overlay, ..Pictures::NONE },
    ..Entry::new(ID, info, live::<Own>)
};

const _: () = ENTRY.check_verbs(requests::VERBS);

/// Servers that run the user's code, with their services and clients.
#[derive(Clone, Debug)]
pub struct Own {
    design: Rc<Design>,
    levels: Isolation,
    timing: Timing,
    test: Option<Rc<TestTerms>>,
    operations: Rc<RefCell<Operations>>,
    /// `None` until an action finishes an open-ended run.
    ending: Option<Rc<Ending>>,
    /// The number of generated requests of `lin-kv` after which the next key is used. Without it, all keys are used at once.
    operations_per_key: Option<u64>,
    code: Rc<str>,
    config: Option<Rc<str>>,
    /// The name of the program file that runs instead of code.
    file_name: Option<Rc<str>>,
    file: Option<File>,
    invariants: Option<KnownInvariants>,
    /// `None` if no engine accepted the code, or if the file is missing.
    steps: Option<Rc<dyn Steps>>,
    /// See [`program_file::set_lean`].
    is_lean: bool,
    /// Replaces the code if the servers are external programs.
    recording: Option<Rc<Recording>>,
}

#[derive(Clone)]
struct File(Rc<dyn ProgramFile>);

impl std::fmt::Debug for File {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("File")
    }
}

impl Own {
    /// A deployment whose servers have neither an engine nor a recording yet.
    fn idle(plan: &Plan) -> Result<Own, OpenError> {
        let (design, levels, code) = setup::read(plan)?;
        check_operations(plan, requests::verbs(design.workload), |operation| requests::parse(&design, operation))?;
        let (design, code) = (Rc::new(design), Rc::<str>::from(code));
        Ok(Own {
            timing: requests::timing(plan, &design),
            test: setup::test(plan)?.map(Rc::new),
            config: setup::config(plan, design.policy)?.map(Rc::from),
            design,
            levels,
            operations: Rc::default(),
            ending: None,
            operations_per_key: setup::operations_per_key(plan)?,
            code,
            file_name: program_file::name_in(plan).map(Rc::from),
            file: None,
            invariants: None,
            steps: None,
            is_lean: false,
            recording: None,
        })
    }

    /// The way to start the program, unless that is missing or may not run yet.
    fn starter(&self) -> Option<Start> {
        if self.design.policy.has_file {
            let File(file) = self.file.clone()?;
            return Some(Box::new(move || file.start()));
        }
        let engine = program::engine().filter(|engine| engine.accepts(&self.code))?;
        let code = self.code.clone();
        Some(Box::new(move || engine.start(&code)))
    }

    fn waits(&self) -> bool {
        self.steps.is_none() && !self.is_recorded()
    }

    /// Whether the servers are external programs, running or replayed.
    fn is_recorded(&self) -> bool {
        self.recording.is_some()
    }

    fn is_diskless(&self) -> bool {
        self.file.as_ref().is_some_and(|File(file)| file.is_diskless())
    }

    fn overload(&self) -> Option<Overload> {
        self.recording.as_ref()?.overload.get()
    }

    fn server(&self, node: NodeId) -> Server {
        let playhead = self.recording.as_ref().map(|recording| Playhead::new(recording.tapes[node.index()].clone()));
        Server::new(node, self.design.clone(), self.steps.clone(), playhead).with_config(self.config.clone())
    }
}

impl Deployment for Own {
    type Node = Node;

    const LISTS_SENDS: bool = true;

    const SENDS_TO_ITSELF: bool = true;

    const ACTIONS: &'static [&'static str] = &[program_file::COMMAND, program_file::RETRY, FINISH];

    fn boot(&self, node: NodeId) -> Node {
        match self.design.service(node) {
            Some(kind) => Node::Service(Service::new(kind, &self.design, self.timing)),
            None if node.0 < self.design.servers => Node::Server(self.server(node)),
            None => Node::Client(Client::new(node, &self.design, self.timing)),
        }
    }

    fn has_exponential_delays(&self) -> bool {
        self.design.options.has_exponential_delays
    }

    fn reboot(&self, node: NodeId, previous: &Node) -> Node {
        previous.server().map_or_else(|| self.boot(node), |server| Node::Server(server.rebooted()))
    }

    fn recorded_until_us(&self) -> Option<u64> {
        self.recording.as_ref()?.end_us
    }

    fn test_end(&self) -> Option<(u64, Note)> {
        let terms = self.test.as_ref().filter(|terms| terms.success_ppm.is_some())?;
        Some((terms.end_us, Note::new(&core::notes::TEST_ENDS, [])))
    }

    fn node_name(&self, node: NodeId) -> Option<String> {
        (node.0 < self.design.first_client()).then(|| self.design.address(node))
    }

    fn generate(&self, generator: &Generator, client: NodeId, n: u32, draws: &mut Sequence) -> Request {
        requests::generate(self, generator, client, n, draws)
    }

    fn take_turn(
        world: &World<Own>,
        generator: &Generator,
        client: NodeId,
        n: u32,
        draws: &mut Sequence,
    ) -> Option<(NodeId, Request)> {
        let own = world.deployment();
        if let Some(ending) = &own.ending {
            return Some((client, ending.take_turn(world, client, n)?));
        }
        if own.design.policy.shares_turns || own.design.workload == Workload::Kafka {
            return turns::take(world, client, n);
        }
        let mut request = own.generate(generator, client, n, draws);
        let turn = own.design.turn_number(client, n);
        moving_keys::aim(&mut request.op, world, generator, turn, draws);
        if let Some(filler) = long_sets::filler(world, turn, draws) {
            request.op = filler;
        }
        Some((client, request))
    }

    fn action_verbs(&self) -> &'static [&'static str] {
        if self.design.policy.is_open_ended { Self::ACTIONS } else { &[program_file::COMMAND, program_file::RETRY] }
    }

    fn after_action(world: &World<Own>, request: &Request) -> Option<Own> {
        (request.op == Op::Finish).then(|| Own { ending: Some(Rc::new(Ending::begin(world))), ..world.deployment().clone() })
    }

    fn late_turn_us(world: &World<Own>, client: NodeId, due_us: u64) -> Option<u64> {
        final_turns::next_us(world, client, due_us)
    }

    fn parse(&self, operation: &Operation) -> Result<Request, String> {
        requests::parse(&self.design, operation)
    }

    fn action_with_text(&self, verb: &str, node: NodeId, args: &[u64], text: &str) -> Result<(NodeId, Request), String> {
        if verb == FINISH {
            // The first client handles it, because that one makes the final reads of sets and counters.
            return Ok((NodeId(self.design.first_client()), requests::finish(&self.design, args, text)?));
        }
        if verb == program_file::RETRY {
            return Ok((node, requests::retry(&self.design, node, args)?));
        }
        Ok((node, requests::command(&self.design, node, args, text)?))
    }

    fn objection(&self, handler: &Node, request: &Request) -> Option<&'static str> {
        match (handler, &request.op) {
            (Node::Client(client), Op::Retry(msg_id)) if client.retries.find(*msg_id).is_none() => Some("own.no-such-update"),
            _ => None,
        }
    }
}

impl System for Own {
    type Checks = Observer;

    const HAS_DESIGN: bool = true;

    const REQUIREMENTS: &[Requirement] = &[Subject::Disks(Cluster::is_client).need(&[])];

    fn info() -> &'static SystemInfo {
        info()
    }

    fn deploy(plan: &Plan) -> Result<Own, OpenError> {
        if plan.is_closed_loop() {
            let message = "the workloads for your own code keep their own schedule";
            return Err(OpenError::new("settings.closed_loop", "bad-value", message, "remove this setting"));
        }
        let mut own = Own::idle(plan)?;
        if program::is_recording(plan, info()) {
            own.recording = Some(Rc::new(Recording::read(plan, &own.design)?));
            return Ok(own);
        }
        own.file = own.file_name.as_deref().and_then(program_file::file).map(File);
        own.invariants = setup::invariants(plan)?;
        if let Some(File(file)) = own.file.as_ref().filter(|_| program_file::opens_lean()) {
            own.is_lean = true;
            own.steps = Some(Rc::new(LeanSteps::new(file.clone(), own.design.clone())));
        } else if let Some(start) = own.starter() {
            own.steps = Some(Rc::new(Tree::new(start, own.design.clone())));
        }
        Ok(own)
    }

    fn checks(&self, _: Cluster) -> Observer {
        Observer { journal: journal::Journal::default(), checks: Checks::default() }
    }

    fn limit(&self, _: &str, tolerance: &mut Tolerance) {
        tolerance::limit(&self.design, self.is_diskless(), tolerance);
    }

    fn promised_models(&self) -> Option<&'static [Model]> {
        (self.design.workload == Workload::LinKv && !self.waits()).then_some(&[Model::Linearizable])
    }

    fn searches_weaker_models(&self) -> bool {
        self.design.policy.judges_all_along
    }

    fn meaning(request: &Request, response: Option<&Response>) -> Meaning {
        checks::calls::meaning(&request.op, response)
    }

    fn has_open_copy(world: &World<Own>, observer: &Observer, place: usize) -> bool {
        world.deployment().design.is_raft && observer.checks.raft.has_open_copy(world, &world.history().operations()[place])
    }

    fn checked_fields(world: &World<Own>, observer: &Observer, node: NodeId) -> Vec<Field> {
        show::totals(world, &observer.checks, node)
    }

    fn program(&self) -> Option<ProgramInfo<'_>> {
        let Design { workload, servers, .. } = *self.design;
        let mut info = ProgramInfo::new(&self.code, workload.name(), Workload::NAMES, servers);
        info.file = self.file_name.as_deref();
        info.waits = self.waits();
        info.is_lean = self.is_lean;
        info.is_diskless = self.is_diskless();
        info.recorded_until_us = self.recorded_until_us();
        let has_final_reads = final_read(workload).is_some() || workload == Workload::Kafka;
        info.final_reads_us = (has_final_reads && !self.design.policy.is_open_ended).then_some(self.timing.final_reads_us);
        Some(info)
    }

    fn portray(world: &World<Own>, node: NodeId) -> NodeDisplay {
        show::display(world, node)
    }

    fn entries(world: &World<Own>, node: NodeId, first: u64, last: u64) -> Vec<EntryView> {
        logs::entries(world, node, first, last)
    }

    fn describe(message: &Message) -> Description {
        show::describe(message)
    }

    fn request_text(request: &Request) -> String {
        requests::request_text(request)
    }

    fn response_text(response: &Response) -> String {
        requests::response_text(response)
    }
}

fn info() -> &'static SystemInfo {
    static INFO: OnceLock<SystemInfo> = OnceLock::new();
    INFO.get_or_init(|| SystemInfo {
        id: "own",
        behaviour: 2,
        messages: Message::KINDS,
        timers: Timer::NAMES,
        properties: [checks::PROPERTIES, &[Model::Linearizable.name()]].concat().leak(),
        settings: settings::catalog(requests::SETTINGS),
        promises: tolerance::PROMISES,
        verbs: requests::VERBS,
        views: tabs!(ENTRY, [CLUSTER, SPACE_TIME, HISTORY]),
        notes: [core::server_notes::ALL, core::notes::ALL].concat().leak(),
        replays_recordings: true,
        ..SystemInfo::of_nodes(roles::ALL, &[&[EPOCH], fields::TOTALS])
    })
}
