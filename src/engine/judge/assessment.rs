//! The result of a check that names its own reason: an isolation level, or the check of Kafka's logs.

use super::{Evidence, History, Judgment, Value, notes};
use netsplit_base::{NodeId, Note, NoteKind, sorted};

/// A judgment with its reason.
#[derive(Clone, Debug)]
pub struct Assessment {
    /// The name of the isolation level, or `kafka`.
    pub model: &'static str,
    /// `None` if the verdict is unknown for a reason that only the statement gives.
    pub judgment: Option<Judgment>,
    pub statement: Statement,
}

/// One of the [`notes`] with its arguments. Those that the kind does not declare mean nothing.
#[derive(Clone, Copy, Debug)]
pub struct Statement {
    pub kind: &'static NoteKind,
    pub client: u32,
    pub key: u32,
    pub value: Value,
    pub other: Value,
    /// An offset or a count.
    pub n: i64,
}

impl Statement {
    pub fn new(kind: &'static NoteKind) -> Statement {
        Statement { kind, client: 0, key: 0, value: Value::NIL, other: Value::NIL, n: 0 }
    }
}

/// A violation, and the indexes of the operations that show it. The statement is about the client of the first.
pub(super) struct Anomaly {
    statement: Statement,
    operations: Vec<u32>,
}

impl Anomaly {
    pub(super) fn new(kind: &'static NoteKind, key: u32, value: Value, operations: &[u32]) -> Anomaly {
        Anomaly { statement: Statement { key, value, ..Statement::new(kind) }, operations: operations.to_vec() }
    }

    pub(super) fn other(self, other: Value) -> Anomaly {
        Anomaly { statement: Statement { other, ..self.statement }, ..self }
    }

    pub(super) fn n(self, n: i64) -> Anomaly {
        Anomaly { statement: Statement { n, ..self.statement }, ..self }
    }
}

impl Assessment {
    pub(super) fn passes(model: &'static str, statement: Statement) -> Assessment {
        Assessment { model, judgment: Some(Judgment::Passes { order: Vec::new() }), statement }
    }

    pub(super) fn violated(model: &'static str, Anomaly { statement, mut operations }: Anomaly, history: &History) -> Assessment {
        let statement = Statement { client: history.operations[operations[0] as usize].client, ..statement };
        sorted::sort_by_key(&mut operations, |index| (history.operations[*index as usize].returned, *index));
        operations.dedup();
        let evidence = Evidence { operations, sources: Vec::new(), minimal: true };
        Assessment { model, judgment: Some(Judgment::Violated(evidence)), statement }
    }

    pub(super) fn unknown(model: &'static str, kind: &'static NoteKind) -> Assessment {
        Assessment { model, judgment: None, statement: Statement::new(kind) }
    }

    /// The reason as a checker's note. `node` gives the node of a client. Keys and values appear as their numbers.
    pub fn note(&self, node: impl Fn(u32) -> NodeId) -> Note {
        let Statement { kind, client, key, value, other, n } = self.statement;
        let mut args = [0; Note::MAX_ARGS];
        for (arg, (name, _)) in args.iter_mut().zip(kind.args) {
            *arg = match *name {
                "client" => node(client).0.into(),
                "key" => key.into(),
                "value" => value.0 as u64,
                "other" => other.0 as u64,
                _ => n as u64,
            };
        }
        Note { kind, args }
    }
}

/// Why no consistency model and no isolation level can judge a history, if that is so.
pub fn obstacle(history: &History) -> Option<&'static NoteKind> {
    if history.has_success() { history.is_kafka().then_some(&notes::ONLY_KAFKA) } else { Some(&notes::NO_SUCCESS) }
}
