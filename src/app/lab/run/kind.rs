//! The kind of run that a playback has open. It is decided once, at the opening, and holds what only that kind needs.
//!
//! A second run, a compared branch and the user's code are independent of the kind.
//!
//! A run is a playground if its plan has the unlisted setting `playground`, if it began as free play, or if its plan has the
//! setting `from_stop`, which *Break it here* adds to a walkthrough's plan.

use super::OpenRun;
use crate::lesson::challenge::ChallengeJudge;
use crate::lesson::ending::LastEnding;
use crate::playground::{OpenPlayground, PlaygroundRow};
use crate::program::ProgramRow;
use netsplit_contract::run::Run;
use netsplit_scenario::walkthrough::Route;
use netsplit_scenario::{Compiled, Lesson, OriginKind};
use netsplit_sim::plan::Plan;
use netsplit_toolkit::playground::Setup;
use netsplit_toolkit::playground_of;
use netsplit_words as words;
use serde::Serialize;
use std::cell::OnceCell;

pub(crate) enum RunKind {
    /// A plan without a scenario, with the built-in plan from which it began, if that can be told.
    Custom(Option<Box<Compiled>>),
    /// A recording of `netsplit test` without a scenario.
    Recording,
    Playground(Box<PlaygroundRun>),
    /// A lesson, one of its variants, or a scenario with only a plan.
    Lesson(Box<Script>),
    Walkthrough(Box<Script>, OnceCell<Route>),
    Challenge(Box<Script>, Box<ChallengeJudge>),
    Exercise(Box<Script>),
}

#[derive(Clone)]
pub(crate) struct PlaygroundRun {
    pub(crate) setup: &'static Setup,
    /// `SYSTEM/play`, the released plan with a few scripted requests that a bare system's address opens, or the walkthrough that
    /// the reader has taken over.
    pub(crate) start: Compiled,
    /// The texts of the scenario that was opened, which may be a user's file.
    pub(crate) texts: Option<Lesson>,
    /// Whether playback slows down at key events.
    pub(crate) is_paced: bool,
}

/// A scenario with its own plan, and the results that take a replay to find.
pub(crate) struct Script {
    pub(crate) scenario: Compiled,
    pub(crate) last_ending: Option<LastEnding>,
    /// The length of its scripted runs.
    pub(crate) length_us: OnceCell<Option<u64>>,
    /// The stretch in which those runs are idle.
    pub(crate) idle_us: OnceCell<Option<(u64, u64)>>,
}

/// The kind of the open run, with those of its data that do not depend on the cursor.
#[derive(Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "RunKind"))]
#[serde(tag = "name", rename_all = "lowercase")]
#[allow(missing_docs)] // `netsplit.d.ts` documents the rows.
pub enum KindRow {
    Custom { introduction: Option<IntroductionRow> },
    Recording { program: ProgramRow },
    Playground { playground: PlaygroundRow, introduction: Option<IntroductionRow>, omitted: Vec<&'static str> },
    Lesson { is_made: bool },
    Walkthrough,
    Challenge,
    Exercise,
}

/// The first view, the description and the things to try of a built-in plan without a lesson.
#[derive(Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Introduction"))]
pub struct IntroductionRow {
    #[cfg_attr(feature = "ts", ts(type = "ViewName"))]
    view: String,
    about: String,
    suggestions: Vec<&'static str>,
}

impl RunKind {
    /// The kind of a plan's run, whose scenario may have another plan.
    pub(crate) fn of(plan: &Plan, run: &dyn Run, scenario: Option<Compiled>, origin: &OriginKind) -> RunKind {
        match scenario {
            None => RunKind::of_plan(plan, run, None, origin),
            Some(scenario) if scenario.is_only_playground() => RunKind::of_plan(plan, run, Some(scenario.lesson), origin),
            Some(scenario) => match playground_of(&plan.system).setup {
                Some(setup) if scenario.lesson.is_walkthrough() && plan.taken_over_at().is_some() => {
                    let texts = Some(scenario.lesson.clone());
                    RunKind::playground(setup, scenario, texts)
                }
                _ => RunKind::of_scenario(scenario, run),
            },
        }
    }

    fn playground(setup: &'static Setup, start: Compiled, texts: Option<Lesson>) -> RunKind {
        RunKind::Playground(Box::new(PlaygroundRun { setup, start, texts, is_paced: false }))
    }

    /// Whether this is a playground that began as a walkthrough.
    pub(crate) fn is_taken_over(&self) -> bool {
        matches!(self, Self::Playground(playground) if playground.start.lesson.is_walkthrough())
    }

    /// Whether playback may slow down at key events.
    pub(crate) fn can_be_paced(&self) -> bool {
        matches!(self, Self::Playground(_))
    }

    /// Whether the reader plays freely, so that pictures follow the latest traffic instead of a script's few requests.
    pub(crate) fn is_live(&self) -> bool {
        matches!(self, Self::Playground(_))
    }

    /// Whether the run plays on after an action, even before an ending.
    pub(crate) fn plays_after_actions(&self) -> bool {
        matches!(self, Self::Playground(_) | Self::Walkthrough(..) | Self::Custom(_))
    }

    /// Whether a card says what clients get, and the time bar shows the outages.
    pub(crate) fn has_status_card(&self) -> bool {
        matches!(self, Self::Playground(_)) || self.is_made_lesson()
    }

    /// Whether this is a lesson that was made of a played run.
    pub(crate) fn is_made_lesson(&self) -> bool {
        matches!(self, Self::Lesson(script) if script.scenario.lesson.story.is_made)
    }

    fn of_plan(plan: &Plan, run: &dyn Run, texts: Option<Lesson>, origin: &OriginKind) -> RunKind {
        if run.program().is_some_and(|program| program.recorded_until_us.is_some()) {
            return RunKind::Recording;
        }
        let Some(start) = origin.built_in_start(plan) else { return RunKind::Custom(None) };
        // Free play without a script matches every plan without requests, even one with a schedule of faults.
        let has_own_schedule = !plan.is_playground() && start.plan.faults != plan.faults;
        // The playground of programs is that of files. Free play with code has the workbench instead.
        let has_code = run.program().is_some_and(|program| program.file.is_none());
        match playground_of(&plan.system).setup {
            Some(setup) if !has_own_schedule && !has_code => RunKind::playground(setup, start, texts),
            _ => RunKind::Custom(Some(Box::new(start))),
        }
    }

    fn of_scenario(scenario: Compiled, run: &dyn Run) -> RunKind {
        let script = Box::new(Script { scenario, last_ending: None, length_us: OnceCell::new(), idle_us: OnceCell::new() });
        let lesson = &script.scenario.lesson;
        if lesson.is_walkthrough() {
            RunKind::Walkthrough(script, OnceCell::new())
        } else if lesson.challenge.is_some() {
            RunKind::Challenge(script, Box::default())
        } else if lesson.exercise.is_some() && run.program().is_some() {
            RunKind::Exercise(script)
        } else {
            RunKind::Lesson(script)
        }
    }

    pub(crate) fn script(&self) -> Option<&Script> {
        match self {
            Self::Lesson(script) | Self::Walkthrough(script, _) | Self::Challenge(script, _) | Self::Exercise(script) => {
                Some(script)
            }
            Self::Custom(_) | Self::Recording | Self::Playground(_) => None,
        }
    }

    /// The script of a run that has a story: steps to follow, and an ending.
    pub(crate) fn story_mut(&mut self) -> Option<&mut Script> {
        match self {
            Self::Lesson(script) | Self::Walkthrough(script, _) => Some(script),
            Self::Challenge(..) | Self::Exercise(_) | Self::Custom(_) | Self::Recording | Self::Playground(_) => None,
        }
    }

    /// The texts of the scenario that was opened, also if that is a playground.
    pub(crate) fn opened_lesson(&self) -> Option<&Lesson> {
        if let Self::Playground(run) = self { run.texts.as_ref() } else { Some(&self.scenario()?.lesson) }
    }

    /// The scenario whose steps or task the reader follows.
    pub(crate) fn scenario(&self) -> Option<&Compiled> {
        Some(&self.script()?.scenario)
    }

    /// The scenario or built-in plan from which the reader began.
    pub(crate) fn start(&self) -> Option<&Compiled> {
        match self {
            Self::Custom(start) => start.as_deref(),
            Self::Playground(playground) => Some(&playground.start),
            _ => self.scenario(),
        }
    }
}

impl OpenRun {
    /// The kind of the run, with the data that the page needs for it.
    pub fn kind(&self) -> Option<KindRow> {
        Some(match &self.kind {
            RunKind::Custom(_) => KindRow::Custom { introduction: IntroductionRow::of(self) },
            RunKind::Recording => KindRow::Recording { program: self.user_program().row()? },
            RunKind::Playground(_) => KindRow::Playground {
                playground: OpenPlayground::of(self).row()?,
                introduction: IntroductionRow::of(self),
                omitted: OpenPlayground::of(self).omitted(),
            },
            RunKind::Lesson(_) => KindRow::Lesson { is_made: self.kind.is_made_lesson() },
            RunKind::Walkthrough(..) => KindRow::Walkthrough,
            RunKind::Challenge(..) => KindRow::Challenge,
            RunKind::Exercise(_) => KindRow::Exercise,
        })
    }
}

impl IntroductionRow {
    /// `None` unless the run began from a built-in plan without a lesson.
    pub(crate) fn of(run: &OpenRun) -> Option<IntroductionRow> {
        if run.run_kind().scenario().is_some() {
            return None;
        }
        let Compiled { plan, lesson } = run.run_kind().start()?;
        // Other settings may rule out the script.
        if plan.faults.iter().any(|planned| run.session().run().accepts(&planned.action).is_err()) {
            return None;
        }
        let lang = run.lang();
        let prefix = format!("{}.free-play", plan.system);
        let playground = OpenPlayground::of(run).row();
        let about = match &playground {
            Some(playground) if plan.is_playground() || run.run_kind().is_taken_over() => playground.about.clone(),
            _ => words::format(lang, &format!("{prefix}.about"), &[]),
        };
        let suggestions = match playground {
            Some(playground) => playground.questions,
            None => words::with_prefix(lang, &format!("{prefix}.try.")).into_iter().map(|(_, text)| text).collect(),
        };
        Some(IntroductionRow { view: lesson.view.clone(), about, suggestions })
    }
}
