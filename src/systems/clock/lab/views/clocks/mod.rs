//! The Clocks view: a lane per server with the logical clock at each event, and below it two events compared entry by entry.
//!
//! The compared things are called A and B. In causal broadcast they are messages, and with version vectors they are versions,
//! so each can appear at several events.
//!
//! A run with named events, and any run of processes without its answers, is drawn by `exercise`.
//!
//! In the playground, each process stands at the head of its line (`heads`).
//!
//! Three more views show the same events with one kind of clock each. Their card explains the latest timestamp, unless it compares.

mod arrows;
mod bands;
mod card;
pub(super) mod chips;
mod comparison;
mod diagram;
mod exercise;
mod heads;
mod order_axis;
mod rule;
mod selection;

use crate::Clocks;
use crate::core::Vector;
use crate::core::config::Mode;
use crate::core::stamp::{Actor, Stamp};
use crate::given::events::are_named;
use crate::journal::event_log::{Activity, EventLog, LogEntry, Subject};
use crate::lab::checks::property;
use crate::views::cluster::hue;
use comparison::Comparison;
use netsplit_base::{EventId, NodeId};
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::label::Label;
use netsplit_drawing::layout::NARROW;
use netsplit_drawing::scene::{Anchor, Role, Scene};
use netsplit_drawing::sheet::Sheet;
use netsplit_toolkit::given::Answers;
use netsplit_toolkit::past::Past;
use netsplit_toolkit::{Axis, Tab, View, ViewInput};
use netsplit_words as words;

pub(crate) const VIEW: View = View { id: "clocks", tab: Tab::Second, axis: Axis::CloseUp, draw: |input| draw(input, None) };
pub(crate) const WALL: View =
    View { id: "wall", tab: Tab::Last, axis: Axis::CloseUp, draw: |input| draw(input, Some(ClockKind::Wall)) };
pub(crate) const LAMPORT: View =
    View { id: "lamport", tab: Tab::Last, axis: Axis::CloseUp, draw: |input| draw(input, Some(ClockKind::Lamport)) };
pub(crate) const VECTOR: View =
    View { id: "vector", tab: Tab::Last, axis: Axis::CloseUp, draw: |input| draw(input, Some(ClockKind::Vector)) };

/// The names of the two compared things. The first pair that names no node is used.
const LETTERS: [[&str; 2]; 3] = [["A", "B"], ["X", "Y"], ["α", "β"]];
/// The names of a run's first local events in the views of one clock. Each has a hue of its own.
const LASTING_LETTERS: [&str; 4] = ["A", "B", "C", "D"];
/// The greatest number of events in the picture.
const EVENTS_MAX: usize = 80;
/// The height of a stage below which the card is a strip, pixels.
const LOW: f64 = 280.0;
/// The height of the card as a strip, pixels.
const STRIP: f64 = 50.0;
/// The least height of a lane with a process at its head, pixels.
const HEAD_PITCH_MIN: f64 = 29.0;

/// The clock that is shown, of those that processes carry.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum ClockKind {
    Vector,
    Tree,
    Lamport,
    Hybrid,
    Wall,
}

/// The inputs that all parts of the picture share.
struct Frame<'a> {
    input: &'a ViewInput<'a>,
    run: &'a CheckedWorld<Clocks>,
    log: &'a EventLog,
    /// The clock of a view that shows only one kind.
    only: Option<ClockKind>,
    answers: Answers,
    /// Whether the processes stand at the heads of their lines, as in the playground.
    has_heads: bool,
    /// Whether the reader can select events, and so gets hints on that.
    has_hints: bool,
    /// The names of A and B.
    letters: [&'static str; 2],
    hues: [Role; 2],
    /// A and B with their indexes in the log. There may be fewer.
    compared: Vec<(usize, &'a LogEntry)>,
    /// The events at which a property was violated.
    violations: Vec<EventId>,
    /// Whether the Clock Condition is violated, which only a Lamport or hybrid clock can show.
    prefers_counters: bool,
    /// The entries of the vectors, in the order of their cells.
    actors: Vec<Actor>,
}

pub(crate) fn draw_question(input: &ViewInput<'_>, answers: Answers) -> Option<Scene> {
    Some(draw_frame(&Frame::new(input, None, answers)?, input.past))
}

/// Draws the view.
fn draw(input: &ViewInput<'_>, only: Option<ClockKind>) -> Scene {
    let mut sheet = Sheet::new(input.options);
    let stage = Area { left: 0.0, top: 0.0, width: input.options.width, height: input.options.height };
    let Some(frame) = Frame::new(input, only, Answers::Shown) else {
        let text = words::word(input.options.lang, "clocks.none");
        let label = Label::new("", 12.0, Role::Muted).wrapped(text, 16.0, Role::Muted, stage.width - 24.0, 3);
        sheet.label(&label, &[(stage.middle(), Anchor::Middle)]);
        return sheet.finish(text.to_owned());
    };
    draw_frame(&frame, input.past)
}

fn draw_frame(frame: &Frame<'_>, past: Past<'_>) -> Scene {
    let has_processes = matches!(frame.run.world().deployment().mode(), Mode::Processes(_));
    if frame.only.is_none() && has_processes && (frame.hides_answers() || are_named(frame.run)) {
        return exercise::draw(frame, past);
    }
    let options = frame.input.options;
    let mut sheet = Sheet::new(options);
    let stage = Area { left: 0.0, top: 0.0, width: options.width, height: options.height };
    let (margin, gap) = if frame.is_narrow() || frame.is_low() { (4.0, 0.0) } else { (10.0, 6.0) };
    let card_height = match (frame.is_low(), frame.is_narrow()) {
        (true, _) if frame.has_heads => (stage.height * 0.15).clamp(STRIP, 90.0),
        (true, _) => STRIP,
        (false, true) => 104.0,
        (false, false) => (stage.height * 0.32).clamp(104.0, 200.0),
    };
    let inner = stage.inset(margin);
    let (above, card) = inner.split_top(inner.height - f64::min(card_height, inner.height / 2.0));
    let (lanes, _) = above.split_top(above.height - gap);
    let comparison = Comparison::new(frame);
    if (frame.has_hints || !comparison.rows.is_empty()) && options.shows("card") {
        card::draw(&mut sheet, frame, &comparison, card);
    }
    diagram::draw(&mut sheet, frame, past, &comparison, lanes);
    sheet.finish(format!("{} {}", frame.word("summary"), comparison.spoken(frame)))
}

/// Whether the run is a playground of processes that have room for their clocks. Named events have a picture of their own.
fn has_heads(input: &ViewInput<'_>, run: &CheckedWorld<Clocks>) -> bool {
    let has_processes = matches!(run.world().deployment().mode(), Mode::Processes(_));
    let pitch = (input.options.height - STRIP) / f64::from(input.run.cluster().servers);
    has_processes && run.world().plan().is_playground() && !are_named(run) && pitch >= HEAD_PITCH_MIN
}

fn names_node(input: &ViewInput<'_>, letters: [&str; 2]) -> bool {
    letters.iter().any(|letter| input.names.nodes.node(letter).is_some())
}

/// The letters of two local events as indexes of [`LASTING_LETTERS`], so that an event keeps its letter in the next comparison.
fn lasting_letters(input: &ViewInput<'_>, log: &EventLog, compared: &[(usize, &LogEntry)]) -> Option<[usize; 2]> {
    let [(first, _), (second, _)] = compared else { return None };
    let rank = |index: usize| {
        let local = log.since(0).filter(|(_, entry)| entry.activity == Activity::Local);
        local.take(LASTING_LETTERS.len()).position(|(other, _)| other == index)
    };
    let ranks = [rank(*first)?, rank(*second)?];
    if names_node(input, ranks.map(|rank| LASTING_LETTERS[rank])) { None } else { Some(ranks) }
}

impl ViewFrame for Frame<'_> {
    const WORDS: &'static str = "clocks.";

    fn actors(&self) -> Actors<'_> {
        self.input.actors()
    }
}

impl<'a> Frame<'a> {
    /// The frame of a run with logical clocks; `None` for any other run.
    fn new(input: &'a ViewInput<'a>, only: Option<ClockKind>, answers: Answers) -> Option<Frame<'a>> {
        let run = CheckedWorld::<Clocks>::of(input.run)?;
        if matches!(run.world().deployment().mode(), Mode::TrueTime | Mode::Sync) {
            return None;
        }
        let log = run.checks().event_log();
        let verdicts =
            if input.run.violation_count() > 0 && answers == Answers::Shown { input.run.verdicts() } else { Vec::new() };
        let evidence: Vec<_> = verdicts.iter().filter_map(|verdict| verdict.evidence.as_ref()).collect();
        let action_us = input.past.attention().latest_us().filter(|_| run.world().plan().is_playground() && evidence.is_empty());
        let selected = input.options.selected.as_deref();
        let has_heads = only.is_none() && answers == Answers::Shown && has_heads(input, run);
        let mut compared = if has_heads && evidence.is_empty() {
            let is_quiet = input.past.attention().speed == 0.0 && run.world().deployment().config.every_us_max == 0;
            selection::in_playground(log, selected, is_quiet)
        } else {
            selection::compared(log, selected, action_us, &evidence)
        };
        let explains_rule = only.is_some() && selected.is_none() && !selection::is_new_local_pair(log, &compared);
        if explains_rule || answers == Answers::Hidden {
            compared.clear();
        }
        let lasting = if only.is_some() { lasting_letters(input, log, &compared) } else { None };
        let mut hues = lasting.unwrap_or([0, 1]).map(|rank| Role::epoch(rank as u64 + 1));
        if has_heads {
            for (letter, (_, entry)) in compared.iter().enumerate() {
                hues[letter] = hue(entry.node);
            }
        }
        let mut entries = Vector::new();
        (0..input.run.cluster().servers).for_each(|node| entries.set(Actor { node: NodeId(node), incarnation: 0 }, 1));
        for (_, entry) in log.since(log.indexes().end.saturating_sub(EVENTS_MAX)).chain(compared.iter().copied()) {
            if let Subject::Event { actor, stamp: Stamp { vector: Some(vector), .. }, .. } = &entry.subject {
                let restarted = vector.iter().map(|(actor, _)| actor).chain([actor]).filter(|actor| actor.incarnation > 0);
                restarted.for_each(|actor| entries.set(*actor, 1));
            }
        }
        Some(Frame {
            input,
            run,
            log,
            only,
            has_heads,
            has_hints: !input.past.attention().is_still,
            answers,
            letters: match lasting {
                Some(ranks) => ranks.map(|rank| LASTING_LETTERS[rank]),
                None => LETTERS.into_iter().find(|pair| !names_node(input, *pair)).unwrap_or(LETTERS[0]),
            },
            hues,
            compared,
            violations: evidence.iter().filter_map(|evidence| evidence.event).collect(),
            prefers_counters: verdicts
                .iter()
                .any(|verdict| verdict.property == property::ClockCondition && verdict.evidence.is_some()),
            actors: entries.iter().map(|(actor, _)| *actor).collect(),
        })
    }

    fn hides_answers(&self) -> bool {
        self.answers == Answers::Hidden
    }

    /// A process's name, with a prime for each restart.
    fn actor_name(&self, actor: Actor) -> String {
        self.name(actor.node) + &"'".repeat(actor.incarnation.min(3) as usize)
    }

    fn is_narrow(&self) -> bool {
        self.input.options.width < NARROW
    }

    /// Whether the card has to do without headings and signs, so that the lanes keep their room.
    fn is_low(&self) -> bool {
        self.has_heads || self.input.options.height < LOW
    }

    /// Whether the processes act by themselves.
    fn has_traffic(&self) -> bool {
        self.run.world().deployment().config.every_us_max > 0
    }

    /// The time in a timestamp. The playground writes it as the clocks at its processes do.
    fn stamp_time(&self, at_us: u64) -> String {
        if self.has_heads { self.time(at_us) } else { words::exact_time(self.lang(), at_us) }
    }

    /// The color of a process's events and messages. Without heads, hues mean A and B instead.
    fn ink_of(&self, node: NodeId) -> Role {
        if self.has_heads { hue(node) } else { Role::Ink }
    }

    fn servers(&self) -> usize {
        self.input.run.cluster().servers.into()
    }

    /// The most telling clock of a stamp.
    fn clock_of(&self, stamp: &Stamp) -> ClockKind {
        if let Some(kind) = self.only {
            return kind;
        }
        match stamp {
            Stamp { vector: Some(_), .. } if !self.prefers_counters => ClockKind::Vector,
            Stamp { itc: Some(_), .. } if !self.prefers_counters => ClockKind::Tree,
            Stamp { lamport: Some(_), .. } => ClockKind::Lamport,
            _ if self.run.world().deployment().uses_wall_clocks() => ClockKind::Wall,
            _ => ClockKind::Hybrid,
        }
    }

    /// The letter of the thing that an entry is about: 0 for A, 1 for B.
    fn letter_of(&self, entry: &LogEntry) -> Option<usize> {
        self.compared.iter().position(|(_, compared)| selection::has_same_subject(entry, compared))
    }
}
