//! The lies that a traitor can tell. Each is made from the traitor's own key and from what its replica knows.

use super::block::{Block, genesis};
use super::message::{Message, Position};
use super::replica::Replica;
use super::timeouts;
use netsplit_base::NodeId;
use netsplit_pbft::byzantine::core::request::SignedRequest;
use netsplit_pbft::byzantine::core::signature::Certificate;

/// The message that `to` gets in place of `truth`; `None` if the lie does not apply to it.
pub(crate) fn tell(lie: &str, traitor: &Replica, to: NodeId, truth: &Message) -> Option<Message> {
    let (key, group) = (traitor.key, &traitor.config.group);
    let with_request = |block: &Block, request| Block::new(key, block.view(), block.justify, request);
    let alternative = |block: &Block| traitor.service.alternative_to(block.id().digest.request);
    let hidden = |position: &Position| {
        (position.highest.statement() != genesis())
            .then(|| Position { highest: Certificate::unsigned(genesis()), timeouts: position.timeouts.clone() }.into())
    };
    Some(match (lie, truth) {
        ("equivocate", Message::Proposal(block, timeouts)) => {
            Message::Proposal(with_request(block, alternative(block)?), timeouts.clone())
        }
        ("equivocate", Message::Vote(vote)) => {
            let block = traitor.tree.get(vote.statement())?;
            Message::Vote(key.sign(with_request(block, alternative(block)?).id()))
        }
        ("wrong-reply", Message::Reply(reply)) => Message::Reply(reply.falsified()?),
        ("hide-certificate", Message::Timeout(vote, position)) => {
            Message::Timeout(key.sign(timeouts::statement(vote.statement().view, 0)), hidden(position)?)
        }
        ("hide-certificate", Message::Status(position)) => Message::Status(hidden(position)?),
        ("hide-certificate", Message::CatchUp(position)) => Message::CatchUp(hidden(position)?),
        // Only after a timeout does a block's view not follow from its certificate.
        ("old-certificate", Message::Proposal(block, Some(timeouts))) => {
            let oldest = traitor.tree.branch(block.parent()).last()?;
            Message::Proposal(Block::new(key, block.view(), oldest.justify, block.request), Some(timeouts.clone()))
        }
        ("forge-vote", Message::Vote(vote)) => {
            let victim = group.ids().filter(|id| *id != to && *id != traitor.id()).last()?;
            Message::Vote(key.sign_as(victim, vote.statement()))
        }
        ("forge-request", Message::Proposal(block, timeouts)) => {
            Message::Proposal(with_request(block, Some(SignedRequest::invented(key, group.replicas))), timeouts.clone())
        }
        _ => return None,
    })
}
