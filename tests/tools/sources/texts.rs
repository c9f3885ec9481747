//! Checks the catalog in every language: every key has a text, every placeholder has an argument, and no sentence is too long.

use netsplit_base::ids::PlaceKind;
use netsplit_base::{ArgType, NodeId, NoteKind, Place};
use netsplit_base::{EventId, Note};
use netsplit_contract::consistency;
use netsplit_contract::inspect::*;
use netsplit_contract::verdict::ViolationEvidence;
use netsplit_node::{Class, MessageKind, Shape};
use netsplit_raft::core::notes;
use netsplit_registry::SYSTEMS;
use netsplit_shared_views::findings;
use netsplit_shared_views::sentences::*;
use netsplit_sim::plan::{Action, Cluster, Refusal};
use netsplit_sim::plan::{ChannelPatch, ChannelRule, ClockAct, Cut, DiskAct, MessageAct, Operation, Plan, Selector};
use netsplit_sim::trace::Event;
use netsplit_sim::trace::{EventKind, Loss, NoTrace};
use netsplit_sim::traitor::{self, TraitorAct};
use netsplit_words::*;
use std::collections::BTreeSet;

static KINDS: &[MessageKind] = &[MessageKind { name: "AppendEntriesResponse", class: Class::Reply, shape: Shape::Control }];

fn names() -> Names {
    let cluster = Cluster { servers: 5, clients: 2 };
    Names {
        cluster,
        system: "raft",
        messages: KINDS,
        timers: &["check quorum"],
        fields: netsplit_raft::info().field_specs,
        message_fields: netsplit_raft::info().message_fields,
        nodes: cluster.into(),
    }
}

/// All English texts.
fn texts() -> impl Iterator<Item = (&'static str, &'static str)> {
    index::all().chain(findings::TEXTS.iter().copied())
}

#[test]
fn every_text_is_found_by_its_key() {
    for (key, text) in index::all() {
        assert_eq!(index::text(key), Some(text), "{key} stands in two tables");
    }
}

/// Every kind of note that a core or a checker declares.
fn kinds() -> impl Iterator<Item = &'static NoteKind> {
    SYSTEMS
        .iter()
        .flat_map(|entry| (entry.info)().notes.iter().chain(entry.says))
        .chain(traitor::notes::ALL)
        .chain(netsplit_judge::notes::ALL)
        .copied()
}

/// The names of a template's placeholders.
fn places(template: &str) -> BTreeSet<&str> {
    template
        .split('{')
        .skip(1)
        .filter_map(|rest| rest.split(['}', '|']).next())
        .filter(|name| render::marked_text(name).is_none())
        .collect()
}

/// A typical value for an argument of this type.
fn typical(ty: ArgType) -> u64 {
    match ty {
        ArgType::Node => 2,
        ArgType::Nodes => 0b11100,
        ArgType::Int | ArgType::Epoch => 12,
        ArgType::DurationUs => 214_000,
        ArgType::TimeUs | ArgType::ExactUs | ArgType::Hybrid => 1_204_000,
        ArgType::Vector => 3,
        ArgType::Key | ArgType::Message | ArgType::Timer => 0,
        ArgType::Signed | ArgType::OffsetUs => (-3_i64) as u64,
        ArgType::Ppm => 300_000,
    }
}

/// Longest sentence, characters: German says the same at greater length.
fn longest(lang: Lang) -> usize {
    if lang == Lang::De { 120 } else { 110 }
}

fn check_sentence(lang: Lang, key: &str, sentence: &str) {
    assert!(!sentence.contains(['{', '}', '!']), "{key}: {sentence}");
    assert!(sentence.chars().count() <= longest(lang), "{key}: {} characters: {sentence}", sentence.chars().count());
    assert!(sentence.ends_with('.') && !sentence.ends_with(".."), "{key}: {sentence}");
}

#[test]
fn many_nodes_are_described_by_three_names_and_their_number() {
    let names = |count: u16| {
        let ids: Vec<NodeId> = (0..count).map(NodeId).collect();
        render::nodes(Lang::En, &ids, Cluster { servers: 1_000, clients: 0 }.into())
    };
    assert_eq!(names(3), "S1, S2 and S3");
    assert_eq!(names(9), "S1, S2, S3, S4, S5, S6, S7, S8 and S9");
    assert_eq!(names(10), "S1, S2, S3 and 7 others");
    assert_eq!(names(1_000), "S1, S2, S3 and 997 others");
}

#[test]
fn sources_are_described_in_the_language_and_titles_left_alone() {
    let told = |written| source(Lang::De, written);
    assert_eq!(
        told("Ongaro and Ousterhout 2014, section 5.3 and figure 2"),
        "Ongaro und Ousterhout 2014, Abschnitt 5.3 und Abbildung 2"
    );
    assert_eq!(told("Ongaro 2014 (thesis), sections 6.2 and 9.6"), "Ongaro 2014 (Dissertation), Abschnitte 6.2 und 9.6");
    assert_eq!(told("Brooker 2015, Exponential backoff and jitter"), "Brooker 2015, Exponential backoff and jitter");
    assert_eq!(source(Lang::En, "Huang and others 2022"), "Huang and others 2022");
    for lang in Lang::ALL {
        let words = text(lang, SOURCE_WORDS).map(|words| words.split(' ').count());
        assert_eq!(words, Some(7), "{}", lang.code());
        for scenario in netsplit_scenario::library::all() {
            let told = scenario.sources.iter().map(|each| source(lang, each)).collect::<Vec<_>>().join("; ");
            let english = [" section ", " sections ", " figure "].iter().any(|word| told.contains(word));
            assert!(lang == Lang::En || !english, "{}: {told}", scenario.id);
        }
    }
}

#[test]
fn text_keys_are_unique() {
    let mut seen = BTreeSet::new();
    let twice = texts().find(|(key, _)| !seen.insert(*key));
    assert_eq!(twice, None);
}

#[test]
fn a_headline_is_marked_in_every_language_in_one_of_two_forms() {
    for (key, english) in texts() {
        for lang in Lang::ALL {
            let text = lang::text(lang, key).unwrap_or(english);
            let is_well_formed = match (text.matches("{:}").count(), text.matches("{.}").count()) {
                (0, 0) => !english.contains("{.}"),
                (0, 1) => text.contains("{.} "),
                (1, 1) => text.contains("{:} ") && text.ends_with("{.}"),
                _ => false,
            };
            assert!(is_well_formed, "{}, {key}: {text}", lang.code());
        }
    }
}

/// A verdict with the note of this key, whose arguments are 0, 1, 2 and so on.
fn verdict_with(key: &str, status: Status) -> Verdict {
    let kind = kinds().find(|kind| kind.key == key).expect("a checker declares the note");
    Verdict { property: "code-runs", status, note: Note { kind, args: std::array::from_fn(|n| n as u64) }, evidence: None }
}

#[test]
fn marks_divide_a_verdict_into_headline_and_details() {
    let verdict = verdict_with("own.raft-state.none", Status::Violated);
    let Report { headline, details } = verdict_report(Lang::De, &verdict, &names()).expect("it has a headline");
    assert_eq!(headline, "S1 zeigt keinen Zustand an");
    assert_eq!(verdict_sentence(Lang::De, &verdict, &names()), format!("{headline}. {details}"));

    let verdict = verdict_with("raft.election-safety.violated", Status::Violated);
    let Report { headline, details } = verdict_report(Lang::En, &verdict, &names()).expect("it has a headline");
    let lead = details.strip_suffix('.').expect("the details are a sentence");
    assert_eq!(verdict_sentence(Lang::En, &verdict, &names()), format!("{lead}: {headline}."));
}

#[test]
fn a_final_verdict_leaves_out_the_words_for_a_run_that_goes_on() {
    let verdict = verdict_with("own.code-runs.holds", Status::Holds);
    assert_eq!(verdict_sentence(Lang::En, &verdict, &names()), "The code has run without an error so far.");
    assert_eq!(final_verdict_sentence(Lang::En, &verdict, &names()), "The code has run without an error.");
}

#[test]
fn every_language_has_every_key_with_the_same_placeholders() {
    for lang in Lang::ALL.into_iter().filter(|lang| *lang != Lang::En) {
        for (key, english) in texts() {
            let text = lang::text(lang, key).unwrap_or_else(|| panic!("{} has no {key}", lang.code()));
            assert!(!text.is_empty() && !text.contains('!'), "{}, {key}: {text}", lang.code());
            assert_eq!(places(text), places(english), "{}, {key}: {text}", lang.code());
        }
    }
}

/// The texts of a scenario's story, with the last parts of their keys.
fn story_texts(scenario: &netsplit_scenario::schema::Scenario) -> Vec<(String, &String)> {
    let Some(story) = &scenario.story else { return Vec::new() };
    let mut texts = vec![("summary".to_owned(), &story.summary), ("figure_label".to_owned(), &story.figure_label)];
    texts.extend(scenario.fix.iter().map(|fix| ("fix.summary".to_owned(), &fix.summary)));
    texts.extend((1..).zip(&story.captions).map(|(n, caption)| (format!("captions.{n}"), caption)));
    for (n, outcome) in (1..).zip(&story.outcomes) {
        texts
            .extend([(format!("outcomes.{n}.verdict"), &outcome.verdict), (format!("outcomes.{n}.measured"), &outcome.measured)]);
    }
    texts.push(("leaves_out".to_owned(), &story.leaves_out));
    texts.extend(story.what_if.iter().map(|what_if| ("what_if.lead".to_owned(), &what_if.lead)));
    for (n, outcome) in (1..).zip(story.what_if.iter().flat_map(|what_if| &what_if.outcomes)) {
        let key = format!("what_if.outcomes.{n}");
        texts.extend([(format!("{key}.verdict"), &outcome.verdict), (format!("{key}.border"), &outcome.border)]);
    }
    for (n, result) in (1..).zip(&story.results) {
        texts.extend([(format!("results.{n}.summary"), &result.summary), (format!("results.{n}.takeaway"), &result.takeaway)]);
        texts.extend(result.steps.iter().map(|change| (format!("results.{n}.steps.{}", change.step), &change.text)));
    }
    texts.retain(|(_, text)| !text.is_empty());
    texts
}

/// The texts of a playground's famous failure, with the last parts of their keys.
fn famous_failure_texts(famous_failure: &netsplit_scenario::schema::FamousFailure) -> Vec<(String, &String)> {
    let key = |part: &str| format!("{}.{part}", famous_failure.id);
    let mut texts = vec![
        (key("title"), &famous_failure.title),
        (key("question"), &famous_failure.question),
        (key("result"), &famous_failure.result),
    ];
    texts.push((key("callout"), &famous_failure.callout));
    texts.extend((1..).zip(&famous_failure.steps).map(|(n, step)| (key(&format!("steps.{n}")), &step.text)));
    if let Some(remedy) = &famous_failure.remedy {
        texts.extend([
            (key("remedy"), &remedy.label),
            (key("remedy.result"), &remedy.result),
            (key("remedy.callout"), &remedy.callout),
        ]);
    }
    texts
}

/// The texts of the parts of a challenge's goal, with the last parts of their keys.
fn goal_texts(scenario: &netsplit_scenario::schema::Scenario) -> Vec<(String, &String)> {
    let mut texts = Vec::new();
    for (n, part) in (1..).zip(scenario.challenge.iter().flat_map(|challenge| &challenge.parts)) {
        texts.extend([(format!("parts.{n}"), &part.text), (format!("parts.{n}.figure_label"), &part.figure_label)]);
        for (m, reason) in (1..).zip(&part.reasons) {
            let key = format!("parts.{n}.reasons.{m}");
            texts.extend([(format!("{key}.figure_label"), &reason.figure_label), (key, &reason.text)]);
        }
    }
    texts.retain(|(_, text)| !text.is_empty());
    texts
}

#[test]
fn every_language_tells_every_scenario_in_all_its_parts_and_nothing_else() {
    for lang in Lang::ALL.into_iter().filter(|lang| *lang != Lang::En) {
        let mut known: BTreeSet<String> = texts().map(|(key, _)| key.to_owned()).collect();
        for name in netsplit_toolkit::systems().into_iter().flat_map(|info| info.timers) {
            let key = format!("timer.{name}");
            assert!(lang::text(lang, &key).is_some_and(|text| !text.is_empty()), "{} has no {key}", lang.code());
            known.insert(key);
        }
        for scenario in netsplit_scenario::library::all() {
            let mut parts: Vec<String> = ["title", "question", "about", "looks_for", "happened"].map(str::to_owned).into();
            parts.extend((1..=scenario.steps.len()).map(|n| format!("steps.{n}")));
            if let Some(prediction) = &scenario.prediction {
                parts.push("prediction".to_owned());
                parts.extend((1..=prediction.answers.len()).map(|n| format!("prediction.{n}")));
            }
            parts.extend((!scenario.takeaway.is_empty()).then(|| "takeaway".to_owned()));
            if let Some(fix) = &scenario.fix {
                parts.extend(["fix.label", "fix.about", "fix.happened"].map(str::to_owned));
                parts.extend((!fix.takeaway.is_empty()).then(|| "fix.takeaway".to_owned()));
                parts.extend((1..=fix.steps.len()).map(|n| format!("fix.steps.{n}")));
            }
            for (part, english) in story_texts(scenario).into_iter().chain(goal_texts(scenario)) {
                let text = scenario_text(lang, &scenario.id, &part).unwrap_or(english);
                assert_eq!(places(text), places(english), "{}.{part}", scenario.id);
                parts.push(part);
            }
            for (n, switch) in (1..).zip(&scenario.switches) {
                parts.push(format!("switches.{n}"));
                parts.extend((1..=switch.options.len()).map(|m| format!("switches.{n}.{m}")));
            }
            let hints = scenario.challenge.as_ref().map_or(0, |challenge| challenge.hints.len());
            parts.extend((1..=hints).map(|n| format!("hints.{n}")));
            parts.extend(scenario.incident.iter().flat_map(|_| ["incident.report", "incident.leaves_out"].map(str::to_owned)));
            parts.retain(|part| part != "happened" || !scenario.happened.is_empty());
            if let Some(exercise) = &scenario.exercise {
                parts.push("exercise.goal".to_owned());
                let lists = [
                    ("hints", exercise.hints.len()),
                    ("rules", exercise.rules.len()),
                    ("messages", exercise.messages.len()),
                    ("tests", exercise.tests.len()),
                ];
                parts
                    .extend(lists.into_iter().flat_map(|(list, count)| (1..=count).map(move |n| format!("exercise.{list}.{n}"))));
            }
            known.insert(format!("{}.keywords", scenario.id));
            for part in parts {
                let text = scenario_text(lang, &scenario.id, &part);
                let text = text.unwrap_or_else(|| panic!("{} has no {}.{part}", lang.code(), scenario.id));
                let exclaims = text.replace("!=", "").contains('!');
                assert!(!exclaims && (part != "title" || text.chars().count() <= 40), "{}: {text}", scenario.id);
                known.insert(format!("{}.{part}", scenario.id));
            }
        }
        for scenario in netsplit_scenario::library::all_playgrounds() {
            for part in ["title", "about"] {
                assert!(scenario_text(lang, &scenario.id, part).is_some(), "{} has no {}.{part}", lang.code(), scenario.id);
                known.insert(format!("{}.{part}", scenario.id));
            }
            for (part, english) in
                netsplit_scenario::famous_failure::famous_failures(scenario).iter().flat_map(famous_failure_texts)
            {
                assert_eq!(scenario_text(lang, &scenario.id, &part).map(places), Some(places(english)), "{}.{part}", scenario.id);
                known.insert(format!("{}.{part}", scenario.id));
            }
        }
        for key in netsplit_scenario::interview::translation_keys() {
            assert!(lang::text(lang, &key).is_some_and(|text| !text.is_empty()), "{} has no {key}", lang.code());
            known.insert(key);
        }
        let files = lang.files().into_iter().map(|file| serde_json::from_str(file).expect("a language's file is JSON"));
        let keys = |file: netsplit_json::Value| file["lab"].as_object().expect("texts").keys().cloned().collect::<Vec<_>>();
        let unknown: Vec<_> = files.flat_map(keys).filter(|key| !known.contains(key)).collect();
        assert!(unknown.is_empty(), "{} has texts that nothing asks for: {unknown:?}", lang.code());
    }
}

#[test]
fn every_kind_of_note_has_a_sentence_that_uses_its_own_arguments() {
    for (lang, kind) in Lang::ALL.into_iter().flat_map(|lang| kinds().map(move |kind| (lang, kind))) {
        let template = text(lang, kind.key).unwrap_or_else(|| panic!("{} has no sentence", kind.key));
        let known: BTreeSet<&str> = kind.args.iter().map(|(name, _)| *name).chain(["me"]).collect();
        assert!(places(template).is_subset(&known), "{}: {template}", kind.key);
        let mut args = [0; Note::MAX_ARGS];
        for (value, (_, ty)) in args.iter_mut().zip(kind.args) {
            *value = typical(*ty);
        }
        check_sentence(lang, kind.key, &sentence(lang, &Note { kind, args }, Some(NodeId(0)), &names()));
        // Also check different nodes, since a node that is named twice may have its own template.
        (0..kind.args.len()).filter(|n| kind.args[*n].1 == ArgType::Node).for_each(|n| args[n] = n as u64);
        check_sentence(lang, kind.key, &sentence(lang, &Note { kind, args }, Some(NodeId(0)), &names()));
        // Also check a range of entries, since a single entry may have its own template.
        if let Some(last) = kind.args.iter().position(|(name, _)| *name == "last") {
            args[last] += 1;
            check_sentence(lang, kind.key, &sentence(lang, &Note { kind, args }, Some(NodeId(0)), &names()));
        }
    }
}

#[test]
fn every_variant_of_a_note_has_a_sentence() {
    for kind in kinds() {
        for variant in kind.variants {
            let key = format!("{}.{}", kind.key, variant.name);
            assert!(index::text(&key).is_some(), "{key} has no sentence");
        }
    }
}

#[test]
fn every_key_event_is_a_note_with_a_short_callout_that_uses_its_arguments() {
    // The lab cannot know the key events of a user's protocol.
    for entry in SYSTEMS.iter().filter(|entry| entry.playground.setup.is_some() && !entry.runs_programs) {
        let events = entry.narration.key_events;
        assert!(!events.is_empty(), "{}", entry.id);
        for listed in events {
            let kind = kinds().find(|kind| kind.key == listed.note.key).expect(listed.note.key);
            let mut known: BTreeSet<&str> = kind.args.iter().map(|(name, _)| *name).collect();
            assert!(listed.subject.is_none_or(|argument| known.contains(argument.name())), "{}", listed.note.key);
            known.extend(if listed.is_shared || listed.is_per_subject { &["who", "many"][..] } else { &["me"] });
            for earlier in listed.follows {
                assert!(events.iter().any(|other| other.meaning == *earlier), "{earlier}");
            }
            for lang in Lang::ALL {
                let title = format!("{}.title", listed.meaning);
                assert!(places(word(lang, &title)).is_subset(&known), "{title}");
                let template = word(lang, listed.meaning);
                assert!(places(template).is_subset(&known), "{}: {template}", listed.note.key);
                assert!(template.chars().count() <= longest(lang), "{template}");
            }
        }
    }
}

#[test]
fn a_verdict_on_consistency_names_its_model() {
    for (lang, kind) in Lang::ALL.into_iter().flat_map(|lang| consistency::notes::ALL.iter().map(move |kind| (lang, *kind))) {
        let note = Note { kind, args: std::array::from_fn(|n| kind.args.get(n).map_or(0, |(_, ty)| typical(*ty))) };
        let evidence = Some(ViolationEvidence { nodes: vec![NodeId(5)], ..ViolationEvidence::default() });
        let told =
            verdict_sentence(lang, &Verdict { property: "linearizable", status: Status::Violated, note, evidence }, &names());
        check_sentence(lang, kind.key, &told);
        assert!(told.contains("Lineari"), "{told}");
    }
}

#[test]
fn a_verdict_on_two_events_of_one_node_does_not_tell_of_two_nodes() {
    // In these verdicts the two nodes always differ, or a node that is named twice still reads correctly.
    let exempt = ["election-safety", "leader-completeness", "causal-delivery", "stability", "clean-failure", "leases-end"];
    let exempt = [&exempt[..], &["holder-served", "one-entry", "clock.delivery"]].concat();
    let of_these = |kind: &&NoteKind| ["raft.", "clock.", "lock."].iter().any(|system| kind.key.starts_with(system));
    let verdicts = kinds().filter(of_these).filter(|kind| kind.key.contains(".violated"));
    let mut checked = 0;
    for kind in verdicts.filter(|kind| !exempt.iter().any(|property| kind.key.contains(property))) {
        if kind.args.iter().filter(|(_, ty)| *ty == ArgType::Node).count() < 2 {
            continue;
        }
        // Of three nodes, the first is the server at which the other two meet.
        let mut args = std::array::from_fn(|n| kind.args.get(n).map_or(0, |(_, ty)| typical(*ty)));
        if kind.args.iter().filter(|(_, ty)| *ty == ArgType::Node).count() == 3 {
            args[1] = 0;
        }
        for lang in Lang::ALL {
            let told = sentence(lang, &Note { kind, args }, None, &names());
            assert_eq!(told.matches("S3").count(), 1, "{}: {told}", kind.key);
            checked += 1;
        }
    }
    assert!(checked >= 30, "{checked}");
}

#[test]
fn a_property_name_is_never_the_subject_of_a_label() {
    assert_eq!(violated_properties(Lang::En, &["cached-for-ttl"]), "Violated: Cached for the TTL");
    assert_eq!(violated_properties(Lang::De, &["election-safety"]), "Verletzt: Election Safety");
}

#[test]
fn a_total_of_one_is_followed_by_the_singular() {
    let nouns = ["votes", "servers", "replicas", "disks", "copies", "attempts", "operations", "calls", "requests", "nodes"];
    for (key, template) in texts().filter(|(key, _)| !key.starts_with("judge.")) {
        for (before, after) in template.split('}').zip(template.split('}').skip(1)) {
            let is_total =
                before.rsplit_once('{').is_some_and(|(words, _)| words.ends_with(" of ") || words.ends_with(" of the "));
            assert!(!(is_total && nouns.iter().any(|noun| after.starts_with(&format!(" {noun}")))), "{key}: {template}");
        }
    }
    let leads = Note::new(&notes::BECOMES_LEADER, [1, 1, 1, 1]);
    let told = Lang::ALL.map(|lang| sentence(lang, &leads, Some(NodeId(0)), &names()));
    assert_eq!(
        told,
        ["S1 becomes leader of term 1 with 1 of 1 vote (S1).", "S1 wird Leader von Term 1 mit 1 von 1 Stimme (S1)."]
    );
}

#[test]
fn a_count_of_servers_is_given_only_where_all_of_them_form_one_majority() {
    let commits = |voters| sentence(Lang::En, &Note::new(&notes::COMMITS, [9, 0b111, 3, voters, 0]), Some(NodeId(0)), &names());
    assert_eq!(commits(5), "S1 commits entry 9: 3 of 5 have confirmed it (S1, S2 and S3).");
    assert_eq!(commits(4), "S1 commits entry 9, counting copies on 3 of 4 voters (S1, S2 and S3).");
    assert_eq!(commits(0), "S1 commits entry 9 under joint consensus, counting the copies on S1, S2 and S3.");
    let counted = |kind: &&&NoteKind| kind.args.iter().any(|arg| matches!(arg, ("voters" | "needed", ArgType::Int)));
    // A vote in a joint configuration has a note of its own.
    for kind in notes::ALL.iter().filter(counted).filter(|kind| kind.key != notes::COUNTS_VOTE.key) {
        let arg = |(name, ty): &(&str, ArgType)| if ["voters", "needed"].contains(name) { 0 } else { typical(*ty) };
        let note = Note { kind, args: std::array::from_fn(|n| kind.args.get(n).map_or(0, arg)) };
        for told in Lang::ALL.map(|lang| (lang, sentence(lang, &note, Some(NodeId(0)), &names()))) {
            check_sentence(told.0, kind.key, &told.1);
            assert!(!told.1.contains(" 0 "), "{}", told.1);
        }
    }
}

#[test]
fn one_entry_is_not_described_as_a_range() {
    let accepts = |first, last| sentence(Lang::En, &Note::new(&notes::ACCEPTS, [0, first, last]), Some(NodeId(1)), &names());
    assert_eq!(accepts(5, 5), "S2 appends entry 5 from S1 to its log.");
    assert_eq!(accepts(5, 7), "S2 appends entries 5 to 7 from S1 to its log.");
}

#[test]
fn every_broken_rule_has_a_short_name_and_a_sentence() {
    for (lang, info) in
        Lang::ALL.into_iter().flat_map(|lang| netsplit_toolkit::systems().into_iter().map(move |info| (lang, info)))
    {
        for mutant in info.mutants {
            let name = mutant_name(lang, info.id, mutant.id);
            assert!(name != mutant.id && name.chars().count() <= 36 && !name.ends_with('.'), "{name}");
            check_sentence(lang, mutant.id, mutant_about(lang, info.id, mutant.id));
        }
    }
}

/// One action of every kind.
fn actions() -> Vec<Action> {
    let (a, b) = (NodeId(0), NodeId(1));
    let message = EventId::new(Place::of_link(PlaceKind::Link, a, b), 3);
    let operation = Operation { verb: "cas".to_owned(), key: "x".to_owned(), args: vec![7, 8], target: None };
    let loss = ChannelPatch { loss_ppm: Some(300_000), delay_us: Some((20_000, 80_000)), ..ChannelPatch::default() };
    let cuts = [
        Cut::Islands(vec![vec![a, b]]),
        Cut::Bridge { bridge: a, left: vec![b], right: vec![NodeId(2)] },
        Cut::Ring(vec![a, b, NodeId(2), NodeId(3)]),
        Cut::OneWay { from: vec![a], to: vec![b] },
        Cut::Isolate(a),
        Cut::Links(vec![(a, b)]),
    ];
    let messages =
        [MessageAct::Deliver, MessageAct::Drop, MessageAct::Duplicate, MessageAct::Delay(50_000), MessageAct::Swap(message)];
    let clocks = [ClockAct::Jump(-400_000), ClockAct::Rate(200), ClockAct::Rate(-200), ClockAct::Rate(0)];
    let disks = [
        DiskAct::Fsync(500, 20_000),
        DiskAct::LoseUnsynced(500_000),
        DiskAct::TornTail(500_000),
        DiskAct::Corrupt(0),
        DiskAct::Misdirect(2),
        DiskAct::Full(true),
        DiskAct::Full(false),
    ];
    let places = [
        Place::plan(),
        Place::of_node(PlaceKind::Node, a),
        Place::of_node(PlaceKind::Disk, a),
        Place::of_node(PlaceKind::Timer, a),
        Place::of_node(PlaceKind::Workload, a),
        Place::of_link(PlaceKind::Copy, a, b),
    ];
    let mut all = vec![
        Action::Crash(a),
        Action::Restart { node: a, empty: false },
        Action::Restart { node: a, empty: true },
        Action::Pause(a),
        Action::Resume(a),
        Action::Slow { node: a, service_us: 5_000, queue: 8 },
        Action::Slow { node: a, service_us: 0, queue: 8 },
        Action::Heal(vec![]),
        Action::Heal(vec![(a, b), (b, a)]),
        Action::Channel(ChannelRule { select: Selector::default(), set: loss }),
        Action::Channel(ChannelRule {
            select: Selector { from: vec![a], to: vec![b], class: Some(Class::Reply), kind: None },
            set: loss,
        }),
        Action::ResetChannels,
        Action::Clog { links: vec![(a, b)], for_us: 2_000_000 },
        Action::SwizzleClog { nodes: vec![a, b], step_us: 1, free_order: vec![1, 0] },
        Action::Hold(vec![(a, b)]),
        Action::Release(vec![(a, b), (b, a), (a, a)]),
        Action::Request { client: NodeId(5), operation },
        Action::Redraw(7),
        Action::StopDrawing,
        Action::System { verb: "failover".to_owned(), node: a, args: vec![2], text: String::new() },
    ];
    let behave = |lie: &str, to| TraitorAct::Behave { lie: lie.to_owned(), to };
    let tell = |lies: &[&str]| TraitorAct::Tell((1..).map(NodeId).zip(lies.iter().map(|lie| (*lie).to_owned())).collect());
    let behaviors = ["truth", "silent", "equivocate"].into_iter().flat_map(|lie| [behave(lie, vec![]), behave(lie, vec![b])]);
    let others = [TraitorAct::Split(vec![]), TraitorAct::Split(vec![b, NodeId(5)]), TraitorAct::Write];
    let told = [&["truth"][..], &["silent"], &["equivocate"], &["equivocate", "silent"]].map(tell);
    all.extend(behaviors.chain(others).chain(told).map(|act| Action::Traitor { node: a, act }));
    all.push(Action::Choose(EventId::new(Place::of_node(PlaceKind::Timer, a), 1)));
    all.extend(cuts.map(Action::Cut));
    all.extend(messages.map(|act| Action::Message { message, act }));
    all.push(Action::drop_all(a, b));
    all.extend(clocks.map(|act| Action::Clock { node: a, act }));
    all.extend(disks.map(|act| Action::Disk { node: a, act }));
    all.extend(places.map(|place| Action::Choose(EventId::new(place, 0))));
    all
}

#[test]
fn the_page_is_told_the_name_and_the_repair_of_every_action() {
    use netsplit_sim::action_facts::{KINDS, Repair};
    let manual = include_str!("../../../docs/reference/action-keys.md");
    let table = manual.split("###").nth(1).expect("the first table has all actions");
    for row in table.lines().filter_map(|line| line.strip_prefix("| `{ ")) {
        let name = row.split(' ').next().expect("a row starts with a name");
        assert!(name == "system" || KINDS.iter().any(|kind| kind.names.contains(&name)), "{name}");
    }
    let examples = actions();
    for (number, kind) in (0..).zip(&KINDS) {
        let own: Vec<&Action> = examples.iter().filter(|action| action.number() == number).collect();
        assert!(!own.is_empty() || kind.names.is_empty(), "`actions` has no example of {:?}", kind.names);
        for action in own {
            assert!(
                kind.names.contains(&action.name()) || matches!(action, Action::System { .. } | Action::Choose(_)),
                "{action:?}"
            );
            if let Some(Repair::By(repair)) = action.repair() {
                assert!(kind.repairs.contains(&repair.name()), "{action:?}");
                assert_eq!(repair.subject(), action.subject());
            }
        }
    }
}

#[test]
fn a_missing_text_fails_in_tests() {
    let message =
        std::panic::catch_unwind(|| word(Lang::En, "board.donw")).err().and_then(|panic| panic.downcast::<String>().ok());
    assert_eq!(message.is_some_and(|text| *text == "the catalog has no text `board.donw`"), netsplit_base::SELF_CHECKS);
}

#[test]
fn every_action_is_described_in_the_second_and_in_the_third_person() {
    for (lang, action) in Lang::ALL.into_iter().flat_map(|lang| actions().into_iter().map(move |action| (lang, action))) {
        let you = if lang == Lang::De { "Sie " } else { "You " };
        let told = |by_hand| action_sentence(lang, &action, by_hand, None, &names());
        check_sentence(lang, &format!("{action:?}"), &told(false));
        check_sentence(lang, &format!("{action:?}"), &told(true));
        assert!(told(true).starts_with(you) && !told(false).starts_with(you), "{}", told(true));
        let title = action_title(lang, &action, &names());
        assert!(!title.contains('{') && !title.ends_with('.') && title.chars().count() <= longest(lang) - 40, "{title}");
    }
}

#[test]
fn every_verb_of_a_system_has_its_three_texts() {
    for (lang, info) in
        Lang::ALL.into_iter().flat_map(|lang| netsplit_toolkit::systems().into_iter().map(move |info| (lang, info)))
    {
        let run = (1..=7)
            .find_map(|servers| netsplit_toolkit::open(&netsplit_toolkit::sized(Plan::new(info.id, servers, 1))).ok())
            .expect("it opens");
        let names = Names::new(info, run.cluster());
        for verb in run.action_verbs() {
            let key = format!("{}.action.{verb}", info.id);
            for ending in ["", ".you", ".title"] {
                assert!(text(lang, &format!("{key}{ending}")).is_some(), "{key}{ending}");
            }
            let args = vec![2; 8];
            assert_eq!(netsplit_sim::action::check_verb(verb, &args, "", run.action_verbs()), Ok(()));
            let action = Action::System { verb: (*verb).to_owned(), node: NodeId(0), args, text: String::new() };
            for by_user in [false, true] {
                check_sentence(lang, &key, &action_sentence(lang, &action, by_user, None, &names));
            }
            let title = action_title(lang, &action, &names);
            assert!(!title.contains('{') && !title.ends_with('.'), "{title}");
        }
    }
}

fn event(place: Place, kind: EventKind, item: EventId) -> Event {
    Event { id: EventId::new(place, 4), at_us: 1, cause: EventId::NONE, item, kind, sub: 0, peer: NodeId(2), detail: 0 }
}

#[test]
fn every_event_of_the_world_has_a_key_a_level_and_a_sentence() {
    use EventKind::*;
    let at_node = Place::of_node(PlaceKind::Node, NodeId(0));
    let hand = EventId::new(Place::hand(), 0);
    for kind in [Started, Delivered, TimerFired, Persisted, WriteFailed, Invoked, Crashed, Paused, Resumed, Acted, Missed] {
        for (item, detail) in [EventId::NONE, hand].into_iter().flat_map(|item| (0..3).map(move |detail| (item, detail))) {
            let place = if matches!(kind, Acted | Missed) { Place::plan() } else { at_node };
            let event = Event { detail, ..event(place, kind, item) };
            for lang in Lang::ALL {
                let headline = headline(lang, &event, Context::default(), &[], &names());
                assert!(headline.key.starts_with("world."));
                check_sentence(lang, headline.key, &headline.text);
            }
        }
    }
    for reason in Loss::ALL {
        let place = Place::of_link(PlaceKind::Loss, NodeId(0), NodeId(2));
        let event = Event { detail: reason as u32, ..event(place, Lost, EventId::NONE) };
        for lang in Lang::ALL {
            check_sentence(lang, "world.lost", &event_sentence(lang, &event, Context::default(), &names()));
        }
    }
}

#[test]
fn frequent_events_have_a_sentence_for_each_kind() {
    let at_node = Place::of_node(PlaceKind::Node, NodeId(0));
    let lost = Place::of_link(PlaceKind::Loss, NodeId(0), NodeId(2));
    for (lang, info) in
        Lang::ALL.into_iter().flat_map(|lang| netsplit_toolkit::systems().into_iter().map(move |info| (lang, info)))
    {
        let names = Names::new(info, Cluster { servers: 5, clients: 2 });
        let tell = |place, kind, sub: usize, detail| {
            let event = Event { sub: sub as u8, detail, ..event(place, kind, EventId::NONE) };
            let told = event_sentence(lang, &event, Context::default(), &names);
            check_sentence(lang, info.id, &told);
            told
        };
        for (sub, message) in info.messages.iter().enumerate() {
            for figure in [0, 1, 12_000] {
                tell(at_node, EventKind::Delivered, sub, figure);
            }
            let called = |system| text(lang, &format!("{system}.called.{}", message.name));
            let mut reused = netsplit_toolkit::entry(info.id).expect("it is registered").reused();
            assert!(called(info.id).or_else(|| reused.find_map(called)).is_some(), "{}: {}", info.id, message.name);
            for reason in Loss::ALL {
                tell(lost, EventKind::Lost, sub, reason as u32);
            }
        }
        (0..info.timers.len()).for_each(|sub| drop(tell(at_node, EventKind::TimerFired, sub, 0)));
        let written = tell(at_node, EventKind::Persisted, usize::from(u8::MAX), 0);
        for (sub, record) in netsplit_toolkit::entry(info.id).expect("it is registered").records.iter().enumerate() {
            assert_ne!(tell(at_node, EventKind::Persisted, sub, 12_000), written, "{}: {record} has a sentence", info.id);
        }
    }
}

#[test]
fn a_heartbeat_tells_a_belief_because_its_sender_may_have_crashed() {
    let heartbeat =
        Event { sub: 5, detail: 3, ..event(Place::of_node(PlaceKind::Node, NodeId(0)), EventKind::Delivered, EventId::NONE) };
    for system in ["raft", "lock"] {
        let info = netsplit_toolkit::info(system).expect("it exists");
        let sub = info.messages.iter().position(|kind| kind.name == "Heartbeat").expect("it has heartbeats") as u8;
        let told = event_sentence(Lang::En, &Event { sub, ..heartbeat }, Context::default(), &Names::new(info, names().cluster));
        assert_eq!(told, "S1 receives a heartbeat, so it believes that S3 still leads term 3.");
    }
}

#[test]
fn user_actions_are_described_in_the_second_person() {
    let crash = event(Place::of_node(PlaceKind::Node, NodeId(0)), EventKind::Crashed, EventId::new(Place::hand(), 2));
    let action = Action::Crash(NodeId(0));
    let context = Context { action: Some(&action), before: None };
    assert_eq!(headline(Lang::En, &crash, context, &[], &names()).text, "You crash S1.");
    let planned = Event { item: EventId::new(Place::plan(), 2), ..crash };
    assert_eq!(event_sentence(Lang::En, &planned, context, &names()), "S1 crashes.");
    assert_eq!(event_sentence(Lang::De, &planned, context, &names()), "S1 stürzt ab.");
}

#[test]
fn the_most_important_note_gives_an_events_sentence() {
    let delivered = event(Place::of_node(PlaceKind::Node, NodeId(2)), EventKind::Delivered, EventId::NONE);
    let counts = Note::new(&notes::COUNTS_VOTE, [4, 0b11100, 3, 3]);
    let leads = Note::new(&notes::BECOMES_LEADER, [4, 0b11100, 3, 5]);
    let told = |notes: &[Note]| headline(Lang::En, &delivered, Context::default(), notes, &names());
    assert_eq!(told(&[counts, leads]).text, "S3 becomes leader of term 4 with 3 of 5 votes (S3, S4 and S5).");
    let german = headline(Lang::De, &delivered, Context::default(), &[leads], &names()).text;
    assert_eq!(german, "S3 wird Leader von Term 4 mit 3 von 5 Stimmen (S3, S4 und S5).");
    assert_eq!(told(&[leads, counts]).key, "raft.becomes-leader");
    assert_eq!(told(&[counts]).rule, Some("tally"));
    assert_eq!(told(&[]).text, "S3 learns that S3 has accepted it as leader.");
}

#[test]
fn a_system_names_epochs_like_the_system_it_is_built_on() {
    for (lang, entry) in Lang::ALL.into_iter().flat_map(|lang| SYSTEMS.iter().map(move |entry| (lang, entry))) {
        let inherited = system_text(lang, entry.id, "epoch").replace("{n}", "3");
        assert_eq!(epoch(lang, entry.id, 3), inherited, "add the text {}.epoch", entry.id);
    }
}

#[test]
fn every_name_that_a_system_declares_has_a_text() {
    for entry in SYSTEMS {
        let views = (entry.info)().views.iter().map(|view| format!("view.{view}.name"));
        for key in views.chain([format!("system.{}", entry.id), format!("category.{}", entry.shelf.id)]) {
            assert!(text(Lang::En, &key).is_some(), "{key}");
        }
        for number in entry.numbers.iter().flat_map(|(_, numbers)| *numbers) {
            assert!(text(Lang::En, number.key).is_some(), "{}", number.key);
        }
    }
    for info in netsplit_toolkit::systems() {
        for mutant in info.mutants {
            assert!(!mutant_about(Lang::En, info.id, mutant.id).is_empty(), "{}", mutant.id);
            assert_ne!(property_name(Lang::En, mutant.falls), mutant.falls);
        }
        for property in info.properties {
            assert_ne!(property_name(Lang::En, property), *property);
            assert!(!property_about(Lang::En, property).is_empty(), "{property}");
        }
    }
}

#[test]
fn every_setting_has_a_label_and_an_explanation_in_every_language() {
    for (lang, info) in
        Lang::ALL.into_iter().flat_map(|lang| netsplit_toolkit::systems().into_iter().map(move |info| (lang, info)))
    {
        for setting in info.settings {
            let key = format!("{}.setting.{}", info.id, setting.name);
            let told =
                |part: &str| text(lang, &format!("{key}{part}")).unwrap_or_else(|| panic!("{} has no {key}{part}", lang.code()));
            let choices = info.choices(setting.name).iter().map(|choice| told(&format!(".{choice}")));
            for label in choices.chain([told("")]) {
                assert!((1..=32).contains(&label.chars().count()) && !label.ends_with('.'), "{}, {key}: {label}", lang.code());
            }
            let about = told(".about");
            check_sentence(lang, &key, about);
            assert!(about.chars().count() <= 110, "{}, {key}: {about}", lang.code());
        }
    }
}

#[test]
fn events_that_were_not_checked_are_told_of_every_property() {
    for info in netsplit_toolkit::systems().into_iter().filter(|info| !netsplit_toolkit::runs_programs(info.id)) {
        let mut run = (1..=7)
            .find_map(|servers| netsplit_toolkit::open(&netsplit_toolkit::sized(Plan::new(info.id, servers, 1))).ok())
            .expect("it opens");
        run.set_checking(false);
        run.step(&mut NoTrace).expect("a node starts");
        for verdict in run.verdicts() {
            let told = Lang::ALL.map(|lang| verdict_sentence(lang, &verdict, &names()));
            let [english, german] = Lang::ALL.map(|lang| property_name(lang, verdict.property));
            assert_eq!(told[0], format!("{english}: unknown, because 1 event was not checked."));
            assert_eq!(told[1], format!("{german}: unbekannt, weil 1 Ereignis nicht geprüft wurde."));
        }
    }
}

#[test]
fn an_action_names_servers_as_the_plan_does() {
    let title = |verb: &str, args: &[u64], plan: &Plan| {
        let action = Action::System { verb: verb.to_owned(), node: NodeId(0), args: args.to_vec(), text: String::new() };
        action_title(Lang::En, &action, &Names::of(netsplit_toolkit::open(plan).expect("it opens").as_ref()))
    };
    let plain = Plan::new("raft", 5, 1);
    assert_eq!(title("replace-server", &[1, 5], &plain), "Replace S1 with S5");
    assert_eq!(title("set-voters", &[2], &plain), "Change the voters to S2");
    assert_eq!(title("set-voters", &[2, 4, 5], &plain), "Change the voters to S2, S4 and S5");
    let named = &netsplit_scenario::library::compiled("raft/cloudflare-2020").expect("it exists").expect("it compiles").plan;
    assert_eq!(title("transfer-leadership", &[2], named), "Transfer leadership to Node 2");
}

#[test]
fn a_server_that_refuses_a_request_gives_its_reason_and_a_hint() {
    let keys: Vec<&str> =
        notes::ALL.iter().map(|kind| kind.key).skip_while(|key| *key != notes::REFUSES_NOT_LEADER.key).collect();
    assert_eq!(keys.len(), 12);
    for (lang, key) in Lang::ALL.into_iter().flat_map(|lang| keys.iter().map(move |key| (lang, *key))) {
        let problem = netsplit_shared_views::problem::Problem::refused(lang, &Refusal::NothingToDo(key), &names());
        assert_eq!(
            (problem.code, Some(problem.message.as_str())),
            ("refused", text(lang, &format!("error.nothing-to-do.{key}")))
        );
        check_sentence(lang, key, &problem.message);
        check_sentence(lang, key, &problem.hint);
    }
    let (limit, _) = refusal(Lang::En, &Refusal::NothingToDo(notes::REFUSES_TOO_MANY_SERVERS.key), &names());
    assert!(limit.contains(&format!("at most {} servers", netsplit_raft::core::MAX_CHANGING_SERVERS)), "{limit}");
}

#[test]
fn refusals_come_with_a_hint() {
    let refusals = [
        Refusal::NoSuchNode(NodeId(40)),
        Refusal::NoSuchMessage(EventId::new(Place::of_link(PlaceKind::Link, NodeId(0), NodeId(1)), 3)),
        Refusal::NotEnabled(EventId::NONE),
        Refusal::NothingToDo("already-crashed"),
        Refusal::NothingToDo("something-new"),
        Refusal::BadValue("delay", "at most one hour"),
        Refusal::BadOperation("no verb is called fetch".to_owned()),
    ];
    for why in refusals {
        for lang in Lang::ALL {
            let (message, hint) = refusal(lang, &why, &names());
            assert!(
                message.ends_with('.') && hint.ends_with('.') && !message.contains('{') && !hint.contains('{'),
                "{message} {hint}"
            );
        }
    }
    let (message, hint) = error(Lang::En, "bad-choice", &[("choices", "a, b")]);
    assert_eq!((message.as_str(), hint.is_empty()), ("This must be one of: a, b.", false));
    assert_eq!(error(Lang::En, "branch.acted", &[("action", "Crash S1"), ("at", "1.204 s")]).0, "Crash S1 at 1.204 s");
}
