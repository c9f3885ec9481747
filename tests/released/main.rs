//! What was released stays, and more may come. `README.md` describes the folders.

#![cfg(feature = "cli")]
// Old paths are what it is about.
#![allow(deprecated)]

#[macro_use]
mod members;

mod api;
#[path = "1b2b049/api.rs"]
mod api_1b2b049;
#[path = "1ceee99/api.rs"]
mod api_1ceee99;
#[path = "4c4cfcd/api.rs"]
mod api_4c4cfcd;
#[path = "b5056cd/api.rs"]
mod api_b5056cd;
#[path = "c7c1986/api.rs"]
mod api_c7c1986;
#[path = "f137bcb/api.rs"]
#[rustfmt::skip]
mod api_f137bcb;
mod given;
#[path = "1b2b049/members.rs"]
mod members_1b2b049;
#[path = "1ceee99/members.rs"]
mod members_1ceee99;
#[path = "4c4cfcd/members.rs"]
mod members_4c4cfcd;
#[path = "b5056cd/members.rs"]
mod members_b5056cd;
#[path = "c7c1986/members.rs"]
mod members_c7c1986;
mod output;
mod runs;

use netsplit::scenario::{self, library, toml};
use netsplit::sim::plan::Action;
use netsplit::sim::trace::Event;
use netsplit::system::{self, inspect::NodeStatus};
use regex_lite::Regex;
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
    for info in system::systems() {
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
        let (texts, prefix) = (netsplit::systems::entry(info.id).expect("a system").words, format!("{}.action.", info.id));
        add(of("actions"), &mut texts.iter().filter_map(|(key, _)| key.strip_prefix(&prefix)).filter(|verb| !verb.contains('.')));
        for (setting, choices) in info.choices {
            add(of(&format!("choices of {setting}")), &mut choices.iter().copied());
        }
    }
    lists
}

/// The types that TypeScript declarations export, each with its keys and literals. The page's tests compare the classes.
fn types(declarations: &str) -> Lists {
    let types = Regex::new(r"/\*[^*]*\*+([^/*][^*]*\*+)*/|//.*").unwrap().replace_all(declarations, "");
    let (name, word) = (Regex::new(r"^(?:type|interface) (\w+)").unwrap(), Regex::new(r#"(\w+)\??:|"([^"]+)""#).unwrap());
    let declaration = |text: &str| {
        let found = word.captures_iter(text).map(|found| found.get(1).or(found.get(2)).unwrap().as_str().to_owned());
        Some((name.captures(text)?[1].to_owned(), found.collect()))
    };
    types.split("export ").filter_map(declaration).collect()
}

/// The types that JavaScript sees, and the names of all calls.
fn lab() -> Lists {
    let mut lists = types(concat!(include_str!("../../src/web/types.d.ts"), include_str!("../../src/web/rows.d.ts")));
    let call = Regex::new(r"js_name = (\w+)|pub fn (\w+)").unwrap();
    let mut calls = BTreeSet::new();
    for file in std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/src/web")).expect("the web's sources") {
        let text = std::fs::read_to_string(file.expect("a file").path()).expect("text");
        calls.extend(call.captures_iter(&text).map(|found| found.get(1).or(found.get(2)).unwrap().as_str().to_owned()));
    }
    lists.push(("calls".to_owned(), calls));
    lists
}

#[test]
fn every_name_that_was_released_is_still_there() {
    let (systems, lab) = (systems(), lab());
    let mut pairs = vec![(lists(&read("96ed6b2", "systems.txt")), &systems), (lists(&read("96ed6b2", "lab.txt")), &lab)];
    for release in RELEASES {
        let declarations = read(release, "netsplit.d.ts");
        // The classes and the types of wasm-bindgen follow the lab's own types.
        let (own_types, _) = declarations.split_once("export class").expect("classes");
        pairs.extend([(lists(&read(release, "systems.txt")), &systems), (types(own_types), &lab)]);
    }
    assert_eq!(
        pairs.iter().map(|(released, _)| released.len()).collect::<Vec<_>>(),
        [42, 81, 62, 107, 139, 140, 26, 37, 10, 18, 8, 32, 10, 30]
    );
    for (released, now) in pairs {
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
        assert!(library::compiled(id).is_some_and(|compiled| compiled.is_ok()), "{id}: if it has another id now, see RENAMED");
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
        let compiled = scenario::compile(&scenario, system::info("raft").expect("Raft"));
        compiled.unwrap_or_else(|wrong| panic!("{is}: {wrong:#?}"));
    }
}
