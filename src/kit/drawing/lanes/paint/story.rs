//! A chart in words, for screen readers and for Inspect.

use super::Painter;
use crate::frame::ViewFrame;
use crate::lanes::chart::{Arrow, ArrowEnd, Band, BandState, Hatch, HatchPlace, Pin, PinKind};
use crate::text::joined;
use netsplit_base::sorted;

/// The summary tells at most this many of the newest things.
const TOLD_MAX: usize = 30;

impl Painter<'_> {
    /// The chart in words, for the scene's summary: the latest visible events in the order of time, then the backlogs, the
    /// bracket, the card and the nodes without a lane.
    pub(super) fn story(&self) -> String {
        let mut sentences = self.latest_sentences();
        for lane in &self.chart.lanes {
            let Some(backlog) = &lane.backlog else { continue };
            let probe = backlog.probe.as_ref().map_or("", |(_, text)| text);
            sentences.push(format!("{}.", joined([&*lane.name, &lane.remark, &backlog.label, probe], ", ")));
        }
        if let Some(bracket) = &self.chart.bracket
            && let Some(text) = bracket.texts.first()
        {
            sentences.push(format!("{text}."));
        }
        if let Some(card) = &self.chart.card {
            sentences.push(card.text());
        }
        if let Some(text) = self.left_out() {
            sentences.push(text + ".");
        }
        sentences.join(" ")
    }

    /// A sentence for each of the newest visible hatches, arrows, pins and bands, in the order in which they begin.
    fn latest_sentences(&self) -> Vec<String> {
        let mut timed: Vec<(u64, String)> = Vec::new();
        for hatch in &self.chart.hatches {
            if self.shows_period(hatch.from_us, hatch.to_us) {
                timed.push((hatch.from_us, self.tell_hatch(hatch)));
            }
        }
        for arrow in &self.chart.arrows {
            let (_, sent_us) = arrow.from;
            let is_routine = arrow.label.is_empty() && arrow.end == ArrowEnd::Arrives;
            if !is_routine && self.shows(sent_us) {
                timed.push((sent_us, self.tell_arrow(arrow)));
            }
        }
        for (index, lane) in self.chart.lanes.iter().enumerate() {
            for pin in &lane.pins {
                if self.shows(pin.at_us) {
                    timed.push((pin.at_us, self.tell_pin(index, pin)));
                }
            }
            for band in &lane.bands {
                if !band.text.is_empty() && self.shows_period(band.from_us, band.to_us) {
                    timed.push((band.from_us, self.tell_band(index, band)));
                }
            }
        }
        sorted::sort_by_key(&mut timed, |(at_us, _)| *at_us);
        let first = timed.len().saturating_sub(TOLD_MAX);
        timed.drain(first..).map(|(_, text)| text).collect()
    }

    fn lane_name(&self, lane: usize) -> &str {
        self.chart.lanes.get(lane).map_or("", |lane| &lane.name)
    }

    fn tell_period(&self, from_us: u64, to_us: Option<u64>) -> String {
        let from = self.time(from_us);
        match to_us {
            Some(to_us) => self.say("from-to", &[("from", &from), ("to", &self.time(to_us))]),
            None => self.say("since", &[("from", &from)]),
        }
    }

    pub(super) fn tell_band(&self, lane: usize, band: &Band) -> String {
        let value = if band.text.is_empty() { self.word("empty") } else { band.text.clone() };
        let state = if band.state == BandState::Pending { self.word("pending") } else { String::new() };
        let period = self.tell_period(band.from_us, band.to_us);
        format!("{} {period}: {}.", self.lane_name(lane), joined([&value, &band.remark, &state, &band.loss], ", "))
    }

    pub(super) fn tell_pin(&self, lane: usize, pin: &Pin) -> String {
        let reason = if let PinKind::Discarded { reason, .. } = &pin.kind { reason.as_str() } else { "" };
        let text = joined([&*pin.text, &pin.answer, reason], ", ");
        self.say("operation", &[("lane", self.lane_name(lane)), ("at", &self.time(pin.at_us)), ("text", &text)])
    }

    pub(super) fn tell_arrow(&self, arrow: &Arrow) -> String {
        let ends = [("from", self.lane_name(arrow.from.0)), ("to", self.lane_name(arrow.to.0)), ("at", &self.time(arrow.from.1))];
        let fate = match arrow.end {
            ArrowEnd::Lost if arrow.label.is_empty() => self.word("lost"),
            _ => String::new(),
        };
        format!("{}.", joined([&self.say("arrow", &ends), &fate, &arrow.label], ", "))
    }

    pub(super) fn tell_hatch(&self, hatch: &Hatch) -> String {
        let place = match hatch.place {
            HatchPlace::On(lane) | HatchPlace::Along(lane) => self.lane_name(lane).to_owned(),
            HatchPlace::Above(lane) => {
                self.say("above", &[("upper", self.lane_name(lane.wrapping_sub(1))), ("lower", self.lane_name(lane))])
            }
        };
        format!("{place} {}: {}.", self.tell_period(hatch.from_us, hatch.to_us), hatch.texts.first().map_or("", String::as_str))
    }
}
