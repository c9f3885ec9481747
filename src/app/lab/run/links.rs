//! Creates shareable links, and checks that a run matches the link it was opened from.

use super::OpenRun;
use super::rows::ProvenanceRow;
use netsplit_base::{Fingerprint, RunSide};
use netsplit_share::{Link, Marks};
use netsplit_sim::plan::{KEPT_BEHAVIOUR, Moment};
use netsplit_timeline::{BranchId, BranchName};
use netsplit_toolkit::{corrections, entry};
use netsplit_words as words;
use std::cmp::Ordering;

/// The run that the opened link describes.
pub(crate) struct OpenedLink {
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

impl OpenRun {
    /// A link to this branch at the cursor. `scenario` is the id of the scenario whose lesson it shows.
    pub fn link(&mut self, scenario: Option<&str>) -> Link {
        let link = Link { marks: self.link_marks(), ..self.link_without_marks(scenario) };
        if self.code_waits() { self.at_opening(link) } else { link }
    }

    /// A shorter link. Its replay notices a difference from this run, but cannot say where that begins.
    pub(crate) fn link_without_marks(&self, scenario: Option<&str>) -> Link {
        let is_original = *self.session.name_on(self.session.cursor().branch) == BranchName::Original;
        Link {
            scenario: scenario.map(str::to_owned),
            plan: self.session.plan(),
            branch: if is_original { None } else { Some(self.name_of(self.session.cursor().branch)) },
            cursor: self.session.cursor().moment,
            behaviour: self.session.part(RunSide::First).info().behaviour,
            fingerprint: self.session.fingerprint(),
            marks: Marks::default(),
            moves: Vec::new(),
        }
    }

    /// Gives a link the cursor and fingerprints of the link that opened this run, or else those of time 0. This is for a run
    /// whose code waits for an engine: its servers do nothing, so its own fingerprint would not match once the code runs.
    fn at_opening(&mut self, link: Link) -> Link {
        if let Some(opened) = &self.opened_link {
            let marks = opened.marks.clone();
            return Link { cursor: opened.cursor, behaviour: opened.behaviour, fingerprint: opened.expected, marks, ..link };
        }
        let fingerprint = self.session.fingerprint_at(0).unwrap_or(link.fingerprint);
        Link { cursor: Moment::default(), fingerprint, marks: Marks::default(), ..link }
    }

    fn link_marks(&mut self) -> Marks {
        let events = self.session.cursor().position;
        let prints = Marks::places(events).map_while(|place| self.link_mark(place)).collect();
        Marks { events, prints }
    }

    fn link_mark(&mut self, place: u64) -> Option<u32> {
        self.session.fingerprint_at(place).map(Marks::print)
    }

    /// Notes the link from whose plan the session was opened, and gives the branch the link's name.
    pub(crate) fn remember_link(&mut self, link: &Link) {
        if let Some(name) = &link.branch {
            // A session that was just opened has its first branch.
            let _ = self.session.rename_branch(BranchId(0), name.clone());
        }
        self.opened_link = Some(OpenedLink {
            behaviour: link.behaviour,
            expected: link.fingerprint,
            marks: link.marks.clone(),
            cursor: link.cursor,
            actual: None,
            diverged: None,
        });
    }

    /// At the link's cursor, records the run's fingerprint and, if the link expects another, where the runs diverge. Does nothing
    /// while the run's code waits for an engine.
    pub(crate) fn check_link(&mut self) {
        let actual = self.session.fingerprint();
        let Some(opened) = &self.opened_link else { return };
        if self.code_waits() {
            return;
        }
        let diverged = if actual == opened.expected { None } else { self.find_divergence(opened.marks.clone()) };
        if let Some(opened) = &mut self.opened_link {
            opened.actual = Some(actual);
            opened.diverged = diverged;
        }
    }

    /// The range of events in which this run first differs from a link's. It bisects the link's marks, which are fingerprints
    /// after certain numbers of events; `None` if the link has none.
    fn find_divergence(&mut self, marks: Marks) -> Option<Divergence> {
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
            if self.link_mark(events) == Some(fingerprint) {
                divergence.same_until = events;
                unchecked = &unchecked[middle + 1..];
            } else {
                divergence.differs_before = events;
                unchecked = &unchecked[..middle];
            }
        }
        Some(divergence)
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
            same_until: opened.diverged.map(|divergence| divergence.same_until),
            differs_before: opened.diverged.map(|divergence| divergence.differs_before),
            text: if matches == Some(false) { Some(self.mismatch_text(opened, here)) } else { None },
            keeps: self.kept_rules_text(opened.behaviour).or_else(|| self.engine_change()),
        })
    }

    /// Whether the run differs from its opened link, and a correction since the link was made can explain that. This is so if a
    /// later behavior version has no way to replay the rules before it.
    pub fn differs_by_correction(&self) -> bool {
        let Some(provenance) = self.provenance() else { return false };
        if provenance.matches != Some(false) {
            return false;
        }
        let system = entry(self.session.part(RunSide::First).info().id);
        let kept_rules = system.map(|system| system.corrections).unwrap_or_default();
        for version in provenance.behaviour..provenance.behaviour_here {
            let next_keeps_old_rule = kept_rules.iter().any(|correction| correction.since == version + 1);
            if !next_keeps_old_rule {
                return true;
            }
        }
        // Earlier versions of every system skipped such an action, because its node had not started.
        self.acts_on_a_node_at_zero()
    }

    /// Whether the plan has an action that earlier labs skipped in every system, because its node had not started.
    fn acts_on_a_node_at_zero(&self) -> bool {
        self.session.plan().faults.iter().any(|fault| fault.at_us == 0 && fault.action.needs_start_of().is_some())
    }

    /// A sentence that lists the rules and settings corrected since this behavior version, which the run keeps in their old form.
    fn kept_rules_text(&self, behaviour: u32) -> Option<String> {
        let lang = self.row_context().lang;
        let system = self.session.part(RunSide::First).info().id;
        let plan = self.session.plan();
        let mut names = Vec::new();
        for correction in corrections::since(&plan, behaviour) {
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
    fn mismatch_text(&self, opened: &OpenedLink, here: u32) -> String {
        let lang = self.row_context().lang;
        let what = match opened.diverged {
            None => words::format(lang, "link.not-sent", &[]),
            Some(Divergence { same_until: 0, differs_before }) => {
                words::format(lang, "link.differs", &[("differs", &differs_before.to_string())])
            }
            Some(Divergence { same_until, differs_before }) => {
                words::format(lang, "link.parts", &[("same", &same_until.to_string()), ("differs", &differs_before.to_string())])
            }
        };
        let key = match opened.behaviour.cmp(&here) {
            Ordering::Less => "link.corrected",
            Ordering::Greater => "link.behaviour",
            Ordering::Equal if self.acts_on_a_node_at_zero() => "link.corrected-start",
            // An opened link no longer has the version of a second system.
            Ordering::Equal if self.session.plan().other_system().is_some() => "link.corrected-second",
            Ordering::Equal => "link.changed",
        };
        let why = words::format(lang, key, &[("behaviour", &opened.behaviour.to_string()), ("here", &here.to_string())]);
        format!("{what} {}", self.engine_change().unwrap_or(why))
    }
}
