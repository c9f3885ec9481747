//! The sentences of the world's own events, and of actions.
//!
//! User actions are described in the second person ("You crash S1, the leader of term 3."), planned actions in the third.
//! Predicates refer to events by key (`world.crashed`). Some events have several sentences, under longer keys
//! (`world.crashed.itself`, `world.crashed.you`).

use super::{Context, routine_events};
use netsplit_base::ids::PlaceKind;
use netsplit_base::{EventId, NodeId, RunSide};
use netsplit_contract::inspect::{Fill, NodeBefore, NodeStatus, NodeView, RequestWay};
use netsplit_drawing::text::abridged;
use netsplit_node::Class;
use netsplit_sim::plan::{Action, ChannelRule, ClockAct, Cut, DiskAct, MessageAct, Operation, Refusal};
use netsplit_sim::trace::{Boot, CrashCause, Event, EventKind};
use netsplit_sim::traitor::{SILENT, TRUTH, TraitorAct};
use netsplit_toolkit::entry;
use netsplit_words::render::{Arg, capital_unless_name, duration, fill, listed, node, nodes, per_cent, signed_duration};
use netsplit_words::{self as words, Lang, Names, text};

/// The greatest number of phrases in the sentence on a reader's extra actions.
const EXTRA_NAMED_MAX: usize = 3;
/// The greatest number of characters that a sentence quotes of an action's text.
const TEXT_MAX: usize = 80;

type Args = Vec<(&'static str, Arg)>;

/// The sentence for an event of the simulator, such as a crash or a delivery, as opposed to a protocol's note. An event that
/// carries out an action is told as that action. The viewer's own actions are in the second person ("You crash S1").
pub fn event_sentence(lang: Lang, event: &Event, context: Context<'_>, names: &Names) -> String {
    if let (
        EventKind::Acted | EventKind::Crashed | EventKind::Started | EventKind::Paused | EventKind::Resumed | EventKind::Invoked,
        Some(action),
    ) = (event.kind, context.action)
    {
        return action_sentence(lang, action, event.by_hand(), context.before, names);
    }
    if event.kind == EventKind::Missed
        && let Some(sentence) = skip_sentence(lang, event, context.action, names)
    {
        return sentence;
    }
    let you = event.by_hand();
    let before = context.before.map(|before| &before.node);
    let (third_person, second_person) = match event.kind {
        EventKind::Started => match event.boot() {
            Some(Boot::First) => ("world.started", None),
            Some(Boot::EmptyDisk) => ("world.restarted.empty", Some("world.restarted.empty.you")),
            Some(Boot::WithDisk) | None => ("world.restarted", Some("world.restarted.you")),
        },
        EventKind::WriteFailed => ("world.write-failed", None),
        EventKind::Invoked => ("world.invoked.plain", Some("world.invoked.plain.you")),
        EventKind::Crashed => match event.crash_cause() {
            Some(CrashCause::Exit) => ("world.crashed.itself", None),
            Some(CrashCause::Violation) => ("world.crashed.halted", None),
            Some(CrashCause::Action) | None => ("world.crashed", Some("world.crashed.you")),
        },
        EventKind::Paused => ("world.paused", Some("world.paused.you")),
        EventKind::Resumed => ("world.resumed", Some("world.resumed.you")),
        EventKind::Missed => ("world.missed", None),
        EventKind::Acted => ("world.acted", Some("world.acted.you")),
        EventKind::Delivered | EventKind::TimerFired | EventKind::Persisted | EventKind::Lost => {
            return routine_events::sentence(lang, event, names);
        }
    };
    let key = if you { second_person.unwrap_or(third_person) } else { third_person };
    let mut args: Args = Vec::new();
    if let Some(me) = event.node() {
        args.push(("who", who(lang, me, before, names)));
        args.push(("subject", subject(lang, me, before, names)));
        args.push(("me", node(lang, names.nodes, me).into()));
    }
    capital_unless_name(fill(text(lang, key).unwrap_or(key), &args), names)
}

/// Says that an action or a request of the plan is skipped, and why.
fn skip_sentence(lang: Lang, event: &Event, action: Option<&Action>, names: &Names) -> Option<String> {
    let (reason, _) = words::refusal(lang, &Refusal::from_number(event.sub)?, names);
    let place = event.item.place();
    if place.kind() == PlaceKind::Workload {
        let client = node(lang, names.nodes, place.node());
        return Some(words::format(lang, "world.missed.request", &[("client", &client), ("reason", &reason)]));
    }
    Some(words::format(lang, "world.missed.fault", &[("action", &action_title(lang, action?, names)), ("reason", &reason)]))
}

/// A node's name, with its role (`S1, the leader of term 3`) if it is a leader or candidate. A node that is down has none.
fn who(lang: Lang, id: NodeId, before: Option<&NodeView>, names: &Names) -> Arg {
    described(lang, "who.role", id, before, names)
}

/// Like [`who`], as the subject of a sentence: `S1, the leader of term 3,`.
fn subject(lang: Lang, id: NodeId, before: Option<&NodeView>, names: &Names) -> Arg {
    described(lang, "who.subject", id, before, names)
}

fn described(lang: Lang, key: &str, id: NodeId, before: Option<&NodeView>, names: &Names) -> Arg {
    let name = node(lang, names.nodes, id);
    let has_role =
        |view: &&NodeView| view.role.fill != Fill::Outline && !matches!(view.status, NodeStatus::Crashed | NodeStatus::Halted);
    let Some(view) = before.filter(|view| view.id == id).filter(has_role) else { return name.into() };
    let Some(epoch) = view.epoch else { return name.into() };
    let epoch = words::epoch(lang, names.system, epoch);
    let role = words::word(lang, view.role.key);
    fill(text(lang, key).unwrap_or("{name}"), &[("name", name.into()), ("role", role.into()), ("epoch", epoch.into())]).into()
}

/// An action's template key, without its suffix, and the arguments.
fn action_words(lang: Lang, action: &Action, before: Option<&NodeView>, names: &Names) -> (&'static str, Args) {
    let name = |id: &NodeId| Arg::from(node(lang, names.nodes, *id));
    let group = |ids: &[NodeId]| Arg::from(nodes(lang, ids, names.nodes));
    let paths = |paths: &[(NodeId, NodeId)]| links(lang, paths, names);
    let of = |id: &NodeId| {
        vec![("who", who(lang, *id, before, names)), ("subject", subject(lang, *id, before, names)), ("node", name(id))]
    };
    match action {
        Action::Crash(node) => ("world.crashed", of(node)),
        Action::Restart { node, empty: false } => ("world.restarted", of(node)),
        Action::Restart { node, empty: true } => ("world.restarted.empty", of(node)),
        Action::Pause(node) => ("world.paused", of(node)),
        Action::Resume(node) => ("world.resumed", of(node)),
        Action::Slow { node, service_us: 0, .. } => ("world.slowed.no-more", of(node)),
        Action::Slow { node, service_us, queue } => {
            let mut args = of(node);
            args.extend([("service", duration(lang, *service_us).into()), ("queue", Arg::Number(*queue as u64))]);
            ("world.slowed", args)
        }
        Action::Cut(cut) => cut_words(lang, cut, names),
        Action::Heal(links) if links.is_empty() => ("world.healed", vec![]),
        Action::Heal(links) => ("world.healed.links", vec![("links", paths(links))]),
        Action::Channel(rule) => {
            ("world.link-changed", vec![("links", selected(lang, rule, names)), ("change", change(lang, rule))])
        }
        Action::ResetChannels => ("world.links-reset", vec![]),
        Action::Clog { links, for_us } => {
            ("world.clogged", vec![("links", paths(links)), ("for", duration(lang, *for_us).into())])
        }
        Action::SwizzleClog { nodes, .. } => ("world.swizzled", vec![("nodes", group(nodes))]),
        Action::Hold(links) if is_every_link(links, names) => ("world.held", vec![("links", paths(&[]))]),
        Action::Hold(links) => ("world.held", vec![("links", paths(links))]),
        Action::Release(links) => ("world.released", vec![("links", paths(links))]),
        Action::Message { message, act } => {
            let mut args =
                vec![("from", name(&message.place().node())), ("to", name(&message.in_run(RunSide::First).place().to()))];
            let key = match act {
                MessageAct::Deliver => "world.message.deliver",
                MessageAct::Drop if action.emptied_link().is_some() => "world.message.drop-all",
                MessageAct::Drop => "world.message.drop",
                MessageAct::Duplicate => "world.message.duplicate",
                MessageAct::Delay(by_us) => {
                    args.push(("by", duration(lang, *by_us).into()));
                    "world.message.delay"
                }
                MessageAct::Swap(other) => {
                    args.extend([("from2", name(&other.place().node())), ("to2", name(&other.place().to()))]);
                    "world.message.swap"
                }
            };
            (key, args)
        }
        Action::Clock { node, act: ClockAct::Jump(by) } => {
            ("world.clock.jump", vec![("node", name(node)), ("by", signed_duration(lang, *by).into())])
        }
        Action::Clock { node, act: ClockAct::Rate(0) } => ("world.clock.true", vec![("node", name(node))]),
        Action::Clock { node, act: ClockAct::Rate(ppm) } => {
            let key = if *ppm > 0 { "world.clock.fast" } else { "world.clock.slow" };
            (key, vec![("node", name(node)), ("rate", per_cent(lang, ppm.unsigned_abs()).into())])
        }
        Action::Disk { node, act } => disk_words(lang, act, name(node)),
        Action::Request { client, operation } => {
            let key = operation.key.as_str().into();
            let args = [("node", name(client)), ("operation", operation_words(lang, operation, names).into()), ("key", key)];
            ("world.invoked", args.into_iter().chain(numbered(&operation.args)).collect())
        }
        Action::Choose(item) => choose_words(lang, item.in_run(RunSide::First), names),
        Action::StopDrawing => ("world.drawing-stopped", Vec::new()),
        Action::Redraw(number) => ("world.redrawn", vec![("n", Arg::Number(u64::from(*number)))]),
        Action::System { verb, node, args: numbers, text } => {
            let mut args = of(node);
            args.push(("text", abridged(text, TEXT_MAX).into()));
            args.push(("action", numbers.iter().fold(verb.clone(), |words, n| format!("{words} {n}")).into()));
            args.extend(numbered(numbers));
            args.extend(numbered_servers(lang, numbers, names));
            ("world.system", args)
        }
        Action::Traitor { node, act } => {
            let (key, more) = traitor_words(lang, act, names);
            (key, of(node).into_iter().chain(more).collect())
        }
    }
}

fn traitor_words(lang: Lang, act: &TraitorAct, names: &Names) -> (&'static str, Args) {
    let group = |ids: &[NodeId]| Arg::from(nodes(lang, ids, names.nodes));
    match act {
        TraitorAct::Behave { lie, to } => {
            let key = match (lie.as_str(), to.is_empty()) {
                (TRUTH, _) => "world.traitor.truth",
                (SILENT, true) => "world.traitor.silent",
                (SILENT, false) => "world.traitor.silent-to",
                (_, true) => "world.traitor",
                (_, false) => "world.traitor.to",
            };
            let behavior = words::lie_text(lang, names.system, lie, "behavior");
            let lie = behavior.or_else(|| words::lie_text(lang, names.system, lie, "name")).unwrap_or(lie);
            (key, vec![("lie", lie.into()), ("to", group(to))])
        }
        TraitorAct::Split(audience) if audience.is_empty() => ("world.traitor.split-alone", vec![]),
        TraitorAct::Split(audience) => ("world.traitor.split", vec![("to", group(audience))]),
        TraitorAct::Write => ("world.traitor.write", vec![]),
        TraitorAct::Tell(told) => {
            let hearing = |is_chosen: &dyn Fn(&str) -> bool| -> Vec<NodeId> {
                told.iter().filter(|(_, lie)| is_chosen(lie)).map(|(to, _)| *to).collect()
            };
            let (deceived, ignored) = (hearing(&|lie| lie != TRUTH && lie != SILENT), hearing(&|lie| lie == SILENT));
            let key = match (deceived.is_empty(), ignored.is_empty()) {
                (true, true) => "world.traitor.tell-truth",
                (false, true) => "world.traitor.tell-lie",
                (true, false) => "world.traitor.tell-nothing",
                (false, false) => "world.traitor.tell-both",
            };
            (key, vec![("deceived", group(&deceived)), ("ignored", group(&ignored))])
        }
    }
}

fn is_every_link(links: &[(NodeId, NodeId)], names: &Names) -> bool {
    let nodes = names.cluster.nodes();
    nodes > 2 && links.len() == nodes * (nodes - 1)
}

fn cut_words(lang: Lang, cut: &Cut, names: &Names) -> (&'static str, Args) {
    let name = |id: &NodeId| Arg::from(node(lang, names.nodes, *id));
    let group = |ids: &[NodeId]| Arg::from(nodes(lang, ids, names.nodes));
    match cut {
        Cut::Islands(sides) => {
            let inside = |id: NodeId| sides.iter().any(|side| side.contains(&id));
            let rest: Vec<NodeId> = (0..names.cluster.nodes() as u16).map(NodeId).filter(|id| !inside(*id)).collect();
            let groups = Vec::from_iter(sides.iter().chain(Some(&rest)).filter(|side| !side.is_empty()));
            let mut all = Vec::from_iter(groups.iter().map(|side| nodes(lang, side, names.nodes)));
            // A system whose picture lacks some nodes has words for the larger side, which those nodes join.
            if let [here, there] = groups[..]
                && let Some(others) = text(lang, &format!("{}.larger-side", names.system))
            {
                all.remove(usize::from(there.len() >= here.len()));
                all.push(others.to_owned());
            }
            match all.as_slice() {
                [here, there] => ("world.cut.halves", vec![("here", here.clone().into()), ("there", there.clone().into())]),
                _ => ("world.cut.islands", vec![("islands", all.join(words::word(lang, "list.versus")).into())]),
            }
        }
        Cut::Bridge { bridge, left, right } => {
            ("world.cut.bridge", vec![("bridge", name(bridge)), ("left", group(left)), ("right", group(right))])
        }
        Cut::Ring(ring) => {
            let ring: Vec<String> = ring.iter().map(|id| node(lang, names.nodes, *id)).collect();
            ("world.cut.ring", vec![("ring", ring.join(", ").into())])
        }
        Cut::OneWay { from, to } => ("world.cut.one-way", vec![("from", group(from)), ("to", group(to))]),
        Cut::Isolate(node) => ("world.cut.isolate", vec![("node", name(node))]),
        Cut::Links(paths) => match sides(paths) {
            Some([here, there]) if (0..names.cluster.servers).map(NodeId).all(|id| here.contains(&id) || there.contains(&id)) => {
                ("world.cut.halves", vec![("here", group(&here)), ("there", group(&there))])
            }
            Some(sides) => {
                let sides = sides.map(|side| nodes(lang, &side, names.nodes)).join(words::word(lang, "list.versus"));
                ("world.cut.links", vec![("links", sides.into())])
            }
            None => ("world.cut.links", vec![("links", links(lang, paths, names))]),
        },
    }
}

/// Two groups of nodes, if the links are those between them in both directions. A single connection has a wording of its own.
fn sides(links: &[(NodeId, NodeId)]) -> Option<[Vec<NodeId>; 2]> {
    let (sender, receiver) = *links.first()?;
    let here: Vec<NodeId> = links.iter().filter(|link| link.1 == receiver).map(|link| link.0).collect();
    let there: Vec<NodeId> = links.iter().filter(|link| link.0 == sender).map(|link| link.1).collect();
    let joins = |a, b| here.contains(a) && there.contains(b);
    let is_complete = links.len() == 2 * here.len() * there.len() && links.iter().all(|(a, b)| joins(a, b) || joins(b, a));
    (is_complete && links.len() > 2).then_some([here, there])
}

fn disk_words(lang: Lang, act: &DiskAct, node: Arg) -> (&'static str, Args) {
    let mut args = vec![("node", node)];
    let key = match act {
        DiskAct::Fsync(min, max) => {
            args.extend([("min", duration(lang, *min).into()), ("max", duration(lang, *max).into())]);
            "world.disk.fsync"
        }
        DiskAct::LoseUnsynced(ppm) => {
            args.push(("chance", per_cent(lang, *ppm as u64).into()));
            "world.disk.lose-unsynced"
        }
        DiskAct::TornTail(ppm) => {
            args.push(("chance", per_cent(lang, *ppm as u64).into()));
            "world.disk.torn-tail"
        }
        DiskAct::Corrupt(back) => {
            args.push(("n", Arg::Number(*back as u64 + 1)));
            "world.disk.corrupt"
        }
        DiskAct::Misdirect(back) => {
            args.push(("n", Arg::Number(*back as u64 + 1)));
            "world.disk.misdirect"
        }
        DiskAct::Full(true) => "world.disk.full",
        DiskAct::Full(false) => "world.disk.not-full",
    };
    (key, args)
}

fn choose_words(lang: Lang, item: EventId, names: &Names) -> (&'static str, Args) {
    let place = item.place();
    let of = || vec![("node", Arg::from(node(lang, names.nodes, place.node())))];
    match place.kind() {
        PlaceKind::Timer => {
            let mut args = of();
            let timer = routine_events::own_timer(item.n() as usize, names);
            args.push(("timer", words::timer(lang, names, timer).into()));
            let is_second_face = timer < names.timers.len() && timer != item.n() as usize;
            (if is_second_face { "world.chosen.second-timer" } else { "world.chosen.timer" }, args)
        }
        PlaceKind::Disk => ("world.chosen.write", of()),
        PlaceKind::Node => ("world.chosen.start", of()),
        PlaceKind::Workload => ("world.chosen.operation", of()),
        PlaceKind::Link | PlaceKind::Copy | PlaceKind::HandCopy | PlaceKind::Loss => {
            let ends = [("from", place.node()), ("to", place.to())];
            ("world.chosen.message", ends.map(|(end, id)| (end, node(lang, names.nodes, id).into())).to_vec())
        }
        PlaceKind::Plan | PlaceKind::Hand => ("world.chosen.fault", vec![]),
    }
}

/// Describes an action, in the second person if the user performed it.
pub fn action_sentence(lang: Lang, action: &Action, by_user: bool, before: Option<&NodeBefore>, names: &Names) -> String {
    let (key, args) = action_words(lang, action, before.map(|before| &before.node), names);
    let ending = if by_user { ".you" } else { "" };
    let own = own_words(lang, action, ending, &args, names);
    if let (Action::Request { client, operation }, true, Some(way)) = (action, by_user, before.and_then(|b| b.request.as_ref())) {
        return request_way(lang, *client, operation, way, own, names);
    }
    let sentence = own.unwrap_or_else(|| ended(lang, key, ending, &args, names));
    match before.filter(|_| matches!(action, Action::Crash(_))).and_then(|before| last_write(lang, before, names)) {
        Some(more) => format!("{sentence} {more}"),
        None => sentence,
    }
}

/// Describes a request that the user made: where it was sent, and why it is delayed or will not arrive. The system's
/// `own` sentence replaces the first part.
fn request_way(
    lang: Lang,
    client: NodeId,
    operation: &Operation,
    way: &RequestWay,
    own: Option<String>,
    names: &Names,
) -> String {
    let group = |ids: &[NodeId]| Arg::from(nodes(lang, ids, names.nodes));
    let mut args =
        vec![("node", node(lang, names.nodes, client).into()), ("operation", operation_words(lang, operation, names).into())];
    let (key, more) = match way {
        RequestWay::Queued(earlier) => {
            args.push(("n", Arg::Number(*earlier as u64)));
            ("world.invoked.queued.you", Some("world.invoked.queued"))
        }
        RequestWay::Sent { to, cut, down } => {
            args.push(("to", group(to)));
            let (lost, why) = if cut.is_empty() { (down, "world.invoked.down") } else { (cut, "world.invoked.cut") };
            args.push(("lost", group(lost)));
            ("world.invoked.sent.you", (!lost.is_empty()).then_some(why))
        }
    };
    let sentence = |key| capital_unless_name(fill(text(lang, key).unwrap_or(key), &args), names);
    [own.unwrap_or_else(|| sentence(key))].into_iter().chain(more.map(sentence)).collect::<Vec<_>>().join(" ")
}

/// Says which servers hold a crashing leader's last write, which determines whether the write survives.
fn last_write(lang: Lang, before: &NodeBefore, names: &Names) -> Option<String> {
    let leads = before.node.role.fill == Fill::Solid && names.cluster.servers > 1;
    let last_write = before.last_write.as_ref().filter(|_| leads)?;
    let (copies, servers) = (last_write.len() as u64, netsplit_words::voter_count(&before.node, names));
    let key = match copies {
        0 => "world.last-write.none",
        _ if copies == servers => "world.last-write.all",
        _ if 2 * copies > servers => "world.last-write",
        _ => "world.last-write.few",
    };
    let args = [
        ("count", Arg::Number(copies)),
        ("servers", Arg::Number(servers)),
        ("copies", nodes(lang, last_write, names.nodes).into()),
    ];
    Some(fill(text(lang, key).unwrap_or(key), &args))
}

/// The system's words for one of its own actions, or for a request.
fn own_words(lang: Lang, action: &Action, ending: &str, args: &Args, names: &Names) -> Option<String> {
    let own = |kind: &str, verb: &str| {
        Some(capital_unless_name(fill(text(lang, &format!("{}.{kind}.{verb}{ending}", names.system))?, args), names))
    };
    match action {
        Action::Request { operation, .. } => {
            (entry(names.system)?.narration.request_words)(operation, lang, ending).or_else(|| own("request", &operation.verb))
        }
        Action::System { verb, .. } => own("action", verb),
        _ => None,
    }
}

/// An action in words, for menus and lists: `Crash S1`.
pub fn action_title(lang: Lang, action: &Action, names: &Names) -> String {
    let (key, args) = action_words(lang, action, None, names);
    own_words(lang, action, ".title", &args, names).unwrap_or_else(|| ended(lang, key, ".title", &args, names))
}

/// Names the actions that a reader took besides a lesson's steps: `You also crashed A1 and paused A2.`
pub fn extra_actions_sentence(lang: Lang, actions: &[Action], names: &Names) -> String {
    let phrase = |action: &Action| {
        let (key, mut args) = action_words(lang, action, None, names);
        args.push(("title", action_title(lang, action, names).into()));
        let own = text(lang, &key.replace("world.", "extra.")).or_else(|| text(lang, "extra.other"));
        fill(own.unwrap_or(key), &args)
    };
    let named = if actions.len() > EXTRA_NAMED_MAX { EXTRA_NAMED_MAX - 1 } else { actions.len() };
    let mut phrases: Vec<String> = actions[..named].iter().map(phrase).collect();
    if named < actions.len() {
        phrases.push(words::format(lang, "extra.more", &[("n", &(actions.len() - named).to_string())]));
    }
    words::format(lang, "extra.sentence", &[("actions", &listed(lang, &phrases))])
}

fn ended(lang: Lang, key: &str, ending: &str, args: &Args, names: &Names) -> String {
    capital_unless_name(fill(text(lang, &format!("{key}{ending}")).or_else(|| text(lang, key)).unwrap_or(key), args), names)
}

/// Describes a partition without saying who created it.
pub fn cut_label(lang: Lang, cut: &Cut, names: &Names) -> String {
    let (key, args) = cut_words(lang, cut, names);
    ended(lang, key, "", &args, names)
}

/// The numbers of an action or a request, as the placeholders `{0}` to `{7}`.
fn numbered(numbers: &[u64]) -> impl Iterator<Item = (&'static str, Arg)> {
    ["0", "1", "2", "3", "4", "5", "6", "7"].into_iter().zip(numbers.iter().map(|n| Arg::Number(*n)))
}

/// The names of the servers that an action numbers from 1: the first two as `{server0}` and `{server1}`, and all as `{servers}`.
fn numbered_servers(lang: Lang, numbers: &[u64], names: &Names) -> Args {
    let name = |number: &u64| match u16::try_from(*number) {
        Ok(number @ 1..) if number <= names.cluster.servers => node(lang, names.nodes, NodeId(number - 1)),
        _ => number.to_string(),
    };
    let all: Vec<String> = numbers.iter().map(name).collect();
    let first_two = ["server0", "server1"].into_iter().zip(all.iter().map(|name| name.as_str().into()));
    first_two.chain([("servers", listed(lang, &all).into())]).collect()
}

/// An operation as text: `put x 7`.
fn operation_words(lang: Lang, operation: &Operation, names: &Names) -> String {
    let typed = operation.args.iter().fold(format!("{} {}", operation.verb, operation.key), |typed, n| format!("{typed} {n}"));
    words::operations::request(lang, names.system, &typed)
}

/// A set of links: `S1 to S2`, `S1 and S2` in both directions, or `6 links`.
fn links(lang: Lang, links: &[(NodeId, NodeId)], names: &Names) -> Arg {
    let name = |id: NodeId| Arg::from(node(lang, names.nodes, id));
    let pair = |key: &str, a, b| fill(text(lang, key).unwrap_or(key), &[("from", name(a)), ("to", name(b))]);
    match links {
        [] => text(lang, "links.all").unwrap_or_default().into(),
        [(a, b)] => pair("links.one", *a, *b).into(),
        [(a, b), (c, d)] if (a, b) == (d, c) => pair("links.both", *a, *b).into(),
        many => words::format(lang, "links.many", &[("n", &many.len().to_string())]).into(),
    }
}

/// The links that a rule selects: `all links`, `links from S1 to S2, requests only`.
fn selected(lang: Lang, rule: &ChannelRule, names: &Names) -> Arg {
    let select = &rule.select;
    let group = |ids: &[NodeId]| Arg::from(nodes(lang, ids, names.nodes));
    let args = [("from", group(&select.from)), ("to", group(&select.to))];
    let key = match (select.from.is_empty(), select.to.is_empty()) {
        (true, true) => "links.all",
        (false, true) => "links.from",
        (true, false) => "links.to",
        (false, false) => "links.from-to",
    };
    let mut words = fill(text(lang, key).unwrap_or(key), &args);
    let only = match (select.kind.and_then(|kind| names.messages.get(kind as usize)), select.class) {
        (Some(kind), _) => Some(kind.name),
        (None, Some(Class::Request)) => text(lang, "links.requests"),
        (None, Some(Class::Reply)) => text(lang, "links.replies"),
        (None, Some(Class::OneWay)) => text(lang, "links.one-way-messages"),
        (None, None) => None,
    };
    if let Some(only) = only {
        words.push_str(&format!(" ({only})"));
    }
    words.into()
}

/// The faults that a rule sets: `30 % lost and 1 ms to 5 ms of delay`.
fn change(lang: Lang, rule: &ChannelRule) -> Arg {
    let set = &rule.set;
    let words = |key: &str, args: &[(&str, Arg)]| fill(text(lang, key).unwrap_or(key), args);
    let mut parts = Vec::new();
    if let Some((min, max)) = set.delay_us {
        parts.push(words::delay(lang, min, max));
    }
    for (key, ppm) in [("link.loss", set.loss_ppm), ("link.duplicate", set.duplicate_ppm), ("link.reorder", set.reorder_ppm)] {
        if let Some(ppm) = ppm {
            parts.push(words(key, &[("chance", per_cent(lang, ppm as u64).into())]));
        }
    }
    if let Some(us) = set.reorder_us_max {
        parts.push(words("link.reorder-most", &[("most", duration(lang, us).into())]));
    }
    listed(lang, &parts).into()
}
