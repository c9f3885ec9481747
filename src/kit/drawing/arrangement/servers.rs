//! Places servers: tries sizes from large to small, and takes the first at which a pattern fits into every panel.

use super::{Notes, Subject};
use crate::crowd::{self, Crowd, MANY, Order};
use crate::geometry::{Area, Point, direction_at};
use crate::layout::{LayoutKind, Placement};

/// Radii and places for notes, best first. Notes beside a node go to the side that faces away from the others.
const SIZES: [(f64, Notes); 21] = [
    (64.0, Notes::Right),
    (54.0, Notes::Right),
    (48.0, Notes::Right),
    (54.0, Notes::Below(3)),
    (42.0, Notes::Right),
    (46.0, Notes::Below(3)),
    (36.0, Notes::Right),
    (38.0, Notes::Below(2)),
    (32.0, Notes::Below(2)),
    (30.0, Notes::Below(2)),
    (30.0, Notes::Right),
    (30.0, Notes::Below(1)),
    (22.0, Notes::Below(2)),
    (22.0, Notes::Right),
    (22.0, Notes::Below(1)),
    (18.0, Notes::Below(1)),
    (21.0, Notes::Below(0)),
    (18.0, Notes::Below(0)),
    (16.0, Notes::Below(0)),
    (14.0, Notes::Below(0)),
    (12.0, Notes::Below(0)),
];

/// The sizes for [`Subject::Programs`], each with the further margin that its cards need on the left and right.
const PROGRAM_SIZES: [(f64, Notes, f64); 8] = [
    (42.0, Notes::Below(0), 190.0),
    (36.0, Notes::Below(0), 170.0),
    (36.0, Notes::Below(3), 30.0),
    (30.0, Notes::Below(1), 30.0),
    (21.0, Notes::Below(0), 105.0),
    (22.0, Notes::Below(1), 25.0),
    (18.0, Notes::Below(0), 62.0),
    (16.0, Notes::Below(0), 30.0),
];

/// The places in each room, given as a number of servers and their area.
pub(super) fn place(rooms: &[(usize, Area)], layout: LayoutKind, subject: Subject) -> Vec<Vec<(Placement, Notes)>> {
    let few = rooms.iter().all(|(count, _)| *count <= usize::from(MANY));
    let with_cards = (subject == Subject::Programs && layout == LayoutKind::Ring).then(|| with_cards(rooms)).flatten();
    let fitted = with_cards.or_else(|| few.then(|| largest(rooms, layout, subject)).flatten());
    fitted.unwrap_or_else(|| {
        let layout = if rooms.len() > 1 || few { LayoutKind::Row } else { layout };
        let crowds: Vec<Crowd> = rooms.iter().map(|&(count, area)| crowded(count as u16, area, layout)).collect();
        let radius = crowds.iter().map(|crowd| crowd.radius).fold(Placement::FULL, f64::min);
        let place = |center| (Placement { center, radius }, Notes::Below(0));
        crowds.into_iter().map(|crowd| crowd.places.into_iter().map(place).collect()).collect()
    })
}

/// The rings of a phone. Their servers are small enough to leave room for a rift, and have their data below them.
pub(super) fn open_rings(rooms: &[(usize, Area)]) -> Option<Vec<Vec<(Placement, Notes)>>> {
    for size in [(30.0, Notes::Below(2)), (30.0, Notes::Below(1)), (22.0, Notes::Below(1))] {
        let ring = |&(count, area): &(usize, Area)| fit(patterns(count, area, LayoutKind::Ring).first()?, area, size);
        if let Some(rings) = rooms.iter().map(ring).collect() {
            return Some(rings);
        }
    }
    None
}

/// The largest rings that leave room for cards around them, and for the label of a lost message inside.
fn with_cards(rooms: &[(usize, Area)]) -> Option<Vec<Vec<(Placement, Notes)>>> {
    PROGRAM_SIZES.into_iter().find_map(|(radius, notes, margin)| {
        let ring = |&(count, area): &(usize, Area)| {
            let inner = Area::around(area.middle(), area.width / 2.0 - margin, area.height / 2.0);
            let is_open = count <= 2 || (inner.width > 2.0 * margin && area.height > 9.0 * radius);
            fit(patterns(count, area, LayoutKind::Ring).first().filter(|_| is_open)?, inner, (radius, notes))
        };
        rooms.iter().map(ring).collect()
    })
}

fn largest(rooms: &[(usize, Area)], layout: LayoutKind, subject: Subject) -> Option<Vec<Vec<(Placement, Notes)>>> {
    let patterns: Vec<_> = rooms.iter().map(|&(count, area)| (patterns(count, area, layout), area)).collect();
    // In a row, notes beside a node would lie on its links.
    let sizes = SIZES.into_iter().filter(|(_, notes)| layout != LayoutKind::Row || *notes != Notes::Right);
    let is_bare = subject == Subject::Links;
    let tried = if is_bare { 1 } else { usize::MAX };
    let mut sizes = sizes.map(|(radius, notes)| (radius, if is_bare { Notes::Below(0) } else { notes }));
    sizes.find_map(|size| {
        patterns.iter().map(|(all, area)| all.iter().take(tried).find_map(|pattern| fit(pattern, *area, size))).collect()
    })
}

fn crowded(count: u16, area: Area, layout: LayoutKind) -> Crowd {
    match layout {
        LayoutKind::Ring => crowd::rings(count, area),
        LayoutKind::Row => crowd::grid(count, area, Order::Rows),
        LayoutKind::TwoSites => {
            let site = |area| crowd::grid(count.div_ceil(2), area, Order::Columns);
            let mut both = site(area.split_left(area.width * 0.44).0);
            both.places.extend(site(area.split_left(area.width * 0.56).1).places);
            both
        }
    }
}

/// Positions from -1 to 1 on both axes, best pattern first.
pub(super) fn patterns(count: usize, area: Area, layout: LayoutKind) -> Vec<Vec<Point>> {
    let pattern = |at: &dyn Fn(usize) -> Point| (0..count).map(at).collect::<Vec<_>>();
    // The nth of some evenly spaced positions around 0, of which `most` would reach from -1 to 1.
    let spaced = |n: usize, of: usize, most: usize| (2.0 * n as f64 + 1.0 - of as f64) / (most.max(2) - 1) as f64;
    let along = |n: usize| spaced(n, count, count);
    let turned = |pattern: &[Point]| pattern.iter().map(|at| Point::new(at.y, at.x)).collect::<Vec<_>>();
    if count <= 2 {
        let row = pattern(&|n| Point::new(along(n), 0.0));
        return if area.width > area.height * 1.3 || layout != LayoutKind::Ring { vec![row] } else { vec![turned(&row), row] };
    }
    let (more, fewer) = (count.div_ceil(2), count / 2);
    let zigzag = pattern(&|n| Point::new(along(n), if n % 2 == 0 { -1.0 } else { 1.0 }));
    match layout {
        // Rows and sites are bowed, so that a link does not run through the nodes between its ends.
        LayoutKind::Row if area.width < 60.0 * count as f64 => vec![zigzag],
        LayoutKind::Row => vec![pattern(&|n| Point::new(along(n), along(n) * along(n) - 0.5))],
        LayoutKind::TwoSites => vec![pattern(&|n| {
            let (side, y) = if n < more { (-1.0, spaced(n, more, more)) } else { (1.0, spaced(n - more, fewer, more)) };
            Point::new(side * (1.0 - 0.3 * y * y), y)
        })],
        LayoutKind::Ring => {
            // An even number has two nodes at the top, which saves a row.
            let start = if more == fewer { -0.5 } else { 0.0 };
            let ring = pattern(&|n| direction_at((count as f64 + n as f64 + start) / count as f64 % 1.0));
            let (_, top, right, bottom) = crate::geometry::bounds(ring.iter().copied());
            let ring = pattern(&|n| Point::new(ring[n].x / right, 2.0 * (ring[n].y - top) / (bottom - top) - 1.0));
            let rows = pattern(&|n| match n.checked_sub(fewer) {
                None => Point::new(spaced(n, fewer, more), -1.0),
                Some(n) => Point::new(-spaced(n, more, more), 1.0),
            });
            // In a straight row a link runs through a node, so only small areas fall back on rows.
            if area.height >= 340.0 && area.width >= 480.0 { vec![ring] } else { vec![ring, rows, zigzag] }
        }
    }
}

/// Stretches a pattern over an area. `None` if nodes or their notes would collide, or leave no room for messages.
fn fit(pattern: &[Point], area: Area, (radius, notes): (f64, Notes)) -> Option<Vec<(Placement, Notes)>> {
    let notes_at = |at: &Point| if notes == Notes::Right && at.x < -0.01 { Notes::Left } else { notes };
    let cell = |at: &Point| footprint(Placement { center: Point::default(), radius }, notes_at(at));
    let Some(margins) = pattern.iter().map(cell).reduce(Area::union) else { return Some(Vec::new()) };
    let (width, height) = (area.width - margins.width, area.height - margins.height);
    // A low area makes up for its height with its width.
    let largest = (area.height / 8.0).max(area.width / 16.0).clamp(36.0, 54.0).max(area.height / 10.0);
    if width < 0.0 || height < 0.0 || radius > largest {
        return None;
    }
    // In a flatter pattern links run through nodes. Between many small nodes, items would hide the messages.
    let flat = pattern.len() > 2 && height < radius * 1.3;
    let cluttered = pattern.len() > 3 && radius < Placement::NAMED;
    if notes != Notes::Below(0) && (flat || cluttered) {
        return None;
    }
    let most = radius * (pattern.len() as f64 + 0.5).max(3.0);
    let (rx, ry) = ((width / 2.0).min(most.max(130.0)), (height / 2.0).min(most * 0.75));
    let middle = area.middle().by(-margins.middle().x, -margins.middle().y);
    let least = radius * if radius > 36.0 || notes == Notes::Right { 3.2 } else { 2.6 };
    let mut places: Vec<(Placement, Notes)> = Vec::with_capacity(pattern.len());
    for at in pattern {
        let placement = Placement { center: middle.by(at.x * rx, at.y * ry), radius };
        let own = footprint(placement, notes_at(at));
        let covers = |other: Placement, its| notes != Notes::Below(0) && own.overlaps(footprint(other, its));
        if places.iter().any(|&(other, its)| placement.center.distance(other.center) < least || covers(other, its)) {
            return None;
        }
        places.push((placement, notes_at(at)));
    }
    Some(places)
}

/// The area of a node with its ring and notes.
pub(super) fn footprint(placement: Placement, notes: Notes) -> Area {
    let node = Area::around(placement.center, placement.reach(), placement.reach());
    let (width, height) = placement.item_size();
    // Remarks and some items are wider than the usual item.
    let beside = width + if placement.is_large() { 32.0 } else { 14.0 };
    match notes {
        Notes::Left => Area { left: node.left - beside, width: node.width + beside, ..node },
        Notes::Right => Area { width: node.width + beside, ..node },
        Notes::Below(0) => node,
        Notes::Below(rows) => {
            let wide = Area::around(placement.center, placement.reach().max(width / 2.0 + 3.0), placement.reach());
            Area { height: wide.height + f64::from(rows) * height + 1.0, ..wide }
        }
    }
}
