//! A history from a file, with its judgment.

use super::{Finding, HistoryView, Position, Report, Source};
use crate::drawing::layout::ViewOptions;
use crate::drawing::scene::Scene;
use crate::judge::{History, Judgment, Labels, Model, Operation, Value};
use crate::words::{self, Lang};

/// The maximum height of a picture that is sized to fit its content, in logical pixels.
const HEIGHT_MAX: f64 = 1_600.0;

/// A complete history and what the judge says about it.
#[derive(Clone, Debug)]
pub struct Judged {
    history: History,
    labels: Labels,
    model: Model,
    judgment: Judgment,
    ranks: Ranks,
}

/// By operation, its place in an order, from 1; 0 if it has none.
#[derive(Clone, Debug, Default)]
pub(super) struct Ranks(Vec<u32>);

impl Ranks {
    pub(super) fn new(order: &[u32]) -> Ranks {
        let mut ranks = vec![0; order.iter().max().map_or(0, |last| *last as usize + 1)];
        for (&index, rank) in order.iter().zip(1..) {
            ranks[index as usize] = rank;
        }
        Ranks(ranks)
    }

    pub(super) fn get(&self, index: u32) -> Option<u32> {
        self.0.get(index as usize).copied().filter(|rank| *rank > 0)
    }
}

impl Judged {
    /// `judgment` must be the judge's answer for this history and model.
    pub fn new(history: History, labels: Labels, model: Model, judgment: Judgment) -> Judged {
        let ranks = if let Judgment::Passes { order } = &judgment { Ranks::new(order) } else { Ranks::default() };
        Judged { history, labels, model, judgment, ranks }
    }

    /// Gives the history back, to judge it again.
    pub fn into_parts(self) -> (History, Labels) {
        (self.history, self.labels)
    }

    /// The view, in a language.
    pub fn view(&self, lang: Lang) -> HistoryView<'_> {
        let finding = match &self.judgment {
            Judgment::Passes { .. } => Finding::Passes,
            Judgment::Violated(evidence) => Finding::Violated(evidence),
            Judgment::Unknown(reason) => Finding::Unknown(*reason),
        };
        HistoryView {
            source: Box::new(self),
            model: self.model,
            finding,
            unpromised_by: None,
            home: Position::From(0),
            lang,
            other: None,
            is_first: true,
        }
    }

    /// The verdict, its reason and its evidence.
    pub fn report(&self, lang: Lang) -> Report {
        self.view(lang).report()
    }

    /// The verdict above the evidence, or above the first operations. The picture is as high as its content.
    pub fn picture(&self, width: f64, lang: Lang) -> Scene {
        let mut scene = self.view(lang).scene(Position::Evidence, &ViewOptions::sized(width, HEIGHT_MAX));
        scene.height = scene.shapes.iter().map(|shape| shape.bounds().3).fold(0.0, f64::max).ceil() + 12.0;
        scene
    }
}

impl Source for &Judged {
    fn count(&self) -> u32 {
        self.history.operations.len() as u32
    }

    fn operation(&self, index: u32) -> &Operation {
        &self.history.operations[index as usize]
    }

    fn client(&self, lang: Lang, client: u32) -> String {
        let name = self.labels.clients.get(client as usize).cloned().unwrap_or_else(|| client.to_string());
        if name.parse::<i64>().is_ok() { words::format(lang, "name.client", &[("n", &name)]) } else { name }
    }

    fn key(&self, key: u32) -> Option<String> {
        self.labels.keys.get(key as usize).filter(|name| !name.is_empty()).cloned()
    }

    fn time_us(&self, moment: u32) -> Option<u64> {
        self.labels.times_ns.get(moment as usize).map(|ns| ns / 1_000)
    }

    /// The unit fits the mean distance between moments.
    fn time(&self, lang: Lang, moment: u32) -> Option<String> {
        /// Later times are dates, and are shown from the first call on.
        const YEAR_2001_NS: u64 = 1_000_000_000_000_000_000;
        let times = &self.labels.times_ns;
        let first = *times.first()?;
        let ns = times.get(moment as usize)?.saturating_sub(if first < YEAR_2001_NS { 0 } else { first });
        Some(match times.last()?.saturating_sub(first) / (times.len() as u64 - 1).max(1) {
            0..1_000 => format!("{ns} ns"),
            1_000..1_000_000 => format!("{} µs", ns / 1_000),
            _ => words::time(lang, ns / 1_000),
        })
    }

    fn initial(&self) -> &[Value] {
        &self.history.initial
    }

    fn rank(&self, index: u32) -> Option<u32> {
        self.ranks.get(index)
    }

    fn text(&self, index: u32) -> Option<&str> {
        self.labels.texts.get(index as usize).map(String::as_str)
    }

    fn line(&self, moment: u32) -> Option<u32> {
        self.labels.lines.get(moment as usize).copied()
    }
}
