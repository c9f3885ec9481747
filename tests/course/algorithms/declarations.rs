//! What a system declares about its algorithm is complete, and fits the panel.

use super::{Faults, runs, systems};
use netsplit_base::{Level, Note, NoteKind};
use netsplit_lab::algorithm::texts;
use netsplit_toolkit::algorithm::{Case, Check, Listing};
use netsplit_words::{self as words, Lang};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

/// The number of headings and lines on the first screen of a playground.
const ROWS: RangeInclusive<usize> = 12..=25;
/// The same limit for a lesson, which can combine more settings.
const LESSON_ROWS_MAX: usize = 28;

/// The number of characters that fit in a row of the panel, beside a node's name.
fn line_length_max(lang: Lang) -> usize {
    if lang == Lang::En { 56 } else { 62 }
}

fn text_of(system: &str, parts: &[&str]) -> Option<&'static str> {
    words::text(Lang::En, &format!("algorithm.{system}.{}", parts.join(".")))
}

/// The names in a template's braces.
fn placeholders(template: &str) -> Vec<&str> {
    template.split('{').skip(1).filter_map(|rest| rest.split(['}', '|']).next()).collect()
}

#[test]
fn every_protocol_note_and_every_broken_rule_has_a_line() {
    let mut faults = Faults::default();
    for entry in systems() {
        let info = (entry.info)();
        // A label is the heading of a run, and no event has it.
        for kind in info.notes.iter().filter(|kind| kind.level <= Level::Protocol && !kind.key.contains(".label.")) {
            if !entry.algorithm.lines().any(|line| line.has(kind)) {
                faults.add(format!("{}: no line has the note {}", entry.id, kind.key));
            }
        }
        for mutant in info.mutants {
            if !entry.algorithm.lines().any(|line| line.broken.contains(&mutant.id)) {
                faults.add(format!("{}: no line has the broken rule {}", entry.id, mutant.id));
            }
        }
        let ids = BTreeSet::from_iter(entry.algorithm.lines().map(|line| line.id));
        assert_eq!(ids.len(), entry.algorithm.lines().count(), "{}: two lines have one id", entry.id);
    }
    faults.assert_none();
}

#[test]
fn the_algorithm_of_every_built_in_run_fits_one_screen() {
    let mut faults = Faults::default();
    for entry in systems() {
        for run in runs::of_system(entry.id) {
            let listing = Listing::of(&run.plan);
            let mut rows = 0;
            for handler in entry.algorithm.handlers {
                let lines = handler.lines.iter().filter(|line| listing.shows(handler, line)).count();
                rows += lines + usize::from(lines > 0);
            }
            let is_playground = run.name.contains("/play");
            if if is_playground { !ROWS.contains(&rows) } else { rows > LESSON_ROWS_MAX } {
                faults.add(format!("{}: {rows} rows", run.name));
            }
        }
    }
    faults.assert_none();
}

#[test]
fn every_line_fits_a_row_in_every_language() {
    let mut faults = Faults::default();
    for (entry, lang) in systems().into_iter().flat_map(|entry| Lang::ALL.map(|lang| (entry, lang))) {
        for (key, text) in texts::of_system(lang, entry.id).expect(entry.id).texts {
            let is_of_card = [".asks", ".yes", ".no", ".says", ".detail"].iter().any(|ending| key.ends_with(ending));
            if !is_of_card && text.chars().count() > line_length_max(lang) {
                faults.add(format!("{key}, {}: {} characters: {text}", lang.code(), text.chars().count()));
            }
            if lang != Lang::En && words::lang::text(lang, &key).is_none() {
                faults.add(format!("{key} has no translation"));
            }
        }
    }
    faults.assert_none();
}

#[test]
fn every_line_names_functions_of_its_core() {
    let mut faults = Faults::default();
    for entry in systems() {
        for source in texts::of_system(Lang::En, entry.id).expect(entry.id).sources {
            for function in source.rust {
                let (file, name) = function.split_once('#').expect(function);
                let code = std::fs::read_to_string(format!("src/systems/{}/core/{file}", entry.id)).unwrap_or_default();
                let count = code.matches(&format!("fn {name}(")).count() + code.matches(&format!("fn {name}<")).count();
                if count != 1 {
                    faults.add(format!("{}: {file} has {count} functions called {name}", entry.id));
                }
            }
        }
    }
    faults.assert_none();
}

#[test]
fn a_card_shows_every_value_on_which_its_outcome_depends() {
    let mut faults = Faults::default();
    for entry in systems() {
        for line in entry.algorithm.lines() {
            for case in line.cases {
                let parts = ["asks", "yes", "no", "says", "detail"].map(|part| text_of(entry.id, &[line.id, case.id, part]));
                let shown = Vec::from_iter(parts.into_iter().flatten().flat_map(placeholders));
                for kind in case.notes {
                    for fault in faults_of_case(case, kind, &shown) {
                        faults.add(format!("{}.{}.{}: {fault}", entry.id, line.id, case.id));
                    }
                }
            }
        }
    }
    faults.assert_none();
}

fn faults_of_case(case: &Case, kind: &'static NoteKind, shown: &[&str]) -> Vec<String> {
    let mut faults = Vec::new();
    for name in shown.iter().filter(|name| **name != "me" && kind.position_of(name).is_none()) {
        faults.push(format!("{} has no argument {name}", kind.key));
    }
    if let Check::Result { result, .. } = case.check
        && !shown.contains(&result)
    {
        faults.push(format!("the result {result} is not shown"));
    }
    for name in case.operands.iter().filter(|name| !shown.contains(name)) {
        if changes_outcome(case, kind, name) {
            faults.push(format!("the operand {name} is not shown"));
        }
    }
    faults
}

/// Tries all combinations of a few small values.
fn changes_outcome(case: &Case, kind: &'static NoteKind, operand: &str) -> bool {
    const VALUES: [u64; 4] = [0, 1, 2, 5];
    let position = kind.position_of(operand).expect(operand);
    let expected = |note: &Note| case.expected_and_actual(note).map(|(expected, _)| expected);
    for combination in 0..VALUES.len().pow(Note::MAX_ARGS as u32) {
        let note = Note { kind, args: std::array::from_fn(|digit| VALUES[combination >> (2 * digit) & 3]) };
        let mut changed = note;
        changed.args[position] += 1;
        if expected(&note) != expected(&changed) {
            return true;
        }
    }
    false
}
