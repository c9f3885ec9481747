//! What a run is, where its plan and its scenario's id do not say so.

use super::compile::Compiled;
use super::famous_failure::PlayedFamousFailure;
use super::free_play::{self, FreePlay};
use netsplit_sim::plan::Plan;

/// What a run is. The code that opens a run states this if it can, and otherwise asks [`guess`](crate::guess).
#[derive(Clone)]
pub enum OriginKind {
    /// Its scenario's first run, a playground, or a plan of the user's own.
    Plain,
    /// The second run of its lesson, with the fix.
    Fix,
    /// A run that began as its system's free play.
    FreePlay(Box<FreePlay>),
    /// One of its playground's famous failures, with exactly that one's plan.
    FamousFailure(PlayedFamousFailure),
}

impl OriginKind {
    /// The origin of a run with a scenario's own plan.
    pub fn of_script(scenario: &Compiled) -> OriginKind {
        if scenario.lesson.is_fix { OriginKind::Fix } else { OriginKind::Plain }
    }

    /// The playground or free play from which a run without a lesson began.
    pub fn built_in_start(&self, plan: &Plan) -> Option<Compiled> {
        match self {
            OriginKind::FreePlay(free_play) => Some(free_play.scenario.clone()),
            _ => free_play::playground_of(plan),
        }
    }
}
