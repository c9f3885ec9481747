//! Labels for nodes, messages, links and log entries, on the stage and for screen readers.

use super::render::{self, Arg, capital, fill, fill_counts};
use super::{Lang, Names, format, operations, own_key, text, word};
use netsplit_base::{EventId, NodeId};
use netsplit_contract::fields::{FieldMeaning, FieldSpec, value_meaning};
use netsplit_contract::inspect::{EntryState, EntryView, Field, FieldValue, Fill, LinkView, MessageView, NodeStatus, NodeView};
use netsplit_sim::trace::{Event, EventKind};

/// The key of a field that names a message in place of its kind.
pub const MESSAGE_TYPE: &str = "program.message-type";

/// The outcome of a message, where and when: `AppendEntries from S1, delivered to S3 at 1.204 s.` `None` for other events.
pub fn fate(lang: Lang, event: &Event, names: &Names) -> Option<String> {
    fate_of(lang, event, names.messages.get(usize::from(event.sub)).map_or("?", |kind| kind.name), names)
}

/// Like [`fate`], for a message with this name.
pub fn fate_of(lang: Lang, event: &Event, message: &str, names: &Names) -> Option<String> {
    let place = event.item.place();
    let key = match event.kind {
        EventKind::Delivered => "fate.delivered",
        EventKind::Lost => "fate.lost",
        _ => return None,
    };
    let args = [
        ("message", message.into()),
        ("from", render::node(lang, names.nodes, place.node()).into()),
        ("to", render::node(lang, names.nodes, place.to()).into()),
        ("at", render::time(lang, event.at_us).into()),
    ];
    text(lang, key).map(|template| fill(template, &args))
}

/// A term, ballot or view with its number: `term 3`.
pub fn epoch(lang: Lang, system: &str, epoch: u64) -> String {
    let template = text(lang, &format!("{system}.epoch")).unwrap_or_else(|| word(lang, "epoch"));
    fill(template, &[("n", Arg::Number(epoch))])
}

/// A node's epoch, in the words of its role if that has its own: `promised 3`.
pub fn node_epoch(lang: Lang, system: &str, node: &NodeView) -> Option<String> {
    let n = node.epoch?;
    let own = text(lang, &format!("{}.epoch", node.role.key));
    Some(own.map_or_else(|| epoch(lang, system, n), |template| fill(template, &[("n", Arg::Number(n))])))
}

/// A field's value as panels show it.
pub fn field_value(lang: Lang, value: &FieldValue, names: &Names) -> String {
    match value {
        FieldValue::Int(n) => n.to_string(),
        FieldValue::Node(Some(node)) => render::node(lang, names.nodes, *node),
        FieldValue::Node(None) => word(lang, "list.none").to_owned(),
        FieldValue::Nodes(nodes) => render::nodes(lang, nodes, names.nodes),
        FieldValue::Bool(true) => word(lang, "yes").to_owned(),
        FieldValue::Bool(false) => word(lang, "no").to_owned(),
        FieldValue::DurationUs(us) => render::duration(lang, *us),
        FieldValue::Word(key) => word(lang, key).to_owned(),
        FieldValue::Data(data) => operations::named_sets(lang, names.system, data),
    }
}

/// The id of a message's shape, as the page names it: `message:n0>n1#3`.
pub fn message_id(id: EventId) -> String {
    format!("message:{id}")
}

/// The accessible label of the whole cluster view.
pub fn cluster_label(lang: Lang, nodes: &[NodeView], messages: usize, now_us: u64, names: &Names) -> String {
    let mut members = members_of(lang, nodes, names);
    let leaders: Vec<String> = nodes
        .iter()
        .filter(|node| node.leads && node.status == NodeStatus::Running)
        .map(|node| match node.epoch {
            Some(n) => format!("{} ({})", render::node(lang, names.nodes, node.id), epoch(lang, names.system, n)),
            None => render::node(lang, names.nodes, node.id),
        })
        .collect();
    if !leaders.is_empty() {
        members = format(lang, "view.cluster.led", &[("members", &members), ("leaders", &render::listed(lang, &leaders))]);
    }
    let args =
        [("at", render::time(lang, now_us).into()), ("members", members.into()), ("messages", Arg::Number(messages as u64))];
    fill_counts(lang, word(lang, "view.cluster"), &args)
}

/// Counts the servers, or names them if one is no peer of the others, such as a storage or DNS.
fn members_of(lang: Lang, nodes: &[NodeView], names: &Names) -> String {
    let servers = Vec::from_iter((0..names.cluster.servers).map(NodeId));
    let args = [
        ("servers", Arg::Number(servers.len() as u64)),
        ("names", render::nodes(lang, &servers, names.nodes).into()),
        ("clients", Arg::Number(names.cluster.clients as u64)),
    ];
    let are_peers = nodes.iter().all(|node| node.role.fill != Fill::Diamond);
    let key = if are_peers { "view.cluster.counted" } else { "view.cluster.named" };
    // Clients with a role of their own, such as proposers, come with their own wording.
    fill_counts(lang, word(lang, &own_key(nodes.last().map_or("", |node| node.role.key), key)), &args)
}

/// The accessible label of the whole log grid.
pub fn log_label(lang: Lang, rows: usize, first: u64, last: u64) -> String {
    let args = [("rows", Arg::Number(rows as u64)), ("first", Arg::Number(first)), ("last", Arg::Number(last))];
    fill(word(lang, "view.log"), &args)
}

/// The visible part of the log grid. `positions` and `rows` are each (first visible, last visible, total).
pub fn log_part(lang: Lang, positions: (u64, u64, u64), rows: (usize, usize, usize)) -> String {
    let number = |n: usize| Arg::Number(n as u64);
    let args = [
        ("first", Arg::Number(positions.0)),
        ("last", Arg::Number(positions.1)),
        ("newest", Arg::Number(positions.2)),
        ("from", number(rows.0)),
        ("to", number(rows.1)),
        ("rows", number(rows.2)),
    ];
    let key = if rows.1 - rows.0 + 1 == rows.2 { "view.log.part" } else { "view.log.part.rows" };
    fill(word(lang, key), &args)
}

/// A node's accessible label: `S3: leader, term 4, running, log up to 12, committed up to 10`.
pub fn node_label(lang: Lang, node: &NodeView, names: &Names) -> String {
    if node.status == NodeStatus::NotStarted {
        return capital(format!("{}: {}", render::node(lang, names.nodes, node.id), word(lang, status_key(node.status))));
    }
    // A crashed node has no role.
    let mut parts: Vec<String> =
        (node.status != NodeStatus::Crashed).then(|| word(lang, node.role.key).to_owned()).into_iter().collect();
    if !node.client {
        parts.extend(node_epoch(lang, names.system, node));
    }
    parts.push(word(lang, status_key(node.status)).to_owned());
    if let Some(log) = node.log {
        let args = [("last", Arg::Number(log.last)), ("committed", Arg::Number(log.committed))];
        parts.push(fill(word(lang, &own_key(names.system, "node.log")), &args));
        let conflict = |from| fill(word(lang, &own_key(names.system, "node.conflict")), &[("from", Arg::Number(from))]);
        parts.extend(log.conflict.map(conflict));
    }
    if node.status == NodeStatus::Running {
        parts.extend(node_remarks(lang, node, names));
    }
    capital(format!("{}: {}", render::node(lang, names.nodes, node.id), parts.join(", ")))
}

/// A node in a few words: `S17, follower, term 2, crashed`.
pub fn node_in_short(lang: Lang, node: &NodeView, names: &Names) -> String {
    let started = node.status != NodeStatus::NotStarted;
    let mut parts = vec![render::node(lang, names.nodes, node.id)];
    if !node.client && started {
        parts.extend((node.status != NodeStatus::Crashed).then(|| word(lang, node.role.key).to_owned()));
        parts.extend(node_epoch(lang, names.system, node));
    }
    if node.status != NodeStatus::Running {
        parts.push(word(lang, status_key(node.status)).to_owned());
    }
    parts.join(", ")
}

/// The remarks beneath a node: its status (unless running), votes, queue and clock.
pub fn node_remarks(lang: Lang, node: &NodeView, names: &Names) -> Vec<String> {
    let words = |key: &str, args: &[(&str, Arg)]| fill(word(lang, key), args);
    let mut remarks = Vec::new();
    if node.status != NodeStatus::Running {
        remarks.push(word(lang, status_key(node.status)).to_owned());
    }
    if node.role.fill == Fill::Half
        && !node.votes.is_empty()
        && !matches!(node.status, NodeStatus::Crashed | NodeStatus::NotStarted)
    {
        let args = [("count", Arg::Number(node.votes.len() as u64)), ("servers", Arg::Number(voter_count(node, names)))];
        remarks.push(words(&own_key(names.system, "node.votes"), &args));
    }
    if let Some((waiting, most)) = node.queue {
        remarks.push(words("node.queue", &[("waiting", Arg::Number(waiting as u64)), ("most", Arg::Number(most as u64))]));
    }
    remarks.extend(client_remarks(lang, node, names));
    remarks.extend(stamp(&node.fields, names.fields));
    if node.wall_skew_us.unsigned_abs() >= 1_000 {
        remarks.push(render::signed_duration(lang, node.wall_skew_us));
    }
    if node.rate_ppm != 0 {
        let key = if node.rate_ppm > 0 { "node.fast" } else { "node.slow" };
        remarks.push(words(key, &[("rate", render::per_cent(lang, node.rate_ppm.unsigned_abs()).into())]));
    }
    remarks
}

/// The number of servers that a node counts as voters: its voters and old voters, or else all.
pub fn voter_count(node: &NodeView, names: &Names) -> u64 {
    let set = |meaning| match node.value_meaning(meaning, names.fields) {
        Some(FieldValue::Nodes(nodes)) => &nodes[..],
        _ => &[],
    };
    match set(FieldMeaning::Voters) {
        [] => names.cluster.servers.into(),
        voters => (voters.len() + set(FieldMeaning::OldVoters).iter().filter(|old| !voters.contains(old)).count()) as u64,
    }
}

/// The number of entries that a message carries, or 1 if no field says so.
pub fn batch_size(message: &MessageView, names: &Names) -> u64 {
    match value_meaning(&message.fields, FieldMeaning::BatchSize, names.message_fields) {
        Some(FieldValue::Int(size)) => size.unsigned_abs(),
        _ => 1,
    }
}

/// Says why a client has no response yet, and how many more requests are queued.
fn client_remarks(lang: Lang, node: &NodeView, names: &Names) -> Vec<String> {
    if !node.client || node.status != NodeStatus::Running {
        return Vec::new();
    }
    let field = |meaning| node.value_meaning(meaning, names.fields);
    let server = |meaning| if let Some(FieldValue::Node(server)) = field(meaning) { *server } else { None };
    let number = |meaning| if let Some(FieldValue::Int(n @ 1..)) = field(meaning) { Some(n.to_string()) } else { None };
    let backs_off = field(FieldMeaning::BacksOff) == Some(&FieldValue::Bool(true));
    let delay = match server(FieldMeaning::SilentServer).zip(server(FieldMeaning::AskedServer)).filter(|_| !backs_off) {
        Some((silent, asked)) => {
            let key = if silent == asked { "node.unanswered.again" } else { "node.unanswered" };
            let [silent, asked] = [silent, asked].map(|server| render::node(lang, names.nodes, server));
            Some(format(lang, key, &[("silent", &silent), ("server", &asked)]))
        }
        None => (backs_off || number(FieldMeaning::Retries).is_some()).then(|| word(lang, "node.no-leader").to_owned()),
    };
    let key = if delay.is_some() { "node.unanswered-queue" } else { "node.requests-wait" };
    delay.into_iter().chain(number(FieldMeaning::QueuedRequests).map(|n| format(lang, key, &[("n", &n)]))).collect()
}

fn status_key(status: NodeStatus) -> &'static str {
    match status {
        NodeStatus::Running => "status.running",
        NodeStatus::Crashed => "status.crashed",
        NodeStatus::Paused => "status.paused",
        NodeStatus::Halted => "status.halted",
        NodeStatus::NotStarted => "status.not-started",
    }
}

/// A node's status in a word.
pub fn status(lang: Lang, status: NodeStatus) -> &'static str {
    word(lang, status_key(status))
}

fn kind_name<'a>(message: &'a MessageView, names: &Names) -> &'a str {
    type_name(message).unwrap_or_else(|| names.messages.get(message.kind as usize).map_or("?", |kind| kind.name))
}

fn type_name(message: &MessageView) -> Option<&str> {
    match message.fields.first()? {
        Field { key: MESSAGE_TYPE, value: FieldValue::Data(name) } => Some(name),
        _ => None,
    }
}

/// A message's label on the stage: its kind and epoch.
pub fn message_short(lang: Lang, message: &MessageView, names: &Names) -> String {
    let mut short = type_name(message).unwrap_or_else(|| render::message_kind(lang, names, message.kind as usize)).to_owned();
    if let Some(n) = message.epoch.filter(|&n| n > 0) {
        short.push_str(&format!(" {n}"));
    }
    if let Some(stamp) = stamp(&message.fields, names.message_fields) {
        short.push_str(&format!(" {stamp}"));
    }
    if message.count > 1 {
        short.push_str(&format!(" × {}", message.count));
    }
    short
}

/// The stamp of a node or message, if it is short enough for a label.
pub fn stamp(fields: &[Field], specs: &[&FieldSpec]) -> Option<String> {
    const LONGEST: usize = 44;
    match value_meaning(fields, FieldMeaning::Stamp, specs)? {
        FieldValue::Data(data) if !data.is_empty() && data.chars().count() <= LONGEST => Some(data.clone()),
        _ => None,
    }
}

/// A message's accessible label: `AppendEntries from S3 to S1, term 4, arrives at 1.204 s`.
pub fn message_label(lang: Lang, message: &MessageView, names: &Names) -> String {
    let args = [
        ("message", kind_name(message, names).into()),
        ("from", render::node(lang, names.nodes, message.from).into()),
        ("to", render::node(lang, names.nodes, message.to).into()),
    ];
    let mut parts = vec![fill(word(lang, "message.label"), &args)];
    parts.extend(message.epoch.map(|n| epoch(lang, names.system, n)));
    let size = batch_size(message, names);
    parts.extend((size > 1).then(|| format(lang, "message.batch", &[("n", &size.to_string())])));
    let flag = |set: bool, key: &str| set.then(|| word(lang, key).to_owned());
    parts.extend(flag(message.copy, "message.copy"));
    parts.extend(flag(message.delayed, "message.delayed"));
    parts.push(outlook(lang, message));
    parts.join(", ")
}

/// What will happen to a message in flight.
fn outlook(lang: Lang, message: &MessageView) -> String {
    if message.lost {
        return word(lang, "message.will-be-lost").to_owned();
    }
    let Some(due) = message.due_us.filter(|_| !message.waiting) else {
        return word(lang, "message.waiting").to_owned();
    };
    if message.blocked {
        return word(lang, "message.blocked").to_owned();
    }
    fill(word(lang, "message.due"), &[("at", render::time(lang, due).into())])
}

/// A healthy link: `Link between S1 and S2`.
pub fn healthy_link(lang: Lang, a: NodeId, b: NodeId, names: &Names) -> String {
    let args = [("a", render::node(lang, names.nodes, a).into()), ("b", render::node(lang, names.nodes, b).into())];
    fill(word(lang, "link.healthy"), &args)
}

/// A link's label: `30 % lost, S1 to S2`, or without a fault, `S1 to S2`.
pub fn link_label(lang: Lang, link: &LinkView, names: &Names) -> String {
    link_words(lang, &link_fault(lang, link, names), link.from, link.to, names)
}

/// A fault and its direction: `30 % lost, S1 to S2`.
pub fn link_words(lang: Lang, fault: &str, from: NodeId, to: NodeId, names: &Names) -> String {
    let args = [("from", render::node(lang, names.nodes, from).into()), ("to", render::node(lang, names.nodes, to).into())];
    let way = fill(word(lang, "links.one"), &args);
    if fault.is_empty() { way } else { capital(format!("{fault}, {way}")) }
}

/// The same fault on many links: `20 links: 30 % lost`.
pub fn links_summary(lang: Lang, fault: &str, count: usize) -> String {
    fill_counts(lang, word(lang, "link.summary"), &[("fault", fault.into()), ("n", Arg::Number(count as u64))])
}

/// A link's fault without the direction: `30 % lost`.
pub fn link_fault(lang: Lang, link: &LinkView, _names: &Names) -> String {
    let words = |key: &str, args: &[(&str, Arg)]| fill(word(lang, key), args);
    let mut parts = Vec::new();
    if link.cut {
        parts.push(words("link.cut", &[]));
    }
    if link.held {
        parts.push(words("link.held", &[]));
    }
    if let Some(until) = link.clogged_until_us {
        parts.push(words("link.clogged", &[("until", render::time(lang, until).into())]));
    }
    let [requests, replies, one_way] = link.loss_ppm;
    let chance = |ppm: u32| Arg::from(render::per_cent(lang, ppm as u64));
    if requests == replies && (requests == one_way || one_way == 0) {
        if requests > 0 {
            parts.push(words("link.loss", &[("chance", chance(requests))]));
        }
    } else {
        for (key, ppm) in [("link.loss-requests", requests), ("link.loss-replies", replies), ("link.loss-one-way", one_way)] {
            if ppm > 0 {
                parts.push(words(key, &[("chance", chance(ppm))]));
            }
        }
    }
    for (key, ppm) in [("link.duplicate", link.duplicate_ppm), ("link.reorder", link.reorder_ppm)] {
        if ppm > 0 {
            parts.push(words(key, &[("chance", chance(ppm))]));
        }
    }
    if let Some((min, max)) = link.delay_us {
        parts.push(delay(lang, min, max));
    }
    render::listed_or_empty(lang, &parts)
}

/// A range of delays, given in microseconds: `1 ms to 5 ms delay`, or if they are equal, `5 ms delay`.
pub fn delay(lang: Lang, min: u64, max: u64) -> String {
    let key = if min == max { "link.delay.fixed" } else { "link.delay" };
    let ends = [("min", render::duration(lang, min).into()), ("max", render::duration(lang, max).into())];
    fill(word(lang, key), &ends)
}

/// One side of a partition: `Side A: S1, S2, client 1`.
pub fn side(lang: Lang, number: usize, nodes: &[NodeId], names: &Names) -> String {
    let letter = bare_side_letter(number);
    let all: Vec<String> = nodes.iter().map(|node| render::node(lang, names.nodes, *node)).collect();
    let args = [("letter", letter.into()), ("nodes", all.join(", ").into()), ("n", Arg::Number(all.len() as u64))];
    // Large sides are counted, not listed.
    let key = if all.len() <= 7 { "view.island" } else { "view.island.large" };
    fill(word(lang, key), &args)
}

/// A side's short label: `Side A`.
pub fn side_letter(lang: Lang, number: usize) -> String {
    let letter = bare_side_letter(number);
    fill(word(lang, "view.island.letter"), &[("letter", letter.into())])
}

/// A side's letter alone: `A`.
pub fn bare_side_letter(number: usize) -> String {
    char::from(b'A' + (number % 26) as u8).to_string()
}

/// The accessible label of an entry: `S3, entry 5, term 2: x=7, committed`.
pub fn entry_label(lang: Lang, node: NodeId, entry: &EntryView, names: &Names) -> String {
    let own = |key| word(lang, &own_key(names.system, key)).to_owned();
    let state = match entry.state {
        EntryState::Appended => "entry.appended",
        EntryState::Committed => "entry.committed",
        EntryState::Applied => "entry.applied",
    };
    let args = [
        ("node", render::node(lang, names.nodes, node).into()),
        ("index", Arg::Number(entry.index)),
        ("epoch", epoch(lang, names.system, entry.epoch).into()),
        ("label", entry.label.as_str().into()),
        ("state", own(state).into()),
    ];
    let mut label = fill(&own("entry.label"), &args);
    if entry.conflict {
        label.push_str(&own("entry.conflict"));
    }
    label
}
