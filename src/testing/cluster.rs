//! The cluster that a Rust test gets. It converts arguments and results, and turns failures into panics.

use crate::failure_file::FailureFile;
use netsplit_base::NodeId;
use netsplit_json::{Value, json};
use netsplit_lab::playback::Playback;
use netsplit_lab::rows::ServiceState;
use netsplit_lab::testing::{Case, Conditions, Driver, Failure, Faults, Request, Tested, duration_us, is_lean, reading};
use netsplit_scenario::schema::Action;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::cell::{Cell, OnceCell, Ref, RefCell};
use std::time::Duration;

/// One run of a test. Time passes only in [`run`](Self::run), [`within`](Self::within), [`throughout`](Self::throughout),
/// [`one`](Self::one), [`ask`](Self::ask), [`command`](Self::command) and [`nemesis`](Self::nemesis).
///
/// A node is given by its name, such as `S1`, `client 2` or `Virginia`, or by a role. A role always means a running node.
///
/// # Panics
///
/// Every method panics if it cannot do what it says, or if the run violates a property meanwhile.
pub struct Cluster<'a> {
    case: &'a Case,
    seed: u64,
    /// The nodes' names, by number.
    names: Vec<String>,
    /// In a cell, so that one call can be the argument of another.
    playback: RefCell<Playback>,
    conditions: RefCell<Conditions>,
    /// The first wrong call.
    mistake: OnceCell<String>,
    has_reported: Cell<bool>,
    pub(super) failure_file: FailureFile<'a>,
}

/// The result of a request, as its client sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Reply {
    /// `ok`, `fail`, or `unknown` if the client gave up and the request may still take effect.
    pub outcome: &'static str,
    /// The answer, such as `7` or `done`. It is empty if there is none.
    pub response: String,
    /// The time from the request to its result.
    pub latency: Duration,
}

/// These do not compile if they are misspelled, unlike a comparison with [`outcome`](Reply::outcome).
impl Reply {
    /// Whether the request succeeded.
    pub fn is_ok(&self) -> bool {
        self.outcome == "ok"
    }

    /// Whether the client knows that the request had no effect.
    pub fn is_fail(&self) -> bool {
        self.outcome == "fail"
    }

    /// Whether the client gave up without an answer.
    pub fn is_unknown(&self) -> bool {
        self.outcome == "unknown"
    }
}

/// What the clients get, as on the playground's status card.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Service {
    /// `up`, `partial`, `down` or `idle`.
    pub state: &'static str,
    /// The card's first line.
    pub headline: String,
    /// The cause, in full sentences.
    pub reason: String,
}

/// These do not compile if they are misspelled, unlike a comparison with [`state`](Service::state).
impl Service {
    /// Whether requests succeed.
    pub fn is_up(&self) -> bool {
        self.state == ServiceState::Up.name()
    }

    /// Whether only some clients or requests are served.
    pub fn is_partial(&self) -> bool {
        self.state == ServiceState::Partial.name()
    }

    /// Whether no client is served.
    pub fn is_down(&self) -> bool {
        self.state == ServiceState::Down.name()
    }

    /// Whether there is no recent result, and no known obstacle.
    pub fn is_idle(&self) -> bool {
        self.state == ServiceState::Idle.name()
    }
}

/// A span of simulated time. Pass a [`Duration`], or a text such as `"150 ms"`, `"2 s"` or `"3 min"`.
#[derive(Debug)]
pub struct Time(Tested<u64>);

impl From<&str> for Time {
    fn from(text: &str) -> Time {
        Time(duration_us(text))
    }
}

impl From<&String> for Time {
    fn from(text: &String) -> Time {
        Time(duration_us(text))
    }
}

impl From<String> for Time {
    fn from(text: String) -> Time {
        Time(duration_us(&text))
    }
}

impl From<Duration> for Time {
    fn from(duration: Duration) -> Time {
        Time(Ok(u64::try_from(duration.as_micros()).unwrap_or(u64::MAX)))
    }
}

/// # Waiting
impl Cluster<'_> {
    /// Lets this much time pass.
    #[track_caller]
    pub fn run(&self, time: impl Into<Time>) {
        self.drive(|driver| driver.run(time.into().0?));
    }

    /// Runs until a condition such as `service = up` is true, and returns how long that took. It panics if the time runs out.
    /// To count from now on, write `new event raft.becomes-leader` or `2 new operations ok`.
    #[track_caller]
    pub fn within(&self, time: impl Into<Time>, condition: impl AsRef<str>) -> Duration {
        Duration::from_micros(self.drive(|driver| driver.within(time.into().0?, condition.as_ref())))
    }

    /// Lets this much time pass, and panics as soon as the condition is false.
    #[track_caller]
    pub fn throughout(&self, time: impl Into<Time>, condition: impl AsRef<str>) {
        self.drive(|driver| driver.throughout(time.into().0?, condition.as_ref()));
    }

    /// Waits up to a minute for a running node with this role, and returns its name. Of several, it takes the first of
    /// [`all`](Self::all).
    #[track_caller]
    pub fn one(&self, role: &str) -> &str {
        self.name(self.drive(|driver| driver.one(role)))
    }

    /// Sends a request such as `"put x 7"` or a [`Request`], and waits up to a minute for its result. That result may be a failure.
    #[track_caller]
    pub fn ask<'r>(&self, request: impl Into<Request<'r>>) -> Reply {
        let operation = self.drive(|driver| driver.ask(request.into()));
        let latency_us = operation.returned_us.map_or(0, |returned_us| returned_us - operation.invoked_us);
        Reply {
            outcome: operation.outcome,
            response: operation.response.unwrap_or_default(),
            latency: Duration::from_micros(latency_us),
        }
    }

    /// Gives a server of your own node a command, which `Node::command` handles, and waits up to a minute for the answer. It follows
    /// redirects, and panics at a refusal. Name the answer's type, as in `let added: bool = cluster.command("leader", &Add(n3))`.
    #[track_caller]
    pub fn command<Answer: DeserializeOwned>(&self, server: &str, command: &impl Serialize) -> Answer {
        #[derive(Deserialize)]
        struct Body<Answer> {
            answer: Answer,
        }
        let json = serde_json::to_string(command);
        let json = self.expect(json.map_err(|why| Failure::mistake("The command cannot be written as JSON", &why.to_string())));
        let body = self.drive(|driver| driver.command(server, &json));
        match serde_json::from_str::<Body<Answer>>(&body) {
            Ok(body) => body.answer,
            Err(why) => self.fail(&format!("The answer to {json} is not a `{}`: {why}.", std::any::type_name::<Answer>())),
        }
    }

    /// Lets this much time pass under random faults that the system claims to survive, and then repairs everything. The seed
    /// decides the faults. If a property is violated, now or later, the report describes a run with only the faults that matter.
    #[track_caller]
    pub fn nemesis(&self, time: impl Into<Time>) -> Faults {
        self.drive(|driver| driver.nemesis(time.into().0?, None))
    }

    /// Like [`nemesis`](Self::nemesis), with only these kinds of fault. They have the names of the fields of [`Faults`], and
    /// `"default"` stands for all that `nemesis` uses: `&["default", "drift", "retry", "full_disk"]`.
    #[track_caller]
    pub fn nemesis_with(&self, time: impl Into<Time>, kinds: &[&str]) -> Faults {
        self.drive(|driver| driver.nemesis(time.into().0?, Some(kinds)))
    }
}

/// # Acting
impl Cluster<'_> {
    /// Crashes a node, which loses all but its disk.
    #[track_caller]
    pub fn crash(&self, node: &str) {
        self.drive(|driver| driver.act_on(node, Action::Crash));
    }

    /// Restarts a crashed node with its disk.
    #[track_caller]
    pub fn restart(&self, node: &str) {
        self.drive(|driver| driver.act_on(node, Action::Restart));
    }

    /// Pauses a node. Its messages and timers wait.
    #[track_caller]
    pub fn pause(&self, node: &str) {
        self.drive(|driver| driver.act_on(node, Action::Pause));
    }

    /// Resumes a paused node.
    #[track_caller]
    pub fn resume(&self, node: &str) {
        self.drive(|driver| driver.act_on(node, Action::Resume));
    }

    /// Cuts these nodes off from all others, including clients. Earlier partitions stay.
    #[track_caller]
    pub fn partition(&self, nodes: &[&str]) {
        self.drive(|driver| driver.partition(nodes));
    }

    /// Ends all partitions.
    #[track_caller]
    pub fn heal(&self) {
        self.drive(|driver| driver.heal());
    }

    /// Performs any action of a scenario file, such as `"{ clock-jump = { node = 'S1', by = '2 s' } }"`.
    #[track_caller]
    pub fn act(&self, action: impl AsRef<str>) {
        self.drive(|driver| driver.act(&Value::from(action.as_ref())));
    }

    /// Adds a local event to a process of `clock`, and returns its number for [`order`](Self::order).
    #[track_caller]
    pub fn event(&self, process: &str) -> u64 {
        self.drive(|driver| driver.event(process))
    }

    /// Sends a message between two processes of `clock`, and returns the number of the sending event.
    #[track_caller]
    pub fn send(&self, from: &str, to: &str) -> u64 {
        self.drive(|driver| driver.send(from, to))
    }
}

/// # Reading
impl Cluster<'_> {
    /// The seed of this run.
    #[must_use]
    pub fn seed(&self) -> u64 {
        self.seed
    }

    /// The names of the running nodes with this role. Those with the highest term come first.
    #[track_caller]
    #[must_use]
    pub fn all(&self, role: &str) -> Vec<&str> {
        let nodes = reading::with_role(&self.playback.borrow(), &mut self.conditions.borrow_mut(), role);
        self.expect(nodes).into_iter().map(|node| self.name(node)).collect()
    }

    /// A node's field, by its name in conditions: `field::<u64>("S1", "term")`.
    ///
    /// `T` is an integer type, `bool`, [`Duration`], `String` for a word or a node, or `Vec<String>` for several nodes. Use an
    /// `Option` for a node or a stored key that may have no value.
    #[track_caller]
    #[must_use]
    pub fn field<T: DeserializeOwned>(&self, node: &str, field: &str) -> T {
        let read = reading::field(&self.playback.borrow(), &mut self.conditions.borrow_mut(), node, field, |us| {
            json!(Duration::from_micros(us))
        });
        let value = self.expect(read);
        let Ok(typed) = serde_json::from_str(&value.to_string()) else {
            let found = if value.is_object() { "a `Duration`".to_owned() } else { value.to_string() };
            self.fail(&format!("`{field}` of {node} is {found}, which is not a `{}`.", std::any::type_name::<T>()));
        };
        typed
    }

    /// What the clients get now, and why.
    #[track_caller]
    #[must_use]
    pub fn service(&self) -> Service {
        let row = self.expect(reading::service(&self.playback.borrow()));
        Service { state: row.state.name(), headline: row.headline, reason: row.reason }
    }

    /// Whether event `a` happened `before` or `after` event `b`, is `concurrent` with it, or is the `same`. The answer comes from
    /// the run's messages, whatever the nodes' clocks say. As in the clocks' checks, a rejected message orders nothing, and a
    /// restarted process counts as a new one.
    #[track_caller]
    #[must_use]
    pub fn order(&self, a: u64, b: u64) -> &'static str {
        self.drive(|driver| driver.order(a, b))
    }

    /// Whether [`order`](Self::order) is `before`.
    #[track_caller]
    #[must_use]
    pub fn happened_before(&self, a: u64, b: u64) -> bool {
        self.order(a, b) == "before"
    }

    /// Whether [`order`](Self::order) is `concurrent`.
    #[track_caller]
    #[must_use]
    pub fn are_concurrent(&self, a: u64, b: u64) -> bool {
        self.order(a, b) == "concurrent"
    }

    /// The address that opens this moment in the lab.
    #[track_caller]
    #[must_use]
    pub fn link(&self) -> String {
        self.expect(self.case.link(&self.lab()))
    }

    /// The whole lab, to read logs, messages and pictures. Drop the result before the next call that acts or waits.
    ///
    /// A run of your own node records nothing until this call, [`link`](Self::link) or a failure. It is then played again.
    #[track_caller]
    pub fn lab(&self) -> Ref<'_, Playback> {
        if is_lean(&self.playback.borrow()) {
            self.drive(|driver| driver.record());
        }
        self.playback.borrow()
    }

    /// Paints the cluster diagram at the canvas's size, in the light theme.
    #[cfg(target_arch = "wasm32")]
    #[track_caller]
    pub fn paint(&self, canvas: &web_sys::HtmlCanvasElement) {
        self.expect(crate::platform::paint(&self.lab(), canvas));
    }
}

impl<'a> Cluster<'a> {
    #[track_caller]
    pub(super) fn open(case: &'a Case, seed: u64, test: &'a str) -> Cluster<'a> {
        let playback = case.open(seed);
        let naming = playback.run().session().run().naming();
        let cluster = Cluster {
            case,
            seed,
            names: (0..naming.nodes() as u16).map(|node| naming.name(NodeId(node))).collect(),
            playback: RefCell::new(playback),
            conditions: RefCell::default(),
            mistake: OnceCell::new(),
            has_reported: Cell::new(false),
            failure_file: FailureFile::new(case, test),
        };
        cluster.drive(|driver| driver.start());
        cluster
    }

    /// Fails for a wrong call whose panic the test has caught, and for what only the whole run shows.
    #[track_caller]
    pub(super) fn finish(&self) {
        if let Some(message) = self.mistake.get() {
            self.fail(message);
        }
        self.drive(|driver| driver.finish());
    }

    /// Whether a panic has carried the report already.
    pub(super) fn has_reported(&self) -> bool {
        self.has_reported.get()
    }

    #[track_caller]
    pub(super) fn fail(&self, message: &str) -> ! {
        self.has_reported.set(true);
        let message = &match self.try_drive(|driver| driver.record()) {
            Some(Err(differs)) => format!("{message}\n{}", differs.message),
            _ => message.to_owned(),
        };
        let Ok(report) = self.playback.try_borrow().map(|playback| self.case.report(&playback, message)) else {
            // In wasm, a panic outside the nodes and checkers, as in `System::portray`, leaves the playback borrowed.
            panic!("{message}\n\nSeed {}.\n", self.seed);
        };
        let text = format!("{message}\n\n{report}\n");
        let file_line = self.failure_file.prepare(self.seed, &text);
        self.write_failure_file();
        panic!("{text}{file_line}");
    }

    pub(super) fn write_failure_file(&self) {
        if let Ok(playback) = self.playback.try_borrow() {
            self.failure_file.write(&playback);
        }
    }

    #[track_caller]
    fn drive<T>(&self, call: impl FnOnce(&mut Driver<'_>) -> Tested<T>) -> T {
        let in_use = || Err(Failure::mistake("The result of `lab()` is still in use", "Drop it before this call"));
        self.expect(self.try_drive(call).unwrap_or_else(in_use))
    }

    /// `None` if the playback is borrowed.
    fn try_drive<T>(&self, call: impl FnOnce(&mut Driver<'_>) -> T) -> Option<T> {
        let playback = &mut *self.playback.try_borrow_mut().ok()?;
        Some(call(&mut Driver { case: self.case, playback, conditions: &mut *self.conditions.try_borrow_mut().ok()? }))
    }

    #[track_caller]
    fn expect<T>(&self, result: Tested<T>) -> T {
        match result {
            Ok(value) => value,
            Err(Failure { message, is_mistake }) => {
                if is_mistake {
                    self.mistake.get_or_init(|| message.clone());
                }
                self.fail(&message)
            }
        }
    }

    fn name(&self, node: NodeId) -> &str {
        &self.names[node.index()]
    }
}
