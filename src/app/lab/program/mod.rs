//! The code of a run, and the version of the engine that links and saved runs name. `output` has what the code produces.

pub mod changes;
pub mod output;

use crate::run::OpenRun;
use netsplit_contract::program::engine;
use netsplit_toolkit::program_facts;
use netsplit_toolkit::programs::ProgramFacts;
use netsplit_words as words;
use serde::Serialize;

/// The maximum length of an engine's version, in characters.
pub(crate) const VERSION_MAX: usize = 40;

/// The user's program that the servers run: its code, its engine and its output. Most runs have none.
#[derive(Clone, Copy)]
pub struct UserProgram<'a> {
    pub(crate) run: &'a OpenRun,
    /// The version of the engine that the opened link or file names.
    pub(crate) original_engine: Option<&'a str>,
}

/// The code that a run's servers execute.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct ProgramRow {
    /// The source text.
    pub code: String,
    /// The name of the compiled program that runs instead of a source text. It is empty until the playground is given a file.
    pub file: Option<String>,
    /// The name of the clients' workload.
    pub workload: &'static str,
    /// The names of all workloads.
    pub workloads: Vec<&'static str>,
    /// True if no engine accepted the code, or the file was missing, when the run was opened. Its servers then do nothing.
    pub waits: bool,
    /// The version of the engine that runs the code. A waiting run has the one that its link or file names, if any.
    pub engine: Option<String>,
    /// A sentence that names both versions, if the run was made with another engine.
    pub engine_change: Option<String>,
    /// The number of servers that run the program, without services.
    pub servers: u16,
    /// True if the program saves nothing, and was written only for Maelstrom's faults.
    pub is_diskless: bool,
    /// The end of a recording of `netsplit test`, microseconds. A recording has no code, and refuses all actions.
    pub recorded_until_us: Option<u64>,
    /// The numbers of the services that a recording never addresses.
    pub unused: Vec<u16>,
}

impl UserProgram<'_> {
    /// The run's code; `None` if its system takes none.
    pub fn row(&self) -> Option<ProgramRow> {
        let unused = program_facts(self.run.session().run()).into_iter().flat_map(ProgramFacts::unused);
        self.run.session().run().program().map(|program| ProgramRow {
            code: program.code.to_owned(),
            file: program.file.map(str::to_owned),
            workload: program.workload,
            workloads: program.workloads.to_vec(),
            waits: program.waits,
            engine: self.engine_version(),
            engine_change: self.engine_change(),
            servers: program.servers,
            is_diskless: program.is_diskless,
            recorded_until_us: program.recorded_until_us,
            unused: unused.map(|node| node.0).collect(),
        })
    }

    /// The version of the engine for this run's links and files.
    pub fn engine_version(&self) -> Option<String> {
        if self.run.is_recording() {
            return None;
        }
        let program = self.run.session().run().program().filter(|program| program.file.is_none())?;
        if program.waits { self.original_engine.map(str::to_owned) } else { Some(engine()?.version()) }
    }

    /// A sentence that names both versions, if the run's link or file was made with another engine.
    pub(crate) fn engine_change(&self) -> Option<String> {
        let original = self.original_engine?;
        let here = self.engine_version()?;
        if original == here {
            return None;
        }
        Some(words::format(self.run.lang(), "link.engine", &[("original", original), ("here", &here)]))
    }
}
