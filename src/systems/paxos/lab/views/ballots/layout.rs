//! The places of nodes, cards and rows. The nodes give up room as the table grows, and then the rows get lower.

use super::Frame;
use super::story::Story;
use netsplit_base::NodeId;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::layout::{NARROW, Placement};

/// The height of a line of small text outside the rows, pixels.
pub(super) const LINE: f64 = 17.0;
/// The least and the greatest distance from one row to the next.
const PITCH_MIN: f64 = 21.0;
const PITCH_MAX: f64 = 112.0;
/// The least distance between rows whose headings have room to say that a value is chosen.
const PITCH_TALL: f64 = 66.0;
/// The room above a row for the mark of the forcing vote, or for its arrow.
const MARK_ROOM: f64 = 22.0;

pub(super) struct Layout {
    /// By node number.
    pub(super) nodes: Vec<Placement>,
    /// The room beside each proposer.
    pub(super) cards: Vec<Area>,
    /// The table, without the headings of its rows.
    pub(super) table: Area,
    /// The left edge of the headings.
    pub(super) margin: f64,
    /// The width of an acceptor's column.
    pub(super) column: f64,
    /// The top and the height of each row's cells.
    rows: Vec<(f64, f64)>,
    /// The distance by which a quorum's band surrounds its cells.
    pub(super) padding: f64,
    /// Whether the headings have room for the numbers of ballots only.
    pub(super) is_narrow: bool,
    /// Whether there is room above the forcing vote for its mark.
    pub(super) has_mark: bool,
    /// The middles of the lines for the hidden rows, the overlap of the quorums and the chosen value, where there are such lines.
    pub(super) hidden_y: Option<f64>,
    pub(super) overlap_y: Option<f64>,
    pub(super) chosen_y: Option<f64>,
    /// The middle of the line that holds the figures on a narrow stage.
    pub(super) figures_y: Option<f64>,
}

impl Layout {
    /// Also drops the story's rows that have no room.
    pub(super) fn new(frame: &Frame<'_>, story: &mut Story<'_>) -> Layout {
        let (width, height) = (frame.options.width, frame.options.height);
        let is_narrow = width < NARROW;
        let (margin, heading) = if is_narrow { (3.0, 24.0) } else { (14.0, (width * 0.16).clamp(140.0, 176.0)) };
        let column = ((width - 2.0 * margin - heading) / f64::from(frame.config.servers())).clamp(0.01, 220.0);
        let left = heading + (width - heading - column * f64::from(frame.config.servers())) / 2.0;

        let roomy = (height * if is_narrow { 0.48 } else { 0.53 }).min(380.0);
        let tight = (height * 0.36).max(124.0).min(roomy);
        let top = (height - 2.0 * LINE - PITCH_TALL * story.rows.len() as f64).clamp(tight, roomy);
        let mut layout = Layout {
            nodes: Vec::new(),
            cards: Vec::new(),
            table: Area { left, top, width: column * f64::from(frame.config.acceptors), height: height - top - 2.0 },
            margin: left - heading,
            column,
            rows: Vec::new(),
            padding: 0.0,
            is_narrow,
            has_mark: false,
            hidden_y: None,
            overlap_y: None,
            chosen_y: None,
            figures_y: None,
        };
        layout.place_servers(frame);
        layout.place_proposers(frame);
        layout.place_rows(story);
        layout
    }

    /// The radius of a node that has room on both sides.
    fn radius(&self) -> f64 {
        (self.table.top * if self.is_narrow { 0.12 } else { 0.145 }).clamp(11.0, 50.0)
    }

    fn place_servers(&mut self, frame: &Frame<'_>) {
        let radius = self.radius().min(self.column * 0.42);
        let y = self.table.top - radius - if self.table.top < 100.0 { 11.0 } else { 14.0 };
        let center = |n: u16| Point::new(self.table.left + self.column * (f64::from(n) + 0.5), y);
        self.nodes = (0..frame.config.servers()).map(|n| Placement { center: center(n), radius }).collect();
    }

    /// Each proposer shares a slot with its card. Two proposers face each other, with their cards at the edges.
    fn place_proposers(&mut self, frame: &Frame<'_>) {
        let count = frame.config.clients;
        let edge = if self.is_narrow { 4.0 } else { 14.0 };
        let left = if count > 2 || frame.options.width < 900.0 { edge } else { self.table.left.min(220.0) };
        let slot = ((frame.options.width - edge - left) / f64::from(count.max(1))).max(0.01);
        let radius = (self.radius() * 1.06).min((slot * 0.17).max(12.0)).min(slot * 0.42);
        let is_crowded = self.is_narrow && count > 1;
        let radius = if is_crowded { radius.min(Placement::NAMED) } else { radius };
        let (gap, above) = if radius < Placement::NAMED { (5.0, 5.0) } else { (14.0, 11.0) };
        let widest = if is_crowded { 130.0 } else { (radius * 3.6).max(160.0) };
        let width = (slot - 2.0 * radius - 1.6 * gap).clamp(0.0, widest);
        let half_height = (self.radius() * 1.06).max(if self.table.top < 110.0 { 15.0 } else { 22.5 });
        for n in 0..count {
            let (start, reach) = (left + slot * f64::from(n), radius + gap + width);
            let (x, side) = match (count, n) {
                (1, _) => (self.table.middle().x.min(start + slot - reach), 1.0),
                (2, 0) => (start + reach, -1.0),
                (2, _) => (start + slot - reach, 1.0),
                _ => (start + (slot - reach + radius) / 2.0, 1.0),
            };
            let center = Point::new(x, self.radius() * 1.06 + above);
            self.nodes.push(Placement { center, radius });
            let card = Area::around(center.by(side * (reach - width / 2.0), 0.0), width / 2.0, half_height);
            self.cards.push(Area { top: card.top.max(1.0), ..card });
        }
    }

    fn place_rows(&mut self, story: &mut Story<'_>) {
        let count = story.rows.len() as f64;
        let is_tall = !self.is_narrow && (self.table.height - 2.0 * LINE) / count.max(2.0) >= PITCH_TALL;
        let mut free = self.table.height;
        // The first two rows come before the lines around them.
        let mut take = |is_wanted: bool, height: f64| {
            let is_taken = is_wanted && free - height >= PITCH_MIN * count.min(2.0);
            free -= if is_taken { height } else { 0.0 };
            is_taken
        };
        let has_chosen = take(story.chosen.is_some() && !is_tall, LINE);
        let has_overlap = take(story.overlap().is_some() || is_tall, if is_tall { LINE + 8.0 } else { LINE });
        self.has_mark = take(story.forcing.is_some() && !is_tall, 1.5 * MARK_ROOM) || is_tall;
        let has_figures = take(self.is_narrow, LINE);
        let has_hidden = (story.hidden > 0 || count * PITCH_MIN > free) && free - LINE >= 3.0 * PITCH_MIN;
        free -= if has_hidden { LINE } else { 0.0 } + if is_tall { 8.0 } else { 0.0 };
        story.keep(((free / PITCH_MIN) as usize).max(1));

        let pitch = (free / story.rows.len().max(2) as f64).clamp(PITCH_MIN, if self.is_narrow { 64.0 } else { PITCH_MAX });
        let gap = if is_tall { (pitch * 0.33).max(MARK_ROOM) } else { (pitch * 0.2 - 2.0).clamp(3.0, 10.0) };
        self.padding = (gap * 0.36).min(self.gutter());
        let mut y = self.table.top + if is_tall { 8.0 } else { 0.0 };
        self.hidden_y = has_hidden.then_some(y + LINE / 2.0);
        y += if has_hidden { LINE } else { 0.0 };
        for row in &story.rows {
            if let Some(forcing) = story.forcing.filter(|_| self.has_mark && !is_tall) {
                y += if row.is(Some(forcing.row)) { 0.85 * MARK_ROOM } else { 0.0 };
                y += if row.is(story.later) { 0.65 * MARK_ROOM } else { 0.0 };
            }
            self.rows.push((y + gap / 2.0, pitch - gap));
            y += pitch;
        }
        self.overlap_y = has_overlap.then_some(y + LINE / 2.0 + if is_tall { 3.0 } else { 0.0 });
        y += if has_overlap { LINE } else { 0.0 };
        self.figures_y = has_figures.then_some(y + LINE / 2.0);
        y += if has_figures { LINE } else { 0.0 };
        self.chosen_y = has_chosen.then_some(y + LINE / 2.0);
    }

    /// Half of the distance between two cells of a row.
    pub(super) fn gutter(&self) -> f64 {
        self.column * if self.column < 110.0 { 0.04 } else { 0.08 }
    }

    /// The cells of a row from one acceptor to another.
    pub(super) fn cells(&self, row: usize, (first, last): (NodeId, NodeId)) -> Area {
        let (top, height) = self.rows[row];
        let left = self.table.left + self.column * f64::from(first.0) + self.gutter();
        Area { left, top, width: self.column * f64::from(last.0 - first.0 + 1) - 2.0 * self.gutter(), height }
    }

    pub(super) fn cell(&self, row: usize, acceptor: NodeId) -> Area {
        self.cells(row, (acceptor, acceptor))
    }

    /// The ends of the line between two nodes, `lane` pixels to the right of its direction.
    pub(super) fn ends(&self, from: NodeId, to: NodeId, lane: f64) -> (Point, Point) {
        let [from, to] = [from, to].map(|node| self.nodes[node.index()]);
        // The ends turn toward the other row of nodes, so that a flat line keeps clear of neighbors and cards.
        let aim = |node: Placement, other: Placement| {
            let toward = node.center.direction(other.center);
            let steeper = Point::default().direction(toward.by(0.0, if node.center.y > other.center.y { -0.7 } else { 0.4 }));
            node.center.along(steeper, node.radius + 2.0)
        };
        let (start, end) = (aim(from, to), aim(to, from));
        let side = start.direction(end).right();
        (start.along(side, lane), end.along(side, lane))
    }
}
