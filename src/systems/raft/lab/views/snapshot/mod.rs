//! The Snapshot view: the leader folds old entries into a snapshot, and sends it to a follower that lacks them.

mod facts;
mod layout;
mod logs;
mod transfer;

use self::facts::Facts;
use self::layout::Layout;
use crate::core::{Index, Server};
use crate::{Raft, members};
use netsplit_base::NodeId;
use netsplit_contract::inspect::{NodeStatus, NodeView};
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::{Label, fitting};
use netsplit_drawing::layout::Placement;
use netsplit_drawing::node::Disc;
use netsplit_drawing::scene::{Anchor, Role, Scene};
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_toolkit::{Axis, Tab, View, ViewInput};
use netsplit_words::{self as words, render};

pub(crate) const VIEW: View = View { id: "snapshot", tab: Tab::Second, axis: Axis::None, draw };

/// The facts with their places.
struct Frame<'a> {
    input: &'a ViewInput<'a>,
    facts: Facts<'a>,
    layout: Layout,
    nodes: Vec<NodeView>,
    sides: Vec<Vec<NodeId>>,
    /// The color of the source's term.
    hue: Role,
    /// A still has no hint, and may be printed in gray.
    is_still: bool,
}

impl ViewFrame for Frame<'_> {
    const WORDS: &'static str = "raft.snapshot.";

    fn actors(&self) -> Actors<'_> {
        self.input.actors()
    }
}

fn draw(input: &ViewInput<'_>) -> Scene {
    let mut sheet = Sheet::new(input.options);
    let facts = CheckedWorld::<Raft>::of(input.run).and_then(|run| Facts::read(run.world(), input.past, &input.run.cut_links()));
    let Some(facts) = facts else { return sheet.finish(String::new()) };
    let (layout, hue) = (Layout::new(&facts, input.options), Role::epoch(facts.source.term().max(1)));
    let sides = input.actors().sides(input.run);
    let frame =
        Frame { input, facts, layout, nodes: input.run.brief_nodes(), sides, hue, is_still: input.past.attention().is_still };
    frame.draw_servers(&mut sheet);
    frame.draw_source(&mut sheet);
    if let Some(follower) = &frame.facts.follower {
        frame.draw_transfer(&mut sheet, follower);
        frame.draw_follower_log(&mut sheet, follower);
    }
    let sentences = frame.featured().map(|server| format!("{}: {}", frame.name(server.id()), frame.log_sentence(server)));
    sheet.finish(Vec::from_iter(sentences).join(" "))
}

impl Frame<'_> {
    /// The servers that have a panel.
    fn featured(&self) -> impl Iterator<Item = &Server> {
        [self.facts.source].into_iter().chain(self.facts.follower.map(|it| it.server))
    }

    /// A text about a server and the entries after `after` up to `last`.
    fn about(&self, key: &str, node: NodeId, after: Index, last: Index) -> String {
        let [first, n, last] = [after + 1, last - after, last].map(|n| n.to_string());
        let entries = self.say(if first == last { "entry" } else { "entries" }, &[("first", &first), ("last", &last)]);
        self.say(key, &[("node", &self.name(node)), ("entries", &entries), ("n", &n)])
    }

    fn log_sentence(&self, server: &Server) -> String {
        let end = self.log_end(server);
        match server.log().snapshot_index() {
            0 => end,
            last => format!("{}. {end}", self.about("discarded", server.id(), 0, last)),
        }
    }

    fn log_end(&self, server: &Server) -> String {
        let last = server.log().last_index();
        self.numbered(if last == 0 { "no-log" } else { "ends" }, last)
    }

    fn draw_servers(&self, sheet: &mut Sheet) {
        let Layout { source, follower, others: row, .. } = self.layout;
        for (server, panel) in self.featured().zip([source, follower]) {
            sheet.push(rounded(panel.ground, 10.0).filled(Role::Raised));
            self.draw_node(
                sheet,
                server,
                panel.node,
                (follower.node.width * 0.38).min(follower.node.height / 2.0 - 16.0).max(8.0),
            );
        }
        let others = members::servers(self.facts.world).filter(|server| self.featured().all(|it| it.id() != server.id()));
        let others = Vec::from_iter(others);
        let tiles = others.len().min((row.width / (row.height + 20.0)) as usize);
        for (n, server) in others.iter().enumerate().take(tiles) {
            let step = (row.width + 4.0) / tiles as f64;
            let tile = Area { left: row.left + n as f64 * step, width: step - 4.0, ..row };
            sheet.push(rounded(tile, 10.0).filled(Role::Raised));
            if n + 1 == tiles && tiles < others.len() {
                write(sheet, tile, Anchor::Middle, [Label::new(format!("+{}", others.len() - n), 12.0, Role::Muted)]);
                break;
            }
            let (node, rest) = tile.split_left(if tiles == 1 { source.node.width } else { row.height + 6.0 });
            self.draw_node(sheet, server, node, (row.height / 2.0 - 1.0).min(18.0));
            let texts = [self.log_sentence(server), self.log_end(server), self.numbered("up-to", server.log().last_index())];
            write(sheet, rest, Anchor::Start, texts.map(|text| Label::new(text, 14.0, Role::Muted).flowed(rest.width)));
        }
    }

    /// Draws a server's circle in an area, with its role or fault inside or below.
    fn draw_node(&self, sheet: &mut Sheet, server: &Server, area: Area, radius: f64) {
        let (lang, node) = (self.lang(), &NodeView { timers: Vec::new(), ..self.nodes[server.id().index()].clone() });
        if let Some(side) = self.sides.iter().position(|side| side.contains(&node.id)) {
            sheet.tint_side(area.inset(2.0), side);
        }
        let remark = render::capital(String::from(match self.actors().status(node) {
            NodeStatus::Running => words::word(lang, node.role.key),
            status => words::status(lang, status),
        }));
        let hue = Role::epoch(server.term().max(1));
        let fill = if server.is_leader() { Fill::Solid(hue) } else { Fill::Hollow(hue) };
        let center = area.middle();
        let disc = Disc { place: Placement { center, radius }, fill, name: &self.name(node.id), remarks: &[&remark] };
        if !self.actors().draw_node(sheet, node, disc, || words::node_label(lang, node, &self.input.names)) {
            let below = area.split_top(center.y + radius - area.top).1;
            write(sheet, Area { height: below.height.min(18.0), ..below }, Anchor::Middle, [Label::new(remark, 12.0, Role::Ink)]);
        }
    }
}

/// Writes the first label that fits into an area. Returns its width.
fn write(sheet: &mut Sheet, area: Area, anchor: Anchor, labels: impl IntoIterator<Item = Label>) -> Option<f64> {
    let label = fitting(labels, area.width, area.height)?;
    let x = match anchor {
        Anchor::Start => area.left,
        Anchor::Middle => area.middle().x,
        Anchor::End => area.right(),
    };
    sheet.write(&label, Point::new(x, area.middle().y), anchor);
    Some(label.width())
}

/// The wordings of a bold title above a remark, from the largest to the title alone.
fn titled(title: &str, size: f64, role: Role, remark: &str, width: f64) -> [Label; 4] {
    let title = |size: f64| Label::new(title, size.floor(), role).bold().flowed(width);
    let both = |size, small| title(size).line(remark, small, Role::Ink).flowed(width);
    [both(size, 14.0), both(size * 0.8, 12.0), both(12.0, 12.0), title(size)]
}

fn top_of(area: Area) -> Point {
    Point::new(area.middle().x, area.top)
}

fn bottom_of(area: Area) -> Point {
    Point::new(area.middle().x, area.bottom())
}
