//! A text that is put into words only when it is shown. The time bar judges far more moments than anyone reads.

use crate::base::NodeId;
use crate::words::{self, Lang, Names, render};

/// A key of the catalog with its arguments. A system can reword `service.up` as `raft.service.up`.
#[derive(Clone)]
pub(crate) struct Phrase {
    pub(crate) key: &'static str,
    args: Vec<(&'static str, Value)>,
}

#[derive(Clone)]
enum Value {
    Number(u64),
    Nodes(Vec<NodeId>),
    DurationUs(u64),
}

impl Phrase {
    pub(crate) fn new(key: &'static str) -> Phrase {
        Phrase { key, args: Vec::new() }
    }

    pub(crate) fn number(self, name: &'static str, number: u64) -> Phrase {
        self.with(name, Value::Number(number))
    }

    pub(crate) fn node(self, name: &'static str, node: NodeId) -> Phrase {
        self.with(name, Value::Nodes(vec![node]))
    }

    /// Fills `{nodes}`, and `{count}` for the verb.
    pub(crate) fn nodes(self, nodes: &[NodeId]) -> Phrase {
        self.with("nodes", Value::Nodes(nodes.to_vec())).number("count", nodes.len() as u64)
    }

    /// Fills `{n}` and `{all}`.
    pub(crate) fn share(self, n: usize, all: usize) -> Phrase {
        self.number("n", n as u64).number("all", all as u64)
    }

    /// Fills `{time}`.
    pub(crate) fn time(self, duration_us: u64) -> Phrase {
        self.with("time", Value::DurationUs(duration_us))
    }

    fn with(mut self, name: &'static str, value: Value) -> Phrase {
        self.args.push((name, value));
        self
    }

    pub(crate) fn text(&self, lang: Lang, names: &Names) -> String {
        let mut args = Vec::new();
        for (name, value) in &self.args {
            let arg = match value {
                Value::Number(number) => render::Arg::Number(*number),
                Value::Nodes(nodes) => render::nodes(lang, nodes, names.nodes).into(),
                Value::DurationUs(us) => words::duration(lang, *us).into(),
            };
            args.push((*name, arg));
        }
        let key = words::own_key(names.system, self.key);
        render::capital_unless_name(render::fill_counts(lang, words::word(lang, &key), &args), names)
    }
}
