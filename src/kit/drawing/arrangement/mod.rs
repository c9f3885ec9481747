//! Divides the stage among servers, clients and their notes. A partition's rift runs between them (`in_place`). If it cannot, each
//! side moves into a panel of its own.
//!
//! The result depends on the cluster's size, the sides and the options only, so nodes stay in place while their data changes.

mod clients;
mod grid;
mod in_place;
mod servers;

pub use grid::SharedStage;

use super::geometry::{Area, Point};
use super::layout::{LayoutKind, NARROW, Placement, STRIP, ViewOptions};
use super::rift::Rift;
use super::selectable::Selectable;
use in_place::Parting;
use netsplit_base::NodeId;
use netsplit_sim::plan::Cluster;

/// Where a node's data and remarks go.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Notes {
    Left,
    Right,
    /// With room for this many rows of data.
    Below(u8),
}

/// What the picture is about, and so needs room for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    Servers,
    /// The servers keep their ring, and their logs are a grid in an area of its own.
    Grid,
    /// The same with a lesson's tally of copies and votes in the grid.
    Tally,
    /// The same with the simpler table of a walkthrough.
    Table,
    /// The servers are small, and have wide cards outside their ring.
    Programs,
    /// The servers have no data, and keep their ring so that no link runs through one.
    Links,
    /// On a phone, a strip beside the ring has the servers' data. They stand as beside a grid.
    Strip,
}

/// The area of one side, or of the nodes that are on no side. Sides whose nodes keep their places share one area.
pub struct Panel {
    pub area: Area,
    /// The side's number, from 0.
    pub side: Option<usize>,
    pub servers: Vec<NodeId>,
    pub clients: Vec<NodeId>,
    /// The clients share one placement.
    pub grouped: bool,
    /// It runs across the tiers of a diagram, and has one small line for its label.
    pub is_band: bool,
}

/// Where everything is. `placements`, `notes` and `panel_of` are indexed by node number.
pub struct Arrangement {
    pub placements: Vec<Placement>,
    pub notes: Vec<Notes>,
    pub panels: Vec<Panel>,
    pub panel_of: Vec<usize>,
    /// The place of the grid, if the subject has one and there is room.
    pub shared: Option<SharedStage>,
    pub rift: Option<Rift>,
}

impl Subject {
    /// Whether all logs stand together, apart from the ring.
    pub fn has_grid(self) -> bool {
        matches!(self, Subject::Grid | Subject::Tally | Subject::Table)
    }

    /// Whether the servers need room only for their capsules.
    fn has_bare_ring(self) -> bool {
        self.has_grid() || self == Subject::Strip
    }

    /// The distance between two of its panels on a stage of this width.
    fn gap(self, width: f64) -> f64 {
        if self.has_grid() { grid::SIDE_GAP } else { gap(width) }
    }
}

impl Panel {
    pub fn nodes(&self) -> Vec<NodeId> {
        [&self.servers[..], &self.clients[..]].concat()
    }

    /// Whether the clients form a group unless one of them is selected.
    pub fn has_many_clients(&self) -> bool {
        self.clients.len() > 8
    }

    /// The height of the side's label: one large line, two small ones, one small one, or none.
    pub fn header(&self) -> f64 {
        match self.area {
            _ if self.side.is_none() => 0.0,
            _ if self.is_band => 20.0,
            Area { height: 360.0.., .. } => 44.0,
            Area { height: 200.0.., width: ..300.0, .. } => 36.0,
            Area { height: 70.0.., .. } => 22.0,
            _ => 0.0,
        }
    }
}

impl Arrangement {
    /// Keeps `head` pixels at the top free. `sides` is empty if there is no partition.
    pub fn new(cluster: Cluster, options: &ViewOptions, head: f64, sides: &[Vec<NodeId>]) -> Arrangement {
        Arrangement::about(Subject::Servers, cluster, options, head, sides, &[])
    }

    /// Like [`Arrangement::new`], with room for a subject, and none for the `hidden` nodes.
    pub fn about(
        subject: Subject,
        cluster: Cluster,
        options: &ViewOptions,
        head: f64,
        sides: &[Vec<NodeId>],
        hidden: &[NodeId],
    ) -> Arrangement {
        let mut parting = Parting { subject, cluster, options, sides, has_answers: options.is_playground };
        let mut arrangement = Arrangement::in_panels(subject, cluster, options, head, &[], hidden);
        if !sides.is_empty() {
            arrangement.rift = parting.rift(&mut arrangement);
            // An answer shrinks before the servers leave their places.
            if arrangement.rift.is_none() && parting.has_answers {
                parting.has_answers = false;
                arrangement = Arrangement::in_panels(subject, cluster, options, head, &[], hidden);
                arrangement.rift = parting.rift(&mut arrangement);
            }
            if arrangement.rift.is_some() {
                arrangement.share_area(cluster, sides, hidden);
            } else {
                arrangement = Arrangement::in_panels(subject, cluster, options, head, sides, hidden);
                arrangement.rift = Rift::between(&arrangement.panels, parting.obstacles(&arrangement));
            }
        }
        arrangement.apply_camera(options);
        arrangement
    }

    /// Gives each side a panel with the area of the undivided cluster.
    fn share_area(&mut self, cluster: Cluster, sides: &[Vec<NodeId>], hidden: &[NodeId]) {
        let Some(Panel { area, grouped, .. }) = self.panels.pop() else { return };
        for (side, nodes) in sides.iter().enumerate() {
            let shown = nodes.iter().filter(|node| node.index() < cluster.nodes() && !hidden.contains(node));
            let (clients, servers): (Vec<NodeId>, Vec<NodeId>) = shown.partition(|node| cluster.is_client(**node));
            for node in servers.iter().chain(&clients) {
                self.panel_of[node.index()] = side;
            }
            self.panels.push(Panel {
                area,
                side: Some(side),
                grouped: grouped && !clients.is_empty(),
                servers,
                clients,
                is_band: false,
            });
        }
    }

    /// Places each side in a panel of its own, with the nodes where the user has moved them.
    pub fn in_panels(
        subject: Subject,
        cluster: Cluster,
        options: &ViewOptions,
        head: f64,
        sides: &[Vec<NodeId>],
        hidden: &[NodeId],
    ) -> Arrangement {
        // Small nodes do not show their epoch, so they need the legend at the foot.
        let foot = if cluster.servers > 12 && subject != Subject::Programs && !options.is_short() { STRIP } else { 0.0 };
        let stage = Area { left: 0.0, top: head, width: options.width, height: options.height - head - foot };
        let margin = if subject.has_grid() || options.width < NARROW || stage.height < 360.0 { 3.0 } else { 12.0 };
        let shared = if subject.has_grid() { SharedStage::of(subject, cluster, options, head) } else { None };
        let inner = shared.map_or(stage.inset(margin), |shared| shared.ring);
        let panels = panels(subject, cluster, options, inner, sides, hidden);
        let mut placements = vec![Placement { center: stage.middle(), radius: 0.0 }; cluster.nodes()];
        let (mut notes, mut panel_of) = (vec![Notes::Below(0); placements.len()], vec![0; placements.len()]);
        let mut put = |panel: usize, nodes: &[NodeId], places: Vec<(Placement, Notes)>| {
            for (node, (placement, note)) in nodes.iter().zip(places) {
                (placements[node.index()], notes[node.index()], panel_of[node.index()]) = (placement, note, panel);
            }
        };
        let layout = if sides.is_empty() { options.layout } else { LayoutKind::Ring };
        let mut rooms = Vec::new();
        for (n, panel) in panels.iter().enumerate() {
            let inner = panel.area.split_top(panel.header()).1.inset(margin - 2.0);
            let is_foot = subject == Subject::Programs && panel.side.is_none() && panel.servers.is_empty();
            let (places, rest) = if is_foot {
                (clients::foot(panel), inner)
            } else if options.is_compact() && !panel.has_many_clients() && !panel.servers.is_empty() {
                clients::with_answers(panel, inner)
            } else if subject.has_grid() && panels.len() == 1 && grid::is_flat(inner) {
                grid::place_clients_left(panel, inner)
            } else if matches!(subject, Subject::Table | Subject::Tally) && panels.len() == 1 && panel.clients.len() == 1 {
                grid::place_only_client(subject, inner)
            } else if subject.has_grid() {
                grid::place_clients(panel, inner)
            } else {
                clients::place(panel, inner, options)
            };
            put(n, &panel.clients, places);
            rooms.push((panel.servers.len(), rest));
        }
        let places = if subject.has_bare_ring() {
            grid::place_servers(&rooms)
        } else if options.is_compact()
            && layout == LayoutKind::Ring
            && let Some(rings) = servers::open_rings(&rooms)
        {
            rings
        } else {
            servers::place(&rooms, layout, subject)
        };
        for (n, mut places) in places.into_iter().enumerate() {
            // A phone has no room for a client beside a square's upper corners. So the first server, which a split often cuts off
            // with the first client, stands above that client.
            if options.is_compact() && sides.is_empty() && layout == LayoutKind::Ring && places.len() == 4 {
                places.rotate_right(1);
            }
            put(n, &panels[n].servers, places);
        }
        let mut arrangement = Arrangement { placements, notes, panels, panel_of, shared, rift: None };
        arrangement.apply_moves(subject, options);
        arrangement
    }

    /// A node that the user moved stays on its side, and off a grid. A group moves with its first member.
    fn apply_moves(&mut self, subject: Subject, options: &ViewOptions) {
        let whole = Area { left: 0.0, top: 0.0, width: options.width, height: options.height };
        for &(node, x, y) in &options.moved {
            let Some(placement) = self.placements.get_mut(node.index()) else { continue };
            let area =
                if self.panels.len() > 1 || subject.has_grid() { self.panels[self.panel_of[node.index()]].area } else { whole };
            placement.center = area.inset(placement.radius).nearest(Point::new(x * options.width, y * options.height));
        }
        for panel in self.panels.iter().filter(|panel| panel.grouped) {
            for client in &panel.clients {
                self.placements[client.index()] = self.placements[panel.clients[0].index()];
            }
        }
    }

    fn apply_camera(&mut self, options: &ViewOptions) {
        let zoom = options.camera.zoom();
        if zoom <= 1.0 {
            return;
        }
        // The enlarged cluster needs the room of the grid.
        self.shared = None;
        let project = |at: Point| options.camera.look(at, options.width, options.height);
        for (placement, notes) in self.placements.iter_mut().zip(&mut self.notes) {
            // Nodes grow more slowly than their distances, which makes room for rings and data.
            let radius = (placement.radius * (0.35 + 0.65 * zoom)).min(placement.radius.max(Placement::FULL));
            *placement = Placement { center: project(placement.center), radius };
            if *notes == Notes::Below(0) && radius >= Placement::FULL {
                *notes = Notes::Below(2);
            }
        }
        for Panel { area, .. } in &mut self.panels {
            *area = area.projected(&project);
        }
        if let Some(rift) = &mut self.rift {
            rift.project(&project);
        }
    }
}

/// The distance between two panels on a stage of this width.
pub(crate) fn gap(width: f64) -> f64 {
    if width < NARROW { 12.0 } else { 44.0 }
}

fn panels(
    subject: Subject,
    cluster: Cluster,
    options: &ViewOptions,
    stage: Area,
    sides: &[Vec<NodeId>],
    hidden: &[NodeId],
) -> Vec<Panel> {
    let selected = options.selected.as_deref().and_then(Selectable::parse);
    let panel = |side: Option<usize>, nodes: Vec<NodeId>| {
        let (clients, servers): (Vec<NodeId>, _) = nodes.into_iter().partition(|node| cluster.is_client(*node));
        let is_edited = options.draft.is_some() && options.cut_line.is_none();
        let open = is_edited || matches!(selected, Some(Selectable::Node(node)) if clients.contains(&node));
        let panel = Panel { area: stage, side, servers, clients, grouped: false, is_band: false };
        Panel { grouped: panel.has_many_clients() && !open, ..panel }
    };
    let mut free = Vec::from_iter((0..cluster.nodes() as u16).map(|node| !hidden.contains(&NodeId(node))));
    let mut claim = |node: &NodeId| free.get_mut(node.index()).is_some_and(std::mem::take);
    let mut panels: Vec<Panel> =
        sides.iter().enumerate().map(|(n, side)| panel(Some(n), side.iter().copied().filter(&mut claim).collect())).collect();
    let is_below = |node: &NodeId| subject == Subject::Programs && !sides.is_empty() && cluster.is_client(*node);
    let (below, rest): (Vec<NodeId>, Vec<NodeId>) = (0..cluster.nodes() as u16).map(NodeId).filter(claim).partition(is_below);
    if !rest.is_empty() {
        // A bridge stands between the sides that it connects.
        panels.insert(panels.len().min(1), panel(None, rest));
    }
    // Clients that reach all sides stand in a row below them.
    let (upper, foot) = stage.split_top(stage.height - if below.is_empty() { 0.0 } else { (stage.height * 0.15).min(72.0) });
    tile(&mut panels, upper, subject.gap(options.width));
    panels.extend((!below.is_empty()).then(|| Panel { area: foot, ..panel(None, below) }));
    panels
}

/// Puts panels side by side, wider for more servers, and in several rows if there are many.
fn tile(panels: &mut [Panel], stage: Area, gap: f64) {
    let count = panels.len();
    let columns = if count <= 4 { 4 } else { ((count as f64 * stage.width / stage.height).sqrt().ceil() as usize).max(1) };
    let rows = count.div_ceil(columns) as f64;
    let gap = if count <= 4 { gap } else { (stage.height / rows / 10.0).min(12.0) };
    let height = (stage.height + gap) / rows - gap;
    for (n, row) in panels.chunks_mut(columns).enumerate() {
        let base = (row.iter().map(|panel| panel.servers.len()).sum::<usize>() as f64 / 4.0).max(1.0);
        let weight = |panel: &Panel| base + panel.servers.len().max(1) as f64;
        let unit = (stage.width - gap * (row.len() - 1) as f64).max(1.0) / row.iter().map(weight).sum::<f64>();
        let mut left = stage.left;
        for panel in row {
            panel.area = Area { left, top: stage.top + n as f64 * (height + gap), width: unit * weight(panel), height };
            left += panel.area.width + gap;
        }
    }
}
