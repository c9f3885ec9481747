//! Turns the records of the nemesis into faults with a start and an end.
//!
//! Each test names its own operations, so their meaning follows from their verbs and from the other names in the file:
//! `start` begins a partition beside `stop`, but repairs a node beside `kill`. No verdict depends on a fault.

use super::terms::printable;
use netsplit_judge::{Fault, FaultRecord};
use rustc_hash::FxHashSet;

/// The most faults that are open at once. A further one ends with its records.
const OPEN_MAX: usize = 64;
/// The most targets of one fault.
const TARGETS_MAX: usize = 32;
/// The most characters of a name or a target.
const NAME_MAX: usize = 40;
/// The name of a fault whose records say only `start` and `stop`.
const UNNAMED: &str = "nemesis";

/// One record of the nemesis.
#[derive(Debug)]
pub(super) struct NemesisRecord {
    /// The words of its operation in lower case, with spaces between them.
    function: String,
    targets: Vec<String>,
    /// The kind of fault that its value describes.
    described: Option<&'static str>,
    has_failed: bool,
    pub(super) place: FaultRecord,
}

impl NemesisRecord {
    /// `value` is the source text of the record's value.
    pub(super) fn new(function: &str, value: &str, has_failed: bool, place: FaultRecord) -> NemesisRecord {
        let function = shortened(function).to_ascii_lowercase().replace(['-', '_'], " ");
        let lower = value.to_ascii_lowercase();
        let clues = [("isolated", "partition"), ("cut off", "partition"), ("killed", "kill"), ("paused", "pause")];
        let described = clues.into_iter().find(|(clue, _)| lower.contains(clue)).map(|(_, kind)| kind);
        NemesisRecord { function, targets: targets(value), described, has_failed, place }
    }

    /// About the memory that it takes.
    pub(super) fn bytes(&self) -> usize {
        2 * size_of::<NemesisRecord>() + (1 + self.targets.len()) * NAME_MAX
    }
}

fn shortened(text: &str) -> String {
    printable(&text.chars().take(NAME_MAX).collect::<String>())
}

/// The names in a value that is one name or a list of names.
fn targets(value: &str) -> Vec<String> {
    let list = value.trim().trim_start_matches("#{").trim_start_matches(['[', '(']).trim_end_matches([']', ')', '}']);
    let is_sentence = value.starts_with('"') && value.contains(' ');
    if is_sentence || list.contains(['[', '{', '(']) {
        return Vec::new();
    }
    let names = list.split([' ', ',', '\n', '\t']).map(|name| name.trim_matches(['"', ':']));
    names.filter(|name| !matches!(*name, "" | "nil" | "null")).take(TARGETS_MAX).map(shortened).collect()
}

/// The faults that one repair ends.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Family {
    Kill,
    Pause,
    Clock,
    Partition,
    /// Begun by `start` and ended by `stop`, or by any repair of the same object.
    Other,
}

/// What an operation does, and to which object: `tserver` in `kill-tserver`.
#[derive(Clone, Copy)]
enum Effect<'a> {
    Begins(Family, &'a str),
    Repairs(Family, &'a str),
    /// It has no known repair, as `bitflip` has none.
    Strikes(&'a str),
    Nothing,
}

/// The verb and the object of a name. The verb comes first, except in names such as `partition-start`.
fn split(function: &str) -> (&str, &str) {
    match function.rsplit_once(' ') {
        Some((object, verb @ ("start" | "stop" | "end" | "heal" | "reset"))) => (verb, object),
        _ => function.split_once(' ').unwrap_or((function, "")),
    }
}

/// What the names in a whole file say about each other.
#[derive(Default)]
struct Vocabulary<'a> {
    killed: FxHashSet<&'a str>,
    paused: FxHashSet<&'a str>,
    repaired: FxHashSet<&'a str>,
    has_plain_stop: bool,
}

impl<'a> Vocabulary<'a> {
    fn of(records: &'a [NemesisRecord]) -> Vocabulary<'a> {
        let mut vocabulary = Vocabulary::default();
        for record in records {
            match split(&record.function) {
                ("kill" | "crash", object) => _ = vocabulary.killed.insert(object),
                ("pause" | "suspend" | "freeze", object) => _ = vocabulary.paused.insert(object),
                ("stop", "") => vocabulary.has_plain_stop = true,
                _ => {}
            }
        }
        for record in records {
            if let Effect::Repairs(_, object) = vocabulary.effect(&record.function)
                && !object.is_empty()
            {
                vocabulary.repaired.insert(object);
            }
        }
        vocabulary
    }

    /// Whether `start` and `stop` act on a process, and not on a fault.
    fn is_process(&self, object: &str) -> bool {
        match object {
            "" => !self.killed.is_empty() && !self.has_plain_stop,
            "node" | "nodes" | "db" | "server" | "process" | "master" | "tserver" => true,
            _ => self.killed.contains(object) || self.paused.contains(object),
        }
    }

    fn effect(&self, function: &'a str) -> Effect<'a> {
        let (verb, object) = split(function);
        match verb {
            "check" | "noop" | "sleep" | "wait" | "log" | "" => Effect::Nothing,
            "start" if self.is_process(object) => Effect::Repairs(Family::Kill, object),
            "stop" if self.is_process(object) => Effect::Begins(Family::Kill, object),
            "start" => Effect::Begins(Family::Other, object),
            "stop" | "end" | "recover" | "repair" | "restore" => Effect::Repairs(Family::Other, object),
            "kill" | "crash" => Effect::Begins(Family::Kill, object),
            "restart" | "revive" => Effect::Repairs(Family::Kill, object),
            "pause" | "suspend" | "freeze" => Effect::Begins(Family::Pause, object),
            "resume" if self.paused.is_empty() && !object.is_empty() => Effect::Repairs(Family::Other, object),
            "resume" | "unpause" | "unfreeze" => Effect::Repairs(Family::Pause, object),
            "bump" | "strobe" | "skew" | "clock" => Effect::Begins(Family::Clock, ""),
            "reset" => Effect::Repairs(Family::Clock, ""),
            "partition" | "isolate" => Effect::Begins(Family::Partition, object),
            "heal" | "reconnect" => Effect::Repairs(Family::Partition, object),
            _ if self.repaired.contains(object) => Effect::Begins(Family::Other, object),
            _ => Effect::Strikes(function),
        }
    }
}

/// A fault that is not repaired yet.
struct Open<'a> {
    /// Its index among the faults.
    index: usize,
    family: Family,
    object: &'a str,
    /// The targets that no repair has named.
    remaining: Vec<&'a String>,
}

impl Open<'_> {
    /// How well a repair fits this fault, from 0 (not at all) upward. Only the best fits end.
    fn fit(&self, name: &str, family: Family, object: &str) -> u8 {
        let is_family = self.family == family || (family == Family::Partition && name.contains("partition"));
        if object == "all" && matches!(family, Family::Other | Family::Partition) {
            3
        } else if is_family && self.object == object {
            4
        } else if is_family && (object.is_empty() || object == "all" || family == Family::Partition) {
            3
        } else if !object.is_empty() && (self.object == object || name.starts_with(object)) {
            // A process that is resumed is still down, and one that is started is still paused.
            if matches!((self.family, family), (Family::Kill, Family::Pause) | (Family::Pause, Family::Kill)) { 0 } else { 2 }
        } else {
            let is_general = object.is_empty() && matches!(family, Family::Other | Family::Partition);
            u8::from(is_general || (is_family && family != Family::Other && self.object.is_empty()))
        }
    }
}

#[derive(Default)]
struct Faults<'a> {
    all: Vec<Fault>,
    open: Vec<Open<'a>>,
}

impl<'a> Faults<'a> {
    /// A fault that strikes again before its repair only gains targets.
    fn begin(&mut self, name: &str, family: Family, object: &'a str, call: &'a NemesisRecord) {
        let known = self.open.iter().position(|open| self.all[open.index].name == name);
        if known.is_none() {
            if self.open.len() == OPEN_MAX {
                return self.strike(name, call, call.place);
            }
            self.open.push(Open { index: self.all.len(), family, object, remaining: Vec::new() });
            self.all.push(Fault { name: name.to_owned(), targets: Vec::new(), start: call.place, end: None });
        }
        let at = known.unwrap_or(self.open.len() - 1);
        let open = &mut self.open[at];
        let targets = &mut self.all[open.index].targets;
        for target in call.targets.iter().filter(|_| family != Family::Clock) {
            if !open.remaining.contains(&target) && open.remaining.len() < TARGETS_MAX {
                open.remaining.push(target);
            }
            if !targets.contains(target) && targets.len() < TARGETS_MAX {
                targets.push(target.clone());
            }
        }
    }

    /// Ends the faults that fit best, unless the repair names only some of their targets.
    fn repair(&mut self, family: Family, object: &str, call: &NemesisRecord, end: FaultRecord) {
        let Faults { all, open } = self;
        let best = open.iter().map(|open| open.fit(&all[open.index].name, family, object)).max().unwrap_or(0).max(1);
        open.retain_mut(|open| {
            if open.fit(&all[open.index].name, family, object) < best {
                return true;
            }
            let before = open.remaining.len();
            open.remaining.retain(|target| *target == "all" || !call.targets.contains(target));
            let is_partial = (1..before).contains(&open.remaining.len());
            if !is_partial {
                all[open.index].end = Some(end);
            }
            is_partial
        });
    }

    fn strike(&mut self, name: &str, call: &NemesisRecord, end: FaultRecord) {
        self.all.push(Fault { name: name.to_owned(), targets: call.targets.clone(), start: call.place, end: Some(end) });
    }
}

/// The faults in the order of their starts. Each lasts from its first invocation until its repair is complete.
pub(super) fn faults(records: &[NemesisRecord]) -> Vec<Fault> {
    let vocabulary = Vocabulary::of(records);
    // Jepsen records an invocation and a completion, both as `info`. Other tools write one record.
    let is_paired = records.chunks(2).all(|pair| pair[0].function == pair[pair.len() - 1].function);
    let mut faults = Faults::default();
    for operation in records.chunks(if is_paired { 2 } else { 1 }) {
        let (call, completion) = (&operation[0], &operation[operation.len() - 1]);
        match vocabulary.effect(&call.function) {
            _ if completion.has_failed => {}
            // Jepsen starts all nodes at the end of a test, even if it has killed none.
            Effect::Begins(..) if call.function == "start" && call.targets == ["all"] => {}
            Effect::Begins(family, object) => {
                let name = match split(&call.function) {
                    _ if family == Family::Clock => "clock skew",
                    ("start", "") => completion.described.unwrap_or(UNNAMED),
                    ("start", _) => object,
                    _ => &call.function,
                };
                faults.begin(name, family, object, call);
            }
            // A restart without a kill interrupts a running node.
            Effect::Repairs(Family::Kill, _) if vocabulary.killed.is_empty() && faults.open.is_empty() => {
                if call.function.starts_with("restart") {
                    faults.strike(&call.function, call, completion.place);
                }
            }
            Effect::Repairs(family, object) => faults.repair(family, object, call, completion.place),
            Effect::Strikes(name) => faults.strike(name, call, completion.place),
            Effect::Nothing => {}
        }
    }
    faults.all
}
