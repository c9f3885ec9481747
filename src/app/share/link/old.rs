//! Reads links of versions 1 and 2, which are no longer written.
//!
//! After the header, encoded with postcard: the run, the branch's name, the cursor, the system's behavior version, [`Marks`] (only
//! in version 2), and the fingerprint at the cursor. The run is a whole plan, or a scenario's id and the changes to its plan.
//!
//! `released.jsonl` holds the plans that the scenarios had when such links were made: one saved run per line, with the
//! scenario's id, oldest first. The file never changes, even if the scenarios do.

use super::{HEAD, Link, LinkError, Marks};
use crate::saved::{Likeness, SavedRun};
use netsplit_base::Fingerprint;
use netsplit_scenario::diagnostic::nearest;
use netsplit_sim::plan::{
    ClockPlan, Cluster, DiskSettings, Intervention, Moment, Network, Plan, PlannedAction, Setting, Workload,
};
use netsplit_timeline::{Config, Session};
use netsplit_toolkit as toolkit;
use netsplit_toolkit::corrections::{as_of, respell_keys};
use serde::Deserialize;

const RELEASED: &str = include_str!("released.jsonl");
/// The prefix of each line of `released.jsonl`, up to the scenario's id.
const LINE: &str = "{\"scenario\":\"";
/// Maximum number of events replayed to find out which plan a link belongs to.
const LOOK_EVENTS: u64 = 200_000;

/// The content of a link of version 1.
#[derive(Deserialize)]
struct V1 {
    run: Run,
    branch: Option<String>,
    cursor: Moment,
    behaviour: u32,
    fingerprint: [u8; 16],
}

/// The content of a link of version 2.
#[derive(Deserialize)]
struct V2 {
    run: Run,
    branch: Option<String>,
    cursor: Moment,
    behaviour: u32,
    events: u64,
    prints: Vec<[u8; 4]>,
    fingerprint: [u8; 16],
}

#[derive(Deserialize)]
enum Run {
    /// A scenario's id, and the changes to its plan.
    Scenario { id: String, seed: Option<u64>, mutants: Option<Vec<String>>, interventions: Vec<Intervention> },
    /// A whole plan, for a run that differs from its scenario in other ways.
    Plan { scenario: Option<String>, plan: Box<OldPlan> },
}

/// The layout of a plan in links of versions 1 and 2.
#[derive(Deserialize)]
struct OldPlan {
    system: String,
    seed: u64,
    cluster: Cluster,
    settings: Vec<Setting>,
    mutants: Vec<String>,
    network: Network,
    clocks: Vec<ClockPlan>,
    disk: DiskSettings,
    workload: Workload,
    faults: Vec<PlannedAction>,
    interventions: Vec<Intervention>,
}

impl From<OldPlan> for Plan {
    fn from(old: OldPlan) -> Plan {
        let OldPlan { system, seed, cluster, settings, mutants, network, clocks, disk, workload, faults, interventions } = old;
        let plan = Plan::new(&system, cluster.servers, seed);
        Plan { cluster, settings, mutants, network, clocks, disk, workload, faults, interventions, ..plan }
    }
}

/// Reads the packed form of versions 1 and 2.
pub(super) fn unpack(version: u8, bytes: &[u8]) -> Result<Link, LinkError> {
    let V2 { run, branch, cursor, behaviour, events, prints, fingerprint } = match version {
        1 => {
            let V1 { run, branch, cursor, behaviour, fingerprint } = content(bytes)?;
            V2 { run, branch, cursor, behaviour, events: 0, prints: Vec::new(), fingerprint }
        }
        _ => content(bytes)?,
    };
    let marks = Marks { events, prints: prints.into_iter().map(u32::from_le_bytes).collect() };
    let fingerprint = Fingerprint(u128::from_le_bytes(fingerprint));
    let (scenario, mut plan) = match run {
        Run::Plan { scenario, plan } => (scenario, as_of(Plan::from(*plan), behaviour)),
        Run::Scenario { id, seed, mutants, interventions } => {
            let of_release = |own: Plan| {
                let (seed, mutants) = (seed.unwrap_or(own.seed), mutants.clone().unwrap_or(own.mutants));
                as_of(Plan { seed, mutants, interventions: interventions.clone(), ..own }, behaviour)
            };
            let mut plans: Vec<Plan> = released(&id).map(of_release).collect();
            let newest = plans.pop().ok_or_else(|| unknown_scenario(&id))?;
            let meant = plans.into_iter().find(|plan| gives(plan, cursor, fingerprint));
            (Some(id), meant.unwrap_or(newest))
        }
    };
    respell_keys(&mut plan);
    Ok(Link { scenario, plan, branch, cursor, behaviour, fingerprint, marks, moves: Vec::new() })
}

/// Decodes the bytes after the header. An error names the first bad byte.
fn content<'a, T: Deserialize<'a>>(bytes: &'a [u8]) -> Result<T, LinkError> {
    let body = bytes.get(HEAD..).unwrap_or_default();
    let mut from = postcard::Deserializer::from_bytes(body);
    let read = T::deserialize(&mut from);
    let rest = from.finalize().map_or(0, <[u8]>::len);
    let at = bytes.len() - rest;
    match read {
        Ok(content) if rest == 0 => Ok(content),
        Ok(_) => Err(LinkError::goes_on(at, rest)),
        Err(postcard::Error::DeserializeUnexpectedEnd) => Err(LinkError::ends_early(at, bytes.len())),
        Err(_) => Err(LinkError::damaged(at, bytes.len())),
    }
}

/// The released versions of a scenario's plan, oldest first.
fn released(id: &str) -> impl Iterator<Item = Plan> {
    let lines = RELEASED.lines().filter(move |line| id_in(line) == Some(id));
    lines.filter_map(|line| Some(SavedRun::from_json(line).ok()?.plan))
}

/// Compares a plan with the released plan that it resembles most.
pub(crate) fn likeness(plan: &Plan) -> Likeness {
    let has_script = plan.workload != Workload::default() || !plan.faults.is_empty();
    let mut likeness = Likeness::Unlike;
    for line in RELEASED.lines() {
        let Ok(SavedRun { plan: lesson, .. }) = SavedRun::from_json(line) else { continue };
        if lesson.system != plan.system || lesson.workload != plan.workload || lesson.faults != plan.faults {
            continue;
        }
        let played = Plan { seed: plan.seed, mutants: plan.mutants.clone(), interventions: plan.interventions.clone(), ..lesson };
        if played == *plan {
            return Likeness::SameLesson;
        }
        if has_script {
            likeness = Likeness::SameScript;
        }
    }
    likeness
}

fn id_in(line: &'static str) -> Option<&'static str> {
    Some(line.strip_prefix(LINE)?.split_once('"')?.0)
}

/// Whether a plan's run has this fingerprint at the cursor; false if the cursor is too far ahead.
fn gives(plan: &Plan, cursor: Moment, fingerprint: Fingerprint) -> bool {
    let Ok(mut session) = Session::open(plan.clone(), Config::default(), toolkit::open) else { return false };
    session.seek_moment_begin(cursor);
    session.slice(LOOK_EVENTS).stop.is_some() && session.fingerprint() == fingerprint
}

fn unknown_scenario(id: &str) -> LinkError {
    let id: String = id.chars().take(80).collect();
    let hint = match nearest(&id, RELEASED.lines().filter_map(id_in)) {
        Some(near) => format!("Did you mean {near}? If not, open this link in a newer version of the lab."),
        None => "Open it in a newer version of the lab, or choose another scenario.".to_owned(),
    };
    let message = format!("This link needs the scenario {id}, which this lab does not have.");
    LinkError::new("link-scenario", format!("byte {}", HEAD + 1), message, hint)
}
