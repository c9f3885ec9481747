//! The map: a card with the values of each region, and the lag on the links between them. Below it stand the [`Finding`] that
//! matters most at the cursor, and the figures of the run with their parts.

mod answers;
mod cards;
mod figures;
mod finding;
mod links;
mod sides;
mod stage;
mod state;
mod tiles;
mod values;

use self::cards::Contents;
use self::finding::Finding;
use self::stage::Stage;
use self::tiles::Rows;
use crate::base::NodeId;
use crate::contract::inspect::NodeStatus;
use crate::contract::keys;
use crate::contract::run::Run;
use crate::contract::system::CheckedWorld;
use crate::drawing::actors::Actors;
use crate::drawing::frame::ViewFrame;
use crate::drawing::layout::{Naming, ViewOptions};
use crate::drawing::scene::{Role, Scene};
use crate::drawing::selectable::Selectable;
use crate::drawing::sheet::Sheet;
use crate::sim::World;
use crate::systems::region::GlobalTable;
use crate::systems::region::checks::{Checks, outages};
use crate::systems::region::core::config::{Config, Mode};
use crate::systems::region::core::node::Node;
use crate::systems::region::core::region::Region;
use crate::systems::router::traffic::place_name;
use crate::systems::store::core::ap::{Content, Version};
use crate::systems::{Axis, View, ViewInput};
use crate::words::Names;

/// The view.
pub(crate) const VIEW: View = View { id: "world", axis: Axis::None, draw };

/// The color of replication and of the writes that last.
const DATA: Role = Role::Epoch(0);

fn draw(input: &ViewInput<'_>) -> Scene {
    let mut sheet = Sheet::new(input.options);
    let Some(frame) = Frame::new(input) else { return sheet.finish(String::new()) };
    let (finding, rows) = (Finding::of(&frame), Rows::new(input.options));
    let stage = Stage::new(&frame, rows.map, &finding);

    stage.draw_land(&mut sheet);
    let dividers = sides::draw(&mut sheet, &frame, &stage);
    links::draw(&mut sheet, &frame, &stage, &finding, &dividers);
    stage.draw_regions(&mut sheet, &frame);
    for &(region, area) in &stage.cards {
        Contents::new(&frame, region, &stage.keys, &finding).draw(&mut sheet, &frame, area, stage.heights);
    }
    rows.draw(&mut sheet, &frame, &finding);

    let summary = || frame.numbered("summary", frame.config.region_count() as u64) + " " + &finding.text();
    sheet.finish(if input.options.naming == Naming::Full { summary() } else { String::new() })
}

/// The run at the cursor, with the viewer's options.
struct Frame<'a> {
    run: &'a dyn Run,
    world: &'a World<GlobalTable>,
    checks: &'a Checks,
    config: &'a Config,
    names: Names,
    now_us: u64,
    options: &'a ViewOptions,
}

/// The state of regions.
impl<'a> Frame<'a> {
    fn new(&ViewInput { run, names, now_us, options }: &ViewInput<'a>) -> Option<Frame<'a>> {
        let live = CheckedWorld::<GlobalTable>::of(run)?;
        let (world, now_us) = (live.world(), run.now_us().max(now_us as u64));
        Some(Frame { run, world, checks: live.checks(), config: &world.deployment().config, names, now_us, options })
    }

    fn mode(&self) -> Mode {
        self.config.settings.mode
    }

    fn core(&self, region: u8) -> Option<&'a Region> {
        self.world.core(self.config.node(region)).region()
    }

    fn place(&self, region: u8) -> u8 {
        self.config.routing.regions[usize::from(region)].place
    }

    /// A region that is about to start for the first time counts as running.
    fn status(&self, region: u8) -> NodeStatus {
        let status = self.run.status(self.config.node(region));
        status.filter(|status| *status != NodeStatus::NotStarted || self.now_us > 0).unwrap_or(NodeStatus::Running)
    }

    fn has_lost_disk(&self, region: u8) -> bool {
        self.core(region).is_some_and(Region::has_lost_disk)
    }

    fn works(&self, region: u8) -> bool {
        self.status(region) == NodeStatus::Running && !self.has_lost_disk(region)
    }

    /// The number of directions in which the link between two regions is cut.
    fn cuts(&self, one: u8, other: u8) -> usize {
        let [one, other] = [one, other].map(|region| self.config.node(region));
        [(one, other), (other, one)].into_iter().filter(|link| self.world.kernel().links.is_cut(*link)).count()
    }

    fn is_cut_off(&self, region: u8) -> bool {
        outages::is_cut_off(region, self.config, self.world)
    }

    /// The writer that the controller has named, or the leader of the highest term.
    fn writer(&self) -> Option<u8> {
        if let (Mode::OneWriter, Node::Controller(controller)) = (self.mode(), self.world.core(Config::CONTROLLER)) {
            return Some(controller.assignment().writer);
        }
        let term =
            |region| self.core(region)?.raft().filter(|raft| raft.is_leader() && self.works(region)).map(|raft| raft.term());
        self.config.regions().iter().filter_map(|region| Some((term(region)?, region))).max().map(|(_, region)| region)
    }

    fn is_region(&self, id: Option<&str>, region: u8) -> bool {
        id.and_then(Selectable::parse) == Some(Selectable::Node(self.config.node(region)))
    }

    fn is_selected(&self, region: u8) -> bool {
        self.is_region(self.options.selected.as_deref(), region) || self.options.chosen.contains(&self.config.node(region))
    }
}

impl ViewFrame for Frame<'_> {
    const WORDS: &'static str = "region.map.";

    fn actors(&self) -> Actors<'_> {
        Actors { names: self.names, now_us: self.now_us as f64, options: self.options }
    }
}

/// Words.
impl Frame<'_> {
    /// Fills a template that takes only a duration.
    fn lasting(&self, key: &str, us: u64) -> String {
        self.say(key, &[("time", &self.duration(us))])
    }

    /// Fills a template that takes only a region.
    fn naming(&self, key: &str, region: u8) -> String {
        self.say(key, &[("region", &self.region_name(region))])
    }

    fn region_name(&self, region: u8) -> String {
        self.name(self.config.node(region))
    }

    fn key_name(&self, key: u32) -> String {
        let name = keys::name(key);
        if keys::is_seat(key) { self.say("seat", &[("seat", &name)]) } else { name }
    }

    fn no_value(&self, key: u32) -> String {
        self.word(if keys::is_seat(key) { "free" } else { "empty" })
    }

    /// The value of a write. A seat's value is the name of the user who booked it.
    fn value(&self, key: u32, version: &Version) -> String {
        match &version.content {
            Content::Deleted => self.word(if keys::is_seat(key) { "free" } else { "deleted" }),
            Content::Value(_) if keys::is_seat(key) => self.name(version.op.client),
            content => content.to_string(),
        }
    }

    /// The place of a user who is named after it, such as `Tokyo` for `user in Tokyo`.
    fn short_name(&self, user: NodeId) -> Option<&'static str> {
        let place = place_name(self.options.lang, self.config.routing.place(user));
        self.name(user).contains(place).then_some(place)
    }

    /// Like [`Frame::value`], for a narrow place.
    fn short_value(&self, key: u32, version: &Version) -> String {
        let is_name = keys::is_seat(key) && matches!(version.content, Content::Value(_));
        self.short_name(version.op.client).filter(|_| is_name).map_or_else(|| self.value(key, version), str::to_owned)
    }
}

/// Joins the parts that are not empty.
fn joined<'a>(parts: impl IntoIterator<Item = &'a String>, between: &str) -> String {
    parts.into_iter().map(String::as_str).filter(|part| !part.is_empty()).collect::<Vec<_>>().join(between)
}
