//! The layout of the map. It depends only on the picture's size and the places that it shows.

use super::MapInput;
use super::atlas::Atlas;
use super::crop::all_places;
use super::dns::DnsCard;
use super::foot::{self, Foot};
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::layout::{NARROW, Placement, ViewOptions};

// The least sizes of a large and of a medium picture, in pixels.
const LARGE_WIDTH: f64 = 900.0;
const LARGE_HEIGHT: f64 = 380.0;
const MEDIUM_WIDTH: f64 = 500.0;
const MEDIUM_HEIGHT: f64 = 220.0;

/// Up to this many regions and groups of users, a large picture enlarges them by a factor.
const ROOMY_NODES_MAX: usize = 20;
const ROOMY_ENLARGEMENT: f64 = 1.25;

/// The spot of a node that is not drawn.
const OFF_STAGE: Placement = Placement { center: Point { x: -100.0, y: -100.0 }, radius: 0.0 };

/// The areas of the picture.
pub(super) struct Stage {
    /// The map, which is everything above the foot.
    pub(super) area: Area,
    /// The headline's figure in the lower right corner, and its bar above it if there is room.
    pub(super) figure: Area,
    pub(super) bar: Option<Area>,
    /// The area that is kept free for the headline.
    pub(super) corner: Area,
    pub(super) dns: DnsCard,
    pub(super) atlas: Atlas,
    /// The left and right edge of the whole map, by which traffic crosses the Pacific.
    pub(super) edges: (f64, f64),
    is_large: bool,
    /// Whether it shows only the surroundings of the regions in trouble.
    pub(super) is_close_up: bool,
}

impl Stage {
    pub(super) fn new(input: &MapInput<'_>, close_up: Option<Vec<u8>>) -> Stage {
        let is_close_up = close_up.is_some();
        let places = &close_up.unwrap_or_else(|| all_places(input));
        let &ViewOptions { width, height, camera, .. } = input.options;
        let area = Area { left: 0.0, top: 0.0, width, height: (height - foot::HEIGHT).max(1.0) };
        let figure = figure_area(area, height);
        let bar = bar_area(figure, input.options);
        let mut corner = figure.union(bar.unwrap_or(figure));
        if input.traffic.users.len() == 1 {
            // A single group of users leaves room to compare its routes in large.
            corner = corner.union(routes_area(area, figure));
        }
        let whole = crop(input, places, area, corner);
        let is_free = |card: Area| !card.overlaps(corner) && is_vacant(input, &whole, card);
        let dns = DnsCard::place(input, area, is_large(input.options), &is_free);
        let atlas = whole.zoomed(input.options);
        let edge = |x: f64| camera.look(Point::new(x, 0.0), width, height).x;
        Stage {
            area,
            figure,
            bar,
            corner,
            dns,
            atlas,
            edges: (edge(0.0), edge(width)),
            is_large: is_large(input.options),
            is_close_up,
        }
    }

    pub(super) fn is_narrow(&self) -> bool {
        self.area.width < NARROW
    }

    /// Whether there is room for large cards.
    pub(super) fn is_large(&self) -> bool {
        self.is_large
    }

    pub(super) fn sees(&self, point: Point) -> bool {
        self.area.nearest(point) == point
    }

    /// The center and radius of every node, indexed by node id. Regions and users are on the map, and the nodes of `foot` below it.
    /// DNS has the upper right corner of its card.
    pub(super) fn spots(&self, input: &MapInput<'_>, foot: &Foot) -> Vec<Placement> {
        // The radius of users, as a share of a region's.
        const SINGLE_USER_SHARE: f64 = 0.45;
        const GROUP_SHARE: f64 = 0.62;
        // Further room around each node, so that the dots between neighbors are visible, pixels.
        const ROOMY_MARGIN: f64 = 10.0;

        let traffic = input.traffic;
        let is_roomy = self.is_large() && traffic.regions.len() + traffic.users.len() <= ROOMY_NODES_MAX;
        let radius = self.region_radius() * if is_roomy { ROOMY_ENLARGEMENT } else { 1.0 };
        let margin = if is_roomy { ROOMY_MARGIN } else { 0.0 };
        let region_discs = traffic.regions.iter().map(|region| (region.place, radius));
        let user_discs = traffic.users.iter().map(|users| {
            let share = if users.is_single { SINGLE_USER_SHARE } else { GROUP_SHARE };
            (users.place, radius * share)
        });
        let discs = region_discs.chain(user_discs).map(|(place, radius)| (place, radius + margin));
        let placed =
            self.atlas.spots(discs, self.area).into_iter().map(|spot| Placement { radius: spot.radius - margin, ..spot });
        let nodes = traffic.regions.iter().map(|region| region.node).chain(traffic.users.iter().map(|users| users.node));

        let mut spots = vec![OFF_STAGE; input.names.cluster.nodes()];
        for (node, spot) in nodes.zip(placed).chain(foot.marks.iter().copied()) {
            if let Some(slot) = spots.get_mut(node.index()) {
                *slot = spot;
            }
        }
        spots[traffic.dns.index()] = Placement { center: Point::new(self.dns.area.right(), self.dns.area.top), radius: 0.0 };
        spots
    }

    /// The radius of a region's disc, which grows with the map.
    fn region_radius(&self) -> f64 {
        const RADII_PER_WIDTH: f64 = 64.0;
        const RADII_PER_HEIGHT: f64 = 24.0;
        const RADIUS_MIN: f64 = 6.5;
        const RADIUS_MAX: f64 = 17.0;
        const CLOSE_UP_RADIUS: f64 = 11.0;

        if self.is_close_up {
            return CLOSE_UP_RADIUS;
        }
        (self.area.width / RADII_PER_WIDTH).min(self.area.height / RADII_PER_HEIGHT).clamp(RADIUS_MIN, RADIUS_MAX)
    }
}

fn is_large(options: &ViewOptions) -> bool {
    options.width >= LARGE_WIDTH && options.height >= LARGE_HEIGHT
}

/// The size of the headline's figure, and its distance from the right edge, in pixels.
struct FigureSize {
    width: f64,
    height: f64,
    margin: f64,
}

impl FigureSize {
    /// The size of the headline number's card in a picture of this size. It is fixed in a large picture, takes a share of a
    /// medium one's width, and spans a small one up to a limit.
    fn in_picture(width: f64, height: f64) -> FigureSize {
        const LARGE: FigureSize = FigureSize { width: 380.0, height: 76.0, margin: 12.0 };
        const MEDIUM: FigureSize = FigureSize { width: 340.0, height: 58.0, margin: 6.0 };
        const SMALL: FigureSize = FigureSize { width: 380.0, height: 54.0, margin: 4.0 };
        const FLAT: FigureSize = FigureSize { height: 40.0, ..SMALL };
        const MEDIUM_SHARE: f64 = 0.4;
        const MEDIUM_NARROWEST: f64 = 276.0;
        const FLAT_BELOW_HEIGHT: f64 = 270.0;

        if width >= LARGE_WIDTH && height >= LARGE_HEIGHT {
            return LARGE;
        }
        if width >= MEDIUM_WIDTH && height >= MEDIUM_HEIGHT {
            return FigureSize { width: (width * MEDIUM_SHARE).clamp(MEDIUM_NARROWEST, MEDIUM.width), ..MEDIUM };
        }
        let size = if height < FLAT_BELOW_HEIGHT { FLAT } else { SMALL };
        FigureSize { width: (width - 2.0 * size.margin).clamp(1.0, size.width), ..size }
    }
}

/// The area of the headline's figure, in the lower right corner of the map.
fn figure_area(map: Area, picture_height: f64) -> Area {
    let FigureSize { width, height, margin } = FigureSize::in_picture(map.width, picture_height);
    Area { left: map.width - margin - width, top: map.bottom() - margin / 2.0 - height, width, height }
}

/// The area of the headline's bar with its labels, above the figure; `None` if the picture is too low for it.
fn bar_area(figure: Area, options: &ViewOptions) -> Option<Area> {
    const ROW_HEIGHT: f64 = 38.0;
    const GAP: f64 = 4.0;
    const PICTURE_HEIGHT_MIN: f64 = 300.0;
    const NARROW_PICTURE_HEIGHT_MIN: f64 = 380.0;

    let needed = if options.width < NARROW { NARROW_PICTURE_HEIGHT_MIN } else { PICTURE_HEIGHT_MIN };
    if options.height < needed {
        return None;
    }
    Some(Area { top: figure.top - ROW_HEIGHT, height: ROW_HEIGHT - GAP, ..figure })
}

/// The area in which the headline compares the routes of a single group of users. It shares its width and lower edge with
/// `figure`, the headline number's card, and takes a share of the map's height.
fn routes_area(map: Area, figure: Area) -> Area {
    const SHARE: f64 = 0.44;
    const NARROW_SHARE: f64 = 0.3;
    const HEIGHT_MAX: f64 = 180.0;

    let share = if map.width < NARROW { NARROW_SHARE } else { SHARE };
    let height = (map.height * share).min(HEIGHT_MAX);
    Area { top: figure.bottom() - height, height, ..figure }
}

/// Crops the world map to the regions and users so that the headline in the lower right `corner` covers none of them. They are
/// squeezed upward or to the left in growing steps, and as a last resort into the room above the corner.
fn crop(input: &MapInput<'_>, places: &[u8], area: Area, corner: Area) -> Atlas {
    /// The shares of the corner's height or width that the places give up, in the order in which they are tried.
    const SHARES: [f64; 4] = [0.0, 0.25, 0.5, 0.75];

    let has_room_beside_corner = corner.left > area.width / 3.0;
    if has_room_beside_corner {
        for share in SHARES {
            for (free_right, free_below) in [(0.0, share * corner.height), (share * corner.width, 0.0)] {
                let atlas = fit(places, area, free_right, free_below);
                if is_vacant(input, &atlas, corner) {
                    return atlas;
                }
            }
        }
    }
    fit(places, area, 0.0, corner.height)
}

/// Whether no region or group of users stands in or right beside an area.
fn is_vacant(input: &MapInput<'_>, atlas: &Atlas, area: Area) -> bool {
    const LARGE_CLEARANCE: f64 = 24.0;
    const SMALL_CLEARANCE: f64 = 12.0;

    let clearance = if is_large(input.options) { LARGE_CLEARANCE } else { SMALL_CLEARANCE };
    all_places(input).into_iter().all(|place| !area.overlaps(Area::around(atlas.place(place), clearance, clearance)))
}

/// The map projection that fits places into `area` with margins, and leaves this many more pixels free on the
/// right and below.
fn fit(places: &[u8], area: Area, free_right: f64, free_below: f64) -> Atlas {
    const LEFT_SHARE: f64 = 0.08;
    const TOP_SHARE: f64 = 0.14;
    const TOP_MAX: f64 = 56.0;
    // Two opposite margins together, as a multiple of the left or the top one.
    const HORIZONTAL_MARGINS: f64 = 1.7;
    const VERTICAL_MARGINS: f64 = 1.5;
    const FLATTENING_MAX: f64 = 1.4;

    let left = area.width * LEFT_SHARE;
    let top = (area.height * TOP_SHARE).min(TOP_MAX);
    let width = area.width - HORIZONTAL_MARGINS * left - free_right;
    let height = area.height - VERTICAL_MARGINS * top - free_below;
    Atlas::cropped(places.iter().copied(), Area { left, top, width, height }, FLATTENING_MAX)
}
