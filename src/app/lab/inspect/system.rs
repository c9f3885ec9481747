//! The description of the run's system.

use super::settings::RunSettings;
use crate::run::OpenRun;
use netsplit_base::RunSide;
use netsplit_contract::inspect::SystemInfo;
use netsplit_contract::mixed::Systems;
use netsplit_shared_views::help::HelpText;
use netsplit_shared_views::rows::{RulesText, SystemText};
use netsplit_toolkit::{pictures_of, views_of};

/// Describes the run's system to the reader: its views, legends, glossary and rules. Nothing here depends on the cursor.
#[derive(Clone, Copy)]
pub struct SystemGuide<'a> {
    run: &'a OpenRun,
}

impl<'a> SystemGuide<'a> {
    pub fn of(run: &'a OpenRun) -> SystemGuide<'a> {
        SystemGuide { run }
    }

    /// The description of the focused run's system. In a pair, it has the kinds of messages and the view texts of both systems.
    pub fn description(&self) -> SystemText {
        let both = self.systems_in_their_modes();
        self.run.row_context().system_among(
            &both[self.run.focus().index()],
            Systems(both.each_ref()),
            RunSettings::of(self.run).broken_rules(),
        )
    }

    /// The ids of the views that either run has.
    pub fn views(&self) -> Vec<&'static str> {
        Systems(self.systems_in_their_modes().each_ref()).views()
    }

    /// The legends of the system's views, and its glossary. A pair has those of both systems.
    pub fn help(&self) -> HelpText {
        let systems = self.run.session().systems();
        let lang = self.run.lang();
        let legend = systems.union(|info| HelpText::new(lang, info).legend);
        let glossary = systems.union(|info| HelpText::new(lang, info).glossary);
        HelpText::of_rows(legend, glossary)
    }

    /// The system's broken rules, settings and properties.
    pub fn rules(&self) -> RulesText {
        self.run.row_context().rules(self.run.session().run().info(), RunSettings::of(self.run).broken_rules())
    }

    /// Whether only the other run of a pair has this view.
    pub fn lacks_view(&self, view: &str) -> bool {
        !views_of(self.run.session().run()).contains(&view) && self.views().contains(&view)
    }

    /// The systems of both runs, each with only the views of its mode and lesson.
    fn systems_in_their_modes(&self) -> [SystemInfo; 2] {
        RunSide::BOTH.map(|which| self.run.session().part(which)).map(|run| {
            let all = views_of(run);
            let pictures = pictures_of(run);
            let offers_all = self.run.lesson().is_none_or(|lesson| {
                let mut opened = lesson.story.written.views.iter().chain([&lesson.view]);
                opened.any(|view| pictures.is_advanced(view))
            });
            let basic = all.iter().take_while(|view| !pictures.is_advanced(view)).count();
            let views = if offers_all { all } else { &all[..basic] };
            SystemInfo { views, ..*run.info() }
        })
    }
}
