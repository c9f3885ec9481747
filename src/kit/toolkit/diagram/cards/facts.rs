//! What a card says about a node, or about a stack of nodes.

use super::Complete;
use crate::ViewInput;
use crate::service::{Answer, Answers};
use crate::topology::Group;
use netsplit_base::NodeId;
use netsplit_contract::inspect::{FieldValue, Fill, NodeStatus, NodeView};
use netsplit_contract::stored::Item;
use netsplit_drawing::emblem::Emblem;
use netsplit_drawing::scene::Role;
use netsplit_drawing::text::joined;
use netsplit_drawing::value::ValueState;
use netsplit_words as words;

/// The contents of a card. Without room, the last values and lines are left out.
#[derive(Default)]
pub struct NodeCard {
    pub(super) name: String,
    pub(super) emblem: Option<Emblem>,
    pub values: Vec<CardValue>,
    /// The node's status, speed and clock, unless they are as usual.
    pub(super) faults: Vec<Line>,
    /// A client's request and its outcome.
    pub request: Vec<Line>,
    /// The same for a card with a single line.
    pub(super) brief_request: Option<Line>,
    pub(super) lines: Vec<Line>,
    /// The color of the node's heavy outline, for a node that leads or is busy.
    pub accent: Option<Role>,
    /// Whether it has a padlock.
    pub is_locked: bool,
    /// Whether its messages always carry their kind, even if they are many or routine.
    pub spells_messages: bool,
    /// The node that it sends its requests to. Their line is heavy.
    pub uses: Option<NodeId>,
}

/// A large value on a card.
pub struct CardValue {
    pub(crate) text: String,
    pub(crate) hue: Role,
    pub(crate) state: ValueState,
    /// Its text with its state, for screen readers.
    spoken: String,
}

pub struct Line {
    /// Longest first.
    pub(super) wordings: Vec<String>,
    pub(super) role: Role,
}

impl CardValue {
    pub fn new(text: String, hue: Role, state: ValueState) -> CardValue {
        CardValue { spoken: text.clone(), text, hue, state }
    }

    pub(super) fn as_line(&self) -> Line {
        Line { wordings: vec![self.spoken.clone()], role: self.hue }
    }

    fn of_item(view_input: &ViewInput<'_>, item: &Item, hue: Role) -> CardValue {
        let lang = view_input.options.lang;
        let key = words::field_value(lang, &item.key, &view_input.names);
        let values = joined(item.values.iter().map(|value| words::field_value(lang, value, &view_input.names)), " | ");
        let is_phrase = matches!(item.key, FieldValue::Word(_));
        let text = joined([key, values], if is_phrase { " " } else { " = " });
        let state = match item {
            Item { deleted: true, .. } => ValueState::Replaced,
            Item { pending: true, .. } => ValueState::Uncommitted,
            _ => ValueState::Followed,
        };
        let spoken = if is_phrase { text.clone() } else { words::stage::item(lang, item, &view_input.names) };
        CardValue { text, hue, state, spoken }
    }
}

impl NodeCard {
    pub(super) fn of_node(view_input: &ViewInput<'_>, node: &NodeView, complete: Complete) -> NodeCard {
        let mut card =
            NodeCard { name: words::node_name(view_input.options.lang, node.id, view_input.names.nodes), ..NodeCard::default() };
        card.emblem = Emblem::of(node);
        let plain = NodeView { status: view_input.actors().status(node), fields: Vec::new(), votes: Vec::new(), ..node.clone() };
        for remark in words::node_remarks(view_input.options.lang, &plain, &view_input.names) {
            card.faults.push(Line { wordings: vec![remark], role: Role::Ink });
        }
        if node.client {
            card.add_request(view_input, node.id);
        }
        complete(view_input, node, &mut card);
        if node.client && view_input.options.is_playground && card.values.is_empty() {
            card.show_answer(view_input, node.id);
        }
        // A crashed process does nothing, and only a server's data remains.
        if node.status == NodeStatus::Crashed {
            let values = if node.client { Vec::new() } else { card.values };
            return NodeCard { name: card.name, emblem: card.emblem, faults: card.faults, values, ..NodeCard::default() };
        }
        card
    }

    /// Counts the members, and those of them that are down, paused or busy.
    pub(super) fn of_stack(view_input: &ViewInput<'_>, group: &Group, members: &[&NodeView]) -> NodeCard {
        let lang = view_input.options.lang;
        let mut card = NodeCard { name: format!("{} ({})", words::word(lang, group.key), members.len()), ..NodeCard::default() };
        card.emblem = members.iter().all(|node| node.client).then_some(Emblem::Person);
        let mut faults = Vec::new();
        let mut roles = Vec::new();
        for node in members {
            match view_input.actors().status(node) {
                NodeStatus::Running if matches!(node.role.fill, Fill::Outline | Fill::Diamond) => {}
                NodeStatus::Running => roles.push(words::word(lang, node.role.key)),
                status => faults.push(words::status(lang, status)),
            }
        }
        card.say_tally(faults);
        card.say_tally(roles);
        card
    }

    /// Adds a line with the count of each state. Their order is alphabetical, so that they stay in place during playback.
    fn say_tally(&mut self, mut states: Vec<&str>) {
        while let Some(state) = states.iter().copied().min() {
            let before = states.len();
            states.retain(|other| *other != state);
            self.say(Role::Ink, format!("{state}: {}", before - states.len()));
        }
    }

    pub fn say(&mut self, role: Role, text: String) {
        self.lines.push(Line { wordings: vec![text], role });
    }

    /// Adds a line with a number, unless that is zero.
    pub fn say_count(&mut self, view_input: &ViewInput<'_>, key: &str, n: i64) {
        if n != 0 {
            self.say(Role::Ink, words::format(view_input.options.lang, key, &[("n", &n.to_string())]));
        }
    }

    pub fn show_items(&mut self, view_input: &ViewInput<'_>, items: &[Item], hue: Role) {
        self.values.extend(items.iter().map(|item| CardValue::of_item(view_input, item, hue)));
    }

    /// Marks the place of the values, if there are none.
    pub fn show_gap(&mut self, view_input: &ViewInput<'_>) {
        if self.values.is_empty() {
            let text = words::word(view_input.options.lang, "card.no-value").to_owned();
            self.values.push(CardValue::new(text, Role::Muted, ValueState::Missing));
        }
    }

    /// A client's open request, or else its last one with the result.
    fn add_request(&mut self, view_input: &ViewInput<'_>, client: NodeId) {
        let lang = view_input.options.lang;
        let operations = view_input.run.latest_operations(client);
        let open = operations.iter().find(|operation| operation.returned_us.is_none());
        let Some(operation) = open.or(operations.last()) else {
            return self.say(Role::Muted, words::word(lang, "card.no-request").to_owned());
        };
        let request = words::operations::request(lang, view_input.names.system, &operation.request);
        let outcome = words::stage::bare_outcome(lang, view_input.run, operation);
        let mut wordings = Vec::new();
        let waited_us = (view_input.now_us as u64).saturating_sub(operation.invoked_us);
        if open.is_some() && waited_us >= 100_000 {
            let time = words::stage::running_time(lang, waited_us);
            wordings.push(words::format(lang, "result.for", &[("result", &outcome), ("time", &time)]));
        }
        self.brief_request = Some(Line { wordings: vec![format!("{request}: {outcome}"), outcome.clone()], role: Role::Ink });
        wordings.push(outcome);
        self.request = vec![Line { wordings: vec![request], role: Role::Ink }, Line { wordings, role: Role::Muted }];
    }

    /// Makes what a playground's client gets its large value, above the request.
    fn show_answer(&mut self, view_input: &ViewInput<'_>, client: NodeId) {
        let answers = Answers { run: view_input.run, actors: view_input.actors(), attention: view_input.past.attention() };
        let Some(Answer { result, request, remark, role, .. }) = answers.of(client, None) else { return };
        let state = if role == Role::Muted { ValueState::Context } else { ValueState::Followed };
        self.values.push(CardValue::new(result, role, state));
        self.brief_request = Some(Line { wordings: vec![request.clone()], role: Role::Ink });
        self.request =
            vec![Line { wordings: vec![request], role: Role::Ink }, Line { wordings: vec![remark], role: Role::Muted }];
    }

    /// The values and lines for screen readers. The node's own label has its faults.
    pub(super) fn spoken(&self) -> String {
        let values = self.values.iter().map(|value| &value.spoken);
        joined(values.chain(self.request.iter().chain(&self.lines).map(|line| &line.wordings[0])), ", ")
    }
}

/// The number in one of a node's fields, or 0 if it has no such field.
pub fn count(node: &NodeView, key: &str) -> i64 {
    match node.fields.iter().find(|field| field.key == key).map(|field| &field.value) {
        Some(FieldValue::Int(n)) => *n,
        _ => 0,
    }
}
