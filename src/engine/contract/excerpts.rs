//! Extracts a core's rules for display from the source code that actually runs.

use super::inspect::Mutant;
use serde::Serialize;

/// The rules of a core, cut out of the source that runs.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Excerpts {
    /// The source file.
    pub source: String,
    /// The rules, in the order of the file.
    pub rules: Vec<Rule>,
}

/// A rule in words and code.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "RuleSource"))]
pub struct Rule {
    /// The name of the function.
    pub name: String,
    /// The heading of its group: `Elections`.
    pub topic: String,
    /// The description, one string per paragraph. Backticks mark code, and asterisks mark emphasis.
    pub about: Vec<String>,
    /// The cited sources, such as `Ongaro and Ousterhout 2014, section 5.4.1`.
    pub sources: Vec<String>,
    /// Line of `pub fn`, from 1.
    pub line: usize,
    /// The signature, to the opening brace.
    pub head: Vec<String>,
    /// The correct body.
    pub right: Vec<String>,
    /// The body of each mutant, in the order in which they take effect.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub wrong: Vec<Wrong>,
}

/// What a mutant does instead.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Wrong {
    /// The mutant's id, e.g. `even_majority`.
    pub mutant: &'static str,
    /// The body: the lines that it shares with the correct one, then its own.
    pub lines: Vec<String>,
}

/// Cuts every public function out of the blocks `impl Rules` that have a heading. A mutant is an `if` of its own that returns.
pub fn cut(source: &str, mutants: &'static [Mutant]) -> Vec<Rule> {
    let lines: Vec<&str> = source.lines().collect();
    let mut rules = Vec::new();
    let mut topic = None;
    let mut docs = Vec::new();
    let mut at = 0;
    while let Some(&line) = lines.get(at) {
        if line == "impl Rules {" {
            let heading = at.checked_sub(1).and_then(|before| lines.get(before)?.strip_prefix("/// "));
            topic = heading.map(|doc| doc.trim_end_matches('.'));
        } else if line == "}" {
            topic = None;
        } else if let Some(doc) = line.strip_prefix("    ///") {
            docs.push(doc.trim());
        } else if let (Some(topic), Some(rest)) =
            (topic, line.strip_prefix("    pub fn ").or(line.strip_prefix("    pub(crate) fn ")))
        {
            let body = at + 1 + lines[at..].iter().take_while(|line| !line.ends_with('{')).count();
            let end = at + lines[at..].iter().take_while(|line| **line != "    }").count();
            let (about, sources) = in_words(&docs);
            let (right, wrong) = bodies(lines.get(body..end).unwrap_or_default(), mutants);
            let head = lines.get(at..body).unwrap_or_default().iter().map(|line| outdented(line, 4)).collect();
            let name = rest.split(['(', '<']).next().unwrap_or_default().to_owned();
            rules.push(Rule { name, topic: topic.to_owned(), about, sources, line: at + 1, head, right, wrong });
            at = end;
        }
        if !lines.get(at).is_some_and(|line| line.trim_start().starts_with("///")) {
            docs.clear();
        }
        at += 1;
    }
    rules
}

fn outdented(line: &str, by: usize) -> String {
    line.get(by..).unwrap_or_default().to_owned()
}

/// A body without its mutants, and the body of each.
fn bodies(body: &[&str], mutants: &'static [Mutant]) -> (Vec<String>, Vec<Wrong>) {
    let mut right: Vec<String> = Vec::new();
    let mut wrong = Vec::new();
    let mut lines = body.iter();
    while let Some(line) = lines.next() {
        let name = line.strip_prefix("        if self.has(Mutant::").and_then(|rest| rest.strip_suffix(") {"));
        let Some(mutant) = name.and_then(|name| mutants.iter().find(|mutant| mutant.id == id_of(name))) else {
            right.push(outdented(line, 4));
            continue;
        };
        let own = lines.by_ref().take_while(|line| **line != "        }").map(|line| outdented(line, 8));
        wrong.push(Wrong { mutant: mutant.id, lines: right.iter().cloned().chain(own).collect() });
    }
    (right, wrong)
}

/// The id of a mutant by its name in the code: `EvenMajority` is `even_majority`.
fn id_of(name: &str) -> String {
    let mut id = String::new();
    for letter in name.chars() {
        if letter.is_ascii_uppercase() && !id.is_empty() {
            id.push('_');
        }
        id.push(letter.to_ascii_lowercase());
    }
    id
}

/// A doc comment as paragraphs, and the sources that it names in brackets.
fn in_words(docs: &[&str]) -> (Vec<String>, Vec<String>) {
    let mut sources = Vec::new();
    let paragraph = |lines: &[&str]| {
        let mut text = lines.join(" ");
        for start in ["(paper ", "(thesis ", "(thesis, ", "(see "] {
            while let Some(from) = text.find(start)
                && let Some(length) = text[from..].find(')')
            {
                sources.push(reference(&text[from + 1..from + length]));
                text.replace_range(from.saturating_sub(1)..=from + length, "");
            }
        }
        text
    };
    let paragraphs = docs.split(|line| line.is_empty()).map(paragraph).collect();
    (paragraphs, sources)
}

/// `paper 5.2` as lists of sources write it.
fn reference(source: &str) -> String {
    let (work, place) = source.split_once(' ').unwrap_or((source, ""));
    if work == "see" {
        return place.to_owned();
    }
    let author = if work.starts_with("thesis") { "Ongaro 2014, dissertation" } else { "Ongaro and Ousterhout 2014" };
    let sections = if place.contains(", ") { "sections " } else { "section " };
    format!("{author}, {}{place}", if place.starts_with(|letter: char| letter.is_ascii_digit()) { sections } else { "" })
}
