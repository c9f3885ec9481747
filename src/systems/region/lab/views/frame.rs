//! The run at the cursor, as the map and the lane view read it.

use crate::GlobalTable;
use crate::checks::ledger::Write;
use crate::checks::{Checks, outages};
use crate::core::config::{Config, Mode};
use crate::core::message::Request;
use crate::core::node::Node;
use crate::core::region::Region;
use netsplit_base::NodeId;
use netsplit_base::time::MS;
use netsplit_contract::inspect::NodeStatus;
use netsplit_contract::keys;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::selectable::Selectable;
use netsplit_router::core::places::round_trip_us;
use netsplit_router::traffic::place_name;
use netsplit_sim::World;
use netsplit_store::core::ap::{Content, Object, Version};
use netsplit_toolkit::ViewInput;
use netsplit_words::Names;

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

/// A request that may decide which key the views follow.
struct KeyRequest {
    key: u32,
    at_us: u64,
    user: NodeId,
    is_read: bool,
    /// Whether it has been executed or refused.
    has_ended: bool,
}

impl KeyRequest {
    /// Whether the views stop following an earlier request and follow this one. Any request displaces a read. Only a write
    /// displaces a write: at once if both are from one user, and otherwise once this one has been executed or refused.
    fn displaces(&self, earlier: &KeyRequest) -> bool {
        if earlier.is_read {
            return true;
        }
        !self.is_read && (self.user == earlier.user || self.has_ended)
    }
}

/// The state of regions.
impl<'a> Frame<'a> {
    pub(super) fn new(&ViewInput { run, names, now_us, options, .. }: &ViewInput<'a>) -> Option<Frame<'a>> {
        let live = CheckedWorld::<GlobalTable>::of(run)?;
        let world = live.world();
        let now_us = run.now_us().max(now_us as u64);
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

    /// The status that the views show for a region. One that is about to start at time 0 counts as running, so that the first
    /// picture shows no outage.
    pub(super) fn status(&self, region: u8) -> NodeStatus {
        match self.run.status(self.config.node(region)) {
            Some(NodeStatus::NotStarted) if self.now_us == 0 => NodeStatus::Running,
            Some(status) => status,
            None => NodeStatus::Running,
        }
    }

    pub(super) fn works(&self, region: u8) -> bool {
        self.status(region) == NodeStatus::Running && !self.core(region).is_some_and(Region::has_lost_disk)
    }

    /// The number of directions in which the link between two regions is cut.
    pub(super) fn cuts(&self, one: u8, other: u8) -> usize {
        let one = self.config.node(one);
        let other = self.config.node(other);
        let links = &self.world.kernel().links;
        usize::from(links.is_cut((one, other))) + usize::from(links.is_cut((other, one)))
    }

    pub(super) fn is_cut_off(&self, region: u8) -> bool {
        outages::is_cut_off(region, self.config, self.world)
    }

    /// The region through which all writes go: the one that the controller has named, or the working Raft leader of the highest
    /// term. `None` without such a leader, and in the modes in which several regions write.
    pub(super) fn writer(&self) -> Option<u8> {
        if let (Mode::OneWriter, Node::Controller(controller)) = (self.mode(), self.world.core(Config::CONTROLLER)) {
            return Some(controller.assignment().writer);
        }
        let mut leader = None;
        for region in self.config.regions().iter() {
            if let Some(raft) = self.core(region).and_then(Region::raft)
                && raft.is_leader()
                && self.works(region)
            {
                leader = leader.max(Some((raft.term(), region)));
            }
        }
        leader.map(|(_, region)| region)
    }

    /// The translation key of a region's role; `None` if it has no special one. Each data key has its own home region, so only
    /// the home of `key` is labeled as such.
    pub(super) fn role(&self, region: u8, key: Option<u32>) -> Option<&'static str> {
        let core = self.core(region)?;
        if core.has_lost_disk() {
            return Some("lost-disk");
        }
        match self.mode() {
            Mode::Strong if self.writer() == Some(region) => Some("leader"),
            Mode::Strong if self.config.witness() == Some(region) => Some("witness"),
            Mode::OneWriter => self.single_writer_role(region, core),
            Mode::HomeRegion if self.config.home(key?) == region => Some("home"),
            Mode::Strong | Mode::HomeRegion | Mode::MultiActive => None,
        }
    }

    /// The key of the word for a region that is, becomes or was the single writer; `None` for a plain replica.
    fn single_writer_role(&self, region: u8, core: &Region) -> Option<&'static str> {
        let assignment = core.assignment();
        if self.writer() != Some(region) {
            // Region 0 is the first writer. Another one may not have heard yet that it was replaced.
            let was_writer = region == 0 || assignment.writer == region;
            return if was_writer { Some("old-writer") } else { None };
        }
        // A writer that hands over to a successor accepts no writes either.
        if !core.accepts_writes() && assignment.successor.is_none() {
            return Some("promoting");
        }
        Some(if assignment.epoch > 1 { "new-writer" } else { "writer" })
    }

    /// The offset of a region's wall clock in microseconds, if it is a millisecond or more.
    pub(super) fn skew_us(&self, region: u8) -> Option<i64> {
        let wall_us = self.world.local_time(self.config.node(region)).wall_us;
        let offset_us = wall_us.saturating_sub(self.run.now_us().cast_signed());
        if offset_us.unsigned_abs() >= MS { Some(offset_us) } else { None }
    }

    /// The region with the shortest round trip from a user.
    pub(super) fn nearest(&self, user: NodeId) -> u8 {
        let place = self.config.routing.place(user);
        let distance = |region: &u8| (self.place(*region) != place, round_trip_us(place, self.place(*region)));
        self.config.regions().iter().min_by_key(distance).unwrap_or(0)
    }

    /// The region that DNS has named to a user, or the nearest one before the first answer.
    pub(super) fn region_of(&self, user: NodeId) -> u8 {
        let named = if let Node::User(core) = self.world.core(user) { core.region() } else { None };
        named.and_then(|node| self.config.routing.region_at(node)).unwrap_or_else(|| self.nearest(user))
    }

    pub(super) fn is_selected(&self, region: u8) -> bool {
        let node = self.config.node(region);
        let selected = self.options.selected.as_deref().and_then(Selectable::parse);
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

    /// The data key that the views follow: that of the followed request, or of a write that was lost since. Before any request,
    /// it is the plan's first key or else the lesson's. Under steady traffic only the followed request counts, and the default
    /// is key 0.
    pub(super) fn key(&self, lesson_key: Option<&str>) -> Option<u32> {
        let request = self.followed_request();
        if self.config.has_steady_traffic {
            return Some(request.map_or(0, |request| request.key));
        }
        if let Some(lost) = self.latest_lost().next()
            && request.as_ref().is_none_or(|request| request.at_us <= lost.fate_us)
        {
            return Some(lost.key);
        }
        if let Some(request) = request {
            return Some(request.key);
        }
        let name = match self.world.plan().workload.operations.first() {
            Some(planned) => planned.operation.key.as_str(),
            None => lesson_key?,
        };
        keys::seat(name).or_else(|| keys::number(name, "").ok())
    }

    /// The single request that the views follow, which is usually the latest write.
    fn followed_request(&self) -> Option<KeyRequest> {
        let operations = self.world.history().operations();
        let mut followed: Option<KeyRequest> = None;
        for record in self.checks.journal.requests.iter() {
            let operation = &operations[record.index];
            let Request::Data { op, .. } = operation.request else { continue };
            let request = KeyRequest {
                key: op.key().0,
                at_us: operation.invoked.0,
                user: operation.op.client,
                is_read: op.is_read(),
                has_ended: record.write.is_some() || record.object.is_some(),
            };
            if followed.as_ref().is_none_or(|earlier| request.displaces(earlier)) {
                followed = Some(request);
            }
        }
        followed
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

    /// The label that gives a region's cached value of a key. `None` unless the region works and its database has another value.
    pub(super) fn wrong_cache(&self, region: u8, key: u32) -> Option<String> {
        if !self.works(region) {
            return None;
        }
        let table = self.core(region)?.table();
        let local_us = self.world.local_time(self.config.node(region)).monotonic_us;
        let cached = table.cached(key, local_us)?;
        if cached.versions == table.database().get(key).versions {
            return None;
        }
        Some(self.say("cache", &[("value", &self.copy_text(key, cached))]))
    }

    /// The place of a user who is named after it, such as `Tokyo` for `user in Tokyo`.
    fn user_place(&self, user: NodeId) -> Option<&'static str> {
        let place = place_name(self.options.lang, self.config.routing.place(user));
        let names = self.names.nodes;
        // The system names every user after a place. A name from the plan is free text, and is never translated.
        let is_named_after_place = names.chosen_by(user).is_some() || names.given(user)?.contains(place);
        if is_named_after_place { Some(place) } else { None }
    }

    /// Like [`Frame::value`], but shortens the name on a booked seat to the user's place.
    pub(super) fn short_value(&self, key: u32, version: &Version) -> String {
        let is_booking = keys::is_seat(key) && matches!(version.content, Content::Value(_));
        if is_booking && let Some(place) = self.user_place(version.op.client) {
            return place.to_owned();
        }
        self.value(key, version)
    }
}
