//! Decides a match although some values are unknown: placeholders in a pattern, or fields that the bus has yet to add to an event.
//!
//! The pattern is compiled twice. In the *narrow* one the unknown tests accept nothing, and in the *wide* one everything. There is
//! an answer only if both agree.

use super::events::Event;
use super::functions::placeholder;
use super::{Refused, Value};
use crate::remark::clipped;
use crate::{Cause, Decision, Json, Pattern, Reason, Refusal, decision};

pub(super) struct Bounds {
    written: Value,
    pub(super) narrow: Pattern,
    /// The wide pattern, and the refusal for an event that only it matches. `None` if everything is known.
    wide: Option<(Pattern, Refusal)>,
}

impl Bounds {
    pub(super) fn exact(pattern: Pattern, written: Value) -> Bounds {
        Bounds { written, narrow: pattern, wide: None }
    }

    pub(super) fn of_template(written: Value) -> Result<Bounds, Refusal> {
        let keys = written.descendants().flat_map(Json::members);
        if let Some(unknown) = keys.map(|(key, _)| key).find_map(|key| placeholder(key)) {
            return Err(unresolved(unknown));
        }
        Bounds::new(written, true, &[])
    }

    fn new(written: Value, has_placeholders: bool, unset: &[&str]) -> Result<Bounds, Refusal> {
        let compile = |stand_ins: &[Value]| {
            let (mut value, mut rewrite) = (written.clone(), Rewrite { has_placeholders, stand_ins, first: None });
            rewrite.object(&mut value, unset);
            Pattern::parse(&value.to_string()).map(|pattern| (pattern, rewrite.first))
        };
        let exists = |exists| Json::Object(vec![("exists".into(), Json::Bool(exists))]);
        // The language has no test that accepts nothing. Unicode reserves this code point for internal use.
        let (narrow, unknown) = compile(&[Json::String("\u{fdd0}".into())])?;
        let wide = match unknown {
            Some(refusal) => Some((compile(&[exists(true), exists(false)])?.0, refusal)),
            None => None,
        };
        Ok(Bounds { written, narrow, wide })
    }

    /// The pattern as written, if it has placeholders.
    pub(super) fn template(&self) -> Option<&Value> {
        self.wide.as_ref().map(|_| &self.written)
    }

    /// The pattern's text, if all its values are known.
    pub(super) fn json(&self) -> Option<String> {
        self.wide.is_none().then(|| self.written.to_string())
    }

    pub(super) fn decide(&self, event: &Event, steps_left: &mut usize) -> Result<Decision, Refused> {
        let value = event.value.as_ref().map_err(|refusal| Refused::Event(refusal.clone()))?;
        if event.unset.iter().any(|key| self.narrow.paths.begin_with(key)) {
            let bounds = Bounds::new(self.written.clone(), self.wide.is_some(), event.unset).map_err(Refused::Pattern)?;
            return bounds.agreed(value, steps_left);
        }
        self.agreed(value, steps_left)
    }

    fn agreed(&self, event: &Value, steps_left: &mut usize) -> Result<Decision, Refused> {
        let mut decide = |pattern| match decision::decide_within(pattern, event, steps_left) {
            Decision { reason: Reason::Undecided, .. } => Err(Refused::Event(Refusal::new(Cause::TooAmbiguous, ""))),
            decision => Ok(decision),
        };
        let narrow = decide(&self.narrow)?;
        let Some((wide, refusal)) = self.wide.as_ref().filter(|_| !narrow.matches) else { return Ok(narrow) };
        match decide(wide)? {
            miss if !miss.matches => Ok(miss),
            _ if refusal.cause == Cause::UnsetField => Err(Refused::Event(refusal.clone())),
            _ => Err(Refused::Pattern(refusal.clone())),
        }
    }
}

/// Replaces the unknown tests of a pattern.
struct Rewrite<'a> {
    has_placeholders: bool,
    stand_ins: &'a [Value],
    /// The refusal that names the first of them.
    first: Option<Refusal>,
}

impl Rewrite<'_> {
    fn object(&mut self, object: &mut Value, unset: &[&str]) {
        let Json::Object(members) = object else { return };
        for (key, value) in members {
            match value {
                Json::Object(_) => self.object(value, &[]),
                Json::Array(branches) if key == "$or" => {
                    for branch in branches {
                        self.branch(branch, unset);
                    }
                }
                _ => self.field(key, value, unset),
            }
        }
    }

    fn branch(&mut self, branch: &mut Value, unset: &[&str]) {
        if branch.text().and_then(placeholder).is_some() {
            *branch = Json::Object(vec![("…".into(), branch.clone())]);
        }
        self.object(branch, unset);
    }

    fn field(&mut self, key: &str, tests: &mut Value, unset: &[&str]) {
        let (refusal, mut known) = if unset.contains(&key) {
            (Refusal::new(Cause::UnsetField, key), Vec::new())
        } else if let Some(unknown) = placeholder_in(tests).filter(|_| self.has_placeholders) {
            (unresolved(unknown), tests.elements().iter().filter(|test| placeholder_in(test).is_none()).cloned().collect())
        } else {
            return;
        };
        self.first.get_or_insert(refusal);
        known.extend_from_slice(self.stand_ins);
        *tests = Json::Array(known);
    }
}

fn placeholder_in(value: &Value) -> Option<&str> {
    value.descendants().find_map(|value| placeholder(value.text()?))
}

/// `Fn::Unquoted` is how the command line passes on a word whose type depends on the version of YAML.
fn unresolved(placeholder: &str) -> Refusal {
    match placeholder.strip_prefix("${Fn::Unquoted ") {
        Some(word) => Refusal::new(Cause::Unquoted, &clipped(word.trim_end_matches('}'))),
        None => Refusal::new(Cause::Unresolved, &clipped(placeholder)),
    }
}
