//! Two requests for one number, neither with a quorum, in a cluster whose honest replicas alone are too few for one.
//!
//! Its tally shows why a smaller quorum is no way out: the votes for the two requests share only traitors.

use crate::byzantine::core::signature::{Digest, Kind, Signers};
use crate::views::frame::{Frame, hue_of, name_of};
use crate::views::replicas::story::Story;
use crate::views::standing::{SlotStatus, Stage};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::tally::{Count, Mark, Quorum, Tally};

/// The votes that one honest replica counts for the request that it has accepted, including the primary's proposal.
struct Support {
    request: Digest,
    voters: Signers,
}

pub(super) fn tally(frame: &Frame<'_>, story: &Story<'_>) -> Option<Tally> {
    let honest = Vec::from_iter(story.standings.iter().filter(|standing| !frame.world.is_traitor(standing.node)));
    if honest.len() >= frame.config.quorum() || story.change.is_some() || story.dispute.is_some() {
        return None;
    }
    let mut supports = honest.iter().filter_map(|standing| support(standing));
    let one = supports.next()?;
    let other = supports.find(|other| other.request != one.request)?;
    let shared = one.voters.without(one.voters.without(other.voters));
    let size = one.voters.count().min(other.voters.count());
    if size < honest.len() || shared.count() == 0 || !shared.iter().all(|node| frame.world.is_traitor(node)) {
        return None;
    }
    let args: [(&str, &str); 3] =
        [("size", &size.to_string()), ("n", &shared.count().to_string()), ("nodes", &frame.list(shared))];
    Some(Tally {
        names: frame.config.group.ids().map(|node| frame.name(node)).collect(),
        upper: row(frame, &one),
        lower: Some(row(frame, &other)),
        remark: frame.say("dilemma", &args),
        short_remark: String::new(),
    })
}

fn support(standing: &SlotStatus<'_>) -> Option<Support> {
    if standing.stage != Stage::Accepted {
        return None;
    }
    let slot = standing.slot?;
    let primary = Signers::only(slot.proposal.as_ref()?.signature.signer());
    Some(Support { request: standing.request?, voters: standing.replica?.voters(slot, Kind::Prepare).with(primary) })
}

fn row(frame: &Frame<'_>, support: &Support) -> Quorum {
    let request = name_of(support.request);
    Quorum {
        title: frame.say("dilemma.votes", &[("request", &request)]),
        count: Count::bare(support.voters.count()),
        hue: hue_of(support.request),
        value: Some(request),
        marks: frame.config.group.ids().map(|node| if support.voters.contains(node) { Mark::In } else { Mark::Out }).collect(),
    }
}
