//! The viewer's display options, and the positions and sizes of nodes.

use super::arrangement::Arrangement;
use super::geometry::{Area, Point};
use super::selectable::Selectable;
use netsplit_base::NodeId;
use netsplit_sim::plan::Cluster;
use netsplit_words::Lang;

/// How nodes are arranged.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum LayoutKind {
    /// Servers on a ring, clockwise from the top.
    #[default]
    Ring,
    /// Servers in a row.
    Row,
    /// The first half of the servers at one site, the rest at another, facing each other.
    TwoSites,
}

impl LayoutKind {
    /// The layout with this name: `ring`, `row`, `two-sites`.
    pub fn from_name(name: &str) -> Option<LayoutKind> {
        match name {
            "ring" => Some(LayoutKind::Ring),
            "row" => Some(LayoutKind::Row),
            "two-sites" => Some(LayoutKind::TwoSites),
            _ => None,
        }
    }
}

/// Whether shapes get ids and labels.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Naming {
    /// Ids and labels, for the accessible DOM mirror and for SVG.
    #[default]
    Full,
    /// Ids only, for hit testing.
    Ids,
    /// Neither, for painting canvas frames.
    None,
}

/// Which part of the stage is in view, and how large.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Camera {
    zoom: f64,
    x: f64,
    y: f64,
}

impl Camera {
    /// The greatest zoom.
    pub const ZOOM_MAX: f64 = 24.0;

    /// Zooms in on (`x`, `y`), given as fractions (0 to 1) of width and height. The view is clamped to the edges of the stage. An
    /// argument that is not a number is ignored.
    pub fn new(zoom: f64, x: f64, y: f64) -> Camera {
        let zoom = if zoom.is_finite() { zoom.clamp(1.0, Camera::ZOOM_MAX) } else { 1.0 };
        let half = 0.5 / zoom;
        let inside = |part: f64| if part.is_finite() { part.clamp(half, 1.0 - half) } else { 0.5 };
        Camera { zoom, x: inside(x), y: inside(y) }
    }

    /// The zoom factor: 1 shows the whole stage.
    pub fn zoom(&self) -> f64 {
        self.zoom
    }

    /// Maps a point of the whole stage into a picture of this size.
    pub fn look(&self, p: Point, width: f64, height: f64) -> Point {
        if self.zoom == 1.0 {
            return p;
        }
        Point::new((p.x - self.x * width) * self.zoom + width / 2.0, (p.y - self.y * height) * self.zoom + height / 2.0)
    }
}

impl Default for Camera {
    fn default() -> Camera {
        Camera { zoom: 1.0, x: 0.5, y: 0.5 }
    }
}

/// The visible part of the log grid.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LogPart {
    /// The first visible log index; `None` follows the newest entries.
    pub first: Option<u64>,
    /// The number of rows scrolled out at the top.
    pub row: usize,
}

/// The part of a cluster view that shows the servers' logs, as an id in [`ViewOptions::withheld`].
pub const LOGS: &str = "logs";

/// The viewer's display options.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ViewOptions {
    /// Width in logical pixels.
    pub width: f64,
    /// Height in logical pixels.
    pub height: f64,
    /// Id of the selected shape. Two shapes that are picked for comparison have a comma between their ids.
    pub selected: Option<String>,
    /// Id of the shape under the pointer.
    pub hover: Option<String>,
    /// Id of the shape that has the keyboard's focus.
    pub focus: Option<String>,
    /// The node whose line of the algorithm is lit. It gets a ring.
    pub deciding: Option<NodeId>,
    /// The algorithm stands beside the picture, so a playground's logs give up their room before the ring does.
    pub beside_algorithm: bool,
    /// The run is the playground of a built-in system, whose pictures say in large type what clients get.
    pub is_playground: bool,
    /// The sides of a partition that the user is still drawing.
    pub draft: Option<Vec<Vec<NodeId>>>,
    /// Two points of the line along which the user drew the latest partition, as fractions (0 to 1) of width and height.
    pub cut_line: Option<(Point, Point)>,
    /// Nodes that are selected together.
    pub chosen: Vec<NodeId>,
    /// What the user has chosen to tell each receiver of a traitor's draft, and has not sent yet: the id of a lie.
    pub choices: Vec<(NodeId, String)>,
    /// All epochs share one color, as in forced-colors mode, so the legend of hues is omitted.
    pub hueless: bool,
    /// How nodes are arranged.
    pub layout: LayoutKind,
    /// Which part of the stage is in view.
    pub camera: Camera,
    /// Which part of the logs is in view.
    pub log: LogPart,
    /// The visible time range in microseconds, for views with a time axis; `None` for the view's default.
    pub span: Option<(f64, f64)>,
    /// Whether shapes get ids and labels.
    pub naming: Naming,
    /// Positions of nodes that the user moved, as fractions (0 to 1) of width and height.
    pub moved: Vec<(NodeId, f64, f64)>,
    /// Messages are arrows that hop from event to event.
    pub reduced_motion: bool,
    /// The host shows violations elsewhere, so no chip repeats them.
    pub verdicts_elsewhere: bool,
    /// The caller adds a callout, so the view draws none of its own.
    pub callout_elsewhere: bool,
    /// The ids of the parts that a walkthrough has yet to introduce, or that a figure leaves out.
    pub withheld: Vec<String>,
    /// The language of all words in the picture.
    pub lang: Lang,
}

impl ViewOptions {
    /// Default options at this size.
    pub fn sized(width: f64, height: f64) -> ViewOptions {
        ViewOptions { width, height, ..ViewOptions::default() }
    }

    /// Two points of the line that the user drew, in pixels.
    pub fn drawn_line(&self) -> Option<(Point, Point)> {
        let scaled = |point: Point| Point::new(point.x * self.width, point.y * self.height);
        self.cut_line.map(|(from, to)| (scaled(from), scaled(to)))
    }

    /// Converts the heights of moved nodes and of the drawn line, which are fractions of the stage, for a part of that stage.
    pub fn convert_heights(&mut self, convert: &dyn Fn(f64) -> f64) {
        for (_, _, y) in &mut self.moved {
            *y = convert(*y);
        }
        if let Some((from, to)) = &mut self.cut_line {
            from.y = convert(from.y);
            to.y = convert(to.y);
        }
    }

    /// Keeps only the left part of the stage. Moved nodes and the drawn line keep their places.
    pub fn narrow_to(&mut self, width: f64) {
        let stretch = self.width / width;
        self.width = width;
        for (_, x, _) in &mut self.moved {
            *x *= stretch;
        }
        if let Some((from, to)) = &mut self.cut_line {
            from.x *= stretch;
            to.x *= stretch;
        }
    }

    /// Whether a part may be drawn. It is given by its id, such as `size:quorum`, or by its kind, such as `cache`.
    pub fn shows(&self, part: &str) -> bool {
        !self.withheld.iter().any(|id| id == part || id.split(':').next() == Some(part))
    }

    pub fn shows_node(&self, node: NodeId) -> bool {
        self.withheld.is_empty() || self.shows(&Selectable::Node(node).id())
    }

    /// Whether a playground's cluster has its sparer picture for phones, upright or turned.
    pub fn is_compact(&self) -> bool {
        self.is_playground && self.width < 600.0
    }

    /// The font size of what a playground's client gets.
    pub fn answer_size(&self) -> f64 {
        if self.is_compact() { 20.0 } else { (self.height / 20.0).clamp(24.0, 36.0) }
    }

    /// Whether the picture is too low for legends, codes and counters at zero, as on a laptop.
    pub fn is_short(&self) -> bool {
        self.height < 460.0
    }
}

/// A node's position and size.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Placement {
    /// In logical pixels.
    pub center: Point,
    /// Half of its extent.
    pub radius: f64,
}

impl Placement {
    /// The radius up to which zooming enlarges a small node.
    pub const FULL: f64 = 32.0;
    /// Nodes of less than this radius have no timer ring and no badges.
    pub const NAMED: f64 = 22.0;
    /// Nodes of less than this radius have no room for name, letter and epoch.
    pub const READ: f64 = 16.0;
    /// Nodes of less than this radius show their fill only.
    pub const LETTERED: f64 = 12.0;
    /// From this radius on, role and epoch are written out.
    pub const TITLED: f64 = 30.0;
    /// From this radius on, a client has its name below it. A smaller one has only its number.
    pub const WIDE_CLIENT: f64 = 15.0;
    /// The height of that name.
    pub const CLIENT_NAME: f64 = 15.0;
    /// The height of a server's last entry on a phone.
    pub const LAST_ENTRY: f64 = 20.0;

    /// The square around the circle.
    pub fn area(self) -> Area {
        Area::around(self.center, self.radius, self.radius)
    }

    /// Whether the node has room for larger items and for minor remarks.
    pub fn is_large(self) -> bool {
        self.radius > 36.0
    }

    /// The radius of a server with its timer ring.
    pub fn reach(self) -> f64 {
        self.radius + if self.radius >= Placement::NAMED { 8.0 } else { 2.0 }
    }

    /// The font size of a candidate's epoch beside a grid of logs. It is the largest in the picture.
    pub fn rising_epoch_size(self) -> f64 {
        (self.radius * 0.6).floor().max(16.0)
    }

    /// The room for a server beside a grid of logs, with its epoch in a capsule below and, if it is small, its role in one above.
    pub fn with_capsules(self) -> Area {
        let node = Area::around(self.center, self.reach(), self.reach());
        if self.radius < Placement::READ {
            return node;
        }
        let size = self.rising_epoch_size();
        let top = self.center.y - self.radius - 9.0;
        node.union(Area { left: self.center.x - 2.3 * size, top, width: 4.6 * size, height: 2.0 * self.radius + size + 7.0 })
    }

    /// Half of the width that a client needs with its name.
    pub fn client_half_width(self) -> f64 {
        if self.radius >= Placement::WIDE_CLIENT { self.radius.max(30.0) } else { self.radius }
    }

    /// The usual width of a stored item at this node, and the distance between two rows of items.
    pub fn item_size(self) -> (f64, f64) {
        if self.is_large() { (96.0, 27.0) } else { (66.0, 21.0) }
    }
}

/// Views use their compact form on stages narrower than this.
pub const NARROW: f64 = 640.0;
/// Height of the strip for chips, and of that for a legend.
pub const STRIP: f64 = 30.0;
/// Height of a chip.
pub const CHIP: f64 = 24.0;

/// Every node's position while there is no partition, indexed by node number. `head` pixels at the top are kept free.
pub fn place(cluster: Cluster, options: &ViewOptions, head: f64) -> Vec<Placement> {
    Arrangement::new(cluster, options, head, &[]).placements
}

#[cfg(test)]
mod tests {
    use super::*;

    fn placements(servers: u16, clients: u16, width: f64, height: f64, layout: LayoutKind) -> Vec<Placement> {
        place(Cluster { servers, clients }, &ViewOptions { layout, ..ViewOptions::sized(width, height) }, 0.0)
    }

    #[test]
    fn nodes_stay_on_the_stage_and_apart_from_phones_to_walls() {
        for (width, height) in
            [(320.0, 280.0), (320.0, 200.0), (420.0, 176.0), (360.0, 280.0), (768.0, 420.0), (1140.0, 600.0), (1600.0, 900.0)]
        {
            for (servers, clients) in [(1, 0), (3, 1), (4, 2), (5, 1), (5, 3), (7, 2)] {
                for layout in [LayoutKind::Ring, LayoutKind::Row, LayoutKind::TwoSites] {
                    let placements = placements(servers, clients, width, height, layout);
                    assert_eq!(placements.len(), (servers + clients) as usize);
                    for (i, placement) in placements.iter().enumerate() {
                        let (c, r) = (placement.center, placement.radius);
                        let what = format!("node {i} of {servers}+{clients} at {width}x{height}, {layout:?}: {placement:?}");
                        assert!(c.x - r >= 0.0 && c.x + r <= width && c.y - r >= 0.0 && c.y + r <= height, "{what}");
                        for other in &placements[..i] {
                            assert!(c.distance(other.center) >= r + other.radius, "{what} touches {other:?}");
                        }
                    }
                }
            }
        }
    }

    #[test]
    fn five_nodes_take_a_sixth_of_the_height_on_a_desktop() {
        assert!(placements(5, 1, 1140.0, 600.0, LayoutKind::Ring).iter().take(5).all(|placement| placement.radius >= 50.0));
        assert!(placements(5, 1, 360.0, 280.0, LayoutKind::Ring)[0].radius >= 16.0);
    }

    #[test]
    fn five_nodes_keep_their_names_on_the_stage_of_a_phone_also_when_it_is_lower() {
        for height in [240.0, 247.0, 260.0, 280.0] {
            let radius = placements(5, 1, 360.0, height, LayoutKind::Ring)[0].radius;
            assert!(radius >= Placement::NAMED, "{height} high: {radius}");
        }
    }

    #[test]
    fn five_nodes_keep_their_letters_on_the_low_stages_of_embeds_and_of_phones_on_their_side() {
        for (width, height) in [(320.0, 140.0), (320.0, 150.0), (420.0, 176.0), (480.0, 190.0), (740.0, 150.0)] {
            let placements = placements(5, 1, width, height, LayoutKind::Ring);
            for (i, placement) in placements.iter().enumerate() {
                assert!(placement.radius >= Placement::LETTERED, "{width} x {height}: {placement:?}");
                for other in &placements[..i] {
                    let gap = placement.center.distance(other.center) - placement.radius - other.radius;
                    assert!(gap >= 4.0, "{width} x {height}: {gap} between {placement:?} and {other:?}");
                }
            }
        }
    }

    #[test]
    fn four_nodes_have_room_for_their_names_beneath_a_chip_on_the_lowest_stages() {
        for (width, height) in [(320.0, 143.0), (320.0, 170.0), (288.0, 180.0)] {
            let placements = place(Cluster { servers: 4, clients: 0 }, &ViewOptions::sized(width, height), STRIP + 6.0);
            for (i, placement) in placements.iter().enumerate() {
                assert!(placement.radius >= Placement::READ, "{width} x {height}: {placement:?}");
                let gap = |other: &Placement| placement.center.distance(other.center) - placement.radius - other.radius;
                assert!(placements[..i].iter().all(|other| gap(other) >= 8.0), "{width} x {height}: {placements:?}");
            }
        }
    }

    #[test]
    fn crowds_stay_on_the_stage_with_their_clients() {
        for (width, height) in [(320.0, 280.0), (360.0, 280.0), (768.0, 420.0), (1140.0, 600.0), (1600.0, 900.0)] {
            for (servers, clients) in [(60, 1), (200, 5), (500, 40), (990, 10)] {
                for layout in [LayoutKind::Ring, LayoutKind::Row, LayoutKind::TwoSites] {
                    let placements = placements(servers, clients, width, height, layout);
                    assert_eq!(placements.len(), (servers + clients) as usize);
                    for Placement { center, radius: r } in placements {
                        let inside = center.x >= r && center.x + r <= width && center.y >= r && center.y + r <= height;
                        assert!(inside, "{servers}+{clients} at {width}x{height}, {layout:?}: {center:?}");
                    }
                }
            }
        }
    }

    #[test]
    fn zooming_in_makes_nodes_larger_until_they_have_names() {
        let cluster = Cluster { servers: 200, clients: 0 };
        let at = |zoom: f64| {
            let options = ViewOptions { camera: Camera::new(zoom, 0.5, 0.5), ..ViewOptions::sized(1140.0, 600.0) };
            place(cluster, &options, 0.0)
        };
        let nearest = |placements: &[Placement]| {
            let gaps = placements[1..].iter().map(|placement| placement.center.distance(placements[0].center));
            gaps.fold(f64::INFINITY, f64::min)
        };
        let mut last = 0.0;
        for zoom in [1.0, 1.5, 2.0, 3.0, 5.0] {
            let placements = at(zoom);
            assert!(placements[0].radius >= last, "{zoom}");
            last = placements[0].radius;
            if last >= Placement::NAMED {
                assert!(nearest(&placements) >= 2.0 * last + 22.0, "at {zoom} rings have room");
            }
        }
        assert!(at(1.0)[0].radius < Placement::NAMED && last == Placement::FULL);
    }

    #[test]
    fn no_camera_looks_beyond_the_edges_or_at_nothing() {
        for (zoom, x, y) in [(2.0, 0.0, 1.0), (f64::NAN, 9.0, f64::INFINITY), (1e9, -3.0, 0.3), (0.0, 0.5, 0.5)] {
            let camera = Camera::new(zoom, x, y);
            let corner = camera.look(Point::default(), 100.0, 100.0);
            let far = camera.look(Point::new(100.0, 100.0), 100.0, 100.0);
            assert!(corner.x <= 1e-9 && corner.y <= 1e-9 && far.x >= 100.0 - 1e-9 && far.y >= 100.0 - 1e-9, "{camera:?}");
        }
    }

    #[test]
    fn a_manually_moved_node_stays_where_it_was_put() {
        let options = ViewOptions { moved: vec![(NodeId(1), 0.5, 2.0)], ..ViewOptions::sized(400.0, 300.0) };
        let placement = place(Cluster { servers: 3, clients: 0 }, &options, 0.0)[1];
        assert_eq!((placement.center.x, placement.center.y), (200.0, 300.0 - placement.radius));
    }
}
