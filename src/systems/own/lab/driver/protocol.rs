//! Maelstrom's protocol with each process: the envelopes, and the requests `init` and `topology`, which bypass the network.

use super::super::core::design::{Design, Workload};
use super::super::core::raw::Members;
use super::{Command, Problem, ProblemKind};
use netsplit_base::NodeId;
use netsplit_base::time::SECOND;
use netsplit_json::{Value, json};
use serde::de::IgnoredAny;
use std::rc::Rc;

/// The sender of the setup requests. The workload's clients begin with `c1`.
const SETUP_CLIENT: &str = "c0";

/// A request that a process must answer before it gets a client's. The number is its `msg_id`.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Setup {
    Init = 1,
    Topology = 2,
}

impl Setup {
    fn name(self) -> &'static str {
        match self {
            Setup::Init => "init",
            Setup::Topology => "topology",
        }
    }
}

/// A process from its start to its end.
#[derive(Default)]
struct Connection {
    awaited: Option<Setup>,
    /// The time of the awaited request, or of a later resume; `None` during a pause.
    since_us: Option<u64>,
    /// Whether it has sent a message. Its setup may then depend on servers and services, so their messages are not held.
    has_sent: bool,
    /// The lines that wait for the end of the setup, with their senders.
    held: Vec<(NodeId, String)>,
}

/// A message for the network.
pub(super) struct Envelope<'a> {
    pub(super) src: NodeId,
    pub(super) dest: NodeId,
    pub(super) body: &'a str,
}

/// The connections to all processes.
pub(super) struct Protocol {
    design: Rc<Design>,
    connections: Vec<Connection>,
    /// The `id` of the last envelope.
    last_id: u64,
    pub(super) timeout_us: u64,
    pub(super) commands: Vec<Command>,
}

impl Protocol {
    pub(super) fn new(design: Rc<Design>) -> Protocol {
        let connections = (0..design.servers).map(|_| Connection::default()).collect();
        Protocol { design, connections, last_id: 0, timeout_us: 10 * SECOND, commands: Vec::new() }
    }

    pub(super) fn start(&mut self, node: NodeId, now_us: u64) {
        self.commands.push(Command::Start(node));
        self.connections[node.index()].since_us = Some(now_us);
        self.ask(node, Setup::Init);
    }

    pub(super) fn kill(&mut self, node: NodeId) {
        self.commands.push(Command::Kill(node));
        self.connections[node.index()] = Connection::default();
    }

    pub(super) fn pause(&mut self, node: NodeId) {
        self.commands.push(Command::Pause(node));
        self.connections[node.index()].since_us = None;
    }

    pub(super) fn resume(&mut self, node: NodeId, now_us: u64) {
        self.commands.push(Command::Resume(node));
        self.connections[node.index()].since_us = Some(now_us);
    }

    /// Writes a message to a process, or holds it until the process is set up.
    pub(super) fn deliver(&mut self, Envelope { src, dest, body }: Envelope<'_>) {
        let line = self.line(&self.design.address(src), dest, body);
        self.offer(src, dest, line);
    }

    /// Reads a line of a process, and returns its message unless that bypasses the network.
    pub(super) fn read<'a>(&mut self, node: NodeId, now_us: u64, line: &'a str) -> Result<Option<Envelope<'a>>, ProblemKind> {
        serde_json::from_str::<IgnoredAny>(line).map_err(|_| ProblemKind::NotJson)?;
        let fields = Members::of(line).and_then(|line| Some((line.text("src")?, line.text("dest")?, line.get("body")?)));
        let (src, dest, body) = fields.ok_or(ProblemKind::NoEnvelope)?;
        let src = self.design.node(&src).ok_or(ProblemKind::UnknownSource(src))?;
        if dest == SETUP_CLIENT {
            return self.on_setup_reply(node, now_us, body).map(|()| None);
        }
        let envelope = Envelope { src, dest: self.design.node(&dest).ok_or(ProblemKind::UnknownDestination(dest))?, body };
        if !std::mem::replace(&mut self.connections[node.index()].has_sent, true) {
            self.release(node);
        }
        Ok(Some(envelope))
    }

    pub(super) fn is_set_up(&self) -> bool {
        self.connections.iter().all(|connection| connection.awaited.is_none())
    }

    /// The earliest deadline of a setup request, and the problem if it passes.
    pub(super) fn deadline(&self) -> Option<(u64, Problem)> {
        let deadline = |(node, connection): (NodeId, &Connection)| {
            let kind = ProblemKind::NoReply(connection.awaited?.name());
            Some((connection.since_us?.saturating_add(self.timeout_us), Problem { node, kind }))
        };
        (0..).map(NodeId).zip(&self.connections).filter_map(deadline).min_by_key(|(at_us, _)| *at_us)
    }

    /// The lengths of all held lines.
    pub(super) fn held(&self) -> impl Iterator<Item = usize> {
        self.connections.iter().flat_map(|connection| &connection.held).map(|(_, line)| line.len())
    }

    fn ask(&mut self, node: NodeId, request: Setup) {
        let (design, mut body) = (&self.design, json!({ "type": request.name(), "msg_id": request as u64 }));
        let servers = (0..design.servers).map(NodeId);
        let addresses = |nodes: Vec<NodeId>| nodes.into_iter().map(|node| design.address(node)).collect::<Value>();
        match request {
            Setup::Init => (body["node_id"], body["node_ids"]) = (design.address(node).into(), addresses(servers.collect())),
            Setup::Topology => {
                body["topology"] =
                    Value::Object(servers.map(|node| (design.address(node), addresses(design.neighbors(node)))).collect());
            }
        }
        let line = self.line(SETUP_CLIENT, node, &body.to_string());
        self.commands.push(Command::Write(node, line));
        self.connections[node.index()].awaited = Some(request);
    }

    /// Repeated replies are ignored.
    fn on_setup_reply(&mut self, node: NodeId, now_us: u64, body: &str) -> Result<(), ProblemKind> {
        let connection = &mut self.connections[node.index()];
        let body: Value = netsplit_json::parse(body).unwrap_or_default();
        let answers = |request: Setup| body["in_reply_to"] == request as u64 && body["type"] == format!("{}_ok", request.name());
        match connection.awaited {
            Some(Setup::Init) if answers(Setup::Init) && self.design.workload == Workload::Broadcast => {
                connection.since_us = connection.since_us.and(Some(now_us));
                self.ask(node, Setup::Topology);
            }
            Some(request) if answers(request) => {
                connection.awaited = None;
                self.release(node);
            }
            Some(request) if !answers(Setup::Init) => return Err(ProblemKind::WrongReply(request.name())),
            _ => {}
        }
        Ok(())
    }

    fn line(&mut self, src: &str, NodeId(dest): NodeId, body: &str) -> String {
        self.last_id += 1;
        format!("{{\"id\":{},\"src\":\"{src}\",\"dest\":\"n{dest}\",\"body\":{body}}}\n", self.last_id)
    }

    fn offer(&mut self, src: NodeId, dest: NodeId, line: String) {
        let connection = &mut self.connections[dest.index()];
        if connection.awaited.is_none() || (connection.has_sent && src.0 < self.design.first_client()) {
            self.commands.push(Command::Write(dest, line));
        } else {
            connection.held.push((src, line));
        }
    }

    fn release(&mut self, node: NodeId) {
        for (src, line) in std::mem::take(&mut self.connections[node.index()].held) {
            self.offer(src, node, line);
        }
    }
}
