//! The algorithm beside the picture: its lines, and the one that has decided.
//!
//! `lines` lists the pseudocode, `search` finds the event that a line has decided, and `card` puts that decision into words.
//! `column` draws the lines and the card for SVG files and slides.

mod card;
mod column;
mod lines;
mod search;
pub mod texts;

pub use card::DecisionRow;
pub(crate) use column::Column;
pub use lines::{AlgorithmRow, HandlerRow, LineRow};
pub use search::UseRow;

use crate::narrator::Caption;
use crate::playground::famous_failures::FamousFailures;
use crate::run::OpenRun;
use netsplit_base::{Level, NodeId};
use netsplit_contract::fields::FieldMeaning;
use netsplit_drawing::scene::Role;
use netsplit_scenario::lesson::node_named;
use netsplit_scenario::measure::split_run;
use netsplit_timeline::decisions::Reported;
use netsplit_toolkit::algorithm::{Line, Listing};
use netsplit_toolkit::lanes;
use serde::Deserialize;

/// How many of the latest protocol events are searched for one of a selected node.
const NODE_EVENTS_MAX: usize = 2_000;

/// The decision that the reader wants to see.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum Followed {
    /// That of the caption's event or violation. At the end of a famous failure, it is the one that decided the outcome.
    Caption,
    /// That of the event with this index.
    Event(u64),
    /// The latest one of a node.
    Node(NodeId),
    /// The latest use of a line, by an event with an index of at least `from`.
    Line { id: String, from: u64 },
    /// The broken line behind the violation of this property.
    Violation(String),
}

/// The color of a node at the cursor: that of its entry in logical clocks, or of its epoch, or else the first hue.
pub(crate) fn hue_of(run: &OpenRun, node: NodeId) -> Role {
    if run.session().run().info().has_field_meaning(FieldMeaning::Clock) {
        return lanes::hue(node.0);
    }
    let epoch = run.session().run().node(node).and_then(|view| view.epoch);
    Role::epoch(epoch.unwrap_or_default().max(1))
}

/// Reads the algorithm of the focused run at the cursor. It keeps nothing, so it is right after every seek and undo.
pub struct AlgorithmReader<'a> {
    run: &'a OpenRun,
    caption: &'a Caption,
    is_playing: bool,
    listing: Listing,
}

impl<'a> AlgorithmReader<'a> {
    pub(crate) fn new(run: &'a OpenRun, caption: &'a Caption, is_playing: bool) -> AlgorithmReader<'a> {
        AlgorithmReader { run, caption, is_playing, listing: Listing::of(&run.plans()[run.focus().index()]) }
    }

    /// The card of a decision; `None` if there is no such event before the cursor, or if the answers are hidden.
    pub fn decision(&self, followed: &Followed) -> Option<DecisionRow> {
        if self.run.hides_answers() {
            return None;
        }
        match followed {
            Followed::Caption => self.of_caption(),
            Followed::Event(n) => self.of_event(*n),
            Followed::Node(node) => self.of_node(*node),
            Followed::Line { id, from } => self.of_line(self.listing.algorithm.line(id)?, *from),
            Followed::Violation(property) => self.of_violation(property),
        }
    }

    fn of_caption(&self) -> Option<DecisionRow> {
        if let Some(row) = self.of_famous_failure() {
            return Some(row);
        }
        if let Some(row) = self.caption.verdict.as_ref().and_then(|verdict| self.of_violation(verdict.property)) {
            return Some(row);
        }
        if let Some(row) = self.caption.event.as_ref().and_then(|event| self.of_event(event.n)) {
            return Some(row);
        }
        if self.run.lesson().is_some() && !self.is_playing {
            return self.of_lesson_stop();
        }
        self.of_paused_event().or_else(|| self.of_event(self.latest(Level::Story, None)?))
    }

    /// A lesson stops at the event that its sentence is about, or a little later, when that event's messages are under way.
    /// An earlier routine event counts only if a timer began it, as with a heartbeat.
    fn of_lesson_stop(&self) -> Option<DecisionRow> {
        let now_us = self.run.session().cursor().moment.at_us;
        let at_stop = self.of_paused_event().filter(|row| row.event.at_us == now_us || row.event.kind == "timer-fired");
        at_stop.or_else(|| self.of_event(self.latest(Level::Protocol, None)?))
    }

    /// The last decision of the deciding line. The node at which the callout points comes first, if it has made one since the
    /// first step.
    fn of_famous_failure(&self) -> Option<DecisionRow> {
        let ended = FamousFailures::of(self.run).ended()?;
        let id = if ended.has_remedy() { format!("{}.remedy", ended.id()) } else { ended.id().to_owned() };
        let (line, kind) = self.listing.deciding(&id)?;
        let is_decisive = |reported: &Reported| reported.notes.iter().any(|note| note.kind.key == kind.key);
        let last = self.last_event(0..self.position(), &is_decisive)?;
        let (_, subject) = split_run(ended.callout(self.run.lang())?.1);
        let Some(node) = node_named(subject, self.run.session().run()) else { return self.card(&last, Some(line)) };
        let began_us = ended.actions.first()?.at.at_us;
        let is_own = |reported: &Reported| reported.event.node() == Some(node) && reported.event.at_us >= began_us;
        let own = self.last_event(0..last.n + 1, &|reported| is_own(reported) && is_decisive(reported));
        self.card(&own.unwrap_or(last), Some(line))
    }

    fn of_event(&self, n: u64) -> Option<DecisionRow> {
        self.card(&self.reported(n)?, None)
    }

    /// The event just before a paused cursor, if a line has decided it.
    fn of_paused_event(&self) -> Option<DecisionRow> {
        if self.is_playing {
            return None;
        }
        self.of_event(self.position().checked_sub(1)?).filter(|row| row.line.is_some())
    }

    fn of_node(&self, node: NodeId) -> Option<DecisionRow> {
        let paused = self.of_paused_event().filter(|row| row.event.node == Some(node));
        paused.or_else(|| self.of_event(self.latest(Level::Protocol, Some(node))?))
    }

    fn of_line(&self, line: &'static Line, from: u64) -> Option<DecisionRow> {
        self.card(&self.latest_use(&[line], from..self.position())?, Some(line))
    }

    /// The last decision that a broken line has changed. Without one, it is the last use of a line that can violate the
    /// property, or else the violating event.
    fn of_violation(&self, property: &str) -> Option<DecisionRow> {
        let n = self.run.session().log().violating_event(self.run.focus(), property).filter(|n| *n < self.position())?;
        let broken = Vec::from_iter(self.listing.algorithm.lines().filter(|line| self.listing.is_broken(line)));
        if broken.is_empty() {
            return self.of_event(n);
        }
        if let Some(row) = self.deviations_card(&self.deviations(n + 1)) {
            return Some(row);
        }
        let suspects = Vec::from_iter(broken.into_iter().filter(|line| self.can_violate(line, property)));
        let used = if suspects.is_empty() { None } else { self.latest_use(&suspects, 0..n + 1) };
        let Some(reported) = used else { return self.of_event(n) };
        self.card(&reported, self.used_among(&suspects, &reported))
    }

    /// Whether a rule that breaks this line in the run is known to violate the property.
    fn can_violate(&self, line: &Line, property: &str) -> bool {
        let mut mutants = self.run.session().run().info().mutants.iter();
        mutants.any(|mutant| mutant.falls == property && line.broken.contains(&mutant.id) && self.listing.is_on(mutant.id))
    }

    /// The index of the focused run's latest event of a level, at any node or at one.
    fn latest(&self, level: Level, node: Option<NodeId>) -> Option<u64> {
        let log = self.run.session().log();
        for n in log.recent(level, NODE_EVENTS_MAX).into_iter().rev() {
            let event = log.event(n)?;
            if event.id.which() == self.run.focus() && node.is_none_or(|node| event.node() == Some(node)) {
                return Some(n);
            }
        }
        None
    }

    fn position(&self) -> u64 {
        self.run.session().cursor().position
    }

    fn system(&self) -> &'static str {
        self.run.row_context().names.system
    }
}
