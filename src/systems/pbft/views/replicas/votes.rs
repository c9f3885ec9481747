//! The votes that count at a replica, and the sentence that says what it still needs.

use crate::base::NodeId;
use crate::drawing::frame::ViewFrame;
use crate::systems::byzantine::core::signature::{Certificate, Digest, Kind, Signers};
use crate::systems::pbft::views::frame::{Frame, name_of};
use crate::systems::pbft::views::standing::{SlotStatus, Stage};

/// The votes of one phase that count.
pub(super) struct Votes {
    pub(super) name: &'static str,
    /// Each voter with the request that it has voted for.
    pub(super) cast: Vec<(NodeId, Digest)>,
    pub(super) needed: usize,
}

impl Votes {
    pub(super) fn new(frame: &Frame<'_>, standing: &SlotStatus<'_>, kind: Kind) -> Votes {
        let (rules, quorum) = (frame.config.rules, frame.config.quorum());
        let (name, needed) = match kind {
            Kind::Prepare => ("PREPARE", (0..quorum).find(|count| rules.is_prepared(*count, quorum))),
            _ => ("COMMIT", (0..quorum).find(|count| rules.may_execute(*count, quorum))),
        };
        let mut votes = Votes { name, cast: Vec::new(), needed: needed.unwrap_or(quorum) };
        let Some((replica, slot)) = standing.replica.zip(standing.slot) else { return votes };
        let (proposed, voters) = (slot.proposal.as_ref().map(|it| it.statement()), replica.voters(slot, kind));
        // A certificate shows the votes on which the replica acted. It gives way to the votes of a later view for its request,
        // and to those that a broken rule has counted in addition.
        let held = if kind == Kind::Prepare { slot.prepared.as_ref() } else { slot.decision.as_ref() };
        let kept = held.filter(|held| match proposed {
            None => standing.stage != Stage::Empty,
            Some(proposed) if proposed == held.proposal.statement() => held.votes.signers().count() >= votes.needed,
            Some(proposed) => {
                let held = held.proposal.statement();
                kind == Kind::Commit && (held.digest != proposed.digest || held.view > proposed.view)
            }
        });
        if let Some(kept) = kept {
            let primary =
                if kind == Kind::Prepare { Signers::only(kept.proposal.signature.signer()) } else { Signers::default() };
            votes.cast.extend(kept.votes.signers().without(primary).iter().map(|voter| (voter, kept.votes.statement().digest)));
        } else if let Some(proposed) = proposed {
            // Under a broken rule, a vote for another request counts too.
            let matching = slot.votes.of(proposed.as_kind(kind)).signers();
            let other = |voter| rivals(standing, kind).find(|it| it.signers().contains(voter)).map(|it| it.statement().digest);
            let request = |voter| if matching.contains(voter) { None } else { other(voter) }.unwrap_or(proposed.digest);
            votes.cast.extend(voters.iter().map(|voter| (voter, request(voter))));
        }
        votes
    }

    /// "2 of 3", or the count with a tick if there are more votes than needed.
    pub(super) fn count(&self, frame: &Frame<'_>) -> String {
        match self.cast.len() {
            count if count > self.needed => format!("{count} ✓"),
            count => frame.say("count", &[("n", &count.to_string()), ("all", &self.needed.to_string())]),
        }
    }
}

/// The votes of a kind in the replica's view that are not for the request that it has accepted.
fn rivals<'a>(standing: &SlotStatus<'a>, kind: Kind) -> impl Iterator<Item = &'a Certificate> {
    let accepted = standing.slot.and_then(|slot| Some(slot.proposal.as_ref()?.statement().digest));
    let view = standing.replica.map(|replica| replica.view);
    let all = standing.slot.into_iter().flat_map(|slot| slot.votes.iter());
    all.filter(move |it| {
        it.statement().kind == kind && Some(it.statement().view) == view && Some(it.statement().digest) != accepted
    })
}

/// The request in the PRE-PREPARE that a replica has accepted, with the primary that signed it.
pub(super) fn proposal(standing: &SlotStatus<'_>) -> Option<(NodeId, Digest)> {
    let slot = standing.slot?;
    let earlier = || slot.prepared.as_ref().filter(|_| standing.stage != Stage::Empty).map(|it| &it.proposal);
    slot.proposal.as_deref().or_else(earlier).map(|it| (it.signature.signer(), it.statement().digest))
}

pub(super) fn sentence(frame: &Frame<'_>, standing: &SlotStatus<'_>) -> String {
    let SlotStatus { node, number, request, stage, slot, .. } = *standing;
    let say = |key| frame.about(key, node, request, 0);
    let Some(replica) = standing.replica else { return say("says.retired") };
    let earlier = frame.checks.decision_log.executed_by(node, number);
    match stage {
        _ if frame.world.is_traitor(node) && !standing.is_disputed(frame) => say("says.traitor"),
        Stage::Executed if request.is_none() => say("says.checkpoint"),
        Stage::Executed if slot.is_none() => say("says.discarded"),
        Stage::Executed if replica.is_changing && slot.is_some_and(|slot| slot.prepared.is_some()) => {
            say("says.executed-reports")
        }
        Stage::Executed if proposal(standing).map(|(_, proposed)| proposed) != request => say("says.proven"),
        Stage::Executed => say("says.executed"),
        _ if earlier.is_some() => frame.about("says.restarted", node, earlier, 0),
        _ if frame.is_down(node) => say("says.down"),
        _ if number <= replica.low_watermark() => say("says.behind"),
        Stage::Decided => frame.about("says.gap", node, request, replica.executed() + 1),
        Stage::Prepared if replica.is_changing => say("says.reports"),
        _ if replica.is_changing => say("says.no-certificate"),
        Stage::Prepared => lack(frame, standing, Kind::Commit),
        Stage::Accepted => lack(frame, standing, Kind::Prepare),
        Stage::Empty if replica.is_primary() => say("says.idle"),
        Stage::Empty => match rivals(standing, Kind::Prepare).chain(rivals(standing, Kind::Commit)).next() {
            Some(votes) => frame.about("says.only-votes", node, Some(votes.statement().digest), 0),
            None => say("says.waits"),
        },
    }
}

/// Says why a phase is not complete.
fn lack(frame: &Frame<'_>, standing: &SlotStatus<'_>, kind: Kind) -> String {
    let votes = Votes::new(frame, standing, kind);
    let missing = votes.needed.saturating_sub(votes.cast.len()) as u64;
    let counted = votes.cast.iter().fold(Signers::default(), |all, (voter, _)| all.with(Signers::only(*voter)));
    let uncounted = rivals(standing, kind).map(|it| (it.signers().without(counted), it.statement().digest));
    match uncounted.max_by_key(|(voters, _)| voters.count()).filter(|(voters, _)| voters.count() > 0) {
        _ if missing == 0 => frame.about("says.saves", standing.node, None, 0),
        Some((voters, other)) => {
            let (n, request) = (voters.count().to_string(), standing.request.map(name_of).unwrap_or_default());
            frame.say(
                "says.rivals",
                &[("n", &n), ("nodes", &frame.list(voters)), ("other", &name_of(other)), ("request", &request)],
            )
        }
        None if kind == Kind::Prepare => frame.about("says.needs-prepare", standing.node, standing.request, missing),
        None => frame.about("says.needs-commit", standing.node, standing.request, missing),
    }
}

/// A card for screen readers.
pub(super) fn describe(frame: &Frame<'_>, standing: &SlotStatus<'_>) -> String {
    let phase = |kind| {
        let votes = Votes::new(frame, standing, kind);
        let voters = votes.cast.iter().fold(Signers::default(), |all, (voter, _)| all.with(Signers::only(*voter)));
        let count = frame.say("count.long", &[("n", &votes.cast.len().to_string()), ("all", &votes.needed.to_string())]);
        (voters.count() > 0).then(|| format!("{}: {count} ({}). ", votes.name, frame.list(voters)))
    };
    [Kind::Prepare, Kind::Commit].into_iter().filter_map(phase).chain([sentence(frame, standing)]).collect()
}
