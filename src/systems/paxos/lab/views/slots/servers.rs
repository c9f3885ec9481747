//! A row for each server, with its last vote in each slot.

use super::facts::{Facts, Row};
use super::layout::{Layout, ROW_MIN};
use super::{Frame, command, is_leader, write_left, write_remarked};
use crate::core::value::{SlotNumber, Value, Vote};
use crate::show;
use netsplit_contract::inspect::NodeStatus;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::{Label, fitting};
use netsplit_drawing::layout::Placement;
use netsplit_drawing::scene::{Dash, Role, Shape};
use netsplit_drawing::sheet::Sheet;
use netsplit_words as words;

pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, facts: &Facts<'_>, layout: &Layout) {
    let (all, area) = (facts.rows.len(), layout.servers);
    let lines = all.min((area.height / ROW_MIN) as usize).max(1);
    let (shown, height) = (if lines < all { lines - 1 } else { all }, (area.height / lines as f64).min(100.0));
    let line = |n: usize| Area { top: area.top + n as f64 * height, height, ..area };
    for (n, row) in facts.rows.iter().take(shown).enumerate() {
        if n > 0 && facts.rows[n - 1].is_cut_off != row.is_cut_off {
            let start = line(n).corner();
            sheet.push(Shape::line(start, start.by(area.width, 0.0)).stroked(Role::Ink, 2.0, Dash::Dashed));
        }
        draw_name(sheet, frame, facts, row, line(n).split_left(layout.gutter).0);
        layout.slots.clone().for_each(|slot| draw_vote(sheet, frame, facts, row, slot, layout.cell(slot, line(n))));
    }
    if shown < all {
        write_left(sheet, &Label::new(frame.numbered("hidden", (all - shown) as u64), 12.0, Role::Muted), line(shown));
    }
}

fn draw_name(sheet: &mut Sheet, frame: &Frame<'_>, facts: &Facts<'_>, row: &Row<'_>, area: Area) {
    let radius = (area.height * 0.47).min(area.width * 0.125).clamp(1.0, Placement::NAMED - 1.0);
    frame.draw_server(sheet, &row.node, Placement { center: Point::new(area.left + radius, area.middle().y), radius });
    let is_outdated = is_leader(&row.node) && facts.leader().is_some_and(|leader| leader.server.ballot > row.server.ballot);
    let role = if is_outdated { frame.word("old-leader") } else { words::word(frame.lang(), row.node.role.key).to_owned() };
    let state = match frame.actors().status(&row.node) {
        NodeStatus::Running if row.is_cut_off => frame.word("cut-off"),
        NodeStatus::Running => String::new(),
        status => words::status(frame.lang(), status).to_owned(),
    };
    let line = |text: &str| Label::new(text, if area.width > 120.0 && area.height > 40.0 { 14.0 } else { 12.0 }, Role::Ink);
    let (name, brief) = (frame.name(row.node.id), if state.is_empty() { &role } else { &state });
    let labels = match area.height {
        // The circle is too small for the name.
        ..16.0 => vec![line(&format!("{name} {brief}")), line(&name)],
        30.0.. if !frame.actors().is_down(&row.node) => vec![line(&role).line(&state, 12.0, Role::Ink).bold(), line(brief)],
        _ => vec![line(brief)],
    };
    let beside = area.split_left(2.0 * radius + 4.0).1;
    write_left(sheet, &Label::first_within(labels, beside.width), beside);
}

fn draw_vote(sheet: &mut Sheet, frame: &Frame<'_>, facts: &Facts<'_>, row: &Row<'_>, slot: SlotNumber, area: Area) {
    let state = match row.server.acceptor.votes.get(slot) {
        Some(vote) => {
            let (text, (fill, key)) = (command(vote.value), input(facts, row, slot, vote));
            let remarks = [key, &format!("{key}.short")].map(|key| frame.numbered(key, vote.ballot));
            // Only votes of one ballot add up, so an open slot names the ballot even without room for a remark.
            let is_numbered = area.height < 32.0 && facts.votes.chosen(slot).is_none();
            let shown = if is_numbered { format!("{} ({})", show::label(vote.value), vote.ballot) } else { text.clone() };
            let label = Label::new(shown, (area.height * 0.38).floor().min(24.0), fill.ink()).bold().within(area.width - 4.0);
            sheet.panel(area, fill);
            write_remarked(sheet, label, &remarks, fill.ink(), area);
            format!("{text}, {}", remarks[0])
        }
        None if slot <= facts.votes.last_slot() => {
            let labels = ["no-vote", "no-vote.short"].map(|key| Label::new(frame.word(key), 13.0, Role::Muted));
            sheet.panel(area, Fill::Hollow(Role::Line));
            write_remarked(sheet, fitting(labels, area.width, f64::MAX).unwrap_or_default(), &[], Role::Muted, area);
            frame.word("no-vote")
        }
        None => return,
    };
    let text = || format!("{}, {}: {state}", frame.name(row.node.id), frame.numbered("slot", slot));
    frame.actors().select_box(sheet, area, || format!("entry:{}:{slot}", row.node.id.0), text);
}

/// A vote's box, and the key of its remark.
fn input(facts: &Facts<'_>, row: &Row<'_>, slot: SlotNumber, vote: Vote) -> (Fill, &'static str) {
    let has_voted_before =
        || facts.votes.rounds(slot).any(|round| round.ballot < vote.ballot && round.voters.contains(row.node.id));
    let key = if vote.value == Value::NO_OP && !has_voted_before() { "first-vote" } else { "vote" };
    let hue = Role::epoch(vote.ballot);
    match facts.votes.chosen(slot) {
        None => (Fill::Dashed(hue), key),
        Some(_) if facts.votes.rounds(slot).any(|it| it.chosen.is_some() && it.proposal.value == vote.value) => {
            (Fill::Tinted(hue), key)
        }
        Some(_) => (Fill::Dashed(hue), "outvoted"),
    }
}
