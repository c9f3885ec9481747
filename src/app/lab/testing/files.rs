//! Holds the runs of a scenario file to the rules of a test, so that `verify` is as strict.

use super::subjects::Subject;
use super::{Conditions, Failure};
use netsplit_contract::inspect::Status;
use netsplit_contract::validate::OpenError;
use netsplit_scenario::Report;
use netsplit_scenario::predicate::{parse_in, possible};
use netsplit_sim::plan::Plan;
use netsplit_timeline::Session;
use netsplit_timeline::predicate::{Predicate, SERVICE};
use netsplit_toolkit as toolkit;

/// A verified run, which is played again only if a question needs that.
pub(crate) struct FileRun {
    session: Session,
    end_us: u64,
}

impl FileRun {
    pub(crate) fn of(report: &Report) -> Result<FileRun, OpenError> {
        Ok(FileRun { session: open(&report.plan)?, end_us: report.end_us })
    }

    /// Fails if a condition names an event or a value that cannot occur.
    pub(crate) fn check_possible(&self, condition: &Predicate) -> Result<(), Failure> {
        possible::check(condition, &self.session.plan(), self.session.whole()).map_err(Failure::from)
    }

    /// Fails if a check or a count of operations in a condition has nothing to judge in the whole run.
    pub(crate) fn check_subjects(&mut self, condition: &Predicate) -> Result<(), Failure> {
        for (which, atom) in condition.atoms() {
            match atom {
                Predicate::Verdict { property, status } if property != SERVICE && status != Status::Unknown.name() => {
                    self.demand(&Subject::Check(which, property))?;
                }
                Predicate::Operations { .. } => self.demand(&Subject::Request(which))?,
                _ => {}
            }
        }
        Ok(())
    }

    /// Fails for a broken rule that violates nothing, because it makes no difference or its check has nothing to judge.
    pub(crate) fn check_rules(&mut self, report: &Report) -> Result<(), Failure> {
        for &which in report.plan.runs() {
            for id in report.plan.alone(which).mutants {
                let harmed = self.session.part(which).info().falls_with(std::slice::from_ref(&id));
                let verdicts = Vec::from_iter(report.verdicts.iter().filter(|verdict| harmed.contains(&verdict.property)));
                if verdicts.iter().any(|verdict| verdict.status == Status::Violated) {
                    continue;
                }
                self.demand(&Subject::BrokenRule(which, id))?;
                for verdict in verdicts {
                    self.demand(&Subject::Check(which, verdict.property.to_owned()))?;
                }
            }
        }
        Ok(())
    }

    fn demand(&mut self, subject: &Subject) -> Result<(), Failure> {
        if self.session.point().at_us < self.end_us {
            self.session.seek_time(self.end_us);
        }
        if subject.has_occurred(&self.session) { Ok(()) } else { Err(subject.missing("file", &self.session)) }
    }
}

/// Fails if a test of this plan would refuse the condition, as for a value or an event that cannot occur.
pub(crate) fn check_condition(text: &str, plan: &Plan) -> Result<(), Failure> {
    let session = open(plan).map_err(|error| Failure::mistake(&error.message, &error.hint))?;
    let mut conditions = Conditions::open(&session);
    conditions.parse(text, &session)?;
    // In a file, a role does not imply that its node is running.
    let as_in_file = parse_in(text, session.whole())?;
    // A file writes this for a goal that leaves the end to its steps. `verify` refuses it as a claim.
    if as_in_file == (Predicate::Time { at_us: 0 }) {
        return Ok(());
    }
    conditions.check_undecided(text, &as_in_file, &session)
}

fn open(plan: &Plan) -> Result<Session, OpenError> {
    Session::open(plan.clone(), Default::default(), toolkit::open)
}
