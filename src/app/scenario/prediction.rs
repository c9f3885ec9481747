//! When a lesson asks its prediction, and in which order it offers the answers.

use super::lesson::Lesson;
use super::library;
use netsplit_base::random::{Purpose, Sequence};

impl Lesson {
    /// The number of steps that are over when the prediction is asked.
    pub fn asks_after(&self) -> usize {
        let step = self.story.written.prediction_step.unwrap_or(1) as usize;
        // Another position of the switches may have fewer steps.
        step.min(self.steps.len()).saturating_sub(1)
    }

    /// The indexes of the answers as they are shown. The order depends only on the question, so a class can vote by position.
    pub fn answer_order(&self) -> Vec<usize> {
        let Some(prediction) = &self.prediction else { return Vec::new() };
        let mut order: Vec<usize> = (0..prediction.answers.len()).collect();
        let seed = prediction.question.bytes().fold(0_u64, |hash, byte| hash.wrapping_mul(31).wrapping_add(u64::from(byte)));
        let mut draws = Sequence::new(seed, Purpose::Workload, 0);
        // A user's answers may refer to each other, as in "Both of the above".
        let is_built_in = library::find(&self.id).is_some();
        if self.story.written.prediction_shuffle.unwrap_or(is_built_in) {
            draws.shuffle(&mut order);
        } else if is_built_in && draws.range(0, 1) == 1 {
            // A scale may run either way. Otherwise its worst case, which is often right, would always be last.
            order.reverse();
        }
        order
    }
}
