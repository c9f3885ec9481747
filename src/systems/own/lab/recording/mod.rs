//! The messages and logs of external programs, as the value of the key `recording` in a design.
//!
//! The text is `END.LOG.TAPE.TAPE….CHECKSUM`, with the end in microseconds and a tape for each server. The log and the tapes are
//! base64(deflate(postcard)). The checksum also covers the plan, because the recorded replies fit no other run. For
//! the same reason the world refuses actions, and stops at the recording's end.
//!
//! A recording must get the verdict that its test got. So it also records when the test's machine was overloaded, and a replay
//! excuses the same missing values.

pub(super) mod causes;
pub(super) mod log;
pub(super) mod overload;

use self::overload::Overload;
use super::core::design::Design;
use super::core::tape::{Output, Tape};
use base64::prelude::{BASE64_STANDARD_NO_PAD as BASE64, Engine as _};
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec_with_limit;
use netsplit_base::{NodeId, RunHash, digest};
use netsplit_contract::program::{RECORDING, design_of, unchangeable};
use netsplit_contract::validate::OpenError;
use netsplit_sim::plan::{Action, KEPT_BEHAVIOUR, Plan};
use netsplit_toolkit::programs::Printed;
use serde::de::IgnoredAny;
use serde::{Deserialize, Serialize};
use std::cell::{Cell, RefCell};
use std::rc::Rc;

/// The greatest [`size`] of all messages together.
pub(super) const TAPE_BYTES_MAX: usize = 64 << 20;
/// The greatest [`size`] of all log lines together.
const LOG_BYTES_MAX: usize = 16 << 20;
/// The fastest level of deflate.
const COMPRESSION: u8 = 1;

/// The bytes that a body or a log line counts for, including its time and nodes.
pub(super) fn size(text: &str) -> usize {
    text.len() + 48
}

/// A line of a program's standard error.
#[derive(Serialize, Deserialize)]
pub(super) struct Logged<'a> {
    pub(super) at_us: u64,
    pub(super) node: NodeId,
    pub(super) text: &'a str,
}

/// The output of a run's programs.
#[derive(Debug)]
pub(super) struct Recording {
    pub(super) tapes: Vec<Rc<RefCell<Tape>>>,
    /// In order of time; empty while the programs run.
    log: Vec<Printed>,
    /// The services to which no program has written.
    pub(super) unused: Vec<NodeId>,
    /// `None` while the programs run.
    pub(super) end_us: Option<u64>,
    /// While the programs run, it is not known yet.
    pub(super) overload: Cell<Option<Overload>>,
}

impl Recording {
    /// The empty recording of programs that are about to run.
    pub(super) fn live(servers: u16) -> Recording {
        Recording {
            tapes: (0..servers).map(|_| Rc::default()).collect(),
            log: Vec::new(),
            unused: Vec::new(),
            end_us: None,
            overload: Cell::new(None),
        }
    }

    pub(super) fn log_until(&self, at_us: u64) -> &[Printed] {
        &self.log[..self.log.partition_point(|printed| printed.at_us <= at_us)]
    }

    /// The plan with these tapes and a log of packed [`Logged`] lines.
    pub(super) fn write(&self, plan: &Plan, log: &[u8], end_us: u64) -> Plan {
        let mut design = design_of(plan).unwrap_or_default();
        if let Some(overload) = self.overload.get() {
            overload.write(&mut design);
        }
        let plan = &Plan { design: Some(design.to_string()), ..plan.clone() };
        let mut text = end_us.to_string();
        let mut append = |bytes: &[u8]| {
            text.push('.');
            BASE64.encode_string(compress_to_vec(bytes, COMPRESSION), &mut text);
        };
        append(log);
        self.tapes.iter().for_each(|tape| append(tape.borrow().bytes()));
        text += &format!(".{}-{}", digest(text.as_bytes()), plan_checksum(plan));
        with_text(plan, text)
    }

    /// The recording in a plan.
    pub(super) fn read(plan: &Plan, design: &Design) -> Result<Recording, OpenError> {
        let json = design_of(plan).unwrap_or_default();
        let (content, checksum) = json[RECORDING].as_str().and_then(|text| text.rsplit_once('.')).ok_or_else(damaged)?;
        let of_plan = checksum.strip_prefix(&format!("{}-", digest(content.as_bytes()))).ok_or_else(damaged)?;
        if of_plan != plan_checksum(plan) {
            return Err(unchangeable());
        }
        check_plan(plan)?;
        Recording::unpack(content, design, Overload::read(&json)).ok_or_else(damaged)
    }

    fn unpack(content: &str, design: &Design, overload: Option<Overload>) -> Option<Recording> {
        let mut parts = content.split('.');
        let end_us = parts.next()?.parse().ok()?;
        let log = read_log(parts.next()?, design, end_us)?;
        let (mut room, mut unused) = (TAPE_BYTES_MAX, (design.servers..design.first_client()).map(NodeId).collect());
        let tape = |_| Some(Rc::new(RefCell::new(read_tape(parts.next()?, design, &mut room, &mut unused)?)));
        let tapes = (0..design.servers).map(tape).collect::<Option<_>>()?;
        parts.next().is_none().then_some(Recording { tapes, log, unused, end_us: Some(end_us), overload: Cell::new(overload) })
    }
}

/// The plan with this text as its recording. The text is empty while the programs run.
pub(super) fn with_text(plan: &Plan, text: String) -> Plan {
    let mut design = design_of(plan).unwrap_or_default();
    design[RECORDING] = text.into();
    Plan { design: Some(design.to_string()), ..plan.clone() }
}

/// Refuses the parts of a plan that cannot apply to a process.
pub(super) fn check_plan(plan: &Plan) -> Result<(), OpenError> {
    let sets_clock = plan.faults.iter().any(|fault| matches!(fault.action, Action::Clock { .. }));
    if sets_clock || !plan.clocks.is_empty() || !plan.interventions.is_empty() || plan.second.is_some() {
        let message = "a run of programs has no clock faults, user actions or second run";
        return Err(OpenError::new("design.recording", "bad-value", message, "remove them from the plan"));
    }
    Ok(())
}

/// Leaves out the setting that a later version adds when it opens the run.
fn plan_checksum(plan: &Plan) -> String {
    let (mut plan, mut hash) = (with_text(plan, String::new()), RunHash::default());
    plan.settings.retain(|setting| setting.name != KEPT_BEHAVIOUR);
    hash.update(&serde_json::to_vec(&plan).unwrap_or_default());
    hash.fingerprint().to_string()
}

fn damaged() -> OpenError {
    OpenError::new("design.recording", "bad-recording", "the recording is damaged", "save it again with `netsplit test --save`")
}

fn inflate(part: &str, bytes_max: usize) -> Option<Vec<u8>> {
    let mut bytes = decompress_to_vec_with_limit(&BASE64.decode(part).ok()?, bytes_max).ok()?;
    bytes.shrink_to_fit();
    Some(bytes)
}

/// Lines that were read after the end, such as a last error, get the time of the end.
fn read_log(part: &str, design: &Design, end_us: u64) -> Option<Vec<Printed>> {
    let bytes = inflate(part, LOG_BYTES_MAX)?;
    let (mut rest, mut room, mut log) = (&bytes[..], LOG_BYTES_MAX, Vec::new());
    while !rest.is_empty() {
        let (Logged { at_us, node, text }, next) = postcard::take_from_bytes(rest).ok()?;
        (rest, room) = (next, room.checked_sub(size(text)).filter(|_| node.0 < design.servers)?);
        log.push(Printed { at_us: at_us.min(end_us), node, text: text.into(), line: None });
    }
    Some(log)
}

fn read_tape(part: &str, design: &Design, room: &mut usize, unused: &mut Vec<NodeId>) -> Option<Tape> {
    let bytes = inflate(part, TAPE_BYTES_MAX)?;
    let (mut rest, nodes) = (&bytes[..], design.first_client() + design.clients);
    while !rest.is_empty() {
        let (Output { src, dest, body, .. }, next) = postcard::take_from_bytes(rest).ok()?;
        serde_json::from_str::<IgnoredAny>(body).ok().filter(|_| src.max(dest).0 < nodes)?;
        unused.retain(|service| *service != dest);
        (rest, *room) = (next, room.checked_sub(size(body))?);
    }
    Some(Tape::new(bytes))
}
