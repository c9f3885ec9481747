//! The contents of the time bar. The page lays them out.

use super::checks::Anomaly;
use crate::pair::RunPair;
use crate::run::OpenRun;
use netsplit_base::RunSide;
use netsplit_contract::inspect::Verdict;
use netsplit_shared_views::rows::{About, RowContext};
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

/// Gathers the periods and marks of the current branch, as far as it has been played.
#[derive(Clone, Copy)]
pub struct TimeBar<'a> {
    run: &'a OpenRun,
}

/// What the time bar marks on a branch.
pub(crate) struct Marks {
    /// The marks that stand where the timeline recorded them.
    pub(crate) recorded: Vec<Mark>,
    /// The violations that stand at their evidence instead.
    pub(crate) anomalies: Vec<Anomaly>,
}

/// A mark on the time bar.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Mark"))]
pub struct MarkRow {
    /// Virtual time, microseconds.
    pub at_us: u64,
    /// Index of its event.
    pub event: u64,
    /// `epoch`, `commit`, `fault`, `violation`, `intervention`, `difference`.
    #[cfg_attr(feature = "ts", ts(type = "'epoch' | 'commit' | 'fault' | 'violation' | 'intervention' | 'difference'"))]
    pub shape: &'static str,
    /// A description of what happened.
    pub label: String,
}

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

impl<'a> TimeBar<'a> {
    pub fn of(run: &'a OpenRun) -> TimeBar<'a> {
        TimeBar { run }
    }

    /// The time bar's marks on the current branch, in event order.
    pub fn marks(&self) -> Vec<MarkRow> {
        let Marks { recorded, anomalies } = self.marks_and_anomalies();
        let mut marks: Vec<MarkRow> = recorded.iter().map(|mark| self.mark(mark)).collect();
        let RowContext { lang, names } = self.run.row_context();
        for Anomaly { at_us, event, verdict } in anomalies {
            let label = words::verdict_sentence(*lang, &verdict, names);
            insert_by_event(&mut marks, MarkRow { at_us, event, shape: "violation", label });
        }
        if let Some(difference) = self.run.session().log().difference() {
            let row = RunPair::of(self.run).difference_row(difference);
            insert_by_event(&mut marks, MarkRow { at_us: row.at_us, event: row.event, shape: "difference", label: row.text });
        }
        marks
    }

    /// The time bar's marks on the current branch. A recording or a test is often judged at its end, long after the anomaly.
    /// Such a violation is therefore taken out of `recorded` and listed in `anomalies`, at the event of its evidence.
    fn marks_and_anomalies(&self) -> Marks {
        let mut recorded = self.run.session().log().marks();
        let mut anomalies = Vec::new();
        if self.run.is_recording() {
            recorded.retain(|mark| mark.shape != MarkShape::Violation);
            for verdict in self.run.checks().shown_verdicts() {
                let Some(evidence) = &verdict.evidence else { continue };
                let Some(event) = evidence.event.and_then(|id| self.run.event_log().index_of(id)) else { continue };
                anomalies.push(Anomaly { at_us: evidence.at_us, event, verdict });
            }
        } else if let Some(backdated) = self.run.checks().backdated_violation() {
            recorded.retain(|mark| !self.is_mark_of(mark, &backdated.verdict));
            anomalies.push(backdated);
        }
        Marks { recorded, anomalies }
    }

    /// Whether a mark records this violation of the focused run. Such a mark has the verdict's note.
    fn is_mark_of(&self, mark: &Mark, verdict: &Verdict) -> bool {
        let Some(note) = &mark.note else { return false };
        mark.shape == MarkShape::Violation && mark.event.id.which() == self.run.focus() && note.kind.key == verdict.note.kind.key
    }

    fn mark(&self, mark: &Mark) -> MarkRow {
        let (context, action) = self.run.labels().wording(&mark.event, self.run.event_log().action_of(&mark.event));
        let notes = mark.note.as_slice();
        let row = context.event(mark.position, &mark.event, About { notes, action: action.as_ref(), ..About::default() });
        let shape = match mark.shape {
            MarkShape::Epoch => "epoch",
            MarkShape::Commit => "commit",
            MarkShape::Fault => "fault",
            MarkShape::Violation => "violation",
            MarkShape::Intervention => "intervention",
        };
        MarkRow {
            at_us: mark.at_us,
            event: mark.position,
            shape,
            label: self.run.labels().attributed(&mark.event, row.key, row.text),
        }
    }

    /// The contents of the time bar.
    pub fn row(&self) -> TimeBarRow {
        let marks = self.marks_and_anomalies();
        TimeBarRow {
            roles: self.run.session().log().spans().iter().filter_map(|span| self.role_span(span)).collect(),
            partitions: self.partition_spans().map(|span| (span.from.at_us, span.to.map(|to| to.at_us))).collect(),
            commits_us: marks.recorded.iter().filter(|mark| mark.shape == MarkShape::Commit).map(|mark| mark.at_us).collect(),
            marks: self.short_marks(&marks),
            overlay: self.overlay(),
        }
    }

    /// The periods in which the network is partitioned, oldest first.
    fn partition_spans(&self) -> impl Iterator<Item = &'a Span> {
        self.run.session().log().spans_of(RunSide::First).iter().filter(|span| span.condition == Condition::Partition)
    }

    /// The time bar's labeled marks in time order, with the first difference between the runs of a pair.
    fn short_marks(&self, marks: &Marks) -> Vec<ShortMarkRow> {
        let lang = self.run.lang();
        let mut rows = self.marks_beside_partitions(&marks.recorded);
        for anomaly in &marks.anomalies {
            let label = words::violated_properties(lang, &[anomaly.verdict.property]);
            insert_by_time(&mut rows, ShortMarkRow { at_us: anomaly.at_us, shape: "violation", label });
        }
        if self.run.hides_answers() {
            rows.retain(|row| row.shape != "violation");
        }
        if let Some(difference) = self.run.session().log().difference() {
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
        let overlay = (netsplit_toolkit::pictures_of(self.run.session().run()).overlay)(
            self.run.session().furthest_run(),
            self.run.lang(),
        )?;
        Some(Overlay { curve: thinned(&overlay.curve, self.run.session().run().now_us()), ..overlay })
    }

    /// The row of a period in which a node has a role; `None` for other periods.
    fn role_span(&self, span: &Span) -> Option<RoleSpanRow> {
        let Condition::Role { node, key, epoch } = span.condition else { return None };
        let RowContext { lang, names } = *self.run.row_context();
        let name = self.run.labels().node_name(node);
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
            MarkShape::Intervention => {
                ("intervention", self.run.labels().action_title(&self.run.event_log().action_of(&mark.event)?))
            }
            MarkShape::Fault => ("fault", self.fault_label(mark)?),
            MarkShape::Violation => ("violation", self.violation_label(mark)?),
        };
        Some(ShortMarkRow { at_us: mark.at_us, shape, label })
    }

    /// The title of the planned action behind a mark; `None` if it is no fault but a request (also as a system's action with a
    /// client's verb) or a choice of the next event.
    fn fault_label(&self, mark: &Mark) -> Option<String> {
        match self.run.event_log().action_of(&mark.event)? {
            Action::Request { .. } | Action::Choose(_) => None,
            Action::System { verb, .. } if self.run.session().run().info().verbs.contains(&&*verb) => None,
            action => Some(self.run.labels().action_title(&action)),
        }
    }

    /// Names the properties that a mark's event violated; `None` if all are incidental to the lesson.
    fn violation_label(&self, mark: &Mark) -> Option<String> {
        let incidental = self.run.lesson().map(|lesson| lesson.incidental()).unwrap_or_default();
        let mut properties = Vec::new();
        for &(property, position) in self.run.session().log().violated() {
            if position == mark.position && !incidental.contains(&property) {
                properties.push(property);
            }
        }
        if properties.is_empty() {
            return None;
        }
        let label = words::violated_properties(self.run.lang(), &properties);
        Some(self.run.labels().attributed(&mark.event, "", label))
    }
}

/// Inserts a mark after those of its own event and of all earlier ones.
fn insert_by_event(marks: &mut Vec<MarkRow>, mark: MarkRow) {
    let index = marks.partition_point(|other| other.event <= mark.event);
    marks.insert(index, mark);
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
