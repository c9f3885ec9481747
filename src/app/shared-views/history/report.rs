//! A judgment in words and rows, for the page and the command line.

use super::{Finding, HistoryView, Position};
#[cfg(feature = "files")]
use crate::trace_report::FindingRow;
use netsplit_drawing::layout::ViewOptions;
use netsplit_judge::{Call, Model, Operation, Outcome, Reason, Statement};
use netsplit_words as words;
use netsplit_words::render::capital;
use serde::Serialize;

/// A report lists this many operations of the evidence, and as many sources.
const LISTED: usize = 50;

/// A history's verdict for one consistency model.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct StandingRow {
    /// The [name](Model::name) of the consistency model. In the summary of a run that its workload judges, the id of a property.
    #[cfg_attr(feature = "ts", ts(type = "ConsistencyModel"))]
    pub model: &'static str,
    /// `passes`, `violated` or `unknown`.
    #[cfg_attr(feature = "ts", ts(type = "'passes' | 'violated' | 'unknown'"))]
    pub status: &'static str,
    /// Whether the system promises this model or one that implies it. Otherwise it is only measured.
    pub promised: bool,
    /// `not linearizable; the AP store does not promise it`.
    pub verdict: String,
    /// The reason for the verdict.
    pub sentence: String,
}

/// The verdict of a workload's check on a history.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "HistoryCheck"))]
pub struct CheckRow {
    /// The id of the property.
    pub(super) property: &'static str,
    /// `passes`, `violated` or `unknown`.
    #[cfg_attr(feature = "ts", ts(type = "'passes' | 'violated' | 'unknown'"))]
    pub(super) status: &'static str,
    /// Whether the view marks any operation.
    pub(super) has_evidence: bool,
    /// The property's name with its status.
    pub(super) verdict: String,
    /// The reason for the verdict.
    pub(super) sentence: String,
}

/// A verdict with its evidence.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "HistoryReport"))]
#[non_exhaustive]
pub struct Report {
    /// The [name](Model::name) of the consistency model or isolation level, `eventual` or `kafka`.
    #[cfg_attr(feature = "ts", ts(type = r#"ConsistencyModel | "eventual" | "kafka" | IsolationLevel"#))]
    pub model: &'static str,
    /// `passes`, `violated` or `unknown`.
    #[cfg_attr(feature = "ts", ts(type = "'passes' | 'violated' | 'unknown'"))]
    pub status: &'static str,
    /// `not linearizable`.
    pub verdict: String,
    /// The reason for the verdict.
    pub sentence: String,
    /// The length of the history.
    pub operations: u32,
    /// The operations that contradict each other, in the order of their answers; at most the last 50.
    pub evidence: Vec<OperationRow>,
    /// The operations that wrote what those returned; at most the last 50.
    pub sources: Vec<OperationRow>,
    /// How many operations the two lists leave out.
    pub unlisted: usize,
    /// False if the evidence may contain operations that it does not need.
    pub minimal: bool,
    /// The search reached its limit, so a larger budget may decide.
    pub exhausted: bool,
    /// Likely causes of a violation that lie in the test or its record.
    #[cfg(feature = "files")]
    pub causes: Vec<FindingRow>,
    /// The faults of a file that overlap the evidence and its sources; at most the last 20.
    pub faults: Vec<FaultRow>,
}

/// A fault that a history's nemesis injected.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "HistoryFault"))]
#[non_exhaustive]
pub struct FaultRow {
    /// Its kind in the file's words, such as `partition`.
    pub name: String,
    /// The line of its start.
    pub line: u32,
    /// The line of its end, unless it is never repaired.
    pub end_line: Option<u32>,
    /// Kind, targets, times and lines, on one line.
    pub text: String,
}

/// An operation of a history.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "HistoryOperation"))]
#[non_exhaustive]
pub struct OperationRow {
    /// Its place in the order of calls, from 0.
    pub index: u32,
    /// The client's name.
    pub client: String,
    /// `write x = 1`.
    pub label: String,
    /// `ok`, `fail` or `unknown`.
    #[cfg_attr(feature = "ts", ts(type = "'ok' | 'fail' | 'unknown'"))]
    pub outcome: &'static str,
    /// The line of the call in the file.
    pub line: Option<u32>,
    /// Client, label, times, lines and part in the verdict, on one line.
    pub text: String,
}

/// The content of one picture of the lanes.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "HistoryPage"))]
#[non_exhaustive]
pub struct Page {
    /// The length of the history.
    pub operations: u32,
    /// `Operations 1 to 12 of 480`.
    pub caption: String,
    /// The visible operations, in the order of their calls.
    pub shown: Vec<OperationRow>,
    /// Left, top, width and height of each one's bar.
    pub boxes: Vec<[f64; 4]>,
    /// The visible faults of a file; at most 20 of each kind.
    pub faults: Vec<FaultRow>,
    /// While the answers are hidden: `Is this history linearizable?`
    pub question: Option<String>,
}

impl HistoryView<'_> {
    /// The verdict and its reason.
    pub fn standing(&self) -> StandingRow {
        if let Some(CheckRow { property, status, verdict, sentence, .. }) = self.source.check(self.lang) {
            return StandingRow { model: property, status, promised: true, verdict, sentence };
        }
        let model = self.model_name();
        let status = match self.finding {
            Finding::Passes => "passes",
            Finding::Violated(_) => "violated",
            Finding::PassesUpTo(_) | Finding::Unknown(_) | Finding::Unjudged => "unknown",
        };
        let name = self.model_key();
        let own = words::text(self.lang, &format!("judge.{name}.{status}"));
        let mut verdict = own.map_or_else(|| self.say(status, &[("model", &self.model_title())]), str::to_owned);
        if let (Finding::Violated(_), Some(system)) = (self.finding, self.unpromised_by) {
            verdict = self.say("unpromised", &[("verdict", &verdict), ("system", system)]);
        }
        let reason = self.source.doubt(self).or_else(|| self.statement()).or_else(|| self.eventual_sentence());
        let mut sentence = capital(reason.unwrap_or_else(|| self.sentence()));
        sentence.extend(self.source.aside().map(|key| format!(" {}", self.say(key, &[]))));
        sentence.extend(self.source.remarks(self).iter().map(|remark| format!(" {remark}")));
        StandingRow { model, status, promised: self.unpromised_by.is_none(), verdict, sentence }
    }

    fn model_name(&self) -> &'static str {
        if self.source.convergence().is_some() {
            return "eventual";
        }
        self.source.assessment().map_or(self.model.name(), |assessment| assessment.model)
    }

    /// The model's name in the catalog. Linearizable transactions are called strictly serializable.
    pub(super) fn model_key(&self) -> &'static str {
        let model = self.model_name();
        if model == Model::Linearizable.name() && self.source.has_transactions() { "strict-serializable" } else { model }
    }

    /// Isolation levels have the same titles in all languages.
    pub(super) fn model_title(&self) -> String {
        let name = self.model_key();
        words::text(self.lang, &format!("judge.{name}")).map_or_else(|| name.replace('-', " "), str::to_owned)
    }

    /// The reason that an assessment gives, with the history's names.
    fn statement(&self) -> Option<String> {
        let Statement { kind, client, key, value, other, n } = self.source.assessment()?.statement;
        let (client, key) = (self.client(client), self.key(key).unwrap_or_else(|| key.to_string()));
        let (value, other, n) = (self.value(value), self.value(other), n.to_string());
        let args = [("client", client.as_str()), ("key", &key), ("value", &value), ("other", &other), ("n", &n)];
        let named = self.evidence().map_or(&[][..], |evidence| &evidence.operations);
        let is_indefinite = named.iter().any(|index| self.source.indefinite_error(self.source.operation(*index)).is_some());
        let name = kind.key.strip_prefix("judge.")?;
        Some(self.say(if is_indefinite && name == "kafka.refused" { "kafka.refused.indefinite" } else { name }, &args))
    }

    /// The reason for a verdict on eventual consistency, unless another model would give the same.
    fn eventual_sentence(&self) -> Option<String> {
        let convergence = self.source.convergence()?;
        let key = match self.finding {
            Finding::Passes if convergence.reads == 1 => "eventual.one",
            Finding::Passes if convergence.reads > 1 => "eventual.all",
            Finding::Unknown(Reason::NotReadOrWrite(_)) if convergence.lacks_read => "eventual.unread",
            Finding::Unknown(Reason::NotReadOrWrite(_)) => "eventual.other-type",
            _ => return None,
        };
        let operation = self.stuck_at().map(|index| self.quoted(self.source.operation(index))).unwrap_or_default();
        Some(self.say(key, &[("operation", &operation), ("n", &convergence.reads.to_string())]))
    }

    fn sentence(&self) -> String {
        let key = match self.finding {
            Finding::Violated(evidence) => return self.source.contradiction(self, evidence),
            Finding::Passes if self.source.count() == 0 => "empty",
            Finding::Passes if self.model == Model::Linearizable && self.is_live() => "one-copy",
            Finding::Passes if self.model <= Model::Sequential => "one-order",
            Finding::Passes => "fits",
            Finding::PassesUpTo(count) => return self.say_counted("fits-so-far", count as usize, &[]),
            Finding::Unjudged => "unjudged",
            Finding::Unknown(Reason::TooManyOrders { stuck_at: None }) => "too-many",
            Finding::Unknown(Reason::TooManyOrders { .. }) => "too-many.at",
            Finding::Unknown(Reason::RepeatedValues) => "repeated",
            Finding::Unknown(Reason::NotReadOrWrite(_))
                if self.source.has_transactions() && self.model != Model::Linearizable =>
            {
                "transactions.unchecked"
            }
            Finding::Unknown(Reason::NotReadOrWrite(_)) => "not-read-or-write",
            Finding::Unknown(Reason::MixedTypes(_)) => "mixed",
        };
        let operation = self.stuck_at().map(|index| self.quoted(self.source.operation(index)));
        self.say(key, &[("operation", &operation.unwrap_or_default())])
    }

    /// The verdict, its reason and its evidence.
    pub fn report(&self) -> Report {
        let StandingRow { model, status, verdict, mut sentence, .. } = self.standing();
        let (lists, minimal): ([&[u32]; 2], bool) = match self.evidence() {
            Some(evidence) => ([&evidence.operations, &evidence.sources], evidence.minimal),
            _ => ([&[], &[]], true),
        };
        let excess = |list: &[u32]| list.len().saturating_sub(LISTED);
        let [evidence, sources] = lists.map(|list| list[excess(list)..].iter().map(|index| self.row(*index)).collect());
        sentence.extend(self.unlisted_sum(&lists.map(|list| &list[..excess(list)]).concat()));
        let (operations, unlisted) = (self.source.count(), lists.into_iter().map(excess).sum());
        let exhausted = matches!(self.finding, Finding::Unknown(Reason::TooManyOrders { .. }));
        let faults = self.source.fault_rows(self, None);
        Report {
            model,
            status,
            verdict,
            sentence,
            operations,
            evidence,
            sources,
            unlisted,
            minimal,
            exhausted,
            #[cfg(feature = "files")]
            causes: self.source.causes().iter().map(|cause| FindingRow::new(self.lang, cause)).collect(),
            faults,
        }
    }

    /// A sentence that lets the reader check a counter's total, although these operations are not listed.
    fn unlisted_sum(&self, unlisted: &[u32]) -> Option<String> {
        let amount = |index: &u32| match self.source.operation(*index) {
            Operation { call: Call::Add(amount), outcome, .. } => {
                Some(if *outcome == Outcome::Ok { i128::from(*amount) } else { 0 })
            }
            _ => None,
        };
        let sum: i128 = unlisted.iter().map(amount).sum::<Option<_>>().filter(|_| !unlisted.is_empty())?;
        Some(format!(" {}", self.say("sum.unlisted", &[("sum", &sum.to_string())])))
    }

    /// What [`HistoryView::lanes`] draws with the same arguments.
    pub fn page(&self, position: Position, options: &ViewOptions) -> Page {
        let bands = self.bands(position, options.width, options.height);
        Page {
            operations: self.source.count(),
            shown: bands.iter().flat_map(|band| &band.bars).map(|bar| self.row(bar.index)).collect(),
            boxes: bands
                .iter()
                .flat_map(|band| band.bars.iter().map(|bar| band.area(bar)))
                .map(|area| [area.left, area.top, area.width, area.height])
                .collect(),
            caption: bands.last().map(|last| last.caption.clone()).unwrap_or_default(),
            faults: bands.iter().flat_map(|band| self.source.fault_rows(self, Some(band))).collect(),
            question: self.question(),
        }
    }

    fn row(&self, index: u32) -> OperationRow {
        let operation = self.source.operation(index);
        let outcome = match operation.outcome {
            Outcome::Ok => "ok",
            Outcome::Fail => "fail",
            Outcome::Unknown => "unknown",
        };
        let (client, label, line) = (self.client(operation.client), self.label(operation), self.source.line(operation.invoked));
        OperationRow { index, client, label, outcome, line, text: self.description(index) }
    }
}
