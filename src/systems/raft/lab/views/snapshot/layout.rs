//! The places of the picture's rows, of the logs' columns and of a snapshot's items.

use super::facts::Facts;
use crate::core::Index;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Text;
use std::ops::Range;

/// The height of the headings and numbers above the source's log.
pub(super) const HEAD: f64 = 36.0;
/// The least width of an item.
const ITEM: f64 = 50.0;

/// The areas of one server.
#[derive(Clone, Copy)]
pub(super) struct Panel {
    pub(super) ground: Area,
    pub(super) node: Area,
    pub(super) log: Area,
    pub(super) snapshot: Area,
}

/// The areas of the picture, from top to bottom.
pub(super) struct Layout {
    pub(super) source: Panel,
    /// The space between the two servers, as wide as their snapshots.
    pub(super) way: Area,
    pub(super) follower: Panel,
    pub(super) others: Area,
    /// True if there is no room to the right of the snapshots.
    pub(super) is_narrow: bool,
    /// The last index of each column, after a leading 0. In a long log, a column can stand for several entries.
    ends: Vec<Index>,
    column: f64,
}

impl Layout {
    pub(super) fn new(facts: &Facts<'_>, options: &ViewOptions) -> Layout {
        let (width, is_narrow) = (options.width.max(200.0), options.width < 600.0);
        let unit = ((options.height - HEAD - 24.0) / 9.2).clamp(8.0, 58.0);
        let (margin, left) = if is_narrow { (2.0, 50.0) } else { (8.0, (width * 0.125).min(140.0)) };
        let across = width - left - 2.0 * margin;
        let mut top = ((options.height - HEAD - 16.0 - 9.2 * unit) / 2.0).max(0.0) + HEAD;
        let rows = [(1.0, 0.0), (1.0, 0.0), (1.4, 4.0), (2.1, 4.0), (1.4, 0.3 * unit), (1.0, 8.0), (1.0, 0.0)];
        let [upper_log, _, upper, way, lower, lower_log, others] = rows.map(|(units, gap)| {
            let row = Area { left, top, width: across, height: units * unit };
            top = row.bottom() + gap;
            row
        });
        let middle = |row| Area { left: left + across * 0.28, width: across * if is_narrow { 0.72 } else { 0.5 }, ..row };
        let whole = |row| Area { left: margin, width: width - 2.0 * margin, ..row };
        let panel = |log: Area, snapshot: Area, above: f64| {
            let both = log.union(snapshot);
            let ground = whole(Area { top: both.top - above, height: both.height + above + 4.0, ..both });
            Panel { ground, node: ground.split_left(left - margin).0, log, snapshot: middle(snapshot) }
        };
        let cell = Text::width_of(&format!("x={}", facts.source.log().last_index().max(10)), Text::LEAST) + 5.0;
        let count = ((across / cell) as usize).clamp(6, 14);
        Layout {
            source: panel(upper_log, upper, HEAD),
            way: middle(way),
            follower: panel(lower_log, lower, 4.0),
            others: whole(others),
            is_narrow,
            ends: column_ends(facts, count),
            column: across / count as f64,
        }
    }

    /// For each column, the index before it and its last index.
    pub(super) fn columns(&self) -> impl Iterator<Item = (Index, Index)> {
        self.ends.windows(2).map(|pair| (pair[0], pair[1]))
    }

    /// The part of a row for the entries after `after` up to `last`.
    pub(super) fn cells(&self, row: Area, after: Index, last: Index) -> Area {
        let [from, to] = [after + 1, last].map(|index| self.ends.partition_point(|end| *end < index) as f64);
        let gap = if self.column < 50.0 { 2.0 } else { 5.0 };
        Area { left: row.left + (from - 1.0) * self.column, width: (to - from + 1.0) * self.column - gap, ..row }
    }

    /// The room for words to the left of a snapshot.
    pub(super) fn before(&self, area: Area) -> Area {
        Area { left: self.source.log.left, width: (area.left - self.source.log.left) * 0.95, ..area }
    }

    /// The room for words to the right of a snapshot, or to its left in a narrow picture.
    pub(super) fn beside(&self, area: Area) -> Area {
        let left = area.right() + 12.0;
        if self.is_narrow { self.before(area) } else { Area { left, width: self.source.log.right() - left, ..area } }
    }
}

/// Ends a column wherever a row changes, and spends the other columns on the last entries of the snapshot and of the log.
fn column_ends(facts: &Facts<'_>, count: usize) -> Vec<Index> {
    let (discarded, mut newest) = (facts.discarded(), facts.source.log().last_index());
    let mut wanted = vec![discarded, newest];
    if let Some(follower) = facts.follower {
        let log = follower.server.log();
        wanted.extend([log.snapshot_index(), log.last_index()]);
        wanted.extend(follower.installed.or(follower.copied).into_iter().flat_map(|it| [it.after, it.last]));
        newest = newest.max(log.last_index());
    }
    wanted.extend((1..=4).map(|back| discarded.saturating_sub(back)));
    wanted.extend((1..=count as Index).flat_map(|back| [newest, discarded].map(|end| end.saturating_sub(back))));
    let mut ends = vec![0];
    for end in wanted {
        if let Err(place) = ends.binary_search(&end)
            && ends.len() <= count
        {
            ends.insert(place, end);
        }
    }
    ends
}

/// The boxes in a snapshot of `count` items, each with the items that it stands for. The last box takes those without room.
pub(super) fn slots(snapshot: Area, count: usize) -> impl Iterator<Item = (Range<usize>, Area)> {
    let gap = (snapshot.height / 14.0).floor().clamp(1.5, 5.0);
    let inner = snapshot.inset(gap);
    let shown = count.min(((inner.width / ITEM) as usize).clamp(1, 6));
    (0..shown).map(move |n| {
        let width = inner.width / shown as f64;
        (n..if n + 1 == shown { count } else { n + 1 }, Area { left: inner.left + n as f64 * width, width, ..inner }.inset(gap))
    })
}
