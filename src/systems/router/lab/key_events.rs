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

/// The callout when no region is healthy, which systems behind this DNS share.
pub const NONE_HEALTHY: &str = "router.meaning.none-healthy";
/// The same for a region that leaves the answers.
pub const TAKEN_OUT: &str = "router.meaning.taken-out";

const CHANGED_ANSWER: &[&str] = &[
    TAKEN_OUT,
    "router.meaning.taken-out-connected",
    "router.meaning.taken-out-late",
    "router.meaning.put-back",
    "router.meaning.put-back-connected",
];

const CHECKERS: Argument = Argument::of(&[&notes::TAKES_OUT, &notes::PUTS_BACK], "checkers");
const COUNT: Argument = Argument::of(&[&notes::CHECK_FAILS], "count");
const OF: Argument = Argument::of(&[&notes::CHECK_FAILS], "of");
const PERCENT: Argument = Argument::of(&[&notes::MOVE], "percent");
const REGION: Argument = Argument::of(&[&notes::CHECK_FAILS, &notes::TAKES_OUT, &notes::PUTS_BACK], "region");

pub(super) static EVENTS: &[KeyEventKind] = &[
    KeyEventKind::new(&notes::CHECK_FAILS, "router.meaning.suspected")
        .about("region")
        .when(|check| is_first_failure(check) && is_still_offered(check) && !is_tight(check)),
    KeyEventKind::new(&notes::CHECK_FAILS, "router.meaning.almost-down").about("region").when(may_yet_pass),
    KeyEventKind::new(&notes::FINDS_NONE_HEALTHY, NONE_HEALTHY).about("region"),
    KeyEventKind::new(&notes::TAKES_OUT, "router.meaning.no-fallback").for_each("region").when(lacks_fallback),
    KeyEventKind::new(&notes::TAKES_OUT, "router.meaning.taken-out-connected")
        .for_each("region")
        .when(|drop| has_record(drop) && stay_cause(drop) == Some(Cause::Connection)),
    KeyEventKind::new(&notes::TAKES_OUT, "router.meaning.taken-out-late")
        .for_each("region")
        .when(|drop| has_record(drop) && stay_cause(drop) == Some(Cause::LateCache)),
    KeyEventKind::new(&notes::TAKES_OUT, "router.meaning.taken-out-tight")
        .for_each("region")
        .when(|drop| has_record(drop) && is_tight(drop)),
    KeyEventKind::new(&notes::TAKES_OUT, TAKEN_OUT).for_each("region").when(has_record),
    KeyEventKind::new(&notes::PUTS_BACK, "router.meaning.put-back-connected")
        .for_each("region")
        .when(|change| has_record(change) && keeps_connections(change)),
    KeyEventKind::new(&notes::PUTS_BACK, "router.meaning.put-back").for_each("region").when(has_record),
    KeyEventKind::new(&notes::MOVE, "router.meaning.reconnecting")
        .after(CHANGED_ANSWER)
        .when(|shift| is_under_way(shift) && keeps_connections(shift)),
    KeyEventKind::new(&notes::MOVE, "router.meaning.moving").after(CHANGED_ANSWER).when(is_under_way),
    KeyEventKind::new(&notes::IS_FULL, "router.meaning.overloaded"),
];

/// The region that the note names.
fn region_of(occurrence: &Occurrence<'_>) -> Option<RegionTraffic> {
    traffic_of(occurrence.run)?.regions.into_iter().find(|region| Some(region.node) == occurrence.named(REGION))
}

/// Whether no other failed check of this region counts toward a checker's threshold.
fn is_first_failure(check: &Occurrence<'_>) -> bool {
    let Some(live) = CheckedWorld::<Router>::of(check.run) else { return false };
    let config = live.world().deployment().config();
    let Some(region) = check.named(REGION).and_then(|node| config.region_at(node)) else { return false };
    let probe = Probe::new(check.run, live, check.event.at_us);
    let mut failures = 0;
    for node in probe.running(&probe.servers()) {
        if let Role::Checker(checker) = live.world().core(node) {
            let view = checker.views()[usize::from(region)];
            failures += if view.is_healthy { view.against } else { 0 };
        }
    }
    failures == 1
}

/// Whether a failed check leaves its region in DNS for now. A checker may also begin to doubt a region that DNS has dropped already.
fn is_still_offered(check: &Occurrence<'_>) -> bool {
    check.number(OF) > Some(1) && region_of(check).is_some_and(|region| region.is_healthy && !region.is_drained)
}

/// Whether a checker lacks only one failure, and the region passes some of its checks.
fn may_yet_pass(check: &Occurrence<'_>) -> bool {
    let is_last_but_one = check.number(COUNT).is_some_and(|count| count > 1 && Some(count + 1) == check.number(OF));
    is_last_but_one && region_of(check).is_some_and(|region| region.runs && (1..100).contains(&region.fails_percent))
}

/// Whether another region is almost full. The reader's time then goes to the overload, and not to the steps of the failover.
fn is_tight(occurrence: &Occurrence<'_>) -> bool {
    let Some(traffic) = traffic_of(occurrence.run) else { return false };
    let mut others = traffic.regions.iter().filter(|region| Some(region.node) != occurrence.named(REGION));
    others.any(|region| region.runs && region.is_healthy && (95..=100).contains(&region.load_percent()))
}

fn lacks_fallback(occurrence: &Occurrence<'_>) -> bool {
    region_of(occurrence).is_some_and(|region| region.lacks_fallback)
}

/// The health of a drained region changes no answer.
fn has_record(occurrence: &Occurrence<'_>) -> bool {
    region_of(occurrence).is_some_and(|region| !region.is_drained)
}

fn stay_cause(occurrence: &Occurrence<'_>) -> Option<Cause> {
    let live = CheckedWorld::<Router>::of(occurrence.run)?;
    let region = live.world().deployment().config().region_at(occurrence.named(REGION)?)?;
    stay::longest(&Probe::new(occurrence.run, live, occurrence.event.at_us), live.world(), Regions::only(region))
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
