//! The calls behind `npm/testing.js`. The logic is in [`netsplit_lab::testing`].

use super::answers::{Fallible, answer, row};
use super::arguments::{Arguments, is_absent};
use super::invariants::JsInvariants;
use super::lab::{Lab, OpenLab};
use super::lab_files::OwnLesson;
use super::lab_source::read_overrides;
use netsplit_base::NodeId;
use netsplit_contract::invariants::{Invariants, Supply};
use netsplit_json::Value;
use netsplit_lab::testing::{
    Case, Conditions, Driver, Environment, FRESH, Failure, Options, Request, Tested, duration_us, reading,
};
use netsplit_scenario::diagnostic::did_you_mean;
use netsplit_scenario::schema::Action;
use netsplit_shared_views::problem::Problem;
use netsplit_words::Lang;
use serde::Deserialize;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

const READ: Arguments = Arguments { lang: Lang::En };
const OPTIONS: [&str; 21] = [
    "seeds",
    "seed",
    "size",
    "servers",
    "clients",
    "traffic",
    "settings",
    "broken",
    "fixed",
    "allow",
    "code",
    "file",
    "base",
    "config",
    "invariants",
    "firstSeed",
    "timeBudget",
    "mustReach",
    "failureFolder",
    "recovery",
    "replyTimeout",
];

/// One call of `simulate`. Only `netsplit/testing` uses it, so it has no declared type.
#[wasm_bindgen(skip_typescript)]
pub struct Simulation {
    case: Case,
    own: Option<Rc<OwnLesson>>,
    /// They are supplied only during a call, because other tests and labs open their runs in between.
    invariants: Option<Rc<dyn Invariants>>,
    /// The number of seeds that have started.
    started: u64,
    /// Those of the current seed.
    conditions: RefCell<Conditions>,
}

/// A member of the cluster with its arguments, whose types `npm/testing.js` has checked.
#[derive(Deserialize)]
#[serde(rename_all = "lowercase")]
enum Call {
    Start,
    Run(String),
    Within(String, String),
    Throughout(String, String),
    One(String),
    Ask(String, Asker),
    /// It takes a server and JSON.
    Command(String, String),
    Nemesis(String, Option<Vec<String>>),
    Crash(String),
    Restart(String),
    Pause(String),
    Resume(String),
    Partition(Vec<String>),
    Heal,
    Event(String),
    Send(String, String),
    All(String),
    Field(String, String),
    Service,
    Order(u64, u64),
    Link,
    /// It comes before the test's own look at the lab.
    Record,
    Finish,
    /// It takes the failure's message.
    Report(String),
    /// It takes the failure's message with its report.
    Page(String),
    /// The action is read later, against the run.
    #[serde(skip)]
    Act(Value),
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Asker {
    client: Option<String>,
    of: Option<String>,
}

#[wasm_bindgen]
impl Simulation {
    /// Checks the scenario and the options. `variables` has those of the process, if there is one. `random` is a whole number.
    #[wasm_bindgen(skip_typescript)]
    pub fn prepare(scenario: JsValue, options: JsValue, variables: JsValue, random: f64) -> JsValue {
        answer(Simulation::new(&scenario, &options, &variables, random as u64).map(JsValue::from))
    }

    fn new(scenario: &JsValue, options: &JsValue, variables: &JsValue, random: u64) -> Fallible<Simulation> {
        let environment = Environment { variable: &|name| READ.property(variables, name, "").ok()?.as_string(), random };
        let source: String = READ.data(scenario, "scenario")?;
        let case = Case::new(&source, read_options(options)?, &environment).map_err(problem)?;
        let own = case.own_text().map(|text| OwnLesson::read(text, "scenario")).transpose()?;
        let script = READ.property(options, "invariants", "options")?;
        let invariants = script.is_object().then(|| Rc::new(JsInvariants(script)) as _);
        Ok(Simulation { started: 0, case, own, invariants, conditions: RefCell::default() })
    }

    /// Opens the lab of the next seed. The value is null after the last one.
    #[wasm_bindgen(js_name = nextLab, skip_typescript)]
    pub fn next_lab(&mut self, elapsed_ms: f64) -> JsValue {
        let Some(seed) = self.case.sweep.seed_after(self.started, (elapsed_ms * 1e3) as u64) else {
            return answer(Ok(JsValue::NULL));
        };
        self.started += 1;
        let _supply = Supply::of(self.invariants.clone());
        let plan = self.case.plan(seed);
        let scenario = self.case.scenario();
        let origin = self.case.origin(&plan);
        if self.case.begins_lean() {
            let lesson = scenario.map(|scenario| scenario.for_run(&plan, &origin).lesson_of(&plan));
            return answer(Ok(Lab::from(OpenLab::new(self.case.open(seed), lesson, self.own.clone())).into()));
        }
        let opened = OpenLab::open_at(Lang::En, plan, scenario, self.own.clone(), origin, 0);
        answer(opened.map(|opened| Lab::from(opened).into()))
    }

    /// The text to print before the first seed, if there is one.
    #[wasm_bindgen(skip_typescript)]
    pub fn announcement(&self) -> Option<String> {
        self.case.announcement()
    }

    /// Judges all seeds together. The value is the text to print, if there is one.
    #[wasm_bindgen(skip_typescript)]
    pub fn conclude(&self, elapsed_ms: f64) -> JsValue {
        answer(self.case.conclude().map(|()| self.case.summary((elapsed_ms * 1e3) as u64).into()).map_err(problem))
    }

    /// Performs one call of a test on a lab.
    #[wasm_bindgen(skip_typescript)]
    pub fn call(&self, lab: &Lab, call: JsValue) -> JsValue {
        let _supply = Supply::of(self.invariants.clone());
        answer(lab.with(|opened, _| {
            let json = READ.untyped(&call, "cluster")?;
            let call = match json.get("act") {
                Some(action) => Call::Act(action.clone()),
                None => READ.typed(&json, "cluster")?,
            };
            let conditions = &mut self.conditions.borrow_mut();
            perform(Driver { case: &self.case, playback: &mut opened.playback, conditions }, call).map_err(problem)
        }))
    }
}

fn read_options(options: &JsValue) -> Fallible<Options> {
    if let Some(key) = READ.unknown_keys(options, &OPTIONS).first() {
        return Err(problem(Failure::mistake(&format!("There is no option `{key}`"), &did_you_mean(key, OPTIONS))));
    }
    let seed = READ.property(options, "seed", "options")?;
    let mut read = Options::new();
    read.seeds = READ.optional(options, "seeds", "options")?;
    read.seed = if is_absent(&seed) { None } else { Some(READ.seed(&seed, "options.seed")?) };
    let first_seed = READ.property(options, "firstSeed", "options")?;
    read.sweep.first_seed = match first_seed.as_string() {
        _ if is_absent(&first_seed) => None,
        Some(text) if text == FRESH => Some(text),
        _ => Some(READ.seed(&first_seed, "options.firstSeed")?.to_string()),
    };
    read.sweep.time_budget = READ.optional(options, "timeBudget", "options")?;
    read.sweep.required_marks = READ.optional(options, "mustReach", "options")?.unwrap_or_default();
    read.sweep.failure_folder = READ.optional(options, "failureFolder", "options")?;
    read.size = READ.optional(options, "size", "options")?;
    read.traffic = READ.optional(options, "traffic", "options")?;
    read.overrides = read_overrides(READ, options, "options", "broken")?;
    read.overrides.fixed = READ.optional(options, "fixed", "options")?.unwrap_or_default();
    read.allow = READ.optional(options, "allow", "options")?.unwrap_or_default();
    read.code = READ.optional(options, "code", "options")?;
    read.has_script_invariants = READ.property(options, "invariants", "options")?.is_object();
    let config = READ.property(options, "config", "options")?;
    if !is_absent(&config) {
        read.config = Some(Ok(READ.json(&config, "options.config")?.into()));
    }
    read.file = READ.optional(options, "file", "options")?;
    read.recovery = READ.optional(options, "recovery", "options")?;
    read.reply_timeout = READ.optional(options, "replyTimeout", "options")?;
    read.base = READ.optional(options, "base", "options")?;
    Ok(read)
}

fn perform(mut driver: Driver<'_>, call: Call) -> Tested<JsValue> {
    let names = driver.playback.run().session().run().naming();
    let name = |node: NodeId| names.name(node);
    Ok(match call {
        Call::Start => row(&driver.start()?),
        Call::Run(time) => row(&driver.run(duration_us(&time)?)?),
        Call::Within(time, condition) => row(&seconds(driver.within(duration_us(&time)?, &condition)?)),
        Call::Throughout(time, condition) => row(&driver.throughout(duration_us(&time)?, &condition)?),
        Call::One(role) => row(&name(driver.one(&role)?)),
        Call::Ask(text, Asker { client, of }) => {
            let operation = driver.ask(Request { text: &text, client: client.as_deref(), of: of.as_deref() })?;
            row(&driver.playback.run().row_context().operation(&operation))
        }
        Call::Command(server, json) => row(&driver.command(&server, &json)?),
        Call::Nemesis(time, kinds) => {
            let kinds = kinds.as_ref().map(|kinds| Vec::from_iter(kinds.iter().map(String::as_str)));
            row(&driver.nemesis(duration_us(&time)?, kinds.as_deref())?)
        }
        Call::Crash(node) => row(&driver.act_on(&node, Action::Crash)?),
        Call::Restart(node) => row(&driver.act_on(&node, Action::Restart)?),
        Call::Pause(node) => row(&driver.act_on(&node, Action::Pause)?),
        Call::Resume(node) => row(&driver.act_on(&node, Action::Resume)?),
        Call::Partition(nodes) => row(&driver.partition(&nodes.iter().map(String::as_str).collect::<Vec<_>>())?),
        Call::Heal => row(&driver.heal()?),
        Call::Act(action) => row(&driver.act(&action)?),
        Call::Event(process) => row(&driver.event(&process)?),
        Call::Send(from, to) => row(&driver.send(&from, &to)?),
        Call::All(role) => {
            row(&reading::with_role(driver.playback, driver.conditions, &role)?.into_iter().map(name).collect::<Vec<_>>())
        }
        Call::Field(node, field) => row(&reading::field(driver.playback, driver.conditions, &node, &field, seconds)?),
        Call::Service => row(&reading::service(driver.playback)?),
        Call::Order(a, b) => row(driver.order(a, b)?),
        Call::Link => {
            driver.record()?;
            row(&driver.case.link(driver.playback)?)
        }
        Call::Record => row(&driver.record()?),
        Call::Finish => row(&driver.finish()?),
        Call::Report(message) => row(&report(&mut driver, &message)),
        Call::Page(text) => row(&failure_file(&driver, &text)),
    })
}

/// A failure's report. It begins with a warning if the replay of a lean run differs.
fn report(driver: &mut Driver<'_>, message: &str) -> String {
    let warning = driver.record().err().map(|differs| differs.message + "\n\n").unwrap_or_default();
    warning + &driver.case.report(driver.playback, message)
}

/// The folder, the name and the content of a failure's file. The list is empty if the test has no folder.
fn failure_file(Driver { case, playback, .. }: &Driver<'_>, text: &str) -> Vec<String> {
    let Some(folder) = case.sweep.failure_folder.clone() else { return Vec::new() };
    let seed = playback.run().session().plan().seed;
    vec![folder, case.failure_file_name(None, seed, text), case.failure_page(playback, text)]
}

fn seconds(us: u64) -> Value {
    Value::from(us as f64 / 1e6)
}

fn problem(Failure { message, is_mistake }: Failure) -> Problem {
    let code = if is_mistake { "test-mistake" } else { "test-failed" };
    Problem { code, place: String::new(), message, hint: String::new() }
}
