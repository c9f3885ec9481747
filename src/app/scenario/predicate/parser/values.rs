//! Reads a value as the lab prints it: a vector, a list of nodes, several words, or any text in quotes.

use super::{KEYWORDS, NAME_WORDS_MAX, Parsed, Parser};
use crate::names;
use crate::predicate::tokens::{Kind, Token};
use crate::schema::Time;
use netsplit_contract::inspect::FieldKind;
use netsplit_contract::stored;
use netsplit_timeline::predicate::Operand;
use netsplit_timeline::text_values::{CLOSING, OPENING, set_text, without_brackets};

const QUOTES: [(&str, &str); 3] = [("\"", "\""), ("'", "'"), ("“", "”")];

impl Parser<'_> {
    /// Takes the value that comes next. `None` leaves it to the rules for a plain number, time or word.
    pub(super) fn printed_value(&mut self, field: &str) -> Parsed<Option<Operand>> {
        let quote = QUOTES.iter().find(|(opening, _)| *opening == self.text_at(self.at));
        let end = match quote {
            Some((_, closing)) => self.end_of_quote(closing)?,
            None => self.end_of_value()?,
        };
        if end == self.at {
            return Ok(None);
        }
        let margin = usize::from(quote.is_some());
        let text = self.source(self.at + margin, end - margin);
        let value = match self.value_of(field, &text)? {
            Some(value) => value,
            None if quote.is_some() || text.starts_with(OPENING) => text.parse().map_or(Operand::Name(text), Operand::Int),
            None => return Ok(None),
        };
        self.at = end;
        Ok(Some(value))
    }

    fn value_of(&self, field: &str, text: &str) -> Parsed<Option<Operand>> {
        let Some(info) = self.info else { return Ok(None) };
        if text.parse::<i64>().is_ok() {
            return Ok(None);
        }
        if names::is_time(field, info)
            && let Ok(time) = text.parse::<Time>()
        {
            return Ok(i64::try_from(time.us).ok().map(Operand::Int));
        }
        let is_in_brackets = text.starts_with(OPENING);
        if names::has_kind(field, FieldKind::Nodes, info) {
            if text == "none" && !names::has_kind(field, FieldKind::Node, info) {
                return Ok(Some(Operand::Int(0)));
            }
            if is_in_brackets || text.contains(',') || text.contains(" and ") {
                return self.node_set(without_brackets(text)).map(Some);
            }
        }
        if names::holds_nodes(field, info)
            && !is_in_brackets
            && let Some(node) = self.cluster.node(text)
        {
            return Ok(Some(Operand::Node(node)));
        }
        if let Some(word) = names::word_shown_as(text, field, info) {
            return Ok(Some(Operand::Name(word.to_owned())));
        }
        let is_text = stored::key_in(field).is_some() || names::has_kind(field, FieldKind::Data, info);
        Ok(is_text.then(|| Operand::Name(text.to_owned())))
    }

    fn node_set(&self, list: &str) -> Parsed<Operand> {
        let mut nodes = Vec::new();
        for name in list.replace(" and ", ",").split(',') {
            let name = name.trim().trim_matches(['"', '\'']);
            if !name.is_empty() {
                nodes.push(self.cluster.node(name).ok_or_else(|| self.no_such_node(name, self.column()))?);
            }
        }
        Ok(Operand::Name(set_text(&nodes, &self.cluster)))
    }

    fn end_of_quote(&self, closing: &str) -> Parsed<usize> {
        match (self.at + 1..self.tokens.len()).find(|at| self.text_at(*at) == closing) {
            Some(at) => Ok(at + 1),
            None => Err(self.wrong("this quote is never closed", "close it after the value")),
        }
    }

    /// The index of the first token after a value without quotes.
    fn end_of_value(&self) -> Parsed<usize> {
        let mut depth = 0;
        // In `store = x=1, y=2`, the comma begins no other test.
        let mut has_pairs = false;
        for at in self.at..self.tokens.len() {
            let text = self.text_at(at);
            if depth == 0 && self.ends_value(at, has_pairs) {
                return Ok(at);
            }
            depth += i32::from(text.ends_with(OPENING)) - i32::from(text.ends_with(CLOSING));
            has_pairs |= text == "=";
        }
        if depth > 0 {
            return Err(self.wrong("a bracket in this value is never closed", "close it, or put the value in quotes"));
        }
        Ok(self.tokens.len())
    }

    fn ends_value(&self, at: usize, has_pairs: bool) -> bool {
        match self.text_at(at) {
            "and" => !self.is_bare_node(at + 1),
            "or" | "AND" | "OR" | "&" | "!=" | "<=" | ">=" => true,
            "|" => self.text_at(at + 1) == "|",
            "=" => at == self.at,
            "," if has_pairs => self.begins_test(at + 1),
            "," => self.is_compared(at + 1),
            text => text.ends_with(CLOSING) || self.begins_test(at),
        }
    }

    /// Whether a token continues a list such as `S1, S2 and S3`. No predicate begins with a node's name alone.
    fn is_bare_node(&self, at: usize) -> bool {
        let word = self.text_at(at);
        let is_name = word.starts_with(char::is_alphabetic) && !word.contains('.') && !KEYWORDS.contains(&word);
        let mut ends = (at + 1..=self.tokens.len()).take(NAME_WORDS_MAX);
        is_name && ends.any(|end| self.cluster.node(&self.source(at, end)).is_some())
    }

    fn is_compared(&self, at: usize) -> bool {
        matches!(self.tokens.get(at), Some(Token { kind: Kind::Word(_), .. }))
            && self.text_at(at + 1).starts_with(['=', '!', '<', '>'])
    }

    fn begins_test(&self, at: usize) -> bool {
        let word = self.text_at(at);
        self.is_compared(at) && (word.contains('.') || self.info.is_none_or(|info| names::field(word, info).is_ok()))
    }

    pub(super) fn text_at(&self, at: usize) -> &str {
        self.tokens.get(at).map_or("", Token::text)
    }

    /// The text from one token up to another, with a space wherever the source has any.
    pub(super) fn source(&self, from: usize, to: usize) -> String {
        let mut text = String::new();
        let mut next_column = u32::MAX;
        for token in &self.tokens[from..to] {
            if token.column > next_column {
                text.push(' ');
            }
            text.push_str(token.text());
            next_column = token.column + token.text().chars().count() as u32;
        }
        text
    }
}
