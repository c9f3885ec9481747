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
    /// The least width of a wide column, and the one at which all words fit.
    wide: [f64; 2],
}

impl Widths {
    /// The width that each wide column can have.
    fn share(&self, columns: &[Column]) -> f64 {
        let wide = columns.iter().filter(|column| column.is_wide).count();
        (self.width - self.narrow * (columns.len() - wide) as f64) / wide as f64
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
        let is_narrow = stage.width < 600.0;
        let names = if is_narrow { 48.0 } else { (stage.width * 0.155).floor().clamp(98.0, 124.0) };
        let (narrow, wide) = if is_narrow { (40.0, [44.0, 52.0]) } else { (44.0, [66.0, 92.0]) };
        let mut room = Widths { width: stage.width - names, narrow, wide };
        // The first request's four blocks fill the picture, so that their jobs can be read.
        // That starts with the second block, because four columns would give away a prediction of their number.
        let is_first_request =
            rows.is_none() && matches!(frame.blocks.views_before(u64::MAX).next(), Some(2..=4)) && frame.newest_view() <= 5;
        let columns = match whole_chain(frame).filter(|all| room.share(all) < wide[1] && SLIM * all.len() as f64 <= room.width) {
            _ if is_first_request => {
                room.narrow = if is_narrow { SLIM } else { narrow.max(room.width * 0.06) };
                with_folds(frame, &(1..=4).collect())
            }
            Some(all) => {
                room.narrow = if room.share(&all) < narrow + 4.0 { SLIM } else { narrow };
                all
            }
            None => columns(frame, reasons, &room),
        };
        let placed = place(frame, &columns);
        let lanes = placed.iter().map(|placed| placed.lane + 1).max().unwrap_or(1);

        // Every part gets its least height, and then the same share of what it could use beyond that. Two lanes and two reasons
        // are set aside if they fit, so that the picture rarely jumps.
        let lanes = if stage.height < 320.0 || rows.is_none() { lanes } else { lanes.max(2) };
        let lines = if stage.height < 260.0 { 1 } else { 2 };
        // A short stage explains the pins only if they have no words beside them.
        let needs_key = !frame.options.is_short() || is_narrow || room.share(&columns) < 78.0;
        let key = if rows.is_some() && needs_key && stage.height >= 230.0 { 20.0 } else { 0.0 };
        // Without pins, blocks are higher and a callout has room below the reasons.
        let (lane, spare) = if rows.is_some() { (96.0, 0) } else { (170.0, 1) };
        let parts = [
            (1, 30.0, 44.0),
            (lanes, 22.0, lane),
            (lines, 23.0, 36.0),
            (spare, 40.0, 110.0),
            (rows.unwrap_or(1), LETTERED, 38.0),
        ];
        let [least, most] = [0, 1].map(|end| parts.iter().map(|(n, low, high)| *n as f64 * [low, high][end]).sum::<f64>());
        let share = ((stage.height - key - least) / (most - least)).clamp(0.0, 1.0);
        let [head, tree, lines_height, spare, rows] = parts.map(|(n, low, high)| n as f64 * (low + (high - low) * share));
        let squeeze = ((stage.height - key - head - lines_height - spare) / (tree + rows)).clamp(0.01, 1.0);

        let (head, rest) = stage.split_top(head);
        let (tree, rest) = rest.split_top(tree * squeeze);
        let height = lines_height / lines as f64;
        let reasons = (0..lines).map(|n| Area { top: rest.top + height * n as f64, height, ..rest }).collect();
        let (rows, rest) = rest.split_top(lines_height + spare).1.split_top(rows * squeeze);
        let key = (key > 0.0).then_some(Area { top: rest.top + 4.0, height: key - 4.0, ..rest });
        Layout { is_narrow, columns, placed, names, head, tree, reasons, rows, key, lanes, room }
    }

    /// Only the heads and the blocks of the newest views, in a strip of this height. A strip that is high enough has a line for one
    /// reason.
    pub(super) fn strip(frame: &Frame<'_>, reasons: &[Reason], height: f64) -> Layout {
        let stage = Area { left: MARGIN, top: MARGIN, width: frame.options.width - 2.0 * MARGIN, height: height - MARGIN };
        let is_narrow = stage.width < 600.0;
        let names = 48.0;
        let wide = if is_narrow { [44.0, 52.0] } else { [92.0, 108.0] };
        let room = Widths { width: stage.width - names, narrow: 44.0, wide };
        let columns = columns(frame, reasons, &room);
        let placed = place(frame, &columns);
        let lanes = placed.iter().map(|placed| placed.lane + 1).max().unwrap_or(1);
        let (head, below) = stage.split_top(30.0);
        let (tree, line) = below.split_top(below.height - if height >= STRIP_WITH_REASON { 23.0 } else { 0.0 });
        let reasons = if line.height > 0.0 { vec![line] } else { Vec::new() };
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
        let (column, lane) = (self.column_of(placed.block.id.view), self.tree.height / self.lanes as f64);
        let (top, height) = (self.tree.top + lane * (placed.lane as f64 + 0.1), lane * 0.8);
        let left = column.left + if placed.block.id == genesis() { 0.0 } else { self.gutter() };
        Area { left, top, width: column.right() - self.gutter() - left, height }
    }

    pub(super) fn find(&self, id: BlockId) -> Option<&Placed> {
        self.placed.iter().find(|placed| placed.block.id == id)
    }
}

/// The column that contains a view; the last one for a later view.
pub(super) fn index_of(columns: &[Column], view: u64) -> usize {
    columns.partition_point(|column| column.last < view).min(columns.len() - 1)
}

/// The columns for all blocks, if they are few. Rivals and conflicts need wider columns for their names.
fn whole_chain(frame: &Frame<'_>) -> Option<Vec<Column>> {
    let views = sorted::set_of(frame.blocks.views_before(u64::MAX).take(WHOLE_MAX + 1).chain([frame.newest_view()]));
    let is_plain = frame.conflict.is_none() && views.iter().all(|view| frame.blocks.of_view(*view).len() <= 1);
    (is_plain && views.len() <= WHOLE_MAX).then(|| with_folds(frame, &views))
}

/// Chooses the views that get a column: first those that the reasons and the newest request need, then the newest that fit.
fn columns(frame: &Frame<'_>, reasons: &[Reason], room: &Widths) -> Vec<Column> {
    let newest = frame.newest_view();
    let recent = || frame.blocks.views_before(newest + 1).take(NEWEST_MAX);
    let request = recent().find(|view| frame.blocks.of_view(*view).iter().any(|block| block.id.digest.request.is_some()));
    let mut views = sorted::set_of(std::iter::once(newest));
    let mut add = |view: u64, width: f64| {
        if views.insert(view) && room.share(&with_folds(frame, &views)) < width {
            views.remove(&view);
        }
        views.contains(&view)
    };
    let [least, ample] = room.wide;
    reasons.iter().flat_map(|reason| reason.views.iter().copied()).chain(request).for_each(|view| _ = add(view, least));
    // Spare room shows the views to come, so that the first blocks of a run keep their places.
    _ = recent().chain((newest + 1..).take(NEWEST_MAX)).all(|view| add(view, ample));
    with_folds(frame, &views)
}

/// A column for each of these views, and one for each range before them.
fn with_folds(frame: &Frame<'_>, views: &BTreeSet<u64>) -> Vec<Column> {
    let (mut columns, mut first) = (Vec::new(), 0);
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
    let root = SeenBlock { id: genesis(), parent: genesis(), letter: 'a', voters: Signers::default(), is_certified: true };
    let views = columns.iter().filter(|column| !column.hides_blocks).map(|column| column.first);
    let blocks = views.flat_map(|view| (view == 0).then_some(&root).into_iter().chain(frame.blocks.of_view(view)));
    let mut blocks: Vec<(bool, SeenBlock)> = blocks.map(|block| (frame.is_dead(block.id), *block)).collect();
    sorted::sort_by_key(&mut blocks, |(is_dead, _)| *is_dead);

    // For each lane, a bit for each column that is taken.
    let (mut placed, mut lanes) = (Vec::<Placed>::new(), vec![0_u128; blocks.len()]);
    for (is_dead, block) in blocks {
        let parent = placed.iter().find(|other| other.block.id == block.parent);
        let ancestor = parent.or_else(|| placed.iter().rfind(|other| descends(frame, block.id, other.block.id)));
        let own = index_of(columns, block.id.view);
        let from = ancestor.map_or(index_of(columns, block.parent.view), |it| index_of(columns, it.block.id.view) + 1);
        let needed = (from.min(own)..=own).fold(0, |bits, column| bits | 1 << column);
        let lane = ancestor.map(|it| it.lane).into_iter().chain(0..lanes.len()).find(|lane| lanes[*lane] & needed == 0);
        let (lane, ancestor) = (lane.unwrap_or(0), ancestor.map(|it| it.block.id));
        lanes[lane] |= needed;
        placed.push(Placed { block, is_dead, ancestor, lane });
    }
    placed
}

/// Whether a replica holds a block on top of an older one that it has committed.
fn descends(frame: &Frame<'_>, id: BlockId, older: BlockId) -> bool {
    older.view < id.view && frame.faces().any(|face| has_committed(face, older) && face.tree.get(id).is_some())
}
