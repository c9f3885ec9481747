//! The rows of the replicas, with pins below the blocks of their commit, lock, highest certificate and last vote.

use super::frame::{Frame, hue};
use super::layout::{LETTERED, Layout, index_of};
use crate::core::block::BlockId;
use crate::core::replica::Replica;
use crate::lab::role;
use crate::roles::FOLLOWER;
use netsplit_base::{NodeId, sorted};
use netsplit_contract::inspect::{NodeStatus, RoleView};
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::{Label, fitting};
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_pbft::byzantine::roles::RETIRED;
use netsplit_sim::fault_counts::FaultKind;
use netsplit_words as words;

/// The room above a replica's name for its progress, pixels.
const PROGRESS_HEIGHT: f64 = 38.0;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Pin {
    Commit,
    Lock,
    Certificate,
    Vote,
}

/// One face of a replica, or of several that look the same.
pub(super) struct Row {
    nodes: Vec<NodeId>,
    state: RowState,
}

#[derive(PartialEq)]
struct RowState {
    role: RoleView,
    status: NodeStatus,
    is_traitor: bool,
    /// 1 or 2 if the replica has two faces.
    face: Option<usize>,
    /// Its side of a partition.
    side: Option<usize>,
    /// The view that it asks for after a timeout.
    asks_for: Option<u64>,
    /// The genesis block gets no pins.
    pins: Vec<(Pin, BlockId)>,
}

/// Whether replicas can differ in their pins for longer than a message takes, or the viewer has selected one.
pub(super) fn need_pins(frame: &Frame<'_>) -> bool {
    let selected = frame.options.selected.as_deref().and_then(Selectable::parse);
    let setbacks = [FaultKind::LostInCut, FaultKind::Restart, FaultKind::RestartEmpty, FaultKind::Pause];
    matches!(selected, Some(Selectable::Node(_)))
        || frame.config.group.ids().any(|node| frame.world.is_traitor(node))
        || !frame.world.plan().mutants.is_empty()
        || setbacks.into_iter().any(|kind| frame.run.fired().of(kind) > 0)
        || !frame.actors().sides(frame.run).is_empty()
        || frame.conflict.is_some()
}

pub(super) fn find(frame: &Frame<'_>) -> Vec<Row> {
    let (sides, mut rows) = (frame.actors().sides(frame.run), Vec::new());
    for node in frame.config.group.ids() {
        let status = frame.run.status(node).filter(|status| *status != NodeStatus::NotStarted || frame.run.now_us() > 0);
        let is_split = frame.world.faces(node).count() > 1;
        for (index, replica) in frame.world.faces(node).map(|face| face.replica()).enumerate() {
            let state = RowState {
                role: replica.map_or(RETIRED, role),
                status: status.unwrap_or(NodeStatus::Running),
                is_traitor: frame.world.is_traitor(node),
                face: is_split.then_some(index + 1),
                side: sides.iter().position(|side| side.contains(&node)),
                asks_for: replica.filter(|replica| replica.has_timed_out()).map(|replica| replica.asked_for),
                pins: replica.map(|replica| pins(frame, replica)).unwrap_or_default(),
            };
            rows.push(Row { nodes: vec![node], state });
        }
    }
    rows
}

fn pins(frame: &Frame<'_>, replica: &Replica) -> Vec<(Pin, BlockId)> {
    let (tree, highest) = (&replica.tree, replica.position.highest.statement());
    let mut votes: Vec<BlockId> =
        frame.blocks.of_view(replica.last_voted).iter().filter(|it| it.voters.contains(replica.id())).map(|it| it.id).collect();
    // Two faces sign alike, so the vote of each is for the block that it holds.
    if frame.world.is_traitor(replica.id()) && votes.iter().any(|id| tree.get(*id).is_some()) {
        votes.retain(|id| tree.get(*id).is_some());
    }
    let pins = [(Pin::Commit, tree.root()), (Pin::Lock, replica.lock), (Pin::Certificate, highest)];
    pins.into_iter().chain(votes.into_iter().map(|id| (Pin::Vote, id))).filter(|(_, id)| id.view > 0).collect()
}

/// Merges the rows that look the same.
pub(super) fn grouped(rows: Vec<Row>) -> Vec<Row> {
    let mut groups: Vec<Row> = Vec::new();
    for row in rows {
        match groups.iter_mut().find(|group| group.state == row.state) {
            Some(group) => group.nodes.extend(row.nodes),
            None => groups.push(row),
        }
    }
    groups
}

pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, rows: &[Row], layout: &Layout) {
    let height = layout.rows.height / rows.len() as f64;
    for (index, row) in rows.iter().enumerate() {
        let area = Area { top: layout.rows.top + height * index as f64, height, ..layout.rows };
        sheet.push(Shape::line(area.corner(), Point::new(area.right(), area.top)).outlined(Role::Line, 1.0).faded(0.3));
        if let Some(side) = row.state.side.filter(|_| !frame.options.hueless) {
            sheet.push(rounded(area, 0.0).filled(Role::epoch(side as u64 + 2)).faded(0.11));
        }
        let pins = row.state.pins.iter().map(|(_, id)| layout.column(index_of(&layout.columns, id.view)).left);
        let end = row.draw_name(sheet, frame, Area { width: layout.names, ..area }, pins.fold(area.right(), f64::min));
        row.draw_pins(sheet, frame, layout, area, end);
    }
    if let Some(area) = layout.key {
        draw_key(sheet, frame, area);
    }
}

/// Draws the names and roles side by side, and above them how far each replica has come with the block of a lone request.
pub(super) fn draw_names(sheet: &mut Sheet, frame: &Frame<'_>, rows: &[Row], area: Area, lone: Option<BlockId>) {
    sheet.push(Shape::line(area.corner(), Point::new(area.right(), area.top)).outlined(Role::Line, 1.0).faded(0.3));
    let width = (area.width / rows.len() as f64).min(160.0);
    for (index, row) in rows.iter().enumerate() {
        let cell = Area { left: area.left + width * index as f64, width, ..area };
        row.draw_name(sheet, frame, cell, cell.right());
        if let Some(block) = lone {
            let above = Area { top: cell.top - PROGRESS_HEIGHT, height: PROGRESS_HEIGHT, ..cell };
            row.draw_progress(sheet, frame, block, above.inset(3.0));
        }
    }
}

impl Row {
    fn is_down(&self) -> bool {
        !matches!(self.state.status, NodeStatus::Running | NodeStatus::Paused)
    }

    /// Says that the replica has executed a block's request, is locked on the block, or has its certificate.
    fn draw_progress(&self, sheet: &mut Sheet, frame: &Frame<'_>, block: BlockId, area: Area) {
        let (key, fill) = if self.state.pins.contains(&(Pin::Commit, block)) {
            ("progress.executed", Fill::Solid(hue(block)))
        } else if self.state.pins.contains(&(Pin::Lock, block)) {
            ("progress.locked", Fill::Tinted(hue(block)))
        } else if self.state.pins.contains(&(Pin::Certificate, block)) {
            ("progress.certified", Fill::Hollow(hue(block)))
        } else {
            return;
        };
        let text = frame.say(key, &[("request", &frame.content(block)), ("block", &frame.block_name(block))]);
        let labels = [Label::new(&text, 16.0, fill.ink()).bold(), Label::new(&text, 12.0, fill.ink()).flowed(area.width - 4.0)];
        let Some(label) = fitting(labels, area.width - 4.0, area.height) else { return };
        sheet.panel(area, fill);
        sheet.write(&label, area.middle(), Anchor::Middle);
        let node = self.nodes[0];
        sheet.describe(area, || format!("progress:{}", node.0), || format!("{}: {text}", frame.name(node)));
    }

    /// Draws the name, in an ink capsule for a traitor, and gives each of the row's nodes a part of the area.
    /// A remark may reach as far as `right`. Returns the x at which the texts end.
    fn draw_name(&self, sheet: &mut Sheet, frame: &Frame<'_>, area: Area, right: f64) -> f64 {
        let highlight = self.nodes.iter().find_map(|node| Some((*node, frame.actors().node_highlight(*node)?)));
        sheet.outline(area, 6.0, highlight.map(|(_, look)| look));
        let width = area.width / self.nodes.len() as f64;
        for (index, node) in self.nodes.iter().enumerate() {
            let id = || if self.state.face == Some(2) { format!("face:{}", node.0) } else { Selectable::Node(*node).id() };
            sheet.describe(Area { left: area.left + width * index as f64, width, ..area }, id, || self.sentence(frame, *node));
        }
        if area.height < LETTERED - 2.0 {
            return area.left;
        }
        let first = frame.name(highlight.map_or(self.nodes[0], |(node, _)| node));
        let name = if self.nodes.len() > 1 { format!("{first}+{}", self.nodes.len() - 1) } else { first };
        let ink = if self.is_down() { Role::Muted } else { Role::Ink };
        let size = if area.height >= 24.0 && area.width > 100.0 { 15.0 } else { 12.0 };
        let name = Label::new(name, size, if self.state.is_traitor { Role::Paper } else { ink }).within(area.width - 2.0);
        let name = fitting([name.clone().bold()], area.width - 8.0, f64::MAX).unwrap_or(name);
        let half = (name.width() / 2.0 + 4.0).min(area.width / 2.0);
        let capsule = Area::around(Point::new(area.left + half, area.middle().y), half, (size * 0.75).min(area.height * 0.46));
        if self.state.is_traitor {
            sheet.panel(capsule, Fill::Solid(ink));
        }
        sheet.write(&name, capsule.middle(), Anchor::Middle);
        let at = Point::new(capsule.right() + 3.0, area.middle().y);
        let label = fitting(self.remarks(frame), right.max(area.right()) - at.x, area.height + 2.0).unwrap_or_default();
        sheet.write(&label, at, Anchor::Start);
        at.x + label.width()
    }

    /// Alternative labels for a traitor's face, the role or the status, and the side. The fullest is first.
    fn remarks(&self, frame: &Frame<'_>) -> Vec<Label> {
        let (lang, RowState { role, status, is_traitor, face, side, asks_for, .. }) = (frame.options.lang, &self.state);
        let (state, sign) = match (status, asks_for) {
            (NodeStatus::Paused, _) => (words::status(lang, *status).to_owned(), "II".to_owned()),
            _ if self.is_down() => (words::status(lang, *status).to_owned(), "×".to_owned()),
            (_, Some(view)) => (frame.say("asks", &[("n", &view.to_string())]), role.letter.to_string()),
            _ => (words::word(lang, role.key).to_owned(), role.letter.to_string()),
        };
        let is_notable = *role != FOLLOWER.view || *status != NodeStatus::Running;
        let muted = |text: &str| Label::new(text, 12.0, Role::Muted);
        let traitor_label = face.map(|n| frame.say("face", &[("n", &n.to_string())]));
        let traitor_label = traitor_label.or(is_traitor.then(|| words::word(lang, "traitor.pill").to_owned()));
        let sign = format!("{}{}", face.map(|n| n.to_string()).unwrap_or_default(), if is_notable { &sign } else { "" });
        // A follower's role gives way to everything else.
        let side = side.map(|side| words::side_letter(lang, side));
        let state = (is_notable || traitor_label.is_none() && side.is_none()).then_some(state);
        let parts: Vec<String> = [traitor_label, state, side].into_iter().flatten().collect();
        let first = |count: usize| {
            let stacked = parts[1..count].iter().fold(muted(&parts[0]), |label, part| label.line(part, 12.0, Role::Muted));
            [stacked, muted(&parts[..count].join(", "))]
        };
        (1..=parts.len()).rev().flat_map(first).chain([muted(&sign)]).collect()
    }

    fn draw_pins(&self, sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout, row: Area, left: f64) {
        let column_of = |id: BlockId| index_of(&layout.columns, id.view);
        let mut pins = self.state.pins.clone();
        sorted::sort_by_key(&mut pins, |(_, id)| id.view);
        let (plain, strength) = if self.is_down() { (Role::Muted, 0.6) } else { (Role::Ink, 1.0) };
        // The line to the commit starts behind any older pin.
        let mut free = layout.column(0).left.max(left) + 4.0;
        for pins in pins.chunk_by(|one, other| column_of(one.1) == column_of(other.1)) {
            let cell = Area { top: row.top, height: row.height, ..layout.column(column_of(pins[0].1)) };
            let half = (row.height * 0.3).min(6.0).min((cell.width - 4.0) / pins.len() as f64 / 2.6);
            let (pin, id) = pins[0];
            let is_disputed = pin == Pin::Commit && !self.state.is_traitor && frame.is_disputed(id);
            if is_disputed {
                sheet.push(rounded(cell.inset((row.height * 0.1).min(3.0)), 6.0).filled(Role::Violated));
            }
            // A pin names its block unless that is the only one in the column.
            let is_plain = layout.find(id).is_some() && frame.blocks.of_view(id.view).len() == 1;
            let names = pins.iter().map(|(_, id)| frame.block_name(*id)).filter(|_| !is_plain);
            let mut names: Vec<String> = names.collect();
            names.dedup();
            let (name, word) =
                (names.join(" "), if pins.len() == 1 && !layout.is_narrow { frame.word(pin.key()) } else { String::new() });
            let ink = if is_disputed { Role::OnEpoch } else { plain };
            let labels = [format!("{word} {name}").trim().to_owned(), name].map(|text| Label::new(text, 12.0, ink));
            let signs = half * 2.6 * pins.len() as f64;
            let label = fitting(labels, cell.width - signs - if is_disputed { 10.0 } else { 2.0 }, row.height + 2.0);
            let start = cell.middle().by(-(signs + label.as_ref().map_or(0.0, Label::width)) / 2.0, 0.0);
            for (index, (pin, id)) in pins.iter().enumerate() {
                let at = start.by(half * (2.6 * index as f64 + 1.1), 0.0);
                sheet.push(pin.shape(at, half, if is_disputed { ink } else { hue(*id) }).faded(strength));
            }
            if let Some(label) = label {
                sheet.write(&label, start.by(signs, 0.0), Anchor::Start);
            }
            if pin == Pin::Commit && free < cell.left {
                let (from, to) = (Point::new(free, start.y), Point::new(cell.left, start.y));
                let dash = if self.is_down() { Dash::Dashed } else { Dash::Solid };
                sheet.push(Shape::line(from, to).stroked(if is_disputed { Role::Violated } else { Role::Line }, 1.5, dash));
            }
            free = cell.right();
        }
    }

    /// One of the row's replicas for screen readers.
    fn sentence(&self, frame: &Frame<'_>, node: NodeId) -> String {
        let (lang, state) = (frame.options.lang, &self.state);
        let mut parts = vec![frame.name(node)];
        parts.extend(state.is_traitor.then(|| words::word(lang, "traitor.pill").to_owned()));
        parts.extend(state.face.map(|n| frame.say("face", &[("n", &n.to_string())])));
        parts.extend((!self.is_down()).then(|| words::word(lang, state.role.key).to_owned()));
        parts.push(words::status(lang, state.status).to_owned());
        parts.extend(state.side.map(|side| words::side_letter(lang, side)));
        let pin = |(pin, id): &(Pin, BlockId)| frame.say(&format!("{}.long", pin.key()), &[("block", &frame.block_name(*id))]);
        parts.extend(state.pins.iter().map(pin));
        parts.join(", ")
    }
}

impl Pin {
    fn key(self) -> &'static str {
        match self {
            Pin::Commit => "pin.commit",
            Pin::Lock => "pin.lock",
            Pin::Certificate => "pin.certificate",
            Pin::Vote => "pin.vote",
        }
    }

    fn shape(self, at: Point, half: f64, role: Role) -> Shape {
        let polygon = |corners: &[(f64, f64)]| Shape::polygon(corners.iter().map(|(x, y)| at.by(x * half, y * half)).collect());
        match self {
            Pin::Commit => polygon(&[(0.0, -1.0), (1.1, 0.9), (-1.1, 0.9)]).filled(role),
            Pin::Lock => polygon(&[(0.0, -1.15), (1.1, 0.0), (0.0, 1.15), (-1.1, 0.0)]).filled(role),
            Pin::Certificate => Shape::circle(at, half * 0.9).filled(role),
            Pin::Vote => Shape::circle(at, half * 0.8).outlined(role, (half * 0.35).min(1.8)),
        }
    }
}

/// Explains the pins in one line.
fn draw_key(sheet: &mut Sheet, frame: &Frame<'_>, area: Area) {
    let pins = [Pin::Commit, Pin::Lock, Pin::Certificate, Pin::Vote];
    let labels = |suffix| pins.map(|pin| Label::new(frame.word(&format!("{}{suffix}", pin.key())), 12.0, Role::Muted));
    let fits = |labels: &[Label; 4]| labels.iter().map(|label| label.width() + 26.0).sum::<f64>() <= area.width + 10.0;
    let mut at = Point::new(area.left + 3.0, area.middle().y);
    for (pin, label) in pins.into_iter().zip([labels(".key"), labels("")].into_iter().find(fits).into_iter().flatten()) {
        sheet.push(pin.shape(at.by(5.0, 0.0), 4.5, Role::Muted));
        sheet.write(&label, at.by(13.0, 0.0), Anchor::Start);
        at = at.by(label.width() + 26.0, 0.0);
    }
}
