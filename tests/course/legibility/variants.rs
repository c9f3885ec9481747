//! What the variants get without texts of their own: an undimmed ending, a hue for each value, and a takeaway.

use super::moments::ended;
use crate::support::scenarios::built_in;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::{Form, Role};
use netsplit_shared_views::rows::LessonParts;
use netsplit_words::Lang;
use std::collections::BTreeSet;

fn laptop() -> ViewOptions {
    ViewOptions::sized(1026.0, 434.0)
}

#[test]
fn an_ending_dims_nodes_only_when_the_evidence_is_selected() {
    let lab = ended(&built_in("raft/lease-slow-clock"));
    let is_dimmed = |options: &ViewOptions| {
        let scene = lab.scene("cluster", options).unwrap();
        (0..3).any(|n| scene.find(&format!("node:{n}")).unwrap().opacity < 1.0)
    };
    assert!(!is_dimmed(&laptop()));
    assert!(is_dimmed(&ViewOptions { selected: Some("node:0".to_owned()), ..laptop() }));
}

#[test]
fn two_values_of_one_writer_have_two_hues() {
    for id in ["store/first-copy", "region/session-token"] {
        let mut hues = BTreeSet::new();
        for shape in ended(&built_in(id)).scene("lanes", &laptop()).unwrap().shapes {
            if let (Form::Rect { .. }, Some(Role::Epoch(hue))) = (&shape.form, shape.fill) {
                hues.insert(hue);
            }
        }
        assert_eq!(hues.len(), 2, "{id}");
    }
}

#[test]
fn a_last_sentence_that_states_the_rule_moves_into_the_takeaway() {
    let cases = [
        ("paxos/promise-not-saved", Lang::En, "A promise must be on disk before it is sent."),
        ("paxos/promise-not-saved", Lang::De, "Eine Zusage muss auf der Platte stehen, bevor sie gesendet wird."),
        // These end with a result, and with "It must".
        ("paxos/own-value", Lang::En, ""),
        ("raft/no-self-vote", Lang::En, ""),
    ];
    for (id, lang, takeaway) in cases {
        let scenario = built_in(id);
        let parts = netsplit_json::to_value(&LessonParts::new(lang, &scenario.lesson, &scenario.plan));
        assert_eq!(parts["takeaway"], takeaway);
        assert!(takeaway.is_empty() || !parts["paragraphs"].to_string().contains(takeaway), "{id}");
        let mut lab = ended(&scenario);
        lab.run_mut().set_lang(lang);
        assert_eq!(lab.story().unwrap().ending.unwrap().takeaway, takeaway);
    }
}
