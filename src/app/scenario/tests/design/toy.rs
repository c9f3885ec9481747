//! A system with a design, which only these tests link.
//!
//! Its servers are the design's `queues`, then *Fraud check* if the setting `checked` is on. Its action `label` takes a text.

use netsplit_base::random::Sequence;
use netsplit_base::{Encoder, LocalTime, NodeId};
use netsplit_contract::checker::Checker;
use netsplit_contract::inspect::{Fill, RoleView, SettingInfo, SystemInfo, Verdict};
use netsplit_contract::system::{NodeDisplay, System};
use netsplit_contract::validate::OpenError;
use netsplit_json::Value;
use netsplit_node::{Core, Effects, Input};
use netsplit_sim::plan::{Cluster, Generator, Operation, Plan};
use netsplit_sim::trace::Event;
use netsplit_sim::{Deployment, World};
use netsplit_toolkit::{Entry, live};
use std::convert::Infallible;
use std::sync::LazyLock;

pub(crate) static ENTRY: Entry =
    Entry { servers: |plan| Some(names(plan).ok()?.len() as u16), ..Entry::new("toy", Toy::info, live::<Toy>) };

fn names(plan: &Plan) -> Result<Vec<String>, OpenError> {
    let design: Value = netsplit_json::parse(plan.design.as_deref().unwrap_or("{}")).expect("the lab has checked the JSON");
    let name = |(i, queue): (usize, &Value)| {
        let nameless = || OpenError::new(format!("design.queues[{i}].name"), "bad-design", "a queue needs a name", "");
        queue["name"].as_str().map(str::to_owned).ok_or_else(nameless)
    };
    let queues = design["queues"].as_array().into_iter().flatten().enumerate().map(name);
    queues.chain((plan.setting("checked") == Some(1)).then(|| Ok("Fraud check".to_owned()))).collect()
}

#[derive(Clone, Debug)]
struct Node {
    label_length: u64,
}

netsplit_base::encode_fields!(Node { label_length });

impl Core for Node {
    type Message = netsplit_raft::core::Message;
    type Record = u32;
    type Timer = Infallible;
    type Request = u64;
    type Response = u32;

    fn handle(&mut self, _: LocalTime, input: Input<Node>, _: &mut Effects<Node>) {
        if let Input::Request { request, .. } = input {
            self.label_length = request;
        }
    }
}

#[derive(Clone)]
struct Toy(Vec<String>);

impl Deployment for Toy {
    type Node = Node;

    const ACTIONS: &'static [&'static str] = &["label"];

    fn boot(&self, _: NodeId) -> Node {
        Node { label_length: 0 }
    }

    fn node_name(&self, node: NodeId) -> Option<String> {
        self.0.get(node.index()).cloned()
    }

    fn generate(&self, _: &Generator, _: NodeId, _: u32, _: &mut Sequence) -> u64 {
        0
    }

    fn parse(&self, _: &Operation) -> Result<u64, String> {
        Ok(0)
    }

    fn action_with_text(&self, _: &str, node: NodeId, _: &[u64], text: &str) -> Result<(NodeId, u64), String> {
        Ok((node, text.len() as u64))
    }
}

impl Checker<Toy> for () {
    fn step(&mut self, _: &Event, _: &World<Toy>) {}

    fn verdicts(&self, _: &World<Toy>) -> Vec<Verdict> {
        Vec::new()
    }

    fn violation_count(&self) -> u32 {
        0
    }

    fn encode_state(&self, _: &World<Toy>, _: &mut Encoder) {}
}

impl System for Toy {
    type Checks = ();

    const HAS_DESIGN: bool = true;

    fn info() -> &'static SystemInfo {
        const SETTINGS: &[SettingInfo] = &[SettingInfo { name: "checked", default: 0, min: 0, max: 1 }];
        static INFO: LazyLock<SystemInfo> =
            LazyLock::new(|| SystemInfo { id: "toy", views: &["cluster"], settings: SETTINGS, ..SystemInfo::default() });
        &INFO
    }

    fn deploy(plan: &Plan) -> Result<Toy, OpenError> {
        let names = names(plan)?;
        if names.len() != usize::from(plan.cluster.servers) {
            return Err(OpenError::new("cluster.servers", "bad-value", "the design has another number of servers", ""));
        }
        Ok(Toy(names))
    }

    fn checks(&self, _: Cluster) {}

    fn portray(_: &World<Toy>, _: NodeId) -> NodeDisplay {
        NodeDisplay::plain(RoleView { key: "toy.role.queue", letter: 'Q', fill: Fill::Outline }, Vec::new(), None::<Infallible>)
    }

    fn request_text(_: &u64) -> String {
        String::new()
    }

    fn response_text(_: &u32) -> String {
        String::new()
    }
}
