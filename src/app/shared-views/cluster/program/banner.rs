//! The first violation, across the top of the picture.

use super::super::ClusterInput;
use netsplit_contract::run::Run;
use netsplit_contract::verdict::Verdict;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::labels::Labels;
use netsplit_drawing::scene::{Anchor, Role, Text};
use netsplit_drawing::text::abridged;
use netsplit_toolkit::program_facts;
use netsplit_toolkit::programs::{Halt, ProgramFacts};
use netsplit_words::{self as words, Report, render};

const MARGIN: f64 = 4.0;
/// The room for the sign, left of the text.
const INDENT: f64 = 34.0;
/// A lower picture leaves the details to the caption.
const DETAILED_FROM: f64 = 340.0;

pub(in crate::cluster) struct Banner {
    label: Label,
    /// The whole text, for screen readers.
    pub(in crate::cluster) sentences: String,
}

impl Banner {
    /// `None` while no property is violated.
    pub(in crate::cluster) fn of(input: &ClusterInput<'_>, run: &dyn Run, backdated: Option<Verdict>) -> Option<Banner> {
        let facts = program_facts(run)?;
        if run.violation_count() == 0 && backdated.is_none() {
            return None;
        }
        let halt = facts.halts().first();
        let Report { headline, details } = match (halt, backdated) {
            (Some(halt), _) => halted(input, facts, halt),
            (None, Some(verdict)) => violated(input, &[verdict])?,
            (None, None) => violated(input, &run.verdicts())?,
        };
        let width = input.options.width - INDENT - 4.0 * MARGIN;
        let is_high = input.options.height >= DETAILED_FROM;
        let mut label = Label::new(&headline, if is_high { 18.0 } else { 14.0 }, Role::Violated).bold().flowed(width);
        if is_high || halt.is_some() {
            let size = if Text::width_of(&details, 13.0) <= width { 13.0 } else { 12.0 };
            label = label.wrapped(&details, size, Role::Muted, width, 2);
        }
        Some(Banner { label, sentences: format!(" {headline}. {details}") })
    }

    pub(in crate::cluster) fn height(&self) -> f64 {
        (self.label.height() + 8.0).max(26.0) + MARGIN
    }

    pub(in crate::cluster) fn draw(&self, labels: &mut Labels, top: f64, width: f64) {
        let area = Area { left: MARGIN, top: top + MARGIN, width: width - 2.0 * MARGIN, height: self.height() - MARGIN };
        let start = Point::new(area.left, area.middle().y);
        labels.sheet.panel(area, Fill::Hollow(Role::Violated));
        labels.sheet.violation_sign(start.by(INDENT / 2.0, 0.0));
        labels.sheet.write(&self.label, start.by(INDENT, 0.0), Anchor::Start);
        labels.protect(area);
    }
}

/// The banner's text for a program that halted. It names all servers with the same kind of failure on the same line as the
/// `first` one, and gives that one's reason.
fn halted(input: &ClusterInput<'_>, facts: &dyn ProgramFacts, first: &Halt) -> Report {
    const DETAILS_CHARS_MAX: usize = 240;
    let lang = input.options.lang;
    let alike = facts.halts().iter().filter(|halt| halt.kind == first.kind && halt.line == first.line);
    let mut nodes = Vec::new();
    for node in input.nodes {
        if alike.clone().any(|halt| halt.node == node.id) {
            nodes.push(node.id);
        }
    }
    let n = nodes.len().to_string();
    let line = first.line.unwrap_or(0).to_string();
    let key = if first.line.is_some() { "program.halts.at" } else { "program.halts" };
    let headline =
        words::format(lang, key, &[("nodes", &render::nodes(lang, &nodes, input.names.nodes)), ("n", &n), ("line", &line)]);
    let speaks_for_itself = matches!(first.kind, "syntax" | "thrown") && !first.message.is_empty();
    let reason = if speaks_for_itself { first.message.clone() } else { first.reason(lang) };
    Report { headline, details: abridged(&reason, DETAILS_CHARS_MAX) }
}

/// The banner's text for the earliest violation, or `None` if no verdict has evidence. If the verdict's template marks no
/// headline, the headline names the property.
fn violated(input: &ClusterInput<'_>, verdicts: &[Verdict]) -> Option<Report> {
    let lang = input.options.lang;
    let violations = verdicts.iter().filter_map(|verdict| Some((verdict.evidence.as_ref()?.at_us, verdict)));
    let (_, earliest) = violations.min_by_key(|(at_us, _)| *at_us)?;
    if let Some(report) = words::verdict_report(lang, earliest, &input.names) {
        return Some(report);
    }
    let headline = words::violated_properties(lang, &[earliest.property]);
    Some(Report { headline, details: words::verdict_sentence(lang, earliest, &input.names) })
}
