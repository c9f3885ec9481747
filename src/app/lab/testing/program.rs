//! A user's [`Node`] that is linked into a test. It takes the place of the wasm file that the page runs.

use super::twins::Twins;
use super::watched::Watched;
use netsplit_contract::program::Program;
use netsplit_contract::program_file::ProgramFile;
use netsplit_program::Node;
use netsplit_program::runner::{Answers, Runner};
use std::any::Any;
use std::cell::{Cell, OnceCell};
use std::path::{Path, PathBuf};
use std::rc::Rc;

const WASM: &str = "wasm32-unknown-unknown";

type Start = fn() -> Box<dyn Answers>;

/// The node that `Options::program` names.
#[derive(Clone, Debug)]
pub(super) struct LinkedNode {
    /// The name of its crate's wasm file.
    pub(super) file_name: String,
    /// The commands that build that file and offer it to the page.
    pub(super) commands: [String; 2],
    start: Start,
    start_lean: Start,
    clones_messages: bool,
}

/// The node of a test.
#[derive(Debug)]
pub(super) struct LinkedFile {
    start: Start,
    start_lean: Start,
    /// Whether the node has [`Node::CLONE_MESSAGE`].
    pub(super) clones_messages: bool,
    /// Whether each server that starts from now on runs as [`Twins`].
    pub(super) runs_twice: Cell<bool>,
    /// The first fault of the test itself that was noticed: a node that is not deterministic, or fields that cannot be read.
    pub(super) mistake: Rc<OnceCell<String>>,
}

struct Instance(Box<dyn Answers>);

impl LinkedNode {
    pub(super) fn of<N: Node>() -> LinkedNode {
        let crate_name = std::any::type_name::<N>().split("::").next().unwrap_or_default();
        let file_name = format!("{crate_name}.wasm");
        LinkedNode {
            commands: commands(&file_name),
            file_name,
            start: || Box::new(Watched::new(Runner::<N>::default())),
            start_lean: || Box::new(Watched::new(Runner::<N>::lean())),
            clones_messages: N::CLONE_MESSAGE.is_some(),
        }
    }
}

/// The file gets the test's own profile, so that it has the same assertions and checks of overflow.
fn commands(file_name: &str) -> [String; 2] {
    let (target, profile) = folders_of_test().unwrap_or_else(|| ("target".into(), "debug".to_owned()));
    let mut build = format!("cargo build --target {WASM}");
    match profile.as_str() {
        "debug" => {}
        "release" => build += " --release",
        name => build += &format!(" --profile {name}"),
    }
    // Only the member of a workspace has its target folder elsewhere.
    if let Some(package) = std::env::var("CARGO_PKG_NAME").ok().filter(|_| target.is_absolute()) {
        build += &format!(" --package {package}");
    }
    let path = target.join(WASM).join(profile).join(file_name).display().to_string();
    let quoted = if path.contains(' ') { format!("\"{path}\"") } else { path };
    [build, format!("npx --no -- netsplit-page serve --program {quoted}")]
}

/// Cargo's target folder and the name of the profile's folder in it. A test in wasm cannot know them.
fn folders_of_test() -> Option<(PathBuf, String)> {
    let program = std::env::current_exe().ok()?;
    let profile = program.parent().filter(|folder| folder.ends_with("deps"))?.parent()?;
    let target = profile.parent()?;
    let here = std::env::current_dir().ok()?;
    Some((Path::to_owned(target.strip_prefix(here).unwrap_or(target)), profile.file_name()?.to_str()?.to_owned()))
}

impl LinkedFile {
    pub(super) fn new(node: &LinkedNode) -> LinkedFile {
        LinkedFile {
            start: node.start,
            start_lean: node.start_lean,
            clones_messages: node.clones_messages,
            runs_twice: Cell::new(false),
            mistake: Rc::default(),
        }
    }

    fn instance(&self, start: Start) -> Box<dyn Answers> {
        if self.runs_twice.get() {
            return Box::new(Twins::new([start(), (self.start)()], self.mistake.clone(), self.clones_messages));
        }
        start()
    }
}

impl ProgramFile for LinkedFile {
    fn start(&self) -> Box<dyn Program> {
        Box::new(Instance(self.instance(self.start)))
    }

    fn start_lean(&self) -> Box<dyn Any> {
        Box::new(self.instance(self.start_lean))
    }
}

impl Program for Instance {
    fn answer(&mut self, input: &str) -> String {
        self.0.answer(input)
    }
}
