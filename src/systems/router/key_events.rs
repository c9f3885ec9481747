//! The events at which the playground slows down.

use super::traffic::{traffic_of, votes_needed};
use netsplit_base::Note;
use netsplit_contract::run::Run;
use netsplit_sim::trace::Event;
use netsplit_toolkit::key_events::{KeyEventKind, Occurrence};
use netsplit_words::render::Arg;
use netsplit_words::{CaptionFacts, Lang};

const CHANGED_ANSWER: &[&str] = &["router.meaning.taken-out", "router.meaning.put-back"];

pub(super) static EVENTS: &[KeyEventKind] = &[
    KeyEventKind::new("router.check-fails", "router.meaning.suspected").about("region").when(is_still_offered),
    KeyEventKind::new("router.finds-none-healthy", "router.meaning.none-healthy").about("region"),
    KeyEventKind::new("router.takes-out", "router.meaning.taken-out").about("region"),
    KeyEventKind::new("router.puts-back", "router.meaning.put-back").about("region"),
    KeyEventKind::new("router.move", "router.meaning.moving").after(CHANGED_ANSWER).when(is_under_way),
    KeyEventKind::new("router.is-full", "router.meaning.overloaded"),
];

/// Whether a failed check leaves its region in DNS for now. A checker may also begin to doubt a region that DNS has dropped already.
fn is_still_offered(check: &Occurrence<'_>) -> bool {
    let Some(traffic) = traffic_of(check.run) else { return false };
    let region = traffic.regions.iter().find(|region| Some(region.node) == check.named("region"));
    check.number("of") > Some(1) && region.is_some_and(|region| region.is_healthy && !region.is_drained)
}

/// The map draws the traffic of the last full second, so it does not yet show the first users that move.
fn is_under_way(occurrence: &Occurrence<'_>) -> bool {
    occurrence.number("percent") >= Some(40)
}

/// Adds the number of votes needed to the caption of a change in DNS.
pub(super) fn caption_facts(run: &dyn Run, _: &Event, note: &Note, _: Lang) -> Option<CaptionFacts> {
    let voters = note.kind.args.iter().position(|(name, _)| *name == "checkers")?;
    let needed = votes_needed(run, note.args[voters] as u32)?;
    Some(CaptionFacts { form: "needed", args: vec![("needed", Arg::Number(needed.into()))] })
}
