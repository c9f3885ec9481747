//! The clients' writes during a change, and the pauses in which no leader committed any.

use super::{CONFIRMED, Frame, NEW, borrowed};
use crate::drawing::chip::Fill;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::lanes::TimeAxis;
use crate::drawing::scene::{Anchor, Role, Shape};
use crate::drawing::sheet::{Sheet, rounded};
use crate::node::Outcome;
use crate::systems::raft::checks::changes::Pause;

/// The greatest number of operations that a frame reads.
const OPERATIONS_MAX: usize = 200;
/// The hue of a pause and of the writes that it delays.
const DELAYED: Role = Role::Epoch(1);

/// A write from its request to its outcome, or to the cursor.
struct Write {
    from_us: u64,
    to_us: u64,
    /// `None` while the client waits.
    is_acknowledged: Option<bool>,
}

/// The writes of a period, in rows in which they do not overlap.
pub(super) struct Writes {
    /// The start of the period. It is later than asked for if there are too many writes.
    pub(super) from_us: u64,
    rows: Vec<Vec<Write>>,
}

impl Writes {
    pub(super) fn within(frame: &Frame<'_>, from_us: u64, to_us: u64) -> Writes {
        let (all, end) = (frame.world.history().operations(), frame.world.history().invoked_before(to_us));
        let first = end.saturating_sub(OPERATIONS_MAX);
        let from_us = if first > 0 { from_us.max(all[first].invoked.0) } else { from_us };
        let writes = all.iter_from(first).take(end - first).filter(|it| !it.request.op.is_read()).map(|it| Write {
            from_us: it.invoked.0,
            to_us: it.returned.as_ref().map_or(frame.now_us, |(at_us, ..)| *at_us),
            is_acknowledged: it.returned.as_ref().map(|(.., outcome)| matches!(outcome, Outcome::Ok(_))),
        });
        let mut rows: Vec<Vec<Write>> = Vec::new();
        for write in writes.filter(|write| write.to_us > from_us) {
            match rows.iter_mut().find(|row| row.last().is_some_and(|last| last.to_us < write.from_us)) {
                Some(row) => row.push(write),
                None => rows.push(vec![write]),
            }
        }
        Writes { from_us, rows }
    }

    pub(super) fn draw(&self, sheet: &mut Sheet, frame: &Frame<'_>, axis: &TimeAxis, lane: Area) {
        let (head, body) = lane.split_top((lane.height * 0.4).min(60.0));
        let area = |pause: &Pause| {
            axis.bar((pause.from_us as f64, (pause.from_us + pause.length_us(frame.now_us)) as f64), body.middle().y, body.height)
        };
        for area in frame.change.pauses.iter().filter_map(area) {
            sheet.hatch(area);
            sheet.push(rounded(area, 0.0).outlined(Role::Ink, 1.5));
        }
        let bars = body.split_top(body.height * 0.12).1;
        let pitch = (bars.height / self.rows.len().max(3) as f64).min(26.0);
        for (n, write) in self.rows.iter().enumerate().flat_map(|(n, row)| row.iter().map(move |write| (n, write))) {
            let y = bars.bottom() - pitch * (n as f64 + 0.5) - 1.0;
            if let Some(bar) = axis.bar((write.from_us as f64, write.to_us as f64), y, pitch * 0.85) {
                write.draw(sheet, frame, bar);
            }
        }
        frame.actors.describe_lane(sheet, lane, "course:writes".to_owned(), || self.description(frame));
        match frame.change.longest_pause(frame.now_us) {
            Some(pause) => area(pause).into_iter().for_each(|area| label_pause(sheet, frame, pause, area, head)),
            None if frame.change.ended_us.is_some() => {
                sheet.label(&Label::new(frame.word("same-leader"), 13.0, Role::Muted), &[(head.middle(), Anchor::Middle)]);
            }
            None => {}
        }
        draw_catching_up(sheet, frame, axis, head);
    }

    fn description(&self, frame: &Frame<'_>) -> String {
        let count = |outcome| self.rows.iter().flatten().filter(|write| write.is_acknowledged == outcome).count().to_string();
        frame.say("writes.label", &[("ok", &count(Some(true))), ("waiting", &count(None)), ("failed", &count(Some(false)))])
    }
}

impl Write {
    fn draw(&self, sheet: &mut Sheet, frame: &Frame<'_>, bar: Area) {
        let spans = |pause: &Pause| pause.end.is_some_and(|(end_us, _)| (self.from_us..=self.to_us).contains(&end_us));
        let hue = if frame.change.pauses.iter().any(spans) { DELAYED } else { CONFIRMED };
        let (texts, fill) = match self.is_acknowledged {
            Some(true) => (vec!["✓".to_owned()], if hue == DELAYED { Fill::Solid(hue) } else { Fill::Tinted(hue) }),
            Some(false) => (vec![frame.word("given-up"), "×".to_owned()], Fill::Hollow(Role::Ink)),
            None => (vec![frame.word("pending")], Fill::Dashed(hue)),
        };
        sheet.span(bar, fill, &borrowed(&texts));
    }
}

/// Brackets the time in which the newcomers copied the log, at the foot of `head`.
fn draw_catching_up(sheet: &mut Sheet, frame: &Frame<'_>, axis: &TimeAxis, head: Area) {
    let change = &frame.change;
    let promotion = change.steps.iter().find(|step| change.newcomers.iter().any(|node| step.membership.is_voter(node)));
    let bar = promotion.and_then(|step| axis.bar((change.began_us as f64, step.at_us as f64), head.bottom(), 6.0));
    let Some(bar) = bar else { return };
    let texts = frame.wordings("caught-up", &[("servers", &frame.names(&change.newcomers))]);
    let label = Label::first_within(texts.iter().map(|text| Label::new(text, 15.0, NEW).bold()), bar.width + 24.0);
    if label.width() > 0.0 && sheet.label(&label, &[(bar.middle().by(0.0, -14.0), Anchor::Middle)]).is_some() {
        let corners = [(0.0, 1.0), (0.0, 0.0), (1.0, 0.0), (1.0, 1.0)];
        let points = corners.map(|(x, y)| bar.corner().by(x * bar.width, y * bar.height));
        sheet.push(Shape::polyline(points.into()).outlined(NEW, 2.0));
    }
}

/// Writes the length of a pause above its area, and the reason beside that.
fn label_pause(sheet: &mut Sheet, frame: &Frame<'_>, pause: &Pause, area: Area, head: Area) {
    let length = frame.duration(pause.length_us(frame.now_us));
    let figure = Label::new(&length, (head.height * 0.78).floor().min(36.0), Role::Ink).bold();
    let at = Point::new(area.middle().x, head.middle().y);
    let at = at.by(head.pull(figure.area(at, Anchor::Middle)).x, 0.0);
    sheet.write(&figure, at, Anchor::Middle);
    let reason = match (pause.removed, pause.end) {
        (Some(old), Some((_, new))) => frame.say("pause.handed", &[("old", &frame.name(old)), ("new", &frame.name(new))]),
        (Some(old), None) => frame.say("pause.handing", &[("old", &frame.name(old))]),
        (None, _) => frame.word("pause.election"),
    };
    let (title, sentence) = (frame.word("pause"), format!("{} {reason}", frame.word("pause")));
    let bold = |text: &str, size| Label::new(text, size, DELAYED).bold();
    let labels = [bold(&title, 16.0).line(&reason, 13.0, Role::Muted), bold(&sentence, 12.0), bold(&title, 12.0)];
    let gap = figure.width() / 2.0 + 8.0;
    let places = [(at.by(gap, 0.0), Anchor::Start), (at.by(-gap, 0.0), Anchor::End)];
    let limits = Area { left: 0.0, width: head.right(), ..head };
    labels.iter().find_map(|label| sheet.label_inside(limits, label, &places));
    frame.actors.select_box(sheet, area, || "course:pause".to_owned(), || format!("{sentence}: {length}"));
}
