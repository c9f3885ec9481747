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

use self::cards::Card;
use self::finding::Finding;
use self::stage::Stage;
use crate::base::NodeId;
use crate::contract::inspect::NodeStatus;
use crate::contract::keys;
use crate::contract::run::Run;
use crate::contract::system::CheckedWorld;
use crate::drawing::geometry::Area;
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
use crate::words::{self, Names};

/// The view.
pub(crate) const VIEW: View = View { id: "world", axis: Axis::None, draw };

/// The color of replication and of the writes that last.
const DATA: Role = Role::Epoch(0);
/// The least width at which the finding and the figures stand side by side, pixels.
const WIDE: f64 = 880.0;

fn draw(input: &ViewInput<'_>) -> Scene {
    let mut sheet = Sheet::new(input.options);
    let Some(frame) = Frame::new(input) else { return sheet.finish(String::new()) };
    let [map, below, beside] = divide(input.options);
    let finding = Finding::of(&frame);
    let figures = figures::of(&frame, &finding);
    let stage = Stage::new(&frame, map, &finding);
    let keys = values::keys(&frame, &stage, &finding);

    stage.draw_land(&mut sheet);
    let dividers = sides::draw(&mut sheet, &frame, &stage);
    links::draw(&mut sheet, &frame, &stage, &dividers);
    stage.draw_regions(&mut sheet, &frame);
    for &(region, area) in &stage.cards {
        Card::new(&frame, region, &keys, &finding).draw(&mut sheet, &frame, area);
    }
    finding.draw(&mut sheet, below);
    figures::draw(&mut sheet, &frame, &figures, beside);

    let summary = || frame.say("region.map.summary", &[("n", &frame.config.region_count().to_string())]) + " " + &finding.text();
    sheet.finish(if input.options.naming == Naming::Full { summary() } else { String::new() })
}

/// The areas of the map, the finding and the figures.
fn divide(&ViewOptions { width, height, .. }: &ViewOptions) -> [Area; 3] {
    let whole = Area { left: 0.0, top: 0.0, width, height };
    let margin = if width < 500.0 { 6.0 } else { 14.0 };
    let below = |needed: f64| {
        let (map, rest) = whole.split_top((height - needed - 8.0).max(1.0));
        (map, Area { left: margin, top: rest.top + 4.0, width: width - 2.0 * margin, height: needed })
    };
    if width >= WIDE {
        let (map, rest) = below(if height < 440.0 { 96.0 } else { 136.0 });
        let (finding, rest) = rest.split_left(rest.width * 0.49);
        return [map, finding, rest.split_left(20.0).1];
    }
    let (finding, figures) = match height {
        480.0.. if width >= 500.0 => (112.0, 94.0),
        400.0.. => (112.0, 54.0),
        310.0.. => (80.0, 54.0),
        _ => (64.0, 38.0),
    };
    let (map, rest) = below(finding + 4.0 + figures);
    let (finding, rest) = rest.split_top(finding);
    [map, finding, rest.split_top(4.0).1]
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

/// Words.
impl Frame<'_> {
    fn say(&self, key: &str, args: &[(&str, &str)]) -> String {
        words::format(self.options.lang, key, args)
    }

    fn word(&self, key: &str) -> String {
        self.say(key, &[])
    }

    /// Fills a template that takes only a count.
    fn count(&self, key: &str, n: u64) -> String {
        self.say(key, &[("n", &n.to_string())])
    }

    /// Fills a template that takes only a duration.
    fn lasting(&self, key: &str, us: u64) -> String {
        self.say(key, &[("time", &self.duration(us))])
    }

    /// Fills a template that takes only a region.
    fn naming(&self, key: &str, region: u8) -> String {
        self.say(key, &[("region", &self.name(region))])
    }

    fn duration(&self, us: u64) -> String {
        words::duration(self.options.lang, us)
    }

    fn time(&self, at_us: u64) -> String {
        words::time(self.options.lang, at_us)
    }

    fn node_name(&self, node: NodeId) -> String {
        words::node_name(self.options.lang, node, self.names.nodes)
    }

    fn name(&self, region: u8) -> String {
        self.node_name(self.config.node(region))
    }

    fn key_name(&self, key: u32) -> String {
        let name = keys::name(key);
        if keys::is_seat(key) { self.say("region.map.seat", &[("seat", &name)]) } else { name }
    }

    fn no_value(&self, key: u32) -> String {
        self.word(if keys::is_seat(key) { "region.map.free" } else { "region.map.empty" })
    }

    /// The value of a write. A seat's value is the name of the user who booked it.
    fn value(&self, key: u32, version: &Version) -> String {
        match &version.content {
            Content::Deleted => self.word(if keys::is_seat(key) { "region.map.free" } else { "region.map.deleted" }),
            Content::Value(_) if keys::is_seat(key) => self.node_name(version.op.client),
            content => content.to_string(),
        }
    }

    /// The place of a user who is named after it, such as `Tokyo` for `user in Tokyo`.
    fn short_name(&self, user: NodeId) -> Option<&'static str> {
        let place = place_name(self.options.lang, self.config.routing.place(user));
        self.node_name(user).contains(place).then_some(place)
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
