//! A test's demands on its whole run: enough successes, no undecided check, few messages and a limited length.

use super::exchanges::{Exchange, Exchanges};
use super::{Operation, Own, PropertyId, Step, calls, notes};
use crate::core::options::ALL_PPM;
use netsplit_base::Note;
use netsplit_contract::program::{EVENTS_MAX, TestTerms};
use netsplit_sim::World;
use netsplit_sim::trace::Event;

/// The properties that are judged at the end of a test with these terms.
pub(super) fn properties(terms: &TestTerms) -> impl Iterator<Item = PropertyId> + use<> {
    let success = terms.success_ppm.filter(|ppm| *ppm > 0).map(|_| PropertyId::EnoughSucceed);
    let messages = terms.messages_limit.map(|_| PropertyId::FewMessages);
    [success, messages, terms.success_ppm.map(|_| PropertyId::TestFinishes)].into_iter().flatten()
}

pub(super) fn check_length(step: &mut Step<'_>, terms: &TestTerms) {
    if step.world.kernel().executed() == EVENTS_MAX && step.event.at_us < terms.end_us {
        step.fail(PropertyId::TestFinishes, Note::new(&notes::TEST_FINISHES_VIOLATED, [EVENTS_MAX, terms.end_us]), &[], &[]);
    }
}

/// Only the end shows whether a reply was late or missing. The violation stands at the failed request nevertheless.
pub(super) fn check_successes(step: &mut Step<'_>, terms: &TestTerms, exchanges: &Exchanges) {
    let history = step.world.history();
    let [ok, all] = [history.count("ok"), history.operations().len()].map(|count| count as u64);
    let needed = (all * u64::from(terms.success_ppm.unwrap_or(0))).div_ceil(ALL_PPM.into());
    let Some((operation, exchange)) = first_failure(step.world, exchanges).filter(|_| ok < needed) else { return };
    let (at_us, id) = operation.returned.as_ref().map_or((step.event.at_us, step.event.id), |(at_us, id, _)| (*at_us, *id));
    let server = exchange.server.0.into();
    let note = match (&exchange.reply, exchange.arrived_us) {
        (Some((_, reply)), Some(arrived_us)) if arrived_us <= at_us && reply.type_name() == "error" => {
            let code = reply.body()["code"].as_i64().unwrap_or(0);
            Note::new(&notes::ENOUGH_SUCCEED_ERROR, [server, code as u64, ok, all, needed])
        }
        (_, Some(arrived_us)) => {
            Note::new(&notes::ENOUGH_SUCCEED_LATE, [server, arrived_us - operation.invoked.0, ok, all, needed])
        }
        _ if exchange.is_disturbed => Note::new(&notes::ENOUGH_SUCCEED_LOST, [server, ok, all, needed]),
        _ => Note::new(&notes::ENOUGH_SUCCEED_MISSING, [server, operation.invoked.0, ok, all, needed]),
    };
    let (earlier, nodes) = ([operation.invoked.1], [exchange.server, operation.op.client]);
    step.violations.at(PropertyId::EnoughSucceed, &Event { at_us, id, ..*step.event }, note, &earlier, &nodes);
}

/// The first failed request for which the code is to blame, or else the first failed one.
fn first_failure<'a>(world: &'a World<Own>, exchanges: &'a Exchanges) -> Option<(&'a Operation, &'a Exchange)> {
    let failed = world.history().operations().iter().enumerate().filter(|(_, operation)| calls::response(operation).is_none());
    let failed = failed.filter_map(|(place, operation)| Some((operation, exchanges.get(place)?)));
    failed.min_by_key(|(_, exchange)| (exchange.is_disturbed, exchange.is_excused))
}

pub(super) fn check_messages(step: &mut Step<'_>, terms: &TestTerms, messages: u64) {
    let operations = step.world.history().operations().len().max(1) as u64;
    if let Some(limit) = terms.messages_limit.map(u64::from).filter(|limit| messages >= limit * operations) {
        step.fail(PropertyId::FewMessages, Note::new(&notes::FEW_MESSAGES_VIOLATED, [messages / operations, limit]), &[], &[]);
    }
}
