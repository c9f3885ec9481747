//! Why a quorum has its size: the arithmetic of 3f + 1, and the replicas that two quorums share.

use super::NARROW;
use crate::byzantine::core::signature::{Kind, Signers};
use crate::views::frame::Frame;
use crate::views::replicas::story::Story;
use crate::views::standing::SlotStatus;
use netsplit_base::NodeId;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::label::{Label, fitting};
use netsplit_drawing::scene::{Anchor, Role};
use netsplit_drawing::sheet::Sheet;

/// The greatest height of a formula's box, pixels.
const BOX_HEIGHT: f64 = 84.0;

/// Fills the empty lanes of an unused cluster with its sizes, if they are 3f + 1 and 2f + 1. Each has the id `size:NAME`.
pub(super) fn draw_sizes(sheet: &mut Sheet, frame: &Frame<'_>, area: Area) {
    let faulty = usize::from(frame.config.group.tolerated);
    let replicas = usize::from(frame.config.group.replicas);
    let quorum = frame.config.quorum();
    if replicas != 3 * faulty + 1 || quorum != 2 * faulty + 1 || !is_unused(frame) {
        return;
    }
    // The upper lanes stay free for a callout.
    let area = area.split_top(area.height * 0.38).1;
    let pitch = area.height / 3.0;
    let width = area.width * 0.8;
    let height = BOX_HEIGHT.min(pitch * 0.75);
    let sizes = [("faulty", "f", faulty), ("replicas", "3f + 1", replicas), ("quorum", "2f + 1", quorum)];
    for (row, (name, formula, count)) in sizes.into_iter().enumerate() {
        let id = format!("size:{name}");
        if !frame.options.shows(&id) {
            continue;
        }
        let equation = format!("{formula} = {count}");
        let meaning = frame.numbered(&format!("size.{name}"), count as u64);
        let mut labels = vec![Label::new(&equation, 20.0, Role::Ink).bold().line(&meaning, 14.0, Role::Ink)];
        if frame.options.width >= NARROW {
            labels.push(Label::new(format!("{equation} {meaning}"), 15.0, Role::Ink).bold());
        } else {
            labels.push(Label::new(&equation, 16.0, Role::Ink).bold().line(&meaning, 12.0, Role::Ink));
        }
        let Some(label) = fitting(labels, width, height) else { continue };
        let center = area.middle().by(0.0, pitch * (row as f64 - 1.0));
        let panel = Area::around(center, width / 2.0, height / 2.0);
        sheet.panel(panel, Fill::Hollow(Role::Line));
        sheet.write(&label, center, Anchor::Middle);
        sheet.describe(panel, || id, || format!("{equation} {meaning}"));
    }
}

/// Whether there is neither a request nor a traitor yet.
fn is_unused(frame: &Frame<'_>) -> bool {
    let mut clients = (frame.config.group.replicas..frame.nodes.len() as u16).map(NodeId);
    let has_request = clients.any(|client| !frame.run.latest_operations(client).is_empty());
    !has_request && !frame.config.group.ids().any(|node| frame.world.is_traitor(node))
}

/// Names the voters that two different quorums share, while exactly two replicas of an honest cluster are prepared.
pub(super) fn overlap(frame: &Frame<'_>, story: &Story<'_>) -> Option<String> {
    if frame.honest().count() < story.standings.len() {
        return None;
    }
    let prepared = Vec::from_iter(story.standings.iter().filter_map(|standing| Some((standing.node, quorum_of(standing)?))));
    let [(one, first), (other, second)] = prepared[..] else { return None };
    let shared = first.without(first.without(second));
    if shared.count() == 0 || shared == first || shared == second {
        return None;
    }
    Some(frame.say("phase.overlap", &[("one", &frame.name(one)), ("other", &frame.name(other)), ("nodes", &frame.list(shared))]))
}

/// The primary and the backups whose votes have made a replica prepared.
fn quorum_of(standing: &SlotStatus<'_>) -> Option<Signers> {
    let slot = standing.slot.filter(|slot| slot.is_prepared())?;
    let primary = Signers::only(slot.proposal.as_ref()?.signature.signer());
    Some(standing.replica?.voters(slot, Kind::Prepare).with(primary))
}
