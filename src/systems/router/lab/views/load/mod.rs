//! The load: a tank for each region, as high as its capacity and filled by its requests. Hue is the users' home region.
//!
//! The last tank is the subject. Users flow into it from the left, and the requests beyond its capacity spill out to the right.

mod inset;
mod subject;
mod tank;

use super::homes::home;
use super::map::{MapInput, says, with_input};
use crate::Router;
use crate::core::config::Config;
use crate::core::role::Role as Core;
use crate::traffic::{Rate, RegionTraffic};
use netsplit_base::sorted;
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::layout::{NARROW, Naming, ViewOptions};
use netsplit_drawing::scene::{Role, Scene};
use netsplit_drawing::sheet::Sheet;
use netsplit_toolkit::{Axis, Tab, View, ViewInput};
use netsplit_words::render;
use std::cmp::Reverse;

/// The view.
pub(crate) const VIEW: View = View {
    id: "load",
    tab: Tab::First,
    axis: Axis::None,
    draw: |view_input| with_input(view_input, |input| draw(view_input, input)),
};

/// The hue of the users whose home is this region.
fn hue(home: u8) -> Role {
    Role::Epoch(home % 4)
}

/// A region with its requests.
struct Tank<'a> {
    /// The region's number.
    at: u8,
    region: &'a RegionTraffic,
    /// Its requests by their users' home: its own users first, then the others, the most requests first.
    layers: Vec<(u8, Rate)>,
}

impl<'a> Tank<'a> {
    fn new(input: &MapInput<'_>, homes: &[Option<u8>], at: u8, region: &'a RegionTraffic) -> Tank<'a> {
        let mut layers = vec![(at, Rate::default())];
        for (users, home) in input.traffic.users.iter().zip(homes) {
            let Some(&(_, rate)) = users.flows.iter().find(|(to, _)| *to == at) else { continue };
            let home = home.unwrap_or(at);
            match layers.iter_mut().find(|(known, _)| *known == home) {
                Some((_, sum)) => *sum = sum.and(rate),
                None => layers.push((home, rate)),
            }
        }
        sorted::sort_few(&mut layers[1..], |a, b| a.1.requests > b.1.requests);
        Tank { at, region, layers }
    }

    fn own(&self) -> Rate {
        self.layers[0].1
    }

    /// The requests per second of users from other regions.
    fn taken_over(&self) -> u32 {
        self.region.rate.requests - self.own().requests
    }

    /// The requests per second that fail beyond its capacity.
    fn overflow(&self) -> u32 {
        let Rate { requests, errors } = self.region.rate;
        if self.region.is_overloaded() { errors.min(requests - self.region.capacity) } else { 0 }
    }
}

/// One picture: its input and its measures.
struct Frame<'a> {
    input: &'a MapInput<'a>,
    config: &'a Config,
    /// The area of all tanks, from the highest level down to the floor.
    area: Area,
    /// The width of a tank, and of the gap between two.
    width: f64,
    gap: f64,
    /// The pixels for one request per second.
    scale: f64,
    /// The size of ordinary labels.
    font: f64,
    inset: Area,
}

impl ViewFrame for Frame<'_> {
    const WORDS: &'static str = "router.load.";

    fn actors(&self) -> Actors<'_> {
        self.input.actors()
    }
}

impl<'a> Frame<'a> {
    fn new(input: &'a MapInput<'a>, config: &'a Config, tanks: &[Tank<'_>]) -> Frame<'a> {
        let &ViewOptions { width, height, .. } = input.options;
        let font = (width / 60.0).min(height / 22.0).floor().clamp(12.0, 17.0);
        let (count, margin) = (tanks.len() as f64, if width < NARROW { 6.0 } else { width * 0.03 });
        let (share, gap) = if count > 2.0 { (0.66, 0.45) } else { (0.6, if width < NARROW { 0.62 } else { 1.0 }) };
        let tank = (width * share - margin).max(1.0) / (count.max(2.0) * (1.0 + gap) - gap);
        let area = Area { left: margin, top: font * 3.2, width: width * share - margin, height: (height - font * 5.4).max(1.0) };
        // The scale has room for an overload by half, so it seldom changes during a run.
        let demand = config.users.iter().map(|users| f64::from(users.requests)).sum::<f64>();
        let highest = |Tank { region, .. }: &Tank<'_>| {
            demand.min(1.5 * f64::from(region.capacity)).max(region.capacity.max(region.rate.requests).into())
        };
        let (scale, wide) = (area.height / tanks.iter().map(highest).fold(1.0, f64::max), width * 0.21);
        let inset = Area { left: width - wide - 6.0, top: 6.0, width: wide, height: (wide * 0.5).min(height * 0.25) };
        Frame { input, config, area, width: tank, gap: tank * gap, scale, font, inset }
    }

    /// The y of a level, given in requests per second.
    fn level(&self, requests: u32) -> f64 {
        self.area.bottom() - f64::from(requests) * self.scale
    }

    /// The inside of a tank that has `after` tanks to its right.
    fn vessel(&self, tank: &Tank<'_>, after: usize) -> Area {
        let (left, top) =
            (self.area.right() - self.width - after as f64 * (self.width + self.gap), self.level(tank.region.capacity));
        Area { left, top, width: self.width, height: self.area.bottom() - top }
    }

    fn counted(&self, key: &str, n: impl Into<u64>) -> String {
        self.say(key, &[("n", &self.count(n))])
    }

    fn count(&self, n: impl Into<u64>) -> String {
        render::count(self.lang(), n.into())
    }

    fn about(&self, key: &str, region: u8) -> String {
        self.say(key, &[("region", &self.name(self.config.region(region)))])
    }
}

/// The tanks that have room, from left to right. The subject is last, after the home of most of the users that it took over.
fn shown<'a>(input: &MapInput<'_>, mut tanks: Vec<Tank<'a>>) -> Vec<Tank<'a>> {
    let urgency = |tank: &&Tank<'_>| (tank.region.is_overloaded().then(|| tank.region.load_percent()), tank.taken_over());
    let subject = tanks.iter().filter(|tank| urgency(tank) > (None, 0)).max_by_key(urgency);
    let (source, subject) = (subject.and_then(|tank| Some(tank.layers.get(1)?.0)), subject.map(|tank| tank.at));
    let rank = |tank: &Tank<'_>| 2 * u8::from(subject == Some(tank.at)) + u8::from(source == Some(tank.at));
    let is_troubled = |tank: &Tank<'_>| !tank.region.runs || tank.region.rate.errors > 0;
    let selected = input.selected_region();
    sorted::sort_by_key(&mut tanks, |tank| Reverse((selected == Some(tank.at), rank(tank), is_troubled(tank), Reverse(tank.at))));
    tanks.truncate(((input.options.width / 210.0) as usize).clamp(2, 4));
    sorted::sort_by_key(&mut tanks, |tank| (rank(tank), tank.at));
    tanks
}

fn draw(view_input: &ViewInput<'_>, input: &MapInput<'_>) -> Option<Scene> {
    let world = CheckedWorld::<Router>::of(view_input.run)?.world();
    let config = world.deployment().config();
    let homes = Vec::from_iter(input.traffic.users.iter().map(|users| home(config, users.place)));
    let tanks =
        shown(input, (0..).zip(&input.traffic.regions).map(|(at, region)| Tank::new(input, &homes, at, region)).collect());
    let (frame, last) = (Frame::new(input, config, &tanks), tanks.last()?);
    let Core::Region(core) = world.core(last.region.node) else { return None };
    let mut sheet = Sheet::new(input.options);
    let source = tanks.iter().nth_back(1);
    let inflow = source.and_then(|source| subject::draw_inflow(&mut sheet, &frame, source, last));
    let spill = subject::draw_spill(&mut sheet, &frame, last);
    tanks.iter().zip((0..tanks.len()).rev()).for_each(|(tank, after)| tank::draw(&mut sheet, &frame, tank, after));
    if let Some((source, inflow)) = source.zip(inflow) {
        subject::label_inflow(&mut sheet, &frame, source, inflow);
    }
    inset::draw(&mut sheet, &frame, &homes);
    let finding = subject::draw_finding(&mut sheet, &frame, last, spill, core.counts().refused);
    let summary = (input.options.naming == Naming::Full).then(|| {
        let regions = tanks.iter().map(|tank| says::region(input, tank.region, input.status(tank.region.node)));
        Vec::from_iter(regions.chain(finding)).join(" ")
    });
    Some(sheet.finish(summary.unwrap_or_default()))
}
