//! Words a press by what it has changed. Its actions alone would mislead: to change a partition, the board heals it and cuts again.

use super::events::MomentWriter;
use super::{KeyMoment, MomentKind, Part, sentences};
use crate::board::{Board, Channels, Partition};
use crate::branches::presses::Presses;
use crate::run::OpenRun;
use netsplit_base::{NodeId, RunSide};
use netsplit_contract::inspect::NodeStatus;
use netsplit_contract::pair::part;
use netsplit_contract::run::Run;
use netsplit_shared_views::rows::RowContext;
use netsplit_shared_views::sentences::action_sentence;
use netsplit_sim::links::Link;
use netsplit_sim::plan::Action;
use netsplit_timeline::player::Player;
use netsplit_toolkit::topology::Topology;
use netsplit_toolkit::topology_of;
use netsplit_words::render::Arg;
use netsplit_words::{self as words, render};

/// The most changes of one press that get a sentence.
const TOLD_MAX: usize = 5;

/// What a press has done to one subject.
struct Change {
    instruction: String,
    part: Part,
    /// The key of the sentence that says what such a change means.
    meaning: Option<&'static str>,
}

/// What has happened to a process. A press is named after the first of these that it has.
#[derive(Clone, Copy, PartialEq)]
enum Fate {
    Crash,
    Pause,
    Resume,
    Restart,
    Wipe,
    /// It has refused to start from a damaged disk.
    Halt,
}

/// The actions of a press, and the run on both sides of them.
struct Effect<'a> {
    open: &'a OpenRun,
    actions: &'a [Action],
    before: Board<'a>,
    after: Board<'a>,
}

impl MomentWriter<'_> {
    /// The moment of a press; `None` if it has changed nothing. `explained` has the keys of the meanings that were already told.
    pub(crate) fn press_moment(
        &self,
        actions: &[Action],
        [before, after]: [&Player; 2],
        explained: &mut Vec<&'static str>,
    ) -> Option<KeyMoment> {
        let mut changes =
            match (Board::of(self.run, before.run(), RunSide::First), Board::of(self.run, after.run(), RunSide::First)) {
                (Some(before), Some(after)) => Effect { open: self.run, actions, before, after }.changes(),
                _ => actions.iter().map(|action| self.own_change(action, before.run())).collect(),
            };
        if changes.is_empty() {
            return None;
        }
        let mut instruction =
            Presses::of(self.run).joined_instructions(changes.iter().map(|change| change.instruction.clone()).collect());
        let mut parts = Vec::new();
        if changes.len() > 1 && self.run.board().fault_count(before.run()) > 1 && self.run.board().fault_count(after.run()) == 0 {
            instruction = words::word(self.run.lang(), "quick.repair").to_owned();
            let needs_order = changes.iter().any(|change| change.part.needs_order);
            parts.push(Part { needs_order, ..Part::titled(self.say("moment.repaired", &[]), &[], String::new()) });
        }
        let untold = changes.split_off(TOLD_MAX.min(changes.len()));
        let is_only = changes.len() == 1;
        parts.extend(changes.into_iter().map(|change| self.explain(change, is_only, explained)));
        if !untold.is_empty() {
            let more = words::format(self.run.lang(), "slides.more-changes", &[("n", &untold.len().to_string())]);
            let mut part = Part::of(String::new(), None, more);
            for change in untold.into_iter().filter(|change| change.part.needs_order) {
                part.needs_order = true;
                part.subject.extend(change.part.subject);
            }
            parts.push(part);
        }
        Some(KeyMoment {
            kind: MomentKind::Press { instruction, is_compound: false },
            run: self.run.focus(),
            parts,
            events: before.position()..after.position(),
            at_us: after.moment().at_us,
            shown: after.moment(),
        })
    }

    /// Takes back what a press says of the system's own faults, because its orders have not arrived.
    pub(crate) fn retell_as_ordered(&self, moment: &mut KeyMoment) {
        let mut nodes = Vec::new();
        for part in moment.parts.extract_if(.., |part| part.needs_order) {
            nodes.extend(part.subject);
        }
        nodes.dedup();
        if !nodes.is_empty() {
            // A part without a title only counts further changes, and stays last.
            let place = moment.parts.iter().take_while(|part| !part.title.is_empty()).count();
            let title = self.say("moment.ordered", &nodes);
            moment.parts.insert(place, Part::titled(title, &nodes, self.say("moment.ordered.detail", &nodes)));
        }
    }

    /// A text about a group of nodes.
    fn say(&self, key: &str, nodes: &[NodeId]) -> String {
        let RowContext { lang, names } = self.run.context_of(RunSide::First);
        let args = [("who", Arg::Words(render::nodes(*lang, nodes, names.nodes))), ("many", Arg::Number(nodes.len() as u64))];
        render::capital_unless_name(render::fill(words::word(*lang, key), &args), names)
    }

    /// Adds a change's meaning the first time, and whenever its title would stand alone.
    fn explain(&self, Change { mut part, meaning, .. }: Change, is_only: bool, explained: &mut Vec<&'static str>) -> Part {
        if let Some(key) = meaning
            && (!explained.contains(&key) || (is_only && part.detail.is_empty()))
        {
            // A system has its own sentence if the general ones about memory and disks miss its point.
            part.meaning = words::format(self.run.lang(), &words::own_key(self.run.row_context().names.system, key), &[]);
            explained.push(key);
        }
        part
    }

    /// A change in the words of its action. `whole` is the run before it.
    fn own_change(&self, action: &Action, whole: &dyn Run) -> Change {
        let (RowContext { lang, names }, worded) = self.run.labels().in_words_of(RunSide::First, action.clone());
        let before = action.node().and_then(|node| part(whole, RunSide::First).node_before(node));
        let sentence = action_sentence(*lang, &worded, false, before.as_ref(), names);
        let title = self.run.labels().action_title(action);
        Change { instruction: title.clone(), part: Part::of(title, action.node(), sentence), meaning: None }
    }
}

impl Effect<'_> {
    /// The most important change comes first.
    fn changes(&self) -> Vec<Change> {
        let mut changes = Vec::new();
        for fate in [Fate::Crash, Fate::Pause, Fate::Resume, Fate::Restart, Fate::Wipe, Fate::Halt] {
            changes.extend(self.process_change(fate));
        }
        if self.actions.iter().any(|action| matches!(action, Action::Cut(_) | Action::Heal(_))) {
            changes.extend(self.cut_changes());
        }
        changes.extend(self.flow_change());
        changes.extend(self.channel_change());
        let reset = self.reset_clocks();
        if !reset.is_empty() {
            changes.push(self.change("moment.clock-reset", &reset, String::new()));
        }
        for action in self.actions {
            if self.needs_own_words(action, &reset) {
                changes.push(self.order_change(action).unwrap_or_else(|| self.own(action)));
            }
        }
        changes
    }

    fn needs_own_words(&self, action: &Action, reset_clocks: &[NodeId]) -> bool {
        match action {
            Action::Crash(_) | Action::Restart { .. } | Action::Pause(_) | Action::Resume(_) => false,
            Action::Cut(_) | Action::Heal(_) | Action::Release(_) | Action::Channel(_) | Action::ResetChannels => false,
            // A heal renews the holds that it ends. With a pause, a hold only stands for a message that is not sent yet.
            Action::Hold(_) => !self.actions.iter().any(|other| matches!(other, Action::Heal(_) | Action::Pause(_))),
            Action::Request { .. } => !self.is_request_before_pause(action),
            Action::Clock { node, .. } => !reset_clocks.contains(node),
            // Messages that are lost with a fault need no sentence.
            _ => action.emptied_link().is_none() || *action == self.actions[0],
        }
    }

    fn is_request_before_pause(&self, action: &Action) -> bool {
        matches!(action, Action::Request { client, .. } if self.fate_of(*client) == Some(Fate::Pause))
    }

    fn fate_of(&self, node: NodeId) -> Option<Fate> {
        let before = self.before.spec.run.status(node)?;
        let after = self.after.spec.run.status(node)?;
        let emptied = self.actions.iter().rev().find_map(|action| match action {
            Action::Restart { node: restarted, empty } if *restarted == node => Some(*empty),
            _ => None,
        });
        match (after, emptied) {
            (NodeStatus::Halted, Some(_)) => Some(Fate::Halt),
            (NodeStatus::Crashed, _) if before != after => Some(Fate::Crash),
            (NodeStatus::Paused, _) if before != after => Some(Fate::Pause),
            (NodeStatus::Running, Some(true)) => Some(Fate::Wipe),
            (NodeStatus::Running, Some(false)) => Some(Fate::Restart),
            (NodeStatus::Running, None) if before == NodeStatus::Paused => Some(Fate::Resume),
            _ => None,
        }
    }

    /// Such as `S3 and S4 crash`.
    fn process_change(&self, fate: Fate) -> Option<Change> {
        let nodes = Vec::from_iter(self.after.all_nodes().filter(|node| self.fate_of(*node) == Some(fate)));
        let node = *nodes.first()?;
        let (key, meaning, action) = match fate {
            Fate::Crash => ("moment.crash", Some("slides.crash"), Some(Action::Crash(node))),
            Fate::Pause => ("moment.pause", Some("slides.pause"), Some(Action::Pause(node))),
            Fate::Resume => ("moment.resume", Some("slides.resume"), None),
            Fate::Restart => ("moment.restart", Some("slides.restart"), None),
            Fate::Wipe => ("moment.wipe", None, Some(Action::Restart { node, empty: true })),
            Fate::Halt => ("moment.halt", None, None),
        };
        let mut change = Change { meaning, ..self.change(key, &nodes, String::new()) };
        // The action's own sentence may add the node's role, and the fate of its last write.
        if let Some(own) = action.filter(|_| nodes.len() == 1).map(|action| self.own(&action).part)
            && own.sentence != change.part.sentence
        {
            change.part = Part { title: change.part.title, ..own };
        }
        if let Some(request) = self.actions.iter().find(|action| fate == Fate::Pause && self.is_request_before_pause(action)) {
            let sentence = sentences([&self.own(request).part.sentence, &change.part.sentence]);
            change.part = Part { detail: sentence.clone(), sentence, ..change.part };
        }
        Some(change)
    }

    fn cut_changes(&self) -> Vec<Change> {
        let before = Partition::of(&self.before);
        let after = Partition::of(&self.after);
        if !before.has_sides_of(&after) {
            return Vec::from_iter(self.partition_change(&before, &after));
        }
        let mut changes = Vec::new();
        for switch in &self.after.spec.link_switches {
            let is_cut = after.cuts_individually(&switch.links);
            if is_cut != before.cuts_individually(&switch.links) {
                changes.push(self.switch_change(switch.label, is_cut, switch.node));
            }
        }
        if !changes.is_empty() {
            return changes;
        }
        let [links_before, links_after] = [&self.before, &self.after].map(|board| &board.spec.kernel.links);
        let healed = Vec::from_iter(links_before.all_cut().filter(|link| !links_after.is_cut(*link)));
        if !healed.is_empty() {
            changes.push(self.own(&Action::Heal(healed)));
        }
        if links_after.all_cut().any(|link| !links_before.is_cut(link)) {
            changes.extend(self.last_cut());
        }
        changes
    }

    /// The sides have changed.
    fn partition_change(&self, before: &Partition<'_>, after: &Partition<'_>) -> Option<Change> {
        let nodes = || self.after.all_nodes();
        let left = Vec::from_iter(nodes().filter(|node| after.is_cut_off(*node) && !before.is_cut_off(*node)));
        let back = Vec::from_iter(nodes().filter(|node| before.is_cut_off(*node) && !after.is_cut_off(*node)));
        let others = Vec::from_iter(nodes().filter(|node| before.is_cut_off(*node) && after.is_cut_off(*node)));
        if self.after.spec.kernel.links.cuts().is_empty() {
            let change = self.change("moment.heal", &back, MomentWriter::of(self.open).say("moment.heal.detail", &back));
            return Some(Change { meaning: Some("slides.heal"), ..change });
        }
        if left.is_empty() && !back.is_empty() {
            let remains = if others.is_empty() { "moment.links-stay-cut" } else { "moment.stay-cut-off" };
            let key = if self.are_in_majority(&back, after) { "moment.rejoin" } else { "moment.reconnect" };
            return Some(Change {
                meaning: Some("slides.heal"),
                ..self.change(key, &back, MomentWriter::of(self.open).say(remains, &others))
            });
        }
        let change = if back.is_empty() && !left.is_empty() && after.has_two_sides() {
            let detail = if others.is_empty() { String::new() } else { after.sentence() };
            self.change("moment.cut-off", &left, detail)
        } else {
            let change = self.change("moment.split", &[], String::new());
            let instruction = self.last_cut().map_or(change.instruction, |cut| cut.instruction);
            Change { instruction, part: Part::of(change.part.title, None, after.sentence()), meaning: None }
        };
        Some(Change { meaning: Some("slides.cut"), ..change })
    }

    fn last_cut(&self) -> Option<Change> {
        Some(self.own(self.actions.iter().rfind(|action| matches!(action, Action::Cut(_)))?))
    }

    /// Whether these nodes are running servers among equals, and most of those run on their side.
    fn are_in_majority(&self, nodes: &[NodeId], partition: &Partition<'_>) -> bool {
        let topology = topology_of(self.after.spec.run);
        let Some(servers) = topology.groups.iter().find(|group| group.key == Topology::SERVERS) else { return false };
        let runs = |node: &NodeId| self.after.spec.run.status(*node) == Some(NodeStatus::Running);
        // A server that completes a majority has not rejoined one.
        let others = servers.nodes.iter().filter(|node| runs(node) && !partition.is_cut_off(**node) && !nodes.contains(node));
        nodes.iter().all(|node| servers.nodes.contains(node) && runs(node)) && 2 * others.count() > servers.nodes.len()
    }

    /// Held and stalled messages move again. Those of a paused process are a part of its resuming.
    fn flow_change(&self) -> Option<Change> {
        let [before, after] = [&self.before, &self.after].map(|board| board.spec.kernel);
        let stalled = after.links.stalled_count(after.now_us());
        if stalled < before.links.stalled_count(before.now_us()) {
            return Some(if stalled == 0 { self.change("moment.flow", &[], String::new()) } else { self.own(&self.actions[0]) });
        }
        let is_released = |link: &Link| !after.links.is_held(*link) && self.fate_of(link.0) != Some(Fate::Resume);
        let released = Vec::from_iter(before.links.all_held().filter(is_released));
        if released.is_empty() { None } else { Some(self.own(&Action::Release(released))) }
    }

    /// No action removes a single rule, so the board removes all and adds the others again.
    fn channel_change(&self) -> Option<Change> {
        let own =
            Vec::from_iter(self.actions.iter().filter(|action| matches!(action, Action::Channel(_) | Action::ResetChannels)));
        let last = own.last()?;
        let remaining = Channels::of(&self.after).faults();
        if remaining.is_empty() && !Channels::of(&self.before).faults().is_empty() {
            return Some(self.change("moment.links-normal", &[], String::new()));
        }
        if own.len() == 1 {
            return Some(self.own(last));
        }
        Some(self.change("moment.links-change", &[], sentences(remaining.iter().map(|fault| &fault.text))))
    }

    fn reset_clocks(&self) -> Vec<NodeId> {
        let is_set =
            |node: &NodeId| self.actions.iter().any(|action| matches!(action, Action::Clock { node: own, .. } if own == node));
        let is_right = |node: &NodeId| self.before.clock_fault(*node).is_some() && self.after.clock_fault(*node).is_none();
        self.after.all_nodes().filter(is_set).filter(is_right).collect()
    }

    /// The change of a request that flips one of the system's own switches.
    fn order_change(&self, action: &Action) -> Option<Change> {
        let fault = self.before.spec.own_faults.iter().find(|fault| fault.is_flipped_by(action))?;
        let mut change = match fault.label {
            Some(label) => self.switch_change(label, fault.active.is_none(), fault.node),
            None => self.own(action),
        };
        change.part.needs_order = true;
        Some(change)
    }

    fn switch_change(&self, label: &str, is_on: bool, node: NodeId) -> Change {
        let key = format!("{label}.{}", if is_on { "begins" } else { "ends" });
        self.change(&key, &[node], MomentWriter::of(self.open).say(&format!("{key}.detail"), &[node]))
    }

    /// A change whose title has this key. The key of its instruction adds `.do`.
    fn change(&self, key: &str, nodes: &[NodeId], detail: String) -> Change {
        let part = Part::titled(MomentWriter::of(self.open).say(key, nodes), nodes, detail);
        Change { instruction: MomentWriter::of(self.open).say(&format!("{key}.do"), nodes), part, meaning: None }
    }

    fn own(&self, action: &Action) -> Change {
        MomentWriter::of(self.open).own_change(action, self.before.spec.run)
    }
}
