//! Places a panel's clients: in a row at its foot or, in a flat panel, in a column at its left.

use super::{Notes, Panel};
use crate::crowd::{self, Order};
use crate::geometry::{Area, Point};
use crate::layout::{LayoutKind, Placement, ViewOptions};

/// The width of a client with its last result.
const WITH_RESULT: f64 = 320.0;
/// The radius of a client that shows only its number.
pub(super) const SMALL: f64 = Placement::WIDE_CLIENT - 1.0;

/// The clients' places, and the area that is left for servers.
pub(super) fn place(panel: &Panel, area: Area, options: &ViewOptions) -> (Vec<(Placement, Notes)>, Area) {
    let count = if panel.grouped { 1 } else { panel.clients.len() };
    let in_line = panel.servers.len() <= 1 || options.layout == LayoutKind::Row;
    let ratio = match panel.servers.len() {
        _ if in_line => 1.5,
        // A larger ring needs the whole height.
        6..=12 => 1.7,
        _ => 2.05,
    };
    // By the height of the whole stage, so that a new chip does not move the clients elsewhere.
    let flat = area.width > options.height * ratio;
    let (places, rest) = match count {
        0 => (Vec::new(), area),
        2.. if panel.has_many_clients() => grid(count, area),
        _ if panel.servers.is_empty() => (column(count, area), area),
        _ if flat && area.height >= 30.0 * count as f64 => {
            let narrow = area.width < 480.0 && panel.servers.len() > 2;
            let (own, rest) = area.split_left(if narrow { 40.0 } else { area.width * if in_line { 0.3 } else { 0.22 } });
            (column(count, own), rest)
        }
        _ => {
            let height = if area.height >= 340.0 { 64.0 } else { (area.height / 3.0).min(36.0) };
            let (rest, own) = area.split_top(area.height - height);
            (row(panel, count, own), rest)
        }
    };
    (places.into_iter().cycle().take(panel.clients.len()).collect(), rest)
}

/// Places the clients of a playground on a phone at the foot of `area`. They have only their numbers, because their answers need
/// the width. Returns the rest of the area too.
pub(super) fn with_answers(panel: &Panel, area: Area) -> (Vec<(Placement, Notes)>, Area) {
    const BESIDE_FROM: f64 = 130.0;
    const ANSWER_HEIGHT: f64 = 44.0;
    let count = panel.clients.len();
    let step = area.width / count.max(1) as f64;
    let is_beside = step >= BESIDE_FROM || area.height < 240.0;
    let height = if is_beside { ANSWER_HEIGHT } else { ANSWER_HEIGHT + 2.0 * SMALL };
    let (rest, foot) = area.split_top(area.height - if count == 0 { 0.0 } else { height.min(area.height / 3.0) });
    let radius = SMALL.min(step.min(foot.height) / 2.0 - 1.0).max(2.0);
    let mut places = Vec::new();
    for n in 0..count {
        let corner = foot.corner().by(step * n as f64, 0.0);
        places.push(if is_beside {
            (Placement { center: corner.by(radius + 6.0, foot.height / 2.0), radius }, Notes::Right)
        } else {
            (Placement { center: corner.by(step / 2.0, radius + 1.0), radius }, Notes::Below(0))
        });
    }
    // A leader's last entry hangs below its epoch.
    let kept = if rest.height >= 240.0 { Placement::LAST_ENTRY - 6.0 } else { 0.0 };
    (places, rest.split_top(rest.height - kept).0)
}

fn grid(count: usize, area: Area) -> (Vec<(Placement, Notes)>, Area) {
    let (rest, own) = area.split_top(area.height * 0.72);
    let crowd = crowd::grid(count as u16, own, Order::Rows);
    let radius = crowd.radius.min(SMALL);
    (crowd.places.into_iter().map(|center| (Placement { center, radius }, Notes::Below(0))).collect(), rest)
}

fn column(count: usize, area: Area) -> Vec<(Placement, Notes)> {
    let step = (area.height / count as f64).min(150.0);
    let has_name = area.width >= 76.0 && step >= 2.0 * (Placement::WIDE_CLIENT + Placement::CLIENT_NAME) + 15.0;
    let largest = if has_name { (step / 5.0).clamp(Placement::WIDE_CLIENT, 22.0) } else { SMALL };
    let radius = largest.min(step / 2.0 - 2.0).max(2.0);
    // Raised a little, because the results go below.
    let lift = (step / 2.0 - radius - 4.0).clamp(0.0, if count > 1 { 20.0 } else { 0.0 });
    let center = |n: usize| area.middle().by(0.0, step * (n as f64 - (count - 1) as f64 / 2.0) - lift);
    (0..count).map(|n| (Placement { center: center(n), radius }, Notes::Below(0))).collect()
}

/// The places in a panel that is only a row of clients.
pub(super) fn foot(panel: &Panel) -> Vec<(Placement, Notes)> {
    let count = panel.clients.len();
    if panel.grouped { row(panel, 1, panel.area).repeat(count) } else { row(panel, count, panel.area) }
}

fn row(panel: &Panel, count: usize, area: Area) -> Vec<(Placement, Notes)> {
    let step = area.width / count as f64;
    // Among many servers, their labels need the room more than a client's whole name does.
    let with_name = if panel.servers.len() <= 5 { 172.0 } else { 200.0 };
    let below_name = (area.height - Placement::CLIENT_NAME) / 2.0 - 2.0;
    let has_name = step >= with_name && below_name >= Placement::WIDE_CLIENT;
    let largest = if has_name { below_name.min(22.0) } else { SMALL };
    let y = area.middle().y - if has_name { Placement::CLIENT_NAME / 4.0 } else { 0.0 };
    let radius = (area.height.min(step) / 2.0 - 3.0).clamp(2.0, largest);
    let half = Placement { center: Point::default(), radius }.client_half_width();
    // A column of servers would hide the links of a client below it.
    let spare = if panel.side.is_some() && panel.servers.len() <= 2 { 0.0 } else { step - WITH_RESULT };
    let indent = (spare.max(5.0) + half).min(step / 2.0);
    let center = |n: usize| Point::new(area.left + step * n as f64 + indent, y);
    (0..count).map(|n| (Placement { center: center(n), radius }, Notes::Right)).collect()
}
