//! The shared steps of the systems that read a run into a lane [`Chart`].
//!
//! A reader takes the [`span`], picks its lanes with [`choose`], fills them, calls [`add_faults`], and ends with [`Chart::draw`].
//! Its view has the id `lanes` and [`Axis::Ahead`](super::Axis::Ahead).

use super::ViewInput;
use super::fault_log::{Change, Skew};
use super::past::{Fate, Flight};
use netsplit_base::{NodeId, OpId, sorted};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::lanes::chart::{Arrow, ArrowEnd, Bracket, Chart, Hatch, HatchLook, HatchPlace};
use netsplit_drawing::scene::Role;
use netsplit_drawing::sides::sides_of;
use netsplit_words::{self as words, Lang, render};
use std::ops::RangeInclusive;

/// The greatest number of lanes.
pub const LANES_MAX: usize = 4;

/// The visible times. Unless the viewer asks for others, they are `usual_us` long and end shortly after the cursor.
pub fn span(input: &ViewInput<'_>, usual_us: u64) -> (u64, u64) {
    let from_us = (input.now_us as u64).saturating_sub(usual_us - usual_us / 10);
    input.options.span.map_or((from_us, from_us + usual_us), |(from_us, to_us)| (from_us as u64, to_us.max(from_us) as u64))
}

/// The reasons to show a node, weakest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Interest {
    None,
    Operation,
    Fault,
    Evidence,
}

/// Splits the candidates into the `most` most interesting ones and the rest. Both keep their order, and among equals the first wins.
pub fn choose<T: Copy>(candidates: &[(T, Interest)], most: usize) -> (Vec<T>, Vec<T>) {
    let mut order: Vec<usize> = (0..candidates.len()).collect();
    sorted::sort_by_key(&mut order, |&index| (std::cmp::Reverse(candidates[index].1), index));
    order.truncate(most);
    let part =
        |is_chosen| (0..candidates.len()).filter(|index| order.contains(index) == is_chosen).map(|n| candidates[n].0).collect();
    (part(true), part(false))
}

/// Like [`choose`], for the candidates that have a reason to be shown: at least two, and at most `most`.
pub fn choose_involved<T: Copy>(candidates: &[(T, Interest)], most: usize) -> (Vec<T>, Vec<T>) {
    choose(candidates, candidates.iter().filter(|(_, interest)| *interest > Interest::None).count().clamp(2, most))
}

/// The hue of the client with this index.
pub fn hue(index: impl Into<u64>) -> Role {
    Role::epoch(index.into() + 1)
}

/// A write's position among those of a chart, if one client made them all. Added to that client's index, it gives each value a hue.
pub fn rank_of_sole_writer(writes: &[OpId], write: OpId) -> Option<u64> {
    if writes.iter().any(|other| other.client != write.client) {
        return None;
    }
    writes.iter().position(|other| *other == write).map(|rank| rank as u64)
}

/// The times whose events a chart may show: from a time in its span to the end of the messages that leave the span.
pub fn times_from(chart: &Chart, from_us: u64) -> RangeInclusive<u64> {
    let (first_us, last_us) = chart.span_us;
    from_us.max(first_us)..=last_us.saturating_add(last_us - first_us)
}

/// The arrow of a message, if both of its nodes have a lane.
pub fn arrow(chart: &Chart, flight: &Flight, hue: Role) -> Option<Arrow> {
    let arrow = Arrow::new((chart.lane_of(flight.from)?, flight.sent_us), (chart.lane_of(flight.to)?, flight.end_us), hue);
    let end = if matches!(flight.fate, Fate::Lost(_)) { ArrowEnd::Lost } else { ArrowEnd::Arrives };
    Some(Arrow { end, message: Some(flight.id), ..arrow })
}

/// A bracket between two lanes and times. Its text also gets its length as `time`, which stands alone where the text has no room.
pub fn bracket(words: &impl ViewFrame, key: &str, args: &[(&str, &str)], from: (usize, u64), to: (usize, u64)) -> Bracket {
    let time = words.duration(to.1.saturating_sub(from.1));
    let text = render::capital(words.say(key, &[args, &[("time", &time)]].concat()));
    Bracket { from, to, texts: vec![text, time] }
}

/// Adds the hatches for the crashes, pauses, clock skews and partitions of the lanes that have a node.
///
/// Most hatches that ended before the span are left out. One stays, so an empty list means that the lanes have had no fault.
pub fn add_faults(chart: &mut Chart, input: &ViewInput<'_>) {
    let nodes: Vec<(usize, NodeId)> = chart.lanes.iter().enumerate().filter_map(|(n, lane)| Some((n, lane.node?))).collect();
    let (lang, span_us, first_us) = (input.options.lang, chart.span_us, chart.span_us.0);
    for outage in input.past.outages_around(input.run, span_us) {
        if outage.to_us.is_some_and(|to_us| to_us < first_us) && !chart.hatches.is_empty() {
            continue;
        }
        let [long, short] =
            if outage.is_pause { ["lanes.paused-for", "lanes.paused"] } else { ["lanes.crashed-for", "lanes.crashed"] };
        let long = outage.to_us.map(|to_us| with_length(lang, long, to_us - outage.from_us));
        let texts: Vec<String> = long.into_iter().chain([words::format(lang, short, &[])]).collect();
        for (lane, _) in nodes.iter().filter(|(_, node)| *node == outage.node) {
            chart.hatches.push(Hatch {
                place: HatchPlace::On(*lane),
                look: HatchLook::Band,
                from_us: outage.from_us,
                to_us: outage.to_us,
                texts: texts.clone(),
            });
        }
    }
    input.past.read_faults(input.run, |log| {
        for &(lane, node) in &nodes {
            let along =
                |skew: &Skew| Vec::from_iter(skew_text(lang, *skew).map(|text| (HatchPlace::Along(lane), HatchLook::Band, text)));
            chart.hatches.extend(hatches(log.skews(node, span_us), first_us, &along));
        }
        chart.hatches.extend(hatches(log.cuts(span_us), first_us, &|cut| cuts(input, cut, &nodes)));
    });
}

fn with_length(lang: Lang, key: &str, us: u64) -> String {
    words::format(lang, key, &[("length", &words::duration(lang, us))])
}

/// A hatch without its times.
type Wanted = (HatchPlace, HatchLook, String);

/// The hatches for a series of states, given those that each state calls for.
fn hatches<T>(changes: &[Change<T>], first_us: u64, wanted: &dyn Fn(&T) -> Vec<Wanted>) -> Vec<Hatch> {
    let mut hatches = Vec::new();
    changes.iter().for_each(|change| update(&mut hatches, first_us, change.at_us, wanted(&change.state)));
    hatches
}

/// Ends the open hatches that are not among the `present` ones, and begins the new ones.
/// A hatch that ended before `first_us` stays only until another takes its place, which keeps the layout steady.
fn update(hatches: &mut Vec<Hatch>, first_us: u64, at_us: u64, mut present: Vec<Wanted>) {
    let is_replaced = |hatch: &Hatch| present.iter().any(|(place, ..)| *place == hatch.place);
    hatches.retain(|hatch| hatch.to_us.is_none_or(|to_us| to_us >= first_us) || !is_replaced(hatch));
    for hatch in hatches.iter_mut().filter(|hatch| hatch.to_us.is_none()) {
        match present
            .iter()
            .position(|(place, look, text)| (*place, *look) == (hatch.place, hatch.look) && hatch.texts.first() == Some(text))
        {
            Some(lasting) => drop(present.remove(lasting)),
            None => hatch.to_us = Some(at_us),
        }
    }
    hatches.retain(|hatch| hatch.to_us != Some(hatch.from_us));
    hatches.extend(present.into_iter().map(|(place, look, text)| Hatch {
        place,
        look,
        from_us: at_us,
        to_us: None,
        texts: vec![text],
    }));
}

/// The words for a wall clock that is wrong.
fn skew_text(lang: Lang, Skew { offset_us, drift_ppm }: Skew) -> Option<String> {
    match (drift_ppm, offset_us) {
        (0, 0) => None,
        (0, _) => Some(with_length(lang, if offset_us > 0 { "lanes.ahead" } else { "lanes.behind" }, offset_us.unsigned_abs())),
        _ => Some(words::format(lang, "lanes.drifts", &[])),
    }
}

/// The hatches for these cut links: between neighboring lanes, or else along the first lane that has lost a server.
fn cuts(input: &ViewInput<'_>, cut: &[(NodeId, NodeId)], nodes: &[(usize, NodeId)]) -> Vec<Wanted> {
    let lang = input.options.lang;
    let directions = |a: NodeId, b: NodeId| [(a, b), (b, a)].iter().filter(|link| cut.contains(link)).count();
    let sides = sides_of(input.names.cluster.nodes(), cut, &[]);
    let between = |pair: &[(usize, NodeId)]| {
        let key = [None, Some("lanes.one-way"), Some("lanes.partition")][directions(pair[0].1, pair[1].1)]?;
        let are_apart = sides.iter().any(|side| side.contains(&pair[0].1) != side.contains(&pair[1].1));
        let look = if are_apart { HatchLook::Rift } else { HatchLook::Crack };
        Some((HatchPlace::Above(pair[1].0), look, words::format(lang, key, &[])))
    };
    let along = |&(lane, node): &(usize, NodeId)| {
        let lost: Vec<NodeId> = (0..input.names.cluster.servers).map(NodeId).filter(|peer| directions(node, *peer) > 0).collect();
        let text = || words::format(lang, "lanes.cut-off", &[("nodes", &render::nodes(lang, &lost, input.names.nodes))]);
        (!lost.is_empty()).then(|| (HatchPlace::Along(lane), HatchLook::Crack, text()))
    };
    let hatches: Vec<_> = nodes.windows(2).filter_map(between).collect();
    if hatches.is_empty() { nodes.iter().find_map(along).into_iter().collect() } else { hatches }
}
