//! The contents of the time bar. The page lays them out.

use super::OpenRun;
use super::reading::Marks;
use netsplit_base::RunSide;
use netsplit_shared_views::rows::RowContext;
use netsplit_sim::plan::Action;
use netsplit_timeline::spans::{Condition, Span};
use netsplit_timeline::{Mark, MarkShape};
use netsplit_toolkit::controls::Overlay;
use netsplit_words as words;
use serde::Serialize;

/// The changes of a curve that are kept on either side of the cursor. The others are folded into as many again.
const CURVE_POINTS: usize = 400;
/// The number of hues that epochs take in turn.
const HUES: u64 = 4;

/// The time bar of the current branch, as far as it has been played.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "TimeBar"))]
pub struct TimeBarRow {
    /// Leaders and lock holders, in the order of their starts.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub roles: Vec<RoleSpanRow>,
    /// Start and end of each partition, microseconds. The last one may not have ended.
    pub partitions: Vec<(u64, Option<u64>)>,
    /// Times of commits.
    pub commits_us: Vec<u64>,
    /// Faults, user actions and violations, except for the starts and ends of partitions.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub marks: Vec<ShortMarkRow>,
    /// The phases and the curve that the system adds, if any.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub overlay: Option<Overlay>,
}

/// A period in which a node believes that it leads or holds a lock.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct RoleSpanRow {
    /// Virtual time of the start.
    pub from_us: u64,
    /// Virtual time of the end; `None` if the period has not ended.
    pub to_us: Option<u64>,
    /// One of the four epoch hues, from 1, or 0 for the gray of epoch 0. Lock holders have the hue of their leases.
    pub hue: u8,
    /// Alternative labels, longest first.
    pub labels: Vec<String>,
}

/// A mark with a label of a few words.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct ShortMarkRow {
    /// Virtual time of the event.
    pub at_us: u64,
    /// `fault`, `violation`, `intervention` or `difference`.
    #[cfg_attr(feature = "ts", ts(type = "'fault' | 'violation' | 'intervention' | 'difference'"))]
    pub shape: &'static str,
    /// Such as `Crash S2`.
    pub label: String,
}

impl OpenRun {
    /// The contents of the time bar.
    pub fn time_bar(&self) -> TimeBarRow {
        let marks = self.marks_and_anomalies();
        TimeBarRow {
            roles: self.session.spans().iter().filter_map(|span| self.role_span(span)).collect(),
            partitions: self.partition_spans().map(|span| (span.from.at_us, span.to.map(|to| to.at_us))).collect(),
            commits_us: marks.recorded.iter().filter(|mark| mark.shape == MarkShape::Commit).map(|mark| mark.at_us).collect(),
            marks: self.short_marks(&marks),
            overlay: self.overlay(),
        }
    }

    /// The periods in which the network is partitioned, oldest first.
    fn partition_spans(&self) -> impl Iterator<Item = &Span> {
        self.session.spans_of(RunSide::First).iter().filter(|span| span.condition == Condition::Partition)
    }

    /// The time bar's labeled marks in time order, with the first difference between the runs of a pair.
    fn short_marks(&self, marks: &Marks) -> Vec<ShortMarkRow> {
        let lang = self.row_context().lang;
        let mut rows = self.marks_beside_partitions(&marks.recorded);
        for anomaly in &marks.anomalies {
            let label = words::violated_properties(lang, &[anomaly.verdict.property]);
            insert_by_time(&mut rows, ShortMarkRow { at_us: anomaly.at_us, shape: "violation", label });
        }
        if self.hides_answers() {
            rows.retain(|row| row.shape != "violation");
        }
        if let Some(difference) = self.session.difference() {
            let label = words::word(lang, "pair.first-difference").to_owned();
            insert_by_time(&mut rows, ShortMarkRow { at_us: difference.at_us, shape: "difference", label });
        }
        rows
    }

    /// Labels the marks, except for the starts and ends of partitions, which the time bar shows as periods.
    fn marks_beside_partitions(&self, marks: &[Mark]) -> Vec<ShortMarkRow> {
        let mut edges = Vec::new();
        for span in self.partition_spans() {
            edges.push(span.from.position);
            if let Some(end) = span.to {
                edges.push(end.position);
            }
        }
        let mut rows = Vec::new();
        for mark in marks {
            let is_edge = mark.shape != MarkShape::Violation && edges.binary_search(&mark.position).is_ok();
            if !is_edge && let Some(row) = self.short_mark(mark) {
                rows.push(row);
            }
        }
        // Violations in the same event share a mark.
        rows.dedup();
        rows
    }

    fn overlay(&self) -> Option<Overlay> {
        let overlay =
            (netsplit_toolkit::pictures_of(self.session.run()).overlay)(self.session.furthest_run(), self.row_context().lang)?;
        Some(Overlay { curve: thinned(&overlay.curve, self.session.run().now_us()), ..overlay })
    }

    /// The row of a period in which a node has a role; `None` for other periods.
    fn role_span(&self, span: &Span) -> Option<RoleSpanRow> {
        let Condition::Role { node, key, epoch } = span.condition else { return None };
        let RowContext { lang, names } = *self.row_context();
        let name = self.display_name(node);
        let role = words::word(lang, key);
        let labels = match epoch.map(|n| words::epoch(lang, names.system, n)) {
            Some(epoch) => vec![format!("{name}, {role}, {epoch}"), format!("{name}, {epoch}"), name],
            None => vec![format!("{name}, {role}"), name],
        };
        let hue = match epoch {
            Some(0) => 0,
            Some(epoch) => nth_hue(epoch - 1),
            // A lock holder has no epoch, so its number among the clients decides.
            None => nth_hue(u64::from(node.0.saturating_sub(names.cluster.servers))),
        };
        Some(RoleSpanRow { from_us: span.from.at_us, to_us: span.to.map(|to| to.at_us), hue, labels })
    }

    /// Labels the mark of a user's action, a fault or a violation; `None` for all others.
    fn short_mark(&self, mark: &Mark) -> Option<ShortMarkRow> {
        let (shape, label) = match mark.shape {
            MarkShape::Epoch | MarkShape::Commit => return None,
            MarkShape::Intervention => ("intervention", self.action_title(&self.action_of(&mark.event)?)),
            MarkShape::Fault => ("fault", self.fault_label(mark)?),
            MarkShape::Violation => ("violation", self.violation_label(mark)?),
        };
        Some(ShortMarkRow { at_us: mark.at_us, shape, label })
    }

    /// The title of the planned action behind a mark; `None` if it is no fault but a request (also as a system's action with a
    /// client's verb) or a choice of the next event.
    fn fault_label(&self, mark: &Mark) -> Option<String> {
        match self.action_of(&mark.event)? {
            Action::Request { .. } | Action::Choose(_) => None,
            Action::System { verb, .. } if self.session.run().info().verbs.contains(&&*verb) => None,
            action => Some(self.action_title(&action)),
        }
    }

    /// Names the properties that a mark's event violated; `None` if all are incidental to the lesson.
    fn violation_label(&self, mark: &Mark) -> Option<String> {
        let incidental = self.lesson().map(|lesson| lesson.incidental()).unwrap_or_default();
        let mut properties = Vec::new();
        for &(property, position) in self.session.violated() {
            if position == mark.position && !incidental.contains(&property) {
                properties.push(property);
            }
        }
        if properties.is_empty() {
            return None;
        }
        let label = words::violated_properties(self.row_context().lang, &properties);
        Some(self.attributed(&mark.event, "", label))
    }
}

/// The hues are numbered from 1, and repeat.
fn nth_hue(n: u64) -> u8 {
    (n % HUES) as u8 + 1
}

/// Inserts a mark after all that are not later.
fn insert_by_time(rows: &mut Vec<ShortMarkRow>, row: ShortMarkRow) {
    let index = rows.partition_point(|other| other.at_us <= row.at_us);
    rows.insert(index, row);
}

/// Bounds the number of points of a time bar's curve of times and values. It keeps all changes near the cursor, and the peak
/// and last value of each chunk farther away.
fn thinned(curve: &[(u64, u32)], cursor_us: u64) -> Vec<(u64, u32)> {
    let here = curve.partition_point(|(at_us, _)| *at_us <= cursor_us);
    let from = here.saturating_sub(CURVE_POINTS);
    let to = (here + CURVE_POINTS).min(curve.len());
    let mut points = Vec::new();
    add_peaks(&mut points, &curve[..from], from.div_ceil(CURVE_POINTS));
    points.extend_from_slice(&curve[from..to]);
    add_peaks(&mut points, &curve[to..], curve.len() / CURVE_POINTS);
    points
}

/// Adds the highest value of each chunk of a curve, at the chunk's first time.
fn add_peaks(points: &mut Vec<(u64, u32)>, curve: &[(u64, u32)], chunk_size: usize) {
    for chunk in curve.chunks(chunk_size.max(1)) {
        let (first_us, _) = chunk[0];
        let peak = chunk.iter().map(|(_, value)| *value).max().unwrap_or(0);
        points.push((first_us, peak));
        // The last value may last long, so the peak must not stand for it.
        let (last_us, last_value) = chunk[chunk.len() - 1];
        if last_value != peak {
            points.push((last_us, last_value));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_curve_keeps_its_peak_its_end_and_all_changes_near_the_cursor() {
        let curve: Vec<(u64, u32)> = (0..100_000).map(|n| (u64::from(n), if n == 777 { 50 } else { (n + 1) % 2 })).collect();
        let points = thinned(&curve, 60_000);
        assert!(points.len() <= 7 * CURVE_POINTS && points.is_sorted_by_key(|(at_us, _)| *at_us));
        assert!(points.iter().any(|(_, value)| *value == 50) && points.last() == curve.last());
        assert!(curve[59_700..60_300].iter().all(|point| points.contains(point)));
    }
}
