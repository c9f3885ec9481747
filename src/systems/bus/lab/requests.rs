//! The operations of customers, such as `order book 80`, and the actions of an operator, such as `replay`.

use super::core::client::request_number;
use super::core::config::Config;
use super::core::design::{Design, Part, RulePattern};
use super::core::event::{Basket, Kind};
use super::core::message::{Purchase, Request};
use netsplit_base::NodeId;
use netsplit_base::random::Sequence;
use netsplit_contract::keys;
use netsplit_event_patterns::Json;
use netsplit_sim::plan::{Action, Generator, Operation, Plan};

pub(super) const VERBS: &[&str] = &["order", "download", "poison", "cancel", "publish"];
pub(super) const ACTIONS: &[&str] = &["replay", "replay-to", "redrive", "fail", "decline", "repair", "edit-rule"];

const TOTAL_MAX: u64 = 1_000_000;
/// The total of a poison order: high enough for the shop's fraud check.
const POISON_TOTAL: u32 = 990;
/// The total of an order that carries a declared event without one.
const DECLARED_TOTAL: u32 = 80;
/// The items of generated orders.
const ITEMS: [&str; 6] = ["book", "lamp", "chair", "kettle", "radio", "bike"];

pub(super) fn parse(design: &Design, operation: &Operation) -> Result<Purchase, String> {
    let item = keys::word(&operation.key)?;
    if operation.target.is_some() {
        return Err("a request takes no target: it always goes to the order service".to_owned());
    }
    let place = |kind, total, ship, poison| Ok(Purchase::Place(kind, Basket { item, total, ship, poison, sample: None }));
    match (operation.verb.as_str(), &operation.args[..]) {
        (verb @ ("order" | "download"), &[total @ 0..=TOTAL_MAX]) => {
            place(Kind::ORDER_PLACED, total as u32, verb == "order", false)
        }
        (verb @ ("order" | "download"), _) => {
            Err(format!("{verb} takes an item and a total up to {TOTAL_MAX}, for example `{verb} book 80`"))
        }
        ("poison", []) => place(Kind::ORDER_PLACED, POISON_TOTAL, false, true),
        ("poison", _) => Err("poison takes only an item, for example `poison book`".to_owned()),
        ("cancel", &[order]) => u32::try_from(order).map(Purchase::Cancel).map_err(|_| format!("there is no order {order}")),
        ("cancel", _) => Err("cancel takes the number of an order, for example `cancel order 42`".to_owned()),
        ("publish", _) if design.declared.is_empty() => Err("the design declares no events to publish".to_owned()),
        ("publish", &[n]) if (1..=design.declared.len() as u64).contains(&n) => Ok(with_declared(design, n as usize - 1, item)),
        ("publish", _) => {
            Err(format!("publish takes an item and the number of a declared event, from 1 to {}", design.declared.len()))
        }
        (verb, _) => Err(format!("\"{verb}\" is not a request of the shop; known: {}", VERBS.join(", "))),
    }
}

/// An order that carries a declared event. It takes a whole `total` and a `ship` from that event's detail.
fn with_declared(design: &Design, index: usize, item: u64) -> Purchase {
    let declared = &design.declared[index];
    let mut basket = Basket { item, total: DECLARED_TOTAL, ship: true, poison: false, sample: Some(index as u8) };
    for (key, value) in &declared.detail {
        match (&**key, value) {
            ("total", Json::Number(total)) => basket.total = (*total as u32).min(TOTAL_MAX as u32),
            ("ship", Json::Bool(ship)) => basket.ship = *ship,
            _ => {}
        }
    }
    Purchase::Place(declared.kind, basket)
}

/// The `n`-th generated request of the client with this index. One order in six is over $500, and a cancellation is that of the
/// client's previous request.
pub(super) fn generate(
    design: &Design,
    config: &Config,
    generator: &Generator,
    (index, clients, n): (u16, u16, u32),
    draws: &mut Sequence,
) -> Purchase {
    let item = ITEMS[draws.range(0, u64::from(generator.keys).clamp(1, ITEMS.len() as u64) - 1) as usize];
    let total = if draws.range(0, 5) == 0 { draws.range(102, 180) } else { draws.range(2, 60) } as u32 * 5;
    let basket = Basket { item: keys::word(item).unwrap_or_default(), total, ship: true, poison: false, sample: None };
    match generator.verb(draws) {
        Some("cancel") => Purchase::Cancel(request_number(config.first_order, index, clients, n.saturating_sub(1))),
        Some("download") => Purchase::Place(Kind::ORDER_PLACED, Basket { ship: false, ..basket }),
        Some("poison") => {
            Purchase::Place(Kind::ORDER_PLACED, Basket { total: POISON_TOTAL, ship: false, poison: true, ..basket })
        }
        Some("publish") if !design.declared.is_empty() => {
            with_declared(design, draws.range(0, design.declared.len() as u64 - 1) as usize, basket.item)
        }
        _ => Purchase::Place(Kind::ORDER_PLACED, basket),
    }
}

/// The request of an operator's action, which the named node handles.
pub(super) fn action(design: &Design, verb: &str, node: NodeId, args: &[u64], text: &str) -> Result<Request, String> {
    let rule = || match *args {
        [n] if (1..=design.rules.len() as u64).contains(&n) => Ok(n as u8 - 1),
        _ => Err(format!("{verb} takes the number of a rule, from 1 to {}", design.rules.len())),
    };
    let only = |parts: &str| Err(format!("{verb} applies only to {parts}"));
    match (verb, design.part(node)) {
        ("edit-rule", Part::Bus) => {
            Ok(Request::EditRule(rule()?, RulePattern::parse(text).map_err(|refusal| refusal.to_string())?))
        }
        _ if !text.is_empty() && verb != "edit-rule" => Err(format!("{verb} takes no text")),
        ("replay-to", Part::Bus) => Ok(Request::Replay(1 << rule()?)),
        ("edit-rule" | "replay-to", _) => only("the bus"),
        _ if !args.is_empty() => Err(format!("{verb} takes no numbers")),
        ("replay", Part::Bus) => Ok(Request::Replay(u32::MAX)),
        ("redrive", Part::Bus | Part::Queue(_)) => Ok(Request::Redrive),
        ("fail", Part::Bus | Part::Consumer(_)) => Ok(Request::Fail),
        ("decline", Part::Consumer(index)) if design.consumers[index].job.step().is_some() => Ok(Request::Decline),
        ("repair", Part::Consumer(_)) => Ok(Request::Repair),
        ("redrive", _) => only("the bus and queues"),
        ("fail", _) => only("the bus and consumers"),
        ("decline", _) => only("the participants of a saga"),
        ("repair", _) => only("consumers"),
        _ => only("the bus"),
    }
}

/// Whether any part of a plan can send a poison order.
pub(super) fn has_poison(plan: &Plan) -> bool {
    let actions = plan.faults.iter().map(|fault| &fault.action).chain(plan.interventions.iter().map(|done| &done.action));
    let by_action = actions.filter_map(|action| match action {
        Action::Request { operation, .. } => Some(&operation.verb),
        _ => None,
    });
    let planned = plan.workload.operations.iter().map(|planned| &planned.operation.verb);
    let generated = plan.workload.generator.iter().flat_map(|generator| &generator.mix).filter(|(_, weight)| *weight > 0);
    by_action.chain(planned).chain(generated.map(|(verb, _)| verb)).any(|verb| verb == "poison")
}

pub(super) fn text(purchase: &Purchase) -> String {
    match *purchase {
        Purchase::Cancel(order) => format!("cancel order {order}"),
        Purchase::Place(_, Basket { item, sample: Some(index), .. }) => format!("publish {} {}", keys::name(item), index + 1),
        Purchase::Place(_, Basket { item, poison: true, .. }) => format!("poison {}", keys::name(item)),
        Purchase::Place(_, Basket { item, total, ship, .. }) => {
            format!("{} {} {total}", if ship { "order" } else { "download" }, keys::name(item))
        }
    }
}
