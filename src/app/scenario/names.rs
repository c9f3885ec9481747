//! Checks that a predicate names only what its system has. `no event raft.comits` would always hold, and check nothing.

use super::diagnostic::{Diagnostic, did_you_mean, nearest};
use super::predicate::{OUTCOMES, STATUSES, names_of};
use netsplit_contract::byzantine;
use netsplit_contract::inspect::{FieldKind, NodeStatus, SystemInfo};
use netsplit_contract::mixed::Systems;
use netsplit_contract::pair::systems_of;
use netsplit_contract::run::Run;
use netsplit_contract::{keys, stored};
use netsplit_judge::Model;
use netsplit_sim::naming::NodeNames;
use netsplit_sim::plan::Action;
use netsplit_sim::trace::Event;
use netsplit_sim::traitor::{self, TraitorAct};
use netsplit_timeline::predicate::{Operand, Predicate, SERVICE, Test};
use netsplit_timeline::text_values::is_word;
use netsplit_toolkit::service::ServiceState;
use netsplit_words::{self as words, Lang};

type Known = Result<(), Diagnostic>;

/// Checks a predicate that came as data. In a text, the parser checks each name where it stands.
pub fn check(predicate: &Predicate, nodes: impl Into<NodeNames>, info: &SystemInfo) -> Known {
    check_with(predicate, &nodes.into(), Systems([info; 2]))
}

/// Like [`check`], for an open run. In a pair, each condition is checked against the system of the run that it is about.
pub fn check_in(predicate: &Predicate, run: &dyn Run) -> Known {
    check_with(predicate, &run.naming(), systems_of(run))
}

fn check_with(predicate: &Predicate, cluster: &NodeNames, systems: Systems<'_>) -> Known {
    let [info, second] = systems.0;
    if let Some(plain) = predicate.of_second() {
        return check_with(&plain, cluster, Systems([second; 2]));
    }
    let exists = |node: &netsplit_base::NodeId| {
        let message = format!("no node has the number {}", node.0);
        if node.index() < cluster.nodes() { Ok(()) } else { Err(Diagnostic::at("", message, names_of(cluster))) }
    };
    match predicate {
        Predicate::And(parts) | Predicate::Or(parts) => parts.iter().try_for_each(|part| check_with(part, cluster, systems)),
        Predicate::Not(part) => check_with(part, cluster, systems),
        Predicate::Nodes { of, tests, .. } => {
            of.iter().try_for_each(exists)?;
            tests.iter().try_for_each(|test| tested_field(&test.field, info).and_then(|()| value(test, cluster, info)))
        }
        Predicate::Event { key, node, .. } => node.iter().try_for_each(exists).and_then(|()| event(key, info)),
        Predicate::Verdict { property: id, status } if id == SERVICE => one_of("state", status, &ServiceState::NAMES),
        Predicate::Verdict { property: id, status } => property(id, info).and_then(|()| one_of("verdict", status, &STATUSES)),
        Predicate::Operations { outcome, .. } => one_of("outcome", outcome, &OUTCOMES),
        Predicate::Time { .. } => Ok(()),
    }
}

fn one_of(what: &str, word: &str, known: &[&str]) -> Known {
    let unknown = || Diagnostic::at("", format!("unknown {what} `{word}`"), did_you_mean(word, known.iter().copied()));
    if known.contains(&word) { Ok(()) } else { Err(unknown()) }
}

/// Checks the key of an event: one of the world's, or of a note that the system's nodes make.
pub(super) fn event(key: &str, info: &SystemInfo) -> Known {
    let notes = info.notes.iter().chain(traitor::notes::ALL).map(|kind| kind.key);
    let known = || Event::KEYS.into_iter().chain(Action::KEYS).chain(TraitorAct::KEYS).chain(notes.clone());
    if known().any(|known| known == key) {
        return Ok(());
    }
    let without_system = || known().find(|known| last_part(known) == key);
    let hint = match without_system().or_else(|| nearest(key, known())) {
        Some(meant) => format!("did you mean `{meant}`?"),
        None => "`netsplit run --json` prints the key of every event".to_owned(),
    };
    Err(Diagnostic::at("", format!("unknown event `{key}`"), hint))
}

/// Checks the id of a property.
pub(super) fn property(id: &str, info: &SystemInfo) -> Known {
    let measured = Model::ALL.into_iter().map(Model::name).filter(|model| !info.properties.contains(model));
    let known = info.properties.iter().copied().chain(measured);
    let unknown = || {
        let hint = did_you_mean(id, known.clone());
        Diagnostic::at("", format!("{} has no property `{id}`", info.id), hint)
    };
    if known.clone().any(|known| known == id) { Ok(()) } else { Err(unknown()) }
}

/// Checks the name of a field: at least one role must have it.
pub(super) fn field(name: &str, info: &SystemInfo) -> Known {
    let known = ["role", "status"].into_iter().chain(info.fields.iter().map(|(key, _)| last_part(key)));
    if byzantine::is_field(name) || known.clone().any(|known| known == name) {
        return Ok(());
    }
    Err(Diagnostic::at("", format!("nodes of {} have no field `{name}`", info.id), did_you_mean(name, known)))
}

/// Checks the field of a condition, which may also name a stored key.
pub fn tested_field(name: &str, info: &SystemInfo) -> Known {
    let Some(key) = stored::key_in(name) else { return field(name, info) };
    if keys::seat(key).is_some() {
        return Ok(());
    }
    keys::number(key, "key").map(drop).map_err(|why| Diagnostic::at("", why, "for example `S1.stored.x = 7`"))
}

/// Whether a field can be compared with nodes.
pub(super) fn holds_nodes(field: &str, info: &SystemInfo) -> bool {
    let nodes = |kind: &FieldKind| matches!(kind, FieldKind::Node | FieldKind::Nodes);
    stored::key_in(field).is_some() || info.fields.iter().any(|(key, kind)| last_part(key) == field && nodes(kind))
}

/// Whether a field holds a time.
pub(super) fn is_time(field: &str, info: &SystemInfo) -> bool {
    has_kind(field, FieldKind::Duration, info)
}

pub(super) fn has_kind(field: &str, wanted: FieldKind, info: &SystemInfo) -> bool {
    info.fields.iter().any(|(key, kind)| last_part(key) == field && *kind == wanted)
}

/// The word of a field for which the lab shows this other text, such as `backing-off` for `backing off`.
pub(super) fn word_shown_as(text: &str, field: &str, info: &SystemInfo) -> Option<&'static str> {
    let named = info.fields.iter().filter(|(key, _)| last_part(key) == field);
    let keys: Vec<&'static str> = match field {
        "role" => info.roles.iter().map(|role| role.key).collect(),
        "status" => NodeStatus::ALL.map(NodeStatus::name).into(),
        _ => named.flat_map(|(_, kind)| words_of(*kind)).copied().collect(),
    };
    if keys.iter().any(|key| last_part(key).eq_ignore_ascii_case(text)) {
        return None;
    }
    let hyphenated = text.replace(' ', "-");
    for key in keys {
        if last_part(key) == hyphenated || words::text(Lang::En, key).is_some_and(|shown| shown.eq_ignore_ascii_case(text)) {
            return Some(last_part(key));
        }
    }
    None
}

/// Checks that a number other than 0 has a unit if, and only if, its field holds a time.
pub(super) fn unit(Test { field, with, .. }: &Test, has_unit: bool, info: &SystemInfo) -> Known {
    match with {
        Operand::Int(0) | Operand::Name(_) | Operand::Node(_) => Ok(()),
        Operand::Int(_) if has_unit == is_time(field, info) => Ok(()),
        Operand::Int(_) if has_unit => Err(Diagnostic::at("", format!("`{field}` is not a time"), "leave out the unit")),
        Operand::Int(number) => {
            Err(Diagnostic::at("", format!("`{field}` is a time"), format!("add a unit, as in `{number} ms`")))
        }
    }
}

/// Checks that a field can have the value that it is compared with.
pub(super) fn value(test: &Test, cluster: &NodeNames, info: &SystemInfo) -> Known {
    let field = test.field.as_str();
    if test.is_of_presence() && !matches!(field, "role" | "status") {
        return Ok(());
    }
    if stored::key_in(field).is_some() {
        let Operand::Name(found) = &test.with else { return Ok(()) };
        if !is_word(found) {
            return Ok(());
        }
        return Err(Diagnostic::at(
            "",
            format!("`{field}` is never `{found}`"),
            "compare it with a number, or a lock with a client",
        ));
    }
    let named = info.fields.iter().filter(|(key, _)| last_part(key) == field);
    let kinds: Vec<FieldKind> =
        named.map(|(_, kind)| *kind).chain(byzantine::is_field(field).then_some(FieldKind::Bool)).collect();
    let words: Vec<&str> = match field {
        "role" => info.roles.iter().map(|role| role.name()).collect(),
        "status" => NodeStatus::ALL.map(NodeStatus::name).into(),
        _ => kinds.iter().flat_map(|kind| words_of(*kind)).copied().map(last_part).collect(),
    };
    let (can_be, found) = match &test.with {
        Operand::Int(int) => {
            let counts = |kind: &FieldKind| !matches!(kind, FieldKind::Node | FieldKind::Word(_));
            (kinds.iter().any(counts), int.to_string())
        }
        Operand::Node(node) => {
            let nodes = |kind: &FieldKind| matches!(kind, FieldKind::Node | FieldKind::Nodes);
            (kinds.iter().any(nodes), cluster.name(*node))
        }
        Operand::Name(name) => {
            let known = words.iter().any(|word| word.eq_ignore_ascii_case(last_part(name)));
            let is_set = name.starts_with('[') && kinds.contains(&FieldKind::Nodes);
            if is_set && test.needs_order() {
                return Err(Diagnostic::at("", "lists of nodes have no order", "use `=` or `!=`, or a number of nodes"));
            }
            (known || is_set || kinds.contains(&FieldKind::Data), name.clone())
        }
    };
    if can_be {
        return Ok(());
    }
    let hint = match kinds.first() {
        Some(FieldKind::Int | FieldKind::Duration) => "the field is a number".to_owned(),
        Some(FieldKind::Node) => format!("the field is a node or `none`; {}", names_of(cluster)),
        Some(FieldKind::Nodes) => "compare it with a node or a number of nodes".to_owned(),
        Some(FieldKind::Data) => "the field is text".to_owned(),
        None | Some(FieldKind::Bool | FieldKind::Word(_)) => did_you_mean(&found, words.iter().copied()),
    };
    Err(Diagnostic::at("", format!("`{field}` is never `{found}`"), hint))
}

/// The words that a field of this kind can be equal to.
fn words_of(kind: FieldKind) -> &'static [&'static str] {
    match kind {
        FieldKind::Bool => &["yes", "no"],
        FieldKind::Node => &["none"],
        FieldKind::Word(words) => words,
        _ => &[],
    }
}

fn last_part(key: &str) -> &str {
    key.rsplit('.').next().unwrap_or(key)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::predicate::{parse, parse_for};
    use netsplit_base::NodeId;
    use netsplit_sim::plan::Cluster;
    use netsplit_timeline::predicate::Count;

    const CLUSTER: Cluster = Cluster { servers: 5, clients: 2 };

    /// What is wrong with a text, and with the same predicate as data.
    #[track_caller]
    fn refused(system: &str, text: &str) -> Diagnostic {
        let info = netsplit_toolkit::info(system).expect("a system");
        let wrong = parse_for(text, CLUSTER, info).expect_err(text);
        let data = check(&parse(text, CLUSTER).expect(text), CLUSTER, info).expect_err(text);
        assert_eq!((&wrong.message, &wrong.hint), (&data.message, &data.hint));
        wrong
    }

    #[test]
    fn an_unknown_name_is_refused_with_its_position() {
        for (system, text, column, message, hint) in [
            ("raft", "no event raft.comits at S1", 10, "unknown event `raft.comits`", "did you mean `raft.commits`?"),
            ("raft", "3 x event becomes-leader", 11, "`becomes-leader`", "did you mean `raft.becomes-leader`?"),
            ("raft", "event lock.holds", 7, "`lock.holds`", "prints the key"),
            ("raft", "1 node with rolle = leader", 13, "nodes of raft have no field `rolle`", "did you mean `role`?"),
            ("raft", "not S1.trem >= 2", 8, "`trem`", "did you mean `term`?"),
            ("rpc", "S1.epoch = 2", 4, "`epoch`", "choose from: role, status, "),
            ("raft", "time >= 1 s or S1.role = leeder", 26, "`role` is never `leeder`", "did you mean `leader`?"),
            ("raft", "S1.role = holder", 11, "`holder`", "choose from: follower, "),
            ("raft", "S1.status != crahsed", 14, "`crahsed`", "did you mean `crashed`?"),
            ("raft", "S1.term = leader", 11, "`term` is never `leader`", "the field is a number"),
            ("raft", "S1.leader = S9", 13, "`leader` is never `S9`", "S1 to S5"),
            ("raft", "S1.role = 3", 11, "`role` is never `3`", "choose from: "),
            ("lock", "c1.believes = true", 15, "`believes` is never `true`", "choose from: yes, no"),
            ("rpc", "1 client with breaker = opened", 25, "`breaker` is never `opened`", "did you mean `open`?"),
            ("raft", "verdict effect-once = holds", 9, "raft has no property `effect-once`", "choose from: election-safety"),
        ] {
            let wrong = refused(system, text);
            assert_eq!(wrong.place.column, column, "{text}: {wrong}");
            assert!(wrong.message.contains(message) && wrong.hint.contains(hint), "{text}: {wrong}");
        }
    }

    #[test]
    fn rarely_used_names_are_accepted() {
        for (system, text) in [
            ("raft", "event raft.disk-contradicts or event world.redrawn or event world.missed at S1"),
            ("raft", "S1.role = Leader and S1.role = raft.role.leader and S1.status = not-started"),
            ("raft", "S1.leader = none and S1.votes = S2 and S1.votes >= 3 and S1.store = anything"),
            ("lock", "S1.term >= 2 and event raft.becomes-leader and c1.believes = yes and c1.believes = 1"),
            ("rpc", "1 client with breaker = half-open, median >= 3 ms"),
        ] {
            let info = netsplit_toolkit::info(system).expect("a system");
            let predicate = parse_for(text, CLUSTER, info).unwrap_or_else(|wrong| panic!("{text}: {wrong}"));
            assert_eq!(check(&predicate, CLUSTER, info), Ok(()), "{text}");
        }
    }

    #[test]
    fn data_can_be_wrong_in_ways_that_texts_cannot() {
        let info = netsplit_toolkit::info("raft").expect("Raft");
        let refused = |predicate: Predicate| check(&predicate, CLUSTER, info).expect_err("nothing can be so").message;
        let event = |node| Predicate::Event { key: "world.crashed".into(), node, times: Count::AtLeast(1) };
        assert_eq!(check(&event(Some(NodeId(6))), CLUSTER, info), Ok(()));
        assert!(refused(event(Some(NodeId(7)))).contains("no node has the number 7"));
        let verdict = Predicate::Verdict { property: "log-matching".into(), status: "hold".into() };
        assert!(refused(Predicate::Not(Box::new(verdict))).contains("unknown verdict `hold`"));
        let operations = Predicate::Operations { outcome: "okay".into(), count: Count::All };
        assert!(refused(Predicate::And(vec![operations])).contains("unknown outcome `okay`"));
    }
}
