//! Promises for long work, done in slices so that the browser can paint and handle input in between.

use super::answers::{Fallible, answer};
use super::headroom;
use js_sys::{Function, Promise};
use std::cell::{OnceCell, RefCell};
use std::collections::VecDeque;
use wasm_bindgen::prelude::{Closure, wasm_bindgen};
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MessageChannel, MessagePort};

/// Longest slice of work within a promise, milliseconds.
const SLICE_MS: f64 = 7.0;

#[wasm_bindgen]
extern "C" {
    /// Milliseconds on a clock that does not go backwards; in windows and in workers.
    #[wasm_bindgen(js_namespace = performance, js_name = now)]
    pub(super) fn now_ms() -> f64;

    /// Node's function for a task of its own. Browsers have none.
    #[wasm_bindgen(thread_local_v2, js_name = setImmediate)]
    static SET_IMMEDIATE: Option<Function>;
}

/// Says whether so many milliseconds have gone since it was made.
pub(super) fn stopwatch(ms: f64) -> impl FnMut() -> bool {
    let end = now_ms() + ms;
    move || now_ms() >= end
}

/// A promise of the result of `slice`, which is called at once and then in a new task for as long as it returns `None`. Each call
/// has a time budget of 7 ms.
pub(super) fn promise(mut slice: impl FnMut(&mut dyn FnMut() -> bool) -> Option<JsValue> + 'static) -> Promise {
    if let Some(answer) = next_slice(&mut slice) {
        return Promise::resolve(&answer);
    }
    let mut slice = Some(slice);
    Promise::new(&mut |resolve, _| {
        let Some(mut slice) = slice.take() else { return };
        let resolve: Function = resolve;
        later(Box::new(move || match next_slice(&mut slice) {
            Some(answer) => {
                // The promise's handlers run later, so their exceptions cannot reach this code.
                let _ = resolve.call1(&JsValue::UNDEFINED, &answer);
                false
            }
            None => true,
        }));
    })
}

fn next_slice(slice: &mut impl FnMut(&mut dyn FnMut() -> bool) -> Option<JsValue>) -> Option<JsValue> {
    headroom::keep();
    slice(&mut stopwatch(SLICE_MS))
}

/// A promise that calls `slice` with the begun work until it returns a value or fails.
pub(super) fn sliced<T: 'static>(
    mut begun: Fallible<T>,
    mut slice: impl FnMut(&mut T, &mut dyn FnMut() -> bool) -> Fallible<Option<JsValue>> + 'static,
) -> Promise {
    promise(move |spent| {
        begun.as_mut().map_err(|problem| problem.clone()).and_then(|work| slice(work, spent)).transpose().map(answer)
    })
}

/// A task that is repeated for as long as it returns true.
type Task = Box<dyn FnMut() -> bool>;

/// A queue whose tasks run one by one, each in a task of the browser's: a message to oneself, which unlike a timeout is not
/// held back by 4 ms or in hidden tabs.
struct Queue {
    tasks: RefCell<VecDeque<Task>>,
    channel: OnceCell<Channel>,
}

struct Channel {
    sender: MessagePort,
    receiver: MessagePort,
    on_message: Function,
}

thread_local! {
    static QUEUE: Queue = const { Queue { tasks: RefCell::new(VecDeque::new()), channel: OnceCell::new() } };
}

fn later(task: Task) {
    QUEUE.with(|queue| {
        queue.tasks.borrow_mut().push_back(task);
        queue.ring();
    });
}

impl Queue {
    fn ring(&self) {
        if let Some(channel) = self.channel() {
            channel.receiver.set_onmessage(Some(&channel.on_message));
            // Node handles a thousand messages before any timer, such as that of an abort signal. Neither call can fail.
            let _ = SET_IMMEDIATE.with(|set_immediate| match set_immediate {
                Some(set_immediate) => set_immediate.call1(&JsValue::UNDEFINED, &channel.on_message).map(drop),
                None => channel.sender.post_message(&JsValue::NULL),
            });
        }
    }

    /// Made at its first use. Browsers without channels have no wasm either.
    fn channel(&self) -> Option<&Channel> {
        if self.channel.get().is_none() {
            let channel = MessageChannel::new().ok()?;
            let on_message = Closure::<dyn FnMut()>::new(|| QUEUE.with(Queue::work)).into_js_value().unchecked_into();
            let _ = self.channel.set(Channel { sender: channel.port1(), receiver: channel.port2(), on_message });
        }
        self.channel.get()
    }

    fn work(&self) {
        let Some(mut task) = self.tasks.borrow_mut().pop_front() else { return };
        if task() {
            self.tasks.borrow_mut().push_back(task);
            self.ring();
        }
        if self.tasks.borrow().is_empty()
            && let Some(channel) = self.channel.get()
        {
            // A port that listens would keep Node from ending.
            channel.receiver.set_onmessage(None);
        }
    }
}
