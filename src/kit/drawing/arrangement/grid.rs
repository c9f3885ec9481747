//! Shares the stage between a ring and a grid of logs, and places the nodes in the ring's part.

use super::clients::SMALL;
use super::{Notes, Panel, Subject, servers};
use crate::geometry::{Area, Point, segment_distance};
use crate::layout::{LOGS, LayoutKind, Placement, ViewOptions};
use netsplit_sim::plan::Cluster;

/// The distance between the sides of a partition, pixels.
pub(super) const SIDE_GAP: f64 = 12.0;
/// The width from which the grid stands beside the ring instead of below it.
const BESIDE_FROM: f64 = 700.0;
/// The same for a walkthrough's table, and on a stage that is lower than [`LOW_BELOW`].
const LOW_BESIDE_FROM: f64 = 600.0;
const LOW_BELOW: f64 = 400.0;
const WIDTH_MIN: f64 = 300.0;
const SERVERS_MAX: u16 = 9;
const CLIENTS_MAX: u16 = 3;
/// The height of a client's request with its state.
const REQUEST_HEIGHT: f64 = 34.0;
/// The radii of servers, best first.
const RADII: [f64; 11] = [54.0, 46.0, 40.0, 35.0, 30.0, 26.0, 22.0, 19.0, 16.0, 12.0, 8.0];

/// The two parts of a stage.
#[derive(Clone, Copy)]
pub struct SharedStage {
    pub(crate) ring: Area,
    pub grid: Area,
    pub is_beside: bool,
    /// The heights that the grid keeps for texts above and below its rows.
    pub head: f64,
    pub foot: f64,
}

impl SharedStage {
    /// The height of a line of text below the rows, pixels.
    pub const LINE: f64 = 20.0;

    /// Divides the stage below `top`. On a low stage the ring shrinks first, because the logs are the subject. `None` if the stage
    /// is too small even for that, or if a playground beside its algorithm has no room for both side by side.
    pub fn of(subject: Subject, cluster: Cluster, options: &ViewOptions, top: f64) -> Option<SharedStage> {
        const RING_SHARE: f64 = 0.46;
        const PLAYGROUND_RING_SHARE: f64 = 0.58;
        const GRID_WIDTH_MIN: f64 = 440.0;
        const TABLE_WIDTH_MIN: f64 = 360.0;
        const RING_HEIGHT_MIN: f64 = 56.0;
        const ROW_MIN: f64 = 18.0;
        const ROW_USUAL: f64 = 22.0;
        const ROW_MAX: f64 = 44.0;
        const TWO_LINES_FROM: f64 = 340.0;
        if cluster.servers > SERVERS_MAX || cluster.clients > CLIENTS_MAX || options.layout != LayoutKind::Ring {
            return None;
        }
        let rows = f64::from(cluster.servers);
        let is_table = subject == Subject::Table;
        let has_tally = subject == Subject::Tally;
        let is_beside = options.width >= if is_table || options.height < LOW_BELOW { LOW_BESIDE_FROM } else { BESIDE_FROM };
        let head = if has_tally { Self::LINE - 2.0 } else { 0.0 };
        let has_two_lines = is_beside || (has_tally && options.height >= TWO_LINES_FROM);
        let foot = if has_two_lines { 2.0 * Self::LINE } else { Self::LINE };
        let stage = Area { left: 0.0, top, width: options.width, height: options.height - top }.inset(3.0);
        if !options.shows(LOGS) || options.is_compact() {
            return Some(SharedStage {
                ring: stage,
                grid: Area { width: 0.0, height: 0.0, ..stage },
                is_beside: true,
                head,
                foot,
            });
        }
        if is_beside {
            let ring_width = match subject {
                Subject::Table => (stage.width / 2.0).min(stage.width - TABLE_WIDTH_MIN),
                Subject::Grid => {
                    (stage.width - GRID_WIDTH_MIN).clamp(stage.width * RING_SHARE, stage.width * PLAYGROUND_RING_SHARE)
                }
                _ => stage.width * RING_SHARE,
            };
            let (ring, rest) = stage.split_left(ring_width.round());
            let shared = SharedStage { ring, grid: rest.split_left(SIDE_GAP).1, is_beside, head, foot };
            return (stage.height >= head + foot + ROW_MIN * rows).then_some(shared);
        }
        if options.beside_algorithm && subject == Subject::Grid {
            return None;
        }
        let ring_height_usual = if is_table { 210.0 } else { 240.0 } + 18.0 * (rows - 5.0).max(0.0);
        let spare = options.height - ring_height_usual - head - foot - ROW_USUAL * rows;
        let row = (ROW_USUAL + spare / 4.0 / rows).clamp(ROW_MIN, ROW_MAX).floor();
        let ring_height = stage.height - head - foot - row * rows;
        if options.width < WIDTH_MIN || ring_height < RING_HEIGHT_MIN {
            return None;
        }
        let (ring, grid) = stage.split_top(ring_height);
        Some(SharedStage { ring, grid, is_beside, head, foot })
    }
}

/// Whether a ring's area is too low for clients at its foot.
pub(super) fn is_flat(area: Area) -> bool {
    area.height < 200.0 && area.width >= 280.0
}

/// The radius of a client that has this height for itself and its name. With too little, it shows only its number.
fn client_radius(height: f64) -> f64 {
    let radius = ((height - Placement::CLIENT_NAME) / 2.0 - 1.0).floor();
    if radius >= Placement::WIDE_CLIENT { radius.min(21.0) } else { SMALL }
}

/// The middle of a client whose circle and name together are centered on a point.
fn client_around(middle: Point, radius: f64) -> Placement {
    let lift = if radius >= Placement::WIDE_CLIENT { Placement::CLIENT_NAME / 2.0 } else { 0.0 };
    Placement { center: middle.by(0.0, -lift), radius }
}

/// Places the clients in a column at the left of `area`, each above its request. Returns the rest of the area too.
/// Without clients, the column stays free for a callout.
pub(super) fn place_clients_left(panel: &Panel, area: Area) -> (Vec<(Placement, Notes)>, Area) {
    const WIDTH: f64 = 84.0;
    let step = area.height / panel.clients.len().max(1) as f64;
    let radius = client_radius(step - REQUEST_HEIGHT).min(step / 2.0 - 1.0);
    let center = |n: usize| area.corner().by(WIDTH / 2.0, step * n as f64 + radius + 1.0);
    let places = (0..panel.clients.len()).map(|n| (Placement { center: center(n), radius }, Notes::Below(0)));
    (places.collect(), area.split_left(WIDTH).1)
}

/// Places a panel's clients in a row at the foot of `area`, each with room for its request. Returns the rest of the area too.
pub(super) fn place_clients(panel: &Panel, area: Area) -> (Vec<(Placement, Notes)>, Area) {
    const NAME_AND_REQUEST: f64 = 172.0;
    const NUMBER_AND_REQUEST: f64 = 122.0;
    const NAME: f64 = 78.0;
    if panel.clients.is_empty() {
        return (Vec::new(), area);
    }
    let step = area.width / panel.clients.len() as f64;
    let is_low = area.height < 250.0;
    let is_beside = step >= if is_low { NUMBER_AND_REQUEST } else { NAME_AND_REQUEST };
    let has_name = step >= if is_beside { NAME_AND_REQUEST } else { NAME };
    // In one of many small sides, the servers need the room more than the requests do.
    let height = if area.height < 150.0 {
        32.0
    } else if is_beside {
        (area.height / 7.5).clamp(36.0, 72.0)
    } else {
        72.0
    };
    let radius = if has_name { client_radius(if is_beside { height } else { height - REQUEST_HEIGHT }) } else { 13.0 };
    let size = Placement { center: Point::default(), radius };
    let (rest, foot) = area.split_top(area.height - height);
    let mut places = Vec::new();
    for n in 0..panel.clients.len() {
        let corner = foot.corner().by(step * n as f64, 0.0);
        places.push(if is_beside {
            let indent = ((step - NAME_AND_REQUEST) / 4.0).max(2.0) + size.client_half_width();
            (client_around(corner.by(indent, height / 2.0), radius), Notes::Right)
        } else {
            (Placement { center: corner.by(step / 2.0, size.radius + 2.0), ..size }, Notes::Below(0))
        });
    }
    (places, rest)
}

/// Places a single client where its link to the first server passes no other: left of a wide ring, or else below its middle.
/// Returns the rest of the area too.
pub(super) fn place_only_client(subject: Subject, area: Area) -> (Vec<(Placement, Notes)>, Area) {
    const WIDE_FROM: f64 = 560.0;
    const COLUMN: f64 = 130.0;
    const FOOT: f64 = 36.0;
    // In a lesson, an open request stands below the last acknowledged one.
    let below = if subject == Subject::Tally { 18.0 } else { 0.0 };
    if area.width >= WIDE_FROM {
        let client = Placement { center: area.corner().by(COLUMN * 0.7, 44.0), radius: 20.0 };
        return (vec![(client, Notes::Below(0))], area.split_left(COLUMN).1);
    }
    let (rest, foot) = area.split_top(area.height - FOOT - below);
    let radius = client_radius(foot.height);
    let client = Placement { center: foot.middle().by(-8.0, -below / 2.0), radius };
    (vec![(client, Notes::Right)], rest)
}

/// The largest rings of equal servers that fit into the rooms, which are given as a number of servers and their area.
/// Where no ring fits, the servers stand as in any other picture, but too small for capsules.
pub(super) fn place_servers(rooms: &[(usize, Area)]) -> Vec<Vec<(Placement, Notes)>> {
    let rings = RADII.into_iter().find_map(|radius| rooms.iter().map(|&(count, area)| ring(count, area, radius)).collect());
    rings.unwrap_or_else(|| {
        let mut places = servers::place(rooms, LayoutKind::Ring, Subject::Grid);
        for (placement, _) in places.iter_mut().flatten() {
            placement.radius = placement.radius.min(Placement::READ - 1.0);
        }
        places
    })
}

/// Spreads servers over an area. `None` if their capsules would touch, or a link would pass through one of them.
fn ring(count: usize, area: Area, radius: f64) -> Option<Vec<(Placement, Notes)>> {
    if count == 0 {
        return Some(Vec::new());
    }
    let margins = Placement { center: Point::default(), radius }.with_capsules();
    let half_width = (area.width - margins.width) / 2.0 - 2.0;
    let half_height = (area.height - margins.height) / 2.0;
    if half_width < 0.0 || half_height < 0.0 || radius > (area.height / 11.0).max(35.0) {
        return None;
    }
    // A few servers stay together, which leaves room for the remarks around them.
    let spread_max = (radius * (count as f64 * 0.5 + 1.5)).max(count as f64 * 27.0);
    let middle = area.middle().by(0.0, -margins.middle().y);
    let mut places = Vec::new();
    for at in &servers::patterns(count, area, LayoutKind::Ring)[0] {
        let center = middle.by(at.x * half_width.min(spread_max * 1.1), at.y * half_height.min(spread_max * 0.95));
        places.push(Placement { center, radius });
    }
    if is_crowded(&places) { None } else { Some(places.into_iter().map(|place| (place, Notes::Below(0))).collect()) }
}

fn is_crowded(ring: &[Placement]) -> bool {
    const DISTANCE_IN_RADII: f64 = 3.6;
    for (n, server) in ring.iter().enumerate() {
        for other in &ring[..n] {
            let is_near = server.center.distance(other.center) < DISTANCE_IN_RADII * server.radius;
            if is_near || server.with_capsules().overlaps(other.with_capsules()) {
                return true;
            }
        }
        let previous = ring[(n + ring.len() - 1) % ring.len()].center;
        let next = ring[(n + 1) % ring.len()].center;
        if ring.len() > 2 && segment_distance(server.center, previous, next) <= server.radius {
            return true;
        }
    }
    false
}
