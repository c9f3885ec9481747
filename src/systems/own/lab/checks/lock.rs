//! The checks of a lock. A client holds it from the reply to `acquire` until it sends `release` or crashes.

use super::{Operation, PropertyId, Step, calls, notes};
use crate::core::workload::{Op, Response};
use netsplit_base::{EventId, NodeId, Note, encode_fields};
use netsplit_node::Outcome;
use netsplit_sim::trace::{Event, EventKind};

/// A reply to `acquire`, as its client received it.
#[derive(Clone, Copy)]
struct Grant {
    client: NodeId,
    token: i64,
    at_us: u64,
    event: EventId,
}

encode_fields!(Grant { client, token, at_us; skip event });

#[derive(Clone, Default)]
pub(super) struct Lock {
    holder: Option<Grant>,
    /// The first grant of the highest token.
    highest: Option<Grant>,
    /// The time at which the release of that grant was acknowledged.
    released_us: Option<u64>,
    /// For each node, the number of its open releases and the time at which the last one ended.
    releases: Vec<(u32, Option<u64>)>,
}

encode_fields!(Lock { holder, highest, released_us; skip releases });

impl Lock {
    pub(super) fn step(&mut self, event: &Event) {
        self.holder.take_if(|holder| event.kind == EventKind::Crashed && event.node() == Some(holder.client));
    }

    pub(super) fn invoked(&mut self, operation: &Operation) {
        let client = operation.op.client;
        if operation.request.op == Op::Release {
            self.holder.take_if(|holder| client == holder.client);
            self.releases.resize(self.releases.len().max(client.index() + 1), (0, None));
            self.releases[client.index()].0 += 1;
        }
    }

    pub(super) fn returned(&mut self, step: &mut Step<'_>, operation: &Operation, response: Option<&Response>) {
        let (client, asked_us) = (operation.op.client, operation.invoked.0);
        if let Some(releases) = self.releases.get_mut(client.index()).filter(|_| operation.request.op == Op::Release) {
            *releases = (releases.0.saturating_sub(1), Some(step.event.at_us));
        }
        match (&operation.request.op, response) {
            (Op::Acquire, Some(&Response::Number(token))) => {
                let grant = Grant { client, token, at_us: step.event.at_us, event: step.event.id };
                self.check_exclusion(step, grant, asked_us);
                self.check_token(step, grant, asked_us);
            }
            (Op::Release, Some(_)) if self.highest.is_some_and(|grant| grant.client == client && grant.at_us < asked_us) => {
                self.released_us.get_or_insert(step.event.at_us);
            }
            (Op::Acquire, None) if is_refused(operation) && step.checks(PropertyId::FreeLockGranted) => {
                check_refusal(step, operation)
            }
            _ => {}
        }
    }

    /// A grant does not count if its client's release overlaps it, because the server may have handled the release later.
    fn check_exclusion(&mut self, step: &mut Step<'_>, grant: Grant, asked_us: u64) {
        if self.releases.get(grant.client.index()).is_some_and(|(open, ended_us)| *open > 0 || *ended_us >= Some(asked_us)) {
            return;
        }
        let holder = *self.holder.get_or_insert(grant);
        if holder.client != grant.client {
            let note = Note::new(&notes::ONE_HOLDER_VIOLATED, [grant.client.0.into(), holder.client.0.into(), holder.at_us]);
            let nodes = [step.event.peer, grant.client, holder.client];
            step.fail(PropertyId::OneHolder, note, &[holder.event, step.event.cause], &nodes);
        }
    }

    /// A holder that asks again may get its token again, and the replies to overlapping requests may arrive in any order.
    fn check_token(&mut self, step: &mut Step<'_>, grant: Grant, asked_us: u64) {
        let Some(highest) = self.highest.filter(|highest| highest.token >= grant.token) else {
            (self.highest, self.released_us) = (Some(grant), None);
            return;
        };
        let is_wrong = match grant.token == highest.token {
            true => grant.client != highest.client || self.released_us.is_some_and(|at_us| at_us < asked_us),
            false => highest.at_us < asked_us,
        };
        if is_wrong {
            let args = [step.sender(), grant.token as u64, highest.token as u64, highest.at_us];
            step.fail_reply(PropertyId::RisingTokens, Note::new(&notes::RISING_TOKENS_VIOLATED, args), &[highest.event]);
        }
    }
}

fn is_refused(operation: &Operation) -> bool {
    matches!(operation.returned, Some((.., Outcome::Fail)))
}

/// The lock was free if every `acquire` that may have taken it was followed by its client's `release`, acknowledged in time.
fn check_refusal(step: &mut Step<'_>, refused: &Operation) {
    let end =
        |operation: &Operation| operation.returned.as_ref().map_or((u64::MAX, EventId::NONE), |(at_us, id, _)| (*at_us, *id));
    let (mut claims, mut freed) = (Vec::<&Operation>::new(), (0, EventId::NONE));
    for operation in step.world.history().operations().iter().filter(|operation| !is_refused(operation)) {
        if operation.request.op == Op::Acquire {
            claims.push(operation);
        } else if calls::response(operation).is_some() && end(operation).0 < refused.invoked.0 {
            let count = claims.len();
            claims.retain(|claim| claim.op.client != operation.op.client || end(claim).0 >= operation.invoked.0);
            freed = if claims.len() < count { freed.max(end(operation)) } else { freed };
        }
    }
    if claims.is_empty() {
        let note = Note::new(&notes::FREE_LOCK_GRANTED_VIOLATED, [step.sender(), refused.op.client.0.into(), freed.0]);
        step.fail_reply(PropertyId::FreeLockGranted, note, freed.1.some().as_slice());
    }
}
