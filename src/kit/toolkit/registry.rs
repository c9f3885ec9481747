//! The only way from the lab to a system's code and data. A small module of the page links only some systems.

use super::given::Question;
use super::programs::ProgramFacts;
use super::service::Service;
use super::topology::Topology;
use super::{Axis, Entry, Narration, Pictures, Playground};
use netsplit_base::linked::{self, Linked};
use netsplit_base::{Note, NoteKind, RunSide, Side};
use netsplit_contract::run::Run;
use netsplit_contract::violation::Judged;
use netsplit_sim::plan::Plan;
use netsplit_sim::trace::Event;
use netsplit_words::{CaptionFacts, Lang};
use std::sync::LazyLock;

/// A system with all that belongs to it.
#[derive(Debug)]
pub struct Package {
    pub entry: &'static Entry,
    /// Its scenarios, as its build script encoded them.
    pub scenarios: &'static [u8],
    /// Its free play and its playground, in the same form.
    pub free_play: &'static [u8],
}

impl Linked for Package {}

/// The ids of all systems, linked or not. A small module of the page lacks this row.
pub struct SystemIds(pub &'static [&'static str]);

impl Linked for SystemIds {}

/// A system's file `cards.txt`.
pub struct Cards(pub &'static str);

impl Linked for Cards {}

/// Declares a system's rows of the linked table, from its `ENTRY`, its `words.rs`, and the files that its build script has gathered.
/// An entry that names an unknown scenario or callout does not compile.
#[macro_export]
macro_rules! rows {
    () => {
        pub mod rows {
            use netsplit_words::{index::Texts, lang::Translations};
            use $crate::registry::{Cards, Package};

            mod files {
                include!(concat!(env!("OUT_DIR"), "/files.rs"));
            }

            const _: () = super::ENTRY.check_scenarios(files::SCENARIO_IDS);
            const _: () = super::ENTRY.check_key_events();

            pub static PACKAGE: Package =
                Package { entry: &super::ENTRY, scenarios: files::SCENARIOS, free_play: files::FREE_PLAY };
            pub static ENGLISH: Texts = Texts(super::words::TEXTS);
            pub static TRANSLATIONS: Translations = Translations(files::TRANSLATIONS);
            pub static CARDS: Cards = Cards(files::CARDS);
            /// The lesson that `netsplit new` prints; may be empty.
            pub static TEMPLATE: &str = files::TEMPLATE;
        }
    };
}

/// The systems of this program or module.
pub fn linked() -> &'static [&'static Package] {
    static PACKAGES: LazyLock<Vec<&Package>> = LazyLock::new(|| linked::all().collect());
    &PACKAGES
}

/// The entries of the linked systems.
pub fn entries() -> impl Iterator<Item = &'static Entry> {
    linked().iter().map(|package| package.entry)
}

/// The entry of a linked system, or of a [guest](super::guest).
pub fn entry(system: &str) -> Option<&'static Entry> {
    let if_named = |package: &'static Package| (package.entry.id == system).then_some(package.entry);
    linked().iter().copied().find_map(if_named).or_else(|| linked::find_added(if_named))
}

/// The ids of the built-in systems, as far as this program knows them.
pub fn known_ids() -> Vec<&'static str> {
    match linked::all::<SystemIds>().next() {
        Some(SystemIds(ids)) => ids.to_vec(),
        None => entries().map(|entry| entry.id).collect(),
    }
}

/// Whether a system is not linked into this program, although it exists. A small module cannot tell, and takes any name on trust.
pub fn is_left_out(system: &str) -> bool {
    entry(system).is_none() && linked::all::<SystemIds>().all(|SystemIds(ids)| ids.contains(&system))
}

pub fn playground_of(system: &str) -> &'static Playground {
    entry(system).map_or(&Playground::NONE, |entry| &entry.playground)
}

pub fn pictures_of(run: &dyn Run) -> &'static Pictures {
    entry(run.info().id).map_or(&Pictures::NONE, |entry| &entry.pictures)
}

pub fn narration_of(run: &dyn Run) -> &'static Narration {
    entry(run.info().id).map_or(&Narration::NONE, |entry| &entry.narration)
}

pub fn question(system: &str) -> Option<&'static Question> {
    (playground_of(system).question)()
}

/// The nodes at which a note can occur in a system.
pub fn side_of(system: &str, kind: &NoteKind) -> Side {
    entry(system).map_or(kind.side, |entry| (entry.side_of)(kind))
}

/// The events that the check of a system's property judges; `None` if it judges every run.
pub fn judged_by(system: &str, property: &str) -> Option<Judged> {
    (entry(system)?.judged_by)(property)
}

/// The groups of a single run's nodes, and which nodes talk.
pub fn topology_of(run: &dyn Run) -> Topology {
    (pictures_of(run).topology)(run).unwrap_or_else(|| Topology::peers(run.cluster()))
}

pub fn program_facts(run: &dyn Run) -> Option<&dyn ProgramFacts> {
    (entry(run.info().id)?.program_facts)(run)
}

pub fn service_at(run: &dyn Run, at_us: u64) -> Option<Service> {
    (entry(run.info().id)?.service)(run, at_us)
}

pub fn design_notices(plan: &Plan, lang: Lang) -> Vec<(String, String)> {
    entry(&plan.system).map_or_else(Vec::new, |entry| (entry.design_notices)(plan, lang))
}

pub fn caption_facts(run: &dyn Run, step: &Event, note: &Note, lang: Lang) -> Option<CaptionFacts> {
    // A run does not know that it is in a pair, so its journal always has the ids of a first run.
    let step = Event { id: step.id.in_run(RunSide::First), ..*step };
    (narration_of(run).caption_facts)(run, &step, note, lang)
}

// Systems that reuse a core share its notes and names, so the questions below go to all systems.

pub fn is_always_told(key: &str) -> bool {
    entries().any(|entry| (entry.narration.is_always_told)(key))
}

pub fn is_failure(key: &str) -> bool {
    entries().any(|entry| entry.narration.failures.iter().any(|kind| kind.key == key))
}

pub fn is_refusal(key: &str) -> bool {
    entries().any(|entry| entry.narration.refusals.iter().any(|kind| kind.key == key))
}

pub fn is_close_up(view: &str) -> bool {
    entries().any(|entry| entry.pictures.views.iter().any(|own| own.axis == Axis::CloseUp && own.id == view))
}

/// A setting's value as its list of choices spells it. Any other word stays as it is.
pub fn listed_choice(word: &str) -> &str {
    entries().find_map(|entry| (entry.listed_choice)(word)).unwrap_or(word)
}
