//! The account's lane: each charge is a layer, and the balance stands on top.

use super::calls::{Charge, Episode};
use super::diagram::Layout;
use super::stage::Stage;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape};
use netsplit_words as words;

/// The share of the lane's height that the highest balance takes.
const FILL: f64 = 0.54;

pub(super) fn draw(stage: &mut Stage<'_>, layout: &Layout, episode: &Episode) {
    let Some(lane) = layout.account else { return };
    let (account, balance) = episode.account.unwrap_or_default();
    let name = stage.say("account", &[("account", &words::key_name(account.into()))]);
    let about = stage.word("lane.account");
    stage.columns.name(&mut stage.sheet, lane.split_top(lane.height * 0.4).1, (&name, &about), Role::Ink);
    let charges: Vec<&Charge> = episode.account_charges().collect();
    let start = charges.first().map_or(balance, |first| first.before);
    // The scale leaves room for a second charge, so that the first one keeps its size.
    let top = charges.iter().map(|charge| charge.after.max((charge.after - charge.before).saturating_mul(2))).max();
    let (floor, unit) = (lane.bottom() - 5.0, lane.height * FILL / top.unwrap_or(start).max(1) as f64);
    let y = |balance: u64| floor - balance as f64 * unit;
    let right = if layout.axis.span().1 > stage.circumstances.now_us as f64 {
        layout.axis.x(stage.circumstances.now_us as f64)
    } else {
        lane.right()
    };
    let base = Area { left: lane.left, top: y(start) - 2.0, width: right - lane.left, height: floor - y(start) + 2.0 };
    stage.sheet.panel(base, Fill::Solid(Role::Muted));
    let mut steps = vec![(Point::new(lane.left, base.top), start, Role::Muted)];
    for charge in &charges {
        let left = layout.axis.x(charge.at_us as f64);
        let right = charge.lost_us.map_or(right, |lost_us| layout.axis.x(lost_us as f64));
        let height = y(charge.before) - y(charge.after);
        let layer = Area { left, top: y(charge.after), width: (right - left).max(2.0), height: (height - 1.5).max(1.0) };
        draw_layer(stage, layout, episode, charge, layer);
        steps.push((layer.corner(), charge.after, if charge.times > 1 { Role::Violated } else { Role::Ink }));
    }
    let size = stage.number_size((lane.height * 0.24).floor().clamp(14.0, 48.0));
    for (corner, balance, role) in steps.into_iter().rev() {
        let label = Label::new(balance.to_string(), size, role).bold();
        let at = corner.by(0.0, -label.height() / 2.0 - 1.0);
        let before = at.by(-6.0, 0.0);
        stage.label_in_plot(
            &label,
            &[(at.by(8.0, 0.0), Anchor::Start), (before, Anchor::End), (before.by(0.0, size * 0.7), Anchor::End)],
        );
    }
}

fn draw_layer(stage: &mut Stage<'_>, layout: &Layout, episode: &Episode, charge: &Charge, layer: Area) {
    let hue = charge.origin.map_or(Role::Muted, |origin| layout.hue(origin));
    let work = layout.nodes.get(stage.worker().index()).map_or(layer.top, |strip| strip.bottom());
    stage.sheet.push(Shape::line(Point::new(layer.left, work + 3.0), layer.corner()).stroked(hue, 1.5, Dash::Dotted));
    let call = charge.origin.map(|origin| origin.call);
    let is_repeated = episode.repeated_charges().any(|repeat| repeat.origin.map(|origin| origin.call) == call);
    let amount = format!("+{}", charge.after - charge.before);
    let name = match charge.times {
        _ if charge.lost_us.is_some() => stage.word("charge.lost"),
        1 if is_repeated => stage.word("charge.first"),
        1 => stage.counted("charge.of", charge.after - charge.before),
        2 => stage.word("charge.second"),
        times => stage.counted("charge.nth", times),
    };
    let style = if charge.lost_us.is_some() { Fill::Dashed(hue) } else { Fill::Solid(hue) };
    stage.sheet.span(layer, style, &[&name, &amount]);
}
