//! The history of a run up to its cursor.

use super::file::Ranks;
use super::{Finding, HistoryView, Judged, Position, Source, StandingRow};
use crate::contract::consistency::Consistency;
use crate::contract::keys;
use crate::contract::run::Run;
use crate::judge::{History, Judgment, Labels, Model, ModelStatus, Operation};
use crate::sim::naming::NodeNames;
use crate::systems::programs::ProgramFacts;
use crate::words::{self, Lang};
use std::cell::OnceCell;
use std::sync::LazyLock;

/// Finding the order takes a pass over the whole history, so a longer run is numbered only while it is paused.
const NUMBERED_WHILE_PLAYING: usize = 2_000;

static EMPTY: LazyLock<Judged> = LazyLock::new(|| {
    Judged::new(History::default(), Labels::default(), Model::Linearizable, Judgment::Passes { order: Vec::new() })
});

struct RunSource<'a> {
    consistency: &'a Consistency,
    system: &'static str,
    names: NodeNames,
    program: Option<ProgramFacts<'a>>,
    /// `None` if operations are not numbered.
    ranks: Option<OnceCell<Ranks>>,
}

/// How a run stands with each model, strongest first. Empty if the system has no History view.
pub fn standings(run: &dyn Run, lang: Lang) -> Vec<StandingRow> {
    let models = Model::ALL.into_iter().filter(|_| crate::systems::views_of(run).contains(&"history"));
    models.map(|model| HistoryView::of_run(run, model, false, lang).standing()).collect()
}

impl<'a> HistoryView<'a> {
    /// The view of a run.
    pub fn of_run(run: &'a dyn Run, model: Model, playing: bool, lang: Lang) -> HistoryView<'a> {
        let Some(consistency) = run.consistency() else {
            return HistoryView { model, finding: Finding::Unjudged, ..EMPTY.view(lang) };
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
        let variant = || run.label().map(|(name, _)| name).or_else(|| Some(run.program()?.workload));
        let name = || variant().unwrap_or_else(|| words::name(lang, &format!("system.{system}"), system));
        HistoryView {
            source: Box::new(RunSource { consistency, system, names: run.naming(), program: ProgramFacts::of(run), ranks }),
            model,
            finding,
            unpromised_by: (!promised).then(name),
            home: Position::UpTo(u32::MAX),
            lang,
            other: None,
            is_first: true,
        }
    }

    /// This view as one of a pair.
    pub(crate) fn beside(self, other: HistoryView<'a>, is_first: bool) -> HistoryView<'a> {
        HistoryView { other: Some(Box::new(HistoryView { is_first: !is_first, ..other })), is_first, ..self }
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
        self.program.is_none_or(ProgramFacts::has_keys).then(|| keys::name(key))
    }

    fn broadcasts(&self) -> bool {
        self.program.is_some_and(ProgramFacts::broadcasts)
    }

    fn system(&self) -> &'static str {
        self.system
    }

    fn time_us(&self, moment: u32) -> Option<u64> {
        self.consistency.moments().get(moment as usize).map(|moment| moment.at_us)
    }

    fn rank(&self, index: u32) -> Option<u32> {
        self.ranks.as_ref()?.get_or_init(|| Ranks::new(&self.consistency.monitor().order())).get(index)
    }
}
