//! The brackets below the tree. They say why a block is committed, why the next one is not, or that two commits conflict.

use super::frame::Frame;
use super::layout::Layout;
use crate::base::sorted;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::scene::{Anchor, Dash, Role, Shape};
use crate::drawing::sheet::Sheet;
use crate::systems::byzantine::journal::blocks::SeenBlock;
use crate::systems::hotstuff::core::block::BlockId;

/// The factor by which a long bold line can be wider than its estimate.
const SLACK: f64 = 1.04;

pub(super) struct Reason {
    /// The views that it is about, in ascending order. The bracket spans them.
    pub(super) views: Vec<u64>,
    /// The whole sentence, and a short one.
    pub(super) texts: [String; 2],
    kind: Kind,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Conflict,
    Committed,
    Waiting,
}

impl Reason {
    fn new(frame: &Frame<'_>, kind: Kind, views: Vec<u64>, key: &str, args: &[(&str, &str)]) -> Reason {
        Reason { views, texts: [frame.say(key, args), frame.say(&format!("{key}.short"), args)], kind }
    }
}

/// The reasons, the most important first. A commit comes before a wait until a later block has a certificate.
pub(super) fn find(frame: &Frame<'_>) -> Vec<Reason> {
    let mut reasons: Vec<Reason> = frame.roots().filter_map(|root| committed(frame, root)).collect();
    let newest = frame.honest.iter().map(|replica| replica.position.highest.statement().view).max().unwrap_or(0);
    let fresh = reasons.iter().filter(|reason| reason.views.last() >= Some(&newest)).count();
    reasons.splice(fresh..fresh, waiting(frame).filter(|_| frame.conflict.is_none()));
    reasons.splice(0..0, conflict(frame));
    reasons.extend(reasons.first().filter(|_| reasons.len() == 1).and_then(|reason| skipped(frame, reason.views[0])));
    reasons
}

/// Explains a gap before the first view of a leader.
fn skipped(frame: &Frame<'_>, view: u64) -> Option<Reason> {
    let before = frame.blocks.views_before(view).next().filter(|before| before + 1 < view)?;
    let [last, old, new] = [before, view - 1, view].map(|view| frame.name(frame.config.leader(view)));
    let args = [("old", &*old), ("new", &new), ("n", &view.to_string())];
    (last == old && old != new).then(|| Reason::new(frame, Kind::Waiting, vec![before, view], "skipped", &args))
}

fn conflict(frame: &Frame<'_>) -> Option<Reason> {
    let mut sides = frame.conflict?;
    sorted::sort_by_key(&mut sides, |(replica, block)| (block.view, replica.id()));
    let [one, other] = sides.map(|(replica, id)| [frame.name(replica.id()), frame.block_name(id), frame.content(id)]);
    let names = ["node", "block", "content", "other", "rival", "instead"];
    let args: Vec<(&str, &str)> = names.into_iter().zip(one.iter().chain(&other).map(String::as_str)).collect();
    Some(Reason::new(frame, Kind::Conflict, sides.map(|(_, id)| id.view).into(), "conflict", &args))
}

/// Finds the certified blocks that have committed `root` by the rule in force.
fn committed(frame: &Frame<'_>, root: BlockId) -> Option<Reason> {
    let proof = |third: &SeenBlock| {
        let first = frame.blocks.get(third.parent)?.parent;
        let chain = [first, third.parent, third.id];
        let index = frame.config.rules.committed_block(chain.map(|block| block.view))?;
        (third.is_certified && chain[index] == root).then(|| chain[index..].iter().map(|block| block.view).collect())
    };
    let has_ancestors = frame.blocks.get(root)?.parent.view > 0;
    let views: Vec<u64> = (root.view..=frame.newest_view()).flat_map(|view| frame.blocks.of_view(view)).find_map(proof)?;
    let key = match views[..] {
        [_, _] => "committed.two",
        [first, _, third] if third > first + 2 => "committed.gap",
        _ if has_ancestors => "committed.ancestors",
        _ => "committed",
    };
    Some(Reason::new(frame, Kind::Committed, views, key, &[("block", &frame.block_name(root))]))
}

/// Says what the next commit on the newest branch lacks, if a request on that branch waits for it.
fn waiting(frame: &Frame<'_>) -> Option<Reason> {
    let (tip, root, rules) = (frame.tip()?, frame.roots().next()?, frame.config.rules);
    let open: Vec<&SeenBlock> = frame.blocks.chain(tip.id).take_while(|block| block.id.view > root.view).collect();
    open.iter().find(|block| block.id.digest.request.is_some())?;
    // A broken rule can allow gaps, or be content with two blocks.
    let allows_gaps = rules.committed_block([1, 3, 5]).is_some();
    let length = 3 - rules.committed_block([1, 2, 3])?;
    let unbroken = open.chunk_by(|child, parent| allows_gaps || parent.id.view + 1 == child.id.view).next()?;
    let chain = &unbroken[unbroken.len().saturating_sub(length)..];
    let first = chain.last()?;
    let views = chain.iter().rev().map(|block| block.id.view).chain(chain[0].id.view + 1..).take(length).collect();
    let missing = length - chain.iter().filter(|block| block.is_certified).count();
    let key = match missing {
        0 => "waiting.unknown",
        _ if unbroken.len() < open.len() => "waiting.gap",
        _ => "waiting",
    };
    let [block, parent, n] = [frame.block_name(first.id), frame.block_name(first.parent), missing.to_string()];
    Some(Reason::new(frame, Kind::Waiting, views, key, &[("block", &block), ("parent", &parent), ("n", &n)]))
}

pub(super) fn draw(sheet: &mut Sheet, reasons: &[Reason], layout: &Layout) {
    for (reason, area) in reasons.iter().zip(&layout.reasons) {
        let (role, width, dash) = match reason.kind {
            Kind::Conflict => (Role::Violated, 2.5, Dash::Solid),
            Kind::Committed => (Role::Ink, 2.0, Dash::Solid),
            Kind::Waiting => (Role::Muted, 1.5, Dash::Dashed),
        };
        let Some(span) = reason.views.iter().map(|view| layout.column_of(*view)).reduce(Area::union) else { continue };
        let (left, right) = (span.left + 5.0, span.right() - 5.0);
        let (top, y) = (area.top + 1.0, area.top + area.height * 0.25);
        let corners = [(left, top), (left, y), (right, y), (right, top)];
        sheet.push(Shape::polyline(corners.map(|(x, y)| Point::new(x, y)).into()).stroked(role, width, dash));

        let size = if area.height >= 32.0 && !layout.is_narrow { 14.0 } else { 12.0 };
        let [long, short] = reason.texts.each_ref().map(|text| Label::new(text, size, role));
        let [long, short] = [long, short].map(|label| if reason.kind == Kind::Waiting { label } else { label.bold() });
        let label = if long.width() * SLACK <= area.width { long } else { short.within(area.width) };
        let half = (label.width() * SLACK).min(area.width) / 2.0;
        let x = left.midpoint(right).min(area.right() - half).max(area.left + half);
        let at = Point::new(x, y.midpoint(area.bottom()));
        sheet.write(&label, at, Anchor::Middle);
    }
}
