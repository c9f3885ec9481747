//! Compares the values that a node shows as text, such as a vector or a hybrid time, with what a condition says.

use netsplit_base::NodeId;
use netsplit_sim::naming::NodeNames;
use netsplit_sim::plan::Cluster;
use std::cmp::Ordering;

pub const OPENING: [char; 5] = ['(', '[', '{', '<', '⟨'];
pub const CLOSING: [char; 5] = [')', ']', '}', '>', '⟩'];

#[derive(Clone, Debug, PartialEq, PartialOrd)]
pub enum Part {
    /// In millionths. A time counts as its milliseconds.
    Number(i128),
    Word(String),
    Sign(char),
}

/// Whether a condition can have this value without quotes or brackets, whatever the field.
pub fn is_word(text: &str) -> bool {
    text.starts_with(char::is_alphabetic) && text.chars().all(|c| c.is_alphanumeric() || "_-.:/".contains(c))
}

/// The one spelling of a set of nodes in a predicate.
pub fn set_text(nodes: &[NodeId], names: &NodeNames) -> String {
    let members = (0..names.nodes() as u16).map(NodeId).filter(|node| nodes.contains(node));
    format!("[{}]", members.map(|node| Cluster::name(names, node)).collect::<Vec<_>>().join(", "))
}

pub fn without_brackets(text: &str) -> &str {
    text.strip_prefix(OPENING).and_then(|rest| rest.strip_suffix(CLOSING)).unwrap_or(text)
}

/// The parts of a text, without its outer brackets, separators and case.
pub fn parts(text: &str) -> Vec<Part> {
    let is_in_word = |c: char| c.is_alphanumeric() || "_-+.".contains(c);
    let mut parts = Vec::new();
    for piece in without_brackets(text.trim()).split_inclusive(|c| !is_in_word(c)) {
        let word = piece.trim_end_matches(|c| !is_in_word(c));
        add_word(&mut parts, word);
        match piece[word.len()..].chars().next() {
            None | Some(',' | ';' | '"') => {}
            Some(sign) if sign.is_whitespace() => {}
            Some('[') => parts.push(Part::Sign('(')),
            Some(']') => parts.push(Part::Sign(')')),
            Some('=') => parts.push(Part::Sign(':')),
            Some(sign) => parts.push(Part::Sign(sign)),
        }
    }
    parts
}

fn add_word(parts: &mut Vec<Part>, mut word: &str) {
    let digits = word.trim_end_matches(char::is_alphabetic);
    if let Some(number) = millionths(digits) {
        parts.push(Part::Number(number));
        word = &word[digits.len()..];
    }
    match (parts.last_mut(), word) {
        (_, "") | (Some(Part::Number(_)), "ms") => {}
        (Some(Part::Number(number)), "us" | "µs") => *number /= 1_000,
        (Some(Part::Number(number)), "s") => *number = number.saturating_mul(1_000),
        (Some(Part::Number(number)), "min") => *number = number.saturating_mul(60_000),
        (Some(Part::Number(number)), "h") => *number = number.saturating_mul(3_600_000),
        _ => parts.push(Part::Word(word.to_ascii_lowercase())),
    }
}

fn millionths(digits: &str) -> Option<i128> {
    let places = digits.split_once('.').map_or(0, |(_, fraction)| fraction.len() as u32);
    let number: i64 = digits.replacen('.', "", 1).parse().ok()?;
    Some(i128::from(number) * i128::from(10_u32.pow(6_u32.checked_sub(places)?)))
}

pub fn are_numbers(parts: &[Part]) -> bool {
    parts.iter().all(|part| matches!(part, Part::Number(_)))
}

/// Like [`parts`], but `{S1: 1, S3: 2}` becomes the vector `(1, 0, 2)`.
pub fn vector_parts(text: &str, names: &NodeNames) -> Vec<Part> {
    let written = parts(text);
    let mut vector = vec![Part::Number(0); usize::from(names.servers)];
    for entry in written.chunks(3) {
        let [Part::Word(name), Part::Sign(':'), count] = entry else { return written };
        let Some(place) = names.node(name).and_then(|node| vector.get_mut(node.index())) else { return written };
        *place = count.clone();
    }
    vector
}

/// Orders two texts part by part. Vectors of whole numbers are ordered as vector clocks, so concurrent ones give `None`.
pub(super) fn order(have: &str, want: &str, names: &NodeNames) -> Option<Ordering> {
    let own = parts(have);
    if own.len() < 2 || have.contains('.') || !are_numbers(&own) {
        return own.partial_cmp(&parts(want));
    }
    let other = vector_parts(want, names);
    if own.len() != other.len() || !are_numbers(&other) {
        return None;
    }
    let has_less = own.iter().zip(&other).any(|(a, b)| a < b);
    let has_greater = own.iter().zip(&other).any(|(a, b)| a > b);
    if has_less && has_greater { None } else { own.partial_cmp(&other) }
}
