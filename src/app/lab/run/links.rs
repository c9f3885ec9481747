//! Creates shareable links, and remembers the link that opened the run.

use super::OpenRun;
use super::provenance::{OpenedLink, ProvenanceRow};
use netsplit_base::RunSide;
use netsplit_share::{Link, Marks};
use netsplit_sim::plan::Moment;
use netsplit_timeline::{BranchId, BranchName, Session};

impl OpenRun {
    /// A link to this branch at the cursor. `scenario` is the id of the scenario whose lesson it shows.
    pub fn link(&mut self, scenario: Option<&str>) -> Link {
        let link = Link { marks: marks_up_to_cursor(&mut self.session), ..self.link_without_marks(scenario) };
        if !self.code_waits() {
            return link;
        }
        // Servers do nothing while their code waits for an engine, so the run's fingerprint would not match once the code runs.
        match &self.opened_link {
            Some(opened) => opened.lend_cursor_to(link),
            None => {
                let fingerprint = self.session.fingerprint_at(0).unwrap_or(link.fingerprint);
                Link { cursor: Moment::default(), fingerprint, marks: Marks::default(), ..link }
            }
        }
    }

    /// A shorter link. Its replay notices a difference from this run, but cannot say where that begins.
    pub(crate) fn link_without_marks(&self, scenario: Option<&str>) -> Link {
        let is_original = *self.session.branch_tree().name_on(self.session.cursor().branch) == BranchName::Original;
        Link {
            scenario: scenario.map(str::to_owned),
            plan: self.session.plan(),
            branch: if is_original { None } else { Some(self.branch_list().name(self.session.cursor().branch)) },
            cursor: self.session.cursor().moment,
            behaviour: self.session.part(RunSide::First).info().behaviour,
            fingerprint: self.session.fingerprint(),
            marks: Marks::default(),
            moves: Vec::new(),
        }
    }

    /// Notes the link from whose plan the session was opened, and gives the branch the link's name.
    pub(crate) fn remember_link(&mut self, link: &Link) {
        if let Some(name) = &link.branch {
            // A session that was just opened has its first branch.
            let _ = self.session.edit().rename_branch(BranchId(0), name.clone());
        }
        self.opened_link = Some(OpenedLink::of(link));
    }

    /// Checks the run against that link, at the link's cursor. Does nothing while the run's code waits for an engine.
    pub(crate) fn check_link(&mut self) {
        if !self.code_waits()
            && let Some(opened) = &mut self.opened_link
        {
            opened.check(&mut self.session);
        }
    }

    /// Compares the run with the link that it was opened from; `None` if there was no link.
    pub fn provenance(&self) -> Option<ProvenanceRow> {
        Some(self.opened_link.as_ref()?.row(self))
    }
}

/// The fingerprints of the run after certain numbers of events, by which a replay can say where it diverges.
fn marks_up_to_cursor(session: &mut Session) -> Marks {
    let events = session.cursor().position;
    let prints = Marks::places(events).map_while(|place| session.fingerprint_at(place).map(Marks::print)).collect();
    Marks { events, prints }
}
