//! The contents of a lane view, as plain data. A system reads a run into a [`Chart`], and [`Chart::draw`] paints it.
//!
//! Times are microseconds of true time, and lanes are indexes into [`Chart::lanes`]. Texts are in the viewer's language; an empty one is
//! left out. The painter clips everything to the span, and drops the texts that find no room.

use crate::base::{EventId, NodeId};
use crate::drawing::figure::Figure;
use crate::drawing::scene::Role;

/// The hue of data that is only context, such as a starting value. It is drawn in light gray.
pub(crate) const CONTEXT: Role = Role::Muted;

/// What some nodes held over time, and why it changed.
#[derive(Clone, Debug, Default)]
pub(crate) struct Chart {
    /// The first and last visible time.
    pub(crate) span_us: (u64, u64),
    /// Whether the axis may compress the longest stretch in which nothing begins or ends.
    pub(crate) compresses: bool,
    /// The stretch that the axis compresses instead, as long as nothing begins or ends in it.
    pub(crate) fixed_idle_us: Option<(u64, u64)>,
    /// Whether the axis compresses exactly that stretch, whatever happens in the run.
    pub(crate) is_axis_fixed: bool,
    /// From top to bottom, the source first. A small stage has room for four.
    pub(crate) lanes: Vec<Lane>,
    /// The names of the nodes that have no lane. The picture lists them.
    pub(crate) left_out: Vec<String>,
    /// The labels of later arrows are placed first.
    pub(crate) arrows: Vec<Arrow>,
    pub(crate) hatches: Vec<Hatch>,
    pub(crate) bracket: Option<Bracket>,
    /// The decisive figure and the verdict. Its room stays free while there is none.
    pub(crate) card: Option<Figure>,
}

impl Chart {
    /// The lane of a node.
    pub(crate) fn lane_of(&self, node: NodeId) -> Option<usize> {
        self.lanes.iter().position(|lane| lane.node == Some(node))
    }
}

/// Something that holds data. A lane without bands and backlog is a line, on which arrows meet in dots.
#[derive(Clone, Debug, Default)]
pub(crate) struct Lane {
    pub(crate) name: String,
    /// A small line below the name: `leader`.
    pub(crate) remark: String,
    /// The node whose faults the lane shows, and which a click on the lane selects.
    pub(crate) node: Option<NodeId>,
    /// The rows of bands to keep room for, so that lanes stay in place while the run plays. Bands in higher rows add to it.
    pub(crate) rows: usize,
    pub(crate) bands: Vec<Band>,
    /// Oldest first. They stand above the first lane, and below the others.
    pub(crate) pins: Vec<Pin>,
    /// Makes the lane a tall one that shows a backlog instead of bands.
    pub(crate) backlog: Option<Backlog>,
}

/// A period in which a lane holds one value.
#[derive(Clone, Debug)]
pub(crate) struct Band {
    pub(crate) from_us: u64,
    /// `None` if it lasts at the cursor.
    pub(crate) to_us: Option<u64>,
    /// Row 0 is the lowest.
    pub(crate) row: usize,
    /// The hue of the writer, message or attempt, or [`CONTEXT`].
    pub(crate) hue: Role,
    pub(crate) state: BandState,
    /// The value, in bold: `x = 2`.
    pub(crate) text: String,
    /// The value for a narrow band: `2`.
    pub(crate) short: String,
    /// Small words after the value: `timestamp 60.14 s`.
    pub(crate) remark: String,
    /// The remark for a narrow band: `60.14 s`. A band that has one may also put its remark below the value.
    pub(crate) short_remark: String,
    /// The words beside a cross at the band's end: `lost`. Without them there is no cross.
    pub(crate) loss: String,
    /// The event that began it, which a click selects; [`EventId::NONE`] for a starting value or an absence.
    pub(crate) event: EventId,
}

impl Band {
    /// A stored value in row 0 that lasts at the cursor.
    pub(crate) fn new(from_us: u64, hue: Role, text: impl Into<String>) -> Band {
        let (short, remark, short_remark, loss) = Default::default();
        let (state, event) = (BandState::Stored, EventId::NONE);
        Band { from_us, to_us: None, row: 0, hue, state, text: text.into(), short, remark, short_remark, loss, event }
    }

    /// The absence of a value, in gray.
    pub(crate) fn missing(from_us: u64, text: impl Into<String>) -> Band {
        Band { state: BandState::Missing, ..Band::new(from_us, CONTEXT, text) }
    }

    /// Whether the band is only context, such as a starting value, and stands for no writer, message or attempt that the chart
    /// follows. A view marks such a band with the hue [`CONTEXT`], and the painter draws it faintly.
    pub(crate) fn is_context(&self) -> bool {
        self.hue == CONTEXT
    }
}

/// How firmly a lane holds a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum BandState {
    /// Drawn solid.
    Stored,
    /// Queued, uncommitted or only in memory: drawn pale, with an outline.
    Pending,
    /// No value, or one that is due and absent: drawn as a dashed outline.
    Missing,
}

/// An operation at a lane, with its answer.
#[derive(Clone, Debug)]
pub(crate) struct Pin {
    pub(crate) at_us: u64,
    /// The end of the wait, which is drawn as a tail; `None` while the client waits.
    pub(crate) answered_us: Option<u64>,
    pub(crate) kind: PinKind,
    pub(crate) hue: Role,
    /// The operation, in bold: `Client 1 writes 2`.
    pub(crate) text: String,
    /// The operation on a crowded lane: `Write 2`.
    pub(crate) short: String,
    /// The answer: `acknowledged`.
    pub(crate) answer: String,
    /// The message that a click selects. Without one, it selects `event`.
    pub(crate) message: Option<EventId>,
    pub(crate) event: EventId,
}

impl Pin {
    /// An operation without a wait or an answer.
    pub(crate) fn new(at_us: u64, kind: PinKind, hue: Role, text: impl Into<String>) -> Pin {
        let (short, answer) = Default::default();
        Pin { at_us, answered_us: Some(at_us), kind, hue, text: text.into(), short, answer, message: None, event: EventId::NONE }
    }
}

/// The direction of an operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum PinKind {
    /// Points at the lane.
    Write,
    /// Points away from the lane.
    Read,
    /// A write that the lane drops. It ends in a cross, with the reason beside it.
    Discarded {
        /// `lower timestamp, discarded`.
        reason: String,
        /// The reason on a crowded lane: `discarded`.
        short: String,
    },
}

/// A copy on its way between two lanes. At each end it touches the band of its hue, if there is one.
#[derive(Clone, Debug)]
pub(crate) struct Arrow {
    /// The lane and time at which it is queued.
    pub(crate) from: (usize, u64),
    /// The lane and time at which it is applied, lost or due. An arrow in flight is drawn up to the cursor.
    pub(crate) to: (usize, u64),
    pub(crate) hue: Role,
    pub(crate) kind: ArrowKind,
    pub(crate) end: ArrowEnd,
    /// A few words beside the arrow, or beside its cross: `older, discarded`.
    pub(crate) label: String,
    /// The words beside a cross at which the label has no room: `discarded`. An arrow without a label shows none.
    pub(crate) short: String,
    /// The message that a click selects. Without one, it selects `event`.
    pub(crate) message: Option<EventId>,
    pub(crate) event: EventId,
}

impl Arrow {
    /// A copy that arrives, without a label.
    pub(crate) fn new(from: (usize, u64), to: (usize, u64), hue: Role) -> Arrow {
        let (kind, end) = (ArrowKind::Copy, ArrowEnd::Arrives);
        Arrow { from, to, hue, kind, end, label: String::new(), short: String::new(), message: None, event: EventId::NONE }
    }
}

/// The look of an arrow.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ArrowKind {
    /// Thick, with a filled head.
    Copy,
    /// Thin, with a hollow head.
    Reply,
    /// Dashed: a step without a message, such as a timeout or a copy that was never sent.
    Implied,
}

/// The fate of an arrow.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ArrowEnd {
    Arrives,
    /// It ends in a cross on its way: at a partition, if it meets one.
    Lost,
    /// It ends in a cross just before the receiver, which drops it or fails on it.
    Discarded,
}

/// A period with a fault.
#[derive(Clone, Debug)]
pub(crate) struct Hatch {
    pub(crate) place: HatchPlace,
    pub(crate) from_us: u64,
    /// `None` if it lasts at the cursor.
    pub(crate) to_us: Option<u64>,
    /// The wordings, longest first: `Crashed for 60 s`, `Crashed`.
    pub(crate) texts: Vec<String>,
}

/// The place of a hatch, by a lane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum HatchPlace {
    /// A crash or a pause, which covers the lane's bands.
    On(usize),
    /// A clock skew, as a strip along the lane's top.
    Along(usize),
    /// A partition, in the gap above the lane.
    Above(usize),
}

/// The writes that wait for a lane: steady traffic as an area, or a few writes as stripes.
#[derive(Clone, Debug)]
pub(crate) struct Backlog {
    pub(crate) hue: Role,
    /// The area's outline as times and counts, oldest first. A few hundred points are enough.
    pub(crate) counts: Vec<(u64, u64)>,
    /// The count at the lane's top, unless a greater one is visible.
    pub(crate) full: u64,
    /// Thin bands without texts, each in its row. Any `loss` gives a stripe a cross.
    pub(crate) stripes: Vec<Band>,
    /// Bold words at the area's peak or above the stripes: `606 writes`.
    pub(crate) label: String,
    /// A time at which the area is measured, such as that of a read, and the words for it: `512 still missing`.
    pub(crate) probe: Option<(u64, String)>,
}

/// The period that explains the result, above all lanes.
#[derive(Clone, Debug)]
pub(crate) struct Bracket {
    /// The start, and the lane down to which its guide line runs.
    pub(crate) from: (usize, u64),
    /// The end, likewise. An end after the cursor is marked on the axis instead, and one beyond the axis is an arrow.
    pub(crate) to: (usize, u64),
    /// The wordings, longest first: `Ann's copy takes 533 ms`, `533 ms`.
    pub(crate) texts: Vec<String>,
}
