//! The judge of histories.

mod history;
mod judgment;

pub use history::{Call, DataType, History, Labels, Operation, Outcome, Value};
pub use judgment::{Budget, Evidence, Judgment, Model, Reason};
