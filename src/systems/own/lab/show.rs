//! How nodes and messages are shown, and the marks on the time bar.

use super::Own;
use super::core::answer::Role;
use super::core::message::{Message, Timer};
use super::core::node::Node;
use super::core::server::Server;
use super::excerpt::type_name;
use super::logs;
use netsplit_base::NodeId;
use netsplit_contract::inspect::{FieldKind, FieldValue, Fill, RoleView, field};
use netsplit_contract::run::Run;
use netsplit_contract::system::{CheckedWorld, Description, NodeDisplay};
use netsplit_sim::World;
use netsplit_toolkit::controls::{Overlay, Phase};
use netsplit_words::{self as words, Lang, MESSAGE_TYPE};

pub(super) const SERVER: RoleView = RoleView { key: "own.role.server", letter: ' ', fill: Fill::Outline };
const FOLLOWER: RoleView = RoleView { key: "own.role.follower", letter: 'F', fill: Fill::Outline };
const CANDIDATE: RoleView = RoleView { key: "own.role.candidate", letter: 'C', fill: Fill::Half };
pub(super) const LEADER: RoleView = RoleView { key: "own.role.leader", letter: 'L', fill: Fill::Solid };
const SERVICE: RoleView = RoleView { key: "own.role.service", letter: ' ', fill: Fill::Diamond };
const CLIENT: RoleView = RoleView { key: "own.role.client", letter: ' ', fill: Fill::Outline };

pub(super) const ROLES: &[RoleView] = &[SERVER, FOLLOWER, CANDIDATE, LEADER, SERVICE, CLIENT];

pub(super) const FIELDS: &[(&str, FieldKind)] = &[("epoch", FieldKind::Int)];

/// A server's role. Any other than Raft's three is an ordinary shown field.
pub(super) fn role(server: &Server) -> RoleView {
    let follows = |role: &str| role.eq_ignore_ascii_case(FOLLOWER.name());
    match server.role() {
        Role::Leader => LEADER,
        Role::Candidate => CANDIDATE,
        Role::Other if server.shown_field("role").is_some_and(|role| role.as_str().is_some_and(follows)) => FOLLOWER,
        Role::Other => SERVER,
    }
}

pub(super) fn display(world: &World<Own>, node: NodeId) -> NodeDisplay {
    let (role, epoch) = match world.core(node) {
        Node::Server(server) => (role(server), server.term()),
        Node::Service(_) => (SERVICE, None),
        Node::Client(_) => (CLIENT, None),
    };
    NodeDisplay { epoch, log: logs::summary(world, node), ..NodeDisplay::plain(role, Vec::new(), None::<Timer>) }
}

pub(super) fn describe(message: &Message) -> Description {
    let fields = vec![field(MESSAGE_TYPE, FieldValue::Data(type_name(message)))];
    Description { fields, answer: (message.type_name() == "error").then_some(false), ..Description::default() }
}

/// The moments at which a missing value was lost and the final reads began.
pub(super) fn overlay(run: &dyn Run, lang: Lang) -> Option<Overlay> {
    let journal = &CheckedWorld::<Own>::of(run)?.checks().journal;
    let moment = |at_us, label| Phase { from_us: at_us, to_us: Some(at_us), hue: None, labels: vec![label] };
    let lost = journal.absence().and_then(|absence| {
        let label = words::format(lang, "program.value-lost", &[("value", &absence.value.to_string())]);
        Some(moment(absence.losses.first()?.at_us, label))
    });
    let reads = moment(journal.final_reads_us?, words::format(lang, "program.final-reads", &[]));
    // A violation has a mark of its own there.
    Some(Overlay {
        phases: lost.into_iter().chain((run.violation_count() == 0).then_some(reads)).collect(),
        ..Overlay::default()
    })
}
