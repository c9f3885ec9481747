//! How nodes and messages are shown, and the marks on the time bar.

use super::Own;
use super::checks::Checks;
use super::core::answer::Role;
use super::core::message::{Message, Timer};
use super::core::node::Node;
use super::core::server::Server;
use super::excerpt::type_name;
use super::fields::TOTALS;
use super::logs;
use crate::roles;
use netsplit_base::NodeId;
use netsplit_contract::inspect::{Field, FieldValue, RoleView, field, int};
use netsplit_contract::run::Run;
use netsplit_contract::system::{CheckedWorld, Description, NodeDisplay};
use netsplit_sim::World;
use netsplit_toolkit::controls::{Overlay, Phase};
use netsplit_words::{self as words, Lang, MESSAGE_TYPE};

/// A server's role. Any other than Raft's three is an ordinary shown field.
pub(super) fn role(server: &Server) -> RoleView {
    let follows = |role: &str| role.eq_ignore_ascii_case(roles::FOLLOWER.view.name());
    match server.role() {
        Role::Leader => roles::LEADER.view,
        Role::Candidate => roles::CANDIDATE.view,
        Role::Other if server.shown_field("role").is_some_and(|role| role.as_str().is_some_and(follows)) => roles::FOLLOWER.view,
        Role::Other => roles::SERVER.view,
    }
}

pub(super) fn display(world: &World<Own>, node: NodeId) -> NodeDisplay {
    let (role, epoch) = match world.core(node) {
        Node::Server(server) => (role(server), server.term()),
        Node::Service(_) => (roles::SERVICE.view, None),
        Node::Client(_) => (roles::CLIENT.view, None),
    };
    NodeDisplay { epoch, log: logs::summary(world, node), ..NodeDisplay::plain(role, Vec::new(), None::<Timer>) }
}

/// The totals of the run, which only the first server has.
pub(super) fn totals(world: &World<Own>, checks: &Checks, node: NodeId) -> Vec<Field> {
    if node != NodeId(0) {
        return Vec::new();
    }
    TOTALS.iter().zip(checks.totals(world)).map(|(spec, total)| field(spec.key, int(total))).collect()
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
