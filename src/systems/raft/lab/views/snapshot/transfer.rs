//! Snapshots as rows of items, and their way to the follower.

use super::facts::{Delivery, Follower};
use super::layout::slots;
use super::{Frame, bottom_of, titled, top_of, write};
use crate::core::{Chunk, Item, Message, Server};
use crate::members;
use netsplit_base::NodeId;
use netsplit_contract::inspect::MessageView;
use netsplit_contract::keys;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::marks::Head;
use netsplit_drawing::scene::{Anchor, Role};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;
use netsplit_toolkit::replicated::log_grid::Installation;
use netsplit_toolkit::replicated::text::store_text;
use netsplit_words as words;

impl Frame<'_> {
    /// Draws a server's snapshot, if it has one. Id: `snapshot:0`, as in the Log view.
    pub(super) fn draw_snapshot(&self, sheet: &mut Sheet, server: &Server, area: Area) {
        let Some(snapshot) = server.log().snapshot() else { return };
        sheet.panel(area, Fill::Hollow(self.hue));
        write(
            sheet,
            area,
            Anchor::Middle,
            snapshot.items().is_empty().then(|| Label::new(self.word("empty"), 14.0, Role::Muted)),
        );
        for (items, slot) in slots(area, snapshot.items().len()) {
            self.draw_items(sheet, &snapshot.items()[items], slot);
        }
        let spoken = || {
            let args = [("node", &*self.name(server.id())), ("last", &*snapshot.last_index().to_string())];
            format!("{}. {}", words::format(self.lang(), "log.snapshot.label", &args), store_text(&snapshot.state().0))
        };
        self.actors().select_box(sheet, area, || format!("snapshot:{}", server.id().0), spoken);
    }

    /// Draws a box with one item, or with the number of several.
    fn draw_items(&self, sheet: &mut Sheet, items: &[Item], area: Area) {
        let small = |text: String| Label::new(text, 12.0, Role::OnEpoch).flowed(area.width - 2.0);
        let labels = match items {
            [Item::Value(key, value)] => {
                let (key, value) = (keys::name(key.0), Vec::from_iter(value.iter().map(u64::to_string)).join(" "));
                let large = |text| Label::new(text, (area.height * 0.55).floor().min(24.0), Role::OnEpoch).bold();
                vec![Label::first_within(
                    [format!("{key} = {value}"), format!("{key}={value}"), key].map(large),
                    area.width - 6.0,
                )]
            }
            [Item::Session(client, _)] => {
                let client = words::render::node(self.lang(), self.input.names.nodes, *client);
                ["session", "session.short", "session.shortest"].map(|key| small(self.say(key, &[("client", &client)]))).into()
            }
            _ => vec![small(self.numbered("items", items.len() as u64)), small(format!("+{}", items.len()))],
        };
        sheet.panel(area, Fill::Solid(self.hue));
        sheet.reserve(area);
        write(sheet, area, Anchor::Middle, labels);
    }

    /// Draws the follower's snapshot, and the data that travels or has traveled to it.
    pub(super) fn draw_transfer(&self, sheet: &mut Sheet, follower: &Follower<'_>) {
        let (server, panel) = (follower.server, self.layout.follower);
        if follower.is_cut_off {
            sheet.lost(bottom_of(self.layout.source.node), top_of(panel.node), Role::Ink, 2.0);
        }
        match (follower.incoming, follower.installed, follower.copied) {
            (Some(incoming), ..) => self.draw_incoming(sheet, server, incoming),
            (_, Some(installed), _) => self.draw_installed(sheet, server, installed),
            (.., Some(copied)) => self.draw_copied(sheet, copied),
            _ => {}
        }
        if follower.incoming.is_none() && server.log().snapshot().is_some() {
            self.draw_funnel(sheet, panel.snapshot, self.layout.cells(panel.log, 0, server.log().snapshot_index()));
            self.draw_snapshot(sheet, server, panel.snapshot);
        }
        let room = self.layout.before(panel.snapshot);
        if sheet.is_free(room) {
            let before = follower.installed.or(follower.copied).filter(|it| (1..it.last).contains(&it.after));
            let text = before.map_or_else(|| self.log_end(server), |it| self.numbered("ended", it.after));
            let label = Label::new(text, 14.0, Role::Ink).bold().flowed(room.width * 0.75);
            write(sheet, room, Anchor::Start, [label]);
        }
        self.draw_messages(sheet, server.id());
    }

    fn draw_incoming(&self, sheet: &mut Sheet, server: &Server, Installation { index, received, items }: Installation) {
        let (area, arrived) = (self.layout.follower.snapshot, &server.snapshot_items_received()[..received as usize]);
        sheet.panel(area, Fill::Dashed(self.hue));
        for (range, slot) in slots(area, items as usize) {
            match arrived.get(range.start..range.end.min(arrived.len())) {
                None | Some([]) => sheet.panel(slot, Fill::Dashed(Role::Line)),
                Some(items) => self.draw_items(sheet, items, slot),
            }
        }
        let source = self.facts.source;
        if index == self.facts.discarded()
            && source.snapshot_sent_to(server.id()).is_some()
            && members::is_up(self.facts.world, source)
        {
            self.draw_sending(sheet, "sends", items, received);
        }
        let count = self.say("count", &[("received", &received.to_string()), ("items", &items.to_string())]);
        self.draw_figure(sheet, &count, "arrived", items.into());
    }

    fn draw_installed(&self, sheet: &mut Sheet, server: &Server, Delivery { from, last, .. }: Delivery) {
        let is_of_source = (from, last) == (self.facts.source.id(), self.facts.discarded());
        if let Some(snapshot) = server.log().snapshot().filter(|_| is_of_source) {
            self.draw_sending(sheet, "sent", snapshot.header.item_count, snapshot.header.item_count);
        }
        self.draw_figure(sheet, &last.to_string(), "installed", last);
    }

    fn draw_copied(&self, sheet: &mut Sheet, Delivery { from, after, last }: Delivery) {
        let [upper, way, lower] = [self.layout.source.log, self.layout.way, self.layout.follower.log]
            .map(|row| self.layout.cells(Area { left: self.layout.source.log.left, ..row }, after, last));
        self.draw_funnel(sheet, upper, lower);
        sheet.arrow(top_of(way), bottom_of(way), self.hue, 4.0, Head::Filled);
        self.caption_way(sheet, &self.about("copies", from, after, last), "");
        self.draw_figure(sheet, &(last - after).to_string(), "copied", last - after);
    }

    /// Draws an arrow for each chunk that has arrived, and says how many chunks there are.
    fn draw_sending(&self, sheet: &mut Sheet, key: &str, items: u32, received: u32) {
        let (source, upper, lower) = (self.facts.source, self.layout.source.snapshot, self.layout.follower.snapshot);
        let size = source.config().snapshot_chunk_items;
        let mut lanes = Vec::from_iter((0..received).step_by(size as usize).map(|at| self.lane(at, at + size, items).middle().x));
        lanes.dedup();
        for x in lanes {
            sheet.arrow(Point::new(x, upper.bottom()), Point::new(x, lower.top), self.hue, 2.5, Head::Filled);
        }
        let title =
            self.say(&[key, if self.layout.is_narrow { ".short" } else { "" }].concat(), &[("node", &self.name(source.id()))]);
        self.caption_way(sheet, &title, &self.numbered("chunks", items.div_ceil(size).max(1).into()));
    }

    /// The part of the source's snapshot that has the items `from..to` of `count`.
    fn lane(&self, from: u32, to: u32, count: u32) -> Area {
        let whole = self.layout.source.snapshot;
        let own = slots(whole, count as usize).filter(|(items, _)| items.start < to as usize && items.end > from as usize);
        own.map(|(_, slot)| slot).reduce(Area::union).unwrap_or(whole)
    }

    fn caption_way(&self, sheet: &mut Sheet, title: &str, remark: &str) {
        let room = self.layout.beside(self.layout.way);
        write(sheet, room, Anchor::Start, titled(title, 16.0, self.hue, remark, room.width));
    }

    /// Writes a large value beside the follower's snapshot, above the text of a key. Id: `figure`.
    fn draw_figure(&self, sheet: &mut Sheet, value: &str, key: &str, n: u64) {
        let area = self.layout.follower.snapshot;
        let room = self.layout.beside(Area { top: area.top - 3.0, height: self.layout.follower.log.top - area.top, ..area });
        let remarks = [self.numbered(key, n), self.numbered(&format!("{key}.short"), n)];
        let large = Label::new(value, ((room.height - 19.0) / 1.25).floor(), self.hue).bold().within(room.width);
        let labels = remarks.iter().map(|remark| large.clone().line(remark, 14.0, Role::Ink).flowed(room.width));
        write(sheet, room, Anchor::Start, labels);
        self.actors().select_box(sheet, room, || "figure".to_owned(), || format!("{value} {}", remarks[0]));
    }

    /// Draws the chunks and their acknowledgments between the two servers.
    fn draw_messages(&self, sheet: &mut Sheet, follower: NodeId) {
        let (world, source, way) = (self.facts.world, self.facts.source.id(), self.layout.way);
        let is_between = |it: &&MessageView| [(source, follower), (follower, source)].contains(&(it.from, it.to));
        for message in self.input.run.brief_messages().iter().filter(is_between) {
            match world.kernel().find(message.id).and_then(|slot| world.payload(slot)) {
                Some(Message::InstallSnapshot { chunk, .. }) if message.to == follower => self.draw_chunk(sheet, message, chunk),
                Some(Message::InstallSnapshotResponse { .. }) if message.to == source => {
                    let at = Point::new(way.left + 8.0, way.bottom() - (way.height - 8.0) * self.actors().way(message));
                    self.actors().draw_message(sheet, message, at, 6.0, self.hue);
                    sheet.label(&Label::new(self.word("confirms"), 13.0, self.hue), &[(at.by(-12.0, 0.0), Anchor::End)]);
                }
                _ => {}
            }
        }
    }

    /// Draws a chunk with its items. One that is lost, held or behind another is a plain message.
    fn draw_chunk(&self, sheet: &mut Sheet, message: &MessageView, chunk: &Chunk) {
        let (actors, way) = (self.actors(), self.layout.way);
        let lane = self.lane(chunk.offset, chunk.end(), chunk.header.item_count);
        let area = Area { top: way.top + (way.height - lane.height - 8.0) * actors.part(message), ..lane };
        if actors.is_vanishing(message) || message.waiting || !sheet.is_free(area) {
            return actors.draw_message(sheet, message, Point::new(area.right() + 2.0, area.middle().y), 5.0, self.hue);
        }
        sheet.arrow(bottom_of(lane), Point::new(lane.middle().x, self.layout.follower.snapshot.top), self.hue, 2.5, Head::Filled);
        self.draw_items(sheet, chunk.items(), area);
        let spoken = || words::message_label(self.lang(), message, &self.input.names);
        actors.select_box(sheet, area, || Selectable::Message(message.id).id(), spoken);
    }
}
