//! A history from a file, with its judgment.

use super::causes::Violation;
use super::faults::{FaultLane, Faults};
use super::guesses::{Trial, Verdict, indefinite_error};
use super::layout::Layout;
use super::ranks::Ranks;
use super::{FaultRow, Finding, HistoryView, Position, Report, Source, explain, transactions};
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::{Scene, Shape};
use netsplit_import::histories::{Alternative, Annotations};
use netsplit_import::traces;
use netsplit_judge::{Assessment, Budget, Convergence, History, Isolation, Judgment, Labels, Model, Operation, Statement, Value};
use netsplit_judge::{Call, Evidence, Reason, by_weak_level, converges, isolated, judge, kafka, obstacle};
use netsplit_words::{self as words, Lang};

/// The maximum height of a picture that is sized to fit its content, in logical pixels.
const HEIGHT_MAX: f64 = 1_600.0;

/// What a history is checked for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Check {
    /// What its workload promises: Kafka's guarantees for sends and polls, eventual consistency for a set or a counter with final
    /// reads, and otherwise linearizability.
    Promised,
    /// A consistency model.
    Model(Model),
    /// Eventual consistency.
    Eventual,
    /// Isolation levels.
    Isolation(Isolation),
    /// Kafka's guarantees.
    Kafka,
}

/// A complete history and what the judge says about it.
#[derive(Clone, Debug)]
pub struct Judged {
    history: History,
    labels: Labels,
    model: Model,
    /// `None` if only the assessment or the doubt says why the verdict is unknown.
    pub(super) judgment: Option<Judgment>,
    assessment: Option<Assessment>,
    ranks: Ranks,
    has_transactions: bool,
    convergence: Option<Convergence>,
    aside: Option<&'static str>,
    causes: Vec<traces::Finding>,
    clock: Clock,
    doubt: Option<Doubt>,
    /// The failed update with an indefinite error on which the violation rests.
    doubtful_failure: Option<u32>,
}

/// Why a verdict was withdrawn.
#[derive(Clone, Copy, Debug)]
enum Doubt {
    /// The verdicts in the order of the lines and in that of the times.
    Order(Verdict, Verdict),
    /// A pass would rest on a guess about this line.
    Guess(u32),
}

/// How a file's times are shown.
#[derive(Clone, Copy, Debug)]
struct Clock {
    origin_ns: u64,
    /// The mean distance between moments, which decides the unit.
    step_ns: u64,
}

impl Clock {
    fn of(labels: &Labels) -> Clock {
        /// Later times are dates, and are shown from the first record on.
        const YEAR_2001_NS: u64 = 1_000_000_000_000_000_000;
        let times = || labels.times_ns.iter().copied();
        let (first, last) = (times().min().unwrap_or(0), times().max().unwrap_or(0));
        let first_fault = labels.faults.first().and_then(|fault| fault.start.time_ns).filter(|time| *time >= YEAR_2001_NS);
        let origin_ns = if first < YEAR_2001_NS { 0 } else { first.min(first_fault.unwrap_or(first)) };
        Clock { origin_ns, step_ns: (last - first) / (times().len().max(2) as u64 - 1) }
    }

    fn show(self, lang: Lang, time_ns: u64) -> String {
        let ns = time_ns.saturating_sub(self.origin_ns);
        match self.step_ns {
            0..1_000 => format!("{ns} ns"),
            1_000..1_000_000 => format!("{} µs", ns / 1_000),
            _ => words::time(lang, ns / 1_000),
        }
    }
}

impl Judged {
    /// Judges a file's history. A verdict that depends on one of the reader's guesses is unknown.
    pub fn of(history: History, labels: Labels, annotations: &Annotations, check: Check, budget: Budget) -> Judged {
        let Annotations { final_reads, guesses } = annotations;
        let check = match final_reads.first().map(|read| &history.operations[*read as usize].call) {
            _ if check != Check::Promised => check,
            _ if history.is_kafka() => Check::Kafka,
            Some(Call::ReadSet(_) | Call::ReadCounter(_)) => Check::Eventual,
            _ => check,
        };
        let mut judged = Judged::by_check(history, labels, final_reads, check, budget);
        let trial = Trial { history: &judged.history, judgment: judged.judgment.as_ref(), final_reads, check, budget };
        let verdict = Verdict::of(trial.judgment);
        for guess in guesses {
            let (other, is_order) = (trial.under(guess), matches!(guess.alternative, Alternative::Times(_)));
            if other != verdict {
                let doubt = if is_order { Doubt::Order(verdict, other) } else { Doubt::Guess(guess.finding.line) };
                let judgment =
                    (other == Verdict::Exhausted).then_some(Judgment::Unknown(Reason::TooManyOrders { stuck_at: None }));
                let causes = vec![guess.finding.clone()];
                return Judged { judgment, doubt: Some(doubt), causes, ranks: Ranks::default(), aside: None, ..judged };
            }
            // The evidence follows the lines, and the times may show a better one.
            if is_order && verdict != Verdict::Passes {
                judged.causes.push(guess.finding.clone());
            }
        }
        judged.doubtful_failure = trial.doubtful_failure(&judged.labels);
        judged
    }

    /// Judges the operations as they stand.
    pub(super) fn by_check(history: History, labels: Labels, final_reads: &[u32], check: Check, budget: Budget) -> Judged {
        match check {
            Check::Promised => Judged::by_model(history, labels, final_reads, Model::Linearizable, budget),
            Check::Model(model) => Judged::by_model(history, labels, final_reads, model, budget),
            Check::Eventual => Judged::eventual(history, labels, final_reads, budget),
            Check::Isolation(levels) => Judged::isolated(history, labels, levels, budget),
            Check::Kafka => Judged::kafka(history, labels),
        }
    }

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
            clock: Clock::of(&labels),
            doubt: None,
            doubtful_failure: None,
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
        let eventual = || converges(&history, final_reads, Budget { steps: budget.steps / 10 });
        let aside = match (!matches!(judgment, Judgment::Passes { .. })).then(eventual) {
            Some(Convergence { judgment: Judgment::Passes { .. }, .. }) => Some("eventual.too"),
            Some(Convergence { judgment: Judgment::Violated(_), invents: false, .. }) if !final_reads.is_empty() => {
                Some("eventual.neither")
            }
            _ => None,
        };
        Judged { aside, ..Judged::new(history, labels, model, judgment) }.with_causes()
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

    fn with_faults<T>(&self, view: &HistoryView<'_>, work: impl FnOnce(Faults<'_>) -> T) -> T {
        work(Faults { view, all: &self.labels.faults, time: &|time_ns| self.clock.show(view.lang, time_ns) })
    }

    /// Cites the error of the failure on which the violation rests.
    fn failure_remark(&self, view: &HistoryView<'_>) -> Option<String> {
        let answer = self.history.operations[self.doubtful_failure? as usize].returned;
        let line = self.labels.lines.get(answer as usize)?.to_string();
        Some(view.say("indefinite", &[("from", &line), ("error", indefinite_error(&self.labels, answer)?)]))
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
        HistoryView::new(Box::new(self), self.model, finding, lang)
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

    fn time(&self, lang: Lang, moment: u32) -> Option<String> {
        Some(self.clock.show(lang, *self.labels.times_ns.get(moment as usize)?))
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

    fn doubt(&self, view: &HistoryView<'_>) -> Option<String> {
        Some(match self.doubt? {
            Doubt::Order(by_lines, by_times) => {
                let [one, other] = [by_lines, by_times].map(|verdict| view.say(&format!("guess.{}", verdict.name()), &[]));
                view.say("guess.order", &[("one", &one), ("other", &other)])
            }
            Doubt::Guess(line) => view.say("guess.open", &[("from", &line.to_string())]),
        })
    }

    fn remarks(&self, view: &HistoryView<'_>) -> Vec<String> {
        self.failure_remark(view).into_iter().chain(self.with_faults(view, |faults| faults.sentence())).collect()
    }

    fn indefinite_error(&self, operation: &Operation) -> Option<&str> {
        indefinite_error(&self.labels, operation.returned)
    }

    fn fault_lanes(&self, view: &HistoryView<'_>, layout: &Layout, height: f64) -> Vec<FaultLane> {
        self.with_faults(view, |faults| faults.lanes(layout, height))
    }

    fn draw_faults(&self, view: &HistoryView<'_>, shapes: &mut Vec<Shape>, layout: &Layout, options: &ViewOptions) {
        self.with_faults(view, |faults| faults.draw(shapes, layout, options));
    }

    fn fault_rows(&self, view: &HistoryView<'_>, layout: Option<&Layout>) -> Vec<FaultRow> {
        self.with_faults(view, |faults| layout.map_or_else(|| faults.evidence_rows(), |layout| faults.visible_rows(layout)))
    }
}
