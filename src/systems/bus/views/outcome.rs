//! What has happened to an order in the database and at each consumer, in words.

use super::canvas::{Phrase, Tone};
use super::followed::incidents;
use super::frame::{Frame, joined};
use crate::base::{NodeId, sorted};
use crate::drawing::frame::ViewFrame;
use crate::systems::bus::checks::ledger::{IncidentKind, Trail, Visits};
use crate::systems::bus::core::config::ORDERS;
use crate::systems::bus::core::design::Part;
use crate::systems::bus::core::event::{BusinessEvent, Kind};
use crate::systems::bus::core::jobs::{Change, Job, Phase, Step};

/// An order at one consumer.
#[derive(Default)]
pub(super) struct Outcome {
    /// Whether a rule has sent any of its events this way.
    pub(super) is_routed: bool,
    /// The copies that have arrived, of all its events.
    pub(super) delivered: u32,
    /// The way to the result: `twice`, `v2, then v1`, `2 events`.
    pub(super) history: String,
    /// The result under a heading: `once`, `placed`, `released`.
    pub(super) effect: String,
    /// The result on its own: `charged once`. Empty if there is none yet.
    pub(super) verdict: String,
    pub(super) tone: Tone,
}

/// The events of an order that are routed to a consumer: first those that it has handled, in that order.
pub(super) fn visits_at<'a>(trails: &[&'a Trail], consumer: NodeId) -> Vec<(&'a BusinessEvent, Visits)> {
    let routed = trails.iter().filter(|trail| trail.consumers.iter().any(|(node, _)| *node == consumer));
    let mut visits: Vec<_> = routed.map(|trail| (&trail.event, trail.at(consumer))).collect();
    sorted::sort_by_key(&mut visits, |(_, visits)| visits.turn.wrapping_sub(1));
    visits
}

impl Outcome {
    /// The outcome of the order with these events at the consumer with this index.
    pub(super) fn new(frame: &Frame<'_>, trails: &[&Trail], consumer: usize) -> Outcome {
        let (node, job) = (frame.design.consumer_node(consumer), frame.design.consumers[consumer].job);
        let visits = visits_at(trails, node);
        let Some(order) = visits.first().map(|(event, _)| event.order) else {
            return Outcome { history: "0".to_owned(), effect: "0".to_owned(), ..Outcome::default() };
        };
        let delivered = visits.iter().map(|(_, own)| own.delivered).sum();
        let mut outcome = match job {
            _ if visits.iter().all(|(_, own)| own.effects == 0) => {
                Outcome { history: frame.times(delivered), effect: "0".to_owned(), ..Outcome::default() }
            }
            Job::Track => status(frame, &visits),
            Job::Stock | Job::Payment | Job::Shipping | Job::Orchestrate => steps(frame, job, &visits),
            _ => effects(frame, job, &visits),
        };
        if let Some((trouble, brief)) = trouble(frame, order, consumer, &visits) {
            (outcome.effect, outcome.verdict, outcome.tone) = (brief, trouble.text, trouble.tone);
        }
        let is_violated = frame.blames(order, node) || visits.iter().any(|(_, own)| own.effects > 1);
        Outcome { is_routed: true, delivered, tone: if is_violated { Tone::Violated } else { outcome.tone }, ..outcome }
    }

    pub(super) fn phrase(&self) -> Phrase {
        self.tone.of(self.verdict.clone())
    }
}

/// A plain effect. If one event has taken effect repeatedly, the other events are left out.
fn effects(frame: &Frame<'_>, job: Job, visits: &[(&BusinessEvent, Visits)]) -> Outcome {
    let effective = || visits.iter().filter(|(_, own)| own.effects > 0);
    let Some((event, own)) = effective().max_by_key(|(_, own)| own.effects) else { return Outcome::default() };
    let (history, effect, verdict) = match effective().count() as u32 {
        events if events > 1 && own.effects == 1 => {
            (frame.counted("events", events), frame.times(events), frame.counted("handled-events", events))
        }
        _ => {
            let verb = match job {
                _ if event.kind != Kind::ORDER_PLACED => "handled",
                Job::Charge => "charged",
                Job::Ship => "shipped",
                Job::Check => "checked",
                _ => "handled",
            };
            (frame.times(own.delivered), frame.times(own.effects), frame.repeated(verb, own.effects))
        }
    };
    Outcome { history, effect, verdict, tone: Tone::Followed, ..Outcome::default() }
}

/// The status at a tracking consumer, and the versions in the order in which it has handled them.
fn status(frame: &Frame<'_>, visits: &[(&BusinessEvent, Visits)]) -> Outcome {
    let versions = visits.iter().filter(|(_, own)| own.turn > 0).map(|(event, _)| format!("v{}", event.version));
    let last = visits.iter().rfind(|(_, own)| own.effects > 0);
    let effect = last.map(|(event, _)| status_word(frame, event)).unwrap_or_default();
    let verdict = frame.say("status", &[("status", &effect)]);
    Outcome { history: joined(versions, &frame.word("then")), effect, verdict, tone: Tone::Followed, ..Outcome::default() }
}

fn status_word(frame: &Frame<'_>, event: &BusinessEvent) -> String {
    frame.word(if event.kind == Kind::ORDER_CANCELED { "canceled" } else { "placed" })
}

/// The steps of a saga at a participant, or its phase at the orchestrator.
fn steps(frame: &Frame<'_>, job: Job, visits: &[(&BusinessEvent, Visits)]) -> Outcome {
    let word = |own: &Visits| {
        let word = frame.word(step_key(job, own.change)?);
        Some(if own.effects > 1 { format!("{word} {}", frame.times(own.effects)) } else { word })
    };
    let mut words: Vec<String> = visits.iter().filter_map(|(_, own)| word(own)).collect();
    if job == Job::Orchestrate {
        // A timeout changes the phase without an event.
        let books = frame.design.node_with(job).and_then(|node| frame.consumer(node)).map(|own| &own.books);
        let phase = books.and_then(|books| step_key(job, books.orders.value(visits[0].0.order)));
        words = Vec::from_iter(phase.map(|key| frame.word(key)));
    }
    let verdict = joined(&words, ", ");
    let effect = words.pop().unwrap_or_default();
    let history = frame.counted("events", visits.iter().filter(|(_, own)| own.delivered > 0).count());
    Outcome { history, effect, verdict, tone: Tone::Followed, ..Outcome::default() }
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

/// The reason why a consumer has not handled one of an order's events, and its short form.
fn trouble(frame: &Frame<'_>, order: u32, consumer: usize, visits: &[(&BusinessEvent, Visits)]) -> Option<(Phrase, String)> {
    let say = |tone: Tone, key| Some((tone.of(frame.word(key)), frame.word(key)));
    let failures = visits.iter().filter(|(_, own)| !own.is_consumed()).map(|(_, own)| own.failed).max()?;
    let queue = frame.design.consumers[consumer].queue;
    let has = |kind, node| incidents(frame.ledger).any(|own| (own.order, own.kind, own.node) == (order, kind, node));
    if frame.dead.iter().any(|letter| (letter.event.order, letter.queue) == (order, queue)) {
        say(Tone::Strong, "dead-letter")
    } else if visits.iter().any(|(_, own)| own.is_lost && !own.is_consumed()) {
        let is_dropped = has(IncidentKind::Dropped, frame.design.queue_node(queue));
        say(Tone::Violated, if is_dropped { "dropped" } else { "lost" })
    } else if frame.stuck.iter().any(|own| (own.delivery.envelope.event.order, frame.target(own).queue) == (order, queue)) {
        say(Tone::Strong, "pending")
    } else {
        (failures > 0).then(|| (Tone::Strong.of(frame.repeated("failed", failures)), frame.word("failed.short")))
    }
}

/// The short reason why a consumer has not handled one of the followed order's events.
pub(super) fn trouble_at(frame: &Frame<'_>, node: NodeId) -> Option<String> {
    let Part::Consumer(consumer) = frame.design.part(node) else { return None };
    trouble(frame, frame.order?, consumer, &visits_at(&frame.trails, node)).map(|(_, brief)| brief)
}

/// The changes that the order service has made to an order, oldest first.
pub(super) fn changes<'a>(trails: &[&'a Trail]) -> impl DoubleEndedIterator<Item = &'a Trail> {
    trails.iter().copied().filter(|trail| trail.event.id.source == ORDERS)
}

/// The order's state in the service's database.
pub(super) fn in_database(frame: &Frame<'_>, trails: &[&Trail]) -> Phrase {
    match changes(trails).rfind(|trail| trail.saved.is_some()) {
        _ if changes(trails).any(|trail| frame.checks.publications.is_phantom(trail)) => {
            Tone::Violated.of(frame.word("never-saved"))
        }
        Some(trail) if trail.event.version > 1 => Tone::Followed.of(status_word(frame, &trail.event)),
        Some(_) => Tone::Followed.of(frame.word("saved")),
        None => Tone::Quiet.of(frame.word("not-saved")),
    }
}

/// Whether one of the order's events is saved and will never be published.
pub(super) fn is_lost(frame: &Frame<'_>, trails: &[&Trail]) -> bool {
    trails.iter().any(|trail| frame.checks.publications.is_lost(trail))
}

/// The most copies that the bus has accepted of one of the order service's events.
pub(super) fn times_published(trails: &[&Trail]) -> u32 {
    changes(trails).map(|trail| trail.published).max().unwrap_or(0)
}

/// The whole path of an order, for screen readers.
pub(super) fn describe(frame: &Frame<'_>, order: u32) -> String {
    let trails = frame.trails_of(order);
    let published = match times_published(&trails) {
        _ if is_lost(frame, &trails) => frame.word("event-lost"),
        0 => frame.word("not-published"),
        copies => frame.repeated("published", copies),
    };
    let at = |consumer| {
        let outcome = Some(Outcome::new(frame, &trails, consumer)).filter(|outcome| outcome.is_routed)?;
        let delivered =
            if outcome.delivered == 0 { frame.word("not-delivered") } else { frame.repeated("delivered", outcome.delivered) };
        Some(format!("{}: {}", frame.name(frame.design.consumer_node(consumer)), joined([delivered, outcome.verdict], ", ")))
    };
    let head = format!("{}: {}, {published}", frame.counted("order.title", order), in_database(frame, &trails).text);
    joined(std::iter::once(head).chain((0..frame.design.consumers.len()).filter_map(at)), ". ") + "."
}
