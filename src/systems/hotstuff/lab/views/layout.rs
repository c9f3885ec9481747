//! The columns of views, the lanes of branches, and the heights of the picture's parts.

use super::frame::{Frame, has_committed};
use super::reasons::Reason;
use crate::core::block::{BlockId, genesis};
use netsplit_base::sorted;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::layout::ViewOptions;
use netsplit_pbft::byzantine::core::signature::Signers;
use netsplit_pbft::byzantine::journal::blocks::SeenBlock;
use std::collections::BTreeSet;

const MARGIN: f64 = 6.0;
/// The greatest number of views that are shown only because they are new.
const NEWEST_MAX: usize = 16;
/// The greatest number of blocks in a chain that is shown whole, and the least width of its columns.
const WHOLE_MAX: usize = 10;
const SLIM: f64 = 20.0;
/// The least height of a strip with a line for a reason.
const STRIP_WITH_REASON: f64 = 90.0;
/// The least heights of the columns' heads and of a reason's line.
const HEAD: f64 = 30.0;
const REASON: f64 = 23.0;
/// The least height of a lane whose blocks have labels.
const LANE_MIN: f64 = 18.0;
/// The width below which a stage is narrow.
const NARROW: f64 = 600.0;
/// The least height of a row with words in it.
pub(super) const LETTERED: f64 = 15.0;

/// One view, or several that are folded.
#[derive(Clone, Copy)]
pub(super) struct Column {
    pub(super) first: u64,
    pub(super) last: u64,
    /// Whether its views have blocks that are left out.
    pub(super) hides_blocks: bool,
    /// False for a gap, for hidden blocks and for the genesis block.
    is_wide: bool,
}

/// The width that the columns share, and the widths that they need.
struct Widths {
    width: f64,
    narrow: f64,
    /// The least width of a wide column.
    least: f64,
    /// The width of a wide column at which all words fit.
    ample: f64,
}

impl Widths {
    /// Adds a view to those with a column, unless a wide column would then have less than `width`. Returns whether it has one.
    fn admit(&self, frame: &Frame<'_>, views: &mut BTreeSet<u64>, view: u64, width: f64) -> bool {
        if views.insert(view) && self.share(&with_folds(frame, views)) < width {
            views.remove(&view);
        }
        views.contains(&view)
    }

    /// The width that each wide column can have.
    fn share(&self, columns: &[Column]) -> f64 {
        let wide = columns.iter().filter(|column| column.is_wide).count();
        (self.width - self.narrow * (columns.len() - wide) as f64) / wide as f64
    }
}

/// Equal rows of the picture, each with its least height and the greatest that it can use.
#[derive(Clone, Copy)]
struct Part {
    count: usize,
    least: f64,
    most: f64,
}

impl Part {
    /// The height of all rows if each gets this share, from 0 to 1, of what it could use beyond its least height.
    fn height(self, share: f64) -> f64 {
        self.count as f64 * (self.least + (self.most - self.least) * share)
    }
}

/// The heights of the picture's parts, from top to bottom.
struct Heights {
    head: f64,
    tree: f64,
    reasons: f64,
    /// The room for a callout.
    spare: f64,
    rows: f64,
}

impl Heights {
    /// Every part gets its least height, and then the same share of what it could use beyond that. If the least heights are too
    /// much, the tree and the rows shrink.
    fn within(height: f64, lanes: usize, lines: usize, rows: Option<usize>) -> Heights {
        // Without pins, blocks are higher and a callout has room below the reasons.
        let has_pins = rows.is_some();
        let parts = [
            Part { count: 1, least: HEAD, most: 44.0 },
            Part { count: lanes, least: 22.0, most: if has_pins { 96.0 } else { 170.0 } },
            Part { count: lines, least: REASON, most: 36.0 },
            Part { count: usize::from(!has_pins), least: 40.0, most: 110.0 },
            Part { count: rows.unwrap_or(1), least: LETTERED, most: 38.0 },
        ];
        let least: f64 = parts.iter().map(|part| part.height(0.0)).sum();
        let most: f64 = parts.iter().map(|part| part.height(1.0)).sum();
        let share = ((height - least) / (most - least)).clamp(0.0, 1.0);
        let [head, tree, reasons, spare, rows] = parts.map(|part| part.height(share));
        let squeeze = ((height - head - reasons - spare) / (tree + rows)).clamp(0.01, 1.0);
        Heights { head, tree: tree * squeeze, reasons, spare, rows: rows * squeeze }
    }
}

/// A visible block and its place.
pub(super) struct Placed {
    pub(super) block: SeenBlock,
    pub(super) is_dead: bool,
    /// Its newest visible ancestor.
    pub(super) ancestor: Option<BlockId>,
    lane: usize,
}

pub(super) struct Layout {
    pub(super) is_narrow: bool,
    pub(super) columns: Vec<Column>,
    pub(super) placed: Vec<Placed>,
    /// The width of the replicas' names, left of the columns.
    pub(super) names: f64,
    pub(super) head: Area,
    pub(super) tree: Area,
    /// A line for each reason that has room.
    pub(super) reasons: Vec<Area>,
    pub(super) rows: Area,
    /// The line that explains the pins, if it has room.
    pub(super) key: Option<Area>,
    lanes: usize,
    room: Widths,
}

pub(super) fn rows_that_fit(options: &ViewOptions) -> usize {
    (options.height * 0.33 / LETTERED) as usize
}

impl Layout {
    /// `rows` is the number of rows with pins. Without them, the replicas share one line.
    pub(super) fn new(frame: &Frame<'_>, reasons: &[Reason], rows: Option<usize>) -> Layout {
        let stage = Area { left: 0.0, top: 0.0, width: frame.options.width, height: frame.options.height }.inset(MARGIN);
        let is_narrow = stage.width < NARROW;
        let names = if is_narrow { 48.0 } else { (stage.width * 0.155).floor().clamp(98.0, 124.0) };
        let width = stage.width - names;
        let mut room = if is_narrow {
            Widths { width, narrow: 40.0, least: 44.0, ample: 52.0 }
        } else {
            Widths { width, narrow: 44.0, least: 66.0, ample: 92.0 }
        };
        let columns = if rows.is_none() && is_at_first_request(frame) {
            room.narrow = if is_narrow { SLIM } else { room.narrow.max(width * 0.06) };
            with_folds(frame, &(1..=4).collect())
        } else if let Some(all) = whole_chain(frame, &room) {
            if room.share(&all) < room.narrow + 4.0 {
                room.narrow = SLIM;
            }
            all
        } else {
            columns(frame, reasons, &room)
        };
        let placed = place(frame, &columns);

        // Two lanes and two reasons are set aside if they fit, so that the picture rarely jumps.
        let lanes_min = if stage.height < 320.0 || rows.is_none() { 1 } else { 2 };
        let lanes = lane_count(&placed).max(lanes_min);
        let lines = if stage.height < 260.0 { 1 } else { 2 };
        // A short stage explains the pins only if they have no words beside them.
        let needs_key = !frame.options.is_short() || is_narrow || room.share(&columns) < 78.0;
        let has_key = rows.is_some() && needs_key && stage.height >= 230.0;
        let key_height = if has_key { 20.0 } else { 0.0 };
        let heights = Heights::within(stage.height - key_height, lanes, lines, rows);

        let (head, rest) = stage.split_top(heights.head);
        let (tree, rest) = rest.split_top(heights.tree);
        let line = heights.reasons / lines as f64;
        let reasons = (0..lines).map(|n| Area { top: rest.top + line * n as f64, height: line, ..rest }).collect();
        let (_, rest) = rest.split_top(heights.reasons + heights.spare);
        let (rows, rest) = rest.split_top(heights.rows);
        let key = has_key.then_some(Area { top: rest.top + 4.0, height: key_height - 4.0, ..rest });
        Layout { is_narrow, columns, placed, names, head, tree, reasons, rows, key, lanes, room }
    }

    /// Only the heads and the blocks of the newest views, in a strip of this height. A strip that is high enough has a line for one
    /// reason.
    pub(super) fn strip(frame: &Frame<'_>, reasons: &[Reason], height: f64) -> Layout {
        let stage = Area { left: MARGIN, top: MARGIN, width: frame.options.width - 2.0 * MARGIN, height: height - MARGIN };
        let is_narrow = stage.width < NARROW;
        let names = 48.0;
        let width = stage.width - names;
        let mut room = if is_narrow {
            Widths { width, narrow: 44.0, least: 44.0, ample: 52.0 }
        } else {
            Widths { width, narrow: 44.0, least: 92.0, ample: 108.0 }
        };
        let has_reason = height >= STRIP_WITH_REASON;
        let (head, below) = stage.split_top(HEAD);
        let (tree, line) = below.split_top(below.height - if has_reason { REASON } else { 0.0 });
        // Wider columns fold more of the old views away, and with them the branches that leave a block no height for its label.
        let (columns, placed) = loop {
            let columns = columns(frame, reasons, &room);
            let placed = place(frame, &columns);
            if LANE_MIN * lane_count(&placed) as f64 <= tree.height || room.ample >= width {
                break (columns, placed);
            }
            room.ample *= 1.25;
        };
        let lanes = lane_count(&placed);
        let reasons = if has_reason { vec![line] } else { Vec::new() };
        Layout { is_narrow, columns, placed, names, head, tree, reasons, rows: tree, key: None, lanes, room }
    }

    /// The column with this index, from the head down to the last row.
    pub(super) fn column(&self, index: usize) -> Area {
        let wide = self.room.share(&self.columns);
        let width = |column: &Column| if column.is_wide { wide } else { self.room.narrow };
        let left = self.head.left + self.names + self.columns[..index].iter().map(width).sum::<f64>();
        Area { left, width: width(&self.columns[index]), ..self.head.union(self.rows) }
    }

    pub(super) fn column_of(&self, view: u64) -> Area {
        self.column(index_of(&self.columns, view))
    }

    /// Half the space between the blocks of two columns.
    pub(super) fn gutter(&self) -> f64 {
        (self.room.share(&self.columns) * 0.08).max(3.0)
    }

    pub(super) fn block(&self, placed: &Placed) -> Area {
        let column = self.column_of(placed.block.id.view);
        let lane = self.tree.height / self.lanes as f64;
        let top = self.tree.top + lane * (placed.lane as f64 + 0.1);
        let left = column.left + if placed.block.id == genesis() { 0.0 } else { self.gutter() };
        Area { left, top, width: column.right() - self.gutter() - left, height: lane * 0.8 }
    }

    pub(super) fn find(&self, id: BlockId) -> Option<&Placed> {
        self.placed.iter().find(|placed| placed.block.id == id)
    }
}

/// The column that contains a view; the last one for a later view.
pub(super) fn index_of(columns: &[Column], view: u64) -> usize {
    columns.partition_point(|column| column.last < view).min(columns.len() - 1)
}

/// Whether the first request's four blocks fill the picture, so that their jobs can be read. That starts with the second block,
/// because four columns would give away a prediction of their number.
fn is_at_first_request(frame: &Frame<'_>) -> bool {
    let newest_block = frame.blocks.views_before(u64::MAX).next();
    matches!(newest_block, Some(2..=4)) && frame.newest_view() <= 5
}

/// The columns for all blocks, if they are few and fill the room. Rivals and conflicts need wider columns for their names.
fn whole_chain(frame: &Frame<'_>, room: &Widths) -> Option<Vec<Column>> {
    let views = sorted::set_of(frame.blocks.views_before(u64::MAX).take(WHOLE_MAX + 1).chain([frame.newest_view()]));
    let has_rivals = views.iter().any(|view| frame.blocks.of_view(*view).len() > 1);
    if frame.conflict.is_some() || has_rivals || views.len() > WHOLE_MAX {
        return None;
    }
    let all = with_folds(frame, &views);
    let fills_room = room.share(&all) < room.ample;
    let fits = SLIM * all.len() as f64 <= room.width;
    if fills_room && fits { Some(all) } else { None }
}

/// Chooses the views that get a column: first those that the reasons and the newest request need, then the newest that fit.
fn columns(frame: &Frame<'_>, reasons: &[Reason], room: &Widths) -> Vec<Column> {
    let newest = frame.newest_view();
    let recent = || frame.blocks.views_before(newest + 1).take(NEWEST_MAX);
    let mut views = sorted::set_of(std::iter::once(newest));
    for reason in reasons {
        for &view in &reason.views {
            room.admit(frame, &mut views, view, room.least);
        }
    }
    if let Some(view) = recent().find(|view| has_request(frame, *view)) {
        room.admit(frame, &mut views, view, room.least);
    }
    // Spare room shows the views to come, so that the first blocks of a run keep their places.
    let coming = (newest + 1..).take(NEWEST_MAX);
    for view in recent().chain(coming) {
        if !room.admit(frame, &mut views, view, room.ample) {
            break;
        }
    }
    with_folds(frame, &views)
}

fn has_request(frame: &Frame<'_>, view: u64) -> bool {
    frame.blocks.of_view(view).iter().any(|block| block.id.digest.request.is_some())
}

/// A column for each of these views, and one for each range before them.
fn with_folds(frame: &Frame<'_>, views: &BTreeSet<u64>) -> Vec<Column> {
    let mut columns = Vec::new();
    let mut first = 0;
    for &view in views {
        if view > first {
            let has_blocks = frame.blocks.views_before(view).next().unwrap_or(0) >= first;
            let hides_blocks = has_blocks && view > first + 1;
            columns.push(Column { first, last: view - 1, hides_blocks, is_wide: has_blocks && !hides_blocks && first > 0 });
        }
        columns.push(Column { first: view, last: view, hides_blocks: false, is_wide: true });
        first = view + 1;
    }
    columns
}

/// Gives each visible block its ancestor's lane, or else the first one in which its arrow has room. Dead branches come last.
fn place(frame: &Frame<'_>, columns: &[Column]) -> Vec<Placed> {
    let blocks = visible_blocks(frame, columns);
    // For each lane, a bit for each column that is taken.
    let mut taken = vec![0_u128; blocks.len()];
    let mut placed = Vec::new();
    for is_dead in [false, true] {
        for block in &blocks {
            if frame.is_dead(block.id) != is_dead {
                continue;
            }
            let ancestor = newest_ancestor(frame, &placed, block);
            let needed = spanned_columns(columns, block, ancestor);
            let lane = match ancestor {
                Some(ancestor) if taken[ancestor.lane] & needed == 0 => ancestor.lane,
                _ => taken.iter().position(|bits| bits & needed == 0).unwrap_or(0),
            };
            taken[lane] |= needed;
            let ancestor = ancestor.map(|ancestor| ancestor.block.id);
            placed.push(Placed { block: *block, is_dead, ancestor, lane });
        }
    }
    placed
}

/// The blocks that have a column, oldest first.
fn visible_blocks(frame: &Frame<'_>, columns: &[Column]) -> Vec<SeenBlock> {
    let root = SeenBlock { id: genesis(), parent: genesis(), letter: 'a', voters: Signers::default(), is_certified: true };
    let mut blocks = Vec::new();
    for column in columns.iter().filter(|column| !column.hides_blocks) {
        if column.first == 0 {
            blocks.push(root);
        }
        blocks.extend_from_slice(frame.blocks.of_view(column.first));
    }
    blocks
}

/// A block's parent or, if that is hidden, its newest ancestor among the placed blocks.
fn newest_ancestor<'a>(frame: &Frame<'_>, placed: &'a [Placed], block: &SeenBlock) -> Option<&'a Placed> {
    let parent = placed.iter().find(|other| other.block.id == block.parent);
    parent.or_else(|| placed.iter().rfind(|other| descends(frame, block.id, other.block.id)))
}

/// A bit for each column that a block and its arrow take.
fn spanned_columns(columns: &[Column], block: &SeenBlock, ancestor: Option<&Placed>) -> u128 {
    let own = index_of(columns, block.id.view);
    let arrow_end = match ancestor {
        Some(ancestor) => index_of(columns, ancestor.block.id.view) + 1,
        None => index_of(columns, block.parent.view),
    };
    let mut bits = 0;
    for column in arrow_end.min(own)..=own {
        bits |= 1 << column;
    }
    bits
}

fn lane_count(placed: &[Placed]) -> usize {
    placed.iter().map(|placed| placed.lane + 1).max().unwrap_or(1)
}

/// Whether a replica holds a block on top of an older one that it has committed.
fn descends(frame: &Frame<'_>, id: BlockId, older: BlockId) -> bool {
    older.view < id.view && frame.faces().any(|face| has_committed(face, older) && face.tree.get(id).is_some())
}
