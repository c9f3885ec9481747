//! The Lab handle: arguments in, rows out.

use super::answers::{Fallible, answer, row};
use super::arguments::{Arguments, is_absent};
use super::entropy;
use super::lab_files::OwnLesson;
use super::lab_lesson::{no_steps, perform_steps};
use super::lab_source::{KEYS, KEYS_OF_LINK, overridden, refuse_other_keys};
use super::panic::{self, PanicContext};
use super::tools::unpack_link;
use js_sys::Promise;
use netsplit_contract::program::unchangeable;
use netsplit_contract::validate::MAX_NODES;
use netsplit_lab::board::controls::SystemControls;
use netsplit_lab::call_rows::RunWithLesson;
use netsplit_lab::inspect::settings::RunSettings;
use netsplit_lab::inspect::system::SystemGuide;
use netsplit_lab::playback::{self, Playback, stated_origin};
use netsplit_lab::requests::form::RequestForms;
use netsplit_scenario::{Compiled, Lesson, OriginKind, free_play, library};
use netsplit_share::Link;
use netsplit_share::Origin;
use netsplit_share::link::Attachments;
use netsplit_shared_views::problem::Problem;
use netsplit_shared_views::rows::{self, ScenarioText};
use netsplit_sim::plan::{Cluster, Plan};
use netsplit_sim::resize::resized;
use netsplit_timeline::{self as timeline, Session};
use netsplit_toolkit as toolkit;
use netsplit_toolkit::given::Question;
use netsplit_words as words;
use netsplit_words::Lang;
use serde::Serialize;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// The built-in scenarios, in the order to be offered.
#[cfg(feature = "tools")]
#[wasm_bindgen(unchecked_return_type = "ScenarioCard[]")]
pub fn scenarios(#[wasm_bindgen(unchecked_optional_param_type = "Lang")] lang: JsValue) -> JsValue {
    let lang = Arguments { lang: Lang::En }.lang(&lang, "lang").unwrap_or_default();
    row(&rows::cards(lang))
}

/// The course: a short tour, the tracks with their lessons and challenges, and the playgrounds.
#[cfg(feature = "tools")]
#[wasm_bindgen(unchecked_return_type = "Course")]
pub fn course(#[wasm_bindgen(unchecked_optional_param_type = "Lang")] lang: JsValue) -> JsValue {
    let lang = Arguments { lang: Lang::En }.lang(&lang, "lang").unwrap_or_default();
    row(&rows::course(lang))
}

/// Adds a language to every lab, given the `lab` part of `data/words/<code>.json`. Until then its texts are in English.
#[wasm_bindgen(js_name = addLanguage, unchecked_return_type = "Result<null>")]
pub fn add_language(
    #[wasm_bindgen(unchecked_param_type = "Lang")] lang: JsValue,
    #[wasm_bindgen(unchecked_param_type = "Record<string, string>")] texts: JsValue,
) -> JsValue {
    let english = Arguments { lang: Lang::En };
    answer(english.lang(&lang, "lang").and_then(|lang| {
        words::learn(lang, english.data(&texts, "texts")?);
        Ok(JsValue::NULL)
    }))
}

/// A fresh seed as a string of digits, the only source of true randomness. Show it to the user: it identifies the run.
#[wasm_bindgen(js_name = freshSeed)]
pub fn fresh_seed() -> String {
    entropy::fresh_seed().unwrap_or_default().to_string()
}

/// A laboratory: one run with its past and its forks.
///
/// Each call returns `{ok: true, value}` or `{ok: false, error}`, and changes nothing on error. Reads return empty values after
/// the lab is freed or has panicked.
#[wasm_bindgen]
pub struct Lab {
    pub(super) opened: Rc<RefCell<Option<OpenLab>>>,
}

/// What a handle that was not freed holds.
pub(super) struct OpenLab {
    pub(super) playback: Playback,
    pub(super) lesson: Option<Lesson>,
    /// The source of `lesson`, unless that is built in.
    pub(super) own: Option<Rc<OwnLesson>>,
    pub(super) panic_context: Rc<PanicContext>,
}

#[wasm_bindgen]
impl Lab {
    /// Opens a built-in scenario or a plan, either from `plan()` or your own. Given both, it runs the plan with the scenario's
    /// texts and steps. It also opens a link from `link()` at the link's cursor; a long replay continues in `tick`, and `arrive`
    /// waits for it. Given only a system, it opens an empty cluster. If the system derives the number of servers from a plan's
    /// settings and design, the plan gets that number. With `steps: true`, the run includes the actions of the lesson's steps.
    /// With `free_play: true`, a system opens as in the page, with a few requests to watch. `settings`, `mutants`, `servers` and
    /// `clients` change the plan. An unknown key is an error.
    #[wasm_bindgen(unchecked_return_type = "Result<Lab>")]
    pub fn open(
        #[wasm_bindgen(unchecked_param_type = "LabSource")] source: JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "LabOptions")] options: JsValue,
    ) -> JsValue {
        answer(Lab::open_source(&source, &options).map(JsValue::from))
    }

    fn open_source(source: &JsValue, options: &JsValue) -> Fallible<Lab> {
        let english = Arguments { lang: Lang::En };
        if panic::stopped() {
            return Err(english.problem("stopped", "", &[]));
        }
        let code = english.property(options, "lang", "options")?;
        let lang = english.lang(&code, "options.lang")?;
        let read = Arguments { lang };
        let performs_steps = read.flag_or_not(&read.property(source, "steps", "source")?, "source.steps")?;
        let link = read.property(source, "link", "source")?;
        if !is_absent(&link) {
            if performs_steps {
                return Err(no_steps(read));
            }
            let packed = read.bytes(&link, "source.link")?;
            let (link, Attachments { lesson, engine, origin }) = unpack_link(&packed, "source.link")?;
            refuse_other_keys(read, source, &KEYS_OF_LINK)?;
            let own = lesson.map(|text| OwnLesson::read(text, "source.link")).transpose()?;
            let opened = OpenLab::open_link(read, link, own, &origin.clone().unwrap_or_default())?;
            return Ok(opened.made_with(engine.as_deref(), origin));
        }
        let id = read.text_or_none(&read.property(source, "scenario", "source")?, "source.scenario")?;
        let plan = read.property(source, "plan", "source")?;
        let seed = read.property(source, "seed", "source")?;
        let (plan, attached) = if is_absent(&plan) { None } else { Some(read.run(&plan, "source.plan")?) }.unzip();
        let Attachments { lesson: text, engine, origin } = attached.unwrap_or_default();
        let own = text.filter(|_| id.is_none()).map(|text| OwnLesson::read(text, "source.plan")).transpose()?;
        let (start, lesson, kind) = match (plan, id) {
            (None, None) => {
                let (plan, kind) = plan_of_system(read, source)?;
                (plan, None, kind)
            }
            (None, Some(id)) => {
                let compiled = built_in(read, &id)?;
                (compiled.plan.clone(), Some(compiled), OriginKind::Plain)
            }
            (Some(plan), id) => {
                let lesson = lesson_for(read, id.as_deref(), own.as_deref())?;
                let plan = toolkit::sized(plan);
                let kind = origin.clone().unwrap_or_default().kind(&plan, lesson.as_ref());
                (plan, lesson, kind)
            }
        };
        let seed = if is_absent(&seed) { start.seed } else { read.seed(&seed, "source.seed")? };
        refuse_other_keys(read, source, &KEYS)?;
        let plan = overridden(read, source, Plan { seed, ..start.clone() })?;
        let kind = if plan == start { kind } else { kind.after_change(&plan, lesson.as_ref()) };
        let plan = if performs_steps { perform_steps(read, plan, lesson.as_ref(), &kind)? } else { plan };
        OpenLab::open(lang, plan, lesson, own, kind).map(|opened| opened.made_with(engine.as_deref(), origin))
    }

    /// Frees the lab's memory. Later calls return the error `freed`.
    pub fn free(&self) {
        if let Ok(mut opened) = self.opened.try_borrow_mut() {
            *opened = None;
        }
    }
}

impl From<OpenLab> for Lab {
    fn from(opened: OpenLab) -> Lab {
        Lab { opened: Rc::new(RefCell::new(Some(opened))) }
    }
}

/// A system's empty cluster, or its free play.
fn plan_of_system(read: Arguments, source: &JsValue) -> Fallible<(Plan, OriginKind)> {
    let system = read.property(source, "system", "source")?;
    let choices: Vec<_> = toolkit::entries().map(|entry| (entry.id, entry.id)).collect();
    let system = (!is_absent(&system)).then(|| read.choice(&system, "source.system", &choices)).transpose()?;
    let is_free_play = read.flag_or_not(&read.property(source, "free_play", "source")?, "source.free_play")?;
    let bad_source = || read.problem("bad-source", "source", &[]);
    let system = system.ok_or_else(bad_source)?;
    if !is_free_play {
        return Ok((library::empty_cluster(system).ok_or_else(bad_source)?, OriginKind::of_empty_cluster(system)));
    }
    let free_play = free_play::of_system(system).next().ok_or_else(bad_source)?;
    Ok((free_play.scenario.plan.clone(), OriginKind::FreePlay(Box::new(free_play))))
}

/// The run's own scenario, or the built-in one with this id.
pub(super) fn lesson_for(read: Arguments, id: Option<&str>, own: Option<&OwnLesson>) -> Fallible<Option<Compiled>> {
    match own {
        Some(own) => Ok(Some(own.compiled.clone())),
        None => id.map(|id| built_in(read, id)).transpose(),
    }
}

fn built_in(read: Arguments, id: &str) -> Fallible<Compiled> {
    let unknown = || read.problem("unknown-scenario", "source.scenario", &[("scenario", id)]);
    library::compiled(id).ok_or_else(unknown)?.map_err(|wrong| match wrong.first() {
        Some(wrong) => Problem::of_text("bad-scenario", "source.scenario", wrong),
        None => unknown(),
    })
}

impl OpenLab {
    fn open_link(read: Arguments, link: Link, own: Option<Rc<OwnLesson>>, origin: &Origin) -> Fallible<OpenLab> {
        let lesson = lesson_for(read, link.scenario.as_deref(), own.as_deref())?;
        let lesson = lesson.filter(|lesson| own.is_some() || origin.keeps_lesson(lesson, &link.plan));
        let kind = origin.kind(&link.plan, lesson.as_ref());
        let mut opened = OpenLab::open_at(read.lang, link.plan.clone(), lesson, own, kind, 0)?;
        opened.playback.follow(&link);
        opened.playback.start_job();
        opened.remember_moment();
        Ok(opened)
    }

    pub(super) fn open(
        lang: Lang,
        plan: Plan,
        scenario: Option<Compiled>,
        own: Option<Rc<OwnLesson>>,
        origin: OriginKind,
    ) -> Fallible<OpenLab> {
        let start_us = match &scenario {
            Some(scenario) => scenario.lesson.start_us,
            None => Question::of(&plan).map_or(0, |question| (question.start_us)(&plan)),
        };
        OpenLab::open_at(lang, plan, scenario, own, origin, start_us)
    }

    pub(super) fn open_at(
        lang: Lang,
        plan: Plan,
        scenario: Option<Compiled>,
        own: Option<Rc<OwnLesson>>,
        origin: OriginKind,
        start_us: u64,
    ) -> Fallible<OpenLab> {
        let scenario = scenario.map(|scenario| scenario.for_run(&plan, &origin));
        let lesson = scenario.clone().map(|scenario| scenario.lesson_of(&plan));
        let session =
            Session::open(plan, timeline::Config::default(), toolkit::open).map_err(|error| Problem::of_plan(lang, error))?;
        let mut playback = playback::open(session, lang, scenario, origin);
        if start_us > 0 {
            playback.seek_time(start_us);
            playback.start_job();
        }
        Ok(OpenLab::new(playback, lesson, own))
    }

    pub(super) fn new(playback: Playback, lesson: Option<Lesson>, own: Option<Rc<OwnLesson>>) -> OpenLab {
        let seed = playback.run().session().plan().seed.to_string();
        let scenario = lesson.as_ref().map(|lesson| lesson.id.clone()).unwrap_or_default();
        let opened =
            OpenLab { playback, lesson, own, panic_context: Rc::new(PanicContext { scenario, seed, ..PanicContext::default() }) };
        opened.remember_plan();
        opened.remember_moment();
        opened
    }

    /// The handle of a run whose link or file names this engine and origin.
    fn made_with(mut self, engine: Option<&str>, origin: Option<Origin>) -> Lab {
        self.playback.run_mut().set_origin(origin);
        self.playback.run_mut().set_original_engine(engine);
        self.into()
    }

    /// Saves the plan for the panic report. Call it after every change to the interventions.
    pub(super) fn remember_plan(&self) {
        self.panic_context.plan.replace(row(&self.saved(self.playback.run().session().plan())));
    }

    /// The packed link to the cursor.
    pub(super) fn link(&mut self) -> Fallible<JsValue> {
        let scenario = self.built_in_id().map(str::to_owned);
        let link = self.playback.link(scenario.as_deref());
        packed(&link, self)
    }

    /// The same on the compared branch; null if there is none or it does not fit.
    pub(super) fn link_there(&mut self) -> JsValue {
        let scenario = self.built_in_id().map(str::to_owned);
        let link = self.playback.comparison().on_other(|lab| lab.link(scenario.as_deref()));
        link.and_then(|link| packed(&link, self).ok()).unwrap_or(JsValue::NULL)
    }

    fn remember_moment(&self) {
        let cursor = self.playback.run().session().cursor();
        self.panic_context.event.set(cursor.position);
        self.panic_context.at_us.set(cursor.moment.at_us);
    }

    pub(super) fn read(&self) -> Arguments {
        Arguments { lang: self.playback.run().row_context().lang }
    }

    /// Fails for a recording, which has only one timeline.
    pub(super) fn check_can_branch(&self) -> Fallible<()> {
        if self.playback.run().is_recording() { Err(Problem::of_plan(self.read().lang, unchangeable())) } else { Ok(()) }
    }

    pub(super) fn problem(&self, error: &timeline::Error) -> Problem {
        self.playback.run().problem(error)
    }
}

impl Lab {
    /// Does something with the lab, unless it was freed, has stopped, or is at work right now (a callback that calls back).
    pub(super) fn with<T>(&self, work: impl FnOnce(&mut OpenLab, Arguments) -> Fallible<T>) -> Fallible<T> {
        with(&self.opened, work)
    }

    /// Reads from the lab, or returns `empty` if the lab is unavailable.
    pub(super) fn get<T: Serialize>(&self, empty: JsValue, read: impl FnOnce(&mut OpenLab) -> T) -> JsValue {
        self.with(|opened, _| Ok(row(&read(opened)))).unwrap_or(empty)
    }
}

pub(super) fn with<T>(
    opened: &RefCell<Option<OpenLab>>,
    work: impl FnOnce(&mut OpenLab, Arguments) -> Fallible<T>,
) -> Fallible<T> {
    let english = Arguments { lang: Lang::En };
    if panic::stopped() {
        return Err(english.problem("stopped", "", &[]));
    }
    let Ok(mut opened) = opened.try_borrow_mut() else { return Err(english.problem("busy", "", &[])) };
    let Some(opened) = opened.as_mut() else { return Err(english.problem("freed", "", &[])) };
    panic::working(&opened.panic_context);
    let read = opened.read();
    let result = work(opened, read);
    opened.remember_moment();
    result
}

/// A link's bytes, as JavaScript has them.
fn packed(link: &Link, opened: &OpenLab) -> Fallible<JsValue> {
    let run = opened.playback.run();
    let attached = Attachments {
        lesson: opened.own_text().map(str::to_owned),
        engine: run.user_program().engine_version(),
        origin: Some(stated_origin(run, &link.plan)),
    };
    let packed = link.pack_all(attached).map_err(|error| Problem::of_link("link", &error))?;
    Ok(js_sys::Uint8Array::from(packed.as_slice()).into())
}

pub(super) fn empty_list() -> JsValue {
    js_sys::Array::new().into()
}

#[wasm_bindgen]
impl Lab {
    /// The scenario's texts; null if a bare plan was opened.
    #[wasm_bindgen(unchecked_return_type = "ScenarioText | null")]
    pub fn scenario(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| opened.lesson.as_ref().map(|lesson| ScenarioText::new(opened.read().lang, lesson)))
    }

    /// The code that the servers run; null if the system takes none.
    #[wasm_bindgen(unchecked_return_type = "ProgramRow | null")]
    pub fn program(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| opened.playback.run().user_program().row())
    }

    /// Switches to a language that was added with `addLanguage`.
    #[wasm_bindgen(js_name = setLanguage, unchecked_return_type = "Result<null>")]
    pub fn set_language(&self, #[wasm_bindgen(unchecked_param_type = "Lang")] lang: JsValue) -> JsValue {
        answer(self.with(|opened, read| {
            opened.playback.run_mut().set_lang(read.lang(&lang, "lang")?);
            Ok(JsValue::NULL)
        }))
    }

    /// The static description of the system.
    #[wasm_bindgen(unchecked_return_type = "SystemText")]
    pub fn system(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| SystemGuide::of(opened.playback.run()).description())
    }

    /// The legends of the system's views, and its glossary.
    #[wasm_bindgen(unchecked_return_type = "HelpText")]
    pub fn help(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| SystemGuide::of(opened.playback.run()).help())
    }

    /// The operations that clients support in this run, with their arguments.
    #[wasm_bindgen(unchecked_return_type = "Ask[]")]
    pub fn asks(&self) -> JsValue {
        self.get(empty_list(), |opened| RequestForms::of(opened.playback.run()).asks())
    }

    /// The names of the servers that an operation accepts as its key.
    #[wasm_bindgen(js_name = serversFor, unchecked_return_type = "string[]")]
    pub fn servers_for(&self, #[wasm_bindgen(unchecked_param_type = "string")] verb: JsValue) -> JsValue {
        self.get(empty_list(), |opened| {
            RequestForms::of(opened.playback.run()).servers_for(&verb.as_string().unwrap_or_default())
        })
    }

    /// The request form's contents for an operation; null if the clients do not accept it.
    #[wasm_bindgen(js_name = formFor, unchecked_return_type = "RequestForm | null")]
    pub fn form_for(&self, #[wasm_bindgen(unchecked_param_type = "string")] verb: JsValue) -> JsValue {
        self.get(JsValue::NULL, |opened| RequestForms::of(opened.playback.run()).form_for(&verb.as_string().unwrap_or_default()))
    }

    /// What stands between a client and a server that its request names; null if they are not a client and a server.
    #[wasm_bindgen(unchecked_return_type = "Route | null")]
    pub fn route(
        &self,
        #[wasm_bindgen(unchecked_param_type = "number")] client: JsValue,
        #[wasm_bindgen(unchecked_param_type = "number")] server: JsValue,
    ) -> JsValue {
        let node =
            |value: &JsValue| value.as_f64().filter(|n| f64::from(*n as u16) == *n).map(|n| netsplit_base::NodeId(n as u16));
        self.get(JsValue::NULL, |opened| RequestForms::of(opened.playback.run()).route(node(&client)?, node(&server)?))
    }

    /// The system's lists of switches.
    #[wasm_bindgen(unchecked_return_type = "Board[]")]
    pub fn boards(&self) -> JsValue {
        self.get(empty_list(), |opened| SystemControls::of(opened.playback.run()).boards())
    }

    /// The switches of a board at the cursor; none for an unknown id.
    #[wasm_bindgen(unchecked_return_type = "SwitchGroup[]")]
    pub fn switches(&self, #[wasm_bindgen(unchecked_param_type = "string")] board: JsValue) -> JsValue {
        self.get(empty_list(), |opened| {
            SystemControls::of(opened.playback.run()).switches(&board.as_string().unwrap_or_default())
        })
    }

    /// The system's commands at the cursor, in groups.
    #[wasm_bindgen(unchecked_return_type = "CommandGroup[]")]
    pub fn commands(&self) -> JsValue {
        self.get(empty_list(), |opened| SystemControls::of(opened.playback.run()).commands())
    }

    /// The plan that a command's action needs, such as one with a further node; null if the run's own plan serves.
    #[wasm_bindgen(js_name = planForCommand, unchecked_return_type = "object | null")]
    pub fn plan_for_command(&self, #[wasm_bindgen(unchecked_param_type = "Action")] action: JsValue) -> JsValue {
        let plan = self.with(|opened, read| {
            let plan = SystemControls::of(opened.playback.run()).plan_for_command(&read.data(&action, "action")?);
            Ok(plan.map_or(JsValue::NULL, |plan| row(&opened.saved(plan))))
        });
        plan.unwrap_or(JsValue::NULL)
    }

    /// The least and the greatest number of servers that the system allows with the run's settings.
    #[wasm_bindgen(js_name = serverRange, unchecked_return_type = "number[]")]
    pub fn server_range(&self) -> JsValue {
        self.get(empty_list(), |opened| RunSettings::of(opened.playback.run()).server_range().to_vec())
    }

    /// For each node, the names of the settings that it can override.
    #[wasm_bindgen(js_name = nodeSettings, unchecked_return_type = "string[][]")]
    pub fn node_settings(&self) -> JsValue {
        self.get(empty_list(), |opened| RunSettings::of(opened.playback.run()).node_settings())
    }

    /// The settings, broken rules and faults that have no effect. In a pair: in the focused run, or with `both` in all that have them.
    /// `both` also plays a copy of the run, and adds the actions and requests that it skips.
    #[wasm_bindgen(unchecked_return_type = "NoticeRow[]")]
    pub fn notices(&self, #[wasm_bindgen(unchecked_optional_param_type = "boolean")] both: JsValue) -> JsValue {
        self.get(empty_list(), |opened| match both.is_truthy() {
            true => RunSettings::of(opened.playback.run()).all_notices(),
            false => RunSettings::of(opened.playback.run()).notices(),
        })
    }

    /// The system's breakable rules, settings and properties.
    #[wasm_bindgen(unchecked_return_type = "RulesText")]
    pub fn rules(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| SystemGuide::of(opened.playback.run()).rules())
    }

    /// This run's plan for a different number of servers and clients; null if the numbers are invalid. A number of servers that
    /// follows from the settings and the design stays.
    #[wasm_bindgen(js_name = planFor, unchecked_return_type = "object | null")]
    pub fn plan_for(
        &self,
        #[wasm_bindgen(unchecked_param_type = "number")] servers: JsValue,
        #[wasm_bindgen(unchecked_param_type = "number")] clients: JsValue,
    ) -> JsValue {
        let plan = self.with(|opened, read| {
            let [servers, clients] =
                [("servers", &servers), ("clients", &clients)].map(|(name, n)| read.whole(n, name, MAX_NODES as u64));
            let plan = opened.playback.run().session().plan();
            let cluster =
                Cluster { servers: toolkit::size::servers_for(&plan).unwrap_or(servers? as u16), clients: clients? as u16 };
            Ok(row(&opened.saved(resized(&plan, cluster))))
        });
        plan.unwrap_or(JsValue::NULL)
    }

    /// The seed, as digits.
    pub fn seed(&self) -> String {
        self.with(|opened, _| Ok(opened.panic_context.seed.clone())).unwrap_or_default()
    }

    /// Fingerprint of all events before the cursor: 32 hexadecimal digits.
    pub fn fingerprint(&self) -> String {
        self.with(|opened, _| Ok(opened.playback.run().session().fingerprint().to_string())).unwrap_or_default()
    }

    /// The whole input of the run, including your actions on this branch. `open({plan})` reproduces the run, even in later
    /// versions, because `behaviour` records the version of the rules. A plan without that field uses the rules of the first
    /// release; `behaviour: "latest"` selects the current ones. A lesson from a file is included as `lesson`.
    #[wasm_bindgen(unchecked_return_type = "object")]
    pub fn plan(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| opened.saved(opened.playback.run().session().plan()))
    }

    /// Like `plan()`, for a file. Its `origin` also states what the run is, so change the result of `plan()` instead of this one.
    #[wasm_bindgen(js_name = savedRun, unchecked_return_type = "object")]
    pub fn saved_run(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| {
            let plan = opened.playback.run().session().plan();
            RunWithLesson { origin: Some(stated_origin(opened.playback.run(), &plan)), ..opened.saved(plan) }
        })
    }

    /// The `origin` for a changed plan of this run, which states what the new run is; null if the plan cannot be read.
    #[wasm_bindgen(js_name = originOfChanged, unchecked_return_type = "Origin | null")]
    pub fn origin_of_changed(&self, #[wasm_bindgen(unchecked_param_type = "object")] plan: JsValue) -> JsValue {
        let stated = self.with(|opened, read| {
            let (plan, Attachments { origin, .. }) = read.run(&plan, "plan")?;
            let lesson = lesson_for(read, opened.built_in_id(), opened.own.as_deref())?;
            let before = opened.playback.run().origin_kind();
            Ok(row(&origin.unwrap_or_default().after_change(before, &toolkit::sized(plan), lesson.as_ref())))
        });
        stated.unwrap_or(JsValue::NULL)
    }

    /// Packs this run and the cursor. `open({link})` replays it to that point and checks that it matches. URLs carry it
    /// compressed and as text (`www/app/address/link.ts`). Fails with `link-too-long` if the run does not fit in a link.
    #[wasm_bindgen(unchecked_return_type = "Result<Uint8Array>")]
    pub fn link(&self) -> JsValue {
        answer(self.with(|opened, _| opened.link()))
    }

    /// Whether this run matches the link it was opened from; null if it was not opened from a link.
    #[wasm_bindgen(unchecked_return_type = "Provenance | null")]
    pub fn provenance(&self) -> JsValue {
        #[cfg(feature = "code")]
        return self.get(JsValue::NULL, |opened| super::program_file::provenance(&opened.playback));
        #[cfg(not(feature = "code"))]
        self.get(JsValue::NULL, |opened| opened.playback.run().provenance())
    }

    /// Waits until the lab reaches its link's cursor. Resolves at once if it is already there or was not opened from a link.
    #[wasm_bindgen(unchecked_return_type = "Promise<Result<null>>")]
    pub fn arrive(&self, #[wasm_bindgen(unchecked_optional_param_type = "JobOptions")] options: JsValue) -> Promise {
        match self.with(|opened, _| Ok(opened.playback.following())) {
            Ok(None) => Promise::resolve(&answer(Ok(JsValue::NULL))),
            Ok(Some(seek)) => self.job(&options, |_, _| Ok(seek)),
            Err(problem) => Promise::resolve(&answer(Err(problem))),
        }
    }
}
