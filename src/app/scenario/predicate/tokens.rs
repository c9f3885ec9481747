//! Splits the text of a predicate into words, numbers and signs.

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Kind {
    /// Letters, digits, `_`, `-` and `.`, beginning with a letter or a node's name.
    Word(String),
    /// Digits with an optional fraction.
    Number(String),
    /// A sign of the grammar: `=`, `>=`, `(`, `,`, `:`, `-`.
    Sign(&'static str),
    /// A character that only a value may contain.
    Other(String),
}

#[derive(Clone, Debug)]
pub(super) struct Token {
    pub(super) kind: Kind,
    pub(super) column: u32,
}

impl Token {
    pub(super) fn text(&self) -> &str {
        match &self.kind {
            Kind::Word(text) | Kind::Number(text) | Kind::Other(text) => text,
            Kind::Sign(text) => text,
        }
    }
}

const SIGNS: [&str; 11] = [">=", "<=", "!=", "=", "<", ">", "(", ")", ",", ":", "-"];

pub(super) fn tokens(text: &str, is_node: impl Fn(&str) -> bool) -> Vec<Token> {
    let chars: Vec<char> = text.chars().collect();
    let mut tokens: Vec<Token> = Vec::new();
    let mut at = 0;
    while at < chars.len() {
        let (first, column) = (chars[at], at as u32 + 1);
        let run = |more: fn(char) -> bool| chars[at..].iter().take_while(|c| more(**c)).collect::<String>();
        // A node's name may begin with a digit, and the name of a field may follow it.
        let starts_name = || {
            let word: String =
                chars[at..].iter().take(2 * netsplit_sim::naming::NAME_MAX).take_while(|c| is_in_word(**c)).collect();
            is_node(&word) || word.rsplit_once('.').is_some_and(|(name, _)| is_node(name))
        };
        let kind = if first.is_whitespace() {
            at += 1;
            continue;
        } else if let Some(word) = client_field(&chars[at..]).or_else(|| spaced_field(&chars[at..], &is_node)) {
            Kind::Word(word)
        } else if first.is_alphabetic() || (first.is_numeric() || first == '_') && starts_name() {
            let word = run(is_in_word);
            let is_value = tokens.last().is_some_and(|sign| sign.text().ends_with('='));
            let word = if is_value || word.contains("stored.") { run(is_in_key) } else { word };
            Kind::Word(word.trim_end_matches(['.', '-', ':']).to_owned())
        } else if first.is_ascii_digit() {
            Kind::Number(run(|c| c.is_ascii_digit() || c == '.').trim_end_matches('.').to_owned())
        } else {
            let rest: String = chars[at..chars.len().min(at + 2)].iter().collect();
            match SIGNS.iter().find(|sign| rest.starts_with(**sign)) {
                Some(sign) => Kind::Sign(sign),
                None => Kind::Other(first.to_string()),
            }
        };
        let token = Token { kind, column };
        at += token.text().chars().count();
        tokens.push(token);
    }
    tokens
}

/// `client 2.read` is one word, even if there is no such client.
fn client_field(chars: &[char]) -> Option<String> {
    let rest = chars.strip_prefix(&['c', 'l', 'i', 'e', 'n', 't', ' '])?;
    let digits = rest.iter().take_while(|c| c.is_ascii_digit()).count();
    if digits == 0 || rest.get(digits) != Some(&'.') {
        return None;
    }
    Some(format!("client {}", rest.iter().take_while(|c| is_in_word(**c)).collect::<String>()))
}

/// So is a field of any node whose name has spaces, such as `users in Paris.errors`.
fn spaced_field(chars: &[char], is_node: impl Fn(&str) -> bool) -> Option<String> {
    let dot = chars.iter().take(netsplit_sim::naming::NAME_MAX + 1).position(|c| *c == '.')?;
    let name: String = chars[..dot].iter().collect();
    let has_only_words = name.starts_with(char::is_alphanumeric) && name.chars().all(|c| c == ' ' || is_in_word(c));
    if !name.contains(' ') || !has_only_words || !is_node(&name) {
        return None;
    }
    let field: String = chars[dot..].iter().take_while(|c| is_in_key(**c)).collect();
    Some(name + &field)
}

fn is_in_word(c: char) -> bool {
    c.is_alphanumeric() || matches!(c, '_' | '-' | '.')
}

fn is_in_key(c: char) -> bool {
    is_in_word(c) || matches!(c, ':' | '/')
}
