//! The step of the user's code that a thread is in. The thread writes it, and a watchdog reads it.
//!
//! A step is one input of a node, or one call of an invariant or a checker. The time between steps is not watched, so a long run
//! or a slow shrink raises no alarm.

use netsplit_lab::testing::{Case, Given};
use netsplit_scenario::schema::Time;
use std::sync::atomic::Ordering::Relaxed;
use std::sync::atomic::{AtomicU32, AtomicU64};
use std::sync::{Arc, Mutex, PoisonError};

/// The bytes that are kept of an input. A start has the whole disk.
const INPUT_BYTES_MAX: usize = 400;

thread_local! {
    static STEPS: Arc<Steps> = Arc::default();
}

/// The steps of one thread.
#[derive(Default)]
pub(crate) struct Steps {
    seed: AtomicU64,
    /// It changes with each step, and is odd during one.
    number: AtomicU32,
    input: Mutex<Input>,
}

/// The latest input of a linked node.
#[derive(Default)]
struct Input {
    step: u32,
    server: String,
    /// The input without its text.
    head: Given<'static>,
    /// The beginning of that text.
    text: String,
}

/// The steps of this thread.
pub(crate) fn of_this_thread() -> Arc<Steps> {
    STEPS.with(Arc::clone)
}

/// In wasm, an interrupted step has not ended itself.
pub(crate) fn begin_seed(seed: u64) {
    STEPS.with(|steps| {
        steps.seed.store(seed, Relaxed);
        steps.advance(false);
    });
}

/// Does some work of the user's code as a step.
pub(crate) fn as_step<T>(work: impl FnOnce() -> T) -> T {
    STEPS.with(|steps| {
        let is_nested = steps.current().is_some();
        steps.advance(true);
        let result = work();
        steps.advance(is_nested);
        result
    })
}

/// Begins a new step, because the lab may replay many inputs of a server at once.
pub(crate) fn note_input(server: &str, given: &Given<'_>) {
    STEPS.with(|steps| {
        let Given { now_us, wall_us, ends, text } = *given;
        let mut input = steps.input.lock().unwrap_or_else(PoisonError::into_inner);
        input.step = steps.advance(steps.current().is_some());
        server.clone_into(&mut input.server);
        input.head = Given { now_us, wall_us, ends, text: "" };
        beginning(text).clone_into(&mut input.text);
    });
}

fn beginning(text: &str) -> &str {
    &text[..text.floor_char_boundary(INPUT_BYTES_MAX)]
}

impl Steps {
    /// The number of the step in progress.
    pub(crate) fn current(&self) -> Option<u32> {
        Some(self.number.load(Relaxed)).filter(|number| number % 2 == 1)
    }

    pub(crate) fn seed(&self) -> u64 {
        self.seed.load(Relaxed)
    }

    /// The failure of a step that has not ended.
    pub(crate) fn endless_loop(&self, terms: &Terms) -> String {
        let Terms { scenario, timeout_us } = terms;
        let (seed, timeout) = (self.seed(), Time { us: *timeout_us });
        let input = self.input.lock().unwrap_or_else(PoisonError::into_inner);
        let finding = if self.current() == Some(input.step) {
            let json = Given { text: &input.text, ..input.head }.to_string();
            let rest = if json.len() > INPUT_BYTES_MAX { "…" } else { "" };
            format!(
                "{} has spent {timeout} on one input, perhaps in an endless loop.\nInput: {}{rest}",
                input.server,
                beginning(&json)
            )
        } else {
            format!(
                "An invariant, or a node or checker of your system, has spent {timeout} on one event, perhaps in an endless loop."
            )
        };
        format!(
            "{finding}\n\nSeed {seed} of {scenario}.\n\
             To repeat this run, set NETSPLIT_SEED={seed}. If the step is only slow, raise NETSPLIT_STEP_TIMEOUT.\n"
        )
    }

    /// Only the thread itself writes the number.
    fn advance(&self, is_in_step: bool) -> u32 {
        let number = (self.number.load(Relaxed) | 1).wrapping_add(1) | u32::from(is_in_step);
        self.number.store(number, Relaxed);
        #[cfg(target_arch = "wasm32")]
        crate::platform::publish_step(number);
        number
    }
}

/// What a watchdog knows of its test.
pub(crate) struct Terms {
    scenario: String,
    pub(crate) timeout_us: u64,
}

impl Terms {
    pub(crate) fn of(case: &Case) -> Terms {
        Terms { scenario: case.name(), timeout_us: case.sweep.step_timeout_us }
    }
}
