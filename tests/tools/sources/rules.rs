//! The rules as the page shows them: cut from the very source that runs, and told in every language.

use crate::support::lab::session_of;
use crate::support::scenarios::plan_of;
use netsplit_contract::excerpts::{Rule, cut};
use netsplit_contract::inspect::Mutant;
use netsplit_lab::playback::Playback;
use netsplit_registry::SYSTEMS;
use netsplit_toolkit::{excerpts, info};
use netsplit_words::Lang;
use std::collections::{BTreeMap, BTreeSet};

fn rules(system: &str) -> Vec<Rule> {
    excerpts(system).expect("a system").rules
}

#[test]
fn every_rule_and_every_mutant_can_be_shown() {
    for entry in SYSTEMS {
        let rules = rules(entry.id);
        for rule in &rules {
            assert!(!rule.sources.is_empty(), "{}: its doc comment says where it is from", rule.name);
            assert!(!rule.right.is_empty() && rule.right.len() <= 10, "{}: one screen", rule.name);
            assert!(!rule.right.iter().any(|line| line.contains("Mutant::")), "{}: a mutant is an `if` of its own", rule.name);
            for wrong in &rule.wrong {
                let last = wrong.lines.last().map_or("", |line| line.trim_start());
                assert!(last.starts_with("return"), "{}: {} returns", rule.name, wrong.mutant);
            }
        }
        for mutant in (entry.info)().mutants {
            let stands = |rule: &&Rule| rule.wrong.iter().any(|wrong| wrong.mutant == mutant.id);
            let rule = rules.iter().find(stands).unwrap_or_else(|| panic!("{} stands in a rule", mutant.id));
            assert_eq!(rule.name, mutant.rule, "{} is listed with the rule in which it stands", mutant.id);
        }
    }
}

/// What a language says of rules: `raft.majority`, with a line for each paragraph; `topic.Elections`; `source.Brooker 2015`.
fn words_of(system: &str, language: &str) -> BTreeMap<String, String> {
    #[derive(serde::Deserialize)]
    struct File {
        rules: BTreeMap<String, String>,
    }
    let text = std::fs::read_to_string(format!("src/systems/{system}/lab/words.{language}")).expect("a file");
    serde_json::from_str::<File>(&text).expect("texts of rules").rules
}

/// Names of the code that a text mentions, in alphabetical order.
fn code_in(text: &str) -> Vec<&str> {
    let mut names: Vec<&str> = text.split('`').skip(1).step_by(2).collect();
    names.sort_unstable();
    names
}

#[test]
fn every_language_tells_every_rule_its_group_and_its_sources_and_nothing_else() {
    let languages = std::fs::read_dir("www/data/words").expect("the languages are there");
    for language in languages.map(|entry| entry.expect("a file").file_name().into_string().expect("a name")) {
        for system in SYSTEMS.iter().map(|entry| entry.id) {
            let words = words_of(system, &language);
            let mut asked = BTreeSet::new();
            for rule in rules(system) {
                let key = format!("{system}.{}", rule.name);
                let told = words.get(&key).unwrap_or_else(|| panic!("{language} has no {key}"));
                assert_eq!(told.split('\n').count(), rule.about.len(), "{key}: a line for each paragraph");
                assert_eq!(code_in(told), code_in(&rule.about.join("\n")), "{key}: the same names of the code");
                assert!(told.ends_with('.') && !told.contains('!') && !rule.about.contains(told), "{key}: {told}");
                asked.insert(key);
                asked.insert(format!("topic.{}", rule.topic));
                asked.extend(rule.sources.iter().map(|each| format!("source.{each}")));
            }
            let known: BTreeSet<String> = words.keys().cloned().collect();
            assert_eq!(asked, known, "{system}, {language}: what is asked for is told, and nothing else");
            assert!(words.values().all(|text| !text.trim().is_empty()), "{system}, {language} has an empty text");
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
fn every_rule_that_an_event_names_can_be_shown() {
    let all: Vec<Rule> = SYSTEMS.iter().flat_map(|entry| rules(entry.id)).collect();
    for rule in SYSTEMS.iter().flat_map(|entry| (entry.info)().notes).filter_map(|note| note.rule) {
        assert!(all.iter().any(|known| known.name == rule), "{rule}");
    }
}

#[test]
fn right_and_wrong_lines_are_told_apart() {
    let source = "/// Elections.\nimpl Rules {\n    /// Any two share a server (paper 5.2). And more.\n    pub fn majority(self, voters: usize) -> usize {\n        \
                  let half = voters / 2;\n        if self.has(Mutant::EvenMajority) {\n            return half;\n        }\n        half + 1\n    }\n}\n";
    let mutants: &[Mutant] = info("raft").expect("Raft").mutants;
    let [rule] = &cut(source, mutants)[..] else { panic!("one rule") };
    assert_eq!(rule.about, ["Any two share a server. And more."]);
    assert_eq!(rule.sources, ["Ongaro and Ousterhout 2014, section 5.2"]);
    assert_eq!((rule.line, &rule.head[..]), (4, &["pub fn majority(self, voters: usize) -> usize {".to_owned()][..]));
    assert_eq!(rule.right, ["    let half = voters / 2;", "    half + 1"]);
    let [wrong] = &rule.wrong[..] else { panic!("one mutant") };
    assert_eq!(
        (wrong.mutant, &wrong.lines[..]),
        ("even_majority", &["    let half = voters / 2;".to_owned(), "    return half;".to_owned()][..])
    );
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
