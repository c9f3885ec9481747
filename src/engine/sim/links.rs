//! The network between nodes: channels, cuts, clogs and holds, per directed link.

use super::plan::{Channel, ChannelPatch, ChannelRule, Cluster, Cut, Network, Refusal};
use netsplit_base::ids::PlaceKind;
use netsplit_base::{Encoder, EventId, NodeId, Place, Sorted, sorted};
use netsplit_node::Class;
use std::sync::Arc;

/// A directed link.
pub type Link = (NodeId, NodeId);

/// State of a directed link that has been used.
#[derive(Clone, Debug, Default)]
pub struct LinkState {
    /// Messages sent on it so far.
    pub sends: u32,
    /// One more than the greatest number that arrived on it.
    pub arrived: u32,
    /// Duplicates made by the user so far.
    pub hand_copies: u32,
    /// Messages lost on it so far.
    pub losses: u32,
    /// Arrival of the last message that kept the order, microseconds.
    pub last_due_us: u64,
    /// Channels by class, and the version of the rules that gave them. Boxed, because most runs have no rules.
    channels: Option<Box<([Channel; 3], u32)>>,
}

/// A period during which links are stalled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Clog {
    link: Link,
    start_us: u64,
    end_us: u64,
}

/// Message delays between node locations.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Distances {
    /// The place of each node.
    places: Vec<u16>,
    /// Least and greatest delay from each place to each, microseconds.
    delays_us: Vec<Vec<(u64, u64)>>,
}

impl Distances {
    /// Puts nodes at `count` locations; `delay_us` gives the minimum and maximum delay between two of them.
    pub fn new(places: Vec<u16>, count: u16, delay_us: impl Fn(u16, u16) -> (u64, u64)) -> Distances {
        Distances { places, delays_us: (0..count).map(|from| (0..count).map(|to| delay_us(from, to)).collect()).collect() }
    }

    /// The least and the greatest delay of a link.
    pub fn delay_us(&self, (from, to): Link) -> Option<(u64, u64)> {
        let place = |node: NodeId| self.places.get(node.index()).map(|place| usize::from(*place));
        self.delays_us.get(place(from)?)?.get(place(to)?).copied()
    }
}

/// All links.
#[derive(Clone, Debug)]
pub struct Links {
    cluster: Cluster,
    default: Channel,
    /// Overrides of the default that follow from node locations.
    distances: Option<Arc<Distances>>,
    rules: Vec<ChannelRule>,
    /// How many of the rules are the plan's own.
    planned_rules: usize,
    by_kind: bool,
    version: u32,
    /// Used links, in the order of their first use.
    used: Vec<LinkState>,
    /// For each sender, its receivers in order with their positions in `used`. Small entries keep searching and inserting cheap.
    positions: Vec<Vec<(NodeId, u32)>>,
    cuts: Vec<Cut>,
    cut_links: Arc<Sorted<Link>>,
    /// In the order of their links.
    clogs: Vec<Clog>,
    held: Sorted<Link>,
}

impl Links {
    /// Healthy links with the plan's channels.
    pub fn new(cluster: Cluster, network: &Network) -> Links {
        let mut links = Links {
            cluster,
            default: network.default,
            distances: None,
            rules: network.rules.clone(),
            planned_rules: network.rules.len(),
            by_kind: false,
            version: 0,
            used: Vec::new(),
            positions: vec![Vec::new(); cluster.nodes()],
            cuts: Vec::new(),
            cut_links: Arc::default(),
            clogs: Vec::new(),
            held: Sorted::default(),
        };
        links.rules_changed();
        links
    }

    /// Sets the node locations. The plan's rules apply on top of them.
    pub(super) fn set_distances(&mut self, distances: Distances) {
        self.distances = Some(Arc::new(distances));
        self.rules_changed();
    }

    /// The state of a link; made when it is first used.
    #[inline]
    pub fn state(&mut self, (from, to): Link) -> &mut LinkState {
        let list = &mut self.positions[from.index()];
        let place = list.binary_search_by_key(&to, |(to, _)| *to).unwrap_or_else(|place| {
            list.insert(place, (to, self.used.len() as u32));
            self.used.push(LinkState::default());
            place
        });
        &mut self.used[list[place].1 as usize]
    }

    /// What the link does with a message of this class and kind.
    #[inline]
    pub fn channel(&mut self, link: Link, class: Class, kind: u8) -> Channel {
        if self.rules.is_empty() {
            return self.unruled_channel(link);
        }
        if self.by_kind {
            return self.resolve(link, class, Some(kind));
        }
        let version = self.version;
        if let Some((channels, _)) = self.state(link).channels.as_deref().filter(|(_, of)| *of == version) {
            return channels[class as usize];
        }
        let channels = [Class::Request, Class::Reply, Class::OneWay].map(|class| self.resolve(link, class, None));
        self.state(link).channels = Some(Box::new((channels, version)));
        channels[class as usize]
    }

    fn resolve(&self, link: Link, class: Class, kind: Option<u8>) -> Channel {
        self.resolve_with(&self.rules, link, class, kind)
    }

    fn resolve_with(&self, rules: &[ChannelRule], link: Link, class: Class, kind: Option<u8>) -> Channel {
        let mut channel = self.unruled_channel(link);
        for rule in rules.iter().filter(|rule| selects(rule, link, class, kind)) {
            patch(&mut channel, &rule.set);
        }
        channel
    }

    fn rules_changed(&mut self) {
        self.by_kind = self.rules.iter().any(|rule| rule.select.kind.is_some());
        self.version += 1;
    }

    /// Adds a channel rule; the last one wins.
    pub fn add_rule(&mut self, rule: &ChannelRule) -> Result<(), Refusal> {
        check_patch(&rule.set)?;
        for node in rule.select.from.iter().chain(&rule.select.to) {
            self.check(*node)?;
        }
        // A new rule for the same messages overwrites the fields it sets, so that moving a slider does not pile up rules.
        if let Some(same) = self.rules[self.planned_rules..].iter_mut().find(|old| old.select == rule.select) {
            merge(&mut same.set, &rule.set);
        } else {
            self.rules.push(rule.clone());
        }
        self.rules_changed();
        Ok(())
    }

    /// Takes back every rule that is not the plan's.
    pub fn reset_rules(&mut self) {
        self.rules.truncate(self.planned_rules);
        self.rules_changed();
    }

    /// True if nothing passes.
    #[inline]
    pub fn is_cut(&self, link: Link) -> bool {
        self.cut_links.contains(link)
    }

    /// Cuts links.
    pub fn cut(&mut self, cut: &Cut) -> Result<(), Refusal> {
        let links = self.links_of(cut)?;
        if links.is_empty() {
            return Err(Refusal::NothingToDo("empty-cut"));
        }
        Arc::make_mut(&mut self.cut_links).extend(links);
        self.cuts.push(cut.clone());
        Ok(())
    }

    /// Heals partitions, stalls and holds on these links, or on all if the list is empty. Returns the holds that ended.
    pub fn heal(&mut self, links: &[Link]) -> Result<Vec<Link>, Refusal> {
        self.check_links(links)?;
        if links.is_empty() {
            self.cuts.clear();
            self.cut_links = Arc::default();
            self.clogs.clear();
            return Ok(std::mem::take(&mut self.held).iter().collect());
        }
        let cut = Arc::make_mut(&mut self.cut_links);
        links.iter().for_each(|link| {
            cut.remove(*link);
        });
        self.clogs.retain(|clog| !links.contains(&clog.link));
        let rest: Vec<Link> = self.cut_links.iter().collect();
        // The remaining cut links no longer form the original partition.
        self.cuts = if rest.is_empty() { Vec::new() } else { vec![Cut::Links(rest)] };
        Ok(links.iter().copied().filter(|link| self.held.remove(*link)).collect())
    }

    /// Open cuts, in the order in which they were made.
    pub fn cuts(&self) -> &[Cut] {
        &self.cuts
    }

    /// Stalls links from `start_us` to `end_us`.
    pub fn clog(&mut self, links: &[Link], start_us: u64, end_us: u64) -> Result<(), Refusal> {
        self.check_links(links)?;
        self.clogs.extend(links.iter().map(|&link| Clog { link, start_us, end_us }));
        sorted::sort_by_key(&mut self.clogs, |clog| clog.link);
        Ok(())
    }

    /// Forgets clogs that have ended.
    pub fn forget_clogs_before(&mut self, now_us: u64) {
        self.clogs.retain(|clog| clog.end_us > now_us);
    }

    /// The actual arrival time of a message due at `due_us`: the end of any stall it runs into.
    #[inline]
    pub fn unclogged(&self, link: Link, mut due_us: u64) -> u64 {
        if self.clogs.is_empty() {
            return due_us;
        }
        let first = self.clogs.partition_point(|clog| clog.link < link);
        let of_link = || self.clogs[first..].iter().take_while(|clog| clog.link == link);
        while let Some(clog) = of_link().find(|clog| (clog.start_us..clog.end_us).contains(&due_us)) {
            due_us = clog.end_us;
        }
        due_us
    }

    /// The end of the link's current stall.
    pub fn clogged_until(&self, link: Link, now_us: u64) -> Option<u64> {
        let end = self.unclogged(link, now_us);
        (end > now_us).then_some(end)
    }

    /// Holds messages sent on these links.
    pub fn hold(&mut self, links: &[Link]) -> Result<(), Refusal> {
        self.check_links(links)?;
        self.held.extend(links.iter().copied());
        Ok(())
    }

    /// Stops holding messages on these links, or on all if the list is empty. Returns the links that were held.
    pub fn release(&mut self, links: &[Link]) -> Result<Vec<Link>, Refusal> {
        self.check_links(links)?;
        let released: Vec<Link> = match links {
            [] => std::mem::take(&mut self.held).iter().collect(),
            _ => links.iter().copied().filter(|link| self.held.remove(*link)).collect(),
        };
        if released.is_empty() { Err(Refusal::NothingToDo("nothing-held")) } else { Ok(released) }
    }

    /// True if the link holds its messages.
    #[inline]
    pub fn is_held(&self, link: Link) -> bool {
        self.held.contains(link)
    }

    /// Whether every link holds its messages, and no cut, stall, distance or rule sets one apart from another.
    pub(super) fn are_only_held(&self, now_us: u64) -> bool {
        let nodes = self.cluster.nodes();
        self.held.iter().len() == nodes * nodes.saturating_sub(1)
            && self.cut_links.is_empty()
            && self.clogs.iter().all(|clog| clog.end_us <= now_us)
            && self.distances.is_none()
            && self.rules.iter().all(|rule| rule.select.from.is_empty() && rule.select.to.is_empty())
    }

    /// Links on which nothing passes, in order.
    pub fn all_cut(&self) -> impl Iterator<Item = Link> + '_ {
        self.cut_links.iter()
    }

    /// Links that hold their messages, in order.
    pub fn all_held(&self) -> impl Iterator<Item = Link> + '_ {
        self.held.iter()
    }

    /// The number of links with a stall that has not ended, even if it has yet to begin.
    pub fn stalled_count(&self, now_us: u64) -> usize {
        let by_link = self.clogs.chunk_by(|a, b| a.link == b.link);
        by_link.filter(|clogs| clogs.iter().any(|clog| clog.end_us > now_us)).count()
    }

    /// The number of cut links, plus those of held and of stalled ones.
    pub(super) fn blocked_count(&self, now_us: u64) -> usize {
        self.cut_links.iter().len() + self.held.iter().len() + self.stalled_count(now_us)
    }

    /// Whether some messages fare better than they would with the `earlier` rules.
    pub(super) fn has_better_channel(&self, earlier: &[ChannelRule]) -> bool {
        if self.rules == earlier {
            return false;
        }
        let mut named = Vec::new();
        let mut kinds = vec![None];
        for rule in self.rules.iter().chain(earlier) {
            named.extend(rule.select.from.iter().chain(&rule.select.to));
            if !kinds.contains(&rule.select.kind) {
                kinds.push(rule.select.kind);
            }
        }
        // Two nodes stand for all that no rule names, because a thousand nodes have a million links.
        let mut nodes: Vec<NodeId> = sorted::distinct(named);
        let unnamed = Vec::from_iter((0..self.cluster.nodes() as u16).map(NodeId).filter(|node| !nodes.contains(node)).take(2));
        nodes.extend(unnamed);
        for &from in &nodes {
            for &to in &nodes {
                if from != to && kinds.iter().any(|kind| self.is_link_better(earlier, (from, to), *kind)) {
                    return true;
                }
            }
        }
        false
    }

    fn is_link_better(&self, earlier: &[ChannelRule], link: Link, kind: Option<u8>) -> bool {
        [Class::Request, Class::Reply, Class::OneWay].into_iter().any(|class| {
            let now = self.resolve(link, class, kind);
            let before = self.resolve_with(earlier, link, class, kind);
            now.loss_ppm < before.loss_ppm
                || now.delay_us_max < before.delay_us_max
                || now.duplicate_ppm < before.duplicate_ppm
                || now.reorder_ppm < before.reorder_ppm
        })
    }

    /// The plan's rules, followed by those that actions have added.
    pub fn rules(&self) -> &[ChannelRule] {
        &self.rules
    }

    /// Whether the nodes' locations decide the delays.
    pub fn has_distances(&self) -> bool {
        self.distances.is_some()
    }

    /// Links with a cut, a clog, a hold or a rule that is not the plan's.
    pub fn troubled(&self, now_us: u64) -> Sorted<Link> {
        self.troubled_with(self.cut_links.iter().collect(), now_us)
    }

    /// The same without the links that are cut in both directions, of which a large cluster has too many to visit for each picture.
    pub fn troubled_beside_splits(&self, now_us: u64) -> Sorted<Link> {
        let mut one_way = Sorted::default();
        if self.cuts.iter().any(|cut| matches!(cut, Cut::OneWay { .. } | Cut::Links(_))) {
            one_way.extend(self.cut_links.iter().filter(|&(from, to)| !self.is_cut((to, from))));
        }
        self.troubled_with(one_way, now_us)
    }

    /// Adds the links with a clog, a hold or a rule that is not the plan's.
    fn troubled_with(&self, mut troubled: Sorted<Link>, now_us: u64) -> Sorted<Link> {
        troubled.extend(self.held.iter());
        troubled.extend(self.clogs.iter().map(|clog| clog.link).filter(|&link| self.clogged_until(link, now_us).is_some()));
        let nodes = self.cluster.nodes() as u16;
        // Above a hundred nodes, a general rule affects too many links to draw.
        if !self.rules.is_empty() && nodes <= 100 {
            for link in (0..nodes).flat_map(|a| (0..nodes).map(move |b| (NodeId(a), NodeId(b)))) {
                let unruled = self.unruled_channel(link);
                let faulty = |class| {
                    let now = self.resolve(link, class, None);
                    (now.loss_ppm, now.duplicate_ppm, now.reorder_ppm) != (0, 0, 0)
                        || (now.delay_us_min, now.delay_us_max) != (unruled.delay_us_min, unruled.delay_us_max)
                };
                if link.0 != link.1 && [Class::Request, Class::Reply, Class::OneWay].into_iter().any(faulty) {
                    troubled.insert(link);
                }
            }
        }
        troubled
    }

    /// Whether any link is cut, stalled or held.
    pub fn is_any_blocked(&self, now_us: u64) -> bool {
        !self.cut_links.is_empty() || self.is_any_stalled_or_held(now_us)
    }

    /// Whether any link keeps its messages for later.
    pub fn is_any_stalled_or_held(&self, now_us: u64) -> bool {
        let is_stalled = |clog: &Clog| (clog.start_us..clog.end_us).contains(&now_us);
        !self.held.is_empty() || self.clogs.iter().any(is_stalled)
    }

    /// Whether a rule that no later rule overrides makes a channel `is_faulty`, for any kind of message.
    pub fn has_faulty_rule(&self, is_faulty: impl Fn(Channel) -> bool) -> bool {
        let nodes = || (0..self.cluster.nodes() as u16).map(NodeId);
        self.rules.iter().any(|rule| {
            let mut alone = self.default;
            patch(&mut alone, &rule.set);
            let kind = rule.select.kind;
            let is_in_force = |link, class| selects(rule, link, class, kind) && is_faulty(self.resolve(link, class, kind));
            let mut links = nodes().flat_map(|from| nodes().filter(move |to| *to != from).map(move |to| (from, to)));
            is_faulty(alone)
                && links
                    .any(|link| [Class::Request, Class::Reply, Class::OneWay].into_iter().any(|class| is_in_force(link, class)))
        })
    }

    /// A bound on the time that any link takes for any kind of message, unless it stalls; microseconds. It ignores locations.
    pub fn longest_delay_us(&self) -> u64 {
        let patches = || self.rules.iter().map(|rule| &rule.set);
        let delay_us = patches().filter_map(|set| Some(set.delay_us?.1)).fold(self.default.delay_us_max, u64::max);
        let extra_us = patches().filter_map(|set| set.reorder_us_max).fold(self.default.reorder_us_max, u64::max);
        delay_us.saturating_add(extra_us)
    }

    /// What a link does with messages of a class, whatever their kind.
    pub fn channel_now(&self, link: Link, class: Class) -> Channel {
        self.resolve(link, class, None)
    }

    /// What a link does if no rule says otherwise.
    #[inline]
    pub fn unruled_channel(&self, link: Link) -> Channel {
        let mut channel = self.default;
        if let Some((min, max)) = self.distances.as_ref().and_then(|distances| distances.delay_us(link)) {
            (channel.delay_us_min, channel.delay_us_max) = (min, max);
        }
        channel
    }

    /// The directed links that a cut takes away.
    pub fn links_of(&self, cut: &Cut) -> Result<Vec<Link>, Refusal> {
        let all: Vec<NodeId> = (0..self.cluster.nodes() as u16).map(NodeId).collect();
        let between = |from: &[NodeId], to: &[NodeId]| -> Vec<Link> {
            from.iter().flat_map(|&a| to.iter().filter(move |&&b| a != b).map(move |&b| (a, b))).collect()
        };
        let both = |a: &[NodeId], b: &[NodeId]| [between(a, b), between(b, a)].concat();
        Ok(match cut {
            Cut::Islands(listed) => {
                self.check_distinct(listed.iter().flatten())?;
                let rest: Vec<NodeId> = all.iter().copied().filter(|node| !listed.iter().flatten().any(|n| n == node)).collect();
                let mut sides: Vec<&[NodeId]> = listed.iter().map(Vec::as_slice).collect();
                sides.push(&rest);
                let pairs = (0..sides.len()).flat_map(|i| (0..i).map(move |j| (i, j)));
                pairs.flat_map(|(i, j)| both(sides[i], sides[j])).collect()
            }
            Cut::Bridge { bridge, left, right } => {
                self.check_distinct(left.iter().chain(right).chain([bridge]))?;
                both(left, right)
            }
            Cut::Ring(order) => {
                self.check_distinct(order.iter())?;
                let place = |node: NodeId| order.iter().position(|n| *n == node);
                let neighbours = |a: NodeId, b: NodeId| match (place(a), place(b)) {
                    (Some(i), Some(j)) => i.abs_diff(j) == 1 || i.abs_diff(j) + 1 == order.len(),
                    _ => true,
                };
                between(&all, &all).into_iter().filter(|&(a, b)| !neighbours(a, b)).collect()
            }
            Cut::OneWay { from, to } => {
                from.iter().chain(to).try_for_each(|node| self.check(*node))?;
                between(from, to)
            }
            Cut::Isolate(node) => {
                self.check(*node)?;
                both(&[*node], &all)
            }
            Cut::Links(links) => {
                self.check_links(links)?;
                links.clone()
            }
        })
    }

    /// Appends the network's active faults: partitions, holds, rules and stalls.
    pub fn encode_faults(&self, now_us: u64, to: &mut Encoder) {
        let clogged: Sorted<Link> = self.clogs.iter().filter(|clog| clog.end_us > now_us).map(|clog| clog.link).collect();
        for links in [&*self.cut_links, &self.held, &clogged] {
            to.put_by_id(links.iter());
        }
        to.len(self.rules.len() - self.planned_rules);
        for rule in &self.rules[self.planned_rules..] {
            to.list(rule.select.from.iter());
            to.list(rule.select.to.iter());
            to.option(rule.select.class.map(|class| class as u8).as_ref());
            to.option(rule.select.kind.as_ref());
            to.option(rule.set.loss_ppm.as_ref());
            to.option(rule.set.duplicate_ppm.as_ref());
            to.option(rule.set.reorder_ppm.as_ref());
            to.option(rule.set.reorder_us_max.as_ref());
            to.option(rule.set.delay_us.map(|range| range.0).as_ref());
            to.option(rule.set.delay_us.map(|range| range.1).as_ref());
        }
    }

    /// Appends the time until each stall begins and ends.
    pub(super) fn encode_stalls(&self, now_us: u64, to: &mut Encoder) {
        for clog in self.clogs.iter().filter(|clog| clog.end_us > now_us) {
            to.put(&(clog.link, clog.start_us.saturating_sub(now_us), clog.end_us - now_us));
        }
    }

    /// The number of messages sent on a link so far.
    pub(super) fn sends(&self, (from, to): Link) -> u32 {
        let used = self.positions.get(from.index()).and_then(|list| list.iter().find(|(receiver, _)| *receiver == to));
        used.map_or(0, |(_, position)| self.used[*position as usize].sends)
    }

    /// Every directed link of a node.
    pub fn around(&self, node: NodeId) -> Vec<Link> {
        let others = (0..self.cluster.nodes() as u16).map(NodeId).filter(move |other| *other != node);
        others.flat_map(|other| [(node, other), (other, node)]).collect()
    }

    fn check(&self, node: NodeId) -> Result<(), Refusal> {
        if node.index() < self.cluster.nodes() { Ok(()) } else { Err(Refusal::NoSuchNode(node)) }
    }

    fn check_links(&self, links: &[Link]) -> Result<(), Refusal> {
        for &(from, to) in links {
            self.check(from)?;
            self.check(to)?;
            if from == to {
                return Err(Refusal::BadValue("link", "between two different nodes"));
            }
        }
        Ok(())
    }

    fn check_distinct<'a>(&self, nodes: impl Iterator<Item = &'a NodeId>) -> Result<(), Refusal> {
        let mut seen = vec![false; self.cluster.nodes()];
        for node in nodes {
            self.check(*node)?;
            if std::mem::replace(&mut seen[node.index()], true) {
                return Err(Refusal::BadValue("cut", "each node on one side only"));
            }
        }
        Ok(())
    }
}

/// The id of a message: the n-th send on its link.
pub fn message_id((from, to): Link, n: u32) -> EventId {
    EventId::new(Place::of_link(PlaceKind::Link, from, to), n)
}

pub fn selects(rule: &ChannelRule, (from, to): Link, class: Class, kind: Option<u8>) -> bool {
    let select = &rule.select;
    (select.from.is_empty() || select.from.contains(&from))
        && (select.to.is_empty() || select.to.contains(&to))
        && select.class.is_none_or(|only| only == class)
        && select.kind.is_none_or(|only| kind == Some(only))
}

fn patch(channel: &mut Channel, set: &ChannelPatch) {
    if let Some((min, max)) = set.delay_us {
        (channel.delay_us_min, channel.delay_us_max) = (min, max);
    }
    channel.loss_ppm = set.loss_ppm.unwrap_or(channel.loss_ppm);
    channel.duplicate_ppm = set.duplicate_ppm.unwrap_or(channel.duplicate_ppm);
    channel.reorder_ppm = set.reorder_ppm.unwrap_or(channel.reorder_ppm);
    channel.reorder_us_max = set.reorder_us_max.unwrap_or(channel.reorder_us_max);
}

pub fn merge(old: &mut ChannelPatch, new: &ChannelPatch) {
    old.delay_us = new.delay_us.or(old.delay_us);
    old.loss_ppm = new.loss_ppm.or(old.loss_ppm);
    old.duplicate_ppm = new.duplicate_ppm.or(old.duplicate_ppm);
    old.reorder_ppm = new.reorder_ppm.or(old.reorder_ppm);
    old.reorder_us_max = new.reorder_us_max.or(old.reorder_us_max);
}

fn check_patch(set: &ChannelPatch) -> Result<(), Refusal> {
    const PPM: &str = "from 0 to 1,000,000";
    const LONGEST_US: u64 = 3_600_000_000;
    if set.delay_us.is_some_and(|(min, max)| min > max || max > LONGEST_US) {
        return Err(Refusal::BadValue("delay", "a range from minimum to maximum, at most one hour"));
    }
    if set.reorder_us_max.is_some_and(|max| max > LONGEST_US) {
        return Err(Refusal::BadValue("reorder", "at most one hour"));
    }
    for (field, ppm) in [("loss", set.loss_ppm), ("duplicate", set.duplicate_ppm), ("reorder", set.reorder_ppm)] {
        if ppm.is_some_and(|ppm| ppm > 1_000_000) {
            return Err(Refusal::BadValue(field, PPM));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn links(servers: u16, clients: u16) -> Links {
        Links::new(Cluster { servers, clients }, &Network::default())
    }

    fn nodes(ids: &[u16]) -> Vec<NodeId> {
        ids.iter().map(|&id| NodeId(id)).collect()
    }

    fn cut_pairs(cut: Cut) -> Vec<(u16, u16)> {
        let mut pairs: Vec<_> = links(4, 1).links_of(&cut).unwrap().into_iter().map(|(a, b)| (a.0, b.0)).collect();
        pairs.sort();
        pairs
    }

    #[test]
    fn unlisted_nodes_form_one_more_side() {
        let pairs = cut_pairs(Cut::Islands(vec![nodes(&[0, 1])]));
        assert_eq!(pairs.len(), 2 * 2 * 3);
        assert!(pairs.contains(&(4, 0)) && pairs.contains(&(0, 4)) && !pairs.contains(&(2, 4)));
    }

    #[test]
    fn a_bridge_is_seen_by_both_sides() {
        let pairs = cut_pairs(Cut::Bridge { bridge: NodeId(2), left: nodes(&[0, 1]), right: nodes(&[3]) });
        assert_eq!(pairs, [(0, 3), (1, 3), (3, 0), (3, 1)]);
    }

    #[test]
    fn a_ring_partition_connects_only_neighbors_and_unlisted_nodes() {
        let pairs = cut_pairs(Cut::Ring(nodes(&[0, 1, 2, 3])));
        assert_eq!(pairs, [(0, 2), (1, 3), (2, 0), (3, 1)]);
    }

    #[test]
    fn a_one_way_partition_blocks_only_one_direction() {
        assert_eq!(cut_pairs(Cut::OneWay { from: nodes(&[0]), to: nodes(&[1, 2]) }), [(0, 1), (0, 2)]);
    }

    #[test]
    fn bad_cuts_are_refused() {
        let mut links = links(3, 0);
        assert_eq!(links.cut(&Cut::Isolate(NodeId(3))), Err(Refusal::NoSuchNode(NodeId(3))));
        assert!(links.cut(&Cut::Islands(vec![nodes(&[0]), nodes(&[0])])).is_err());
        assert!(links.cut(&Cut::Links(vec![])).is_err());
        assert!(links.cuts().is_empty());
    }

    #[test]
    fn a_rule_for_replies_leaves_requests_alone() {
        let mut links = links(3, 0);
        let select = super::super::plan::Selector { class: Some(Class::Reply), to: nodes(&[0]), ..Default::default() };
        links.add_rule(&ChannelRule { select, set: ChannelPatch { loss_ppm: Some(300_000), ..Default::default() } }).unwrap();
        assert_eq!(links.channel((NodeId(1), NodeId(0)), Class::Reply, 0).loss_ppm, 300_000);
        assert_eq!(links.channel((NodeId(1), NodeId(0)), Class::Request, 0).loss_ppm, 0);
        assert_eq!(links.channel((NodeId(0), NodeId(1)), Class::Reply, 0).loss_ppm, 0);
        links.reset_rules();
        assert_eq!(links.channel((NodeId(1), NodeId(0)), Class::Reply, 0).loss_ppm, 0);
    }

    #[test]
    fn a_rule_comes_after_the_distance() {
        let mut links = links(3, 0);
        links.set_distances(Distances::new(vec![0, 1, 1], 2, |from, to| if from == to { (1, 2) } else { (70, 80) }));
        let delay = |links: &mut Links, from, to| links.channel((NodeId(from), NodeId(to)), Class::Request, 0).delay_us_min;
        assert_eq!([delay(&mut links, 0, 1), delay(&mut links, 2, 0), delay(&mut links, 1, 2)], [70, 70, 1]);
        assert!(links.troubled(0).is_empty(), "a long way is no fault");
        let select = super::super::plan::Selector { to: nodes(&[1]), ..Default::default() };
        links.add_rule(&ChannelRule { select, set: ChannelPatch { delay_us: Some((5, 5)), ..Default::default() } }).unwrap();
        assert_eq!([delay(&mut links, 0, 1), delay(&mut links, 0, 2)], [5, 70]);
        assert!(links.troubled(0).contains((NodeId(0), NodeId(1))) && !links.troubled(0).contains((NodeId(0), NodeId(2))));
    }

    #[test]
    fn clogs_that_follow_each_other_add_up() {
        let mut links = links(2, 0);
        let link = (NodeId(0), NodeId(1));
        links.clog(&[link], 100, 200).unwrap();
        links.clog(&[link], 200, 300).unwrap();
        assert_eq!((links.unclogged(link, 150), links.unclogged(link, 99), links.unclogged(link, 300)), (300, 99, 300));
    }
}
