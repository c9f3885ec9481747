//! The plan and the seeds that a test's options make of its source.

use super::invariants::{self, LinkedInvariants};
use super::program::LinkedFile;
use super::shrinking::Shrinking;
use super::source::Source;
use super::subjects::Subjects;
use super::tally::Passed;
use super::{Environment, Failure, Options, Sweep, Tested, recovery, traffic};
use netsplit_contract::invariants::Supply;
use netsplit_contract::program::{design_of, with_code};
use netsplit_contract::program_file::{self, CONFIG, name_in, set_file};
use netsplit_contract::validate::MAX_NODES;
use netsplit_scenario::diagnostic::did_you_mean;
use netsplit_scenario::overrides::Overrides;
use netsplit_scenario::program_file::with_file;
use netsplit_scenario::{Compiled, OriginKind};
use netsplit_shared_views::notices::notices;
use netsplit_shared_views::problem::Problem;
use netsplit_sim::plan::Plan;
use netsplit_toolkit as toolkit;
use netsplit_words::Lang;
use std::cell::RefCell;
use std::ops::RangeInclusive;
use std::rc::Rc;

/// A source with a test's options, all of which are valid.
#[derive(Debug)]
pub struct Case {
    pub(super) source: Source,
    plan: Plan,
    pub sweep: Sweep,
    pub(super) options: Options,
    pub(super) subjects: RefCell<Subjects>,
    pub(super) passed: RefCell<Passed>,
    /// Whether a failure is shrunk.
    pub(super) shrinks: bool,
    /// The test's own node.
    supplied: Option<Supplied>,
    pub(super) invariants: Option<Rc<LinkedInvariants>>,
    /// Gives those to the runs that this thread opens.
    _supply: Supply,
    /// That of the current seed.
    pub(super) shrinking: RefCell<Shrinking>,
}

/// A file that this thread has for as long as its test lasts.
#[derive(Debug)]
struct Supplied {
    name: String,
    file: Rc<LinkedFile>,
}

impl Drop for Supplied {
    fn drop(&mut self) {
        set_file(&self.name, None);
    }
}

impl Case {
    /// `source` is a scenario's id, the text of a scenario file, or a link.
    pub fn new(source: &str, options: Options, environment: &Environment<'_>) -> Tested<Case> {
        if let Some((add, texts)) = options.guest {
            add(texts).map_err(|id| Failure::mistake(&format!("Another system has the id `{id}`"), "Give yours its own"))?;
        }
        let mut source = Source::read(source)?;
        if let Some(name) = &options.file {
            use_loaded_file(&mut source, name)?;
        }
        invariants::forget_failure(&mut source.plan, &options)?;
        let supplied = link_program(&mut source, &options)?;
        let invariants = supplied.as_ref().filter(|_| !options.invariants.is_empty());
        let invariants = invariants.map(|own| Rc::new(LinkedInvariants::new(&options.invariants, own.file.mistake.clone())));
        let _supply = Supply::of(invariants.clone().map(|linked| linked as _));
        let sweep = Sweep::new(&source, &options, environment)?;
        let plan = changed_plan(&source, &options)?;
        if let Err(error) = toolkit::open(&plan) {
            let Problem { place, message, hint, .. } = Problem::of_plan(Lang::En, error);
            let hint = if hint.is_empty() { hint } else { format!("Hint: {hint}") };
            let cause = if plan == source.plan { "This run has an invalid" } else { "These options give the run an invalid" };
            return Err(Failure::mistake(&format!("{cause} `{place}`: {message}"), &hint));
        }
        check_effect(&plan, &options.overrides)?;
        check_properties(&plan, &options.allow)?;
        Ok(Case {
            source,
            plan,
            sweep,
            options,
            subjects: RefCell::default(),
            passed: RefCell::default(),
            shrinks: true,
            shrinking: RefCell::default(),
            supplied,
            invariants,
            _supply,
        })
    }

    /// From now on, a failure is not shrunk and gets no file. This is for a thread whose failed seed will run again.
    pub fn skip_explanations(&mut self) {
        self.shrinks = false;
        self.sweep.failure_folder = None;
    }

    /// The name of the scenario in messages.
    pub fn name(&self) -> String {
        self.source.name()
    }

    /// Fails if the test's node is not deterministic, or if an invariant cannot read its fields.
    pub(super) fn check_program(&self) -> Tested<()> {
        match self.supplied.as_ref().and_then(|supplied| supplied.file.mistake.get()) {
            Some(message) => Err(Failure { message: message.clone(), is_mistake: true }),
            None => Ok(()),
        }
    }

    pub(super) fn clones_messages(&self) -> bool {
        self.supplied.as_ref().is_some_and(|supplied| supplied.file.clones_messages)
    }

    /// Lets the servers of the first, second, fourth seed and so on run twice.
    pub(super) fn begin_seed(&self, seed: u64) {
        if let Some(Supplied { file, .. }) = &self.supplied {
            file.runs_twice.set((seed - self.seeds().start() + 1).is_power_of_two());
        }
    }

    /// Whether the test accepts that a property is violated or undecided.
    pub(super) fn allows(&self, property: &str) -> bool {
        self.options.allow.iter().any(|allowed| allowed == property)
    }

    /// The plan with all options but `fixed`, `code` and `config`.
    pub(super) fn plan_without_repairs(&self) -> Tested<Plan> {
        let mut options = self.options.clone();
        options.code = None;
        options.config = None;
        options.overrides.fixed.clear();
        changed_plan(&self.source, &options)
    }

    pub fn seeds(&self) -> RangeInclusive<u64> {
        self.sweep.seeds.clone()
    }

    /// A link or a scenario file keeps its own traffic.
    pub fn plan(&self, seed: u64) -> Plan {
        let mut plan = Plan { seed, ..self.plan.clone() };
        if self.source.link.is_none() && self.source.id().is_some() && plan.is_playground() && name_in(&plan).is_some() {
            traffic::vary(&mut plan);
        }
        plan
    }

    /// What the run of one of this case's plans is.
    pub fn origin(&self, plan: &Plan) -> OriginKind {
        let Source { plan: unchanged, scenario, origin, .. } = &self.source;
        if plan == unchanged { origin.clone() } else { origin.after_change(plan, scenario.as_ref()) }
    }

    /// A link may have none.
    pub fn scenario(&self) -> Option<Compiled> {
        self.source.scenario.clone()
    }

    /// The text of a scenario that is not built in.
    pub fn own_text(&self) -> Option<String> {
        self.source.own_text.clone()
    }
}

/// Puts a file that JavaScript has loaded on the servers. A link may have been made with a file of another name.
fn use_loaded_file(source: &mut Source, name: &str) -> Tested<()> {
    let Some(file) = program_file::file(name) else {
        return Err(Failure::mistake(&format!("The file `{name}` is not loaded"), "Call `loadProgram` first"));
    };
    source.plan = with_file(&source.plan, name, &*file)?;
    if let Some(link) = &mut source.link {
        link.plan = with_file(&link.plan, name, &*file)?;
    }
    Ok(())
}

/// Puts the test's node on the servers of the source's plan, and supplies it as that plan's file.
fn link_program(source: &mut Source, options: &Options) -> Tested<Option<Supplied>> {
    let Some(node) = &options.program else {
        if !options.has_invariants() || options.has_script_invariants && toolkit::runs_programs(&source.plan.system) {
            return Ok(None);
        }
        return Err(Failure::mistake(
            "An invariant reads the fields of your own node",
            "Name that node in the option `program` or `file`",
        ));
    };
    let file = Rc::new(LinkedFile::new(node));
    let name = name_in(&source.plan).filter(|name| !name.is_empty()).unwrap_or_else(|| node.file_name.clone());
    source.plan = with_file(&source.plan, &name, &*file)?;
    set_file(&name, Some(file.clone()));
    Ok(Some(Supplied { name, file }))
}

fn changed_plan(source: &Source, options: &Options) -> Tested<Plan> {
    let mut plan = source.plan.clone();
    if let Some(size) = options.size {
        if !(1..=MAX_NODES).contains(&size.into()) {
            return Err(Failure::mistake(&format!("`size` cannot be {size}"), &format!("A cluster has 1 to {MAX_NODES} nodes")));
        }
        if options.overrides.servers.is_some() {
            return Err(Failure::mistake("`size` and `servers` do not go together", "Set only one of them"));
        }
        plan = with_control(plan, source, "size", size.into())?;
    }
    if options.traffic == Some(false) {
        plan = with_control(plan, source, "traffic", 0)?;
    }
    if let Some(code) = &options.code {
        if !toolkit::runs_programs(&plan.system) {
            return Err(Failure::mistake(&format!("The servers of {} run no code", source.name()), "Open an exercise instead"));
        }
        plan = with_code(&plan, code);
        if let Some(scenario) = &source.scenario {
            plan = scenario.with_exercise_checks(plan);
        }
    }
    if let Some(config) = &options.config {
        plan = with_config(plan, config)?;
    }
    let mut plan = options.overrides.apply(plan)?;
    recovery::set_times(&mut plan, options)?;
    if let (None, Some(scenario)) = (&source.link, &source.scenario) {
        recovery::open_end(&mut plan, scenario);
    }
    Ok(plan)
}

fn with_config(plan: Plan, config: &Result<String, String>) -> Tested<Plan> {
    if name_in(&plan).is_none() {
        return Err(Failure::mistake(
            "Only your own node reads the option `config`",
            "Name it in the option `program` or `file`",
        ));
    }
    let json = config.as_ref().map_err(|why| Failure::mistake("The option `config` cannot be written as JSON", why))?;
    let mut design = design_of(&plan).unwrap_or_default();
    design[CONFIG] = json.as_str().into();
    Ok(Plan { design: Some(design.to_string()), ..plan })
}

/// The plan with a control of the playground's setup at this value.
fn with_control(plan: Plan, source: &Source, id: &str, value: i64) -> Tested<Plan> {
    if plan.is_playground()
        && let Some(setup) = toolkit::playground_of(&plan.system).setup
        && let Some(control) = setup.controls.iter().find(|control| control.id == id)
    {
        return Ok(setup.changed(plan, control, value, &source.plan));
    }
    let message = format!("The plan of {} does not take the option `{id}`", source.name());
    Err(Failure::mistake(&message, "Use `servers`, `clients` or a setting instead"))
}

/// A test of a setting or broken rule that does nothing would pass for the wrong reason.
fn check_effect(plan: &Plan, overrides: &Overrides) -> Tested<()> {
    for notice in notices(plan, Lang::En) {
        if notice.name.is_some_and(|name| overrides.names(name)) {
            return Err(Failure::mistake(&notice.text, &notice.hint));
        }
    }
    Ok(())
}

fn check_properties(plan: &Plan, allowed: &[String]) -> Tested<()> {
    let infos = [Some(plan.system.as_str()), plan.other_system()].into_iter().flatten().filter_map(toolkit::info);
    let known: Vec<&str> = infos.flat_map(|info| info.properties).copied().collect();
    for id in allowed {
        if !known.contains(&id.as_str()) {
            return Err(Failure::mistake(&format!("There is no property `{id}` to allow"), &did_you_mean(id, known)));
        }
    }
    Ok(())
}
