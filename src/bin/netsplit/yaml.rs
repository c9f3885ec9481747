//! Converts a YAML template to JSON. CloudFormation's short tags become their long forms, so `!Ref A` is `{"Ref": "A"}`.
//!
//! The parser must accept brackets that are indented less than YAML 1.2 demands, because templates often have them.

use granit_parser::{Event, Marker, Parser, ScalarStyle, StrInput, Tag};
use netsplit_event_patterns::{BYTES_MAX, Json};
use std::collections::{HashMap, HashSet};

/// The most levels of mappings and sequences, with aliases expanded.
const DEPTH_MAX: usize = 200;
/// The most bytes of JSON that anchors and aliases may copy.
const COPIED_MAX: usize = BYTES_MAX;
const NO_BREAK_SPACES: [char; 3] = ['\u{a0}', '\u{2007}', '\u{202f}'];

/// The key of a message, what the message quotes, and a line and column from 1.
pub(super) struct Error {
    pub(super) key: &'static str,
    pub(super) what: String,
    pub(super) at: (usize, usize),
}

impl Error {
    fn new(key: &'static str, at: Marker) -> Error {
        Error { key, what: String::new(), at: (at.line(), at.col() + 1) }
    }
}

/// The JSON of a text. Several documents become an array.
pub(super) fn to_json(text: &str) -> Result<String, Error> {
    let mut reader = Reader { text, parser: Parser::new_from_str(text), anchors: HashMap::new(), copied: 0 };
    let mut documents = Vec::new();
    while let Some((event, _)) = reader.next()? {
        if let Event::DocumentStart { .. } = event {
            documents.extend(reader.node(0)?.map(|node| node.json).filter(|json| json != "null"));
        }
    }
    Ok(if documents.len() == 1 { documents.remove(0) } else { format!("[{}]", documents.join(",")) })
}

#[derive(Clone, Default)]
struct Node {
    json: String,
    /// The text of a scalar, for its use as a key.
    word: Option<String>,
    /// The keys and JSON values that the merge key `<<` takes from this node.
    members: Vec<(String, String)>,
    height: usize,
}

struct Reader<'t> {
    text: &'t str,
    parser: Parser<'t, StrInput<'t>>,
    anchors: HashMap<usize, Node>,
    copied: usize,
}

impl<'t> Reader<'t> {
    fn next(&mut self) -> Result<Option<(Event<'t>, Marker)>, Error> {
        let next = self.parser.next_event().transpose().map_err(|error| {
            let invalid = Error { what: error.info(), ..Error::new("pattern.yaml.invalid", *error.marker()) };
            false_indentation(self.text).unwrap_or(invalid)
        })?;
        Ok(next.map(|(event, span)| (event, span.start)))
    }

    /// The next node, or `None` at the end of its parent.
    fn node(&mut self, depth: usize) -> Result<Option<Node>, Error> {
        let Some((event, at)) = self.next()? else { return Ok(None) };
        let (mut node, anchor, tag) = match event {
            Event::SequenceStart { .. } | Event::MappingStart { .. } if depth == DEPTH_MAX => {
                return Err(Error::new("pattern.yaml.too-deep", at));
            }
            Event::Scalar { value, style: ScalarStyle::Plain { .. }, .. } if false_indentation(&value).is_some() => {
                return Err(Error::new("pattern.yaml.no-break-space", at));
            }
            Event::Scalar { value, style, anchor_id: anchor, tag, .. } => {
                (scalar(value.into_owned(), style, tag.as_deref()), anchor, tag)
            }
            Event::SequenceStart { anchor_id: anchor, tag, .. } => (self.sequence(depth + 1)?, anchor, tag),
            Event::MappingStart { anchor_id: anchor, tag, .. } => (self.mapping(depth + 1, at)?, anchor, tag),
            Event::Alias { anchor_id: anchor, .. } => {
                // An anchor that is still open contains itself.
                let node = self.anchors.get(&anchor).filter(|node| depth + node.height <= DEPTH_MAX);
                let node = node.ok_or_else(|| Error::new("pattern.yaml.too-deep", at))?;
                self.copied += node.json.len();
                (node.clone(), 0, None)
            }
            _ => return Ok(None),
        };
        if let Some(("!", suffix)) = tag.as_deref().map(Tag::parts) {
            let name = if suffix == "Ref" && node.word.is_some() { suffix.to_owned() } else { format!("Fn::{suffix}") };
            node = object(vec![(name, node.json)], node.height);
        }
        if anchor != 0 {
            self.copied += node.json.len();
            self.anchors.insert(anchor, node.clone());
        }
        if self.copied > COPIED_MAX { Err(Error::new("pattern.yaml.aliases", at)) } else { Ok(Some(node)) }
    }

    fn sequence(&mut self, depth: usize) -> Result<Node, Error> {
        let (mut elements, mut members, mut height) = (Vec::new(), Vec::new(), 0);
        while let Some(element) = self.node(depth)? {
            height = height.max(element.height);
            elements.push(element.json);
            members.extend(element.members);
        }
        Ok(Node { json: format!("[{}]", elements.join(",")), word: None, members, height: height + 1 })
    }

    fn mapping(&mut self, depth: usize, at: Marker) -> Result<Node, Error> {
        let (mut members, mut merged, mut height) = (Vec::new(), Vec::new(), 0);
        while let Some(key) = self.node(depth)? {
            let key = key.word.ok_or_else(|| Error::new("pattern.yaml.key", at))?;
            let value = self.node(depth)?.unwrap_or_default();
            height = height.max(value.height);
            if key == "<<" && value.word.is_none() { merged.extend(value.members) } else { members.push((key, value.json)) }
        }
        let mut keys: HashSet<String> = members.iter().map(|(key, _)| key.clone()).collect();
        members.extend(merged.into_iter().filter(|(key, _)| keys.insert(key.clone())));
        Ok(object(members, height + 1))
    }
}

fn object(members: Vec<(String, String)>, height: usize) -> Node {
    let written: Vec<String> = members.iter().map(|(key, value)| format!("{}:{value}", quoted(key))).collect();
    Node { json: format!("{{{}}}", written.join(",")), word: None, members, height }
}

fn scalar(word: String, style: ScalarStyle, tag: Option<&Tag>) -> Node {
    let is_string =
        tag.map_or(!matches!(style, ScalarStyle::Plain { .. }), |tag| !matches!(tag.suffix(), "int" | "float" | "bool" | "null"));
    let json = match &*word {
        _ if is_string => quoted(&word),
        "" | "~" | "null" | "Null" | "NULL" => "null".to_owned(),
        "true" | "True" | "TRUE" | "false" | "False" | "FALSE" => word.to_lowercase(),
        _ if matches!(Json::parse(&word), Ok(Json::Number(_))) => word.clone(),
        _ if is_ambiguous(&word) => format!("{{\"Fn::Unquoted\":{}}}", quoted(&word)),
        _ => quoted(&word),
    };
    Node { json, word: Some(word), ..Node::default() }
}

/// Whether readers of YAML disagree about a word that is no value in JSON, such as `on`, `010` or `1_000`.
fn is_ambiguous(word: &str) -> bool {
    let is_decimal = word.contains(|letter: char| letter.is_ascii_digit()) && word.replace('_', "").parse::<f64>().is_ok();
    let digits = word.strip_prefix("0x").or_else(|| word.strip_prefix("0o"));
    is_decimal
        || digits.is_some_and(|digits| u64::from_str_radix(digits, 16).is_ok())
        || ["yes", "no", "on", "off"].iter().any(|other| word.eq_ignore_ascii_case(other))
}

fn quoted(text: &str) -> String {
    netsplit_json::Value::from(text).to_string()
}

/// The first no-break space that stands where YAML needs a space. YAML would read it as a letter.
fn false_indentation(text: &str) -> Option<Error> {
    text.lines().zip(1..).find_map(|(line, number)| {
        let (before, _) = line.split_once(NO_BREAK_SPACES)?;
        let at = (number, before.chars().count() + 1);
        let is_syntax = before.trim_matches([' ', '-']).is_empty() || before.ends_with(':');
        is_syntax.then(|| Error { key: "pattern.yaml.no-break-space", what: String::new(), at })
    })
}
