//! The time bar: one order as a band, and the latest incidents as marks.

use super::followed;
use super::frame::READ_MAX;
use crate::EventBus;
use crate::checks::ledger::{Incident, IncidentKind};
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_toolkit::controls::{Overlay, Phase};
use netsplit_words::{self as words, Lang};

/// The most incidents that get a mark.
const MARKS_MAX: usize = 24;

/// The band is that of the order that the views follow unless another is selected.
pub(crate) fn overlay(run: &dyn Run, lang: Lang) -> Option<Overlay> {
    let live = CheckedWorld::<EventBus>::of(run)?;
    let ledger = &live.checks().ledger;
    let text = |name: &str, order: u32| words::format(lang, &format!("bus.view.{name}"), &[("n", &order.to_string())]);
    let band = followed::by_default(live.world(), ledger, &followed::violations(run)).and_then(|order| {
        let from_us = ledger.traces_of(order).next()?.since_us;
        let to_us = ledger.traces_of(order).rev().take(READ_MAX).map(|trace| trace.latest_us).max();
        Some(Phase { from_us, to_us, hue: Some(1), labels: vec![text("order", order), order.to_string()] })
    });
    let mark = |&Incident { at_us, order, kind, .. }: &Incident| {
        let name = match kind {
            IncidentKind::PublishedAgain => "mark.published-again",
            IncidentKind::Failed => "mark.failed",
            IncidentKind::Refused => "mark.refused",
            IncidentKind::DeadLettered => "mark.dead-lettered",
            IncidentKind::Dropped => "mark.dropped",
            IncidentKind::Lost => "mark.lost",
        };
        let labels = vec![text(name, order), text(&format!("{name}.short"), order)];
        Phase { from_us: at_us, to_us: Some(at_us), hue: None, labels }
    };
    Some(Overlay { phases: band.into_iter().chain(ledger.incidents.latest(MARKS_MAX).map(mark)).collect(), ..Overlay::default() })
}
