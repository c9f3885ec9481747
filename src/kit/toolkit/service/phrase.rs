//! A text that is put into words only when it is shown. The time bar judges far more moments than anyone reads.

use netsplit_base::NodeId;
use netsplit_words::{self as words, Lang, Names, render};

/// A key of the catalog with its arguments. A system can reword `service.up` as `raft.service.up`.
#[derive(Clone)]
pub struct Phrase {
    pub key: &'static str,
    /// Whether it says what clients experience, and leaves the cause open.
    pub(super) is_symptom: bool,
    /// Whether it says that one client is cut off, which explains nothing about the others.
    pub(super) is_local: bool,
    args: Vec<(&'static str, Value)>,
}

#[derive(Clone)]
enum Value {
    Number(u64),
    Nodes(Vec<NodeId>),
    DurationUs(u64),
    Ppm(u64),
    Text(String),
}

impl Phrase {
    pub fn new(key: &'static str) -> Phrase {
        Phrase { key, is_symptom: false, is_local: false, args: Vec::new() }
    }

    /// A reason that does not name a fault, such as a long wait.
    pub fn symptom(key: &'static str) -> Phrase {
        Phrase { is_symptom: true, ..Phrase::new(key) }
    }

    /// A reason that concerns only one client.
    pub fn local(key: &'static str) -> Phrase {
        Phrase { is_local: true, ..Phrase::new(key) }
    }

    pub fn number(self, name: &'static str, number: u64) -> Phrase {
        self.with(name, Value::Number(number))
    }

    pub fn node(self, name: &'static str, node: NodeId) -> Phrase {
        self.with(name, Value::Nodes(vec![node]))
    }

    /// Fills `{nodes}`, and `{count}` for the verb.
    pub fn nodes(self, nodes: &[NodeId]) -> Phrase {
        self.named_nodes("nodes", nodes).number("count", nodes.len() as u64)
    }

    pub fn named_nodes(self, name: &'static str, nodes: &[NodeId]) -> Phrase {
        self.with(name, Value::Nodes(nodes.to_vec()))
    }

    /// Fills `{n}` and `{all}`.
    pub fn share(self, n: usize, all: usize) -> Phrase {
        self.number("n", n as u64).number("all", all as u64)
    }

    /// Fills `{time}`.
    pub fn time(self, duration_us: u64) -> Phrase {
        self.with("time", Value::DurationUs(duration_us))
    }

    /// Fills `{rate}`, in percent.
    pub(crate) fn rate(self, ppm: u64) -> Phrase {
        self.with("rate", Value::Ppm(ppm))
    }

    /// Fills a placeholder with a text that is the same in all languages.
    pub fn literal(self, name: &'static str, text: String) -> Phrase {
        self.with(name, Value::Text(text))
    }

    pub(super) fn states_quorum(&self) -> bool {
        self.args.iter().any(|(name, _)| *name == "needed")
    }

    /// The node that fills `{client}`.
    pub fn client(&self) -> Option<NodeId> {
        match self.args.iter().find(|(name, _)| *name == "client")? {
            (_, Value::Nodes(nodes)) => nodes.first().copied(),
            _ => None,
        }
    }

    fn with(mut self, name: &'static str, value: Value) -> Phrase {
        self.args.push((name, value));
        self
    }

    pub fn text(&self, lang: Lang, names: &Names) -> String {
        let mut args = Vec::new();
        for (name, value) in &self.args {
            let arg = match value {
                Value::Number(number) => render::Arg::Number(*number),
                Value::Nodes(nodes) => render::nodes(lang, nodes, names.nodes).into(),
                Value::DurationUs(us) => words::duration(lang, *us).into(),
                Value::Ppm(ppm) => render::per_cent(lang, *ppm).into(),
                Value::Text(text) => text.as_str().into(),
            };
            args.push((*name, arg));
        }
        let key = words::own_key(names.system, self.key);
        render::capital_unless_name(render::fill_counts(lang, words::word(lang, &key), &args), names)
    }
}
