//! Finds the patterns in the output of the AWS CLI and of Terraform, and in templates.

use super::bounds::Bounds;
use super::functions::{Choices, Resolver, has_function};
use super::{RULES_MAX, Value, bus_name, embedded, is_quoted_object, join, source};
use crate::remark::clipped;
use crate::{Cause, Json, Pattern, Refusal, Remark, decision};

/// The deepest level at which rules are looked for.
const LEVELS_MAX: usize = 24;

/// A pattern, and what its envelope says about it.
pub(super) struct Rule {
    /// The path of the pattern in its text, and the rule's name. Empty for a bare pattern.
    pub(super) place: String,
    pub(super) bounds: Result<Bounds, Refusal>,
    pub(super) bus: Option<String>,
    pub(super) caveats: Vec<Remark>,
    pub(super) choices: Choices,
}

/// The rules of a text: at least one. A valid pattern that looks like an envelope is none if it fits the event as it is.
pub(super) fn read(text: &str, event: Option<&Value>, notices: &mut Vec<(String, Remark)>) -> Result<Vec<Rule>, Refusal> {
    let root = source::read(text)?;
    let bare = Pattern::parse(text);
    let matches = |pattern: &Pattern| event.is_some_and(|event| decision::decide(pattern, event).matches);
    if !bare.as_ref().is_ok_and(|pattern| event.is_some_and(|event| names_a_key(pattern, event))) {
        let mut search = Search { resolver: Resolver::new(&root), rules: Vec::new(), skipped: Vec::new() };
        search.document(&root);
        if search.rules.len() + search.skipped.len() > RULES_MAX {
            return Err(Refusal::new(Cause::TooManyPairs, ""));
        }
        if !(search.rules.is_empty() || bare.as_ref().is_ok_and(matches)) {
            notices
                .extend(search.skipped.iter().map(|place| (String::new(), Remark::new("notice.no-pattern", &[("part", place)]))));
            return Ok(search.rules);
        }
        if root.get("TemplateBody").and_then(Json::text).is_some() {
            return Err(Refusal::new(Cause::TemplateBody, ""));
        }
        let is_envelope =
            ["Resources", "Rules", "TemplateBody", "functions", "terraform_version"].iter().any(|key| root.get(key).is_some());
        if bare.is_err() && (is_envelope || !search.skipped.is_empty()) {
            return Err(Refusal::new(Cause::NoRule, ""));
        }
    }
    let mut caveats = Vec::new();
    let bounds = if has_function(&root) && !bare.as_ref().is_ok_and(matches) {
        Bounds::of_template(Resolver::new(&Json::Null).pattern(&root, &mut caveats)?)?
    } else {
        Bounds::exact(bare?, root)
    };
    Ok(vec![Rule { place: String::new(), bounds: Ok(bounds), bus: None, caveats, choices: Choices::new() }])
}

fn names_a_key(pattern: &Pattern, event: &Value) -> bool {
    event.members().iter().any(|(key, _)| pattern.paths.begin_with(key))
}

struct Search<'v> {
    resolver: Resolver<'v>,
    rules: Vec<Rule>,
    /// The places of rules without a pattern.
    skipped: Vec<String>,
}

/// What the objects around a value say about it.
#[derive(Clone, Copy, Default)]
struct Context<'v> {
    level: usize,
    /// The value's key, or for the properties of a resource its type.
    kind: &'v str,
    condition: Option<&'v str>,
}

impl<'v> Search<'v> {
    fn document(&mut self, root: &'v Value) {
        // The option `--query` prints patterns as strings, alone or in an array.
        if is_quoted_object(root) {
            self.add(root, &Json::Null, "\"…\"", Context::default());
        }
        for (at, pattern) in root.elements().iter().enumerate().filter(|(_, it)| is_quoted_object(it)).take(RULES_MAX + 1) {
            self.add(pattern, &Json::Null, &format!("[{at}]"), Context::default());
        }
        self.visit(root, "", Context::default());
    }

    fn visit(&mut self, value: &'v Value, path: &str, context: Context<'v>) {
        if context.level > LEVELS_MAX || self.rules.len() + self.skipped.len() > RULES_MAX {
            return;
        }
        let own_key = match context.kind {
            "detail" | "Parameters" | "Outputs" | "Metadata" | "Mappings" => return,
            // A plan of Terraform repeats its rules in these parts.
            "prior_state" | "resource_changes" | "resource_drift" | "configuration" | "variables" | "sensitive_values" => return,
            "AWS::Events::Archive" | "aws_cloudwatch_event_archive" => return,
            "EventBridgeRule" | "CloudWatchEvent" => "Pattern",
            "eventBridge" => "pattern",
            "cloudwatchEvent" => "event",
            _ if matches!(path, "" | "Properties") && value.get("Pattern").is_some() => "Pattern",
            _ => "event_pattern",
        };
        for key in ["EventPattern", own_key] {
            if let Some(pattern @ (Json::Object(_) | Json::String(_))) = value.get(key).filter(|it| it.text() != Some("")) {
                return self.add(pattern, value, &join(path, key), context);
            }
        }
        let is_rule =
            matches!(context.kind, "AWS::Events::Rule" | "EventBridgeRule" | "CloudWatchEvent" | "aws_cloudwatch_event_rule");
        if is_rule || value.get("ScheduleExpression").is_some() {
            return self.skipped.push(place(path, value));
        }
        self.descend(value, path, context);
    }

    fn descend(&mut self, value: &'v Value, path: &str, context: Context<'v>) {
        let condition = value.get("Condition").and_then(Json::text).or(context.condition);
        let inner = Context { level: context.level + 1, kind: "", condition };
        let own_type = value.get("Type").or_else(|| value.get("type")).and_then(Json::text);
        for (at, element) in value.elements().iter().enumerate() {
            self.visit(element, &format!("{path}[{at}]"), inner);
        }
        for (key, member) in value.members() {
            let kind = match (&**key, own_type) {
                ("Properties" | "values", Some(own_type)) => own_type,
                // These keys are names that the user chose.
                _ if matches!(context.kind, "Resources" | "Events" | "functions") => "",
                (key, _) => key,
            };
            self.visit(member, &join(path, key), Context { kind, ..inner });
        }
    }

    fn add(&mut self, pattern: &Value, rule: &Value, path: &str, context: Context<'_>) {
        let mut caveats = Vec::new();
        let is_deployed = rule.get("Arn").is_some() || *rule == Json::Null;
        let bounds = match pattern.text() {
            Some(text) if is_deployed => {
                Pattern::parse(text).and_then(|compiled| Ok(Bounds::exact(compiled, embedded(pattern)?)))
            }
            _ => self.resolver.pattern(pattern, &mut caveats).and_then(Bounds::of_template),
        };
        let is_off = |key: &&str| rule.get(key).is_some_and(|it| it.text() == Some("DISABLED") || *it == Json::Bool(false));
        if ["State", "state", "Enabled", "enabled"].iter().any(is_off) {
            caveats.push(Remark::new("caveat.disabled", &[]));
        }
        caveats.extend(context.condition.map(|name| Remark::new("caveat.condition", &[("name", name)])));
        let default = matches!(context.kind, "AWS::Events::Rule" | "EventBridgeRule").then(|| "default".to_owned());
        let bus = rule.get("EventBusName").map_or(default, bus_name);
        self.rules.push(Rule {
            place: place(path, rule),
            bounds,
            bus,
            caveats,
            choices: std::mem::take(&mut self.resolver.choices),
        });
    }
}

fn place(path: &str, rule: &Value) -> String {
    match ["Name", "RuleName", "name"].iter().find_map(|key| rule.get(key)?.text().filter(|name| !name.is_empty())) {
        Some(name) => format!("{path} ({})", clipped(name)),
        None => path.to_owned(),
    }
}
