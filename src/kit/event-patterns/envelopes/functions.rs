//! Evaluates CloudFormation's intrinsic functions as far as the template allows. What is left becomes a *placeholder*, `${…}`.

use super::{Value, embedded};
use crate::json::excerpt;
use crate::remark::clipped;
use crate::{BYTES_MAX, CHARACTERS_MAX, Cause, Json, Refusal, Remark};

/// The budget of a whole template, in bytes copied and keys compared.
const WORK_MAX: usize = 16 * BYTES_MAX;
/// The most caveats of one pattern.
const CAVEATS_MAX: usize = 20;
/// The common types of resources whose `Ref` is a name, and the property that sets it.
const NAMED_BY_REF: [(&str, &str); 3] =
    [("AWS::S3::Bucket", "BucketName"), ("AWS::DynamoDB::Table", "TableName"), ("AWS::Lambda::Function", "FunctionName")];

/// The name and the argument of the function that a value calls.
fn function(value: &Value) -> Option<(&str, &Value)> {
    let mut members = value.members().iter().map(|(key, argument)| (&**key, argument));
    members.find(|(key, argument)| key.starts_with("Fn::") || *key == "Ref" && argument.text().is_some())
}

pub(super) fn has_function(value: &Value) -> bool {
    value.descendants().any(|value| function(value).is_some())
}

/// The first placeholder or dynamic reference in a text.
pub(super) fn placeholder(text: &str) -> Option<&str> {
    let rest = &text[text.find("${").or_else(|| text.find("{{resolve:"))?..];
    Some(rest.rfind('}').map_or(rest, |end| &rest[..=end]))
}

/// The names of placeholders, each with the only values that the template allows.
pub(super) type Choices = Vec<(String, Vec<String>)>;

pub(super) struct Resolver<'v> {
    resources: Option<&'v Value>,
    /// Those of the patterns since they were last taken.
    pub(super) choices: Choices,
    parameters: Option<&'v Value>,
    work: usize,
    caveats: Vec<Remark>,
}

impl<'v> Resolver<'v> {
    pub(super) fn new(template: &'v Value) -> Resolver<'v> {
        let [parameters, resources] =
            ["Parameters", "Resources"].map(|key| template.get("TemplateBody").unwrap_or(template).get(key));
        Resolver { parameters, resources, choices: Vec::new(), work: 0, caveats: Vec::new() }
    }

    /// A pattern without functions. Its assumptions go into `caveats`.
    pub(super) fn pattern(&mut self, written: &Value, caveats: &mut Vec<Remark>) -> Result<Value, Refusal> {
        let mut value = written.clone();
        self.resolve(&mut value);
        caveats.append(&mut self.caveats);
        if self.work > WORK_MAX {
            return Err(Refusal::new(Cause::TooLarge, ""));
        }
        let unknown = value.text().and_then(placeholder);
        embedded(&value).map_err(|refusal| unknown.map_or(refusal, |it| Refusal::new(Cause::Unresolved, &clipped(it))))
    }

    fn resolve(&mut self, value: &mut Value) {
        match value {
            Json::Array(elements) => {
                for element in elements {
                    self.resolve(element);
                }
            }
            Json::Object(members) => {
                for (_, member) in members {
                    self.resolve(member);
                }
                self.drop_repeated_keys(value);
                self.call(value);
            }
            _ => {}
        }
    }

    /// A template is parsed before EventBridge sees its patterns, so objects under one key are not merged.
    fn drop_repeated_keys(&mut self, object: &mut Value) {
        let Json::Object(members) = object else { return };
        // A larger object is refused later.
        if members.len() > CHARACTERS_MAX / 4 {
            return;
        }
        for at in (0..members.len()).rev() {
            if members[at + 1..].iter().any(|(key, _)| *key == members[at].0) {
                self.note(Remark::new("notice.repeated", &[("field", &members.remove(at).0)]));
            }
        }
    }

    fn call(&mut self, value: &mut Value) {
        let Some((name, argument)) = function(value) else { return };
        let result = match (name, argument, argument.elements()) {
            _ if value.members().len() > 1 => None,
            ("Ref", Json::String(name), _) => self.parameter(name),
            ("Fn::Sub", Json::String(text), _) => self.substitute(text, &Json::Null),
            ("Fn::Sub", _, [Json::String(text), variables @ Json::Object(_)]) => self.substitute(text, variables),
            ("Fn::Join", _, [Json::String(glue), Json::Array(parts)]) => self.join(glue, parts),
            _ => None,
        };
        *value = result.unwrap_or_else(|| {
            let argument = argument.text().map_or_else(|| excerpt(argument), clipped);
            // The placeholder may end up in a string of a JSON text.
            Json::String(format!("${{{name} {argument}}}").replace(['"', '\\'], "").into())
        });
    }

    /// The default of a parameter. That of an SSM parameter is only the name under which its value is stored.
    fn parameter(&mut self, name: &str) -> Option<Value> {
        self.note_choices(name);
        self.spend(self.parameters?.members().len())?;
        let parameter = self.parameters?.get(name)?;
        self.spend(parameter.members().len())?;
        let kind = parameter.get("Type")?.text().filter(|kind| !kind.starts_with("AWS::SSM::Parameter::Value"))?;
        let text = scalar(parameter.get("Default")?)?;
        let is_list = kind == "CommaDelimitedList" || kind.starts_with("List<");
        self.spend(text.len() * if is_list { size_of::<Value>() } else { 1 })?;
        let string = |text: &str| Json::String(text.to_owned().into());
        let value = if is_list { Json::Array(text.split(',').map(str::trim).map(string).collect()) } else { string(&text) };
        self.note(Remark::new("caveat.default", &[("name", name), ("value", &excerpt(&value))]));
        Some(value)
    }

    /// Notes a parameter's allowed values, or the name of a resource whose `Ref` is that name.
    fn note_choices(&mut self, name: &str) -> Option<()> {
        self.spend(self.resources.map_or(0, |resources| resources.members().len()))?;
        let allowed = self.parameters.and_then(|parameters| parameters.get(name)?.get("AllowedValues")).map(Json::elements);
        let named = || {
            let resource = self.resources?.get(name)?;
            let (_, key) = NAMED_BY_REF.iter().find(|(kind, _)| resource.get("Type").and_then(Json::text) == Some(kind))?;
            resource.get("Properties")?.get(key).map(std::slice::from_ref)
        };
        let values: Vec<String> = allowed.or_else(named)?.iter().map(scalar).collect::<Option<_>>()?;
        self.spend(values.iter().map(|value| value.len() + size_of::<String>()).sum())?;
        self.choices.push((name.to_owned(), values));
        Some(())
    }

    fn substitute(&mut self, text: &str, variables: &Value) -> Option<Value> {
        let mut parts = text.split("${");
        let mut result = parts.next()?.to_owned();
        for part in parts {
            let (name, rest) = part.split_once('}')?;
            let known = variables.get(name).map_or_else(|| scalar(&self.parameter(name)?), scalar);
            let value = known.unwrap_or_else(|| format!("${{{name}}}"));
            self.spend(variables.members().len() + value.len())?;
            result.extend([&value, rest]);
        }
        Some(Json::String(result.into()))
    }

    fn join(&mut self, glue: &str, parts: &[Value]) -> Option<Value> {
        let parts = parts.iter().map(scalar).collect::<Option<Vec<_>>>()?;
        parts.iter().try_for_each(|part| self.spend(part.len() + glue.len()))?;
        Some(Json::String(parts.join(glue).into()))
    }

    fn spend(&mut self, work: usize) -> Option<()> {
        self.work = self.work.saturating_add(work);
        (self.work <= WORK_MAX).then_some(())
    }

    fn note(&mut self, caveat: Remark) {
        if self.caveats.len() < CAVEATS_MAX && !self.caveats.contains(&caveat) {
            self.caveats.push(caveat);
        }
    }
}

/// A plain value as functions see it: always a string.
fn scalar(value: &Value) -> Option<String> {
    match value {
        Json::String(text) => Some(text.to_string()),
        Json::Number(_) | Json::Bool(_) => Some(value.to_string()),
        _ => None,
    }
}
