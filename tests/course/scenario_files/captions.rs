//! Captions that name their subject.

use crate::support::lab::{seek, session_of};
use netsplit_drawing::layout::{Naming, ViewOptions};
use netsplit_drawing::scene::{Form, Scene};
use netsplit_lab::playback::Playback;
use netsplit_scenario::{file, write};
use netsplit_words::Lang;

fn lesson(captions: &str) -> String {
    let head = "system = 'raft'\nstart_at = '1 s'\nsteps = [{ text = 'Wait', until = 'after 1 s' }]";
    format!("{head}\n[plan]\ncluster = {{ servers = 3 }}\nend = '3 s'\n[story]\ncaptions = {captions}")
}

fn bold_texts(scene: &Scene) -> Vec<&str> {
    let texts = scene.shapes.iter().filter_map(|shape| if let Form::Text(text) = &shape.form { Some(text) } else { None });
    texts.filter(|text| text.bold).map(|text| &*text.content).collect()
}

#[test]
fn a_caption_stands_at_its_subject_while_playback_pauses_at_its_moment() {
    let text = lesson("[{ text = 'One of {3} leads. It won the election.', about = 'leader' }]");
    let (_, scenario) = file::read("lesson.toml", &text).unwrap();
    let mut lab = Playback::of_lesson(session_of(scenario.plan.clone()), Lang::En, scenario);
    let scene =
        |lab: &Playback, naming| lab.scene("cluster", &ViewOptions { naming, ..ViewOptions::sized(1000.0, 500.0) }).unwrap();
    seek(&mut lab, 1_000_000);
    let full = scene(&lab, Naming::Full);
    let callout = full.find("callout").expect("a callout");
    assert_eq!(callout.label.as_deref(), Some("One of 3 leads. It won the election."));
    let nodes = lab.run().session().run().nodes();
    let leader = nodes.iter().find(|node| node.role.name() == "leader").unwrap();
    let (a, b) = (callout.bounds(), full.find(&format!("node:{}", leader.id.0)).unwrap().bounds());
    assert!((6.0..80.0).contains(&(a.0 - b.2).max(b.0 - a.2).max(a.1 - b.3).max(b.1 - a.3)), "{a:?} {b:?}");
    assert!(bold_texts(&scene(&lab, Naming::None)).contains(&"One of 3 leads."));
    lab.set_playing(true);
    assert!(scene(&lab, Naming::Full).find("callout").is_none());
    lab.tick(100.0, &mut |_| false);
    lab.set_playing(false);
    assert!(scene(&lab, Naming::Full).find("callout").is_none());
}

#[test]
fn subjects_survive_the_writer() {
    let (scenario, _) = file::read("lesson.toml", &lesson("['A.', { text = 'B.', about = 'S2' }, { text = 'C.' }]")).unwrap();
    let story = scenario.story.as_ref().unwrap();
    assert_eq!((story.captions.join("|"), story.subjects.join("|")), ("A.|B.|C.".to_owned(), "|S2".to_owned()));
    assert_eq!(file::read("lesson.toml", &write::lesson(&scenario)).unwrap().0, scenario);
}

#[test]
fn a_bad_subject_is_reported_at_its_line() {
    for (caption, message) in [
        ("{ text = 'A.', about = 'S4' }", "no node or role is named `S4`"),
        ("{ text = 'A.', about = 'second S1' }", "this scenario has no second run"),
        ("{ about = 'S1' }", "`text` is missing from `story.captions[0]`"),
        ("3", "each item of `captions` must be a string in double quotes or a table"),
    ] {
        let wrong = file::read("lesson.toml", &lesson(&format!("[\n{caption}]"))).unwrap_err();
        assert_eq!(Vec::from_iter(wrong.iter().map(|it| (&*it.message, it.place.line))), [(message, 9)]);
    }
}
