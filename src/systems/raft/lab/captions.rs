//! The values of entries and requests, by which the playground's captions name them, and the rules behind captions.

use super::Raft;
use super::core::{Reads, notes};
use super::journal::decisions::Decision;
use netsplit_base::{NodeId, Note, OpId};
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_replicated::command::Command;
use netsplit_replicated::machine::Op;
use netsplit_sim::trace::Event;
use netsplit_toolkit::replicated::text::assignment;
use netsplit_words::render::Arg;
use netsplit_words::{CaptionFacts, Lang};

/// A transfer gives up the leader's lease only in a run that reads by lease.
pub(super) fn rule_of(run: &dyn Run, _: &Event, note: &Note) -> Option<&'static str> {
    let reads = CheckedWorld::<Raft>::of(run).map(|live| live.world().deployment().config.reads);
    note.kind.rule.filter(|_| note.kind.key != notes::BEGINS_TRANSFER.key || reads == Some(Reads::Lease))
}

pub(super) fn facts(run: &dyn Run, event: &Event, note: &Note, _: Lang) -> Option<CaptionFacts> {
    let live = CheckedWorld::<Raft>::of(run)?;
    let decisions = live.checks().decisions.as_ref()?;
    if note.kind.key == notes::COMMITS.key {
        let [index, ..] = note.args;
        return of_command(decisions.find(event, index)?.entry.command);
    }
    if note.kind.key == notes::TRUNCATES.key {
        let [_, first, last, ..] = note.args;
        return Some(of_deletion(decisions.find(event, first)?, last - first));
    }
    let request = if note.kind.key == notes::PROPOSES.key {
        let [_, client, seq, ..] = note.args;
        OpId { client: NodeId(client as u16), n: seq as u32 }
    } else {
        unanswered_request(event, note)?
    };
    let operation = live.world().history().find_before(request, event.at_us)?;
    of_write(&operation.request.op)
}

/// The request that a client sends again or gives up in this note.
pub fn unanswered_request(event: &Event, note: &Note) -> Option<OpId> {
    if ![notes::CLIENT_RETRIES.key, notes::CLIENT_GIVES_UP.key].contains(&note.kind.key) {
        return None;
    }
    let seq = note.kind.args.iter().position(|(name, _)| *name == "seq")?;
    Some(OpId { client: event.node()?, n: note.args[seq] as u32 })
}

pub fn of_write(op: &Op) -> Option<CaptionFacts> {
    Some(CaptionFacts { form: "write", args: vec![("write", assignment(op)?.into())] })
}

pub fn of_command(command: Command) -> Option<CaptionFacts> {
    if command == Command::Noop {
        return Some(CaptionFacts { form: "no-op", args: Vec::new() });
    }
    let (_, _, op) = command.asked()?;
    of_write(&op)
}

/// `later` is the number of entries that are deleted along with the first one.
fn of_deletion(deletion: &Decision, later: u64) -> CaptionFacts {
    let mut args = vec![("own_term", Arg::Number(deletion.entry.term)), ("leader_term", Arg::Number(deletion.term_after))];
    let Some(write) = deletion.entry.command.asked().and_then(|(_, _, op)| assignment(&op)) else {
        return CaptionFacts { form: "terms", args };
    };
    args.push(("write", write.into()));
    CaptionFacts { form: if later == 0 { "write" } else { "writes" }, args }
}
