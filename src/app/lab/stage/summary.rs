//! The summary shown around the stage of each run in a pair: its name, settings and results.

use super::Stage;
use crate::inspect::settings::{FeaturedSetting, RunSettings};
use crate::inspect::system::SystemGuide;
use crate::pair::{RunPair, RunRow};
use netsplit_base::RunSide;
use netsplit_judge::Model;
use netsplit_shared_views::history::StandingRow;
use netsplit_shared_views::rows::MutantRow;
use netsplit_toolkit::{mode_of, views_of};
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
            row: RunPair::of(self.run).run_row(self.run.focus()),
            title: self.run.labels().title_of(self.run.session().run(), self.run.labels().run_name(self.run.focus())),
            broken: SystemGuide::of(self.run).description().broken,
            standing: judged.then(|| self.history(Model::Linearizable).standing()),
            featured: RunSettings::of(self.run).featured(),
        }
    }
}
