//! `netsplit explore`: searches for a run that violates a property or meets a condition.

mod coverage;
mod finding;
mod model;
mod monitor;
mod query;
mod values;

use super::overrides::setting;
use super::run::which;
use super::{Done, Failure, Language, memory};
use coverage::{Coverage, Summary};
use monitor::Monitor;
use netsplit_base::RunSide;
use netsplit_search::{Explorer, Goal, Searcher, on_threads};
use std::io::Write;
use std::ops::Range;
use std::path::PathBuf;
use std::time::Duration;

const DEFAULT_BUDGET: Duration = Duration::from_secs(60);
/// The most memory that a breadth-first search takes for a state, at the moment when its tables double.
const STATE_BYTES: u64 = 40;

#[derive(clap::Args)]
#[command(group(clap::ArgGroup::new("start").required(true).args(["scenario", "link", "system", "model"])))]
#[command(after_help = "Exit status: 0 if a complete search found nothing, 1 if a run was found, 2 for unusable arguments, \
    3 if time or memory ran out or the search has gaps.")]
pub(super) struct Arguments {
    /// Search from a built-in scenario (`raft/leader-crash`), a TOML file, a link, or - for standard input
    scenario: Option<PathBuf>,
    /// Search from a shared link (`#v1.…`, the whole URL, or - for standard input)
    #[arg(long)]
    link: Option<String>,
    /// Search a system without a scenario. A guided search varies its size and settings, unless --servers or --clients is given
    #[arg(long)]
    system: Option<String>,
    /// Search a plain state machine instead of real cores
    #[arg(long, value_enum, ignore_case = true, conflicts_with_all = [
        "from", "only", "mutant", "servers", "clients", "set", "property", "until", "seeds", "shard", "crashes", "losses", "terms", "save", "base",
    ])]
    model: Option<model::Name>,
    /// Resource managers of the model two-phase-commit, or acceptors of the model paxos (default: 3)
    #[arg(long, value_name = "N", conflicts_with_all = ["scenario", "link", "system"])]
    size: Option<u32>,

    /// Simulated time at which the search takes over, such as `1.5s` (default: 0s, or a link's moment)
    #[arg(long, value_name = "TIME", value_parser = values::time_us, conflicts_with = "system", help_heading = "The run")]
    from: Option<u64>,
    /// Of two runs, search this one: first or second
    #[arg(long, value_name = "RUN", value_parser = which, conflicts_with = "system", help_heading = "The run")]
    only: Option<RunSide>,
    /// Switch on a broken rule; can be repeated. `netsplit mutants` lists them
    #[arg(long, value_name = "RULE", value_delimiter = ',', help_heading = "The run")]
    mutant: Vec<String>,
    /// Number of servers
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=1000), help_heading = "The run")]
    servers: Option<u16>,
    /// Number of clients
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(0..=1000), help_heading = "The run")]
    clients: Option<u16>,
    /// Override a setting, such as `ttl_us=10s`, `pre_vote=false` or `mode=ap`; can be repeated
    #[arg(long, value_name = "NAME=VALUE", value_parser = setting, help_heading = "The run")]
    set: Vec<(String, String)>,

    /// Look for a violation of this property (default: of any property)
    #[arg(long, value_name = "ID", help_heading = "The goal")]
    property: Option<String>,
    /// Look for a moment at which a condition is true, such as `2 servers with role = leader`
    #[arg(long, value_name = "CONDITION", conflicts_with = "property", help_heading = "The goal")]
    until: Option<String>,

    /// Try these seeds: `0..1000`, `1..=50`, `7`, or `1000..` to continue a search (default: `0..`)
    #[arg(long, alias = "seed", value_name = "A..B", value_parser = values::seeds, conflicts_with = "systematic", help_heading = "Guided search")]
    seeds: Option<Range<u64>>,
    /// Try only every N-th seed, as shard K of N; K counts from 1
    #[arg(long, value_name = "K/N", value_parser = values::shard, conflicts_with = "systematic", help_heading = "Guided search")]
    shard: Option<(u64, u64)>,

    /// Try every order of events within the bounds, shortest runs first, instead of guided random runs
    #[arg(long, help_heading = "Systematic search")]
    systematic: bool,
    /// Most states on a path; the start is depth 1 (default: no bound)
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u32).range(1..), help_heading = "Systematic search")]
    depth: Option<u32>,
    /// Most crashes on a path (default: 1)
    #[arg(long, value_name = "N", help_heading = "Systematic search")]
    crashes: Option<u32>,
    /// Most lost messages on a path (default: 0)
    #[arg(long, value_name = "N", help_heading = "Systematic search")]
    losses: Option<u32>,
    /// Most terms, views or ballots above the highest one at the start (default: no bound)
    #[arg(long, aliases = ["views", "ballots"], value_name = "N", help_heading = "Systematic search")]
    terms: Option<u64>,
    /// Merge states that differ only by a renaming of nodes (default for real cores)
    #[arg(long, help_heading = "Systematic search")]
    symmetry: bool,
    /// Keep such states apart (default for models)
    #[arg(long, conflicts_with = "symmetry", help_heading = "Systematic search")]
    no_symmetry: bool,
    /// Memory for states, such as `2GB` (default: half of the available memory)
    #[arg(long, value_name = "SIZE", value_parser = values::bytes, help_heading = "Systematic search")]
    memory: Option<u64>,

    /// Stop searching after this much real time, such as `60s` or `2m` (default: 60s, unless --seeds has an end)
    #[arg(long, value_name = "TIME", value_parser = values::budget)]
    budget: Option<Duration>,
    /// Number of threads (default: one per CPU)
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=1024))]
    threads: Option<u16>,
    /// Print one JSON object per line
    #[arg(long)]
    json: bool,
    /// Save the run that is found as a scenario file
    #[arg(long, value_name = "FILE")]
    save: Option<PathBuf>,
    /// URL of the page that should open the link (default: print only the `#v1.…` part)
    #[arg(long, value_name = "URL")]
    base: Option<String>,
    #[command(flatten)]
    lang: Language,
}

impl Arguments {
    fn threads(&self) -> usize {
        self.threads.map_or_else(|| std::thread::available_parallelism().map_or(1, usize::from), usize::from)
    }

    /// `None` if the search ends with its last seed.
    fn budget(&self) -> Option<Duration> {
        let has_last_seed = self.seeds.as_ref().is_some_and(|seeds| seeds.end != values::NO_END);
        self.budget.or((!has_last_seed).then_some(DEFAULT_BUDGET))
    }

    /// The number of states that fit in the memory limit.
    fn states_max(&self) -> u64 {
        self.memory.unwrap_or_else(|| memory::available() / 2) / STATE_BYTES
    }
}

pub(super) fn run(arguments: &Arguments, out: &mut impl Write) -> Done {
    if let Some(name) = arguments.model {
        return model::run(name, arguments, out);
    }
    let query = query::read(arguments)?;
    finding::check_destination(arguments)?;
    let mut explorer = Explorer::new(&query)?;
    let mut monitor = Monitor::new(arguments.budget());
    let searcher = || Searcher::new(&query).expect("the explorer has accepted the same query");
    on_threads(&mut explorer, arguments.threads(), searcher, |explorer| match explorer.progress() {
        progress if progress.is_shrinking => monitor.shrinks_on(),
        progress => monitor.goes_on(&Coverage::new(&query.method, progress)),
    });
    let progress = explorer.progress();
    let (end, is_undecided) = (progress.end, progress.is_undecided);
    let coverage = Coverage::new(&query.method, progress);
    let summary = Summary { subject: &query.plan.system, coverage, end, is_undecided, outcome: monitor.finish() };
    let Some(found) = explorer.finding() else {
        return summary.conclude(&nothing_found(&query.goal), arguments, out);
    };
    // The finding is printed even if it cannot be saved.
    let saved = finding::save(found, arguments);
    finding::write(found, end.and(summary.coverage.last_seed()), arguments, out)?;
    summary.write(arguments.json, arguments.lang.lang, out)?;
    saved?;
    Err(Failure::Failed)
}

fn nothing_found(goal: &Goal) -> String {
    match goal {
        Goal::Violation(property) => format!("No violation of {property} found."),
        Goal::Condition(_) => "No run found in which the condition is true.".to_owned(),
        _ => "No violation found.".to_owned(),
    }
}
