//! The run at the cursor as both pictures read it, and their words.

use crate::Pbft;
use crate::byzantine::checks::Checks;
use crate::byzantine::core::signature::{Digest, Signers};
use crate::byzantine::show;
use crate::core::config::Config;
use crate::core::replica::Replica;
use netsplit_base::NodeId;
use netsplit_contract::inspect::NodeView;
use netsplit_contract::keys;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Role;
use netsplit_sim::World;
use netsplit_sim::traitor::Behavior;
use netsplit_toolkit::ViewInput;
use netsplit_words as words;

pub(super) struct Frame<'a> {
    pub(super) run: &'a dyn Run,
    pub(super) world: &'a World<Pbft>,
    pub(super) checks: &'a Checks,
    pub(super) config: &'a Config,
    pub(super) nodes: Vec<NodeView>,
    pub(super) actors: Actors<'a>,
    pub(super) options: &'a ViewOptions,
}

impl<'a> Frame<'a> {
    pub(super) fn new(&ViewInput { run, names, now_us, options, .. }: &ViewInput<'a>) -> Option<Frame<'a>> {
        let live = CheckedWorld::<Pbft>::of(run)?;
        let (world, actors) = (live.world(), Actors { names, now_us, options });
        let config = &world.deployment().config;
        Some(Frame { run, world, checks: live.checks(), config, nodes: run.brief_nodes(), actors, options })
    }

    /// A replica's state; `None` if it has retired.
    pub(super) fn replica(&self, node: NodeId) -> Option<&'a Replica> {
        self.world.core(node).replica()
    }

    /// The honest replicas that are up.
    pub(super) fn honest(&self) -> impl Iterator<Item = &'a Replica> {
        let ids = self.config.group.ids().filter(|id| !self.world.is_traitor(*id) && !self.is_down(*id));
        ids.filter_map(|id| self.replica(id))
    }

    pub(super) fn is_down(&self, node: NodeId) -> bool {
        self.actors.is_down(&self.nodes[node.index()])
    }

    /// Whether the viewer writes this node's messages.
    pub(super) fn is_you(&self, node: NodeId) -> bool {
        self.world.traitor(node).is_some_and(|traitor| traitor.behavior == Behavior::Write)
    }

    /// The nodes that hear a traitor's second face; `None` if it has only one.
    pub(super) fn second_audience(&self, node: NodeId) -> Option<&'a [NodeId]> {
        if let Behavior::Split(audience) = &self.world.traitor(node)?.behavior { Some(audience) } else { None }
    }
}

impl ViewFrame for Frame<'_> {
    const WORDS: &'static str = "pbft.picture.";

    fn actors(&self) -> Actors<'_> {
        self.actors
    }
}

impl Frame<'_> {
    /// Fills a template that may take a node, a request and a number.
    pub(super) fn about(&self, key: &str, node: NodeId, request: Option<Digest>, n: u64) -> String {
        let request = request.map(name_of).unwrap_or_default();
        self.say(key, &[("node", &self.name(node)), ("request", &request), ("n", &n.to_string())])
    }

    pub(super) fn list(&self, nodes: Signers) -> String {
        words::render::nodes(self.options.lang, &nodes.iter().collect::<Vec<_>>(), self.actors.names.nodes)
    }
}

pub(super) fn name_of(request: Digest) -> String {
    keys::name(request.word())
}

/// The color of a request; gray for the no-op.
pub(super) fn hue_of(request: Digest) -> Role {
    request.request.map_or(Role::Muted, |id| Role::epoch(show::hue(id).into()))
}
