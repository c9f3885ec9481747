//! Catches the panics of a user's Rust code, so that the run goes on and the failure has its moment.
//!
//! A built-in core's panic stays a panic, so that no test can overlook it.

use netsplit_base::note_kinds;
use std::any::Any;
use std::cell::Cell;
use std::panic::{AssertUnwindSafe, catch_unwind};

note_kinds! {
    /// A node has panicked while it handled an input.
    NODE_PANICS = "panic.in-node", ["node": Node] { is_major: true };
    /// A checker has panicked.
    CHECK_PANICS = "panic.in-check", [];
}

/// Does some work, and returns the message of its panic as the error.
pub type Catcher = fn(&mut dyn FnMut()) -> Result<(), String>;

thread_local! {
    static CATCHER: Cell<Catcher> = const { Cell::new(catch_by_unwinding) };
}

/// Does some work with this thread's [`Catcher`].
pub fn catch(work: &mut dyn FnMut()) -> Result<(), String> {
    CATCHER.get()(work)
}

/// Replaces this thread's [`Catcher`]. A test in wasm needs another one, because nothing unwinds there.
pub fn set_catcher(catcher: Catcher) {
    CATCHER.set(catcher);
}

/// The message of a panic, unless its value is no text.
pub fn message_of(payload: &(dyn Any + Send)) -> Option<String> {
    match payload.downcast_ref::<String>() {
        Some(message) => Some(message.clone()),
        None => payload.downcast_ref::<&str>().map(|message| (*message).to_owned()),
    }
}

fn catch_by_unwinding(work: &mut dyn FnMut()) -> Result<(), String> {
    catch_unwind(AssertUnwindSafe(work)).map_err(|payload| message_of(&*payload).unwrap_or_default())
}
