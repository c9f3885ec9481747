//! A run from given logs or a given diagram stays as it was, even if the form would now refuse its text. Only a corrected reading
//! changes it.

use crate::runs::{follow, is_corrected};
use crate::{read, rows};
use netsplit_lab::playback::{Goals, Playback};
use netsplit_scenario::{file, verify};
use netsplit_share::saved::SavedRun;
use netsplit_share::{Link, link_text};
use netsplit_sim::plan::Plan;
use netsplit_timeline::{Config, Session};
use netsplit_toolkit::open;
use netsplit_words::Lang;

fn fingerprint_at_3_s(plan: Plan) -> String {
    let session = Session::open(plan, Config::default(), open).expect("the plan opens");
    let mut lab = Playback::new(session, Lang::En, Goals::default(), 1.0);
    lab.seek_time(3_000_000);
    lab.work(&mut |_| false);
    lab.run().session().fingerprint().to_string()
}

#[test]
fn a_given_text_keeps_its_run_in_a_link_a_saved_run_and_a_lesson() {
    let saved_runs: netsplit_json::Value = netsplit_json::parse(&read("f137bcb", "given-saved-runs.json")).expect("it is JSON");
    let mut lessons = 0;
    for [name, fingerprint, text] in rows("f137bcb", "given-links.txt", 9) {
        let (link, lesson) = link_text::packed_of(&text).and_then(|packed| Link::unpack_with_lesson(&packed)).expect(&name);
        let row = format!("f137bcb/given-links.txt {name}");
        follow(&row, &link);
        let today = fingerprint_at_3_s(link.plan);
        assert_eq!(today != fingerprint, is_corrected(&row), "{name}");
        let saved = SavedRun::from_json(&saved_runs[name.as_str()].to_string()).and_then(SavedRun::today).expect(&name);
        assert_eq!(fingerprint_at_3_s(saved), today, "{name}");
        if let Some(lesson) = lesson {
            let (_, compiled) = file::read(&name, &lesson).expect(&name);
            assert!(verify(&compiled).expect("it runs").passed(), "{name}");
            lessons += 1;
        }
    }
    assert_eq!(lessons, 3);
}
