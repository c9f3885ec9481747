//! Tells a test's watchdog which server is about to handle which input. A linked node has no fuel that could end its loop.

use netsplit_program::answer::Answer;
use netsplit_program::given::Given;
use netsplit_program::runner::Answers;
use std::any::Any;
use std::cell::Cell;

/// Gets the name of a server and its next input.
type Watcher = fn(&str, &Given<'_>);

thread_local! {
    static WATCHER: Cell<Watcher> = const { Cell::new(|_, _| {}) };
}

/// Sets the function that this thread calls before each input of a linked node.
pub fn watch_inputs(watcher: Watcher) {
    WATCHER.set(watcher);
}

/// A node whose inputs the watcher sees.
pub(super) struct Watched<A> {
    node: A,
    /// From its first input.
    name: Option<String>,
}

impl<A> Watched<A> {
    pub(super) fn new(node: A) -> Watched<A> {
        Watched { node, name: None }
    }
}

impl<A: Answers> Answers for Watched<A> {
    fn step(&mut self, given: &Given<'_>, value: Option<Box<dyn Any>>) -> &mut Answer {
        let name = self.name.get_or_insert_with(|| server_of(given.text).to_owned());
        WATCHER.get()(name, given);
        self.node.step(given, value)
    }

    fn description(&self) -> String {
        self.node.description()
    }
}

/// A start has the server's id before its disk, which can be large.
pub(super) fn server_of(start: &str) -> &str {
    let (_, rest) = start.split_once(r#""id":""#).unwrap_or_default();
    rest.split('"').next().unwrap_or_default()
}
