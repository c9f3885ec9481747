//! Every system's free play has something to watch and things to try.

use crate::support::lab::{session_of, stored};
use netsplit_lab::inspect::settings::RunSettings;
use netsplit_lab::playback::Playback;
use netsplit_registry::SYSTEMS;
use netsplit_scenario::{Compiled, file, library};
use netsplit_sim::plan::{Plan, Workload};
use netsplit_words::{self as words, Lang};

fn read(path: &str) -> String {
    std::fs::read_to_string(format!("{}/{path}", env!("CARGO_MANIFEST_DIR"))).expect(path)
}

fn lab(plan: Plan, pace: u64) -> Playback {
    stored(session_of(plan), Lang::En, pace as f64)
}

/// Plays for some seconds on screen, and returns the number of events.
fn watch(lab: &mut Playback, seconds: u32) -> u64 {
    lab.set_playing(true);
    (0..seconds * 10).map(|_| lab.tick(100.0, &mut |_| false).events).sum()
}

#[test]
fn free_play_starts_at_once_and_leaves_room_for_the_reader() {
    for id in SYSTEMS.iter().filter(|entry| !entry.runs_programs).map(|entry| entry.id) {
        let (_, Compiled { plan, lesson }) = file::read(id, &read(&format!("src/systems/{id}/lab/free-play.toml"))).expect(id);
        let scripted = plan.workload.operations.len();
        let mut lab = lab(plan, lesson.pace_us_per_ms);
        assert_eq!(RunSettings::of(lab.run()).changes(), [], "{id} is recognized");
        watch(&mut lab, 1);
        assert!(watch(&mut lab, 2) > 0, "{id}: nothing happens in the next two seconds");
        watch(&mut lab, 12);
        let done = lab.run().session().run().operations(100).iter().filter(|operation| operation.returned_us.is_some()).count();
        assert!(done >= scripted, "{id}: {done} of {scripted} requests are done");
        watch(&mut lab, 45);
        let requests = lab.run().session().run().operations(100).len();
        assert!(requests <= 8, "{id}: {requests} requests in a minute");
        assert!(lab.run().session().log().violated().is_empty(), "{id}");
    }
}

#[test]
fn the_clocks_released_free_play_is_still_recognized() {
    let (_, released) = file::read("clock", &read("src/systems/clock/lab/released/free-play.toml")).expect("it compiles");
    assert_eq!(released.plan.workload.operations.len(), 4);
    assert_eq!(RunSettings::of(lab(released.plan, 1).run()).changes(), []);
}

#[test]
fn an_empty_cluster_has_no_requests_and_no_changes() {
    for id in SYSTEMS.iter().map(|entry| entry.id) {
        let plan = library::empty_cluster(id).expect(id);
        assert_eq!(plan.workload, Workload::default(), "{id}");
        assert_eq!(RunSettings::of(lab(plan, 1).run()).changes(), [], "{id}");
    }
}

#[test]
fn suggestions_quote_only_labels_that_exist() {
    // The page's German file has the English labels as its keys.
    let mut labels = read("www/data/words/de.json") + &read("src/kit/words/words.de.json") + &read("src/kit/words/common.rs");
    labels.extend(SYSTEMS.iter().flat_map(|entry| entry.words).map(|(_, text)| format!("{text:?}")));
    labels.extend(SYSTEMS.iter().map(|entry| read(&format!("src/systems/{}/lab/words.de.json", entry.id))));
    let labels = labels.replace('…', "");
    for (entry, lang) in SYSTEMS.iter().flat_map(|entry| Lang::ALL.map(|lang| (entry, lang))) {
        for (key, _) in entry.words.iter().filter(|(key, _)| key.contains("play.try.")) {
            for name in words::text(lang, key).expect(key).split(['"', '„', '“']).skip(1).step_by(2) {
                assert!(labels.contains(&format!("\"{name}\"")) || (entry.info)().verbs.contains(&name), "{key}: {name}");
            }
        }
    }
}
