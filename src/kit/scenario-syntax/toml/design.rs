//! Reads a design: any table that JSON can hold. It records the position of each value, for the errors of the system.

use super::Source;
use super::diagnostic::Diagnostic;
use super::reader::key_at;
use super::value::Value;
use toml_edit::Item;

/// Bounds on the work of reading: the nesting depth, and the bytes of all paths together. The limits of a plan are tighter.
const DEPTH_MAX: usize = 64;
const PATH_BYTES_MAX: usize = 1 << 23;

/// An error with its offset.
type Wrong = (usize, Diagnostic);

/// Reads the design that stands at `path` and at the offset `at`.
pub(super) fn read(source: &mut Source, item: &Item, path: &str, at: usize) -> Result<Value, Wrong> {
    DesignReader { source, path_bytes: 0 }.value(item, path, at, 0)
}

struct DesignReader<'a> {
    source: &'a mut Source,
    path_bytes: usize,
}

impl DesignReader<'_> {
    fn value(&mut self, item: &Item, path: &str, near: usize, depth: usize) -> Result<Value, Wrong> {
        let at = item.span().map_or(near, |span| span.start);
        let wrong = |message: &str, hint: &str| (at, Diagnostic::at(path, message, hint));
        self.path_bytes += path.len();
        if depth > DEPTH_MAX || self.path_bytes > PATH_BYTES_MAX {
            return Err(wrong("the design is too large or nested too deeply", "at most 64 KB as JSON, and 32 levels"));
        }
        self.source.offsets.insert(path.to_owned(), at);
        if let Some(table) = item.as_table_like() {
            let entry = |(key, item): (&str, &Item)| {
                Ok((key.to_owned(), self.value(item, &format!("{path}.{key}"), key_at(table, key, at), depth + 1)?))
            };
            return table.iter().map(entry).collect::<Result<_, _>>().map(Value::Table);
        }
        if item.is_array() || item.is_array_of_tables() {
            let items = (0..).map_while(|i| Some(self.value(item.get(i)?, &format!("{path}[{i}]"), at, depth + 1)));
            return items.collect::<Result<_, _>>().map(Value::List);
        }
        scalar(item).ok_or_else(|| wrong("a design cannot hold dates, times, `inf` or `nan`", "put the value in double quotes"))
    }
}

fn scalar(item: &Item) -> Option<Value> {
    match item.as_value()? {
        toml_edit::Value::String(text) => Some(Value::Text(text.value().clone())),
        toml_edit::Value::Integer(number) => Some(Value::Number(*number.value())),
        toml_edit::Value::Float(number) if number.value().is_finite() => Some(Value::Fraction(*number.value())),
        toml_edit::Value::Boolean(on) => Some(Value::Switch(*on.value())),
        _ => None,
    }
}
