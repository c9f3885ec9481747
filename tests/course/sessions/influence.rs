//! The cones with which the tests of forks prove what an intervention has changed.

use crate::support::influence::*;
use netsplit_base::Place;
use netsplit_base::ids::PlaceKind;
use netsplit_base::{EventId, NodeId};
use netsplit_sim::plan::{Action, Cluster, Intervention, MessageAct};
use netsplit_sim::trace::{Event, EventKind};

fn event(node: u16, n: u32, at_us: u64, cause: Option<(u16, u32)>) -> Event {
    let id = |(node, n)| EventId::new(Place::of_node(PlaceKind::Node, NodeId(node)), n);
    let (cause, kind) = (cause.map_or(EventId::NONE, id), EventKind::Delivered);
    Event { id: id((node, n)), at_us, cause, item: EventId::NONE, kind, sub: 0, peer: NodeId(0), detail: 0 }
}

#[test]
fn a_cone_follows_place_and_cause() {
    let trace = [
        event(0, 0, 1, None),
        event(1, 0, 2, Some((0, 0))),
        event(2, 0, 3, None),
        event(0, 1, 4, None),
        event(2, 1, 5, Some((1, 0))),
        event(2, 2, 6, None),
    ];
    assert_eq!(Cone::after(&trace, &[trace[1].id]).positions, [1, 4, 5]);
    assert_eq!(Cone::after(&trace, &[trace[0].id]).positions, [0, 1, 3, 4, 5]);
}

#[test]
fn a_message_that_is_acted_on_may_change_places_within_a_microsecond() {
    let cluster = Cluster { servers: 2, clients: 0 };
    let message = EventId::new(Place::of_link(PlaceKind::Link, NodeId(0), NodeId(1)), 0);
    let delivered = Event { item: message, ..event(1, 0, 5, None) };
    let plan = Event { id: EventId::new(Place::plan(), 0), kind: EventKind::Acted, ..event(0, 0, 5, None) };
    let act = |message| Action::Message { message, act: MessageAct::Delay(1) };
    let of = |message| {
        let intervention = Intervention::new(Default::default(), 0, act(message));
        Change::of(&intervention, cluster, &[plan, delivered], &[delivered, plan])
    };
    assert_eq!(of(message).outside(&[plan, delivered], &[delivered, plan]), None);
    let another = EventId::new(Place::of_link(PlaceKind::Link, NodeId(0), NodeId(1)), 1);
    assert!(of(another).outside(&[plan, delivered], &[delivered, plan]).is_some(), "another's place is its own");
}

#[test]
fn a_difference_outside_the_causal_cone_is_found() {
    let cluster = Cluster { servers: 3, clients: 0 };
    let crash = |node| Intervention::new(Default::default(), 0, Action::Crash(NodeId(node)));
    let original = [event(0, 0, 1, None), event(1, 0, 2, Some((0, 0))), event(2, 0, 3, None)];
    let changed = [event(0, 0, 1, None), event(2, 0, 3, None)];
    let change = Change::of(&crash(0), cluster, &original, &changed);
    assert_eq!(change.outside(&original, &changed), None);
    assert_eq!(change.nodes.keys().copied().collect::<Vec<_>>(), [NodeId(0), NodeId(1)]);
    let change = Change::of(&crash(2), cluster, &original, &changed);
    let outside = change.outside(&original, &changed).unwrap();
    assert_eq!(outside.original, Some(original[1]), "a crash of node 2 cannot keep node 1 from hearing of node 0");
}
