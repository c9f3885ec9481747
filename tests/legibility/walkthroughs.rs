//! Every stop of every walkthrough: its callout is whole, its subject is in the picture, and all texts can be read.

use super::decisive::shows;
use super::moments::opened;
use super::write_sheet;
use crate::support::legibility::text_faults;
use crate::support::scenarios::from_toml;
use netsplit::drawing::layout::ViewOptions;
use netsplit::drawing::scene::Scene;
use netsplit::lab::playback::Playback;
use netsplit::scenario::toml;
use netsplit::words::Lang;

/// The picture's sizes in the page. It also has the room of the caption.
const WINDOWS: [(&str, f64, f64); 4] =
    [("laptop", 1026.0, 474.0), ("projector", 768.0, 317.0), ("embed", 640.0, 324.0), ("phone", 360.0, 400.0)];

/// Whether the picture has the node, a node with the role, or the shape that a stop is about.
fn has_subject(lab: &Playback, scene: &Scene, about: &str) -> bool {
    let mut ids = scene.shapes.iter().filter_map(|shape| shape.id.as_deref());
    if let Some(kind) = about.strip_suffix(':') {
        return ids.any(|id| id.split(':').next() == Some(kind));
    }
    // Without the grid of logs, a server stands in for a part of its row.
    if let ["entry" | "applied", server, ..] = Vec::from_iter(about.split(':'))[..]
        && scene.find("log:0").is_none()
    {
        return scene.find(&format!("node:{server}")).is_some();
    }
    let run = lab.session().run();
    let with_role = run.nodes().iter().find(|node| node.role.name().eq_ignore_ascii_case(about)).map(|node| node.id);
    let wanted = run.naming().node(about).or(with_role).map_or(about.to_owned(), |node| format!("node:{}", node.0));
    ids.any(|id| id == wanted)
}

fn faults_in(lab: &Playback, scene: &Scene, text: &str, about: &str) -> Vec<String> {
    let mut faults = text_faults(scene);
    if !shows(scene, text, false) {
        faults.push("the callout is not whole".to_owned());
    }
    if !has_subject(lab, scene, about) {
        faults.push(format!("the subject `{about}` is missing"));
    }
    faults
}

fn check(system: &str) {
    let path = format!("{}/src/systems/{system}/scenarios/how-it-works.toml", env!("CARGO_MANIFEST_DIR"));
    let file = std::fs::read_to_string(&path).expect("the system has a walkthrough");
    let story = toml::parse(&path, &file).expect("it parses").story.expect("it has a story");
    let scenario = from_toml(&file);
    let mut lab = opened(&scenario, scenario.plan.clone());
    let mut found = Vec::new();
    assert_eq!(story.subjects.len(), story.captions.len(), "every stop has a subject");
    for (stop, about) in story.subjects.iter().enumerate() {
        assert!(lab.go_to_stop(stop).expect("the steps can be performed"), "stop {} is reached", stop + 1);
        for lang in Lang::ALL {
            lab.set_lang(lang);
            let name = format!("{system}.stop-{}.{}", stop + 1, lang.code());
            let place = lab.walkthrough().expect("it is a walkthrough");
            let text = place.text.unwrap_or_else(|| panic!("{name} has no text"));
            assert!(lang == Lang::En || text != story.captions[stop], "{name} is not translated");
            let mut sheet = Vec::new();
            for (window, width, height) in WINDOWS {
                let options = ViewOptions { lang, verdicts_elsewhere: true, ..ViewOptions::sized(width, height) };
                let scene = lab.scene(&place.views[stop], &options).expect("the view exists");
                found.extend(faults_in(&lab, &scene, &text, about).iter().map(|fault| format!("{name}, {window}: {fault}")));
                sheet.push(scene);
            }
            write_sheet(&name, &sheet);
        }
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

systems!(bus clock commit lock raft region router rpc store);
