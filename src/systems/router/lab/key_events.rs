//! The events at which the playground slows down.

use super::Router;
use super::core::config::Regions;
use super::core::role::Role;
use super::stay::{self, Cause};
use super::traffic::{RegionTraffic, traffic_of, votes_needed};
use crate::core::notes;
use netsplit_base::Note;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_sim::trace::Event;
use netsplit_toolkit::key_events::{Argument, KeyEventKind, Occurrence};
use netsplit_toolkit::service::Probe;
use netsplit_words::render::Arg;
use netsplit_words::{CaptionFacts, Lang};
use std::ops::RangeInclusive;

/// The callout when no region is healthy, which systems behind this DNS share.
pub const NONE_HEALTHY: &str = "router.meaning.none-healthy";
/// The same for a region that leaves the answers.
pub const TAKEN_OUT: &str = "router.meaning.taken-out";
const FLOODED: &str = "router.meaning.flooded";

const CHANGED_ANSWER: &[&str] = &[
    TAKEN_OUT,
    "router.meaning.taken-out-connected",
    "router.meaning.taken-out-late",
    "router.meaning.put-back",
    "router.meaning.put-back-connected",
];

const CHECKERS: Argument = Argument::of(&[&notes::TAKES_OUT, &notes::PUTS_BACK], "checkers");
const COUNT: Argument = Argument::of(&[&notes::CHECK_FAILS], "count");
const FROM: Argument = Argument::of(&[&notes::MOVE], "from");
const OF: Argument = Argument::of(&[&notes::CHECK_FAILS], "of");
const PERCENT: Argument = Argument::of(&[&notes::MOVE], "percent");
const REGION: Argument = Argument::of(&[&notes::CHECK_FAILS, &notes::TAKES_OUT, &notes::PUTS_BACK, &notes::MOVE], "region");

/// The loads at which a region is almost full, in percent of its capacity.
const ALMOST_FULL: RangeInclusive<u64> = 95..=100;

pub(super) static EVENTS: &[KeyEventKind] = &[
    KeyEventKind::new(&notes::CHECK_FAILS, "router.meaning.suspected").about("region").when(raises_first_doubt),
    KeyEventKind::new(&notes::CHECK_FAILS, "router.meaning.almost-down").about("region").when(may_yet_pass),
    KeyEventKind::new(&notes::FINDS_NONE_HEALTHY, NONE_HEALTHY).about("region"),
    taken_out("router.meaning.no-fallback").when(lacks_fallback),
    taken_out("router.meaning.taken-out-connected").when(is_held_by_connections),
    taken_out("router.meaning.taken-out-late").when(is_held_by_late_caches),
    taken_out(TAKEN_OUT).when(is_ordinary_failover),
    put_back("router.meaning.put-back-connected").when(returns_to_connected_users),
    put_back("router.meaning.put-back").when(has_record),
    KeyEventKind::new(&notes::MOVE, FLOODED).about("region").when(floods_region),
    KeyEventKind::new(&notes::MOVE, "router.meaning.reconnecting").after(CHANGED_ANSWER).when(is_reconnecting),
    KeyEventKind::new(&notes::MOVE, "router.meaning.moving").after(CHANGED_ANSWER).when(is_under_way),
    KeyEventKind::new(&notes::IS_FULL, "router.meaning.bystanders").after(&[FLOODED]),
    KeyEventKind::new(&notes::IS_FULL, "router.meaning.overloaded"),
];

const fn taken_out(meaning: &'static str) -> KeyEventKind {
    KeyEventKind::new(&notes::TAKES_OUT, meaning).for_each("region")
}

const fn put_back(meaning: &'static str) -> KeyEventKind {
    KeyEventKind::new(&notes::PUTS_BACK, meaning).for_each("region")
}

/// The region that the note names.
fn region_of(occurrence: &Occurrence<'_>) -> Option<RegionTraffic> {
    region_named(occurrence, REGION)
}

fn region_named(occurrence: &Occurrence<'_>, argument: Argument) -> Option<RegionTraffic> {
    let node = occurrence.named(argument)?;
    traffic_of(occurrence.run)?.regions.into_iter().find(|region| region.node == node)
}

fn raises_first_doubt(check: &Occurrence<'_>) -> bool {
    is_first_failure(check) && is_still_offered(check) && !is_another_region_almost_full(check)
}

/// Whether no other failed check of this region counts toward a checker's threshold.
fn is_first_failure(check: &Occurrence<'_>) -> bool {
    let Some(live) = CheckedWorld::<Router>::of(check.run) else { return false };
    let config = live.world().deployment().config();
    let Some(region) = check.named(REGION).and_then(|node| config.region_at(node)) else { return false };
    let probe = Probe::new(check.run, live, check.event.at_us);
    let mut failures = 0;
    for node in probe.running(&probe.servers()) {
        let Role::Checker(checker) = live.world().core(node) else { continue };
        let view = checker.views()[usize::from(region)];
        if view.is_healthy {
            failures += view.against;
        }
    }
    failures == 1
}

/// Whether a failed check leaves its region in DNS for now. A checker may also begin to doubt a region that DNS has dropped already.
fn is_still_offered(check: &Occurrence<'_>) -> bool {
    let Some(threshold) = check.number(OF) else { return false };
    let Some(region) = region_of(check) else { return false };
    threshold > 1 && region.is_healthy && !region.is_drained
}

/// Whether a checker lacks only one failure, and the region passes some of its checks.
fn may_yet_pass(check: &Occurrence<'_>) -> bool {
    let Some(failures) = check.number(COUNT) else { return false };
    let Some(threshold) = check.number(OF) else { return false };
    if failures < 2 || failures + 1 != threshold {
        return false;
    }
    let Some(region) = region_of(check) else { return false };
    region.runs && (1..100).contains(&region.fails_percent)
}

/// Whether an overload is ahead. The reader's time then goes to that, and not to the steps of the failover.
fn is_another_region_almost_full(occurrence: &Occurrence<'_>) -> bool {
    let Some(traffic) = traffic_of(occurrence.run) else { return false };
    let named = occurrence.named(REGION);
    traffic.regions.iter().any(|region| Some(region.node) != named && is_almost_full(region))
}

fn is_almost_full(region: &RegionTraffic) -> bool {
    region.runs && region.is_healthy && ALMOST_FULL.contains(&region.load_percent())
}

fn lacks_fallback(change: &Occurrence<'_>) -> bool {
    region_of(change).is_some_and(|region| region.lacks_fallback)
}

/// The health of a drained region changes no answer.
fn has_record(change: &Occurrence<'_>) -> bool {
    region_of(change).is_some_and(|region| !region.is_drained)
}

fn is_held_by_connections(change: &Occurrence<'_>) -> bool {
    has_record(change) && stay_cause(change) == Some(Cause::Connection)
}

fn is_held_by_late_caches(change: &Occurrence<'_>) -> bool {
    has_record(change) && stay_cause(change) == Some(Cause::LateCache)
}

fn is_ordinary_failover(change: &Occurrence<'_>) -> bool {
    has_record(change) && !is_another_region_almost_full(change)
}

fn returns_to_connected_users(change: &Occurrence<'_>) -> bool {
    has_record(change) && keeps_connections(change)
}

fn is_reconnecting(shift: &Occurrence<'_>) -> bool {
    is_under_way(shift) && keeps_connections(shift)
}

/// Whether users leave a region that DNS has dropped, for one that is overloaded.
fn floods_region(shift: &Occurrence<'_>) -> bool {
    let Some(former) = region_named(shift, FROM) else { return false };
    !former.is_healthy && region_of(shift).is_some_and(|region| region.is_overloaded())
}

/// What keeps users longest at the region that the note names.
fn stay_cause(change: &Occurrence<'_>) -> Option<Cause> {
    let live = CheckedWorld::<Router>::of(change.run)?;
    let config = live.world().deployment().config();
    let region = config.region_at(change.named(REGION)?)?;
    let probe = Probe::new(change.run, live, change.event.at_us);
    stay::longest(&probe, live.world(), Regions::only(region))
}

/// Whether the users at whom the event happens keep their connections open. For an event elsewhere, any users count.
fn keeps_connections(occurrence: &Occurrence<'_>) -> bool {
    let Some(live) = CheckedWorld::<Router>::of(occurrence.run) else { return false };
    let config = live.world().deployment().config();
    match config.users_at(occurrence.node) {
        Some(at) => config.users[at].connection_us > 0,
        None => config.users.iter().any(|users| users.connection_us > 0),
    }
}

/// The map draws the traffic of the last full second, so it does not yet show the first users that move.
fn is_under_way(occurrence: &Occurrence<'_>) -> bool {
    occurrence.number(PERCENT) >= Some(40)
}

/// Adds the number of votes needed to the caption of a change in DNS.
pub(super) fn caption_facts(run: &dyn Run, _: &Event, note: &Note, _: Lang) -> Option<CaptionFacts> {
    let voters = note.arg(CHECKERS.name())?;
    let needed = votes_needed(run, voters as u32)?;
    Some(CaptionFacts { form: "needed", args: vec![("needed", Arg::Number(needed.into()))] })
}
