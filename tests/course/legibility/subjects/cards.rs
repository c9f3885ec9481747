//! The illustrations on the course's cards are simple and distinct, and agree with their lessons.

use crate::support::legibility::text_faults;
use crate::support::scenarios::{built_in, plan_with_steps};
use netsplit_drawing::scene::Scene;
use netsplit_lab::pictures::{Kind, Still};
use netsplit_scenario::library;
use netsplit_scenario::schema::Scenario;
use netsplit_words::Lang;
use std::collections::BTreeSet;

/// A scenario's illustration at its size in the course.
fn drawn(id: &str) -> Scene {
    let scenario = built_in(id);
    let scene = Still::of(&scenario, Kind::Teaser).unwrap().scene(Kind::Teaser, Lang::En, (160, 100));
    scene.unwrap_or_else(|| panic!("{id}: an item in cards.txt is malformed"))
}

/// The scenarios that have an entry in a `cards.txt`, with its items.
fn entries() -> Vec<(&'static Scenario, String)> {
    let files = std::fs::read_dir("src/systems").unwrap().map(|folder| folder.unwrap().path().join("lab/cards.txt"));
    let text = files.flat_map(std::fs::read_to_string).collect::<String>().replace("\n ", " ");
    let entries = text.lines().filter_map(|line| line.split_once(':')).filter(|(id, _)| id.contains('/'));
    entries.map(|(id, items)| (library::find(id).unwrap_or_else(|| panic!("{id} is no scenario")), items.to_owned())).collect()
}

/// The number of places at which the items have one of these symbols.
fn count(items: &str, symbols: &[&str]) -> usize {
    let chosen = items.split(';').filter(|item| item.split_whitespace().next().is_some_and(|name| symbols.contains(&name)));
    chosen.flat_map(str::split_whitespace).filter(|word| word.parse::<f64>().is_ok()).count() / 2
}

#[test]
fn every_lesson_and_incident_has_its_own_card_of_few_items() {
    let (entries, mut seen) = (entries(), BTreeSet::new());
    for Scenario { id, .. } in library::all().iter().filter(|it| it.lesson.is_some() || it.incident.is_some()) {
        let (_, items) = entries.iter().find(|(it, _)| it.id == *id).unwrap_or_else(|| panic!("{id} is not in cards.txt"));
        assert!(items.split(';').count() <= 12 && seen.insert(items), "{id}");
    }
}

#[test]
fn every_card_fills_its_picture_and_can_be_read() {
    let mut found = Vec::new();
    for Scenario { id, .. } in library::all() {
        let scene = drawn(id);
        let edges = scene.shapes.iter().map(|shape| shape.bounds());
        let (left, top, right, bottom) = edges.reduce(|a, b| (a.0.min(b.0), a.1.min(b.1), a.2.max(b.2), a.3.max(b.3))).unwrap();
        if left < 0.0 || top < 0.0 || right > scene.width || bottom > scene.height || right - left < 110.0 || bottom - top < 50.0
        {
            found.push(format!("{id}: covers {left} {top} to {right} {bottom}"));
        }
        found.extend(text_faults(&scene).iter().map(|fault| format!("{id}: {fault}")));
    }
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn a_card_shows_all_servers_or_none_and_only_its_lessons_faults() {
    let signs =
        [("crash", "Crash"), ("pause", "Pause"), ("cut", "Cut"), ("lost", "Drop"), ("skew", "Clock"), ("traitor", "Traitor")];
    for (Scenario { id, system, .. }, items) in entries() {
        let plan = plan_with_steps(id);
        // The last server of a lock's plan is the storage.
        let servers = usize::from(plan.cluster.servers) - usize::from(system == "lock");
        let in_all_runs = servers * (1 + usize::from(plan.second.is_some()));
        assert!([0, servers, in_all_runs].contains(&count(&items, &["server", "leader", "traitor"])), "{id} has {servers}");
        let actions = format!("{:?} {:?}", plan.faults, plan.interventions);
        for (sign, action) in signs {
            assert!(count(&items, &[sign]) == 0 || actions.contains(action), "{id} has no {sign}");
        }
    }
}

#[test]
fn a_card_has_only_numbers_from_its_lessons_setup() {
    let numbers = |text: &str| text.split(|c: char| !c.is_ascii_digit()).flat_map(str::parse).collect::<BTreeSet<u64>>();
    for (scenario, items) in entries() {
        let steps: Vec<_> = scenario.steps.iter().map(|step| &step.text).collect();
        let setup =
            format!("{:?}", (&scenario.question, &scenario.about, steps, scenario.prediction.as_ref().map(|it| &it.question)));
        let spelled = [(" three ", 3), (" four ", 4), (" ten ", 10)].into_iter().filter(|(word, _)| setup.contains(word));
        let known = numbers(&setup).into_iter().chain(spelled.map(|(_, number)| number)).collect();
        for text in items.split('"').skip(1).step_by(2) {
            assert!(numbers(text).is_subset(&known), "{}: {text}", scenario.id);
        }
    }
}
