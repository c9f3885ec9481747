//! The calls behind `npm/testing.js`. The logic is in [`netsplit_lab::testing`].

use super::answers::{Fallible, answer, row};
use super::arguments::{Arguments, is_absent};
use super::invariants::JsInvariants;
use super::lab::{Lab, OpenLab};
use super::lab_files::OwnLesson;
use super::lab_source::read_overrides;
use netsplit_base::NodeId;
use netsplit_contract::invariants::{Invariants, Supply};
use netsplit_contract::program_file;
use netsplit_json::Value;
use netsplit_lab::testing::{Case, Conditions, Driver, Environment, Failure, Options, Request, Tested, duration_us, reading};
use netsplit_scenario::diagnostic::did_you_mean;
use netsplit_scenario::program_file::with_file;
use netsplit_scenario::schema::Action;
use netsplit_scenario::{library, write};
use netsplit_shared_views::problem::Problem;
use netsplit_words::Lang;
use serde::Deserialize;
use std::cell::RefCell;
use std::ops::RangeInclusive;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

const READ: Arguments = Arguments { lang: Lang::En };
const OPTIONS: [&str; 15] = [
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
];

/// One call of `simulate`. Only `netsplit/testing` uses it, so it has no declared type.
#[wasm_bindgen(skip_typescript)]
pub struct Simulation {
    case: Case,
    own: Option<Rc<OwnLesson>>,
    /// They are supplied only during a call, because other tests and labs open their runs in between.
    invariants: Option<Rc<dyn Invariants>>,
    seeds_left: RangeInclusive<u64>,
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
    Finish,
    /// It takes the failure's message.
    Report(String),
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
    /// Checks the scenario and the options. `variables` has those of the process, if there is one.
    #[wasm_bindgen(skip_typescript)]
    pub fn prepare(scenario: JsValue, options: JsValue, variables: JsValue) -> JsValue {
        answer(Simulation::new(&scenario, &options, &variables).map(JsValue::from))
    }

    fn new(scenario: &JsValue, options: &JsValue, variables: &JsValue) -> Fallible<Simulation> {
        let environment = Environment {
            seed: READ.optional(variables, "NETSPLIT_SEED", "variables")?,
            seeds: READ.optional(variables, "NETSPLIT_SEEDS", "variables")?,
        };
        let mut source: String = READ.data(scenario, "scenario")?;
        if let Some(name) = READ.optional::<String>(options, "file", "options")? {
            source = scenario_with_file(&source, &name).map_err(problem)?;
        }
        let case = Case::new(&source, read_options(options)?, &environment).map_err(problem)?;
        let own = case.own_text().map(|text| OwnLesson::read(text, "scenario")).transpose()?;
        let script = READ.property(options, "invariants", "options")?;
        let invariants = script.is_object().then(|| Rc::new(JsInvariants(script)) as _);
        Ok(Simulation { seeds_left: case.seeds(), case, own, invariants, conditions: RefCell::default() })
    }

    /// Opens the lab of the next seed. The value is null after the last one.
    #[wasm_bindgen(js_name = nextLab, skip_typescript)]
    pub fn next_lab(&mut self) -> JsValue {
        let Some(seed) = self.seeds_left.next() else { return answer(Ok(JsValue::NULL)) };
        let _supply = Supply::of(self.invariants.clone());
        let plan = self.case.plan(seed);
        let scenario = self.case.scenario();
        let origin = self.case.origin(&plan);
        let opened = OpenLab::open_at(Lang::En, plan, scenario, self.own.clone(), origin, 0);
        answer(opened.map(|opened| Lab::from(opened).into()))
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

/// The text of a built-in scenario whose servers run a loaded file.
fn scenario_with_file(id: &str, name: &str) -> Tested<String> {
    let Some(file) = program_file::file(name) else {
        return Err(Failure::mistake(&format!("The file `{name}` is not loaded"), "Call `loadProgram` first"));
    };
    let Some(Ok(scenario)) = library::compiled(id) else {
        let hint = "Pass `own/play`. A link or a scenario file names its file itself";
        return Err(Failure::mistake("The option `file` needs the id of a scenario", hint));
    };
    let plan = with_file(&scenario.plan, name, &*file)?;
    Ok(write::run(&plan, None, scenario.lesson.end_us)?)
}

fn read_options(options: &JsValue) -> Fallible<Options> {
    if let Some(key) = READ.unknown_keys(options, &OPTIONS).first() {
        return Err(problem(Failure::mistake(&format!("There is no option `{key}`"), &did_you_mean(key, OPTIONS))));
    }
    let seed = READ.property(options, "seed", "options")?;
    let mut read = Options::new();
    read.seeds = READ.optional(options, "seeds", "options")?;
    read.seed = if is_absent(&seed) { None } else { Some(READ.seed(&seed, "options.seed")?) };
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
        Call::Link => row(&driver.case.link(driver.playback)?),
        Call::Finish => row(&driver.finish()?),
        Call::Report(message) => row(&driver.case.report(driver.playback, &message)),
    })
}

fn seconds(us: u64) -> Value {
    Value::from(us as f64 / 1e6)
}

fn problem(Failure { message, is_mistake }: Failure) -> Problem {
    let code = if is_mistake { "test-mistake" } else { "test-failed" };
    Problem { code, place: String::new(), message, hint: String::new() }
}
