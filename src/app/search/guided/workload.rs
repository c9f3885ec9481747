//! The requests of clients and the system's own actions, such as a change of members. Each run uses only some verbs.

use super::draws::Draws;
use netsplit_base::NodeId;
use netsplit_base::random::Sequence;
use netsplit_contract::run::Run;
use netsplit_sim::plan::{Action, Operation};
use netsplit_toolkit::{self as toolkit, DefaultValue};

/// How often a request or an action is drawn until the system understands it.
const TRIES: usize = 12;
/// The keys of requests.
const KEYS: [&str; 3] = ["x", "y", "z"];

/// The requests of one run.
#[derive(Clone)]
pub(super) struct Workload {
    verbs: Vec<&'static str>,
    action_verbs: Vec<&'static str>,
    keys: usize,
    /// The chance that a request names the server to ask.
    target_ppm: u32,
    /// The chance that a request has one more number than usual, such as a work time.
    optional_ppm: u32,
    /// The last value that a request has written.
    value: u64,
    /// The longest time between two requests that answer no event, microseconds.
    every_us: u64,
    next_us: Option<u64>,
    /// No request is made while this many are open.
    open_max: usize,
}

impl Workload {
    pub(super) fn new(run: &dyn Run, pace_us: u64, draws: &mut Sequence) -> Workload {
        let every_us = draws.magnitude(pace_us / 8, 8 * pace_us);
        let mut workload = Workload {
            verbs: Vec::new(),
            // Only its test knows the commands of a program.
            action_verbs: if run.program().is_some() { Vec::new() } else { run.action_verbs().to_vec() },
            keys: draws.one_of([1, 1, 1, 2, 3, 3]),
            target_ppm: draws.one_of([0, 500_000, 1_000_000]),
            optional_ppm: draws.one_of([0, 0, 400_000]),
            // Above the small values that readers type, and those of an earlier search.
            value: 100 + run.operation_count() as u64,
            every_us,
            next_us: None,
            open_max: draws.one_of([2, 3, 4, 8, 100]),
        };
        let node = NodeId(0);
        let mut verbs = run.info().verbs.to_vec();
        verbs.retain(|verb| workload.operation(run, verb, node, draws).is_some());
        // Verbs of one data type are neighbors in the list, and the usual ones come first.
        let first = if draws.one_in(2) { 0 } else { draws.index(verbs.len()) };
        if draws.one_in(4) {
            draws.shuffle(&mut verbs);
        }
        workload.verbs = verbs.into_iter().skip(first).take(draws.one_of([1, 2, 2, 2, 3, 4, 16])).collect();
        let share_ppm = draws.one_of([0, 300_000, 1_000_000]);
        workload.action_verbs.retain(|_| draws.chance(share_ppm));
        workload
    }

    /// Begins the requests, unless they are under way.
    pub(super) fn resume(&mut self, now_us: u64, draws: &mut Sequence) {
        self.next_us.get_or_insert_with(|| now_us.saturating_add(draws.magnitude(1_000, self.every_us)));
    }

    pub(super) fn stop(&mut self) {
        self.next_us = None;
    }

    /// The time of the next request that answers no event, microseconds; `None` if the requests have stopped.
    pub(super) fn next_us(&self) -> Option<u64> {
        self.next_us
    }

    /// The request that is due at [`Workload::next_us`].
    pub(super) fn next(&mut self, run: &dyn Run, draws: &mut Sequence) -> Option<Action> {
        self.next_us = self.next_us.map(|at_us| at_us.saturating_add(draws.range(1, self.every_us)));
        self.at(run, draws.node(run.cluster().servers.into()), draws)
    }

    /// A request or one of the system's actions, for this node if possible.
    pub(super) fn at(&mut self, run: &dyn Run, node: NodeId, draws: &mut Sequence) -> Option<Action> {
        let cluster = run.cluster();
        if !self.action_verbs.is_empty() && (cluster.clients == 0 || draws.one_in(2)) {
            return system_action(run, draws.pick(&self.action_verbs)?, node, draws);
        }
        let is_own = cluster.is_client(node) && draws.one_in(2);
        let client = if is_own { node } else { cluster.client(draws.index(cluster.clients.into()) as u16) };
        self.request(run, client, node, draws)
    }

    /// A request of one client, for this node if possible.
    pub(super) fn request(&mut self, run: &dyn Run, client: NodeId, node: NodeId, draws: &mut Sequence) -> Option<Action> {
        let verb = *draws.pick(&self.verbs).filter(|_| run.operations_with("pending") < self.open_max)?;
        let operation = self.operation(run, verb, node, draws)?;
        self.value += u64::from(operation.args.contains(&(self.value + 1)));
        Some(Action::Request { client, operation })
    }

    fn operation(&self, run: &dyn Run, verb: &str, node: NodeId, draws: &mut Sequence) -> Option<Operation> {
        let numbers = toolkit::entry(run.info().id)?.numbers.iter().find(|(of, _)| *of == verb);
        let (numbers, servers) = (numbers.map_or(&[][..], |(_, numbers)| numbers), usize::from(run.cluster().servers));
        let draw = |attempt: usize| {
            let args = numbers.iter().map(|number| match number.usual {
                DefaultValue::New => self.value + u64::from(!draws.one_in(8)),
                DefaultValue::Last => self.value - draws.one_of([0, 0, 1, 2]),
                DefaultValue::Is(usual @ 1..) if draws.one_in(2) => draws.magnitude(1, 8 * u64::from(usual)),
                DefaultValue::Is(usual) => usual.into(),
            });
            let mut args: Vec<u64> = args.collect();
            args.extend((attempt == 0 && draws.chance(self.optional_ppm)).then(|| draws.magnitude(1, 1_000)));
            // Some verbs take a node in place of a key.
            let key = if attempt < TRIES / 2 {
                KEYS[draws.index(self.keys)].to_owned()
            } else {
                run.naming().name(draws.node(servers))
            };
            let has_target = attempt % 3 < 2 && draws.chance(self.target_ppm);
            let target = has_target.then(|| if draws.one_in(2) { node } else { draws.node(servers) });
            Operation { verb: verb.to_owned(), key, args, target }
        };
        (0..TRIES).map(draw).find(|operation| run.understands(operation))
    }
}

/// One of the system's own actions, at this node if the system accepts that.
fn system_action(run: &dyn Run, verb: &str, node: NodeId, draws: &mut Sequence) -> Option<Action> {
    let servers = run.cluster().servers;
    let draw = |attempt: usize| {
        let node = if attempt < TRIES / 2 { node } else { draws.node(servers.into()) };
        let args = (0..draws.one_of([0, 1, 1, 2, 3])).map(|_| draws.range(1, servers.into())).collect();
        Action::System { verb: verb.to_owned(), node, args, text: String::new() }
    };
    (0..2 * TRIES).map(draw).find(|action| run.accepts(action).is_ok())
}
