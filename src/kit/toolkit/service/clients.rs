//! Judges a service by its clients' operations.
//!
//! A client is not served if an obstacle stands in its way, if its open request is overdue, or if its last request failed. A result
//! counts until the next one is due, so a pause between two requests changes nothing. A failure counts only until a repair.

use super::{Phrase, Probe, Service, ServiceState};
use netsplit_base::NodeId;
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::inspect::OperationTimes;

/// No answer is overdue sooner, however fast the network is.
const PATIENCE_US_MIN: u64 = 250 * MS;
/// The longest wait that a protocol's timers excuse, and the number of messages in a row that it is on a slow network. A long
/// timeout or backoff must not hide the outage that it causes.
const TIMERS_US_MAX: u64 = 3 * SECOND;
const TIMERS_HOPS_MAX: u64 = 16;
/// The time that a cluster gets to start, before any wait counts.
const START_US: u64 = SECOND;

/// The usual course of a system's requests.
pub struct Expectation {
    /// The wait after which an answer is overdue.
    pub patience_us: u64,
    /// A refusal that comes sooner is an answer of the application, such as an abort after a conflict.
    pub refusal_us: u64,
    /// Clients rightly waited or were refused until this time, as for a lock that another one held.
    pub excused_until_us: u64,
    /// Whether a broken rule may serve a client that the correct rules could not.
    pub may_defy_rules: bool,
}

/// The experience of one client.
enum ClientStatus {
    Served,
    Unserved(Phrase),
    /// It has no recent result, and a request that is not overdue.
    Waiting,
    /// It has no request, and its last one failed long ago.
    GaveUp,
    Quiet,
}

impl Expectation {
    /// An answer may take as long as this many messages in a row, and the protocol's timers may add `timers_us`, up to a limit.
    pub fn within(probe: &Probe<'_>, hops: u64, timers_us: u64) -> Expectation {
        let timers_us = timers_us.min(probe.hop_us().saturating_mul(TIMERS_HOPS_MAX).max(TIMERS_US_MAX));
        let patience_us = probe.hop_us().saturating_mul(hops).saturating_add(timers_us).max(PATIENCE_US_MIN);
        // A request that the client itself rejects takes no time.
        Expectation { patience_us, refusal_us: 1, excused_until_us: 0, may_defy_rules: !probe.plan.mutants.is_empty() }
    }

    /// Judges all running clients. `shortage` is an obstacle for every client, and `obstacle` finds that of one.
    pub fn judge(&self, probe: &Probe<'_>, shortage: Option<Phrase>, obstacle: &dyn Fn(NodeId) -> Option<Phrase>) -> Service {
        let mut statuses = Vec::new();
        for client in probe.running(&probe.clients()) {
            let status = self.status(probe, client);
            let defies_rules = matches!(status, ClientStatus::Served) && self.may_defy_rules;
            let is_exempt = defies_rules && !probe.running(&probe.servers()).is_empty();
            let blocked = if is_exempt { None } else { shortage.clone().or_else(|| obstacle(client)) };
            statuses.push((client, blocked.map_or(status, ClientStatus::Unserved)));
        }
        let service = match shortage {
            Some(reason) if statuses.is_empty() => Service::new(ServiceState::Down, Phrase::new("service.down"), reason),
            _ => outage(probe, &statuses).unwrap_or_else(|| without_outage(probe, &statuses)),
        };
        statuses.retain(|(_, status)| matches!(status, ClientStatus::Unserved(_)));
        let unserved = statuses.iter().map(|(client, _)| *client).collect();
        Service { unserved, watched: probe.plan.cluster.servers.into()..usize::MAX, ..service }
    }

    fn status(&self, probe: &Probe<'_>, client: NodeId) -> ClientStatus {
        let operations = probe.run.latest_times(client);
        let open = operations.iter().find(|operation| operation.returned_us.is_none());
        if let Some(open) = open
            && probe.has_passed(self.due_us(open.invoked_us))
        {
            return ClientStatus::Unserved(
                Phrase::symptom("service.waits").node("client", client).time(probe.now_us - open.invoked_us),
            );
        }
        let Some(last @ OperationTimes { returned_us: Some(returned_us), .. }) = operations.first() else {
            return if open.is_some() { ClientStatus::Waiting } else { ClientStatus::Quiet };
        };
        let is_replaced = open.is_some_and(|open| open.invoked_us == *returned_us) && *returned_us < self.due_us(last.invoked_us);
        let has_failed = !is_replaced && self.has_failed(last, *returned_us);
        if has_failed && probe.is_repaired_since(last.invoked_us) {
            return if open.is_some() { ClientStatus::Waiting } else { ClientStatus::Quiet };
        }
        let next_us = returned_us.saturating_add(probe.pause_us().unwrap_or(0));
        if probe.has_passed(self.due_us(next_us)) {
            return match open {
                Some(_) => ClientStatus::Waiting,
                None if has_failed => ClientStatus::GaveUp,
                None => ClientStatus::Quiet,
            };
        }
        if !has_failed {
            return ClientStatus::Served;
        }
        let key = if last.outcome == "fail" { "service.failed" } else { "service.unanswered" };
        ClientStatus::Unserved(Phrase::symptom(key).node("client", client))
    }

    /// The time at which a request becomes overdue.
    fn due_us(&self, invoked_us: u64) -> u64 {
        invoked_us.max(self.excused_until_us).max(START_US).saturating_add(self.patience_us)
    }

    fn has_failed(&self, operation: &OperationTimes, returned_us: u64) -> bool {
        match operation.outcome {
            "ok" => false,
            "fail" => returned_us - operation.invoked_us >= self.refusal_us && operation.invoked_us >= self.excused_until_us,
            _ => returned_us >= self.excused_until_us,
        }
    }
}

/// The service if some client is not served.
fn outage(probe: &Probe<'_>, statuses: &[(NodeId, ClientStatus)]) -> Option<Service> {
    let mut unserved = Vec::new();
    for (client, status) in statuses {
        if let ClientStatus::Unserved(reason) = status {
            unserved.push((*client, reason));
        }
    }
    // That one client is cut off does not explain why another one is not served. The picture points to those that wait.
    let (client, reason) = *unserved.iter().min_by_key(|(client, reason)| (reason.is_local, !is_waiting(probe, *client)))?;
    if unserved.len() == statuses.len() {
        return Some(Service::new(ServiceState::Down, Phrase::new("service.down"), reason.clone()));
    }
    let headline = match statuses {
        [(other, ClientStatus::Served), _] | [_, (other, ClientStatus::Served)] => {
            Phrase::new("service.one-of-two").node("other", *other)
        }
        _ if unserved.len() == 1 => Phrase::new("service.one"),
        _ => Phrase::new("service.partial").share(unserved.len(), statuses.len()),
    };
    Some(Service::new(ServiceState::Partial, headline.node("client", client), reason.clone()))
}

pub(super) fn is_waiting(probe: &Probe<'_>, client: NodeId) -> bool {
    probe.run.latest_times(client).iter().any(|operation| operation.returned_us.is_none())
}

fn without_outage(probe: &Probe<'_>, statuses: &[(NodeId, ClientStatus)]) -> Service {
    let stoppage = probe.stoppage(&probe.servers()).or_else(|| probe.stoppage(&probe.clients()));
    let is_cut = !probe.run.cuts().is_empty();
    let reason = stoppage.unwrap_or_else(|| Phrase::new(if is_cut { "service.cut" } else { "service.all-running" }));
    let mut headline = Phrase::new(probe.lack_of_clients().unwrap_or("service.idle"));
    for (client, status) in statuses {
        match status {
            ClientStatus::Served => return Service::new(ServiceState::Up, Phrase::new("service.up"), reason),
            ClientStatus::Waiting => headline = Phrase::new("service.waiting"),
            ClientStatus::GaveUp if headline.key == "service.idle" => {
                headline = Phrase::new("service.gave-up").node("client", *client)
            }
            _ => {}
        }
    }
    Service::new(ServiceState::Idle, headline, reason)
}
