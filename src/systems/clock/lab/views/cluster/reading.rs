//! A clock as a row of cells, and the run that it is read from.

use super::{logical, other_modes, wall};
use crate::Clocks;
use crate::core::config::Config;
use crate::core::message::Message;
use crate::core::node::Node;
use crate::journal::event_log::EventLog;
use netsplit_base::{EventId, LocalTime, NodeId};
use netsplit_contract::inspect::NodeStatus;
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::scene::Role;
use netsplit_drawing::text::joined;
use netsplit_sim::World;
use netsplit_toolkit::ViewInput;

/// The most messages that show their stamps. More would hide each other.
const STAMPS_MAX: usize = 24;

/// A server's clock at the cursor. It is empty while the server is down.
#[derive(Default)]
pub(super) struct Reading {
    pub(super) cells: Vec<Cell>,
    /// Further facts, the most important one first.
    pub(super) remarks: Vec<String>,
    /// What a screen reader says before the cells. May be empty.
    pub(super) summary: String,
}

/// One number of a clock or a stamp.
#[derive(Clone)]
pub(super) struct Cell {
    pub(super) text: String,
    pub(super) hue: Role,
    /// Whether the server counts here itself.
    pub(super) is_own: bool,
    /// Whether a message has just raised it.
    pub(super) is_raised: bool,
    /// What it counts, such as `S2` or `counter`. It stands below a cell that has no note.
    pub(super) name: String,
    /// The wordings of the words below it, longest first.
    pub(super) notes: Vec<String>,
}

/// A run at the cursor.
pub(super) struct Reader<'a> {
    pub(super) view_input: ViewInput<'a>,
    pub(super) world: &'a World<Clocks>,
    pub(super) config: &'a Config,
    pub(super) log: &'a EventLog,
    pub(super) now_us: u64,
}

pub(crate) fn hue(server: NodeId) -> Role {
    Role::epoch(u64::from(server.0) + 1)
}

impl Reading {
    pub(super) fn of(cells: Vec<Cell>) -> Reading {
        Reading { cells, ..Reading::default() }
    }

    pub(super) fn spoken(&self) -> String {
        let mut parts = vec![self.summary.clone()];
        for cell in &self.cells {
            let value = joined([&cell.name, &cell.text], ": ");
            parts.push(match cell.notes.first() {
                Some(note) => format!("{value} ({})", note.trim_start_matches(&format!("{}, ", cell.name))),
                None => value,
            });
        }
        joined(parts.iter().chain(&self.remarks), ", ")
    }
}

impl Cell {
    /// A pale cell in a server's hue.
    pub(super) fn new(name: String, text: String, server: NodeId) -> Cell {
        Cell { text, hue: hue(server), is_own: false, is_raised: false, name, notes: Vec::new() }
    }

    /// A solid cell.
    pub(super) fn own(name: String, text: String, server: NodeId) -> Cell {
        Cell { is_own: true, ..Cell::new(name, text, server) }
    }
}

impl ViewFrame for Reader<'_> {
    const WORDS: &'static str = "clock.cluster.";

    fn actors(&self) -> Actors<'_> {
        self.view_input.actors()
    }
}

impl<'a> Reader<'a> {
    pub(super) fn of(view_input: ViewInput<'a>) -> Option<Reader<'a>> {
        let live = CheckedWorld::<Clocks>::of(view_input.run)?;
        let world = live.world();
        let now_us = view_input.run.now_us().max(view_input.now_us as u64);
        Some(Reader { view_input, world, config: &world.deployment().config, log: live.checks().event_log(), now_us })
    }

    pub(super) fn servers(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.config.servers).map(NodeId)
    }

    pub(super) fn uses_wall_clocks(&self) -> bool {
        self.world.deployment().uses_wall_clocks()
    }

    pub(super) fn is_up(&self, node: NodeId) -> bool {
        !matches!(self.view_input.run.status(node), Some(NodeStatus::Crashed | NodeStatus::NotStarted))
    }

    pub(super) fn local_time(&self, node: NodeId) -> LocalTime {
        self.world.kernel().node(node).map_or(LocalTime::default(), |state| state.clock.read(self.now_us))
    }

    pub(super) fn server(&self, id: NodeId) -> Reading {
        match self.world.core(id) {
            _ if !self.is_up(id) => Reading::default(),
            Node::Process(_) if self.uses_wall_clocks() => wall::process(self, id),
            Node::Process(process) => logical::process(self, id, process),
            Node::Broadcaster(process) => other_modes::broadcaster(self, id, process),
            Node::Replica(replica) => other_modes::replica(self, id, replica),
            Node::TrueTime(server) => other_modes::truetime(self, id, server),
            Node::Time(server) => other_modes::synchronized(self, id, server),
            Node::Client(_) => Reading::default(),
        }
    }

    pub(super) fn stamps_in_flight(&self) -> Vec<(EventId, Vec<Cell>)> {
        let mut stamps = Vec::new();
        let moving = self.world.kernel().flights().filter(|(_, flight)| flight.due_us >= self.now_us && !flight.held);
        for (slot, flight) in moving.take(STAMPS_MAX) {
            let sender = flight.id.place().node();
            let cells = match self.world.payload(slot) {
                Some(Message::Event { .. }) if self.uses_wall_clocks() => Vec::from_iter(wall::stamp(self, flight.cause)),
                Some(Message::Event { stamp, .. } | Message::Share { stamp, .. } | Message::Leave { stamp, .. }) => {
                    logical::cells(self, sender, stamp)
                }
                Some(message) => other_modes::stamp(self, sender, message),
                None => Vec::new(),
            };
            if !cells.is_empty() {
                stamps.push((flight.id, cells));
            }
        }
        stamps
    }

    /// The entry for `source` in a vector of `owner`.
    pub(super) fn entry(&self, owner: NodeId, source: NodeId, text: String) -> Cell {
        Cell { is_own: source == owner, ..Cell::new(self.name(source), text, source) }
    }

    /// Marks the entry of a vector as raised. It keeps its name, because a vector cannot be read without those.
    pub(super) fn mark_entry_raised(&self, cell: &mut Cell, before: &str) {
        cell.is_raised = true;
        cell.notes = vec![self.say("raised.entry", &[("name", &cell.name), ("before", before)])];
    }

    pub(super) fn mark_raised(&self, cell: &mut Cell, before: &str) {
        cell.is_raised = true;
        cell.notes = ["raised", "raised.short"].map(|key| self.say(key, &[("before", before)])).into();
        cell.notes.push("↑".to_owned());
    }
}
