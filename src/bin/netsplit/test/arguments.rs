//! Maelstrom's flags with their defaults, and a few of our own.

use super::nemesis::Kind;
use crate::{duration, warn};
use clap::builder::{PossibleValuesParser, TypedValueParser};
use clap::{Arg, ArgAction, ValueEnum, value_parser};
use netsplit_own::driver::SERVERS_MAX;
use netsplit_own::maelstrom::{TOPOLOGIES, WORKLOADS};
use netsplit_scenario::Diagnostic;
use std::ffi::OsString;
use std::path::PathBuf;

#[derive(Clone, clap::Args)]
#[command(args_override_self = true, args = refused_flags())]
#[command(after_help = "Each node's folder is named in NETSPLIT_DATA, and survives a kill.\n\
    Exit status: 0 passes, 1 violated, 2 cannot run, 3 unknown.")]
pub(crate) struct Arguments {
    /// The requests to send and check
    #[arg(short, long, value_name = "NAME", default_value = "lin-kv", value_parser = PossibleValuesParser::new(WORKLOADS))]
    pub(super) workload: String,
    /// The program that runs a node
    #[arg(long, value_name = "PROGRAM")]
    pub(super) bin: PathBuf,
    /// Number of nodes
    #[arg(long, value_name = "N", default_value_t = 5, value_parser = value_parser!(u16).range(1..=i64::from(SERVERS_MAX)))]
    pub(super) node_count: u16,
    /// Names separated by commas, in place of --node-count. Only their number counts: the nodes are called n0, n1 and so on
    #[arg(long, value_name = "NAMES", value_parser = name_count, overrides_with = "node_count")]
    pub(super) nodes: Option<u16>,
    /// How long clients send requests
    #[arg(long = "time-limit", value_name = "SECONDS", default_value = "60", value_parser = seconds)]
    pub(super) time_limit_us: u64,
    /// Requests per second, of all clients together
    #[arg(long, default_value = "5", value_parser = |text: &str| number(text, 100_000.0))]
    pub(super) rate: f64,
    /// Number of clients; 2n means two for each node
    #[arg(long, value_name = "N", default_value = "1n", value_parser = concurrency)]
    concurrency: Concurrency,
    /// Mean delay of a message between nodes or services
    #[arg(long = "latency", value_name = "MILLISECONDS", default_value = "0", value_parser = milliseconds)]
    pub(super) latency_us: u64,
    /// Distribution of the delays
    #[arg(long, value_name = "NAME", default_value = "constant")]
    pub(super) latency_dist: Distribution,
    /// Faults, separated by commas: partition, kill, pause
    #[arg(long, value_name = "FAULTS", value_delimiter = ',', value_parser = fault)]
    pub(super) nemesis: Vec<Kind>,
    /// Mean length of a fault, and of the time between two
    #[arg(long = "nemesis-interval", value_name = "SECONDS", default_value = "10", value_parser = seconds)]
    pub(super) nemesis_interval_us: u64,
    /// The neighbors that broadcast suggests to each node
    #[arg(long, value_name = "NAME", default_value = "grid", value_parser = topology())]
    pub(super) topology: String,
    /// The share of requests that must succeed: total, or a number from 0 to 1
    #[arg(long, value_name = "SHARE", value_parser = availability)]
    pub(super) availability: Option<f64>,
    /// Isolation levels, separated by commas: read-uncommitted, read-committed, strict-serializable (the default)
    #[arg(long, value_name = "LEVELS", value_delimiter = ',')]
    pub(super) consistency_models: Vec<String>,
    /// Number of keys in use at a time
    #[arg(long, value_name = "N")]
    pub(super) key_count: Option<u32>,
    /// Most steps in a transaction (default: 4)
    #[arg(long, value_name = "N")]
    pub(super) max_txn_length: Option<u32>,
    /// Most writes to a key before a new key replaces it (default: 16)
    #[arg(long, value_name = "N")]
    pub(super) max_writes_per_key: Option<u32>,
    /// Repeat the test with the following seeds, until one does not pass
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = value_parser!(u32).range(1..))]
    pub(super) test_count: u32,
    /// Print the nodes' standard error
    #[arg(long)]
    pub(super) log_stderr: bool,
    /// Print each message that a node sends
    #[arg(long)]
    pub(super) log_net_send: bool,
    /// Print each message that a node receives
    #[arg(long)]
    pub(super) log_net_recv: bool,
    /// Time between the end of all faults and the final reads
    #[arg(long = "recovery-time", value_name = "SECONDS", default_value = "10", value_parser = seconds)]
    pub(super) recovery_us: u64,
    /// How long a node may take to reply to init
    #[arg(long = "init-timeout", value_name = "SECONDS", default_value = "10", value_parser = seconds)]
    pub(super) init_timeout_us: u64,
    /// Seed of the requests and faults (default: random). The program's timing still varies
    #[arg(long)]
    pub(super) seed: Option<u64>,
    /// Write the run, the history, the nodes' logs and a picture of a violation into this folder
    #[arg(long, value_name = "FOLDER")]
    pub(super) save: Option<PathBuf>,
    /// Print the result as a line of JSON
    #[arg(long)]
    pub(super) json: bool,
    /// The program's arguments, after --
    #[arg(value_name = "ARGUMENTS")]
    pub(super) program_arguments: Vec<OsString>,
}

#[derive(Clone, Copy, PartialEq, ValueEnum)]
pub(super) enum Distribution {
    Constant,
    Uniform,
    Exponential,
}

#[derive(Clone, Copy)]
struct Concurrency {
    clients: u16,
    is_per_node: bool,
}

impl Arguments {
    pub(super) fn clients(&self) -> u16 {
        self.concurrency.clients.saturating_mul(if self.concurrency.is_per_node { self.node_count } else { 1 })
    }

    /// The flags with each setting in one place.
    pub(super) fn normalized(self) -> Result<Arguments, Diagnostic> {
        Arguments { node_count: self.nodes.unwrap_or(self.node_count), ..self }.with_plain_dashes()
    }

    /// Reads `–-nemesis` as the flag: challenge 6c is widely copied with that en dash. Refuses other flags with such a dash,
    /// which would silently go to the program.
    fn with_plain_dashes(mut self) -> Result<Arguments, Diagnostic> {
        let words = &mut self.program_arguments;
        if let Some(at) = words.windows(2).position(|pair| pair == ["–-nemesis", "partition"]) {
            words.drain(at..at + 2);
            self.nemesis.push(Kind::Partition);
            warn("notice: `–-nemesis` begins with an en dash, and is read as --nemesis");
        }
        match words.iter().map(|word| word.to_string_lossy()).find(|word| word.starts_with(['–', '—'])) {
            Some(word) => Err(Diagnostic::at(word, "this flag begins with a dash", "type two hyphens instead: --")),
            None => Ok(self),
        }
    }
}

/// The flags that Maelstrom inherits from Jepsen, and that have no meaning here.
fn refused_flags() -> impl Iterator<Item = Arg> {
    let groups: [(&[&str], &str); 4] = [
        (&["node", "nodes-file"], "use --node-count or --nodes; the nodes are called n0, n1 and so on"),
        (&["username", "password", "ssh-private-key", "strict-host-key-checking", "no-ssh"], "all nodes run on this machine"),
        (&["leave-db-running"], "no node outlives the command"),
        (&["logging-json"], "use --json"),
    ];
    let refused = |name: &'static str, hint: &'static str| {
        let flag = Arg::new(name).long(name).hide(true).action(ArgAction::Set).num_args(0..=1).default_missing_value("");
        let flag = flag.value_parser(Refusal(hint));
        if name == "node" { flag.short('n') } else { flag }
    };
    groups.into_iter().flat_map(move |(names, hint)| names.iter().map(move |name| refused(name, hint)))
}

/// A parser that refuses its flag with this hint, whatever the value.
#[derive(Clone)]
struct Refusal(&'static str);

impl TypedValueParser for Refusal {
    type Value = ();

    fn parse_ref(&self, _: &clap::Command, flag: Option<&Arg>, _: &std::ffi::OsStr) -> Result<(), clap::Error> {
        let name = flag.and_then(Arg::get_long).unwrap_or_default();
        let message = format!("Maelstrom's flag --{name} is not supported\n  hint: {}\n", self.0);
        Err(clap::Error::raw(clap::error::ErrorKind::UnknownArgument, message))
    }
}

fn topology() -> impl TypedValueParser<Value = String> {
    PossibleValuesParser::new(TOPOLOGIES.iter().chain(&["tree"])).map(|name| if name == "tree" { name + "2" } else { name })
}

fn number(text: &str, most: f64) -> Result<f64, String> {
    let number = text.trim().parse().ok().filter(|number| (0.0..=most).contains(number));
    number.ok_or_else(|| format!("use a number from 0 to {most}"))
}

/// Seconds, or a duration with a unit, as microseconds.
fn seconds(text: &str) -> Result<u64, String> {
    let us = text.parse().map(|seconds: f64| (seconds * 1e6).round() as u64).or_else(|_| duration(text)).ok();
    us.filter(|us| (100_000..=3_600_000_000).contains(us)).ok_or_else(|| "use 0.1 to 3600 seconds".to_owned())
}

/// Milliseconds as microseconds.
fn milliseconds(text: &str) -> Result<u64, String> {
    number(text.trim_end_matches("ms"), 60_000.0).map(|ms| (ms * 1e3).round() as u64)
}

fn availability(text: &str) -> Result<f64, String> {
    if text == "total" { Ok(1.0) } else { number(text, 1.0).map_err(|hint| hint + ", or total") }
}

fn name_count(text: &str) -> Result<u16, String> {
    if text.trim().parse::<u64>().is_ok() {
        return Err("give names such as n1,n2, or use --node-count".to_owned());
    }
    let count = text.split([',', ' ']).filter(|name| !name.is_empty()).count().try_into().ok();
    count.filter(|count| (1..=SERVERS_MAX).contains(count)).ok_or_else(|| format!("name 1 to {SERVERS_MAX} nodes"))
}

fn concurrency(text: &str) -> Result<Concurrency, &'static str> {
    let clients = text.strip_suffix('n').unwrap_or(text).parse().ok().filter(|clients| *clients > 0);
    Ok(Concurrency { clients: clients.ok_or("use a number such as 10, or 2n")?, is_per_node: text.ends_with('n') })
}

fn fault(name: &str) -> Result<Kind, &'static str> {
    match Kind::from_str(name.trim(), true) {
        Ok(Kind::Pause) if !super::os::CAN_PAUSE => Err("this operating system cannot pause a process"),
        fault => fault.or(Err("use partition, kill or pause")),
    }
}
