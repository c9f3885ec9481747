//! Runs the router's DNS service and health checkers as nodes of this system.

use super::config::{Config, Mode};
use super::message::{Message, Record, Timer};
use super::node::Node;
use netsplit_base::{LocalTime, NoteKind};
use netsplit_node::{Core, Effects, Input, Slot};
use netsplit_router::core::message as routing;
use netsplit_router::core::notes;
use netsplit_router::core::role::Role;

/// The router's notes that can occur here.
pub(crate) static ROUTER_NOTES: &[&NoteKind] = &[
    &notes::CHECK_FAILS,
    &notes::TAKES_FOR_DOWN,
    &notes::TAKES_FOR_HEALTHY,
    &notes::TAKES_OUT,
    &notes::PUTS_BACK,
    &notes::FINDS_NONE_HEALTHY,
    &notes::DROPS_VOTES,
    &notes::HEARS_NO_CHECKER,
    &notes::DNS_DISK_CORRUPT,
    &notes::HAS_NO_ANSWER,
    &notes::CANNOT_WRITE,
];

const TIMERS: [(Timer, routing::Timer); 4] = [
    (Timer::Check, routing::Timer::Check),
    (Timer::Reply, routing::Timer::Reply),
    (Timer::Report, routing::Timer::Report),
    (Timer::Silence, routing::Timer::Silence),
];

/// Passes an input on. With one writer, DNS also tells the controller its conclusion from each checker's report.
pub(super) fn handle(role: &mut Role, config: &Config, now: LocalTime, input: Input<Node>, out: &mut Effects<Node>) {
    let Some(input) = for_router(input) else { return };
    let is_report = matches!(input, Input::Message { message: routing::Message::Report { .. }, .. });
    let mut inner = out.inside::<Role>();
    role.handle(now, input, &mut inner);
    let own_timer = |timer| TIMERS.iter().find(|(_, inner)| *inner == timer).map(|(own, _)| *own);
    out.adopt(&mut inner, Message::Routing, Record::Routing, own_timer);
    if let Role::Dns(dns) = role
        && is_report
        && config.settings.mode == Mode::OneWriter
    {
        out.send(Config::CONTROLLER, Message::Health(dns.healthy()));
    }
}

fn for_router(input: Input<Node>) -> Option<Input<Role>> {
    let slot = |slot| match slot {
        Slot::Intact(Record::Routing(record)) => Slot::Intact(record),
        Slot::Intact(_) | Slot::Torn => Slot::Torn,
        Slot::Corrupt => Slot::Corrupt,
    };
    match input {
        Input::Started { disk } => Some(Input::Started { disk: disk.into_iter().map(slot).collect() }),
        Input::Message { from, message: Message::Routing(message) } => Some(Input::Message { from, message }),
        Input::Timer(timer) => TIMERS.iter().find(|(own, _)| *own == timer).map(|(_, inner)| Input::Timer(*inner)),
        Input::Persisted(write) => Some(Input::Persisted(write)),
        _ => None,
    }
}
