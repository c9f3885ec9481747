//! Parses scenarios from TOML and reports all errors at once, each with line, column and a hint.
//!
//! `syntax` parses the text, `reader` checks the document against the [`grammar`](crate::grammar), and `value` hands the result to serde.

mod design;
mod reader;
mod syntax;
mod value;

use super::diagnostic::{self, Diagnostic};
use super::schema::{self, Action, Scenario};
use crate::grammar::Written;
use reader::Reader;
use serde::de::DeserializeOwned;
use std::collections::BTreeMap;

/// How many errors are reported at once.
const MOST: usize = 100;

/// Parses one scenario. `file` names it in error messages, and supplies the id and the title if the text has none.
pub fn parse(file: &str, text: &str) -> Result<Scenario, Vec<Diagnostic>> {
    match draft(file, text) {
        (_, source) if source.actions.is_some() => {
            let hint = "move them to `plan.faults`, or read the file with `scenario::file::read`";
            Err(source.report(vec![Diagnostic::at("plan.actions", "recorded actions are not supported here", hint)]))
        }
        (Some(scenario), source) if source.is_sound() => Ok(scenario),
        (_, source) => Err(source.report(Vec::new())),
    }
}

/// Reads one action, as a fault or a step has it after `do =`: `{ crash = "S1" }`.
pub fn parse_action(text: &str) -> Result<Action, Diagnostic> {
    match Source::read::<schema::Fault>("", &format!("do = {text}\nat = \"0 s\"")) {
        (Some(fault), source) if source.is_sound() => Ok(fault.action),
        (_, source) => Err(source.report(Vec::new()).swap_remove(0)),
    }
}

/// Reads a value of `plan.settings`, such as `1_000`, `false` or `10s`. A time needs no quotes.
pub fn parse_setting(name: &str, text: &str) -> Option<i64> {
    let value = text.parse::<toml_edit::Value>().unwrap_or_else(|_| text.into());
    text.parse().ok().or_else(|| reader::setting(name, &toml_edit::Item::Value(value)))
}

/// Gives diagnostics of a scenario's values (which know only their paths) file, line and column.
pub fn locate(file: &str, text: &str, diagnostics: &mut [Diagnostic]) {
    let (_, source) = draft(file, text);
    diagnostics.iter_mut().for_each(|diagnostic| source.place(source.offset(diagnostic), diagnostic));
}

/// The paths of the settings that override a choice of the same name.
pub fn set_twice(text: &str) -> Vec<String> {
    draft("", text).1.set_twice
}

/// The offset of the line that a path such as `diagram.line[3]` names, if `rest` starts with a string of several lines.
fn line_in_block(rest: &str, path: &str) -> Option<usize> {
    let line: usize = path.strip_suffix(']')?.rsplit_once(".line[")?.1.parse().ok()?;
    let block = rest.strip_prefix("\"\"\"").or_else(|| rest.strip_prefix("'''"))?;
    // TOML drops a line break directly after the quotes.
    let breaks = if block.starts_with(['\r', '\n']) { line } else { line.checked_sub(1)? };
    Some(rest.split_inclusive('\n').take(breaks).map(str::len).sum())
}

/// As much of a scenario as can be read, with placeholders for the values that cannot.
pub fn draft(file: &str, text: &str) -> (Option<Scenario>, Source) {
    let (mut scenario, source) = Source::read::<Scenario>(file, text);
    if let Some(scenario) = &mut scenario {
        let name = file.rsplit(['/', '\\']).next().unwrap_or(file);
        let name = if name.is_empty() { "scenario" } else { name };
        scenario.system = scenario.system.trim().to_ascii_lowercase();
        for text in [&mut scenario.id, &mut scenario.title].into_iter().filter(|text| text.trim().is_empty()) {
            *text = name.strip_suffix(".toml").unwrap_or(name).to_owned();
        }
    }
    (scenario, source)
}

/// A file, with the positions of its values and errors as byte offsets.
#[derive(Default)]
pub struct Source {
    file: String,
    text: String,
    errors: Vec<(usize, Diagnostic)>,
    offsets: BTreeMap<String, usize>,
    /// Paths of the values that could not be read.
    damaged: Vec<String>,
    /// Paths of the settings that the `choices` beside them have too.
    set_twice: Vec<String>,
    /// `plan.actions`, for which a [`Scenario`] has no field.
    actions: Option<value::Value>,
}

impl Source {
    /// Without a value there is at least one error.
    fn read<T: DeserializeOwned + Written>(file: &str, text: &str) -> (Option<T>, Source) {
        let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n");
        let mut source = Source { file: file.to_owned(), text, ..Source::default() };
        let Some(document) = syntax::parse(&source.text, &mut source.errors) else { return (None, source) };
        let value = Reader::new(&mut source).read(document.as_item(), &T::SHAPE, "", 0);
        let typed = T::deserialize(value).map_err(|error| source.errors.push((0, Diagnostic::at("", error.to_string(), ""))));
        (typed.ok(), source)
    }

    /// Takes the items of `plan.actions`.
    pub fn actions<T: DeserializeOwned>(&mut self) -> Result<Vec<T>, Vec<Diagnostic>> {
        let read = self.actions.take().map_or(Ok(Vec::new()), serde::Deserialize::deserialize);
        read.map_err(|error| vec![Diagnostic::at("plan.actions", error.to_string(), "")])
    }

    pub fn is_sound(&self) -> bool {
        self.errors.is_empty()
    }

    /// Whether the value at this path is a placeholder, contains one, or is part of one.
    pub fn is_damaged(&self, path: &str) -> bool {
        let within = |a: &str, b: &str| a.strip_prefix(b).is_some_and(|rest| rest.is_empty() || rest.starts_with(['.', '[']));
        self.damaged.iter().any(|damaged| within(path, damaged) || within(damaged, path))
    }

    /// The file's own errors and those that were found in its values, in the order of the file.
    pub fn report(&self, found: Vec<Diagnostic>) -> Vec<Diagnostic> {
        let found = found.into_iter().filter(|wrong| !self.is_damaged(&wrong.place.path));
        let found = found.map(|wrong| (self.offset(&wrong), wrong));
        let mut all: Vec<_> = self.errors.iter().cloned().chain(found).take(MOST + 1).collect();
        all.sort_by_key(|(at, _)| *at);
        if let Some((_, last)) = all.get_mut(MOST) {
            *last = Diagnostic::at("", "the file has more errors", format!("correct these {MOST} first"));
        }
        all.iter_mut().for_each(|(at, wrong)| self.place(*at, wrong));
        all.into_iter().map(|(_, wrong)| wrong).collect()
    }

    /// The offset of the value that a diagnostic names, or of the nearest value around it.
    fn offset(&self, wrong: &Diagnostic) -> usize {
        let mut paths = std::iter::successors(Some(wrong.place.path.as_str()), |path| Some(&path[..path.rfind(['.', '['])?]));
        let at = paths.find_map(|path| self.offsets.get(path).copied()).unwrap_or(0);
        let rest = self.text.get(at..).unwrap_or("");
        if let Some(start) = line_in_block(rest, &wrong.place.path) {
            return at + start;
        }
        let quote = ["\"\"\"\n", "'''\n", "\"\"\"", "'''", "\"", "'"].into_iter().find(|quote| rest.starts_with(quote));
        let inside = || rest.char_indices().nth(quote?.len() + (wrong.place.column as usize).checked_sub(1)?);
        at + inside().map_or(0, |(inside, _)| inside)
    }

    fn place(&self, at: usize, wrong: &mut Diagnostic) {
        let before = &self.text[..self.text.floor_char_boundary(at)];
        wrong.place.file.clone_from(&self.file);
        wrong.place.line = before.matches('\n').count() as u32 + 1;
        wrong.place.column = before.rsplit('\n').next().unwrap_or("").chars().count() as u32 + 1;
    }
}
