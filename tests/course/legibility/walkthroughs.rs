//! Every stop of every walkthrough: its text is short, its subjects are marked, and its picture shows what it says.
//!
//! `walkthroughs/SYSTEM.txt` has a line for each stop: `words of its text | texts of its picture`, with `;` between texts.

use super::decisive::shows;
use super::moments::opened;
use super::write_sheet;
use crate::support::legibility::text_faults;
use crate::support::scenarios::{from_toml, is_walkthrough};
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Scene;
use netsplit_lab::lesson::walkthrough::Walkthrough;
use netsplit_lab::playback::Playback;
use netsplit_scenario::{library, toml};
use netsplit_words::Lang;

/// The picture's sizes in the page.
const WINDOWS: [(&str, f64, f64); 4] =
    [("laptop", 1366.0, 436.0), ("phone", 360.0, 440.0), ("projector", 768.0, 317.0), ("embed", 640.0, 270.0)];
/// The most words of a stop in English, and the most characters in any language.
const WORDS_MAX: usize = 22;
const CHARACTERS_MAX: usize = 160;
const STOPS: std::ops::RangeInclusive<usize> = 6..=28;

/// Whether the picture has the node, a node with the role, or the shape that a stop is about.
fn has_subject(lab: &Playback, scene: &Scene, about: &str) -> bool {
    let mut ids = scene.shapes.iter().filter_map(|shape| shape.id.as_deref());
    if let Some(start) = about.strip_suffix('*') {
        return ids.any(|id| id.starts_with(start));
    }
    if let Some(kind) = about.strip_suffix(':') {
        return ids.any(|id| id.split(':').next() == Some(kind));
    }
    // Without the grid of logs, a server stands in for a part of its row.
    if let ["log" | "entry" | "applied", server, ..] = Vec::from_iter(about.split(':'))[..]
        && scene.find(about).is_none()
        && scene.find("log:0").is_none()
    {
        return scene.find(&format!("node:{server}")).is_some();
    }
    let run = lab.run().session().run();
    let with_role = run.nodes().iter().find(|node| node.role.name().eq_ignore_ascii_case(about)).map(|node| node.id);
    let wanted = run.naming().node(about).or(with_role).map_or(about.to_owned(), |node| format!("node:{}", node.0));
    ids.any(|id| id == wanted)
}

/// The faults of a stop's pictures in all windows.
fn picture_faults(lab: &Playback, scenes: &[Scene], about: &str) -> Vec<String> {
    let mut faults = Vec::new();
    for ((window, ..), scene) in WINDOWS.iter().zip(scenes) {
        faults.extend(text_faults(scene).iter().map(|fault| format!("{window}: {fault}")));
        // A part such as `+ttl:` has no shape of its own.
        let framed = about.split(", ").filter(|subject| !(subject.starts_with('+') && subject.ends_with(':')));
        for subject in framed.filter(|subject| !has_subject(lab, scene, subject.trim_start_matches('+'))) {
            faults.push(format!("{window}: the subject `{subject}` is missing"));
        }
    }
    faults
}

/// The parts that a stop introduces, but that its view cannot leave out.
fn parts_never_withheld(lab: &Playback, view: &str, about: &str) -> Vec<String> {
    let whole = ViewOptions::sized(1366.0, 436.0);
    let mut faults = Vec::new();
    for part in about.split(", ").filter_map(|subject| subject.strip_prefix('+')) {
        let id = lab.run().session().run().naming().node(part).map_or(part.to_owned(), |node| format!("node:{}", node.0));
        if lab.stage().bare_scene(view, &ViewOptions { withheld: vec![id], ..whole.clone() })
            == lab.stage().bare_scene(view, &whole)
        {
            faults.push(format!("the view always draws `{part}`"));
        }
    }
    faults
}

/// The faults of a stop's English text, and what its picture lacks according to its line.
fn sentence_faults(text: &str, scene: &Scene, line: &str) -> Vec<String> {
    let mut faults = Vec::new();
    let words = text.split(' ').filter(|word| *word != "=").count();
    let breaks = text.matches(". ").count() + text.matches("? ").count();
    if words > WORDS_MAX || breaks > 1 || !text.ends_with(['.', '?']) {
        faults.push(format!("the text is not one or two sentences of at most {WORDS_MAX} words in all"));
    }
    match line.split_once(" | ") {
        Some((said, shown)) if text.contains(said) => {
            let missing = shown.split("; ").filter(|wanted| !shows(scene, wanted, false));
            faults.extend(missing.map(|wanted| format!("the picture lacks `{wanted}`")));
        }
        _ => faults.push(format!("its line is `{line}`")),
    }
    faults
}

fn read(path: &str) -> String {
    std::fs::read_to_string(format!("{}/{path}", env!("CARGO_MANIFEST_DIR"))).expect(path)
}

/// The faults of a walkthrough. One that has been replaced has no `lines`, and keeps its longer texts.
fn faults_of(id: &str, lines: Option<&str>) -> Vec<String> {
    let file = read(&format!("src/systems/{}.toml", id.replace('/', "/scenarios/")));
    let story = toml::parse(id, &file).expect("it parses").story.expect("it has a story");
    let scenario = from_toml(&file);
    let mut lab = opened(&scenario, scenario.plan.clone());
    let mut found = Vec::new();
    assert_eq!(story.subjects.len(), story.captions.len(), "every stop has a subject");
    assert!(STOPS.contains(&story.captions.len()), "{id} has {} stops", story.captions.len());
    for (stop, about) in story.subjects.iter().enumerate() {
        assert!(lab.go_to_stop(stop).expect("the steps can be performed"), "stop {} is reached", stop + 1);
        for lang in Lang::ALL {
            lab.run_mut().set_lang(lang);
            let name = format!("{}.stop-{}.{}", id.replace('/', "."), stop + 1, lang.code());
            let place = Walkthrough::of(lab.run()).place().expect("it is a walkthrough");
            let text = place.text.unwrap_or_else(|| panic!("{name} has no text"));
            let options = ViewOptions { lang, verdicts_elsewhere: true, callout_elsewhere: true, ..ViewOptions::default() };
            let scenes = WINDOWS.map(|(_, width, height)| {
                lab.scene(&place.views[stop], &ViewOptions { width, height, ..options.clone() }).expect("the view exists")
            });
            let mut faults = picture_faults(&lab, &scenes, about);
            if lang != Lang::En && text == story.captions[stop] {
                faults.push("the text is not translated".to_owned());
            }
            if lines.is_some() && text.chars().count() > CHARACTERS_MAX {
                faults.push(format!("the text has more than {CHARACTERS_MAX} characters"));
            }
            if let (Some(lines), Lang::En) = (lines, lang) {
                faults.extend(sentence_faults(&text, &scenes[0], lines.lines().nth(stop).unwrap_or("")));
                faults.extend(parts_never_withheld(&lab, &place.views[stop], about));
            }
            found.extend(faults.iter().map(|fault| format!("{name}, {fault}")));
            write_sheet(&name, &scenes);
        }
    }
    found
}

fn check(system: &str) {
    let lines = read(&format!("tests/course/legibility/walkthroughs/{system}.txt"));
    let own = Vec::from_iter(library::all().iter().filter(|scenario| scenario.system == system && is_walkthrough(scenario)));
    assert!(!own.is_empty(), "{system} has a walkthrough");
    let mut found = Vec::new();
    for scenario in own {
        found.extend(faults_of(&scenario.id, scenario.parent.is_none().then_some(&lines)));
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

macro_rules! systems {
    ($($system:ident)*) => {
        $(#[test]
        fn $system() {
            check(stringify!($system));
        })*
    };
}

systems!(bus clock commit hotstuff lock paxos pbft raft region router rpc store);
