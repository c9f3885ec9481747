//! Two requests that honest replicas have executed for one number, the COMMITs for each, and the reason why both succeeded.

use crate::base::NodeId;
use crate::drawing::geometry::{Area, Point, octagon};
use crate::drawing::label::{Label, fitting};
use crate::drawing::scene::{Anchor, Role, Shape};
use crate::drawing::sheet::{Sheet, rounded};
use crate::systems::pbft::checks::chronicle::Decision;
use crate::systems::pbft::core::shared::signature::Signers;
use crate::systems::pbft::views::chips::{self, Fill};
use crate::systems::pbft::views::frame::Frame;

pub(super) struct Dispute<'a> {
    number: u64,
    decisions: [&'a Decision; 2],
}

impl<'a> Dispute<'a> {
    pub(super) fn new(frame: &Frame<'a>) -> Option<Dispute<'a>> {
        let number = frame.checks.chronicle.disputed?;
        let mut decisions = frame.checks.chronicle.executed(number);
        let (one, other) = (decisions.next()?, decisions.next()?);
        // The lines are in the order of the replicas' cards.
        let is_in_order = one.executed_by.iter().next() <= other.executed_by.iter().next();
        Some(Dispute { number, decisions: if is_in_order { [one, other] } else { [other, one] } })
    }

    /// The replicas whose COMMITs are in both sets.
    fn shared(&self) -> Signers {
        let [one, other] = self.decisions.map(|decision| decision.commits.signers());
        one.without(one.without(other))
    }

    fn reason(&self, frame: &Frame<'_>) -> String {
        let (shared, quorum) = (self.shared(), frame.config.quorum());
        let say = |key, nodes: Signers| frame.say(key, &[("nodes", &frame.list(nodes)), ("n", &nodes.count().to_string())]);
        let forged =
            self.decisions.iter().map(|it| it.commits.signers().without(it.commits.verified())).find(|it| it.count() > 0);
        let [early, late] = self.decisions.map(|decision| decision.commits.statement().view);
        match (self.decisions.iter().find(|decision| decision.commits.signers().count() < quorum), forged) {
            (Some(short), _) => {
                let (n, all) = (short.commits.signers().count().to_string(), quorum.to_string());
                frame.say("dispute.short", &[("request", &chips::label(short.digest())), ("n", &n), ("all", &all)])
            }
            (_, Some(forged)) => say("dispute.forged", forged),
            _ if shared.count() == 0 => frame.word("dispute.disjoint"),
            _ if shared.iter().all(|node| frame.world.is_traitor(node)) => say("dispute.traitors", shared),
            _ if early != late => frame.numbered("dispute.views", early.max(late)),
            _ => say("dispute.twice", shared),
        }
    }

    fn executed(frame: &Frame<'_>, decision: &Decision) -> String {
        let (nodes, request) = (frame.list(decision.executed_by), chips::label(decision.digest()));
        frame.say("dispute.executed", &[("nodes", &nodes), ("request", &request)])
    }

    pub(super) fn sentences(&self, frame: &Frame<'_>) -> Vec<String> {
        let quorum = |it: &Decision| format!("{} (COMMIT: {})", Dispute::executed(frame, it), frame.list(it.commits.signers()));
        [frame.numbered("dispute", self.number)]
            .into_iter()
            .chain(self.decisions.map(quorum))
            .chain([self.reason(frame)])
            .collect()
    }

    pub(super) fn draw(&self, sheet: &mut Sheet, frame: &Frame<'_>, area: Area) {
        chips::draw_card(sheet, area, true);
        let is_large = area.height >= 190.0;
        let inner = Area::around(
            area.middle(),
            area.width / 2.0 - if is_large { 16.0 } else { 7.0 },
            area.height / 2.0 - if is_large { 10.0 } else { 2.0 },
        );
        let size = if is_large {
            16.0
        } else if area.height >= 120.0 {
            14.0
        } else {
            12.0
        };
        let text = self.reason(frame) + ".";
        let bold = fitting([Label::new(&text, size, Role::Ink).bold()], inner.width, f64::MAX);
        let lines = if area.height >= 90.0 { 2 } else { 1 };
        let reason = bold.unwrap_or_else(|| Label::new("", size, Role::Ink).wrapped(&text, size, Role::Ink, inner.width, lines));
        let (title, rest) = inner.split_top(size * if is_large { 2.2 } else { 1.4 });
        let (quorums, foot) = rest.split_top(rest.height - reason.height() - if is_large { 20.0 } else { 1.0 });

        let sign = Point::new(title.left + size * 0.6, title.middle().y);
        sheet.push(Shape::polygon(octagon(sign, size * 0.62)).filled(Role::Violated));
        sheet.write(&Label::new("!", size - 2.0, Role::OnEpoch).bold(), sign, Anchor::Middle);
        let titles =
            ["dispute", "dispute.title"].map(|key| Label::new(frame.numbered(key, self.number), size, Role::Violated).bold());
        let room = inner.width - size * 1.7;
        let title = fitting(titles.clone(), room, f64::MAX).unwrap_or_else(|| titles[1].clone().within(room));
        sheet.write(&title, sign.by(size * 1.1, 0.0), Anchor::Start);
        if quorums.height >= 30.0 {
            self.draw_quorums(sheet, frame, quorums);
        }
        sheet.write(&reason, Point::new(foot.left, foot.middle().y), Anchor::Start);
    }

    /// Draws a line for each request and a column for each replica, so that the shared replicas stand out.
    fn draw_quorums(&self, sheet: &mut Sheet, frame: &Frame<'_>, area: Area) {
        let has_captions = area.height >= 100.0;
        let places = if has_captions { area } else { area.split_left(82.0).1 };
        let step = (places.width / f64::from(frame.config.group.replicas)).min(104.0);
        let (upper, lower) = area.split_top(area.height / 2.0);
        let half = if has_captions { ((upper.height - 33.0) / 2.0).min(22.0) } else { (upper.height * 0.43).min(14.0) };
        let gap = if has_captions { 7.0 } else { upper.height / 2.0 - half };
        let place = |node: NodeId, down: f64| {
            let center = Point::new(places.left + step * (f64::from(node.0) + 0.5), lower.top + down * (half + gap));
            Area::around(center, step * 0.42, half)
        };
        for node in self.shared().iter() {
            let both = place(node, -1.0).union(place(node, 1.0));
            let around = Area::around(both.middle(), both.width / 2.0 + (step * 0.06).min(5.0), both.height / 2.0 + gap.min(5.0));
            sheet.push(rounded(around, 7.0).outlined(Role::Ink, 2.0));
        }
        for (decision, down) in self.decisions.into_iter().zip([-1.0, 1.0]) {
            let (request, hue) = (chips::label(decision.digest()), chips::hue(decision.digest()));
            for node in frame.config.group.ids() {
                let name = frame.name(node);
                match decision.commits.signers().contains(node) {
                    true => chips::draw(sheet, place(node, down), hue, Fill::Solid, [format!("{name}: {request}"), name]),
                    false => chips::draw(sheet, place(node, down), Role::Line, Fill::Dashed, None),
                }
            }
            let (caption, width, y) = match has_captions {
                true => (
                    frame.say("dispute.commits", &[("executed", &Dispute::executed(frame, decision))]),
                    area.width,
                    2.0 * half + gap + 16.0,
                ),
                false => (format!("COMMIT {request}"), 80.0, half + gap),
            };
            let label = Label::new(caption, if has_captions { 14.0 } else { 12.0 }, hue).bold().within(width);
            sheet.write(&label, Point::new(area.left, lower.top + down * y), Anchor::Start);
        }
    }
}
