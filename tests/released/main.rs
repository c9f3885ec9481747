//! What was released stays, and more may come. `README.md` describes the folders.

#![cfg(feature = "cli")]

mod given;
mod output;
#[path = "cc01600/programs.rs"]
#[rustfmt::skip]
mod programs;
mod runs;

use netsplit_contract::inspect::NodeStatus;
use netsplit_scenario::{self as scenario, library, toml};
use netsplit_sim::plan::Action;
use netsplit_sim::trace::Event;
use netsplit_toolkit as toolkit;
// It links all systems.
use netsplit as _;
use std::collections::BTreeSet;

/// The releases after the first, whose folders have files of the same names and formats.
const RELEASES: [&str; 6] = ["c7c1986", "b5056cd", "1b2b049", "4c4cfcd", "1ceee99", "f137bcb"];

fn read(release: &str, name: &str) -> String {
    let path = format!("{}/tests/released/{release}/{name}", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{path}: {error}"))
}

/// The rows of a table, each with `N` words. Lines that start with `#` are comments. A lost row changes the `count`.
fn rows<const N: usize>(release: &str, name: &str, count: usize) -> Vec<[String; N]> {
    let row = |line: &str| line.split(' ').map(str::to_owned).collect::<Vec<_>>().try_into().expect("a whole row");
    let rows: Vec<_> = read(release, name).lines().filter(|line| !line.starts_with('#')).map(row).collect();
    assert_eq!(rows.len(), count, "{release}/{name}");
    rows
}

/// Lists: each a name and its words.
type Lists = Vec<(String, BTreeSet<String>)>;

/// `name: word, word` a line.
fn lists(text: &str) -> Lists {
    let list = |line: &str| {
        let (name, words) = line.split_once(": ").unwrap_or((line.trim_end_matches(':'), ""));
        (name.to_owned(), words.split(", ").filter(|word| !word.is_empty()).map(str::to_owned).collect())
    };
    text.lines().map(list).collect()
}

/// What plans, predicates and the readers of events name.
fn systems() -> Lists {
    let mut lists = Lists::new();
    let mut add = |name: String, words: &mut dyn Iterator<Item = &str>| lists.push((name, words.map(str::to_owned).collect()));
    add("world events".to_owned(), &mut Event::KEYS.into_iter().chain(Action::KEYS));
    add("statuses".to_owned(), &mut NodeStatus::ALL.iter().map(|status| status.name()));
    for info in toolkit::systems() {
        let of = |what: &str| format!("{} {what}", info.id);
        add(of("settings"), &mut info.settings.iter().map(|setting| setting.name));
        add(of("properties"), &mut info.properties.iter().copied());
        add(of("mutants"), &mut info.mutants.iter().map(|mutant| mutant.id));
        add(of("messages"), &mut info.messages.iter().map(|kind| kind.name));
        add(of("timers"), &mut info.timers.iter().copied());
        add(of("verbs"), &mut info.verbs.iter().copied());
        add(of("views"), &mut info.views.iter().copied());
        add(of("events"), &mut info.notes.iter().map(|kind| kind.key));
        add(of("roles"), &mut info.roles.iter().map(|role| role.key));
        add(of("fields"), &mut info.fields.iter().map(|(key, _)| *key));
        // Each of a system's own actions has the text `<system>.action.<verb>`.
        let (texts, prefix) = (toolkit::entry(info.id).expect("a system").words, format!("{}.action.", info.id));
        add(of("actions"), &mut texts.iter().filter_map(|(key, _)| key.strip_prefix(&prefix)).filter(|verb| !verb.contains('.')));
        for (setting, choices) in info.choices {
            add(of(&format!("choices of {setting}")), &mut choices.iter().copied());
        }
    }
    lists
}

#[test]
fn every_name_that_a_file_may_hold_is_still_there() {
    let now = systems();
    let releases = Vec::from_iter(["96ed6b2"].iter().chain(&RELEASES).map(|release| lists(&read(release, "systems.txt"))));
    assert_eq!(Vec::from_iter(releases.iter().map(Vec::len)), [42, 62, 139, 26, 10, 8, 10]);
    for released in releases {
        for (name, words) in released {
            let (_, known) =
                now.iter().find(|(known, _)| *known == name).unwrap_or_else(|| panic!("there is no {name} any more"));
            let missing: Vec<_> = words.difference(known).collect();
            assert!(missing.is_empty(), "{name}: {missing:?}");
        }
    }
}

#[test]
fn every_scenario_is_found_by_the_id_that_it_was_released_with() {
    // The tests of the links look up the scenarios of later releases.
    for id in include_str!("96ed6b2/scenarios.txt").lines() {
        assert!(library::compiled(id).is_some_and(|compiled| compiled.is_ok()), "{id}");
    }
}

#[test]
fn a_scenario_with_every_field_and_every_action_is_still_one() {
    const TEXT: &str = include_str!("96ed6b2/scenario.toml");
    for (was, is) in [
        ("\"first\"", "\"first\""),
        ("\"first\"", "\"second\""),
        ("\"first\"", "\"deep\""),
        ("25 x slower", "real time"),
        ("25 x slower", "10 x faster"),
    ] {
        let scenario = toml::parse("scenario.toml", &TEXT.replace(was, is)).unwrap_or_else(|wrong| panic!("{is}: {wrong:#?}"));
        let compiled = scenario::compile(&scenario, toolkit::info("raft").expect("Raft"));
        compiled.unwrap_or_else(|wrong| panic!("{is}: {wrong:#?}"));
    }
}
