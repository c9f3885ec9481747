//! The scenarios that come with the laboratory keep what they promise, and a broken text is told where it is broken.

use crate::support::cases::scenario_sample;
use crate::support::scenarios::is_walkthrough;
use netsplit_base::Note;
use netsplit_contract::inspect::{FieldKind, FieldValue, NodeView, SystemInfo};
use netsplit_lab::file_notices::ScenarioSource;
use netsplit_lab::verified_runs::VerifiedRuns;
use netsplit_scenario::schema::Scenario;
use netsplit_scenario::{self as scenario, Compiled, Diagnostic, library, toml};
use netsplit_shared_views::rows::{About, RowContext};
use netsplit_sim::plan::{Action, Plan, PlannedAction};
use netsplit_sim::trace::{Event, EventKind, NoTrace, Sink};
use netsplit_timeline::{Predicate, Watch};
use netsplit_toolkit as toolkit;
use netsplit_words as words;
use netsplit_words::Lang;
use proptest::prelude::*;
use std::collections::BTreeSet;

/// The scenarios that run without an engine. The others are exercises, which `tests/page/` runs.
fn native() -> impl Iterator<Item = &'static Scenario> {
    library::all().iter().filter(|scenario| !toolkit::runs_programs(&scenario.system))
}

fn native_systems() -> impl Iterator<Item = &'static SystemInfo> {
    toolkit::systems().into_iter().filter(|info| !toolkit::runs_programs(info.id))
}

/// The scenarios that have steps: all but the challenges and searches, which have their own tests.
fn guided() -> impl Iterator<Item = &'static Scenario> {
    native().filter(|scenario| scenario.challenge.is_none() && scenario.search.is_none())
}

fn compiled(scenario: &Scenario) -> Compiled {
    let info = toolkit::info(&scenario.system).expect("a system of the catalog");
    scenario::compile(scenario, info).unwrap_or_else(|wrong| panic!("{}: {wrong:#?}", scenario.id))
}

/// The plan, or each run by itself if the plan pairs two systems.
fn by_system(plan: Plan) -> Vec<Plan> {
    if plan.other_system().is_none() {
        return vec![plan];
    }
    plan.runs().iter().map(|side| toolkit::alone(&plan, *side)).collect()
}

// ---- the library

/// Puts what happens into words.
struct Teller {
    row_context: RowContext,
    told: Vec<(Event, Vec<Note>)>,
}

impl Sink for Teller {
    fn event(&mut self, event: &Event) {
        self.told.push((*event, Vec::new()));
    }

    fn note(&mut self, note: &Note) {
        self.told.last_mut().expect("notes follow their event").1.push(*note);
    }
}

#[test]
fn every_event_of_every_scenario_is_a_sentence_that_says_what_it_means() {
    const EVENTS: usize = 1_500;
    let fallback =
        regex_lite::Regex::new(r" (receives|empfängt) [^:,;]+ (from|von) [^:,;]+\.$| timer fires\.|Der Timer „").unwrap();
    let plans = scenario_sample(20, native())
        .flat_map(|scenario| by_system(compiled(scenario).plan).into_iter().map(move |plan| (scenario, plan)));
    for (scenario, plan) in plans {
        let mut run = toolkit::open(&plan).expect("it opens");
        let names = words::Names::new(run.info(), run.cluster());
        let mut teller = Teller { row_context: RowContext { lang: Lang::En, names }, told: Vec::new() };
        while teller.told.len() < EVENTS && run.step(&mut teller).is_some() {}
        for (lang, most) in [(Lang::En, 110), (Lang::De, 120)] {
            let context = RowContext { lang, ..teller.row_context };
            for (n, (event, notes)) in (0..).zip(&teller.told) {
                let told = context.event(n, event, About { notes, ..About::default() }).text;
                assert!(told.chars().count() <= most && !told.contains('{'), "{}: {told}", scenario.id);
                let bare = fallback.is_match(&told);
                // Clocks are about what is received: there it says as which event.
                let counted = ["event ", "Ereignis "].iter().any(|word| told.contains(word));
                assert!(!bare || event.kind == EventKind::Acted || counted, "{}: {told}", scenario.id);
            }
        }
    }
}

#[test]
fn every_scenario_meets_its_expectations_and_leaves_time_to_predict() {
    let mut too_soon = Vec::new();
    for scenario in native() {
        let compiled = compiled(scenario);
        let VerifiedRuns { own: report, twin, fix, notices } = VerifiedRuns::of(&compiled, &ScenarioSource::BuiltIn).unwrap();
        assert!(notices.is_empty(), "{}: {notices:#?}", scenario.id);
        for other in twin.iter().chain(&fix) {
            assert!(other.passed(), "the twin or the fix of {}: {other:#?}", scenario.id);
        }
        let failed: Vec<_> = report.checks.iter().filter(|check| check.failure.is_some()).collect();
        assert!(report.passed(), "{}: {failed:#?} {:#?}", scenario.id, report.flaws);
        let answered = report.checks.iter().find(|check| check.what == "goal").and_then(|check| check.at_us).expect("a goal");
        let lesson = &compiled.lesson;
        let shown_ms = answered.saturating_sub(lesson.start_us) / lesson.pace_us_per_ms;
        too_soon.extend(
            (shown_ms < 3_000 && scenario.search.is_none() && !is_walkthrough(scenario)).then_some((&scenario.id, shown_ms)),
        );
    }
    assert!(too_soon.is_empty(), "answered so many ms after opening: {too_soon:?}");
}

#[test]
fn every_scenario_with_a_broken_rule_has_a_twin() {
    let broken: Vec<&Scenario> = guided().filter(|scenario| !scenario.plan.mutants.is_empty()).collect();
    assert!(broken.len() >= 8);
    for scenario in broken {
        assert!(compiled(scenario).lesson.twin.is_some(), "{}", scenario.id);
    }
}

/// The rules tab and `netsplit mutants` ask for it.
#[test]
fn a_broken_rule_finds_the_scenario_that_shows_it() {
    for scenario in library::all() {
        for mutant in &scenario.plan.mutants {
            let shown = library::of_mutant(&scenario.system, mutant).unwrap_or_else(|| panic!("{}: {mutant}", scenario.id));
            assert!(shown.plan.mutants.contains(mutant), "{mutant}: {}", shown.id);
        }
    }
}

#[test]
fn every_rule_that_a_twin_repairs_finds_a_scenario() {
    for scenario in library::all() {
        let Some(twin) = compiled(scenario).lesson.twin else { continue };
        for mutant in twin.without {
            let found = library::of_mutant(&scenario.system, &mutant);
            assert!(found.is_some_and(|found| found.plan.mutants.contains(&mutant)), "{}: {mutant}", scenario.id);
        }
    }
}

/// Without the read, no client sees that the write was applied twice.
#[test]
fn a_broken_rule_need_not_violate_a_consistency_model() {
    let text = include_str!("../../../src/systems/raft/scenarios/no-session-dedup.toml").replace("\"get x\"", "\"put x 8\"");
    let passes = |text: &str| scenario::verify(&read(text).expect("a scenario")).unwrap().passed();
    assert!(!passes(&text));
    assert!(passes(&text.replace("linearizable = violated", "linearizable = holds")));
}

#[test]
fn a_goal_that_alone_shows_the_harm_is_out_of_reach_without_the_broken_rule() {
    const TWICE: &str = include_str!("../../../src/systems/raft/scenarios/no-session-dedup.toml");
    let spared = |text: &str| {
        let report = scenario::verify_twin(&read(text).expect("a scenario")).unwrap().expect("a twin");
        report.passed()
    };
    assert!(spared(TWICE));
    assert!(!spared(&TWICE.replace("2 operations ok and S1.last = 4", "2 operations ok")));
}

#[test]
fn a_violation_after_a_rule_was_repaired_pauses_playback() {
    let compiled = compiled(library::find("rpc/breaker").expect("the library holds it"));
    let plays_on = |mutants: &[&str]| {
        let mutants = mutants.iter().map(|mutant| mutant.to_string()).collect();
        compiled.clone().lesson_of(&Plan { mutants, ..compiled.plan.clone() }).plays_on
    };
    assert_eq!(plays_on(&["ignores_deadline", "no_cancel"]), compiled.lesson.plays_on);
    assert_eq!(plays_on(&["no_cancel", "no_key", "ignores_deadline"]), compiled.lesson.plays_on);
    assert_eq!(plays_on(&["no_cancel"]), Vec::<String>::new());
}

#[test]
fn a_lesson_ends_under_changed_rules() {
    for scenario in guided().filter(|scenario| !scenario.plan.mutants.is_empty()) {
        let compiled = compiled(scenario);
        let plan = Plan { mutants: Vec::new(), ..compiled.plan.clone() };
        let lesson = compiled.clone().lesson_of(&plan);
        let own = compiled.plan.clone();
        assert!(lesson.other_rules && !compiled.lesson_of(&own).other_rules, "{}", scenario.id);
        let run = toolkit::open(&plan).expect("it opens");
        for until in lesson.steps.iter().map(|step| &step.until).chain([&lesson.goal]) {
            assert!(Watch::new(until.clone()).holds(&*run, lesson.end_us), "{}", scenario.id);
        }
    }
}

#[test]
fn scenarios_lead_on_to_each_other() {
    let ids: BTreeSet<&str> = library::all().iter().map(|scenario| scenario.id.as_str()).collect();
    assert_eq!(ids.len(), library::all().len(), "an id stands for one scenario");
    for scenario in library::all() {
        assert!(!scenario.next.is_empty() || toolkit::runs_programs(&scenario.system), "{} leads nowhere", scenario.id);
        for next in &scenario.next {
            assert!(ids.contains(next.as_str()) && *next != scenario.id, "{} leads to {next}", scenario.id);
        }
    }
}

#[test]
fn predicates_name_only_events_that_can_be_described() {
    fn keys(predicate: &Predicate, into: &mut BTreeSet<String>) {
        match predicate {
            Predicate::And(parts) | Predicate::Or(parts) => parts.iter().for_each(|part| keys(part, into)),
            Predicate::Not(inner) => keys(inner, into),
            Predicate::Event { key, .. } => drop(into.insert(key.trim_start_matches("second:").to_owned())),
            _ => {}
        }
    }
    for scenario in library::all() {
        let lesson = compiled(scenario).lesson;
        let mut found = BTreeSet::new();
        let twin = lesson.twin.iter().flat_map(|twin| &twin.expect);
        for expectation in lesson.expect.iter().chain(twin) {
            keys(&expectation.that, &mut found);
            if let scenario::When::First(when) = &expectation.when {
                keys(when, &mut found);
            }
        }
        lesson.steps.iter().map(|step| &step.until).chain([&lesson.goal]).for_each(|until| keys(until, &mut found));
        for key in found {
            // A partition has a sentence for each of its shapes, a disk for each fault, and a traitor for each kind of choice.
            let key = match &*key {
                "world.cut" => "world.cut.halves",
                "world.disk" => "world.disk.fsync",
                "world.traitor.tell" => "world.traitor.tell-truth",
                key => key,
            };
            assert!(words::text(Lang::En, key).is_some(), "{}: no sentence for {key}", scenario.id);
        }
    }
}

/// What happens and is to be seen in runs, as predicates name it.
#[derive(Default)]
struct Names {
    events: BTreeSet<&'static str>,
    roles: BTreeSet<&'static str>,
    fields: BTreeSet<&'static str>,
}

/// The world adds these fields and events to every system with traitors.
fn is_about_traitors(key: &str) -> bool {
    key.starts_with("traitor.") || key.starts_with("world.traitor")
}

impl Names {
    fn look(&mut self, node: &NodeView, info: &SystemInfo) {
        self.roles.insert(node.role.key);
        let logs = node.log.iter().flat_map(|_| ["last", "committed", "applied"]);
        self.fields.extend(node.epoch.iter().map(|_| "epoch").chain(logs));
        for field in node.fields.iter().filter(|field| !is_about_traitors(field.key)) {
            self.fields.insert(field.key);
            let as_listed = |kind: &FieldKind| match (&field.value, kind) {
                (FieldValue::Word(word), FieldKind::Word(words)) => words.contains(word),
                (FieldValue::Int(_), FieldKind::Int)
                | (FieldValue::Node(_), FieldKind::Node)
                | (FieldValue::Nodes(_), FieldKind::Nodes)
                | (FieldValue::Bool(_), FieldKind::Bool)
                | (FieldValue::DurationUs(_), FieldKind::Duration)
                | (FieldValue::Data(_), FieldKind::Data) => true,
                _ => false,
            };
            let listed: Vec<_> = info.fields.iter().filter(|(key, _)| *key == field.key).collect();
            assert!(listed.iter().any(|(_, kind)| as_listed(kind)), "{}: {field:?}, listed as {listed:?}", info.id);
        }
    }
}

impl Sink for Names {
    fn event(&mut self, event: &Event) {
        self.events.insert(event.class().key);
    }

    fn note(&mut self, note: &Note) {
        self.events.insert(note.kind.key);
    }
}

/// Predicates may name what these lists hold, and nothing else.
#[test]
fn systems_list_the_events_the_roles_and_the_fields_that_their_runs_show() {
    for info in native_systems() {
        let mut names = Names::default();
        for scenario in library::all().iter().filter(|scenario| scenario.system == info.id) {
            let Compiled { plan, lesson } = compiled(scenario);
            let twin = lesson.twin.as_ref().map(|twin| {
                let mutants = plan.mutants.iter().filter(|mutant| !twin.without.contains(mutant));
                Plan { mutants: mutants.cloned().collect(), ..plan.clone() }
            });
            // Some roles and fields appear only after the reader's first steps, which here are a second apart.
            let after_steps = |count: usize| {
                let (mut plan, start) = (plan.clone(), toolkit::open(&plan).expect("it opens"));
                for step in 0..count {
                    let action = lesson.action(step, &*start)?.ok()?;
                    plan.faults.push(PlannedAction { at_us: lesson.start_us + step as u64 * 1_000_000, action });
                }
                Some(plan)
            };
            let plans =
                [plan.clone()].into_iter().chain(twin).chain([1, 2].into_iter().filter_map(after_steps)).flat_map(by_system);
            for plan in plans.filter(|plan| plan.system == info.id) {
                let mut run = toolkit::open(&plan).expect("it opens");
                while run.next_due_us().is_some_and(|due_us| due_us <= lesson.end_us) {
                    let node = run.step(&mut names).and_then(|event| run.node(event.node()?));
                    node.iter().for_each(|node| names.look(node, info));
                }
                run.nodes().iter().for_each(|node| names.look(node, info));
            }
        }
        let notes = info.notes.iter().map(|kind| kind.key);
        let events: BTreeSet<&str> = Event::KEYS.into_iter().chain(Action::KEYS).chain(notes).collect();
        let unknown: Vec<_> = names.events.difference(&events).filter(|key| !is_about_traitors(key)).collect();
        assert!(unknown.is_empty(), "{}: {unknown:?}", info.id);
        assert_eq!(names.roles, info.roles.iter().map(|role| role.key).collect(), "{}", info.id);
        assert_eq!(names.fields, info.fields.iter().map(|(key, _)| *key).collect(), "{}", info.id);
    }
}

/// Other people's files need none of this.
#[test]
fn built_in_scenarios_have_all_their_texts() {
    for scenario in native() {
        let Scenario { id, system, title, question, about, looks_for, happened, view, goal, .. } = scenario;
        assert!(regex_lite::Regex::new(&format!("^{system}/[a-z0-9-]+$")).unwrap().is_match(id), "{id}");
        assert!(!id.ends_with(title), "{id}: no title");
        assert!([question, about, looks_for, view].iter().all(|text| !text.trim().is_empty()), "{id}");
        assert!(title.chars().count() <= scenario::compile::TITLE_MAX, "{id}: title");
        assert!((1..=60).contains(&scenario.minutes) && !scenario.sources.is_empty(), "{id}");
        if is_walkthrough(scenario) {
            continue;
        }
        assert!(scenario.challenge.is_some() || scenario.search.is_some() || (1..=7).contains(&scenario.steps.len()), "{id}");
        assert!(!happened.trim().is_empty() && !goal.trim().is_empty() && !scenario.expect.is_empty(), "{id}");
        assert!(scenario.prediction.iter().all(|prediction| prediction.answers.len() <= 4), "{id}: answers");
    }
}

#[test]
fn each_track_has_a_few_numbered_lessons_and_every_other_scenario_is_a_variant_of_one() {
    let entry = |system: &str| toolkit::entry(system).expect("a system of the catalog");
    for info in native_systems() {
        let track = entry(info.id).shelf.id;
        let own = || library::all().iter().filter(|scenario| entry(&scenario.system).category_of(&scenario.id).id == track);
        let mut lessons: Vec<&Scenario> = own().filter(|scenario| scenario.lesson.is_some()).collect();
        lessons.sort_by_key(|scenario| scenario.lesson);
        assert!((4..=12).contains(&lessons.len()), "{track}");
        assert!(lessons.iter().any(|lesson| lesson.system == info.id), "{} has no lesson", info.id);
        for (n, lesson) in (1..).zip(&lessons) {
            assert_eq!((lesson.lesson, &lesson.parent), (Some(n), &None), "{}", lesson.id);
        }
        for pair in lessons.windows(2) {
            assert_eq!(pair[0].next[0], pair[1].id, "a lesson leads to the next one");
        }
        for variant in
            own().filter(|scenario| scenario.lesson.is_none() && scenario.challenge.is_none() && scenario.incident.is_none())
        {
            let is_parent = |lesson: &&Scenario| Some(&lesson.id) == variant.parent.as_ref() && lesson.system == variant.system;
            assert!(lessons.iter().any(is_parent), "{}", variant.id);
        }
    }
}

#[test]
fn a_lesson_has_a_prediction_actions_paragraphs_a_takeaway_switches_and_a_tested_fix() {
    for scenario in native().filter(|scenario| scenario.lesson.is_some() && !is_walkthrough(scenario)) {
        let Scenario { id, steps, takeaway, .. } = scenario;
        assert!(scenario.prediction.is_some() && (1..=3).contains(&scenario.switches.len()), "{id}");
        assert!(!takeaway.is_empty(), "{id}: takeaway");
        let acts_first = scenario.search.is_some() || steps[0].action.is_some();
        assert!(steps.len() <= 5 && acts_first, "{id}: the reader acts before watching");
        for (n, pair) in steps.windows(2).enumerate() {
            let caption = scenario.story.as_ref().and_then(|story| story.captions.get(n + 1));
            let is_told = caption.is_some_and(|caption| !caption.is_empty());
            assert!(is_told || pair.iter().any(|step| step.action.is_some()), "{id}: no caption between two watching steps");
        }
        let fix = scenario.fix.as_ref().unwrap_or_else(|| panic!("{id} has no fix"));
        for text in [&scenario.happened, &fix.happened] {
            assert!((2..=3).contains(&text.trim().split("\n\n").count()), "{id}: paragraphs of {text}");
        }
        assert!(!fix.expect.is_empty(), "the fix of {id} needs expectations");
    }
}

#[test]
fn every_system_begins_with_a_walkthrough() {
    let course = netsplit_shared_views::rows::course(Lang::En);
    let lessons = Vec::from_iter(course.tracks.iter().flat_map(|track| track.lessons.iter().copied()));
    assert_eq!(course.playgrounds.len(), 12);
    for playground in &course.playgrounds {
        let first = lessons.iter().find(|lesson| lesson.starts_with(playground.system)).expect("the system has lessons");
        assert_eq!(playground.walkthrough, Some(*first));
        assert!(!library::find(first).expect("it is built in").takeaway.is_empty(), "{first}");
    }
}

#[test]
fn a_search_must_reach_the_goal_of_its_lesson_and_not_that_of_the_fix() {
    const SEARCH: &str = include_str!("../../../src/systems/raft/scenarios/search-for-two-leaders.toml");
    let failures = |report: scenario::Report| report.checks.into_iter().filter_map(|check| check.failure).collect::<Vec<_>>();
    let shallow = read(&SEARCH.replace("depth = 10", "depth = 8")).expect("a scenario");
    assert_eq!(failures(scenario::verify(&shallow).unwrap()), ["it finds no such run within the bounds"]);
    let unfixed = read(&SEARCH.replace("plan = { mutants = [] }", "plan = { seed = 2 }")).expect("a scenario");
    assert_eq!(failures(scenario::verify_fix(&unfixed).unwrap().expect("a fix"))[0], "it finds a run that reaches the goal");

    let mut ordinary = toolkit::open(&shallow.plan).expect("it opens");
    while ordinary.next_due_us().is_some_and(|due_us| due_us <= shallow.lesson.end_us) {
        ordinary.step(&mut NoTrace);
    }
    assert_eq!(ordinary.violation_count(), 0, "the introduction says that the ordinary run passes");

    let with_step = format!("{SEARCH}\n[[steps]]\ntext = 'Wait'\nuntil = 'time >= 1 s'\n");
    assert_eq!(read(&with_step).expect_err("it has both")[0].message, "a lesson with a search has no steps");
}

#[test]
fn the_course_has_eleven_tracks_with_every_lesson_once_and_a_tour_of_some_of_them() {
    let course = netsplit_shared_views::rows::course(Lang::En);
    let lessons: Vec<&str> = course.tracks.iter().flat_map(|track| track.lessons.iter().copied()).collect();
    let cards = library::cards();
    assert_eq!(course.tracks.len(), 11);
    assert_eq!(
        lessons.len(),
        cards.iter().filter(|card| card.kind == "lesson" || card.kind == "exercise" && card.lesson.is_some()).count()
    );
    for card in &cards {
        let track = course.tracks.iter().find(|track| track.id == card.track).expect(card.id);
        assert!(track.question.ends_with('?'), "{}", track.id);
        assert_eq!(card.lesson, (1..).zip(&track.lessons).find(|(_, id)| **id == card.id).map(|(n, _)| n), "{}", card.id);
    }
    assert!((3..=7).contains(&course.tour.len()) && course.tour.iter().all(|id| lessons.contains(id)));
}

#[test]
fn an_incident_has_a_report_with_its_source_the_limits_of_its_model_and_a_tested_fix() {
    let incidents: Vec<_> = library::all().iter().filter_map(|scenario| Some((scenario, scenario.incident.as_ref()?))).collect();
    assert!(incidents.len() >= 8);
    for (scenario, incident) in incidents {
        let (id, words) = (&scenario.id, |text: &str| text.split_whitespace().count());
        assert!((1..=70).contains(&words(&incident.report)) && (1..=45).contains(&words(&incident.leaves_out)), "{id}");
        assert!(!incident.source.is_empty() && !incident.url.is_empty(), "{id}: source");
        assert!(!id.contains("jepsen") || incident.report.contains("test"), "{id} is a test, not an outage");
        assert!(scenario.fix.iter().any(|fix| !fix.expect.is_empty()), "the fix of {id} needs expectations");
    }
}

#[test]
fn texts_are_short_enough_for_their_places() {
    for scenario in library::all() {
        let id = &scenario.id;
        assert!(scenario.question.chars().count() <= 90, "{id}: question");
        assert!(scenario.about.matches(['.', '?']).count() == 2, "{id}: two sentences");
        assert!(scenario.looks_for.chars().count() <= 110, "{id}: looks_for");
        scenario.steps.iter().for_each(|step| assert!(step.text.chars().count() <= 50, "{id}: {}", step.text));
        assert!(!scenario.happened.contains('!'), "{id}: happened");
    }
}

// ---- diagnostics

/// A scenario with nothing wrong in it.
const WELL: &str = r#"id = "raft/well"
system = "raft"
title = "Well"
question = "Is all well?"
about = "One sentence. Another."
looks_for = "Nothing."
level = "first"
minutes = 1
view = "cluster"
pace = "25 x slower"
goal = "time >= 1 s"
happened = "Nothing."
sources = ["a paper"]

[[steps]]
text = "Wait"
do = { crash = "leader" }
until = "time >= 1 s"

[prediction]
question = "Which?"
answers = ["This", "That"]
right = 1

[plan]
seed = 1
cluster = { servers = 3, clients = 1 }
end = "2 s"
settings = { heartbeat_us = 40000 }
mutants = ["fig8"]
network = { delay = "1 ms to 5 ms", rules = [{ from = ["S1"], kind = "Heartbeat", loss = "3 %" }] }
operations = [{ at = "1 s", client = "client 1", ask = "put x 7", of = "S1" }]

[[plan.faults]]
at = "1 s"
do = { cut = { islands = [["S1"], ["S2", "S3"]] } }

[[plan.faults]]
at = "1.5 s"
do = { choose = "timer election of S2" }

[[expect]]
when = "end"
that = "all servers: term >= 0"
why = "because"

[twin]
without = ["fig8"]
"#;

fn read(text: &str) -> Result<Compiled, Vec<Diagnostic>> {
    scenario::file::read("well.toml", text).map(|(_, compiled)| compiled)
}

/// Replaces `part` by `by`, in which `|` marks the place of the mistake, and looks for the mistake there.
#[track_caller]
fn check(part: &str, by: &str, message: &str, hint: &str) {
    assert_eq!(WELL.matches(part).count(), 1, "{part} stands in the text once");
    let marked = WELL.replace(part, by);
    let at = marked.find('|').expect("a mark");
    let line = marked[..at].matches('\n').count() as u32 + 1;
    let column = marked[..at].rsplit('\n').next().unwrap_or("").chars().count() as u32 + 1;
    let wrong = read(&marked.replacen('|', "", 1)).expect_err(by);
    let here = |wrong: &&Diagnostic| wrong.message.contains(message) && wrong.hint.contains(hint);
    let Some(found) = wrong.iter().find(here) else { panic!("{by}: {wrong:#?}") };
    assert_eq!((found.place.line, found.place.column), (line, column), "{found}");
    assert_eq!(found.place.file, "well.toml");
}

#[test]
fn a_valid_scenario_has_no_diagnostics() {
    read(WELL).unwrap();
}

#[test]
fn syntax_errors_have_a_position_and_a_hint() {
    check("title = \"Well\"", "title = |Well", "string", "double quotes");
    check("title = \"Well\"", "|titel = \"Well\"", "unknown field `titel`", "did you mean `title`");
    check("level = \"first\"", "level = |\"frist\"", "unknown level `frist`", "did you mean `first`");
    check("minutes = 1", "minutes = |\"1\"", "must be a whole number", "minutes = 3");
    check("end = \"2 s\"", "end = |\"2 parsecs\"", "not a unit of time", "");
    check("end = \"2 s\"", "end = |\"5\"", "not a duration", "");
    check("loss = \"3 %\"", "loss = |\"300 %\"", "too high", "");
    check("\"1 ms to 5 ms\"", "|\"5 ms to 1 ms\"", "is empty", "");
    check("pace = \"25 x slower\"", "pace = |\"slow\"", "not a speed", "");
    check("servers = 3,", "|server = 3,", "unknown field `server`", "did you mean `servers`");
    check("{ crash = \"leader\" }", "{ |crahs = \"leader\" }", "unknown action `crahs`", "did you mean `crash`");
    check("[prediction]", "[|predictoin]", "unknown field `predictoin`", "did you mean `prediction`");
}

/// Settings of locks with which nothing can work, each where it stands.
#[test]
fn bad_lock_settings_have_a_position_and_a_hint() {
    const LOCKS: &str = include_str!("../../../src/systems/lock/scenarios/raft-lock-delay.toml");
    let settings = "ttl_us = 4000000, fencing = 0, lock_delay_us = 5000000";
    for (by, message) in [
        ("ttl_us = |0", "ttl_us cannot be 0"),
        ("ttl_us = |9223372036854775807", "ttl_us cannot be 9223372036854775807"),
        ("drift_ppm = |-1", "drift_ppm cannot be -1"),
        ("drift_us = |-1", "drift_us cannot be -1"),
        ("attempts = |0", "attempts cannot be 0"),
        ("extensions = |-1", "extensions cannot be -1"),
        ("permits = |0", "permits cannot be 0"),
        ("lock_delay_us = |-5", "lock_delay_us cannot be -5"),
        ("zookeeper = |2", "zookeeper cannot be 2"),
    ] {
        assert_eq!(LOCKS.matches(settings).count(), 1);
        let marked = LOCKS.replace(settings, by);
        let at = marked.find('|').expect("a mark");
        let (line, column) = (marked[..at].matches('\n').count() + 1, at - marked[..at].rfind('\n').expect("a line before"));
        let text = marked.replacen('|', "", 1);
        let scenario = toml::parse("locks.toml", &text).expect(by);
        let mut wrong = scenario::compile(&scenario, toolkit::info("lock").expect("the system")).expect_err(by);
        toml::locate("locks.toml", &text, &mut wrong);
        let found = wrong.iter().find(|wrong| wrong.message.contains(message));
        let found = found.unwrap_or_else(|| panic!("{by}: {wrong:#?}"));
        assert_eq!((found.place.line as usize, found.place.column as usize), (line, column), "{found}");
        assert!(found.hint.contains(" to "), "{found}");
    }
}

#[test]
fn semantic_errors_have_a_position_and_a_hint() {
    check("view = \"cluster\"", "view = |\"clutser\"", "no view", "did you mean `cluster`");
    check("goal = \"time >= 1 s\"", "goal = \"time >= 1 |parsec\"", "expected a unit", "us, ms, s");
    check("until = \"time >= 1 s\"", "until = \"|S9.role = leader\"", "no node is named `S9`", "S1 to S3");
    check("right = 1", "right = |3", "no answer 3", "1 to 2");
    check("heartbeat_us = 40000", "hartbeat_us = |40000", "no setting `hartbeat_us`", "did you mean `heartbeat_us`");
    check("heartbeat_us = 40000", "heartbeat_us = |-1", "cannot be -1", "the default is 50000");
    check("mutants = [\"fig8\"]", "mutants = [|\"fig9\"]", "no broken rule `fig9`", "did you mean `fig8`");
    check("kind = \"Heartbeat\"", "kind = |\"Hartbeat\"", "no message", "did you mean `Heartbeat`");
    check("from = [\"S1\"]", "from = [|\"S7\"]", "no node is named `S7`", "S1 to S3");
    check("ask = \"put x 7\"", "ask = |\"pot x 7\"", "do not support `pot`", "did you mean `put`");
    check("ask = \"put x 7\"", "ask = |\"put x seven\"", "not a number", "whole numbers");
    check("client = \"client 1\"", "client = |\"S1\"", "not a client", "client 1");
    check("at = \"1.5 s\"", "at = |\"5 s\"", "beyond the end", "at most 2 s");
    check("[[\"S1\"], [\"S2\", \"S3\"]]", "|[[\"S1\"], [\"S2\", \"S1\"]]", "is listed twice", "once");
    check("\"timer election of S2\"", "|\"timer elction of S2\"", "no timer `elction`", "did you mean `election`");
    check("goal = \"time >= 1 s\"", "goal = \"no event |raft.comits at S1\"", "unknown event `raft.comits`", "`raft.commits`");
    check("goal = \"time >= 1 s\"", "goal = \"1 node with |rolle = leder\"", "no field `rolle`", "did you mean `role`");
    check("goal = \"time >= 1 s\"", "goal = \"not S1.role = |leeder\"", "never `leeder`", "did you mean `leader`");
    check("that = \"all servers: term >= 0\"", "that = \"verdict |elction-safety = holds\"", "no property", "`election-safety`");
    check("that = \"all servers: term >= 0\"", "that = \"all servers |term >= 0\"", "expected `:`", "colon");
    check("without = [\"fig8\"]", "without = [|\"fig9\"]", "not listed", "did you mean `fig8`");
}

#[test]
fn several_mistakes_are_reported_at_once() {
    let text = WELL.replace("title", "titel").replace("minutes", "minuets").replace("question = \"Is", "qestion = \"Is");
    let wrong = toml::parse("well.toml", &text).unwrap_err();
    let unknown = wrong.iter().filter(|wrong| wrong.message.starts_with("unknown field")).count();
    assert_eq!(unknown, 3, "{wrong:#?}");
    let text = WELL.replace("fig8", "fig9").replace("\"S2\"", "\"S8\"").replace("heartbeat_us", "beat_us");
    assert!(read(&text).unwrap_err().len() >= 3);
}

proptest! {
    /// What still compiles can be opened and played, or says why not.
    #[test]
    fn a_mutated_scenario_causes_no_panic(
        scenario in 0..library::all().len(),
        cut in any::<prop::sample::Index>(),
        length in 0..40usize,
        insert in "(\\PC{0,12}|[\\[\\]{}=\",.'#\\n-]{0,6}|S9|-1|99999999999999999999|\"\"|true)",
    ) {
        let (system, name) = library::all()[scenario].id.split_once('/').expect("a system and a name");
        let text = std::fs::read_to_string(format!("{}/src/systems/{system}/scenarios/{name}.toml", env!("CARGO_MANIFEST_DIR"))).unwrap();
        let characters: Vec<char> = text.chars().collect();
        let at = cut.index(characters.len());
        let after = (at + length).min(characters.len());
        let changed: String = characters[..at].iter().copied().chain(insert.chars()).chain(characters[after..].iter().copied()).collect();
        let truncated: String = characters[..at].iter().collect();
        for text in [changed, truncated] {
            match read(&text) {
                Ok(compiled) => {
                    if let Ok(mut run) = toolkit::open(&compiled.plan) {
                        for _ in 0..500 {
                            run.step(&mut NoTrace);
                        }
                    }
                }
                Err(wrong) => {
                    prop_assert!(!wrong.is_empty());
                    for wrong in wrong {
                        prop_assert!(wrong.place.line >= 1 && wrong.place.column >= 1 && !wrong.message.is_empty(), "{wrong:?}");
                    }
                }
            }
        }
    }
}
