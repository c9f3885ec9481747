//! A test's options.

use super::invariants::{Invariant, InvariantResult};
use super::program::LinkedNode;
use super::sweep::{FRESH, SweepOptions};
use netsplit_contract::system::System;
use netsplit_program::Node;
use netsplit_scenario::overrides::Overrides;
use netsplit_toolkit::guest;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::fmt::Display;
use std::panic::RefUnwindSafe;
use std::path::Path;

type Texts = &'static [(&'static str, &'static str)];
type AddSystem = fn(Texts) -> Result<(), &'static str>;

/// The options of `simulate`. Without any, it runs a built-in scenario with seed 1, and a link or a file with its own seed.
///
/// ```
/// # use netsplit_lab::testing::Options;
/// let options = Options::new().seeds(10).size(3).setting("pre_vote", true);
/// ```
#[derive(Clone, Debug, Default)]
#[must_use]
pub struct Options {
    #[doc(hidden)]
    pub seeds: Option<u64>,
    #[doc(hidden)]
    pub seed: Option<u64>,
    #[doc(hidden)]
    pub size: Option<u16>,
    #[doc(hidden)]
    pub sweep: SweepOptions,
    #[doc(hidden)]
    pub traffic: Option<bool>,
    #[doc(hidden)]
    pub overrides: Overrides,
    #[doc(hidden)]
    pub allow: Vec<String>,
    #[doc(hidden)]
    pub base: Option<String>,
    /// The code of the servers, which only JavaScript can run.
    #[doc(hidden)]
    pub code: Option<String>,
    /// The servers' configuration as JSON, or the reason why it has none.
    #[doc(hidden)]
    pub config: Option<Result<String, String>>,
    /// Whether JavaScript supplies invariants.
    #[doc(hidden)]
    pub has_script_invariants: bool,
    /// The name of a loaded wasm file, which only JavaScript can run.
    #[doc(hidden)]
    pub file: Option<String>,
    #[doc(hidden)]
    pub recovery: Option<String>,
    #[doc(hidden)]
    pub reply_timeout: Option<String>,
    pub(super) guest: Option<(AddSystem, Texts)>,
    pub(super) program: Option<LinkedNode>,
    pub(super) invariants: Vec<Invariant>,
}

impl Options {
    /// The default options.
    pub fn new() -> Options {
        Options::default()
    }

    /// Runs the test with this many seeds, from 1 or from the [first seed](Options::first_seed) onward.
    pub fn seeds(self, count: u64) -> Options {
        Options { seeds: Some(count), ..self }
    }

    /// Runs only this seed, whatever [`seeds`](Options::seeds) says. `NETSPLIT_SEED` and `NETSPLIT_SEEDS` override both.
    pub fn seed(self, seed: u64) -> Options {
        Options { seed: Some(seed), ..self }
    }

    /// Sets a playground's size as its *Setup* does, such as the number of Raft servers, lock nodes or regions.
    pub fn size(self, size: u16) -> Options {
        Options { size: Some(size), ..self }
    }

    /// Sets the number of all nodes that are not clients.
    pub fn servers(mut self, count: u16) -> Options {
        self.overrides.servers = Some(count);
        self
    }

    /// Sets the number of clients.
    pub fn clients(mut self, count: u16) -> Options {
        self.overrides.clients = Some(count);
        self
    }

    /// With `false`, a playground has no requests or events besides those of the test.
    pub fn traffic(self, is_on: bool) -> Options {
        Options { traffic: Some(is_on), ..self }
    }

    /// Changes a setting to a number, a switch, a time such as `"5 s"`, or the name of a choice.
    pub fn setting(mut self, name: &str, value: impl Display) -> Options {
        self.overrides.settings.push((name.to_owned(), value.to_string()));
        self
    }

    /// Breaks the rule with this id.
    pub fn broken(mut self, rule: &str) -> Options {
        self.overrides.mutants.push(rule.to_owned());
        self
    }

    /// Makes a rule correct that the link or the scenario breaks.
    pub fn fixed(mut self, rule: &str) -> Options {
        self.overrides.fixed.push(rule.to_owned());
        self
    }

    /// Runs your own node on every server. The scenario `own/play` takes its workload and its number of servers.
    ///
    /// Its traffic lasts as long as the test. Then each verb, key and client must succeed again.
    ///
    /// With the first, second, fourth, eighth seed and so on, each server runs twice, and the test fails if the two answer differently.
    pub fn program<N: Node>(self) -> Options {
        Options { program: Some(LinkedNode::of::<N>()), ..self }
    }

    /// Gives your node a value, which it reads with `Context::config`. Links and saved runs have it too. With a link, it replaces
    /// the link's value.
    pub fn config(self, value: impl Serialize) -> Options {
        Options { config: Some(serde_json::to_string(&value).map_err(|why| why.to_string())), ..self }
    }

    /// Sets the time that your node gets after the last fault, such as `"30 s"`. Without it, requests must succeed again within
    /// 10 s, and a value must spread or a leader be elected within 3 s.
    pub fn recovery(self, time: &str) -> Options {
        Options { recovery: Some(time.to_owned()), ..self }
    }

    /// Sets the time for which a client waits for a reply of your node, such as `"3 s"`. The default is 1 s.
    pub fn reply_timeout(self, time: &str) -> Options {
        Options { reply_timeout: Some(time.to_owned()), ..self }
    }

    /// Adds a condition on the fields that the servers of [`program`](Options::program) show. It must be true after every step.
    ///
    /// It gets the fields of each server that is running or paused, in the order of their ids. `Fields` is a struct with those that
    /// it needs, and may add `id: NodeId` for the server's name. The test fails if no server ever shows one of the others.
    ///
    /// It returns a `bool`, or a `Result<(), String>` with its reason. The page marks the servers that a reason names.
    pub fn invariant<Fields: DeserializeOwned, Outcome: InvariantResult>(
        mut self,
        name: &str,
        judge: impl Fn(&[Fields]) -> Outcome + Send + Sync + RefUnwindSafe + 'static,
    ) -> Options {
        self.invariants.push(Invariant::new(name, judge));
        self
    }

    pub(super) fn has_invariants(&self) -> bool {
        self.has_script_invariants || !self.invariants.is_empty()
    }

    /// Lets a scenario file or a link name a system of your own crate. `texts` has its sentences by key, and may be empty.
    pub fn system<S: System>(self, texts: &'static [(&'static str, &'static str)]) -> Options {
        Options { guest: Some((guest::add::<S>, texts)), ..self }
    }

    /// Lets the test pass even if this property is violated or undecided.
    pub fn allow(mut self, property: &str) -> Options {
        self.allow.push(property.to_owned());
        self
    }

    /// Sets the address of the lab that links open. The default is `http://127.0.0.1:8080/`.
    pub fn base(self, address: &str) -> Options {
        Options { base: Some(address.to_owned()), ..self }
    }
}

/// # Long searches
///
/// An environment variable overrides each of these but `must_reach`, so that a nightly job can run unchanged tests.
impl Options {
    /// Starts with this seed. `NETSPLIT_FIRST_SEED` overrides it.
    pub fn first_seed(mut self, seed: u64) -> Options {
        self.sweep.first_seed = Some(seed.to_string());
        self
    }

    /// Starts with a random seed, and prints it. So does `NETSPLIT_FIRST_SEED=fresh`.
    pub fn fresh_seeds(mut self) -> Options {
        self.sweep.first_seed = Some(FRESH.to_owned());
        self
    }

    /// Starts further seeds for this much real time, such as `"10 min"`, or until all [`seeds`](Options::seeds) have run.
    /// `NETSPLIT_TIME_BUDGET` overrides both.
    pub fn time_budget(mut self, time: &str) -> Options {
        self.sweep.time_budget = Some(time.to_owned());
        self
    }

    /// Lets `sweep` use this many threads instead of all cores. `NETSPLIT_THREADS` overrides it.
    pub fn threads(mut self, count: usize) -> Options {
        self.sweep.threads = Some(count as u64);
        self
    }

    /// Fails the test unless a node calls `cx.reached` with this name in at least one seed.
    pub fn must_reach(mut self, name: &str) -> Options {
        self.sweep.required_marks.push(name.to_owned());
        self
    }

    /// Writes a failure into this folder, as an HTML file with its report, pictures and link. `NETSPLIT_FAILURE_FOLDER` overrides it.
    pub fn failure_folder(mut self, folder: impl AsRef<Path>) -> Options {
        self.sweep.failure_folder = Some(folder.as_ref().to_string_lossy().into_owned());
        self
    }

    /// Sets the real time after which one step of your code counts as an endless loop. The default is `"10 s"`, and
    /// `NETSPLIT_STEP_TIMEOUT` overrides it. Time that the machine gives to other programs does not count.
    pub fn step_timeout(mut self, time: &str) -> Options {
        self.sweep.step_timeout = Some(time.to_owned());
        self
    }
}
