//! The network between proposers and acceptors: the links in use, faulty links, and the sides of a partition.

use super::layout::Layout;
use super::story::Story;
use super::{FEW, Frame, runs};
use netsplit_base::NodeId;
use netsplit_contract::holds::faulty_links;
use netsplit_contract::inspect::LinkView;
use netsplit_contract::shared_fault;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;
use netsplit_words as words;

/// The greatest number of links in use that are drawn.
const LINKS_MAX: usize = 40;
/// The part of a cut link's length at which its bar stands.
const BAR_AT: f64 = 0.8;

pub(super) struct Network {
    /// The sides of the partition, or of the one that the user is drawing.
    sides: Vec<Vec<NodeId>>,
    /// The faulty links that Paxos uses, except those that the sides explain.
    faults: Vec<LinkView>,
}

impl Network {
    pub(super) fn new(frame: &Frame<'_>) -> Network {
        let mut network = Network { sides: frame.actors().sides(frame.run), faults: Vec::new() };
        let is_proposer = |node: NodeId| node.0 >= frame.config.servers();
        let links = if frame.nodes.len() <= FEW { faulty_links(frame.run) } else { frame.run.links_beside_cuts() };
        let mut faults = shared_fault::remove(frame.run, links);
        faults.retain(|link| {
            is_proposer(link.from) != is_proposer(link.to) && !(link.cut && network.separates(link.from, link.to))
        });
        network.faults = faults;
        network
    }

    fn separates(&self, one: NodeId, other: NodeId) -> bool {
        let side = |node| self.sides.iter().position(|side| side.contains(&node));
        side(one).zip(side(other)).is_some_and(|(one, other)| one != other)
    }

    pub(super) fn draw(&self, sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, layout: &Layout) {
        self.panels(frame, layout).into_iter().for_each(|(side, area)| sheet.tint_side(area, side));
        self.draw_links_in_use(sheet, frame, story, layout);
        for link in self.faults.iter().take(10 * LINKS_MAX) {
            // A link that is cut both ways is one line, whose bar stands in front of the acceptor.
            let is_severed = link.cut && self.faults.iter().any(|back| back.cut && (back.from, back.to) == (link.to, link.from));
            if is_severed && link.from < link.to {
                continue;
            }
            let object = Selectable::Link(link.from, link.to);
            let (from, to) = layout.ends(link.from, link.to, if is_severed { 0.0 } else { 2.0 });
            let (role, width) = frame.actors().highlight(|| object.id()).unwrap_or((Role::Line, 1.0));
            let strength = if frame.is_down(link.from) || frame.is_down(link.to) { 0.3 } else { 0.8 };
            let line = Shape::line(from, to).stroked(role, width, Dash::Dashed).faded(strength);
            sheet.push(frame.actors().named(line, object, || words::link_label(frame.options.lang, link, &frame.names)));
            if link.cut {
                let (at, across, arm) =
                    (from.towards(to, BAR_AT), from.direction(to).right(), (layout.table.top / 36.0).min(7.0));
                sheet.push(Shape::line(at.along(across, -arm), at.along(across, arm)).outlined(Role::Ink, 2.5).faded(strength));
            }
        }
    }

    /// Draws a hairline to each acceptor that has answered a proposer's latest ballot, and under each message. Before the first
    /// ballot, it draws all links.
    fn draw_links_in_use(&self, sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, layout: &Layout) {
        if usize::from(frame.config.clients) * usize::from(frame.config.servers()) > LINKS_MAX {
            return;
        }
        for proposer in frame.shown_proposers() {
            let latest = story.rows.iter().filter(|row| row.attempt.proposer == proposer).max_by_key(|row| row.number);
            for server in (0..frame.config.servers()).map(NodeId) {
                let joins = |from, to| [(from, to), (to, from)].contains(&(server, proposer));
                let has_answered =
                    latest.is_some_and(|row| row.attempt.promise(server).is_some() || row.voters().contains(server));
                let is_used =
                    story.rows.is_empty() || has_answered || frame.messages.iter().any(|message| joins(message.from, message.to));
                if !is_used || self.separates(server, proposer) || self.faults.iter().any(|link| joins(link.from, link.to)) {
                    continue;
                }
                let (object, (from, to)) = (Selectable::Link(server, proposer), layout.ends(proposer, server, 0.0));
                let line = match frame.actors().highlight(|| object.id()) {
                    Some((role, width)) => Shape::line(from, to).outlined(role, width),
                    None => {
                        Shape::line(from, to).outlined(Role::Line, 1.0).faded(if frame.is_down(proposer) { 0.25 } else { 0.5 })
                    }
                };
                sheet.push(
                    frame
                        .actors()
                        .named(line, object, || words::healthy_link(frame.options.lang, server, proposer, &frame.names)),
                );
            }
        }
    }

    /// A panel around each proposer and around neighboring servers of one side, with the number of the side.
    fn panels(&self, frame: &Frame<'_>, layout: &Layout) -> Vec<(usize, Area)> {
        let around = |node: NodeId| {
            let place = layout.nodes[node.index()];
            let room = (place.radius * 0.2).max(3.0);
            let half_width = if node.0 < frame.config.servers() { layout.column * 0.46 } else { place.radius + room };
            Area::around(place.center.by(0.0, 2.0), half_width, place.radius + room + 2.0)
        };
        let mut panels = Vec::new();
        for (side, nodes) in self.sides.iter().enumerate() {
            let (servers, proposers): (Vec<NodeId>, Vec<NodeId>) = nodes.iter().partition(|node| node.0 < frame.config.servers());
            panels.extend(runs(servers).into_iter().map(|(first, last)| (side, around(first).union(around(last)))));
            panels.extend(proposers.into_iter().map(|proposer| (side, around(proposer))));
        }
        panels
    }

    /// Names the sides, and each kind of fault once.
    pub(super) fn label(&self, sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout) {
        let lang = frame.options.lang;
        for (side, area) in self.panels(frame, layout) {
            let (above, below) = (area.top - 8.0, area.bottom() + 12.0);
            let places = match area.top > layout.cards.first().map_or(0.0, |card| card.middle().y) {
                true => [
                    (area.left + 2.0, above, Anchor::Start),
                    (area.right() - 2.0, above, Anchor::End),
                    (area.middle().x, above, Anchor::Middle),
                ],
                // Between two close proposers, the label could mean either.
                false if layout.is_narrow => continue,
                false => [
                    (area.left - 3.0, area.bottom() - 8.0, Anchor::End),
                    (area.right() + 3.0, area.bottom() - 8.0, Anchor::Start),
                    (area.middle().x, below, Anchor::Middle),
                ],
            };
            let label = Label::new(words::side_letter(lang, side), 12.0, Role::Ink).bold();
            sheet.label(&label, &places.map(|(x, y, anchor)| (Point::new(x, y), anchor)));
        }
        let mut written: Vec<String> = Vec::new();
        let is_in_use = |link: &&LinkView| !frame.is_down(link.from) && !frame.is_down(link.to);
        for link in self.faults.iter().rev().filter(is_in_use).take(LINKS_MAX) {
            let (fault, (from, to)) = (words::link_fault(lang, link, &frame.names), layout.ends(link.from, link.to, 2.0));
            let parts = if link.cut { [0.7, 0.62, 0.5] } else { [0.5, 0.35, 0.65] };
            let places = parts.map(|part| (from.towards(to, part), Anchor::Middle));
            if !written.contains(&fault) && sheet.label(&Label::new(&fault, 12.0, Role::Muted), &places).is_some() {
                written.push(fault);
            }
        }
    }

    /// The sides for screen readers.
    pub(super) fn sentences(&self, frame: &Frame<'_>) -> Vec<String> {
        self.sides.iter().enumerate().map(|(side, nodes)| words::side(frame.options.lang, side, nodes, &frame.names)).collect()
    }
}
