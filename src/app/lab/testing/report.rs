//! The text of a failure: what the test found, what the cluster was doing, and a link to that moment.

mod evidence;
mod messages;
mod nodes;
mod text;

use super::recovery::ADVICE;
use super::replay::quietly;
use super::{Case, Failure, Tested, invariants};
use crate::inspect::availability::Availability;
use crate::playback::{Playback, stated_origin};
use netsplit_base::{Level, RunSide};
use netsplit_contract::inspect::Status;
use netsplit_contract::run::Run;
use netsplit_scenario::predicate::actual::{actual_values, role_hint};
use netsplit_share::link::{Attachments, Link, NAME_MAX};
use netsplit_share::link_text;
use netsplit_sim::plan::Intervention;
use netsplit_timeline::{Predicate, Session};
use netsplit_toolkit::{known_ids, program_facts};
use netsplit_words::{self as words, Lang};

/// Where `make run` and `netsplit-page serve` offer the lab.
const LOCAL_LAB: &str = "http://127.0.0.1:8080/";
/// The greatest number of characters in a line about a condition's values.
const FINDING_MAX: usize = 400;
/// The number of recent events in a report.
const SENTENCES: usize = 5;
/// The greatest number of actions in a report. Its link has all of them.
const ACTIONS_MAX: usize = 20;
/// The greatest number of characters for the input at which a server halted.
const INPUT_MAX: usize = 400;
/// A failure's link names its branch after the message. `www/app/address/navigation.ts` shows a name that begins like this.
const FAILED: &str = "Test failed:";

impl Case {
    /// Describes the moment at the cursor. It follows the message of a failure.
    pub fn report(&self, playback: &Playback, message: &str) -> String {
        let shrunk = self.shrunk_wait(message);
        let playback = shrunk.as_deref().unwrap_or(playback);
        let plan = playback.run.session().plan();
        let time = words::time(Lang::En, playback.cursor().at_us);
        let mut lines = vec![format!("Seed {} of {}, at {time}.", plan.seed, self.source.name())];
        for which in plan.runs() {
            lines.extend(error_lines(playback.run.session().part(*which)));
        }
        for service in plan.runs().iter().filter_map(|which| Availability::of(playback.run()).service(*which)) {
            lines.push(format!("Status: {}", service.text()));
        }
        lines.extend(self.shrinking.borrow().sentence(message));
        lines.extend(action_lines(playback));
        lines.push("Last events:".to_owned());
        for event in playback.run().event_log().recent(Level::Story, SENTENCES) {
            lines.push(format!("  {}  {}", words::time(Lang::En, event.at_us), event.text));
        }
        lines.extend(self.detail_lines(playback));
        let repeat = match self.source.link {
            Some(_) => String::new(),
            None => format!("To repeat this run, set NETSPLIT_SEED={}. ", plan.seed),
        };
        if let Some(node) = &self.options.program {
            lines.push(format!("{repeat}To watch it, run these commands and open the link:"));
            lines.extend(node.commands.iter().map(|command| format!("  {command}")));
        } else if known_ids().contains(&plan.system.as_str()) {
            lines.push(format!("{repeat}To watch it, open:"));
        } else {
            lines.push(format!("{repeat}The page lacks your system, but `simulate` takes this link with the option `system`:"));
        }
        match self.address(playback, &Link { branch: Some(branch_name(message)), ..self.link_to(playback) }) {
            Ok(link) => lines.push(link),
            Err(Failure { message: why, .. }) => lines.push(format!("(There is no link. {why})")),
        }
        // A template's narrow and unbreakable spaces would hinder a search in the output.
        lines.join("\n").replace(['\u{a0}', '\u{202f}'], " ")
    }

    /// The evidence, the last messages and the nodes. Of a pair, they describe the run with the violation, or else the one with the focus.
    fn detail_lines(&self, playback: &Playback) -> Vec<String> {
        let session = playback.run.session();
        let violation = self.violation_at_cursor(session);
        let which = violation.and_then(|index| session.log().event(index)).map_or(session.focus(), |event| event.id.which());
        let messages = quietly(|| messages::last_messages(session, which, violation));

        let verdicts = session.part(which).verdicts();
        let evidence = verdicts.into_iter().filter_map(|verdict| verdict.evidence);
        let mut involved = Vec::from_iter(evidence.flat_map(|evidence| evidence.nodes));
        involved.extend(messages.iter().rev().flat_map(|message| [message.to, message.from]));

        let violated = session.part(which).verdicts().into_iter().filter(|verdict| verdict.status == Status::Violated);
        let mut properties = violated.map(|verdict| verdict.property).filter(|property| !self.allows(property));
        let mut lines =
            properties.next().map(|property| evidence::evidence_lines(session.part(which), property)).unwrap_or_default();
        lines.extend(messages::message_lines(playback, which, &messages));
        lines.extend(nodes::node_lines(playback, which, &involved));
        lines
    }

    /// The index of the event before the cursor, if it has violated a property that the test does not allow.
    fn violation_at_cursor(&self, session: &Session) -> Option<u64> {
        let last = session.cursor().position.checked_sub(1)?;
        let is_violating = session.log().violated().iter().any(|(property, index)| *index == last && !self.allows(property));
        is_violating.then_some(last)
    }

    /// The address that opens the run at the cursor.
    pub fn link(&self, playback: &Playback) -> Tested<String> {
        self.address(playback, &self.link_to(playback))
    }

    fn link_to(&self, playback: &Playback) -> Link {
        let mut link = playback.run.link_without_marks(self.source.id());
        invariants::record_failure(&mut link.plan, playback.run.session().run());
        link
    }

    fn address(&self, playback: &Playback, link: &Link) -> Tested<String> {
        let origin = Some(stated_origin(&playback.run, &link.plan));
        let attached = Attachments { lesson: self.own_text(), engine: playback.run.user_program().engine_version(), origin };
        let packed = link.pack_all(attached).map_err(|error| Failure::unmet(error.diagnostic.message))?;
        let text = link_text::text_of(&packed);
        let base = self.options.base.as_deref().unwrap_or(LOCAL_LAB);
        let page = base.split('#').next().unwrap_or(base);
        Ok(format!("{page}{text}"))
    }
}

/// The messages of the panics and errors in the user's code. A verdict's sentence cannot hold such a text.
fn error_lines(run: &dyn Run) -> Vec<String> {
    let mut lines = Vec::from_iter(run.panic_message().map(|message| format!("Panic: {message}")));
    let Some(halt) = program_facts(run).and_then(|facts| facts.halts().first()) else { return lines };
    let server = run.naming().name(halt.node);
    if !halt.message.is_empty() {
        let place = halt.line.map(|line| format!(", line {line}")).unwrap_or_default();
        lines.push(format!("Error in {server}{place}: {}", halt.message));
    }
    lines.push(format!("Input of {server}: {}", text::abridged(&halt.input, INPUT_MAX)));
    lines
}

/// The faults, repairs and requests of the test up to the cursor.
fn action_lines(playback: &Playback) -> Vec<String> {
    let done = &playback.run.interventions()
        [..playback.run.session().player().next_intervention().min(playback.run.interventions().len())];
    let omitted = done.len().saturating_sub(ACTIONS_MAX);
    let mut lines = match omitted {
        _ if done.is_empty() => Vec::new(),
        0 => vec!["Actions:".to_owned()],
        _ => vec![format!("The last {ACTIONS_MAX} of {} actions:", done.len())],
    };
    for Intervention { at, action, .. } in &done[omitted..] {
        lines.push(format!("  {}  {}", words::time(Lang::En, at.at_us), playback.run.labels().action_title(action)));
    }
    lines
}

/// A message on one line, without the findings that the page shows anyway.
fn branch_name(message: &str) -> String {
    let expectation = message.split("\nFound:").next().unwrap_or(message).trim_end_matches(ADVICE);
    let mut name = FAILED.to_owned();
    for word in expectation.split_whitespace() {
        if name.chars().count() + word.chars().count() + 3 > NAME_MAX {
            return name + " …";
        }
        name = name + " " + word;
    }
    name
}

/// What the run has where a condition looks. Each line of the result starts with a line break.
pub(super) fn findings(session: &Session, condition: &Predicate) -> String {
    let mut found = actual_values(condition, session.whole(), session.cursor().moment.at_us);
    found.extend(event_counts(session, condition));
    let found = Vec::from_iter(found.iter().map(|line| text::abridged(line, FINDING_MAX)));
    let mut text = if found.is_empty() { String::new() } else { format!("\nFound:\n  {}", found.join("\n  ")) };
    if let Some(hint) = role_hint(condition, session.whole()) {
        text += &format!("\n{hint}");
    }
    let counts_operations = condition.atoms().iter().any(|(_, atom)| matches!(atom, Predicate::Operations { .. }));
    if counts_operations && session.run().program().is_some() && session.run().operations_with("unknown") > 0 {
        text += "\nClients have given up on requests. If your node is only slow to reply, raise the option `reply_timeout` (`replyTimeout` in JavaScript).";
    }
    text
}

fn event_counts(session: &Session, condition: &Predicate) -> Vec<String> {
    let mut lines = Vec::new();
    for (which, atom) in condition.atoms() {
        let Predicate::Event { key, node, .. } = atom else { continue };
        let count = session.log().count(&format!("{}{key}", which.prefix()), node, session.cursor().position);
        let run = if which == RunSide::Second { "second " } else { "" };
        let place = node.map(|node| format!(" at {}", session.part(which).naming().name(node)));
        lines.push(format!("{run}{count} x event {key}{}", place.unwrap_or_default()));
    }
    lines
}
