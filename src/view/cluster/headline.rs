//! The number that sums up a run, on a card in a free corner.

use super::frame::Frame;
use crate::contract::cost::Cost;
use crate::contract::inspect::Fill as RoleFill;
use crate::contract::run::Run;
use crate::drawing::chip::Fill;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::labels::Labels;
use crate::drawing::scene::{Anchor, Role};
use crate::words;

/// A number and the words that follow it.
pub(crate) type Headline = (String, String);

/// The facts that a run does not know about itself.
#[derive(Default)]
pub(crate) struct Context<'a> {
    /// The costs of this run and of a rival protocol beside it. They replace `cost`.
    pub(crate) rival_costs: Option<[&'a Cost; 2]>,
    /// The cost of a decision, if another protocol runs beside it. It is empty until the first decision.
    pub(crate) cost: Option<Headline>,
    /// True in a second run whose figure is compared with the first run's, so that a zero is a result.
    pub(crate) is_compared: bool,
    /// True during playback, when marks for single lost messages would flicker.
    pub(crate) is_playing: bool,
    /// True while playback rests at a lesson's ending.
    pub(crate) is_ending: bool,
    /// True if the nodes outside the evidence are not dimmed.
    pub(crate) shows_all: bool,
}

/// The most telling number.
pub(super) fn of(frame: &Frame<'_>, run: &dyn Run, context: Context<'_>) -> Option<Headline> {
    let is_split = frame.panels.len() > 1;
    let is_partly_cut = !is_split && frame.links.iter().any(|link| link.cut);
    let given_up = || {
        let n = is_partly_cut.then(|| run.operations_with("unknown") as u64).filter(|n| *n > 0 || context.is_compared)?;
        Some(counted(frame, "headline.unanswered", n, ""))
    };
    let has_own = frame.nodes.len() <= super::DETAILED && super::has_log(run) && frame.program.is_none();
    let own = has_own.then(|| leaders(frame, is_split).or_else(given_up)).flatten();
    context.cost.or(own).filter(|(number, _)| !number.is_empty())
}

fn counted(frame: &Frame<'_>, key: &str, n: u64, of: &str) -> Headline {
    (words::render::count(frame.lang(), n), frame.say(key, &[("n", &n.to_string()), ("of", of)]))
}

/// The leaders of the newest epoch, if there are several, or if no side of a partition has any.
/// A protocol without a log has no leaders.
fn leaders(frame: &Frame<'_>, is_split: bool) -> Option<Headline> {
    let epoch = frame.nodes.iter().filter_map(|node| node.epoch).max().filter(|epoch| *epoch > 0)?;
    frame.nodes.iter().find(|node| node.log.is_some())?;
    let leaders =
        || frame.nodes.iter().filter(|node| !node.client && !frame.actors().is_down(node) && node.role.fill == RoleFill::Solid);
    let n = leaders().filter(|node| node.epoch == Some(epoch)).count() as u64;
    let epoch = words::epoch(frame.lang(), frame.names.system, epoch);
    (n > 1 || (is_split && leaders().next().is_none())).then(|| counted(frame, "headline.leaders", n, &epoch))
}

/// Draws the largest card that fits along the top or, failing that, anywhere, with the widest margin that it has room for.
pub(super) fn draw(labels: &mut Labels, frame: &Frame<'_>, (number, words): &Headline) {
    let stage = Area { left: 0.0, top: 0.0, width: frame.options.width, height: frame.options.height };
    let forms = [(40.0, 90.0), (26.0, 90.0), (20.0, 280.0), (22.0, 60.0)].map(|(size, width)| {
        let words = Label::new(words, size * 0.35, Role::Ink).flowed(width);
        (Label::new(number, size, Role::Ink).bold(), words)
    });
    // A side's name stands in its left corner.
    let corners = if frame.panels.len() > 1 { [(1.0, 0.0), (0.0, 0.0)] } else { [(0.0, 0.0), (1.0, 0.0)] };
    let others = (0..=20).flat_map(|row| [1.0, 0.0, 0.5, 0.35].map(|x| (x, f64::from(row) / 20.0)));
    for places in [corners.to_vec(), others.collect()] {
        for (number, words) in &forms {
            let pad = (number.height() / 6.0).floor();
            let (width, height) = (number.width() + words.width() + 3.0 * pad, number.height().max(words.height() + 2.0));
            let center = |inner: Area, (x, y): (f64, f64)| {
                inner.middle().by((x - 0.5) * (inner.width - width), (y - 0.5) * (inner.height - height))
            };
            let centers = places.iter().flat_map(|place| [12.0, 6.0, 2.0].map(|margin| center(stage.inset(margin), *place)));
            let Some(area) = labels.sheet.room.clearest((width, height), &Vec::from_iter(centers)) else { continue };
            let at = Point::new(area.left + pad, area.middle().y);
            labels.sheet.panel(area, Fill::Hollow(Role::Line));
            labels.sheet.write(number, at, Anchor::Start);
            labels.sheet.write(words, at.by(number.width() + pad, 0.0), Anchor::Start);
            return labels.protect(area);
        }
    }
}
