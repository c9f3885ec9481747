//! The wordings on the cards, and the same facts for screen readers.

use super::facts::{Cache, DnsNews, Links};
use super::{CACHES, CHECKS, Card, Picture};
use crate::conditions;
use crate::core::config::Config;
use crate::traffic::{Continent, PLACES, Rate, RegionTraffic, place_name};
use crate::views::map::{TRAFFIC, says};
use netsplit_base::NodeId;
use netsplit_contract::inspect::NodeStatus;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Role, Text};
use netsplit_drawing::text::joined;
use netsplit_words::{self as words, render};

/// A line of text in several wordings, longest first.
pub(super) struct Line {
    wordings: Vec<String>,
    role: Role,
}

impl Line {
    pub(super) fn new(role: Role, wordings: Vec<String>) -> Line {
        Line { wordings, role }
    }

    pub(super) fn plain(&self, size: f64, width: f64) -> Label {
        let labels: Vec<Label> = self.wordings.iter().map(|text| Label::new(text, size, self.role)).collect();
        Label::first_within(labels, width)
    }

    /// A wording loses its weight before it gives way to a shorter one.
    pub(super) fn bold(&self, size: f64, width: f64) -> Label {
        let mut labels = Vec::new();
        for text in &self.wordings {
            let label = Label::new(text, size, self.role);
            labels.extend([label.clone().bold(), label]);
        }
        Label::first_within(labels, width)
    }

    pub(super) fn longest(&self) -> &str {
        self.wordings.first().map_or("", String::as_str)
    }
}

impl Picture<'_> {
    /// The line with this key and its shorter forms.
    pub(super) fn worded(&self, role: Role, key: &str, args: &[(&str, &str)]) -> Line {
        let mut wordings = Vec::new();
        for form in ["", ".short", ".shortest"] {
            let key = [Self::WORDS, key, form].concat();
            if words::text(self.lang(), &key).is_some() {
                wordings.push(words::format(self.lang(), &key, args));
            }
        }
        Line { wordings, role }
    }

    pub(super) fn counted(&self, role: Role, key: &str, n: u64) -> Line {
        self.worded(role, key, &[("n", &render::count(self.lang(), n))])
    }

    pub(super) fn rate(&self, rate: Rate, role: Role) -> Line {
        if rate.errors == 0 {
            return self.counted(role, "rate", rate.requests.into());
        }
        let mut line = self.counted(Role::Violated, "failing", rate.errors.into());
        if rate.errors < rate.requests {
            let [errors, all] = [rate.errors, rate.requests].map(|n| render::count(self.lang(), n.into()));
            line.wordings.insert(0, self.say("partly-failing", &[("n", &errors), ("all", &all)]));
        }
        line
    }

    /// The name on a card of this width. If one card has no room for its longest wording, none uses it.
    pub(super) fn users_title(&self, nodes: &[NodeId], width: f64) -> Line {
        let mut line = self.users_name(nodes);
        if self.grid.users.iter().any(|group| Text::width_of(self.users_name(group).longest(), Text::LEAST) > width) {
            line.wordings.remove(0);
        }
        line
    }

    fn users_name(&self, nodes: &[NodeId]) -> Line {
        if self.grid.users.iter().all(|group| group.len() == 1) {
            let mut line = self.place(self.facts.users(nodes[0]).place);
            let short = self.say("users-in", &[("place", line.longest())]);
            line.wordings.insert(0, short);
            line.wordings.insert(0, self.name(nodes[0]));
            return line;
        }
        let mut keys = Vec::new();
        for node in nodes {
            let key = continent_key(self.facts.users(*node).place);
            if !keys.contains(&key) {
                keys.push(key);
            }
        }
        let list = |form: &str| joined(keys.iter().map(|key| self.word(&[*key, form].concat())), ", ");
        Line::new(Role::Ink, vec![list(""), list(".short")])
    }

    /// The first three letters tell all places apart.
    pub(super) fn place(&self, place: u8) -> Line {
        let name = place_name(self.lang(), place);
        Line::new(Role::Ink, vec![name.to_owned(), name.chars().take(3).collect()])
    }

    pub(super) fn users_state(&self, nodes: &[NodeId]) -> Line {
        let demand = self.facts.demand(nodes);
        if demand.unresolved > 0 {
            return self.counted(Role::Violated, "unresolved", demand.unresolved.into());
        }
        // The cache above the card has the countdown.
        if self.grid.has_details && self.facts.cache(nodes[0]).is_some_and(|cache| cache.resolvers == 1) {
            return self.rate(demand.rate, Role::Muted);
        }
        match demand.old_answer_s {
            Some(left_s) => self.counted(if demand.rate.errors > 0 { Role::Violated } else { CACHES }, "old-answer", left_s),
            None => self.rate(demand.rate, Role::Muted),
        }
    }

    /// The title and the cached answer.
    pub(super) fn cache_lines(&self, cache: &Cache) -> [Line; 2] {
        let title = self.counted(Role::Muted, if cache.resolvers == 1 { "cache" } else { "cache-of" }, cache.resolvers as u64);
        if cache.left_s == 0 || cache.regions.is_empty() {
            return [title, self.worded(Role::Muted, "cache-empty", &[])];
        }
        let names = joined(cache.regions.iter().map(|region| self.name(self.facts.config.region(region))), ", ");
        [title, self.worded(Role::Ink, "cached", &[("regions", &names), ("n", &cache.left_s.to_string())])]
    }

    /// A region's faults, or else its weight if that counts.
    pub(super) fn region_tag(&self, region: &RegionTraffic) -> Line {
        let conditions = conditions::labels(self.lang(), region);
        let weights_differ = self.facts.traffic.regions.iter().any(|other| other.weight != region.weight);
        match conditions.first() {
            Some(first) => Line::new(Role::Ink, vec![conditions.join(", "), first.clone()]),
            None if region.expected_ppm.is_some() && weights_differ => self.counted(Role::Muted, "weight", region.weight.into()),
            None => Line::new(Role::Muted, Vec::new()),
        }
    }

    pub(super) fn vote_count(&self, region: &RegionTraffic) -> Line {
        let role = if region.votes() < region.voters { Role::Ink } else { Role::Muted };
        self.worded(role, "votes", &[("n", &region.votes().to_string()), ("all", &region.voters.to_string())])
    }

    pub(super) fn vote_trend(&self, region: usize) -> Line {
        let cut = self.facts.links(&self.grid.checkers, &[self.facts.traffic.regions[region].node]).cut;
        match (self.facts.failing(region), self.facts.recovering(region)) {
            (0, 0) if cut > 0 => self.counted(Role::Ink, "checkers-cut", cut as u64),
            (0, 0) => Line::new(CHECKS, Vec::new()),
            (failing, recovering) if failing >= recovering => self.counted(CHECKS, "checks-fail", failing as u64),
            (_, recovering) => self.counted(CHECKS, "checks-pass", recovering as u64),
        }
    }

    pub(super) fn checkers_name(&self) -> Line {
        let all = self.grid.checkers.len();
        let running = self.grid.checkers.iter().filter(|node| self.facts.probe.runs(**node)).count();
        let key = if running < all { "checkers-running" } else { "checkers" };
        self.worded(Role::Ink, key, &[("n", &running.to_string()), ("all", &all.to_string())])
    }

    /// The title, the answer and a remark.
    pub(super) fn dns_lines(&self) -> [Line; 3] {
        if !self.facts.probe.runs(Config::DNS) {
            let nothing = Line::new(Role::Muted, Vec::new());
            let remark = if self.facts.relies_on_connections() { "dns.connections-only" } else { "dns.caches-only" };
            return [self.worded(Role::Ink, "dns.silent", &[]), nothing, self.worded(Role::Muted, remark, &[])];
        }
        [self.worded(Role::Ink, "dns.answers", &[]), self.dns_answer(), self.dns_remark()]
    }

    fn dns_answer(&self) -> Line {
        let Picture { facts, grid, .. } = self;
        if facts.offered.is_empty() {
            return self.worded(Role::Violated, "dns.nothing", &[]);
        }
        let mut names = Vec::new();
        for &node in grid.rows.iter().flatten() {
            if facts.config.region_at(node).is_some_and(|region| facts.offered.has(region)) {
                names.push(self.name(node));
            }
        }
        let count = self.say("dns.some", &[("n", &names.len().to_string()), ("all", &facts.traffic.regions.len().to_string())]);
        Line::new(TRAFFIC, vec![names.join(", "), count])
    }

    fn dns_remark(&self) -> Line {
        let traffic = &self.facts.traffic;
        let about = |role: Role, key: &str, region: NodeId| self.worded(role, key, &[("region", &self.name(region))]);
        match self.facts.dns_news() {
            Some(DnsNews::HearsNoChecker) => self.worded(Role::Ink, "dns.no-reports", &[]),
            Some(DnsNews::NoneHealthy) => self.worded(Role::Ink, "dns.none-healthy", &[]),
            Some(DnsNews::Unnoticed(region)) => about(CHECKS, "dns.unnoticed", region),
            Some(DnsNews::FailsOpen(region)) => about(Role::Ink, "dns.fails-open", region),
            Some(DnsNews::Drained(region)) => about(Role::Ink, "dns.drained", region),
            Some(DnsNews::Removed { region, ago_s }) => self.worded(
                Role::Ink,
                "dns.removed",
                &[("region", &self.name(region)), ("n", &render::count(self.lang(), ago_s))],
            ),
            None => {
                let policy = words::word(self.lang(), traffic.policy);
                if !self.map.options.shows("ttl") {
                    return Line::new(Role::Muted, vec![policy.to_owned()]);
                }
                self.worded(Role::Muted, "dns.policy", &[("policy", policy), ("ttl", &self.duration(traffic.ttl_us))])
            }
        }
    }

    pub(super) fn cut_count(&self, links: Links) -> String {
        self.say("cut", &[("n", &links.cut.to_string()), ("all", &links.all.to_string())])
    }
}

/// For screen readers.
impl Picture<'_> {
    pub(super) fn spoken_node(&self, node: NodeId) -> String {
        // The diagram has already told the node's status.
        let status = NodeStatus::Running;
        match self.card(node) {
            Card::Dns => self.spoken_dns(),
            Card::Payments => says::service(&self.map, node, status),
            Card::Checkers => says::checker(&self.map, self.facts.config.checker_at(node).unwrap_or(0), status),
            Card::Users => {
                format!("{}. {}", self.users_state(&[node]).longest(), says::users(&self.map, self.facts.users(node), status))
            }
            Card::Region(at) => {
                let region = says::region(&self.map, &self.facts.traffic.regions[at], status);
                joined([self.vote_trend(at).longest(), &region], ". ")
            }
        }
    }

    pub(super) fn spoken_summary(&self) -> Vec<String> {
        let mut sentences = vec![self.spoken_dns(), format!("{}.", self.checkers_name().longest())];
        for (at, region) in self.facts.traffic.regions.iter().enumerate() {
            let lines = [self.rate(region.rate, TRAFFIC), self.region_tag(region), self.vote_count(region), self.vote_trend(at)];
            sentences.push(format!("{}: {}.", self.name(region.node), joined(lines.iter().map(Line::longest), ", ")));
        }
        for nodes in &self.grid.users {
            sentences.push(format!("{}: {}.", self.users_name(nodes).longest(), self.users_state(nodes).longest()));
            if self.grid.has_details
                && let Some(cache) = self.facts.cache(nodes[0])
            {
                let [title, answer] = self.cache_lines(&cache);
                sentences.push(format!("{}: {}.", title.longest(), answer.longest()));
            }
        }
        sentences
    }

    fn spoken_dns(&self) -> String {
        let [title, answer, remark] = self.dns_lines();
        format!("{} ({}).", joined([title.longest(), answer.longest()], " "), remark.longest())
    }

    /// A line or a band between two cards, or between a card and several regions.
    pub(super) fn spoken_link(&self, ends: [&[NodeId]; 2], traffic: Option<&Line>) -> String {
        let [from, to] = ends.map(|nodes| self.group_name(nodes));
        let links = self.facts.links(ends[0], ends[1]);
        let cut = if links.cut > 0 { self.cut_count(links) } else { String::new() };
        joined([self.say("link", &[("from", &from), ("to", &to)]).as_str(), traffic.map_or("", Line::longest), &cut], ", ")
    }

    fn group_name(&self, nodes: &[NodeId]) -> String {
        match self.card(nodes[0]) {
            Card::Users => self.users_name(nodes).longest().to_owned(),
            Card::Checkers => words::word(self.lang(), "router.group.checkers").to_owned(),
            _ => joined(nodes.iter().map(|node| self.name(*node)), ", "),
        }
    }
}

fn continent_key(place: u8) -> &'static str {
    match PLACES[usize::from(place)].continent {
        Continent::Africa => "africa",
        Continent::Asia => "asia",
        Continent::Europe => "europe",
        Continent::NorthAmerica => "north-america",
        Continent::Oceania => "oceania",
        Continent::SouthAmerica => "south-america",
    }
}
