//! The clients, each as a tile with its latest request and the outcome.

use super::cards;
use super::story::Story;
use crate::byzantine::checks::property;
use crate::byzantine::core::node::NodeKind;
use crate::byzantine::core::request::{Reply, RequestId};
use crate::byzantine::core::signature::Digest;
use crate::byzantine::show;
use crate::views::frame::{Frame, hue_of, name_of};
use netsplit_base::NodeId;
use netsplit_contract::inspect::OperationView;
use netsplit_drawing::chip::{Chip, Fill, LETTERED};
use netsplit_drawing::emblem::{Emblem, NAME_INDENT};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::{Label, fitting};
use netsplit_drawing::scene::{Anchor, Dash, Role};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_replicated::kv::KvResult;
use netsplit_words as words;

pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, heading: Area, tiles: &[Area]) {
    if heading.height > 0.0 && !tiles.is_empty() {
        let label = Label::new(frame.word("requests"), 13.0, Role::Muted).within(heading.width - 4.0);
        sheet.write(&label, Point::new(heading.left + 3.0, heading.middle().y), Anchor::Start);
    }
    for (client, tile) in (0..).zip(tiles) {
        let node = NodeId(frame.config.group.replicas + client);
        let (object, operation) = (Selectable::Node(node), frame.run.latest_operations(node).pop());
        let plain = if is_deceived(frame, operation.as_ref()) { (Role::Violated, 2.0) } else { (Role::Line, 0.7) };
        let (role, width) = frame.actors.highlight(|| object.id()).unwrap_or(plain);
        let outline = rounded(*tile, 6.0).stroked(role, width, if frame.is_down(node) { Dash::Dashed } else { Dash::Solid });
        sheet.push(frame.actors.named(outline, object, || {
            let label = words::node_label(frame.options.lang, &frame.nodes[node.index()], &frame.actors.names);
            let text = |it: &OperationView| words::operations::request(frame.lang(), "pbft", &it.request);
            let request = operation.iter().map(|it| format!(". {}: {}", show::label(RequestId { client, n: it.n }), text(it)));
            request.fold(label, |all, request| all + &request) + ". " + &remarks(frame, story, node, operation.as_ref())[0]
        }));
        draw_content(sheet, frame, story, node, operation.as_ref(), *tile);
        sheet.reserve(*tile);
    }
}

fn draw_content(
    sheet: &mut Sheet,
    frame: &Frame<'_>,
    story: &Story<'_>,
    node: NodeId,
    operation: Option<&OperationView>,
    tile: Area,
) {
    let (y, margin) = (tile.middle().y, (tile.height * 0.16).min(8.0));
    let (mut left, right) = (tile.left + margin, tile.right() - margin - 2.0);
    if let Some(operation) = operation {
        let id = RequestId { client: node.0 - frame.config.group.replicas, n: operation.n };
        let request = Digest::of_request(Some(id));
        let is_held = operation.returned_us.is_some()
            || holds(frame, frame.config.primary(story.view), id)
            || holds(frame, story.speaker, id);
        let fill = if is_held { Fill::Solid(hue_of(request)) } else { Fill::Hollow(hue_of(request)) };
        let chip = Chip::new(name_of(request), fill, (tile.height - 2.0 * margin).clamp(LETTERED, 26.0));
        if tile.width < 90.0 || tile.height < LETTERED + 2.0 {
            sheet.span(tile.inset(1.5), fill, &[&chip.text]);
            return;
        }
        left = chip.draw(sheet, Point::new(left, y), Anchor::Start).right() + 7.0;
        let text = Label::new(cards::operation(frame, request), (tile.height * 0.5).floor().min(14.0), Role::Ink);
        // A second line leaves room for the outcome.
        let text = if tile.height >= 40.0 && tile.width < 240.0 { text.flowed(64.0) } else { text }.within(right - left);
        sheet.write(&text, Point::new(left, y), Anchor::Start);
        left += text.width() + 10.0;
    }
    let name = frame.name(node);
    let role = if operation.is_some_and(|it| it.returned_us.is_some()) { Role::Ink } else { Role::Muted };
    let remarks = remarks(frame, story, node, operation);
    let two_lines = remarks.iter().map(|text| Label::new(&name, 12.0, Role::Muted).line(text, 12.0, role));
    let one_line =
        remarks.iter().map(|text| format!("{name}: {text}")).chain(remarks.iter().filter(|_| operation.is_some()).cloned());
    let latency = operation
        .filter(|_| !frame.is_down(node) && !is_deceived(frame, operation))
        .and_then(|it| Some(frame.duration(it.returned_us? - it.invoked_us)));
    let size = if right - left < 80.0 { 15.0 } else { 18.0 };
    let timed = latency.iter().flat_map(|latency| {
        let results = [format!("{name}: {}", remarks[0]), remarks[0].clone(), String::new()];
        results.map(|it| {
            Label::new(frame.say("after", &[("result", &it)]).trim_start(), 12.0, role).line(latency, size, role).bold()
        })
    });
    let labels = timed.chain(two_lines).chain(one_line.chain([name.clone()]).map(|text| Label::new(text, 12.0, role)));
    if let Some(label) = fitting(labels, right - left, tile.height) {
        sheet.write(&label, Point::new(right, y), Anchor::End);
        if right - left - label.width() >= NAME_INDENT {
            sheet.emblem(Emblem::Person, Point::new(right - label.width() - NAME_INDENT / 2.0, y), 6.0, Role::Muted);
        }
    }
}

/// Whether an operation's result is the evidence of a false reply.
fn is_deceived(frame: &Frame<'_>, operation: Option<&OperationView>) -> bool {
    let Some(operation) = operation.filter(|it| it.returned_us.is_some() && frame.run.violation_count() > 0) else {
        return false;
    };
    let evidence = frame.run.verdicts().into_iter().find(|it| it.property == property::TrueReplies).and_then(|it| it.evidence);
    evidence.is_some_and(|it| Some(it.at_us) == operation.returned_us && it.nodes.contains(&operation.client))
}

/// Whether a replica has received a request. A traitor's two faces count as one replica.
fn holds(frame: &Frame<'_>, replica: NodeId, id: RequestId) -> bool {
    let mut services = frame.world.faces(replica).filter_map(|face| Some(&face.replica()?.service));
    services.any(|service| service.pending.iter().any(|request| request.id() == id) || service.state.recent.contains(&id))
}

/// The wordings of a client's state, longest first.
fn remarks(frame: &Frame<'_>, story: &Story<'_>, node: NodeId, operation: Option<&OperationView>) -> Vec<String> {
    let lang = frame.options.lang;
    let mut texts = match (&frame.world.core(node).kind, operation) {
        _ if frame.is_down(node) => vec![words::status(lang, frame.nodes[node.index()].status).to_owned()],
        (NodeKind::Client(client), _) if !client.replies.is_empty() => replies(frame, &client.replies),
        (_, Some(it)) if is_deceived(frame, operation) => {
            let result = words::stage::outcome(lang, frame.run, it);
            vec![frame.say("false-result", &[("result", &result)]), result]
        }
        (_, Some(operation)) => vec![words::stage::outcome(lang, frame.run, operation)],
        (_, None) => vec![frame.word("no-request")],
    };
    if let Some(audience) = frame.second_audience(story.speaker) {
        let face = frame.numbered("face", 1 + u64::from(audience.contains(&node)));
        texts.insert(0, format!("{face}, {}", texts[0]));
    }
    texts
}

/// The count of equal replies, first with the replies themselves.
fn replies(frame: &Frame<'_>, replies: &[(NodeId, Reply)]) -> Vec<String> {
    let equal = replies.iter().map(|(_, one)| replies.iter().filter(|(_, other)| other.result == one.result).count()).max();
    let needed = frame.config.rules.replies_needed(frame.config.group.tolerated.into());
    let (n, all) = (equal.unwrap_or(0).to_string(), needed.to_string());
    let [long, short] = ["replies", "count"].map(|key| frame.say(key, &[("n", &n), ("all", &all)]));
    let each = |(from, reply): &(NodeId, Reply)| format!("{}: {}", frame.name(*from), show::reply_claim(reply).label);
    let has_values = replies.iter().any(|(_, reply)| matches!(reply.result, KvResult::Value(Some(_))));
    let listed = (has_values && replies.len() <= 3)
        .then(|| format!("{} ({short})", replies.iter().map(each).collect::<Vec<_>>().join(", ")));
    listed.into_iter().chain([long, short]).collect()
}
