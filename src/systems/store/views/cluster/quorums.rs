//! The quorums of the latest write and read, as outlines or else as a tally, and the picture's one callout.

use super::frame::{Frame, Request};
use super::layout::Layout;
use super::requests;
use crate::base::NodeId;
use crate::contract::conflict::Resolution;
use crate::contract::keys;
use crate::drawing::callout::Callout;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::scene::{Anchor, Role};
use crate::drawing::sheet::{Sheet, rounded};
use crate::drawing::tally::{Count, Mark, Quorum, STRIP, Tally};
use crate::words;

pub(super) struct Quorums<'a> {
    /// An acknowledged write of the followed key, and a read that began after it.
    pair: Option<[&'a Request<'a>; 2]>,
    /// The requests whose replicas are neighbors, each with its outline. Empty if two outlines would overlap.
    outlines: Vec<(&'a Request<'a>, Area)>,
}

impl<'a> Quorums<'a> {
    pub(super) fn new(frame: &'a Frame<'a>, layout: &Layout) -> Quorums<'a> {
        let served =
            frame.requests.iter().filter(|it| layout.has_quorums && it.has_quorum() && it.operation.request.key == frame.key);
        let newest = |is_read| served.clone().filter(|it| it.is_read() == is_read).max_by_key(|it| it.operation.invoked.0);
        let (write, read) = (newest(false), newest(true));
        let is_in_order = |[write, read]: &[&Request<'_>; 2]| {
            write.operation.returned.as_ref().is_some_and(|(at_us, ..)| *at_us <= read.operation.invoked.0)
        };
        let outline = |request: &'a Request<'a>| {
            let is_together = request.replied.iter().all(|replica| layout.cut_between(request.client, *replica).is_none());
            let area = layout.around(&request.replied).filter(|_| is_together)?;
            let (pad, foot) = (4.0 + 4.0 * layout.scale, 19.0 + 22.0 * layout.scale);
            let (left, width) = (area.left - layout.margin, area.width + 2.0 * layout.margin);
            Some((request, Area { left, width, top: area.top - pad, height: area.height + pad + foot }))
        };
        let both = Vec::from_iter(write.into_iter().chain(read));
        let outlines = both.iter().copied().map(outline).collect::<Option<Vec<_>>>().unwrap_or_default();
        // The arrows of a third request would run through an outline.
        let is_crossed = |(own, area): &(&Request<'_>, Area)| {
            let mut others = frame.requests.iter().filter(|other| other.client != own.client).flat_map(|other| &other.replied);
            others.any(|replica| area.overlaps(layout.area(*replica)))
        };
        let outlines = if outlines.iter().any(is_crossed) { Vec::new() } else { outlines };
        Quorums { pair: write.zip(read).map(<[_; 2]>::from).filter(is_in_order), outlines }
    }

    /// Whether an outline shows a request's quorum.
    pub(super) fn is_outlined(&self, request: &Request<'_>) -> bool {
        self.outlines.iter().any(|(own, _)| own.client == request.client)
    }

    /// Whether a request is one of the two that the tally compares.
    pub(super) fn is_compared(&self, request: &Request<'_>) -> bool {
        self.pair.iter().flatten().any(|own| own.client == request.client)
    }

    pub(super) fn draw_outlines(&self, sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout) {
        let title = |request, n: usize| Label::new(&titles(frame, request)[n], 12.0, Role::Ink).bold();
        let is_narrow = self.outlines.iter().any(|(request, area)| title(request, 0).width() > area.width - 10.0);
        for &(request, area) in &self.outlines {
            let (hue, client) = (frame.hue(request), layout.area(request.client));
            sheet.push(rounded(area, 8.0 + 8.0 * layout.scale).filled(Role::Paper).outlined(hue, 2.5));
            let titles = titles(frame, request).map(|text| Label::new(text, (12.0 + 3.0 * layout.scale).floor(), hue).bold());
            let at = Point::new(area.middle().x, area.bottom() - 10.0 - 11.0 * layout.scale);
            sheet.write(&Label::first_within(titles.into_iter().skip(is_narrow.into()), area.width - 6.0), at, Anchor::Middle);
            sheet.reserve(Area { top: area.bottom() - 20.0, height: 22.0, ..area });
            let lower = Point::new(client.middle().x, client.top - 4.0);
            requests::draw_arrow(
                sheet,
                frame,
                request,
                Point::new(area.inset(20.0).nearest(lower).x, area.bottom() + 4.0),
                lower,
            );
        }
    }

    /// Draws the tally if there is a pair of requests without outlines, and returns its area.
    pub(super) fn draw_tally(&self, sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout) -> Option<Area> {
        draw_tally(sheet, frame, layout, self.pair.filter(|_| self.outlines.is_empty())?)
    }

    /// Draws the callout, and returns its text.
    pub(super) fn draw_callout(
        &self,
        sheet: &mut Sheet,
        frame: &Frame<'_>,
        layout: &Layout,
        tally: Option<Area>,
    ) -> Option<String> {
        let (callout, subjects) = match (self.pair, &self.outlines[..]) {
            (Some(pair @ [write, read]), [(_, one), (_, other)]) => {
                // The callout points at the gap between the outlines: from just below it, or else from the foot of the stage.
                let gap = one.right().min(other.right()).midpoint(one.left.max(other.left));
                let x = layout.cut_between(write.client, read.client).unwrap_or(gap);
                let heights = [one.bottom().max(other.bottom()) + 2.0, frame.look.options.height - 46.0];
                (overlap(frame, pair), heights.map(|y| Area::around(Point::new(x, y), 2.0, 2.0)).into())
            }
            // The tally itself marks the replicas that are in both.
            (Some(pair @ [write, read]), _) => {
                let is_disjoint = !write.replied.iter().any(|replica| read.replied.contains(replica));
                (overlap(frame, pair), Vec::from_iter(tally.filter(|_| is_disjoint)))
            }
            (None, _) => discarded(frame, layout)?,
        };
        callout.draw(sheet, &subjects);
        Some(callout.text())
    }
}

/// The name of a request's quorum, in full and in short.
fn titles(frame: &Frame<'_>, request: &Request<'_>) -> [String; 2] {
    if request.is_read() { ["read", "read.short"] } else { ["write", "write.short"] }.map(|key| frame.word(key))
}

/// Whether the two quorums share a replica, and if not, why they need not.
fn overlap(frame: &Frame<'_>, [write, read]: [&Request<'_>; 2]) -> Callout {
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

/// Draws the tally below the replicas or else at the stage's foot, as large as there is room for.
fn draw_tally(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout, pair: [&Request<'_>; 2]) -> Option<Area> {
    let replicas = Vec::from_iter(layout.groups.iter().flat_map(|group| &group.replicas));
    let (stage, columns) = (frame.look.options, replicas.len() as f64);
    let cards =
        [(52.0, 190.0), (44.0, 148.0), (36.0, 124.0)].map(|(column, height)| ((column * columns + 24.0).max(210.0), height));
    let sizes = cards.into_iter().chain([210.0, 160.0, 60.0].map(|titles| (30.0 * columns + titles, STRIP)));
    let below = replicas.iter().map(|replica| layout.area(**replica).bottom()).fold(0.0, f64::max) + 12.0 + 18.0 * layout.scale;
    let places = |(width, height): (f64, f64)| {
        [below, stage.height - 3.0 - height].map(|top| Area { left: (stage.width - width) / 2.0, top, width, height })
    };
    let area = sizes.flat_map(places).find(|area| sheet.is_free(area.inset(-2.0)) && sheet.room.covered(*area) == 0)?;
    let [upper, lower] = pair.map(|request| Quorum {
        title: titles(frame, request)[usize::from(area.height <= STRIP && area.width < 30.0 * columns + 210.0)].clone(),
        count: share(frame, request.replied.len(), replicas.len()),
        hue: frame.hue(request),
        value: None,
        marks: replicas.iter().map(|replica| if request.replied.contains(replica) { Mark::In } else { Mark::Out }).collect(),
    });
    let names = replicas.iter().map(|replica| frame.name(**replica)).collect();
    Some(Tally { names, upper, lower: Some(lower), remark: String::new(), short_remark: String::new() }.draw(sheet, area))
}

/// The value that the latest conflict has removed from all replicas, with the areas of those that hold the other one.
fn discarded(frame: &Frame<'_>, layout: &Layout) -> Option<(Callout, Vec<Area>)> {
    let conflict = frame.look.run.conflict().filter(|conflict| conflict.key == frame.key)?;
    let Resolution::LastWriter(winner) = conflict.resolution else { return None };
    let named = |n: usize| words::operations::named_sets(frame.lang(), frame.look.names.system, &conflict.copies[n].value);
    let args = [("key", &*keys::name(conflict.key)), ("kept", &*named(winner)), ("dropped", &*named(1 - winner))];
    let is_tie = conflict.copies[0].timestamp == conflict.copies[1].timestamp;
    let callout =
        Callout::new(frame.say("discarded", &args), frame.say(if is_tie { "discarded.tie" } else { "discarded.why" }, &args));
    let holders = |n: usize| {
        let holds = |replica: &NodeId| frame.copy(*replica, frame.key).iter().any(|value| value.text == named(n));
        Vec::from_iter((0..frame.config().replicas).rev().map(NodeId).filter(holds).map(|replica| layout.area(replica)))
    };
    holders(1 - winner).is_empty().then(|| (callout, holders(winner)))
}
