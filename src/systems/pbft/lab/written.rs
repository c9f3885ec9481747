//! The fields that say what a traitor's hand-written messages told a replica.

use super::Pbft;
use super::core::message::Message;
use super::fields::{FORGERY, NOTHING, TOLD_COMMIT, TOLD_PROPOSAL, WRONG_NUMBER};
use netsplit_base::NodeId;
use netsplit_contract::inspect::{Field, FieldValue, field};
use netsplit_contract::keys;
use netsplit_sim::World;
use netsplit_sim::traitor::Behavior;

/// The latest PRE-PREPARE and COMMIT for an honest replica from the first traitor that writes, or wrote, by hand.
pub(super) fn fields(world: &World<Pbft>, node: NodeId) -> Vec<Field> {
    let mut traitors = world.deployment().config.group.ids().filter_map(|id| world.traitor(id));
    let writer = traitors.find(|traitor| traitor.behavior == Behavior::Write || !traitor.sent.is_empty());
    let Some(writer) = writer.filter(|_| !world.is_traitor(node) && !world.plan().cluster.is_client(node)) else {
        return Vec::new();
    };
    let told = |is_kind: fn(&Message) -> bool| {
        let sent = writer.sent.iter().rev().filter(|sent| is_kind(&sent.truth));
        let version = sent.flat_map(|sent| &sent.versions).find(|version| version.to == node)?;
        Some(match version.lie {
            "wrong-number" => FieldValue::Word(WRONG_NUMBER),
            "forge-request" | "forge-vote" => FieldValue::Word(FORGERY),
            _ => FieldValue::Data(keys::name(version.message.as_ref()?.statement()?.digest.word())),
        })
    };
    let phases = [
        (TOLD_PROPOSAL.key, told(|it| matches!(it, Message::PrePrepare(_)))),
        (TOLD_COMMIT.key, told(|it| matches!(it, Message::Commit(_)))),
    ];
    phases.map(|(key, value)| field(key, value.unwrap_or(FieldValue::Word(NOTHING)))).into()
}
