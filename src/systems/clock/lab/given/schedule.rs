//! Checks that a diagram can happen, and gives each event a time.

use super::node_name;
use super::syntax::{Arrow, Diagram, Row};
use crate::core::script::{STEP_US, Script, ScriptedEvent};
use netsplit_base::NodeId;
use netsplit_drawing::text::joined;
use netsplit_sim::naming::NodeNames;
use netsplit_sim::plan::Plan;
use netsplit_toolkit::given::Mistake;
use netsplit_words::{self as words, Lang};

pub(super) fn script(diagram: &Diagram<'_>, lang: Lang) -> Result<Script, Mistake> {
    let plan = Plan::new("clock", diagram.rows.len() as u16, 1);
    let mut script = Script::default();
    for row in &diagram.rows {
        add_process(&mut script, row, &plan)?;
    }
    for arrow in &diagram.arrows {
        add_message(&mut script, arrow)?;
    }
    if script.events.is_empty() {
        return Err(Mistake { line: None, message: words::word(lang, "clock.given.error.empty").to_owned() });
    }
    set_times(&mut script);
    Ok(script)
}

fn add_process(script: &mut Script, Row { line, process, events, .. }: &Row<'_>, plan: &Plan) -> Result<(), Mistake> {
    if script.processes.iter().any(|known| known.eq_ignore_ascii_case(process)) {
        return Err(line.mistake("process-twice", &[("name", process)]));
    }
    let node = NodeId(script.processes.len() as u16);
    script.processes.push(process.clone());
    if NodeNames::problem(plan, |node| node_name(script, node)).is_some() {
        return Err(line.mistake("process-name", &[("name", process)]));
    }
    for name in events {
        if script.events.iter().any(|known| known.name == *name) {
            return Err(line.mistake("event-twice", &[("name", name)]));
        }
        script.events.push(ScriptedEvent { name: name.clone(), node, at_us: 0, source: None });
    }
    Ok(())
}

fn add_message(script: &mut Script, Arrow { line, from, to }: &Arrow<'_>) -> Result<(), Mistake> {
    if script.processes.is_empty() {
        return Err(line.refusal("no-row"));
    }
    let send = find(script, from).ok_or_else(|| line.mistake("unknown", &[("name", from)]))?;
    let receipt = find(script, to).ok_or_else(|| line.mistake("unknown", &[("name", to)]))?;
    if script.events[send].node == script.events[receipt].node {
        return Err(line.mistake("same-process", &[("from", from), ("to", to)]));
    }
    if let Some(chain) = chain(script, receipt, send, &mut Vec::new()) {
        let names = chain.into_iter().chain([receipt]).map(|index| &script.events[index].name);
        return Err(line.mistake("cycle", &[("cycle", &joined(names, " → "))]));
    }
    if let Some(other) = script.events[receipt].source {
        return Err(line.mistake("two-receipts", &[("from", &script.events[other].name), ("to", to)]));
    }
    script.events[receipt].source = Some(send);
    Ok(())
}

/// The event with this name. Its case may differ, unless the name could then mean a process or two events.
fn find(script: &Script, name: &str) -> Option<usize> {
    let exact = script.events.iter().position(|event| event.name == name);
    if exact.is_some() || script.processes.iter().any(|process| process == name) {
        return exact;
    }
    let mut similar = (0..script.events.len()).filter(|index| script.events[*index].name.eq_ignore_ascii_case(name));
    let first = similar.next();
    if similar.next().is_none() { first } else { None }
}

/// The send that an event receives, and the previous event of its process.
fn causes(script: &Script, index: usize) -> Vec<usize> {
    let event = &script.events[index];
    let mut causes = Vec::from_iter(event.source);
    if index > 0 && script.events[index - 1].node == event.node {
        causes.push(index - 1);
    }
    causes
}

/// The events on a way from one event to another, both included.
fn chain(script: &Script, from: usize, to: usize, visited: &mut Vec<usize>) -> Option<Vec<usize>> {
    if from == to {
        return Some(vec![to]);
    }
    if visited.contains(&to) {
        return None;
    }
    visited.push(to);
    let mut way = causes(script, to).into_iter().find_map(|cause| chain(script, from, cause, visited))?;
    way.push(to);
    Some(way)
}

/// Puts each event midway between its earliest and its latest step. The earliest would give its Lamport time away.
fn set_times(script: &mut Script) {
    let count = script.events.len();
    let mut earliest = vec![1; count];
    let mut steps_after = vec![0; count];
    for _ in 0..count {
        for index in 0..count {
            for cause in causes(script, index) {
                earliest[index] = u64::max(earliest[index], earliest[cause] + 1);
                steps_after[cause] = u64::max(steps_after[cause], steps_after[index] + 1);
            }
        }
    }
    let steps = earliest.iter().copied().max().unwrap_or(0);
    for (index, event) in script.events.iter_mut().enumerate() {
        event.at_us = (earliest[index] + steps - steps_after[index]) * STEP_US / 2;
    }
}
