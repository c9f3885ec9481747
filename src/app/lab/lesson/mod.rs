//! A scenario's task at the cursor: the steps, story and ending of a lesson, a walkthrough's route, and a challenge's result.

pub(crate) mod challenge;
pub(crate) mod ending;
pub mod measurements;
mod second_run;
pub mod steps;
pub mod story;
pub mod walkthrough;
pub mod what_if;
