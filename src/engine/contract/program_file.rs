//! Compiled programs. A plan only names its file, and the thread that opens the plan supplies it.

use super::program::{Program, design_of};
use netsplit_json::Value;
use netsplit_sim::plan::Plan;
use std::any::Any;
use std::cell::{Cell, RefCell};
use std::rc::Rc;

/// The key of the file's name in a design.
pub const FILE: &str = "file";
/// The key of the servers' configuration in a design. It is a JSON text in a string, so that TOML can hold any value.
pub const CONFIG: &str = "config";
/// The verb of the action that gives a server a test's command. Its one argument numbers it, and its text is JSON.
pub const COMMAND: &str = "command";
/// The key of a design that lets the generated requests of `lin-kv` move on to other keys.
pub const OPERATIONS_PER_KEY: &str = "operations_per_key";
/// The verb of the action that lets a client send a request again. Its arguments are the server and the request, both from 1.
pub const RETRY: &str = "retry";

/// A wasm file, or the same node linked into a test.
pub trait ProgramFile {
    /// A new instance, before its first input. `docs/reference/program-files.md` has the inputs and answers.
    fn start(&self) -> Box<dyn Program>;

    /// A new instance for a lean run, with typed answers. It is a `Box<dyn Answers>` of `netsplit-program`, which this layer cannot name.
    /// A wasm file has none, and answers in JSON as in any run.
    fn start_lean(&self) -> Box<dyn Any> {
        Box::new(())
    }

    /// Whether it is a node that was written for Maelstrom. It then fits any workload, and gets Maelstrom's kind of clients and services.
    fn speaks_maelstrom(&self) -> bool {
        false
    }

    /// Whether it saves nothing, and was written only for Maelstrom's faults.
    fn is_diskless(&self) -> bool {
        false
    }
}

/// What a system declares about the design of a plan whose servers run a file.
#[derive(Debug)]
pub struct FileDesign {
    /// The workload of a design that names none.
    pub default_workload: &'static str,
    /// Adds to a design the checks that a file asks for in its answer to `describe`.
    pub add_checks: fn(design: &mut Value, description: &Value),
    /// Gives a new playground the times that Maelstrom allows its nodes.
    pub set_maelstroms_times: fn(plan: &mut Plan),
}

type NamedFile = (String, Rc<dyn ProgramFile>);

thread_local! {
    static FILES: RefCell<Vec<NamedFile>> = const { RefCell::new(Vec::new()) };
    static OPENS_LEAN: Cell<bool> = const { Cell::new(false) };
}

/// Sets whether the runs of files that this thread opens from now on are lean. Such a run keeps no steps and no journal, so only
/// one copy of it can execute events.
pub fn set_lean(is_lean: bool) {
    OPENS_LEAN.set(is_lean);
}

/// See [`set_lean`].
pub fn opens_lean() -> bool {
    OPENS_LEAN.get()
}

/// Sets or removes the file with this name, for the runs that this thread opens from now on. An open run keeps its file.
pub fn set_file(name: &str, file: Option<Rc<dyn ProgramFile>>) {
    FILES.with_borrow_mut(|files| {
        files.retain(|(known, _)| known != name);
        files.extend(file.map(|file| (name.to_owned(), file)));
    });
}

/// This thread's file with this name.
pub fn file(name: &str) -> Option<Rc<dyn ProgramFile>> {
    FILES.with_borrow(|files| Some(files.iter().find(|(known, _)| known == name)?.1.clone()))
}

/// The name of a plan's file. It is empty in the playground that has yet to be given one.
pub fn name_in(plan: &Plan) -> Option<String> {
    design_of(plan)?[FILE].as_str().map(str::to_owned)
}
