//! The servers in a row, with an outline and a count for each set of voters that needs a majority: one, or two in a joint
//! configuration. An outline skips the servers outside it.

use super::{CONFIRMED, Frame, NEW, OLD, borrowed};
use crate::base::NodeId;
use crate::contract::inspect::{self, NodeView};
use crate::drawing::actors::Disc;
use crate::drawing::chip::{Chip, Fill};
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::layout::Placement;
use crate::drawing::scene::{Anchor, Dash, Role, Shape};
use crate::drawing::sheet::{Sheet, rounded};
use crate::systems::replicated::quorum::NodeSet;
use crate::words::{self, render};

/// A set of voters, with the key of its title and the column of its count.
struct Group<'a> {
    key: &'static str,
    voters: &'a NodeSet,
    hue: Role,
    column: usize,
}

pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, area: Area) {
    let servers = usize::from(frame.run.cluster().servers);
    // The two outlines are staggered, so that both can be followed where they overlap.
    let stagger = area.height * 0.045;
    let columns = columns(Area { top: area.top + stagger, height: area.height - 2.0 * stagger, ..area }, servers);
    for (group, top) in groups(frame, servers).into_iter().zip([area.top, area.top + stagger]) {
        group.outline(sheet, &columns, top, area.height - stagger);
        group.count(sheet, frame, columns[group.column]);
    }
    let sides = frame.actors.sides(frame.run);
    for (node, column) in frame.run.node_sketches().iter().zip(&columns[1..=servers]) {
        let side = sides.iter().position(|side| side.contains(&node.id)).filter(|_| sides.len() > 1);
        draw_server(sheet, frame, node, side, column.inset((column.width * 0.04).min(stagger)));
    }
}

/// The voters of the entry that links the old ones to the new ones or, before there is one, the old voters.
fn groups<'a>(frame: &'a Frame<'_>, servers: usize) -> Vec<Group<'a>> {
    let (change, first) = (&frame.change, |key, voters, hue| Group { key, voters, hue, column: 0 });
    match change.bridge().map(|step| &step.membership) {
        None => vec![first("voters", &change.old, OLD)],
        Some(joint) if joint.is_joint() => {
            vec![first("old", &change.old, OLD), Group { key: "new", voters: &change.new, hue: NEW, column: servers + 1 }]
        }
        Some(single) => vec![first(if *single.voters() == change.new { "new" } else { "between" }, single.voters(), NEW)],
    }
}

/// The columns of the old voters' count, of each server, and of the new voters' count.
fn columns(area: Area, servers: usize) -> Vec<Area> {
    let (first, rest) = area.split_left((area.width * if servers > 5 { 0.17 } else { 0.22 }).max(76.0).min(area.width / 4.0));
    let (row, last) = rest.split_left(rest.width - first.width);
    let width = row.width / servers as f64;
    let row = (0..servers).map(|n| Area { left: row.left + width * n as f64, width, ..row });
    [first].into_iter().chain(row).chain([last]).collect()
}

impl Group<'_> {
    fn outline(&self, sheet: &mut Sheet, columns: &[Area], top: f64, height: f64) {
        let is_inside = |n: &usize| *n == self.column || self.voters.iter().any(|node| node.index() + 1 == *n);
        for run in Vec::from_iter((0..columns.len()).filter(is_inside)).chunk_by(|left, right| left + 1 == *right) {
            let shape = rounded(Area { top, height, ..columns[run[0]].union(columns[run[run.len() - 1]]) }, height * 0.08);
            sheet.push(shape.clone().filled(self.hue).faded(if self.hue == NEW { 0.1 } else { 0.05 }));
            sheet.push(shape.outlined(self.hue, 1.5));
        }
    }

    /// The large figure, and the wordings of the verdict and the remark below it.
    fn tally(&self, frame: &Frame<'_>) -> (String, [Vec<String>; 2]) {
        let needed = frame.rules().majority(self.voters.len());
        let Some(step) = frame.change.bridge() else {
            return (frame.share(needed, self.voters), ["must-confirm", "each-write"].map(|key| frame.wordings(key, &[])));
        };
        let count = step.confirmed.intersection(self.voters).len();
        let keys = match count >= needed {
            true => ["majority", "confirmed"],
            false if !step.is_committed && frame.electorates(step).contains(self.voters) => ["more", "before"],
            false => ["no-majority", "confirmed"],
        };
        let (index, missing) = (step.index.to_string(), needed.saturating_sub(count).to_string());
        (frame.share(count, self.voters), keys.map(|key| frame.wordings(key, &[("n", &index), ("missing", &missing)])))
    }

    fn count(&self, sheet: &mut Sheet, frame: &Frame<'_>, area: Area) {
        let (figure, [verdict, remark]) = self.tally(frame);
        let titles = frame.wordings(self.key, &[("n", &self.voters.len().to_string())]);
        let (width, size) = (area.width * 0.94, (area.height * 0.125).min(area.width / 9.0).floor().min(20.0));
        let bold =
            |texts: &[String], size, role| Label::first_within(texts.iter().map(|it| Label::new(it, size, role).bold()), width);
        let lines = [
            bold(&titles, size, self.hue),
            Label::new(&figure, (area.height * 0.3).floor().min(54.0), self.hue).bold().within(width * 0.92),
            bold(&verdict, size - 2.0, Role::Ink),
            Label::first_within(remark.iter().map(|text| Label::new(text, size - 5.0, Role::Muted)), width),
        ];
        let mut y = area.middle().y - lines.iter().map(Label::height).sum::<f64>() / 2.0;
        for line in &lines {
            sheet.write(line, Point::new(area.middle().x, y + line.height() / 2.0), Anchor::Middle);
            y += line.height();
        }
        let text = || {
            let parts = [Some(&figure), verdict.first(), remark.first()].into_iter().flatten().filter(|part| !part.is_empty());
            format!("{} ({}): {}", titles[0], frame.names(self.voters), Vec::from_iter(parts.cloned()).join(" "))
        };
        frame.actors.select_box(sheet, area.inset(4.0), || format!("group:{}", self.key), text);
    }
}

/// Draws a server with its part in the change above it, and its answer below.
fn draw_server(sheet: &mut Sheet, frame: &Frame<'_>, node: &NodeView, side: Option<usize>, column: Area) {
    let row = (column.height * 0.18).clamp(16.0, 30.0);
    let (above, rest) = column.split_top(row * 0.85);
    let (middle, below) = rest.split_top(rest.height - row);
    let radius = (middle.height / 2.0 - 5.0).min(column.width * 0.42).clamp(1.0, 38.0);
    let role = render::capital(words::word(frame.lang(), node.role.key).to_owned());
    let role = if frame.actors.is_down(node) { words::status(frame.lang(), node.status) } else { &role };
    let ((part, hue), answer) = (part(frame, node.id), answer(frame, node.id));
    let letter = side.map(|side| words::side_letter(frame.lang(), side));
    let text = || {
        let more = part.first().into_iter().chain(answer.iter().map(|(text, _)| text)).chain(&letter);
        more.fold(words::node_label(frame.lang(), node, &frame.actors.names), |all, text| format!("{all}; {text}"))
    };
    let place = Placement { center: middle.middle(), radius };
    let disc = Disc { place, fill: fill(frame, node), name: &frame.name(node.id), remarks: &[role] };
    let shows_role = frame.actors.draw_node(sheet, &NodeView { timers: Vec::new(), ..node.clone() }, disc, text);
    let is_plain = frame.change.old.contains(node.id) == frame.change.new.contains(node.id);
    let names_role = !shows_role && is_plain && node.role.fill != inspect::Fill::Outline;
    let tags = names_role.then_some(role).into_iter().chain(borrowed(&part));
    let tags =
        tags.map(|text| Label::new(text, (row * 0.6).floor().min(15.0), hue)).map(|tag| if is_plain { tag } else { tag.bold() });
    match letter {
        Some(letter) => {
            let short = letter.rsplit(' ').next().unwrap_or_default().to_owned();
            if let Some(chip) = Chip::fitting([letter, short], Fill::Hollow(Role::Ink), above.width, above.height.max(14.0)) {
                chip.draw(sheet, above.middle(), Anchor::Middle);
            }
        }
        None => sheet.write(&Label::first_within(tags, above.width), above.middle(), Anchor::Middle),
    }
    let (at, radius) = (below.middle().by(0.0, -2.0), (row * 0.42).min(below.width * 0.4));
    match answer {
        Some((_, true)) => sheet.tick_disc(at, radius, CONFIRMED),
        Some((_, false)) => sheet.push(Shape::circle(at, radius).stroked(Role::Line, 1.3, Dash::Dotted)),
        None => {}
    }
}

fn fill(frame: &Frame<'_>, node: &NodeView) -> Fill {
    let hue = Role::epoch(node.epoch.unwrap_or(0).max(1));
    match node.role.fill {
        inspect::Fill::Solid => Fill::Solid(hue),
        inspect::Fill::Half => Fill::Tinted(hue),
        _ if frame.run.is_voter(node.id) => Fill::Hollow(hue),
        _ if frame.change.steps.last().is_some_and(|step| step.membership.is_member(node.id)) => Fill::Dashed(hue),
        _ => Fill::Hatched,
    }
}

/// The wordings and the hue of a server's part in the change.
fn part(frame: &Frame<'_>, node: NodeId) -> (Vec<String>, Role) {
    let change = &frame.change;
    let is_pursued = change.old != change.new && change.steps.last().is_some_and(|step| *step.membership.target() == change.new);
    let (key, sign, hue) = match (is_pursued, change.old.contains(node), change.new.contains(node)) {
        (true, true, false) => (if change.is_settled() { "left" } else { "leaves" }, "−", OLD),
        (true, false, true) => (if change.is_settled() { "joined" } else { "joins" }, "+", NEW),
        _ => return (Vec::new(), Role::Muted),
    };
    (vec![frame.word(key), sign.to_owned()], hue)
}

/// A voter's answer to the counted entry in words, and whether it has confirmed that entry.
fn answer(frame: &Frame<'_>, node: NodeId) -> Option<(String, bool)> {
    let step = frame.change.bridge().filter(|step| step.membership.is_voter(node))?;
    let has_confirmed = step.confirmed.contains(node);
    let key = if has_confirmed {
        "confirmed"
    } else if step.is_committed {
        "not-awaited"
    } else {
        "no-answer"
    };
    Some((frame.numbered(key, step.index), has_confirmed))
}
