//! Nodes that run the user's code. The lab has no interpreter of its own: it asks the [`Engine`] of its thread.

use super::inspect::SystemInfo;
use super::validate::OpenError;
use netsplit_json::{Value, has_string_at, json};
use netsplit_sim::plan::Plan;
use std::cell::RefCell;
use std::rc::Rc;

/// The user's code on one node, from a start to a crash.
pub trait Program {
    /// Handles one input. Equal lists of inputs must give equal answers, because a fork replays them in a new instance.
    /// A panic halts the node, like an `error` of the kind `thrown`.
    ///
    /// The input is a JSON object with the clocks `now_us` (monotonic) and `wall_us`, and one of these keys:
    ///
    /// | Key | Value |
    /// |---|---|
    /// | `start` | `{id, ids, neighbors, seed, saved}`, always the first input. `saved` is absent if the disk has no value |
    /// | `message` | `{src, dest, body}` |
    /// | `wake` | `true` |
    /// | `persisted` | Whether the oldest open save succeeded |
    ///
    /// The answer is a JSON object with any of these keys. A `line` is optional and counts from 1.
    ///
    /// | Key | Value |
    /// |---|---|
    /// | `send` | `[{dest, body, line}]` |
    /// | `save` | A list of values, each of which replaces the one on disk |
    /// | `log` | `[{text, line}]` |
    /// | `show` | An object that replaces the shown fields |
    /// | `wake_us` | The monotonic time of the next `wake`. An answer without it cancels the timer |
    /// | `error` | `{kind, message, line}`, which halts the node. Kinds: `syntax`, `thrown`, `time`, `memory`, `stack`, `messages`, `log`, `size` |
    fn answer(&mut self, input: &str) -> String;
}

/// An interpreter for the code of a plan.
pub trait Engine {
    /// Whether this code may run. If not, its run waits: the servers do nothing, and all verdicts are unknown.
    fn accepts(&self, code: &str) -> bool;
    /// A new instance of the code, before its first input.
    fn start(&self, code: &str) -> Box<dyn Program>;
    /// The engine's name and version. Another version may give another run.
    fn version(&self) -> String;
}

thread_local! {
    static ENGINE: RefCell<Option<Rc<dyn Engine>>> = const { RefCell::new(None) };
}

/// Sets the engine for the runs that this thread opens from now on.
pub fn set_engine(engine: Option<Rc<dyn Engine>>) {
    ENGINE.set(engine);
}

/// The engine of this thread.
pub fn engine() -> Option<Rc<dyn Engine>> {
    ENGINE.with_borrow(Clone::clone)
}

/// The code of a run, and its task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ProgramInfo<'a> {
    /// The source text.
    pub code: &'a str,
    /// The name of the compiled program that runs instead of a source text.
    pub file: Option<&'a str>,
    /// The name of the clients' workload, such as `broadcast`.
    pub workload: &'static str,
    /// The names of all workloads.
    pub workloads: &'static [&'static str],
    /// Whether no engine accepted the code, or the file was missing, when the run was opened.
    pub waits: bool,
    /// Whether the run is [lean](super::program_file::set_lean).
    pub is_lean: bool,
    /// The number of servers that run the code. They are the first nodes.
    pub servers: u16,
    /// The end of the run if it is a recording of external programs, microseconds.
    pub recorded_until_us: Option<u64>,
    /// The time of the first final reads, if the workload has any, microseconds.
    pub final_reads_us: Option<u64>,
    /// Whether the program saves nothing, and was written only for Maelstrom's faults.
    pub is_diskless: bool,
}

impl<'a> ProgramInfo<'a> {
    /// Code that runs, under a workload without final reads.
    pub fn new(code: &'a str, workload: &'static str, workloads: &'static [&'static str], servers: u16) -> ProgramInfo<'a> {
        ProgramInfo {
            code,
            file: None,
            workload,
            workloads,
            waits: false,
            is_lean: false,
            servers,
            recorded_until_us: None,
            final_reads_us: None,
            is_diskless: false,
        }
    }
}

/// The key of a recording in a design.
pub const RECORDING: &str = "recording";

/// Whether a plan of this system has a recording of external programs. The plan then needs no engine, and cannot be changed.
pub fn is_recording(plan: &Plan, info: &SystemInfo) -> bool {
    // A recording can have many megabytes, so the design is not parsed.
    info.replays_recordings && plan.design.as_ref().is_some_and(|design| has_string_at(design, RECORDING))
}

/// The error for a change to a recording, or a search in it.
pub fn unchangeable() -> OpenError {
    let hint = "to try a change, run `netsplit test` again";
    OpenError::new("design.recording", "recording", "a recording can only be replayed", hint)
}

/// The code in a plan's design.
pub fn code_of(plan: &Plan) -> Option<String> {
    design_of(plan)?["code"].as_str().map(str::to_owned)
}

/// The same plan with other code.
pub fn with_code(plan: &Plan, code: &str) -> Plan {
    let mut design = design_of(plan).unwrap_or_default();
    design["code"] = code.into();
    Plan { design: Some(design.to_string()), ..plan.clone() }
}

/// The key of a design whose traffic lasts until the action [`FINISH`].
pub const OPEN_ENDED: &str = "open_ended";
/// The verb of the action that ends such traffic. The clients then check that the service has recovered, and make their final reads.
pub const FINISH: &str = "finish";
/// The setting for a client's wait for a reply.
pub const TIMEOUT: &str = "timeout_us";
/// The setting for the time that the servers get after a fault.
pub const QUIET: &str = "quiet_us";

/// The key of a test's terms in a design.
pub const TEST: &str = "test";

/// The number of events at which a test's run fails, so that a storm of messages cannot stall a class's grading.
pub const EVENTS_MAX: u64 = 100_000;

/// The demands of an exercise's test. They are a part of the plan, so the run fails wherever it is opened.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TestTerms {
    pub end_us: u64,
    /// The ids of the optional checks.
    pub checks: Vec<String>,
    /// The least share of successful operations. `None` in a shortened run, which is not judged as a whole at its end.
    pub success_ppm: Option<u32>,
    /// The number of messages per operation that the code must stay below.
    pub messages_limit: Option<u32>,
}

impl TestTerms {
    /// The terms in a plan's design; `None` if it has none, or malformed ones.
    pub fn of(plan: &Plan) -> Option<TestTerms> {
        TestTerms::read(design_of(plan)?.get(TEST)?)
    }

    pub fn read(terms: &Value) -> Option<TestTerms> {
        let number = |key| terms.get(key).map_or(Some(None), |value| value.as_u64()?.try_into().ok().map(Some));
        let checks = terms.get("checks").map_or(Some(&[][..]), |checks| checks.as_array().map(Vec::as_slice))?;
        Some(TestTerms {
            end_us: terms["end_us"].as_u64()?,
            checks: checks.iter().map(|check| check.as_str().map(str::to_owned)).collect::<Option<_>>()?,
            success_ppm: number("success_ppm")?,
            messages_limit: number("messages_per_operation")?,
        })
    }

    /// The same plan with these terms.
    pub fn imposed_on(&self, plan: &Plan) -> Plan {
        let mut design = design_of(plan).unwrap_or_default();
        design[TEST] = json!({"end_us": self.end_us, "checks": self.checks});
        for (key, number) in [("success_ppm", self.success_ppm), ("messages_per_operation", self.messages_limit)] {
            number.into_iter().for_each(|number| design[TEST][key] = number.into());
        }
        Plan { design: Some(design.to_string()), ..plan.clone() }
    }
}

pub fn design_of(plan: &Plan) -> Option<Value> {
    netsplit_json::parse(plan.design.as_ref()?).ok().filter(Value::is_object)
}
