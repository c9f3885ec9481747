//! The lane of the writes that a region still lacks: a curve, or a stripe for each write if only a few are stuck.

use super::Reader;
use crate::core::config::RESEND_US;
use netsplit_base::time::SECOND;
use netsplit_base::{Chunked, sorted};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::lanes::chart::{Backlog, Band, CONTEXT};
use netsplit_drawing::scene::Role;
use std::ops::Range;

/// The most samples of a backlog that are drawn.
const SAMPLES_MAX: usize = 200;
/// The greatest backlog that is drawn write by write.
const STRIPES_MAX: u64 = 8;

/// A backlog over time. Each sample is a time in microseconds, and the number of missing writes from then onward.
struct Samples<'a>(&'a Chunked<(u64, u64), 256>);

impl Samples<'_> {
    fn start_us(&self, index: usize) -> u64 {
        self.0[index].0
    }

    /// The time of the next sample; `None` for the last one.
    fn end_us(&self, index: usize) -> Option<u64> {
        self.0.get(index + 1).map(|(at_us, _)| *at_us)
    }

    fn count(&self, index: usize) -> u64 {
        self.0[index].1
    }

    fn count_before(&self, index: usize) -> u64 {
        if index == 0 { 0 } else { self.count(index - 1) }
    }

    /// The index of the first sample after a time.
    fn index_after(&self, at_us: u64) -> usize {
        self.0.partition_point(|(start_us, _)| *start_us <= at_us)
    }

    /// The indexes of the latest samples.
    fn latest(&self) -> Range<usize> {
        self.0.len().saturating_sub(SAMPLES_MAX)..self.0.len()
    }

    /// The corners of the stepped curve between two times, each as a time and a count.
    fn outline(&self, from_us: u64, to_us: u64) -> Vec<(u64, u64)> {
        let first = self.index_after(from_us);
        let end = self.index_after(to_us);
        let mut corners = vec![(from_us, self.count_before(first))];
        for index in self.thinned(first, end) {
            corners.push((self.start_us(index), self.count_before(index)));
            corners.push((self.start_us(index), self.count(index)));
        }
        corners.push((to_us, self.count_before(end)));
        corners
    }

    /// The indexes in `first..end` that are drawn: about [`SAMPLES_MAX`] at most, at even distances, and the peak.
    fn thinned(&self, first: usize, end: usize) -> Vec<usize> {
        // With a power of two as the stride, the same samples are chosen while the range scrolls, so the curve does not flicker.
        let stride = (end - first).div_ceil(SAMPLES_MAX).next_power_of_two();
        let mut chosen: Vec<usize> = (first.next_multiple_of(stride)..end).step_by(stride).collect();
        if let Some(highest) = chosen.iter().copied().max_by_key(|index| self.count(*index)) {
            // The true peak may be one of its skipped neighbors.
            let neighbors = highest.saturating_sub(stride).max(first)..end.min(highest + stride);
            chosen.extend(neighbors.max_by_key(|index| self.count(*index)));
            sorted::sort_by_key(&mut chosen, |index| *index);
            chosen.dedup();
        }
        chosen
    }
}

impl Reader<'_> {
    /// The lane of the writes that `target` lacks: a curve of their number over time or, if only a few are stuck, a stripe for
    /// each. It has the hue of the epoch that `source` was in before the peak.
    pub(super) fn backlog(&self, source: u8, target: u8) -> Backlog {
        let frame = self.frame;
        let samples = Samples(&frame.checks.journal.backlogs[usize::from(target)]);
        let (from_us, to_us) = self.span_us;
        let counts = samples.outline(from_us.min(frame.now_us), to_us.min(frame.now_us));
        let (peak_us, peak) = counts.iter().copied().max_by_key(|(_, count)| *count).unwrap_or_default();
        let epoch = self.periods(source).iter().rfind(|period| period.from_us < peak_us).map_or(1, |period| period.epoch);
        let hue = Role::epoch(epoch);
        // The count at the lane's top grows with the visible time, so that the dense spikes of healthy replication stay low.
        let full = (2 * STRIPES_MAX).max((to_us - from_us) / SECOND);
        let probe = self.stale_read_probe(&samples, target);

        let is_small = peak <= STRIPES_MAX;
        if is_small && let Some(stuck) = self.stuck_sample(&samples) {
            let label = self.backlog_label("writes", samples.count(stuck), source);
            return Backlog { hue, counts: Vec::new(), full, stripes: self.stripes(&samples, stuck, hue), label, probe };
        }
        let label = self.backlog_label(if is_small { "backlog.most" } else { "writes" }, peak, source);
        Backlog { hue, counts, full, stripes: Vec::new(), label, probe }
    }

    /// The label that gives a backlog's size; usually empty for 0. If exactly that many writes are stranded in `source`, it says
    /// that only that region has them.
    fn backlog_label(&self, usual_template: &str, size: u64, source: u8) -> String {
        let is_stranded = self.stranded_writes(source) == Some(size);
        if size == 0 && !is_stranded {
            return String::new();
        }
        let template = if is_stranded { "backlog.only" } else { usual_template };
        self.frame.say(template, &[("n", &size.to_string()), ("region", &self.frame.region_name(source))])
    }

    /// The number of writes that were lost with the latest old writer or lost disk, or else that only `source` has while it is
    /// down or cut off. `None` if there is no such loss and `source` can still replicate.
    fn stranded_writes(&self, source: u8) -> Option<u64> {
        let frame = self.frame;
        if let Some(rpo) = frame.checks.ledger.stranded_span(frame.now_us) {
            return Some(rpo.writes.waiting);
        }
        if frame.works(source) && !frame.is_cut_off(source) {
            return None;
        }
        Some(frame.checks.ledger.only_in(source, frame.now_us).waiting)
    }

    /// The marker on the backlog that explains a region's latest stale read: its time, and a label with the number of writes that
    /// the region lacked then. `None` without such a read, or if no write was missing.
    fn stale_read_probe(&self, samples: &Samples<'_>, region: u8) -> Option<(u64, String)> {
        let read = self.requests.iter().rfind(|request| request.region == region && request.is_stale)?;
        let missing = samples.count_before(samples.index_after(read.at_us));
        if missing == 0 {
            return None;
        }
        Some((read.at_us, self.frame.numbered("backlog.missing", missing)))
    }

    /// The index of the latest sample in which a few writes wait for longer than healthy replication takes,
    /// unless it has left the view.
    fn stuck_sample(&self, samples: &Samples<'_>) -> Option<usize> {
        let healthy_us = self.frame.config.settings.batch_us + RESEND_US / 2;
        for index in samples.latest().rev() {
            let end_us = samples.end_us(index);
            if end_us.is_some_and(|end_us| end_us <= self.span_us.0) {
                return None;
            }
            let length_us = end_us.unwrap_or(self.frame.now_us) - samples.start_us(index);
            if (1..=STRIPES_MAX).contains(&samples.count(index)) && length_us > healthy_us {
                return Some(index);
            }
        }
        None
    }

    /// A stripe for each of the latest writes, stacked in rows while it waits. Those that wait in the sample `stuck` get the hue,
    /// and end as lost if a failure has lost exactly that many writes.
    fn stripes(&self, samples: &Samples<'_>, stuck: usize, hue: Role) -> Vec<Band> {
        let rpo = self.frame.checks.ledger.stranded_span(self.frame.now_us);
        let are_stuck_lost = rpo.is_some_and(|rpo| rpo.writes.waiting == samples.count(stuck));
        let mut stripes = Vec::new();
        let mut open: Vec<Band> = Vec::new();
        // The open stripes in the rows below this one are stuck writes.
        let mut stuck_rows = 0;
        for index in samples.latest() {
            let at_us = samples.start_us(index);
            let rows = samples.count(index).min(STRIPES_MAX) as usize;
            // Samples only count writes, so a falling count ends the stripes in the last rows, and a rising one adds rows.
            for mut stripe in open.drain(rows.min(open.len())..) {
                stripe.to_us = Some(at_us);
                if are_stuck_lost && stripe.row < stuck_rows {
                    stripe.loss = self.frame.word("lost");
                }
                stripes.push(stripe);
            }
            stuck_rows = stuck_rows.min(rows);
            for row in open.len()..rows {
                open.push(Band { row, ..Band::new(at_us, CONTEXT, "") });
            }
            if index == stuck {
                stuck_rows = rows;
                for stripe in &mut open {
                    stripe.hue = hue;
                }
            }
        }
        stripes.extend(open);
        stripes
    }
}
