//! Parses the model names accepted on the command line.

use super::lookup;
use netsplit_judge::{DataType, Model};

/// The check that a model's name selects. The name of a data type selects linearizability.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Question {
    /// The consistency model.
    pub model: Model,
    /// The data type, if the name gives one.
    pub data_type: Option<DataType>,
    /// True if the name implies a history with keys.
    pub keyed: bool,
}

impl Question {
    /// The canonical spelling of each name.
    pub fn names() -> impl Iterator<Item = &'static str> + Clone {
        ["register", "cas-register", "kv", "counter", "queue", "set", "lock"].into_iter().chain(Model::ALL.map(Model::name))
    }

    /// Whether a name ends like that of a level below strict serializability. [`Isolation`](netsplit_judge::Isolation) reads those.
    pub fn is_weaker_isolation(name: &str) -> bool {
        const ENDINGS: [&str; 10] = [
            "serializable",
            "serializability",
            "isolation",
            "committed",
            "repeatableread",
            "atomicview",
            "readatomic",
            "stability",
            "consistentview",
            "si",
        ];
        let plain: String = name.to_ascii_lowercase().chars().filter(char::is_ascii_alphanumeric).collect();
        Question::from_name(name).is_none() && ENDINGS.iter().any(|ending| plain.ends_with(ending))
    }

    /// Looks up a name, ignoring case and punctuation. Also accepts the names that Knossos and Maelstrom use.
    pub fn from_name(name: &str) -> Option<Question> {
        let object = |data_type| Question { model: Model::Linearizable, data_type: Some(data_type), keyed: false };
        let model = |model| Question { model, data_type: None, keyed: false };
        lookup(name, |name| {
            Some(match name.strip_suffix(b"consistency").unwrap_or(name) {
                b"register" | b"rwregister" | b"casregister" | b"cas" => object(DataType::Register),
                b"kv" | b"keyvalue" | b"map" | b"keyvaluemap" | b"kvmap" | b"kvstore" | b"linkv" | b"multiregister" => {
                    Question { keyed: true, ..object(DataType::Register) }
                }
                b"counter" => object(DataType::Counter),
                b"queue" | b"fifo" | b"fifoqueue" => object(DataType::Queue),
                b"set" => object(DataType::Set),
                b"lock" | b"mutex" => object(DataType::Lock),
                b"linearizable" | b"linearizability" | b"linearisable" | b"linearisability" => model(Model::Linearizable),
                b"strictserializable" | b"strictserializability" | b"strongserializable" | b"strict1sr" => {
                    model(Model::Linearizable)
                }
                b"listappend" | b"txnlistappend" | b"txnrwregister" => object(DataType::Register),
                b"sequential" => model(Model::Sequential),
                b"causal" => model(Model::Causal),
                b"readyourwrites" | b"readmywrites" | b"ryw" => model(Model::ReadYourWrites),
                b"monotonicreads" | b"monotonicread" | b"mr" => model(Model::MonotonicReads),
                b"monotonicwrites" | b"monotonicwrite" | b"mw" => model(Model::MonotonicWrites),
                b"writesfollowreads" | b"wfr" => model(Model::WritesFollowReads),
                _ => return None,
            })
        })
    }
}
