//! What the text around a figure sets and reads by name.
//!
//! `settings` names what a slider can change, `repeat` makes the same run with other values, and `outputs` reads its numbers.

mod outputs;
mod repeat;
mod settings;

pub use outputs::{Outputs, Shown};
pub use repeat::{Repeated, Start, repeat};
pub use settings::NamedSetting;

use crate::run::OpenRun;
use serde::Serialize;

/// The names that a page can use for a figure's sliders and outputs.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct FigureNames {
    /// The settings and broken rules, with their values in this run.
    pub settings: Vec<NamedSetting>,
    /// The measured numbers that have a name.
    pub outputs: Vec<&'static str>,
    /// The fields that a node can have.
    pub fields: Vec<&'static str>,
}

impl FigureNames {
    pub fn of(run: &OpenRun) -> FigureNames {
        FigureNames {
            settings: settings::all(&run.session().plan(), run.session().whole()),
            outputs: Outputs::of(run).names(),
            fields: outputs::fields(run.session().whole()),
        }
    }
}
