//! The values of slots and requests, by which the playground's captions name them.

use super::Paxos;
use super::core::message::Request;
use super::core::notes;
use super::core::value::Value;
use netsplit_base::Note;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_raft::captions::{of_command, of_write, unanswered_request};
use netsplit_sim::trace::Event;
use netsplit_words::{CaptionFacts, Lang};

pub(super) fn facts(run: &dyn Run, event: &Event, note: &Note, _: Lang) -> Option<CaptionFacts> {
    let world = CheckedWorld::<Paxos>::of(run)?.world();
    if note.kind.key == notes::SLOT_CHOSEN.key {
        let [slot, ..] = note.args;
        let Value::Command(command) = world.core(event.node()?).server()?.chosen.get(slot)?.value else { return None };
        return of_command(command);
    }
    let operation = world.history().find_before(unanswered_request(event, note)?, event.at_us)?;
    let Request::Operation(request) = &operation.request else { return None };
    of_write(&request.op)
}
