//! The invariants of a Rust test, and their place in links.

use super::{Failure, Options, Tested};
use netsplit_base::NodeId;
use netsplit_contract::invariants::{BROKEN, BrokenInvariant, INVARIANTS, Invariants};
use netsplit_contract::program::design_of;
use netsplit_contract::run::Run;
use netsplit_sim::panics;
use netsplit_sim::plan::Plan;
use netsplit_toolkit::program_facts;
use serde::de::{self, DeserializeOwned, Deserializer, Visitor};
use std::borrow::Cow;
use std::cell::{Cell, OnceCell};
use std::fmt;
use std::panic::RefUnwindSafe;
use std::rc::Rc;
use std::sync::Arc;

/// The field in which an invariant gets a server's name, unless the server shows one itself.
const ID: &str = "id";

/// The result of an invariant: a `bool`, or a `Result<(), String>` whose error is the reason.
pub trait InvariantResult {
    #[doc(hidden)]
    fn into_result(self) -> Result<(), String>;
}

impl InvariantResult for bool {
    fn into_result(self) -> Result<(), String> {
        if self { Ok(()) } else { Err(String::new()) }
    }
}

impl InvariantResult for Result<(), String> {
    fn into_result(self) -> Result<(), String> {
        self
    }
}

/// Why an invariant did not pass.
enum Objection {
    /// It is false, for this reason.
    False(String),
    /// The fields do not fit its struct.
    Unreadable(String),
}

type Check = dyn Fn(&[(NodeId, &str)]) -> Result<(), Objection> + Send + Sync + RefUnwindSafe;

/// Whether a name is only another spelling of a field that this JSON object has.
type IsAlias = fn(&str, &str) -> bool;

/// A condition on the shown fields of all running servers.
#[derive(Clone)]
pub(super) struct Invariant {
    name: String,
    /// The fields of its struct.
    fields: &'static [&'static str],
    is_alias: IsAlias,
    check: Arc<Check>,
}

impl Invariant {
    pub(super) fn new<Fields: DeserializeOwned, Outcome: InvariantResult>(
        name: &str,
        judge: impl Fn(&[Fields]) -> Outcome + Send + Sync + RefUnwindSafe + 'static,
    ) -> Invariant {
        let mut fields: &[&str] = &[];
        _ = Fields::deserialize(FieldNames(&mut fields));
        let check = move |shown: &[(NodeId, &str)]| {
            let servers = read_fields(shown, fields).map_err(Objection::Unreadable)?;
            judge(&servers).into_result().map_err(Objection::False)
        };
        Invariant { name: name.to_owned(), fields, is_alias: is_alias::<Fields>, check: Arc::new(check) }
    }
}

impl fmt::Debug for Invariant {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.name.fmt(f)
    }
}

fn read_fields<Fields: DeserializeOwned>(shown: &[(NodeId, &str)], names: &[&str]) -> Result<Vec<Fields>, String> {
    let mut all = Vec::new();
    for (node, json) in shown {
        let complete = if names.contains(&ID) { with_id(*node, json) } else { Cow::Borrowed(*json) };
        match serde_json::from_str(&complete) {
            Ok(fields) => all.push(fields),
            Err(why) => return Err(format!("cannot read the fields of n{}: {why}. They are {json}", node.0)),
        }
    }
    Ok(all)
}

/// Serde lists a field's aliases like fields, and refuses an object with two spellings of one.
fn is_alias<Fields: DeserializeOwned>(name: &str, json: &str) -> bool {
    let both = format!(r#"{},"{name}":null}}"#, &json[..json.len() - 1]);
    serde_json::from_str::<Fields>(&both).is_err_and(|why| why.to_string().starts_with("duplicate field"))
}

fn with_id(node: NodeId, json: &str) -> Cow<'_, str> {
    if has_member(json, ID) {
        return json.into();
    }
    let members = json[1..].trim_start();
    let separator = if members == "}" { "" } else { "," };
    format!(r#"{{"{ID}":"n{}"{separator}{members}"#, node.0).into()
}

fn has_member(json: &str, name: &str) -> bool {
    json.contains(&format!("\"{name}\"")) && netsplit_json::parse(json).is_ok_and(|object| object.get(name).is_some())
}

/// A deserializer that only notes the fields that a struct asks for.
struct FieldNames<'a>(&'a mut &'static [&'static str]);

impl<'de> Deserializer<'de> for FieldNames<'_> {
    type Error = de::value::Error;

    fn deserialize_any<V: Visitor<'de>>(self, _: V) -> Result<V::Value, Self::Error> {
        Err(de::Error::custom("there is no value"))
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Self::Error> {
        *self.0 = fields;
        self.deserialize_any(visitor)
    }

    serde::forward_to_deserialize_any! {
        bool i8 i16 i32 i64 u8 u16 u32 u64 f32 f64 char str string bytes byte_buf option unit unit_struct newtype_struct seq tuple
        tuple_struct map enum identifier ignored_any
    }
}

/// A field of an invariant's struct. If it is an `Option` or has a default, a misspelled one is read without an error.
#[derive(Debug)]
pub(super) struct ReadField {
    pub(super) invariant: String,
    pub(super) name: &'static str,
    pub(super) was_shown: Cell<bool>,
    is_alias: IsAlias,
}

/// The invariants of one test, over all its seeds.
#[derive(Debug)]
pub(super) struct LinkedInvariants {
    all: Vec<Invariant>,
    pub(super) fields: Vec<ReadField>,
    /// It gets the message about fields that cannot be read.
    mistake: Rc<OnceCell<String>>,
}

impl LinkedInvariants {
    pub(super) fn new(all: &[Invariant], mistake: Rc<OnceCell<String>>) -> LinkedInvariants {
        let mut fields = Vec::new();
        for invariant in all {
            for name in invariant.fields.iter().copied().filter(|name| *name != ID) {
                let is_alias = invariant.is_alias;
                fields.push(ReadField { invariant: invariant.name.clone(), name, was_shown: Cell::new(false), is_alias });
            }
        }
        LinkedInvariants { all: all.to_vec(), fields, mistake }
    }
}

impl Invariants for LinkedInvariants {
    /// An invariant that panics, as with `assert!`, is false.
    fn check(&self, shown: &[(NodeId, &str)]) -> Result<(), (String, String)> {
        for field in self.fields.iter().filter(|field| !field.was_shown.get()) {
            field.was_shown.set(shown.iter().any(|(_, json)| has_member(json, field.name) || (field.is_alias)(field.name, json)));
        }
        for Invariant { name, check, .. } in &self.all {
            let mut result = Ok(());
            if let Err(message) = panics::catch(&mut || result = check(shown)) {
                return Err((name.clone(), format!("It has panicked: {message}")));
            }
            match result {
                Ok(()) => {}
                Err(Objection::False(reason)) => return Err((name.clone(), reason)),
                Err(Objection::Unreadable(why)) => _ = self.mistake.set(format!("The invariant \"{name}\" {why}")),
            }
        }
        Ok(())
    }
}

/// The message of the failure.
pub(super) fn message(BrokenInvariant { name, reason, .. }: &BrokenInvariant) -> String {
    format!("The invariant \"{name}\" is false. {reason}").trim_end().to_owned()
}

/// Adds the invariant that a run has broken, if there is one, to the plan of its link.
pub(super) fn record_failure(plan: &mut Plan, run: &dyn Run) {
    let Some(broken) = program_facts(run).and_then(|facts| facts.broken_invariant()) else { return };
    let mut design = design_of(plan).unwrap_or_default();
    design[BROKEN] = broken.to_json();
    plan.design = Some(design.to_string());
}

/// Removes such a record. A test that replays the link must bring the invariant itself, or it would pass any other wrong state.
pub(super) fn forget_failure(plan: &mut Plan, options: &Options) -> Tested<()> {
    let Some(mut design) = design_of(plan) else { return Ok(()) };
    let Some(broken) = design.as_object_mut().and_then(|table| table.shift_remove(BROKEN)) else { return Ok(()) };
    if !options.has_invariants() && options.allow.iter().all(|property| property != INVARIANTS) {
        return Err(Failure::mistake(&format!("This run has failed the invariant {}", broken["name"]), "Add it to the options"));
    }
    plan.design = Some(design.to_string());
    Ok(())
}
