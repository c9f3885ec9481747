//! The number that sums up a run, on a card in a free corner.

use super::frame::Frame;
use netsplit_contract::cost::Cost;
use netsplit_contract::inspect::Fill as RoleFill;
use netsplit_contract::run::Run;
use netsplit_drawing::arrangement::Subject;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::labels::Labels;
use netsplit_drawing::scene::{Anchor, Role};
use netsplit_words as words;

/// A number and the words that follow it.
pub(crate) type Headline = (String, String);

/// The facts that a run does not know about itself.
#[derive(Default)]
pub struct Context<'a> {
    /// The costs of this run and of a rival protocol beside it. They replace `cost`.
    pub rival_costs: Option<[&'a Cost; 2]>,
    /// The cost of a decision, if another protocol runs beside it. It is empty until the first decision.
    pub cost: Option<Headline>,
    /// True in a second run whose figure is compared with the first run's, so that a zero is a result.
    pub is_compared: bool,
    /// True during playback, when marks for single lost messages would flicker.
    pub is_playing: bool,
    /// True while playback rests at a lesson's ending.
    pub is_ending: bool,
    /// True if the nodes outside the evidence are not dimmed.
    pub shows_all: bool,
    /// Whether a strip beside the picture shows the servers' state.
    pub has_strip: bool,
}

/// The number that sums up a run, with its caption: the cost of a decision beside a rival protocol, or else an unusual number of
/// leaders, or else the unanswered requests. The last two apply only to small clusters of a built-in replicated log. `None` if
/// there is nothing to report.
pub(super) fn of(frame: &Frame<'_>, run: &dyn Run, context: Context<'_>) -> Option<Headline> {
    if let Some((number, words)) = context.cost {
        // The cost is empty until the first decision.
        return if number.is_empty() { None } else { Some((number, words)) };
    }
    if frame.nodes.len() > super::DETAILED || !super::has_log(run) || frame.program.is_some() {
        return None;
    }
    // A playground's card says that there is no leader.
    if matches!(frame.subject, Subject::Grid | Subject::Table) && run.violation_count() == 0 {
        return None;
    }
    leaders(frame).or_else(|| unanswered(frame, run, context.is_compared))
}

/// A headline with the number of requests that clients gave up on. `None` unless links are cut without splitting the cluster into
/// sides. Zero is reported only if the run is compared with another one.
fn unanswered(frame: &Frame<'_>, run: &dyn Run, is_compared: bool) -> Option<Headline> {
    let is_partly_cut = frame.panels.len() <= 1 && frame.links.iter().any(|link| link.cut);
    if !is_partly_cut {
        return None;
    }
    let count = run.operations_with("unknown") as u64;
    if count == 0 && !is_compared {
        return None;
    }
    Some(counted(frame, "headline.unanswered", count, ""))
}

fn counted(frame: &Frame<'_>, key: &str, n: u64, of: &str) -> Headline {
    (words::render::count(frame.lang(), n), frame.say(key, &[("n", &n.to_string()), ("of", of)]))
}

/// A headline with the number of leaders, if it is unusual: several in the newest epoch, or none on any side of a partition.
/// `None` otherwise, before the first election, and for a protocol without a log, which has no leaders.
fn leaders(frame: &Frame<'_>) -> Option<Headline> {
    let newest_epoch = frame.nodes.iter().filter_map(|node| node.epoch).max()?;
    if newest_epoch == 0 || frame.nodes.iter().all(|node| node.log.is_none()) {
        return None;
    }
    // A solid fill is how a protocol declares a leading role.
    let mut leaders =
        frame.nodes.iter().filter(|node| !node.client && !frame.actors().is_down(node) && node.role.fill == RoleFill::Solid);
    let count = leaders.clone().filter(|node| node.epoch == Some(newest_epoch)).count() as u64;
    let is_leaderless_partition = frame.panels.len() > 1 && leaders.next().is_none();
    if count <= 1 && !is_leaderless_partition {
        return None;
    }
    Some(counted(frame, "headline.leaders", count, &words::epoch(frame.lang(), frame.names.system, newest_epoch)))
}

/// Draws the headline on the largest card that fits in an upper corner or, failing that, anywhere. Returns whether it had room.
pub(super) fn draw(labels: &mut Labels, frame: &Frame<'_>, (number, words): &Headline) -> bool {
    const FONT_AND_WORDS_WIDTH: [(f64, f64); 4] = [(40.0, 90.0), (26.0, 90.0), (20.0, 280.0), (22.0, 60.0)];
    const SMALL_PRINT: f64 = 0.35;
    let stage = Area { left: 0.0, top: 0.0, width: frame.options.width, height: frame.options.height };
    let cards = FONT_AND_WORDS_WIDTH.map(|(size, width)| HeadlineCard {
        number: Label::new(number, size, Role::Ink).bold(),
        words: Label::new(words, size * SMALL_PRINT, Role::Ink).flowed(width),
    });
    for spots in [top_corners(frame), whole_stage()] {
        for card in &cards {
            if let Some(area) = card.free_place(labels, stage, &spots) {
                card.draw(labels, area);
                return true;
            }
        }
    }
    false
}

/// The upper corners, best first, in fractions of the stage.
fn top_corners(frame: &Frame<'_>) -> Vec<Point> {
    let left = Point::new(0.0, 0.0);
    let right = Point::new(1.0, 0.0);
    // A side's name stands in its left corner.
    if frame.panels.len() > 1 { vec![right, left] } else { vec![left, right] }
}

/// The spots to try for a headline that fits in no upper corner: a grid from top to bottom, in fractions of the stage. In each
/// row the edges come first.
fn whole_stage() -> Vec<Point> {
    const ROWS: u32 = 20;
    const COLUMNS: [f64; 4] = [1.0, 0.0, 0.5, 0.35];
    let mut spots = Vec::new();
    for row in 0..=ROWS {
        for x in COLUMNS {
            spots.push(Point::new(x, f64::from(row) / f64::from(ROWS)));
        }
    }
    spots
}

/// A headline in one size.
struct HeadlineCard {
    number: Label,
    words: Label,
}

impl HeadlineCard {
    fn padding(&self) -> f64 {
        (self.number.height() / 6.0).floor()
    }

    /// The free area for this card that covers the fewest lines; `None` if none is free. Each of the `spots`, which are fractions
    /// of the stage, is tried with ever narrower margins to the stage's edge.
    fn free_place(&self, labels: &Labels, stage: Area, spots: &[Point]) -> Option<Area> {
        const MARGINS: [f64; 3] = [12.0, 6.0, 2.0];
        let width = self.number.width() + self.words.width() + 3.0 * self.padding();
        let height = self.number.height().max(self.words.height() + 2.0);
        let mut centers = Vec::new();
        for spot in spots {
            for margin in MARGINS {
                let inner = stage.inset(margin);
                let right = (spot.x - 0.5) * (inner.width - width);
                let down = (spot.y - 0.5) * (inner.height - height);
                centers.push(inner.middle().by(right, down));
            }
        }
        labels.sheet.room.clearest((width, height), &centers)
    }

    /// Draws the number and its caption side by side in a frame, and keeps other labels off it.
    fn draw(&self, labels: &mut Labels, area: Area) {
        let at = Point::new(area.left + self.padding(), area.middle().y);
        labels.sheet.panel(area, Fill::Hollow(Role::Line));
        labels.sheet.write(&self.number, at, Anchor::Start);
        labels.sheet.write(&self.words, at.by(self.number.width() + self.padding(), 0.0), Anchor::Start);
        labels.protect(area);
    }
}
