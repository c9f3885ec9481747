//! Templates and their arguments. Numbers are formatted from integers, so every platform prints the same digits.

use super::names::{push_declined, translated};
use super::{Lang, Names, text, word};
use netsplit_base::{ArgType, HybridArg, NodeId, NodesArg, VectorArg, key_names};
use netsplit_sim::naming::NodeNames;
use std::borrow::Cow;

/// The smallest count that is written with separators.
const SEPARATED_FROM: u64 = 10_000;

/// The value of a `{name}` placeholder.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Arg {
    /// A number, after which words may follow: `{n|entry|entries}`.
    Number(u64),
    /// Text that is inserted as is.
    Words(String),
}

impl From<&str> for Arg {
    fn from(words: &str) -> Arg {
        Arg::Words(words.to_owned())
    }
}

impl From<String> for Arg {
    fn from(words: String) -> Arg {
        Arg::Words(words)
    }
}

/// The text of a mark, given without its braces. `{:}` and `{.}` delimit a headline, and `{~ so far}` is for a run that goes on.
pub fn marked_text(mark: &str) -> Option<&str> {
    if matches!(mark, ":" | ".") { Some(mark) } else { mark.strip_prefix('~') }
}

/// Fills a template. Placeholders without an argument are left as written.
pub fn fill(template: &str, args: &[(&str, Arg)]) -> String {
    let mut out = String::with_capacity(template.len() + 32);
    let mut rest = template;
    while let Some(open) = rest.find('{') {
        let Some(length) = rest[open..].find('}') else { break };
        let place = &rest[open + 1..open + length];
        out.push_str(&rest[..open]);
        let mut parts = place.split('|');
        let name = parts.next().unwrap_or_default();
        match (args.iter().find(|(known, _)| *known == name).map(|(_, arg)| arg), parts.next(), parts.next()) {
            (Some(Arg::Number(n)), Some(one), Some(many)) => out.push_str(if *n == 1 { one } else { many }),
            (Some(Arg::Number(n)), ..) => out.push_str(&n.to_string()),
            (Some(Arg::Words(words)), ..) => push_declined(&mut out, words),
            (None, ..) => out.push_str(marked_text(place).unwrap_or(&rest[open..=open + length])),
        }
        rest = &rest[open + length + 1..];
    }
    out.push_str(rest);
    out
}

/// Like [`fill`], but a number that has a plural form in the template is written as a [`count`].
pub fn fill_counts(lang: Lang, template: &str, args: &[(&str, Arg)]) -> String {
    let mut template = Cow::from(template);
    for (name, arg) in args {
        if let Arg::Number(n @ SEPARATED_FROM..) = arg
            && template.contains(&format!("{{{name}|"))
        {
            template = template.replace(&format!("{{{name}}}"), &count(lang, *n)).into();
        }
    }
    fill(&template, args)
}

/// Capitalizes a sentence, which may begin with a name such as `client 1`. Addresses such as `n0` and `lin-kv` keep their case.
pub fn capital(sentence: String) -> String {
    let mut sentence = sentence;
    let is_address = matches!(sentence.as_bytes(), [b'n', b'0'..=b'9', ..]) || matches!(sentence.get(3..6), Some("-kv" | "-ts"));
    if let Some(first) = sentence.get_mut(..1).filter(|_| !is_address) {
        first.make_ascii_uppercase();
    }
    sentence
}

/// Like [`capital`], but a node's name such as `jobs.fifo` keeps its spelling.
pub fn capital_unless_name(sentence: String, names: &Names) -> String {
    let is_name = sentence.split([' ', ',', ':', '\'']).next().is_some_and(|word| names.nodes.is_identifier(word));
    if is_name { sentence } else { capital(sentence) }
}

/// Like [`typed`], but a key that the judge states as a number gets its name, if it has one.
pub(super) fn argument(lang: Lang, name: &str, ty: ArgType, value: u64, names: &Names) -> Arg {
    match u32::try_from(value).ok().filter(|_| name == "key").and_then(key_names::name_of) {
        Some(key) => key.into(),
        None => typed(lang, ty, value, names),
    }
}

/// Formats a note's argument according to its declared type.
pub(crate) fn typed(lang: Lang, ty: ArgType, value: u64, names: &Names) -> Arg {
    match ty {
        ArgType::Int | ArgType::Epoch => Arg::Number(value),
        ArgType::Node => node(lang, names.nodes, NodeId(value as u16)).into(),
        ArgType::Nodes => some_nodes(lang, &NodesArg::read(value, names.cluster.servers), names.nodes).into(),
        ArgType::DurationUs => duration(lang, value).into(),
        ArgType::TimeUs => time(lang, value).into(),
        ArgType::Key => netsplit_contract::keys::name(value).into(),
        ArgType::Message => message_kind(lang, names, value as usize).into(),
        ArgType::Timer => super::timer(lang, names, value as usize).into(),
        ArgType::Signed => (value as i64).to_string().into(),
        ArgType::OffsetUs => offset(lang, value.cast_signed()).into(),
        ArgType::ExactUs => offset(lang, value.cast_signed()).trim_start_matches('+').into(),
        ArgType::Vector => vector(&VectorArg::read(value)).into(),
        ArgType::Hybrid => hybrid(lang, HybridArg::read(value)).into(),
        ArgType::Ppm => per_cent(lang, value).into(),
    }
}

/// A vector clock, with a prime for each restart: `(2, 1', 0)`.
fn vector(vector: &VectorArg) -> String {
    let entries = vector.0.iter().map(|entry| format!("{}{}", entry.count, "'".repeat(entry.restarts as usize)));
    format!("({})", Vec::from_iter(entries).join(", "))
}

/// A hybrid timestamp: `(1.204 s, 2)`.
fn hybrid(lang: Lang, stamp: HybridArg) -> String {
    format!("({}, {})", time(lang, stamp.time_us), stamp.count)
}

/// A duration with its sign, and with all its digits because exercises ask for it.
fn offset(lang: Lang, us: i64) -> String {
    format!("{}{}", if us < 0 { '-' } else { '+' }, exact_time(lang, us.unsigned_abs()))
}

/// The name of a kind of message as pictures show it: the system's text, such as `pbft.message.NewView`, or else its name in the code.
pub fn message_kind(lang: Lang, names: &Names, kind: usize) -> &'static str {
    let name = names.messages.get(kind).map_or("?", |kind| kind.name);
    text(lang, &format!("{}.message.{name}", names.system)).unwrap_or(name)
}

/// A node's name: `S1`, `client 1`.
pub fn node(lang: Lang, naming: NodeNames, node: NodeId) -> String {
    if naming.given(node).is_some() || !naming.is_client(node) {
        let name = naming.name(node);
        return naming.chosen_by(node).and_then(|system| translated(lang, system, &name)).unwrap_or(name);
    }
    let n = u64::from(node.0) + 1 - u64::from(naming.servers);
    fill(word(lang, "name.client"), &[("n", Arg::Number(n))])
}

/// Lists of up to this many nodes name every node.
const NAMED_UP_TO: usize = 9;
/// The number of nodes that a longer list names.
const NAMED_OF_MANY: usize = 3;

/// A list of nodes: `S1, S2 and S4`, or if it is long, `S1, S2, S3 and 97 others`.
pub fn nodes(lang: Lang, nodes: &[NodeId], naming: NodeNames) -> String {
    some_nodes(lang, &NodesArg { named: nodes.to_vec(), others: 0 }, naming)
}

fn some_nodes(lang: Lang, nodes: &NodesArg, naming: NodeNames) -> String {
    let few = nodes.others == 0 && nodes.named.len() <= NAMED_UP_TO;
    let named = if few { &nodes.named[..] } else { &nodes.named[..nodes.named.len().min(NAMED_OF_MANY)] };
    let mut names: Vec<String> = named.iter().map(|id| node(lang, naming, *id)).collect();
    let others = nodes.others + nodes.named.len() - named.len();
    if others > 0 {
        names.push(fill(word(lang, "list.others"), &[("n", Arg::Number(others as u64))]));
    }
    listed(lang, &names)
}

/// A list as `a, b and c`, or `none` for an empty list.
pub fn listed(lang: Lang, names: &[String]) -> String {
    match names {
        [] => word(lang, "list.none").to_owned(),
        [only] => only.clone(),
        [first @ .., last] => format!("{}{}{last}", first.join(", "), word(lang, "list.and")),
    }
}

/// Like [`listed`], but an empty list gives an empty string.
pub(crate) fn listed_or_empty(lang: Lang, names: &[String]) -> String {
    if names.is_empty() { String::new() } else { listed(lang, names) }
}

/// A virtual time: `1.204 s`.
pub fn time(lang: Lang, at_us: u64) -> String {
    format!("{}{}{:03} s", at_us / 1_000_000, point(lang), at_us / 1_000 % 1_000)
}

/// A time with all its digits, in the unit that suits it: `170 µs`, `1.25 ms`, `3.000004 s`.
pub fn exact_time(lang: Lang, us: u64) -> String {
    let (unit, digits, name) = match us {
        0..1_000 => (1, 0, "µs"),
        1_000..1_000_000 => (1_000, 3, "ms"),
        _ => (1_000_000, 6, "s"),
    };
    match format!("{:0digits$}", us % unit).trim_end_matches('0') {
        "" => format!("{} {name}", us / unit),
        fraction => format!("{}{}{fraction} {name}", us / unit, point(lang)),
    }
}

/// A count, with separators from five digits onward: `9999`, `12,345`.
pub fn count(lang: Lang, n: u64) -> String {
    fn grouped(n: u64, separator: &str) -> String {
        if n < 1_000 { n.to_string() } else { format!("{}{separator}{:03}", grouped(n / 1_000, separator), n % 1_000) }
    }
    if n < SEPARATED_FROM { n.to_string() } else { grouped(n, word(lang, "number.separator")) }
}

/// A number of thousandths as a decimal: `14`, `0.1`.
pub fn thousandths(lang: Lang, n: u64) -> String {
    match format!("{:03}", n % 1_000).trim_end_matches('0') {
        "" => (n / 1_000).to_string(),
        fraction => format!("{}{}{fraction}", n / 1_000, point(lang)),
    }
}

/// The decimal separator.
fn point(lang: Lang) -> &'static str {
    word(lang, "number.point")
}

/// A duration: `850 µs`, `3.2 ms`, `214 ms`, `1.2 s`.
pub fn duration(lang: Lang, us: u64) -> String {
    let (unit, name) = match us {
        0 => return "0 ms".to_owned(),
        1..1_000 => return format!("{us} µs"),
        1_000..1_000_000 => (1_000, "ms"),
        _ => (1_000_000, "s"),
    };
    let (whole, tenths) = (us / unit, us % unit * 10 / unit);
    if tenths == 0 || whole >= 100 { format!("{whole} {name}") } else { format!("{whole}{}{tenths} {name}", point(lang)) }
}

/// A duration with its sign: `+400 ms`, `-1.2 s`.
pub fn signed_duration(lang: Lang, us: i64) -> String {
    format!("{}{}", if us < 0 { '-' } else { '+' }, duration(lang, us.unsigned_abs()))
}

/// Parts per million as `30 %`, `0.05 %`.
pub fn per_cent(lang: Lang, ppm: u64) -> String {
    let (whole, part) = (ppm / 10_000, ppm % 10_000);
    if part == 0 {
        return format!("{whole} %");
    }
    let digits = format!("{part:04}");
    format!("{whole}{}{} %", point(lang), digits.trim_end_matches('0'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn placeholders_are_filled_and_plurals_follow_numbers() {
        let args = [("n", Arg::Number(1)), ("m", Arg::Number(3)), ("who", Arg::from("S1"))];
        assert_eq!(
            fill("{who} takes {n} {n|entry|entries}, then {m} {m|entry|entries}.", &args),
            "S1 takes 1 entry, then 3 entries."
        );
        assert_eq!(fill("{what} stays", &args), "{what} stays");
        assert_eq!(fill("open { and {who", &args), "open { and {who");
        assert_eq!(capital(fill("{c} asks", &[("c", Arg::from("client 1"))])), "Client 1 asks");
    }

    #[test]
    fn large_counts_have_separators_and_values_have_none() {
        let args = [("n", Arg::Number(5_009_010)), ("value", Arg::Number(12_345))];
        let template = "{n} {n|read|reads} of {value}";
        assert_eq!(fill_counts(Lang::En, template, &args), "5,009,010 reads of 12345");
        assert_eq!(fill_counts(Lang::De, template, &args), "5.009.010 reads of 12345");
        assert_eq!([9_999, 10_000].map(|n| count(Lang::En, n)), ["9999", "10,000"]);
    }

    #[test]
    fn figures_have_units_and_few_digits() {
        assert_eq!(
            [
                duration(Lang::En, 0),
                duration(Lang::En, 850),
                duration(Lang::En, 3_200),
                duration(Lang::En, 214_000),
                duration(Lang::En, 214_900)
            ],
            ["0 ms", "850 µs", "3.2 ms", "214 ms", "214 ms"]
        );
        assert_eq!(
            [duration(Lang::En, 1_200_000), duration(Lang::En, 2_000_000), duration(Lang::En, 61_500_000)],
            ["1.2 s", "2 s", "61.5 s"]
        );
        assert_eq!([time(Lang::En, 1_204_999), time(Lang::En, 0)], ["1.204 s", "0.000 s"]);
        assert_eq!(
            [per_cent(Lang::En, 300_000), per_cent(Lang::En, 12_500), per_cent(Lang::En, 5)],
            ["30 %", "1.25 %", "0.0005 %"]
        );
        assert_eq!([signed_duration(Lang::En, 400_000), signed_duration(Lang::En, -1_200_000)], ["+400 ms", "-1.2 s"]);
        assert_eq!(
            [time(Lang::De, 1_204_999), duration(Lang::De, 3_200), per_cent(Lang::De, 12_500)],
            ["1,204 s", "3,2 ms", "1,25 %"]
        );
    }
}
