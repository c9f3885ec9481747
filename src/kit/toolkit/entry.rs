//! The one description of a system for the lab: its identity and rules, and three optional groups.

use crate::algorithm::Algorithm;
use crate::board::BoardSpec;
use crate::controls::{Board, CommandGroup, Fault, Mode, Overlay, Prefill};
use crate::diagram::DrawCluster;
use crate::figure::{Alias, Output};
use crate::given::Question;
use crate::key_events::KeyEventKind;
use crate::note_needs::NoteNeed;
use crate::past::Past;
use crate::playground::Setup;
use crate::programs::ProgramFacts;
use crate::replicated::log_grid::live::{Columns, LiveLogs};
use crate::replicated::majorities::{LogEnd, Majorities};
use crate::service::Service;
use crate::topology::Topology;
use crate::view::{Tab, View, ViewInput};
use netsplit_base::names::{is_listed, is_same};
use netsplit_base::{Level, NodeId, Note, NoteKind, Side};
use netsplit_contract::corrections::Correction;
use netsplit_contract::inspect::{NodeView, SystemInfo};
use netsplit_contract::program_file::FileDesign;
use netsplit_contract::run::Run;
use netsplit_contract::validate::OpenError;
use netsplit_contract::violation::Judged;
use netsplit_drawing::scene::Scene;
use netsplit_sim::plan::{Action, Operation, Plan};
use netsplit_sim::trace::Event;
use netsplit_words::{CaptionFacts, Lang};
use serde::Serialize;
use std::ops::Range;

/// A system's entry in the registry. Write `Entry { records: RECORDS, ..Entry::new(id, info, open) }`.
#[derive(Debug)]
pub struct Entry {
    /// Its name in plans and links.
    pub id: &'static str,
    pub info: fn() -> &'static SystemInfo,
    /// Builds the run of a plan whose common parts have been checked: [`live`](crate::live) of its deployment.
    pub open: fn(&Plan) -> Result<Box<dyn Run>, OpenError>,
    /// Corrections to the behavior of earlier versions, oldest first.
    pub corrections: &'static [Correction],
    /// The kinds of its records by number.
    pub records: &'static [&'static str],
    /// The system that this one runs on. All its texts fall back to those of the base.
    pub base: Option<&'static str>,
    /// The other systems whose cores run inside it. Texts for messages, timers and records fall back to theirs.
    pub reuses: &'static [&'static str],
    /// It has no effect, because the site's build reads the source itself. The manual of 0.2.0 promises this name.
    pub rules: &'static str,
    /// Its pseudocode, which the page shows beside the picture.
    pub algorithm: Algorithm,
    /// The note kinds that are not in [`SystemInfo::notes`], mainly those of verdicts. A test checks that each has a text.
    pub says: &'static [&'static NoteKind],
    /// The system's English texts, for programs that list them. The lab reads them from the catalog.
    pub words: &'static [(&'static str, &'static str)],

    /// Whether its servers run the user's code, which needs an [engine](netsplit_contract::program::Engine).
    pub runs_programs: bool,
    /// The output and state of that code.
    pub program_facts: fn(&dyn Run) -> Option<&dyn ProgramFacts>,
    /// The design for a compiled program, if its servers can run one.
    pub file_design: Option<&'static FileDesign>,
    /// Whether the key of a request is any word, so that `k03` never meant `k3`.
    pub keys_are_words: bool,
    /// The number of servers that a plan's settings and design call for. `None` if the user chooses it, or if the design is invalid.
    pub servers: fn(&Plan) -> Option<u16>,
    /// Whether a per-node setting has any effect on this node.
    pub uses_setting: fn(&dyn Run, NodeId, &str) -> bool,
    /// Another spelling of a setting's value, as its list of choices has it.
    pub listed_choice: fn(&str) -> Option<&'static str>,
    /// The notices about a plan's design, each with its path in a scenario file.
    pub design_notices: fn(&Plan, Lang) -> Vec<(String, String)>,
    /// The mode of a run, if the system's settings change its views or the page's words.
    pub mode: fn(&dyn Run) -> Option<&'static Mode>,
    /// The notes that occur only under certain settings or after certain actions.
    pub note_needs: &'static [NoteNeed],
    /// The nodes at which a note can occur. By default they are those that its kind declares.
    pub side_of: fn(&NoteKind) -> Side,
    /// The events that the check of a property judges; `None` if it judges every run.
    pub judged_by: fn(&str) -> Option<Judged>,
    /// The rules that set the size of a quorum, and that can be broken.
    pub quorum_rules: &'static [&'static str],
    /// What the clients get at a time between the run's last event and its next one.
    pub service: fn(&dyn Run, u64) -> Option<Service>,

    /// The category of the catalog that lists its scenarios. The manual promises this name.
    pub shelf: Category,
    /// The place of that section in the course. By default it comes last.
    pub teaching_order: u8,
    /// The scenarios in another section: pairs of a scenario's id and that section's id.
    pub other_categories: &'static [(&'static str, &'static str)],
    /// The ids of the variants that repeat a lesson, so that lists leave them out.
    pub unlisted: &'static [&'static str],
    /// The broken rules that need other broken rules to do visible harm: pairs of a mutant id and the id of a scenario that shows it.
    pub harm_scenarios: &'static [(&'static str, &'static str)],
    /// The scenario whose nodes, settings, network and pace an empty cluster starts with.
    pub template: &'static str,
    /// The request form's default verb. If the run does not support it, the form uses the first supported verb.
    pub usual_verb: &'static str,
    /// The request form's numeric arguments, by verb. Unlisted verbs have none.
    pub numbers: &'static [(&'static str, &'static [Number])],
    /// The everyday names of its settings, for the sliders of a figure.
    pub aliases: &'static [Alias],
    /// The measured numbers that a figure's page can show by name.
    pub outputs: &'static [(&'static str, Output)],

    pub playground: Playground,
    pub pictures: Pictures,
    pub narration: Narration,
}

impl Entry {
    /// An entry with nothing of its own. Its catalog section has the system's id, and includes its broken rules.
    pub const fn new(
        id: &'static str,
        info: fn() -> &'static SystemInfo,
        open: fn(&Plan) -> Result<Box<dyn Run>, OpenError>,
    ) -> Entry {
        Entry {
            id,
            info,
            open,
            corrections: &[],
            records: &[],
            base: None,
            reuses: &[],
            rules: "",
            algorithm: Algorithm::NONE,
            says: &[],
            words: &[],
            runs_programs: false,
            program_facts: |_| None,
            file_design: None,
            keys_are_words: false,
            servers: |_| None,
            uses_setting: |_, _, _| true,
            listed_choice: |_| None,
            design_notices: |_, _| Vec::new(),
            mode: |_| None,
            note_needs: &[],
            side_of: |kind| kind.side,
            judged_by: |_| None,
            quorum_rules: &[],
            service: |_, _| None,
            shelf: Category { id, broken_rules: true },
            teaching_order: u8::MAX,
            other_categories: &[],
            unlisted: &[],
            harm_scenarios: &[],
            template: "",
            usual_verb: "",
            numbers: &[],
            aliases: &[],
            outputs: &[],
            playground: Playground::NONE,
            pictures: Pictures::NONE,
            narration: Narration::NONE,
        }
    }

    /// Panics if the entry names a scenario that is not among these ids. In a constant, that is a compile error.
    pub const fn check_scenarios(&self, ids: &[&str]) {
        assert!(self.template.is_empty() || is_listed(self.template, ids), "`template` names an unknown scenario");
        let mut index = 0;
        while index < self.unlisted.len() {
            assert!(is_listed(self.unlisted[index], ids), "`unlisted` names an unknown scenario");
            index += 1;
        }
        let mut index = 0;
        while index < self.other_categories.len() {
            assert!(is_listed(self.other_categories[index].0, ids), "`other_categories` names an unknown scenario");
            index += 1;
        }
        let mut index = 0;
        while index < self.harm_scenarios.len() {
            assert!(is_listed(self.harm_scenarios[index].1, ids), "`harm_scenarios` names an unknown scenario");
            index += 1;
        }
    }

    /// Panics if the entry names a verb that is not among these. In a constant, that is a compile error.
    pub const fn check_verbs(&self, verbs: &[&str]) {
        assert!(self.usual_verb.is_empty() || is_listed(self.usual_verb, verbs), "`usual_verb` names an unknown verb");
        let mut index = 0;
        while index < self.numbers.len() {
            assert!(is_listed(self.numbers[index].0, verbs), "`numbers` names an unknown verb");
            index += 1;
        }
    }

    /// Panics if a key event names a callout of this system that has no text, or follows one that no key event has. In a
    /// constant, that is a compile error. Another system's callout is named by a constant of that system.
    pub const fn check_key_events(&self) {
        let events = self.narration.key_events;
        let mut index = 0;
        while index < events.len() {
            let KeyEventKind { meaning, follows, .. } = events[index];
            assert!(self.has_text(meaning) || self.is_key_of_reused(meaning), "a key event names an unknown callout");
            let mut earlier = 0;
            while earlier < follows.len() {
                assert!(self.has_text(follows[earlier]), "a key event follows an unknown callout");
                earlier += 1;
            }
            index += 1;
        }
    }

    const fn has_text(&self, key: &str) -> bool {
        let mut index = 0;
        while index < self.words.len() && !is_same(self.words[index].0, key) {
            index += 1;
        }
        index < self.words.len()
    }

    const fn is_key_of_reused(&self, key: &str) -> bool {
        let mut end = 0;
        while end < key.len() && key.as_bytes()[end] != b'.' {
            end += 1;
        }
        let (system, _) = key.split_at(end);
        is_listed(system, self.reuses) || matches!(self.base, Some(base) if is_same(base, system))
    }

    /// The catalog section that lists one of its scenarios.
    pub fn category_of(&self, scenario: &str) -> Category {
        let other = self.other_categories.iter().find(|(id, _)| *id == scenario);
        other.map_or(self.shelf, |(_, id)| Category { id, ..self.shelf })
    }

    /// The ids of the systems whose cores run inside this one, its base first.
    pub fn reused(&self) -> impl Iterator<Item = &'static str> {
        self.base.into_iter().chain(self.reuses.iter().copied())
    }
}

/// What the reader can do in a system's own terms, beyond the faults and settings that all systems share.
#[derive(Debug)]
pub struct Playground {
    /// The controls that set up the run of `play.toml`.
    pub setup: Option<&'static Setup>,
    /// Whether it is offered before the other playgrounds.
    pub is_featured: bool,
    /// The starting point of an exam question, if this module has it.
    pub question: fn() -> Option<&'static Question>,
    /// A single run's state, and the system's choices for the board of faults.
    pub board: fn(&dyn Run, Lang) -> Option<BoardSpec<'_>>,
    /// Lists of switches, in the order of the toolbar.
    pub boards: &'static [Board],
    /// The faults at the cursor that only the system can name.
    pub faults: fn(&dyn Run, Lang) -> Vec<Fault>,
    /// The commands at the cursor, in the order of the toolbar. Every view offers them.
    pub commands: fn(&dyn Run, Lang) -> Vec<CommandGroup>,
    /// The plan that a command's action needs if the run's own plan cannot serve, such as one with a further node. The page then
    /// replays the run with that plan, and takes the same command there.
    pub plan_for_command: fn(&Plan, &Action) -> Option<Plan>,
    /// Reverses what `plan_for_command` did to a plan for these actions.
    pub remove_added_servers: fn(&mut Plan, &[&Action]),
    /// The request form's values for a verb at the cursor.
    pub prefill: fn(&dyn Run, &str) -> Prefill,
    /// The settings with named values that the page offers beside the name of a run with this plan.
    pub featured_settings: fn(&Plan) -> &'static [&'static str],
    /// Whether the toolbar offers to deliver every message by hand.
    pub delivers_by_hand: bool,
}

impl Playground {
    pub const NONE: Playground = Playground {
        setup: None,
        is_featured: false,
        question: || None,
        board: |_, _| None,
        boards: &[],
        faults: |_, _| Vec::new(),
        commands: |_, _| Vec::new(),
        plan_for_command: |_, _| None,
        remove_added_servers: |_, _| {},
        prefill: |_, _| Prefill::default(),
        featured_settings: |_| &[],
        delivers_by_hand: false,
    };
}

/// A system's own views, and its additions to the shared ones.
#[derive(Debug)]
pub struct Pictures {
    /// Its views besides the cluster and space-time views, which every system has.
    pub views: &'static [View],
    /// Its views that can also draw a pair's other run, each with the id of that run's system.
    pub lent_views: &'static [(&'static str, View)],
    /// The painter that replaces the shared cluster view on this stage.
    pub cluster: fn(&ViewInput<'_>) -> Option<DrawCluster>,
    /// The strip that a playground shows below the shared cluster view, if this stage has room. One that is narrower than the stage
    /// stands at its right instead.
    pub below_ring: fn(&ViewInput<'_>) -> Option<Scene>,
    /// The groups of its nodes, and which nodes talk. By default all servers are peers.
    pub topology: fn(&dyn Run) -> Option<Topology>,
    /// The logs and majorities for the shared cluster view.
    pub majorities: fn(&dyn Run, Past<'_>) -> Option<Majorities>,
    /// The logs for a grid of this many columns beside the ring.
    pub live_logs: fn(&ViewInput<'_>, &[NodeView], Columns) -> Option<LiveLogs>,
    /// The ends of these servers' logs.
    pub log_ends: fn(&dyn Run, &[NodeId]) -> Vec<LogEnd>,
    /// The rows of its scrolling table, if it has one other than the log view.
    pub table_rows: fn(&ViewInput<'_>) -> Option<TableRows>,
    /// Its phases and curve on the time bar, from the start of the run up to its present.
    pub overlay: fn(&dyn Run, Lang) -> Option<Overlay>,
}

/// The visible rows of a table, and the number of all its rows.
type TableRows = (Range<usize>, usize);

impl Pictures {
    pub const NONE: Pictures = Pictures {
        views: &[],
        lent_views: &[],
        cluster: |_| None,
        below_ring: |_| None,
        topology: |_| None,
        majorities: |_, _| None,
        live_logs: |_, _, _| None,
        log_ends: |_, _| Vec::new(),
        table_rows: |_| None,
        overlay: |_, _| None,
    };

    /// Whether this is the id of one of its [advanced](Tab::Advanced) views.
    pub fn is_advanced(&self, id: &str) -> bool {
        self.views.iter().any(|view| view.id == id && view.tab == Tab::Advanced)
    }
}

/// What a system tells beyond the sentences of its notes.
#[derive(Debug)]
pub struct Narration {
    /// The kinds of events at which its playground slows down.
    pub key_events: &'static [KeyEventKind],
    /// The notes on a step whose words depend on the run, which has executed that step.
    pub explanations: fn(&dyn Run, &Event, Lang) -> Vec<Explanation>,
    /// The values that a playground's caption adds to a note; `None` unless the run has executed the step and still knows them.
    pub caption_facts: fn(&dyn Run, &Event, &Note, Lang) -> Option<CaptionFacts>,
    /// The rule that decided what a note says, where the run's settings choose it. By default it is that of the note's kind.
    pub rule_of: fn(&dyn Run, &Event, &Note) -> Option<&'static str>,
    /// What a reader can work out from an event and its notes, but no node does, such as the order of two timestamps. The lines of
    /// the algorithm show these notes like decisions. The run has just executed the event, without its checkers and journals.
    pub observations: fn(&dyn Run, &Event, &[Note]) -> Vec<Note>,
    /// The ids of the lines that an event's caption is about, if its notes do not tell. One of them is lit before the others.
    pub told_lines: fn(&dyn Run, &Event) -> &'static [&'static str],
    /// The words for a request that injects or ends a fault. The suffix of their key is `.title`, `.you` or empty, as for any action.
    pub request_words: fn(&Operation, Lang, &str) -> Option<String>,
    /// Its own account of a run's requests.
    pub summary: fn(&dyn Run, Lang) -> Option<Summary>,
    /// The notes that report a failure whose reason is in the earlier notes of the same event.
    pub failures: &'static [&'static NoteKind],
    /// Whether a note with this key gets a line even if another note gives its step the main sentence.
    pub is_always_told: fn(&str) -> bool,
    /// The notes that say, on an action or a client's command, that the node does not carry it out.
    pub refusals: &'static [&'static NoteKind],
}

/// The key, level and sentence of a further note on an event.
type Explanation = (&'static str, Level, String);

impl Narration {
    pub const NONE: Narration = Narration {
        key_events: &[],
        explanations: |_, _, _| Vec::new(),
        caption_facts: |_, _, _, _| None,
        rule_of: |_, _, note| note.kind.rule,
        observations: |_, _, _| Vec::new(),
        told_lines: |_, _| &[],
        request_words: |_, _, _| None,
        summary: |_, _| None,
        failures: &[],
        is_always_told: |_| false,
        refusals: &[],
    };
}

/// The results of a run whose history does not tell them.
pub struct Summary {
    /// The sentence on all requests.
    pub requests: String,
    /// Whether the operations of the history are further requests, which that sentence omits.
    pub omits_operations: bool,
    /// Sentences on parts of the requests.
    pub details: Vec<String>,
}

/// A section of the catalog, with a title key such as `category.agree`. Systems may share one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Category {
    /// The id used in URLs.
    pub id: &'static str,
    /// Whether the section has scenarios with broken rules. The catalog lists them in either case.
    pub broken_rules: bool,
}

/// The section about nodes that lie. Systems that do not depend on each other have scenarios in it.
pub const BYZANTINE_CATEGORY: Category = Category { id: "byzantine", broken_rules: true };

/// A numeric argument of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Number {
    /// Key of its label.
    pub key: &'static str,
    /// The initial value.
    pub usual: DefaultValue,
}

/// The default value of a numeric argument in the request form.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum DefaultValue {
    /// A value that no request has written yet.
    New,
    /// The last value sent from the form.
    Last,
    /// A fixed value.
    #[serde(untagged)]
    Is(u32),
}

/// A value to write.
pub const VALUE: Number = Number { key: "ask.value", usual: DefaultValue::New };
