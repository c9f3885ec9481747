//! The pseudocode of a run. It depends on the plan alone, so no line moves while the run plays.

use super::{AlgorithmReader, texts};
use netsplit_toolkit::algorithm::{Handler, Line};
use serde::Serialize;

/// A system's algorithm under a run's settings and broken rules.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct AlgorithmRow {
    pub system: &'static str,
    /// The first screen.
    pub handlers: Vec<HandlerRow>,
    /// The lines of rarer features, and those that can be broken but need another setting.
    pub folded: Vec<HandlerRow>,
}

/// A heading with its lines.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct HandlerRow {
    pub text: String,
    pub lines: Vec<LineRow>,
}

/// A line of pseudocode.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct LineRow {
    pub id: &'static str,
    /// The right line.
    pub text: String,
    /// Whether the settings that it needs are on.
    pub is_in_use: bool,
    pub broken: Vec<BrokenLineRow>,
}

/// A broken version of a line.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct BrokenLineRow {
    /// The id of the broken rule.
    pub mutant: &'static str,
    pub text: String,
    /// Whether it replaces the right line in this run.
    pub is_on: bool,
}

impl AlgorithmReader<'_> {
    /// Whether the system has an algorithm, even if its texts have not been learned.
    pub fn exists(&self) -> bool {
        !self.listing.algorithm.handlers.is_empty()
    }

    /// `None` if the system has no algorithm, or if its texts have not been learned.
    pub fn lines(&self) -> Option<AlgorithmRow> {
        let mut row = AlgorithmRow { system: self.system(), handlers: Vec::new(), folded: Vec::new() };
        for handler in self.listing.algorithm.handlers {
            let text = self.text(&["on", handler.id])?;
            let mut shown = HandlerRow { text: text.clone(), lines: Vec::new() };
            let mut folded = HandlerRow { text, lines: Vec::new() };
            for line in handler.lines {
                if self.listing.shows(handler, line) {
                    shown.lines.push(self.line_row(line)?);
                } else if self.is_folded(handler, line) {
                    folded.lines.push(self.line_row(line)?);
                }
            }
            row.handlers.extend(Some(shown).filter(|shown| !shown.lines.is_empty()));
            row.folded.extend(Some(folded).filter(|folded| !folded.lines.is_empty()));
        }
        self.exists().then_some(row)
    }

    /// A line that is not in use is listed only for a broken rule that no line in use offers.
    fn is_folded(&self, handler: &Handler, line: &Line) -> bool {
        if self.listing.uses(line) {
            return handler.is_rare;
        }
        line.broken.iter().any(|id| !self.is_offered_in_use(id))
    }

    fn is_offered_in_use(&self, broken_rule: &str) -> bool {
        self.listing.algorithm.lines().any(|line| line.broken.contains(&broken_rule) && self.listing.uses(line))
    }

    pub(super) fn line_row(&self, line: &Line) -> Option<LineRow> {
        let mut broken = Vec::new();
        for &mutant in line.broken {
            broken.push(BrokenLineRow {
                mutant,
                text: self.text(&[line.id, "broken", mutant])?,
                is_on: self.listing.is_on(mutant),
            });
        }
        Some(LineRow { id: line.id, text: self.text(&[line.id])?, is_in_use: self.listing.uses(line), broken })
    }

    pub(super) fn text(&self, key_parts: &[&str]) -> Option<String> {
        texts::text(self.run.lang(), self.system(), key_parts)
    }
}
