//! Links, saved runs and lesson files of c7c1986 open whole, and the first two give the run that was recorded.

use netsplit::import::json::Json;
use netsplit::lab::playback::{Goals, Playback};
use netsplit::scenario::{file, library, verify, write};
use netsplit::share::saved::SavedRun;
use netsplit::share::{Link, link_text};
use netsplit::sim::plan::Plan;
use netsplit::systems::open;
use netsplit::timeline::{Config, Session};
use netsplit::view::words::Lang;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/released/c7c1986");

fn read(name: &str) -> String {
    std::fs::read_to_string(format!("{FOLDER}/{name}")).unwrap_or_else(|error| panic!("{name}: {error}"))
}

/// The lines of a table, each with `N` words.
fn rows<const N: usize>(table: &str) -> Vec<[&str; N]> {
    let lines = table.lines().filter(|line| !line.starts_with('#'));
    lines.map(|line| line.split(' ').collect::<Vec<_>>().try_into().expect("a whole row")).collect()
}

fn playback(plan: Plan) -> Playback {
    Playback::new(Session::open(plan, Config::default(), open).expect("the plan opens"), Lang::En, Goals::default(), 1.0)
}

/// Follows a link and checks that it gives the run that was sent.
fn follow(name: &str, link: &Link) -> Playback {
    let mut lab = playback(link.plan.clone());
    lab.follow(link);
    lab.work(&mut |_| false);
    let provenance = lab.provenance().expect("it was opened from a link");
    assert_eq!(provenance.matches, Some(true), "{name}: {provenance:?}");
    lab
}

fn link(name: &str, text: &str) -> Link {
    link_text::read(text).unwrap_or_else(|error| panic!("{name}: {error}"))
}

#[test]
fn the_link_of_every_scenario_gives_its_run_and_its_story() {
    let table = read("links.txt");
    assert_eq!(rows::<4>(&table).len(), 218);
    for [scenario, fingerprint, events, text] in rows(&table) {
        let link = link(scenario, text);
        let lab = follow(scenario, &link);
        assert_eq!(lab.session().fingerprint().to_string(), fingerprint, "{scenario}");
        assert_eq!(lab.cursor().event.to_string(), events, "{scenario}");
        assert_eq!(link.scenario.as_deref(), Some(scenario));
        let story = library::compiled(scenario).expect("a built-in scenario").expect("it compiles");
        assert!(!story.lesson_of(&link.plan).other_rules, "{scenario}: nobody changed a rule");
    }
}

/// The scenarios' links end early and meet few faults. These reach the rules that were corrected later.
#[test]
fn links_of_rough_runs_give_their_runs_also_when_shared_again_or_saved() {
    let table = read("rough-links.txt");
    assert_eq!(rows::<2>(&table).len(), 32);
    for [name, text] in rows(&table) {
        let sent = link(name, text);
        let again = follow(name, &sent).link(None);
        let again = link(name, &link_text::write(&again).expect("short enough"));
        assert_eq!((&again.plan, again.fingerprint), (&sent.plan, sent.fingerprint), "{name}");
        let saved = write::run(&sent.plan, None, 0).unwrap_or_else(|error| panic!("{name}: {error}"));
        let (_, saved) = file::read(name, &saved).expect("the saved file opens");
        assert_eq!(saved.plan.setting("behaviour"), sent.plan.setting("behaviour"), "{name}");
    }
}

#[test]
fn a_lesson_file_still_passes_and_its_link_gives_its_run_and_its_lesson() {
    let table = read("lessons.txt");
    assert_eq!(rows::<3>(&table).len(), 6);
    for [name, fingerprint, text] in rows(&table) {
        let (scenario, compiled) = file::read(name, &read(name)).unwrap_or_else(|wrong| panic!("{name}: {wrong:#?}"));
        let report = verify(&compiled).expect("it runs");
        assert!(report.passed(), "{name}: {report:#?}");

        let (link, lesson) = link_text::packed_of(text)
            .and_then(|packed| Link::unpack_with_lesson(&packed))
            .unwrap_or_else(|error| panic!("{name}: {error}"));
        let (carried, _) = file::read(name, &lesson.expect("the link carries its lesson")).expect("the lesson opens");
        assert_eq!(carried, scenario);
        let mut lab = follow(name, &link);
        lab.seek_time(compiled.lesson.end_us);
        lab.work(&mut |_| false);
        assert_eq!(lab.session().fingerprint().to_string(), fingerprint, "{name}");
    }
}

#[test]
fn a_saved_run_gives_its_run_with_and_without_its_version() {
    for (name, end_us, fingerprint) in [
        ("saved-run-router.json", 300_000_000, "3637aad31e8b5457ba4e8536e0ffd581"),
        ("saved-run-store.json", 10_000_000, "62f959213d83b19bfdf2f750594ed436"),
    ] {
        let saved = read(name);
        let without_version = saved.replace("\"behaviour\": 1,", "");
        assert_ne!(saved, without_version);
        for json in [saved, without_version] {
            let plain = Json::new(&json).plain(64).expect("it is JSON");
            let mut lab = playback(SavedRun::read(&plain).and_then(SavedRun::today).expect("it opens"));
            lab.seek_time(end_us);
            lab.work(&mut |_| false);
            assert_eq!(lab.session().fingerprint().to_string(), fingerprint, "{name}");
            assert!(!lab.session().plan().interventions.is_empty(), "{name}");
        }
    }
}

#[test]
fn the_released_json_tree_still_parses_converts_and_compares() {
    use netsplit::base::plain::{Plain, Wrong};
    let tree = |json: &str| Json::new(json).plain(2);
    let items = vec![Plain::Number(1.0), Plain::Text("2".into()), Plain::Null, Plain::Bool(true)];
    let object = tree(r#"{"a": [1, "2", null, true]}"#).expect("it is JSON");
    assert_eq!(object.get("a"), Some(&Plain::List(items)));
    assert_eq!(<(u8, u8) as serde::Deserialize>::deserialize(&Plain::List(vec![Plain::Number(1.0); 2])), Ok((1, 1)));
    let Wrong { place, why } = object.read::<std::collections::BTreeMap<String, Vec<u8>>>().expect_err("null is no number");
    assert_eq!((place.as_str(), why.as_str()), (".a[2]", "expected u8, found nothing"));
    assert_eq!(object.missing_in(&tree(r#"{"a": [1, 2, null, true]}"#).expect("it is JSON")).as_deref(), Some(".a[1]"));
    assert_eq!(["[1,]", "[1 2]", "[[[]]]"].map(|json| tree(json).expect_err(json).at), [3, 3, 2]);
}
