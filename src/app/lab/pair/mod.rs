//! The summary shown around the stage of each run in a pair: its name, settings and results.

mod partners;

pub use partners::Partner;

use crate::run::OpenRun;
use crate::run::pair::RunRow;
use crate::stage::Stage;
use netsplit_base::RunSide;
use netsplit_contract::run::Run;
use netsplit_judge::Model;
use netsplit_shared_views::history::StandingRow;
use netsplit_shared_views::rows::MutantRow;
use netsplit_toolkit::{entry, mode_of, views_of};
use netsplit_words as words;
use serde::Serialize;

/// One run at the cursor.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct RunSummary {
    /// Whether this is the first or the second run.
    pub run: RunSide,
    /// The id of its system.
    pub system: &'static str,
    /// The run's name and request counts.
    #[serde(flatten)]
    pub row: RunRow,
    /// The heading above its stage, such as `CP store`.
    pub title: String,
    /// The broken rules that are on.
    pub broken: Vec<MutantRow>,
    /// Whether its history is linearizable; `None` if the system has no History view.
    pub standing: Option<StandingRow>,
    /// The settings to offer beside its name.
    pub featured: Vec<FeaturedSetting>,
}

/// A setting with named values that the system offers beside the run's name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct FeaturedSetting {
    /// The setting's name in plans.
    pub name: &'static str,
    /// The display name.
    pub label: &'static str,
    /// The current value, as an index into `choices`.
    pub value: i64,
    /// The names of its values, from 0.
    pub choices: Vec<&'static str>,
}

impl Stage<'_> {
    /// The summaries of both runs of a pair. A single run has a summary only if its system gives it a name, and has no
    /// modes with views of their own.
    pub fn summaries(&self) -> Vec<RunSummary> {
        let run = self.run.session().run();
        let has_tally = run.label().is_some() && mode_of(run).is_none();
        let count = if self.run.is_pair() { 2 } else { usize::from(has_tally) };
        RunSide::BOTH.into_iter().take(count).map(|run| self.run.with_focus(run, || self.summary())).collect()
    }

    pub(crate) fn summary(&self) -> RunSummary {
        let judged = views_of(self.run.session().run()).contains(&"history");
        RunSummary {
            run: self.run.focus(),
            system: self.run.row_context().names.system,
            row: self.run.run_row(self.run.focus()),
            title: self.run.title_of(self.run.session().run(), self.run.run_name(self.run.focus())),
            broken: self.run.system().broken,
            standing: judged.then(|| self.history(Model::Linearizable).standing()),
            featured: self.run.featured(),
        }
    }
}

impl OpenRun {
    /// A run's name, in the system's template `SYSTEM.run-title` if the system gave the name.
    pub(crate) fn title_of(&self, run: &dyn Run, name: String) -> String {
        let lang = self.row_context().lang;
        let key = format!("{}.run-title", run.info().id);
        let is_titled = run.label().is_some_and(|(own, _)| own == name) && words::text(lang, &key).is_some();
        if is_titled { words::format(lang, &key, &[("run", &name)]) } else { name }
    }

    pub(crate) fn featured(&self) -> Vec<FeaturedSetting> {
        let plan = self.session().plan().alone(self.focus());
        let names = entry(self.session().run().info().id).map_or(&[][..], |entry| (entry.playground.featured_settings)(&plan));
        let settings = self.rules().settings.into_iter().filter(|setting| names.contains(&setting.name));
        settings
            .map(|setting| FeaturedSetting {
                name: setting.name,
                label: setting.label,
                value: plan.setting(setting.name).unwrap_or(setting.default),
                choices: setting.choices,
            })
            .collect()
    }
}
