//! Recognizes a text of the catalog on screen, and reads its arguments back.

use regex_lite::Regex;
use std::cell::RefCell;
use std::collections::BTreeMap;

const NUMBER: &str = r"\d+(?:[.,]\d+)*(?:.(?:µs|ms|s|min|%))?";
const NAME: &str =
    r"(?:[Cc]lient \d+|[Cc]hecker \w+|[Uu]ser in \w+(?: \d)?|controller|[A-Z]\w*(?: queue| check)?|São Paulo|\d+ others)";
const NODES: [&str; 19] = [
    "me",
    "node",
    "nodes",
    "who",
    "others",
    "client",
    "other",
    "leader",
    "candidate",
    "follower",
    "region",
    "source",
    "sender",
    "from",
    "to",
    "users",
    "user",
    "peer",
    "loser",
];

pub(super) struct Template {
    pub(super) key: String,
    /// Of two templates that fit, the one with more words of its own counts.
    pub(super) literal_length: usize,
    pattern: Regex,
    names: Vec<String>,
}

#[derive(Default)]
pub(super) struct Arguments(BTreeMap<String, String>);

impl Template {
    pub(super) fn new(key: String, text: &str) -> Template {
        let mut template = Template { key, literal_length: 0, pattern: Regex::new("").expect("a pattern"), names: Vec::new() };
        let mut pattern = String::from("^");
        for (n, piece) in text.trim_end_matches('.').split(['{', '}']).enumerate() {
            if n % 2 == 0 {
                template.literal_length += piece.len();
                pattern += &regex_lite::escape(piece);
            } else if let Some((_, forms)) = piece.split_once('|') {
                pattern += &format!("(?:{forms})");
            } else {
                template.names.push(piece.to_owned());
                pattern += &format!("({})", argument_pattern(piece));
            }
        }
        Template { pattern: Regex::new(&format!(r"{pattern}(?:\.? |\.?$)")).expect("a pattern"), ..template }
    }

    /// The arguments, if a text begins with this template, and the rest of that text.
    pub(super) fn read<'a>(&self, text: &'a str) -> Option<(Arguments, &'a str)> {
        let found = self.pattern.captures(text)?;
        let (whole, rest) = text.split_at(found[0].len());
        if !rest.is_empty() && !whole.ends_with(". ") && !whole.ends_with("? ") {
            return None;
        }
        let values = found.iter().skip(1).flatten().map(|value| value.as_str().to_owned());
        Some((Arguments(self.names.iter().cloned().zip(values).collect()), rest))
    }
}

/// The arguments of a text that consists of just this template.
pub(super) fn parse(template: &'static str, text: &str) -> Option<Arguments> {
    thread_local! {
        static COMPILED: RefCell<BTreeMap<&'static str, Template>> = RefCell::default();
    }
    COMPILED.with_borrow_mut(|compiled| {
        let (arguments, rest) = compiled.entry(template).or_insert_with(|| Template::new(String::new(), template)).read(text)?;
        rest.is_empty().then_some(arguments)
    })
}

fn argument_pattern(name: &str) -> String {
    match name {
        "write" => r"\w+ = \d+".to_owned(),
        "cause" => "DNS caches|open connections|caches and connections".to_owned(),
        "key" => r"\w+".to_owned(),
        _ if NODES.contains(&name) => format!("{NAME}(?:(?:, | and ){NAME})*"),
        _ => NUMBER.to_owned(),
    }
}

impl Arguments {
    /// Lets the subject of a key moment stand for each node that its title does not name.
    pub(super) fn about(mut self, subject: &str) -> Arguments {
        for name in ["me", "who", "client", "candidate", "follower", "region"] {
            self.0.entry(name.to_owned()).or_insert_with(|| subject.to_owned());
        }
        self
    }

    pub(super) fn text(&self, name: &str) -> &str {
        self.0.get(name).map_or("", String::as_str)
    }

    /// The number at the start of an argument, without its unit.
    pub(super) fn number(&self, name: &str) -> usize {
        let digits = self.text(name).chars().filter(|letter| *letter != ',').take_while(char::is_ascii_digit);
        String::from_iter(digits).parse().unwrap_or(usize::MAX)
    }

    pub(super) fn duration_us(&self, name: &str) -> u64 {
        let (number, unit) = self.text(name).split_once(char::is_whitespace).unwrap_or_default();
        let unit_us = [("µs", 1.0), ("ms", 1e3), ("s", 1e6), ("min", 6e7)].into_iter().find(|(known, _)| *known == unit);
        (number.parse().unwrap_or(0.0) * unit_us.map_or(0.0, |(_, us)| us)) as u64
    }
}
