//! The panel of the clients' circuit breakers: how many are open, and the results of their trial calls.

use super::panel::{Curve, Place};
use super::readings::{Content, Reading};
use super::{BREAKERS, Plot};
use crate::journal::load::BreakerChange;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape};
use netsplit_drawing::sheet::Sheet;

/// Half the width of a trial's mark, pixels.
const MARK: f64 = 5.0;

/// Draws the panel, and returns its value at the cursor.
pub(super) fn draw(sheet: &mut Sheet, plot: &Plot<'_>, lane: Area) -> Vec<Reading> {
    let (chart, area) = (plot.chart, plot.below_name(lane));
    let y = |open: u16| area.bottom() - f64::from(open) / f64::from(chart.clients.max(1)) * area.height;
    let (from_us, to_us) = plot.axis.span();
    let before = |us: f64| chart.breaker_changes.partition_point(|change| (change.at_us as f64) < us);
    let open_after = |changes: &[BreakerChange]| changes.last().map_or(0, |change| change.open);
    let (earlier, changes) = chart.breaker_changes[..before(to_us + 1.0)].split_at(before(from_us));
    let mut points = vec![Point::new(lane.left, y(open_after(earlier)))];
    let steps = changes.iter().map(|change| (plot.axis.x(change.at_us as f64), Some(y(change.open))));
    for (x, next_y) in steps.chain([(plot.past().1, None)]) {
        let level = Point::new(x, points[points.len() - 1].y);
        points.extend([level].into_iter().chain(next_y.map(|y| Point::new(x, y))));
    }
    let curve = Curve(points);
    let floor = curve.level(area.bottom());
    plot.level(sheet, area.bottom(), 1.0);
    curve.fill(sheet, &floor, BREAKERS);
    let mut panel = plot.panel(lane);
    panel.stroke(sheet, &curve, (BREAKERS, 2.2, Dash::Solid));

    let open = open_after(&chart.breaker_changes);
    let [n, clients] = [open, chart.clients].map(|n| n.to_string());
    let args = [("n", &*n), ("clients", &clients)];
    plot.name(sheet, lane, (&plot.text("plot.breakers", &[]), &plot.text("plot.breakers.about", &[])), BREAKERS);
    draw_trials(sheet, plot, changes, area.top - MARK - 3.0);
    let periods = curve.0.split(|point| point.y == area.bottom()).filter_map(|open| Some((open.first()?.x, open.last()?.x)));
    let labels = ["plot.breakers.open.long", "plot.breakers.open"].map(|key| plot.label(key, 15.0, BREAKERS).bold());
    if let Some(widest) = periods.reduce(|widest, each| if each.1 - each.0 > widest.1 - widest.0 { each } else { widest }) {
        panel.label(sheet, &labels, &[Place::Between(&curve, &floor)], widest);
    }
    sheet.describe(lane, || "breakers".to_owned(), || sentence(plot, &args));
    vec![Reading { y: y(open), role: BREAKERS, content: Content::Level(n.clone(), plot.text("plot.breakers.unit", &args)) }]
}

/// Marks failed trials with a cross and successful ones with a disc, where there is room, and names each kind once.
fn draw_trials(sheet: &mut Sheet, plot: &Plot<'_>, changes: &[BreakerChange], y: f64) {
    let mut marks: [Option<Area>; 2] = [None; 2];
    for (change, is_ok) in changes.iter().filter_map(|change| Some((change, change.trial?))) {
        let at = Point::new(plot.axis.x(change.at_us as f64), y);
        let area = Area::around(at, MARK, MARK);
        if !sheet.is_free(area) {
            continue;
        }
        if is_ok {
            sheet.push(Shape::circle(at, MARK).filled(BREAKERS));
            sheet.reserve(area);
        } else {
            sheet.cross(at, MARK);
        }
        let all = &mut marks[usize::from(is_ok)];
        *all = Some(all.map_or(area, |all| all.union(area)));
    }
    for (all, is_ok) in marks.into_iter().zip([false, true]) {
        let (key, role) = if is_ok { ("plot.trial.succeeds", BREAKERS) } else { ("plot.trial.fails", Role::Ink) };
        let (Some(all), label) = (all, plot.label(key, 14.0, role)) else { continue };
        let mut places = vec![(Point::new(all.right() + 5.0, y), Anchor::Start), (Point::new(all.left - 5.0, y), Anchor::End)];
        if !is_ok {
            places.reverse();
        }
        places.retain(|(at, anchor)| label.area(*at, *anchor).right() < plot.past().1);
        sheet.label(&label, &places);
    }
}

fn sentence(plot: &Plot<'_>, open: &[(&str, &str)]) -> String {
    let trials = |is_ok| plot.chart.breaker_changes.iter().filter(|change| change.trial == Some(is_ok)).count().to_string();
    let results = plot.text("plot.trials.label", &[("failed", &trials(false)), ("ok", &trials(true))]);
    format!("{} {results}", plot.text("plot.breakers.label", open))
}
