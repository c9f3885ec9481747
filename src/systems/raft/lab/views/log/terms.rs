//! Logs that span more terms than there are hues, drawn as in figure 7 of the paper: an entry is the number of its term.
//!
//! Marks compare each log with that of the leader or candidate. A deleted entry stays beside the one that replaced it.

use super::facts::needs_grid;
use super::grid::is_shaded;
use super::takeover::Takeover;
use crate::core::{Index, Message, Server};
use crate::{Raft, members};
use netsplit_contract::inspect::{NodeStatus, NodeView};
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::{Label, fitting};
use netsplit_drawing::layout::NARROW;
use netsplit_drawing::scene::{Anchor, Dash, Role, Scene};
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_sim::World;
use netsplit_toolkit::ViewInput;
use netsplit_toolkit::replicated::log_grid::entry::{EntryBox, EntryStyle};
use netsplit_toolkit::replicated::log_grid::triangle;
use netsplit_words as words;

/// The number of hues for terms.
const HUES: u64 = 4;
const COLUMNS: Index = 12;
/// The heights of the indexes, of a line of the legend and of the lowest row, pixels.
const HEAD: f64 = 22.0;
const LINE: f64 = 19.0;
const ROW_MIN: f64 = 22.0;
/// The least height of a cell with two numbers above each other.
const STACKED_MIN: f64 = 30.0;
/// The least width of a cell with two numbers side by side, and the width of a deleted entry without its number.
const PAIRED_MIN: f64 = 26.0;
const STUB: f64 = 5.0;

/// How an entry relates to the leader's log.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Relation {
    Same,
    Conflicting,
    Copied,
}

struct Frame<'a> {
    input: &'a ViewInput<'a>,
    world: &'a World<Raft>,
    /// The server with whose log the others are compared.
    reference: &'a Server,
    takeover: Option<Takeover<'a>>,
    /// The first server's first entry, with the gap around it.
    first: Area,
}

impl ViewFrame for Frame<'_> {
    const WORDS: &'static str = "raft.terms.";

    fn actors(&self) -> Actors<'_> {
        self.input.actors()
    }
}

/// `None` if hues can tell the terms apart, or the logs do not fit. Ids: `node:0`, `entry:0:5`, `deleted:0:5:2` and `repair:0`.
pub(super) fn draw(input: &ViewInput<'_>) -> Option<Scene> {
    let frame = Frame::of(input)?;
    let mut sheet = Sheet::new(input.options);
    for index in 1..=COLUMNS {
        let x = frame.cell(frame.reference, index).middle().x;
        sheet.write(&Label::new(index.to_string(), 12.0, Role::Muted), Point::new(x, HEAD / 2.0), Anchor::Middle);
    }
    let heading = Label::new(words::word(frame.lang(), "log.live.entry"), 12.0, Role::Muted);
    sheet.write(&heading, Point::new(6.0, HEAD / 2.0), Anchor::Start);
    for (server, node) in members::servers(frame.world).zip(&input.run.brief_nodes()) {
        frame.draw_name(&mut sheet, server, node);
        frame.draw_entries(&mut sheet, server);
        frame.draw_repair(&mut sheet, server);
    }
    frame.draw_legend(&mut sheet);
    Some(sheet.finish(words::log_label(frame.lang(), input.run.cluster().servers.into(), 1, COLUMNS)))
}

impl<'a> Frame<'a> {
    fn of(input: &'a ViewInput<'a>) -> Option<Frame<'a>> {
        let checked = CheckedWorld::<Raft>::of(input.run)?;
        let world = checked.world();
        let is_short = checked.checks().entries(input.run.executed()).is_some();
        if is_short || input.past.attention().is_live || needs_grid(world) || !members::servers(world).all(fits) {
            return None;
        }
        let freshest = members::servers(world).max_by_key(|server| (server.log().last_term(), server.log().last_index()))?;
        let is_narrow = input.options.width < NARROW;
        let legend = if is_narrow { 3.0 * LINE } else { LINE + 6.0 };
        let height = ((input.options.height - HEAD - legend) / f64::from(input.run.cluster().servers)).min(72.0).floor();
        if freshest.log().last_term() <= HUES || height < ROW_MIN {
            return None;
        }
        let left = if is_narrow { 70.0 } else { 104.0 };
        let remarks = if is_narrow { 2.0 } else { input.options.width * 0.18 };
        let width = ((input.options.width - left - remarks) / COLUMNS as f64).floor();
        let reference = members::contender(world).unwrap_or(freshest);
        Some(Frame {
            input,
            world,
            reference,
            takeover: Takeover::of(world, input.past),
            first: Area { left, top: HEAD, width, height },
        })
    }

    fn cell(&self, server: &Server, index: Index) -> Area {
        let left = self.first.left + self.first.width * (index - 1) as f64;
        let top = self.first.top + self.first.height * f64::from(server.id().0);
        Area { left, top, ..self.first }.inset((self.first.width.min(self.first.height) / 14.0).floor())
    }

    fn draw_name(&self, sheet: &mut Sheet, server: &Server, node: &NodeView) {
        let lang = self.lang();
        let area = Area { left: 4.0, width: self.first.left - 6.0, ..self.cell(server, 1) };
        let role =
            if node.status == NodeStatus::Running { words::word(lang, node.role.key) } else { words::status(lang, node.status) };
        let name = Label::new(self.name(node.id), 14.0, Role::Ink).bold();
        let titled = name.clone().line(role, 12.0, Role::Muted);
        let mut wordings = Vec::new();
        if node.id == self.reference.id() {
            let both = Label::new(format!("{} {role}", self.name(node.id)), 12.0, Role::Ink).bold();
            wordings.push(both.clone().line(words::epoch(lang, "raft", server.term()), 12.0, Role::Ink));
            wordings.push(both);
        }
        wordings.push(titled);
        let label = fitting(wordings, area.width, self.first.height).unwrap_or(name);
        sheet.write(&label, Point::new(6.0, area.middle().y), Anchor::Start);
        self.actors().select_box(
            sheet,
            area,
            || format!("node:{}", node.id.0),
            || words::node_label(lang, node, &self.input.names),
        );
    }

    fn draw_entries(&self, sheet: &mut Sheet, server: &Server) {
        let node = server.id();
        let entries = self.input.run.log(node, 1, COLUMNS);
        for index in 1..=COLUMNS {
            let mut cell = self.cell(server, index);
            if let Some(term) = self.takeover.as_ref().and_then(|takeover| takeover.deleted_term(server, index)) {
                let (old, new) = self.draw_deleted(sheet, term, cell);
                let sentence = || {
                    let [name, n, term] = [self.name(node), index.to_string(), words::epoch(self.lang(), "raft", term)];
                    words::format(self.lang(), "log.live.deleted.label", &[("node", &name), ("n", &n), ("command", &term)])
                };
                sheet.describe(old, || format!("deleted:{}:{index}:{term}", node.0), sentence);
                cell = new;
            }
            let Some(entry) = entries.iter().find(|entry| entry.index == index) else { continue };
            let is_shaded = is_shaded(server.log(), index);
            EntryBox { command: "", is_shaded, ..EntryBox::of(entry) }.draw(sheet, self.actors(), cell);
            draw_relation(sheet, cell, self.relation(server, index));
            let sentence = || words::entry_label(self.lang(), node, entry, &self.input.names);
            self.actors().select_box(sheet, cell, || format!("entry:{}:{index}", node.0), sentence);
        }
    }

    /// Draws a deleted entry into a part of its cell, and returns that part and the rest. A small cell has room for only a stub.
    fn draw_deleted(&self, sheet: &mut Sheet, term: u64, cell: Area) -> (Area, Area) {
        let (old, new) = if cell.height >= cell.width.max(STACKED_MIN) {
            cell.split_top(cell.height / 2.0)
        } else if cell.width >= PAIRED_MIN {
            cell.split_left(cell.width / 2.0)
        } else {
            let (stub, rest) = cell.split_left(STUB);
            sheet.push(rounded(stub, 2.0).stroked(Role::epoch(term), 1.0, Dash::Dashed));
            return (stub, rest);
        };
        EntryBox::new("", term, EntryStyle::Deleted).draw(sheet, self.actors(), old);
        (old, new)
    }

    fn relation(&self, server: &Server, index: Index) -> Relation {
        if server.log().get(index) != self.reference.log().get(index) {
            Relation::Conflicting
        } else if self.takeover.as_ref().is_some_and(|takeover| takeover.is_copied(server, index)) {
            Relation::Copied
        } else {
            Relation::Same
        }
    }

    /// Shows how far a log's repair is: the leader's next index, the two entries whose comparison failed, or the result.
    fn draw_repair(&self, sheet: &mut Sheet, server: &Server) {
        if let Some(next) = self.next_index(server) {
            let cell = self.cell(server, next);
            sheet.push(triangle(Point::new(cell.left, cell.bottom() + 2.0), Role::Paper));
        }
        let texts = if let Some(index) = self.rejected_index(server) {
            for owner in [server, self.reference] {
                sheet.push(rounded(self.cell(owner, index), 6.0).outlined(Role::Ink, 3.0));
            }
            [self.numbered("rejects", index + 1), self.word("rejects.short")]
        } else if let Some(repair) = self.takeover.as_ref().and_then(|takeover| takeover.repair(server, self.lang())) {
            repair.texts
        } else {
            return;
        };
        let cell = self.cell(server, COLUMNS + 1);
        let labels = texts.iter().map(|text| Label::new(text, 14.0, Role::Ink).bold());
        let label = Label::first_within(labels, self.input.options.width - cell.left - 2.0);
        for shape in label.shapes(Point::new(cell.left, cell.middle().y), Anchor::Start) {
            sheet.push(shape.named(format!("repair:{}", server.id().0), texts[0].clone()));
        }
    }

    /// The index from which the leader sends to a follower that it knows to be in need of repair.
    fn next_index(&self, server: &Server) -> Option<Index> {
        let next = self.reference.progress(server.id())?.next_index;
        if (1..self.reference.log().last_index()).contains(&next) { Some(next) } else { None }
    }

    /// The index at which a server found no match, while its rejection is in flight.
    fn rejected_index(&self, server: &Server) -> Option<Index> {
        let mut sent = self.world.kernel().flights().filter(|(_, flight)| flight.envelope.from == server.id());
        sent.find_map(|(slot, _)| match self.world.payload(slot)? {
            Message::AppendEntriesRejected { prev_index: index @ 1..=COLUMNS, .. } => Some(*index),
            _ => None,
        })
    }

    /// Explains the marks that the picture has, so that it does not give away what will happen.
    fn draw_legend(&self, sheet: &mut Sheet) {
        const MARK: f64 = 19.0;
        let name = self.name(self.reference.id());
        let mut items = vec![(Some(Relation::Conflicting), "conflicting")];
        if let Some(takeover) = &self.takeover
            && members::servers(self.world).any(|server| takeover.is_copied(server, COLUMNS))
        {
            items.push((Some(Relation::Copied), "copied"));
        }
        if members::servers(self.world).any(|server| self.next_index(server).is_some()) {
            items.push((None, "next"));
        }
        let mut at = Point::new(6.0, HEAD + self.first.height * f64::from(self.input.run.cluster().servers) + 13.0);
        for (relation, key) in items {
            let label = Label::new(self.say(key, &[("node", &name)]), 12.0, Role::Ink);
            if at.x + MARK + label.width() > self.input.options.width {
                at = Point::new(6.0, at.y + LINE);
            }
            if sheet.label(&label, &[(at.by(MARK, 0.0), Anchor::Start)]).is_none() {
                return;
            }
            match relation {
                Some(relation) => draw_relation(sheet, Area::around(at.by(7.0, 0.0), 6.0, 6.0), relation),
                None => sheet.push(triangle(at.by(7.0, 3.0), Role::Paper)),
            }
            at.x += label.width() + 2.0 * MARK;
        }
    }
}

/// Whether a log has only ordinary entries, and few enough for the columns.
fn fits(server: &Server) -> bool {
    server.log().last_index() <= COLUMNS && server.log().snapshot().is_none() && server.membership_index() == 0
}

/// Tints a conflicting entry, and outlines a copied one.
fn draw_relation(sheet: &mut Sheet, area: Area, relation: Relation) {
    match relation {
        Relation::Same => {}
        Relation::Conflicting => sheet.push(rounded(area, 4.0).filled(Role::Violated).faded(0.22)),
        Relation::Copied => sheet.push(rounded(area.inset(-1.0), 5.0).outlined(Role::Ink, 2.0)),
    }
}
