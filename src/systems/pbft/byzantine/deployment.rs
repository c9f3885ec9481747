//! A cluster of replicas and clients as a system of the lab, for any Byzantine [`Protocol`].

use super::checks::Checks;
use super::core::config::{Group, Settings};
use super::core::node::{Node, NodeKind, Protocol};
use super::core::signature::{Signers, Statement};
use super::{show, tolerance};
use netsplit_base::NodeId;
use netsplit_base::random::Sequence;
use netsplit_contract::byzantine::{Claim, MisbehaviorProof, SignedMessage};
use netsplit_contract::consistency::Meaning;
use netsplit_contract::inspect::{Detail, Field, SystemInfo};
use netsplit_contract::requirements::Requirement;
use netsplit_contract::requirements::Subject::{Disks, WallClocks};
use netsplit_contract::requirements::all_nodes;
use netsplit_contract::stored::Stored;
use netsplit_contract::system::{Description, NodeDisplay, System};
use netsplit_contract::tolerance::Tolerance;
use netsplit_contract::validate::{OpenError, check_operations};
use netsplit_judge::Model;
use netsplit_raft::Raft;
use netsplit_raft::core::Request;
use netsplit_replicated::kv::KvResult;
use netsplit_replicated::machine::ApplyResult;
use netsplit_sim::plan::{Cluster, Generator, Operation, Plan};
use netsplit_sim::traitor::Lie;
use netsplit_sim::{Deployment, World};
use netsplit_toolkit::replicated::requests;
use netsplit_toolkit::replicated::text::{answer_text, op_text};
use std::sync::Arc;

/// The parts of a system that depend on its protocol, apart from the replica itself.
pub trait ProtocolAdapter: Protocol {
    const LIES: &'static [Lie];

    fn info() -> &'static SystemInfo;
    fn config(plan: &Plan) -> Result<Self::Config, OpenError>;
    /// The number of replicas that a quorum has under the rules in force.
    fn quorum_size(config: &Self::Config) -> usize;
    fn display(&self, detail: Detail) -> NodeDisplay;
    /// The message's main signed statement.
    fn statement(message: &Self::Message) -> Option<Statement>;
    /// Whether a traitor that writes by hand sends the message without being asked.
    fn is_routine(message: &Self::Message) -> bool;
    /// The message that `to` gets in place of `truth`; `None` if the lie does not apply to it.
    fn lie(&self, lie: &str, to: NodeId, truth: &Self::Message) -> Option<Self::Message>;

    /// See [`Deployment::follow_up`].
    fn follow_up(&self, _received: &Self::Message) -> Option<Self::Message> {
        None
    }

    /// The fields of a node that only the world knows.
    fn world_fields(_: &World<Replicas<Self>>, _node: NodeId) -> Vec<Field> {
        Vec::new()
    }
}

/// The deployment of a protocol.
#[derive(Clone, Debug)]
pub struct Replicas<P: Protocol> {
    pub config: Arc<P::Config>,
    cluster: Cluster,
    /// Whether the request of an action goes before generated ones, as in Raft.
    actions_are_urgent: bool,
}

/// The group of a plan. It refuses sizes that cannot work.
pub fn group(plan: &Plan, settings: Settings) -> Result<Group, OpenError> {
    let replicas = plan.cluster.servers;
    if replicas > Signers::MAX {
        let message = format!("{replicas} replicas are too many, because each one may send to all others");
        return Err(OpenError::new("cluster.servers", "bad-value", message, format!("at most {}", Signers::MAX)));
    }
    if settings.tolerated >= replicas {
        let message = format!("{} faulty replicas would leave no honest one among {replicas}", settings.tolerated);
        return Err(OpenError::new("settings.tolerated", "bad-value", message, "use 0 for the most that the cluster tolerates"));
    }
    let tolerated = if settings.tolerated == 0 { (replicas - 1) / 3 } else { settings.tolerated };
    Ok(Group { replicas, tolerated, settings, is_version_1: plan.predates(2) })
}

impl<P: ProtocolAdapter> Deployment for Replicas<P> {
    type Node = Node<P>;

    const LIES: Option<&'static [Lie]> = Some(P::LIES);

    fn boot(&self, node: NodeId) -> Node<P> {
        Node::new(node, self.config.clone())
    }

    fn installed(&self, node: NodeId) -> Option<Option<P::Record>> {
        (!self.cluster.is_client(node)).then_some(None)
    }

    /// Replicas count from 0, so that R0 leads the first view.
    fn node_name(&self, node: NodeId) -> Option<String> {
        (!self.cluster.is_client(node)).then(|| format!("R{}", node.0))
    }

    fn generate(&self, generator: &Generator, client: NodeId, n: u32, draws: &mut Sequence) -> Request {
        Request::new(requests::generate(self.cluster, generator, client, n, draws))
    }

    fn parse(&self, operation: &Operation) -> Result<Request, String> {
        Ok(Request::with_target(requests::parse(self.cluster, operation)?, operation.target))
    }

    fn parse_action(&self, operation: &Operation) -> Result<Request, String> {
        Ok(Request { urgent: self.actions_are_urgent, ..self.parse(operation)? })
    }

    fn lie(&self, lie: &str, traitor: &Node<P>, to: NodeId, truth: &P::Message) -> Option<P::Message> {
        traitor.replica()?.lie(lie, to, truth)
    }

    fn follow_up(&self, traitor: &Node<P>, received: &P::Message) -> Option<P::Message> {
        traitor.replica()?.follow_up(received)
    }

    fn is_routine(message: &P::Message) -> bool {
        P::is_routine(message)
    }
}

impl<P: ProtocolAdapter> System for Replicas<P> {
    type Checks = Checks;

    const REQUIREMENTS: &[Requirement] = &[WallClocks(all_nodes).need(&[]), Disks(Cluster::is_client).need(&[])];

    fn info() -> &'static SystemInfo {
        P::info()
    }

    fn deploy(plan: &Plan) -> Result<Replicas<P>, OpenError> {
        let (cluster, actions_are_urgent) = (plan.cluster, plan.workload.generator.is_some());
        let replicas = Replicas { config: Arc::new(P::config(plan)?), cluster, actions_are_urgent };
        check_operations(plan, requests::VERBS, |operation| replicas.parse(operation))?;
        Ok(replicas)
    }

    fn checks(&self, cluster: Cluster) -> Checks {
        Checks::new(P::group(&self.config).clone(), cluster.clients)
    }

    fn limit(&self, _: &str, tolerance: &mut Tolerance) {
        tolerance::limit(P::group(&self.config), tolerance);
    }

    fn quorum_size(world: &World<Self>) -> Option<usize> {
        Some(P::quorum_size(&world.deployment().config))
    }

    fn promised_models(&self) -> Option<&'static [Model]> {
        Some(&[Model::Linearizable])
    }

    fn meaning(request: &Request, response: Option<&KvResult>) -> Meaning {
        Raft::meaning(request, response.cloned().map(ApplyResult::Kv).as_ref())
    }

    fn portray(world: &World<Self>, node: NodeId) -> NodeDisplay {
        display(world.core(node), Detail::Whole)
    }

    fn node_displays(world: &World<Self>, detail: Detail) -> Vec<NodeDisplay> {
        world.hosts().iter().map(|host| display(&host.core, detail)).collect()
    }

    fn checked_fields(world: &World<Self>, _: &Checks, node: NodeId) -> Vec<Field> {
        P::world_fields(world, node)
    }

    fn stored(world: &World<Self>, node: NodeId) -> Stored {
        show::stored(world, node)
    }

    fn describe(message: &P::Message) -> Description {
        Description {
            fields: show::message_fields(P::statement(message), P::as_reply(message)),
            ..Self::describe_briefly(message)
        }
    }

    fn describe_briefly(message: &P::Message) -> Description {
        let view = P::statement(message).and_then(show::view_of).or(P::as_reply(message).map(|reply| reply.view));
        Description { epoch: view, faint: P::statement(message).is_none() && P::is_routine(message), ..Description::default() }
    }

    fn claim(message: &P::Message) -> Option<Claim> {
        P::as_reply(message).map(show::reply_claim).or_else(|| P::statement(message).map(show::claim))
    }

    fn conviction(checks: &Checks, node: NodeId) -> Option<MisbehaviorProof> {
        let receipts = checks.ledger.proofs.get(&node)?;
        let mut messages =
            receipts.map(|it| SignedMessage { claim: show::claim(it.statement), to: it.to, event: it.event, at_us: it.at_us });
        // Two blocks can differ and still hold the same request.
        if messages[0].claim.label == messages[1].claim.label {
            messages[1].claim.label.push('′');
        }
        Some(MisbehaviorProof { node, messages })
    }

    fn request_text(request: &Request) -> String {
        op_text(&request.op)
    }

    fn response_text(response: &KvResult) -> String {
        answer_text(&ApplyResult::Kv(response.clone()))
    }
}

fn display<P: ProtocolAdapter>(node: &Node<P>, detail: Detail) -> NodeDisplay {
    match &node.kind {
        NodeKind::Replica(replica) => replica.display(detail),
        NodeKind::Retired => show::retired(),
        NodeKind::Client(client) => show::client(client),
    }
}
