//! The places of replicas and clients. They depend on the cluster, its sides and the options, never on the data.

use crate::Store;
use crate::core::config::Mode;
use netsplit_base::{NodeId, sorted};
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::arrangement::Panel;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::layout::{NARROW, Placement};
use netsplit_drawing::links::Route;
use netsplit_drawing::node::inscribed;
use netsplit_drawing::scene::{Anchor, Role};
use netsplit_drawing::sheet::rounded;
use netsplit_drawing::tally::STRIP;
use netsplit_toolkit::ViewInput;
use netsplit_toolkit::diagram::{self, Body, Heading};
use netsplit_words as words;

const REPLICAS_MAX: u16 = 12;
const CLIENTS_MAX: u16 = 6;
/// The least distance between two replicas, pixels.
const PITCH_MIN: f64 = 36.0;
/// The least width of a client with its outcome below it, pixels.
const CELL_MIN: f64 = 62.0;
/// The width of a client's name beside its circle, pixels.
const CLIENT_NAME: f64 = 52.0;
/// The width that a client takes, in replicas.
const CLIENT: f64 = 1.4;
/// The least width of a client with its outcome beside it, pixels.
const BESIDE: f64 = 215.0;
/// The greatest distance between up to three replicas, pixels.
const SPREAD: f64 = 320.0;
/// The least distance between replicas and clients at which messages show their contents, pixels.
const PAYLOAD_ROOM: f64 = 50.0;
/// The height of the lowest stage for up to three replicas, pixels, and the scale of its rows. A phone stacks two such stages.
const LOW_STAGE: f64 = 166.0;
const LOW_SCALE: f64 = -0.1;

/// The nodes of a side of the partition, of a place, or of neither.
pub(super) struct Group {
    pub(super) area: Area,
    /// The name of its place, such as Tokyo.
    pub(super) place: Option<&'static str>,
    /// The number of its side, from 0.
    side: Option<usize>,
    /// From left to right.
    pub(super) replicas: Vec<NodeId>,
    pub(super) clients: Vec<NodeId>,
}

pub(super) struct Layout {
    pub(super) groups: Vec<Group>,
    /// By node: a replica's value, or a client's circle with its name.
    boxes: Vec<Area>,
    /// By node: the room for a client's request and outcome.
    outcomes: Vec<Area>,
    /// The radius of a replica.
    radius: f64,
    /// The room around a replica that an outline may take.
    pub(super) margin: f64,
    /// From 0 on the lowest stage to 1 on a laptop's.
    pub(super) scale: f64,
    /// Whether there are so many replicas that quorums are drawn as sets.
    pub(super) has_quorums: bool,
    /// Whether messages have room to show their contents.
    pub(super) has_payloads: bool,
}

impl Group {
    fn has(&self, node: NodeId) -> bool {
        self.replicas.contains(&node) || self.clients.contains(&node)
    }

    fn panel(&self) -> Panel {
        let servers = self.replicas.clone();
        Panel { area: self.area, side: self.side, servers, clients: self.clients.clone(), grouped: false, is_band: true }
    }

    fn weight(&self) -> f64 {
        (self.replicas.len() as f64).max(CLIENT * self.clients.len() as f64)
    }
}

/// The groups side by side, and the width of a replica in them.
fn groups(input: &ViewInput<'_>) -> (Vec<Group>, f64) {
    let (cluster, options, sides) = (input.run.cluster(), input.options, input.actors().sides(input.run));
    let is_small = options.width < NARROW;
    let stage =
        Area { left: 0.0, top: 0.0, width: options.width, height: options.height }.inset(if is_small { 4.0 } else { 10.0 });
    let mut free = Vec::from_iter((0..cluster.nodes() as u16).map(NodeId));
    let group = |place, side, nodes: Vec<NodeId>| {
        let (clients, replicas) = nodes.into_iter().partition(|node| cluster.is_client(*node));
        Group { area: stage, place, side, replicas, clients }
    };
    let mut groups = Vec::new();
    let mut add = |place, side, nodes: &[NodeId]| {
        groups.push(group(place, side, free.extract_if(.., |node| nodes.contains(node)).collect()));
    };
    for (n, side) in sides.iter().filter(|side| !side.is_empty()).enumerate() {
        add(None, Some(n), side);
    }
    for (name, nodes) in input.run.places().iter().filter(|_| sides.is_empty()) {
        add(Some(words::word(options.lang, name)), None, nodes);
    }
    // A bridge stands between the sides that it connects.
    groups.insert(groups.len().min(1), group(None, None, free));
    groups.retain(|group| group.weight() > 0.0);
    let gap = if is_small { 16.0 } else { 24.0 };
    let unit = (stage.width - gap * (groups.len() as f64 - 1.0)) / groups.iter().map(Group::weight).sum::<f64>();
    let mut left = stage.left;
    for group in &mut groups {
        group.area = Area { left, width: unit * group.weight(), ..stage };
        left = group.area.right() + gap;
    }
    (groups, unit)
}

impl Layout {
    pub(super) fn fits(input: &ViewInput<'_>) -> bool {
        let cluster = input.run.cluster();
        let is_few = cluster.servers <= REPLICAS_MAX && cluster.clients <= CLIENTS_MAX;
        let has_room = |(groups, unit): (Vec<Group>, f64)| {
            unit >= PITCH_MIN && groups.iter().all(|group| group.area.width >= CELL_MIN * group.clients.len() as f64)
        };
        is_few && input.options.height >= if cluster.servers > 3 { 190.0 } else { LOW_STAGE } && has_room(groups(input))
    }

    pub(super) fn new(input: &ViewInput<'_>) -> Layout {
        let (cluster, (mut groups, unit)) = (input.run.cluster(), groups(input));
        let config = CheckedWorld::<Store>::of(input.run).map(|run| run.world().deployment().config());
        let homes = config.filter(|config| config.mode == Mode::Ap).map_or(cluster.servers, |config| config.ap.n);
        if let [first @ Group { side: Some(_), .. }, _, ..] = &mut groups[..] {
            // The homes of x stand at the cut.
            sorted::sort_by_key(&mut first.replicas, |node| if node.0 < homes { i32::from(node.0) } else { -i32::from(node.0) });
        }
        let (stage, has_quorums) = (groups[0].area, cluster.servers > 3);
        let is_beside = has_quorums && groups.iter().all(|group| group.area.width >= BESIDE * group.clients.len() as f64);
        // The height of each row on the lowest stage and on a high one: the head, the values, the arrows, the clients, their outcomes.
        let head = if homes < cluster.servers { [58.0, 104.0] } else { [42.0, 64.0] };
        let arrows = if has_quorums { [42.0, 112.0] } else { [26.0, 128.0] };
        let below = if has_quorums { [48.0, 100.0] } else { [48.0, 84.0] };
        let rows = [head, [42.0, 92.0], arrows, [22.0, 36.0], if is_beside { [14.0, 30.0] } else { below }];
        let [least, most] = [0, 1].map(|end| rows.iter().map(|row| row[end]).sum::<f64>());
        // The foot is for the tally or, where stand-ins keep the quorums apart, for a callout.
        let foot = match (has_quorums, homes < cluster.servers) {
            (true, false) => STRIP,
            (true, true) if !is_beside => 38.0,
            _ => 0.0,
        };
        let foot = (stage.height - least).clamp(0.0, foot);
        let scale = ((stage.height - foot - least) / (most - least)).clamp(if has_quorums { 0.0 } else { LOW_SCALE }, 1.25);
        let [head, value, arrows, client, outcome] = rows.map(|[least, most]| (least + (most - least) * scale).floor());
        let top = stage.top + ((stage.height - foot - head - value - arrows - client - outcome) * 0.4).max(0.0) + head;
        let pitch = unit.min(if has_quorums { value * 1.3 + 36.0 } else { SPREAD });
        let width = (pitch * 0.84).min(pitch - 10.0).min(value * 1.35 + 10.0).floor();
        let (mut boxes, mut outcomes) = (vec![stage; cluster.nodes()], vec![stage; cluster.nodes()]);
        for group in &groups {
            let along = |n: usize, of: usize, step: f64| group.area.middle().x + step * (n as f64 - (of as f64 - 1.0) / 2.0);
            for (n, node) in group.replicas.iter().enumerate() {
                let left = along(n, group.replicas.len(), pitch) - width / 2.0;
                boxes[node.index()] = Area { left, top, width, height: value.min(width.max(56.0)) };
                boxes[node.index()].top += value - boxes[node.index()].height;
            }
            let cell =
                (group.area.width / group.clients.len().max(1) as f64).min(if is_beside { 440.0 } else { pitch.max(240.0) });
            for (n, node) in group.clients.iter().enumerate() {
                let middle = Point::new(along(n, group.clients.len(), cell), top + value + arrows + client / 2.0);
                let half = (cell / 2.0 - 3.0).min(35.0 + 7.0 * scale.min(1.0));
                (boxes[node.index()], outcomes[node.index()]) = if is_beside {
                    beside(middle, (half, client / 2.0), cell, input.options.width)
                } else {
                    let below = Area::around(middle.by(0.0, (client + outcome) / 2.0), cell / 2.0 - 2.0, outcome / 2.0);
                    (Area::around(middle, half, client / 2.0), below)
                };
            }
        }
        // A smaller disc would have the cross of a crash on its name.
        let radius = (Placement::LETTERED + 6.0 * scale.clamp(0.0, 1.0)).min(width / 2.6).floor();
        let margin = ((pitch - width) / 2.0 - 1.0).min(16.0);
        let is_cp = config.is_some_and(|config| config.mode == Mode::Cp);
        let has_payloads = is_cp && !has_quorums && arrows >= PAYLOAD_ROOM;
        Layout { groups, boxes, outcomes, radius, margin, scale: scale.clamp(0.0, 1.0), has_quorums, has_payloads }
    }

    /// The bodies, sides and places for the diagram, with the nodes where the user has moved them.
    pub(super) fn for_diagram(&self, input: &ViewInput<'_>) -> diagram::Layout {
        let mut shared = diagram::Layout::default();
        for node in (0..self.boxes.len() as u16).map(NodeId) {
            let Placement { center, radius } = self.disc(node);
            shared.bodies.push(Body { attachment: Some(self.area(node)), ..Body::circle(node, center, radius) });
        }
        for group in &self.groups {
            shared.panels.push(group.panel());
            let Some(place) = group.place else { continue };
            let ground = rounded(group.area, 14.0).filled(Role::Raised);
            shared.grounds.push(if input.options.hueless { ground.outlined(Role::Line, 1.0) } else { ground });
            let name = Label::new(place, (12.0 + 2.0 * self.scale).floor(), Role::Muted);
            let label = Label::first_within([name], group.area.width - 12.0);
            let at = group.area.corner().by(10.0, 11.0 + 6.0 * self.scale);
            shared.headings.push(Heading { label, at, anchor: Anchor::Start });
        }
        shared.apply_moves(input.options);
        shared
    }

    /// Takes the boxes from bodies that may have moved. A client's outcome follows its box.
    pub(super) fn follow(&mut self, bodies: &[Body]) {
        for body in bodies {
            let n = body.node().index();
            let moved = body.attachment.unwrap_or(body.area);
            self.outcomes[n].left += moved.left - self.boxes[n].left;
            self.outcomes[n].top += moved.top - self.boxes[n].top;
            self.boxes[n] = moved;
        }
    }

    /// Links between replicas arch above the row. A client's links end at the lower edge of a value.
    pub(super) fn route(&self, from: &Body, to: &Body) -> Route {
        if self.is_client(from.node()) || self.is_client(to.node()) {
            return Route::straight(self.request_port(from.node()), self.request_port(to.node()));
        }
        let [from, to] = [from, to].map(|body| Point::new(body.area.middle().x, body.area.top - 4.0));
        let ceiling = if self.groups.len() > 1 { 32.0 + 12.0 * self.scale } else { 14.0 };
        let room = (from.y.min(to.y) - ceiling).max(0.0);
        let rise = (10.0 + from.distance(to) * 0.09).min(room);
        Route { from, to, bulge: Point::new(0.0, -rise) }
    }

    /// The end of a link between a client and a replica: below the replica's value, or above the client.
    fn request_port(&self, node: NodeId) -> Point {
        let area = self.area(node);
        if self.is_client(node) {
            Point::new(self.disc(node).center.x, area.top - 2.0)
        } else {
            Point::new(area.middle().x, area.bottom() + 2.0)
        }
    }

    fn is_client(&self, node: NodeId) -> bool {
        self.groups.iter().any(|group| group.clients.contains(&node))
    }

    pub(super) fn group(&self, node: NodeId) -> Option<&Group> {
        self.groups.iter().find(|group| group.has(node))
    }

    /// A replica's value, or a client's circle with its name.
    pub(super) fn area(&self, node: NodeId) -> Area {
        self.boxes[node.index()]
    }

    pub(super) fn outcome(&self, client: NodeId) -> Area {
        self.outcomes[client.index()]
    }

    /// The circle of a replica on the upper edge of its value, or that of a client before its name.
    pub(super) fn disc(&self, node: NodeId) -> Placement {
        let area = self.area(node);
        if self.is_client(node) {
            return inscribed(area.split_left(area.height.min((area.width - CLIENT_NAME).max(18.0))).0);
        }
        Placement { center: Point::new(area.middle().x, area.top - 7.0), radius: self.radius }
    }

    /// A replica with its value.
    pub(super) fn column(&self, replica: NodeId) -> Area {
        self.area(replica).union(Area::around(self.disc(replica).center, self.radius, self.radius))
    }

    /// The area of some replicas, if no other one stands in it.
    pub(super) fn around(&self, replicas: &[NodeId]) -> Option<Area> {
        let area = replicas.iter().map(|node| self.column(*node)).reduce(Area::union)?;
        let mut others = self.groups.iter().flat_map(|group| &group.replicas).filter(|node| !replicas.contains(node));
        others.all(|node| !area.overlaps(self.column(*node))).then_some(area)
    }

    /// The x of the cut that a message from one node meets on its way to another, if they are on different sides.
    pub(super) fn cut_between(&self, from: NodeId, to: NodeId) -> Option<f64> {
        let side = |node| self.groups.iter().position(|group| group.side.is_some() && group.has(node));
        let (from, to) = (side(from)?, side(to)?);
        let left = if from < to { from } else { from.checked_sub(1)? };
        (from != to).then(|| self.groups[left].area.right().midpoint(self.groups[left + 1].area.left))
    }
}

/// A client's box, and the room for its outcome on the side that faces away from the middle of the stage.
fn beside(middle: Point, (half_width, half_height): (f64, f64), cell: f64, stage_width: f64) -> (Area, Area) {
    let way = if middle.x < stage_width / 2.0 - 1.0 { -1.0 } else { 1.0 };
    let room = (cell - 2.0 * half_width - 14.0).min(half_height * 4.0 + 80.0);
    let center = middle.by(-way * (half_width + 8.0 + room - cell / 2.0).max(0.0), 0.0);
    let outcome = Area::around(center.by(way * (half_width + 6.0 + room / 2.0), -4.0), room / 2.0, half_height * 2.2 + 2.0);
    (Area::around(center, half_width, half_height), outcome)
}
