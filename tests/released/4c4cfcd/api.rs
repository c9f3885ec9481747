//! A program that names everything that 4c4cfcd added for other crates. It is there if this compiles.

#![allow(deprecated, unused_imports)]

mod lab_playback {
    use netsplit::lab::playback::{
        ExperimentRow, FailedLine, MovableRow, MovedRow, PendingMove, ProgramFailure, ProgramSend, ProgramStep, StretchRow,
        Sweep, SweepOptions, SweepRow,
    };
}
mod scenario_schema {
    use netsplit::scenario::schema::{AimedFault, Trigger, WhatIf, WhatIfOutcome};
}
