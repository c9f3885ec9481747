//! The Cluster view of locks: the storage, the clients and the lock nodes in three columns. Each client has a hue.
//!
//! `gather` reads a run into `Facts`, and `layout` places the nodes. `storage`, `clients` and `nodes` each draw and describe one
//! column, and `incident` is the callout.

mod clients;
mod facts;
mod gather;
mod incident;
mod layout;
mod nodes;
mod storage;

use self::facts::Facts;
use self::layout::Sizes;
use crate::Locks;
use crate::core::config::Variant;
use crate::core::message::Kind;
use netsplit_base::{EventId, NodeId};
use netsplit_contract::inspect::{LinkView, MessageView, NodeStatus};
use netsplit_contract::keys;
use netsplit_contract::run::Run;
use netsplit_contract::shared_fault::is_faulty;
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::layout::{LayoutKind, NARROW};
use netsplit_drawing::links::Route;
use netsplit_drawing::quorum::Share;
use netsplit_drawing::scene::{Anchor, Role, Scene, Text};
use netsplit_drawing::sheet::Sheet;
use netsplit_drawing::text::joined;
use netsplit_drawing::value::{Value, ValueState};
use netsplit_node::Class;
use netsplit_toolkit::ViewInput;
use netsplit_toolkit::diagram::DrawCluster;
use netsplit_toolkit::diagram::{self, Body, Content, Diagram, DiagramInput, LineLook, MessageLook};
use netsplit_toolkit::topology::{self, Topology};
use netsplit_words as words;

/// The most characters of a write whose message also names the key.
const WRITE_LETTERS_MAX: usize = 14;
/// The height of the label on a paused client's write, pixels.
const UNSENT_HEIGHT: f64 = 20.0;

/// Redlock nodes talk only to clients. On Raft they also talk to each other, and to a storage that verifies sequencers.
pub(crate) fn topology(run: &dyn Run) -> Option<Topology> {
    let config = CheckedWorld::<Locks>::of(run)?.world().deployment().config();
    let storage = [config.resource()];
    let clients = topology::clients(run.cluster());
    let nodes: Vec<NodeId> = (0..config.nodes()).map(NodeId).collect();
    let mut topology = Topology::default()
        .group("lock.cluster.storage", &storage)
        .group(Topology::CLIENTS, &clients)
        .group(if config.variant == Variant::Raft { "lock.cluster.servers" } else { "lock.cluster.nodes" }, &nodes)
        .connect(&clients, &storage)
        .connect(&clients, &nodes);
    if config.variant == Variant::Raft {
        topology = topology.connect(&nodes, &nodes);
    }
    if config.consensus.sequencers {
        topology = topology.connect(&storage, &nodes);
    }
    Some(topology)
}

/// This view, if the run has locks and its nodes have room. The shared view draws a row and two sites.
pub(crate) fn view(view_input: &ViewInput<'_>) -> Option<DrawCluster> {
    CheckedWorld::<Locks>::of(view_input.run)?;
    (view_input.options.layout == LayoutKind::Ring && layout::fits(view_input)).then_some(scene as DrawCluster)
}

fn scene(input: &DiagramInput<'_>) -> Scene {
    let view_input = input.view_input;
    let Some(live) = CheckedWorld::<Locks>::of(view_input.run) else {
        return Scene::new(view_input.options.width, view_input.options.height, "");
    };
    let facts = gather::facts(&view_input, live);
    let (layout, sizes) = diagram::Layout::parted(input, |input| layout::of(input, &facts));
    // The keys explain a violation among clients, so its evidence must not dim them.
    let evidence = input.evidence.filter(|evidence| evidence.nodes.iter().any(|node| facts.node(*node).is_some()));
    let is_narrated = view_input.options.callout_elsewhere && !input.view_input.past.attention().is_live;
    let picture = Picture { view_input, faulty_links: input.links, facts, sizes, is_narrated };
    let mut links = input.links.to_vec();
    for link in &mut links {
        link.held &= !picture.is_held_by_pause(link.from, link.to);
    }
    links.retain(|link| !picture.is_held_by_pause(link.from, link.to) || is_faulty(link));
    diagram::draw(&DiagramInput { evidence, links: &links, ..*input }, layout, &picture)
}

/// What all parts of the picture are drawn from.
struct Picture<'a> {
    view_input: ViewInput<'a>,
    faulty_links: &'a [LinkView],
    facts: Facts,
    sizes: Sizes,
    /// Whether a walkthrough's text stands beside the picture.
    is_narrated: bool,
}

impl ViewFrame for Picture<'_> {
    const WORDS: &'static str = "lock.cluster.";

    fn actors(&self) -> Actors<'_> {
        self.view_input.actors()
    }
}

impl Picture<'_> {
    /// A client's hue, as in the Leases view and on the time bar.
    fn hue(&self, client: NodeId) -> Role {
        Role::epoch(self.number(client))
    }

    fn number(&self, client: NodeId) -> u64 {
        u64::from(client.0.saturating_sub(self.view_input.names.cluster.servers)) + 1
    }

    fn title(&self, node: NodeId) -> String {
        words::render::capital_unless_name(self.name(node), &self.view_input.names)
    }

    /// A client's names, longest first: `Client 1` and `c1`.
    fn titles(&self, client: NodeId) -> [String; 2] {
        [self.title(client), format!("c{}", self.number(client))]
    }

    fn is_narrow(&self) -> bool {
        self.view_input.options.width < NARROW
    }

    /// Whether a healthy link leads to a Raft server that its client does not use. Such lines would hide the cluster.
    fn is_unused(&self, client: NodeId, server: NodeId) -> bool {
        let Some(used) = self.facts.client(client).and_then(|client| client.server) else { return false };
        let ends = [client, server];
        let is_faulty = self.faulty_links.iter().any(|link| ends.contains(&link.from) && ends.contains(&link.to));
        let is_busy = self.facts.busy_links.contains(&(client, server)) || self.facts.busy_links.contains(&(server, client));
        used != server && !is_faulty && !is_busy
    }

    /// Whether a hold on this link stands for a pause between a client's check of its lock and its write.
    fn is_held_by_pause(&self, from: NodeId, to: NodeId) -> bool {
        let is_held = self.faulty_links.iter().any(|link| link.held && (link.from, link.to) == (from, to));
        is_held && to == self.facts.storage && self.view_input.run.status(from) == Some(NodeStatus::Paused)
    }

    /// A held message is only a disc on its link, so a write's value stands beside it.
    fn draw_held_write(&self, sheet: &mut Sheet, diagram: &Diagram<'_>, link: &LinkView) {
        let (Some(client), Some(storage)) = (diagram.body(link.from), diagram.body(link.to)) else { return };
        let Some((id, _)) = self.facts.writes_in_flight.iter().find(|(_, write)| write.token.client == link.from) else { return };
        let value = self.write_text(*id).unwrap_or_default();
        let route = diagram.route_between(client, storage);
        let outward = if route.at(0.5).y < storage.area.middle().y { -1.0 } else { 1.0 };
        let (width, height) = self.actors().pill_size(&value);
        let mut places =
            vec![(value.clone(), Anchor::Middle.area(route.at(0.5).by(0.0, outward * (height / 2.0 + 16.0)), width, height))];
        if self.is_held_by_pause(link.from, link.to) {
            let text = self.say("unsent", &[("write", &value)]);
            let width = Text::width_of(&text, UNSENT_HEIGHT * 0.7) * Text::BOLD + 16.0;
            places.insert(0, (text, Anchor::End.area(route.at(0.0).by(-18.0, outward * 24.0), width, UNSENT_HEIGHT)));
        }
        if let Some((text, area)) = places.into_iter().find(|(_, area)| sheet.is_free(*area)) {
            Value::new(&text, self.hue(link.from), ValueState::Followed).draw(sheet, area);
            sheet.reserve(area);
        }
    }

    /// The plain words on a message between a client and a Redlock node or the storage.
    fn pill_text(&self, message: &MessageView) -> Option<String> {
        Some(match Kind::of(message.kind)? {
            Kind::Set => self.word("pill.set"),
            Kind::Raise => self.word("pill.raise"),
            Kind::Extend => self.word("pill.extend"),
            Kind::Delete => self.word("pill.delete"),
            Kind::SetReply | Kind::ExtendReply => words::word(self.lang(), if message.answer? { "yes" } else { "no" }).to_owned(),
            Kind::Write => {
                let (_, write) = self.facts.writes_in_flight.iter().find(|(id, _)| *id == message.id)?;
                let has_token = write.fence > 0 && !self.is_narrow();
                let token = if has_token { self.numbered("token", write.fence) } else { String::new() };
                joined([self.write_text(message.id)?, token], ", ")
            }
        })
    }

    /// The text on a message that writes to the storage.
    fn write_text(&self, message: EventId) -> Option<String> {
        let (_, write) = self.facts.writes_in_flight.iter().find(|(id, _)| *id == message)?;
        let whole = format!("{} = {}", keys::name(write.key), write.value);
        Some(if self.is_narrow() || whole.len() > WRITE_LETTERS_MAX { write.value.to_string() } else { whole })
    }
}

impl Content for Picture<'_> {
    fn line(&self, a: &Body, b: &Body) -> LineLook {
        let other = a.node().max(b.node());
        let Some(node) = self.facts.node(a.node().min(b.node())) else { return LineLook::Hairline };
        if self.facts.node(other).is_some_and(|peer| node.leads(peer) || peer.leads(node)) {
            return LineLook::Strong(Role::Line, 1.5);
        }
        let mut grants = node.entries.iter().filter(|entry| entry.client == other && entry.is_relied_on);
        if node.decides() && grants.any(|entry| self.sizes.keys.contains(&entry.key)) {
            return LineLook::Strong(self.hue(other), if self.is_narrow() { 1.5 } else { 2.0 });
        }
        if self.is_unused(other, node.id) {
            return LineLook::Own;
        }
        LineLook::Hairline
    }

    fn route(&self, _: &Diagram<'_>, from: &Body, to: &Body) -> Option<Route> {
        if from.is_round() && to.is_round() {
            return Some(Route::straight(from.edge(to.area.middle()), to.edge(from.area.middle())));
        }
        self.facts.client(from.node().max(to.node()))?;
        Some(Route::straight(layout::port(from, to), layout::port(to, from)))
    }

    fn draw_body(&self, sheet: &mut Sheet, diagram: &Diagram<'_>, body: &Body) {
        if let Some(node) = self.facts.node(body.node()) {
            nodes::draw(sheet, self, node, body);
        } else if let Some(client) = self.facts.client(body.node()) {
            clients::draw(sheet, self, client, body);
        } else {
            storage::draw(sheet, self, diagram, body);
        }
    }

    fn draw_above(&self, sheet: &mut Sheet, diagram: &Diagram<'_>) {
        for link in self.faulty_links.iter().filter(|link| link.held && link.to == self.facts.storage) {
            self.draw_held_write(sheet, diagram, link);
        }
        nodes::draw_skews(sheet, self, diagram);
        incident::draw(sheet, self, diagram);
    }

    fn message(&self, message: &MessageView) -> MessageLook {
        if message.faint && self.is_narrow() {
            return MessageLook::Hidden;
        }
        let Some(client) = self.facts.client(message.from.max(message.to)) else { return MessageLook::Quiet(Role::Muted) };
        let hue = self.hue(client.id);
        if self.facts.wordless.contains(&message.id) {
            return MessageLook::Quiet(hue);
        }
        if let Some(text) = self.pill_text(message) {
            return MessageLook::Pill(hue, text);
        }
        // A reply's sign says enough, and so does a text beside the picture.
        let is_reply = self.view_input.names.messages[usize::from(message.kind)].class == Class::Reply;
        if is_reply || self.is_narrow() || self.is_narrated { MessageLook::Quiet(hue) } else { MessageLook::Named(hue) }
    }

    fn is_unsent(&self, message: &MessageView) -> bool {
        self.is_held_by_pause(message.from, message.to)
    }

    fn share(&self, diagram: &Diagram<'_>, side: &[NodeId]) -> Share {
        let key = if self.facts.is_raft { "lock.cluster.side.raft" } else { "lock.cluster.side" };
        Share::of_voters(diagram.lang(), key, self.facts.voters_reached_from(side), self.facts.nodes.len())
    }

    fn describe(&self, id: NodeId) -> String {
        if let Some(node) = self.facts.node(id) {
            return nodes::describe(self, node);
        }
        match self.facts.client(id) {
            Some(client) => clients::describe(self, client),
            None => storage::describe(self),
        }
    }

    fn sentences(&self) -> Vec<String> {
        let mut sentences = Vec::new();
        for client in self.facts.clients.iter().filter(|client| !client.claims.is_empty()) {
            sentences.push(format!("{}: {}.", self.title(client.id), clients::describe(self, client)));
        }
        sentences.extend(incident::callout(self).map(|callout| callout.text()));
        sentences
    }
}
