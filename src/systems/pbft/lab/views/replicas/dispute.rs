//! Two requests that honest replicas have executed for one number, the COMMITs for each, and the reason why both succeeded.

use crate::byzantine::core::signature::Signers;
use crate::byzantine::journal::decision_log::Decision;
use crate::views::frame::{Frame, hue_of, name_of};
use netsplit_base::NodeId;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::{Label, fitting};
use netsplit_drawing::scene::{Anchor, Role};
use netsplit_drawing::sheet::{Sheet, rounded};

pub(super) struct Dispute<'a> {
    number: u64,
    decisions: [&'a Decision; 2],
}

impl<'a> Dispute<'a> {
    pub(super) fn new(frame: &Frame<'a>) -> Option<Dispute<'a>> {
        let number = frame.checks.decision_log.disputed?;
        let mut decisions = frame.checks.decision_log.executed(number);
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

    pub(super) fn reason(&self, frame: &Frame<'_>) -> String {
        let (shared, quorum) = (self.shared(), frame.config.quorum());
        let say = |key, nodes: Signers| frame.say(key, &[("nodes", &frame.list(nodes)), ("n", &nodes.count().to_string())]);
        let forged =
            self.decisions.iter().map(|it| it.commits.signers().without(it.commits.verified())).find(|it| it.count() > 0);
        let [early, late] = self.decisions.map(|decision| decision.commits.statement().view);
        match (self.decisions.iter().find(|decision| decision.commits.signers().count() < quorum), forged) {
            (Some(short), _) => {
                let (n, all) = (short.commits.signers().count().to_string(), quorum.to_string());
                frame.say("dispute.short", &[("request", &name_of(short.digest())), ("n", &n), ("all", &all)])
            }
            (_, Some(forged)) => say("dispute.forged", forged),
            _ if shared.count() == 0 => frame.word("dispute.disjoint"),
            _ if shared.iter().all(|node| frame.world.is_traitor(node)) => say("dispute.traitors", shared),
            _ if early != late => frame.numbered("dispute.views", early.max(late)),
            _ => say("dispute.twice", shared),
        }
    }

    fn executed(frame: &Frame<'_>, decision: &Decision) -> String {
        let (nodes, request) = (frame.list(decision.executed_by), name_of(decision.digest()));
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
        sheet.border(area, true);
        let is_large = area.height >= 190.0;
        let (size, beside, above) =
            if is_large { (16.0, 16.0, 10.0) } else { ((area.height / 9.0).floor().clamp(12.0, 14.0), 7.0, 2.0) };
        let inner = Area::around(area.middle(), area.width / 2.0 - beside, area.height / 2.0 - above);
        let text = self.reason(frame) + ".";
        let bold = fitting([Label::new(&text, size, Role::Ink).bold()], inner.width, f64::MAX);
        let lines = if area.height >= 90.0 { 2 } else { 1 };
        let reason = bold.unwrap_or_else(|| Label::new("", size, Role::Ink).wrapped(&text, size, Role::Ink, inner.width, lines));
        let (title, rest) = inner.split_top(size * if is_large { 2.2 } else { 1.4 });
        let (quorums, foot) = rest.split_top(rest.height - reason.height() - if is_large { 20.0 } else { 1.0 });

        if is_large {
            sheet.violation_sign(Point::new(title.left + 4.0, title.middle().y));
        }
        let at = Point::new(title.left + if is_large { 20.0 } else { 0.0 }, title.middle().y);
        let titles =
            ["dispute", "dispute.title"].map(|key| Label::new(frame.numbered(key, self.number), size, Role::Violated).bold());
        let room = area.right() - 4.0 - at.x;
        let title = fitting(titles.clone(), room, f64::MAX).unwrap_or_else(|| titles[1].clone().within(room));
        sheet.write(&title, at, Anchor::Start);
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
            let (request, hue) = (name_of(decision.digest()), hue_of(decision.digest()));
            for node in frame.config.group.ids() {
                let name = frame.name(node);
                match decision.commits.signers().contains(node) {
                    true => _ = sheet.span(place(node, down), Fill::Solid(hue), &[&format!("{name}: {request}"), &name]),
                    false => sheet.panel(place(node, down), Fill::Dashed(Role::Line)),
                }
            }
            let (size, width, y) =
                if has_captions { (14.0, area.width, 2.0 * half + gap + 16.0) } else { (12.0, 80.0, half + gap) };
            let long = frame.say("dispute.commits", &[("executed", &Dispute::executed(frame, decision))]);
            let label = Label::first_within(
                [long, format!("COMMIT {request}"), request].map(|it| Label::new(it, size, hue).bold()),
                width,
            );
            sheet.write(&label, Point::new(area.left, lower.top + down * y), Anchor::Start);
        }
    }
}
