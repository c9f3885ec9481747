//! Checks of the source text: its layers, its wording, the shape of rules, and the declared types.

mod architecture;
mod declarations;
mod examples;
mod german;
mod lab_types;
mod manual;
mod rules;
mod texts;
