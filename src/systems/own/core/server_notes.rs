//! The notes of servers.

use netsplit_base::{Fill, Milestone, Side, note_kinds};

note_kinds! {
    side: Side::Server;

    /// The code shows the role `leader`, or a new term in that role.
    LEADS = "own.leads", ["term": Epoch]
        { role: Some((b'L', Fill::Solid)), mark: Some(Milestone::Epoch), is_major: true, elects: true };
    /// The code shows the role `candidate`, or a new term in that role.
    CAMPAIGNS = "own.campaigns", ["term": Epoch] { role: Some((b'C', Fill::Half)), elects: true };
    /// The code shows neither of these roles any more.
    STEPS_DOWN = "own.steps-down", Protocol, None, ["term": Epoch] { role: Some((b'F', Fill::Outline)), elects: true };
    /// The code shows a new vote for another server.
    VOTES = "own.votes", Protocol, None, ["candidate": Node, "term": Int] { elects: true };
    /// A leader of Raft shows a higher commit index.
    COMMITS = "own.commits", ["index": Int] { mark: Some(Milestone::Commit) };
    /// The saved value is corrupt at a start.
    DAMAGED = "own.finds-damage", [];
    /// The code does not parse.
    SYNTAX = "own.halted.syntax", ["node": Node] { is_major: true };
    /// The code throws an error and does not catch it.
    THROWN = "own.halted.thrown", ["node": Node] { is_major: true };
    /// One step takes too long.
    TIME = "own.halted.time", ["node": Node] { is_major: true };
    /// The engine is out of memory.
    MEMORY = "own.halted.memory", ["node": Node] { is_major: true };
    /// Calls are nested too deeply.
    STACK = "own.halted.stack", ["node": Node] { is_major: true };
    /// Too many messages and saves in one step or one second.
    MESSAGES = "own.halted.messages", ["node": Node] { is_major: true };
    /// Too many log lines in one step or one second.
    LOG = "own.halted.log", ["node": Node] { is_major: true };
    /// A value is too large.
    SIZE = "own.halted.size", ["node": Node] { is_major: true };
    /// Too many timers in one second.
    TIMERS = "own.halted.timers", ["node": Node] { is_major: true };
    /// The server's steps fill its share of the lab's memory.
    RECORDING = "own.halted.recording", ["node": Node] { is_major: true };
    /// A message is addressed to no node.
    DESTINATION = "own.halted.destination", ["node": Node] { is_major: true };
    /// A message has no type.
    BODY = "own.halted.body", ["node": Node] { is_major: true };
    /// The engine's answer is malformed.
    ANSWER = "own.halted.answer", ["node": Node] { is_major: true };
    /// A loop or a recursion exceeds a limit because it never waits.
    AWAIT = "own.halted.await", ["node": Node] { is_major: true };
    /// One of a program file's records is corrupt at a start.
    RECORD_DAMAGED = "own.finds-damaged-record", [];
    /// The answers have too many bytes in a short time.
    BYTES = "own.halted.bytes", ["node": Node] { is_major: true };
    /// A goroutine runs without ever blocking.
    BUSY = "own.halted.busy", ["node": Node] { is_major: true };
    /// A Go program waits for a signal, which its runtime does by spinning.
    SIGNAL = "own.halted.signal", ["node": Node] { is_major: true };
    /// Goroutines wait for something that cannot happen.
    DEADLOCK = "own.halted.deadlock", ["node": Node] { is_major: true };
}
