//! The text on a node: name, role and epoch, written out if the node is large enough.

use super::frame::Frame;
use super::node::{hue, is_down, role_ink};
use crate::contract::inspect::{Fill, NodeStatus, NodeView};
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::Area;
use crate::drawing::labels::two_lines;
use crate::drawing::layout::Placement;
use crate::drawing::scene::{Role, Shape, Text};
use crate::drawing::sheet::Sheet;
use crate::words;
use crate::words::render::capital;

/// The width of a title that stays inside its node, in radii.
const WITHIN: f64 = 1.82;
/// The width of a title that crosses the outline of an unfilled node, in radii.
const ACROSS: f64 = 2.1;

pub(super) fn draw(shapes: &mut Vec<Shape>, frame: &Frame<'_>, node: &NodeView, placement: Placement) {
    let text =
        |down: f64, content: &str, size: f64| Shape::text(placement.center.by(0.0, down), content, size).filled(role_ink(node));
    // A server whose name stands beside it shows the letter of its role, never a number that no sentence uses.
    let name = || match long_name(frame, node, placement) {
        Some(_) if !node.client => node.role.letter.to_string(),
        _ => short_name(frame, node, placement),
    };
    let epoch = node.epoch.filter(|_| node.status != NodeStatus::NotStarted && shows_epoch(frame, node));
    let letter =
        if is_down(node) || is_plain(frame, node) { String::new() } else { node.role.letter.to_string().trim().to_owned() };
    if node.client {
        let number = (node.id.0 + 1).saturating_sub(frame.cluster().servers);
        let names = [name(), format!("c{number}"), number.to_string()];
        shapes.extend(names.iter().find_map(|name| Some(text(0.0, name, name_size(name, node, placement)?).bold())));
    } else if placement.radius >= Placement::TITLED {
        let short = (epoch.is_some() && !letter.is_empty()).then_some(letter);
        let (lines, size) = fitted_title(frame, node, placement).unwrap_or((Vec::from_iter(short), 12.0));
        let large = name_size(&name(), node, placement).unwrap_or(Text::LEAST);
        let top = -(large + (size + 2.0) * lines.len() as f64) / 2.0 - if lines.is_empty() { 0.0 } else { 2.0 };
        shapes.push(text(top + large * 0.45, &name(), large).bold());
        for (n, line) in lines.iter().enumerate() {
            let line = text(top + large + (size + 2.0) * (n as f64 + 0.55), line, size);
            let area = line.area();
            if area.width > placement.radius * WITHIN {
                shapes.push(Shape::rect(area.corner(), area.width, area.height, 4.0).filled(Role::Paper));
            }
            shapes.push(line);
        }
        if let Some(epoch) = epoch.and_then(|_| words::node_epoch(frame.options.lang, frame.names.system, node)) {
            draw_epoch(shapes, epoch, hue(node), placement);
        }
    } else if has_capsule(frame, node, placement) {
        shapes.push(text(-8.3, &name(), 12.0).bold());
        draw_epoch(
            shapes,
            capital(title(frame, node).to_owned()),
            hue(node),
            Placement { radius: placement.radius + 4.0, ..placement },
        );
        shapes.extend(epoch.map(|epoch| text(4.6, &format!("T{epoch}"), 12.0)));
    } else {
        // Sentences use names, so a name goes before role and epoch. In a crowd, names are too long.
        let lines = if frame.is_crowd() && placement.radius < Placement::NAMED {
            [letter, epoch.filter(|_| placement.radius >= 14.0).map(|epoch| epoch.to_string()).unwrap_or_default()]
        } else {
            // "A 2" beneath "A1" would read as another name.
            let letter = if name().starts_with(&letter) { "" } else { &letter };
            let under = epoch.filter(|_| placement.radius >= Placement::READ).map(|epoch| format!("{letter} {epoch}"));
            [name(), under.unwrap_or_default()]
        };
        match [lines[0].as_str(), lines[1].trim()] {
            ["", ""] => {}
            [only, ""] if is_plain(frame, node) && only.len() == 2 => {
                shapes.push(text(0.0, only, (placement.radius * 0.7).floor().max(12.0)).bold())
            }
            [only, ""] | ["", only] => shapes.push(text(0.0, only, 12.0).bold()),
            [first, second] => shapes.extend([text(-6.5, first, 12.0).bold(), text(6.5, second, 12.0)]),
        }
    }
}

/// Whether a node is a follower beside its log, and so needs no title.
pub(super) fn is_plain(frame: &Frame<'_>, node: &NodeView) -> bool {
    frame.majorities.is_some() && !node.client && node.role.letter == 'F' && !is_down(node)
}

/// Whether a small leader beside its log has its role in a capsule.
pub(super) fn has_capsule(frame: &Frame<'_>, node: &NodeView, placement: Placement) -> bool {
    frame.majorities.is_some()
        && node.role.fill == Fill::Solid
        && !is_down(node)
        && (Placement::READ..Placement::TITLED).contains(&placement.radius)
}

/// Keeps labels off the capsules of small leaders, which are wider than their nodes.
pub(super) fn reserve_capsules(sheet: &mut Sheet, frame: &Frame<'_>, nodes: &[&NodeView]) {
    for (node, placement) in nodes.iter().map(|node| (node, frame.placements[node.id.index()])) {
        if has_capsule(frame, node, placement) {
            sheet.reserve(Area::around(placement.center.by(0.0, placement.radius + 3.0), 30.0, 8.0));
        }
    }
}

/// Beside logs, a follower shows its epoch only if no leader has it, and a crashed server shows none.
fn shows_epoch(frame: &Frame<'_>, node: &NodeView) -> bool {
    let leads = |other: &NodeView| other.role.fill == Fill::Solid && other.epoch == node.epoch;
    let is_told = is_plain(frame, node) && (node.epoch == Some(0) || frame.nodes.iter().any(leads));
    frame.majorities.is_none() || !(is_told || is_down(node))
}

/// A node's own name, if that is too long to be written on it.
pub(super) fn long_name(frame: &Frame<'_>, node: &NodeView, placement: Placement) -> Option<String> {
    frame.names.nodes.given(node.id)?;
    let name = short_name(frame, node, placement);
    // A name such as R1 goes wherever S1 would.
    (name.chars().count() > 2 && name_size(&name, node, placement).is_none()).then(|| frame.short_name(node.id))
}

/// A node's name. A program's server that has no room for `n17` shows `17`.
fn short_name(frame: &Frame<'_>, node: &NodeView, placement: Placement) -> String {
    let name = frame.name(node.id);
    let number = name.strip_prefix('n').filter(|_| frame.program.is_some() && name.len() > 2);
    number.filter(|_| name_size(&name, node, placement).is_none()).map(str::to_owned).unwrap_or(name)
}

/// The font size at which a name fits on a node, if it is legible.
fn name_size(name: &str, node: &NodeView, placement: Placement) -> Option<f64> {
    let (size, room) = match placement.radius {
        _ if node.client => (13.0, 2.0 * placement.client_half_width() - 4.0),
        radius if radius >= Placement::TITLED => ((radius * 0.46).round().max(15.0), 1.65 * radius),
        radius => (12.0, 2.0 * radius - 2.0),
    };
    Some((room / Text::width_of(name, Text::BOLD)).floor().min(size)).filter(|size| *size >= Text::LEAST)
}

/// A node's role or, because a node that is down has none, its status.
pub(super) fn title(frame: &Frame<'_>, node: &NodeView) -> &'static str {
    let lang = frame.options.lang;
    if is_down(node) { words::status(lang, node.status) } else { words::word(lang, node.role.key) }
}

/// Whether the title is written on the node.
pub(super) fn has_title(frame: &Frame<'_>, node: &NodeView, placement: Placement) -> bool {
    !node.client && placement.radius >= Placement::TITLED && fitted_title(frame, node, placement).is_some()
}

/// The title's lines and font size; `None` if it is too long for the node.
fn fitted_title(frame: &Frame<'_>, node: &NodeView, placement: Placement) -> Option<(Vec<String>, f64)> {
    if is_plain(frame, node) || (frame.program.is_some() && node.role.letter == ' ' && !is_down(node)) {
        return Some((Vec::new(), Text::LEAST));
    }
    let title = capital(title(frame, node).to_owned());
    let fits = |line: &str, size: f64, radii: f64| Text::width_of(line, size) <= placement.radius * radii;
    let sizes = [((placement.radius * 0.27).floor().max(12.0), 1.6), (12.0, WITHIN)];
    if let Some((size, _)) = sizes.into_iter().find(|&(size, radii)| fits(&title, size, radii)) {
        return Some((vec![title], size));
    }
    let halves = two_lines(&title).filter(|_| placement.radius >= 36.0);
    if let Some(halves) = halves.filter(|[first, second]| fits(first, 12.0, WITHIN) && fits(second, 12.0, 1.6)) {
        return Some((halves.map(str::to_owned).into(), 12.0));
    }
    let short = words::text(frame.options.lang, &format!("{}.short", node.role.key)).filter(|_| !is_down(node));
    let title = short.map_or(title, |short| capital(short.to_owned()));
    fits(&title, 12.0, if role_ink(node) == Role::Ink { ACROSS } else { WITHIN }).then(|| (vec![title], 12.0))
}

/// A text, usually the epoch, in a capsule on the lower edge.
fn draw_epoch(shapes: &mut Vec<Shape>, epoch: String, hue: Role, placement: Placement) {
    let at = placement.center.by(0.0, placement.radius - 1.0);
    let text = Shape::text(at, epoch, 12.0).filled(if hue == Role::Line { Role::Muted } else { hue }).bold();
    let width = text.area().width + 12.0;
    shapes.extend([Shape::rect(at.by(-width / 2.0, -8.5), width, 17.0, 8.5).filled(Role::Paper).outlined(hue, 1.0), text]);
}
