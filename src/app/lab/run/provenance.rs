//! Checks that a run matches the link that it was opened from.

use super::OpenRun;
use netsplit_base::{Fingerprint, RunSide};
use netsplit_share::{Link, Marks};
use netsplit_sim::plan::{KEPT_BEHAVIOUR, Moment};
use netsplit_timeline::Session;
use netsplit_toolkit::{corrections, entry};
use netsplit_words as words;
use serde::Serialize;
use std::cmp::Ordering;

/// The run that the opened link describes.
pub(super) struct OpenedLink {
    behaviour: u32,
    expected: Fingerprint,
    marks: Marks,
    cursor: Moment,
    actual: Option<Fingerprint>,
    /// Set on a mismatch, if the link has marks.
    diverged: Option<Divergence>,
}

/// The event counts between which a run diverges from its link.
#[derive(Clone, Copy)]
struct Divergence {
    /// The last count at which the runs are known to be equal.
    same_until: u64,
    /// The first count at which they are known to differ.
    differs_before: u64,
}

/// The comparison of a run with the link that it was opened from.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Provenance"))]
pub struct ProvenanceRow {
    /// Version of the system's behavior with which the link was made.
    pub behaviour: u32,
    /// Version of the system's behavior in this build.
    pub behaviour_here: u32,
    /// The fingerprint that the link records for its cursor.
    pub expected: String,
    /// The run's fingerprint at that cursor; `None` until the run reaches it.
    pub actual: Option<String>,
    /// Whether the two fingerprints are equal.
    pub matches: Option<bool>,
    /// On a mismatch: the number of events for which the runs are known to be equal; `None` if the link has no marks.
    pub same_until: Option<u64>,
    /// On a mismatch: the number of events within which the runs are known to differ.
    pub differs_before: Option<u64>,
    /// Describes the mismatch, if there is one.
    pub text: Option<String>,
    /// A sentence that lists the rules corrected since the link was made, which this run keeps in their old form; `None` if there
    /// are none.
    pub keeps: Option<String>,
    /// True for a mismatch that a correction since the link was made can explain.
    #[serde(skip)]
    pub differs_by_correction: bool,
}

impl OpenedLink {
    pub(super) fn of(link: &Link) -> OpenedLink {
        OpenedLink {
            behaviour: link.behaviour,
            expected: link.fingerprint,
            marks: link.marks.clone(),
            cursor: link.cursor,
            actual: None,
            diverged: None,
        }
    }

    /// Gives another link of the same run this one's cursor and fingerprints.
    pub(super) fn lend_cursor_to(&self, link: Link) -> Link {
        Link { cursor: self.cursor, behaviour: self.behaviour, fingerprint: self.expected, marks: self.marks.clone(), ..link }
    }

    /// Records the run's fingerprint and, if the link expects another, where the runs diverge.
    pub(super) fn check(&mut self, session: &mut Session) {
        let actual = session.fingerprint();
        self.actual = Some(actual);
        self.diverged = if actual == self.expected { None } else { self.find_divergence(session) };
    }

    /// Compares the run with this link.
    pub(super) fn row(&self, run: &OpenRun) -> ProvenanceRow {
        let matches = self.actual.map(|actual| actual == self.expected);
        let here = run.session().part(RunSide::First).info().behaviour;
        ProvenanceRow {
            behaviour: self.behaviour,
            behaviour_here: here,
            expected: self.expected.to_string(),
            actual: self.actual.map(|actual| actual.to_string()),
            matches,
            same_until: self.diverged.map(|divergence| divergence.same_until),
            differs_before: self.diverged.map(|divergence| divergence.differs_before),
            text: if matches == Some(false) { Some(self.mismatch_text(run, here)) } else { None },
            keeps: self.kept_rules_text(run).or_else(|| run.user_program().engine_change()),
            differs_by_correction: matches == Some(false) && self.is_before_correction(run.session(), here),
        }
    }

    /// Whether a correction since the link was made can explain a mismatch. This is so if a later behavior version, up to `here`,
    /// has no way to replay the rules before it.
    fn is_before_correction(&self, session: &Session, here: u32) -> bool {
        let system = entry(session.part(RunSide::First).info().id);
        let kept_rules = system.map(|system| system.corrections).unwrap_or_default();
        for version in self.behaviour..here {
            let next_keeps_old_rule = kept_rules.iter().any(|correction| correction.since == version + 1);
            if !next_keeps_old_rule {
                return true;
            }
        }
        acts_on_a_node_at_zero(session)
    }

    /// The range of events in which this run first differs from a link's. It bisects the link's marks, which are fingerprints
    /// after certain numbers of events; `None` if the link has none.
    fn find_divergence(&self, session: &mut Session) -> Option<Divergence> {
        let marks = &self.marks;
        if marks.events == 0 {
            return None;
        }
        let placed: Vec<(u64, u32)> = marks.placed().collect();
        let mut divergence = Divergence { same_until: 0, differs_before: marks.events };
        // A fingerprint covers all events so far, so once two runs differ they never match again.
        let mut unchecked = &placed[..];
        while !unchecked.is_empty() {
            let middle = unchecked.len() / 2;
            let (events, fingerprint) = unchecked[middle];
            if session.fingerprint_at(events).map(Marks::print) == Some(fingerprint) {
                divergence.same_until = events;
                unchecked = &unchecked[middle + 1..];
            } else {
                divergence.differs_before = events;
                unchecked = &unchecked[..middle];
            }
        }
        Some(divergence)
    }

    /// A sentence that lists the rules and settings corrected since the link was made, which the run keeps in their old form.
    fn kept_rules_text(&self, run: &OpenRun) -> Option<String> {
        let lang = run.lang();
        let system = run.session().part(RunSide::First).info().id;
        let plan = run.session().plan();
        let mut names = Vec::new();
        for correction in corrections::since(&plan, self.behaviour) {
            // A setting that comes with a rule or a version is a part of it, and is not listed.
            if let Some(mutant) = correction.mutant {
                names.push(words::mutant_name(lang, system, mutant).to_owned());
                continue;
            }
            if correction.settings.iter().any(|(name, _)| *name == KEPT_BEHAVIOUR) {
                continue;
            }
            for (name, value) in correction.settings {
                if plan.setting(name) == Some(*value) {
                    names.push(format!("{name} = {value}"));
                }
            }
        }
        if let Some(version) = plan.runs().iter().find_map(|which| plan.alone(*which).setting(KEPT_BEHAVIOUR)) {
            names.push(words::format(lang, "link.version", &[("version", &version.to_string())]));
        }
        if names.is_empty() {
            return None;
        }
        Some(words::format(lang, "link.keeps", &[("rules", &names.join(", "))]))
    }

    /// Says where this run diverges from the shared run, and the likely reason.
    fn mismatch_text(&self, run: &OpenRun, here: u32) -> String {
        let lang = run.lang();
        let what = match self.diverged {
            None => words::format(lang, "link.not-sent", &[]),
            Some(Divergence { same_until: 0, differs_before }) => {
                words::format(lang, "link.differs", &[("differs", &differs_before.to_string())])
            }
            Some(Divergence { same_until, differs_before }) => {
                words::format(lang, "link.parts", &[("same", &same_until.to_string()), ("differs", &differs_before.to_string())])
            }
        };
        let key = match self.behaviour.cmp(&here) {
            Ordering::Less => "link.corrected",
            Ordering::Greater => "link.behaviour",
            Ordering::Equal if acts_on_a_node_at_zero(run.session()) => "link.corrected-start",
            // An opened link no longer has the version of a second system.
            Ordering::Equal if run.session().plan().other_system().is_some() => "link.corrected-second",
            Ordering::Equal => "link.changed",
        };
        let why = words::format(lang, key, &[("behaviour", &self.behaviour.to_string()), ("here", &here.to_string())]);
        format!("{what} {}", run.user_program().engine_change().unwrap_or(why))
    }
}

/// Whether the plan has an action that earlier labs skipped in every system, because its node had not started.
fn acts_on_a_node_at_zero(session: &Session) -> bool {
    session.plan().faults.iter().any(|fault| fault.at_us == 0 && fault.action.needs_start_of().is_some())
}
