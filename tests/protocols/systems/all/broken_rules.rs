//! A step under a broken rule is never told as the protocol's duty.

use crate::support::lab::lab_of;
use crate::support::scenarios::plan_with_steps;
use netsplit_registry::SYSTEMS;
use netsplit_scenario::library;
use netsplit_words::{self as words, Lang};

/// Words that present a step as necessary, allowed or certain.
const CLAIMS: [&str; 9] =
    [" must ", " may ", " needs", "safe", "prove", "majorit", "is committed,", "are committed", "no return"];

/// Broken rules with a note whose claim stays true under them.
const STILL_TRUE: [(&str, &str); 7] = [
    ("own_value", "paxos.proposes-own"),
    ("fixed_timeout", "raft.asks-again"),
    ("count_dup_votes", "raft.counts-vote"),
    ("joint_as_union", "raft.leaves-joint"),
    ("heartbeat_commit_unclipped", "raft.commit-beyond-log"),
    ("empty_quorum", "store.cp.counts"),
    ("no_commit_wait", "clock.commits"),
];

#[test]
fn no_decision_of_a_broken_rule_is_told_as_a_duty_or_a_certainty() {
    const EVENTS: u64 = 600;
    let mut untrue = Vec::new();
    for entry in SYSTEMS {
        for mutant in (entry.info)().mutants {
            let scenario = library::of_mutant(entry.id, mutant.id).expect(mutant.id);
            let mut lab = lab_of(plan_with_steps(&scenario.id));
            lab.seek_event(EVENTS);
            lab.work(&mut |_| false);
            for note in lab.run_mut().events(0..EVENTS).into_iter().flat_map(|event| event.notes) {
                let claims = CLAIMS.iter().any(|claim| note.text.contains(claim));
                if claims && note.rule == Some(mutant.rule) && !STILL_TRUE.contains(&(mutant.id, note.key)) {
                    untrue.push(format!("{}, {}: {}", mutant.id, note.key, note.text));
                    break;
                }
            }
        }
    }
    assert!(untrue.is_empty(), "{untrue:#?}");
}

#[test]
fn every_replacement_belongs_to_a_rule_and_a_sentence_and_claims_nothing() {
    for entry in SYSTEMS {
        let info = (entry.info)();
        for (key, text) in entry.words {
            let Some((usual_key, rule)) = key.split_once(".under.") else { continue };
            let usual = words::text(Lang::En, usual_key).expect(key);
            assert!(info.mutants.iter().any(|mutant| mutant.id == rule), "{key}");
            assert!(!text.contains(" must ") && !text.contains(" may "), "{key}");
            let kinds = info.notes.iter().filter(|kind| key.starts_with(&format!("{}.", kind.key)));
            let arguments = Vec::from_iter(kinds.flat_map(|kind| kind.args).map(|(name, _)| *name));
            for name in text.split('{').skip(1).filter_map(|rest| rest.split(['}', '|']).next()) {
                assert!(arguments.contains(&name) || usual.contains(&format!("{{{name}}}")), "{key}: {name}");
            }
        }
    }
}
