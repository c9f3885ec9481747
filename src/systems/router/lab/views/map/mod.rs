//! The map: regions with their load, users with their cached answers, DNS, and the requests as flowing dots. A corner shows one
//! large figure. The foot has the other nodes that are drawn at no place: the payment service and the health checkers.
//!
//! Drawn from below: land, rift, streams, faulty links, nodes, figure, foot, DNS, cards. A card looks for a free place and says less where there
//! is little room; the card of a node that is pointed at is always there.

pub mod atlas;
mod card_texts;
mod cards;
mod crop;
mod dns;
mod dots;
mod doubts;
mod faults;
mod foot;
mod headline;
pub mod land;
mod links;
pub mod nodes;
mod routes;
pub(super) mod says;
mod sides;
mod stage;
mod streams;
pub mod way;

use super::answers::Answers;
use crate::conditions;
use crate::traffic::{Rate, RegionTraffic, Traffic};
use crate::{Router, service};
use faults::Faults;
use foot::Foot;
use headline::Headline;
use netsplit_base::NodeId;
use netsplit_contract::inspect::{LinkView, NodeStatus};
use netsplit_contract::run::Run;
use netsplit_contract::shared_fault;
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::layout::{Naming, Placement, ViewOptions};
use netsplit_drawing::rift::Rift;
use netsplit_drawing::scene::{Role, Scene};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;
use netsplit_toolkit::service::Probe;
use netsplit_toolkit::{Axis, Tab, View, ViewInput};
use netsplit_words::Names;
use stage::Stage;

/// The view.
pub(crate) const VIEW: View = View {
    id: "map",
    tab: Tab::First,
    axis: Axis::Stage,
    draw: |view_input| with_input(view_input, |input| Some(scene(input, view_input.run, view_input.past.attention().speed))),
};

/// The color of traffic.
pub(super) const TRAFFIC: Role = Role::Epoch(0);

/// Draws a view from the traffic at the cursor. A run without traffic has an empty picture.
pub(super) fn with_input(view_input: &ViewInput<'_>, draw: impl FnOnce(&MapInput<'_>) -> Option<Scene>) -> Scene {
    let &ViewInput { run, names, now_us, options, .. } = view_input;
    let nodes = 0..names.cluster.nodes() as u16;
    let statuses: Vec<NodeStatus> = nodes.filter_map(|node| run.status(NodeId(node))).collect();
    let links = &shared_fault::remove(run, run.links());
    let draw = |traffic| draw(&MapInput { traffic: &traffic, statuses: &statuses, links, names, now_us, options });
    // The map has the same figures as the playground's card.
    let traffic = CheckedWorld::<Router>::of(run).and_then(|live| service::traffic(&Probe::new(run, live, now_us as u64)));
    traffic.and_then(draw).unwrap_or_else(|| Scene::new(options.width, options.height, ""))
}

/// The input of the map.
#[derive(Clone, Copy, Debug)]
pub struct MapInput<'a> {
    /// Regions, checkers and users, with what goes between them.
    pub traffic: &'a Traffic,
    /// Which nodes run, by number.
    pub statuses: &'a [NodeStatus],
    /// Links with something wrong.
    pub links: &'a [LinkView],
    /// The names of nodes.
    pub names: Names,
    /// The cursor, microseconds.
    pub now_us: f64,
    /// How the viewer wants it.
    pub options: &'a ViewOptions,
}

impl ViewFrame for MapInput<'_> {
    const WORDS: &'static str = "router.map.";

    fn actors(&self) -> Actors<'_> {
        Actors { names: self.names, now_us: self.now_us, options: self.options }
    }
}

impl MapInput<'_> {
    pub(super) fn status(&self, node: NodeId) -> NodeStatus {
        self.statuses.get(node.index()).copied().unwrap_or(NodeStatus::Running)
    }

    /// Whether the link between two nodes is cut in some direction.
    pub(super) fn is_cut(&self, a: NodeId, b: NodeId) -> bool {
        self.links.iter().any(|link| link.cut && [(a, b), (b, a)].contains(&(link.from, link.to)))
    }

    /// The number of the selected region.
    pub(super) fn selected_region(&self) -> Option<u8> {
        let selected = Selectable::parse(self.options.selected.as_deref()?)?;
        self.traffic.regions.iter().position(|region| Selectable::Node(region.node) == selected).map(|at| at as u8)
    }

    /// Whether a node stands at a place in the world.
    fn is_on_map(&self, node: NodeId) -> bool {
        let Traffic { regions, users, .. } = self.traffic;
        regions.iter().any(|region| region.node == node) || users.iter().any(|users| users.node == node)
    }

    /// The place of each node, by number. DNS is everywhere, so it has none.
    fn places(&self) -> Vec<Option<u8>> {
        let Traffic { regions, checkers, users, payments, .. } = self.traffic;
        let mut places = vec![None; self.names.cluster.nodes()];
        let located = (regions.iter().map(|at| (at.node, at.place)))
            .chain(checkers.iter().map(|at| (at.node, at.place)))
            .chain(users.iter().map(|at| (at.node, at.place)))
            .chain(regions.first().map(|first| (*payments, first.place)));
        for (node, place) in located {
            if let Some(slot) = places.get_mut(node.index()) {
                *slot = Some(place);
            }
        }
        places
    }
}

/// One picture: its input, where nodes stand, and what is pointed at.
struct Frame<'a> {
    input: &'a MapInput<'a>,
    stage: Stage,
    /// Where every node stands, by number.
    spots: Vec<Placement>,
    places: Vec<Option<u8>>,
    faults: Faults<'a>,
    rift: Option<Rift>,
    headline: Headline,
    answers: Answers,
    /// The requests per second of each region before the subject's trouble began; may be empty.
    before: Vec<Rate>,
    /// The selection, the keyboard's focus and the thing under the pointer.
    pointed: [Option<Selectable>; 3],
}

impl Frame<'_> {
    fn status(&self, node: NodeId) -> NodeStatus {
        self.input.status(node)
    }

    fn runs(&self, node: NodeId) -> bool {
        self.status(node) == NodeStatus::Running
    }

    fn points_at(&self, thing: Selectable) -> bool {
        self.pointed.contains(&Some(thing))
    }

    fn sees(&self, node: NodeId) -> bool {
        self.stage.sees(self.spots[node.index()].center)
    }

    fn is_subject(&self, region: &RegionTraffic) -> bool {
        self.headline.subject == Some(region.node)
    }

    /// Whether a region has a fault, or a checker thinks so.
    fn is_troubled(&self, region: &RegionTraffic) -> bool {
        !self.runs(region.node)
            || !region.is_healthy
            || conditions::faults(region) > 0
            || region.is_overloaded()
            || region.rate.errors > 0
            || region.votes() < region.voters
    }
}

/// All requests and errors of these.
fn sum(rates: impl IntoIterator<Item = Rate>) -> Rate {
    rates.into_iter().fold(Rate::default(), Rate::and)
}

/// Draws the map. Ids: `node:0`; `link:2:30` for traffic and for what is wrong with a link. `speed` is that of playback.
fn scene(input: &MapInput<'_>, run: &dyn Run, speed: f64) -> Scene {
    let (options, traffic) = (input.options, input.traffic);
    let places = input.places();
    let faults = Faults::new(input, &places);
    let is_playground = CheckedWorld::<Router>::of(run).is_some_and(|live| live.world().plan().is_playground());
    let stage = Stage::new(input, crop::close_up(input, &faults.sides, is_playground));
    let foot = Foot::new(input, stage.dns.width_in_foot());
    let headline = Headline::of(input, run, is_playground);
    let mut frame = Frame {
        input,
        spots: stage.spots(input, &foot),
        stage,
        faults,
        rift: None,
        places,
        before: headline.rates_before(input, run).unwrap_or_default(),
        headline,
        answers: Answers::of(run, input.now_us as u64).unwrap_or_default(),
        pointed: [&options.selected, &options.focus, &options.hover].map(|id| id.as_deref().and_then(Selectable::parse)),
    };
    frame.rift = sides::rift(&frame);
    let mut sheet = Sheet::new(options);
    frame.stage.atlas.draw_land(&mut sheet, frame.stage.area);
    sides::draw(&mut sheet, &frame);
    streams::draw_idle(&mut sheet, &frame);
    let mut routes = streams::draw(&mut sheet, &frame, speed);
    let link_names = links::draw_lines(&mut sheet, &frame, &routes);
    routes.retain(|stream| stream.matters);
    for (index, users) in traffic.users.iter().enumerate().filter(|(_, users)| frame.sees(users.node)) {
        nodes::draw_users(&mut sheet, &frame, users, index);
    }
    for region in traffic.regions.iter().filter(|region| frame.sees(region.node)) {
        nodes::draw_region(&mut sheet, &frame, region);
    }
    frame.headline.draw(&mut sheet, input, &frame.stage);
    foot.draw(&mut sheet, &frame);
    let beneath_cards = sheet.scene().shapes.len();
    frame.stage.dns.draw(&mut sheet, &frame);
    links::draw_marks(&mut sheet, &frame);
    cards::draw(&mut sheet, &frame, &routes, link_names, beneath_cards);
    let summary = (options.naming == Naming::Full).then(|| format!("{} {}", says::map(input), frame.headline.text(input)));
    sheet.finish(summary.unwrap_or_default())
}
