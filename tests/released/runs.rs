//! Links, saved runs and lesson files of each release open whole, and the first two give the run that was recorded.
//! The links in `corrected.txt` give another run, and say why.

use crate::{read, rows};
use netsplit_base::NodeId;
use netsplit_lab::playback::{Goals, Playback};
use netsplit_scenario::{file, library, verify, write};
use netsplit_share::saved::SavedRun;
use netsplit_share::{Link, link_text};
use netsplit_sim::plan::{Action, Plan};
use netsplit_timeline::{Config, Session};
use netsplit_toolkit::open;
use netsplit_words::Lang;

fn playback(plan: Plan) -> Playback {
    Playback::new(Session::open(plan, Config::default(), open).expect("the plan opens"), Lang::En, Goals::default(), 1.0)
}

/// The links that a correction has changed, each named by its table and its first word there.
pub(crate) fn corrected() -> impl Iterator<Item = &'static str> {
    include_str!("corrected.txt").lines().filter(|line| !line.is_empty() && !line.starts_with('#'))
}

pub(crate) fn is_corrected(name: &str) -> bool {
    corrected().any(|listed| listed == name)
}

/// Follows a link and checks that it gives the run that was sent, or that it is listed and says that a rule was corrected.
pub(crate) fn follow(name: &str, link: &Link) -> Playback {
    let mut lab = playback(link.plan.clone());
    lab.follow(link);
    lab.work(&mut |_| false);
    let provenance = lab.run().provenance().expect("it was opened from a link");
    assert_eq!(provenance.matches, Some(!is_corrected(name)), "{name}: {provenance:?}");
    if let Some(text) = provenance.text {
        assert!(text.contains("A rule was corrected") && !text.contains("damaged"), "{name}: {text}");
        let branch = lab.run().session().branches().remove(0);
        assert_eq!((&branch.interventions, &branch.missed[..]), (&link.plan.interventions, &[][..]), "{name}");
    }
    lab
}

fn link(name: &str, text: &str) -> Link {
    link_text::read(text).unwrap_or_else(|error| panic!("{name}: {error}"))
}

#[test]
fn the_link_of_every_scenario_gives_its_run_and_its_story() {
    for (release, table, count) in [
        ("c7c1986", "links.txt", 218),
        ("b5056cd", "links.txt", 359),
        ("1b2b049", "links.txt", 161),
        ("4c4cfcd", "links.txt", 1),
        ("1ceee99", "links.txt", 386),
        ("1ceee99", "playground-links.txt", 12),
        ("f137bcb", "links.txt", 9),
        ("cc01600", "links.txt", 31),
        ("541399db", "links.txt", 186),
        ("541399db", "playground-links.txt", 12),
    ] {
        for [scenario, fingerprint, events, text] in rows(release, table, count) {
            let name = &format!("{release}/{table} {scenario}");
            let link = link(name, &text);
            let lab = follow(name, &link);
            if !is_corrected(name) {
                assert_eq!(lab.run().session().fingerprint().to_string(), fingerprint, "{name}");
                assert_eq!(lab.cursor().event.to_string(), events, "{name}");
            }
            assert_eq!(link.scenario.as_ref(), Some(&scenario));
            let story = library::compiled(&scenario).unwrap_or_else(|| panic!("{name}: if it has another id now, see RENAMED"));
            assert!(!story.expect("it compiles").lesson_of(&link.plan).other_rules, "{name}: nobody changed a rule");
        }
    }
}

/// A link carries its own plan, so it would still replay after its scenario's plan had changed.
/// The exercises have no such links, because their tests may become stricter.
#[test]
fn every_lesson_walkthrough_and_playground_keeps_its_plan() {
    let tables = [
        ("1ceee99", "links.txt", 386),
        ("1ceee99", "playground-links.txt", 12),
        ("f137bcb", "links.txt", 9),
        ("cc01600", "links.txt", 31),
        ("541399db", "links.txt", 186),
        ("541399db", "playground-links.txt", 12),
    ];
    for [id, _, _, text] in tables.map(|(release, table, count)| rows(release, table, count)).concat() {
        let mut released = link(&id, &text).plan;
        released.interventions.clear();
        // After a correction, a link's plan also names the version whose rules it keeps.
        released.settings.retain(|setting| setting.name != "behaviour");
        if let Some(second) = &mut released.second {
            second.settings.retain(|setting| setting.name != "behaviour");
        }
        let today = library::compiled(&id).expect(&id).expect("it compiles").plan;
        assert_eq!(today, released, "{id}: a new plan needs a new id");
    }
}

#[test]
fn every_link_of_1ceee99_restarts_a_node_by_hand() {
    let restart = Action::Restart { node: NodeId(0), empty: false };
    for [id, _, _, text] in rows("1ceee99", "links.txt", 386) {
        assert!(link(&id, &text).plan.interventions.iter().any(|taken| taken.action == restart), "{id}");
    }
}

#[test]
fn links_from_free_play_and_with_a_moved_action_give_their_runs() {
    for (table, count) in [("free-play-links.txt", 13), ("moved-links.txt", 2)] {
        for [subject, _times_us, text] in rows("4c4cfcd", table, count) {
            // Its code needs the JavaScript engine, so only the page's tests replay it.
            if subject == "own" {
                continue;
            }
            let name = &format!("4c4cfcd/{table} {subject}");
            follow(name, &link(name, &text));
        }
    }
}

/// The scenarios' links end early and meet few faults. These reach the rules that were corrected later.
#[test]
fn links_of_rough_runs_give_their_runs_also_when_shared_again_or_saved() {
    for [name, text] in &rows("c7c1986", "rough-links.txt", 32) {
        let name = &format!("c7c1986/rough-links.txt {name}");
        let sent = link(name, text);
        let again = follow(name, &sent).run_mut().link(None);
        let again = link(name, &link_text::write(&again).expect("short enough"));
        assert_eq!((&again.plan, again.fingerprint != sent.fingerprint), (&sent.plan, is_corrected(name)), "{name}");
        let saved = write::run(&sent.plan, None, 0).unwrap_or_else(|error| panic!("{name}: {error}"));
        let (_, saved) = file::read(name, &saved).expect("the saved file opens");
        assert_eq!(saved.plan.setting("behaviour"), sent.plan.setting("behaviour"), "{name}");
    }
}

#[test]
fn a_lesson_file_still_passes_and_its_link_gives_its_run_and_its_lesson() {
    for (release, files, count) in [
        ("c7c1986", "c7c1986", 6),
        ("b5056cd", "b5056cd", 12),
        ("1b2b049", "b5056cd", 6),
        ("4c4cfcd", "4c4cfcd", 1),
        ("1ceee99", "1ceee99", 5),
        ("cc01600", "cc01600", 3),
        ("541399db", "cc01600", 1),
    ] {
        for [file, fingerprint, text] in rows(release, "lessons.txt", count) {
            let (name, row) = (&format!("{release}/{file}"), &format!("{release}/lessons.txt {file}"));
            let (scenario, compiled) = file::read(name, &read(files, &file)).unwrap_or_else(|wrong| panic!("{name}: {wrong:#?}"));
            let report = verify(&compiled).expect("it runs");
            assert!(report.passed(), "{name}: {report:#?}");

            let (link, lesson) = link_text::packed_of(&text)
                .and_then(|packed| Link::unpack_with_lesson(&packed))
                .unwrap_or_else(|error| panic!("{name}: {error}"));
            let (carried, _) = file::read(name, &lesson.expect("the link carries its lesson")).expect("the lesson opens");
            assert_eq!(carried, scenario);
            let mut lab = follow(row, &link);
            lab.seek_time(compiled.lesson.end_us);
            lab.work(&mut |_| false);
            assert_eq!(lab.run().session().fingerprint().to_string() != fingerprint, is_corrected(row), "{name}");
        }
    }
}

#[test]
fn a_file_with_films_keeps_their_callouts_and_still_passes() {
    let (scenario, compiled) = file::read("films.toml", &read("cc01600", "films.toml")).expect("it opens");
    let report = verify(&compiled).expect("it runs");
    assert!(report.passed(), "{report:#?}");
    let film = &scenario.story.as_ref().expect("a story").famous_failures[1];
    assert_eq!(film.callout, "S3 acted last, but has the lowest timestamp. A lower one does not mean an earlier event.");
    assert_eq!(film.callout_at, "S3");
    let remedy = film.remedy.as_ref().expect("a remedy");
    assert_eq!(remedy.callout, "The last events of S2 and S3 are concurrent. Each vector is larger in at least one entry.");
    assert_eq!(remedy.callout_at, "S3");
}

#[test]
fn a_saved_run_gives_its_run() {
    for (release, count) in [("c7c1986", 2), ("b5056cd", 4), ("1b2b049", 4), ("1ceee99", 4), ("cc01600", 1), ("541399db", 1)] {
        for [file, end_us, fingerprint] in rows(release, "saved-runs.txt", count) {
            let name = format!("{release}/{file}");
            let text = read(release, &file);
            let mut lab = playback(SavedRun::from_json(&text).and_then(SavedRun::today).expect("it opens"));
            lab.seek_time(end_us.parse().expect("a time"));
            lab.work(&mut |_| false);
            assert_eq!(lab.run().session().fingerprint().to_string(), fingerprint, "{name}");
            assert!(!lab.run().session().plan().interventions.is_empty(), "{name}");
        }
    }
}

#[test]
fn a_link_and_a_saved_run_with_exact_keys_keep_the_key_k03() {
    let key = |plan: Plan| plan.workload.operations[0].operation.key.clone();
    let saved = |json: &str| key(SavedRun::from_json(json).expect("it opens").plan);
    let json = read("f137bcb", "exact-keys.json");
    assert_eq!([saved(&json), saved(&json.replace("exact_keys", "unknown"))], ["k03", "k3"]);
    let link = link("exact keys", read("f137bcb", "exact-keys-link.txt").trim());
    follow("exact keys", &link);
    assert_eq!(key(link.plan), "k03");
}
