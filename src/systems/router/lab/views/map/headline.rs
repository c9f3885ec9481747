//! The headline of the map: the quantity that matters most at the cursor, and the parts that it consists of.

use super::doubts::Doubts;
use super::routes::{self, Route};
use super::stage::Stage;
use super::{MapInput, TRAFFIC, says, sum};
use crate::Router;
use crate::core::places::{distance_km, round_trip_us};
use crate::core::policy::Policy;
use crate::core::role::Role as Core;
use crate::failover::{CACHES_HUE, CHECKS_HUE};
use crate::lab::checks::property;
use crate::traffic::{Rate, RegionTraffic, UsersTraffic, place_name, slowest, votes_needed};
use netsplit_base::NodeId;
use netsplit_base::time::SECOND;
use netsplit_contract::inspect::{NodeStatus, Status};
use netsplit_contract::run::Run;
use netsplit_contract::shared_fault;
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::figure::Figure;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Role};
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_toolkit::service::failing_percent;
use netsplit_words::{self as words, render};

/// A figure and its bar.
#[derive(Default)]
pub(super) struct Headline {
    figure: Figure,
    /// At most two parts.
    parts: Vec<Part>,
    /// They take the place of the parts.
    doubts: Option<Doubts>,
    /// The region that the figure is about.
    pub(super) subject: Option<NodeId>,
    /// The routes that one group of users has taken.
    pub(super) routes: Vec<Route>,
    /// The index of those users.
    pub(super) users: Option<usize>,
    /// The votes that any region needs.
    pub(super) votes_needed: Option<u32>,
}

struct Part {
    amount: u64,
    label: String,
    role: Role,
}

impl Headline {
    fn about(region: NodeId) -> Headline {
        Headline { subject: Some(region), ..Headline::default() }
    }

    /// The first headline that applies.
    pub(super) fn of(input: &MapInput<'_>, run: &dyn Run, is_playground: bool) -> Headline {
        let votes_needed = input.traffic.regions.first().and_then(|region| votes_needed(run, region.voters as u32));
        let writer = Writer { input, votes_needed };
        let mut headline = writer
            .double_charge(run)
            .or_else(|| writer.losses(run))
            .or_else(|| writer.overload().filter(|_| is_playground))
            .or_else(|| writer.failover())
            .or_else(|| writer.failures())
            .or_else(|| writer.open_dns())
            .or_else(|| writer.votes())
            .or_else(|| writer.slowness(run))
            .or_else(|| writer.share())
            .or_else(|| writer.latency(run))
            .or_else(|| writer.new_fault())
            .unwrap_or_else(|| if is_playground { writer.all_served() } else { writer.traffic() });
        if is_playground {
            writer.lead_with_failures(&mut headline.figure);
            let mut gray = input.traffic.regions.iter().filter(|region| region.runs && (1..100).contains(&region.fails_percent));
            if let Some(region) = gray.find(|region| region.is_healthy && headline.subject == Some(region.node)) {
                headline.doubts = Doubts::about(input, run, region.node);
            }
        }
        Headline { votes_needed, ..headline }
    }

    /// The figure and its parts as one text for screen readers.
    pub(super) fn text(&self, input: &MapInput<'_>) -> String {
        let text = self.parts.iter().fold(self.figure.text(), |text, part| format!("{text} {}.", part.label));
        self.routes.iter().fold(text, |text, route| format!("{text} {}, {}.", input.name(route.region), route.text(input)))
    }

    /// The rates of all regions in the last full second before the subject's trouble.
    pub(super) fn rates_before(&self, input: &MapInput<'_>, run: &dyn Run) -> Option<Vec<Rate>> {
        let trouble = input.traffic.regions.iter().find(|region| self.subject == Some(region.node))?.trouble;
        let second = (trouble.since_us.or(trouble.out_since_us)? / SECOND).checked_sub(1).filter(|second| *second > 0)?;
        Some(CheckedWorld::<Router>::of(run)?.checks().seconds().since(second).next()?.1)
    }

    /// Draws the figure, and above it the parts end to end. A comparison of two routes takes their place.
    pub(super) fn draw(&self, sheet: &mut Sheet, input: &MapInput<'_>, stage: &Stage) {
        if let Some(pair) = routes::pair(&self.routes)
            && stage.corner.height >= routes::HEIGHT_MIN
        {
            routes::draw(sheet, input, pair, stage.corner);
            sheet.describe(stage.corner, || "figure".to_owned(), || self.text(input));
            return;
        }
        self.figure.draw(sheet, stage.figure);
        sheet.push(rounded(stage.figure, 6.0).outlined(Role::Line, 1.0));
        if let Some((doubts, area)) = self.doubts.as_ref().zip(stage.bar) {
            sheet.reserve(area);
            return doubts.draw(sheet, input, area);
        }
        let Some(area) = stage.bar.filter(|_| self.parts.len() > 1) else { return };
        let (above, bar) = area.split_top(20.0);
        sheet.reserve(area);
        sheet.push(rounded(bar, 0.0).filled(Role::Paper).outlined(Role::Line, 1.0));
        let whole = self.parts.iter().map(|part| part.amount).sum::<u64>().max(1);
        let (mut left, mut room) = (bar.left, bar.width - 8.0);
        for (part, (x, anchor)) in self.parts.iter().zip([(bar.left, Anchor::Start), (bar.right(), Anchor::End)]) {
            let width = bar.width * part.amount as f64 / whole as f64;
            sheet.push(rounded(Area { left, width, ..bar }, 0.0).filled(part.role));
            let label = Label::first_within([Label::new(&part.label, 14.0, part.role).bold()], room);
            label.shapes(Point::new(x, above.middle().y), anchor).for_each(|text| sheet.push(text.rimmed()));
            (left, room) = (left + width, room - label.width());
        }
    }
}

struct Writer<'a> {
    input: &'a MapInput<'a>,
    votes_needed: Option<u32>,
}

impl ViewFrame for Writer<'_> {
    const WORDS: &'static str = "router.headline.";

    fn actors(&self) -> Actors<'_> {
        self.input.actors()
    }
}

impl Writer<'_> {
    fn about(&self, key: &str, region: &RegionTraffic) -> String {
        self.say(key, &[("region", &self.name(region.node))])
    }

    fn count(&self, n: impl Into<u64>) -> String {
        render::count(self.input.options.lang, n.into())
    }

    fn figure(&self, title: &str, value: String, finding: String, remark: String) -> Figure {
        Figure { title: self.word(title), value, finding, remark, ..Figure::default() }
    }

    fn part(&self, key: &str, amount: impl Into<u64>, role: Role) -> Part {
        let amount = amount.into();
        Part { amount, label: self.say(key, &[("n", &self.count(amount))]), role }
    }

    fn double_charge(&self, run: &dyn Run) -> Option<Headline> {
        let verdicts = if run.violation_count() > 0 { run.verdicts() } else { Vec::new() };
        verdicts.iter().find(|verdict| verdict.property == property::ChargedOnce && verdict.status == Status::Violated)?;
        let Core::Payments(payments) = CheckedWorld::<Router>::of(run)?.world().core(self.input.traffic.payments) else {
            return None;
        };
        let total: u64 = payments.balances().iter().map(|(_, value)| value).sum();
        let charges = self.say("charges", &[("n", &payments.charges().to_string())]);
        let figure = self.figure("charged", self.count(total), self.word("charged.wrong"), charges);
        Some(Headline { figure: Figure { is_violated: true, ..figure }, ..Headline::default() })
    }

    /// The failures on a network that loses messages everywhere. While all regions work, none of them is to blame.
    fn losses(&self, run: &dyn Run) -> Option<Headline> {
        let traffic = self.input.traffic;
        let errors = sum(traffic.users.iter().map(UsersTraffic::rate)).errors;
        let has_other_fault = self.input.links.iter().any(|link| link.cut)
            || self.input.statuses.iter().any(|status| *status != NodeStatus::Running)
            || traffic.regions.iter().any(|region| region.fails_percent > 0 || region.slower_us > 0);
        if errors == 0 || has_other_fault || shared_fault::of(run)?.loss_ppm == [0; 3] {
            return None;
        }
        Some(Headline {
            figure: self.figure("failures", self.count(errors), self.word("lossy"), String::new()),
            ..self.traffic()
        })
    }

    /// Makes the share of failing requests the large value. The figure's own value becomes its remark, unless it counts them too.
    fn lead_with_failures(&self, figure: &mut Figure) {
        let all = sum(self.input.traffic.users.iter().map(UsersTraffic::rate));
        if all.errors == 0 || figure.is_violated {
            return;
        }
        if figure.title != self.word("failures") {
            figure.remark = format!("{}: {}", figure.title, figure.value);
        }
        figure.title = self.word("all-users");
        figure.value = self.numbered("percent-fail", failing_percent(all.errors.into(), all.requests.into()));
        figure.is_violated = true;
    }

    fn all_served(&self) -> Headline {
        let mut headline = self.traffic();
        if headline.parts[0].amount > 0 {
            let finding = headline.parts[0].label.clone();
            headline.figure = self.figure("all-users", self.word("all-served"), finding, String::new());
        }
        headline
    }

    /// A region that rejects requests for lack of capacity. That outranks the failover which has caused it.
    fn overload(&self) -> Option<Headline> {
        let mut regions = self.input.traffic.regions.iter();
        let region = regions.find(|region| region.is_overloaded() && region.rate.errors > 0 && region.fails_percent == 0)?;
        Some(Headline { subject: Some(region.node), figure: self.load(region), ..self.traffic() })
    }

    /// An overloaded region's requests as a share of its capacity.
    fn load(&self, region: &RegionTraffic) -> Figure {
        let finding = self.about("overloaded", region);
        let capacity = self.say("capacity", &[("n", &self.count(region.capacity))]);
        self.figure("load", format!("{} %", self.count(region.load_percent())), finding, capacity)
    }

    /// The latest failover, unless it is over and requests fail for another reason.
    fn failover(&self) -> Option<Headline> {
        let failover = self.input.traffic.failover?;
        if failover.is_over && self.input.traffic.users.iter().any(|users| users.rate().errors > 0) {
            return None;
        }
        let (title, finding) = if failover.is_over { ("failover", "moved") } else { ("failover.so-far", "moving") };
        let finding = self.say(finding, &[("region", &self.name(failover.region))]);
        let limit = self.say("limit", &[("n", &self.count(failover.limit.total_s()))]);
        let checks = self.part("checks", failover.elapsed.checks_s, Role::epoch(CHECKS_HUE.into()));
        let amount = failover.elapsed.caches_s;
        let cause = words::word(self.input.options.lang, failover.cause);
        let label = self.say("caches", &[("n", &self.count(amount)), ("cause", cause)]);
        let caches = Part { amount, label, role: Role::epoch(CACHES_HUE.into()) };
        Some(Headline {
            figure: self.figure(title, format!("{} s", self.count(failover.elapsed.total_s())), finding, limit),
            parts: vec![checks, caches],
            ..Headline::about(failover.region)
        })
    }

    /// The failures of all users, so that the figure has the same base as its bar and as the playground's card.
    fn failures(&self) -> Option<Headline> {
        let traffic = self.input.traffic;
        let errors = sum(traffic.users.iter().map(UsersTraffic::rate)).errors;
        let worst = traffic.regions.iter().max_by_key(|region| (region.rate.errors, region.fails_percent))?;
        if errors == 0 {
            return None;
        }
        let headline =
            |finding, remark| Headline { figure: self.figure("failures", self.count(errors), finding, remark), ..self.traffic() };
        if traffic.users.iter().any(|users| users.unresolved > 0) {
            let has_healthy = traffic.regions.iter().any(|region| region.is_healthy);
            return Some(headline(self.word("unresolved"), if has_healthy { String::new() } else { self.word("none-healthy") }));
        }
        if traffic.regions.len() > 1 && traffic.regions.iter().all(|region| !region.runs) {
            return Some(headline(self.word("all-down"), self.health_of_all()));
        }
        if worst.is_overloaded() && worst.rate.errors > 0 && worst.fails_percent == 0 {
            return Some(Headline { subject: Some(worst.node), figure: self.load(worst), ..self.traffic() });
        }
        let failing = traffic.regions.iter().filter(|region| region.rate.errors > 0).count();
        if failing > 1 {
            return Some(headline(self.numbered("errors-in-several", failing as u64), self.health_of_all()));
        }
        let remark = if worst.is_healthy && !worst.is_drained { self.about("kept", worst) } else { self.health_of_all() };
        Some(Headline { subject: Some(worst.node), ..headline(self.about("errors-in", worst), remark) })
    }

    /// What DNS thinks of the regions, if it is the same for all of them.
    fn health_of_all(&self) -> String {
        let regions = &self.input.traffic.regions;
        if regions.iter().all(|region| !region.is_healthy) {
            self.word("none-healthy")
        } else if regions.iter().all(|region| region.is_healthy && !region.is_drained) {
            self.word("all-kept")
        } else {
            String::new()
        }
    }

    /// Without a healthy region DNS removes none, so what counts is that requests succeed.
    fn open_dns(&self) -> Option<Headline> {
        if self.input.traffic.regions.iter().any(|region| region.is_healthy && !region.is_drained) {
            return None;
        }
        let mut headline = self.traffic();
        if self.input.traffic.regions.iter().all(|region| !region.is_healthy) {
            headline.figure.remark = self.word("none-healthy");
        }
        Some(headline)
    }

    fn votes(&self) -> Option<Headline> {
        let doubted = self.input.traffic.regions.iter().filter(|region| region.votes() < region.voters || !region.is_healthy);
        let region = doubted.min_by_key(|region| (region.is_healthy, region.votes()))?;
        let (votes, voters) = (region.votes() as u64, region.voters as u64);
        let is_kept = (region.is_healthy && !region.is_drained) || region.lacks_fallback;
        let finding = self.about(if is_kept { "kept" } else { "removed" }, region);
        let works = region.runs && region.fails_percent == 0 && region.slower_us == 0;
        let remark = if works { self.word("works") } else { String::new() };
        let title = self.votes_needed.map_or(self.word("votes"), |n| self.say("needed", &[("n", &self.count(n))]));
        let healthy = self.part("healthy", votes, Role::epoch(CHECKS_HUE.into()));
        Some(Headline {
            figure: Figure { title, value: format!("{votes}/{voters}"), finding, remark, ..Figure::default() },
            parts: vec![healthy, self.part("unhealthy", voters - votes, Role::Ink)],
            ..Headline::about(region.node)
        })
    }

    fn slowness(&self, run: &dyn Run) -> Option<Headline> {
        let (region, latency_us) = slowest(run, self.input.traffic)?;
        let usual = self.say("usually", &[("time", &self.duration(latency_us - region.slower_us))]);
        let figure = self.figure("latency", self.duration(latency_us), self.about("slow", region), usual);
        Some(Headline { figure, ..Headline::about(region.node) })
    }

    /// Under weighted routing, the share of the region with the least weight.
    fn share(&self) -> Option<Headline> {
        let regions = &self.input.traffic.regions;
        let region = regions.iter().min_by_key(|region| region.weight)?;
        let [share, expected] = says::shares(self.input, region)?;
        let (name, own) = (self.name(region.node), region.rate.requests);
        let finding = self.say("weight", &[("region", &name), ("n", &region.weight.to_string())]);
        let label = self.say("to", &[("region", &name), ("n", &self.count(own))]);
        let others = self.part("elsewhere", sum(regions.iter().map(|region| region.rate)).requests - own, Role::Muted);
        Some(Headline {
            figure: self.figure("share", share, finding, self.say("expected", &[("share", &expected)])),
            parts: vec![Part { amount: own.into(), label, role: TRAFFIC }, others],
            ..Headline::about(region.node)
        })
    }

    /// The latency of the users who are farthest from their region, beside that to another region which they have used. It
    /// applies if DNS routes by location, if a region is drained, or if there is only one group of users.
    fn latency(&self, run: &dyn Run) -> Option<Headline> {
        let (traffic, lang, live) = (self.input.traffic, self.input.options.lang, CheckedWorld::<Router>::of(run)?);
        let by_location = matches!(live.world().deployment().config().policy, Policy::Geolocation | Policy::Geoproximity);
        if !by_location && traffic.users.len() > 1 && traffic.regions.iter().all(|region| !region.is_drained) {
            return None;
        }
        let place_of = |region: u8| traffic.regions[usize::from(region)].place;
        let busiest = |(at, users): (usize, &UsersTraffic)| {
            Some((at, users.place, users.flows.iter().max_by_key(|(_, rate)| rate.requests)?.0))
        };
        let in_use = traffic.users.iter().enumerate().filter_map(busiest);
        let (users, home, region) = in_use.max_by_key(|&(_, home, region)| round_trip_us(home, place_of(region)))?;
        let seconds = live.checks().seconds();
        let median_us = seconds.last(home).map(|second| u64::from(second.latency_us[0])).filter(|us| *us > 0);
        // The median of a place mixes all the regions that it uses.
        let current_us = median_us.filter(|_| traffic.users[users].flows.len() == 1).or(seconds.latency_us(users, region))?;
        let mut routes = Vec::new();
        for (at, to) in (0..).zip(&traffic.regions) {
            let is_current = at == region;
            let measured_us = if is_current { Some(current_us) } else { seconds.latency_us(users, at) };
            if let Some(latency_us) = measured_us {
                routes.push(Route { region: to.node, km: distance_km(home, to.place), latency_us, is_current });
            }
        }
        let finding = self.say("from-to", &[("users", place_name(lang, home)), ("region", place_name(lang, place_of(region)))]);
        Some(Headline {
            figure: self.figure("latency", self.duration(current_us), finding, String::new()),
            routes,
            users: Some(users),
            ..Headline::about(traffic.regions[usize::from(region)].node)
        })
    }

    /// A region that has begun to fail requests. Its errors show in the figures only after a full second.
    fn new_fault(&self) -> Option<Headline> {
        let region = self.input.traffic.regions.iter().find(|region| region.fails_percent > 0 && region.rate.requests > 0)?;
        let mut headline = self.traffic();
        headline.figure.finding = self.about("new-fault", region);
        Some(headline)
    }

    fn traffic(&self) -> Headline {
        let all = sum(self.input.traffic.users.iter().map(UsersTraffic::rate));
        let served = self.part("served", all.requests.saturating_sub(all.errors), TRAFFIC);
        Headline {
            figure: self.figure("requests", self.count(all.requests), self.word("no-failures"), String::new()),
            parts: [served]
                .into_iter()
                .chain((all.errors > 0).then(|| self.part("failing", all.errors, Role::Violated)))
                .collect(),
            ..Headline::default()
        }
    }
}
