//! Refuses a condition on an event or a text that its run can never have. Such a condition has the same result whatever happens.

use crate::diagnostic::Diagnostic;
use netsplit_base::{NodeId, Side};
use netsplit_contract::fields::TextPart;
use netsplit_contract::pair::{part, systems_of};
use netsplit_contract::requirements::Condition;
use netsplit_contract::run::Run;
use netsplit_sim::plan::Plan;
use netsplit_sim::traitor::{self, TraitorAct};
use netsplit_timeline::predicate::{Operand, Predicate, Test};
use netsplit_timeline::text_values::{Part, are_numbers, parts};
use netsplit_toolkit as toolkit;
use netsplit_toolkit::note_needs::{self, NoteNeed};

type Possible = Result<(), Diagnostic>;

/// Checks all parts of a condition. `whole` is the plan's run at any moment. An action can make an event possible, so the plan
/// must have all actions up to the end of the wait.
pub fn check(condition: &Predicate, plan: &Plan, whole: &dyn Run) -> Possible {
    for (which, atom) in condition.atoms() {
        let run = part(whole, which);
        match &atom {
            Predicate::Event { key, node, .. } => check_event(key, *node, &systems_of(whole).plan_alone(plan, which), run)?,
            Predicate::Nodes { tests, .. } => tests.iter().try_for_each(|test| check_text(test, run))?,
            _ => {}
        }
    }
    Ok(())
}

fn check_event(key: &str, node: Option<NodeId>, plan: &Plan, run: &dyn Run) -> Possible {
    let (info, cluster) = (run.info(), run.cluster());
    let never = |place: &str, hint: &str| refusal(format!("the event `{key}` cannot occur {place}"), hint);
    let is_of_traitors = TraitorAct::KEYS.contains(&key) || traitor::notes::ALL.iter().any(|kind| kind.key == key);
    if is_of_traitors && run.lies().is_none() {
        return never("in this run", "this system has no traitors");
    }
    let Some(kind) = info.notes.iter().find(|kind| kind.key == key) else { return Ok(()) };
    if let Some(need) = note_needs::unmet(kind, plan, info) {
        return never("in this run", &remedy(need));
    }
    let at = |node| format!("at {}", run.naming().name(node));
    match (toolkit::side_of(info.id, kind), node) {
        (Side::Server, Some(node)) if cluster.is_client(node) => never(&at(node), "only servers have it"),
        (Side::Client, Some(node)) if !cluster.is_client(node) => never(&at(node), "only clients have it"),
        (Side::Client, None) if cluster.clients == 0 => never("in this run", "only clients have it"),
        _ => Ok(()),
    }
}

fn remedy(need: &NoteNeed) -> String {
    let mut ways = Vec::new();
    for condition in need.any_of {
        let way = match condition {
            Condition::Is(name, _) | Condition::Above(name, _) | Condition::BelowServers(name) => {
                format!("change the setting `{name}`")
            }
            Condition::Own(fact) => fact.hint.to_owned(),
            Condition::Broken(_) | Condition::NoDesign => continue,
        };
        if !ways.contains(&way) {
            ways.push(way);
        }
    }
    if let Some(verb) = need.verbs.first() {
        ways.push(format!("perform an action such as `{verb}` first"));
    }
    ways.join(", or ")
}

/// Checks a comparison with a field that holds a text, such as a vector.
fn check_text(test: &Test, run: &dyn Run) -> Possible {
    let (field, info) = (&test.field, run.info());
    let text = match &test.with {
        Operand::Name(text) if !test.is_of_presence() => text.clone(),
        Operand::Int(number) if info.is_vector(field) => number.to_string(),
        _ => return Ok(()),
    };
    let written = parts(&text);
    if info.is_vector(field) && !is_vector(&written, run) {
        let message = format!("`{field}` has {} entries in this run, and is never `{text}`", run.cluster().servers);
        return refusal(message, "write a number for each process, in parentheses and with commas");
    }
    if info.text_parts(field).is_some_and(|sorts| !written.iter().all(|part| can_have(sorts, part, run))) {
        return refusal(format!("`{field}` never has the form of `{text}`"), "write the value as the lab shows it");
    }
    Ok(())
}

/// Whether a text with these sorts of parts can have this one. A text with words may name a node, whose name is the user's choice.
fn can_have(sorts: &[TextPart], part: &Part, run: &dyn Run) -> bool {
    let sort = match part {
        Part::Number(_) => TextPart::Number,
        Part::Word(word) if word.starts_with(char::is_alphabetic) => TextPart::Word,
        Part::Word(_) => TextPart::OtherWord,
        Part::Sign(sign) => TextPart::Sign(*sign),
    };
    let names = run.naming();
    let mut nodes = (0..names.nodes() as u16).map(NodeId);
    sorts.contains(&sort) || sorts.contains(&TextPart::Word) && nodes.any(|node| parts(&names.name(node)).contains(part))
}

/// Whether a text has a number for each server, or entries with names such as `S1: 2`. A prime marks a restarted process.
fn is_vector(written: &[Part], run: &dyn Run) -> bool {
    if are_numbers(written) {
        return written.len() == usize::from(run.cluster().servers);
    }
    let names = run.naming();
    let unmarked: Vec<&Part> = written.iter().filter(|part| **part != Part::Sign('\'')).collect();
    unmarked
        .chunks(3)
        .all(|entry| matches!(entry, [Part::Word(name), Part::Sign(':'), Part::Number(_)] if names.node(name).is_some()))
}

fn refusal(message: String, hint: &str) -> Possible {
    Err(Diagnostic::at("", message, hint))
}
