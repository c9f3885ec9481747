#![doc = include_str!("README.md")]
#![warn(missing_docs)]

#[doc(hidden)]
pub mod answer;
mod body;
mod context;
#[doc(hidden)]
pub mod exports;
mod from_test;
#[doc(hidden)]
pub mod given;
mod ids;
#[doc(hidden)]
pub mod runner;
mod text;
mod workloads;

pub use context::Context;
pub use from_test::Command;
pub use ids::{NodeId, Op, WriteId};
pub use workloads::{
    Key, Workload, broadcast, echo, election, g_counter, g_set, kafka, kv, lock, pn_counter, txn_list_append, txn_rw_register,
    unique_ids,
};

use serde::Serialize;
use serde::de::DeserializeOwned;

/// A server: one input goes in, and effects come out through the [`Context`].
///
/// The same inputs must give the same effects, because the lab replays them when it forks a run. So take time and random numbers
/// from the context, use `BTreeMap` instead of `HashMap`, and keep no state in statics. A panic halts the server and fails the test.
pub trait Node: Sized + 'static {
    /// A message between servers. It is an enum, whose variants name the messages in the picture. Use `()` if there is none.
    type Message: Serialize + DeserializeOwned;
    /// A record on disk.
    type Record: Serialize + DeserializeOwned;
    /// The name of a timer, such as a small enum.
    type Timer: PartialEq;
    /// The clients' request, such as [`kv::Request`]. It chooses the workload and its checks. With `()`, there are no clients.
    type Request: Workload;

    /// The number of servers, unless a test or the playground sets another. It is from 1 to 9.
    const SERVERS: u16 = 3;

    /// True adds Raft's checks, for the workloads [`kv`] and [`election`]. They read the fields `role`, `term`, `vote` and `commit`
    /// of [`show`](Node::show), the entries of [`Context::show_log`], which need a `term` from 1, and [`Context::show_snapshot`].
    const IS_RAFT: bool = false;

    /// `Some(Clone::clone)` makes tests faster: a server then gets a clone of each message, and need not read its JSON.
    ///
    /// The page always reads the JSON, so that must hold the whole message, without a field that has `#[serde(skip)]`. In the seeds
    /// whose servers run twice, one instance reads the JSON, and the test fails if the other one answers differently.
    #[allow(clippy::type_complexity, reason = "a node copies this line, and an alias would need an import")]
    const CLONE_MESSAGE: Option<fn(&Self::Message) -> Self::Message> = None;

    /// Starts the server, for the first time or after a crash. `disk` has its intact records, oldest first.
    fn start(disk: Vec<Self::Record>, cx: &mut Context<Self>) -> Self;

    /// Handles one input.
    fn handle(&mut self, input: Input<Self>, cx: &mut Context<Self>);

    /// The fields that the picture, a failure's report and a test's invariants read after each input: a struct or a map.
    ///
    /// The picture understands a `role` of `"leader"`, `"candidate"` or `"follower"`, and a `term`. Keep the fields small, because
    /// each change is recorded. A log belongs in [`Context::show_log`], and a field `commit` lets the lab check it.
    fn show(&self) -> impl Serialize {}

    /// A line that describes a message in reports and in the page, such as `AcceptSync round 3, 12 entries`. Its first word is the
    /// message's name in pictures. `None` shows the variant and its fields. A label does not change the run.
    fn label(_: &Self::Message) -> Option<String> {
        None
    }

    /// Handles a command of the test, which waits until some server calls [`Context::answer`], [`Context::redirect`] or
    /// [`Context::refuse`] with `op`. Commands and their answers bypass the network, and no workload's check sees them.
    fn command(&mut self, op: Op, command: Command, cx: &mut Context<Self>) {
        _ = (op, cx);
        panic!("The node has got {command:?}, but does not implement `Node::command`");
    }

    /// Whether a record replaces all records before it, as a snapshot does. A crash leaves either the old records or the new one.
    fn supersedes(_: &Self::Record) -> bool {
        false
    }
}

/// An input to a node.
pub enum Input<N: Node> {
    /// A server's message has arrived. The network can lose, delay, reorder and duplicate these.
    Message {
        /// The sender.
        from: NodeId,
        /// The message.
        message: N::Message,
    },
    /// A client asks for an operation. It gives up after a second without a reply. Random faults repeat a request only
    /// if a test names the kind `retry`, but a fault that you add can duplicate one too.
    Request {
        /// The operation, which the reply names. Any server may reply, so it can travel in messages and records.
        op: Op,
        /// What the client wants.
        request: N::Request,
    },
    /// A timer has expired.
    Timer(N::Timer),
    /// A write is on disk. Writes end in the order in which they began.
    Persisted(WriteId),
    /// A write has failed, because the disk is full. The messages that waited for it are dropped.
    WriteFailed(WriteId),
}

/// Makes the crate's wasm file a program that the page runs, with this [`Node`] on every server.
///
/// The crate needs `crate-type = ["cdylib", "rlib"]`, and can export only one node.
#[macro_export]
macro_rules! export {
    ($node:ty) => {
        // A native program exports nothing, so it can link the crates of several nodes.
        #[allow(dead_code)]
        const _: () = {
            #[cfg_attr(target_arch = "wasm32", unsafe(no_mangle))]
            extern "C" fn netsplit_input(length: usize) -> *mut u8 {
                $crate::exports::input(length)
            }

            #[cfg_attr(target_arch = "wasm32", unsafe(no_mangle))]
            extern "C" fn netsplit_answer() {
                $crate::exports::answer::<$node>()
            }

            #[cfg_attr(target_arch = "wasm32", unsafe(no_mangle))]
            extern "C" fn netsplit_output() -> *const u8 {
                $crate::exports::output()
            }
        };
    };
}
