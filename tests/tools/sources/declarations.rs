//! Generates `rows.d.ts` from the Rust types. `NETSPLIT_REWRITE=1 cargo test declarations` writes it.
//!
//! A row derives `ts_rs::TS` with the feature `ts` and is listed in `declarations`, unless a listed row contains it. A string field names its
//! values with `ts(type = "'a' | 'b'")`, and `tests/tools/sources/lab_types.rs` compares those with real rows.

use netsplit_lab as lab;
use netsplit_scenario as scenario;
use netsplit_shared_views as shared_views;
use regex_lite::{Captures, Regex};
use std::collections::BTreeMap;
use std::{env, fs};
use ts_rs::{Config, TS, TypeVisitor};

const HEADER: &str = "// Generated from the Rust types: NETSPLIT_REWRITE=1 cargo test declarations\n";

/// The declarations of the visited types and of all types that they name, by name.
#[derive(Default)]
struct Declarations(BTreeMap<String, String>);

impl TypeVisitor for Declarations {
    fn visit<T: TS + 'static + ?Sized>(&mut self) {
        // Only derived types have a path, and need a declaration.
        if T::output_path().is_none() {
            return;
        }
        let config = Config::new().with_large_int("number");
        let (name, docs, body) = (T::ident(&config), T::docs().unwrap_or_default(), layout(&T::inline(&config)));
        let is_one_object = body.starts_with('{') && body.matches("\n}").count() == 1;
        let declaration = if is_one_object { format!("interface {name} {body}") } else { format!("type {name} = {body};") };
        let text = format!("{}\nexport {declaration}\n", layout(&docs)).trim_start().to_owned();
        match self.0.insert(name.clone(), text.clone()) {
            Some(known) => assert_eq!(known, text, "two types are called {name}"),
            None => T::visit_dependencies(self),
        }
    }
}

/// Indents the output of ts-rs, with one field per line.
fn layout(typescript: &str) -> String {
    let token = Regex::new(r"(?s)\s*(/\*\*.*?\*/)\s*|(\[[^{}/]*?\]+)|(\{)\s*|,?\s*(\})|(,)\s*").unwrap();
    let mut depth = 0;
    let text = token.replace_all(typescript, |found: &Captures<'_>| {
        depth = depth + usize::from(found.get(3).is_some()) - usize::from(found.get(4).is_some());
        let newline = format!("\n{}", "  ".repeat(depth));
        match found.iter().skip(1).flatten().next().map_or("", |token| token.as_str()) {
            "{" => format!("{{{newline}"),
            "}" => format!(";{newline}}}"),
            "," => format!(";{newline}"),
            docs if docs.starts_with('/') => comment(docs) + &newline,
            tuple => tuple.to_owned(),
        }
    });
    let literal = Regex::new(r"(?m)^( */\*\*.*)|'([\w-]+)'").unwrap();
    let quoted = |found: &Captures<'_>| found.get(2).map_or(found[0].to_owned(), |word| format!("\"{}\"", word.as_str()));
    literal.replace_all(text.trim(), quoted).replace("_us: number", "_us: Microseconds")
}

/// A doc comment on one line, without Rust's links and with `null` for `None`.
fn comment(docs: &str) -> String {
    let text = docs.split_whitespace().filter(|word| *word != "*").collect::<Vec<_>>().join(" ");
    let link = Regex::new(r"\[([^\]]+)\]\([\w:]+\)|\[(`)(?:\w+::)*(\w+`)\]").unwrap();
    link.replace_all(&text, "$1$2$3").replace("`None`", "null")
}

/// Visits the listed rows of each module.
macro_rules! visit {
    ($all:ident: $($($module:ident)::+ { $($row:ident $(<$lifetime:lifetime>)?),* })*) => {$({
        use $($module)::+ as module;
        $($all.visit::<module::$row $(<$lifetime>)?>();)*
    })*};
}

fn declarations() -> String {
    let mut all = Declarations::default();
    visit! { all:
        netsplit_drawing::scene { Target }
        netsplit_drawing::still { Still }
        netsplit_scenario::interview { InterviewGroup }
        netsplit_scenario::library { Card }
        netsplit_search { Progress }
        netsplit_sim::action_facts { ActionKind }
        netsplit_toolkit::controls { CommandGroup, SwitchGroup }
        shared_views::notices { NoticeRow }
        shared_views::pattern_match { PatternMatch }
        shared_views::problem { Problem }
        shared_views::rows { AskRow, CutRow, EnabledRow, EntryRow, FateRow, GroupRow, LinkRow, MessageRow, NodeRow, OperationRow }
        shared_views::rows { LessonParts, RulesText, ScenarioText, SystemText, VerdictRow }
        shared_views::rows { ChallengeRow, CourseRow }
        shared_views::rows { LieRow, TraitorRow, TurnRow }
        shared_views::rows::exercise { ExerciseRow, TestReport }
        shared_views::sentences { FindingRow }
        shared_views::trace_checks { TraceVerdict }
        shared_views::trace_diff { TraceDiffRow }
        shared_views::help { HelpText }
        shared_views::history { CheckRow, Page, Report }
        shared_views::trace_report { FileRow }
        lab::algorithm { AlgorithmRow, DecisionRow, Followed, UseRow }
        lab::algorithm::texts { AlgorithmTexts }
        lab::compare { ComparedRow }
        lab::branches::divergence { DivergenceRow }
        lab::narrator { ProgressRow, StopsRow }
        lab::explore { ExplorableRow }
        lab::figure { FigureNames }
        lab::failure { ShortestRow }
        lab::press { DueStep, Pressed }
        lab::pair::partners { Partner }
        lab::stage::summary { RunSummary }
        lab::experiment { ExperimentRow }
        lab::moves { MovableRow, MovedRow, SweepRow }
        lab::playback { CursorRow, PacingRow, StoryStepRow, TickRow }
        lab::rows { BoardRow, BranchRow, ChangeRow, Deck, DifferenceRow, FailedLine, FaultBoard }
        lab::rows { FaultRow, GivenAnswer, GivenRow, KindRow, LogPartRow, MadeLesson, MarkRow }
        lab::rows { NodeCounts, OutageRow, PlaygroundRow, ProgramError, ProgramFailure, ProgramLog, ProgramMessage }
        lab::rows { FieldChanges }
        lab::rows { ProgramNode, ProgramRow, ProvenanceRow, QuickAction, RequestForm, RouteRow, ServiceRow }
        lab::rows { NamesRow, PointedRow, SetupControlRow, StoryRow, TimeBarRow, WalkthroughRow }
        scenario::famous_failure { FamousFailureRun }
        lab::verification { Verification }
        lab::call_rows { Acted, Glance, Grafted, HistoryContents, RunWithLesson, ScenarioFile, StepState, TraceDifference, TraceOrigin }
        lab::call_rows { SpaceTimeBetween, SpaceTimeDiff, SpaceTimeEvent, SpaceTimeFound, SpaceTimeHit, SpaceTimeLane<'static> }
        lab::call_rows { SpaceTimePainted, SpaceTimeRead, SpaceTimeSearch, SpaceTimeWhere }
    }
    all.0.into_values().fold(HEADER.to_owned(), |file, declaration| file + "\n" + &declaration)
}

#[test]
fn the_typescript_declarations_of_rows_are_current() {
    let (path, text) = (concat!(env!("CARGO_MANIFEST_DIR"), "/src/browser/web/rows.d.ts"), declarations());
    if env::var_os("NETSPLIT_REWRITE").is_some() {
        fs::write(path, &text).unwrap();
    }
    assert!(fs::read_to_string(path).unwrap() == text, "{path} is outdated: run this test with NETSPLIT_REWRITE=1");
}
