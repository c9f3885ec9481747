//! The panel of the requests that wait at the last tier.

use super::Plot;
use super::chart::Second;
use super::panel::Place;
use super::readings::{Content, Reading};
use crate::core::queue::Order;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Dash, Role};
use netsplit_drawing::sheet::Sheet;
use netsplit_words as words;

/// The least length of a backlog, and of the scale unless the queue is shorter.
const BACKLOG: u32 = 50;
/// The same for the scale of a run in which a retry storm is possible.
const STORM_BACKLOG: u32 = 1_000;

/// The label of a backlog. Either part may be empty.
#[derive(Default)]
struct Finding {
    /// The first line, which has no final period.
    heading: String,
    sentence: String,
}

impl Finding {
    fn titled(heading: String) -> Finding {
        Finding { heading, sentence: String::new() }
    }

    /// Returns a description for screen readers with the heading and the sentence appended.
    fn appended_to(&self, mut description: String) -> String {
        for (part, ending) in [(&self.heading, "."), (&self.sentence, "")] {
            if !part.is_empty() {
                description = format!("{description} {part}{ending}");
            }
        }
        description
    }
}

/// Draws the panel, and returns its value at the cursor.
pub(super) fn draw(sheet: &mut Sheet, plot: &Plot<'_>, lane: Area) -> Vec<Reading> {
    let (chart, area) = (plot.chart, plot.below_name(lane));
    let peak = plot.seconds.iter().map(|second| second.load.waiting).fold(chart.waiting, u32::max);
    let most = peak.max(chart.config.capacity.min(if chart.storm.is_some() { STORM_BACKLOG } else { BACKLOG }));
    let y = |waiting: u32| area.bottom() - f64::from(waiting) / f64::from(most) * area.height;
    let mut curve = plot.curve(|second| y(second.load.waiting));
    if let Some(end) = curve.0.last_mut().filter(|_| plot.axis.shows(chart.now_us)) {
        end.y = y(chart.waiting);
    }
    let floor = curve.level(area.bottom());
    plot.level(sheet, area.bottom(), 1.0);
    curve.fill(sheet, &floor, Role::Ink);
    let mut panel = plot.panel(lane);
    panel.stroke(sheet, &curve, (Role::Ink, 2.2, Dash::Solid));

    let waiting = plot.count(chart.waiting);
    let name = plot.text(if plot.columns.is_narrow { "plot.queue.short" } else { "plot.queue" }, &[("n", &waiting)]);
    plot.name(sheet, lane, (&name, &plot.text("plot.queue.about", &[("server", &chart.server)])), Role::Ink);
    let mut finding = Finding::default();
    if let Some(backlog) = plot.longest(|second| peak >= BACKLOG && second.load.waiting >= peak - peak / 4) {
        let drained = plot.seconds.iter().find(|second| second.calls.n > backlog[0].calls.n && second.load.waiting < peak / 10);
        let (place, range) = match drained {
            Some(end) => (Place::Above(&curve), (plot.range(backlog).1, plot.past().1.min(plot.axis.x(end.span().1) + 130.0))),
            None => (Place::Between(&curve, &floor), (plot.range(backlog).0.min(plot.past().1 - 220.0), plot.range(backlog).1)),
        };
        finding = if drained.is_some() { Finding::titled(plot.text("plot.queue.drains", &[])) } else { waits(plot, backlog) };
        let head = Label::new(finding.heading.as_str(), plot.size(16.0), Role::Ink).bold();
        let whole = head.clone().line(finding.sentence.as_str(), plot.size(14.0), Role::Ink);
        panel.label(sheet, &[whole, head], &[place, Place::Above(&curve)], range);
    }
    if !plot.columns.is_narrow {
        plot.tick(sheet, &panel, y(most), plot.count(most));
    }
    let sentence = || plot.text("plot.queue.label", &[("server", &chart.server), ("n", &chart.waiting.to_string())]);
    let text = || finding.appended_to(sentence());
    sheet.describe(lane, || "queue".to_owned(), text);
    vec![Reading { y: y(chart.waiting), role: Role::Ink, content: Content::Level(waiting, plot.text("plot.queue.unit", &[])) }]
}

/// The label of a backlog that does not drain. For a FIFO queue it gives the latest wait, and the timeout if the wait exceeds it.
/// For a LIFO queue it only names the order. It is empty without a wait, and for CoDel, which switches between both orders.
fn waits(plot: &Plot<'_>, backlog: &[Second]) -> Finding {
    const FULL_FROM_PERCENT: u64 = 98;
    let config = &plot.chart.config;
    if config.order == Order::Lifo {
        return Finding::titled(plot.text("plot.queue.newest-first", &[]));
    }
    let Some(last) = backlog.last().filter(|last| last.load.wait_us > 0 && config.order == Order::Fifo) else {
        return Finding::default();
    };
    let is_full = u64::from(last.load.waiting) * 100 >= u64::from(config.capacity) * FULL_FROM_PERCENT;
    let wait = words::duration(plot.lang, last.load.wait_us);
    let timeout = || plot.text("plot.queue.timeout", &[("timeout", &words::duration(plot.lang, config.timeout_us))]);
    let heading = plot.text(if is_full { "plot.queue.full" } else { "plot.queue.wait" }, &[("wait", &wait)]);
    let sentence = if last.load.wait_us > config.timeout_us { timeout() } else { String::new() };
    Finding { heading, sentence }
}
