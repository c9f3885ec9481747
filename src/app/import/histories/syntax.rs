//! Parses one form of EDN or JSON into a flat list of nodes, which the next form reuses.

use std::borrow::Cow;

/// The maximum nesting depth of a form. Also bounds the recursion over values.
pub(super) const DEPTH_MAX: usize = 100;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    /// A number, keyword, symbol or character.
    Word,
    String,
    List,
    Set,
    Map,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Node {
    kind: Kind,
    start: u32,
    end: u32,
    /// The number of nodes in this form, itself included. Its descendants follow it directly.
    size: u32,
}

/// The reason that parsing failed. Positions are byte offsets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Stop {
    Incomplete,
    Unexpected(usize),
    TooDeep(usize),
}

/// A parsed EDN or JSON value that borrows its source text.
#[derive(Clone, Copy, Debug)]
pub(super) struct Form<'a> {
    text: &'a str,
    nodes: &'a [Node],
}

impl<'a> Form<'a> {
    pub(super) fn kind(self) -> Kind {
        self.nodes[0].kind
    }

    pub(super) fn start(self) -> usize {
        self.nodes[0].start as usize
    }

    pub(super) fn end(self) -> usize {
        self.nodes[0].end as usize
    }

    pub(super) fn source(self) -> &'a str {
        &self.text[self.start()..self.end()]
    }

    /// The source without a string's quotes or a keyword's colon.
    pub(super) fn name(self) -> &'a str {
        let source = self.source();
        if self.kind() == Kind::String { &source[1..source.len() - 1] } else { source.strip_prefix(':').unwrap_or(source) }
    }

    pub(super) fn is_nil(self) -> bool {
        self.source().eq_ignore_ascii_case("nil") || self.source().eq_ignore_ascii_case("null")
    }

    /// The elements of a collection; for a map, keys and values alternate.
    pub(super) fn children(self) -> impl Iterator<Item = Form<'a>> {
        let mut rest = &self.nodes[1..];
        std::iter::from_fn(move || {
            let (nodes, after) = rest.split_at(rest.first()?.size as usize);
            rest = after;
            Some(Form { text: self.text, nodes })
        })
    }

    /// A string's content, unless it has an invalid escape.
    pub(super) fn unescaped(self) -> Option<Cow<'a, str>> {
        let mut rest = self.name();
        if !rest.contains('\\') {
            return Some(rest.into());
        }
        let mut units = Vec::new();
        while let Some((before, escape)) = rest.split_once('\\') {
            units.extend(before.encode_utf16());
            let (unit, length) = match escape.bytes().next()? {
                b'u' => (u16::from_str_radix(escape.get(1..5)?, 16).ok()?, 5),
                letter => (b"\n\r\t\x08\x0c\"\\/"[b"nrtbf\"\\/".iter().position(|known| *known == letter)?].into(), 1),
            };
            units.push(unit);
            rest = &escape[length..];
        }
        units.extend(rest.encode_utf16());
        String::from_utf16(&units).ok().map(Cow::Owned)
    }
}

/// Parses the first form at or after an offset. A map whose first key is a string followed by a colon is JSON.
pub(super) fn parse<'a>(text: &'a str, at: usize, nodes: &'a mut Vec<Node>) -> Result<Form<'a>, Stop> {
    nodes.clear();
    let mut parser = Parser { text, at, nodes, json: false };
    let first = parser.peek(0)?;
    parser.form(first, 0)?;
    Ok(Form { text, nodes })
}

static ENDS_WORD: [bool; 256] = {
    let (mut table, mut byte) = ([false; 256], 0);
    while byte < table.len() {
        table[byte] = matches!(byte as u8, 0..=b' ' | b',' | b';' | b'"' | b'(' | b')' | b'[' | b']' | b'{' | b'}');
        byte += 1;
    }
    table
};

struct Parser<'a> {
    text: &'a str,
    at: usize,
    nodes: &'a mut Vec<Node>,
    json: bool,
}

impl Parser<'_> {
    fn rest(&self) -> &[u8] {
        self.text.as_bytes().get(self.at..).unwrap_or_default()
    }

    fn skip_until(&mut self, stop: impl Fn(u8) -> bool) {
        self.at += self.rest().iter().position(|byte| stop(*byte)).unwrap_or(self.rest().len());
    }

    /// The next byte after blanks, comments and discarded forms.
    #[inline]
    fn peek(&mut self, depth: usize) -> Result<u8, Stop> {
        loop {
            match *self.rest() {
                [] => return Err(Stop::Incomplete),
                [b' ' | b',' | b'\n' | b'\t', ..] => self.at += 1,
                [b';', ..] => self.skip_until(|byte| byte == b'\n'),
                [b'#', b'_', ..] => {
                    let kept = self.nodes.len();
                    self.at += 2;
                    self.prefixed(depth)?;
                    self.nodes.truncate(kept);
                }
                [byte, ..] => return Ok(byte),
            }
        }
    }

    fn deeper(&self, depth: usize) -> Result<usize, Stop> {
        if depth < DEPTH_MAX { Ok(depth + 1) } else { Err(Stop::TooDeep(self.at)) }
    }

    /// Parses the form after a tag or the discard mark `#_`.
    #[cold]
    fn prefixed(&mut self, depth: usize) -> Result<(), Stop> {
        let depth = self.deeper(depth)?;
        let first = self.peek(depth)?;
        self.form(first, depth)
    }

    #[inline]
    fn form(&mut self, first: u8, depth: usize) -> Result<(), Stop> {
        let start = self.at;
        self.at += 1;
        let kind = match first {
            b'{' => return self.collection(Kind::Map, start, b'}', depth),
            b'[' => return self.collection(Kind::List, start, b']', depth),
            b'(' => return self.collection(Kind::List, start, b')', depth),
            b'#' if self.rest().starts_with(b"{") => {
                self.at += 1;
                return self.collection(Kind::Set, start, b'}', depth);
            }
            // `##Inf` and `#'name` are words.
            b'#' if !matches!(self.rest(), [b'#' | b'\'', ..]) => {
                self.skip_until(|byte| ENDS_WORD[usize::from(byte)]);
                return self.prefixed(depth);
            }
            b'"' => self.string()?,
            _ if ENDS_WORD[usize::from(first)] => return Err(Stop::Unexpected(start)),
            _ => self.word(first, start)?,
        };
        self.nodes.push(Node { kind, start: start as u32, end: self.at as u32, size: 1 });
        Ok(())
    }

    fn word(&mut self, first: u8, start: usize) -> Result<Kind, Stop> {
        self.at += usize::from(first == b'\\' && !self.rest().is_empty());
        self.skip_until(|byte| ENDS_WORD[usize::from(byte)]);
        let is_json = |word: &str| matches!(word, "null" | "true" | "false") || word.parse::<f64>().is_ok();
        if self.json && !self.rest().is_empty() && !is_json(&self.text[start..self.at]) {
            return Err(Stop::Unexpected(start));
        }
        Ok(Kind::Word)
    }

    fn string(&mut self) -> Result<Kind, Stop> {
        loop {
            self.skip_until(|byte| matches!(byte, b'"' | b'\\' | b'\n'));
            match self.rest().first().ok_or(Stop::Incomplete)? {
                b'\\' => self.at += 2,
                b'\n' if self.json => return Err(Stop::Unexpected(self.at)),
                b'\n' => self.at += 1,
                _ => {
                    self.at += 1;
                    return Ok(Kind::String);
                }
            }
        }
    }

    fn collection(&mut self, kind: Kind, start: usize, closer: u8, depth: usize) -> Result<(), Stop> {
        let (depth, index) = (self.deeper(depth)?, self.nodes.len());
        self.nodes.push(Node { kind, start: start as u32, end: 0, size: 0 });
        // A record's keys are names. Checking that stops at a cut line, which would swallow the rest of the file.
        let is_record = kind == Kind::Map && index == 0;
        loop {
            let mut first = self.peek(depth)?;
            if first == closer {
                break;
            }
            if kind == Kind::Map {
                if (is_record && first == b'{') || (self.json && first != b'"') {
                    return Err(Stop::Unexpected(self.at));
                }
                self.form(first, depth)?;
                let decides = is_record && first == b'"' && self.nodes.len() == 2;
                first = self.peek(depth)?;
                self.json |= decides && first == b':';
                if self.json {
                    if first != b':' {
                        return Err(Stop::Unexpected(self.at));
                    }
                    self.at += 1;
                    first = self.peek(depth)?;
                }
            }
            self.form(first, depth)?;
        }
        self.at += 1;
        (self.nodes[index].end, self.nodes[index].size) = (self.at as u32, (self.nodes.len() - index) as u32);
        Ok(())
    }
}
