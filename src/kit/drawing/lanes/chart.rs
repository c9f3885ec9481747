//! The contents of a lane view, as plain data. A system reads a run into a [`Chart`], and [`Chart::draw`] paints it.
//!
//! Times are microseconds of true time, and lanes are indexes into [`Chart::lanes`]. Texts are in the viewer's language; an empty one is
//! left out. The painter clips everything to the span, and drops the texts that find no room.

use crate::figure::Figure;
use crate::scene::Role;
use netsplit_base::{EventId, NodeId};

/// The hue of data that is only context, such as a starting value. It is drawn in light gray.
pub const CONTEXT: Role = Role::Muted;

/// What some nodes held over time, and why it changed.
#[derive(Clone, Debug, Default)]
pub struct Chart {
    /// The first and last visible time.
    pub span_us: (u64, u64),
    /// Whether the axis may compress the longest stretch in which nothing begins or ends.
    pub compresses: bool,
    /// The stretch that the axis compresses instead, as long as nothing begins or ends in it.
    pub fixed_idle_us: Option<(u64, u64)>,
    /// Whether the axis compresses exactly that stretch, whatever happens in the run.
    pub is_axis_fixed: bool,
    /// From top to bottom, the source first. A small stage has room for four.
    pub lanes: Vec<Lane>,
    /// The names of the nodes that have no lane. The picture lists them.
    pub left_out: Vec<String>,
    /// The labels of later arrows are placed first.
    pub arrows: Vec<Arrow>,
    pub hatches: Vec<Hatch>,
    pub bracket: Option<Bracket>,
    /// The decisive figure and the verdict. Its room stays free while there is none.
    pub card: Option<Figure>,
    /// Whether the lanes take the card's room, because another part of the picture has the verdict.
    pub omits_card: bool,
}

impl Chart {
    /// The lane of a node.
    pub fn lane_of(&self, node: NodeId) -> Option<usize> {
        self.lanes.iter().position(|lane| lane.node == Some(node))
    }
}

/// Something that holds data. A lane without bands and backlog is a line, on which arrows meet in dots.
#[derive(Clone, Debug, Default)]
pub struct Lane {
    pub name: String,
    /// A small line below the name: `leader`.
    pub remark: String,
    /// The node whose faults the lane shows, and which a click on the lane selects.
    pub node: Option<NodeId>,
    /// The rows of bands to keep room for, so that lanes stay in place while the run plays. Bands in higher rows add to it.
    pub rows: usize,
    pub bands: Vec<Band>,
    /// Oldest first. They stand above the first lane, and below the others.
    pub pins: Vec<Pin>,
    /// Makes the lane a tall one that shows a backlog instead of bands.
    pub backlog: Option<Backlog>,
}

/// A period in which a lane holds one value.
#[derive(Clone, Debug)]
pub struct Band {
    pub from_us: u64,
    /// `None` if it lasts at the cursor.
    pub to_us: Option<u64>,
    /// Row 0 is the lowest.
    pub row: usize,
    /// The hue of the writer, message or attempt, or [`CONTEXT`].
    pub hue: Role,
    pub state: BandState,
    /// The value, in bold: `x = 2`.
    pub text: String,
    /// The value for a narrow band: `2`.
    pub short: String,
    /// Small words after the value: `timestamp 60.14 s`.
    pub remark: String,
    /// The remark for a narrow band: `60.14 s`. A band that has one may also put its remark below the value.
    pub short_remark: String,
    /// The words beside a cross at the band's end: `lost`. Without them there is no cross.
    pub loss: String,
    /// The event that began it, which a click selects; [`EventId::NONE`] for a starting value or an absence.
    pub event: EventId,
}

impl Band {
    /// A stored value in row 0 that lasts at the cursor.
    pub fn new(from_us: u64, hue: Role, text: impl Into<String>) -> Band {
        let (short, remark, short_remark, loss) = Default::default();
        let (state, event) = (BandState::Stored, EventId::NONE);
        Band { from_us, to_us: None, row: 0, hue, state, text: text.into(), short, remark, short_remark, loss, event }
    }

    /// The absence of a value, in gray.
    pub fn missing(from_us: u64, text: impl Into<String>) -> Band {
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
pub enum BandState {
    /// Drawn solid.
    Stored,
    /// Queued, uncommitted or only in memory: drawn pale, with an outline.
    Pending,
    /// No value, or one that is due and absent: drawn as a dashed outline.
    Missing,
}

/// An operation at a lane, with its answer.
#[derive(Clone, Debug)]
pub struct Pin {
    pub at_us: u64,
    /// The end of the wait, which is drawn as a tail; `None` while the client waits.
    pub answered_us: Option<u64>,
    pub kind: PinKind,
    pub hue: Role,
    /// The operation, in bold: `Client 1 writes 2`.
    pub text: String,
    /// The operation on a crowded lane: `Write 2`.
    pub short: String,
    /// The answer: `acknowledged`.
    pub answer: String,
    /// The message that a click selects. Without one, it selects `event`.
    pub message: Option<EventId>,
    pub event: EventId,
}

impl Pin {
    /// An operation without a wait or an answer.
    pub fn new(at_us: u64, kind: PinKind, hue: Role, text: impl Into<String>) -> Pin {
        let (short, answer) = Default::default();
        Pin { at_us, answered_us: Some(at_us), kind, hue, text: text.into(), short, answer, message: None, event: EventId::NONE }
    }
}

/// The direction of an operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PinKind {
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
pub struct Arrow {
    /// The lane and time at which it is queued.
    pub from: (usize, u64),
    /// The lane and time at which it is applied, lost or due. An arrow in flight is drawn up to the cursor.
    pub to: (usize, u64),
    pub hue: Role,
    pub kind: ArrowKind,
    pub end: ArrowEnd,
    /// A few words beside the arrow, or beside its cross: `later, wins`.
    pub label: String,
    /// The words beside a cross at which the label has no room: `discarded`. An arrow without a label shows none.
    pub short: String,
    /// The message that a click selects. Without one, it selects `event`.
    pub message: Option<EventId>,
    pub event: EventId,
}

impl Arrow {
    /// A copy that arrives, without a label.
    pub fn new(from: (usize, u64), to: (usize, u64), hue: Role) -> Arrow {
        let (kind, end) = (ArrowKind::Copy, ArrowEnd::Arrives);
        Arrow { from, to, hue, kind, end, label: String::new(), short: String::new(), message: None, event: EventId::NONE }
    }
}

/// The look of an arrow.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ArrowKind {
    /// Thick, with a filled head.
    Copy,
    /// Thin, with a hollow head.
    Reply,
    /// Dashed: a step without a message, such as a timeout or a copy that was never sent.
    Implied,
}

/// The fate of an arrow.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ArrowEnd {
    Arrives,
    /// It ends in a cross on its way: at a partition, if it meets one.
    Lost,
    /// It ends in a cross just before the receiver, which drops it or fails on it.
    Discarded,
}

/// A period with a fault.
#[derive(Clone, Debug)]
pub struct Hatch {
    pub place: HatchPlace,
    pub look: HatchLook,
    pub from_us: u64,
    /// `None` if it lasts at the cursor.
    pub to_us: Option<u64>,
    /// The wordings, longest first: `Crashed for 60 s`, `Crashed`.
    pub texts: Vec<String>,
}

/// How a fault is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HatchLook {
    /// A crash, a pause or a clock skew.
    Band,
    /// A partition with the lanes above and below it on different sides.
    Rift,
    /// Any other cut.
    Crack,
}

/// The place of a hatch, by a lane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HatchPlace {
    /// A crash or a pause, which covers the lane's bands.
    On(usize),
    /// A clock skew or a cut from nodes without a lane, as a strip along the lane's top.
    Along(usize),
    /// A partition, in the gap above the lane.
    Above(usize),
}

/// The writes that wait for a lane: steady traffic as an area, or a few writes as stripes.
#[derive(Clone, Debug)]
pub struct Backlog {
    pub hue: Role,
    /// The area's outline as times and counts, oldest first. A few hundred points are enough.
    pub counts: Vec<(u64, u64)>,
    /// The count at the lane's top, unless a greater one is visible.
    pub full: u64,
    /// Thin bands without texts, each in its row. Any `loss` gives a stripe a cross.
    pub stripes: Vec<Band>,
    /// Bold words at the area's peak or above the stripes: `606 writes`.
    pub label: String,
    /// A time at which the area is measured, such as that of a read, and the words for it: `512 still missing`.
    pub probe: Option<(u64, String)>,
}

/// The period that explains the result, above all lanes.
#[derive(Clone, Debug)]
pub struct Bracket {
    /// The start, and the lane down to which its guide line runs.
    pub from: (usize, u64),
    /// The end, likewise. An end after the cursor is marked on the axis instead, and one beyond the axis is an arrow.
    pub to: (usize, u64),
    /// The wordings, longest first: `Ann's copy takes 533 ms`, `533 ms`.
    pub texts: Vec<String>,
}
