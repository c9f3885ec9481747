//! The contents of the time bar. The page lays them out.

use super::Playback;
use crate::base::RunSide;
use crate::contract::verdict::Verdict;
use crate::sim::plan::Action;
use crate::systems::controls::Overlay;
use crate::timeline::spans::{Condition, Span};
use crate::timeline::{Mark, MarkShape};
use crate::view::rows::RowContext;
use crate::words;
use serde::Serialize;

/// The changes of a curve that are kept on either side of the cursor. The others are folded into as many again.
const CURVE_POINTS: usize = 400;

/// The time bar of the current branch, as far as it has been played.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "TimeBar"))]
pub struct TimeBarRow {
    /// Leaders and lock holders, in the order of their starts.
    #[cfg_attr(test, ts(inline))]
    pub roles: Vec<RoleSpanRow>,
    /// Start and end of each partition, microseconds. The last one may not have ended.
    pub partitions: Vec<(u64, Option<u64>)>,
    /// Times of commits.
    pub commits_us: Vec<u64>,
    /// Faults, user actions and violations, except for the starts and ends of partitions.
    #[cfg_attr(test, ts(inline))]
    pub marks: Vec<ShortMarkRow>,
    /// The phases and the curve that the system adds, if any.
    #[cfg_attr(test, ts(inline))]
    pub overlay: Option<Overlay>,
}

/// A period in which a node believes that it leads or holds a lock.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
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
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ShortMarkRow {
    /// Virtual time of the event.
    pub at_us: u64,
    /// `fault`, `violation`, `intervention` or `difference`.
    #[cfg_attr(test, ts(type = "'fault' | 'violation' | 'intervention' | 'difference'"))]
    pub shape: &'static str,
    /// Such as `Crash S2`.
    pub label: String,
}

impl Playback {
    /// The contents of the time bar.
    pub fn time_bar(&self) -> TimeBarRow {
        let (spans, marks) = (self.session.spans(), self.session.marks());
        let partitions = || self.session.spans_of(RunSide::First).iter().filter(|span| span.condition == Condition::Partition);
        let edges: Vec<u64> =
            partitions().flat_map(|span| [Some(span.from), span.to]).flatten().map(|edge| edge.position).collect();
        let others =
            marks.iter().filter(|mark| mark.shape == MarkShape::Violation || edges.binary_search(&mark.position).is_err());
        let mut labeled: Vec<ShortMarkRow> = others.filter_map(|mark| self.short_mark(mark)).collect();
        // Violations in the same event share a mark.
        labeled.dedup();
        if self.is_recording() {
            labeled.retain(|mark| mark.shape != "violation");
            for (at_us, _, verdict) in self.anomalies() {
                let label = words::violated_properties(self.row_context().lang, &[verdict.property]);
                labeled.insert(
                    labeled.partition_point(|mark| mark.at_us <= at_us),
                    ShortMarkRow { at_us, shape: "violation", label },
                );
            }
        }
        if let Some((_, Verdict { property, witness: Some(witness), .. })) = self.backdated_violation() {
            let (at_us, label) = (witness.at_us, words::violated_properties(self.row_context().lang, &[property]));
            labeled.retain(|mark| mark.label != label);
            labeled
                .insert(labeled.partition_point(|mark| mark.at_us <= at_us), ShortMarkRow { at_us, shape: "violation", label });
        }
        if let Some(at_us) = self.session.difference().map(|difference| difference.at_us) {
            let label = words::word(self.row_context().lang, "pair.first-difference").to_owned();
            labeled
                .insert(labeled.partition_point(|mark| mark.at_us <= at_us), ShortMarkRow { at_us, shape: "difference", label });
        }
        TimeBarRow {
            roles: spans.iter().filter_map(|span| self.role_span(span)).collect(),
            partitions: partitions().map(|span| (span.from.at_us, span.to.map(|to| to.at_us))).collect(),
            commits_us: marks.iter().filter(|mark| mark.shape == MarkShape::Commit).map(|mark| mark.at_us).collect(),
            marks: labeled,
            overlay: self.overlay(),
        }
    }

    fn overlay(&self) -> Option<Overlay> {
        let overlay = (self.controls().overlay)(self.session.furthest_run(), self.row_context().lang)?;
        Some(Overlay { curve: thinned(&overlay.curve, self.session.run().now_us()), ..overlay })
    }

    fn role_span(&self, span: &Span) -> Option<RoleSpanRow> {
        let Condition::Role { node, key, epoch } = span.condition else { return None };
        let RowContext { lang, names } = *self.row_context();
        let (name, role) = (words::node_name(lang, node, names.nodes), words::word(lang, key));
        let labels = match epoch.map(|n| words::epoch(lang, names.system, n)) {
            Some(epoch) => vec![format!("{name}, {role}, {epoch}"), format!("{name}, {epoch}"), name],
            None => vec![format!("{name}, {role}"), name],
        };
        let turn = epoch.map_or(u64::from(node.0.saturating_sub(names.cluster.servers)), |epoch| epoch.wrapping_sub(1));
        let hue = if epoch == Some(0) { 0 } else { (turn % 4) as u8 + 1 };
        Some(RoleSpanRow { from_us: span.from.at_us, to_us: span.to.map(|to| to.at_us), hue, labels })
    }

    fn short_mark(&self, mark: &Mark) -> Option<ShortMarkRow> {
        let lang = &self.row_context().lang;
        let title = |action: Action| self.action_title(&action);
        let (shape, label) = match mark.shape {
            MarkShape::Epoch | MarkShape::Commit => return None,
            MarkShape::Intervention => ("intervention", title(self.action_of(&mark.event)?)),
            MarkShape::Fault => match self.action_of(&mark.event)? {
                // A scenario's requests and its choice of the next event are not faults.
                Action::Request { .. } | Action::Choose(_) => return None,
                Action::System { verb, .. } if self.session.run().info().verbs.contains(&&*verb) => return None,
                action => ("fault", title(action)),
            },
            MarkShape::Violation => {
                let here = self.session.violated().iter().filter(|(_, position)| *position == mark.position);
                let incidental = self.scenario.as_ref().map(|scenario| scenario.lesson.incidental()).unwrap_or_default();
                let properties: Vec<&str> = here.map(|(property, _)| *property).filter(|it| !incidental.contains(it)).collect();
                if properties.is_empty() {
                    return None;
                }
                ("violation", self.attributed(&mark.event, "", words::violated_properties(*lang, &properties)))
            }
        };
        Some(ShortMarkRow { at_us: mark.at_us, shape, label })
    }
}

/// A curve with all its changes near the cursor, and only the peaks of those farther away.
fn thinned(curve: &[(u64, u32)], cursor_us: u64) -> Vec<(u64, u32)> {
    let here = curve.partition_point(|(at_us, _)| *at_us <= cursor_us);
    let (from, to) = (here.saturating_sub(CURVE_POINTS), (here + CURVE_POINTS).min(curve.len()));
    let mut points = Vec::new();
    for (part, size) in
        [(&curve[..from], from.div_ceil(CURVE_POINTS)), (&curve[from..to], 1), (&curve[to..], curve.len() / CURVE_POINTS)]
    {
        for chunk in part.chunks(size.max(1)) {
            let peak = chunk.iter().map(|(_, value)| *value).max().unwrap_or(0);
            points.push((chunk[0].0, peak));
            // The last value may last long, so the peak must not stand for it.
            points.extend(chunk.last().filter(|(_, value)| *value != peak));
        }
    }
    points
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
