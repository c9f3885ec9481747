//! Arguments, exit status, and what the commands share.
//!
//! Results go to standard output. Errors go to standard error, with a hint. The exit status is 2 for unusable input, 1 for a
//! failed check and 3 for an undecided one.

mod challenge;
mod check;
mod check_raft;
mod completions;
mod convert;
mod diff;
mod explore;
mod files;
mod input;
mod link;
mod match_event;
mod memory;
mod mutants;
mod new;
mod notices;
mod output;
mod overrides;
mod pair;
mod pictures;
mod programs;
mod run;
mod runs;
mod saved_run;
mod scenarios;
mod selection;
mod svg;
mod test;
mod traces;
mod verify;
mod yaml;

use clap::{Args, Parser, Subcommand};
use netsplit_contract::validate::OpenError;
use netsplit_scenario::{self as scenario, Compiled, Diagnostic, library, schema};
use netsplit_share::LinkError;
use netsplit_toolkit as toolkit;
use netsplit_words::Lang;
use notices::{ScenarioSource, print_notices, without_effect};
use output::{Escaping, UntilClosed, json_line, warn};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

const EXAMPLES: &str = "\
Examples:
  netsplit scenarios raft                   List the lessons on a subject
  netsplit run raft/acknowledged-write --steps   Play a lesson, with its reader's actions
  netsplit new raft > mine.toml             Start a scenario of your own
  netsplit run mine.toml --runs 100         Count its outcomes over 100 seeds
  netsplit check history.edn                Judge the history of a real system

The npm package has two more programs:
  npx --no -- netsplit-page serve              Serve the lab and its manual
  npx --no -- netsplit-grade EXERCISE FOLDER   Grade a class

The manual is in docs/, in the source and on the served site. Start with its page reference/command-line.";

/// A distributed-systems laboratory: real protocol cores in a deterministic world.
#[derive(Parser)]
#[command(name = "netsplit", version, about, after_help = EXAMPLES)]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Run a scenario and print what happened, the verdicts, and the run's fingerprint
    Run(run::Arguments),
    /// Print a link that opens a scenario file, with its lesson, in the page
    Link(link::Arguments),
    /// Draw one moment of a run as SVG
    Svg(svg::Arguments),
    /// Draw the key moment of every scenario as SVG files
    Pictures(pictures::Arguments),
    /// Print a scenario file to start a lesson from
    New(new::Arguments),
    /// List the built-in scenarios
    Scenarios(scenarios::Arguments),
    /// Run scenarios and check that they behave as expected
    Verify(verify::Arguments),
    /// Search for a run that violates a property or meets a condition, and shrink it
    Explore(Box<explore::Arguments>),
    /// Judge a history of client operations against a consistency model
    Check(check::Arguments),
    /// Run a Maelstrom program, written in any language, under faults and judge it
    Test(Box<test::Arguments>),
    /// Check a trace from another program and convert it to another format
    Convert(convert::Arguments),
    /// Compare two recorded executions and show where they differ
    Diff(diff::Arguments),
    /// Test an event against an EventBridge event pattern, and say which field decided
    Match(match_event::Arguments),
    /// List a system's broken rules and the property that each one violates
    Mutants(mutants::Arguments),
    /// Print a completion script for a shell
    Completions(completions::Arguments),
}

/// Arguments that select a run.
#[derive(Args)]
struct Source {
    /// A built-in scenario (`raft/leader-crash`), a TOML file, a saved run in JSON, a recording of `netsplit test`, or - for standard input
    #[arg(required_unless_present = "link")]
    scenario: Option<PathBuf>,
    /// Random seed (default: the scenario's)
    #[arg(long, conflicts_with = "link")]
    seed: Option<u64>,
    /// Replay a shared link (`#v1.…`, the whole URL, or - for standard input), including the sender's actions, up to its moment
    #[arg(long, conflicts_with = "scenario")]
    link: Option<String>,
}

/// The output language.
#[derive(Args)]
struct Language {
    /// Output language: en or de
    #[arg(long, default_value = "en", value_parser = lang)]
    lang: Lang,
}

fn lang(code: &str) -> Result<Lang, String> {
    let all = Lang::ALL.map(Lang::code).join(" or ");
    Lang::from_code(code).ok_or_else(|| format!("unknown language `{code}`: use {all}"))
}

/// Why a command ended early.
enum Failure {
    /// The input could not be used.
    Unusable(Vec<Diagnostic>),
    /// A check failed, and the failure has already been printed.
    Failed,
    /// A check reached no verdict, and the reason has already been printed.
    Undecided,
    /// Writing the output failed.
    Output(io::Error),
}

type Done = Result<(), Failure>;

impl From<Diagnostic> for Failure {
    fn from(diagnostic: Diagnostic) -> Failure {
        Failure::Unusable(vec![diagnostic])
    }
}

impl From<LinkError> for Failure {
    fn from(error: LinkError) -> Failure {
        error.diagnostic.into()
    }
}

impl From<OpenError> for Failure {
    fn from(error: OpenError) -> Failure {
        Diagnostic::at(format!("plan.{}", error.place), error.message, error.hint).into()
    }
}

impl From<io::Error> for Failure {
    fn from(error: io::Error) -> Failure {
        Failure::Output(error)
    }
}

/// Parses the arguments, runs the command and returns its exit status.
fn main() -> ExitCode {
    let cli = match Cli::try_parse() {
        Ok(cli) => cli,
        // The message may quote an argument.
        Err(error) if error.use_stderr() => {
            let _ = write!(Escaping(io::stderr()), "{}", error.render());
            return ExitCode::from(2);
        }
        Err(help) => help.exit(),
    };
    let mut out = Escaping(io::BufWriter::new(UntilClosed(io::stdout().lock())));
    let done = match cli.command {
        Command::Run(arguments) => run::run(&arguments, &mut out),
        Command::Link(arguments) => link::run(&arguments, &mut out),
        Command::Svg(arguments) => svg::run(&arguments, &mut out),
        Command::Pictures(arguments) => pictures::run(&arguments),
        Command::Scenarios(arguments) => scenarios::run(&arguments, &mut out),
        Command::Verify(arguments) => verify::run(&arguments, &mut out),
        Command::Explore(arguments) => explore::run(&arguments, &mut out),
        Command::Check(arguments) => check::run(&arguments, &mut out),
        Command::Test(arguments) => test::run(&arguments, &mut out),
        Command::Convert(arguments) => convert::run(&arguments, &mut out),
        Command::Diff(arguments) => diff::run(&arguments, &mut out),
        Command::Match(arguments) => match_event::run(&arguments, &mut out),
        Command::Mutants(arguments) => mutants::run(&arguments, &mut out),
        Command::New(arguments) => new::run(&arguments, &mut out),
        Command::Completions(arguments) => completions::run(&arguments, &mut out),
    };
    match done.and_then(|()| Ok(out.flush()?)) {
        Ok(()) => ExitCode::SUCCESS,
        Err(Failure::Output(error)) => {
            warn(error);
            ExitCode::from(2)
        }
        Err(Failure::Failed) => {
            let _ = out.flush();
            ExitCode::from(1)
        }
        Err(Failure::Undecided) => {
            let _ = out.flush();
            ExitCode::from(3)
        }
        Err(Failure::Unusable(diagnostics)) => {
            let _ = out.flush();
            diagnostics.iter().for_each(warn);
            ExitCode::from(2)
        }
    }
}

impl Source {
    /// The scenario, with the seed that was asked for. Applies `change` to it before compiling it.
    fn load_changed(&self, change: impl FnOnce(&mut schema::Scenario)) -> Result<(Compiled, ScenarioSource), Failure> {
        let path = self.scenario.clone().unwrap_or_default();
        let (mut compiled, origin) = if test::recording::is_in(&path) {
            (test::recording::load(&path, change)?, ScenarioSource::Other)
        } else {
            load_changed(&path, change)?
        };
        programs::refuse(&compiled.plan)?;
        compiled.plan.seed = self.seed.unwrap_or(compiled.plan.seed);
        Ok((compiled, origin))
    }

    /// The link, if one was given, and the lesson that it carries.
    fn link(&self) -> Result<Option<link::ReadLink>, Failure> {
        match self.link.as_deref() {
            Some("-") => link::read(&input::text(Path::new("-"), input::Kind::Scenario)?).map(Some),
            text => text.map(link::read).transpose(),
        }
    }
}

/// A built-in scenario by its id, or one from a file.
fn load(path: &Path) -> Result<Compiled, Failure> {
    Ok(load_changed(path, |_| ())?.0)
}

/// Like `load`, but applies `change` to the scenario before compiling it.
fn load_changed(path: &Path, change: impl FnOnce(&mut schema::Scenario)) -> Result<(Compiled, ScenarioSource), Failure> {
    let name: &str = &input::name(path);
    if let Some(built_in) = library::find(name) {
        let mut scenario = built_in.clone();
        change(&mut scenario);
        let compiled = compile(&scenario).map_err(Failure::Unusable)?;
        if scenario == *built_in {
            return Ok((compiled, ScenarioSource::BuiltIn));
        }
        print_notices(&ScenarioSource::Other, without_effect(&compiled));
        return Ok((compiled, ScenarioSource::Other));
    }
    let is_file = name.ends_with(".toml") || name.ends_with(".json") || input::is_dash(path) || path.exists();
    if !is_file && link::is_link(name) {
        let hint = "replay it with `netsplit run --link LINK`, or draw it with `netsplit svg --link LINK`";
        return Err(Diagnostic::at("", "this is a link, not a scenario", hint).into());
    }
    // The address of a built-in scenario in the page: `…/#raft/leader-crash`.
    if let Some((_, id)) = name.rsplit_once('#').filter(|(_, id)| !is_file && library::find(id).is_some()) {
        return load_changed(Path::new(id), change);
    }
    if !is_file {
        return Err(Diagnostic::at("", format!("unknown scenario `{name}`"), scenarios::hint(name)).into());
    }
    if test::recording::is_in(path) {
        return Err(test::recording::refusal(path).into());
    }
    let text = input::text(path, input::Kind::Scenario)?;
    if saved_run::is_json(&text) {
        let text = saved_run::scenario_text(name, &text)?;
        let (_, compiled) = scenario::file::read_changed(name, &text, change).map_err(Failure::Unusable)?;
        print_notices(&ScenarioSource::Other, without_effect(&compiled));
        return Ok((compiled, ScenarioSource::Other));
    }
    let (written, compiled) = scenario::file::read_changed(name, &text, change).map_err(Failure::Unusable)?;
    let origin = ScenarioSource::File { name: name.to_owned(), text, written: Box::new(written) };
    let doubts = origin.unclear_question(&compiled);
    if !doubts.is_empty() {
        return Err(Failure::Unusable(doubts));
    }
    print_notices(&origin, origin.without_effect(&compiled));
    Ok((compiled, origin))
}

/// The scenario of a lesson's fix.
fn fix_of(scenario: Compiled) -> Result<Compiled, Diagnostic> {
    let missing = || Diagnostic::at("--fix", "this scenario has no fix", "remove --fix: it needs a lesson with a `[fix]`");
    Ok(scenario.lesson.fix.ok_or_else(missing)?.scenario)
}

fn compile(text: &schema::Scenario) -> Result<Compiled, Vec<Diagnostic>> {
    scenario::compile(text, system_named(&text.system).map_err(|wrong| vec![wrong])?)
}

fn system_named(name: &str) -> Result<&'static netsplit_contract::inspect::SystemInfo, Diagnostic> {
    toolkit::info(name).ok_or_else(|| {
        let known: Vec<&str> = toolkit::systems().iter().map(|info| info.id).collect();
        let hint = match scenarios::system_about(name) {
            Some(id) => format!("did you mean `{id}`?"),
            None => scenario::diagnostic::did_you_mean(name, known.iter().copied()),
        };
        Diagnostic::at("system", format!("unknown system `{name}`"), hint)
    })
}

/// A time as people read it: `1.204 s`.
fn seconds(at_us: u64) -> String {
    format!("{}.{:03} s", at_us / 1_000_000, at_us / 1_000 % 1_000)
}

/// A duration on the command line: `10s`, `3.2 s`, `150ms`.
fn duration(text: &str) -> Result<u64, String> {
    text.parse::<schema::Time>().map(|time| time.us)
}
