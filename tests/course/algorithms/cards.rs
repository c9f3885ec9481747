//! Every kind of card that the built-in runs show is a whole sentence that fits.

use super::runs::{self, BuiltInRun, EVENTS_MAX, reports};
use super::{Faults, systems};
use crate::support::lab::session_of;
use netsplit_base::RunSide;
use netsplit_lab::algorithm::{DecisionRow, Followed};
use netsplit_lab::playback::{Goals, Playback};
use netsplit_toolkit::algorithm::{Decision, Listing};
use netsplit_words::Lang;
use std::collections::BTreeSet;

/// The card has three rows of text.
fn length_max(lang: Lang) -> usize {
    if lang == Lang::En { 150 } else { 175 }
}

/// Names the line, the case, the answer, and whether the right line agrees.
fn kind_of(decision: &Decision) -> Option<String> {
    let case = decision.case?;
    let is_yes = case.expected_and_actual(&decision.note).is_some_and(|(_, actual)| actual != 0);
    Some(format!("{}.{} {} {}", decision.line.id, case.id, u8::from(is_yes), u8::from(decision.deviates())))
}

/// The first event of each kind of card that has not been seen yet, with its line.
fn new_cards(run: &BuiltInRun, seen: &mut BTreeSet<String>) -> Vec<(u64, &'static str)> {
    let listing = Listing::of(&run.plan);
    let mut found = Vec::new();
    for reported in reports(&run.plan, run.end_us, EVENTS_MAX).iter().filter(|it| it.event.id.which() == RunSide::First) {
        for decision in listing.decisions(&reported.notes) {
            let is_worded = decision.deviates() || !listing.is_broken(decision.line);
            if is_worded && kind_of(&decision).is_some_and(|kind| seen.insert(kind)) {
                found.push((reported.n, decision.line.id));
            }
        }
    }
    found
}

fn fault_of(card: &DecisionRow, lang: Lang) -> Option<&'static str> {
    let whole = format!("{} {}", card.text, card.detail).trim().to_owned();
    if whole.contains(['{', '}', '!']) || whole.contains(" .") || whole.contains("..") || !card.text.ends_with('.') {
        return Some("is no whole sentence");
    }
    (whole.chars().count() > length_max(lang)).then_some("is too long")
}

#[test]
fn every_card_is_a_whole_sentence_that_fits() {
    let mut faults = Faults::default();
    for entry in systems() {
        let mut seen = BTreeSet::new();
        for run in runs::of_system(entry.id) {
            let events = new_cards(run, &mut seen);
            for lang in Lang::ALL.into_iter().filter(|_| !events.is_empty()) {
                let mut lab = Playback::new(session_of(run.plan.clone()), lang, Goals::default(), 33.0);
                for &(n, line) in &events {
                    lab.seek_event(n + 1);
                    lab.work(&mut |_| false);
                    lab.run_mut().set_focus(RunSide::First);
                    let card = lab.algorithm().decision(&Followed::Line { id: line.to_owned(), from: n }).expect(&run.name);
                    println!("{}.{line}: {} | {}", entry.id, card.text, card.detail);
                    if let Some(fault) = fault_of(&card, lang) {
                        faults.add(format!("{}.{line} {fault}: {} {}", entry.id, card.text, card.detail));
                    }
                }
            }
        }
    }
    faults.assert_none();
}
