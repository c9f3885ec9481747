//! The router's cluster diagram. Users stand on the left and regions on the right, with their traffic as bands between them. DNS
//! and the health checkers stand above.
//!
//! A failover travels around it: the votes beside a region fade, DNS drops the region, and the users' old answers expire. Checks and
//! caches have the hues that they have on the time bar.
//!
//! `facts` reads the run, `layout` places the cards, and `texts` has the wordings. The other files draw.

mod bands;
mod cards;
mod details;
mod facts;
mod layout;
mod texts;
mod votes;
mod wires;

use super::map::{MapInput, TRAFFIC};
use crate::Router;
use crate::core::config::Config;
use crate::core::message::Kind;
use crate::failover::{CACHES_HUE, CHECKS_HUE};
use facts::Facts;
use layout::Grid;
pub(crate) use layout::eastward;
use netsplit_base::NodeId;
use netsplit_contract::inspect::MessageView;
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::links::Route;
use netsplit_drawing::scene::{Role, Scene};
use netsplit_drawing::sheet::Sheet;
use netsplit_toolkit::ViewInput;
use netsplit_toolkit::diagram::DrawCluster;
use netsplit_toolkit::diagram::{self, Body, Content, Diagram, DiagramInput, LineLook, MessageLook};

const CHECKS: Role = Role::Epoch(CHECKS_HUE - 1);
const CACHES: Role = Role::Epoch(CACHES_HUE - 1);
/// The speed of real time, in microseconds per millisecond.
const REAL_TIME: f64 = 1_000.0;

/// One picture.
struct Picture<'a> {
    facts: &'a Facts<'a>,
    grid: Grid,
    /// The same traffic, for the words that the map has too.
    map: MapInput<'a>,
    /// Playback is so fast that routine messages would only flicker.
    is_fast: bool,
}

/// What a card stands for.
#[derive(Clone, Copy, PartialEq)]
enum Card {
    Users,
    Dns,
    Region(usize),
    Payments,
    Checkers,
}

pub(crate) fn of(view_input: &ViewInput<'_>) -> Option<DrawCluster> {
    CheckedWorld::<Router>::of(view_input.run)?;
    diagram::cards::are_wanted(view_input).then_some(draw as DrawCluster)
}

fn draw(input: &DiagramInput<'_>) -> Scene {
    let ViewInput { run, names, now_us, options, .. } = input.view_input;
    let Some(facts) = Facts::of(run, now_us as u64) else { return Scene::new(options.width, options.height, "") };
    let picture = Picture {
        facts: &facts,
        grid: Grid::new(&facts.traffic, options),
        map: MapInput { traffic: &facts.traffic, statuses: &[], links: input.links, names, now_us, options },
        is_fast: input.view_input.past.attention().speed >= REAL_TIME,
    };
    let mut layout = picture.grid.layout(&facts.traffic);
    if picture.grid.has_details && options.draft.is_none() && input.links.is_empty() && !facts.needs_payments(run) {
        layout.bodies.retain(|body| body.node() != Config::PAYMENTS);
    }
    diagram::draw(input, layout, &picture)
}

impl Picture<'_> {
    fn card(&self, node: NodeId) -> Card {
        let config = self.facts.config;
        if let Some(region) = config.region_at(node) {
            return Card::Region(usize::from(region));
        }
        match node {
            Config::DNS => Card::Dns,
            Config::PAYMENTS => Card::Payments,
            _ if config.checker_at(node).is_some() => Card::Checkers,
            _ => Card::Users,
        }
    }
}

impl ViewFrame for Picture<'_> {
    const WORDS: &'static str = "router.cluster.";

    fn actors(&self) -> Actors<'_> {
        self.map.actors()
    }
}

impl Content for Picture<'_> {
    fn line(&self, _: &Body, _: &Body) -> LineLook {
        LineLook::Own
    }

    fn route(&self, diagram: &Diagram<'_>, from: &Body, to: &Body) -> Option<Route> {
        if let Some(back) = wires::route(self, diagram, to, from) {
            return Some(Route::straight(back.to, back.from));
        }
        wires::route(self, diagram, from, to)
    }

    fn draw_beneath(&self, sheet: &mut Sheet, diagram: &Diagram<'_>) {
        details::draw_unused_routes(sheet, self, diagram);
        bands::draw(sheet, self, diagram);
        cards::draw_trays(sheet, self, diagram);
        wires::draw(sheet, self, diagram);
    }

    fn draw_body(&self, sheet: &mut Sheet, _: &Diagram<'_>, body: &Body) {
        match self.card(body.node()) {
            Card::Users => {
                cards::draw_users(sheet, self, body);
                details::draw_cache(sheet, self, body);
            }
            Card::Dns => cards::draw_dns(sheet, self, body),
            Card::Payments => cards::draw_payments(sheet, self, body),
            Card::Checkers => cards::draw_checkers(sheet, self, body),
            Card::Region(region) => {
                cards::draw_region(sheet, self, body, region);
                details::draw_checks(sheet, self, body, region);
                if self.map.options.shows("votes") {
                    votes::draw(sheet, self, self.grid.votes_beside(body.area), region);
                }
            }
        }
    }

    fn draw_above(&self, sheet: &mut Sheet, diagram: &Diagram<'_>) {
        wires::draw_labels(sheet, self, diagram);
        details::draw_latencies(sheet, self, diagram);
    }

    /// How a message in flight is drawn. Payments and an operator's changes always stand out. Routine messages are subdued, and
    /// hidden in fast playback, where they would only flicker.
    fn message(&self, message: &MessageView) -> MessageLook {
        match Kind::of(message.kind) {
            Some(Kind::Pay | Kind::Paid | Kind::Charge | Kind::Charged | Kind::Change | Kind::Changed) => {
                MessageLook::Named(Role::Ink)
            }
            _ if self.is_fast => MessageLook::Hidden,
            // With so many regions that they share rows, these messages would bury the thin traffic bands.
            Some(Kind::Requests | Kind::Responses) if self.grid.has_shared_rows() => MessageLook::Hidden,
            Some(Kind::Requests | Kind::Responses) => MessageLook::Quiet(TRAFFIC),
            _ => MessageLook::Quiet(Role::Muted),
        }
    }

    fn describe(&self, node: NodeId) -> String {
        self.spoken_node(node)
    }

    fn sentences(&self) -> Vec<String> {
        self.spoken_summary()
    }
}
