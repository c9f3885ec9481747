//! Stores a file's values until the data type is known, which decides how collections are interpreted.

use super::Finding;
use super::number::{Decimal, whole_number};
use super::syntax::{Form, Kind};
use netsplit_base::sorted;
use netsplit_judge::Value;
use rustc_hash::FxHashMap;
use std::sync::Arc;

/// An eight-byte handle for a scalar or a collection. A collection is a text index from `FIRST_COLLECTION` upward.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Term(Value);

const FIRST_COLLECTION: u32 = 1 << 31;
const COLLECTIONS: [(Kind, &str, &str); 3] = [(Kind::List, "[", "]"), (Kind::Set, "#{", "}"), (Kind::Map, "{", "}")];
/// The approximate memory overhead of one interned string or name, in bytes.
pub(super) const ENTRY_BYTES: usize = 96;

impl Term {
    pub(super) const NIL: Term = Term(Value::NIL);

    pub(super) fn number(self) -> Option<i64> {
        (self.0.0 >= Value::SMALLEST_NUMBER).then_some(self.0.0)
    }
}

/// The kind of an interned string. Strings of different kinds are never equal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Sort {
    /// A string, keyword or symbol.
    Name,
    /// The canonical spelling of a collection, or of a number that no [`Value`] holds.
    Literal,
}

#[derive(Debug, Default)]
pub(super) struct Terms {
    texts: Vec<(Sort, Arc<str>)>,
    /// The index of each interned text, in one table per sort.
    indices: [FxHashMap<Arc<str>, u32>; 2],
    /// All collections, flattened. Each is a header cell (4 × its length + its kind's index in `COLLECTIONS`), then its elements.
    cells: Vec<Term>,
    bytes: u64,
    max_mb: u16,
}

impl Terms {
    pub(super) fn new(max_mb: u16) -> Terms {
        Terms { max_mb, ..Terms::default() }
    }

    /// Adds `bytes` to the memory used. Fails if the total exceeds the limit.
    pub(super) fn charge(&mut self, bytes: usize) -> Result<(), Finding> {
        self.bytes += bytes as u64;
        if self.bytes + size_of_val(self.cells.as_slice()) as u64 > u64::from(self.max_mb) << 20 {
            return Err(Finding::error("history-values", &[("n", &self.max_mb.to_string())]));
        }
        Ok(())
    }

    pub(super) fn add(&mut self, form: Form<'_>) -> Result<Term, Finding> {
        if let Some(kind) = COLLECTIONS.iter().position(|(kind, ..)| *kind == form.kind()) {
            let (header, length) = (self.cells.len(), form.children().count());
            self.cells.resize(header + 1 + length, Term(Value((4 * length + kind) as i64)));
            self.charge(0)?;
            for (n, child) in form.children().enumerate() {
                self.cells[header + 1 + n] = self.add(child)?;
            }
            return Ok(Term(Value::text(FIRST_COLLECTION | header as u32)));
        }
        if form.is_nil() {
            return Ok(Term::NIL);
        }
        if let Some(number) = whole_number(form.source()).filter(|number| *number >= Value::SMALLEST_NUMBER) {
            return Ok(Term(Value(number)));
        }
        if let Some(number) = Decimal::parse(form.source()) {
            return self.intern_as(Sort::Literal, &number.to_string());
        }
        // Values that another program has replaced with this character would compare as equal.
        let text = if form.kind() == Kind::String { form.unescaped() } else { Some(form.name().into()) };
        let text = text.filter(|_| !form.source().contains(char::REPLACEMENT_CHARACTER));
        self.intern(&text.ok_or_else(|| Finding::error("history-text", &[("what", form.source())]))?)
    }

    /// Stores the list `[first second]`.
    pub(super) fn add_pair(&mut self, first: Term, second: Term) -> Result<Term, Finding> {
        let header = self.cells.len();
        self.cells.extend([Term(Value(4 * 2)), first, second]);
        self.charge(0)?;
        Ok(Term(Value::text(FIRST_COLLECTION | header as u32)))
    }

    pub(super) fn is_map(&self, term: Term) -> bool {
        self.collection(term).is_some_and(|(kind, _)| COLLECTIONS[kind].0 == Kind::Map)
    }

    /// Like `add`, but returns `earlier` if the value equals it. Saves memory: most responses repeat their invocation's value.
    pub(super) fn add_or_reuse(&mut self, form: Form<'_>, earlier: Term) -> Result<Term, Finding> {
        let kept = self.cells.len();
        let term = self.add(form)?;
        if !self.equal(term, earlier) {
            return Ok(term);
        }
        self.cells.truncate(kept);
        Ok(earlier)
    }

    pub(super) fn equal(&self, a: Term, b: Term) -> bool {
        let Some(((kind, a), (other, b))) = self.collection(a).zip(self.collection(b)) else { return a == b };
        kind == other && a.len() == b.len() && a.iter().zip(b).all(|(a, b)| self.equal(*a, *b))
    }

    pub(super) fn intern(&mut self, text: &str) -> Result<Term, Finding> {
        self.intern_as(Sort::Name, text)
    }

    fn intern_as(&mut self, sort: Sort, text: &str) -> Result<Term, Finding> {
        if let Some(index) = self.indices[sort as usize].get(text) {
            return Ok(Term(Value::text(*index)));
        }
        self.charge(text.len() + ENTRY_BYTES)?;
        let (text, index) = (Arc::<str>::from(text), self.texts.len() as u32);
        self.indices[sort as usize].insert(text.clone(), index);
        self.texts.push((sort, text));
        Ok(Term(Value::text(index)))
    }

    pub(super) fn find(&self, text: &str) -> Option<Term> {
        self.indices[Sort::Name as usize].get(text).map(|index| Term(Value::text(*index)))
    }

    pub(super) fn text(&self, term: Term) -> Option<&str> {
        self.text_as(Sort::Name, term)
    }

    fn text_as(&self, wanted: Sort, term: Term) -> Option<&str> {
        self.texts.get(term.0.as_text()? as usize).filter(|(sort, _)| *sort == wanted).map(|(_, text)| &**text)
    }

    pub(super) fn boolean(&self, term: Term) -> Option<bool> {
        self.text(term)?.parse().ok()
    }

    fn collection(&self, term: Term) -> Option<(usize, &[Term])> {
        let at = term.0.as_text()?.checked_sub(FIRST_COLLECTION)? as usize;
        let header = self.cells[at].0.0 as usize;
        Some((header % 4, &self.cells[at + 1..][..header / 4]))
    }

    /// The elements of a list or a set.
    pub(super) fn elements(&self, term: Term) -> Option<&[Term]> {
        self.collection(term).filter(|(kind, _)| COLLECTIONS[*kind].0 != Kind::Map).map(|(_, elements)| elements)
    }

    /// The keys and values of a map, in turn.
    pub(super) fn keys_and_values(&self, term: Term) -> Option<&[Term]> {
        self.collection(term).filter(|_| self.is_map(term)).map(|(_, cells)| cells)
    }

    /// The error for a term that should look like `example`.
    pub(super) fn unfit(&self, term: Term, example: &str) -> Finding {
        Finding::error("history-value", &[("what", &self.show(term)), ("example", example)])
    }

    pub(super) fn pair(&self, term: Term) -> Option<(Term, Term)> {
        let (kind, &[first, second]) = self.collection(term)? else { return None };
        (COLLECTIONS[kind].0 == Kind::List).then_some((first, second))
    }

    /// Converts a term to a single `Value`. A collection is interned as its canonical text.
    pub(super) fn value(&mut self, term: Term) -> Result<Value, Finding> {
        if self.collection(term).is_some() { Ok(self.intern_as(Sort::Literal, &self.show(term))?.0) } else { Ok(term.0) }
    }

    /// Formats a term as canonical EDN, with sets and maps sorted.
    pub(super) fn show(&self, term: Term) -> String {
        if let Some(text) = self.text(term) {
            return if text.chars().all(char::is_alphanumeric) { label(text) } else { quoted(text) };
        }
        if let Some(literal) = self.text_as(Sort::Literal, term) {
            return literal.to_owned();
        }
        let Some((kind, elements)) = self.collection(term) else {
            return term.number().map_or_else(|| "nil".to_owned(), |number| number.to_string());
        };
        let (kind, open, close) = COLLECTIONS[kind];
        let mut parts: Vec<String> = elements.iter().map(|element| self.show(*element)).collect();
        if kind == Kind::Map {
            parts = parts.chunks(2).map(|entry| entry.join(" ")).collect();
        }
        if kind != Kind::List {
            sorted::sort_by(&mut parts, Ord::cmp);
        }
        format!("{open}{}{close}", parts.join(" "))
    }

    /// The display name of a client or a key.
    pub(super) fn name(&self, term: Term) -> String {
        self.text(term).map_or_else(|| self.show(term), printable)
    }

    pub(super) fn into_labels(self) -> Vec<String> {
        drop((self.indices, self.cells));
        self.texts.into_iter().map(|(sort, text)| if sort == Sort::Name { label(&text) } else { text.to_string() }).collect()
    }
}

/// The display form of a string, quoted if it could be mistaken for another value.
fn label(text: &str) -> String {
    let is_literal = Decimal::parse(text).is_some() || COLLECTIONS.iter().any(|(_, open, _)| text.starts_with(open));
    if matches!(text, "" | "nil") || text.trim() != text || is_literal { quoted(text) } else { printable(text) }
}

fn quoted(text: &str) -> String {
    format!("\"{}\"", printable(&text.replace('\\', "\\\\").replace('"', "\\\"")))
}

pub(super) fn printable(text: &str) -> String {
    let mut shown = String::with_capacity(text.len());
    for letter in text.chars() {
        if letter.is_control() { shown.extend(letter.escape_default()) } else { shown.push(letter) }
    }
    shown
}
