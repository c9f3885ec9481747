//! A history from a file, with its judgment.

use super::causes::Violation;
use super::{Finding, HistoryView, Position, Report, Source, explain, transactions};
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Scene;
use netsplit_import::traces;
use netsplit_judge::{Assessment, Budget, Convergence, History, Isolation, Judgment, Labels, Model, Operation, Statement, Value};
use netsplit_judge::{Call, Evidence, by_weak_level, converges, isolated, judge, kafka, obstacle};
use netsplit_toolkit::given::Answers;
use netsplit_words::{self as words, Lang};

/// The maximum height of a picture that is sized to fit its content, in logical pixels.
const HEIGHT_MAX: f64 = 1_600.0;

/// A complete history and what the judge says about it.
#[derive(Clone, Debug)]
pub struct Judged {
    history: History,
    labels: Labels,
    model: Model,
    /// `None` if only the assessment says why the verdict is unknown.
    judgment: Option<Judgment>,
    assessment: Option<Assessment>,
    ranks: Ranks,
    has_transactions: bool,
    convergence: Option<Convergence>,
    aside: Option<&'static str>,
    causes: Vec<traces::Finding>,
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
    /// `judgment` must be the judge's answer for this history and model. If no operation succeeded, the verdict is unknown.
    pub fn new(history: History, labels: Labels, model: Model, judgment: Judgment) -> Judged {
        match obstacle(&history).filter(|_| !history.operations.is_empty()) {
            Some(reason) => {
                let assessment = Assessment { model: model.name(), judgment: None, statement: Statement::new(reason) };
                Judged::assemble(history, labels, model, None, Some(assessment))
            }
            None => Judged::assemble(history, labels, model, Some(judgment), None),
        }
    }

    fn assemble(
        history: History,
        labels: Labels,
        model: Model,
        judgment: Option<Judgment>,
        assessment: Option<Assessment>,
    ) -> Judged {
        let ranks = if let Some(Judgment::Passes { order }) = &judgment { Ranks::new(order) } else { Ranks::default() };
        let has_transactions = history.operations.iter().any(|operation| operation.call.is_transaction());
        Judged {
            history,
            labels,
            model,
            judgment,
            assessment,
            ranks,
            has_transactions,
            convergence: None,
            aside: None,
            causes: Vec::new(),
        }
    }

    /// Judges a history. Unless it passes, the report also names likely causes, and says whether the `final_reads` are right.
    pub fn by_model(history: History, labels: Labels, final_reads: &[u32], model: Model, budget: Budget) -> Judged {
        let is_serial = model <= Model::Sequential && history.operations.iter().any(|operation| operation.call.is_transaction());
        if is_serial && let Some(anomaly) = by_weak_level(&history, Isolation::default()) {
            return Judged::assessed(history, labels, model, Assessment { model: model.name(), ..anomaly });
        }
        let judgment = judge(&history, model, budget);
        let eventual = || converges(&history, final_reads, Budget { steps: budget.steps / 10 }).judgment;
        let aside = match (!matches!(judgment, Judgment::Passes { .. })).then(eventual) {
            Some(Judgment::Passes { .. }) => Some("eventual.too"),
            Some(Judgment::Violated(_)) if !final_reads.is_empty() => Some("eventual.neither"),
            _ => None,
        };
        Judged { aside, ..Judged::new(history, labels, model, judgment) }.with_causes()
    }

    /// Judges a history by the check that its workload promises. Sets and counters with final reads promise only convergence.
    #[doc(hidden)]
    pub fn by_default(history: History, labels: Labels, final_reads: &[u32], budget: Budget) -> Judged {
        match final_reads.first().map(|read| &history.operations[*read as usize].call) {
            _ if history.is_kafka() => Judged::kafka(history, labels),
            Some(Call::ReadSet(_) | Call::ReadCounter(_)) => Judged::eventual(history, labels, final_reads, budget),
            _ => Judged::by_model(history, labels, final_reads, Model::Linearizable, budget),
        }
    }

    /// Judges a history against eventual consistency. If no `final_reads` are listed, each client's last read counts.
    pub fn eventual(history: History, labels: Labels, final_reads: &[u32], budget: Budget) -> Judged {
        let convergence = converges(&history, final_reads, budget);
        // Its evidence is ordered by real time, as that of linearizability is.
        let judged = Judged::new(history, labels, Model::Linearizable, convergence.judgment.clone());
        Judged { convergence: Some(convergence), ..judged }.with_causes()
    }

    /// Judges transactions against isolation levels.
    pub fn isolated(history: History, labels: Labels, isolation: Isolation, budget: Budget) -> Judged {
        let assessment = isolated(&history, isolation, budget);
        Judged::assessed(history, labels, Model::Linearizable, assessment)
    }

    fn assessed(history: History, labels: Labels, model: Model, assessment: Assessment) -> Judged {
        let judgment = assessment.judgment.clone();
        let assessment = (judgment.is_none() || !assessment.is_strict()).then_some(assessment);
        let aside = (assessment.as_ref().is_some_and(|it| !it.model.ends_with("committed"))
            && matches!(judgment, Some(Judgment::Violated(_))))
        .then_some("isolation.stronger");
        Judged { aside, ..Judged::assemble(history, labels, model, judgment, assessment) }.with_causes()
    }

    /// Judges Kafka's sends and polls, which must be in the order of their calls.
    pub fn kafka(history: History, labels: Labels) -> Judged {
        let assessment = kafka(&history);
        Judged::assemble(history, labels, Model::Linearizable, assessment.judgment.clone(), Some(assessment))
    }

    fn with_causes(mut self) -> Judged {
        if let Some(Judgment::Violated(evidence)) = &self.judgment {
            let violation = Violation { history: &self.history, labels: &self.labels, evidence };
            let is_linearizability = self.model == Model::Linearizable && self.convergence.is_none();
            self.causes = if self.has_transactions { violation.causes_in_steps() } else { violation.causes(is_linearizability) };
        }
        self
    }

    /// Gives the history back, to judge it again.
    pub fn into_parts(self) -> (History, Labels) {
        (self.history, self.labels)
    }

    /// The view, in a language.
    pub fn view(&self, lang: Lang) -> HistoryView<'_> {
        let finding = match &self.judgment {
            Some(Judgment::Passes { .. }) => Finding::Passes,
            Some(Judgment::Violated(evidence)) => Finding::Violated(evidence),
            Some(Judgment::Unknown(reason)) => Finding::Unknown(*reason),
            None => Finding::Unjudged,
        };
        HistoryView {
            source: Box::new(self),
            model: self.model,
            finding,
            answers: Answers::Shown,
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

    fn contradiction(&self, view: &HistoryView<'_>, evidence: &Evidence) -> String {
        if self.has_transactions { transactions::contradiction(view, evidence) } else { explain::contradiction(view, evidence) }
    }

    fn has_transactions(&self) -> bool {
        self.has_transactions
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

    fn convergence(&self) -> Option<&Convergence> {
        self.convergence.as_ref()
    }

    fn assessment(&self) -> Option<&Assessment> {
        self.assessment.as_ref()
    }

    fn aside(&self) -> Option<&'static str> {
        self.aside
    }

    fn causes(&self) -> &[traces::Finding] {
        &self.causes
    }
}
