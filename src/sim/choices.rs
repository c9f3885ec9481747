//! Deprecated: the choices of a hand-written search, which are every enabled item, and faults within budgets. Use
//! `search::Explorer`.
//!
//! A search draws nothing at random. Delays are minimal and do not matter, because any message in flight may arrive next and any
//! armed timer may fire. Loss, duplication, crashes and torn tails are separate choices, each with a budget per run. Executing
//! an item sets `now = max(now, due)`, so no timer fires early and items due earlier are late, as in a slow network. (A user's
//! choice runs *now* instead, so that everything outside its causal cone keeps its time.) The world's single step function
//! executes them all.

use super::kernel::Process;
use super::plan::{Action, MessageAct, Refusal};
use super::trace::{Event, Sink};
use super::world::{Deployment, World};
use netsplit_base::ids::PlaceKind;
use netsplit_base::{EventId, NodeId, encode_fields};

/// How many faults of each kind a search may still choose.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Budgets {
    /// How many messages may be lost.
    pub losses: u32,
    /// How many messages may be duplicated.
    pub duplicates: u32,
    /// How many crashes may happen. Each loses all unsynced writes.
    pub crashes: u32,
    /// How many of the crashes may leave a torn record.
    pub torn_tails: u32,
}

encode_fields!(Budgets { losses, duplicates, crashes, torn_tails });

/// One possible next step of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Choice {
    /// An enabled item: a delivery, a timer, a write's completion, an operation, a planned action.
    Item(EventId),
    /// A message in flight is lost.
    Lose(EventId),
    /// A message in flight gets a second copy.
    Duplicate(EventId),
    /// A node crashes.
    Crash {
        /// The node to crash.
        node: NodeId,
        /// Whether the first unsynced write leaves a torn record.
        torn: bool,
    },
    /// A node that is down starts again, with its disk.
    Restart(NodeId),
}

impl<D: Deployment> World<D> {
    /// Prepares the world for a search: random draws stop, and faults become choices within `budgets`.
    #[deprecated(note = "use `search::Explorer`")]
    pub fn begin_search(&mut self, budgets: Budgets) {
        self.stop_drawing();
        self.set_budgets(Some(budgets));
    }

    /// All possible next steps, in a fixed order. Outside a search they include no faults.
    #[deprecated(note = "use `search::Explorer`")]
    pub fn choices(&self) -> Vec<Choice> {
        let items: Vec<EventId> = self.kernel().enabled().into_iter().map(|(_, id)| id).collect();
        let mut choices: Vec<Choice> = items.iter().copied().map(Choice::Item).collect();
        let Some(left) = self.budgets() else { return choices };
        let messages = || self.kernel().flights().map(|(_, flight)| flight.id);
        if left.losses > 0 {
            choices.extend(messages().map(Choice::Lose));
        }
        if left.duplicates > 0 {
            choices.extend(messages().filter(|id| id.place().kind() == PlaceKind::Link).map(Choice::Duplicate));
        }
        for node in (0..self.hosts().len() as u16).map(NodeId) {
            match self.process(node) {
                Process::Crashed if self.has_started(node) => choices.push(Choice::Restart(node)),
                Process::Running | Process::Paused if left.crashes > 0 => {
                    choices.push(Choice::Crash { node, torn: false });
                    if left.torn_tails > 0 && self.hosts()[node.index()].disk.pending().len() > 0 {
                        choices.push(Choice::Crash { node, torn: true });
                    }
                }
                _ => {}
            }
        }
        choices.sort_unstable();
        choices
    }

    /// Executes a choice. A choice that is not enabled or exceeds its budget is refused and changes nothing.
    #[deprecated(note = "use `search::Explorer`")]
    pub fn take(&mut self, choice: Choice, sink: &mut (impl Sink + ?Sized)) -> Result<Event, Refusal> {
        let mut left = self.budgets().unwrap_or_default();
        let spend = |budget: &mut u32| match budget.checked_sub(1) {
            Some(rest) => {
                *budget = rest;
                Ok(())
            }
            None => Err(Refusal::NothingToDo("budget-spent")),
        };
        let n = self.kernel().executed() as u32;
        let event = match choice {
            Choice::Item(id) => return self.choose_in_time(id, sink),
            Choice::Restart(node) => return self.act(n, &Action::Restart { node, empty: false }, sink),
            Choice::Lose(message) => {
                spend(&mut left.losses)?;
                self.lose_now(message, sink)?
            }
            Choice::Duplicate(message) => {
                spend(&mut left.duplicates)?;
                self.act(n, &Action::Message { message, act: MessageAct::Duplicate }, sink)?
            }
            Choice::Crash { node, torn } => {
                spend(&mut left.crashes)?;
                if torn {
                    spend(&mut left.torn_tails)?;
                }
                let tears = torn && self.hosts().get(node.index()).is_some_and(|host| host.disk.pending().len() > 0);
                let event = self.act(n, &Action::Crash(node), sink)?;
                if tears {
                    self.tear(node);
                }
                event
            }
        };
        self.set_budgets(Some(left));
        Ok(event)
    }
}
