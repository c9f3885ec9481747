//! Reads a design from its JSON text. Each refusal names its place, such as `design.rules[1].pattern`.

use super::core::design::{ConsumerPlan, Declared, Design, FIXED, Rule, RulePattern, Target};
use crate::core::config::{Config, Saga};
use crate::core::event::Kind;
use crate::core::jobs::Job;
use netsplit_base::NodeId;
use netsplit_base::time::SECOND;
use netsplit_contract::validate::OpenError;
use netsplit_event_patterns::Json;
use netsplit_json::Value;
use netsplit_sim::naming::{NAME_MAX, NodeNames};
use netsplit_sim::plan::Plan;
use std::ops::RangeInclusive;

/// Sets of rules are the bits of a `u32`, and sets of consumers those of a `u16`.
const RULES_MAX: usize = 32;
const CONSUMERS_MAX: usize = 16;
const QUEUES_MAX: usize = 16;
const EVENTS_MAX: usize = 64;
/// EventBridge's limit for a rule.
const TARGETS_MAX: usize = 5;
/// EventBridge's limit for a detail type, which also serves for a source.
const TYPE_NAME_MAX: usize = 128;

/// The text of a built-in design.
pub(crate) fn built_in(saga: Saga) -> &'static str {
    match saga {
        Saga::None => include_str!("shop.json"),
        Saga::Orchestrated => include_str!("orchestrated.json"),
        Saga::Choreographed => include_str!("choreographed.json"),
    }
}

/// Reads a design. Targets without a policy of their own get that of `defaults`.
pub(crate) fn read(text: &str, defaults: &Config) -> Result<Design, OpenError> {
    let value: Value =
        netsplit_json::parse(text).map_err(|wrong| OpenError::new("design", "bad-value", wrong.to_string(), "write JSON"))?;
    let top = Place { value: &value, path: "design".to_owned() }.table(&["events", "rules", "queues", "consumers"])?;
    let kinds = Kind::BUILT_IN.iter().map(|name| (*name).to_owned());
    let (declared, rules, targets, queues, consumers, sources) = Default::default();
    let mut design = Design { kinds: kinds.collect(), declared, rules, targets, queues, consumers, sources };
    for event in top.list("events", EVENTS_MAX)? {
        design.add_event(event)?;
    }
    for queue in top.list("queues", QUEUES_MAX)? {
        let hint = "write only its name here, and its settings under `nodes`";
        let name = if queue.value.is_object() { Err(queue.error("a queue is a name", hint)) } else { queue.text(NAME_MAX) }?;
        design.queues.push(name.to_owned());
        design.check_names(&queue)?;
    }
    for rule in top.list("rules", RULES_MAX)? {
        design.add_rule(rule, defaults)?;
    }
    for consumer in top.list("consumers", CONSUMERS_MAX)? {
        design.add_consumer(consumer)?;
    }
    design.check_saga()?;
    design.sources =
        FIXED.map(|[name, _]| name).into_iter().chain(design.names().skip(FIXED.len())).map(str::to_lowercase).collect();
    Ok(design)
}

impl Design {
    /// The event type with this name, which is added if it is new.
    fn kind_named(&mut self, name: &str) -> Kind {
        let index = self.kinds.iter().position(|kind| kind == name).unwrap_or_else(|| {
            self.kinds.push(name.to_owned());
            self.kinds.len() - 1
        });
        Kind(index as u8)
    }

    fn add_event(&mut self, event: Place<'_>) -> Result<(), OpenError> {
        let event = event.table(&["detail-type", "source", "region", "detail"])?;
        let kind = self.kind_named(event.required("detail-type")?.text(TYPE_NAME_MAX)?);
        let name = |key| event.get(key).map(|place| place.text(TYPE_NAME_MAX).map(str::to_owned)).transpose();
        let (source, region) = (name("source")?, name("region")?);
        let fields = |detail: Place<'_>| match Json::parse(&detail.json()).map(Json::into_owned) {
            Ok(Json::Object(fields)) => Ok(fields),
            _ => Err(detail.error("the detail is not a JSON object", "for example `detail = { country = \"DE\" }`")),
        };
        self.declared.push(Declared {
            kind,
            source,
            region,
            detail: event.get("detail").map(fields).transpose()?.unwrap_or_default(),
        });
        Ok(())
    }

    /// Checks that the newest name, which stands at `place`, is valid and differs from the others.
    fn check_names(&self, place: &Place<'_>) -> Result<(), OpenError> {
        let names: Vec<&str> = self.names().collect();
        let mut plan = Plan::new("", names.len() as u16, 0);
        plan.cluster.clients = 1;
        match NodeNames::problem(&plan, |node: NodeId| names.get(node.index()).map(|name| (*name).to_owned())) {
            Some(problem) => {
                let hint = "use letters, digits, spaces, -, _ and dots; names must differ in more than case and punctuation";
                Err(place.error(problem, hint))
            }
            None => Ok(()),
        }
    }

    fn queue_named(&self, place: &Place<'_>) -> Result<usize, OpenError> {
        let name = place.text(NAME_MAX)?;
        let hint = || format!("targets and consumers name a queue that `queues` lists: [{}]", self.queues.join(", "));
        let found = self.queues.iter().position(|queue| queue.to_lowercase() == name.to_lowercase());
        found.ok_or_else(|| place.error(format!("there is no queue \"{name}\""), hint()))
    }

    fn add_rule(&mut self, rule: Place<'_>, defaults: &Config) -> Result<(), OpenError> {
        let rule = rule.table(&["name", "pattern", "targets"])?;
        let name = rule.required("name")?.text(NAME_MAX)?.to_owned();
        let pattern = rule.required("pattern")?;
        let hint = "for example `pattern = '{\"source\": [\"orders\"]}'`";
        let pattern = RulePattern::parse(&pattern.json()).map_err(|refusal| pattern.error(refusal.to_string(), hint))?;
        for target in rule.list("targets", TARGETS_MAX)? {
            let target = self.target(target, defaults)?;
            self.targets.push(target);
        }
        self.rules.push(Rule { name, pattern });
        Ok(())
    }

    /// A target of the next rule: the name of a queue, or a table with a policy.
    fn target(&self, target: Place<'_>, defaults: &Config) -> Result<Target, OpenError> {
        let Config { retries, max_age_us, dead_letters, .. } = *defaults;
        if !target.value.is_object() {
            return Ok(Target { rule: self.rules.len(), queue: self.queue_named(&target)?, retries, max_age_us, dead_letters });
        }
        let target = target.table(&["queue", "retries", "max_age_s", "dead_letters"])?;
        Ok(Target {
            rule: self.rules.len(),
            queue: self.queue_named(&target.required("queue")?)?,
            retries: target.number("retries", 0..=185)?.map_or(retries, |retries| retries as u32),
            max_age_us: target.number("max_age_s", 60..=86_400)?.map_or(max_age_us, |age_s| age_s * SECOND),
            dead_letters: target.switch("dead_letters")?.unwrap_or(dead_letters),
        })
    }

    fn add_consumer(&mut self, consumer: Place<'_>) -> Result<(), OpenError> {
        let consumer = consumer.table(&["name", "queue", "job", "publishes", "survives_poison"])?;
        let name = consumer.required("name")?.text(NAME_MAX)?.to_owned();
        let queue = self.queue_named(&consumer.required("queue")?)?;
        let job = consumer.get("job").map_or(Ok(Job::Handle), |job| self.job(&job))?;
        let publishes = match consumer.get("publishes") {
            Some(place) if job.is_in_saga() => {
                return Err(place.error("a part of the saga publishes its own events", "remove this key"));
            }
            Some(place) => Some(self.kind_named(place.text(TYPE_NAME_MAX)?)),
            None => None,
        };
        let survives_poison = consumer.switch("survives_poison")?.unwrap_or(false);
        self.consumers.push(ConsumerPlan { name, queue, job, publishes, survives_poison });
        self.check_names(&consumer.required("name")?)
    }

    fn job(&self, place: &Place<'_>) -> Result<Job, OpenError> {
        let name = place.text(NAME_MAX)?;
        match Job::ALL.iter().find(|(known, _)| known.eq_ignore_ascii_case(name)) {
            Some((_, job)) if job.is_in_saga() && self.node_with(*job).is_some() => {
                Err(place.error("another consumer has this job", "a saga has each job once"))
            }
            Some((_, job)) => Ok(*job),
            None => Err(place
                .error(format!("there is no job \"{name}\""), format!("known: {}", Job::ALL.map(|(name, _)| name).join(", ")))),
        }
    }

    fn check_saga(&self) -> Result<(), OpenError> {
        let is_begun = self.consumers.iter().any(|consumer| consumer.job.is_in_saga());
        match Job::ALL.iter().find(|(_, job)| is_begun && job.step().is_some() && self.node_with(*job).is_none()) {
            Some((name, _)) => {
                let hint = format!("add a consumer with `job = \"{name}\"`");
                Err(OpenError::new("design.consumers", "bad-value", "the saga lacks a participant", hint))
            }
            None => Ok(()),
        }
    }
}

/// A value of the design with its path.
struct Place<'a> {
    value: &'a Value,
    path: String,
}

impl<'a> Place<'a> {
    fn error(&self, message: impl Into<String>, hint: impl Into<String>) -> OpenError {
        OpenError::new(self.path.clone(), "bad-value", message.into(), hint.into())
    }

    /// Checks that the value is a table with no other keys than these.
    fn table(self, keys: &[&str]) -> Result<Place<'a>, OpenError> {
        let known = || format!("known keys: {}", keys.join(", "));
        let table = self.value.as_object().ok_or_else(|| self.error("a table is expected here", known()))?;
        match table.keys().find(|key| !keys.contains(&key.as_str())) {
            Some(key) => {
                Err(OpenError::new(format!("{}.{key}", self.path), "bad-value", format!("there is no key `{key}`"), known()))
            }
            None => Ok(self),
        }
    }

    fn get(&self, key: &str) -> Option<Place<'a>> {
        self.value.get(key).map(|value| Place { value, path: format!("{}.{key}", self.path) })
    }

    fn required(&self, key: &str) -> Result<Place<'a>, OpenError> {
        self.get(key).ok_or_else(|| self.error(format!("`{key}` is missing"), format!("add `{key}`")))
    }

    /// The items of a list, which may be absent.
    fn list(&self, key: &str, most: usize) -> Result<Vec<Place<'a>>, OpenError> {
        let Some(list) = self.get(key) else { return Ok(Vec::new()) };
        let items =
            list.value.as_array().ok_or_else(|| list.error(format!("`{key}` is not a list"), "write it in square brackets"))?;
        if items.len() > most {
            return Err(list.error(format!("there are {} {key}", items.len()), format!("use at most {most}")));
        }
        Ok(items.iter().enumerate().map(|(n, value)| Place { value, path: format!("{}[{n}]", list.path) }).collect())
    }

    fn text(&self, most: usize) -> Result<&'a str, OpenError> {
        let hint = || format!("one line of 1 to {most} characters, in quotes");
        match self.value.as_str().map(str::trim).filter(|text| !text.is_empty() && !text.contains(char::is_control)) {
            Some(text) if text.chars().count() > most => Err(self.error("this name is too long", hint())),
            Some(text) => Ok(text),
            None => Err(self.error("a name is expected here", hint())),
        }
    }

    /// The value as JSON text. A string is taken to hold such a text.
    fn json(&self) -> String {
        self.value.as_str().map_or_else(|| self.value.to_string(), str::to_owned)
    }

    fn number(&self, key: &str, range: RangeInclusive<u64>) -> Result<Option<u64>, OpenError> {
        let Some(place) = self.get(key) else { return Ok(None) };
        let hint = format!("a whole number from {} to {}", range.start(), range.end());
        place.value.as_u64().filter(|number| range.contains(number)).map(Some).ok_or_else(|| place.error("out of range", hint))
    }

    fn switch(&self, key: &str) -> Result<Option<bool>, OpenError> {
        self.get(key)
            .map(|place| place.value.as_bool().ok_or_else(|| place.error("a switch is expected here", "true or false")))
            .transpose()
    }
}
