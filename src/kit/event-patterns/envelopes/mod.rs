//! Opens the envelopes in which AWS's tools keep patterns and events, and tests each rule against each event.

mod assumptions;
mod bounds;
mod events;
mod functions;
mod rules;
mod source;

use super::elements::STEPS_MAX;
use super::number::Number;
use super::{Cause, Decision, Json, Refusal, Remark, read};
use bounds::Bounds;
use events::Event;
use rules::Rule;

type Value = Json<'static, Number>;

/// The most rules of a text, which is also the most resources of a CloudFormation template.
const RULES_MAX: usize = 500;
/// The most pairs of a rule and an event.
const PAIRS_MAX: usize = 10_000;

/// A refusal, and which of the two texts it concerns.
pub enum Refused {
    Pattern(Refusal),
    Event(Refusal),
}

/// The test of one rule against one event.
pub struct Pair {
    /// The place of the pattern in its text. Empty for a bare pattern.
    pub rule: String,
    /// The place of the event in its text. Empty for a bare event.
    pub event: String,
    pub outcome: Result<Decision, Refused>,
    /// Assumptions behind the outcome, and reasons why a matching event might not arrive.
    pub caveats: Vec<Remark>,
}

/// The tests of all rules of one text against all events of another.
#[derive(Default)]
pub struct Report {
    /// At least one, ordered by rule.
    pub pairs: Vec<Pair>,
    /// Each with the place of its rule.
    pub notices: Vec<(String, Remark)>,
    /// The pattern as JSON, if an envelope held exactly one, and all its values are known.
    pub pattern: Option<String>,
}

impl Report {
    pub fn of_texts(pattern: &str, event: &str) -> Result<Report, Refused> {
        let event = source::read(event).map(Event::new);
        let mut report = Report::default();
        let whole = event.as_ref().ok().and_then(|event| event.value.as_ref().ok());
        let rules = rules::read(pattern, whole, &mut report.notices).map_err(Refused::Pattern)?;
        let event = event.map_err(Refused::Event)?;
        let mut steps_left = STEPS_MAX;
        for rule in &rules {
            match &rule.bounds {
                Ok(bounds) => report.test(rule, bounds, &event, &mut steps_left)?,
                Err(refusal) => report.pairs.push(Pair {
                    rule: rule.place.clone(),
                    event: String::new(),
                    outcome: Err(Refused::Pattern(refusal.clone())),
                    caveats: Vec::new(),
                }),
            }
        }
        if let [Rule { place, bounds: Ok(bounds), .. }] = &rules[..] {
            report.pattern = bounds.json().filter(|_| !place.is_empty());
        }
        Ok(report)
    }

    fn test(&mut self, rule: &Rule, bounds: &Bounds, whole: &Event, steps_left: &mut usize) -> Result<(), Refused> {
        let pattern = &bounds.narrow;
        self.notices.extend(pattern.notices().into_iter().map(|notice| (rule.place.clone(), notice)));
        let mut events = whole.select(pattern);
        // A bare pattern that matches the text as it is keeps that answer, even if it only asks for absent fields.
        if rule.place.is_empty() && !events[0].place.is_empty() && bounds.decide(whole, steps_left).is_ok_and(|it| it.matches) {
            self.notices.push((String::new(), Remark::new("notice.only-absent", &[("part", &events[0].place)])));
            events = vec![whole];
        }
        if self.pairs.len() + events.len() > PAIRS_MAX {
            return Err(Refused::Event(Refusal::new(Cause::TooManyPairs, "")));
        }
        for event in events {
            let (outcome, mut caveats) = (bounds.decide(event, steps_left), rule.caveats.clone());
            if let Err(Refused::Pattern(refusal) | Refused::Event(refusal)) = &outcome
                && matches!(refusal.cause, Cause::Unresolved | Cause::UnsetField)
                && let Some(assumed) = assumptions::for_match(bounds, &rule.choices, event, steps_left)
            {
                caveats.push(Remark::new("caveat.possible", &[]));
                caveats.extend(assumed);
            }
            let matches = outcome.as_ref().is_ok_and(|decision| decision.matches);
            if !(matches && rule.place.is_empty() && event.place.is_empty()) {
                caveats.extend(event.closed_by(pattern).map(|key| Remark::new("caveat.closed", &[("field", key)])));
            }
            if let (true, Some(own), Some(other)) = (matches, &rule.bus, &event.bus)
                && own != other
            {
                caveats.push(Remark::new("caveat.bus", &[("name", own), ("other", other)]));
            }
            self.pairs.push(Pair { rule: rule.place.clone(), event: event.place.clone(), outcome, caveats });
        }
        Ok(())
    }
}

/// An object that stands in an envelope, as it is or as JSON in a string.
fn embedded(value: &Value) -> Result<Value, Refusal> {
    match value {
        Json::String(text) => read::object(text).map(Json::owned),
        Json::Object(_) => Ok(value.clone()),
        _ => Err(Refusal::new(Cause::NoObject, "")),
    }
}

fn is_quoted_object(value: &Value) -> bool {
    value.text().is_some_and(|text| text.trim_start().starts_with('{'))
}

fn join(path: &str, key: &str) -> String {
    [path, if path.is_empty() { "" } else { "." }, &super::remark::clipped(key)].concat()
}

/// The name of the bus in a rule or an entry, which may be given as an ARN.
fn bus_name(value: &Value) -> Option<String> {
    value.text().filter(|text| !text.contains("${"))?.split(":event-bus/").last().map(str::to_owned)
}
