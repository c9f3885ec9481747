//! Checks a program file, and rewrites it so that it cannot run forever, take all memory or overflow the browser's stack.
//!
//! The crate uses no other crate of the lab. It compiles to a wasm file of its own, which `www/app/engine/compiled/loader.ts` calls.
//! `www/app/engine/compiled/machine.ts` runs the result, which has these exports beside the file's own four:
//!
//! | Export | Meaning |
//! |---|---|
//! | `fuel` | The work that is left. The host sets it before each step |
//! | `stack` | The bytes of the browser's stack that are left. The host sets it before each call |
//! | `growth` | 1 once the file's own maximum has refused a `memory.grow` |
//! | `global0`, … | The file's mutable globals. A float is an integer with the same bits, because JavaScript may change those of a NaN |
//! | `start` | The file's start function, which no longer runs by itself |
//! | `_initialize` | The file's export of this name, if it has one. The host calls it after `start` |
//!
//! A file of the Go compiler keeps its imports from WASI, which `www/app/engine/go/` answers. Instead of the file's four exports and the
//! last two above, it has `memory` and these:
//!
//! | Export | Meaning |
//! |---|---|
//! | `_start`, `go_poll`, `go_loop` | The entry, and the functions that resume the program. `go.rs` explains them |
//! | `pages` | The size of the memory as the program sees it. The real one may be larger, so that an instance can be used again |
//!
//! At a limit, the program makes that counter negative and traps. Its whole state is in its memory and these globals, because no
//! allowed instruction changes a table or a segment. So the host can save a program and restore it in another instance.

mod exports;
mod function;
mod go;
mod jumps;
mod module;
#[cfg(test)]
mod tests;

pub use module::meter;
use wasmparser::WasmFeatures;

/// The set "Lime1", which covers what rustc and Clang emit by default. It has no threads, SIMD, exceptions or 64-bit memory.
pub const FEATURES: WasmFeatures = WasmFeatures::LIME1;

/// The reason why a file cannot run. The page puts it into words.
#[derive(Debug, PartialEq, Eq)]
pub enum Refusal {
    /// The file is no valid module with the allowed features. This has the validator's message.
    Invalid(String),
    /// The names of the file's imports.
    Imports(Vec<String>),
    /// The exports that are missing, or have another type.
    Exports(Vec<&'static str>),
    /// Go has built the file, but its runtime is not one that the lab knows.
    GoRuntime,
    /// The memory starts larger than its limit.
    Memory,
    /// The code and data, a function, a table or the number of globals exceeds its limit.
    Size,
}

impl From<wasmparser::Error> for Refusal {
    fn from(error: wasmparser::Error) -> Refusal {
        Refusal::Invalid(error.to_string())
    }
}
