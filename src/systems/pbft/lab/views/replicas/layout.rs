//! The places of the picture's parts. A wide stage has a panel below the speaker and the other replicas on the right. A narrow
//! one has them below the speaker, and a strip at the bottom for a dispute or a view change.

use super::story::Story;
use crate::views::frame::Frame;
use netsplit_base::NodeId;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::layout::Placement;

/// The least size of a stage with two columns.
const WIDE: (f64, f64) = (760.0, 290.0);
/// The least size of the form in which the viewer answers a turn.
const FORM: (f64, f64) = (430.0, 300.0);
/// The least height of a row with an arrow. Lower rows become tiles in several columns.
const ROW_MIN: f64 = 24.0;
const ROW_MAX: f64 = 190.0;
/// The height above the rows of the panels `Turn` and `Told`.
pub(super) const TABLE_HEAD: f64 = 66.0;

/// The content of the panel.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Panel {
    /// The place of the page's form.
    Turn,
    Dispute,
    ViewChange,
    /// The table of what a traitor has told each replica.
    Told,
    /// The speaker's own votes.
    Card,
}

/// A replica other than the speaker.
pub(super) struct Row {
    pub(super) node: NodeId,
    pub(super) disc: Placement,
    pub(super) card: Area,
    /// The start of its arrow's curve; `None` in a tile.
    pub(super) origin: Option<Point>,
}

pub(super) struct Layout {
    pub(super) is_wide: bool,
    pub(super) speaker: Placement,
    /// The line from the speaker to the panel, or to the origin of all arrows.
    pub(super) trunk: Vec<Point>,
    pub(super) clients_heading: Area,
    /// By client.
    pub(super) clients: Vec<Area>,
    pub(super) heading: Area,
    pub(super) rows: Vec<Row>,
    pub(super) panel: Option<(Panel, Area)>,
    /// The room for the table of numbers.
    pub(super) numbers: Option<Area>,
}

impl Layout {
    pub(super) fn new(frame: &Frame<'_>, story: &Story<'_>) -> Layout {
        let stage = Area { left: 0.0, top: 0.0, width: frame.options.width, height: frame.options.height };
        if stage.width >= WIDE.0 && stage.height >= WIDE.1 {
            Layout::wide(
                frame,
                story,
                Area::around(stage.middle(), (stage.width / 2.0 - 14.0).min(700.0), stage.height / 2.0 - 8.0),
            )
        } else {
            Layout::narrow(frame, story, stage.inset(4.0))
        }
    }

    fn wide(frame: &Frame<'_>, story: &Story<'_>, stage: Area) -> Layout {
        let (left, right) = stage.split_left(stage.width * 0.44);
        let (head, below) = left.split_top((stage.height - 350.0).clamp(92.0, 172.0));
        let radius = ((head.height - 30.0) / 2.0).min(62.0);
        let speaker = Placement { center: head.corner().by(radius.max(48.0) + 8.0, radius + 6.0), radius };
        let beside =
            Area { height: head.height - 20.0, ..head }.split_left(speaker.center.x - head.left + radius.max(44.0) + 28.0).1;
        let (clients_heading, clients) = beside.split_top(if head.height >= 110.0 { 26.0 } else { 0.0 });
        let (heading, body) = right.split_top(24.0);
        let mut rows = rows(frame, story, body, stage.width * 0.12, (stage.width * 0.05).min(56.0));

        let (panel, area) = wide_panel(frame, story, below, rows.len());
        let is_speakers = matches!(panel, Panel::Turn | Panel::Told | Panel::Card);
        let bend = Point::new(speaker.center.x, area.top - if is_speakers { 0.0 } else { 9.0 });
        let mut trunk = vec![speaker.center, bend];
        trunk.extend((!is_speakers && rows.iter().any(|row| row.origin.is_some())).then_some(Point::new(area.right(), bend.y)));
        let count = rows.len() as f64;
        for (n, origin) in rows.iter_mut().filter_map(|row| row.origin.as_mut()).enumerate() {
            let spread = |top: f64, bottom: f64| area.top + top + (area.height - top - bottom) * (n as f64 + 0.5) / count;
            let y = match panel {
                Panel::Turn => spread(TABLE_HEAD, 62.0),
                Panel::Told => spread(TABLE_HEAD, 8.0),
                Panel::Card => spread(16.0, 16.0),
                Panel::Dispute | Panel::ViewChange => bend.y,
            };
            *origin = Point::new(area.right(), y);
        }
        let rest = below.split_top(area.height + 12.0).1;
        Layout {
            is_wide: true,
            speaker,
            trunk,
            clients_heading,
            clients: client_tiles(frame, clients),
            heading: above_cards(heading, &rows),
            rows,
            panel: Some((panel, area)),
            numbers: (rest.height >= 42.0 + (17.0 * (count + 1.0)).min(68.0)).then_some(rest),
        }
    }

    fn narrow(frame: &Frame<'_>, story: &Story<'_>, stage: Area) -> Layout {
        let (head, below) = stage.split_top((stage.height * 0.19).clamp(30.0, 92.0));
        let radius = (head.height / 2.0 - 7.0).min(36.0);
        let speaker = Placement { center: head.corner().by(radius.max(26.0) + 6.0, radius + 2.0), radius };
        let (clients_heading, clients) = head.split_left(speaker.center.x - head.left + radius.max(26.0) + 22.0).1.split_top(0.0);
        let panel = story.dispute.as_ref().map(|_| Panel::Dispute).or(story.change.as_ref().map(|_| Panel::ViewChange));
        let strip = if panel.is_some() { (stage.height * 0.3).clamp(40.0, 170.0) } else { 0.0 };
        let (above, strip) = below.split_top(below.height - strip);
        let (heading, body) = above.split_top(if stage.height < 400.0 { 18.0 } else { 26.0 });
        let mut rows = rows(frame, story, body, (stage.width * 0.17).clamp(58.0, 96.0), (stage.width * 0.06).min(34.0));
        let bend = Point::new(stage.left + 4.0, head.bottom() + 8.0);
        rows.iter_mut().filter_map(|row| row.origin.as_mut()).for_each(|origin| *origin = bend);
        let last = rows.last().filter(|row| row.origin.is_some());
        let trunk =
            last.map(|row| vec![speaker.center, Point::new(bend.x, speaker.center.y), Point::new(bend.x, row.disc.center.y)]);
        Layout {
            is_wide: false,
            speaker,
            trunk: trunk.unwrap_or_default(),
            clients_heading,
            clients: client_tiles(frame, clients),
            heading: above_cards(heading, &rows),
            rows,
            panel: panel.map(|panel| (panel, strip.split_top(3.0).1)),
            numbers: None,
        }
    }

    pub(super) fn row(&self, node: NodeId) -> Option<&Row> {
        // The rows skip the speaker.
        self.rows.iter().skip(node.index().saturating_sub(1)).take(2).find(|row| row.node == node)
    }

    pub(super) fn disc(&self, replica: NodeId) -> Placement {
        self.row(replica).map_or(self.speaker, |row| row.disc)
    }
}

fn wide_panel(frame: &Frame<'_>, story: &Story<'_>, room: Area, rows: usize) -> (Panel, Area) {
    let has_turn = frame.world.traitor(story.speaker).is_some_and(|traitor| !traitor.drafts.is_empty());
    let (panel, height) = match () {
        () if story.dispute.is_some() => (Panel::Dispute, 340.0),
        () if has_turn && room.width >= FORM.0 && room.height >= FORM.1 => (Panel::Turn, 145.0 + 65.0 * rows.max(3) as f64),
        () if story.change.is_some() => (Panel::ViewChange, 340.0),
        () if frame.world.is_traitor(story.speaker) && TABLE_HEAD + ROW_MIN * rows as f64 <= room.height => {
            (Panel::Told, 145.0 + 65.0 * rows as f64)
        }
        () => (Panel::Card, (room.height * 0.45).clamp(122.0, 164.0)),
    };
    (panel, Area { height: room.height.min(height), ..room })
}

/// The rows in one column, after a gap for the arrows; or else tiles. The caller moves the origins.
fn rows(frame: &Frame<'_>, story: &Story<'_>, body: Area, gap: f64, radius_max: f64) -> Vec<Row> {
    let others: Vec<NodeId> = frame.config.group.ids().filter(|node| *node != story.speaker).collect();
    let is_column = body.height >= ROW_MIN * others.len() as f64;
    let cells = match is_column {
        true => grid(body.split_left(gap).1, others.len(), 0.0, ROW_MAX),
        false => grid(body.split_left(gap * 0.2 - 10.0).1, others.len(), 44.0, 60.0),
    };
    let row = |(node, cell): (NodeId, Area)| {
        let radius = (cell.height.min(cell.width) * 0.44).min((cell.height * 0.34).max(16.0)).min(radius_max);
        let beside = 2.0 * radius + if radius >= Placement::TITLED { 22.0 } else { radius * 0.4 };
        let (margin, card) = ((cell.height * 0.04).clamp(1.0, 12.0), cell.split_left(beside).1);
        let width = card.width - if is_column { 0.0 } else { 8.0 };
        let card = Area { top: card.top + margin, height: card.height - 2.0 * margin, width, ..card };
        let center = Point::new(cell.left + radius, cell.middle().y);
        Row { node, disc: Placement { center, radius }, card, origin: is_column.then_some(center) }
    };
    others.into_iter().zip(cells).map(row).collect()
}

/// Above tiles, the heading stays clear of the speaker's pill.
fn above_cards(heading: Area, rows: &[Row]) -> Area {
    let card = rows.first().filter(|row| row.origin.is_some()).map(|row| row.card.left - heading.left);
    heading.split_left(card.unwrap_or(80.0)).1
}

fn client_tiles(frame: &Frame<'_>, area: Area) -> Vec<Area> {
    let tiles = grid(area, frame.nodes.len() - usize::from(frame.config.group.replicas), 20.0, 50.0);
    tiles.into_iter().map(|tile| tile.inset((tile.height * 0.06).min(3.0))).collect()
}

/// Divides an area into the fewest columns whose cells are `least` high, or else square. Cells follow each other downward.
fn grid(area: Area, count: usize, least: f64, most: f64) -> Vec<Area> {
    let size = |columns: usize| (area.width / columns as f64, area.height / count.div_ceil(columns).max(1) as f64);
    let columns = (1..count).find(|columns| size(*columns).1 >= least.min(size(*columns).0)).unwrap_or(count.max(1));
    let (rows, width, height) = (count.div_ceil(columns), size(columns).0, size(columns).1.min(most));
    let cell = |n: usize| Area {
        left: area.left + width * (n / rows) as f64,
        top: area.top + height * (n % rows) as f64,
        width,
        height,
    };
    (0..count).map(cell).collect()
}
