//! The playground: a live cluster without a lesson, with the controls that start a new run.

pub mod famous_failures;

use crate::board::controls::SystemControls;
use crate::lesson::walkthrough::Walkthrough;
use crate::run::OpenRun;
use crate::run::kind::{PlaygroundRun, RunKind};
use netsplit_scenario::famous_failure::{famous_failures, translated};
use netsplit_scenario::schema::{FamousFailure, Scenario};
use netsplit_scenario::{free_play, library};
use netsplit_sim::plan::{Cluster, KEPT_BEHAVIOUR, Plan};
use netsplit_sim::resize::resized;
use netsplit_toolkit as toolkit;
use netsplit_toolkit::given::Question;
use netsplit_toolkit::playground::{CLOCK, Control, Options, TRAFFIC, setting_value};
use netsplit_words::{self as words, Lang};
use serde::Serialize;

/// The run as a playground: its texts, its controls, and the plans of the new runs that those controls start.
#[derive(Clone, Copy)]
pub struct OpenPlayground<'a> {
    run: &'a OpenRun,
}

/// A playground's texts, and the controls that start a new run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Playground"))]
#[non_exhaustive]
pub struct PlaygroundRow {
    /// The system's id.
    pub system: String,
    /// The heading.
    pub title: String,
    /// A description that is true under all settings.
    pub about: String,
    /// The questions of the `famous_failures`.
    pub questions: Vec<&'static str>,
    /// The famous failures, which `rehearse` can perform.
    pub famous_failures: Vec<FamousFailureRow>,
    /// Size, traffic and settings.
    pub controls: Vec<SetupControlRow>,
    /// The views that have a tab, in order. The others are under a menu. If it is empty, all have a tab.
    #[cfg_attr(feature = "ts", ts(type = "ViewName[]"))]
    pub tabs: &'static [&'static str],
    /// The index of the stop at which the reader took over a walkthrough. Such a run has no famous failures or controls.
    pub from_stop: Option<usize>,
    /// The label of the button that leads to a typed starting point. A run that has one has no famous failures or controls.
    pub given: Option<&'static str>,
    /// The famous failure with which the run opened, as its id and whether it has its remedy.
    pub famous_failure: Option<(&'static str, bool)>,
}

/// A failure that a playground can show with one press.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "FamousFailure"))]
#[non_exhaustive]
pub struct FamousFailureRow {
    /// The argument for `rehearse`.
    pub id: &'static str,
    /// Its name.
    pub title: &'static str,
    /// What to do, and what to look for.
    pub question: &'static str,
    /// The id of the lesson on the same subject.
    pub lesson: &'static str,
    /// The label of its remedy, if it has one.
    pub remedy: Option<&'static str>,
    /// Whether it has a button. Otherwise, only its address opens it.
    pub is_listed: bool,
}

/// A control that starts a new run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "SetupControl"))]
#[non_exhaustive]
pub struct SetupControlRow {
    /// `size`, `traffic`, or one of the system's own.
    pub id: &'static str,
    /// Its name.
    pub label: String,
    /// A sentence that explains it; empty if its name says enough.
    pub about: &'static str,
    /// The form that suits its options.
    #[cfg_attr(feature = "ts", ts(type = "'stepper' | 'choice' | 'slider'"))]
    pub kind: &'static str,
    /// The labels of its options, in order.
    pub options: Vec<String>,
    /// The index of the run's option, unless the run has another value.
    pub chosen: Option<usize>,
    /// The run's value in words.
    pub value: String,
    /// Whether a change keeps the reader's actions, because it shows the same run in another way.
    pub keeps_actions: bool,
}

impl<'a> OpenPlayground<'a> {
    pub fn of(run: &'a OpenRun) -> OpenPlayground<'a> {
        OpenPlayground { run }
    }

    /// Whether time goes on while no event is pending. A plan with scripted requests pauses then, and programs may wait for that.
    pub(crate) fn is_endless(&self) -> bool {
        let has_left_walkthrough =
            self.run.run_kind().is_taken_over() || Walkthrough::of(self.run).place().is_some_and(|place| place.off_route);
        has_left_walkthrough || (self.run.run_kind().is_live() && self.run.plans()[0].is_playground())
    }

    /// The playground's texts and controls; `None` if the run is no playground.
    pub fn row(&self) -> Option<PlaygroundRow> {
        let RunKind::Playground(playground) = self.run.run_kind() else { return None };
        let setup = playground.setup;
        let plan = self.run.session().plan();
        let lang = self.run.lang();
        let built_in = free_play::playground(&plan.system)?.lesson;
        let lesson = playground.texts.as_ref().unwrap_or(&built_in);
        let file = library::find(&built_in.id)?;
        let from_stop = if self.run.run_kind().is_taken_over() { plan.taken_over_at() } else { None };
        let has_own_start = from_stop.is_some() || Question::of(&plan).is_some();
        let offered = if has_own_start { &[] } else { famous_failures(file) };
        let controls = if has_own_start { &[] } else { setup.controls };
        let famous_failures: Vec<_> =
            offered.iter().map(|famous_failure| famous_failure_row(lang, file, famous_failure)).collect();
        Some(PlaygroundRow {
            title: words::scenario_text(lang, &lesson.id, "title").unwrap_or(&lesson.title).to_owned(),
            about: words::scenario_text(lang, &lesson.id, "about").unwrap_or(&lesson.about).to_owned(),
            questions: famous_failures.iter().map(|row| row.question).collect(),
            famous_failures,
            controls: controls.iter().map(|control| control_row(lang, control, &plan)).collect(),
            tabs: setup.tabs,
            from_stop,
            famous_failure: self
                .run
                .opened_famous_failure()
                .map(|famous_failure| (famous_failure.id(), famous_failure.has_remedy())),
            given: words::text(lang, &format!("{}.given.open", plan.system)),
            system: plan.system,
        })
    }

    /// The ids that [`Setup::omitted`] lists for every run.
    pub(crate) fn omitted(&self) -> Vec<&'static str> {
        let omitted_for = |plan: &Plan| toolkit::playground_of(&plan.system).setup.map_or(&[][..], |setup| (setup.omitted)(plan));
        let mut ids = omitted_for(&self.run.plans()[0]).to_vec();
        ids.retain(|id| self.run.plans().iter().all(|plan| omitted_for(plan).contains(id)));
        ids
    }

    /// The playground's plan in today's version, without the user's actions and the servers that they added; `None` if the run
    /// is no playground.
    pub fn plan(&self) -> Option<Plan> {
        let RunKind::Playground(_) = self.run.run_kind() else { return None };
        let mut plan = Plan { interventions: Vec::new(), ..self.run.session().plan() };
        // An action that was undone has left its server behind, so all branches count.
        let mut actions = Vec::new();
        for branch in self.run.session().branch_tree().branch_ids() {
            actions.extend(self.run.session().branch_tree().script_on(branch).iter().map(|done| &done.action));
        }
        (SystemControls::of(self.run).declared().remove_added_servers)(&mut plan, &actions);
        plan.settings.retain(|setting| setting.name != KEPT_BEHAVIOUR);
        if let Some(second) = &mut plan.second {
            second.settings.retain(|setting| setting.name != KEPT_BEHAVIOUR);
        }
        Some(plan)
    }

    /// Like [`plan`](Self::plan), with an option of one control; `None` if there is no such option.
    pub fn plan_with(&self, control: &str, option: usize) -> Option<Plan> {
        let RunKind::Playground(playground) = self.run.run_kind() else { return None };
        let setup = playground.setup;
        let control = setup.controls.iter().find(|known| known.id == control)?;
        let value = *control.options.values().get(option)?;
        let plan = self.plan()?;
        let usual = free_play::playground(&plan.system)?.plan;
        let changed = setup.changed(plan.clone(), control, value, &usual);
        let keeps_script = control.id != TRAFFIC.id && free_play::has_script_of(&playground.start.plan, &changed);
        if plan.is_playground() || keeps_script {
            return Some(changed);
        }
        Some(setup.changed(with_steady_traffic(playground, &plan, &usual), control, value, &usual))
    }

    /// Gives another plan of this playground the reader's actions, without those on nodes that it lacks.
    pub fn with_actions(&self, plan: Plan) -> Plan {
        Plan { interventions: resized(&self.run.session().plan(), plan.cluster).interventions, ..plan }
    }
}

/// The playground's `usual` plan, with the controls of a scripted one and the seed, settings and rules that the user changed there.
fn with_steady_traffic(playground: &PlaygroundRun, scripted: &Plan, usual: &Plan) -> Plan {
    let setup = playground.setup;
    let original = &playground.start.plan;
    let mut plan = Plan { mutants: scripted.mutants.clone(), ..usual.clone() };
    if scripted.seed != original.seed {
        plan.seed = scripted.seed;
    }
    if scripted.cluster.clients != original.cluster.clients {
        plan = resized(&plan, Cluster { clients: scripted.cluster.clients, ..plan.cluster });
    }
    for control in setup.controls {
        plan = setup.changed(plan, control, control.value(scripted), usual);
    }
    for setting in &scripted.settings {
        if setting.value != setting_value(original, &setting.name) {
            toolkit::playground::set(&mut plan, &setting.name, setting.value);
        }
    }
    if scripted.second != original.second {
        plan.second = scripted.second.clone();
    }
    toolkit::sized(plan)
}

fn famous_failure_row(lang: Lang, playground: &Scenario, famous_failure: &'static FamousFailure) -> FamousFailureRow {
    let text = |part: &str, english: &'static str| translated(lang, playground, famous_failure, part, english);
    FamousFailureRow {
        id: &famous_failure.id,
        title: text("title", &famous_failure.title),
        question: text("question", &famous_failure.question),
        lesson: &famous_failure.lesson,
        remedy: famous_failure.remedy.as_ref().map(|remedy| text("remedy", &remedy.label)),
        is_listed: !famous_failure.unlisted,
    }
}

fn control_row(lang: Lang, control: &Control, plan: &Plan) -> SetupControlRow {
    let key = words::own_key(&plan.system, &format!("play.{}", control.id));
    let values = control.options.values();
    let value = control.value(plan);
    let about_setting = || words::text(lang, &format!("{}.setting.{}.about", plan.system, control.id));
    SetupControlRow {
        id: control.id,
        label: words::word(lang, &key).to_owned(),
        about: words::text(lang, &format!("{key}.about")).or_else(about_setting).unwrap_or_default(),
        kind: match control.options {
            Options::Counts(_) => "stepper",
            Options::Durations(_) => "slider",
            Options::Named(_) | Options::OffOn => "choice",
        },
        options: values.iter().map(|value| option_label(lang, &key, control.options, *value)).collect(),
        chosen: values.iter().position(|known| *known == value),
        value: option_label(lang, &key, control.options, value),
        keeps_actions: control.id == CLOCK,
    }
}

fn option_label(lang: Lang, control_key: &str, options: Options, value: i64) -> String {
    let key = match options {
        Options::Counts(_) => return value.to_string(),
        Options::Durations(_) => return words::duration(lang, value.unsigned_abs()),
        Options::OffOn => format!("play.switch.{value}"),
        Options::Named(values) if values.contains(&value) => format!("{control_key}.{value}"),
        Options::Named(_) => "play.other".to_owned(),
    };
    words::word(lang, &key).to_owned()
}
