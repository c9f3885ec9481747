//! Creates shareable links, and checks that a run matches the link it was opened from.

use super::rows::ProvenanceRow;
use super::{JobId, Playback};
use crate::base::{Fingerprint, RunSide};
use crate::share::{Link, Marks};
use crate::sim::plan::{KEPT_BEHAVIOUR, Moment};
use crate::systems::{corrections, entry};
use crate::timeline::{BranchId, BranchName};
use crate::words;
use std::cmp::Ordering;

/// The run that the opened link describes.
pub(super) struct OpenedLink {
    behaviour: u32,
    expected: Fingerprint,
    marks: Marks,
    cursor: Moment,
    /// The job that seeks to the link's cursor.
    seek: JobId,
    actual: Option<Fingerprint>,
    /// On a mismatch: the last event count at which the runs are known to be equal, and the first at which they differ.
    diverged: Option<(u64, u64)>,
}

impl Playback {
    /// A link to this branch at the cursor. `scenario` is the id of the scenario whose lesson it shows.
    pub fn link(&mut self, scenario: Option<&str>) -> Link {
        let marks = self.link_marks();
        let branches = self.session.branches();
        let original = branches.iter().any(|branch| branch.current && branch.name == BranchName::Original);
        let link = Link {
            scenario: scenario.map(str::to_owned),
            plan: self.session.plan(),
            branch: (!original).then(|| self.name_of(self.session.cursor().branch)),
            cursor: self.session.cursor().moment,
            behaviour: self.session.part(RunSide::First).info().behaviour,
            fingerprint: self.session.fingerprint(),
            marks,
        };
        if self.code_waits() { self.at_opening(link) } else { link }
    }

    /// Moves a link to the position at which the run was opened. The events of a waiting run are not those of its code.
    fn at_opening(&mut self, link: Link) -> Link {
        let (cursor, fingerprint, marks, behaviour) = match &self.opened_link {
            Some(opened) => (opened.cursor, opened.expected, opened.marks.clone(), opened.behaviour),
            None => {
                let fingerprint = self.session.fingerprint_at(0).unwrap_or(link.fingerprint);
                (Moment::default(), fingerprint, Marks::default(), link.behaviour)
            }
        };
        Link { cursor, behaviour, fingerprint, marks, ..link }
    }

    fn link_marks(&mut self) -> Marks {
        let events = self.session.cursor().position;
        let prints = Marks::places(events).map_while(|place| self.link_mark(place)).collect();
        Marks { events, prints }
    }

    fn link_mark(&mut self, place: u64) -> Option<u32> {
        self.session.fingerprint_at(place).map(Marks::print)
    }

    /// Starts the seek to a link's cursor, in a session opened from its plan. Also names the branch, and checks the fingerprint
    /// on arrival. A run whose code waits stays at time 0 and is not checked.
    pub fn follow(&mut self, link: &Link) -> JobId {
        if let Some(name) = &link.branch {
            // A session that was just opened has its first branch.
            let _ = self.session.rename_branch(BranchId(0), name.clone());
        }
        let seek = if self.code_waits() { self.seek_time(0) } else { self.seek_moment(link.cursor) };
        let (behaviour, expected, marks) = (link.behaviour, link.fingerprint, link.marks.clone());
        self.opened_link =
            Some(OpenedLink { behaviour, expected, marks, cursor: link.cursor, seek, actual: None, diverged: None });
        seek
    }

    /// The job that seeks to the cursor of the opened link; `None` if the run was not opened from a link.
    pub fn following(&self) -> Option<JobId> {
        self.opened_link.as_ref().map(|opened| opened.seek)
    }

    pub(super) fn check_link(&mut self, job: JobId) {
        let actual = self.session.fingerprint();
        let Some(opened) = self.opened_link.as_ref().filter(|opened| opened.seek == job && !self.code_waits()) else { return };
        let diverged = if actual == opened.expected { None } else { self.find_divergence(opened.marks.clone()) };
        if let Some(opened) = &mut self.opened_link {
            (opened.actual, opened.diverged) = (Some(actual), diverged);
        }
    }

    /// The event counts between which the run diverges from its link's marks; `None` if the link has no marks.
    fn find_divergence(&mut self, marks: Marks) -> Option<(u64, u64)> {
        if marks.events == 0 {
            return None;
        }
        let placed: Vec<(u64, u32)> = marks.placed().collect();
        // A fingerprint covers all events so far, so once two runs differ they never match again.
        let (mut same, mut differs) = (0, placed.len());
        while same < differs {
            let middle = same + (differs - same) / 2;
            let (place, print) = placed[middle];
            if self.link_mark(place) == Some(print) { same = middle + 1 } else { differs = middle }
        }
        let until = same.checked_sub(1).map_or(0, |last| placed[last].0);
        Some((until, placed.get(same).map_or(marks.events, |(place, _)| *place)))
    }

    /// Compares the run with the link that it was opened from; `None` if there was no link.
    pub fn provenance(&self) -> Option<ProvenanceRow> {
        let opened = self.opened_link.as_ref()?;
        let matches = opened.actual.map(|actual| actual == opened.expected);
        let here = self.session.part(RunSide::First).info().behaviour;
        Some(ProvenanceRow {
            behaviour: opened.behaviour,
            behaviour_here: here,
            expected: opened.expected.to_string(),
            actual: opened.actual.map(|actual| actual.to_string()),
            matches,
            same_until: opened.diverged.map(|(same, _)| same),
            differs_before: opened.diverged.map(|(_, differs)| differs),
            text: (matches == Some(false)).then(|| self.mismatch_text(opened, here)),
            keeps: self.kept(opened.behaviour).or_else(|| self.engine_change()),
        })
    }

    /// Whether the run differs from its link, and a later correction keeps no old rule.
    pub fn differs_by_correction(&self) -> bool {
        let kept = entry(self.session.part(RunSide::First).info().id).map_or(&[][..], |entry| entry.corrections);
        let keeps_none = |version| kept.iter().all(|correction| correction.since != version + 1);
        let Some(found) = self.provenance().filter(|found| found.matches == Some(false)) else { return false };
        (found.behaviour..found.behaviour_here).any(keeps_none) || self.acts_on_a_node_at_zero()
    }

    /// Whether the plan has an action that earlier labs skipped in every system, because its node had not started.
    fn acts_on_a_node_at_zero(&self) -> bool {
        self.session.plan().faults.iter().any(|fault| fault.at_us == 0 && fault.action.needs_start_of().is_some())
    }

    /// A sentence that lists the rules and settings corrected since this behavior version, which the run keeps in their old form.
    fn kept(&self, behaviour: u32) -> Option<String> {
        let (lang, system) = (self.row_context().lang, self.session.part(RunSide::First).info().id);
        let plan = self.session.plan();
        let names = corrections::since(&plan, behaviour).flat_map(|correction| {
            let rule = correction.mutant.map(|mutant| words::mutant_name(lang, system, mutant).to_owned());
            // A setting that comes with a rule or a version is a part of it.
            let is_part = rule.is_some() || correction.settings.iter().any(|(name, _)| *name == KEPT_BEHAVIOUR);
            let settings = if is_part { &[] } else { correction.settings };
            let settings = settings.iter().filter(|(name, value)| plan.setting(name) == Some(*value));
            rule.into_iter().chain(settings.map(|(name, value)| format!("{name} = {value}")))
        });
        let version = plan.runs().iter().find_map(|which| plan.alone(*which).setting(KEPT_BEHAVIOUR));
        let version = version.map(|version| words::format(lang, "link.version", &[("version", &version.to_string())]));
        let names: Vec<String> = names.chain(version).collect();
        (!names.is_empty()).then(|| words::format(lang, "link.keeps", &[("rules", &names.join(", "))]))
    }

    /// Says where this run diverges from the shared run, and the likely reason.
    fn mismatch_text(&self, opened: &OpenedLink, here: u32) -> String {
        let lang = self.row_context().lang;
        let what = match opened.diverged {
            None => words::format(lang, "link.not-sent", &[]),
            Some((0, differs)) => words::format(lang, "link.differs", &[("differs", &differs.to_string())]),
            Some((same, differs)) => {
                words::format(lang, "link.parts", &[("same", &same.to_string()), ("differs", &differs.to_string())])
            }
        };
        let versions = [("behaviour", opened.behaviour.to_string()), ("here", here.to_string())];
        let key = match opened.behaviour.cmp(&here) {
            Ordering::Less => "link.corrected",
            Ordering::Greater => "link.behaviour",
            Ordering::Equal if self.acts_on_a_node_at_zero() => "link.corrected-start",
            // An opened link no longer has the version of a second system.
            Ordering::Equal if self.session.plan().other_system().is_some() => "link.corrected-second",
            Ordering::Equal => "link.changed",
        };
        let why = words::format(lang, key, &versions.each_ref().map(|(name, value)| (*name, value.as_str())));
        format!("{what} {}", self.engine_change().unwrap_or(why))
    }
}
