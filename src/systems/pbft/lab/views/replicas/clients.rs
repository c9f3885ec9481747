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

/// A client and its latest request.
struct Client {
    node: NodeId,
    operation: Option<OperationView>,
    /// Whether it has accepted a false reply.
    is_deceived: bool,
    /// The wordings of its state, longest first.
    remarks: Vec<String>,
}

pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, heading: Area, tiles: &[Area]) {
    if heading.height > 0.0 && !tiles.is_empty() {
        let label = Label::new(frame.word("requests"), 13.0, Role::Muted).within(heading.width - 4.0);
        sheet.write(&label, Point::new(heading.left + 3.0, heading.middle().y), Anchor::Start);
    }
    for (index, &tile) in (0..).zip(tiles) {
        let client = Client::new(frame, story, NodeId(frame.config.group.replicas + index));
        client.draw_outline(sheet, frame, tile);
        client.draw_content(sheet, frame, story, tile);
        sheet.reserve(tile);
    }
}

impl Client {
    fn new(frame: &Frame<'_>, story: &Story<'_>, node: NodeId) -> Client {
        let operation = frame.run.latest_operations(node).pop();
        let is_deceived = operation.as_ref().is_some_and(|operation| has_false_result(frame, operation));
        let mut client = Client { node, operation, is_deceived, remarks: Vec::new() };
        client.remarks = client.states(frame);
        if let Some(audience) = frame.second_audience(story.speaker) {
            let face = frame.numbered("face", 1 + u64::from(audience.contains(&node)));
            client.remarks.insert(0, format!("{face}, {}", client.remarks[0]));
        }
        client
    }

    /// The wordings of its state, longest first.
    fn states(&self, frame: &Frame<'_>) -> Vec<String> {
        if frame.is_down(self.node) {
            return vec![words::status(frame.lang(), frame.nodes[self.node.index()].status).to_owned()];
        }
        if let NodeKind::Client(core) = &frame.world.core(self.node).kind
            && !core.replies.is_empty()
        {
            return count_replies(frame, &core.replies);
        }
        let Some(operation) = &self.operation else { return vec![frame.word("no-request")] };
        let result = words::stage::outcome(frame.lang(), frame.run, operation);
        if self.is_deceived {
            return vec![frame.say("false-result", &[("result", &result)]), result];
        }
        vec![result]
    }

    fn request_id(&self, frame: &Frame<'_>, operation: &OperationView) -> RequestId {
        RequestId { client: self.node.0 - frame.config.group.replicas, n: operation.n }
    }

    /// The time that its request took, if that has ended.
    fn latency_us(&self) -> Option<u64> {
        let operation = self.operation.as_ref()?;
        Some(operation.returned_us? - operation.invoked_us)
    }

    fn draw_outline(&self, sheet: &mut Sheet, frame: &Frame<'_>, tile: Area) {
        let object = Selectable::Node(self.node);
        let plain = if self.is_deceived { (Role::Violated, 2.0) } else { (Role::Line, 0.7) };
        let (role, width) = frame.actors.highlight(|| object.id()).unwrap_or(plain);
        let dash = if frame.is_down(self.node) { Dash::Dashed } else { Dash::Solid };
        let outline = rounded(tile, 6.0).stroked(role, width, dash);
        sheet.push(frame.actors.named(outline, object, || self.describe(frame)));
    }

    /// The tile for screen readers.
    fn describe(&self, frame: &Frame<'_>) -> String {
        let mut text = words::node_label(frame.lang(), &frame.nodes[self.node.index()], &frame.actors.names);
        if let Some(operation) = &self.operation {
            let name = show::label(self.request_id(frame, operation));
            let request = words::operations::request(frame.lang(), "pbft", &operation.request);
            text = format!("{text}. {name}: {request}");
        }
        format!("{text}. {}", self.remarks[0])
    }

    /// Draws the request on the left, and the outcome on the right. A small tile has only the request's chip.
    fn draw_content(&self, sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, tile: Area) {
        let y = tile.middle().y;
        let margin = (tile.height * 0.16).min(8.0);
        let right = tile.right() - margin - 2.0;
        let mut left = tile.left + margin;
        if let Some(operation) = &self.operation {
            let id = self.request_id(frame, operation);
            let request = Digest::of_request(Some(id));
            let has_arrived = operation.returned_us.is_some()
                || holds(frame, frame.config.primary(story.view), id)
                || holds(frame, story.speaker, id);
            let fill = if has_arrived { Fill::Solid(hue_of(request)) } else { Fill::Hollow(hue_of(request)) };
            let chip = Chip::new(name_of(request), fill, (tile.height - 2.0 * margin).clamp(LETTERED, 26.0));
            if tile.width < 90.0 || tile.height < LETTERED + 2.0 {
                sheet.span(tile.inset(1.5), fill, &[&chip.text]);
                return;
            }
            left = chip.draw(sheet, Point::new(left, y), Anchor::Start).right() + 7.0;
            let label = request_label(frame, request, tile).within(right - left);
            sheet.write(&label, Point::new(left, y), Anchor::Start);
            left += label.width() + 10.0;
        }
        let room = right - left;
        let Some(label) = fitting(self.outcome_labels(frame, room), room, tile.height) else { return };
        sheet.write(&label, Point::new(right, y), Anchor::End);
        if room - label.width() >= NAME_INDENT {
            sheet.emblem(Emblem::Person, Point::new(right - label.width() - NAME_INDENT / 2.0, y), 6.0, Role::Muted);
        }
    }

    /// The labels of the outcome, best first: with its latency, on two lines, on one line, and at last only the client's name.
    fn outcome_labels(&self, frame: &Frame<'_>, room: f64) -> Vec<Label> {
        let name = frame.name(self.node);
        let role = if self.latency_us().is_some() { Role::Ink } else { Role::Muted };
        let mut labels = Vec::new();
        if let Some(latency_us) = self.latency_us()
            && !frame.is_down(self.node)
            && !self.is_deceived
        {
            let size = if room < 80.0 { 15.0 } else { 18.0 };
            let named = format!("{name}: {}", self.remarks[0]);
            for result in [named.as_str(), &self.remarks[0], ""] {
                let text = frame.say("after", &[("result", result)]);
                labels.push(Label::new(text.trim_start(), 12.0, role).line(frame.duration(latency_us), size, role).bold());
            }
        }
        for remark in &self.remarks {
            labels.push(Label::new(&name, 12.0, Role::Muted).line(remark, 12.0, role));
        }
        for remark in &self.remarks {
            labels.push(Label::new(format!("{name}: {remark}"), 12.0, role));
        }
        if self.operation.is_some() {
            for remark in &self.remarks {
                labels.push(Label::new(remark, 12.0, role));
            }
        }
        labels.push(Label::new(name, 12.0, role));
        labels
    }
}

/// What a request asks for. In a narrow tile, a second line leaves room for the outcome.
fn request_label(frame: &Frame<'_>, request: Digest, tile: Area) -> Label {
    let label = Label::new(cards::operation(frame, request), (tile.height * 0.5).floor().min(14.0), Role::Ink);
    if tile.height >= 40.0 && tile.width < 240.0 { label.flowed(64.0) } else { label }
}

/// Whether an operation's result is the evidence of a false reply.
fn has_false_result(frame: &Frame<'_>, operation: &OperationView) -> bool {
    let Some(returned_us) = operation.returned_us else { return false };
    if frame.run.violation_count() == 0 {
        return false;
    }
    let verdicts = frame.run.verdicts();
    let Some(verdict) = verdicts.iter().find(|verdict| verdict.property == property::TrueReplies) else { return false };
    let Some(evidence) = &verdict.evidence else { return false };
    evidence.at_us == returned_us && evidence.nodes.contains(&operation.client)
}

/// Whether a replica has received a request. A traitor's two faces count as one replica.
fn holds(frame: &Frame<'_>, replica: NodeId, id: RequestId) -> bool {
    for face in frame.world.faces(replica) {
        let Some(replica) = face.replica() else { continue };
        let is_pending = replica.service.pending.iter().any(|request| request.id() == id);
        if is_pending || replica.service.state.recent.contains(&id) {
            return true;
        }
    }
    false
}

/// The wordings of the count of equal replies, longest first. A few replies with values are also listed.
fn count_replies(frame: &Frame<'_>, replies: &[(NodeId, Reply)]) -> Vec<String> {
    const LISTED_MAX: usize = 3;
    let mut most_equal = 0;
    for (_, one) in replies {
        let equal = replies.iter().filter(|(_, other)| other.result == one.result).count();
        most_equal = most_equal.max(equal);
    }
    let n = most_equal.to_string();
    let needed = frame.config.rules.replies_needed(frame.config.group.tolerated.into()).to_string();
    let long = frame.say("replies", &[("n", &n), ("all", &needed)]);
    let short = frame.say("count", &[("n", &n), ("all", &needed)]);

    let has_values = replies.iter().any(|(_, reply)| matches!(reply.result, KvResult::Value(Some(_))));
    if !has_values || replies.len() > LISTED_MAX {
        return vec![long, short];
    }
    let mut listed = Vec::new();
    for (from, reply) in replies {
        listed.push(format!("{}: {}", frame.name(*from), show::reply_claim(reply).label));
    }
    vec![format!("{} ({short})", listed.join(", ")), long, short]
}
