//! The requests and responses of each workload. Their JSON is that of Maelstrom's messages.
#![allow(missing_docs, reason = "a variant's sentence explains its fields")]

mod key;
pub mod kv;

pub use key::Key;

use crate::context::json;
use serde::Serialize;
use serde::de::DeserializeOwned;

/// The `Request` of each workload's module has this. You do not implement it.
pub trait Workload: DeserializeOwned {
    /// The workload's name in scenario files.
    const NAME: &str;
    /// The result of a request.
    type Response: Serialize;

    /// The body of the reply.
    #[doc(hidden)]
    fn body(response: &Self::Response) -> String {
        json(response, "A response")
    }
}

/// No workload: the run has no clients, and the test judges the node by its shown fields and its answers to commands.
impl Workload for () {
    const NAME: &str = "none";
    type Response = ();
}

/// Declares a workload's `Request` and `Response`.
macro_rules! workload {
    ($name:literal, Request { $($requests:tt)* } Response { $($responses:tt)* }) => {
        /// A client's request.
        #[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
        #[serde(tag = "type", rename_all = "snake_case")]
        pub enum Request { $($requests)* }

        /// The result of a request.
        #[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
        #[serde(tag = "type")]
        pub enum Response { $($responses)* }

        impl super::Workload for Request {
            const NAME: &str = $name;
            type Response = Response;
        }
    };
}

/// The workload `echo`: each reply returns the value of its request.
pub mod echo {
    workload! { "echo",
        Request {
            /// Asks for this value back.
            Echo { echo: i64 },
        }
        Response {
            /// The same value.
            #[serde(rename = "echo_ok")]
            Echoed { echo: i64 },
        }
    }
}

/// The workload `unique-ids`: no id may be issued twice.
pub mod unique_ids {
    workload! { "unique-ids",
        Request {
            /// Asks for a new id.
            Generate,
        }
        Response {
            /// The new id.
            #[serde(rename = "generate_ok")]
            Generated { id: String },
        }
    }
}

/// The workload `broadcast`: after a quiet time, every server has each acknowledged message, and no invented one.
pub mod broadcast {
    workload! { "broadcast",
        Request {
            /// Gives one server a message for all.
            Broadcast { message: i64 },
            /// Asks for the messages that this server has.
            Read,
        }
        Response {
            /// The server has taken the message.
            #[serde(rename = "broadcast_ok")]
            Taken,
            /// The messages, in any order.
            #[serde(rename = "read_ok")]
            Messages { messages: Vec<i64> },
        }
    }
}

/// The workload `g-set`: after a quiet time, every server has each acknowledged element, and no invented one.
pub mod g_set {
    workload! { "g-set",
        Request {
            /// Adds an element to the set.
            Add { element: i64 },
            /// Asks for the set.
            Read,
        }
        Response {
            /// The element was added.
            #[serde(rename = "add_ok")]
            Added,
            /// The elements, in any order.
            #[serde(rename = "read_ok")]
            Elements { value: Vec<i64> },
        }
    }
}

/// Declares the workload of a counter.
macro_rules! counter {
    ($name:literal) => {
        workload! { $name,
            Request {
                /// Adds to the counter.
                Add { delta: i64 },
                /// Asks for the sum.
                Read,
            }
            Response {
                /// The amount was added.
                #[serde(rename = "add_ok")]
                Added,
                /// The sum.
                #[serde(rename = "read_ok")]
                Sum { value: i64 },
            }
        }
    };
}

/// The workload `g-counter`: after a quiet time, every server counts each acknowledged addition once.
pub mod g_counter {
    counter!("g-counter");
}

/// The workload `pn-counter`: like `g-counter`, with negative amounts too.
pub mod pn_counter {
    counter!("pn-counter");
}

/// The workload `lock`: one holder at a time, each with a higher fencing token. Refuse a request while the lock is taken.
pub mod lock {
    workload! { "lock",
        Request {
            /// Asks for the lock. A holder that asks again may get the same token.
            Acquire,
            /// Gives the lock back. Clients also send this without holding it, so compare the client and the number of the `Op`.
            Release,
        }
        Response {
            /// The client holds the lock until it sends `Release`.
            #[serde(rename = "acquire_ok")]
            Acquired { token: i64 },
            /// The client does not hold the lock.
            #[serde(rename = "release_ok")]
            Released,
        }
    }
}

/// The workload `election` has no requests. Show a `role` and a `term`: each term may have one `"leader"`, and a connected majority
/// must get one.
pub mod election {
    workload! { "election", Request {} Response {} }
}

/// The workload `kafka`: logs in which each offset has one message, and no message is lost, skipped or out of order.
pub mod kafka {
    use std::collections::BTreeMap;

    /// An offset for each key.
    pub type Offsets = BTreeMap<String, i64>;

    workload! { "kafka",
        Request {
            /// Appends a message to a key's log.
            Send { key: String, msg: i64 },
            /// Asks for messages from these offsets on.
            Poll { offsets: Offsets },
            /// Records how far the client has read.
            CommitOffsets { offsets: Offsets },
            /// Asks for those records.
            ListCommittedOffsets { keys: Vec<String> },
        }
        Response {
            /// The offset of the new message.
            #[serde(rename = "send_ok")]
            Sent { offset: i64 },
            /// For each key, pairs of an offset and a message.
            #[serde(rename = "poll_ok")]
            Polled { msgs: BTreeMap<String, Vec<(i64, i64)>> },
            /// The offsets were recorded.
            #[serde(rename = "commit_offsets_ok")]
            Committed,
            /// The recorded offsets.
            #[serde(rename = "list_committed_offsets_ok")]
            Listed { offsets: Offsets },
        }
    }
}

/// Declares the workload of transactions whose steps are the module's `Step`.
macro_rules! transactions {
    ($name:literal) => {
        workload! { $name,
            Request {
                /// Executes the steps as one transaction. Its reads have no values yet.
                Txn { txn: Vec<Step> },
            }
            Response {
                /// The same steps, with the values that the reads have found.
                #[serde(rename = "txn_ok")]
                Done { txn: Vec<Step> },
            }
        }
    };
}

/// The workload `txn-rw-register`: strictly serializable transactions that read and write keys.
pub mod txn_rw_register {
    use serde::{Deserialize, Serialize};

    /// One access to a key, with the value that it writes or has read.
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    pub struct Step(pub Access, pub super::Key, pub Option<i64>);

    /// What a step does.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
    pub enum Access {
        #[serde(rename = "r")]
        Read,
        #[serde(rename = "w")]
        Write,
    }

    transactions!("txn-rw-register");
}

/// The workload `txn-list-append`: strictly serializable transactions that read lists and append to them.
pub mod txn_list_append {
    use serde::{Deserialize, Serialize};

    /// One access to a key, with the item that it appends or the list that it has read.
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    pub struct Step(pub Access, pub super::Key, pub Option<Value>);

    /// What a step does.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
    pub enum Access {
        #[serde(rename = "r")]
        Read,
        #[serde(rename = "append")]
        Append,
    }

    /// The value of a step.
    #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
    #[serde(untagged)]
    pub enum Value {
        Item(i64),
        List(Vec<i64>),
    }

    transactions!("txn-list-append");
}
