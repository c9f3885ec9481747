//! The lies that a traitor can tell. Each is made from the traitor's own key and from what its replica knows.

use super::message::Message;
use super::proofs::{NewView, Proposal, ViewChange, digest_of};
use super::replica::Replica;
use crate::byzantine::core::request::SignedRequest;
use crate::byzantine::core::signature::{Kind, Signature, Statement};
use netsplit_base::NodeId;
use std::sync::Arc;

/// The message that `to` gets in place of `truth`; `None` if the lie does not apply to it.
pub(crate) fn tell(lie: &str, traitor: &Replica, to: NodeId, truth: &Message) -> Option<Message> {
    let (key, group) = (traitor.key, &traitor.config.group);
    let propose = |Statement { view, number, .. }, request| Proposal::new(key, view, number, request);
    let alternative = |statement: Statement| traitor.service.alternative_to(statement.digest.request);
    let next_number = |statement: Statement| Statement { number: statement.number + 1, ..statement };
    let vote = |vote: Signature| match truth {
        Message::Prepare(_) => Message::Prepare(vote),
        _ => Message::Commit(vote),
    };
    Some(match (lie, truth) {
        ("equivocate", Message::PrePrepare(it)) => {
            Message::PrePrepare(propose(it.statement(), alternative(it.statement())?).into())
        }
        ("equivocate", Message::Prepare(it) | Message::Commit(it)) => {
            vote(key.sign(Statement { digest: digest_of(alternative(it.statement())?), ..it.statement() }))
        }
        ("wrong-number", Message::PrePrepare(it)) => Message::PrePrepare(propose(next_number(it.statement()), it.request).into()),
        ("wrong-number", Message::Prepare(it) | Message::Commit(it)) => vote(key.sign(next_number(it.statement()))),
        ("wrong-reply", Message::Reply(reply)) => Message::Reply(reply.falsified()?),
        ("hide-certificate", Message::ViewChange(report)) if !report.prepared.is_empty() => {
            Message::ViewChange(ViewChange::new(key, report.view(), report.stable, Vec::new()))
        }
        ("wrong-new-view", Message::NewView(start)) if start.signature.signer() == traitor.id() => {
            let replace = |it: &Proposal| Some(propose(it.statement(), alternative(it.statement())?));
            let proposals: Vec<Proposal> = start.proposals.iter().map(|it| replace(it).unwrap_or(*it)).collect();
            Message::NewView(
                (proposals != start.proposals).then(|| NewView::new(key, start.view(), start.reports.clone(), proposals))?,
            )
        }
        ("wrong-state", Message::State(proof, state)) => Message::State(*proof, Arc::new(state.falsified())),
        ("forge-vote", Message::Prepare(it) | Message::Commit(it)) => {
            let victim = group.ids().filter(|id| *id != to && *id != traitor.id()).last()?;
            vote(key.sign_as(victim, it.statement()))
        }
        ("forge-request", Message::PrePrepare(it)) => {
            Message::PrePrepare(propose(it.statement(), Some(SignedRequest::invented(key, group.replicas))).into())
        }
        _ => return None,
    })
}

/// The primary's COMMIT for its true proposal, if `received` completes a quorum for a false version of that proposal. The honest
/// core is then not prepared, and would give the traitor no COMMIT to change.
pub(crate) fn follow_up(traitor: &Replica, received: &Message) -> Option<Message> {
    let Message::Prepare(vote) = received else { return None };
    let voted = vote.statement();
    let backups = traitor.log.get(&voted.number)?.votes.of(voted).verified().count();
    if !traitor.config.follows_up || !traitor.is_primary() || voted.view != traitor.view || backups + 1 != traitor.config.quorum()
    {
        return None;
    }
    let open = traitor.log.values().filter(|slot| !slot.is_prepared());
    // A lie changes either the number or the request.
    let is_original = |it: &Statement| voted.number == it.number + u64::from(voted.digest == it.digest);
    let original = open.filter_map(|slot| Some(slot.proposal.as_ref()?.statement())).find(is_original)?;
    Some(Message::Commit(traitor.key.sign(original.as_kind(Kind::Commit))))
}
