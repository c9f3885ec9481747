//! The history of a run up to its cursor.

use super::ranks::Ranks;
use super::workload::WorkloadSource;
use super::{Finding, HistoryView, Position, Source, StandingRow, workload_check};
use netsplit_contract::consistency::Consistency;
use netsplit_contract::keys;
use netsplit_contract::run::Run;
use netsplit_judge::{Model, ModelStatus, Operation};
use netsplit_sim::naming::NodeNames;
use netsplit_words::{self as words, Lang};
use std::cell::OnceCell;

/// Finding the order takes a pass over the whole history, so a longer run is numbered only while it is paused.
const NUMBERED_WHILE_PLAYING: usize = 2_000;

/// The history of a run that records none.
struct NoOperations;

struct RunSource<'a> {
    consistency: &'a Consistency,
    system: &'static str,
    names: NodeNames,
    /// Whether no rule is broken and no check has failed.
    is_sound: bool,
    /// `None` if operations are not numbered.
    ranks: Option<OnceCell<Ranks>>,
}

/// How a run stands with each model, strongest first. Empty if no models judge it.
pub fn standings(run: &dyn Run, lang: Lang) -> Vec<StandingRow> {
    let has_models = netsplit_toolkit::views_of(run).contains(&"history") && workload_check(run, lang).is_none();
    let models = Model::ALL.into_iter().filter(|_| has_models);
    models.map(|model| HistoryView::of_run(run, model, false, lang).standing()).collect()
}

impl<'a> HistoryView<'a> {
    /// The view of a run.
    pub fn of_run(run: &'a dyn Run, model: Model, playing: bool, lang: Lang) -> HistoryView<'a> {
        let Some(consistency) = run.consistency() else {
            let unjudged = HistoryView::new(Box::new(NoOperations), model, Finding::Unjudged, lang);
            return match WorkloadSource::of(run) {
                Some(source) => HistoryView { source: Box::new(source), home: Position::UpTo(u32::MAX), ..unjudged },
                None => unjudged,
            };
        };
        let (monitor, system) = (consistency.monitor(), run.info().id);
        let count = monitor.operations().len();
        let finding = match monitor.standing(model) {
            ModelStatus::Passes if consistency.is_complete() => Finding::Passes,
            ModelStatus::Passes => Finding::PassesUpTo(count as u32),
            ModelStatus::PassesUpTo(count) => Finding::PassesUpTo(*count),
            ModelStatus::Violated(evidence) => Finding::Violated(evidence),
            ModelStatus::Unknown(reason) => Finding::Unknown(*reason),
        };
        let ordered = matches!(monitor.standing(Model::Linearizable), ModelStatus::Passes);
        let ranks = (ordered && (!playing || count <= NUMBERED_WHILE_PLAYING)).then(OnceCell::new);
        let implies = |promise: &Model| *promise == model || (*promise <= Model::Causal && *promise < model);
        let promised = consistency.promised().iter().any(implies);
        let variant = || run.label().map(|(name, _)| name);
        let name = || variant().unwrap_or_else(|| words::name(lang, &format!("system.{system}"), system));
        let is_sound = run.violation_count() == 0 && run.naming().broken_rules().is_empty();
        let source = Box::new(RunSource { consistency, system, names: run.naming(), is_sound, ranks });
        let view = HistoryView::new(source, model, finding, lang);
        HistoryView { unpromised_by: (!promised).then(name), home: Position::UpTo(u32::MAX), ..view }
    }

    /// This view as one of a pair.
    pub fn beside(self, other: HistoryView<'a>, is_first: bool) -> HistoryView<'a> {
        HistoryView { other: Some(Box::new(HistoryView { is_first: !is_first, ..other })), is_first, ..self }
    }
}

impl Source for NoOperations {
    fn count(&self) -> u32 {
        0
    }

    fn operation(&self, _: u32) -> &Operation {
        unreachable!("no index is below the count")
    }

    fn client(&self, _: Lang, client: u32) -> String {
        client.to_string()
    }

    fn key(&self, _: u32) -> Option<String> {
        None
    }

    fn time_us(&self, _: u32) -> Option<u64> {
        None
    }

    fn rank(&self, _: u32) -> Option<u32> {
        None
    }
}

impl Source for RunSource<'_> {
    fn count(&self) -> u32 {
        self.consistency.monitor().operations().len() as u32
    }

    fn operation(&self, index: u32) -> &Operation {
        &self.consistency.monitor().operations()[index as usize]
    }

    fn client(&self, lang: Lang, client: u32) -> String {
        words::node_name(lang, self.consistency.client(client), self.names)
    }

    fn key(&self, key: u32) -> Option<String> {
        Some(keys::name(key))
    }

    fn system(&self) -> &'static str {
        self.system
    }

    fn lease_remark(&self, lang: Lang) -> Option<&'static str> {
        let remark = if self.is_sound { "expired" } else { "unreleased" };
        words::text(lang, &format!("{}.history.{remark}", self.system))
    }

    fn time_us(&self, moment: u32) -> Option<u64> {
        self.consistency.moments().get(moment as usize).map(|moment| moment.at_us)
    }

    fn rank(&self, index: u32) -> Option<u32> {
        self.ranks.as_ref()?.get_or_init(|| Ranks::new(&self.consistency.monitor().order())).get(index)
    }
}
