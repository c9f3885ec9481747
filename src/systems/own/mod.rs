//! The user's own nodes: servers that run a [program], under the workloads of Maelstrom.

#[allow(unreachable_pub)]
mod checks;
#[allow(private_interfaces, unreachable_pub)] // The traits expose its node and message types, which stay opaque.
mod core;
mod excerpt;
pub(crate) mod facts;
mod journal;
mod observer;
mod requests;
mod setup;
mod show;
mod tolerance;
mod tree;

use self::checks::Checks;
use self::core::client::{Client, Timing};
use self::core::design::{Design, Workload};
use self::core::message::{Message, Timer};
use self::core::node::Node;
use self::core::server::Server;
use self::core::service::Service;
use self::core::step::Steps;
use self::core::workload::{Request, Response};
use self::observer::Observer;
use self::tree::Tree;
use crate::base::NodeId;
use crate::base::random::Sequence;
use crate::contract::consistency::Meaning;
use crate::contract::inspect::{Field, SystemInfo};
use crate::contract::program::{self, ProgramInfo};
use crate::contract::requirements::{Requirement, Subject};
use crate::contract::settings;
use crate::contract::system::{Description, NodeDisplay, System};
use crate::contract::tolerance::Tolerance;
use crate::contract::validate::{OpenError, check_operations};
use crate::judge::Model;
use crate::node::{Message as _, TimerName};
use crate::sim::plan::{Cluster, Generator, Operation, Plan};
use crate::sim::{Deployment, World};
use crate::systems::controls::Controls;
use crate::systems::{Category, Entry, live};
use std::rc::Rc;
use std::sync::OnceLock;

/// This system's registry entry.
pub static ENTRY: Entry = Entry {
    records: &["value"],
    says: checks::notes::ALL,
    words: crate::words::index::own::TEXTS,
    numbers: requests::NUMBERS,
    controls: Controls { overlay: show::overlay, prefill: requests::prefill, mode: requests::mode, ..Controls::NONE },
    shelf: Category { id: "code", broken_rules: false },
    template: "own/broadcast",
    ..Entry::new("own", info, live::<Own>)
};

/// Servers that run the user's code, with their services and clients.
#[derive(Clone, Debug)]
pub struct Own {
    design: Rc<Design>,
    timing: Timing,
    code: Rc<str>,
    /// `None` if no engine accepted the code.
    steps: Option<Rc<dyn Steps>>,
}

impl Own {
    fn waits(&self) -> bool {
        self.steps.is_none()
    }
}

impl Deployment for Own {
    type Node = Node;

    const LISTS_SENDS: bool = true;

    fn boot(&self, node: NodeId) -> Node {
        match self.design.service(node) {
            Some(kind) => Node::Service(Service::new(kind, self.design.seed)),
            None if node.0 < self.design.servers => Node::Server(Server::new(node, self.design.clone(), self.steps.clone())),
            None => Node::Client(Client::new(node, &self.design, self.timing)),
        }
    }

    fn reboot(&self, node: NodeId, previous: &Node) -> Node {
        previous.server().map_or_else(|| self.boot(node), |server| Node::Server(server.rebooted()))
    }

    fn node_name(&self, node: NodeId) -> Option<String> {
        (node.0 < self.design.first_client()).then(|| self.design.address(node))
    }

    fn generate(&self, generator: &Generator, client: NodeId, n: u32, draws: &mut Sequence) -> Request {
        requests::generate(&self.design, generator, client, n, draws)
    }

    fn parse(&self, operation: &Operation) -> Result<Request, String> {
        requests::parse(&self.design, operation)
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
        let (design, code) = setup::read(plan)?;
        check_operations(plan, requests::verbs(design.workload), |operation| requests::parse(&design, operation))?;
        let (design, code) = (Rc::new(design), Rc::<str>::from(code));
        let engine = program::engine().filter(|engine| engine.accepts(&code));
        let steps = engine.map(|engine| Rc::new(Tree::new(engine, code.clone(), design.clone())) as Rc<dyn Steps>);
        Ok(Own { design, timing: requests::timing(plan), code, steps })
    }

    fn checks(&self, _: Cluster) -> Observer {
        Observer { journal: journal::Journal::default(), checks: Checks::default() }
    }

    fn limit(&self, _: &str, tolerance: &mut Tolerance) {
        tolerance::limit(&self.design, tolerance);
    }

    fn promised_models(&self) -> Option<&'static [Model]> {
        requests::models(self.design.workload).filter(|_| !self.waits())
    }

    fn meaning(request: &Request, response: Option<&Response>) -> Meaning {
        checks::calls::meaning(request.op, response)
    }

    fn checked_fields(world: &World<Own>, observer: &Observer, node: NodeId) -> Vec<Field> {
        observer.checks.fields(world, node)
    }

    fn program(&self) -> Option<ProgramInfo<'_>> {
        let Design { workload, servers, .. } = *self.design;
        Some(ProgramInfo {
            code: &self.code,
            workload: workload.name(),
            workloads: Workload::NAMES,
            waits: self.waits(),
            servers,
        })
    }

    fn portray(world: &World<Own>, node: NodeId) -> NodeDisplay {
        show::portray(world, node)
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
        behaviour: 1,
        messages: Message::KINDS,
        timers: Timer::NAMES,
        properties: [checks::PROPERTIES, &[Model::Linearizable.name()]].concat().leak(),
        settings: settings::catalog(requests::SETTINGS),
        promises: tolerance::PROMISES,
        verbs: requests::VERBS,
        views: &["cluster", "space-time", "history"],
        notes: [core::server_notes::ALL, core::notes::ALL].concat().leak(),
        roles: show::ROLES,
        fields: [show::FIELDS, &checks::FIELDS].concat().leak(),
        ..SystemInfo::default()
    })
}
