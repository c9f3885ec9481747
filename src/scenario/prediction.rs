//! When a lesson asks its prediction, and in which order it offers the answers.

use super::lesson::Lesson;
use super::library;
use crate::base::random::{Purpose, Sequence};

impl Lesson {
    /// The number of steps that are over when the prediction is asked.
    pub(crate) fn asks_after(&self) -> usize {
        let step = self.story.written.prediction_step.unwrap_or(1) as usize;
        // Another position of the switches may have fewer steps.
        step.min(self.steps.len()).saturating_sub(1)
    }

    /// The indexes of the answers as they are shown. The order depends only on the question, so a class can vote by position.
    pub(crate) fn answer_order(&self) -> Vec<usize> {
        let Some(prediction) = &self.prediction else { return Vec::new() };
        let mut order: Vec<usize> = (0..prediction.answers.len()).collect();
        // A user's answers may refer to each other, as in "Both of the above".
        let is_built_in = library::find(&self.id).is_some();
        if self.story.written.prediction_shuffle.unwrap_or(is_built_in) {
            let seed = prediction.question.bytes().map(u64::from).sum();
            Sequence::new(seed, Purpose::Workload, 0).shuffle(&mut order);
        }
        order
    }
}
