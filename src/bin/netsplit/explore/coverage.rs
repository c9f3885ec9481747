//! What a search has covered and why it ended: the progress line, the closing sentences, and the last line of JSON.

use super::Arguments;
use super::monitor::{Outcome, Stop};
use super::values::NO_END;
use crate::{Done, Failure, json_line};
use netsplit_search::{Bounds, End, Gap, Method, Progress, Seeds};
use netsplit_words::Lang;
use serde::Serialize;
use std::io::{self, Write};
use std::time::Duration;

/// The part of the runs that a search has checked.
#[derive(Serialize)]
#[serde(tag = "method", rename_all = "lowercase")]
pub(super) enum Coverage {
    Systematic(Levels),
    Guided(Runs),
}

/// The coverage of a breadth-first search.
#[derive(Serialize)]
pub(super) struct Levels {
    pub(super) states: u64,
    pub(super) steps: u64,
    pub(super) complete_depth: u32,
    pub(super) levels: Vec<u64>,
    /// Whether the search merged symmetric states.
    pub(super) symmetry: bool,
    /// `None` for a model, which has its bounds built in.
    pub(super) bounds: Option<FaultBounds>,
    pub(super) gaps: Vec<Gap>,
}

#[derive(Serialize)]
pub(super) struct FaultBounds {
    crashes: u32,
    losses: u32,
    terms: Option<u64>,
    /// Whether any client makes a request.
    requests: bool,
}

/// The coverage of a guided search. It counts only seeds that are done, with none missing before them.
#[derive(Serialize)]
pub(super) struct Runs {
    states: u64,
    seeds: u64,
    runs: u64,
    events: u64,
    faults: u64,
    first_seed: Option<u64>,
    last_seed: Option<u64>,
    /// The seed from which to continue; `None` if no seed is left.
    next_seed: Option<u64>,
    #[serde(skip)]
    all: Seeds,
}

impl Coverage {
    pub(super) fn new(method: &Method, progress: Progress) -> Coverage {
        let Progress {
            levels,
            complete_depth,
            states,
            steps,
            interchangeable,
            is_without_requests,
            gaps,
            seeds,
            runs,
            events,
            faults,
            ..
        } = progress;
        if let Method::Guided(all) = method {
            let last_seed = seeds.checked_sub(1).and_then(|last| all.nth(last));
            let (first_seed, next_seed) = (last_seed.and(all.nth(0)), all.nth(seeds));
            return Coverage::Guided(Runs {
                states,
                seeds,
                runs,
                events,
                faults,
                first_seed,
                last_seed,
                next_seed,
                all: all.clone(),
            });
        }
        let bounds = match *method {
            Method::Systematic(Bounds { crashes, losses, epochs, .. }) => {
                Some(FaultBounds { crashes, losses, terms: epochs, requests: !is_without_requests })
            }
            _ => None,
        };
        Coverage::Systematic(Levels { states, steps, complete_depth, levels, symmetry: interchangeable > 1, bounds, gaps })
    }

    /// The seed that a guided search finished last. After a finding, it is the seed of that finding.
    pub(super) fn last_seed(&self) -> Option<u64> {
        if let Coverage::Guided(runs) = self { runs.last_seed } else { None }
    }

    /// The progress line of a search that is under way.
    pub(super) fn status(&self, elapsed: Duration) -> String {
        let rate = |total: u64| grouped((total as f64 / elapsed.as_secs_f64()) as u64);
        match self {
            Coverage::Systematic(Levels { states, complete_depth, .. }) => {
                format!("depth {complete_depth} checked, {}, {} states/s", amount(*states, "state"), rate(*states))
            }
            Coverage::Guided(Runs { seeds, runs, events, .. }) => {
                format!("{}, {}, {} events/s", amount(*seeds, "seed"), amount(*runs, "run"), rate(*events))
            }
        }
    }
}

/// The result of a search, without its finding.
pub(super) struct Summary<'a> {
    /// The id of the system or model.
    pub(super) subject: &'a str,
    pub(super) coverage: Coverage,
    /// `None` if the search was stopped.
    pub(super) end: Option<End>,
    pub(super) is_undecided: bool,
    pub(super) outcome: Outcome,
}

impl Summary<'_> {
    /// Prints the result of a search without a finding, and returns its exit status. `nothing_found` names the goal.
    pub(super) fn conclude(&self, nothing_found: &str, arguments: &Arguments, out: &mut impl Write) -> Done {
        match self.open_reason() {
            _ if arguments.json => {}
            Some(reason) => writeln!(out, "Undecided: {reason}.")?,
            None => writeln!(out, "{nothing_found}")?,
        }
        self.write(arguments.json, arguments.lang.lang, out)?;
        if self.is_undecided { Err(Failure::Undecided) } else { Ok(()) }
    }

    /// The reason why the search is undecided, if it is.
    fn open_reason(&self) -> Option<&'static str> {
        match (self.end, self.outcome.stop) {
            _ if !self.is_undecided => None,
            (None, Some(Stop::Budget)) => Some("the search ran out of time before it found a run"),
            (None | Some(End::Memory), _) => Some("the search ran out of memory before it found a run"),
            _ => Some("the search found no run, but it has gaps and may have missed one"),
        }
    }

    pub(super) fn write(&self, json: bool, lang: Lang, out: &mut impl Write) -> io::Result<()> {
        if json {
            return self.write_json(out);
        }
        let took = format!("{:.2} s", self.outcome.elapsed.as_secs_f64());
        match &self.coverage {
            Coverage::Systematic(levels) => levels.write(self.end, &took, lang, out)?,
            Coverage::Guided(runs) => runs.write(&took, out)?,
        }
        match (self.end, self.outcome.stop) {
            (Some(End::Memory), _) => writeln!(out, "Stopped at the memory limit. Raise it with --memory.")?,
            (None, Some(Stop::LowMemory)) => writeln!(out, "Stopped because the machine's memory is running out.")?,
            (None, Some(Stop::Budget)) => writeln!(out, "Stopped at the time limit. Raise it with --budget.")?,
            _ => return Ok(()),
        }
        if let Coverage::Guided(Runs { next_seed: Some(next), all, .. }) = &self.coverage {
            let end = if all.range.end == NO_END { String::new() } else { all.range.end.to_string() };
            let shard = if let (k, n @ 2..) = all.shard { format!(" --shard {k}/{n}") } else { String::new() };
            writeln!(out, "Continue with --seeds {next}..{end}{shard}")?;
        }
        Ok(())
    }

    fn write_json(&self, out: &mut impl Write) -> io::Result<()> {
        #[derive(Serialize)]
        struct Row<'a> {
            subject: &'a str,
            end: netsplit_json::Value,
            is_undecided: bool,
            #[serde(flatten)]
            coverage: &'a Coverage,
            elapsed_ms: u64,
        }
        let end = match (self.end, self.outcome.stop) {
            (None, Some(Stop::LowMemory)) => netsplit_json::to_value(&End::Memory),
            (None, Some(Stop::Budget)) => "budget".into(),
            (end, _) => netsplit_json::to_value(&end),
        };
        let elapsed_ms = self.outcome.elapsed.as_millis() as u64;
        json_line(
            out,
            "summary",
            &Row { subject: self.subject, end, is_undecided: self.is_undecided, coverage: &self.coverage, elapsed_ms },
        )
    }
}

impl Levels {
    fn write(&self, end: Option<End>, took: &str, lang: Lang, out: &mut impl Write) -> io::Result<()> {
        let merged = if self.symmetry { " Symmetric states count as one." } else { "" };
        writeln!(out, "Checked {} and {} in {took}.{merged}", amount(self.states, "state"), amount(self.steps, "step"))?;
        let within = self.bounds.as_ref().map_or(String::new(), |bounds| format!(", with at most {}", bounds.phrase()));
        let (depth, has_gaps) = (self.complete_depth, !self.gaps.is_empty());
        match end {
            Some(End::Found) if has_gaps => writeln!(out, "Found{within}. The search has gaps, so a shorter run may exist:"),
            Some(End::Exhausted) if has_gaps => {
                writeln!(out, "The search ran out of new states at depth {depth}{within}. It has gaps:")
            }
            _ if has_gaps => writeln!(out, "Searched to depth {depth}{within}. The search has gaps:"),
            Some(End::Found) => writeln!(out, "No run with fewer steps reaches the goal{within}."),
            Some(End::Exhausted) => {
                writeln!(out, "Complete at every depth{within}. No new state lies beyond depth {depth}.")
            }
            _ => writeln!(out, "Complete up to depth {depth}{within}."),
        }?;
        self.gaps.iter().try_for_each(|gap| writeln!(out, "- {}", gap.sentence(lang)))?;
        let Some(bounds) = self.bounds.as_ref().filter(|_| end != Some(End::Found)) else { return Ok(()) };
        let requests = if bounds.requests { "" } else { " No client makes a request." };
        writeln!(out, "This covers orders of events, not all timings. Messages may wait forever, so progress is not checked.")?;
        writeln!(out, "The search adds no faults except crashes and lost messages.{requests}")
    }
}

impl FaultBounds {
    fn phrase(&self) -> String {
        let crashes = format!("{} {}", self.crashes, if self.crashes == 1 { "crash" } else { "crashes" });
        let losses = amount(self.losses.into(), "lost message");
        match self.terms {
            Some(terms) => format!("{crashes}, {losses} and {}", amount(terms, "new term")),
            None => format!("{crashes} and {losses}"),
        }
    }
}

impl Runs {
    fn write(&self, took: &str, out: &mut impl Write) -> io::Result<()> {
        let seeds = match self.first_seed.zip(self.last_seed) {
            None if self.next_seed.is_none() => return writeln!(out, "This shard has no seed in the range."),
            None => return writeln!(out, "No seed was finished in {took}."),
            Some((first, last)) if first == last => format!("seed {first}"),
            Some((first, last)) => format!("{} from {first} to {last}", amount(self.seeds, "seed")),
        };
        let shard = if let (k, n @ 2..) = self.all.shard { format!(" (shard {k}/{n})") } else { String::new() };
        let [runs, events, faults] =
            [(self.runs, "run"), (self.events, "event"), (self.faults, "fault")].map(|(n, noun)| amount(n, noun));
        writeln!(out, "Tried {seeds}{shard} in {took}: {runs} with {events} and {faults}.")
    }
}

/// `1 state` or `8,832 states`.
fn amount(n: u64, noun: &str) -> String {
    format!("{} {noun}{}", grouped(n), if n == 1 { "" } else { "s" })
}

fn grouped(n: u64) -> String {
    if n < 1000 { n.to_string() } else { format!("{},{:03}", grouped(n / 1000), n % 1000) }
}
