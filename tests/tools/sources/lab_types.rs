//! Checks the rows of real runs against `rows.d.ts`. The compiler does not check the parts of it that attributes spell out: the
//! values of string fields, and whether such a field can be null.

use crate::support::cases::{all_cases, one_in, scenario_sample};
use crate::support::lab::{lab_of, seek};
use netsplit_base::NodeId;
use netsplit_drawing::layout::ViewOptions;
use netsplit_json::Value;
use netsplit_judge::Model;
use netsplit_lab::board::controls::SystemControls;
use netsplit_lab::inspect::availability::Availability;
use netsplit_lab::inspect::system::SystemGuide;
use netsplit_lab::inspect::time_bar::TimeBar;
use netsplit_lab::playback::{StoryStepRow, TickRow};
use netsplit_lab::requests::form::RequestForms;
use netsplit_shared_views::notices::notices;
use netsplit_sim::plan::{
    Action, ChannelPatch, ChannelRule, ClockAct, ClockPlan, Cluster, Cut, Generator, MessageAct, Plan, Selector,
};
use netsplit_timeline::Stop;
use netsplit_words::Lang;
use regex_lite::Regex;
use serde::Serialize;
use std::collections::BTreeMap;

const DECLARED: &str =
    concat!(include_str!("../../../src/browser/web/types.d.ts"), include_str!("../../../src/browser/web/rows.d.ts"));

/// The text of each declaration without comments, by name.
type Declarations = BTreeMap<String, String>;

fn declarations() -> Declarations {
    let code = Regex::new(r"(?s)/\*.*?\*/|//[^\n]*").expect("a pattern").replace_all(DECLARED, "");
    let declaration = |text: &str| {
        let (name, body) = text.split_once(' ')?.1.split_once(' ')?;
        Some((name.to_owned(), body.to_owned()))
    };
    code.split("export ").filter_map(declaration).collect()
}

/// The top-level keys of an interface that are not optional.
fn required_keys(declaration: &str) -> impl Iterator<Item = &str> {
    let lines = declaration.lines().filter(move |_| declaration.starts_with('{'));
    let keys = lines.filter_map(|line| Some(line.strip_prefix("  ")?.split_once(':')?.0));
    keys.filter(|key| key.chars().all(|letter| letter.is_ascii_alphanumeric() || letter == '_'))
}

/// Checks the keys and values of a row. `declared` is the first line of its type, and `outer` the declaration around it.
fn fits(value: &Value, declared: &str, outer: &str, types: &Declarations) -> Result<(), String> {
    let is_gap = |letter: char| !letter.is_ascii_alphanumeric();
    let has = |text: &str, word: &str| text.split(is_gap).any(|found| found == word);
    let named = declared.split(is_gap).find_map(|word| types.get(word)).map(String::as_str);
    // A string in a field does not make the type itself a string.
    let is_string = |text: &str| text.lines().any(|line| has(line.split(':').next().unwrap_or_default(), "string"));
    let allows = |text: &str, word: &str| is_string(text) || text.contains(&format!("\"{word}\""));
    // A union that begins with an object continues on later lines.
    let is_later_variant = |word: &str| declared.ends_with('{') && outer.contains(&format!("| \"{word}\""));
    let is_fine = match value {
        Value::String(word) => allows(declared, word) || is_later_variant(word) || named.is_some_and(|named| allows(named, word)),
        Value::Null => has(declared, "null") || declared.ends_with('{'),
        Value::Array(items) => return items.iter().try_for_each(|item| fits(item, declared, outer, types)),
        Value::Object(fields) if !has(declared, "object") => {
            let outer = named.unwrap_or(outer);
            if let Some(key) = named.into_iter().flat_map(required_keys).find(|key| !fields.contains_key(*key)) {
                return Err(format!("{key} is missing"));
            }
            return fields.iter().try_for_each(|(key, value)| {
                // Inline types may use the same key more than once.
                let lines = outer.lines().filter_map(|line| line.split_once(':'));
                let results = lines.filter(|(name, _)| name.trim_matches([' ', '"', '?']) == key);
                let results = results.map(|(_, declared)| fits(value, declared, outer, types));
                results.reduce(Result::or).unwrap_or(Err("it is not declared".to_owned())).map_err(|why| format!("{key}: {why}"))
            });
        }
        Value::Bool(_) => ["boolean", "true", "false"].iter().any(|word| has(declared, word)),
        Value::Number(_) => has(declared, "number") || named.is_some_and(|named| has(named, "number")),
        Value::Object(_) => true,
    };
    if is_fine { Ok(()) } else { Err(format!("{value} is no {declared}")) }
}

/// Rows of one kind from a whole run.
struct Seen {
    types: Declarations,
    count: BTreeMap<&'static str, usize>,
}

impl Seen {
    fn check<T: Serialize>(&mut self, name: &'static str, row: &T) {
        let value = netsplit_json::to_value(row);
        if let Err(why) = fits(&value, name, "", &self.types) {
            panic!("{name}: {why}");
        }
        *self.count.entry(name).or_default() += 1;
    }

    fn all<T: Serialize>(&mut self, name: &'static str, rows: &[T]) {
        rows.iter().for_each(|row| self.check(name, row));
    }
}

/// A run in which much goes wrong.
fn eventful() -> Plan {
    let mut plan = Plan::new("raft", 5, 3);
    plan.cluster = Cluster { servers: 5, clients: 2 };
    plan.network.default.loss_ppm = 20_000;
    plan.network.default.duplicate_ppm = 50_000;
    plan.workload.generator = Some(Generator {
        start_us: 300_000,
        end_us: 5_000_000,
        every_us_min: 50_000,
        every_us_max: 100_000,
        keys: 2,
        mix: vec![("put".to_owned(), 2), ("get".to_owned(), 1)],
    });
    plan
}

fn interventions() -> Vec<Action> {
    let (a, b) = (NodeId(0), NodeId(1));
    let set = ChannelPatch { delay_us: Some((5, 9)), loss_ppm: Some(1), ..ChannelPatch::default() };
    vec![
        Action::Slow { node: a, service_us: 2_000, queue: 5 },
        Action::Cut(Cut::Islands(vec![vec![a, b], vec![NodeId(2), NodeId(3), NodeId(4)]])),
        Action::Cut(Cut::OneWay { from: vec![a], to: vec![b] }),
        Action::Cut(Cut::Ring(vec![a, b, NodeId(2)])),
        Action::Hold(vec![(b, a)]),
        Action::Clog { links: vec![(a, NodeId(2))], for_us: 100_000 },
        Action::Channel(ChannelRule { select: Selector::default(), set }),
        Action::Clock { node: b, act: ClockAct::Jump(-5) },
        Action::Crash(NodeId(4)),
        Action::Pause(NodeId(3)),
        Action::ResetChannels,
        Action::Heal(vec![]),
        Action::Resume(NodeId(3)),
        Action::Restart { node: NodeId(4), empty: false },
        Action::Redraw(3),
    ]
}

#[test]
fn every_row_of_an_eventful_run_fits_its_declared_type() {
    let mut lab = lab_of(eventful());
    let mut seen = Seen { types: declarations(), count: BTreeMap::new() };
    seen.check("SystemText", &SystemGuide::of(lab.run()).description());
    seen.check("RulesText", &SystemGuide::of(lab.run()).rules());
    let skewed = vec![ClockPlan { node: NodeId(0), wall_offset_us: 1, rate_ppm: 0 }];
    seen.check("NoticeRow", &notices(&Plan { clocks: skewed, ..Plan::new("raft", 3, 1) }, Lang::En)[0]);
    seen.check("HelpText", &SystemGuide::of(lab.run()).help());
    seen.check("TickResult", &TickRow::default());
    lab.set_playing(true);
    lab.set_speed(500.0);
    for mut action in [vec![Action::Heal(vec![])], interventions()].concat() {
        for tick in 0..40 {
            seen.check("TickResult", &lab.tick(16.0, &mut |_| false));
            if tick > 0 && !all_cases() {
                continue;
            }
            seen.all("NodeRow", &lab.run().inspector().nodes());
            seen.all("MessageRow", &lab.run().inspector().messages());
            seen.all("GroupRow", &lab.run().inspector().groups());
            seen.all("LinkRow", &lab.run().inspector().links());
            seen.all("CutRow", &lab.run().inspector().cuts());
            seen.all("FaultRow", &lab.run().inspector().faults());
            seen.all("VerdictRow", &lab.run().checks().verdicts());
            let history = lab.stage().history(Model::Linearizable);
            seen.check("StandingRow", &history.standing());
            seen.check("HistoryReport", &history.report());
            seen.check("HistoryPage", &history.page(Default::default(), &ViewOptions::sized(400.0, 200.0)));
            seen.all("EnabledRow", &lab.run().inspector().enabled());
        }
        if let (Action::ResetChannels, Some(message)) = (&action, lab.run().inspector().messages().first()) {
            action = Action::Message { message: message.id, act: MessageAct::Delay(5) };
        }
        seen.check("Action", &action);
        let _ = lab.act(action);
        seen.check("Cursor", &lab.cursor());
        seen.all("QuickAction", &lab.run().board().quick_actions());
        seen.check("NodeCounts", &lab.run().inspector().node_counts());
        seen.check("LogPart", &lab.stage().log_part(&ViewOptions::sized(720.0, 460.0)));
    }
    let fates: Vec<_> =
        lab.run_mut().events(0..u64::MAX).iter().filter_map(|row| lab.run().event_log().fate(row.item?)).collect();
    seen.all("Fate", &Vec::from_iter(one_in(23, fates)));
    seen.all("EntryRow", &lab.run().inspector().log(NodeId(0), 0, u64::MAX));
    seen.check("Service", &Availability::of(lab.run()).service(lab.run().focus()));
    seen.all("EventRow", &Vec::from_iter(one_in(23, lab.run_mut().events(0..u64::MAX))));
    seen.check("TimeBar", &TimeBar::of(lab.run()).row());
    seen.all("Mark", &TimeBar::of(lab.run()).marks());
    seen.all("OperationRow", &lab.run().inspector().operations(usize::MAX));
    seek(&mut lab, 1_000_000);
    lab.step_story(2_000_000);
    lab.work(&mut |_| false);
    seen.check("StoryStep", &StoryStepRow::new(&mut lab, Stop::Limit));
    seen.check("StoryStep", &StoryStepRow::new(&mut lab, Stop::Reached));
    lab.act(Action::Crash(NodeId(1))).expect("it runs");
    seen.all("Branch", &lab.run().branch_list().all());
    seen.check("Divergence", &lab.run_mut().divergence(0, 1).expect("both exist").expect("they differ"));
    lab.comparison().set(Some(0)).expect("it exists");
    seen.check("Compared", &lab.comparison().row().expect("it is compared"));
    lab.comparison().set(None).expect("always possible");
    let link = lab.run_mut().link(None);
    assert!(lab.run().provenance().is_none(), "it was not opened from a link");
    lab.follow(&link);
    seen.check("Provenance", &lab.run().provenance().expect("on the way"));
    lab.work(&mut |_| false);
    seen.check("Provenance", &lab.run().provenance().expect("arrived"));
    for name in
        ["NodeRow", "MessageRow", "Fate", "LinkRow", "CutRow", "EntryRow", "EventRow", "Mark", "OperationRow", "VerdictRow"]
    {
        assert!(seen.count.get(name).is_some_and(|count| *count > 1), "{name} was seen: {:?}", seen.count);
    }
}

#[test]
fn cards_and_texts_of_all_scenarios_fit_their_declared_types() {
    let mut seen = Seen { types: declarations(), count: BTreeMap::new() };
    seen.all("ScenarioCard", &netsplit_shared_views::rows::cards(Lang::En));
    seen.check("Course", &netsplit_shared_views::rows::course(Lang::En));
    for scenario in scenario_sample(15, netsplit_scenario::library::all()) {
        let info = netsplit_toolkit::info(&scenario.system).expect("the system exists");
        let compiled = netsplit_scenario::compile(scenario, info).expect("built-in scenarios compile");
        seen.check("ScenarioText", &netsplit_shared_views::rows::ScenarioText::new(Lang::En, &compiled.lesson));
        seen.check("Plan", &netsplit_share::SavedRun::new(compiled.plan.clone()));
        let lab = lab_of(compiled.plan);
        seen.check("SystemText", &SystemGuide::of(lab.run()).description());
        for board in SystemControls::of(lab.run()).boards() {
            seen.check("Board", &board);
            seen.all("SwitchGroup", &SystemControls::of(lab.run()).switches(board.id));
        }
        if let Some(route) =
            RequestForms::of(lab.run()).route(netsplit_base::NodeId(scenario.plan.cluster.servers), netsplit_base::NodeId(0))
        {
            seen.check("Route", &route);
        }
        for ask in RequestForms::of(lab.run()).asks() {
            let asked = ask.numbers.len();
            assert!((ask.least..=ask.most).contains(&asked), "{}: a form asks for {asked} numbers of {}", scenario.id, ask.verb);
            seen.check("Ask", &ask);
        }
    }
}

#[test]
fn rows_of_foreign_traces_fit_their_declared_types() {
    use netsplit_import::traces::compare::Comparison;
    use netsplit_import::traces::{Format, Importer, Options};
    use netsplit_shared_views::trace_diff::{Sentences, TraceDiffRow};
    use netsplit_shared_views::trace_report::{FileRow, TraceEventRow};
    let mut seen = Seen { types: declarations(), count: BTreeMap::new() };
    let lines = concat!(
        r#"{"host":"a","clock":{"a":1},"event":"x","at_us":1,"size":2}"#,
        "\n",
        r#"{"host":"b","clock":{"b":1,"a":1},"event":"y","at_us":2}"#,
        "\n",
        r#"{"host":"b","clock":{"b":3},"event":"y","at_us":2}"#,
        "\nno JSON\n",
    );
    let imported = Importer::read(Options { format: Some(Format::JsonLines), parser: None, delimiter: None }, lines.as_bytes());
    let file = FileRow::new(Lang::De, &imported);
    seen.check("TraceText", &file);
    seen.all("FindingRow", &file.findings);
    let trace = &imported.traces[0];
    let rows: Vec<_> = (0..4).filter_map(|n| TraceEventRow::new(trace, n)).collect();
    assert_eq!(rows.len(), 3);
    seen.all("TraceEventRow", &rows);
    assert!(seen.count["FindingRow"] > 2);
    let comparison = Comparison::new(trace, trace);
    let sentences = Sentences { names: ["one", "two"], lang: Lang::En };
    seen.check("TraceDiff", &TraceDiffRow::new(&comparison, [trace, trace], sentences));
}

#[test]
fn a_type_mismatch_is_detected() {
    let types = declarations();
    let check = |name: &str, json: &str| fits(&serde_json::from_str(json).expect("JSON"), name, "", &types).is_ok();
    assert!(check("Difference", r#"{"at_us":1,"event":2,"text":""}"#));
    for bad in [r#""text":"""#, r#""event":true,"text":"""#, r#""event":2,"text":null"#, r#""event":2,"text":"","z":0"#] {
        assert!(!check("Difference", &format!(r#"{{"at_us":1,{bad}}}"#)), "{bad}");
    }
    assert!(!check("Action", r#""reset-everything""#));
    assert!(check("Action", r#"{"cut":{"one-way":{"from":[0],"to":[1]}}}"#) && check("Action", r#""reset-channels""#));
    assert!(!check("Action", r#"{"explode":0}"#));
}
