//! The quorums of the latest write and read, as outlines or else as a tally, and the picture's one callout.

use super::layout::Layout;
use super::requests;
use crate::views::frame::{Frame, Request};
use netsplit_base::NodeId;
use netsplit_contract::conflict::Resolution;
use netsplit_contract::keys;
use netsplit_drawing::callout::Callout;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Role, Shape};
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_drawing::tally::{Count, Mark, Quorum, STRIP, Tally};
use netsplit_words as words;

/// A length in pixels that grows with the layout's scale.
struct Scaled {
    base: f64,
    growth: f64,
}

impl Scaled {
    fn at(self, layout: &Layout) -> f64 {
        self.base + self.growth * layout.scale
    }
}

/// The room in an outline above its replicas.
const OUTLINE_HEAD: Scaled = Scaled { base: 4.0, growth: 4.0 };
/// The room below them, which has the title.
const OUTLINE_FOOT: Scaled = Scaled { base: 19.0, growth: 22.0 };
const OUTLINE_CORNER: Scaled = Scaled { base: 8.0, growth: 8.0 };
const OUTLINE_STROKE: f64 = 2.5;
const TITLE_FONT: Scaled = Scaled { base: 12.0, growth: 3.0 };
/// The distance of the title's center from the outline's lower edge.
const TITLE_RISE: Scaled = Scaled { base: 10.0, growth: 11.0 };
/// The distance of the tally from the replicas.
const TALLY_GAP: Scaled = Scaled { base: 12.0, growth: 18.0 };
/// The width of a replica's column in a tally that is only a strip, pixels.
const STRIP_COLUMN: f64 = 30.0;
/// The width that such a strip needs for the full titles, pixels.
const STRIP_FULL_TITLES: f64 = 210.0;

pub(super) struct Quorums<'a> {
    pair: Option<Pair<'a>>,
    /// The latest write's and the latest read's. Empty unless each of them can have one.
    outlines: Vec<Outline<'a>>,
}

/// An acknowledged write of the followed key, and a read that began after it.
#[derive(Clone, Copy)]
struct Pair<'a> {
    write: &'a Request<'a>,
    read: &'a Request<'a>,
}

/// A box around the replicas that have replied to a request.
struct Outline<'a> {
    request: &'a Request<'a>,
    area: Area,
}

impl<'a> Quorums<'a> {
    /// Finds the latest write and read of the followed key that have reached a quorum. They form a pair to compare only if the
    /// write returned before the read began, because only then must the read see it. If either quorum cannot be outlined cleanly,
    /// neither is.
    pub(super) fn new(frame: &'a Frame<'a>, layout: &Layout) -> Quorums<'a> {
        if !layout.has_quorums {
            return Quorums { pair: None, outlines: Vec::new() };
        }
        let write = latest_with_quorum(frame, |request| !request.is_read());
        let read = latest_with_quorum(frame, |request| request.is_read());
        let pair = match (write, read) {
            (Some(write), Some(read)) if precedes(write, read) => Some(Pair { write, read }),
            _ => None,
        };
        let mut outlines = Vec::new();
        for request in write.into_iter().chain(read) {
            match Outline::around(layout, request) {
                Some(outline) if !outline.is_crossed(frame, layout) => outlines.push(outline),
                _ => return Quorums { pair, outlines: Vec::new() },
            }
        }
        Quorums { pair, outlines }
    }

    /// Whether an outline shows a request's quorum.
    pub(super) fn is_outlined(&self, request: &Request<'_>) -> bool {
        self.outlines.iter().any(|outline| outline.request.client == request.client)
    }

    /// Whether a request is one of the two that the tally compares.
    pub(super) fn is_compared(&self, request: &Request<'_>) -> bool {
        self.pair.is_some_and(|pair| request.client == pair.write.client || request.client == pair.read.client)
    }

    /// The boxes of the outlines. They are opaque, so they must lie beneath the faulty links.
    pub(super) fn grounds(&self, frame: &Frame<'_>, layout: &Layout) -> Vec<Shape> {
        self.outlines.iter().map(|outline| outline.shape(frame, layout)).collect()
    }

    /// Draws the titles and arrows of the outlines. If one is too narrow for its full title, both get short ones.
    pub(super) fn label_outlines(&self, sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout) {
        let is_narrow = self.outlines.iter().any(|outline| outline.is_narrow(frame));
        for outline in &self.outlines {
            outline.draw_title(sheet, frame, layout, is_narrow);
            outline.draw_arrow(sheet, frame, layout);
        }
    }

    /// Keeps the labels of links and messages off the outlines.
    pub(super) fn reserve_outlines(&self, sheet: &mut Sheet) {
        for outline in &self.outlines {
            sheet.reserve(outline.area);
        }
    }

    /// Draws a table of the replicas in the write quorum and in the read quorum, and returns its area. `None` if outlines show
    /// the quorums already, if there is no pair to compare, or if there is no room.
    pub(super) fn draw_tally(&self, sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout) -> Option<Area> {
        if !self.outlines.is_empty() {
            return None;
        }
        let pair = self.pair?;
        let replicas = Vec::from_iter(layout.groups.iter().flat_map(|group| &group.replicas));
        let area = tally_area(sheet, frame, layout, &replicas)?;
        let tally = Tally {
            names: replicas.iter().map(|replica| frame.name(**replica)).collect(),
            upper: tally_row(frame, pair.write, &replicas, area),
            lower: Some(tally_row(frame, pair.read, &replicas, area)),
            remark: String::new(),
            short_remark: String::new(),
        };
        Some(tally.draw(sheet, area))
    }

    /// The callout about the overlap of the two quorums, or else about a discarded value, with the areas at which it may point.
    pub(super) fn callout(&self, frame: &Frame<'_>, layout: &Layout, tally: Option<Area>) -> Option<(Callout, Vec<Area>)> {
        match self.pair {
            Some(pair) => Some((overlap(frame, pair), self.overlap_subjects(frame, layout, pair, tally))),
            None => discarded(frame, layout),
        }
    }

    /// The places, best first, at which the callout may point that says whether the write and read quorums overlap. Without two
    /// outlines, that is the tally if the quorums are disjoint, and otherwise nothing.
    fn overlap_subjects(&self, frame: &Frame<'_>, layout: &Layout, pair: Pair<'_>, tally: Option<Area>) -> Vec<Area> {
        const SPOT_RADIUS: f64 = 2.0;
        const FOOT_HEIGHT: f64 = 46.0;
        let [Outline { area: one, .. }, Outline { area: other, .. }] = &self.outlines[..] else {
            // The tally itself marks the replicas that are in both.
            let overlaps = pair.write.replied.iter().any(|replica| pair.read.replied.contains(replica));
            return if overlaps { Vec::new() } else { Vec::from_iter(tally) };
        };
        // The callout points at the gap between the outlines: from just below it, or else from the foot of the stage.
        let gap = one.right().min(other.right()).midpoint(one.left.max(other.left));
        let x = layout.cut_between(pair.write.client, pair.read.client).unwrap_or(gap);
        let below = one.bottom().max(other.bottom()) + SPOT_RADIUS;
        let foot = frame.input.options.height - FOOT_HEIGHT;
        let edge = frame.input.options.height - FOOT_HEIGHT / 2.0;
        [below, foot, edge].map(|y| Area::around(Point::new(x, y), SPOT_RADIUS, SPOT_RADIUS)).into()
    }
}

impl<'a> Outline<'a> {
    /// The box around the replicas that have replied to a request. `None` unless they are neighbors in the picture, and on their
    /// client's side of a partition.
    fn around(layout: &Layout, request: &'a Request<'a>) -> Option<Outline<'a>> {
        if request.replied.iter().any(|replica| layout.cut_between(request.client, *replica).is_some()) {
            return None;
        }
        let replicas = layout.around(&request.replied)?;
        let head = OUTLINE_HEAD.at(layout);
        let area = Area {
            left: replicas.left - layout.margin,
            top: replicas.top - head,
            width: replicas.width + 2.0 * layout.margin,
            height: replicas.height + head + OUTLINE_FOOT.at(layout),
        };
        Some(Outline { request, area })
    }

    /// Whether a replica in it has replied to another client, whose arrows or outline would run through this one.
    fn is_crossed(&self, frame: &Frame<'_>, layout: &Layout) -> bool {
        let others = frame.requests.iter().filter(|other| other.client != self.request.client);
        others.flat_map(|other| &other.replied).any(|replica| self.area.overlaps(layout.area(*replica)))
    }

    /// Whether the full title is too wide even in the smallest font.
    fn is_narrow(&self, frame: &Frame<'_>) -> bool {
        const PADDING: f64 = 10.0;
        let [full_title, _] = titles(frame, self.request);
        Label::new(full_title, TITLE_FONT.base, Role::Ink).bold().width() > self.area.width - PADDING
    }

    fn shape(&self, frame: &Frame<'_>, layout: &Layout) -> Shape {
        rounded(self.area, OUTLINE_CORNER.at(layout)).filled(Role::Paper).outlined(frame.hue(self.request), OUTLINE_STROKE)
    }

    /// Writes the title at the foot of the box, and keeps other labels away from there.
    fn draw_title(&self, sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout, skips_full_title: bool) {
        const TITLE_PADDING: f64 = 6.0;
        const RESERVED_INSIDE: f64 = 20.0;
        const RESERVED_BELOW: f64 = 2.0;
        let area = self.area;
        let hue = frame.hue(self.request);
        let titles = titles(frame, self.request).map(|text| Label::new(text, TITLE_FONT.at(layout).floor(), hue).bold());
        let title = Label::first_within(titles.into_iter().skip(skips_full_title.into()), area.width - TITLE_PADDING);
        let y = area.bottom() - TITLE_RISE.base - TITLE_RISE.growth * layout.scale;
        sheet.write(&title, Point::new(area.middle().x, y), Anchor::Middle);
        sheet.reserve(Area { top: area.bottom() - RESERVED_INSIDE, height: RESERVED_INSIDE + RESERVED_BELOW, ..area });
    }

    /// Draws one arrow for the whole quorum, between the client and the nearest point of the box's lower edge.
    fn draw_arrow(&self, sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout) {
        const GAP: f64 = 4.0;
        const CORNER_CLEARANCE: f64 = 20.0;
        let client = layout.area(self.request.client);
        let lower = Point::new(client.middle().x, client.top - GAP);
        let upper = Point::new(self.area.inset(CORNER_CLEARANCE).nearest(lower).x, self.area.bottom() + GAP);
        requests::draw_arrow(sheet, frame, self.request, upper, lower);
    }
}

/// The newest of the wanted requests for the followed key that have reached a quorum.
fn latest_with_quorum<'a>(frame: &'a Frame<'a>, is_wanted: fn(&Request<'_>) -> bool) -> Option<&'a Request<'a>> {
    let served = frame.requests.iter().filter(|request| request.has_quorum() && request.operation.request.key == frame.key);
    served.filter(|request| is_wanted(request)).max_by_key(|request| request.operation.invoked.0)
}

/// Whether a write had returned when a read began.
fn precedes(write: &Request<'_>, read: &Request<'_>) -> bool {
    let (invoked_us, _) = read.operation.invoked;
    write.operation.returned.as_ref().is_some_and(|(returned_us, ..)| *returned_us <= invoked_us)
}

/// The name of a request's quorum, in full and in short.
fn titles(frame: &Frame<'_>, request: &Request<'_>) -> [String; 2] {
    let keys = if request.is_read() { ["read", "read.short"] } else { ["write", "write.short"] };
    keys.map(|key| frame.word(key))
}

/// Whether the two quorums share a replica, and if not, why they need not.
fn overlap(frame: &Frame<'_>, Pair { write, read }: Pair<'_>) -> Callout {
    let name = |replica: &NodeId| frame.name(*replica);
    let shared = Vec::from_iter(write.replied.iter().filter(|replica| read.replied.contains(replica)).map(name));
    if !shared.is_empty() {
        let args = [("replicas", &*words::render::listed(frame.lang(), &shared)), ("n", &*shared.len().to_string())];
        return Callout::new(frame.say("shared", &args), "");
    }
    let reason = match write.replied.iter().chain(&read.replied).find(|replica| !frame.is_home(**replica)) {
        Some(stand_in) => frame.say("disjoint.stand-in", &[("node", &name(stand_in)), ("key", &keys::name(frame.key))]),
        None => {
            let homes = (0..frame.config().replicas).filter(|n| frame.is_home(NodeId(*n))).count();
            let [w, r, n] = [write.replied.len(), read.replied.len(), homes].map(|count| count.to_string());
            frame.say("disjoint.small", &[("w", &w), ("r", &r), ("n", &n)])
        }
    };
    Callout::new(frame.word("disjoint"), reason)
}

fn share(frame: &Frame<'_>, replied: usize, replicas: usize) -> Count {
    Count::share(replied, replicas, frame.say("count", &[("n", &replied.to_string()), ("of", &replicas.to_string())]))
}

/// The first free area for the table of quorums, below the replicas or else at the bottom of the stage. Tall cards are tried
/// before flat strips, each from large to small. `None` if all would cover a label or an arrow.
fn tally_area(sheet: &Sheet, frame: &Frame<'_>, layout: &Layout, replicas: &[&NodeId]) -> Option<Area> {
    /// The width of a column and the height of each card.
    const CARDS: [(f64, f64); 3] = [(52.0, 190.0), (44.0, 148.0), (36.0, 124.0)];
    const CARD_PADDING: f64 = 24.0;
    const CARD_WIDTH_MIN: f64 = 210.0;
    const STRIP_TITLES: [f64; 3] = [STRIP_FULL_TITLES, 160.0, 60.0];
    const STAGE_MARGIN: f64 = 3.0;
    const CLEARANCE: f64 = 2.0;
    let stage = frame.input.options;
    let columns = replicas.len() as f64;
    let cards = CARDS.map(|(column, height)| ((column * columns + CARD_PADDING).max(CARD_WIDTH_MIN), height));
    let strips = STRIP_TITLES.map(|titles| (STRIP_COLUMN * columns + titles, STRIP));
    let replicas_bottom = replicas.iter().map(|replica| layout.area(**replica).bottom()).fold(0.0, f64::max);
    let below_replicas = replicas_bottom + TALLY_GAP.base + TALLY_GAP.growth * layout.scale;
    for (width, height) in cards.into_iter().chain(strips) {
        for top in [below_replicas, stage.height - STAGE_MARGIN - height] {
            let area = Area { left: (stage.width - width) / 2.0, top, width, height };
            if sheet.is_free(area.inset(-CLEARANCE)) && sheet.room.covered(area) == 0 {
                return Some(area);
            }
        }
    }
    None
}

/// A request's row in a tally that fills `area`. It marks the replicas that have replied.
fn tally_row(frame: &Frame<'_>, request: &Request<'_>, replicas: &[&NodeId], area: Area) -> Quorum {
    let is_short_strip = area.height <= STRIP && area.width < STRIP_COLUMN * replicas.len() as f64 + STRIP_FULL_TITLES;
    let [full_title, short_title] = titles(frame, request);
    Quorum {
        title: if is_short_strip { short_title } else { full_title },
        count: share(frame, request.replied.len(), replicas.len()),
        hue: frame.hue(request),
        value: None,
        marks: replicas.iter().map(|replica| if request.replied.contains(replica) { Mark::In } else { Mark::Out }).collect(),
    }
}

/// A callout about the value that last-writer-wins has removed from all replicas, with the areas of those that hold the winner.
/// `None` if the followed key has no such conflict, or while a replica still shows the losing value.
fn discarded(frame: &Frame<'_>, layout: &Layout) -> Option<(Callout, Vec<Area>)> {
    let conflict = frame.input.run.conflict().filter(|conflict| conflict.key == frame.key)?;
    let Resolution::LastWriter(winner) = conflict.resolution else { return None };
    let loser = &conflict.copies[1 - winner];
    let winner = &conflict.copies[winner];
    let kept = words::operations::named_sets(frame.lang(), frame.input.names.system, &winner.value);
    let dropped = words::operations::named_sets(frame.lang(), frame.input.names.system, &loser.value);
    if !holders(frame, layout, &loser.value).is_empty() {
        return None;
    }
    let args = [("key", &*keys::name(conflict.key)), ("kept", &*kept), ("dropped", &*dropped)];
    let reason = if winner.timestamp == loser.timestamp { "discarded.tie" } else { "discarded.why" };
    let callout = Callout::new(frame.say("discarded", &args), frame.say(reason, &args));
    Some((callout, holders(frame, layout, &winner.value)))
}

/// The areas of the replicas that hold a value of the followed key, the last replica first. `value` is in the core's notation, which
/// is the same in all languages.
fn holders(frame: &Frame<'_>, layout: &Layout, value: &str) -> Vec<Area> {
    let mut areas = Vec::new();
    for replica in (0..frame.config().replicas).rev().map(NodeId) {
        let mut contents = frame.copy(replica, frame.key).into_iter().filter_map(|shown| shown.content);
        if contents.any(|content| content.to_string() == value) {
            areas.push(layout.area(replica));
        }
    }
    areas
}
