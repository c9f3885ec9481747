//! Raft beside Multi-Paxos: the newest entries of the most up-to-date log, and a bar for the part that each server has.

use super::layout::{Page, ROW_MIN};
use super::{Frame, finish, is_leader, write_left};
use netsplit_contract::inspect::{EntryView, NodeView};
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::layout::Placement;
use netsplit_drawing::scene::{Anchor, Role, Scene};
use netsplit_drawing::sheet::Sheet;
use netsplit_raft::Raft;
use netsplit_raft::core::{Server, notes};
use netsplit_replicated::command::Command;
use netsplit_toolkit::ViewInput;
use netsplit_toolkit::past::Past;
use netsplit_toolkit::replicated::text::spaced;

/// The time for which a follower's refusal is mentioned, microseconds.
const RECENT_US: u64 = 1_000_000;
/// The greatest numbers of entries and servers in view.
const ENTRIES_MAX: f64 = 5.0;
const SERVERS_MAX: usize = 9;

pub(crate) fn draw(input: &ViewInput<'_>) -> Scene {
    let (mut sheet, frame) = (Sheet::new(input.options), Frame(input));
    let world = CheckedWorld::<Raft>::of(input.run).map(CheckedWorld::world);
    let with_core = |node: NodeView| world?.core(node.id).as_server().map(|server| (node, server));
    let servers: Vec<_> = input.run.brief_nodes().into_iter().filter_map(with_core).collect();
    let page = Page::new(input.options, servers.len());
    draw_table(&mut sheet, &frame, &servers, &page);
    let headline = ["raft.no-hole", "raft.in-order"].map(|key| frame.word(key));
    finish(sheet, &page, headline, (reason(&frame, input.past), Fill::Solid(Role::Raised)))
}

fn reason(frame: &Frame<'_>, past: Past<'_>) -> String {
    let (now_us, mut missing) = (frame.0.run.now_us(), None);
    past.visit(now_us.saturating_sub(RECENT_US)..=now_us, |_, said| {
        missing = said.iter().find(|note| note.kind.key == notes::REFUSES_GAP.key).map(|note| note.args[2] + 1).or(missing);
    });
    missing.map_or_else(|| frame.word("raft.key"), |index| frame.numbered("raft.refused", index))
}

fn draw_table(sheet: &mut Sheet, frame: &Frame<'_>, servers: &[(NodeView, &Server)], page: &Page) {
    let end = |server: &Server| (server.log().term(server.log().last_index()), server.log().last_index());
    let Some((owner, newest)) = servers.iter().max_by_key(|(node, server)| (end(server), is_leader(node))) else { return };
    let (head, rest) = page.body.split_top(32.0 * page.scale);
    let (lines, last) = ((rest.height / ROW_MIN).floor().clamp(1.0, ENTRIES_MAX), newest.log().last_index());
    let entries = frame.0.run.log(owner.id, (last + 1).saturating_sub(lines as u64), last);
    let (shown, height) = (servers.len().min(SERVERS_MAX), rest.height / lines);
    let column = (rest.width * 0.5 / shown as f64).min(34.0 * page.scale);
    let width = rest.width - column * shown as f64;
    let line = |n: usize| Area { top: rest.top + n as f64 * height, width: width - 4.0, height, ..rest };
    let title = Label::new(frame.word("raft.entries"), (10.0 * page.scale).floor(), Role::Ink).bold();
    write_left(sheet, &title.within(width), head);
    let executed = servers.iter().map(|(_, server)| server.last_applied()).max().unwrap_or(0);
    for (n, entry) in entries.iter().enumerate() {
        let begins_term = newest.log().get(entry.index).is_some_and(|entry| entry.command == Command::Noop);
        let text = if begins_term { frame.word("raft.new-leader") } else { spaced(&entry.label) };
        draw_entry(sheet, frame, entry, &text, entry.index <= executed, line(n).inset(height * 0.08));
    }
    for (n, (node, server)) in servers.iter().take(shown).enumerate() {
        let center = Point::new(rest.left + width + (n as f64 + 0.5) * column, head.middle().y);
        let (log, radius) = (server.log(), (column * 0.42).min(Placement::NAMED - 1.0));
        frame.draw_server(sheet, node, Placement { center, radius });
        let has = |entry: &&EntryView| entry.index < log.first_index() || log.term(entry.index) == Some(entry.epoch);
        let top = Area { left: center.x - radius, width: 2.0 * radius, ..line(0) };
        draw_bar(sheet, frame, node, &entries[..entries.iter().take_while(has).count()], top);
    }
}

fn draw_entry(sheet: &mut Sheet, frame: &Frame<'_>, entry: &EntryView, text: &str, is_executed: bool, area: Area) {
    let hue = Role::epoch(entry.epoch);
    let (fill, key) = if is_executed { (Fill::Tinted(hue), "executed") } else { (Fill::Dashed(hue), "raft.waits") };
    let number = Label::new(entry.index.to_string(), 13.0, Role::Muted);
    write_left(sheet, &number, area);
    let area = area.split_left(number.width() + 8.0).1;
    let label = Label::new(text, (area.height * 0.45).floor().min(22.0), hue).bold().within(area.width - 16.0);
    let state = Label::first_within([Label::new(frame.word(key), 13.0, hue)], area.width - label.width() - 22.0);
    sheet.panel(area, fill);
    write_left(sheet, &label, area.split_left(8.0).1);
    sheet.write(&state, Point::new(area.right() - 8.0, area.middle().y), Anchor::End);
    sheet.describe(area, || format!("slot:{}", entry.index), || format!("{}: {text}, {}", entry.index, frame.word(key)));
}

/// Draws one unbroken bar beside the entries that a server has. `top` is the place beside the first entry.
fn draw_bar(sheet: &mut Sheet, frame: &Frame<'_>, node: &NodeView, entries: &[EntryView], top: Area) {
    let Some(last) = entries.last() else { return };
    let bar = Area { height: top.height * entries.len() as f64, ..top }.inset(1.0);
    sheet.panel(bar, Fill::Solid(Role::Muted));
    for n in 0..entries.len() {
        sheet.write(&Label::new("✓", 14.0, Role::Paper), top.middle().by(0.0, n as f64 * top.height), Anchor::Middle);
    }
    let text = || frame.say("raft.has", &[("node", &frame.name(node.id)), ("n", &last.index.to_string())]);
    sheet.describe(bar, || format!("prefix:{}", node.id.0), text);
}
