//! A chart in words, for screen readers and for Inspect.

use super::Painter;
use crate::base::sorted;
use crate::drawing::frame::ViewFrame;
use crate::drawing::lanes::chart::{Arrow, ArrowEnd, Band, BandState, Hatch, HatchPlace, Pin, PinKind};
use crate::drawing::text::joined;

/// The summary tells at most this many of the newest things.
const TOLD_MAX: usize = 30;

impl Painter<'_> {
    /// The visible things in the order of time, then the backlogs, the bracket, the card and the nodes without a lane.
    pub(super) fn story(&self) -> String {
        let chart = self.chart;
        let hatches = chart.hatches.iter().filter(|hatch| self.shows_period(hatch.from_us, hatch.to_us));
        let mut told: Vec<(u64, String)> = hatches.map(|hatch| (hatch.from_us, self.tell_hatch(hatch))).collect();
        let arrows = chart.arrows.iter().filter(|arrow| !arrow.label.is_empty() || arrow.end != ArrowEnd::Arrives);
        told.extend(arrows.filter(|arrow| self.shows(arrow.from.1)).map(|arrow| (arrow.from.1, self.tell_arrow(arrow))));
        for (index, lane) in chart.lanes.iter().enumerate() {
            told.extend(lane.pins.iter().filter(|pin| self.shows(pin.at_us)).map(|pin| (pin.at_us, self.tell_pin(index, pin))));
            let bands = lane.bands.iter().filter(|band| !band.text.is_empty() && self.shows_period(band.from_us, band.to_us));
            told.extend(bands.map(|band| (band.from_us, self.tell_band(index, band))));
        }
        sorted::sort_by_key(&mut told, |(at_us, _)| *at_us);
        let mut sentences: Vec<String> = told.drain(told.len().saturating_sub(TOLD_MAX)..).map(|(_, text)| text).collect();
        for (lane, backlog) in chart.lanes.iter().filter_map(|lane| Some((lane, lane.backlog.as_ref()?))) {
            let probe = backlog.probe.as_ref().map_or("", |(_, text)| text);
            sentences.push(format!("{}.", joined([&*lane.name, &lane.remark, &backlog.label, probe], ", ")));
        }
        sentences.extend(chart.bracket.iter().filter_map(|bracket| bracket.texts.first()).map(|text| format!("{text}.")));
        sentences.extend(chart.card.iter().map(|card| card.text()));
        sentences.extend(self.left_out().map(|text| text + "."));
        sentences.join(" ")
    }

    fn lane_name(&self, lane: usize) -> &str {
        self.chart.lanes.get(lane).map_or("", |lane| &lane.name)
    }

    fn tell_period(&self, from_us: u64, to_us: Option<u64>) -> String {
        let (key, to) = to_us.map_or(("since", String::new()), |to_us| ("from-to", self.time(to_us)));
        self.say(key, &[("from", &self.time(from_us)), ("to", &to)])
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
