//! The history of a run that its workload's checks judge instead of a consistency model.

use super::{CheckRow, Source};
use netsplit_base::{NodeId, sorted};
use netsplit_contract::run::Run;
use netsplit_contract::verdict::{Status, Verdict};
use netsplit_judge::{Call, Evidence, Operation, Value};
use netsplit_toolkit::program_facts;
use netsplit_toolkit::programs::{Listed, ProgramFacts};
use netsplit_words::{self as words, Lang, Names};

pub(super) struct WorkloadSource<'a> {
    run: &'a dyn Run,
    facts: &'a dyn ProgramFacts,
    /// The bars in the order of their calls. Each has its place in the list of `facts` as its key, and a placeholder as its call.
    operations: Vec<Operation>,
    /// The time of each moment.
    times_us: Vec<u64>,
    evidence: Option<Evidence>,
}

/// The verdict above the History view, unless consistency models judge the run.
pub fn workload_check(run: &dyn Run, lang: Lang) -> Option<CheckRow> {
    let verdict = verdict_of(run)?;
    let status = if verdict.status == Status::Holds { "passes" } else { verdict.status.name() };
    Some(CheckRow {
        property: verdict.property,
        status,
        has_evidence: program_facts(run)?.listed(&verdict).iter().any(|listed| listed.is_evidence),
        verdict: words::format(lang, &format!("judge.{status}"), &[("model", words::property_name(lang, verdict.property))]),
        sentence: words::verdict_sentence(lang, &verdict, &Names::of(run)),
    })
}

fn verdict_of(run: &dyn Run) -> Option<Verdict> {
    program_facts(run).filter(|_| run.consistency().is_none())?.decisive()
}

impl<'a> WorkloadSource<'a> {
    pub(super) fn of(run: &'a dyn Run) -> Option<WorkloadSource<'a>> {
        let (facts, verdict) = (program_facts(run)?, verdict_of(run)?);
        let listed = facts.listed(&verdict);
        let (operations, times_us) = in_order(&listed);
        let is_evidence = |index: &u32| listed[operations[*index as usize].key as usize].is_evidence;
        let marked: Vec<u32> = (0..operations.len() as u32).filter(is_evidence).collect();
        let evidence = (!marked.is_empty()).then_some(Evidence { operations: marked, sources: Vec::new(), minimal: false });
        Some(WorkloadSource { run, facts, operations, times_us, evidence })
    }
}

/// The operations in the order of their calls, and the times of all calls and outcomes.
fn in_order(listed: &[Listed]) -> (Vec<Operation>, Vec<u64>) {
    let mut moments = Vec::new();
    for (place, operation) in listed.iter().enumerate() {
        moments.push((operation.invoked, place, false));
        moments.extend(operation.returned.map(|moment| (moment, place, true)));
    }
    sorted::sort_by(&mut moments, Ord::cmp);
    let mut returned = vec![Operation::OPEN; listed.len()];
    for ((_, place, _), moment) in moments.iter().zip(0..).filter(|((.., is_outcome), _)| *is_outcome) {
        returned[*place] = moment;
    }
    let operations = moments.iter().zip(0..).filter(|((.., is_outcome), _)| !is_outcome).map(|(&(_, place, _), invoked)| {
        let (client, outcome) = (listed[place].client.0.into(), listed[place].outcome);
        Operation { client, key: place as u32, call: Call::Read(Value::NIL), outcome, invoked, returned: returned[place] }
    });
    (operations.collect(), moments.iter().map(|((at_us, _), ..)| *at_us).collect())
}

impl Source for WorkloadSource<'_> {
    fn count(&self) -> u32 {
        self.operations.len() as u32
    }

    fn operation(&self, index: u32) -> &Operation {
        &self.operations[index as usize]
    }

    fn client(&self, lang: Lang, client: u32) -> String {
        words::node_name(lang, NodeId(client as u16), self.run.naming())
    }

    fn key(&self, _: u32) -> Option<String> {
        None
    }

    fn time_us(&self, moment: u32) -> Option<u64> {
        self.times_us.get(moment as usize).copied()
    }

    fn rank(&self, _: u32) -> Option<u32> {
        None
    }

    fn label(&self, lang: Lang, operation: &Operation) -> Option<String> {
        Some(self.facts.operation_label(lang, operation.key as usize))
    }

    fn check(&self, lang: Lang) -> Option<CheckRow> {
        workload_check(self.run, lang)
    }

    fn evidence(&self) -> Option<&Evidence> {
        self.evidence.as_ref()
    }
}
