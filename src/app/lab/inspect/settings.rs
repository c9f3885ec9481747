//! The run's settings and broken rules, and how they differ from its scenario.

use super::system::SystemGuide;
use crate::board::controls::SystemControls;
use crate::run::OpenRun;
use netsplit_base::{NodeId, RunSide};
use netsplit_contract::inspect::Scope;
use netsplit_scenario::changes::{Change, Owner, changes};
use netsplit_scenario::library;
use netsplit_shared_views::notices::{NoticeRow, notices};
use netsplit_shared_views::skipped;
use netsplit_shared_views::skipped::Extent;
use netsplit_sim::plan::Plan;
use netsplit_toolkit::{Entry, entry, size};
use netsplit_words as words;
use serde::Serialize;

/// The most events that are played ahead for the notices about a plan. The page waits for them.
const DRY_RUN_EVENTS: u64 = 100_000;

/// The settings and broken rules of a run: which it offers, which the reader has changed, and which have no effect.
#[derive(Clone, Copy)]
pub struct RunSettings<'a> {
    run: &'a OpenRun,
}

/// A setting or rule in which a run differs from its scenario.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Change"))]
#[non_exhaustive]
pub struct ChangeRow {
    /// True for a broken or corrected rule, false for a setting.
    pub rule: bool,
    /// True for a setting that the page offers beside the run's name.
    pub featured: bool,
    /// Its name and its value in this run.
    pub text: String,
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

impl<'a> RunSettings<'a> {
    pub fn of(run: &'a OpenRun) -> RunSettings<'a> {
        RunSettings { run }
    }

    /// The least and the greatest number of servers that the system allows with the run's settings.
    pub fn server_range(&self) -> [u16; 2] {
        size::server_range(&self.run.session().plan())
    }

    /// For each node, the names of the settings that it can override.
    pub fn node_settings(&self) -> Vec<Vec<&'static str>> {
        let nodes = self.run.session().run().cluster().nodes() as u16;
        (0..nodes).map(|node| self.overridable_settings(NodeId(node))).collect()
    }

    /// The settings, broken rules and faults, including the user's, that have no effect in the focused run.
    pub fn notices(&self) -> Vec<NoticeRow> {
        let plan = self.run.session().systems().plan_alone(&self.run.session().plan(), self.run.focus());
        self.run.row_context().notices(&plan, self.run.session().run())
    }

    /// The parts without effect in all runs, with the actions and requests that a copy of the run skips.
    pub fn all_notices(&self) -> Vec<NoticeRow> {
        let plan = self.run.session().plan();
        let lang = self.run.lang();
        let mut rows = notices(&plan, lang);
        let skipped = match self.run.run_kind().scenario() {
            Some(scenario) if scenario.plan == plan => {
                let whole_lesson = Extent { until_us: scenario.lesson.end_us, is_end: true, events: DRY_RUN_EVENTS };
                skipped::in_lesson(scenario, whole_lesson, lang)
            }
            _ => {
                let endless = Extent { until_us: u64::MAX, is_end: false, events: DRY_RUN_EVENTS };
                skipped::in_plan(&plan, endless, lang)
            }
        };
        rows.extend(skipped);
        rows
    }

    /// The differences between the run and its scenario or, without a scenario, its system's playground or empty cluster.
    pub fn changes(&self) -> Vec<ChangeRow> {
        let plan = self.run.session().plan();
        let Some(original) = self.original_plan(&plan) else { return Vec::new() };
        let mut rows = Vec::new();
        for change in &changes(&original, &plan) {
            rows.push(ChangeRow {
                rule: change.is_rule(),
                featured: self.is_featured(change, &plan),
                text: self.change_text(change),
            });
        }
        rows
    }

    /// The names of the settings that a plan can set per node, and that this node uses.
    fn overridable_settings(&self, node: NodeId) -> Vec<&'static str> {
        let run = self.run.session().run();
        let mut names = Vec::new();
        // The plan's overrides belong to the first run's system.
        if run.info().id != self.run.session().whole().info().id {
            return names;
        }
        let Some(&Entry { uses_setting, .. }) = entry(self.run.session().run().info().id) else { return Vec::new() };
        for (name, scope) in run.info().scopes {
            if *scope == Scope::Node && uses_setting(run, node, name) {
                names.push(*name);
            }
        }
        names
    }

    /// The plan from which the reader started, before changing it into this one.
    fn original_plan(&self, plan: &Plan) -> Option<Plan> {
        match self.run.run_kind().start() {
            Some(start) => Some(start.plan.clone()),
            None => library::empty_cluster(&plan.system),
        }
    }

    /// Whether a change is to a setting that the page offers beside the name of its run.
    fn is_featured(&self, change: &Change, plan: &Plan) -> bool {
        let Change::Setting { of: Owner::Run(run), setting, .. } = change else { return false };
        let controls = self.run.with_focus(*run, || SystemControls::of(self.run).declared());
        (controls.featured_settings)(&plan.alone(*run)).contains(&setting.name)
    }

    /// Names a difference from the scenario, with its value in this run.
    fn change_text(&self, change: &Change) -> String {
        let lang = self.run.lang();
        match change {
            Change::Servers(n) => self.size_text("servers", &n.to_string()),
            Change::Clients(n) => self.size_text("clients", &n.to_string()),
            Change::Design if self.run.session().run().program().is_some() => words::format(lang, "change.code", &[]),
            Change::Design => words::format(lang, "change.design", &[]),
            Change::System(run) => words::format(lang, "change.system", &[("run", &self.run.labels().run_name(*run))]),
            Change::Load(rate) => words::format(lang, "change.load", &[("n", &words::render::thousandths(lang, *rate))]),
            Change::Setting { of: owner, setting, value } => {
                let run = if let Owner::Run(run) = owner { *run } else { RunSide::First };
                self.with_owner(owner, self.run.labels().setting_text(run, setting, *value))
            }
            Change::Rule { run, mutant, broken } => {
                let rule = words::mutant_name(lang, self.run.session().part(*run).info().id, mutant);
                let key = if *broken { "change.broken" } else { "change.fixed" };
                self.with_owner(&Owner::Run(*run), words::format(lang, key, &[("rule", rule)]))
            }
        }
    }

    /// States the number of `servers` or `clients`, with the system's own word for them if it has one.
    fn size_text(&self, nodes: &str, count: &str) -> String {
        match self.run.labels().term(nodes) {
            Some(term) => format!("{term}: {count}"),
            None => words::format(self.run.lang(), &format!("change.{nodes}"), &[("n", count)]),
        }
    }

    /// Adds the run, node or link that a change applies to. A single run needs no name.
    fn with_owner(&self, owner: &Owner, change: String) -> String {
        let name = match *owner {
            Owner::Run(_) if !self.run.is_pair() => return change,
            Owner::Run(run) => self.run.labels().run_name(run),
            Owner::Node(node) => self.run.labels().node_name(node),
            Owner::Link(from, to) => format!("{} → {}", self.run.labels().node_name(from), self.run.labels().node_name(to)),
        };
        words::format(self.run.lang(), "change.of", &[("change", &change), ("owner", &name)])
    }

    /// The broken rules of the focused run.
    pub(crate) fn broken_rules(&self) -> &'a [String] {
        &self.run.plans()[self.run.focus().index()].mutants
    }

    pub(crate) fn featured(&self) -> Vec<FeaturedSetting> {
        let plan = self.run.session().plan().alone(self.run.focus());
        let names =
            entry(self.run.session().run().info().id).map_or(&[][..], |entry| (entry.playground.featured_settings)(&plan));
        let settings = SystemGuide::of(self.run).rules().settings.into_iter().filter(|setting| names.contains(&setting.name));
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
