//! The run at the cursor as both pictures read it, and their words.

use crate::base::NodeId;
use crate::contract::inspect::NodeView;
use crate::contract::keys;
use crate::contract::run::Run;
use crate::contract::system::CheckedWorld;
use crate::drawing::actors::Actors;
use crate::drawing::frame::ViewFrame;
use crate::drawing::layout::ViewOptions;
use crate::drawing::scene::Role;
use crate::sim::World;
use crate::sim::traitor::Behavior;
use crate::systems::pbft::Pbft;
use crate::systems::pbft::byzantine::checks::Checks;
use crate::systems::pbft::byzantine::core::signature::{Digest, Signers};
use crate::systems::pbft::byzantine::show;
use crate::systems::pbft::core::config::Config;
use crate::systems::pbft::core::replica::Replica;
use crate::toolkit::ViewInput;
use crate::words;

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
    pub(super) fn new(&ViewInput { run, names, now_us, options }: &ViewInput<'a>) -> Option<Frame<'a>> {
        let live = CheckedWorld::<Pbft>::of(run)?;
        let (world, actors) = (live.world(), Actors { names, now_us, options });
        let config = &world.deployment().config;
        Some(Frame { run, world, checks: live.checks(), config, nodes: run.node_sketches(), actors, options })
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
