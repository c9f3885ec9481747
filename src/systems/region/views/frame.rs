//! The run at the cursor, as the map and the lane view read it.

use crate::base::NodeId;
use crate::base::time::MS;
use crate::contract::inspect::NodeStatus;
use crate::contract::keys;
use crate::contract::run::Run;
use crate::contract::system::CheckedWorld;
use crate::drawing::actors::Actors;
use crate::drawing::frame::ViewFrame;
use crate::drawing::layout::ViewOptions;
use crate::drawing::selectable::Selectable;
use crate::sim::World;
use crate::systems::ViewInput;
use crate::systems::region::GlobalTable;
use crate::systems::region::checks::ledger::Write;
use crate::systems::region::checks::{Checks, outages};
use crate::systems::region::core::config::{Config, Mode};
use crate::systems::region::core::message::Request;
use crate::systems::region::core::node::Node;
use crate::systems::region::core::region::Region;
use crate::systems::router::core::places::round_trip_us;
use crate::systems::router::traffic::place_name;
use crate::systems::store::core::ap::{Content, Object, Version};
use crate::words::Names;

/// The number of writes that one search reads.
const SEARCHED: usize = 64;

/// The run at the cursor, with the viewer's options.
pub(super) struct Frame<'a> {
    pub(super) run: &'a dyn Run,
    pub(super) world: &'a World<GlobalTable>,
    pub(super) checks: &'a Checks,
    pub(super) config: &'a Config,
    pub(super) names: Names,
    pub(super) now_us: u64,
    pub(super) options: &'a ViewOptions,
}

/// The state of regions.
impl<'a> Frame<'a> {
    pub(super) fn new(&ViewInput { run, names, now_us, options }: &ViewInput<'a>) -> Option<Frame<'a>> {
        let live = CheckedWorld::<GlobalTable>::of(run)?;
        let (world, now_us) = (live.world(), run.now_us().max(now_us as u64));
        Some(Frame { run, world, checks: live.checks(), config: &world.deployment().config, names, now_us, options })
    }

    pub(super) fn mode(&self) -> Mode {
        self.config.settings.mode
    }

    pub(super) fn core(&self, region: u8) -> Option<&'a Region> {
        self.world.core(self.config.node(region)).region()
    }

    pub(super) fn place(&self, region: u8) -> u8 {
        self.config.routing.regions[usize::from(region)].place
    }

    /// A region that is about to start for the first time counts as running.
    pub(super) fn status(&self, region: u8) -> NodeStatus {
        let status = self.run.status(self.config.node(region));
        status.filter(|status| *status != NodeStatus::NotStarted || self.now_us > 0).unwrap_or(NodeStatus::Running)
    }

    pub(super) fn works(&self, region: u8) -> bool {
        self.status(region) == NodeStatus::Running && !self.core(region).is_some_and(Region::has_lost_disk)
    }

    /// The number of directions in which the link between two regions is cut.
    pub(super) fn cuts(&self, one: u8, other: u8) -> usize {
        let [one, other] = [one, other].map(|region| self.config.node(region));
        [(one, other), (other, one)].into_iter().filter(|link| self.world.kernel().links.is_cut(*link)).count()
    }

    pub(super) fn is_cut_off(&self, region: u8) -> bool {
        outages::is_cut_off(region, self.config, self.world)
    }

    /// The writer that the controller has named, or the leader of the highest term.
    pub(super) fn writer(&self) -> Option<u8> {
        if let (Mode::OneWriter, Node::Controller(controller)) = (self.mode(), self.world.core(Config::CONTROLLER)) {
            return Some(controller.assignment().writer);
        }
        let term =
            |region| self.core(region)?.raft().filter(|raft| raft.is_leader() && self.works(region)).map(|raft| raft.term());
        self.config.regions().iter().filter_map(|region| Some((term(region)?, region))).max().map(|(_, region)| region)
    }

    /// The key of the word for a region's role. A home is that of the key that the view follows.
    pub(super) fn role(&self, region: u8, key: Option<u32>) -> Option<&'static str> {
        let (core, is_named) = (self.core(region)?, self.writer() == Some(region));
        match self.mode() {
            _ if core.has_lost_disk() => Some("lost-disk"),
            Mode::Strong if is_named => Some("leader"),
            Mode::Strong => (self.config.witness() == Some(region)).then_some("witness"),
            Mode::OneWriter if is_named && !core.accepts_writes() && core.assignment().successor.is_none() => Some("promoting"),
            Mode::OneWriter if is_named => Some(if core.assignment().epoch > 1 { "new-writer" } else { "writer" }),
            Mode::OneWriter => (region == 0 || core.assignment().writer == region).then_some("old-writer"),
            Mode::HomeRegion => key.filter(|key| self.config.home(*key) == region).map(|_| "home"),
            Mode::MultiActive => None,
        }
    }

    /// The offset of a region's wall clock in microseconds, if it is a millisecond or more.
    pub(super) fn skew_us(&self, region: u8) -> Option<i64> {
        let wall_us = self.world.local_time(self.config.node(region)).wall_us;
        Some(wall_us.saturating_sub(self.run.now_us().cast_signed())).filter(|us| us.unsigned_abs() >= MS)
    }

    /// The region with the shortest round trip from a user.
    pub(super) fn nearest(&self, user: NodeId) -> u8 {
        let place = self.config.routing.place(user);
        let distance = |region: &u8| (self.place(*region) != place, round_trip_us(place, self.place(*region)));
        self.config.regions().iter().min_by_key(distance).unwrap_or(0)
    }

    pub(super) fn is_selected(&self, region: u8) -> bool {
        let (node, selected) = (self.config.node(region), self.options.selected.as_deref().and_then(Selectable::parse));
        selected == Some(Selectable::Node(node)) || self.options.chosen.contains(&node)
    }
}

/// Writes.
impl<'a> Frame<'a> {
    /// The writes that were lost last, newest first.
    pub(super) fn latest_lost(&self) -> impl Iterator<Item = &'a Write> + use<'a> {
        let ledger = &self.checks.ledger;
        (0..ledger.lost.len()).rev().take(SEARCHED).map(move |at| ledger.get(ledger.lost[at]))
    }

    /// The latest writes, newest first.
    pub(super) fn latest_writes(&self) -> impl Iterator<Item = &'a Write> + use<'a> {
        let ledger = &self.checks.ledger;
        (0..ledger.writes().len() as u32).rev().take(SEARCHED).map(move |number| ledger.get(number))
    }

    /// The key that the views follow: that of the latest single write, unless a write was lost since. Steady traffic does not change
    /// it, and another user's write does so only once it is executed or refused. Before any request, it is the lesson's first key or the plan's.
    pub(super) fn key(&self, of_lesson: Option<&str>) -> Option<u32> {
        let (operations, mut latest) = (self.world.history().operations(), None);
        for request in self.checks.journal.requests.iter() {
            let operation = &operations[request.index];
            let Request::Data { op, .. } = operation.request else { continue };
            let (user, has_ended) = (operation.op.client, request.write.is_some() || request.object.is_some());
            if latest.is_none_or(|(_, _, other, is_read)| is_read || (!op.is_read() && (has_ended || other == user))) {
                latest = Some((op.key().0, operation.invoked.0, user, op.is_read()));
            }
        }
        let is_newer = |write: &&Write| !self.config.has_steady_traffic && latest.is_none_or(|it| it.1 <= write.fate_us);
        let key = self.latest_lost().next().filter(is_newer).map(|write| write.key).or(latest.map(|(key, ..)| key));
        let planned = self.world.plan().workload.operations.first().map(|it| it.operation.key.as_str()).or(of_lesson);
        let number = |name| keys::seat(name).or_else(|| keys::number(name, "").ok());
        key.or(self.config.has_steady_traffic.then_some(0)).or_else(|| number(planned?))
    }
}

impl ViewFrame for Frame<'_> {
    const WORDS: &'static str = "region.view.";

    fn actors(&self) -> Actors<'_> {
        Actors { names: self.names, now_us: self.now_us as f64, options: self.options }
    }
}

/// Words.
impl Frame<'_> {
    /// Fills a template that takes only a duration.
    pub(super) fn lasting(&self, key: &str, us: u64) -> String {
        self.say(key, &[("time", &self.duration(us))])
    }

    /// Fills a template that takes only a region.
    pub(super) fn naming(&self, key: &str, region: u8) -> String {
        self.say(key, &[("region", &self.region_name(region))])
    }

    pub(super) fn region_name(&self, region: u8) -> String {
        self.name(self.config.node(region))
    }

    pub(super) fn key_name(&self, key: u32) -> String {
        let name = keys::name(key);
        if keys::is_seat(key) { self.say("seat", &[("seat", &name)]) } else { name }
    }

    pub(super) fn no_value(&self, key: u32) -> String {
        self.word(if keys::is_seat(key) { "free" } else { "empty" })
    }

    /// The value of a write. A seat's value is the name of the user who booked it.
    pub(super) fn value(&self, key: u32, version: &Version) -> String {
        match &version.content {
            Content::Deleted => self.word(if keys::is_seat(key) { "free" } else { "deleted" }),
            Content::Value(_) if keys::is_seat(key) => self.name(version.op.client),
            content => content.to_string(),
        }
    }

    /// The value of a copy, or its siblings.
    pub(super) fn copy_text(&self, key: u32, object: &Object) -> String {
        if object.versions.is_empty() {
            return self.no_value(key);
        }
        if !object.versions.iter().all(Version::is_register) {
            return object.texts().join(" | ");
        }
        let mut texts: Vec<String> = object.versions.iter().map(|version| self.short_value(key, version)).collect();
        texts.dedup();
        texts.join(" | ")
    }

    /// The words for a cache entry that differs from the database.
    pub(super) fn wrong_cache(&self, region: u8, key: u32) -> Option<String> {
        let table = self.core(region).filter(|_| self.works(region))?.table();
        let cached = table.cached(key, self.world.local_time(self.config.node(region)).monotonic_us)?;
        (cached.versions != table.database().get(key).versions)
            .then(|| self.say("cache", &[("value", &self.copy_text(key, cached))]))
    }

    /// The place of a user who is named after it, such as `Tokyo` for `user in Tokyo`.
    fn user_place(&self, user: NodeId) -> Option<&'static str> {
        let place = place_name(self.options.lang, self.config.routing.place(user));
        self.name(user).contains(place).then_some(place)
    }

    /// Like [`Frame::value`], for a narrow place.
    pub(super) fn short_value(&self, key: u32, version: &Version) -> String {
        let is_name = keys::is_seat(key) && matches!(version.content, Content::Value(_));
        self.user_place(version.op.client).filter(|_| is_name).map_or_else(|| self.value(key, version), str::to_owned)
    }
}
