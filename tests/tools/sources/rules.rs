//! The rules have the shape that *In Rust* needs, and notes and broken rules name them rightly.

use crate::support::lab::session_of;
use crate::support::scenarios::plan_of;
use netsplit_lab::playback::Playback;
use netsplit_registry::SYSTEMS;
use netsplit_words::Lang;
use std::collections::BTreeSet;

/// The text of a system's `rules.rs`; empty if it has none.
fn source_of(system: &str) -> String {
    std::fs::read_to_string(format!("src/systems/{system}/core/rules.rs")).unwrap_or_default()
}

/// A method of `Rules`, from after its name to its end.
fn function<'a>(source: &'a str, name: &str) -> Option<&'a str> {
    let (_, rest) = source.split_once(&format!(" fn {name}(")).or_else(|| source.split_once(&format!(" fn {name}<")))?;
    Some(rest.split_once("\n    }\n")?.0)
}

/// `even_majority` is `EvenMajority`.
fn variant_name(id: &str) -> String {
    id.split('_').map(|word| word[..1].to_uppercase() + &word[1..]).collect()
}

#[test]
fn every_broken_rule_is_an_if_that_returns_in_the_function_that_it_names() {
    for entry in SYSTEMS {
        let source = source_of(entry.id);
        for mutant in (entry.info)().mutants {
            let body = function(&source, mutant.rule).expect(mutant.rule);
            let opening = format!("\n        if self.has(Mutant::{}) {{\n", variant_name(mutant.id));
            let (_, rest) = body.split_once(&opening).expect(mutant.id);
            let (branch, _) = rest.split_once("\n        }\n").expect(mutant.id);
            assert!(branch.lines().last().is_some_and(|line| line.trim_start().starts_with("return")), "{}", mutant.id);
        }
    }
}

/// Properties that no live check covers; `www/base/words.ts` has words for each.
const UNCHECKED: [&str; 1] = ["liveness"];

#[test]
fn every_mutant_names_the_violated_property_or_a_described_harm() {
    let page = std::fs::read_to_string("www/base/words.ts").expect("the page is there");
    for info in SYSTEMS.iter().map(|entry| (entry.info)()) {
        for mutant in info.mutants {
            let known = info.properties.contains(&mutant.falls) || UNCHECKED.contains(&mutant.falls);
            assert!(known, "{}: {}", mutant.id, mutant.falls);
        }
    }
    for property in UNCHECKED {
        assert!(page.contains(&format!("{property}: t(")), "{property}");
    }
}

#[test]
fn every_rule_that_a_note_names_exists() {
    let all: String = SYSTEMS.iter().map(|entry| source_of(entry.id)).collect();
    for rule in SYSTEMS.iter().flat_map(|entry| (entry.info)().notes).filter_map(|note| note.rule) {
        assert!(function(&all, rule).is_some(), "{rule}");
    }
}

#[test]
fn a_commit_names_the_majority_rule_unless_only_a_broken_rule_allows_it() {
    let rules_of_commits = |id| -> BTreeSet<_> {
        let plan = plan_of(id);
        let mut session = session_of(plan);
        session.seek_time(3_000_000);
        let mut lab = Playback::new(session, Lang::En, Default::default(), 1.0);
        let end = lab.cursor().event;
        let notes = lab.run_mut().events(0..end).into_iter().flat_map(|event| event.notes);
        notes.filter(|note| note.key == "raft.commits").filter_map(|note| note.rule).collect()
    };
    assert_eq!(rules_of_commits("raft/leader-crash"), ["position_of_majority"].into());
    assert!(rules_of_commits("raft/fig8").contains("commits_by_counting"));
}
