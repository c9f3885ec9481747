//! The brackets below the tree. They say why a block is committed, why the next one is not, or that two commits conflict.

use super::frame::Frame;
use super::layout::Layout;
use crate::core::block::BlockId;
use netsplit_base::sorted;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape};
use netsplit_drawing::sheet::Sheet;
use netsplit_pbft::byzantine::journal::blocks::SeenBlock;

/// The factor by which a long bold line can be wider than its estimate.
const SLACK: f64 = 1.04;
/// The distance of a bracket's ends from the edges of its columns, pixels.
const BRACKET_INSET: f64 = 5.0;
/// The part of a reason's row that its bracket takes.
const BRACKET_SHARE: f64 = 0.25;
/// The least height of a row with large text, pixels.
const TALL_ROW: f64 = 32.0;
const LARGE_FONT: f64 = 14.0;
const SMALL_FONT: f64 = 12.0;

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

impl Kind {
    fn color(self) -> Role {
        match self {
            Kind::Conflict => Role::Violated,
            Kind::Committed => Role::Ink,
            Kind::Waiting => Role::Muted,
        }
    }
}

impl Reason {
    fn new(frame: &Frame<'_>, kind: Kind, views: Vec<u64>, key: &str, args: &[(&str, &str)]) -> Reason {
        Reason { views, texts: [frame.say(key, args), frame.say(&format!("{key}.short"), args)], kind }
    }
}

/// The explanations to show below the blocks, the most important first: a conflict, why the newest commits happened, and what the
/// next commit waits for. A single explanation leaves room for one about skipped views.
pub(super) fn find(frame: &Frame<'_>) -> Vec<Reason> {
    let mut reasons: Vec<Reason> = frame.roots().filter_map(|root| committed(frame, root)).collect();
    if let Some(conflict) = conflict(frame) {
        reasons.insert(0, conflict);
    } else if let Some(waiting) = waiting(frame) {
        // A commit is listed before the wait only until a block beyond its chain gets a certificate.
        let certified_view = frame.honest.iter().map(|replica| replica.position.highest.statement().view).max().unwrap_or(0);
        let fresh_commits = reasons.iter().filter(|reason| reason.views.last() >= Some(&certified_view)).count();
        reasons.insert(fresh_commits, waiting);
    }
    if let [only] = &reasons[..]
        && let Some(skipped) = skipped(frame, only.views[0])
    {
        reasons.push(skipped);
    }
    reasons
}

/// Explains a gap just before `view`: the leader of the previous block had its remaining views skipped, and another leader took
/// over. `None` if there is no gap, or if it is not such a change of leader.
fn skipped(frame: &Frame<'_>, view: u64) -> Option<Reason> {
    let last_with_block = frame.blocks.views_before(view).next()?;
    if last_with_block + 1 >= view {
        return None;
    }
    let old_leader = frame.config.leader(view - 1);
    let new_leader = frame.config.leader(view);
    if old_leader == new_leader || old_leader != frame.config.leader(last_with_block) {
        return None;
    }
    let args = [("old", &*frame.name(old_leader)), ("new", &*frame.name(new_leader)), ("n", &*view.to_string())];
    Some(Reason::new(frame, Kind::Waiting, vec![last_with_block, view], "skipped", &args))
}

/// Names two honest replicas that have committed different blocks, the older block first.
fn conflict(frame: &Frame<'_>) -> Option<Reason> {
    let mut sides = frame.conflict?;
    sorted::sort_by_key(&mut sides, |side| (side.block.view, side.replica.id()));
    let [one, other] = sides;
    let args = [
        ("node", &*frame.name(one.replica.id())),
        ("block", &*frame.block_name(one.block)),
        ("content", &*frame.content(one.block)),
        ("other", &*frame.name(other.replica.id())),
        ("rival", &*frame.block_name(other.block)),
        ("instead", &*frame.content(other.block)),
    ];
    Some(Reason::new(frame, Kind::Conflict, vec![one.block.view, other.block.view], "conflict", &args))
}

/// Finds the certified blocks that have committed `root` by the rule in force.
fn committed(frame: &Frame<'_>, root: BlockId) -> Option<Reason> {
    let has_ancestors = frame.blocks.get(root)?.parent.view > 0;
    let mut later_blocks = (root.view..=frame.newest_view()).flat_map(|view| frame.blocks.of_view(view));
    let views = later_blocks.find_map(|block| committing_views(frame, root, block))?;
    let key = match views[..] {
        [_, _] => "committed.two",
        [first, _, third] if third > first + 2 => "committed.gap",
        _ if has_ancestors => "committed.ancestors",
        _ => "committed",
    };
    Some(Reason::new(frame, Kind::Committed, views, key, &[("block", &frame.block_name(root))]))
}

/// The views of the chain of blocks that commits `root`, from `root` to `third`. The commit rule looks at `third`, its parent and
/// its grandparent. `None` if `third` has no certificate, or if the rule does not commit `root` with these three.
fn committing_views(frame: &Frame<'_>, root: BlockId, third: &SeenBlock) -> Option<Vec<u64>> {
    let first = frame.blocks.get(third.parent)?.parent;
    let chain = [first, third.parent, third.id];
    let views = chain.map(|block| block.view);
    let committed_index = frame.config.rules.committed_block(views)?;
    if !third.is_certified || chain[committed_index] != root {
        return None;
    }
    Some(views[committed_index..].to_vec())
}

/// Explains how many certificates the next commit on the newest branch still needs, and in which views. `None` if no uncommitted
/// block on that branch holds a request.
fn waiting(frame: &Frame<'_>) -> Option<Reason> {
    let tip = frame.tip()?;
    let root = frame.roots().next()?;
    // This list and its slices have the newest block first.
    let uncommitted: Vec<&SeenBlock> = frame.blocks.chain(tip.id).take_while(|block| block.id.view > root.view).collect();
    if uncommitted.iter().all(|block| block.id.digest.request.is_none()) {
        return None;
    }

    // A commit needs three certified blocks in consecutive views, but a broken rule may allow gaps or need only two. Sample views
    // reveal which rule is in force: it returns the index of the block that it would commit.
    let rules = frame.config.rules;
    let allows_gaps = rules.committed_block([1, 3, 5]).is_some();
    let needed = 3 - rules.committed_block([1, 2, 3])?;

    // Only the blocks since the last gap count, and the oldest of them commits next.
    let unbroken = uncommitted.chunk_by(|child, parent| allows_gaps || parent.id.view + 1 == child.id.view).next()?;
    let chain = &unbroken[unbroken.len().saturating_sub(needed)..];
    let next_to_commit = chain.last()?;
    let future_views = chain[0].id.view + 1..;
    let views = chain.iter().rev().map(|block| block.id.view).chain(future_views).take(needed).collect();
    let missing = needed - chain.iter().filter(|block| block.is_certified).count();
    let key = if missing == 0 {
        // All certificates exist, but no honest replica has acted on the last one.
        "waiting.unknown"
    } else if unbroken.len() < uncommitted.len() {
        "waiting.gap"
    } else {
        "waiting"
    };
    let block = frame.block_name(next_to_commit.id);
    let parent = frame.block_name(next_to_commit.parent);
    Some(Reason::new(frame, Kind::Waiting, views, key, &[("block", &block), ("parent", &parent), ("n", &missing.to_string())]))
}

/// Draws each reason in its row, as a bracket under the columns of its views with the text below.
pub(super) fn draw(sheet: &mut Sheet, reasons: &[Reason], layout: &Layout) {
    for (index, (reason, row)) in reasons.iter().zip(&layout.reasons).enumerate() {
        let Some(columns) = reason.views.iter().map(|view| layout.column_of(*view)).reduce(Area::union) else { continue };
        let top_left = Point::new(columns.left + BRACKET_INSET, row.top + 1.0);
        let bottom_right = Point::new(columns.right() - BRACKET_INSET, row.top + row.height * BRACKET_SHARE);
        sheet.push(bracket(reason.kind, top_left, bottom_right));

        let size = if row.height >= TALL_ROW && !layout.is_narrow { LARGE_FONT } else { SMALL_FONT };
        let label = label_within(reason, size, row.width);
        // The text is centered under the bracket, as far as the row's edges allow.
        let half_width = (label.width() * SLACK).min(row.width) / 2.0;
        let x = top_left.x.midpoint(bottom_right.x).min(row.right() - half_width).max(row.left + half_width);
        let at = Point::new(x, bottom_right.y.midpoint(row.bottom()));
        sheet.write(&label, at, Anchor::Middle);
        sheet.describe(label.area(at, Anchor::Middle), || format!("reason:{index}"), || reason.texts[0].clone());
    }
}

/// A bracket that opens upward. A more important reason has a thicker line.
fn bracket(kind: Kind, top_left: Point, bottom_right: Point) -> Shape {
    let (line_width, dash) = match kind {
        Kind::Conflict => (2.5, Dash::Solid),
        Kind::Committed => (2.0, Dash::Solid),
        Kind::Waiting => (1.5, Dash::Dashed),
    };
    let bottom_left = Point::new(top_left.x, bottom_right.y);
    let top_right = Point::new(bottom_right.x, top_left.y);
    Shape::polyline(vec![top_left, bottom_left, bottom_right, top_right]).stroked(kind.color(), line_width, dash)
}

/// A reason's whole sentence if that fits the width, and otherwise its short one.
fn label_within(reason: &Reason, size: f64, width: f64) -> Label {
    let [long, short] = reason.texts.each_ref().map(|text| {
        let label = Label::new(text, size, reason.kind.color());
        if reason.kind == Kind::Waiting { label } else { label.bold() }
    });
    if long.width() * SLACK <= width { long } else { short.within(width) }
}
