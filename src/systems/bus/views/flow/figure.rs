//! The decisive figure: the work of the consumer that has trouble, or else that of the first one.

use crate::drawing::figure::Figure;
use crate::drawing::frame::ViewFrame;
use crate::sim::fault_counts::FaultKind;
use crate::systems::bus::core::jobs::Job;
use crate::systems::bus::views::canvas::Tone;
use crate::systems::bus::views::followed::incidents;
use crate::systems::bus::views::frame::Frame;
use crate::systems::bus::views::outcome::{self, Outcome};

pub(super) fn of(frame: &Frame<'_>) -> Figure {
    let (design, troubled) = (frame.design, troubled(frame));
    let (consumer, orders) = (troubled.unwrap_or(0), frame.ledger.known.len());
    let Some(plan) = design.consumers.get(consumer).filter(|_| orders > 0) else { return count(frame, "orders", orders, "") };
    let (node, outcome) = (design.consumer_node(consumer), Outcome::new(frame, &frame.traces, consumer));
    let sums = frame.ledger.totals[node.index()];
    let parcels = design.node_with(Job::Ship).map(|node| frame.ledger.totals[node.index()].effects);
    let figure = match plan.job {
        _ if design.has_saga() => {
            let shipping = design.node_with(Job::Shipping).and_then(|node| frame.consumer(node));
            count(frame, "parcels", shipping.map_or(0, |core| core.state.balance), "")
        }
        Job::Track => Figure {
            finding: format!("{}: {}", frame.word("database"), outcome::in_database(frame, &frame.traces).text),
            ..count(frame, "status", if outcome.verdict.is_empty() { "–" } else { &outcome.effect }, &frame.short_name(node))
        },
        _ if troubled.is_some() && sums.skipped > 0 && sums.failed == 0 => {
            count(frame, "deliveries", sums.delivered, &frame.short_name(node))
        }
        Job::Charge if troubled.is_none() && parcels == Some(sums.effects) => count(frame, "sales", sums.effects, ""),
        Job::Charge => count(frame, "charges", sums.effects, ""),
        Job::Ship => count(frame, "parcels", sums.effects, ""),
        Job::Check => count(frame, "checks", sums.effects, ""),
        _ => {
            let waiting = frame.queue(plan.queue).map_or(0, |queue| queue.waiting.len());
            let unknown = frame.world.history().count("unknown");
            if frame.input.run.fired().of(FaultKind::Crash) == 0 || (unknown == 0 && waiting > 0) {
                return count(frame, "backlog", waiting, &frame.short_name(design.queue_node(plan.queue)));
            }
            count(frame, "timeouts", unknown, "")
        }
    };
    // Unlike a status, a total also counts the orders that are not followed.
    let mut evidence = frame.violations.iter().filter_map(|verdict| verdict.witness.as_ref());
    let is_blamed = plan.job != Job::Track && evidence.any(|evidence| evidence.nodes.contains(&node));
    Figure { is_violated: is_blamed || outcome.tone == Tone::Violated || outcome::is_lost(frame, &frame.traces), ..figure }
}

/// The consumer whose queue is out of reach, or which had the latest incident.
fn troubled(frame: &Frame<'_>) -> Option<usize> {
    let design = frame.design;
    let lane = |at: usize| [design.consumer_node(at), design.queue_node(design.consumers[at].queue)];
    let stuck = frame.stuck.iter().map(|pending| design.queue_node(frame.target(pending).queue));
    let mut nodes = stuck.chain(incidents(frame.ledger).rev().map(|incident| incident.node));
    nodes.find_map(|node| (0..design.consumers.len()).find(|at| lane(*at).contains(&node)))
}

/// A figure whose title may quote its value, the number of orders and a further text.
fn count(frame: &Frame<'_>, key: &str, value: impl ToString, what: &str) -> Figure {
    let (value, orders) = (value.to_string(), frame.ledger.known.len().to_string());
    let title = frame.say(&format!("figure.{key}"), &[("n", &value), ("all", &orders), ("what", what)]);
    Figure { title, value, is_value_first: true, ..Figure::default() }
}
