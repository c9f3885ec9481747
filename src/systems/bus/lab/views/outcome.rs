//! What has happened to an order in the database and at each consumer, in words.

use super::canvas::{Phrase, Tone};
use super::followed::incidents;
use super::frame::Frame;
use crate::checks::ledger::{ConsumerDeliveries, EventTrace, IncidentKind};
use crate::core::config::ORDERS;
use crate::core::design::Part;
use crate::core::event::{BusinessEvent, Kind};
use crate::core::jobs::{Change, Job, Phase, Step};
use netsplit_base::{NodeId, sorted};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::text::joined;

/// An order at one consumer.
#[derive(Default)]
pub(super) struct Outcome {
    /// Whether a rule has sent any of the order's events to the consumer's queue.
    pub(super) is_routed: bool,
    /// The number of copies of the order's events that the consumer has received.
    pub(super) delivered: u32,
    /// The result under a heading: `once`, `placed`, `released`.
    pub(super) effect: String,
    /// The result on its own: `charged once`. Empty if there is none yet.
    pub(super) verdict: String,
    /// Whether an event was lost or took effect repeatedly, or a violation blames the consumer for the order.
    pub(super) is_violated: bool,
    pub(super) tone: Tone,
}

/// The reason why a consumer has not handled one of an order's events.
struct Trouble {
    text: String,
    short: String,
    /// Whether the event is gone for good.
    is_lost: bool,
}

/// The events of an order that are routed to a consumer: first those that it has handled, in that order.
pub(super) fn deliveries_at<'a>(traces: &[&'a EventTrace], consumer: NodeId) -> Vec<(&'a BusinessEvent, ConsumerDeliveries)> {
    let routed = traces.iter().filter(|trace| trace.consumers.iter().any(|(node, _)| *node == consumer));
    let mut deliveries: Vec<_> = routed.map(|trace| (&trace.event, trace.at(consumer))).collect();
    sorted::sort_by_key(&mut deliveries, |(_, deliveries)| deliveries.turn.wrapping_sub(1));
    deliveries
}

impl Outcome {
    /// Words what a consumer has done with an order, given the order's events and the consumer's index. The reason why an event
    /// is not handled replaces any effect. A lost event, a repeated effect or a check that blames the consumer marks it as
    /// violated.
    pub(super) fn new(frame: &Frame<'_>, traces: &[&EventTrace], consumer: usize) -> Outcome {
        let node = frame.design.consumer_node(consumer);
        let job = frame.design.consumers[consumer].job;
        let deliveries = deliveries_at(traces, node);
        let Some(order) = deliveries.first().map(|(event, _)| event.order) else {
            return Outcome { effect: "0".to_owned(), ..Outcome::default() };
        };
        let delivered = deliveries.iter().map(|(_, own)| own.delivered).sum();
        let mut outcome = match job {
            _ if deliveries.iter().all(|(_, own)| own.effects == 0) => Outcome { effect: "0".to_owned(), ..Outcome::default() },
            Job::Track => status(frame, &deliveries),
            Job::Stock | Job::Payment | Job::Shipping | Job::Orchestrate => steps(frame, job, &deliveries),
            _ => effects(frame, job, &deliveries),
        };
        let mut is_violated = frame.blames(order, node) || deliveries.iter().any(|(_, own)| own.effects > 1);
        if let Some(trouble) = trouble(frame, order, consumer, &deliveries) {
            outcome.effect = trouble.short;
            outcome.verdict = trouble.text;
            outcome.tone = Tone::Strong;
            is_violated |= trouble.is_lost;
        }
        if is_violated {
            outcome.tone = Tone::Violated;
        }
        Outcome { is_routed: true, delivered, is_violated, ..outcome }
    }
}

/// A plain effect. If one event has taken effect repeatedly, the other events are left out.
fn effects(frame: &Frame<'_>, job: Job, deliveries: &[(&BusinessEvent, ConsumerDeliveries)]) -> Outcome {
    let effective = || deliveries.iter().filter(|(_, own)| own.effects > 0);
    let Some((event, own)) = effective().max_by_key(|(_, own)| own.effects) else { return Outcome::default() };
    let (effect, verdict) = match effective().count() as u32 {
        events if events > 1 && own.effects == 1 => (frame.times(events), frame.counted("handled-events", events)),
        _ => (frame.times(own.effects), frame.repeated(verb(job, event.kind), own.effects)),
    };
    Outcome { effect, verdict, tone: Tone::Followed, ..Outcome::default() }
}

/// Whether an event makes a consumer charge the order's total.
pub(super) fn is_charge(job: Job, kind: Kind) -> bool {
    job == Job::Charge && kind == Kind::ORDER_PLACED
}

/// The key of the texts for an event's effect at a consumer.
pub(super) fn verb(job: Job, kind: Kind) -> &'static str {
    match job {
        Job::Charge if kind == Kind::ORDER_PLACED => "charged",
        Job::Ship if kind == Kind::ORDER_PLACED => "shipped",
        Job::Check if kind == Kind::ORDER_PLACED => "checked",
        _ => "handled",
    }
}

/// The status at a tracking consumer.
fn status(frame: &Frame<'_>, deliveries: &[(&BusinessEvent, ConsumerDeliveries)]) -> Outcome {
    let last = deliveries.iter().rfind(|(_, own)| own.effects > 0);
    let effect = last.map(|(event, _)| status_word(frame, event)).unwrap_or_default();
    let verdict = frame.say("status", &[("status", &effect)]);
    Outcome { effect, verdict, tone: Tone::Followed, ..Outcome::default() }
}

pub(super) fn status_word(frame: &Frame<'_>, event: &BusinessEvent) -> String {
    frame.word(if event.kind == Kind::ORDER_CANCELED { "canceled" } else { "placed" })
}

/// The steps of a saga at a participant, or its phase at the orchestrator.
fn steps(frame: &Frame<'_>, job: Job, deliveries: &[(&BusinessEvent, ConsumerDeliveries)]) -> Outcome {
    let word = |own: &ConsumerDeliveries| {
        let word = frame.word(step_key(job, own.change)?);
        Some(if own.effects > 1 { format!("{word} {}", frame.times(own.effects)) } else { word })
    };
    let mut words: Vec<String> = deliveries.iter().filter_map(|(_, own)| word(own)).collect();
    if job == Job::Orchestrate {
        // A timeout changes the phase without an event.
        let state = frame.design.node_with(job).and_then(|node| frame.consumer(node)).map(|own| &own.state);
        let phase = state.and_then(|state| step_key(job, state.orders.value(deliveries[0].0.order)));
        words = Vec::from_iter(phase.map(|key| frame.word(key)));
    }
    let verdict = joined(&words, ", ");
    let effect = words.pop().unwrap_or_default();
    Outcome { effect, verdict, tone: Tone::Followed, ..Outcome::default() }
}

fn step_key(job: Job, change: Change) -> Option<&'static str> {
    Some(match (change, job) {
        (Change::Step(Step::Done), Job::Stock) => "step.reserved",
        (Change::Step(Step::Done), Job::Payment) => "step.charged",
        (Change::Step(Step::Done), _) => "step.shipped",
        (Change::Step(Step::Refused), Job::Payment) => "step.declined",
        (Change::Step(Step::Refused), _) => "step.refused",
        (Change::Step(Step::Undone), Job::Stock) => "step.released",
        (Change::Step(Step::Undone), _) => "step.refunded",
        (Change::Step(Step::Barred), _) => "step.barred",
        (Change::Phase(Phase::Reserving), _) => "phase.reserving",
        (Change::Phase(Phase::Charging), _) => "phase.charging",
        (Change::Phase(Phase::Shipping), _) => "phase.shipping",
        (Change::Phase(Phase::Refunding), _) => "phase.refunding",
        (Change::Phase(Phase::Releasing), _) => "phase.releasing",
        (Change::Phase(Phase::Done), _) => "phase.done",
        (Change::Phase(Phase::Undone), _) => "phase.undone",
        _ => return None,
    })
}

/// The reason why a consumer has not handled one of an order's events, if there is one.
fn trouble(
    frame: &Frame<'_>,
    order: u32,
    consumer: usize,
    deliveries: &[(&BusinessEvent, ConsumerDeliveries)],
) -> Option<Trouble> {
    let worded = |key| Trouble { text: frame.word(key), short: frame.word(key), is_lost: false };
    // This returns `None` if every event is consumed.
    let failures = deliveries.iter().filter(|(_, own)| !own.is_consumed()).map(|(_, own)| own.failed).max()?;
    let queue = frame.design.consumers[consumer].queue;
    let has_incident = |kind, node| incidents(frame.ledger).any(|own| (own.order, own.kind, own.node) == (order, kind, node));
    if frame.dead.iter().any(|letter| (letter.event.order, letter.queue) == (order, queue)) {
        Some(worded("dead-letter"))
    } else if deliveries.iter().any(|(_, own)| own.is_lost && !own.is_consumed()) {
        let is_dropped = has_incident(IncidentKind::Dropped, frame.design.queue_node(queue));
        Some(Trouble { is_lost: true, ..worded(if is_dropped { "dropped" } else { "lost" }) })
    } else if frame.stuck.iter().any(|own| (own.delivery.envelope.event.order, frame.target(own).queue) == (order, queue)) {
        Some(worded("pending"))
    } else if failures > 0 {
        Some(Trouble { text: frame.repeated("failed", failures), short: frame.word("failed.short"), is_lost: false })
    } else {
        None
    }
}

/// The short reason why a consumer has not handled one of the followed order's events.
pub(super) fn trouble_at(frame: &Frame<'_>, node: NodeId) -> Option<String> {
    let Part::Consumer(consumer) = frame.design.part(node) else { return None };
    trouble(frame, frame.order?, consumer, &deliveries_at(&frame.traces, node)).map(|trouble| trouble.short)
}

/// The changes that the order service has made to an order, oldest first.
pub(super) fn changes<'a>(traces: &[&'a EventTrace]) -> impl DoubleEndedIterator<Item = &'a EventTrace> {
    traces.iter().copied().filter(|trace| trace.event.id.source == ORDERS)
}

/// The order's state in the service's database.
pub(super) fn in_database(frame: &Frame<'_>, traces: &[&EventTrace]) -> Phrase {
    match changes(traces).rfind(|trace| trace.saved.is_some()) {
        _ if changes(traces).any(|trace| frame.checks.publications.is_phantom(trace)) => {
            Tone::Violated.of(frame.word("never-saved"))
        }
        Some(trace) if trace.event.version > 1 => Tone::Followed.of(status_word(frame, &trace.event)),
        Some(_) => Tone::Followed.of(frame.word("saved")),
        None => Tone::Quiet.of(frame.word("not-saved")),
    }
}

/// Whether one of the order's events is saved and will never be published.
pub(super) fn is_lost(frame: &Frame<'_>, traces: &[&EventTrace]) -> bool {
    traces.iter().any(|trace| frame.checks.publications.is_lost(trace))
}

/// Whether the rule with this index matched an event when the bus routed it.
pub(super) fn is_matched_by(trace: &EventTrace, rule: usize) -> bool {
    trace.rules >> rule & 1 == 1
}

/// The most copies that the bus has accepted of one of the order service's events.
pub(super) fn times_published(traces: &[&EventTrace]) -> u32 {
    changes(traces).map(|trace| trace.published).max().unwrap_or(0)
}

/// The whole path of an order, for screen readers.
pub(super) fn describe(frame: &Frame<'_>, order: u32) -> String {
    let traces = frame.traces_of(order);
    let published = match times_published(&traces) {
        _ if is_lost(frame, &traces) => frame.word("event-lost"),
        0 => frame.word("not-published"),
        copies => frame.repeated("published", copies),
    };
    let at = |consumer| {
        let outcome = Some(Outcome::new(frame, &traces, consumer)).filter(|outcome| outcome.is_routed)?;
        let delivered =
            if outcome.delivered == 0 { frame.word("not-delivered") } else { frame.repeated("delivered", outcome.delivered) };
        Some(format!("{}: {}", frame.name(frame.design.consumer_node(consumer)), joined([delivered, outcome.verdict], ", ")))
    };
    let head = format!("{}: {}, {published}", frame.counted("order.title", order), in_database(frame, &traces).text);
    joined(std::iter::once(head).chain((0..frame.design.consumers.len()).filter_map(at)), ". ") + "."
}
