//! Recognizes a file of the Go compiler, and finds the two functions with which a host resumes it.
//!
//! Go keeps all its stacks in memory. When every goroutine waits, its scheduler calls the import `poll_oneoff`, and the host throws the
//! wasm stack away. To go on, the host repeats that call through `go_poll`, and then enters `go_loop`, which runs whichever function
//! the Go stack names. Both are internals of Go's runtime, so a file in which they look different is refused.

use crate::Refusal;
use wasmparser::types::TypesRef;
use wasmparser::{FunctionBody, Operator, Parser, Payload, ValType};

/// The only module from which a Go file may import.
pub(crate) const WASI: &str = "wasi_snapshot_preview1";
pub(crate) const START: &str = "_start";
/// The entry and the wrappers of imports are shorter than this, so no longer function is searched.
const WRAPPER_BYTES_MAX: usize = 512;

/// Whether the Go compiler has left its name in the file.
pub(crate) fn is_go(file: &[u8]) -> bool {
    const COMPILER: &[u8] = b"Go cmd/compile";
    for payload in Parser::new(0).parse_all(file).map_while(Result::ok) {
        let Payload::CustomSection(section) = payload else { continue };
        let names_compiler = section.name() == "producers" && section.data().windows(COMPILER.len()).any(|word| word == COMPILER);
        if names_compiler || section.name() == "go:buildid" {
            return true;
        }
    }
    false
}

/// The indexes of the functions that have been found so far.
#[derive(Default)]
pub(crate) struct Runtime {
    pub(crate) start: Option<u32>,
    pub(crate) poll_import: Option<u32>,
    /// The last function that `_start` calls. Go names it `wasm_pc_f_loop`.
    scheduler_loop: Option<u32>,
    poll_callers: Vec<u32>,
}

impl Runtime {
    /// Looks at the calls of the function with this index.
    pub(crate) fn read(&mut self, index: u32, body: &FunctionBody<'_>) -> Result<(), Refusal> {
        if body.as_bytes().len() > WRAPPER_BYTES_MAX {
            return Ok(());
        }
        for operator in body.get_operators_reader()? {
            let Operator::Call { function_index } = operator? else { continue };
            if self.start == Some(index) {
                self.scheduler_loop = Some(function_index);
            }
            if self.poll_import == Some(function_index) {
                self.poll_callers.push(index);
            }
        }
        Ok(())
    }

    /// The names and indexes of the functions to export.
    pub(crate) fn exports(&self, types: TypesRef<'_>) -> Result<[(&'static str, u32); 3], Refusal> {
        let (Some(start), Some(scheduler_loop), &[poll]) = (self.start, self.scheduler_loop, &self.poll_callers[..]) else {
            return Err(Refusal::GoRuntime);
        };
        let takes_and_gives = |index: u32, values: &[ValType]| {
            let function = types[types.core_function_at(index)].unwrap_func();
            function.params() == values && function.results() == values
        };
        if !takes_and_gives(start, &[]) || !takes_and_gives(scheduler_loop, &[]) || !takes_and_gives(poll, &[ValType::I32]) {
            return Err(Refusal::GoRuntime);
        }
        Ok([(START, start), ("go_loop", scheduler_loop), ("go_poll", poll)])
    }
}
