//! The names of operations. Their meaning can depend on the data type: `add` belongs to counters and sets.

use super::lookup;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Function {
    Read,
    Write,
    Cas,
    Append,
    Remove,
    Add,
    /// An `add` that only sets have.
    Broadcast,
    Increment,
    Decrement,
    Enqueue,
    Dequeue,
    Drain,
    Contains,
    Acquire,
    Release,
    /// Renews a lock's lease.
    Extend,
    /// A list of steps, each with a function of its own.
    Transaction,
    /// This and the following belong to Kafka's histories, in which a poll is a `Dequeue`.
    Send,
    Assign,
    Subscribe,
    /// The test replaces a client.
    Crash,
    /// An operation that no check reads.
    Bookkeeping,
}

impl Function {
    pub(super) fn from_name(name: &str) -> Option<Function> {
        lookup(name, |name| {
            Some(match name {
                b"read" | b"get" | b"r" | b"finalread" | b"strongread" => Function::Read,
                b"write" | b"put" | b"set" | b"w" => Function::Write,
                b"cas" | b"compareandset" | b"compareandswap" => Function::Cas,
                b"append" => Function::Append,
                b"remove" | b"delete" | b"del" => Function::Remove,
                b"add" | b"insert" => Function::Add,
                b"broadcast" => Function::Broadcast,
                b"increment" | b"incr" | b"inc" => Function::Increment,
                b"decrement" | b"decr" | b"dec" => Function::Decrement,
                b"enqueue" | b"enq" | b"push" | b"offer" => Function::Enqueue,
                b"dequeue" | b"deq" | b"pop" | b"poll" | b"take" => Function::Dequeue,
                b"drain" => Function::Drain,
                b"contains" | b"member" | b"has" => Function::Contains,
                b"acquire" | b"lock" | b"trylock" => Function::Acquire,
                b"release" | b"unlock" => Function::Release,
                b"extend" | b"renew" | b"refresh" | b"keepalive" => Function::Extend,
                b"txn" | b"transaction" => Function::Transaction,
                b"send" => Function::Send,
                b"assign" => Function::Assign,
                b"subscribe" => Function::Subscribe,
                b"crash" => Function::Crash,
                b"debugtopicpartitions" | b"commitoffsets" | b"listcommittedoffsets" => Function::Bookkeeping,
                _ => return None,
            })
        })
    }

    /// Whether only Kafka's histories have the operation. Other files use the same words for remarks.
    pub(super) fn is_kafka(self) -> bool {
        matches!(self, Function::Send | Function::Assign | Function::Subscribe | Function::Crash | Function::Bookkeeping)
    }

    /// Whether a record with this name and without a call is a remark of the test.
    pub(super) fn may_be_remark(self) -> bool {
        self.is_kafka() || self == Function::Extend
    }

    /// Whether the operation's value is in its response rather than its invocation.
    pub(super) fn fetches(self) -> bool {
        matches!(self, Function::Read | Function::Dequeue | Function::Drain)
    }

    /// Whether the operation's invocation carries a value to store.
    pub(super) fn stores(self) -> bool {
        matches!(self, Function::Write | Function::Append | Function::Add | Function::Broadcast | Function::Enqueue)
    }
}
