//! Places servers that have their logs beside them: in rows, as a ring or as one side's half of it.

use super::Notes;
use crate::geometry::{Area, Point, direction_at};
use crate::layout::{NARROW, Placement, ViewOptions};
use crate::tally;

/// The radii of servers, best first.
const RADII: [f64; 7] = [46.0, 36.0, 30.0, 26.0, 22.0, 18.0, 16.0];

/// The greatest number of servers that a tally has columns for.
const TALLIED_MAX: u16 = 9;

/// The usual width and the height of a server's log.
pub fn log_size(placement: Placement) -> (f64, f64) {
    let radius = placement.radius.min(RADII[0]);
    ((radius * 3.8).max(74.0).round(), (radius * 1.2).round())
}

/// Divides the stage into the cluster's area and the tally's: a column on the right or, on a phone, a strip at the foot.
pub(super) fn with_tally(stage: Area, servers: u16, options: &ViewOptions) -> (Area, Option<Area>) {
    if stage.height < 190.0 || servers > TALLIED_MAX {
        return (stage, None);
    }
    if options.width < NARROW {
        let (rest, strip) = stage.split_top(stage.height - tally::STRIP);
        return (Area { height: rest.height - 2.0, ..rest }, Some(strip));
    }
    let width = (stage.width * 0.235).clamp(164.0, 280.0).max(f64::from(servers) * 21.0 + 12.0).round();
    let (rest, column) = stage.split_left(stage.width - width);
    let column = column.split_top(((column.height - 300.0) / 3.0).clamp(0.0, 60.0)).1;
    (Area { width: rest.width - 6.0, ..rest }, Some(column))
}

/// The places in each room, given as a number of servers and their area. `None` if the logs do not fit.
pub(super) fn place(rooms: &[(usize, Area)]) -> Option<Vec<Vec<(Placement, Notes)>>> {
    let is_tall = rooms.iter().all(|(_, area)| area.height >= 480.0);
    RADII.into_iter().skip(usize::from(!is_tall)).find_map(|radius| {
        // A small leader has a capsule below it.
        let upper = |area: Area| {
            area.split_top(area.height - if radius < Placement::TITLED { radius + 11.0 - margin(radius) } else { 0.0 }).0
        };
        let side = |(n, &(count, area)): (usize, &(usize, Area))| {
            let ring = ring(count, upper(area), radius).filter(|_| count > 3);
            ring.or_else(|| bow(count, upper(area), radius, 2 * n + 1 < rooms.len())).or_else(|| column(count, area, radius))
        };
        match rooms {
            [(count, area)] => Some(vec![ring(*count, upper(*area), radius)?]),
            _ => rooms.iter().enumerate().map(side).collect(),
        }
    })
}

/// The place of a ring's only client: in the corner left of the first server.
pub(super) fn client(area: Area, first: Placement) -> (Placement, Notes) {
    let radius = if first.center.x - area.left >= 230.0 { (first.radius / 2.0).max(Placement::WIDE_CLIENT) } else { 13.0 };
    let half = Placement { radius, ..first }.client_half_width();
    let x = (first.center.x - first.radius * 8.5).max(area.left + half + 2.0);
    (Placement { center: Point::new(x, first.center.y), radius }, Notes::Right)
}

/// The first server at the top, and the others clockwise, two in a row.
fn ring(count: usize, area: Area, radius: f64) -> Option<Vec<(Placement, Notes)>> {
    let (rows, reach, log) = (count / 2, margin(radius), width(radius));
    let (pitch, half) = (row_pitch(rows + 1, area, radius, 2.5)?, (area.width / 2.0 - reach - log).min(radius * 5.0));
    // The inside needs room for messages and a callout.
    if count > 2 && half < radius * if radius > 18.0 { 3.9 } else { 1.5 } {
        return None;
    }
    let place = |n: usize| {
        let (row, side) = if n <= rows { (n, 1.0) } else { (count - n, -1.0) };
        let x = direction_at(row as f64 / count as f64).x / if count == 3 { 1.2 } else { 0.95 };
        let center = area.middle().by(side * x.min(1.0) * half, (row as f64 - rows as f64 / 2.0) * pitch);
        (Placement { center, radius }, if side < 0.0 { Notes::Left } else { Notes::Right })
    };
    (area.width / 2.0 >= reach + log).then(|| (0..count).map(place).collect())
}

/// A side's servers one below the other, with their logs on the outer side. The column is bowed, so that no link runs through a server.
fn bow(count: usize, area: Area, radius: f64, is_left: bool) -> Option<Vec<(Placement, Notes)>> {
    let (pitch, reach) = (row_pitch(count, area, radius, 2.1)?, margin(radius));
    let spare = area.width - 2.0 * reach - width(radius) - 2.0;
    let depth = if count > 2 { spare.min(radius * 2.6) } else { 0.0 };
    if count > 0 && (spare < 0.0 || (count > 2 && depth < radius * 1.3)) {
        return None;
    }
    let (outer, way, notes) = if is_left { (area.left, 1.0, Notes::Left) } else { (area.right(), -1.0, Notes::Right) };
    let place = |n: usize| {
        let down = n as f64 - (count - 1) as f64 / 2.0;
        let part = if count > 2 { 2.0 * down / (count - 1) as f64 } else { 0.0 };
        let x = outer + way * (width(radius) + 2.0 + reach + (spare - depth) / 2.0 + depth * part * part);
        (Placement { center: Point::new(x, area.middle().y + down * pitch), radius }, notes)
    };
    Some((0..count).map(place).collect())
}

/// One or two servers of a narrow side, each with its log below it.
fn column(count: usize, area: Area, radius: f64) -> Option<Vec<(Placement, Notes)>> {
    let (width, height) = log_size(Placement { center: Point::default(), radius });
    let pitch = 2.0 * margin(radius) + height + 14.0;
    let center = |n: usize| area.middle().by(0.0, (n as f64 - (count - 1) as f64 / 2.0) * pitch - height / 2.0);
    let fits = count <= 2 && width <= area.width && pitch * count as f64 <= area.height;
    fits.then(|| (0..count).map(|n| (Placement { center: center(n), radius }, Notes::Below(1))).collect())
}

/// The distance between rows; `None` if it would be less than `least` radii.
fn row_pitch(rows: usize, area: Area, radius: f64, least: f64) -> Option<f64> {
    let spare = area.height - 2.0 * margin(radius);
    let pitch = (spare / (rows.max(2) - 1) as f64).min(radius * 5.0);
    (spare >= 0.0 && (rows < 2 || pitch >= radius * least + if radius >= Placement::NAMED { 14.0 } else { 0.0 })).then_some(pitch)
}

fn margin(radius: f64) -> f64 {
    Placement { center: Point::default(), radius }.reach()
}

fn width(radius: f64) -> f64 {
    log_size(Placement { center: Point::default(), radius }).0
}
