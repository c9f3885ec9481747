//! The recursive-descent parser of predicates.

mod values;

use super::tokens::{Kind, Token, tokens};
use super::{COMPARISONS, OUTCOMES, STATUSES, names_of};
use crate::diagnostic::{Diagnostic, did_you_mean, nearest};
use crate::names;
use crate::schema::Time;
use netsplit_base::{NodeId, RunSide};
use netsplit_contract::inspect::SystemInfo;
use netsplit_contract::mixed::Systems;
use netsplit_contract::pair::systems_of;
use netsplit_contract::run::Run;
use netsplit_sim::naming::NodeNames;
use netsplit_timeline::predicate::{Compare, Count, Operand, Predicate, SERVICE, Test};
use netsplit_timeline::shown;
use netsplit_toolkit::service::ServiceState;

/// Deeper than any person nests; keeps the stack from running out.
const DEPTH_MAX: u32 = 64;
/// The most words that a node's name can have without hyphens or brackets.
const NAME_WORDS_MAX: usize = 5;
/// The words with which a predicate can begin.
const KEYWORDS: [&str; 11] = ["all", "any", "no", "at", "exactly", "event", "time", "verdict", "not", "second", SERVICE];

/// Reports every unknown name, up to the first syntax error.
pub(crate) fn parse_with(text: &str, cluster: NodeNames, systems: Option<Systems<'_>>) -> Result<Predicate, Vec<Diagnostic>> {
    parse_as(text, cluster, systems, Dialect::Scenario, &mut AsWritten)
}

/// Parses the condition of a headless test.
pub fn parse_for_test(text: &str, run: &dyn Run, meaning: &mut dyn Meaning) -> Result<Predicate, Diagnostic> {
    parse_as(text, run.naming(), Some(systems_of(run)), Dialect::Test, meaning).map_err(|mut wrong| wrong.swap_remove(0))
}

/// Released files keep their meaning, so only tests get the stricter reading.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Dialect {
    /// The word `node` means a server, and a bare time is in microseconds.
    Scenario,
    /// `node` includes clients, a time needs its unit, and a count of at least 0 is refused. It has the words `new`, `running`
    /// and `agree`.
    Test,
}

/// Checks and completes the parts of a condition whose meaning depends on the run.
pub trait Meaning {
    /// The condition on some nodes of a run.
    fn nodes(&mut self, which: RunSide, selection: Selection) -> Parsed<Predicate>;
    /// The condition for a count of events or operations, from now on if it has the word `new`.
    fn counted(&mut self, which: RunSide, atom: Predicate, is_new: bool) -> Parsed<Predicate>;
    /// Whether a test means a field that the user's program shows. `value` is the first word that the field is compared with.
    fn is_shown(&self, _: RunSide, _field: &str, _value: &str) -> bool {
        false
    }
}

/// The meaning in scenario files, which is the same at every moment.
pub struct AsWritten;

impl Meaning for AsWritten {
    fn nodes(&mut self, _: RunSide, Selection { nodes, count, tests, .. }: Selection) -> Parsed<Predicate> {
        Ok(Predicate::Nodes { of: nodes, count, tests })
    }

    fn counted(&mut self, _: RunSide, atom: Predicate, _: bool) -> Parsed<Predicate> {
        Ok(atom)
    }
}

/// A condition on nodes, as it was written.
pub struct Selection {
    /// Empty for all servers.
    pub nodes: Vec<NodeId>,
    /// Whether the text lists the nodes.
    pub is_named: bool,
    /// Whether it has the word `running`.
    pub only_running: bool,
    pub count: Count,
    pub tests: Vec<Test>,
}

fn parse_as(
    text: &str,
    cluster: NodeNames,
    systems: Option<Systems<'_>>,
    dialect: Dialect,
    meaning: &mut dyn Meaning,
) -> Result<Predicate, Vec<Diagnostic>> {
    let tokens = tokens(text, |name| cluster.node(name).is_some());
    let mut parser = Parser {
        tokens: &tokens,
        at: 0,
        cluster,
        info: systems.map(|systems| systems.of(RunSide::First)),
        second: systems.map(|systems| systems.of(RunSide::Second)),
        which: RunSide::First,
        dialect,
        meaning,
        end: text.chars().count() as u32 + 1,
        depth: 0,
        unknown: Vec::new(),
    };
    match parser.complete() {
        Ok(predicate) if parser.unknown.is_empty() => Ok(predicate),
        parsed => Err(parser.unknown.into_iter().chain(parsed.err()).collect()),
    }
}

struct Parser<'a> {
    tokens: &'a [Token],
    at: usize,
    cluster: NodeNames,
    /// The system whose names are checked.
    info: Option<&'a SystemInfo>,
    /// The system that takes its place after the word `second`.
    second: Option<&'a SystemInfo>,
    /// The run that the text is about at this point.
    which: RunSide,
    dialect: Dialect,
    meaning: &'a mut dyn Meaning,
    /// Column after the last character.
    end: u32,
    depth: u32,
    /// Errors for the names that the system does not have.
    unknown: Vec<Diagnostic>,
}

type Parsed<T> = Result<T, Diagnostic>;

impl Parser<'_> {
    fn complete(&mut self) -> Parsed<Predicate> {
        if self.tokens.is_empty() {
            return Err(self.wrong("the predicate is empty", "for example `1 server with role = leader`"));
        }
        let predicate = self.any_of()?;
        if self.peek().is_some() {
            let hint = "use commas between conditions on one node, and `and` between predicates";
            return Err(self.unexpected("`and`, `or`, or the end", hint));
        }
        Ok(predicate)
    }

    fn any_of(&mut self) -> Parsed<Predicate> {
        let mut parts = vec![self.all_of()?];
        while self.take("or") {
            parts.push(self.all_of()?);
        }
        Ok(if parts.len() == 1 { parts.swap_remove(0) } else { Predicate::Or(parts) })
    }

    fn all_of(&mut self) -> Parsed<Predicate> {
        let mut parts = vec![self.one()?];
        while self.take("and") {
            parts.push(self.one()?);
        }
        Ok(if parts.len() == 1 { parts.swap_remove(0) } else { Predicate::And(parts) })
    }

    fn one(&mut self) -> Parsed<Predicate> {
        if self.depth >= DEPTH_MAX {
            return Err(self.wrong("this is nested too deeply", "use fewer parentheses"));
        }
        self.depth += 1;
        let one = if self.take("not") {
            self.one().map(|inner| Predicate::Not(Box::new(inner)))
        } else if self.take("second") {
            let outer = (self.info, self.which);
            (self.info, self.which) = (self.second, RunSide::Second);
            let inner = self.one();
            (self.info, self.which) = outer;
            inner.map(|inner| inner.in_run(RunSide::Second))
        } else if self.take("(") {
            let inner = self.any_of();
            inner.and_then(|inner| self.expect(")", "a closing parenthesis").map(|()| inner))
        } else {
            self.atom()
        };
        self.depth -= 1;
        one
    }

    fn atom(&mut self) -> Parsed<Predicate> {
        if self.take("time") {
            self.expect(">=", "`time >= 3 s`")?;
            return Ok(Predicate::Time { at_us: self.duration()? });
        }
        if self.take("verdict") {
            let column = self.column();
            let property = self.word("the id of a property", "for example `verdict election-safety = holds`")?;
            self.known(column, |info| names::property(&property, info));
            self.expect("=", "`= holds`, `= violated` or `= unknown`")?;
            return Ok(Predicate::Verdict { property, status: self.one_of(&STATUSES)? });
        }
        if self.take(SERVICE) {
            self.expect("=", "`service = up` or `not service = down`")?;
            return Ok(Predicate::Verdict { property: SERVICE.to_owned(), status: self.one_of(&ServiceState::NAMES)? });
        }
        if self.is_at_event() {
            return self.event(Count::AtLeast(1));
        }
        if let Some(node) = self.dotted() {
            return node;
        }
        let column = self.column();
        let Some(count) = self.count()? else {
            let word = self.peek().map_or("", Token::text).to_owned();
            let hint = match nearest(&word, KEYWORDS) {
                Some(meant) => format!("did you mean `{meant}`?"),
                None => "begin with a node (`S1.role = ...`), a count, `all`, `event`, `verdict`, `time` or `not`".to_owned(),
            };
            return Err(self.unexpected("a predicate", &hint));
        };
        if self.dialect == Dialect::Test && count == Count::AtLeast(0) {
            return Err(
                Diagnostic::at("", "a number means at least that many, so 0 is always true", "write `no`").at_column(column)
            );
        }
        if self.take("x") || self.is_at_event() && (count == Count::Exactly(0) || self.is_at_new()) {
            return self.event(count);
        }
        let is_new = self.is_at_new() && self.take("new");
        if self.take("operation") || self.take("operations") {
            let outcome = self.one_of(&OUTCOMES)?;
            return self.meaning.counted(self.which, Predicate::Operations { count, outcome }, is_new);
        }
        if is_new {
            return Err(self.unexpected("`event` or `operations`", "for example `2 new operations ok`"));
        }
        self.nodes(count, column)
    }

    /// `S1.role = leader`
    fn dotted(&mut self) -> Option<Parsed<Predicate>> {
        let Some(Token { kind: Kind::Word(word), column }) = self.peek().cloned() else { return None };
        let last_dot = word.find(".stored.").or(word.rfind('.'))?;
        let splits = [(&word[..last_dot], &word[last_dot + 1..]), word.split_once('.')?];
        let (name, field) = splits.into_iter().find(|(name, _)| self.cluster.node(name).is_some()).unwrap_or(splits[0]);
        self.at += 1;
        let Some(node) = self.cluster.node(name) else {
            self.at -= 1;
            return Some(Err(self.no_such_node(name, column)));
        };
        let (field, column) = (field.to_owned(), column + name.chars().count() as u32 + 1);
        let selection =
            |test| Selection { nodes: vec![node], is_named: true, only_running: false, count: Count::All, tests: vec![test] };
        Some(self.comparison(field, column).and_then(|test| self.meaning.nodes(self.which, selection(test))))
    }

    fn nodes(&mut self, count: Count, column: u32) -> Parsed<Predicate> {
        let only_running = self.dialect == Dialect::Test && self.take("running");
        let says_node = self.take("nodes") || self.take("node");
        let mut says_client = false;
        let mut of = if says_node || self.take("servers") || self.take("server") {
            if self.take("of") { self.node_list()? } else { Vec::new() }
        } else if self.take("clients") || self.take("client") && !matches!(self.peek(), Some(Token { kind: Kind::Number(_), .. }))
        {
            let clients: Vec<NodeId> = (0..self.cluster.clients).map(|n| self.cluster.client(n)).collect();
            if clients.is_empty() {
                let hint = "set plan.cluster.clients";
                return Err(Diagnostic::at("", "this cluster has no clients", hint).at_column(column));
            }
            says_client = true;
            clients
        } else {
            // `client 2` began with the word that was just taken.
            if self.at > 0 && self.tokens[self.at - 1].text() == "client" {
                self.at -= 1;
            }
            if count != Count::All {
                self.expect("of", "`servers`, `clients`, `operations`, `x event`, or `of S1, S2`")?;
            }
            self.node_list()?
        };
        let is_named = !of.is_empty() && !says_client;
        if count == Count::All && self.dialect == Dialect::Test && self.take("agree") {
            self.expect("on", "`on`, then a field")?;
            let field = self.word("the name of a field", "for example `all servers agree on store`")?;
            let tests = vec![Test { field: shown_name(&field), compare: Compare::Equal, with: Operand::Node(NodeId(0)) }];
            return self.meaning.nodes(self.which, Selection { nodes: of, is_named, only_running, count, tests });
        }
        if count == Count::All {
            self.expect(":", "a colon, then the condition that all must meet")?
        } else {
            self.expect("with", "`with`, then the condition that a node must meet")?
        }
        let mut tests = vec![self.test()?];
        while self.take(",") {
            tests.push(self.test()?);
        }
        // Clients lack the fields of servers, so `all nodes: term = 2` could never be true with them.
        let suits_clients = count != Count::All || tests.iter().all(|test| test.field == "status");
        if self.dialect == Dialect::Test && says_node && suits_clients && of.is_empty() {
            of = (0..self.cluster.nodes() as u16).map(NodeId).collect();
        }
        self.meaning.nodes(self.which, Selection { nodes: of, is_named, only_running, count, tests })
    }

    fn is_at_new(&self) -> bool {
        self.dialect == Dialect::Test && self.text_at(self.at) == "new"
    }

    fn is_at_event(&self) -> bool {
        self.text_at(self.at + usize::from(self.is_at_new())) == "event"
    }

    /// `event raft.commits at S1`, or in a test `new event raft.commits`
    fn event(&mut self, times: Count) -> Parsed<Predicate> {
        let is_new = self.is_at_new() && self.take("new");
        self.expect("event", "`event` and its key")?;
        let column = self.column();
        let key = self.word("the key of an event", "for example `event world.crashed`")?;
        self.known(column, |info| names::event(&key, info));
        let node = if self.take("at") { Some(self.node()?) } else { None };
        self.meaning.counted(self.which, Predicate::Event { key, node, times }, is_new)
    }

    fn count(&mut self) -> Parsed<Option<Count>> {
        let count = if self.take("all") {
            Count::All
        } else if self.take("any") || self.take("some") {
            Count::AtLeast(1)
        } else if self.take("no") {
            Count::Exactly(0)
        } else if self.take("exactly") {
            Count::Exactly(self.whole()?)
        } else if self.take("at") {
            if self.take("most") {
                Count::AtMost(self.whole()?)
            } else {
                self.expect("least", "`least` or `most`")?;
                Count::AtLeast(self.whole()?)
            }
        } else if matches!(self.peek(), Some(Token { kind: Kind::Number(_), .. })) {
            Count::AtLeast(self.whole()?)
        } else {
            return Ok(None);
        };
        Ok(Some(count))
    }

    fn test(&mut self) -> Parsed<Test> {
        let column = self.column();
        let field = self.word("the name of a field", "for example `role = leader` or `term >= 2`")?;
        self.comparison(field, column)
    }

    /// The rest of a test whose field stands at this column.
    fn comparison(&mut self, field: String, column: u32) -> Parsed<Test> {
        let value_at = self.at + if self.text_at(self.at + 1) == "=" { 2 } else { 1 };
        let is_shown = self.meaning.is_shown(self.which, &field, self.text_at(value_at));
        let field = if is_shown { shown_name(&field) } else { field };
        let exists = is_shown || self.known(column, |info| names::tested_field(&field, info));
        let compare = COMPARISONS.iter().find(|(_, sign)| self.take(sign)).map(|(compare, _)| *compare);
        let Some(compare) = compare else {
            return Err(self.unexpected("=, !=, <, <=, > or >=", "compare the field with a value"));
        };
        if compare == Compare::Equal {
            // Programmers write `==`.
            self.take("=");
        }
        let column = self.column();
        // A node's name may coincide with a field value.
        let nodes = self.info.is_none_or(|info| names::holds_nodes(&field, info));
        let start = self.at;
        let with = match self.printed_value(&field)? {
            Some(value) => value,
            None => self.operand(nodes)?,
        };
        let test = Test { field, compare, with };
        if exists && self.dialect == Dialect::Test {
            let has_unit = self.tokens[start..self.at].iter().any(|token| matches!(token.kind, Kind::Word(_)));
            self.known(column, |info| names::unit(&test, has_unit, info));
        }
        if exists && !is_shown {
            let cluster = self.cluster;
            self.known(column, |info| names::value(&test, &cluster, info));
        }
        Ok(test)
    }

    fn operand(&mut self, nodes: bool) -> Parsed<Operand> {
        let negative = self.take("-");
        match self.peek().map(|token| token.kind.clone()) {
            Some(Kind::Number(number)) => {
                let column = self.column();
                self.at += 1;
                if let Some(unit) = self.unit() {
                    return Ok(Operand::Int(signed(negative, time(&number, &unit, column)? as i64)));
                }
                let int = number.parse::<i64>().map_err(|_| {
                    Diagnostic::at(
                        "",
                        format!("`{number}` is not a whole number"),
                        "leave out the fraction, or add a unit of time",
                    )
                    .at_column(column)
                })?;
                Ok(Operand::Int(signed(negative, int)))
            }
            Some(Kind::Word(_)) if !negative => match nodes.then(|| self.maybe_node()).flatten() {
                Some(node) => Ok(Operand::Node(node)),
                None => Ok(Operand::Name(self.word("a value", "a number, a name or a node")?)),
            },
            _ => Err(self.unexpected("a number, a name or a node", "for example `term >= 2`")),
        }
    }

    fn node_list(&mut self) -> Parsed<Vec<NodeId>> {
        let mut nodes = vec![self.node()?];
        while self.take(",") {
            nodes.push(self.node()?);
        }
        Ok(nodes)
    }

    fn node(&mut self) -> Parsed<NodeId> {
        let column = self.column();
        if let Some(node) = self.maybe_node() {
            return Ok(node);
        }
        let name = self.peek().map_or("", Token::text).to_owned();
        if name.is_empty() {
            Err(self.unexpected("a node", "nodes are S1, S2, ... and client 1, ..."))
        } else {
            Err(self.no_such_node(&name, column))
        }
    }

    /// `S1`, `client1`, `client 1`, `users in Paris`. Of several names that begin here, it takes the longest.
    fn maybe_node(&mut self) -> Option<NodeId> {
        let is_word = |token: &&Token| matches!(token.kind, Kind::Word(_) | Kind::Number(_));
        let words = self.tokens[self.at..].iter().take(NAME_WORDS_MAX).take_while(is_word).count();
        let mut ends = (self.at + 1..=self.at + words).rev();
        let (node, end) = ends.find_map(|end| Some((self.cluster.node(&self.source(self.at, end))?, end)))?;
        self.at = end;
        Some(node)
    }

    fn duration(&mut self) -> Parsed<u64> {
        let (column, token) = (self.column(), self.peek().cloned());
        let Some(Token { kind: Kind::Number(number), .. }) = token else {
            return Err(self.unexpected("a time", "for example `3 s` or `150 ms`"));
        };
        self.at += 1;
        match self.unit() {
            Some(unit) => time(&number, &unit, column),
            None => Err(self.unexpected("a unit of time", "us, ms, s, min or h")),
        }
    }

    fn unit(&mut self) -> Option<String> {
        let unit = self.peek()?.text();
        let unit = ["us", "µs", "μs", "ms", "s", "min", "h"].into_iter().find(|known| *known == unit)?;
        self.at += 1;
        Some(unit.to_owned())
    }

    fn whole(&mut self) -> Parsed<u32> {
        let number = self.peek().and_then(|token| token.text().parse::<u32>().ok());
        let number = number.ok_or_else(|| self.unexpected("a whole number", "for example `exactly 1`"))?;
        self.at += 1;
        Ok(number)
    }

    fn word(&mut self, what: &str, hint: &str) -> Parsed<String> {
        match self.peek().map(|token| token.kind.clone()) {
            Some(Kind::Word(word)) => {
                self.at += 1;
                Ok(word)
            }
            _ => Err(self.unexpected(what, hint)),
        }
    }

    fn one_of(&mut self, words: &[&str]) -> Parsed<String> {
        let found = self.peek().map_or("", Token::text);
        match words.iter().find(|word| **word == found) {
            Some(word) => {
                self.at += 1;
                Ok((*word).to_owned())
            }
            None => {
                let hint = did_you_mean(found, words.iter().copied());
                Err(self.unexpected(&words.join(", "), &hint))
            }
        }
    }

    /// Checks a name at this column, if the system is known.
    fn known(&mut self, column: u32, check: impl FnOnce(&SystemInfo) -> Parsed<()>) -> bool {
        self.info.map_or(Ok(()), check).map_err(|wrong| self.unknown.push(wrong.at_column(column))).is_ok()
    }

    fn peek(&self) -> Option<&Token> {
        self.tokens.get(self.at)
    }

    fn take(&mut self, text: &str) -> bool {
        let found = self.peek().is_some_and(|token| token.text() == text);
        self.at += usize::from(found);
        found
    }

    fn expect(&mut self, text: &str, hint: &str) -> Parsed<()> {
        if self.take(text) { Ok(()) } else { Err(self.unexpected(&format!("`{text}`"), &format!("write {hint}"))) }
    }

    fn column(&self) -> u32 {
        self.peek().map_or(self.end, |token| token.column)
    }

    fn wrong(&self, message: &str, hint: &str) -> Diagnostic {
        Diagnostic::at("", message, hint).at_column(self.column())
    }

    fn unexpected(&self, expected: &str, hint: &str) -> Diagnostic {
        if let Some(Token { kind: Kind::Other(sign), .. }) = self.peek() {
            return self.wrong(&format!("unexpected character `{sign}`"), "for example `S1.role = leader`");
        }
        let found = self.peek().map_or("the end".to_owned(), |token| format!("`{}`", token.text()));
        self.wrong(&format!("found {found}, expected {expected}"), hint)
    }

    fn no_such_node(&self, name: &str, column: u32) -> Diagnostic {
        Diagnostic::at("", format!("no node is named `{name}`"), names_of(&self.cluster)).at_column(column)
    }
}

fn shown_name(field: &str) -> String {
    [shown::PREFIX, shown::path_in(field).unwrap_or(field)].concat()
}

fn time(number: &str, unit: &str, column: u32) -> Parsed<u64> {
    let time: Result<Time, String> = format!("{number} {unit}").parse();
    time.map(|time| time.us)
        .map_err(|message| Diagnostic::at("", message, "the smallest unit is one microsecond").at_column(column))
}

fn signed(negative: bool, value: i64) -> i64 {
    if negative { -value } else { value }
}
