//! Checks a TOML document against the grammar. A wrong value is reported and replaced by a placeholder, so reading goes on.

use super::diagnostic::{Diagnostic, did_you_mean, nearest};
use super::schema::{Cluster, PREDICTION_IN_STORY, Plan, Scenario, Shift, Story};
use super::value::Value;
use super::{MOST, Source, design};
use crate::grammar::{Key, Shape, Written};
use toml_edit::{Item, TableLike};

pub(super) struct Reader<'a> {
    source: &'a mut Source,
    /// Offsets of the values that had a syntax error.
    reported: Vec<usize>,
}

impl Reader<'_> {
    pub(super) fn new(source: &mut Source) -> Reader<'_> {
        Reader { reported: source.errors.iter().map(|(at, _)| *at).collect(), source }
    }

    /// `near` is the offset to report if the item has none of its own.
    pub(super) fn read(&mut self, item: &Item, shape: &Shape, path: &str, near: usize) -> Value {
        let at = item.span().map_or(near, |span| span.start);
        self.source.offsets.insert(path.to_owned(), at);
        if item.is_integer() && self.reported.contains(&at) {
            return self.placeholder(shape, path);
        }
        self.value(item, shape, path, at).unwrap_or_else(|| {
            let name = last_key(path);
            let (what, mut hint) = if path.ends_with(']') {
                (format!("each item of `{name}`"), format!("for example `{}`", shape.example()))
            } else {
                (format!("`{name}`"), format!("for example `{name} = {}`", shape.example()))
            };
            match shape {
                Shape::List(Shape::Table(_)) if item.is_table() => hint = format!("use double brackets: `[[{path}]]`"),
                Shape::Table(_) | Shape::Design if item.is_array_of_tables() => hint = format!("use single brackets: `[{path}]`"),
                _ => {}
            }
            self.wrong(at, path, format!("{what} must be {}", shape.describe()), hint);
            self.placeholder(shape, path)
        })
    }

    /// `None` if the item has another shape.
    fn value(&mut self, item: &Item, shape: &Shape, path: &str, at: usize) -> Option<Value> {
        Some(match *shape {
            Shape::Nothing => {
                let empty = item.as_table_like().map(|table| table.is_empty()).or(item.as_array().map(|list| list.is_empty()));
                empty.or(item.as_bool())?.then_some(Value::Nothing)?
            }
            Shape::Switch => Value::Switch(item.as_bool()?),
            Shape::Number(min, max) => Value::Number(item.as_integer().filter(|number| (min..=max).contains(number))?),
            Shape::Seed => Value::Seed(match item.as_str() {
                Some(digits) => digits.parse().ok()?,
                None => item.as_integer()?.try_into().ok()?,
            }),
            Shape::Setting if is_named_value(path, item) => Value::Text(item.as_str()?.to_owned()),
            Shape::Setting => Value::Number(setting(last_key(path), item)?),
            Shape::Text(_) => Value::Text(item.as_str()?.to_owned()),
            Shape::Quantity(quantity) => match (quantity.problem)(item.as_str()?) {
                None => Value::Text(item.as_str()?.to_owned()),
                Some(problem) => {
                    self.wrong(at, path, problem, format!("for example `{} = {}`", last_key(path), shape.example()));
                    self.placeholder(shape, path)
                }
            },
            Shape::List(inner) | Shape::Two(inner) => {
                let length = item.as_array().map(|list| list.len()).or(item.as_array_of_tables().map(|list| list.len()));
                let length = length.filter(|length| *length == 2 || matches!(shape, Shape::List(_)))?;
                Value::List(
                    (0..length).filter_map(|i| Some(self.read(item.get(i)?, inner, &format!("{path}[{i}]"), at))).collect(),
                )
            }
            Shape::OneOrList(inner) if item.is_array() || item.is_array_of_tables() => {
                Value::Table(vec![("all".to_owned(), self.value(item, &Shape::List(inner), path, at)?)])
            }
            Shape::OneOrList(inner) => self.value(item, inner, path, at)?,
            Shape::Map(_, inner) => {
                let entry = |(name, item): (&str, &Item)| (name.to_owned(), self.read(item, inner, &join(path, name), at));
                Value::Table(item.as_table_like()?.iter().map(entry).collect())
            }
            Shape::TextOrTable(_) if item.is_str() => Value::Text(item.as_str()?.to_owned()),
            Shape::Table(keys) | Shape::TextOrTable(keys) => self.table(item.as_table_like()?, keys, path, at),
            Shape::Design => {
                item.as_table_like()?;
                design::read(self.source, item, path, at).unwrap_or_else(|(at, wrong)| {
                    self.wrong(at, &wrong.place.path, wrong.message, wrong.hint);
                    self.placeholder(shape, path)
                })
            }
            Shape::OneOf(what, keys) => {
                let (name, inner, at) = match item.as_table_like().filter(|table| table.len() == 1) {
                    Some(table) => table.iter().next().map(|(name, item)| (name, Some(item), key_at(table, name, at)))?,
                    None => (item.as_str()?, None, at),
                };
                self.choice(what, keys, (name, inner), path, at).unwrap_or_else(|| self.placeholder(shape, path))
            }
        })
    }

    fn table(&mut self, table: &dyn TableLike, keys: &[Key], path: &str, at: usize) -> Value {
        let mut entries: Vec<(String, Value)> = Vec::new();
        for (name, item) in table.iter() {
            let at = key_at(table, name, at);
            let known = find(keys, name);
            let key = known.or_else(|| {
                let names = keys.iter().map(|key| key.name);
                let meant = nearest(name, names.clone());
                let hint = home(name).filter(|_| meant.is_none()).unwrap_or_else(|| did_you_mean(name, names));
                self.wrong(at, &join(path, name), format!("unknown field `{name}`"), hint);
                find(keys, meant.filter(|meant| !table.contains_key(meant))?)
            });
            let Some(key) = key else { continue };
            let path = join(path, key.name);
            if entries.iter().all(|(name, _)| name != key.name) {
                entries.push((key.name.to_owned(), self.read(item, key.shape, &path, at)));
            } else if known.is_some() {
                self.wrong(at, &path, format!("`{}` is defined twice", key.name), "keep one".to_owned());
            }
        }
        if path == "plan" && self.source.offsets.contains_key("plan.design.diagram") {
            complete_diagram(&mut entries);
        }
        for key in keys.iter().filter(|key| key.required) {
            if entries.iter().all(|(name, _)| name != key.name) {
                let owner = if path.is_empty() { "the file".to_owned() } else { format!("`{path}`") };
                let (path, hint) = (join(path, key.name), format!("add `{}`", key.example()));
                self.wrong(at, &path, format!("`{}` is missing from {owner}", key.name), hint);
                entries.push((key.name.to_owned(), self.placeholder(key.shape, &path)));
            }
        }
        if path.is_empty() {
            split_prediction(&mut entries);
        }
        self.move_named_values(&mut entries, path);
        self.move_logs(&mut entries, path);
        if path == "plan" {
            self.source.actions = entries.iter().position(|(name, _)| name == "actions").map(|at| entries.remove(at).1);
        }
        if path == "story" {
            split_captions(&mut entries);
        }
        Value::Table(entries)
    }

    /// Moves the named values among a table's `settings` to its `choices`, as the schema has them.
    fn move_named_values(&mut self, entries: &mut Vec<(String, Value)>, path: &str) {
        let Some((_, Value::Table(settings))) = entries.iter_mut().find(|(name, _)| name == "settings") else { return };
        for (name, _) in settings.iter() {
            if self.source.offsets.contains_key(&format!("{path}.choices.{name}")) {
                self.source.set_twice.push(format!("{path}.settings.{name}"));
            }
        }
        let named: Vec<(String, Value)> = settings.extract_if(.., |(_, value)| matches!(value, Value::Text(_))).collect();
        if named.is_empty() {
            return;
        }
        for (name, _) in &named {
            let at = self.source.offsets.get(&format!("{path}.settings.{name}")).copied().unwrap_or(0);
            self.source.offsets.insert(format!("{path}.choices.{name}"), at);
        }
        match entries.iter_mut().find(|(name, _)| name == "choices") {
            Some((_, Value::Table(choices))) => choices.extend(named),
            _ => entries.push(("choices".to_owned(), Value::Table(named))),
        }
    }

    /// Moves each `log` of a plan's `nodes` to its design, as the schema has it.
    fn move_logs(&mut self, entries: &mut Vec<(String, Value)>, path: &str) {
        let has_design = entries.iter().any(|(name, _)| name == "design");
        let Some((_, Value::List(nodes))) = entries.iter_mut().find(|(name, _)| name == "nodes") else { return };
        let mut logs: Vec<(String, Value)> = Vec::new();
        for (i, own) in nodes.iter_mut().enumerate() {
            let Value::Table(own) = own else { continue };
            let Some(place) = own.iter().position(|(name, _)| name == "log") else { continue };
            let (_, log) = own.remove(place);
            let Some((_, Value::Text(node))) = own.iter().find(|(name, _)| name == "node") else { continue };
            let written = format!("{path}.nodes[{i}].log");
            let at = self.source.offsets.get(&written).copied().unwrap_or(0);
            if has_design {
                self.wrong(at, &written, "a plan cannot have both a `log` and a `design`".to_owned(), "keep one".to_owned());
            } else if logs.iter().any(|(other, _)| other == node) {
                self.wrong(at, &written, format!("{node} has two logs"), "keep one".to_owned());
            } else if !self.source.is_damaged(&written) {
                self.source.offsets.entry(format!("{path}.design")).or_insert(at);
                self.source.offsets.insert(format!("{path}.design.logs.{node}"), at);
                logs.push((node.clone(), log));
            }
        }
        if !logs.is_empty() {
            entries.push(("design".to_owned(), Value::Table(vec![("logs".to_owned(), Value::Table(logs))])));
        }
    }

    /// One alternative, written `"name"` or `{ name = inner }`. `None` after an error.
    fn choice(&mut self, what: &str, keys: &[Key], (name, inner): (&str, Option<&Item>), path: &str, at: usize) -> Option<Value> {
        // `"crash S1"` names the action, too.
        let key = find(keys, name);
        let value = match (key.or_else(|| find(keys, name.split(' ').next()?)), inner) {
            (Some(meant), Some(inner)) if key.is_some() => self.read(inner, meant.shape, &join(path, meant.name), at),
            (Some(Key { shape: Shape::Nothing, .. }), None) if key.is_some() => Value::Nothing,
            (Some(meant), _) => {
                let hint = format!("for example `{} = {}`. {}", last_key(path), meant.as_choice(), meant.about);
                self.wrong(at, path, format!("the {what} `{}` is written differently", meant.name), hint);
                return None;
            }
            (None, _) => {
                self.wrong(at, path, format!("unknown {what} `{name}`"), did_you_mean(name, keys.iter().map(|key| key.name)));
                return None;
            }
        };
        Some(Value::Table(vec![(key?.name.to_owned(), value)]))
    }

    fn wrong(&mut self, at: usize, path: &str, message: String, hint: String) {
        if self.source.errors.len() <= MOST {
            self.source.errors.push((at, Diagnostic::at(path, message, hint)));
        }
    }

    fn placeholder(&mut self, shape: &Shape, path: &str) -> Value {
        self.source.damaged.push(path.to_owned());
        any_value(shape)
    }
}

/// A plan with a diagram needs no other key. The diagram gives the servers, and the longest one takes 4 s.
fn complete_diagram(plan: &mut Vec<(String, Value)>) {
    for (key, value) in [("cluster", Value::Table(Vec::new())), ("end", Value::Text("5 s".to_owned()))] {
        if plan.iter().all(|(name, _)| name != key) {
            plan.push((key.to_owned(), value));
        }
    }
}

/// The number that a setting's value stands for: a whole number, a switch, or a time if the name has the unit `us`.
pub(super) fn setting(name: &str, item: &Item) -> Option<i64> {
    match item.as_str() {
        Some(time) if is_time(name) => Some(time.parse::<Shift>().ok()?.us),
        _ => item.as_integer().or(item.as_bool().map(i64::from)),
    }
}

fn is_time(setting: &str) -> bool {
    setting.split('_').any(|word| word == "us")
}

/// Whether a setting's value is a name, as in `mode = "ap"`. The tests of an exercise take only numbers.
fn is_named_value(path: &str, item: &Item) -> bool {
    item.as_str().is_some_and(|text| text.parse::<i64>().is_err()) && !is_time(last_key(path)) && !path.starts_with("exercise")
}

/// Moves each further key of a story's captions into a list of its own, as the schema has them.
fn split_captions(story: &mut Vec<(String, Value)>) {
    let Some((_, Value::List(captions))) = story.iter_mut().find(|(name, _)| name == "captions") else { return };
    let mut lists: [Vec<Value>; 3] = Default::default();
    for (n, caption) in captions.iter_mut().enumerate() {
        let Value::Table(entries) = caption else { continue };
        for (name, value) in std::mem::take(entries) {
            if let Some(index) = Story::CAPTION_KEYS.iter().position(|(key, _)| *key == name) {
                lists[index].resize_with(n, || Value::Text(String::new()));
                lists[index].push(value);
            } else {
                *caption = value;
            }
        }
    }
    for ((_, field), list) in Story::CAPTION_KEYS.into_iter().zip(lists) {
        story.push((field.to_owned(), Value::List(list)));
    }
}

/// Moves the keys that say how a prediction is asked into the story, as the schema has them.
fn split_prediction(scenario: &mut Vec<(String, Value)>) {
    let Some((_, Value::Table(prediction))) = scenario.iter_mut().find(|(name, _)| name == "prediction") else { return };
    let mut moved = Vec::new();
    for (key, field) in PREDICTION_IN_STORY {
        if let Some(at) = prediction.iter().position(|(name, _)| name == key) {
            moved.push((field.to_owned(), prediction.remove(at).1));
        }
    }
    if let Some((_, Value::Table(story))) = scenario.iter_mut().find(|(name, _)| name == "story") {
        story.append(&mut moved);
    } else if !moved.is_empty() {
        scenario.push(("story".to_owned(), Value::Table(moved)));
    }
}

fn any_value(shape: &Shape) -> Value {
    let entry = |key: &Key| (key.name.to_owned(), any_value(key.shape));
    match *shape {
        Shape::Nothing => Value::Nothing,
        Shape::Switch => Value::Switch(false),
        Shape::Number(..) | Shape::Seed | Shape::Setting => Value::Number(1),
        Shape::Text(example) => Value::Text(example.to_owned()),
        Shape::TextOrTable(_) => Value::Text(String::new()),
        Shape::Quantity(quantity) => Value::Text(quantity.example.to_owned()),
        Shape::List(_) => Value::List(Vec::new()),
        Shape::OneOrList(inner) => any_value(inner),
        Shape::Two(inner) => Value::List(vec![any_value(inner), any_value(inner)]),
        Shape::Map(..) | Shape::Design => Value::Table(Vec::new()),
        Shape::Table(keys) => Value::Table(keys.iter().filter(|key| key.required).map(entry).collect()),
        Shape::OneOf(_, keys) => Value::Table(keys.iter().take(1).map(entry).collect()),
    }
}

/// Ignores case, and the difference between `-` and `_`.
fn find<'a>(keys: &'a [Key], name: &str) -> Option<&'a Key> {
    let plain = |byte: u8| if byte == b'_' { b'-' } else { byte.to_ascii_lowercase() };
    keys.iter().find(|key| key.name.bytes().map(plain).eq(name.trim().bytes().map(plain)))
}

/// A hint for a key that is in the wrong table.
fn home(name: &str) -> Option<String> {
    let of = |shape: &Shape| find(shape.keys(), name);
    let in_plan = |key: &Key| match key.shape {
        Shape::List(Shape::Table(_)) => format!("it belongs in the plan: `[[plan.{}]]`", key.name),
        Shape::Table(_) | Shape::Map(..) | Shape::Design => format!("it belongs in the plan: `[plan.{}]`", key.name),
        _ => "move it directly below `[plan]`".to_owned(),
    };
    of(&Scenario::SHAPE)
        .map(|_| "move it to the top of the file, above the first `[table]`".to_owned())
        .or_else(|| of(&Plan::SHAPE).map(in_plan))
        .or_else(|| of(&Cluster::SHAPE).map(|_| "the plan needs `cluster = { servers = 3, clients = 1 }`".to_owned()))
}

pub(super) fn key_at(table: &dyn TableLike, name: &str, near: usize) -> usize {
    table.get_key_value(name).and_then(|(key, _)| key.span()).map_or(near, |span| span.start)
}

fn join(path: &str, name: &str) -> String {
    if path.is_empty() { name.to_owned() } else { format!("{path}.{name}") }
}

/// `faults` of `plan.faults[2]`.
fn last_key(path: &str) -> &str {
    path.rsplit('.').next().and_then(|last| last.split('[').next()).unwrap_or(path)
}
