//! The votes that count at a replica, and the sentence that says what it still needs.

use crate::byzantine::core::signature::{Certificate, Digest, Kind, Signers};
use crate::core::proofs::Certified;
use crate::views::frame::{Frame, name_of};
use crate::views::standing::{SlotStatus, Stage};
use netsplit_base::NodeId;
use netsplit_drawing::frame::ViewFrame;

/// The votes of one phase that count.
pub(super) struct Votes {
    pub(super) name: &'static str,
    /// Each voter with the request that it has voted for.
    pub(super) cast: Vec<(NodeId, Digest)>,
    pub(super) needed: usize,
}

impl Votes {
    /// A replica's PREPAREs or COMMITs: those of its certificate if that applies, and otherwise those that it is collecting.
    pub(super) fn new(frame: &Frame<'_>, standing: &SlotStatus<'_>, kind: Kind) -> Votes {
        let name = if kind == Kind::Prepare { "PREPARE" } else { "COMMIT" };
        let needed = votes_needed(frame, kind);
        let cast = match shown_certificate(standing, kind, needed) {
            Some(certified) => certified_votes(certified, kind),
            None => collected_votes(standing, kind),
        };
        Votes { name, cast, needed }
    }

    fn voters(&self) -> Signers {
        self.cast.iter().fold(Signers::default(), |all, (voter, _)| all.with(Signers::only(*voter)))
    }

    /// "2 of 3", or the count with a tick if there are more votes than needed.
    pub(super) fn count(&self, frame: &Frame<'_>) -> String {
        match self.cast.len() {
            count if count > self.needed => format!("{count} ✓"),
            count => frame.say("count", &[("n", &count.to_string()), ("all", &self.needed.to_string())]),
        }
    }
}

/// The fewest votes that complete a phase. The rules are asked, because a broken one can lower that number.
fn votes_needed(frame: &Frame<'_>, kind: Kind) -> usize {
    let rules = frame.config.rules;
    let quorum = frame.config.quorum();
    let fewer = match kind {
        Kind::Prepare => (0..quorum).find(|count| rules.is_prepared(*count, quorum)),
        _ => (0..quorum).find(|count| rules.may_execute(*count, quorum)),
    };
    fewer.unwrap_or(quorum)
}

/// The certificate with which a replica completed a phase, for its card to show. `None` if it has none, or if the card should
/// show the votes that the replica is collecting for its current proposal instead.
fn shown_certificate<'a>(standing: &SlotStatus<'a>, kind: Kind, needed: usize) -> Option<&'a Certified> {
    let slot = standing.slot?;
    let held = if kind == Kind::Prepare { slot.prepared.as_deref()? } else { slot.decision.as_deref()? };
    let certified = held.proposal.statement();
    let is_shown = match slot.proposal.as_ref().map(|proposal| proposal.statement()) {
        None => standing.stage != Stage::Empty,
        // A broken rule can count votes that are not in the certificate, which would then look incomplete.
        Some(proposed) if proposed == certified => held.votes.signers().count() >= needed,
        // The certificate is for another proposal. Its PREPAREs are outdated, but a decision stays in the picture unless a later
        // view is voting on the same request again.
        Some(proposed) => kind == Kind::Commit && (certified.digest != proposed.digest || certified.view > proposed.view),
    };
    is_shown.then_some(held)
}

/// The votes in a certificate. The primary's PREPARE does not count, because its PRE-PREPARE stands for it.
fn certified_votes(certified: &Certified, kind: Kind) -> Vec<(NodeId, Digest)> {
    let mut voters = certified.votes.signers();
    if kind == Kind::Prepare {
        voters = voters.without(Signers::only(certified.proposal.signature.signer()));
    }
    let request = certified.votes.statement().digest;
    voters.iter().map(|voter| (voter, request)).collect()
}

/// The votes that a replica counts toward the proposal that it has accepted, each with the request that it is really for.
fn collected_votes(standing: &SlotStatus<'_>, kind: Kind) -> Vec<(NodeId, Digest)> {
    let (Some(replica), Some(slot)) = (standing.replica, standing.slot) else { return Vec::new() };
    let Some(proposal) = &slot.proposal else { return Vec::new() };
    let proposed = proposal.statement();
    let matching = slot.votes.of(proposed.as_kind(kind)).signers();
    let mut cast = Vec::new();
    for voter in replica.voters(slot, kind).iter() {
        // Under a broken rule, a vote for another request counts too.
        if !matching.contains(voter)
            && let Some(rival) = rivals(standing, kind).find(|votes| votes.signers().contains(voter))
        {
            cast.push((voter, rival.statement().digest));
        } else {
            cast.push((voter, proposed.digest));
        }
    }
    cast
}

/// The votes of a kind in the replica's view that are not for the request that it has accepted.
fn rivals<'a>(standing: &SlotStatus<'a>, kind: Kind) -> impl Iterator<Item = &'a Certificate> {
    let accepted = standing.slot.and_then(|slot| Some(slot.proposal.as_ref()?.statement().digest));
    let view = standing.replica.map(|replica| replica.view);
    let all = standing.slot.into_iter().flat_map(|slot| slot.votes.iter());
    all.filter(move |votes| {
        let statement = votes.statement();
        statement.kind == kind && Some(statement.view) == view && Some(statement.digest) != accepted
    })
}

/// The signing primary and the request of the PRE-PREPARE that a replica has accepted. Without a current PRE-PREPARE, it takes
/// the one in the replica's prepared certificate, unless the slot is shown as empty.
pub(super) fn proposal(standing: &SlotStatus<'_>) -> Option<(NodeId, Digest)> {
    let slot = standing.slot?;
    let proposal = match (slot.proposal.as_deref(), &slot.prepared) {
        (Some(current), _) => current,
        (None, Some(earlier)) if standing.stage != Stage::Empty => &earlier.proposal,
        (None, _) => return None,
    };
    Some((proposal.signature.signer(), proposal.statement().digest))
}

/// Says how far a replica has come with a sequence number, and what it still needs.
pub(super) fn sentence(frame: &Frame<'_>, standing: &SlotStatus<'_>) -> String {
    sentence_about(frame, standing, &frame.name(standing.node))
}

/// The text of a key with a replica's name, a request and a number.
fn fill_in(frame: &Frame<'_>, key: &str, name: &str, request: Option<Digest>, n: u64) -> String {
    let request = request.map(name_of).unwrap_or_default();
    frame.say(key, &[("node", name), ("request", &request), ("n", &n.to_string())])
}

/// The sentence on a replica's card: how far it has come with a sequence number, or what it waits for. The sentence calls the
/// replica `name`, which is empty on a narrow card.
pub(super) fn sentence_about(frame: &Frame<'_>, standing: &SlotStatus<'_>, name: &str) -> String {
    let SlotStatus { node, number, request, stage, .. } = *standing;
    let say = |key| fill_in(frame, key, name, request, 0);
    let Some(replica) = standing.replica else { return say("says.retired") };
    // A traitor's progress matters only if it is among the replicas that have executed different requests for this number.
    if frame.world.is_traitor(node) && !standing.is_disputed(frame) {
        return say("says.traitor");
    }
    if stage != Stage::Executed {
        let executed_before_restart = frame.checks.decision_log.executed_by(node, number);
        if executed_before_restart.is_some() {
            return fill_in(frame, "says.restarted", name, executed_before_restart, 0);
        }
        if frame.is_down(node) {
            return say("says.down");
        }
        if number <= replica.low_watermark() {
            return say("says.behind");
        }
    }
    match stage {
        Stage::Executed => say(executed_key(standing, replica.is_changing)),
        Stage::Decided => fill_in(frame, "says.gap", name, request, replica.executed() + 1),
        Stage::Prepared if replica.is_changing => say("says.reports"),
        Stage::Prepared => explain_incomplete_phase(frame, standing, name, Kind::Commit),
        Stage::Accepted | Stage::Empty if replica.is_changing => say("says.no-certificate"),
        Stage::Accepted => explain_incomplete_phase(frame, standing, name, Kind::Prepare),
        Stage::Empty if replica.is_primary() => say("says.idle"),
        Stage::Empty => match rivals(standing, Kind::Prepare).chain(rivals(standing, Kind::Commit)).next() {
            Some(votes) => fill_in(frame, "says.only-votes", name, Some(votes.statement().digest), 0),
            None => say("says.waits"),
        },
    }
}

/// The key of the sentence about an executed sequence number. It depends on what the replica still holds of that number.
fn executed_key(standing: &SlotStatus<'_>, is_changing_view: bool) -> &'static str {
    if standing.request.is_none() {
        return "says.checkpoint";
    }
    let Some(slot) = standing.slot else { return "says.discarded" };
    if is_changing_view && slot.prepared.is_some() {
        return "says.executed-reports";
    }
    let accepted = proposal(standing).map(|(_, request)| request);
    // A replica can execute a request without having accepted its PRE-PREPARE, if it has proof of the decision.
    if accepted == standing.request { "says.executed" } else { "says.proven" }
}

/// Says why a phase is not complete: the replica is still saving, votes went to another request, or votes are missing.
fn explain_incomplete_phase(frame: &Frame<'_>, standing: &SlotStatus<'_>, name: &str, kind: Kind) -> String {
    let votes = Votes::new(frame, standing, kind);
    let missing = votes.needed.saturating_sub(votes.cast.len()) as u64;
    if missing == 0 {
        return fill_in(frame, "says.saves", name, None, 0);
    }
    let counted = votes.voters();
    let uncounted = rivals(standing, kind).map(|rival| (rival.signers().without(counted), rival.statement().digest));
    if let Some((voters, other)) = uncounted.max_by_key(|(voters, _)| voters.count())
        && voters.count() > 0
    {
        let n = voters.count().to_string();
        let request = standing.request.map(name_of).unwrap_or_default();
        let args = [("n", &*n), ("nodes", &*frame.list(voters)), ("other", &*name_of(other)), ("request", &*request)];
        return frame.say("says.rivals", &args);
    }
    let key = if kind == Kind::Prepare { "says.needs-prepare" } else { "says.needs-commit" };
    fill_in(frame, key, name, standing.request, missing)
}

/// A replica's card for screen readers: the voters of each phase that has any, and what the replica still needs.
pub(super) fn describe(frame: &Frame<'_>, standing: &SlotStatus<'_>) -> String {
    let mut text = String::new();
    for kind in [Kind::Prepare, Kind::Commit] {
        let votes = Votes::new(frame, standing, kind);
        if votes.cast.is_empty() {
            continue;
        }
        let count = frame.say("count.long", &[("n", &votes.cast.len().to_string()), ("all", &votes.needed.to_string())]);
        text += &format!("{}: {count} ({}). ", votes.name, frame.list(votes.voters()));
    }
    text + &sentence(frame, standing)
}
