//! Keeps the panic hook from printing a node's panic again for each replay of a failed run.

use crate::platform::catch_with_message;
use crate::steps::as_step;
use netsplit_lab::testing::is_replaying;
use std::cell::Cell;
use std::panic;
use std::sync::Once;

thread_local! {
    /// Whether this is a worker of `sweep`, or a replay is inside the user's code. The panics of both are caught.
    static IS_MUTED: Cell<bool> = const { Cell::new(false) };
}

/// Lets the simulator catch the panics of nodes and checkers on this thread, and mutes those of replays.
pub(crate) fn catch_panics_of_nodes() {
    static WRAPPED: Once = Once::new();
    // The hook cannot be changed during a panic. In wasm, a thread counts as panicking forever after its first one.
    if !std::thread::panicking() {
        WRAPPED.call_once(wrap_hook);
    }
    netsplit_sim::panics::set_catcher(catch);
}

/// Decides whether the hook ignores the panics of this thread.
pub(crate) fn set_muted(is_muted: bool) {
    IS_MUTED.set(is_muted);
}

/// All threads share the hook, so it passes every other panic on to the previous one.
fn wrap_hook() {
    let previous = panic::take_hook();
    panic::set_hook(Box::new(move |info| {
        if !IS_MUTED.get() {
            previous(info);
        }
    }));
}

fn catch(work: &mut dyn FnMut()) -> Result<(), String> {
    let was_muted = IS_MUTED.replace(IS_MUTED.get() || is_replaying());
    let result = as_step(|| catch_with_message(work));
    IS_MUTED.set(was_muted);
    result
}
