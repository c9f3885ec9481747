//! The comparison of A and B: their clocks entry by entry, the order that the clocks give, and the true order.

use super::chips::parts;
use super::selection::has_same_subject;
use super::{ClockKind, Frame, rule};
use crate::core::Order;
use crate::core::causal::Broadcast;
use crate::core::dvv::Dotted;
use crate::core::itc;
use crate::core::node::Node;
use crate::core::stamp::{Actor, Stamp};
use crate::journal::event_log::{Activity, LogEntry, Subject};
use netsplit_base::NodeId;
use netsplit_drawing::frame::ViewFrame;
use netsplit_words::{self as words, render};
use std::cmp::Ordering;

/// One entry of the compared clocks.
pub(super) struct Column {
    /// The heading, and its short form.
    pub(super) headings: [String; 2],
    /// The values of A and, if there is one, B.
    pub(super) values: Vec<String>,
    /// A's value against B's.
    pub(super) order: Ordering,
}

/// The content of the card below the lanes.
#[derive(Default)]
pub(super) struct Comparison {
    /// For A and B: what it is, and when or where it happened.
    pub(super) rows: Vec<[String; 2]>,
    pub(super) columns: Vec<Column>,
    /// The order that the clocks give, if it is not the true one.
    pub(super) claim: String,
    /// The verdict in a few words; empty while there is nothing to compare.
    pub(super) headline: String,
    pub(super) reason: String,
    /// Whether the verdict contradicts a promise of the algorithm.
    pub(super) is_violation: bool,
}

fn column(headings: [String; 2], counts: Vec<u64>) -> Column {
    Column { headings, order: counts.first().cmp(&counts.last()), values: counts.iter().map(u64::to_string).collect() }
}

impl Comparison {
    pub(super) fn new(frame: &Frame<'_>) -> Comparison {
        if frame.hides_answers() {
            return Comparison { reason: frame.word("task"), ..Comparison::default() };
        }
        if let Some(kind) = frame.only
            && frame.compared.is_empty()
        {
            return rule::card(frame, kind);
        }
        let mut comparison = Comparison::default();
        let (mut stamps, mut messages, mut versions) = (Vec::new(), Vec::new(), Vec::new());
        for (_, entry) in &frame.compared {
            let (node, at) = (frame.name(entry.node), frame.say("at", &[("time", &frame.time(entry.at_us))]));
            comparison.rows.push(match &entry.subject {
                Subject::Event { n, stamp, .. } => {
                    stamps.push(stamp);
                    [frame.say("row.event", &[("node", &node), ("n", &n.to_string())]), at]
                }
                Subject::Message { message, .. } => {
                    messages.push(&**message);
                    let origin = frame.name(NodeId(message.origin as u16));
                    [frame.say("row.message", &[("node", &origin), ("n", &message.n.to_string())]), at]
                }
                Subject::Version { key, version, value, .. } => {
                    versions.push((*key, version, *value));
                    let dot = [("node", &*frame.name(version.dot.server)), ("n", &*version.dot.n.to_string())];
                    [format!("{} = {value}", words::key_name(u64::from(*key))), frame.say("row.dot", &dot)]
                }
            });
        }
        if frame.has_hints {
            let hint = if comparison.rows.is_empty() { "hint.two" } else { "hint.second" };
            comparison.reason = explain(frame, hint, Order::Before, None);
        }
        match (&*stamps, &*messages, &*versions) {
            ([first, ..], ..) => comparison.compare_stamps(frame, frame.clock_of(first), &stamps),
            (_, [_, ..], _) => comparison.compare_messages(frame, &messages),
            (.., [a, b]) => comparison.compare_versions(frame, *a, *b),
            (.., [(_, version, _)]) => {
                let heading = frame.say("column.dot.short", &[("own", frame.letters[0])]);
                comparison.columns.push(column([heading.clone(), heading], vec![version.dot.n]));
            }
            _ => {}
        }
        comparison
    }

    /// The whole card as text.
    pub(super) fn spoken(&self, frame: &Frame<'_>) -> String {
        let rows = self.rows.iter().zip(frame.letters).map(|([what, when], letter)| format!("{letter}: {what}, {when}"));
        let versus = words::word(frame.lang(), "list.versus");
        let columns = self.columns.iter().map(|column| format!("{}: {}", column.headings[0], column.values.join(versus)));
        let verdict = [&self.claim, &self.headline, &self.reason].into_iter().filter(|text| !text.is_empty()).cloned();
        rows.chain(columns).chain(verdict).map(render::capital).collect::<Vec<_>>().join(". ")
    }

    /// The order that the columns give under the run's rule for comparing.
    fn order_of_columns(&self, frame: &Frame<'_>) -> Order {
        let never = |order| self.columns.iter().all(|column| column.order != order);
        frame.run.world().deployment().config.rules.verdict(never(Ordering::Greater), never(Ordering::Less))
    }

    /// Sets the headline to the true order and, if the clocks give another, the claim. Exact clocks promise the true order.
    fn conclude(&mut self, frame: &Frame<'_>, (claimed, actual): (Order, Order), is_exact: bool) {
        let name = |order| match order {
            Order::Concurrent => frame.word("order.concurrent"),
            Order::Equal => frame.word("order.equal"),
            Order::Before | Order::After => explain(frame, "order.before", order, None),
        };
        self.headline = name(actual);
        if claimed != actual {
            self.claim = frame.say(if is_exact { "claim" } else { "claim.counter" }, &[("order", &name(claimed))]);
            self.headline = frame.say("fact", &[("order", &name(actual))]);
            self.is_violation = is_exact || actual != Order::Concurrent;
        }
    }

    fn compare_stamps(&mut self, frame: &Frame<'_>, kind: ClockKind, stamps: &[&Stamp]) {
        self.columns = stamp_columns(frame, kind, stamps);
        let [(_, a), (_, b)] = frame.compared[..] else { return };
        let (is_exact, actual) = (matches!(kind, ClockKind::Vector | ClockKind::Tree), true_order(frame));
        let claimed = self.order_of_columns(frame);
        // A counter that is equal at two events proves that neither caused the other.
        let claimed = if !is_exact && claimed == Order::Equal { Order::Concurrent } else { claimed };
        self.conclude(frame, (claimed, actual), is_exact);
        let key = match (actual == Order::Concurrent, is_exact && claimed == actual, a.node == b.node) {
            (true, _, true) => "why.restart",
            (true, true, false) => "why.both-ahead",
            (true, false, false) => "why.no-chain",
            (false, true, _) => "why.never-ahead",
            (false, false, true) => "why.same-process",
            (false, false, false) => "why.chain",
        };
        self.reason = explain(frame, key, actual, Some(a.node));
    }

    fn compare_messages(&mut self, frame: &Frame<'_>, messages: &[&Broadcast<u64>]) {
        let entry = |of: usize| {
            let count = |message: &&Broadcast<u64>| if of == message.origin { message.n } else { message.after[of] };
            let node = frame.name(NodeId(of as u16));
            column([frame.say("column.messages", &[("node", &node)]), node], messages.iter().map(count).collect())
        };
        self.columns = (0..frame.servers()).map(entry).collect();
        let [a, b] = frame.compared[..] else { return self.count_deliveries(frame, messages[0]) };
        let claimed = self.order_of_columns(frame);
        // The log may have dropped the start of an old message's history.
        let is_known = [a, b].iter().all(|(_, entry)| entry.activity == Activity::Broadcast);
        let actual = if is_known { true_order(frame) } else { claimed };
        self.conclude(frame, (claimed, actual), true);
        if actual == Order::Concurrent {
            self.reason = frame.word("why.any-order");
            return;
        }
        let (first, second) = if actual == Order::Before { (a, b) } else { (b, a) };
        let entries = |of: &LogEntry, activity| -> Vec<(usize, NodeId)> {
            let all = frame.log.since(first.0).filter(|(_, entry)| entry.activity == activity && has_same_subject(entry, of));
            all.map(|(index, entry)| (index, entry.node)).collect()
        };
        let [firsts, seconds] = [first.1, second.1].map(|of| entries(of, Activity::Deliver));
        let is_early = |(index, node): &&(usize, NodeId)| {
            is_known && *node != first.1.node && !firsts.iter().any(|(earlier, at)| at == node && earlier < index)
        };
        let early = seconds.iter().find(is_early).map(|(_, node)| *node);
        let held = entries(second.1, Activity::HoldBack).last().map(|(_, node)| *node).filter(|_| early.is_none());
        let key = match held {
            Some(node) if seconds.iter().any(|(_, at)| *at == node) => "why.held",
            Some(_) => "why.holds",
            None => "why.depends",
        };
        self.reason = explain(frame, key, actual, held);
        if early.is_some() {
            (self.headline, self.is_violation) = (explain(frame, "early", actual, early), true);
        }
    }

    /// Tells how far a single message has come.
    fn count_deliveries(&mut self, frame: &Frame<'_>, message: &Broadcast<u64>) {
        let (mut lacking, mut holding, mut copies) = (Vec::new(), Vec::new(), 0);
        for node in (0..frame.servers() as u16).map(NodeId) {
            let Node::Broadcaster(process) = frame.run.world().core(node) else { continue };
            lacking.extend((process.delivered()[message.origin] < message.n).then_some(node));
            holding.extend(process.waiting().contains(message).then_some(node));
            copies += usize::from(process.kept().any(|copy| copy == message));
        }
        let (n, all) = ((frame.servers() - lacking.len()).to_string(), frame.servers().to_string());
        self.headline = frame.say("delivered", &[("n", &n), ("all", &all)]);
        let (key, nodes) = match (&*holding, &*lacking, copies) {
            ([_, ..], ..) => ("why.waiting", &holding),
            (_, [], _) => return,
            (.., 0) => ("why.no-copy", &lacking),
            _ => ("why.missing", &lacking),
        };
        self.is_violation = !frame.violations.is_empty() && (copies == 0 || !holding.is_empty());
        self.reason = frame
            .say(key, &[("first", frame.letters[0]), ("nodes", &render::nodes(frame.lang(), nodes, frame.input.names.nodes))]);
    }

    /// Compares each version's dot with the other's context.
    fn compare_versions(&mut self, frame: &Frame<'_>, a: (u32, &Dotted<NodeId>, u64), b: (u32, &Dotted<NodeId>, u64)) {
        if a.0 != b.0 {
            self.reason = explain(frame, "hint.keys", Order::Before, None);
            return;
        }
        let headings = |letter: usize, version: &Dotted<NodeId>| {
            let node = frame.name(version.dot.server);
            let args = [("own", frame.letters[letter]), ("other", frame.letters[1 - letter]), ("node", &node)];
            ["column.dot", "column.dot.short"].map(|key| frame.say(key, &args))
        };
        let read = |reader: &Dotted<NodeId>, written: &Dotted<NodeId>| reader.context.0.get(&written.dot.server);
        self.columns = vec![
            column(headings(0, a.1), vec![a.1.dot.n, read(b.1, a.1)]),
            column(headings(1, b.1), vec![read(a.1, b.1), b.1.dot.n]),
        ];
        let rules = frame.run.world().deployment().config.rules;
        let claimed = rules.verdict(b.1.contains(&a.1.dot), a.1.contains(&b.1.dot));
        let actual = frame.run.checks().order_of_writes(a.0, a.2, b.2).unwrap_or(claimed);
        self.conclude(frame, (claimed, actual), true);
        let (key, order) = match (actual, claimed) {
            (Order::Equal, _) => ("why.same-write", actual),
            (Order::Concurrent, Order::Concurrent) => ("why.siblings", actual),
            (Order::Concurrent, _) => ("why.unread", claimed),
            _ => ("why.read", actual),
        };
        self.reason = explain(frame, key, order, None);
    }
}

/// Fills a text in which `{first}` and `{second}` are the letters in this order.
fn explain(frame: &Frame<'_>, key: &str, order: Order, node: Option<NodeId>) -> String {
    let (first, node) = (usize::from(order == Order::After), node.map(|node| frame.name(node)).unwrap_or_default());
    frame.say(key, &[("first", frame.letters[first]), ("second", frame.letters[1 - first]), ("node", &node)])
}

/// The order of A and B by the simulator's messages, whatever the clocks say.
fn true_order(frame: &Frame<'_>) -> Order {
    let (a, b) = (frame.compared[0].0, frame.compared[1].0);
    Order::of(frame.log.causal_past(b, a)(a), frame.log.causal_past(a, b)(b))
}

fn stamp_columns(frame: &Frame<'_>, kind: ClockKind, stamps: &[&Stamp]) -> Vec<Column> {
    let counter = |key: &str| [words::word(frame.lang(), key).to_owned(), frame.word("column.clock")];
    match kind {
        ClockKind::Vector => {
            let entry = |actor: &Actor| {
                let node = frame.actor_name(*actor);
                let counts = stamps.iter().filter_map(|stamp| Some(stamp.vector.as_ref()?.get(actor))).collect();
                column([frame.say("column.events", &[("node", &node)]), node], counts)
            };
            frame.actors.iter().map(entry).collect()
        }
        ClockKind::Tree => {
            let trees: Vec<_> = stamps.iter().filter_map(|stamp| Some(&stamp.itc.as_ref()?.event)).collect();
            let columns = parts(&trees, &itc::Id::None).into_iter().map(|part| {
                let [from, to] = [part.index, part.index + 1].map(|index| fraction(index, part.depth));
                column([frame.say("column.part", &[("from", &from), ("to", &to)]), format!("≤{to}")], part.counts)
            });
            columns.collect()
        }
        ClockKind::Lamport => {
            vec![column(counter("clock.setting.lamport"), stamps.iter().filter_map(|stamp| Some(stamp.lamport?.0)).collect())]
        }
        ClockKind::Wall => {
            let times_us: Vec<u64> = frame.compared.iter().map(|(_, entry)| entry.wall_stamp_us()).collect();
            let values = times_us.iter().map(|us| frame.stamp_time(*us)).collect();
            vec![Column { values, ..column(counter("clock.setting.wall"), times_us) }]
        }
        ClockKind::Hybrid => {
            let clocks: Vec<_> = stamps.iter().filter_map(|stamp| stamp.hybrid).collect();
            let values = clocks.iter().map(|clock| format!("{}, {}", frame.stamp_time(clock.l), clock.c));
            vec![Column {
                headings: counter("clock.setting.hybrid"),
                values: values.collect(),
                order: clocks.first().cmp(&clocks.last()),
            }]
        }
    }
}

/// The fraction `index` / 2^`depth` in lowest terms.
fn fraction(index: u64, depth: u32) -> String {
    let common = index.trailing_zeros().min(depth);
    if common == depth { (index >> depth).to_string() } else { format!("{}/{}", index >> common, 1 << (depth - common)) }
}
