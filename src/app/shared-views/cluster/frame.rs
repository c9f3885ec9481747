//! State shared by all parts of one cluster picture, computed once.

use super::votes::Election;
use super::{ClusterInput, DIMMED, FEW, inscription};
use netsplit_base::NodeId;
use netsplit_contract::byzantine::TraitorView;
use netsplit_contract::inspect::{Fill, NodeView};
use netsplit_contract::members::Members;
use netsplit_contract::run::Run;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::arrangement::{Arrangement, Notes, Panel, SharedStage, Subject};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point, segment_distance};
use netsplit_drawing::layout::Placement;
use netsplit_drawing::rift::Rift;
use netsplit_drawing::scene::Shape;
use netsplit_drawing::selectable::Selectable;
use netsplit_toolkit::attention::Attention;
use netsplit_toolkit::program_facts;
use netsplit_toolkit::programs::{ProgramFacts, ShownField};
use netsplit_toolkit::replicated::log_grid::live::LiveLogs;
use netsplit_toolkit::replicated::log_grid::table::Table;
use netsplit_toolkit::replicated::majorities::{Majorities, Stage, Write};
use std::ops::Deref;

/// One picture: its input, where nodes stand, and what is pointed at.
pub(super) struct Frame<'a> {
    pub(super) input: &'a ClusterInput<'a>,
    /// Where every node stands, by number.
    pub(super) placements: Vec<Placement>,
    pub(super) notes: Vec<Notes>,
    pub(super) panels: Vec<Panel>,
    panel_of: Vec<usize>,
    /// The place of the grid. An enlarged ring has none.
    pub(super) shared: Option<SharedStage>,
    pub(super) rift: Option<Rift>,
    pub(super) subject: Subject,
    pub(super) is_playing: bool,
    pub(super) is_ending: bool,
    pub(super) shows_all: bool,
    pub(super) attention: Attention,
    /// Asked for the data of only those nodes that show it.
    pub(super) run: Option<&'a dyn Run>,
    pub(super) elections: Vec<Election>,
    pub(super) traitors: Vec<TraitorView>,
    /// The cluster's newest configuration, if its members can differ from its servers.
    pub(super) members: Option<Members>,
    /// The followed write and the latest election, if the picture has a grid.
    pub(super) majorities: Option<Majorities>,
    /// The logs, if they are a grid beside the ring.
    pub(super) live_logs: Option<LiveLogs>,
    pub(super) program: Option<&'a dyn ProgramFacts>,
    /// The fields that a program shows, by server.
    pub(super) shown: Vec<Vec<ShownField>>,
    selected: Option<Selectable>,
    hovered: Option<Selectable>,
    focused: Option<Selectable>,
    chosen: Vec<bool>,
}

impl<'a> Deref for Frame<'a> {
    type Target = ClusterInput<'a>;

    fn deref(&self) -> &ClusterInput<'a> {
        self.input
    }
}

impl<'a> Frame<'a> {
    pub(super) fn new(
        input: &'a ClusterInput<'a>,
        run: Option<&'a dyn Run>,
        elections: Vec<Election>,
        arrangement: Arrangement,
    ) -> Frame<'a> {
        let Arrangement { placements, notes, panels, panel_of, shared, rift } = arrangement;
        let object = |id: &Option<String>| id.as_deref().and_then(Selectable::parse);
        let mut chosen = vec![false; placements.len()];
        for node in &input.options.chosen {
            if let Some(chosen) = chosen.get_mut(node.index()) {
                *chosen = true;
            }
        }
        let program = run.and_then(program_facts);
        Frame {
            input,
            placements,
            notes,
            panels,
            panel_of,
            shared,
            rift,
            subject: Subject::Servers,
            is_playing: false,
            is_ending: false,
            shows_all: false,
            attention: Attention::default(),
            run,
            elections,
            traitors: run.map(Run::traitors).unwrap_or_default(),
            members: run.and_then(|run| run.members(&Vec::from_iter((0..input.cluster().servers).map(NodeId)))),
            majorities: None,
            live_logs: None,
            program,
            shown: program.map(ProgramFacts::fields).unwrap_or_default(),
            selected: object(&input.options.selected),
            hovered: object(&input.options.hover),
            focused: object(&input.options.focus),
            chosen,
        }
    }

    /// A node's opacity: below 1 if evidence is shown that does not involve it.
    pub(super) fn strength(&self, node: NodeId) -> f64 {
        match self.evidence {
            Some(evidence) if !self.shows_all && !evidence.nodes.contains(&node) => DIMMED,
            _ => 1.0,
        }
    }

    pub(super) fn strength_between(&self, a: NodeId, b: NodeId) -> f64 {
        self.strength(a).min(self.strength(b))
    }

    pub(super) fn placement(&self, node: NodeId) -> Placement {
        self.placements[node.index()]
    }

    /// Whether a partition puts two nodes on different sides.
    pub(super) fn are_apart(&self, a: NodeId, b: NodeId) -> bool {
        self.panel(a).side != self.panel(b).side
    }

    /// The write that the picture follows through the logs.
    pub(super) fn followed_write(&self) -> Option<&Write> {
        self.majorities.as_ref()?.write.as_ref()
    }

    /// Whether the logs are a grid, apart from the ring.
    pub(super) fn has_grid(&self) -> bool {
        self.subject.has_grid()
    }

    /// Whether this is a playground's sparer picture for phones.
    pub(super) fn is_compact(&self) -> bool {
        self.options.is_compact()
    }

    /// The facts of a walkthrough's picture, which spells out roles and messages.
    pub(super) fn table(&self) -> Option<&Table> {
        self.live_logs.as_ref()?.table.as_ref()
    }

    /// A text of that picture, from the system's own words.
    pub(super) fn table_text(&self, key: &str, args: &[(&str, &str)]) -> String {
        self.say(&format!("{}.table.{key}", self.names.system), args)
    }

    /// Whether a line passes through a node of the narrow ring beside a grid. False in every other picture.
    pub(super) fn crosses_node(&self, from: Point, to: Point) -> bool {
        self.has_grid() && self.placements.iter().any(|node| segment_distance(node.center, from, to) <= node.radius)
    }

    pub(super) fn has_steady_traffic(&self) -> bool {
        self.majorities.as_ref().is_some_and(|facts| facts.is_busy)
    }

    pub(super) fn panel(&self, node: NodeId) -> &Panel {
        &self.panels[self.panel_of[node.index()]]
    }

    pub(super) fn traitor(&self, node: NodeId) -> Option<&TraitorView> {
        self.traitors.iter().find(|traitor| traitor.node == node)
    }

    /// The first member of the closed group that a node is in.
    pub(super) fn group(&self, node: NodeId) -> Option<NodeId> {
        let panel = self.panel(node);
        if panel.grouped && self.cluster().is_client(node) { panel.clients.first().copied() } else { None }
    }

    /// The area that a node covers, with its ring and its queue.
    pub(super) fn area(&self, node: &NodeView) -> Area {
        let placement = self.placements[node.id.index()];
        if node.client {
            let person = placement.area().inset(-2.0);
            return inscription::client_name(self, node, placement).map_or(person, |name| person.union(name.area()));
        }
        let queue = if node.queue.is_some() && placement.radius >= Placement::NAMED { 12.0 } else { 0.0 };
        let reach = if self.is_bare(node) { placement.reach().min(placement.radius + 4.0) } else { placement.reach() };
        let area = Area::around(placement.center.by(-queue / 2.0, 0.0), reach + queue / 2.0, reach);
        if self.has_grid() || self.is_compact() {
            return inscription::capsules(self, node, placement).iter().map(Shape::area).fold(area, Area::union);
        }
        area
    }

    /// Whether the number of messages is the subject. Servers then show neither data nor epochs.
    pub(super) fn counts_messages(&self) -> bool {
        self.subject == Subject::Links
    }

    /// Whether a banner reports the violation of a program.
    pub(super) fn has_banner(&self) -> bool {
        self.program.is_some() && self.run.is_some_and(|run| run.violation_count() > 0)
    }

    /// Whether playback rests at a new leader's election, so that timers and routine messages would distract from the votes.
    pub(super) fn is_calm(&self) -> bool {
        let is_failover = |facts: &Majorities| facts.write.is_some() && facts.stage() == Some(Stage::JustElected);
        !self.is_playing && self.table().is_none() && self.majorities.as_ref().is_some_and(is_failover)
    }

    /// Whether timer rings and routine messages are left out, so that a result stands alone.
    pub(super) fn hides_routine(&self) -> bool {
        self.is_ending || self.is_calm()
    }

    /// Whether names come on focus and with the zoom only.
    pub(super) fn is_crowd(&self) -> bool {
        usize::from(self.cluster().servers) > FEW
    }

    /// Whether a node, with what belongs to it, is in view. A hidden node has no size.
    pub(super) fn sees(&self, Placement { center, radius }: &Placement) -> bool {
        let around = radius + 56.0;
        let in_view = |at: f64, extent: f64| at >= -around && at <= extent + around;
        *radius > 0.0 && in_view(center.x, self.options.width) && in_view(center.y, self.options.height)
    }

    /// Whether a node is a plain circle, as a program's server without a term is. Labels come closer to it.
    pub(super) fn is_bare(&self, node: &NodeView) -> bool {
        self.program.is_some() && !node.client && node.epoch.is_none() && node.role.fill != Fill::Diamond
    }

    pub(super) fn is_selected(&self, object: Selectable) -> bool {
        self.selected == Some(object)
            || matches!(object, Selectable::Node(NodeId(node)) if self.chosen.get(node as usize) == Some(&true))
    }

    pub(super) fn is_hovered(&self, object: Selectable) -> bool {
        self.hovered == Some(object)
    }

    pub(super) fn is_focused(&self, object: Selectable) -> bool {
        self.focused == Some(object)
    }

    /// Whether this object is highlighted on its own, rather than as part of a multiple selection.
    pub(super) fn is_highlighted(&self, object: Selectable) -> bool {
        [self.selected, self.hovered, self.focused].contains(&Some(object))
    }

    /// Whether this is what the selection, the pointer or the focus is on.
    pub(super) fn points_at(&self, object: Selectable) -> bool {
        self.is_highlighted(object) || self.is_selected(object)
    }
}

impl ViewFrame for Frame<'_> {
    const WORDS: &'static str = "";

    fn actors(&self) -> Actors<'_> {
        Actors { names: self.names, now_us: self.now_us, options: self.options }
    }
}
